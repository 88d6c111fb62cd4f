"""Writes the installed files that come from tables: units, users, the manual, man pages, and completion.

Usage: generate.py PROGRAMS-FOLDER PREFIX OUTPUT-FOLDER
"""
import os
import pathlib
import re
import subprocess
import sys
from typing import Iterator, NamedTuple

DEPLOY = pathlib.Path(__file__).resolve().parent.parent
# Whoever starts the programs sets these.
NOT_FOR_OPERATORS = re.compile(r"state_dir|run_dir|redis_socket|instances?|secrets_file|\w+_fd|\w+_config|data_format|hold_deadlines|group_sockets|restored_ms|own_policy_dir|default_urls|replicas_confirm")
# The default of these is worked out at each start, as the manual page's introduction says.
DERIVED = re.compile(r"(policy|forms|ethics|mail|rules|exam_forms)_dir|door_endpoint")
LINK = re.compile(r"(?P<picture>!?)\[(?P<text>[^][]*)\]\((?P<path>[^):#]+)(?P<anchor>(#[^)]*)?)\)")  # to another file, in Markdown

Files = Iterator[tuple[str, str | bytes]]  # path below the prefix, and content


class Program(NamedTuple):
    """A row of deploy/programs."""
    name: str
    instances: str
    network: str
    stop: str
    writes: str


def read(path: str, **values: str) -> str:
    text = (DEPLOY / path).read_text(encoding="utf-8")
    return re.sub(r"@([A-Z_]+)@", lambda mark: values[mark[1].lower()].rstrip("\n"), text)


def output_of(*command: str) -> str:
    return subprocess.check_output(command, encoding="utf-8")


def units_of(programs: list[Program]) -> str:
    return " ".join(f"endorse@{program.name}.service" for program in programs)


def drop_in(program: Program, programs: list[Program]) -> str:
    """What one program's unit adds to the template.  Units stop in the reverse order of After=."""
    later = units_of([other for other in programs if other.stop > program.stop])
    text = f"[Unit]\nAfter={later}\n\n" if later else ""
    text += "[Service]\n"
    if program.writes != "-":
        text += f"ReadWritePaths=/var/lib/endorse/{program.writes}\n"
    if program.name == "courier":  # for the Postfix recipe of deploy/mail/README.md
        text += "ReadWritePaths=-/var/spool/endorse-bounces\n"
    if program.writes != "documents":
        text += "InaccessiblePaths=-/var/lib/endorse/documents\n"
    if program.network == "yes":
        text += read("systemd/network.inc")
    return text


def systemd_files(programs: list[Program], prefix: str) -> Files:
    values = {"prefix": prefix, "program_units": units_of(programs), "sandbox": read("systemd/sandbox.inc"),
              "network": read("systemd/network.inc")}
    for unit in DEPLOY.glob("systemd/endorse*"):
        yield f"lib/systemd/system/{unit.name}", read(f"systemd/{unit.name}", **values)
    yield "share/endorse/machines/redis-unit.conf", read("systemd/redis-unit.conf", **values)
    for program in programs:
        yield f"lib/systemd/system/{units_of([program])}.d/10-program.conf", drop_in(program, programs)
    users = [program.name for program in programs] + ["redis"]
    yield "lib/sysusers.d/endorse.conf", "g endorse -\n" + "".join(f'u endorse-{name} -:endorse "Endorse {name}"\n' for name in users)
    yield "lib/tmpfiles.d/endorse.conf", read("systemd/tmpfiles.conf", prefix=prefix)


def roff(text: str) -> str:
    escaped = " ".join(text.split()).replace("\\", r"\e").replace("-", r"\-").replace("|", r"|\:")
    return r"\&" + re.sub(r"`([^`]*)`", r"\\fB\1\\fR", escaped)


def entry(heading: str, text: str) -> str:
    return f".TP\n\\fB{roff(heading)}\\fR\n{roff(text)}\n"


def help_entries(text: str) -> list[tuple[str, str]]:
    return re.findall(r"^  (\S.*)\n((?: {6}.*\n)+)", text, re.M)


def command_helps(folder: str) -> dict[str, str]:
    table = (DEPLOY.parent / "services/endorsectl/ctl_commands.def").read_text(encoding="utf-8")
    commands = ["", *re.findall(r'^CTL_(?:COMMAND|GROUP)\("([^"]+)"', table, re.M)]
    return {command: output_of(f"{folder}/endorsectl", *command.split(), "--help") for command in commands}


