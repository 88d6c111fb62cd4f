/* Reads a portal's outcomes after a given sequence number, for the doors and for webhooks.  Recent outcomes are in the
 * portal's log in Redis.  If the next one has been trimmed from there, endorse-audit is asked for it, and reading goes
 * on when the answer arrives.  So the `done` callback may run at once or in a later turn.
 *
 * A struct reading holds one such request until finish() frees it.  Its rows never skip a number: outcomes that neither
 * source has are reported as lost. */
#include "wf_outcomes.h"

#include "wf_archive.h"
#include "wf_format_text.h"
#include "wf_seal.h"

#include "endorse/v1/door.pb-c.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "outcomes_texts.def"

/* An "anchor" is an outcome's sequence number with the hash of its ID. Up to ANCHORS are taken from the start of the
 * log in Redis, ANCHOR_STEP outcomes apart. */
enum { ANCHORS = 6, ANCHOR_STEP = 199 };
static const wf_time copied_within = WF_HOUR; /* the longest cycle of endorse-audit */

struct reading {
    struct wf_worker *worker;
    struct wf_store *store;
    char portal[WF_ID_MAX + 1];
    uint64_t after;
    size_t limit, bytes; /* the most rows, and the most bytes of their values */
    wf_outcomes_f *done;
    void *context;
    struct wf_buffer memory; /* holds the values; rows point into it once complete */
    struct wf_outcome_rows rows;
    size_t capacity;
    /* Outcomes that Redis still holds. After a gap in its copy, audit numbers the others from
     * these. */
    Endorse__V1__OutcomeAnchor anchors[ANCHORS];
    uint8_t hashes[ANCHORS][32];
    size_t anchor_count;
    wf_time log_since; /* the time of the first anchor, the oldest outcome in Redis */
};

/* ---- rows ---- */

static uint64_t last_sequence(const struct reading *reading)
{
    size_t count = reading->rows.count;
    return count ? reading->rows.rows[count - 1].sequence : reading->after;
}

/* Whether another row of `more` bytes fits. The first row may exceed the limit on bytes. */
static bool has_room(const struct reading *reading, size_t more)
{
    return reading->rows.count < reading->limit &&
           (!reading->rows.count || reading->memory.length + more <= reading->bytes);
}

/* Adds an outcome to the rows. False if its sequence is not the next one, or the rows are full. */
static bool add(struct reading *reading, uint64_t sequence, struct wf_bytes value)
{
    struct wf_outcome_rows *rows = &reading->rows;
    if (sequence != last_sequence(reading) + 1 || !has_room(reading, value.length))
        return false;
    if (rows->count == reading->capacity) {
        reading->capacity = reading->capacity ? reading->capacity * 2 : 64;
        rows->rows = realloc(rows->rows, reading->capacity * sizeof *rows->rows);
        WF_ASSERT(rows->rows);
    }
    rows->rows[rows->count++] = (struct wf_outcome_row){sequence, {NULL, value.length}};
    wf_buffer_append(&reading->memory, value.data, value.length);
    return true;
}

/* Opens the sealed texts in the rows for their reader. */
static int show_rows(struct reading *reading, struct wf_error *error)
{
    const struct wf_worker *worker = reading->worker;
    struct wf_buffer shown = {0};
    const uint8_t *at = reading->memory.data;
    int result = 0;
    if (!worker->domain->show_outcome)
        return 0;
    for (size_t i = 0; !result && i < reading->rows.count; i++) {
        struct wf_bytes *value = &reading->rows.rows[i].value;
        size_t before = shown.length;
        result = worker->domain->show_outcome(worker->service, (struct wf_bytes){at, value->length},
                                              &shown, error);
        at += value->length;
        value->length = shown.length - before;
    }
    wf_buffer_fini(&reading->memory);
    reading->memory = shown;
    return result;
}

