/* application_core.h - decides what happens to an application; pure.
 *
 * A new field of an event that can be held is a row in application_fields.def.  Any other new member of the state
 * needs a row with a new number in application_codec.c. */
#ifndef APPLICATION_CORE_H
#define APPLICATION_CORE_H

#include "intake_outcome.h"
#include "intake_policy.h"
#include "sanction.h"
#include "wf_exam_criteria.h"
#include "wf_exam_feedback.h"
#include "wf_lists.h"
#include "wf_payment.h"
#include "wf_removed.h"
#include "wf_sealed_text.h"
#include "wf_sparse.h"
#include "wf_step.h"

enum {
    APPLICATION_ENTRIES = 200,
    APPLICATION_HELD_EVENTS = 64,
    APPLICATION_EARLY_STEPS = 24, /* review events that wait with the submission */
    APPLICATION_TRANSCRIPTS = 32,
    APPLICATION_FEES = 24,
    APPLICATION_RATERS = 12,
    APPLICATION_REVIEWERS = 8,
    APPLICATION_PROVIDERS = 24,  /* people who provided RSC or supervised work */
    APPLICATION_SPANS = 256,     /* endorsed periods of everyone on the application */
    APPLICATION_FACT_SPANS = 24, /* endorsed periods of one person */
    APPLICATION_REASONS = 8,     /* codes of one decision */
    APPLICATION_CODE = 64,       /* bytes of such a code, and of a version */
    APPLICATION_MISTAKEN = 24,   /* portals and associations that mean someone else by an ID */
    APPLICATION_EXCEPTIONS = 24,
    APPLICATION_OPPOSED = 8,
    APPLICATION_LISTS = 2 * WF_CATEGORIES,
    APPLICATION_SECTIONS = 7,                  /* on which an advisor comments */
    APPLICATION_SENTENCE = WF_SEALED_MAX(200), /* bytes in the reason for a correction */
    APPLICATION_WORDS = 2880,                  /* bytes of staff's sealed words */
    APPLICATION_VOICES = 4,   /* reviewers quoted in one letter: the most that a policy asks for */
    APPLICATION_EFFECTS = 256 /* worst case: a registration with 64 held events */
};

enum application_state_id {
#define APPLICATION_STATE(symbol, name, final) APPLICATION_##symbol,
#include "application_states.def"
#undef APPLICATION_STATE
    APPLICATION_STATE_COUNT
};

enum application_event_id {
#define WF_TRANSITIONS(symbol, ...) APPLICATION_EVENT_##symbol,
#include "application_transitions.def"
#undef WF_TRANSITIONS
    APPLICATION_EVENT_COUNT
};

enum application_reason_id {
#define APPLICATION_REASON(symbol, code, text) APPLICATION_REASON_##symbol,
#include "application_reasons.def"
#undef APPLICATION_REASON
    APPLICATION_REASON_COUNT
};

/* Numbers of the protocol that decisions need; application_events.c asserts that they agree. */
enum {
    EDUCATION_LICENSE = 6,
    EDUCATION_LEVELS = 7,
    TOPIC_DEI = 2,
    TOPIC_GIVING_RSC = 3,
    RATER_ROLES = 8
};
enum { FEE_KIND_REGISTRATION = 1, FEE_KIND_PROCESSING = 2, FEE_KIND_REINSTATEMENT = 5 };
enum {
    RATING_IS_REQUESTED = 1,
    RATING_IS_BOUNCED,
    RATING_IS_OPENED,
    RATING_IS_COMPLETED,
    RATING_IS_NOT_COUNTABLE,
    RATING_IS_DECLINED,
    RATING_IS_CANCELLED,
    RATING_IS_SILENT,
    RATING_IS_EXPIRED
};
enum { DECIDES_NOTHING, DECIDES_APPROVE, DECIDES_MORE_INFORMATION, DECIDES_DEFER };
enum { DECISIONS_DIFFER = DECIDES_DEFER + 1, REVIEWER_IS_ENROLLED = 2 };
enum { ROLE_APPLICANT = 1, ROLE_RATER, ROLE_REVIEWER, ROLE_PROVIDER = 5 };
enum {
    WORK_IS_PRACTICE,
    WORK_IS_GIVING_RSC,
    WORK_IS_LEADERSHIP,
    WORK_IS_INTERNSHIP,
    WORK_IS_VOLUNTEER
};
enum application_topic { /* of a notice, and the section of a requirement */
                         NOTICE_NONE,
                         NOTICE_FEES,
                         NOTICE_MEMBERSHIP,
                         NOTICE_TRANSCRIPTS,
                         NOTICE_SUPERVISION,
                         NOTICE_RATERS,
                         NOTICE_EXAM,
                         NOTICE_ANSWER,      /* waits for no one, so it is only logged */
                         NOTICE_FOR_ADVISOR, /* these two are questions, and say who reads them */
                         NOTICE_FOR_COORDINATOR,
                         NOTICE_TOPICS
};
/* The things that staff confirm have these indexes: each topic, then each rater, then each entry. */
enum { THING_RATERS = NOTICE_EXAM, THING_ENTRIES = THING_RATERS + APPLICATION_RATERS };
enum { THINGS = THING_ENTRIES + APPLICATION_ENTRIES };
/* How such a thing stands.  Stored as a digit: never change the order. */
enum application_stand { STAND_NONE = '0', STAND_LACKS, STAND_WAITS, STAND_DENIED, STAND_COUNTS };
enum { APPEAL_CLERICAL = 1, APPEAL_RESCORE = 2 };
enum {
    MAIL_IS_SENT = 1,
    MAIL_IS_NO_ADDRESS = 4,
    MAIL_IS_UNKNOWN = 5,
    MAIL_IS_LATE = 6,
    MAIL_IS_WITHDRAWN = 7
};

