#!/usr/bin/python3
"""Operations meets portals, undelivered emails, dead letters, and stopped queues, in the terminal and in the workspace."""
import contextlib
import json
import os
import pathlib
import subprocess
import sys
import unittest.mock

from bad_morning import ASSOCIATION, PORTAL, damage, person
from portals import cloud_event, training
from recorder import FIRST_DAY, Recorder
from relay import Relay
from system import ROOT, System, wait_until

OPS, BASE = "/staff/ops", f"/staff/{ASSOCIATION}"
STEADY = ("2 emails could not", "A program crashed", "The journals match", " is in use.", "No webhook keeps failing")  # on Health
MASKS = [(r" Not over yet: \d+\.", ""),
         (r"less than a minute|\b\d+ (minutes?|min|s|percent|incidents?)\b", "<some>"),
         (r"\w+\s\d+,\s(?!2035)20\d\d(,\s\d+:\d\d\s.\.m\.)?|(?!2035)20\d\d-\d\d-\d\d[ T][\d:.]+", "<date>"),  # by the machine's clock
         (r"(Running|record\)) \| \d+ [^[]*|(?<=record\)) \| \d+( \|.*)?$", r"\1 "),  # a queue, as of its last heartbeat
         (r"\[(\d+) (ready|waiting) in \w+\]\(\S+\)", r"\1"),  # Masks run from the last, so the one above knows the row.
         (r"(given up in \w+\]\([\w/-]+\)) \|[^[]*", r"\1 "),  # the rest of such a row
         (r"^ *\d+ s  .*|(?<=Retried emails) The mail server.*|(?<=moved) in \d+ steps?|(?<=\d{13})-\d+$", ""),  # how far something has come
         (r"whsec_[\w+/=]+|(?<=key ) *\S{40}$|(?<=key\": \")\S{40}|(?<!http://)127.0.0.1:\d+", "<drawn>")]


def registration(file, who):
    return cloud_event("registered", "application.registered", f"application/{file}", association=ASSOCIATION, personId=who,
                       category="FA", ageLine="IMH", registeredOn=FIRST_DAY)


def lines(*events):
    return "".join(json.dumps(event) + "\n" for event in events)


def portals_in_the_terminal(golden, sam, relay):
    golden.type(f"""portals add {PORTAL} --associations {ASSOCIATION},VAIMH
        portals add shop --associations VAIMH --id-prefix s- --allow org.endorse.person.,org.endorse.membership. --json
        portals add vendor --associations {ASSOCIATION} --id-prefix v- --public-key {'a' * 40}
        portals add far --associations Atlantis
        portals add far
        portals add shop --public-key {'b' * 40}
        portals add shop --id-prefix shop-
        portals set vendor --vendor yes --readers no
        portals set vendor --ratings yes --json
        portals set vendor --vendor maybe
        portals set vendor --readers maybe
        portals set vendor --ratings maybe
        portals set vendor
        portals set far --vendor no
        +portals show vendor
        portals show far
        portals show 'no id'
        portals rotate shop
        outcomes --portal shop
        outcomes
        publish --portal shop absent.jsonl""")
    name = cloud_event("1", "person.name.changed", "person/shop-1", displayName="Avery Invented")
    for text in ("\ufeff" + lines(name) + " \n", lines(name | {"data": {"displayName": "Another"}}), lines(registration("shop-2", "shop-1")),
                 "{\n" + lines(name | {"data": {"shoe": 7}})):
        golden.type("+publish --portal shop -", text)
    golden.type("""portals revoke shop
        portals revoke shop --reason 'The contract ended'
        portals show shop
        portals add shop --associations VAIMH
        portals set shop --id-prefix none --allow none --associations CoAIMH,VAIMH
        portals show shop
        ~portals""")
    sam.get(f"{OPS}/portals/vendor").follow("End its access").submit("End the portal's access", reason="They closed")