static void finish(struct reading *reading, const struct wf_error *error)
{
    struct wf_error unopened = {0};
    if (!error && show_rows(reading, &unopened))
        error = &unopened;
    if (error)
        reading->rows.count = 0;
    const uint8_t *at = reading->memory.data;
    for (size_t i = 0; i < reading->rows.count; i++) {
        reading->rows.rows[i].value.data = at;
        at += reading->rows.rows[i].value.length;
    }
    reading->done(reading->context, &reading->rows, error);
    free(reading->rows.rows);
    wf_buffer_fini(&reading->memory);
    free(reading);
}

/* ---- the log ---- */

struct log_scan {
    struct reading *reading;
    uint64_t first; /* 0: the log has no later outcome */
};

static void take_entry(void *context, uint64_t sequence, struct wf_bytes value)
{
    struct log_scan *scan = context;
    scan->first = scan->first ? scan->first : sequence;
    (void)add(scan->reading, sequence, value);
}

/* Sets `*is_gap` if the next outcome has been trimmed from the log. */
static int read_log(struct reading *reading, bool *is_gap, struct wf_error *error)
{
    struct log_scan scan = {.reading = reading};
    char name[WF_ID_MAX + 8];
    uint64_t from = last_sequence(reading);
    (void)snprintf(name, sizeof name, "log:%s", reading->portal);
    if (wf_store_log(reading->store, wf_partition(reading->portal), name, from,
                     reading->limit - reading->rows.count, take_entry, &scan, &reading->rows.last,
                     error))
        return -1;
    *is_gap = scan.first > from + 1;
    return 0;
}

/* ---- older outcomes, from the audit copy ---- */

static void read_on(struct reading *reading, bool after_audit_answer);
static void ask_copy(struct reading *reading);

static void take_anchor(void *context, uint64_t sequence, struct wf_bytes value)
{
    struct reading *reading = context;
    size_t index = reading->anchor_count;
    if (index == ANCHORS ||
        (index && sequence != reading->anchors[index - 1].sequence + ANCHOR_STEP))
        return;
    Endorse__V1__Outcome *outcome = endorse__v1__outcome__unpack(NULL, value.length, value.data);
    if (!outcome)
        return;
    wf_sha256(wf_bytes_of(outcome->id), reading->hashes[index]);
    endorse__v1__outcome_anchor__init(&reading->anchors[index]);
    reading->anchors[index].sequence = sequence;
    reading->anchors[index].id_hash =
        (ProtobufCBinaryData){.data = reading->hashes[index], .len = 32};
    reading->log_since = index ? reading->log_since : outcome->time_ms;
    reading->anchor_count++;
    endorse__v1__outcome__free_unpacked(outcome, NULL);
}

/* Handles an outcome that the audit copy lacks. `next` is the next one that it has, or 0 if it has no more. The
 * first time, this takes anchors from the log and asks audit again. The second time, it finishes the reading and
 * reports the outcomes as lost. Returns false, and leaves the reading to the caller, if no anchor could be read or
 * the copy may merely be lagging. */
static bool handle_copy_gap(struct reading *reading, uint64_t next)
{
    struct wf_error error = {0};
    struct wf_buffer text = {0};
    g_autofree char *name = g_strconcat("log:", reading->portal, NULL);
    if (!reading->anchor_count) {
        if (wf_store_log(reading->store, wf_partition(reading->portal), name, 0,
                         (ANCHORS - 1) * ANCHOR_STEP + 1, take_anchor, reading, &reading->rows.last,
                         &error) ||
            !reading->anchor_count)
            return false;
        ask_copy(reading);
        return true;
    }
    if (!next && wf_worker_now(reading->worker) - reading->log_since < copied_within)
        return false;
    uint64_t first_in_log = reading->anchors[0].sequence;
    reading->rows.after_lost = next ? MIN(next, first_in_log) : first_in_log;
    g_autofree char *after = g_strdup_printf("%" G_GUINT64_FORMAT, last_sequence(reading));
    g_autofree char *last = g_strdup_printf("%" G_GUINT64_FORMAT, reading->rows.after_lost - 1);
    wf_format_text(&text, TEXT_OUTCOMES_LOST, {"after", after}, {"last", last});
    (void)wf_fail(&error, WF_AGAIN, "%s", wf_buffer_string(&text));
    wf_buffer_fini(&text);
    reading->rows.is_copy_away = reading->rows.is_lost = true;
    finish(reading, &error);
    return true;
}

