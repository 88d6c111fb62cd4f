/* Merges the charges, payments, and exceptions of two records of one person, and afterward finds the entry that an
 * event means. IDs are unique only within a record, so a join can give an entry a numbered ID. Each payment or
 * exception that comes over remembers its old record and ID in `former`. An event that was sent to the ended record
 * names that record in `sent_to`. standing_follow_join() rewrites its IDs before any rule runs, or refuses it if it
 * could hit the other record's entry or form. */
#include "standing_migrations.h"

#include "wf_id_numbered.h"

#include <string.h>

bool standing_is_alike(const struct standing_payment *a, const struct standing_payment *b)
{
    return a->paid_on == b->paid_on && a->amount_minor == b->amount_minor &&
           (a->kind == STANDING_FEE_REINSTATEMENT) == (b->kind == STANDING_FEE_REINSTATEMENT);
}

/* Defines a function that finds an entry and returns its ID here, or NULL. `id` is the entry's ID
 * here or, if `record` is given, the ID that it had on that joined record. */
#define FINDING(name, list)                                                                        \
    static const char *name(const struct standing *standing, const char *record, const char *id)   \
    {                                                                                              \
        const typeof(standing->list[0]) *found =                                                   \
            FIRST(one, list, standing,                                                             \
                  record ? wf_former_has(&one->former, wf_former_id(record, id))                   \
                         : strcmp(one->id, id) == 0);                                              \
        return found != NULL ? found->id : NULL;                                                   \
    }
FINDING(find_payment, payments)
FINDING(find_exception, exceptions)
FINDING(find_hours, activities)
typedef const char *find_f(const struct standing *standing, const char *record, const char *id);

static void note_former(const struct standing_work *work, struct wf_former *own, const char *id,
                        const struct wf_former *theirs)
{
    wf_former_take(own, work->event->join.ended_person, id, theirs);
}

const char *standing_excepted_entry(const struct standing_exception *exception)
{
    return wf_former_is_set(exception->awaited) ? "" : exception->entry;
}

void standing_find_awaited(struct standing *standing)
{
    FOR_EACH (one, exceptions, standing) {
        const struct standing_activity *here =
            FIRST(hours, activities, standing,
                  wf_former_is_set(one->awaited) && wf_former_has(&hours->former, one->awaited));
        if (here == NULL)
            continue;
        memcpy(one->entry, here->id, sizeof one->entry);
        one->awaited = (struct wf_former_id){0};
    }
}

/* Marks the payments that are duplicates (twins) across the two records. Each has at most one twin,
 * since two equal payments on one record are two real payments. */
struct twins {
    bool own[STANDING_PAYMENTS_MAX], theirs[STANDING_PAYMENTS_MAX];
};

/* Pairs each payment of `theirs` with an unpaired one here that is alike, and merges its details into that one.
 * With `needs_same_id`, they must also share an ID. Without it, the merged payment also answers to the other's
 * ID. */
