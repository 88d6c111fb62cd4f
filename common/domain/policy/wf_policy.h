/* wf_policy.h - the rules as data with dates.  Plain structs, pure to read; wf_policy_file.c
 * (libconfuse) fills them from deploy/policy/<association>.conf and refuses what it does not know,
 * with file and line.
 *
 * An association has editions, each with the date from which it is in force.  Every decision
 * records the edition it used.  network.conf holds what the whole network has in common; on each
 * date the newest figure of the association's own file counts, else the newest of network.conf, so
 * an association's file shows only what is its own.  Figures carry their source in the file's
 * comments (a name from the list at its head) or "# assumed". */
#ifndef WF_POLICY_H
#define WF_POLICY_H

#include "wf_error.h"
#include "wf_fields.h"
#include "wf_time.h"

#include <stdint.h>

enum {
    WF_EDITIONS_MAX = 64,
    WF_CATEGORIES = 9, /* indexed by the proto enum Category; 0 unused */
    WF_REMINDERS_MAX = 6,
    WF_ROLES = 8, /* bits by the proto enum RaterRole */
    WF_ROLE_SLOTS_MAX = 4,
    WF_REVIEW_DATES_MAX = 6,
    WF_POLICY_DIGEST = 16
};

/* A day of every year; month 0: none. */
struct wf_month_day {
    uint8_t month, day;
};

struct wf_category_policy {
    bool offered;
    char label[64];                  /* what the association calls it: "Family Specialist" */
    bool exam;                       /* approval leads to exam-eligible */
    bool exam_new_only;              /* except for applications registered before this rule */
    uint16_t holds_one_of;           /* bits by Category; an add-on needs one of these held */
    bool emerging;                   /* may be held while part is still missing */
    int32_t emerging_months;         /* the longest time; 0: no limit */
    uint16_t emerging_without;       /* WF_EMERGING_...: what may still be missing then */
    int32_t training_hundredths;     /* minimum hours, in hundredths */
    int32_t training_dei_hundredths; /* of which about diversity */
    int32_t training_rsc_hundredths; /* of which about giving RSC */
    int32_t rsc_hundredths;          /* minimum RSC received; 0: none */
    int32_t rsc_about_given_hundredths;
    int32_t rsc_months_min, rsc_months_max;
    int32_t rsc_providers_max;        /* 0: no limit */
    uint16_t rsc_provider_categories; /* bits by Category: who may give the hours; 0: anyone */
    bool rsc_after_degree;            /* only hours after the degree count */
    int32_t work_months;
    bool work_after_degree;          /* only work after the degree counts */
    int32_t internship_months;       /* the most that an internship counts; 0: not at all */
    uint16_t internship_supervisors; /* bits by Category: what its supervisor is endorsed as */
    bool volunteer_work;             /* supervised volunteer work counts */
    int32_t families;                /* minimum number served */
    int32_t rsc_given_months;        /* minimum time providing RSC */
    int32_t leadership_months;       /* minimum time in leadership */
    uint16_t education_levels;       /* bits by EducationLevel; 0: no degree needed */
    bool education_or_work;
    int32_t ratings;         /* countable ones needed */
    uint16_t roles_required; /* bits by RaterRole, each by a rater of its own: the slots below
                                that name exactly one role */
    int32_t role_slots;      /* each of these slots needs a rater of its own with one of its roles
                              */
    uint16_t role_slot[WF_ROLE_SLOTS_MAX]; /* bits by RaterRole */
    int32_t endorsed_raters;               /* minimum number endorsed or vetted */
    uint16_t endorsed_rater_categories;    /* bits by Category: as what; 0: any */
    int64_t registration_fee_minor;        /* 0: none */
    int64_t processing_fee_minor;
    /* per renewal cycle (a year, or the cycle of the fixed model) */
    int32_t renewal_training_hundredths;
    int32_t renewal_dei_hundredths;          /* of which about diversity */
    int32_t renewal_rsc_training_hundredths; /* of which about providing RSC; providers only */
    int32_t renewal_rsc_hundredths;          /* RSC received */
    int32_t renewal_rsc_months_min;          /* these hours span at least so many months */
    int32_t renewal_senior_years; /* after this many years the senior rules apply; 0: never */
    int32_t renewal_senior_rsc_hundredths; /* instead of renewal_rsc_hundredths */
    bool renewal_senior_peer;              /* peer consultation counts then */
    int64_t renewal_fee_minor;
};

