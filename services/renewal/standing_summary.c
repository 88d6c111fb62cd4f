#include "standing_summary.h"

#include "standing_rules.h"
#include "wf_member.h"

const char *const standing_stage_names[STANDING_STAGE_COUNT] = {
#define STANDING_X(symbol, name) name,
    STANDING_STAGES(STANDING_X)
#undef STANDING_X
};

/* ---- the stage ---- */

static struct standing_mail needs_by(const struct standing_case *at, wf_date due)
{
    struct standing_mail none = {0};
    return due != 0 ? standing_needs_by(at->policy, at->standing, due, at->today) : none;
}

/* Hours are collected all year, so they are no sign that the renewal was begun. */
static bool is_begun(const struct standing_case *at, const struct standing_mail *needs)
{
    const struct standing_cycle *cycle = standing_cycle_of(at->standing, needs->cycle_due);
    bool begun = (needs->missing & WF_NEED_SUBMISSION) == 0 || cycle->ethics_on != 0 ||
                 cycle->no_sanction_on != 0;
    for (int32_t i = 0; i < at->standing->designation_count; i++) {
        if ((needs->designations >> i & 1) != 0)
            begun |= at->standing->designations[i].term.renewal_on != 0 ||
                     standing_paid(at->policy, at->standing, i) > 0;
    }
    return begun;
}

static enum standing_stage stage_of(const struct standing_case *at,
                                    const struct standing_mail *needs)
{
    const struct standing *standing = at->standing;
    if (needs->missing != 0 && standing->cycle.undo.is_possible &&
        standing->cycle.extended_until >= at->today)
        return STANDING_STAGE_MORE_TIME;
    if (needs->missing != 0 && at->today > needs->due)
        return STANDING_STAGE_LATE;
    if (needs->missing != 0)
        return is_begun(at, needs) ? STANDING_STAGE_MISSING : STANDING_STAGE_NOT_BEGUN;
    if (standing->cycle.due != 0)
        return standing_is_paused(at->policy, standing) ? STANDING_STAGE_MISSING
                                                        : STANDING_STAGE_COMPLETE;
    if (standing->phase == STANDING_NONE || standing->phase == STANDING_ERASED)
        return STANDING_STAGE_NONE;
    for (int32_t i = 0; i < standing->designation_count; i++) {
        if (standing->designations[i].status == STANDING_IS_LAPSED)
            return STANDING_STAGE_LAPSED;
    }
    return STANDING_STAGE_INACTIVE;
}

static wf_date latest_form(const struct standing *standing)
{
    wf_date latest = standing->return_on;
    for (int32_t i = 0; i < standing->designation_count; i++) {
        const struct standing_designation *one = &standing->designations[i];
        wf_date on = one->term.renewal_on != 0 ? one->term.renewal_on : one->last.renewal_on;
        latest = on > latest ? on : latest;
    }
    return latest;
}

struct standing_summary standing_summarize(const struct standing_case *at)
{
    const struct standing *standing = at->standing;
    struct standing_work view = standing_view(at->policy, standing, at->today);
    wf_date owed = standing_owed_due(&view);
    struct standing_mail needs = needs_by(at, owed);
    unsigned missing = standing->phase == STANDING_RETURNING
                           ? standing_return_needs(at->policy, standing, at->today).missing
                           : needs.missing;
    wf_date form_on = latest_form(standing);
    const struct standing_cycle *doubted = standing_to_decide(&view);
    bool has_deadline = needs.missing != 0 && !standing_is_unreleased(standing);
    bool is_inactive = false;
    for (int32_t i = 0; i < standing->designation_count; i++)
        is_inactive |= standing_is_inactive(standing, i);
    return (struct standing_summary){
        .stage = stage_of(at, &needs),
        .due = owed != 0 ? owed : standing->cycle.due,
        .in_time_until = has_deadline ? needs.due : 0,
        .listed_until = has_deadline ? needs.listed_until : 0,
        .last_day = has_deadline ? needs.until : 0,
        .is_endorsed = standing->cycle.due != 0,
        .is_owing = needs.missing != 0 || (owed != 0 && standing_is_paused(at->policy, standing)),
        .can_remind = standing_remind_refusal(&view) == STANDING_BECAUSE_NONE,
        .is_to_confirm = form_on != 0 && missing != 0 &&
                         (missing & ~(unsigned)(WF_NEED_FEE | WF_NEED_MEMBERSHIP)) == 0,
        .is_audited = standing->audit >= STANDING_AUDIT_ASKED,
        .is_audit_short = standing_audit_is_short(&view),
        .is_inactive = is_inactive,
        .is_unindexed = standing_is_unindexed(standing),
        .doubted_since = doubted != NULL ? doubted->doubted.heard_on : 0,
        .reminded_on = standing->reminded_on,
        .audit_until = standing->audit_until,
        .form_on = form_on,
        .reminds_at = standing->reminds_at,
        .bounced_at = standing->bounced_at};
}

