/* wf_replay.h - runs journal lines through the machines again, under the rules in force or proposed
 * ones, and writes nothing. Private to this folder. See proto/SPEC.md, "Deciding
 * again". */
#ifndef WF_REPLAY_H
#define WF_REPLAY_H

#include "wf_answers.h"
#include "wf_archive.h"
#include "wf_journal.h"

/* An aggregate's state between two lines. It is kept as stored fields, which are usually much
 * smaller than the state struct. */
struct wf_replayed {
    struct wf_fields fields; /* count 0: does not exist */
    uint64_t version;
    wf_time due;  /* its deadline, under the rules that decided its last step */
    bool has_gap; /* the content of a line was erased, so what follows cannot be checked */
};

/* What came of an event; texts and bytes live in the turn's pool. */
struct wf_replay_result {
    enum wf_step step;
    const char *reason;        /* refused: its code; else "" */
    const char *edition;       /* that decided, or "" */
    struct wf_bytes judgement; /* packed Judgement, or empty */
    bool is_end;               /* the event ended the aggregate */
    bool is_due;               /* false: under these rules, the deadline falls at another time */
    const char *problem;       /* why it could not be decided at all; NULL: it was */
};

/* Steps a line of the journal, and writes what it leads to into `state`. */
void wf_replay_line(struct wf_worker *worker, const struct wf_address *self,
                    const Endorse__V1__JournalLine *line, struct wf_replayed *state,
                    struct wf_replay_result *result);
/* Steps a parked message as if it were retried now. */
void wf_replay_work(struct wf_worker *worker, struct wf_work *work, struct wf_replayed *state,
                    struct wf_replay_result *result);
/* Steps the deadline that is due at `due`. */
void wf_replay_tick(struct wf_worker *worker, const struct wf_address *self, wf_time due,
                    struct wf_replayed *state, struct wf_replay_result *result);
/* When the deadline comes of a state that was made by steps alone; WF_NEVER: none. */
wf_time wf_replay_deadline(const struct wf_replayed *state);
/* What operators are shown of the state, as JSON; "" if it does not exist. */
const char *wf_replay_show(struct wf_worker *worker, const struct wf_machine *machine,
                           const struct wf_replayed *state);
/* The same with the member "charges", if the machine has any. */
const char *wf_replay_show_charged(struct wf_worker *worker, const struct wf_machine *machine,
                                   const struct wf_replayed *state);
/* Whether operators are shown the same of both states, their requirements included. */
bool wf_replay_is_alike(struct wf_worker *worker, const struct wf_machine *machine,
                        const struct wf_replayed *one, const struct wf_replayed *other);

#endif
