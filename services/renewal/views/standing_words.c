/* Puts a standing into sentences, for its story and for the workspace. standing_format_event() says what one event was.
 * standing_format_waiting_on() says what the standing waits for: one text for its phase, and then a sentence for each
 * further matter, such as an open audit or an unsent letter. This file picks the texts and fills in their values. The
 * wording is in standing_texts.def. */
#include "standing_owing.h"
#include "standing_rules.h"

#include "wf_category_names.h"
#include "wf_ethics.h"
#include "wf_format_text.h"
#include "wf_locale.h"

#include <string.h>

#include "standing_letter_texts.def"
#include "standing_texts.def"

/* A standing stores a missing date as 0. */
#define day_at(at, date) wf_day((at)->association->locale, (date) != 0 ? (date) : WF_NO_DATE)

const char *standing_locale(const void *policy, const void *state)
{
    const struct wf_association *association = standing_case_at(policy, state, 0).association;
    return association != NULL ? association->locale : "en-US";
}

static const char *text_of(const struct standing_event *event)
{
    static const char *const texts[STANDING_EVENT_COUNT] = {
#define WF_TRANSITIONS(name, ...) TEXT_ON_##name,
#include "standing_transitions.def"
#undef WF_TRANSITIONS
    };
    static const char *const changes[] = {[STANDING_CHANGE_LIFT] = TEXT_LIFT_WITHDRAWN,
                                          [STANDING_CHANGE_LEAVE] = TEXT_LEAVE_WITHDRAWN,
                                          [STANDING_CHANGE_RETIREMENT] = TEXT_RETIREMENT_WITHDRAWN,
                                          [STANDING_CHANGE_RETURN] = TEXT_RETURN_WITHDRAWN,
                                          [STANDING_CHANGE_AUDIT_RESULT] = TEXT_RESULT_WITHDRAWN};
    static const char *const undone[STANDING_EVENT_COUNT] = {
        [STANDING_ON_TRANSFERRED] = TEXT_SENT_BACK,
        [STANDING_ON_MISTAKEN] = TEXT_PUT_BACK,
        [STANDING_ON_PAPER] = TEXT_PAPER_UNDONE,
        [STANDING_ON_FEE_REFUNDED] = TEXT_REFUND_WITHDRAWN,
        [STANDING_ON_FEE_RETURNED] = TEXT_BOUNCE_WITHDRAWN,
        [STANDING_ON_NOTICE_REFUSED] = TEXT_NOTICE_REFUSAL_UNDONE,
        [STANDING_ON_AUDIT_RECORDS] = TEXT_RECORDS_UNMARKED,
        [STANDING_ON_CREDIT_DECIDED] = TEXT_DECISION_WITHDRAWN};
    if (event->kind == STANDING_ON_CHANGE_WITHDRAWN &&
        event->withdrawn_change <= STANDING_CHANGE_AUDIT_RESULT &&
        changes[event->withdrawn_change] != NULL)
        return changes[event->withdrawn_change];
    if (event->is_undone && undone[event->kind] != NULL)
        return undone[event->kind];
    if (event->kind == STANDING_ON_MAIL && event->mail.is_late)
        return TEXT_MAIL_LATE;
    if (event->kind == STANDING_ON_MAIL && event->mail.is_bounced)
        return TEXT_MAIL_BOUNCED;
    if (event->kind == STANDING_ON_AUDIT_RECORDS && event->records.is_upload)
        return TEXT_RECORDS_UPLOADED;
    if (event->kind == STANDING_ON_ARCHIVED && event->archive.can_be_undone)
        return TEXT_WAS_GIVEN_UP;
    if (standing_waives_debt(event))
        return TEXT_DEBT_WAIVED;
    if (event->kind == STANDING_ON_LISTING && event->listing.is_unlisted)
        return TEXT_UNLISTED;
    if (event->kind == STANDING_ON_CREDIT_DECIDED && event->credit.is_gift)
        return TEXT_GIFT;
    return texts[event->kind];
}

static const char *claim_of(uint16_t needs)
{
    if (needs == WF_NEED_FEE)
        return TEXT_CLAIM_FEE;
    return needs == WF_NEED_MEMBERSHIP ? TEXT_CLAIM_MEMBERSHIP : TEXT_CLAIM_BOTH;
}

void standing_format_event(const void *event, const char *locale, struct wf_buffer *out)
{
    standing_format_event_in(NULL, event, locale, out);
}

