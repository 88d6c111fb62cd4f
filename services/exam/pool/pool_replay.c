/* Lets an auditor check that readers were assigned by the rules and not by hand.  The caller feeds in journal lines.
 * Each line of the pool is checked against its hash chain, decoded, and run through pool_step.  Each recorded plan
 * is computed again from the state before it, and compared.  The places that plans gave are kept as "placements",
 * and every seat except a calibration must match one.  Differences are collected as faults, and counts are kept for
 * each "period", which is the life of one random seed.  See SPEC.md, "The auditor's replay". */
#include "pool_replay.h"

#include "exam_service.h"
#include "wf_journal.h"
#include "wf_seal.h"

#include <glib.h>
#include <stdio.h>

enum { REPLAY_ARENA = 2 << 20, PLACEMENT_TEXT = WF_ID_MAX + EXAM_ID_MAX + 32 };
static const char pool_aggregate[] = "pool/" EXAM_POOL, seat_aggregate[] = "seat/";

/* A seat, from its first line.  It is compared with the plans after all lines are read. */
struct opened_seat {
    char code[EXAM_CODE + 1], handle[EXAM_ID_MAX + 1], reader[EXAM_ID_MAX + 1];
    uint32_t round;
    int32_t place;
    wf_time at;
};

struct pool_replay {
    struct pool *pool, *after;
    struct pool_event *event, *recomputed;
    struct pool_effects *effects;
    struct wf_arena arena;
    uint8_t head[WF_CHAIN_SIZE];
    uint64_t lines;
    wf_time last;
    GArray *periods, *faults, *seats;
    uint64_t ahead;
    GHashTable *placements; /* "handle round place reader" of each place that a plan gave */
};

#define WF_X(symbol, its_name, its_sentence) {its_name, its_sentence},
static const struct {
    const char *name, *sentence;
} kinds[] = {POOL_REPLAY_FAULTS(WF_X)};
#undef WF_X

const char *pool_replay_name(enum pool_replay_kind kind)
{
    return kinds[kind].name;
}

const char *pool_replay_sentence(enum pool_replay_kind kind)
{
    return kinds[kind].sentence;
}

struct pool_replay *pool_replay_open(void)
{
    struct pool_replay *replay = g_new0(struct pool_replay, 1);
    replay->pool = g_new0(struct pool, 1);
    replay->after = g_new0(struct pool, 1);
    replay->event = g_new0(struct pool_event, 1);
    replay->recomputed = g_new0(struct pool_event, 1);
    replay->effects = g_new0(struct pool_effects, 1);
    wf_arena_init(&replay->arena, REPLAY_ARENA);
    replay->periods = g_array_new(FALSE, TRUE, sizeof(struct pool_replay_period));
    replay->faults = g_array_new(FALSE, TRUE, sizeof(struct pool_replay_fault));
    replay->seats = g_array_new(FALSE, TRUE, sizeof(struct opened_seat));
    replay->placements = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    return replay;
}

void pool_replay_close(struct pool_replay **replay)
{
    struct pool_replay *gone = *replay;
    if (!gone)
        return;
    g_free(gone->pool);
    g_free(gone->after);
    g_free(gone->event);
    g_free(gone->recomputed);
    g_free(gone->effects);
    wf_arena_fini(&gone->arena);
    (void)g_array_free(gone->periods, TRUE);
    (void)g_array_free(gone->faults, TRUE);
    (void)g_array_free(gone->seats, TRUE);
    g_hash_table_destroy(gone->placements);
    g_free(gone);
    *replay = NULL;
}

struct pool_replay_report pool_replay_report(const struct pool_replay *replay)
{
    return (struct pool_replay_report){
        .lines = replay->lines,
        .seats = replay->seats->len,
        .ahead = replay->ahead,
        .last = replay->last,
        .periods = (const struct pool_replay_period *)(const void *)replay->periods->data,
        .period_count = replay->periods->len,
        .faults = (const struct pool_replay_fault *)(const void *)replay->faults->data,
        .fault_count = replay->faults->len};
}

