/* standing_core.h - what one person holds at one association, and until when.  Pure.  SPEC 1, 2, 3.
 *
 * Dates of a state are 0 where there is none, so that an all-zero state is an empty one; no date of
 * an endorsement lies in 1970. */
#ifndef STANDING_CORE_H
#define STANDING_CORE_H

#include "wf_policy.h"
#include "wf_step.h"

enum {
    STANDING_DESIGNATIONS_MAX = 16, /* 8 categories on 2 age lines */
    STANDING_PAYMENTS_MAX = 32,     /* those of cycles that are over make room; SPEC 7 */
    STANDING_ACTIVITIES_MAX = 128,
    STANDING_EXCEPTIONS_MAX = 16,
    STANDING_MAILS_MAX = 4,
    STANDING_WHY_MAX = 200,    /* bytes of a reason that somebody gave */
    STANDING_FAIR_DAYS = 30,   /* the least that is left when a deadline is given anew; SPEC 2.16 */
    STANDING_ASK_MINUTES = 15, /* what is told together has come by then */
    STANDING_UNDO_DAYS = 30,   /* so long an import can be taken back */
    STANDING_EDITION_MAX = 31,
    STANDING_TYPE_MAX = 64 /* a name of messages.def */
};

enum standing_phase {
#define STANDING_STATE(symbol, name, waits) STANDING_##symbol,
#include "standing_states.def"
#undef STANDING_STATE
    STANDING_STATE_COUNT
};

enum standing_kind {
#define WF_CELLS(event, ...) STANDING_ON_##event,
#include "standing_cells.def"
#undef WF_CELLS
    STANDING_EVENT_COUNT
};

enum standing_reason {
#define STANDING_REASON(symbol, code, text) STANDING_BECAUSE_##symbol,
#include "standing_reasons.def"
#undef STANDING_REASON
    STANDING_REASON_COUNT
};

enum standing_doubt {
#define STANDING_DOUBT(symbol, code, rule, text) STANDING_DOUBT_##symbol,
#include "standing_doubts.def"
#undef STANDING_DOUBT
    STANDING_DOUBT_COUNT
};

/* Of one designation; the numbers of the protocol's StandingStatus. */
enum standing_status {
    STANDING_IS_NOTHING = 0,
    STANDING_IS_ACTIVE = 1,
    STANDING_IS_LAPSED = 2,
    STANDING_IS_ON_LEAVE = 3,
    STANDING_IS_SANCTIONED = 4,
    STANDING_IS_ARCHIVED = 5,
    STANDING_IS_EMERITUS = 6,
    STANDING_IS_ERASED = 7
};

/* SPEC 2.12: the answer that an audit waits for, or what became of it. */
enum standing_audit {
    STANDING_AUDIT_NONE = 0,
    STANDING_AUDIT_NEXT,  /* the next renewal is audited, whatever the draw */
    STANDING_AUDIT_ASKED, /* waits for its answer, until audit_until */
    STANDING_AUDIT_FAILED /* not satisfied, or not answered in time: the coordinator decides */
};

/* What can be taken back; the numbers of the protocol's StandingChange. */
enum standing_change {
    STANDING_CHANGE_SANCTION = 1,
    STANDING_CHANGE_LEAVE,
    STANDING_CHANGE_RETIREMENT
};

/* Of an activity; the numbers of the protocol's TrainingTopic. */
enum standing_topic { STANDING_TOPIC_IMH = 1, STANDING_TOPIC_DEI, STANDING_TOPIC_GIVING_RSC };

/* Of a payment; the numbers of the protocol's FeeKind. */
enum standing_fee {
    STANDING_FEE_RENEWAL = 3,
    STANDING_FEE_LATE = 4,
    STANDING_FEE_REINSTATEMENT = 5
};

/* What a designation was held for: the cycle that runs, or the one before it. */
struct standing_term {
    wf_date due;        /* its last day */
    wf_date hours_from; /* hours count from this day on */
    wf_date renewal_on; /* the day of its renewal form; 0: none */
    bool gives_rsc;     /* as that form says */
};

