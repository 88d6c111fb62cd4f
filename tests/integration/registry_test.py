#!/usr/bin/python3
"""The public pages by plain HTTP: what they find, prove, hide, and refuse.  The journeys are in tests/browser."""
import base64
import contextlib
import ctypes
import datetime
import json
import os
import pathlib
import re
import signal
import tempfile
import urllib.parse

from own_pages import switch_on_own_pages
from portals import HttpPortal
from registry_house import BY_NUMBER, BY_PLACE, COPYRIGHT, SPANISH, TRADEMARK, registry_house
from remedy import remedy
from system import wait_until
from workspace import Workspace

VALID, ENDED = "This endorsement is valid today.", "No longer on the registry since"
WORLDLY = "Nguyễn Thị Mẫu <b>& Пример 王小例 예시 مثال उदाहरण"


def check(house, text):
    return house.get("/check?credential=" + urllib.parse.quote(text))


def upload(house, content):
    body = b'--edge\r\nContent-Disposition: form-data; name="file"; filename="a"\r\n\r\n' + content + b"\r\n--edge--\r\n"
    return house.get("/check", body, {"Content-Type": "multipart/form-data; boundary=edge"})


def credential(house, person):
    path = f"/v1/registry/{person.association}/credentials/{person.handle}"
    wait_until("the credential", lambda: house.get(path).status == 200)
    return house.get(path).body


def one_search_covers_all(house):
    found, near = house.get("/registry?name=maria+").says("4 people").text.split("Did you mean")
    assert re.findall(r"Mar[ií]\w (\w+)", found) == ["Dummy", "Ejemplo", "Ejemplo", "Zample"] and "Marta Mockup" in near, found
    house.get("/registry?name=Nonesuch").says("No matches")
    for query in ("name=" + "a" * 121, "name=a&page=21"):
        assert house.get("/registry?" + query).status == 400, query


def addresses_work_as_browsers_send_them(house, person):
    for tag in ("Spring|News", "{keyword}", "20%off", "Renovaci%F3n", "%00"):
        for path in ("/", "/registry", f"/registry/{BY_PLACE}", person.path, "/check", "/renew", f"/ethics/{BY_PLACE}",
                     "/rated/thanks", f"/questions/{BY_PLACE}/MHS-IMH"):
            house.get(f"{path}?utm_campaign={tag}").says()
    for path in ("/registry", f"/registry/{BY_PLACE}"):
        assert "\t" not in house.get(path + "?name=Marta%09Mockup").says("Marta Mockup").body.decode()
    house.get(f"/check?credential={person.number}%09").says(VALID)
    house.get(f"http://endorse.example/check?credential={person.number}").says(VALID)
    assert house.get("http://endorse.example?lang=es").text == house.get("/?lang=es", headers={"Host": "endorse.example"}).text
    for path in (f"/v1/registry/{BY_PLACE}", f"/v1/registry/{BY_PLACE}/issuer", "/.well-known/jwks.json"):
        answer = house.get(path, method="OPTIONS")
        assert (answer.status, answer.headers["Access-Control-Allow-Origin"]) == (200, "*"), path
    for path in ("/v1/events", "/ops", person.path):
        assert house.get(path, method="OPTIONS").status == 405, path


def language_is_chosen_in_order(house):
    for association, query, headers, language in (
            (BY_PLACE, "", {}, "en"), (BY_PLACE, "", {"Accept-Language": "fr, en;q=0.5, es-MX;q=0.8"}, "es"),
            (BY_PLACE, "?lang=xx", {"Accept-Language": "es;q=0, est"}, "en"), (SPANISH, "", {"Accept-Language": "en"}, "es"),
            (SPANISH, "", {"Cookie": "lang=en"}, "en"), (BY_PLACE, "?lang=es", {"Cookie": "lang=en"}, "es")):
        page = house.get(f"/registry/{association}{query}", headers=headers)
        page.says("Acerca de este registro El registro muestra" if language == "es" else "About this registry")
        assert ("Set-Cookie" in page.headers) == (query == "?lang=es")