/* ---- what is noted ---- */

static struct pool_replay_fault *add_fault(struct pool_replay *replay, enum pool_replay_kind kind)
{
    struct pool_replay_fault fault = {.kind = kind, .line = replay->lines, .at = replay->last};
    g_array_append_val(replay->faults, fault);
    return &g_array_index(replay->faults, struct pool_replay_fault, replay->faults->len - 1);
}

static void add_paper_fault(struct pool_replay *replay, enum pool_replay_kind kind,
                            const char *handle, int32_t place, const char *recorded,
                            const char *computed)
{
    struct pool_replay_fault *fault = add_fault(replay, kind);
    fault->place = place;
    (void)g_strlcpy(fault->handle, handle, sizeof fault->handle);
    (void)g_strlcpy(fault->recorded, recorded, sizeof fault->recorded);
    (void)g_strlcpy(fault->makes, computed, sizeof fault->makes);
}

/* The current seed's period.  Creates one without a seed if papers came before the first reader. */
static struct pool_replay_period *period_of(struct pool_replay *replay)
{
    if (replay->periods->len == 0) {
        struct pool_replay_period first = {.since = replay->last, .until = WF_NEVER};
        g_array_append_val(replay->periods, first);
    }
    return &g_array_index(replay->periods, struct pool_replay_period, replay->periods->len - 1);
}

static void begin_period(struct pool_replay *replay)
{
    const struct pool_seed *seed = &replay->pool->seeds[replay->pool->seed_count - 1];
    struct pool_replay_period period = {
        .is_seeded = true, .since = replay->last, .until = WF_NEVER};
    memcpy(period.seed, seed->bytes, sizeof period.seed);
    wf_sha256((struct wf_bytes){seed->bytes, POOL_SEED}, period.sha256);
    if (replay->periods->len > 0)
        period_of(replay)->until = replay->last;
    g_array_append_val(replay->periods, period);
}

/* ---- plans ---- */

static const struct pool_row *row_like(const struct pool_event *plan, const struct pool_row *row)
{
    for (int32_t i = 0; i < plan->row_count; i++)
        if (plan->rows[i].place == row->place && strcmp(plan->rows[i].handle, row->handle) == 0)
            return &plan->rows[i];
    return NULL;
}

static void compare_rows(struct pool_replay *replay, const struct pool_event *recorded,
                         const struct pool_event *computed)
{
    guint faults_before = replay->faults->len;
    for (int32_t i = 0; i < recorded->row_count; i++) {
        const struct pool_row *row = &recorded->rows[i], *other = row_like(computed, row);
        if (!other || strcmp(other->reader, row->reader) != 0)
            add_paper_fault(replay, POOL_REPLAY_READER, row->handle, row->place, row->reader,
                            other ? other->reader : "");
    }
    for (int32_t i = 0; i < computed->row_count; i++)
        if (!row_like(recorded, &computed->rows[i]))
            add_paper_fault(replay, POOL_REPLAY_READER, computed->rows[i].handle,
                            computed->rows[i].place, "", computed->rows[i].reader);
    bool is_same = recorded->row_count == computed->row_count;
    for (int32_t i = 0; i < recorded->row_count && is_same; i++)
        is_same = recorded->rows[i].place == computed->rows[i].place &&
                  strcmp(recorded->rows[i].handle, computed->rows[i].handle) == 0;
    if (!is_same && replay->faults->len == faults_before)
        (void)add_fault(replay, POOL_REPLAY_ORDER);
}

static bool has_lack(const struct pool_event *plan, const char *handle)
{
    for (int32_t i = 0; i < plan->lack_count; i++)
        if (strcmp(plan->lacks[i].handle, handle) == 0)
            return true;
    return false;
}

/* Whether two certificates have the same numbers in the same order.  Their words are ignored, because those depend
 * on the release and its translation. */
static bool have_same_numbers(const char *one, const char *other)
{
    static const char digits[] = "0123456789";
    while (*one || *other) {
        one += strcspn(one, digits);
        other += strcspn(other, digits);
        size_t length = strspn(one, digits);
        if (length != strspn(other, digits) || memcmp(one, other, length) != 0)
            return false;
        one += length;
        other += length;
    }
    return true;
}

