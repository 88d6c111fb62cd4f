/* The rules for a person's memberships in associations, and for their enrollments as a reviewer.  The record keeps
 * one end date of membership for each association.  A change goes to the person's standing and applications there,
 * and to those at any association whose policy accepts a membership elsewhere.  apply_end_date() decides between
 * dates that conflict or arrive late. */
#include "person_rules.h"

#include <string.h>

/* ---- memberships ---- */

static int32_t find_membership(const struct person_state *state, const char *association)
{
    for (int32_t i = 0; i < state->membership_count; i++) {
        if (strcmp(state->memberships[i].association, association) == 0)
            return i;
    }
    return -1;
}

const struct person_membership *person_membership_at(const struct person_state *state,
                                                     const char *association)
{
    int32_t index = find_membership(state, association);
    return index < 0 ? NULL : &state->memberships[index];
}

static bool accepts_other_memberships(const struct wf_policy_book *book, const char *id, wf_date on)
{
    const struct wf_association *association = wf_policy_association(book, id);
    return association && wf_policy_edition(association, on)->membership == WF_MEMBER_OWN_OR_OTHER;
}

wf_date person_member_until(const struct wf_policy_book *book, const struct person_state *state,
                            const char *association, wf_date on)
{
    bool counts_any = accepts_other_memberships(book, association, on);
    wf_date until = WF_NO_DATE; /* before every day */
    FOR_EACH (one, memberships, state) {
        if ((counts_any || strcmp(one->association, association) == 0) && one->until > until)
            until = one->until;
    }
    return until;
}

/* Sends the end date that counts to the standing at the association.  With `cuts`, it goes as an expiration,
 * because renewal otherwise keeps the latest date that it has seen. */
static void pass_end_date(struct person_work *work, const char *association, bool cuts)
{
    wf_date until = person_member_until(work->policy->book, work->after, association,
                                        wf_time_to_utc_date(work->now));
    struct person_effect *effect = person_push(work, PERSON_PASS_MEMBERSHIP, 0);
    effect->cuts_back = cuts;
    memcpy(effect->association, association, sizeof effect->association);
    effect->until = until;
}

void person_pass_membership(struct person_work *work, const char *association)
{
    wf_date on = wf_time_to_utc_date(work->now);
    if (accepts_other_memberships(work->policy->book, association, on) &&
        person_member_until(work->policy->book, work->after, association, on) != WF_NO_DATE)
        pass_end_date(work, association, false);
}

/* Notifies standings at other associations that accept any membership. */
static void pass_to_others(struct person_work *work, const char *association, bool cuts)
{
    const struct person_state *after = work->after;
    wf_date on = wf_time_to_utc_date(work->now);
    for (int32_t i = 0; i < after->standing_count; i++) {
        const char *other = after->standings[i].association;
        bool skips = strcmp(other, association) == 0 ||
                     !accepts_other_memberships(work->policy->book, other, on);
        for (int32_t j = 0; j < i && !skips; j++)
            skips = strcmp(after->standings[j].association, other) == 0;
        if (!skips)
            pass_end_date(work, other, cuts);
    }
}

void person_pass_memberships(struct person_work *work, const char *association, bool cuts)
{
    pass_end_date(work, association, cuts);
    pass_to_others(work, association, cuts);
}

static void notify_applications(struct person_work *work, const char *association)
{
    wf_date on = wf_time_to_utc_date(work->now);
    for (int32_t i = 0; i < work->after->link_count; i++) {
        const struct person_link *link = &work->after->links[i];
        if (link->role == LINKED_APPLICANT &&
            (strcmp(link->association, association) == 0 ||
             accepts_other_memberships(work->policy->book, link->association, on)))
            person_push(work, PERSON_FACTS, i);
    }
}

