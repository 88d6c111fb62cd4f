/* bulk.h - acts for many, which intake stores first and then carries out by itself. */
#ifndef BULK_H
#define BULK_H

#include "bulk_core.h"
#include "intake.h"
#include "wf_arena.h"
#include "wf_mirror.h"

#include "endorse/v1/staff.pb-c.h"

enum { BULK_ARENA = 1024 * 1024 }; /* a part with its results, unpacked */

/* ---- bulk_codec.c ---- */
extern const struct wf_machine bulk_machine;
intake_decode_f bulk_decode;
/* wf_handler.seal of BULK_PART and of BULK_CLOSED. */
intake_seal_f bulk_seal_part, bulk_destroy_secret;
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
intake_job_f bulk_perform;
/* Returns when it wants the next turn. */
wf_time bulk_runs_turn(struct intake *intake, wf_time now);
bool bulk_is_running(void *service);
void bulk_runs_close(struct intake *intake);

/* ---- bulk_views.c ---- */
extern const struct wf_mirror_source bulk_list_source;
intake_answer_f bulk_views_answer;
void bulk_list_close(struct intake *intake);

#endif
