/* Answers an operator's replay, which decides journal lines again without storing anything.  For one aggregate, it
 * reports whether each line still comes out as recorded.  For all aggregates, it runs every line under both the rules
 * in force and proposed rules, and reports where the two differ.
 *
 * Only one replay runs at a time.  The asker repeats its question with a session ID, and each question does one bounded
 * slice, so that normal work goes on in between.  Partitions are taken in turn: first the old lines from the audit
 * copy, then those still in Redis.  wf_replay_step.c decides each line. */
#include "wf_replay.h"

#include "wf_trail.h"

#include <inttypes.h>
#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* ---- lines that have left the store, a page for each question ---- */

struct old_lines {
    struct wf_archived page;
    size_t at;    /* index of the page's next line */
    bool is_done; /* the remaining lines are in Redis */
};

static bool old_lines_need_page(const struct old_lines *old)
{
    return !old->is_done && old->at == old->page.count;
}

/* Suspends the question until endorse-audit sends the next page of old lines: those of one
 * aggregate, or of the whole partition if its kind is "". */
static void old_lines_ask(struct wf_worker *worker, const struct wf_ask_in *ask,
                          const struct old_lines *old, const struct wf_address *scope,
                          unsigned partition)
{
    Endorse__V1__LinesWanted wanted = ENDORSE__V1__LINES_WANTED__INIT;
    Endorse__V1__LinesPlace after = ENDORSE__V1__LINES_PLACE__INIT;
    char aggregate[WF_ADDRESS_MAX + 1] = "";
    if (scope->kind[0])
        (void)snprintf(aggregate, sizeof aggregate, "%s/%s", scope->kind, scope->id);
    wanted.partition = partition;
    wanted.aggregate = aggregate;
    wanted.until_ms = old->page.through_ms;
    wanted.until_n = old->page.through_n;
    after.aggregate = old->page.next.aggregate;
    after.line = old->page.next.line;
    wanted.after = after.line ? &after : NULL;
    wf_archive_suspend(worker, ask, &wanted, 0);
}

static int old_lines_take(struct old_lines *old, struct wf_archived *page, struct wf_error *error)
{
    if (page->is_away)
        return wf_fail(error, WF_AGAIN,
                       "endorse-audit, which has the older lines, does not answer: try again");
    if (old->page.through_ms) { /* as it was when the partition was begun */
        page->through_ms = old->page.through_ms;
        page->through_n = old->page.through_n;
    }
    wf_archived_clear(&old->page);
    *old = (struct old_lines){.page = *page};
    *page = (struct wf_archived){0};
    return 0;
}

/* ---- a replay ---- */

enum { IN_FORCE, PROPOSED }; /* the indexes of replay_case.ways */

enum {
    SLICE_STEPS = 64,       /* decisions of a slice: some milliseconds */
    SLICE_LINES = 1000,     /* lines scanned, most of them of other aggregates */
    PAGE_BYTES = 48 * 1024, /* of a frame's 128 KiB, before a last line that is large */
    MEMORY_MAX = 256 << 20, /* states of one partition */
    TICKS_MAX = 40,         /* deadlines in a row of one aggregate */
    SESSION_TEXT = 17,
    FOLDER_MAX = 1001
};
static const wf_time idle_until = 30 * WF_SECOND; /* then another replay may begin */
static const wf_time tick_lag = WF_HOUR; /* an unfired deadline this late shows an outage */

/* One aggregate in a replay. It has two states, called ways: one under the rules in force, and one under the
 * proposed rules. A replay of a single aggregate uses only the first, even if it has proposed rules. */
struct replay_case {
    struct wf_address self;
    const struct wf_machine *machine;
    struct wf_replayed ways[2];
    uint8_t head[WF_CHAIN_SIZE];
    struct wf_trail trail;
    /* the two ways have decided a line differently; only the first is reported */
    bool has_differed;
    bool has_diverged; /* under the rules in force, a line came out differently than recorded */
    bool lacks_lines;
    bool builds_on_earlier;  /* another build decided a line, and no checkpoint has come since */
    struct wf_buffer pieces; /* of a checkpoint */
};

struct wf_replay {
    char session[SESSION_TEXT];
    wf_time used; /* when its last slice ran; monotonic */
    void *rules;  /* the proposed rules; NULL: none */
    char association[WF_ID_MAX + 1];
    /* the one aggregate to replay; kind "": all of them, under two sets of rules */
    struct wf_address scope;
    unsigned partition;
    bool has_archive;
    bool has_gaps;        /* the audit copy is damaged somewhere */
    struct old_lines old; /* lines from the audit copy, which come before those in Redis */
    uint64_t ms, n;       /* the last line that was taken */
    bool is_read;         /* the partition's journal is at its end */
    GHashTable *cases;
    GPtrArray *order; /* owns the cases */
    guint ended;      /* how many cases end_case has finished */
    uint64_t lines, aggregates;
    size_t bytes; /* memory of this partition's states */
};

