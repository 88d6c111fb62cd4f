/* standing_core.h - the endorsements of one person at one association, and their deadlines. Pure. A
 * missing date is 0, so a zeroed state is empty; no endorsement dates from 1970. */
#ifndef STANDING_CORE_H
#define STANDING_CORE_H

#include "standing_deadline.h"
#include "wf_days.h"
#include "wf_former.h"
#include "wf_hours.h"
#include "wf_lists.h"
#include "wf_payment.h"
#include "wf_policy.h"
#include "wf_removed.h"
#include "wf_sealed_text.h"
#include "wf_sparse.h"
#include "wf_step.h"

enum {
    STANDING_DESIGNATIONS_MAX = 16, /* 8 categories on 2 age lines */
    STANDING_PAYMENTS_MAX = 32,     /* older ones are summed into the opening line */
    STANDING_CHARGES_MAX = 24,
    STANDING_CHECK_MAX = WF_SEALED_MAX(24),  /* bytes of a check's number */
    STANDING_WRITER_MAX = WF_SEALED_MAX(80), /* ... and of the name on it */
    STANDING_ACTIVITIES_MAX = WF_HOURS_ENTRIES_MAX,
    STANDING_EXCEPTIONS_MAX = 16,
    STANDING_FUND_MAX = 80,
    STANDING_SANCTIONS_MAX = 16,
    STANDING_MAILS_MAX = 4,
    STANDING_RECENT_ACTS_MAX = 16,         /* a paper renewal is up to 14 acts */
    STANDING_WHY_MAX = WF_SEALED_MAX(200), /* bytes of an exception's reason */
    STANDING_FAIR_DAYS = 30,               /* minimum days left when a deadline is reset */
    STANDING_ASK_MINUTES = 15, /* lets facts sent together arrive before we ask for any */
    STANDING_OUTAGE_HOURS = 1, /* a final deadline this overdue means an outage */
    STANDING_OUTAGE_DAYS = 7,  /* minimum days left after an outage of Endorse */
    STANDING_REMIND_DAYS = 7,  /* between two reminders */
    STANDING_QUIET_DAYS = 4,   /* no scheduled reminder this soon after a request */
    STANDING_UNDO_DAYS = 30,   /* time to withdraw an import */
    STANDING_LEAVE_DAYS = 30,  /* from the reminder to the end of a leave */
    STANDING_EDITION_MAX = 31,
    STANDING_VERSION_MAX = 32, /* of the Code of Ethics */
    STANDING_TYPE_MAX = 64     /* a name of messages.def */
};

enum standing_phase {
#define STANDING_STATE(symbol, name) STANDING_##symbol,
#include "standing_states.def"
#undef STANDING_STATE
    STANDING_STATE_COUNT
};

