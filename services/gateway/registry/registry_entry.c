/* The public proof of one endorsement (an "entry" of the registry): its page with a QR code, its certificate as a
 * PDF, and its badge as a PNG.  Only an active endorsement has the two files.  serve_drawing() puts an order for one
 * into the draw queue and sleeps; on_drawn() stashes the file and runs the page again, which then sends it. */

#include "draw_queue.h"
#include "registry_pages.h"
#include "wf_locale.h"

#include <glib.h>
#include <qrencode.h>
#include <string.h>

#include "page_texts.def"
#include "registry_texts.def"

enum { QUIET_ZONE = 4 };

void registry_add_qr_code(json_t *model, const char *url)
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

/* The category as it is named away from the page, where nothing else would say that it is emerging. */
static const char *shared_label(struct page *page, const json_t *model)
{
    const char *label = wf_text_in(model, "label");
    return wf_flag_in(model, "emerging")
               ? page_format(page, "%s (%s)", label, wf_in(page->web.locale, TEXT_ENTRY_EMERGING))
               : label;
}

/* The credential's `awardedDate`, or WF_NO_DATE if the page shows no date. */
static wf_date awarded_on(const struct registry_row *row)
{
    return row->first ? row->first : row->since;
}

static void add_sharing(struct page *page, json_t *model, const struct registry_entry *entry)
{
    wf_date on = awarded_on(&entry->row);
    struct wf_civil awarded = on == WF_NO_DATE ? (struct wf_civil){0} : wf_date_to_civil(on);
    g_autofree char *url = g_uri_escape_string(wf_text_in(model, "url"), NULL, FALSE);
    g_autofree char *label = g_uri_escape_string(shared_label(page, model), NULL, FALSE);
    g_autofree char *issuer =
        g_uri_escape_string(wf_text_in(model, "association_name"), NULL, FALSE);
    wf_put(model, "sharing",
           json_pack("{s:s, s:s, s:s, s:i, s:i}", "url", url, "label", label, "issuer", issuer,
                     "year", awarded.year, "month", awarded.month));
}

/* Adds what the category requires, by the rules of the day of endorsement that the page shows.  If it shows none, or
 * the policy does not have the category on that day, today's rules apply, so the figures never give away a hidden
 * date. */
static void add_category(struct page *page, json_t *model, const struct registry_row *row)
{
    const struct wf_association *association = page->frame.policy;
    wf_date on = awarded_on(row);
    if (on == WF_NO_DATE || on < association->editions[0].from ||
        !wf_policy_offers(wf_policy_edition(association, on), row->category, row->line))
        on = wf_policy_local_date(page->gateway->policies, association, page->web.now);
    const struct wf_edition *edition = wf_policy_edition(association, on);
    json_t *category = registry_category_model(edition, row->category, row->line, page->web.locale);
    if (wf_policy_offers(edition, row->category, row->line))
        wf_put_text(category, "rules_on", wf_day(page->web.locale, on));
    wf_put_flag(category, "is_for_infants", row->line == 1);
    wf_put(model, "category", category);
}

void serve_entry(struct page *page)
{
    const struct registry_entry *entry = registry_entry_wanted(page);
    if (!entry)
        return;
    json_t *model = registry_about(page, entry);
    const char *title = page_format(page, "%s: %s", entry->name, wf_text_in(model, "status"));
    page->frame.script = "entry.js";
    wf_put_flag(model, "is_earlier", !registry_is_own_handle(entry, page->web.params.values[1]));
    registry_add_qr_code(model, wf_text_in(model, "url"));
    if (registry_shown(entry) != WF_SHOWN_NOT)
        add_category(page, model, &entry->row);
    if (registry_shown(entry) == WF_SHOWN_ACTIVE) {
        title = page_format(page, "%s, %s", entry->name, shared_label(page, model));
        page->frame.is_unlisted = entry->row.is_unlisted;
        if (!entry->row.is_unlisted)
            page->frame.picture = page_format(page, "%s/badge.png", wf_text_in(model, "url"));
        add_sharing(page, model, entry);
    }
    /* Scripts take 404 to mean "not on the registry". */
    page_show_status(page, registry_shown(entry) == WF_SHOWN_NOT ? 404 : 200, "entry.html", title,
                     json_incref(model));
}

/* ---- drawings ---- */

struct drawn {
    enum draw_result result;
    size_t length;
    uint8_t file[];
};

