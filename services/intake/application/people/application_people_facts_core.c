/* The rules cannot read other records, so an application keeps its own copy of what it needs to know about its
 * people.  It links to the records of its applicant, raters, reviewers, and providers of supervision, which then
 * send PERSON_FACTS events.  application_rule_person_facts() takes these by role, and ignores one that has nothing
 * new.  A span is a period in which someone was endorsed or vetted; the first section answers questions about the
 * stored spans.  A span with category 0 is a vetting. */
#include "application_rules.h"

#include <string.h>

/* ---- endorsements as of any day ---- */

static bool spans_day(const struct application_span *span, wf_date day)
{
    return span->from <= day && (span->until == WF_NO_DATE || span->until >= day);
}

static bool is_asked_for(const struct application_span *span, const struct application_asked *asked)
{
    return span->category > 0 && strcmp(span->person, asked->person) == 0 &&
           (!asked->association || strcmp(span->association, asked->association) == 0) &&
           (asked->categories == 0 || (asked->categories >> span->category & 1)) &&
           (asked->age_line == 0 || span->age_line == asked->age_line);
}

/* The latest last day of any matching endorsement that covers `day`; WF_NO_DATE: none does. */
static wf_date reach(const struct application_state *state, const struct application_asked *asked,
                     wf_date day)
{
    wf_date reached = WF_NO_DATE;
    FOR_EACH (span, spans, state) {
        wf_date last = span->until == WF_NO_DATE ? INT32_MAX : span->until;
        if (is_asked_for(span, asked) && spans_day(span, day) && last > reached)
            reached = last;
    }
    return reached;
}

bool application_was_endorsed(const struct application_state *state,
                              const struct application_asked *asked)
{
    wf_date day = asked->from;
    for (int32_t i = 0; i <= state->span_count && day <= asked->until; i++) {
        wf_date reached = reach(state, asked, day);
        if (reached == WF_NO_DATE)
            return false;
        if (reached >= asked->until)
            return true;
        day = reached + 1;
    }
    return false;
}

/* Unlike an endorsement, a vetting counts only at the association that gave it. */
bool application_was_vetted(const struct application_state *state, const char *person, wf_date from,
                            wf_date until)
{
    return ANY(span, spans, state,
               span->category == 0 && strcmp(span->person, person) == 0 &&
                   strcmp(span->association, state->registration.association) == 0 &&
                   spans_day(span, from) && spans_day(span, until));
}

bool application_has_history(const struct application_state *state, const char *person)
{
    return ANY(span, spans, state, span->category > 0 && strcmp(span->person, person) == 0);
}

static bool same_span(const struct application_span *a, const struct application_span *b)
{
    return strcmp(a->association, b->association) == 0 && a->category == b->category &&
           a->age_line == b->age_line && a->from == b->from && a->until == b->until &&
           a->is_given_up == b->is_given_up;
}

static bool knows_all(const struct application_state *state, const struct application_facts *facts)
{
    int32_t index = 0;
    FOR_EACH (span, spans, state) {
        if (strcmp(span->person, facts->person) != 0)
            continue;
        if (index == facts->span_count || !same_span(span, &facts->spans[index]))
            return false;
        index++;
    }
    return index == facts->span_count;
}

/* Replaces the person's known endorsements; true if they differ. */
static bool take_spans(struct application_work *work, const struct application_facts *facts)
{
    struct application_state *after = work->after;
    int32_t kept = 0;
    if (knows_all(after, facts))
        return false;
    for (int32_t i = 0; i < after->span_count; i++) {
        if (strcmp(after->spans[i].person, facts->person) != 0)
            after->spans[kept++] = after->spans[i];
    }
    for (int32_t i = 0; i < facts->span_count && kept < APPLICATION_SPANS; i++) {
        after->spans[kept] = facts->spans[i];
        memcpy(after->spans[kept++].person, facts->person, sizeof facts->person);
    }
    int32_t dropped = after->span_count > kept ? after->span_count - kept : 0;
    if (dropped > 0 && facts->role != ROLE_APPLICANT) /* as when a confirmation is undone */
        application_require_recheck(after);
    memset(&after->spans[kept], 0, (size_t)dropped * sizeof after->spans[0]);
    after->span_count = kept;
    FOR_EACH (provider, providers, after) {
        if (strcmp(provider->id, facts->person) == 0)
            provider->is_dated = provider->known && dropped == 0;
    }
    return true;
}

