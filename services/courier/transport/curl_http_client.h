/* curl_http_client.h - webhooks through libcurl.  Every address is checked at the socket, after the
 * name was resolved, so that a name cannot be resolved to one address for a check and to another
 * for the connection. */
#ifndef CURL_HTTP_CLIENT_H
#define CURL_HTTP_CLIENT_H

#include "wf_bus.h"
#include "wf_http_client.h"
#include "wf_reach.h"

struct curl_http_settings {
    enum wf_reach reach; /* which addresses may be called */
    unsigned max;        /* requests in flight at once */
    wf_time timeout;     /* of the whole exchange */
};

/* Copies the settings, borrows the bus. */
int curl_http_client_create(struct wf_http_client **client, struct wf_bus *bus,
                            const struct curl_http_settings *settings,
                            struct wf_error *error) WF_MUST_CHECK;

#endif
