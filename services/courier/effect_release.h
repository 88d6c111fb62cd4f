/* effect_release.h - letters that wait because the relay refuses us.  One of them probes it every five
 * minutes, and all leave once it accepts any letter.  SPEC 2.10. */
#ifndef EFFECT_RELEASE_H
#define EFFECT_RELEASE_H

#include "wf_worker.h"

#include "endorse/v1/internal.pb-c.h"

struct effect_release;

/* Loads the letters that were waiting when the program stopped. */
struct effect_release *effect_release_create(struct wf_worker *worker);
/* Takes the result of every attempt, since any of them can show that the relay works again. */
void effect_release_answered(struct effect_release *release, const char *id,
                             Endorse__V1__AttemptResult result);
/* `in_hand` is the number of letters at the desk.  Returns the monotonic time of the next turn. */
wf_time effect_release_turn(struct effect_release *release, unsigned in_hand, wf_time now);
/* The relay takes mail again, and some still wait for their turn. */
bool effect_release_is_engaged(const struct effect_release *release);
void effect_release_destroy(struct effect_release **release);

#endif
