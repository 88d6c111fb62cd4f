"""The code by which a new machine and the active one prove themselves to each other.

The machines share three TLS certificates, which a new machine gets with its invitation. An invitation works once, for
one address, for 30 minutes."""
import contextlib
import dataclasses
import hashlib
import hmac
import json
import re
import secrets
import ssl
import textwrap
import time
from typing import Any

from ..disk import put
from ..installation import Refused
from . import rules
from .channel import fingerprint
from .configure import CERTIFICATES
from .members import WHOLE, Machine, Members
from .reports import Report, Reports

MINUTES = 30
HALF = 24  # hexadecimal digits: the certificate's fingerprint, then the secret


def hashed(secret: str) -> str:
    return hashlib.sha256(str(secret).encode()).hexdigest()


def make(here: Machine, address: str, replaces: str | None) -> str:
    """Returns the code."""
    secret = secrets.token_hex(HALF // 2)
    put(here.folder / f"invitation-{address}", json.dumps({"replaces": replaces, "secret": hashed(secret), "until": time.time() + MINUTES * 60}))
    certificate = "".join((here.folder / "agent.pem").read_text().partition("-----END CERTIFICATE-----")[:2])
    return "-".join(textwrap.wrap(fingerprint(ssl.PEM_cert_to_DER_cert(certificate)) + secret, 8))


def split(code: str) -> tuple[str, str]:
    digits = re.sub(r"[\s-]", "", code.lower())
    if not re.fullmatch(f"[0-9a-f]{{{2 * HALF}}}", digits):
        raise Refused("That is not a whole code. `endorsectl machines invite` on the active machine prints one, in six groups of eight.")
    return digits[:HALF], digits[HALF:]


def find(here: Machine, address: str) -> dict[str, Any]:
    """Empty if there is none, or it has expired."""
    with contextlib.suppress(FileNotFoundError):
        found: dict[str, Any] = json.loads((here.folder / f"invitation-{address}").read_bytes())
        if time.time() < found["until"]:
            return found
    return {}


def with_newcomer(members: Members, reports: Reports, address: str, replaces: str | None) -> Members:
    """A machine that is set up again replaces itself."""
    if replaces and (replaces not in members.addresses or (address != replaces and address in members.addresses)):
        raise Refused(f"--replace takes one of {', '.join(members.addresses)}, and a new address takes its place.")
    leaving = replaces or address
    if leaving in rules.stores_of(reports):
        raise Refused(f"{leaving} is in the group and running. To replace it, first stop Endorse there.")
    addresses = [each for each in members.addresses if each != leaving] + [address]
    if len(addresses) > WHOLE:
        raise Refused("The group has three machines. Name the one to give up: --replace ADDRESS")
    return members.changed(addresses=addresses, former=sorted({*members.former, leaving} - {address}))


def redeem(here: Machine, me: Report, reports: Reports, address: str, secret: str, data_format: int) -> tuple[Members, dict[str, object]]:
    """Returns the new members, and what the newcomer needs to ask for the rest."""
    found = find(here, address)
    if not found or not hmac.compare_digest(found["secret"], hashed(secret)):
        raise Refused(f"The code is mistyped, used, or expired. For a new one, run on {me.address}: endorsectl machines invite {address}")
    if not me.is_primary():
        raise Refused(f"{me.address} is not the active machine now. Run `endorsectl machines status` there.")
    if me.problem:
        raise Refused(f"{me.address}: {me.problem}")
    if data_format != me.data_format:
        raise Refused(f"{me.address} runs another release. Install the same package here, then use the code again.")
    members = with_newcomer(me.members, reports, address, found["replaces"])
    (here.folder / f"invitation-{address}").unlink()
    return members, {"members": dataclasses.asdict(members), "follows": rules.chain_of(reports)[-1],
                     "certificates": {name: (here.folder / f"{name}.pem").read_text() for name in CERTIFICATES}}
