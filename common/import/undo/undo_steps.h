/* undo_steps.h - the acts that take back what an import did, and the records that they are grouped in. */
#ifndef UNDO_STEPS_H
#define UNDO_STEPS_H

#include "wf_bulk.h"

#include <glib.h>

/* One act, such as the withdrawal of a payment. */
struct undo_step {
    enum wf_message message;
    GBytes *payload;
    char *tolerates; /* a refusal code that counts as success, or "" */
    /* What it takes back, as import_share() calls it, or "".  For an endorsement, it is the ID of its import. */
    char what[WF_ID_MAX + 1];
    bool removes_person;
};

/* Owns the steps of a plan.  It has each step once, so two steps are equal if their pointers are. */
struct undo_step_pool {
    GHashTable *steps;
};
struct undo_step_pool undo_step_pool_new(void);
void undo_step_pool_free(struct undo_step_pool *pool);

const struct undo_step *undo_step_make(struct undo_step_pool *pool, enum wf_message message,
                                       const ProtobufCMessage *payload);
/* The step that lets renewal begin to email a person whom this import brought. */
const struct undo_step *undo_step_release(struct undo_step_pool *pool, const char *association,
                                          const char *import);
/* A new list with the steps of a stored row: its member "undo", as intake gives it. */
GPtrArray *undo_steps_read(struct undo_step_pool *pool, const json_t *row);
/* These two return NULL if the list has no such step. */
const struct undo_step *undo_steps_first(const GPtrArray *steps);
const struct undo_step *undo_steps_find(const GPtrArray *steps, enum wf_message message);
/* Whether the step, which may be NULL, goes to an application and not to a person. */
bool undo_step_is_for_application(const struct undo_step *step);
/* The result borrows from the step. */
struct wf_bulk_step undo_step_for_bulk(const struct undo_step *step, Endorse__V1__BulkWhen when);

/* What an import that began at `since` has brought to one person or application. */
struct undo_record {
    char *id;
    wf_time since;
    bool is_application;
    bool is_endorsed;  /* the import brought an endorsement; no step is stored for that */
    bool is_withdrawn; /* an earlier Undo withdrew that, and was refused a later step */
    GPtrArray *steps;
};

struct undo_records {
    GPtrArray *list; /* in the order in which they were added */
    GHashTable *by_key;
};
struct undo_records undo_records_new(void);
void undo_records_free(struct undo_records *records);
/* Finds or creates the record for this ID and `since`, and adds the steps that it lacks.  `steps` may be NULL. */
struct undo_record *undo_records_add(struct undo_records *records, const char *id, wf_time since,
                                     const GPtrArray *steps);

#endif
