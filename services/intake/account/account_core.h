/* account_core.h - one member of staff: roles, sign-in links, sessions, their own records, and what Today
 * remembers.  Pure. */
#ifndef ACCOUNT_CORE_H
#define ACCOUNT_CORE_H

#include "wf_account.h"
#include "wf_lists.h"
#include "wf_step.h"

enum {
    ACCOUNT_GRANTS = 64,
    ACCOUNT_SESSIONS = 16,
    ACCOUNT_LINKS = 32,
    ACCOUNT_MARKS = 200,
    ACCOUNT_TIES = 64,
    ACCOUNT_COORDINATORS = 512,
    ACCOUNT_SEALED = 320
};

enum account_state_id {
#define ACCOUNT_STATE(symbol, name) ACCOUNT_##symbol,
#include "account_states.def"
#undef ACCOUNT_STATE
    ACCOUNT_STATE_COUNT
};
enum account_event_id {
#define WF_TRANSITIONS(event, ...) ACCOUNT_EVENT_##event,
#include "account_transitions.def"
#undef WF_TRANSITIONS
    ACCOUNT_EVENT_COUNT
};
enum account_reason_id {
#define ACCOUNT_REASON(symbol, code, text) ACCOUNT_REASON_##symbol,
#include "account_reasons.def"
#undef ACCOUNT_REASON
    ACCOUNT_REASON_COUNT
};

struct account_sealed {
    uint32_t length;
    uint8_t bytes[ACCOUNT_SEALED];
};
struct account_grant {
    char association[STAFF_SCOPE_MAX + 1];
    uint32_t role;
    char person[WF_ID_MAX + 1];              /* "": the account's own id */
    char given_by[STAFF_ACCOUNT_LENGTH + 1]; /* "": the terminal, or not known */
    wf_time since;
    wf_time visit, visit_before; /* to Today: the latest visit, and the last before a long pause */
    wf_date notified_on;         /* of the latest daily email */
};
/* Sessions and links end by the machine's clock. */
struct account_session {
    uint8_t sha256[32];
    wf_time until;
};
struct account_link {
    uint32_t number;
    wf_time until;
};
/* A line of Today that is set aside, or that an email has counted.  At `ops`, the lines are conditions. */
struct account_mark {
    char association[STAFF_SCOPE_MAX + 1];
    uint32_t line;
    wf_date until;
};
/* Whether a person's record is the account holder's own.  Stored: never change a number. */
enum account_tie_kind {
    ACCOUNT_UNSAID = 0,
    ACCOUNT_TIED = 1,
    ACCOUNT_DENIED = 2, /* by the owner: the record stays closed until a colleague agrees */
    ACCOUNT_UNTIED = 3  /* by a colleague: this answers a matching name or address */
};
struct account_tie {
    char person[WF_ID_MAX + 1];
    uint32_t kind;
};
struct account_scope {
    char association[STAFF_SCOPE_MAX + 1];
    uint32_t roles; /* ended roles at that association; 0 in older accounts */
};

struct account_state {
    struct account_sealed name, email;
    struct account_sealed invited_name; /* once the owner has changed their name */
    wf_time answered_at;                /* when the owner said which records are theirs; 0: never */
    wf_time erase_at;                   /* 0: no erasure waits */
    wf_time key_due;                    /* when to destroy the key again; 0: done */
    wf_time erased_at;                  /* earlier entries of the Record show no name */
    int32_t tie_count, former_count;
    struct account_tie ties[ACCOUNT_TIES];
    struct account_scope former[ACCOUNT_GRANTS]; /* where a role has ended */
    uint32_t mails_off;                          /* enum staff_mail bits */
    wf_time links_after;                         /* links that expire by then count as used */
    wf_time mailed_since;
    int32_t mailed; /* links emailed since then */
    int32_t grant_count, session_count, used_count, aside_count, notified_count;
    struct account_grant grants[ACCOUNT_GRANTS];
    struct account_session sessions[ACCOUNT_SESSIONS];
    struct account_link used[ACCOUNT_LINKS];
    struct account_mark aside[ACCOUNT_MARKS], emailed[ACCOUNT_MARKS];
};
#define COUNT_OF_ties tie_count
#define COUNT_OF_grants grant_count
#define COUNT_OF_former former_count
#define COUNT_OF_used used_count
#define COUNT_OF_sessions session_count
#define COUNT_OF_aside aside_count

struct account_event {
    struct wf_event_meta meta;
    enum account_event_id kind;
    wf_time wall;
    struct account_grant grant; /* association, role, person, and given_by */
    struct account_sealed name, email;
    char portal[WF_ID_MAX + 1];
    bool is_quiet, is_reminder, is_over, is_concerned, is_alone;
    struct account_link link;
    uint8_t session[32];
    uint32_t line, mails_off;
    wf_date day;
    int32_t line_count, coordinator_count;
    uint32_t lines[ACCOUNT_MARKS];
    char coordinators[ACCOUNT_COORDINATORS][STAFF_ACCOUNT_LENGTH + 1];
};

struct account_effects {
    enum account_mail {
        ACCOUNT_MAIL_NONE,
        ACCOUNT_MAIL_INVITATION,
        ACCOUNT_MAIL_LINK,
        ACCOUNT_MAIL_WAITING,
        ACCOUNT_MAIL_REVIEW,
        ACCOUNT_MAIL_REVIEW_OVER,
        ACCOUNT_MAIL_PRINTED,
        ACCOUNT_MAIL_CONDITIONS
    } mail;
    bool destroys_key;
    int32_t new_lines;
};

/* The policy is a struct intake_policy. */
struct wf_verdict account_step(const void *policy, const void *before, const void *event,
                               wf_time now, void *after, void *effects);
wf_time account_next_deadline(const void *policy, const void *state);
enum account_tie_kind account_tie_of(const struct account_state *account, const char *person);
/* The roles that the account has there, as bits. */
uint32_t account_roles(const struct account_state *account); /* anywhere */
uint32_t account_roles_at(const struct account_state *account, const char *association);
/* Of several roles with a Today, the first keeps the visits and gets the daily email.  0: none. */
uint32_t account_today_role(const struct account_state *account, const char *association);
bool account_is_valid(const void *state, const char **broken);
bool account_has_session(const struct account_state *account, const uint8_t sha256[static 32],
                         wf_time wall);
bool account_mails_link(const struct account_state *account, wf_time wall);
bool account_takes_link(const struct account_state *account, struct account_link link,
                        wf_time wall);
extern const struct wf_reason account_reasons[ACCOUNT_REASON_COUNT];

#endif
