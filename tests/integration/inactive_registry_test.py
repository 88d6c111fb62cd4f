#!/usr/bin/python3
"""MassAIMH's inactive registry on what release 0.3 stored: off until a coordinator confirms, then whole, with
nothing that tells a lapse from a sanction, and off again on request."""
import json
import lzma
import pathlib
import re
import sys
import tempfile

from portals import HttpPortal, cloud_event, fetch
from renewal_office import HEADINGS, as_csv, sees
from system import ROOT, System, wait_until
from workspace import Workspace

KEPT = pathlib.Path(ROOT, "tests", "released")
sys.dont_write_bytecode = True
sys.path.insert(0, str(KEPT))
from unpack import unpack  # noqa: E402

EXPECTED = json.loads(lzma.decompress((KEPT / "expected-8aa86a1.json.xz").read_bytes()))
BASE, WAITS = "/staff/MassAIMH", "The inactive registry waits for your decision"
LAPSED = "Lane Template"


def entries(system, query="status=inactive"):
    return fetch(f"{system.http}/v1/registry/MassAIMH?limit=1000&{query}").json["entries"]


def html(system, path):
    return fetch(system.http + path).body.decode()


def outline(page, name):
    """A page without what belongs to any entry: name, category, number, links, QR code, and the time of viewing."""
    page = re.sub(r'<path d="[^"]*"|[0-9a-f]{32}|[0-9A-F]{4}(-[0-9A-F]{4}){2}|As of [^<]*', "", page.replace(name, ""))
    return re.sub(r"(Infant|Early Childhood) [^<\"]*", "", page)


def let_someone_lapse(system, robin):
    """That release left a sanction at MassAIMH, but no lapse."""
    rows = as_csv(HEADINGS, [LAPSED, "lane@home.example", "IFA", "2019-05-20", str(system.doors.today())])
    trial = robin.get(BASE + "/import").submit("Start the trial run", kind="endorsed", file=("list.csv", rows))
    trial.submit("Import").follow("Release").submit("Release the import")
    system.doors.ctl("clock", "advance", "32d")
    robin.sign_in()


def check_off_at_first(system, robin):
    assert entries(system) == [] and entries(system, "status=all") == entries(system, "")
    assert "Inactive registry" not in html(system, "/registry/MassAIMH")
    page = sees(sees(robin.get(BASE + "/today"), WAITS).follow("See the names"), "Not public")
    links = [link for link in page.all("a") if "/people/" in link.attributes["href"]]
    assert entries(system) == [], "looking is no confirmation"
    return page, {link.attributes["href"].rpartition("/")[2]: link.text for link in links}


def check_only_its_coordinators_confirm(system, workspace):
    auditor, other = workspace.add("auditor", "MassAIMH"), workspace.add("coordinator", "VAIMH")
    assert not sees(auditor.get(BASE + "/inactive-registry"), "Not public").all("button")[1:]
    sees(other.get(BASE + "/inactive-registry"), status=404)
    assert WAITS not in other.get("/staff/VAIMH/today").text
    sees(other.post("/staff/VAIMH/inactive-registry", list="show"), "rules have no inactive registry")
    assert fetch(system.http + "/v1/registry/VAIMH?status=inactive").status == 400


def check_all_look_alike(system, robin, names):
    sees(robin.get(BASE + "/people/p-0102"), "A sanction was recorded")
    assert "p-0102" in names and any("Lapsed since" in robin.get(f"{BASE}/people/{person}").text for person in names)
    wait_until("the whole list", lambda: {entry["name"] for entry in entries(system)} == set(names.values()))
    for entry in entries(system):
        assert entry.keys() == {"name", "category", "abbreviation", "label", "ageLine", "status"}, entry
    assert not {entry["name"] for entry in entries(system, "")} & set(names.values())
    listed = html(system, "/registry/MassAIMH?status=inactive")
    paths = {name: path for path, name in re.findall(r'href="(/registry/MassAIMH/entry/\w+)"[^>]*>([^<]*)', listed)}
    assert len(paths) == len(set(names.values())) and "since" not in listed.lower()
    for address in "{}", "/check?credential={}":
        pages = {outline(html(system, address.format(path)), name) for name, path in paths.items()}
        assert len(pages) == 1 and "This endorsement is inactive." in pages.pop(), address
    return paths


def check_the_dead_are_not_listed(system, workspace, names):
    person = next(person for person, name in names.items() if name == LAPSED)
    system.add_portal("both", "MassAIMH", "VAIMH")
    HttpPortal(system, "both").post(cloud_event("member", "membership.verified", f"person/{person}", association="VAIMH", untilOn="2030-12-31"))
    other, url = workspace.add("coordinator", "VAIMH"), f"/staff/VAIMH/people/{person}"
    died = sees(other.get(url + "/death").submit("Record", on=str(system.doors.today()), reason="Their family called."), "no emails")
    wait_until("the name to go", lambda: LAPSED not in html(system, "/registry/MassAIMH?status=inactive"))
    sees(died.follow("Undo the record").submit("Undo", reason="A namesake."))
    wait_until("the name to be back", lambda: LAPSED in html(system, "/registry/MassAIMH?status=inactive"))


def check_nobody_hides_their_own_name(system, workspace):
    listed = workspace.add("coordinator", "MassAIMH", name="Sam Listed", person="p-0102")
    sees(listed.post(BASE + "/inactive-registry", list="hide"), "ask another coordinator", status=422)
    assert entries(system)


def check_erased_never_appear(system, names):
    person = "p-0102"
    portals = [HttpPortal(system, name, token) for name, token in EXPECTED["issued"]["tokens"].items()]
    keeper = next(portal for portal in portals if portal.get(f"/v1/people/{person}").status == 200)
    assert keeper.post(cloud_event("erase", "person.erasure.requested", f"person/{person}", requestedOn=str(system.doors.today()))).status < 300
    wait_until("the name to go", lambda: names[person] not in html(system, "/registry/MassAIMH?status=inactive"))


def main():
    with tempfile.TemporaryDirectory(prefix="endorse-inactive-") as name:
        pathlib.Path(name).chmod(0o711)
        with System(state=str(unpack("8aa86a1", pathlib.Path(name, "state"), EXPECTED["stored_ms"]))) as system:
            workspace = Workspace(system)
            robin = workspace.add("coordinator", "MassAIMH")
            let_someone_lapse(system, robin)
            page, names = check_off_at_first(system, robin)
            check_only_its_coordinators_confirm(system, workspace)
            page = sees(page.submit("Make it public"), "The inactive registry is public")
            assert WAITS not in robin.get(BASE + "/today").text
            paths = check_all_look_alike(system, robin, names)
            check_the_dead_are_not_listed(system, workspace, names)
            check_nobody_hides_their_own_name(system, workspace)
            check_erased_never_appear(system, names)
            sees(page.submit("Turn it off"), "The inactive registry is off")
            wait_until("the list to close", lambda: entries(system) == [])
            assert "No longer on the registry." in html(system, paths[LAPSED]), "a saved link gives no date"
            sees(robin.get(BASE + "/record"), "Made the inactive registry public", "Turned the inactive registry off")


if __name__ == "__main__":
    main()