def commands_manual(helps: dict[str, str]) -> Iterator[str]:
    for command, text in helps.items():
        usage, summary = re.findall(r"\AUsage: endorsectl (.*)\n((?:\S.*\n)*)", text)[0]
        if command:
            yield entry(usage, summary)
        options = [entry(*pair) for pair in help_entries(text) if pair[0].startswith("--")]
        if options and " " not in command:  # a group's help has the notes of all its commands
            yield from [".RS\n", *options, ".RE\n"] if command else options


def settings_manual(folder: str, programs: list[Program]) -> Iterator[str]:
    settings: dict[str, tuple[str, str]] = {}
    for program in programs:
        printed = output_of(f"{folder}/endorse-{program.name}", "--print-config")
        for meaning, name, default in re.findall(r'^# (.*)\n# (\w+) = (".*")$', printed, re.M):
            settings.setdefault(name, (meaning[0].upper() + meaning[1:].rstrip(".") + ".", default))
    for name, (meaning, default) in sorted(settings.items()):
        if DERIVED.fullmatch(name):
            yield entry(name, meaning.split(";")[0].rstrip(".") + ". See above.")
        elif not NOT_FOR_OPERATORS.fullmatch(name):
            yield entry(f"{name} = {default}", meaning)


def run_manual() -> Iterator[str]:
    for option, text in re.findall(r"^  (--\S+(?: [A-Z]+)?) +(.*\n(?: {20}.*\n)*)", output_of(str(DEPLOY / "run"), "--help"), re.M):
        if option != "--build-only":
            yield entry(option, text.replace("8080", "8090"))  # as it is once installed


def options_in(text: str) -> list[str]:
    """Those of the usage and the headings.  A sentence may mention another command's."""
    declared = " ".join([text.splitlines()[0], *(heading for heading, _ in help_entries(text) if heading.startswith("--"))])
    return sorted(set(re.findall(r"--[a-z-]+", declared)))


def completions(helps: dict[str, str]) -> Iterator[str]:
    for command, text in helps.items():
        children = [other.split()[-1] for other in helps if other and other.split()[:-1] == command.split()]
        words = children or options_in(text)
        yield f'        ["{f"endorsectl {command}".strip()}"]="{" ".join(words)}"\n'


def documents(folder: str, programs: list[Program], prefix: str) -> Files:
    helps = command_helps(folder)
    for page, entries in (("endorsectl.1", commands_manual(helps)), ("endorse-run.1", run_manual()),
                          ("endorse.conf.5", settings_manual(folder, programs))):
        yield f"share/man/man{page[-1]}/{page}", read(f"install/{page}", entries="".join(entries), prefix=prefix)
    yield "share/bash-completion/completions/endorsectl", read("install/endorsectl.bash", words="".join(completions(helps)),
                                                               shared=" ".join(options_in(helps[""])))
    yield "share/bash-completion/completions/endorse-run", "complete -F _longopt endorse-run\n"


def manual() -> Files:
    """The manual's pages, and under reference/ the files that they link to.  Links that lead further become plain text."""
    pages = (*DEPLOY.glob("**/README.md"), DEPLOY / "CHANGELOG.md", *DEPLOY.glob("manual/**/*.md"))
    places = {page: str(page.relative_to(DEPLOY)) for page in pages if "examples" not in page.relative_to(DEPLOY).parts}
    for page in list(places):
        for link in LINK.finditer(page.read_text(encoding="utf-8")):
            target = (page.parent / link["path"]).resolve()
            places.setdefault(target, f"reference/{target.relative_to(DEPLOY.parent)}")

    for page, place in places.items():
        def installed(link: re.Match[str]) -> str:
            goal = places.get((page.parent / link["path"]).resolve())
            if not goal:
                return link["text"]
            return f"{link['picture']}[{link['text']}]({os.path.relpath(goal, os.path.dirname(place))}{link['anchor']})"

        content = page.read_bytes()
        yield f"share/doc/endorse/{place}", LINK.sub(installed, content.decode()) if page.suffix == ".md" else content


def monitoring() -> Files:
    """Their makers read the sources, which are not installed."""
    for folder, name in (("prometheus", "alerts.yml"), ("grafana", "dashboard.json")):
        for maker in DEPLOY.glob(f"{folder}/make-{name.split('.')[0]}"):
            yield f"share/endorse/{folder}/{name}", output_of(str(maker))


def main(folder: str, prefix: str, output: str) -> None:
    programs = [Program(*line.split()) for line in read("programs").splitlines() if line[:1].isalpha()]
    for name, text in (*systemd_files(programs, prefix), *documents(folder, programs, prefix), *manual(), *monitoring()):
        path = pathlib.Path(output, name)
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(text.encode() if isinstance(text, str) else text)


if __name__ == "__main__":
    main(*sys.argv[1:])
