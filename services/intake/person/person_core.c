/* The rules for a person's record.  SPEC 3. */

#include "person_core.h"

#include "person_staff_core.h"
#include "wf_grid.h"
#include "wf_staff.h"

#include <string.h>

const struct wf_reason person_reasons[PERSON_REASON_COUNT] = {
#define PERSON_REASON(symbol, its_code, its_text)                                                  \
    [PERSON_REASON_##symbol] = {.code = its_code, .text = its_text},
#include "person_reasons.def"
#undef PERSON_REASON
};

const char *person_state_name(enum person_state_id state)
{
    static const char *const names[PERSON_STATE_COUNT] = {
#define PERSON_STATE(symbol, name) [PERSON_##symbol] = name,
#include "person_states.def"
#undef PERSON_STATE
    };
    return names[state];
}

struct person_work {
    const struct intake_policy *policy;
    const struct person_event *event;
    wf_time now;
    struct person_state *after;
    struct person_effects *effects;
};

/* The list holds an effect forevery link, portal and activity, so it cannot overflow. */
static struct person_effect *person_push(struct person_work *work, enum person_effect_id kind,
                                         int32_t index)
{
    struct person_effect *effect = &work->effects->list[work->effects->count++];
    effect->kind = kind;
    effect->index = index;
    return effect;
}

static struct wf_verdict person_refuse(enum person_reason_id reason)
{
    return wf_refused((uint16_t)reason);
}

bool person_is_portal(const char *actor)
{
    return strncmp(actor, "portal/", strlen("portal/")) == 0;
}

bool person_is_imported(const struct person_state *state, const char *association)
{
    for (int32_t i = 0; i < state->portal_count; i++) {
        if (!person_is_portal(state->portals[i].portal) &&
            (!association || strcmp(state->portals[i].association, association) == 0))
            return true;
    }
    return false;
}

/* True if the event shows that its portal serves an association that imported the person.  The door
 * has checked any association in the event; for sealed events, the sealing step checked the portal. */
static bool speaks_for_her(const struct person_event *event, const struct person_state *state)
{
    switch ((int)event->kind) {
    case PERSON_EVENT_NAME:
    case PERSON_EVENT_ADDRESS:
    case PERSON_EVENT_PROFILE:
        return true;
    case PERSON_EVENT_MEMBERSHIP_VERIFIED:
    case PERSON_EVENT_MEMBERSHIP_EXPIRED:
    case PERSON_EVENT_STANDING_FACT:
        return person_is_imported(state, event->is.fact.association);
    case PERSON_EVENT_VERIFIED:
        return person_is_imported(state, event->is.verified.association);
    default:
        return false;
    }
}

/* The first portal to send an event about a person becomes their keeper.  An operator never does.
 * SPEC 3.2. */
static void person_meet(struct person_work *work)
{
    struct person_state *after = work->after;
    after->state = PERSON_KNOWN;
    if (!after->keeper[0] && person_is_portal(work->event->meta.actor) &&
        (!person_is_imported(after, NULL) || speaks_for_her(work->event, after)))
        memcpy(after->keeper, work->event->meta.actor, sizeof after->keeper);
}

/* Staff pass, because person_staff_may() has judged them. */
static bool is_kept_elsewhere(const struct person_work *work)
{
    const char *actor = person_actor_of(work->event);
    return work->after->keeper[0] && strcmp(work->after->keeper, actor) != 0 && !wf_is_staff(actor);
}

/* One effect notifies all pages, and covers several roles. */
static void tell_pages(struct person_work *work, uint32_t roles, const char *association)
{
    struct person_effects *effects = work->effects;
    struct person_effect *effect = NULL;
    if (!work->after->pages)
        return;
    for (int32_t i = 0; i < effects->count && !effect; i++) {
        if (effects->list[i].kind == PERSON_TELL_PAGES &&
            strcmp(effects->list[i].association, association) == 0)
            effect = &effects->list[i];
    }
    if (!effect) {
        effect = person_push(work, PERSON_TELL_PAGES, 0);
        memcpy(effect->association, association, strlen(association));
    }
    effect->categories |= roles;
}

/* Notifies the links that have this role.  A NULL association means all associations. */
static void person_tell_links(struct person_work *work, enum person_effect_id kind, int32_t role,
                              const char *association)
{
    if (role != LINKED_APPLICANT)
        tell_pages(work, kind == PERSON_ADDRESS_MOVED ? 1 : 1u << role,
                   association ? association : "");
    for (int32_t i = 0; i < work->after->link_count; i++) {
        const struct person_link *link = &work->after->links[i];
        if (link->role == role && (!association || strcmp(link->association, association) == 0))
            person_push(work, kind, i);
    }
}

/* Papers connected with the person reread their record. */
static void person_touch_papers(struct person_work *work)
{
    person_tell_links(work, PERSON_TOUCHED, LINKED_PAPER, NULL);
    if (work->after->reader[0])
        person_push(work, PERSON_TOUCH_READER, 0);
}

/* Sends changed endorsements to every link that depends on them: all except reviewers and papers. */
static void person_tell_spans(struct person_work *work)
{
    person_tell_links(work, PERSON_FACTS, LINKED_APPLICANT, NULL);
    person_tell_links(work, PERSON_FACTS, LINKED_RATER, NULL);
    person_tell_links(work, PERSON_FACTS, LINKED_PROVIDER, NULL);
    person_tell_links(work, PERSON_FACTS, LINKED_SUPERVISED, NULL);
}

/* Returns why an event cannot go to the standing at this association, or NONE. */
static enum person_reason_id person_may_pass_on(const struct person_work *work,
                                                const char *association)
{
    if (!association[0])
        return PERSON_REASON_ASSOCIATION_MISSING;
    if (!wf_policy_association(work->policy->book, association))
        return PERSON_REASON_ASSOCIATION_UNKNOWN;
    if (strlen(association) + 1 + strlen(work->event->meta.self.id) > WF_ID_MAX)
        return PERSON_REASON_PERSON_ID_LONG;
    return PERSON_REASON_NONE;
}

/* A full list drops its oldest portal; in practice no one has sixteen. */
static void person_remember_portal(struct person_state *state, const char *association,
                                   const char *portal)
{
    for (int32_t i = 0; i < state->portal_count; i++) {
        if (strcmp(state->portals[i].association, association) == 0 &&
            strcmp(state->portals[i].portal, portal) == 0)
            return;
    }
    if (state->portal_count == PERSON_PORTALS) {
        memmove(&state->portals[0], &state->portals[1],
                (PERSON_PORTALS - 1) * sizeof state->portals[0]);
        state->portal_count--;
    }
    struct person_portal *known = &state->portals[state->portal_count++];
    memset(known, 0, sizeof *known);
    memcpy(known->association, association, strlen(association));
    memcpy(known->portal, portal, strlen(portal));
}

/* Looks at the first `before` standings only. */
static bool has_standing_at(const struct person_state *state, const char *association,
                            int32_t before)
{
    for (int32_t i = 0; i < before; i++) {
        if (strcmp(state->standings[i].association, association) == 0)
            return true;
    }
    return false;
}

/* ---- name, address, and facts for renewal ---- */

static struct wf_verdict rule_nothing_new(struct person_work *work)
{
    (void)work;
    return wf_ignored();
}

static struct wf_verdict rule_refuse_erased(struct person_work *work)
{
    (void)work;
    return person_refuse(PERSON_REASON_ERASED);
}

static struct wf_verdict rule_refuse_joined(struct person_work *work)
{
    (void)work;
    return person_refuse(PERSON_REASON_JOINED_ELSEWHERE);
}

static struct wf_verdict rule_refuse_unknown(struct person_work *work)
{
    (void)work;
    return person_refuse(PERSON_REASON_UNKNOWN);
}

static struct wf_verdict rule_name(struct person_work *work)
{
    if (is_kept_elsewhere(work))
        return person_refuse(PERSON_REASON_OTHER_PORTAL);
    person_meet(work);
    work->after->name = work->event->is.sealed;
    person_touch_papers(work);
    return wf_applied();
}

static struct wf_verdict rule_address(struct person_work *work)
{
    if (is_kept_elsewhere(work))
        return person_refuse(PERSON_REASON_OTHER_PORTAL);
    person_meet(work);
    if (work->after->email.length > 0 &&
        memcmp(&work->after->email, &work->event->is.sealed, sizeof work->after->email) != 0)
        work->after->addressed_at = work->now;
    work->after->email = work->event->is.sealed;
    person_tell_links(work, PERSON_ADDRESS_MOVED, LINKED_RATER, NULL);
    person_touch_papers(work);
    return wf_applied();
}

static struct wf_verdict rule_residence(struct person_work *work)
{
    if (is_kept_elsewhere(work))
        return person_refuse(PERSON_REASON_OTHER_PORTAL);
    person_meet(work);
    memcpy(work->after->region, work->event->is.residence.region, sizeof work->after->region);
    memcpy(work->after->country, work->event->is.residence.country, sizeof work->after->country);
    person_tell_links(work, PERSON_FACTS, LINKED_APPLICANT, NULL);
    return wf_applied();
}

static struct wf_verdict rule_profile(struct person_work *work)
{
    if (is_kept_elsewhere(work))
        return person_refuse(PERSON_REASON_OTHER_PORTAL);
    person_meet(work);
    work->after->profile = work->event->is.profile;
    person_touch_papers(work);
    return wf_applied();
}

/* The first enrollment gives an exam reader their random name, which never changes.  SPEC 12. */
static struct wf_verdict rule_reader(struct person_work *work)
{
    person_meet(work);
    if (!work->after->reader[0])
        memcpy(work->after->reader, work->event->is.reader.name, sizeof work->after->reader);
    person_push(work, PERSON_PUT_READER, 0);
    return wf_applied();
}

static struct wf_verdict rule_standing_fact(struct person_work *work)
{
    enum person_reason_id reason = person_may_pass_on(work, work->event->is.fact.association);
    if (reason != PERSON_REASON_NONE)
        return person_refuse(reason);
    if (!person_is_portal(work->event->meta.actor) && !wf_is_staff(work->event->meta.actor))
        person_remember_portal(work->after, work->event->is.fact.association,
                               work->event->meta.actor);
    person_meet(work);
    person_push(work, PERSON_PASS_ON, 0);
    return wf_applied();
}

/* The portal serves both associations, and from now on gets outcomes from the new one too. */
static struct wf_verdict rule_transferred(struct person_work *work)
{
    enum person_reason_id reason = person_may_pass_on(work, work->event->is.fact.association);
    if (reason == PERSON_REASON_NONE)
        reason = person_may_pass_on(work, work->event->is.fact.target);
    if (reason != PERSON_REASON_NONE)
        return person_refuse(reason);
    person_meet(work);
    person_remember_portal(work->after, work->event->is.fact.target, work->event->meta.actor);
    person_push(work, PERSON_PASS_ON, 0);
    return wf_applied();
}

/* ---- links: the applications, papers, and people that follow a person (SPEC 3.3) ---- */

int32_t person_find_link(const struct person_link *links, int32_t count,
                         const struct person_link *link)
{
    for (int32_t i = 0; i < count; i++) {
        if (links[i].role == link->role && strcmp(links[i].application, link->application) == 0)
            return i;
    }
    return -1;
}

void person_cut_link(struct person_link *links, int32_t *count, int32_t place)
{
    --*count; /* the order stays: it says which application came first */
    memmove(&links[place], &links[place + 1], (size_t)(*count - place) * sizeof links[0]);
    memset(&links[*count], 0, sizeof links[0]);
}

/* Folded FNV-1a.  It locates stored links, so it must never change. */
static int32_t page_of(const struct person_link *link)
{
    uint32_t hash = 2166136261u;
    for (const char *at = link->application; *at; at++)
        hash = (hash ^ (uint8_t)*at) * 16777619u;
    return (int32_t)((hash ^ hash >> 16) % PERSON_PAGES);
}

/* Returns the link's index, -1 if a page stores it, or PERSON_LINKS if there is no room. */
static int32_t person_keep_link(struct person_work *work, const struct person_link *link)
{
    struct person_state *after = work->after;
    int32_t place = person_find_link(after->links, after->link_count, link);
    int32_t page = page_of(link);
    bool is_own = link->role == LINKED_APPLICANT;
    if (place < 0 && !is_own &&
        (after->pages >> page & 1 || after->link_count >= PERSON_OWN_LINKS)) {
        after->pages |= 1u << page;
        person_push(work, PERSON_KEEP_ON_PAGE, page);
        return -1;
    }
    if (place < 0 && after->link_count == PERSON_LINKS)
        return PERSON_LINKS;
    if (after->state == PERSON_NONE)
        after->state = PERSON_KNOWN;
    if (place < 0)
        place = after->link_count++;
    after->links[place] = *link;
    return place;
}

static struct wf_verdict person_drop_link(struct person_work *work, const struct person_link *link)
{
    struct person_state *after = work->after;
    int32_t place = person_find_link(after->links, after->link_count, link);
    if (place >= 0)
        person_cut_link(after->links, &after->link_count, place);
    else if (after->pages >> page_of(link) & 1)
        person_push(work, PERSON_KEEP_ON_PAGE, page_of(link));
    else
        return wf_ignored();
    return wf_applied();
}

static struct wf_verdict rule_linked(struct person_work *work)
{
    const struct person_link *link = &work->event->is.linked.link;
    if (work->event->is.linked.ended)
        return person_drop_link(work, link);
    int32_t place = person_keep_link(work, link);
    if (place == PERSON_LINKS)
        return person_refuse(PERSON_REASON_LINKS_FULL);
    if (link->role == LINKED_APPLICANT)
        person_remember_portal(work->after, link->association, work->event->is.linked.portal);
    if (link->role == LINKED_PAPER)
        person_push(work, PERSON_TOUCHED, place)->categories = 1;
    else
        person_push(work, PERSON_FACTS, place);
    return wf_applied();
}

/* ---- memberships (SPEC 3.4) ---- */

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
    int32_t place = find_membership(state, association);
    return place < 0 ? NULL : &state->memberships[place];
}

