/* The `struct wf_rules` through which a running program reads the associations' policies.  Both variants open the book
 * from the policy folder.  The second then adds the changes of fees that were made in the workspace, from intake's
 * store. */
#include "wf_config.h"
#include "wf_domain.h"
#include "wf_fees.h"
#include "wf_own_policies.h"

#include <glib.h>

static int open_book(const struct wf_config *config, const char *folder, void **rules,
                     struct wf_error *error)
{
    struct wf_policy_book *book = NULL;
    int result =
        wf_policy_open(folder ? folder : wf_config_text(config, "policy_dir"), &book, error);
    *rules = book;
    return result;
}

static const char *digest(const void *rules)
{
    return ((const struct wf_policy_book *)rules)->digest;
}

struct reading {
    struct wf_fees *fees;
    bool is_broken;
};

static void take_change(void *context, struct wf_bytes member, struct wf_bytes value)
{
    struct reading *reading = context;
    g_autofree char *line = g_strndup((const char *)value.data, value.length);
    (void)member;
    reading->is_broken |= !line || !wf_fees_take(reading->fees, line);
}

static int read_fees(struct wf_store *store, struct wf_association *association,
                     struct wf_error *error)
{
    g_autofree char *name = g_strconcat(WF_FEES_INDEX, association->id, NULL);
    g_autofree struct wf_fees *fees = g_new0(struct wf_fees, 1);
    struct reading reading = {.fees = fees};
    if (wf_store_hash_of(store, WF_INTAKE, wf_partition(association->id), name, take_change,
                         &reading, error))
        return -1;
    if (reading.is_broken)
        return wf_fail(error, WF_BROKEN, "the index %s cannot be read", name);
    /* avoids touching memory pages for an empty list */
    if (fees->count > 0 || association->fees.count > 0)
        association->fees = *fees;
    return 0;
}

static int add_fees(struct wf_store *store, void *rules, struct wf_error *error)
{
    struct wf_policy_book *book = rules;
    int result = 0;
    wf_store_begin_walk(store);
    for (int32_t i = 0; !result && i < book->count; i++)
        result = read_fees(store, &book->associations[i], error);
    return wf_store_end_walk(store, result, error);
}

static const char *gone(const void *rules)
{
    const struct wf_policy_book *book = rules;
    return book->gone_count > 0 ? book->gone_files : NULL;
}

static bool lacks(const void *rules, const char *association, bool is_known)
{
    return is_known ? !wf_policy_association(rules, association)
                    : wf_own_policy_is_gone(rules, association);
}

const struct wf_rules wf_policy_rules = {open_book, digest, NULL, wf_own_policies_withhold,
                                         gone,      lacks};
const struct wf_rules wf_policy_rules_with_fees = {
    open_book, digest, add_fees, wf_own_policies_withhold, gone, lacks};
