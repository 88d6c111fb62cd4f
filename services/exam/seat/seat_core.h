/* seat_core.h - the machine `seat`: one reader's place at one paper, under a random code.  Pure
 * (wf_step.h). */
#ifndef SEAT_CORE_H
#define SEAT_CORE_H

#include "exam_parts.h"

enum seat_state_id {
#define SEAT_STATE(symbol, name) SEAT_##symbol,
#include "seat_states.def"
#undef SEAT_STATE
    SEAT_STATE_COUNT
};
const char *seat_state_name(int state);

/* Kind 0 is TICK, so a zeroed event means that a deadline has passed. */
enum seat_event_kind {
#define WF_TRANSITIONS(event, ...) SEAT_EVENT_##event,
#include "seat_transitions.def"
#undef WF_TRANSITIONS
    SEAT_EVENT_COUNT
};

enum seat_reason {
#define SEAT_REASON(symbol, code, text) SEAT_BECAUSE_##symbol,
#include "seat_reasons.def"
#undef SEAT_REASON
    SEAT_REASON_COUNT
};

struct seat {
    enum seat_state_id state;
    char handle[EXAM_ID_MAX + 1]; /* never sent to the desk */
    char reader[EXAM_ID_MAX + 1];
    uint32_t place, round;
    bool calibration;
    int64_t key_hundredths;
    wf_time judge_at; /* latest time to judge a locked calibration */
    wf_time locked_at;
    bool forgotten; /* closed at the desk */
    struct adjudicate_pack pack;
    uint32_t text_version;
    wf_time offered_at;
    wf_time respond_until, due_until; /* midnight UTC after the named days */
    wf_time replace_at;               /* when to ask the pool again for another reader */
    wf_time overdue_at;               /* since when it stays only because there is none; or 0 */
    int32_t reminders;                /* sent */
    uint32_t points_passed;           /* bit per reminder point, sent or not */
    wf_time paused_at;                /* 0: not paused */
    struct seat_notice {
        wf_date due;       /* the deadline that the email named; 0: none */
        wf_time due_until; /* the seat's due_until when the email was sent */
        bool waiting;      /* its email is late, so no deadline fires */
    } notice;              /* the latest email to the reader */
    wf_time reminded_at;   /* by the chief reader */
    bool correction_wanted;
    wf_time asked_at; /* when they asked or said they know the writer; 0 in older releases */
    bool released;    /* the paper has said that its result is out */
    bool is_left_out; /* no sheet of it counts, which its reader must not notice */
    int32_t known;    /* proto enum WriterKnown */
    struct exam_sheet sheet;
    struct exam_words words;
};

struct seat_event {
    struct wf_event_meta meta;
    enum seat_event_kind kind;
    struct exam_delay delay; /* for a late email */
    /* For a new seat: */
    char handle[EXAM_ID_MAX + 1];
    char reader[EXAM_ID_MAX + 1];
    char form[EXAM_NAME_MAX + 1];
    char language[EXAM_LANGUAGE_MAX + 1];
    uint32_t place, round;
    bool calibration;
    int64_t key_hundredths;
    struct adjudicate_pack pack;
    /* For a submitted sheet: */
    struct exam_scores scores;
    struct exam_sheet sheet; /* its points are not filled yet */
    struct exam_words words;
    /* For more time: */
    wf_date due;  /* that the reader took */
    int32_t days; /* that the chief reader gives */
    /* For declining, stepping back, closing, and setting aside: */
    char why[EXAM_WHY_MAX + 1];
    char prompt[EXAM_NAME_MAX + 1]; /* whose answer identifies someone */
    int32_t known;
    struct exam_operator by; /* for an act of the chief reader or an operator */
    struct exam_text text;   /* for a new seat or a new text */
};

/* What is told to the paper; in the order of the wire's SeatToldKind. */
enum seat_notice_kind {
    SEAT_NOTICE_NOTHING = 0,
    SEAT_NOTICE_OPENED,
    SEAT_NOTICE_SUBMITTED,
    SEAT_NOTICE_GONE,
    SEAT_NOTICE_KNOWN,
    SEAT_NOTICE_QUESTIONED,
    SEAT_NOTICE_ASKED = 7, /* no seat sends 6 */
    SEAT_NOTICE_ALLOWED,
    SEAT_NOTICE_KEPT,
    SEAT_NOTICE_RESCORE,
    SEAT_NOTICE_UNSEEN
};
enum seat_desk {
    SEAT_DESK_NOTHING = 0,
    SEAT_DESK_OFFERED,
    SEAT_DESK_TEXT,
    SEAT_DESK_PAUSED,
    SEAT_DESK_CLOSED,
    SEAT_DESK_CORRECTION,
    SEAT_DESK_ANSWER /* the answer is in `why` */
};
/* What the pool hears of any seat. */
enum seat_pool { SEAT_POOL_NOTHING = 0, SEAT_POOL_OVERDUE, SEAT_POOL_DECLINED };
/* What the pool hears of a calibration. */
enum seat_calibration {
    SEAT_CALIBRATION_NOTHING = 0,
    SEAT_CALIBRATION_OPENED,
    SEAT_CALIBRATION_GONE,
    SEAT_CALIBRATION_WITHIN,
    SEAT_CALIBRATION_OUTSIDE
};
struct seat_effects {
    enum seat_desk desk;
    enum seat_notice_kind notice_kind;
    int32_t notice; /* proto enum ReaderNoticeKind; 0: none */
    enum seat_calibration calibration;
    enum seat_pool pool;
    char why[EXAM_WHY_MAX + 1];
};

struct wf_verdict seat_step(const void *policy, const void *before, const void *event, wf_time now,
                            void *after, void *effects);
wf_time seat_next_deadline(const void *policy, const void *state);
bool seat_is_valid(const void *state, const char **broken);
/* Offered, accepted, or opened. */
bool seat_is_live(const struct seat *seat);
/* Its reader has asked for a correction, or knows the writer of a released paper, and no one has
 * answered. */
bool seat_is_asking(const struct seat *seat);
/* Its sheet can no longer be unlocked. */
bool seat_is_final(const struct seat *seat);
/* Midnight UTC after the named day to answer the offer, or else to lock the sheet. */
wf_time seat_until(const struct seat *seat);
/* The first instant that is too late for that. */
wf_time seat_late_at(const struct seat *seat);

#endif
