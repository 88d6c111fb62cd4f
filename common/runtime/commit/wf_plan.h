/* wf_plan.h - collects the messages, index changes, and jobs that follow from one decision. */
#ifndef WF_PLAN_H
#define WF_PLAN_H

#include "wf_pool.h"
#include "wf_work.h"

/* A message that is to go into the outbox. */
struct wf_plan_send {
    const char *type;
    struct wf_address to;
    char to_text[WF_ADDRESS_MAX + 1];
    uint64_t sequence;
    struct wf_entry entry;
    struct wf_bytes envelope;
};
struct wf_plan_job {
    struct wf_bytes bytes;
    struct wf_plan_job *next;
};

struct wf_plan {
    struct wf_pool *pool;
    const struct wf_work *work;
    struct wf_entity *entity;
    const char *from_text; /* address of the aggregate itself */
    wf_time now;
    uint64_t version, incarnation;
    uint64_t restored_ms; /* the time of the last restore, from the settings */

    struct wf_plan_send *sends;
    size_t send_count, send_capacity;
    struct wf_index *indexes;
    size_t index_count, index_capacity;
    struct wf_plan_job *first_job, **last_job;
    uint64_t recount; /* bit per condition whose count this commit changes */
    const char *edition;
    struct wf_bytes judgement;
    struct wf_bytes result; /* of the act in hand */
    struct wf_index *ends;  /* later results of earlier acts */
    size_t end_count, end_capacity;
    struct wf_pending pending;
    bool is_one_done, skips_work, is_ending, is_erasing;
};

struct wf_plan *wf_plan_begin(struct wf_pool *pool, const struct wf_work *work,
                              struct wf_entity *entity, wf_time now);
/* The index row that stores a result which came later than the act's answer. */
struct wf_index wf_plan_later_result(struct wf_pool *pool, const char *act_key,
                                     const ProtobufCMessage *result);
/* True for aggregates that get only one message per lane, so that senders keep no counter. */
bool wf_plan_is_one_shot(enum wf_service service, const char *kind);
/* Names an outbox entry by its lane and sequence. See proto/SPEC.md, "Lanes and the relay". */
struct wf_entry wf_plan_entry(const char *from, const char *to, uint64_t incarnation,
                              uint64_t sequence);
enum { WF_ENTRY_TEXT = 33 };
void wf_plan_entry_text(struct wf_entry entry, char text[static WF_ENTRY_TEXT]);

#endif
