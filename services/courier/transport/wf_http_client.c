#include "wf_http_client.h"

int wf_http_client_post(struct wf_http_client *client, const struct wf_http_post *post,
                        wf_http_done_f *done, void *context, struct wf_error *error)
{
    return client->ops->post(client, post, done, context, error);
}

wf_time wf_http_client_turn(struct wf_http_client *client, wf_time now)
{
    return client->ops->turn(client, now);
}

void wf_http_client_destroy(struct wf_http_client **client)
{
    if (*client)
        (*client)->ops->destroy(client);
}