/* ---- the exam ---- */
enum { EXAM_PART_ONE = 1, EXAM_PART_TWO = 2 };
enum exam_part_state { EXAM_OPEN, EXAM_PASSED, EXAM_NOT_PASSED };
enum exam_step { EXAM_ELIGIBLE, EXAM_SCHEDULED, EXAM_SCORING, EXAM_FAILED, EXAM_OVER };
/* Stored: never change a number. */
enum exam_hold { EXAM_NOT_HELD, EXAM_HELD_BY_PORTAL, EXAM_HELD_BY_OFFICE };
enum {
    EXAM_EARLIER = 8, /* earlier attempts that are kept */
    EXAM_HANDLE = 26, /* characters in a paper's handle */
    EXAM_FORM = 40,
    EXAM_COMMENTS = 40,
    APPLICATION_EXAM_CODE = 40
};
struct application_criterion {
    char id[APPLICATION_EXAM_CODE + 1];
    int32_t hundredths, max;
    int32_t floor; /* the points that passing takes here; 0: none, or not known */
};
struct application_comment {
    char code[APPLICATION_EXAM_CODE + 1];
};
/* When and where a sitting is, in the words that the examinee's letter has. */
struct application_venue {
    char time[61], location[201];
};
struct application_exam {
    int32_t step;    /* enum exam_step */
    int32_t attempt; /* sittings so far */
    char id[WF_ID_MAX + 1];
    wf_date sitting_on;
    struct application_venue venue;
    int32_t part_one, part_two; /* enum exam_part_state */
    int32_t sat_one;            /* the attempt in which part one was taken */
    int32_t correct, items;
    char paper[EXAM_HANDLE + 1];      /* handle of the attempt's essays; empty: none */
    wf_date essays_on;                /* when the essays came; 0: not known */
    char form[EXAM_FORM + 1];         /* of the essays, which may be an earlier attempt's */
    char sitting_form[EXAM_FORM + 1]; /* chosen at scheduling; empty: the essays name it */
    wf_date retake_from, retake_on;
    wf_date admitted_from; /* an earlier day than retake_from that staff allowed; 0: none */
    int32_t retake_parts;  /* a bit for each part of the requested retake */
    int32_t appeals;       /* a bit for each kind of appeal that was used */
    uint32_t resolution;   /* counts the results of part two; 0: none yet */
    wf_date resolved_on;   /* day of the latest result; WF_NO_DATE: not known */
    int32_t score_hundredths, max;
    int32_t pass_percent; /* by which the paper was judged; 0: not known */
    int32_t criterion_count, comment_count;
    struct application_criterion criteria[WF_EXAM_CRITERIA_MAX];
    struct application_comment comments[EXAM_COMMENTS]; /* codes from the comment bank */
    int32_t parts;             /* a bit for each part to take; 0: from an earlier release */
    int32_t missed;            /* the parts for which the examinee was absent */
    int32_t hold;              /* enum exam_hold */
    bool is_one_unreleased;    /* part one's score came during a hold and is unreleased */
    bool is_two_unreleased;    /* no result of these essays has been released */
    bool is_paper_gone;        /* the paper was destroyed, as by a closing */
    bool are_essays_lost;      /* the essays must be handed in again */
    bool is_doubted;           /* a reader asked to correct their scores, and that is not settled */
    uint32_t lost_resolutions; /* results from destroyed papers of the same essays */
    int32_t spared;            /* parts dropped because an earlier attempt passed them after all */
    bool was_absent;           /* a part that arrived overruled an absence from the whole sitting */
    /* These five are 0 where they do not apply. */
    wf_date owed_on;         /* since when a part is missing */
    wf_date ready_on;        /* since when a whole result is held */
    wf_date result_on;       /* when the current result was released */
    wf_date first_result_on; /* first release; only a replaced or late part moves it */
    wf_date appealed_on;     /* of the appeal that has no answer yet */
};
/* Bits for what a letter says of a later reading.  Stored: never change a number. */
enum exam_news {
    EXAM_NEWS_APPEAL = 1,
    EXAM_NEWS_PASS = 2,
    EXAM_NEWS_FIRST = 4,
    EXAM_NEWS_SCORE = 8,
    EXAM_NEWS_UNCHANGED = 16 /* the appeal changed neither the verdict nor the total */
};
/* What lists and reports keep of an attempt. */
struct application_attempt {
    int32_t number, parts, part_one, part_two, correct, items, score_hundredths, max, appeals;
    wf_date sitting_on, essays_on, result_on, first_result_on;
    bool is_elsewhere, is_lapsed;
    char form[EXAM_FORM + 1], sitting_form[EXAM_FORM + 1];
    char id[WF_ID_MAX + 1];
    /* The handle of the paper whose new results go to this attempt.  Empty if there is none, or if
     * a later attempt has taken the paper over. */
    char paper[EXAM_HANDLE + 1];
    uint32_t resolution;
    bool is_doubted, is_appealed;
    int32_t unsent_news;          /* enum exam_news: not yet told to the examinee */
    char essays[EXAM_HANDLE + 1]; /* the handle of its own essays, wherever their results go */
    int32_t gained; /* the parts that were passed elsewhere, or in an attempt that is not kept */
    int32_t spared;
    wf_date resolved_on, appealed_on;
};
struct application_absence {
    wf_date on;
};
struct application_attempts {
    int32_t count;
    struct application_attempt list[EXAM_EARLIER];
    int32_t absence_count;
    struct application_absence
        absences[EXAM_EARLIER]; /* from whole sittings, which are no attempts */
};
struct application_paper_result {
    char handle[EXAM_HANDLE + 1];
    uint32_t resolution; /* 0: no result, only a change of `is_doubted` */
    bool passed, is_doubted;
    int32_t score_hundredths, max;
    int32_t pass_percent; /* by which the paper was judged; 0: not known */
    int32_t criterion_count, comment_count;
    struct application_criterion criteria[WF_EXAM_CRITERIA_MAX];
    struct application_comment comments[EXAM_COMMENTS];
};
/* The criteria and comments of a paper's result, which an earlier attempt does not keep. */
struct application_feedback {
    char paper[EXAM_HANDLE + 1];
    int32_t pass_percent; /* by which the paper was judged; 0: not known */
    int32_t criterion_count, comment_count;
    struct application_criterion criteria[WF_EXAM_CRITERIA_MAX];
    struct application_comment comments[EXAM_COMMENTS];
};

