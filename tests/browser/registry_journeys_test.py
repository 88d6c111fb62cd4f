#!/usr/bin/python3
"""A parent, an employer, and an endorsed person on the registry, each losing the connection once."""
import base64
import contextlib
import gettext
import http.server
import os
import threading

from browser import Browser
from journey import visitors
from registry_house import BY_PLACE, registry_house
from system import BUILD, skip, wait_until

VALID = "This endorsement is valid today."
# Each round needs new ones, because an import asks about a name that is like one on record.
FIRST_NAMES = iter("Robin Avery Blake Casey Devon Finley Harper Jules Noor Quinn".split())


def words_of(visitor):
    if visitor.variant.language == "en":
        return str
    with open(os.path.join(BUILD, "common", "web", "language", "es.mo"), "rb") as file:
        return gettext.GNUTranslations(file).gettext


def press_offline(visitor, words):
    with visitor.offline():
        visitor.press(words)
    visitor.reload()


def is_in_view(visitor, words):
    """On the 660 pixels that a phone's browser leaves."""
    return visitor.driver.execute_script("const box = arguments[0].getBoundingClientRect();"
                                         "return box.top >= 0 && box.bottom <= 660", visitor.find("a", words))


def finds_and_prints(house, visitor, person):
    _ = words_of(visitor)
    for picture, path in (("registry", f"/registry/{BY_PLACE}"), ("front", "/")):
        visitor.open(house.system.http + path)
        visitor.picture(picture)
        visitor.fill(_("Name"), "ejemplo, maria ")
        press_offline(visitor, _("Search"))
        wait_until("the answer in view", lambda: is_in_view(visitor, "María Ejemplo"))
        visitor.sees(_("Did you mean"))
        visitor.picture(picture + "-found")
    visitor.press("María Ejemplo")
    visitor.sees(_(VALID), person.number)
    assert visitor.driver.title.startswith("María Ejemplo, Infant Family Specialist - Massachusetts")
    if visitor.variant.javascript:
        visitor.toggle(_("Copy the link"))
        wait_until("a word about the link", lambda: visitor.driver.find_element("id", "copied").text)
    visitor.picture("entry")
    text, code = house.read_pdf(base64.b64decode(visitor.command("Page.printToPDF")["data"]))
    assert code == house.system.http + person.path and person.number in text and _("Share this page") not in text, text
    other, heading = ("Español", "Verificar credencial") if visitor.variant.language == "en" else ("English", "Check a credential")
    visitor.press(other)
    visitor.press(heading)
    visitor.sees(heading)


def checks_and_follows(house, visitor):
    _ = words_of(visitor)
    name, address = f"{next(FIRST_NAMES)} Sample", f"{visitor.variant.name}@employer.example"
    person, = house.endorse(BY_PLACE, name)
    visitor.open(house.system.http + "/check")
    visitor.fill(_("Or choose a file"), house.save("certificate.pdf", house.get(person.path + "/certificate.pdf").body))
    visitor.press(_("Check the file"))
    visitor.sees(_(VALID))
    visitor.picture("checked")
    visitor.press(name)
    visitor.press(_("Email me if this changes"))
    visitor.fill(_("Your email address"), address)
    visitor.picture("follow")
    press_offline(visitor, _("Email me a link"))
    visitor.open(house.letter(address, name).find("watcher"))
    visitor.press(_("Yes, email me"))
    house.sanction(person)
    letter = house.news(address, _("The endorsement is no longer on the registry."))
    visitor.open(letter.find("entry"))
    visitor.sees(_("Not on the registry"), name)
    visitor.picture("ended")
    visitor.open(letter.find("watcher"))
    visitor.picture("watcher")
    visitor.press(_("Stop emails about this entry"))
    visitor.sees(_("We have stopped the emails about this entry."))


def adds_a_town(house, visitor):
    _ = words_of(visitor)
    person, = house.endorse(BY_PLACE, f"{next(FIRST_NAMES)} Mockup")
    visitor.open(house.system.http + person.path)
    visitor.press(_("Choose what appears beside your name"))
    visitor.press(_("Email me a link"))
    visitor.open(house.letter(person.email, "/listing/").find("listing"))
    visitor.fill(_("Town or region"), "Exampleton, MA")
    press_offline(visitor, _("Save my choice"))
    visitor.picture("listing")
    house.waits_for(person.path, "Exampleton, MA")


@contextlib.contextmanager
def website(page):
    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            self.wfile.write(b"HTTP/1.0 200 OK\r\nContent-Type: text/html\r\n\r\n" + page.encode())

    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}/"
        finally:
            server.shutdown()


def searches_on_a_website(house, visitor):
    _ = words_of(visitor)
    registry = f"{house.system.http}/registry/{BY_PLACE}"
    visitor.open(registry + "/embed")
    visitor.picture("embedded")
    with website(f'<iframe src="{registry}/embed" width="100%" height="800"></iframe><iframe src="{registry}"></iframe>') as url:
        visitor.driver.get(url)
        visitor.driver.switch_to.frame(1)
        assert "Ejemplo" not in visitor.text()
        visitor.driver.switch_to.parent_frame()
        visitor.driver.switch_to.frame(0)
        visitor.browser.complaints()  # about the frame that was refused
        visitor.fill(_("Name"), "marta")
        visitor.browser.follow(visitor.find("button", _("Search")), visitor.activate)
        visitor.sees("“marta”")
        assert visitor.find("a", "Marta Ejemplo").get_attribute("target") == "_blank"
        visitor.driver.switch_to.default_content()


def finds_a_category(house, visitor):
    _ = words_of(visitor)
    visitor.open(f"{house.system.http}/association/{BY_PLACE}")
    visitor.picture("association")
    visitor.press(_("Find my category"))
    visitor.picture("find")
    visitor.choose(_("Pregnancy to 36 months"))
    for label, text in (("Years of paid work with these children or their families", "3"), ("Hours of training, in total", "32"),
                        ("Hours of reflective supervision or consultation that you received", "18"), ("Over how many months?", "12")):
        visitor.fill(_(label), text)
    press_offline(visitor, _("Show my categories"))
    visitor.sees(_("Your education, work, and hours fit"), _("These need more"))
    visitor.picture("find-answer")


def main():
    with Browser(skip) as browser, registry_house() as house:
        maria, *_ = house.endorse(BY_PLACE, "María Ejemplo", "Maria Ejemplo", "Marta Ejemplo", "Nguyễn Thị Mẫu")
        for visitor in visitors("a parent finds someone", browser=browser, spanish=True):
            finds_and_prints(house, visitor, maria)
        for journey in (checks_and_follows, adds_a_town, searches_on_a_website, finds_a_category):
            for visitor in visitors(journey.__name__, browser=browser, spanish=True):
                journey(house, visitor)


if __name__ == "__main__":
    main()
