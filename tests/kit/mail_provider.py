"""What makes mail_server.py a stand-in for Google or Microsoft: a token server over HTTPS, and XOAUTH2.

It writes its address to FOLDER/token-url, each request to token-requests.jsonl, and each token to tokens.jsonl.  Only a
token in that file is valid, so removing the file revokes all.  Files in FOLDER change it while they are there:
  client-secret, refresh-token   the ones that it takes          lifetime   of new tokens, in seconds
  token-down                     it answers 503                  token-silent   it never answers
  mailbox-closed                 every token is rejected         google     a rejection begins with a 334 challenge
  lenient                        new tokens outlast their lifetime
  quotes                         a rejection quotes the login, as a syntax error
  token-huge                     its answer is larger than 64 KiB"""
import base64
import http.server
import json
import pathlib
import secrets
import threading
import time
import urllib.parse

USER, CLIENT = "no-reply@endorse.test", "invented-client"
SECRET, REFRESH_TOKEN = "invented~secret+&=%", "1//invented-refresh"
SCOPE = "https://outlook.office365.com/.default"


class TokenRequest(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        form = dict(urllib.parse.parse_qsl(self.rfile.read(int(self.headers["Content-Length"])).decode()))
        status, answer = self.server.answer(form)
        body = json.dumps({**answer, "error_description": str(form)} if status != 200 else answer).encode()
        self.send_response_only(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


class Provider(http.server.ThreadingHTTPServer):
    def __init__(self, folder, context, keep):
        super().__init__(("127.0.0.1", 0), TokenRequest)
        self.folder, self.keep = pathlib.Path(folder), keep
        self.socket = context.wrap_socket(self.socket, server_side=True, do_handshake_on_connect=False)
        (self.folder / "token-url").write_text(f"https://127.0.0.1:{self.server_port}/token")
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def handle_error(self, request, client_address):
        """A client that does not trust the certificate hangs up."""

    def has(self, name):
        return (self.folder / name).exists()

    def read(self, name, default):
        return (self.folder / name).read_text() if self.has(name) else default

    def answer(self, form):
        self.keep("token-requests.jsonl", form)
        is_google = form.get("grant_type") == "refresh_token"
        if self.has("token-silent"):
            threading.Event().wait()
        if self.has("token-huge"):
            return 200, {"access_token": "invented", "more": "a" * 65536}
        if self.has("token-down"):
            return 503, {}
        if form.get("client_id") != CLIENT and not is_google:
            return 400, {"error": "unauthorized_client", "error_codes": [700016]}
        if (form.get("client_id"), form.get("client_secret")) != (CLIENT, self.read("client-secret", SECRET)):
            return 401, {"error": "invalid_client", **({} if is_google else {"error_codes": [7000222]})}
        if is_google and form.get("refresh_token") != self.read("refresh-token", REFRESH_TOKEN):
            return 400, {"error": "invalid_grant"}
        if not is_google and (form.get("grant_type"), form.get("scope")) != ("client_credentials", SCOPE):
            return 400, {"error": "invalid_scope"}
        token, lifetime = "invented-token." + secrets.token_urlsafe(4500), int(self.read("lifetime", 3599))
        self.keep("tokens.jsonl", {"token": token, "until": time.time() + lifetime + 3600 * self.has("lenient")})
        return 200, {"access_token": token, "token_type": "Bearer", "expires_in": lifetime}

    def is_valid(self, response):
        issued = map(json.loads, self.read("tokens.jsonl", "").split("\n")[:-1])
        return not self.has("mailbox-closed") and any(
            response == f"user={USER}\1auth=Bearer {each['token']}\1\1".encode() and time.time() < each["until"] for each in issued)

    async def log_in(self, server, words):
        """Returns the refusal, or None."""
        is_valid = self.is_valid(base64.b64decode(words[1]) if words[1:] else await server.challenge_auth(""))
        self.keep("logins.jsonl", {"valid": is_valid, "tls": server.session.ssl is not None})
        if is_valid:
            return None
        if self.has("quotes"):
            return f"501 5.5.2 Cannot parse {' '.join(words)}"
        if not self.has("google"):
            return "535 5.7.3 Authentication unsuccessful"
        await server.challenge_auth('{"status":"400","schemes":"Bearer","scope":"https://mail.google.com/"}')
        return "535 5.7.8 Username and Password not accepted"
