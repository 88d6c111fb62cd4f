/* seat_core.h - the machine `seat`: one reader's work on one text, under a random code.  DESK 2.
 * Pure (wf_step.h). */
#ifndef SEAT_CORE_H
#define SEAT_CORE_H

#include "wf_exam_form.h"
#include "wf_step.h"

enum {
    SEAT_TEXT_MAX = 92 * 1024,  /* of a sealed text, as exam passes it on */
    SEAT_SHEET_MAX = 48 * 1024, /* of a sealed sheet */
    SEAT_WORD_MAX = 40,
    SEAT_LANGUAGE_MAX = 35, /* a BCP 47 tag; same limit as the doors */
    SEAT_NO_POINTS = -1
};
#define SEAT_WIPE_AGAIN WF_MINUTE

enum seat_state_name {
#define SEAT_STATE(symbol, name) SEAT_##symbol,
#include "seat_states.def"
#undef SEAT_STATE
    SEAT_STATE_COUNT
};

/* A zeroed event is a tick. */
enum seat_event_kind {
#define WF_CELLS(event, ...) SEAT_EVENT_##event,
#include "seat_cells.def"
#undef WF_CELLS
    SEAT_EVENT_COUNT
};

enum seat_reason {
#define SEAT_REASON(symbol, code, text) SEAT_##symbol,
#include "seat_reasons.def"
#undef SEAT_REASON
    SEAT_REASON_COUNT
};

enum seat_known { SEAT_KNOWN_NONE = 0, SEAT_KNOWN_NO, SEAT_KNOWN_SUSPECT, SEAT_KNOWN_YES };

/* Length and hash of bytes stored in the index. */
struct seat_paper {
    uint32_t length; /* 0: none */
    uint8_t sha256[32];
};

struct seat_state {
    enum seat_state_name state;
    char reader[WF_ID_MAX + 1];
    char form[WF_EXAM_ID_MAX + 1];
    char language[SEAT_LANGUAGE_MAX + 1];
    bool paused;
    uint32_t text_version;
    struct seat_paper text;  /* sealed */
    uint8_t text_sha256[32]; /* of the packed PaperText, as exam and intake have it */
    wf_date respond_by, due;
    bool moved;               /* since the offer */
    uint32_t sheet_version;   /* of the sheet that may be locked next, or that is locked */
    struct seat_paper sheet;  /* sealed */
    uint8_t sheet_sha256[32]; /* of the packed sheet; all zero until it is locked */
    wf_time offered_at, saved_at, locked_at; /* 0: not yet */
    enum seat_known known;
    bool correction_asked;
    char answer[SEAT_WORD_MAX + 1]; /* why the sheet stays locked all the same */
    wf_time wipe_at;                /* 0: nothing to wipe */
};

/* What a reader entered, by the names of the form. */
struct seat_sheet {
    int32_t score_count;
    struct seat_score {
        char criterion[SEAT_WORD_MAX + 1];
        int32_t points; /* SEAT_NO_POINTS */
    } scores[WF_EXAM_CRITERIA_MAX];
    int32_t comment_count;
    char comments[WF_EXAM_COMMENTS_MAX][SEAT_WORD_MAX + 1];
};

struct seat_event {
    struct wf_event_meta meta;
    enum seat_event_kind kind;
    char reader[WF_ID_MAX + 1]; /* offered, acts */
    /* offered, text */
    char form[WF_EXAM_ID_MAX + 1];
    char language[SEAT_LANGUAGE_MAX + 1];
    uint32_t text_version; /* and submit */
    uint8_t text_sha256[32];
    struct seat_paper text;
    wf_date respond_by, due; /* and extended */
    /* allowed, save, submit */
    uint32_t sheet_version;
    struct seat_paper sheet;
    uint8_t sheet_sha256[32];
    struct seat_sheet entered;
    /* decline, recuse, answered */
    char reason[SEAT_WORD_MAX + 1];
    char prompt[SEAT_WORD_MAX + 1];
    enum seat_known known;
    uint8_t bytes[SEAT_TEXT_MAX]; /* of the text, or of the sheet: what goes into the index */
};

enum seat_change { SEAT_KEEP = 0, SEAT_PUT, SEAT_DROP };

struct seat_effects {
    bool list;   /* the reader's list changes */
    bool report; /* the event is reported to exam */
    enum seat_change text, sheet;
    uint32_t forget_below; /* keys of texts of a lower version are forgotten; 0: none */
};

struct seat_policy {
    const struct wf_exam_book *book;
};

struct wf_verdict seat_step(const void *policy, const void *before, const void *event, wf_time now,
                            void *after, void *effects);
wf_time seat_next_deadline(const void *policy, const void *state);
bool seat_holds(const void *state, const char **broken);

/* 0, or why the sheet cannot be taken.  draft: scores may be missing.  DESK 2.4. */
enum seat_reason seat_check_sheet(const struct wf_exam_form *form, const struct seat_sheet *sheet,
                                  bool draft);
/* May the reader see anything of it? */
bool seat_is_there(const struct seat_state *state);
/* What the list shows; "" when it shows nothing.  DESK 2.1. */
const char *seat_listed_state(const struct seat_state *state);

#endif