/* The chief reader's text about the paper that got one last.  An unsent text stays until it is sent. */
struct application_written_feedback {
    char paper[EXAM_HANDLE + 1];
    bool is_sent;  /* to the examinee */
    bool replaces; /* they have an earlier text about this paper */
    char text[WF_SEALED_MAX(WF_EDITED_FEEDBACK_MAX) + 1];
};

/* Whether the exam was taken elsewhere and only recorded here.  It then has no ID and no scores. */
static inline bool application_exam_is_recorded(const struct application_exam *exam)
{
    return exam->attempt > 0 && !exam->id[0];
}

enum application_entry_kind { ENTRY_NONE, ENTRY_EDUCATION, ENTRY_WORK, ENTRY_TRAINING, ENTRY_RSC };

/* struct application_entry, application_fee, and the other contents of events that can be held */
#define APPLICATION_TYPE_BOOL bool
#define APPLICATION_TYPE_BYTE uint8_t
#define APPLICATION_TYPE_INT int32_t
#define APPLICATION_TYPE_LONG int64_t
#define APPLICATION_TYPE_DATE wf_date
#define APPLICATION_TYPE_BYTES struct wf_refunds /* no other field is stored as its bytes */
/* clang-format off */
#define CONTENT(content) struct application_##content {
#define FIELD(content, held, listed, type, name) APPLICATION_TYPE_##type name;
#define FIELD_TEXT(content, held, listed, max, name) char name[(max) + 1];
#define FIELD_CODES(content, held, listed, name) char name[APPLICATION_REASONS][APPLICATION_CODE + 1];
#define CONTENT_END };
#include "application_fields.def"
/* clang-format on */

/* Whom a rater turned out to be after two records were joined, so that the rating cannot count.
 * Stored: never change a number. */
enum application_repeat { REPEATS_NOBODY, REPEATS_APPLICANT, REPEATS_RATER };
struct application_rater {
    uint32_t request; /* position + 1 */
    char id[WF_ID_MAX + 1];
    int32_t role;
    int32_t former_role; /* that they rated in, if a coordinator corrected it later; or 0 */
    int32_t corrections; /* that the applicant made, each of which emails the rater */
    bool endorsed;
    int32_t endorsed_category;
    bool vetted;
    wf_date vetted_until; /* WF_NO_DATE: no end */
    bool waived;
    bool asked;    /* the request has gone to endorse-reference */
    bool replaced; /* or canceled because the application ended */
    bool closed;   /* canceled by the end; asked again after a reopening */
    int32_t state; /* RATING_IS_... */
    int32_t not_enough_information;
    bool recommended;
    bool discounted;  /* by a coordinator: it stays readable and does not count */
    bool was_against; /* did not recommend, before it was replaced */
    bool marked;      /* reviewers should read it before they decide */
    wf_time named_at; /* 0: not known */
    wf_time ask_at;   /* the first letter does not leave before; 0: at once */
    wf_time at;
    wf_time valid_until; /* 0: no end */
    wf_time
        notify_at;    /* when to tell the applicant that no email reached them; 0: never, or done */
    bool is_notified; /* the applicant knows that this address fails */
    bool was_overdue; /* the applicant was told so while the link still worked */
    bool had_bounced; /* when the link ran out */
    char kept_by[WF_ID_MAX + 1]; /* received elsewhere: who has the form; empty: asked for here */
    char continues_as[WF_ID_MAX + 1]; /* after a join or link; or empty */
    bool is_checked;   /* the coordinator has linked their record, or could confirm nothing */
    bool is_unproven;  /* named by an ID that another portal may use too */
    bool is_held;      /* their record may be a stranger's, and gets no letters from here */
    int32_t repeats;   /* enum application_repeat */
    int32_t reminders; /* that the applicant has sent */
    wf_time reminded_at;
    char language[3]; /* that the applicant chose for them; empty: none */
};
/* A waiver or vetting that arrived before its rater was named. */
struct application_foretold {
    char rater[WF_ID_MAX + 1];
    bool waived, vetted;
    wf_date vetted_until; /* WF_NO_DATE: no end */
};
struct application_reviewer {
    char id[WF_ID_MAX + 1];
    bool withdrawn;
    uint8_t enrolled; /* 0 not known yet, 1 no, 2 yes */
    int32_t decision; /* DECIDES_..., of this round */
    wf_date decided_on;
    char reasons[APPLICATION_REASONS][APPLICATION_CODE + 1];
    bool by_staff;                     /* assigned in the workspace */
    wf_date due;                       /* while it is their turn; 0: none */
    wf_time remind_at, drafted_at;     /* 0: never */
    char words[APPLICATION_WORDS + 1]; /* the reviewer's sealed text for the applicant */
};

/* An advisor's comment on one section. */
struct application_advice {
    int32_t digest; /* of the sealed words; 0: there is no comment */
    wf_date on;
    char by[WF_ID_MAX + 1];            /* an account */
    bool is_news;                      /* the pending or latest letter quotes this comment */
    char words[APPLICATION_WORDS + 1]; /* sealed.  After the end, only the journal has them */
};

/* A decision recorded in the workspace. */
struct application_ruling {
    int32_t decision;                /* DECIDES_... */
    wf_date on, answer_by;           /* 0: none */
    char late_letter[WF_ID_MAX + 1]; /* unsent letter that names `answer_by`, or "" */
    char actor[WF_ID_MAX + 1];
    char reasons[APPLICATION_REASONS][APPLICATION_CODE + 1];
    char words[APPLICATION_WORDS + 1]; /* for the applicant's letter */
};
/* Stored: never change a number. */
enum application_pending_kind {
    PENDING_NOTHING,
    PENDING_RULING,
    PENDING_REVIEW,
    PENDING_RECALL,
    PENDING_RESUMPTION /* an approval that a sanction had blocked */
};
/* The progress of rereading the applicant's record, which precedes a held correction that revokes
 * an endorsement.  Stored: never change a number. */
