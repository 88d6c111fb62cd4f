#!/usr/bin/env python3
"""Prints the facts that a running installation holds: those that facts_d45700cb.py reads, and what format 8 added.
With --afterwards it plays the later acts instead, which change the installation, and prints what is said after each step.
usage: facts_2599b84ca.py STATE-FOLDER PORT [--afterwards]"""
import base64
import contextlib
import datetime
import gzip
import json
import re
import sys
import urllib.parse
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import facts_d45700cb as earlier
from facts_2b462e5a import MI, SC, WHY, House, each, plain, wait
from facts_43bc138e import PAT, PRAIRIE, Names
from facts_b073f319 import CHIEF
from unpack import expected

CONTACT = "web.team@office.example"  # of the portal whose webhook was given up
MONTHS = "Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"
# A line of a history may be reworded, but must go on speaking of these.
STEMS = "laps", "reinstat", "leave", "sanction", "transfer", "emerit", "emerging", "death", "join", "import", "audit"


# ---- what pages and credentials say ----

def words_in(markup: str) -> str:
    return " ".join(re.sub("<.*?>", " ", markup, flags=re.S).split())


def days_in(markup: str, year: int = 0) -> list[str]:
    """The days that are written out.  One without a year counts only if `year` is given."""
    return [str(datetime.date(int(own or year), MONTHS.index(month) + 1, int(day)))
            for month, day, own in re.findall(rf"\b({'|'.join(MONTHS)})[a-z]* (\d\d?)\b(?:, (\d{{4}}))?", words_in(markup)) if own or year]


def history_lines(page: Any) -> list[str]:
    return [line for story in re.findall(r'<ul class="story history">(.*?)</ul>', page.text, re.S) for line in re.findall("<li>(.*?)</li>", story, re.S)]


def person_page(page: Any, today: datetime.date) -> Any:
    """The coordinator's page: the days in its heading, the Undos that it offers, and each line of its history without the sentence."""
    def line(markup: str) -> Any:
        when, said = re.findall("<time[^>]*>(.*?)</time>(.*?)(?:<small|</div>)", markup, re.S)[0]
        return {"on": (days_in(when, today.year) or [str(today)])[0], "days": days_in(said), "is an email": "Email:" in said,
                "stems": [stem for stem in STEMS if stem in words_in(said).partition("Leaves at")[0].lower()]}

    if page.status != 200:
        return {"status": page.status}
    return {"heading": [days_in(stamp) for stamp in re.findall(r'<p class="stamp">(.*?)</p>', page.text, re.S)],
            "undos": sorted(set(re.findall(r'"/staff/[^"]*/(undo-[a-z]+|put-back)\b', page.text))),
            "lines": [line(markup) for markup in history_lines(page)]}


def pages_of(house: House, cast: Any, keys: Any) -> dict[str, Any]:
    staff, today = house.staff(), (house.now() - datetime.timedelta(hours=5)).date()  # in the associations' time zone
    return dict(each(lambda key: {at: person_page(staff.get(f"/staff/{at}/people/{cast[key]['id']}"), today) for at in cast[key]["associations"]}, keys))


def claims(token: str) -> Any:
    return json.loads(base64.urlsafe_b64decode(token.split(".")[1] + "=="))


def signed(house: House, path: str) -> Any:
    """Visitors get only so many signatures at once, and 503 beyond that."""
    def answer() -> Any:
        page = house.public.get(path)
        return page.status != 503 and page

    return wait(path, answer)


def verdict(page: Any) -> Any:
    return {"status": page.status, "verdict": re.findall(r'class="verdict ?([\w-]*)', page.text), "days": sorted(set(days_in(page.text.partition("<main")[2])))}


