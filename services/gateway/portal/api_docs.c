/* The documentation for portals, which the build makes from proto/docs. */

#include "gateway.h"
#include "gateway_assets.h"
#include "wf_format_text.h"

#include <string.h>

#include "docs_texts.def"

static const struct document {
    const char *name, *asset;
    const char *title; /* NULL: a source file, not a page */
} documents[] = {
    {"start", "docs_start.html", TEXT_START},
    {"exam", "docs_exam.html", TEXT_EXAM},
    {"guide", "docs_guide.html", TEXT_GUIDE},
    {"requests", "docs_requests.html", TEXT_REQUESTS},
    {"events", "docs_events.html", TEXT_EVENTS},
    {"outcomes", "docs_outcomes.html", TEXT_OUTCOMES},
    {"objects", "docs_objects.html", TEXT_OBJECTS},
    {"reasons", "docs_reasons.html", TEXT_REASONS},
    {"door.proto", "door.proto", NULL},
    {"events.proto", "events.proto", NULL},
    {"outbox.py", "outbox.py", NULL},
    {"receiver.py", "receiver.py", NULL},
};

static void send_file(struct page *page, const char *asset, const char *type)
{
    gateway_send_tagged(page, type, wf_asset_bytes(gateway_assets, asset), "public, max-age=300");
}

static void show_document(struct page *page, const struct document *document)
{
    const char *url = wf_config_text(page->gateway->config, "public_url");
    page->frame.wide = true;
    page_show(
        page, document->asset, document->title,
        json_pack("{s:s%}", "address", url, strlen(url) - (size_t)g_str_has_suffix(url, "/")));
}

void serve_docs(struct page *page)
{
    const char *name = strcmp(page->web.path, "/docs") == 0 ? "start" : page->web.params.values[0];
    const struct document *document = documents, *end = documents + G_N_ELEMENTS(documents);
    while (document < end && strcmp(document->name, name) != 0)
        document++;
    gateway_page_in_english(page, "/docs");
    if (document == end)
        gateway_show_message(page, 404, TEXT_UNKNOWN, TEXT_WHERE, NULL);
    else if (document->title)
        show_document(page, document);
    else
        send_file(page, document->asset, "text/plain; charset=utf-8");
}

/* OpenAPI or AsyncAPI. */
void serve_api_description(struct page *page)
{
    bool is_openapi = g_str_has_prefix(page->web.path, "/v1/openapi");
    send_file(page, is_openapi ? "openapi.json" : "asyncapi.json", "application/json");
}