static void find_twins(struct standing_work *work, const struct standing *theirs,
                       bool needs_same_id, struct twins *twins)
{
    struct standing *after = work->after;
    for (int32_t i = 0; i < theirs->payment_count; i++) {
        const struct standing_payment *payment = &theirs->payments[i];
        /* A forwarded repeat of the payment may have overtaken the join. */
        const char *repeat = find_payment(after, theirs->person, payment->id);
        for (int32_t k = 0; k < after->payment_count && !twins->theirs[i]; k++) {
            struct standing_payment *twin = &after->payments[k];
            if (twins->own[k] || !standing_is_alike(twin, payment) ||
                (needs_same_id && strcmp(twin->id, repeat ? repeat : payment->id) != 0))
                continue;
            twins->own[k] = twins->theirs[i] = true;
            note_former(work, &twin->former, payment->id, &payment->former);
            if (!needs_same_id)
                wf_former_add(&twin->former, wf_former_id("", payment->id));
            if (payment->refunded_minor > twin->refunded_minor) {
                twin->refunded_minor = payment->refunded_minor;
                twin->refunds = payment->refunds;
                twin->lost_minor = payment->lost_minor;
                twin->refunded_on = payment->refunded_on;
                twin->refund_heard_on = payment->refund_heard_on;
                twin->refund_open_from = payment->refund_open_from;
                twin->is_refund_undated = payment->is_refund_undated;
            }
            if (payment->debt.waived_on > twin->debt.waived_on || twin->returned_on == 0)
                twin->debt = payment->debt;
            twin->returned_on = standing_later(twin->returned_on, payment->returned_on);
            if (twin->check[0] == '\0')
                memcpy(twin->check, payment->check, sizeof twin->check);
            if (standing_method(twin) == WF_METHOD_UNKNOWN && payment->method != 0)
                twin->method = payment->method;
            twin->set_aside_minor = wf_max(twin->set_aside_minor, payment->set_aside_minor);
            twin->has_receipt |= payment->has_receipt;
            twin->has_no_surcharge |= payment->has_no_surcharge;
            twin->is_freed |= payment->is_freed;
            twin->is_for_earlier |= payment->is_for_earlier;
            twin->gift_minor = wf_max(twin->gift_minor, payment->gift_minor);
            twin->decided_on = standing_later(twin->decided_on, payment->decided_on);
        }
    }
}

/* The entries of both records, without those that count once. */
struct entries {
    int32_t charge_count, payment_count;
    struct standing_charge charges[2 * STANDING_CHARGES_MAX];
    struct standing_payment payments[2 * STANDING_PAYMENTS_MAX];
};

/* Adds up the opening lines. They sum old payments, so it subtracts those that both records had summed into theirs. */
static void take_opening_line(struct standing_work *work, const struct standing *theirs,
                              const struct twins *twins)
{
    const struct standing *const records[] = {work->before, theirs};
    const struct standing_charge *own = work->before->charges, *other = theirs->charges;
    struct standing_charge sum = own->kind == STANDING_CHARGE_EARLIER ? *own : *other;
    bool has_two = own->kind == other->kind;
    wf_date last_day = has_two ? standing_later(own->last_day, other->last_day) : sum.last_day;
    int64_t used[2] = {0};
    if (sum.kind != STANDING_CHARGE_EARLIER)
        return;
    if (has_two)
        sum = (struct standing_charge){.kind = STANDING_CHARGE_EARLIER};
    for (int side = 0; side < 2; side++) {
        struct standing_work view = standing_view(work->policy, records[side], work->today);
        struct standing_account account = standing_account(&view);
        if (has_two)
            standing_sum_line(&sum, &account.lines[0]);
        for (int32_t i = 0; i < records[side]->payment_count; i++) {
            const struct standing_payment *one = &records[side]->payments[i];
            if ((side ? twins->theirs : twins->own)[i] && one->paid_on <= last_day)
                used[side] +=
                    standing_payment_net(one) - account.uses[i].left - account.uses[i].earlier;
        }
    }
    sum.fee_minor -= used[0] < used[1] ? used[0] : used[1];
    *standing_opening_line(work->after) = sum;
}

/* Lists the payments of both records, with a free ID for each that comes over. */
static void list_payments(struct standing_work *work, const struct standing *theirs,
                          const struct twins *twins, struct entries *all)
{
    FOR_EACH (own, payments, work->after)
        all->payments[all->payment_count++] = *own;
    for (int32_t i = 0; i < theirs->payment_count; i++) {
        struct standing_payment payment = theirs->payments[i];
        note_former(work, &payment.former, payment.id, &theirs->payments[i].former);
        /* Avoid the ID of a removed payment: a retry of that removal would hit this one. */
        if (wf_removed_has(&work->after->removed_payments, payment.id))
            wf_id_numbered(theirs->payments[i].id, 2, payment.id);
        for (unsigned number = 2; WITH_ID(payments, all, payment.id) != NULL; number++)
            wf_id_numbered(theirs->payments[i].id, number, payment.id);
        if (!twins->theirs[i])
            all->payments[all->payment_count++] = payment;
    }
}

