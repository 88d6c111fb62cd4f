/* policy_layers.h - from the parsed files to the editions that decide.  Private to this folder. */
#ifndef WF_POLICY_LAYERS_H
#define WF_POLICY_LAYERS_H

#include "policy_source.h"
#include "wf_policy.h"
#include "wf_policy_figures.h"

#define WF_POLICY_NETWORK_FILE "network.conf"

struct wf_policy_files {
    struct wf_policy_source network;
    struct wf_policy_source own[WF_ASSOCIATIONS_MAX]; /* in the order of the book's associations */
    struct wf_policy_book book;
};

/* Checks that the first edition of network.conf sets every key, for every category. */
void wf_policy_network_check(struct wf_policy_source *network);
/* Adds the file's association to the book, unless the file has mistakes; adds those it finds. */
void wf_policy_association_make(const struct wf_policy_source *network,
                                struct wf_policy_source *own, struct wf_policy_book *book);
/* Checks that an association's ID is one that events can carry. */
int wf_policy_id_check(const char *id, struct wf_error *error) WF_MUST_CHECK;
/* The day an `edition` section takes effect; WF_NO_DATE if its title is not a date. */
wf_date wf_policy_edition_date(cfg_t *section);
/* The section of a file that sets `key` as of a date, and its edition; NULL if there is none.
 * Category 0 asks for a key of the edition itself. */
cfg_t *wf_policy_section_setting(cfg_t *file, wf_date on, int category, const char *key,
                                 cfg_t **edition);

#endif