static void add_certificate_words(json_t *order, const struct page *page, const json_t *model,
                                  const struct wf_association *association)
{
    const char *locale = page->web.locale;
    g_autofree char *fine_print =
        g_strjoin(" ", wf_in(locale, TEXT_NO_LICENSE), association->trademark_line,
                  association->copyright_line, NULL);
    wf_put_text(order, "paper", strcmp(association->locale, "en-AU") == 0 ? "a4" : "letter");
    wf_put_text(order, "title", wf_in(locale, TEXT_CERTIFICATE));
    wf_put_text(order, "certifies", wf_in(locale, TEXT_CERTIFIES));
    wf_put_text(order, "fine_print", g_strchomp(fine_print));
    const char *dates = *wf_text_in(model, "first")   ? TEXT_CERTIFICATE_BOTH_DAYS
                        : *wf_text_in(model, "since") ? TEXT_CERTIFICATE_DATES
                                                      : TEXT_CERTIFICATE_DUE;
    wf_put_formatted(order, "dates", wf_in(locale, dates), {"first", wf_text_in(model, "first")},
                     {"since", wf_text_in(model, "since")}, {"due", wf_text_in(model, "due")});
    wf_put_formatted(order, "numbered", wf_in(locale, TEXT_CERTIFICATE_NUMBER),
                     {"number", wf_text_in(model, "number")},
                     {"today", wf_text_in(model, "today")});
    wf_put_formatted(order, "check", wf_in(locale, TEXT_CERTIFICATE_CHECK),
                     {"address", wf_config_text(page->gateway->config, "public_url")});
}

/* NULL: the logo cannot be read now. */
static json_t *order_of(const struct page *page, const json_t *model, const char *kind,
                        bool is_emerging)
{
    static const char *const shared[] = {"name", "label", "short", "line", "number", "url"};
    const struct wf_association *association = page->frame.policy;
    const struct wf_branding *branding = gateway_branding(page->gateway, association);
    struct wf_buffer logo = {0};
    if (branding->logo[0] && !gateway_logo(page->gateway, association, &logo))
        return NULL;
    g_autofree char *encoded = g_base64_encode(logo.data, logo.length);
    json_t *order = json_object();
    for (size_t i = 0; i < G_N_ELEMENTS(shared); i++)
        wf_put_text(order, shared[i], wf_text_in(model, shared[i]));
    wf_put_text(order, "kind", kind);
    wf_put_text(order, "locale", page->web.locale);
    wf_put_text(order, "association", branding->name);
    wf_put_text(order, "color", branding->color);
    wf_put_text(order, "logo", encoded);
    if (page->gateway->is_sandbox)
        wf_put_text(order, "warning", wf_in(page->web.locale, TEXT_DRAWN_IN_SANDBOX));
    add_certificate_words(order, page, model, association);
    wf_put_text(
        order, "endorsed_as",
        wf_in(page->web.locale, is_emerging ? TEXT_ENDORSED_AS_EMERGING : TEXT_ENDORSED_AS));
    if (is_emerging && strcmp(kind, "badge") == 0) /* it has no sentence that could say so */
        wf_put_formatted(order, "line", wf_in(page->web.locale, TEXT_LINE_EMERGING),
                         {"line", wf_text_in(model, "line")});
    wf_buffer_fini(&logo);
    return order;
}

static void on_drawn(void *context, enum draw_result result, struct wf_bytes file)
{
    struct page *page = context;
    struct drawn *drawn = g_malloc(sizeof *drawn + file.length);
    drawn->result = result;
    drawn->length = file.length;
    if (file.length)
        memcpy(drawn->file, file.data, file.length);
    page_stash(page, drawn, g_free);
    if (page_is_waiting(page)) /* else the file was at hand, and the page is still running */
        page_run(page);
}

static void serve_drawing(struct page *page, const char *kind, const char *type,
                          const char *disposition)
{
    const struct registry_entry *entry = registry_entry_wanted(page);
    if (!entry)
        return;
    const json_t *model = registry_about(page, entry);
    if (registry_shown(entry) != WF_SHOWN_ACTIVE) {
        gateway_show_message(page, 404, TEXT_NOT_DRAWN, TEXT_ONLY_ACTIVE, NULL);
        return;
    }
    /* The first run queues the order.  on_drawn() stashes the result, either at once or before a later run.  With
     * neither an order nor a result, the logo could not be read. */
    json_t *order = page_stashed(page)
                        ? NULL
                        : page_keep(page, order_of(page, model, kind, entry->row.is_emerging));
    if (order)
        draw_queue_add(page->gateway->drawings, order, page->client, on_drawn, page);
    const struct drawn *drawn = page_stashed(page);
    if (order && !drawn) {
        page_pause(page, WF_NEVER);
    } else if (!drawn || drawn->result == DRAW_BUSY) {
        gateway_show_message(page, 503, TEXT_NOT_NOW, TEXT_NOT_DONE, NULL);
    } else if (drawn->result != DRAW_DONE) {
        page_report_failure(page, "why=%s",
                            drawn->result == DRAW_NO_FONT ? "a font is missing"
                                                          : "the drawing failed");
        gateway_show_message(page, 500, TEXT_NOT_DRAWN,
                             drawn->result == DRAW_NO_FONT ? TEXT_NO_FONT : TEXT_PAGE_BROKEN, NULL);
    } else if (page_send(page, 200, type, (struct wf_bytes){drawn->file, drawn->length})) {
        http_field(&page->web.run.response, "Content-Disposition", disposition);
        http_field(&page->web.run.response, "X-Robots-Tag", "noindex");
    }
}

void serve_certificate(struct page *page)
{
    serve_drawing(page, "certificate", "application/pdf",
                  "attachment; filename=\"certificate.pdf\"");
}

void serve_badge_picture(struct page *page)
{
    serve_drawing(page, "badge", "image/png", "inline; filename=\"badge.png\"");
}
