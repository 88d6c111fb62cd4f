/* Converts the deadlines of formats 2 to 7, which stored the last extension, the days that were given, and what an Undo
 * would put back. Each becomes a list with the same dates, in which the same things can be undone. */
#include "standing_migrations.h"

#include "record_collection.h"

#include <glib.h>

struct old_deadline {
    wf_date extended_until;
    bool extended_late;
    wf_date on_time_until; /* if extended_late */
    int32_t given, late_given;
    struct {
        bool is_possible, extended_late;
        wf_date extended_until, on_time_until;
        int32_t given;
    } undo;
};

/* The deadline before the release of an import. */
struct before_import {
    wf_date due, until, extended_until;
    bool extended_late, could_undo;
    int32_t given;
};

#define COUNT_OF_releases release_count
struct old {
    struct old_deadline cycle, last, aside_last;
    int32_t release_count;
    struct before_import releases[STANDING_DESIGNATIONS_MAX];
};

#define DEADLINE(type, member, in_cycle, in_last, in_aside_last)                                   \
    RECORD(in_cycle, type, old, cycle.member), RECORD(in_last, type, old, last.member),            \
        RECORD(in_aside_last, type, old, aside_last.member)
static const struct record_member head[] = {
    DEADLINE(INT, extended_until, 16, 23, 74),
    DEADLINE(BOOL, extended_late, 17, 24, 75),
    DEADLINE(INT, given, 30, 31, 79),
    DEADLINE(BOOL, undo.is_possible, 48, 52, 80),
    DEADLINE(BOOL, undo.extended_late, 49, 53, 81),
    DEADLINE(INT, undo.extended_until, 50, 54, 82),
    DEADLINE(INT, undo.given, 51, 55, 83),
    DEADLINE(INT, on_time_until, 138, 139, 140),
    DEADLINE(INT, late_given, 197, 198, 199),
    DEADLINE(INT, undo.on_time_until, 200, 201, 202),
};
static const struct record_member release[] = {
    RECORD(100, INT, before_import, due),
    RECORD(101, INT, before_import, until),
    RECORD(102, INT, before_import, extended_until),
    RECORD(103, BOOL, before_import, extended_late),
    RECORD(104, BOOL, before_import, could_undo),
    RECORD(105, INT, before_import, given),
};
static const struct record_collection releases = RECORD_COLLECTION(
    "designation", old, release_count, releases, STANDING_DESIGNATIONS_MAX, release, NULL);

static void add(struct standing_cycle *cycle, struct standing_time time)
{
    standing_deadline_add(&cycle->deadline, cycle->due, time);
}

/* Adds the items of `is`, but for its days `given`.  No date may come to lie after that of `limit`. */
static void add_dates(const struct old *old, struct standing_cycle *cycle, struct old_deadline is,
                      struct standing_time limit)
{
    struct standing_time time = {
        .on_time_until =
            MIN(is.extended_late ? is.on_time_until : is.extended_until, limit.on_time_until),
        .held_until = MIN(is.extended_until, limit.held_until)};
    const struct before_import *gave =
        FIRST(one, releases, old,
              one->due == cycle->due && one->until == is.extended_until &&
                  one->extended_until < one->until);
    struct old_deadline was = is;
    if (is.undo.is_possible) {
        time.cause = STANDING_FOR_EXTENSION;
        was.extended_until = is.undo.extended_until;
        was.extended_late = is.undo.extended_late;
        was.on_time_until = is.undo.on_time_until != 0 ? is.undo.on_time_until : is.on_time_until;
        was.given = is.undo.given;
        was.undo.is_possible = false;
    } else if (gave != NULL) {
        time.cause = STANDING_FOR_RELEASE;
        was.extended_until = gave->extended_until;
        was.extended_late = gave->extended_late;
        was.given = gave->given;
        was.undo.is_possible = gave->could_undo;
    } else {
        time.late_days = is.late_given;
        add(cycle, time);
        return;
    }
    int32_t days = MIN(was.given, standing_later(0, time.on_time_until - cycle->due));
    was.late_given -= days;
    add_dates(old, cycle, was,
              (struct standing_time){.on_time_until = time.on_time_until - days,
                                     .held_until = time.held_until - days});
    add(cycle, (struct standing_time){.days = days});
    add(cycle, time);
}

static void convert(const struct old *old, const struct standing *standing,
                    const struct old_deadline *is, struct standing_cycle *cycle)
{
    const struct standing_before_return *back = &standing->before_return;
    int32_t of_leave = back->due == cycle->due && back->given <= is->given ? back->given : 0;
    add_dates(old, cycle, *is,
              (struct standing_time){.on_time_until = INT32_MAX, .held_until = INT32_MAX});
    add(cycle, (struct standing_time){.days = is->given - of_leave,
                                      .lost_until = standing->late[STANDING_END_RENEWAL].given_on});
    add(cycle, (struct standing_time){.cause = STANDING_FOR_LEAVE, .days = of_leave});
}

int standing_convert(const struct wf_fields *fields, struct standing *standing,
                     struct wf_error *error)
{
    struct old old = {0};
    if (record_read(RECORD_TABLE(head), wf_fields_find(fields, "head")->value, &old, error) != 0 ||
        ((old.cycle.extended_until != 0 || old.last.extended_until != 0) &&
         record_read_collections(&releases, 1, fields, &old, error) != 0))
        return -1;
    convert(&old, standing, &old.cycle, &standing->cycle);
    convert(&old, standing, &old.last, &standing->last);
    convert(&old, standing, &old.aside_last, &standing->aside.last);
    standing_convert_money(standing);
    return 0;
}
