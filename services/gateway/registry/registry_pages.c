/* Helpers that the registry's page functions share: finding the entry that an address names, making its model, and
 * sending intake a visitor's act or question.  While the registry is still loading, or if there is no such entry,
 * the helper answers the request itself and returns false or NULL.  The pages are public, so registry_may_ask()
 * limits how many requests a second may ask intake. */
#include "registry_pages.h"

#include "wf_people.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>

#include "registry_texts.def"

struct registry_page gateway_registry_page(struct gateway *gateway,
                                           const struct wf_association *association,
                                           const char *locale)
{
    wf_time now = wf_worker_now(gateway->worker);
    wf_date today = wf_policy_local_date(gateway->policies, association, now);
    struct registry_list *list =
        gateway->registry.lists[association - gateway->policies->associations];
    return (struct registry_page){.id = association->id,
                                  .name = gateway_branding(gateway, association)->name,
                                  .disclaimer = association->disclaimer,
                                  .locale = locale,
                                  .edition = wf_policy_edition(association, today),
                                  .shows_inactive = registry_feed_shows_inactive(
                                      &gateway->registry, gateway->policies, association),
                                  .hides_due = registry_list_has_overdue(list, today),
                                  .namesakes_by = association->namesakes_by,
                                  .preferences = gateway->preferences,
                                  .public_url = wf_config_text(gateway->config, "public_url"),
                                  .now = now,
                                  .time_zone = association->time_zone};
}

const struct registry_entry *gateway_find_entry(struct gateway *gateway, const char *digits)
{
    const struct registry_entry *entry = NULL;
    for (int i = 0; !entry && i < gateway->policies->count; i++)
        entry = registry_list_find(gateway->registry.lists[i], digits);
    return entry;
}

const struct registry_entry *registry_entry_held(struct page *page, const char *person,
                                                 int category, int line)
{
    char handle[WF_HANDLE_TEXT];
    wf_people_handle(page->gateway->person_key, page->frame.policy->id, person, category, line,
                     handle);
    return gateway_find_entry(page->gateway, handle);
}

const struct registry_entry *registry_entry_named(struct page *page, const char *digits)
{
    const struct registry_entry *entry = gateway_find_entry(page->gateway, digits);
    if (registry_is_ready(page) && !entry && gateway_is_entry_unread(page->gateway, digits))
        gateway_show_unread(page);
    return entry;
}

void gateway_gather(struct gateway *gateway, const struct registry_query *query,
                    struct registry_result *result)
{
    const struct wf_policy_book *policies = gateway->policies;
    result->is_incomplete = !gateway->registry.ready || gateway_lacks_rules(gateway, NULL);
    for (int i = 0; i < policies->count; i++) {
        struct registry_query own = *query;
        if (!registry_feed_shows_inactive(&gateway->registry, policies, &policies->associations[i]))
            own.status = "active";
        registry_list_gather(gateway->registry.lists[i], &own, result);
    }
}

bool registry_is_ready(struct page *page)
{
    const struct registry_feed *feed = &page->gateway->registry;
    unsigned read = 0;
    if (feed->ready)
        return true;
    for (unsigned p = 0; p < WF_PARTITIONS; p++)
        read += feed->marks[p] != 0;
    gateway_show_message(page, 503, TEXT_NOT_NOW,
                         page_format_text(page, wf_in(page->frame.locale, TEXT_LOADING),
                                          {"percent", wf_number(100 * read / (WF_PARTITIONS + 1))}),
                         NULL);
    return false;
}

const struct registry_entry *registry_entry_wanted(struct page *page)
{
    struct gateway *gateway = page->gateway;
    const char *association = page->web.params.values[0];
    struct registry_list *list =
        registry_feed_list(&gateway->registry, gateway->policies, association);
    const struct registry_entry *entry =
        list ? registry_list_find(list, page->web.params.values[1]) : NULL;
    gateway_page_for(page, registry_association(gateway->policies, association));
    if (!registry_is_ready(page))
        return NULL;
    if (!entry && gateway_is_entry_unread(gateway, page->web.params.values[1]))
        gateway_show_unread(page);
    else if (!entry)
        gateway_show_message(page, 404, TEXT_NO_ENTRY, TEXT_NO_ENTRY_HELP, NULL);
    return entry;
}

json_t *registry_about(struct page *page, const struct registry_entry *entry)
{
    if (!entry)
        return page_keep(page, json_object());
    const struct wf_association *association =
        wf_policy_association(page->gateway->policies, entry->row.association);
    gateway_page_for(page, association);
    page->frame.is_unlisted = true;
    struct registry_page about =
        gateway_registry_page(page->gateway, association, page->web.locale);
    return page_keep(page, registry_entry_model(entry, &about));
}

const char *registry_line(struct page *page, const char *field)
{
    return page_own(page, g_strdelimit(g_strdup(page_field(page, field)), "\t\n", ' '));
}

void registry_send_public(struct page *page, const char *type, const char *text,
                          const char *cache_control)
{
    gateway_send_tagged(page, type, wf_bytes_of(text), cache_control);
    http_field(&page->web.run.response, "Access-Control-Allow-Origin", "*");
}

unsigned registry_refuse(struct page *page, unsigned status, const char *sentence)
{
    page_problem(page, NULL, sentence);
    return status;
}

bool registry_may_ask(struct page *page)
{
    return !page_is_first_run(page) ||
           gateway_kept_may_ask(&page->gateway->badges, page->gateway->monotonic);
}

unsigned registry_send(struct page *page, json_t *model, enum wf_message message, const char *id,
                       const ProtobufCMessage *payload)
{
    const struct page_call call = {
        .message = message,
        .to = page_format(page, "intake/%s/%s", wf_message_row(message)->kind, id),
        .payload = payload,
        .is_optional = true};
    if (!registry_may_ask(page))
        return registry_refuse(page, 503, TEXT_NOT_DONE);
    const struct page_answer *answer =
        message == WF_MESSAGE_BADGE_ASKED ? page_query(page, &call) : page_act(page, &call);
    if (answer->reply == WF_REPLY_REFUSED)
        return registry_refuse(page, 409, answer->text);
    if (!answer->is_ok)
        return registry_refuse(page, 503, TEXT_NOT_DONE);
    const Endorse__V1__BadgeText *verdict =
        page_unpack(answer, &endorse__v1__badge_text__descriptor);
    wf_put_flag(model, "done", true);
    /* Intake's verdict on a credential is the name of the template's flag to set. */
    if (verdict && verdict->text[0])
        wf_put_flag(model, verdict->text, true);
    return 200;
}
