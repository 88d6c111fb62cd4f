/* Carries out the next few parts of a bulk act, such as an import, and reports them in order.  A struct bulk_run is
 * one part, and has a task for each of its items.  A task sends its item's steps one at a time, as ordinary acts of
 * whoever began the bulk act, and polls for a result that is still pending.  bulk_perform() starts runs after a
 * commit, and bulk_runs_turn() advances them between other work.
 *
 * Nothing here is stored: after a crash those parts start over, and their steps get their earlier results through
 * their idempotency keys. */
#include "bulk.h"

#include "bulk_tier.h"
#include "person_directory.h"
#include "wf_bulk_key.h"
#include "wf_format_text.h"
#include "wf_results.h"
#include "wf_work.h"

#include <glib.h>

#include "bulk_texts.def"

#define RESULT(kind) ENDORSE__V1__RESULT_KIND__RESULT_KIND_##kind
#define WHEN(name) ENDORSE__V1__BULK_WHEN__BULK_##name

enum {
    /* Several parts run at once, so that intake, renewal, and Redis can all work at the same time. */
    PARTS_AT_ONCE = 4,
    REFRESH_EVERY = 8, /* parts */
    QUIET_MS = 5,      /* the usual gap between two questions of one page */
    YIELD_MAX_MS = 60,
    PAUSE_MIN_MS = 4,
    PAUSE_SHARED_MS = 50, /* an item whose pause is longer has waited for a quarter of a second */
    PAUSE_MAX_MS = 1000,
    TEXT_MAX = 600
};
static const wf_time result_timeout = 5 * WF_MINUTE;

struct task { /* an item on its way */
    struct bulk_run *run;
    const Endorse__V1__BulkItem *item;
    size_t step;
    enum { TO_SEND, SENT, PENDING, FINISHED } phase;
    wf_time due, pause, gives_up_at;
    bool has_failed, has_changed; /* the step before */
    bool has_first_failed;
    Endorse__V1__BulkResult result;
    char reason[WF_ID_MAX + 1], text[TEXT_MAX];
};

struct bulk_run {          /* of one part */
    struct bulk_run *next; /* the runs of one bulk act are in the order of their parts */
    int32_t number;
    struct intake *intake;
    char id[WF_ID_MAX + 1];
    struct bulk bulk;
    struct wf_arena arena;
    struct task *tasks;
    size_t count;
    wf_time sent_at; /* monotonic */
    bool is_reported;
};

static wf_time monotonic(const struct bulk_run *run)
{
    struct wf_clock *clock = wf_worker_clock(run->intake->worker);
    return clock->monotonic(clock);
}

/* ---- one step ---- */

/* Makes the idempotency key of the task's current step, which is the same after a restart.  It names the import
 * unless the bulk act is an Undo or a release. */
static void make_key(const struct task *task, char key[static WF_ID_MAX + 1])
{
    const struct bulk_run *run = task->run;
    const struct bulk_head *head = &run->bulk.head;
    bool brings_rows = strcmp(head->kind, "undo") != 0 && strcmp(head->kind, "release") != 0;
    (void)g_snprintf(key, WF_ID_MAX + 1, WF_BULK_KEY "%.16s:%d.%d.%zu:%s", run->id,
                     (int)run->number, (int)(task - run->tasks), task->step,
                     brings_rows ? head->import : "");
}

/* Puts the task into `phase` after a pause, which grows by a quarter each time. */
static void try_later(struct task *task, int phase)
{
    task->pause = CLAMP(task->pause + task->pause / 4, PAUSE_MIN_MS, PAUSE_MAX_MS);
    task->due = monotonic(task->run) + task->pause;
    task->phase = phase;
}

/* Whether the current step's condition `when` is met:
 *   ALWAYS         in any case
 *   AFTER_FIRST    the item's first step was not refused
 *   AFTER_SUCCESS  the last step that ran was not refused
 *   AFTER_CHANGE   the step just before it ran and changed something */