/* The part of a replay that answers one question. */
struct slice {
    struct wf_worker *worker;
    struct wf_replay *replay;
    Endorse__V1__ReplayPage page;
    size_t capacity, page_bytes;
    unsigned steps, seen;
    bool is_full, is_too_large;
};

/* ---- the session ---- */

static void free_case(gpointer pointer)
{
    struct replay_case *replayed = pointer;
    wf_fields_fini(&replayed->ways[IN_FORCE].fields);
    wf_fields_fini(&replayed->ways[PROPOSED].fields);
    wf_buffer_fini(&replayed->pieces);
    free(replayed);
}

static void begin_partition(struct wf_replay *replay, unsigned partition)
{
    g_hash_table_remove_all(replay->cases);
    g_ptr_array_set_size(replay->order, 0);
    replay->partition = partition;
    wf_archived_clear(&replay->old.page);
    replay->old = (struct old_lines){.is_done = !replay->has_archive};
    replay->ms = replay->n = 0;
    replay->is_read = false;
    replay->ended = 0;
    replay->bytes = 0;
}

void wf_replay_end(struct wf_worker *worker)
{
    struct wf_replay *replay = worker->replay;
    if (!replay)
        return;
    worker->replay = NULL;
    free(replay->rules);
    g_hash_table_destroy(replay->cases);
    (void)g_ptr_array_free(replay->order, TRUE);
    wf_archived_clear(&replay->old.page);
    free(replay);
}

static bool read_scope(struct wf_worker *worker, const Endorse__V1__Replay *wanted,
                       struct wf_replay *replay)
{
    bool is_one = wanted->kind[0] != '\0';
    if (strlen(wanted->association) > WF_ID_MAX || strlen(wanted->folder) >= FOLDER_MAX)
        return false;
    (void)snprintf(replay->association, sizeof replay->association, "%s", wanted->association);
    if (!is_one)
        return !wanted->id[0];
    if (!wf_id_is_valid(wanted->id) || !wf_work_machine(worker, wanted->kind))
        return false;
    replay->scope = wf_address_make(worker->domain->service, wanted->kind, wanted->id);
    return true;
}

static unsigned first_partition(const struct wf_worker *worker, const struct wf_replay *replay)
{
    return replay->scope.kind[0] ? wf_partition(replay->scope.id) : worker->instance;
}

static int begin(struct wf_worker *worker, const Endorse__V1__Replay *wanted,
                 struct wf_error *error)
{
    const struct wf_rules *rules = worker->domain->rules;
    if (worker->replay && worker->monotonic < worker->replay->used + idle_until)
        return wf_fail(error, WF_AGAIN, "another replay is under way: try again when it is done");
    wf_replay_end(worker);
    bool is_ruled = false;
    for (size_t i = 0; i < worker->domain->handler_count; i++)
        is_ruled |= worker->domain->handlers[i].machine->is_ruled;
    if (!rules || !is_ruled)
        return wf_fail(error, WF_INVALID, "this program decides by no rules");
    struct wf_replay *replay = calloc(1, sizeof *replay);
    WF_ASSERT(replay);
    replay->cases = g_hash_table_new(g_str_hash, g_str_equal);
    replay->order = g_ptr_array_new_with_free_func(free_case);
    replay->has_archive = wf_archive_is_there(worker);
    worker->replay = replay;
    uint64_t random = 0;
    worker->clock->entropy(worker->clock, &random, sizeof random);
    (void)snprintf(replay->session, sizeof replay->session, "%016" PRIx64, random);
    int result = 0;
    if (!read_scope(worker, wanted, replay))
        result = wf_fail(error, WF_INVALID, "kind and id name an aggregate of this program");
    else if (!wf_owns(worker, first_partition(worker, replay)))
        result = wf_fail(error, WF_NOT_FOUND, "another instance owns it");
    else if (wanted->folder[0] &&
             rules->open(worker->config, wanted->folder, &replay->rules, error))
        result = wf_fail(error, WF_INVALID, "%s", wf_pool_text(&worker->pool, error->text));
    else if (!wanted->folder[0] && !replay->scope.kind[0])
        result = wf_fail(error, WF_INVALID, "folder: which other rules to compare with");
    else
        result = wf_rules_amend(worker, replay->rules, error);
    if (result)
        wf_replay_end(worker);
    else
        begin_partition(replay, first_partition(worker, replay));
    return result;
}

