#!/usr/bin/python3
"""The checks of services/admin/repair, against every flipped bit and every cut of small samples."""
import hashlib
import pathlib
import sys
import tempfile
from unittest import mock

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "services"))
from admin.repair import damage, documents as listed, folders, notes, redis_files, slow_pass, small_files  # noqa: E402


def harms(content):
    return [*small_files.one_bit_off(content), *(content[:length] for length in range(len(content)))]


def documents():
    stream = bytes(range(1, 90))
    whole = damage.DOCUMENT_MARK + hashlib.sha256(stream).digest() + stream
    assert damage.is_whole_document(whole) and damage.is_whole_document(stream)
    assert not any(map(damage.is_whole_document, [*harms(whole), bytes(200)]))


def a_file_that_is_uploaded_during_a_check_is_no_damage(state):
    """Each look first opens the file with its key, and then reads it.  An upload may come between any two."""
    name, stream = "a" * 32 + "-" + "b" * 32, bytes(range(1, 90))
    path, whole = state / damage.path_of_document(name), damage.DOCUMENT_MARK + hashlib.sha256(stream).digest() + stream
    path.parent.mkdir(parents=True)

    def found(*contents):
        """`contents` is what the disk has at the first opening and reading, and then at the second."""
        moments = iter(contents)

        def opened(*_):
            row, then = listed.Document(name, "Example", "P-1", "A-1", 1, False, next(moments) == whole), next(moments)
            path.write_bytes(then) if then else path.unlink(missing_ok=True)
            return [row]

        with mock.patch.object(listed, "rows", lambda store, verb, wanted, state: opened() if wanted else []):
            return [each.why for each in listed.check(None, state, [name[:32]])]

    assert found(*[None] * 4) == [damage.MISSING] and found(*[whole[:-1]] * 4) == [damage.CHANGED]
    for moment in range(1, 4):
        assert not found(*[None] * moment, *[whole] * (4 - moment)), moment


def secrets(folder):
    older = b"redis-password %b\nlink-key %b\n" % (b"1a" * 32, b"2b" * 32)
    whole, name = damage.with_checksum(older), "courier.secrets"
    assert all(map(damage.is_whole_secrets, (older, whole, whole + b"\n# ours\nsmtp-password x y", b"smtp-password x\n" + whole)))
    known = small_files.Known(damage.secrets_digest(whole), 0, "", 0)
    (folder / name).write_bytes(older)
    for harmed in harms(whole):
        assert not damage.is_whole_secrets(harmed), harmed
        assert whole == (small_files.proved_secrets(name, known, harmed, folder) or small_files.proved_secrets(name, known, harmed, None)), harmed
    (folder / name).write_bytes(older + b"smtp-client-secret old\nsmtp-refresh-token kept")
    given = b"smtp-client-secret new\nimap-password new\n"
    assert small_files.proved_secrets(name, known, whole.replace(b"link", b"lost") + given, folder) == whole + b"smtp-refresh-token kept\n" + given
    (folder / name).write_bytes(damage.with_checksum(older.replace(b"2b", b"3c")))
    assert not small_files.proved_secrets(name, known, b"", folder), "other keys were taken"


def erasures():
    good = b"<P-1>\n<P-2/MassAIMH>\n"
    for harmed in harms(good):
        assert small_files.later_entries(good, harmed) == b"", harmed
        assert b"<Q-9>" in small_files.later_entries(good, harmed + b"<Q-9>\n"), harmed


def redis(folder):
    here = notes.Site(folder)
    here.path(redis_files.FOLDER).mkdir(parents=True)
    base, log = (here.path(f"{redis_files.FOLDER}/appendonly.aof.2.{ending}") for ending in ("base.rdb", "incr.aof"))
    base.touch()
    # redis-check-aof takes a log for a manifest if a line begins with "file".
    commit = b"*1\r\n$5\r\nMULTI\r\n*2\r\n$3\r\nDEL\r\n$10\r\nfile-56789\r\n*1\r\n$4\r\nEXEC\r\n"
    heartbeat = b"*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$1\r\nv\r\n"
    for length in range(len(commit + heartbeat)):
        cut = commit + (commit + heartbeat)[:length]
        log.write_bytes(cut)
        assert redis_files.is_sound(log), f"a power cut at {length} was taken for damage"
        log.write_bytes(cut + bytes(200) + heartbeat)
        assert not redis_files.is_sound(log), f"Redis would not start with a hole at {length}"
    log.write_bytes(commit + commit.replace(b"$10", b"$90") + commit)
    assert not redis_files.is_sound(log), "Redis would drop the rest in silence"
    whole = f"file {base.name} seq 2 type b\nfile {log.name} seq 2 type i\n"
    assert redis_files.listed(here, whole) == [base, log]
    assert not any(redis_files.listed(here, harmed.decode("latin-1")) for harmed in harms(whole.encode()))


def a_round_takes_less_than_a_week():
    shelves, seen = [f"{number:05}" for number in range(12000)], ["07000"]
    for _ in range(6 * 24):
        seen += slow_pass.next_shelves(shelves, seen[-1], 3600)
    assert set(seen) == set(shelves) and slow_pass.next_shelves(shelves, "", -1e9)


def a_bare_mount_point_is_known(state):
    here = notes.Site(state)
    here.audit_folder = here.state / "audit"
    here.path("documents/0").mkdir(parents=True)
    disk = str(here.path("documents"))
    with mock.patch("os.path.ismount", lambda path: str(path) in ("/", disk)):
        folders.note(here)
        here.path("documents/0").rmdir()
        assert not folders.unmounted(here), "a new, empty disk may be filled"
    folders.note(here)
    assert folders.unmounted(here) == [disk]


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as work:
        documents()
        a_file_that_is_uploaded_during_a_check_is_no_damage(pathlib.Path(work, "uploaded"))
        secrets(pathlib.Path(work))
        erasures()
        redis(pathlib.Path(work))
        a_round_takes_less_than_a_week()
        a_bare_mount_point_is_known(pathlib.Path(work, "mounted"))
