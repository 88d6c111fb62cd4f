/* paper_core.h - the machine `paper`: one sealed paper from its handle to its result.  Pure
 * (wf_step.h). */
#ifndef PAPER_CORE_H
#define PAPER_CORE_H

#include "exam_parts.h"

enum {
    PAPER_SEATS_MAX = 24, /* over all rounds; after that no reader is asked */
    PAPER_EXCLUDED_MAX = 16,
    PAPER_PINS_MAX = 8,
    PAPER_MEMBERS_MAX = 8,
    PAPER_MARKS_MAX = 4000,
    PAPER_REASON_MAX = 600, /* sealed */
    PAPER_ORDERS_MAX = PAPER_SEATS_MAX + EXAM_LENT_MAX
};

enum paper_state_id {
#define PAPER_STATE(symbol, name, word) PAPER_##symbol,
#include "paper_states.def"
#undef PAPER_STATE
    PAPER_STATE_COUNT
};
const char *paper_state_name(int state);

/* Kind 0 is TICK, so a zeroed event means that a deadline has passed. */
enum paper_event_kind {
#define WF_TRANSITIONS(event, ...) PAPER_EVENT_##event,
#include "paper_transitions.def"
#undef WF_TRANSITIONS
    PAPER_EVENT_COUNT
};

enum paper_reason {
#define PAPER_REASON(symbol, code, text) PAPER_BECAUSE_##symbol,
#include "paper_reasons.def"
#undef PAPER_REASON
    PAPER_REASON_COUNT
};

enum paper_seat_state {
    PAPER_SEAT_OFFERED = 0, /* not opened */
    PAPER_SEAT_OPENED,
    PAPER_SEAT_LOCKED,
    PAPER_SEAT_ASIDE, /* set aside: its sheet does not count */
    PAPER_SEAT_GONE,
    PAPER_SEAT_STATES
};
struct paper_seat {
    char code[EXAM_CODE + 1];
    char reader[EXAM_ID_MAX + 1];
    int32_t place;
    uint32_t round;
    enum paper_seat_state state;
    bool counted;       /* it takes part in the result of its round */
    bool asking;        /* its reader waits for a decision on a correction */
    bool is_late_doubt; /* its reader asked, or knew the writer, after the release */
    bool doubts;        /* the chief reader has not answered that yet */
    bool avoids;        /* its reader has listed the writer among the people they know */
    bool has_feedback;  /* its reader wrote some; the seat has the words */
    bool is_source;     /* its sheet counted in a result that the paper's feedback is about */
    int32_t known;      /* proto enum WriterKnown; 0: not said yet */
    struct exam_sheet sheet;
};

/* A calibration seat.  It is kept apart from seats[], so that its sheet can never count. */
struct paper_lent {
    char code[EXAM_CODE + 1];
    char reader[EXAM_ID_MAX + 1];
};

struct paper_result {
    bool decided;
    enum adjudicate_path path;
    bool by_committee, kept; /* kept: the earlier, higher result stands */
    int64_t score;           /* hundredths */
    int64_t criteria[WF_EXAM_CRITERIA_MAX];
    bool passed;
};

struct paper_operator {
    char id[WF_ID_MAX + 1];
};
struct paper_pin {
    char reader[EXAM_ID_MAX + 1];
    char by[WF_ID_MAX + 1]; /* the operator who pinned first */
    uint32_t roles;
    bool settled;
};

/* What a paper can wait for without a deadline that ends the wait. */
enum paper_wait {
#define PAPER_WAIT(symbol, ...) PAPER_WAITS_##symbol,
#include "paper_waits.def"
#undef PAPER_WAIT
    PAPER_WAIT_COUNT
};

struct paper_proposal {
    uint32_t number; /* of the latest proposal, even if it was dropped */
    bool stands;
    int32_t points[WF_EXAM_CRITERIA_MAX];
    char reason[PAPER_REASON_MAX + 1];
};

/* The chief reader's text for the examinee. */
struct paper_feedback {
    uint32_t round;   /* the latest whose result it is about; 0: there is none */
    uint32_t version; /* changes with the text, and with the round */
    bool is_done;     /* it was approved, or the chief reader chose to send none */
    bool was_sent;    /* intake has a text of this paper */
    bool is_earlier;  /* the text was written before the latest reading */
    wf_time send_at;  /* 0: nothing is about to go to intake */
    char text[WF_SEALED_MAX(WF_EDITED_FEEDBACK_MAX) + 1];
};
/* In the order of the wire's FeedbackAction. */
enum paper_feedback_step { PAPER_FEEDBACK_SAVE = 1, PAPER_FEEDBACK_SEND, PAPER_FEEDBACK_SKIP };

