/* webhook_sender.h - carries out the attempts of webhooks: signs, posts, reports. */
#ifndef WEBHOOK_SENDER_H
#define WEBHOOK_SENDER_H

#include "courier.h"
#include "endpoint_codec.h"

struct webhook_sender *webhook_sender_create(struct courier *courier);
void webhook_sender_add(struct webhook_sender *sender, const char *portal,
                        const struct endpoint_job *job);
wf_time webhook_sender_turn(struct webhook_sender *sender, wf_time now);
/* Whether to wait for calls in progress: a drain always does, a sandbox's clock for a few seconds. */
bool webhook_sender_is_engaged(const struct webhook_sender *sender);
void webhook_sender_destroy(struct webhook_sender **sender);

#endif
