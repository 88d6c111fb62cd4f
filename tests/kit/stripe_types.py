"""Checks what the stand-in was sent, and what it answered, against the types of Stripe's npm package."""
import json
import os
import pathlib
import re
import subprocess
import tempfile

from stripe_stand_in import nested
from system import BUILD, PATIENCE, need_node_package

MODULES = os.path.join(BUILD, "node", "node_modules")
# By method and path: the types of the parameters and of the answer.
TYPES = {"POST checkout/sessions": ("Checkout.SessionCreateParams", "Stripe.Checkout.Session"),
         "GET checkout/sessions/ID": ("Checkout.SessionRetrieveParams", "Stripe.Checkout.Session"),
         "POST checkout/sessions/ID/expire": ("Checkout.SessionExpireParams", "Stripe.Checkout.Session"),
         "GET checkout/sessions": ("Checkout.SessionListParams", "Stripe.ApiList<Stripe.Checkout.Session>"),
         "GET refunds": ("RefundListParams", "Stripe.ApiList<Stripe.Refund>"),
         "GET disputes": ("DisputeListParams", "Stripe.ApiList<Stripe.Dispute>")}
# The stand-in leaves members out.  Each enum of the package also takes any other string, which would hide a misspelled value.
HEAD = """import Stripe from 'stripe';
type Named<T> = T extends string ? (string extends T ? never : T) : never;
type Known<T> = [Named<T>] extends [never] ? T : Named<T> | Exclude<T, string>;
type Strict<T> = T extends (infer E)[] ? Strict<Known<E>>[] : T extends string ? T : T extends object ? {[K in keyof T]: Strict<Known<T[K]>>} : T;
type Some<T> = T extends (infer E)[] ? Some<E>[] : T extends string ? T : T extends object ? {[K in keyof T]?: Some<T[K]>} : T;
"""


def need_stripe_package():
    need_node_package("stripe")


def typed(text):
    """A form has only texts."""
    return int(text) if text.isdecimal() else {"true": True, "false": False}.get(text, text)


def complaints(calls):
    """What tsc says, one line each.  `calls` has every kind of call."""
    lines, seen = {}, set()
    for call in calls:
        kind = call["method"] + " " + re.sub(r"cs_\w+", "ID", call["path"].removeprefix("/v1/"))
        asked, answered = TYPES[kind]
        lines[json.dumps(call["headers"]["Stripe-Version"]) + " satisfies Stripe.LatestApiVersion;"] = None
        lines[f"({json.dumps(nested({name: typed(text) for name, text in call['fields'].items()}))}) satisfies Strict<Stripe.{asked}>;"] = None
        if call["status"] == 200:
            lines[f"({call['answer']}) satisfies Some<Strict<{answered}>>;"] = None
            seen.add(kind)
    assert seen == set(TYPES), seen
    with tempfile.TemporaryDirectory() as folder:
        pathlib.Path(folder, "node_modules").symlink_to(MODULES)
        pathlib.Path(folder, "calls.mts").write_text(HEAD + "\n".join(lines))
        done = subprocess.run(["node_modules/.bin/tsc", "--strict", "--skipLibCheck", "--noEmit", "--module", "nodenext", "--lib", "es2020",
                               "calls.mts"], cwd=folder, capture_output=True, text=True, timeout=PATIENCE, check=False)
    assert not done.stderr, done
    return [line for line in done.stdout.splitlines() if not line.startswith(" ")]
