/* Answers the registrar's questions about examinees and sittings, from the briefs (summaries of applications in
 * memory).  add_rows_of_application() makes a row of each application's current attempt, of each earlier one, and of
 * each absence, and gives it a stage such as "scheduled" or "scoring".  The view that was asked for picks among the
 * rows.  The answer is one slice of them, with the members that examinee_members.def lists, and counts over all of
 * them. */
#include "read.h"

#include "application_exam_plan.h"
#include "own_case.h"
#include "person_directory.h"
#include "person_visible_names.h"
#include "report_forms.h"
#include "wf_name_found.h"
#include "wf_show.h"
#include "wf_sorted_list.h"
#include "wf_views.h"

#include <glib.h>
#include <string.h>

enum { ROWS_MAX = 80, BRIEF_ROWS_MAX = 170, SITTINGS_MAX = 200 }; /* fit one frame */

/* One attempt, an absence, or the wait for the first. */
struct row {
    const char *id, *sort_key, *stage;
    const struct read_brief *brief;
    const struct read_exam *kept;
    const struct wf_association *association;
    struct application_attempt attempt;
    wf_date today; /* at the association */
    bool is_earlier;
    int32_t place; /* among all rows of its application */
    int32_t
        earlier_number; /* among the earlier attempts, from 1; 0 for the current one or an absence */
};

struct listing {
    struct read_asked asked; /* without an association, since the network is none */
    struct own own;
    const struct view *view;
    wf_date on, from, until;
    GArray *rows;
    int own_count;
};

/* ---- where an attempt stands ---- */

static const char *stage_under_way(const struct application_exam *exam, wf_date today)
{
    if (exam->step == EXAM_SCHEDULED && exam->sitting_on >= today)
        return "scheduled";
    if (exam_parts_owed(exam))
        return "missing";
    if (exam->ready_on)
        return "held";
    return today >= MAX(exam->essays_on, exam->sitting_on) + EXAM_SLOW_DAYS ? "slow" : "scoring";
}

static const char *stage_of(const struct row *row, wf_date today)
{
    const struct application_exam *exam = &row->kept->exam;
    enum application_state_id state = row->brief->state;
    bool is_open = state == APPLICATION_EXAM_ELIGIBLE;
    if (exam_has_lapsed(exam, state) &&
        (is_open || (state == APPLICATION_EXPIRED && row->kept->can_reopen)))
        return "lapsed";
    if (is_open && exam->are_essays_lost)
        return "lost";
    if (is_open && exam_is_appealed(exam))
        return today >= MAX(exam->appealed_on, exam->resolved_on) + EXAM_SLOW_DAYS ? "slow"
                                                                                   : "appeal";
    if (is_open && exam->retake_parts)
        return "retake";
    if (state == APPLICATION_WITHDRAWN && (exam_is_appealed(exam) || exam->retake_parts))
        return "closed";
    if (exam_is_finished(exam))
        return exam->step == EXAM_OVER ? "passed" : "not-passed";
    if (!is_open)
        return "closed";
    if (exam->step == EXAM_ELIGIBLE)
        return exam->attempt ? "absent" : "waiting";
    return stage_under_way(exam, today);
}

static const char *earlier_stage(const struct row *row, wf_date today)
{
    const struct application_attempt *attempt = &row->attempt;
    if (!attempt_parts_open(attempt) && !attempt->is_appealed)
        return attempt->part_one == EXAM_PASSED && attempt->part_two == EXAM_PASSED ? "passed"
                                                                                    : "not-passed";
    if (row->brief->state != APPLICATION_EXAM_ELIGIBLE)
        return "closed";
    if (attempt_lacks_essays(attempt))
        return "lost";
    if (attempt_parts_owed(attempt))
        return "missing";
    if (today >= MAX(attempt->appealed_on, attempt->essays_on) + EXAM_SLOW_DAYS)
        return "slow";
    return attempt->is_appealed ? "appeal" : "scoring";
}

static bool is_absence(const struct row *row)
{
    return row->is_earlier && !row->earlier_number;
}

/* True if the application is open, and the attempt has a failed reading, an appeal left, and no appeal under way. */
static bool can_appeal(const struct row *row)
{
    return row->brief->state == APPLICATION_EXAM_ELIGIBLE && !is_absence(row) &&
           exam_has_appeal_left(row->attempt.appeals) &&
           !(row->is_earlier ? row->attempt.is_appealed : row->kept->exam.appealed_on) &&
           application_has_failed_reading(&row->kept->exam, &row->kept->attempts,
                                          row->earlier_number);
}

