/* Builds judgements, which explain a renewal or a return: a rule for each requirement, with what is needed and what the
 * person has, and a doubt for each entry of hours that does not count in full. The core decides, and this file only
 * asks it for the figures. judge() adds the rules of one designation. Pages and letters judge the standing as it is.
 * For the journal, standing_judge_event() compares the standing before and after a step, names each designation's
 * result, and adds the rules behind a renewal, a lapse, or a form. */
#include "standing_judgement.h"

#include "standing_rules.h"

#include "wf_category_names.h"

#include <stdio.h>
#include <string.h>

enum { NAME_SIZE = 64 };

const struct standing_need_row standing_need_rows[STANDING_NEED_COUNT] = {
#define STANDING_NEED(symbol, code, unit, rule, text) {code, unit, rule, text},
#include "standing_needs.def"
#undef STANDING_NEED
};

static const struct {
    const char *code, *rule, *text;
} doubts[STANDING_DOUBT_COUNT] = {
#define STANDING_DOUBT(symbol, code, rule, text) {code, rule, text},
#include "standing_doubts.def"
#undef STANDING_DOUBT
};

enum standing_need standing_need_of(const Endorse__V1__JudgedRule *rule)
{
    int need = STANDING_NEED_COUNT - 1;
    while (need > 0 && strcmp(standing_need_rows[need].code, rule->requirement) != 0)
        need--;
    return (enum standing_need)need;
}

const char *standing_doubt_text(const Endorse__V1__JudgedDoubt *doubt)
{
    int why = STANDING_DOUBT_COUNT - 1;
    while (why > 0 && strcmp(doubts[why].code, doubt->why) != 0)
        why--;
    return doubts[why].text;
}

struct standing_case standing_case_at(const struct standing_policy *policy,
                                      const struct standing *standing, wf_time now)
{
    struct standing_case at = {.policy = policy, .standing = standing};
    at.association = wf_policy_association(policy->book, standing->association);
    if (at.association != NULL)
        at.today = wf_policy_local_date(policy->book, at.association, now);
    return at;
}

int32_t standing_divided_part(const struct standing_case *at, int32_t index,
                              const Endorse__V1__JudgedDoubt *doubt)
{
    const struct standing_activity *one = WITH_ID(activities, at->standing, doubt->id);
    if (one == NULL || strcmp(doubt->why, doubts[STANDING_DOUBT_DIVIDED].code) != 0)
        return -1;
    return standing_hours_of(at->policy, at->standing, index, false)
        .counted[INDEX_OF(one, activities, at->standing)];
}

bool standing_is_of_last_period(const struct standing_case *at, int32_t index,
                                const Endorse__V1__JudgedDoubt *doubt)
{
    const struct standing_activity *one = WITH_ID(activities, at->standing, doubt->id);
    wf_date due = at->standing->designations[index].last.due;
    return one != NULL && due != 0 && strcmp(doubt->why, doubts[STANDING_DOUBT_BEFORE].code) == 0 &&
           one->until >= standing_hours_begin(VIEW_OF(at), due) && one->until <= due;
}

int32_t standing_index_of_form(const struct standing *standing, const struct standing_event *event)
{
    const struct standing_designation *one = STANDING_LIKE(standing, event);
    bool is_form_of_active =
        event->kind == STANDING_ON_SUBMITTED && one != NULL && one->status == STANDING_IS_ACTIVE;
    return is_form_of_active ? INDEX_OF(one, designations, standing) : -1;
}

/* ---- the requirements of one designation ---- */

/* The entries of hours that one line of the journal names, for all designations together.  More might not fit the audit
 * copy or an operator's answer.  The totals are always whole. */
enum { JOURNALED_ENTRIES_MAX = 768 };

struct judging {
    Endorse__V1__Judgement *judgement;
    const struct standing_case *at;
    int32_t slot;
    bool gives_rsc;
    bool needs_no_form;       /* for views, never for the journal */
    int64_t last_payment;     /* minor units, if a payment completed the renewal */
    const char *submitted_by; /* the ID of the event that is the form, or NULL */
    const char *renewed_by;   /* the ID of the event that completed the renewal, or NULL */
    int32_t *room;            /* how many more entries it may name; NULL: all */
};

static bool take_room_for_entry(const struct judging *judging)
{
    return judging->room == NULL || (*judging->room)-- > 0;
}

static const struct standing_designation *judged(const struct judging *judging)
{
    return &judging->at->standing->designations[judging->slot];
}

