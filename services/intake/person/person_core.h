/* person_core.h - a person's record, and who is notified of changes.  Pure.  The core sees names
 * and addresses only as sealed bytes.  Add any new member of the state to person_codec.c's
 * tables. */
#ifndef PERSON_CORE_H
#define PERSON_CORE_H

#include "intake_policy.h"
#include "sanction.h"
#include "wf_former.h"
#include "wf_hours.h"
#include "wf_lists.h"
#include "wf_removed.h"
#include "wf_sealed_text.h"
#include "wf_sparse.h"
#include "wf_step.h"

enum {
    PERSON_PROFILE = 8 * 1024 + 64, /* what the message may hold, sealed */
    PERSON_READER = 4 * 1024,
    PERSON_READER_NAME = 26,
    PERSON_SEALED = 304, /* an address of 254 bytes, sealed */
    PERSON_NOWHERE = 1,  /* the length of a sign-in address that stands for none */
    PERSON_MEMBERSHIPS = 16,
    PERSON_ENROLMENTS = 128,
    PERSON_LINKS = 288,    /* their own applications, plus other links not on pages */
    PERSON_OWN_LINKS = 64, /* further links go to pages; older records may hold 256 */
    PERSON_PAGES = 16,
    PERSON_OPPOSED = 64,
    PERSON_OPPOSED_SENT_MAX = 8, /* as many as PersonFacts can carry */
    PERSON_PORTALS = 16,
    PERSON_ASSOCIATIONS = WF_ASSOCIATIONS_MAX + 8, /* more than a portal can serve */
    PERSON_CLAIMS = 24,
    PERSON_ERASURES = 16,
    PERSON_DEATHS = 16, /* associations that recorded the death */
    PERSON_CLOSED = 16, /* applications that a death ended */
    PERSON_JOINT = 16,  /* open applications of records that were joined */
    PERSON_OTHERS = 8,  /* records that were joined into this one */
    PERSON_CONTACTS = 8,
    PERSON_RECOGNITIONS = 8,
    PERSON_CHANGES = 16, /* values that imports replaced, kept for an Undo */
    PERSON_STANDINGS = 64,
    PERSON_ACTIVITIES = WF_HOURS_ENTRIES_MAX,
    PERSON_SPANS = 24, /* as many as PersonFacts can carry */
    PERSON_NOTE = 12 * 1024,
    PERSON_DATA = 2048,
    PERSON_RAW = 16 * 1024, /* the longest event, with its texts sealed */
    PERSON_TYPE = 65,       /* texts of a refusal, with the NUL */
    PERSON_CODE = 33,
    PERSON_TEXT = 201,
    /* The worst case is an erasure, or a join of two records that are full of hours. */
    PERSON_EFFECTS = PERSON_LINKS + 3 * PERSON_ACTIVITIES + PERSON_STANDINGS + PERSON_MEMBERSHIPS +
                     PERSON_PORTALS + 4 * PERSON_ERASURES + 8
};

enum person_state_id {
#define PERSON_STATE(symbol, name) PERSON_##symbol,
#include "person_states.def"
#undef PERSON_STATE
    PERSON_STATE_COUNT
};
enum person_event_id {
#define WF_TRANSITIONS(event, ...) PERSON_EVENT_##event,
#include "person_transitions.def"
#undef WF_TRANSITIONS
    PERSON_EVENT_COUNT
};
enum person_reason_id {
#define PERSON_REASON(symbol, code, text) PERSON_REASON_##symbol,
#include "person_reasons.def"
#undef PERSON_REASON
    PERSON_REASON_COUNT
};

