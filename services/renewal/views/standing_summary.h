/* standing_summary.h - what lists and figures know of a standing. The association must have a
 * policy. */
#ifndef STANDING_SUMMARY_H
#define STANDING_SUMMARY_H

#include "standing_owing.h"

/* Each standing is at one stage. */
#define STANDING_STAGES(X)                                                                         \
    X(NONE, "none")                                                                                \
    X(COMPLETE, "complete")                                                                        \
    X(NOT_BEGUN, "not-begun")                                                                      \
    X(LEAVING, "leaving")                                                                          \
    X(MISSING, "missing")                                                                          \
    X(MORE_TIME, "more-time") X(LATE, "late") X(LAPSED, "lapsed") X(INACTIVE, "inactive")
enum standing_stage {
#define STANDING_X(symbol, name) STANDING_STAGE_##symbol,
    STANDING_STAGES(STANDING_X)
#undef STANDING_X
        STANDING_STAGE_COUNT
};
extern const char *const standing_stage_names[STANDING_STAGE_COUNT];

/* The kinds of deadline. DUE and MORE_TIME end the time to be on time, without and with an
 * extension. LISTING ends the entry on the registry, LATE a late renewal, LEAVE a leave, AUDIT the
 * endorsements after a failed audit, and ARCHIVE the time to restore one. */
/* clang-format off */
#define STANDING_DEADLINES(X)                                                                      \
    X(DUE, "due") X(MORE_TIME, "more-time") X(LISTING, "listing") X(LATE, "late")                  \
    X(LEAVE, "leave") X(AUDIT, "audit") X(ARCHIVE, "archive")
/* clang-format on */
enum standing_deadline_kind {
#define STANDING_X(symbol, name) STANDING_DEADLINE_##symbol,
    STANDING_DEADLINES(STANDING_X)
#undef STANDING_X
        STANDING_DEADLINE_COUNT
};
extern const char *const standing_deadline_names[STANDING_DEADLINE_COUNT];

/* What lists select by.  It holds for one day under one policy. */
struct standing_summary {
    struct standing_owing owing;
    enum standing_stage stage;
    wf_date due; /* of the renewal that is owed, or else of the next one */
    wf_date in_time_until, listed_until, last_day; /* their own, if they owe it; else 0 */
    bool is_endorsed, is_owing, can_remind;
    bool is_to_confirm; /* the person has done their part: only membership or payment is missing */
    /* Like `is_to_confirm`, for a missed renewal whose late period is over. */
    bool is_missed_paid;
    bool is_missed_unsent; /* the same, but it has a timely check and no form */
    bool is_audited, can_undo_audit, is_audit_short, is_audit_failed;
    bool lacks_return_fee,
        has_debt;           /* for the last return, and for anything else that is complete */
    wf_date fee_noted_on;   /* of a portal's fee that was lately refused or sent again; or 0 */
    wf_date paid_return_on; /* of a return that is paid for and has waited; 0: there is none */
    bool has_lapsed;        /* one endorsement has, even if it can still be renewed late */
    bool is_inactive, is_unindexed; /* for the inactive registry */
    bool is_unlisted;
    bool is_charged;       /* they have renewed here, or have been asked for the fee of a renewal */
    wf_date doubted_since; /* a signature waits for the coordinator; 0: none does */
    wf_date noticed_since; /* a notice needs the coordinator's yes or no; 0: none does */
    bool is_unconfirmed;   /* a notice waits, and confirming it can still help */
    bool is_with_office;   /* and the person has nothing left to do */
    wf_date reopened_on;   /* the renewal that they owe had been complete; 0: it had not */
    /* When a renewal that counted for a transfer recently lost something that it needed; or 0. */
    wf_date unsettled_on;
    wf_date plan_refused_on; /* the day on which a planned change could not be made; or 0 */
    int64_t left_minor;      /* money that waits for a decision */
    wf_date left_on;         /* when that became known; 0: there is none */
    wf_date arrived_on;      /* by a transfer that can still be undone; 0: none can */
    wf_date completed_on;    /* their last renewal; 0: none is on record */
    /* bits by index: the last renewal lost what it needed while they were inactive */
    uint16_t unrenewed;
    wf_date reminded_on, audit_until, form_on;
    wf_date audit_waits_since; /* for the office; 0: no audit does */
    int64_t late_minor;        /* the late fee of the renewal that is owed */
    wf_time reminds_at, bounced_at;
    wf_date ends[STANDING_DEADLINE_COUNT], ended[STANDING_DEADLINE_COUNT]; /* last days; 0: none */
};
struct standing_summary standing_summarize(const struct standing_case *at);
/* Whether the notice on this topic (an enum standing_notice_topic) needs a yes or a no.  Until then a check may be in
 * the mail, so the office is offered only to confirm. */
bool standing_notice_needs_answer(const struct standing_case *at, int topic);
/* Fills `ends` and `ended` of a summary that has everything else. */
void standing_note_deadlines(const struct standing_case *at, struct standing_summary *summary);

#endif
