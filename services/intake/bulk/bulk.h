/* bulk.h - acts for many, which intake stores first and then carries out by itself.  SPEC.md. */
#ifndef BULK_H
#define BULK_H

#include "bulk_core.h"
#include "intake_service.h"
#include "wf_arena.h"
#include "wf_mirror.h"

#include "endorse/v1/staff.pb-c.h"

enum { BULK_ARENA = 1024 * 1024 }; /* a part with its results, unpacked */

/* ---- bulk_codec.c ---- */
extern const struct wf_machine bulk_machine;
int bulk_decode(void *service, const ProtobufCMessage *payload, void *event,
                struct wf_error *error);
/* wf_handler.seal of BULK_PART and of BULK_CLOSED. */
int bulk_seal_part(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                   struct wf_buffer *kept, struct wf_error *error);
int bulk_destroy_secret(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                        struct wf_buffer *kept, struct wf_error *error);
/* These unpack into the arena, and give NULL if there is no such part, or no results yet. */
int bulk_read_part(const struct intake *intake, const char *id, int32_t number,
                   struct wf_arena *arena, Endorse__V1__BulkPart **part,
                   struct wf_error *error) WF_MUST_CHECK;
int bulk_read_results(const struct intake *intake, const char *id, int32_t number,
                      struct wf_arena *arena, Endorse__V1__BulkProgress **results,
                      struct wf_error *error) WF_MUST_CHECK;
/* Gives the steps their payloads back.  WF_NOT_FOUND: the secret is gone. */
int bulk_open_part(const struct intake *intake, Endorse__V1__BulkPart *part, struct wf_arena *arena,
                   struct wf_error *error) WF_MUST_CHECK;

/* ---- bulk_run.c ---- */
/* The job of a commit is the state after it. */
void bulk_perform(struct intake *intake, const char *id, const struct bulk *bulk);
/* Returns when it wants the next turn. */
wf_time bulk_runs_turn(struct intake *intake, wf_time now);
bool bulk_is_running(void *service);
void bulk_runs_close(struct intake *intake);

/* ---- bulk_views.c ---- */
extern const struct wf_mirror_source bulk_list_source;
int bulk_views_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                      const char *id, const void *state, struct wf_buffer *reply,
                      struct wf_error *error);
void bulk_list_close(struct intake *intake);

#endif
