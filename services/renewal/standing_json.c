/* A standing as JSON: outcomes for portals, and `show` for operators.  The keys are public.  SPEC 4. */
#include "standing_registry.h"
#include "standing_service.h"

#include "wf_category_names.h"
#include "wf_member.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* A list names at most ENTRIES_MAX entries, so that it fits its message.  The journal has all of them. */
enum { ENTRIES_MAX = 12, PERCENT = 100 };

static json_t *date_json(wf_date date)
{
    char text[WF_DATE_TEXT];
    if (date == 0)
        return json_null();
    wf_date_format(date, text);
    return json_string(text);
}

static char *dumped(json_t *json)
{
    char *text = json_dumps(json, JSON_COMPACT);
    WF_ASSERT(text != NULL);
    json_decref(json);
    return text;
}

static void append(struct wf_buffer *out, json_t *json)
{
    char *text = dumped(json);
    wf_buffer_text(out, text);
    free(text);
}

/* ---- a judgement ---- */

static json_t *worded_json(const Endorse__V1__JudgedRule *rule, struct standing_wording how)
{
    struct wf_buffer text = {0};
    standing_say_rule(rule, how, &text);
    json_t *object = wf_judged_rule_json(rule, wf_buffer_string(&text), how.edition->name);
    wf_buffer_fini(&text);
    return object;
}

static json_t *rule_json(const struct standing_case *at, const Endorse__V1__JudgedRule *rule,
                         wf_date due)
{
    const struct standing_exception *waiver = standing_waiver(at->standing, due, rule->requirement);
    struct standing_wording how = {.at = at,
                                   .edition = standing_edition(at->association, due),
                                   .is_waived = waiver != NULL,
                                   .due = due};
    enum standing_need need = standing_need_of(rule);
    json_t *object = worded_json(rule, how);
    /* Here the rule has no category in front. */
    wf_put(object, "rule", json_string(standing_need_rows[need].rule));
    if (waiver != NULL) {
        wf_put(object, "by", json_pack("[s]", waiver->id));
        wf_put(object, "waived",
               json_pack("{s:s s:s s:s}", "exception", waiver->id, "decidedBy", waiver->decided_by,
                         "reason", waiver->why));
    }
    if (need == STANDING_NEED_TRAINING || need == STANDING_NEED_RSC)
        wf_judged_by_json(object, rule, ENTRIES_MAX);
    return object;
}

struct lists {
    json_t *requirements, *not_counted;
};

/* Divided entries come first, or those of earlier years would fill the list. */
static void list_doubts(json_t *list, const struct standing_case *at, int32_t place,
                        const Endorse__V1__Judgement *judgement, bool are_divided)
{
    for (size_t i = 0; i < judgement->n_doubts && json_array_size(list) < ENTRIES_MAX; i++) {
        const Endorse__V1__JudgedDoubt *doubt = judgement->doubts[i];
        int32_t part = standing_divided_part(at, place, doubt);
        if ((part >= 0) != are_divided)
            continue;
        json_t *row = wf_judged_doubt_json(doubt, standing_doubt_text(doubt));
        if (are_divided)
            wf_put_number(row, "countedHundredths", part);
        (void)json_array_append_new(list, row);
    }
}

static struct lists lists_with_form(const struct standing_case *at, int32_t place, bool gives_rsc)
{
    Endorse__V1__Judgement *judgement = standing_judge_one(at, place, gives_rsc);
    wf_date due = at->standing->designations[place].term.due;
    struct lists lists = {json_array(), json_array()};
    for (size_t i = 0; i < judgement->n_rules; i++)
        (void)json_array_append_new(lists.requirements, rule_json(at, judgement->rules[i], due));
    list_doubts(lists.not_counted, at, place, judgement, true);
    list_doubts(lists.not_counted, at, place, judgement, false);
    wf_judgement_free(judgement);
    return lists;
}

/* Leaves out the first rule, which is the form: the message around the lists says what became of it. */
static struct lists lists_of(const struct standing_case *at, int32_t place, bool gives_rsc)
{
    struct lists lists = lists_with_form(at, place, gives_rsc);
    (void)json_array_remove(lists.requirements, 0);
    return lists;
}

