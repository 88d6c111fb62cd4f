/* wf_answers.h - questions and operators' requests, answered between batches from what is committed. */
#ifndef WF_ANSWERS_H
#define WF_ANSWERS_H

#include "wf_queue_list.h"
#include "wf_upkeep.h"

#include "endorse/v1/journal.pb-c.h"

/* ---- wf_story.c ---- */
/* Answers a Show with a Story. Returns 1 if the question was suspended until old lines arrive. */
int wf_operator_story(struct wf_worker *worker, const struct wf_ask_in *ask,
                      const Endorse__V1__Show *show, struct wf_buffer *reply,
                      struct wf_error *error) WF_MUST_CHECK;
/* Gives the same lines unopened, and suspends the question in the same way. */
struct wf_story_reader {
    void (*each)(void *context, const Endorse__V1__JournalLine *line);
    void *context;
    bool is_cut; /* result: older lines may be missing */
};
int wf_story_read(struct wf_worker *worker, const struct wf_ask_in *ask,
                  const struct wf_address *aggregate, struct wf_story_reader *reader,
                  struct wf_error *error) WF_MUST_CHECK;

/* ---- wf_timeline_events.c ---- */
/* Answers a TimelineAsked. Returns 1 if the question was suspended until old lines arrive. */
int wf_timeline_events(struct wf_worker *worker, const struct wf_ask_in *ask,
                       struct wf_buffer *reply, struct wf_error *error) WF_MUST_CHECK;

/* ---- wf_timeline_outbox.c ---- */
/* Adds the rows of an application or a person.  False: the outbox was not searched in full. */
bool wf_timeline_outbox(struct wf_worker *worker, const char *record, json_t *rows) WF_MUST_CHECK;
void wf_timeline_outbox_list(struct wf_worker *worker, struct wf_queue_list *list);

/* ---- wf_queue_list_answer.c ---- */
int wf_queue_list_answer(struct wf_worker *worker, const Endorse__V1__TimelineAsked *asked,
                         struct wf_buffer *reply, struct wf_error *error) WF_MUST_CHECK;

/* ---- wf_replay.c: one replay at a time, in slices between turns ---- */
/* Answers a Replay with a ReplayPage. */
int wf_replay_answer(struct wf_worker *worker, const struct wf_ask_in *ask, struct wf_buffer *reply,
                     struct wf_error *error) WF_MUST_CHECK;
void wf_replay_end(struct wf_worker *worker);

/* ---- wf_dead.c ---- */
int wf_dead_list(struct wf_worker *worker, const struct wf_ask_in *ask, struct wf_buffer *reply,
                 struct wf_error *error) WF_MUST_CHECK;

/* ---- wf_dead_cards.c ---- */
int wf_dead_cards(struct wf_worker *worker, const struct wf_ask_in *ask, struct wf_buffer *reply,
                  struct wf_error *error) WF_MUST_CHECK;

/* ---- wf_operator.c ---- */
/* The request's payload, validated, in worker->frames.  NULL: WF_INVALID. */
const void *wf_operator_payload(struct wf_worker *worker, const struct wf_ask_in *ask,
                                struct wf_error *error);
/* Begins a batch with a single work, which records the operator's request in the aggregate's
 * journal. */
struct wf_work *wf_operator_begin(struct wf_worker *worker, const struct wf_ask_in *ask,
                                  const struct wf_address *aggregate);
/* Commits that work. Returns 1, and writes nothing, if the act repeats an earlier one. */
int wf_operator_commit(struct wf_worker *worker, struct wf_work *work,
                       struct wf_error *error) WF_MUST_CHECK;
int wf_operator_set_flow(struct wf_worker *worker, const struct wf_ask_in *ask,
                         struct wf_error *error) WF_MUST_CHECK;

/* ---- wf_dead_repair.c ---- */
/* Answers a DeadMend. Returns 1 if the question was suspended until old lines arrive. */
int wf_repair_answer(struct wf_worker *worker, const struct wf_ask_in *ask, struct wf_buffer *reply,
                     struct wf_error *error) WF_MUST_CHECK;
/* Resumes retries of parked messages that were interrupted, as by a crash or a full store. */
int wf_repair_turn(struct wf_worker *worker, struct wf_error *error) WF_MUST_CHECK;

/* ---- wf_catch_up.c: the other two surround the service's turn ---- */
void wf_catch_up_take(struct wf_worker *worker, const struct wf_ask_in *ask);
void wf_catch_up_begin_jobs(struct wf_worker *worker);
void wf_catch_up_end_jobs(struct wf_worker *worker);

/* ---- wf_dry_run.c ---- */
void wf_dry_run(struct wf_worker *worker, const struct wf_ask_in *ask);

/* ---- wf_questions.c ---- */
/* Whether the runtime itself answers this, in every program. */
bool wf_operator_answers(enum wf_message message);
void wf_operator_run(struct wf_worker *worker, const struct wf_ask_in *ask);
void wf_questions_run(struct wf_worker *worker);

/* ---- wf_shown.c: each opens the sealed texts in a stored value, for a reader. The result lives in
 * the turn's pool ---- */
int wf_shown_json(struct wf_worker *worker, const struct wf_address *aggregate, const char **json,
                  struct wf_error *error) WF_MUST_CHECK;
int wf_shown_judgement(struct wf_worker *worker, const struct wf_address *aggregate,
                       ProtobufCBinaryData *judgement, struct wf_error *error) WF_MUST_CHECK;
int wf_shown_payload(struct wf_worker *worker, const struct wf_address *aggregate, const char *type,
                     struct wf_bytes *payload, struct wf_error *error) WF_MUST_CHECK;

#endif
