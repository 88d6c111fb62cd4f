/* How far the deadline of one renewal has moved from its due date. Pure. Any file may read the members, but only these
 * functions change them. A zeroed deadline has not moved. See docs/deadlines.md, "More time", and docs/delays.md.
 *
 * Time is given as a date (`extended_until`), or as days on top of the dates (`given`). What always holds:
 *   - Only an extension is late: `extended_late` implies `extended_until`, and the same holds within `undo`.
 *   - Only an extension can be undone: `undo.is_possible` implies `extended_until`. */
#ifndef STANDING_DEADLINE_H
#define STANDING_DEADLINE_H

#include "wf_days.h"

#include <stdbool.h>
#include <stdint.h>

struct standing_deadline {
    wf_date extended_until; /* last day of an extension; 0: none */
    bool extended_late;     /* extended after the due date, so the late fee stays */
    wf_date on_time_until;  /* if extended_late: the last day that was on time; 0: the due date */
    int32_t given;          /* days added for delayed letters and outages */
    int32_t late_given;     /* days added to the late period only */
    struct {                /* what the last extension replaced */
        bool is_possible, extended_late;
        wf_date extended_until;
        int32_t given;
        wf_date on_time_until; /* 0: the deadline's own stays */
        wf_time watched_at;    /* the last check for an outage; 0: none is made */
    } undo;
};

/* The extension that the release of an import gave. */
struct standing_released {
    wf_date due, until;     /* the cycle, and its new last day; 0: an Undo takes none back */
    wf_date extended_until; /* these four: the deadline before the release */
    bool extended_late, could_undo;
    int32_t given;
};

/* The last day on time, with any extension, but without the days added for delays and outages. */
wf_date standing_chosen_due(const struct standing_deadline *deadline, wf_date due);
/* The due date or the end of its extension, plus the days added for delays and outages. */
wf_date standing_moved_due(const struct standing_deadline *deadline, wf_date due);
/* The last day that would be on time if the extension were undone. */
wf_date standing_on_time_if_undone(const struct standing_deadline *deadline, wf_date due);

/* ---- extensions by staff ---- */
/* `on_time_until` is the last day on time so far. It stays if the extension is late. */
void standing_deadline_extend(struct standing_deadline *deadline, wf_date until, bool is_late,
                              wf_date on_time_until, wf_time now);
/* Needs `undo.is_possible`. */
void standing_deadline_undo_extension(struct standing_deadline *deadline);
/* The person is owed time through `until`, which their extension covers. Its Undo will leave them that time. */
void standing_deadline_promise(struct standing_deadline *deadline, wf_date due, wf_date until,
                               bool is_late);

/* ---- a new last day, which no Undo of an extension takes back ---- */
/* The renewal is on time through `until`. */
void standing_deadline_restart(struct standing_deadline *deadline, wf_date until);
/* The late period runs through `until`. The last day on time stays, and so does a late fee. */
void standing_deadline_restart_late(struct standing_deadline *deadline, wf_date until,
                                    wf_date on_time_until);
/* After a wait for the office has restarted the deadline, it ends on `until`, and is late if the renewal was. */
void standing_deadline_end_wait(struct standing_deadline *deadline, wf_date until, bool is_late);
/* Takes over another standing's extension. Days that were given here come on top of it. */
void standing_deadline_adopt(struct standing_deadline *deadline, wf_date until);
void standing_deadline_undo_release(struct standing_deadline *deadline,
                                    const struct standing_released *gave);

/* ---- lost days ---- */
/* Every date moves by the days that a delayed letter, an outage, or a leave took. */
void standing_deadline_give_days(struct standing_deadline *deadline, int32_t days);
/* This leaves `given` negative if a new last day has since moved those days to the late period. */
void standing_deadline_take_days_back(struct standing_deadline *deadline, int32_t days);
/* An outage would have given `days` more without the extension. They go to the late period, and to the Undo. */
void standing_deadline_make_up_days(struct standing_deadline *deadline, int32_t days);
/* An Undo of the extension will leave the renewal on time through `until`, at least. */
void standing_deadline_promise_after_outage(struct standing_deadline *deadline, wf_date due,
                                            wf_date until);
/* Restarts the late period after an outage. An extension can still be undone, and then leaves it through `promised`. */
void standing_deadline_restart_after_outage(struct standing_deadline *deadline, wf_date due,
                                            wf_date until, wf_date on_time_until, wf_date promised);
/* An outage gave `days` to people without an extension, so the late period gets them too. If they are now on time
 * through `on_time_until` (0: they are late), so is this person, even after an Undo. */
void standing_deadline_match_outage(struct standing_deadline *deadline, wf_date due, int32_t days,
                                    wf_date on_time_until);
/* Outages up to `now` are accounted for, if they are watched for at all. */
void standing_deadline_note_outage_check(struct standing_deadline *deadline, wf_time now);

/* ---- two records of one person ---- */
/* Keeps the later extension, and the larger number of given days. */
void standing_deadline_merge(struct standing_deadline *sum, const struct standing_deadline *one);
/* Gives `sum` the later of each date of the `count` deadlines of one due date. One record's days for delays are never
 * added to the other record's extension. */
void standing_deadline_keep_later_days(struct standing_deadline *sum, wf_date due,
                                       const struct standing_deadline *const all[], int count);

#endif
