/* policy_source.h - one parsed file of deploy/policy: its sections, the line of each value, and its mistakes. */
#ifndef WF_POLICY_SOURCE_H
#define WF_POLICY_SOURCE_H

#include "wf_conf_file.h"

#include <glib.h>

#define WF_POLICY_EVERY "every" /* the category that stands for all of them */

/* A key that this program does not know, but that `new_keys` announces. */
struct wf_policy_skipped {
    char key[64];
    int line;
};

struct wf_policy_source {
    char *name;
    cfg_t *file;          /* NULL if it cannot be parsed */
    char *text;           /* with its comments */
    GHashTable *lines;    /* option -> line */
    GHashTable *refused;  /* the options that have a bad value */
    GHashTable *new_keys; /* announced here or in network.conf */
    GArray *skipped;      /* of struct wf_policy_skipped */
    GPtrArray *mistakes;  /* "<name>:<line>: <reason>" */
};

/* Reads past unknown keys and bad values, so that one run finds them all; only bad syntax or a limit stops it.
 * `network` is NULL for network.conf itself.  The caller always frees the source. */
void wf_policy_source_read(const char *folder, const char *name,
                           const struct wf_policy_source *network, struct wf_policy_source *source);
void wf_policy_source_free(struct wf_policy_source *source);
/* Adds a mistake; line 0 stands for the whole file. */
void wf_policy_mistake(struct wf_policy_source *source, int line, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* Whether the section, which may be NULL or of another kind, sets the key. */
bool wf_policy_gives(cfg_t *section, const char *key);
/* 0 if the file does not set the key. */
int wf_policy_source_line(const struct wf_policy_source *source, cfg_t *section, const char *key);
/* The comment at the end of a line, without its "#"; empty if there is none. */
void wf_policy_source_comment(const struct wf_policy_source *source, int line, char *comment,
                              size_t size);

#endif