/* ---- reporting ---- */

/* NULL if the bytes are empty or malformed. */
static Endorse__V1__Judgement *unpack_judgement(struct wf_bytes packed)
{
    return packed.length ? endorse__v1__judgement__unpack(NULL, packed.length, packed.data) : NULL;
}

/* Describes a result, such as "accepted", "refused: incomplete", or "nothing". A judgement's own
 * words are used if there is one. */
static const char *describe_result(struct wf_worker *worker, const struct wf_replay_result *result)
{
    Endorse__V1__Judgement *judgement = unpack_judgement(result->judgement);
    const char *text = "nothing";
    if (result->problem)
        text = wf_pool_format(&worker->pool, "cannot be decided: %s", result->problem);
    else if (result->step == WF_REFUSED)
        text = wf_pool_format(&worker->pool, "refused: %s", result->reason);
    else if (result->step == WF_APPLIED)
        text = wf_pool_text(&worker->pool,
                            judgement && judgement->result[0] ? judgement->result : "applied");
    if (judgement)
        endorse__v1__judgement__free_unpacked(judgement, NULL);
    return text;
}

static ProtobufCBinaryData copy_to_pool(struct wf_worker *worker, struct wf_bytes bytes)
{
    struct wf_bytes copy = wf_pool_copy(&worker->pool, bytes);
    return (ProtobufCBinaryData){.data = (uint8_t *)(uintptr_t)copy.data, .len = copy.length};
}

static Endorse__V1__ReplayedLine *add_row(struct slice *slice, const struct wf_address *self)
{
    struct wf_pool *pool = &slice->worker->pool;
    Endorse__V1__ReplayPage *page = &slice->page;
    if (page->n_told == slice->capacity) {
        size_t capacity = slice->capacity ? slice->capacity * 2 : 16;
        Endorse__V1__ReplayedLine **rows =
            wf_pool_take(pool, capacity * sizeof(Endorse__V1__ReplayedLine *));
        if (page->n_told)
            memcpy(rows, page->told, page->n_told * sizeof(Endorse__V1__ReplayedLine *));
        page->told = rows;
        slice->capacity = capacity;
    }
    Endorse__V1__ReplayedLine *row = wf_pool_take(pool, sizeof *row);
    endorse__v1__replayed_line__init(row);
    row->aggregate = wf_pool_format(pool, "%s/%s", self->kind, self->id);
    page->told[page->n_told++] = row;
    return row;
}

static void count_bytes(struct slice *slice, const Endorse__V1__ReplayedLine *row)
{
    slice->page_bytes += protobuf_c_message_get_packed_size(&row->base);
}

/* Reports missing journal lines. The asker then drops the aggregate's rows from that version on,
 * and does not trust later replayed decisions. */
static void report_gap(struct slice *slice, struct replay_case *replayed, struct wf_gap gap)
{
    if (!gap.count && !gap.untrusted)
        return;
    replayed->lacks_lines = true;
    Endorse__V1__ReplayedLine *row = add_row(slice, &replayed->self);
    row->version = gap.first;
    row->problem = "missing";
    count_bytes(slice, row);
}

/* Loads the case's aggregate as it is stored now; NULL on failure. */
static const struct wf_entity *load_stored(struct slice *slice, const struct replay_case *replayed)
{
    struct wf_entity *entity = NULL;
    bool is_unread = wf_batch_state(slice->worker, replayed->machine, replayed->self.id, &entity,
                                    &(struct wf_error){0});
    return is_unread && !entity->is_loaded ? NULL : entity;
}

/* ---- one aggregate: the journal against what is decided now ---- */

static bool is_same_judgement(struct wf_bytes one, struct wf_bytes other)
{
    return one.length == other.length &&
           (!one.length || memcmp(one.data, other.data, one.length) == 0);
}

static struct wf_replay_result recorded_result(const Endorse__V1__JournalLine *line)
{
    bool is_refused = line->step == ENDORSE__V1__JOURNAL_STEP__JOURNAL_STEP_REFUSED;
    return (struct wf_replay_result){
        .step = is_refused ? WF_REFUSED : WF_APPLIED,
        .reason = line->reason,
        .edition = line->edition,
        .judgement = {.data = line->judgement.data, .length = line->judgement.len}};
}

