/* The two histories on the page of an application (a "file"): the `story` of what happened, and the `emails` that it
 * caused.  Both are made from the file's dates, its raters, and its log
 * (services/intake/application/staff/application_log.c), and both are newest first.  The courier is then asked which of
 * the emails have not left (applications_unsent.c). */
#include "applications_unsent.h"

#include "applications_texts.def"

json_t *applications_add_line(struct page *page, json_t *lines, wf_time at, const char *text)
{
    json_t *line = json_pack("{s:I s:s s:s}", "at", (json_int_t)at, "day", staff_day_of(page, at),
                             "text", text);
    size_t index = json_array_size(lines);
    while (index > 0 && wf_number_in(json_array_get(lines, index - 1), "at") < at)
        index--;
    (void)json_array_insert_new(lines, index, line);
    return line;
}

static wf_time start_of(const struct page *page, const json_t *object, const char *name)
{
    return wf_policy_midnight(page->book, page->policy, (wf_date)wf_number_in(object, name));
}

static const char *appeal_of(const json_t *entry)
{
    return staff_is(entry, "appeal", "clerical")  ? TEXT_STORY_CLERICAL
           : staff_is(entry, "appeal", "rescore") ? TEXT_STORY_RESCORE
                                                  : "";
}

const char *applications_format_act(struct page *page, const json_t *entry)
{
    const char *person = wf_text_in(entry, "person");
    const char *text =
        applications_name(wf_flag_in(entry, "undone") ? "undid" : "did", wf_text_in(entry, "did"));
    if (staff_is(entry, "did", "reviewer-withdrawn") &&
        strcmp(applications_person(page, wf_text_in(entry, "by")),
               applications_person(page, person)) == 0)
        text = TEXT_STORY_HANDED_BACK;
    return page_format_text(page, text[0] ? text : TEXT_STORY_CHANGED,
                            {"who", applications_person(page, wf_text_in(entry, "by"))},
                            {"person", person[0] ? applications_person(page, person) : ""},
                            {"decision", wf_text_in(entry, "verdict")},
                            {"appeal", appeal_of(entry)});
}

static void add_act(struct page *page, json_t *story, const json_t *entry)
{
    json_t *line = applications_add_line(page, story, wf_number_in(entry, "at"),
                                         applications_format_act(page, entry));
    wf_put_optional(line, "note", wf_text_in(entry, "note"));
    wf_put_optional(line, "why", wf_text_in(entry, "why"));
    wf_put_optional(line, "words", wf_text_in(entry, "words"));
}

static void add_state(struct page *page, json_t *story, wf_time at, const char *state)
{
    if (applications_name("entered", state)[0])
        (void)applications_add_line(page, story, at, applications_name("entered", state));
}

static void add_letters(struct page *page, json_t *emails, const json_t *entry)
{
    const json_t *letters = json_object_get(entry, "letters");
    wf_time at = wf_number_in(entry, "at");
    FOR_EACH_IN (one, letters) {
        const char *letter = json_string_value(one);
        wf_put_text(applications_add_line(page, emails, at, applications_name("letter", letter)),
                    "letter", letter);
    }
    if (json_object_get(entry, "failed"))
        applications_mark_failed(
            applications_add_line(page, emails, at,
                                  applications_name("letter", wf_text_in(entry, "failed"))),
            entry);
}

static const char *verdict_of(const json_t *result)
{
    return wf_flag_in(result, "passed") ? TEXT_STORY_PASSED : TEXT_STORY_NOT_PASSED;
}

static const char *format_result(struct page *page, const json_t *result)
{
    int64_t most = wf_number_in(result, "most");
    const char *text = !wf_flag_in(result, "is_appeal")     ? TEXT_STORY_RESULT
                       : wf_flag_in(result, "is_unchanged") ? TEXT_STORY_APPEAL_LOST
                                                            : TEXT_STORY_APPEAL_DECIDED;
    return page_format_text(page, text,
                            {"date", staff_day(page, (wf_date)wf_number_in(result, "sitting_on"))},
                            {"result", verdict_of(result)},
                            {"score", wf_hundredths(wf_number_in(result, "score"), "", "")},
                            {"most", most ? wf_number(most) : ""});
}

/* These lines follow the examinee's emails.  Where the log lacks a result, as in older entries, the line only says
 * that it was sent. */
static void add_exam_news(struct page *page, json_t *story, const json_t *entry)
{
    const json_t *letters = json_object_get(entry, "letters"),
                 *results = json_object_get(entry, "results"),
                 *reading = json_object_get(entry, "reading");
    wf_time at = wf_number_in(entry, "at");
    if (wf_array_has(letters, "application-exam-appeal") && !json_object_get(entry, "did"))
        (void)applications_add_line(
            page, story, at,
            page_format_text(page, TEXT_STORY_APPEALED, {"appeal", appeal_of(entry)}));
    FOR_EACH_IN (result, results)
        (void)applications_add_line(page, story, at, format_result(page, result));
    bool is_appeal = wf_flag_in(reading, "is_appeal");
    if (reading && !(is_appeal && results)) /* An appeal's result has its own reason. */
        (void)applications_add_line(
            page, story, at,
            page_format_text(page, is_appeal ? TEXT_STORY_APPEAL_READ : TEXT_STORY_RESCORED,
                             {"result", verdict_of(reading)}));
    if (!results && !reading &&
        (wf_array_has(letters, "exam-feedback") ||
         wf_array_has(letters, "application-exam-rescored")))
        (void)applications_add_line(page, story, at, TEXT_STORY_RESULT_SENT);
}

