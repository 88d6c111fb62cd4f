"""The OpenAPI and AsyncAPI documents."""
import json
import re

from api import Api, Json, record, ref
from tables import PREFIX, SUFFIX, pascal

VERSION = "1"
STRUCTURED, BATCH = "application/cloudevents+json", "application/cloudevents-batch+json"
PROTOBUF_TYPES = {"string": "string", "bytes": "string", "bool": "boolean",
                  **dict.fromkeys(("int32", "int64", "uint32", "uint64"), "integer")}


def section(api: Api, title: str) -> str:
    """A section of the guide, as Markdown."""
    return re.split(r"\n## ", api.tables.text("proto/docs/guide.md").split(f"\n## {title}\n")[1])[0].strip()


def parameters(place: str, members: Json) -> list[Json]:
    return [{"name": name.rstrip("?"), "in": place, "required": not name.endswith("?"), "description": schema["description"],
             "schema": {key: value for key, value in schema.items() if key != "description"}}
            for name, schema in members.items()]


def answers(api: Api, row: Json) -> Json:
    """Every status of a request, with its type and description.  A type may list alternatives with commas."""
    usual = {} if row.get("public") else {status: f"Problem {text}" for status, text in api.statuses.items()}
    return {status: line.split(maxsplit=1) for status, line in sorted((usual | row["answers"]).items())}


def response(api: Api, row: Json, status: str, word: str, description: str) -> Json:
    schemas = [api.type(each) for each in word.split(",")]
    media = "application/problem+json" if word == "Problem" else row.get("media", "application/json")
    headers = api.members(row.get("gives", "")) if status < "400" else {}
    if status in ("429", "503"):
        headers = api.members("Retry-After integer The seconds to wait.")
    result: Json = {"description": description}
    if word != "-":
        result["content"] = {media: {"schema": schemas[0] if len(schemas) == 1 else {"oneOf": schemas}}}
    if headers:
        result["headers"] = {name.rstrip("?"): {"schema": schema} for name, schema in headers.items()}
    return result


def operation(api: Api, row: Json) -> Json:
    result = {"operationId": row["id"], "tags": [row["group"]], "summary": row["title"], "description": row["does"],
              "security": [] if row.get("public") else [{"token": []}],
              "parameters": [each for place, members in row["parameters"].items() for each in parameters(place, members)],
              "responses": {status: response(api, row, status, *answer) for status, answer in answers(api, row).items()}}
    if row.get("body") == "Event":
        result["requestBody"] = {"required": True, "content": {STRUCTURED: {"schema": ref("Event")},
                                                               BATCH: {"schema": api.type("Event[]")}}}
    elif row.get("body") == "File":
        form = record({"file": api.type("binary") | {"description": "The file, with its name."}})
        result["requestBody"] = {"required": True, "content": {"multipart/form-data": {"schema": form}}}
    elif "body" in row:
        content = {"schema": record(api.members(row["body"])), "example": row["example"]}
        result["requestBody"] = {"required": True, "content": {"application/json": content}}
    return result


def with_schemas(document: Json, schemas: Json) -> Json:
    """Adds the schemas that the document refers to."""
    used = document["components"]["schemas"] = {}
    while missing := [name for name in re.findall(r'"#/components/schemas/(\w+)"', json.dumps(document)) if name not in used]:
        used.update({name: schemas[name] for name in missing})
    return document


def openapi(api: Api) -> Json:
    paths: Json = {}
    for name, row in api.requests.items():
        method, path = name.split()
        paths.setdefault(path, {})[method.lower()] = operation(api, row)
    push = {"operationId": "receiveOutcome", "summary": "Receive an outcome", "description": section(api, "Webhooks"),
            "security": [], "parameters": parameters("header", api.members(api.shapes["WebhookHeaders"])),
            "requestBody": {"content": {STRUCTURED: {"schema": {"oneOf": [ref("Outcome"), ref("WebhookTest")]}}}},
            "responses": {"2XX": {"description": "You have it."}, "410": {"description": "Stop pushing."}}}
    token = {"type": "http", "scheme": "bearer", "description": "The token that an operator gave your portal."}
    return with_schemas({
        "openapi": "3.1.0",
        "info": {"title": "Endorse", "version": VERSION, "description": section(api, "Events")},
        "servers": [{"url": "/"}],
        "externalDocs": {"url": "/docs"},
        "tags": [{"name": group} for group in dict.fromkeys(row["group"] for row in api.requests.values())],
        "paths": paths,
        "webhooks": {"outcome": {"post": push}},
        "x-codes": {title: row["codes"] for title, row in api.codes.items()},
        "components": {"securitySchemes": {"token": token}},
    }, api.schemas)


def protobuf(api: Api, name: str) -> Json:
    """The structure of a protobuf type, under the names of its .proto file."""
    if name not in api.tables.messages:
        return api.type(PROTOBUF_TYPES.get(name, name))
    members = {}
    for field in api.tables.messages[name]:
        schema = protobuf(api, field.type)
        members[field.name + "?"] = ({"type": "array", "items": schema} if field.repeated else schema) | \
            ({"description": field.comment} if field.comment else {})
    return {"title": name} | record(members)


def asyncapi(api: Api) -> Json:
    def messages(channel: str, *names: str) -> Json:
        return {"channel": {"$ref": f"#/channels/{channel}"},
                "messages": [{"$ref": f"#/channels/{channel}/messages/{name}"} for name in names]}

    frames = {name: {"contentType": "application/x-protobuf", "summary": f"endorse.v1.{name} of /docs/door.proto",
                     "correlationId": {"location": "$message.payload#/request"}, "payload": protobuf(api, name)}
              for name in ("DoorRequest", "DoorReply")}
    frames["DoorRequest"]["x-data"] = {PREFIX + name + SUFFIX: f"endorse.v1.{row['message']}" for name, row in api.events.items()}
    pushes = {name: {"headers": ref("WebhookHeaders"), "payload": ref(name)}
              for name in [*(pascal(outcome) + "Outcome" for outcome in api.outcomes), "WebhookTest"]}
    return with_schemas({
        "asyncapi": "3.0.0",
        "info": {"title": "Endorse", "version": VERSION, "description": "The ZeroMQ door and the webhooks. See /docs."},
        "defaultContentType": STRUCTURED,
        "servers": {
            "door": {"host": "{address}", "protocol": "zmtp", "variables": {"address": {"default": "127.0.0.1:8082"}},
                     "security": [{"type": "asymmetricEncryption", "description": "Your portal's CURVE key."}]},
            "portal": {"host": "{host}", "protocol": "https", "variables": {"host": {"default": "portal.example"}}}},
        "channels": {
            "door": {"description": section(api, "ZeroMQ"), "servers": [{"$ref": "#/servers/door"}], "messages": frames},
            "webhook": {"description": section(api, "Webhooks"), "servers": [{"$ref": "#/servers/portal"}], "messages": pushes}},
        "operations": {
            "answerRequest": {"action": "receive", **messages("door", "DoorRequest"), "reply": messages("door", "DoorReply")},
            "pushOutcome": {"action": "send", **messages("webhook", *pushes), "bindings": {"http": {"method": "POST"}}}},
        "components": {},
    }, api.schemas)