struct person_sealed {
    uint16_t length; /* 0: unknown */
    uint8_t bytes[PERSON_SEALED];
};
struct person_profile {
    uint16_t length; /* 0: unknown */
    uint8_t bytes[PERSON_PROFILE];
};
struct person_membership {
    char association[32];
    wf_date until;       /* WF_NO_DATE: not a member anymore */
    wf_time verified_at; /* when `until` was reported; 0: not known */
    wf_time cut_at;      /* when an expiration or a correction was last told; 0: never */
    int32_t cut_until;   /* the end date that this expiration or correction set */
    wf_time verified_ahead, cut_ahead; /* for a time by our own clock, the sender's `clock_ahead` */
};
struct person_contact { /* as one association entered it, sealed; "": it has none */
    char association[32];
    char phone[WF_SEALED_MAX(40) + 1], postal[WF_SEALED_MAX(200) + 1];
};
struct person_history_claim { /* a newcomer's unverified word that an earlier record is theirs */
    char association[32];     /* "": no claim is open */
    char name[WF_SEALED_MAX(200) + 1], email[WF_SEALED_MAX(254) + 1]; /* sealed; "": not given */
    wf_time at;
};
struct person_enrolment {
    char association[32];
    int32_t category, age_line;
    wf_date until; /* WF_NO_DATE: no end */
};
struct person_link {
    char application[WF_ID_MAX + 1]; /* or a paper's handle, or the person who was
                                      supervised */
    char association[32];
    int32_t role; /* the protocol's LinkRole */
};
struct person_portal { /* a portal of their applications, or the operator who imported them */
    char association[32];
    char portal[WF_ID_MAX + 1];
};
struct person_standing {
    char association[32];
    int32_t category, age_line;
    int32_t status; /* the protocol's StandingStatus */
    wf_date since, renewal_due;
    wf_date held_from;   /* the first day of its last period; 0: format 8 did not store it */
    wf_date endorsed_on; /* the day on which it was first granted; 0: not known */
    bool is_emerging;
    wf_date listed_until; /* its last day on the registry; 0: the policy gives it */
    wf_time valid_from;   /* of its credential, as of the last report; 0: none is stored yet */
    char application[WF_ID_MAX + 1];
    int32_t ended;    /* how often it stopped being active; each time revokes a credential */
    int32_t ended_by; /* the protocol's EndingCause */
    bool has_moved;   /* a transfer took it to another association */
    int32_t remains;  /* enum person_remains */
};
/* What a standing still gives its association.  After the Undo of a transfer that was its only tie to the person, that is
 * nothing, or the account if it has payments.  Stored. */
enum person_remains { PERSON_ALL_REMAINS, PERSON_NOTHING_REMAINS, PERSON_ACCOUNT_REMAINS };
struct person_arrival { /* the last transfer to an association, for its Undo */
    char association[32];
    int32_t tie;         /* the enum person_tie that the association had before */
    int32_t other_count; /* of the record then: a later join may have brought a closer tie */
};
struct person_mistake {         /* what a standing had before staff corrected it */
    int32_t category, age_line; /* 0: nothing was corrected */
    wf_date from, corrected_from;
};

struct person_death { /* as one association recorded it */
    char association[32];
    wf_date on;
};

struct person_sanction { /* as the standing last told it */
    char association[32];
    int32_t state; /* SANCTION_... */
    wf_date ended_on;
    wf_time as_of;
};

struct person_activity {
    char id[WF_ID_MAX + 1];
    int32_t topic;         /* the protocol's TrainingTopic; 0: RSC alone */
    int32_t training, rsc; /* hundredths of hours */
    bool peer, reviewing;
    wf_date from, until;
    char provider[WF_ID_MAX + 1];
    bool is_asked;        /* the provider has not answered yet */
    uint32_t categories;  /* the provider's at the time: bits by Category, bit 0: vetted */
    bool is_followed;     /* this record subscribes to the provider's periods */
    bool is_keepers;      /* the keeper entered it */
    char association[32]; /* or else whose staff or portal did; empty: the person, or not known */
    int64_t details;      /* a digest of its sealed title and the like; 0: it has none */
    bool is_edited;       /* its hours or dates were edited, so renewal must replace them */
    bool is_restated;     /* someone, not an import, edited its details or re-entered it */
    struct wf_former former;
    char unchecked_at[32]; /* the association that must still check the provider, or "" */
    char unproven_at[32];  /* the association for which the provider's ID needs proof, or "" */
};
struct person_span { /* a period of endorsement; category 0: vetted by the association */
    char association[32];
    int32_t category, age_line;
    wf_date from, until; /* WF_NO_DATE: it goes on */
    bool is_verified;    /* verified by the association, not a standing here */
    char linked_at[32];  /* the association whose link brought this period, or "" */
};
/* True if the period comes from this record's own standing, not a verification or a link. */
static inline bool person_span_is_own(const struct person_span *span)
{
    return !span->is_verified && !span->linked_at[0];
}
struct person_recognition { /* an association's answer to who a rater or a provider is */
    char association[32];
    char as[WF_ID_MAX + 1];         /* an endorsed professional; "": none could be confirmed */
    char goes_on_as[WF_ID_MAX + 1]; /* their record after all joins; "" until it has answered */
};

