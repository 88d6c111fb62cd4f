/* The state machine of an application.  application_step() takes a state and an event, and gives the next state and
 * a list of effects, which application_plan.c turns into messages.  It is pure.  application_apply() checks the
 * sender and calls the rule that application_transitions.def names for the event and the state.  A rule changes
 * work->after, a copy of work->before, and the copy is discarded unless the event is applied.  A TICK is the event
 * that a deadline brings.
 *
 * This file has the rules for the registration, for events that are held because they came before it, and for
 * withdrawal and expiry.  The other rules are in the *_core.c files of the subfolders.
 * deploy/manual/rulebook/applications.md gives the rules in plain words. */
#include "application_rules.h"

#include "application_judge.h"
#include "application_materials.h"
#include "application_undo_window.h"
#include "wf_grid.h"

#include <string.h>

const struct wf_reason application_reasons[APPLICATION_REASON_COUNT] = {
#define APPLICATION_REASON(symbol, its_code, its_text)                                             \
    [APPLICATION_REASON_##symbol] = {.code = its_code, .text = its_text},
#include "application_reasons.def"
#undef APPLICATION_REASON
};

struct state_row {
    const char *name;
    bool final;
};
static const struct state_row states[APPLICATION_STATE_COUNT] = {
#define APPLICATION_STATE(symbol, its_name, is_final)                                              \
    [APPLICATION_##symbol] = {.name = its_name, .final = is_final},
#include "application_states.def"
#undef APPLICATION_STATE
};

static application_rule_f *const transitions[APPLICATION_EVENT_COUNT][APPLICATION_STATE_COUNT] = {
#define WF_TRANSITIONS(event, ...) WF_ROW(APPLICATION_STATE_COUNT, application_rule_, __VA_ARGS__),
#include "application_transitions.def"
#undef WF_TRANSITIONS
};

const char *application_state_name(enum application_state_id state)
{
    return states[state].name;
}

bool application_state_is_final(enum application_state_id state)
{
    return states[state].final;
}

const char *application_event_name(enum application_event_id event)
{
    /* A switch, so that an event without a row does not compile. */
    switch (event) {
#define APPLICATION_EVENT(symbol, name, content)                                                   \
    case APPLICATION_EVENT_##symbol:                                                               \
        return name;
#include "application_events.def"
#undef APPLICATION_EVENT
    case APPLICATION_EVENT_COUNT:
        break;
    }
    return "";
}

struct application_effect *application_push(struct application_work *work,
                                            enum application_effect_id kind)
{
    struct application_effects *effects = work->effects;
    /* A full list reuses its last slot, so callers need no check.  The plan then fails on `overflow`. */
    if (effects->count == APPLICATION_EFFECTS) {
        effects->overflow = true;
        effects->count--;
    }
    struct application_effect *effect = &effects->list[effects->count++];
    memset(effect, 0, sizeof *effect);
    effect->kind = kind;
    if (kind == APPLICATION_SEND_OUTCOME)
        effect->outcome.day = WF_NO_DATE;
    if (work->event->meta.actor[0] && !application_by_staff(work))
        memcpy(effect->event, work->event->meta.message_id, sizeof effect->event);
    return effect;
}

static void set_outcome_subject(struct application_effect *effect, enum application_event_id kind,
                                const struct application_entry *entry)
{
    effect->outcome.about = kind;
    if (kind == APPLICATION_EVENT_ENTRY)
        effect->outcome.entry_kind = entry->kind;
}

struct wf_verdict application_unchanged(struct application_work *work,
                                        enum application_reason_id reason)
{
    if (strncmp(work->event->meta.actor, "portal/", 7) != 0 && !application_by_staff(work))
        return wf_applied();
    struct application_effect *effect = application_push(work, APPLICATION_SEND_OUTCOME);
    effect->outcome.id = INTAKE_OUTCOME_EVENT_UNCHANGED;
    effect->outcome.reason = reason;
    set_outcome_subject(effect, work->event->kind, &work->event->is.entry);
    if (application_by_staff(work) || work->event->is_by_vendor) {
        /* The outcome goes to the sender, not to the portal that owns the application. */
        memcpy(effect->event, work->event->meta.message_id, sizeof effect->event);
        memcpy(effect->outcome.portal, work->event->meta.actor, sizeof effect->outcome.portal);
    }
    return wf_applied();
}

struct application_effect *application_send_outcome(struct application_work *work,
                                                    enum intake_outcome outcome)
{
    struct application_effect *effect = application_push(work, APPLICATION_SEND_OUTCOME);
    effect->outcome.id = outcome;
    return effect;
}

void application_link(struct application_work *work, int32_t role, int32_t index, bool ended)
{
    struct application_effect *effect = application_push(work, APPLICATION_LINK);
    effect->link.role = role;
    effect->link.index = index;
    effect->link.ended = ended;
}

void application_enter(struct application_work *work, enum application_state_id state)
{
    work->after->state = state;
    work->after->since = work->now;
    work->after->due = 0;
    memset(&work->after->form, 0, sizeof work->after->form);
    work->after->form.on = WF_NO_DATE;
    bool is_open = state != APPLICATION_EXAM_ELIGIBLE && !application_state_is_final(state);
    /* Payments and refunds that came after an approval count toward the next approval. */
    for (int32_t i = 0; is_open && i < work->after->fee_count; i++) {
        struct application_fee *fee = &work->after->fees[i];
        work->after->recheck |= fee->repaid_late_minor > 0;
        fee->repaid_minor += fee->repaid_late_minor;
        fee->repaid_late_minor = 0;
        fee->is_late = false;
    }
}

const struct wf_association *application_association(const struct application_work *work)
{
    return wf_policy_association(work->policy->book, work->after->registration.association);
}

wf_date application_day(const struct intake_policy *policy, const struct application_state *state,
                        wf_time at)
{
    const struct wf_association *association =
        wf_policy_association(policy->book, state->registration.association);
    return association ? wf_policy_local_date(policy->book, association, at)
                       : wf_time_to_utc_date(at);
}

wf_date application_today(const struct application_work *work)
{
    return application_day(work->policy, work->after, work->now);
}

bool application_is_ahead(const struct application_work *work, wf_date day)
{
    return day > application_today(work) + 1;
}

wf_date application_day_after(const struct application_work *work, wf_date day)
{
    wf_date today = application_today(work);
    return day == today + 1 ? day : today;
}

wf_time application_end_of(const struct application_work *work, wf_date day)
{
    const struct wf_association *association = application_association(work);
    return association ? wf_policy_midnight(work->policy->book, association, day + 1)
                       : wf_time_from_utc_date(day + 1);
}

const struct wf_edition *application_edition(const struct application_work *work, wf_date on)
{
    const struct wf_association *association = application_association(work);
    return association ? wf_policy_edition(association, on) : NULL;
}

const struct wf_edition *application_first_edition(const struct wf_association *association,
                                                   wf_date spared_rules_after)
{
    return spared_rules_after != 0 ? wf_policy_edition(association, spared_rules_after) : NULL;
}

const struct wf_category_policy *application_category(const struct application_work *work,
                                                      const struct wf_edition *edition)
{
    int32_t category = work->after->registration.category;
    if (category <= 0 || category >= WF_CATEGORIES)
        return NULL;
    return &edition->categories[category];
}

/* Every withdrawal can be taken back, except an erasure's. */
static void end_paper(struct application_work *work, enum application_state_id state)
{
    const struct application_event *event = work->event;
    bool is_erasure = event->kind == APPLICATION_EVENT_REMOVAL ||
                      (event->kind == APPLICATION_EVENT_PERSON_FACTS && event->is.facts.erased);
    if (state == APPLICATION_WITHDRAWN && !is_erasure)
        work->after->paper_ends_at = work->now + WF_UNDO_WINDOW;
    else
        application_push(work, APPLICATION_PAPER_END);
}

void application_end(struct application_work *work, enum application_state_id state,
                     enum application_cancel cause)
{
    application_close_ratings(work, cause);
    for (int32_t i = 0; i < work->after->rater_count; i++)
        application_link(work, ROLE_RATER, i, true);
    for (int32_t i = 0; i < work->after->reviewer_count; i++)
        application_link(work, ROLE_REVIEWER, i, true);
    for (int32_t i = 0; i < work->after->provider_count; i++)
        application_link(work, ROLE_PROVIDER, i, true);
    application_link(work, ROLE_APPLICANT, 0, true);
    if (work->after->exam.paper[0] && state != APPLICATION_ENDORSED)
        end_paper(work, state);
    application_enter(work, state);
}

/* ---- rules that refuse or ignore ---- */

struct wf_verdict application_rule_nothing_new(struct application_work *work)
{
    (void)work;
    return wf_ignored();
}

#define REFUSING(name, reason)                                                                     \
    struct wf_verdict application_rule_refuse_##name(struct application_work *work)                \
    {                                                                                              \
        (void)work;                                                                                \
        return application_refuse(APPLICATION_REASON_##reason);                                    \
    }
REFUSING(submitted, SUBMITTED)
REFUSING(not_submitted, NOT_SUBMITTED)
REFUSING(not_eligible, NOT_ELIGIBLE)
REFUSING(not_withdrawn, NOT_WITHDRAWN)
REFUSING(decided, DECIDED)
REFUSING(ended, ENDED)
REFUSING(unregistered, NEVER_REGISTERED)
REFUSING(moved_on, MOVED_ON)
REFUSING(no_decision, NO_DECISION)
REFUSING(early, WINDOW_CLOSED)

/* Staff can change a submitted application as if it were a draft.  Its approval then judges it again. */
struct wf_verdict application_rule_staff_amends(struct application_work *work)
{
    if (!application_by_staff(work))
        return application_refuse(APPLICATION_REASON_SUBMITTED);
    struct wf_verdict verdict = transitions[work->event->kind][APPLICATION_REGISTERED](work);
    work->after->recheck |= verdict.step == WF_APPLIED;
    return verdict;
}

/* ---- held events ---- */

void application_forget_dates(struct application_state *state)
{
    state->submitted_on = WF_NO_DATE;
    state->decided_on = WF_NO_DATE;
    state->eligible_until = WF_NO_DATE;
    state->review_opens = WF_NO_DATE;
    state->emerging_until = WF_NO_DATE;
    state->ethics_on = WF_NO_DATE;
    state->agreement_on = WF_NO_DATE;
    state->member_until = WF_NO_DATE;
    state->registration.on = WF_NO_DATE;
    state->earlier_ended = WF_NO_DATE;
    state->extension.until = WF_NO_DATE;
    state->exam.sitting_on = WF_NO_DATE;
    state->exam.retake_on = WF_NO_DATE;
    state->exam.retake_from = WF_NO_DATE;
    state->exam.resolved_on = WF_NO_DATE;
}

/* When a held event is refused if the registration has still not come. */
static wf_time held_until(const struct application_work *work, const struct application_held *held)
{
    return held->at + work->policy->held_days * WF_DAY;
}

struct wf_verdict application_rule_hold(struct application_work *work)
{
    struct application_state *after = work->after;
    if (after->held_count == APPLICATION_HELD_EVENTS)
        return application_refuse(APPLICATION_REASON_HELD_FULL);
    if (after->state == APPLICATION_NONE) {
        application_forget_dates(after);
        application_enter(work, APPLICATION_HELD);
    }
    struct application_held *held = &after->held[after->held_count++];
    held->at = work->now;
    held->happened = work->event->meta.happened;
    held->kind = work->event->kind;
    held->names_unproven = work->event->names_unproven;
    memcpy(&held->is, &work->event->is, sizeof held->is);
    memcpy(held->event, work->event->meta.message_id, sizeof held->event);
    memcpy(held->portal, work->event->meta.actor, sizeof held->portal);
    after->due = held_until(work, &after->held[0]);
    struct application_effect *effect = application_send_outcome(work, INTAKE_OUTCOME_EVENT_HELD);
    set_outcome_subject(effect, held->kind, &held->is.entry);
    effect->outcome.until = held_until(work, held);
    memcpy(effect->outcome.portal, held->portal, sizeof effect->outcome.portal);
    return wf_applied();
}

static void report_held_refused(struct application_work *work, const struct application_held *held,
                                enum application_reason_id reason)
{
    struct application_effect *effect = application_push(work, APPLICATION_SEND_OUTCOME);
    effect->outcome.id = INTAKE_OUTCOME_EVENT_REFUSED;
    effect->outcome.reason = reason;
    set_outcome_subject(effect, held->kind, &held->is.entry);
    memcpy(effect->event, held->event, sizeof effect->event);
    memcpy(effect->outcome.portal, held->portal, sizeof effect->outcome.portal);
}

struct wf_verdict application_rule_tick_held(struct application_work *work)
{
    struct application_state *after = work->after;
    int32_t expired = 0;
    if (work->now < after->due)
        return wf_ignored();
    while (expired < after->held_count && held_until(work, &after->held[expired]) <= work->now)
        report_held_refused(work, &after->held[expired++], APPLICATION_REASON_NEVER_REGISTERED);
    memmove(&after->held[0], &after->held[expired],
            (size_t)(after->held_count - expired) * sizeof after->held[0]);
    memset(&after->held[after->held_count - expired], 0, (size_t)expired * sizeof after->held[0]);
    after->held_count -= expired;
    if (after->held_count > 0)
        after->due = held_until(work, &after->held[0]);
    else
        application_enter(work, APPLICATION_NONE);
    return wf_applied();
}

/* Applies held events in order of arrival.  A refused one does not stop the rest. */
static void apply_held(struct application_work *work)
{
    const struct application_event *registration = work->event;
    FOR_EACH (held, held, work->before) {
        struct application_event event = {.kind = held->kind,
                                          .names_unproven = held->names_unproven};
        memcpy(&event.is, &held->is, sizeof held->is);
        event.meta = registration->meta;
        event.meta.happened = held->happened;
        memcpy(event.meta.message_id, held->event, sizeof event.meta.message_id);
        memcpy(event.meta.actor, held->portal, sizeof event.meta.actor);
        work->event = &event;
        struct wf_verdict verdict = application_apply(work);
        if (verdict.step == WF_REFUSED)
            report_held_refused(work, held, (enum application_reason_id)verdict.reason);
    }
    work->event = registration;
}

/* ---- registration ---- */

static bool same_registration(const struct application_registration *a,
                              const struct application_registration *b)
{
    return (b->on == WF_NO_DATE || a->on == b->on) && strcmp(a->association, b->association) == 0 &&
           strcmp(a->person, b->person) == 0 && a->category == b->category &&
           a->age_line == b->age_line && a->returning == b->returning &&
           strcmp(a->transfer_from, b->transfer_from) == 0;
}

/* A portal takes over an application that was entered by hand by registering it too. */
static struct wf_verdict adopt(struct application_work *work)
{
    memcpy(work->after->portal, work->event->meta.actor, sizeof work->after->portal);
    application_send_outcome(work, INTAKE_OUTCOME_ACCEPTED);
    application_link(work, ROLE_APPLICANT, 0, false);
    return wf_applied();
}

/* Sector and discipline decide nothing, so a repeated registration may add or correct them. */
struct wf_verdict application_rule_registered_again(struct application_work *work)
{
    struct application_registration *known = &work->after->registration;
    const struct application_registration *wish = &work->event->is.registration;
    if (!same_registration(known, wish))
        return application_refuse(APPLICATION_REASON_REGISTERED_DIFFERENTLY);
    if (!work->after->portal[0] && !application_by_hand(work))
        return adopt(work);
    bool new_sector = wish->sector && wish->sector != known->sector;
    bool new_discipline = wish->discipline[0] && strcmp(wish->discipline, known->discipline) != 0;
    if (new_sector)
        known->sector = wish->sector;
    if (new_discipline)
        memcpy(known->discipline, wish->discipline, sizeof known->discipline);
    return new_sector || new_discipline ? wf_applied()
                                        : application_unchanged(work, APPLICATION_REASON_KNOWN);
}

static bool is_offered(const struct wf_edition *edition, int32_t category, int32_t age_line)
{
    return category > 0 && category < WF_CATEGORIES && age_line > 0 && age_line <= 2 &&
           wf_policy_offers(edition, category, age_line);
}

static enum application_reason_id may_register(const struct application_work *work,
                                               const struct wf_association *association,
                                               const struct wf_edition **edition, wf_date *on)
{
    const struct application_registration *wish = &work->event->is.registration;
    if (!association)
        return APPLICATION_REASON_ASSOCIATION_UNKNOWN;
    wf_date today = wf_policy_local_date(work->policy->book, association, work->now);
    *on = wish->on == WF_NO_DATE ? today : wish->on;
    if (*on > today + 1) /* allows one day, as application_is_ahead does */
        return APPLICATION_REASON_DATE_AHEAD;
    *edition = wf_policy_edition(association, *on);
    if (!is_offered(*edition, wish->category, wish->age_line))
        return APPLICATION_REASON_CATEGORY_NOT_OFFERED;
    if (strcmp(wish->transfer_from, wish->association) == 0)
        return APPLICATION_REASON_SAME_ASSOCIATION;
    if (wish->transfer_from[0] && !(*edition)->transfers_honoured)
        return APPLICATION_REASON_NOT_HONOURED;
    if (strlen(wish->association) + 1 + strlen(wish->person) > WF_ID_MAX)
        return APPLICATION_REASON_PERSON_ID_LONG;
    return APPLICATION_REASON_NONE;
}

/* Stores the list of competencies that intake chose for the category, if it chose one. */
static void take_list(struct application_work *work)
{
    struct application_registration *known = &work->after->registration;
    for (int32_t i = 0; i < work->event->list_count; i++) {
        const struct application_list *list = &work->event->lists[i];
        if (list->category == known->category && list->age_line == known->age_line)
            memcpy(known->competencies, list->id, sizeof known->competencies);
    }
}

struct wf_verdict application_rule_registration(struct application_work *work)
{
    struct application_state *after = work->after;
    const struct application_registration *wish = &work->event->is.registration;
    const struct wf_association *association =
        wf_policy_association(work->policy->book, wish->association);
    const struct wf_edition *edition = NULL;
    wf_date on = WF_NO_DATE;
    enum application_reason_id reason = may_register(work, association, &edition, &on);
    if (reason != APPLICATION_REASON_NONE)
        return application_refuse(reason);
    wf_sparse_clear(&application_layout, after);
    application_forget_dates(after);
    after->takes_later_checks = true;
    after->registered_at = work->now;
    after->registration = *wish;
    after->registration.on = on;
    after->spared_rules_after = edition->from;
    if (!application_by_hand(work))
        memcpy(after->portal, work->event->meta.actor, sizeof after->portal);
    memcpy(after->edition, edition->name, sizeof after->edition);
    application_enter(work, APPLICATION_REGISTERED);
    wf_date draft_until = WF_NO_DATE;
    if (edition->draft_expiry_days > 0) {
        draft_until = on + edition->draft_expiry_days;
        after->due = application_end_of(work, draft_until);
    }
    application_send_outcome(work, INTAKE_OUTCOME_ACCEPTED)->outcome.day = draft_until;
    application_link(work, ROLE_APPLICANT, 0, false);
    after->owes_welcome = true;
    apply_held(work);
    take_list(work); /* A held event may have changed the category. */
    return wf_applied();
}

/* ---- correcting the registration of a draft ---- */

static enum application_reason_id change_category(struct application_work *work, wf_date on)
{
    struct application_state *after = work->after;
    const struct application_category_change *wish = &work->event->is.category;
    const struct wf_edition *edition = application_edition(work, on);
    if (application_is_ahead(work, on))
        return APPLICATION_REASON_DATE_AHEAD;
    if (!edition || !is_offered(edition, wish->category, wish->age_line))
        return APPLICATION_REASON_CATEGORY_NOT_OFFERED;
    memcpy(after->edition, edition->name, sizeof after->edition);
    if (wish->category == after->registration.category &&
        wish->age_line == after->registration.age_line)
        return APPLICATION_REASON_NONE;
    enum application_reason_id reason = APPLICATION_REASON_NONE;
    if (after->rater_count > 0)
        reason = application_by_staff(work) ? application_ask_anew(work)
                                            : APPLICATION_REASON_RATERS_ASKED;
    if (reason != APPLICATION_REASON_NONE)
        return reason;
    after->registration.category = wish->category;
    after->registration.age_line = wish->age_line;
    take_list(work);
    application_send_outcome(work, INTAKE_OUTCOME_CATEGORY_RECORDED);
    return APPLICATION_REASON_NONE;
}

/* The draft's last day if its registration is corrected to `arrived`, or WF_NO_DATE.  The deadline
 * moves with the registration and keeps any days gained, unless staff extended it. */
static wf_date last_day_from(const struct application_work *work, wf_date arrived)
{
    const struct application_state *state = work->after;
    wf_date last = application_last_day(work->policy, state), was = state->registration.on;
    int32_t days = application_edition(work, arrived)->draft_expiry_days;
    int32_t had = application_edition(work, was)->draft_expiry_days;
    if (state->extension.until > 0)
        return last;
    if (days == 0)
        return WF_NO_DATE;
    return arrived + days + (last != WF_NO_DATE && had > 0 ? last - was - had : 0);
}

/* Checks a corrected registration date.  A mistyped year must not make the draft expire, because
 * only a draft can be corrected. */
static enum application_reason_id may_arrive(const struct application_work *work, wf_date arrived)
{
    const struct wf_edition *edition = application_edition(work, arrived);
    if (!edition)
        return APPLICATION_REASON_ASSOCIATION_UNKNOWN;
    if (work->after->registration.transfer_from[0] && !edition->transfers_honoured)
        return APPLICATION_REASON_NOT_HONOURED;
    if (work->after->form.event[0] && work->after->form.on < arrived)
        return APPLICATION_REASON_SUBMITTED_EARLY; /* a submission waits for what is missing */
    wf_date last = last_day_from(work, arrived);
    return last != WF_NO_DATE && last < application_today(work) ? APPLICATION_REASON_ARRIVAL_OLD
                                                                : APPLICATION_REASON_NONE;
}

static void move_arrival(struct application_work *work, wf_date arrived)
{
    wf_date last = last_day_from(work, arrived);
    work->after->due = last == WF_NO_DATE ? 0 : application_end_of(work, last);
    work->after->registration.on = arrived;
    work->after->spared_rules_after = application_edition(work, arrived)->from;
}

struct wf_verdict application_rule_category(struct application_work *work)
{
    struct application_registration *known = &work->after->registration;
    const struct application_category_change *wish = &work->event->is.category;
    bool changes_category = wish->category != known->category || wish->age_line != known->age_line;
    bool changes_date = wish->arrived_on != 0 && wish->arrived_on != known->on;
    bool changes_return = wish->is_whole && wish->returning != known->returning;
    wf_date on = wish->on == WF_NO_DATE ? application_today(work) : wish->on;
    enum application_reason_id reason = APPLICATION_REASON_NONE;
    if (!changes_category && !changes_date && !changes_return)
        return application_unchanged(work, APPLICATION_REASON_KNOWN);
    /* A rating is about a category or a return, whatever the day. */
    if ((changes_category || changes_return) && wish->is_whole && application_is_rated(work->after))
        return application_refuse(APPLICATION_REASON_RATED_ALREADY);
    if (changes_date)
        reason = may_arrive(work, wish->arrived_on);
    if (reason == APPLICATION_REASON_NONE && (changes_category || changes_date))
        reason = change_category(work, changes_date ? wish->arrived_on : on);
    if (reason != APPLICATION_REASON_NONE)
        return application_refuse(reason);
    if (changes_date)
        move_arrival(work, wish->arrived_on);
    if (changes_return) {
        known->returning = wish->returning;
        application_link(work, ROLE_APPLICANT, 0, false); /* refreshes the facts for a return */
    }
    if (changes_date || changes_return)
        application_corrected_as(work, APPLICATION_EVENT_REGISTERED);
    return wf_applied();
}

/* Reviews and an exam are for one category, so even staff cannot change it afterward. */
struct wf_verdict application_rule_category_late(struct application_work *work)
{
    if (application_by_staff(work))
        return application_refuse(APPLICATION_REASON_CATEGORY_LATE);
    return work->after->state == APPLICATION_EXAM_ELIGIBLE
               ? application_rule_refuse_decided(work)
               : application_rule_refuse_submitted(work);
}

/* ---- proof of registration, as often as someone needs it ---- */

struct wf_verdict application_rule_confirmation(struct application_work *work)
{
    bool is_portal = strncmp(work->event->meta.actor, "portal/", 7) == 0;
    struct application_effect *effect = application_push(work, APPLICATION_SEND_OUTCOME);
    effect->outcome.id = INTAKE_OUTCOME_CONFIRMED;
    effect->outcome.day = application_today(work);
    if (!is_portal) /* no portal event caused it */
        memset(effect->event, 0, sizeof effect->event);
    application_mail(work, APPLICATION_MAIL_CONFIRMATION, application_today(work));
    return wf_applied();
}

/* Before the registration, a portal's request is held and an operator's is refused. */
struct wf_verdict application_rule_confirmation_early(struct application_work *work)
{
    if (strncmp(work->event->meta.actor, "operator/", 9) == 0)
        return application_refuse(APPLICATION_REASON_NEVER_REGISTERED);
    return application_rule_hold(work);
}

/* ---- ends ---- */

static void report_end(struct application_work *work, enum intake_outcome outcome,
                       enum application_mail_id mail, wf_date day)
{
    struct application_effect *effect = application_push(work, APPLICATION_SEND_OUTCOME);
    effect->outcome.id = outcome;
    effect->outcome.from = work->after->state;
    effect->outcome.day = day;
    application_mail(work, mail, day);
}

void application_remember_where_it_was(struct application_work *work)
{
    struct application_left *left = &work->after->left;
    memset(left, 0, sizeof *left);
    left->state = work->after->state;
    left->due = work->after->due;
    left->emerging = work->after->emerging;
}

struct wf_verdict application_rule_withdrawal(struct application_work *work)
{
    application_remember_where_it_was(work);
    report_end(work, INTAKE_OUTCOME_WITHDRAWAL, APPLICATION_MAIL_WITHDRAWN, WF_NO_DATE);
    if (work->after->emerging)
        (void)application_push(work, APPLICATION_ARCHIVE);
    work->after->emerging = false;
    /* Raters are told of a withdrawal, but never of a death or an erasure. */
    bool is_chosen = work->event->kind == APPLICATION_EVENT_WITHDRAWN;
    application_end(work, APPLICATION_WITHDRAWN, is_chosen ? CANCEL_WITHDRAWN : CANCEL_CLOSED);
    return wf_applied();
}

struct wf_verdict application_rule_tick_withdrawn(struct application_work *work)
{
    if (!wf_undo_is_over(&work->event->meta.undo, work->after->paper_ends_at, work->now))
        return wf_ignored();
    work->after->paper_ends_at = 0;
    application_push(work, APPLICATION_PAPER_END);
    return wf_applied();
}

struct wf_verdict application_rule_expiry(struct application_work *work)
{
    if (!application_is_over(work->after, work->after->due, work->now))
        return application_remind(work) ? wf_applied() : wf_ignored();
    application_remember_where_it_was(work);
    report_end(work, INTAKE_OUTCOME_EXPIRED, APPLICATION_MAIL_EXPIRED, application_today(work));
    application_end(work, APPLICATION_EXPIRED, CANCEL_CLOSED);
    return wf_applied();
}

/* ---- the machine ---- */

/* True if the actor may not act on this application.  Until it is registered, `association` is empty.
 *   network staff  may act once it is registered
 *   other staff    must be of its association, or of the one for which they register it
 *   a portal       may act before the registration; later it must be the owner or, if there is none, register it
 * Internal events, operators, applicants, and testing vendors are not limited here. */
static bool is_of_other_portal(const struct application_work *work)
{
    const char *actor = work->event->meta.actor;
    bool is_operator = strncmp(actor, "operator/", 9) == 0; /* limited by messages.def */
    const char *association = work->after->registration.association;
    bool registers = work->event->kind == APPLICATION_EVENT_REGISTERED;
    /* Network staff are the exam office, and office_rights.def limits them to exam events. */
    if (wf_is_staff_of(actor, STAFF_NETWORK))
        return !association[0];
    if (application_by_staff(work))
        return !wf_is_staff_of(actor, registers && !association[0]
                                          ? work->event->is.registration.association
                                          : association);
    if (!actor[0] || is_operator || !association[0] || wf_is_applicant(actor) ||
        work->event->is_by_vendor)
        return false;
    return work->after->portal[0] ? strcmp(actor, work->after->portal) != 0 : !registers;
}

struct wf_verdict application_apply(struct application_work *work)
{
    if (is_of_other_portal(work))
        return application_refuse(APPLICATION_REASON_OTHER_PORTAL);
    enum application_reason_id reason = application_why_applicant_may_not(work);
    if (reason != APPLICATION_REASON_NONE)
        return application_refuse(reason);
    if (application_is_too_late(work))
        return application_refuse(APPLICATION_REASON_REMOVED);
    reason = application_admit(work);
    if (reason != APPLICATION_REASON_NONE)
        return application_refuse(reason);
    if (application_defers_rater(work))
        return wf_ignored();
    work->after->takes_later_checks |= work->event->has_findings;
    struct wf_verdict verdict = transitions[work->event->kind][work->after->state](work);
    reason =
        verdict.step == WF_APPLIED ? application_why_grant_stays(work) : APPLICATION_REASON_NONE;
    if (reason != APPLICATION_REASON_NONE)
        return application_refuse(reason);
    if (verdict.step == WF_APPLIED)
        application_discount_duplicate_raters(work);
    return application_settle_early(work, application_judge_form(work, verdict));
}

/* Applies the event and what follows from it.  While a decision is pending, ticks are ignored until its time has
 * come, so no other deadline fires.  The tick that comes then releases the decision first. */
static struct wf_verdict take_event(struct application_work *work)
{
    bool is_tick = work->event->kind == APPLICATION_EVENT_TICK;
    bool releases = is_tick && work->after->pending.kind;
    if (releases && work->after->pending.look != LOOK_ASKED &&
        !wf_undo_is_over(&work->event->meta.undo, work->after->pending.until, work->now))
        return wf_ignored();
    /* The standing may have changed during the 30 minutes.  A tick comes without the applicant's
     * record, so the plan sends a message that has intake read it (request_fresh_findings). */
    if (releases && work->after->pending.look != LOOK_NONE && !work->event->has_findings) {
        bool is_owed = work->after->pending.look == LOOK_OWED;
        work->after->pending.look = LOOK_ASKED;
        return is_owed ? wf_applied() : wf_ignored();
    }
    bool has_marked = application_mark(work); /* first, since only a marked approval can end */
    if (releases) {
        application_release(work);
        application_resume_emerging(work); /* before the same tick can end it */
    }
    bool have_materials_changed = is_tick && application_follow_materials(work);
    struct wf_verdict verdict = application_apply(work);
    if (releases || have_materials_changed || (is_tick && has_marked))
        verdict = wf_applied();
    if (verdict.step == WF_APPLIED) {
        application_resume_emerging(work);
        application_check_pending(work);
        application_apply_sanction_change(work);
        application_watch_transfer(work);
        application_send_opposed(work);
        application_update_notices(work);
        application_update_exam_waits(work);
        application_update_written_feedback(work);
        (void)application_follow_materials(work);
    }
    verdict = application_follow_up(work, verdict);
    if (!is_tick || application_next_staff_timer(work->after) > work->now)
        return verdict;
    application_fire_staff_timers(work);
    return wf_applied();
}

const struct wf_sparse application_layout = {
    sizeof(struct application_state),
    {WF_SPARSE_LIST(application_state, advice, advice_count),
     WF_SPARSE_TEXT(application_state, ruling.words),
     WF_SPARSE_TEXT(application_state, pending.ruling.words),
     WF_SPARSE_TEXT(application_state, written_feedback.text),
     WF_SPARSE_LIST(application_state, early, early_count),
     WF_SPARSE_LIST(application_state, exceptions, exception_count),
     WF_SPARSE_LIST(application_state, fees, fee_count),
     WF_SPARSE_LIST(application_state, raters, rater_count),
     WF_SPARSE_LIST(application_state, reviewers, reviewer_count),
     WF_SPARSE_LIST(application_state, providers, provider_count),
     WF_SPARSE_LIST(application_state, spans, span_count),
     WF_SPARSE_LIST(application_state, entries, entry_count),
     WF_SPARSE_LIST(application_state, held, held_count)}};

struct wf_verdict application_step(const void *policy, const void *before, const void *event,
                                   wf_time now, void *after, void *effects)
{
    struct application_work work = {.policy = policy,
                                    .before = before,
                                    .event = event,
                                    .now = now,
                                    .after = after,
                                    .effects = effects};
    wf_sparse_copy(&application_layout, after, before);
    struct wf_verdict verdict = take_event(&work);
    if (verdict.step != WF_APPLIED) {
        wf_sparse_clear(&application_layout, after);
        memset(work.effects->list, 0, (size_t)work.effects->count * sizeof work.effects->list[0]);
        work.effects->count = 0;
        work.effects->overflow = false;
    }
    return verdict;
}

wf_time application_next_deadline(const void *policy, const void *state)
{
    const struct application_state *application = state;
    (void)policy; /* deadlines are fixed when a state is entered, by the edition of that day */
    if (application->pending.kind)
        return application->pending.look == LOOK_ASKED ? WF_NEVER : application->pending.until;
    if (application->awaited_materials != 0)
        return application->since; /* It stays due, so that the application keeps looking. */
    wf_time staff_deadline = application_next_staff_timer(application);
    wf_time other_deadline = application_public_deadline(application);
    bool reminds_of_emerging = (application->state == APPLICATION_EMERGING ||
                                application->state == APPLICATION_DEFERRED) &&
                               application->emerging &&
                               !application_is_on_hold(application, application->emerging_ends);
    if (application->state == APPLICATION_MORE_INFORMATION || reminds_of_emerging)
        other_deadline = wf_earlier(other_deadline, application->remind_at);
    FOR_EACH (fee, fees, application) {
        if (fee->notify_at != 0 && fee->notify_at < other_deadline)
            other_deadline = fee->notify_at;
    }
    other_deadline = wf_earlier(other_deadline, application->bar_letter_at);
    other_deadline = wf_earlier(other_deadline, application->no_transfer_at);
    other_deadline = wf_earlier(other_deadline, application->paper_ends_at);
    return staff_deadline < other_deadline ? staff_deadline : other_deadline;
}

wf_time application_public_deadline(const struct application_state *application)
{
    bool is_running =
        application->due != 0 && !application_is_on_hold(application, application->due);
    wf_time due = is_running ? application->due : WF_NEVER;
    if (is_running && application->remind_at != 0)
        due = application->remind_at;
    wf_time emerging_ends = application_emerging_ends(application);
    if (!application_is_on_hold(application, emerging_ends))
        due = wf_earlier(due, emerging_ends);
    FOR_EACH (rater, raters, application) {
        wf_time notify_at = rater->notify_at;
        if (notify_at != 0 && notify_at < due)
            due = notify_at;
    }
    if (application->early_count > 0 && application->early[0].until < due)
        due = application->early[0].until;
    wf_time notify_by = application->form.notify_by;
    return notify_by != 0 && notify_by < due ? notify_by : due;
}

bool application_is_valid(const void *state, const char **broken)
{
    const struct application_state *a = state;
    bool registered = a->state != APPLICATION_NONE && a->state != APPLICATION_HELD;
#define HOLDS(condition, sentence)                                                                 \
    if (!(condition)) {                                                                            \
        *broken = sentence;                                                                        \
        return false;                                                                              \
    }
    HOLDS(a->state < APPLICATION_STATE_COUNT, "the state is one of the table")
    HOLDS(registered || !a->portal[0], "only a registered application has an owner")
    HOLDS(a->pending.kind != PENDING_REVIEW ||
              application_find_reviewer(a, a->pending.reviewer) >= 0,
          "a pending review has its reviewer")
    HOLDS(registered == (a->registration.association[0] != '\0'),
          "a registered application has an association")
    HOLDS((a->state == APPLICATION_HELD) == (a->held_count > 0), "events wait only in state held")
    HOLDS(a->held_count <= APPLICATION_HELD_EVENTS, "held events are bounded")
    HOLDS(registered || a->entry_count == 0, "only a registered application has entries")
    HOLDS(a->entry_count <= APPLICATION_ENTRIES && a->fee_count <= APPLICATION_FEES &&
              a->transcript_count <= APPLICATION_TRANSCRIPTS,
          "evidence is bounded")
    HOLDS(a->early_count == 0 || a->form.event[0],
          "steps of the review wait only with a submission")
    HOLDS(a->rater_count <= APPLICATION_RATERS, "raters are bounded")
    HOLDS(a->reviewer_count <= APPLICATION_REVIEWERS, "reviewers are bounded")
    HOLDS(a->state != APPLICATION_HELD || a->due != 0, "held events have a deadline")
    HOLDS(!states[a->state].final || a->due == 0, "an ended application waits for nothing")
    HOLDS(a->state == APPLICATION_WITHDRAWN || (!a->paper_ends_at && !a->kept_result.handle[0]),
          "a paper and its result wait for an Undo only after a withdrawal")
    HOLDS(a->state != APPLICATION_UNDER_REVIEW || a->round > 0, "a review has a round")
    HOLDS(a->provider_count <= APPLICATION_PROVIDERS && a->span_count <= APPLICATION_SPANS,
          "what is known of people is bounded")
    HOLDS(a->state != APPLICATION_EMERGING || a->emerging, "an emerging endorsement is granted")
    HOLDS(!states[a->state].final || !a->emerging, "an ended application is emerging no longer")
    for (int32_t i = 0; i < a->reviewer_count; i++)
        HOLDS(a->reviewers[i].withdrawn || !application_is_rater(a, a->reviewers[i].id),
              "a reviewer is not also a rater")
#undef HOLDS
    return true;
}
