/* Answers the workspace's questions about an association's applications ("files"), from their briefs, the summaries
 * in memory.  read_files(), at the end, chooses by the view and the asker's role.  For a list, the coordinator's
 * Today page, or the yearly figures, a view function sees each application in turn, adds to the counts, and says
 * whether it is a row.  A row's `side` says who must act next, where "me" is the coordinator, and `own` says whether
 * it is the asker's own case.
 *
 * The last section finds the person whom a typed name and address mean. */
#include "read_view.h"

#include "own_case.h"
#include "person_directory.h"
#include "wf_category_names.h"
#include "wf_email.h"
#include "wf_invoice_number.h"
#include "wf_sorted_list.h"
#include "wf_staff.h"
#include "wf_views.h"

#include <glib.h>
#include <string.h>

enum { ROWS_MAX = 150 }; /* fit one frame */

/* ---- a view looks at each file, counts, and picks rows ---- */

struct row {
    const char *id;
    const struct read_brief *brief;
    struct read_progress progress;
    enum own_kind own;
};
struct listing;
typedef bool view_f(struct listing *listing, const struct row *row);
struct listing {
    const struct read_asked *asked;
    GHashTable *found; /* the people whom a search matches */
    json_t *counts;
    const struct own *own;
    GHashTable *shelf;
    view_f *view;
    GArray *picked;
};

static void count(json_t *counts, const char *name, int64_t more)
{
    wf_put_number(counts, name, wf_number_in(counts, name) + more);
}

static const char *argument(const struct listing *listing, const char *name)
{
    return wf_text_in(listing->asked->arguments, name);
}

static bool allows(const struct listing *listing, const char *name, const char *value)
{
    return !argument(listing, name)[0] || strcmp(argument(listing, name), value) == 0;
}

static bool is_in_year(const struct listing *listing, wf_date day)
{
    char text[WF_DATE_TEXT] = "";
    if (day > 0)
        wf_date_format(day, text);
    text[strlen("YYYY")] = '\0';
    return text[0] && allows(listing, "year", text);
}

/* Minor units received in a year, or with 0 in any, in the association's currency. */
static int64_t paid_in(const struct listing *listing, const struct read_brief *brief, int64_t year)
{
    const struct read_asked *asked = listing->asked;
    const char *currency = wf_policy_edition(asked->association, asked->today)->currency;
    int64_t sum = 0;
    for (const struct read_payment *one = brief->payments; one < brief->payments + APPLICATION_FEES;
         one++) {
        if (one->minor > 0 && strcmp(one->currency, currency) == 0 &&
            (year == 0 || wf_date_to_civil(one->on).year == year))
            sum += one->minor;
    }
    return sum;
}

static int64_t number_argument(const struct listing *listing, const char *name)
{
    return g_ascii_strtoll(argument(listing, name), NULL, 10);
}

static const struct deadline {
    const char *event;
    enum read_end kind;
    bool is_past;
} deadlines[] = {
    {"expiring", READ_END_FILE, false},          {"expired", READ_END_FILE, true},
    {"emerging-ends", READ_END_EMERGING, false}, {"emerging-ended", READ_END_EMERGING, true},
    {"rating-expires", READ_END_RATING, false},  {"rating-expired", READ_END_RATING, true},
    {"rater-slow", READ_END_RATER, false},       {"rater-silent", READ_END_RATER, true}};

/* Returns the deadline's last day, if that is within the arguments `from` and `until`, or else 0.  It is always 0
 * for the asker's own application. */
static wf_date deadline_within(const struct listing *listing, const struct row *row,
                               const struct deadline *deadline)
{
    const struct read_asked *asked = listing->asked;
    wf_time at = read_end_of(asked, row->brief, deadline->kind, deadline->is_past);
    if (at <= 0 || at == WF_NEVER || row->own != OWN_OTHER ||
        deadline->is_past != (at <= asked->now))
        return 0;
    wf_date day = wf_policy_local_date(asked->intake->policy.book, asked->association, at - 1);
    return day >= number_argument(listing, "from") && day <= number_argument(listing, "until") ? day
                                                                                               : 0;
}

/* The fees behind a figure: of a new application ("paid"), or of one to be reinstated ("paid-return"). */
static int64_t paid_as(const struct listing *listing, const struct read_brief *brief,
                       const char *event)
{
    return strcmp(event, brief->is_return ? "paid-return" : "paid") == 0
               ? paid_in(listing, brief, number_argument(listing, "year"))
               : 0;
}

