/* "Ask a question", with the questions and answers so far. */
#include "apply.h"

#include "wf_labels.h"
#include "wf_payload.h"

#include "apply_texts.def"

/* Whether the form offers to send the question to the advisor.  It does so only for the sections on which advisors
 * comment, and not while the application is paused, because the question may then be about a sanction. */
static bool can_ask_advisor(const struct visit *visit, const char *section)
{
    return wf_required_flag(visit->model, "advisor_reads") &&
           json_object_get(visit->model, "advisor_name") &&
           !wf_flag_in(visit->model, "is_paused") && wf_label("section", section, NULL);
}

/* A question reaches the advisor only if the form that was sent had named them. */
static bool ask(struct visit *visit, const char *section)
{
    struct page *page = visit->page;
    const char *words =
        page_required(page, "question", WF_MAX_notice_given_note, TEXT_WRITE_QUESTION);
    bool is_shared = strcmp(page_field(page, "readers"), "advisor") == 0;
    return !page_has_problems(page) &&
           gateway_allows(page, LIMIT_LETTERS, page->session->sign_in.email, 1) &&
           apply_send(visit, NOTICE_GIVEN,
                      json_pack("{s:s s:s s:s}", "topic",
                                is_shared ? "NOTICE_FOR_ADVISOR" : "NOTICE_FOR_COORDINATOR",
                                "section", section, "note", words));
}

/* The questions that have the same readers stand together, so that an answer follows those that it settles. */
static void add_thread(struct visit *visit, const json_t *messages, const char *topic)
{
    json_auto_t *own = json_array();
    FOR_EACH_IN (message, messages) {
        if (strcmp(wf_text_in(message, "topic"), topic) == 0)
            (void)json_array_append(own, message);
    }
    if (json_array_size(own) == 0)
        return;
    bool is_shared = strcmp(topic, "NOTICE_FOR_ADVISOR") == 0;
    bool ends_with_question = !json_object_get(json_array_get(own, json_array_size(own) - 1), "by");
    bool is_with_advisor = is_shared && wf_flag_in(visit->model, "waits_for_advisor");
    wf_append(json_object_get(visit->model, "threads"),
              json_pack("{s:O s:b s:b s:b}", "messages", own, "is_shared", is_shared,
                        "is_with_advisor", is_with_advisor, "is_with_coordinator",
                        ends_with_question && !is_with_advisor &&
                            wf_flag_in(visit->model, "waits_for_coordinator")));
}

static void add_messages(struct visit *visit)
{
    json_t *part = page_keep(
        visit->page, json_deep_copy(apply_part(visit, json_pack("{s:s}", "part", "messages"))));
    const json_t *messages = json_object_get(part, "messages");
    FOR_EACH_IN (message, messages)
        wf_put_text(message, "about", apply_section_title(visit, wf_text_in(message, "section")));
    wf_put_flag(json_array_get(messages, json_array_size(messages) - 1), "is_latest", true);
    (void)json_object_update(visit->model, part);
    wf_put(visit->model, "threads", json_array());
    add_thread(visit, messages, "NOTICE_FOR_ADVISOR");
    add_thread(visit, messages, "NOTICE_FOR_COORDINATOR");
}

void apply_questions(struct page *page)
{
    struct visit visit;
    if (!apply_open_file(page, &visit))
        return;
    const char *about = apply_section_title(&visit, page_field(page, "section")),
               *section = about[0] ? page_field(page, "section") : "overall";
    if (wf_required_flag(visit.model, "is_portals"))
        apply_done(&visit, "", NULL);
    else if (page->web.is_post && ask(&visit, section))
        apply_done(&visit, "/questions#latest", TEXT_QUESTION_SENT);
    add_messages(&visit);
    if (!page->web.is_post)
        apply_fill(page, "readers", "advisor");
    wf_put_text(visit.model, "section", section);
    wf_put_text(visit.model, "section_title", about);
    wf_put_flag(visit.model, "can_ask_advisor", can_ask_advisor(&visit, section));
    apply_show(&visit, "apply_questions.html", TEXT_QUESTIONS);
}
