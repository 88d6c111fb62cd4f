"""make_help.py FOLDER GUIDE PAGE...: writes the workspace's Help, as templates, from pages of the docs.

The guide may link only to these pages.  In the others, a link that leads further becomes plain text."""
import re
import sys
from pathlib import Path

from pages import prose, sections


def template(page: Path, served: list[Path]) -> str:
    def link(found: re.Match[str]) -> str:
        path, mark, heading = found[1].partition("#")
        goal = (page.parent / path).resolve() if path else page
        if goal in served:
            return f'<a href="{"{{base}}/help/" + goal.stem if path else ""}{mark}{heading}">{found[2]}</a>'
        if page == served[0]:
            sys.exit(f"{page} links to {path}, which Help lacks; add it in services/staff/help/area.cmake")
        return found[2]

    html = re.sub('<a href="(.*?)">(.*?)</a>', link, prose(page.read_text(encoding="utf-8")), flags=re.DOTALL)
    html = re.sub(r'src="[^"]*/([^"/]+)\.webp"', r'src="/staff/help-pictures/\1"', html)
    back = "" if page == served[0] else '<p class="eyebrow"><a href="{{base}}/help">Guide for coordinators</a></p>'
    return f'<div class="help">{back}{sections(html)}</div>\n'


if __name__ == "__main__":
    sources = [Path(name).resolve() for name in sys.argv[2:]]
    for source in sources:
        Path(sys.argv[1], f"help_{source.stem}.html").write_text(template(source, sources), encoding="utf-8")
