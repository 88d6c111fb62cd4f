/* intake_paper_core.h - the essays of one attempt, from receipt to release; pure.
 *
 * Texts are sealed bytes here.  Add any new member of the state to the tables in intake_paper_codec.c. */
#ifndef INTAKE_PAPER_CORE_H
#define INTAKE_PAPER_CORE_H

#include "application_core.h"
#include "redact_core.h"
#include "wf_lists.h"

enum {
    INTAKE_PAPER_HANDLE = EXAM_HANDLE,
    INTAKE_PAPER_SEALED_BYTES = 80 * 1024, /* answers of 64 KiB with their placeholders, sealed */
    INTAKE_PAPER_PEOPLE = 96,
    INTAKE_PAPER_TOKENS = 96,
    INTAKE_PAPER_TOKEN = 16,
    INTAKE_PAPER_HITS = 400,
    INTAKE_PAPER_PROPOSALS =
        200, /* proposals stop at this many hits, to leave room for a redactor */
    INTAKE_PAPER_PROMPTS = 6,
    INTAKE_PAPER_OPERATORS = 8,
    INTAKE_PAPER_OPERATOR = 48,
    INTAKE_PAPER_EFFECTS = 2 * INTAKE_PAPER_PEOPLE + INTAKE_PAPER_OPERATORS + 8
};
#define INTAKE_PAPER_JOB_TIMEOUT WF_MINUTE
#define INTAKE_PAPER_CANARY_REDACTOR "canary-redactor"
#define INTAKE_PAPER_UNBLIND_LIFE WF_HOUR

enum intake_paper_state_id {
#define INTAKE_PAPER_STATE(symbol, name) INTAKE_PAPER_##symbol,
#include "intake_paper_states.def"
#undef INTAKE_PAPER_STATE
    INTAKE_PAPER_STATE_COUNT
};
enum intake_paper_event_id {
#define WF_TRANSITIONS(event, ...) INTAKE_PAPER_EVENT_##event,
#include "intake_paper_transitions.def"
#undef WF_TRANSITIONS
    INTAKE_PAPER_EVENT_COUNT
};
enum intake_paper_reason_id {
#define INTAKE_PAPER_REASON(symbol, code, text) INTAKE_PAPER_REASON_##symbol,
#include "intake_paper_reasons.def"
#undef INTAKE_PAPER_REASON
    INTAKE_PAPER_REASON_COUNT
};

struct intake_paper_blob {
    uint32_t length;
    uint8_t bytes[INTAKE_PAPER_SEALED_BYTES];
};
struct intake_paper_person {
    char id[WF_ID_MAX + 1];
    int32_t role; /* the protocol's PaperRole */
};
struct intake_paper_token {
    int32_t kind; /* the protocol's TokenKind */
    uint8_t bytes[INTAKE_PAPER_TOKEN];
};
/* HIT_STAYS answers a doubt, and so ends if the hit becomes certain.  HIT_PUT_BACK overrules a certain hit. */
enum intake_paper_judgement { HIT_OPEN, HIT_GOES, HIT_STAYS, HIT_PUT_BACK };
struct intake_paper_hit {
    int32_t prompt; /* index of the prompt on the form */
    uint32_t begin, end;
    uint8_t kind, rule; /* of redact_core.h */
    bool certain;
    uint8_t judgement; /* enum intake_paper_judgement */
    bool blank;        /* removed without a placeholder */
};
struct intake_paper_named_hit { /* a hit in an event, which names its prompt */
    char prompt[APPLICATION_EXAM_CODE + 1];
    struct intake_paper_hit hit;
};
struct paper_text {
    uint32_t version; /* 0: no text has gone to exam */
    uint8_t sha256[32];
    struct intake_paper_blob sealed;
};
struct intake_paper_prompt {
    char id[APPLICATION_EXAM_CODE + 1];
    uint32_t length; /* bytes of its answer; known when it was gathered */
};
struct intake_paper_operator {
    char id[INTAKE_PAPER_OPERATOR + 1];
};
struct intake_paper_unblinding {
    char requester[INTAKE_PAPER_OPERATOR + 1];
    int32_t requester_roles; /* one bit per role */
    wf_time requested;
    char approver[INTAKE_PAPER_OPERATOR + 1];
    wf_time approved;
};

struct intake_paper_state {
    enum intake_paper_state_id state;
    wf_time since, due;
    char application[WF_ID_MAX + 1];
    char person[WF_ID_MAX + 1]; /* the writer */
    char association[32];
    int32_t category, age_line;
    char form[EXAM_FORM + 1];
    char language[36];
    char rule_pack[EXAM_FORM + 1];
    uint32_t awaited;                           /* linked records that have not answered yet */
    uint32_t gathering;                         /* number of the last job */
    uint32_t gathered;                          /* number of the job whose result arrived last */
    char questioned[APPLICATION_EXAM_CODE + 1]; /* the prompt whose answer a reader reported */
    bool pulled;                                /* exam needs the text again, even unchanged */
    enum wf_redaction_check check;              /* fixed once a text has gone to exam */
    bool unread; /* a person must read it, even if nothing was found */
    bool read;   /* a person has read it */
    /* Papers of earlier releases have none, since a new token could leave out a locked sheet. */
    bool has_nickname_tokens, has_short_name_tokens;
    char waiting[APPLICATION_EXAM_CODE + 1]; /* exam's state name */
    uint32_t resolution;
    bool passed;
    int32_t score_hundredths, max;
    int32_t prompt_count, person_count, token_count, hit_count, excluded_count;
    struct intake_paper_prompt prompts[INTAKE_PAPER_PROMPTS];
    struct intake_paper_person people[INTAKE_PAPER_PEOPLE];
    struct intake_paper_token tokens[INTAKE_PAPER_TOKENS];
    struct intake_paper_hit hits[INTAKE_PAPER_HITS];
    struct intake_paper_operator excluded[INTAKE_PAPER_OPERATORS];
    struct intake_paper_unblinding unblinding;
    struct intake_paper_blob answers;
    struct paper_text text;
};
#define COUNT_OF_tokens token_count
#define COUNT_OF_hits hit_count
#define COUNT_OF_excluded excluded_count

