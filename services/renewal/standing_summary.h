/* standing_summary.h - what lists and figures know of a standing.  The association must have a policy.  SPEC 4.3. */
#ifndef STANDING_SUMMARY_H
#define STANDING_SUMMARY_H

#include "standing_service.h"

/* Each standing is at one stage. */
#define STANDING_STAGES(X)                                                                         \
    X(NONE, "none")                                                                                \
    X(COMPLETE, "complete")                                                                        \
    X(NOT_BEGUN, "not-begun")                                                                      \
    X(MISSING, "missing")                                                                          \
    X(MORE_TIME, "more-time") X(LATE, "late") X(LAPSED, "lapsed") X(INACTIVE, "inactive")
enum standing_stage {
#define STANDING_X(symbol, name) STANDING_STAGE_##symbol,
    STANDING_STAGES(STANDING_X)
#undef STANDING_X
        STANDING_STAGE_COUNT
};
extern const char *const standing_stage_names[STANDING_STAGE_COUNT];

/* What lists select by.  It holds for one day under one policy. */
struct standing_summary {
    enum standing_stage stage;
    wf_date due; /* of the renewal that is owed, or else of the next one */
    wf_date in_time_until, listed_until, last_day; /* their own, if they owe it; else 0 */
    bool is_endorsed, is_owing, can_remind;
    bool is_to_confirm; /* the person has done their part: only membership or payment is missing */
    bool is_audited, is_audit_short;
    bool is_inactive, is_unindexed; /* for the inactive registry */
    wf_date doubted_since;          /* a signature waits for the coordinator; 0: none does */
    wf_date reminded_on, audit_until, form_on;
    wf_time reminds_at, bounced_at;
};
struct standing_summary standing_summarize(const struct standing_case *at);

/* A renewal, dated by its due date, or a lapse: what the figures of a year count. */
struct standing_milestone {
    bool is_lapse;
    int32_t category, age_line;
    wf_date on;
};
enum { STANDING_MILESTONES_MAX = 2 * STANDING_DESIGNATIONS_MAX };
/* Those that the state shows.  Both return the count. */
size_t standing_milestones(const struct standing *standing,
                           struct standing_milestone found[static STANDING_MILESTONES_MAX]);
/* Those that a step removed from the state although they happened. */
size_t standing_milestones_passed(const struct standing *before, const struct standing *after,
                                  struct standing_milestone found[static STANDING_MILESTONES_MAX]);

#endif
