/* Two things that visitors ask about a registry entry and confirm by a mailed link.  With a "watch", anyone can hear
 * by email when the entry changes.  With a "listing", the endorsed person shows a location or number beside their
 * name, to be told apart from a namesake.  Each has one page that asks for the link and one that the link opens.
 * Opening a link changes nothing, because mail scanners open links too; a POST sends the act to intake. */

#include "page_mail.h"
#include "page_merge.h"
#include "registry_pages.h"
#include "registry_preferences.h"
#include "wf_validate.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <sodium.h>
#include <string.h>

#include "registry_texts.def"

static bool may_mail(struct page *page)
{
    return gateway_take(page, LIMIT_FOLLOWS, NULL, 1) && gateway_take_link(page, NULL);
}

/* Opens the token and, on the page's first run, reloads the preferences of its partition.  Later runs skip that, so
 * the result of an act is shown even if the store has gone since.  On failure, answers and returns false. */
static bool open_link(struct page *page, const char *kind, struct wf_link *link)
{
    page->frame.quiet = page->frame.is_unlisted = true;
    if (!wf_entry_link_open(page->gateway->person_key, kind, page->web.params.values[0], link))
        gateway_show_message(page, 404, TEXT_LINK_BROKEN, TEXT_LINK_BROKEN_HELP, NULL);
    else if (page_is_first_run(page) &&
             !registry_preferences_read(page->gateway, wf_partition(link->id)))
        gateway_show_message(page, 503, TEXT_NOT_NOW, TEXT_NOT_DONE, NULL);
    return page_may_answer(page) && registry_is_ready(page);
}

/* Says that email is delayed.  A 409 says so too, since it refers the visitor to an earlier link
 * that may not have been sent yet. */
static void add_delay(struct page *page, json_t *model, unsigned status)
{
    if (wf_flag_in(model, "done") || status == 409)
        wf_put_text(model, "mail_delay", page_mail_delay(page, PAGE_PUBLIC_LINK));
}

/* ---- watchers ---- */

static unsigned ask_to_watch(struct page *page, json_t *model, const struct registry_entry *entry)
{
    Endorse__V1__WatchAsked asked = ENDORSE__V1__WATCH_ASKED__INIT;
    asked.association = entry->row.association;
    asked.entry = entry->handle;
    asked.person_id = entry->row.person;
    asked.language = wf_language_known(page->web.locale);
    asked.shown = registry_shown(entry);
    asked.email = page_address_field(page, "email");
    if (page_has_problems(page))
        return 422;
    if (!may_mail(page))
        return registry_refuse(page, 429, TEXT_TOO_MANY_LETTERS);
    return registry_send(page, model, WF_MESSAGE_WATCH_ASKED,
                         page_own(page, wf_watcher_id(page->gateway->person_key, asked.email)),
                         &asked.base);
}

void serve_follow(struct page *page)
{
    const struct registry_entry *entry = registry_entry_wanted(page);
    if (!entry)
        return;
    json_t *model = registry_about(page, entry);
    if (entry->row.is_unlisted) {
        gateway_show_message(page, 404, TEXT_FOLLOW, TEXT_NO_FOLLOWING, NULL);
        return;
    }
    unsigned status = page->web.is_post ? ask_to_watch(page, model, entry) : 200;
    add_delay(page, model, status);
    page_show_status(page, status, "follow.html", TEXT_FOLLOW, json_incref(model));
}

static unsigned answer_watch(struct page *page, json_t *model, const struct wf_link *link)
{
    Endorse__V1__WatchNamed named = ENDORSE__V1__WATCH_NAMED__INIT;
    bool is_one_click =
        strcmp(page_field(page, "List-Unsubscribe"), "One-Click") == 0; /* RFC 8058 */
    const char *choice = is_one_click ? "stop" : page_field(page, "do");
    if (!g_strv_contains((const char *[]){"confirm", "stop", "stop_all", NULL}, choice))
        return registry_refuse(page, 400, TEXT_BAD_CHOICE);
    /* This sets the flag "confirm", "stop", or "stop_all" for the template. */
    wf_put_flag(model, choice, true);
    named.number = strcmp(choice, "stop_all") == 0 ? 0 : link->request;
    return registry_send(page, model,
                         strcmp(choice, "confirm") == 0 ? WF_MESSAGE_WATCH_CONFIRMED
                                                        : WF_MESSAGE_WATCH_STOPPED,
                         link->id, &named.base);
}

