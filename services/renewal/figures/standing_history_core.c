/* Builds and counts the history of one endorsement, for the board's figures. A history is an array of points, and a
 * point is a status with the day from which it held. standing_points_passed() finds the points that a step overwrites,
 * so that they can be indexed. standing_history_add() replays them one by one, and drops those that an Undo or a
 * correction took back. standing_history_count() reports one year. Only changes between active and not active count, so
 * another way of leaving needs no code here. */
#include "standing_history.h"

#include <string.h>

static struct standing_point arrival(wf_date since, wf_date on, wf_date began)
{
    return (struct standing_point){
        STANDING_IS_ACTIVE, since, STANDING_FIGURE_MOVED_IN, on, began, 0, 0};
}

static bool is_active(const struct standing_point *point)
{
    return point->status == STANDING_IS_ACTIVE;
}

struct standing_point standing_point_of(const struct standing_designation *one)
{
    struct standing_point point = {.status = (int32_t)one->status,
                                   .since = one->since,
                                   .figure = STANDING_FIGURE_LEFT,
                                   .on = one->since,
                                   .began = one->endorsed_on,
                                   .imported_on = one->imported_on};
    if (is_active(&point)) {
        point.figure = one->since > one->endorsed_on || one->began_earlier
                           ? STANDING_FIGURE_REINSTATED
                           : STANDING_FIGURE_ENDORSED;
        return point;
    }
    if (standing_was_sent_back(one)) {
        point.figure = STANDING_FIGURE_MOVED_IN; /* with this status, it takes that arrival back */
    } else if (one->status == STANDING_IS_LAPSED && one->term.due != 0 &&
               one->term.due < one->since) {
        point.figure = STANDING_FIGURE_LAPSED;
        point.on = one->term.due;
    } else if (one->since == one->imported_on) {
        point.began = 0; /* imported as inactive, since an unknown date */
    }
    return point;
}

/* A leave or a retirement was undone while a later status stays. Yields the last active point,
 * followed by the other of those two changes if that still stands. */
static size_t points_after_undo(const struct standing_designation *is,
                                struct standing_point found[static 2])
{
    struct standing_designation then = *is;
    then.status = STANDING_IS_ACTIVE;
    then.since = is->active_since;
    found[0] = standing_point_of(&then);
    then.status = is->leave_on != 0 ? STANDING_IS_ON_LEAVE : STANDING_IS_EMERITUS;
    then.since = is->leave_on != 0 ? is->leave_on : is->retired_on;
    found[1] = standing_point_of(&then);
    return then.since != 0 ? 2 : 1;
}

/* Whether the event says since when the endorsement has been active without a break. */
static bool names_start(const struct standing_event *event)
{
    return (event->kind == STANDING_ON_GRANTED && event->grant.active_since != 0) ||
           (event->kind == STANDING_ON_IMPORTED && event->import.reinstated_on != 0);
}

size_t standing_points_passed(const struct standing_event *event, const struct standing *before,
                              const struct standing *after, int32_t index, wf_date today,
                              struct standing_point found[static 2])
{
    const struct standing_designation *was = &before->designations[index],
                                      *is = &after->designations[index];
    size_t count = 0;
    /* The join left this slot empty, and its history goes on in the other record. */
    if (event->kind == STANDING_ON_ERASED && after->joined_to[0] != '\0' &&
        was->status == STANDING_IS_NOTHING)
        return 0;
    if (event->kind == STANDING_ON_CHANGE_WITHDRAWN && is->status != STANDING_IS_ACTIVE &&
        is->active_since != 0 &&
        ((was->leave_on != 0 && is->leave_on == 0) ||
         (was->retired_on != 0 && is->retired_on == 0) || (was->lapsed_since != 0 && is->overdue)))
        return points_after_undo(is, found);
    /* The association's own approval is taken back, so it has had only what the transfer brought. */
    if (event->kind == STANDING_ON_GRANT_WITHDRAWN && was->moved.found == STANDING_IS_ACTIVE &&
        is->moved.found == STANDING_IS_NOTHING && is->status == STANDING_IS_ACTIVE) {
        found[0] = (struct standing_point){.status = STANDING_IS_NOTHING};
        found[1] = arrival(is->since, is->moved.on, is->moved.on);
        return 2;
    }
    /* An earlier endorsement that a transfer brings does not make the one here a reinstatement. */
    if (index < before->designation_count &&
        (was->status != is->status || was->since != is->since ||
         (names_start(event) && was->endorsed_on != is->endorsed_on)))
        found[count++] = standing_point_of(was);
    /* An Undo restored the association's own inactive designation. Cancel the arrival
     * explicitly. */
    if (standing_goes_back(event, was, today) && was->moved.found > STANDING_IS_ACTIVE)
        found[count++] = (struct standing_point){.status = STANDING_IS_ARCHIVED,
                                                 .since = today,
                                                 .figure = STANDING_FIGURE_MOVED_IN,
                                                 .on = today};
    /* A transfer brings its original dates, so only this step knows when it arrived.  Both associations count it on one day. */
    if (standing_is_transfer_in(event) && was->status != STANDING_IS_ACTIVE &&
        is->status == STANDING_IS_ACTIVE &&
        (!standing_undoes_move(event, was, today) || is->since != was->active_since))
        found[count++] =
            arrival(is->since, event->grant.moved_on != 0 ? event->grant.moved_on : today, today);
    return count;
}