def one_page_may_be_framed(house, person):
    assert "frame-ancestors *" in house.get(f"/registry/{BY_PLACE}/embed").headers["Content-Security-Policy"]
    for path in ("/", "/check", "/registry", f"/registry/{BY_PLACE}", person.path.upper() + "/", person.path + "/follow", f"/ethics/{BY_PLACE}"):
        page = house.get(path).says()
        assert "frame-ancestors 'none'" in page.headers["Content-Security-Policy"], path
        assert not re.search(rb"\bEndorse\b", page.body.split(b"<footer")[0]), path
    house.get(person.path).says(TRADEMARK, COPYRIGHT)
    assert house.get("/assets/layout.html").status == 404


def papers_show_any_name(house, person):
    certificate = house.get(person.path + "/certificate.pdf?lang=es").body
    text, code = house.read_pdf(certificate)
    assert all(words in text for words in (*WORLDLY.split()[:-1], person.number, "de marzo de 2020", TRADEMARK)), text
    assert "Entorno de pruebas" in text, text
    assert code == house.system.http + person.path
    for file in (certificate, house.get(person.path + "/badge.png").body):
        upload(house, file).says(VALID, WORLDLY, "make sure that the name")
    dates = re.search(r"Acreditación desde el (.+?)\. Debe renovarse a más tardar el (.+?)\.", text).groups()
    house.get(f"/check?credential={person.number}&lang=es").says(*dates)


def a_page_that_fails_reaches_operations(house, unprintable):
    system, route = house.system, "/registry/{}/entry/{}/certificate.pdf"
    operator = Workspace(system).add("operations")
    assert "page-failed" not in system.conditions()
    house.get(unprintable.path + "/certificate.pdf").says("We do not have a font", status=500)
    with remedy("page-failed", system) as shown:
        assert (shown["detail"], shown["kind"]) == (f"gateway GET {route}", "watch"), shown
        assert f'"route":"GET {route}","why":"a font is missing"' in system.log("gateway.0")
        wait_until("Health", lambda: all(words in operator.get("/staff/ops").text for words in ("Do all pages open?", route)))
        system.doors.ctl("clock", "advance", "1d")


def colors_of(png, *points):
    cairo = ctypes.CDLL("libcairo.so.2")
    cairo.cairo_image_surface_create_from_png.restype = ctypes.c_void_p
    cairo.cairo_image_surface_get_data.restype = ctypes.POINTER(ctypes.c_uint32)
    with tempfile.NamedTemporaryFile() as file:
        pathlib.Path(file.name).write_bytes(png)
        surface = ctypes.c_void_p(cairo.cairo_image_surface_create_from_png(file.name.encode()))
    pixels, width = cairo.cairo_image_surface_get_data(surface), cairo.cairo_image_surface_get_width(surface)
    return [f"{pixels[y * width + x]:08x}" for x, y in points]


def pages_wear_the_face(house, person):
    logo = house.get(person.path + "/badge.png").body
    robin = Workspace(house.system).add("coordinator", person.association)
    robin.get(f"/staff/{person.association}/more/association").submit(
        "Save", name="Invented Circle", color="#6a2c70", phone="555-0100", logo=("logo.png", logo))
    house.waits_for(person.path, "Invented Circle")
    for path in (f"/registry/{person.association}", f"/ethics/{person.association}", f"/check?credential={person.number}"):
        page = house.get(path).says("Invented Circle", "555-0100").body.decode()
        assert b"#6a2c70" in house.get(re.search(r'[^"]*/face.css[^"]*', page)[0]).body
        assert house.get(re.search(r'<img src="([^"]*)', page)[1]).body == logo
    certificate = house.get(person.path + "/certificate.pdf").body
    assert "Invented Circle" in house.read_pdf(certificate)[0] and b"/Subtype /Image" in certificate
    colors = colors_of(house.get(person.path + "/badge.png").body, (5, 5), (40, 210), (70, 215), (100, 238))
    assert colors == ["00000000", "ff6a2c70", "ffffffff", "ff6a2c70"], f"corner, rim, ground, and band: {colors}"


