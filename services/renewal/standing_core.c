/* The step function of a standing, which holds one person's endorsements (designations) at one association, with their
 * renewals. standing_step() is pure: it takes a state and an event, and gives the next state and its effects, such as
 * letters and reports. It works on a copy, `work->after`. The table in standing_transitions.def picks the rule for the event
 * and the phase. If that rule applies, a fixed series of follow-ups adjusts audits, paused deadlines, and letters. Most
 * rules are in the *_core.c files of the subfolders. This file ends with the invariants of a stored state. */
#include "standing_migrations.h"

#include "wf_grid.h"

#include <string.h>

struct wf_verdict standing_refuse(enum standing_reason reason)
{
    return wf_refused((uint16_t)reason);
}

struct standing_designation *standing_find(const struct standing *standing, int32_t category,
                                           int32_t age_line)
{
    return FIRST(one, designations, (struct standing *)standing,
                 one->category == category && one->age_line == age_line);
}

void standing_report(struct standing_work *work, const struct standing_designation *designation)
{
    work->effects->reports |= (uint16_t)standing_bit(work->after, designation);
}

void standing_report_open(struct standing_work *work, wf_date due)
{
    work->effects->reports |= (uint16_t)THOSE(one, work->after, standing_is_open(one, due));
}

void standing_vacate(struct standing_work *work, struct standing_designation *one)
{
    *one = (struct standing_designation){
        .category = one->category, .age_line = one->age_line, .since = one->since};
    standing_report(work, one);
}

bool standing_is_future(const struct standing_work *work)
{
    return work->event->dated_on > work->today + 1; /* a portal east of us may be a day ahead */
}

/* ---- erasure ---- */

/* Erases the standing, except for its IDs and its categories, which are marked as erased.
 * `joined_to` stays so that the board's figures still count two joined records as one person. */
static struct wf_verdict standing_erase(struct standing_work *work)
{
    struct standing *after = work->after;
    const struct standing was = *after;
    memset(after, 0, sizeof *after);
    memcpy(after->association, was.association, sizeof after->association);
    memcpy(after->person, was.person, sizeof after->person);
    memcpy(after->joined_to, was.joined_to, sizeof after->joined_to);
    after->phase = STANDING_ERASED;
    after->phase_since = was.phase_since;
    after->designation_count = was.designation_count;
    for (int32_t i = 0; i < was.designation_count; i++) {
        struct standing_designation *one = &after->designations[i];
        *one = (struct standing_designation){.category = was.designations[i].category,
                                             .age_line = was.designations[i].age_line,
                                             .status = STANDING_IS_ERASED,
                                             .since = work->today};
        standing_report(work, one);
    }
    return wf_applied();
}

/* ---- the registry ---- */

static struct wf_verdict standing_choose_listing(struct standing_work *work)
{
    struct standing *after = work->after;
    if (after->is_unlisted == work->event->listing.is_unlisted && !after->is_unlisted_by_import)
        return wf_ignored();
    after->is_unlisted = work->event->listing.is_unlisted;
    after->is_unlisted_by_import = false;
    return wf_applied();
}

/* Someone who still has an active endorsement is not listed as inactive. Their inactive one could
 * only be a lapse, so the listing would reveal the reason. */
bool standing_is_inactive(const struct standing *standing, int32_t designation)
{
    return standing->cycle.due == 0 && standing->joined_to[0] == '\0' &&
           standing_can_return(&standing->designations[designation]);
}

bool standing_is_unindexed(const struct standing *standing)
{
    return !standing->is_indexed && standing_out_since(standing) != 0;
}

/* Completes a renewal or a return that lacks nothing, and returns true if it did. A renewal that is
 * about to open is left to the tick that opens it. A lapse stays once the late period is over. */
