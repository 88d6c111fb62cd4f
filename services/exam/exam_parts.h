/* exam_parts.h - what the machines of endorse-exam share: sizes, sheets, tokens, settings.  Pure. */
#ifndef EXAM_PARTS_H
#define EXAM_PARTS_H

#include "adjudicate_core.h"
#include "wf_exam_feedback.h"
#include "wf_sealed_text.h"
#include "wf_step.h"

#include <string.h>

enum {
    EXAM_NAME_MAX = 40,     /* of a form, a prompt, a comment */
    EXAM_LANGUAGE_MAX = 35, /* a BCP 47 tag; same limit as the doors */
    EXAM_WHY_MAX = 40,      /* codes of reasons */
    EXAM_ID_MAX = 32,       /* handles and readers: 26 characters in use */
    EXAM_CODE = 13,         /* 12 characters and one to check */
    EXAM_TOKEN = 16,
    EXAM_OFFICE_TOKEN = 1,  /* the index of the token that stands for a paper's association */
    EXAM_TOKENS_MAX = 96,   /* as many as intake sends: a paper with more would be parked */
    EXAM_COMMENTS_MAX = 40, /* of a sheet: the whole bank of a form */
    EXAM_TEXT_MAX = 92 * 1024,
    EXAM_KEY_MAX = 256,
    EXAM_SLOTS = 3,    /* the pair and the third */
    EXAM_LENT_MAX = 8, /* calibrations per paper: each bars a reader from its appeal */
    EXAM_CERTIFICATE_MAX = 480,
    EXAM_NIGHT_HOUR = 2,    /* UTC hour of the nightly planning */
    EXAM_REMINDER_HOUR = 9, /* of reminders, UTC */
    EXAM_REMINDERS_MAX = 3,
    EXAM_DEADLINE_HOUR = 12,  /* UTC, after the named day, which has then ended everywhere */
    EXAM_LATE_APPEAL_DAYS = 7 /* for an appeal that intake accepted on the last day */
};

enum { EXAM_KNOWN_YES = 3 };    /* WRITER_KNOWN_YES */
enum { EXAM_TOKEN_AUTHOR = 6 }; /* TOKEN_AUTHOR; exam_decoding.c asserts that they match */
struct exam_token {
    int32_t kind; /* proto enum TokenKind */
    uint8_t bytes[EXAM_TOKEN];
};

struct exam_comment {
    char code[EXAM_NAME_MAX + 1];
};

/* What a reader wrote for others, sealed under a key that exam does not have. */
struct exam_words {
    char feedback[WF_SEALED_MAX(WF_READER_FEEDBACK_MAX) + 1];
    char committee_note[WF_SEALED_MAX(WF_COMMITTEE_NOTE_MAX) + 1];
};

struct exam_sheet {
    uint32_t version; /* 0: no sheet */
    uint32_t text_version;
    int32_t points[WF_EXAM_CRITERIA_MAX]; /* in the pack's order */
    uint8_t sha256[32];
    int32_t comment_count;
    struct exam_comment comments[EXAM_COMMENTS_MAX];
};

/* Points by name, as they come. */
struct exam_scores {
    int32_t count; /* as received; the core refuses extra ones */
    char criterion[WF_EXAM_CRITERIA_MAX][EXAM_NAME_MAX + 1];
    int32_t points[WF_EXAM_CRITERIA_MAX];
};
enum exam_scores_problem {
    EXAM_SCORES_OK = 0,
    EXAM_SCORES_UNKNOWN, /* not in the rubric, or scored twice */
    EXAM_SCORES_MISSING,
    EXAM_SCORES_RANGE
};
/* Puts the scores in the pack's order, and checks that each criterion is scored once, in range. */
enum exam_scores_problem exam_scores_take(const struct adjudicate_pack *pack,
                                          const struct exam_scores *scores,
                                          int32_t points[static WF_EXAM_CRITERIA_MAX]);

struct exam_text {
    uint32_t version;
    uint8_t sha256[32];
    uint32_t length;
    uint8_t sealed[EXAM_TEXT_MAX];
};

/* An email to a reader did not leave on time. */
struct exam_delay {
    char reader[EXAM_ID_MAX + 1];
    wf_date due;  /* the deadline that the email names */
    bool waiting; /* the email is still unsent */
    int32_t days; /* days that the reader lost; known once the delay ends */
};

/* Bits of the wire's OperatorRole. */
enum { EXAM_COORDINATOR = 1 << 1, EXAM_CHIEF_READER = 1 << 5, EXAM_COMMITTEE = 1 << 6 };

/* Who signed an act, as verified by the shell. */
struct exam_operator {
    char id[WF_ID_MAX + 1];
    uint32_t roles; /* bit per proto enum OperatorRole */
    bool members_known;
};

/* What step() and next_deadline() get as policy. */
struct exam_policy {
    int32_t respond_days, due_days, grace_days;
    int32_t attestation_hours, gate_hold_hours;
    int32_t committee_members;
    int32_t calibration_percent; /* of a reader's seats; 0: none */
    int32_t keep_text_days;      /* 0: forever */
};

/* Midnight UTC at the end of the day that is `days` after `now`. */
wf_time exam_end_of_day(wf_time now, int32_t days);
/* Makes a seat's code: 12 characters from 60 random bits, and a check character. */
void exam_code(const uint8_t random[static 8], char code[static EXAM_CODE + 1]);

#endif