struct person_pick { /* such a record is no person: it has no name, and belongs to no association */
    char association[32];
    char by[WF_ID_MAX + 1], supervisor[WF_ID_MAX + 1]; /* "": the record is no pick */
};

struct person_other {
    char id[WF_ID_MAX + 1];
};

/* Whether a portal or an association uses the ID for this person (SAME), for someone else
 * (DIFFERENT), or it is not known yet (OPEN).  Stored: never change a number. */
enum person_finding { PERSON_OPEN, PERSON_SAME, PERSON_DIFFERENT };
struct person_claim {
    char association[32];       /* empty: it is about the portal */
    char portal[WF_ID_MAX + 1]; /* as actor; for an association, the portal behind the finding */
    int32_t finding;
    bool name_differs, email_differs;
    bool is_ruled;    /* by an operator */
    bool name_agrees; /* enough to open a case, but no proof, since two people can share a name */
};
struct person_named {
    char association[32];
};
struct person_hold { /* suspends an association's letters to the person */
    char association[32];
    char portal[WF_ID_MAX + 1]; /* the portal that caused the hold; "": an operator */
    wf_time noticed_at;         /* from then on, a letter may have found no address */
    bool has_ended_links;
};
/* The details that are the same for all associations.  Stored: never change a number. */
enum person_detail {
    PERSON_DETAIL_NAME,
    PERSON_DETAIL_ADDRESS,
    PERSON_DETAIL_RESIDENCE,
    PERSON_DETAIL_LANGUAGE,
    PERSON_DETAIL_PROFILE,
    PERSON_DETAILS
};
struct person_correction {         /* the last change of a detail by staff or the person */
    wf_time at;                    /* 0: there was none */
    wf_time ahead;                 /* the sender's `clock_ahead` then */
    char association[32];          /* where it was made; "": no one is told of a reversal */
    struct person_sealed replaced; /* the value that a portal may still have, as it was stored */
    bool is_followed;              /* a portal has since sent the corrected value */
    wf_time reversed_at;           /* when a portal brought `replaced` back; 0: it has not */
};
struct person_known { /* which portals and associations use the ID for this person */
    int32_t claim_count, named_count, hold_count, unproven_count;
    struct person_claim claims[PERSON_CLAIMS];
    struct person_hold holds[PERSON_ASSOCIATIONS];
    struct person_named
        named[PERSON_PORTALS]; /* where the keeper named them as rater or provider */
    /* Who used the ID for a rater or a supervisor without proof.  person_is_unproven_at() says whether it has come. */
    struct person_portal unproven[PERSON_ASSOCIATIONS];
    /* The name or address that a new keeper replaced, until it is clear that it means this person. */
    struct person_sealed replaced;
    wf_time replaced_at;  /* 0: there is none */
    struct person_times { /* of the keeper's newest event of each kind; 0: none had a time */
        wf_time name, address, residence, language, profile;
    } stated_at;
    struct person_correction corrections[PERSON_DETAILS];
};

struct person_amendment { /* of an exam reader's enrollment */
    bool is_by_exam_staff, confirms_address;
    bool sets_active, active, sets_capacity;
    uint32_t capacity;
    char enroller[WF_ID_MAX + 1]; /* "": as before */
    char papers_of[32];           /* the association that `agrees` is about, or "" */
    bool agrees;
};

struct person_erasure { /* at one association */
    char association[32];
    wf_time due;     /* it waits for an Undo until then; 0: it is done */
    wf_time key_due; /* when to retry destroying the association's key; 0: not now */
    bool is_owed;    /* the association's portals have yet to hear of it */
    char portal[WF_ID_MAX + 1], event[WF_ID_MAX + 1]; /* that asked for it; empty: by hand */
    /* The keeper's associations, each with a space behind it, until `due`. */
    char keeper_serves[WF_ASSOCIATIONS_MAX * (WF_ASSOCIATION_MAX + 1) + 1];
    wf_date done_on; /* 0: still pending, or done by a release that kept no periods */
};