/* ---- a row of a list ---- */

static void put_number(json_t *object, const char *name, int64_t number)
{
    if (number != 0)
        wf_put_number(object, name, number);
}

static void put_flag(json_t *object, const char *name, bool flag)
{
    if (flag)
        wf_put_flag(object, name, true);
}

static void put_words(json_t *object, const char *name, struct wf_buffer *words)
{
    wf_put(object, name, json_string(wf_buffer_string(words)));
    wf_buffer_fini(words);
}

static json_t *endorsements_json(const struct standing *standing, wf_date due)
{
    json_t *all = json_array();
    for (int32_t i = 0; i < standing->designation_count; i++) {
        const struct standing_designation *one = &standing->designations[i];
        bool is_due = standing_is_open(one, due) || (due == 0 && one->overdue);
        if (one->status == STANDING_IS_NOTHING)
            continue;
        json_t *row = json_pack("{s:i s:i s:i s:i}", "category", one->category, "ageLine",
                                one->age_line, "status", (int)one->status, "since", one->since);
        put_number(row, "endorsedOn", one->endorsed_on);
        put_number(row, "heldUntil", standing_held_until(standing, i));
        put_number(row, "formOn",
                   one->term.renewal_on != 0 ? one->term.renewal_on : one->last.renewal_on);
        put_flag(row, "isDue", is_due);
        put_flag(row, "isOverdue", one->overdue);
        put_flag(row, "isInactive", standing_is_inactive(standing, i));
        put_flag(row, "isLifted",
                 one->status == STANDING_IS_SANCTIONED && standing->phase != STANDING_SANCTIONED);
        put_flag(row, "isReplaceable", one->unreleased);
        (void)json_array_append_new(all, row);
    }
    return all;
}

json_t *standing_row_json(const struct standing_case *at, wf_time now)
{
    struct standing_summary summary = standing_summarize(at);
    struct standing_mail needs = needs_by(at, summary.due);
    struct standing_work view = standing_view(at->policy, at->standing, at->today);
    struct standing_items items = {0};
    struct wf_buffer missing = {0};
    json_t *row =
        json_pack("{s:s s:s s:o}", "stage", standing_stage_names[summary.stage], "whyNoReminder",
                  standing_machine.reasons[standing_remind_refusal(&view)].text, "endorsements",
                  endorsements_json(at->standing, summary.due));
    view.now = now;
    if (summary.is_owing)
        items = standing_renewal_items(at, &needs);
    else if (at->standing->phase == STANDING_RETURNING)
        items = standing_return_items(at);
    standing_items_say(&items, &missing, NULL);
    put_words(row, "missing", &missing);
    put_number(row, "due", needs.due);
    put_number(row, "lastDay", needs.until);
    put_number(row, "remindedOn", summary.reminded_on);
    put_number(row, "remindsAt", summary.reminds_at);
    put_number(row, "bouncedAt", summary.bounced_at);
    put_number(row, "auditUntil", summary.audit_until);
    put_flag(row, "isOwing", summary.is_owing);
    put_flag(row, "isAudited", summary.is_audited);
    put_number(row, "doubtedSince", summary.doubted_since);
    put_flag(row, "isPaused", standing_is_paused(at->policy, at->standing));
    put_flag(row, "isUrgent", standing_is_urgent(&view));
    return row;
}

/* ---- one standing ---- */

