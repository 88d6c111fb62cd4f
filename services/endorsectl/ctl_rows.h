/* ctl_rows.h - the heartbeat rows of all instances, as a JSON array; each has "name", "program",
 * "instance" and the members of a heartbeat. "state" is "silent" where an instance did not answer.
 * See proto/SPEC.md, "Heartbeat rows". */
#ifndef CTL_ROWS_H
#define CTL_ROWS_H

#include "ctl.h"
#include "wf_health.h"

enum { CTL_INSTANCES_MAX = 16 * WF_SERVICE_COUNT };

/* Lists the instances of all programs but those in `except` (the bit 1 << service), and returns their number. */
size_t ctl_list_instances(struct ctl *ctl, unsigned except,
                          struct ctl_instance instances[static CTL_INSTANCES_MAX]);
int ctl_rows_collect(struct ctl *ctl, json_t *rows, struct wf_error *error) WF_MUST_CHECK;
/* What these rows alone say of the installation.  The result borrows them. */
void ctl_rows_judge(const json_t *rows, struct wf_health *health);
/* One row, without waiting for the other programs.  The caller owns it; NULL: it cannot be asked. */
json_t *ctl_row_of(struct ctl *ctl, enum wf_service service, unsigned instance);
/* The row in a program's answer, which the caller owns; NULL if there is none. */
json_t *ctl_row_in(const struct ctl_answer *answer);
wf_time ctl_wall_clock(void);
/* The business time of the programs, by which they judge. */
int ctl_business_time(struct ctl *ctl, wf_time *now, struct wf_error *error) WF_MUST_CHECK;
/* A new object with the latest {"words", "timeMs"} of "relay" or "portal/<id>" that any courier remembers, or NULL. */
json_t *ctl_last_refusal(struct ctl *ctl, const char *speaker);

#endif
