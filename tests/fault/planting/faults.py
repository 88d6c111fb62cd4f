"""Finds the places in C text where a small fault fits, and writes the faults in, each behind a switch."""
import re
from collections.abc import Iterator
from typing import NamedTuple

TOKEN = re.compile(r"""(?P<skipped>/\*.*?\*/|//[^\n]*|^[ \t]*\#(?:\\\n|[^\n])*)|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'"""
                   r"|\w+|->|\+\+|--|&&|\|\||<<=?|>>=?|[-+*/%&|^<>=!]=|\S", re.S | re.M)
SWAPS = {"<": "<=", "<=": "<", ">": ">=", ">=": ">", "==": "!=", "!=": "==", "&&": "||", "||": "&&", "+": "-", "-": "+",
         "true": "false", "false": "true"}
KINDS = {**dict.fromkeys(("<", "<=", ">", ">="), "boundary"), "==": "equality", "!=": "equality", "&&": "logic",
         "||": "logic", "+": "arithmetic", "-": "arithmetic", "true": "constant", "false": "constant"}
OPENING, CLOSING = set("([{"), set(")]}")
BORDERS = set(", ; ? : = += -= *= /= %= &= |= ^= <<= >>= return else case".split())
KEYWORDS = set("if else for while do switch return case break continue goto".split())
# Only a sanitizer notices a leak, and nothing notices that an assertion which holds is gone.
KEPT = re.compile(r"WF_ASSERT|wf_bug|static_assert|va_end|\w*(free|Free|unref|decref|destroy)\w*|\w+_fini|curl_\w+_cleanup")


class Fault(NamedTuple):
    """`wrong` takes the place of the expression `right`, which is the text from `start` to `end`."""
    file: str
    line: int
    kind: str
    start: int
    end: int
    right: str
    wrong: str

    def overlaps(self, other: "Fault") -> bool:
        return self.file == other.file and self.start < other.end and other.start < self.end


def edge(words: list[str], at: int, step: int, borders: set[str]) -> int:
    """The last token in one direction that belongs to the same expression as the token `at`."""
    deeper, higher = (OPENING, CLOSING) if step > 0 else (CLOSING, OPENING)
    depth = 0
    while 0 <= at + step < len(words):
        word = words[at + step]
        if depth == 0 and (word in higher or word in borders):
            break
        depth += (word in deeper) - (word in higher)
        at += step
    return at


def find(file: str, text: str) -> Iterator[Fault]:
    """All faults that may fit.  It relies on the layout of clang-format, and the compiler has the last word."""
    tokens = [token for token in TOKEN.finditer(text) if not token["skipped"]]
    words = [token[0] for token in tokens]
    spaced = [" " * text[token.start() - 1].isspace() + token[0] for token in tokens]

    def flat(first: int, last: int) -> str:
        return "".join(spaced[first:last + 1])

    def fault(kind: str, first: int, last: int, wrong: str) -> Fault:
        start = tokens[first].start()
        return Fault(file, text.count("\n", 0, start) + 1, kind, start, tokens[last].end(), flat(first, last).strip(),
                     wrong.strip())

    is_in_function = False
    for at, word in enumerate(words):
        if word in ("{", "}") and text[tokens[at].start() - 1] == "\n":
            is_in_function = word == "{"
        elif not is_in_function:
            continue
        elif word in SWAPS and (word.isalpha() or text[tokens[at].end()].isspace()):
            first, last = edge(words, at, -1, BORDERS), edge(words, at, 1, BORDERS)
            yield fault(KINDS[word], first, last, f"{flat(first, at - 1)} {SWAPS[word]}{flat(at + 1, last)}")
        elif word == "if":
            last = edge(words, at + 1, 1, set())
            yield fault("negation", at + 2, last, f"!({flat(at + 2, last)})")
        elif (words[at - 1] in (";", "{", "}", ")", "else", ":") and "\n" in text[tokens[at - 1].end():tokens[at].start()]
              and re.match(r"\*?\w+(\(|\[|\.|->|\+\+|--| [-+|&]?=)", flat(at, at + 2).strip())
              and word not in KEYWORDS and not KEPT.fullmatch(word)):
            last = edge(words, at, 1, {";"})
            if words[last + 1] == ";":
                yield fault("omission", at, last, "(void)0")


def mark(number: int) -> str:
    """The name that stands in every program that has this fault."""
    return f"planted_fault_{number}_"


def with_fault(text: str, fault: Fault) -> str:
    return text[:fault.start] + fault.wrong + text[fault.end:]


def with_switches(text: str, faults: dict[int, Fault], header: str) -> str:
    """Every line keeps its number."""
    for number, fault in sorted(faults.items(), key=lambda item: -item[1].start):
        cast = "(void)" if fault.kind == "omission" else "!!" if fault.kind == "negation" else ""
        text = (f'{text[:fault.start]}(planted_is_on({number}, "{mark(number)}") ? ({fault.wrong}) : '
                f"{cast}({text[fault.start:fault.end]})){text[fault.end:]}")
    return f'#include "{header}"\n#line 1\n{text}'
