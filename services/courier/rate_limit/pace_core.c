/* The arithmetic of the sending limits, without any I/O.  A ring logs the time and rank of each letter that counts, and
 * three rolling windows over it give the use in the last second, minute, and day.  A rank is a letter's urgency, and
 * may use only its share of each limit.  Refusals by the relay pause sending, and one that names a limit of rate or
 * connections lowers ours for a while (`learned`). */
#include "pace_core.h"

#include <limits.h>
#include <string.h>

enum { REFUSALS_BEFORE_PAUSE = 3, LEARNED_MIN = 10 };
#define LEARNED_FOR (15 * WF_MINUTE)

static const wf_time lengths[PACE_SPANS] = {WF_SECOND, WF_MINUTE, WF_DAY};

/* In percent of a limit.  A rank stops when it has used `own`, or when all ranks together have used `all`.  So urgent
 * letters find room, and both kinds of links together stay below the point where bulk stops. */
static const struct {
    unsigned own, all;
} shares[PACE_RANKS] = {[PACE_STAFF] = {20, 100},
                        [PACE_PUBLIC] = {50, 95},
                        [PACE_CASE] = {90, 90},
                        [PACE_BULK] = {80, 80}};

static const struct row {
    const char *template_name;
    enum pace_rank rank;
    wf_time longest_wait;
} rows[] = {
#define PACE_RANK(template_name, rank, longest_wait) {template_name, PACE_##rank, longest_wait},
#include "pace_ranks.def"
#undef PACE_RANK
    {NULL, PACE_CASE, 0}};

static const struct row *row_of(const char *template_name)
{
    const struct row *row = rows;
    while (row->template_name && strcmp(row->template_name, template_name) != 0)
        row++;
    return row;
}

enum pace_rank pace_rank_of(const char *template_name)
{
    return row_of(template_name)->rank;
}

wf_time pace_longest_wait(const char *template_name)
{
    return row_of(template_name)->longest_wait;
}

/* ---- the windows ---- */

static unsigned sum(const unsigned counts[static PACE_RANKS])
{
    return counts[PACE_STAFF] + counts[PACE_PUBLIC] + counts[PACE_CASE] + counts[PACE_BULK];
}

static struct pace_use *use_at(const struct pace *pace, size_t index)
{
    return &pace->log[index % pace->log_size];
}

static wf_time oldest_ends(const struct pace *pace, enum pace_span span)
{
    size_t first = pace->first[span];
    return first < pace->end ? use_at(pace, first)->at + lengths[span] : WF_NEVER;
}

static void forget_oldest(struct pace *pace, enum pace_span span)
{
    pace->used[span][use_at(pace, pace->first[span]++)->rank]--;
}

/* Shifts the recorded times back with the clock.  Left in the future, they would block letters. */
static void go_back(struct pace *pace, wf_time by)
{
    for (size_t index = pace->first[PACE_DAY]; index < pace->end; index++)
        use_at(pace, index)->at -= by;
    pace->refused_at -= by;
    pace->paused_until -= by;
    pace->learned.until -= by;
}

void pace_advance(struct pace *pace, wf_time now)
{
    if (now < pace->now)
        go_back(pace, pace->now - now);
    pace->now = now;
    if (now >= pace->learned.until)
        pace->learned = (struct pace_learned){0};
    for (enum pace_span span = 0; span < PACE_SPANS; span++) {
        while (oldest_ends(pace, span) <= now)
            forget_oldest(pace, span);
    }
}

void pace_count(struct pace *pace, enum pace_rank rank)
{
    for (enum pace_span span = 0; span < PACE_SPANS; span++) {
        if (pace->end - pace->first[span] == pace->log_size)
            forget_oldest(pace, span);
        pace->used[span][rank]++;
    }
    *use_at(pace, pace->end++) = (struct pace_use){pace->now, rank};
}

/* ---- the decision ---- */

/* Of two limits, where 0 means none. */
static unsigned stricter(unsigned one, unsigned other)
{
    return one && (!other || one < other) ? one : other;
}

static unsigned limit_of(const struct pace *pace, enum pace_span span)
{
    return stricter(pace->limits[span], span == PACE_MINUTE ? pace->learned.per_minute : 0);
}

/* Returns how many more letters fit in `percent` of `limit`.  A share is at least one letter, and a limit of 0 is no
 * limit. */
static unsigned left_of(unsigned limit, unsigned percent, unsigned used)
{
    unsigned share = limit * percent < 100 ? 1 : limit * percent / 100;
    if (!limit)
        return UINT_MAX;
    return used < share ? share - used : 0;
}

