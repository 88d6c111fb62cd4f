/* The rules for a person's links.  A link subscribes an application, an exam paper, or another person to this record in
 * a role, such as applicant or rater.  The record answers a new link with the person's facts, and other rules call
 * person_notify_links() when those change.  Links beyond PERSON_OWN_LINKS go to separate pages, except the person's own
 * applications; `pages` has a bit for each page in use.  Two further lists are kept here: `opposed`, the applications
 * with a rating against the person, and `joint`, the open applications of all records that were joined. */
#include "person_rules.h"

#include "hash/wf_fnv.h"

#include <string.h>

/* Adds the roles to the effect that notifies all pages for this association, and creates that effect if needed.
 * `roles` has the bit 1 << role for each role that gets the facts.  Bit 0 means that the address has changed. */
static void notify_pages(struct person_work *work, uint32_t roles, const char *association)
{
    struct person_effects *effects = work->effects;
    struct person_effect *effect = NULL;
    if (!work->after->pages)
        return;
    for (int32_t i = 0; i < effects->count && !effect; i++) {
        if (effects->list[i].kind == PERSON_NOTIFY_PAGES &&
            strcmp(effects->list[i].association, association) == 0)
            effect = &effects->list[i];
    }
    if (!effect) {
        effect = person_push(work, PERSON_NOTIFY_PAGES, 0);
        memcpy(effect->association, association, strlen(association));
    }
    effect->categories |= roles;
}

void person_notify_links(struct person_work *work, enum person_effect_id kind, int32_t role,
                         const char *association)
{
    if (role != LINKED_APPLICANT)
        notify_pages(work, kind == PERSON_ADDRESS_MOVED ? 1 : 1u << role,
                     association ? association : "");
    for (int32_t i = 0; i < work->after->link_count; i++) {
        const struct person_link *link = &work->after->links[i];
        if (link->role == role && (!association || strcmp(link->association, association) == 0))
            person_push(work, kind, i);
    }
}

void person_touch_papers(struct person_work *work)
{
    person_notify_links(work, PERSON_TOUCHED, LINKED_PAPER, NULL);
    if (work->after->reader[0])
        person_push(work, PERSON_TOUCH_READER, 0);
}

void person_send_spans(struct person_work *work)
{
    person_notify_links(work, PERSON_FACTS, LINKED_APPLICANT, NULL);
    person_notify_links(work, PERSON_FACTS, LINKED_RATER, NULL);
    person_notify_links(work, PERSON_FACTS, LINKED_PROVIDER, NULL);
    person_notify_links(work, PERSON_FACTS, LINKED_SUPERVISED, NULL);
    person_notify_links(work, PERSON_FACTS, LINKED_RECOGNIZED, NULL);
}

int32_t person_find_link(const struct person_link *links, int32_t count,
                         const struct person_link *link)
{
    for (int32_t i = 0; i < count; i++) {
        if (links[i].role == link->role && strcmp(links[i].application, link->application) == 0 &&
            (link->role != LINKED_RECOGNIZED ||
             strcmp(links[i].association, link->association) == 0))
            return i;
    }
    return -1;
}

void person_cut_link(struct person_link *links, int32_t *count, int32_t index)
{
    --*count; /* the order stays: it says which application came first */
    memmove(&links[index], &links[index + 1], (size_t)(*count - index) * sizeof links[0]);
    memset(&links[*count], 0, sizeof links[0]);
}

/* Folded FNV-1a.  It locates stored links, so it must never change. */
static int32_t page_of(const struct person_link *link)
{
    uint32_t hash = wf_fnv32_text(WF_FNV32_START, link->application);
    return (int32_t)((hash ^ hash >> 16) % PERSON_PAGES);
}

int32_t person_keep_link(struct person_work *work, const struct person_link *link)
{
    struct person_state *after = work->after;
    int32_t index = person_find_link(after->links, after->link_count, link);
    int32_t page = page_of(link);
    bool is_own = link->role == LINKED_APPLICANT;
    /* A new link goes to its page if the record has PERSON_OWN_LINKS already, or if that page is in use and so may
     * have it.  The person's own applications always stay on the record. */
    if (index < 0 && !is_own &&
        (after->pages >> page & 1 || after->link_count >= PERSON_OWN_LINKS)) {
        after->pages |= 1u << page;
        person_push(work, PERSON_KEEP_ON_PAGE, 0)->page = page;
        return -1;
    }
    if (index < 0 && after->link_count == PERSON_LINKS)
        return PERSON_LINKS;
    if (after->state == PERSON_NONE)
        after->state = PERSON_KNOWN;
    if (index < 0)
        index = after->link_count++;
    after->links[index] = *link;
    return index;
}

struct wf_verdict person_drop_link(struct person_work *work, const struct person_link *link)
{
    struct person_state *after = work->after;
    int32_t index = person_find_link(after->links, after->link_count, link);
    if (index >= 0)
        person_cut_link(after->links, &after->link_count, index);
    else if (after->pages >> page_of(link) & 1)
        person_push(work, PERSON_KEEP_ON_PAGE, 0)->page = page_of(link);
    else
        return wf_ignored();
    return wf_applied();
}

