/* standing_roster.h - all standings in memory, by association, for the staff's lists.  SPEC 4.3. */
#ifndef STANDING_ROSTER_H
#define STANDING_ROSTER_H

#include "standing_summary.h"

#include <glib.h>

struct roster_import {
    char id[WF_ID_MAX + 1];
    wf_date on;
    bool is_unreleased;
};

struct roster_entry {
    char *person;
    struct wf_fields fields; /* as stored */
    struct standing_summary summary;
    wf_date summarized_on;
    GArray *milestones; /* struct standing_milestone */
    GArray *imports;    /* struct roster_import */
};

/* One association's part, valid during one answer. */
struct roster {
    struct standing_case at; /* of the standing that was opened last */
    struct wf_store *store;
    wf_time now;
    GHashTable *entries;       /* person -> struct roster_entry, each summarized as of today */
    enum wf_audience audience; /* of its rows */
};

/* WF_NOT_FOUND: the association has no policy. */
int roster_read(struct standing_service *service, struct wf_store *store, wf_time now,
                const char *association, struct roster *roster,
                struct wf_error *error) WF_MUST_CHECK;
/* Reads the person's standing into roster->at.  False: there is none. */
bool roster_open(const struct roster *roster, const char *person);
/* Reports each renewal and lapse of a year. */
typedef void roster_milestone_f(void *context, const char *person,
                                const struct standing_milestone *milestone);
int roster_milestones(const struct roster *roster, int32_t year, roster_milestone_f *each,
                      void *context, struct wf_error *error) WF_MUST_CHECK;

/* Adds to `imports`, by ID, what no standing shows: {at}, and of what was undone {on, undone, people: {ID: true}}. */
int roster_past_imports(const struct roster *roster, json_t *imports,
                        struct wf_error *error) WF_MUST_CHECK;

void roster_plan(struct wf_plan *plan, const struct standing_event *event,
                 const struct standing *before, const struct standing *after);
/* Frees all of it; the next question reads it anew. */
void roster_forget(struct standing_service *service);

/* standing_lists.c: the answers to RENEWALS_READ and RENEWAL_READ. */
int standing_lists_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                          const char *id, const void *state, struct wf_buffer *reply,
                          struct wf_error *error);
int standing_detail_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                           const char *id, const void *state, struct wf_buffer *reply,
                           struct wf_error *error);

#endif
