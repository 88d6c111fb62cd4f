/* wf_work.h - one thing to do to one aggregate: a message of a lane, an act, a deadline.  Lives for
 * the turn that takes it in hand; texts and bytes are borrowed from that turn's memory. */
#ifndef WF_WORK_H
#define WF_WORK_H

#include "wf_cache.h"
#include "wf_domain.h"
#include "wf_worker.h"

enum wf_work_source {
    WF_WORK_LANE, /* a message between programs */
    WF_WORK_ACT,  /* somebody waits for the answer, or our own job's result */
    WF_WORK_TICK  /* a deadline */
};

/* Who is told how it ended. */
enum wf_reply_to {
    WF_REPLY_TO_NOBODY,
    WF_REPLY_TO_PEER_ACK,   /* AckBatch to `peer`, naming `tag` */
    WF_REPLY_TO_LOCAL_LANE, /* our own outbox, slot `tag` */
    WF_REPLY_TO_PEER_REPLY, /* Reply to `peer`, naming `tag` */
    WF_REPLY_TO_CALLER      /* done(context, ...) of wf_worker_submit */
};

/* How a work ended. It is WF_END_OPEN until it is settled. */
enum wf_end {
    WF_END_OPEN = 0,
    WF_END_APPLIED,
    WF_END_IGNORED,
    WF_END_REFUSED,
    WF_END_PARKED,
    WF_END_DUPLICATE,
    WF_END_CONFLICT,
    WF_END_GAP,
    WF_END_INVALID,
    WF_END_NOT_FOUND,
    WF_END_DENIED,
    WF_END_BUSY, /* nothing was written; retry_after_ms says when to come again */
    WF_END_COUNT
};

struct wf_act_slot;

struct wf_work {
    enum wf_work_source source;
    const struct wf_handler *handler; /* NULL: a tick, or a stray that nobody handles */
    const struct wf_machine *machine; /* NULL: a stray */
    struct wf_address self;

    struct wf_address from; /* lane; kind "" otherwise */
    const char *from_text;
    uint64_t incarnation, sequence;

    const char *actor, *key; /* act; "" otherwise */
    const char *after_key;   /* of the portal's event that it must follow; NULL or "": none */
    const char *type;
    const char *message_id, *causation, *correlation, *traceparent;
    const char *origin; /* of a lane's message; NULL or "": it brought none */
    bool follows_exam;  /* as the envelope of a lane's message says */
    wf_time happened;
    struct wf_bytes payload;
    struct wf_bytes aside; /* what domain.aside took out of it */
    bool is_kept;          /* the payload is sealed already (a parked message) */
    bool is_from_parked;   /* retried by an operator: steps although the aggregate is parked */
    bool is_last_parked;   /* nothing is behind it in the list */
    bool
        is_unlisted_letter; /* a dead letter that is in no parked list, so only the letter is removed */
    bool is_dry;            /* wf_dry_run.c */
    bool is_upgrade;        /* wf_checkpoint_sweep.c: no message, only a checkpoint */
    const char *stray;      /* why nobody handles it; NULL: somebody does */

    enum wf_operator {
        WF_OPERATOR_NONE = 0,
        WF_OPERATOR_NOTES,
        WF_OPERATOR_DISCARDS
    } operator_act; /* no machine steps; DISCARDS also takes the first parked one away */
    const struct wf_fields *fields; /* that an operator puts in place of the stored ones, or NULL */
    struct wf_index *indexes;       /* of an operator's act */
    size_t index_count;
    struct wf_bytes restored; /* the dead letter that an operator brings back, or empty */
    const char *dead_id;
    bool
        is_open_discard; /* DISCARDS: the letter is neither confidential nor an email's, so history may tell of it */
    const char *dead_act; /* DISCARDS: wf_work_act_key() of the act that is given up, or NULL */
    wf_time dead_since;   /* of the dead letter that is retried; 0: it has none yet */

    enum wf_reply_to reply_to;
    struct wf_peer peer;
    uint64_t tag;
    wf_act_done_f *done;
    void *context;
    struct wf_act_slot *slot; /* WF_REPLY_TO_CALLER and our own acts */

    /* the rest is filled in as the work is decided */
    struct wf_entity *entity;
    struct wf_undo undo; /* for its event and its journal line */
    bool is_undo_unsure; /* a wait is due, and it is not known yet whether it is held up */
    struct wf_plan *plan;
    struct wf_commit *commit; /* NULL: nothing to write */
    uint8_t fingerprint[32];
    struct wf_bytes kept; /* what may be journalled, if the handler sealed it; else no data */
    enum wf_end intent;   /* how it ends if its commit succeeds */
    enum wf_end end;
    bool is_written;   /* its commit is on disk */
    wf_time due_after; /* tick: what the deadline is now */
    const char *reason, *text;
    const char *receipt;
    struct wf_bytes result; /* packed EventResult, or empty */
    const char *park_cause; /* the store said that its commit never fits */
    uint32_t retry_after_ms;
    bool has_slot, has_waited; /* in the order of a portal's events: wf_order.c */
    unsigned breaks;           /* entity->breaks at the time when it was admitted */
};

/* All of its texts are empty. */
extern const struct wf_work wf_work_blank;

/* "<actor>:<kind>/<id>:<key>", under which an act's answer and its later result are stored. */
enum { WF_ACT_KEY = 256 };
void wf_work_act_key(const char *actor, const struct wf_address *to, const char *key,
                     char text[static WF_ACT_KEY]);

#endif