enum application_look { LOOK_NONE, LOOK_OWED, LOOK_ASKED };
struct application_pending {
    int32_t kind; /* enum application_pending_kind */
    int32_t look; /* enum application_look */
    wf_time until;
    char reviewer[WF_ID_MAX + 1]; /* empty: a coordinator's */
    struct application_ruling ruling;
};

struct application_provider {
    char id[WF_ID_MAX + 1];
    bool known;      /* their record has answered */
    bool is_checked; /* this and the next: as in struct application_rater */
    char continues_as[WF_ID_MAX + 1];
    bool is_dated;    /* the dates of their endorsement came while they were on this application */
    bool is_unproven; /* the portal named them by an ID that another portal may use too */
};
/* A period in which someone on the application was endorsed or vetted. */
struct application_span {
    char person[WF_ID_MAX + 1];
    char association[32];
    int32_t category, age_line; /* category 0: vetted, not endorsed */
    wf_date from, until;        /* until: the last day; WF_NO_DATE: ongoing */
    bool is_given_up;           /* by a retirement, a resignation, or a move */
};

struct application_registration {
    char association[32];
    char person[WF_ID_MAX + 1];
    int32_t category;
    int32_t age_line;
    wf_date on;
    char transfer_from[32]; /* an association; empty: not a transfer */
    bool returning;         /* a reinstatement after a lapse */
    bool imported;          /* began elsewhere: no letters until it is submitted here */
    int32_t sector;         /* 0: not given */
    char discipline[APPLICATION_CODE + 1];
    char competencies[APPLICATION_CODE + 1]; /* the ID of its list; empty: `on` chooses a file */
};
struct application_list { /* of competencies */
    int32_t category, age_line;
    char id[APPLICATION_CODE + 1];
};
struct application_sanction { /* of the applicant, with this association */
    int32_t state;            /* SANCTION_... */
    wf_date ended_on;         /* no grant is dated earlier; 0: none has ended */
    wf_time as_of;            /* when the standing said so; 0: it never did */
};
struct application_opposed { /* the applicant's other applications here with a negative rating */
    int32_t count;
    struct application_person_named files[APPLICATION_OPPOSED];
};
struct application_facts { /* from a person; the role says which members matter */
    int32_t role;
    bool erased, has_died, is_checked;
    bool is_held; /* the association's letters do not go to them */
    char person[WF_ID_MAX + 1];
    wf_date member_until; /* WF_NO_DATE: not a member */
    char region[12];
    char country[3];
    bool enrolled;
    wf_date enrolled_until;           /* WF_NO_DATE: no end */
    char earlier[WF_ID_MAX + 1];      /* their earlier open application there, or empty */
    char continues_as[WF_ID_MAX + 1]; /* after a join or link; or empty */
    struct application_sanction sanction;
    struct application_opposed opposed;
    int32_t span_count;
    struct application_span spans[APPLICATION_FACT_SPANS];
    /* What may be a stranger's, since nothing proves that the association means this person. */
    uint32_t unproven_spans; /* bits by index */
    bool is_join_unproven;
};
#define COUNT_OF_spans span_count

/* An event's content.  Its kind says which member is valid. */
union application_content {
    struct application_registration registration;
    struct application_entry entry; /* ENTRY; ENTRY_WITHDRAWN: only the id */
    struct application_transcript transcript;
    struct application_fee fee;
    struct application_signature signature;
    struct application_rating_change rater;
    struct application_rating_report {
        uint32_t request;
        char rater[WF_ID_MAX + 1];
        int32_t state;
        int32_t role; /* of an answer; 0: not known */
        int32_t not_enough_information;
        bool recommended;
        bool marked;
        bool is_retry;
        bool is_overdue;
        wf_time at;
        wf_time valid_until;
    } report;
    struct application_person_named person;
    struct application_decision decision;
    struct application_act { /* of staff */
        struct application_decision decision;
        wf_date answer_by; /* 0: none */
        wf_time seen;      /* `since` or `pending.until` when the form was shown; 0: any */
        uint32_t request;
        int32_t role; /* the right one for that request's rater */
        bool is_undone;
        bool makes_way; /* the rater of this discounted paper rating may rate again */
    } act;
    struct application_advising {
        char advisor[WF_ID_MAX + 1];
        int32_t section, digest;
    } advice;
    struct application_notice {
        int32_t topic; /* enum application_topic */
        bool ends;
        char section[APPLICATION_CODE + 1]; /* of a question */
        char advisor[WF_ID_MAX + 1];        /* who answers it, unless a coordinator does */
    } notice;
    struct application_submission submission;
    struct application_correction correction;
    struct application_exception exception;
    struct application_category_change category;
    struct application_removal {
        wf_time ended; /* the `since` that the retention search saw; 0: an erasure */
        bool ratings_only;
    } removal;
    struct application_facts facts;
    struct application_grant_answer {
        uint32_t asked;
        struct application_sanction stopped_by; /* SANCTION_NONE: the grant took effect */
        wf_date endorsed_since, endorsed_until; /* of an endorsement already held; 0: none */
        bool is_unlisted;
    } answer;
    struct application_mail {
        int32_t state;
        char person[WF_ID_MAX + 1];
        char template_name[APPLICATION_CODE + 1];
        char detail[APPLICATION_CODE + 1];
        char letter[WF_ID_MAX + 1]; /* its effect id */
        int32_t days;               /* how late it left */
        wf_date named;              /* the last day that it named, if it was delayed */
        bool is_retry;
    } mail;
    struct application_sitting {
        char exam[WF_ID_MAX + 1];
        wf_date on;
        bool is_held;
        struct application_venue venue;
        char form[WF_ID_MAX + 1];
    } sitting;
    struct application_part {
        char exam[WF_ID_MAX + 1];
        int32_t part, correct, items;
    } part;
    struct application_essay {
        char exam[WF_ID_MAX + 1];
        char handle[EXAM_HANDLE + 1];
        char form[EXAM_FORM + 1];
        char language[36];
        bool form_known;
        uint32_t form_categories; /* one bit for each */
        int32_t refusal; /* enum application_reason_id: why the answers do not fit the form */
        /* The sealed answers.  They live as long as the event and never enter the state. */
        const uint8_t *sealed;
        size_t sealed_size;
    } essay;
    struct application_retake {
        int32_t part;
        wf_date requested_on, sitting_on;
        bool has_reason; /* for a sitting before the wait is over */
    } retake;
    struct application_appeal {
        char exam[WF_ID_MAX + 1];
        int32_t kind; /* the protocol's AppealKind */
    } appeal;
    struct application_paper_result paper_result;
    struct application_written_feedback written_feedback;
};