/* Compares the two plans' lists of papers that lack readers.  A paper in only one list is a POOL_REPLAY_LACK; any
 * other difference is a POOL_REPLAY_CERTIFICATE.  The lists are compared by position, because a paper can be listed
 * twice, each time with its own certificate. */
static void compare_lacks(struct pool_replay *replay, const struct pool_event *recorded,
                          const struct pool_event *computed)
{
    guint faults_before = replay->faults->len;
    int32_t same = 0;
    while (same < recorded->lack_count && same < computed->lack_count &&
           strcmp(recorded->lacks[same].handle, computed->lacks[same].handle) == 0 &&
           have_same_numbers(recorded->lacks[same].certificate, computed->lacks[same].certificate))
        same++;
    if (same == recorded->lack_count && same == computed->lack_count)
        return;
    for (int32_t i = 0; i < recorded->lack_count; i++)
        if (!has_lack(computed, recorded->lacks[i].handle))
            add_paper_fault(replay, POOL_REPLAY_LACK, recorded->lacks[i].handle, 0, "", "");
    for (int32_t i = 0; i < computed->lack_count; i++)
        if (!has_lack(recorded, computed->lacks[i].handle))
            add_paper_fault(replay, POOL_REPLAY_LACK, computed->lacks[i].handle, 0, "", "");
    const struct pool_event *longer = same < recorded->lack_count ? recorded : computed;
    if (replay->faults->len == faults_before)
        add_paper_fault(replay, POOL_REPLAY_CERTIFICATE, longer->lacks[same].handle, 0, "", "");
}

static void recompute_plan(struct pool_replay *replay, const struct pool_event *planned,
                           wf_date today)
{
    struct pool_replay_period *period = period_of(replay);
    if (pool_is_stale(replay->pool, planned, today)) {
        period->stale++;
        return;
    }
    guint faults_before = replay->faults->len;
    memset(replay->recomputed, 0, sizeof *replay->recomputed);
    replay->pool->rules = planned->rules;
    pool_choose(replay->pool, today, planned->repaired, replay->recomputed);
    compare_rows(replay, planned, replay->recomputed);
    compare_lacks(replay, planned, replay->recomputed);
    period->plans++;
    period->nights += planned->repaired;
    period->readings += (uint64_t)planned->row_count;
    period->lacks += (uint64_t)planned->lack_count;
    period->unlike += replay->faults->len > faults_before;
}

/* ---- who sits where ---- */

static char *placement_key(const char *handle, uint32_t round, int32_t place, const char *reader,
                           char text[static PLACEMENT_TEXT])
{
    (void)snprintf(text, PLACEMENT_TEXT, "%s %u %d %s", handle, round, place, reader);
    return text;
}

static void note_placements(struct pool_replay *replay)
{
    char text[PLACEMENT_TEXT];
    const struct pool *pool = replay->pool;
    for (int32_t at = 0; at < pool->paper_count; at++)
        for (int32_t place = 0; place < EXAM_SLOTS; place++) {
            int32_t reader = pool->papers[at].slots[place].reader;
            if (replay->effects->changed[at][place] && reader != POOL_NOBODY)
                (void)g_hash_table_add(
                    replay->placements,
                    g_strdup(placement_key(pool->papers[at].handle, pool->papers[at].round,
                                           place + 1, pool->readers[reader].id, text)));
        }
}

/* Every reader that a paper reports must come from a plan. */
static void check_reported_readers(struct pool_replay *replay, const struct pool_event *needs)
{
    char text[PLACEMENT_TEXT];
    const char *handle = needs->meta.from.id;
    for (int32_t i = 0; i < needs->wish_count; i++) {
        const struct pool_wish *wish = &needs->wishes[i];
        if (wish->reader[0] &&
            !g_hash_table_contains(
                replay->placements,
                placement_key(handle, needs->round, wish->place, wish->reader, text)))
            add_paper_fault(replay, POOL_REPLAY_UNPLANNED, handle, wish->place, wish->reader, "");
    }
}

