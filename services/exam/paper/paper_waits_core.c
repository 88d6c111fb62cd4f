/* What a paper waits for, as the Today page, `exam list`, and the conditions show it. */
#include "paper_core.h"

enum { MISSED_TOLD = 2 };

/* This includes a seat that is silently left out, whose reader must be treated like any other. */
static bool is_current(const struct paper *paper, const struct paper_seat *seat)
{
    return seat->round == paper->round && seat->state <= PAPER_SEAT_LOCKED;
}

bool paper_is_asked(const struct paper *paper)
{
    for (int32_t i = 0; i < paper->seat_count; i++) {
        if (is_current(paper, &paper->seats[i]) && paper->seats[i].asking)
            return true;
    }
    return false;
}

bool paper_is_doubted(const struct paper *paper)
{
    for (int32_t i = 0; i < paper->seat_count; i++) {
        if (is_current(paper, &paper->seats[i]) && paper->seats[i].doubts && !paper->forgotten)
            return true;
    }
    return paper->rereading;
}

unsigned paper_waits(const struct paper *paper)
{
    if (paper->state == PAPER_UNKNOWN || paper->state == PAPER_RELEASED ||
        paper->state == PAPER_VOID)
        return 0;
    bool is_offered = paper_is_reading(paper) && !paper->paused, is_asked = paper_is_asked(paper);
    const bool waits[PAPER_WAIT_COUNT] = {
        [PAPER_WAITS_READER] = is_offered && paper_lacks(paper),
        [PAPER_WAITS_ANSWER] = is_offered && paper->missed >= MISSED_TOLD,
        [PAPER_WAITS_COMMITTEE] = paper->state == PAPER_COMMITTEE && !paper->paused && !is_asked,
        [PAPER_WAITS_GATE] = paper->state == PAPER_HELD,
        [PAPER_WAITS_CORRECTION] = is_asked,
        [PAPER_WAITS_REDACTOR] = paper->paused && !paper->forgotten,
        [PAPER_WAITS_HOLD] = paper->suspended};
    unsigned bits = 0;
    for (int i = 0; i < PAPER_WAIT_COUNT; i++)
        bits |= (unsigned)waits[i] << i;
    return bits;
}

void paper_note_waits(const struct paper *before, struct paper *after, wf_time now)
{
    bool is_unopened = paper_lacks(after);
    for (int32_t i = 0; i < after->seat_count; i++)
        is_unopened |= after->seats[i].state == PAPER_SEAT_OFFERED;
    if (!is_unopened)
        after->missed = 0;
    unsigned waited = paper_waits(before), waits = paper_waits(after);
    for (int i = 0; i < PAPER_WAIT_COUNT; i++) {
        if (!(waits >> i & 1))
            after->waits_since[i] = 0;
        else if (!after->waits_since[i])
            after->waits_since[i] = waited >> i & 1 ? before->since : now;
    }
}
