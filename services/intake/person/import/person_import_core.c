/* An import's claim on a person's record, and whether the import is released. */
#include "person_belonging_core.h"
#include "person_rules.h"

#include <string.h>

/* Claims the record for the importing association, unless another has taken the ID meanwhile. */
struct wf_verdict person_rule_import_claimed(struct person_work *work)
{
    struct person_state *after = work->after;
    const char *association = work->event->is.fact.association;
    enum person_reason_id reason = person_may_pass_on(work, association);
    struct person_associations own;
    person_associations(after, &own);
    if (reason != PERSON_REASON_NONE)
        return person_refuse(reason);
    if (own.count > 0 && !person_associations_have(&own, association) &&
        !person_enrolment_at(after, association))
        return person_refuse(PERSON_REASON_OTHER_ASSOCIATION);
    after->state = PERSON_KNOWN;
    person_remember_portal(after, association, work->event->meta.actor);
    return wf_applied();
}

void person_follow_import(struct person_work *work)
{
    const struct person_event *event = work->event;
    struct person_state *after = work->after;
    if (event->kind != PERSON_EVENT_STANDING_FACT || after->state != PERSON_KNOWN)
        return;
    if (event->is.fact.imports)
        memcpy(after->unreleased, event->is.fact.association, sizeof after->unreleased);
    else if (event->is.fact.releases && strcmp(after->unreleased, event->is.fact.association) == 0)
        memset(after->unreleased, 0, sizeof after->unreleased);
}
