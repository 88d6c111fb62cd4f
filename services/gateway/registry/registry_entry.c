/* An entry's page, its certificate, and its badge picture.  GATEWAY 4.6. */

#include "draw_queue.h"
#include "registry_visit.h"

#include <glib.h>
#include <qrencode.h>
#include <string.h>

#include "page_texts.def"
#include "registry_texts.def"

enum { QUIET_ZONE = 4 };

static const char *member(const struct visit *visit, const char *name)
{
    const char *text = json_string_value(json_object_get(visit->model, name));
    return text ? text : "";
}

/* The QR code as the path of an SVG. */
static void add_code(json_t *model, const char *url)
{
    struct wf_buffer path = {0};
    QRcode *code = QRcode_encodeString8bit(url, 0, QR_ECLEVEL_M);
    if (!code)
        return;
    for (int i = 0; i < code->width * code->width; i++) {
        if (code->data[i] & 1)
            wf_buffer_format(&path, "M%d %dh1v1h-1z", i % code->width + QUIET_ZONE,
                             i / code->width + QUIET_ZONE);
    }
    wf_put_text(model, "qr", wf_buffer_string(&path));
    wf_put_number(model, "qr_side", code->width + 2 * QUIET_ZONE);
    wf_buffer_fini(&path);
    QRcode_free(code);
}

static void add_sharing(struct visit *visit, const struct registry_entry *entry)
{
    struct wf_civil since = wf_date_to_civil(entry->row.since);
    g_autofree char *url = g_uri_escape_string(member(visit, "url"), NULL, FALSE);
    g_autofree char *label = g_uri_escape_string(member(visit, "label"), NULL, FALSE);
    g_autofree char *issuer = g_uri_escape_string(member(visit, "association_name"), NULL, FALSE);
    wf_put(visit->model, "sharing",
           json_pack("{s:s, s:s, s:s, s:i, s:i}", "url", url, "label", label, "issuer", issuer,
                     "year", since.year, "month", since.month));
}

void serve_entry(void *context, const struct wf_http_request *request,
                 const struct http_params *params)
{
    struct visit visit = visit_begin(context, request, "entry.html", TEXT_REGISTRY);
    const struct registry_entry *entry = visit_entry(&visit, params);
    if (!entry)
        return;
    g_autofree char *title = g_strconcat(entry->name, ", ", member(&visit, "label"), NULL);
    g_autofree char *ended = g_strconcat(entry->name, ": ", member(&visit, "status"), NULL);
    g_autofree char *picture = g_strconcat(member(&visit, "url"), "/badge.png", NULL);
    bool is_active = registry_shown(entry) == WF_SHOWN_ACTIVE;
    bool has_ended = registry_shown(entry) == WF_SHOWN_NOT;
    visit.frame.title = is_active ? title : ended;
    visit.frame.picture = is_active ? picture : NULL;
    visit.frame.is_unlisted = !is_active;
    visit.frame.script = "entry.js";
    add_code(visit.model, member(&visit, "url"));
    if (is_active)
        add_sharing(&visit, entry);
    /* Scripts take 404 to mean "not on the registry". */
    visit_show(&visit, has_ended ? 404 : 200, NULL);
}

/* ---- drawings ---- */

struct drawing_kind {
    const char *name, *type, *disposition;
};
struct drawing_visit {
    struct visit visit;
    const struct drawing_kind *kind;
};

static void add_certificate_words(json_t *order, const struct visit *visit,
                                  const struct wf_association *association)
{
    const char *locale = visit->frame.locale;
    g_autofree char *fine_print =
        g_strjoin(" ", wf_in(locale, TEXT_NO_LICENSE), association->trademark_line,
                  association->copyright_line, NULL);
    wf_put_text(order, "paper", strcmp(association->locale, "en-AU") == 0 ? "a4" : "letter");
    wf_put_text(order, "title", wf_in(locale, TEXT_CERTIFICATE));
    wf_put_text(order, "certifies", wf_in(locale, TEXT_CERTIFIES));
    wf_put_text(order, "endorsed_as", wf_in(locale, TEXT_ENDORSED_AS));
    wf_put_text(order, "fine_print", g_strchomp(fine_print));
    wf_put_said(order, "dates", wf_in(locale, TEXT_CERTIFICATE_DATES),
                {"since", member(visit, "since")}, {"due", member(visit, "due")});
    wf_put_said(order, "numbered", wf_in(locale, TEXT_CERTIFICATE_NUMBER),
                {"number", member(visit, "number")}, {"today", member(visit, "today")});
    wf_put_said(order, "check", wf_in(locale, TEXT_CERTIFICATE_CHECK),
                {"address", wf_config_text(visit->gateway->config, "public_url")});
}

