"""A portal that knows only an address and a token, and checks every answer against /v1/openapi.json."""
import json
import re
import urllib.error
import urllib.parse
import urllib.request
import uuid

import jsonschema

from system import PATIENCE, dump
from workspace import as_multipart


def closed(schema):
    """Clients must allow for new members.  Here, one that is not documented is a failure."""
    return schema | {"additionalProperties": False} if schema.get("type") == "object" and "properties" in schema else schema


class DocumentedPortal:
    def __init__(self, url, token):
        self.url, self.token = url, token
        self.document = json.loads(self.page("/v1/openapi.json"), object_hook=closed)
        self.schemas = self.document["components"]["schemas"]
        self.operations = {operation["operationId"]: (path, operation | {"method": method.upper()})
                           for path, methods in self.document["paths"].items() for method, operation in methods.items()}
        self.called = set()
        self.types = {}
        for union in ("Event", "Outcome"):
            for choice in self.schemas[union]["oneOf"]:
                schema = self.schemas[choice["$ref"].split("/")[-1]]
                self.types[schema["properties"]["type"]["const"]] = schema
            self.schemas[union] = {"byType": True}  # quicker than trying each choice, and its errors are clear
        self.validator = jsonschema.validators.extend(jsonschema.Draft202012Validator, {
            "byType": lambda validator, _, value, __: validator.descend(value, self.types[value["type"]])})

    def page(self, path):
        with urllib.request.urlopen(self.url + path, timeout=PATIENCE) as answer:
            return answer.read().decode()

    def check(self, value, schema):
        validator = self.validator(schema, resolver=jsonschema.RefResolver("", self.document),
                                   format_checker=jsonschema.FormatChecker(["date"]))
        errors = [f"{cause.json_path}: {cause.message[:200]}" for error in validator.iter_errors(value)
                  for cause in error.context or [error]]
        assert not errors, "\n".join([dump(value)[:500], *errors])

    def call(self, name, body=None, /, expect=(200, 202), **parameters):
        path, operation = self.operations[name]
        assert set(parameters) <= {each["name"] for each in operation["parameters"]}, (name, parameters)
        path = re.sub(r"\{(\w+)\}", lambda match: str(parameters.pop(match[1])), path)
        request = urllib.request.Request(f"{self.url}{path}?{urllib.parse.urlencode(parameters)}".rstrip("?"),
                                         method=operation["method"])
        if operation["security"]:
            request.add_header("Authorization", f"Bearer {self.token}")
        if isinstance(body, bytes):
            request.data, media = as_multipart({"file": ("invented.pdf", body)})
            assert media.split(";")[0] in operation["requestBody"]["content"], name
            request.add_header("Content-Type", media)
        elif "requestBody" in operation:
            media, content = list(operation["requestBody"]["content"].items())[isinstance(body, list)]
            body = content["example"] if body is None else body
            self.check(body, content["schema"])
            request.data = json.dumps(body).encode()
            request.add_header("Content-Type", media)
        try:
            answer = urllib.request.urlopen(request, timeout=PATIENCE)
        except urllib.error.HTTPError as error:
            answer = error
        with answer:
            media, text = answer.headers.get_content_type(), answer.read().decode()
        assert answer.status in expect, (name, body, answer.status, text)
        value = json.loads(text) if media.endswith("json") else text
        documented = operation["responses"][str(answer.status)]
        self.check(value, (documented["content"].get(media) or documented["content"]["*/*"])["schema"])
        assert all(header in answer.headers for header in documented.get("headers", {})), (name, answer.headers.keys())
        self.called.add(name)
        return value

    def send(self, subject, name, **data):
        return self.call("publish", {"specversion": "1.0", "id": str(uuid.uuid4()), "source": "urn:portal:test",
                                     "subject": subject, "type": f"org.endorse.{name}.v1", "data": data})

    def outcomes(self, **filters):
        page = self.call("listOutcomes", **filters)
        return page["outcomes"] + (self.outcomes(**filters | {"after": page["next"]}) if page["next"] else [])
