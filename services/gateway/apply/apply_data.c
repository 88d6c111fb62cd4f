/* A person fetches their own copy of what the association holds. */
#include "apply.h"

#include "wf_own_data_page.h"

#include "apply_trainings_texts.def"

/* The gateway may not ask intake what staff do, so intake asks for it, and only about this person. */
static json_t *ask(void *page, enum wf_message message, const char *to, json_t *arguments)
{
    const char *slash = strrchr(to, '/');
    if (wf_message_row(message)->to != WF_INTAKE)
        return page_ask(page, message, to, arguments);
    /* An ended application's words are in its journal, which only a question to it can search. */
    bool is_file = message == WF_MESSAGE_FILE_ASKED;
    return page_ask(
        page, is_file ? WF_MESSAGE_OWN_FILE_ASKED : WF_MESSAGE_PEOPLE_READ, is_file ? to : "intake",
        json_pack("{s:s s:s s:s s:o}", "view", "own-copy", "type", wf_message_row(message)->type,
                  "id", slash ? slash + 1 : "", "arguments", arguments));
}

static void download(const struct visit *visit)
{
    struct page *page = visit->page;
    json_auto_t *held = wf_own_data_gather(
        &(struct wf_own_data_source){ask, page, page->gateway->policies, visit->association,
                                     wf_text_in(visit->person, "id"), wf_own_data_read_rating});
    if (held)
        wf_own_data_send(page, page_keep(page, wf_own_data_without_notes(held)),
                         wf_text_in(visit->person, "name"));
}

void apply_data(struct page *page)
{
    struct visit visit;
    if (!apply_open(page, &visit))
        return;
    if (!visit.person)
        apply_done(&visit, "", NULL);
    else if (page->web.is_post)
        download(&visit);
    else
        apply_show(&visit, "apply_data.html", TEXT_MY_DATA);
}