struct person_join_order {    /* staff have ordered that this record end in another */
    char into[WF_ID_MAX + 1]; /* "": there is no order */
    char actor[WF_ID_MAX + 1], event[WF_ID_MAX + 1];
    wf_time due; /* it waits for an Undo until then */
    wf_time
        asked_at; /* when the wait ended; 0: not yet.  An order that stays after this has failed */
    bool same_payments, same_hours;
    int64_t holdings, into_holdings; /* person_holdings() of both records when it was given */
};

enum { /* the protocol's ImportedPart */
       PERSON_PART_MEMBERSHIP = 1,
       PERSON_PART_PHONE,
       PERSON_PART_POSTAL,
       PERSON_PART_EMAIL,
       PERSON_PART_NAME,
       PERSON_PART_RECORD
};
struct person_change { /* what an import replaced */
    char association[32];
    char import[WF_ID_MAX + 1]; /* "": it was undone, but the record was still needed */
    int32_t part;
    wf_time at;
    char former[2 * PERSON_SEALED + 1];  /* sealed; a name or an email address in hexadecimal */
    struct person_membership membership; /* without an association: there was none */
};

struct person_state {
    enum person_state_id state;
    char keeper[WF_ID_MAX + 1]; /* portal of the first event, as actor */
    struct person_sealed name, email;
    wf_time addressed_at; /* when the email address last replaced another; 0: never */
    struct person_profile profile;
    char reader[PERSON_READER_NAME + 1]; /* random name as exam reader; empty: none */
    char enroller[WF_ID_MAX + 1]; /* the portal that manages the reader's enrollment, as actor */
    struct person_sealed
        sign_in;         /* where the reader's links go, if not to `email`; sealed like it */
    bool has_bounced;    /* a letter to `email` came back */
    char unreleased[32]; /* the association of their last import, until it releases that */
    char region[12];
    char country[3];
    char language[3];            /* of their letters; "": the association's */
    wf_time key_due;             /* ERASED: when to retry destroying the key; 0: done */
    char erasure[WF_ID_MAX + 1]; /* the event that asked for it, until the key is destroyed */
    int32_t membership_count, enrolment_count, link_count, portal_count, standing_count;
    int32_t activity_count, span_count;
    int32_t archived_count; /* entries of hours that have left for the archive */
    wf_date closed_before;  /* no hours that end before this day are taken; 0: all are */
    int32_t sanction_count, opposed_count;
    char joined[WF_ID_MAX + 1];      /* JOINED: the record that continues */
    char joined_last[WF_ID_MAX + 1]; /* the last record in the chain of joins, or "" */
    int32_t other_count;
    struct person_other others[PERSON_OTHERS];
    bool is_listed; /* in index "people": it has a name, an address, or a pick */
    uint32_t pages; /* one bit for each page of links in use */
    struct person_membership memberships[PERSON_MEMBERSHIPS];
    struct person_enrolment enrolments[PERSON_ENROLMENTS];
    struct person_link links[PERSON_LINKS];
    struct person_link opposed[PERSON_OPPOSED]; /* with a negative rating; oldest first */
    struct person_portal portals[PERSON_PORTALS];
    struct person_standing standings[PERSON_STANDINGS];
    struct person_sanction sanctions[PERSON_STANDINGS];
    struct person_activity activities[PERSON_ACTIVITIES];
    struct person_span spans[PERSON_SPANS];
    int32_t recognition_count;
    struct person_recognition recognitions[PERSON_RECOGNITIONS];
    struct person_pick pick;
    struct person_join_order join_order;
    struct person_history_claim history_claim;
    int32_t contact_count;
    struct person_contact contacts[PERSON_CONTACTS];
    struct person_known known;
    int32_t erasure_count;
    struct person_erasure erasures[PERSON_ERASURES];
    int32_t death_count, closed_count, joint_count;
    struct person_death deaths[PERSON_DEATHS];
    struct person_link closed[PERSON_CLOSED];
    struct person_link joint[PERSON_JOINT]; /* open applications of joined records, oldest first */
    int32_t change_count;
    struct person_change changes[PERSON_CHANGES]; /* oldest first */
    struct wf_removed removed_hours;
    int32_t arrival_count;
    struct person_arrival arrivals[PERSON_PORTALS];
};
extern const struct wf_sparse person_layout;
#define COUNT_OF_standings standing_count
#define COUNT_OF_spans span_count
#define COUNT_OF_arrivals arrival_count
#define COUNT_OF_portals portal_count
#define COUNT_OF_others other_count
#define COUNT_OF_memberships membership_count
#define COUNT_OF_links link_count
#define COUNT_OF_erasures erasure_count
#define COUNT_OF_enrolments enrolment_count
#define COUNT_OF_activities activity_count