/* True if the application counts under `event`.  Figures and their lists share this, so they
 * agree. */
static bool has_event(const struct listing *listing, const struct row *row, const char *event)
{
    const struct read_brief *brief = row->brief;
    for (size_t i = 0; i < G_N_ELEMENTS(deadlines); i++) {
        if (strcmp(event, deadlines[i].event) == 0)
            return deadline_within(listing, row, &deadlines[i]) != 0;
    }
    if (strcmp(event, "owing") == 0)
        return brief->owed > 0 && row->own == OWN_OTHER;
    if (strcmp(event, "overpaid") == 0)
        return brief->owed < 0 && row->own == OWN_OTHER;
    if (g_str_has_prefix(event, "paid"))
        return paid_as(listing, brief, event) > 0;
    if (strcmp(event, "endorsed") == 0)
        return !brief->is_return && is_in_year(listing, brief->endorsed_on);
    if (strcmp(event, "deferred") == 0)
        return is_in_year(listing, brief->deferred_on);
    return brief->is_return == (strcmp(event, "reapplied") == 0) &&
           is_in_year(listing, brief->applied_on);
}

enum { ENDORSEMENT_CODE = 16 };

/* "FS-IMH" */
static const char *endorsement_code(const struct read_brief *brief,
                                    char code[static ENDORSEMENT_CODE])
{
    (void)g_snprintf(code, ENDORSEMENT_CODE, "%s-%s", wf_category_code(brief->category),
                     brief->age_line == ENDORSE__V1__AGE_LINE__IMH ? "IMH" : "ECMH");
    return code;
}

static bool passes_filters(const struct listing *listing, const struct row *row)
{
    const char *find = argument(listing, "find"), *event = argument(listing, "event");
    char code[ENDORSEMENT_CODE];
    if (find[0] && !g_hash_table_contains(listing->found, row->brief->applicant) &&
        !wf_number_is_quoted(find, row->id))
        return false;
    return allows(listing, "person", row->brief->applicant) &&
           allows(listing, "waits", row->progress.side) &&
           allows(listing, "endorsement", endorsement_code(row->brief, code)) &&
           (!event[0] || has_event(listing, row, event));
}

/* Counts by stage.  Without a stage it picks the open ones. */
static bool view_list(struct listing *listing, const struct row *row)
{
    const char *stage = argument(listing, "stage");
    bool is_open = strcmp(row->progress.stage, "closed") != 0;
    if (!passes_filters(listing, row))
        return false;
    count(listing->counts, row->progress.stage, 1);
    count(listing->counts, "open", is_open);
    bool is_picked =
        stage[0] ? strcmp(stage, "any") == 0 || strcmp(stage, row->progress.stage) == 0 : is_open;
    if (is_picked)
        count(listing->counts, "paidMinor",
              paid_as(listing, row->brief, argument(listing, "event")));
    return is_picked;
}

/* True if a step dated `on` is from the day `first` or later, and was entered (`at`) after `since`.  `at` is 0 if
 * only the day is known. */
static bool is_step_since(wf_date on, wf_time at, wf_date first, wf_time since)
{
    return on != WF_NO_DATE && on >= first && (at == 0 || at > since);
}

/* Counts an application's steps since that time, even if it has reached a later stage. */
static void count_steps(struct listing *listing, const struct read_brief *brief, wf_time since)
{
    const struct read_asked *asked = listing->asked;
    wf_date first = wf_policy_local_date(asked->intake->policy.book, asked->association, since);
    if (is_step_since(brief->registered_on, brief->registered_at, first, since))
        count(listing->counts, "registered", 1);
    if (is_step_since(brief->submitted_on, brief->submitted_at, first, since))
        count(listing->counts, "submitted", 1);
    if (brief->state == APPLICATION_ENDORSED)
        count(listing->counts, brief->is_return ? "reinstated" : "endorsed", 1);
}

static void count_deadlines(struct listing *listing, const struct row *row)
{
    for (size_t i = 0; i < G_N_ELEMENTS(deadlines); i++) {
        wf_date day = deadline_within(listing, row, &deadlines[i]);
        json_t *found = json_object_get(listing->counts, deadlines[i].event);
        if (day == 0)
            continue;
        if (!found) {
            found = json_pack("{s:i}", "first", day);
            wf_put(listing->counts, deadlines[i].event, found);
        }
        count(found, "count", 1);
        count(found, "fresh", day >= number_argument(listing, "visit"));
        wf_put_number(found, "first", MIN(wf_number_in(found, "first"), day));
        wf_put_number(found, "last", MAX(wf_number_in(found, "last"), day));
    }
}