static unsigned room_in(const struct pace *pace, enum pace_span span, enum pace_rank rank)
{
    unsigned limit = limit_of(pace, span);
    unsigned own = left_of(limit, shares[rank].own, pace->used[span][rank] + pace->under_way[rank]);
    unsigned all = left_of(limit, shares[rank].all, sum(pace->used[span]) + sum(pace->under_way));
    return own < all ? own : all;
}

static unsigned at_once(const struct pace *pace)
{
    return stricter(pace->connections - pace->closed, pace->learned.connections);
}

bool pace_is_limited(const struct pace *pace)
{
    return pace->limits[PACE_MINUTE] || pace->limits[PACE_DAY] || pace->learned.until;
}

bool pace_allows(const struct pace *pace, enum pace_rank rank)
{
    return pace->now >= pace->paused_until && sum(pace->under_way) < at_once(pace) &&
           room_in(pace, PACE_SECOND, rank) && room_in(pace, PACE_MINUTE, rank) &&
           room_in(pace, PACE_DAY, rank);
}

bool pace_delays(const struct pace *pace, enum pace_rank rank, unsigned ahead)
{
    return pace->paused_until > pace->now + WF_MINUTE || ahead >= room_in(pace, PACE_DAY, rank) ||
           ahead >= room_in(pace, PACE_MINUTE, rank);
}

wf_time pace_next_change(const struct pace *pace)
{
    wf_time next = WF_NEVER;
    if (pace->now < pace->paused_until)
        return pace->paused_until;
    for (enum pace_span span = 0; span < PACE_SPANS; span++) {
        if (limit_of(pace, span) && oldest_ends(pace, span) < next)
            next = oldest_ends(pace, span);
    }
    return next;
}

wf_time pace_estimate(struct pace *copy, unsigned waiting[static PACE_RANKS], enum pace_rank rank)
{
    wf_time begun = copy->now;
    /* Assume that the relay's limit lasts, since it would refuse us again once we forget it. */
    copy->limits[PACE_MINUTE] = limit_of(copy, PACE_MINUTE);
    for (enum pace_rank each = 0; each < PACE_RANKS; each++) {
        for (; copy->under_way[each]; copy->under_way[each]--)
            pace_count(copy, each);
    }
    for (;;) {
        for (enum pace_rank each = 0; each < PACE_RANKS; each++) {
            for (; waiting[each] && pace_allows(copy, each); waiting[each]--)
                pace_count(copy, each);
        }
        if (!waiting[rank])
            return copy->now - begun;
        pace_advance(copy, pace_next_change(copy));
    }
}

/* ---- the relay's answers ---- */

void pace_accepted(struct pace *pace)
{
    if (pace->refusal != PACE_OTHER && pace->now < pace->paused_until)
        return; /* the letter was in flight when the limit was reached */
    pace->refusals = 0;
    pace->paused_until = 0;
    if (pace->closed)
        pace->closed--;
}

/* Returns the length of the pause, which doubles with each refusal in a row, up to PACE_PAUSE_MAX. */
static wf_time pause_after(enum pace_refusal refusal, unsigned in_a_row)
{
    static const wf_time first[] = {[PACE_OTHER] = PACE_PAUSE_MAX,
                                    [PACE_TOO_MANY_AT_ONCE] = 2 * WF_SECOND,
                                    [PACE_TOO_FAST] = 15 * WF_SECOND,
                                    [PACE_DAY_IS_FULL] = PACE_PAUSE_MAX};
    wf_time pause = first[refusal];
    if (refusal == PACE_OTHER && in_a_row < REFUSALS_BEFORE_PAUSE)
        return 0; /* the refusal may be about one letter */
    for (unsigned i = 1; i < in_a_row && pause < PACE_PAUSE_MAX; i++)
        pause *= 2;
    return pause < PACE_PAUSE_MAX ? pause : PACE_PAUSE_MAX;
}

void pace_refused(struct pace *pace, enum pace_refusal refusal)
{
    unsigned last_minute = sum(pace->used[PACE_MINUTE]);
    if (refusal != PACE_OTHER)
        pace->learned.until = pace->now + LEARNED_FOR;
    if (pace->now < pace->paused_until)
        return;
    if (refusal == PACE_TOO_MANY_AT_ONCE && at_once(pace) > 1)
        pace->learned.connections = at_once(pace) - 1;
    if (refusal == PACE_TOO_FAST)
        pace->learned.per_minute = last_minute > LEARNED_MIN ? last_minute : LEARNED_MIN;
    pace->refusal = refusal;
    pace->refused_at = pace->now;
    pace->paused_until = pace->now + pause_after(refusal, ++pace->refusals);
    pace->closed = pace->connections - 1; /* sending resumes on one connection */
}

void pace_shorten_pause(struct pace *pace, wf_time max)
{
    if (pace->paused_until > pace->refused_at + max)
        pace->paused_until = pace->refused_at + max;
}
