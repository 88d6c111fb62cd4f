#!/usr/bin/python3
"""An operator looks into cases, changes rules, and keeps people, staff, and imports in order, all with endorsectl."""
import functools
import json
import os
import pathlib
import shutil

from portals import HttpPortal
from recorder import FIRST_DAY, Recorder
from story import application, play
from system import ROOT, System

HOME = "--association MassAIMH"
BASE = "/staff/MassAIMH"
HOUR, RESTORED = 3_600_000, 2_056_716_000_000  # two hours before the story begins
STORIES = {1: "deferral", 2: "early-submission", 3: "decline", 4: "little-information", 6: "withdrawal", 8: "unfinished"}


def write(name, text):
    pathlib.Path(name).parent.mkdir(exist_ok=True)
    pathlib.Path(name).write_text(text, encoding="utf-8")


def publish(golden, portal, events):
    """One at a time, so that the programs' own messages come between them in the same order."""
    for event in events:
        assert HttpPortal(golden.system, portal).post(event).status in (200, 202), event
        golden.settle()


def applications(golden):
    golden.type("applications list\napplications figures\nstaff list\nimport list\npeople mixed")
    doors, answered = golden.system.doors, set()
    doors.publish = functools.partial(publish, golden)
    golden.system.add_portal("college", "MassAIMH", "VAIMH")
    cases = [application(number, "college", story, *("VAIMH", "US-VA") * (number == 6)) for number, story in STORIES.items()]
    cases[0].raters[2].remark = "They hurry a visit now and then."
    play.publish_opening(doors, cases)
    play.answer_mails(doors, cases, answered)
    golden.type("~show MassAIMH-0004\nratings show MassAIMH-0004 3")
    doors.publish("college", [event for case in cases for event in case.repairs()])
    golden.type("+ratings link MassAIMH-0003 4 --reason 'Their email is down'")
    play.answer_mails(doors, cases, answered)
    golden.settle()
    play.publish_endings(doors, cases)
    golden.skip_letters()
    golden.type("""+applications list
        +applications figures
        applications list --association vaimh
        applications list --status endorsed
        applications list --discipline none
        applications list --sector space
        applications figures --status lost
        ratings show MassAIMH-0001 3
        +ratings show MassAIMH-0003 3
        ratings show MassAIMH-0003 12
        ratings show MassAIMH-0003 13
        ratings show MassAIMH-0003 0
        ratings show nobody
        ratings link MassAIMH-0003 1 --reason Again
        ratings link MassAIMH-0003 1
        +confirm MassAIMH-0008
        confirm nobody
        confirm 'no id'
        ~show intake/application/MassAIMH-0002
        ~show MassAIMH~p-0003
        show nobody
        show no-one
        show 'no id'
        decision explain MassAIMH-0001
        decision explain application/MassAIMH-0002
        +decision explain MassAIMH-0001 1
        decision explain MassAIMH~p-0003
        decision explain MassAIMH-0001 999
        decision explain MassAIMH-0001 0
        decision explain MassAIMH-0001 1st
        decision explain person/p-0001
        decision explain no-one
        decision explain MassAIMH-0001 --policy nowhere""")


def rules(golden):
    shipped = pathlib.Path("rules/MassAIMH.conf").read_text(encoding="utf-8")
    write("strict/MassAIMH.conf", shipped + 'edition "2030-01-01" {\n  category "FS" { rsc_hours = 28.5 }\n  category "FRS" { rsc_hours = 28.5 }\n}\n')
    write("dear/MassAIMH.conf", shipped + 'edition "2031-01-01" {\n  category "every" { renewal_fee = 5 }\n}\nedition "2032-01-01" { reviewers = 3 rating_valid_days = 400 }\n')
    write("wrong/MassAIMH.conf", shipped + 'edition "2030-01-01" { reviewer = 1 }\n')
    shutil.copytree("rules", "wide")
    write("wide/network.conf", pathlib.Path("rules/network.conf").read_text(encoding="utf-8") + 'edition "2036-01-01" { reviewers = 3 rating_link_days = 70 }\n')
    golden.type("""policy new New --like Nowhere --policy dear
        policy new New --policy dear
        policy check
        +policy check strict/MassAIMH.conf --strict
        policy check strict
        policy check dear/New.conf --strict
        +policy check wrong
        policy check nowhere
        policy show MassAIMH --on 2030-01-01 --category FS --policy strict
        +policy show MassAIMH --on 2029-12-31 --category FS --policy strict
        policy show MassAIMH --on soon
        policy show MassAIMH --category XX
        policy show Atlantis --on 2030-01-01
        +policy diff rules strict
        policy diff rules dear
        policy diff dear strict
        policy diff rules wide
        policy diff rules rules
        policy diff rules wrong
        policy diff MassAIMH --from 2026-12-31 --to 2027-01-01
        policy diff MassAIMH --to soon
        policy diff MassAIMH
        policy dry-run --policy strict
        +policy dry-run --policy dear
        +policy dry-run --policy strict --association VAIMH
        policy dry-run --policy strict --association Atlantis
        policy dry-run --policy wrong
        policy dry-run --policy nowhere
        policy dry-run
        decision explain MassAIMH-0001 31 --policy strict
        decision explain MassAIMH-0001 31 --policy strict --json""")
    shutil.copy("wrong/MassAIMH.conf", "rules")
    golden.type("policy reload")
    write("rules/MassAIMH.conf", shipped)
    golden.type("+policy reload")


