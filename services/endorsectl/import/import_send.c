/* Connects the shared import code to endorsectl's client.  import_port() gives it the functions with which to ask,
 * to act, and to show progress.  import_carry_out() hands intake a bulk act, waits for it, and returns each item's
 * result.  Once a question has failed, import_ask() asks nothing more, so the run keeps that error. */
#include "import.h"

#include <stdio.h>

#include "import_texts.def"

enum { TIMEOUT_MS = 60000, LONG_ROUND = 200 /* rows */ };

json_t *import_ask(void *context, enum wf_message owner, const char *view, json_t *arguments)
{
    struct import_run *run = context;
    json_auto_t *asked = arguments;
    wf_put_text(asked, "view", view);
    if (run->is_unanswered)
        return NULL;
    json_t *answer = ctl_view(run->ctl, owner, wf_service_name(wf_message_row(owner)->to),
                              run->association, 0, json_incref(asked), run->error);
    run->is_unanswered = !answer;
    return answer;
}

static bool send_act(void *context, enum wf_message message, const char *to,
                     const ProtobufCMessage *payload)
{
    struct import_run *run = context;
    return ctl_send(run->ctl, message, to, payload, run->error) == 0;
}

static void show_progress(void *context, int64_t done, int64_t items)
{
    const struct import_run *run = context;
    if (done > 0)
        ctl_progress(run->ctl, ctl_format("%lld of %lld", (long long)done, (long long)items));
}

void import_show_checking(void *context, size_t done, size_t all)
{
    struct import_run *run = context;
    if (all < LONG_ROUND)
        return;
    run->rounds += done == all;
    ctl_progress(run->ctl, done == all || run->is_unanswered
                               ? ""
                               : ctl_fill(TEXT_CHECKING, {"round", wf_number(run->rounds + 1)},
                                          {"done", wf_number(done)}, {"all", wf_number(all)}));
}

struct wf_bulk_port import_port(struct import_run *run)
{
    return (struct wf_bulk_port){import_ask, run, send_act, show_progress};
}

json_t *import_carry_out(struct import_run *run, const struct wf_bulk *bulk, const char *kind,
                         const char *title, const struct import_undo *undo)
{
    struct wf_bulk_port port = import_port(run);
    struct wf_bulk_head head = {ctl_random_key(),
                                run->association,
                                kind,
                                title,
                                .import = run->id,
                                .needs_no_item = undo && undo->ends_import,
                                .unanswered = undo ? undo->left_out : 0};
    if (wf_bulk_is_idle(bulk, &head))
        return json_array();
    if (!wf_bulk_begin(bulk, &port, &head))
        return NULL;
    json_t *items = wf_bulk_wait(&port, head.id, TIMEOUT_MS)
                        ? wf_bulk_rows(&port, WF_MESSAGE_BULKS_READ, "items",
                                       json_pack("{s:s}", "bulk", head.id))
                        : NULL;
    if (!items)
        (void)wf_fail(run->error, WF_AGAIN, "%s", ctl_fill(TEXT_GOES_ON, {"id", run->id}));
    return items;
}
