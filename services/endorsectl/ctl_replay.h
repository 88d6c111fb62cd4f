/* ctl_replay.h - asks an owner to replay its journal, slice by slice.
 * See proto/SPEC.md, "Deciding again". */
#ifndef CTL_REPLAY_H
#define CTL_REPLAY_H

#include "ctl_judged.h"

#include "endorse/v1/internal.pb-c.h"

/* Appends an object to `rows` for each reported line: program, aggregate, version, time_ms, type, was, now,
 * agrees, problem, editionWas, editionNow, rulesWas, release (the one that decided), judgementWas and
 * judgementNow (null or an object).  `total` gets the counts `lines` and `aggregates`, the digest of the
 * current `rules`, and the running `release`. */
int ctl_replay(struct ctl *ctl, enum wf_service service, unsigned instance,
               const Endorse__V1__Replay *wanted, json_t *rows, json_t *total,
               struct wf_error *error) WF_MUST_CHECK;

#endif
