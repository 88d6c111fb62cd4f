/* wf_labels.h - the words for a code, from the one table labels.def. */
#ifndef WF_LABELS_H
#define WF_LABELS_H

struct wf_label {
    const char *group, *code, *words;
};

/* The words, or `otherwise` if the group has no such code. */
const char *wf_label(const char *group, const char *code, const char *otherwise);
/* The group's row behind `after`, or its first for NULL.  NULL at the end. */
const struct wf_label *wf_label_next(const char *group, const struct wf_label *after);

#endif
