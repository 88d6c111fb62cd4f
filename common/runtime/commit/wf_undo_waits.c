/* Decides when the waits for an Undo really end (wf_undo.h), and keeps their timers.  See proto/SPEC.md, "Undo waits".
 *
 * A state and its stored timer keep the `due` that the core gave.  The real end follows from the outages
 * (wf_outages.c) and the last restore, so every program that is concerned finds the same one without a message. */
#include "wf_commit_path.h"
#include "wf_member.h"
#include "wf_undo.h"

#include <stdlib.h>
#include <string.h>

/* After an outage of this length, a wait has at least this long left, so that staff can come back to it. */
static const wf_time time_to_return = 5 * WF_MINUTE;
static const wf_time unsure_for = 20;

/* ---- what is known ---- */

static void take_restore(void *restores, const char *association, struct wf_bytes json)
{
    wf_put(restores, association, json_loadb((const char *)json.data, json.length, 0, NULL));
}

static int refresh(struct wf_worker *worker, struct wf_error *error)
{
    if (!worker->undo.is_unsure && llabs(worker->business - worker->undo.read_at) < WF_SECOND)
        return 0;
    json_auto_t *restores = json_object();
    if (wf_outages_read(worker, error) ||
        wf_store_restores(worker->store, take_restore, restores, error))
        return -1;
    worker->undo.must_reload |= !json_equal(restores, worker->undo.restores);
    json_decref(worker->undo.restores);
    worker->undo.restores = json_incref(restores);
    worker->undo.read_at = worker->business;
    return 0;
}

/* ---- the end of one wait ---- */

static bool concerns(const json_t *outage, const char *association)
{
    g_auto(GStrv) files = g_strsplit(wf_text_in(outage, "files"), ", ", 0);
    g_autofree char *own = g_strconcat(association ? association : "", ".conf", NULL);
    return !files[0] || !association || g_strv_contains((const char *const *)files, own) ||
           g_strv_contains((const char *const *)files, "network.conf");
}

/* Counts only the time between the outages, which are sorted by their start and may overlap. */
static wf_time end_after_outages(const json_t *outages, wf_time due, const char *association)
{
    wf_time at = due - WF_UNDO_WINDOW, left = WF_UNDO_WINDOW;
    FOR_EACH_IN (outage, outages) {
        wf_time from = MAX(wf_number_in(outage, "from"), at), until = wf_number_in(outage, "until");
        if (from >= at + left || until <= at || !concerns(outage, association))
            continue;
        left -= from - at;
        at = until;
        /* The more it has used up, the more it gets back, so waits keep their order. */
        if (until - from >= time_to_return)
            left += (WF_UNDO_WINDOW - left) * time_to_return / WF_UNDO_WINDOW;
    }
    return at + left;
}

static wf_time end_of(const struct wf_worker *worker, wf_time due, const char *association,
                      enum wf_undo_kind kind)
{
    wf_time end = end_after_outages(worker->undo.outages, due, association);
    const json_t *restore = json_object_get(worker->undo.restores, association);
    bool was_restored =
        end > wf_number_in(restore, "since") && due - WF_UNDO_WINDOW <= wf_number_in(restore, "at");
    if (kind != WF_UNDO_UNTIL_SEEN || !restore || !was_restored)
        return end;
    wf_time seen = wf_number_in(restore, "seen");
    return seen ? end_after_outages(worker->undo.outages, seen + WF_UNDO_WINDOW, association)
                : WF_NEVER;
}

/* Without the store, a page shows what the program knew last. */
wf_time wf_worker_undo_end(struct wf_worker *worker, wf_time due, const char *association,
                           enum wf_undo_kind kind)
{
    if (due && !worker->is_store_lost)
        (void)refresh(worker, &(struct wf_error){0});
    return due ? end_of(worker, due, association, kind) : 0;
}

/* ---- the waits of a state ---- */

struct wf_waits {
    struct wf_worker *worker;
    bool moves;   /* each `due` that has come is moved to its real end */
    bool has_due; /* one has come */
    struct wf_undo held;
    struct wf_error *error;
    int result;
};