/* The day from which a transfer can be undone. Older points lack `began`. */
static wf_date entered_on(const struct standing_point *point)
{
    return point->began > point->on ? point->began : point->on;
}

/* Appends a point, and returns the new count. A point dated before the last one is raised to that date, and
 * keeps its own in `moved`. */
static size_t push(struct standing_point *history, size_t count, struct standing_point point)
{
    if (count > 0 && point.on < history[count - 1].on) {
        point.moved = point.on;
        point.on = history[count - 1].on;
    }
    history[count] = point;
    return count + 1;
}

size_t standing_history_add(struct standing_point *history, size_t count,
                            struct standing_point point)
{
    if (point.status == STANDING_IS_NOTHING)
        return 0;
    /* This is the Undo of a transfer. Cut the history back to before that arrival. If there is
     * no recent arrival, the point counts as leaving. */
    if (point.figure == STANDING_FIGURE_MOVED_IN && !is_active(&point)) {
        for (size_t i = count; i-- > 0;) {
            if (history[i].figure == STANDING_FIGURE_MOVED_IN &&
                point.on - entered_on(&history[i]) <= STANDING_UNDO_DAYS)
                return i;
        }
        point.figure = STANDING_FIGURE_LEFT;
    }
    /* A transfer that comes back soon was a mistake.  After longer, the person was really away. */
    if (point.figure == STANDING_FIGURE_MOVED_IN && count > 0 &&
        entered_on(&point) - history[count - 1].on > STANDING_UNDO_DAYS)
        return push(history, count, point);
    /* A point that is in the history already was restored by an Undo, so drop all after it. */
    for (size_t i = count; i-- > 0;) {
        if (history[i].status == point.status && history[i].since == point.since)
            return i + 1;
    }
    /* An arrival by transfer stays a transfer when its start date is corrected. */
    if (count > 0 && history[count - 1].figure == STANDING_FIGURE_MOVED_IN && is_active(&point)) {
        history[count - 1].since = point.since;
        return count;
    }
    /* Nothing that has ended can lapse or go on leave, so the ending was undone. */
    if (count > 0 && history[count - 1].status == STANDING_IS_ARCHIVED && !is_active(&point) &&
        point.status != STANDING_IS_ERASED)
        count--;
    /* Drop the points that began after this one. An inactive point never drops an active one. */
    while (count > 0 && history[count - 1].since > point.since &&
           (is_active(&point) || !is_active(&history[count - 1])))
        count--;
    if (count > 0 && history[count - 1].status == point.status)
        count--; /* its date was corrected */
    /* A history that would begin inactive gets the endorsement as its first point. */
    if (count == 0 && !is_active(&point) && point.began != 0)
        history[count++] = (struct standing_point){
            STANDING_IS_ACTIVE, point.began, STANDING_FIGURE_ENDORSED, point.began, 0, 0,
            point.imported_on};
    return push(history, count, point);
}

size_t standing_history_join(const struct standing_point *own, size_t own_count,
                             const struct standing_point *joined, size_t joined_count,
                             struct standing_point *both)
{
    const struct standing_point *const histories[] = {own, joined};
    size_t count = 0, cursor[] = {0, 0};
    bool is_active_in[] = {false, false};
    size_t whole_count = joined_count;
    while (joined_count > 0 && is_active(&joined[joined_count - 1]))
        joined_count--;
    /* If this record began with a transfer, the other record supplies the active time before it. */
    if (own_count > 0 && own->figure == STANDING_FIGURE_MOVED_IN && joined_count < whole_count &&
        joined[joined_count].on <= own->on) {
        memcpy(both, joined, (joined_count + 1) * sizeof *both);
        memcpy(both + joined_count + 1, own + 1, (own_count - 1) * sizeof *both);
        return joined_count + own_count;
    }
    while (cursor[0] < own_count || cursor[1] < joined_count) {
        /* Merge by date: `side` is 0 for `own` and 1 for `joined`. On one day, an arrival comes
         * first, so that it makes no break. A point is kept only while the other record is not
         * active. */
        bool side = cursor[0] == own_count ||
                    (cursor[1] < joined_count && (joined[cursor[1]].on != own[cursor[0]].on
                                                      ? joined[cursor[1]].on < own[cursor[0]].on
                                                      : !is_active(&own[cursor[0]])));
        const struct standing_point *point = &histories[side][cursor[side]++];
        is_active_in[side] = is_active(point);
        if (!is_active_in[!side])
            both[count++] = *point;
    }
    return count;
}

