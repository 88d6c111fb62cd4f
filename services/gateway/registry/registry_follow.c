/* What visitors ask about an entry and confirm by a mailed link: to hear of changes, or to show a place or
 * number beside their own name.  Opening a link changes nothing, because mail scanners open them too.
 * GATEWAY 4.8. */

#include "registry_preferences.h"
#include "registry_visit.h"
#include "wf_seal.h"
#include "wf_validate.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <sodium.h>
#include <string.h>

#include "registry_texts.def"

enum { LETTERS_OF_ONE_CLIENT = 30 };

/* A field of the posted form without blanks around it; NULL if it is missing or the form is malformed. */
static char *field_of(const struct wf_http_request *request, const char *name)
{
    struct http_form form = {0};
    struct wf_error error = {0};
    char *value = http_form_read(&form, request->body, &error) == 0
                      ? g_strdup(http_form_value(&form, name))
                      : NULL;
    http_form_fini(&form);
    return value ? g_strstrip(value) : NULL;
}

/* Counts a letter that a stranger causes.  Beyond the hour's limits, answers and returns false. */
static bool may_mail(struct visit *visit, uint64_t client)
{
    struct gateway_letters *letters = &visit->gateway->letters;
    unsigned own = 0;
    if (visit->gateway->monotonic >= letters->until)
        *letters = (struct gateway_letters){.until = visit->gateway->monotonic + WF_HOUR};
    for (size_t i = 0; i < letters->count; i++)
        own += letters->clients[i] == client;
    if (own == LETTERS_OF_ONE_CLIENT || letters->count == G_N_ELEMENTS(letters->clients)) {
        visit_show(visit, 429, TEXT_TOO_MANY_LETTERS);
        return false;
    }
    letters->clients[letters->count++] = client;
    return true;
}

/* Opens the token and reads what it is about.  On failure, answers and returns false. */
static bool open_link(struct visit *visit, const char *kind, const char *token,
                      struct wf_link *link)
{
    visit->frame.quiet = visit->frame.is_unlisted = true;
    if (!wf_entry_link_open(visit->gateway->person_key, kind, token, link)) {
        visit_message(visit, 404, TEXT_LINK_BROKEN, TEXT_LINK_BROKEN_HELP);
        return false;
    }
    if (!registry_preferences_read(visit->gateway, wf_partition(link->id))) {
        visit_message(visit, 503, TEXT_NOT_NOW, TEXT_NOT_DONE);
        return false;
    }
    return visit_is_ready(visit);
}

/* ---- watchers ---- */

/* Spellings that reach one mailbox share its limits: letter case and "+tags" do not count. */
static char *watcher_id(const struct gateway *gateway, const char *email)
{
    uint8_t digest[32];
    char digits[WF_WATCHER_DIGITS + 1];
    g_autofree char *named =
        g_strdup_printf("watcher %.*s%s", (int)strcspn(email, "+@"), email, strchr(email, '@'));
    g_autofree char *folded = g_utf8_casefold(named, -1);
    wf_hmac(gateway->person_key, wf_bytes_of(folded), digest);
    return g_strconcat(WF_WATCHER_PREFIX,
                       sodium_bin2hex(digits, sizeof digits, digest, WF_WATCHER_DIGITS / 2), NULL);
}

static void ask_to_watch(struct visit *visit, const struct registry_entry *entry, const char *email)
{
    g_autofree char *id = watcher_id(visit->gateway, email);
    Endorse__V1__WatchAsked asked = ENDORSE__V1__WATCH_ASKED__INIT;
    asked.association = (char *)entry->row.association;
    asked.entry = (char *)entry->handle;
    asked.person_id = (char *)entry->row.person;
    asked.language = (char *)wf_language_known(visit->frame.locale);
    asked.shown = registry_shown(entry);
    asked.email = (char *)email;
    visit_ask(visit, WF_MESSAGE_WATCH_ASKED, id, &asked.base);
}

void serve_follow(void *context, const struct wf_http_request *request,
                  const struct http_params *params)
{
    struct visit visit = visit_begin(context, request, "follow.html", TEXT_FOLLOW);
    const struct registry_entry *entry = visit_entry(&visit, params);
    if (!entry)
        return;
    g_autofree char *email = field_of(request, "email");
    wf_put_text(visit.model, "email", email);
    if (request->method != WF_HTTP_POST)
        visit_show(&visit, 200, NULL);
    else if (!email || !wf_email_is_valid(email))
        visit_show(&visit, 422, TEXT_BAD_EMAIL);
    else if (may_mail(&visit, request->client))
        ask_to_watch(&visit, entry, email);
}

