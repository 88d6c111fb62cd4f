/* The rules between a person's record and the renewal program.  Renewal owns each standing, which is the person's
 * endorsements at one association.  The record passes payments, renewals, and other such facts on to it, and renewal
 * reports each change back.  From those reports the record keeps a struct person_standing for each endorsement,
 * notifies the portals, and maintains the spans: the periods in which the person was endorsed, which decide whether
 * their ratings and supervision count.  See SPEC.md, "Endorsements of raters and providers". */
#include "badge_dates_core.h"
#include "person_belonging_core.h"
#include "person_rules.h"
#include "person_transfer_core.h"
#include "wf_staff.h"

#include <string.h>

enum person_reason_id person_may_pass_on(const struct person_work *work, const char *association)
{
    if (!association[0])
        return PERSON_REASON_ASSOCIATION_MISSING;
    if (!wf_policy_association(work->policy->book, association))
        return PERSON_REASON_ASSOCIATION_UNKNOWN;
    if (strlen(association) + 1 + strlen(work->event->meta.self.id) > WF_ID_MAX)
        return PERSON_REASON_PERSON_ID_LONG;
    return PERSON_REASON_NONE;
}

bool person_has_status_at(const struct person_state *state, const char *association, int32_t status)
{
    return ANY(standing, standings, state,
               standing->status == status && strcmp(standing->association, association) == 0);
}

bool person_has_standing_at(const struct person_state *state, const char *association,
                            int32_t before)
{
    for (int32_t i = 0; i < before; i++) {
        if (strcmp(state->standings[i].association, association) == 0)
            return true;
    }
    return false;
}

static void restore_membership(struct person_work *work)
{
    const char *association = work->event->is.fact.association;
    struct person_membership former = {.until = work->event->is.fact.until,
                                       .verified_at = work->now};
    if (former.until != WF_NO_DATE)
        memcpy(former.association, association, sizeof former.association);
    person_restore_membership(work, association, &former);
}

struct wf_verdict person_rule_standing_fact(struct person_work *work)
{
    enum person_reason_id reason = person_may_pass_on(work, work->event->is.fact.association);
    if (reason != PERSON_REASON_NONE)
        return person_refuse(reason);
    /* An actor that is neither a portal nor staff, such as an operator who imports, ties the person to the
     * association, unless the event needs an existing case there. */
    if (!person_is_portal(work->event->meta.actor) && !wf_is_staff(work->event->meta.actor) &&
        !person_needs_case(work->event))
        person_remember_portal(work->after, work->event->is.fact.association,
                               work->event->meta.actor);
    person_set_known_and_keeper(work);
    person_push(work, PERSON_PASS_ON, 0);
    if (work->event->is.fact.undone_paper[0])
        person_withdraw_paper_hours(work);
    if (work->event->is.fact.restores_membership)
        restore_membership(work);
    return wf_applied();
}

/* The new association gets the person only once renewal has accepted. */
struct wf_verdict person_rule_transferred(struct person_work *work)
{
    enum person_reason_id reason = person_may_pass_on(work, work->event->is.fact.association);
    if (reason == PERSON_REASON_NONE)
        reason = person_may_pass_on(work, work->event->is.fact.target);
    /* Any of these at the target would end the endorsement.  The refusal does not say which. */
    if (reason == PERSON_REASON_NONE &&
        (person_sanction_at(work->after, work->event->is.fact.target).state == SANCTION_IN_FORCE ||
         person_is_erased_at(work->after, work->event->is.fact.target) ||
         person_erasure_due(work->after, work->event->is.fact.target) != WF_NEVER ||
         person_died_on(work->after, work->event->is.fact.target) != WF_NO_DATE))
        reason = PERSON_REASON_TRANSFER_NOT_POSSIBLE;
    if (reason != PERSON_REASON_NONE)
        return person_refuse(reason);
    person_note_arrival(work->after, work->event);
    person_set_known_and_keeper(work);
    person_push(work, PERSON_PASS_ON, 0);
    return wf_applied();
}

/* ---- periods of endorsement ---- */

static bool is_of(const struct person_span *span, const struct person_standing *standing)
{
    return person_span_is_own(span) && span->category == standing->category &&
           span->age_line == standing->age_line &&
           strcmp(span->association, standing->association) == 0;
}

void person_drop_span(struct person_state *state, int32_t index)
{
    state->span_count--;
    memmove(&state->spans[index], &state->spans[index + 1],
            (size_t)(state->span_count - index) * sizeof state->spans[0]);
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
    person_drop_span(state, oldest);
}

