/* intake.h - what all tiers of intake share: the policy, the keys, and the worker. */
#ifndef INTAKE_H
#define INTAKE_H

#include "intake_policy.h"
#include "wf_exam_form.h"
#include "wf_worker.h"

enum {
#define INTAKE_TIER(name) INTAKE_TIER_##name,
#include "intake_tiers.def"
#undef INTAKE_TIER
    INTAKE_TIERS
};

struct intake {
    struct intake_policy policy;
    struct wf_worker *worker;       /* borrowed */
    struct wf_materials *materials; /* owned: of all kinds */
    const char *exam_office;        /* borrowed: the sender of exam readers' emails */
    uint8_t person_key[32];         /* wraps the persons' keys */
    uint8_t essay_key[32];          /* wraps the papers' keys */
    uint8_t desk_key[32];           /* seals exams, and wraps the text keys that go to the desk */
    bool owns_door;                 /* this instance runs the door and other singleton work */
    wf_time page_asked_at;          /* monotonic: the workspace's last request */
    const struct intake_part *const *parts; /* one for each tier */
    /* Each tier's own state.  Its members are in the tier's private/ folder, which no other tier can include. */
    union {
        struct {
#define INTAKE_TIER(name) struct name##_tier *name;
#include "intake_tiers.def"
#undef INTAKE_TIER
        };
        void *tiers[INTAKE_TIERS];
    };
};

/* The steps of a struct wf_handler, and the answer of a struct wf_question. */
typedef int intake_seal_f(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                          struct wf_buffer *kept, struct wf_error *error);
typedef int intake_decode_f(void *service, const ProtobufCMessage *payload, void *event,
                            struct wf_error *error);
typedef int intake_answer_f(void *service, struct wf_worker *worker,
                            const ProtobufCMessage *payload, const char *id, const void *state,
                            struct wf_buffer *reply, struct wf_error *error);
/* Carries out what a plan gave to wf_plan_perform(). */
typedef void intake_job_f(struct intake *intake, const struct wf_address *aggregate,
                          const void *job);
struct wf_about;
/* Whom the free texts of an aggregate are about; see erasure_find_owner(). */
typedef int intake_owner_f(const struct intake *intake, const char *id, bool is_current,
                           struct wf_about *about, struct wf_error *error);

/* Submits an act from intake itself; `payload` may be NULL. False: the queue is full, so a deadline
 * must retry. */
bool intake_submit(const struct intake *intake, enum wf_message message, struct wf_address to,
                   const char *message_id, const ProtobufCMessage *payload);

/* An act for an aggregate that may belong to another instance.  Nothing waits for its answer or retries it. */
void intake_request(const struct intake *intake, enum wf_message message, const char *actor,
                    const char *to, const ProtobufCMessage *payload);
/* Reads an aggregate into a zeroed state, as it is stored: without the decisions of this turn. */
int intake_load(const struct intake *intake, const struct wf_machine *machine, const char *id,
                void *state, struct wf_error *error) WF_MUST_CHECK;
/* The `next_deadline` of a machine that waits for nothing. */
wf_time intake_no_deadline(const void *policy, const void *state);

#endif
