/* Makes a correction hold against a portal that still has the old value.  When staff or the person change a detail, the
 * record keeps the time and the value that was replaced.  A portal's event from before that time changes nothing.  A
 * later one counts, and if it brings the replaced value back, that is a reversal, of which the correcting association
 * is told.  See SPEC.md, "Whose person it is". */
#include "person_belonging_core.h"
#include "person_rules.h"
#include "wf_applicant.h"
#include "wf_bulk_key.h"

#include <string.h>

/* How far a portal's clock may be ahead of the real time. */
#define CLOCKS_DIFFER (5 * WF_MINUTE)

/* In a sandbox, a portal may go by the real time or by ours.  A time that has not really come yet must be ours. */
bool person_event_precedes(const struct person_work *work, wf_time at, wf_time ahead)
{
    wf_time happened = work->event->meta.happened;
    bool is_real = happened <= work->now - work->event->sender.clock_ahead + CLOCKS_DIFFER;
    return happened && person_is_portal(work->event->meta.actor) &&
           happened < (is_real ? at - ahead : at);
}

/* ---- the details, in one form that can be compared ---- */

/* PERSON_DETAILS: the event states none. */
static enum person_detail detail_of(const struct person_event *event)
{
    static const enum person_event_id kinds[PERSON_DETAILS] = {
        [PERSON_DETAIL_NAME] = PERSON_EVENT_NAME,
        [PERSON_DETAIL_ADDRESS] = PERSON_EVENT_ADDRESS,
        [PERSON_DETAIL_RESIDENCE] = PERSON_EVENT_RESIDENCE,
        [PERSON_DETAIL_LANGUAGE] = PERSON_EVENT_LANGUAGE,
        [PERSON_DETAIL_PROFILE] = PERSON_EVENT_PROFILE};
    enum person_detail detail = 0;
    while (detail < PERSON_DETAILS && kinds[detail] != event->kind)
        detail++;
    return detail;
}

/* Appends what fits.  That is enough for a profile, since the start of a sealed text depends on all of it. */
static void append(struct person_sealed *value, const void *bytes, size_t length)
{
    size_t room = sizeof value->bytes - value->length, taken = length < room ? length : room;
    memcpy(value->bytes + value->length, bytes, taken);
    value->length += (uint16_t)taken;
}

static struct person_sealed value_of(const struct person_state *state, enum person_detail detail)
{
    struct person_sealed value = {};
    if (detail == PERSON_DETAIL_RESIDENCE) {
        append(&value, state->country, strlen(state->country));
        append(&value, state->region, strlen(state->region));
    } else if (detail == PERSON_DETAIL_LANGUAGE) {
        append(&value, state->language, strlen(state->language));
    } else if (detail == PERSON_DETAIL_PROFILE) {
        append(&value, state->profile.bytes, state->profile.length);
    } else {
        value = detail == PERSON_DETAIL_NAME ? state->name : state->email;
    }
    return value;
}

/* ---- before a portal's event ---- */

/* An older name or address passes if it agrees with the correction, since it moves an exam reader's sign-in.  From a
 * portal that may still mean someone else, any but the replaced one passes, since it must be compared. */
bool person_precedes_correction(const struct person_work *work)
{
    const struct person_state *state = work->after;
    const struct person_event *event = work->event;
    enum person_detail detail = detail_of(event);
    if (detail == PERSON_DETAILS || state->state != PERSON_KNOWN)
        return false;
    const struct person_correction *correction = &state->known.corrections[detail];
    if (!correction->at || !person_event_precedes(work, correction->at, correction->ahead))
        return false;
    bool is_name = detail == PERSON_DETAIL_NAME;
    if (!is_name && detail != PERSON_DETAIL_ADDRESS)
        return true;
    if (!state->keeper[0] || person_compared_with(state, event->meta.actor, is_name))
        return person_is_same_text(&event->is.sealed, &correction->replaced);
    return !person_is_same_text(&event->is.sealed, is_name ? &state->name : &state->email);
}

/* ---- after each event ---- */