static bool can_correct(const struct row *row)
{
    if (is_absence(row))
        return false;
    return row->brief->state == APPLICATION_EXAM_ELIGIBLE ||
           (row->brief->state == APPLICATION_ENDORSED && row->kept->can_reopen);
}

static bool is_open(const struct row *row)
{
    return !row->is_earlier && row->brief->state == APPLICATION_EXAM_ELIGIBLE;
}

/* True if the open attempt has been scheduled, and its essays (EXAM_TWO) are still owed or can be taken late. */
static bool can_choose_form(const struct row *row)
{
    const struct application_exam *exam = &row->kept->exam;
    return is_open(row) && exam->id[0] && exam->step != EXAM_ELIGIBLE &&
           (exam_parts_owed(exam) | exam_parts_taken_late(exam)) & EXAM_TWO;
}

/* The form of the attempt's own essays, or else the one that it was scheduled with, or "". */
static const char *form_of(const struct row *row)
{
    int32_t parts =
        row->is_earlier ? attempt_parts_in(&row->attempt) : exam_parts_in(&row->kept->exam);
    return parts & EXAM_TWO ? row->attempt.form : row->attempt.sitting_form;
}

/* ---- the views ---- */

static bool picks_sat(const struct listing *listing, const struct row *row)
{
    (void)listing;
    return is_absence(row) || (row->attempt.number > 0 && !row->attempt.is_elsewhere);
}

/* The argument `among`, if it is given, has the wanted applications as its keys. */
static bool is_wanted(const struct listing *listing, const struct row *row)
{
    const json_t *among = json_object_get(listing->asked.arguments, "among");
    return !among || json_object_get(among, row->id);
}

static bool picks_sitting(const struct listing *listing, const struct row *row)
{
    const char *stage = wf_text_in(listing->asked.arguments, "stage");
    if (!is_wanted(listing, row) ||
        (is_absence(row) && !wf_flag_in(listing->asked.arguments, "withAbsences")))
        return false;
    return picks_sat(listing, row) && row->attempt.sitting_on == listing->on &&
           (!stage[0] || strcmp(stage, row->stage) == 0);
}

static bool picks_waiting(const struct listing *listing, const struct row *row)
{
    (void)listing;
    return is_open(row) && (row->kept->exam.step == EXAM_ELIGIBLE || row->kept->exam.retake_parts);
}

static bool picks_finished(const struct listing *listing, const struct row *row)
{
    return (row->is_earlier ? !attempt_parts_open(&row->attempt)
                            : exam_is_finished(&row->kept->exam)) &&
           row->attempt.sitting_on >= listing->from && row->attempt.sitting_on <= listing->until;
}

static bool picks_one(const struct listing *listing, const struct row *row)
{
    return strcmp(row->id, wf_text_in(listing->asked.arguments, "application")) == 0;
}

static bool picks_found(const struct listing *listing, const struct row *row)
{
    const char *find = wf_text_in(listing->asked.arguments, "find");
    const struct intake *intake = listing->asked.intake;
    const char *name = person_directory_name(
        intake, person_directory_continued(intake, row->brief->applicant), row->brief->association);
    return !row->is_earlier && is_wanted(listing, row) &&
           (!find[0] || g_ascii_strcasecmp(find, row->id) == 0 || wf_name_is_found(find, name));
}

static const struct view {
    enum wf_view id;
    bool (*picks)(const struct listing *listing, const struct row *row);
} views[] = {
    {WF_VIEW_EXAMINEES_SITTINGS, picks_sat},    {WF_VIEW_EXAMINEES_SITTING, picks_sitting},
    {WF_VIEW_EXAMINEES_WAITING, picks_waiting}, {WF_VIEW_EXAMINEES_ATTEMPTS, picks_finished},
    {WF_VIEW_EXAMINEES_ONE, picks_one},         {WF_VIEW_EXAMINEES_FOUND, picks_found}};

/* A sitting and the report count a failed retake as failed, although an earlier attempt has passed since. */
static struct row row_for_view(const struct listing *listing, const struct row *row)
{
    struct row shown = *row;
    bool (*picks)(const struct listing *, const struct row *) = listing->view->picks;
    if (picks == picks_sat || picks == picks_sitting || picks == picks_finished)
        shown.attempt = application_attempt_as_made(&row->attempt);
    if (shown.attempt.parts != row->attempt.parts && strcmp(row->stage, "passed") == 0)
        shown.stage = "not-passed";
    return shown;
}