def credentials_of(house: House, names: Names) -> dict[str, Any]:
    """For each credential that was ever issued: whether its address answers, what its holder gets now, its entry's page, and the
    marks on its status lists."""
    lists: dict[str, bytes] = {}

    def is_marked(status: Any) -> bool:
        address, index = status["statusListCredential"], int(status["statusListIndex"])
        if address not in lists:
            packed = claims(signed(house, address).text)["credentialSubject"]["encodedList"]
            lists[address] = gzip.decompress(base64.urlsafe_b64decode(packed[1:] + "=="))
        return bool(lists[address][index // 8] & 128 >> index % 8)

    def marks(told: Any) -> dict[str, bool]:
        statuses = told.get("credentialStatus", [])
        return {status["statusPurpose"]: is_marked(status) for status in (statuses if isinstance(statuses, list) else [statuses])}

    def holders_copy(label: str) -> Any:
        """That release had no other copy.  A joined record goes on under its twin's ID."""
        key, association, held, _ = label.split(", ")
        query = urllib.parse.urlencode(dict(zip(("association", "category", "ageLine"), (association, *held.split("-")))))
        pages = (house.portal().get(f"/v1/people/{person}/credential?{query}") for person in (key, key.removesuffix("-too")))
        return next((claims(page.text) for page in pages if page.status == 200), {})

    def one(label: str, kept: Any) -> Any:
        page, now = signed(house, kept["path"]), holders_copy(label)
        assert marks(claims(page.text) if page.status == 200 else {}) == marks(now), label
        return {"status": page.status, **{name: now[name] for name in ("id", "sub", "awardedDate", "validFrom", "validUntil") if name in now},
                "marks": marks(now), "marks of the first text": marks(claims(kept["text"])), "entry": verdict(house.public.get(kept["entry"]))}

    return {label: one(label, kept) for label, kept in names["credentials"].items()}


# ---- what is stored ----

def paper(house: House, names: Names) -> Any:
    results = house.portal("prairie").json("/v1/outcomes?type=org.endorse.exam.result.released.v1&subject=application/" + names["files"]["committee"]["id"])
    return {"state": next(row["state"] for row in house.ctl("exam", "list") if row["handle"] == names["committee"]),
            "results": [plain(one["data"]) for one in results["outcomes"]]}


def facts(house: House, cast: Any, names: Names) -> dict[str, Any]:
    """Reading a copy of someone's data is an act in their history, so the pages come first."""
    new = {"people's pages": pages_of(house, cast, names["people of format 8"]), "credentials": credentials_of(house, names)}
    return dict(earlier.facts(house, cast, names)) | new | {
        "contacts": {row["id"]: row.get("contact") for row in house.ctl("portals", "list")},
        "the paper at the committee": paper(house, names),
        "explained in format 8": {key: (house.ctl("decision", "explain", key) or {}).get("agrees")
                                  for key in (SC + "~more-times", MI + "~moved-open", SC + "~moved-and-back", MI + "~lapsed")}}


# ---- what happens afterwards ----

@contextlib.contextmanager
def noting(failed: list[str]) -> Iterator[None]:
    try:
        yield
    except ValueError as error:
        failed.append(str(error))


def press(browser: Any, path: str, action: str, /, **fields: str) -> None:
    """Sends the page's form whose address ends with `action`."""
    forms = [form for form in browser.get(path).forms() if form[0].endswith(action)]
    if not forms:
        raise ValueError(f"{path} has no form for {action}")
    address, controls = forms[0]
    sent = {one["name"]: one.get("value", "") for one in controls if one.get("type") == "hidden"} | fields
    if (status := browser.request("POST", address, urllib.parse.urlencode(sent)).status) != 200:
        raise ValueError(f"{address} answers {status}")


def afterwards(house: House, cast: Any, names: Names) -> Iterator[tuple[str, dict[str, Any]]]:
    """The steps of format 7, with more acts before steps 0, 2, and 4."""
    def undo(key: str, form: str) -> Callable[[], Any]:
        return lambda: house.staff().fill(f"/staff/{cast[key]['associations'][-1]}/people/{key}/{form}", reason=WHY)

    def confirm(member: str) -> Callable[[], Any]:
        return lambda: press(house.staff(member), "/staff/network/committee/" + names["committee"], names["committee"], do="confirm")

    def pay(key: str, dollars: int) -> Callable[[], Any]:
        return lambda: house.tell(key, "renewal.fee.paid", association=cast[key]["associations"][0], paymentId=key + "-at-last", kind="FEE_RENEWAL",
                                  amountMinor=dollars * 100, currency="USD", paidOn="2028-02-02")

    def attempt(*acts: Callable[[], Any]) -> None:
        for act in acts:
            with noting(failed):
                act()

    failed: list[str] = []
    seen = set(house.letters())
    attempt(lambda: press(house.staff(), f"/staff/{SC}/people/join-undone", "/undo-join"),
            lambda: house.staff(PAT).fill(names["forms"]["undo the applicant's sanction"], reason=WHY),
            lambda: press(house.staff(PAT), f"/staff/{PRAIRIE}/applications/{names['files']['approval-undone']['id']}", "/decision/undo"))
    for step, said in earlier.afterwards(house, cast, names):
        if "one-button" in said:
            letters = house.letters()
            said = said | {"the paper at the committee": paper(house, names),
                           "letters to the contact": sorted(house.kind_of(letter) for file, (to, letter) in letters.items() if to == CONTACT and file not in seen),
                           "people's pages": pages_of(house, cast, names["people of format 8"]), "credentials": credentials_of(house, names),
                           "acts that failed": said["acts that failed"] + [failed.pop(0) for _ in failed[:]]}
            seen.update(letters)
        yield step, said
        if step.startswith("1 "):
            attempt(undo("more-times", "undo-extension"), undo("time-after-leave", "undo-return"), undo("moved-open", "undo-transfer"),
                    confirm("cory@staff.example"), confirm(CHIEF))
        if step.startswith("3 "):
            attempt(pay("lapsed", 55), pay("waits-listed", 50))


if __name__ == "__main__":
    kept, running = expected("2599b84ca"), House(Path(sys.argv[1]), int(sys.argv[2]))
    given = running, kept["cast"], kept["names"]
    printed = dict(afterwards(*given)) if "--afterwards" in sys.argv else facts(*given)
    json.dump(printed, sys.stdout, indent=1, sort_keys=True, ensure_ascii=False)