static bool try_to_complete(struct standing_work *work)
{
    const struct standing *after = work->after;
    bool is_left_alone = (after->phase == STANDING_CURRENT || after->phase == STANDING_LAPSED) &&
                         standing_owed_due(work) == after->cycle.due;
    if (is_left_alone)
        return false;
    uint16_t reported = work->effects->reports;
    work->effects->reports = 0;
    standing_try(work);
    bool is_changed = work->effects->reports != 0;
    work->effects->reports |= reported;
    return is_changed;
}

/* Any applied event updates the registry, reports an undone transfer, and stores the fees of an open renewal, so this
 * one applies if an earlier release left any of that to do. Otherwise it completes whatever the current rules no longer
 * hold up, or stores a fee that they have lowered. */
static struct wf_verdict standing_index(struct standing_work *work)
{
    bool is_stale = standing_is_unindexed(work->after) || standing_lacks_kept_fees(work) ||
                    work->after->sent_back != standing_sent_back(work->after);
    return is_stale || try_to_complete(work) || standing_keep_fees(work) ? wf_applied()
                                                                         : wf_ignored();
}

/* ---- the grid ---- */

static struct wf_verdict meet_deadline(struct standing_work *work)
{
    if (work->association == NULL || standing_is_unreleased(work->after))
        return wf_ignored();
    if (work->after->asks_at != 0 && work->now >= work->after->asks_at &&
        !standing_letters_are_held(work))
        return standing_ask(work);
    if (wf_undo_is_over(&work->event->meta.undo, work->after->reminds_at, work->now))
        return standing_send_reminder(work);
    if (standing_looks_for_code(work))
        return wf_applied();
    if (work->after->leave_until != 0)
        return work->after->code_awaited_on != 0 ? wf_ignored() : standing_leave_time(work);
    if (work->after->cycle.due == 0)
        return wf_ignored();
    if (work->now >= standing_audit_ends(work))
        return standing_audit_overdue(work);
    if (work->after->code_awaited_on != 0 || standing_waits(work->after, STANDING_END_RENEWAL))
        return wf_ignored();
    return standing_cycle_time(work);
}

/* The late reminder comes last, because after an outage its own deadline may have passed too. */
static struct wf_verdict standing_pass_time(struct standing_work *work)
{
    struct wf_verdict verdict = meet_deadline(work);
    return verdict.step == WF_IGNORED ? standing_remind_late(work) : verdict;
}

/* Cells whose verdict is always the same. */
#define FIXED_CELLS(X)                                                                             \
    X(nothing, wf_ignored())                                                                       \
    X(tell_sanction, wf_applied())                                                                 \
    X(refuse_not_endorsed, wf_refused(STANDING_BECAUSE_NOT_ENDORSED))                              \
    X(refuse_lapsed, wf_refused(STANDING_BECAUSE_LAPSED))                                          \
    X(refuse_inactive, wf_refused(STANDING_BECAUSE_INACTIVE))                                      \
    X(refuse_sanctioned, wf_refused(STANDING_BECAUSE_SANCTIONED))                                  \
    X(refuse_emeritus, wf_refused(STANDING_BECAUSE_EMERITUS))                                      \
    X(refuse_not_sanctioned, wf_refused(STANDING_BECAUSE_NOT_SANCTIONED))                          \
    X(refuse_is_active, wf_refused(STANDING_BECAUSE_IS_ACTIVE))                                    \
    X(refuse_needs_application, wf_refused(STANDING_BECAUSE_NEEDS_APPLICATION))                    \
    X(refuse_no_active, wf_refused(STANDING_BECAUSE_NO_ACTIVE))                                    \
    X(refuse_erased, wf_refused(STANDING_BECAUSE_ERASED))

#define STANDING_X(cell, verdict)                                                                  \
    static struct wf_verdict standing_##cell(struct standing_work *work)                           \
    {                                                                                              \
        (void)work;                                                                                \
        return verdict;                                                                            \
    }
FIXED_CELLS(STANDING_X)
#undef STANDING_X

static standing_rule_f *const transitions[STANDING_EVENT_COUNT][STANDING_STATE_COUNT] = {
#define WF_TRANSITIONS(event, ...) WF_ROW(STANDING_STATE_COUNT, standing_, __VA_ARGS__),
#include "standing_transitions.def"
#undef WF_TRANSITIONS
};

