/* The one place where a running program reads the associations' policies. */
#include "wf_config.h"
#include "wf_domain.h"
#include "wf_policy.h"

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

const struct wf_rules wf_policy_rules = {open_book, digest};
