/* Serves the credentials of registry entries, which intake signs. */

#include "api.h"
#include "registry_pages.h"
#include "wf_category_names.h"

#include "endorse/v1/internal.pb-c.h"

#include "gateway_texts.def"

#define DOCUMENT(name) ENDORSE__V1__BADGE_DOCUMENT__BADGE_DOCUMENT_##name

/* A NULL text gives 404, unless the page has already answered or is still waiting. */
static void send_document(struct page *page, const char *type, const char *text)
{
    if (text)
        registry_send_public(page, type, text, "public, max-age=60");
    else
        (void)api_refuse(page, 404, TEXT_NO_DOCUMENT, NULL, NULL);
}

/* Returns the text that is cached under `cache_key`, or else asks intake and caches its answer.  NULL: there is no
 * such text, the answer has not come, or the request has been answered with 503. */
static const char *ask(struct page *page, const char *cache_key, struct page_call call)
{
    struct gateway *gateway = page->gateway;
    const char *cached = gateway_kept_find(&gateway->badges, cache_key, page->web.now);
    if (cached)
        return cached;
    if (!registry_may_ask(page)) {
        (void)api_busy(page, 503, WF_SECOND, TEXT_SIGNER_BUSY);
        return NULL;
    }
    call.is_optional = true;
    const struct page_answer *answer = page_query(page, &call);
    const Endorse__V1__BadgeText *signed_text =
        page_unpack(answer, &endorse__v1__badge_text__descriptor);
    if (signed_text)
        gateway_kept_put(&gateway->badges, cache_key, signed_text->text, page->web.now);
    else if (gateway_is_unread(answer))
        (void)api_busy(page, 503, answer->retry_after_ms, TEXT_SIGNER_BUSY);
    return signed_text ? signed_text->text : NULL;
}

/* ---- documents ---- */

static const char *ask_document(struct page *page, Endorse__V1__BadgeDocument document,
                                const char *association, unsigned partition)
{
    Endorse__V1__BadgeDocumentAsked asked = ENDORSE__V1__BADGE_DOCUMENT_ASKED__INIT;
    asked.document = document;
    asked.association = association;
    asked.partition = partition;
    if (document != DOCUMENT(KEYS) && !wf_policy_association(page->gateway->policies, association))
        return NULL;
    return ask(page, page_format(page, "%d/%.31s/%u", (int)document, association, partition),
               (struct page_call){.message = WF_MESSAGE_BADGE_DOCUMENT_ASKED,
                                  .to = "intake",
                                  .instance = partition,
                                  .payload = &asked.base});
}

void serve_badge_keys(struct page *page)
{
    send_document(page, "application/json", ask_document(page, DOCUMENT(KEYS), "", 0));
}

/* The one key of the set that has the thumbprint in the address. */
void serve_badge_key(struct page *page)
{
    const char *set = ask_document(page, DOCUMENT(KEYS), "", 0);
    const json_t *keys =
        json_object_get(page_keep(page, set ? json_loads(set, 0, NULL) : NULL), "keys");
    char *text = NULL;
    for (size_t i = 0; !text && i < json_array_size(keys); i++) {
        const char *last = strrchr(wf_text_in(json_array_get(keys, i), "kid"), '/');
        if (last && strcmp(last + 1, page->web.params.values[0]) == 0)
            text = json_dumps(json_array_get(keys, i), JSON_COMPACT | JSON_SORT_KEYS);
    }
    send_document(page, "application/json", text);
    free(text);
}

void serve_badge_issuer(struct page *page)
{
    send_document(page, "application/json",
                  ask_document(page, DOCUMENT(ISSUER), page->web.params.values[0], 0));
}

static void serve_list(struct page *page, Endorse__V1__BadgeDocument document)
{
    const struct http_params *params = &page->web.params;
    guint64 partition = 0;
    bool exists =
        strlen(params->values[1]) <= 3 &&
        g_ascii_string_to_unsigned(params->values[1], 10, 0, WF_PARTITIONS - 1, &partition, NULL);
    send_document(page, "application/vc+jwt",
                  exists ? ask_document(page, document, params->values[0], (unsigned)partition)
                         : NULL);
}

void serve_badge_list(struct page *page)
{
    serve_list(page, DOCUMENT(STATUS_LIST));
}

void serve_badge_revoked(struct page *page)
{
    serve_list(page, DOCUMENT(REVOKED));
}

/* ---- one entry ---- */

static void send_credential(struct page *page, const struct registry_entry *entry)
{
    Endorse__V1__BadgeAsked asked = ENDORSE__V1__BADGE_ASKED__INIT;
    asked.association = entry->row.association;
    asked.category = (Endorse__V1__Category)entry->row.category;
    asked.age_line = (Endorse__V1__AgeLine)entry->row.line;
    /* Everyone's dates move at midnight, so no copy is kept beyond it. */
    const struct wf_policy_book *book = page->gateway->policies;
    wf_date today =
        wf_policy_local_date(book, wf_policy_association(book, asked.association), page->web.now);
    send_document(
        page, "application/vc+jwt",
        ask(page,
            page_format(page, "%s/%s/%d/%d", asked.association, entry->handle, today,
                        entry->row.is_emerging),
            (struct page_call){.message = WF_MESSAGE_BADGE_ASKED,
                               .to = page_format(page, "intake/person/%s", entry->row.person),
                               .payload = &asked.base}));
    if (page->web.run.response.status == 200)
        http_field(&page->web.run.response, "Content-Disposition",
                   page_format(page, "attachment; filename=\"endorsement-%s.jwt\"",
                               wf_category_code(entry->row.category)));
}

void serve_badge(struct page *page)
{
    struct gateway *gateway = page->gateway;
    struct registry_list *list =
        registry_feed_list(&gateway->registry, gateway->policies, page->web.params.values[0]);
    const struct registry_entry *entry =
        list ? registry_list_find(list, page->web.params.values[1]) : NULL;
    if (!gateway->registry.ready)
        (void)api_busy(page, 503, WF_SECOND, TEXT_REGISTRY_UNREAD);
    else if (!entry && gateway_is_entry_unread(gateway, page->web.params.values[1]))
        gateway_show_unread(page);
    else if (!entry || strcmp(entry->row.status, "active") != 0)
        send_document(page, NULL, NULL);
    else
        send_credential(page, entry);
}

void registry_send_holders_copy(struct page *page, const json_t *copy)
{
    if (copy &&
        page_send(page, 200, "application/vc+jwt", wf_bytes_of(wf_text_in(copy, "credential"))))
        http_field(&page->web.run.response, "Content-Disposition",
                   page_format(page, "attachment; filename=\"%s\"", wf_text_in(copy, "fileName")));
}