/* Drops the last period of this endorsement, as if it was never held. */
static void forget_span(struct person_state *state, const struct person_standing *standing)
{
    for (int32_t i = state->span_count; i-- > 0;) {
        if (is_of(&state->spans[i], standing)) {
            person_drop_span(state, i);
            return;
        }
    }
}

/* The period that renewal reports.  A report of format 8 has none, and opens or closes one at `since`. */
static struct person_span reported_span(const struct person_work *work,
                                        const struct person_standing *standing)
{
    const struct person_span *open =
        FIRST(span, spans, work->after, span->until == WF_NO_DATE && is_of(span, standing));
    wf_date gone = work->event->gone_on != 0 ? work->event->gone_on : standing->since;
    struct person_span span = {.category = standing->category,
                               .age_line = standing->age_line,
                               .from = standing->held_from != 0 ? standing->held_from
                                       : open != NULL           ? open->from
                                                                : standing->since,
                               .until =
                                   standing->status == STANDING_ACTIVE ? WF_NO_DATE : gone - 1};
    memcpy(span.association, standing->association, sizeof span.association);
    return span;
}

/* Makes the reported period the endorsement's last.  It replaces the later ones, and the one that began on `held_from`,
 * unless that was over by its first day.  Any other that is still open came from a joined record, or
 * an earlier release made one of two, so it keeps its earlier days. */
static void copy_span(struct person_work *work, const struct person_standing *standing,
                      wf_date held_from)
{
    struct person_state *after = work->after;
    const struct person_span last = reported_span(work, standing);
    bool is_missing = last.until == WF_NO_DATE || last.until >= last.from;
    for (int32_t i = after->span_count; i-- > 0;) {
        struct person_span *span = &after->spans[i];
        bool is_open = span->until == WF_NO_DATE;
        if (!is_of(span, standing))
            continue;
        if (span->from < last.from &&
            (span->from != held_from || (!is_open && span->until < last.from))) {
            span->until = is_open ? last.from - 1 : span->until;
        } else if (is_missing) { /* in its place, so that a repeat changes nothing */
            span->from = last.from;
            span->until = last.until;
            is_missing = false;
        } else {
            person_drop_span(after, i);
        }
    }
    if (is_missing && after->span_count == PERSON_SPANS)
        drop_oldest(after);
    if (is_missing)
        after->spans[after->span_count++] = last;
}

/* Updates the periods for a reported standing.  Returns true if they changed. */
static bool note_span(struct person_work *work, const struct person_standing *standing,
                      const struct person_standing *was)
{
    struct person_span spans[PERSON_SPANS];
    memcpy(spans, work->after->spans, sizeof spans);
    /* A return or an approval begins a new period, even if it is dated before the end of the last. */
    bool is_new = was->status != STANDING_ACTIVE &&
                  (standing->status == STANDING_ACTIVE || standing->application[0]);
    wf_date held_from = was->held_from != 0 ? was->held_from : was->since;
    if (standing->status == STANDING_WITHDRAWN)
        forget_span(work->after, standing);
    else if (standing->since != WF_NO_DATE)
        copy_span(work, standing, is_new ? 0 : held_from);
    for (size_t i = 0; i < PERSON_SPANS; i++) {
        const struct person_span *span = &work->after->spans[i];
        if (span->from != spans[i].from || span->until != spans[i].until)
            return true;
    }
    return false;
}

/* Moves the periods to the corrected endorsement, so hours that the person supervised count by
 * it. */
static void correct_spans(struct person_work *work, const struct person_standing *standing)
{
    const struct person_mistake *mistake = &work->event->mistake;
    struct person_standing wrong = *standing;
    wrong.category = mistake->category;
    wrong.age_line = mistake->age_line;
    FOR_EACH (span, spans, work->after) {
        if (!is_of(span, &wrong))
            continue;
        span->category = standing->category;
        span->age_line = standing->age_line;
        /* A first period that ended before the corrected day stays, for the correction's Undo. */
        if (span->from == mistake->from &&
            (span->until == WF_NO_DATE || span->until >= mistake->corrected_from))
            span->from = mistake->corrected_from;
    }
    person_send_spans(work);
}