enum standing_kind {
#define WF_TRANSITIONS(event, ...) STANDING_ON_##event,
#include "standing_transitions.def"
#undef WF_TRANSITIONS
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

/* The status of one designation, with the numbers of the protocol's StandingStatus. */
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

/* The state of a renewal's audit. */
enum standing_audit {
    STANDING_AUDIT_NONE = 0,
    STANDING_AUDIT_NEXT,  /* the next renewal is audited, whatever the draw */
    STANDING_AUDIT_ASKED, /* waits for the records until audit_until, and then for its result */
    STANDING_AUDIT_FAILED /* not satisfied, or no records came in time: the coordinator decides */
};

/* Changes that can be withdrawn; the numbers of the protocol's StandingChange. */
enum standing_change {
    STANDING_CHANGE_SANCTION = 1,
    STANDING_CHANGE_LEAVE,
    STANDING_CHANGE_RETIREMENT,
    STANDING_CHANGE_LIFT,
    STANDING_CHANGE_RETURN,
    STANDING_CHANGE_AUDIT_RESULT
};

/* Why staff ended a designation; the numbers of the protocol's EndingCause. */
enum standing_ending {
    STANDING_ENDED_BY_NOTHING,
    STANDING_ENDED_BY_DEATH,
    STANDING_ENDED_BY_RESIGNATION,
    STANDING_ENDED_BY_RETIREMENT,
    STANDING_ENDED_BY_MOVE
};

/* What was withdrawn from a renewal that was complete; stored. */
enum standing_loss {
    STANDING_LOST_HOURS,
    STANDING_LOST_PAYMENT,
    STANDING_LOST_FORM,
    STANDING_LOST_EXCEPTION,
    STANDING_LOST_SIGNATURE,
    STANDING_LOST_DATE,
    STANDING_LOST_MEMBERSHIP,
    STANDING_LOST_AUDIT
};

/* The topic of an entry of hours, with the numbers of the protocol's TrainingTopic. */
enum standing_topic { STANDING_TOPIC_IMH = 1, STANDING_TOPIC_DEI, STANDING_TOPIC_GIVING_RSC };

/* What a payment is for, with the numbers of the protocol's FeeKind. */
enum standing_fee {
    STANDING_FEE_RENEWAL = 3,
    STANDING_FEE_LATE = 4,
    STANDING_FEE_REINSTATEMENT = 5
};

/* One renewal period of a designation. */
struct standing_term {
    wf_date due;        /* its last day */
    wf_date hours_from; /* hours count from this day on */
    wf_date renewal_on; /* the day of its renewal form; 0: none */
    bool gives_rsc;     /* as that form says */
    wf_date brought;    /* its due date at the standing it came from; 0: none */
    wf_date first_on;   /* date of the first form, if it was resent; else 0 */
    int32_t exemptions; /* WF_NEED_... bits that a transfer brought for a first renewal */
    wf_date back_until; /* last day of the time that an Undo gave back; 0: none */
    wf_date
        free_as_of; /* the date of endorsement by which it opened free of charge; 0: it did not */
};

/* What staff can correct of a designation. */
struct standing_granted {
    int32_t category, age_line;
    wf_date endorsed_on, applied_on;
    wf_date due; /* 0: it is not part of the correction */
};

struct standing_move {
    char association[sizeof((struct wf_association *)0)->id]; /* ARCHIVED: to; else from */
    wf_date on;                 /* the day the transfer was recorded */
    int32_t category, age_line; /* as it arrived, before any correction */
    enum standing_status found; /* status of the local one, kept in `replaced` */
};

/* The emerging status of one approval.  It is all zeros for one that was full from the start. */
struct standing_emerging {
    char application[WF_ID_MAX + 1]; /* the one that keeps its deadline */
    wf_date full_on;                 /* a second review made it full; 0: none has */
    bool is_over;                    /* it ran out, or the application was withdrawn */
};

struct standing_designation {
    int32_t category, age_line; /* numbers of the protocol */
    enum standing_status status;
    wf_date since;
    wf_date applied_on;  /* the application was submitted */
    wf_date endorsed_on; /* and approved */
    bool began_earlier;  /* both dates are a return's; the originals are unknown */
    struct standing_term term;
    struct standing_term last;              /* the previous term, for corrections; due 0: none */
    char application[WF_ID_MAX + 1];        /* the application or import it came from */
    char edition[STANDING_EDITION_MAX + 1]; /* of the policy that granted it */
    bool overdue;         /* LAPSED by a missed renewal, which facts dated in time can complete */
    wf_date active_since; /* `since` before it became inactive */
    /* The dates of a leave, retirement, or sanction, or 0.  They stay until the next one, so that a
 * mistake can be undone. */
    wf_date leave_on, leave_until, retired_on, sanctioned_on;
    wf_date lapsed_since;   /* a lapse that one of those replaced by its earlier date; 0: none */
    wf_date renewed_before; /* a due date that was met just before the import; 0: none */
    wf_date imported_on;    /* 0: it was earned here */
    enum standing_status
        imported_as;       /* LAPSED, ON_LEAVE, or EMERITUS; NOTHING: it came as active */
    wf_date assumed_due;   /* the due date that the rules gave, since its import had none; or 0 */
    wf_date assumed_start; /* the `endorsed_on` that its import only assumed; or 0 */
    /* The status that a sanction or a death on record forced on it at the import. */
    enum standing_status imported_into;
    uint32_t imported_beside; /* hash_of_shared_facts() at its import; 0: none */
    bool unreleased;          /* imported, and not checked yet */
    bool is_due_given;        /* the first due date came from a record, not from the rules */
    enum standing_status status_over; /* what a grant replaced */
    wf_date since_over;
    struct standing_term left, left_last; /* `term` and `last` before a transfer */
    struct standing_granted granted;      /* before any correction; category 0: there was none */
    /* The last renewal counted hours through this day, which lies in an extension; 0: none. */
    wf_date last_hours_until;
    bool is_last_redated; /* its last renewal was judged by a corrected date */
    /* The first day of a lapse that the last renewal ended; 0: none. */
    wf_date last_lapsed_on;
    /* Hours that end after its form count.  A form or a lapse sets this; a lapse without it needs a new form. */
    bool takes_later_hours;
    struct { /* a portal's form that was short of hours, until the portal hears that it is enough */
        char portal[WF_ID_MAX + 1], event[WF_ID_MAX + 1];
    } short_form;
    wf_date last_done_on;    /* the day the last renewal was completed; 0: not known */
    wf_date due_at_result;   /* its due date when an audit last got a result; 0: it was not held */
    int32_t lost_while_out;  /* bits by enum standing_loss: withdrawn while it was inactive */
    wf_date lost_on;         /* day of the last such loss after a transfer; 0: none */
    wf_date joined_form_due; /* only an ended record sent its form for this due date; 0: none */
    wf_date time_brought;    /* extension from a transfer, not yet applied; 0: none */
    struct standing_move moved; /* its last transfer, unless that undid another */
    struct standing_move came;  /* while it is away: the transfer that had brought it here */
    struct {                    /* how it ended; without `by`, it was archived or removed alone */
        enum standing_ending by;
        int32_t number; /* counts the endings in the order of their records */
        wf_date recorded_on;
        enum standing_status status; /* these four: the values before the ending */
        wf_date since, return_on;
        bool was_overdue;
    } ended;
    struct {         /* the last time that a complete renewal opened again */
        wf_date due; /* of that renewal; 0: none did */
        wf_date on;
        enum standing_loss lost;
        bool is_notified;          /* the person was told that it reopened */
        bool precedes_failure;     /* it was complete when the audit failed */
        struct standing_term next; /* the following term, on hold; due 0: none */
    } reopened;
    struct standing_emerging emerging; /* of the first approval; see standing_is_emerging() */
    struct standing_approval {         /* a second approval, granted while this was active */
        wf_date on;                    /* 0: there is none */
        wf_date applied_on;
        char application[WF_ID_MAX + 1];
        struct standing_emerging emerging;
    } also;
    struct standing_released { /* the time that its import's release gave */
        wf_date due, until;    /* the cycle, and its new last day; 0: an Undo takes none back */
    } released;
};

/* Money that arrived. */
struct standing_payment {
    char id[WF_ID_MAX + 1];
    char check[STANDING_CHECK_MAX + 1];     /* its number, sealed; or "" */
    char writer[STANDING_WRITER_MAX + 1];   /* the name on a returned check, sealed; or "" */
    char check_key[STANDING_CHECK_MAX + 1]; /* shared by a returned check's parts, sealed; or "" */
    int64_t amount_minor;
    int64_t set_aside_minor; /* the part of that which is not for endorsement */
    int32_t method;          /* enum wf_method, which standing_method() reads */
    struct wf_refunds refunds;
    wf_date paid_on;
    int32_t kind;                         /* enum standing_fee; 0 in older records: a renewal fee */
    wf_date heard_on;                     /* it was entered; 0: not kept */
    wf_date returned_on;                  /* by the bank; 0: it was not */
    int64_t refunded_minor;               /* in all */
    int64_t lost_minor;                   /* refunded money that no renewal may count */
    wf_date refunded_on, refund_heard_on; /* of the last refund; 0: none, or not kept */
    /* Renewals due from this day on were not complete when the last refund was entered; 0: not kept. */
    wf_date refund_open_from;
    int64_t gift_minor;     /* what the coordinator has kept of it */
    wf_date decided_on;     /* the day of the gift, or of setting `is_freed` */
    wf_date after_due;      /* it pays no renewal due on or before this day */
    wf_date counts_on;      /* only standing_convert_money() reads it */
    bool is_by_staff;       /* false: a portal sent it, or it is not known */
    bool is_freed;          /* the coordinator said that what is left of it is a credit */
    bool is_refund_undated; /* a renewal that was complete stands, whatever the refund's date */
    bool is_notice_unsent;  /* the receipt or returned-check notice is still unsent */
    bool has_receipt;       /* it got one, or will */
    bool is_for_earlier;    /* it paid a renewal from before the import, which has no charge */
    bool has_no_surcharge;  /* see wf_method_has_no_surcharge() */
    /* What a returned check leaves owed if it was refunded or `is_for_earlier`, as in a charge. */
    struct {
        wf_date lost_on, waived_on;
        int64_t unwaived_minor;
    } debt;
    wf_time
        confirmed_at; /* the `at` of the recent act whose letter is its receipt or notice; 0: none */
    struct wf_former former;
};

enum standing_charge_kind { /* stored */
                            STANDING_CHARGE_RENEWAL,
                            STANDING_CHARGE_RETURN,
                            STANDING_CHARGE_EARLIER, /* the opening line, which may be negative */
                            STANDING_CHARGE_BOUNCED  /* never stored: see `debt` in a payment */
};

/* What a renewal or a return costs.  It is stored once that is complete, so that no later rule changes it. */
struct standing_charge {
    int64_t fee_minor;
    int64_t late_minor;     /* is added if it is late, or if the fee was not paid in time */
    int64_t unwaived_minor; /* what had been paid when the rest was waived */
    enum standing_charge_kind kind;
    wf_date due;                     /* of a renewal; else 0 */
    wf_date opens;                   /* the day it is charged on */
    wf_date in_time_until, last_day; /* money dated through these days completes it */
    wf_date ready_on;                /* date of the last fact besides money; 0: one is missing */
    wf_date done_on;                 /* the day of entry on which it became complete */
    wf_date lost_on;                 /* when it last lost money while it was paid; 0: never */
    wf_date waived_on;               /* 0: it is not waived */
    bool is_late;                    /* the form is dated after `in_time_until` */
    bool is_unpriced;                /* `fee_minor` is what an earlier release took for it */
};

/* A portal's fee that the coordinator should know of: it was refused, withdrawn and sent again, or withdrawn with a
 * refund. */
struct standing_fee_note {
    char id[WF_ID_MAX + 1];
    bool is_refused;
    bool is_of_refund; /* `amount_minor` is what had been refunded */
    wf_date on;        /* 0: there is none */
    int64_t amount_minor;
};

/* An entry of hours, stored once for all designations. */
struct standing_activity {
    char id[WF_ID_MAX + 1];
    int32_t topic; /* 0: RSC alone */
    int32_t training_hundredths, rsc_hundredths;
    wf_date from, until;
    bool peer, reviewing, provider_named;
    uint32_t provider_categories; /* bits by Category held at the time; bit 0: vetted */
    struct wf_former former;
};

/* An exception to the rules, granted by the association. */
struct standing_exception {
    char id[WF_ID_MAX + 1];
    char requirement[WF_ID_MAX + 1]; /* the code of the waived requirement */
    char entry[WF_ID_MAX + 1];       /* or an activity that counts in full */
    char decided_by[WF_ID_MAX + 1];
    char why[STANDING_WHY_MAX + 1];
    char fund[STANDING_FUND_MAX + 1]; /* that pays for a waiver of money, or "" */
    wf_date due;                      /* of the cycle that it is for; 0: a return */
    wf_date on;                       /* it was granted; 0: not kept */
    int64_t unwaived_minor;           /* of a fee: what had been paid by then */
    struct wf_former former;
    struct wf_former_id
        awaited; /* `entry` is an ended record's ID, and those hours are not here yet */
};

/* The progress that an inactive person has made toward a return (reinstatement). */
struct standing_way_back {
    wf_date lifted_on, no_sanction_on, return_on;
};

/* One reported sanction, with what it takes to undo it alone. */
struct standing_sanction {
    wf_date on;        /* 0: not kept */
    wf_date lifted_on; /* 0: in force */
    wf_date heard_on;  /* it was entered; 0: not kept */
    int32_t lift;      /* numbers the lifts in the order of their reports; 0: not kept */
    int32_t spared;    /* bits by index of the designations that an earlier sanction accounts for */
    struct standing_way_back found; /* progress of a return before this sanction */
    bool dates_arrivals; /* false: a grant or a join under it keeps the designation's own date */
};

/* A signature on a version of the Code of Ethics that we do not know. */
enum standing_doubted_state { /* stored */
                              STANDING_DOUBTED_NONE,
                              STANDING_DOUBTED_WAITS,
                              STANDING_DOUBTED_ACCEPTED,
                              STANDING_DOUBTED_REFUSED
};
struct standing_doubted {
    enum standing_doubted_state state;
    wf_date on, heard_on; /* it was signed, and it arrived */
    char version[STANDING_VERSION_MAX + 1];
};

/* The person has sent their renewal, and asks us to wait for its fee or its membership. It meets no requirement. */
enum standing_notice_topic {
    STANDING_NOTICE_FEE,
    STANDING_NOTICE_MEMBERSHIP,
    STANDING_NOTICE_COUNT
};
enum standing_notice_state { /* stored */
                             STANDING_NOTICE_NONE,
                             STANDING_NOTICE_GIVEN, /* it waits while its requirement is not met */
                             STANDING_NOTICE_REFUSED
};
struct standing_notice {
    enum standing_notice_state state;
    wf_date on;
    bool pauses_deadline; /* the deadline can wait for it */
};

/* The lowest fees that a renewal has had since it opened, which no later rule can raise.  Stored as these bytes. */
struct standing_fees {
    int32_t is_kept; /* 0: it has not opened, or an earlier release opened it */
    int32_t late_minor;
    int32_t renewal_minor[WF_CATEGORIES];
};

/* What a renewal with kept fees cost at one step.  The journal stores these bytes. */
struct standing_pinned {
    wf_date due; /* 0: none */
    struct standing_fees fees;
};

/* The facts of one cycle: the current one or the previous one. */
struct standing_cycle {
    wf_date due;                   /* 0: no cycle, and the signatures below are for a return */
    wf_date ethics_on;             /* the code was signed */
    wf_date no_sanction_on;        /* attested */
    wf_date paid_from, paid_until; /* only standing_convert_money() reads them */
    wf_date member_from;           /* start of a membership bought late; 0: not known */
    int32_t reminders;             /* sent or skipped */
    struct standing_deadline deadline;
    struct standing_doubted doubted;
    bool had_check_time;  /* a provider check has already extended this cycle */
    bool had_notice_time; /* the deadline has already waited for a notice in this cycle */
    struct standing_notice notices[STANDING_NOTICE_COUNT];
    struct standing_fees fees;
};

/* The audit and cycle facts that were dropped when the last active designation ended. They are kept
 * so that an Undo can restore them. */
struct standing_aside {
    wf_date due; /* of the cycle that was running; 0: nothing is kept */
    enum standing_audit audit;
    int32_t audit_days;         /* ASKED: the days that were left */
    struct standing_cycle last; /* without `due`: the cycle that a corrected due date replaced */
};

/* The state of an inactive person just before a grant or the end of a lapse made them active. It is
 * kept so that an Undo can restore it. */
struct standing_before_grant {
    bool is_kept;
    wf_date out_since; /* identifies this period of inactivity */
    wf_date ethics_on;
    enum standing_audit audit;
    struct standing_way_back way_back;
};

/* The state just before the last return by request, kept so that an Undo can restore it. */
struct standing_before_return {
    bool is_kept;     /* the request was tried under the current rules */
    wf_date on, due;  /* the return's date, and the due date that it set */
    wf_date last_due; /* of the cycle before */
    wf_date ethics_on, lifted_on, no_sanction_on;
    enum standing_audit audit;
    wf_date cut_off_on; /* the date of a request that was open when its leave ran out */
    wf_date asked_on;   /* the date of its request; 0: not kept */
    int32_t given;      /* the days that it gave back to the renewal after a leave */
};

/* The deadlines that pause while the letter announcing them is unsent. */
enum standing_end {
    STANDING_END_RENEWAL,
    STANDING_END_AUDIT,
    STANDING_END_LEAVE,
    STANDING_END_COUNT
};
/* An unsent letter that announces a deadline. */
struct standing_late {
    char letter[WF_ID_MAX + 1]; /* "": none */
    wf_date since;
    wf_date due;          /* RENEWAL: of its cycle */
    wf_date given_on;     /* when lost days were last given back; 0: never */
    wf_date withdrawn_on; /* when an unsent letter was last withdrawn; 0: never */
};

/* Digests of what letters tell: the statuses and their dates, the audit, and the facts of a renewal. */
enum {
    STANDING_DIGEST_STATUS,
    STANDING_DIGEST_AUDIT,
    STANDING_DIGEST_FACTS,
    STANDING_DIGEST_COUNT
};
struct standing_digests {
    uint32_t of[STANDING_DIGEST_COUNT];
};

/* A coordinator's act whose letters still wait for an Undo. */
struct standing_recent_act {
    wf_time at, letters_at;
    int32_t topics; /* bits by STANDING_DIGEST_...: what an Undo must restore */
    bool is_undo;
    uint8_t letter_seed[15]; /* with its ordinal, the ID of a letter */
    int32_t letter_count;
    /* The rest is the standing before the act. */
    struct standing_digests digests;
    wf_time asks_at, bounced_at;
    wf_date asked_on, reminded_on, withdrawn_until;
    int32_t return_notified;
    bool is_wait_notified;
    bool was_current;
    int32_t unnotified_reopened; /* bits by index of designations */
};

/* The last renewal that a coordinator entered from paper. */
struct standing_paper {
    char id[WF_ID_MAX + 1]; /* the ID of its check, and the prefix of its hours' IDs; "": none */
    wf_date on, due;        /* the date on the form, and the cycle of that date */
    wf_date member_until;   /* 0: it names no membership */
    int32_t parts;          /* WF_NEED_... of the parts that were saved; TRAINING: any hours */
    struct {
        wf_date ethics_on, no_sanction_on, member_until;
        int32_t forms; /* bits by index of the designations that had one */
    } former;
};

/* A change that staff entered ahead of its day.  Nothing reads it as a status. */
struct standing_planned {
    enum standing_change change; /* a leave or emeritus status; 0: an ending */
    enum standing_ending by;     /* never a death */
    wf_date on, until;           /* `on` 0: nothing is planned */
    wf_date entered_on;
    bool has_held_letter; /* it has kept back a letter that asks for the renewal */
    bool is_refused;      /* by the rule, on its day; it stays only for the coordinator to see */
};

struct standing {
    enum standing_phase phase;
    wf_date phase_since; /* a local date; 0: unknown */
    char association[sizeof((struct wf_association *)0)->id];
    char person[WF_ID_MAX + 1];
    struct standing_cycle cycle;   /* due: the earliest due day of the active designations */
    struct standing_cycle last;    /* the previous cycle */
    char joined_to[WF_ID_MAX + 1]; /* the record this one was merged into, or "" */
    wf_date member_until;          /* the last day a membership is known for */
    wf_date leave_until;           /* LEAVE: its last day */
    wf_date reminded_of;           /* the end of a leave that the person was last reminded of */
    wf_date return_on;             /* RETURNING: the day it was asked for */
    int32_t return_notified;       /* RETURNING: WF_NEED_... that the person knows to be missing */
    wf_date lifted_on; /* a sanction was lifted and the person is not back yet; else 0 */
    bool gives_rsc;    /* as the last form said */
    enum standing_audit audit;
    wf_date audit_until;   /* ASKED: the last day for the records */
    wf_date audit_from;    /* the last audit is about the hours since this day; 0: not kept */
    uint64_t audit_seed;   /* of the last draw; 0: none was made */
    wf_date audited_due;   /* of the last renewal that was audited; 0: none, or not known */
    bool is_audit_short;   /* that audit opened because the hours entered fall short */
    bool recounts;         /* the hours of an attested renewal changed; look again at asks_at */
    bool is_wait_notified; /* the last letter about the renewal said that it waits for the office */
    bool is_indexed;       /* the registry knows which designations are inactive */
    bool is_unlisted;      /* in no public list or search */
    bool is_unlisted_by_import; /* and no one has chosen that since, so an Undo may end it */
    wf_time asks_at;            /* when to send the letter about missing items; 0: none */
    wf_time reminds_at;         /* when a coordinator's reminder leaves; 0: none is held */
    wf_time late_reminder_at;   /* when the reminder of a late renewal is due; 0: none is */
    wf_time bounced_at;         /* when the last letter left, if it came back; or else 0 */
    wf_time had_bounced_at;     /* the same, before the newest letter was asked for */
    wf_date reminded_on, reminded_by_hand_on; /* the last reminder, and the last of a coordinator */
    /* the last letter that asked for the renewal, other than a scheduled reminder */
    wf_date asked_on;
    wf_date died_on;
    wf_date withdrawn_until;  /* end of an undone extension, until a letter says so */
    struct standing_ordered { /* of an audit that staff started, until it is over */
        bool is_so;
        bool was_owed, was_short; /* an audit was due anyway; for short hours */
    } ordered;
    struct standing_records { /* when the records for the last audit came; 0: not in that way */
        wf_date uploaded_on;  /* by the person or their portal */
        wf_date marked_on;    /* staff marked them as received */
        wf_date late_on;      /* the last upload since the failure; a result of No clears it */
    } records;
    struct {        /* the last audit result, and the state before it */
        wf_date on; /* it was entered; 0: there is none to undo */
        bool is_satisfied, was_short;
        enum standing_audit audit;
        wf_date until, audited_due, from;
        struct standing_ordered ordered;
    } result;
    struct standing_late late[STANDING_END_COUNT];
    bool gives_all_days;     /* false: the days in `given` end before the next due date */
    int32_t sent_back;       /* enum standing_sent_back, as intake was told */
    bool is_behind;          /* an event, not an outage, has put the next deadline in the past */
    wf_date code_awaited_on; /* when it last waited for a Code of Ethics; 0: it does not wait */
    bool has_ledger;         /* false: its money is stored as before format 5 */
    /* Due dates through this day keep the longer late period that earlier releases promised. */
    wf_date long_grace_through;
    struct { /* when staff entered each act, to recognize a slip; 0: undone or not kept */
        wf_date leave, retirement, due_date;
        wf_date revival; /* an extension or a correction ended a lapse */
    } entered;
    struct standing_fee_note fee_note;
    struct standing_paper paper;
    struct standing_planned planned;
    struct standing_aside aside;
    struct standing_before_grant before_grant;
    struct standing_before_return before_return;
    int32_t replaced_count;
    int32_t returned_count;
    int32_t payment_count;
    int32_t charge_count;
    int32_t designation_count;
    int32_t activity_count;
    int32_t exception_count;
    int32_t sanction_count;
    int32_t recent_act_count;
    struct standing_recent_act recent_acts[STANDING_RECENT_ACTS_MAX]; /* oldest first */
    struct standing_sanction sanctions[STANDING_SANCTIONS_MAX]; /* in the order of their reports */
    struct standing_payment payments[STANDING_PAYMENTS_MAX];    /* by day */
    struct standing_charge charges[STANDING_CHARGES_MAX];       /* oldest first */
    struct standing_designation designations[STANDING_DESIGNATIONS_MAX];
    /* The designations as they were before a grant replaced them, for its Undo. */
    struct standing_designation replaced[STANDING_DESIGNATIONS_MAX];
    struct standing_designation returned[STANDING_DESIGNATIONS_MAX]; /* before the last return */
    struct standing_activity activities[STANDING_ACTIVITIES_MAX];    /* by first day, then id */
    struct standing_exception exceptions[STANDING_EXCEPTIONS_MAX];
    struct wf_removed removed_payments, removed_exceptions;
};

/* Whether a planned change waits for its day. */
static inline bool standing_has_plan(const struct standing *standing)
{
    return standing->planned.on != 0 && !standing->planned.is_refused;
}

extern const struct wf_sparse standing_layout;
#define COUNT_OF_designations designation_count
#define COUNT_OF_replaced replaced_count
#define COUNT_OF_returned returned_count
#define COUNT_OF_payments payment_count
#define COUNT_OF_charges charge_count
#define COUNT_OF_activities activity_count
#define COUNT_OF_exceptions exception_count
#define COUNT_OF_sanctions sanction_count
#define COUNT_OF_recent_acts recent_act_count

/* A set of designations has one bit for each index in their list.  THOSE is the set of those that pass a test. */
#define standing_bit(standing, one) (1u << INDEX_OF(one, designations, standing))
/* clang-format off */
#define THOSE(one, standing, test) __extension__({                                                 \
    unsigned one##_set = 0;                                                                        \
    FOR_EACH(one, designations, standing) if (test) one##_set |= standing_bit(standing, one);      \
    one##_set; })
/* clang-format on */
#define FOR_EACH_OF(one, standing, set)                                                            \
    FOR_EACH (one, designations, standing)                                                         \
        if (((set)&standing_bit(standing, one)) != 0)
/* Whether two designations, or events about them, have the same category and age line. */
#define IS_SAME_KIND(a, b) ((a)->category == (b)->category && (a)->age_line == (b)->age_line)

enum { STANDING_FORMER_MAX = 608 }; /* an email address, sealed and in hexadecimal */

/* An application approves an endorsement, or another standing passes one on. */
struct standing_grant {
    char application[WF_ID_MAX + 1];
    char edition[STANDING_EDITION_MAX + 1];
    wf_date applied_on, endorsed_on;
    bool is_start_assumed; /* no one knows the day `endorsed_on` */
    uint32_t asked;        /* not 0 if the application waits for an answer */
    bool needs_statement;  /* a statement on sanctions that is still owed stops the grant */
    bool is_return;        /* a reinstatement, even if no earlier endorsement is on record */
    bool is_emerging;
    bool is_unlisted;
    /* The rest comes only from another standing. */
    bool is_transfer; /* that standing is at another association */
    char from_association[sizeof((struct wf_association *)0)->id];
    char mover[WF_ID_MAX + 1]; /* who asked for the transfer, or "" */
    wf_date moved_on;
    wf_date active_since; /* the first day without a break */
    wf_date renewed_until, extended_until;
    struct standing_term kept; /* an open renewal, or the one before an undone transfer */
    bool began_earlier, gives_rsc;
    bool is_audited; /* the transfer left an open or failed audit behind */
};

/* One endorsement of an imported list.  The release of an import has only `id`, and its Undo also `spares_changed`. */
struct standing_import {
    char id[WF_ID_MAX + 1];
    wf_date endorsed_on, reinstated_on, renewed_until, leave_until;
    enum standing_status status; /* LAPSED, ON_LEAVE, or EMERITUS; NOTHING: it is active */
    bool is_renewing, is_unlisted;
    bool is_start_assumed; /* no one knows the day `endorsed_on` */
    bool spares_changed;   /* an Undo leaves the endorsement if it has changed since */
    bool is_restored;      /* an Undo puts it back, after withdrawing the list that corrected it */
};

/* Money has arrived.  Its removal, and a bank's return of it, have only `id`. */
struct standing_paid {
    char id[WF_ID_MAX + 1];
    int32_t kind; /* enum standing_fee, if the sender is right */
    int64_t amount_minor, set_aside_minor;
    char currency[4];
    int32_t method; /* enum wf_method */
    char check[STANDING_CHECK_MAX + 1], writer[STANDING_WRITER_MAX + 1];
    bool is_for_earlier;
    struct wf_former former; /* the core sets this for a payment that a joined record forwards */
};

/* The courier's report on one letter. */
struct standing_mail_report {
    char id[WF_ID_MAX + 1];
    int32_t letter;  /* enum standing_template */
    int32_t days;    /* of delay */
    wf_time sent_at; /* of one that bounced; 0: not known */
    struct wf_named_days named;
    bool is_sent, is_bounced;
    bool is_late;    /* it is still unsent */
    bool is_dropped; /* it will never leave */
};

/* Two records are one person.  The one that ends gets `continues_as`, and then sends itself to the other as `ended`. */
struct standing_joined {
    char continues_as[WF_ID_MAX + 1];
    char ended_person[WF_ID_MAX + 1]; /* "": none is handed over */
    const struct standing *ended;     /* borrowed for the step, since an event is copied at each */
    bool same_payments;               /* those alike on both records were entered twice */
};

struct standing_event {
    struct wf_event_meta meta;
    enum standing_kind kind;
    char association[sizeof((struct wf_association *)0)->id]; /* the two parts of the id */
    char person[WF_ID_MAX + 1];
    int32_t category, age_line; /* of the designation that it is about; 0: it is about none */
    /* The day it happened, as its sender says.  0: today, or its kind has no such day. */
    wf_date dated_on;
    bool is_undone; /* it takes back an earlier event of its kind */
    /* Only in a replay: what the last and the current renewal cost when it was first decided. */
    struct standing_pinned pinned[2];