/* ---- for portals ---- */

bool standing_refusal_note(const struct standing_case *at, const struct standing_event *event,
                           struct standing_refusal *refusal)
{
    int32_t place = standing_place_of_form(at->standing, event);
    if (at->association == NULL || place < 0)
        return false;
    struct lists lists = lists_of(at, place, event->gives_rsc);
    refusal->edition =
        standing_edition(at->association, at->standing->designations[place].term.due)->name;
    refusal->requirements = dumped(lists.requirements);
    refusal->not_counted = dumped(lists.not_counted);
    return true;
}

char *standing_judged_note(struct standing_case at, int32_t place, bool is_accepted)
{
    struct standing judged = *at.standing;
    struct standing_designation *one = &judged.designations[place];
    if (at.association == NULL)
        return NULL;
    if (is_accepted)
        one->term = one->last; /* the term that the form was for */
    at.standing = &judged;
    const struct wf_edition *edition = standing_edition(at.association, one->term.due);
    wf_date until = standing_held_until(&judged, place);
    struct lists lists = lists_of(&at, place, one->term.gives_rsc);
    json_t *object = json_pack(
        "{s:s s:s s:s s:s s:o s:s s:b s:o s:o}", "association", judged.association, "category",
        wf_category_code(one->category), "ageLine", standing_age_line_code(one->age_line),
        "edition", edition->name, "renewalDue", date_json(one->term.due), "state",
        is_accepted ? "accepted" : "received", "attested", (int)edition->renewal_attested,
        "requirements", lists.requirements, "notCounted", lists.not_counted);
    if (until != one->term.due)
        wf_put(object, "extendedUntil", date_json(until));
    return dumped(object);
}

char *standing_audit_note(const struct standing *after, const struct standing_effects *effects)
{
    static const char *const states[] = {[STANDING_AUDIT_NONE] = "satisfied",
                                         [STANDING_AUDIT_NEXT] = "next-renewal",
                                         [STANDING_AUDIT_ASKED] = "asked",
                                         [STANDING_AUDIT_FAILED] = "failed"};
    char seed[17];
    (void)snprintf(seed, sizeof seed, "%016" PRIx64, after->audit_seed);
    return dumped(json_pack("{s:s s:s s:o s:s s:i s:s s:s*}", "association", after->association,
                            "state", states[after->audit], "until", date_json(after->audit_until),
                            "seed", seed, "draw", (int)(after->audit_seed % PERCENT), "edition",
                            effects->edition, "cause",
                            after->is_audit_short ? "hours-short" : NULL));
}

/* ---- what a portal reads: the next renewal, or the way back ---- */

static void put_date(json_t *object, const char *name, wf_date date)
{
    if (date != 0 && date != WF_NO_DATE)
        wf_put(object, name, date_json(date));
}

/* Hours that the form attests need no entries, so they are never missing. */
static json_t *missing_json(const json_t *requirements, bool is_attested)
{
    json_t *codes = json_array();
    for (size_t i = 0; i < json_array_size(requirements); i++) {
        const json_t *row = json_array_get(requirements, i);
        const char *unit = json_string_value(json_object_get(row, "unit"));
        bool is_hours = strcmp(unit, "hour-hundredths") == 0 || strcmp(unit, "months") == 0;
        if (json_is_false(json_object_get(row, "met")) && !(is_hours && is_attested))
            (void)json_array_append(codes, json_object_get(row, "requirement"));
    }
    return codes;
}

static json_t *renewal_json(const struct standing_case *at, int32_t place)
{
    const struct standing_designation *one = &at->standing->designations[place];
    const struct standing_term *term = &one->term;
    const struct wf_edition *edition = standing_edition(at->association, term->due);
    struct standing_mail days = standing_needs_by(at->policy, at->standing, term->due, at->today);
    struct lists lists = lists_with_form(
        at, place, term->renewal_on != 0 ? term->gives_rsc : at->standing->gives_rsc);
    json_t *object =
        json_pack("{s:s s:s s:s}", "category", wf_category_code(one->category), "ageLine",
                  standing_age_line_code(one->age_line), "edition", edition->name);
    put_date(object, "renewalDue", term->due);
    put_date(object, "opensOn", wf_policy_window_opens(edition, term->due));
    put_date(object, "extendedUntil", days.due > term->due ? days.due : 0);
    put_date(object, "lateUntil", days.until > days.due ? days.until : 0);
    put_date(object, "submittedOn", term->renewal_on);
    wf_put_flag(object, "attested", edition->renewal_attested);
    wf_put(object, "missing", missing_json(lists.requirements, edition->renewal_attested));
    wf_put(object, "requirements", lists.requirements);
    wf_put(object, "notCounted", lists.not_counted);
    return object;
}