/* Lists a decision of the reviewers under "undoable", unless it is about the asker. */
static void list_undoable(struct listing *listing, const struct row *row)
{
    const struct read_brief *brief = row->brief;
    const struct read_reviewer *last = FIRST(reviewer, reviewers, brief, reviewer->is_held);
    if (!brief->review_held_until || !last || row->own != OWN_OTHER)
        return;
    if (!json_object_get(listing->counts, "undoable"))
        wf_put(listing->counts, "undoable", json_array());
    wf_append(json_object_get(listing->counts, "undoable"),
              json_pack("{s:s s:s s:i s:I}", "id", row->id, "applicant_id", brief->applicant,
                        "decision", last->decision, "until", (json_int_t)brief->review_held_until));
}

/* Counts by side, what is new since the time `since`, and {count, first, last, fresh} for each kind of deadline. */
static bool view_today(struct listing *listing, const struct row *row)
{
    const struct read_brief *brief = row->brief;
    wf_time since = wf_number_in(listing->asked->arguments, "since");
    count(listing->counts, row->progress.side, 1);
    count_deadlines(listing, row);
    list_undoable(listing, row);
    if (has_event(listing, row, "owing")) {
        count(listing->counts, "owing", 1);
        count(listing->counts, "owedMinor", brief->owed);
        count(listing->counts, "owingMark", g_str_hash(row->id)); /* changes with the debtors */
    }
    if (has_event(listing, row, "overpaid")) {
        count(listing->counts, "overpaid", 1);
        count(listing->counts, "overpaidMinor", -brief->owed);
        count(listing->counts, "overpaidMark", g_str_hash(row->id));
    }
    for (int32_t i = 0; i < brief->ratings; i++) {
        if (brief->rated_at[i] > since)
            count(listing->counts, "rated", 1);
    }
    if (brief->since > since)
        count_steps(listing, brief, since);
    if (brief->overtaken_at > since)
        count(listing->counts, "overtaken", 1);
    return strcmp(row->progress.side, "me") == 0;
}

static const struct read_reviewer *own_review(const struct read_asked *asked,
                                              const struct read_brief *brief)
{
    return FIRST(reviewer, reviewers, brief, strcmp(reviewer->id, asked->question->person) == 0);
}

/* A reviewer's files that are in review, or that they reviewed or were asked to review within a year. */
static bool view_reviews(struct listing *listing, const struct row *row)
{
    const struct read_reviewer *own = own_review(listing->asked, row->brief);
    if (!own)
        return false;
    bool is_waiting = application_is_with_reviewers(row->brief->state) &&
                      own->decision == DECIDES_NOTHING && !own->has_left;
    if (strcmp(argument(listing, "stage"), "done") != 0)
        return is_waiting;
    wf_date last = own->decision != DECIDES_NOTHING
                       ? own->decided_on
                       : wf_time_to_utc_date(own->has_left ? own->drafted_at : row->brief->since);
    return !is_waiting && last > wf_date_add_months(listing->asked->today, -12);
}

static bool view_advised(struct listing *listing, const struct row *row)
{
    return row->brief->advisor[0] && application_is_draft(row->brief->state) &&
           !row->brief->is_mistaken && row->own != OWN_TIED &&
           strcmp(row->brief->advisor, listing->asked->question->person) == 0;
}

static bool view_figures(struct listing *listing, const struct row *row)
{
    static const char *const events[] = {"applied",  "reapplied", "endorsed",
                                         "deferred", "paid",      "paid-return"};
    char code[ENDORSEMENT_CODE];
    json_t *figures = json_object_get(listing->counts, endorsement_code(row->brief, code));
    if (!figures) {
        figures = json_pack("{s:o s:o}", "category", json_category(row->brief->category), "ageLine",
                            json_age_line(row->brief->age_line));
        wf_put(listing->counts, code, figures);
    }
    for (size_t i = 0; i < G_N_ELEMENTS(events); i++)
        count(figures, events[i], has_event(listing, row, events[i]));
    count(figures, "paidMinor", paid_as(listing, row->brief, "paid"));
    count(figures, "paid-returnMinor", paid_as(listing, row->brief, "paid-return"));
    return false;
}

/* Those with a decision that waits for an Undo. */
static bool view_held(struct listing *listing, const struct row *row)
{
    (void)listing;
    return row->own == OWN_OTHER && row->brief->is_held;
}

