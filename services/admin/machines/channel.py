"""Questions between machines: JSON over TLS, where both sides show the group's certificate."""
import concurrent.futures
import contextlib
import hashlib
import http.client
import http.server
import json
import socket
import socketserver
import ssl
from typing import Any, Callable, NamedTuple

from ..installation import Refused
from .members import Machine, Port
from .reports import Report, Reports

PATIENCE = 4  # seconds of silence: less than Sentinel takes to suspect a machine
QUESTION_MOST = 8192  # bytes


def context_of(here: Machine, side: "ssl._SSLMethod") -> ssl.SSLContext:
    context = ssl.SSLContext(side)
    context.minimum_version, context.check_hostname = ssl.TLSVersion.TLSv1_3, False
    context.load_cert_chain(here.folder / "agent.pem")
    context.load_verify_locations(here.folder / "agent.pem")
    return context


def fingerprint(certificate: bytes) -> str:
    return hashlib.sha256(certificate).hexdigest()[:24]


class Declined(Refused):
    """The other machine has answered, and says no."""


class Peer:
    """A connection to one machine's agent, for one thread.  Every failure is a Refused."""

    def __init__(self, address: str, port: int, context: ssl.SSLContext, own_address: str, patience: float = PATIENCE) -> None:
        self.address = address
        self.connection = http.client.HTTPSConnection(address, port + Port.AGENT, context=context, timeout=patience,
                                                      source_address=(own_address, 0))

    @staticmethod
    def of(here: Machine, address: str, patience: float = PATIENCE) -> "Peer":
        return Peer(address, here.members().port, context_of(here, ssl.PROTOCOL_TLS_CLIENT), here.address(), patience)

    @staticmethod
    def pinned(address: str, port: int, own_address: str, wanted: str) -> "Peer":
        """For a machine that has no certificate yet, and knows the other by its fingerprint alone."""
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
        peer = Peer(address, port, context, own_address, 60)
        peer.connection.auto_open = False  # a second connection would be unchecked
        try:
            peer.connection.connect()
        except OSError:
            raise Refused(f"{address} does not expect this machine. There, run: endorsectl machines invite {own_address}") from None
        if fingerprint(peer.connection.sock.getpeercert(binary_form=True) or b"") != wanted:
            raise Refused(f"The code is mistyped, or it is not from the machine that answers at {address}. Nothing was sent.")
        return peer

    def fetch(self, question: str, **arguments: object) -> bytes:
        try:
            self.connection.request("POST", f"/{question}", json.dumps(arguments).encode())
            answer = self.connection.getresponse()
            body = answer.read()
        except (OSError, http.client.HTTPException) as error:
            self.connection.close()
            raise Refused(f"{self.address} does not answer ({error}).") from None
        if answer.status != http.HTTPStatus.OK:
            raise Declined(body.decode())
        return body

    def ask(self, question: str, **arguments: object) -> Any:
        return json.loads(self.fetch(question, **arguments))

    def report(self) -> Report | None:
        with contextlib.suppress(Refused):
            return Report.read(self.ask("report"))
        return None


def gather(here: Machine) -> Reports:
    with concurrent.futures.ThreadPoolExecutor() as pool:
        reports = pool.map(lambda address: Peer.of(here, address).report(), here.members().addresses)
    return {report.address: report for report in reports if report}


def is_open(address: str, port: int) -> bool:
    with contextlib.suppress(OSError), socket.create_connection((address, port), PATIENCE):
        return True
    return False


def closed_ports(addresses: list[str], port: int) -> list[str]:
    places = [(address, port + each) for address in addresses for each in Port]
    with concurrent.futures.ThreadPoolExecutor(len(places) + 1) as pool:
        return [f"{place[0]}:{place[1]}" for place, is_reached in zip(places, pool.map(lambda place: is_open(*place), places))
                if not is_reached]


class Caller(NamedTuple):
    address: str
    has_certificate: bool


class Handler(http.server.BaseHTTPRequestHandler):
    server: "Listener"
    protocol_version, disable_nagle_algorithm = "HTTP/1.1", True

    def do_POST(self) -> None:
        caller = Caller(self.client_address[0], bool(self.request.getpeercert()))
        try:
            length = int(self.headers.get("Content-Length", "0"))
            if not 0 < length <= QUESTION_MOST:
                raise Refused("The question is empty or too long.")
            answer = self.server.answer(caller, self.path[1:], json.loads(self.rfile.read(length)))
            status, body = http.HTTPStatus.OK, answer if isinstance(answer, bytes) else json.dumps(answer).encode()
        except (Refused, OSError, ValueError, TypeError) as error:
            status, body = http.HTTPStatus.CONFLICT, str(error).encode()
        self.send_response_only(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, format: str, *arguments: Any) -> None:
        """An idle connection that ends is no news."""


class Listener(socketserver.ThreadingTCPServer):
    """Reads nothing from an address that `expects` denies.  `answer` returns bytes or JSON, or raises Refused."""
    allow_reuse_address = daemon_threads = True
    request_queue_size = 64

    def __init__(self, here: Machine, expects: Callable[[str], bool], answer: Callable[[Caller, str, dict[str, Any]], object]) -> None:
        super().__init__((here.address(), here.members().port + Port.AGENT), Handler)
        self.expects, self.answer = expects, answer
        self.context = context_of(here, ssl.PROTOCOL_TLS_SERVER)
        self.context.verify_mode = ssl.CERT_OPTIONAL  # an invited machine has none yet

    def verify_request(self, request: Any, client_address: Any) -> bool:
        return self.expects(client_address[0])

    def finish_request(self, request: Any, client_address: Any) -> None:
        request.settimeout(300)
        with contextlib.suppress(OSError), self.context.wrap_socket(request, server_side=True) as secured:
            super().finish_request(secured, client_address)
