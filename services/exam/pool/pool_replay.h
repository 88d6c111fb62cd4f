/* pool_replay.h - the auditor's replay: steps each line of the pool's journal and recomputes each
 * plan from the state and seed before it.  Needs no running program and no secret.
 * See SPEC.md, "The auditor's replay". */
#ifndef POOL_REPLAY_H
#define POOL_REPLAY_H

#include "pool_core.h"

#include "wf_bytes.h"

/* Symbol, code, and the words that follow "line 7: ". */
#define POOL_REPLAY_FAULTS(X)                                                                      \
    X(CHAIN, "chain", "it was changed, or a line before it was changed, taken out or moved")       \
    X(UNREADABLE, "unreadable", "this release cannot read it")                                     \
    X(STEP, "step", "the rules give a different outcome")                                          \
    X(READER, "reader", "the seed gives another reader")                                           \
    X(ORDER, "order", "the seed gives its rows in another order or number")                        \
    X(LACK, "lack", "the seed does not find the same papers without a reader")                     \
    X(CERTIFICATE, "certificate", "the figures for the shortage of readers differ")                \
    X(UNPLANNED, "unplanned", "a reader holds a place that no plan gave")                          \
    X(SEAT, "seat", "a seat was opened for a reader to whom no plan gave the paper")
enum pool_replay_kind {
#define WF_X(symbol, name, sentence) POOL_REPLAY_##symbol,
    POOL_REPLAY_FAULTS(WF_X)
#undef WF_X
        POOL_REPLAY_KIND_COUNT
};
const char *pool_replay_name(enum pool_replay_kind kind);
const char *pool_replay_sentence(enum pool_replay_kind kind);

struct pool_replay_fault {
    enum pool_replay_kind kind;
    uint64_t line; /* in the pool's journal, from 1; 0: in the seat's own journal */
    wf_time at;
    /* For POOL_REPLAY_READER and the kinds after it: */
    char handle[EXAM_ID_MAX + 1];
    int32_t place;                  /* 0: about the paper */
    char recorded[EXAM_ID_MAX + 1]; /* reader in the journal; empty: no one */
    char makes[EXAM_ID_MAX + 1];    /* reader by the seed; empty: no one */
    char seat[EXAM_CODE + 1];       /* of SEAT */
};

/* The period of one seed.  The first has no seed if plans were made before any reader enrolled. */
struct pool_replay_period {
    bool is_seeded;
    uint8_t seed[POOL_SEED], sha256[POOL_SEED];
    wf_time since, until; /* until is WF_NEVER while the seed is in use and secret */
    uint64_t plans, nights;
    uint64_t readings; /* places that its plans gave */
    uint64_t lacks;
    uint64_t stale;  /* plans that were dropped as out of date */
    uint64_t unlike; /* plans that came out differently in the replay */
};

struct pool_replay_report {
    uint64_t lines;
    uint64_t seats; /* opened, and compared; without calibrations, which count in no result */
    uint64_t ahead; /* of these: newer than the pool's last line, so their plan may still come */
    wf_time last;   /* of the last line */
    const struct pool_replay_period *periods;
    size_t period_count;
    const struct pool_replay_fault *faults;
    size_t fault_count;
};

struct pool_replay;
struct pool_replay *pool_replay_open(void);
void pool_replay_close(struct pool_replay **replay);
/* Takes the next stored line of an exam journal.  The pool's lines must come in order, seats' lines
 * can come at any point, and others are skipped. */
void pool_replay_line(struct pool_replay *replay, struct wf_bytes line);
/* Like pool_replay_line, for a decoded event.  `reason` is the code of its refusal, or "". */
void pool_replay_event(struct pool_replay *replay, const struct pool_event *event, wf_time now,
                       const char *reason);
/* Compares the seats with the plans.  Call it once, after the last line and before the report. */
void pool_replay_finish(struct pool_replay *replay);
/* Valid until the next line. */
struct pool_replay_report pool_replay_report(const struct pool_replay *replay);

#endif