/* Makes room by dropping the membership that expired first, if any has. */
static void drop_ended(struct person_work *work)
{
    struct person_state *after = work->after;
    int32_t first = 0;
    for (int32_t i = 1; i < after->membership_count; i++) {
        if (after->memberships[i].until < after->memberships[first].until)
            first = i;
    }
    if (after->memberships[first].until >= wf_time_to_utc_date(work->now))
        return;
    after->memberships[first] = after->memberships[--after->membership_count];
    memset(&after->memberships[after->membership_count], 0, sizeof after->memberships[0]);
}

/* Applies a membership's end date.  Staff and imports replace it.  A portal's events count in the
 * order of their times: a verification only lengthens, and an expiration only shortens.  So with
 * December 31 on record, a portal's June 30 changes nothing, but June 30 from staff does. */
static void apply_end_date(struct person_work *work, struct person_membership *membership,
                           wf_date until)
{
    const struct wf_event_meta *meta = &work->event->meta;
    bool is_expiry = work->event->kind == PERSON_EVENT_MEMBERSHIP_EXPIRED;
    bool is_portal = person_is_portal(meta->actor);
    wf_time event_time = is_portal && meta->happened ? meta->happened : work->now;
    event_time = event_time < work->now ? event_time : work->now;
    wf_time ahead = is_portal && meta->happened ? 0 : work->event->sender.clock_ahead;
    /* An expiration that is older than the last verification is ignored.  A verification that is older than the
     * last expiration or correction cannot reach beyond the date which that one set. */
    if (is_expiry &&
        person_event_precedes(work, membership->verified_at, membership->verified_ahead))
        return;
    if (!is_expiry && person_event_precedes(work, membership->cut_at, membership->cut_ahead) &&
        until > membership->cut_until)
        until = membership->cut_until;
    /* A date from staff or an import is a correction if it shortens the membership.  Without `verified_at`, any date
     * of theirs is one, because renewal may have a later date. */
    bool corrects = !is_portal && membership->until != WF_NO_DATE &&
                    (until < membership->until || membership->verified_at == 0);
    /* Remembers a correction, or an expiration that shortens the membership or differs from the last one. */
    if (is_expiry ? until < membership->until || until != membership->cut_until : corrects) {
        membership->cut_at = event_time;
        membership->cut_ahead = ahead;
        membership->cut_until = until;
    }
    /* After a lapse, even the same date is news: staff also confirm that it began in time. */
    bool confirms_after_lapse =
        !is_portal && person_has_status_at(work->after, membership->association, PERSON_LAPSED);
    if (!is_expiry && (until > membership->until || corrects || confirms_after_lapse)) {
        membership->verified_at = event_time;
        membership->verified_ahead = ahead;
    }
    if (is_expiry ? until < membership->until : until > membership->until || corrects)
        membership->until = until;
    /* A correction goes to renewal twice: as an expiration that cuts the old date back, and then as a verification. */
    if (is_expiry || corrects)
        person_pass_memberships(work, membership->association, true);
    if (!is_expiry)
        person_pass_memberships(work, membership->association, false);
}

static struct wf_verdict set_membership(struct person_work *work, wf_date until)
{
    struct person_state *after = work->after;
    const char *association = work->event->is.fact.association;
    int32_t index = find_membership(after, association);
    enum person_reason_id reason = person_may_pass_on(work, association);
    if (reason != PERSON_REASON_NONE)
        return person_refuse(reason);
    if (index < 0 && after->membership_count == PERSON_MEMBERSHIPS)
        drop_ended(work);
    if (index < 0 && after->membership_count == PERSON_MEMBERSHIPS)
        return person_refuse(PERSON_REASON_MEMBERSHIPS_FULL);
    person_set_known_and_keeper(work);
    if (index < 0) {
        index = after->membership_count++;
        after->memberships[index].until = WF_NO_DATE;
    }
    memcpy(after->memberships[index].association, association,
           sizeof after->memberships[index].association);
    notify_applications(work, association);
    apply_end_date(work, &after->memberships[index], until);
    return wf_applied();
}

