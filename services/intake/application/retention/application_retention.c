/* Finds the ended applications whose ratings or contents are due for deletion, and sends each a removal event.
 * application_retention_turn() runs between other work.  After a start, on each new day, and after a change of the
 * rules, it searches the briefs (the summaries in memory) for this instance's applications that are due, and then
 * submits them in small batches.  After an association's limits change, nothing of it is deleted for seven days, and
 * a condition tells operators what will be.  The first day of deleting is stored, so a restart does not move it. */
#include "application_retention.h"

#include "application_briefs.h"
#include "application_exam_plan.h"
#include "application_tier.h"
#include "wf_config.h"
#include "wf_loading.h"
#include "wf_log.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <inttypes.h>
#include <string.h>

#define LIMIT_WAIT (7 * WF_DAY) /* time to correct a mistyped limit */

enum { REMOVALS_AT_ONCE = 50, PAUSE_MS = 100 }; /* events are taken in between */

struct due {
    struct wf_address to;
    struct application_removal removal;
};

struct application_retention {
    GArray *due;
    int64_t days; /* the sum of the associations' dates at the last search */
    char digest[WF_POLICY_DIGEST + 1];
    wf_time next;
};

struct search {
    const struct intake *intake;
    const struct wf_association *association;
    wf_date day;     /* the first day on which anything may be deleted */
    bool is_waiting; /* that day is still to come */
    int affected;
};

static bool has_limits(const struct wf_association *association)
{
    return association->keep_files_months > 0 || association->keep_ratings_months > 0;
}

static wf_date today_at(const struct intake *intake, const struct wf_association *association)
{
    return wf_policy_local_date(intake->policy.book, association, wf_worker_now(intake->worker));
}

/* The sum of all associations' local dates, which changes at each one's midnight.  Never 0. */
static int64_t sum_of_days(const struct intake *intake)
{
    const struct wf_policy_book *book = intake->policy.book;
    int64_t days = 1;
    for (int32_t i = 0; i < book->count; i++)
        days += has_limits(&book->associations[i]) ? today_at(intake, &book->associations[i]) : 0;
    return days;
}

/* The store has "<limits> <first day>" for each instance, since instances reload one by one.  A
 * restore counts as a change, or applications that a backup brings back would be deleted at
 * once. */
int application_retention_first_day(const struct intake *intake,
                                    const struct wf_association *association, wf_date *day,
                                    struct wf_error *error)
{
    const struct wf_config *config = wf_worker_config(intake->worker);
    struct wf_store *store = wf_worker_store(intake->worker);
    wf_time over = wf_worker_now(intake->worker) + LIMIT_WAIT;
    g_autofree char *name = g_strconcat("limits:", association->id, NULL);
    g_autofree char *limits =
        g_strdup_printf("%d %d %" PRId64 " ", association->keep_ratings_months,
                        association->keep_files_months, wf_config_number(config, "restored_ms"));
    struct wf_secret_read kept = {(unsigned)wf_config_number(config, "instance"), name, {0}};
    int result = wf_store_secrets(store, &kept, 1, error);
    g_autofree char *text = g_strndup((const char *)kept.value.data, kept.value.length);
    *day = wf_policy_local_date(intake->policy.book, association, over) + 1;
    if (!result && text && g_str_has_prefix(text, limits)) {
        wf_date first = (wf_date)g_ascii_strtoll(text + strlen(limits), NULL, 10);
        *day = MAX(first, today_at(intake, association));
    } else if (!result) {
        g_autofree char *fresh = g_strdup_printf("%s%d", limits, *day);
        if (kept.value.length)
            result = wf_store_forget(store, kept.partition, name, error);
        if (!result && has_limits(association))
            result = wf_store_accepted_secret(store, kept.partition, name, wf_bytes_of(fresh),
                                              &kept.value, error);
    }
    wf_buffer_fini(&kept.value);
    return result;
}

bool application_is_ours(const struct intake *intake, const char *id)
{
    const struct wf_config *config = wf_worker_config(intake->worker);
    return wf_partition(id) % wf_config_instances(config, WF_INTAKE) ==
           wf_config_number(config, "instance");
}

static bool is_over(const struct search *search, const struct read_brief *brief, bool ratings_only)
{
    wf_date day = application_removal_day(
        search->association,
        wf_policy_local_date(search->intake->policy.book, search->association, brief->since),
        ratings_only);
    return day != WF_NO_DATE && day <= search->day;
}

static void queue_if_due(void *context, const char *id, const struct read_brief *brief)
{
    struct search *search = context;
    if (!application_state_is_final(brief->state) || brief->is_removed)
        return;
    struct due due = {
        .to = {.service = WF_INTAKE, .kind = "application"},
        .removal = {.ended = brief->since, .ratings_only = !is_over(search, brief, false)}};
    (void)g_strlcpy(due.to.id, id, sizeof due.to.id);
    if (due.removal.ratings_only && !(brief->has_ratings && is_over(search, brief, true)))
        return;
    search->affected++;
    if (!search->is_waiting && application_is_ours(search->intake, id))
        g_array_append_val(search->intake->application->retention->due, due);
}