static void take_exceptions(struct standing_work *work, const struct standing *theirs)
{
    struct standing *after = work->after;
    for (int32_t i = theirs->exception_count;
         i-- > 0 && after->exception_count < STANDING_EXCEPTIONS_MAX;) {
        const struct standing_exception *one = &theirs->exceptions[i];
        struct standing_exception *taken = &after->exceptions[after->exception_count];
        struct standing_exception *same =
            (struct standing_exception *)standing_waiver(after, one->due, one->requirement);
        bool is_waived = one->requirement[0] != '\0' && same != NULL;
        /* Two waivers of one requirement are two decisions, unless they have one ID. */
        if (is_waived && strcmp(same->id, one->id) == 0) {
            note_former(work, &same->former, one->id, &one->former);
            continue;
        }
        if (find_exception(after, theirs->person, one->id))
            continue;
        *taken = *one;
        /* Avoid IDs in use, and withdrawn ones: a retry of that withdrawal would hit this one. */
        for (unsigned number = (unsigned)after->exception_count + 2;
             find_exception(after, NULL, taken->id) ||
             wf_removed_has(&after->removed_exceptions, taken->id);
             number++)
            wf_id_numbered(one->id, number, taken->id);
        note_former(work, &taken->former, one->id, &one->former);
        /* Intake brings the hours, before or after this step, and perhaps under another ID. */
        if (standing_excepted_entry(one)[0] != '\0')
            taken->awaited = wf_former_id(theirs->person, one->entry);
        after->exception_count++;
    }
    standing_find_awaited(after);
}

/* Whether two charges are for the same renewal, or for a return from the same inactive period. */
static bool is_same_charge(const struct standing_charge *one, const struct standing_charge *other)
{
    return one->kind == other->kind && one->due == other->due &&
           (one->kind != STANDING_CHARGE_RETURN ||
            (one->opens <= other->last_day && other->opens <= one->last_day));
}

/* A renewal or a return that both records made is charged once, at the higher fee. */
static void list_charges(const struct standing *record, struct entries *all)
{
    int32_t listed = all->charge_count;
    FOR_EACH (charge, charges, record) {
        struct standing_charge *same = FIRST(
            one, charges, all, INDEX_OF(one, charges, all) < listed && is_same_charge(one, charge));
        if (same == NULL && charge->kind != STANDING_CHARGE_EARLIER)
            all->charges[all->charge_count++] = *charge;
        else if (same != NULL && charge->fee_minor > same->fee_minor)
            *same = *charge;
    }
}

/* Stores the entries of one day, and returns the next day that has any, or INT32_MAX. */
static wf_date store_day(struct standing_work *work, const struct entries *all, wf_date day)
{
    wf_date next = INT32_MAX;
    FOR_EACH (charge, charges, all) {
        if (charge->opens == day)
            standing_keep_charge(work, charge);
        next = charge->opens > day && charge->opens < next ? charge->opens : next;
    }
    FOR_EACH (payment, payments, all) {
        /* A join cannot be refused, so even a payment that is not used up makes room. */
        if (payment->paid_on == day && !standing_make_room(work))
            standing_sum_oldest(work, /* is_charge */ false);
        if (payment->paid_on == day)
            (void)standing_keep_payment(work, payment);
        next = payment->paid_on > day && payment->paid_on < next ? payment->paid_on : next;
    }
    return next;
}

/* The account is built anew in the order of its dates, so that whatever must go into the opening line has by then met
 * the other record's part of its year. Two payments with the same date and amount are duplicates only if they also
 * share an ID, or if whoever joins the records says so. */