/* ---- who someone is ---- */

/* Stores the record that the person's was joined to; true if it changed.  An erased record no
 * longer reports its join, so the known one stays. */
static bool take_join(const struct application_facts *facts, char kept[static WF_ID_MAX + 1])
{
    if (facts->erased || strcmp(kept, facts->continues_as) == 0)
        return false;
    memcpy(kept, facts->continues_as, sizeof facts->continues_as);
    return true;
}

/* Like take_join(), for a rater or a provider, whose record the coordinator can also link. */
static bool take_identity(const struct application_facts *facts, char kept[static WF_ID_MAX + 1],
                          bool *is_checked)
{
    bool has_changed = !facts->erased && *is_checked != facts->is_checked;
    if (has_changed)
        *is_checked = facts->is_checked;
    return take_join(facts, kept) || has_changed;
}

/* ---- supervisors ---- */

static int32_t find_provider(const struct application_state *state, const char *person)
{
    for (int32_t i = 0; i < state->provider_count; i++) {
        if (strcmp(state->providers[i].id, person) == 0)
            return i;
    }
    return -1;
}

const struct application_provider *application_provider_of(const struct application_state *state,
                                                           const char *person)
{
    int32_t index = find_provider(state, person);
    return index < 0 ? NULL : &state->providers[index];
}

const char *application_who_provided(const struct application_state *state, const char *person)
{
    const struct application_provider *provider = application_provider_of(state, person);
    return provider && provider->continues_as[0] ? provider->continues_as : person;
}

/* The first entry with a provider settles it, so that hours keep the meaning that they were stored with. */
bool application_is_unproven(const struct application_state *state, const char *person)
{
    const struct application_provider *provider = application_provider_of(state, person);
    return provider
               ? provider->is_unproven
               : ANY(rater, raters, state, rater->is_unproven && strcmp(rater->id, person) == 0);
}

/* The event's facts about a rater or a provider, without those that may be a stranger's. */
static struct application_facts trusted_facts(const struct application_work *work)
{
    const struct application_facts *sent = &work->event->is.facts;
    struct application_facts facts = *sent;
    if (!application_is_unproven(work->after, sent->person))
        return facts;
    facts.span_count = 0;
    for (int32_t i = 0; i < sent->span_count; i++) {
        if (!(sent->unproven_spans >> i & 1))
            facts.spans[facts.span_count++] = sent->spans[i];
    }
    if (sent->is_join_unproven)
        memset(facts.continues_as, 0, sizeof facts.continues_as);
    return facts;
}

bool application_is_own_provider(const struct application_state *state, const char *person)
{
    return strcmp(application_who_provided(state, person),
                  state->continues_as[0] ? state->continues_as : state->registration.person) == 0;
}

enum application_reason_id application_add_provider(struct application_work *work,
                                                    const char *person, bool look_only)
{
    struct application_state *after = work->after;
    if (!person[0] || find_provider(after, person) >= 0)
        return APPLICATION_REASON_NONE;
    if (after->provider_count == APPLICATION_PROVIDERS)
        return APPLICATION_REASON_PROVIDERS_FULL;
    if (look_only)
        return APPLICATION_REASON_NONE;
    bool is_unproven = work->event->names_unproven || application_is_unproven(after, person);
    struct application_provider *provider = &after->providers[after->provider_count++];
    provider->is_unproven = is_unproven;
    memcpy(provider->id, person, strlen(person));
    application_link(work, ROLE_PROVIDER, after->provider_count - 1, false);
    return APPLICATION_REASON_NONE;
}

static struct wf_verdict provider_facts(struct application_work *work,
                                        const struct application_facts *facts)
{
    int32_t index = find_provider(work->after, facts->person);
    if (index < 0)
        return wf_ignored();
    struct application_provider *provider = &work->after->providers[index];
    bool has_changed = !provider->known;
    has_changed |= take_spans(work, facts);
    provider->known = true;
    if (take_identity(facts, provider->continues_as, &provider->is_checked)) {
        application_require_recheck(work->after);
        has_changed = true;
    }
    return has_changed ? wf_applied() : wf_ignored();
}

/* ---- facts by role ---- */

