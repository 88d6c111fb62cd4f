#!/usr/bin/python3
"""A few harms by one seed, and the way of a document that no backup has.  long/all_damage_test.py tries every kind of file."""
from damage_trial import FILES, HARMS, KINDS, damage_trial
from remedy import remedy
from uploads import upload
from workspace import Workspace

TODAY, LINE = "/staff/MassAIMH", "was lost from our disk"
HISTORY, GAVE_UP = "/staff/ops/history", "gave up damaged data"


def a_document_is_lost_for_good(trial):
    file, operator = trial.add("late"), Workspace(trial.system).add("operations", name="Sam Placeholder")
    file.write_bytes(file.read_bytes()[:-1])
    assert trial.portal.get(f"{FILES}/late").json["reason"] == "file-lost"
    with remedy("files-damaged", trial.system) as shown:  # the download has asked for a check
        assert file.name in shown["detail"] and trial.lost_documents() == {"late"}
        report = trial.ctl("repair", may_fail=True)
        assert not report["good"] and report["advice"][-1].endswith("repair --give-up"), report
        assert GAVE_UP not in operator.get(HISTORY).text
        trial.ctl("repair", "--give-up")
    trial.ctl("repair", "--give-up")  # finds nothing more
    assert operator.get(HISTORY).text.count(f"{GAVE_UP} as lost for good (documents)") == 1, operator.get(HISTORY)
    assert trial.lost_documents() == {"late"}
    today = trial.coordinator.get(TODAY)
    assert LINE in today.text and "Cannot be opened" in today.follow("See which").text, today
    assert upload(trial.portal, "applications/A-1", "late", trial.contents["new"]).json["reason"] == "document-conflict"
    assert upload(trial.portal, "applications/A-1", "late", trial.contents["late"]).status == 200
    assert not trial.lost_documents() and LINE not in trial.coordinator.get(TODAY).text


def main():
    with damage_trial(1) as trial:
        trial.every_file_has_a_kind()
        for kind in KINDS:
            if kind.pattern in ("documents/?/*", "secrets/*.secrets", "redis/appendonlydir/*.aof"):
                trial.while_running(kind, trial.chance.choice(HARMS))
        a_document_is_lost_for_good(trial)


if __name__ == "__main__":
    main()
