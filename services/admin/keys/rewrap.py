"""Seals every person's own key under the newest key of the ring, while Endorse runs.  The form is wf_people.c's."""
import ctypes
import ctypes.util
import functools
import os
from typing import Iterator

from ..installation import Installation, Refused

KINDS = ("person", "account", "watcher")
NONCE, KEY, TAG = 24, 32, 16

READ = """
local page = redis.call('SCAN', ARGV[1], 'MATCH', '{intake:*}:s:*', 'COUNT', 1000, 'TYPE', 'string')
local lines = { page[1] }
for _, name in ipairs(page[2]) do
  local hex = redis.call('GET', name):gsub('.', function(byte) return ('%02x'):format(byte:byte()) end)
  table.insert(lines, name .. ' 0x' .. hex)
end
return lines
"""
# Only where the value is still the one that was read, or someone who was erased meanwhile would be back.
REPLACE = """
local function bytes(hex) return (hex:gsub('..', function(pair) return string.char(tonumber(pair, 16)) end)) end
for i = 1, #ARGV, 3 do
  if redis.call('GET', ARGV[i]) == bytes(ARGV[i + 1]) then redis.call('SET', ARGV[i], bytes(ARGV[i + 2]), 'KEEPTTL') end
end
"""


@functools.cache
def sodium() -> ctypes.CDLL:
    library = ctypes.CDLL(ctypes.util.find_library("sodium") or "libsodium.so.23")
    if library.sodium_init() < 0:
        raise Refused("libsodium does not start.")
    return library


def with_length(data: bytes) -> tuple[bytes, ctypes.c_ulonglong]:
    return data, ctypes.c_ulonglong(len(data))


def wrap(master: bytes, place: bytes, key: bytes) -> bytes:
    nonce, sealed = os.urandom(NONCE), ctypes.create_string_buffer(KEY + TAG)
    sodium().crypto_aead_xchacha20poly1305_ietf_encrypt(sealed, None, *with_length(key), *with_length(place), None, nonce, master)
    return nonce + sealed.raw


def unwrap(ring: list[bytes], place: bytes, wrapped: bytes) -> bytes | None:
    if len(wrapped) != NONCE + KEY + TAG:
        return None
    key = ctypes.create_string_buffer(KEY)
    for master in ring:
        if sodium().crypto_aead_xchacha20poly1305_ietf_decrypt(key, None, None, *with_length(wrapped[NONCE:]),
                                                               *with_length(place), wrapped[:NONCE], master) == 0:
            return key.raw
    return None


def pages(here: Installation) -> Iterator[dict[str, bytes]]:
    cursor = ""
    while cursor != "0":
        cursor, *lines = here.redis("EVAL", READ, "0", cursor or "0").splitlines()
        yield {name: bytes.fromhex(digits.removeprefix("0x")) for name, digits in map(str.split, lines)}


def ask_for_rewrite(here: Installation) -> None:
    """Redis's log holds the former values until it is rewritten."""
    try:
        here.redis("BGREWRITEAOF")
    except Refused as error:
        raise Refused(f"Redis cannot rewrite its log now. Run this command again in a minute. ({error})") from None


def rewrap(here: Installation, keys: list[str]) -> list[str]:
    """Returns the IDs of those whose key is damaged: no key of the ring opens it."""
    ring = [bytes.fromhex(key) for key in keys]
    damaged = set()
    for page in pages(here):
        changes = []
        for name, wrapped in page.items():
            kind, _, person = name.partition("}:s:")[2].partition(":")
            place = f"{person}/key".encode()
            if kind not in KINDS or unwrap(ring[:1], place, wrapped):
                continue
            if key := unwrap(ring[1:], place, wrapped):
                changes += [name, wrapped.hex(), wrap(ring[0], place, key).hex()]
            else:
                damaged.add(person)
        if changes:
            here.redis("EVAL", REPLACE, "0", *changes)
    if here.is_member() and here.redis(script="PING\nWAIT 1 10000\n").split()[-1] not in ("1", "2"):
        raise Refused("No second machine confirms the change, so the old key stays. See `endorsectl machines status`.")
    ask_for_rewrite(here)
    return sorted(damaged)
