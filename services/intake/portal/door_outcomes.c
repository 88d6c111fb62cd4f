/* Answers a portal's request for outcomes.  A request that finds none may wait.  It is only a row in a queue until
 * the portal changes or its time is up, and then the log is read again. */
#include "door_inner.h"

#include "portal_codec.h"
#include "wf_format_text.h"
#include "wf_outcomes.h"

#include "door_texts.def"

enum { PAGE_BYTES = 256 * 1024, WAITING_MAX = 64 /* of one portal */ };

struct outcomes_call {
    struct door_call call;
    uint64_t after;
    size_t limit;
    wf_time deadline; /* monotonic */
    bool is_due;      /* the portal has changed since its log was read */
};

static wf_time monotonic(const struct door *door)
{
    struct wf_clock *clock = wf_worker_clock(door->worker);
    return clock->monotonic(clock);
}

static struct portal_card *card_of(const struct outcomes_call *asked)
{
    return &asked->call.door->cards.list[asked->call.portal];
}

static void reply_with_page(const struct outcomes_call *asked, const struct wf_outcome_rows *rows)
{
    Endorse__V1__OutcomesPage end = ENDORSE__V1__OUTCOMES_PAGE__INIT;
    Endorse__V1__Restore restored = portal_restore_message(&card_of(asked)->restored);
    struct wf_buffer page = {0};
    for (size_t i = 0; i < rows->count; i++)
        door_append_field(&page, 1, rows->rows[i].value);
    end.last = rows->last;
    end.restored = restored.restored_ms ? &restored : NULL;
    wf_pack(&end.base, &page);
    door_reply(&asked->call, ENDORSE__V1__DOOR_REPLY__BODY_OUTCOMES, &page);
    wf_buffer_fini(&page);
}

/* Replies with the rows, or queues the request if there are none and it has time left.  A portal that is ahead of
 * its log gets a reply at once, because it must learn of the restore that caused this. */
static void on_rows(void *context, const struct wf_outcome_rows *rows, const struct wf_error *error)
{
    g_autofree struct outcomes_call *asked = context;
    struct door *door = asked->call.door;
    if (!door_still_admits(&asked->call))
        return;
    if (error) {
        door_refuse(&asked->call, BUSY, "", "busy",
                    rows->is_lost ? error->text : TEXT_OUTCOMES_UNREADABLE);
    } else if (rows->count > 0 || rows->last != asked->after ||
               asked->deadline <= monotonic(door)) {
        reply_with_page(asked, rows);
    } else if (card_of(asked)->waiting >= WAITING_MAX) {
        door_refuse(&asked->call, BUSY, "", "credit", TEXT_TOO_MANY_WAIT);
    } else {
        card_of(asked)->waiting++;
        g_queue_push_tail(&door->waiting, g_steal_pointer(&asked));
    }
}

/* Starts reading the portal's log.  on_rows() takes ownership of `asked`. */
static void read_log(struct outcomes_call *asked)
{
    struct wf_worker *worker = asked->call.door->worker;
    asked->is_due = false;
    wf_outcomes_read(worker, wf_worker_store(worker), card_of(asked)->id, asked->after,
                     asked->limit, PAGE_BYTES, on_rows, asked);
}

void door_read_outcomes(const struct door_call *call, const Endorse__V1__OutcomesRequest *request)
{
    struct outcomes_call *asked = g_new(struct outcomes_call, 1);
    *asked = (struct outcomes_call){.call = *call,
                                    .after = request->after,
                                    .limit = door_page_size(request->limit),
                                    .deadline = monotonic(call->door) + request->wait_ms};
    read_log(asked);
}

void door_portal_changed(struct door *door, const char *portal)
{
    for (const GList *link = door->waiting.head; link; link = link->next) {
        struct outcomes_call *asked = link->data;
        asked->is_due |= !portal[0] || strcmp(card_of(asked)->id, portal) == 0;
    }
}

/* Reads the log again for each waiting request that is due or out of time, and returns the next deadline.  A door
 * that is about to close refuses them all, so that the portals ask again without waiting for a timeout. */
wf_time door_outcomes_turn(struct door *door, wf_time now)
{
    wf_time next = WF_NEVER;
    for (guint left = door->waiting.length; left > 0; left--) {
        struct outcomes_call *asked = g_queue_pop_head(&door->waiting);
        bool is_closing = wf_worker_is_draining(door->worker);
        if (!is_closing && !asked->is_due && asked->deadline > now) {
            g_queue_push_tail(&door->waiting, asked);
            continue;
        }
        card_of(asked)->waiting--;
        if (is_closing) {
            door_refuse(&asked->call, BUSY, "", "busy", TEXT_CLOSING);
            g_free(asked);
        } else {
            read_log(asked);
        }
    }
    for (const GList *link = door->waiting.head; link; link = link->next)
        next = MIN(next, ((const struct outcomes_call *)link->data)->deadline);
    return next;
}
