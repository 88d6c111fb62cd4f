#!/usr/bin/python3
"""After a season in every kind of endorsement, a coordinator prints the figures and a long list, and looks someone up."""
import base64
import datetime
import pathlib
import re

from browser import IN_SIGHT, Browser
from journey import visitors
from portals import fetch
from renewal_office import ASSOCIATION, HEADINGS, as_csv, figures_of, open_office, sees
from system import skip, wait_until

KINDS = "IFA IFS IFRS IMHS IMHM-C IMHM-P IMHM-R/F ECFA ECFS ECFRS ECMHS ECMHM-C ECMHM-P ECMHM-R/F".split()
PEOPLE = 56


def wait_for_registry(office, count):
    wait_until(f"{count} on the registry",
               lambda: len(fetch(f"{office.system.http}/v1/registry/{ASSOCIATION}?limit=999").json["entries"]) == count)


def live_a_season(office):
    """Every fourth has renewed already.  Returns how many the registry showed on December 31."""
    path = pathlib.Path(office.system.state, "endorsed.csv")
    rows = [[*office.row(f"Avery Zz{n:02}", KINDS[n % len(KINDS)], "")[:3], str(datetime.date(2019, 5, 1) + datetime.timedelta(n)),
             f"{office.year + (n % 4 == 0)}-12-31"] for n in range(PEOPLE - 2)]
    path.write_bytes(as_csv(HEADINGS, *rows, office.row("Blake Specimen"), office.row("Casey Mockup")))
    office.system.doors.ctl("import", "endorsed", str(path), "--association", ASSOCIATION, "--person", "similar=new")
    sees(office.get("/import").follow("Release").submit("Release the import"))
    office.go_to(office.year, 12, 31)
    office.robin.sign_in()
    sees(office.person("Blake Specimen").follow("Record a death").submit("Record", on=office.due, reason="Her sister wrote."))
    wait_for_registry(office, PEOPLE - 1)
    office.go_to(office.year + 1, 2, 3)
    office.robin.sign_in()
    wait_for_registry(office, PEOPLE // 4)
    return PEOPLE - 1


def printed_pages(robin):
    return len(re.findall(rb"/Type /Page\b", base64.b64decode(robin.command("Page.printToPDF")["data"])))


def print_the_figures(office, robin, listed):
    robin.press("More")
    robin.press("Figures for the board")
    robin.picture("figures")
    words = robin.driver.execute_script(IN_SIGHT)[1]
    print(f"{len(words)} words are in sight on the figures")
    assert len(words) <= 300, " ".join(words)
    assert printed_pages(robin) == 1
    sees(office.get("/figures"), f"Endorsement in {office.year}", f"On the registry on December 31 {listed} ",
         f"Going into the next year {PEOPLE // 4} ")
    figures_of(office.robin, f"/staff/{ASSOCIATION}/figures")
    robin.press("What the figures mean")
    robin.picture("figures-explained")
    robin.press("Endorsement in")


def print_a_list(robin, listed):
    def on_paper():
        robin.command("Emulation.setEmulatedMedia", media="print")
        text = robin.text()
        robin.command("Emulation.setEmulatedMedia", media="")
        return len(re.findall("Avery Zz|Casey Mockup", text)), "only a part" in text

    robin.press("On the registry on December 31")
    assert on_paper() == (50, True) and "only a part" not in robin.text()
    robin.press("Show all")
    assert on_paper() == (listed, False)
    assert printed_pages(robin) <= 3, "on paper, a person is one row of a table"


def main():
    with open_office() as office, Browser(skip) as browser:
        listed = live_a_season(office)
        for robin in visitors("a coordinator reports to the board", browser=browser):
            robin.open(office.robin.link())
            robin.press("Sign in")
            print_the_figures(office, robin, listed)
            print_a_list(robin, listed)
        for path, count in ("/people?", PEOPLE), ("/renewals?list=endorsed&", PEOPLE // 4):
            assert office.get(path + "page=all").html.count('<th scope="row">') == count, path
        assert "/people/" in office.search("casey").path
        sees(office.search("Avery"), "54 people found")
        sees(office.person("Casey Mockup").follow("Bring back").submit("Bring back", reason="She was abroad."))
        sees(office.get("/figures"), f"On the registry on December 31 {listed} ")


if __name__ == "__main__":
    main()
