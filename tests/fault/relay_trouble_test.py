#!/usr/bin/python3
"""Every program with a relay that is set up as Debian's Postfix is, and that has bad days: it refuses us, hangs, is mended.
No one is told that their address is wrong, status says what is so, and every letter arrives.  Addresses as people have them,
and letters that come back by mail."""
import json
import os
import subprocess

from mail_case import PORTAL, Case
from portals import fetch
from relay import Relay
from remedy import remedy
from system import BUILD, ROOT, System, wait_until

NAMED = 15  # seconds until status names the trouble


def status(system):
    """The exit code, and each condition as text, by its id."""
    done = subprocess.run([system.doors.endorsectl, "--state", system.state, "--json", "status"],
                          capture_output=True, text=True, check=False)
    return done.returncode, {row["id"]: json.dumps(row) for row in json.loads(done.stdout)["conditions"]}


def is_named(system, condition, detail="", code=1):
    def named():
        ended, found = status(system)
        return ended == code and condition in found and detail in found[condition]
    wait_until(condition, named, seconds=NAMED, pause=0.5)


def is_over(system):
    wait_until("no trouble with mail", lambda: not {"mail-refused", "mail-unreachable"} & status(system)[1].keys(),
               seconds=NAMED, pause=0.5)


def arrives(system, relay, *addresses):
    """Letters that wait are tried within minutes of the business clock."""
    def everybody():
        if all(relay.accepted(address) for address in addresses):
            return True
        system.doors.ctl("clock", "advance", "10m", may_fail=True)
        return False
    wait_until(f"the letters to {addresses}", everybody, pause=0.5)


def refuses_us(system, relay):
    assert status(system)[0] == 0, status(system)
    for name, answer, code in (("denied", "550 5.7.1 Relaying denied. Authentication required.", "550 5.7.1"),
                               ("debian", "454 4.7.1 <x@office.example>: Relay access denied", "454 4.7.1")):
        relay.refuse_all(answer)
        people = f"ann.{name}@office.example", f"rae.{name}@school.example"
        case = Case(system, name).open(*people)
        is_named(system, "mail-refused", code)
        assert fetch(system.http + "/readyz").status == 200
        assert not case.is_bounced(), case.told()
        with remedy("mail-refused", system):
            relay.mend()
            arrives(system, relay, *people)
            is_over(system)
        assert not case.is_bounced(), case.told()
    assert all(mail["tls"] for mail in relay.lines("accepted.jsonl")), "TLS is offered, so it is used"
    way = next(line for line in system.log("courier.0").splitlines() if "MAIL-WAY" in line)
    assert "when-offered" in way and "any" in way, way
    print("refuses_us: ok", flush=True)


def hangs(system, relay):
    relay.hang()
    people = "ann.hung@office.example", "rae.hung@school.example"
    Case(system, "hung").open(*people)
    is_named(system, "mail-unreachable")
    assert system.doors.run("clock", "advance", "1h") == 0, "a sandbox's clock waits for no relay that hangs"
    with remedy("mail-unreachable", system):
        relay.go_on()
        arrives(system, relay, *people)
        is_over(system)
    print("hangs: ok", flush=True)


def addresses(system, relay):
    Case(system, "names").open("sean.o'neil+imh@b\u00fccher.example", "\u0438\u0440\u0430@school.example")
    arrives(system, relay, "sean.o'neil+imh@xn--bcher-kva.example", "\u0438\u0440\u0430@school.example")
    wrong = Case(system, "wrong")
    for address in ("ann@", "ann rae@office.example", "ann@office.example\r\nRCPT TO:<x@office.example>", "ann@-office.example"):
        event = wrong.event("person.address.changed", "person/wrong-a", email=address)
        receipt = system.doors.ctl("publish", "--portal", PORTAL, "-", text=json.dumps(event) + "\n", may_fail=True)[0]
        assert receipt["status"] == "invalid" and receipt["text"].startswith("email must "), receipt
    print("addresses: ok", flush=True)


def report(letter, status):
    """As Postfix writes it: tests/fuzz/corpus/return/postfix."""
    with open(os.path.join(ROOT, "tests", "fuzz", "corpus", "return", "postfix"), encoding="utf-8") as file:
        return file.read().replace("00112233445566778899aabbccddeeff", letter).replace("5.1.1", status)


