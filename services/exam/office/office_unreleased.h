/* office_unreleased.h - the daily count of unreleased papers, for the heartbeat row.  See exam/SPEC.md, "The daily count". */
#ifndef OFFICE_UNRELEASED_H
#define OFFICE_UNRELEASED_H

#include "exam_service.h"

/* At startup: takes over the previous process's count, so that a restart makes no new one. */
int office_unreleased_recall(struct exam_service *exam, struct wf_error *error) WF_MUST_CHECK;
/* A part of wf_domain.turn: counts if the day has no count yet. */
wf_time office_unreleased_turn(struct exam_service *exam, wf_time now);
/* wf_domain.report */
void office_unreleased_report(const void *service, struct wf_buffer *json);

#endif
