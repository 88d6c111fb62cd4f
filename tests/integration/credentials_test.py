#!/usr/bin/python3
"""A registry entry as a credential: verified by public libraries that know nothing of us, refused when altered, and
suspended by its status list when the endorsement lapses.  The holder, their portal, and their coordinator get the holder's
copy, which after a new name or a renewal replaces the one before it in a wallet.  strangers_test.py has more on the public copy."""
import base64
import datetime
import json
import os
import shutil
import subprocess
import tempfile
import types
import urllib.error
import urllib.request

import story
from portals import HttpPortal, cloud_event
from system import BUILD, ROOT, System, need_node_package, wait_until
from workspace import Member, Workspace

CLIENT = os.path.join(ROOT, "tests", "integration", "clients", "verify_credential.mjs")
NODE_FOLDER = os.path.join(BUILD, "node")
PORTAL = "credentials"


def get(system, path, headers=None):
    request = urllib.request.Request(system.http + path if path.startswith("/") else path, headers=headers or {})
    with urllib.request.urlopen(request, timeout=20) as answer:
        return answer.read().decode(), answer.headers


def status_of(system, path, headers=None):
    try:
        get(system, path, headers)
        return 200
    except urllib.error.HTTPError as error:
        return error.code


def entries(system):
    return json.loads(get(system, "/v1/registry/MassAIMH")[0])["entries"]


def claims_of(token):
    part = token.split(".")[1]
    return json.loads(base64.urlsafe_b64decode(part + "=" * (-len(part) % 4)))


def verify(system, folder, token, at_issue=False):
    """None: the verifier refuses."""
    path = os.path.join(folder, "credential.jwt")
    with open(path, "w", encoding="ascii") as file:
        file.write(token)
    offset = str(system.doors.ctl("clock", "show")["offset_ms"])
    environment = dict(os.environ, NODE_FOLDER=NODE_FOLDER, HTTP=system.http, CREDENTIAL=path, OFFSET=offset)
    if at_issue:
        environment["AT_ISSUE"] = "yes"
    done = subprocess.run(["node", CLIENT], env=environment, text=True, timeout=60,
                          stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, check=False)
    return json.loads(done.stdout) if done.returncode == 0 else None


def holds_while_active(system, folder, person, entry):
    token, headers = get(system, entry["credential"])
    assert headers["Content-Type"] == "application/vc+jwt" and "attachment" in headers["Content-Disposition"], headers
    assert status_of(system, entry["credential"], {"If-None-Match": headers["ETag"]}) == 304
    found = verify(system, folder, token)
    claims = found["claims"]
    assert found["header"]["alg"] == "ES256" and found["untouchedIsTaken"], found
    assert claims["type"] == ["VerifiableCredential", "OpenBadgeCredential"], claims
    assert claims["iss"] == claims["issuer"]["id"] == found["issuer"]["id"], claims
    assert claims["jti"] == claims["id"] == system.http + entry["credential"] + "#public", claims
    assert round((claims["exp"] - claims["nbf"]) / 86400) == 7, claims
    assert claims["sub"] == claims["credentialSubject"]["id"], claims
    assert claims["credentialStatus"]["statusPurpose"] == "revocation", claims
    assert claims["credentialSubject"]["identifier"][0]["identityHash"] == entry["name"], claims
    assert found["suspended"] is False, found
    assert all(found["refused"].values()), found["refused"]
    assert person not in json.dumps(claims) and "@office" not in json.dumps(claims), "a reference went out"
    page, _ = get(system, f"/registry/MassAIMH/entry/{entry['credential'].rsplit('/', 1)[1]}")
    assert entry["name"] in page and entry["credential"] in page and person not in page
    print("verified by jose and by a public status list library; five alterations refused")


def holders_copy(system, person, entry, association="MassAIMH"):
    return HttpPortal(system, PORTAL).get(f"/v1/people/{person}/credential?association={association}&category={entry['category']}&ageLine={entry['ageLine']}")


def the_holder_gets_their_copy(system, folder, one, entry):
    """From their portal, their renewal page, and their coordinator."""
    token = holders_copy(system, one.person, entry).body.decode()
    claims = verify(system, folder, token)["claims"]
    assert claims["id"] == system.http + entry["credential"] and claims["validFrom"] == claims["awardedDate"], claims
    assert claims["validUntil"].startswith(f"{int(entry['renewalDue'][:4]) + 1}-01-01"), claims
    assert holders_copy(system, one.person, entry | {"category": "MHM_C"}).status == holders_copy(system, one.person, entry, "VAIMH").status == 404
    assert holders_copy(system, one.person, entry | {"ageLine": ""}).json["field"] == "ageLine"
    coordinator, holder = Workspace(system).add("coordinator", "MassAIMH"), Member(types.SimpleNamespace(port=system.port))
    email = "holder@office.example"
    assert HttpPortal(system, PORTAL).post(cloud_event("address", "person.address.changed", f"person/{one.person}", email=email)).status == 202
    system.wait_quiet()
    holder.send("/renew", {"association": "MassAIMH", "email": email})
    link = wait_until("the link", lambda: [each.find("renew") for each in story.letters_to(system, email) if each.find("renew")])[0]
    for file in holder.get(link).follow(entry["label"]), coordinator.get(f"/staff/MassAIMH/people/{one.person}").follow("Download their digital credential"):
        assert claims_of(file.body.decode()) == claims and "attachment" in file.headers["Content-Disposition"], file
    assert "The association signed this file" in holder.send("/check", {"file": ("mine.jwt", token.encode())}).text
    return token


