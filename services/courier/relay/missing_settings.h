/* missing_settings.h - outside a sandbox, a letter waits until the settings let it leave with links that work. */
#ifndef MISSING_SETTINGS_H
#define MISSING_SETTINGS_H

#include "effect_core.h"
#include "wf_config.h"
#include "wf_worker.h"

/* The first setting that this letter waits for, or NULL.  With no letter: the first that all letters wait for. */
const char *missing_setting(const struct wf_config *config, const struct effect_mail *mail);
/* The same, and tells operators of it.  That lasts until a restart, as the settings do. */
const char *missing_setting_report(struct wf_worker *worker, const struct effect_mail *mail);
/* "smtp_url, desk_url": all that some letter would wait for.  Free it with g_free(). */
char *missing_settings(const struct wf_config *config);

#endif
