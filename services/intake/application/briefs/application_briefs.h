/* application_briefs.h - applications in brief, for lists, and a question of staff about them. */
#ifndef APPLICATION_BRIEFS_H
#define APPLICATION_BRIEFS_H

#include "application_exam.h"
#include "application_judge.h"
#include "intake.h"
#include "outcome_plan.h"

#include "endorse/v1/staff.pb-c.h"

#include <glib.h>

struct read_brief;

/* Within a plan: keeps the lists up to date. */
void read_files_plan(struct wf_plan *plan, const struct intake_policy *policy, const char *id,
                     const struct application_state *before, const struct application_state *after,
                     wf_time now);
/* Continues the initial load of the briefs.  Returns the monotonic time of its next turn. */
wf_time read_files_turn(struct intake *intake, wf_time now);
void read_files_close(struct intake *intake);
/* A callback for each committed application of an association, or with STAFF_NETWORK of all. */
typedef void read_brief_f(void *context, const char *id, const struct read_brief *brief);
int read_files_each(struct intake *intake, const char *association, read_brief_f *each,
                    void *context, struct wf_error *error) WF_MUST_CHECK;
/* The same for the applications of one person, also under a record that was joined into theirs.  It is for one
 * association only, and needs a fresh directory. */
int read_files_of(struct intake *intake, const char *association, const char *person,
                  read_brief_f *each, void *context, struct wf_error *error) WF_MUST_CHECK;
/* For the many rows of one question: refresh once, and then look up by person or by payment.  read_files_paid() finds the
 * applications that have or had a payment with this day and ID. */
int read_files_refresh(struct intake *intake, struct wf_error *error) WF_MUST_CHECK;
void read_files_of_as_read(struct intake *intake, const char *association, const char *person,
                           read_brief_f *each, void *context);
void read_files_paid(struct intake *intake, const char *association, wf_date on,
                     const char *payment, read_brief_f *each, void *context);
/* Appends {application, request} for each request that the person may have declined at the association, or with ""
 * anywhere.  Only reference knows whether they did, and in rare cases one is even another rater's. */
int read_files_declined(struct intake *intake, const char *person, const char *association,
                        json_t *list, struct wf_error *error) WF_MUST_CHECK;

/* The context of one question from staff, while it is being answered. */
struct read_asked {
    struct intake *intake;
    const Endorse__V1__StaffQuestion *question;
    const struct wf_association *association;
    json_t *arguments;
    wf_time now;
    wf_date today;
    bool has_registrar; /* the association has one, or the network does */
};
/* WF_NOT_FOUND unless the role may see applications.  After success, end it with read_asked_reply. */
int read_asked_open(struct read_asked *asked, void *service, const ProtobufCMessage *payload,
                    struct wf_error *error) WF_MUST_CHECK;
/* The same for any asker. */
int read_asked_begin(struct read_asked *asked, struct intake *intake,
                     const Endorse__V1__StaffQuestion *question,
                     struct wf_error *error) WF_MUST_CHECK;
/* The briefs of its association by ID, judged as of today.  NULL: see the error. */
GHashTable *read_files_shelf(const struct read_asked *asked, struct wf_error *error);
/* After read_files_shelf: wf_sorted_list_slice() for a list of briefs.  It fills in the mirror and the asker. */
struct wf_sorted_source;
struct wf_slice;
struct wf_sorted_list *read_files_slice(const struct read_asked *asked,
                                        struct wf_sorted_source from, struct wf_slice *slice,
                                        struct wf_error *error);
/* After read_files_shelf: whether any application, at any association, is damaged. */
bool read_files_are_incomplete(const struct intake *intake);
/* As of the last refresh: the brief at whichever association, or NULL. */
const struct read_brief *read_files_brief(const struct intake *intake, const char *id);
/* The cash book's lines of an application that is on a shelf, as struct wf_cash_item. */
const GArray *read_files_cash(const struct intake *intake, const char *id);
/* Packs the answer into the reply and releases it.  NULL means that the caller's error is set. */
int read_asked_reply(struct read_asked *asked, json_t *answer,
                     struct wf_buffer *reply) WF_MUST_CHECK;

/* ---- application_brief.c: what lists need of an application.  Only `needs` and `owed` depend on the rules and the day. ---- */

/* The deadlines that end something of an application: the whole of it, emerging status, a rating, a rater's time. */
enum read_end { READ_END_FILE, READ_END_EMERGING, READ_END_RATING, READ_END_RATER, READ_ENDS };