def a_webhook_fails(golden, sam, relay):
    system, answer = golden.system, pathlib.Path("status")

    def lose(status, file):
        answer.write_text(status, encoding="ascii")
        system.doors.publish(PORTAL, person(f"P-{file}"))
        system.doors.publish(PORTAL, [registration(file, f"P-{file}")])
        golden.type(f"portals show {PORTAL}")

    with subprocess.Popen([sys.executable, f"{ROOT}/tests/kit/webhook_server.py", "."], stdout=subprocess.PIPE) as server, \
            contextlib.ExitStack() as stack:
        stack.callback(server.kill)
        address = f"http://127.0.0.1:{int(server.stdout.readline())}/switch"
        form = sam.get(f"{OPS}/portals/{PORTAL}").follow("Add a webhook")
        for url in ("portal.example", address):
            form.submit("Set the webhook's address", url=url, reason="Their team asked")
        lose("410", "A-1")
        wait_until("the courier's heartbeat", lambda: system.metric("endorse_condition", id="webhook-given-up"))
        sam.get(f"{OPS}/portals/{PORTAL}")
        answer.unlink()
        sam.get(f"{OPS}/portals").submit("Send")
        lose("410", "A-2")
        answer.unlink()
        golden.type(f"+portals push --all\n+portals set {PORTAL} --new-webhook-secret")
        lose("410", "A-3")
        answer.unlink()
        golden.ctl("queues", "pause", "courier", "--reason", "A new address")  # or the outcomes may arrive before they are counted
        golden.ctl("portals", "set", PORTAL, "--webhook", address)
        golden.ctl("queues", "resume", "courier")
        golden.type(f"""portals set {PORTAL} --webhook {address}
            portals push {PORTAL} --from 1
            portals push {PORTAL} --from 0
            portals push {PORTAL} --from 99
            portals push {PORTAL} --all
            portals show {PORTAL}
            +outcomes --portal {PORTAL} --after 2""")
        lose("503", "B-1")
        sam.get(f"{OPS}/portals/{PORTAL}/end").submit("End the webhook", reason="They poll now")
        sam.post(f"{OPS}/portals", missed=["far", "far 2 1"])


def emails_do_not_arrive(golden, sam, relay):
    system, robin = golden.system, golden.member("coordinator", ASSOCIATION)
    sam.get(f"{OPS}/mail")
    robin.get(f"{BASE}/undelivered")
    golden.type("mails list\nmails test --last\nmails test nobody\nmails test\n+mails test sam@office.example\nmails test gone@office.example\nmails test --last")
    for who in ("gone", "full"):
        system.doors.publish(PORTAL, [
            cloud_event("name", "person.name.changed", f"person/{who}", displayName="Blair Invented"),
            cloud_event("address", "person.address.changed", f"person/{who}", email=f"{who}@mail.example")])
        system.doors.publish(PORTAL, [registration(f"A-{who}", who)])
        golden.settle()
    system.doors.publish(PORTAL, [cloud_event("rater", "application.rater.named", "application/A-1", raterId="gone", role="RATER_SUPERVISOR")])
    golden.settle()
    sent = next(mail["from"] for mail in relay.accepted("P-A-2@mail.example") if "Subject: Please sign" in mail["data"])
    for action in ("delayed\nStatus: 4.2.0", "failed\nStatus: 5.1.1"):
        golden.type("mails bounce", f"To: {sent}\nContent-Type: multipart/report; boundary=b\n\n--b\n"
                  f"Content-Type: message/delivery-status\n\nReporting-MTA: dns; mail.example\n\nAction: {action}\n\n--b--\n")
    golden.type("mails bounce", "Subject: Out of office\n\nBack soon.\n")
    other = next(mail["Message-ID"].strip() for mail in relay.messages() if "P-A-3@" in mail["To"] and "sign" in mail["Subject"])
    first = next(mail["id"] for mail in system.doors.ctl("mails", "list")["mails"] if mail["template"] == "application-registered")
    robin.awaits(f"{BASE}/today", "did not arrive")
    golden.page(robin.unseen.get(f"{BASE}/undelivered"), any_order=True)
    golden.page(sam.unseen.get(f"{OPS}/mail"), any_order=True)
    golden.type(f"""+~mails list
        ~mails list --failed --since {FIRST_DAY} --association {ASSOCIATION}
        mails list --since 2035-03-06
        mails list --association VAIMH
        mails list --since soon
        mails retry
        mails retry --all --failed
        mails retry nothing
        +mails retry {first}
        show {first}
        mails retry --sent nothing
        mails retry --sent {other}
        mails retry --association VAIMH""")
    run = robin.unseen.get(f"{BASE}/undelivered").submit("Send them again")
    golden.settle()
    golden.page(robin.unseen.get(run.path), any_order=True)
    sam.post(f"{OPS}/mail", exam="yes")
    for member, path in ((sam, f"{OPS}/mail"), (robin, f"{BASE}/undelivered")):
        member.awaits(member.unseen.post(f"{path}/test").path, "accepted the email")
    sam.get(f"{OPS}/mail/test/unknown")


