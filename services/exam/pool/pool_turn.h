/* pool_turn.h - what the files of the pool's core share.  By convention, `at` is an index in pool->papers and `who`
 * one in pool->readers; `lent.paper` is such an index plus 1, or 0 for none. */
#ifndef POOL_TURN_H
#define POOL_TURN_H

#include "pool_core.h"

enum { FULL_RETRY_MS = 60000 }; /* the wait of a card or a paper for which the pool has no room */

struct pool_turn {
    const struct pool_event *event;
    wf_time now;
    wf_date today;
    struct pool *pool;
    struct pool_effects *effects;
};

struct pool_placed {
    int32_t paper, reader;
};

/* ---- pool_core.c ---- */

int32_t pool_reader_of(const struct pool *pool, const char *id);
int32_t pool_paper_of(const struct pool *pool, const char *handle);
void pool_changed(const struct pool_turn *turn);
void pool_retry_lacking(struct pool *pool);
void pool_ask_plan(const struct pool_turn *turn, bool repair);
void pool_new_seed(const struct pool_turn *turn);
struct wf_verdict pool_rule_pass_time(const struct pool_turn *turn);

/* ---- pool_places_core.c ---- */

void pool_add_author(struct pool *pool, int32_t who, const struct pool_token *author);
void pool_drop_author(struct pool *pool, int32_t who, const struct pool_token *author);
void pool_each_author(struct pool *pool, const struct pool_paper *paper, int32_t who,
                      void (*change)(struct pool *, int32_t, const struct pool_token *));
void pool_pass_over(struct pool_paper *paper, int32_t reader, wf_date again_on);
void pool_note_missed(const struct pool_turn *turn, struct pool_paper *paper,
                      const struct pool_slot *slot);
void pool_note_seating(struct pool_paper *paper, int32_t reader);
void pool_note_seat(const struct pool_turn *turn, struct pool_paper *paper, int32_t who);
void pool_give(const struct pool_turn *turn, int32_t at, int32_t place, int32_t who);
void pool_give_room_back(struct pool_reader *reader, wf_date on);
void pool_take(struct pool *pool, struct pool_slot *slot);
void pool_vacate(const struct pool_turn *turn, int32_t at);
struct wf_verdict pool_rule_judge_overdue(const struct pool_turn *turn);
struct wf_verdict pool_rule_note_declined(const struct pool_turn *turn);

/* ---- pool_calibration_core.c ---- */

void pool_unshelve(struct pool *pool, int32_t at);
int32_t pool_clear_shelf(struct pool *pool);
bool pool_is_reported_seated(const struct pool_event *event, const char *reader);
bool pool_shelve(const struct pool_turn *turn, int32_t at);
void pool_calibrate(const struct pool_turn *turn, const struct pool_placed *placed, int32_t count);
void pool_recalibrate(const struct pool_turn *turn);
void pool_vacate_lent(const struct pool_turn *turn);
bool pool_says_calibration_is_off(const struct pool_event *planned);
bool pool_ends_calibration(const struct pool *pool, const struct pool_event *planned);
struct wf_verdict pool_end_calibration(const struct pool_turn *turn);
struct wf_verdict pool_rule_take_told(const struct pool_turn *turn);

/* ---- pool_planned_core.c ---- */

struct wf_verdict pool_rule_take_plan(const struct pool_turn *turn);

/* ---- pool_cards_core.c ---- */

struct wf_verdict pool_rule_take_card(const struct pool_turn *turn);

/* ---- pool_needs_core.c ---- */

struct wf_verdict pool_rule_take_needs(const struct pool_turn *turn);

/* ---- pool_notices_core.c ---- */

struct wf_verdict pool_rule_pass_delay(const struct pool_turn *turn);
struct wf_verdict pool_rule_notice(const struct pool_turn *turn);

#endif
