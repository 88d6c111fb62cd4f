/* reader_core.h - an exam reader under a random name: what exam may know, and the mails; pure.
 *
 * When a struct of the state changes: add the member to the table of reader_codec.c. */
#ifndef READER_CORE_H
#define READER_CORE_H

#include "intake_paper_core.h"
#include "wf_lists.h"
#include "wf_sealed_text.h"
#include "wf_staff.h"

enum {
    READER_QUALIFICATIONS = 16,
    READER_LANGUAGES = 8,
    READER_SPANS = 16,
    READER_AVOIDS = 64,
    READER_OFFICES = 64,  /* associations of one installation */
    READER_LINK_DAYS = 7, /* assumed: no association specifies it */
    READER_LINKS_A_DAY = 20
};
#define READER_CALL_PAUSE (6 * WF_HOUR) /* between two emails that call a redactor */

enum reader_state_id {
#define READER_STATE(symbol, name) READER_##symbol,
#include "reader_states.def"
#undef READER_STATE
    READER_STATE_COUNT
};
enum reader_event_id {
#define WF_TRANSITIONS(symbol, ...) READER_EVENT_##symbol,
#include "reader_transitions.def"
#undef WF_TRANSITIONS
    READER_EVENT_COUNT
};
enum reader_notice_id { /* the protocol's ReaderNoticeKind */
                        READER_NOTICE_NONE,
                        READER_NOTICE_OFFERED,
                        READER_NOTICE_REMINDER,
                        READER_NOTICE_LAST,
                        READER_NOTICE_UNLOCKED,
                        READER_NOTICE_ANSWERED,
                        READER_NOTICE_CLOSED,
                        READER_NOTICE_OVERDUE,
                        READER_NOTICE_EXTENDED,
                        READER_NOTICE_LINK,    /* requested by the reader */
                        READER_NOTICE_WELCOME, /* this and the next: to a redactor */
                        READER_NOTICE_CHECK,
                        READER_NOTICE_INVITED, /* this and the next ask for a reader's details */
                        READER_NOTICE_DETAILS,
                        READER_NOTICE_ENDED /* by a chief reader */
};
enum reader_reason_id {
#define READER_REASON(symbol, code, text) READER_BECAUSE_##symbol,
#include "reader_reasons.def"
#undef READER_REASON
    READER_REASON_COUNT
};
/* The protocol's ReaderOrderKind. */
enum reader_order {
    READER_SET_TERMS = 1,
    READER_PAUSE,
    READER_END,
    READER_RESUME,
    READER_WRITE,
    READER_FOLLOW,
    READER_AGREE,
    READER_DISENROLL /* only a restore orders it */
};
/* The parts of an enrollment.  Stored: never change a number. */
enum {
    READER_PART_QUALIFICATIONS = 1,
    READER_PART_LANGUAGES = 2,
    READER_PART_CAPACITY = 4,
    READER_PART_AWAY = 8
};

struct reader_qualification {
    int32_t category;
    char form[EXAM_FORM + 1];
    wf_date until;
};
struct reader_language {
    char code[36];
};
struct reader_span {
    wf_date from, until;
};
struct reader_enrolment {
    int32_t capacity, window_days;
    bool active;
    int32_t qualification_count, language_count, span_count;
    struct reader_qualification qualifications[READER_QUALIFICATIONS];
    struct reader_language languages[READER_LANGUAGES];
    struct reader_span spans[READER_SPANS];
};
#define COUNT_OF_spans span_count
#define COUNT_OF_qualifications qualification_count

/* Sealed lines, which only the reader enters and reads. */
struct reader_knows {
    char people[WF_SEALED_MAX(2000) + 1], workplaces[WF_SEALED_MAX(2000) + 1];
};

/* A chief reader's or an operator's word on whether the reader gets an association's papers. */
struct reader_agreement {
    char association[STAFF_SCOPE_MAX + 1]; /* in an event, "" is none, and STAFF_NETWORK is all */
    bool agrees;
};