/* NULL: the logo cannot be read now. */
static json_t *order_of(const struct visit *visit, const struct drawing_kind *kind)
{
    static const char *const shared[] = {"name", "label", "short", "line", "number", "url"};
    const struct wf_association *association =
        wf_policy_association(visit->gateway->policies, visit->frame.association);
    const struct wf_branding *branding = gateway_branding(visit->gateway, association);
    struct wf_buffer logo = {0};
    if (branding->logo[0] && !gateway_logo(visit->gateway, association, &logo))
        return NULL;
    g_autofree char *encoded = g_base64_encode(logo.data, logo.length);
    json_t *order = json_object();
    for (size_t i = 0; i < G_N_ELEMENTS(shared); i++)
        wf_put_text(order, shared[i], member(visit, shared[i]));
    wf_put_text(order, "kind", kind->name);
    wf_put_text(order, "locale", visit->frame.locale);
    wf_put_text(order, "association", branding->name);
    wf_put_text(order, "color", branding->color);
    wf_put_text(order, "logo", encoded);
    if (visit->gateway->is_sandbox)
        wf_put_text(order, "warning", wf_in(visit->frame.locale, TEXT_DRAWN_IN_SANDBOX));
    add_certificate_words(order, visit, association);
    wf_buffer_fini(&logo);
    return order;
}

static void on_drawn(void *context, enum draw_result result, struct wf_bytes file)
{
    g_autofree struct drawing_visit *drawing = context;
    struct visit *visit = &drawing->visit;
    if (result == DRAW_BUSY) {
        visit_message(visit, 503, TEXT_NOT_NOW, TEXT_NOT_DONE);
    } else if (result != DRAW_DONE) {
        visit_message(visit, 500, TEXT_NOT_DRAWN,
                      result == DRAW_NO_FONT ? TEXT_NO_FONT : TEXT_PAGE_BROKEN);
    } else {
        struct wf_http_response response = {
            .status = 200, .type = drawing->kind->type, .body = file};
        http_field(&response, "Content-Disposition", drawing->kind->disposition);
        http_field(&response, "X-Robots-Tag", "noindex");
        wf_http_answer(visit->gateway->site.http, visit->ticket, &response);
        json_decref(visit->model);
    }
}

static void serve_drawing(struct gateway *gateway, const struct wf_http_request *request,
                          const struct http_params *params, const struct drawing_kind *kind)
{
    struct drawing_visit drawing = {visit_begin(gateway, request, NULL, TEXT_CERTIFICATE), kind};
    const struct registry_entry *entry = visit_entry(&drawing.visit, params);
    if (!entry)
        return;
    if (registry_shown(entry) != WF_SHOWN_ACTIVE) {
        visit_message(&drawing.visit, 404, TEXT_NOT_DRAWN, TEXT_ONLY_ACTIVE);
        return;
    }
    json_t *order = order_of(&drawing.visit, kind);
    if (order)
        draw_queue_add(gateway->drawings, order, request->client, on_drawn,
                       g_memdup2(&drawing, sizeof drawing));
    else
        visit_message(&drawing.visit, 503, TEXT_NOT_NOW, TEXT_NOT_DONE);
    json_decref(order);
}

void serve_certificate(void *context, const struct wf_http_request *request,
                       const struct http_params *params)
{
    static const struct drawing_kind kind = {"certificate", "application/pdf",
                                             "attachment; filename=\"certificate.pdf\""};
    serve_drawing(context, request, params, &kind);
}

void serve_badge_picture(void *context, const struct wf_http_request *request,
                         const struct http_params *params)
{
    static const struct drawing_kind kind = {"badge", "image/png",
                                             "inline; filename=\"badge.png\""};
    serve_drawing(context, request, params, &kind);
}
