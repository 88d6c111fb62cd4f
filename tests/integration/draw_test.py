#!/usr/bin/python3
"""Where endorse-draw puts each color (services/draw/SPEC.md), compared with told/draw.txt.  GOLDEN_WRITE=1 writes it anew.

The texts are rows of dots, which are solid at any size.  An edge may be a few pixels off, since font libraries differ."""
import base64
import ctypes
import itertools
import json
import os
import pathlib
import re
import struct
import subprocess
import tempfile
import zlib

from system import BUILD
from golden import GOLDEN

MEMBERS = "short name association label line title certifies endorsed_as dates number numbered check fine_print".split()
ORDER = {"url": "https://registry.example/c/1", **{member: "•" * (3 + 2 * i) for i, member in enumerate(MEMBERS)}}
COLORS = "17605a 6a2c70 22302f 55625f a4262c 000000 ffffff ff8000 0080ff".split()


def logo(width, height):
    """Orange at the upper left, blue at the lower right, and otherwise clear."""
    def chunk(data):
        return struct.pack(">I", len(data) - 4) + data + struct.pack(">I", zlib.crc32(data))
    rows = b"".join((b"\0" + left * (width // 2) + right * (width // 2)) * (height // 2)
                    for left, right in ((b"\xff\x80\0\xff", bytes(4)), (bytes(4), b"\0\x80\xff\xff")))
    return base64.b64encode(b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR" + struct.pack(">IIBB3x", width, height, 8, 6))
                            + chunk(b"IDAT" + zlib.compress(rows)) + chunk(b"IEND")).decode()


def rows_of(file):
    """Each row of pixels, as " rrggbb rrggbb", with the opacity in front for a PNG."""
    if file.startswith(b"%PDF"):
        assert file.startswith(b"%PDF-1.4") and b"/Title" in file
        picture = subprocess.check_output("pdftoppm -r 72 -aa no -aaVector no".split(), input=file)
        _, size, _, pixels = picture.split(b"\n", 3)
        pixels = pixels.translate(bytes.maketrans(b"\x7f\xfe", b"\x80\xff"))  # Poppler rounds a scaled picture down.
        depth, width = 3, int(size.split()[0])
    else:
        cairo = ctypes.CDLL("libcairo.so.2")
        cairo.cairo_image_surface_create_from_png.restype = cairo.cairo_image_surface_get_data.restype = ctypes.c_void_p
        with tempfile.NamedTemporaryFile() as saved:
            pathlib.Path(saved.name).write_bytes(file)
            surface = ctypes.c_void_p(cairo.cairo_image_surface_create_from_png(saved.name.encode()))
        depth, (width, height) = 4, struct.unpack(">II", file[16:24])
        native = ctypes.string_at(cairo.cairo_image_surface_get_data(surface), 4 * width * height)
        pixels = struct.pack(f">{width * height}I", *memoryview(native).cast("I"))
    return depth, [" " + pixels[at:at + depth * width].hex(" ", depth) for at in range(0, len(pixels), depth * width)]


def boxes(name, /, **members):
    """A line for each run of rows that has a color: its left, top, right, and bottom, and its pixels in a mean row."""
    file = subprocess.check_output([f"{BUILD}/bin/endorse-draw"], input=json.dumps(ORDER | members).encode())
    assert ORDER["url"].encode() in file
    depth, rows = rows_of(file)
    step = 2 * depth + 1
    # The border joins all rows, so the middle is measured too.
    for margin, color in [(0, color) for color in COLORS] + [(200, color) for color in COLORS[:2]]:
        pixel = " " + color.rjust(2 * depth, "f")
        inside = [row[margin * step:len(row) - margin * step] for row in rows]
        for run in re.finditer("x+", "".join(".x"[pixel in row] for row in inside)):
            part = inside[run.start():run.end()]
            left, right = min(row.find(pixel) for row in part), max(row.rfind(pixel) for row in part)
            mean = sum(row.count(pixel) for row in part) // len(part) if len(part) > 20 else 0
            yield f"{name} #{color} {margin + left // step} {run.start()} {margin + right // step} {run.end()} {mean}"


def is_close(one, other):
    return one[:2] == other[:2] and all(abs(int(a) - int(b)) <= 3 for a, b in zip(one[2:], other[2:]))


def main():
    own = {"color": "#6a2c70", "warning": "••••", "name": "•" * 90}
    found = [*boxes("letter"), *boxes("a4", paper="a4", logo=logo(400, 100), **own),
             *boxes("badge", kind="badge", logo="bm8gcGljdHVyZQ=="), *boxes("own-badge", kind="badge", logo=logo(200, 200), **own)]
    if os.environ.get("GOLDEN_WRITE"):
        (GOLDEN / "draw.txt").write_text("\n".join(found) + "\n")
    pairs = itertools.zip_longest(found, (GOLDEN / "draw.txt").read_text().splitlines(), fillvalue="")
    wrong = [f"-{expected}\n+{line}" for line, expected in pairs if not is_close(line.split(), expected.split())]
    assert not wrong, "\n".join(["told/draw.txt differs", *wrong])


if __name__ == "__main__":
    main()