def records_are_damaged(golden, sam, relay):
    system = golden.system
    # The workspace may read its lists at any time, so each damage has its dead letter before any event comes.
    for number in (1, 2, 3):
        damage(system, f"application:A-{number}")
        system.doors.run(*(("applications", "list") if number == 1 else ("show", f"A-{number}")))
        wait_until("its dead letter", lambda count=number: len(system.doors.ctl("dead", "list")) == count)
    for key, number in zip("abcdef", (1, 2, 3, 1, 1, 2)):
        system.doors.publish(PORTAL, [training(key, f"A-{number}", key, completedOn=FIRST_DAY)])
    one, two, three = (system.doors.ctl("dead", "list", "--record", f"A-{number}")[0]["id"] for number in (1, 2, 3))
    sam.awaits(f"{OPS}/dead", "3 messages could not")
    for program in ("intake", "renewal", "gateway"):
        golden.visitor(system.port).get(f"/ops/dead/{program}")
    sam.awaits(OPS, "3 messages could not", *STEADY)
    wait_until("the count", lambda: system.conditions()["parked"]["detail"] == "9 messages")
    golden.type(f"""status
        +dead
        dead list --cause weather
        dead show {one}
        dead show nothing
        show A-3
        applications list
        applications figures
        +dead try --all
        +dead retry {one}
        dead retry
        dead retry {one} nothing
        dead discard {three}
        dead discard {three} --reason 'A slip'
        +dead list --discarded
        dead list --discarded --record A-1
        dead restore --all
        dead repair {three} --reason 'A bad block'
        dead retry --record A-3
        show A-3""")
    form = sam.get(f"{OPS}/dead/intake.{two}/discard")
    form.submit("Discard it", reason="")
    form.submit("Discard it", reason="Sent by mistake").submit("Bring it back")
    for query in ("?find=A-1", "?find=A-9", "/trial?cause=confidential", "/trial?cause=stray", f"/intake.{three}/discard"):
        sam.get(f"{OPS}/dead{query}")
    trial = sam.get(f"{OPS}/dead/trial?cause=damaged")
    trial.submit("Repair and retry", reason="None chosen", passing=[])
    unknown = ["intake", "weather.00", "gateway.00", "intake.x0", "intake.0x"] * 10
    for more in ([], ["intake"]):
        sam.post(f"{OPS}/dead/trial", cause="damaged", passing=more, failing=unknown, all="yes", reason="Fifty at most")
    trial.submit("Repair and retry", reason="The disk failed")
    golden.type("dead\nshow A-2")


def queues_stop(golden, sam, relay):
    for change in ("applications/pause", "email/drain"):
        sam.get(f"{OPS}/queues/{change}")
    sam.post(f"{OPS}/queues/renewals/pause", reason="")
    sam.post(f"{OPS}/queues/renewals/pause", reason="A wrong fee")
    golden.type("""queues drain exam desk --reason 'A move'
        queues pause exam
        queues resume exam --all
        queues resume exam gateway""")
    wait_until("the heartbeats", lambda: not {"parked", "program-silent"} & set(golden.system.conditions()))
    sam.awaits(OPS, "There are no dead letters", *STEADY)
    golden.type("status")
    sam.post(f"{OPS}/queues/renewals/resume")
    golden.type("+queues resume --all")


def all_is_on_record(golden, sam, relay):
    golden.type("clock accept\nclock advance soon\nclock advance 2h\nclock\n+ops link")
    wait_until("the copy", lambda: len(golden.system.doors.ctl("audit", "show", "intake/application/A-3", may_fail=True)) == 7)
    golden.type("""audit show intake/application/A-3
        audit show intake/application/nobody
        audit status
        audit acknowledge 1
        audit acknowledge first
        audit verify --key absent
        audit verify --key installation.json
        audit checkpoint --folder absent""")
    sam.get(f"{OPS}/record?days=7").follow("Next")


def the_mail_server_refuses_us(golden, sam, relay):
    robin = golden.member("coordinator", ASSOCIATION, "Rae Example")
    golden.settle()
    relay.refuse_all("550 5.7.1 Relaying denied")
    golden.type("confirm A-1")
    robin.awaits(f"{BASE}/today", "Our mail server is not working")
    golden.page(robin.unseen.get(f"{BASE}/undelivered"), any_order=True)
    sam.get(f"{OPS}/mail")
    golden.type("~mails list")


