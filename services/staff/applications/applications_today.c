/* The lines about applications ("files") on Today, the coordinator's home page.  One question to intake gives the files
 * that wait for the coordinator, each with a "wait" code that the table `lines` turns into a title and a button.  The
 * same answer has the counts for deadlines, for money owed or overpaid, and for the figures beside the lines. */
#include "applications.h"

#include "applications_texts.def"
#include "confirm_texts.def"

static const struct line {
    const char *wait, *title, *detail, *button;
    const char *
        path; /* of the button, below the file's page; button_url() has the exceptions and the NULLs */
} lines[] = {
    {"decision", TEXT_TODO_DECISION, TEXT_TODO_DECISION_MORE, TEXT_DO_DECIDE, "/decision"},
    {"assignment", TEXT_TODO_ASSIGN, TEXT_TODO_ASSIGN_MORE, TEXT_DO_ASSIGN, "/reviewers"},
    {"gone", TEXT_TODO_ASSIGN, TEXT_TODO_GONE_MORE, TEXT_DO_ASSIGN, "/reviewers"},
    {"late-review", TEXT_TODO_LATE_REVIEW, TEXT_TODO_LATE_REVIEW_MORE, TEXT_DO_FOLLOW_UP,
     "/reviewers"},
    {"last-review", TEXT_TODO_LAST_REVIEW, TEXT_TODO_LAST_REVIEW_MORE, TEXT_DO_GO_ON, "/decision"},
    {"slow-review", TEXT_TODO_LATE_REVIEW, TEXT_TODO_SLOW_REVIEW_MORE, TEXT_DO_FOLLOW_UP,
     "/reviewers"},
    {"late-answer", TEXT_TODO_LATE_ANSWER, TEXT_TODO_LATE_ANSWER_MORE, TEXT_DO_FOLLOW_UP, ""},
    {"long", TEXT_TODO_LONG, TEXT_TODO_LONG_MORE, TEXT_DO_FOLLOW_UP, ""},
    {"untold", TEXT_TODO_UNTOLD, TEXT_TODO_UNTOLD_MORE, TEXT_DO_FOLLOW_UP, ""},
    {"answered", TEXT_TODO_ANSWERED, TEXT_TODO_ANSWERED_MORE, TEXT_DO_SEND_BACK, "/do/submit"},
    {"silent", TEXT_TODO_SILENT, TEXT_TODO_SILENT_MORE, TEXT_DO_REPLACE, "/raters"},
    {"unreached", TEXT_TODO_UNREACHED, TEXT_TODO_UNREACHED_MORE, TEXT_DO_CORRECT, "/raters"},
    {"unproven", TEXT_TODO_UNPROVEN, TEXT_TODO_UNPROVEN_MORE, TEXT_DO_CHECK, "/raters"},
    {"provider", TEXT_TODO_PROVIDER, TEXT_TODO_PROVIDER_MORE, TEXT_DO_CHECK, "/confirm"},
    {"endorsed-rater", TEXT_TODO_ENDORSED_RATER, TEXT_TODO_ENDORSED_RATER_MORE, TEXT_DO_CHECK,
     "/confirm"},
    {"consent", TEXT_TODO_CONSENT, TEXT_TODO_CONSENT_MORE, TEXT_DO_CHECK,
     "/do/waive?requirement=degree-replaced"},
    {"materials", TEXT_TODO_MATERIALS, TEXT_TODO_MATERIALS_MORE, TEXT_DO_SEE_MATERIALS, NULL},
    {"notice", TEXT_TODO_NOTICE, TEXT_TODO_NOTICE_MORE, TEXT_DO_CHECK, "/confirm"},
    {"sanction", TEXT_TODO_SANCTION, TEXT_TODO_SANCTION_MORE, TEXT_DO_CHECK, ""},
    {"statement", TEXT_TODO_STATEMENT, TEXT_TODO_STATEMENT_MORE, TEXT_DO_ENTER, "/do/statement"},
    {"mistaken", TEXT_TODO_MISTAKEN, TEXT_TODO_MISTAKEN_MORE, TEXT_DO_WITHDRAW, "/do/withdraw"},
    {"not-needed", TEXT_TODO_NOT_NEEDED, TEXT_TODO_NOT_NEEDED_MORE, TEXT_DO_WITHDRAW,
     "/do/withdraw"},
    {"paper", TEXT_TODO_PAPER, TEXT_TODO_PAPER_MORE, TEXT_DO_CONTINUE, "/enter"},
    {"ready", TEXT_TODO_READY, TEXT_TODO_READY_MORE, TEXT_DO_CONTINUE, "/do/submit"},
    {"exam-office", TEXT_TODO_EXAM_OFFICE, TEXT_TODO_EXAM_OFFICE_MORE, TEXT_DO_FOLLOW_UP, "#exam"},
    {"exam-results", TEXT_TODO_EXAM_RESULTS, TEXT_TODO_EXAM_RESULTS_MORE, TEXT_DO_FOLLOW_UP,
     "#exam"},
    {"exam-lapsed", TEXT_TODO_EXAM_LAPSED, TEXT_TODO_EXAM_LAPSED_MORE, TEXT_DO_FOLLOW_UP, "#exam"},
    {"exam-lost", TEXT_TODO_EXAM_LOST, TEXT_TODO_EXAM_LOST_MORE, TEXT_DO_FOLLOW_UP, "#exam"},
    {"exam-held", TEXT_TODO_EXAM_HELD, TEXT_TODO_EXAM_HELD_MORE, TEXT_DO_FOLLOW_UP, "#exam"},
    {"own-alone", TEXT_TODO_OWN, TEXT_TODO_OWN_MORE, TEXT_DO_INVITE, NULL},
    {"own-name", TEXT_TODO_NAMESAKE, TEXT_TODO_NAMESAKE_MORE, TEXT_DO_ANSWER, NULL},
};