/* Hours and fees are set for each category, so their rules carry it: "FS.renewal_fee". */
static Endorse__V1__JudgedRule *add_rule(const struct judging *judging, enum standing_need need,
                                         int64_t needed, int64_t have)
{
    const struct standing_need_row *row = &standing_need_rows[need];
    char rule[NAME_SIZE];
    (void)snprintf(rule, sizeof rule, "%s.%s", wf_category_code(judged(judging)->category),
                   row->rule);
    return wf_judgement_rule(judging->judgement, row->code,
                             strcmp(row->unit, "yes") == 0 ? row->rule : rule, row->unit, needed,
                             have, have >= needed);
}

/* Adds a rule, and names what met it. `entries` has a bit for each activity that counts, or is NULL. A renewal
 * is judged as it stood before its last event, so that event gets the credit for whatever was still missing. */
static void add_need(const struct judging *judging, enum standing_need need, int64_t needed,
                     int64_t have, const uint32_t *entries)
{
    const struct standing *standing = judging->at->standing;
    if (have < needed && judging->renewed_by != NULL) {
        wf_judgement_by(add_rule(judging, need, needed, needed), judging->renewed_by);
        return;
    }
    Endorse__V1__JudgedRule *rule = add_rule(judging, need, needed, have);
    const struct standing_exception *waiver =
        standing_waiver(standing, judged(judging)->term.due, rule->requirement);
    if (entries == NULL && waiver != NULL)
        wf_judgement_by(rule, waiver->id);
    for (int32_t i = 0; entries != NULL && i < standing->activity_count; i++) {
        if ((entries[i / 32] >> (i % 32) & 1) != 0 && take_room_for_entry(judging))
            wf_judgement_by(rule, standing->activities[i].id);
    }
}

static void add_form(const struct judging *judging)
{
    bool is_there = judged(judging)->term.renewal_on != 0 || judging->renewed_by != NULL;
    Endorse__V1__JudgedRule *rule =
        add_rule(judging, STANDING_NEED_FORM, is_there || !judging->needs_no_form, is_there);
    if (is_there && judging->submitted_by != NULL)
        wf_judgement_by(rule, judging->submitted_by);
}

static void add_hours(const struct judging *judging)
{
    const struct standing_case *at = judging->at;
    const char *edition = standing_edition(at->association, judged(judging)->term.due)->name;
    struct standing_hours hours =
        standing_hours_of(at->policy, at->standing, judging->slot, judging->gives_rsc);
    add_need(judging, STANDING_NEED_TRAINING, hours.needed.training, hours.training,
             hours.counted_training);
    add_need(judging, STANDING_NEED_DEI, hours.needed.dei, hours.dei, NULL);
    add_need(judging, STANDING_NEED_RSC_TRAINING, hours.needed.rsc_training, hours.rsc_training,
             NULL);
    add_need(judging, STANDING_NEED_RSC, hours.needed.rsc, hours.rsc, hours.counted_rsc);
    if (hours.rsc_months_needed > 0)
        add_need(judging, STANDING_NEED_RSC_MONTHS, hours.rsc_months_needed, hours.rsc_months,
                 NULL);
    for (int32_t i = 0; i < at->standing->activity_count; i++) {
        uint8_t why = hours.doubts[i];
        if (why != STANDING_DOUBT_NONE && take_room_for_entry(judging))
            wf_judgement_doubt(judging->judgement, at->standing->activities[i].id, doubts[why].code,
                               doubts[why].rule, edition);
    }
}

/* Adds a yes-or-no rule. A fact that is neither missing nor there was not required, and is shown as 0 needed. */
static void add_fact(const struct judging *judging, enum standing_need need, bool is_missing,
                     bool is_there)
{
    add_need(judging, need, is_missing || is_there, !is_missing && is_there, NULL);
}