def credentials_are_checked(house, person):
    for typed in (person.number.lower().replace("-", " ").replace("0", "O"), house.system.http + person.path + "?lang=es"):
        check(house, typed).says(VALID, person.number)
    check(house, "0000-0000-0000").says("We cannot confirm")
    for typed in ("", "Maria", person.number[:-1]):
        check(house, typed).says("all 12 characters", status=422)
    token = credential(house, person)
    upload(house, token + b"\n").says(VALID, "no one has changed it")
    head, payload, signature = token.split(b".")
    title = json.loads(base64.urlsafe_b64decode(payload + b"=="))["credentialSubject"]["achievement"]["name"].split(",")[0]
    assert title.startswith("Infant ") and title in house.get(person.path).text, title
    other = base64.urlsafe_b64encode(base64.urlsafe_b64decode(payload + b"==").replace(b"Ejemplo", b"Someone")).rstrip(b"=")
    for parts in ((head, other, signature), (head, payload, b""), (head, payload, b"A" * 86)):
        assert VALID not in upload(house, b".".join(parts)).says("This file is not valid").text
    for content in (b"", bytes(range(256)) * 1000):
        upload(house, content).says("We cannot read", status=422)
    upload(house, b"x" * 1000001).says("larger than 1 MB", status=413)
    house.post("/check", file="a").says("We cannot read", status=400)
    return token


def follow(house, person, address, *choices):
    house.post(person.path + "/follow", email=address).says("Please confirm by email")
    link = house.letter(address, person.number).find("watcher")
    house.get(link).says("Would you like")
    for choice in choices:
        house.post(link, do=choice).says()
    return link


def an_ending_is_told_without_its_reason(house, person, namesake, token):
    link = follow(house, person, "told@employer.example", "confirm")
    follow(house, person, "unsure@employer.example")
    stopped = follow(house, person, "stopped@employer.example", "confirm", "stop_all")
    follow(house, person, "clicked@employer.example", "confirm")
    house.system.kill("gateway.0")
    day = house.sanction(person)
    letter = house.news("told@employer.example", "no longer on the registry")
    headers = house.news("clicked@employer.example", "no longer on the registry").headers
    house.get(headers["List-Unsubscribe"].strip("<>"), headers["List-Unsubscribe-Post"]).says()
    page = house.get(person.path).says(f"{ENDED} {day:%B} {day.day}, {day.year}.", "March 1, 2020", status=404)
    assert "sanction" not in (page.text + letter.text).lower() and person.path in letter.text and b"noindex" in page.body
    assert person.handle.encode() not in house.get("/registry?name=Ejemplo").says("since March 2, 2020").body
    house.get(namesake.path).says("More than one person with this name")
    upload(house, token).says("not valid today", ENDED)
    house.get(person.path + "/certificate.pdf").says("Only an active", status=404)
    house.tell(person, "standing.change.withdrawn", association=person.association, change="CHANGE_SANCTION", reason="mistake")
    house.news("told@employer.example", "is now active")
    assert [len(house.letters(f"{who}@employer.example")) for who in ("told", "unsure", "stopped", "clicked")] == [3, 1, 1, 2]
    house.post(stopped, do="confirm").says("This request has ended", status=409)
    house.post(link, do="other").says("could not read", status=400)
    for wrong in (link[:-4], link.replace("/watcher/", "/listing/")):
        house.get(wrong).says("do not recognize", status=404)


def letters_are_limited(house, person):
    path, client = person.path + "/follow", {"X-Forwarded-For": "192.0.2.7"}
    for address in ("", "no address", "a@employer.example\r\nBcc: b@employer.example"):
        house.post(path, email=address).says("Please enter an email address", status=422)
    statuses = [house.post(path, client, email=f"Pestered+{n}@employer.example").status for n in range(31)]
    assert statuses == [200] * 3 + [409] * 27 + [429], statuses


def both_must_agree(house, by_place, by_number, by_date):
    house.post(by_date.path + "/listing?lang=en").says("does not show places", status=404)
    for person, shown, hidden in ((by_number, by_number.number, "Exampleton"), (by_place, "Exampleton", by_place.number)):
        registry = f"/registry/{person.association}"
        assert shown not in house.get(registry).text
        house.post(person.path + "/listing").says("We are sending a link")
        house.post(person.path + "/listing").says("it still works", status=409)
        link = house.letter(person.email, "beside your name").find("listing")
        house.post(link, do="save", place="x" * 121).says("shorter", status=422)
        house.post(link, do="save", place="\x02Exampleton\t", number="on").says("We saved")
        house.waits_for(registry, shown)
        assert hidden not in house.get(registry).text
    def seen(page):
        return {"seen-fields": re.search('name="seen-fields" value="([^"]*)"', page.body.decode())[1]}

    older = seen(house.get(link))
    saved = house.post(link, do="save", place="Sampleville", **older).says("We saved")
    house.post(link, do="save", place="Madeup Falls", **seen(saved)).says("We saved")
    house.post(link, do="save", place="Nowhere", **older).says("was changed to “Madeup Falls”", status=422)
    house.post(link, do="save", place="").says("We saved")
    wait_until("the place to go", lambda: "Exampleton" not in house.get(by_place.path).text)
    return link


