/* reader_core.h - an exam reader under a random name: what exam may know, and the mails; pure.  SPEC 12.
 *
 * When a struct of the state changes: add the member to the table of reader_codec.c. */
#ifndef READER_CORE_H
#define READER_CORE_H

#include "paper_core.h"

enum {
    READER_QUALIFICATIONS = 16,
    READER_LANGUAGES = 8,
    READER_SPANS = 16,
    READER_LINK_DAYS = 7, /* assumed */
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
#define WF_CELLS(symbol, ...) READER_EVENT_##symbol,
#include "reader_cells.def"
#undef WF_CELLS
    READER_EVENT_COUNT
};
enum reader_notice_id { /* the protocol's ReaderNoticeKind */
                        READER_NOTICE_NONE,
                        READER_NOTICE_OFFERED,
                        READER_NOTICE_REMINDER,
                        READER_NOTICE_LAST,
                        READER_NOTICE_LINK,    /* requested by the reader */
                        READER_NOTICE_WELCOME, /* this and the next: to a redactor */
                        READER_NOTICE_CHECK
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
    bool call_waits; /* another paper came since */
    uint32_t link;   /* number of the last link */
    wf_date links_on;
    int32_t links_today;
    int32_t token_count;
    struct reader_enrolment enrolment;
    struct paper_token tokens[PAPER_TOKENS];
};

struct reader_event {
    struct wf_event_meta meta;
    enum reader_event_id kind;
    bool is_readdressed; /* TOUCHED */
    union {
        struct {
            char person[WF_ID_MAX + 1];
            struct reader_enrolment enrolment;
            bool is_change, sets_active, sets_capacity; /* a change leaves the rest as it is */
        } put;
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
            struct paper_token tokens[PAPER_TOKENS];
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
    enum reader_effect_id list[2];
    enum reader_notice_id notice; /* MAIL */
    wf_date due, scores_due;
    wf_date until; /* the link's last day */
};

struct wf_verdict reader_step(const void *policy, const void *before, const void *event,
                              wf_time now, void *after, void *effects);
wf_time reader_next_deadline(const void *policy, const void *state);
bool reader_holds(const void *state, const char **broken);
const char *reader_state_name(enum reader_state_id state);
extern const struct wf_reason reader_reasons[1];

#endif
