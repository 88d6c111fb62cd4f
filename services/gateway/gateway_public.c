/* Pages that anyone may open: the home page, an association's page with its categories and fees, the privacy notice,
 * and also style sheets, scripts, robots.txt, and /livez.  The policy files can name associations that do not use
 * this installation, so the home page lists only those that are "served": intake says so, or their registry has
 * entries. */

#include "apply_find.h"
#include "gateway_assets.h"
#include "http_asset.h"
#include "registry_pages.h"
#include "wf_category_names.h"
#include "wf_format_text.h"

#include <glib.h>
#include <string.h>

#include "gateway_texts.def"
#include "privacy_texts.def"
#include "registry_texts.def"

enum { SERVED_TIMEOUT_MS = 500 };

/* While intake is away or slow, its last answer stays in use. */
static void ask_served(struct page *page)
{
    const struct page_call call = {.message = WF_MESSAGE_SERVED_ASKED,
                                   .to = "intake",
                                   .timeout = SERVED_TIMEOUT_MS,
                                   .is_optional = true};
    const struct page_answer *answer = registry_may_ask(page) ? page_query(page, &call) : NULL;
    if (answer && answer->is_ok && answer->json) {
        json_decref(page->gateway->served);
        page->gateway->served = json_incref(answer->json);
    }
}

static bool is_served(const struct gateway *gateway, const struct wf_association *association)
{
    return wf_flag_in(gateway->served, association->id) ||
           registry_list_count(
               gateway->registry.lists[association - gateway->policies->associations]);
}

json_t *gateway_served(struct page *page)
{
    const struct gateway *gateway = page->gateway;
    json_t *rows = json_array();
    ask_served(page);
    for (int i = 0; i < gateway->policies->count; i++) {
        const struct wf_association *one = &gateway->policies->associations[i];
        if (one != page->frame.policy && !is_served(gateway, one))
            continue;
        const char *name = gateway_branding(gateway, one)->name;
        size_t at = json_array_size(rows);
        while (at && g_ascii_strcasecmp(wf_text_in(json_array_get(rows, at - 1), "name"), name) > 0)
            at--;
        (void)json_array_insert_new(rows, at,
                                    json_pack("{s:s s:s s:b}", "id", one->id, "name", name,
                                              "has_own_pages",
                                              gateway_branding(gateway, one)->has_own_pages));
    }
    return rows;
}

bool gateway_may_serve_more(const struct gateway *gateway)
{
    return !gateway->served || gateway_lacks_rules(gateway, NULL);
}

void serve_front(struct page *page)
{
    const struct gateway *gateway = page->gateway;
    json_t *model = json_pack("{s:o}", "associations", gateway_served(page));
    page->frame.here = "/";
    if (gateway->links_workspace)
        wf_put_text(model, "staff_url", wf_config_text(gateway->config, "staff_url"));
    wf_put_flag(model, "is_incomplete", gateway_may_serve_more(gateway));
    wf_put_flag(model, "local", page->frame.local);
    wf_put_flag(model, "sandbox", page->frame.sandbox);
    page_show(page, "front.html", TEXT_FRONT, model);
}

/* A category has a name on each age line, unless one name serves both. */
static json_t *offered_category(const struct wf_edition *edition, int category, const char *locale)
{
    const char *names[WF_AGE_LINES] = {0};
    for (int line = 1; line < WF_AGE_LINES; line++) {
        if (wf_policy_offers(edition, category, line))
            names[line] = wf_category_title(edition, category, line);
    }
    if (!names[1] && !names[2])
        return NULL;
    json_t *row = registry_category_model(edition, category, names[1] ? 1 : 2, locale);
    wf_put_text(row, "label", names[1] ? names[1] : names[2]);
    if (names[1] && names[2] && strcmp(names[1], names[2]) != 0)
        wf_put_text(row, "older", names[2]);
    return row;
}

const struct wf_association *gateway_open_association(struct page *page)
{
    const struct gateway *gateway = page->gateway;
    const struct wf_association *association =
        registry_association(gateway->policies, page->web.params.values[0]);
    if (association && !is_served(gateway, association))
        ask_served(page);
    if (!registry_is_ready(page))
        return NULL;
    if (!association || (gateway->served && !is_served(gateway, association))) {
        gateway_show_message(page, 404, TEXT_NOT_FOUND, TEXT_SEE_HOME_PAGE, NULL);
        return NULL;
    }
    gateway_page_for(page, association);
    return association;
}

void serve_association(struct page *page)
{
    const struct wf_association *association = gateway_open_association(page);
    if (!association)
        return;
    const struct wf_edition *edition = gateway_edition(page->gateway, association);
    const json_t *fees = find_ask_fees(page, edition->age_lines >> 1 & 1 ? 1 : 2);
    const struct wf_contact *contact = &page->frame.branding->contact;
    json_t *categories = json_array(), *model = json_object();
    for (int category = 1; category < WF_CATEGORIES; category++) {
        json_t *row = offered_category(edition, category, page->web.locale);
        if (!row)
            continue;
        wf_put(row, "fees", find_fees_model(page, fees, category));
        wf_append(categories, row);
    }
    wf_put(model, "categories", categories);
    wf_put_text(model, "id", association->id);
    wf_put_text(model, "person", contact->name);
    wf_put_text(model, "phone", contact->phone);
    wf_put_text(model, "email", contact->email);
    wf_put_text(model, "website", contact->website);
    /* An address that needs a person's ID is of no use to a stranger. */
    if (!strstr(contact->new_application_url, "{{"))
        wf_put_text(model, "portal", contact->new_application_url);
    wf_put_flag(model, "has_own_pages", page->frame.branding->has_own_pages);
    wf_put_flag(model, "has_infants", edition->age_lines >> 1 & 1);
    wf_put_flag(model, "has_older", edition->age_lines >> 2 & 1);
    wf_put_flag(model, "needs_membership", edition->membership_required);
    wf_put_flag(model, "needs_residence", edition->residents_only);
    wf_put_flag(model, "needs_cohort", edition->cohorts);
    wf_put_flag(model, "needs_ethics", edition->code_of_ethics);
    page_show(page, "association.html", TEXT_APPLY_OR_RENEW, model);
}