/* Only the rules listed here can run when the association has no policy file. */
static bool needs_policy(standing_rule_f *rule)
{
#define STANDING_X(cell, verdict) standing_##cell,
    static standing_rule_f *const without[] = {
        standing_pass_time, standing_erase,         standing_keep_member,   standing_cut_member,
        standing_hear_mail, standing_hear_emerging, FIXED_CELLS(STANDING_X)};
#undef STANDING_X
    for (size_t i = 0; i < sizeof without / sizeof without[0]; i++) {
        if (rule == without[i])
            return false;
    }
    return true;
}

static void note_edition(struct standing_work *work, const struct standing *before)
{
    bool granted = work->event->kind == STANDING_ON_GRANTED;
    if (work->association == NULL || (!granted && before->cycle.due == 0))
        return;
    const struct wf_edition *edition =
        granted ? wf_policy_edition(work->association, work->event->grant.endorsed_on)
                : standing_edition(work->association, before->cycle.due);
    static_assert(sizeof edition->name <= sizeof work->effects->edition, "an edition's name");
    memcpy(work->effects->edition, edition->name, sizeof edition->name);
}

/* Sets `is_behind` if this event moved the next deadline into the past. A deadline that was already
 * long past before the event was missed in an outage, and does not set it. */
static void note_behind(struct standing_work *work)
{
    wf_time long_past = work->now - STANDING_OUTAGE_HOURS * WF_HOUR;
    work->after->is_behind =
        standing_running_deadline(work, work->after) <= long_past &&
        (work->before->is_behind || standing_running_deadline(work, work->before) > long_past);
}

/* Checks that apply before any rule runs. Returns why the event is refused, or NONE. */
static enum standing_reason early_refusal(const struct standing_work *work,
                                          struct standing_event *event)
{
    if (work->association == NULL && needs_policy(transitions[event->kind][work->before->phase]))
        return STANDING_BECAUSE_ASSOCIATION_UNKNOWN;
    enum standing_reason ended = standing_ended_refusal(work);
    if (ended != STANDING_BECAUSE_NONE)
        return ended;
    standing_follow_correction(work->before, event);
    standing_follow_provider_answer(work->before, event);
    return standing_follow_join(work->before, event);
}

static struct wf_verdict decide(struct standing_work *work, struct standing_event *event)
{
    if (work->association != NULL && standing_undoes_plan(work->before, event))
        return standing_undo_plan(work);
    enum standing_reason refusal = early_refusal(work, event);
    if (refusal != STANDING_BECAUSE_NONE)
        return standing_refuse(refusal);
    if (work->association != NULL)
        standing_price_stored(work);
    bool has_moved_due_dates = work->association != NULL && standing_realign_due_dates(work);
    standing_spend_notice(work);
    struct wf_verdict verdict = transitions[event->kind][work->after->phase](work);
    if (verdict.step == WF_IGNORED && has_moved_due_dates && event->kind == STANDING_ON_TICK)
        return wf_applied();
    /* Someone who has transferred or archived everything rests in LAPSED, but nothing of theirs has lapsed. */
    if (verdict.step == WF_REFUSED && verdict.reason == STANDING_BECAUSE_LAPSED &&
        !standing_with_status(work->before, ~(STANDING_BIT(ARCHIVED) | STANDING_BIT(NOTHING))))
        return standing_refuse(STANDING_BECAUSE_NOT_ENDORSED);
    return verdict;
}

/* The tick on a plan's day becomes the planned act, before it meets any other deadline. */
static struct wf_verdict decide_planned(struct standing_work *work, struct standing_event *event)
{
    const struct standing_event tick = *event;
    *event = standing_planned_act(&work->before->planned, &tick);
    struct wf_verdict verdict = decide(work, event);
    if (verdict.step == WF_REFUSED) {
        *event = tick;
        standing_refuse_plan(work, (enum standing_reason)verdict.reason);
    }
    return wf_applied();
}