/* Decides a line again and compares the result.  `is_whole`: its chain hash is right. */
static void recheck_line(struct slice *slice, struct replay_case *replayed,
                         const Endorse__V1__JournalLine *line, bool is_whole)
{
    struct wf_worker *worker = slice->worker;
    struct wf_replay *replay = slice->replay;
    struct wf_replay_result was = recorded_result(line);
    struct wf_replay_result now;
    if (replay->rules)
        wf_rules_swap(worker, &replay->rules);
    wf_replay_line(worker, &replayed->self, line, &replayed->ways[IN_FORCE], &now);
    if (replay->rules)
        wf_rules_swap(worker, &replay->rules);
    Endorse__V1__ReplayedLine *row = add_row(slice, &replayed->self);
    row->version = line->version;
    row->time_ms = line->time_ms;
    row->type = wf_pool_text(&worker->pool, line->type);
    row->was = describe_result(worker, &was);
    row->now = describe_result(worker, &now);
    row->judgement_was = copy_to_pool(worker, was.judgement);
    row->judgement_now = copy_to_pool(worker, now.judgement);
    row->edition_was = wf_pool_text(&worker->pool, was.edition);
    row->edition_now = now.edition;
    row->rules_was = wf_pool_text(&worker->pool, line->rules);
    row->release_was = wf_pool_text(&worker->pool, line->release);
    row->is_earlier = strcmp(line->build, worker->build) != 0;
    row->builds_on_earlier = replayed->builds_on_earlier;
    replayed->builds_on_earlier |= row->is_earlier;
    row->agrees = is_whole && !now.problem && strcmp(row->was, row->now) == 0 &&
                  strcmp(row->edition_was, row->edition_now) == 0 &&
                  is_same_judgement(was.judgement, now.judgement);
    if (!row->agrees && replayed->ways[IN_FORCE].has_gap)
        row->now = "erased";
    if (!is_whole)
        row->problem = "chain";
    count_bytes(slice, row);
}

/* Resets the state to the newest checkpoint, so that the lines after it are decided again on the
 * state that they originally met. */
static void take_checkpoint(struct slice *slice, struct replay_case *replayed,
                            const Endorse__V1__JournalLine *line)
{
    const struct wf_entity *entity = load_stored(slice, replayed);
    if (entity &&
        wf_checkpoint_read(entity, line, &replayed->pieces, &replayed->ways[IN_FORCE].fields))
        replayed->builds_on_earlier = replayed->ways[IN_FORCE].has_gap = false;
}

/* ---- all aggregates: two sets of rules ---- */

/* Swaps in the rules of a way. A second call swaps them back. */
static void swap_rules_of_way(struct slice *slice, unsigned way)
{
    if (way == PROPOSED)
        wf_rules_swap(slice->worker, &slice->replay->rules);
}

/* Fires the case's deadlines that fall before `until`, under the rules of one way. */
static void tick_until(struct slice *slice, struct replay_case *replayed, unsigned way,
                       wf_time until)
{
    struct wf_replay_result result;
    for (unsigned i = 0; i < TICKS_MAX; i++) {
        struct wf_replayed *state = &replayed->ways[way];
        wf_time due = wf_replay_deadline(state);
        if (due > until)
            return;
        wf_replay_tick(slice->worker, &replayed->self, due, state, &result);
        slice->steps++;
        if (result.step != WF_APPLIED || result.problem)
            return;
    }
}

static bool is_tick(const Endorse__V1__JournalLine *line)
{
    return strcmp(line->type, wf_message_row(WF_MESSAGE_TICK)->type) == 0;
}

/* Returns the time up to which deadlines fire before a line of time `now`. If a deadline was over
 * an hour overdue by then, the service must have been down, so both ways stop just before it. */
static wf_time deadlines_ran_until(const struct replay_case *replayed, wf_time now)
{
    wf_time due = wf_replay_deadline(&replayed->ways[IN_FORCE]);
    return !replayed->has_diverged && due <= now - tick_lag ? due - 1 : now;
}

/* Decides a line under the rules of one way. Deadlines that are tick_lag or more older than the line fire first, but
 * none after `ticks_until`. A line that records a deadline is ignored if none is due in this way. */
