#!/usr/bin/python3
"""Someone with several endorsements is one person on the registry's pages, and can give up all but the last."""
import json
import re

from renewal_office import ASSOCIATION, open_office, sees, stranger
from system import wait_until

PAT, LEE, KIM = "Pat Twofold", "Lee Twofold", "Kim Single"
ASSOCIATE, SPECIALIST, EARLY = "Infant Family Associate", "Infant Family Specialist", "Early Childhood Family Associate"
REGISTRY = f"/registry/{ASSOCIATION}"


def rows_of(page, name):
    return [row for row in re.findall(r"<tr>.*?</tr>", page.html, re.S) if name in row]


def entries(office):
    return json.loads(stranger(office).get(f"/v1{REGISTRY}").html)["entries"]


def each_list_has_a_person_once(office):
    visitor = stranger(office)
    wait_until("the registry", lambda: len(entries(office)) == 5)
    for path in REGISTRY, f"{REGISTRY}/embed", f"{REGISTRY}?name=twofold", f"{REGISTRY}?category=FA", "/registry?name=twofold":
        page = sees(visitor.get(path))
        (pat,), (lee,) = rows_of(page, PAT), rows_of(page, LEE)
        assert pat.index(SPECIALIST) < pat.index(ASSOCIATE) and ASSOCIATE in lee and EARLY in lee, page
    sees(visitor.get(REGISTRY), "3 people", "Both lists 3", "IMH-E 3", "ECMH-E 1")
    sees(visitor.get("/registry?name=twofold"), "2 people")
    assert len(rows_of(sees(visitor.get(f"{REGISTRY}?name=Pat+Twofodl"), "Did you mean"), PAT)) == 1
    for title in ASSOCIATE, SPECIALIST:
        sees(visitor.get(f"{REGISTRY}?name=pat").follow(title), f"{PAT} {title}", "valid today")


def a_supervisor_is_offered_once(office):
    form = stranger(office).get(office.link(KIM) + "/hours?of=rsc")
    offers = sees(form.submit("Find", supervisor=PAT), f"{PAT} {SPECIALIST}", ASSOCIATE)
    assert offers.text.count(PAT) == 1, offers


def no_one_gives_up_their_last(office):
    kim, link = stranger(office), office.link(KIM)
    assert "Give up" not in sees(kim.get(link)).text
    assert "Give up this" not in sees(kim.get(link + "/give-up?held=FA-IMH"), "only while another is active").text
    for held in "FA-IMH", "FS-IMH", "", "nonsense":
        sees(kim.send(link + "/give-up", {"held": held}), "Nothing was changed")
    assert len(entries(office)) == 5


def a_person_gives_one_up_and_the_coordinator_puts_it_back(office):
    pat, link = stranger(office), office.link(PAT)
    choice = pat.get(link).follow("Give up an endorsement")
    asked, other_tab = sees(choice.follow(ASSOCIATE), "It ends today", f"What you keep {SPECIALIST}"), choice.follow(SPECIALIST)
    done = sees(asked.submit("Give up this endorsement"), "You gave up that endorsement")
    assert ASSOCIATE not in done.text and "Give up an" not in done.text, done
    sees(other_tab.submit("Give up this endorsement"), "Nothing was changed")
    letter, = wait_until("the letter", lambda: office.letters(PAT, "You gave up"))
    text = " ".join(letter.text.split())
    assert f"as an {ASSOCIATE} (IFA) on November 2" in text and f"still endorsed with us as an {SPECIALIST}" in text, text
    wait_until("the registry", lambda: ASSOCIATE not in rows_of(pat.get(REGISTRY), PAT)[0])
    page = sees(office.person(PAT), f"Endorsement as an {ASSOCIATE} given up")
    sees(page.follow("Put back").submit("Put", reason="She called."))
    office.advance("31m")
    wait_until("the correction", lambda: office.letters(PAT, "Your endorsement is active"))
    wait_until("the registry", lambda: ASSOCIATE in rows_of(pat.get(REGISTRY), PAT)[0])


def the_coordinators_letter_waits_for_an_undo(office):
    def give_up():
        return office.person(LEE).follow("Record that they gave it up: Early").submit("End", reason="He wrote.")

    sees(give_up().follow("Put back").submit("Put", reason="A slip."))
    office.advance("31m")
    office.system.wait_quiet()
    assert not office.letters(LEE, "You gave up") and not office.letters(LEE, "is active")
    sees(give_up())
    office.advance("31m")
    wait_until("the letter", lambda: office.letters(LEE, "You gave up"))


def main():
    with open_office() as office:
        office.endorse(office.row(PAT), office.row(PAT, "IFS"), office.row(LEE), office.row(LEE, "ECFA"), office.row(KIM))
        office.go_to(office.year, 11, 2)
        each_list_has_a_person_once(office)
        a_supervisor_is_offered_once(office)
        no_one_gives_up_their_last(office)
        a_person_gives_one_up_and_the_coordinator_puts_it_back(office)
        the_coordinators_letter_waits_for_an_undo(office)


if __name__ == "__main__":
    main()
