/* A redactor's pages.  Each asks intake with the redactor's pass, and forgets the answer.
 * See SPEC.md, "A redactor's check". */
#include "desk.h"
#include "wf_check.h"
#include "wf_locale.h"

static void show_words(struct page *page, unsigned status, const char *heading, const char *text)
{
    desk_show_message(page, status, (struct desk_message){.heading = heading, .first = text});
}

static void fail(struct page *page, enum wf_reply reply)
{
    if (reply == WF_REPLY_DENIED)
        show_words(page, 403, TEXT_CHECK_DENIED_HEADING, TEXT_CHECK_DENIED);
    else if (reply == WF_REPLY_NOT_FOUND)
        show_words(page, 404, TEXT_CHECK_GONE_HEADING, TEXT_CHECK_GONE);
    else
        desk_show_again(page);
}

/* Asks intake a question.  Returns NULL while the answer is pending, or after an error page. */
static const void *ask(struct page *page, struct page_call call,
                       const ProtobufCMessageDescriptor *type)
{
    const struct page_answer *answer = page_query(page, &call);
    const void *message = page_unpack(answer, type);
    if (answer->has_come && !message)
        fail(page, answer->reply);
    return message;
}

/* A paper is checked before any message about it reaches the desk, so its form may be new here. */
static const struct wf_materials *forms_of(const struct page *page)
{
    wf_worker_amend(page->web.worker);
    return page->desk->service.book;
}

static json_t *list_model(const struct wf_materials *book, const Endorse__V1__RedactionPage *page)
{
    json_t *rows = json_array();
    for (size_t i = 0; i < page->n_papers; i++) {
        const Endorse__V1__RedactionRow *paper = page->papers[i];
        const struct wf_exam_form *form = wf_exam_form_named(book, paper->form);
        json_t *row = json_object();
        wf_put_text(row, "handle", paper->handle);
        wf_put_text(row, "title", form ? form->title : paper->form);
        wf_put_text(row, "since", wf_day("en-US", wf_time_to_utc_date(paper->since_ms)));
        wf_put_flag(row, "questioned", paper->questioned);
        wf_append(rows, row);
    }
    return json_pack("{s:o,s:b,s:b}", "papers", rows, "any", page->n_papers > 0, "more",
                     page->more);
}

void serve_checks(struct page *page)
{
    Endorse__V1__CheckList question = ENDORSE__V1__CHECK_LIST__INIT;
    question.pass = page->pass;
    const Endorse__V1__RedactionPage *papers =
        ask(page, desk_call_intake(page, WF_MESSAGE_CHECK_LIST, NULL, &question.base),
            &endorse__v1__redaction_page__descriptor);
    if (!papers)
        return;
    page->is_home = true;
    page_show(page, "checks.html", TEXT_TITLE_CHECKS, list_model(forms_of(page), papers));
}

/* ---- one paper ---- */

/* Sends the redactor's finished check to intake.  A refusal means that the paper has just changed;
 * posting the form again shows the change. */
static void release(struct page *page, struct check_choice *choice)
{
    Endorse__V1__CheckDone done = check_act(choice);
    done.pass = page->pass;
    struct page_call call = desk_call_intake(page, WF_MESSAGE_CHECK_DONE, page->id, &done.base);
    const struct page_answer *answer = page_act(page, &call);
    if (answer->is_ok)
        show_words(page, 200, TEXT_CHECK_DONE_HEADING,
                   choice->paper->text_version > 1 ? TEXT_CHECK_REPLACED : TEXT_CHECK_DONE);
    else if (answer->has_come)
        fail(page, answer->reply);
}

static void show_paper(struct page *page, struct check_choice *choice)
{
    bool is_wrong = choice->step == CHECK_WRONG;
    json_t *model =
        check_model(page_keep(page, check_form_words(forms_of(page), choice->paper->form)), choice);
    wf_put_text(model, "form", page_hidden(page, "csrf", page->csrf));
    page->has_script = true;
    page_show_status(page, is_wrong ? 422 : 200,
                     choice->step == CHECK_PREVIEW ? "check_preview.html" : "check.html",
                     is_wrong ? TEXT_TITLE_PROBLEM : TEXT_TITLE_CHECK, model);
}

static void check(struct page *page)
{
    Endorse__V1__CheckView question = ENDORSE__V1__CHECK_VIEW__INIT;
    question.pass = page->pass;
    const Endorse__V1__RedactionShown *paper =
        ask(page, desk_call_intake(page, WF_MESSAGE_CHECK_VIEW, page->id, &question.base),
            &endorse__v1__redaction_shown__descriptor);
    if (!paper)
        return;
    g_autofree struct check_choice *choice = g_new0(struct check_choice, 1);
    check_choose(paper, page->web.is_post ? page->web.fields : NULL, choice);
    if (choice->step == CHECK_RELEASE)
        release(page, choice);
    else
        show_paper(page, choice);
    wf_buffer_wipe(&choice->mistake);
}

/* Only a redactor's request is passed on to intake, never a reader's. */
void serve_check(struct page *page)
{
    if (desk_visit(page) == DESK_UNKNOWN)
        desk_show_again(page);
    else if (page->visitor == DESK_STRANGER || (page->web.is_post && !desk_form_is_ours(page)))
        desk_show_denied(page);
    else if (!page->pass[0] || !wf_id_is_valid(page->id))
        fail(page, WF_REPLY_NOT_FOUND);
    else
        check(page);
}