struct application_event {
    struct wf_event_meta meta;
    enum application_event_id kind;
    union application_content is;
    /* What staff wrote for the record and for the applicant, sealed; or NULL.  They live as long as the event. */
    const char *why, *words;
    const char *details, *identifiers;           /* of an entry, likewise */
    const char *note, *typed_name, *typed_email; /* of a notice and of a rater, likewise */
    const char *marks;                           /* of a review: the competencies that are met */
    /* What intake found of the person whom the event names (person_sender_check.h). */
    bool names_different, names_unrecognized, names_undescribed, names_erased, names_unproven;
    bool names_involved, names_assigned; /* the reviewer is in the file under another ID */
    bool is_second;                      /* it reopens an application beside another that is open */
    bool grant_has_moved, grant_is_superseded; /* why a correction cannot revoke the grant */
    bool is_by_vendor;      /* sent by a testing vendor, which may act for any portal */
    bool knows_applicant;   /* the reviewer leaves the application for that reason */
    bool is_confirmed;      /* a transcript is official in the application that it names */
    bool has_findings;      /* intake has looked up the records that it concerns */
    int32_t mistaken_count; /* PERSON_FACTS: who means someone else by the person's ID */
    char mistaken[APPLICATION_MISTAKEN][WF_ID_MAX + 1];
    int32_t list_count; /* one for each category that the event may give the application */
    struct application_list lists[APPLICATION_LISTS];
};

/* The contents of application_fields.def, which are all that can be held.  The others are up to twenty times as large. */
union application_held_content {
/* clang-format off */
#define CONTENT(content) struct application_##content content;
#define FIELD(content, held, listed, type, name)
#define FIELD_TEXT(content, held, listed, max, name)
#define FIELD_CODES(content, held, listed, name)
#define CONTENT_END
#include "application_fields.def"
    /* clang-format on */
};
struct application_held {
    wf_time at;
    wf_time happened;
    char event[WF_ID_MAX + 1];
    char portal[WF_ID_MAX + 1]; /* the sender, as an actor */
    enum application_event_id kind;
    bool names_unproven;
    union application_held_content is;
};

/* The latest extension of a deadline. */
struct application_extension {
    wf_date until;
    wf_date was; /* the last day before the extension; 0: not known */
    char reason[APPLICATION_SENTENCE + 1];
    char by[WF_ID_MAX + 1];
};
/* Where an application was when it was withdrawn or expired. */
struct application_left {
    enum application_state_id state;
    wf_time due;
    bool emerging;
};

/* An incomplete submission.  Each new fact has it judged again, until it is complete. */
struct application_form {
    char event[WF_ID_MAX + 1]; /* the submitting event; empty: no submission is waiting */
    wf_date on;
    wf_time notify_by; /* when to report it as incomplete at the latest; 0: reported */
    bool amends;
};

/* A review event that waits until the submission is complete. */
struct application_early {
    wf_time until;
    char event[WF_ID_MAX + 1];
    enum application_event_id kind;
    struct application_decision is; /* of an assignment or its withdrawal, only the reviewer */
};

/* The latest grant.  It is announced when the standing has answered, or else taken back. */
struct application_grant {
    uint32_t asked; /* numbers the grants, to match the standing's answer */
    bool is_awaited;
    char event[WF_ID_MAX + 1]; /* the portal's event that led to it; empty: none */
    bool was_emerging;         /* these three: their values before the grant */
    wf_time emerging_ends;
    wf_date decided_on;
    wf_date endorsed_since, endorsed_until; /* of an endorsement already held; 0: none */
    bool is_unlisted;                       /* on the registry, when the standing answered */
    bool
        is_marked; /* the standing knows that it is emerging, which releases before 0.9 did not store */
};

/* Whether `spans` is current enough to show that the applicant of a return is still endorsed.
 * Stored: never change a number. */
enum application_trust {
    SPANS_UNHEARD, /* the applicant's record has not reported yet */
    SPANS_TRUSTED,
    SPANS_OWN_GRANT /* `spans` may still show the grant that this application revoked */
};

