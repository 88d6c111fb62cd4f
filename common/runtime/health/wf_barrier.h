/* wf_barrier.h - waiting until Endorse has caught up: all deadlines that are due have fired, the daily rounds and
 * sweeps are done, and the queues are empty.  A sandbox's clock waits for that at each deadline, so that things happen
 * in the same order as in real time.
 *
 * Whoever waits sends all programs the same question, round after round.  When all have said yes, the next round
 * confirms it: each program then runs its background jobs at once, and says yes only if they found nothing to do and
 * it has decided nothing since its last answer. */
#ifndef WF_BARRIER_H
#define WF_BARRIER_H

#include "wf_address.h"
#include "wf_bytes.h"
#include "wf_time.h"

#include "endorse/v1/internal.pb-c.h"

/* A wait gives up after this long. */
#define WF_BARRIER_PATIENCE WF_MINUTE

/* All programs that run as services. */
enum { WF_BARRIER_PROGRAMS = 9 };
extern const enum wf_service wf_barrier_programs[WF_BARRIER_PROGRAMS];

/* What the programs said in one round.  The sets have the bit 1 << service. */
struct wf_round {
    unsigned busy, silent;
    unsigned blocked; /* by `block`, which is the first cause that a program named */
    Endorse__V1__Block block;
    wf_time next_due; /* the earliest of all programs; WF_NEVER: none */
    wf_time offset;   /* of the business clock; WF_NEVER: no one answered */
};
#define WF_ROUND_START ((struct wf_round){.next_due = WF_NEVER, .offset = WF_NEVER})

/* `answer` is NULL if the instance gave none. */
void wf_round_add(struct wf_round *round, enum wf_service service,
                  const Endorse__V1__CaughtUp *answer);
/* Appends a sentence that names what keeps the round from being a yes. */
void wf_round_explain(const struct wf_round *round, struct wf_buffer *text);

/* The first question of a wait. */
Endorse__V1__CatchUp wf_barrier_question(void);
/* Whether this round's answers complete the wait.  If not, `question` becomes that of the next round. */
bool wf_barrier_is_passed(Endorse__V1__CatchUp *question, bool is_all_yes);
/* How long to pause before asking `question`, when the wait has lasted `waited`. */
wf_time wf_barrier_pause(const Endorse__V1__CatchUp *question, wf_time waited);

/* The distance from `now` to the clock's next stop on the way to `target`. */
wf_time wf_advance_step(wf_time next_due, wf_time now, wf_time target);
/* Parses "30d", "12h", or "45m"; 0 for anything else. */
wf_time wf_advance_duration(const char *text);

#endif
