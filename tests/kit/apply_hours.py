"""Hours are typed as people say them, and count as people count them.  apply_golden_test.py runs this."""
from applicant import Applicant
from apply_trainings import paste
from renewal_office import sees

LONG = {"fromOn": "2022-12-15", "untilOn": "2025-12-15", "hoursHundredths": "72"}
LAST = "December 15, 2023 through December 15, 2025"


def minutes_weeks_and_months_are_kept(una, robin):
    for number, (hours, day) in enumerate((("0:20", "March 2022"), ("20 min", "3/4/2022"))):
        una.add("training", title=f"Module {number}", hoursHundredths=hours, completedOn=day)
    sees(una.add("training", completedOn="March 22"), "name of the month", status=422)
    page = sees(paste(una, "Last module\tApril 2022\t0.3333333").submit("Check again", topic="TRAINING_IMH"), "April 2022 · 0.33 hours")
    page = sees(page.submit("Add these"), "you have 1 of 30", "in March 2022", "on March 4, 2022", "in April 2022")
    sees(page.follow("Change: Module 0").submit("Save", title="First module"), "in March 2022")
    sees(una.add("work", hoursPerWeek="37,5").follow("Change").submit("Save", town="Finchley"), "37.5")
    sees(robin.get(una.staff_url + "/do/training").submit("Save", topic="TRAINING_IMH", hoursHundredths="1:40", completedOn="5/2022"),
         "1.67 hours", "in May 2022")
    sees(robin.get(una.staff_url + "/do/work").submit("Save", role="Visitor", kind="WORK_LEADERSHIP", paid="yes", fromOn="2020-01-06",
                                                      hoursPerWeek="18.75"), "18.75", "37.5")


def hours_of(applicant):
    applicant.house.system.wait_quiet()
    return applicant.get(applicant.url + "/entries?of=rsc")


def long_supervision_is_divided(una, robin):
    question = sees(una.add("rsc", **LONG), LAST, "about 48 hours", status=422)
    sees(question.submit("Save", hours_within="73"), "how many of your 72 hours", status=422)
    for _ in range(2):
        page = sees(question.submit("Save", hours_within="50"), "two entries", "50 hours", "22 hours", "December 14, 2023")
    assert page.text.count("Remove :") == 2
    sees(una.add("rsc", **LONG, undivided="yes", other_hours="yes"), "72 hours")
    assert "period that can count" not in sees(hours_of(una), "That period may change").text
    peers = una.add("rsc", providerName="Pax Sample", peer="yes", another="yes")
    sees(peers, "Peer supervision does not count", "Supervisor, Mental Health Specialist or Mental Health Mentor - Clinical")
    form = robin.get(una.staff_url + "/do/supervision")
    question = sees(form.submit("Save", name="Vera Sample", fromOn="2015-06-01", untilOn="2018-06-01", hoursHundredths="30"),
                    "June 1, 2016 through June 1, 2018", status=422)
    sees(question.submit("Save", hours_within="19"), "19 hours", "11 hours", "May 31, 2016")


def waiting_and_overlapping_hours_mislead_nobody(ivy, robin):
    sees(ivy.add("rsc", **LONG, undivided="yes"), "The period that can count is " + LAST).submit("Remove")
    question = ivy.add("rsc", providerName="Orla Faraway", fromOn="2020-09-01", untilOn="2025-12-15", hoursHundredths="120")
    before = "These hours lie before the months that count."
    sees(question.submit("Save", hours_within="48"), "two entries")
    page = sees(hours_of(ivy), "That period may change", "With the coordinator")
    assert "use Change" not in page.text and "period that can count" not in page.text
    robin.get(ivy.staff_url).follow("Confirm the provider").submit("Confirm the endorsement", fromOn="2015-01-01", reason="Seen on her registry")
    assert "use Change" not in sees(hours_of(ivy), before + " The period that can count is " + LAST, "You have all").text
    assert "Entered twice?" not in robin.get(ivy.staff_url).text
    question = sees(ivy.add("rsc", providerName="Orla Faraway", fromOn="2025-01-01", untilOn="2025-11-30", hoursHundredths="24"),
                    "You already have hours on these days", "48 hours", status=422)
    question = sees(question.submit("Save", other_hours="yes", fromOn="2021-01-01"), "Divide this entry", status=422)
    for _ in range(2):  # The box stays checked.
        page = sees(question.submit("Save", fromOn="2025-01-01"), "is saved")
    latest = [link for link in page.all("a") if link.text.startswith("Change")][-1]
    sees(page.follow(latest.text).submit("Save", frequency="Monthly"), "is saved")
    sees(robin.get(ivy.staff_url), "Something may be entered twice", "the same provider on some of these days")


def further_hours_share_the_period(joy, robin):
    question = joy.add("rsc", fromOn="2020-12-15", untilOn="2025-12-15", hoursHundredths="50")
    sees(question.submit("Save", hours_within="20"), "two entries")
    sees(hours_of(joy), "4 more hours of reflective supervision (you have 20 of 24), counting what the coordinator has yet to confirm")
    question = joy.add("rsc", fromOn="2022-06-15", untilOn="2025-06-15", hoursHundredths="18", group="yes", other_hours="yes")
    sees(sees(question, LAST, "about 9 hours", status=422).submit("Save", hours_within="9"), "two entries")
    assert "Still needed" not in hours_of(joy).text
    robin.get(joy.staff_url).follow("Confirm the provider").submit("Confirm the endorsement", fromOn="2015-01-01", reason="Seen on her registry")
    sees(hours_of(joy), "You have all")
    assert "Entered twice?" not in robin.get(joy.staff_url).text
    sees(joy.add("rsc", fromOn="2023-01-01", untilOn="2024-06-01", hoursHundredths="2", other_hours="yes"), "use Change to shorten")


def run(house, robin):
    una = Applicant(house, "una.hours@home.example").sign_in()
    una.start("Una Hourly", "FS-IMH")
    with house.golden.looking_away():
        minutes_weeks_and_months_are_kept(una, robin)
        long_supervision_is_divided(una, robin)
        ivy = Applicant(house, "ivy.hours@home.example").sign_in()
        ivy.start("Ivy Overlap", "FS-IMH")
        waiting_and_overlapping_hours_mislead_nobody(ivy, robin)
        joy = Applicant(house, "joy.hours@home.example").sign_in()
        joy.start("Joy Grouped", "FS-IMH")
        further_hours_share_the_period(joy, robin)
