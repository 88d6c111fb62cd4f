#include "wf_labels.h"

#include <string.h>

static const struct wf_label labels[] = {
#define WF_LABEL(group, code, words) {group, code, words},
#include "labels.def"
    {0},
};

const struct wf_label *wf_label_next(const char *group, const struct wf_label *after)
{
    for (const struct wf_label *row = after ? after + 1 : labels; row->group; row++) {
        if (row->group[0] == group[0] && strcmp(row->group, group) == 0)
            return row;
    }
    return NULL;
}

const char *wf_label(const char *group, const char *code, const char *otherwise)
{
    const struct wf_label *row = wf_label_next(group, NULL);
    while (row && strcmp(row->code, code) != 0)
        row = wf_label_next(group, row);
    return row ? row->words : otherwise;
}
