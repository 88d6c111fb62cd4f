/* Reads a standing of format 1, whose fields are lines of words. */
#include "standing_migrations.h"

#include "record_words.h"

#include <glib.h>

static const uint32_t head_words[] = {RECORD_FORMAT, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10};
static const uint32_t more_words[] = {RECORD_FORMAT, 11, 12, 13, 14 | RECORD_HEX, 15};
static const uint32_t designation_words[] = {RECORD_FORMAT, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11};
static const uint32_t payment_words[] = {RECORD_FORMAT, 1, 2, 3};
static const uint32_t activity_words[] = {
    RECORD_FORMAT, 1, 2, 3, 4, 5, 6, 7 | RECORD_BIT, 8 | RECORD_BIT, 9 | RECORD_BIT, 10};

/* Fills in the members that format 1 did not store. That format cleared the payments with each cycle, so those
 * still stored belong to the current cycle, and earlier ones must not count again. */
static void convert_format_1(struct standing *standing)
{
    FOR_EACH (one, designations, standing) {
        one->active_since = one->status == STANDING_IS_ACTIVE ? one->since : one->endorsed_on;
        one->term.gives_rsc = one->term.renewal_on != 0 && standing->gives_rsc;
        if (one->status == STANDING_IS_SANCTIONED)
            one->sanctioned_on = one->since;
        if (one->status == STANDING_IS_EMERITUS)
            one->retired_on = one->since;
        if (one->status == STANDING_IS_ON_LEAVE) {
            one->leave_on = one->since;
            one->leave_until = standing->leave_until;
        }
        if (one->status == STANDING_IS_ACTIVE && one->term.due == standing->cycle.due)
            standing->cycle.paid_from = one->term.hours_from;
    }
    FOR_EACH (one, payments, standing) {
        one->kind = standing->phase == STANDING_RETURNING ? STANDING_FEE_REINSTATEMENT
                                                          : STANDING_FEE_RENEWAL;
        if (one->paid_on < standing->cycle.paid_from)
            standing->cycle.paid_from = one->paid_on;
    }
}

int standing_read_format_1(struct record_table head, const struct record_collection *lists,
                           const struct wf_fields *fields, struct standing *standing,
                           struct wf_error *error)
{
    const struct record_collection *d = &lists[0], *p = &lists[1], *a = &lists[2];
    const struct record_words rows[] = {
        {"head", head.members, head.count, head_words, G_N_ELEMENTS(head_words), NULL},
        {"more", head.members, head.count, more_words, G_N_ELEMENTS(more_words), NULL},
        {"d", d->members, d->member_count, designation_words, G_N_ELEMENTS(designation_words), d},
        {"p", p->members, p->member_count, payment_words, G_N_ELEMENTS(payment_words), p},
        {"a", a->members, a->member_count, activity_words, G_N_ELEMENTS(activity_words), a},
    };
    if (record_read_words(rows, G_N_ELEMENTS(rows), fields, standing, error) != 0)
        return -1;
    convert_format_1(standing);
    standing_convert_money(standing);
    return 0;
}