def people(golden):
    golden.system.add_portal("other", "VAIMH")
    golden.type(f"""people mixed --json
        people confirm p-0002 --reason Asked
        people confirm p-0002 --portal other
        people confirm person/p-0002 --portal other --reason Asked
        people separate p-0002 --portal other --reason 'Asked again'
        people separate nobody --association VAIMH --reason Asked
        people mixed
        people find Sample {HOME}
        +people find applicant2@home.example {HOME}
        people find Nobody {HOME}
        people find '' {HOME}
        people find Sample --association Atlantis
        people find Sample
        people export p-0008 {HOME}
        people export p-0006 {HOME}
        +people erase p-0002 {HOME}
        people erase p-0002 {HOME} --yes
        people erase 'no id' {HOME}
        people erase p-0002 {HOME} --reason 'They asked' --yes
        people erasures {HOME}
        people keep p-0002 {HOME}
        people keep p-0002 {HOME}
        people erasures {HOME}""")


def staff(golden):
    golden.type(f"""staff add kai@office.example --name 'Casey Specimen 2' --role reviewer {HOME} --reason Elected
        staff add kai@office.example --name 'Casey Specimen 2' --role advisor {HOME} --person p-0006 --no-email
        +staff add sol@office.example --name 'Sol Sample' --role operations --no-email
        staff add kai@office.example --name Kai --role king
        staff add kai --name Kai --role operations
        staff add kai@office.example --name Kai --role advisor {HOME} --person 'no id'
        staff list
        +staff list {HOME}
        staff link kai@office.example --reason 'No email came'
        staff link lee@office.example
        +staff records kai@office.example
        staff records sol@office.example
        staff records lee@office.example
        staff tie kai@office.example --person p-0002
        staff tie kai@office.example --person 'no id'
        staff tie lee@office.example --person p-0002
        staff untie kai@office.example --person p-0006
        staff untie kai@office.example --person p-0006 --reason 'A slip'
        staff records kai@office.example
        staff erase kai@office.example --reason Asked
        staff end kai@office.example
        staff end kai@office.example --role advisor --reason Busy --by 'Kim Sample, who stands in for Sam today.'
        staff list --by 'Kim Sample, who stands in for Sam tonight'
        staff end kai@office.example --association VAIMH --reason Left
        staff end kai@office.example --reason Left
        staff erase kai@office.example
        staff erase kai@office.example --reason Asked
        staff erase kai@office.example --undo
        staff list""")