struct paper {
    enum paper_state_id state;
    int32_t category, age_line;
    char form[EXAM_NAME_MAX + 1];
    char language[EXAM_LANGUAGE_MAX + 1];
    uint32_t text_version;
    uint8_t text_sha256[32];
    struct adjudicate_pack pack;
    wf_time sealed_at;
    uint32_t round, resolution;
    uint64_t seen; /* number of the pool's last choice that arrived */
    bool suspended, paused;
    bool third;      /* this round needs a third reader */
    bool third_lost; /* no third sheet can count, so a committee decides */
    bool certified;  /* the pool has said why no one can be found */
    char certificate[EXAM_CERTIFICATE_MAX + 1];
    enum paper_state_id reported; /* the state last reported to intake */
    wf_time since;                /* when `reported` last changed */
    wf_time released_at;          /* the latest release */
    bool forgotten;               /* the text was deleted */
    wf_time resolved_at, gate_at; /* gate_at: when the gate was last asked, 0: not yet */
    char gate_why[EXAM_CERTIFICATE_MAX + 1];
    bool rereading; /* a reader's request led to this round, which has released nothing yet */
    bool recounted; /* a clerical appeal recomputes this round's released result */
    int32_t missed; /* offers that came back unopened since all places were last opened */
    wf_time waits_since[PAPER_WAIT_COUNT]; /* 0: no wait, or stored by an earlier release */
    struct paper_proposal proposal;
    int32_t vote_count; /* for the proposal */
    struct paper_operator votes[PAPER_MEMBERS_MAX];
    bool has_split;
    int32_t split[WF_EXAM_CRITERIA_MAX];
    struct paper_result result, earlier; /* of this round; and the one released before */
    int32_t token_count;
    struct exam_token tokens[EXAM_TOKENS_MAX];
    int32_t seat_count;
    struct paper_seat seats[PAPER_SEATS_MAX];
    int32_t lent_count;
    struct paper_lent lent[EXAM_LENT_MAX];
    int32_t excluded_count;
    struct paper_operator excluded[PAPER_EXCLUDED_MAX];
    int32_t pin_count;
    struct paper_pin pins[PAPER_PINS_MAX];
    struct paper_feedback feedback;
};

struct paper_slot {
    int32_t place;
    char reader[EXAM_ID_MAX + 1];
    char why[EXAM_WHY_MAX + 1];
};

struct paper_event {
    struct wf_event_meta meta;
    enum paper_event_kind kind;
    struct exam_delay delay; /* for a late email */
    /* For a new paper or a new text: */
    int32_t category, age_line;
    char form[EXAM_NAME_MAX + 1];
    char language[EXAM_LANGUAGE_MAX + 1];
    struct adjudicate_pack pack;
    int32_t token_count; /* also for new tokens */
    struct exam_token tokens[EXAM_TOKENS_MAX];
    bool held;
    bool rescore; /* for an appeal, or the chief reader's call */
    /* For the pool's choice of readers: */
    uint64_t choice;
    uint32_t round;
    int32_t slot_count;
    struct paper_slot slots[EXAM_SLOTS];
    char lacking[EXAM_CERTIFICATE_MAX + 1];
    /* For a report from the seat meta.from: */
    char why[EXAM_WHY_MAX + 1];
    int32_t known;
    uint32_t text_version; /* of a text that identifies someone */
    char prompt[EXAM_NAME_MAX + 1];
    struct exam_sheet sheet;
    bool has_feedback;
    struct exam_scores scores; /* also for a committee's result */
    /* For operators' acts: */
    struct exam_operator by;
    int32_t member_count;
    struct paper_operator members[PAPER_MEMBERS_MAX];
    char reader[EXAM_ID_MAX + 1];    /* for a pin or a calibration */
    char operator_id[WF_ID_MAX + 1]; /* for an exclusion */
    /* For a committee member's vote: */
    uint32_t proposal, quorum;
    char reason[PAPER_REASON_MAX + 1], marks[PAPER_MARKS_MAX + 1], seated[PAPER_MARKS_MAX + 1];
    /* For the chief reader's feedback, with `marks`: */
    enum paper_feedback_step action;
    uint32_t feedback_version;
    char feedback[WF_SEALED_MAX(WF_EDITED_FEEDBACK_MAX) + 1];
    /* For the release gate's answer: */
    uint32_t resolution;
    bool agrees;
    char gate_why[EXAM_CERTIFICATE_MAX + 1];
    struct exam_text text;
};

/* In the order of the wire's SeatOrderKind. */
enum paper_order_kind {
    PAPER_ORDER_NONE = 0,
    PAPER_ORDER_CLOSE,
    PAPER_ORDER_SET_ASIDE,
    PAPER_ORDER_COUNT,
    PAPER_ORDER_PAUSE,
    PAPER_ORDER_RESUME,
    PAPER_ORDER_CORRECT,
    PAPER_ORDER_WITHDRAW,
    PAPER_ORDER_LATE,
    PAPER_ORDER_RESCORED
};
struct paper_order {
    char code[EXAM_CODE + 1];
    enum paper_order_kind kind;
    char why[EXAM_WHY_MAX + 1];
};
struct paper_effects {
    bool needs;                               /* send PaperNeeds to the pool */
    int32_t opened_count, opened[EXAM_SLOTS]; /* seats to open */
    bool lends;                               /* open a seat for the last of lent[] */
    int32_t order_count;
    struct paper_order orders[PAPER_ORDERS_MAX];
    bool waiting;    /* the status for intake changed */
    bool released;   /* ExamResolved */
    bool questioned; /* PaperQuestioned */
    bool feedback;   /* FeedbackApproved */
    bool withdraws;  /* the same without a text: intake drops what has not gone out */
    bool gate;       /* start the release gate's job */
    bool put_text, drop_text;
    char delayed[EXAM_CODE + 1]; /* the seat that is told of the delay; empty: none */
};