void serve_watcher(struct page *page)
{
    struct gateway *gateway = page->gateway;
    struct wf_link link;
    if (!open_link(page, "watcher", &link))
        return;
    const struct registry_watch *watch = registry_preferences_watch(gateway->preferences, &link);
    if (watch) /* once it is stopped, the page still names its entry */
        page_stash(page, g_memdup2(watch, sizeof *watch), g_free);
    watch = page_stashed(page);
    json_t *model = registry_about(page, watch ? gateway_find_entry(gateway, watch->handle) : NULL);
    wf_put_flag(model, "is_over", !watch);
    wf_put_flag(model, "is_open", watch && !watch->notified_of);
    wf_put_flag(model, "is_running", watch && watch->notified_of);
    unsigned status = page->web.is_post ? answer_watch(page, model, &link) : 200;
    page_show_status(page, status, "watcher.html", TEXT_FOLLOW, json_incref(model));
}

/* ---- listings ---- */

static Endorse__V1__Listing listing_of(const struct page *page, const struct registry_entry *entry)
{
    Endorse__V1__Listing listing = ENDORSE__V1__LISTING__INIT;
    listing.association = entry->row.association;
    listing.person_id = entry->row.person;
    listing.language = wf_language_known(page->web.locale);
    return listing;
}

/* If there is no entry, or its association shows neither locations nor numbers, answers and returns NULL. */
static json_t *listing_model(struct page *page, const struct registry_entry *entry)
{
    json_t *model = registry_about(page, entry);
    if (!entry)
        gateway_show_message(page, 404, TEXT_NO_ENTRY, TEXT_NO_ENTRY_HELP, NULL);
    else if (!wf_required_flag(model, "may_choose"))
        gateway_show_message(page, 404, TEXT_LISTING, TEXT_NO_LISTING, NULL);
    return page_may_answer(page) ? model : NULL;
}

static unsigned ask_for_link(struct page *page, json_t *model, const struct registry_entry *entry)
{
    Endorse__V1__Listing listing = listing_of(page, entry);
    if (!may_mail(page))
        return registry_refuse(page, 429, TEXT_TOO_MANY_LETTERS);
    return registry_send(page, model, WF_MESSAGE_LISTING_WANTED, entry->handle, &listing.base);
}

void serve_listing_link(struct page *page)
{
    const struct registry_entry *entry = registry_entry_wanted(page);
    json_t *model = entry ? listing_model(page, entry) : NULL;
    if (!model)
        return;
    unsigned status = page->web.is_post ? ask_for_link(page, model, entry) : 200;
    add_delay(page, model, status);
    page_show_status(page, status, "listing_link.html", TEXT_LISTING, json_incref(model));
}

static unsigned choose_listing(struct page *page, json_t *model, const struct registry_entry *entry,
                               const struct wf_link *link)
{
    Endorse__V1__Listing listing = listing_of(page, entry);
    const char *location = registry_line(page, "place");
    listing.link_until = link->request;
    listing.shows_number = json_array_size(page_fields(page, "number")) > 0;
    listing.place = location;
    wf_put_text(model, "place", location);
    wf_put_flag(model, "shows_number", listing.shows_number);
    if (!page_field(page, "do")[0])
        return registry_refuse(page, 400, TEXT_BAD_CHOICE);
    if (*location && !wf_text_is_clean(location, strlen(location), REGISTRY_LOCATION_MAX))
        return registry_refuse(page, 422, TEXT_BAD_PLACE);
    if (page_has_problems(page))
        return 422;
    unsigned status =
        registry_send(page, model, WF_MESSAGE_LISTING_CHOSEN, entry->handle, &listing.base);
    if (status == 200) /* The same form is shown again, and must know what it has saved. */
        wf_put_text(
            model, "seen_fields",
            page_seen(page, page_keep(page, json_pack("{s:s s:s}", "place", location, "number",
                                                      page_field(page, "number")))));
    return status;
}

void serve_listing(struct page *page)
{
    struct wf_link link;
    bool is_ended = false;
    if (!open_link(page, "listing", &link))
        return;
    const struct registry_entry *entry = registry_entry_named(page, link.id);
    json_t *model = listing_model(page, entry);
    if (!entry || !model)
        return;
    /* In a listing's link, `request` is the minute at which the link expires. */
    if (page_is_first_run(page) &&
        !registry_preferences_link_ended(page->gateway, &link, &is_ended)) {
        gateway_show_message(page, 503, TEXT_NOT_NOW, TEXT_NOT_DONE, NULL);
    } else if (is_ended || page->web.now >= link.request * WF_MINUTE) {
        page_problem(page, NULL, TEXT_LINK_EXPIRED);
        page_show_status(page, 410, "listing_link.html", TEXT_LISTING, json_incref(model));
    } else {
        wf_put_text(
            model, "seen_fields",
            page_merge(page, json_pack("{s:s s:[s]}", "place", wf_text_in(model, "place"), "number",
                                       wf_flag_in(model, "shows_number") ? "on" : "")));
        unsigned status = page->web.is_post ? choose_listing(page, model, entry, &link) : 200;
        page_show_status(page, status, "listing.html", TEXT_LISTING, json_incref(model));
    }
}