static void step_way(struct slice *slice, struct replay_case *replayed, unsigned way,
                     const Endorse__V1__JournalLine *line, wf_time ticks_until,
                     struct wf_replay_result *result)
{
    struct wf_worker *worker = slice->worker;
    swap_rules_of_way(slice, way);
    tick_until(slice, replayed, way, MIN(ticks_until, line->time_ms - tick_lag));
    if (is_tick(line) && wf_replay_deadline(&replayed->ways[way]) > line->time_ms)
        *result = (struct wf_replay_result){.step = WF_IGNORED, .reason = "", .edition = ""};
    else
        wf_replay_line(worker, &replayed->self, line, &replayed->ways[way], result);
    swap_rules_of_way(slice, way);
    slice->steps++;
}

/* Whether the case belongs to the requested association; true if none was requested. */
static bool is_in_association(const struct slice *slice, struct replay_case *replayed,
                              const char *shown)
{
    const char *association = slice->replay->association;
    json_t *state = association[0] ? json_loads(shown, 0, NULL) : NULL;
    const char *own = json_string_value(json_object_get(state, "association"));
    size_t length = strlen(association);
    bool is_named =
        strncmp(replayed->self.id, association, length) == 0 && replayed->self.id[length] == '~';
    bool wanted = !association[0] || is_named || (own && strcmp(own, association) == 0);
    json_decref(state);
    return wanted;
}

static void compare_line(struct slice *slice, struct replay_case *replayed,
                         const Endorse__V1__JournalLine *line)
{
    struct wf_worker *worker = slice->worker;
    struct wf_replay_result results[2];
    wf_time ticks_until =
        is_tick(line) ? line->happened_ms - 1 : deadlines_ran_until(replayed, line->time_ms);
    for (unsigned way = 0; way < 2; way++)
        step_way(slice, replayed, way, line, ticks_until, &results[way]);
    replayed->has_diverged |=
        results[IN_FORCE].problem || results[IN_FORCE].step != recorded_result(line).step;
    const char *was = describe_result(worker, &results[IN_FORCE]);
    const char *now = describe_result(worker, &results[PROPOSED]);
    bool is_not_due = !results[IN_FORCE].is_due || !results[PROPOSED].is_due;
    if (replayed->has_differed || is_not_due || strcmp(was, now) == 0)
        return; /* a deadline that only moved is no different decision; the final state shows it */
    replayed->has_differed = true;
    if (!is_in_association(slice, replayed,
                           wf_replay_show(worker, replayed->machine, &replayed->ways[IN_FORCE])))
        return;
    Endorse__V1__ReplayedLine *row = add_row(slice, &replayed->self);
    row->version = line->version;
    row->time_ms = line->time_ms;
    row->type = wf_pool_text(&worker->pool, line->type);
    row->was = was;
    row->now = now;
    row->edition_was = results[IN_FORCE].edition;
    row->edition_now = results[PROPOSED].edition;
    row->judgement_was = copy_to_pool(worker, results[IN_FORCE].judgement);
    row->judgement_now = copy_to_pool(worker, results[PROPOSED].judgement);
    count_bytes(slice, row);
}

/* Names a case whose journal, under the rules in force, does not lead to what is stored.  One that has changed since
 * its last line was read, or whose lines are missing or erased, cannot be judged. */
static void report_if_diverged(struct slice *slice, struct replay_case *replayed)
{
    const struct wf_entity *entity = load_stored(slice, replayed);
    if (!entity || replayed->ways[IN_FORCE].has_gap || replayed->lacks_lines ||
        memcmp(entity->head, replayed->head, WF_CHAIN_SIZE) != 0)
        return;
    const struct wf_replayed real = {.fields = entity->fields};
    if (wf_replay_is_alike(slice->worker, replayed->machine, &real, &replayed->ways[IN_FORCE]) ||
        !is_in_association(slice, replayed,
                           wf_replay_show(slice->worker, replayed->machine, &real)))
        return;
    Endorse__V1__ReplayedLine *row = add_row(slice, &replayed->self);
    row->problem = "strayed";
    count_bytes(slice, row);
}

/* Brings both ways of a case up to the present, and reports if their final states differ. */
static void end_case(struct slice *slice, struct replay_case *replayed)
{
    struct wf_worker *worker = slice->worker;
    const char *shown[2];
    report_if_diverged(slice, replayed);
    wf_time ticks_until = deadlines_ran_until(replayed, worker->business);
    for (unsigned way = 0; way < 2; way++) {
        swap_rules_of_way(slice, way);
        tick_until(slice, replayed, way, ticks_until);
        shown[way] = wf_replay_show_charged(worker, replayed->machine, &replayed->ways[way]);
        swap_rules_of_way(slice, way);
    }
    slice->steps++;
    if (strcmp(shown[IN_FORCE], shown[PROPOSED]) == 0 ||
        !is_in_association(slice, replayed, shown[IN_FORCE]))
        return;
    Endorse__V1__ReplayedLine *row = add_row(slice, &replayed->self);
    row->was = shown[IN_FORCE];
    row->now = shown[PROPOSED];
    row->time_ms = worker->business;
    count_bytes(slice, row);
}

