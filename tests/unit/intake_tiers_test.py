#!/usr/bin/python3
"""A tier of intake can include and call only the tiers below it.  intake_tiers.def has the order."""
import json
import pathlib
import re
import shlex
import subprocess
import sys

BUILD = pathlib.Path.cwd().parent
INTAKE = pathlib.Path(__file__).resolve().parents[2] / "services/intake"
TIERS = ["kit", *re.findall(r"^INTAKE_TIER\((\w+)\)", (INTAKE / "kit/intake_tiers.def").read_text(), re.M)]
TOP = len(TIERS)


def height(path):
    folder, *rest = path.relative_to(INTAKE).parts
    return TIERS.index(path.name.split("_")[0] if folder == "migrations" else folder) if rest else TOP


def compilations():
    """The source, the compiler's command, and the object of each of intake's files."""
    for row in json.loads((BUILD / "compile_commands.json").read_text()):
        words = shlex.split(row["command"])
        place = words.index("-o")
        output = str(pathlib.Path(row["directory"], words[place + 1]).resolve().relative_to(BUILD))  # Make compiles in each folder
        if output.startswith("services/intake/CMakeFiles/wf_"):
            yield pathlib.Path(row["file"]).resolve(), words[:place], output


def includes(compiled):
    """Asks the compiler, with each library's own options, which headers it finds."""
    headers = sorted(INTAKE.rglob("*.h")) + sorted(INTAKE.rglob("*.def"))
    probe = "".join(f'#if __has_include("{path.name}") || __has_include("{path.relative_to(INTAKE)}")\n{number}\n#endif\n'
                    for number, path in enumerate(headers)) + '#if __has_include("wf_worker.h")\nruntime\n#endif\n'
    for source, command in {output.split("/")[3]: (source, command) for source, command, output in compiled}.values():
        if height(source) == TOP:
            continue
        found = subprocess.check_output([*command, "-E", "-P", "-xc", "-"], input=probe, cwd=BUILD, text=True).split()
        is_core = source.name.endswith("_core.c")
        if ("runtime" in found) == is_core:
            yield f"{source.name}: cores must not find the runtime's headers, and all others must"
        for number, path in enumerate(headers):
            is_allowed = height(path) == height(source) and not is_core if path.parent.name == "private" else height(path) <= height(source)
            if (str(number) in found) != is_allowed:
                yield f"{source.name} {'cannot' if is_allowed else 'can'} include {path.relative_to(INTAKE)}"


def calls(compiled):
    """A prototype that is written by hand needs no include."""
    sources = {output: source for source, _, output in compiled}
    symbols = [line.split()[:3] for line in subprocess.check_output(["nm", "-APg", *sources], cwd=BUILD, text=True).splitlines()]
    homes = {name: sources[output[:-1]] for output, name, kind in symbols if kind != "U"}
    for output, name, kind in symbols:
        if kind == "U" and name in homes and height(homes[name]) > height(sources[output[:-1]]):
            yield f"{sources[output[:-1]].name} uses {name} of {homes[name].relative_to(INTAKE)}, which is above it"


def main():
    compiled = list(compilations())
    missing = set(INTAKE.rglob("*.c")) - {source for source, _, _ in compiled} - {INTAKE / "main.c"}
    return "\n".join([*(f"{path} is in no tier" for path in sorted(missing)), *includes(compiled), *calls(compiled)]) or 0


if __name__ == "__main__":
    sys.exit(main())