enum wf_renewal_model { WF_RENEWAL_ANNUAL, WF_RENEWAL_FIXED };
enum wf_decided_by { WF_DECIDED_BY_REVIEWERS, WF_DECIDED_BY_COORDINATOR };
enum wf_review_mode { WF_REVIEW_PARALLEL, WF_REVIEW_SEQUENTIAL, WF_REVIEW_TIERED };
enum wf_review_windows {
    WF_WINDOWS_ROLLING,
    WF_WINDOWS_QUARTERLY,
    WF_WINDOWS_FIRST_FRIDAY,
    WF_WINDOWS_DATES
};
enum wf_membership { WF_MEMBER_OWN, WF_MEMBER_OWN_OR_OTHER, WF_MEMBER_ENCOURAGED };
enum wf_membership_year { WF_YEAR_CALENDAR, WF_YEAR_JULY_JUNE, WF_YEAR_ROLLING };
/* Which date chooses the rule of who may give RSC: of the hours, or of the applicant's start. */
enum wf_rsc_basis { WF_RSC_BY_HOURS, WF_RSC_BY_START };
enum wf_disclosure { WF_DISCLOSE_NOTHING, WF_DISCLOSE_REASONS, WF_DISCLOSE_FORM };
/* What makes the first renewal easier: it falls in the cycle of the submission, or of the endorsement; or
 * twelve full months must pass first. */
enum wf_first_renewal { WF_FIRST_BY_SUBMISSION, WF_FIRST_BY_ENDORSEMENT, WF_FIRST_FULL_YEAR };
/* Stored.  For each paper, STAFFED becomes ALWAYS if there is someone to check it, and DOUBTS if not. */
enum wf_redaction_check { WF_CHECK_DOUBTS, WF_CHECK_ALWAYS, WF_CHECK_NEVER, WF_CHECK_STAFFED };
enum wf_reconciliation { WF_SPLIT_THIRD_REVIEWER, WF_SPLIT_AVERAGE, WF_SPLIT_CONSENSUS };
/* Which date chooses the edition that judges an application. */
enum wf_judged_by { WF_JUDGED_BY_REGISTRATION, WF_JUDGED_BY_SUBMISSION, WF_JUDGED_BY_DECISION };

/* What a renewal needs; the free ones of a first renewal are given as these bits too. */
enum {
    WF_NEED_TRAINING = 1 << 0,
    WF_NEED_RSC = 1 << 1,
    WF_NEED_FEE = 1 << 2,
    WF_NEED_ETHICS = 1 << 3,
    WF_NEED_SUBMISSION = 1 << 4,
    WF_NEED_MEMBERSHIP = 1 << 5,
    WF_NEED_NO_SANCTION = 1 << 6,
    WF_NEED_AUDIT = 1 << 7
};

/* What an emerging endorsement may still lack. */
enum {
    WF_EMERGING_TRAINING = 1 << 0,
    WF_EMERGING_TRAINING_RSC = 1 << 1,
    WF_EMERGING_RSC = 1 << 2,
    WF_EMERGING_RSC_GIVEN = 1 << 3,
    WF_EMERGING_LEADERSHIP = 1 << 4,
    WF_EMERGING_WORK = 1 << 5,
    WF_EMERGING_RATINGS = 1 << 6
};

