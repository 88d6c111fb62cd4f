/* pace_queue.h - the queue of letters that wait for their turn under a sending limit, or because
 * the relay refuses us.  It holds only their IDs, and releases each when pace_core.h allows it. */
#ifndef PACE_QUEUE_H
#define PACE_QUEUE_H

#include "effect_core.h"
#include "pace_core.h"
#include "wf_mailer.h"
#include "wf_worker.h"

struct pace_queue;

struct pace_queue *pace_queue_create(struct wf_worker *worker);
/* Announces a new letter before its commit.  Returns how many are ahead of it. */
unsigned pace_queue_expect(struct pace_queue *release, enum pace_rank rank);
/* Takes a letter's new state after its commit.  True if this is an attempt that the queue released. */
bool pace_queue_note(struct pace_queue *release, const char *id, const struct effect *effect);
/* Takes every answer of the relay, since any of them can show that it works again.  A test has the ID "". */
void pace_queue_answered(struct pace_queue *release, const char *id,
                         const struct wf_mail_answer *answer);
/* The attempt is over, whether or not it reached the relay. */
void pace_queue_done(struct pace_queue *release, const char *id);
/* Returns the monotonic time of the next turn. */
wf_time pace_queue_turn(struct pace_queue *release, wf_time now);

/* The limits and their use, advanced to the current time. */
const struct pace *pace_queue_pace(struct pace_queue *release);
unsigned pace_queue_waiting(const struct pace_queue *release, enum pace_rank rank);
/* A released letter has no result yet, or the next turn releases one. */
bool pace_queue_is_engaged(struct pace_queue *release);
void pace_queue_destroy(struct pace_queue **release);

#endif