struct standing_designation {
    int32_t category, age_line; /* numbers of the protocol */
    enum standing_status status;
    wf_date since;
    wf_date applied_on;  /* the application was submitted */
    wf_date endorsed_on; /* and approved */
    struct standing_term term;
    struct standing_term last;       /* the renewal before, which can be taken back; due 0: none */
    char application[WF_ID_MAX + 1]; /* that earned it, or the import that it came with */
    char edition[STANDING_EDITION_MAX + 1]; /* of the policy that granted it */
    bool overdue;         /* LAPSED for want of a renewal, which facts of its days still complete */
    wf_date active_since; /* `since` as it was before it went out; SPEC 2.15 */
    /* Ways out, each by its first day; 0: none.  They stay until the next one, so that a mistaken one
     * can be taken back. */
    wf_date leave_on, leave_until, retired_on, sanctioned_on;
    wf_date imported_on; /* 0: it was earned here */
    bool unreleased;     /* imported, and nobody has checked it yet */
    bool is_due_given;   /* the first due day is as somebody kept it, whatever the rules give */
    enum standing_status status_over; /* what a grant replaced */
    wf_date since_over;
};

struct standing_payment {
    char id[WF_ID_MAX + 1];
    int64_t amount_minor;
    wf_date paid_on;
    int32_t kind;           /* enum standing_fee; 0: a renewal's, from before kinds were kept */
    int64_t refunded_minor; /* shown */
    int64_t lost_minor;     /* of that: what had granted nothing yet, and counts no more */
};

/* Hours that the person has done, once for all designations.  SPEC 2.11. */
struct standing_activity {
    char id[WF_ID_MAX + 1];
    int32_t topic; /* 0: RSC alone */
    int32_t training_hundredths, rsc_hundredths;
    wf_date from, until;
    bool peer, reviewing, provider_named;
    uint32_t provider_categories; /* bits by Category: what the provider was endorsed as then; bit
                                     0: vetted */
};

/* Somebody at the association decided beyond the rules.  SPEC 2.16. */
struct standing_exception {
    char id[WF_ID_MAX + 1];
    char requirement[WF_ID_MAX + 1]; /* its code: waived */
    char entry[WF_ID_MAX + 1];       /* or an activity: it counts whole */
    char decided_by[WF_ID_MAX + 1];
    char why[STANDING_WHY_MAX + 1];
    wf_date due; /* of the cycle that it is for; 0: a return */
};

/* What belongs to one cycle: the running one, or the one before. */
struct standing_cycle {
    wf_date due;            /* 0: none runs; the signature below is then for a return */
    wf_date ethics_on;      /* the code was signed */
    wf_date no_sanction_on; /* attested */
    wf_date extended_until; /* more time was given; 0: none */
    bool extended_late;     /* in the grace: what is late stays late */
    wf_date paid_from;      /* payments count for it from this day on */
    wf_date paid_until;     /* and those until this day are used up by it; 0: none yet */
    int32_t reminders;      /* sent or skipped */
    int32_t given;          /* all its days are so many days later: letters were late.  SPEC 3.1 */
};

/* SPEC 3.1: what a letter announces. */
enum standing_end {
    STANDING_END_RENEWAL,
    STANDING_END_AUDIT,
    STANDING_END_LEAVE,
    STANDING_END_COUNT
};
/* A letter that announces it and has not left. */
struct standing_late {
    char letter[WF_ID_MAX + 1]; /* "": none */
    wf_date since;
    wf_date due;      /* RENEWAL: of its cycle */
    wf_date given_on; /* lost days were given back last; 0: never */
};

struct standing {
    enum standing_phase phase;
    wf_date phase_since; /* there; 0: unknown */
    char association[sizeof((struct wf_association *)0)->id];
    char person[WF_ID_MAX + 1];
    struct standing_cycle cycle; /* due: the earliest due day of the active designations */
    struct standing_cycle last;  /* the one that was before it */
    char joined_to[WF_ID_MAX +
                   1];    /* this record of the person ended in another one; "": it did not */
    wf_date member_until; /* the last day a membership is known for */
    wf_date leave_until;  /* LEAVE: its last day */
    wf_date return_on;    /* RETURNING: the day it was asked for */
    wf_date lifted_on;    /* a sanction was lifted and the person is not back yet; else 0 */
    bool gives_rsc;       /* as the last form said */
    enum standing_audit audit;
    wf_date audit_until; /* ASKED: the last day of its answer */
    uint64_t audit_seed; /* of the last draw; 0: none was made */
    wf_time asks_at;     /* the letter that asks for what is missing leaves then; 0: none waits */
    struct standing_late late[STANDING_END_COUNT];
    int32_t payment_count;
    int32_t designation_count;
    int32_t activity_count;
    int32_t exception_count;
    struct standing_payment payments[STANDING_PAYMENTS_MAX]; /* by day, then id */
    struct standing_designation designations[STANDING_DESIGNATIONS_MAX];
    struct standing_activity activities[STANDING_ACTIVITIES_MAX]; /* by first day, then id */
    struct standing_exception exceptions[STANDING_EXCEPTIONS_MAX];
};