struct wf_edition {
    char name[16]; /* its date: "2025-01-01" */
    wf_date from;
    char currency[4];
    uint16_t age_lines; /* bits by AgeLine: which the association offers */
    /* membership */
    enum wf_membership membership;
    bool membership_required; /* membership is not merely encouraged */
    enum wf_membership_year membership_year;
    struct wf_month_day membership_carry_from; /* bought from then on: counts for the next year */
    bool membership_carry_inclusive;           /* that day itself belongs to the next year */
    /* application */
    bool code_of_ethics, agreement, transcripts;
    bool transcripts_official;
    bool residents_only;
    bool simultaneous_categories; /* several applications at once */
    bool transfers_honoured;      /* what another association has endorsed is endorsed here */
    bool cohorts;                 /* a place in a cohort comes first */
    int32_t register_lead_days;   /* between registration and submission; 0: none */
    int32_t draft_expiry_days;    /* 0: none */
    /* RSC */
    /* from this day a provider must be endorsed or vetted; WF_NO_DATE: never */
    wf_date rsc_endorsed_from;
    wf_date rsc_vetted_until;    /* a vetted one counts until then; WF_NO_DATE: no end */
    enum wf_rsc_basis rsc_basis; /* which date is compared with the two dates above */
    bool rsc_peer_counts;
    bool
        endorsement_claims_count; /* trust a portal's claim where we have no record of the person */
    /* but a claim about a provider needs the coordinator's confirmation */
    bool rsc_claims_confirmed;
    /* ratings */
    int32_t rating_not_enough_max; /* a rating with more "not enough information" does not count */
    int32_t rating_valid_days;     /* 0: no end */
    int32_t rating_link_days;      /* lifetime of the link and the request */
    int32_t rating_reminders;      /* how many of rating_reminder_days are used */
    int32_t rating_reminder_days[WF_REMINDERS_MAX]; /* days after the request */
    int32_t rating_low_points;  /* flag a rating this far below the others in a domain; 0: never */
    wf_date rater_vetted_until; /* WF_NO_DATE: no end */
    enum wf_disclosure waiver_disclosure; /* told to an applicant who did not waive, if deferred */
    /* application review */
    int32_t reviewers; /* approvals needed */
    enum wf_review_mode review_mode;
    enum wf_decided_by decided_by; /* with the coordinator, reviews are advice */
    int32_t review_days;           /* for a review assigned in the workspace; 0: no due date */
    bool consensus;                /* all must agree; a split goes to the coordinator */
    enum wf_review_windows review_windows;
    int32_t review_date_count;
    struct wf_month_day review_dates[WF_REVIEW_DATES_MAX];
    int32_t review_last_month; /* of a year: no window opens after it */
    /* exam */
    int32_t exam_eligibility_days; /* 0: none */
    int32_t exam_part1_items, exam_part1_pass;
    int32_t exam_part2_pass_percent;
    int32_t exam_retake_wait_days, exam_retake_notice_days;
    int32_t exam_reviewers;
    enum wf_reconciliation exam_reconciliation;
    enum wf_redaction_check redaction_check;
    /* renewal */
    enum wf_renewal_model renewal;
    int32_t cycle_years;              /* 1, or 3 for the fixed model */
    int32_t cycle_base_year;          /* fixed: deadlines are base, base + cycle_years, ... */
    struct wf_month_day due;          /* the last day that counts */
    struct wf_month_day window_opens; /* none: any time */
    struct wf_month_day grace_until;  /* the last day of a late renewal; none: no grace */
    bool grace_listed;                /* the name stays on the registry through the grace */
    int64_t renewal_late_fee_minor;   /* added to the fee after the due date */
    enum wf_first_renewal first_renewal;
    bool first_renewal_skipped;  /* no renewal at all is due then */
    uint16_t first_renewal_free; /* WF_NEED_...: what that renewal does not need */
    bool renewal_prorated;       /* fixed: only the fraction of full years endorsed */
    bool renewal_each_category;  /* each must be submitted, else it lapses */
    bool renewal_attested;       /* submitting attests the hours; else entries must show them */
    bool renewal_ethics;         /* the code is signed again */
    wf_date no_sanction_from;    /* attested from then on; WF_NO_DATE: never */
    int32_t reviewer_credit_hundredths; /* of the training hours, for reviewing */
    int32_t audit_percent;
    int32_t audit_answer_days; /* time to answer an audit */
    bool audit_lapses;         /* a failed audit ends the endorsement */
    int32_t renewal_reminders;
    int32_t renewal_reminder_days[WF_REMINDERS_MAX]; /* days before due, most first */
    /* reinstatement and leave */
    int32_t reinstate_ratings;
    bool reinstate_processing_fee;
    int64_t reinstate_fee_minor;
    int32_t reinstate_training_hundredths; /* within the last twelve months */
    bool reinstate_provider;               /* an entry must name their RSC provider */
    bool reinstate_review, reinstate_exam, reinstate_audit;
    int32_t leave_months_max; /* voluntary inactivity; 0: not offered */
    bool leave_return_hours;  /* returning takes a renewal's training hours */
    bool emeritus;
    struct wf_category_policy categories[WF_CATEGORIES];
};

/* Whom letters name and where they send people.  Each is "" unless the association's file sets it. */
struct wf_contact {
    char name[96], phone[40], email[255]; /* of the Endorsement Coordinator */
    char website[301];
    /* Pages of the portal; they may contain {{application}} and {{person}}. */
    char application_url[301], new_application_url[301], renewal_url[301];
};

/* The numbers of the protocol's FeeKind. */
enum wf_fee_kind {
    WF_FEE_REGISTRATION = 1,
    WF_FEE_PROCESSING,
    WF_FEE_RENEWAL,
    WF_FEE_LATE,
    WF_FEE_REINSTATEMENT,
    WF_FEE_KINDS
};