static bool takes_others(const struct wf_policy_book *book, const char *id, wf_date on)
{
    const struct wf_association *association = wf_policy_association(book, id);
    return association && wf_policy_edition(association, on)->membership == WF_MEMBER_OWN_OR_OTHER;
}

wf_date person_member_until(const struct wf_policy_book *book, const struct person_state *state,
                            const char *association, wf_date on)
{
    bool any = takes_others(book, association, on);
    wf_date until = WF_NO_DATE; /* before every day */
    for (int32_t i = 0; i < state->membership_count; i++) {
        const struct person_membership *one = &state->memberships[i];
        if ((any || strcmp(one->association, association) == 0) && one->until > until)
            until = one->until;
    }
    return until;
}

static void pass(struct person_work *work, const char *association)
{
    struct person_effect *effect = person_push(work, PERSON_PASS_MEMBERSHIP, 0);
    memcpy(effect->association, association, sizeof effect->association);
    effect->until = person_member_until(work->policy->book, work->after, association,
                                        wf_time_to_utc_date(work->now));
}

/* Sends the membership to a new standing, if its association accepts memberships in others. */
static void person_pass_membership(struct person_work *work, const char *association)
{
    wf_date on = wf_time_to_utc_date(work->now);
    if (takes_others(work->policy->book, association, on) &&
        person_member_until(work->policy->book, work->after, association, on) != WF_NO_DATE)
        pass(work, association);
}

