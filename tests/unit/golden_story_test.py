#!/usr/bin/python3
"""A story's golden file reports every difference, also when the story breaks off."""
import os
import pathlib
import tempfile
import types
from unittest import mock

import golden

KEPT = ["one", "two", "three", "four", "five", "six"]


def report(lines, error=None):
    with tempfile.TemporaryDirectory() as folder, mock.patch.object(golden, "GOLDEN", pathlib.Path(folder)):
        pathlib.Path(folder, "story.txt").write_text("\n".join(KEPT) + "\n")
        try:
            with golden.Golden(types.SimpleNamespace(state=folder, wait_quiet=lambda: None), "story") as story:
                for line in lines:
                    story.add(line)
                if error:
                    raise error
        except (AssertionError, KeyError) as failure:
            text = "\n".join([str(failure), *getattr(failure, "__notes__", [])])
            return type(failure), [line for line in text.splitlines() if line[0] in "+-"]
    return None


os.environ.pop("GOLDEN_WRITE", None)
assert report(KEPT) is None
assert report(["one", "new", "two", "three", "4", "five"]) == (AssertionError, ["+new", "-four", "+4", "-six"])
assert report(["1", "two"], KeyError("broken")) == (KeyError, ["-one", "+1"])
assert report(["one", "2"], KeyError("broken")) == (KeyError, ["-two", "+2"])