/* Fees that were set in the workspace.  They win over the files, and only wf_fees.h reads them. */
enum { WF_FEE_CHANGES_MAX = 64, WF_FEE_KEPT = -1 };
struct wf_fee_change {
    int32_t number;                     /* from 1, in the order in which they were set */
    wf_date from, set_on, withdrawn_on; /* 0: not withdrawn */
    bool covers_season;                 /* see wf_fees.h */
    char currency[4];
    int32_t minor[WF_FEE_KINDS][WF_CATEGORIES]; /* or WF_FEE_KEPT; category 0 stands for all */
};
struct wf_fees {
    int32_t count;
    struct wf_fee_change changes[WF_FEE_CHANGES_MAX]; /* by `from`, then by number */
};

enum wf_language { WF_LANGUAGE_OF_BROWSER, WF_LANGUAGE_ENGLISH, WF_LANGUAGE_SPANISH };
enum wf_namesakes { WF_NAMESAKES_BY_DATE, WF_NAMESAKES_BY_LOCATION, WF_NAMESAKES_BY_NUMBER };

struct wf_association {
    char id[32]; /* "MassAIMH" */
    /* Of the files that were read: the first digits of SHA-256 over network.conf and then the
     * association's own.  A decision records it beside the edition's name. */
    char digest[WF_POLICY_DIGEST + 1];
    char name[96];
    char time_zone[40];
    char locale[8];
    char disclaimer[600]; /* shown on the registry */
    char regions[96];     /* its own, "US-MA US-RI"; "elsewhere": wherever no association is */
    char redaction_terms[2000]; /* between commas: what is never marked in an essay */
    struct wf_contact contact;
    bool shows_inactive;
    enum wf_language language; /* for people who have not chosen one */
    enum wf_namesakes
        namesakes_by; /* on the registry; place and number need the person's consent */
    char trademark_line[240], copyright_line[240];  /* under pages and certificates */
    enum wf_judged_by judged_by;                    /* requirements */
    enum wf_judged_by exam_judged_by;               /* whether there is an exam */
    int32_t keep_ratings_months, keep_files_months; /* from an application's end; 0: no limit */
    int32_t edition_count;
    struct wf_edition editions[WF_EDITIONS_MAX]; /* by date, earliest first */
    struct wf_fees fees; /* empty unless the book comes from wf_policy_rules_with_fees */
};

/* Several MB, of which wf_policy_open() touches only the pages of editions that exist. */
struct wf_policy_book {
    int32_t count;
    char digest[WF_POLICY_DIGEST + 1]; /* of all files that were read */
    /* The associations whose own file is gone, which the book therefore lacks (wf_own_policies.h). */
    char gone_files[160]; /* "One.conf, Two.conf" */
    int32_t gone_count;
    char gone[2 * WF_ASSOCIATIONS_MAX][32];
    struct wf_association associations[WF_ASSOCIATIONS_MAX]; /* by id */
    /* Local midnight as UTC instants needs the tz database, which a pure core must not read: the
     * loader fills, for each association, the UTC offset changes from 2000 to 2060. */
    struct wf_zone {
        int32_t count;
        wf_time from[160];     /* UTC instant, ascending */
        int32_t offset_s[160]; /* in force from then on */
    } zones[WF_ASSOCIATIONS_MAX];
};

/* ---- Pure look-ups (policy_core.c). ---- */

const struct wf_association *wf_policy_association(const struct wf_policy_book *book,
                                                   const char *id);
/* The edition in force on a date; the earliest one before its own date; never NULL for an
 * association. */
const struct wf_edition *wf_policy_edition(const struct wf_association *association, wf_date on);
/* The edition that a decision recorded.  If the files no longer have it, the one in force on that date. */
const struct wf_edition *wf_policy_edition_named(const struct wf_association *association,
                                                 const char *name);
/* 00:00 local time of a date there, in UTC: the first instant of that date, also where the clocks
 * jump over midnight or strike it twice. */
wf_time wf_policy_midnight(const struct wf_policy_book *book,
                           const struct wf_association *association, wf_date date);
/* Seconds by which local time is ahead of UTC at an instant. */
int32_t wf_policy_offset(const struct wf_policy_book *book,
                         const struct wf_association *association, wf_time time);
/* The local date of an instant there. */
wf_date wf_policy_local_date(const struct wf_policy_book *book,
                             const struct wf_association *association, wf_time time);

