#!/usr/bin/python3
"""Through a season, Today counts each renewer once, its links list exactly those people, and no task or reminder is lost."""
import collections
import html
import re

from owners import give_fee_notices
from renewal_office import ASSOCIATION, BASE, open_office, sees, stranger

IDLE, IDLE_TOO, SENT, SENT_TOO = "Avery Instance", "Blake Specimen", "Casey Mockup", "Devon Fixture"
SAYS, SAYS_TOO, REOPENED, NO_EMAIL = "Emery Sample", "Finley Dummy", "Gray Placeholder", "Harper Example"
PROVIDER = "Indigo Invented"
TASKS = ("noticed", "to-decide", "to-check", "audited", "reopened", "to-confirm", "unreachable", "money-left", "debt")


def people_at(office, url):
    if found := re.fullmatch(r".*/people/([^/]+)", url):
        return {found[1]}
    return set(re.findall(r'<th scope="row">\s*<a href="[^"]*/people/([^"]+)"', sees(office.robin.get(url)).html))


def reminded_at(office, url):
    form = sees(office.robin.get(url)).html
    return {person for value in re.findall(r'name="person" value="([^"]*)"', form) for person in value.split()}


def counted_at(office, url, words):
    people, number = people_at(office, url), re.search(r"\d+", words)
    assert len(people) == (int(number[0]) if number else 1), (words, url, people)
    return people


def check(office):
    """Returns the page."""
    office.system.wait_quiet()
    office.robin = office.workspace.add("coordinator", "SCIMHA")
    today, counted, told, reminded = office.get("/today"), collections.Counter(), collections.defaultdict(set), set()
    for item in re.findall(r'<div class="what".*?</li>', today.html, re.DOTALL):
        (url, title), *others = [(html.unescape(url), words) for url, words in re.findall(r'<a[^>]* href="([^"]+)"[^>]*>(.*?)</a>', item, re.S)]
        if not re.search(r"/renewals\?|/people/", url):
            continue
        people = counted_at(office, url, title)
        counted.update(people)
        told[re.sub(r"^.*?(has|have|is|are) ", "", title)] |= people
        for url, words in others:
            if "/remind" in url:
                some = reminded_at(office, url)
                assert some and some <= people, (title, words, some)
                reminded |= some
            elif words.startswith(("Among them", "The same")):
                some = counted_at(office, url, words)
                assert some <= people, (title, words, some)
                told[re.sub(r"^.*?(has|have|is|are) ", "", words)] |= some
    assert set(counted.values()) == {1}, (counted, today.text)
    assert reminded == reminded_at(office, BASE + "/renewals/remind?list=owing"), today.text
    for task in TASKS:
        people = people_at(office, f"{BASE}/renewals?list={task}")
        assert not people or people in told.values(), (task, people, today.text)
    return today


def send_form(office, name):
    office.person(name).follow("Enter hours").submit("Save", topic="diversity", amount="15", on=f"{office.year}-05-05")
    sees(office.person(name).follow("Enter a renewal").submit("Save", ethics="yes", statement="yes"))


def name_a_provider(office, name):
    sees(stranger(office).get(office.link(name) + "/hours").submit(
        "Save", topic="Reflective supervision", amount="4", supervisor="Dolores Faraway", **{"from": f"{office.year}-03-01"}))


def main():
    with open_office() as office:
        year = office.year
        office.endorse(*map(office.row, (IDLE, IDLE_TOO, SENT, SENT_TOO, SAYS, REOPENED)), office.row(NO_EMAIL, email=""),
                       office.row(SAYS_TOO, "IFS"), office.row(PROVIDER, "IFS"))
        office.advance("1d")
        for name in SENT, SENT_TOO, SAYS, REOPENED, NO_EMAIL:
            send_form(office, name)
        for name in SAYS_TOO, PROVIDER:
            name_a_provider(office, name)
        sees(stranger(office).get(office.link(SAYS)).submit("Send my renewal"))
        give_fee_notices(office.system, ASSOCIATION, [office.id_of(SAYS_TOO)])
        office.person(REOPENED).follow("Enter a membership").submit("Save", until=office.due)
        paid = sees(office.person(REOPENED).follow("Enter a payment").submit("Save", amount="25"), "Up to date")
        sees(paid.follow("Remove the payment").submit("Remove", reason="Wrong person"))

        office.go_to(year, 10, 25)
        today = sees(check(office), "2 people have not renewed", "2 people have entered renewal hours",
                     "Among them, 1 person has no working email address",
                     "4 people have sent everything but", "Among them, 1 person has a renewal that is open again")
        sees(today.follow("2 people have not renewed"), IDLE, IDLE_TOO, "one line of Today")
        assert office.get("/lists/owing?format=csv&line=owing").html.count("\n") == 1 + 2
        sees(office.get("/renewals?list=owing"), "9 people")
        sees(today.follow("Remind them").submit("Send"))
        today = check(office)
        assert "not renewed" not in today.text, "a line would lead to no reminder"

        line = re.search(r'id="line-(\d+)">\s*<a[^>]*>2 people have entered renewal hours', today.html)[1]
        robin = office.robin
        sees(office.get(f"/today/{line}/aside").submit("Set", until=f"{year + 1}-06-01"), "Set aside (1)")
        office.go_to(year + 1, 1, 25)
        robin.sign_in()
        assert "Set aside (" not in sees(robin.get(BASE + "/today"), "entered renewal hours").text, "a near deadline brings the line back"
        today = sees(check(office), "2 people are about to lapse", "Among them, 4 people are about to lapse")
        assert "not renewed" not in today.text, today.text
        assert "6 days left" in next(item for item in today.html.split("<li") if "sent everything but" in item)
        office.go_to(year + 1, 2, 3)
        sees(check(office), "5 people have lapsed", "Among them, 2 people have lapsed", f"{SAYS} has a renewal that needs your answer")


if __name__ == "__main__":
    main()