static bool should_run_step(const struct task *task)
{
    Endorse__V1__BulkWhen when = task->item->steps[task->step]->when;
    if (when == WHEN(AFTER_FIRST))
        return !task->has_first_failed;
    return when == WHEN(ALWAYS) ||
           (!task->has_failed && (when == WHEN(AFTER_SUCCESS) || task->has_changed));
}

/* Appends to the task's text, unless that is a repeat or does not fit.  Only the first reason is kept. */
static void add_text(struct task *task, const char *reason, const char *text)
{
    if (!task->reason[0])
        (void)g_strlcpy(task->reason, reason, sizeof task->reason);
    if (strstr(task->text, text) || strlen(task->text) + strlen(text) + 1 >= sizeof task->text)
        return;
    (void)g_strlcat(task->text, task->text[0] ? " " : "", sizeof task->text);
    (void)g_strlcat(task->text, text, sizeof task->text);
}

/* Records the result of the current step, and moves on to the next step that should run.  Bit n of `result.changed`
 * says that step n changed something. */
static void end_step(struct task *task, Endorse__V1__ResultKind kind, const char *reason,
                     const char *text)
{
    if (kind == RESULT(REFUSED) && reason[0] &&
        strcmp(reason, task->item->steps[task->step]->tolerates) == 0)
        kind = RESULT(UNCHANGED);
    /* Portals know this answer as "unchanged", but the payment is kept, and an Undo has to remove it. */
    if (kind == RESULT(UNCHANGED) && strcmp(reason, "paid-already") == 0)
        kind = RESULT(APPLIED);
    /* The usual text for `erased` says to use a new ID, which makes no sense in an Undo. */
    if (strcmp(reason, "erased") == 0 && strcmp(task->run->bulk.head.kind, "undo") == 0)
        text = TEXT_ERASED_SINCE;
    task->has_failed = kind == RESULT(REFUSED);
    task->has_first_failed |= task->has_failed && task->step == 0;
    task->has_changed = !task->has_failed && kind != RESULT(UNCHANGED);
    task->result.changed |= (uint32_t)task->has_changed << task->step;
    task->result.is_refused |= task->has_failed;
    if (kind != RESULT(UNCHANGED))
        add_text(task, reason, text);
    /* A pending step counts as a change, so that an Undo covers it.  Only its reason shows it. */
    if (kind == RESULT(PENDING) && !task->result.is_refused)
        (void)g_strlcpy(task->reason, reason, sizeof task->reason);
    while (++task->step < task->item->n_steps && !should_run_step(task))
        task->has_changed = false;
    task->phase = task->step < task->item->n_steps ? TO_SEND : FINISHED;
    task->due = task->pause = task->gives_up_at = 0;
}

/* Ends the step with this result, or schedules another poll while the result is pending and not overdue.  `result`
 * is NULL if the owner gave none. */
static void take_result(struct task *task, const Endorse__V1__EventResult *result)
{
    wf_time now = monotonic(task->run);
    if (!task->gives_up_at)
        task->gives_up_at = now + result_timeout;
    if (!result)
        end_step(task, RESULT(APPLIED), "", "");
    else if (result->kind != RESULT(PENDING))
        end_step(task, result->kind, result->reason, result->text);
    else if (now < task->gives_up_at && !result->text[0]) /* only a parked one has a text */
        try_later(task, PENDING);
    else
        end_step(task, RESULT(PENDING), "pending", TEXT_NO_RESULT);
}

static void on_reply(void *context, const struct wf_outcome *outcome)
{
    struct task *task = context;
    struct wf_arena arena;
    wf_arena_init(&arena, WF_KIB + 2 * outcome->payload.length);
    if (outcome->reply == WF_REPLY_BUSY)
        try_later(task, TO_SEND);
    else if (outcome->reply == WF_REPLY_OK || outcome->reply == WF_REPLY_REFUSED ||
             outcome->reply == WF_REPLY_DUPLICATE)
        take_result(task, wf_result_of(outcome, &arena));
    else
        end_step(task, RESULT(REFUSED), outcome->reason, outcome->text);
    wf_arena_fini(&arena);
}