/* Adds the row if the view picks it.  The asker's own exams are left out, except from the report,
 * which names no one. */
static void offer(struct listing *listing, struct row *offered)
{
    const struct intake *intake = listing->asked.intake;
    offered->place++;
    struct row shown = row_for_view(listing, offered), *row = &shown;
    if (!listing->view->picks(listing, row))
        return;
    if (listing->view->picks != picks_finished &&
        own_relation(&listing->own, row->brief->applicant) != OWN_OTHER) {
        /* With a filter by stage, even this count would reveal the stage of the asker's own
         * exam. */
        listing->own_count += !wf_text_in(listing->asked.arguments, "stage")[0];
        return;
    }
    row->sort_key =
        person_directory_get(intake, person_directory_continued(intake, row->brief->applicant))
            ->sort_key;
    g_array_append_val(listing->rows, *row);
}

static void add_rows_of_application(void *context, const char *id, const struct read_brief *brief)
{
    struct listing *listing = context;
    const struct wf_policy_book *book = listing->asked.intake->policy.book;
    struct row row = {.id = id, .brief = brief, .kept = read_exam_of(brief)};
    if (!row.kept || !(row.association = wf_policy_association(book, brief->association)))
        return;
    /* The canary's invented examinees would fill the lists and spoil the report. */
    if (brief->state == APPLICATION_WITHDRAWN && g_str_has_prefix(id, "canary-"))
        return;
    application_sum_up_attempt(&row.kept->exam, &row.attempt);
    /* Essays that are in doubt show as open, without a score. */
    if (row.kept->exam.is_doubted && exam_is_under_way(&row.kept->exam) &&
        exam_parts_in(&row.kept->exam) & EXAM_TWO) {
        row.attempt.part_two = EXAM_OPEN;
        row.attempt.score_hundredths = row.attempt.max = 0;
    }
    wf_date today = wf_policy_local_date(book, row.association, listing->asked.now);
    row.today = today;
    row.stage = stage_of(&row, today);
    offer(listing, &row);
    row.is_earlier = true;
    for (int32_t i = 0; i < row.kept->attempts.count; i++) {
        row.attempt = row.kept->attempts.list[i];
        row.earlier_number = i + 1;
        if (attempt_parts_open(&row.attempt) & EXAM_TWO)
            row.attempt.part_two = EXAM_OPEN;
        row.stage = earlier_stage(&row, today);
        offer(listing, &row);
    }
    row.earlier_number = 0;
    row.stage = "absent";
    for (int32_t i = 0; i < row.kept->attempts.absence_count; i++) {
        row.attempt = (struct application_attempt){.sitting_on = row.kept->attempts.absences[i].on};
        /* An absence from the current attempt's sitting already has its row. */
        if (!row.kept->exam.id[0] || row.attempt.sitting_on != row.kept->exam.sitting_on)
            offer(listing, &row);
    }
}

/* ---- the answer ---- */

#define SHOWING const struct examinee_showing
struct examinee_showing {
    enum wf_audience audience;
    struct intake *intake;
    const struct row *row;
};

static json_t *known_day(wf_date day)
{
    return day > 0 ? json_date(day) : NULL;
}

#include "examinee_members.def"

/* Pages that list a whole sitting ask for `only` what they show, which halves their time. */
static enum wf_audience audience_of(const struct listing *listing)
{
    const char *only = wf_text_in(listing->asked.arguments, "only");
    return listing->view->picks == picks_finished ? TO_EXAM_REPORT
           : strcmp(only, "roster") == 0          ? TO_ROSTER
           : strcmp(only, "dates") == 0           ? TO_SITTING_LIST
           : strcmp(only, "results") == 0         ? TO_RESULT_LIST
                                                  : TO_REGISTRAR;
}

static json_t *row_json(const struct listing *listing, const struct row *row)
{
    struct examinee_showing at = {audience_of(listing), listing->asked.intake, row};
    json_t *shown = attempt_view(&at, 0);
    wf_show_f *const more[] = {examinee_view, current_view, earlier_view, open_view, failed_view};
    for (size_t i = 0; i < G_N_ELEMENTS(more); i++) {
        json_auto_t *members = more[i](&at, 0);
        if (members)
            (void)json_object_update(shown, members);
    }
    if (listing->view->picks == picks_one)
        wf_put(shown, "formLabel", report_form_label(at.intake, form_of(row)));
    return shown;
}