/* NULL: there is no such view.  A reviewer or an advisor has only their own list. */
static view_f *view_of(const struct read_asked *asked)
{
    enum wf_view view = wf_view_asked(WF_MESSAGE_FILES_ASKED, asked->arguments);
    if (asked->question->role == STAFF_ADVISOR)
        return view == WF_VIEW_NONE ? view_advised : NULL;
    if (view == WF_VIEW_NONE || view == WF_VIEW_FILES_LIST)
        return asked->question->role == STAFF_REVIEWER ? view_reviews : view_list;
    if (asked->question->role == STAFF_REVIEWER)
        return NULL;
    if (view == WF_VIEW_FILES_TODAY)
        return view_today;
    if (view == WF_VIEW_FILES_HELD)
        return view_held;
    return view == WF_VIEW_FILES_FIGURES ? view_figures : NULL;
}

/* ---- the answer ---- */

/* Open files by their longest wait, then closed ones from the newest. */
static int by_wait(const void *left, const void *right)
{
    const struct row *one = left, *other = right;
    bool is_closed = application_state_is_final(one->brief->state);
    if (is_closed != application_state_is_final(other->brief->state))
        return is_closed ? 1 : -1;
    if (one->progress.since != other->progress.since)
        return (one->progress.since < other->progress.since) != is_closed ? -1 : 1;
    return strcmp(one->id, other->id);
}

/* Hides what the asker's own application waits for and who has it.  It shows as the asker's task
 * only while no colleague can take it. */
static void mask_own_case(const struct listing *listing, struct row *row)
{
    bool is_denied = own_is_denied(listing->own, row->brief->applicant);
    bool is_alone = row->own == OWN_NAMESAKE ? !is_denied : !own_has_colleague(listing->own);
    bool waits_here = strcmp(row->progress.side, "me") == 0;
    if (!waits_here && strcmp(row->progress.stage, "review") != 0 &&
        strcmp(row->progress.stage, "decision") != 0)
        return;
    row->progress.wait = is_denied                  ? "own-denied"
                         : row->own == OWN_NAMESAKE ? "own-name"
                         : waits_here && is_alone   ? "own-alone"
                                                    : "own";
    row->progress.side = waits_here && is_alone ? "me" : "";
    row->progress.person = NULL;
}

static json_t *row_json(const struct listing *listing, const struct row *row)
{
    const struct read_asked *asked = listing->asked;
    struct application_showing at = {
        .audience = row->own == OWN_OTHER ? TO_COORDINATOR_LIST : TO_OWN_LIST,
        .id = row->id,
        .asked = asked,
        .brief = row->brief,
        .paid = paid_as(listing, row->brief, argument(listing, "event")),
        .progress = row->progress};
    if (asked->question->role == STAFF_REVIEWER) {
        at.audience = TO_REVIEWER_LIST;
        at.listed = own_review(asked, row->brief);
    }
    if (asked->question->role == STAFF_ADVISOR)
        at.audience = TO_ADVISOR;
    return application_view(at, READ_HEAD);
}

/* Keeps a match only if the association may see what matched, or a search would confirm a guess. */
static void take_found(void *context, void *owner, enum wf_name_match match)
{
    const struct listing *listing = context;
    const struct intake *intake = listing->asked->intake;
    const char *here = listing->asked->association->id;
    const struct person_entry *entry = owner,
                              *continuing = person_directory_get(
                                  intake, person_directory_continued(intake, entry->id));
    bool may_see =
        person_entry_is_open_to(continuing, here) ||
        (!strchr(argument(listing, "find"), '@') && person_entry_is_at(continuing, here));
    (void)match;
    if (may_see && !person_entry_is_erased_at(entry, here))
        (void)g_hash_table_add(listing->found, (char *)entry->id);
}

static struct row row_of(const struct listing *listing, const char *id,
                         const struct read_brief *brief)
{
    struct row row = {id, brief, read_progress_of(listing->asked, brief),
                      own_person(listing->own, brief->applicant)};
    if (row.own == OWN_TIED || row.own == OWN_NAMESAKE)
        mask_own_case(listing, &row);
    return row;
}

static void pick_row(void *context, const char *id, const struct read_brief *brief)
{
    struct listing *listing = context;
    struct row row = row_of(listing, id, brief);
    if (row.own != OWN_OUTSIDE && listing->view(listing, &row))
        g_array_append_val(listing->picked, row);
}

