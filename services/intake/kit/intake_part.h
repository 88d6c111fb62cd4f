/* intake_part.h - what each tier declares.  Any member may be left out, and each list ends with {0}. */
#ifndef INTAKE_PART_H
#define INTAKE_PART_H

#include "intake.h"

struct person_state;

/* The row with `decode` declares the machine.  A higher tier may have another row, for what the machine's own
 * tier cannot do. */
struct intake_machine {
    const struct wf_machine *machine;
    intake_decode_f *decode;
    intake_seal_f *
        operator_seal; /* of each of its acts that endorsectl can send, unless a handler names another */
    intake_job_f *perform;
    size_t job_size; /* 0: it varies */
    intake_owner_f *find_owner;
    void (*show)(const void *state, struct wf_buffer *json); /* as in struct wf_machine */
};

enum { INTAKE_STEPS = 4 };
typedef wf_time intake_turn_f(struct intake *intake, wf_time now); /* as wf_domain.turn */

struct intake_part {
    const struct intake_machine *machines;
    /* Each message that messages.def sends to a machine gets a handler, unless it is a question.  Only one that has a
     * `seal`, and perhaps a `decode` of its own, needs a row. */
    const struct wf_handler *handlers;
    const struct wf_question *questions;
    void (*guard)(struct wf_handler *handler); /* may wrap the seal step of any tier's handler */
    void (*meet_person)(struct intake *intake,
                        const struct person_state *person); /* the directory has read them */
    size_t state_size; /* of its struct <tier>_tier, which begins zeroed and is wiped at the end */
    /* Tiers open, start, and take turns from the bottom up.  They close from the top down, also if `open` failed. */
    int (*open)(struct intake *intake, const struct wf_config *config, struct wf_error *error);
    int (*start)(struct intake *intake, const struct wf_config *config, struct wf_error *error);
    intake_turn_f *turns[INTAKE_STEPS];
    intake_turn_f *door_turns[INTAKE_STEPS]; /* only in the instance that holds the door */
    void (*closes[INTAKE_STEPS])(struct intake *intake);
};

/* ---- how a tier reaches those above it ---- */

intake_owner_f *intake_owner_finder(const struct intake *intake, const char *kind); /* or NULL */
void intake_meet_person(struct intake *intake, const struct person_state *person);

/* ---- the program, made of the parts ---- */

/* Sets its handlers and questions. */
void intake_declare(const struct intake_part *const *parts, struct wf_domain *domain);
/* Gives each tier its state. */
void intake_add_tiers(struct intake *intake, const struct intake_part *const *parts);
int intake_open(struct intake *intake, struct wf_error *error) WF_MUST_CHECK;
/* Reads the files beside the policies: all take effect, or none. */
int intake_read_texts(struct intake *intake, struct wf_error *error) WF_MUST_CHECK;
/* For struct wf_domain. */
int intake_start(void *service, struct wf_worker *worker, struct wf_error *error);
void intake_perform(void *service, struct wf_worker *worker, const struct wf_address *aggregate,
                    const void *job, size_t size);
wf_time intake_turn(void *service, struct wf_worker *worker, wf_time now);
void intake_close(void **service);

#endif
