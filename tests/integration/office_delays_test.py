#!/usr/bin/python3
"""No one pays for what the office does or leaves undone: a raised fee, a check above the fee, an audit without a result."""
import pathlib
import subprocess
import types

from applicant import Applicant
from own_pages import switch_on_own_pages
from renewal_office import ASSOCIATION, email_of, open_office, sees, stranger
from system import ROOT, wait_until
from uploads import pdf

ANA, BEN, CAM, DEE, FAY, GUS = "Ana Example", "Ben Invented", "Cam Sample", "Dee Mockup", "Fay Silent", "Gus Early"


def write_policy(office, folder, edition):
    path = pathlib.Path(office.system.state, folder, f"{ASSOCIATION}.conf")
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(pathlib.Path(ROOT, "deploy/policy", path.name).read_text() + edition)
    return str(path.parent)


def fee_edition(start, **fees):
    rules = "".join(f"{key} = {amount} # assumed\n" for key, amount in fees.items())
    return f'\nedition "{start}" {{ category "FA" {{\n{rules}}} }}\n'


def tried(office, edition):
    """What the dry run says would differ today, by case."""
    report = office.system.doors.ctl("policy", "dry-run", "--policy", write_policy(office, "draft", edition))
    assert not report.get("notReproduced"), report
    return {case["aggregate"]: case["today"] for case in report["cases"]}


def reload(office, edition):
    write_policy(office, "own/policy", edition)
    office.system.doors.ctl("policy", "reload")
    office.advance("1d")
    office.system.wait_quiet()


def damage_and_repair(office, person):
    system = office.system
    system.redis("HSET", system.redis("KEYS", f"{{renewal:*}}:a:standing:{ASSOCIATION}~{person}"), "head", "garbage")
    for options in ("-wD", "-d"), ("-wU", "-u"):
        subprocess.run(["s6-svc", "-T", "120000", *options, f"{system.state}/run/service/renewal.0"], check=True)
    office.get(f"/people/{person}")
    wait_until("a dead letter", lambda: system.doors.ctl("dead", "list"))
    system.doors.ctl("dead", "repair", "--all")
    assert not system.doors.ctl("dead", "list")


def an_open_renewal_keeps_its_lowest_fee(office, applicant):
    """Gus has renewed, and the others have not. Each dry run must say what the reload then does."""
    year, link, ana, gus = office.year, office.link(ANA), office.id_of(ANA), office.id_of(GUS)
    paper = {"hours-topic-1": "Training on diversity, equity, and inclusion", "hours-amount-1": "15", "hours-from-1": f"March {year}",
             "hours-topic-2": "Reflective supervision", "hours-amount-2": "12", "hours-from-2": f"May {year}", "hours-what-2": ANA,
             "ethics": "yes", "statement": "yes", "on": f"{year}-10-05", "until": f"{year + 1}-06-30", "amount": "25", "number": "7001"}
    sees(office.get(f"/people/{gus}/renewal").submit("Save", **paper), "Up to date")
    changed = tried(office, fee_edition(f"{year}-01-01", processing_fee=777))
    assert [(one["what"], one["now"]) for one in changed[f"application/{applicant.id}"]] == [("charges.processing-fee", "$777")], changed
    was = "$25"
    for start, in_file, owed in ("10-01", 60, "$25"), ("11-15", 70, "$25"), ("11-15", 20, "$20"), ("11-15", 25, "$20"):
        edition = fee_edition(f"{year}-{start}", renewal_fee=in_file)
        if start != "10-01":
            edition = fee_edition(f"{year}-10-01", renewal_fee=60) + edition
        change = [{"what": f"charges.renewal {office.due}", "was": was, "now": owed}]
        expected = {f"standing/{ASSOCIATION}~{office.id_of(name)}": change for name in (ANA, BEN, CAM, DEE, FAY) if owed != was}
        assert (changed := tried(office, edition)) == expected, changed
        reload(office, edition)
        if start == "10-01":  # The edition was changed in place. A new one has another name, which a repair does not accept.
            for person in ana, gus:
                assert office.system.doors.ctl("decision", "explain", f"{ASSOCIATION}~{person}")["agrees"]
                damage_and_repair(office, person)
        assert f"${in_file}" == owed or f"${in_file}" not in stranger(office).get(link).text
        sees(stranger(office).get(link), owed)
        sees(office.get(f"/people/{gus}"), "Up to date")
        was = owed


def a_check_has_no_surcharge(office, applicant):
    """The application's fees are $20 and $50, and each payment is a twentieth too high."""
    for kind, amount, method, is_listed in ("FEE_REGISTRATION", "21", "METHOD_CARD", False), ("FEE_PROCESSING", "52.50", "METHOD_CHECK", True):
        sees(office.robin.get(applicant.staff_url + "/do/payment").submit("Save the payment", kind=kind, amountMinor=amount, method=method))
        office.system.wait_quiet()
        assert ("is overpaid" in office.get("").text) == is_listed, office.get("").text


def an_audit_waits_for_the_office(office, ana, dee):
    paths = {name: f"/people/{office.id_of(name)}" for name in (ANA, BEN, CAM, DEE, FAY)}

    def upload(visitor):
        sees(visitor.get(visitor.home + "/documents").submit("Save the document", what="DOCUMENT_CERTIFICATE", file=("proof.pdf", pdf("Proof"))))
        office.system.wait_quiet()

    upload(ana)
    for path in paths.values():
        sees(office.get(path + "/start-audit").submit("Start the audit", reason="A complaint"))
    sees(office.get(paths[ANA]), "It fails unless")  # That upload was from before the audit.
    upload(ana)  # The same file counts again.
    upload(dee)
    for name in BEN, CAM:
        marked = office.get(paths[name]).follow("Mark the records as received").submit("Mark as received")
        sees(marked, "It has no deadline")
    sees(office.get(paths[CAM] + "/undo-records").submit("Undo the receipt of the records", reason="Wrong person"), "It fails unless")
    office.advance("62d")
    office.system.wait_quiet()
    for name in ANA, BEN, DEE:
        sees(office.get(paths[name]), "It has no deadline")
        wait_until("the confirmation", lambda name=name: office.letters(name, "We have records for your audit"))
    for name in CAM, FAY:
        sees(office.get(paths[name]), "An audit failed")
        assert not office.letters(name, "We have records for your audit")
    sees(office.get(""), "For 3 people, the records have come, and the audit waits for you")


if __name__ == "__main__":
    with open_office() as season:
        reload(season, fee_edition(f"{season.year}-10-01", renewal_fee=25))
        season.endorse(*(season.row(name) for name in (ANA, BEN, CAM, DEE, FAY, GUS)))
        switch_on_own_pages(season.robin, ASSOCIATION)
        season.advance("1d")
        house = types.SimpleNamespace(system=season.system, letters=lambda address, words: [
            letter.text for letter in season.relay.letters() if letter.to == address and words in letter.text])
        eli = Applicant(house, "eli@home.example", ASSOCIATION).sign_in()
        eli.start("Eli Applying", "FA-IMH", region="SC")
        a_check_has_no_surcharge(season, eli)
        an_open_renewal_keeps_its_lowest_fee(season, eli)
        an_audit_waits_for_the_office(season, *(Applicant(house, email_of(name), ASSOCIATION).sign_in() for name in (ANA, DEE)))
