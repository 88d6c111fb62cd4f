/* effect_core.h - the life of one letter: holds, attempts, retries, bounces, unknown results.
 * Pure. */
#ifndef EFFECT_CORE_H
#define EFFECT_CORE_H

#include "wf_days.h"
#include "wf_step.h"

enum {
    EFFECT_ATTEMPTS_MAX = 9, /* not counting stalls, or the relay's refusals of us */
    EFFECT_MISSING_MAX = 3,  /* attempts without an address */
    EFFECT_ARGUMENTS_MAX = 26,
    EFFECT_NAME_MAX = 48,    /* of a template or an argument */
    EFFECT_VALUE_MAX = 3000, /* of an argument: a whole list in words */
    EFFECT_DETAIL_MAX = 39,
    EFFECT_LATER_MS = 1000
};
#define EFFECT_OVERDUE (2 * WF_MINUTE)
#define EFFECT_RETENTION (30 * WF_DAY)
/* The longest wait after the relay refused us; pace_queue.c retries sooner. */
#define EFFECT_REFUSED_MAX (1 * WF_DAY)
/* After failing this long, a letter that announces a deadline is late. */
#define EFFECT_LATE_AFTER (30 * WF_MINUTE)
/* The same limit for a letter that waits in the queue longer than expected. */
#define EFFECT_PACED_LATE_AFTER (5 * WF_MINUTE)

enum effect_state {
#define EFFECT_STATE(symbol, name) EFFECT_##symbol,
#include "effect_states.def"
#undef EFFECT_STATE
    EFFECT_STATE_COUNT
};

enum effect_kind {
#define WF_TRANSITIONS(event, ...) EFFECT_ON_##event,
#include "effect_transitions.def"
#undef WF_TRANSITIONS
    EFFECT_KIND_COUNT
};

struct effect_argument {
    char name[EFFECT_NAME_MAX + 1];
    char value[EFFECT_VALUE_MAX + 1];
};

/* The request.  It holds no names or addresses. */
struct effect_mail {
    char template_name[EFFECT_NAME_MAX + 1];
    char to_person[WF_ID_MAX + 1];
    char about_person[WF_ID_MAX + 1]; /* "" if none */
    char association[WF_ID_MAX + 1];
    char link_application[WF_ID_MAX + 1]; /* "" if there is no link */
    uint32_t link_request;
    uint32_t link_generation;
    uint8_t link_purpose; /* the protocol's LinkPurpose */
    struct effect_argument arguments[EFFECT_ARGUMENTS_MAX];
    int32_t argument_count;
    bool never_resends;             /* the template forbids a second mail after an unknown result */
    bool announces;                 /* it names a deadline that moves if it is late */
    wf_time not_before;             /* 0: it leaves at once */
    bool has_no_portal;             /* its application was entered by hand */
    char instead_of[WF_ID_MAX + 1]; /* a letter that failed, whose link may be dead; "" if none */
    char language[3];               /* "": the association's */
    struct wf_address asker;
};

struct effect {
    enum effect_state state;
    uint32_t attempt;        /* made so far, including the current one */
    uint32_t uncounted;      /* stalls, refusals of us, and attempts before an operator's retry */
    uint32_t stalls;         /* attempts in a row that ended in our own trouble */
    uint32_t missing;        /* attempts that found no address */
    uint32_t possibly_twice; /* attempts with an unknown result */
    wf_time requested;
    wf_time asked; /* lost days are counted from here */
    wf_time begun; /* of the latest attempt, or of the wait for its turn */
    wf_time due;   /* overdue, next attempt or end of retention, by state */
    bool late;     /* the asker was told so, and has paused its deadline */
    bool unwanted; /* withdrawn during an attempt */
    bool listed;   /* `endorsectl mails list` shows it */
    char detail[EFFECT_DETAIL_MAX + 1];
    struct effect_mail mail;
};

struct effect_event {
    struct wf_event_meta meta;
    enum effect_kind kind;
    uint32_t attempt; /* results: which one ended */
    char detail[EFFECT_DETAIL_MAX + 1];
    bool is_unwanted;           /* NO_ADDRESS: the recipient has died, or the letter is outdated */
    bool is_our_fault;          /* SENT_BACK: the server refuses us, not the recipient */
    bool is_unfit;              /* REJECTED, SENT_BACK: for its size or content, not its address */
    bool is_paced;              /* REQUESTED: it waits for its turn */
    bool is_delayed;            /* ... and this minute has no room for it */
    enum effect_state state;    /* REPLACED: how the other letter ended */
    struct wf_named_days named; /* ACCEPTED, UNCERTAIN */
    struct effect_mail mail;    /* requested */
};

struct effect_effects {
    bool send;          /* start the attempt numbered `after->attempt` */
    bool report;        /* tell the asker how the letter ended */
    bool notifies_late; /* tell the asker to pause its deadline */
    bool ask_anew;      /* ask the asker for a new letter */
    bool end;           /* the aggregate's life is over */
};

/* The step's only input from the shell: whether the mail sender is full. */
struct effect_policy {
    bool full;
};

struct wf_verdict effect_step(const void *policy, const void *before, const void *event,
                              wf_time now, void *after, void *effects);
wf_time effect_next_deadline(const void *policy, const void *state);
bool effect_is_valid(const void *state, const char **broken);
/* The value of an argument, or NULL.  As with strchr(), the result is not const. */
char *effect_value(const struct effect_mail *mail, const char *name);
bool effect_has_value(const struct effect_mail *mail, const char *name);
/* Sets or adds an argument.  An empty value removes it, since some arguments count by being there. */
void effect_set_value(struct effect_mail *mail, const char *name, const char *value);
/* The argument that names the template's n-th deadline in effect_deadlines.def; NULL past the last. */
const char *effect_deadline(const char *template_name, unsigned n);
bool effect_ended(enum effect_state state);
/* Whether a letter in this state waits in the queue of pace_queue.c. */
bool effect_is_queued(enum effect_state state);
/* Whether a letter in this state ended undelivered and can be retried. */
bool effect_failed(enum effect_state state);
/* Whether our own trouble has held this letter long enough to tell operations. */
bool effect_is_stalled(const struct effect *effect);
/* Whether its `not_before` is the `due` of a wait for an Undo (wf_undo.h), and it has not gone on from there. */
bool effect_awaits_undo(const struct effect *effect);
/* Days that its recipient lost; 0 for a letter that announces nothing. */
int32_t effect_days_late(const struct effect *effect);

#endif
