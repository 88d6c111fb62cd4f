/* standing_history.h - when an endorsement came onto the registry and left it: what the board's
 * figures count. Pure. */
#ifndef STANDING_HISTORY_H
#define STANDING_HISTORY_H

#include "standing_core.h"

/* The numbers are stored: add at the end. */
#define STANDING_FIGURES(X)                                                                        \
    X(START, "start")                                                                              \
    X(ENDORSED, "endorsed")                                                                        \
    X(REINSTATED, "reinstated")                                                                    \
    X(MOVED_IN, "moved-in")                                                                        \
    X(LAPSED, "lapsed")                                                                            \
    X(LEFT, "left")                                                                                \
    X(END, "end")                                                                                  \
    X(RENEWED, "renewed")                                                                          \
    X(OPEN, "open") X(PAID, "paid") X(PAID_RETURN, "paid-return") X(LISTED, "listed")
enum standing_figure {
#define STANDING_X(symbol, name) STANDING_FIGURE_##symbol,
    STANDING_FIGURES(STANDING_X)
#undef STANDING_X
        STANDING_FIGURE_COUNT
};

/* One point in a designation's history: a status that it had, and since when. */
struct standing_point {
    int32_t status; /* enum standing_status */
    wf_date since;
    int32_t figure; /* where it counts, if it put the designation on the registry or took it off */
    wf_date on;     /* the day for which it counts */
    /* The date of endorsement, for a history that starts here; 0: it never counted. MOVED_IN: the
     * day on which the transfer was entered. */
    wf_date began;
    wf_date moved;       /* `on` before it was raised to keep the order; or 0 */
    wf_date imported_on; /* of the designation as it was then; 0: it was earned here */
};
struct standing_point standing_point_of(const struct standing_designation *one);

/* Fills `found` with the points of one designation that this step removes from the standing, so
 * that they can be indexed. Returns their count. */
size_t standing_points_passed(const struct standing_event *event, const struct standing *before,
                              const struct standing *after, int32_t index, wf_date today,
                              struct standing_point found[static 2]);

/* Adds the next point to a history, which needs room for two more, and returns the new count.  A correction takes
 * out what it undid. */
size_t standing_history_add(struct standing_point *history, size_t count,
                            struct standing_point point);

/* Merges the histories of two records of one person, who was on the registry whenever either was.
 * `joined` ends at the join, so a period that is still active there is left to `own`. `both` needs
 * room for all points. Returns their count. */
size_t standing_history_join(const struct standing_point *own, size_t own_count,
                             const struct standing_point *joined, size_t joined_count,
                             struct standing_point *both);

/* Reports each figure from START to END in which the history counts in a year. */
typedef void standing_counted_f(void *context, enum standing_figure figure,
                                const struct standing_point *point);
void standing_history_count(const struct standing_point *history, size_t count, int32_t year,
                            standing_counted_f *each, void *context);
/* The point that puts the designation on the registry on `day`, or NULL. Unlike in the other
 * figures, a lapse takes effect here on its first day, and not on the missed due date. */
const struct standing_point *standing_history_listed(const struct standing_point *history,
                                                     size_t count, wf_date day);

/* The due date of the designation's last renewal; 0 if that asked for no form, or there was none. */
wf_date standing_renewed_for(const struct standing *standing, int32_t index);
/* Like standing_renewed_for(), for a real renewal that this step pushed out of the standing. */
wf_date standing_renewal_passed(const struct standing *before, const struct standing *after,
                                int32_t index);

#endif
