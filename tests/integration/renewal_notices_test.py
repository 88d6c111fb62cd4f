#!/usr/bin/python3
"""Renewals wait for the office to confirm payments and memberships.  It can say no only after the last day, January 31."""
import re

from owners import give_fee_notices
from renewal_office import ASSOCIATION, open_office, sees, stranger
from system import wait_until

AVERY, BLAKE, CASEY = "Avery Instance", "Blake Specimen", "Casey Mockup"
CROWD = [f"Extra{first}{second} Invented" for first in "abcdefg" for second in "abcdefg"]  # they never enter hours
IDLE = "Devon Fixture"
TASK = "a renewal that needs your answer"
JOIN = "https://join.example.org/now"


def own_page(office, name):
    return stranger(office).get(office.link(name))


def send_form(office, name):
    form = own_page(office, name).follow("Add hours")
    form.submit("Save these", topic="Training on diversity, equity, and inclusion", amount="15", title="Fall course",
                **{"from": f"{office.year}-09-01", "until": f"{office.year}-09-10"})
    page = own_page(office, name)
    boxes = {box.attributes["name"]: box.attributes["value"] for box in page.all("input") if box.attributes.get("type") == "checkbox"}
    del boxes["supervises"]
    return sees(page.submit("Send my renewal", **boxes), "15 of 15")


def answer(office, **answers):
    return office.get("/renewals/notices").submit("Save the answers", **answers)


def come_back(office, *day, hour=16):
    office.go_to(*day, hour=hour)
    office.robin = office.workspace.add("coordinator", "SCIMHA")
    return sees(office.get("/today"))


def lines(page):
    return re.findall(r'name="answer-([^"]+)"', page.html)


def offered_no(page):
    return [field.attributes["name"].removeprefix("answer-") for field in page.all("select")
            if any(option.attributes["value"] == "no" for option in field.options)]


def values(page):
    return {field.attributes["name"]: field.values() for field in page.all("input", "select")
            if re.match("answer-|amount-|method-|date-|number-|aside-", field.attributes.get("name", ""))}


def only_confirms(office, today, person):
    """On the last day itself."""
    assert TASK not in today.text and "sent everything but" not in today.text, today
    page = sees(office.get("/renewals"), f"for {len(CROWD) + 3} people").follow("Confirm payments and memberships")
    rest = office.get("/renewals/notices?page=2")
    assert len({key for key in lines(page) + lines(rest) if key.startswith("paid-")}) == len(CROWD) + 3, "someone is on no page"
    own = sees(office.get(f"/people/{person}"), "has waited for the office to confirm their payment")
    for each in page, rest, own.follow("Confirm the payment"):
        assert lines(each) and not offered_no(each), each
    for each in page, own, office.get("/renewals?list=owing"):
        assert not re.search("have paid|a member\\b", each.text), each


def one_wrong_line_loses_nothing(office, day):
    page = office.get("/renewals/notices")
    keys = [key for key in lines(page) if key.startswith("paid-")]
    assert len(keys) == 50 and all(values(page)[f"date-{key}"] == [""] for key in keys), "a date is proposed"
    typed = {f"{name}-{key}": value for number, key in enumerate(keys, 1)
             for name, value in (("answer", "yes"), ("amount", str(20 + number)), ("method", "METHOD_CASH"), ("date", day),
                                 ("number", str(number)), ("aside", "5"))}
    for wrong, text, error in (("date", "", "Invented: Enter the date on the check"), ("amount", "2500", "Invented: $2500 is far more"),
                               ("answer", "", "Invented: Choose “Yes” to enter this payment")):
        sent = typed | {f"{wrong}-{keys[25]}": text}
        again = sees(page.submit("Save the answers", **sent), error, status=422)
        assert values(again) == values(page) | {name: [value] for name, value in sent.items()}, "something typed is lost"
    sees(page.submit("Save the answers", **{f"amount-{keys[0]}": "10"}), "Choose “Yes” to enter this payment", status=422)
    stale = page.submit("Save the answers", **{f"amount-{keys[0]}": "10", f"owed-{keys[0]}": "1000"})
    assert "to enter this payment" not in sees(stale, "Choose an answer", status=422).text, "an earlier proposal counts as typed"


def a_slip_about_supervision_has_a_way_back(office, name):
    page = own_page(office, name)
    page = page.submit("Send my renewal", **{box.attributes["name"]: box.attributes["value"] for box in page.all("input")
                                             if box.attributes.get("type") == "checkbox"})
    assert "Send my renewal" not in sees(page, "Next: add the hours", "training in providing it").text, "no one signs twice"
    assert "in providing" not in sees(page.submit("I do not provide reflective supervision")).text


