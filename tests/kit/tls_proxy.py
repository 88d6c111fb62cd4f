"""A TLS proxy on the loopback, as an operator puts one in front of a port.  Chromium takes any name under .localhost to it."""
import http.client
import http.server
import ssl
import subprocess
import tempfile
import threading


class Forwarding(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def forward(self):
        body = self.rfile.read(int(self.headers["Content-Length"])) if self.command == "POST" else None
        if self.server.is_cut:
            self.close_connection = True
            return
        connection = http.client.HTTPConnection("127.0.0.1", self.server.target, timeout=300)
        connection.request(self.command, self.path, body, {**self.headers, "X-Forwarded-For": "192.0.2.7", "X-Forwarded-Proto": "https"})
        answer = connection.getresponse()
        self.send_response_only(answer.status)
        for name, value in answer.getheaders():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(answer.read())
        connection.close()

    do_GET = do_POST = forward


class TlsProxy(http.server.ThreadingHTTPServer):
    """with TlsProxy(host) as proxy: set `target` to a port.  While `is_cut`, requests get no answer."""

    def __init__(self, host):
        super().__init__(("127.0.0.1", 0), Forwarding)
        self.url, self.target, self.is_cut = f"https://{host}:{self.server_port}", None, False
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        with tempfile.TemporaryDirectory() as folder:
            subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj",
                            f"/CN={host}", "-keyout", "key", "-out", "certificate"], cwd=folder, check=True, capture_output=True)
            context.load_cert_chain(folder + "/certificate", folder + "/key")
        self.socket = context.wrap_socket(self.socket, server_side=True, do_handshake_on_connect=False)
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def handle_error(self, request, client_address):
        """Browsers drop connections whenever they like."""

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()
