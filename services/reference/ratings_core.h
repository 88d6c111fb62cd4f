/* ratings_core.h - the machine `ratings`: the reference requests of one application.  Pure
 * (wf_step.h). */
#ifndef RATINGS_CORE_H
#define RATINGS_CORE_H

#include "wf_form.h"
#include "wf_policy.h"
#include "wf_sealed_text.h"
#include "wf_step.h"

enum {
    RATINGS_REQUESTS_MAX = 12,
    RATINGS_ASSOCIATION_MAX = 31,
    /* Sealed answers: all remarks, each item's ID, score, and writers, and the seal. */
    RATINGS_PAPER_MAX =
        WF_FORM_REMARKS_TOTAL_MAX + WF_FORM_ITEMS_MAX * (WF_FORM_ID_MAX + 32) + 1024,
    RATINGS_COPY_MINUTES = 5,   /* time to fetch a link after giving a reason */
    RATINGS_READ_MINUTES = 5,   /* time to fetch answers after the reader is recorded */
    RATINGS_RENEW_MINUTES = 10, /* between two links that a rater asks for */
    RATINGS_RENEWALS_MAX = 10,
    RATINGS_REMINDER_HOUR = 9 /* hours after local midnight */
};

enum ratings_state_name {
#define RATINGS_STATE(symbol, name) RATINGS_##symbol,
#include "ratings_states.def"
#undef RATINGS_STATE
    RATINGS_STATE_COUNT
};

/* A zeroed event is a tick. */
enum ratings_event_kind {
#define WF_TRANSITIONS(event, ...) RATINGS_EVENT_##event,
#include "ratings_transitions.def"
#undef WF_TRANSITIONS
    RATINGS_EVENT_COUNT
};

/* The problems of the form's check follow these reasons, in their order. */
enum ratings_reason {
#define RATINGS_REASON(symbol, code, text) RATINGS_##symbol,
#include "ratings_reasons.def"
#undef RATINGS_REASON
    RATINGS_FORM_REASONS /* + enum wf_form_problem */
};

struct ratings_paper {
    uint32_t length; /* 0: none */
    uint8_t sha256[32];
};

struct ratings_request {
    uint32_t number; /* 0: this slot is free */
    enum ratings_state_name state;
    char rater_id[WF_ID_MAX + 1];
    int32_t role;        /* proto enum RaterRole */
    int32_t former_role; /* of the answer, if a coordinator corrected it later; or 0 */
    bool waived;
    uint32_t generation;
    wf_time asked_at;
    wf_time link_at;    /* the link of this generation was given to the courier */
    wf_time link_until; /* first instant at which it is no longer good */
    wf_time copied_at;  /* when an operator copied this link; 0: never */
    wf_time mailed_at;  /* 0: not reported as sent yet */
    int32_t reminders;  /* of this generation, sent or skipped */
    /* An unsent letter for this link, or "".  Deadlines pause until it is sent. */
    char late_letter[WF_ID_MAX + 1];
    int32_t late_days;                 /* added to this link's deadlines */
    char failed_letter[WF_ID_MAX + 1]; /* could not be delivered; "": none */
    wf_time answered_at;
    wf_time valid_until; /* first instant at which it no longer counts; WF_NEVER; 0 unanswered */
    int32_t not_enough;
    enum wf_form_recommendation recommendation;
    char form[WF_FORM_ID_MAX + 1];
    int32_t form_version;
    int32_t category, age_line; /* which select the form's items; 0 from earlier releases: all */
    struct ratings_paper paper;
    enum wf_form_promise promise;
    int32_t means[WF_FORM_SECTIONS_MAX]; /* in hundredths; 0: no score, or not known */
    bool marked;                         /* for the reviewers */
    wf_time read_at;                     /* when the last reader was recorded; 0: never */
    char reader[WF_ID_MAX + 1];          /* that reviewer; empty: staff or an operator */
    bool may_change;                     /* until the application is submitted */
    struct ratings_paper change;         /* a draft that was saved after the answer */
    char language[3]; /* of the rater's last page, or as the applicant chose; or "" */
    int32_t renewals; /* links that the rater asked for */
    wf_time renewed_at;
    bool is_reason_erased; /* the rater declined, and was erased later */
};

struct ratings_state {
    char applicant_id[WF_ID_MAX + 1]; /* empty: nothing was asked yet */
    char association[RATINGS_ASSOCIATION_MAX + 1];
    int32_t category; /* proto enums Category and AgeLine */
    int32_t age_line;
    int32_t request_count;
    struct ratings_request requests[RATINGS_REQUESTS_MAX]; /* in the order they came */
};