void standing_format_event_in(const struct wf_edition *edition, const struct standing_event *event,
                              const char *locale, struct wf_buffer *out)
{
    static const char *const endings[] = {TEXT_RESIGNATION, TEXT_DEATH, TEXT_RESIGNATION,
                                          TEXT_RETIREMENT, TEXT_MOVE};
    const char *text = text_of(event);
    switch ((int)event->kind) {
    case STANDING_ON_FEE:
        wf_format_text(
            out, text,
            {"amount", wf_money(locale, event->payment.currency, event->payment.amount_minor)});
        break;
    case STANDING_ON_EXTENDED:
        wf_format_text(out, text, {"until", wf_day(locale, event->extension.until)});
        break;
    case STANDING_ON_LEAVE: /* The story cannot tell whether staff entered it ahead of its day. */
        wf_format_text(out, event->is_by_staff ? TEXT_LEAVE_ENTERED : text,
                       {"from", wf_day(locale, event->dated_on)});
        break;
    case STANDING_ON_ENDED:
        wf_format_text(out, text, {"ending", endings[event->ending]});
        break;
    case STANDING_ON_NOTICE:
    case STANDING_ON_NOTICE_REFUSED:
        wf_format_text(out, text, {"claim", claim_of(event->notice.needs)});
        break;
    case STANDING_ON_SIGNATURE_DECIDED:
        wf_format_text(
            out, text,
            {"decided", event->signature_decision.is_accepted ? TEXT_ACCEPTED : TEXT_REFUSED});
        break;
    default:
        wf_format_text(out, text,
                       {"category", wf_category_title(edition, event->category, event->age_line)});
    }
}

/* The day of a current standing's next deadline, which is when its renewal opens; 0 if it has none. */
static wf_date next_opening(const struct standing_case *at)
{
    struct standing alone = *at->standing;
    alone.audit = STANDING_AUDIT_NONE; /* a failed one affects whether the renewal is paused */
    wf_time opens = standing_phase_deadline(at->policy, &alone);
    return opens == WF_NEVER ? 0 : wf_policy_local_date(at->policy->book, at->association, opens);
}

/* The due date of the first full renewal, if the next one is a first that takes no form; else 0. */
static wf_date first_full_due(const struct standing_case *at)
{
    wf_date due = at->standing->cycle.due;
    bool needs_no_form =
        due != 0 &&
        !ANY(one, designations, at->standing,
             standing_is_open(one, due) &&
                 (standing_first_exemptions(one, standing_edition(at->association, due)) &
                  WF_NEED_SUBMISSION) == 0);
    return needs_no_form ? standing_due_after(at->association, due) : 0;
}

static wf_date first_sanction_in_force(const struct standing *standing)
{
    wf_date on = 0;
    FOR_EACH (one, sanctions, standing) {
        if (one->lifted_on == 0)
            on = (wf_date)wf_earlier(on, one->on);
    }
    return on;
}

/* The first day of an inactive state, from the facts, since an Undo resets `phase_since`. */
static wf_date state_since(const struct standing *standing)
{
    enum standing_phase phase = standing->phase;
    wf_date since = phase == STANDING_LIFTED ? standing->lifted_on : standing->return_on;
    if (phase == STANDING_SANCTIONED)
        since = first_sanction_in_force(standing);
    FOR_EACH (one, designations, standing) {
        bool matches_phase = (phase == STANDING_LAPSED && one->status != STANDING_IS_NOTHING) ||
                             (phase == STANDING_LEAVE && one->status == STANDING_IS_ON_LEAVE) ||
                             (phase == STANDING_EMERITUS && one->status == STANDING_IS_EMERITUS);
        if (matches_phase && one->since > since)
            since = one->since;
    }
    return since != 0 ? since : standing->phase_since;
}

/* Whether all that they held here went to another association. */
static bool has_moved_away(const struct standing *standing)
{
    unsigned moved = THOSE(one, standing, standing_has_moved(one));
    return moved != 0 && moved == standing_with_status(standing, ~STANDING_BIT(NOTHING)) &&
           standing->phase == STANDING_LAPSED && standing->joined_to[0] == '\0';
}

/* The text for a state whose first day is only that of an import; or NULL. */
static const char *undated_text(const struct standing *standing)
{
    static const char *const texts[STANDING_STATE_COUNT] = {[STANDING_LAPSED] = TEXT_CAME_LAPSED,
                                                            [STANDING_LEAVE] = TEXT_CAME_ON_LEAVE,
                                                            [STANDING_EMERITUS] =
                                                                TEXT_CAME_EMERITUS};
    return ANY(one, designations, standing,
               standing_is_undated(one) && one->since == state_since(standing))
               ? texts[standing->phase]
               : NULL;
}

