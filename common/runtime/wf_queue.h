/* wf_queue.h - the queues that operations watch. */
#ifndef WF_QUEUE_H
#define WF_QUEUE_H

#include "wf_address.h"
#include "wf_format_text.h"
#include "wf_time.h"

enum wf_queue {
    WF_QUEUE_NONE, /* work that no figure counts */
    WF_QUEUE_APPLICATIONS,
    WF_QUEUE_RATINGS,
    WF_QUEUE_RENEWALS,
    WF_QUEUE_EXAMS,
    WF_QUEUE_EMAIL,
    WF_QUEUE_WEBHOOKS,
    WF_QUEUE_COUNT
};
#define FOR_EACH_QUEUE(queue)                                                                      \
    for (enum wf_queue queue = WF_QUEUE_APPLICATIONS; (queue) < WF_QUEUE_COUNT; (queue)++)

enum { WF_DONE_HOURS = 24 };

struct wf_queue_row {
    const char *word, *name;
    enum wf_service first, last; /* the programs that do its work, and that a pause stops */
    bool is_blind;               /* it has no figures */
};
const struct wf_queue_row *wf_queue_row(enum wf_queue queue);
/* By its word, in any letter case; WF_QUEUE_NONE if there is no such queue. */
enum wf_queue wf_queue_find(const char *word);

/* The queues whose work these programs do, as people read them: "Ratings", "Email and Webhooks", or "All queues".
 * `programs` has the bit 1 << service for each.  The text lives until the end of the enclosing block. */
#define wf_queue_names(programs) wf_queue_names_text(programs, (char[WF_FIGURE]){0})
const char *wf_queue_names_text(unsigned programs, char text[static WF_FIGURE]);
unsigned wf_queue_programs(enum wf_queue queue); /* as such bits; all for WF_QUEUE_NONE */

/* What an aggregate still has to send to the outside. */
struct wf_pending {
    enum wf_queue queue;
    int64_t ready, retry, given_up;
    wf_time since;      /* of that work, in business time */
    bool is_failing;    /* its own destination has not succeeded since it failed */
    bool server_failed; /* this step showed that the server of the whole queue is failing */
    /* Of a webhook that is failing.  The times are business time, or 0 if there is none. */
    wf_time next_try, gives_up;
    char answer[64];
};

#endif