def nothing_is_stored_in_the_clear(house):
    state = pathlib.Path(house.system.state)
    stored = b"".join(path.read_bytes() for pattern in ("**/*.aof", "log/*/current") for path in state.glob(pattern))
    assert b"endorse.watch.asked" in stored and b"employer.example" not in stored and b"Exampleton" not in stored


def grace_hides_every_date(house, late, punctual):
    token = credential(house, late)
    assert all("renewalDue" in entry for entry in house.entries(BY_NUMBER))
    days = (datetime.date(house.year + 1, 1, 31) - house.system.doors.today()).days
    house.system.doors.ctl("clock", "advance", f"{days}d")
    wait_until("the dates to go", lambda: not any("renewalDue" in entry for entry in house.entries(BY_NUMBER)))
    for person in (late, punctual):
        for page in (house.get(person.path), check(house, person.number)):
            assert "renewal" not in page.says(VALID, "March 1, 2020").text
    assert all("renewalDue" in entry for entry in house.entries(BY_PLACE))
    wait_until("the file to expire", lambda: "out of date, but the person is endorsed" in upload(house, token).text)


def no_unlisted_entry_has_a_due_date(house, late, punctual):
    """The list is not held back by someone who is not on it, and their entry looks the same whether or not they are late."""
    def choose(person, choice, count):
        house.tell(person, "standing.listing.chosen", association=BY_NUMBER, choice=choice)
        wait_until("the list to change", lambda: len(house.entries(BY_NUMBER)) == count)

    def shows_due(person):
        texts = [page.says(VALID).text for page in (house.get(person.path), check(house, person.number))]
        texts.append(house.read_pdf(house.get(person.path + "/certificate.pdf").body)[0])
        assert all("March 1, 2020" in text for text in texts), texts
        return {"renewal" in text for text in texts}

    choose(late, "REGISTRY_UNLISTED", 1)
    assert "renewalDue" in house.entries(BY_NUMBER)[0] and shows_due(punctual) == {True}
    assert shows_due(late) == {False}
    choose(punctual, "REGISTRY_UNLISTED", 0)
    assert shows_due(punctual) == {False}
    choose(punctual, "REGISTRY_LISTED", 1)
    choose(late, "REGISTRY_LISTED", 2)


def an_erasure_leaves_no_page(house, person):
    house.sanction(person)
    house.waits_for(person.path, ENDED)
    house.tell(person, "person.erasure.requested", requestedOn=str(house.system.doors.today()))
    house.waits_for(person.path, "the link may be wrong")


def half_a_registry_denies_nobody(house, person):
    def status(path):
        with contextlib.suppress(OSError):
            return house.get(path).status

    for_programs = [f"/v1/registry/{BY_PLACE}", f"/v1/registry/{BY_PLACE}/credentials/{person.handle}"]
    paths = [*for_programs, f"/registry/{BY_PLACE}", f"/registry/{BY_PLACE}/embed", "/registry?name=Maria",
             f"/check?credential={person.number}", person.path, f"{person.path}/certificate.pdf", f"{person.path}/badge.png", "/readyz"]
    house.system.block_registry()
    house.system.kill("gateway.0")
    wait_until("the new gateway", lambda: status("/readyz") == 503)
    assert not (answered := {path: status(path) for path in paths if status(path) != 503}), answered
    assert all(house.get(path).headers["Retry-After"] for path in for_programs)
    for language, progress in ("en", r"still loading: \d+% so far"), ("es", r"cargando: \d+.% hasta ahora"):
        assert re.search(progress, house.get(f"/registry/{BY_PLACE}?lang={language}").body.decode()), language
    house.system.unblock_registry()
    wait_until("the whole registry", lambda: all(status(path) == 200 for path in paths))


