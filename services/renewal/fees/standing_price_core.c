/* Says what a renewal costs, which never rises once it is open. The rules give today's fees (wf_fees.h), but a policy
 * file can be edited at any time, and no one keeps its earlier text. So each applied step stores the lowest fees that
 * an open renewal has had in its cycle, and the renewal costs the lower of those and today's. The daily round does the
 * same for a standing that no event reaches. A replay has only today's file, so it takes the fees from the journal. */
#include "standing_rules.h"

#include "wf_fees.h"

struct wf_fee_case standing_fee_case(const struct standing_work *work, wf_date due)
{
    const struct wf_edition *edition = standing_edition(work->association, due);
    /* A view may have no date. Use the due date then, or fees set in the workspace are missed. */
    struct wf_fee_case fees = {&work->association->fees, edition, wf_fee_cycle_begins(edition, due),
                               work->today != 0 ? work->today : due};
    FOR_EACH (one, designations, work->after) {
        const struct standing_term *term = one->term.due == due ? &one->term : &one->last;
        if (term->due == due && term->renewal_on != 0 && standing_form_day(term) < fees.began)
            fees.began = standing_form_day(term);
    }
    return fees;
}

static int32_t fee_in(const struct standing_fees *fees, enum wf_fee_kind kind, int32_t category)
{
    return kind == WF_FEE_LATE ? fees->late_minor : fees->renewal_minor[category];
}

static int64_t fee_of(const struct standing_work *work, wf_date due, enum wf_fee_kind kind,
                      int32_t category)
{
    const struct standing_event *event = work->event;
    for (size_t i = 0; event != NULL && i < sizeof event->pinned / sizeof *event->pinned; i++) {
        if (due != 0 && event->pinned[i].due == due)
            return fee_in(&event->pinned[i].fees, kind, category);
    }
    const struct standing_fees *kept = &standing_cycle_of(work->after, due)->fees;
    struct wf_fee_case fees = standing_fee_case(work, due);
    int64_t minor = wf_fee_of(&fees, kind, category).minor;
    int32_t max = fee_in(kept, kind, category);
    return kept->is_kept && max < minor ? max : minor;
}

int64_t standing_renewal_fee(const struct standing_work *work, wf_date due, int32_t category)
{
    return fee_of(work, due, WF_FEE_RENEWAL, category);
}

int64_t standing_late_fee(const struct standing_work *work, wf_date due)
{
    return fee_of(work, due, WF_FEE_LATE, 0);
}

struct standing_fees standing_fees_of(const struct standing_work *work, wf_date due)
{
    struct standing_fees fees = {.is_kept = 1, .late_minor = (int32_t)standing_late_fee(work, due)};
    for (int32_t category = 1; category < WF_CATEGORIES; category++)
        fees.renewal_minor[category] = (int32_t)standing_renewal_fee(work, due, category);
    return fees;
}

bool standing_has_opened(const struct standing_work *work)
{
    wf_date due = work->after->cycle.due;
    return due != 0 && (work->after->phase != STANDING_CURRENT ||
                        work->today >= standing_fee_case(work, due).began);
}

/* Whether the person has been asked for this renewal, and can still complete it. No one is asked before their import is
 * released, or before there is a Code of Ethics, so a new association can still set its fees. */
static bool is_asked_for(const struct standing_work *work, wf_date due)
{
    const struct standing *standing = work->after;
    if (work->association == NULL || standing_is_unreleased(standing) ||
        !ANY(one, designations, standing, standing_is_open(one, due)))
        return false;
    if (due != standing->cycle.due)
        return work->today <= standing_next_due(work, due);
    return standing_has_opened(work) &&
           (standing->phase != STANDING_CURRENT || standing->code_awaited_on == 0);
}

bool standing_lacks_kept_fees(const struct standing_work *work)
{
    const struct standing_cycle *cycle = &work->after->cycle, *last = &work->after->last;
    return (!cycle->fees.is_kept && is_asked_for(work, cycle->due)) ||
           (!last->fees.is_kept && is_asked_for(work, last->due));
}

/* Keeps the fees of all categories, since the person's may be corrected, or another endorsement may join the renewal. */
bool standing_keep_fees_of(struct standing_work *work, wf_date due)
{
    struct standing *after = work->after;
    struct standing_cycle *cycle = due == after->cycle.due ? &after->cycle : &after->last;
    if (cycle->due != due)
        return false;
    struct standing_fees fees = standing_fees_of(work, due);
    bool is_changed = memcmp(&cycle->fees, &fees, sizeof fees) != 0;
    cycle->fees = fees;
    const struct wf_edition *edition = standing_edition(work->association, due);
    FOR_EACH (one, designations, after) {
        if (!standing_is_open(one, due) || one->term.free_as_of == one->endorsed_on ||
            (standing_first_exemptions(one, edition) & WF_NEED_FEE) == 0)
            continue;
        one->term.free_as_of = one->endorsed_on;
        is_changed = true;
    }
    return is_changed;
}

bool standing_keep_fees(struct standing_work *work)
{
    const wf_date dues[] = {work->after->last.due, work->after->cycle.due};
    bool is_changed = false;
    for (size_t i = 0; i < sizeof dues / sizeof *dues; i++)
        is_changed |= is_asked_for(work, dues[i]) && standing_keep_fees_of(work, dues[i]);
    return is_changed;
}

void standing_join_fees(struct standing_fees *sum, const struct standing_fees *other)
{
    if (!sum->is_kept)
        *sum = *other;
    if (!other->is_kept)
        return;
    if (other->late_minor < sum->late_minor)
        sum->late_minor = other->late_minor;
    for (int category = 1; category < WF_CATEGORIES; category++) {
        if (other->renewal_minor[category] < sum->renewal_minor[category])
            sum->renewal_minor[category] = other->renewal_minor[category];
    }
}