/* Renewal first gets an expiration, which cuts the replaced date back, and then a verification of any former date. */
void person_restore_membership(struct person_work *work, const char *association,
                               const struct person_membership *former)
{
    struct person_state *after = work->after;
    int32_t index = find_membership(after, association);
    if (index < 0)
        return;
    if (former->association[0]) {
        after->memberships[index] = *former;
    } else {
        after->memberships[index] = after->memberships[--after->membership_count];
        memset(&after->memberships[after->membership_count], 0, sizeof *former);
    }
    notify_applications(work, association);
    person_pass_memberships(work, association, true);
    if (former->association[0] && former->until != WF_NO_DATE)
        person_pass_memberships(work, association, false);
}

/* Without an end date, the association's rule computes one from the purchase date. */
struct wf_verdict person_rule_membership_verified(struct person_work *work)
{
    wf_date until = work->event->is.fact.until;
    wf_date bought = work->event->is.fact.bought;
    const struct wf_association *association =
        wf_policy_association(work->policy->book, work->event->is.fact.association);
    if (until == WF_NO_DATE && bought == WF_NO_DATE)
        return person_refuse(PERSON_REASON_MEMBERSHIP_UNDATED);
    if (until == WF_NO_DATE && association)
        until = wf_policy_membership_end(wf_policy_edition(association, bought), bought);
    return set_membership(work, until);
}

/* A membership that expired on a day was valid through the day before. */
struct wf_verdict person_rule_membership_expired(struct person_work *work)
{
    wf_date on = work->event->is.fact.until;
    return set_membership(work, on == WF_NO_DATE ? WF_NO_DATE : on - 1);
}

/* ---- enrollments as reviewer ---- */

const struct person_enrolment *person_enrolment_at(const struct person_state *state,
                                                   const char *association)
{
    const struct person_enrolment *best = NULL;
    FOR_EACH (enrolment, enrolments, state) {
        if (strcmp(enrolment->association, association) != 0)
            continue;
        if (!best || (best->until != WF_NO_DATE &&
                      (enrolment->until == WF_NO_DATE || enrolment->until > best->until)))
            best = enrolment;
    }
    return best;
}

/* Drops expired enrollments and returns the first free index. */
static int32_t drop_enrolments(struct person_work *work)
{
    struct person_state *after = work->after;
    wf_date today = wf_time_to_utc_date(work->now);
    int32_t kept = 0;
    for (int32_t i = 0; i < after->enrolment_count; i++) {
        wf_date until = after->enrolments[i].until;
        if (until == WF_NO_DATE || until >= today)
            after->enrolments[kept++] = after->enrolments[i];
    }
    memset(&after->enrolments[kept], 0,
           (size_t)(after->enrolment_count - kept) * sizeof after->enrolments[0]);
    after->enrolment_count = kept;
    return kept;
}

struct wf_verdict person_rule_enrolled(struct person_work *work)
{
    struct person_state *after = work->after;
    const struct person_enrolment *enrolment = &work->event->is.enrolment;
    int32_t index = 0;
    if (!wf_policy_association(work->policy->book, enrolment->association))
        return person_refuse(PERSON_REASON_ASSOCIATION_UNKNOWN);
    while (index < after->enrolment_count &&
           (strcmp(after->enrolments[index].association, enrolment->association) != 0 ||
            after->enrolments[index].category != enrolment->category ||
            after->enrolments[index].age_line != enrolment->age_line))
        index++;
    if (index == PERSON_ENROLMENTS)
        index = drop_enrolments(work);
    if (index == PERSON_ENROLMENTS)
        return person_refuse(PERSON_REASON_ENROLMENTS_FULL);
    person_set_known_and_keeper(work);
    if (index == after->enrolment_count)
        after->enrolment_count++;
    after->enrolments[index] = *enrolment;
    person_notify_links(work, PERSON_FACTS, LINKED_REVIEWER, enrolment->association);
    return wf_applied();
}