static void answer_watch(struct visit *visit, const struct wf_link *link, const char *choice)
{
    Endorse__V1__WatchNamed named = ENDORSE__V1__WATCH_NAMED__INIT;
    if (!choice ||
        !g_strv_contains((const char *[]){"confirm", "stop", "stop_all", NULL}, choice)) {
        visit_show(visit, 400, TEXT_BAD_CHOICE);
        return;
    }
    wf_put_flag(visit->model, choice, true);
    named.number = strcmp(choice, "stop_all") == 0 ? 0 : link->request;
    visit_ask(visit,
              strcmp(choice, "confirm") == 0 ? WF_MESSAGE_WATCH_CONFIRMED
                                             : WF_MESSAGE_WATCH_STOPPED,
              link->id, &named.base);
}

void serve_watcher(void *context, const struct wf_http_request *request,
                   const struct http_params *params)
{
    struct gateway *gateway = context;
    struct visit visit = visit_begin(gateway, request, "watcher.html", TEXT_FOLLOW);
    struct wf_link link;
    if (!open_link(&visit, "watcher", params->values[0], &link))
        return;
    const struct registry_watch *watch = registry_preferences_watch(gateway->preferences, &link);
    const struct registry_entry *entry = watch ? gateway_find_entry(gateway, watch->handle) : NULL;
    g_autofree char *choice = field_of(request, "do");
    if (entry)
        visit_about(&visit, entry);
    wf_put_flag(visit.model, "is_over", !watch);
    wf_put_flag(visit.model, "is_open", watch && !watch->told);
    wf_put_flag(visit.model, "is_running", watch && watch->told);
    if (request->method == WF_HTTP_POST)
        answer_watch(&visit, &link, choice);
    else
        visit_show(&visit, 200, NULL);
}

/* ---- listings ---- */

static Endorse__V1__Listing listing_of(const struct visit *visit,
                                       const struct registry_entry *entry)
{
    Endorse__V1__Listing listing = ENDORSE__V1__LISTING__INIT;
    listing.association = (char *)entry->row.association;
    listing.person_id = (char *)entry->row.person;
    listing.language = (char *)wf_language_known(visit->frame.locale);
    return listing;
}

/* If the association shows neither places nor numbers, answers and returns false. */
static bool may_choose(struct visit *visit)
{
    if (wf_flag_in(visit->model, "may_choose"))
        return true;
    visit_message(visit, 404, TEXT_LISTING, TEXT_NO_LISTING);
    return false;
}

void serve_listing_link(void *context, const struct wf_http_request *request,
                        const struct http_params *params)
{
    struct visit visit = visit_begin(context, request, "listing_link.html", TEXT_LISTING);
    const struct registry_entry *entry = visit_entry(&visit, params);
    if (!entry || !may_choose(&visit))
        return;
    Endorse__V1__Listing listing = listing_of(&visit, entry);
    if (request->method != WF_HTTP_POST)
        visit_show(&visit, 200, NULL);
    else if (may_mail(&visit, request->client))
        visit_ask(&visit, WF_MESSAGE_LISTING_WANTED, entry->handle, &listing.base);
}

static void choose_listing(struct visit *visit, const struct wf_http_request *request,
                           const struct registry_entry *entry, const struct wf_link *link)
{
    Endorse__V1__Listing listing = listing_of(visit, entry);
    g_autofree char *place = field_of(request, "place");
    g_autofree char *number = field_of(request, "number");
    g_autofree char *button = field_of(request, "do");
    listing.link_until = link->request;
    listing.shows_number = number != NULL;
    listing.place = place ? place : listing.place;
    wf_put_text(visit->model, "place", place);
    wf_put_flag(visit->model, "shows_number", listing.shows_number);
    if (!button)
        visit_show(visit, 400, TEXT_BAD_CHOICE);
    else if (place && *place && !wf_text_is_clean(place, strlen(place), REGISTRY_PLACE_MAX))
        visit_show(visit, 422, TEXT_BAD_PLACE);
    else
        visit_ask(visit, WF_MESSAGE_LISTING_CHOSEN, entry->handle, &listing.base);
}

void serve_listing(void *context, const struct wf_http_request *request,
                   const struct http_params *params)
{
    struct gateway *gateway = context;
    struct visit visit = visit_begin(gateway, request, "listing.html", TEXT_LISTING);
    struct wf_link link;
    if (!open_link(&visit, "listing", params->values[0], &link))
        return;
    const struct registry_entry *entry = gateway_find_entry(gateway, link.id);
    if (!entry) {
        visit_message(&visit, 404, TEXT_NO_ENTRY, TEXT_NO_ENTRY_HELP);
        return;
    }
    visit_about(&visit, entry);
    if (!may_choose(&visit))
        return;
    bool is_ended = false;
    if (!registry_preferences_link_ended(gateway, &link, &is_ended)) {
        visit_message(&visit, 503, TEXT_NOT_NOW, TEXT_NOT_DONE);
    } else if (is_ended || wf_worker_now(gateway->worker) >= link.request * WF_MINUTE) {
        visit.template_name = "listing_link.html";
        visit_show(&visit, 410, TEXT_LINK_EXPIRED);
    } else if (request->method == WF_HTTP_POST) {
        choose_listing(&visit, request, entry, &link);
    } else {
        visit_show(&visit, 200, NULL);
    }
}
