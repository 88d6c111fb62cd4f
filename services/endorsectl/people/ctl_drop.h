/* ctl_drop.h - after a restore, no one knows whether an act that was waiting was undone later. */
#ifndef CTL_DROP_H
#define CTL_DROP_H

#include "ctl.h"

/* Each calls off all that wait, and appends {kind, id, association} for them to `dropped`. */
int ctl_drop_people_erasures(struct ctl *ctl, const char *association, json_t *dropped,
                             struct wf_error *error) WF_MUST_CHECK;
int ctl_drop_staff_erasures(struct ctl *ctl, json_t *dropped, struct wf_error *error) WF_MUST_CHECK;
/* A join's row also has `into`. */
int ctl_drop_joins_and_decisions(struct ctl *ctl, const char *association, json_t *dropped,
                                 struct wf_error *error) WF_MUST_CHECK;

#endif
