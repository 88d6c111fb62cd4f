#!/usr/bin/python3
"""A registry entry as a credential: verified by public libraries that know nothing of us, refused when altered, and
suspended by its status list when the endorsement lapses.  A changed name reaches registry and credential promptly,
and the credential after a renewal replaces the one before it in a wallet."""
import base64
import datetime
import json
import os
import shutil
import subprocess
import tempfile
import urllib.error
import urllib.request

import story
from system import BUILD, ROOT, System, need_node_package, wait_until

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
    assert claims["jti"] == claims["id"] == system.http + entry["credential"], claims
    assert claims["sub"] == claims["credentialSubject"]["id"], claims
    assert claims["credentialStatus"]["statusPurpose"] == "revocation", claims
    assert claims["credentialSubject"]["identifier"][0]["identityHash"] == entry["name"], claims
    assert found["suspended"] is False, found
    assert all(found["refused"].values()), found["refused"]
    assert person not in json.dumps(claims) and "@office" not in json.dumps(claims), "a reference went out"
    page, _ = get(system, f"/registry/MassAIMH/entry/{entry['credential'].rsplit('/', 1)[1]}")
    assert entry["name"] in page and entry["credential"] in page and person not in page
    print("verified by jose and by a public status list library; five alterations refused")
    return token


def name_changes_promptly(system, person, entry):
    system.doors.publish(PORTAL, [{
        "specversion": "1.0", "id": "cred-name", "source": "urn:portal:credentials", "subject": f"person/{person}",
        "type": "org.endorse.person.name.changed.v1", "data": {"displayName": "Avery Renamed"}}])
    wait_until("the new name on the registry", lambda: any(
        each["name"] == "Avery Renamed" and each["credential"] == entry["credential"] for each in entries(system)),
        seconds=8)
    print("a changed name was on the registry within seconds, under the same address")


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
    renewed = get(system, entry["credential"])[0]
    old, new = claims_of(token), verify(system, folder, renewed)["claims"]
    assert (new["id"], new["issuer"]["id"]) == (old["id"], old["issuer"]["id"]) and new["validUntil"] > old["validUntil"], new
    assert new["awardedDate"] == old["awardedDate"] == old["validFrom"] < new["validFrom"], (old, new)
    assert new["validFrom"].startswith(f"{due.year}-10-01"), new
    assert verify(system, folder, token)["suspended"] is False, "the old one holds until it expires"
    print("the renewed credential is newer, and both verify")
    return renewed


def lapses(system, folder, token, entry):
    system.doors.run("clock", "advance", "800d")
    assert not entries(system)
    assert status_of(system, entry["credential"]) == 404
    earlier = get(system, claims_of(token)["credentialStatus"]["statusListCredential"].replace("/revoked/", "/status/"))[0]
    assert claims_of(earlier)["credentialSubject"]["statusPurpose"] == "suspension", "the list of credentials of earlier releases"
    assert verify(system, folder, token) is None, "a verifier of today finds it expired"
    found = verify(system, folder, token, at_issue=True)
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
        token = holds_while_active(system, folder, one.person, entry)
        name_changes_promptly(system, one.person, entry)
        lapses(system, folder, renewed_one_is_newer(system, folder, one.person, entry, token), entry)
    shutil.rmtree(folder)


if __name__ == "__main__":
    main()
