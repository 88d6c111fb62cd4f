#!/usr/bin/python3
"""Exams without the workspace: operators in the terminal, a redactor and readers at the desk, and statistics from files."""
import json
import os
import pathlib
import re
import shlex
import shutil

from exam_installation import ASSOCIATION, PORTAL, TELLING, Examiner
from system import ROOT, wait_until
from golden_exams import GoldenExams


def operators(exams):
    public = exams.seen.type("operators key own.key").strip()
    exams.seen.type(f"""operators key own.key
        operators key spare.key --json
        operators add ida --role auditor,operations --public {public} --as ann
        operators add joe --role auditor --public abcd --as ann
        operators add joe --role king --as ann
        operators add joe --role auditor --first
        operators add joe --role auditor --as rob
        operators add joe --role auditor --as ann --key spare.key
        operators add joe --role auditor --as nobody
        operators add joe --role auditor
        operators add joe --as ann
        operators add joe --role auditor --as ann
        operators revoke joe --as ann
        operators revoke joe --reason Left --as ann
        operators revoke nobody --reason Left --as ann
        exam list
        exam workload
        exam seed
        exam stats
        exam redact
        exam addresses""")


def a_redactor_in_the_terminal(exams):
    exams.sit(exams.cases[0], TELLING)
    handle = wait_until("a doubt", lambda: exams.doors.ctl("exam", "redact", "list"))[0]["handle"]
    exams.seen.type(f"""+exam redact
        exam redact show {handle} --as ann
        exam redact show nothing --as rob""")
    last = len(json.loads(exams.seen.type(f"+exam redact show {handle} --as rob"))["spans"])
    for options in ("--accept 0", f"--accept {last + 1}", "--accept 1st", "--add here", "--add vignette-1:5-9999", "--add vignette-9:1-2",
                    f"--accept 1,2,{last} --add vignette-2:4-12:[PERSON] --add vignette-2:0-4", ""):
        exams.seen.type(f"exam redact check {handle} {options} --as rob")
    return exams.sealed()


def offer_to(exams, reader):
    desk = exams.at_desk(reader)
    return desk.get(re.search(r"/seat/\w+", desk.awaits("/", "Waiting for your answer").html)[0])


def sheet(*points):
    return {f"score:trait{number}": each for number, each in enumerate(points, 1)}


def readers_step_back(exams):
    one, other = (offer_to(exams, reader) for reader in (exams.newcomer(), exams.newcomer()))
    one.submit("Decline")
    one.submit("Decline", reason="time")
    one.submit("Accept")
    paper = offer_to(exams, exams.newcomer()).submit("Accept")
    paper.submit("Step back")
    paper.submit("Step back", reason="family")
    desk = paper.member
    for path in (paper.path, paper.path + "/print", other.path, "/seat/nothing", "/check/nothing", "/enter/nothing"):
        desk.get(path)
    desk.get("/").submit("Sign out")
    desk.get(exams.links(exams.readers[-1])[0])
    for address in ("nowhere", "no-one@home.example"):
        desk.get("/").submit("Send me", email=address)
    return other


def a_reader_reports_a_detail(exams, offer, handle):
    paper = offer.submit("Accept")
    paper.submit("Report it")
    paper.submit("Report it", prompt="vignette-1")
    exams.seen.type(f"exam show {handle}\nexam redact show {handle} --as rob")
    desk = exams.seen.visitor(exams.port + 1)
    desk.sign_in(exams.links(exams.redactor(Examiner(20)))[-1])
    form = desk.get(re.search(r"/check/\w+", desk.get("/").html)[0])
    form.submit("See what", words="nowhere")
    form.submit("See what", words="old lighthouse").submit("Send to the readers")
    desk.get(form.path)
    paper.submit("Review and lock", **sheet(4, 4, 4, 4))


def three_readers_differ(exams, offer, handle):
    paper = offer.member.get(offer.path).submit("No, I do not")
    paper = paper.submit("Save the draft", **sheet(1, 1), remarks="Thin.", comment="thinking-unknown", **{"note:trait1": "No child in it."})
    paper.submit("Review and lock", **sheet(1, 1, [], []))
    paper.submit("Review and lock", **sheet(1, 1, 9, "x"))
    paper.follow("Print with the rubric")
    locked = paper.submit("Review and lock", **sheet(1, 1, 1, 1)).submit("Lock my scores")
    locked.submit("Answer")
    locked.submit("Answer", known="suspect").submit("Ask for a correction")
    code = offer.path.rsplit("/", 1)[1]
    exams.seen.type(f"exam correct {code} --decline --rescore --as ann\nexam correct {code} --as rob\nexam correct {code} --as ann")
    offer.member.get(offer.path).submit("Review and lock").submit("Lock my scores")
    for points in (5, 3):
        page = offer_to(exams, exams.newcomer())
        page = page.member.unseen.get(page.path).submit("Accept")
        page.submit("Review and lock", **sheet(*[points] * 4)).submit("Lock my scores").submit("Answer", known="no")


