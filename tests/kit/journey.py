"""A person's way through the pages, in variants.

    for visitor in visitors("a rater answers"):
        visitor.open(link)
        visitor.fill("Your remarks", "Warm and steady.")
        with visitor.offline():
            ...
        visitor.press("Send")
        visitor.sees("Thank you")

A journey runs once, in the variant whose turn it is by its name and ENDORSE_SEED.  ENDORSE_VARIANTS names variants
("phone,keyboard") or is "all", as with `deploy/test --long`; so each round needs data of its own.  Every page is
checked for sideways scrolling and script errors, and each kind of page once a round by axe-core.
"""
import contextlib
import dataclasses
import os
import re
import urllib.parse
import zlib

from browser import Browser
from selenium.common.exceptions import WebDriverException
from selenium.webdriver import ActionChains, Keys
from system import skip, wait_until


@dataclasses.dataclass(frozen=True)
class Variant:
    name: str
    width: int
    language: str = "en"
    keyboard: bool = False
    javascript: bool = True


VARIANTS = (
    Variant("phone", 390),
    Variant("keyboard", 1280, keyboard=True),
    Variant("plain-phone", 390, language="es", keyboard=True, javascript=False),
    Variant("wide", 1280, language="es"),
    Variant("plain", 1280, javascript=False),
)

# The visible elements whose name is the words, else those whose name contains them.
FIND = """
const [selector, words, within] = arguments;
const tidy = text => (text || '').replace(/\\s+/g, ' ').trim();
const names = e => [e.getAttribute('aria-label'), ...[...(e.labels || [])].map(label => label.textContent),
                    e.matches('a, button, summary') ? e.textContent : e.type === 'submit' ? e.value : null].map(tidy);
const all = [...(within || document).querySelectorAll(selector)].filter(e => e.checkVisibility());
const exact = all.filter(e => names(e).includes(words));
return exact.length ? exact : all.filter(e => names(e).some(name => name.includes(words)));
"""

# About how many presses of Tab lie between the focus and an element; negative if it comes first.  Never too many.
TABS_TO = """
const target = arguments[0], focus = document.activeElement;
const same = (a, b) => a === b || (a.type === 'radio' && a.name === b.name && a.form === b.form);
if (same(focus, target)) return 0;
const stops = [...document.querySelectorAll('a[href], button, input, select, textarea, summary')]
    .filter(e => e.checkVisibility({visibilityProperty: true}) && !e.disabled && e.tabIndex >= 0)
    .filter((e, i, all) => all.findIndex(other => same(e, other)) === i);
const [from, to] = [focus, target].map(e => stops.findIndex(stop => same(e, stop)));
if (from >= 0 && to >= 0) return to - from;
return focus.compareDocumentPosition(target) & Node.DOCUMENT_POSITION_PRECEDING ? -1 : 1;
"""


def variants(journey, needs_script=False):
    possible = [variant for variant in VARIANTS if variant.javascript or not needs_script]
    wanted = os.environ.get("ENDORSE_VARIANTS", "")
    named = [variant for variant in possible if wanted == "all" or variant.name in wanted.split(",")]
    turn = zlib.crc32(journey.encode()) + int(os.environ.get("ENDORSE_SEED", "0"))
    return named or [possible[turn % len(possible)]]


def visitors(journey, *, browser=None, spanish=False, needs_script=False):
    """One visitor for each round.  `spanish`: the pages speak it.  Journeys may share a `browser`, which saves its start."""
    with contextlib.nullcontext(browser) if browser else Browser(skip) as running:
        for variant in variants(journey, needs_script):
            print(f"{journey}: {variant.name}", flush=True)
            yield Visitor(running, variant if spanish else dataclasses.replace(variant, language="en"))


