"""Scenes of apply_golden_test.py: a form that was left open overwrites no newer change (common/web/page/page_merge.h)."""
import re

from applicant import Applicant
from portals import cloud_event
from renewal_office import sees


def disputed(page, *phrases):
    return sees(page, "after you opened this page", *phrases, status=422)


def an_entry_keeps_both_changes(tess, robin):
    def tab():
        return tess.get(tess.url + "/entries?of=training").follow("Change")

    tess.add("training")
    laptop, phone, tablet = tab(), tab(), tab()
    office = robin.get(f"{tess.staff_url}/do/edit-training?item={laptop.fields('Save')['item'][0]}")
    laptop.submit("Save", description="Serve and return.", competencies=["safe-visits"])
    for _ in range(2):  # a double click, with hours that are stored in another form
        sees(phone.submit("Save", hoursHundredths="4,50"), "Your entry is saved", "4.5 hours", "Serve and return.", "Competencies named: 1")
    asked = disputed(tablet.submit("Save", description="Rupture and repair.", presenter="Invented Institute"), "“Serve and return.”")
    sees(tab(), "Serve and return.")
    sees(asked.submit("Save"), "Rupture and repair.", "Invented Institute", "4.5 hours", "Competencies named: 1")
    disputed(office.submit("Save the changes", hoursHundredths="5", title="Hearing babies"), "“4.5”").submit("Save the changes")
    phone, office = tab(), robin.get(office.path)
    sees(tess.get(tess.url + "/entries?of=training"), "Hearing babies", "5 hours", "Rupture and repair.", "Competencies named: 1").submit("Remove")
    disputed(office.submit("Save the changes", description="Still here."), "taken out", "Still here.")
    sees(disputed(phone.submit("Save", title="Back again"), "This entry is removed").submit("Save"), "Back again", "Counts")


def a_supervision_keeps_its_boxes_and_provider(tess, robin):
    laptop = tess.add("rsc", group="yes").follow("Change")
    phone, office = tess.get(laptop.path), robin.get(f"{tess.staff_url}/do/edit-rsc?item={laptop.fields('Save')['item'][0]}")
    laptop.submit("Save", group=[], aboutGivenRsc="yes", providerName="Wren Madeup")
    sees(phone.submit("Save", frequency="Weekly")), sees(office.submit("Save the changes", hoursHundredths="31"))
    now = tess.get(laptop.path).fields("Save")
    assert [now[name] for name in ("group", "aboutGivenRsc", "providerName", "frequency", "hoursHundredths")] == \
        [[], ["yes"], ["Wren Madeup"], ["Weekly"], ["31"]], now


def a_competency_changes_only_its_own_boxes(house, robin):
    xia = Applicant(house, "xia@home.example").sign_in()
    xia.start("Xia Example", "FS-IMH")

    def tab(item="safe-visits"):
        return xia.get(f"{xia.url}/competencies?item={item}")

    def forms():
        return [{name: values for name, values in xia.get(path).fields("Save").items() if name not in ("form-token", "seen-fields", "competencies")}
                for path in paths]

    sees(tab(), "First enter your education")
    paths = [xia.add(of, **fields).follow("Change").path for of, fields in (
        ("education", {"description": "Two\nlines"}), ("work", {"hoursPerWeek": "37.5", "kind": "WORK_INTERNSHIP", "supervisorName": "Wren Madeup"}),
        ("rsc", {"group": "yes", "providerEmail": "sage@xia.example"}), ("training", {"completedOn": "March 2025", "format": "TRAINING_SERIES"}))]
    degree, job, supervision, training = ids = [re.search(r"item=(\w+)", path)[1] for path in paths]
    robin.post(xia.staff_url + "/do/transcript", item=degree, entryId=degree, official="yes")
    sees(xia.get(xia.url + "/documents"), "Official copy is here")
    laptop, phone, other = tab(), tab(), tab("growing-up")
    xia.get(paths[3]).submit("Save", hoursHundredths="5", description="Newer than the tabs.")
    before = forms()
    for _ in range(2):  # a double click
        sees(laptop.submit("Save and continue", entry=[degree, job, supervision]), "Which of your entries show this?")
    phone.submit("Save and continue", entry=[job, training]), other.submit("Save and continue", entry=[job])
    assert tab().fields("Save and")["entry"] == ids and tab(other.fields("Save and")["item"][0]).fields("Save and")["entry"] == [job]
    assert forms() == before
    sees(xia.get(xia.url + "/documents"), "Official copy is here")
    sees(xia.get(xia.url), "2 of 22", "Reviewers look for each one")
    gaps = sees(xia.get(xia.url + "/check"), "Competencies without an entry", "Knows how the months before a birth")
    assert gaps.html.count("/competencies?item=") == 20

    older, stale = tab(), tab("before-birth")
    tab().submit("Save and continue", entry=[degree, job, training])
    older.submit("Save and continue", entry=[degree, supervision, training])
    laptop.submit("Save and continue", entry=[degree, job, supervision])  # once more, long after
    assert tab().fields("Save and")["entry"] == [degree, training]
    xia.post(xia.url + "/entries", of="training", remove=training)
    sees(stale.submit("Save and continue", entry=[job, training]), "has been removed meanwhile")
    sees(xia.get(xia.url + "/entries?of=training"), "Nothing is entered here yet")
    sees(xia.post(xia.url + "/competencies", item="no-such", entry=job), "nothing was saved", status=422)


