/* Limits on the emails that visitors cause, so that no page can be used to flood someone.  GATEWAY 4.8 and 8.1. */
#include "gateway.h"

#include "wf_entry.h"

bool gateway_may_mail(struct page *page, struct gateway_letters *letters, const char *email)
{
    g_autofree char *mailbox = email ? wf_watcher_id(page->gateway->person_key, email) : NULL;
    uint32_t address = mailbox ? g_str_hash(mailbox) : 0;
    unsigned by_client = 0, to_address = 0;
    if (page->gateway->monotonic >= letters->until) {
        letters->until = page->gateway->monotonic + WF_HOUR;
        letters->count = 0;
    }
    for (size_t i = 0; i < letters->count; i++) {
        by_client += letters->sent[i].client == page->client;
        to_address += letters->sent[i].address == address;
    }
    if (letters->count >= MIN(letters->most, G_N_ELEMENTS(letters->sent)) ||
        by_client >= letters->of_one_client || (email && to_address >= letters->to_one_address))
        return false;
    letters->sent[letters->count].client = page->client;
    letters->sent[letters->count++].address = address;
    return true;
}
