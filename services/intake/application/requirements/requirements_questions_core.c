/* Finds the raters and providers of supervision about whom the coordinator should be asked, because a draft needs
 * them to be endorsed and their records do not show it.  The functions read a list of requirements that is already
 * judged.  QUESTION_OPEN is always asked, and QUESTION_IF_SUGGESTED only if the name suggests another record that
 * may be the same person's.  The stand of a rater or an entry sums this up for the applicant: it counts, waits for
 * the coordinator, was denied, or is lacking. */
#include "requirements_core.h"

#include <string.h>

static enum requirement_doubt_id doubt_of(const struct requirement_list *list,
                                          enum requirement_of of, int32_t index)
{
    FOR_EACH (doubt, doubts, list) {
        if (doubt->of == of && doubt->index == index)
            return doubt->why;
    }
    return REQUIREMENT_DOUBT_NONE;
}

/* Whether a requirement from `first` through `last`, in the order of requirements.def, is unmet. */
static bool lacks_any(const struct requirement_list *list, enum requirement_id first,
                      enum requirement_id last)
{
    bool does = false;
    for (int32_t i = 0; i < list->count; i++)
        does |=
            !list->results[i].met && list->results[i].id >= first && list->results[i].id <= last;
    return does;
}

/* Whether the item at `index` counts toward the requirement. */
static bool counts_for(const struct requirement_list *list, enum requirement_id id, int32_t index)
{
    bool does = false;
    for (int32_t i = 0; i < list->count; i++)
        does |= list->results[i].id == id && requirement_set_has(&list->results[i].by, index);
    return does;
}

bool requirements_miss_endorsement(const struct requirement_list *list, int32_t index)
{
    return lacks_any(list, REQUIREMENT_ENDORSED_RATERS, REQUIREMENT_ENDORSED_RATERS) &&
           !counts_for(list, REQUIREMENT_ENDORSED_RATERS, index);
}

/* Whether a rating request is open and has not bounced.  With `must_be_endorsed`, only a rater counts who is claimed
 * to be endorsed, is vetted, or has an endorsement on record. */
static bool awaits_rater(const struct application_state *state, bool must_be_endorsed)
{
    return ANY(one, raters, state,
               application_rating_is_open(one) && one->state != RATING_IS_BOUNCED &&
                   (!must_be_endorsed || one->endorsed || one->vetted ||
                    application_has_history(state, one->id)));
}

/* If the applicant typed in the raters, a possible duplicate record is worth a question even when
 * no requirement depends on it: that person may have rated already under another address. */
enum requirement_question requirements_question_of_rater(const struct application_state *state,
                                                         const struct requirement_list *list,
                                                         int32_t index)
{
    const struct application_rater *rater = &state->raters[index];
    enum requirement_doubt_id why = doubt_of(list, REQUIREMENT_OF_RATERS, index);
    bool counts = rater->state == RATING_IS_COMPLETED && !rater->replaced &&
                  (why == REQUIREMENT_DOUBT_NONE || why == REQUIREMENT_DOUBT_RATER_NOT_ENDORSED);
    bool needs_endorsement = requirements_miss_endorsement(list, index);
    if (rater->is_checked || !rater->asked || application_rating_is_set_aside(rater) ||
        (!counts && !application_rating_is_open(rater)))
        return QUESTION_NONE;
    /* Do not ask while another rater is awaited, who may have been named to fill this gap. */
    if (counts && needs_endorsement &&
        !lacks_any(list, REQUIREMENT_RATINGS, REQUIREMENT_RATER_ROLE) &&
        !awaits_rater(state, state->by_applicant))
        return QUESTION_OPEN;
    needs_endorsement = needs_endorsement && !awaits_rater(state, /*must_be_endorsed=*/true);
    return (needs_endorsement || state->by_applicant) && !application_has_history(state, rater->id)
               ? QUESTION_IF_SUGGESTED
               : QUESTION_NONE;
}

struct requirement_answer requirements_answer(const struct application_state *state, int32_t index)
{
    const struct application_entry *entry = &state->entries[index];
    const struct application_provider *provider = application_provider_of(state, entry->provider);
    FOR_EACH (span, spans, state) {
        wf_date from = span->from > entry->from ? span->from : entry->from;
        bool ends_early = span->until != WF_NO_DATE && span->until < entry->until;
        wf_date until = ends_early ? span->until : entry->until;
        if (state->by_applicant && provider && (provider->is_checked || provider->is_dated) &&
            from <= until && strcmp(span->person, entry->provider) == 0)
            return (struct requirement_answer){true, from, until};
    }
    return (struct requirement_answer){.is_given = provider && provider->is_checked};
}