/* Notifies standings at other associations that accept any membership. */
static void pass_to_others(struct person_work *work, const char *association)
{
    const struct person_state *after = work->after;
    wf_date on = wf_time_to_utc_date(work->now);
    for (int32_t i = 0; i < after->standing_count; i++) {
        const char *other = after->standings[i].association;
        bool told = strcmp(other, association) == 0 || !takes_others(work->policy->book, other, on);
        for (int32_t j = 0; j < i && !told; j++)
            told = strcmp(after->standings[j].association, other) == 0;
        if (!told)
            pass(work, other);
    }
}

static void tell_applications(struct person_work *work, const char *association)
{
    wf_date on = wf_time_to_utc_date(work->now);
    for (int32_t i = 0; i < work->after->link_count; i++) {
        const struct person_link *link = &work->after->links[i];
        if (link->role == LINKED_APPLICANT &&
            (strcmp(link->association, association) == 0 ||
             takes_others(work->policy->book, link->association, on)))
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

static struct wf_verdict set_membership(struct person_work *work, wf_date until)
{
    struct person_state *after = work->after;
    const char *association = work->event->is.fact.association;
    int32_t place = find_membership(after, association);
    enum person_reason_id reason = person_may_pass_on(work, association);
    if (reason != PERSON_REASON_NONE)
        return person_refuse(reason);
    if (place < 0 && after->membership_count == PERSON_MEMBERSHIPS)
        drop_ended(work);
    if (place < 0 && after->membership_count == PERSON_MEMBERSHIPS)
        return person_refuse(PERSON_REASON_MEMBERSHIPS_FULL);
    person_meet(work);
    if (place < 0)
        place = after->membership_count++;
    memcpy(after->memberships[place].association, association,
           sizeof after->memberships[place].association);
    after->memberships[place].until = until;
    tell_applications(work, association);
    if (takes_others(work->policy->book, association, wf_time_to_utc_date(work->now)))
        pass(work, association);
    else
        person_push(work, PERSON_PASS_ON, 0);
    pass_to_others(work, association);
    return wf_applied();
}

/* Without an end date, the association's rule computes one from the purchase date. */
static struct wf_verdict rule_membership_verified(struct person_work *work)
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
static struct wf_verdict rule_membership_expired(struct person_work *work)
{
    wf_date on = work->event->is.fact.until;
    return set_membership(work, on == WF_NO_DATE ? WF_NO_DATE : on - 1);
}

/* ---- enrollments as reviewer ---- */

const struct person_enrolment *person_enrolment_at(const struct person_state *state,
                                                   const char *association)
{
    const struct person_enrolment *best = NULL;
    for (int32_t i = 0; i < state->enrolment_count; i++) {
        const struct person_enrolment *enrolment = &state->enrolments[i];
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

static struct wf_verdict rule_enrolled(struct person_work *work)
{
    struct person_state *after = work->after;
    const struct person_enrolment *enrolment = &work->event->is.enrolment;
    int32_t place = 0;
    if (!wf_policy_association(work->policy->book, enrolment->association))
        return person_refuse(PERSON_REASON_ASSOCIATION_UNKNOWN);
    while (place < after->enrolment_count &&
           (strcmp(after->enrolments[place].association, enrolment->association) != 0 ||
            after->enrolments[place].category != enrolment->category ||
            after->enrolments[place].age_line != enrolment->age_line))
        place++;
    if (place == PERSON_ENROLMENTS)
        place = drop_enrolments(work);
    if (place == PERSON_ENROLMENTS)
        return person_refuse(PERSON_REASON_ENROLMENTS_FULL);
    person_meet(work);
    if (place == after->enrolment_count)
        after->enrolment_count++;
    after->enrolments[place] = *enrolment;
    person_tell_links(work, PERSON_FACTS, LINKED_REVIEWER, enrolment->association);
    return wf_applied();
}

enum { HUNDREDTHS_OF_A_DAY = 2400, KEPT_MONTHS = 48 };

/* ---- hours for renewals (SPEC 3.5) ---- */

static void pass_to_all(struct person_work *work, int32_t activity)
{
    if (work->after->standing_count > 0)
        person_push(work, PERSON_PASS_ACTIVITY, activity);
}

/* A new standing gets all hours on record. */
static void person_pass_activities(struct person_work *work, const char *association)
{
    for (int32_t i = 0; i < work->after->activity_count; i++) {
        if (!work->after->activities[i].is_asked)
            memcpy(person_push(work, PERSON_PASS_ACTIVITY, i)->association, association,
                   strlen(association));
    }
}

static int32_t find_activity(const struct person_state *state, const char *id)
{
    for (int32_t i = 0; i < state->activity_count; i++) {
        if (strcmp(state->activities[i].id, id) == 0)
            return i;
    }
    return -1;
}

static bool is_same(const struct person_activity *a, const struct person_activity *b)
{
    return a->topic == b->topic && a->training == b->training && a->rsc == b->rsc &&
           a->peer == b->peer && a->reviewing == b->reviewing && a->from == b->from &&
           a->until == b->until && strcmp(a->provider, b->provider) == 0;
}

static bool may_add(const struct person_work *work)
{
    const struct person_state *after = work->after;
    const char *actor = work->event->meta.actor;
    if (!is_kept_elsewhere(work) || strcmp(actor, PERSON_SELF) == 0)
        return true;
    for (int32_t i = 0; i < after->portal_count; i++) {
        if (strcmp(after->portals[i].portal, actor) == 0)
            return true;
    }
    return false;
}

/* The same provider's hours of the same days would count twice. */
static bool overlaps(const struct person_state *state, const struct person_activity *activity)
{
    for (int32_t i = 0; i < state->activity_count && activity->provider[0]; i++) {
        const struct person_activity *other = &state->activities[i];
        if (other->rsc > 0 && strcmp(other->provider, activity->provider) == 0 &&
            other->from <= activity->until && activity->from <= other->until)
            return true;
    }
    return false;
}

static enum person_reason_id implausible(const struct person_work *work,
                                         const struct person_activity *activity)
{
    wf_date tomorrow = wf_time_to_utc_date(work->now) + 1; /* a portal may be east of us */
    int64_t hours = (int64_t)activity->training + activity->rsc;
    if (activity->until < activity->from)
        return PERSON_REASON_DATES_REVERSED;
    if (activity->until > tomorrow)
        return PERSON_REASON_DATE_IMPLAUSIBLE;
    if (activity->training < 0 || activity->rsc < 0 || hours == 0)
        return PERSON_REASON_HOURS_MISSING;
    if (hours > (int64_t)HUNDREDTHS_OF_A_DAY * (activity->until - activity->from + 1))
        return PERSON_REASON_HOURS_IMPLAUSIBLE;
    if (activity->training > 0 && activity->topic == 0)
        return PERSON_REASON_TOPIC_MISSING;
    if (strcmp(activity->provider, work->event->meta.self.id) == 0)
        return PERSON_REASON_PROVIDER_IS_SELF;
    if (activity->rsc > 0 && overlaps(work->after, activity))
        return PERSON_REASON_ACTIVITY_OVERLAPS;
    return PERSON_REASON_NONE;
}

/* Stops following a provider once no entry names them. */
static void leave_provider(struct person_work *work, const char *provider)
{
    for (int32_t i = 0; i < work->after->activity_count; i++) {
        if (strcmp(work->after->activities[i].provider, provider) == 0)
            return;
    }
    if (provider[0])
        memcpy(person_push(work, PERSON_LEAVE_PROVIDER, 0)->portal, provider, strlen(provider));
}

static void cut_activity(struct person_work *work, int32_t place)
{
    struct person_state *after = work->after;
    char provider[WF_ID_MAX + 1];
    memcpy(provider, after->activities[place].provider, sizeof provider);
    after->activity_count--;
    memmove(&after->activities[place], &after->activities[place + 1],
            (size_t)(after->activity_count - place) * sizeof after->activities[0]);
    memset(&after->activities[after->activity_count], 0, sizeof after->activities[0]);
    leave_provider(work, provider);
}

/* Drops all hours and stops following their providers. */
static void person_forget_activities(struct person_work *work)
{
    while (work->after->activity_count > 0)
        cut_activity(work, work->after->activity_count - 1);
}

/* No cycle is longer than three years and its grace. */
static void drop_old_activities(struct person_work *work)
{
    wf_date from = wf_date_add_months(wf_time_to_utc_date(work->now), -KEPT_MONTHS);
    for (int32_t i = work->after->activity_count; i-- > 0;) {
        if (work->after->activities[i].until < from)
            cut_activity(work, i);
    }
}

/* Hours with a provider go to renewal only after the provider's record has answered. */
static void ask_or_pass(struct person_work *work, int32_t place)
{
    struct person_activity *activity = &work->after->activities[place];
    activity->is_asked = activity->is_followed = activity->rsc > 0 && activity->provider[0];
    if (activity->is_asked)
        person_push(work, PERSON_ASK_PROVIDER, place);
    else
        pass_to_all(work, place);
}

/* Starts following the providers of hours stored by an earlier release, which asked only once. */
static void person_follow_providers(struct person_work *work)
{
    struct person_state *after = work->after;
    for (int32_t i = 0; i < after->activity_count; i++) {
        struct person_activity *activity = &after->activities[i];
        if (activity->is_followed || activity->rsc == 0 || !activity->provider[0])
            continue;
        person_push(work, PERSON_ASK_PROVIDER, i);
        for (int32_t j = i; j < after->activity_count; j++) { /* one answer covers all entries */
            if (after->activities[j].rsc > 0 &&
                strcmp(after->activities[j].provider, activity->provider) == 0)
                after->activities[j].is_followed = true;
        }
    }
}

static struct wf_verdict rule_activity(struct person_work *work)
{
    struct person_state *after = work->after;
    const struct person_activity *activity = &work->event->is.activity;
    if (!may_add(work))
        return person_refuse(PERSON_REASON_OTHER_PORTAL);
    int32_t place = find_activity(after, activity->id);
    if (place >= 0)
        return is_same(&after->activities[place], activity)
                   ? wf_applied()
                   : person_refuse(PERSON_REASON_ACTIVITY_DIFFERS);
    enum person_reason_id reason = implausible(work, activity);
    if (reason != PERSON_REASON_NONE)
        return person_refuse(reason);
    if (after->activity_count == PERSON_ACTIVITIES)
        drop_old_activities(work);
    if (after->activity_count == PERSON_ACTIVITIES)
        return person_refuse(PERSON_REASON_ACTIVITIES_FULL);
    person_meet(work);
    place = after->activity_count++;
    after->activities[place] = *activity;
    ask_or_pass(work, place);
    return wf_applied();
}

/* True if the entry is on record, under this ID or another. */
static bool is_there(const struct person_state *state, const struct person_activity *activity)
{
    if (find_activity(state, activity->id) >= 0 || (activity->rsc > 0 && overlaps(state, activity)))
        return true;
    for (int32_t i = 0; i < state->activity_count; i++) {
        if (is_same(&state->activities[i], activity))
            return true;
    }
    return false;
}

/* Adds hours from a joined record, skipping duplicates. */
static void person_take_activity(struct person_work *work, const struct person_activity *activity)
{
    struct person_state *after = work->after;
    if (is_there(after, activity) || strcmp(activity->provider, work->event->meta.self.id) == 0)
        return;
    if (after->activity_count == PERSON_ACTIVITIES)
        drop_old_activities(work);
    if (after->activity_count == PERSON_ACTIVITIES)
        return; /* as many hours as any renewal needs */
    int32_t place = after->activity_count++;
    after->activities[place] = *activity;
    ask_or_pass(work, place);
}

static struct wf_verdict rule_activity_withdrawn(struct person_work *work)
{
    struct person_state *after = work->after;
    int32_t place = find_activity(after, work->event->is.withdrawn.activity);
    if (place < 0)
        return person_refuse(PERSON_REASON_ACTIVITY_UNKNOWN);
    if (!may_add(work))
        return person_refuse(PERSON_REASON_OTHER_PORTAL);
    cut_activity(work, place);
    if (after->standing_count > 0)
        person_push(work, PERSON_PASS_WITHDRAWN, 0);
    return wf_applied();
}

/* ---- what a provider was endorsed as (SPEC 3.6) ---- */

static uint32_t endorsed_as(const struct person_span *spans, int32_t count, wf_date on)
{
    uint32_t categories = 0;
    for (int32_t i = 0; i < count; i++) {
        if (spans[i].from <= on && (spans[i].until == WF_NO_DATE || on <= spans[i].until))
            categories |= 1u << spans[i].category;
    }
    return categories;
}

/* The asker becomes a link, so they also get later changes. */
static struct wf_verdict rule_provider_asked(struct person_work *work)
{
    const struct person_link *link = &work->event->is.asked.link;
    if (work->event->is.asked.ended)
        return person_drop_link(work, link);
    if (person_keep_link(work, link) == PERSON_LINKS)
        return person_refuse(PERSON_REASON_LINKS_FULL);
    person_push(work, PERSON_FACTS, -1);
    return wf_applied();
}

/* Handles an earlier release's answer, which covers one entry and is never updated. */
static struct wf_verdict hear_once(struct person_work *work)
{
    struct person_state *after = work->after;
    int32_t place = find_activity(after, work->event->is.told.activity);
    if (place < 0 || !after->activities[place].is_asked)
        return wf_ignored();
    after->activities[place].is_asked = false;
    after->activities[place].categories = work->event->is.told.categories;
    pass_to_all(work, place);
    return wf_applied();
}

static struct wf_verdict rule_provider_told(struct person_work *work)
{
    struct person_state *after = work->after;
    const char *provider = work->event->is.told.provider;
    bool news = false;
    if (!provider[0])
        return hear_once(work);
    for (int32_t i = 0; i < after->activity_count; i++) {
        struct person_activity *activity = &after->activities[i];
        uint32_t categories = endorsed_as(work->event->is.told.spans,
                                          work->event->is.told.span_count, activity->from);
        if (activity->rsc == 0 || strcmp(activity->provider, provider) != 0 ||
            (!activity->is_asked && activity->categories == categories))
            continue;
        activity->is_asked = false;
        activity->categories = categories;
        pass_to_all(work, i);
        news = true;
    }
    return news ? wf_applied() : wf_ignored();
}

/* ---- periods of endorsement (SPEC 3.6) ---- */

static bool is_of(const struct person_span *span, const struct person_standing *standing)
{
    return !span->is_verified && span->category == standing->category &&
           span->age_line == standing->age_line &&
           strcmp(span->association, standing->association) == 0;
}

static struct person_span *open_span(struct person_state *state,
                                     const struct person_standing *standing)
{
    for (int32_t i = 0; i < state->span_count; i++) {
        struct person_span *span = &state->spans[i];
        if (span->until == WF_NO_DATE && is_of(span, standing))
            return span;
    }
    return NULL;
}

static void drop_span(struct person_state *state, int32_t place)
{
    state->span_count--;
    memmove(&state->spans[place], &state->spans[place + 1],
            (size_t)(state->span_count - place) * sizeof state->spans[0]);
    memset(&state->spans[state->span_count], 0, sizeof state->spans[0]);
}

/* Makes room by dropping the period that ended first, which is the least likely to be needed. */
static void drop_oldest(struct person_state *state)
{
    int32_t oldest = 0;
    for (int32_t i = 1; i < state->span_count; i++) {
        wf_date until = state->spans[i].until;
        if (until != WF_NO_DATE &&
            (state->spans[oldest].until == WF_NO_DATE || until < state->spans[oldest].until))
            oldest = i;
    }
    drop_span(state, oldest);
}

/* A withdrawn grant or import counts as never held. */
static bool forget_span(struct person_state *state, const struct person_standing *standing)
{
    for (int32_t i = state->span_count; i-- > 0;) {
        if (is_of(&state->spans[i], standing)) {
            drop_span(state, i);
            return true;
        }
    }
    return false;
}

/* Reopens a period if the endorsement is active again without a gap. */
static bool go_on(struct person_state *state, const struct person_standing *standing)
{
    for (int32_t i = state->span_count; i-- > 0;) {
        struct person_span *span = &state->spans[i];
        if (is_of(span, standing) && span->until >= standing->since - 1) {
            span->until = WF_NO_DATE;
            span->from = span->from < standing->since ? span->from : standing->since;
            return true;
        }
    }
    return false;
}

static void begin_span(struct person_state *state, const struct person_standing *standing)
{
    if (state->span_count == PERSON_SPANS)
        drop_oldest(state);
    struct person_span *span = &state->spans[state->span_count++];
    memcpy(span->association, standing->association, sizeof span->association);
    span->category = standing->category;
    span->age_line = standing->age_line;
    span->from = standing->since;
    span->until = WF_NO_DATE;
}

/* Starts or ends a period when an endorsement becomes active or inactive. */
static void person_note_span(struct person_work *work, const struct person_standing *standing)
{
    struct person_state *after = work->after;
    struct person_span *span = open_span(after, standing);
    bool active = standing->status == STANDING_ACTIVE;
    if (standing->status == STANDING_WITHDRAWN) {
        if (!forget_span(after, standing))
            return;
    } else if (active == (span != NULL) || standing->since == WF_NO_DATE) {
        return;
    } else if (!active) {
        span->until = standing->since - 1;
    } else if (!go_on(after, standing)) {
        begin_span(after, standing);
    }
    person_tell_spans(work);
}

/* Finds a period that an association verified.  Returns span_count if there is none. */
static int32_t find_verified(const struct person_state *state, const struct person_span *verified)
{
    int32_t place = 0;
    while (place < state->span_count &&
           (!state->spans[place].is_verified ||
            state->spans[place].category != verified->category ||
            state->spans[place].age_line != verified->age_line ||
            state->spans[place].from != verified->from ||
            strcmp(state->spans[place].association, verified->association) != 0))
        place++;
    return place;
}

/* An association verifies an endorsement held elsewhere, or vets a provider. */
static struct wf_verdict rule_verified(struct person_work *work)
{
    struct person_state *after = work->after;
    const struct person_span *verified = &work->event->is.verified;
    if (!wf_policy_association(work->policy->book, verified->association))
        return person_refuse(PERSON_REASON_ASSOCIATION_UNKNOWN);
    if (verified->until != WF_NO_DATE && verified->until < verified->from)
        return person_refuse(PERSON_REASON_DATES_REVERSED);
    int32_t place = find_verified(after, verified);
    if (place == PERSON_SPANS)
        return person_refuse(PERSON_REASON_SPANS_FULL);
    person_meet(work);
    if (place == after->span_count)
        after->span_count++;
    after->spans[place] = *verified;
    person_tell_spans(work);
    return wf_applied();
}

static struct wf_verdict rule_verified_withdrawn(struct person_work *work)
{
    struct person_state *after = work->after;
    int32_t place = find_verified(after, &work->event->is.verified);
    if (place == after->span_count)
        return person_refuse(PERSON_REASON_SPAN_UNKNOWN);
    drop_span(after, place);
    person_tell_spans(work);
    return wf_applied();
}

/* ---- standings, SPEC 3.4 ---- */

/* Tells the portals of the person's applications at the association, or their keeper if there are
 * none. */
static void tell_portals(struct person_work *work, enum person_effect_id kind, int32_t index,
                         const char *association)
{
    struct person_state *after = work->after;
    bool told = false;
    for (int32_t i = 0; i < after->portal_count; i++) {
        if (strcmp(after->portals[i].association, association) != 0 ||
            !person_is_portal(after->portals[i].portal))
            continue;
        struct person_effect *effect = person_push(work, kind, index);
        memcpy(effect->portal, after->portals[i].portal, sizeof effect->portal);
        told = true;
    }
    if (!told && after->keeper[0])
        memcpy(person_push(work, kind, index)->portal, after->keeper, sizeof after->keeper);
}

static int32_t find_standing(const struct person_state *state,
                             const struct person_standing *standing)
{
    int32_t place = 0;
    while (place < state->standing_count &&
           (strcmp(state->standings[place].association, standing->association) != 0 ||
            state->standings[place].category != standing->category ||
            state->standings[place].age_line != standing->age_line))
        place++;
    return place;
}

static void cut_standing(struct person_state *state, int32_t place)
{
    state->standing_count--;
    memmove(&state->standings[place], &state->standings[place + 1],
            (size_t)(state->standing_count - place) * sizeof state->standings[0]);
    memset(&state->standings[state->standing_count], 0, sizeof state->standings[0]);
}

/* Drops one standing that is no longer active. */
static void make_room(struct person_state *state)
{
    for (int32_t i = 0; i < state->standing_count; i++) {
        if (state->standings[i].status != STANDING_ACTIVE) {
            cut_standing(state, i);
            return;
        }
    }
}

/* Stores the standing, or removes it if it was withdrawn.  Returns NONE on success. */
static enum person_reason_id keep_standing(struct person_state *after,
                                           const struct person_standing *standing)
{
    int32_t place = find_standing(after, standing);
    if (standing->status == STANDING_WITHDRAWN) {
        if (place < after->standing_count)
            cut_standing(after, place);
        return PERSON_REASON_NONE;
    }
    if (place == PERSON_STANDINGS) {
        make_room(after);
        place = after->standing_count;
    }
    if (place == PERSON_STANDINGS)
        return PERSON_REASON_STANDINGS_FULL;
    if (place == after->standing_count)
        after->standing_count++;
    struct person_standing was = after->standings[place];
    after->standings[place] = *standing;
    after->standings[place].ended =
        was.ended + (was.status == STANDING_ACTIVE && standing->status != STANDING_ACTIVE);
    return PERSON_REASON_NONE;
}

static struct wf_verdict rule_standing_changed(struct person_work *work)
{
    struct person_state *after = work->after;
    const struct person_standing *standing = &work->event->is.standing;
    bool is_new = !has_standing_at(after, standing->association, after->standing_count);
    enum person_reason_id reason = keep_standing(after, standing);
    if (reason != PERSON_REASON_NONE)
        return person_refuse(reason);
    if (after->state == PERSON_NONE)
        after->state = PERSON_KNOWN;
    person_note_span(work, standing);
    tell_portals(work, PERSON_TELL_STANDING, 0, standing->association);
    if (is_new && has_standing_at(after, standing->association, after->standing_count)) {
        person_pass_activities(work, standing->association);
        person_pass_membership(work, standing->association);
    }
    return wf_applied();
}

/* This record was joined into another, which takes over any active standing. */
static struct wf_verdict rule_standing_handed(struct person_work *work)
{
    const struct person_standing *standing = &work->event->is.standing;
    (void)keep_standing(work->after, standing);
    if (standing->status == STANDING_ACTIVE)
        memcpy(person_push(work, PERSON_HAND_STANDING, 0)->association, standing->association,
               sizeof standing->association);
    return wf_applied();
}

/* Nothing changes here: the portal hears what renewal decided about its event. */
static struct wf_verdict rule_fact_refused(struct person_work *work)
{
    person_push(work, PERSON_TELL_REFUSAL, 0);
    return wf_applied();
}

static struct wf_verdict rule_noted(struct person_work *work)
{
    tell_portals(work, PERSON_TELL_NOTE, 0, work->event->is.note.association);
    return wf_applied();
}

/* ---- erasure (SPEC 3.7) ---- */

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

/* Adds one effect for each association where renewal may have data about the person. */
static void person_tell_standings(struct person_work *work, enum person_effect_id kind)
{
    const struct person_state *after = work->after;
    for (int32_t i = 0; i < after->standing_count; i++) {
        const char *association = after->standings[i].association;
        if (!has_standing_at(after, association, i))
            memcpy(person_push(work, kind, 0)->association, association,
                   sizeof after->standings[i].association);
    }
    for (int32_t i = 0; i < after->membership_count; i++) {
        const char *association = after->memberships[i].association;
        if (!has_standing_at(after, association, after->standing_count))
            memcpy(person_push(work, kind, 0)->association, association,
                   sizeof after->memberships[i].association);
    }
}

static void destroy_key(struct person_work *work)
{
    work->after->key_due = work->now + DESTROYED_AGAIN_AFTER;
    person_push(work, PERSON_DESTROY_KEY, 0);
}

/* Erases without checking who asked. */
static struct wf_verdict person_erase_all(struct person_work *work)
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
    /* Their rating links stop working, their own applications end, and other applications get empty
     * facts. */
    person_tell_links(work, PERSON_ADDRESS_MOVED, LINKED_RATER, NULL);
    person_tell_links(work, PERSON_FACTS, LINKED_REVIEWER, NULL);
    person_tell_spans(work);
    person_touch_papers(work);
    destroy_key(work);
    return wf_applied();
}

static struct wf_verdict rule_erase(struct person_work *work)
{
    memcpy(work->after->erasure, work->event->meta.message_id, sizeof work->after->erasure);
    return may_erase(work) ? person_erase_all(work) : person_refuse(PERSON_REASON_OTHER_PORTAL);
}

/* Retries until the key's destruction is confirmed. */
static struct wf_verdict rule_destroy_again(struct person_work *work)
{
    if (work->after->key_due == 0 || work->now < work->after->key_due)
        return wf_ignored();
    destroy_key(work);
    return wf_applied();
}

static struct wf_verdict rule_key_destroyed(struct person_work *work)
{
    if (work->after->key_due == 0)
        return wf_ignored();
    work->after->key_due = 0;
    memset(work->after->erasure, 0, sizeof work->after->erasure);
    person_push(work, PERSON_TELL_ERASED, 0);
    return wf_applied();
}

/* ---- joining two records: the one that continues (SPEC 3.8) ---- */

static struct wf_verdict rule_join(struct person_work *work)
{
    const struct person_state *after = work->after;
    const char *other = work->event->is.join.person;
    if (strcmp(other, work->event->meta.self.id) == 0)
        return person_refuse(PERSON_REASON_JOINED_WITH_SELF);
    if (is_kept_elsewhere(work))
        return person_refuse(PERSON_REASON_OTHER_PORTAL);
    for (int32_t i = 0; i < after->other_count; i++) {
        if (strcmp(after->others[i].id, other) == 0) {
            person_push(work, PERSON_TELL_UNCHANGED, 0);
            return wf_applied();
        }
    }
    if (after->other_count == PERSON_OTHERS)
        return person_refuse(PERSON_REASON_OTHERS_FULL);
    person_meet(work);
    person_push(work, PERSON_JOIN_OTHER, 0);
    return wf_applied();
}

static void take_memberships(struct person_work *work, const struct person_state *said)
{
    struct person_state *after = work->after;
    for (int32_t i = 0; i < said->membership_count; i++) {
        const struct person_membership *theirs = &said->memberships[i];
        int32_t place = 0;
        while (place < after->membership_count &&
               strcmp(after->memberships[place].association, theirs->association) != 0)
            place++;
        if (place == PERSON_MEMBERSHIPS ||
            (place < after->membership_count && after->memberships[place].until >= theirs->until))
            continue;
        if (place == after->membership_count)
            after->membership_count++;
        after->memberships[place] = *theirs;
        struct person_effect *effect = person_push(work, PERSON_PASS_MEMBERSHIP, 0);
        memcpy(effect->association, theirs->association, sizeof effect->association);
        effect->until = theirs->until;
    }
}

static void take_enrolments(struct person_state *after, const struct person_state *said)
{
    for (int32_t i = 0; i < said->enrolment_count; i++) {
        const struct person_enrolment *theirs = &said->enrolments[i];
        int32_t place = 0;
        while (place < after->enrolment_count &&
               (after->enrolments[place].category != theirs->category ||
                after->enrolments[place].age_line != theirs->age_line ||
                strcmp(after->enrolments[place].association, theirs->association) != 0))
            place++;
        if (place == PERSON_ENROLMENTS)
            return;
        if (place == after->enrolment_count)
            after->enrolments[after->enrolment_count++] = *theirs;
        else if (after->enrolments[place].until != WF_NO_DATE &&
                 (theirs->until == WF_NO_DATE || theirs->until > after->enrolments[place].until))
            after->enrolments[place].until = theirs->until;
    }
}

static void take_spans(struct person_state *after, const struct person_state *said)
{
    for (int32_t i = 0; i < said->span_count && after->span_count < PERSON_SPANS; i++) {
        const struct person_span *theirs = &said->spans[i];
        bool is_known = false;
        for (int32_t j = 0; j < after->span_count && !is_known; j++) {
            const struct person_span *own = &after->spans[j];
            is_known = own->category == theirs->category && own->age_line == theirs->age_line &&
                       own->from == theirs->from && own->is_verified == theirs->is_verified &&
                       strcmp(own->association, theirs->association) == 0;
        }
        if (!is_known)
            after->spans[after->span_count++] = *theirs;
    }
}

static void take_sealed(struct person_state *after, const struct person_state *said)
{
    if (after->name.length == 0)
        after->name = said->name;
    if (after->email.length == 0)
        after->email = said->email;
    if (after->profile.length == 0)
        after->profile = said->profile;
    if (!after->region[0] && !after->country[0]) {
        memcpy(after->region, said->region, sizeof after->region);
        memcpy(after->country, said->country, sizeof after->country);
    }
    if (!after->reader[0])
        memcpy(after->reader, said->reader, sizeof after->reader);
}

static void tell_everybody(struct person_work *work)
{
    const struct person_state *after = work->after;
    person_tell_spans(work);
    for (int32_t i = 0; i < after->enrolment_count; i++) {
        const char *association = after->enrolments[i].association;
        if (person_enrolment_at(after, association) == &after->enrolments[i])
            person_tell_links(work, PERSON_FACTS, LINKED_REVIEWER, association);
    }
    person_touch_papers(work);
}

static struct wf_verdict rule_take_over(struct person_work *work)
{
    struct person_state *after = work->after;
    const struct person_state *said = &work->event->is.said;
    if (strcmp(said->joined, work->event->meta.self.id) != 0 || after->other_count == PERSON_OTHERS)
        return wf_ignored();
    memcpy(after->others[after->other_count++].id, work->event->meta.from.id,
           sizeof after->others[0].id);
    if (after->reader[0] && said->reader[0] && strcmp(after->reader, said->reader) != 0)
        person_push(work, PERSON_END_READER, 0); /* or they could read one paper twice */
    take_sealed(after, said);
    take_memberships(work, said);
    take_enrolments(after, said);
    take_spans(after, said);
    for (int32_t i = 0; i < said->portal_count; i++)
        person_remember_portal(after, said->portals[i].association, said->portals[i].portal);
    for (int32_t i = 0; i < said->activity_count; i++)
        person_take_activity(work, &said->activities[i]);
    tell_everybody(work);
    return wf_applied();
}

/* ---- joining two records: the one that ends, and forwards from then on ---- */

/* A record with a sanction or a leave must continue, because the event that ends either goes to the
 * continuing record. */
static bool is_inactive(const struct person_state *state)
{
    for (int32_t i = 0; i < state->standing_count; i++) {
        if (state->standings[i].status == PERSON_ON_LEAVE ||
            state->standings[i].status == PERSON_SANCTIONED)
            return true;
    }
    return false;
}

static struct wf_verdict rule_end_in(struct person_work *work)
{
    struct person_state *after = work->after;
    if (is_kept_elsewhere(work))
        return person_refuse(PERSON_REASON_OTHER_PORTAL);
    if (is_inactive(after))
        return person_refuse(PERSON_REASON_JOINED_INACTIVE);
    after->state = PERSON_JOINED;
    memcpy(after->joined, work->event->is.join.person, sizeof after->joined);
    person_push(work, PERSON_SAY_ALL, 0);
    person_tell_standings(work, PERSON_HAND_STANDING);
    person_forget_activities(work);
    return wf_applied();
}

static struct wf_verdict rule_forward(struct person_work *work)
{
    person_push(work, PERSON_FORWARD, 0);
    return wf_applied();
}

static void copy(struct person_state *after, const struct person_state *said)
{
    after->name = said->name;
    after->email = said->email;
    after->profile = said->profile;
    memcpy(after->region, said->region, sizeof after->region);
    memcpy(after->country, said->country, sizeof after->country);
    after->membership_count = said->membership_count;
    memcpy(after->memberships, said->memberships, sizeof after->memberships);
    after->enrolment_count = said->enrolment_count;
    memcpy(after->enrolments, said->enrolments, sizeof after->enrolments);
    after->span_count = said->span_count;
    memcpy(after->spans, said->spans, sizeof after->spans);
}

/* If two records were joined into each other at the same time, the one with the lower ID continues. */
static struct wf_verdict undo(struct person_work *work)
{
    struct person_state *after = work->after;
    if (strcmp(work->event->meta.self.id, work->event->meta.from.id) > 0)
        return wf_ignored();
    after->state = PERSON_KNOWN;
    memset(after->joined, 0, sizeof after->joined);
    return rule_take_over(work);
}

static struct wf_verdict rule_mirror(struct person_work *work)
{
    struct person_state *after = work->after;
    const struct person_state *said = &work->event->is.said;
    if (strcmp(work->event->meta.from.id, after->joined) != 0)
        return wf_ignored();
    if (strcmp(said->joined, work->event->meta.self.id) == 0)
        return undo(work);
    if (said->state == PERSON_ERASED) {
        memset(after->joined, 0, sizeof after->joined);
        return person_erase_all(work);
    }
    bool moved = after->email.length != said->email.length ||
                 memcmp(after->email.bytes, said->email.bytes, said->email.length) != 0;
    copy(after, said);
    if (moved)
        person_tell_links(work, PERSON_ADDRESS_MOVED, LINKED_RATER, NULL);
    person_tell_links(work, PERSON_FACTS, LINKED_APPLICANT, NULL);
    tell_everybody(work);
    return wf_applied();
}

/* ---- the machine ---- */

typedef struct wf_verdict rule_f(struct person_work *work);
static rule_f *const cells[PERSON_EVENT_COUNT][PERSON_STATE_COUNT] = {
#define WF_CELLS(event, ...) WF_ROW(PERSON_STATE_COUNT, rule_, __VA_ARGS__),
#include "person_cells.def"
#undef WF_CELLS
};

/* SAID: the event states a fact about the person, so a repeat changes nothing.  SHARED: joined records
 * get a copy of the change. */
enum { SAID = 1, SHARED = 2 };
static const int meaning[PERSON_EVENT_COUNT] = {
    [PERSON_EVENT_NAME] = SAID | SHARED,
    [PERSON_EVENT_ADDRESS] = SAID | SHARED,
    [PERSON_EVENT_RESIDENCE] = SAID | SHARED,
    [PERSON_EVENT_PROFILE] = SAID | SHARED,
    [PERSON_EVENT_MEMBERSHIP_VERIFIED] = SAID | SHARED,
    [PERSON_EVENT_MEMBERSHIP_EXPIRED] = SAID | SHARED,
    [PERSON_EVENT_ENROLLED] = SAID | SHARED,
    [PERSON_EVENT_VERIFIED] = SAID | SHARED,
    [PERSON_EVENT_ACTIVITY] = SAID,
    [PERSON_EVENT_VERIFIED_WITHDRAWN] = SHARED,
    [PERSON_EVENT_STANDING_CHANGED] = SHARED,
    [PERSON_EVENT_ERASURE] = SHARED,
    [PERSON_EVENT_SAID] = SHARED,
};

/* Compares the states, ignoring the keeper and whether the person was known. */
static bool says_nothing_new(const struct person_state *before, struct person_state *after)
{
    struct person_portal keeper;
    enum person_state_id state = after->state;
    memcpy(keeper.portal, after->keeper, sizeof keeper.portal);
    memcpy(after->keeper, before->keeper, sizeof after->keeper);
    after->state = before->state;
    /* States start zeroed and are copied whole, so their padding is equal. */
    bool is_same = memcmp(before, after, sizeof *before) == 0; // NOLINT
    memcpy(after->keeper, keeper.portal, sizeof after->keeper);
    after->state = state;
    return is_same;
}

/* A new record becomes the association's, and the portals hear of an act once it counts.  SPEC 3.12. */
static void finish_staff_act(struct person_work *work, const struct person_state *before,
                             bool is_same)
{
    const struct person_event *event = work->event;
    char association[STAFF_PLACE_MAX + 1];
    if (!wf_staff_association(person_actor_of(event), association)[0])
        return;
    if (event->kind == PERSON_EVENT_FACT_REFUSED ? event->is.refusal.applied : !is_same)
        tell_portals(work, PERSON_TELL_STAFF_ACT, 0, association);
    if (!before->keeper[0] && before->portal_count == 0 && work->after->state == PERSON_KNOWN)
        person_remember_portal(work->after, association, STAFF_ACTOR);
}

/* A repeated fact changes nothing: rating links stay valid, and only the sender is told.  SPEC 3.2. */
static void finish(struct person_work *work, const struct person_state *before)
{
    struct person_state *after = work->after;
    int what = meaning[work->event->kind];
    bool is_same = says_nothing_new(before, after);
    if (is_same && what & SAID && before->state != PERSON_JOINED) {
        memset(work->effects, 0, sizeof *work->effects);
        person_push(work, PERSON_TELL_UNCHANGED, 0);
    }
    if (!is_same && what & SHARED && after->other_count > 0)
        person_push(work, PERSON_SAY_OTHERS, 0);
    finish_staff_act(work, before, is_same);
    person_follow_providers(work);
    after->is_listed = after->name.length > 0 || after->email.length > 0;
}

struct wf_verdict person_step(const void *policy, const void *before, const void *event,
                              wf_time now, void *after, void *effects)
{
    const struct person_state *person = before;
    struct person_work work = {
        .policy = policy, .event = event, .now = now, .after = after, .effects = effects};
    if (!person_staff_may(person, work.event))
        return person_refuse(PERSON_REASON_OTHER_ASSOCIATION);
    *work.after = *person;
    struct wf_verdict verdict = cells[work.event->kind][person->state](&work);
    if (verdict.step != WF_APPLIED)
        memset(after, 0, sizeof *work.after);
    else
        finish(&work, before);
    return verdict;
}

wf_time person_next_deadline(const void *policy, const void *state)
{
    const struct person_state *person = state;
    (void)policy;
    return person->key_due != 0 ? person->key_due : WF_NEVER;
}

const char *person_earlier_application(const struct person_state *state,
                                       const struct person_link *link)
{
    for (const struct person_link *other = state->links; other < link; other++) {
        if (other->role == LINKED_APPLICANT && strcmp(other->association, link->association) == 0)
            return other->application;
    }
    return "";
}

bool person_holds(const void *state, const char **broken)
{
    const struct person_state *p = state;
    bool bounded = p->membership_count <= PERSON_MEMBERSHIPS &&
                   p->enrolment_count <= PERSON_ENROLMENTS && p->link_count <= PERSON_LINKS &&
                   p->other_count <= PERSON_OTHERS && p->portal_count <= PERSON_PORTALS &&
                   p->standing_count <= PERSON_STANDINGS &&
                   p->activity_count <= PERSON_ACTIVITIES && p->span_count <= PERSON_SPANS;
    bool blank = p->link_count == 0 && p->name.length == 0 && p->email.length == 0;
    if (!bounded)
        *broken = "every collection is bounded";
    else if (p->state == PERSON_NONE && !blank)
        *broken = "an unknown person has nothing";
    else if (p->state == PERSON_ERASED && (p->name.length > 0 || p->email.length > 0 ||
                                           p->activity_count > 0 || p->membership_count > 0))
        *broken = "nothing is kept of an erased person but references";
    else if ((p->state == PERSON_JOINED) != (p->joined[0] != '\0'))
        *broken = "a record ends in another one, or goes on";
    else if (p->key_due != 0 && p->state != PERSON_ERASED)
        *broken = "only the key of an erased person is destroyed";
    else if (p->name.length > PERSON_SEALED || p->email.length > PERSON_SEALED)
        *broken = "sealed texts are bounded";
    else
        return true;
    return false;
}
