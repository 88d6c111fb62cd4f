/* last_refusals.h - the words with which the relay and each portal's webhook last refused us.  They may repeat what we
 * sent, so they live only in memory: never put them into a message, a heartbeat, a log, or a letter. */
#ifndef LAST_REFUSALS_H
#define LAST_REFUSALS_H

#include "courier.h"

#include <jansson.h>

/* The first bytes of a webhook's answer, in which its first line is sought. */
enum { LAST_REFUSALS_BODY_MAX = WF_MAIL_TEXT - 1 };

struct last_refusals *last_refusals_create(void);
void last_refusals_destroy(struct last_refusals **refusals);

/* Whether operations may read what the relay says about a letter of this template. */
bool last_refusals_may_show(const char *template_name);
/* Replaces the relay's refusal; an answer without words leaves none.  `personal` has the names and the address that the
 * letter held, between spaces.  `begun` is the monotonic time at which the attempt began. */
void last_refusals_note_relay(struct courier *courier, const struct wf_mail_answer *answer,
                              const char *personal, wf_time begun);
/* The same for a portal's webhook; an empty body leaves none. */
void last_refusals_note_webhook(struct courier *courier, const char *portal, struct wf_bytes body,
                                wf_time begun);
/* Forgets all words, and will ignore those of attempts that began before `now` (monotonic). */
void last_refusals_forget(struct last_refusals *refusals, wf_time now);

/* {"words", "timeMs"}, borrowed, or NULL. */
json_t *last_refusals_of_relay(const struct last_refusals *refusals);
/* Answers LAST_REFUSALS with such an object under "relay", and one under each "portal/<id>". */
int last_refusals_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                         const char *id, const void *state, struct wf_buffer *reply,
                         struct wf_error *error);

#endif
