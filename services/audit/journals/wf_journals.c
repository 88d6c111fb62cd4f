#include "wf_journals.h"

int wf_journals_read(struct wf_journals *journals, const struct wf_journals_ask *asks, size_t count,
                     wf_journals_f *each, void *context, struct wf_error *error)
{
    return journals->ops->read(journals, asks, count, each, context, error);
}

int wf_journals_cut(struct wf_journals *journals, const struct wf_journals_cut *cuts, size_t count,
                    struct wf_error *error)
{
    return journals->ops->cut(journals, cuts, count, error);
}

int wf_journals_memory(struct wf_journals *journals, struct wf_journals_memory *memory,
                       struct wf_error *error)
{
    return journals->ops->memory(journals, memory, error);
}

uint64_t wf_journals_mark(struct wf_journals *journals)
{
    return journals->ops->mark ? journals->ops->mark(journals) : 0;
}

void wf_journals_destroy(struct wf_journals **journals)
{
    if (*journals)
        (*journals)->ops->destroy(journals);
}
