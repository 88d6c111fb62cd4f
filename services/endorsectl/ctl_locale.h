/* ctl_locale.h - dates, times, and fees as an association writes them.  Strings live until the program ends. */
#ifndef CTL_LOCALE_H
#define CTL_LOCALE_H

#include "ctl.h"

/* Reads the installation's policy files into ctl->policies, once. */
int ctl_policies_open(struct ctl *ctl, struct wf_error *error) WF_MUST_CHECK;
/* Chooses the association for what follows, from the installation's policy files.  Without one, or if the
 * files cannot be read, dates are American, times are UTC, and fees have no currency. */
void ctl_locale_use(struct ctl *ctl, const char *association);
/* Anything but "2026-12-31" is returned as it is. */
const char *ctl_locale_day(const struct ctl *ctl, const char *date);
/* "December 31, 2026, 2:05:09 p.m. EST" */
const char *ctl_locale_moment(const struct ctl *ctl, int64_t milliseconds);
const char *ctl_locale_fee(const struct ctl *ctl, const char *edition, int64_t minor);

#endif