struct ratings_event {
    struct wf_event_meta meta;
    enum ratings_event_kind kind;
    uint32_t request;
    uint32_t generation;        /* of the link that the event is about */
    char letter[WF_ID_MAX + 1]; /* events about a letter: its ID */
    int32_t days;               /* by which that letter was late */
    wf_date named;              /* the last day that a late letter named, or 0 */
    /* ASKED: */
    char rater_id[WF_ID_MAX + 1]; /* also for a new address */
    char applicant_id[WF_ID_MAX + 1];
    char association[RATINGS_ASSOCIATION_MAX + 1];
    int32_t category, age_line, role;
    char form[WF_FORM_ID_MAX + 1]; /* "" if none fits */
    int32_t form_version;
    bool may_change;
    wf_time not_before;                  /* of the first letter */
    bool waived;                         /* also for a changed waiver */
    char reason[WF_SEALED_MAX(200) + 1]; /* why an operator copies the link */
    char reader[WF_ID_MAX + 1];          /* read: the reviewer; empty: staff or an operator */
    /* draft, submitted: the unsealed answers, or the problem that made them unreadable */
    struct wf_form_answers answers;
    enum wf_form_problem problem;
    bool is_merged; /* it builds on the response with the following hash */
    uint8_t based_on[32];
    char language[3]; /* a request, or any act of a rater */
    /* draft, submitted, declined */
    struct ratings_paper paper;
    uint8_t paper_bytes[RATINGS_PAPER_MAX];
    wf_time addressed_at; /* RESENT, CORRECTED: the last change of address, or 0 */
    bool is_corrected;    /* ASKED: the category may differ from that of earlier requests */
    bool is_withdrawn;    /* CANCELLED: because the application was withdrawn */
    bool is_after_answer; /* CORRECTED: it is meant for a rating that is in */
};

enum ratings_mail {
    RATINGS_MAIL_NONE = 0,
    RATINGS_MAIL_REQUEST,
    RATINGS_MAIL_REMINDER,
    RATINGS_MAIL_THANKS,
    RATINGS_MAIL_LINK,
    RATINGS_MAIL_WITHDRAWN,
    RATINGS_MAIL_ROLE,
    RATINGS_MAIL_COUNT
};
enum ratings_paper_change { RATINGS_PAPER_KEEP = 0, RATINGS_PAPER_PUT, RATINGS_PAPER_DROP };

/* Each array is indexed like requests[]. */
struct ratings_effects {
    bool report[RATINGS_REQUESTS_MAX];
    bool overdue[RATINGS_REQUESTS_MAX]; /* a report that says only this */
    enum ratings_mail mail[RATINGS_REQUESTS_MAX];
    enum ratings_paper_change paper[RATINGS_REQUESTS_MAX];
    char recall[RATINGS_REQUESTS_MAX][2][WF_ID_MAX + 1]; /* letters to withdraw */
};

/* What step() and next_deadline() get as policy. */
struct ratings_policy {
    const struct wf_policy_book *book;
    const struct wf_materials *forms;
};

struct wf_verdict ratings_step(const void *policy, const void *before, const void *event,
                               wf_time now, void *after, void *effects);
wf_time ratings_next_deadline(const void *policy, const void *state);
bool ratings_are_valid(const void *state, const char **broken);

/* The request's form with only its items, in `copy`.  NULL if the form is gone. */
const struct wf_form *ratings_asked_form(const struct ratings_policy *policy,
                                         const struct ratings_request *request,
                                         struct wf_form *copy);
/* The earliest deadline of one request; WF_NEVER if it has none. */
wf_time ratings_request_deadline(const struct ratings_policy *policy,
                                 const struct ratings_state *state,
                                 const struct ratings_request *request);
/* The request that a link opens, or NULL if the link is not valid now. */
const struct ratings_request *ratings_by_link(const struct ratings_state *state, uint32_t number,
                                              uint32_t generation, wf_time now);
/* NULL if there is no request of that number. */
const struct ratings_request *ratings_numbered(const struct ratings_state *state, uint32_t number);
/* The latest request to the same rater, which may be this one. */
const struct ratings_request *ratings_latest(const struct ratings_state *state,
                                             const struct ratings_request *request);
/* What the rater wrote last, sent or not. */
const struct ratings_paper *ratings_newest_paper(const struct ratings_request *request);
/* Why the rater cannot have a link emailed now, or RATINGS_NO_REASON. */
enum ratings_reason ratings_renewal_refused(const struct ratings_request *request, wf_time now);
/* Whether an operator who has said why may read the link of this request now. */
bool ratings_may_read_link(const struct ratings_state *state, uint32_t number, wf_time now);
/* Whether this reviewer ("" for an operator) was just recorded as the answer's reader. */
bool ratings_may_read(const struct ratings_request *request, const char *reader, wf_time now);
/* What the applicant may learn of an answer: never more than the rater was promised, nor than the
 * association's rule of today. */
enum wf_form_promise ratings_applicant_learns(const struct ratings_policy *policy,
                                              const struct ratings_state *state,
                                              const struct ratings_request *request, wf_time now);
/* A link does not expire while its letter is still unsent. */
bool ratings_link_is_over(const struct ratings_request *request, wf_time now);
/* In the association's time zone, or in UTC if its policy is gone. */
wf_date ratings_local_date(const struct ratings_policy *policy, const struct ratings_state *state,
                           wf_time time);
/* The last local day on which the link is good. */
wf_date ratings_due_on(const struct ratings_policy *policy, const struct ratings_state *state,
                       const struct ratings_request *request);
/* With this many "not enough information", the answer does not count.  0: the association's policy is gone. */
int32_t ratings_uncounted_from(const struct ratings_policy *policy,
                               const struct ratings_state *state,
                               const struct ratings_request *request);

/* ---- ratings_marks_core.c ---- */
/* Stores an answer's mean in each section, then recomputes which answers are marked for the
 * reviewers. */
void ratings_mark(const struct ratings_policy *policy, struct ratings_state *state, int32_t index,
                  const struct wf_form_answers *answers, struct ratings_effects *effects);
enum wf_form_promise ratings_promise_of(const struct wf_edition *edition,
                                        const struct wf_form *form);

#endif