static const struct staff_deadline deadlines[] = {
    {"expired", true, TEXT_EXPIRED_ONE, TEXT_EXPIRED_MANY, TEXT_EXPIRED_MORE},
    {"emerging-ended", true, TEXT_EMERGED_ONE, TEXT_EMERGED_MANY, TEXT_EMERGED_MORE},
    {"rating-expired", true, TEXT_STALE_ONE, TEXT_STALE_MANY, NULL},
    {"rater-silent", true, TEXT_SILENT_ONE, TEXT_SILENT_MANY, NULL},
    {"expiring", false, TEXT_EXPIRING_ONE, TEXT_EXPIRING_MANY, TEXT_EXPIRING_MORE},
    {"emerging-ends", false, TEXT_EMERGING_ONE, TEXT_EMERGING_MANY, TEXT_EMERGING_MORE},
    {"rating-expires", false, TEXT_AGING_ONE, TEXT_AGING_MANY, NULL},
    {"rater-slow", false, TEXT_SLOW_ONE, TEXT_SLOW_MANY, NULL},
};

static const char *button_url(struct page *page, const struct line *line, const json_t *row)
{
    const char *id = wf_text_in(row, "id");
    if (g_str_has_prefix(line->wait, "exam-") && staff_roles_here(page) & STAFF_REGISTRAR)
        return staff_url(page, "/examinees/%s", id);
    if (strcmp(line->wait, "sanction") == 0)
        return staff_url(page, "/people/%s", wf_text_in(row, "applicant_id"));
    if (strcmp(line->wait, "materials") == 0)
        return staff_url(page, "/materials");
    if (line->path)
        return staff_url(page, "/applications/%s%s", id, line->path);
    return staff_url(page, "%s",
                     strcmp(line->wait, "own-alone") == 0 ? "/staff/invite?role=stand-in"
                                                          : "/my-records");
}

