"""Which keys of an installation's Redis have been written, for a test that compares what is stored a thousand times."""
import contextlib

import records
from system import PATIENCE


class KeyWatch:
    """Lasts until Redis stops.  The patterns are those of KEYS."""

    def __init__(self, system, *patterns):
        self.connections = contextlib.ExitStack()
        self.store = self.connections.enter_context(records.connect(system))
        self.store.config_set("notify-keyspace-events", "KA")
        self.store.execute_command("ACL", "SETUSER", "admin", "allchannels")
        self.events = self.connections.enter_context(self.store.pubsub())
        self.events.psubscribe(*(f"__keyspace@0__:{pattern}" for pattern in patterns))
        self.unseen = set()
        self.written()  # The subscription holds from here on.
        self.unseen = {key for pattern in patterns for key in self.store.keys(pattern)}

    def close(self):
        self.connections.close()

    def written(self):
        """Those that were changed, made, or deleted since the last call, and at first all.  Redis answers the ping after it
        has told of every earlier write."""
        keys, self.unseen = self.unseen, set()
        self.events.ping()
        while (event := self.events.get_message(timeout=PATIENCE))["type"] != "pong":
            if event["type"] == "pmessage":
                keys.add(event["channel"].partition(b":")[2])
        return keys