/* Finds a period that an association verified.  Returns span_count if there is none. */
static int32_t find_verified(const struct person_state *state, const struct person_span *verified)
{
    int32_t index = 0;
    while (index < state->span_count &&
           (!state->spans[index].is_verified ||
            state->spans[index].category != verified->category ||
            state->spans[index].age_line != verified->age_line ||
            state->spans[index].from != verified->from ||
            strcmp(state->spans[index].association, verified->association) != 0))
        index++;
    return index;
}

/* An association verifies an endorsement held elsewhere, or vets a provider. */
struct wf_verdict person_rule_verified(struct person_work *work)
{
    struct person_state *after = work->after;
    const struct person_span *verified = &work->event->is.verified;
    if (!wf_policy_association(work->policy->book, verified->association))
        return person_refuse(PERSON_REASON_ASSOCIATION_UNKNOWN);
    if (verified->until != WF_NO_DATE && verified->until < verified->from)
        return person_refuse(PERSON_REASON_DATES_REVERSED);
    int32_t index = find_verified(after, verified);
    if (index == PERSON_SPANS)
        return person_refuse(PERSON_REASON_SPANS_FULL);
    person_set_known_and_keeper(work);
    if (index == after->span_count)
        after->span_count++;
    after->spans[index] = *verified;
    person_note_unproven(after, work->event->meta.actor, work->event->sender.unproven_at);
    person_send_spans(work);
    return wf_applied();
}

struct wf_verdict person_rule_verified_withdrawn(struct person_work *work)
{
    struct person_state *after = work->after;
    int32_t index = find_verified(after, &work->event->is.verified);
    if (index == after->span_count)
        return person_refuse(PERSON_REASON_SPAN_UNKNOWN);
    person_drop_span(after, index);
    person_send_spans(work);
    return wf_applied();
}

/* ---- standings ---- */

void person_notify_portals(struct person_work *work, enum person_effect_id kind, int32_t index,
                           const char *association)
{
    struct person_state *after = work->after;
    bool has_portal = false;
    if (person_association_finding(after, association) == PERSON_DIFFERENT)
        return;
    FOR_EACH (portal, portals, after) {
        if (strcmp(portal->association, association) != 0 || !person_is_portal(portal->portal) ||
            person_portal_finding(after, portal->portal) == PERSON_DIFFERENT)
            continue;
        struct person_effect *effect = person_push(work, kind, index);
        memcpy(effect->portal, portal->portal, sizeof effect->portal);
        has_portal = true;
    }
    if (!has_portal && after->keeper[0] && !work->event->sender.passes_keeper &&
        (after->state == PERSON_ERASED || !person_is_erased_at(after, association)))
        memcpy(person_push(work, kind, index)->portal, after->keeper, sizeof after->keeper);
}

static int32_t find_standing(const struct person_state *state,
                             const struct person_standing *standing)
{
    int32_t index = 0;
    while (index < state->standing_count &&
           (strcmp(state->standings[index].association, standing->association) != 0 ||
            state->standings[index].category != standing->category ||
            state->standings[index].age_line != standing->age_line))
        index++;
    return index;
}

static bool is_given_up(const struct person_standing *standing)
{
    return standing->status == PERSON_EMERITUS || standing->status == PERSON_ARCHIVED;
}

bool person_has_given_up(const struct person_state *state, const struct person_span *span)
{
    FOR_EACH (standing, standings, state) {
        if (is_of(span, standing))
            return is_given_up(standing);
    }
    return false;
}

/* True if an inactive endorsement was given up, or that was undone.  No period changes, but an open
 * application for reinstatement must be told. */
static bool changes_only_cause(const struct person_standing *was,
                               const struct person_standing *standing)
{
    return was->status > STANDING_ACTIVE && standing->status > STANDING_ACTIVE &&
           is_given_up(was) != is_given_up(standing);
}