/* ---- privacy and accessibility ---- */

/* Each line is a paragraph, or after "# " a heading.  Nothing else is markup. */
static void show_privacy(struct page *page, const char *own, json_t *model)
{
    g_auto(GStrv) lines =
        g_strsplit(*own ? own : wf_in(page->web.locale, TEXT_PRIVACY_STANDARD), "\n", -1);
    json_t *parts = json_array();
    for (char **line = lines; *line; line++) {
        bool is_heading = g_str_has_prefix(g_strstrip(*line), "# ");
        if (**line)
            wf_append(parts, json_pack("{s:s}", is_heading ? "heading" : "words",
                                       *line + (is_heading ? 2 : 0)));
    }
    wf_put(model, "parts", parts);
    page_show(page, "privacy.html", TEXT_PRIVACY, model);
}

/* "" if the standard text is in use.  NULL: the store does not answer. */
static const char *own_privacy(struct page *page, const char *language)
{
    struct gateway *gateway = page->gateway;
    struct wf_buffer text = {0};
    struct wf_error error = {0};
    char id[WF_ID_MAX + 1];
    wf_branding_wording_id(page->frame.policy->id, WF_BRANDING_PRIVACY, language, id);
    bool is_read = !gateway->intake.lost &&
                   gateway_read_went(
                       gateway, &gateway->intake,
                       wf_branding_wording(gateway->intake.store, id, &text, NULL, &error), &error);
    const char *own = page_own_buffer(page, &text);
    return is_read ? own : NULL;
}

static void show_privacy_of(struct page *page, const char *id)
{
    gateway_page_for(page, registry_association(page->gateway->policies, id));
    if (!page->frame.policy) {
        page_not_found(page);
        return;
    }
    const char *language = wf_language_known(page->web.locale);
    const char *other = strcmp(language, "es") == 0 ? "en" : "es";
    const char *own = own_privacy(page, language), *others = own_privacy(page, other);
    if (own && others)
        show_privacy(page, own, json_pack("{s:s}", "own_in", !*own && *others ? other : ""));
    else
        gateway_show_message(page, 503, TEXT_PAGE_AWAY, TEXT_PAGE_AWAY_HELP, NULL);
}

void serve_privacy(struct page *page)
{
    show_privacy_of(page, page->web.params.values[0]);
}

/* A site that serves one association has only that one's text. */
void serve_site_privacy(struct page *page)
{
    json_t *served = page_keep(page, gateway_served(page));
    if (json_array_size(served) <= 1 && gateway_lacks_rules(page->gateway, NULL))
        gateway_show_unread(page);
    else if (json_array_size(served) == 1)
        show_privacy_of(page, wf_text_in(json_array_get(served, 0), "id"));
    else
        show_privacy(page, "", json_pack("{s:O}", "associations", served));
}

/* ---- files and health ---- */

static const char *asset_type(const char *name)
{
    if (g_str_has_suffix(name, ".css"))
        return "text/css; charset=utf-8";
    if (g_str_has_suffix(name, ".js"))
        return "text/javascript; charset=utf-8";
    return g_str_has_suffix(name, ".svg") ? "image/svg+xml" : NULL;
}

void serve_asset(void *context, const struct wf_http_request *request,
                 const struct http_params *params)
{
    struct gateway *gateway = context;
    const struct wf_asset *asset = gateway_assets;
    while (asset->name && strcmp(asset->name, params->values[0]) != 0)
        asset++;
    if (asset->name && asset_type(asset->name))
        http_asset_answer(gateway->site.http, request, gateway_assets, asset->name,
                          asset_type(asset->name));
    else
        gateway_send_not_found(gateway, request);
}

void serve_icon_again(struct page *page)
{
    page_done(page, "/assets/icon.svg", NULL);
}

/* Search engines must not index a rater's page, because its address is the token. */
void serve_robots(struct page *page)
{
    (void)page_send(
        page, 200, "text/plain; charset=utf-8",
        wf_bytes_of("User-agent: *\nDisallow: /rate/\nDisallow: /rated/\nDisallow: /ops\n"
                    "Disallow: /watcher/\nDisallow: /listing/\nDisallow: /renew/\nDisallow: /my/\n"
                    "Disallow: /sandbox/\nDisallow: /v1/\n"));
}

void serve_livez(void *context, const struct wf_http_request *request,
                 const struct http_params *params)
{
    struct gateway *gateway = context;
    (void)params;
    page_site_send_plain(&gateway->site, request->ticket, 200, "the loop turns\n");
}
