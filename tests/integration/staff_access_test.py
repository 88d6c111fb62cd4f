"""The workspace's door by plain HTTP, as it is set up behind a TLS proxy: links, roles, forms, and the Record."""
import concurrent.futures
import contextlib
import csv
import io
import pathlib
import zipfile

from relay import Relay
from system import System, wait_until
from workspace import Member, Workspace

BASE = "/staff/MassAIMH"
ADDRESS = "https://staff.endorse.test"
ODD_NAME = '=Zoë "<b>" O\'Specimen'


def letters(relay, address, subject):
    return [letter for letter in relay.letters() if letter.to == address and subject in letter.subject]


def record(member, base=BASE, query=""):
    return list(csv.DictReader(io.StringIO(member.get(f"{base}/record.csv?{query}").body.decode("utf-8-sig"))))


def invitation(email, **changes):
    return {"name": "Kai Template", "email": email, "role": "auditor", "reason": f"The board chose {email}"} | changes


def check_links(workspace, relay, robin):
    visitor = Member(workspace)
    start = visitor.get(f"{BASE}/record?who=auditor")
    assert start.submit("Send me a link", email="robin").status == 422
    unknown = start.submit("Send me a link", email="no.one@example.org")
    assert start.submit("Send me a link", email=robin.email.upper()).html == unknown.html
    link = wait_until("the link", lambda: letters(relay, robin.email, "Your link"))[0].entry
    assert link.startswith(f"{ADDRESS}/staff/enter/") and not relay.accepted("no.one@example.org")
    assert Member(workspace).get(link).status == 200, "a mail scanner does not use it up"
    entered = visitor.request("POST", link, follow=False)
    assert entered.headers["Location"] == f"{BASE}/record?who=auditor"
    assert all(word in entered.headers["Set-Cookie"] for word in ("__Host-", "Secure", "HttpOnly", "SameSite"))
    assert Member(workspace).request("POST", link).status == Member(workspace).get(link[:-4]).status == 410
    visitor.get(link).submit("Send me a new link")
    wait_until("a second link", lambda: len(letters(relay, robin.email, "Your link")) == 2)
    cookies = dict(visitor.cookies)
    assert "You are signed out" in visitor.get("/staff/account").submit("Sign out").text
    visitor.cookies = cookies
    assert visitor.get(f"{BASE}/today").path == "/staff"


def check_nothing(workspace, robin):
    pages = [robin.get(path) for path in ("/staff/VAIMH/today", "/staff/Nowhere/today", "/staff/ops/record", "/staff/A/more",
                                          f"{BASE}/nothing", f"{BASE}/applications/none", f"{BASE}/staff/a%20b/c", "/other")]
    pages.append(robin.post("/staff/VAIMH/staff/invite", **invitation("a@example.org")))
    for role, association in (("reviewer", "MassAIMH"), ("operations", None), ("auditor", "VAIMH")):
        pages.append(workspace.add(role, association).get(f"{BASE}/record"))
    assert {(page.status, page.html) for page in pages} == {(404, pages[0].html)}, pages


def check_kept_input(robin):
    page = robin.get(f"{BASE}/staff/invite").submit("Send the invitation", **invitation("kai", name=ODD_NAME, reason="é" * 103))
    kept = page.fields("Send the invitation")
    assert page.status == 422 and "by 3 characters" in page.text and 'href="#email"' in page.html, page
    assert (kept["name"], kept["role"]) == ([ODD_NAME], ["auditor"]), kept
    assert "your own roles" in page.submit("Send the invitation", **invitation(robin.email)).text


def check_twice(system, relay, robin):
    form = robin.get(f"{BASE}/staff/invite")

    def send(_=None):
        return form.submit("Send the invitation", **invitation("twice@example.org", name=ODD_NAME))

    with concurrent.futures.ThreadPoolExecutor() as pool:
        assert {page.status for page in pool.map(send, range(3))} == {200}
    assert "already sent" in send().text
    system.kill("staff.0")
    wait_until("the restart", lambda: system.log("staff.0").count('"READY"') == 2)
    assert send().status == 200
    system.wait_quiet()
    wait_until("the invitation", lambda: letters(relay, "twice@example.org", "invited"))
    wait_until("the news", lambda: any(ODD_NAME in letter.text for letter in letters(relay, robin.email, "new role")))
    assert len(relay.accepted("twice@example.org")) == 1
    assert [row["About"] for row in record(robin, query="word=twice")] == ["'" + ODD_NAME]
    assert ODD_NAME in robin.get(f"{BASE}/record").text
    with zipfile.ZipFile(io.BytesIO(robin.get(f"{BASE}/record.xlsx").body)) as sheet:
        assert b"<f>" not in sheet.read("xl/worksheets/sheet1.xml")


