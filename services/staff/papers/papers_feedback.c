/* The page on which the chief reader edits the readers' feedback into one text. */
#include "papers.h"

#include "wf_exam_feedback.h"
#include "wf_labels.h"

#define ACTION(name) ENDORSE__V1__FEEDBACK_ACTION__FEEDBACK_##name

static const char *text_of(struct page *page, const json_t *pieces)
{
    const char *text = "";
    FOR_EACH_IN (piece, pieces)
        text = page_join(page, text, "", wf_text_in(piece, "text"));
    return text;
}

/* Intake puts "[NAME]" and the like in the place of the writer's details. */
static bool has_placeholder(const char *text)
{
    return g_regex_match_simple("\\[(NAME|PERSON|EMPLOYER|PLACE|PROGRAM|PROGRAMME|CONTACT)\\]",
                                text, 0, 0);
}

static bool has_names(const json_t *pieces)
{
    return ANY_IN(piece, pieces, wf_flag_in(piece, "isName"));
}

/* The words of the latest reading, or of the earlier ones.  Intake has opened the paper's sheets in their order.  The
 * texts are sorted alphabetically, so that their order names no reader. */
static json_t *texts_of(struct page *page, const json_t *paper, const json_t *opened,
                        bool is_earlier)
{
    const json_t *sealed = json_object_get(paper, "sheets"),
                 *sheets = json_object_get(opened, "sheets");
    json_t *texts = page_keep(page, json_array());
    for (size_t i = 0; i < json_array_size(sheets); i++) {
        json_t *pieces = json_object_get(json_array_get(sheets, i), "feedback");
        if (json_array_size(pieces) &&
            wf_flag_in(json_array_get(sealed, i), "isEarlier") == is_earlier)
            wf_append(texts,
                      json_pack("{s:O s:s}", "pieces", pieces, "whole", text_of(page, pieces)));
    }
    return staff_sorted(page, texts, "whole");
}

static void add_words(struct page *page, json_t *paper, const json_t *opened)
{
    const json_t *sheets = json_object_get(opened, "sheets");
    json_t *texts = texts_of(page, paper, opened, false),
           *edited = json_object_get(opened, "edited");
    const char *all = "";
    FOR_EACH_IN (text, texts)
        all = page_join(page, all, "\n\n", wf_text_in(text, "whole"));
    wf_put(paper, "texts", json_incref(texts));
    wf_put(paper, "earlier_texts", json_incref(texts_of(page, paper, opened, true)));
    wf_put_flag(
        paper, "sources_have_gaps",
        ANY_IN(sheet, sheets, has_placeholder(text_of(page, json_object_get(sheet, "feedback")))));
    wf_put(paper, "saved", json_incref(edited));
    wf_put_flag(paper, "has_names", has_names(edited));
    wf_put_flag(paper, "sources_have_names",
                ANY_IN(sheet, sheets, has_names(json_object_get(sheet, "feedback"))));
    wf_put_text(paper, "typed_text", json_array_size(edited) ? text_of(page, edited) : all);
}

static const char *typed_text(struct page *page)
{
    const char *text = page_field(page, "text");
    if (strlen(text) > WF_EDITED_FEEDBACK_MAX)
        page_problem(page, "text", TEXT_FEEDBACK_LONG);
    else if (!text[strspn(text, " \r\n")])
        page_problem(page, "text", TEXT_NO_FEEDBACK);
    else if (has_placeholder(text))
        page_problem(page, "text", TEXT_FEEDBACK_HAS_GAPS);
    return text;
}

static bool act(struct page *page, const json_t *paper)
{
    Endorse__V1__FeedbackEdited edited = ENDORSE__V1__FEEDBACK_EDITED__INIT;
    const char *button = page_field(page, "do"), *done = TEXT_FEEDBACK_SAVED;
    edited.version = (uint32_t)g_ascii_strtoull(page_field(page, "version"), NULL, 10);
    edited.action = ACTION(SAVE);
    if (strcmp(button, "send") == 0) {
        edited.action = ACTION(SEND);
        done = TEXT_FEEDBACK_APPROVED;
        if (wf_flag_in(paper, "has_names") && !page_field(page, "keep")[0])
            page_problem(page, "keep", TEXT_FEEDBACK_HAS_NAMES);
    } else if (strcmp(button, "skip") == 0) {
        edited.action = ACTION(SKIP);
        done = TEXT_FEEDBACK_SKIPPED;
    } else if (strcmp(button, "stop") == 0) {
        edited.text = text_of(page, json_object_get(paper, "saved"));
        done = TEXT_FEEDBACK_STOPPED;
    } else {
        edited.text = typed_text(page);
    }
    if (edited.action != ACTION(SEND) && wf_flag_in(paper, "wasSent"))
        done = page_join(page, done, " ", TEXT_FEEDBACK_WITHDRAWN);
    bool is_ok =
        page_act(page, &(struct page_call){.message = WF_MESSAGE_FEEDBACK_EDITED,
                                           .to = page_format(page, "exam/paper/%s", page->id),
                                           .payload = &edited.base})
            ->is_ok;
    if (is_ok)
        page_done(page, page->web.path, done);
    return is_ok;
}

void papers_feedback(struct page *page)
{
    json_auto_t *paper = papers_ask_one(page, "feedback");
    if (!paper)
        return;
    bool is_secret = wf_flag_in(papers_ask_form(page, wf_text_in(paper, "examForm")), "isSecret");
    if (page_is_waiting(page))
        return;
    if (wf_flag_in(paper, "mayEdit") && !is_secret) {
        const json_t *opened = papers_ask_words(page, paper, true);
        if (!opened)
            return;
        add_words(page, paper, opened);
        const char *language = wf_text_in(paper, "language");
        if (!g_str_has_prefix(language, "en"))
            wf_put_text(paper, "language_name", wf_label("language", language, language));
        if (page->web.is_post && act(page, paper))
            return;
        bool is_begun =
            json_array_size(json_object_get(paper, "saved")) || wf_flag_in(paper, "isDone");
        wf_put_flag(paper, "is_editing",
                    !is_begun || wf_flag_in(paper, "isEarlier") || page_field(page, "edit")[0]);
    } else {
        wf_put_flag(paper, "is_barred", true);
    }
    page_show(page, "papers_feedback.html", wf_text_in(paper, "paper"), json_incref(paper));
}
