/* witness.h - records all that follows from the steps of a core's test, and compares it with codec/steps/<test>.txt.
 *
 * A test of a core asserts what its case is about.  If it also links <program>_witness, the linker puts the witness
 * between the test and the core.  For each step, the witness stores the state, makes the plan, and asks for the views.
 * witness.c says how to read the file. */
#ifndef WITNESS_H
#define WITNESS_H

#include "wf_domain.h"

#include <jansson.h>

struct witnessed {
    const struct wf_machine *machine;
    /* What the plan gets as its service.  NULL: no plan is made. */
    void *(*service)(const void *policy);
    /* Shows a state beyond what the machine itself offers; or NULL. */
    void (*views)(const void *policy, const void *state, wf_time now);
};

typedef struct wf_verdict witness_step_f(const void *policy, const void *before, const void *event,
                                         wf_time now, void *after, void *effects);
struct wf_verdict witness_step(struct witnessed of, witness_step_f *step, const void *policy,
                               const void *before, const void *event, wf_time now, void *after,
                               void *effects);
/* CMakeLists.txt finds these lines, and has the linker wrap each <core>_step. */
#define WITNESS(core, service, views)                                                              \
    witness_step_f __real_##core##_step, __wrap_##core##_step;                                     \
    struct wf_verdict __wrap_##core##_step(const void *policy, const void *before,                 \
                                           const void *event, wf_time now, void *after,            \
                                           void *effects)                                          \
    {                                                                                              \
        return witness_step((struct witnessed){&core##_machine, service, views},                   \
                            __real_##core##_step, policy, before, event, now, after, effects);     \
    }                                                                                              \
    static_assert(true, "a semicolon follows")

/* Each program's witness has this.  It runs once, before the tests fork. */
enum wf_service witness_open(void);

/* ---- witness_file.c ---- */

extern bool witness_is_on;
extern enum wf_service witness_program;
/* Whether no process of this test has met the text before. */
bool witness_is_new(struct wf_bytes text);
/* Begins a step.  Its title is written only if something follows. */
void witness_begin(const char *title);
bool witness_has_written(void);
/* These take the value.  The first writes each object that is new as a whole, the second each new member. */
void witness_result(const char *topic, json_t *value);
void witness_view(const char *topic, json_t *value);

#endif
