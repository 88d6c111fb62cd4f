"""make.py FOLDER: writes the documentation that the gateway serves.

Something undescribed does not stop the build.  It is listed here and fails api_documents_test."""
import json
import sys
from pathlib import Path

from api import Api
from documents import asyncapi, openapi
from pages import pages
from tables import Tables


def main(folder: Path) -> None:
    api = Api(Tables(Path(__file__).resolve().parents[2]))
    files = {f"{make.__name__}.json": json.dumps(make(api), separators=(",", ":")) for make in (openapi, asyncapi)}
    for name, text in (files | pages(api)).items():
        (folder / name).write_text(text, encoding="utf-8")
    for gap in api.gaps:
        print(f"proto/docs: {gap}")


if __name__ == "__main__":
    main(Path(sys.argv[1]))