static void add_line(struct page *page, const struct line *line, const json_t *row)
{
    const char *id = wf_text_in(row, "id");
    int64_t against = wf_number_in(row, "against");
    bool lacks_registrar =
        staff_is(row, "wait", "exam-office") && !wf_flag_in(row, "has_registrar");
    const char *title = lacks_registrar ? TEXT_TODO_NO_REGISTRAR : line->title;
    const char *detail = page_format_text(
        page, line->detail, {"endorsement", wf_text_in(row, "endorsement")},
        {"person", wf_text_in(row, "awaited_name")}, {"since", wf_text_in(row, "since_day")},
        {"date", wf_text_in(row, "due_day")},
        {"against", against ? wf_counted(against, TEXT_AGAINST_ONE, TEXT_AGAINST_MANY) : ""},
        {"before", wf_flag_in(row, "is_opposed_before") ? TEXT_AGAINST_BEFORE : ""},
        {"split", wf_flag_in(row, "split") ? TEXT_SPLIT : ""});
    /* A question changes the key, so that the day's email counts it although the file was on Today already. */
    int asked = (int)wf_number_in(row, "asked_topics");
    if (asked > 0)
        detail = page_join(page, detail, " ", TEXT_HAS_QUESTION);
    staff_todo(page, &(struct staff_todo){
                         .key = page_format(page, "%s/%s%s", line->wait, id,
                                            asked > 0 ? page_format(page, "/asks-%d", asked) : ""),
                         .title = page_format_text(page, title,
                                                   {"name", wf_text_in(row, "applicant_name")}),
                         .detail = detail,
                         .url = staff_url(page, "/applications/%s", id),
                         .button = line->button,
                         .button_url = button_url(page, line, row),
                         .person = wf_text_in(row, "applicant_id"),
                         .name = wf_text_in(row, "applicant_name"),
                         .since = wf_number_in(row, "since_at"),
                         .due = (wf_date)wf_number_in(row, "due_on"),
                         .lacks_registrar = lacks_registrar});
}

/* One line for all applications that owe money, and one for all that have too much. */
static const struct money_line {
    const char *event, *key, *minor, *mark, *one, *many, *detail;
} money_lines[] = {
    {"owing", "unpaid", "owedMinor", "owingMark", TEXT_OWING_ONE, TEXT_OWING_MANY, TEXT_OWING_MORE},
    {"overpaid", "overpaid", "overpaidMinor", "overpaidMark", TEXT_OVERPAID_ONE, TEXT_OVERPAID_MANY,
     TEXT_OVERPAID_MORE}};

static void add_money(struct page *page, const json_t *counts, const struct money_line *line)
{
    int64_t count = wf_number_in(counts, line->event), sum = wf_number_in(counts, line->minor);
    if (count > 0)
        staff_todo(
            page,
            &(struct staff_todo){
                .key = page_format(page, "%s/%lld/%d", line->key,
                                   (long long)wf_number_in(counts, line->mark), (int)sum),
                .title = wf_counted(count, line->one, line->many),
                .detail = page_format_text(page, line->detail, {"amount", staff_money(page, sum)}),
                .url = staff_url(page, "/applications?event=%s", line->event),
                .button = TEXT_DO_SEE_ALL});
}

static void add_others(struct page *page, const json_t *counts)
{
    const json_t *sides = page_keep(page, applications_choices("others", ""));
    FOR_EACH_IN (side, sides) {
        int64_t count = wf_number_in(counts, wf_text_in(side, "value"));
        if (count > 0)
            staff_beside(page, &(struct staff_beside){
                                   .side = STAFF_OTHERS,
                                   .label = wf_text_in(side, "label"),
                                   .url = staff_url(page, "/applications?waits=%s",
                                                    wf_text_in(side, "value")),
                                   .figure = wf_counted(count, TEXT_FILE_ONE, TEXT_FILE_MANY)});
    }
}

