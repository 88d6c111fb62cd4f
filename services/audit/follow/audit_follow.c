/* Copies new journal lines from Redis to the audit copy.  A cycle takes the services one after another, and each call
 * of audit_follow_step is one "round": a single read of the service's streams, one for each partition, from their last
 * copied entries.  Streams that filled their page are asked again in the next round.  Each stream's length is also
 * compared with what was copied, and lines that were removed or inserted raise an alarm.
 * See SPEC.md, "Following the journals". */
#include "audit_follow.h"

enum {
    FIRST_PAGE = 32, /* entries of a stream in the first round of a cycle: most have none */
    LONG_PAGE = 256, /* entries in later rounds, for streams that have more */
    RESTS_MAX = 6, /* skipped cycles; an administrator can edit a stream and not move the marker */
    ROUNDS_MAX = 400 /* per service and cycle; the rest waits for the next cycle */
};

const enum wf_service audit_services[] = {WF_INTAKE,  WF_REFERENCE, WF_EXAM, WF_DESK,
                                          WF_RENEWAL, WF_COURIER,   WF_ANY};

/* Collects the answers of one round. */
struct round {
    struct audit_follow *follow;
    struct audit_writer *writer;
    wf_time now;
    uint64_t lines;
    size_t again_count; /* asks that go into the next round are moved to the front */
    struct {
        struct audit_alarm alarm; /* its entry is the last one that was copied before */
        bool is_settled;          /* not an alarm: the size of a cut is now known */
    } found[WF_PARTITIONS];
    size_t found_count;
    bool has_failed;
    struct wf_error error;
};

static unsigned stream_of(const struct wf_journals_ask *ask)
{
    return (unsigned)ask->service * WF_PARTITIONS + ask->partition;
}

static void add_finding(struct round *round, const struct wf_journals_ask *ask,
                        enum audit_alarm_kind kind, int64_t missing)
{
    round->found[round->found_count].is_settled = false;
    round->found[round->found_count++].alarm = (struct audit_alarm){
        .kind = kind, .stream = stream_of(ask), .ms = ask->ms, .n = ask->n, .missing = missing};
}

/* Whether this check resolves a cut's `doubtful` count. A stream that lacked lines before its cut
 * may be up to that many lines longer than expected. See SPEC.md, "What leaves Redis". */
static bool settles(const struct audit_stream *row, const struct audit_verdict *verdict)
{
    return row->cut.doubtful && (verdict->finding == AUDIT_AS_COPIED ||
                                 (verdict->finding == AUDIT_LONGER &&
                                  row->missing - verdict->missing <= row->cut.doubtful));
}

/* Compares the stream's length in Redis with what was copied, and notes any finding.  If the answer filled its page,
 * the stream is asked again in the next round, unless this check settles a cut. */
static void compare_length(struct round *round, const struct wf_journals_ask *ask, uint64_t length,
                           bool is_full)
{
    unsigned stream = stream_of(ask);
    const struct audit_stream *row = &audit_writer_state(round->writer)->streams[stream];
    struct audit_facts facts = {.copied = row->count,
                                .missing = row->missing,
                                .length = length,
                                .is_full = is_full,
                                .surplus = round->follow->streams[stream].surplus,
                                .looks = round->follow->streams[stream].looks};
    struct audit_verdict verdict = audit_core_compare(&facts);
    round->follow->streams[stream].surplus = verdict.surplus;
    round->follow->streams[stream].looks = verdict.looks;
    if (verdict.finding != AUDIT_AS_COPIED)
        round->follow->mark = 0;
    if (settles(row, &verdict)) {
        add_finding(round, ask, AUDIT_ALARM_LONGER, verdict.missing);
        round->found[round->found_count - 1].is_settled = true;
        return;
    }
    if (verdict.finding == AUDIT_SHORTER)
        add_finding(round, ask, AUDIT_ALARM_SHORTER, verdict.missing);
    else if (verdict.finding == AUDIT_VANISHED)
        add_finding(round, ask, AUDIT_ALARM_VANISHED, verdict.missing);
    else if (verdict.finding == AUDIT_LONGER)
        add_finding(round, ask, AUDIT_ALARM_LONGER, verdict.missing);
    if (is_full)
        round->follow->asks[round->again_count++] =
            (struct wf_journals_ask){.service = ask->service,
                                     .partition = ask->partition,
                                     .ms = row->last_ms,
                                     .n = row->last_n,
                                     .max = LONG_PAGE};
}

static void take_answer(void *context, size_t index, uint64_t length,
                        const struct wf_journals_entry *entries, size_t count)
{
    struct round *round = context;
    const struct wf_journals_ask ask = round->follow->asks[index];
    enum audit_fit fit;
    for (size_t i = 0; i < count && !round->has_failed; i++) {
        round->has_failed =
            audit_writer_line(round->writer, round->now, stream_of(&ask), entries[i].ms,
                              entries[i].n, entries[i].line, &fit, &round->error) != 0;
        round->lines++;
    }
    if (!round->has_failed)
        compare_length(round, &ask, length, count == ask.max);
}