struct standing_event {
    struct wf_event_meta meta;
    enum standing_kind kind;
    char association[sizeof((struct wf_association *)0)->id]; /* the two parts of the id */
    char person[WF_ID_MAX + 1];
    int32_t category, age_line; /* GRANTED, SUBMITTED, IMPORTED, the archive's */
    wf_date on;     /* endorsed, submitted, paid, signed, member until, expired, since; 0: today */
    wf_date until;  /* LEAVE, EXTENDED, IMPORTED: its last day */
    wf_date bought; /* MEMBER, where `on` is 0: until when is the association's rule */
    wf_date applied_on;            /* GRANTED */
    char reference[WF_ID_MAX + 1]; /* application, payment, activity, import or exception */
    char edition[STANDING_EDITION_MAX + 1];
    int32_t fee_kind;
    int64_t amount_minor;
    char currency[4];
    bool gives_rsc;                                      /* SUBMITTED */
    bool satisfied;                                      /* AUDIT */
    bool is_return;                                      /* GRANTED: to who held it before */
    int32_t letter;                                      /* MAIL: enum standing_template */
    int32_t days;                                        /* MAIL: that it left late */
    bool is_late;                                        /* MAIL: it has not left */
    enum standing_change change;                         /* CHANGE_WITHDRAWN */
    char target[sizeof((struct wf_association *)0)->id]; /* TRANSFERRED: where to */
    struct standing_activity activity;
    struct standing_exception exception;
    /* of a fact, for its refusal; the core does not look at them */
    char fact_type[STANDING_TYPE_MAX + 1];
    char fact_event[WF_ID_MAX + 1]; /* "": nobody is told */
    char fact_portal[WF_ID_MAX + 1];
};

/* SPEC 6 */
#define STANDING_TEMPLATES(X)                                                                      \
    X(OPENED, "renewal-opened")                                                                    \
    X(REMINDER, "renewal-reminder")                                                                \
    X(RECEIVED, "renewal-received")                                                                \
    X(ACCEPTED, "renewal-accepted")                                                                \
    X(OVERDUE, "renewal-overdue")                                                                  \
    X(LAPSED, "standing-lapsed")                                                                   \
    X(INACTIVE, "standing-inactive")                                                               \
    X(LEAVE, "leave-started")                                                                      \
    X(EMERITUS, "standing-emeritus")                                                               \
    X(RETURN, "reinstatement-received")                                                            \
    X(REINSTATED, "standing-reinstated")                                                           \
    X(AUDIT, "renewal-audit")                                                                      \
    X(TRANSFERRED, "standing-transferred")                                                         \
    X(LATE, "renewal-late")                                                                        \
    X(EXTENDED, "renewal-extended")                                                                \
    X(RESTORED, "standing-restored")
enum standing_template {
#define STANDING_X(symbol, name) STANDING_MAIL_##symbol,
    STANDING_TEMPLATES(STANDING_X)
#undef STANDING_X
        STANDING_MAIL_COUNT
};

struct standing_mail {
    enum standing_template template;
    uint16_t designations; /* bits by index */
    uint16_t missing;      /* WF_NEED_... of any of them */
    int64_t fee_missing_minor;
    char currency[4];
    int32_t training_missing; /* hundredths of hours, of a return or of a form that is short */
    int32_t dei_missing, giving_missing, rsc_missing; /* of a form */
    int32_t form_training, form_rsc; /* that a form still to be sent must show; 0: none */
    wf_date member_through;          /* the day a membership is needed for */
    wf_date due;   /* ACCEPTED, REINSTATED: the next one; LAPSED: the first day without;
                               INACTIVE, LEAVE, EMERITUS, TRANSFERRED: since */
    wf_date until; /* OVERDUE, LATE: the last day of a late renewal; LEAVE: its last day; AUDIT: the
                               last day of the answer */
};

