/* The machine of a page of links.  A link subscribes an application, a paper, or another person to a person's record,
 * and the links that do not fit that record are kept on pages.  An event either adds or ends one link, or is a change
 * of the person that goes to the matching links.  A page that has overflowed passes events on to the next. */
#include "links_core.h"

#include <string.h>

static void push(struct page_effects *effects, enum page_effect_id kind, int32_t index)
{
    effects->list[effects->count++] = (struct page_effect){.kind = kind, .index = index};
}

/* A link that is not on this page may be on the next. */
static struct wf_verdict take_link(struct page_state *after, const struct page_event *event,
                                   struct page_effects *effects)
{
    int32_t index = person_find_link(after->links, after->link_count, &event->link);
    if (index >= 0 && event->ended) {
        person_cut_link(after->links, &after->link_count, index);
        return wf_applied();
    }
    if (index >= 0)
        return wf_ignored();
    if (after->is_full || (!event->ended && after->link_count == PAGE_LINKS)) {
        after->is_full = true;
        push(effects, PAGE_PASS_ON, 0);
        return wf_applied();
    }
    if (event->ended)
        return wf_ignored();
    after->links[after->link_count++] = event->link;
    return wf_applied();
}

static struct wf_verdict tell_links(const struct page_state *after, const struct page_event *event,
                                    struct page_effects *effects)
{
    for (int32_t i = 0; i < after->link_count; i++) {
        const struct person_link *link = &after->links[i];
        if (event->association[0] && strcmp(event->association, link->association) != 0)
            continue;
        if (event->moved && link->role == LINKED_RATER)
            push(effects, PAGE_MOVED_TO, i);
        if (event->roles >> link->role & 1)
            push(effects, PAGE_FACTS_TO, i);
    }
    if (after->is_full)
        push(effects, PAGE_PASS_ON, 0);
    return effects->count > 0 ? wf_applied() : wf_ignored();
}

struct wf_verdict page_step(const void *policy, const void *before, const void *event, wf_time now,
                            void *after, void *effects)
{
    const struct page_event *told = event;
    struct page_state *page = after;
    (void)policy;
    (void)now;
    if (told->meta.message == WF_TICK)
        return wf_ignored();
    *page = *(const struct page_state *)before;
    memcpy(page->person, told->person, sizeof page->person);
    struct wf_verdict verdict = told->link.application[0] ? take_link(page, told, effects)
                                                          : tell_links(page, told, effects);
    if (verdict.step != WF_APPLIED)
        memset(page, 0, sizeof *page);
    return verdict;
}

wf_time page_next_deadline(const void *policy, const void *state)
{
    (void)policy;
    (void)state;
    return WF_NEVER;
}

bool page_state_is_valid(const void *state, const char **broken)
{
    const struct page_state *page = state;
    *broken = "a page has at most 256 links, of a person";
    return page->link_count >= 0 && page->link_count <= PAGE_LINKS &&
           (page->link_count == 0 || page->person[0]);
}