def comes_back(system, relay, maildir):
    people = "ann.left@office.example", "rae.left@school.example"
    case = Case(system, "left").open(*people)
    arrives(system, relay, *people)
    letter, rater = (relay.accepted(address)[0]["from"].split("@")[0] for address in people)
    closed = os.path.join(maildir, "new", "0.closed")
    os.symlink("elsewhere", closed)  # the courier follows no link, so it cannot read this even as root
    for name, text in (("1.returned", report(rater, "5.1.1")), ("2.words", "Subject: Hello\n\nWho are you?\n")):
        with open(os.path.join(maildir, "tmp", name), "w", encoding="utf-8") as file:
            file.write(text)
        os.rename(os.path.join(maildir, "tmp", name), os.path.join(maildir, "new", name))
    wait_until("the rater's letter came back", lambda: "RATING_BOUNCED" in json.dumps(case.told()))
    with remedy("bounces-closed", system):
        assert os.path.islink(closed), "what cannot be read is kept"
        with open(os.path.join(maildir, "tmp", "open"), "w", encoding="utf-8") as file:
            file.write(report(rater, "5.1.1"))
        os.rename(file.name, closed)
    is_named(system, "bounces-unread", code=0)
    assert os.listdir(os.path.join(maildir, "cur")) == ["2.words:2,"]
    with remedy("bounces-unread", system):
        os.remove(os.path.join(maildir, "cur", "2.words:2,"))
    wait_until("what was read is gone", lambda: not os.listdir(os.path.join(maildir, "new")))

    command = [os.path.join(BUILD, "bin", "endorsectl"), "--state", system.state, "mails", "bounce"]
    for text, code, words in ((report(letter, "5.2.1"), 0, f"Letter {letter} came back: 550 5.2.1."), ("Subject: x\n\n", 1, "no report")):
        done = subprocess.run(command, input=text, capture_output=True, text=True, check=False)
        assert done.returncode == code and words in done.stdout + done.stderr, done
    wait_until("the applicant's letter came back", lambda: "MAIL_BOUNCED" in json.dumps(case.told()))
    print("comes_back: ok", flush=True)


def comes_back_for_our_fault(system, relay):
    people = "ann.spf@office.example", "rae.spf@school.example"
    case = Case(system, "unsigned").open(*people)
    arrives(system, relay, *people)
    text = report(relay.accepted(people[1])[0]["from"].split("@")[0], "5.7.26")
    for copies in (2, 3):
        system.wait_quiet()
        system.doors.ctl("mails", "bounce", text=text.replace("Message-Id: <", f"Message-Id: <{copies}."))
        with remedy("mails-returned", system):
            assert "sender refused 550 5.7.26" in json.dumps(system.doors.ctl("mails", "list"))
            system.doors.ctl("clock", "advance", "10m")
            wait_until("the letter again", lambda: len(relay.accepted(people[1])) == copies)
    assert not case.is_bounced(), case.told()
    print("comes_back_for_our_fault: ok", flush=True)


def slow_after_the_final_dot(system, relay):
    """While the relay sits on one letter, other letters leave and each webhook comes once."""
    script = os.path.join(ROOT, "tests", "kit", "webhook_server.py")
    with subprocess.Popen(["/usr/bin/python3", script, relay.folder], stdout=subprocess.PIPE) as receiver:
        try:
            url = f"http://127.0.0.1:{int(receiver.stdout.readline())}/ok"
            Case(system, "stuck").open("ann.stuck@office.example", "silent@school.example")
            wait_until("the final dot", lambda: relay.accepted("silent@school.example"))
            system.doors.ctl("portals", "set", PORTAL, "--webhook", url)
            case = Case(system, "behind").open("ann.behind@office.example", "rae.behind@school.example")
            wait_until("the letter behind it", lambda: relay.accepted("rae.behind@school.example"))
            wanted = wait_until("outcomes", lambda: {int(outcome["sequence"]) for outcome in case.told()})

            def pushed():
                return [json.loads(row["body"])["sequence"] for row in relay.lines("received.jsonl")]
            wait_until("their webhooks", lambda: wanted <= set(pushed()))
            numbers = pushed()
            assert len(numbers) == len(set(numbers)), numbers
        finally:
            receiver.kill()
    relay.process.kill()  # or the drain would wait for its answer
    print("slow_after_the_final_dot: ok", flush=True)


def make_maildir(folder):
    """For the relay and for the courier, which may be another user."""
    os.chmod(folder, 0o711)
    maildir = os.path.join(folder, "bounces")
    for name in ("", "tmp", "new", "cur"):
        os.mkdir(os.path.join(maildir, name))
        os.chmod(os.path.join(maildir, name), 0o777)
    return maildir


def main():
    relay = Relay(has=("tls", "utf8"))
    try:
        maildir = make_maildir(relay.folder)
        with System(settings=relay.settings() + f'bounce_maildir = "{maildir}"\nbounce_scan_seconds = 1\n') as system:
            system.add_portal(PORTAL, "MassAIMH")
            refuses_us(system, relay)
            hangs(system, relay)
            addresses(system, relay)
            comes_back(system, relay, maildir)
            comes_back_for_our_fault(system, relay)
            slow_after_the_final_dot(system, relay)
    finally:
        relay.go_on()
        relay.close()


main()
