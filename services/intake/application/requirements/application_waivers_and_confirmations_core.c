/* Exceptions: staff waive a requirement, or confirm an entry or its supervisor so that it counts.
 * See SPEC-corrections.md, "Exceptions and extensions". */
#include "application_judge.h"
#include "application_rules.h"

#include <string.h>

static int32_t find_exception(const struct application_state *state, const char *id)
{
    for (int32_t i = 0; i < state->exception_count; i++) {
        if (strcmp(state->exceptions[i].id, id) == 0)
            return i;
    }
    return -1;
}

static const struct application_entry *find_entry(const struct application_state *state,
                                                  const char *id)
{
    for (int32_t i = 0; i < state->entry_count; i++) {
        if (strcmp(state->entries[i].id, id) == 0 && !state->entries[i].withdrawn)
            return &state->entries[i];
    }
    return NULL;
}

static bool is_clear(const struct application_state *state,
                     const struct application_exception *wish)
{
    const struct application_entry *entry = find_entry(state, wish->entry);
    const struct requirement_row *row = requirement_find(wish->requirement);
    if (requirements_is_confirmation(wish))
        return entry && entry->kind == ENTRY_RSC && entry->provider_category > 0;
    if (wish->entry[0])
        return entry && !wish->requirement[0];
    return row && row != requirement_row(REQUIREMENT_SANCTION);
}

static bool is_same_exception(const struct application_exception *known,
                              const struct application_exception *wish)
{
    return strcmp(known->requirement, wish->requirement) == 0 &&
           strcmp(known->entry, wish->entry) == 0 && strcmp(known->by, wish->by) == 0 &&
           !wf_sealed_surely_differ(known->reason, wish->reason);
}

struct wf_verdict application_rule_exception(struct application_work *work)
{
    struct application_state *after = work->after;
    const struct application_exception *wish = &work->event->is.exception;
    int32_t place = find_exception(after, wish->id);
    if (place >= 0)
        return is_same_exception(&after->exceptions[place], wish)
                   ? application_unchanged(work, APPLICATION_REASON_KNOWN)
                   : application_refuse(APPLICATION_REASON_EXCEPTION_DIFFERS);
    if (!is_clear(after, wish))
        return application_refuse(APPLICATION_REASON_EXCEPTION_UNCLEAR);
    if (after->exception_count == APPLICATION_EXCEPTIONS)
        return application_refuse(APPLICATION_REASON_EXCEPTIONS_FULL);
    memcpy(&after->exceptions[after->exception_count++], wish, sizeof *wish);
    application_corrected(work);
    return wf_applied();
}

static void cut_exception(struct application_state *state, int32_t place)
{
    state->exception_count--;
    memmove(&state->exceptions[place], &state->exceptions[place + 1],
            (size_t)(state->exception_count - place) * sizeof state->exceptions[0]);
    memset(&state->exceptions[state->exception_count], 0, sizeof state->exceptions[0]);
}

void application_unconfirm(struct application_state *state, const struct application_entry *entry)
{
    for (int32_t i = state->exception_count; i-- > 0;) {
        if (requirements_is_confirmation(&state->exceptions[i]) &&
            strcmp(state->exceptions[i].entry, entry->id) == 0)
            cut_exception(state, i);
    }
}

struct wf_verdict application_rule_exception_withdrawn(struct application_work *work)
{
    struct application_state *after = work->after;
    int32_t place = find_exception(after, work->event->is.correction.id);
    if (place < 0)
        return application_refuse(APPLICATION_REASON_EXCEPTION_UNKNOWN);
    cut_exception(after, place);
    application_require_recheck(after);
    application_corrected(work);
    return wf_applied();
}

bool application_can_waive_late(const struct application_state *state, const char *requirement)
{
    const struct requirement_row *row = requirement_find(requirement);
    return application_may_owe(state) && row && row->of == REQUIREMENT_OF_FEES;
}

/* After the approval, only a fee can be waived: a bounced check leaves the approval standing. */
struct wf_verdict application_rule_exception_late(struct application_work *work)
{
    const struct application_state *after = work->after;
    if (!application_may_come_late(work))
        return application_refuse_late(work);
    if (work->event->kind == APPLICATION_EVENT_EXCEPTION)
        return application_can_waive_late(after, work->event->is.exception.requirement)
                   ? application_rule_exception(work)
                   : application_refuse_late(work);
    int32_t place = find_exception(after, work->event->is.correction.id);
    return place >= 0 && application_can_waive_late(after, after->exceptions[place].requirement)
               ? application_rule_exception_withdrawn(work)
               : application_refuse_late(work);
}