/* Replays compare judgements byte for byte, so the order of the rules must not change. */
static void judge(const struct judging *judging)
{
    const struct standing_case *at = judging->at;
    const struct standing_cycle *cycle = standing_cycle_of(at->standing, judged(judging)->term.due);
    int64_t fee = 0;
    struct standing_line line = standing_fee_line(VIEW_OF(at), judged(judging), false);
    int64_t paid = line.paid + line.given_back;
    unsigned missing = standing_missing(at->policy, at->standing, judging->slot, at->today, &fee);
    add_form(judging);
    add_hours(judging);
    /* A payment dated in time avoids the late fee, although that counted as owed until now. */
    if (judging->last_payment > 0 && judging->last_payment < fee)
        fee = judging->last_payment;
    add_need(judging, STANDING_NEED_FEE, fee == 0 && line.waived > 0 ? 0 : paid + fee, paid, NULL);
    add_fact(judging, STANDING_NEED_ETHICS, missing & WF_NEED_ETHICS, cycle->ethics_on != 0);
    add_fact(judging, STANDING_NEED_NO_SANCTION, missing & WF_NEED_NO_SANCTION,
             cycle->no_sanction_on != 0);
    add_fact(judging, STANDING_NEED_MEMBERSHIP, missing & WF_NEED_MEMBERSHIP,
             at->standing->member_until >= at->today);
    add_fact(judging, STANDING_NEED_AUDIT, missing & WF_NEED_AUDIT, false);
}

/* ---- as things stand ---- */

static struct wf_judgement_head head_of(const struct standing_case *at, wf_date due)
{
    return (struct wf_judgement_head){.decision = "standing",
                                      .result = "",
                                      .association = at->association->id,
                                      .edition = standing_edition(at->association, due)->name,
                                      .on = due};
}

Endorse__V1__Judgement *standing_judge_one(const struct standing_case *at, int32_t index,
                                           bool gives_rsc)
{
    struct judging judging = {.at = at, .slot = index, .gives_rsc = gives_rsc};
    int64_t fee = 0;
    unsigned missing = standing_missing(at->policy, at->standing, index, at->today, &fee);
    judging.needs_no_form = (missing & WF_NEED_SUBMISSION) == 0;
    judging.judgement = wf_judgement_new(head_of(at, judged(&judging)->term.due));
    judge(&judging);
    return judging.judgement;
}

Endorse__V1__Judgement *standing_judge_cycle(const struct standing_case *at,
                                             const struct standing_mail *about)
{
    struct judging judging = {.judgement = wf_judgement_new(head_of(at, about->cycle_due)),
                              .at = at};
    for (; judging.slot < at->standing->designation_count; judging.slot++) {
        const struct standing_term *term = &judged(&judging)->term;
        judging.gives_rsc =
            term->renewal_on != 0 ? term->gives_rsc : standing_gives_rsc(at->standing, NULL);
        if ((about->designations >> judging.slot & 1) != 0 && term->due == about->cycle_due)
            judge(&judging);
    }
    return judging.judgement;
}

/* Holds only the requirements that are not met. */
Endorse__V1__Judgement *standing_judge_return(const struct standing_case *at,
                                              const struct standing_return *needs)
{
    const struct {
        unsigned bit;
        enum standing_need need;
        const char *rule;
        int64_t needed, have;
    } rows[] = {
        {WF_NEED_TRAINING, STANDING_NEED_TRAINING, "reinstate_training_hours",
         needs->training_needed, needs->training},
        {WF_NEED_RSC, STANDING_NEED_RSC, "reinstate_provider", 1, 0},
        {WF_NEED_FEE, STANDING_NEED_FEE, "reinstate_fee", needs->fee_missing_minor, 0},
        {WF_NEED_ETHICS, STANDING_NEED_ETHICS, "code_of_ethics", 1, 0},
        {WF_NEED_NO_SANCTION, STANDING_NEED_NO_SANCTION, "no_sanction_from", 1, 0},
        {WF_NEED_MEMBERSHIP, STANDING_NEED_MEMBERSHIP, "membership", 1, 0},
    };
    struct wf_judgement_head head = head_of(at, at->today);
    head.edition = needs->edition->name;
    Endorse__V1__Judgement *judgement = wf_judgement_new(head);
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        const struct standing_need_row *row = &standing_need_rows[rows[i].need];
        /* A return needs a provider's name, and no number of hours. */
        const char *unit = rows[i].need == STANDING_NEED_RSC ? "yes" : row->unit;
        if ((needs->missing & rows[i].bit) != 0)
            (void)wf_judgement_rule(judgement, row->code, rows[i].rule, unit, rows[i].needed,
                                    rows[i].have, false);
    }
    return judgement;
}

/* ---- what an event decided ---- */

struct deciding {
    Endorse__V1__Judgement *judgement; /* NULL until a designation has a result */
    struct standing_case before;
    const struct standing_event *event;
    wf_time now;
    int32_t room; /* for the IDs of entries */
};

