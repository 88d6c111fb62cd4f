/* Records sanctions and their lifts. A sanction suspends each endorsement of the person that is active, on leave, or
 * emeritus. Several can be in force, and the standing stays SANCTIONED until the last is lifted. A lift makes nothing
 * active: the person must still be reinstated. Each entry of `sanctions` keeps what its own Undo needs. Its `spared`
 * has the bits of the designations that an earlier sanction accounts for, or is ALL_SPARED if another sanction was in
 * force when it came. */
#include "standing_migrations.h"

#include <string.h>

/* A sanction's `spared` if another one was in force when it came. */
enum { ALL_SPARED = UINT16_MAX };

#define CAN_BE_SANCTIONED (STANDING_BIT(ACTIVE) | STANDING_BIT(ON_LEAVE) | STANDING_BIT(EMERITUS))

/* Tells someone who is inactive already about a sanction, although no status changes. */
static void notify_inactive(struct standing_work *work, enum standing_template template,
                            wf_date day)
{
    if (work->after->cycle.due == 0)
        standing_notify(
            work, template,
            standing_with_status(work->after, STANDING_BIT(LAPSED) | STANDING_BIT(SANCTIONED)),
            day);
}

/* Whether a sanction dated `on` would be a repeat. A sanction is identified by its date. Only one that is lifted
 * already, and is not dated before today, can be entered again. */
static bool is_on_record(const struct standing_work *work, wf_date on)
{
    return ANY(one, sanctions, work->after,
               one->on == on && (one->lifted_on == 0 || on < work->today));
}

/* A full list loses its oldest lifted sanction.  False if all are in force. */
static bool make_room(struct standing *standing)
{
    struct standing_sanction *oldest = FIRST(one, sanctions, standing, one->lifted_on != 0);
    if (standing->sanction_count == STANDING_SANCTIONS_MAX && oldest != NULL)
        DROP(oldest, sanctions, standing);
    return standing->sanction_count < STANDING_SANCTIONS_MAX;
}

static bool is_any_in_force(const struct standing *standing)
{
    return ANY(one, sanctions, standing, one->lifted_on == 0);
}

static wf_date day_of(const struct standing_work *work)
{
    return work->event->dated_on != 0 ? work->event->dated_on : work->today;
}

struct wf_verdict standing_sanction(struct standing_work *work)
{
    struct standing *after = work->after;
    if (standing_is_future(work))
        return standing_refuse(STANDING_BECAUSE_DATE_IMPLAUSIBLE);
    standing_list_old_sanction(after);
    if (is_on_record(work, day_of(work)) || !make_room(after))
        return wf_ignored();
    after->sanctions[after->sanction_count++] = (struct standing_sanction){
        .on = day_of(work),
        .heard_on = work->today,
        .spared = after->phase == STANDING_SANCTIONED
                      ? ALL_SPARED
                      : (int32_t)standing_with_status(after, STANDING_BIT(SANCTIONED)),
        .found = {after->lifted_on, after->cycle.no_sanction_on, after->return_on},
        .dates_arrivals = true};
    wf_date since = standing_change_day(work);
    unsigned moved = standing_change_all(work, CAN_BE_SANCTIONED, STANDING_IS_SANCTIONED, since);
    standing_rest_in(work, STANDING_SANCTIONED);
    standing_notify(work, STANDING_MAIL_INACTIVE, moved, since);
    if (moved == 0)
        notify_inactive(work, STANDING_MAIL_SANCTION, since);
    return wf_applied();
}

/* The first day on which a designation counts as sanctioned: by the sanctions in force, or else by
 * those that were lifted last. */
static wf_date first_day_under(const struct standing_work *work,
                               const struct standing_designation *one)
{
    wf_date lifted_on = work->after->phase == STANDING_SANCTIONED ? 0 : work->after->lifted_on;
    wf_date first = 0;
    FOR_EACH (sanction, sanctions, work->after) {
        if (sanction->lifted_on == lifted_on)
            first = (wf_date)wf_earlier(first, sanction->on);
    }
    return standing_later((wf_date)wf_earlier(first, work->today), one->since);
}

void standing_arrive_sanctioned(struct standing_work *work, struct standing_designation *one)
{
    bool is_dated = work->event->kind == STANDING_ON_IMPORTED ||
                    ANY(sanction, sanctions, work->after, sanction->dates_arrivals);
    standing_stop(work, one, STANDING_IS_SANCTIONED,
                  is_dated ? first_day_under(work, one) : one->since);
}

void standing_keep_under_sanction(struct standing_work *work, struct standing_designation *one)
{
    if (standing_is_barred(work->after) && (CAN_BE_SANCTIONED >> one->status & 1) != 0)
        standing_stop(work, one, STANDING_IS_SANCTIONED, first_day_under(work, one));
}

void standing_notify_sanctioned(struct standing_work *work, const struct standing_designation *one)
{
    uint16_t its_bit = (uint16_t)standing_bit(work->after, one);
    if (work->effects->mail_count != 0)
        work->effects->mails[0].designations |= its_bit;
    else
        standing_notify(work, STANDING_MAIL_INACTIVE, its_bit, first_day_under(work, one));
}