def name_changes_promptly(system, person, entry, token):
    system.doors.publish(PORTAL, [{
        "specversion": "1.0", "id": "cred-name", "source": "urn:portal:credentials", "subject": f"person/{person}",
        "type": "org.endorse.person.name.changed.v1", "data": {"displayName": "Avery Renamed"}}])
    wait_until("the new name on the registry", lambda: any(
        each["name"] == "Avery Renamed" and each["credential"] == entry["credential"] for each in entries(system)),
        seconds=8)
    renamed = holders_copy(system, person, entry).body.decode()
    old, new = claims_of(token), claims_of(renamed)
    assert new["id"] == old["id"] and new["validFrom"] > old["validFrom"] and "Avery Renamed" in str(new), new
    print("a changed name was on the registry within seconds, under the same address")
    return renamed


def renew(system, person, entry):
    """In October, for the term that begins on January 1."""
    due = datetime.date.fromisoformat(entry["renewalDue"])
    system.doors.run("clock", "advance", f"{(due.replace(month=10, day=15) - system.doors.today()).days}d")
    day, at = str(due.replace(month=10, day=10)), {"association": "MassAIMH"}
    facts = {
        "membership.verified": at | {"untilOn": f"{due.year + 1}-12-31"},
        "renewal.activity.added": {"activityId": "h1", "topic": "TRAINING_DEI", "trainingHundredths": 1500, "fromOn": day, "untilOn": day},
        "renewal.fee.paid": at | {"paymentId": "fee", "kind": "FEE_RENEWAL", "amountMinor": 10000, "currency": "USD", "paidOn": day},
        "renewal.no-sanction.attested": at | {"attestedOn": day},
        "renewal.ethics.attested": at | {"version": "2026-12", "signedOn": day},
        "renewal.submitted": at | {"category": entry["category"], "ageLine": entry["ageLine"], "submittedOn": day}}
    system.doors.publish(PORTAL, [{"specversion": "1.0", "id": kind, "source": "urn:portal:credentials", "subject": f"person/{person}",
                                   "type": f"org.endorse.{kind}.v1", "data": data} for kind, data in facts.items()])
    system.wait_quiet()
    return due


def renewed_one_is_newer(system, folder, person, entry, token):
    due = renew(system, person, entry)
    renewed = holders_copy(system, person, entry).body.decode()
    old, new = claims_of(token), verify(system, folder, renewed)["claims"]
    assert (new["id"], new["issuer"]["id"]) == (old["id"], old["issuer"]["id"]) and new["validUntil"] > old["validUntil"], new
    assert new["awardedDate"] == old["awardedDate"] <= old["validFrom"] < new["validFrom"], (old, new)
    assert new["validFrom"].startswith(f"{due.year}-10-01"), new
    assert verify(system, folder, token)["suspended"] is False, "the old one holds until it expires"
    print("the renewed credential is newer, and both verify")
    return renewed


def lapses(system, folder, person, token, entry):
    public = get(system, entry["credential"])[0]
    system.doors.run("clock", "advance", "800d")
    assert not entries(system)
    assert status_of(system, entry["credential"]) == holders_copy(system, person, entry).status == 404
    earlier = get(system, claims_of(token)["credentialStatus"]["statusListCredential"].replace("/revoked/", "/status/"))[0]
    assert claims_of(earlier)["credentialSubject"]["statusPurpose"] == "suspension", "the list of credentials of earlier releases"
    assert verify(system, folder, token) is None, "a verifier of today finds it expired"
    for copy in token, public:
        found = verify(system, folder, copy, at_issue=True)
        assert found["suspended"] is True, found
    print("the old credential is suspended by its list, and a new one is not given")


def strangers_get_nothing(system):
    for path in ("/v1/registry/MassAIMH/credentials/" + "0" * 32, "/v1/registry/None/credentials/x",
                 "/v1/registry/MassAIMH/status/128", "/v1/registry/MassAIMH/status/x", "/v1/registry/None/issuer",
                 "/v1/keys/other", "/registry/MassAIMH/entry/" + "0" * 32):
        assert status_of(system, path) == 404, path


def main():
    need_node_package("jose")
    folder = tempfile.mkdtemp(prefix="endorse-credential-")
    with System() as system:
        story.go_to_renewal_season(system)
        system.add_portal(PORTAL, "MassAIMH")
        one = story.application(8, PORTAL)
        story.endorse(system, one)
        entry = entries(system)[0]
        strangers_get_nothing(system)
        holds_while_active(system, folder, one.person, entry)
        token = name_changes_promptly(system, one.person, entry, the_holder_gets_their_copy(system, folder, one, entry))
        lapses(system, folder, one.person, renewed_one_is_newer(system, folder, one.person, entry, token), entry)
    shutil.rmtree(folder)


if __name__ == "__main__":
    main()
