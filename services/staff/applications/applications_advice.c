/* An advisor helps an applicant with a draft, and decides nothing.  These are their pages: the list of their
 * applicants, and one draft, whose one form has a comment for each section and an answer.  applications_add_advice()
 * shows the comments and messages on the coordinator's page of the application (the "file"). */
#include "applications.h"

#include "page_merge.h"
#include "wf_labels.h"

#include "applications_texts.def"

void applications_advising(struct page *page)
{
    json_t *rows = json_object_get(applications_ask_list(page, json_object()), "rows");
    if (rows)
        page_show(page, "applications_advising.html", TEXT_MY_APPLICANTS,
                  json_pack("{s:O}", "drafts", staff_sorted(page, rows, "applicant_name")));
}

/* The page's own sections have the codes as their anchors, so the fields have other names. */
static json_t *blank_sections(struct page *page)
{
    json_t *sections = page_keep(page, applications_choices("section", ""));
    FOR_EACH_IN (section, sections) {
        wf_put_text(section, "field", page_format(page, "on_%s", wf_text_in(section, "value")));
    }
    return sections;
}

/* A row for each section, with its comment if it has one.  NULL: not yet. */
static json_t *sections_of(struct page *page)
{
    const json_t *comments =
        json_object_get(applications_part(page, json_pack("{s:s}", "part", "advice")), "comments");
    json_t *sections = blank_sections(page);
    FOR_EACH_IN (section, sections) {
        const json_t *comment = staff_find(comments, "section", json_object_get(section, "value"));
        wf_date on = WF_NO_DATE;
        wf_put_text(section, "comment", wf_text_in(comment, "words"));
        wf_put_text(section, "author", wf_text_in(comment, "by"));
        wf_put_text(section, "written",
                    wf_date_parse(wf_text_in(comment, "on"), &on) ? staff_day(page, on) : "");
    }
    return comments ? sections : NULL;
}

static void add_messages(struct page *page, json_t *file)
{
    const json_t *part = applications_part(page, json_pack("{s:s}", "part", "advice"));
    json_t *messages = json_deep_copy(json_object_get(part, "messages"));
    FOR_EACH_IN (message, messages) {
        const char *section = wf_text_in(message, "section");
        wf_put_text(message, "about",
                    wf_label("section", section, wf_label("own-section", section, "")));
        wf_put_text(message, "day", staff_day(page, staff_date_in(message, "givenOn", 0)));
        wf_put_flag(message, "is_private",
                    wf_text_in(file, "advisor_id")[0] &&
                        staff_is(message, "topic", "NOTICE_FOR_COORDINATOR"));
    }
    wf_put(file, "messages", messages);
    wf_put_flag(file, "messagesCut", wf_flag_in(part, "messagesCut"));
}

void applications_add_advice(struct page *page, json_t *file)
{
    if (wf_flag_in(file, "has_messages"))
        add_messages(page, file);
    json_t *advisor = json_object_get(file, "advisor_id");
    if (!advisor)
        return;
    json_t *sections = sections_of(page);
    wf_put(file, "sections", json_incref(sections));
    wf_put_flag(file, "has_advice", ANY_IN(one, sections, wf_text_in(one, "comment")[0]));
    wf_put_flag(file, "advisor_reads",
                staff_find(staff_colleagues(page, STAFF_ADVISOR), "person", advisor));
}

/* The file, or NULL if the page waits or has answered. A letter's link or a form can outlive the draft, and then
 * gets a page that gives back what was typed. That page is the same for a draft that was never theirs. */
static json_t *open_draft(struct page *page)
{
    const struct page_answer *answer = applications_try(page, page->id, NULL, 1);
    if (answer->reply != WF_REPLY_NOT_FOUND)
        return answer->has_come ? applications_open(page) : NULL;
    json_t *sections = blank_sections(page);
    for (size_t i = 0; page->web.is_post && i < json_array_size(sections); i++) {
        json_t *section = json_array_get(sections, i);
        wf_put_text(section, "comment", page_field(page, wf_text_in(section, "field")));
    }
    if (page_field(page, "answer")[0])
        wf_append(sections, json_pack("{s:s s:s s:s}", "field", "answer", "label", TEXT_YOUR_ANSWER,
                                      "comment", page_field(page, "answer")));
    page_show_status(page, 404, "applications_advice_gone.html", TEXT_DRAFT_GONE,
                     json_pack("{s:b s:O}", "narrow", true, "sections", sections));
    return NULL;
}

/* One answer settles all questions of its topic, so it must not leave if one arrived after the form was drawn.  The
 * form comes back and quotes those.  A form without applications_seen.html is taken as it is. */
