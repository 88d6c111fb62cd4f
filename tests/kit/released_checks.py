"""What the tests of several released states ask alike: that recorded facts stand, and that what was issued still works."""
import fnmatch
import pathlib
import types

from portals import fetch
from system import dump
from workspace import Member, Workspace

MISSING, ADDED = "(missing)", "(added)"


def differences(was, now, path, appended=(), extended=()):
    """Yields (path, was, now) wherever something is missing or other.  Members may have been added.  So may rows: at the
    end of the lists that `appended` names, and anywhere in those that `extended` names."""
    def within(inner, found, step):
        return differences(inner, found, f"{path}/{step}", appended, extended)

    def is_among(patterns):
        return any(fnmatch.fnmatchcase(path, pattern) for pattern in patterns)

    if isinstance(was, dict) and isinstance(now, dict):
        for key, inner in was.items():
            yield from within(inner, now.get(key, MISSING), key)
    elif not (isinstance(was, list) and isinstance(now, list)):
        if was != now:
            yield path, was, now
    elif len(now) == len(was) or len(now) > len(was) and is_among(appended):
        for place, inner in enumerate(was):
            yield from within(inner, now[place], place)
    else:
        start, added = 0, []
        for place, inner in enumerate(was):
            match = next((at for at in range(start, len(now)) if not any(within(inner, now[at], place))), None)
            if match is None:
                yield f"{path}/{place}", inner, MISSING
            else:
                start, added = match + 1, added + now[start:match]
        if not is_among(extended):
            yield from ((f"{path}/{ADDED}", MISSING, row) for row in added + now[start:])


def assert_only_corrected(found, corrected):
    """`found` is what `differences` yields.  A row of `corrected` is a path, in which * stands for any text, the value that
    is right there, and the reason."""
    wrong, unused = [], list(corrected)
    for path, was, now in found:
        rows = [row for row in corrected if fnmatch.fnmatchcase(path, row[0]) and now == row[1]]
        unused = [row for row in unused if row not in rows]
        if not rows:
            wrong.append(f"{path}: was {dump(was)[:300]}, is {dump(now)[:300]}")
    wrong += [f"{path}: is named as corrected, but has not become {dump(now)[:300]}" for path, now, _ in unused]
    assert all(reason for _, _, reason in corrected), "each corrected result needs its reason"
    assert not wrong, f"{len(wrong)} differ:\n" + "\n".join(wrong[:60])


def letter_files(system):
    return {path.name for path in pathlib.Path(system.state).glob("mail/new/*")}


def check_no_letter(system, before):
    """`before` is `letter_files` before the start.  A letter about missing items would wait 15 minutes."""
    system.wait_quiet()
    system.doors.ctl("clock", "advance", "20m")
    sent = [pathlib.Path(system.state, "mail", "new", name).read_text()[:800] for name in letter_files(system) - before]
    assert before and not sent, f"{len(sent)} letters went out:\n" + "\n".join(sent[:5])


def shows(page, words):
    assert page.status == 200, page
    missing = [each for each in words if each not in page.html and each not in page.text]
    assert not missing, (page.path, missing)


def visitor(system):
    return Member(types.SimpleNamespace(port=system.port))


def signed_in(system, email):
    member = Member(Workspace(system), email)
    member.sign_in()
    return member


def check_typed(system, email, typed):
    member = signed_in(system, email)
    for path, words in typed.items():
        shows(member.get(path), words)


def check_credential(system, issued):
    credential = issued["credential"]
    keys = fetch(system.http + "/.well-known/jwks.json").json["keys"]
    assert all(key in keys for key in issued["public keys"]), keys
    shows(visitor(system).send("/check", {"file": ("credential.jwt", credential["text"].encode())}),
          [credential["name"], "The association signed this file"])
    shows(visitor(system).get(credential["entry"]), [credential["name"]])
    assert fetch(system.http + credential["certificate"]).body.startswith(b"%PDF")
    assert fetch(system.http + credential["badge"]).body.startswith(b"\x89PNG")