struct standing_effects {
    uint16_t reports; /* bits by index of designations: status, due or application changed */
    int32_t mail_count;
    struct standing_mail mails[STANDING_MAILS_MAX + 1]; /* the last one is never sent */
    uint16_t told; /* the fact is kept, but the portal hears why it has no effect yet: a reason */
    bool told_unchanged; /* that reason is no refusal: nothing is lacking */
    uint16_t moves; /* bits by index of designations that go to another standing; SPEC 2.14, 2.18 */
    bool audit_changed;                             /* the portals are told; SPEC 4 */
    char recall[STANDING_END_COUNT][WF_ID_MAX + 1]; /* letters that are not to leave any more */
    char edition[STANDING_EDITION_MAX + 1];         /* that decided; "" if none did */
};

struct standing_policy {
    const struct wf_policy_book *book; /* borrowed */
};

struct wf_verdict standing_step(const void *policy, const void *before, const void *event,
                                wf_time now, void *after, void *effects);
wf_time standing_next_deadline(const void *policy, const void *state);
bool standing_holds(const void *state, const char **broken);
/* Of the name column of standing_states.def, and back; -1: none. */
const char *standing_phase_name(int phase);
int standing_phase_find(const char *name);
/* WF_NEED_... bits that a return asked for lacks on a day, in the mail that tells of it; RETURNING only. */
void standing_return_needs(const struct standing_policy *policy, const struct standing *standing,
                           wf_date today, struct standing_mail *mail);
/* The edition that judges the renewal due on a day: the one in force then, or the latest before it that has this
 * deadline at all, where the model has changed meanwhile.  SPEC 2.9. */
const struct wf_edition *standing_edition(const struct wf_association *association, wf_date due);

/* SPEC 2.11: what one designation owes in hours for its cycle, and what the entries give. */
struct standing_hours {
    struct wf_renewal_hours needed; /* zero where nothing is owed */
    int32_t training, dei, rsc_training, rsc;
    int32_t rsc_months_needed, rsc_months; /* the RSC spans so many whole months */
    enum standing_reason lacks;            /* the first rule that is not met; NONE: all are */
    /* Bits of the activities that count as training, and as RSC. */
    uint32_t counted_training[STANDING_ACTIVITIES_MAX / 32];
    uint32_t counted_rsc[STANDING_ACTIVITIES_MAX / 32];
    uint8_t doubts[STANDING_ACTIVITIES_MAX]; /* of each activity: why it, or part of it, does not */
};
/* With a form: of the hours up to its day.  `gives_rsc` is what the form says, or would say. */
struct standing_hours standing_hours_of(const struct standing_policy *policy,
                                        const struct standing *standing, int32_t designation,
                                        bool gives_rsc);
/* The exception that waives a requirement, by its code, for the cycle that ends on a day; NULL: none. */
const struct standing_exception *standing_waiver(const struct standing *standing, wf_date due,
                                                 const char *requirement);
/* Adds the hours that its form must show, or that a short one waits for, where they are more. */
void standing_hours_missing(const struct standing_policy *policy, const struct standing *standing,
                            int32_t designation, struct standing_mail *mail);
/* Minor units that count for its renewal. */
int64_t standing_paid(const struct standing_policy *policy, const struct standing *standing,
                      int32_t designation);
/* The facts of the cycle that ends on a day: the running one, the one before, or empty ones. */
const struct standing_cycle *standing_cycle_of(const struct standing *standing, wf_date due);
/* How far the renewal form of a designation has come. */
enum standing_form { STANDING_FORM_NONE, STANDING_FORM_SHORT, STANDING_FORM_RECEIVED };
enum standing_form standing_form_of(const struct standing_policy *policy,
                                    const struct standing *standing, int32_t designation);
/* The day until which an active designation is held: its due day, or later where more time was given. */
wf_date standing_held_until(const struct standing *standing, int32_t designation);
/* WF_NEED_... bits that the designation lacks on a day, and the fee that is still owed. */
uint16_t standing_missing(const struct standing_policy *policy, const struct standing *standing,
                          int32_t designation, wf_date today, int64_t *fee_missing_minor);

#endif
