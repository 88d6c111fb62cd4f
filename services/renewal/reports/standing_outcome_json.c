/* Writes judgements as JSON. A judgement says how far a renewal or a return meets each requirement, and has a doubt for
 * each entry of hours that does not count in full. These become the lists "requirements" and "notCounted". Portals get
 * them in the notes that go with outcomes, such as a refused or accepted form, and operators get them for a whole
 * standing. The notes about an audit and an opened renewal are made here too. The keys are public. */
#include "standing_rules.h"
#include "standing_service.h"

#include "wf_category_names.h"
#include "wf_locale.h"
#include "wf_member.h"

#include <glib.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

/* A list names at most ENTRIES_MAX entries, so that it fits its message.  The journal has all of them. */
enum { ENTRIES_MAX = 12, PERCENT = 100 };

json_t *standing_date_json(wf_date date)
{
    return date == 0 ? json_null() : date == WF_NO_DATE ? json_string("") : json_date(date);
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
    standing_format_rule(rule, how, &text);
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

/* Appends the doubts about divided entries if `are_divided`, or else all the others. The caller lists the
 * divided ones first, or entries of earlier years would fill the list. */
static void list_doubts(json_t *list, const struct standing_case *at, int32_t index,
                        const Endorse__V1__Judgement *judgement, bool are_divided)
{
    for (size_t i = 0; i < judgement->n_doubts && json_array_size(list) < ENTRIES_MAX; i++) {
        const Endorse__V1__JudgedDoubt *doubt = judgement->doubts[i];
        int32_t part = standing_divided_part(at, index, doubt);
        if ((part >= 0) != are_divided)
            continue;
        json_t *row = wf_judged_doubt_json(doubt, standing_doubt_text(doubt));
        if (are_divided)
            wf_put_number(row, "countedHundredths", part);
        wf_append(list, row);
    }
}

struct standing_lists standing_lists_with_form(const struct standing_case *at, int32_t index,
                                               bool gives_rsc)
{
    Endorse__V1__Judgement *judgement = standing_judge_one(at, index, gives_rsc);
    wf_date due = at->standing->designations[index].term.due;
    struct standing_lists lists = {json_array(), json_array()};
    for (size_t i = 0; i < judgement->n_rules; i++)
        wf_append(lists.requirements, rule_json(at, judgement->rules[i], due));
    list_doubts(lists.not_counted, at, index, judgement, /* are_divided */ true);
    list_doubts(lists.not_counted, at, index, judgement, /* are_divided */ false);
    wf_judgement_free(judgement);
    return lists;
}

/* Leaves out the first rule, which is the form: the message around the lists says what became of it. */
static struct standing_lists lists_of(const struct standing_case *at, int32_t index, bool gives_rsc)
{
    struct standing_lists lists = standing_lists_with_form(at, index, gives_rsc);
    (void)json_array_remove(lists.requirements, 0);
    return lists;
}

json_t *standing_return_rules(const struct standing_case *at, const struct standing_return *needs)
{
    Endorse__V1__Judgement *judgement = standing_judge_return(at, needs);
    json_t *rules = json_array();
    struct standing_wording how = {.at = at, .edition = needs->edition, .is_return = true};
    for (size_t i = 0; i < judgement->n_rules; i++)
        wf_append(rules, worded_json(judgement->rules[i], how));
    wf_judgement_free(judgement);
    return rules;
}

/* ---- for portals ---- */

bool standing_refusal_note(const struct standing_case *at, const struct standing_event *event,
                           struct standing_refusal *refusal)
{
    int32_t index = standing_index_of_form(at->standing, event);
    if (at->association == NULL || index < 0)
        return false;
    struct standing_lists lists = lists_of(at, index, standing_gives_rsc(at->standing, event));
    refusal->edition =
        standing_edition(at->association, at->standing->designations[index].term.due)->name;
    refusal->requirements = dumped(lists.requirements);
    refusal->not_counted = dumped(lists.not_counted);
    return true;
}

char *standing_judged_note(struct standing_case at, int32_t index, bool is_accepted)
{
    struct standing judged = *at.standing;
    struct standing_designation *one = &judged.designations[index];
    if (at.association == NULL)
        return NULL;
    if (is_accepted)
        one->term = one->last; /* the term that the form was for */
    at.standing = &judged;
    const struct wf_edition *edition = standing_edition(at.association, one->term.due);
    wf_date until = standing_valid_until(&judged, index);
    struct standing_lists lists = lists_of(&at, index, one->term.gives_rsc);
    json_t *object = json_pack(
        "{s:s s:s s:s s:s s:o s:s s:b s:o s:o}", "association", judged.association, "category",
        wf_category_code(one->category), "ageLine", wf_age_line_code(one->age_line), "edition",
        edition->name, "renewalDue", standing_date_json(one->term.due), "state",
        is_accepted ? "accepted" : "received", "attested", (int)edition->renewal_attested,
        "requirements", lists.requirements, "notCounted", lists.not_counted);
    if (until != one->term.due)
        wf_put(object, "extendedUntil", standing_date_json(until));
    return dumped(object);
}

char *standing_audit_note(const struct standing *after, const struct standing_event *event,
                          const struct standing_effects *effects)
{
    static const char *const states[] = {[STANDING_AUDIT_NONE] = "satisfied",
                                         [STANDING_AUDIT_NEXT] = "next-renewal",
                                         [STANDING_AUDIT_ASKED] = "asked",
                                         [STANDING_AUDIT_FAILED] = "failed"};
    wf_date since = standing_audit_waits_since(after);
    char seed[17];
    (void)snprintf(seed, sizeof seed, "%016" PRIx64, after->audit_seed);
    return dumped(
        json_pack("{s:s s:s s:o s:s s:i s:s s:s* s:o*}", "association", after->association, "state",
                  event->kind == STANDING_ON_AUDIT_WITHDRAWN ? "withdrawn" : states[after->audit],
                  "until", standing_date_json(after->audit_until), "seed", seed, "draw",
                  (int)(after->audit_seed % PERCENT), "edition", effects->edition, "cause",
                  after->ordered.is_so    ? "staff"
                  : after->is_audit_short ? "hours-short"
                                          : NULL,
                  "recordsOn", since != 0 ? standing_date_json(since) : NULL));
}

char *standing_opened_note(const struct standing_case *at, int32_t index)
{
    json_t *object = json_pack("{s:s}", "association", at->standing->association);
    (void)json_object_update_new(object, standing_renewal_shown(at, index));
    return dumped(object);
}

/* ---- for operators ---- */

void standing_judged(const void *policy, const void *state, wf_time now, struct wf_buffer *json)
{
    const struct standing *standing = state;
    struct standing_case at = standing_case_at(policy, standing, now);
    if (at.association == NULL)
        return;
    struct standing_lists all = {json_array(), json_array()};
    for (int32_t i = 0; i < standing->designation_count; i++) {
        const struct standing_designation *one = &standing->designations[i];
        bool is_due = one->status == STANDING_IS_ACTIVE && one->term.due == standing->cycle.due;
        if (!is_due && !one->overdue)
            continue;
        struct standing_lists lists = lists_of(&at, i, standing_gives_rsc(standing, NULL));
        FOR_EACH_IN (row, lists.requirements) {
            wf_put(row, "category", json_string(wf_category_code(one->category)));
            wf_put(row, "ageLine", json_string(wf_age_line_code(one->age_line)));
        }
        (void)json_array_extend(all.requirements, lists.requirements);
        (void)json_array_extend(all.not_counted, lists.not_counted);
        json_decref(lists.requirements);
        json_decref(lists.not_counted);
    }
    append(json,
           json_pack("{s:o s:o}", "requirements", all.requirements, "notCounted", all.not_counted));
}

void standing_charges(const void *policy, const void *state, wf_time now, struct wf_buffer *json)
{
    struct standing_case at = standing_case_at(policy, state, now);
    if (at.association == NULL)
        return;
    struct standing_account account = standing_account(VIEW_OF(&at));
    json_t *charges = json_object();
    FOR_EACH (line, lines, &account) {
        const struct standing_charge *charge = &line->charge;
        bool is_renewal = charge->kind == STANDING_CHARGE_RENEWAL;
        wf_date on = is_renewal ? charge->due : charge->opens;
        int64_t minor = charge->fee_minor + line->late;
        if (minor == 0 || (!is_renewal && charge->kind != STANDING_CHARGE_RETURN))
            continue;
        g_autofree char *name =
            g_strdup_printf("%s %s", is_renewal ? "renewal" : "reinstatement", DATE_TEXT(on));
        wf_put_text(charges, name,
                    wf_money(at.association->locale,
                             wf_policy_edition(at.association, on)->currency, minor));
    }
    append(json, charges);
}

void standing_show(const void *state, struct wf_buffer *json)
{
    append(json, standing_shown(&(struct standing_case){.standing = state}, TO_OPERATOR, 0));
}
