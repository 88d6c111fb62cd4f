/* wf_history.h - turns samples of health into 30 days of incidents and series. It does no I/O and
 * reads no clock.
 *
 * A history is a JSON object, empty at first, and stored as it is. Its "incidents" are
 * [{"kind", "from", "until", "who": {name: times}}]. "until" is 0 while one lasts, and a name may
 * be empty. */
#ifndef WF_HISTORY_H
#define WF_HISTORY_H

#include "wf_health.h"
#include "wf_loss.h"

/* A kind is the ID of a condition, or one of these. */
#define WF_INCIDENT_CRASH "crash"
#define WF_INCIDENT_HANG "hang"
#define WF_INCIDENT_RESTART "restart"
#define WF_INCIDENT_WEBHOOK "webhook-failing"
#define WF_INCIDENT_EMAIL "email-failing"
/* These are losses, as are those of wf_loss.h.  services/admin/repair/notes.py writes them. */
#define WF_INCIDENT_RESTORE "restore"
#define WF_INCIDENT_WENT_ALONE "went-alone"
#define WF_INCIDENT_GAVE_UP "gave-up"

enum { WF_INCIDENTS_MAX = 500, WF_SPANS = 3 };

struct wf_history_span {
    const char *word;
    wf_time step; /* a slot's number is a time divided by this */
    int slots;
};
extern const struct wf_history_span wf_history_spans[WF_SPANS];

enum wf_history_news { WF_NEWS_NONE, WF_NEWS_FIGURES, WF_NEWS_INCIDENT };
/* Adds a sample, which has no rows if the store is away. Without news, there is no need to store the history. */
enum wf_history_news wf_history_note(json_t *history, const struct wf_health *health);

/* Enters losses, which someone chose: [{"kind", "who", "from", "until", "times"}].  One that is known by its kind, name,
 * and start is only brought up to date.  Call it before the sample of the same time.  True if there was news. */
bool wf_history_note_losses(json_t *history, const json_t *losses, wf_time now);

/* The incidents as people read them, one for each event.  The caller owns the list. */
json_t *wf_history_events(const json_t *history);

struct wf_history_point {
    bool is_known;
    int64_t waiting, done; /* the most that waited at once, and all that was done */
};
/* WF_QUEUE_NONE stands for all queues together. */
struct wf_history_point wf_history_at(const json_t *history, const struct wf_history_span *span,
                                      int64_t slot, enum wf_queue queue);

/* A step of wf_history_note; true if an incident began, changed, or ended. */
bool wf_history_note_incidents(json_t *history, const struct wf_health *health);

#endif