def listed(house, path="/"):
    return re.findall(r'(?:href="/association/|<option value=")([\w-]+)"', house.get(path).body.decode())


def only_served_associations_are_listed(house):
    """A portal, staff, or a name on the registry is enough."""
    assert listed(house) == listed(house, "/renew") == [BY_PLACE, BY_NUMBER, SPANISH]
    house.get("/association/CoAIMH").says("Page not found", status=404)
    assert house.entries("CoAIMH") == [] and house.get("/registry/CoAIMH").status == house.get("/privacy/CoAIMH").status == 200
    assert "CoAIMH" in listed(house, "/renew?association=CoAIMH")
    house.system.doors.ctl("staff", "add", "kim@office.example", "--name", "Kim Example", "--role", "coordinator", "--association", "MI-AIMH")
    house.endorse("AAIMH-WA", "Wren Example")
    house.system.add_portal("gone", "CoAIMH")
    house.system.doors.ctl("portals", "revoke", "gone", "--reason", "A trial")
    served = ["AAIMH-WA", BY_PLACE, "MI-AIMH", BY_NUMBER, SPANISH]
    wait_until("the list", lambda: listed(house) == served)
    assert f':{house.system.port + 3}/staff"' in house.get("/").body.decode()
    assert house.get("/privacy").says("What anyone can see").body.count(b'href="/privacy/') == len(served)
    intake = house.system.pid("intake.0")
    os.kill(intake, signal.SIGSTOP)
    try:
        assert listed(house) == served
    finally:
        os.kill(intake, signal.SIGCONT)


def categories_are_explained(house, specialist):
    """A Family Specialist needed a degree until 2023."""
    house.get(specialist.path).says("for people who help families early", "On March 1, 2020, the association's main requirements",
                                    "A bachelor's degree, a master's degree, or a doctorate.", "2 years of work", "At least 30 hours.",
                                    "At least 24 hours of thinking", "Ratings from 3 people", "or with an exception")
    house.get(specialist.path + "?lang=es").says("El 1 de marzo de 2020", "Al menos 30 horas.")
    today = house.get(f"/association/{BY_PLACE}").says("how to start", "Or else 2 years", "Infant Family Specialist or Infant Mental").text
    assert "degree" not in today.partition("who help families early")[2].partition("Infant Family Reflective")[0], today
    local = house.get("/association/AAIMH-WA").says("Infant Family Practitioner", "at least 10 families").text
    assert "Early Childhood" not in local, local
    assert b"portal.example/new" in house.get(f"/association/{BY_NUMBER}").body
    assert b"portal.example" not in house.get(f"/association/{SPANISH}").body
    early, = house.endorse("AAIMH-WA", "Fern Example", category="IFRS")  # before the policy had this category
    assert "2020, the association" not in house.get(early.path).says("At least 48 hours", "while still completing").text


