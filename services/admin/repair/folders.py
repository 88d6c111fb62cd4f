"""A whole folder that is gone, as when its disk is not mounted."""
import os
import re

from . import notes, redis_files
from .damage import Damage
from .notes import Site


def present(here: Site) -> dict[str, bool]:
    """Every start leaves the audit's lock and the folders of documents, also before there is anything to keep."""
    has_logs = any(here.audit().glob("*.log"))
    return {"audit": has_logs or any(here.path(f"audit/{name}").exists() for name in ("lock", "key.public")), "logs": has_logs,
            "documents": any(here.state.glob("documents/?")), "redis": bool(redis_files.files(here))}


def mount_of(here: Site, name: str) -> str:
    path = here.path(name).resolve()
    return str(next(filter(os.path.ismount, (path, *path.parents))))


def note(here: Site) -> None:
    with notes.changing(here, "folders") as seen:
        seen.update({name: True for name, is_there in present(here).items() if is_there})
        # If the audit folder is lost, the new one must leave these names free.
        seen["generation"] = max([seen.get("generation", 0), *(int(path.name[:4]) for path in here.audit().glob("[0-9]" * 4 + "-*.log"))])
    lost = {each.path for each in check(here)}
    with notes.changing(here, "mounts") as mounts:
        mounts.update({name: mount_of(here, name) for name in notes.FOLDERS if name not in lost})


def unmounted(here: Site) -> list[str]:
    """Where the disks of lost folders were mounted, and nothing is now."""
    mounts = notes.recall(here, "mounts")
    return sorted({mounts[each.path] for each in check(here) if not os.path.ismount(mounts.get(each.path, "/"))})


def check(here: Site) -> list[Damage]:
    """A replica gets its files from the others, and the agent judges any member's store.  Older states had no documents."""
    now, seen = present(here), notes.recall(here, "folders")
    if here.is_member() and re.search(rb"(?m)^replicaof ", here.read("redis/redis.conf") or b"replicaof "):
        return []
    was_opened = here.exists() and re.search(rb"(?m)^data_format ", here.read("endorse.conf") or b"")
    had_store = now["redis"] or now["logs"] or "redis" in seen or was_opened
    is_lost = {"audit": had_store and not now["audit"] or "logs" in seen and not now["logs"],
               "documents": "documents" in seen and not now["documents"],
               "redis": had_store and not now["redis"] and not here.is_member()}
    return [Damage(name, "missing or empty") for name in notes.FOLDERS if is_lost[name]]


def outside(damages: list[Damage]) -> list[Damage]:
    """A lost folder stands for the files in it."""
    lost = tuple(f"{each.path}/" for each in damages if each.path in notes.FOLDERS)
    return [each for each in damages if not each.path.startswith(lost)]
