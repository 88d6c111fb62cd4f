#!/usr/bin/python3
"""Three renewers say that they have paid and joined, while the coordinator is away from December 20 to January 6."""
import re

from renewal_office import open_office, sees, stranger
from system import wait_until

AVERY, BLAKE, CASEY = "Avery Instance", "Blake Specimen", "Casey Mockup"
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


def main():
    with open_office() as office:
        year, people = office.year, (AVERY, BLAKE, CASEY)
        office.endorse(*map(office.row, people))
        avery, blake, casey = map(office.id_of, people)
        sees(office.get("/more/fees/paying").submit("Save", joinLink=JOIN, reason="New site"), JOIN)
        office.go_to(year, 12, 27)
        assert f"How to join: {JOIN}" in " ".join(office.letters(AVERY, "")[-1].text.split()), office.letters(AVERY, "")[-1].text
        assert "choose “I have paid”" in " ".join(office.letters(AVERY, "")[-1].text.split())
        for name in people:
            page = send_form(office, name)
            assert page.named("a", "Join or renew your membership").attributes["href"] == JOIN
            page = sees(page.submit("I have paid"), "The coordinator will check", f"You told us on December 27, {year}")
            assert '<b class="waits">With the coordinator' in page.html and "<b>Not yet" in page.html, "only what is missing is red"
            assert "to pay" not in page.text and "with the coordinator. Your" not in page.text, page
            sees(page.submit("I am a member"), "Your renewal is with the coordinator")
        office.advance("16m")
        for name in people:
            assert "does not lapse meanwhile" in " ".join(office.letters(name, "is with the coordinator")[-1].text.split())
        before = {name: len(office.letters(name, "")) for name in people}

        office.go_to(year + 1, 1, 6)
        office.robin = office.workspace.add("coordinator", "SCIMHA")
        assert before == {name: len(office.letters(name, "")) for name in people}, "a letter went out while the notices waited"
        today = sees(office.get("/today"), "3 people have told you of a payment or a membership")
        assert "sent everything but" not in today.text and "not renewed" not in today.text, today
        form = office.get(f"/people/{avery}/payment")
        assert f'value="{year}-12-27"' in form.html and 'value="25"' in form.html, form
        sees(answer(office), "Choose “Yes” or “No”", status=422)
        sees(answer(office, **{f"answer-paid-{avery}": "yes", f"amount-paid-{avery}": "lots"}), "Enter a number above zero", status=422)
        left = sees(answer(office, **{f"answer-member-{each}": "yes" for each in (avery, blake, casey)},
                           **{f"answer-paid-{avery}": "yes", f"answer-paid-{blake}": "yes", f"amount-paid-{blake}": "10",
                              f"answer-paid-{casey}": "no"}), "6 answers are saved", "$10 has been entered since")
        assert re.findall(r'name="answer-([^"]+)"', left.html) == [f"paid-{blake}"], "only the short payment stays open"
        page = sees(own_page(office, CASEY), "could not confirm it", "$50 to pay", f"through February 5, {year + 1}", "I have paid")
        assert "nothing more to fill in" not in sees(page, "still needs the payment or membership").text

        undo = sees(office.get(f"/people/{casey}"), "The office could not confirm it").follow("Undo the answer about the payment")
        sees(undo.submit("Undo the answer", reason="Wrong line"), "they said that they have paid")
        office.go_to(year + 1, 3, 1)
        office.robin = office.workspace.add("coordinator", "SCIMHA")
        assert len(office.letters(CASEY, "")) == before[CASEY], "a no that was undone sent a letter"
        assert "$25" in office.letters(AVERY, "renewed")[-1].text
        sees(stranger(office).get("/registry/SCIMHA"), *people)
        receipt = " ".join(office.letters(BLAKE, "Your receipt for $10")[0].text.split())
        assert f"You told us on December 27, {year} that" in receipt and "stays open" in receipt and "waits only for the" in receipt and JOIN not in receipt, receipt

        sees(answer(office, **{f"answer-paid-{casey}": "no"}), "1 answer is saved")
        office.advance("31m")
        letter = " ".join(wait_until("the no", lambda: office.letters(CASEY, "")[before[CASEY]:])[0].text.split())
        assert "$50 fee for a late renewal (we looked, and could not confirm it)" in letter and f"March 31, {year + 1}" in letter, letter
        sees(stranger(office).get(office.letters(CASEY, "")[-1].find("renew")).submit("I have paid"), "your deadline does not wait")
        office.go_to(year + 1, 4, 1)
        wait_until("Casey's lapse", lambda: office.letters(CASEY, "lapsed"))
        assert not office.letters(BLAKE, "lapsed")


if __name__ == "__main__":
    main()