def one_option_at_a_time(golden, sam, relay):
    golden.type(f"""portals set shop --vendor no
        portals set shop --readers yes
        portals set shop --ratings no
        portals set shop --webhook none
        portals set shop --allow org.endorse.person.
        portals set shop --associations VAIMH
        portals set shop --id-prefix s-
        portals add shop
        portals add shop --allow org.endorse.membership.
        portals add shop --webhook none
        portals add vendor --allow org.endorse.person.
        +portals show shop
        portals push shop --from 0
        portals push shop --from 1x
        portals push far --from 1
        portals rotate far
        portals revoke far --reason Gone
        outcomes --portal !
        mails retry --since soon
        mails retry --since 2035-03-07
        mails retry --sent !
        mails retry --sent nothing --all
        dead try --cause damaged
        dead try --record A-9
        audit acknowledge 0
        audit acknowledge 1x
        people confirm P-A-1 --portal '' --reason Asked
        people confirm P-A-1 --portal shop --reason ''
        people erase P-A-1 --association {ASSOCIATION} --reason '' --yes
        ratings show !
        import release !
        import hours absent.csv
        import endorsed absent.csv --association {ASSOCIATION} --ages old
        import endorsed absent.csv --association {ASSOCIATION} --passed maybe
        import endorsed absent.csv --association {ASSOCIATION} --shared-address three
        import endorsed absent.csv --association {ASSOCIATION} --renewed-until soon
        policy diff {ASSOCIATION} --from soon
        staff list --by ''
        ops -h
        ops nothing""")
    os.mkdir("no-copy")
    golden.type("+audit mend no-copy --folder no-copy\naudit mend absent --folder no-copy\n+audit give-up --folder no-copy")


def old_tabs_and_limits(golden, sam, relay):
    gone = "intake.00" + "0" * 24
    sam.post(f"{OPS}/dead/trial", cause="confidential", reason="Old tab")
    sam.post(f"{OPS}/dead/{gone}/restore"), sam.post(f"{OPS}/dead/{gone}/discard", reason="Old tab")
    for path in ("queues/email/pause", "queues/all/pause", "queues/all/drain", "queues/exams/resume", "queues/weather/pause", "queues/all/hurry",
                 "portals/far", "portals/shop/hurry"):
        sam.get(f"{OPS}/{path}")
    for length in (500, 501):
        sam.post(f"{OPS}/portals/shop/correct", url="x" * length, reason="Their team asked")
    sent = relay.accepted("sam@office.example")[0]["from"]
    golden.type("mails bounce", f"To: {sent}\nContent-Type: multipart/report; boundary=b\n\n--b\n"
              "Content-Type: message/delivery-status\n\nReporting-MTA: dns; mail.example\n\nAction: failed\nStatus: 5.1.1\n\n--b--\n")
    golden.type("dead list --discarded\ndead restore --all\nimport hours --help\ndecision --help\npolicy reload --help\nqueues --help")


def the_folder_holds_no_installation(golden, sam, relay):
    """Each command must say so and fail, and none may go on as if it had an empty answer."""
    golden.settle()
    os.mkdir("bare")
    home, who = f"--association {ASSOCIATION}", "kai@example.org"
    with unittest.mock.patch.object(golden.system, "state", "bare"):
        for line in f"""status; queues; workers; queues pause exam --reason R; queues resume --all; show A-1; confirm A-1; people mixed;
                people confirm P --portal p --reason R; people find Kai {home}; people export P {home}; people erase P {home};
                people keep P {home}; people erasures {home}; applications list; applications figures; ratings show A-1;
                ratings link A-1 1 --reason R; mails list; mails retry --all; mails test --last; dead; dead show d;
                dead retry --all; portals; portals show p; portals add p --associations VAIMH; portals set p --vendor no; portals push --all;
                portals push p --from 1; portals rotate p; portals revoke p --reason R; operators; operators revoke o --reason R --as o;
                staff list; staff add {who} --name Kai --role auditor; staff link {who}; staff end {who} --reason R; staff records {who};
                staff tie {who} --person P; staff erase {who} --reason R; publish --portal p -; outcomes --portal p; clock; clock advance 1d;
                clock accept; ops link; policy reload; import list; import release i; import undo i --reason R; import hours h.csv {home};
                decision explain A-1; audit status; audit acknowledge 1; audit mend no-copy; audit give-up; exam list; exam show P;
                exam workload; exam seed; exam addresses; exam redact; exam stats; exam hold P --reason R --as o""".split(";"):
            golden.ctl(*line.split())


def main():
    with contextlib.closing(Relay()) as relay, System(settings=relay.settings() + "audit_cycle_seconds = 1\n") as system, \
            Recorder(system, "operations", relay) as golden:
        os.chdir(system.state)
        for pattern, name in MASKS:
            golden.mask(pattern, name)
        golden.go_to(FIRST_DAY)
        sam = golden.member("operations", name="Sam Placeholder")
        for scene in (portals_in_the_terminal, a_webhook_fails, emails_do_not_arrive, records_are_damaged, queues_stop, all_is_on_record,
                      one_option_at_a_time, old_tabs_and_limits, the_folder_holds_no_installation, the_mail_server_refuses_us):
            golden.play(scene, golden, sam, relay)


if __name__ == "__main__":
    main()