/* First renewal deadline after an endorsement, as a date (the last day that counts). */
wf_date wf_policy_first_due(const struct wf_edition *edition, wf_date submitted, wf_date endorsed);
/* The deadline after `due`; `edition` is the one in force on the day after it. */
wf_date wf_policy_next_due(const struct wf_edition *edition, wf_date due);
/* WF_NEED_... bits that the renewal due on `due` does not need because it is the first. */
uint16_t wf_policy_first_free(const struct wf_edition *edition, wf_date submitted, wf_date endorsed,
                              wf_date due);
/* The first day of a full cycle that ends on `due`. */
wf_date wf_policy_hours_begin(const struct wf_edition *edition, wf_date due);
/* The day on which the renewal due on `due` opens; WF_NO_DATE: any time. */
wf_date wf_policy_window_opens(const struct wf_edition *edition, wf_date due);
/* The last day of a late renewal; `due` without grace. */
wf_date wf_policy_grace_end(const struct wf_edition *edition, wf_date due);
/* The last day on which an import may bring someone in as still renewing for `due`. */
wf_date wf_policy_renewing_until(const struct wf_edition *edition, wf_date due);
/* The last day on which the name stands on the registry without a renewal. */
wf_date wf_policy_listed_until(const struct wf_edition *edition, wf_date due);
/* Whether one can apply for the category on that age line. */
bool wf_policy_offers(const struct wf_edition *edition, int category, int age_line);
/* The latest edition that could have produced this due date while it was in force; NULL if none could. */
const struct wf_edition *wf_policy_edition_of_due(const struct wf_association *association,
                                                  wf_date due);
/* Checks a stored due date against today's files.  It stays if some edition could have produced it; otherwise
 * it moves to the next valid due date.  So correcting a file also corrects the deadlines it caused. */
wf_date wf_policy_due_now(const struct wf_association *association, wf_date due);
/* The last day of a membership bought on that date. */
wf_date wf_policy_membership_end(const struct wf_edition *edition, wf_date bought);
/* Hours, in hundredths, that one category owes for the renewal due on `due`. */
struct wf_renewal_hours {
    int32_t training, dei, rsc_training, rsc;
    bool peer_counts;
};
struct wf_renewal_hours wf_policy_renewal_hours(const struct wf_edition *edition, int category,
                                                bool gives_rsc, wf_date endorsed, wf_date due);
/* Like wf_policy_renewal_hours(), but a prorated cycle counts only the full years since `from`. */
struct wf_renewal_hours wf_policy_renewal_share(const struct wf_edition *edition, int category,
                                                bool gives_rsc, wf_date endorsed, wf_date from,
                                                wf_date due);

/* Who may have given hours of RSC: `started` is the applicant's registration, `given` the first day of
 * the hours. */
struct wf_rsc_rule {
    const struct wf_edition *edition; /* of that day: its rsc_provider_categories hold */
    bool anybody;                     /* even a provider who is neither endorsed nor vetted */
    bool vetted; /* a provider approved by the association, though not endorsed */
};
struct wf_rsc_rule wf_policy_rsc_rule(const struct wf_association *association, wf_date started,
                                      wf_date given);

/* ---- Applications (policy_application_core.c). ---- */

/* Whether people of a region ("US-MA") are the association's own. */
bool wf_policy_is_resident(const struct wf_policy_book *book,
                           const struct wf_association *association, const char *region);
/* The association of a region, or else the one for "elsewhere"; NULL if there is neither. */
const struct wf_association *wf_policy_association_of_region(const struct wf_policy_book *book,
                                                             const char *region);
/* The first day, at or after `on`, on which a review window opens. */
wf_date wf_policy_review_opens(const struct wf_edition *edition, wf_date on);

/* ---- Reading (wf_policy_file.c). ---- */

/* Reads network.conf and every other *.conf of a folder, and logs the newer keys it skips (policy_keys.def).
 * On an error the book is unchanged, and the text names the first mistake with its file and line. */
int wf_policy_read(const char *folder, struct wf_policy_book *book,
                   struct wf_error *error) WF_MUST_CHECK;

/* Like wf_policy_read(), into a new book, which the caller frees. */
int wf_policy_open(const char *folder, struct wf_policy_book **book,
                   struct wf_error *error) WF_MUST_CHECK;

/* Lists the association as gone, and takes it out of the book if it is there. */
void wf_policy_withhold(struct wf_policy_book *book, const char *id);

/* For wf_domain.rules: the policies in the setting policy_dir, as a struct wf_policy_book. */
extern const struct wf_rules wf_policy_rules;
/* Like wf_policy_rules, with the workspace's fees. The Redis user must be able to read
 * WF_FEES_INDEX. */
extern const struct wf_rules wf_policy_rules_with_fees;

#endif
