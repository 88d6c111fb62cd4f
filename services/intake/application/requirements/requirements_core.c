/* Judges an application by one edition of its association's rules, as of one day.  requirements_judge(), near the
 * end, is pure and fills a list with results and doubts.  A result says of one requirement what is needed, what the
 * application has, and which items count toward it.  A doubt says why an entry, a payment, or a rating does not
 * count.  Each judge_ function adds the requirements that apply, and waivers come last.
 *
 * This file judges the applicant, signatures, fees, transcripts, and training, and has the judging_ helpers that the
 * folder shares. */
#include "requirements_rules.h"

#include "application_judge.h"
#include "wf_ethics.h"
#include "wf_fees.h"
#include "wf_format_text.h"

#include <string.h>

#include "requirements_texts.def"

const struct requirement_row *requirement_row(enum requirement_id id)
{
    static const struct requirement_row rows[REQUIREMENT_COUNT] = {
#define REQUIREMENT(symbol, its_code, its_unit, its_of, its_scope, its_key)                        \
    [REQUIREMENT_##symbol] = {.code = its_code,                                                    \
                              .unit = its_unit,                                                    \
                              .of = REQUIREMENT_OF_##its_of,                                       \
                              .scope = REQUIREMENT_SCOPE_##its_scope,                              \
                              .key = its_key,                                                      \
                              .text = TEXT_RULE_##symbol},
#include "requirements.def"
#undef REQUIREMENT
    };
    return &rows[id];
}

const struct requirement_row *requirement_find(const char *code)
{
    for (int id = 0; id < REQUIREMENT_COUNT; id++) {
        const struct requirement_row *row = requirement_row((enum requirement_id)id);
        if (strcmp(row->code, code) == 0)
            return row;
    }
    return NULL;
}

const struct requirement_doubt_row *requirement_doubt_row(enum requirement_doubt_id id)
{
    static const struct requirement_doubt_row rows[REQUIREMENT_DOUBT_COUNT] = {
#define REQUIREMENT_DOUBT(symbol, its_code, its_scope, its_key)                                    \
    [REQUIREMENT_DOUBT_##symbol] = {.code = its_code,                                              \
                                    .scope = REQUIREMENT_SCOPE_##its_scope,                        \
                                    .key = its_key,                                                \
                                    .text = TEXT_DOUBT_##symbol},
#include "requirement_doubts.def"
#undef REQUIREMENT_DOUBT
    };
    return &rows[id];
}

bool requirement_set_has(const struct requirement_set *set, int32_t index)
{
    return index >= 0 && index < APPLICATION_ENTRIES && (set->bits[index / 8] >> index % 8 & 1);
}

/* ---- shared by the files of this folder ---- */

struct requirement_result *judging_add(struct judging *judging, enum requirement_id id,
                                       int64_t needed, int64_t have)
{
    struct requirement_result *result = &judging->list->results[judging->list->count++];
    *result = (struct requirement_result){
        .id = id, .needed = needed, .have = have, .met = have >= needed};
    return result;
}

void judging_count(struct requirement_result *result, int32_t index)
{
    result->items += !requirement_set_has(&result->by, index);
    requirement_set_add(&result->by, index);
}

void judging_doubt(struct judging *judging, enum requirement_of of, int32_t index,
                   enum requirement_doubt_id why, const struct wf_edition *edition)
{
    struct requirement_list *list = judging->list;
    FOR_EACH (doubt, doubts, list) {
        if (doubt->of == of && doubt->index == index)
            return;
    }
    struct requirement_doubt *doubt = &list->doubts[list->doubt_count++];
    *doubt = (struct requirement_doubt){.of = of, .index = index, .why = why};
    edition = edition ? edition : judging->rules->edition;
    memcpy(doubt->edition, edition->name, sizeof doubt->edition);
}

void judging_doubt_hours(struct judging *judging, struct requirement_doubt doubt,
                         const struct wf_edition *edition)
{
    int32_t count = judging->list->doubt_count;
    judging_doubt(judging, REQUIREMENT_OF_ENTRIES, doubt.index, doubt.why, edition);
    if (judging->list->doubt_count == count)
        return;
    struct requirement_doubt *kept = &judging->list->doubts[count];
    kept->from = doubt.from;
    kept->until = doubt.until;
    kept->providers = doubt.providers;
}

bool judging_takes(const struct judging *judging, const struct application_entry *entry,
                   enum application_entry_kind kind)
{
    return entry->kind == kind && !entry->withdrawn &&
           (entry->until == WF_NO_DATE || entry->until <= judging->rules->on);
}

bool judging_excepts(const struct judging *judging, const struct application_entry *entry)
{
    const struct application_state *state = judging->state;
    return ANY(exception, exceptions, state,
               strcmp(exception->entry, entry->id) == 0 &&
                   !requirements_is_confirmation(exception));
}

/* An entry dated after the judged day gets a reason of its own: it will count later. */
static void doubt_what_is_ahead(struct judging *judging)
{
    for (int32_t i = 0; i < judging->state->entry_count; i++) {
        const struct application_entry *entry = &judging->state->entries[i];
        wf_date first = entry->kind == ENTRY_WORK ? entry->from : entry->until;
        if (!entry->withdrawn && first != WF_NO_DATE && first > judging->rules->on)
            judging_doubt(judging, REQUIREMENT_OF_ENTRIES, i, REQUIREMENT_DOUBT_AHEAD, NULL);
    }
}

/* ---- standing of the applicant, signatures, fees ---- */

static void judge_residence(struct judging *judging)
{
    const struct requirement_case *rules = judging->rules;
    const struct application_state *state = judging->state;
    const char *region = state->region;
    bool is_of_submission = rules->on == state->submitted_on && !application_is_draft(state->state);
    bool here = (is_of_submission && state->was_resident) ||
                wf_policy_is_resident(rules->book, rules->association, region);
    struct requirement_result *result = judging_add(judging, REQUIREMENT_RESIDENCE, 1, here);
    const struct wf_association *other = wf_policy_association_of_region(rules->book, region);
    if (!here && region[0] && other)
        memcpy(result->elsewhere, other->id, sizeof result->elsewhere);
}

static bool holds(const struct judging *judging, const char *association, uint16_t categories)
{
    const struct application_registration *registration = &judging->state->registration;
    struct application_asked asked = {.person = registration->person,
                                      .association = association,
                                      .categories = categories,
                                      .age_line = registration->age_line,
                                      .from = judging->rules->on,
                                      .until = judging->rules->on};
    return application_was_endorsed(judging->state, &asked);
}

/* Requirements about the applicant, apart from their evidence. */
static void judge_applicant(struct judging *judging)
{
    const struct requirement_case *rules = judging->rules;
    const struct application_state *state = judging->state;
    const char *from = state->registration.transfer_from;
    bool member = state->member_until != WF_NO_DATE && state->member_until >= rules->on;
    uint16_t base = judging_category(judging)->holds_one_of;
    if (rules->edition->membership_required)
        judging_add(judging, REQUIREMENT_MEMBERSHIP, 1, state->member_known && member);
    /* A returning add-on needs its base endorsement again.  The rest was checked the first time. */
    if (state->registration.returning && base && !application_is_exempt_from_later_checks(state))
        judging_add(judging, REQUIREMENT_HOLDS, 1, holds(judging, NULL, base));
    if (state->registration.returning)
        return;
    if (rules->edition->residents_only)
        judge_residence(judging);
    if (from[0])
        judging_add(judging, REQUIREMENT_TRANSFER, 1,
                    holds(judging, from, (uint16_t)(1u << rules->category)));
    if (!rules->edition->simultaneous_categories)
        judging_add(judging, REQUIREMENT_ONE_AT_A_TIME, 1,
                    !state->earlier[0] && state->earlier_ended <= rules->on);
    if (base && !from[0])
        judging_add(judging, REQUIREMENT_HOLDS, 1, holds(judging, NULL, base));
}

static void judge_signatures(struct judging *judging)
{
    const struct requirement_case *rules = judging->rules;
    const struct application_state *state = judging->state;
    bool ethics =
        state->ethics_on != WF_NO_DATE && state->ethics_on <= rules->on &&
        wf_ethics_was_in_force(rules->ethics, state->registration.association, state->ethics);
    bool agreement = state->agreement_on != WF_NO_DATE && state->agreement_on <= rules->on;
    if (rules->edition->register_lead_days > 0 && !state->registration.transfer_from[0] &&
        !state->registration.returning)
        judging_add(judging, REQUIREMENT_REGISTER_LEAD, rules->edition->register_lead_days,
                    rules->on - state->registration.on);
    if (rules->edition->code_of_ethics)
        judging_add(judging, REQUIREMENT_ETHICS, 1, ethics);
    if (rules->edition->agreement)
        judging_add(judging, REQUIREMENT_AGREEMENT, 1, agreement);
}

/* The refunds of returned checks are owed with the fee that those checks were for. */
static int64_t paid_back(const struct judging *judging, enum wf_fee_kind kind)
{
    int64_t sum = 0;
    FOR_EACH (fee, fees, judging->state) {
        struct wf_payment money = application_fee_money(fee);
        sum += fee->kind == (int32_t)kind ? wf_payment_paid_back(&money) : 0;
    }
    return sum;
}

static int64_t fee_needed(const struct judging *judging, enum wf_fee_kind kind)
{
    const struct requirement_case *rules = judging->rules;
    struct wf_fee_case at = {&rules->association->fees, rules->edition,
                             judging->state->registration.on, rules->today};
    return wf_fee_of(&at, kind, rules->category).minor + paid_back(judging, kind);
}

static int64_t covered_by_scholarships(const struct judging *judging, enum requirement_id id)
{
    int64_t covered = 0;
    FOR_EACH (one, exceptions, judging->state) {
        if (strcmp(one->requirement, requirement_row(id)->code) == 0)
            covered += one->amount_minor;
    }
    return covered;
}

/* The index plus 1 of the exception without an amount that names the requirement, or 0. */
static uint8_t waiver_of(const struct application_state *state, enum requirement_id id)
{
    for (int32_t i = 0; i < state->exception_count; i++) {
        if (state->exceptions[i].amount_minor == 0 &&
            strcmp(state->exceptions[i].requirement, requirement_row(id)->code) == 0)
            return (uint8_t)(i + 1);
    }
    return 0;
}

/* Adds the requirement for one kind of fee, less scholarships, and counts the payments toward it.  A payment with
 * `covers_return` is shared: it first pays what is left of the reinstatement fee (`reserved`), and the rest counts
 * toward the processing fee.  That is because people call everything that a return costs its reinstatement fee. */
void judge_fee(struct judging *judging, enum requirement_id id, enum wf_fee_kind kind)
{
    int64_t needed = fee_needed(judging, kind),
            reserved = fee_needed(judging, WF_FEE_REINSTATEMENT);
    if (needed <= 0)
        return;
    reserved = wf_max(reserved - covered_by_scholarships(judging, REQUIREMENT_RETURN_FEE), 0);
    struct requirement_result *result =
        judging_add(judging, id, wf_max(needed - covered_by_scholarships(judging, id), 0), 0);
    result->covered = needed - result->needed;
    result->paid_back = paid_back(judging, kind);
    for (int32_t i = 0; i < judging->state->fee_count; i++) {
        const struct application_fee *fee = &judging->state->fees[i];
        bool is_shared = kind == WF_FEE_PROCESSING && fee->covers_return;
        int64_t paid = application_fee_counted(fee);
        if (fee->kind == FEE_KIND_REINSTATEMENT && !fee->covers_return)
            reserved -= reserved < paid ? reserved : paid;
        if ((fee->kind != (int32_t)kind && !is_shared) || fee->returned_on)
            continue;
        if (strcmp(fee->currency, judging->rules->edition->currency) != 0) {
            judging_doubt(judging, REQUIREMENT_OF_FEES, i, REQUIREMENT_DOUBT_CURRENCY, NULL);
            continue;
        }
        if (fee->paid_on != WF_NO_DATE && fee->paid_on > judging->rules->on) {
            judging_doubt(judging, REQUIREMENT_OF_FEES, i, REQUIREMENT_DOUBT_AHEAD, NULL);
            continue;
        }
        int64_t credited = paid - (is_shared ? reserved : 0);
        if (is_shared)
            reserved = credited < 0 ? -credited : 0;
        if (is_shared && credited <= 0)
            continue;
        result->have += credited;
        judging_count(result, i);
    }
    result->met = result->have >= result->needed;
    int32_t bar = requirements_bar(judging->state);
    if (!result->met && (bar == SANCTION_IN_FORCE || bar == BAR_NOT_NEEDED)) {
        judging->list->count--; /* no one is asked to pay for what cannot be granted */
        judging->list->hides_owed_fee |= !waiver_of(judging->state, id);
    }
}

/* ---- transcripts ---- */

static bool has_transcript(const struct judging *judging, const char *entry_id)
{
    const struct application_state *state = judging->state;
    FOR_EACH (transcript, transcripts, state) {
        if (strcmp(transcript->entry, entry_id) == 0)
            return transcript->official || !judging->rules->edition->transcripts_official;
    }
    return false;
}

/* A license has no transcript, so it needs proof only where it takes the place of a degree. */
static bool needs_transcript(const struct judging *judging, const struct application_entry *entry)
{
    const struct application_state *state = judging->state;
    unsigned levels = judging_category(judging)->education_levels;
    bool stands_in = levels >> EDUCATION_LICENSE & 1;
    if (entry->level != EDUCATION_LICENSE || application_is_exempt_from_later_checks(state))
        return true;
    for (int32_t i = 0; i < state->entry_count; i++) {
        const struct application_entry *other = &state->entries[i];
        if (judging_takes(judging, other, ENTRY_EDUCATION) && other->level != EDUCATION_LICENSE &&
            other->until <= judging->rules->on && levels >> other->level & 1)
            stands_in = false;
    }
    return stands_in;
}

/* Where no degree is required, an applicant could avoid a missing transcript by withdrawing the
 * degree.  This keeps the requirement unmet. */
static void judge_withdrawn_degree(struct judging *judging)
{
    const struct wf_category_policy *category = judging_category(judging);
    bool is_missed = false;
    if (category->education_levels && !category->education_or_work)
        return;
    for (int32_t i = 0; i < judging->state->entry_count; i++) {
        const struct application_entry *entry = &judging->state->entries[i];
        is_missed |= entry->kind == ENTRY_EDUCATION && entry->withdrawn &&
                     needs_transcript(judging, entry) && !has_transcript(judging, entry->id);
    }
    if (is_missed)
        judging_add(judging, REQUIREMENT_DEGREE_WITHDRAWN, 1, 0);
}

static void judge_transcripts(struct judging *judging)
{
    if (!judging->rules->edition->transcripts)
        return;
    struct requirement_result *result = judging_add(judging, REQUIREMENT_TRANSCRIPTS, 0, 0);
    for (int32_t i = 0; i < judging->state->entry_count; i++) {
        const struct application_entry *entry = &judging->state->entries[i];
        if (!judging_takes(judging, entry, ENTRY_EDUCATION) || !needs_transcript(judging, entry))
            continue;
        result->needed++;
        if (has_transcript(judging, entry->id))
            judging_count(result, i);
    }
    result->have = result->items;
    result->met = result->have >= result->needed;
    if (result->needed == 0)
        judge_withdrawn_degree(judging);
}

/* ---- training ---- */

/* Adds a requirement of `needed` hundredths of an hour of training on a topic.  Topic 0 takes any training. */
static void judge_training(struct judging *judging, enum requirement_id id, int32_t topic,
                           int64_t needed)
{
    if (needed <= 0)
        return;
    struct requirement_result *result = judging_add(judging, id, needed, 0);
    struct wf_hours sum = {0};
    for (int32_t i = 0; i < judging->state->entry_count; i++) {
        const struct application_entry *entry = &judging->state->entries[i];
        if (!judging_takes(judging, entry, ENTRY_TRAINING) || (topic != 0 && entry->level != topic))
            continue;
        result->have = wf_hours_count(&sum, entry->hours_hundredths);
        judging_count(result, i);
    }
    result->met = result->have >= needed;
}

/* ---- the whole ---- */

static void waive(struct judging *judging)
{
    for (int32_t r = 0; r < judging->list->count; r++) {
        struct requirement_result *result = &judging->list->results[r];
        if (result->met)
            continue;
        result->exception = waiver_of(judging->state, result->id);
        result->met = result->exception != 0;
    }
}

static void judge_file(struct judging *judging)
{
    const struct wf_category_policy *category = judging_category(judging);
    judge_fee(judging, REQUIREMENT_REGISTRATION_FEE, WF_FEE_REGISTRATION);
    judge_fee(judging, REQUIREMENT_PROCESSING_FEE, WF_FEE_PROCESSING);
    judge_background(judging);
    judge_transcripts(judging);
    judge_training(judging, REQUIREMENT_TRAINING, 0, category->training_hundredths);
    judge_training(judging, REQUIREMENT_TRAINING_DEI, TOPIC_DEI, category->training_dei_hundredths);
    judge_training(judging, REQUIREMENT_TRAINING_RSC, TOPIC_GIVING_RSC,
                   category->training_rsc_hundredths);
    judge_rsc(judging);
    judge_ratings(judging);
}

void requirements_judge(const struct requirement_case *rules, const struct application_state *state,
                        struct requirement_list *list)
{
    struct judging judging = {.rules = rules, .state = state, .list = list};
    *list =
        (struct requirement_list){.category = rules->category, .on = rules->on, .at = rules->at};
    memcpy(list->edition, rules->edition->name, sizeof list->edition);
    memcpy(list->currency, rules->edition->currency, sizeof list->currency);
    memcpy(list->locale, rules->association->locale, sizeof list->locale);
    doubt_what_is_ahead(&judging);
    judge_sanction(&judging);
    judge_applicant(&judging);
    judge_signatures(&judging);
    if (state->registration.returning)
        judge_return(&judging);
    else if (!state->registration
                  .transfer_from[0]) /* else the other association has judged the rest */
        judge_file(&judging);
    waive(&judging);
}

/* The WF_EMERGING_... bit that lets a requirement be missing; 0: it is always required. */
static uint16_t emerging_part(enum requirement_id id)
{
    static const struct {
        enum requirement_id id;
        uint16_t part;
    } parts[] = {{REQUIREMENT_TRAINING, WF_EMERGING_TRAINING},
                 {REQUIREMENT_TRAINING_DEI, WF_EMERGING_TRAINING},
                 {REQUIREMENT_TRAINING_RSC, WF_EMERGING_TRAINING_RSC},
                 {REQUIREMENT_RSC, WF_EMERGING_RSC},
                 {REQUIREMENT_RSC_ABOUT_GIVEN, WF_EMERGING_RSC},
                 {REQUIREMENT_RSC_MONTHS, WF_EMERGING_RSC},
                 {REQUIREMENT_RSC_PROVIDERS, WF_EMERGING_RSC},
                 {REQUIREMENT_RSC_GIVEN, WF_EMERGING_RSC_GIVEN},
                 {REQUIREMENT_LEADERSHIP, WF_EMERGING_LEADERSHIP},
                 {REQUIREMENT_WORK, WF_EMERGING_WORK},
                 {REQUIREMENT_RATINGS, WF_EMERGING_RATINGS},
                 {REQUIREMENT_RATER_ROLE, WF_EMERGING_RATINGS},
                 {REQUIREMENT_ENDORSED_RATERS, WF_EMERGING_RATINGS}};
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        if (parts[i].id == id)
            return parts[i].part;
    }
    return 0;
}

bool requirements_met_but(const struct requirement_list *list, uint16_t may_lack)
{
    for (int32_t i = 0; i < list->count; i++) {
        if (!list->results[i].met && !(emerging_part(list->results[i].id) & may_lack))
            return false;
    }
    return true;
}

bool requirements_met(const struct requirement_list *list)
{
    return requirements_met_but(list, 0);
}