/* No question is asked until the provider's record has answered, since that may settle it. */
enum requirement_question requirements_question_of_entry(const struct application_state *state,
                                                         const struct requirement_list *list,
                                                         int32_t index)
{
    const struct application_entry *entry = &state->entries[index];
    const struct application_provider *provider = application_provider_of(state, entry->provider);
    if (!provider || !provider->known || requirements_answer(state, index).is_given)
        return QUESTION_NONE;
    enum requirement_doubt_id why = doubt_of(list, REQUIREMENT_OF_ENTRIES, index);
    bool is_requirement_unmet =
        entry->kind == ENTRY_WORK
            ? lacks_any(list, REQUIREMENT_WORK, REQUIREMENT_WORK) ||
                  lacks_any(list, REQUIREMENT_EDUCATION_OR_WORK, REQUIREMENT_EDUCATION_OR_WORK)
            : lacks_any(list, REQUIREMENT_RSC, REQUIREMENT_RSC_MONTHS);
    bool is_unknown = why == REQUIREMENT_DOUBT_PROVIDER_UNKNOWN ||
                      (why == REQUIREMENT_DOUBT_INTERNSHIP && list->takes_internships);
    /* A provider who is confirmed for other dates may be endorsed on these too. */
    bool is_unsure = is_unknown || why == REQUIREMENT_DOUBT_PROVIDER_NOT_ENDORSED;
    if (why == REQUIREMENT_DOUBT_PROVIDER_CLAIMED ||
        (is_unsure && is_requirement_unmet && state->by_applicant))
        return QUESTION_OPEN;
    if (why == REQUIREMENT_DOUBT_PROVIDER_NOT_ENDORSED && is_requirement_unmet &&
        list->confirms_claims && entry->provider_category > 0)
        return QUESTION_OPEN;
    return (is_unknown || why == REQUIREMENT_DOUBT_PROVIDER_CATEGORY) &&
                   (is_requirement_unmet || state->by_applicant) &&
                   !application_has_history(state, provider->id)
               ? QUESTION_IF_SUGGESTED
               : QUESTION_NONE;
}

bool requirements_ask_coordinator(const struct application_state *state,
                                  const struct requirement_list *list, enum requirement_of of)
{
    bool does = false;
    for (int32_t i = 0; of == REQUIREMENT_OF_RATERS && i < state->rater_count; i++)
        does |= requirements_question_of_rater(state, list, i) == QUESTION_OPEN;
    for (int32_t i = 0; of == REQUIREMENT_OF_ENTRIES && i < state->entry_count; i++)
        does |= requirements_question_of_entry(state, list, i) == QUESTION_OPEN;
    return does;
}

enum application_stand requirements_stand_of_rater(const struct application_state *state,
                                                   const struct requirement_list *list,
                                                   int32_t index)
{
    const struct application_rater *rater = &state->raters[index];
    if (counts_for(list, REQUIREMENT_ENDORSED_RATERS, index))
        return STAND_COUNTS;
    if (requirements_question_of_rater(state, list, index) == QUESTION_OPEN)
        return STAND_WAITS;
    bool is_denied = rater->is_checked && rater->state == RATING_IS_COMPLETED &&
                     !application_rating_is_set_aside(rater);
    return is_denied && requirements_miss_endorsement(list, index) ? STAND_DENIED : STAND_LACKS;
}

enum application_stand requirements_stand_of_entry(const struct application_state *state,
                                                   const struct requirement_list *list,
                                                   int32_t index)
{
    const struct application_entry *entry = &state->entries[index];
    const struct application_provider *provider = application_provider_of(state, entry->provider);
    enum requirement_doubt_id why = doubt_of(list, REQUIREMENT_OF_ENTRIES, index);
    if (entry->withdrawn)
        return STAND_LACKS;
    if (entry->kind == ENTRY_EDUCATION)
        return counts_for(list, REQUIREMENT_TRANSCRIPTS, index) ? STAND_COUNTS
               : state->noticed_at[NOTICE_TRANSCRIPTS]          ? STAND_WAITS
                                                                : STAND_LACKS;
    if (!provider || !provider->known)
        return STAND_NONE;
    if (requirements_question_of_entry(state, list, index) == QUESTION_OPEN)
        return STAND_WAITS;
    if ((why >= REQUIREMENT_DOUBT_PROVIDER_UNKNOWN && why <= REQUIREMENT_DOUBT_PROVIDER_CATEGORY) ||
        (why == REQUIREMENT_DOUBT_INTERNSHIP && list->takes_internships))
        return requirements_answer(state, index).is_given ? STAND_DENIED : STAND_LACKS;
    if (why == REQUIREMENT_DOUBT_PROVIDER_BEYOND || why == REQUIREMENT_DOUBT_OUTSIDE_WINDOW)
        return requirements_is_open_claim(state, entry) ? STAND_NONE : STAND_COUNTS;
    return why ? STAND_NONE : STAND_COUNTS;
}