bool person_note_opposed(struct person_state *state, const struct person_link *link,
                         bool is_opposed)
{
    int32_t index = person_find_link(state->opposed, state->opposed_count, link);
    is_opposed &= !person_is_erased_at(state, link->association);
    if (is_opposed == (index >= 0))
        return false;
    /* Removes the application from the list, or drops the oldest from a full list to make room for it. */
    if (!is_opposed || state->opposed_count == PERSON_OPPOSED)
        person_cut_link(state->opposed, &state->opposed_count, is_opposed ? 0 : index);
    if (is_opposed)
        state->opposed[state->opposed_count++] = *link;
    return true;
}

/* ---- the open applications of records that were joined ---- */

const struct person_link *person_next_application(const struct person_state *state, int32_t *at)
{
    if (*at < state->joint_count)
        return &state->joint[(*at)++];
    while (*at - state->joint_count < state->link_count) {
        const struct person_link *link = &state->links[(*at)++ - state->joint_count];
        if (link->role == LINKED_APPLICANT &&
            person_find_link(state->joint, state->joint_count, link) < 0)
            return link;
    }
    return NULL;
}

static void add_joint(struct person_state *state, const struct person_link *link)
{
    if (link->role == LINKED_APPLICANT && state->joint_count < PERSON_JOINT &&
        person_find_link(state->joint, state->joint_count, link) < 0)
        state->joint[state->joint_count++] = *link;
}

void person_take_applications(struct person_state *state, const struct person_state *from)
{
    for (int32_t i = 0; i < from->joint_count; i++)
        add_joint(state, &from->joint[i]);
    FOR_EACH (one, links, from)
        add_joint(state, one);
}

/* Syncs the list of open applications, which the continuing record keeps for all joined ones. */
static void sync_joint_applications(struct person_work *work, const struct person_link *link)
{
    struct person_state *after = work->after;
    int32_t index = person_find_link(after->joint, after->joint_count, link);
    if (index >= 0 && work->event->is.linked.ended)
        person_cut_link(after->joint, &after->joint_count, index);
    if (after->joined[0])
        person_push(work, PERSON_PASS_LINK, 0);
    else if (after->other_count > 0)
        person_push(work, PERSON_SEND_OTHERS, 0);
}

/* Notes an application of a joined record.  The application stays subscribed to that record. */
static struct wf_verdict take_passed_link(struct person_work *work, const struct person_link *link)
{
    struct person_state *after = work->after;
    if (after->state == PERSON_NONE || after->state == PERSON_ERASED)
        return wf_ignored();
    if (!work->event->is.linked.ended) {
        person_take_applications(after, after);
        add_joint(after, link);
    }
    (void)person_note_opposed(after, link, work->event->is.linked.is_opposed);
    sync_joint_applications(work, link);
    person_notify_links(work, PERSON_FACTS, LINKED_APPLICANT, link->association);
    return wf_applied();
}

/* ---- a link begins or ends ---- */

struct wf_verdict person_rule_linked(struct person_work *work)
{
    const struct person_link *link = &work->event->is.linked.link;
    bool is_own = link->role == LINKED_APPLICANT;
    if (strcmp(work->event->meta.from.kind, "person") == 0)
        return take_passed_link(work, link);
    /* The person's applications at the association get the facts again if one of them has gained or lost a negative
     * rating, or has ended.  The end of a link to an unknown person records nothing. */
    bool affects_applications =
        is_own && (work->after->state != PERSON_NONE || !work->event->is.linked.ended) &&
        person_note_opposed(work->after, link, work->event->is.linked.is_opposed);
    struct wf_verdict dropped =
        work->event->is.linked.ended ? person_drop_link(work, link) : wf_ignored();
    affects_applications |=
        is_own && dropped.step == WF_APPLIED; /* a later application may wait for it */
    if (affects_applications)
        person_notify_links(work, PERSON_FACTS, LINKED_APPLICANT, link->association);
    if (affects_applications && work->event->is.linked.ended)
        sync_joint_applications(work, link);
    if (work->event->is.linked.ended && dropped.step == WF_APPLIED)
        person_note_closed(work->after, link);
    if (work->event->is.linked.ended)
        return affects_applications ? wf_applied() : dropped;
    int32_t index = person_keep_link(work, link);
    if (index == PERSON_LINKS)
        return person_refuse(PERSON_REASON_LINKS_FULL);
    if (is_own) {
        sync_joint_applications(work, link);
        person_remember_portal(work->after, link->association, work->event->is.linked.portal);
        person_note_case(work, work->event->is.linked.portal, link->association);
    }
    if (is_own && work->after->reader[0]) /* They must not read the exam that they will take. */
        person_push(work, PERSON_TOUCH_READER, 0);
    if (link->role == LINKED_RATER || link->role == LINKED_PROVIDER)
        person_note_helper(work, work->event->is.linked.portal, link->association);
    if (work->event->is.linked.is_unproven)
        person_note_unproven(work->after, work->event->is.linked.portal, link->association);
    /* Answers the new link.  For a paper, `categories` = 1 marks the message as that answer. */
    if (link->role == LINKED_PAPER)
        person_push(work, PERSON_TOUCHED, index)->categories = 1;
    else
        person_push(work, PERSON_FACTS, index);
    return wf_applied();
}

const char *person_earlier_application(const struct person_state *state,
                                       const struct person_link *link)
{
    const struct person_link *other = NULL;
    for (int32_t at = 0; (other = person_next_application(state, &at)) &&
                         strcmp(other->application, link->application) != 0;) {
        if (strcmp(other->association, link->association) == 0)
            return other->application;
    }
    return "";
}
