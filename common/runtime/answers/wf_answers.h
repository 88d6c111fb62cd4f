/* wf_answers.h - questions and operators' requests, answered between batches from what is committed. */
#ifndef WF_ANSWERS_H
#define WF_ANSWERS_H

#include "wf_upkeep.h"

/* ---- wf_story.c ---- */
/* 1: the question was kept, and runs again. */
int wf_operator_story(struct wf_worker *worker, const struct wf_ask_in *ask,
                      const Endorse__V1__Show *show, struct wf_buffer *reply,
                      struct wf_error *error) WF_MUST_CHECK;

/* ---- wf_replay.c: one replay at a time, in slices between turns ---- */
/* Answers a Replay with a ReplayPage. */
int wf_replay_answer(struct wf_worker *worker, const struct wf_ask_in *ask, struct wf_buffer *reply,
                     struct wf_error *error) WF_MUST_CHECK;
void wf_replay_end(struct wf_worker *worker);

/* ---- wf_dead.c ---- */
int wf_dead_list(struct wf_worker *worker, const struct wf_ask_in *ask, struct wf_buffer *reply,
                 struct wf_error *error) WF_MUST_CHECK;
/* Retries or discards, as the message says. */
int wf_dead_mend(struct wf_worker *worker, const struct wf_ask_in *ask,
                 struct wf_error *error) WF_MUST_CHECK;

/* ---- wf_dry_run.c ---- */
void wf_dry_run(struct wf_worker *worker, const struct wf_ask_in *ask);

/* ---- wf_questions.c ---- */
/* Whether the runtime itself answers this, in every program. */
bool wf_operator_answers(enum wf_message message);
void wf_operator_run(struct wf_worker *worker, const struct wf_ask_in *ask);
void wf_questions_run(struct wf_worker *worker);

#endif
