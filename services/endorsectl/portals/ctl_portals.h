/* ctl_portals.h - what other commands need to know of a portal. */
#ifndef CTL_PORTALS_H
#define CTL_PORTALS_H

#include "ctl.h"

/* A new reference to the portal's row of `portals list`.  NULL is a failure, also if there is no such portal. */
json_t *ctl_portal_row(struct ctl *ctl, const char *portal, struct wf_error *error);

#endif
