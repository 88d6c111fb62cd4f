"""The owners of an installation, asked as the workspace asks them, so that a test can tell what an owner refuses from
what a page only leaves out."""
import collections
import contextlib
import functools
import importlib
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import uuid

import zmq
from google.protobuf import json_format, symbol_database

from system import PATIENCE, ROOT, wait_until

PROTO = pathlib.Path(ROOT, "proto")
REQUEST = b"EW\x01\x05"
ROLES = {"coordinator": 1, "reviewer": 2, "operations": 4, "auditor": 8, "registrar": 128, "chief-reader": 256, "committee": 512}

Message = collections.namedtuple("Message", "type payload senders receiver kind")
Reply = collections.namedtuple("Reply", "word text")  # word: ok, refused, denied, ..., or an event's result


def _messages():
    text = "".join(path.read_text() for path in sorted(PROTO.glob("endorse/v1/messages*.def")))
    rows = re.findall(r'^WF_MESSAGE\((\w+),\s*"(.*?)",\s*(\w+),\s*\w+,([^,]*),\s*WF_(\w+),\s*"(\w*)"', text, re.MULTILINE)
    assert len(rows) == text.count("\nWF_MESSAGE("), "a row of messages.def has a new shape"
    return {name: Message(kind, payload, set(re.findall(r"wf_from_(\w+)", senders.lower())), receiver.lower(), aggregate)
            for name, kind, payload, senders, receiver, aggregate in rows}


def _compile():
    files = [str(path.relative_to(PROTO)) for path in PROTO.glob("endorse/v1/*.proto")]
    with tempfile.TemporaryDirectory(prefix="endorse-protos-") as folder:
        subprocess.run(["protoc", "-I", PROTO, f"--python_out={folder}", *files], check=True)
        sys.path.insert(0, folder)
        for file in files:
            importlib.import_module(file.replace("/", ".").replace(".proto", "_pb2"))
        sys.path.remove(folder)


MESSAGES = _messages()
_compile()


@functools.cache
def proto(name):
    return symbol_database.Default().GetSymbol(f"endorse.v1.{name}")


def packed(payload, data):
    return json_format.ParseDict(data, proto(payload)()).SerializeToString()


class Owners:
    """For an installation with one instance of each program."""

    def __init__(self, system):
        self.system, self.sockets = system, {}

    def close(self):
        for socket in self.sockets.values():
            socket.close(linger=0)

    def exchange(self, service, request):
        if service not in self.sockets:
            self.sockets[service] = zmq.Context.instance().socket(zmq.DEALER)
            self.sockets[service].rcvtimeo = PATIENCE * 1000
            self.sockets[service].connect(f"ipc://{self.system.state}/run/{service}.0.sock")
        socket = self.sockets[service]
        socket.send(REQUEST + request.SerializeToString())
        try:
            reply = proto("Reply").FromString(socket.recv()[len(REQUEST):])
        except zmq.Again:
            raise AssertionError(f"{service} does not answer") from None
        return reply if word_of(reply, "status") != "busy" else None

    def wait_quiet(self):
        """Asks the barrier's two rounds itself.  Starting endorsectl for System.wait_quiet costs more than they do, which counts
        in a test that waits thousands of times."""
        def says_yes(service, confirms):
            request = proto("Request")(request=1, type=MESSAGES["CATCH_UP"].type, to=service, **{"from": "endorsectl"},
                                       payload=proto("CatchUp")(wait=os.getpid(), confirms=confirms).SerializeToString())
            reply = self.exchange(service, request)
            return reply and proto("CaughtUp").FromString(reply.payload).is_caught_up

        programs = [name.removesuffix(".0") for name in self.system.services() if name.endswith(".0")]
        wait_until("catching up", lambda: all(says_yes(program, confirms) for confirms in (False, True) for program in programs),
                   pause=0.002)

    def ask(self, member, name, to, data, key="", is_dry=False):
        """A question, or with a key an act.  `member` has an association, an account, and a role.  What is about one
        record goes through intake, unless the courier owns it."""
        message, owner = MESSAGES[name], to.split("/")[0]
        if message.payload == "StaffQuestion":
            data = {"association": member.association, "account": member.account, "person": member.person,
                    "role": ROLES[member.role], "json": json.dumps(data)}
        request = proto("Request")(request=1, type=message.type, to=to, actor=f"staff/{member.association}/{member.account}",
                                   payload=packed(message.payload, data), **{"from": "staff", "dry_key" if is_dry else "key": key})
        return wait_until(f"an answer to {name}", lambda: self.exchange(owner if owner in (to, "courier") else "intake", request))

    def send_as_program(self, program, actor, name, to, data, is_dry=False):
        request = proto("Request")(request=1, type=MESSAGES[name].type, to=to, actor=actor, payload=packed(MESSAGES[name].payload, data),
                                   **{"from": program, "dry_key" if is_dry else "key": uuid.uuid4().hex})
        reply = wait_until(f"an answer to {name}", lambda: self.exchange(to.split("/")[0], request))
        return Reply(word_of(reply, "status"), f"{reply.reason} {reply.text}")

    def send_as_applicant(self, association, person, name, to, data):
        """As the gateway would for someone who is signed in."""
        return self.send_as_program("gateway", f"self/{association}/{person}", name, to, data)

    def give_notice(self, association, person, **about):
        """What the gateway sends ahead of a renewer's form, without the form.  `about`: aboutFee, aboutMembership."""
        return self.send_as_program("gateway", "self", "RENEWAL_NOTICE_GIVEN", f"renewal/standing/{association}~{person}",
                                    {"association": association} | about)

    def ask_as_applicant(self, association, person, name, to, arguments):
        question = packed("StaffQuestion", {"association": association, "person": person, "json": json.dumps(arguments)})
        request = proto("Request")(request=1, type=MESSAGES[name].type, to=to, actor=f"self/{association}/{person}", payload=question,
                                   **{"from": "gateway"})
        reply = wait_until(f"an answer to {name}", lambda: self.exchange(to.split("/")[0], request))
        return Reply(word_of(reply, "status"), reply.payload.decode())

    def send(self, member, name, to, data, is_act, is_dry=False):
        """Waits for the result of an act that another program judges."""
        key = uuid.uuid4().hex if is_act else ""
        has_result = is_act and to.startswith(("intake/application/", "intake/person/"))

        def told(reply):
            word, text = word_of(reply, "status"), f"{reply.reason} {reply.text} {reply.payload.decode(errors='replace')}"
            if has_result and word == "ok" and reply.payload:
                word = word_of(proto("EventResult").FromString(reply.payload), "kind")
            return Reply(word, text) if word != "pending" or is_dry else None

        return told(self.ask(member, name, to, data, key, is_dry)) or wait_until(f"the result of {name}", lambda: told(
            self.ask(member, "RESULT_ASKED", to, {"subject": to.removeprefix("intake/"), "key": key})), pause=0.003)


def give_fee_notices(system, association, people):
    """Their renewals then wait for the office to confirm a payment, although they have sent no form."""
    with contextlib.closing(Owners(system)) as owners:
        for person in people:
            reply = owners.give_notice(association, person, aboutFee=True)
            assert reply.word == "ok", reply
        owners.wait_quiet()


def word_of(message, field):
    """REPLY_STATUS_NOT_FOUND as "not_found"."""
    name = message.DESCRIPTOR.fields_by_name[field].enum_type.values_by_number[getattr(message, field)].name
    return name.lower().split("_", 2)[2]
