"""The programs' secrets files as they will be after the next start.  secrets.sh puts the changes in place."""
from pathlib import Path

from ..disk import put
from ..installation import Refused, rows_of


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
        put(self.file, "".join(f"{program} {name} {value}\n" for (program, name), value in self.pending.items()))