static int by_name(const void *left, const void *right)
{
    const struct row *one = left, *other = right;
    int order = strcmp(one->sort_key, other->sort_key);
    order = order ? order : strcmp(one->id, other->id);
    order = order ? order : one->is_earlier - other->is_earlier;
    return order ? order : other->attempt.sitting_on - one->attempt.sitting_on;
}

/* The day since which a slow row waits for its readers. */
static wf_date waits_since(const struct row *row)
{
    const struct application_exam *exam = &row->kept->exam;
    wf_date asked = row->is_earlier          ? row->attempt.appealed_on
                    : exam_is_appealed(exam) ? MAX(exam->appealed_on, exam->resolved_on)
                                             : exam->appealed_on;
    return MAX(asked, MAX(row->attempt.essays_on, row->attempt.sitting_on));
}

static void keep_earliest(json_t *counts, const char *name, wf_date day)
{
    int64_t first = wf_number_in(counts, name);
    if (day > 0 && (!first || day < first))
        wf_put_number(counts, name, day);
}

/* Adds the row to {count, holds, canHold, canMove, firstDue, firstReady, firstSlow, stages: {stage: count}}. */
static void count_row(json_t *counts, const struct row *row)
{
    const struct application_exam *exam = &row->kept->exam;
    if (!json_object_get(counts, "stages"))
        wf_put(counts, "stages", json_object());
    wf_put_more(counts, "count", 1);
    wf_put_more(json_object_get(counts, "stages"), row->stage, 1);
    if (is_open(row) && exam_is_under_way(exam))
        wf_put_more(counts, exam->hold ? "holds" : "canHold", 1);
    if (is_open(row) && exam->step == EXAM_SCHEDULED)
        wf_put_more(counts, "canMove", 1);
    if (is_open(row))
        keep_earliest(counts, "firstReady", exam->ready_on);
    if (strcmp(row->stage, "slow") == 0)
        keep_earliest(counts, "firstSlow", waits_since(row));
    if (picks_waiting(NULL, row))
        keep_earliest(counts, "firstDue",
                      exam->retake_parts ? exam->retake_on : row->kept->eligible_until);
}

/* Adds `forms`, as {formLabel, count} for each form of the sitting, and whether anyone `canChooseForm`. */
static void count_forms(const struct listing *listing, json_t *answer)
{
    json_auto_t *counts = json_object();
    json_t *forms = json_array(), *count;
    const char *name;
    for (guint i = 0; i < listing->rows->len; i++) {
        const struct row *row = &g_array_index(listing->rows, struct row, i);
        if (form_of(row)[0] || can_choose_form(row))
            wf_put_more(counts, form_of(row), 1);
        if (can_choose_form(row))
            wf_put_flag(answer, "canChooseForm", true);
    }
    json_object_foreach(counts, name, count)
    {
        wf_append(forms, json_pack("{s:o s:O}", "formLabel",
                                   report_form_label(listing->asked.intake, name), "count", count));
    }
    wf_put(answer, "forms", forms);
}

static void count_all(const struct listing *listing, json_t *counts)
{
    wf_put_number(counts, "own", listing->own_count);
    for (guint i = 0; i < listing->rows->len; i++)
        count_row(counts, &g_array_index(listing->rows, struct row, i));
    if (wf_flag_in(listing->asked.arguments, "withForms"))
        count_forms(listing, counts);
}

static int find_rows(struct listing *listing, GCompareFunc order, struct wf_error *error)
{
    int result = read_files_each(listing->asked.intake, listing->asked.question->association,
                                 add_rows_of_application, listing, error);
    g_array_sort(listing->rows, order);
    return result;
}

static int by_day(const void *left, const void *right)
{
    return ((const struct row *)right)->attempt.sitting_on -
           ((const struct row *)left)->attempt.sitting_on;
}

