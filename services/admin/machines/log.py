"""The agent's log, in the form of the programs' own."""
import datetime
import json
import sys


def log(text: str, level: str = "info") -> None:
    now = datetime.datetime.utcnow().isoformat(timespec="milliseconds") + "Z"
    line = {"time": now, "level": level, "id": "MACHINE", "program": "endorse-machine", "text": text}
    sys.stderr.write(json.dumps(line, separators=(",", ":")) + "\n")
