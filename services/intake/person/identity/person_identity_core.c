/* The rules that change who a person is: name, email address, residence, language, and profile.  Of the portals, only
 * the record's keeper may change these, and the first portal that qualifies becomes the keeper here.  The keeper's
 * events may arrive out of order, so the record stores the time of the newest of each kind, and an older one changes
 * nothing.  See SPEC.md, "Whose person it is". */
#include "person_belonging_core.h"
#include "person_rules.h"
#include "wf_applicant.h"

#include <string.h>

bool person_is_portal(const char *actor)
{
    return strncmp(actor, "portal/", strlen("portal/")) == 0;
}

bool person_is_imported(const struct person_state *state)
{
    return ANY(portal, portals, state, !person_is_portal(portal->portal));
}

void person_set_known_and_keeper(struct person_work *work)
{
    struct person_state *after = work->after;
    const struct person_event *event = work->event;
    after->state = PERSON_KNOWN;
    if (after->keeper[0] || !person_is_portal(event->meta.actor) || !person_may_keep(after, event))
        return;
    memcpy(after->keeper, event->meta.actor, sizeof after->keeper);
    after->known.stated_at = (struct person_times){0};
    person_note_keeper(work);
}

/* Where the time of the keeper's newest event of this kind is stored.  NULL if the event is not the
 * keeper's, has no time, or is of a kind that is not ordered. */
static wf_time *newest_time(const struct person_work *work)
{
    struct person_times *times = &work->after->known.stated_at;
    wf_time *const of_kind[PERSON_EVENT_COUNT] = {[PERSON_EVENT_NAME] = &times->name,
                                                  [PERSON_EVENT_ADDRESS] = &times->address,
                                                  [PERSON_EVENT_RESIDENCE] = &times->residence,
                                                  [PERSON_EVENT_LANGUAGE] = &times->language,
                                                  [PERSON_EVENT_PROFILE] = &times->profile};
    const struct wf_event_meta *meta = &work->event->meta;
    return work->after->state == PERSON_KNOWN && meta->happened && person_is_portal(meta->actor) &&
                   strcmp(work->after->keeper, meta->actor) == 0
               ? of_kind[work->event->kind]
               : NULL;
}

/* True if the event is older than the keeper's newest of its kind.  A stored time more than a day ahead is a
 * mistake, and does not outdate an event with a plausible time: after a name dated 2099, one dated today counts. */
bool person_is_outdated(const struct person_work *work)
{
    const wf_time *newest = newest_time(work);
    wf_time event_time = work->event->meta.happened, latest_plausible = work->now + WF_DAY;
    return newest && event_time < *newest &&
           (*newest <= latest_plausible || event_time > latest_plausible);
}

void person_note_time(struct person_work *work)
{
    wf_time *newest = newest_time(work);
    if (newest)
        *newest = work->event->meta.happened;
}

bool person_has_other_keeper(const struct person_work *work)
{
    const char *actor = person_actor_of(work->event);
    return work->after->keeper[0] && strcmp(work->after->keeper, actor) != 0 &&
           !wf_is_staff(actor) && !wf_is_applicant(actor);
}

void person_remember_portal(struct person_state *state, const char *association, const char *portal)
{
    FOR_EACH (one, portals, state) {
        if (strcmp(one->association, association) == 0 && strcmp(one->portal, portal) == 0)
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

void person_set_name(struct person_work *work, const struct person_sealed *name)
{
    work->after->name = *name;
    person_touch_papers(work);
}

void person_set_address(struct person_work *work, const struct person_sealed *email)
{
    bool has_changed = !person_is_same_text(&work->after->email, email);
    if (has_changed && work->after->email.length > 0)
        work->after->addressed_at = work->now;
    work->after->email = *email;
    if (has_changed)
        person_notify_links(work, PERSON_ADDRESS_MOVED, LINKED_RATER, NULL);
    person_touch_papers(work);
}

struct wf_verdict person_rule_name(struct person_work *work)
{
    if (person_has_other_keeper(work))
        return person_refuse(PERSON_REASON_OTHER_PORTAL);
    person_set_known_and_keeper(work);
    if (person_compare_keepers_text(work))
        person_set_name(work, &work->event->is.sealed);
    return wf_applied();
}

struct wf_verdict person_rule_address(struct person_work *work)
{
    if (person_has_other_keeper(work))
        return person_refuse(PERSON_REASON_OTHER_PORTAL);
    person_set_known_and_keeper(work);
    if (!person_compare_keepers_text(work))
        return wf_applied();
    person_set_address(work, &work->event->is.sealed);
    person_end_holds(work, &work->event->sender.serves);
    return wf_applied();
}

struct wf_verdict person_rule_residence(struct person_work *work)
{
    if (person_has_other_keeper(work))
        return person_refuse(PERSON_REASON_OTHER_PORTAL);
    person_set_known_and_keeper(work);
    memcpy(work->after->region, work->event->is.residence.region, sizeof work->after->region);
    memcpy(work->after->country, work->event->is.residence.country, sizeof work->after->country);
    person_notify_links(work, PERSON_FACTS, LINKED_APPLICANT, NULL);
    return wf_applied();
}

struct wf_verdict person_rule_language(struct person_work *work)
{
    const char *language = work->event->is.language;
    if (person_has_other_keeper(work))
        return person_refuse(PERSON_REASON_OTHER_PORTAL);
    if (strcmp(language, "en") != 0 && strcmp(language, "es") != 0)
        return person_refuse(PERSON_REASON_LANGUAGE_UNKNOWN);
    person_set_known_and_keeper(work);
    memcpy(work->after->language, language, sizeof work->after->language);
    return wf_applied();
}

struct wf_verdict person_rule_profile(struct person_work *work)
{
    if (person_has_other_keeper(work))
        return person_refuse(PERSON_REASON_OTHER_PORTAL);
    person_set_known_and_keeper(work);
    work->after->profile = work->event->is.profile;
    person_touch_papers(work);
    return wf_applied();
}
