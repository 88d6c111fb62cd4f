/* A reviewer's pages: the list of their applications ("files"), and one file with the form for its review.  The form
 * saves a draft or sends the review, and the reviewer can undo that or hand the file back.  A review has a decision,
 * marks for the competencies, "why" for staff, and "words" for the applicant.  read_words() checks that the words quote
 * no rater and do not name the reviewer.  Once a file has left the reviewer, they see only what they wrote. */
#include "applications.h"

#include "page_merge.h"

#include "applications_texts.def"

/* Intake gives no state to a reviewer who was taken off the file. */
static void add_result(json_t *file)
{
    const char *result = applications_name("state", wf_text_in(file, "state"));
    if (staff_is(file, "state", "submitted") || staff_is(file, "state", "under-review"))
        result = TEXT_UNDECIDED;
    wf_put_text(file, "result", result);
}

void applications_reviews(struct page *page)
{
    const json_t *open = applications_ask_list(page, json_object());
    json_t *asked = staff_this_page(page);
    wf_put_text(asked, "stage", "done");
    const json_t *done = applications_ask_list(page, asked);
    json_t *rows = json_object_get(done, "rows");
    if (!open || !done)
        return;
    FOR_EACH_IN (row, rows)
        add_result(row);
    json_t *model =
        json_pack("{s:O s:O}", "waiting", json_object_get(open, "rows"), "reviewed", rows);
    if (wf_number_in(open, "total") > 0)
        wf_put_text(model, "count",
                    wf_counted(wf_number_in(open, "total"), TEXT_WAITS_ONE, TEXT_WAITS_MANY));
    wf_put_text(model, "pages", staff_pages(page, (size_t)wf_number_in(done, "total")));
    page_show(page, "applications_reviews.html", TEXT_MY_FILES, model);
}

/* Shows a reviewer what they wrote on a file that has left them. True if it did, or waits for the answer. False if
 * the file has not left this reviewer, or was never theirs. */
static bool show_written(struct page *page)
{
    const struct page_answer *answer = applications_try(page, page->id, "written", 0);
    if (!answer->is_ok)
        return !answer->has_come;
    json_t *file = page_keep(page, json_deep_copy(answer->json));
    applications_dress(page, file);
    add_result(file);
    wf_put_flag(file, "narrow", true);
    applications_show(page, "applications_written.html", wf_text_in(file, "applicant_name"), file);
    return true;
}

/* Whether `words` has a part of the reviewer's name, of three letters or more, as a whole word. The form promises
 * that the applicant does not learn it. Letter case counts, since "will" and "may" are words too. */
static bool has_own_name(const struct page *page, const char *words)
{
    g_auto(GStrv) parts = g_strsplit_set(wf_text_in(page->me, "name"), " ,.", -1);
    for (char **part = parts; *part; part++) {
        g_autofree char *escaped = g_regex_escape_string(*part, -1),
                        *pattern = g_strdup_printf("(?<!\\pL)%s(?!\\pL)", escaped);
        if (g_utf8_strlen(*part, -1) > 2 && g_regex_match_simple(pattern, words, 0, 0))
            return true;
    }
    return false;
}

void applications_review(struct page *page)
{
    json_t *file = !page->web.is_post && show_written(page) ? NULL : applications_open(page);
    if (!file)
        return;
    applications_add_ratings(page, file);
    applications_ask_beside_evidence(page, file);
    if (!applications_add_evidence(page, file))
        return;
    const json_t *items = applications_competencies(page);
    const char *marks = page->web.is_post ? applications_read_marks(page, items)
                                          : wf_text_in(json_object_get(file, "last_form"), "marks");
    if (!applications_add_competencies(page, file, marks))
        return;
    applications_fill_verdict(page, file);
    wf_put_flag(file, "has_own_name", has_own_name(page, page_field(page, "words")));
    if (page_field(page, "fill")[0]) {
        const char *words =
            applications_format_unmet(page, items, marks, page_field(page, "words"));
        wf_put(
            file, "filled",
            json_pack("{s:s s:b}", "filled_words", words, "is_empty", !strstr(words, TEXT_UNMET)));
    }
    wf_put_text(file, "reviews_part", page_render(page, "applications_verdicts.html", file));
    applications_show(page, "applications_review.html", wf_text_in(file, "applicant_name"), file);
}

/* The file of a form that was sent.  If it has left the reviewer meanwhile, they get their words back.  That page is
 * the same for a file that was never theirs. */
static json_t *open_for_form(struct page *page)
{
    const struct page_answer *answer = applications_try(page, page->id, NULL, 1);
    if (answer->reply == WF_REPLY_NOT_FOUND)
        page_show(page, "applications_gone.html", TEXT_GONE, json_pack("{s:b}", "narrow", true));
    return answer->has_come && answer->reply != WF_REPLY_NOT_FOUND ? applications_open(page) : NULL;
}

/* Reads the words for the applicant. If the review `objects`, they are checked, and are required if the form had
 * that field. It has it only where reviewers decide; without it, the reviewer was promised that the applicant reads
 * nothing. */
