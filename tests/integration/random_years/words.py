"""The check `words`: where a person's made-up word must not be."""
import contextlib
import html
import pathlib

from .plan import ASSOCIATIONS, home_of, people_in

LISTS = ("/today", "/people", "/renewals", "/import", "/undelivered", "/record.csv", "/applications?format=csv&stage=any",
         "/lists/endorsed?format=csv", "/lists/lapsed?format=csv", "/lists/labels?format=csv")
SIGNS_AS = {"MassAIMH": "Massachusetts Association", "VAIMH": "Virginia Association"}


def forbidden(world, association, text):
    """A transfer shares a person's name, address, and hours, but nothing that was written about them."""
    named = people_in(text)
    yield from (f"a word of {person}, who is erased" for person in named & world.erased[association])
    yield from (f"a word of {person}" for person in named - world.moved if home_of(person) != association)
    yield from (f"a note on {person}, who moved" for person in people_in(text, "note") & world.moved if home_of(person) != association)


def signer_of(text):
    return max(ASSOCIATIONS, key=lambda name: text.rfind(SIGNS_AS[name]))


def misdirected_letters(world, letters):
    for letter in letters:
        text = f"{letter.to} {letter.text}"
        named, signer = people_in(text), signer_of(text)
        homes = {home_of(person) for person in named - world.moved} | {
            name for name in ASSOCIATIONS if letter.to.endswith(f"@{name.lower()}.example") or (name == signer and SIGNS_AS[name] in text)}
        yield from (f"a letter of {home} has {what}: {letter}" for home in homes for what in forbidden(world, home, text))
        if named & set.intersection(*world.erased.values()) or (named and letter.template.startswith("exam-reader")):
            yield f"{sorted(named)} in {letter}"


def shown_at(world, association, people):
    for path in *LISTS, *(path for person in people for path in (f"/people/{person}", f"/applications/A-{person}")):
        yield path, world.page(association, path)
    yield "/examinees", world.page(association, "/examinees", "registrar")
    yield "the registry", str(world.registry(association))
    for person in people:
        for path in f"people/{person}/hours", f"applications/A-{person}/entries", f"outcomes?subject=person/{person}":
            yield path, world.portals[association].get(f"/v1/{path}").body.decode()


def on_pages(world, association):
    for place, text in shown_at(world, association, sorted(world.touched)):
        yield from (f"{place} of {association} shows {what}" for what in forbidden(world, association, html.unescape(text)))
    for text in *world.desk_pages, world.page(association, "/papers", "chief-reader"):
        yield from (f"a reader sees the name of {person}" for person in people_in(text))


def stored(world):
    """Journals never change, so a word that is once stored unsealed outlives any erasure.  That is why this seeks everyone's."""
    # This puts all that Redis holds into the folder, in a form that can be searched.
    assert world.system.redis("CONFIG", "SET", "rdbcompression", "no") == world.system.redis("SAVE") == "OK", "Redis wrote no snapshot"
    for path in pathlib.Path(world.system.state).rglob("*"):
        with contextlib.suppress(FileNotFoundError):  # Redis may be rewriting its log.
            if path.is_file() and (named := people_in(path.read_bytes().translate(None, bytes(range(128, 256))).decode())):
                yield f"{path.relative_to(world.system.state)} stores a word of {sorted(named)}"
