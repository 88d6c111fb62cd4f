#!/usr/bin/python3
"""What a coordinator sets, who works with them, and what visitors, raters, and a portal's developer are told."""
import json
import types
import urllib.parse

from applications_house import MASS, VIRGINIA
from portals import cloud_event, fetch
from renewal_office import sees
from story import answer_form
from system import wait_until
from golden_house import golden_house
from uploads import upload
from workspace import Member

BASE = f"/staff/{MASS}"
MORE = f"{BASE}/more"
BRANDING, REQUEST, PRIVACY = f"{MORE}/association", f"{MORE}/emails/rating-request/en", f"{MORE}/privacy/es"
NEEDED = "\n{{link}}\n\n{{privacy}}"
PNG = b"\x89PNG\r\n\x1a\n"


def a_visitor_finds_a_category(house, visitor):
    with house.golden.looking_away():  # The page goes out without fees if intake is slow.
        page = wait_until("the fees", lambda: "Registration fee" in (page := visitor.get(f"/association/{MASS}")).text and page)
    house.golden.answer(page.path, page)
    nearly = "since=2&work=1.9&training=32.99&diversity=2&supervision=49&months=11"
    for association, query in (
            (MASS, ""), (MASS, "ages=IMH&education="), (MASS, "education=high&work=some&months=1.5&training=10001"),
            (MASS, "ages=IMH&education=EDUCATION_MASTER"), (MASS, "ages=IMH&education=&training=5&diversity=3&training-providing=3"),
            (MASS, "ages=IMH&education=&supervision=1&supervision-providing=2"), (MASS, "ages=IMH&education=&supervision=1&work=0"),
            (MASS, f"ages=ECMH&education=EDUCATION_MASTER&{nearly}"), (MASS, "ages=IMH&education=&work=1&volunteer=1&training=30&diversity=30"),
            (MASS, "ages=IMH&education=EDUCATION_MASTER&since=3&work=100&training=48&diversity=3&training-providing=15&supervision=50"
                   "&months=24&supervision-providing=50&leading=3&providing=3"),
            ("AAIMH-WA", "ages=ECMH&education="), ("AAIMH-WA", "ages=IMH&education=&work=2&families=9&supervision=25&months=25"),
            (VIRGINIA, f"ages=IMH&education=EDUCATION_CDA&{nearly}&lang=es"), ("Nowhere", "lang=en")):
        visitor.get(f"/association/{association}/find?{query}")
    for query in ("", "ageLine=IMH&education=high", "ageLine=IMH&workMonths=1201", "ageLine=IMH&rscHundredths=1", "years=2",
                  "ageLine=IMH&education=EDUCATION_MASTER&sinceEducationMonths=0&workMonths=24&trainingHundredths=3000&rscHundredths=2400&rscMonths=12"):
        house.office.door.get(f"/v1/associations/{MASS}/fit?{query}")
    for path in f"/questions/{MASS}/ERS-IMH", f"/ethics/{MASS}", "/ethics/None", "/docs/none", f"/questions/{MASS}/FS", f"/privacy/{MASS}":
        visitor.get(path)


def a_rater_saves_in_two_tabs_and_changes_their_mind(house, visitor, robin):
    case = house.draft("Noor Example")
    links = [house.link_of(rater.email) for rater in case.raters]
    visitor.get(links[0][:-2]), visitor.get(links[0] + "/questions")
    form, other_tab = visitor.get(links[0] + "?from=mail").submit("Begin"), visitor.get(links[0])
    first, second, *_ = items = [name for name in form.fields("Save") if name.startswith("item:")]
    remark = first.replace("item", "remark")
    for wrong in {first: "6"}, {first: "x"}, {first: ["1", "2"]}, {"item:none": "1"}, {remark: "x" * 5000, "remarks": "x" * 9000}, {"recommendation": "maybe"}:
        form.submit("Save", **wrong), form.submit("Save", **wrong, do="autosave")
    visitor.send(links[0], {first: "1"}, multipart=True)
    form.submit("Send my rating", **{first: "2", remark: "On the phone", "remarks": "First words"})
    other_tab.submit("Save", **{second: "3", remark: "", "remarks": ""})
    form.submit("Save", **{items[2]: "5", first: "2", remark: "On the phone", "remarks": "First words"}, do="autosave")
    form = other_tab.submit("Save", **{first: "4", remark: "At the desk", "remarks": "Other words"})
    robin.get(case.url + "/raters")
    scores = dict.fromkeys(items, "2") | {"recommendation": "recommend"}
    form.submit("Send my rating", **scores | dict.fromkeys(items[:6], "0")).submit("Send my rating")
    visitor.get(links[0]), robin.get(case.url), house.read(case)
    visitor.get(links[0] + "/change").submit("Save", **{items[5]: "1"})
    visitor.get(links[0])
    visitor.get(links[0] + "/change").submit("Send my changes")
    house.office.tell(case.event("application.waiver.chosen", {"raterId": case.raters[2].id}))
    decline = visitor.get(links[2] + "/decline")
    for reason in "x" * 1001, "x" * 1000, "Again":
        decline.submit("Decline", reason=reason)
    visitor.get(links[2]), robin.get(case.url), robin.get(case.url + "/raters")
    return case, links