def categories_are_found(house):
    """Of a Mental Health Specialist's 50 hours of supervision, only those after the degree and within 24 months count."""
    path = f"/association/{BY_PLACE}/find"
    answers = {"ages": "IMH", "education": "EDUCATION_MASTER", "since": "5", "work": "3", "training": "33", "diversity": "3",
               "supervision": "60", "months": "36"}

    def find(**changes):
        return house.get(f"{path}?{urllib.parse.urlencode(answers | changes, True)}")

    def names(html):
        return re.findall(r'<h3 lang="en">(?:Infant )?([^<]+)', html)

    def for_work(*does):
        return set(names(find(does=does).body.decode().partition('id="rest"')[0]))

    def fitting(page):
        return names(page.body.decode().partition('id="lacking"')[0])

    assert path.encode() in house.get(f"/association/{BY_PLACE}").body
    house.get(path).says("Find my category", "we do not store your answers")
    page = find().says("10 more hours of reflective supervision (you have 40 of 50)", "within 24 months", "We have not checked", "Processing fee")
    assert fitting(page) == ["Family Associate", "Family Specialist"] and b"/my/" not in page.body, page.text
    assert b'"IMH" checked' in page.body and b'"EDUCATION_MASTER" selected' in page.body
    assert "Mental Health Specialist" in fitting(find(months="24"))
    assert "Mental Health Specialist" not in fitting(find(months="24", since="1"))
    assert fitting(find(education="", work="1", volunteer="1", supervision="")) == ["Family Associate"]
    find(education="", work="1.9", supervision="").says("No category fits yet", "2 more months of work experience")
    assert for_work("therapy") == {"Mental Health Specialist"} and for_work("care", "support") == {"Family Associate", "Family Specialist"}
    assert {"Mental Health Specialist", "Mental Health Mentor, Clinical"} <= for_work("therapy", "supervising")
    assert "Family Reflective Supervisor" in for_work("supervising") - for_work("therapy", "supervising")
    assert for_work("juggling") == for_work() > for_work("research") == {"Mental Health Mentor, Research/Faculty"}
    assert b'"policy" checked' in find(does="policy").says("For your work, you still need more", "Family Associate").body
    find(lang="es").says("Encontrar mi categoría", "10 horas más")
    for wrong, said in [({"ages": ""}, "Choose the ages"), ({"work": "-1"}, "from 0 to 100"), ({"months": "1.5"}, "whole number"),
                        ({"months": ""}, "number of months"), ({"since": ""}, "how many years ago"), ({"diversity": "34"}, "must include")]:
        assert b'value="60"' in find(**wrong).says(said, status=422).body
    house.get("/association/CoAIMH/find").says("Page not found", status=404)
    switch_on_own_pages(Workspace(house.system), BY_PLACE)
    wait_until("the way to start", lambda: f"/my/{BY_PLACE}/start?category=FS-IMH".encode() in find().body)

    house.system.add_portal("finder", BY_PLACE)
    portal = HttpPortal(house.system, "finder")
    route = f"/v1/associations/{BY_PLACE}/fit?ageLine=IMH&workMonths=36&trainingHundredths=3000&rscHundredths=2000"
    family, specialist, *_ = portal.get(route + "&rscMonths=12").json["categories"]
    assert family["fits"] and specialist["missing"] == ["4 more hours of reflective supervision (you have 20 of 24)"], specialist
    assert {"membership", "ratings"} <= {one["requirement"] for one in specialist["alsoNeeded"]}
    assert [portal.get(route + rest).json["field"] for rest in ("", "&rscMonths=61", "&education=PHD")] == ["rscMonths", "rscMonths", "education"]
    assert portal.get(route.replace(BY_PLACE, SPANISH)).status == 404


def main():
    with registry_house() as house:
        maria, namesake, worldly, unprintable, marta = house.endorse(
            BY_PLACE, "María Ejemplo", "Maria Ejemplo", WORLDLY, "Rare \U0003134a Example", "Marta Mockup")
        punctual, = house.endorse(BY_NUMBER, "Maria Zample")
        late, = house.endorse(BY_NUMBER, "Lee Example", years=0)
        elsewhere, = house.endorse(SPANISH, "Maria Dummy")
        only_served_associations_are_listed(house)
        categories_are_explained(house, maria)
        categories_are_found(house)
        half_a_registry_denies_nobody(house, marta)
        one_search_covers_all(house)
        addresses_work_as_browsers_send_them(house, marta)
        language_is_chosen_in_order(house)
        one_page_may_be_framed(house, maria)
        papers_show_any_name(house, worldly)
        pages_wear_the_face(house, punctual)
        an_ending_is_told_without_its_reason(house, maria, namesake, credentials_are_checked(house, maria))
        letters_are_limited(house, maria)
        link = both_must_agree(house, namesake, punctual, elsewhere)
        nothing_is_stored_in_the_clear(house)
        grace_hides_every_date(house, late, punctual)
        no_unlisted_entry_has_a_due_date(house, late, punctual)
        house.post(link, do="save", place="Late").says("This link has expired", status=410)
        wait_until("one watcher's key to be left", lambda: len(house.system.redis("KEYS", "*:s:watcher:*").split()) == 1)
        an_erasure_leaves_no_page(house, marta)
        a_page_that_fails_reaches_operations(house, unprintable)
        house.system.doors.ctl("clock", "advance", "1096d")
        house.letter("told@employer.example", "Your request has now ended")
        assert not house.system.doors.ctl("dead", "list")


if __name__ == "__main__":
    main()