static void add_rater(struct page *page, json_t *story, json_t *emails, const json_t *rater)
{
    const char *name = wf_text_in(rater, "rater_name");
    wf_time at = wf_number_in(rater, "changed_at");
    /* A rating on paper is dated the end of its day, which can be after it was entered. */
    if (wf_flag_in(rater, "elsewhere"))
        at = MIN(at, wf_number_in(rater, "named_at"));
    if (wf_flag_in(rater, "is_answered"))
        (void)applications_add_line(page, story, at,
                                    page_format_text(page, TEXT_STORY_RATED, {"person", name}));
    if (wf_flag_in(rater, "elsewhere") || wf_flag_in(rater, "is_unsent"))
        return;
    json_t *line =
        applications_add_line(page, emails, wf_number_in(rater, "named_at"),
                              page_format_text(page, TEXT_LETTER_RATER, {"person", name}));
    wf_put_flag(line, "failed", wf_flag_in(rater, "is_unreached"));
    /* A new link withdraws the letter that failed, and this one line stands for both. */
    bool has_gone_on = wf_number_in(rater, "changed_at") > wf_number_in(rater, "named_at") &&
                       !wf_flag_in(rater, "is_unreached") && !wf_flag_in(rater, "is_canceled") &&
                       !staff_is(rater, "state", "RATING_SILENT");
    wf_put_text(line, "letter", has_gone_on ? "" : "rating-request");
    wf_put_number(line, "request", wf_number_in(rater, "request"));
}

/* No log has a rater's reminders, new links, and corrections, so they get a line only if they have not
 * arrived.  Such a letter, and not the request, may be why the rater counts as unreached. */
static void add_later_letter(struct page *page, json_t *emails, const json_t *raters,
                             const json_t *letter)
{
    const json_t *number = json_object_get(letter, "request");
    const json_t *rater = staff_find(raters, "request", number);
    const char *about = staff_is(letter, "letter", "rating-reminder") ? TEXT_LETTER_RATER_REMINDER
                        : staff_is(letter, "letter", "rating-link")   ? TEXT_LETTER_RATER_LINK
                        : staff_is(letter, "letter", "rating-role")   ? TEXT_LETTER_RATER_ROLE
                                                                      : NULL;
    bool is_waiting = wf_flag_in(letter, "waiting");
    if (!rater || !about || wf_flag_in(rater, "is_answered"))
        return;
    json_t *request = staff_find(emails, "request", number);
    if (request && !is_waiting && !wf_flag_in(request, "is_marked"))
        wf_put_flag(request, "failed", false);
    const char *text = page_format_text(page, about, {"person", wf_text_in(rater, "rater_name")});
    applications_mark_as(
        applications_add_line(page, emails, wf_number_in(letter, "requested"), text), letter);
}

/* `departures`: how each reviewer left the review that is under way, unless they are back on it.  The log is newest
 * first, and a step that `left` a decided state began this review. */
static void add_departures(struct page *page, json_t *file, const json_t *log)
{
    json_t *departures = staff_put_list(file, "departures");
    FOR_EACH_IN (entry, log) {
        const json_t *person = json_object_get(entry, "person");
        if (!wf_flag_in(file, "is_in_review") || json_object_get(entry, "left"))
            return;
        if ((staff_is(entry, "did", "reviewer-withdrawn") ||
             staff_is(entry, "did", "reviewer-barred")) &&
            !staff_find(json_object_get(file, "reviews"), "reviewer_id", person) &&
            !staff_find(departures, "person", person))
            wf_append(departures, json_pack("{s:s s:s}", "person", wf_text_in(entry, "person"),
                                            "text", applications_format_act(page, entry)));
    }
}

void applications_add_story(struct page *page, json_t *file)
{
    const json_t *answer = applications_part(page, json_pack("{s:s}", "part", "log"));
    const json_t *log = json_object_get(answer, "log"), *raters = json_object_get(file, "raters");
    json_t *story = staff_put_list(file, "story"), *emails = staff_put_list(file, "emails");
    wf_time submitted = start_of(page, file, "submitted_on");
    add_state(page, story, wf_number_in(file, "seen"), wf_text_in(file, "state"));
    FOR_EACH_IN (entry, log) {
        if (json_object_get(entry, "did"))
            add_act(page, story, entry);
        else if (json_object_get(entry, "note"))
            wf_put_text(
                applications_add_line(page, story, wf_number_in(entry, "at"), TEXT_STORY_WROTE),
                "note", wf_text_in(entry, "note"));
        add_state(page, story, wf_number_in(entry, "since"), wf_text_in(entry, "left"));
        add_exam_news(page, story, entry);
        add_letters(page, emails, entry);
    }
    add_departures(page, file, log);
    const json_t *receipt =
        wf_array_find(emails, "text", applications_name("letter", "application-submitted"));
    if (json_object_get(file, "submitted_on"))
        (void)applications_add_line(page, story, receipt ? wf_number_in(receipt, "at") : submitted,
                                    TEXT_STORY_SUBMITTED);
    FOR_EACH_IN (rater, raters)
        add_rater(page, story, emails, rater);
    applications_mark_unsent(page, file, emails, "application", wf_text_in(file, "id"));
    const json_t *to_raters =
        applications_mark_unsent(page, file, emails, "ratings", wf_text_in(file, "id"));
    FOR_EACH_IN (letter, to_raters)
        add_later_letter(page, emails, raters, letter);
    (void)applications_add_line(
        page, story, start_of(page, file, "registered_on"),
        page_format_text(page,
                         wf_flag_in(file, "by_hand") ? TEXT_STORY_ARRIVED : TEXT_STORY_APPLIED,
                         {"person", wf_text_in(file, "applicant_name")}));
    wf_put_flag(file, "log_is_cut", wf_flag_in(answer, "log_is_cut"));
}
