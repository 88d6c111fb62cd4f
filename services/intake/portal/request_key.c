/* The Idempotency-Key of a portal's HTTP request.  The runtime remembers the key and content of
 * every act, and answers CONFLICT when the key comes with other content.  So this machine ignores
 * its one event and has no state. */
#include "portal_codec.h"

int request_key_decode(void *service, const ProtobufCMessage *payload, void *event,
                       struct wf_error *error)
{
    (void)service, (void)payload, (void)event, (void)error;
    return 0;
}

static struct wf_verdict step(const void *policy, const void *before, const void *event,
                              wf_time now, void *after, void *effects)
{
    (void)policy, (void)before, (void)event, (void)now, (void)after, (void)effects;
    return wf_ignored();
}

const struct wf_machine request_key_machine = {
    .kind = "request",
    .discreet = true,
    .event_size = sizeof(struct wf_event_meta),
    .step = step,
};