    /* Who sent it. */
    bool is_by_staff; /* a coordinator or an operator, and no portal */
    bool is_by_coordinator;
    bool is_of_application;          /* an application ends its own grant */
    bool is_imported;                /* it is a row of a list */
    bool undoes_import;              /* what is withdrawn came with an import that is undone */
    char sent_to[WF_ID_MAX + 1];     /* the ended record whose IDs of entries it uses, or "" */
    char application[WF_ID_MAX + 1]; /* the one whose approval it changes; "": not known */
    bool is_unmarked; /* an earlier release ends emerging status, which it has not marked */
    char fact_portal[WF_ID_MAX + 1];
    char fact_type[STANDING_TYPE_MAX + 1];
    char fact_event[WF_ID_MAX + 1]; /* "": the sender gets no answer */

    union { /* by `kind`; the kinds that no comment names need nothing more */
        struct standing_grant grant; /* GRANTED */
        struct {
            wf_date endorsed_on;            /* identifies the grant */
        } grant_withdrawal;                 /* GRANT_WITHDRAWN */
        struct standing_import import;      /* IMPORTED, IMPORT_RELEASED, IMPORT_WITHDRAWN */
        struct standing_granted correction; /* CORRECTED; what is 0 stays */
        struct {
            bool gives_rsc;
        } form; /* SUBMITTED */
        struct {
            char id[WF_ID_MAX + 1];
            wf_date member_until, former_member_until; /* on the paper, and on record before it */
        } paper;                                       /* PAPER */
        struct {
            char version[STANDING_VERSION_MAX + 1];
            bool is_checked; /* staff entered it, so any version counts */
        } signature;         /* ETHICS */
        struct {
            bool is_accepted;
        } signature_decision; /* SIGNATURE_DECIDED */
        struct {
            wf_date until;
            wf_date bought_on; /* without `until`, the policy gives the end */
        } membership;          /* MEMBER */
        struct {
            wf_date expired_on;
            bool corrects_date; /* the date on record was wrong */
        } membership_end;       /* MEMBER_ENDED */
        struct {
            struct standing_activity entry;
            bool replaces;         /* its figures were edited */
            wf_date closed_before; /* intake has archived the hours that ended before this day */
        } hours;                   /* ACTIVITY; ACTIVITY_WITHDRAWN has only the entry's ID */
        struct {
            bool is_satisfied;
        } audit; /* AUDIT */
        struct {
            bool is_upload;                  /* otherwise staff have marked them as received */
        } records;                           /* AUDIT_RECORDS */
        struct standing_exception exception; /* EXCEPTION; EXCEPTION_WITHDRAWN has only its ID */
        struct {
            wf_date until;
        } extension, leave; /* EXTENDED; LEAVE */
        struct {
            uint16_t needs;           /* WF_NEED_FEE, WF_NEED_MEMBERSHIP, or both */
        } notice;                     /* NOTICE, NOTICE_REFUSED */
        struct standing_paid payment; /* FEE, FEE_WITHDRAWN, FEE_RETURNED */
        struct {
            char payment[WF_ID_MAX + 1];
            int64_t amount_minor;
            bool is_of_set_aside;
        } refund; /* FEE_REFUNDED */
        struct {
            bool is_gift;
        } credit; /* CREDIT_DECIDED */
        struct {
            bool can_be_undone; /* staff or the person entered it */
            bool is_own;        /* the person did, on their renewal page */
        } archive;              /* ARCHIVED */
        struct {
            char to_association[sizeof((struct wf_association *)0)->id];
            char mover[WF_ID_MAX + 1];         /* who asked for it, or "" */
        } transfer;                            /* TRANSFERRED */
        enum standing_change withdrawn_change; /* CHANGE_WITHDRAWN */
        enum standing_ending ending;           /* ENDED, END_WITHDRAWN */
        struct {
            bool is_unlisted;
        } listing;                                    /* LISTING */
        struct standing_joined join;                  /* JOINED */
        struct standing_mail_report mail;             /* MAIL */
        char former_address[STANDING_FORMER_MAX + 1]; /* ADDRESS_REPLACED: sealed; "": it bounced */
    };
};

static_assert(sizeof(struct standing_event) < 4096, "an event is zeroed and copied at each step");

/* Whether the event is a grant by a transfer from another association. */
static inline bool standing_is_transfer_in(const struct standing_event *event)
{
    return event->kind == STANDING_ON_GRANTED && event->grant.is_transfer;
}

/* Whether the event is a grant by an application, and not by another standing. */
static inline bool standing_is_approval(const struct standing_event *event)
{
    return event->kind == STANDING_ON_GRANTED && !event->grant.is_transfer &&
           event->grant.active_since == 0 && event->grant.moved_on == 0;
}

/* Whether the event withdraws this change of status. */
static inline bool standing_withdraws(const struct standing_event *event,
                                      enum standing_change change)
{
    return event->kind == STANDING_ON_CHANGE_WITHDRAWN && event->withdrawn_change == change;
}

/* The ID of the payment that the event is about, or "".  A paper renewal's check has the paper's ID. */
static inline const char *standing_payment_named(const struct standing_event *event)
{
    switch ((int)event->kind) {
    case STANDING_ON_FEE:
    case STANDING_ON_FEE_WITHDRAWN:
    case STANDING_ON_FEE_RETURNED:
        return event->payment.id;
    case STANDING_ON_FEE_REFUNDED:
        return event->refund.payment;
    case STANDING_ON_PAPER:
        return event->paper.id;
    default:
        return "";
    }
}

enum standing_template {
#define LETTER(symbol, ...) STANDING_MAIL_##symbol,
#include "standing_letters.def"
#undef LETTER
    STANDING_MAIL_COUNT
};

/* A letter to send. The figures behind `missing` come from the judgement (standing_judgement.h). */
/* The struct has no padding, because it is copied whole and effects are compared byte by byte. */
struct standing_mail {
    enum standing_template template;
    uint16_t designations; /* bits by index */
    uint16_t missing;      /* WF_NEED_... that the person owes for any of the designations */
    /* ACCEPTED, REINSTATED, RESTORED: the next due date.  An open renewal: the last day to be on time.
 * Otherwise the first day of the new status. */
    wf_date due;
    /* the last day of a late renewal, a leave, or an audit; ACCEPTED: the lapse's first */
    wf_date until;
    /* Only for an open renewal. */
    wf_date cycle_due;      /* identifies the cycle */
    wf_date listed_until;   /* the last day on the registry */
    wf_date member_through; /* membership must last through this day */
    /* What this letter corrects, or 0. EXTENDED: the first day of the lapse that is now over. WAITING and
     * UNCONFIRMED: the day that the renewal reopened. Other letters: the last day of an extension that was undone. */
    wf_date corrects;
    int64_t
        returned_minor; /* if it tells that the check of `payment` was returned: what that had paid here */
    int64_t paid_back_minor; /* the part of that which had been refunded */
    /* 1 + the index of the payment that it is about, or 0.  ACCEPTED has one if it serves as its receipt. */
    int32_t payment;
};

struct standing_effects {
    uint16_t reports; /* bits by index of designations: status, due or application changed */
    int32_t mail_count;
    struct standing_mail mails[STANDING_MAILS_MAX + 1]; /* the last one is never sent */
    wf_time not_before;      /* the letters belong to the last recent act; 0: they leave at once */
    uint32_t canceled;       /* bits by index of the recent acts before the step */
    wf_date outage_until;    /* the new last day that an outage gave; 0: none */
    uint16_t reason;         /* why a stored fact has no effect yet; reported to the portal */
    bool reported_unchanged; /* report that reason as "unchanged", not as a refusal */
    uint16_t moves;          /* bits by index of designations that go to another standing */
    uint16_t corrected;      /* the bit of the designation that staff corrected */
    bool audit_changed;      /* the portals are told */
    bool hands_on;           /* everything goes to the person's other record */
    char recall[STANDING_END_COUNT][WF_ID_MAX + 1]; /* letters to withdraw */
    char edition[STANDING_EDITION_MAX + 1];         /* the edition that decided, or "" */
};

#define COUNT_OF_mails mail_count

struct wf_materials;
struct standing_policy {
    const struct wf_policy_book *book; /* borrowed */
    const struct wf_materials *ethics; /* borrowed; NULL: any version counts */
};

struct wf_verdict standing_step(const void *policy, const void *before, const void *event,
                                wf_time now, void *after, void *effects);
wf_time standing_next_deadline(const void *policy, const void *state);
/* The next deadline of the renewal or the leave itself, without the audit and the timers of letters. */
wf_time standing_phase_deadline(const struct standing_policy *policy,
                                const struct standing *standing);
bool standing_is_valid(const void *state, const char **broken);
/* The name under which a state is stored. */
const char *standing_phase_name(int phase);
/* The name of a letter's template in deploy/mail. */
const char *standing_template_name(enum standing_template letter);
/* The ID under which a letter of a recent act is requested and withdrawn. */
void standing_letter_id(const struct standing_recent_act *act, int32_t ordinal, char id[static 33]);
/* An Undo this close to the end cancels nothing, because the courier may be sending already. */
#define STANDING_UNDO_MARGIN (5 * WF_SECOND)
/* The `due` (wf_undo.h) of the letters about the last recent act, which may have passed; 0: there is none. */
wf_time standing_letters_due(const struct standing *standing);
/* The WF_NEED_... bits of the last paper renewal; 0: there is none to undo. */
unsigned standing_paper_parts(const struct standing *standing);
/* The WF_NEED_... bit of the event, if it is a part of the last paper renewal; else 0. */
unsigned standing_paper_part(const struct standing *standing, const struct standing_event *event);
/* The due date that follows another, by the rules in force on the day after it. */
wf_date standing_due_after(const struct wf_association *association, wf_date due);
/* Whether a due date is recent enough, at its import, to count for the renewal rate: it is in the
 * year of the import or later, or people could still be imported as renewing. */
bool standing_is_of_season(const struct wf_association *association, wf_date due,
                           wf_date imported_on);
/* The dates of the cycle that ends on `due`, and what is missing on a day, as a letter would state them.  The association
 * must have a policy. */
struct standing_mail standing_needs_by(const struct standing_policy *policy,
                                       const struct standing *standing, wf_date due, wf_date today);

/* What a return needs on a day, whether or not it was requested yet. */
struct standing_return {
    const struct wf_edition *edition;
    bool is_by_application;            /* a request alone is not enough */
    uint16_t missing;                  /* WF_NEED_... */
    int32_t training_needed, training; /* hundredths of hours in the last twelve months */
    int64_t fee_missing_minor;
};
/* What a return would need today. The association must have a policy. */
struct standing_return standing_return_needs(const struct standing_policy *policy,
                                             const struct standing *standing, wf_date today);
/* The first day whose hours count for a return. */
wf_date standing_return_hours_from(const struct standing *standing, wf_date today);
/* Minor units that were sent for the next return. */
int64_t standing_return_paid(const struct standing *standing);
/* A sanction was lifted, and a return still needs the statement on sanctions.  The association must have a policy. */
bool standing_owes_statement(const struct standing_policy *policy, const struct standing *standing,
                             wf_date today);

/* The day of a return by request that can still be taken back; 0: there is none. */
wf_date standing_returned_on(const struct standing *standing);

/* The edition that judges the renewal due on `due`: the one in force that day or, if that edition
 * has no such deadline, the earlier one that set it. So a later edition never moves a due date, but a
 * corrected policy file can. */
const struct wf_edition *standing_edition(const struct wf_association *association, wf_date due);

/* The hours that one designation needs for its cycle, and the hours it has. */
struct standing_hours {
    struct wf_renewal_hours needed; /* zero where nothing is owed */
    wf_date first, last;            /* the days whose hours count */
    int32_t training, dei, rsc_training, rsc;
    int32_t rsc_months_needed, rsc_months; /* whole months that the RSC spans */
    enum standing_reason lacks;            /* the first rule that is not met; NONE: all are */
    /* Bits of the activities that count as training, and as RSC. */
    uint32_t counted_training[STANDING_ACTIVITIES_MAX / 32];
    uint32_t counted_rsc[STANDING_ACTIVITIES_MAX / 32];
    uint8_t doubts[STANDING_ACTIVITIES_MAX];  /* why an activity does not count in full */
    int32_t counted[STANDING_ACTIVITIES_MAX]; /* hundredths of each that count */
    bool
        is_entered; /* an entry of the period ends by the date of the form, whether or not it counts */
};
/* Counts the hours of a designation's term. Once there is a form, only hours up to its date count.
 * `gives_rsc`: the form says, or would say, that the person provides supervision. */
struct standing_hours standing_hours_of(const struct standing_policy *policy,
                                        const struct standing *standing, int32_t designation,
                                        bool gives_rsc);
/* Whether a form says, or would say, that the person provides reflective supervision: an Endorsed
 * Reflective Supervisor does, whatever is checked. `form` is NULL before there is one. */
bool standing_gives_rsc(const struct standing *standing, const struct standing_event *form);
/* The exception that waives a requirement, by its code, for the cycle that ends on a day; NULL: none. */
const struct standing_exception *standing_waiver(const struct standing *standing, wf_date due,
                                                 const char *requirement);
bool standing_has_same_figures(const struct standing_activity *a,
                               const struct standing_activity *b);
/* The ID of the hours that an exception counts in full; "": none that is here. */
const char *standing_excepted_entry(const struct standing_exception *exception);
/* The facts of the cycle that ends on `due`. They are empty if that cycle is no longer kept. */
const struct standing_cycle *standing_cycle_of(const struct standing *standing, wf_date due);
/* What the time that was given for the cycle ending on `due` comes to. */
struct standing_dates standing_dates_of(const struct standing *standing, wf_date due);
/* How far the renewal form of a designation has come. */
enum standing_form { STANDING_FORM_NONE, STANDING_FORM_SHORT, STANDING_FORM_RECEIVED };
enum standing_form standing_form_of(const struct standing_policy *policy,
                                    const struct standing *standing, int32_t designation);
/* The last day an active designation is held: its due date plus any extension. */
wf_date standing_valid_until(const struct standing *standing, int32_t designation);
/* WF_NEED_... bits that the designation lacks on a day, and the fee that is still owed. */
uint16_t standing_missing(const struct standing_policy *policy, const struct standing *standing,
                          int32_t designation, wf_date today, int64_t *fee_missing_minor);
/* Whether a signature of an unknown version waits in the cycle that ends on a day; 0: for a return. */
bool standing_signature_waits(const struct standing *standing, wf_date due);
/* Whether the next deadline is paused, because the renewal lacks only the coordinator's decision on
 * an unknown version of the Code of Ethics, on an unknown provider, or on a notice. */
bool standing_is_paused(const struct standing_policy *policy, const struct standing *standing);
/* Whether the designation's renewal was complete, and is open again. */
bool standing_is_reopened(const struct standing_designation *one);
/* Whether the day on which the designation became inactive is unknown, and `since` is only that of its import. */
bool standing_is_undated(const struct standing_designation *one);
/* Whether the designation's due date is only assumed, since it was imported as inactive without one. */
bool standing_has_assumed_due(const struct standing_designation *one);
/* Whether `day` is the first day that an import only assumed for the designation. */
bool standing_is_assumed_start(const struct standing_designation *one, wf_date day);
/* The last time in which a designation was active without a break, which the registry and intake copy. It can be empty.
 * It is all zeros for one that is not held. */
struct standing_period {
    wf_date from; /* the first active day */
    wf_date gone; /* the first day off the registry; 0: it is still active */
};
struct standing_period standing_last_period(const struct standing_designation *one);
/* Whether the designation rests on no full approval.  That stays so after emerging status has run out. */
bool standing_is_emerging(const struct standing_designation *one);
/* Whether the inactive registry lists a designation, unless the person is unlisted. */
bool standing_is_inactive(const struct standing *standing, int32_t designation);
/* Whether the person died, or nothing is left of what they held since staff recorded an ending. */
bool standing_has_ended(const struct standing *standing);
/* Whether staff removed the designation as a mistake or archived it, and can undo that. */
bool standing_is_taken_out(const struct standing_designation *one);
/* Whether the designation can be removed as a mistake. */
bool standing_is_removable(const struct standing_designation *one);
/* A designation of the ending that was recorded last; NULL: none has ended. */
const struct standing_designation *standing_last_ended(const struct standing *standing);
/* Whether the designation's last transfer is recent enough to be undone (STANDING_UNDO_DAYS). */
bool standing_has_just_moved(const struct standing_designation *one, wf_date today);
/* Whether the designation lapsed because its leave ended, and nothing has happened since. */
bool standing_leave_ran_out(const struct standing *standing,
                            const struct standing_designation *one);
/* Whether a transfer took the designation to another association. */
bool standing_has_moved(const struct standing_designation *one);
/* Whether the designation left by the Undo of the transfer that had brought it here. */
bool standing_was_sent_back(const struct standing_designation *one);
/* Whether all that the association had of the person came with transfers that are undone.  Stored. */
enum standing_sent_back { STANDING_NOT_SENT_BACK, STANDING_SENT_BACK, STANDING_SENT_BACK_PAID };
int32_t standing_sent_back(const struct standing *standing);
/* Whether the event is a transfer that undoes the one by which the designation came here. */
bool standing_goes_back(const struct standing_event *event, const struct standing_designation *one,
                        wf_date today);
/* Whether the event is the grant that brings the designation back when its transfer is undone. */
bool standing_undoes_move(const struct standing_event *event,
                          const struct standing_designation *one, wf_date today);
/* The day since which an open audit has its records, and waits only for the office; 0: none does. */
wf_date standing_audit_waits_since(const struct standing *standing);
/* The day after which an open audit fails; 0: none is open, or it waits for the office. */
wf_date standing_audit_last_day(const struct standing *standing);
/* Whether a failed audit blocks the designation's renewal, even a late one. */
bool standing_audit_blocks(const struct standing *standing, const struct standing_designation *one);
/* Whether the person is inactive, and the registry's index does not show that yet. */
bool standing_is_unindexed(const struct standing *standing);
/* The WF_NEED_... bits that the next renewal is exempt from, if it is the designation's first. */
unsigned standing_first_exemptions(const struct standing_designation *one,
                                   const struct wf_edition *edition);

#endif