/* Hours and fees serve all designations at once, so the rule with the largest gap speaks for them. */
static json_t *needs_json(const Endorse__V1__Judgement *judgement)
{
    const Endorse__V1__JudgedRule *widest[STANDING_NEED_COUNT] = {NULL};
    json_t *needs = json_object();
    for (size_t i = 0; i < judgement->n_rules; i++) {
        const Endorse__V1__JudgedRule *rule = judgement->rules[i];
        enum standing_need need = standing_need_of(rule);
        bool is_asked = rule->needed > 0 || (need == STANDING_NEED_FEE && rule->have > 0);
        if (is_asked && (!widest[need] || wf_judged_short(rule) > wf_judged_short(widest[need])))
            widest[need] = rule;
    }
    for (int need = 0; need < STANDING_NEED_COUNT; need++) {
        const Endorse__V1__JudgedRule *rule = widest[need];
        if (rule)
            wf_put(needs, rule->requirement,
                   json_pack("{s:s s:I s:I}", "unit", rule->unit, "needed",
                             (json_int_t)rule->needed, "have", (json_int_t)rule->have));
    }
    return needs;
}

static json_t *doubts_json(const struct standing_case *at, int32_t place,
                           const Endorse__V1__Judgement *judgement)
{
    json_t *doubts = json_object();
    for (size_t i = 0; i < judgement->n_doubts; i++) {
        const Endorse__V1__JudgedDoubt *doubt = judgement->doubts[i];
        json_t *row = json_pack("{s:s s:s}", "why", doubt->why, "text", standing_doubt_text(doubt));
        int32_t part = standing_divided_part(at, place, doubt);
        put_number(row, "counted", part > 0 ? part : 0);
        wf_put(doubts, doubt->id, row);
    }
    return doubts;
}

static void put_renewal(json_t *detail, const struct standing_case *at, wf_date due)
{
    struct standing_mail needs = needs_by(at, due);
    struct standing_work view = standing_view(at->policy, at->standing, at->today);
    const struct standing_designation *first =
        &at->standing->designations[__builtin_ctz(needs.designations)];
    Endorse__V1__Judgement *judgement = standing_judge_cycle(at, &needs);
    json_t *rules = needs_json(judgement);
    if ((needs.missing & WF_NEED_SUBMISSION) == 0 && first->term.renewal_on == 0)
        (void)json_object_del(rules,
                              standing_need_rows[STANDING_NEED_FORM].code); /* exempt or waived */
    wf_put(detail, "needs", rules);
    wf_put(detail, "notCounted",
           doubts_json(at, (int32_t)(first - at->standing->designations), judgement));
    put_number(detail, "opensOn", standing_opens(&view, due));
    put_number(detail, "hoursFrom", first->term.hours_from);
    put_number(detail, "memberThrough", needs.member_through);
    put_flag(detail, "isAttested", standing_edition(at->association, due)->renewal_attested);
    put_flag(detail, "lacksForm",
             needs.missing & (WF_NEED_SUBMISSION | WF_NEED_TRAINING | WF_NEED_RSC));
    needs.template = STANDING_MAIL_REMINDER;
    wf_put(detail, "reminder", standing_letter_json(at, &needs));
    wf_judgement_free(judgement);
}

static void put_return(json_t *detail, const struct standing_case *at)
{
    struct standing_return needs = standing_return_needs(at->policy, at->standing, at->today);
    if (needs.is_by_application)
        return;
    Endorse__V1__Judgement *judgement = standing_judge_return(at, &needs);
    wf_put(detail, "needs", needs_json(judgement));
    put_number(detail, "hoursFrom", wf_date_add_months(at->today, -12) + 1);
    put_number(detail, "memberThrough", at->today);
    put_flag(detail, "isReturn", true);
    put_flag(detail, "lacksForm", at->standing->return_on == 0);
    wf_judgement_free(judgement);
}

static void put_facts(json_t *detail, const struct standing *standing)
{
    json_t *payments = json_array(), *exceptions = json_array(), *hours = json_object();
    for (int32_t i = standing->payment_count; i-- > 0;) {
        const struct standing_payment *one = &standing->payments[i];
        (void)json_array_append_new(
            payments, json_pack("{s:s s:i s:I s:I s:i}", "id", one->id, "kind", one->kind, "amount",
                                (json_int_t)one->amount_minor, "refunded",
                                (json_int_t)one->refunded_minor, "on", one->paid_on));
    }
    for (int32_t i = standing->exception_count; i-- > 0;) {
        const struct standing_exception *one = &standing->exceptions[i];
        (void)json_array_append_new(exceptions,
                                    json_pack("{s:s s:s s:s s:s s:i}", "id", one->id, "requirement",
                                              one->requirement, "by", one->decided_by, "reason",
                                              one->why, "due", one->due));
    }
    for (int32_t i = 0; i < standing->activity_count; i++)
        put_flag(hours, standing->activities[i].id, true);
    wf_put(detail, "payments", payments);
    wf_put(detail, "exceptions", exceptions);
    wf_put(detail, "hoursKnown", hours);
}

