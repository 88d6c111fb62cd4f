/* Presents a judged list of requirements in three forms: as the Judgement message that the journal keeps, as
 * sentences for letters and pages, and as JSON for a portal.  The list of what is missing and the JSON are made by
 * way of the message, whose rules and doubts are in the same order as the list's.  A doubt is the reason why an item
 * does not count.  The JSON has a budget of bytes, so that an outcome fits its message. */
#include "requirements_words.h"
#include "wf_pick.h"

#include "outcome_plan.h"
#include "wf_category_names.h"
#include "wf_format_text.h"
#include "wf_language.h"
#include "wf_locale.h"

#include "endorse/v1/events.pb-c.h"

#include <stdio.h>
#include <string.h>

#include "requirements_texts.def"

/* ---- the message ---- */

enum { RULE = 64, RATING_NAME = 20 };

/* The key in the policy file: "FS.rsc_hours", "membership", or "" for a rule that no policy sets. */
static const char *name_rule(enum requirement_scope scope, const char *key, int32_t category,
                             char rule[static RULE])
{
    if (scope != REQUIREMENT_SCOPE_CATEGORY)
        return key;
    (void)snprintf(rule, RULE, "%s.%s", wf_category_code(category), key);
    return rule;
}

/* An item's ID.  Ratings go by their request number. */
static const char *name_of(const struct application_state *state, enum requirement_of of,
                           int32_t index, char rating[static RATING_NAME])
{
    switch (of) {
    case REQUIREMENT_OF_ENTRIES:
        return state->entries[index].id;
    case REQUIREMENT_OF_FEES:
        return state->fees[index].payment;
    case REQUIREMENT_OF_RATERS:
        (void)snprintf(rating, RATING_NAME, "rating/%u", state->raters[index].request);
        return rating;
    case REQUIREMENT_OF_NOTHING:
        break;
    }
    return "";
}

/* A replay compares these lines byte by byte, so never reword them. */
static void add_exceptions(Endorse__V1__Judgement *judgement, const struct application_state *state)
{
    const struct application_extension *extension = &state->extension;
    struct wf_buffer line = {0};
    char until[WF_DATE_TEXT];
    FOR_EACH (from, exceptions, state) {
        wf_buffer_format(&line, "exception %s: %s, by %s: %s", from->id,
                         from->requirement[0] ? from->requirement : from->entry, from->by,
                         from->reason);
        wf_judgement_reason(judgement, wf_buffer_string(&line));
        wf_buffer_clear(&line);
    }
    wf_date_format(extension->until, until);
    if (until[0]) {
        wf_buffer_format(&line, "more time through %s, by %s: %s", until, extension->by,
                         extension->reason);
        wf_judgement_reason(judgement, wf_buffer_string(&line));
    }
    wf_buffer_fini(&line);
}

Endorse__V1__Judgement *requirements_judgement(const struct application_state *state,
                                               const struct requirement_list *list,
                                               const char *decision, const char *result)
{
    char key[RULE];
    char rating[RATING_NAME];
    Endorse__V1__Judgement *judgement =
        wf_judgement_new((struct wf_judgement_head){.decision = decision,
                                                    .result = result,
                                                    .association = state->registration.association,
                                                    .edition = list->edition,
                                                    .category = list->category,
                                                    .age_line = state->registration.age_line,
                                                    .on = list->on,
                                                    .at = list->at});
    for (int32_t i = 0; i < list->count; i++) {
        const struct requirement_result *from = &list->results[i];
        const struct requirement_row *row = requirement_row(from->id);
        Endorse__V1__JudgedRule *rule = wf_judgement_rule(
            judgement, row->code, name_rule(row->scope, row->key, list->category, key), row->unit,
            from->needed, from->have, from->met);
        for (int32_t index = 0; row->of && index < APPLICATION_ENTRIES; index++) {
            if (requirement_set_has(&from->by, index))
                wf_judgement_by(rule, name_of(state, row->of, index, rating));
        }
    }
    FOR_EACH (from, doubts, list) {
        const struct requirement_doubt_row *row = requirement_doubt_row(from->why);
        wf_judgement_doubt(judgement, name_of(state, from->of, from->index, rating), row->code,
                           name_rule(row->scope, row->key, list->category, key), from->edition);
    }
    add_exceptions(judgement, state);
    return judgement;
}

/* ---- in words ---- */

const char *requirements_role_name(int32_t role)
{
    static const char *const names[RATER_ROLES] = {"",
                                                   TEXT_ROLE_SUPERVISOR,
                                                   TEXT_ROLE_PROVIDER,
                                                   TEXT_ROLE_TEACHER,
                                                   TEXT_ROLE_COLLEAGUE,
                                                   TEXT_ROLE_SUPERVISEE,
                                                   TEXT_ROLE_PARENT,
                                                   TEXT_ROLE_OTHER};
    return role > 0 && role < RATER_ROLES ? names[role] : "";
}