struct application_state {
    enum application_state_id state;
    char portal[WF_ID_MAX + 1]; /* owner, as actor: "portal/<id>"; empty: entered by hand */
    struct application_registration registration;
    char edition[16];  /* of the latest judgement */
    wf_time since;     /* when it entered the state */
    wf_time due;       /* 0 and WF_NEVER: none */
    wf_time remind_at; /* when to remind of the expiry or of a request; 0: never, or done */
    int32_t round;     /* of review; 0 before the first submission */
    bool split;        /* the reviewers disagreed in this round */
    wf_date submitted_on, decided_on, eligible_until;
    wf_date review_opens;   /* for the current submission; WF_NO_DATE: none */
    bool partial;           /* complete only for emerging status */
    bool emerging;          /* has emerging status */
    wf_date emerging_until; /* its last day; WF_NO_DATE: no end */
    wf_time emerging_ends;  /* 0: none */
    char advisor[WF_ID_MAX + 1];
    wf_time advice_at;    /* when the applicant is told of new comments; 0: there are none */
    int32_t advice_count; /* up to the last section that has had a comment */
    struct application_advice advice[APPLICATION_SECTIONS];
    char ethics[APPLICATION_CODE + 1];
    wf_date ethics_on;
    char agreement[APPLICATION_CODE + 1];
    wf_date agreement_on;
    bool is_mistaken;      /* the applicant's ID is someone else's */
    bool has_died;         /* it was withdrawn because the applicant died */
    bool is_recategorized; /* staff corrected the category after raters were named */
    bool member_known;
    wf_date member_until;
    char region[12];
    char country[3];
    bool was_resident;           /* at the submission, since a record keeps no earlier regions */
    char earlier[WF_ID_MAX + 1]; /* the person's application that must end first; or empty */
    wf_date earlier_ended;       /* when `earlier` was reported ended; WF_NO_DATE: none */
    char continues_as[WF_ID_MAX + 1]; /* the record that the applicant's was joined to */
    int32_t amendments;
    struct application_form form;
    bool recheck; /* evidence was taken back after the submission: judge again at approval */
    bool takes_later_checks;             /* see application_is_exempt_from_later_checks() */
    wf_time registered_at, submitted_at; /* when they were entered; 0: not known */
    bool by_applicant;                   /* the applicant has worked on it on their own pages */
    wf_time noticed_at[NOTICE_TOPICS]; /* by topic: since when it waits for the coordinator; or 0 */
    wf_time advisor_asked_at;          /* since when a question waits for the advisor alone; or 0 */
    int32_t message_count;             /* questions and their answers */
    struct application_left left;
    struct application_extension extension;
    char late_letter[WF_ID_MAX + 1];    /* an unsent letter that names a deadline, or "" */
    wf_time late_ends;                  /* the deadline that `late_letter` has paused */
    wf_time late_since;                 /* since when; 0: not known */
    int32_t awaited_materials;          /* bits by enum wf_material_kind */
    wf_time materials_held_at;          /* since when they hold the deadline; 0: they do not */
    wf_time extended_at;                /* 0: not known */
    struct application_ruling ruling;   /* the coordinator's, of this round */
    struct application_pending pending; /* not in effect yet; only staff may learn of it */
    wf_time overtaken_at;               /* when events made a pending decision void; 0: never */
    wf_time nudge_at, nudged_at;        /* a coordinator's reminder leaves, or left; 0: none */
    struct application_gathered {       /* staff's changes, collected for one letter */
        wf_time until;                  /* when the letter leaves; 0: none waits */
        int32_t fees;                   /* how many of the last payments it acknowledges */
        bool has_answer;                /* to a notice */
        char known[THINGS + 1];         /* how each thing stood when the applicant last knew */
    } gathered;
    /* For an application that was sent back: when staff last added evidence, when a letter that
     * asks for an answer failed, and when staff last wrote a note. */
    wf_time added_at, unreached_at, noted_at;
    wf_date first_submitted_on, deferred_on; /* for a year's figures; 0: not known */
    wf_date ratings_removed_on, removed_on;  /* when each was deleted; 0: still kept */
    struct application_exam exam;
    struct application_feedback feedback; /* of the earlier attempt that was read last */
    struct application_written_feedback written_feedback;
    /* A withdrawal waits for an Undo before it destroys the current paper.  What the readers report meanwhile is kept
     * apart, where no one sees it, until the application is reopened. */
    wf_time paper_ends_at; /* 0: no paper waits */
    struct application_paper_result kept_result;
    struct application_exam exam_here; /* as it was before a result from elsewhere was recorded */
    struct application_attempts attempts; /* those before the current one */
    /* The first day of the edition at registration.  Rules that later editions set only for new
     * applications do not apply.  0: none of those rules applies. */
    wf_date spared_rules_after;
    struct application_sanction sanction;
    int32_t notified_bar; /* the requirements_bar that the application last acted on */
    int32_t mailed_bar;   /* the one that the applicant knows of, while a letter waits */
    /* When the letters leave that wait for an Undo: about the bar, and that the endorsement to be
     * transferred has ended.  0: none waits. */
    wf_time bar_letter_at, no_transfer_at;
    wf_time free_from;    /* after a sanction ends, a grant before this time is held for Undo */
    int32_t trust;        /* enum application_trust */
    bool owes_welcome;    /* the letters that follow the registration have not left */
    bool was_emailed;     /* the applicant got a letter while the application was quiet */
    bool contested;       /* it needs a decision although the rules ask for no review */
    int32_t undone_round; /* in which a coordinator last undid the reviewers' decision; 0: none */
    bool is_stopped;      /* a decision was stopped, and a coordinator decides this round */
    struct application_opposed opposed;
    struct application_grant grant;
    int32_t early_count;
    struct application_early early[APPLICATION_EARLY_STEPS];
    int32_t entry_count, transcript_count, fee_count, rater_count, reviewer_count, held_count;
    int32_t provider_count, span_count, exception_count, foretold_count;
    struct application_exception exceptions[APPLICATION_EXCEPTIONS];
    struct application_transcript transcripts[APPLICATION_TRANSCRIPTS];
    struct application_fee fees[APPLICATION_FEES];
    struct wf_removed removed_fees;
    bool has_lost_cover; /* a check was returned, or a scholarship was taken back */
    struct application_rater raters[APPLICATION_RATERS];
    struct application_foretold foretold[APPLICATION_RATERS];
    struct application_reviewer reviewers[APPLICATION_REVIEWERS];
    struct application_provider providers[APPLICATION_PROVIDERS];
    struct application_span spans[APPLICATION_SPANS];
    struct application_entry entries[APPLICATION_ENTRIES];
    struct application_held held[APPLICATION_HELD_EVENTS]; /* only before the registration */
};
extern const struct wf_sparse application_layout;
#define COUNT_OF_transcripts transcript_count
#define COUNT_OF_reviewers reviewer_count
#define COUNT_OF_raters rater_count
#define COUNT_OF_held held_count
#define COUNT_OF_providers provider_count
#define COUNT_OF_fees fee_count
#define COUNT_OF_exceptions exception_count