/* Writes the text for the standing's phase. Each special case below replaces those above it, and a complete renewal
 * replaces all. The story has no clock, so for it `at->today` is the day that the state began. */
static void format_state(const struct standing_case *at, struct wf_buffer *out)
{
    static const char *const texts[STANDING_STATE_COUNT] = {
#define STANDING_STATE(symbol, name) TEXT_IN_##symbol,
#include "standing_states.def"
#undef STANDING_STATE
    };
    const struct standing *standing = at->standing;
    struct standing_owing owing =
        standing->cycle.due != 0 ? standing_owing_for(at, standing->cycle.due) : standing_owing(at);
    const struct standing_mail *cycle = &owing.renewal;
    struct standing_items items = {0};
    struct wf_buffer missing = {0};
    if (cycle->cycle_due != 0)
        items = standing_renewal_items(at, cycle, NULL);
    else if (standing->phase == STANDING_RETURNING)
        items = standing_return_items(at, NULL);
    bool is_complete = standing->phase == STANDING_OPEN && items.count == 0;
    wf_date opens = standing->phase == STANDING_CURRENT ? next_opening(at) : 0;
    standing_items_format(&items, &missing, NULL);
    const char *text = has_moved_away(standing) ? TEXT_HAS_MOVED : texts[standing->phase];
    if (has_moved_away(standing) &&
        ANY(one, designations, standing,
            standing_was_sent_back(one) && one->since == state_since(standing)))
        text = TEXT_WAS_SENT_BACK;
    wf_date window = opens != 0 ? standing_opens(VIEW_OF(at), standing->cycle.due) : 0;
    if (undated_text(standing) != NULL)
        text = undated_text(standing);
    if (window != 0 && window <= at->today)
        text = TEXT_HAS_BEGUN;
    if (standing->phase == STANDING_CURRENT && standing->audit == STANDING_AUDIT_FAILED)
        text = TEXT_IS_BLOCKED;
    if (standing->phase == STANDING_LAPSED && owing.has_lapsed)
        text = TEXT_IS_LATE;
    wf_format_text(out, is_complete ? TEXT_COMPLETE : text,
                   {"since", day_at(at, state_since(standing))}, {"due", day_at(at, cycle->due)},
                   {"opens", day_at(at, opens)}, {"missing", wf_buffer_string(&missing)},
                   {"late-until", day_at(at, owing.late_until)},
                   {"listed-until", day_at(at, cycle->listed_until)},
                   {"leave-until", day_at(at, standing->leave_until)},
                   {"full", day_at(at, first_full_due(at))});
    wf_buffer_fini(&missing);
}

void standing_format_planned(const struct standing_case *at, const struct standing_planned *planned,
                             struct wf_buffer *out)
{
    static const char *const endings[] = {[STANDING_ENDED_BY_RESIGNATION] =
                                              TEXT_PLANNED_RESIGNATION,
                                          [STANDING_ENDED_BY_RETIREMENT] = TEXT_PLANNED_RETIREMENT,
                                          [STANDING_ENDED_BY_MOVE] = TEXT_PLANNED_MOVE};
    const char *change = planned->change == STANDING_CHANGE_LEAVE        ? TEXT_PLANNED_LEAVE
                         : planned->change == STANDING_CHANGE_RETIREMENT ? TEXT_PLANNED_EMERITUS
                                                                         : endings[planned->by];
    wf_format_text(out, planned->is_refused ? TEXT_PLAN_REFUSED : TEXT_PLANNED, {"change", change},
                   {"on", day_at(at, planned->on)}, {"until", day_at(at, planned->until)});
}

/* Adds the space before a further sentence. */
static struct wf_buffer *then(struct wf_buffer *out)
{
    wf_buffer_text(out, " ");
    return out;
}