void requirements_format_roles_in(uint16_t roles, const char *locale, struct wf_buffer *out)
{
    for (int32_t role = 1; role < RATER_ROLES; role++) {
        if (!(roles >> role & 1))
            continue;
        if (out->length)
            wf_buffer_format(out, " %s ", wf_in(locale, TEXT_ROLE_OR));
        wf_buffer_text(out, wf_in(locale, requirements_role_name(role)));
    }
}

void requirements_format_roles(uint16_t roles, struct wf_buffer *out)
{
    requirements_format_roles_in(roles, NULL, out);
}

struct unit {
    const char *code;
    int64_t hundredths; /* in one unit */
    const char *one, *many;
};

static const struct unit *unit_of(const Endorse__V1__JudgedRule *rule)
{
    static const struct unit units[] = {{"hour-hundredths", 1, TEXT_MORE_HOUR, TEXT_MORE_HOURS},
                                        {"days", 100, TEXT_MORE_DAY, TEXT_MORE_DAYS},
                                        {"months", 100, TEXT_MORE_MONTH, TEXT_MORE_MONTHS},
                                        {"families", 100, TEXT_MORE_FAMILY, TEXT_MORE_FAMILIES},
                                        {"ratings", 100, TEXT_MORE_RATING, TEXT_MORE_RATINGS},
                                        {NULL, 100, "", ""}};
    const struct unit *unit = units;
    while (unit->code && strcmp(unit->code, rule->unit) != 0)
        unit++;
    return unit;
}

/* "6 more hours of training (you have 24 of 30)" */
static void format_lack(const Endorse__V1__JudgedRule *rule, const struct requirement_list *list,
                        size_t index, struct wf_buffer *out)
{
    static const char *const items[REQUIREMENT_COUNT] = {
#define REQUIREMENT(symbol, ...) TEXT_MISSING_##symbol,
#include "requirements.def"
#undef REQUIREMENT
    };
    const struct unit *unit = unit_of(rule);
    struct wf_buffer roles = {0};
    const char *lacking =
        strcmp(rule->unit, "minor-units") == 0
            ? wf_money(list->locale, list->currency, wf_judged_short(rule))
            : wf_hundredths(wf_judged_short(rule) * unit->hundredths,
                            wf_in(list->locale, unit->one), wf_in(list->locale, unit->many));
    requirements_format_roles_in(list->results[index].roles, list->locale, &roles);
    wf_format_text(out, wf_in(list->locale, items[list->results[index].id]), {"short", lacking},
                   {"have", wf_hundredths(rule->have * unit->hundredths, "", "")},
                   {"needed", wf_hundredths(rule->needed * unit->hundredths, "", "")},
                   {"roles", wf_buffer_string(&roles)});
    if (list->results[index].is_hoped)
        wf_buffer_format(out, ", %s", wf_in(list->locale, TEXT_IS_HOPED));
    wf_buffer_fini(&roles);
}

static void list_roles(uint16_t roles, const char *locale, struct wf_buffer *out)
{
    wf_buffer_text(out, wf_in(locale, TEXT_ONE_OF_ROLES));
    for (int32_t role = 1; role < RATER_ROLES; role++) {
        if (roles >> role & 1)
            wf_buffer_format(out, "\n  - %s", wf_in(locale, requirements_role_name(role)));
    }
}

void requirements_format_missing(const struct application_state *state,
                                 const struct requirement_list *list, struct wf_buffer *out)
{
    Endorse__V1__Judgement *judgement = requirements_judgement(state, list, "", "");
    for (size_t i = 0; i < judgement->n_rules; i++) {
        if (judgement->rules[i]->met)
            continue;
        wf_buffer_text(out, out->length ? "\n- " : "- ");
        uint16_t roles = list->results[i].roles;
        /* `roles & (roles - 1)` is nonzero if more than one role would do. */
        if (list->lists_roles && (roles & (roles - 1)))
            list_roles(roles, list->locale, out);
        else
            format_lack(judgement->rules[i], list, i, out);
    }
    wf_judgement_free(judgement);
}

