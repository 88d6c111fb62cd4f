/* links_core.h - a page of a busy person's links, which forwards the person's changes to each link.
 * A full page overflows into another.  Pure. */
#ifndef LINKS_CORE_H
#define LINKS_CORE_H

#include "person_core.h"
#include "wf_lists.h"
#include "wf_step.h"

enum { PAGE_LINKS = 256, PAGE_FACTS = 6 * 1024 };

struct page_state {
    char person[WF_ID_MAX + 1]; /* "": nothing was ever told */
    bool is_full;               /* some of its links are on the next page */
    int32_t link_count;
    struct person_link links[PAGE_LINKS];
};
#define COUNT_OF_links link_count

struct page_event {
    struct wf_event_meta meta;
    char person[WF_ID_MAX + 1];
    struct person_link link; /* to add or remove; none if its application is "" */
    bool ended;
    uint32_t roles; /* the roles whose links are notified, as bits */
    char association[32];
    bool moved;
    uint32_t size;
    uint8_t data[PAGE_FACTS]; /* the message as it came, for the next page */
};

enum page_effect_id {
    PAGE_EFFECT_NONE,
    PAGE_FACTS_TO, /* index of the link */
    PAGE_MOVED_TO,
    PAGE_PASS_ON /* to the next page */
};
struct page_effect {
    enum page_effect_id kind;
    int32_t index;
};
struct page_effects {
    int32_t count;
    struct page_effect list[2 * PAGE_LINKS + 1];
};

struct wf_verdict page_step(const void *policy, const void *before, const void *event, wf_time now,
                            void *after, void *effects);
wf_time page_next_deadline(const void *policy, const void *state);
bool page_state_is_valid(const void *state, const char **broken);

#endif
