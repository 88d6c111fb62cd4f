#!/usr/bin/python3
"""Stands in for Stripe on loopback: the calls that the courier makes, a checkout page, and a small dashboard at /.

Point a sandbox at it with the setting `stripe_url`, and give an association one of the keys that the dashboard lists.
It keeps its state in memory.  A test uses the class:

    with StripeStandIn() as stripe, System(settings=stripe.settings()) as system:
        stripe.fault = "500"
"""
import argparse
import contextlib
import csv
import datetime
import html
import http.server
import io
import json
import re
import secrets
import threading
import time
import urllib.parse

VERSION = "2026-12-16.endive"
PERMISSIONS = frozenset(("checkouts", "payment_intents", "refunds", "disputes"))
KEY, LIVE_KEY = "rk_test_InventedForTheStandIn", "rk_live_InventedForTheStandIn"
FAULTS = {"": "Works", "drop": "Acts, and drops the answer", "429": "Answers 429", "500": "Answers 500", "hang": "Hangs",
          "down": "Closes every connection"}
CHECKOUT_FIELDS = re.compile(
    r"mode|success_url|cancel_url|locale|expires_at|allowed_payment_method_types\[\d+\]|(adaptive_pricing|automatic_tax|managed_payments)\[enabled\]"
    r"|metadata\[\w{1,40}\]|payment_intent_data(\[description\]|\[metadata\]\[\w{1,40}\])"
    r"|line_items\[\d+\](\[quantity\]|\[price_data\](\[currency\]|\[unit_amount\]|\[product_data\]\[name\]))")
LIST_FIELDS = re.compile(r"limit|starting_after|created\[gte\]|expand\[\d*\]|status")
COLUMNS = ("id", "Description", "Created date (UTC)", "Amount", "Amount Refunded", "Currency", "Status", "Customer Email",
           "PaymentIntent ID")


class Refusal(Exception):
    """Its arguments are a status, a message, and perhaps more members of the error."""


def new_id(prefix, length=24):
    return f"{prefix}_{secrets.token_hex(length // 2)}"


def dollars(minor):
    return f"{minor / 100:.2f}"


def nested(fields):
    """A form's `a[0][b]=c` as {"a": [{"b": "c"}]}."""
    def with_lists(node):
        if not isinstance(node, dict):
            return node
        if node and all(name.isdecimal() for name in node):
            return [with_lists(node[name]) for name in sorted(node, key=int)]
        return {name: with_lists(value) for name, value in node.items()}

    root = {}
    for name, value in fields.items():
        *path, last = re.findall(r"[^\[\]]+", name)
        node = root
        for step in path:
            node = node.setdefault(step, {})
        node[last] = value
    return with_lists(root)


def only(known, fields):
    for name in fields:
        if not known.fullmatch(name):
            raise Refusal(400, f"Unknown parameter: {name}", {"code": "parameter_unknown", "param": name})