/* The figure in which a point counts. A leave that lapses within its year counts as a lapse. A
 * lapse in a later year leaves the earlier year as it was reported. */
static enum standing_figure figure_of(const struct standing_point *history, size_t count,
                                      size_t index, wf_date next_year)
{
    for (size_t i = index; i < count && !is_active(&history[i]); i++) {
        if (history[i].status == STANDING_IS_LAPSED && history[i].since <= next_year)
            return STANDING_FIGURE_LAPSED;
    }
    return (enum standing_figure)history[index].figure;
}

/* Returns the point to count at `*index`. If a short leave spans a due date and that renewal is
 * then missed, skips the leave and the return, so that only the lapse counts, in its own year. */
static struct standing_point counted_at(const struct standing_point *history, size_t count,
                                        size_t *index)
{
    const struct standing_point *point = &history[*index];
    if (*index == 0 || *index + 2 >= count || point->status != STANDING_IS_ON_LEAVE ||
        !is_active(&point[1]) || point[2].figure != STANDING_FIGURE_LAPSED || point[2].moved == 0)
        return *point;
    struct standing_point lapse = point[2];
    lapse.on = lapse.moved > point[-1].on ? lapse.moved : point[-1].on;
    *index += 2;
    return lapse;
}

void standing_history_count(const struct standing_point *history, size_t count, int32_t year,
                            standing_counted_f *each, void *context)
{
    wf_date first = wf_date_from_civil((struct wf_civil){year, 1, 1}),
            next = wf_date_from_civil((struct wf_civil){year + 1, 1, 1});
    struct standing_point last = {0};
    /* The first loop finds the status with which the year began, and the second counts the
     * year's changes. */
    size_t index = 0;
    for (size_t i = 0; i < count; index = ++i) {
        struct standing_point point = counted_at(history, count, &i);
        if (point.on >= first)
            break;
        last = point;
    }
    if (is_active(&last))
        each(context, STANDING_FIGURE_START, &last);
    for (size_t i = index; i < count; i++) {
        struct standing_point point = counted_at(history, count, &i);
        if (point.on >= next)
            break;
        if (is_active(&point) != is_active(&last))
            each(context, figure_of(history, count, i, next), &point);
        last = point;
    }
    if (is_active(&last))
        each(context, STANDING_FIGURE_END, &last);
}

const struct standing_point *standing_history_listed(const struct standing_point *history,
                                                     size_t count, wf_date day)
{
    for (size_t i = count; i-- > 0;) {
        const struct standing_point *point = &history[i];
        if ((point->figure == STANDING_FIGURE_LAPSED ? point->since : point->on) <= day)
            return is_active(point) ? point : NULL;
    }
    return NULL;
}

/* The last renewed term. After a transfer it still counts here, unless that was an Undo. */
static const struct standing_term *last_term(const struct standing_designation *one)
{
    return standing_has_moved(one) && !standing_was_sent_back(one) ? &one->left_last : &one->last;
}

/* A first due date that asks only for membership passes by itself, and is no renewal. */
wf_date standing_renewed_for(const struct standing *standing, int32_t index)
{
    const struct standing_term *last = last_term(&standing->designations[index]);
    return last->renewal_on != 0 || standing_waiver(standing, last->due, "submission") != NULL
               ? last->due
               : 0;
}

/* A correction moves the due date back and cancels its renewal, so that renewal is not kept. */
wf_date standing_renewal_passed(const struct standing *before, const struct standing *after,
                                int32_t index)
{
    const struct standing_designation *is = &after->designations[index];
    wf_date due = standing_renewed_for(before, index);
    bool went_on = is->term.due > due || (is->term.due == 0 && is->status != STANDING_IS_NOTHING);
    return last_term(is)->due != due && went_on ? due : 0;
}