def operators_decide(exams, handle):
    reader, = (row["reader"] for row in exams.doors.ctl("exam", "workload") if not row["given"])
    scores = "trait1=4,trait2=4,trait3=5,trait4="
    exams.seen.type(f"""+exam list
        exam show nothing
        exam pin {handle} nobody --reason Strangers --as ann
        exam pin {handle} {reader} --as ann
        exam pin {handle} {reader} --reason Strangers --as ann
        exam hold {handle} --as ann
        exam hold {handle} --reason Alike --as ann
        exam show {handle}
        exam resume {handle} --reason Chance --as ann""")
    for name in "abc":
        exams.doors.ctl("operators", "add", name, "--role", "coordinator", "--as", "ann")
    for last, members in (("", "a,b,c"), ("4x", "a,b,c"), ("-1", "a,b,c"), (1001, "a,b,c"), (1000, "a,b,c"), (0, "a,b,b"),
                          (4, ",".join("abcdefghi")), (4, "a,b,joe"), (4, "a,b,c")):
        exams.seen.type(f"exam split {handle} {scores}{last} --members {members} --reason Sound --as ann")
    exams.seen.type(f"""+exam show {handle}
        exam unblind view {handle} --as ann
        exam unblind request {handle} --as ann
        exam unblind request {handle} --reason 'A complaint' --as ann
        exam unblind approve {handle} --as ann
        exam unblind approve {handle} --as ida --key own.key
        +exam unblind view {handle} --as ann
        exam unblind view {handle} --as rob
        +exam stats
        exam stats --page running.html""")
    show_file(exams, "running.html")


def readers_change(exams):
    reader, redactor = exams.readers[0].key, Examiner(20).key
    exams.publish(*(exams.cases[0].event("person.address.changed", {"email": f"{key}@new.example"}, f"person/{key}") for key in (reader, redactor)))
    exams.seen.type("~exam addresses\n+~operators")
    for options in ("", "--active maybe", "--capacity 1001", "--capacity 1000", "--active no", "--portal far", f"--portal {PORTAL}", "--confirm-address"):
        exams.seen.type(f"exam reader {reader} {options} --as ann")
    for person in (redactor, redactor, exams.cases[0].person):
        exams.seen.type(f"exam reader {person} --confirm-address --as ann")
    for person in (reader, redactor):
        exams.seen.type(f"people export {person} --association {ASSOCIATION}\npeople erase {person} --association {ASSOCIATION}")
    exams.seen.type("exam addresses\n~operators\n+~exam workload")


def one_thing_is_wrong(exams):
    """There is no paper P, so a command that is well formed gets as far as hearing that."""
    why, twelve = "--reason Why --as ann", ",".join(f"t{n}=1" for n in range(12))
    pathlib.Path("short.key").write_text("abcd\n", encoding="ascii")
    pathlib.Path("empty.key").touch()
    for line in ("pin P R --reason Why", f"pin ! R {why}", f"pin P ! {why}", "split P t=1 --members a --reason Why",
                 "split P t=1 --members a --as ann", f"split P t=1 {why}", f"split ! t=1 --members a {why}",
                 *(f"split P {scores} --members a,b,c {why}" for scores in ("t", "=1", ",", "t=0", twelve, twelve + ",u=1")),
                 *(f"split P t=1 --members {members} {why}" for members in (",".join("abcdefgh"), "a,b,c".ljust(499, ","), "a,b,c".ljust(500, ","))),
                 "correct P", "correct ! --as ann", "correct P --decline --as ann", "correct P --rescore --as ann",
                 "hold P --reason Why", f"hold ! {why}", f"hold P {why}", f"hold P {why} --key short.key", f"hold P {why} --key empty.key",
                 *(f"hold P --reason Why --as {who}" for who in ("!", "x" * 47, "x" * 48, "x" * 49)),
                 "reader R --active no", "reader ! --active no --as ann", "reader R --capacity 0 --as ann", "reader R --capacity 1x --as ann",
                 "unblind view P --as ann --key empty.key", "adjudicate --rules packs/asap-3.conf",
                 "adjudicate --rules packs/asap-3.conf --scores absent.csv", "stats --cut 2", "stats --page running.html --json",
                 "stats --scores traits.csv --page traits.html --json",
                 *(f"stats --scores crossed.csv --text --cut {cut}" for cut in ("''", "2x", -0.5, 0, 1000, 1000.5))):
        exams.seen.ctl("exam", *shlex.split(line))
    roles = "coordinator,redactor,auditor,operations"
    exams.seen.type(f"""operators add ! --role auditor --as ann
        operators add kit --role {roles} --as ann
        operators revoke kit --reason Left
        operators revoke {'x' * 48} {why}
        operators revoke {'x' * 49} {why}""")