def imports(golden):
    write("endorsed.csv", "Name,Email,Endorsement,Endorsed on,Renewed through,Shoe size\n"
          "Ana Sample,ana@home.example,IFS,2030-05-01,2035-12-31,7\nBo Sample,bo@home.example,ECFA,3/4/2031,2035-12-31,8\n"
          "Cy Sample,cy@home.example,Wizard,2031-01-01,2035-12-31,9\nDi Sample,di@home.example,Wizard,2031-01-01,2035-12-31,9\n"
          "Gray Fixture 6,applicant6@home.example,IFA,2031-01-01,2035-12-31,9\n")
    write("memberships.csv", "Name,Email,Member through\nAna Sample,ana@home.example,2036-06-30\nNo One,no@home.example,2036-06-30\n")
    write("payments.csv", "Name,Email,Amount,Paid on\nAna Sample,ana@home.example,40.05,2035-03-01\n")
    write("hours.csv", "Name,Email,Kind,Title,Hours,Date\nAna Sample,ana@home.example,Training,Watching first,2.5,2035-03-01\n")
    answered = f"import endorsed endorsed.csv {HOME} --dates day-first --read Wizard=IFA --leave-out 5 --person 6=p-0006"
    golden.type(f"""+import endorsed endorsed.csv {HOME}
        import endorsed endorsed.csv --association Atlantis
        import endorsed absent.csv {HOME}
        import hours hours.csv {HOME} --dates sideways
        import hours hours.csv
        {answered} --dry-run
        {answered}""")
    for wrong in ("ages old", "passed twice", "shared-address three", "renewed-until soon"):
        golden.type(f"import endorsed endorsed.csv {HOME} --{wrong}")
    for kind in ("memberships", "payments", "hours"):
        command = f"import {kind} {kind}.csv {HOME}" + " --read 'which-renewal/paid in 2035-03, due 2035-12-31=import'" * (kind == "payments")
        golden.type(f"{command} --dry-run --json\n{command}")
    first, *others = [row["import"] for row in golden.system.doors.ctl("import", "list")]
    golden.type(f"""+import list
        import release {others[0]}
        import release nothing
        import release {first}
        import undo {others[-1]}
        import undo {others[-1]} --reason 'The wrong year'
        import undo {others[-1]} --reason Again
        import list
        import undo {first} --reason 'The wrong list'
        import list
        import undo {others[1]} --reason 'The wrong list'
        import undo {first} --reason 'The wrong list'
        import release {first}""")


def the_record(golden):
    robin = golden.member("coordinator", "MassAIMH")
    for query in ("", "?word=wrong&days=1", "?who=coordinator", "?about=person/p-0002", ".csv?word=asked", "?word=unheard"):
        robin.get("/staff/MassAIMH/record" + query)
    golden.member("operations").get("/staff/ops/record?days=7")


def staff_read_the_rules(golden):
    robin, path = golden.member("coordinator", "MassAIMH", "Rae Example"), pathlib.Path("rules/MassAIMH.conf")
    shipped = path.read_text(encoding="utf-8")
    for page in ("", "/rules", "/fees", "/own-pages", "/privacy/es"):
        robin.get(f"{BASE}/more{page}")
    shutil.copy("strict/MassAIMH.conf", path)
    robin.get(f"{BASE}/more/rules")
    golden.type("policy reload\ndecision explain MassAIMH-0001 31")
    # This fee is not exact as a binary fraction.
    edition = 'edition "2035-01-01" { category "every" { renewal_fee = 19.99 } }\n'
    for ratings, files in ((24, 0), (24, 24), (0, 24)):
        write(path, shipped.replace("{\n", f"{{\n  keep_ratings_months = {ratings}\n  keep_files_months = {files}\n", 1) + edition)
        golden.type("policy reload")
        robin.get(f"{BASE}/more/rules")
    write(path, shipped)
    golden.type("policy reload")