def a_raters_link_expires(house, visitor, robin, case, links):
    visitor.get(links[1] + "?lang=es")
    visitor.send(links[1] + "/begin", {})
    form = visitor.get(links[1] + "?lang=en")
    house.pass_time("61d")
    robin.sign_in()
    form.submit("Save", remarks="Too late", do="autosave")
    door = form.submit("Save", remarks="Too late")
    for _ in range(2):
        door.submit("Email me a new link")
    house.golden.ctl("ratings", "link", case.id, "7", "--reason", "A mistake")
    house.golden.ctl("ratings", "link", case.id, "2", "--reason", "By phone")
    visitor.get(links[1])
    answer_form(house.system.doors.ctl("ratings", "link", case.id, "2", "--reason", "Again")["link"], case.raters[1])
    house.golden.settle()
    house.office.tell(*case.person_events("late", "Late Sample", "late@office.example"),
                      case.event("application.rater.named", {"raterId": "late", "role": "RATER_PARENT"}))
    visitor.get(house.link_of("late@office.example"))
    robin.get(case.url)
    for words in (), ("1", "--json"), ("9",):
        house.golden.ctl("ratings", "show", case.id, *words)
    house.office.tell(case.event("application.withdrawn", {}))
    visitor.get(links[0] + "/change"), visitor.get(house.link_of("late@office.example"))
    robin.get(f"{BASE}/people/{case.raters[2].id}/download/file")
    house.golden.ctl("show", case.id, any_order=True)


def a_developer_makes_mistakes(house, case):
    door, golden, file = house.office.door, house.golden, f"applications/{case.id}"
    event = cloud_event("e1", "person.name.changed", "person/P-1", displayName="Avery Example")
    for change in ({}, {}, {"data": {"displayName": "Other"}}, {"id": "e2"}, {"id": ""}, {"specversion": "2"}, {"time": "noon"},
                   {"type": "org.endorse.person.name.change.v1"}, {"subject": "application/A"}, {"subject": "person/" + "x" * 48},
                   {"data": {}}, {"data": {"displayNam": "A"}}, {"data": {"displayName": 1}}, {"datacontenttype": "text/plain"}):
        door.post(event | change)
    door.post(cloud_event("e3", "membership.verified", "person/P-1", association="CoAIMH", untilOn="2036-01-01"))
    early = cloud_event("e4", "application.submitted", "application/Early", submittedOn="2035-03-01")
    for batch in [], {}, [event] * 1001, [event, early, 7, early | {"id": "e5", "subject": f"application/{case.id}"}, event | {"id": ""}]:
        door.post(json.dumps(batch).encode(), "application/cloudevents-batch+json")
    door.post(b"{"), door.post(b"{}", "text/plain"), door.post(b"{}", "application/json")
    for headers in {}, {"Authorization": "Bearer wrong"}, {"Authorization": "Basic d3Jvbmc="}:
        golden.answer(f"with {headers}", fetch(door.http + "/v1/outcomes", headers=headers))
    for path in f"""events?subject=person/P-1 events?since=2199-01-01T00:00:00Z events?since=then events?limit=501 events?after=!
            events?subject=/x events?limit=1&limit=2 events/e1 events/e1?subject=person/P-1 events/e2?subject=person/P-1
            events/e4?subject=application/Early events/e5?subject=application/{case.id} events/none?subject=person/P-1
            outcomes?limit=1 outcomes?after=x outcomes?type=none outcomes?cause=a%20b outcomes?cause=e2 outcomes?subject=person/P-1
            outcomes?type=org.endorse.application.rater.declined applications/Early applications/None applications?state=done
            applications?waitingFor=x applications?category=x applications?ageLine=x people?status=x
            people?association=x people?renewalDueBy=x applications?personId=%20 people?limit=2 people/P-1
            people/P-1/hours people/None {file}/ratings {file}/ratings?reviewer=R {file}/documents {file}/documents/none
            people/P-1/documents people/P-1/documents?association=CoAIMH associations associations/CoAIMH/requirements
            associations/CoAIMH/fit associations/{VIRGINIA}/requirements associations/{MASS}/requirements?on=2021-12-31
            webhook/deliveries webhook/deliveries?after=x sandbox/mail sandbox/mail?case=x webhook/test nothing""".split():
        door.get("/v1/" + path)
    for path, body in (("webhook", {}), ("webhook", []), ("webhook", {"url": "no address"}), ("webhook", {"ed25519": "yes"}),
                       ("webhook/secret", {"secret": "short"}), ("webhook/secret", {"keepPrevious": 1}), ("webhook/test", {}),
                       ("webhook/push", {}), ("webhook/push", {"from": 1}), ("sandbox/clock", {}), ("sandbox/clock", {"to": "noon"}),
                       ("sandbox/clock", {"by": "1d", "to": "2036-01-01T00:00:00Z"}), (f"sandbox/{file}/score", {}),
                       ("sandbox/applications/None/score", {"passed": True}), (f"{file}/documents/none/remove", {})):
        door.send("/v1/" + path, body)