static const char *kind_of_step(const struct task *task)
{
    return wf_message_row(wf_message_find(task->item->steps[task->step]->type))->kind;
}

static void send_step(struct task *task)
{
    const Endorse__V1__BulkStep *step = task->item->steps[task->step];
    enum wf_message message = wf_message_find(step->type);
    const char *kind = wf_message_row(message)->kind;
    char key[WF_ID_MAX + 1];
    if (g_strcmp0(kind, "person") != 0 && g_strcmp0(kind, "application") != 0) {
        end_step(task, RESULT(REFUSED), "type", TEXT_UNKNOWN_ACT);
        return;
    }
    g_autofree char *to = g_strdup_printf("intake/%s/%s", kind, task->item->id);
    make_key(task, key);
    task->phase = SENT;
    wf_worker_ask(task->run->intake->worker,
                  &(struct wf_ask){.message = message,
                                   .to = to,
                                   .actor = task->run->bulk.actor,
                                   .key = key,
                                   .traceparent = "",
                                   .payload = {step->payload.data, step->payload.len},
                                   .timeout = 10 * WF_SECOND,
                                   .done = on_reply,
                                   .context = task});
}

/* Reads in one round trip the results that have come for pending steps.  Whatever this does not settle, such as a result
 * that a joined record holds, is left to look_for_result(). */
static void take_stored_results(struct bulk_run *run, wf_time now)
{
    g_autofree struct wf_secret_read *reads = g_new0(struct wf_secret_read, run->count);
    g_autofree struct task **pending = g_new(struct task *, run->count);
    g_autofree char *names = g_malloc_n(run->count, WF_ACT_KEY);
    size_t count = 0;
    bool is_any_due = false;
    for (struct task *task = run->tasks; task < run->tasks + run->count; task++) {
        char key[WF_ID_MAX + 1];
        if (task->phase != PENDING)
            continue;
        struct wf_address to = wf_address_make(WF_INTAKE, kind_of_step(task), task->item->id);
        make_key(task, key);
        char *name = names + count * WF_ACT_KEY;
        wf_work_act_key(run->bulk.actor, &to, key, name);
        reads[count] = (struct wf_secret_read){wf_partition(to.id), name, {0}};
        pending[count++] = task;
        is_any_due |= task->due <= now;
    }
    bool has_read = is_any_due && !wf_store_values(wf_worker_store(run->intake->worker), reads,
                                                   count, &(struct wf_error){0});
    for (size_t i = 0; i < count; i++) {
        Endorse__V1__EventResult *result =
            has_read && reads[i].value.length
                ? endorse__v1__event_result__unpack(NULL, reads[i].value.length,
                                                    reads[i].value.data)
                : NULL;
        if (result && result->kind != RESULT(PENDING))
            take_result(pending[i], result);
        endorse__v1__event_result__free_unpacked(result, NULL);
        wf_buffer_fini(&reads[i].value);
    }
}

/* Polls for the result of a pending step.  If the store does not know the step, it is sent again. */
static void look_for_result(struct task *task)
{
    const char *kind = kind_of_step(task);
    Endorse__V1__EventRequest event = ENDORSE__V1__EVENT_REQUEST__INIT;
    Endorse__V1__Receipt receipt = ENDORSE__V1__RECEIPT__INIT;
    struct wf_error error = {0};
    struct wf_arena arena;
    char key[WF_ID_MAX + 1];
    g_autofree char *subject = g_strdup_printf("%s/%s", kind, task->item->id);
    make_key(task, key);
    event.subject = subject;
    event.id = key;
    wf_arena_init(&arena, WF_RESULT_ARENA);
    if (wf_result_read(wf_worker_store(task->run->intake->worker), task->run->bulk.actor, &event,
                       &arena, &receipt, &error))
        try_later(task, error.code == WF_NOT_FOUND ? TO_SEND : PENDING);
    else
        take_result(task, receipt.result);
    wf_arena_fini(&arena);
}

