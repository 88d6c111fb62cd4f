"""No page, and no copy of someone's data, shows a raw code.  The golden files check each page that they read."""
import html
import pathlib
import re

from system import ROOT


def named_in(pattern, files):
    return {code for path in pathlib.Path(ROOT).glob(files) for code in re.findall(pattern, path.read_text())}


# A code of one word cannot be told from English, and "stand-in" is English too.
KNOWN = (named_in(r'item "(\w+-[\w-]+)"', "deploy/forms/*.competencies") |
         named_in(r'WF_LABEL\("[\w-]+", "([a-z]+-[a-z-]+)"', "common/domain/policy/labels.def") |
         named_in(r'X\(\w+, "([a-z]+-[a-z-]+)"\)', "services/renewal/figures/standing_history.h")) - {"stand-in"}
SHAPED = re.compile(r"[A-Za-z]+(_[A-Za-z]+)+|(FA|FS|FRS|ERS|MHS|MHM_\w+)-(IMH|ECMH)")
# An email's {{placeholders}} are there to be typed.
NOT_READ = re.compile(r"<(head|script|style|textarea|pre|code)\b.*?</\1>|<[^>]*>|\{\{[\w-]+}}", re.S)
# Operators get the names of settings and messages, which they type or search for, and portals' developers get the protocol.
FOR_TECHNICIANS = re.compile(r"(/staff)?/ops|/docs|/sandbox")


def check(path, page):
    """Addresses and names of files are passed over, since each has a dot, a slash, or an @ inside."""
    words = {word.strip(".") for word in re.findall(r"[\w@./-]+", html.unescape(NOT_READ.sub(" ", page)))}
    found = sorted(word for word in words if word in KNOWN or SHAPED.fullmatch(word))
    assert not found or FOR_TECHNICIANS.match(path), f"{path} shows raw codes: {found}"
