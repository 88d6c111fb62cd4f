"""Sends many events through the HTTP door, as the portal "bench"."""
import json
import time

from portals import HttpPortal

PORTAL, BATCH = "bench", 500


def over_http(system, events):
    """One batch at a time.  Returns the seconds until the last receipt."""
    portal = HttpPortal(system, PORTAL)
    bodies = [json.dumps(events[at:at + BATCH]).encode() for at in range(0, len(events), BATCH)]
    start = time.monotonic()
    for body in bodies:
        while (answer := portal.post(body, "application/cloudevents-batch+json")).status == 429:
            time.sleep(int(answer.headers["Retry-After"]))
        assert answer.status == 200 and answer.body.count(b'"result":"applied"') == body.count(b'"specversion"'), answer
    return time.monotonic() - start