class StripeStandIn:
    """`fault` is a key of FAULTS, or a function of method and path that returns one.  `calls` has every call of the API."""

    def __init__(self, port=0):
        self.keys = {KEY: PERMISSIONS, LIVE_KEY: PERMISSIONS}
        self.keys |= {f"rk_test_Without_{name}": PERMISSIONS - {name} for name in sorted(PERMISSIONS)}
        self.checkouts, self.payments, self.refunds, self.disputes = {}, {}, {}, {}
        self.forms, self.emails = {}, {}  # by the ID of a checkout, and of a payment
        self.calls, self.fault, self.page_most = [], "", 100
        self.tax, self.unknown = 0, ""  # cents that the account adds to a total, and a parameter that it refuses
        self.lock, self.is_closed = threading.RLock(), False
        self.server = Server(("127.0.0.1", port), Handler)
        self.server.stripe, self.port = self, self.server.server_address[1]
        self.url = f"http://127.0.0.1:{self.port}"

    def __enter__(self):
        threading.Thread(target=self.server.serve_forever, args=(0.05,), daemon=True).start()
        return self

    def __exit__(self, *_):
        self.is_closed = True
        self.server.shutdown()
        self.server.server_close()

    def settings(self):
        return f'stripe_url = "{self.url}"\nwebhook_allow_private = true\n'

    def fault_of(self, method, path):
        fault = self.fault
        return fault(method, path) if callable(fault) else fault

    # ---- the API ----

    def call(self, method, path, fields, headers):
        key = headers.get("Authorization", "").removeprefix("Bearer ")
        if key not in self.keys:
            raise Refusal(401, f"Unknown key: {key}")  # so that a test notices if these words are passed on
        if headers.get("Stripe-Version") != VERSION:
            raise Refusal(400, "Unknown Stripe-Version")
        found = re.fullmatch(r"/v1/(?:(refunds|disputes)|checkout/sessions(?:/(\w+)(/expire)?)?)", path)
        if not found or (method == "POST" and found[1]) or (found[2] and (method == "POST") != bool(found[3])):
            raise Refusal(404, f"Unknown request: {method} {path}")
        kind, expands = found[1] or "checkouts", [value for name, value in fields.items() if name.startswith("expand[")]
        if not {kind, *(["payment_intents"] if expands else [])} <= self.keys[key]:
            raise Refusal(403, f"The key {key} lacks a permission")
        is_live = "_live_" in key
        for checkout in self.checkouts.values():
            if checkout["status"] == "open" and checkout["expires_at"] < time.time():
                self.expire(checkout["id"])
        if not found[2]:
            return self.create(fields, is_live) if method == "POST" else self.page_of(kind, path, fields, expands)
        only(re.compile(""), fields)
        if found[2] not in self.checkouts:
            raise Refusal(404, f"No such checkout: {found[2]}")
        return self.expire(found[2]) if found[3] else self.checkouts[found[2]]

    def create(self, fields, is_live=False):
        only(CHECKOUT_FIELDS, fields)
        only(re.compile(""), fields.keys() & {self.unknown})
        form, now = nested(fields), int(time.time())
        try:
            prices = [(line["price_data"], int(line["quantity"])) for line in form["line_items"]]
            total = self.tax + sum(int(price["unit_amount"]) * count for price, count in prices)
            expires = int(form.get("expires_at", now + 86400))
            is_sound = form["mode"] == "payment" and form["success_url"].startswith("http") and total >= 50 and \
                1800 <= expires - now <= 86400 and all(price["product_data"]["name"] for price, _ in prices) and \
                all(len(value) <= 500 for name, value in fields.items() if "metadata" in name)
        except (KeyError, ValueError) as error:
            raise Refusal(400, f"Missing or malformed: {error}") from error
        if not is_sound:
            raise Refusal(400, "A value is out of range")
        name = new_id("cs_live" if is_live else "cs_test", 58)
        self.forms[name] = form
        self.checkouts[name] = {
            "id": name, "object": "checkout.session", "created": now, "expires_at": expires, "livemode": is_live, "mode": "payment",
            "status": "open", "payment_status": "unpaid", "payment_intent": None, "amount_total": total,
            "currency": prices[0][0]["currency"], "metadata": form.get("metadata", {}), "success_url": form["success_url"],
            "cancel_url": form.get("cancel_url"), "url": f"{self.url}/checkout/{name}"}
        return self.checkouts[name]

    def expire(self, name):
        if self.checkouts[name]["status"] != "open":
            raise Refusal(400, "Only an open checkout can expire")
        self.checkouts[name] |= {"status": "expired", "url": None}
        return self.checkouts[name]

    def page_of(self, kind, path, fields, expands):
        only(LIST_FIELDS, fields)
        limit = int(fields.get("limit", 10))
        if set(expands) - {"data.payment_intent"} or not 1 <= limit <= 100 or ("status" in fields and kind != "checkouts"):
            raise Refusal(400, "A parameter does not fit this list")
        everything = getattr(self, kind)
        names = list(reversed(everything))  # the newest first
        if "starting_after" in fields:
            if fields["starting_after"] not in everything:
                raise Refusal(400, "No such object to start after")
            names = names[names.index(fields["starting_after"]) + 1:]
        rows = [row for row in map(everything.get, names)
                if row["created"] >= int(fields.get("created[gte]", 0)) and row["status"] == fields.get("status", row["status"])]
        shown = rows[:min(limit, self.page_most)]
        if expands:
            shown = [row | {"payment_intent": self.payments.get(row["payment_intent"])} for row in shown]
        return {"object": "list", "url": path, "has_more": len(shown) < len(rows), "data": shown}

    # ---- what payers and the treasurer do ----

    def pay(self, name, email="cardholder@bank.example"):
        """`name` is a checkout's ID or address.  Returns the payment's ID, or None if the checkout cannot be paid."""
        with self.lock:
            checkout = self.checkouts[name.rpartition("/")[2]]
            if checkout["status"] != "open" or checkout["expires_at"] < time.time():
                return None
            payment, given = new_id("pi"), self.forms[checkout["id"]].get("payment_intent_data", {})
            self.emails[payment] = email
            self.payments[payment] = {
                "id": payment, "object": "payment_intent", "created": int(time.time()), "amount": checkout["amount_total"],
                "currency": checkout["currency"], "livemode": checkout["livemode"], "status": "succeeded",
                "latest_charge": new_id("ch"), "description": given.get("description"), "metadata": given.get("metadata", {})}
            checkout |= {"status": "complete", "payment_status": "paid", "payment_intent": payment, "url": None}
            return payment

    def sell(self, amount=7500, description="Conference ticket", email="guest@conference.example", metadata=None):
        """Another sale of the same account."""
        fields = {"mode": "payment", "success_url": self.url, "payment_intent_data[description]": description,
                  "line_items[0][quantity]": "1", "line_items[0][price_data][currency]": "usd",
                  "line_items[0][price_data][unit_amount]": str(amount), "line_items[0][price_data][product_data][name]": description}
        for name, value in (metadata or {}).items():
            fields[f"metadata[{name}]"] = fields[f"payment_intent_data[metadata][{name}]"] = value
        with self.lock:
            return self.pay(self.create(fields)["id"], email)

    def refunded(self, payment):
        return sum(one["amount"] for one in self.refunds.values() if one["payment_intent"] == payment and one["status"] == "succeeded")

    def take_back(self, rows, prefix, kind, status, payment, amount):
        with self.lock:
            paid, name = self.payments[payment], new_id(prefix)
            rest = paid["amount"] - self.refunded(payment)
            if not 0 < (amount or rest) <= rest:
                raise Refusal(400, f"Only {dollars(rest)} is left of this payment")
            rows[name] = {"id": name, "object": kind, "created": int(time.time()), "amount": amount or rest, "status": status,
                          "currency": paid["currency"], "charge": paid["latest_charge"], "payment_intent": payment}
            return name

    def refund(self, payment, amount=None, status="succeeded"):
        return self.take_back(self.refunds, "re", "refund", status, payment, amount)

    def dispute(self, payment, status="needs_response"):
        return self.take_back(self.disputes, "du", "dispute", status, payment, None)

    def prevent_dispute(self, payment, case_type):
        with self.lock:
            self.disputes[self.dispute(payment, "prevented")]["payment_method_details"] = {"type": "card", "card": {"case_type": case_type}}

    def conclude(self, name, status):
        """A refund has "failed", or a dispute is "won" or "lost"."""
        with self.lock:
            (self.refunds | self.disputes)[name]["status"] = status

    def export(self):
        text = io.StringIO()
        writer = csv.writer(text)
        writer.writerow(COLUMNS)
        with self.lock:
            for name, paid in reversed(self.payments.items()):
                back, made = self.refunded(name), datetime.datetime.fromtimestamp(paid["created"], datetime.UTC)
                writer.writerow((paid["latest_charge"], paid["description"], f"{made:%Y-%m-%d %H:%M:%S}", dollars(paid["amount"]),
                                 dollars(back), paid["currency"], "Refunded" if back == paid["amount"] else "Paid",
                                 self.emails[name], name))
        return text.getvalue().encode()

    # ---- pages ----

    def checkout_page(self, name):
        checkout = self.checkouts[name]
        if checkout["status"] != "open":
            return f"<h1>This checkout is {checkout['status']}</h1>"
        lines = "".join(f"<li>{html.escape(price['product_data']['name'])}: {dollars(int(price['unit_amount']))}</li>"
                        for price in (line["price_data"] for line in self.forms[name]["line_items"]))
        return (f"<h1>{dollars(checkout['amount_total'])} {checkout['currency'].upper()} at the stand-in for Stripe</h1><ul>{lines}</ul>"
                '<form method="post"><label>Email <input name="email" value="cardholder@bank.example"></label> <button>Pay</button> '
                '<button name="stays" value="yes">Pay, and do not return</button></form>'
                f'<p><a href="{html.escape(checkout["cancel_url"] or "/")}">Back</a></p>')

    def dashboard(self):
        def form(act, *controls, **hidden):
            return (f'<form method="post" action="/{act}">' + "".join(f'<input type="hidden" name="{name}" value="{value}">'
                    for name, value in hidden.items()) + " ".join(controls) + "</form>")

        def buttons(name, labels):
            return [f'<button name="{name}" value="{value}">{label}</button>' for value, label in labels.items()]

        amount, rows = '<label>Amount <input name="amount" size="6"></label>', ""
        for name, paid in reversed(self.payments.items()):
            rows += (f"<h3>{dollars(paid['amount'])}: {html.escape(paid['description'] or '')}</h3><p>{name}</p>"
                     + form("refund", amount, "<button>Refund</button>", '<button formaction="/dispute">Dispute</button>', id=name))
            for one in (self.refunds | self.disputes).values():
                ends = {"failed": "It fails"} if one["object"] == "refund" else {"won": "We win", "lost": "We lose"}
                if one["payment_intent"] == name:
                    rows += form("conclude", f"A {one['object']} of {dollars(one['amount'])}: {one['status']}.",
                                 *buttons("status", ends), id=one["id"])
        return (f"<h1>Stand-in for Stripe</h1><pre>{html.escape(self.settings())}</pre><p>Keys: {', '.join(self.keys)}</p>"
                f"<h2>The API: {FAULTS.get(self.fault)}</h2>" + form("fault", *buttons("fault", FAULTS))
                + "<h2>Another sale</h2>" + form("sell", amount, "<button>Sell a conference ticket</button>")
                + f'<h2>Payments: {len(self.payments)}</h2><p><a href="/payments.csv">Download the export</a></p>{rows}')

    def act(self, path, fields):
        """A form of the pages.  Returns where to go next."""
        amount = round(float(fields.get("amount") or 0) * 100)
        if path.startswith("/checkout/"):
            name = path.removeprefix("/checkout/")
            return self.checkouts[name]["success_url"] if self.pay(name, fields.get("email", "")) and "stays" not in fields else path
        {"/refund": lambda: self.refund(fields["id"], amount), "/dispute": lambda: self.dispute(fields["id"]),
         "/conclude": lambda: self.conclude(fields["id"], fields["status"]), "/sell": lambda: self.sell(amount or 7500),
         "/fault": lambda: setattr(self, "fault", fields["fault"])}[path]()
        return "/"