def documents_have_limits(house, robin):
    door, owner = house.office.door, "people/p-0010"
    query = f"association={MASS}&kind=DOCUMENT_CERTIFICATE"
    for number in range(2):
        house.golden.answer("upload", upload(door, owner, f"d-{number}", name="é" * (60 + 90 * number) + ".pdf", query=query))
    for act in "restore", "remove", "remove":
        door.send(f"/v1/{owner}/documents/d-0/{act}?association={MASS}", {})
    house.golden.answer("upload", upload(door, owner, "d-0", query=query))
    for path in "", "/d-0", "/d-1":
        robin.get(f"{BASE}/{owner}/documents{path}")
    robin.post(f"{BASE}/{owner}/documents/none/remove"), robin.get(f"{BASE}/{owner}/erase")


def fees_change(house, robin):
    day, form = house.office.day, robin.get(f"{MORE}/fees/change")
    for fields in ({}, {"fee-1-0": "ten"}, {"fee-1-0": "10", "from": day(0)}, {"fee-1-0": "10", "fee-1-2": "$0.00", "fee-5-0": "7.50"},
                   {"fee-2-1": "30"}):
        form.submit("Save the change", **{"from": day(1), "reason": "The board"} | fields)
    for first in "2035-10-01", "2035-10-02":
        robin.get(form.path).submit("Save the change", **{"from": first, "reason": "Next year", "fee-3-0": first[-1]})
    for fields in {"text": "x" * 2000}, {"link": "ftp:x"}, {"text": "By check.\nOr by card.", "link": "pay.example/fees"}, {}:
        robin.get(f"{MORE}/fees/paying").submit("Save", reason="New bank", **fields)
    house.pass_time("1d")
    robin.sign_in()
    robin.get(f"{MORE}/fees"), house.office.door.get(f"/v1/associations/{MASS}/requirements")
    for number in 3, 1, 1, 4:
        robin.get(f"{MORE}/fees/withdraw?number={number}"), robin.post(f"{MORE}/fees/withdraw", number=number, reason="Too soon")


