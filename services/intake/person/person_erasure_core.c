/* Erasing a person.  SPEC 3.7. */
#include "person_rules.h"

#include <string.h>

#define DESTROYED_AGAIN_AFTER (1 * WF_MINUTE)

static bool may_erase(const struct person_work *work)
{
    const struct person_state *after = work->after;
    const char *actor = work->event->meta.actor;
    /* After a restore, the operator repeats what a portal had asked for. */
    if (strncmp(actor, "operator/", strlen("operator/")) == 0)
        return true;
    if (after->keeper[0])
        return strcmp(after->keeper, actor) == 0;
    for (int32_t i = 0; i < after->portal_count; i++) {
        if (strcmp(after->portals[i].portal, actor) == 0)
            return true;
    }
    return false;
}

void person_tell_standings(struct person_work *work, enum person_effect_id kind)
{
    const struct person_state *after = work->after;
    for (int32_t i = 0; i < after->standing_count; i++) {
        const char *association = after->standings[i].association;
        if (!person_has_standing_at(after, association, i))
            memcpy(person_push(work, kind, 0)->association, association,
                   sizeof after->standings[i].association);
    }
    for (int32_t i = 0; i < after->membership_count; i++) {
        const char *association = after->memberships[i].association;
        if (!person_has_standing_at(after, association, after->standing_count))
            memcpy(person_push(work, kind, 0)->association, association,
                   sizeof after->memberships[i].association);
    }
    for (int32_t i = 0; i < after->sanction_count; i++) {
        const char *association = after->sanctions[i].association;
        if (!person_has_standing_at(after, association, after->standing_count) &&
            !person_membership_at(after, association))
            memcpy(person_push(work, kind, 0)->association, association,
                   sizeof after->sanctions[i].association);
    }
}

static void destroy_key(struct person_work *work)
{
    work->after->key_due = work->now + DESTROYED_AGAIN_AFTER;
    person_push(work, PERSON_DESTROY_KEY, 0);
}

struct wf_verdict person_erase_all(struct person_work *work)
{
    struct person_state *after = work->after;
    person_tell_standings(work, PERSON_ERASE_STANDING);
    after->state = PERSON_ERASED;
    person_forget_activities(work);
    memset(&after->name, 0, sizeof after->name);
    memset(&after->email, 0, sizeof after->email);
    memset(&after->profile, 0, sizeof after->profile);
    memset(after->region, 0, sizeof after->region);
    memset(after->country, 0, sizeof after->country);
    memset(after->memberships, 0, sizeof after->memberships);
    memset(after->enrolments, 0, sizeof after->enrolments);
    memset(after->spans, 0, sizeof after->spans);
    after->membership_count = after->enrolment_count = 0;
    after->span_count = 0;
    memset(after->sanctions, 0, sizeof after->sanctions);
    after->sanction_count = 0;
    /* Their rating links stop working, their own applications end, and other applications get empty
     * facts. */
    person_tell_links(work, PERSON_ADDRESS_MOVED, LINKED_RATER, NULL);
    person_tell_links(work, PERSON_FACTS, LINKED_REVIEWER, NULL);
    person_tell_spans(work);
    person_touch_papers(work);
    destroy_key(work);
    return wf_applied();
}

struct wf_verdict person_rule_erase(struct person_work *work)
{
    memcpy(work->after->erasure, work->event->meta.message_id, sizeof work->after->erasure);
    return may_erase(work) ? person_erase_all(work) : person_refuse(PERSON_REASON_OTHER_PORTAL);
}

/* Retries until the key's destruction is confirmed. */
struct wf_verdict person_rule_destroy_again(struct person_work *work)
{
    if (work->after->key_due == 0 || work->now < work->after->key_due)
        return wf_ignored();
    destroy_key(work);
    return wf_applied();
}

struct wf_verdict person_rule_key_destroyed(struct person_work *work)
{
    if (work->after->key_due == 0)
        return wf_ignored();
    work->after->key_due = 0;
    memset(work->after->erasure, 0, sizeof work->after->erasure);
    person_push(work, PERSON_TELL_ERASED, 0);
    return wf_applied();
}
