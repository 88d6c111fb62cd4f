#include "wf_barrier.h"

#include "wf_format_text.h"
#include "wf_queue.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

#include "barrier_texts.def"

const enum wf_service wf_barrier_programs[] = {WF_INTAKE,  WF_REFERENCE, WF_EXAM,
                                               WF_RENEWAL, WF_COURIER,   WF_DESK,
                                               WF_GATEWAY, WF_STAFF,     WF_AUDIT};

void wf_round_add(struct wf_round *round, enum wf_service service,
                  const Endorse__V1__CaughtUp *answer)
{
    if (!answer) {
        round->silent |= 1U << service;
        return;
    }
    round->busy |= (unsigned)!answer->is_caught_up << service;
    if (answer->block && (!round->block || round->block == answer->block)) {
        round->block = answer->block;
        round->blocked |= 1U << service;
    }
    round->offset = MIN(round->offset, answer->offset_ms);
    if (answer->next_due_ms > 0)
        round->next_due = MIN(round->next_due, answer->next_due_ms);
}

void wf_round_explain(const struct wf_round *round, struct wf_buffer *text)
{
    const char *names[WF_BARRIER_PROGRAMS];
    struct wf_buffer list = {0};
    size_t count = 0;
    for (size_t i = 0; i < WF_BARRIER_PROGRAMS; i++) {
        if ((round->silent ? round->silent : round->busy) & 1U << wf_barrier_programs[i])
            names[count++] = wf_service_name(wf_barrier_programs[i]);
    }
    wf_format_list(&list, names, count);
    const char *queues = wf_queue_names(round->blocked);
    if (round->block == ENDORSE__V1__BLOCK__BLOCK_PAUSE)
        wf_format_text(text, TEXT_BARRIER_PAUSE, {"queues", queues});
    else if (round->block == ENDORSE__V1__BLOCK__BLOCK_RULES)
        wf_format_text(text, TEXT_BARRIER_RULES, {"queues", queues});
    else if (round->block == ENDORSE__V1__BLOCK__BLOCK_STORE)
        wf_format_text(text, TEXT_BARRIER_STORE, {"queues", queues});
    else if (round->block)
        wf_format_text(text, TEXT_BARRIER_CLOCK, {"queues", queues});
    else if (round->silent)
        wf_format_text(text, TEXT_BARRIER_SILENT, {"programs", wf_buffer_string(&list)});
    else
        wf_format_text(text, TEXT_BARRIER_BUSY, {"programs", wf_buffer_string(&list)});
    wf_buffer_fini(&list);
}

Endorse__V1__CatchUp wf_barrier_question(void)
{
    Endorse__V1__CatchUp question = ENDORSE__V1__CATCH_UP__INIT;
    question.wait = g_random_int();
    return question;
}

bool wf_barrier_is_passed(Endorse__V1__CatchUp *question, bool is_all_yes)
{
    bool is_passed = is_all_yes && question->confirms;
    question->confirms = is_all_yes && !is_passed;
    return is_passed;
}

/* The pause grows with the wait, because frequent questions would slow down busy programs. */
wf_time wf_barrier_pause(const Endorse__V1__CatchUp *question, wf_time waited)
{
    enum { SHORTEST = 2, LONGEST = 250 };
    return question->confirms ? 0 : MIN(SHORTEST + waited / 4, LONGEST);
}

/* Programs pick up the new time one by one.  All must reach a deadline before any passes it, or an
 * email would carry the date of the previous stop.  Deadlines within one minute share a stop. */
wf_time wf_advance_step(wf_time next_due, wf_time now, wf_time target)
{
    wf_time stop = next_due >= target - WF_MINUTE   ? target
                   : next_due > now + 2 * WF_MINUTE ? next_due - WF_MINUTE
                                                    : next_due + WF_MINUTE;
    return stop > now ? stop - now + 1 : 1;
}

wf_time wf_advance_duration(const char *text)
{
    char *end = NULL;
    long count = strtol(text, &end, 10);
    if (end == text || count < 1 || count > 36500 || strlen(end) != 1)
        return 0;
    switch (*end) {
    case 'd':
        return count * WF_DAY;
    case 'h':
        return count * WF_HOUR;
    case 'm':
        return count * WF_MINUTE;
    default:
        return 0;
    }
}