static const char *result_of(const struct standing_designation *was,
                             const struct standing_designation *is)
{
    static const char *const results[] = {
        [STANDING_IS_NOTHING] = "withdrawn",   [STANDING_IS_ACTIVE] = "active",
        [STANDING_IS_LAPSED] = "lapsed",       [STANDING_IS_ON_LEAVE] = "on-leave",
        [STANDING_IS_SANCTIONED] = "inactive", [STANDING_IS_ARCHIVED] = "archived",
        [STANDING_IS_EMERITUS] = "emeritus",   [STANDING_IS_ERASED] = NULL};
    if (was == NULL)
        return "granted";
    bool is_late = was->overdue && is->last.due == was->term.due; /* renewed after its lapse */
    if (was->status != is->status && !is_late)
        return results[is->status];
    if (is->status != STANDING_IS_ACTIVE || is->term.due == was->term.due)
        return NULL;
    return is->term.due > was->term.due ? "renewed" : "reopened";
}

/* The first designation with a result also fills the head. */
static void add_result(struct deciding *deciding, const struct standing_designation *one,
                       const char *result)
{
    char reason[NAME_SIZE];
    if (deciding->judgement == NULL) {
        struct wf_judgement_head head = head_of(&deciding->before, one->term.due);
        head.result = result;
        head.category = one->category;
        head.age_line = one->age_line;
        head.at = deciding->now;
        deciding->judgement = wf_judgement_new(head);
    }
    (void)snprintf(reason, sizeof reason, "%s %s: %s", wf_category_code(one->category),
                   wf_age_line_code(one->age_line), result);
    wf_judgement_reason(deciding->judgement, reason);
}

static void add_grounds(struct deciding *deciding, int32_t index, bool is_renewed)
{
    const struct standing_event *event = deciding->event;
    struct standing_case at = deciding->before;
    struct standing with_form = *at.standing;
    struct judging judging = {.judgement = deciding->judgement,
                              .at = &at,
                              .slot = index,
                              .gives_rsc = standing_gives_rsc(&with_form, NULL),
                              .renewed_by = is_renewed ? event->meta.message_id : NULL,
                              .room = &deciding->room};
    if (is_renewed && event->kind == STANDING_ON_FEE)
        judging.last_payment = event->payment.amount_minor;
    if (event->kind == STANDING_ON_SUBMITTED) {
        standing_date_form(&with_form.designations[index].term, event);
        at.standing = &with_form;
        judging.gives_rsc = standing_gives_rsc(&with_form, event);
        judging.submitted_by = event->meta.message_id;
    }
    judge(&judging);
}

static void add_changes(struct deciding *deciding, const struct standing *after)
{
    const struct standing *before = deciding->before.standing;
    for (int32_t i = 0; i < after->designation_count; i++) {
        const struct standing_designation *was =
            i < before->designation_count ? &before->designations[i] : NULL;
        const char *result = result_of(was, &after->designations[i]);
        if (result == NULL)
            continue;
        if (deciding->event->kind == STANDING_ON_CORRECTED &&
            (was == NULL || was->status == STANDING_IS_NOTHING))
            result = "corrected";
        bool is_renewed = strcmp(result, "renewed") == 0;
        add_result(deciding, was != NULL ? was : &after->designations[i], result);
        if (was != NULL && (was->status == STANDING_IS_ACTIVE || was->overdue) &&
            (is_renewed || strcmp(result, "lapsed") == 0))
            add_grounds(deciding, i, is_renewed);
    }
}

Endorse__V1__Judgement *standing_judge_event(const struct standing_policy *policy,
                                             const struct standing *before,
                                             const struct standing_event *event,
                                             const struct standing *after, wf_time now)
{
    /* A new standing learns its association from its first event. */
    struct deciding deciding = {.before =
                                    standing_case_at(policy, after != NULL ? after : before, now),
                                .event = event,
                                .now = now,
                                .room = JOURNALED_ENTRIES_MAX};
    deciding.before.standing = before;
    if (deciding.before.association == NULL)
        return NULL;
    if (after != NULL)
        add_changes(&deciding, after);
    const struct standing_designation *one = STANDING_LIKE(before, event);
    if (deciding.judgement == NULL && event->kind == STANDING_ON_SUBMITTED && one != NULL &&
        (one->status == STANDING_IS_ACTIVE || one->status == STANDING_IS_LAPSED)) {
        add_result(&deciding, one, after != NULL ? "received" : "refused");
        if (one->status == STANDING_IS_ACTIVE || one->overdue)
            add_grounds(&deciding, INDEX_OF(one, designations, before), false);
    }
    return deciding.judgement;
}