/* ---- reading ---- */

static struct replay_case *find_case(struct slice *slice, const char *aggregate)
{
    struct wf_replay *replay = slice->replay;
    char text[WF_ADDRESS_MAX + WF_SERVICE_MAX + 2];
    struct wf_address self;
    char *key = NULL;
    struct replay_case *found = g_hash_table_lookup(replay->cases, aggregate);
    if (found)
        return found;
    if ((size_t)snprintf(text, sizeof text, "%s/%s",
                         wf_service_name(slice->worker->domain->service),
                         aggregate) >= sizeof text ||
        !wf_address_parse(text, &self))
        return NULL;
    size_t length = strlen(aggregate) + 1;
    found = calloc(1, sizeof *found + length);
    WF_ASSERT(found);
    key = (char *)(found + 1);
    memcpy(key, aggregate, length);
    found->self = self;
    found->machine = wf_work_machine(slice->worker, self.kind);
    g_ptr_array_add(replay->order, found);
    (void)g_hash_table_insert(replay->cases, key, found);
    replay->aggregates += found->machine && (replay->scope.kind[0] || found->machine->is_ruled);
    return found;
}

static size_t memory_of(const struct replay_case *replayed)
{
    size_t bytes = sizeof *replayed;
    for (unsigned way = 0; way < 2; way++)
        bytes += replayed->ways[way].fields.memory.capacity +
                 replayed->ways[way].fields.capacity * sizeof(struct wf_field);
    return bytes;
}

static bool is_of_other_aggregate(const struct slice *slice, struct wf_bytes line)
{
    const struct wf_address *scope = &slice->replay->scope;
    char text[WF_ADDRESS_MAX + 1];
    if (!scope->kind[0])
        return false;
    (void)snprintf(text, sizeof text, "%s/%s", scope->kind, scope->id);
    return !wf_journal_is_of(line, text);
}

/* Checks a journal line against its aggregate's hash chain, reports any gap before it, and decides it again.
 * `is_unproved`: it comes from the audit copy, and no signed checkpoint covers it. */
static void replay_line(struct slice *slice, struct wf_bytes bytes, bool is_unproved)
{
    struct wf_worker *worker = slice->worker;
    struct wf_replay *replay = slice->replay;
    wf_arena_clear(&worker->frames);
    const Endorse__V1__JournalLine *line = wf_journal_decode(bytes, &worker->frames);
    struct replay_case *replayed = line ? find_case(slice, line->aggregate) : NULL;
    if (!replayed || !replayed->machine || (!replay->scope.kind[0] && !replayed->machine->is_ruled))
        return;
    if (is_unproved && line->version <= replayed->trail.sure)
        return;
    struct wf_gap gap = wf_trail_take(&replayed->trail, bytes, line, is_unproved);
    report_gap(slice, replayed, gap);
    if ((gap.count || gap.untrusted) && line->previous.len == WF_CHAIN_SIZE)
        /* So the gap does not fail this line too. */
        memcpy(replayed->head, line->previous.data, WF_CHAIN_SIZE);
    static const uint8_t beginning[WF_CHAIN_SIZE];
    if (line->previous.len == WF_CHAIN_SIZE &&
        memcmp(line->previous.data, beginning, WF_CHAIN_SIZE) == 0)
        memset(replayed->head, 0, sizeof replayed->head); /* a new aggregate with the same ID */
    bool is_whole = wf_journal_follows(bytes, line, replayed->head);
    if (!is_whole && line->chain.len == WF_CHAIN_SIZE)
        memcpy(replayed->head, line->chain.data,
               WF_CHAIN_SIZE); /* so later lines do not fail too */
    /* Only a replay of one aggregate starts over from a checkpoint. A comparison of rules needs every line,
     * since the other rules would have led to another checkpoint. */
    bool is_checkpoint = line->step == ENDORSE__V1__JOURNAL_STEP__JOURNAL_STEP_CHECKPOINT;
    if (is_checkpoint && replay->scope.kind[0])
        take_checkpoint(slice, replayed, line);
    if (is_checkpoint || line->step == ENDORSE__V1__JOURNAL_STEP__JOURNAL_STEP_OPERATOR)
        return;
    size_t before = memory_of(replayed);
    if (replay->scope.kind[0])
        recheck_line(slice, replayed, line, is_whole);
    else
        compare_line(slice, replayed, line);
    slice->steps++;
    replay->bytes += memory_of(replayed) - before;
}