class Visitor:
    """Finds things by their words, as people do.  `within` is an element to search in."""

    def __init__(self, browser, variant):
        self.browser, self.driver, self.variant = browser, browser.driver, variant
        self.clicks = self.pages = 0
        self.kinds_seen = set()
        self.command("Network.enable")
        self.command("Network.clearBrowserCookies")
        self.command("Network.setExtraHTTPHeaders", headers={"Accept-Language": variant.language})
        self.browser.allow_script(variant.javascript)

    def command(self, name, **arguments):
        return self.driver.execute_cdp_cmd(name, arguments)

    @contextlib.contextmanager
    def offline(self):
        """A page asked for meanwhile is the browser's error page; `reload` afterwards sends the form again."""
        line = {"latency": 0, "downloadThroughput": -1, "uploadThroughput": -1}
        self.command("Network.emulateNetworkConditions", offline=True, **line)
        try:
            yield
        finally:
            self.command("Network.emulateNetworkConditions", offline=False, **line)

    # ---- going ----

    def open(self, url):
        self.browser.open(url, self.variant.width)
        self.look()

    def reload(self):
        self.driver.refresh()
        self.browser.wait_for_page()
        self.look()

    def press(self, words, within=None):
        """A link or button that leads to another page."""
        element = self.find("a, button, .language [formaction]", words, within)
        self.browser.follow(element, self.activate)
        self.look()

    def toggle(self, words, within=None):
        """A link, button or summary that stays on the page."""
        self.activate(self.find("a, button, summary", words, within))

    # ---- forms ----

    def fill(self, label, text, within=None):
        """Replaces what is in a field.  A date is YYYY-MM-DD, a file its path, a select's option its words."""
        field = self.find("input, textarea, select", label, within)
        kind = field.get_attribute("type")
        if self.variant.keyboard:
            self.tab_to(field)
        if kind == "date":
            self.driver.execute_script("arguments[0].value = arguments[1]", field, text)
        elif kind in ("file", "select-one"):
            field.send_keys(text)
        else:
            field.send_keys(Keys.CONTROL, "a", Keys.NULL, Keys.DELETE, text)

    def choose(self, label, within=None):
        """A radio button or checkbox."""
        self.activate(self.find("[type=radio], [type=checkbox]", label, within), Keys.SPACE)

    def value(self, label, within=None):
        return self.find("input, textarea, select", label, within).get_property("value")

    # ---- looking ----

    def text(self):
        return " ".join(self.driver.execute_script("return document.body.innerText").split())

    def sees(self, *phrases):
        text = self.text()
        for phrase in phrases:
            assert phrase in text, f"{phrase!r} is not on {self.driver.current_url}: {text[:3000]}"

    def waits_for(self, phrase):
        wait_until(f"{phrase!r} on the page", lambda: phrase in self.text())

    def part(self, selector, words):
        """The first such element that holds the words, for `within`: part("tr", "Avery Example")."""
        found = self.driver.execute_script(
            "return [...document.querySelectorAll(arguments[0])].find(e => e.textContent.includes(arguments[1]))",
            selector, words)
        assert found, f"no {selector} with {words!r} on {self.driver.current_url}: {self.text()[:3000]}"
        return found

    def picture(self, name):
        """With ENDORSE_PICTURES set to a folder, the page on a phone and on a wide screen."""
        if os.environ.get("ENDORSE_PICTURES"):
            for width in (390, 1280):
                self.browser.size(width)
                self.browser.picture(f"{name}-{width}")
            self.browser.size(self.variant.width)

    def look(self):
        """At a page that has just opened."""
        if not self.driver.execute_script("return location.href").startswith("chrome-error:"):
            self.pages += 1
            self.check()

    def check(self):
        url = self.driver.execute_script("return location.href")
        assert self.browser.content_width() <= self.variant.width, f"{url} scrolls sideways"
        errors = [line for line in self.browser.complaints() if re.search("Uncaught|Content Security Policy", line)]
        assert not errors, f"{url}: {errors}"
        kind = re.sub(r"[^/]*\d[^/]*", "N", urllib.parse.urlsplit(url).path), self.driver.title.startswith("Error")
        if kind not in self.kinds_seen:
            self.kinds_seen.add(kind)
            self.browser.allow_script(True)  # for axe-core alone: the page has loaded without its own
            found = self.browser.violations()
            self.browser.allow_script(self.variant.javascript)
            assert not found, f"{url}: {found}"

    # ---- hands ----

    def find(self, selector, words, within=None):
        found = self.driver.execute_script(FIND, selector, words, within)
        assert found, f"no {selector} named {words!r} on {self.driver.current_url}: {self.text()[:3000]}"
        return found[0]

    def activate(self, element, key=Keys.ENTER):
        self.clicks += 1
        if self.variant.keyboard:
            self.tab_to(element)
            self.keys(key)
            return
        self.driver.execute_script("arguments[0].scrollIntoView({block: 'center'})", element)
        try:
            element.click()
        except WebDriverException:
            labels = element.get_property("labels")  # a styled radio button lies under its label
            if not labels:
                raise
            labels[0].click()

    def keys(self, keys):
        ActionChains(self.driver).send_keys(keys).perform()

    def tab_to(self, element):
        for _ in range(60):
            if self.driver.switch_to.active_element == element:
                return
            tabs = self.driver.execute_script(TABS_TO, element)
            if tabs < 0:
                ActionChains(self.driver).key_down(Keys.SHIFT).send_keys(Keys.TAB * -tabs).key_up(Keys.SHIFT).perform()
            else:
                self.keys(Keys.TAB * tabs or Keys.ARROW_DOWN)
        raise AssertionError(f"the keyboard does not reach {element.get_attribute('outerHTML')[:200]}")
