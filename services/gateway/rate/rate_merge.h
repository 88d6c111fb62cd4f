/* rate_merge.h - a posted form and the stored draft become one, answer by answer.  Pure but for memory.
 *
 * A page carries the hidden field "seen": its own random number, then a digest of each field as the page last knew
 * it to be stored.  That tells who changed what.  The draft notes which page wrote each field, so a page that
 * missed the reply to its own save does not take itself for another device. */
#ifndef RATE_MERGE_H
#define RATE_MERGE_H

#include "rate_input.h"
#include "wf_bytes.h"

#include <jansson.h>

/* The fields: recommendation, closing remarks, then score and remark of each item. */
enum { RATE_FIELDS = 2 + 2 * WF_FORM_ITEMS_MAX, RATE_SEEN = 8 * (1 + RATE_FIELDS) + 1 };

struct rate_merge {
    const struct wf_form *form; /* set these three, and zero the rest */
    const char *locale;
    struct rate_input posted;

    struct rate_input stored, merged;
    uint32_t page; /* 0: the post has no "seen" and replaces the draft */
    uint32_t writers[RATE_FIELDS];
    bool has_news;                 /* merged differs from stored */
    bool has_pulled;               /* merged differs from posted */
    struct rate_findings disputes; /* fields that both changed */
    struct wf_buffer joined[RATE_FIELDS];
};
/* `draft` may be NULL; its texts are borrowed. */
void rate_merge(struct rate_merge *merge, const Endorse__V1__RatingForm *draft, const char *seen);
void rate_merge_fini(struct rate_merge *merge);

size_t rate_field_count(const struct wf_form *form);
void rate_seen(const struct wf_form *form, const struct rate_input *stored, uint32_t page,
               char seen[static RATE_SEEN]);
/* The reply to an autosave (autosave.js), with "disputes" and "unmerged" for rate.js. */
json_t *rate_merge_json(const struct rate_merge *merge);

#endif
