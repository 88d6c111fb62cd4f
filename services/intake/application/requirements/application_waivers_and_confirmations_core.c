/* The rules for granting and withdrawing exceptions.  One struct serves four purposes, and its fields say which: it
 * waives a requirement, makes an entry count, confirms the category that an entry claims for its supervisor, or is a
 * scholarship, which covers fees.  This file only keeps the list; the requirements take it into account when they
 * are judged.  `wish` is the exception that the event asks for. */
#include "application_judge.h"
#include "application_rules.h"
#include "application_statement.h"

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

/* Whether the exception names exactly what it applies to.  A confirmation needs an RSC entry that claims a category
 * for its provider.  An exception for an entry must name no requirement.  A waiver needs a known requirement other
 * than the sanction. */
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

bool application_is_scholarship(const struct application_exception *exception)
{
    return exception->amount_minor > 0 || exception->fund[0] ||
           strcmp(exception->requirement, APPLICATION_ALL_FEES) == 0;
}

static bool names_fees(const char *requirement)
{
    const struct requirement_row *row = requirement_find(requirement);
    return row ? row->of == REQUIREMENT_OF_FEES : strcmp(requirement, APPLICATION_ALL_FEES) == 0;
}

/* What the wish could cover of this requirement. */
static int64_t coverable(const struct application_exception *wish,
                         const struct requirement_result *result)
{
    const struct requirement_row *row = requirement_row(result->id);
    bool is_meant = strcmp(wish->requirement, row->code) == 0 ||
                    strcmp(wish->requirement, APPLICATION_ALL_FEES) == 0;
    return is_meant ? application_unpaid(result) : 0;
}

/* A scholarship covers what is owed on its day, up to its amount, and no more.  It is stored as one exception for each fee
 * that it lowers.  They share its ID, so they are taken back together. */
static struct wf_verdict grant_scholarship(struct application_work *work)
{
    struct application_state *after = work->after;
    const struct application_exception *wish = &work->event->is.exception;
    struct requirement_list list;
    int32_t count = after->exception_count;
    int64_t rest = wish->amount_minor > 0 ? wish->amount_minor : INT64_MAX;
    if (!names_fees(wish->requirement) || wish->entry[0])
        return application_refuse(APPLICATION_REASON_NOT_A_FEE);
    if (wish->on > application_today(work))
        return application_refuse(APPLICATION_REASON_DATE_AHEAD);
    bool is_judged = application_may_owe(after)
                         ? application_judge_approval(work->policy, after, work->now, &list)
                         : application_judge(work->policy, after, work->now, &list);
    for (int32_t i = 0; is_judged && i < list.count; i++) {
        int64_t owed = coverable(wish, &list.results[i]), part = owed < rest ? owed : rest;
        const char *code = requirement_row(list.results[i].id)->code;
        if (part <= 0)
            continue;
        if (after->exception_count == APPLICATION_EXCEPTIONS)
            return application_refuse(APPLICATION_REASON_EXCEPTIONS_FULL);
        struct application_exception *kept =
            memcpy(&after->exceptions[after->exception_count++], wish, sizeof *wish);
        memset(kept->requirement, 0, sizeof kept->requirement);
        memcpy(kept->requirement, code, strlen(code));
        kept->amount_minor = part;
        kept->on = wish->on > 0 ? wish->on : application_today(work);
        rest -= part;
    }
    if (after->exception_count == count)
        return application_refuse(APPLICATION_REASON_NO_FEE_OWED);
    application_corrected(work);
    return wf_applied();
}

struct wf_verdict application_rule_exception(struct application_work *work)
{
    struct application_state *after = work->after;
    const struct application_exception *wish = &work->event->is.exception;
    int32_t index = find_exception(after, wish->id);
    if (application_is_scholarship(wish))
        return index < 0 ? grant_scholarship(work)
                         : application_unchanged(work, APPLICATION_REASON_KNOWN);
    if (index >= 0)
        return is_same_exception(&after->exceptions[index], wish)
                   ? application_unchanged(work, APPLICATION_REASON_KNOWN)
                   : application_refuse(APPLICATION_REASON_EXCEPTION_DIFFERS);
    if (!is_clear(after, wish))
        return application_refuse(APPLICATION_REASON_EXCEPTION_UNCLEAR);
    if (after->exception_count == APPLICATION_EXCEPTIONS)
        return application_refuse(APPLICATION_REASON_EXCEPTIONS_FULL);
    memcpy(&after->exceptions[after->exception_count], wish, sizeof *wish);
    after->exceptions[after->exception_count++].on = 0;
    application_corrected(work);
    return wf_applied();
}

static void cut_exception(struct application_state *state, int32_t index)
{
    state->exception_count--;
    memmove(&state->exceptions[index], &state->exceptions[index + 1],
            (size_t)(state->exception_count - index) * sizeof state->exceptions[0]);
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
    int32_t index = find_exception(after, work->event->is.correction.id);
    if (index < 0)
        return application_refuse(APPLICATION_REASON_EXCEPTION_UNKNOWN);
    after->has_lost_cover |= application_is_scholarship(&after->exceptions[index]);
    for (; index >= 0; index = find_exception(after, work->event->is.correction.id))
        cut_exception(after, index);
    application_require_recheck(after);
    application_corrected(work);
    return wf_applied();
}

bool application_can_waive_late(const struct application_state *state, const char *requirement)
{
    return application_may_owe(state) && names_fees(requirement);
}

/* After the approval, only a fee can be waived: a bounced check leaves the approval standing.  A scholarship can always be
 * taken back, since the report to its funder must be right. */
struct wf_verdict application_rule_exception_late(struct application_work *work)
{
    const struct application_state *after = work->after;
    if (!application_may_come_late(work))
        return application_refuse_late(work);
    if (work->event->kind == APPLICATION_EVENT_EXCEPTION)
        return application_can_waive_late(after, work->event->is.exception.requirement)
                   ? application_rule_exception(work)
                   : application_refuse_late(work);
    int32_t index = find_exception(after, work->event->is.correction.id);
    return index >= 0 && (application_is_scholarship(&after->exceptions[index]) ||
                          application_can_waive_late(after, after->exceptions[index].requirement))
               ? application_rule_exception_withdrawn(work)
               : application_refuse_late(work);
}