static void take_answer(void *context, const struct wf_outcome *outcome)
{
    struct reading *reading = context;
    struct wf_error error = {0};
    uint64_t from = last_sequence(reading);
    Endorse__V1__OutcomesPage *page =
        outcome->reply == WF_REPLY_OK ? endorse__v1__outcomes_page__unpack(
                                            NULL, outcome->payload.length, outcome->payload.data)
                                      : NULL;
    for (size_t i = 0; page && i < page->n_outcomes; i++) {
        struct wf_buffer packed = {0};
        wf_pack(&page->outcomes[i]->base, &packed);
        (void)add(reading, page->outcomes[i]->sequence, wf_buffer_bytes(&packed));
        wf_buffer_fini(&packed);
    }
    bool has_any = page && page->n_outcomes;
    uint64_t next = has_any ? page->outcomes[0]->sequence : 0;
    if (page)
        endorse__v1__outcomes_page__free_unpacked(page, NULL);
    if (last_sequence(reading) > from) {
        read_on(reading, true);
        return;
    }
    if (has_any && reading->rows.count) { /* return these rows; the next request reports the gap */
        finish(reading, NULL);
        return;
    }
    if (has_any && handle_copy_gap(reading, next))
        return;
    reading->rows.is_copy_away = true;
    (void)wf_fail(&error, WF_AGAIN, "older outcomes are with endorse-audit, which does not answer");
    finish(reading, &error);
}

static void ask_copy(struct reading *reading)
{
    Endorse__V1__OutcomesWanted wanted = ENDORSE__V1__OUTCOMES_WANTED__INIT;
    Endorse__V1__OutcomeAnchor *anchors[ANCHORS];
    for (; wanted.n_anchors < reading->anchor_count; wanted.n_anchors++)
        anchors[wanted.n_anchors] = &reading->anchors[wanted.n_anchors];
    wanted.anchors = anchors;
    wanted.asker = wf_service_name(wf_worker_domain(reading->worker)->service);
    wanted.portal = reading->portal;
    wanted.after = last_sequence(reading);
    wanted.limit = (uint32_t)(reading->limit - reading->rows.count);
    wf_archive_ask(reading->worker, WF_MESSAGE_OUTCOMES_WANTED, &wanted.base, &wanted.proof,
                   take_answer, reading);
}

/* Reads on in the log unless the rows are full. Then it asks audit if the next outcome was trimmed, or else
 * finishes. */
static void read_on(struct reading *reading, bool after_audit_answer)
{
    struct wf_error error = {0};
    bool is_gap = false;
    bool is_full = after_audit_answer && !has_room(reading, 0);
    if (!is_full && read_log(reading, &is_gap, &error))
        finish(reading, &error);
    else if (is_gap)
        ask_copy(reading);
    else
        finish(reading, NULL);
}

void wf_outcomes_read(struct wf_worker *worker, struct wf_store *store, const char *portal,
                      uint64_t after, size_t limit, size_t bytes, wf_outcomes_f *done,
                      void *context)
{
    struct reading *reading = calloc(1, sizeof *reading);
    WF_ASSERT(reading);
    reading->worker = worker;
    reading->store = store;
    (void)snprintf(reading->portal, sizeof reading->portal, "%s", portal);
    reading->after = after;
    reading->limit = limit;
    reading->bytes = bytes;
    reading->done = done;
    reading->context = context;
    read_on(reading, false);
}