enum { /* the protocol's LinkRole */
       LINKED_APPLICANT = 1,
       LINKED_RATER,
       LINKED_REVIEWER,
       LINKED_PAPER,
       LINKED_PROVIDER,
       LINKED_SUPERVISED,
       LINKED_RECOGNIZED
};
/* The protocol's StandingStatus. */
enum {
    STANDING_WITHDRAWN = 0,
    STANDING_ACTIVE = 1,
    PERSON_LAPSED = 2,
    PERSON_ON_LEAVE = 3,
    PERSON_SANCTIONED = 4
};
enum { PERSON_ARCHIVED = 5, PERSON_EMERITUS = 6 };
/* True if this period's endorsement is now emeritus or archived.  Neither is a lapse, and an emerging status that ran
 * out is archived too. */
bool person_has_given_up(const struct person_state *state, const struct person_span *span);

struct person_associations {
    int32_t count;
    char ids[PERSON_ASSOCIATIONS][32];
};
/* What intake looked up about the sender of an event (person_sender_check.h).  The keeper's everyday events come without
 * the lists. */
struct person_sender {
    bool is_alike;        /* the name or the address resembles the one on record */
    bool passes_keeper;   /* the event is about an association that the keeper does not serve */
    bool names_different; /* it means someone else by the ID of the hours' provider */
    char unproven_at[32]; /* where the supervisor's ID may be another portal's too, or "" */
    wf_time clock_ahead;  /* how far a sandbox's clock is ahead of the real time */
    struct person_associations serves, keeper_serves;
};