/* Turns the refusal of a portal's payment into a note for the coordinator, since money did arrive.
 * The portal still gets its refusal. Returns true if it stored a note. */
static bool notes_refused_fee(struct standing_work *work, struct wf_verdict verdict)
{
    const struct standing_event *event = work->event;
    if (verdict.step != WF_REFUSED || event->kind != STANDING_ON_FEE || event->is_by_staff ||
        event->fact_portal[0] == '\0' || work->association == NULL ||
        work->after->phase == STANDING_ERASED)
        return false;
    standing_note_fee(work, (enum standing_reason)verdict.reason);
    work->effects->reason = verdict.reason;
    return true;
}

const struct wf_sparse standing_layout = {
    sizeof(struct standing),
    {WF_SPARSE_LIST(standing, payments, payment_count),
     WF_SPARSE_LIST(standing, designations, designation_count),
     WF_SPARSE_LIST(standing, replaced, replaced_count),
     WF_SPARSE_LIST(standing, returned, returned_count),
     WF_SPARSE_LIST(standing, activities, activity_count),
     WF_SPARSE_LIST(standing, exceptions, exception_count)}};

struct wf_verdict standing_step(const void *policy, const void *before, const void *event,
                                wf_time now, void *after, void *effects)
{
    const struct standing *was = before;
    /* The rules read a copy of the event, because early_refusal() may rewrite it, as after a
     * join. */
    struct standing_event event_copy = *(const struct standing_event *)event;
    const struct standing_event *step_event = &event_copy;
    struct standing next = *was;
    struct standing_effects done = {0};
    struct standing_work work = {.policy = policy,
                                 .event = step_event,
                                 .now = now,
                                 .before = was,
                                 .after = &next,
                                 .effects = &done};
    if (was->person[0] == '\0') {
        memcpy(next.association, step_event->association, sizeof next.association);
        memcpy(next.person, step_event->person, sizeof next.person);
    }
    work.association = wf_policy_association(work.policy->book, next.association);
    work.today = work.association != NULL
                     ? wf_policy_local_date(work.policy->book, work.association, now)
                     : wf_time_to_utc_date(now);
    bool is_planned = event_copy.kind == STANDING_ON_TICK && now >= standing_plan_begins(&work);
    struct wf_verdict verdict = (is_planned ? decide_planned : decide)(&work, &event_copy);
    if (notes_refused_fee(&work, verdict))
        verdict = wf_applied();
    if (verdict.step != WF_APPLIED)
        return verdict;
    next.has_ledger = true;
    standing_settle_emerging(&work);
    standing_note_joined_forms(&work);
    standing_forget_short_forms(&work);
    standing_follow_plan(&work);
    standing_apply_death(&work);
    if (work.association != NULL)
        standing_recheck_after_inactive(&work);
    standing_return_check_new_needs(&work);
    standing_follow_code(&work);
    standing_end_pause(&work);
    standing_begin_pause(&work);
    standing_set_aside(&work);
    standing_audit_come_back(&work);
    (void)standing_keep_fees(&work);
    done.audit_changed |= was->audit >= STANDING_AUDIT_ASKED && next.audit == STANDING_AUDIT_NEXT;
    next.is_indexed = standing_out_since(&next) != 0;
    next.sent_back = standing_sent_back(&next);
    if (next.phase != was->phase || next.phase_since == 0 ||
        (next.phase == STANDING_CURRENT && next.cycle.due != was->cycle.due))
        next.phase_since = work.today;
    /* An unreleased import mutes letters, except for a transfer: the other association will write
     * to the person in any case. */
    if (standing_is_unreleased(&next) && step_event->kind != STANDING_ON_TRANSFERRED)
        done.mail_count = 0;
    next.paper.parts |= (int32_t)standing_paper_part(&next, step_event);
    standing_schedule_late_reminder(&work);
    standing_delay_or_cancel_letters(&work);
    standing_schedule_receipts(&work);
    standing_delay_missing_letter(&work);
    standing_note_letters(&work);
    standing_withdraw_outdated_letters(&work);
    note_edition(&work, was);
    note_behind(&work);
    *(struct standing *)after = next;
    *(struct standing_effects *)effects = done;
    return verdict;
}

