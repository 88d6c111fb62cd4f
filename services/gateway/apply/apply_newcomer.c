/* Who starts an application.  A mailbox is not a person: it may be an office's, and others may have given it as that of
 * their rater or supervisor.  So the form asks a newcomer whether a record with their address is theirs, and whether they
 * have an earlier one under another name or address. */
#include "apply.h"

#include "wf_names.h"

#include "apply_texts.def"

/* Without an answer, the same name is as good as a yes, and a wholly different one as good as a no. */
static json_t *record_meant(struct visit *visit)
{
    struct page *page = visit->page;
    const char *answer = page_field(page, "who"), *name = page_field(page, "name");
    if (answer[0])
        return wf_array_find(visit->records, "id", answer);
    const json_t *same = page_keep(
        page, THOSE_IN(one, visit->records, wf_names_are_same(name, wf_text_in(one, "name"))));
    if (json_array_size(same) == 1)
        return json_array_get(same, 0);
    if (ANY_IN(one, visit->records, !name[0] || wf_names_are_alike(name, wf_text_in(one, "name"))))
        page_problem(page, "who", TEXT_SAY_WHO);
    return NULL;
}

void apply_settle_applicant(struct visit *visit)
{
    struct page *page = visit->page;
    bool asks_name = !visit->person || page_field(page, "as")[0] ||
                     json_array_size(page_fields(page, "name")) > 0;
    const json_t *records = visit->records;
    wf_put_flag(visit->model, "asks_name", asks_name);
    wf_put_flag(visit->model, "asks_history", asks_name || !wf_flag_in(visit->person, "has_case"));
    if (!asks_name)
        return;
    wf_put(visit->model, "records", THOSE_IN(one, records, wf_text_in(one, "name")[0]));
    records = json_object_get(visit->model, "records");
    if (json_array_size(records) == 1)
        wf_put_text(visit->model, "only_name", wf_text_in(json_array_get(records, 0), "name"));
    visit->person = page->web.is_post ? record_meant(visit) : NULL;
}

json_t *apply_read_history(struct visit *visit)
{
    struct page *page = visit->page;
    const char *name =
        page_field(page, "earlier_name")[0] ? page_name_field(page, "earlier_name") : NULL;
    const char *email =
        page_field(page, "earlier_email")[0] ? page_address_field(page, "earlier_email") : NULL;
    if (!name && !email && !page_field(page, "earlier")[0])
        return NULL;
    return page_keep(page, json_pack("{s:s s:s* s:s*}", "association", visit->association->id,
                                     "earlierName", name, "earlierEmail", email));
}