static int pick_rows(void *context, struct wf_sorted_list *list, struct wf_error *error)
{
    struct listing *listing = context;
    struct intake *intake = listing->asked->intake;
    const char *here = listing->asked->association->id, *person = argument(listing, "person");
    g_autoptr(GHashTable) found = listing->found = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GArray) picked = listing->picked = g_array_new(false, false, sizeof(struct row));
    listing->counts = list->counts;
    if (argument(listing, "find")[0])
        person_directory_find(intake, argument(listing, "find"), take_found, listing);
    if (listing->view == view_list && person[0]
            ? read_files_of(intake, here, person, pick_row, listing, error)
            : read_files_each(intake, here, pick_row, listing, error))
        return -1;
    g_array_sort(picked, by_wait);
    for (guint i = 0; i < picked->len; i++)
        wf_sorted_list_add(list, g_array_index(picked, struct row, i).id, 0);
    return 0;
}

/* Each row is judged again for its slice, so it shows only what the asker may see by then. */
static json_t *page_json(struct listing *listing, struct wf_error *error)
{
    const struct read_asked *asked = listing->asked;
    json_t *figures;
    const char *code;
    struct wf_slice slice;
    g_autoptr(wf_sorted_list) list = read_files_slice(
        asked, (struct wf_sorted_source){.max = ROWS_MAX, pick_rows, listing}, &slice, error);
    if (!list)
        return NULL;
    for (size_t i = slice.from; i < slice.to; i++) {
        const char *id = wf_sorted_list_at(list, i)->key;
        struct row row = row_of(listing, id, g_hash_table_lookup(listing->shelf, id));
        if (row.own != OWN_OUTSIDE)
            wf_append(slice.rows, row_json(listing, &row));
    }
    if (listing->view == view_figures) {
        json_object_foreach(list->counts, code, figures)
        {
            (void)json_array_append(slice.rows, figures);
        }
        /* A damaged application does not say at which association it is. */
        if (read_files_are_incomplete(asked->intake))
            wf_put_flag(slice.answer, "isIncomplete", true);
    }
    wf_put_number(slice.answer, "total", list->rows->len);
    wf_put(slice.answer, "counts", json_incref(list->counts));
    return slice.answer;
}

static json_t *list_files(const struct read_asked *asked, struct wf_error *error)
{
    struct own own;
    if (!view_of(asked)) {
        (void)wf_fail(error, WF_INVALID, "there is no such view");
        return NULL;
    }
    GHashTable *shelf = read_files_shelf(asked, error);
    if (!shelf ||
        own_open(&own, asked->intake, asked->question->account, asked->association->id, error) < 0)
        return NULL;
    own_find_namesakes(&own);
    json_t *answer = page_json(
        &(struct listing){asked, .own = &own, .shelf = shelf, .view = view_of(asked)}, error);
    own_close(&own);
    return answer;
}

/* {named, involved}: someone whom the association knows, or whom the file names. */
static json_t *view_endorsed(const struct read_asked *asked, struct wf_error *error)
{
    if (person_directory_refresh(asked->intake, error) < 0)
        return NULL;
    const char *person =
        person_directory_continued(asked->intake, wf_text_in(asked->arguments, "named"));
    const struct person_entry *entry = person_directory_get(asked->intake, person);
    if (read_closeness(asked, entry) > 0 || (!entry->id[0] && read_id_in_file(asked, person)))
        return read_endorsed(asked, person, error);
    (void)wf_fail(error, WF_NOT_FOUND, "no such person");
    return NULL;
}

int read_files(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
               const char *id, const void *state, struct wf_buffer *reply, struct wf_error *error)
{
    struct read_asked asked;
    (void)worker, (void)id, (void)state;
    if (read_asked_open(&asked, service, payload, error) < 0)
        return -1;
    if (read_is_about_money(&asked))
        return read_asked_reply(&asked, read_money(&asked, error), reply);
    enum wf_view view = wf_view_asked(WF_MESSAGE_FILES_ASKED, asked.arguments);
    if (asked.question->role == STAFF_COORDINATOR && view == WF_VIEW_FILES_PERSON)
        return read_asked_reply(&asked, read_recognize(&asked, error), reply);
    if (asked.question->role == STAFF_COORDINATOR && view == WF_VIEW_FILES_ENDORSED)
        return read_asked_reply(&asked, view_endorsed(&asked, error), reply);
    return read_asked_reply(&asked, list_files(&asked, error), reply);
}
