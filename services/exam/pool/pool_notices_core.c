/* Decides which notices to a reader share one email, and tells the reader's papers when an email is late. */
#include "pool_turn.h"

#include <string.h>

/* The pool knows no seats, so it reports a late email to each paper that the reader has. */
static struct wf_verdict report_delay(const struct pool_turn *turn, int32_t reader,
                                      const struct exam_delay *delay)
{
    const struct pool *pool = turn->pool;
    turn->effects->delay = *delay;
    for (int32_t i = 0; i < pool->paper_count; i++) {
        bool reads = pool->readers[reader].lent.paper == i + 1;
        for (int32_t place = 0; place < EXAM_SLOTS; place++)
            reads = reads || pool->papers[i].slots[place].reader == reader;
        turn->effects->delayed[i] = reads && pool->papers[i].handle[0];
    }
    return wf_applied();
}

struct wf_verdict pool_rule_pass_delay(const struct pool_turn *turn)
{
    const struct exam_delay *delay = &turn->event->delay;
    int32_t who = pool_reader_of(turn->pool, delay->reader);
    if (who == POOL_NOBODY)
        return wf_ignored();
    struct pool_reader *reader = &turn->pool->readers[who];
    if (reader->noticed_due == delay->due) {
        reader->noticed_waiting = delay->waiting;
        reader->noticed_due += delay->days; /* the extended deadline */
    }
    return report_delay(turn, who, delay);
}

/* Handles a seat that an earlier email of today already announces. If that email is still waiting, the reader's
 * papers hear of the delay. */
static struct wf_verdict share_notice(const struct pool_turn *turn, int32_t who)
{
    const struct pool_reader *reader = &turn->pool->readers[who];
    struct exam_delay delay = {.due = reader->noticed_due, .waiting = true};
    memcpy(delay.reader, reader->id, sizeof delay.reader);
    return reader->noticed_waiting ? report_delay(turn, who, &delay) : wf_ignored();
}

/* Whether the reader's last email also announces this notice.  Notices of one kind and day share an email only if
 * they come together or the email has not left: a reader who has been to the desk would miss a later one. */
static bool is_announced(const struct pool_turn *turn, const struct pool_reader *reader)
{
    const struct pool_event *event = turn->event;
    if (reader->noticed_kind != event->notice || reader->noticed_on != turn->today ||
        reader->noticed_due != event->due)
        return false;
    return reader->noticed_waiting || turn->now < reader->noticed_at + POOL_NOTICES_TOGETHER;
}

struct wf_verdict pool_rule_notice(const struct pool_turn *turn)
{
    const struct pool_event *event = turn->event;
    int32_t who = pool_reader_of(turn->pool, event->reader);
    if (who == POOL_NOBODY)
        return wf_ignored();
    struct pool_reader *reader = &turn->pool->readers[who];
    if (is_announced(turn, reader))
        return share_notice(turn, who);
    reader->noticed_at = turn->now;
    reader->noticed_waiting = false;
    reader->noticed_kind = event->notice;
    reader->noticed_on = turn->today;
    reader->noticed_due = event->due;
    turn->effects->notice = true;
    return wf_applied();
}
