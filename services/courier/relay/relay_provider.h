/* relay_provider.h - the relay's provider and its limits, from wf_mail_providers.def and the
 * settings. */
#ifndef RELAY_PROVIDER_H
#define RELAY_PROVIDER_H

#include "wf_config.h"

/* 0 means no limit. */
struct mail_provider {
    const char *name, *company; /* both are "other" without a row */
    unsigned connections, per_minute, per_day;
    bool counts_seconds;
};

int mail_provider_check(const struct wf_config *config, struct wf_error *error) WF_MUST_CHECK;
/* The limits are those of all instances together.  A setting overrides the provider's row. */
struct mail_provider mail_provider_of(const struct wf_config *config);
/* This instance's part of a limit.  It is at least 1, unless the limit is 0. */
unsigned mail_provider_part(const struct wf_config *config, unsigned limit);

#endif