/* ---- seats ---- */

static void take_seat(struct pool_replay *replay, const Endorse__V1__JournalLine *line)
{
    if (line->step != ENDORSE__V1__JOURNAL_STEP__JOURNAL_STEP_APPLIED ||
        wf_message_find(line->type) != WF_MESSAGE_SEAT_WANTED)
        return;
    const Endorse__V1__SeatWanted *wanted = (const Endorse__V1__SeatWanted *)wf_unpack(
        &endorse__v1__seat_wanted__descriptor,
        (struct wf_bytes){line->payload.data, line->payload.len}, &replay->arena);
    if (!wanted || wanted->calibration)
        return;
    struct opened_seat seat = {
        .round = wanted->round, .place = (int32_t)wanted->place, .at = line->time_ms};
    (void)g_strlcpy(seat.code, line->aggregate + sizeof seat_aggregate - 1, sizeof seat.code);
    (void)g_strlcpy(seat.handle, wanted->handle, sizeof seat.handle);
    (void)g_strlcpy(seat.reader, wanted->reader, sizeof seat.reader);
    g_array_append_val(replay->seats, seat);
}

void pool_replay_finish(struct pool_replay *replay)
{
    char text[PLACEMENT_TEXT];
    for (guint i = 0; i < replay->seats->len; i++) {
        const struct opened_seat *seat = &g_array_index(replay->seats, struct opened_seat, i);
        if (g_hash_table_contains(
                replay->placements,
                placement_key(seat->handle, seat->round, seat->place, seat->reader, text)))
            continue;
        if (seat->at >= replay->last) { /* its plan may not be in the copy yet */
            replay->ahead++;
            continue;
        }
        add_paper_fault(replay, POOL_REPLAY_SEAT, seat->handle, seat->place, seat->reader, "");
        struct pool_replay_fault *fault =
            &g_array_index(replay->faults, struct pool_replay_fault, replay->faults->len - 1);
        fault->line = 0;
        fault->at = seat->at;
        memcpy(fault->seat, seat->code, sizeof fault->seat);
    }
}

/* ---- one event ---- */

/* Runs the event through pool_step, and adds a fault unless the verdict is the journal's.  `reason` is the journal's
 * code of refusal, or "" if the event was applied. */
static void step(struct pool_replay *replay, const struct pool_event *event, const char *reason)
{
    static const struct exam_policy no_settings; /* the pool uses no settings */
    memset(replay->effects, 0, sizeof *replay->effects);
    struct wf_verdict verdict =
        pool_step(&no_settings, replay->pool, event, replay->last, replay->after, replay->effects);
    bool matches_journal = verdict.step == WF_APPLIED ? reason[0] == '\0'
                           : verdict.step == WF_REFUSED
                               ? strcmp(pool_machine.reasons[verdict.reason].code, reason) == 0
                               : false;
    if (!matches_journal)
        (void)add_fault(replay, POOL_REPLAY_STEP);
    if (verdict.step != WF_APPLIED)
        return;
    struct pool *before = replay->pool;
    replay->pool = replay->after;
    replay->after = before;
    if (event->kind == POOL_EVENT_PLANNED)
        note_placements(replay);
    if (replay->effects->seeded)
        begin_period(replay);
}

static void take_event(struct pool_replay *replay, const struct pool_event *event,
                       const char *reason)
{
    if (event->kind == POOL_EVENT_PLANNED)
        recompute_plan(replay, event, wf_time_to_utc_date(replay->last));
    else if (event->kind == POOL_EVENT_NEEDS)
        check_reported_readers(replay, event);
    step(replay, event, reason);
}

void pool_replay_event(struct pool_replay *replay, const struct pool_event *event, wf_time now,
                       const char *reason)
{
    replay->lines++;
    replay->last = now;
    take_event(replay, event, reason);
}

/* ---- one line ---- */