static void put_sanctions(json_t *detail, const struct standing *standing)
{
    struct standing listed = *standing;
    json_t *sanctions = json_array();
    standing_list_old_sanction(&listed);
    for (int32_t i = 0; i < listed.sanction_count; i++) {
        const struct standing_sanction *one = &listed.sanctions[i];
        (void)json_array_append_new(sanctions, json_pack("{s:i s:i s:b}", "on", one->on, "liftedOn",
                                                         one->lifted_on, "isLastLift",
                                                         i == standing_last_lifted(&listed)));
    }
    wf_put(detail, "sanctions", sanctions);
}

static void put_signature(json_t *detail, const struct standing_case *at)
{
    static const char *const states[] = {[STANDING_DOUBTED_WAITS] = "waits",
                                         [STANDING_DOUBTED_ACCEPTED] = "accepted",
                                         [STANDING_DOUBTED_REFUSED] = "refused"};
    struct standing_work view = standing_view(at->policy, at->standing, at->today);
    const struct standing_cycle *cycle = standing_doubted_cycle(&view);
    if (cycle != NULL)
        wf_put(detail, "signature",
               json_pack("{s:s s:s s:i}", "state", states[cycle->doubted.state], "version",
                         cycle->doubted.version, "on", cycle->doubted.on));
}

json_t *standing_detail_json(const struct standing_case *at, wf_time now)
{
    const struct standing *standing = at->standing;
    json_t *detail = standing_row_json(at, now);
    wf_date due = standing_summarize(at).due;
    struct wf_buffer waiting = {0};
    if (due != 0)
        put_renewal(detail, at, due);
    else if (standing->phase != STANDING_SANCTIONED && standing_out_since(standing) != 0)
        put_return(detail, at);
    standing_say_waiting_on(at, &waiting);
    put_words(detail, "waiting", &waiting);
    wf_put(detail, "state", json_string(standing_phase_name(standing->phase)));
    put_number(detail, "extendedUntil",
               standing->cycle.undo.is_possible ? standing->cycle.extended_until : 0);
    put_flag(detail, "hasFormEach",
             standing_edition(at->association, due != 0 ? due : at->today)->renewal_each_category);
    put_flag(detail, "givesRsc", standing->gives_rsc);
    put_flag(detail, "isUnreleased", standing_is_unreleased(standing));
    put_facts(detail, standing);
    put_sanctions(detail, standing);
    put_signature(detail, at);
    return detail;
}

/* ---- renewals and lapses ---- */

static struct standing_milestone milestone_of(const struct standing_designation *one, bool is_lapse)
{
    return (struct standing_milestone){is_lapse, one->category, one->age_line,
                                       is_lapse ? one->since : one->last.due};
}

size_t standing_milestones(const struct standing *standing,
                           struct standing_milestone found[static STANDING_MILESTONES_MAX])
{
    size_t count = 0;
    for (int32_t i = 0; i < standing->designation_count; i++) {
        const struct standing_designation *one = &standing->designations[i];
        if (one->last.due != 0)
            found[count++] = milestone_of(one, false);
        if (one->status == STANDING_IS_LAPSED)
            found[count++] = milestone_of(one, true);
    }
    return count;
}

/* A correction goes back to earlier dates, and so takes its milestone with it. */
size_t standing_milestones_passed(const struct standing *before, const struct standing *after,
                                  struct standing_milestone found[static STANDING_MILESTONES_MAX])
{
    size_t count = 0;
    for (int32_t i = 0; i < before->designation_count; i++) {
        const struct standing_designation *was = &before->designations[i];
        const struct standing_designation *is = &after->designations[i];
        bool went_on = is->term.due > was->last.due || is->status == STANDING_IS_ERASED;
        if (was->last.due != 0 && is->last.due != was->last.due && went_on)
            found[count++] = milestone_of(was, false);
        if (was->status == STANDING_IS_LAPSED && is->status != STANDING_IS_LAPSED &&
            is->since >= was->since)
            found[count++] = milestone_of(was, true);
    }
    return count;
}