static json_t *sittings_json(struct listing *listing, struct wf_error *error)
{
    json_auto_t *all = json_array();
    json_t *sitting = NULL;
    if (find_rows(listing, by_day, error))
        return NULL;
    for (guint i = 0; i < listing->rows->len; i++) {
        const struct row *row = &g_array_index(listing->rows, struct row, i);
        if (i == 0 || by_day(row, row - 1) != 0) {
            sitting = json_pack("{s:o}", "on", json_date(row->attempt.sitting_on));
            wf_append(all, sitting);
        }
        count_row(sitting, row);
    }
    size_t count = json_array_size(all);
    struct wf_slice slice =
        wf_slice_of(listing->asked.arguments, count, SITTINGS_MAX, (uint32_t)count);
    for (size_t i = slice.from; i < slice.to; i++)
        (void)json_array_append(slice.rows, json_array_get(all, i));
    wf_put_number(slice.answer, "total", (int64_t)count);
    count_all(listing, slice.answer);
    return slice.answer;
}

static int list_by_name(void *context, struct wf_sorted_list *list, struct wf_error *error)
{
    struct listing *listing = context;
    if (find_rows(listing, by_name, error))
        return -1;
    for (guint i = 0; i < listing->rows->len; i++) {
        const struct row *row = &g_array_index(listing->rows, struct row, i);
        wf_sorted_list_add(list, row->id, row->place);
    }
    wf_put_number(list->counts, "total", listing->rows->len);
    count_all(listing, list->counts);
    return 0;
}

/* Each row is judged again for its slice, so it shows only what the asker may see by then. */
static json_t *rows_json(struct listing *listing, struct wf_error *error)
{
    bool is_brief = audience_of(listing) & (TO_ROSTER | TO_SITTING_LIST);
    struct wf_sorted_source from = {
        .max = is_brief ? BRIEF_ROWS_MAX : ROWS_MAX, list_by_name, listing};
    struct wf_slice slice;
    if (read_files_refresh(listing->asked.intake, error))
        return NULL;
    g_autoptr(wf_sorted_list) list = read_files_slice(&listing->asked, from, &slice, error);
    if (!list)
        return NULL;
    for (size_t i = slice.from; i < slice.to; i++) {
        const struct wf_sorted_row *listed = wf_sorted_list_at(list, i);
        g_array_set_size(listing->rows, 0);
        add_rows_of_application(listing, listed->key,
                                read_files_brief(listing->asked.intake, listed->key));
        for (guint k = 0; k < listing->rows->len; k++) {
            if (g_array_index(listing->rows, struct row, k).place == listed->index)
                wf_append(slice.rows,
                          row_json(listing, &g_array_index(listing->rows, struct row, k)));
        }
    }
    (void)json_object_update(slice.answer, list->counts);
    return slice.answer;
}

static wf_date day_in(const json_t *arguments, const char *name, wf_date otherwise)
{
    wf_date day;
    return wf_date_parse(wf_text_in(arguments, name), &day) ? day : otherwise;
}

static json_t *answer_listing(struct listing *listing, struct wf_error *error)
{
    const struct read_asked *asked = &listing->asked;
    listing->on = day_in(asked->arguments, "on", 0);
    listing->from = day_in(asked->arguments, "from", 0);
    listing->until = day_in(asked->arguments, "until", INT32_MAX);
    if (own_open(&listing->own, asked->intake, asked->question->account,
                 asked->question->association, error))
        return NULL;
    own_find_namesakes(&listing->own);
    json_t *answer = listing->view->picks == picks_sat ? sittings_json(listing, error)
                                                       : rows_json(listing, error);
    own_close(&listing->own);
    return answer;
}

int read_examinees(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                   const char *id, const void *state, struct wf_buffer *reply,
                   struct wf_error *error)
{
    const Endorse__V1__StaffQuestion *question = (const void *)payload;
    g_autoptr(GArray) rows = g_array_new(false, false, sizeof(struct row));
    struct listing listing = {.asked = {.intake = service,
                                        .question = question,
                                        .arguments = json_loads(question->json, 0, NULL),
                                        .now = wf_worker_now(worker)},
                              .rows = rows};
    enum wf_view view = wf_view_asked(WF_MESSAGE_EXAMINEES_ASKED, listing.asked.arguments);
    (void)id, (void)state;
    for (size_t i = 0; i < G_N_ELEMENTS(views); i++) {
        if (views[i].id == (view == WF_VIEW_NONE ? WF_VIEW_EXAMINEES_FOUND : view))
            listing.view = &views[i];
    }
    if (!listing.view)
        (void)wf_view_refuse(error);
    return read_asked_reply(&listing.asked, listing.view ? answer_listing(&listing, error) : NULL,
                            reply);
}
