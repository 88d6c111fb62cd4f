"""Which backups stay, however old they are.  Pure."""
from pathlib import Path

from .catalog import Backup

NEWEST, NEWEST_WHOLE = "the newest that can be restored", "the newest proven one"
FOR_REPAIR, UNKNOWN = "a repair may need it", "no backup is proven yet"


def held(backups: list[Backup]) -> dict[Path, str]:
    """The reason for each.  `backups` has the newest first."""
    proven = [each for each in backups if each.is_proven()]
    whole = next((each for each in proven if not each.damage()), None)
    reasons = {} if whole else {each.file: UNKNOWN for each in backups if not each.is_proven()}
    if not proven:
        return reasons
    # A file may be younger than the last whole backup, and may be hit twice.  So the last backup before each hit stays.
    damaged = {each.path for each in proven[0].damage()}
    for newer, older in zip(proven, proven[1:]):
        if newer is whole:
            break
        if any(each.path in damaged for each in newer.damage() - older.damage()):
            between = backups[backups.index(newer) + 1:backups.index(older) + 1]
            reasons |= {each.file: FOR_REPAIR for each in between}
    return reasons | {proven[0].file: NEWEST} | ({whole.file: NEWEST_WHOLE} if whole else {})