def colleagues_come_and_go(house, robin):
    def invite(member, base, name, role, **fields):
        return member.get(base + "/staff/invite").submit(
            "Send the invitation", **{"name": f"{name} Template", "email": f"{name.lower()}@example.org", "role": role, "reason": "Chosen"} | fields)

    invite(robin, BASE, "No", "operations", email="no", person="a b")
    for name, role, person in (("Kai", "reviewer", "K-1"), ("Kai", "reviewer", ""), ("Kai", "reviewer", "P-1"), ("Lane", "reviewer", "K-1"),
                               ("Lane", "stand-in", ""), ("Lane", "coordinator", ""), ("Max", "chief-reader", ""), ("Robin", "registrar", "")):
        invite(robin, BASE, name, role, person=person)
    for name, role in ("Kai", ""), ("Kai", "advisor"), ("Lane", "coordinator"), ("Kai", "none"):
        form = robin.get(BASE + "/staff").follow(f"the role of {name}")
        form.submit("Save the change", role=role, reason="Asked for it")
    robin.get(form.path), robin.post(form.path, role="none", reason="Again")
    chief = Member(house.workspace, "max@example.org")
    link = next(word for word in house.letter(chief.email, "/staff/enter/").split() if "/enter/" in word)
    chief.sign_in(link)
    invite(chief, BASE, "Nell", "committee"), invite(robin, BASE, "Max", "registrar"), invite(robin, BASE, "Lane", "committee")
    for role in "Registrar, ", "Coordinator, ":
        robin.get("/staff/account").follow(role)
    for record in "a b", "no.one@example.org":
        robin.get(BASE + "/my-records").submit("This record is mine", record=record)
    for name in "", "Max Renamed":
        chief.get("/staff/account").submit("Save", name=name, waiting=[])
    chief.get("/staff/account").submit("Sign out")
    chief.get(link).submit("Send me a new link")
    for address in "max", "kai@example.org", "lane@example.org":
        chief.get("/staff").submit("Send me a link", email=address)
    ola = house.workspace.add("operations", name="Ola Sample", email="ola@example.org")
    for name, role, association in (("Pat", "coordinator", ""), ("Pat", "coordinator", MASS), ("Pat", "coordinator", VIRGINIA),
                                    ("Quin", "registrar", ""), ("Rae", "auditor", ""), ("Sam", "operations", "")):
        page = invite(ola, "/staff/ops", name, role, association=association)
    page.follow("the role of Sam").submit("Save the change", role="none", reason="Left").follow("account of Sam").submit("Erase", reason="Asked")
    for command in ("list", f"list --association {VIRGINIA} --json", "add a@example.org --name A --role chief", "add a --name A --role auditor",
                    "add a@example.org --name A --role reviewer", "add a@example.org --name A --role reviewer --association Nowhere",
                    f"add a@example.org --name A --role reviewer --association {MASS}", f"add a@example.org --role reviewer --association {MASS}",
                    "link a@example.org", "link b@example.org", "records a@example.org", "tie a@example.org --person P-1", "records a@example.org",
                    "tie a@example.org --person None", "untie a@example.org --person P-1 --reason Other", "erase a@example.org --reason Asked",
                    "end a@example.org --role auditor --reason Left", "end a@example.org --reason Left", "erase a@example.org --reason Asked",
                    "add a@example.org --name A --role auditor", "add b@example.org --role auditor",
                    "erase a@example.org --reason Stays --undo", "end pat@example.org --reason Left"):
        house.golden.ctl("staff", *command.split())
        house.golden.settle()
    robin.get(BASE + "/staff"), robin.get(BASE + "/record?who=coordinator&days=7"), ola.get("/staff/ops/record")


def the_association_has_its_own_look(robin):
    for fields in ({"logo": ("a.png", b"<svg/>")}, {"logo": ("a.png", PNG.ljust(100_001))}, {"color": "red"}, {"website": "javascript:x"},
                   {"name": "a\nb"}, {"language": "fr"}, {"email": "kai", "reply_to": "office", "logo": ("a.png", PNG.ljust(100_000))}):
        page = sees(robin.get(BRANDING).submit("Save", **fields), status=422)
    page.submit("Save", email="kai@example.org", reply_to="", color="#ffd54a", website="first-years.example")
    assert robin.get(BRANDING + "/logo").body == PNG.ljust(100_000)
    robin.get(BRANDING).submit("Save", drops_logo="yes", color="#003366").submit("Save")
    for pages in "on", "on", "off", "maybe":
        robin.post(f"{MORE}/own-pages", pages=pages)


def a_line_of_today_is_set_aside(house, robin):
    form = robin.get(BASE + "/today").follow("Set aside")
    for days in 0, 367, 366:
        page = robin.get(form.path).submit("Set aside until that day", until=house.office.day(days))
    page.submit("Undo").follow("Set aside").submit("until something changes").submit("Bring back")
    robin.get(form.path).submit("Set aside until that day", until=house.office.day(1))
    robin.get(form.path)
    house.pass_time("1d")
    robin.sign_in(), robin.get(BASE + "/today")
    with house.golden.looking_away():  # The courier may not have the new contact yet.
        house.golden.end_step()