static void add_changes(struct page *page, const json_t *counts)
{
    static const struct {
        const char *name, *one, *many, *stage;
    } changes[] = {{"rated", TEXT_RATED_ONE, TEXT_RATED_MANY, ""},
                   {"registered", TEXT_BEGAN_ONE, TEXT_BEGAN_MANY, ""},
                   {"submitted", TEXT_SUBMITTED_ONE, TEXT_SUBMITTED_MANY, "any"},
                   {"endorsed", TEXT_ENDORSED_ONE, TEXT_ENDORSED_MANY, "closed"},
                   {"reinstated", TEXT_REINSTATED_ONE, TEXT_REINSTATED_MANY, "closed"},
                   {"overtaken", TEXT_OVERTAKEN_ONE, TEXT_OVERTAKEN_MANY, "any"}};
    for (size_t i = 0; i < G_N_ELEMENTS(changes); i++) {
        int64_t count = wf_number_in(counts, changes[i].name);
        if (count > 0)
            staff_beside(page,
                         &(struct staff_beside){
                             .side = STAFF_CHANGED,
                             .label = wf_counted(count, changes[i].one, changes[i].many),
                             .url = staff_url(page, "/applications?stage=%s", changes[i].stage)});
    }
}

/* These are not lines, since they need no act, and the daily email would tell of them when it is too late. */
static void add_undoable(struct page *page, const json_t *counts)
{
    const json_t *rows = staff_sorted(page, json_object_get(counts, "undoable"), "until");
    FOR_EACH_IN (row, rows)
        staff_beside(page, &(struct staff_beside){
                               .side = STAFF_UNDOABLE,
                               .label = wf_text_in(row, "applicant_name"),
                               .url = staff_url(page, "/applications/%s", wf_text_in(row, "id")),
                               .figure = page_format_text(
                                   page, TEXT_UNDOABLE, {"verdict", wf_text_in(row, "verdict")},
                                   {"clock", staff_clock(page, wf_number_in(row, "until"))})});
}

static void add_next_review(struct page *page)
{
    const struct wf_edition *edition = staff_edition(page);
    if (edition->review_windows != WF_WINDOWS_ROLLING)
        staff_beside(page,
                     &(struct staff_beside){.side = STAFF_DATES,
                                            .label = TEXT_NEXT_REVIEW,
                                            .date = wf_policy_review_opens(edition, page->today)});
}

void applications_today(struct page *page)
{
    struct staff_span span = staff_deadline_span(page);
    const json_t *list = applications_ask_list(
        page, json_pack("{s:s s:I s:i s:s s:s s:s}", "view", "today", "since",
                        (json_int_t)staff_last_visit(page), "limit", 2 * STAFF_PAGE_ROWS, "from",
                        page_format(page, "%d", (int)span.from), "visit",
                        page_format(page, "%d", (int)span.visit), "until",
                        page_format(page, "%d", (int)span.until)));
    const json_t *rows = json_object_get(list, "rows");
    int64_t rest = wf_number_in(list, "total") - (int64_t)json_array_size(rows);
    FOR_EACH_IN (row, rows) {
        for (size_t line = 0; line < G_N_ELEMENTS(lines); line++) {
            if (staff_is(row, "wait", lines[line].wait))
                add_line(page, &lines[line], row);
        }
    }
    if (rest > 0)
        staff_todo(page,
                   &(struct staff_todo){.key = "applications",
                                        .title = wf_counted(rest, TEXT_REST_ONE, TEXT_REST_MANY),
                                        .detail = "",
                                        .url = staff_url(page, "/applications?waits=me"),
                                        .button = TEXT_DO_SEE_ALL});
    for (size_t i = 0; i < G_N_ELEMENTS(deadlines); i++)
        staff_deadline(page, &deadlines[i],
                       staff_url(page, "/applications?event=%s", deadlines[i].name),
                       json_object_get(json_object_get(list, "counts"), deadlines[i].name));
    for (size_t i = 0; i < G_N_ELEMENTS(money_lines); i++)
        add_money(page, json_object_get(list, "counts"), &money_lines[i]);
    add_others(page, json_object_get(list, "counts"));
    add_changes(page, json_object_get(list, "counts"));
    add_undoable(page, json_object_get(list, "counts"));
    add_next_review(page);
}