/* The time stays, so that an older event still changes nothing. */
static void stop_watching(struct person_correction *correction)
{
    wf_time at = correction->at, ahead = correction->ahead;
    memset(correction, 0, sizeof *correction);
    correction->at = at;
    correction->ahead = ahead;
}

/* Imports date nothing, because a list may be older than anything that a portal has.  Nor does the first value of a
 * record without a keeper. */
static void note_correction(struct person_work *work, struct person_correction *correction,
                            const struct person_sealed *was, const struct person_sealed *is)
{
    const struct wf_event_meta *meta = &work->event->meta;
    char association[STAFF_SCOPE_MAX + 1];
    if (!wf_actor_association(meta->actor, association)[0] ||
        wf_bulk_import(meta->actor, meta->message_id)[0] ||
        (was->length == 0 && !work->after->keeper[0]))
        return;
    /* After two corrections in a row, the portal still has the value from before the first. */
    bool portal_lags = correction->replaced.length > 0 && !correction->is_followed;
    bool returns_to_it = portal_lags && person_is_same_text(is, &correction->replaced);
    struct person_sealed replaced = portal_lags && !returns_to_it ? correction->replaced : *was;
    memset(correction, 0, sizeof *correction);
    correction->is_followed = returns_to_it;
    correction->at = work->now;
    correction->ahead = work->event->sender.clock_ahead;
    correction->replaced = replaced;
    memcpy(correction->association, association, strlen(association));
}

static void note_portals_value(struct person_work *work, struct person_correction *correction,
                               const struct person_sealed *was, const struct person_sealed *is)
{
    if (person_is_same_text(was, is))
        correction->is_followed = correction->association[0];
    else if (correction->association[0] && person_is_same_text(is, &correction->replaced))
        correction->reversed_at = work->now;
    else
        stop_watching(correction);
}

void person_follow_corrections(struct person_work *work, const struct person_state *before)
{
    struct person_state *after = work->after;
    enum person_detail stated =
        after->state == PERSON_KNOWN ? detail_of(work->event) : PERSON_DETAILS;
    for (enum person_detail detail = 0; detail < PERSON_DETAILS; detail++) {
        struct person_correction *correction = &after->known.corrections[detail];
        if (detail != stated && !correction->at)
            continue;
        struct person_sealed was = value_of(before, detail), is = value_of(after, detail);
        if (detail == stated && person_is_portal(work->event->meta.actor))
            note_portals_value(work, correction, &was, &is);
        else if (detail == stated && !person_is_same_text(&was, &is))
            note_correction(work, correction, &was, &is);
        if (!person_is_same_text(&is, &correction->replaced))
            correction->reversed_at = 0;
        if (person_is_erased_at(after, correction->association))
            stop_watching(correction);
        /* What an erasure removes, it removes with its past. */
        if (after->state == PERSON_ERASED || (detail != stated && was.length > 0 && is.length == 0))
            memset(correction, 0, sizeof *correction);
    }
}

/* The continuing record's own correction stays, since its value does, but it holds until the later of the two times. */
void person_take_corrections(struct person_state *after, const struct person_state *joined)
{
    for (enum person_detail detail = 0; detail < PERSON_DETAILS; detail++) {
        struct person_correction *own = &after->known.corrections[detail];
        const struct person_correction *theirs = &joined->known.corrections[detail];
        const struct person_correction *later = theirs->at > own->at ? theirs : own;
        wf_time at = later->at, ahead = later->ahead;
        if (!own->association[0])
            memcpy(own, theirs, sizeof *own);
        own->at = at;
        own->ahead = ahead;
    }
}

struct wf_verdict person_rule_accept_reversal(struct person_work *work)
{
    bool has_any = false;
    for (enum person_detail detail = 0; detail < PERSON_DETAILS; detail++) {
        struct person_correction *correction = &work->after->known.corrections[detail];
        if (correction->reversed_at &&
            wf_is_staff_of(work->event->meta.actor, correction->association)) {
            stop_watching(correction);
            has_any = true;
        }
    }
    return has_any ? wf_applied() : wf_ignored();
}
