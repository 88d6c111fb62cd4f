/* wf_bulk.h - builds a bulk act, hands it to intake, and waits for it. Every call blocks, so a page
 * uses it only on a thread of its own. */
#ifndef WF_BULK_H
#define WF_BULK_H

#include "wf_member.h"
#include "wf_messages.h"

#include "endorse/v1/staff.pb-c.h"

#define WF_BULK_WHEN(name) ENDORSE__V1__BULK_WHEN__BULK_##name

/* How the workspace or the terminal reaches the owners. */
struct wf_bulk_port {
    /* Asks a StaffQuestion, takes the arguments, and lends the answer.  NULL: there is none. */
    json_t *(*ask)(void *context, enum wf_message owner, const char *view, json_t *arguments);
    void *context;
    /* Sends an act under a new key.  False: it did not go through. */
    bool (*send)(void *context, enum wf_message message, const char *to,
                 const ProtobufCMessage *payload);
    void (*show_progress)(void *context, int64_t done, int64_t items); /* may be NULL */
};

struct wf_bulk;
struct wf_bulk *wf_bulk_create(void);
void wf_bulk_free(struct wf_bulk **bulk);

struct wf_bulk_step {
    enum wf_message message;
    const ProtobufCMessage *payload;
    struct wf_bytes packed; /* in place of the payload */
    Endorse__V1__BulkWhen when;
    const char *tolerates; /* a refusal code that counts as success, or NULL */
};
/* These copy what they get.  A step belongs to the last item, and an undo to the last step. */
void wf_bulk_add_item(struct wf_bulk *bulk, const char *id, unsigned row);
void wf_bulk_add_step(struct wf_bulk *bulk, const struct wf_bulk_step *step);
void wf_bulk_add_undo(struct wf_bulk *bulk, const struct wf_bulk_step *step);
/* A BulkShared, which is only stored.  `what` has spaces between its words, and an undo belongs to the last one. */
void wf_bulk_add_shared(struct wf_bulk *bulk, const char *id, unsigned row, const char *what,
                        wf_time since);
void wf_bulk_add_shared_undo(struct wf_bulk *bulk, const struct wf_bulk_step *step);
size_t wf_bulk_items(const struct wf_bulk *bulk);

struct wf_bulk_head {
    const char *id, *association, *kind, *title, *import;
    const char *layout; /* of an import, or NULL */
    size_t unanswered;  /* rows of an import that have a question, and so are not among the items */
    bool needs_no_item; /* an Undo ends its import even if it takes nothing back */
};
static inline bool wf_bulk_is_idle(const struct wf_bulk *bulk, const struct wf_bulk_head *head)
{
    return wf_bulk_items(bulk) == 0 && !head->needs_no_item;
}
/* Stores the bulk act in intake, unless one with this ID has begun. After true, intake finishes it
 * even if the caller goes away. */
bool wf_bulk_begin(const struct wf_bulk *bulk, const struct wf_bulk_port *port,
                   const struct wf_bulk_head *head);
/* False if intake does not answer, or if no part was done for `timeout_ms`. */
bool wf_bulk_wait(const struct wf_bulk_port *port, const char *id, int64_t timeout_ms);
/* A new array with the `rows` of all slices of a view, or NULL.  Takes the arguments. */
json_t *wf_bulk_rows(const struct wf_bulk_port *port, enum wf_message owner, const char *view,
                     json_t *arguments);

/* Whether a step of this row of "items" was stored, but had no result when the bulk act finished. */
bool wf_bulk_is_pending(const json_t *item);

#endif
