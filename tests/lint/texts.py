#!/usr/bin/python3
"""Every text is used, and every wf_format_text() gives its text the values that it names.

A sentence without its value is left out (wf_format_text.h), so a misspelled name would lose it in silence."""
import pathlib
import re
import sys

STRING = r'"(?:[^"\\]|\\.)*"'


def arguments(code, start):
    """The text of a call, from behind its opening parenthesis."""
    depth = 1
    for token in re.compile(STRING + r"|'\\?.'|[()]").finditer(code, start):
        depth += {"(": 1, ")": -1}.get(token[0], 0)
        if not depth:
            return code[start:token.start()]
    return ""


def files(pattern):
    return {path: path.read_text() for top in ("common", "services") for path in sorted(pathlib.Path(top).rglob(pattern))}


def findings():
    sources = files("*.[ch]") | files("*.def")
    names = {user: set(re.findall(r"\bTEXT_(\w+)", code)) for user, code in sources.items()}
    stems = {user: re.findall(r"\bTEXT_(\w*)##", code) for user, code in sources.items()}
    for path, content in files("*_texts.def").items():
        texts = {name: set(re.findall(r"{{([\w-]+)}}", re.sub(r'"\s+"', "", text)))
                 for name, text in re.findall(rf"^WF_(?:TEXT|PHRASE)\((\w+),((?:\s*{STRING})+)", content, re.M)}
        program = {user: code for user, code in sources.items()
                   if user != path and (path.parts[0] == "common" or user.parts[:2] == path.parts[:2])}
        named = set().union(*(names[user] for user in program))
        pasted = tuple(stem for user in program for stem in stems[user])
        for name in texts:
            if name not in named and not name.startswith(pasted):
                yield f"{path}: nothing says {name}"
        ways = [path.name] + [user.name for user, code in program.items() if f'"{path.name}"' in code]
        for user, code in program.items():
            if not any(f'#include "{way}"' in code for way in ways):
                continue
            for call in re.finditer(r"\b(\w+_(?:format|print)_text|(?:finding|problem|unused)_report|wf_put_formatted|ctl_fill|wf_buffer_text)\(", code):
                text, _, values = arguments(code, call.end()).partition('{"')
                given = set(re.findall(r'{"([\w-]+)",', '{"' + values))
                for name in re.findall(r"\bTEXT_(\w+)", text):
                    for lacking in sorted(texts.get(name, set()) - given):
                        yield f"{user}:{code.count(chr(10), 0, call.start()) + 1}: {name} needs a value for {lacking}"


if __name__ == "__main__":
    sys.exit("\n".join(findings()) or 0)