def main():
    with open_office() as office:
        year, people = office.year, (AVERY, BLAKE, CASEY)
        office.endorse(*map(office.row, (*people, *CROWD, IDLE)))
        avery, blake, casey = map(office.id_of, people)
        sees(office.get("/more/fees/paying").submit("Save", joinLink=JOIN, reason="New site"), JOIN)
        office.go_to(year, 12, 27)
        assert f"How to join: {JOIN}" in " ".join(office.letters(AVERY, "")[-1].text.split()), office.letters(AVERY, "")[-1].text
        for name in people:
            page = send_form(office, name)
            assert page.named("a", "Join or renew your membership").attributes["href"] == JOIN
            sees(page, "Next: pay $25.", "Also join", "does not lapse before the coordinator has checked")
            assert not re.search("nothing more|I have paid|I am a member|Send my renewal", page.text), page
        give_fee_notices(office.system, ASSOCIATION, map(office.id_of, CROWD))
        a_slip_about_supervision_has_a_way_back(office, CROWD[0])
        office.advance("16m")
        for name in people:
            letter = " ".join(office.letters(name, "have not received yet")[-1].text.split())
            assert all(words in letter for words in ("$25 renewal fee (if your payment is on its way", JOIN, "does not lapse")), letter
        before = {name: len(office.letters(name, "")) for name in people}

        sees(come_back(office, year + 1, 1, 12), f"{len(CROWD) + 1} people have not renewed")
        sees(own_page(office, AVERY), "Next: pay $50", f"dated by December 31, {year} is on time")
        sees(own_page(office, IDLE), f"Only hours that you completed by December 31, {year} count")
        only_confirms(office, come_back(office, year + 1, 1, 31), avery)
        one_wrong_line_loses_nothing(office, f"{year}-12-20")

        today = sees(come_back(office, year + 1, 2, 1, hour=18), f"3 people have {TASK}")
        page = today.follow("Answer")
        assert len(lines(page)) == 6 and offered_no(page) == lines(page), "those who lapsed for their hours are no task"
        assert before == {name: len(office.letters(name, "")) for name in people}, "a letter went out while the notices waited"
        assert "sent everything but" not in today.text and "not renewed" not in today.text, today
        form = office.get(f"/people/{avery}/payment")
        assert 'value="25"' in form.html, form
        sees(form.submit("Save"), "Enter the date on the check", status=422)
        sees(answer(office), "Choose an answer", status=422)
        sees(answer(office, **{f"answer-paid-{avery}": "yes", f"amount-paid-{avery}": "lots"}), "enter an amount above 0", status=422)
        left = sees(answer(office, **{f"answer-member-{each}": "yes" for each in (avery, blake, casey)},
                           **{f"answer-paid-{avery}": "yes", f"answer-paid-{blake}": "yes", f"amount-paid-{blake}": "10",
                              f"date-paid-{avery}": f"{year}-12-20", f"date-paid-{blake}": f"{year}-12-20",
                              f"answer-paid-{casey}": "no"}), "6 answers are saved", "$10 has been entered since")
        assert lines(left) == [f"paid-{blake}"], "only the short payment stays open"
        page = sees(own_page(office, CASEY), "could not confirm it", "$50 to pay", f"through March 3, {year + 1}")
        assert "nothing more" not in sees(page, "Next: pay $50").text

        undo = sees(office.get(f"/people/{casey}"), "The office could not confirm their payment").follow("Undo the answer about the payment")
        sees(undo.submit("Undo the answer", reason="Wrong line"), "has waited for the office to confirm their payment")
        sees(come_back(office, year + 1, 3, 4), f"2 people have {TASK}")
        assert len(office.letters(CASEY, "")) == before[CASEY], "a no that was undone sent a letter"
        assert "$25" in office.letters(AVERY, "renewed")[-1].text
        sees(stranger(office).get("/registry/SCIMHA"), *people)
        receipt = " ".join(office.letters(BLAKE, "Your receipt for $10")[0].text.split())
        assert f"for its fee since December 27, {year}" in receipt and "remaining" in receipt and "does not lapse" in receipt and JOIN not in receipt, receipt

        sees(answer(office, **{f"answer-paid-{casey}": "no"}), "1 answer is saved")
        office.advance("31m")
        letter = " ".join(wait_until("the no", lambda: office.letters(CASEY, "")[before[CASEY]:])[0].text.split())
        assert "$50 fee for a late renewal (we looked, and could not confirm it)" in letter and f"April 3, {year + 1}" in letter, letter
        sees(office.get("/today"), f"{BLAKE} has {TASK}")
        page = sees(stranger(office).get(office.letters(CASEY, "")[-1].find("renew")), "your deadline does not wait")
        for each in page, sees(page.submit("Send my renewal"), f"you can still renew through April 3, {year + 1}"):
            assert "need not do anything" not in each.text, each
        assert f"paid-{casey}" in offered_no(sees(office.get("/today"), f"2 people have {TASK}").follow("Answer"))
        office.go_to(year + 1, 4, 4)
        wait_until("Casey's lapse", lambda: office.letters(CASEY, "lapsed"))
        assert not office.letters(BLAKE, "lapsed")


if __name__ == "__main__":
    main()