class Server(http.server.ThreadingHTTPServer):
    request_queue_size = 256


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version, disable_nagle_algorithm = "HTTP/1.1", True

    def log_message(self, *_):
        pass

    def handle(self):
        with contextlib.suppress(ConnectionError):  # the caller was killed, or gave up
            super().handle()

    def answer(self, status, kind, body, **headers):
        self.send_response(status)
        for name, value in {"Content-Type": kind, "Content-Length": len(body), **headers}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)

    def page(self, status, main, **headers):
        self.answer(status, "text/html; charset=utf-8", (
            '<!doctype html><html lang="en"><meta name="viewport" content="width=device-width"><title>Stand-in for Stripe</title>'
            f'<link rel="icon" href="data:,"><main>{main}</main></html>').encode(), **headers)

    def serve_api(self, stripe, path, fields):
        fault = stripe.fault_of(self.command, path)
        while fault == "hang" and not stripe.is_closed and stripe.fault_of(self.command, path) == "hang":
            time.sleep(0.05)
        body = None
        if fault not in ("hang", "down"):
            with stripe.lock:
                try:
                    if fault in ("429", "500"):
                        raise Refusal(int(fault), FAULTS[fault])
                    status, body = 200, json.dumps(stripe.call(self.command, path, fields, self.headers))
                except Refusal as refusal:
                    status, message, *more = refusal.args
                    body = json.dumps({"error": {"type": "invalid_request_error", "message": message, **dict(*more)}})
                stripe.calls.append({"method": self.command, "path": path, "fields": fields, "headers": dict(self.headers),
                                     "status": status, "answer": body, "fault": fault})
        if body is None or fault == "drop":
            self.close_connection = True
        else:
            self.answer(status, "application/json", body.encode())

    def serve(self):
        stripe, (path, _, query) = self.server.stripe, self.path.partition("?")
        sent = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        fields = dict(urllib.parse.parse_qsl(sent or query, keep_blank_values=True))
        if path.startswith("/v1/"):
            self.serve_api(stripe, path, fields)
            return
        with stripe.lock:
            try:
                if self.command == "POST":
                    self.page(303, "", Location=stripe.act(path, fields))
                elif path == "/payments.csv":
                    self.answer(200, "text/csv", stripe.export())
                else:
                    self.page(200, stripe.dashboard() if path == "/" else stripe.checkout_page(path.removeprefix("/checkout/")))
            except (KeyError, ValueError, Refusal) as error:
                self.page(400, f'<h1>That did not work</h1><p>{html.escape(str(error))}</p><p><a href="/">Dashboard</a></p>')

    do_GET = do_POST = serve


def main():
    parser = argparse.ArgumentParser(description=__doc__.partition("  A test")[0])
    parser.add_argument("--port", type=int, default=0, help="on 127.0.0.1; by default, a free one")
    with StripeStandIn(parser.parse_args().port) as stripe, contextlib.suppress(KeyboardInterrupt):
        print(f"The dashboard is at {stripe.url}/\n\nSettings:\n{stripe.settings()}\n"
              f"A line for secrets/courier.secrets:\nstripe-key-vaimh {KEY}\n\nPress Ctrl-C to stop.", flush=True)
        threading.Event().wait()


if __name__ == "__main__":
    main()
