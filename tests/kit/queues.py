"""How many messages wait, by the rows that `endorsectl status` adds up.  Tests ask thousands of times, and starting that
program costs ten times as much as asking."""
import json
import os

import zmq

HEADER = b"EW\x01\x05"
PAYLOAD, ROW_JSON = 6, 1  # of Reply and of WorkerStatus


def packed(number, text):
    return bytes([number << 3 | 2, len(text)]) + text.encode()


def field(message, number):
    """Its bytes, or none.  These messages hold only numbers and bytes."""
    at = 0

    def varint():
        nonlocal at
        value = shift = 0
        while True:
            byte, at = message[at], at + 1
            value, shift = value | (byte & 127) << shift, shift + 7
            if byte < 128:
                return value

    while at < len(message):
        tag, value = varint(), varint()
        if tag == number << 3 | 2:
            return message[at:at + value]
        at += value if tag & 7 == 2 else 0
    return b""


class Queues:
    def __init__(self, state):
        with open(os.path.join(state, "installation.json"), encoding="utf-8") as file:
            installation = json.load(file)
        self.context, self.sockets = zmq.Context(), []
        for program, instances in installation["instances"].items():
            for instance in range(instances):
                self.sockets.append((program, self.context.socket(zmq.DEALER)))
                self.sockets[-1][1].connect(f"ipc://{installation['run_dir']}/{program}.{instance}.sock")

    def close(self):
        self.context.destroy(linger=0)
        self.sockets = []

    def waiting(self):
        """None once a program has not answered in a second, and from then on."""
        count = 0
        for program, socket in self.sockets:
            socket.send(HEADER + b"\x08\x01" + packed(2, "endorse.ops.status.v1") + packed(3, "endorsectl") + packed(5, program))
        for _, socket in self.sockets:
            text = socket.poll(1000) and field(field(socket.recv()[len(HEADER):], PAYLOAD), ROW_JSON)
            if not text:
                self.close()
                break
            row = json.loads(text)
            count += row.get("ready", 0) + row.get("in_flight", 0)
        return count if self.sockets else None