struct person_event {
    struct wf_event_meta meta;
    struct person_sender sender;
    enum person_event_id kind;
    wf_date gone_on;               /* STANDING_CHANGED: the first day after its last period, or 0 */
    struct person_mistake mistake; /* STANDING_CHANGED */
    bool same_payments, same_hours; /* JOINED, JOINING, SAID: alike entries were entered twice */
    struct {                        /* STANDING_CHANGED by a transfer; else "" */
        char from[32], to[32], sender[WF_ID_MAX + 1];
    } transfer;
    char sent_to[WF_ID_MAX + 1]; /* the ended record that first forwarded it; else "" */
    uint32_t raw_size;
    uint8_t raw[PERSON_RAW]; /* an external event, packed for forwarding */
    union {
        struct person_sealed sealed; /* NAME, ADDRESS */
        struct person_profile profile;
        struct {
            char name[PERSON_READER_NAME + 1]; /* for a first enrollment */
            uint32_t size;
            uint8_t data[PERSON_READER];          /* the event as it came, for the reader */
            struct person_sealed known_as, email; /* INVITED; without data, it corrects them */
            bool erases;
        } reader;
        struct {
            char region[12];
            char country[3];
        } residence;
        char language[3];
        struct {
            struct person_contact texts;
            bool removes;
        } contact;
        struct { /* REMARK: a note of staff */
            char association[32], id[WF_ID_MAX + 1];
            char text[WF_SEALED_MAX(2000) + 1]; /* "": it is removed */
        } remark;
        struct person_history_claim history_claim;
        struct person_enrolment enrolment;
        struct person_amendment amendment;
        wf_time sent_at; /* BOUNCED: of the letter */
        struct {
            struct person_link link;
            char portal[WF_ID_MAX + 1];
            bool ended, is_opposed, is_unproven, gets_letters;
            uint32_t asked; /* the answer names it */
        } linked;
        struct person_standing standing;
        struct person_sanction sanction;
        struct { /* STANDING_FACT, and both membership events */
            char association[32];
            char target[32]; /* TRANSFERRED */
            bool undoes_transfer;
            wf_date until, bought;  /* membership */
            bool imports, releases; /* an endorsement is imported, or an import released */
            bool undoes_import, sanctions, withdraws_fee;
            char undone_paper[WF_ID_MAX + 1]; /* the prefix of the hours that go with it */
            bool restores_membership;         /* to `until`, since a paper renewal is undone */
            char import[WF_ID_MAX + 1];       /* IMPORT_UNDONE, and which part */
            int32_t part;
            uint32_t size;
            uint8_t data[PERSON_DATA]; /* the event as it came, for renewal */
        } fact;
        struct { /* FACT_ANSWERED: what renewal answered to a fact, as it came */
            char portal[WF_ID_MAX + 1];
            char event[WF_ID_MAX + 1];
            char type[PERSON_TYPE];
            char reason[PERSON_CODE];
            char text[PERSON_TEXT];
            bool unchanged; /* not refused, but it had no effect */
            bool applied;   /* not refused, and it counts */
            char edition[32];
            char requirements[PERSON_NOTE], not_counted[PERSON_NOTE]; /* JSON, or "" */
        } answer;
        struct { /* NOTED: what renewal has to tell, as it came */
            char association[32];
            char about[16];
            char data[PERSON_NOTE];
        } note;
        struct {
            char person[WF_ID_MAX +
                        1]; /* JOINED: the other record; JOINING: the one that continues */
            char portal[WF_ID_MAX + 1], event[WF_ID_MAX + 1]; /* JOINING: who said so */
            struct person_associations erased; /* JOINING: where the other one is erased */
            struct person_associations own;    /* JOINING: and whose it is */
            int64_t holdings;                  /* JOINING: and its person_holdings() */
            bool has_waited;                   /* the time for Undo of staff's order is over */
        } join;
        struct person_claim ruled;
        struct {
            struct person_death entry;
            bool is_undone;
            char watcher[WF_ID_MAX + 1]; /* of their email address, or "" */
        } death;
        struct { /* ERASURE, SCHEDULED, KEY_DESTROYED */
            char association[32];
            bool is_undone;
        } erasure;
        struct person_activity activity;
        struct { /* the rest of ACTIVITY */
            struct person_activity activity;
            bool replaces;
            char details[PERSON_RAW]; /* sealed */
        } hours;
        struct person_span verified; /* VERIFIED; VERIFIED_WITHDRAWN omits `until` */
        struct {
            struct person_recognition entry;
            bool is_undone;
        } recognized; /* RECOGNIZED, PICKED */
        struct {
            char activity[WF_ID_MAX + 1];
            char reason[WF_SEALED_MAX(200) + 1];
        } withdrawn; /* ACTIVITY_WITHDRAWN */
        struct {
            char activity[WF_ID_MAX + 1];
            wf_date on;
            struct person_link link; /* of the person who asks */
            struct person_portal unproven;
            bool ended;
        } asked;
        struct {
            char provider[WF_ID_MAX + 1];
            int32_t span_count;
            struct person_span spans[PERSON_SPANS];
            char activity[WF_ID_MAX + 1]; /* without a provider: only for the story of a journal */
            uint32_t categories;
            char linked_at[32], continues_as[WF_ID_MAX + 1]; /* it answers a link, and no hours */
            char unchecked_at[32];
            struct person_associations unproven;
        } provided;
    } is;
    /* Only for SAID: a joined record, without links and standings.  For other events, it is not even zeroed. */
    struct person_state joined;
};