def details_and_messages_stay(tess, robin):
    details, start, category, message = (tess.get(path) for path in (
        tess.home + "/details", tess.home + "/start", tess.url + "/category", tess.url + "/message?topic=NOTICE_RATERS"))
    person = robin.get(tess.staff_url).follow("Tess Example").path
    contact, language = robin.get(person + "/contact"), robin.get(person + "/language")
    tess.get(details.path + "?lang=es").submit("Guardar", name="Tess Renamed")
    disputed(language.submit("Save", language="en", reason="She called."), "“Spanish”")
    tess.get(tess.home + "?lang=en")
    sees(details.submit("Save", region="RI")), sees(start.submit("Start my", category="FA-IMH"))
    sees(contact.submit("Correct name or email", reason="Checked."))
    now = tess.get(details.path).fields("Save")
    assert (now["name"], now["region"]) == (["Tess Renamed"], ["RI"]), now
    tess.get(category.path).submit("Save", category="MHS-IMH")
    sees(category.submit("Save"), "Infant Mental Health Specialist")
    tess.get(message.path).submit("Send", note="Sage is endorsed in Michigan.")
    disputed(message.submit("Send", note="So is Pat."), "“Sage is endorsed in Michigan.”", "So is Pat.")
    older = robin.get("/staff/account")
    robin.get(older.path).submit("Save", waiting=[])
    assert older.submit("Save").fields("Save")["waiting"] == []
    robin.get(older.path).submit("Save", waiting="yes")


def hours_for_a_renewal_stay(house, robin, mia):
    form = mia.get(mia.home).follow("Renewal and hours").follow("Add hours")
    saved = form.submit("Save", topic="Training", amount="2", title="Two tabs", **{"from": house.office.day(0)})
    laptop, phone, tablet = (saved.follow("Change: Two tabs") for _ in range(3))
    office = robin.get(f"{robin.get(mia.staff_url).follow('Mia Example').path}/edit-hours?entry={laptop.fields('Save')['entry'][0]}")
    laptop.submit("Save", description="Serve and return.", format="TRAINING_SERIES")
    for _ in range(2):
        sees(phone.submit("Save", amount="3.50"), "3.5 hours")
    sees(office.submit("Save the changes", presenter="Invented Institute"), "The changes are saved")
    asked = disputed(tablet.submit("Save", amount="4"), "“3.5”")
    assert [asked.fields("Save")[name] for name in ("amount", "description", "format", "presenter")] == \
        [["4"], ["Serve and return."], ["TRAINING_SERIES"], ["Invented Institute"]]
    saved.submit("Remove")
    sees(disputed(asked.submit("Save"), "were removed").submit("Save"), "4 hours").submit("Remove")


def a_portals_older_name_is_answered(house):
    def named(key, name, **envelope):
        answer = house.office.door.post(cloud_event(key, "person.name.changed", "person/late-name", displayName=name) | envelope)
        return answer.json["result"], answer.json.get("text", "")

    assert named("newer", "Lane Newer", time="2026-01-05T10:00:00Z")[0] == "applied"
    result, text = named("older", "Lane Older", time="2026-01-05T09:00:00Z")
    assert result == "unchanged" and "later time" in text, (result, text)
    assert named("timeless", "Lane Older")[0] == "applied"


def run(house, robin, mia):
    tess = Applicant(house, "tess@home.example").sign_in()
    tess.start("Tess Example", "FS-IMH")
    for scene in an_entry_keeps_both_changes, a_supervision_keeps_its_boxes_and_provider, details_and_messages_stay:
        house.play(scene, tess, robin)
    house.play(hours_for_a_renewal_stay, house, robin, mia)
    house.play(a_portals_older_name_is_answered, house)
    with house.golden.looking_away():
        a_competency_changes_only_its_own_boxes(house, robin)