struct read_brief {
    char association[32], applicant[WF_ID_MAX + 1];
    char rater[WF_ID_MAX + 1];    /* the first who is awaited */
    char troubled[WF_ID_MAX + 1]; /* the last rater who bounced or stayed silent */
    char unproven[WF_ID_MAX + 1]; /* the last rater whose request waits for proof */
    char advisor[WF_ID_MAX + 1];
    bool is_advisor_asked; /* a question that they may read has no answer */
    uint8_t asked_topics;  /* how many topics have a question that waits for the coordinator */
    wf_date advised_on;    /* the advisor's last comment; 0: none */
    int32_t bar;           /* requirements_bar */
    bool is_mistaken;      /* it is open, and its applicant's ID is someone else's */
    int32_t question_count;
    struct application_needs needs;
    int64_t owed;      /* application_owed, or below 0 what was paid too much */
    wf_date judged_on; /* the day of `needs` and `owed`; 0: no list depends on them */
    enum application_state_id state;
    char discipline[APPLICATION_CODE + 1];
    int32_t category, age_line, sector, exam_step, trouble;
    int32_t ratings, awaited, against, reviewer_count;
    bool by_hand, is_scored, has_ratings, is_removed, is_held, is_contested;
    bool by_applicant, has_exam;
    bool needs_consent;     /* to apply without the degree that was taken out */
    wf_time noticed_at;     /* application_first_notice */
    bool is_opposed_before; /* another application of theirs has a rating against them */
    wf_time since, due, awaited_since, troubled_since, unproven_since, overtaken_at;
    /* When staff added evidence, or a letter failed, after it was sent back; 0 after a
     * follow-up. */
    wf_time added_at, unreached_at;
    wf_time registered_at, submitted_at; /* 0: not known */
    wf_time followed_at;                 /* the last reminder or note */
    wf_time review_held_until;           /* the reviewers' decision goes out then; 0: none waits */
    wf_time rated_at[APPLICATION_RATERS];
    /* By request: read_brief_person_hash of a rater who may have declined, or 0. */
    uint32_t decliners[APPLICATION_RATERS];
    wf_date registered_on, applied_on, submitted_on, endorsed_on, deferred_on, answer_by, essays_on;
    bool is_answer_held; /* the request has not left, so `answer_by` is not known yet */
    bool is_return, is_transfer;
    wf_time ends[READ_ENDS], ended[READ_ENDS]; /* the next, and the last; 0: none */
    wf_date emerging_ended_on;
    struct read_payment {
        wf_date on;
        int32_t minor; /* what is held of it for endorsement */
        char currency[4];
    } payments[APPLICATION_FEES];
    int32_t payment_count;
    int32_t scholarship_count;
    struct application_tally tally;
    struct read_reviewer {
        char id[WF_ID_MAX + 1];
        bool by_staff, is_refused, is_held, has_left;
        int32_t decision;
        wf_date due, decided_on;
        wf_time drafted_at;
    } reviewers[]; /* those who are assigned, and those who left after they wrote in this round */
};
/* Stored after the brief, and only if the application has an exam, to save memory. */
struct read_exam {
    struct application_exam exam;
    struct application_attempts attempts;
    wf_date eligible_until;
    bool has_portal, can_reopen;
};
const struct read_exam *read_exam_of(const struct read_brief *brief); /* NULL: it has none */
/* A draft's brief ends with the raters and providers whom the coordinator may be asked about. */
struct read_question {
    char person[WF_ID_MAX + 1];
    bool is_rater, needs_suggestion;
};
/* The question at this index, or NULL if it is not asked.  Refresh the person directory first. */
const struct read_question *read_question_at(const struct read_asked *asked,
                                             const struct read_brief *brief, int32_t index);
/* The caller frees it with g_free. */
struct read_brief *read_brief_new(const struct intake_policy *policy,
                                  const struct application_state *state, wf_time now);
/* A hash of the person's ID, which takes less memory.  It is never 0. */
uint32_t read_brief_person_hash(const char *person);
bool read_brief_equal(const struct read_brief *one, const struct read_brief *other);

/* When the deadline of this kind comes or, with `is_past`, last came; 0: there is none. */
wf_time read_end_of(const struct read_asked *asked, const struct read_brief *brief,
                    enum read_end kind, bool is_past);

/* Where an application stands today.  The texts are codes; services/staff/applications has their words. */
struct read_progress {
    const char *stage;
    const char *wait;   /* what for */
    const char *side;   /* who can move it: "me", "applicant", "rater", "reviewer", "exam", or "" */
    const char *person; /* the rater, provider, or reviewer, or NULL */
    wf_time since;
    wf_date due; /* 0: none */
};
/* The argument `reviewers` lists who may still review in the workspace. */
struct read_progress read_progress_of(const struct read_asked *asked,
                                      const struct read_brief *brief);
/* Reviewers are still awaited, and the reviews that are in let the coordinator go on without them. */
bool read_can_go_on(const struct read_asked *asked, const struct read_brief *brief);
int32_t read_ratings_needed(const struct read_asked *asked, const struct read_brief *brief);

#endif