void wf_waits_add(struct wf_waits *waits, wf_time *due, const char *association,
                  enum wf_undo_kind kind)
{
    struct wf_worker *worker = waits->worker;
    if (*due == 0 || *due > worker->business)
        return;
    if (!waits->has_due && !waits->moves)
        waits->result = refresh(worker, waits->error);
    waits->has_due = true;
    wf_time end = end_of(worker, *due, association, kind);
    /* An event can name only a range, so a wait between two held ones is held too. */
    if (end <= worker->business && wf_undo_is_held(&waits->held, *due))
        end = worker->business + time_to_return;
    if (end <= worker->business)
        return;
    waits->held.held_from = waits->held.held_from ? MIN(waits->held.held_from, *due) : *due;
    waits->held.held_until = MAX(waits->held.held_until, *due);
    worker->undo.awaits_list |= end == WF_NEVER;
    if (waits->moves)
        *due = end;
}

int wf_undo_waits_judge(struct wf_worker *worker, struct wf_work *work, struct wf_error *error)
{
    struct wf_waits waits = {.worker = worker, .error = error};
    if (work->machine->waits)
        work->machine->waits(worker->before, &waits);
    work->undo = waits.held;
    work->is_undo_unsure = waits.has_due && worker->undo.is_unsure;
    return waits.result;
}

bool wf_undo_waits_defer(struct wf_worker *worker, struct wf_work *work)
{
    struct wf_entity *entity = work->entity;
    wf_time due = work->happened;
    if (work->is_from_parked || (!work->is_undo_unsure && !work->undo.held_from))
        return false;
    if (work->is_undo_unsure) {
        worker->deadlines_from = MAX(worker->deadlines_from, worker->monotonic + unsure_for);
    } else {
        work->machine->waits(
            worker->before,
            &(struct wf_waits){.worker = worker, .moves = true, .held = work->undo});
        due = work->machine->next_deadline(worker->domain->policy(worker->service), worker->before);
        /* Another deadline may have come, which is decided on the state as it is stored. */
        wf_worker_clear_before(worker, work->machine);
        if (work->machine->read(&entity->fields, worker->before, &(struct wf_error){0}) == 0 &&
            due <= worker->business)
            return false;
    }
    wf_timers_set(&worker->timers, entity->kind, entity->id, due);
    entity->has_due = false; /* so the next commit sets the timer, even if the stored one stays */
    entity->tick_repeats = 0;
    wf_work_end(worker, work, WF_END_IGNORED, "ignored", "");
    return true;
}

int wf_undo_waits_turn(struct wf_worker *worker, struct wf_error *error)
{
    if (!worker->undo.awaits_list)
        return 0;
    if (refresh(worker, error))
        return -1;
    /* The store still has the timers that were taken out. */
    if (worker->undo.must_reload && !worker->flight_count) {
        wf_timers_forget(&worker->timers);
        worker->undo.awaits_list = worker->undo.must_reload = false;
    }
    return 0;
}

void wf_undo_waits_close(struct wf_worker *worker)
{
    json_decref(worker->undo.row);
    json_decref(worker->undo.outages);
    json_decref(worker->undo.restores);
}

/* ---- a restore: {since, at, seen?} in business time ---- */

static int store_restore(struct wf_worker *worker, const char *association, const json_t *restore,
                         struct wf_error *error)
{
    g_autofree char *json = json_dumps(restore, JSON_COMPACT);
    worker->undo.read_at = 0;
    return wf_store_set_restore(worker->store, association, wf_bytes_of(json), error);
}

int wf_worker_hold_until_seen(struct wf_worker *worker, const char *association, wf_time since,
                              struct wf_error *error)
{
    if (refresh(worker, error))
        return -1;
    const json_t *earlier = json_object_get(worker->undo.restores, association);
    since = earlier && !wf_number_in(earlier, "seen") ? wf_number_in(earlier, "since")
                                                      : since + worker->offset;
    json_auto_t *restore =
        json_pack("{s:I, s:I}", "since", (json_int_t)since, "at", (json_int_t)worker->business);
    return store_restore(worker, association, restore, error);
}

void wf_worker_note_seen(struct wf_worker *worker, const char *association)
{
    struct wf_error error = {0};
    if (worker->is_store_lost || refresh(worker, &error))
        return;
    json_auto_t *restore = json_copy(json_object_get(worker->undo.restores, association));
    if (!restore || wf_number_in(restore, "seen"))
        return;
    wf_put_number(restore, "seen", worker->business);
    (void)store_restore(worker, association, restore, &error);
}