enum { REVIEWER_IS_NOT_ENROLLED = 1 }; /* in a reviewer's `enrolled`, where 0 means not known yet */

/* Marks a return's `spans` as current, unless they still show its revoked grant.  True if
 * changed. */
static bool trust_spans(struct application_work *work)
{
    struct application_state *after = work->after;
    if (!after->registration.returning || after->trust == SPANS_TRUSTED ||
        (after->trust == SPANS_OWN_GRANT && requirements_shows_endorsed(after)))
        return false;
    after->trust = SPANS_TRUSTED;
    return true;
}

static struct wf_verdict applicant_facts(struct application_work *work)
{
    struct application_state *after = work->after;
    const struct application_facts *facts = &work->event->is.facts;
    if (strcmp(facts->person, after->registration.person) != 0)
        return wf_ignored();
    after->has_died = facts->has_died;
    if (facts->erased || facts->has_died)
        return application_rule_withdrawal(work);
    bool same = after->member_known && after->member_until == facts->member_until &&
                strcmp(after->region, facts->region) == 0 &&
                strcmp(after->country, facts->country) == 0 &&
                strcmp(after->earlier, facts->earlier) == 0 &&
                memcmp(&after->opposed, &facts->opposed, sizeof after->opposed) == 0;
    bool has_changed = application_end_stop(work);
    has_changed |= take_spans(work, facts);
    has_changed |= trust_spans(work);
    has_changed |= take_join(facts, after->continues_as);
    has_changed |= application_take_sanction(work, &facts->sanction);
    if (same && !has_changed)
        return wf_ignored();
    if (after->earlier[0] && !facts->earlier[0])
        after->earlier_ended = application_today(work);
    after->member_known = true;
    after->member_until = facts->member_until;
    memcpy(after->region, facts->region, sizeof after->region);
    memcpy(after->country, facts->country, sizeof after->country);
    memcpy(after->earlier, facts->earlier, sizeof after->earlier);
    after->opposed = facts->opposed;
    application_welcome(work);
    return wf_applied();
}

static struct wf_verdict rater_facts(struct application_work *work,
                                     const struct application_facts *facts)
{
    const char *person = facts->person;
    if (!application_is_rater(work->after, person))
        return wf_ignored();
    bool has_changed = take_spans(work, facts);
    FOR_EACH (rater, raters, work->after) {
        if (strcmp(rater->id, person) != 0)
            continue;
        has_changed |= take_identity(facts, rater->continues_as, &rater->is_checked);
        has_changed |= rater->is_held != facts->is_held;
        rater->is_held = facts->is_held;
    }
    if (facts->has_died)
        has_changed |= application_lose_rater(work, person);
    bool asked = application_rater_linked(work, person).step == WF_APPLIED;
    return has_changed || asked ? wf_applied() : wf_ignored();
}

static struct wf_verdict reviewer_facts(struct application_work *work)
{
    const struct application_facts *facts = &work->event->is.facts;
    int32_t index = application_find_reviewer(work->after, facts->person);
    bool enrolled = facts->enrolled && (facts->enrolled_until == WF_NO_DATE ||
                                        facts->enrolled_until >= application_today(work));
    uint8_t enrollment = enrolled ? REVIEWER_IS_ENROLLED : REVIEWER_IS_NOT_ENROLLED;
    if (index < 0 || work->after->reviewers[index].by_staff ||
        work->after->reviewers[index].enrolled == enrollment)
        return wf_ignored();
    work->after->reviewers[index].enrolled = enrollment;
    application_send_outcome(work, INTAKE_OUTCOME_REVIEWER_CHECKED)->outcome.reviewer = index;
    if (work->after->state == APPLICATION_UNDER_REVIEW)
        application_resolve(work);
    return wf_applied();
}

struct wf_verdict application_rule_person_facts(struct application_work *work)
{
    if (application_means_another(work))
        return application_drop_person(work);
    const struct application_facts trusted = trusted_facts(work);
    switch (trusted.role) {
    case ROLE_APPLICANT:
        return applicant_facts(work);
    case ROLE_RATER:
        return rater_facts(work, &trusted);
    case ROLE_REVIEWER:
        return reviewer_facts(work);
    case ROLE_PROVIDER:
        return provider_facts(work, &trusted);
    default:
        return wf_ignored();
    }
}