static void describe_wait(GString *waits, const struct search *search)
{
    char day[WF_DATE_TEXT];
    wf_date_format(search->day, day);
    g_autofree char *note =
        g_strdup_printf("%s: %d file%s on %s", search->association->id, search->affected,
                        search->affected == 1 ? "" : "s", day);
    /* A long detail is cut off, so associations that will lose applications come first. */
    if (waits->len)
        g_string_insert(waits, search->affected ? 0 : -1, "; ");
    g_string_insert(waits, search->affected ? 0 : -1, note);
}

static int find_due(struct intake *intake, struct wf_error *error)
{
    const struct wf_policy_book *book = intake->policy.book;
    g_autoptr(GString) waits = g_string_new("");
    g_array_set_size(intake->application->retention->due, 0);
    for (int32_t i = 0; i < book->count; i++) {
        const struct wf_association *association = &book->associations[i];
        struct search search = {.intake = intake, .association = association};
        if (application_retention_first_day(intake, association, &search.day, error))
            return -1;
        if (!has_limits(association))
            continue;
        search.is_waiting = search.day > today_at(intake, association);
        if (read_files_each(intake, association->id, queue_if_due, &search, error))
            return -1;
        if (search.is_waiting)
            describe_wait(waits, &search);
    }
    wf_worker_condition(intake->worker, WF_CONDITION_LIMIT_WAITS, waits->len ? waits->str : NULL);
    return 0;
}

static void submit(const struct intake *intake, const struct due *due)
{
    Endorse__V1__ApplicationRemoval message = ENDORSE__V1__APPLICATION_REMOVAL__INIT;
    message.ended_ms = due->removal.ended;
    message.ratings_only = due->removal.ratings_only;
    (void)intake_submit(intake, WF_MESSAGE_APPLICATION_REMOVAL, due->to, "retention",
                        &message.base);
}

/* Searches after a start, on each new day, and when the rules have changed.  False if the search failed, so that the
 * list of due applications cannot be used. */
static bool search_if_outdated(struct intake *intake, int64_t days)
{
    struct application_retention *retention = intake->application->retention;
    struct wf_error error = {0};
    if (retention->days == days && strcmp(retention->digest, intake->policy.book->digest) == 0)
        return true;
    retention->days = 0;
    if (find_due(intake, &error)) {
        if (error.code != WF_AGAIN)
            wf_log(WF_LOG_STORE_LOST, "cause=%s", error.text);
        wf_worker_still_working(intake->worker, wf_loading_percent(error.text) >= 0);
        return false;
    }
    retention->days = days;
    memcpy(retention->digest, intake->policy.book->digest, sizeof retention->digest);
    return true;
}

wf_time application_retention_turn(struct intake *intake, wf_time now)
{
    if (!intake->application->retention) {
        intake->application->retention = g_new0(struct application_retention, 1);
        intake->application->retention->due = g_array_new(false, false, sizeof(struct due));
    }
    struct application_retention *retention = intake->application->retention;
    if (!wf_worker_is_time(intake->worker, retention->next))
        return retention->next;
    retention->next = now + WF_SECOND;
    if (wf_worker_is_paused(intake->worker) || wf_worker_is_busy(intake->worker) ||
        wf_worker_is_draining(intake->worker) || !search_if_outdated(intake, sum_of_days(intake)))
        return retention->next;
    GArray *due = retention->due;
    for (int i = 0; i < REMOVALS_AT_ONCE && due->len > 0; i++) {
        submit(intake, &g_array_index(due, struct due, due->len - 1));
        g_array_set_size(due, due->len - 1);
    }
    if (due->len > 0)
        retention->next = now + PAUSE_MS;
    return retention->next;
}

void application_retention_close(struct intake *intake)
{
    if (intake->application->retention)
        g_array_unref(intake->application->retention->due);
    g_clear_pointer(&intake->application->retention, g_free);
}

void application_removal_plan(struct wf_plan *plan, const char *id,
                              const struct application_state *before,
                              const struct application_state *after)
{
    Endorse__V1__Empty empty = ENDORSE__V1__EMPTY__INIT;
    Endorse__V1__ApplicationRemoval again = ENDORSE__V1__APPLICATION_REMOVAL__INIT;
    if (after->removed_on && before->exam.paper[0])
        application_end_paper(plan, before->exam.paper, before->state);
    /* Reports what this step deleted.  If it deleted nothing, an erasure has only withdrawn the application, and the
     * removal is sent again to delete the contents. */
    if (after->removed_on)
        wf_plan_send(plan, WF_MESSAGE_APPLICATION_ERASED, id, &empty.base);
    else if (after->ratings_removed_on)
        wf_plan_send(plan, WF_MESSAGE_RATINGS_ERASED, id, &empty.base);
    else
        wf_plan_send(plan, WF_MESSAGE_APPLICATION_REMOVAL, id, &again.base);
}