char *standing_opened_note(const struct standing_case *at, int32_t place)
{
    json_t *object = json_pack("{s:s}", "association", at->standing->association);
    (void)json_object_update_new(object, renewal_json(at, place));
    return dumped(object);
}

static json_t *return_json(const struct standing_case *at)
{
    struct standing_return needs = standing_return_needs(at->policy, at->standing, at->today);
    Endorse__V1__Judgement *judgement = standing_judge_return(at, &needs);
    json_t *rules = json_array();
    struct standing_wording how = {.at = at, .edition = needs.edition, .is_return = true};
    for (size_t i = 0; i < judgement->n_rules; i++)
        (void)json_array_append_new(rules, worded_json(judgement->rules[i], how));
    wf_judgement_free(judgement);
    return json_pack("{s:b s:o s:o}", "byApplication", needs.is_by_application, "missing",
                     missing_json(rules, false), "requirements", rules);
}

json_t *standing_portal_json(const struct standing_case *at)
{
    const struct standing *standing = at->standing;
    bool can_return = standing->phase == STANDING_LAPSED || standing->phase == STANDING_LEAVE ||
                      standing->phase == STANDING_LIFTED || standing->phase == STANDING_RETURNING;
    struct wf_buffer text = {0};
    json_t *categories = json_array();
    for (int32_t i = 0; at->association != NULL && i < standing->designation_count; i++) {
        const struct standing_designation *one = &standing->designations[i];
        if (one->status == STANDING_IS_ACTIVE || one->overdue)
            (void)json_array_append_new(categories, renewal_json(at, i));
    }
    standing_say_waiting_on(at, &text);
    json_t *object = json_pack("{s:s s:s s:s s:o}", "association", standing->association, "state",
                               standing_phase_name(standing->phase), "text",
                               wf_buffer_string(&text), "categories", categories);
    if (at->association != NULL && can_return)
        wf_put(object, "reinstatement", return_json(at));
    wf_buffer_fini(&text);
    return object;
}

/* ---- for operators ---- */

void standing_judged(const void *policy, const void *state, wf_time now, struct wf_buffer *json)
{
    const struct standing *standing = state;
    struct standing_case at = standing_case_at(policy, standing, now);
    if (at.association == NULL)
        return;
    struct lists all = {json_array(), json_array()};
    for (int32_t i = 0; i < standing->designation_count; i++) {
        const struct standing_designation *one = &standing->designations[i];
        bool is_due = one->status == STANDING_IS_ACTIVE && one->term.due == standing->cycle.due;
        if (!is_due && !one->overdue)
            continue;
        struct lists lists = lists_of(&at, i, standing->gives_rsc);
        for (size_t n = 0; n < json_array_size(lists.requirements); n++) {
            json_t *row = json_array_get(lists.requirements, n);
            wf_put(row, "category", json_string(wf_category_code(one->category)));
            wf_put(row, "ageLine", json_string(standing_age_line_code(one->age_line)));
        }
        (void)json_array_extend(all.requirements, lists.requirements);
        (void)json_array_extend(all.not_counted, lists.not_counted);
        json_decref(lists.requirements);
        json_decref(lists.not_counted);
    }
    append(json,
           json_pack("{s:o s:o}", "requirements", all.requirements, "notCounted", all.not_counted));
}

