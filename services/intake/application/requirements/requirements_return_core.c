/* Judges a return, which is an application to be reinstated after a lapse.  It needs a lapsed endorsement and, as
 * the edition says, fees, recent training and supervision, and new ratings.  The applicant's spans, the periods in
 * which they were endorsed, show the lapse.  The last section is about any application: requirements_bar() says
 * whether a sanction, or a return that is not needed, keeps it from being granted. */
#include "requirements_rules.h"

#include <string.h>

static bool is_applied_for(const struct application_state *state,
                           const struct application_span *span)
{
    const struct application_registration *registration = &state->registration;
    return strcmp(span->person, registration->person) == 0 &&
           strcmp(span->association, registration->association) == 0 &&
           span->category == registration->category && span->age_line == registration->age_line;
}

static bool is_waived(const struct application_state *state, enum requirement_id id)
{
    return ANY(exception, exceptions, state,
               strcmp(exception->requirement, requirement_row(id)->code) == 0);
}

bool requirements_shows_endorsed(const struct application_state *state)
{
    return ANY(span, spans, state, is_applied_for(state, span) && span->until == WF_NO_DATE);
}

static bool is_not_needed(const struct application_state *state)
{
    return state->trust == SPANS_TRUSTED && requirements_shows_endorsed(state) &&
           !is_waived(state, REQUIREMENT_LAPSED);
}

/* Whether the applicant held this endorsement before the judged day, and it ended without their
 * giving it up. */
static bool has_lapsed(const struct judging *judging)
{
    const struct application_state *state = judging->state;
    wf_date on = judging->rules->on;
    bool was_endorsed = false;
    bool is_endorsed = false;
    FOR_EACH (span, spans, state) {
        if (!is_applied_for(state, span) || span->from >= on)
            continue;
        was_endorsed = !span->is_given_up;
        is_endorsed |= span->until == WF_NO_DATE || span->until >= on;
    }
    return was_endorsed && !is_endorsed && !is_not_needed(state);
}

/* Periods that began after the registration are ignored: they are this application's own grant. */
bool judging_is_before_lapse(const struct judging *judging, wf_date day)
{
    const struct application_state *state = judging->state;
    bool is_before = false;
    FOR_EACH (span, spans, state)
        is_before |= is_applied_for(state, span) && span->until != WF_NO_DATE &&
                     day <= span->until && span->from < state->registration.on;
    return is_before && state->registration.returning &&
           !application_is_exempt_from_later_checks(state);
}

/* Whether the entry is of this kind and from the last 12 months.  Notes why an older one is not. */
static bool takes_recent(struct judging *judging, int32_t index, enum application_entry_kind kind)
{
    const struct application_entry *entry = &judging->state->entries[index];
    wf_date on = judging->rules->on, from = wf_date_add_months(on, -12);
    if (!judging_takes(judging, entry, kind) || entry->until == WF_NO_DATE)
        return false;
    if (entry->until >= from || judging_excepts(judging, entry))
        return true;
    judging_doubt_hours(
        judging,
        (struct requirement_doubt){
            .index = index, .why = REQUIREMENT_DOUBT_TOO_OLD, .from = from, .until = on},
        NULL);
    return false;
}

static void judge_training_since(struct judging *judging, int64_t needed)
{
    if (needed <= 0)
        return;
    struct requirement_result *result =
        judging_add(judging, REQUIREMENT_RETURN_TRAINING, needed, 0);
    struct wf_hours sum = {0};
    for (int32_t i = 0; i < judging->state->entry_count; i++) {
        const struct application_entry *entry = &judging->state->entries[i];
        if (!takes_recent(judging, i, ENTRY_TRAINING))
            continue;
        result->have = wf_hours_count(&sum, entry->hours_hundredths);
        judging_count(result, i);
    }
    result->met = result->have >= needed;
}

/* Only for categories that need reflective supervision to renew. */
static void judge_provider(struct judging *judging)
{
    if (!judging->rules->edition->reinstate_provider ||
        judging_category(judging)->renewal_rsc_hundredths <= 0)
        return;
    struct requirement_result *result = judging_add(judging, REQUIREMENT_RETURN_PROVIDER, 1, 0);
    for (int32_t i = 0; i < judging->state->entry_count; i++) {
        const struct application_entry *entry = &judging->state->entries[i];
        if (takes_recent(judging, i, ENTRY_RSC) && entry->provider[0])
            judging_count(result, i);
    }
    result->have = result->items;
    result->met = result->have > 0;
}

void judge_return(struct judging *judging)
{
    const struct wf_edition *edition = judging->rules->edition;
    judging_add(judging, REQUIREMENT_LAPSED, 1, has_lapsed(judging));
    if (edition->reinstate_processing_fee)
        judge_fee(judging, REQUIREMENT_PROCESSING_FEE, WF_FEE_PROCESSING);
    judge_fee(judging, REQUIREMENT_RETURN_FEE, WF_FEE_REINSTATEMENT);
    judge_training_since(judging, edition->reinstate_training_hundredths);
    judge_provider(judging);
    judge_new_ratings(judging, edition->reinstate_ratings);
}

/* ---- sanctions: they count as they stand now, whichever day is judged ---- */

bool requirements_is_return(const struct application_state *state)
{
    bool was_endorsed = state->registration.returning;
    FOR_EACH (span, spans, state)
        was_endorsed |= is_applied_for(state, span);
    return was_endorsed;
}

/* Any category counts, because the sanction made all of the person's endorsements here inactive. */
static bool was_endorsed_here(const struct application_state *state)
{
    const struct application_registration *registration = &state->registration;
    bool was_endorsed = registration->returning;
    FOR_EACH (span, spans, state)
        was_endorsed |= span->category > 0 && strcmp(span->person, registration->person) == 0 &&
                        strcmp(span->association, registration->association) == 0;
    return was_endorsed;
}

bool requirements_would_need_statement(const struct application_state *state)
{
    return !is_waived(state, REQUIREMENT_STATEMENT) && was_endorsed_here(state);
}

int32_t requirements_bar(const struct application_state *state)
{
    int32_t sanction = state->sanction.state;
    bool bars = sanction == SANCTION_IN_FORCE ||
                (sanction == SANCTION_STATEMENT_OWED && requirements_would_need_statement(state));
    return bars ? sanction : is_not_needed(state) ? BAR_NOT_NEEDED : SANCTION_NONE;
}

void judge_sanction(struct judging *judging)
{
    int32_t sanction = judging->state->sanction.state;
    if (sanction == SANCTION_IN_FORCE)
        judging_add(judging, REQUIREMENT_SANCTION, 1, 0);
    else if (sanction == SANCTION_STATEMENT_OWED && was_endorsed_here(judging->state))
        judging_add(judging, REQUIREMENT_STATEMENT, 1, 0);
}