/* The operator behind a verified seal. */
struct intake_paper_signer {
    char id[INTAKE_PAPER_OPERATOR + 1];
    int32_t roles; /* one bit per role */
    bool reads;
};

struct intake_paper_event {
    struct wf_event_meta meta;
    enum intake_paper_event_id kind;
    struct intake_paper_signer signer;
    union {
        struct {
            char application[WF_ID_MAX + 1];
            char person[WF_ID_MAX + 1];
            char association[32];
            int32_t category, age_line;
            char form[EXAM_FORM + 1];
            char language[36];
            char rule_pack[EXAM_FORM + 1];
            int32_t prompt_count, person_count;
            struct intake_paper_prompt prompts[INTAKE_PAPER_PROMPTS];
            struct intake_paper_person people[INTAKE_PAPER_PEOPLE];
            struct intake_paper_blob answers;
        } received;
        struct {
            char person[WF_ID_MAX + 1];
            bool answer, erased;
        } touched;
        struct {
            uint32_t gathering;
            enum wf_redaction_check check;
            bool without_profile, crowded;
            int32_t token_count, hit_count;
            uint32_t lengths[INTAKE_PAPER_PROMPTS];
            struct intake_paper_token tokens[INTAKE_PAPER_TOKENS];
            struct intake_paper_named_hit hits[INTAKE_PAPER_HITS];
            struct paper_text text;
        } gathered;
        struct {
            uint32_t version;
            uint32_t gathering; /* the job whose hits the redactor saw; 0: not given */
            bool is_complete;   /* the spans are all that goes, so any other passage is put back */
            int32_t span_count;
            struct intake_paper_named_hit spans[INTAKE_PAPER_HITS];
        } checked;
        struct application_paper_result result;
        char prompt[APPLICATION_EXAM_CODE + 1];                   /* QUESTIONED */
        char waiting[APPLICATION_EXAM_CODE + 1];                  /* WAITING */
        char feedback[WF_SEALED_MAX(WF_EDITED_FEEDBACK_MAX) + 1]; /* sealed for the applicant */
        int32_t appeal;
        bool hold;
    } is;
};

enum intake_paper_effect_id {
    INTAKE_PAPER_EFFECT_NONE,
    INTAKE_PAPER_LINK,   /* index of the person; -1: the writer */
    INTAKE_PAPER_UNLINK, /* index as for INTAKE_PAPER_LINK */
    INTAKE_PAPER_GATHER, /* starts the redaction job */
    INTAKE_PAPER_SEAL,
    INTAKE_PAPER_REPLACE_TEXT,
    INTAKE_PAPER_CHANGE_TOKENS,
    INTAKE_PAPER_SEND_RESULT,
    INTAKE_PAPER_SEND_DOUBT,
    INTAKE_PAPER_SEND_FEEDBACK,
    INTAKE_PAPER_SEND_APPEAL,
    INTAKE_PAPER_SEND_HOLD,
    INTAKE_PAPER_SEND_VOID,
    INTAKE_PAPER_FORGET_KEY, /* starts the job that destroys the key */
    INTAKE_PAPER_EXCLUDE,    /* index of the operator */
    INTAKE_PAPER_QUEUE,      /* it waits for a redactor */
    INTAKE_PAPER_UNQUEUE
};
struct intake_paper_effect {
    enum intake_paper_effect_id kind;
    union {                  /* by `kind` */
        int32_t index;       /* LINK, UNLINK, EXCLUDE */
        int32_t appeal_kind; /* SEND_APPEAL */
        bool is_held;        /* SEND_HOLD; false: the hold is lifted */
    };
};
struct intake_paper_effects {
    int32_t count;
    struct intake_paper_effect list[INTAKE_PAPER_EFFECTS];
    struct application_paper_result result; /* SEND_RESULT */
};

struct wf_verdict intake_paper_step(const void *policy, const void *before, const void *event,
                                    wf_time now, void *after, void *effects);
wf_time intake_paper_next_deadline(const void *policy, const void *state);
bool intake_paper_is_valid(const void *state, const char **broken);
const char *intake_paper_state_name(int state);
extern const struct wf_reason intake_paper_reasons[INTAKE_PAPER_REASON_COUNT];

/* When a person checks the papers of this association, by its policy.
 * See SPEC.md, "Redaction". */
enum wf_redaction_check intake_paper_check_policy(const struct wf_policy_book *book,
                                                  const char *code, wf_time now);
/* Whether a passage stays removed even when a later job does not find it. */
bool intake_paper_hit_lasts(const struct intake_paper_hit *hit);
/* Whether a passage is removed as things stand. */
bool intake_paper_hit_goes(const struct intake_paper_hit *hit);
/* Whether it is removed, and no one can put it back. */
bool intake_paper_hit_is_final(const struct intake_paper_state *state,
                               const struct intake_paper_hit *hit);
bool intake_paper_is_canary(const struct intake_paper_state *state);

/* Whether an operator may see the writer now. */
bool intake_paper_is_unblinded_for(const struct intake_paper_state *state, const char *operator_id,
                                   wf_time now);
/* Returns why this signer may not redact the paper, or NONE. */
enum intake_paper_reason_id intake_paper_may_redact(const struct intake_paper_state *state,
                                                    const struct intake_paper_signer *signer);

#endif