static json_t *designation_json(const struct standing_designation *designation)
{
    static const char *const statuses[] = {
        [STANDING_IS_NOTHING] = "none",          [STANDING_IS_ACTIVE] = "active",
        [STANDING_IS_LAPSED] = "lapsed",         [STANDING_IS_ON_LEAVE] = "on leave",
        [STANDING_IS_SANCTIONED] = "sanctioned", [STANDING_IS_ARCHIVED] = "archived",
        [STANDING_IS_EMERITUS] = "emeritus",     [STANDING_IS_ERASED] = "erased"};
    return json_pack(
        "{s:s s:s s:s s:o s:o s:o s:o s:s s:s s:o}", "category",
        wf_category_code(designation->category), "ageLine",
        standing_age_line_code(designation->age_line), "status", statuses[designation->status],
        "since", date_json(designation->since), "due", date_json(designation->term.due), "endorsed",
        date_json(designation->endorsed_on), "renewalSubmitted",
        date_json(designation->term.renewal_on), "application", designation->application, "edition",
        designation->edition, "imported", date_json(designation->imported_on));
}

static json_t *audit_json(const struct standing *standing)
{
    static const char *const states[] = {[STANDING_AUDIT_NONE] = "none",
                                         [STANDING_AUDIT_NEXT] = "next renewal",
                                         [STANDING_AUDIT_ASKED] = "asked",
                                         [STANDING_AUDIT_FAILED] = "failed"};
    char seed[17] = "";
    if (standing->audit_seed != 0)
        (void)snprintf(seed, sizeof seed, "%016" PRIx64, standing->audit_seed);
    return json_pack("{s:s s:o s:s}", "state", states[standing->audit], "until",
                     date_json(standing->audit_until), "seed", seed);
}

static const char *fee_name(int32_t kind)
{
    return kind == STANDING_FEE_REINSTATEMENT ? "reinstatement"
           : kind == STANDING_FEE_LATE        ? "late"
                                              : "renewal";
}

static json_t *payments_json(const struct standing *standing)
{
    json_t *payments = json_array();
    for (int32_t i = 0; i < standing->payment_count; i++) {
        const struct standing_payment *one = &standing->payments[i];
        (void)json_array_append_new(payments, json_pack("{s:s s:s s:I s:o s:I}", "id", one->id,
                                                        "kind", fee_name(one->kind), "amountMinor",
                                                        (json_int_t)one->amount_minor, "paidOn",
                                                        date_json(one->paid_on), "refundedMinor",
                                                        (json_int_t)one->refunded_minor));
    }
    return payments;
}

static json_t *exceptions_json(const struct standing *standing)
{
    json_t *exceptions = json_array();
    for (int32_t i = 0; i < standing->exception_count; i++) {
        const struct standing_exception *one = &standing->exceptions[i];
        (void)json_array_append_new(exceptions,
                                    json_pack("{s:s s:s s:s s:s s:s s:o}", "id", one->id,
                                              "requirement", one->requirement, "entry", one->entry,
                                              "decidedBy", one->decided_by, "reason", one->why,
                                              "renewalDue", date_json(one->due)));
    }
    return exceptions;
}

void standing_show(const void *state, struct wf_buffer *json)
{
    const struct standing *standing = state;
    const struct standing_cycle *cycle = &standing->cycle;
    json_t *designations = json_array();
    for (int32_t i = 0; i < standing->designation_count; i++)
        (void)json_array_append_new(designations, designation_json(&standing->designations[i]));
    json_t *head = json_pack(
        "{s:s s:s s:s s:o s:o s:o s:o s:o s:i s:i s:i s:o s:o}", "association",
        standing->association, "person", standing->person, "state",
        standing_phase_name(standing->phase), "since", date_json(standing->phase_since), "due",
        date_json(cycle->due), "memberUntil", date_json(standing->member_until), "ethicsSigned",
        date_json(cycle->ethics_on), "noSanctionAttested", date_json(cycle->no_sanction_on),
        "reminders", cycle->reminders, "payments", standing->payment_count, "hours",
        standing->activity_count, "audit", audit_json(standing), "designations", designations);
    wf_put(head, "extendedUntil", date_json(cycle->extended_until));
    wf_put_number(head, "daysGivenBack", cycle->given);
    wf_put(head, "paid", payments_json(standing));
    wf_put(head, "exceptions", exceptions_json(standing));
    append(json, head);
}