struct standing_sanction *standing_sanction_instead(struct standing_work *work,
                                                    struct standing_designation *one,
                                                    wf_date sanctioned_on)
{
    struct standing *standing = work->after;
    int32_t its_bit = 1 << (one - standing->designations);
    int32_t index = standing->sanction_count - 1;
    while (index >= 0 && (standing->sanctions[index].spared & its_bit) != 0)
        index--;
    if (sanctioned_on == 0 || index < 0)
        return NULL;
    if (one->status == STANDING_IS_SANCTIONED)
        standing->sanctions[index].spared |= its_bit;
    if (one->status == STANDING_IS_ON_LEAVE || one->status == STANDING_IS_EMERITUS)
        standing_stop(work, one, STANDING_IS_SANCTIONED, sanctioned_on);
    return &standing->sanctions[index];
}

/* Called when the last sanction in force is lifted. */
static void end_sanctions(struct standing_work *work, wf_date on)
{
    bool has_sanctioned_designation = standing_with_status(work->after, STANDING_BIT(SANCTIONED));
    standing_rest_in(work,
                     has_sanctioned_designation ? STANDING_LIFTED : standing_resting(work->after));
    work->after->lifted_on = on;
    work->after->cycle.no_sanction_on = 0; /* a statement from before this sanction is void */
    notify_inactive(work, STANDING_MAIL_LIFTED, on);
}

/* A sanction that the last reported lift ended; zeros if none is lifted. */
static struct standing_sanction last_lift(const struct standing *standing)
{
    struct standing_sanction last = {0};
    FOR_EACH (one, sanctions, standing) {
        if (one->lift > last.lift || (one->lift == last.lift && one->lifted_on > last.lifted_on))
            last = *one;
    }
    return last;
}

static bool is_lifted_with(const struct standing_sanction *one,
                           const struct standing_sanction *other)
{
    return one->lifted_on != 0 && one->lifted_on == other->lifted_on && one->lift == other->lift;
}

int32_t standing_last_lifted(const struct standing *standing)
{
    struct standing_sanction last = last_lift(standing);
    for (int32_t i = standing->sanction_count; i-- > 0;) {
        if (is_lifted_with(&standing->sanctions[i], &last))
            return i;
        if (standing->sanctions[i].spared != ALL_SPARED) /* none was in force when it came */
            break;
    }
    return -1;
}

/* A lift ends the sanctions dated on or before it.  A later one stays in force. */
struct wf_verdict standing_lift(struct standing_work *work)
{
    struct standing *after = work->after;
    wf_date on = day_of(work);
    bool has_lifted = false, is_repeat = false;
    if (standing_is_future(work))
        return standing_refuse(STANDING_BECAUSE_DATE_IMPLAUSIBLE);
    standing_list_old_sanction(after);
    int32_t number = last_lift(after).lift + 1;
    FOR_EACH (one, sanctions, after) {
        is_repeat |= one->lifted_on == on;
        if (one->lifted_on != 0 || one->on > on)
            continue;
        one->lifted_on = on;
        one->lift = number;
        has_lifted = true;
    }
    if (!is_any_in_force(after))
        end_sanctions(work, standing_change_day(work));
    else if (!has_lifted)
        return is_repeat ? wf_ignored() : standing_refuse(STANDING_BECAUSE_LIFT_TOO_EARLY);
    return wf_applied();
}

struct wf_verdict standing_undo_lift(struct standing_work *work)
{
    struct standing *after = work->after;
    standing_list_old_sanction(after);
    struct standing_sanction last = last_lift(after);
    if (last.lifted_on == 0)
        return standing_refuse(STANDING_BECAUSE_CHANGE_UNKNOWN);
    if (standing_last_lifted(after) < 0)
        return standing_refuse(STANDING_BECAUSE_SANCTIONED_SINCE);
    if (standing_with_status(after, CAN_BE_SANCTIONED))
        return standing_refuse(STANDING_BECAUSE_ENDORSED_SINCE);
    FOR_EACH (one, sanctions, after) {
        if (is_lifted_with(one, &last))
            one->lifted_on = one->lift = 0;
    }
    if (after->phase == STANDING_SANCTIONED)
        return wf_applied(); /* another one stayed in force, so no one was told of the lift */
    standing_rest_in(work, STANDING_SANCTIONED);
    after->lifted_on = last.found.lifted_on;
    after->cycle.no_sanction_on = 0;
    notify_inactive(work, STANDING_MAIL_UNLIFTED, last.lifted_on);
    return wf_applied();
}

struct standing_sanction standing_take_last_sanction(struct standing *standing)
{
    struct standing_sanction last = {0};
    standing_list_old_sanction(standing);
    if (standing->sanction_count != 0) {
        last = standing->sanctions[standing->sanction_count - 1];
        memset(&standing->sanctions[--standing->sanction_count], 0, sizeof last);
    }
    return last;
}

void standing_notify_unsanctioned(struct standing_work *work, wf_date on)
{
    if (work->after->cycle.due == 0 && work->effects->mail_count != 0)
        standing_notify(
            work, STANDING_MAIL_UNSANCTIONED,
            standing_with_status(work->after, STANDING_BIT(ON_LEAVE) | STANDING_BIT(EMERITUS)), on);
    if (work->effects->mail_count == 0)
        notify_inactive(work, STANDING_MAIL_UNSANCTIONED, on);
    if (work->effects->mail_count == 0)
        standing_mail_add(work, STANDING_MAIL_CLEARED)->due = on;
}

void standing_undo_further_sanction(struct standing_work *work,
                                    const struct standing_sanction *last)
{
    standing_notify_unsanctioned(work, last->on);
    if (work->after->phase != STANDING_SANCTIONED || is_any_in_force(work->after))
        return;
    wf_date lifted_on = 0;
    FOR_EACH (one, sanctions, work->after)
        lifted_on = standing_later(lifted_on, one->lifted_on);
    end_sanctions(work, lifted_on);
}