void requirements_format_doubt(const struct application_state *state,
                               const struct requirement_list *list,
                               const struct requirement_doubt *doubt, const char *locale,
                               struct wf_buffer *out)
{
    struct wf_buffer names = {0};
    const char *text = requirement_doubt_row(doubt->why)->text;
    bool is_outside = doubt->why == REQUIREMENT_DOUBT_OUTSIDE_WINDOW;
    bool may_move = is_outside && requirements_ask_coordinator(state, list, REQUIREMENT_OF_ENTRIES);
    struct requirement_answer answer = {0};
    if (doubt->of == REQUIREMENT_OF_ENTRIES)
        answer = requirements_answer(state, doubt->index);
    if (may_move)
        text = TEXT_PERIOD_WAITS;
    else if (is_outside && state->entries[doubt->index].until < doubt->from)
        text = TEXT_BEFORE_PERIOD;
    else if (is_outside && list->better_period.until &&
             state->entries[doubt->index].from <= doubt->until)
        text = TEXT_NEEDS_DIVIDING;
    else if (doubt->why == REQUIREMENT_DOUBT_PROVIDER_CLAIMED &&
             wf_is_pick(state->entries[doubt->index].provider))
        text = answer.is_given ? TEXT_PICK_DENIED : TEXT_PICK_WAITS;
    else if (doubt->why == REQUIREMENT_DOUBT_PROVIDER_CLAIMED && answer.is_given)
        text = TEXT_CLAIM_DENIED;
    else if (doubt->why == REQUIREMENT_DOUBT_PROVIDER_NOT_ENDORSED && answer.until)
        text = TEXT_COVERED_PART;
    wf_format_text(out, wf_in(locale, text), {"from", wf_day(locale, answer.from)},
                   {"until", wf_day(locale, answer.until)});
    if (doubt->until != 0 && !may_move) {
        wf_buffer_text(out, " ");
        wf_format_text(out, wf_in(locale, TEXT_WOULD_DAYS), {"from", wf_day(locale, doubt->from)},
                       {"until", wf_day(locale, doubt->until)});
    }
    /* An unconfirmed claim already names an accepted category, so the categories are not listed. */
    if (!doubt->providers || doubt->why == REQUIREMENT_DOUBT_PROVIDER_CLAIMED)
        return;
    wf_category_format_any(doubt->providers,
                           doubt->providers->categories[list->category].rsc_provider_categories,
                           wf_in(locale, TEXT_ROLE_OR), &names);
    wf_buffer_text(out, " ");
    wf_format_text(out,
                   wf_in(locale, names.length ? TEXT_WOULD_PROVIDERS : TEXT_WOULD_ANY_PROVIDER),
                   {"categories", wf_buffer_string(&names)});
    wf_buffer_fini(&names);
}

/* Whether a requirement is unmet that entries of this kind, training or RSC, count toward.  Requirements are
 * recognized by "training" or "rsc" in their codes. */
static bool lacks_hours(const struct requirement_list *list, enum application_entry_kind kind)
{
    bool training = false, rsc = false;
    for (int32_t i = 0; i < list->count; i++) {
        const char *code = requirement_row(list->results[i].id)->code;
        bool is_training = strstr(code, "training");
        training |= !list->results[i].met && is_training;
        rsc |= !list->results[i].met && !is_training && strstr(code, "rsc") &&
               list->results[i].id != REQUIREMENT_RSC_GIVEN;
    }
    return kind == ENTRY_TRAINING ? training : kind == ENTRY_RSC && rsc;
}

/* Lists the reasons why entries do not count toward hours that are lacking.  Each reason is listed once, and
 * REQUIREMENT_DOUBT_AHEAD never. */
void requirements_format_uncounted(const struct application_state *state,
                                   const struct requirement_list *list, struct wf_buffer *out)
{
    bool is_listed[REQUIREMENT_DOUBT_COUNT] = {[REQUIREMENT_DOUBT_AHEAD] = true};
    FOR_EACH (doubt, doubts, list) {
        struct wf_buffer reason = {0};
        if (doubt->of != REQUIREMENT_OF_ENTRIES || is_listed[doubt->why] ||
            !lacks_hours(list, state->entries[doubt->index].kind))
            continue;
        is_listed[doubt->why] = true;
        requirements_format_doubt(state, list, doubt, list->locale, &reason);
        wf_buffer_text(out, "\n- ");
        bool is_final = requirements_answer(state, doubt->index).is_given;
        wf_format_text(out, wf_in(list->locale, is_final ? TEXT_LEFT_OUT : TEXT_NOT_COUNTED),
                       {"reason", wf_buffer_string(&reason)});
        wf_buffer_fini(&reason);
    }
}