/* ---- recording what was found ---- */

static void note_presence(void *context, size_t index, uint64_t length,
                          const struct wf_journals_entry *entries, size_t count)
{
    bool *is_there = context;
    (void)index;
    (void)length;
    (void)entries;
    *is_there = count > 0;
}

/* Writes a finding to the copy: a corrected cut if it is_settled, and otherwise an alarm.  SHORTER becomes
 * LAST_MISSING if the newest copied entry is gone too. */
static int record_finding(struct round *round, size_t index, struct wf_journals *journals,
                          bool *is_disk, struct wf_error *error)
{
    struct audit_alarm alarm = round->found[index].alarm;
    if (round->found[index].is_settled) {
        struct audit_cut cut = audit_writer_state(round->writer)->streams[alarm.stream].cut;
        cut.missing = alarm.missing;
        cut.doubtful = 0;
        *is_disk = audit_writer_cut(round->writer, round->now, &cut, error) != 0;
        return *is_disk ? -1 : 0;
    }
    if (alarm.kind == AUDIT_ALARM_SHORTER) {
        bool is_there = false;
        struct wf_journals_ask ask = {.service = (enum wf_service)(alarm.stream / WF_PARTITIONS),
                                      .partition = alarm.stream % WF_PARTITIONS,
                                      .ms = alarm.ms,
                                      .n = alarm.n,
                                      .max = 1,
                                      .is_exact = true};
        if (wf_journals_read(journals, &ask, 1, note_presence, &is_there, error))
            return -1;
        if (!is_there)
            alarm.kind = AUDIT_ALARM_LAST_MISSING;
    }
    *is_disk = audit_writer_alarm(round->writer, round->now, &alarm, error) != 0;
    return *is_disk ? -1 : 0;
}

/* ---- the cycle ---- */

static void ask_all(struct audit_follow *follow, const struct audit_state *state)
{
    for (unsigned p = 0; p < WF_PARTITIONS; p++) {
        enum wf_service service = audit_services[follow->service];
        const struct audit_stream *row = &state->streams[(unsigned)service * WF_PARTITIONS + p];
        follow->asks[p] = (struct wf_journals_ask){.service = service,
                                                   .partition = p,
                                                   .ms = row->last_ms,
                                                   .n = row->last_n,
                                                   .max = FIRST_PAGE};
    }
    follow->ask_count = WF_PARTITIONS;
    follow->rounds = 0;
}

static int run_round(struct round *round, struct wf_journals *journals, bool *is_disk,
                     struct wf_error *error)
{
    struct audit_follow *follow = round->follow;
    int status =
        wf_journals_read(journals, follow->asks, follow->ask_count, take_answer, round, error);
    if (round->has_failed) {
        *is_disk = true;
        *error = round->error;
        return -1;
    }
    for (size_t i = 0; i < round->found_count && !status; i++)
        status = record_finding(round, i, journals, is_disk, error);
    return status;
}

/* Whether to skip this cycle because Redis is unchanged. The change marker is read before the
 * streams, so a write during a cycle causes another cycle. */
static bool skips_cycle(struct audit_follow *follow, struct wf_journals *journals)
{
    uint64_t mark = wf_journals_mark(journals);
    bool is_same = mark && mark == follow->mark && follow->rests < RESTS_MAX;
    follow->rests = is_same ? follow->rests + 1 : 0;
    follow->mark = mark;
    return is_same;
}

int audit_follow_step(struct audit_follow *follow, struct audit_writer *writer,
                      struct wf_journals *journals, wf_time now, struct audit_step *step,
                      bool *is_disk, struct wf_error *error)
{
    struct round round = {.follow = follow, .writer = writer, .now = now};
    *step = (struct audit_step){.rounds = 1};
    *is_disk = false;
    step->is_done = !follow->service && !follow->ask_count && skips_cycle(follow, journals);
    if (step->is_done)
        return 0;
    if (!follow->ask_count)
        ask_all(follow, audit_writer_state(writer));
    int status = run_round(&round, journals, is_disk, error);
    step->lines = round.lines;
    /* No asks are left for this service after a failure, after ROUNDS_MAX rounds, or when no page was full. */
    follow->ask_count = status || ++follow->rounds >= ROUNDS_MAX ? 0 : round.again_count;
    if (status) {
        follow->service = 0;
        follow->mark = 0;
        return -1;
    }
    if (follow->ask_count || audit_services[++follow->service] != WF_ANY)
        return 0;
    follow->service = 0;
    step->is_done = true;
    return 0;
}