/* ---- invariants ---- */

wf_date standing_earliest_due(const struct standing *standing)
{
    wf_date due = 0;
    FOR_EACH (one, designations, standing) {
        if (one->status == STANDING_IS_ACTIVE)
            due = (wf_date)wf_earlier(due, one->term.due);
    }
    return due;
}

static const char *broken_rule(const struct standing *standing)
{
    if ((unsigned)standing->phase >= STANDING_STATE_COUNT)
        return "the state is none of the table";
    if ((unsigned)standing->designation_count > STANDING_DESIGNATIONS_MAX ||
        (unsigned)standing->replaced_count > STANDING_DESIGNATIONS_MAX ||
        (unsigned)standing->returned_count > STANDING_DESIGNATIONS_MAX)
        return "at most 16 designations";
    if ((unsigned)standing->payment_count > STANDING_PAYMENTS_MAX)
        return "at most 32 payments";
    if ((unsigned)standing->charge_count > STANDING_CHARGES_MAX)
        return "at most 24 charges";
    if ((unsigned)standing->activity_count > STANDING_ACTIVITIES_MAX)
        return "at most 512 activities";
    if ((unsigned)standing->sanction_count > STANDING_SANCTIONS_MAX)
        return "at most 16 sanctions";
    if ((unsigned)standing->recent_act_count > STANDING_RECENT_ACTS_MAX)
        return "at most 16 recent acts";
    if ((unsigned)standing->exception_count > STANDING_EXCEPTIONS_MAX)
        return "at most 16 exceptions";
    if ((unsigned)standing->cycle.reminders > WF_REMINDERS_MAX)
        return "at most as many reminders as a policy has";
    wf_date due = standing_earliest_due(standing);
    bool running = standing->phase == STANDING_CURRENT || standing->phase == STANDING_OPEN ||
                   standing->phase == STANDING_GRACE;
    if (running != (due != 0))
        return "a cycle runs exactly while a designation is active";
    if (standing->cycle.due != due)
        return "the cycle ends on the earliest due day of the active designations";
    if (standing->phase == STANDING_NONE && standing_resting(standing) != STANDING_NONE)
        return "nothing endorsed means no designation";
    if (standing->phase == STANDING_LEAVE && standing->leave_until == 0)
        return "a leave has an end";
    if (standing->leave_until != 0 && standing->phase != STANDING_LEAVE &&
        standing->phase != STANDING_RETURNING)
        return "only a leave and the return from it have an end of the leave";
    if ((standing->audit == STANDING_AUDIT_ASKED) != (standing->audit_until != 0))
        return "an audit that is asked for has an end, and nothing else has";
    if (!running && standing->audit > STANDING_AUDIT_NEXT)
        return "an audit is asked of who is active";
    if ((standing->phase == STANDING_RETURNING) != (standing->return_on != 0))
        return "a return has the day it was asked for, and nothing else has";
    if (standing->planned.by == STANDING_ENDED_BY_DEATH)
        return "no death is planned";
    return NULL;
}

bool standing_is_valid(const void *state, const char **broken)
{
    *broken = broken_rule(state);
    return *broken == NULL;
}

const char *standing_phase_name(int phase)
{
    static const char *const names[STANDING_STATE_COUNT] = {
#define STANDING_STATE(symbol, name) [STANDING_##symbol] = name,
#include "standing_states.def"
#undef STANDING_STATE
    };
    return names[phase];
}

const char *standing_template_name(enum standing_template letter)
{
    static const char *const names[] = {
#define LETTER(symbol, name, ...) name,
#include "standing_letters.def"
#undef LETTER
    };
    return names[letter];
}
