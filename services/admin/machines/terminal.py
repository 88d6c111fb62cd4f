"""Asking and informing the person who runs a command."""
import sys
import time
from typing import Callable

from ..command_line import note, read_line
from ..installation import Refused
from . import conditions


def agree(plan: list[str], is_sure: bool) -> None:
    """Says what is going to happen.  Returns only if the person wants it."""
    note("\n".join(["This will:", *(f"  - {line}" for line in plan)]))
    if is_sure:
        return
    if not sys.stdin.isatty():
        raise Refused("Nothing was changed. To go ahead, add --yes.")
    if read_line("Go ahead? [y/N] ").lower() not in ("y", "yes"):
        raise Refused("Nothing was changed.")


def wait(missing: Callable[[], list[str]], patience: float = 120, remedy: str = "See `endorsectl machines status`.") -> None:
    """Until nothing is missing.  Patience does not run out while data is being copied or loaded."""
    told, since = time.monotonic(), time.monotonic()
    while reasons := missing():
        text, now = "; ".join(reasons), time.monotonic()
        if any(reason.endswith(conditions.UNDER_WAY) for reason in reasons):
            since = now
        if now - since > patience:
            raise Refused(f"Gave up waiting: {text}. {remedy}")
        if now - told > 10:
            told = now
            note(f"Waiting: {text}.")
        time.sleep(0.5)
