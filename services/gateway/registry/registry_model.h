/* registry_model.h - the registry as a page and as JSON.  Pure. */
#ifndef REGISTRY_MODEL_H
#define REGISTRY_MODEL_H

#include "registry_preferences.h"
#include "wf_policy.h"

#include <jansson.h>

struct registry_page {
    const char *id; /* "MassAIMH" */
    const char *name;
    const char *disclaimer;           /* "" if none */
    const char *locale;               /* NULL: en-US */
    const struct wf_edition *edition; /* for the association's own category names; may be NULL */
    bool shows_inactive;
    bool hides_due; /* for everyone, because one missing date would show who is late */
    enum wf_namesakes namesakes_by;
    const struct registry_preferences *preferences; /* may be NULL */
    const char *public_url, *time_zone;             /* may be NULL */
    wf_time now;

    bool is_embedded;
    const char *status; /* as it was asked for; NULL or "": whatever is shown */
    const struct registry_query *query;
    const struct registry_result *result;
    size_t page; /* 1, 2, ... */
};

json_t *registry_page_model(const struct registry_page *page);
/* The page of one entry.  It uses only the members of `page` that describe the association. */
json_t *registry_entry_model(const struct registry_entry *entry, const struct registry_page *page);
/* The row of this entry's person in the results of `query`.  It describes their highest entry, and "several" has all
 * of them if there is more than one. */
json_t *registry_row_model(const struct registry_page *page, const struct registry_query *query,
                           const struct registry_entry *entry);
json_t *registry_json(const struct registry_page *page);
/* {"meaning", "needs": [{"what", "words"}], "may_emerge"}: a category under these rules. */
json_t *registry_category_model(const struct wf_edition *edition, int category, int line,
                                const char *locale);

#endif
