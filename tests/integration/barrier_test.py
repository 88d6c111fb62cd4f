"""When `endorsectl clock advance`, the sandbox's clock route, or `endorsectl queues wait` returns, everything that was due has
been done.  So nothing here polls."""
import json
import subprocess

from portals import HttpPortal, cloud_event, fetch
from renewal_office import ASSOCIATION, open_office, sees
from system import PATIENCE, free_ports

WHY = "The board decided."
PAUSED = "Email and Webhooks: work waits until someone resumes the queue."


def command(office, *words):
    return subprocess.run([office.system.doors.endorsectl, "--state", office.system.state, *words], capture_output=True, text=True,
                          check=False)


def by_command(office, span):
    assert command(office, "clock", "advance", span).returncode == 0


def post_clock(office, span):
    return fetch(office.system.http + "/v1/sandbox/clock", json.dumps({"by": span}).encode(),
                 office.portal.headers("application/json"), timeout=PATIENCE)


def by_route(office, span):
    answer = post_clock(office, span)
    assert answer.status in (200, 202), answer
    while answer.json["movingTo"]:  # Only a very busy machine gets a 202.
        answer = office.portal.get("/v1/sandbox/clock")
    assert "stoppedBecause" not in answer.json, answer


def renew(office, name, dollars):
    person, today, year = office.id_of(name), str(office.system.doors.today()), office.year
    here = {"association": ASSOCIATION}
    for kind, data in {
            "membership.verified": here | {"untilOn": f"{year + 5}-12-31"},
            "renewal.activity.added": {"activityId": "h1", "topic": "TRAINING_DEI", "trainingHundredths": 1500,
                                       "fromOn": f"{year}-01-10", "untilOn": f"{year}-01-20"},
            "renewal.fee.paid": here | {"paymentId": "fee", "kind": "FEE_RENEWAL", "amountMinor": 100 * dollars, "currency": "USD",
                                        "paidOn": today},
            "renewal.no-sanction.attested": here | {"attestedOn": today},
            "renewal.ethics.attested": here | {"version": "2026-12", "signedOn": today},
            "renewal.submitted": here | {"category": "FA", "ageLine": "IMH", "submittedOn": today}}.items():
        assert office.portal.post(cloud_event(f"{person}-{kind}", kind, f"person/{person}", **data)).status < 300
    office.system.wait_quiet()


def raise_the_fee_twice(office):
    """From $25 to $40 and to $60, before next year's season."""
    office.year += 1
    office.due = f"{office.year}-12-31"
    for month, dollars in ("08", "40"), ("09", "60"):
        change = office.get("/more/fees").follow("Change fees")
        sees(change.submit("Save", reason=WHY, **{"from": f"{office.year}-{month}-01", "fee-3-0": dollars}))
    office.go_to(office.year, 10, 10)
    office.robin.sign_in()


def the_daily_round_is_done(office, name, dollars, move):
    """Nothing tells a renewal that a higher fee was withdrawn, so only the next day's round can complete it."""
    office.robin.sign_in()
    renew(office, name, dollars)
    office.advance("16m")
    office.get("/more/fees").follow("Withdraw").submit("Withdraw", reason=WHY)
    office.system.wait_quiet()
    assert not office.letters(name, "is renewed")
    move(office, "1d")
    assert office.letters(name, "is renewed"), f"{move.__name__} returned before the round's letter had left"


def a_paused_queue_is_named(office, name):
    office.robin.sign_in()
    office.system.doors.ctl("queues", "pause", "email", "--reason", "A new relay.")
    assert command(office, "queues", "wait").returncode == 0, "no work waits there yet"
    office.person(name).follow("Send a renewal link").submit("Send the link")
    for words in ("queues", "wait"), ("clock", "advance", "1d"):
        done = command(office, *words)
        assert done.returncode == 75 and PAUSED in done.stderr, done
    refused = post_clock(office, "1d")
    assert refused.status == 422 and PAUSED in refused.json["detail"], refused
    assert PAUSED in office.portal.get("/v1/sandbox/clock").json["stoppedBecause"]
    office.system.doors.ctl("queues", "resume", "email")
    assert command(office, "queues", "wait").returncode == 0
    assert office.letters(name, "link")


def main():
    with open_office() as office:
        # No one listens at the webhook, which must not keep anyone waiting.
        office.system.doors.ctl("portals", "add", "clock", "--associations", ASSOCIATION, "--webhook", f"http://127.0.0.1:{free_ports()}/")
        office.portal = HttpPortal(office.system, "clock")
        raise_the_fee_twice(office)
        office.endorse(*map(office.row, ("Avery Sample", "Blake Sample", "Casey Sample")))
        the_daily_round_is_done(office, "Avery Sample", 40, by_command)
        the_daily_round_is_done(office, "Blake Sample", 25, by_route)
        a_paused_queue_is_named(office, "Casey Sample")
        assert office.system.doors.ctl("queues", "wait") == {"busy": [], "blocked": [], "silent": []}
        assert office.system.row("courier.0")["failing"] == ["clock"]


if __name__ == "__main__":
    main()