struct wf_verdict paper_step(const void *policy, const void *before, const void *event, wf_time now,
                             void *after, void *effects);
wf_time paper_next_deadline(const void *policy, const void *state);
bool paper_is_valid(const void *state, const char **broken);
/* The status reported to intake, from the state and `suspended`. */
const char *paper_word(const struct paper *paper);
/* Whether the seat's sheet is silently left out, because its reader has listed the writer as
 * someone they know.  The place opens again, but the reader sees no change. */
bool paper_leaves_out(const struct paper_seat *seat);
/* This round's seat at a place, unless it is gone, set aside, or left out; -1: none. */
int32_t paper_seat_at(const struct paper *paper, int32_t place);
/* Whether the reader ever held a seat of it, including a calibration. */
bool paper_ever_seated(const struct paper *paper, const char *reader);
/* Whether the paper's result can be used to calibrate other readers. */
bool paper_calibrates(const struct paper *paper);
/* The score that a calibration is compared with: the result in hundredths, scaled to one sheet. */
int64_t paper_key_total(const struct paper *paper);
/* The highest possible result, in points. */
int32_t paper_max(const struct adjudicate_pack *pack);
/* Whether any place needs a reader. */
bool paper_lacks(const struct paper *paper);

/* Whether its round has neither a result nor a committee. */
bool paper_is_reading(const struct paper *paper);
/* Whether a clerical appeal is recomputing the result.  The pool then chooses no readers. */
bool paper_is_in_recount(const struct paper *paper);
/* Whether a committee may decide in place of a reader who cannot be found. */
bool paper_may_call(const struct paper *paper);

/* ---- paper_waits_core.c ---- */
/* Whether an unanswered request for a correction holds the paper up. */
bool paper_is_asked(const struct paper *paper);
/* Whether a reader's request can still change a result that intake already has. */
bool paper_is_doubted(const struct paper *paper);
/* A bit for each enum paper_wait. */
unsigned paper_waits(const struct paper *paper);
void paper_note_waits(const struct paper *before, struct paper *after, wf_time now);

/* paper_committee_core.c.  A member's marks are their conflict tokens and random names, as words
 * separated by spaces. */
bool paper_is_marked(const char *word, const char *marks);
bool paper_token_is_marked(const struct exam_token *token, const char *marks);
/* Whether someone with these marks had the paper as a reader, or was shown its writer. */
bool paper_has_met(const struct paper *paper, const char *marks);
/* Whether a committee member with these marks may neither see nor decide the paper. */
bool paper_bars(const struct paper *paper, const char *marks);
bool paper_has_vote(const struct paper *paper, const char *member);
/* Drops the votes of accounts that are not in `seated`, the current members.  "" drops none. */
void paper_drop_former_votes(struct paper *paper, const char *seated);
/* Takes a proposal or a confirmation. */
struct wf_verdict paper_vote(struct paper *paper, const struct paper_event *event);
enum paper_reason paper_take_points(const struct paper *paper, const struct exam_scores *scores,
                                    int32_t points[static WF_EXAM_CRITERIA_MAX]);

/* ---- paper_feedback_core.c ---- */
/* Whether the seat's words may be shown to the chief reader. */
bool paper_gives_feedback(const struct paper_seat *seat);
/* Whether a chief reader can write feedback now, and whether the paper waits for that. */
bool paper_takes_feedback(const struct paper *paper);
bool paper_awaits_feedback(const struct paper *paper);
/* Follows a release.  A new round adds its readers' words, and makes the text a draft again. */
void paper_open_feedback(struct paper *paper);
/* Takes back an approval, since its result is dropped.  The text waits for the next release. */
void paper_recall_feedback(struct paper *paper);
/* Forgets the text and its sources. */
void paper_drop_feedback(struct paper *paper);
struct wf_verdict paper_edit_feedback(struct paper *paper, const struct paper_event *event,
                                      wf_time now);

/* ---- paper_result_core.c ---- */
/* Whether this round's result rests on the seat's sheet, or the committee that decided saw it. */
bool paper_rests_on(const struct paper *paper, const struct paper_seat *seat);
/* Adjudicates this round's locked sheets and marks the seats that count.
 * See exam/SPEC.md, "Rule packs". */
void paper_compare(struct paper *paper, struct adjudicate_result *result);
/* Makes the committee's scores the result. */
void paper_split(struct paper *paper);
/* Keeps the earlier result if an appeal would lower it and the pack forbids that. */
void paper_settle(struct paper *paper);

#endif
