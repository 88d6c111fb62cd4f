"""Where good copies may be.  Nothing that comes from here is trusted."""
import functools
import shutil
from pathlib import Path
from typing import Callable, Iterator

from ..backup import archive, catalog, marks
from ..command_line import note
from ..installation import Refused
from ..machines import fetch
from .notes import Site

MOST_NAMES = 200
Fetch = Callable[[list[str], Path], object]


class Sources:
    def __init__(self, here: Site, named: Path | None, key: Path | None, are_rest_gone: bool) -> None:
        for path in (named, key):
            if path and not path.exists():
                raise Refused(f"There is no {path}.")
        self.here, self.named, self.key, self.are_rest_gone = here, named, key, are_rest_gone
        self.problems: dict[str, str] = {}

    def backups(self) -> list[Path]:
        """Newest first."""
        if self.named:
            return [self.named] if self.named.is_file() else catalog.files_in(self.named)
        return self.usual_backups()

    def usual_backups(self) -> list[Path]:
        name = (self.here.read("audit/key.public") or b"")[:8]
        return name.isalnum() and catalog.files_in(self.here.backups(), name.decode()) or catalog.files_in(self.here.backups())

    def unread(self) -> list[str]:
        """Why a good copy may exist although none was found."""
        reasons = list(dict.fromkeys(self.problems.values()))
        if not self.backups() and not self.usual_backups() and (last := self.here.read(marks.SAVED)):
            reasons.append(f"There is no backup in {self.here.backups()}, but one was saved as {last.decode(errors='replace').strip()}. "
                           "If that is on a disk of its own, mount it.")
        if self.named and (fetch.others(self.here) or {file.name for file in self.usual_backups()} - {file.name for file in self.backups()}):
            reasons.append(f"Only {self.named} was tried. To try the other sources, name none.")
        return reasons

    def are_exhausted(self) -> bool:
        return self.are_rest_gone or not self.unread()

    def unpack(self, file: Path, names: list[str], folder: Path) -> None:
        archive.unpack_files(file, archive.key_of(self.here, self.key), folder, names)

    def link(self, named: Path, _: list[str], folder: Path) -> None:
        """A copy of the state folder, or of just one of its folders."""
        named = named / "state" if (named / "state").is_dir() else named
        signs = {"audit": "????-??????.log", "documents": "?/*-*", "secrets": "*.secrets"}
        links = {name: named for name, sign in signs.items() if any(named.glob(sign))} or {path.name: path for path in named.iterdir()}
        for name, path in links.items():
            (folder / name).symlink_to(path.resolve())

    def all(self) -> Iterator[tuple[str, Fetch]]:
        if not self.named:
            for address in fetch.others(self.here):
                yield address, functools.partial(fetch.fetch, self.here, address)
        elif self.named.is_dir():
            yield str(self.named), functools.partial(self.link, self.named)
        for file in self.backups():
            yield str(file), functools.partial(self.unpack, file)

    def copies(self, work: Path, wanted: Callable[[], set[str]]) -> Iterator[tuple[str, Path]]:
        """Each source's name and its files, laid out as a state folder, for as long as anything is wanted."""
        for name, get in self.all():
            if not (names := wanted()):
                return
            if len(names) > MOST_NAMES:
                names = {f"{each.rpartition('/')[0]}/*" if "/" in each else each for each in names}
            note(f"Looking in {name}.")
            folder = work / "source"
            folder.mkdir()
            try:
                get(sorted(names), folder)
                self.problems.pop(name, None)
            except (Refused, OSError) as error:  # what came before it may still help
                self.problems[name] = str(error)
            try:
                yield name, folder
            finally:
                shutil.rmtree(folder)
