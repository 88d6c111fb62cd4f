"""Reads HTML several times as fast as html.parser, which would otherwise be most of a test's own processor time."""
import functools
import html
import html.parser
import re

TAG = re.compile(r"""(<!--.*?-->|<[a-zA-Z/!?](?:[^>=]++|=\s*"[^"]*+"|=\s*'[^']*+'|=)*+>)""", re.DOTALL)


class Tag(html.parser.HTMLParser):
    """What one piece of markup opens and closes.  `<br/>` does both, and a comment neither."""

    def __init__(self, text):
        super().__init__()
        self.opens, self.attributes, self.closes = None, {}, None
        self.feed(text)

    def handle_starttag(self, tag, attrs):
        self.opens, self.attributes = tag, dict(attrs)

    def handle_endtag(self, tag):
        self.closes = tag


tag_of = functools.lru_cache(maxsize=20000)(Tag)  # Pages repeat nearly all of their tags.


class Parser:
    """For a subclass with the three handlers of html.parser.  `attrs` is a dict that pages share, so it must not be changed.
    Scripts and styles are read like any text, since the pages have none with markup in them."""

    def feed(self, text):
        pieces = TAG.split(text)
        for data, tag in zip(pieces[::2], [*map(tag_of, pieces[1::2]), tag_of("")]):
            if data:
                self.handle_data(html.unescape(data))
            if tag.opens:
                self.handle_starttag(tag.opens, tag.attributes)
            if tag.closes:
                self.handle_endtag(tag.closes)
