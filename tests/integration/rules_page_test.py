#!/usr/bin/python3
"""Rules and dates shows no raw codes, and says from which renewal or day a change applies."""
import html
import pathlib
import re
import shutil

from renewal_office import sees
from system import ROOT, System
from workspace import Workspace

# The codes that read as English behind the name of their rule.
PLAIN = {"registration", "submission", "decision", "reviewers", "coordinator"}
SAMPLES = {"FLAG": ["true", "false"], "DAY": ["02-29", "11-05"], "DATE": ["2031-04-05", "none"], "DAYS": ["{9, 1}", "none"],
           "DATES": ["{03-01, 09-01}", "none"], "HOURS": ["7.5", "0"], "MONEY": ["19.99", "0"]}


def source(path):
    return pathlib.Path(ROOT, path).read_text(encoding="utf-8")


def shown_keys():
    """The section, name, kind, and codes of each key that the page shows."""
    shown = re.findall(r"^RULE\(\w+, (\w+)", source("services/staff/rules/rules_shown.def"), re.M)
    lists = dict(re.findall(r'#define (WF_WORDS_\w+) (".*")', source("common/domain/policy/policy_words.c")), NULL="")
    rows = re.findall(r"^WF_(\w+)_KEY\((\w+), (\w+),[^)]*,\s+(\S+)\)", source("common/domain/policy/policy_keys.def"), re.M)
    keys = [(section, key, kind, re.findall(r"\w+", lists.get(words, words))) for section, key, kind, words in rows if key in shown]
    assert len(keys) == len(shown)
    return keys


def check_no_codes(page):
    codes = {code for *_, words in shown_keys() for code in words} - PLAIN | {"true", "false", "none"}
    rows = re.findall(r'<th scope="row">(.*?)</th>\s*<td>(.*?)</td>', page.html, re.S)
    assert len(rows) > 50, page
    for rule, cell in rows:
        value = html.unescape(re.sub("<[^>]*>", "", cell))
        assert not re.search(r"[_|/{]|\d-\d|\b(?!RSC)[A-Z]{2,}\b", f"{rule} {value}"), (page.path, rule, value)
        assert not [code for code in codes if re.search(rf"\b{code.replace('_', ' ')}\b", value)], (page.path, rule, value)


class Trial:
    """A new association, whose editions each check replaces."""

    def __init__(self, system, folder):
        self.system, self.path, self.year = system, folder / "Trial.conf", system.doors.today().year
        system.doors.ctl("policy", "new", "Trial", "--like", "MassAIMH")
        self.head = self.path.read_text()
        system.doors.ctl("policy", "reload")
        self.robin = Workspace(system).add("coordinator", "Trial")

    def page_with(self, editions):
        self.path.write_text(self.head + editions)
        self.system.doors.ctl("policy", "reload")
        return sees(self.robin.get("/staff/Trial/more/rules"))


def check_every_value(trial):
    """Coming editions go through the values of every key, and the page lists each as a change."""
    keys, editions = shown_keys(), ""
    assert all(set(words) <= PLAIN for section, _, _, words in keys if section == "ASSOCIATION")
    for turn in range(1 + max(len(words) for *_, words in keys)):
        lines = {"EDITION": "", "CATEGORY": ""}
        for section, key, kind, words in keys:
            values = SAMPLES.get(kind, words + ["none"] * (kind in ("SET", "SLOTS")))
            if values and section in lines:
                lines[section] += f"{key} = {values[turn % len(values)]}\n"
        editions += f'edition "{trial.year + 1 + 3 * turn}-01-01" {{ {lines["EDITION"]} category "every" {{ {lines["CATEGORY"]} }} }}\n'
    check_no_codes(sees(trial.page_with(editions), ": Mental health license.", ": November 5.", ": $19.99.", ": 7.5 hours."))


def check_changes(trial):
    year = trial.year
    for day, words in ((f"{year - 1}-12-31", "20 hours Your association"),
                       (f"{year}-01-01", f"20 hours Applies from the renewal due December 31, {year}. Before: 15 hours."),
                       (f"{year}-12-31", f"20 hours Applies from the renewal due December 31, {year}. Before: 15 hours."),
                       (f"{year + 1}-01-01", f"15 hours From the renewal due December 31, {year + 1}: 20 hours.")):
        page = trial.page_with(f'edition "{day}" {{ category "FS" {{ renewal_training_hours = 20 }} }}')
        sees(page, f"those of the renewal due December 31, {year}.", f"Renewal: training {words}")
        assert "calendar" not in page.text
    sees(trial.page_with(f'edition "{year}-09-01" {{ reinstate_fee = 30 }}'),
         "Renewing and coming back Has changes", f"Reinstatement: fee no fee From September 1, {year}: $30.")


def check_new_calendar(trial):
    """The edition is in force, but the renewal that had begun keeps the old rules."""
    year = trial.year
    page = trial.page_with(f'edition "{year}-02-01" {{ renewal = fixed cycle_years = 3 cycle_base_year = {year + 2}\n'
                           'category "every" { renewal_training_hours = 45 } }')
    sees(page, f"endorsed on or after February 1, {year}", f"every year From the renewal due December 31, {year + 2}: every 3 years.",
         f"Renewal: training 15 hours From the renewal due December 31, {year + 2}: 45 hours.")


def check_workspace_fees(trial):
    """A renewal keeps the fee of the day on which it opens, October 1."""
    year = trial.year
    ceiling = "already open never costs more than when it opened"
    sees(trial.page_with(""), ceiling)
    fees = sees(trial.robin.get("/staff/Trial/more/fees"), ceiling).follow("Change fees")
    fees = fees.submit("Save", reason="The board decided.", **{"from": f"{year}-10-02", "fee-3-0": "70"})
    sees(trial.page_with(""), f"Renewal fee no fee From the renewal due December 31, {year + 1}: $70.")
    fees.follow("Withdraw").submit("Withdraw", reason="It was a mistake.")
    assert "$70" not in trial.page_with("").text


def main():
    system = System()
    folder = shutil.copytree(f"{ROOT}/deploy/policy", pathlib.Path(system.state, "rules"))
    system.settings = f'sandbox = true\npolicy_dir = "{folder}"\n'
    with system:
        today = system.doors.today()
        system.doors.ctl("clock", "advance", f"{(today.replace(today.year + 1, 6, 15) - today).days}d")
        for association in {path.stem for path in folder.glob("*.conf")} - {"network"}:
            check_no_codes(sees(Workspace(system).add("coordinator", association).get(f"/staff/{association}/more/rules")))
        trial = Trial(system, folder)
        for check in (check_every_value, check_changes, check_new_calendar, check_workspace_fees):
            check(trial)


if __name__ == "__main__":
    main()