/* A sentence that is true of the application: the rule if it is met, or else what is missing. */
static void format_result(const Endorse__V1__JudgedRule *rule, const struct requirement_list *list,
                          size_t index, struct wf_buffer *out)
{
    const struct requirement_result *result = &list->results[index];
    struct wf_buffer lack = {0};
    if (rule->met) {
        wf_buffer_text(out,
                       wf_in(list->locale, result->exception ? TEXT_IS_WAIVED
                                                             : requirement_row(result->id)->text));
        return;
    }
    format_lack(rule, list, index, &lack);
    wf_format_text(out, wf_in(list->locale, TEXT_IS_MISSING), {"item", wf_buffer_string(&lack)});
    wf_buffer_fini(&lack);
}

/* ---- as JSON ---- */

static json_t *role_names(uint16_t roles)
{
    json_t *names = json_array();
    for (int32_t role = 1; role < RATER_ROLES; role++) {
        const ProtobufCEnumValue *value =
            protobuf_c_enum_descriptor_get_value(&endorse__v1__rater_role__descriptor, role);
        if (value && (roles >> role & 1))
            wf_append(names, json_string(value->name));
    }
    return names;
}

static json_t *exception_json(const struct application_exception *exception)
{
    json_t *object = json_object();
    wf_put(object, "exceptionId", json_string(exception->id));
    if (exception->requirement[0])
        wf_put(object, "requirement", json_string(exception->requirement));
    if (exception->entry[0])
        wf_put(object, "entryId", json_string(exception->entry));
    wf_put(object, "reason", json_string(exception->reason));
    wf_put(object, "decidedBy", json_string(exception->by));
    return object;
}

/* Once the byte budget is spent, this gives only the ID, so that the outcome fits its message. */
static json_t *waiver_json(const struct application_exception *exception, size_t *budget)
{
    enum { NAMES = 80 };
    size_t needed = strlen(exception->reason) + strlen(exception->by) + NAMES;
    if (needed <= *budget) {
        *budget -= needed;
        return exception_json(exception);
    }
    json_t *object = json_object();
    wf_put(object, "exceptionId", json_string(exception->id));
    return object;
}

/* How many of the rule's IDs fit the budget, which they use up. */
static size_t spend_on_ids(const Endorse__V1__JudgedRule *rule, size_t *budget)
{
    enum { QUOTES_AND_COMMA = 3 };
    size_t count = 0;
    while (count < rule->n_by && strlen(rule->by[count]) + QUOTES_AND_COMMA <= *budget)
        *budget -= strlen(rule->by[count++]) + QUOTES_AND_COMMA;
    return count;
}

/* The list adds three hints that the journal does not keep: exception, elsewhere, and roles. */
static json_t *rules_json(const Endorse__V1__Judgement *judgement,
                          const struct application_state *state,
                          const struct requirement_list *list, size_t budget)
{
    json_t *rules = json_array();
    for (size_t i = 0; i < judgement->n_rules; i++) {
        const Endorse__V1__JudgedRule *rule = judgement->rules[i];
        const struct requirement_result *hints = &list->results[i];
        struct wf_buffer text = {0};
        format_result(rule, list, i, &text);
        json_t *object = wf_judged_rule_json(rule, wf_buffer_string(&text), judgement->edition);
        wf_buffer_fini(&text);
        if (hints->exception)
            wf_put(object, "exception",
                   waiver_json(&state->exceptions[hints->exception - 1], &budget));
        if (hints->elsewhere[0])
            wf_put(object, "elsewhere", json_string(hints->elsewhere));
        if (hints->roles)
            wf_put(object, "roles", role_names(hints->roles));
        if (requirement_row(hints->id)->of == REQUIREMENT_OF_NOTHING)
            wf_put_number(object, "items", 0);
        else
            wf_judged_by_json(object, rule, spend_on_ids(rule, &budget));
        wf_append(rules, object);
    }
    return rules;
}

void requirements_put_outcome(json_t *data, const struct application_state *state,
                              const struct requirement_list *list, size_t budget)
{
    enum { DOUBT_BYTES = 200 }; /* roughly, without the ID */
    Endorse__V1__Judgement *judgement = requirements_judgement(state, list, "", "");
    json_t *doubts = json_array();
    for (size_t i = 0, spent = 0; i < judgement->n_doubts && spent + DOUBT_BYTES <= budget; i++) {
        struct wf_buffer text = {0};
        requirements_format_doubt(state, list, &list->doubts[i], list->locale, &text);
        wf_append(doubts, wf_judged_doubt_json(judgement->doubts[i], wf_buffer_string(&text)));
        spent += text.length > DOUBT_BYTES ? text.length : DOUBT_BYTES;
        wf_buffer_fini(&text);
    }
    wf_put(data, "requirements", rules_json(judgement, state, list, budget));
    wf_put(data, "notCounted", doubts);
    wf_judgement_free(judgement);
}