static void cut_standing(struct person_state *state, int32_t index)
{
    state->standing_count--;
    memmove(&state->standings[index], &state->standings[index + 1],
            (size_t)(state->standing_count - index) * sizeof state->standings[0]);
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

/* A credential is revoked when its endorsement ends, its date is corrected, or its full approval is undone.  One from
 * before 0.9, whose record has no `held_from`, stays valid when emerging status is marked, since its holder is not told. */
static bool revokes_credential(const struct person_standing *was, const struct person_standing *is,
                               bool is_corrected)
{
    bool is_redated = is->since != was->since || badge_awarded_on(is) != badge_awarded_on(was);
    return was->status == STANDING_ACTIVE &&
           (is->status != STANDING_ACTIVE || (is_corrected && is_redated) ||
            (is->is_emerging && !was->is_emerging && was->held_from != 0));
}

/* Stores the standing, or removes it if it was withdrawn.  Returns NONE on success. */
static enum person_reason_id
keep_standing(struct person_work *work, const struct person_standing *standing, bool is_corrected)
{
    struct person_state *after = work->after;
    int32_t index = find_standing(after, standing);
    if (standing->status == STANDING_WITHDRAWN) {
        if (index < after->standing_count)
            cut_standing(after, index);
        return PERSON_REASON_NONE;
    }
    if (index == PERSON_STANDINGS) {
        make_room(after);
        index = after->standing_count;
    }
    if (index == PERSON_STANDINGS)
        return PERSON_REASON_STANDINGS_FULL;
    if (index == after->standing_count)
        after->standing_count++;
    struct person_standing was = after->standings[index];
    after->standings[index] = *standing;
    after->standings[index].valid_from =
        badge_next_valid_from(work->policy->book, &was, standing, work->now);
    after->standings[index].ended = was.ended + revokes_credential(&was, standing, is_corrected);
    return PERSON_REASON_NONE;
}

/* A portal that sent the transfer serves both associations, and from now on gets outcomes from the new one too. */
static void follow_transfer(struct person_work *work)
{
    const struct person_event *event = work->event;
    struct person_state *after = work->after;
    if (!event->transfer.to[0] || after->state != PERSON_KNOWN ||
        person_is_erased_at(after, event->transfer.to))
        return;
    person_remember_portal(after, event->transfer.to, event->transfer.sender);
    if (person_tie_to(after, event->transfer.from, &event->sender.keeper_serves) == PERSON_OWN)
        person_vouch(work, event->transfer.to);
}

struct wf_verdict person_rule_standing_changed(struct person_work *work)
{
    struct person_state *after = work->after;
    const struct person_standing *standing = &work->event->is.standing;
    bool is_first_at_association =
        !person_has_standing_at(after, standing->association, after->standing_count);
    int32_t index = find_standing(after, standing);
    const struct person_standing was =
        index < after->standing_count ? after->standings[index] : (struct person_standing){0};
    enum person_reason_id reason =
        keep_standing(work, standing, work->event->mistake.category != 0);
    if (reason != PERSON_REASON_NONE)
        return person_refuse(reason);
    if (after->state == PERSON_NONE)
        after->state = PERSON_KNOWN;
    follow_transfer(work);
    if (work->event->mistake.category != 0)
        correct_spans(work, standing);
    bool is_erased = person_is_erased_at(after, standing->association);
    if (!is_erased && note_span(work, standing, &was))
        person_send_spans(work);
    else if (!is_erased &&
             (changes_only_cause(&was, standing) || was.is_emerging != standing->is_emerging))
        person_notify_links(work, PERSON_FACTS, LINKED_APPLICANT, NULL);
    person_notify_portals(work, PERSON_NOTIFY_STANDING, 0, standing->association);
    if (is_first_at_association &&
        person_has_standing_at(after, standing->association, after->standing_count)) {
        person_pass_activities(work, standing->association);
        person_pass_membership(work, standing->association);
        if (person_died_on(after, standing->association) != WF_NO_DATE)
            person_pass_death(work, standing->association);
    }
    return wf_applied();
}

/* This record was joined into another, which takes over any active standing. */
struct wf_verdict person_rule_standing_handed(struct person_work *work)
{
    const struct person_standing *standing = &work->event->is.standing;
    (void)keep_standing(work, standing, false);
    if (standing->status == STANDING_ACTIVE)
        memcpy(person_push(work, PERSON_HAND_STANDING, 0)->association, standing->association,
               sizeof standing->association);
    return wf_applied();
}

/* Nothing changes here: the portal hears what renewal decided about its event. */
struct wf_verdict person_rule_fact_answered(struct person_work *work)
{
    person_push(work, PERSON_NOTIFY_ANSWER, 0);
    return wf_applied();
}

struct wf_verdict person_rule_noted(struct person_work *work)
{
    const char *about = work->event->is.note.about, *association = work->event->is.note.association;
    if (strcmp(about, "sent-back") == 0)
        person_undo_arrival(work->after, association, PERSON_NOTHING_REMAINS);
    else if (strcmp(about, "sent-back-paid") == 0)
        person_undo_arrival(work->after, association, PERSON_ACCOUNT_REMAINS);
    else
        person_notify_portals(work, PERSON_NOTIFY_NOTE, 0, association);
    return wf_applied();
}
