/* The outages of the workspace: the times in which staff could not open the page of an Undo.
 * See proto/SPEC.md, "Undo waits".
 *
 * Each program that those pages need lists its own outages in its heartbeat row, as {from, until} in business time.  One
 * with `files` is a time without those policy files.  A program that is down cannot write, so the age of its last row
 * stands for the outage that still lasts. */
#include "wf_commit_path.h"
#include "wf_member.h"

#include <stdlib.h>
#include <string.h>

enum { OUTAGES_KEPT = 32 };
/* An idle program writes a row about twice in this time. */
static const wf_time row_believed = 20 * WF_SECOND;
/* An outage that still lasts is taken to end this soon, so that a held wait is looked at no more often. */
static const wf_time lasts_at_least = 10 * WF_SECOND;

/* The workspace asks these programs for every page with an Undo, and exam only for those of the exam. */
static bool is_needed(const struct wf_worker *worker, enum wf_service service)
{
    return service == WF_STAFF || service == WF_INTAKE || service == WF_RENEWAL ||
           (service == WF_EXAM && worker->domain->service == WF_EXAM);
}

/* Adds to a list whose newest comes last. */
static void add(json_t *outages, wf_time from, wf_time until, const char *files)
{
    if (from >= until)
        return;
    json_t *touched = FIRST_IN(one, outages,
                               wf_number_in(one, "until") >= from &&
                                   strcmp(wf_text_in(one, "files"), files) == 0);
    if (touched) {
        wf_put_number(touched, "until", until);
        return;
    }
    json_t *outage = json_pack("{s:I, s:I}", "from", (json_int_t)from, "until", (json_int_t)until);
    wf_put_optional(outage, "files", files);
    wf_append(outages, outage);
}

/* Since when the writer of this row has not served; WF_NEVER: it seems to go on.  A sandbox's moved clock does not age
 * a row. */
static wf_time silent_since(const struct wf_worker *worker, const json_t *row)
{
    wf_time written = wf_number_in(row, "business_ms");
    wf_time age =
        worker->business - worker->offset - (written - wf_number_in(row, "clock_offset_ms"));
    if (!written)
        return WF_NEVER;
    if (strcmp(wf_text_in(row, "state"), "draining") == 0)
        return written;
    return llabs(age) > row_believed ? written + row_believed : WF_NEVER;
}

/* The row's outages up to `until`.  They may lie beyond it if the clock was corrected. */
static json_t *outages_of(const json_t *row, wf_time silent, wf_time until)
{
    json_t *outages = json_array();
    FOR_EACH_IN (one, json_object_get(row, "outages")) {
        bool lasts = wf_number_in(one, "until") > wf_number_in(row, "business_ms");
        add(outages, wf_number_in(one, "from"),
            lasts ? until : MIN(wf_number_in(one, "until"), until), wf_text_in(one, "files"));
    }
    add(outages, silent, until, "");
    return outages;
}

/* ---- its own ---- */

void wf_outages_recall(struct wf_worker *worker, json_t *row)
{
    json_decref(worker->undo.row);
    worker->undo.row = json_incref(row);
    worker->undo.is_restarted = true;
}

bool wf_outages_must_report(const struct wf_worker *worker)
{
    return is_needed(worker, worker->domain->service) &&
           wf_number_in(worker->undo.row, "clock_offset_ms") != worker->offset;
}

json_t *wf_outages_own(const struct wf_worker *worker)
{
    const json_t *row = worker->undo.row;
    if (!is_needed(worker, worker->domain->service))
        return json_array();
    wf_time silent = silent_since(worker, row);
    if (silent == WF_NEVER && worker->undo.is_restarted && wf_number_in(row, "business_ms"))
        silent = wf_number_in(row, "business_ms");
    json_t *outages = outages_of(row, silent, worker->business);
    if (worker->conditions[WF_CONDITION_RULES_GONE].since)
        add(outages, worker->business, worker->business + lasts_at_least,
            worker->conditions[WF_CONDITION_RULES_GONE].detail);
    while (json_array_size(outages) > OUTAGES_KEPT)
        (void)json_array_remove(outages, 0);
    return outages;
}

void wf_outages_reported(struct wf_worker *worker)
{
    json_t *row =
        json_pack("{s:I, s:I, s:o}", "business_ms", (json_int_t)worker->business, "clock_offset_ms",
                  (json_int_t)worker->offset, "outages", wf_outages_own(worker));
    json_decref(worker->undo.row);
    worker->undo.row = row;
    worker->undo.is_restarted = false;
}

/* ---- those of the installation ---- */

struct reading {
    const struct wf_worker *worker;
    json_t *outages;
    bool has_workspace, is_unsure;
};

static void take_outages(struct reading *reading, const json_t *row)
{
    const struct wf_worker *worker = reading->worker;
    wf_time silent = silent_since(worker, row);
    json_auto_t *its = outages_of(row, silent, worker->business + lasts_at_least);
    reading->is_unsure |=
        silent == WF_NEVER && wf_number_in(row, "clock_offset_ms") != worker->offset;
    FOR_EACH_IN (one, its) {
        size_t at = json_array_size(reading->outages);
        while (at > 0 && wf_number_in(json_array_get(reading->outages, at - 1), "from") >
                             wf_number_in(one, "from"))
            at--;
        (void)json_array_insert(reading->outages, at, one);
    }
}

/* The row of an instance that is no longer configured stays in the store, and does not count. */
static void take_row(void *context, const char *field, struct wf_bytes json)
{
    struct reading *reading = context;
    const struct wf_worker *worker = reading->worker;
    for (enum wf_service service = 0; service < WF_SERVICE_COUNT; service++) {
        if (!is_needed(worker, service))
            continue;
        g_autofree char *prefix = g_strdup_printf("endorse-%s.", wf_service_name(service));
        if (!g_str_has_prefix(field, prefix) ||
            strtoul(field + strlen(prefix), NULL, 10) >= worker->outbox.instances[service])
            continue;
        json_auto_t *row = json_loadb((const char *)json.data, json.length, 0, NULL);
        reading->has_workspace |= service == WF_STAFF;
        take_outages(reading, row);
    }
}

int wf_outages_read(struct wf_worker *worker, struct wf_error *error)
{
    json_auto_t *outages = json_array();
    struct reading reading = {.worker = worker, .outages = outages};
    if (wf_store_beats(worker->store, take_row, &reading, error))
        return -1;
    /* Where the workspace has never run, there is no page to wait for. */
    json_decref(worker->undo.outages);
    worker->undo.outages = reading.has_workspace ? json_incref(outages) : NULL;
    worker->undo.is_unsure = reading.has_workspace && reading.is_unsure;
    return 0;
}