/* ---- one part ---- */

static void submit(struct intake *intake, const char *id, enum wf_message message,
                   const ProtobufCMessage *payload)
{
    /* If the queue is full, the bulk act's deadline retries. */
    (void)intake_submit(intake, message, wf_address_make(WF_INTAKE, bulk_machine.kind, id),
                        "progress", payload);
}

static void report(struct bulk_run *run)
{
    Endorse__V1__BulkProgress progress = ENDORSE__V1__BULK_PROGRESS__INIT;
    g_autofree Endorse__V1__BulkResult **results = progress.results =
        g_new(Endorse__V1__BulkResult *, run->count);
    for (size_t i = 0; i < run->count; i++)
        results[i] = &run->tasks[i].result;
    progress.number = (uint32_t)run->number;
    progress.n_results = run->count;
    submit(run->intake, run->id, WF_MESSAGE_BULK_PROGRESS, &progress.base);
    run->is_reported = true;
}

/* Whether an earlier item of this bulk act, in this part or an earlier one, is about the same record and unfinished.
 * Items for one record must keep their order. */
static bool is_behind_another(const struct bulk_run *run, size_t index)
{
    for (const struct bulk_run *earlier = run->intake->bulk->runs; earlier != run->next;
         earlier = earlier->next) {
        size_t count = earlier == run                      ? index
                       : strcmp(earlier->id, run->id) == 0 ? earlier->count
                                                           : 0;
        for (size_t i = 0; i < count; i++) {
            if (earlier->tasks[i].phase != FINISHED &&
                strcmp(earlier->tasks[i].item->id, run->tasks[index].item->id) == 0)
                return true;
        }
    }
    return false;
}

/* Sends the steps and polls for the results that are due.  Reports the part once its tasks are finished and all
 * earlier parts are committed as done.  Returns when to call it again. */
static wf_time advance(struct bulk_run *run, wf_time now)
{
    wf_time next = WF_NEVER, next_poll_at = 0;
    size_t open = 0;
    /* Pause briefly for a page's questions, each of which would otherwise wait for a commit. */
    wf_time yields_until = MIN(run->intake->page_asked_at + QUIET_MS, run->sent_at + YIELD_MAX_MS);
    if (now < yields_until)
        return yields_until;
    run->sent_at = now;
    take_stored_results(run, now);
    for (size_t i = 0; i < run->count; i++) {
        struct task *task = &run->tasks[i];
        /* Results come in order, so while an item has none, it is too early to look for the later ones. */
        if (task->phase == PENDING && next_poll_at)
            task->due = MAX(task->due, next_poll_at);
        if (task->phase == PENDING && task->due <= now)
            look_for_result(task);
        if (task->phase == PENDING && task->pause < PAUSE_SHARED_MS && !next_poll_at)
            next_poll_at = task->due;
        while (task->phase == TO_SEND && task->due <= now && !is_behind_another(run, i))
            send_step(task);
        if ((task->phase == TO_SEND || task->phase == PENDING) && task->due > now)
            next = MIN(next, task->due);
        open += task->phase != FINISHED;
    }
    if (open == 0 && !run->is_reported && run->number <= run->bulk.parts_done) {
        report(run);
        next = now;
    }
    return next;
}

static void free_run(struct bulk_run **link)
{
    struct bulk_run *run = *link;
    *link = run->next;
    wf_arena_clear(&run->arena);
    wf_arena_fini(&run->arena);
    g_free(run->tasks);
    g_free(run);
}

/* Reads the part and makes a task for each item.  A part that is gone has no tasks.  If it cannot be decrypted
 * because its secret is gone (`is_lost`), all its items count as refused. */