enum person_effect_id {
    PERSON_EFFECT_NONE,
    PERSON_FACTS,         /* index of the link; -1: the event's link */
    PERSON_ADDRESS_MOVED, /* link */
    PERSON_TOUCHED,       /* link of a paper; categories: 1 if it answers the link */
    PERSON_KEEP_ON_PAGE,  /* adds or ends the event's link */
    PERSON_NOTIFY_PAGES,  /* categories: bits by role, bit 0: of a new address;
                          association or "" */
    PERSON_TOUCH_READER,
    PERSON_PUT_READER,      /* the current enrollment */
    PERSON_END_READER,      /* deactivates the joined record's exam reader */
    PERSON_NOTIFY_FORMER,   /* a letter to the former address; association or "" */
    PERSON_NOTIFY_CLAIMANT, /* association: a letter that their earlier record is joined */
    PERSON_PASS_FORMER,     /* association: its standing decides on that letter */
    PERSON_PASS_ADDRESS, /* the standings that got no PASS_FORMER send a new link; association: the one that did */
    PERSON_END_LISTING_LINKS,
    PERSON_PASS_ON,          /* the current fact, to the standing of its association */
    PERSON_NOTIFY_STANDING,  /* the current standing, portal */
    PERSON_NOTIFY_ANSWER,    /* renewal's answer to a fact, to the portal it names */
    PERSON_NOTIFY_UNCHANGED, /* tells the sending portal that nothing changed */
    PERSON_NOTIFY_REFUSED,   /* the record keeps only who sent the event */
    PERSON_NOTIFY_STAFF_ACT, /* portal */
    PERSON_NOTIFY_NOTE,      /* the current note, portal */
    PERSON_PASS_MEMBERSHIP,  /* association, until */
    PERSON_PASS_ACTIVITY,    /* index of the activity, association; "": all with a
                             standing */
    PERSON_PASS_WITHDRAWN,   /* index of the activity before the step; to all with a standing */
    PERSON_ARCHIVE_OWN,      /* index of the activity before the step */
    PERSON_ARCHIVE_THEIRS,   /* index of the activity on the joined record */
    PERSON_ASK_PROVIDER,     /* index of the activity */
    PERSON_LEAVE_PROVIDER,   /* portal: the person whose hours are gone */
    PERSON_JOIN_OTHER,       /* asks the other record to end in this one */
    PERSON_REPEAT_JOIN,      /* sends the join that has waited to the continuing record */
    PERSON_SEND_ALL,         /* sends the old state to the continuing record */
    PERSON_SEND_OTHERS,      /* sends the new state to joined records */
    PERSON_PASS_LINK,        /* tells the continuing record of an application of this one */
    PERSON_FORWARD,          /* sends the event to the continuing record */
    PERSON_HAND_STANDING,    /* association: its standing moves to the other record */
    PERSON_ERASE_STANDING,   /* association */
    PERSON_PASS_DEATH,       /* association: its standing hears of the death, or of its Undo */
    PERSON_NOTIFY_WATCHER,   /* the same, to the event's watcher */
    PERSON_NOTIFY_CLOSED,    /* portal: an application that the death had ended; association */
    PERSON_DESTROY_KEY,      /* a job; association or "" */
    PERSON_DROP_KEY,         /* a job, for a record that an Undo has removed */
    PERSON_NOTIFY_ERASED     /* portal; index of the erasure that it asked for, or -1 */
};
struct person_effect {
    enum person_effect_id kind;
    union {                           /* by `kind` */
        int32_t index;                /* in the list that the kind names */
        int32_t page;                 /* KEEP_ON_PAGE */
        enum person_reason_id reason; /* NOTIFY_REFUSED */
        bool is_outdated;             /* NOTIFY_UNCHANGED: a newer event counts */
        bool cuts_back;               /* PASS_MEMBERSHIP: it ends a longer one early */
    };
    char portal[WF_ID_MAX + 1]; /* NOTIFY_STANDING, NOTIFY_NOTE, LEAVE_PROVIDER */
    char association[32];       /* PASS_ACTIVITY, ERASE_STANDING */
    uint32_t categories;        /* NOTIFY_PAGES, TOUCHED */
    wf_date until;              /* PASS_MEMBERSHIP; WF_NO_DATE: no member anymore */
    int64_t details;            /* ARCHIVE_OWN: a join may just have given the entry these */
};
struct person_effects {
    int32_t count;
    struct person_effect list[PERSON_EFFECTS];
};

struct wf_verdict person_step(const void *policy, const void *before, const void *event,
                              wf_time now, void *after, void *effects);
wf_time person_next_deadline(const void *policy, const void *state);
bool person_is_valid(const void *state, const char **broken);
const char *person_state_name(enum person_state_id state);
extern const struct wf_reason person_reasons[PERSON_REASON_COUNT];

bool person_is_portal(const char *actor);
/* Returns the index of the entry of hours with this ID, or -1. */
int32_t person_find_activity(const struct person_state *state, const char *id);
/* The same for an ID in an event.  With `sent_to`, it is the ID that the entry had on that ended record. */
int32_t person_find_activity_by_sent_id(const struct person_state *state, const char *sent_to,
                                        const char *id);