def texts_are_checked(robin):
    for fields in ({"body": "Hello. {{privacy}}"}, {"subject": "For {{name}}"}, {"body": "Dear {name}" + NEEDED}, {"body": "Dear {{name}" + NEEDED},
                   {"body": "https://x.example/?{{link}}" + NEEDED}, {"body": ""}, {"subject": "a\nb", "body": "\x7f"}):
        robin.get(REQUEST).submit("Preview", **fields)
    robin.get(REQUEST).submit("Use this text", body="{{nmae}}" + NEEDED).submit("Discard the draft")
    for body in "", "x" * 8001, "\x7f":
        robin.get(PRIVACY).submit("Save and publish", body=body)
    for path in "privacy/fr", "emails/rating-request/es", "emails/rating-request/en?earlier=99":
        robin.get(f"{MORE}/{path}")


def old_tabs_overwrite_nothing(robin):
    for path, button, field in (REQUEST, "Use this text", "subject"), (PRIVACY, "Save and publish", "body"), (BRANDING, "Save", "phone"):
        old = robin.get(path)
        robin.get(path).submit(button, **{field: "555-0111"})
        page = sees(old.submit(button, **{field: "555-0122"}), "saved meanwhile", "555-0111", status=422).submit(button)
        if path == REQUEST:
            draft = page.submit("Save as a draft", subject="Later")
            robin.get(f"{MORE}/emails"), draft.submit("Discard the draft")
        for link in page.all("a"):
            if "earlier=" in link.attributes["href"]:
                robin.get(urllib.parse.urljoin(path, link.attributes["href"])).submit(button)


def addresses_and_texts_are_nearly_right(house, visitor, robin):
    for designation in "-IMH", "XX-IMH", "FS-XX", "CATEGORY_UNSPECIFIED-IMH", "FS-AGE_LINE_UNSPECIFIED", "x" * 16 + "-IMH", "FA-IMH":
        visitor.get(f"/questions/{MASS}/{designation}")
    for path in "clock?x=1", "mail?x=1", "mail?to=nobody@example.org&limit=0":
        house.office.door.get("/v1/sandbox/" + path)
    for path, body in ("clock", {"by": 1}), ("clock", {"by": "soon"}), ("clock", {"to": 1}), ("applications/None/score", {"passed": True, "x": 1}):
        house.office.door.send("/v1/sandbox/" + path, body)
    for body in "a\0b", "a\x01b":
        robin.get(REQUEST).submit("Preview", body=body + NEEDED), robin.get(PRIVACY).submit("Save and publish", body=body)
    for document in "d-0", "none":
        robin.post(f"{BASE}/people/p-0010/documents/{document}/official")


def how_to_pay_has_limits(robin):
    for more in 1, 0:
        robin.get(f"{MORE}/fees/paying").submit("Save", reason="New bank", text="x" * (500 + more), link="pay.example/".ljust(292 + more, "x"))
    robin.get(f"{MORE}/fees/paying").submit("Save", reason="No bank", text="", link="")
    robin.get(f"{MORE}/fees/other")


def main():
    with golden_house("settings", others=(VIRGINIA, "AAIMH-WA")) as house:
        visitor = Member(types.SimpleNamespace(port=house.system.port))
        robin = house.workspace.add("coordinator", MASS, email="robin@example.org")
        house.play(a_visitor_finds_a_category, house, visitor)
        case, links = house.play(a_rater_saves_in_two_tabs_and_changes_their_mind, house, visitor, robin)
        house.play(a_raters_link_expires, house, visitor, robin, case, links)
        house.play(a_developer_makes_mistakes, house, case)
        house.play(documents_have_limits, house, robin)
        house.play(fees_change, house, robin)
        house.play(texts_are_checked, robin)
        house.play(colleagues_come_and_go, house, robin)
        house.play(old_tabs_overwrite_nothing, robin)
        house.play(the_association_has_its_own_look, robin)
        house.play(a_line_of_today_is_set_aside, house, robin)
        house.play(addresses_and_texts_are_nearly_right, house, visitor, robin)
        house.play(how_to_pay_has_limits, robin)


main()