static int load(struct bulk_run *run, struct wf_error *error)
{
    Endorse__V1__BulkPart *part = NULL;
    if (bulk_read_part(run->intake, run->id, run->number, &run->arena, &part, error))
        return -1;
    bool is_lost = part && part->n_items && bulk_open_part(run->intake, part, &run->arena, error);
    if (is_lost && error->code != WF_NOT_FOUND)
        return -1;
    run->count = part ? part->n_items : 0;
    run->tasks = g_new0(struct task, run->count);
    for (size_t i = 0; i < run->count; i++) {
        struct task *task = &run->tasks[i];
        *task = (struct task){run, part->items[i], .phase = is_lost ? FINISHED : TO_SEND,
                              .result = ENDORSE__V1__BULK_RESULT__INIT};
        task->result.reason = task->reason;
        task->result.text = task->text;
        task->result.is_refused = is_lost;
        add_text(task, "", is_lost ? TEXT_LOST : "");
    }
    return 0;
}

static bool start_run(struct intake *intake, struct bulk_run **link, const char *id,
                      const struct bulk *bulk, int32_t number)
{
    struct wf_error error = {0};
    struct bulk_run *run = *link = g_new(struct bulk_run, 1);
    *run = (struct bulk_run){.intake = intake, .bulk = *bulk, .number = number};
    run->sent_at = monotonic(run);
    (void)g_strlcpy(run->id, id, sizeof run->id);
    wf_arena_init(&run->arena, BULK_ARENA);
    /* Refresh the directory now and then, or the next page would pay for the changes of all parts. */
    bool has_failed =
        load(run, &error) || (number % REFRESH_EVERY == 0 && person_directory_is_read(intake) &&
                              person_directory_refresh(intake, &error) && error.code != WF_AGAIN);
    if (has_failed)
        free_run(link);
    return !has_failed;
}

/* Frees the runs whose reports were committed, and starts further parts, up to PARTS_AT_ONCE.  It runs after each
 * commit of a bulk act, also that of its deadline.  Clearing `is_reported` then repeats a report that was lost, and
 * a part that failed to start is tried again. */
void bulk_perform(struct intake *intake, const struct wf_address *aggregate, const void *job)
{
    const struct bulk *bulk = job;
    struct bulk_run **link = &intake->bulk->runs;
    int32_t next = bulk->parts_done;
    while (*link) {
        struct bulk_run *run = *link;
        bool is_own = strcmp(run->id, aggregate->id) == 0;
        if (is_own && run->number < bulk->parts_done && run->is_reported) {
            free_run(link);
            continue;
        }
        if (is_own) {
            run->bulk = *bulk;
            run->is_reported = false;
            next = MAX(next, run->number + 1);
        }
        link = &run->next;
    }
    if (bulk->parts_done == bulk->head.parts)
        submit(intake, aggregate->id, WF_MESSAGE_BULK_CLOSED, NULL);
    for (; next < MIN(bulk->parts_done + PARTS_AT_ONCE, bulk->head.parts) &&
           start_run(intake, link, aggregate->id, bulk, next);
         next++)
        link = &(*link)->next;
}

wf_time bulk_runs_turn(struct intake *intake, wf_time now)
{
    wf_time next = WF_NEVER;
    for (struct bulk_run *run = intake->bulk->runs; run && bulk_is_running(intake);
         run = run->next) {
        wf_time wanted = advance(run, now);
        next = MIN(next, wanted);
    }
    return next;
}

/* False during a shutdown, which need not wait: the next start resumes the bulk act. */
bool bulk_is_running(void *service)
{
    const struct intake *intake = service;
    return intake->bulk->runs && !wf_worker_is_draining(intake->worker);
}

void bulk_runs_close(struct intake *intake)
{
    while (intake->bulk->runs)
        free_run(&intake->bulk->runs);
}
