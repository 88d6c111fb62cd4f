"""What the programs share: options, output, and errors."""
import argparse
import json
import os
import signal
import sys
import time
from pathlib import Path
from typing import Any, Callable, NamedTuple, NoReturn

from .installation import ENDORSECTL, IS_CONTAINER, SERVICE_STATE, Installation, Refused, release


class Result(NamedTuple):
    text: str
    values: object  # for --json
    is_good: bool = True


def note(text: str) -> None:
    print(text, file=sys.stderr)


def progress(step: str) -> None:
    if sys.stderr.isatty():
        note(step)


def read_line(prompt: str) -> str:
    if sys.stdin.isatty():
        print(prompt, end="", file=sys.stderr, flush=True)
    return sys.stdin.readline().strip()


def moment(milliseconds: int) -> str:
    return time.strftime("%B %-d, %Y, %H:%M UTC", time.gmtime(milliseconds / 1000))


class Options(argparse.ArgumentParser):
    """No option may be cut short: a slip such as --for must not pass for --force."""

    def __init__(self, prog: str, description: str | None = None) -> None:
        super().__init__(prog, description=description, allow_abbrev=False, formatter_class=argparse.RawDescriptionHelpFormatter)
        self.add_argument("--version", action="version", version=f"Endorse {release()}")


class Parser(Options):
    """Parser("backup") is for `endorsectl backup`."""

    def error(self, message: str) -> NoReturn:
        self.exit(os.EX_CONFIG, f"endorsectl: {message}; see `endorsectl {self.prog.split()[0]} --help`\n")

    def add_commands(self, actions: dict[str, Callable[..., Result | None]]) -> dict[str, Any]:
        """Returns the parser of each.  An action gets the installation, and its arguments by name."""
        self.add_argument("--state", type=Path, default=SERVICE_STATE)
        self.add_argument("--endorsectl", type=Path, default=ENDORSECTL)
        self.add_argument("--json", action="store_true")
        choices = self.add_subparsers(required=True)
        for name, action in actions.items():
            choices.add_parser(name).set_defaults(action=action)
        return dict(choices.choices)

    def run(self, kind: type[Installation] = Installation, interrupted: str = "Interrupted.") -> None:
        arguments = vars(self.parse_args())
        action, as_json = arguments.pop("action"), arguments.pop("json")
        os.umask(0o022)  # programs read the settings as users of their own; what is secret gets its mode by name
        for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):  # so that nothing unencrypted is left behind
            signal.signal(number, lambda *_: sys.exit(f"endorsectl: {interrupted}"))
        try:
            result = action(kind(arguments.pop("state"), arguments.pop("endorsectl")), **arguments)
        except PermissionError as error:
            fix = f"Give it to user {os.getuid()}" if IS_CONTAINER else "Run this with sudo, or as the user who started Endorse"
            sys.exit(f"endorsectl: Cannot use {error.filename or 'the secrets'}. {fix}.")
        except (Refused, OSError, ValueError) as error:
            sys.exit(f"endorsectl: {error}")
        if result:
            print(json.dumps(result.values) if as_json else result.text)
            sys.exit(0 if result.is_good else 1)