/* True if two entries have the same figures, dates, and provider. */
bool person_hours_are_same(const struct person_activity *a, const struct person_activity *b);
/* True if the event would change an entry of hours that is on record. */
bool person_edits_hours(const struct person_state *state, const struct person_event *event);
/* False if only staff or the record's portal may change its name. */
bool person_may_rename_self(const struct person_state *state);
/* True if `stays` goes on under the email address of `joined`, a record that ends in it. */
bool person_takes_claimants_address(const struct person_state *stays,
                                    const struct person_state *joined);
/* True if an operator imported the person for any association. */
bool person_is_imported(const struct person_state *state);
/* True for the record of an exam reader whom a chief reader invited.  It is on no list, since that
 * would reveal who reads. */
bool person_only_reads(const struct person_state *state);
/* True if an exam reader's links and sessions end, because one of their addresses has changed. */
bool person_ends_sign_ins(const struct person_state *before, const struct person_state *after);
/* Returns what the association entered, or NULL. */
const struct person_contact *person_contact_at(const struct person_state *state,
                                               const char *association);
/* NULL: the association has not said who this rater or provider is. */
const struct person_recognition *person_recognition_at(const struct person_state *state,
                                                       const char *association);
/* Why this record cannot be joined into another, whoever asks; PERSON_REASON_COUNT if it can. */
enum person_reason_id person_why_cannot_be_joined(const struct person_state *state);
/* A number that changes with what staff weigh before a join: the statuses of the endorsements at the actor's
 * association, a death, other joins, and an open claim to an earlier record. */
int64_t person_holdings(const struct person_state *state, const char *actor);
/* When the wait of a join that staff ordered ends, or WF_NEVER. */
wf_time person_join_due(const struct person_state *state);
/* True if the event only orders or undoes a join that waits. */
bool person_only_orders_join(const struct person_event *event);
/* The record that goes on after all joins, or "" if this one does. */
const char *person_continues_as(const struct person_state *state);
/* Previews a join: changes `state` as if the record in `handed` had been joined into it. */
void person_try_join(const struct intake_policy *policy, const struct person_event *handed,
                     wf_time now, struct person_state *state, struct person_effects *effects);
/* Returns the membership in an association, or NULL. */
const struct person_membership *person_membership_at(const struct person_state *state,
                                                     const char *association);
/* Returns the last day of a membership that the association accepts on the given day: its own, or any
 * if its rules allow.  WF_NO_DATE means none. */
wf_date person_member_until(const struct wf_policy_book *book, const struct person_state *state,
                            const char *association, wf_date on);
/* Goes through the open applications of all the person's records, first to last.  *at starts at 0; NULL ends it. */
const struct person_link *person_next_application(const struct person_state *state, int32_t *at);
/* Adds the open applications of `from` to `state->joint`.  Both may be the same record. */
void person_take_applications(struct person_state *state, const struct person_state *from);
/* Returns an application that was open at the association before the link's own, or "". */
const char *person_earlier_application(const struct person_state *state,
                                       const struct person_link *link);
/* Returns the enrollment that lasts longest, or NULL. */
const struct person_enrolment *person_enrolment_at(const struct person_state *state,
                                                   const char *association);
/* Returns the sanction there.  The state SANCTION_BEING_ASKED means that renewal must be asked. */
struct person_sanction person_sanction_at(const struct person_state *state,
                                          const char *association);
/* True if the person is erased there, or everywhere. */
bool person_is_erased_at(const struct person_state *state, const char *association);
/* Ends the period on the day the association erased the person, if it did.  False: none is left. */
bool person_cut_span_for(const struct person_state *state, const char *association,
                         struct person_span *span);
/* The day of their death as the association recorded it, or with NULL as any did.  WF_NO_DATE: none has. */
wf_date person_died_on(const struct person_state *state, const char *association);
/* When the pending erasure at the association (NULL: at any) takes effect, or WF_NEVER. */
wf_time person_erasure_due(const struct person_state *state, const char *association);
/* Returns the link's index, or -1. */
int32_t person_find_link(const struct person_link *links, int32_t count,
                         const struct person_link *link);
void person_cut_link(struct person_link *links, int32_t *count, int32_t index);

#endif
