#include "application_retention.h"

#include "application_exam_plan.h"
#include "read_staff.h"
#include "wf_arena.h"
#include "wf_config.h"
#include "wf_log.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <string.h>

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
    wf_date today;
};

static bool is_set(const struct wf_association *association)
{
    return association->keep_files_months > 0 || association->keep_ratings_months > 0;
}

static wf_date today_at(const struct intake *intake, const struct wf_association *association)
{
    return wf_policy_local_date(intake->policy.book, association, wf_worker_now(intake->worker));
}

/* 0: every association keeps everything. */
static int64_t sum_of_days(const struct intake *intake)
{
    const struct wf_policy_book *book = intake->policy.book;
    int64_t days = 0;
    for (int32_t i = 0; i < book->count; i++)
        days += is_set(&book->associations[i]) ? today_at(intake, &book->associations[i]) : 0;
    return days;
}

static bool is_ours(const struct intake *intake, const char *id)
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
    return day != WF_NO_DATE && day <= search->today;
}

static void look_at(void *context, const char *id, const struct read_brief *brief)
{
    const struct search *search = context;
    if (!application_state_is_final(brief->state) || brief->is_removed)
        return;
    struct due due = {.to = {.service = WF_INTAKE, .kind = "application"},
                      .removal = {brief->since, !is_over(search, brief, false)}};
    (void)g_strlcpy(due.to.id, id, sizeof due.to.id);
    if ((!due.removal.ratings_only || (brief->has_ratings && is_over(search, brief, true))) &&
        is_ours(search->intake, id))
        g_array_append_val(search->intake->retention->due, due);
}

static int find_due(struct intake *intake, struct wf_error *error)
{
    const struct wf_policy_book *book = intake->policy.book;
    g_array_set_size(intake->retention->due, 0);
    for (int32_t i = 0; i < book->count; i++) {
        const struct wf_association *association = &book->associations[i];
        struct search search = {intake, association, today_at(intake, association)};
        if (is_set(association) &&
            read_files_each(intake, association->id, look_at, &search, error))
            return -1;
    }
    return 0;
}

static void submit(struct wf_worker *worker, const struct due *due)
{
    Endorse__V1__ApplicationRemoval message = ENDORSE__V1__APPLICATION_REMOVAL__INIT;
    struct wf_buffer packed = {0};
    message.ended_ms = due->removal.ended;
    message.ratings_only = due->removal.ratings_only;
    wf_pack(&message.base, &packed);
    (void)wf_worker_submit(worker, &(struct wf_act){.message = WF_MESSAGE_APPLICATION_REMOVAL,
                                                    .to = due->to,
                                                    .actor = "",
                                                    .key = "",
                                                    .message_id = "retention",
                                                    .happened = wf_worker_now(worker),
                                                    .payload = wf_buffer_bytes(&packed)});
    wf_buffer_fini(&packed);
}

/* Searches after a start, on each new day, and when the rules have changed. */
static bool is_searched(struct intake *intake, int64_t days)
{
    struct application_retention *retention = intake->retention;
    struct wf_error error = {0};
    if (retention->days == days && strcmp(retention->digest, intake->policy.book->digest) == 0)
        return true;
    retention->days = 0;
    if (find_due(intake, &error)) {
        if (error.code != WF_AGAIN)
            wf_log(WF_LOG_STORE_LOST, "cause=%s", error.text);
        return false;
    }
    retention->days = days;
    memcpy(retention->digest, intake->policy.book->digest, sizeof retention->digest);
    return true;
}

wf_time application_retention_turn(struct intake *intake, wf_time now)
{
    int64_t days = sum_of_days(intake);
    if (days == 0)
        return WF_NEVER;
    if (!intake->retention) {
        intake->retention = g_new0(struct application_retention, 1);
        intake->retention->due = g_array_new(false, false, sizeof(struct due));
    }
    struct application_retention *retention = intake->retention;
    if (now < retention->next)
        return retention->next;
    retention->next = now + WF_SECOND;
    if (wf_worker_is_paused(intake->worker) || wf_worker_is_busy(intake->worker) ||
        wf_worker_is_draining(intake->worker) || !is_searched(intake, days))
        return retention->next;
    GArray *due = retention->due;
    for (int i = 0; i < REMOVALS_AT_ONCE && due->len > 0; i++) {
        submit(intake->worker, &g_array_index(due, struct due, due->len - 1));
        g_array_set_size(due, due->len - 1);
    }
    if (due->len > 0)
        retention->next = now + PAUSE_MS;
    return retention->next;
}

void application_retention_close(struct intake *intake)
{
    if (intake->retention)
        g_array_unref(intake->retention->due);
    g_clear_pointer(&intake->retention, g_free);
}

void application_removal_plan(struct wf_plan *plan, const char *id,
                              const struct application_state *before,
                              const struct application_state *after)
{
    Endorse__V1__Empty empty = ENDORSE__V1__EMPTY__INIT;
    Endorse__V1__ApplicationRemoval again = ENDORSE__V1__APPLICATION_REMOVAL__INIT;
    if (after->removed_on && before->exam.paper[0])
        application_end_paper(plan, before);
    if (after->removed_on)
        wf_plan_send(plan, WF_MESSAGE_APPLICATION_ERASED, id, &empty.base);
    else if (after->ratings_removed_on)
        wf_plan_send(plan, WF_MESSAGE_RATINGS_ERASED, id, &empty.base);
    else
        wf_plan_send(plan, WF_MESSAGE_APPLICATION_REMOVAL, id, &again.base);
}
