/* The documentation for portals, which the build makes from proto/docs.  GATEWAY 7. */

#include "gateway.h"
#include "gateway_assets.h"
#include "http_asset.h"
#include "wf_say.h"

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
};

static void send_document(struct gateway *gateway, const struct wf_http_request *request,
                          const struct document *document)
{
    if (!document->title) {
        http_asset_answer(gateway->site.http, request, gateway_assets, document->asset,
                          "text/plain; charset=utf-8");
        return;
    }
    struct gateway_frame frame = gateway_public_frame(gateway, request, document->title, "/docs");
    const char *url = wf_config_text(gateway->config, "public_url");
    size_t length = strlen(url);
    if (length > 0 && url[length - 1] == '/')
        length--;
    frame.wide = true;
    gateway_send_html(gateway, request->ticket, 200, document->asset,
                      json_pack("{s:s%}", "address", url, length), &frame);
}

void serve_docs(void *context, const struct wf_http_request *request,
                const struct http_params *params)
{
    (void)params;
    send_document(context, request, &documents[0]);
}

void serve_docs_part(void *context, const struct wf_http_request *request,
                     const struct http_params *params)
{
    for (size_t i = 0; i < sizeof documents / sizeof documents[0]; i++) {
        if (strcmp(documents[i].name, params->values[0]) == 0) {
            send_document(context, request, &documents[i]);
            return;
        }
    }
    struct gateway_frame frame = gateway_public_frame(context, request, TEXT_UNKNOWN, NULL);
    gateway_send_message(context, request->ticket, 404, &frame, TEXT_UNKNOWN, TEXT_WHERE, NULL);
}

void serve_openapi(void *context, const struct wf_http_request *request,
                   const struct http_params *params)
{
    const struct gateway *gateway = context;
    (void)params;
    http_asset_answer(gateway->site.http, request, gateway_assets, "openapi.json",
                      "application/json");
}

void serve_asyncapi(void *context, const struct wf_http_request *request,
                    const struct http_params *params)
{
    const struct gateway *gateway = context;
    (void)params;
    http_asset_answer(gateway->site.http, request, gateway_assets, "asyncapi.json",
                      "application/json");
}