static void begin_event(struct pool_replay *replay, const Endorse__V1__JournalLine *line,
                        uint32_t message)
{
    struct wf_event_meta *meta = &replay->event->meta;
    memset(replay->event, 0, sizeof *replay->event);
    meta->message = message;
    (void)g_strlcpy(meta->message_id, line->message_id, sizeof meta->message_id);
    (void)g_strlcpy(meta->actor, line->actor, sizeof meta->actor);
    meta->self = wf_address_make(WF_EXAM, "pool", EXAM_POOL);
    meta->happened = line->happened_ms;
    memcpy(meta->entropy, line->entropy.data, sizeof meta->entropy);
}

static const struct wf_handler *handler_of(const char *type)
{
    enum wf_message message = wf_message_find(type);
    for (size_t i = 0; i < exam_handler_count; i++)
        if (exam_handlers[i].message == message && exam_handlers[i].machine == &pool_machine)
            return &exam_handlers[i];
    return NULL;
}

/* Keeps day arithmetic within 32 bits. */
static bool is_in_time(wf_time time)
{
    return time >= 0 && time < 100000 * 366 * WF_DAY;
}

/* False: this release cannot read the line. */
static bool decode(struct pool_replay *replay, const Endorse__V1__JournalLine *line)
{
    struct wf_error error = {0};
    if (line->entropy.len != sizeof replay->event->meta.entropy || !is_in_time(line->time_ms))
        return false;
    if (strcmp(line->type, wf_message_row(WF_MESSAGE_TICK)->type) == 0) {
        begin_event(replay, line, WF_TICK);
        return true;
    }
    const struct wf_handler *handler = handler_of(line->type);
    if (!handler)
        return false;
    begin_event(replay, line, handler->message);
    if (line->from[0] && !wf_address_parse(line->from, &replay->event->meta.from))
        return false;
    const ProtobufCMessage *payload =
        wf_unpack(wf_message_row(handler->message)->descriptor,
                  (struct wf_bytes){line->payload.data, line->payload.len}, &replay->arena);
    return payload && handler->decode(NULL, payload, replay->event, &error) == 0;
}

/* Reports a break once, then continues the chain from this line's hash. */
static void check_chain(struct pool_replay *replay, struct wf_bytes bytes,
                        const Endorse__V1__JournalLine *line)
{
    bool follows = wf_journal_follows(bytes, line, replay->head);
    bool is_next = line->version == replay->lines + 1;
    replay->lines = line->version;
    replay->last = line->time_ms;
    if (follows && is_next)
        return;
    (void)add_fault(replay, POOL_REPLAY_CHAIN);
    if (line->chain.len == WF_CHAIN_SIZE)
        memcpy(replay->head, line->chain.data, WF_CHAIN_SIZE);
}

static void take_pool_line(struct pool_replay *replay, struct wf_bytes bytes,
                           const Endorse__V1__JournalLine *line)
{
    check_chain(replay, bytes, line);
    if (line->step == ENDORSE__V1__JOURNAL_STEP__JOURNAL_STEP_OPERATOR ||
        line->step == ENDORSE__V1__JOURNAL_STEP__JOURNAL_STEP_CHECKPOINT)
        return; /* The replay starts at the pool's first line, and trusts no checkpoint. */
    if (decode(replay, line))
        take_event(replay, replay->event, line->reason);
    else
        (void)add_fault(replay, POOL_REPLAY_UNREADABLE);
}

void pool_replay_line(struct pool_replay *replay, struct wf_bytes bytes)
{
    bool is_pool = wf_journal_may_be_of(bytes, pool_aggregate);
    if (!is_pool && !wf_journal_may_be_of(bytes, seat_aggregate))
        return;
    wf_arena_clear(&replay->arena);
    const Endorse__V1__JournalLine *line = wf_journal_decode(bytes, &replay->arena);
    if (is_pool && line) {
        take_pool_line(replay, bytes, line);
    } else if (is_pool) {
        replay->lines++;
        (void)add_fault(replay, POOL_REPLAY_UNREADABLE);
    } else if (line) {
        take_seat(replay, line);
    }
}