def check_foreign_forms(robin, lee):
    path, fields = f"{BASE}/staff/invite", invitation("foreign@example.org")
    own, other = (member.get(path).fields("Send the invitation") | fields for member in (robin, lee))
    for page in robin.send(path, fields), robin.send(path, other), robin.send(path, own, headers={"Sec-Fetch-Site": "cross-site"}):
        assert page.status == 403 and not any("again" in button.text for button in page.all("button")), page
    assert "foreign@" not in robin.get(f"{BASE}/staff").text


def check_ended_session(robin):
    form = robin.get(f"{BASE}/staff/invite")
    robin.get("/staff/account").submit("Sign out")
    page = form.submit("Send the invitation", **invitation("late@example.org"))
    assert page.status == 401 and "The board chose late@" in page.text, page
    robin.sign_in()
    assert "late@example.org" in page.submit("Send it again").text


def check_colleague(workspace, robin, lee):
    ash = workspace.add("reviewer", "MassAIMH", name="Ash Prototype")
    form = robin.get(f"{BASE}/staff").follow("the role of Ash Prototype")
    lee.post(f"{BASE}/staff/invite", **invitation(ash.email))
    page = form.submit("Save the change", role="none", reason="Moved away")
    assert page.status == 422 and "Lee Mockup made a change" in page.text and "role of auditor" in page.text, page
    assert ash.get("/staff/account").path == "/staff/account"
    assert "no longer has the role of reviewer" in page.submit("Save the change").text
    assert ash.get("/staff/account").path == "/staff"
    ash.sign_in()
    assert ash.post(f"{BASE}/staff/invite", **invitation("b@example.org")).status == 404
    assert ("Ash Prototype", f"Looked at {BASE}/today") in [(row["Who"], row["Did what"]) for row in record(robin)]
    for _ in range(140):
        ash.get(f"{BASE}/more")
    assert len(record(robin, query="word=more")) == 140
    assert robin.get(f"{BASE}/record?word=more").follow("Next").follow("Next").text.count("Looked at") == 40


def check_operations(workspace, lee):
    sam = workspace.add("operations", name="Sam Placeholder")
    first = invitation("first@example.org", role="coordinator")
    assert "already has a coordinator" in sam.post("/staff/ops/staff/invite", **first, association="MassAIMH").text
    assert "Colorado" in sam.post("/staff/ops/staff/invite", **first, association="CoAIMH").text
    workspace.system.doors.ctl("staff", "end", lee.email, "--reason", "Retired in June")
    assert lee.get(f"{BASE}/today").path == "/staff" and workspace.system.doors.run("staff", "link", lee.email) == 1
    workspace.system.doors.ctl("policy", "reload")
    workspace.system.wait_quiet()
    rows = record(sam, "/staff/ops")
    assert {row["Why"] for row in rows} == {"", "Kept by the association", first["reason"]}
    assert ("In the terminal", "Reloaded the policies") in [(row["Role"], row["Did what"]) for row in rows]
    assert not record(sam, "/staff/ops", "word=moved"), "a search does not give a reason away"
    assert {"Moved away", "Retired in June"} < {row["Why"] for row in record(workspace.add("auditor"), "/staff/ops")}


def check_store(system, robin):
    for folder in ("redis", "log", "audit"):
        for path in filter(pathlib.Path.is_file, pathlib.Path(system.state, folder).rglob("*")):
            assert not any(word in path.read_bytes() for word in (b"Prototype", b"@example.org", b"Moved away")), path
    assert "not whole" not in robin.get(f"{BASE}/record?word=board").text
    system.redis("XDEL", system.redis("KEYS", "*:x:l:deeds:MassAIMH"), "5-0")
    assert "This begins on or after" in robin.get(f"{BASE}/record?word=board").text


def main(relay):
    with System("--workers", "intake=2", settings=relay.settings() + f'staff_url = "{ADDRESS}"\n') as system:
        workspace = Workspace(system)
        robin, lee = workspace.add("coordinator", "MassAIMH"), workspace.add("coordinator", "MassAIMH", name="Lee Mockup")
        today = "/staff/MassAIMH/today"
        assert "First steps" in robin.get(today).text and "First steps" not in workspace.add("auditor", "MassAIMH").get(today).text
        check_links(workspace, relay, robin)
        check_nothing(workspace, robin)
        check_kept_input(robin)
        check_twice(system, relay, robin)
        check_foreign_forms(robin, lee)
        check_ended_session(robin)
        check_colleague(workspace, robin, lee)
        check_operations(workspace, lee)
        check_store(system, robin)


if __name__ == "__main__":
    with contextlib.closing(Relay()) as running:
        main(running)
