#!/usr/bin/python3
"""No page blames someone whom no email reached, or keeps a failure that a retry has ended.  Reference SPEC 6."""
from applicant import Applicant
from applications_house import MASS, applications_house
from own_pages import switch_on_own_pages
from renewal_office import sees

TODAY = f"/staff/{MASS}/today"
NO_MAILBOX = "550 5.1.1 No such user"


def retry(house):
    house.system.doors.run("mails", "retry", "--failed")
    house.system.wait_quiet()


def wait_for_notice(house):
    house.system.wait_quiet()
    house.pass_time()
    house.pass_time("2h")


def a_retry_that_leaves_ends_the_marks(house, robin):
    house.relay.refuse_all(NO_MAILBOX)
    case = house.draft("Noor Example")
    house.system.wait_quiet()
    retry(house)
    assert "then sent" not in sees(robin.get(case.url), "Did not arrive").text
    house.relay.mend()
    retry(house)
    text = sees(robin.get(case.url), "Failed at first, then sent").text
    assert "Did not arrive" not in text and "Not sent" not in text, text
    return case


def a_retry_that_leaves_ends_the_task(house, robin):
    case = house.submitted("Ida Example")
    house.relay.refuse_all(NO_MAILBOX)
    sees(robin.get(case.url + "/decision").submit("Continue", decision="more", reason="A page is missing.", words="Please send it.")
         .submit("Record it"))
    house.pass_time()
    sees(robin.get(case.url), "did not reach the applicant")
    house.relay.mend()
    retry(house)
    assert "did not reach the applicant" not in sees(robin.get(case.url)).text


def each_address_is_told_once(house, robin):
    case = house.draft("Uma Example")
    house.system.wait_quiet()
    for count, address in enumerate(["gone1@home.example", "gone2@home.example"], 1):
        sees(robin.get(case.url + "/do/address?item=3").submit("Save", email=address))
        wait_for_notice(house)
        retry(house)
        wait_for_notice(house)
        sees(robin.post(case.url + "/do/resend", item="3"))
        wait_for_notice(house)
        assert len(told := house.letters(case.email, "could not reach them")) == count, told
    return case


def a_bounce_outlasts_the_link(house, robin, case, reached):
    ada = Applicant(house, "ada@home.example").sign_in()
    ada.start("Ada Example", "FS-IMH")
    sees(ada.name_rater("Gil Example", "gone3@home.example"))
    wait_for_notice(house)
    house.pass_time("100d")
    robin.sign_in()
    house.letter(ada.email, "has now expired")
    sees(ada.sign_in().get(ada.url + "/raters"), "Email did not arrive", "Correct the address")
    sees(robin.get(TODAY), "No email reached a rater of Uma Example", "No answer from a rater of Noor Example")
    sees(robin.get(case.url + "/raters"), "No email reached them", "Correct the address")
    assert "No email reached" not in sees(robin.get(reached.url + "/raters"), "No answer came in time").text
    sees(robin.get(case.url + "/do/address?item=3").submit("Save", email="right@home.example"))
    wait_for_notice(house)
    house.link_of("right@home.example")
    assert "No email reached" not in sees(robin.get(case.url)).text


def the_letter_in_trouble_is_the_one_marked(house, robin):
    house.relay.refuse_all("451 4.3.0 Try again later")
    case = house.draft("Eve Example")
    house.system.wait_quiet()
    sees(robin.get(case.url), "request for a rating Waiting to be sent")
    house.relay.mend()
    wait_for_notice(house)
    assert "Waiting to be sent" not in sees(robin.get(case.url)).text
    house.relay.refuse_all(NO_MAILBOX)
    house.pass_time("15d")
    house.relay.mend()
    robin.sign_in()
    text = sees(robin.get(case.url), "reminder about the rating Did not arrive").text
    assert "request for a rating Did not arrive" not in text, text
    house.system.doors.ctl("queues", "pause", "courier", "--reason", "A new relay.")
    sees(robin.get(case.url), "We cannot check right now")


def main():
    with applications_house() as house:
        robin = switch_on_own_pages(house.workspace, MASS)
        reached = a_retry_that_leaves_ends_the_marks(house, robin)
        a_retry_that_leaves_ends_the_task(house, robin)
        a_bounce_outlasts_the_link(house, robin, each_address_is_told_once(house, robin), reached)
    with applications_house() as house:  # After so many bounces, the next would be taken for an outage.
        the_letter_in_trouble_is_the_one_marked(house, switch_on_own_pages(house.workspace, MASS))


if __name__ == "__main__":
    main()
