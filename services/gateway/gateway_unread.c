/* What the gateway cannot read just now, and so must not deny.  See SPEC.md, "What cannot be read". */
#include "api.h"

#include <glib.h>
#include <string.h>

#include "gateway_texts.def"

static bool is_meant(const char *id, const char *wanted)
{
    return !wanted || g_ascii_strcasecmp(id, wanted) == 0;
}

/* Intake knows of applications and staff too.  Its heartbeat names the missing files: "One.conf, Two.conf". */
static bool intake_misses_rules(const struct gateway *gateway, const char *wanted)
{
    FOR_EACH_IN (beat, gateway->beats) {
        g_auto(GStrv) files = g_strsplit(wf_text_in(beat, "policies_missing"), ", ", 0);
        for (char **file = files; *file; file++) {
            g_autofree char *id = g_strndup(*file, strlen(*file) - strlen(".conf"));
            if (is_meant(id, wanted) && !wf_policy_association(gateway->policies, id))
                return true;
        }
    }
    return false;
}

bool gateway_lacks_rules(const struct gateway *gateway, const char *association)
{
    const struct wf_policy_book *book = gateway->policies;
    const struct registry_feed *feed = &gateway->registry;
    if (association && (!association[0] || registry_association(book, association)))
        return false;
    for (int32_t i = 0; i < book->gone_count; i++) {
        if (is_meant(book->gone[i], association))
            return true;
    }
    for (int i = book->count; i < feed->count; i++) {
        if (is_meant(feed->ids[i], association) && registry_list_count(feed->lists[i]) > 0)
            return true;
    }
    return intake_misses_rules(gateway, association);
}

bool gateway_is_entry_unread(const struct gateway *gateway, const char *digits)
{
    const struct registry_feed *feed = &gateway->registry;
    for (int i = 0; i < feed->count; i++) {
        if (registry_list_is_damaged(feed->lists[i], digits) ||
            (i >= gateway->policies->count && registry_list_find(feed->lists[i], digits)))
            return true;
    }
    return false;
}

bool gateway_is_unread(const struct page_answer *answer)
{
    return answer->reply == WF_REPLY_BUSY || strcmp(answer->reason, "parked") == 0 ||
           strcmp(answer->reason, wf_error_name(WF_BROKEN)) == 0;
}

void gateway_show_unread(struct page *page)
{
    if (gateway_is_for_programs(page->web.path))
        (void)api_busy(page, 503, 5 * WF_SECOND, TEXT_UNREADABLE);
    else
        gateway_show_message(page, 503, TEXT_PAGE_AWAY, TEXT_PAGE_UNREAD, NULL);
}
