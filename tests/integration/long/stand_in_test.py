#!/usr/bin/python3
"""A sole coordinator renews through a stand-in, who is told of each deadline and sees no one else."""
import csv
import io
import types

from renewal_office import ASSOCIATION, email_of, open_office, sees
from workspace import Member

OWN = "This is your own application or endorsement"


def told(stand_in, line):
    """The list behind a line of their Today.  Every link of both pages opens for them, and none shows anyone else."""
    today = sees(stand_in.get(f"/staff/{ASSOCIATION}/today"), line)
    listed = today.follow(line)
    for url in {link.attributes["href"] for page in (today, listed) for link in page.all("a")}:
        if url.startswith(f"/staff/{ASSOCIATION}/"):
            assert "Bystander" not in sees(stand_in.get(url)).text, url
    return listed


def a_sole_coordinator_renews_like_anyone(office):
    name = "Avery Instance"
    office.endorse(office.row(name), office.row("Blake Bystander"), office.row("Casey Bystander", email=""))
    path = office.person(name).path
    office.person(name).follow("Send a renewal link").submit("Send the link")
    office.get("/my-records").submit("This record is mine", record=email_of(name))
    sees(office.robin.post(f"{path}/link"), OWN, status=403)
    page = Member(types.SimpleNamespace(port=office.system.port)).get(office.link(name))
    days = {"from": f"{office.year}-02-01", "until": f"{office.year}-09-01"}
    page.follow("Add hours").submit("Save", topic="diversity", amount="15", **days)
    boxes = {box.attributes["name"]: box.attributes["value"] for box in page.all("input") if box.attributes["name"] != "supervises" and "value" in box.attributes}
    sees(page.submit("Send my renewal", **boxes), "We have your renewal")
    office.system.wait_quiet()
    sees(office.get("/today"), "Your own renewal waits for a stand-in")
    val = office.workspace.add("stand-in", ASSOCIATION, name="Val Prototype")
    assert "stand-in" not in office.get("/today").text
    sees(told(val, "has sent their renewal"), name, "Yes")
    val.get(path).follow("Enter a membership").submit("Save", until=office.due)
    for status in 200, 422:  # the second may be the first again
        sees(val.get(path).follow("Enter a payment").submit("Save", amount="5", on=f"{office.year}-10-01"), "$5", status=status)
    sees(val.get(path).follow("Waive: Fee").submit("Waive it", reason="Hardship"), "Up to date", "Hardship")
    return val


def a_stand_in_is_told_of_deadlines(office, val):
    """The coordinator has a second record.  Her part of its renewal is in, and the stand-in waits until it has lapsed."""
    name, year = "Drew Secondfile", office.year
    office.endorse(office.row(name))
    office.get("/my-records").submit("This record is mine", record=email_of(name))
    path = told(val, f"{name} has not renewed").follow(name).path
    val.get(path).follow("Enter hours").submit("Save", topic="diversity", amount="15", on=f"{year}-05-05")
    val.get(path).follow("Enter a renewal").submit("Save", ethics="yes", statement="yes")
    office.advance("107d")  # January 25
    val.sign_in()
    sees(told(val, "is about to lapse"), name)
    office.advance("8d")
    val.sign_in()
    told(val, "has lapsed").follow(name).follow("Enter a payment").submit("Save", amount="20", on=f"{year + 1}-02-02")
    form = sees(val.get(f"/staff/{ASSOCIATION}/today"), "has paid after lapsing").follow("Bring back")
    sees(form.submit("Bring", reason="Nobody confirmed it"), name)
    office.system.wait_quiet()
    office.robin.sign_in()
    sees(office.get("/today"), "(counting all of that day)")
    row, = csv.DictReader(io.StringIO(office.get("/lists/more-time?format=csv").body.decode("utf-8-sig")))
    assert row["Renewed through"] == f"{year}-12-31", "more time is no renewal"
    assert "No renewal uses" not in val.get(path).text, "what she paid after lapsing counts now"
    sees(val.get(path).follow("Enter a payment").submit("Save", on=f"{year + 1}-02-02"))
    office.system.wait_quiet()
    form = val.get(f"/staff/{ASSOCIATION}/today").follow("Enter a membership")
    sees(form.submit("Save", until=f"{year + 1}-12-31"), "Up to date")
    sees(val.get(f"/staff/{ASSOCIATION}/today"), "Nothing waits for you")


with open_office() as running:
    a_stand_in_is_told_of_deadlines(running, a_sole_coordinator_renews_like_anyone(running))