/* Each kind names its member of struct application_effect, if it has one. */
enum application_effect_id {
    APPLICATION_EFFECT_NONE,
    APPLICATION_SEND_OUTCOME,    /* outcome */
    APPLICATION_ASK_RATER,       /* rater */
    APPLICATION_CHANGE_WAIVER,   /* rater */
    APPLICATION_CORRECT_RATER,   /* rater */
    APPLICATION_CANCEL_RATER,    /* cancel */
    APPLICATION_RESEND,          /* rater */
    APPLICATION_REMIND_REVIEWER, /* reviewer */
    APPLICATION_LINK,            /* link */
    APPLICATION_GRANT,           /* grant */
    APPLICATION_ARCHIVE,         /* It ends emerging status. */
    APPLICATION_MARK,            /* It tells the standing of emerging status. */
    APPLICATION_UNGRANT,         /* ungrant */
    APPLICATION_PAPER,           /* The event's essays become a paper. */
    APPLICATION_PAPER_APPEAL,    /* appeal_kind */
    APPLICATION_PAPER_END,       /* It ends the paper from before this step. */
    APPLICATION_MAIL             /* mail */
};
enum application_mail_id {
#define APPLICATION_MAILS(X)                                                                       \
    X(REGISTERED, "application-registered")                                                        \
    X(ETHICS, "application-ethics")                                                                \
    X(CONFIRMATION, "registration-confirmation")                                                   \
    X(RECEIPT, "application-receipt")                                                              \
    X(CHECK_RETURNED, "application-check-returned")                                                \
    X(RECEIPT_WITHDRAWN, "application-receipt-withdrawn")                                          \
    X(SUBMITTED, "application-submitted")                                                          \
    X(MORE_INFORMATION, "application-more-information")                                            \
    X(DEFERRED, "application-deferred")                                                            \
    X(EXAM_ELIGIBLE, "application-exam-eligible")                                                  \
    X(EXAM_SCHEDULED, "application-exam-scheduled")                                                \
    X(EXAM_MOVED, "application-exam-moved")                                                        \
    X(EXAM_COUNTED, "application-exam-counted")                                                    \
    X(EXAM_RESCORED, "application-exam-rescored")                                                  \
    X(EXAM_CANCELED, "application-exam-canceled")                                                  \
    X(EXAM_RETAKE, "application-exam-retake")                                                      \
    X(EXAM_APPEAL, "application-exam-appeal")                                                      \
    X(EXAM_UNCOUNTED, "application-exam-uncounted")                                                \
    X(EXAM_AMENDED, "application-exam-amended")                                                    \
    X(EXAM_CALLED_OFF, "application-exam-called-off")                                              \
    X(EXAM_FEEDBACK, "exam-feedback")                                                              \
    X(WRITTEN_FEEDBACK, "exam-written-feedback")                                                   \
    X(ENDORSED, "application-endorsed")                                                            \
    X(EMERGING, "application-emerging")                                                            \
    X(EMERGING_ENDED, "application-emerging-ended")                                                \
    X(EXPIRING, "application-expiring")                                                            \
    X(REMINDER, "application-reminder")                                                            \
    X(EXPIRED, "application-expired")                                                              \
    X(WITHDRAWN, "application-withdrawn")                                                          \
    X(REOPENED, "application-reopened")                                                            \
    X(ESSAYS_NEEDED, "application-essays-needed")                                                  \
    X(EXAM_CORRECTED, "exam-corrected")                                                            \
    X(CORRECTED, "application-corrected")                                                          \
    X(EXTENDED, "application-extended")                                                            \
    X(PAUSED, "application-paused")                                                                \
    X(RESUMED, "application-resumed")                                                              \
    X(HELD, "application-held")                                                                    \
    X(NOT_NEEDED, "application-not-needed")                                                        \
    X(NO_TRANSFER, "application-no-transfer")                                                      \
    X(READY, "application-ready")                                                                  \
    X(ANSWERED, "application-answered")                                                            \
    X(CHECKED, "application-checked")                                                              \
    X(RATER, "application-rater")                                                                  \
    X(ADVICE, "application-advice")                                                                \
    X(RATED, "application-rated")                                                                  \
    X(REPLIED, "application-replied")                                                              \
    X(HAS_ADVISOR, "application-advisor")                                                          \
    X(ADVISOR_QUESTION, "advisor-question")                                                        \
    X(ADVISOR_ASSIGNED, "advisor-assigned")                                                        \
    X(ADVISOR_UPDATE, "advisor-update")
#define X(symbol, name) APPLICATION_MAIL_##symbol,
    APPLICATION_MAILS(X)
#undef X
        APPLICATION_MAIL_COUNT
};
enum application_cancel { CANCEL_REPLACED, CANCEL_WITHDRAWN, CANCEL_CLOSED };

/* An outcome for a portal.  Raters and reviewers are named by their index in the state. */
struct application_outcome_effect {
    enum intake_outcome id;
    enum application_reason_id reason;
    enum application_event_id about; /* the event that it answers */
    uint8_t entry_kind;              /* if that event adds an entry */
    enum application_state_id from;  /* of an end: the state that the application was in */
    wf_time until;                   /* of a held event */
    wf_date day;                     /* the day that it names; WF_NO_DATE: none */
    char portal[WF_ID_MAX + 1];      /* who gets it; empty: the application's own portal */
    union {                          /* by `id` */
        int32_t rater;               /* RATING_CHANGED */
        int32_t reviewer;            /* REVIEW_STARTED, REVIEWER_CHECKED */
        int32_t sanction;            /* SANCTION_CHANGED */
        int32_t appeal_kind;         /* EXAM_APPEAL */
    };
};

