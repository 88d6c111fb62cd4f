/* desk_seat_core.h - the machine `seat`: one reader's work on one text, under a random code.  Pure
 * (wf_step.h).  See SPEC.md, "A seat". */
#ifndef DESK_SEAT_CORE_H
#define DESK_SEAT_CORE_H

#include "wf_exam_feedback.h"
#include "wf_exam_form.h"
#include "wf_sealed_text.h"
#include "wf_step.h"

enum {
    DESK_SEAT_TEXT_MAX = 92 * 1024, /* of a sealed text, as exam passes it on */
    /* A sealed sheet has a score and a remark for each criterion, and much that does not depend on the rubric. */
    DESK_SEAT_SHEET_MAX = WF_EXAM_CRITERIA_MAX * (64 + WF_EXAM_REMARK_MAX) + 42 * 1024,
    DESK_SEAT_WORD_MAX = 40,
    DESK_SEAT_LANGUAGE_MAX = 35, /* a BCP 47 tag; same limit as the doors */
    DESK_SEAT_NO_POINTS = -1,
    DESK_SEAT_EXTRA_DAYS = 7
};
#define DESK_SEAT_WIPE_AGAIN WF_MINUTE

enum desk_seat_state_name {
#define DESK_SEAT_STATE(symbol, name) DESK_SEAT_##symbol,
#include "desk_seat_states.def"
#undef DESK_SEAT_STATE
    DESK_SEAT_STATE_COUNT
};

/* Kind 0 is TICK, so a zeroed event means that a deadline has passed. */
enum desk_seat_event_kind {
#define WF_TRANSITIONS(event, ...) DESK_SEAT_EVENT_##event,
#include "desk_seat_transitions.def"
#undef WF_TRANSITIONS
    DESK_SEAT_EVENT_COUNT
};

enum desk_seat_reason {
#define DESK_SEAT_REASON(symbol, code, text) DESK_SEAT_##symbol,
#include "desk_seat_reasons.def"
#undef DESK_SEAT_REASON
    DESK_SEAT_REASON_COUNT
};

enum desk_seat_known {
    DESK_SEAT_KNOWN_NONE = 0,
    DESK_SEAT_KNOWN_NO,
    DESK_SEAT_KNOWN_SUSPECT,
    DESK_SEAT_KNOWN_YES
};

/* Length and hash of bytes stored in the index. */
struct desk_seat_paper {
    uint32_t length; /* 0: none */
    uint8_t sha256[32];
};

/* When one sheet passes, by the rules that exam fixed for this paper.  The lists follow the form's order. */
struct desk_seat_pass_rule {
    int32_t pass_percent;
    int32_t total_max; /* 0: not known, as for an offer of an earlier release */
    int32_t weights[WF_EXAM_CRITERIA_MAX], floors[WF_EXAM_CRITERIA_MAX];
};

struct desk_seat_state {
    enum desk_seat_state_name state;
    char reader[WF_ID_MAX + 1];
    char form[WF_EXAM_ID_MAX + 1];
    char language[DESK_SEAT_LANGUAGE_MAX + 1];
    bool paused;
    uint32_t text_version;
    struct desk_seat_paper text; /* sealed */
    uint8_t text_sha256[32];     /* of the packed PaperText, as exam and intake have it */
    wf_date respond_by, due;
    bool moved;     /* the deadlines have moved since the offer */
    bool took_time; /* the reader has taken their extra week */
    struct desk_seat_pass_rule pass_rule;
    uint32_t sheet_version;       /* of the sheet that may be locked next, or that is locked */
    struct desk_seat_paper sheet; /* sealed */
    uint8_t sheet_sha256[32];     /* of the packed sheet; all zero until it is locked */
    wf_time offered_at, saved_at, locked_at; /* 0: not yet */
    enum desk_seat_known known;
    bool correction_asked;
    char answer[DESK_SEAT_WORD_MAX + 1]; /* why a request for a correction left it locked */
    wf_time wipe_at;                     /* when to delete the text's key again; 0: not needed */
};

/* What a reader entered, with criteria and comments named as the exam form names them. */
struct seat_sheet {
    int32_t score_count;
    struct seat_score {
        char criterion[DESK_SEAT_WORD_MAX + 1];
        int32_t points; /* or DESK_SEAT_NO_POINTS */
    } scores[WF_EXAM_CRITERIA_MAX];
    int32_t comment_count;
    char comments[WF_EXAM_COMMENTS_MAX][DESK_SEAT_WORD_MAX + 1];
    char feedback[WF_SEALED_MAX(WF_READER_FEEDBACK_MAX) + 1];
    char committee_note[WF_SEALED_MAX(WF_COMMITTEE_NOTE_MAX) + 1];
};

struct desk_seat_event {
    struct wf_event_meta meta;
    enum desk_seat_event_kind kind;
    char reader[WF_ID_MAX + 1]; /* for an offer, and a reader's acts */
    /* For an offer or a new text: */
    char form[WF_EXAM_ID_MAX + 1];
    char language[DESK_SEAT_LANGUAGE_MAX + 1];
    uint32_t text_version; /* also for a submitted sheet */
    uint8_t text_sha256[32];
    struct desk_seat_paper text;
    wf_date respond_by, due; /* also for an extension */
    struct desk_seat_pass_rule pass_rule;
    /* For an allowed correction, and for saving or submitting a sheet: */
    uint32_t sheet_version;
    struct desk_seat_paper sheet;
    uint8_t sheet_sha256[32];
    struct seat_sheet entered;
    /* For declining, stepping back, and the answer to a request for a correction: */
    char reason[DESK_SEAT_WORD_MAX + 1];
    char prompt[DESK_SEAT_WORD_MAX + 1];
    enum desk_seat_known known;
    uint8_t bytes[DESK_SEAT_TEXT_MAX]; /* the sealed text or sheet, for the index */
};

enum desk_seat_change { DESK_SEAT_KEEP = 0, DESK_SEAT_PUT, DESK_SEAT_DROP };

struct desk_seat_effects {
    bool list;   /* the reader's list changes */
    bool report; /* the event is reported to exam */
    enum desk_seat_change text, sheet;
    uint32_t forget_below; /* delete the keys of text versions below this; 0: none */
};

struct desk_seat_policy {
    const struct wf_materials *book;
};

struct wf_verdict desk_seat_step(const void *policy, const void *before, const void *event,
                                 wf_time now, void *after, void *effects);
wf_time desk_seat_next_deadline(const void *policy, const void *state);
bool desk_seat_is_valid(const void *state, const char **broken);

/* Returns why the sheet is refused, or 0.  A draft may lack scores. */
enum desk_seat_reason desk_seat_check_sheet(const struct wf_exam_form *form,
                                            const struct seat_sheet *sheet, bool draft);
/* Whether the reader may see the seat at all. */
bool desk_seat_is_there(const struct desk_seat_state *state);
/* The state that the reader's list shows for the seat; "" if the seat is not listed. */
const char *desk_seat_listed_state(const struct desk_seat_state *state);

#endif