static void take_account(struct standing_work *work, const struct standing *theirs)
{
    struct standing *after = work->after;
    struct twins twins = {0};
    struct entries all = {0};
    find_twins(work, theirs, /* needs_same_id */ true, &twins);
    if (work->event->join.same_payments)
        find_twins(work, theirs, /* needs_same_id */ false, &twins);
    list_payments(work, theirs, &twins, &all);
    list_charges(after, &all);
    list_charges(theirs, &all);
    memset(after->charges, 0, sizeof after->charges);
    memset(after->payments, 0, sizeof after->payments);
    after->charge_count = after->payment_count = 0;
    take_opening_line(work, theirs, &twins);
    for (wf_date day = INT32_MIN; day != INT32_MAX;)
        day = store_day(work, &all, day);
    standing_price_stored(work);
}

void standing_take_entries(struct standing_work *work, const struct standing *theirs)
{
    take_account(work, theirs);
    wf_removed_take(&work->after->removed_payments, &theirs->removed_payments);
    take_exceptions(work, theirs);
}

/* ---- events that an ended record forwards ---- */

/* Whether the event repeats the payment `one`, which must have the ID `id`. */
static bool repeats_payment(const struct standing_payment *one, const char *id,
                            const struct standing_event *event)
{
    if (event->kind != STANDING_ON_FEE)
        return false;
    const struct standing_payment sent = {.amount_minor = event->payment.amount_minor,
                                          .paid_on = event->dated_on,
                                          .kind = event->payment.kind};
    return strcmp(one->id, id) == 0 && standing_is_alike(one, &sent);
}

/* Points an exception that was sent to the ended `record` at the ID that its entry of hours has here. If the
 * entry has not come over yet, the exception awaits it, unless another entry has that ID. */
static enum standing_reason follow_hours(const struct standing *standing, const char *record,
                                         struct standing_exception *exception)
{
    const char *here = find_hours(standing, record, exception->entry);
    if (here != NULL)
        memcpy(exception->entry, here, sizeof exception->entry);
    else if (find_hours(standing, NULL, exception->entry))
        return STANDING_BECAUSE_ENTRY_UNCLEAR;
    else if (exception->entry[0] != '\0')
        exception->awaited = wf_former_id(record, exception->entry);
    return STANDING_BECAUSE_NONE;
}

/* The due date of the form that a withdrawal would remove, or 0. */
static wf_date form_due(const struct standing_designation *one)
{
    if (one == NULL)
        return 0;
    return one->term.renewal_on != 0   ? one->term.due
           : one->last.renewal_on != 0 ? one->last.due
                                       : 0;
}

void standing_note_joined_forms(struct standing_work *work)
{
    const struct standing_event *event = work->event;
    bool is_form = event->kind == STANDING_ON_SUBMITTED;
    bool takes_over = event->kind == STANDING_ON_JOINED && event->join.ended != NULL;
    FOR_EACH (one, designations, work->after) {
        /* A form concerns its own designation, and a join concerns all. No other event concerns
         * any. */
        if (is_form ? !IS_SAME_KIND(one, event) : !takes_over)
            continue;
        if (is_form && event->sent_to[0] == '\0')
            one->joined_form_due = 0;
        else if (form_due(one) > form_due(STANDING_LIKE(work->before, one)))
            one->joined_form_due = form_due(one);
    }
}

/* A form has no ID, so a joined record may withdraw one only if no other record sent it too. */
static bool may_be_others_form(const struct standing *standing, const struct standing_event *event)
{
    const struct standing_designation *one = STANDING_LIKE(standing, event);
    return form_due(one) != 0 && form_due(one) != one->joined_form_due;
}

/* Points the event at the payment's ID after a join. A merged payment also answers to its
 * duplicate's ID, and a retry finds a payment whose ID the join gave a numeric suffix. */