static const char *read_words(struct page *page, json_t *file, bool objects)
{
    bool is_asked = objects && json_array_size(page_fields(page, "words")) > 0;
    const char *words = applications_prose(page, "words", APPLICATIONS_WORDS_MAX,
                                           is_asked ? TEXT_WRITE_WORDS : NULL);
    if (objects && words[0] && applications_quotes_rating(page, file, words))
        page_problem(page, "words", TEXT_QUOTES_RATING);
    if (objects && has_own_name(page, words) && !page_field(page, "named")[0])
        page_problem(page, "words", TEXT_HAS_OWN_NAME);
    return words;
}

static json_t *read_review(struct page *page, json_t *file, bool is_draft)
{
    json_t *act = applications_read_verdict(page, file, is_draft ? "FILE_DRAFT" : "FILE_REVIEW");
    bool objects = !is_draft && json_object_get(act, "decision") &&
                   !staff_is(act, "decision", "DECISION_APPROVE");
    const char *words = objects || is_draft ? read_words(page, file, objects) : "";
    if (objects && !wf_required_flag(file, "coordinator_decides") && !words[0] &&
        json_array_size(json_object_get(act, "reasons")) == 0)
        page_problem(page, "about",
                     TEXT_CHOOSE_ABOUT); /* the applicant's letter needs one or the other */
    const char *seen = page_field(page, "amendment");
    if (!is_draft && seen[0] && g_ascii_strtoll(seen, NULL, 10) != wf_number_in(file, "amendment"))
        page_problem(page, NULL, TEXT_AMENDED_MEANWHILE);
    wf_put_optional(act, "words", words);
    wf_put_text(act, "why",
                applications_prose(page, "why", APPLICATIONS_WHY_MAX,
                                   objects && !words[0] ? TEXT_WRITE_REASONS : NULL));
    wf_put_text(act, "reviewerId", page->person);
    const json_t *items = applications_competencies(page);
    const char *marks = applications_read_marks(page, items);
    if (objects && applications_asks_for_met(items, marks, words))
        page_problem(page, "words", TEXT_ASKS_FOR_MET);
    wf_put_optional(act, "marks", strchr(marks, '1') ? marks : "");
    return json_incref(act);
}

static void thank(struct page *page)
{
    const json_t *file = applications_part(page, json_pack("{s:s}", "part", "after"));
    if (json_object_get(file, "pending"))
        page_done(page, applications_url(page, ""), NULL); /* that page says what is held */
    else
        page_done(page, staff_url(page, "/reviews"), TEXT_REVIEW_SENT);
}

void applications_send_review(struct page *page)
{
    json_t *file = open_for_form(page);
    bool is_draft = page_field(page, "save")[0];
    if (!file)
        return;
    bool is_overtaken = json_array_size(page_fields(page, "saved")) > 0 &&
                        g_ascii_strtoll(page_field(page, "saved"), NULL, 10) !=
                            wf_number_in(json_object_get(file, "last_form"), "saved");
    if (!page_passes(page, is_overtaken))
        page_problem(page, NULL, TEXT_SAVED_MEANWHILE);
    if (page_field(page, "fill")[0]) {
        applications_review(page);
        return;
    }
    json_t *act = read_review(page, file, is_draft);
    if (page_is_waiting(page)) {
        json_decref(act);
        return;
    }
    if (!is_draft)
        applications_log(page, (struct staff_record_entry){.what = TEXT_DID_REVIEW});
    bool is_done = applications_act(page, act);
    if (is_done && is_draft)
        page_done(page, staff_url(page, "/reviews"),
                  wf_flag_in(file, "has_sent") ? TEXT_DRAFT_BESIDE : TEXT_DRAFT_SAVED);
    else if (is_done)
        thank(page);
    else if (!page_is_waiting(page))
        applications_review(page);
}

void applications_undo_review(struct page *page)
{
    if (!open_for_form(page))
        return;
    applications_log(page,
                     (struct staff_record_entry){.what = TEXT_DID_UNDO, .undoes = TEXT_DID_REVIEW});
    if (applications_act(page, json_pack("{s:s s:s s:s}", "kind", "FILE_UNDO", "reviewerId",
                                         page->person, "seenMs", page_field(page, "seen"))))
        page_done(page, applications_url(page, ""), TEXT_UNDONE);
    else if (!page_is_waiting(page))
        applications_review(page);
}

void applications_hand_back(struct page *page)
{
    if (!open_for_form(page))
        return;
    applications_log(page, (struct staff_record_entry){.what = TEXT_DID_HAND_BACK});
    if (page_act(page,
                 &(struct page_call){.message = WF_MESSAGE_REVIEWER_WITHDRAWN,
                                     .to = applications_address(page, page->id),
                                     .data = json_pack("{s:s s:s}", "reviewerId", page->person,
                                                       "reason", "knows-applicant")})
            ->is_ok)
        page_done(page, staff_url(page, "/reviews"), TEXT_HANDED_BACK);
    else if (!page_is_waiting(page))
        applications_review(page);
}
