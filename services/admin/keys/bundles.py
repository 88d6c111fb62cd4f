"""The programs' secrets files as they will be after the next start.  secrets.sh puts the changes in place."""
import os
from pathlib import Path

from ..installation import Refused, call


def rows_of(path: Path) -> list[list[str]]:
    return [line.split() for line in path.read_text().splitlines() if line.strip() and not line.startswith("#")]


class Bundles:
    """Values by program and name.  No program reads those of "admin"."""

    def __init__(self, folder: Path) -> None:
        self.file = folder / "pending-keys"
        self.now = {(path.stem, name): value for path in folder.glob("*.secrets") for name, value, *_ in rows_of(path)}
        self.pending = {(program, name): value for program, name, value in rows_of(self.file)} if self.file.exists() else {}

    def get(self, program: str, name: str) -> str:
        return (self.now | self.pending).get((program, name), "")

    def put(self, program: str, name: str, value: str) -> None:
        self.pending[program, name] = value

    def is_pending(self, *names: str) -> bool:
        return any(name in names for _, name in self.pending)

    def holders(self, secret: str) -> list[str]:
        programs = [program for program, name in self.now if name == secret]
        if not programs:
            raise Refused(f"This installation has no {secret} yet. Start Endorse once, then try again.")
        return programs

    def ring(self, name: str) -> list[str]:
        """The keys of "<secret>.<use>", newest first (common/seal/wf_keyring.h)."""
        secret = name.partition(".")[0]
        found = {self.get(program, name) or self.get(program, secret) for program in self.holders(secret)}
        if len(found) > 1:
            raise Refused(f"The files in {self.file.parent} disagree about {secret}. Restore that folder from your backup.")
        return found.pop().split(",")

    def put_ring(self, name: str, keys: list[str]) -> None:
        for program in self.holders(name.partition(".")[0]):
            self.put(program, name, ",".join(keys))

    def save(self) -> None:
        """All or nothing."""
        partial = self.file.with_suffix(".new")
        partial.unlink(missing_ok=True)
        with open(os.open(partial, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "w", encoding="ascii") as out:
            os.fchown(out.fileno(), self.file.parent.stat().st_uid, -1)  # sudo in someone's own installation
            out.writelines(f"{program} {name} {value}\n" for (program, name), value in self.pending.items())
        call("sync", partial)
        partial.replace(self.file)
        call("sync", self.file.parent)
