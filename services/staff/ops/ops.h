/* ops.h - the pages of operations.  See SPEC.md, "What operations must never learn". */
#ifndef OPS_H
#define OPS_H

#include "staff_page.h"
#include "wf_history.h"

#include "endorse/v1/internal.pb-c.h"
#include "endorse/v1/ops.pb-c.h"

#include "ops_texts.def"
#include "wf_queue_texts.def"

/* After an act, a page looks this often for what became of it.  Most acts end at once, so the pauses begin short. */
enum { OPS_LOOKS = 17, OPS_LOOK_MS = 5, OPS_LOOK_MAX_MS = 400 };

static inline wf_time ops_pause_before(unsigned look)
{
    return look ? MIN(OPS_LOOK_MS << look, OPS_LOOK_MAX_MS) : 0;
}

/* A page says "Unknown" rather than wait longer for a program. */
enum { OPS_TIMEOUT_MS = 4000 };

/* ---- ops_snapshot.c: what the heartbeats show ---- */

/* Its rows live as long as the page's run; there are none if the store does not answer. */
void ops_look(struct page *page, struct wf_health *health);
/* For what ops_look has found.  Nothing does while the store is silent, since no one could be told. */
bool ops_needs_person(const struct wf_health *health, enum wf_condition condition);
wf_time ops_sample(struct wf_worker *worker, wf_time monotonic);
const json_t *ops_recorded(void); /* the history; NULL until it has been read */

/* ---- ops_plot.c ---- */

/* Adds "plots", of waiting and of finished work, for ops_history.html. */
void ops_add_plots(struct page *page, const struct wf_history_span *span, enum wf_queue queue,
                   wf_time now, json_t *model);

/* ---- ops_words.c ---- */

const char *ops_moment(struct page *page, wf_time time); /* date and time; "" for 0 */
/* [{"words"} or {"code"}]: the sentence, split at its backticks. */
json_t *ops_with_code(const char *sentence);
/* Adds an empty object to the model's list, and lends it. */
json_t *ops_add_row(json_t *model, const char *list);
/* For a sentence that is left out when there are none. */
const char *ops_unless_zero(struct page *page, int64_t count);
/* The search as owners take it; what cannot be part of an id finds nothing. */
const char *ops_sought(struct page *page);
/* Sets "weeks" from the exam's counts by Monday, where 0 means a few. */
void ops_add_weeks(struct page *page, json_t *counts, json_t *model);
/* As page_show, for a page with {{>ops_live.html}}, which refreshes itself.  `query` is empty or ends in "&". */
void ops_show_live(struct page *page, const char *name, const char *title, const char *query,
                   json_t *model);

/* ---- pages ---- */

page_f ops_health;

page_f ops_dead, ops_dead_trial, ops_dead_retry, ops_dead_discard, ops_dead_restore;
/* All programs' dead letters: {"letters", "discarded", "confidential", "more", "lastMended", "incomplete"}. */
json_t *ops_dead_letters(struct page *page, const struct wf_health *health, const char *find);
/* What the letters on one card share. */
const char *ops_dead_cause(struct page *page, const json_t *letter);
const char *ops_dead_heading(const json_t *letter);
const char *ops_dead_summary(struct page *page, const json_t *all);

page_f ops_mail, ops_mail_resend, ops_undelivered;
void ops_mail_today(struct page *page, const struct wf_health *health);
page_f ops_mail_probe_send, ops_mail_probe;
/* The finding that says no email leaves, or NULL. */
const struct wf_finding *ops_mail_trouble(const struct wf_health *health);

page_f ops_portals, ops_portals_resend, ops_portal, ops_portal_change;

page_f ops_history;
/* A sentence that counts the last day's incidents; "" if there were none. */
const char *ops_history_summary(struct page *page, wf_time now);

page_f ops_queues, ops_queue_list, ops_queue_change;
void ops_queues_alarm(struct page *page, const struct wf_health *health);

#endif