static void check_questions(struct page *page, const json_t *file, const char *topic,
                            const char *field)
{
    const char *seen_text = page_field(page, "seen-questions");
    int64_t seen = g_ascii_strtoll(seen_text, NULL, 10);
    if (!seen_text[0] || wf_number_in(file, "newest_question") <= seen)
        return;
    const json_t *messages =
        json_object_get(applications_part(page, json_pack("{s:s}", "part", "advice")), "messages");
    const char *questions = "";
    FOR_EACH_IN (message, messages) {
        if (staff_is(message, "topic", topic) && wf_number_in(message, "asked") > seen)
            questions = page_join(page, questions, " ", wf_text_in(message, "words"));
    }
    if (questions[0])
        page_problem(page, field,
                     page_format_text(page, TEXT_ASKED_MEANWHILE, {"words", questions}));
}

static void read_answer(struct staff_form *form, const struct staff_row *row)
{
    staff_read_text(form, row);
    check_questions(form->page, form->facts, wf_text_in(form->facts, "item"),
                    row->field ? row->field : row->name);
}

const struct staff_field answer_field = {read_answer, .section = "is_prose"};

static json_t *advice_act(struct page *page, const char *item, const char *words)
{
    return json_pack("{s:s s:s s:s s:s*}", "kind", "FILE_ADVISE", "reviewerId", page->person,
                     "itemId", item, "words", words[0] ? words : NULL);
}

/* An act for each comment that has changed.  The sections then hold what was typed. */
static json_t *read_comments(struct page *page, json_t *sections)
{
    json_t *acts = page_keep(page, json_array());
    FOR_EACH_IN (section, sections) {
        const char *name = wf_text_in(section, "field");
        if (json_array_size(page_fields(page, name)) == 0)
            continue;
        const char *words = applications_prose(page, name, APPLICATIONS_WORDS_MAX, NULL);
        if (!staff_is(section, "comment", words))
            wf_append(acts, advice_act(page, wf_text_in(section, "value"), words));
        wf_put_text(section, "comment", words);
    }
    return acts;
}

/* Saves all that was typed, whichever button was chosen.  The answer goes last, so that a form that comes back has not
 * sent it.  True: all went through. */
static bool save(struct page *page, const json_t *file, json_t *sections, const char *if_no_answer)
{
    json_t *acts = read_comments(page, sections);
    const char *answer = applications_prose(page, "answer", APPLICATIONS_WORDS_MAX, if_no_answer);
    bool comments = json_array_size(acts) > 0;
    if (answer[0]) {
        check_questions(page, file, "NOTICE_FOR_ADVISOR", "answer");
        wf_append(acts, advice_act(page, "answer", answer));
    }
    if (page_has_problems(page))
        return false;
    const char *did =
        page_join(page, comments ? TEXT_DID_ADVISE : "", "; ", answer[0] ? TEXT_DID_ANSWER : "");
    if (did[0])
        applications_log(page, (struct staff_record_entry){.what = did});
    FOR_EACH_IN (act, acts) {
        if (!page_act(page, &(struct page_call){.message = WF_MESSAGE_FILE_ACT,
                                                .to = applications_address(page, page->id),
                                                .data = json_incref(act),
                                                .number = g_str_hash(wf_text_in(act, "itemId"))})
                 ->is_ok)
            return false;
    }
    page_done(page, applications_url(page, ""),
              answer[0]  ? comments ? TEXT_ANSWER_AND_ADVICE_SAVED : TEXT_ANSWER_SENT
              : comments ? TEXT_ADVICE_SAVED
                         : TEXT_NOTHING_CHANGED);
    return true;
}

static void serve_draft(struct page *page, const char *if_no_answer)
{
    json_t *file = open_draft(page), *sections = file ? sections_of(page) : NULL;
    if (!sections)
        return;
    json_t *stored = json_object();
    FOR_EACH_IN (section, sections) {
        wf_put_text(stored, wf_text_in(section, "field"), wf_text_in(section, "comment"));
    }
    wf_put_text(file, "seen_fields", page_merge(page, stored));
    if ((page->web.is_post && save(page, file, sections, if_no_answer)) || page_is_waiting(page))
        return;
    wf_put_flag(file, "is_advisor", true);
    add_messages(page, file);
    applications_ask_beside_evidence(page, file);
    if (!applications_add_evidence(page, file) || !applications_add_competencies(page, file, NULL))
        return;
    FOR_EACH_IN (section, sections) {
        wf_put_text(section, "problem", page_error_of(page, wf_text_in(section, "field")));
        wf_put_text(section, "marks", page_invalid_of(page, wf_text_in(section, "field")));
    }
    wf_put(file, "sections", json_incref(sections));
    applications_show(page, "applications_advice.html", wf_text_in(file, "applicant_name"), file);
}

void applications_advise(struct page *page)
{
    serve_draft(page, NULL);
}

void applications_answer_question(struct page *page)
{
    serve_draft(page, TEXT_WRITE_ANSWER);
}