struct reader_state {
    enum reader_state_id state;
    char person[WF_ID_MAX + 1];
    wf_time due;        /* when to retry a running job; 0: none is running */
    uint32_t gathering; /* number of the last job */
    bool erased;
    bool is_unconfirmed;    /* their links go to another address than the one on record */
    uint32_t confirmations; /* of a redactor's address; each ends the passes before it */
    bool redacts;           /* the account of a redactor: exam never hears of it */
    wf_time called_at;
    bool call_waits; /* another paper has arrived since called_at */
    uint32_t link;   /* number of the last link */
    wf_date links_on;
    int32_t links_today;
    int32_t token_count;
    struct reader_enrolment enrolment;
    struct intake_paper_token tokens[INTAKE_PAPER_TOKENS];
    char office[STAFF_SCOPE_MAX + 1]; /* the inviting office; "": enrolled by a portal */
    wf_time invited_at;               /* when an unanswered invitation was sent; else 0 */
    wf_time answered_at;              /* when they last saved their details; 0: never */
    bool is_paused, has_ended, is_double, has_bounced;
    bool is_registrar;    /* now or formerly, so they cannot use the desk */
    uint32_t former_link; /* the last link that went to a former address */
    uint32_t own_parts;   /* READER_PART_ bits that a portal can no longer change */
    uint32_t revision;    /* counts the changes to those parts */
    struct reader_knows knows;
    int32_t avoid_count;
    struct intake_paper_token avoids[READER_AVOIDS];
    bool is_limited; /* to their portal's associations, and those that agree */
    int32_t agreement_count, office_count;
    struct reader_agreement agreements[READER_OFFICES];
    struct intake_paper_token offices[READER_OFFICES]; /* as on their last card */
};
#define COUNT_OF_tokens token_count
#define COUNT_OF_agreements agreement_count

struct reader_event {
    struct wf_event_meta meta;
    enum reader_event_id kind;
    bool is_readdressed;               /* TOUCHED */
    struct reader_agreement agreement; /* PUT, ORDERED */
    union {
        struct {
            char person[WF_ID_MAX + 1];
            struct reader_enrolment enrolment;
            bool is_change, sets_active, sets_capacity; /* a change leaves the rest as it is */
            bool is_limited;
            char office[STAFF_SCOPE_MAX + 1];
        } put;
        struct { /* ORDERED, DETAILS */
            enum reader_order order;
            uint32_t revision;
            struct reader_enrolment terms;
            struct reader_knows knows;
        } set;
        uint32_t link; /* BOUNCED */
        struct {
            char person[WF_ID_MAX + 1];
            bool welcome;
            uint32_t confirmations;
        } called;
        bool erased; /* TOUCHED */
        struct {
            uint32_t gathering;
            bool is_unconfirmed;
            int32_t token_count;
            struct intake_paper_token tokens[INTAKE_PAPER_TOKENS];
            bool is_double, is_registrar;
            int32_t avoid_count;
            struct intake_paper_token avoids[READER_AVOIDS];
            int32_t office_count;
            struct intake_paper_token offices[READER_OFFICES];
        } gathered;
        struct {
            enum reader_notice_id kind;
            wf_date due;
            wf_date
                scores_due; /* only while the paper is offered; `due` is then the day to answer by */
        } notice;
        struct {
            wf_date due;
            bool waiting;
            uint32_t days;
        } delay;
    } is;
};

enum reader_effect_id {
    READER_EFFECT_NONE,
    READER_GATHER,
    READER_SEND_CARD,
    READER_MAIL,
    READER_SEND_DELAY,
    READER_END_LINKS
};
struct reader_effects {
    int32_t count;
    enum reader_effect_id list[3];
    enum reader_notice_id notice; /* MAIL */
    wf_date due, scores_due;
    wf_date until; /* the link's last day */
};

struct wf_verdict reader_step(const void *policy, const void *before, const void *event,
                              wf_time now, void *after, void *effects);
wf_time reader_next_deadline(const void *policy, const void *state);
bool reader_is_valid(const void *state, const char **broken);
const char *reader_state_name(int state);
bool reader_gets_papers(const struct reader_state *state);
/* Whether ending their reading now would email them. */
bool reader_hears_of_end(const struct reader_state *state);
/* Whether there may be an association whose papers the reader does not get. */
bool reader_has_offices(const struct reader_state *state);
extern const struct wf_reason reader_reasons[READER_REASON_COUNT];

#endif
