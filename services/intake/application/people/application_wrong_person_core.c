/* Two portals or associations can use one person ID for different people.  These rules keep an application from
 * using a stranger's record.  If the applicant's ID is such a one, the application stops (`is_mistaken`): it forgets
 * the record's facts, and of what portals and people send, it takes only events that take something back.  If it is
 * a rater's ID, that rating is discounted. */
#include "application_rules.h"

#include <string.h>

static bool takes_back(enum application_event_id kind)
{
    return kind == APPLICATION_EVENT_WITHDRAWN || kind == APPLICATION_EVENT_DECISION_WITHDRAWN ||
           kind == APPLICATION_EVENT_PART_WITHDRAWN || kind == APPLICATION_EVENT_RECALL ||
           kind == APPLICATION_EVENT_UNDO || kind == APPLICATION_EVENT_EXAM_UNRECORDED;
}

enum application_reason_id application_admit(struct application_work *work)
{
    const struct application_event *event = work->event;
    struct application_state *after = work->after;
    if (event->names_erased)
        return APPLICATION_REASON_ERASED;
    if (event->names_unrecognized)
        return APPLICATION_REASON_UNRECOGNIZED;
    if (!event->meta.actor[0])
        return APPLICATION_REASON_NONE;
    /* The record sends no news to a closed application, so each event's own finding counts. */
    if (application_state_is_final(after->state))
        after->is_mistaken = event->names_different;
    bool is_mistaken = after->is_mistaken || event->names_different;
    return is_mistaken && !takes_back(event->kind) ? APPLICATION_REASON_DIFFERENT_PERSON
                                                   : APPLICATION_REASON_NONE;
}

bool application_means_another(const struct application_work *work)
{
    const struct application_event *event = work->event;
    for (int32_t i = 0; i < event->mistaken_count; i++) {
        if (strcmp(event->mistaken[i], work->after->portal) == 0 ||
            strcmp(event->mistaken[i], work->after->registration.association) == 0)
            return true;
    }
    return false;
}

static bool forget_spans(struct application_state *after, const char *person)
{
    int32_t kept = 0, count = after->span_count;
    for (int32_t i = 0; i < count; i++) {
        if (strcmp(after->spans[i].person, person) != 0)
            after->spans[kept++] = after->spans[i];
    }
    memset(&after->spans[kept], 0, (size_t)(count - kept) * sizeof after->spans[0]);
    after->span_count = kept;
    return kept < count;
}

/* Stops an application whose applicant's ID is someone else's.  Its rating requests are canceled
 * too, because the forms show the applicant's name. */
static void stop(struct application_work *work)
{
    struct application_state *after = work->after;
    after->is_mistaken = true;
    after->member_known = after->was_resident = false;
    after->member_until = WF_NO_DATE;
    memset(after->region, 0, sizeof after->region);
    memset(after->country, 0, sizeof after->country);
    memset(&after->opposed, 0, sizeof after->opposed);
    application_close_ratings(work, CANCEL_CLOSED);
}

struct wf_verdict application_drop_person(struct application_work *work)
{
    const struct application_facts *facts = &work->event->is.facts;
    bool news = forget_spans(work->after, facts->person);
    if (facts->role == ROLE_APPLICANT && !work->after->is_mistaken) {
        stop(work);
        news = true;
    }
    if (facts->role == ROLE_RATER)
        news |= application_drop_rater(work, facts->person);
    return news ? wf_applied() : wf_ignored();
}

bool application_end_stop(struct application_work *work)
{
    if (!work->after->is_mistaken)
        return false;
    work->after->is_mistaken = false;
    application_relink_people(work);
    return true;
}
