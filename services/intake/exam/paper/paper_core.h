/* paper_core.h - the essays of one attempt, from receipt to release; pure.  See SPEC.md, "Paper".
 *
 * Texts are sealed bytes here.  Add any new member of the state to the tables in paper_codec.c. */
#ifndef PAPER_CORE_H
#define PAPER_CORE_H

#include "application_core.h"
#include "redact_core.h"
#include "wf_lists.h"

enum {
    PAPER_HANDLE = EXAM_HANDLE,
    PAPER_SEALED_BYTES = 80 * 1024, /* answers of 64 KiB with their placeholders, sealed */
    PAPER_PEOPLE = 96,
    PAPER_TOKENS = 96,
    PAPER_TOKEN = 16,
    PAPER_HITS = 400,
    PAPER_PROPOSALS = 200, /* proposals stop at this many hits, to leave room for a redactor */
    PAPER_PROMPTS = 6,
    PAPER_OPERATORS = 8,
    PAPER_OPERATOR = 48,
    PAPER_EFFECTS = 2 * PAPER_PEOPLE + PAPER_OPERATORS + 8
};
#define PAPER_JOB_TIMEOUT WF_MINUTE
#define PAPER_CANARY_REDACTOR "canary-redactor" /* See operator/SPEC.md, "The canary's redactor". */
#define PAPER_UNBLIND_LIFE WF_HOUR

enum paper_state_id {
#define PAPER_STATE(symbol, name) PAPER_##symbol,
#include "paper_states.def"
#undef PAPER_STATE
    PAPER_STATE_COUNT
};
enum paper_event_id {
#define WF_TRANSITIONS(event, ...) PAPER_EVENT_##event,
#include "paper_transitions.def"
#undef WF_TRANSITIONS
    PAPER_EVENT_COUNT
};
enum paper_reason_id {
#define PAPER_REASON(symbol, code, text) PAPER_REASON_##symbol,
#include "paper_reasons.def"
#undef PAPER_REASON
    PAPER_REASON_COUNT
};

struct paper_blob {
    uint32_t length;
    uint8_t bytes[PAPER_SEALED_BYTES];
};
struct paper_person {
    char id[WF_ID_MAX + 1];
    int32_t role; /* the protocol's PaperRole */
};
struct paper_token {
    int32_t kind; /* the protocol's TokenKind */
    uint8_t bytes[PAPER_TOKEN];
};
enum paper_judgement { HIT_OPEN, HIT_GOES, HIT_STAYS };
struct paper_hit {
    int32_t prompt; /* index of the prompt on the form */
    uint32_t begin, end;
    uint8_t kind, rule; /* of redact_core.h */
    bool certain;
    uint8_t judgement; /* enum paper_judgement, for an uncertain hit */
    bool blank;        /* removed without a placeholder */
};
struct paper_named_hit { /* a hit in an event, which names its prompt */
    char prompt[EXAM_CODE + 1];
    struct paper_hit hit;
};
struct paper_text {
    uint32_t version; /* 0: no text has gone to exam */
    uint8_t sha256[32];
    struct paper_blob sealed;
};
struct paper_prompt {
    char id[EXAM_CODE + 1];
    uint32_t length; /* bytes of its answer; known when it was gathered */
};
struct paper_operator {
    char id[PAPER_OPERATOR + 1];
};
struct paper_unblinding {
    char requester[PAPER_OPERATOR + 1];
    int32_t requester_roles; /* one bit per role */
    wf_time requested;
    char approver[PAPER_OPERATOR + 1];
    wf_time approved;
};

struct paper_state {
    enum paper_state_id state;
    wf_time since, due;
    char application[WF_ID_MAX + 1];
    char person[WF_ID_MAX + 1]; /* the writer */
    char association[32];
    int32_t category, age_line;
    char form[EXAM_FORM + 1];
    char language[36];
    char rule_pack[EXAM_FORM + 1];
    uint32_t awaited;               /* linked records that have not answered yet */
    uint32_t gathering;             /* number of the last job */
    uint32_t gathered;              /* number of the job whose result arrived last */
    char questioned[EXAM_CODE + 1]; /* the prompt whose answer a reader reported */
    bool pulled;                    /* exam needs the text again, even unchanged */
    enum wf_redaction_check check;  /* fixed once a text has gone to exam */
    bool unread;                    /* a person must read it, even if nothing was found */
    bool read;                      /* a person has read it */
    /* Papers of earlier releases have none, since a new token could leave out a locked sheet. */
    bool has_nickname_tokens, has_short_name_tokens;
    char waiting[EXAM_CODE + 1]; /* exam's state name */
    uint32_t resolution;
    bool passed;
    int32_t score_hundredths, max;
    int32_t prompt_count, person_count, token_count, hit_count, excluded_count;
    struct paper_prompt prompts[PAPER_PROMPTS];
    struct paper_person people[PAPER_PEOPLE];
    struct paper_token tokens[PAPER_TOKENS];
    struct paper_hit hits[PAPER_HITS];
    struct paper_operator excluded[PAPER_OPERATORS];
    struct paper_unblinding unblinding;
    struct paper_blob answers;
    struct paper_text text;
};
#define COUNT_OF_tokens token_count
#define COUNT_OF_hits hit_count
#define COUNT_OF_excluded excluded_count