/* Replays one line if it is wanted. False if the slice is full; the next slice starts with this
 * line. */
static bool scan_line(struct slice *slice, struct wf_bytes bytes, bool is_unproved)
{
    struct wf_replay *replay = slice->replay;
    slice->is_full = slice->steps >= SLICE_STEPS || slice->seen >= SLICE_LINES ||
                     slice->page_bytes >= PAGE_BYTES;
    slice->is_too_large = replay->bytes > MEMORY_MAX;
    if (slice->is_full || slice->is_too_large)
        return false;
    slice->seen++;
    replay->lines++;
    if (!is_of_other_aggregate(slice, bytes))
        replay_line(slice, bytes, is_unproved);
    return true;
}

static bool take_line(void *context, uint64_t ms, uint64_t n, struct wf_bytes bytes)
{
    struct slice *slice = context;
    struct wf_replay *replay = slice->replay;
    if (ms < replay->ms || (ms == replay->ms && n <= replay->n))
        return true; /* already taken, in the previous slice or from the audit copy */
    if (!scan_line(slice, bytes, false))
        return false;
    replay->ms = ms;
    replay->n = n;
    return true;
}

static void read_old(struct slice *slice)
{
    struct wf_replay *replay = slice->replay;
    struct old_lines *old = &replay->old;
    while (old->at < old->page.count &&
           scan_line(slice, wf_archived_line(&old->page, old->at), old->page.is_unproved[old->at]))
        old->at++;
    replay->has_gaps = replay->has_gaps || old->page.has_gaps;
    old->is_done = old->at == old->page.count && !old->page.has_next;
    replay->ms = old->page.through_ms; /* reading continues in Redis from here */
    replay->n = old->page.through_n;
}

/* Finds aggregates whose last journal lines are missing. It must run in the same turn that reached
 * the end of the journal, or a newer commit would look like a missing line. */
static int check_ends(struct slice *slice, struct wf_error *error)
{
    struct wf_replay *replay = slice->replay;
    if (replay->scope.kind[0])
        (void)find_case(slice, wf_pool_format(&slice->worker->pool, "%s/%s", replay->scope.kind,
                                              replay->scope.id));
    for (guint i = 0; i < replay->order->len; i++) {
        struct replay_case *replayed = g_ptr_array_index(replay->order, i);
        struct wf_entity *entity = NULL;
        struct wf_error cause = {0};
        /* A replay of all aggregates loads one only if the audit copy has gaps, or its trail has lines waiting. */
        if (!replayed->machine || !replayed->machine->is_ruled ||
            (!replay->scope.kind[0] && !replay->has_gaps && !replayed->trail.waiting))
            continue;
        if (wf_batch_state(slice->worker, replayed->machine, replayed->self.id, &entity, &cause) &&
            !entity->is_loaded)
            return wf_fail(error, cause.code, "%s", cause.text);
        report_gap(slice, replayed, wf_trail_end(&replayed->trail, entity));
    }
    return 0;
}

static void end_cases(struct slice *slice)
{
    struct wf_replay *replay = slice->replay;
    while (replay->ended < replay->order->len && slice->steps < SLICE_STEPS &&
           slice->page_bytes < PAGE_BYTES) {
        struct replay_case *replayed = g_ptr_array_index(replay->order, replay->ended++);
        if (replayed->machine && replayed->machine->is_ruled)
            end_case(slice, replayed);
    }
}

/* Moves on to the next partition. True if the replay is finished. */
static bool next_partition(const struct wf_worker *worker, struct wf_replay *replay)
{
    unsigned next = replay->partition + worker->instances;
    if (replay->scope.kind[0] || next >= WF_PARTITIONS)
        return true;
    begin_partition(replay, next);
    return false;
}

/* Works until the slice is full, a page of old lines is needed, or the replay is done. A partition has four stages,
 * one for each branch: the old lines, the lines in Redis, the cases' final states, and moving on. */
