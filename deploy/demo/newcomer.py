"""Someone who is halfway through an application on their own pages.  The visitor can go on from there."""
import re
import urllib.error

import cast
import mailbox_reader
import office
import portfolios
import rater
from form_filler import Visitor

NAME, EMAIL = "Tatum Tryout", "tatum@home.example"
ADVICE = {"on_training": "A good start. You still need hours on diversity and equity, and the spring conference has a day on that.",
          "on_overall": "Your work entry shows well how you think. Next, add your supervision and name two more raters."}


def home(doors):
    return f"{doors.http}/my/{office.ASSOCIATION}"


def links(doors):
    return {link for letter in mailbox_reader.letters(doors.state) if letter.to == EMAIL
            for link in re.findall(r"\S+/enter\?key=\S+", letter.text)}


def new_link(doors, wait_until):
    """None if the pages are off, or too many links were left unused."""
    before = links(doors)
    try:
        rater.send(home(doors) + "/sign-in", {"action": "", "hidden": {}}, {"email": EMAIL})
    except urllib.error.HTTPError:
        return None
    return wait_until("the applicant's link", lambda: links(doors) - before).pop()


def begin(doors, wait_until):
    """Returns the ID of the application."""
    tatum = Visitor(wait_until("the applicants' pages", lambda: new_link(doors, wait_until)))
    tatum.fill(home(doors) + "/start", name=NAME, category="FS-IMH", region="ZZ")
    file = tatum.url.partition("?")[0]
    tatum.fill(file + "/entry?of=education", level="EDUCATION_MASTER", title="Master of Arts in Child Development",
               school="Example State College", completedOn=cast.day(1900), competencies=["growing-up", "feeling-safe"])
    tatum.fill(file + "/entry?of=work", kind="WORK_KIND_UNSPECIFIED", paid="yes", fromOn=cast.day(1500), hoursPerWeek=32, families=40,
               **cast.JOB)
    for place, (title, presenter, hours, codes) in enumerate(portfolios.TRAININGS[:2] + portfolios.TRAININGS[3:]):
        tatum.fill(file + "/entry?of=training", title=title, presenter=presenter, hoursHundredths=hours, topic="TRAINING_IMH",
                   completedOn=cast.day(40 + 71 * place), competencies=codes)
    degree = re.search(r'value="(of:\w+)"', tatum.open(file + "/documents"))[1]
    tatum.fill(file + "/documents", what=degree, file=portfolios.transcript(NAME))
    tatum.fill(file + "/rater", name="Vale Rater", email="vale@office.example", role="RATER_SUPERVISOR", waived="yes")
    return file.rpartition("/")[2]


def way_in(doors, wait_until):
    link = new_link(doors, wait_until)
    return (f"Try it as the applicant {NAME}. The link works once, for an hour:\n" +
            (f"  Applicant             {link}\n" if link else "") +
            f"  Get a new link        {home(doors)}/sign-in (as {EMAIL}; then read the emails)\n"
            '  Pay by card           In the application, open "Fees". The checkout is pretend, and no money moves.\n')