struct application_mail_effect {
    enum application_mail_id id;
    wf_date day;               /* the day that it names; WF_NO_DATE: none */
    union {                    /* by `id` */
        int32_t rater;         /* RATER */
        struct {               /* REMINDER */
            bool was_complete; /* the draft was complete before this step */
            bool ends_hold;    /* it waited for a material until this step */
        };
        int32_t checked_news; /* CHECKED: bits of APPLICATION_NEWS, or CHECKED_CONSENT */
        int32_t exam_news;    /* EXAM_FEEDBACK, EXAM_RESCORED: bits of enum exam_news */
        int32_t
            exam_changes; /* EXAM_AMENDED: bits of the parts, EXAM_NOW_..., and EXAM_APPEAL_ENDS */
        int32_t appeal_kind; /* EXAM_APPEAL */
        bool is_in_event;    /* WRITTEN_FEEDBACK: the state keeps another paper's text */
        struct {
            enum application_event_id by;
            bool ends_appeal, revokes_grant;
            bool stays_endorsed; /* on other grounds than the revoked grant */
        } correction;            /* CORRECTED, EXAM_CORRECTED */
        struct {
            char id[WF_ID_MAX + 1], currency[4];
            int64_t minor, set_aside_minor;
            int32_t kind;
            enum wf_method method;
            wf_date returned_on; /* by the bank; 0: it was not */
        } payment; /* RECEIPT, RECEIPT_WITHDRAWN, CHECK_RETURNED, as the state may lack it by now */
    };
};

struct application_effect {
    enum application_effect_id kind;
    int32_t
        attempt; /* the earlier attempt at the exam that it is about, from 1; 0: the current one */
    char event[WF_ID_MAX + 1]; /* the portal's event that led to it; empty: none */
    union {                    /* by `kind` */
        struct application_outcome_effect outcome;
        struct application_mail_effect mail;
        int32_t rater, reviewer, appeal_kind;
        struct {
            int32_t rater;
            enum application_cancel cause;
        } cancel;
        struct {
            int32_t role;
            int32_t index; /* among the raters, reviewers, or providers */
            bool ended;
        } link;
        struct {
            wf_date endorsed_on;
            enum intake_outcome
                outcome; /* to send once the standing has answered; NONE: no answer is awaited */
        } grant;
        struct {
            wf_date endorsed_on; /* of the mistaken endorsement */
        } ungrant;
    };
};

/* INTAKE_OUTCOME_NONE if the effect is of another kind. */
static inline enum intake_outcome application_outcome_of(const struct application_effect *effect)
{
    return effect->kind == APPLICATION_SEND_OUTCOME ? effect->outcome.id : INTAKE_OUTCOME_NONE;
}

struct application_effects {
    int32_t count;
    bool overflow; /* a bug; the plan refuses to run */
    struct application_effect list[APPLICATION_EFFECTS];
};

struct wf_verdict application_step(const void *policy, const void *before, const void *event,
                                   wf_time now, void *after, void *effects);
wf_time application_next_deadline(const void *policy, const void *state);
/* The next deadline, leaving out the workspace's timers, which portals must not notice. */
wf_time application_public_deadline(const struct application_state *application);
bool application_is_valid(const void *state, const char **broken);

const char *application_state_name(enum application_state_id state);
bool application_state_is_final(enum application_state_id state);
/* Whether the application has yet to tell the standing that its endorsement is emerging. */
bool application_owes_mark(const struct application_state *state);
/* Was the person endorsed in one of the categories (bits; 0: any) for the whole period? */
struct application_asked {
    const char *person;
    const char *association; /* NULL: anywhere in the network */
    uint16_t categories;
    int32_t age_line; /* 0: either */
    wf_date from, until;
};
bool application_was_endorsed(const struct application_state *state,
                              const struct application_asked *asked);
bool application_was_vetted(const struct application_state *state, const char *person, wf_date from,
                            wf_date until);
/* Returns NULL if no entry names this person as a provider. */
const struct application_provider *application_provider_of(const struct application_state *state,
                                                           const char *person);
/* The ID by which two records of one provider compare as equal, after joins and links. */
const char *application_who_provided(const struct application_state *state, const char *person);
/* A join or a link has shown that this provider is the applicant. */
bool application_is_own_provider(const struct application_state *state, const char *person);
/* Whether the person's record has any endorsement, past or present. */
/* True for a supervisor whom the portal named by an ID that another portal may use too. */
bool application_is_unproven(const struct application_state *state, const char *person);
bool application_has_history(const struct application_state *state, const char *person);
/* The association's date at an instant; the UTC date if the association has left the policy folder. */
wf_date application_day(const struct intake_policy *policy, const struct application_state *state,
                        wf_time at);
/* The day on which an ended application's ratings or contents are deleted.  WF_NO_DATE: never. */
wf_date application_removal_day(const struct wf_association *association, wf_date ended_on,
                                bool ratings_only);
/* Whether a rating came in through a link and counts, which fixes the application's category. */
bool application_is_rated(const struct application_state *state);
/* The rater has been named and can still answer. */
bool application_rating_is_open(const struct application_rater *rater);
/* The rater sent their answers, whether or not these count. */
bool application_rating_is_given(const struct application_rater *rater);
/* Whether a coordinator can correct this request's role. */
bool application_can_correct_role(const struct application_state *state,
                                  const struct application_rater *rater);
/* Whether the request is open, and waits for proof that its ID means the person on record. */
bool application_rater_awaits_proof(const struct application_rater *rater);
/* Whether the email to the rater bounced, even if the link has expired since. */
bool application_rater_is_unreached(const struct application_rater *rater);
/* Whether the rating was discounted, or a join showed that its rater is the applicant or has
 * rated. */
bool application_rating_is_set_aside(const struct application_rater *rater);
/* The rater answered, did not recommend the applicant, and was not discounted by the
 * coordinator. */
bool application_rating_is_against(const struct application_rater *rater);
/* Whether a rating is against the applicant and the application is not endorsed.  The applicant's
 * other applications are then told. */
bool application_is_opposed(const struct application_state *state);
/* The edition at registration, which decides the rules that apply only to new applications.  NULL
 * if the application is stored without one; those rules then do not apply. */
const struct wf_edition *application_first_edition(const struct wf_association *association,
                                                   wf_date spared_rules_after);
/* Whether the application is exempt from checks that a later release added.  The exemption ends
 * with the first event for which intake looks up a record. */
static inline bool application_is_exempt_from_later_checks(const struct application_state *state)
{
    return !state->takes_later_checks;
}
const char *application_event_name(enum application_event_id event);
extern const struct wf_reason application_reasons[APPLICATION_REASON_COUNT];

#endif