def a_restore_is_announced(golden):
    """Only the last step of a restore, which needs no backup."""
    def announce(at, acts, is_listed, **more):
        acts = [{"wall_ms": at - HOUR} | act for act in acts]
        parts = [{"restored_ms": at, "part": 1 + n // 50, "acts": acts[n:n + 50]} for n in range(0, len(acts), 50)]
        notices = {"MassAIMH": {"parts": parts, "is_listed": is_listed}, "ops": {"is_listed": is_listed}}
        golden.type("backup announce", json.dumps({"restored_ms": at, "since_ms": at - 2 * HOUR, "notices": notices} | more))
        return f"/restores/{at}"

    robin, auditor, registrar, stand_in = (golden.member(role, "MassAIMH", f"{name} Example") for name, role in (
        ("Noor", "coordinator"), ("Ash", "auditor"), ("Remy", "registrar"), ("Sky", "stand-in")))
    sam = golden.member("operations", name="Sam Example")
    golden.type(f"people erase p-0002 {HOME} --reason Asked --yes\nstaff erase kai@office.example --reason Asked")
    golden.skip_letters()
    path = announce(RESTORED - 24 * HOUR, [
        {"actor": "self", "what": "Signed", "about": "application/MassAIMH-0008"},
        {"actor": "rater", "what": "Sent a rating", "about": "application/MassAIMH-0003"},
        {"actor": "operator/sam", "what": "Made a copy", "about": "person/p-0001"},
        {"role": 2, "what": "Voted", "about": "application/MassAIMH-0001"},
        {"actor": "self", "what": "Registered", "about": "application/lost", "person": "p-0001"},
        {"role": 1, "what": "Entered a payment", "about": "person/lost"}], True, drops=True, last_kept={"other": 0},
        resend_since_ms=RESTORED - 27 * HOUR)
    golden.type(f"people erasures {HOME}\n+outcomes --portal other")
    robin.unseen.get(BASE + path).submit("Mark as done")
    auditor.get(BASE + path), stand_in.get(BASE + path), sam.get("/staff/ops" + path)
    registrar.get(BASE + path).submit("Mark as done").submit("Undo")
    robin.get(BASE + path), robin.unseen.post(f"{BASE}{path}/undo"), robin.get(BASE + path)
    robin.get(f"{BASE}/restores/1"), robin.post(f"{BASE}/restores/1/done")
    golden.end_step()
    path = announce(RESTORED, [{"actor": "operator/sam", "what": f"Act {n + 1}"} for n in range(51)], False, replaces=True)
    robin.get(BASE + path), robin.get(f"{BASE}{path}?page=2"), sam.get("/staff/ops" + path)
    robin.get(f"{BASE}/record?word=restore")
    golden.type("backup announce", "{")
    for order in ({"erasures": ["nobody", "no id"]}, {"erasures": [1]}, {"erasures": ["nobody/MassAIMH"]}, {"last_kept": {"far": 0}, "restored_ms": 1},
                  {"endings": [{"kind": "portal", "id": "no id"}]}, {"endings": [{"kind": "portal", "id": "other", "data": {"shoe": 7}}]},
                  {"endings": [{"kind": kind, "id": "other", "data": {"reason": "Left"} if kind == "portal" else {}}
                               for kind in ("portal", "operator", "reader", "weather")]}):
        golden.type("backup announce", json.dumps(order))


def score_files(golden):
    header = "essay_id,essay_set,rater1_domain1,rater2_domain1,rater3_domain1\n"
    write("thirds.csv", header + "1,3,1,,\n2,3,0,3,\n3,3,0,3,2\n4,3,1,1,2\n")
    write("single.csv", header + "1,3,1,,\n")
    write("none.json", '{"seed": "s", "reviewers": [{"id": "r", "capacity": 1}], "exams": []}')
    write("pair.conf", pathlib.Path(ROOT, "deploy/exam/rules/asap-3.conf").read_text(encoding="utf-8").replace('"wait"', '"pair"'))
    golden.type("+exam adjudicate --rules pair.conf --scores thirds.csv\nexam stats --scores single.csv\n+exam assign --problem none.json")
    for count in (29, 30):
        write(f"{count}.csv", header + "".join(f"{n + 1},3,{n % 4},{n % 4 - (n % 8 == 3)},\n" for n in range(count)))
        write("crossed.csv", "essay,rater_1,rater_2,rater_3\n" + "".join(f"{n + 1},{n % 4},{n % 4 + n % 2},{n % 4 + n % 3}\n" for n in range(count)))
        golden.type(f"exam stats --scores {count}.csv\nexam stats --scores crossed.csv --text")


def main():
    system = System()
    os.chdir(system.state)
    for name in ("network", "MassAIMH", "VAIMH"):
        write(f"rules/{name}.conf", pathlib.Path(ROOT, f"deploy/policy/{name}.conf").read_text(encoding="utf-8"))
    system.settings = f'sandbox = true\npolicy_dir = "{system.state}/rules"\n'
    with system, Recorder(system, "terminal") as golden:
        golden.mask(r"(?<=MassAIMH-)[0-9a-f]{8}\b", "<import>")
        golden.mask(r'(?<=\.conf:)\d+|(?<="line": )\d+|\b\d+\.\d+\.\d+\b(?!\.\d|:)(?<!0\.0\.1)', "N")
        golden.mask(r'"people": \["(e-\w+|p-0006)(", "(e-\w+|p-0006)){3}"', '"people": [<four>')
        # These include the lines of programs that work at their own pace.
        golden.mask(r'(?<=Journal lines read: )\d{3}|(?<="lines": )\d{3}', "<hundreds>")
        golden.go_to(FIRST_DAY)
        for scene in (applications, rules, people, staff, imports, the_record, staff_read_the_rules, a_restore_is_announced, score_files):
            golden.play(scene, golden)


if __name__ == "__main__":
    main()