static void format_further_matters(const struct standing_case *at,
                                   const struct standing_owing *owing, struct wf_buffer *out)
{
    const struct standing *standing = at->standing;
    struct standing_items items = standing_awaited_items(at, owing);
    struct wf_buffer awaited = {0};
    const struct standing_designation *overdue = FIRST(one, designations, standing, one->overdue);
    wf_date missed = overdue != NULL ? overdue->term.due : 0;
    bool is_unsent = false;
    for (int i = 0; i < STANDING_END_COUNT; i++)
        is_unsent |= standing->late[i].letter[0] != '\0';
    if (standing->phase == STANDING_LAPSED && missed != 0 &&
        at->today <= standing_next_due(VIEW_OF(at), missed))
        wf_format_text(then(out), TEXT_STILL_COUNTS, {"due", day_at(at, missed)},
                       {"until", day_at(at, standing_next_due(VIEW_OF(at), missed))});
    if (standing_audit_waits_since(standing) != 0)
        wf_format_text(then(out), TEXT_AUDIT_WITH_OFFICE,
                       {"since", day_at(at, standing_audit_waits_since(standing))});
    if (standing_audit_last_day(standing) != 0)
        wf_format_text(then(out), TEXT_AUDIT_ASKED, {"until", day_at(at, standing->audit_until)});
    if (standing->audit == STANDING_AUDIT_ASKED && standing->is_audit_short)
        wf_buffer_text(then(out), TEXT_AUDIT_SHORT);
    if (standing->audit == STANDING_AUDIT_FAILED)
        wf_buffer_text(then(out), TEXT_AUDIT_FAILED);
    else if (standing_audit_outlasts_lapse(standing))
        wf_buffer_text(then(out), standing_owed_due(VIEW_OF(at)) != 0 ? TEXT_AUDIT_FAILED
                                                                      : TEXT_AUDIT_FAILED_LAPSED);
    if (standing_audit_has_failed(standing) && standing->records.late_on != 0)
        wf_format_text(then(out), TEXT_AUDIT_LATE_RECORDS,
                       {"since", day_at(at, standing->records.late_on)});
    if (standing->aside.audit == STANDING_AUDIT_ASKED && !has_moved_away(standing))
        wf_buffer_text(then(out), TEXT_AUDIT_WAITS);
    standing_items_format(&items, &awaited, NULL);
    if (owing->awaited != 0)
        wf_format_text(then(out), TEXT_AWAITED, {"awaited", wf_buffer_string(&awaited)});
    wf_buffer_fini(&awaited);
    if (is_unsent)
        wf_buffer_text(then(out), TEXT_LETTER_UNSENT);
}

void standing_format_waiting_on(const struct standing_case *at, struct wf_buffer *out)
{
    const struct standing *standing = at->standing;
    if (at->association != NULL && standing_has_ended(standing)) {
        wf_date died_on = standing->died_on;
        wf_format_text(
            out, died_on != 0 ? TEXT_HAS_DIED : TEXT_HAS_ENDED,
            {"since", day_at(at, died_on != 0 ? died_on : standing_last_ended(standing)->since)});
        return;
    }
    const struct standing_designation *waiting =
        FIRST(one, designations, standing, one->unreleased);
    if (waiting != NULL && !has_moved_away(standing)) {
        wf_format_text(out, TEXT_UNRELEASED, {"import", waiting->application});
        return;
    }
    if (at->association == NULL) {
        wf_buffer_text(out, TEXT_NO_POLICY);
        return;
    }
    struct standing_owing owing = standing_owing(at);
    if (standing_leaves_before(VIEW_OF(at), standing->cycle.due))
        wf_buffer_text(out, TEXT_IS_LEAVING);
    else if (standing->code_awaited_on != 0)
        wf_buffer_text(out, TEXT_CODE_AWAITED);
    else if (owing.is_waiting && owing.has_lapsed)
        wf_buffer_text(out, TEXT_WAITS_LAPSED);
    else if (standing_is_paused(at->policy, standing))
        wf_buffer_text(out, TEXT_PAUSED);
    else
        format_state(at, out);
    format_further_matters(at, &owing, out);
    if (standing_has_plan(standing))
        standing_format_planned(at, &standing->planned, then(out));
}

void standing_format_waiting(const void *policy, const void *state, struct wf_buffer *out)
{
    const struct standing *standing = state;
    struct standing_case at = standing_case_at(policy, standing, 0);
    at.today = standing->phase_since;
    standing_format_waiting_on(&at, out);
}

/* Appends the versions of the Code of Ethics, as many as fit in a sentence. The current one comes first, so it
 * always fits. */
void standing_format_versions(const struct standing_case *at, struct wf_buffer *out)
{
    struct wf_buffer all = {0};
    wf_ethics_format_versions(at->policy->ethics, at->standing->association, &all);
    wf_buffer_text(then(out), TEXT_VERSIONS);
    for (const char *version = wf_buffer_string(&all); *version != '\0';
         version += strspn(version, " ")) {
        size_t length = strcspn(version, " ");
        if (out->length + 1 + length > STANDING_SENTENCE_MAX)
            break;
        wf_buffer_append(then(out), version, length);
        version += length;
    }
    wf_buffer_fini(&all);
}
