/* wf_conf_file.h - a configuration file, read with libconfuse: settings, policies, forms, rule packs.
 *
 * This handles what all of them share: opening, line numbers, unknown keys, and unclosed braces.  Each
 * kind of file checks its own values in libconfuse's callbacks, where the line is known.  A callback
 * refuses a value by calling cfg_error(section, "reason") and returning -1.
 * Every error reads "<name>:<line>: <reason>". */
#ifndef WF_CONF_FILE_H
#define WF_CONF_FILE_H

#include "wf_conf_text.h"

#include <confuse.h>

/* Appended to every text.  libconfuse would accept a section that is never closed; with this top-level
 * key inside it, that is an error. */
#define WF_CONF_END_KEY "end_of_file"

/* What a kind of file looks like. */
struct wf_conf_kind {
    const cfg_opt_t *options;     /* of the top level, ended by CFG_END() */
    void (*prepare)(cfg_t *file); /* sets validating functions before the text is parsed; or NULL */
};

/* Reads `path`, which errors call `name`.  *file is then the caller's to cfg_free; on an error
 * (WF_CONFIG) it is NULL.  `context` is what the callbacks get from wf_conf_context(). */
int wf_conf_file_read(const char *path, const char *name, const struct wf_conf_kind *kind,
                      void *context, cfg_t **file, struct wf_error *error) WF_MUST_CHECK;
/* The same for a text that is in memory. */
int wf_conf_file_parse(const char *source, const char *name, const struct wf_conf_kind *kind,
                       void *context, cfg_t **file, struct wf_error *error) WF_MUST_CHECK;
/* For callbacks: the context that was passed to wf_conf_file_read. */
void *wf_conf_context(void);
/* Reports a mistake found after parsing: "<name>:<line>: ..." with the section's last line, or "<name>: ..."
 * for the whole file.  Returns -1. */
int wf_conf_wrong(const cfg_t *section, struct wf_error *error, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

#endif