static int run_slice(struct slice *slice, bool *is_done, struct wf_error *error)
{
    struct wf_worker *worker = slice->worker;
    struct wf_replay *replay = slice->replay;
    *is_done = false;
    while (!*is_done && slice->steps < SLICE_STEPS && slice->seen < SLICE_LINES &&
           slice->page_bytes < PAGE_BYTES) {
        slice->seen++; /* an empty partition still costs a round trip */
        if (!replay->old.is_done) {
            read_old(slice);
            if (old_lines_need_page(&replay->old))
                return 0; /* the next question fetches the old lines */
        } else if (!replay->is_read) {
            slice->is_full = false;
            if (wf_store_journal(worker->store, replay->partition, replay->ms, take_line, slice,
                                 error))
                return -1;
            replay->is_read = !slice->is_full && !slice->is_too_large;
            if (replay->is_read && check_ends(slice, error))
                return -1;
        } else if (!replay->scope.kind[0] && replay->ended < replay->order->len) {
            end_cases(slice);
        } else {
            *is_done = next_partition(worker, replay);
            if (!*is_done && old_lines_need_page(&replay->old))
                return 0;
        }
        if (slice->is_too_large)
            return wf_fail(error, WF_LIMIT, "the states of partition %u do not fit in memory",
                           replay->partition);
    }
    return 0;
}

static int show_rows(struct slice *slice, struct wf_error *error)
{
    struct wf_worker *worker = slice->worker;
    for (size_t i = 0; i < slice->page.n_told; i++) {
        Endorse__V1__ReplayedLine *row = slice->page.told[i];
        struct wf_address self;
        WF_ASSERT(wf_address_parse(wf_pool_format(&worker->pool, "%s/%s",
                                                  wf_service_name(worker->domain->service),
                                                  row->aggregate),
                                   &self));
        if (wf_shown_judgement(worker, &self, &row->judgement_was, error) ||
            wf_shown_judgement(worker, &self, &row->judgement_now, error) ||
            wf_shown_json(worker, &self, &row->was, error) ||
            wf_shown_json(worker, &self, &row->now, error))
            return -1;
    }
    return 0;
}

/* A question is one of three: it resumes with a page from audit (ask->archived), begins a replay (it has no
 * session), or continues one. Returns 1 if it is suspended for the next page. */
int wf_replay_answer(struct wf_worker *worker, const struct wf_ask_in *ask, struct wf_buffer *reply,
                     struct wf_error *error)
{
    const Endorse__V1__Replay *wanted = (const Endorse__V1__Replay *)wf_unpack(
        &endorse__v1__replay__descriptor, ask->payload, &worker->frames);
    if (!wanted)
        return wf_fail(error, WF_INVALID, "the payload cannot be read");
    if (ask->archived && !worker->replay)
        return wf_fail(error, WF_NOT_FOUND, "that replay was given up: begin again");
    if (ask->archived) {
        if (old_lines_take(&worker->replay->old, ask->archived, error)) {
            wf_replay_end(worker);
            return -1;
        }
    } else if (!wanted->session[0]) {
        wf_log(WF_LOG_OPERATOR, "actor=%s type=%s", ask->actor, wf_message_row(ask->message)->type);
        if (begin(worker, wanted, error))
            return -1;
    } else if (!worker->replay || strcmp(worker->replay->session, wanted->session) != 0) {
        return wf_fail(error, WF_NOT_FOUND, "that replay is over, or was given up: begin again");
    }
    WF_ASSERT(worker->replay);
    if (!ask->archived && old_lines_need_page(&worker->replay->old)) {
        old_lines_ask(worker, ask, &worker->replay->old, &worker->replay->scope,
                      worker->replay->partition);
        return 1;
    }
    struct slice slice = {.worker = worker, .replay = worker->replay};
    bool is_done = false;
    endorse__v1__replay_page__init(&slice.page);
    worker->replay->used = worker->monotonic;
    if (run_slice(&slice, &is_done, error) || show_rows(&slice, error)) {
        wf_replay_end(worker);
        return -1;
    }
    const struct wf_replay *replay = worker->replay;
    /* Warns of gaps in general, because an aggregate that has lost all its lines has no row of its
     * own. */
    if (is_done && replay->has_gaps && !replay->scope.kind[0])
        add_row(&slice, &replay->scope)->problem = "gaps";
    slice.page.session = is_done ? "" : replay->session;
    slice.page.partitions = replay->scope.kind[0] ? 1 : WF_PARTITIONS / worker->instances;
    slice.page.partitions_done =
        is_done ? slice.page.partitions
                : (replay->scope.kind[0] ? 0 : replay->partition / worker->instances);
    slice.page.rules = worker->domain->rules->digest(worker->rules);
    slice.page.release = WF_VERSION;
    slice.page.lines = replay->lines;
    slice.page.aggregates = replay->aggregates;
    wf_pack(&slice.page.base, reply);
    if (is_done)
        wf_replay_end(worker);
    return 0;
}
