"""The commands `endorsectl keys list`, `rotate`, and `retire`.  deploy/keys/README.md."""
import datetime
import secrets
from typing import Callable

from ..command_line import Parser, Result
from ..installation import Installation, Refused, locked
from .bundles import Bundles
from .kinds import KINDS
from .rewrap import rewrap

OLD_KEYS_MAX = 3  # each adds signatures to every webhook
RING_MAX = 32  # WF_KEYRING_MAX


class Keys:
    """The commands return their lines for people."""

    def __init__(self, here: Installation) -> None:
        self.here, self.bundles = here, Bundles(here.state / "secrets")

    def old_keys(self, kind: str) -> int:
        if kind == "door":
            return int(self.bundles.get("admin", "door-next-secret") not in ("", self.bundles.get("intake", "door-secret-key")))
        return max(len(self.bundles.ring(name)) for name in KINDS[kind].rings) - 1

    def needs_restart(self, kind: str) -> bool:
        return self.bundles.is_pending("door-secret-key") if kind == "door" else self.bundles.is_pending(*KINDS[kind].rings)

    def next_public_key(self, kind: str) -> str | None:
        is_announced = kind == "door" and (self.old_keys(kind) or self.needs_restart(kind))
        return self.bundles.get("admin", "door-next-public") if is_announced else None

    def row(self, kind: str) -> dict[str, object]:
        return {"kind": kind, "rotated_on": self.bundles.get("admin", f"{kind}-rotated") or None, "old_keys": self.old_keys(kind),
                "needs_restart": self.needs_restart(kind), "next_public_key": self.next_public_key(kind)}

    def next_steps(self, kind: str) -> list[str]:
        steps = []
        if public := self.next_public_key(kind):
            steps.append(f"Next public key: {public}")
        if self.needs_restart(kind):
            unit = "endorse-machine" if self.here.is_member() else "endorse"
            steps.append(f"Now run: systemctl restart {unit}" if self.here.is_service else "Now stop Endorse and start it again.")
        if self.old_keys(kind):
            steps.append(f"{KINDS[kind].when}, run: endorsectl keys retire {kind}")
        return steps

    def describe(self) -> list[str]:
        lines = []
        for kind in KINDS:
            day = self.row(kind)["rotated_on"]
            lines.append(f"{kind:10}" + (f"Rotated on {day}. Old keys to retire: {self.old_keys(kind)}." if day else "Never rotated."))
            lines += [" " * 10 + step for step in self.next_steps(kind)]
        return lines

    def announce_door(self) -> list[str]:
        if self.needs_restart("door"):
            raise Refused("The door is about to switch its key. Restart Endorse first.")
        notes = ["It replaces the key that you announced before."] if self.old_keys("door") else []
        for half, key in self.here.ctl("keys", "new").items():
            self.bundles.put("admin", f"door-next-{half}", key)
        return notes

    def rotate(self, kind: str) -> list[str]:
        if self.old_keys(kind) >= OLD_KEYS_MAX:
            raise Refused(f"{OLD_KEYS_MAX} old keys are still in use. First run: endorsectl keys retire {kind}")
        notes = self.announce_door() if kind == "door" else []
        for name in KINDS[kind].rings + KINDS[kind].kept:
            ring = self.bundles.ring(name)
            if len(ring) < RING_MAX:
                self.bundles.put_ring(name, [secrets.token_hex(32), *ring])
            else:
                notes.append(f"{name} has reached {RING_MAX} keys and keeps its present one.")
        self.bundles.put("admin", f"{kind}-rotated", datetime.date.today().isoformat())
        self.bundles.save()
        return [f"Made a new key: {kind}.", *notes, KINDS[kind].rotated,
                "Earlier backups lack this key, so save one: endorsectl backup save", *self.next_steps(kind)]

    def move_people(self) -> list[str]:
        """A program without the newest key could not read what is moved, and would seal new people under an old one."""
        if self.needs_restart("persons") or not self.here.is_running():
            raise Refused("Endorse must be running with the new key. Restart it, then try again.")
        return [f"The key of {person} was already damaged, and is left as it is."
                for person in rewrap(self.here, self.bundles.ring("person-key.wraps"))]

    def retire(self, kind: str, is_sure: bool) -> list[str]:
        if not self.old_keys(kind):
            return ["There is no old key to retire.", *(self.next_steps(kind) or [f"To make a new one, run: endorsectl keys rotate {kind}"])]
        effect = f"From the next start on, {KINDS[kind].retired}"
        if not is_sure:
            raise Refused(f"Nothing was changed. With --yes, this happens:\n{effect}")
        notes = self.move_people() if kind == "persons" else []
        if kind == "door":
            self.bundles.put("intake", "door-secret-key", self.bundles.get("admin", "door-next-secret"))
            self.bundles.put("admin", "door-public", self.bundles.get("admin", "door-next-public"))
        for name in KINDS[kind].rings:
            self.bundles.put_ring(name, self.bundles.ring(name)[:1])
        self.bundles.save()
        return [effect, *notes, "An earlier backup would bring the old keys back, so save one: endorsectl backup save", *self.next_steps(kind)]


def list_keys(here: Installation) -> Result:
    here.refuse_if_absent()
    keys = Keys(here)
    return Result("\n".join(keys.describe()), [keys.row(kind) for kind in KINDS])


def change(here: Installation, kind: str, act: Callable[[Keys], list[str]]) -> Result:
    here.refuse_if_absent()
    here.refuse_standby()
    with locked(here.state, "A backup, a restore, or another change of keys is running. Try again when it has ended."):
        keys = Keys(here)
        text = "\n".join(act(keys))
        return Result(text, keys.row(kind) | {"text": text})


def main() -> None:
    parser = Parser("keys")
    commands = parser.add_commands({"list": list_keys,
                                    "rotate": lambda here, kind: change(here, kind, lambda keys: keys.rotate(kind)),
                                    "retire": lambda here, kind, yes: change(here, kind, lambda keys: keys.retire(kind, yes))})
    for name in ("rotate", "retire"):
        commands[name].add_argument("kind", choices=KINDS)
    commands["retire"].add_argument("--yes", action="store_true")
    parser.run(interrupted="Interrupted. Nothing is lost; `endorsectl keys list` says what is left to do.")
