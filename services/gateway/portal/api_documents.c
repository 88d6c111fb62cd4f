/* The documents of a portal's applications and people. */

#include "api.h"
#include "wf_document_page.h"

#include "api_read_texts.def"

static bool is_of_person(const struct page *page)
{
    return g_str_has_prefix(page->web.path, "/v1/people/");
}

/* Documents go with the event that they prove, so a portal that may not send it gets none. */
static bool begin(struct page *page, struct wf_document_visit *visit)
{
    const char *id = page->web.params.values[0], *document = page->web.params.values[1];
    const char *association = page_field(page, "association");
    bool is_person = is_of_person(page);
    *visit =
        (struct wf_document_visit){.page = page,
                                   .of = {is_person ? "" : id, is_person ? id : "", association},
                                   .portal = page->portal_slot->id,
                                   .reviewer = ""};
    api_act_as_portal(page);
    if (!portal_may_send(
            page->portal_slot,
            wf_message_row(is_person ? WF_MESSAGE_AUDIT_ANSWERED : WF_MESSAGE_TRANSCRIPT_RECEIVED)
                ->type))
        return api_refuse(page, 403, TEXT_DOCUMENTS_NOT_ALLOWED, NULL, "type-not-allowed");
    if (is_person && !association[0])
        return api_refuse(page, 400, TEXT_DOCUMENTS_WHERE, "association", "missing");
    if (is_person && !portal_may_speak_for(page->portal_slot, association))
        return api_refuse(page, 403, TEXT_DOCUMENTS_WHERE, "association",
                          "association-not-allowed");
    if (!wf_id_is_valid(id) || (document[0] && !wf_id_is_valid(document)))
        return api_refuse(page, 400, TEXT_DOCUMENTS_BAD_ID, "id", "invalid");
    return api_admit(page, 1, PORTAL_CREDIT, NULL);
}

static bool begin_plainly(struct page *page, struct wf_document_visit *visit)
{
    return (is_of_person(page) ? api_query_only(page, "association") : api_query_only(page, "")) &&
           begin(page, visit);
}

/* Borrows the object.  Without one, the page waits or has failed. */
static void answer(const struct wf_document_visit *visit, json_t *object)
{
    const struct wf_document_failure *failure = &visit->failure;
    if (object)
        api_send(visit->page, 200, json_incref(object));
    if (failure->status == 503 && page_may_answer(visit->page))
        http_field(&visit->page->web.run.response, "Retry-After", "5");
    if (failure->status)
        (void)api_refuse(visit->page, failure->status, failure->text, failure->field,
                         failure->reason);
}

static void send_list(struct wf_document_visit *visit)
{
    json_t *rows = json_object_get(wf_documents_list(visit), "documents");
    answer(visit, page_keep(visit->page, rows ? json_pack("{s:O}", "documents", rows) : NULL));
}

void serve_documents(struct page *page)
{
    struct wf_document_visit visit;
    if (begin_plainly(page, &visit))
        send_list(&visit);
}

void serve_document(struct page *page)
{
    struct wf_document_visit visit;
    if (begin_plainly(page, &visit) && !wf_document_send(&visit, page->web.params.values[1]))
        answer(&visit, NULL);
}

void serve_document_upload(struct page *page)
{
    struct wf_document_visit visit;
    const char *entry = page_field(page, "entryId");
    if (!(is_of_person(page) ? api_query_only(page, "association kind")
                             : api_query_only(page, "kind entryId")) ||
        !begin(page, &visit))
        return;
    if (!page_upload(page, "file").bytes.length)
        (void)api_refuse(page, 400, TEXT_DOCUMENTS_FORM, "file", "missing");
    else
        answer(&visit, wf_document_add(
                           &visit, (struct wf_document_upload){page->web.params.values[1],
                                                               page_field(page, "kind"), entry}));
}

void serve_document_change(struct page *page)
{
    struct wf_document_visit visit;
    if (!begin_plainly(page, &visit))
        return;
    if (wf_document_change(&visit, page->web.params.values[1],
                           g_str_has_suffix(page->web.path, "/remove") ? DOCUMENT_ACT(REMOVE)
                                                                       : DOCUMENT_ACT(RESTORE)))
        send_list(&visit);
    else
        answer(&visit, NULL);
}