def show_file(exams, name):
    """With its tags, because a plot's numbers stand in them."""
    exams.seen.show(name, pathlib.Path(name).read_text(encoding="utf-8").partition("</style>")[2].splitlines())


def files(exams):
    shutil.copytree(f"{ROOT}/deploy/exam/rules", "packs")
    problem = json.loads(pathlib.Path(shutil.copy(f"{ROOT}/deploy/exam/examples/small.json", ".")).read_text(encoding="utf-8"))
    pairs = [(n, 1 if n <= 30 else 3, 1 + n % 3, 1 + (n + n // 7) % 3) for n in range(1, 35)]
    traits = ",".join(f"rater{rater}_trait{trait}" for rater in (1, 2, 3) for trait in range(1, 5))
    for name, text in {
        "pairs.csv": "essay_id,essay_set,rater1_domain1,rater2_domain1,domain1_score\n" + "".join(f"{n},{s},{a},{b},{a}\n" for n, s, a, b in pairs),
        "crossed.csv": "essay,rater_1,rater_2,rater_3,rater_4\n" + "".join(f"{n},{a},{b},{a + n % 2},{b + 1}\n" for n, _, a, b in pairs),
        "traits.csv": f"essay_id,essay_set,rater1_domain1,rater2_domain1,domain1_score,{traits}\n"
                      "1,1,16,16,16,4,4,4,4,4,4,4,4,,,,\n2,1,8,20,18,2,2,2,2,5,5,5,5,4,4,4,4\n3,1,8,20,,2,2,2,2,5,5,5,5,,,,\n"
                      "4,1,8,8,9,2,2,2,2,2,2,2,2,2,2,2,2\n4,1,4,20,,1,1,1,1,5,5,5,5,3,3,3,3\n",
        "short.json": json.dumps(problem | {"demand": 3}),
        "severe.json": json.dumps({"seed": "x", "reviewers": [{"id": f"r{n}", "capacity": 4 + n, "severity": n - 2.5} for n in range(6)],
                                   "exams": [{"id": f"e{n}"} for n in range(12)]}),
    }.items():
        pathlib.Path(name).write_text(text, encoding="utf-8")
    exams.seen.type("""+exam stats --scores pairs.csv
        exam stats --scores traits.csv
        +exam stats --scores crossed.csv --text
        exam stats --scores crossed.csv --text --cut 2.5
        exam stats --scores crossed.csv --cut high
        exam stats --scores small.json
        exam stats --scores pairs.csv --page absent/page.html
        exam stats --text
        +exam adjudicate --rules packs/asap-3.conf --scores pairs.csv
        +exam adjudicate --rules packs/endorsement.conf --scores traits.csv
        exam adjudicate --rules packs/asap-8.conf --scores pairs.csv
        exam adjudicate --rules packs/asap-1.conf --scores crossed.csv
        exam adjudicate --rules absent.conf --scores pairs.csv
        exam adjudicate --scores pairs.csv
        +exam assign --problem small.json
        +exam assign --problem short.json
        +exam assign --problem severe.json""")
    for name in ("pairs", "crossed"):
        exams.seen.type(f"exam stats --scores {name}.csv --page {name}.html")
        show_file(exams, f"{name}.html")
    # Everywhere else, a golden file drops the spaces that line up a table.
    exams.seen.add(*exams.seen.type("exam stats --scores pairs.csv").splitlines())


def main():
    with GoldenExams("desk_and_terminal", readers=0) as exams:
        os.chdir(exams.state)
        exams.seen.mask(r"\d\.\d{7,}", lambda found: f"{float(found[0]):.6f}")
        play = exams.seen.play
        play(files, exams)
        play(operators, exams)
        handle = play(a_redactor_in_the_terminal, exams)
        offer = play(readers_step_back, exams)
        play(a_reader_reports_a_detail, exams, offer, handle)
        play(three_readers_differ, exams, offer, handle)
        play(operators_decide, exams, handle)
        play(readers_change, exams)
        play(one_thing_is_wrong, exams)


if __name__ == "__main__":
    main()
