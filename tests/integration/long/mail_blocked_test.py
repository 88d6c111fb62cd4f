#!/usr/bin/python3
"""One blocked recipient is no outage, and a real outage leads Today."""
import json

from applications_house import MASS, applications_house
from renewal_office import sees
from system import wait_until
from own_pages import switch_on_own_pages

TODAY, OUTAGE = f"/staff/{MASS}/today", "No email is going out"


def main():
    with applications_house() as house:
        robin = switch_on_own_pages(house.workspace, MASS)
        case = house.draft("Uma Example")
        house.system.wait_quiet()
        sees(robin.get(case.url + "/do/address?item=3").submit("Save", email="blocked@work.example"))
        house.pass_time()
        house.draft("Noor Example")
        house.system.wait_quiet()
        for _ in range(10):
            house.pass_time("31h")
        listed = json.dumps(house.system.doors.ctl("mails", "list"))
        assert "given-up" in listed and "bounced" not in listed and "refused-us" not in listed, listed
        house.letter(case.email, "could not reach them")
        robin.sign_in()
        wait_until("no outage", lambda: OUTAGE not in robin.get(TODAY).text)

        house.relay.refuse_all("421 4.3.2 Closed for repairs")
        house.draft("Ida Example")
        wait_until("the outage", lambda: OUTAGE in robin.get(TODAY).text)
        text = sees(robin.get(TODAY), "right now").text
        assert text.index(OUTAGE) < text.index("Uma Example"), text


if __name__ == "__main__":
    main()