static void follow_payment(const struct standing *standing, const struct standing_event *event,
                           char id[static WF_ID_MAX + 1])
{
    const char *here = find_payment(standing, "", id);
    char numbered[WF_ID_MAX + 1];
    wf_id_numbered(id, 2, numbered);
    if (ANY(one, payments, standing,
            wf_former_is_set(one->former.ids[0]) && repeats_payment(one, numbered, event)))
        here = numbered;
    if (here != NULL && find_payment(standing, NULL, id) == NULL)
        memcpy(id, find_payment(standing, NULL, here), WF_ID_MAX + 1);
}

/* If the event enters a payment again that came with a join and was removed, gives it the ID and the former IDs
 * of the removed one, and returns true. It does not if a stored payment has that ID or answers to the event's. */
static bool reuse_removed_id(const struct standing *standing, struct standing_event *event)
{
    const struct wf_removed_entry *removed =
        wf_removed_joined(&standing->removed_payments, event->sent_to, event->payment.id);
    if (removed == NULL || find_payment(standing, NULL, removed->id) ||
        find_payment(standing, event->sent_to, event->payment.id) ||
        (event->sent_to[0] == '\0' && find_payment(standing, NULL, event->payment.id)))
        return false;
    memcpy(event->payment.id, removed->id, sizeof removed->id);
    event->payment.former = removed->former;
    return true;
}

enum standing_reason standing_follow_join(const struct standing *standing,
                                          struct standing_event *event)
{
    bool is_new_exception = event->kind == STANDING_ON_EXCEPTION,
         is_new_payment = event->kind == STANDING_ON_FEE;
    bool is_money = is_new_payment || event->kind == STANDING_ON_FEE_WITHDRAWN ||
                    event->kind == STANDING_ON_FEE_RETURNED ||
                    event->kind == STANDING_ON_FEE_REFUNDED;
    if (event->sent_to[0] != '\0' && event->kind == STANDING_ON_FORM_WITHDRAWN &&
        may_be_others_form(standing, event))
        return STANDING_BECAUSE_ENTRY_UNCLEAR;
    if (is_new_payment && reuse_removed_id(standing, event))
        return STANDING_BECAUSE_NONE;
    if (!is_money && !is_new_exception && event->kind != STANDING_ON_EXCEPTION_WITHDRAWN)
        return STANDING_BECAUSE_NONE;
    char *id = is_money ? (char *)standing_payment_named(event) : event->exception.id;
    if (event->sent_to[0] == '\0') {
        if (is_money)
            follow_payment(standing, event, id);
        return STANDING_BECAUSE_NONE;
    }
    find_f *find = is_money ? find_payment : find_exception;
    char sent_id[WF_ID_MAX + 1];
    memcpy(sent_id, id, sizeof sent_id);
    const char *local_id = find(standing, event->sent_to, sent_id);
    if (local_id != NULL) {
        memcpy(id, local_id, sizeof sent_id);
        return STANDING_BECAUSE_NONE;
    }
    /* The ended record had no such entry. An event that changes one must not hit an entry that
     * only shares its ID. A new entry gets a free ID below. */
    if (!is_new_payment && !is_new_exception)
        return find(standing, NULL, sent_id) ? STANDING_BECAUSE_ENTRY_UNCLEAR
                                             : STANDING_BECAUSE_NONE;
    /* The same ID, date, and amount mean the same payment on either record, as in a join. */
    if (ANY(one, payments, standing, repeats_payment(one, id, event)))
        return STANDING_BECAUSE_NONE;
    for (unsigned number = 2; find(standing, NULL, id); number++)
        wf_id_numbered(sent_id, number, id);
    wf_former_add(is_new_exception ? &event->exception.former : &event->payment.former,
                  wf_former_id(event->sent_to, sent_id));
    return is_new_exception ? follow_hours(standing, event->sent_to, &event->exception)
                            : STANDING_BECAUSE_NONE;
}