/* The operator behind a verified seal. */
struct paper_signer {
    char id[PAPER_OPERATOR + 1];
    int32_t roles; /* one bit per role */
    bool reads;
};

struct paper_event {
    struct wf_event_meta meta;
    enum paper_event_id kind;
    struct paper_signer signer;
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
            struct paper_prompt prompts[PAPER_PROMPTS];
            struct paper_person people[PAPER_PEOPLE];
            struct paper_blob answers;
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
            uint32_t lengths[PAPER_PROMPTS];
            struct paper_token tokens[PAPER_TOKENS];
            struct paper_named_hit hits[PAPER_HITS];
            struct paper_text text;
        } gathered;
        struct {
            uint32_t version;
            uint32_t gathering; /* the job whose hits the redactor saw; 0: not given */
            int32_t span_count;
            struct paper_named_hit spans[PAPER_HITS];
        } checked;
        struct application_paper_result result;
        char prompt[EXAM_CODE + 1];                               /* QUESTIONED */
        char waiting[EXAM_CODE + 1];                              /* WAITING */
        char feedback[WF_SEALED_MAX(WF_EDITED_FEEDBACK_MAX) + 1]; /* sealed for the applicant */
        int32_t appeal;
        bool hold;
    } is;
};

enum paper_effect_id {
    PAPER_EFFECT_NONE,
    PAPER_LINK,   /* index of the person; -1: the writer */
    PAPER_UNLINK, /* index as for PAPER_LINK */
    PAPER_GATHER, /* starts the redaction job */
    PAPER_SEAL,
    PAPER_REPLACE_TEXT,
    PAPER_CHANGE_TOKENS,
    PAPER_SEND_RESULT,
    PAPER_SEND_DOUBT,
    PAPER_SEND_FEEDBACK,
    PAPER_SEND_APPEAL,
    PAPER_SEND_HOLD,
    PAPER_SEND_VOID,
    PAPER_FORGET_KEY, /* starts the job that destroys the key */
    PAPER_EXCLUDE,    /* index of the operator */
    PAPER_QUEUE,      /* it waits for a redactor */
    PAPER_UNQUEUE
};
struct paper_effect {
    enum paper_effect_id kind;
    union {                  /* by `kind` */
        int32_t index;       /* LINK, UNLINK, EXCLUDE */
        int32_t appeal_kind; /* SEND_APPEAL */
        bool is_held;        /* SEND_HOLD; false: the hold is lifted */
    };
};
struct paper_effects {
    int32_t count;
    struct paper_effect list[PAPER_EFFECTS];
    struct application_paper_result result; /* SEND_RESULT */
};

struct wf_verdict paper_step(const void *policy, const void *before, const void *event, wf_time now,
                             void *after, void *effects);
wf_time paper_next_deadline(const void *policy, const void *state);
bool paper_is_valid(const void *state, const char **broken);
const char *paper_state_name(int state);
extern const struct wf_reason paper_reasons[PAPER_REASON_COUNT];

/* When a person checks the papers of this association, by its policy.
 * See redact/SPEC.md, "When a person checks". */
enum wf_redaction_check paper_check_policy(const struct wf_policy_book *book, const char *code,
                                           wf_time now);
/* Whether a passage stays removed even when a later job does not find it. */
bool paper_hit_lasts(const struct paper_hit *hit);
bool paper_is_canary(const struct paper_state *state);

/* Whether an operator may see the writer now.  See SPEC.md, "Unblinding". */
bool paper_is_unblinded_for(const struct paper_state *state, const char *operator_id, wf_time now);
/* Returns why this signer may not redact the paper, or NONE. */
enum paper_reason_id paper_may_redact(const struct paper_state *state,
                                      const struct paper_signer *signer);

#endif
