/* pool_core.h - the machine `pool`: who may read, who has capacity, and who reads what.  Pure
 * (wf_step.h).  A job (pool_choose_readers.c) chooses the readers, and the core checks each row. */
#ifndef POOL_CORE_H
#define POOL_CORE_H

#include "exam_parts.h"

enum {
    POOL_READERS_MAX = 2048,
    POOL_PAPERS_MAX = 2048,       /* at a time: those that want readers, and the shelf */
    POOL_QUALIFICATIONS_MAX = 16, /* this and the next two: intake's limits */
    POOL_LANGUAGES_MAX = 8,
    POOL_SPANS_MAX = 16,
    POOL_AUTHORS_MAX = 256 * 1024, /* readings of all readers: centuries of work */
    POOL_AUTHORS_SPARE = 4096,     /* no new readings when only this many are left */
    POOL_DAYS_MAX = 32,            /* rows per window; longer windows merge days */
    POOL_SEATS_MAX = 32,           /* every seat of a paper, its calibrations too */
    POOL_PINNED_MAX = 8,
    POOL_AVOIDS_MAX = 64,
    POOL_OFFICES_MAX = 64, /* associations of one installation */
    POOL_PASSED_MAX = 32,
    POOL_ROWS_MAX = 400, /* of one plan */
    POOL_LACKS_MAX = 64,
    POOL_SEEDS_MAX = 8, /* past seeds that are kept */
    POOL_SEED = 32,
    POOL_SILENT_DAYS = 30, /* how long a silence lasts under POOL_RULES_SILENT_LAST */
    POOL_CALIBRATIONS = 5,
    POOL_SHELF_MAX = 64,     /* papers that calibrate */
    POOL_SHELF_FORM_MAX = 8, /* of one category, form and language */
    POOL_LENDINGS_MAX = 2 * POOL_READERS_MAX
};
#define POOL_NOBODY (-1)
#define POOL_NEVER_AGAIN INT32_MAX

/* Each plan names the rules that made it, and the pool goes by them from then on.  Journals replay
 * only as long as every version stays as it is.  See SPEC.md, "The auditor's replay". */
enum {
    POOL_RULES_FIRST,
    POOL_RULES_FREEING,             /* An offer that ends unopened no longer bars its reader. */
    POOL_RULES_SILENT_LAST,         /* Who lets an offer expire comes last, for 30 days. */
    POOL_RULES_SILENT_UNTIL_ANSWER, /* They come last until they answer. */
    POOL_RULES_CALIBRATION_ENDS,    /* Turning calibration off frees recalibrating readers. */
    POOL_RULES_NEWEST = POOL_RULES_CALIBRATION_ENDS
};
struct pool_rules {
    int32_t version, respond_days, due_days;
};

/* Kind 0 is TICK, so a zeroed event means that a deadline has passed. */
enum pool_event_kind {
#define WF_TRANSITIONS(event, ...) POOL_EVENT_##event,
#include "pool_transitions.def"
#undef WF_TRANSITIONS
    POOL_EVENT_COUNT
};

enum pool_reason {
#define POOL_REASON(symbol, code, text) POOL_BECAUSE_##symbol,
#include "pool_reasons.def"
#undef POOL_REASON
    POOL_REASON_COUNT
};

struct pool_qualification {
    int32_t category;
    char form[EXAM_NAME_MAX + 1]; /* empty: every form of the category */
    wf_date until;                /* last day; WF_NO_DATE: no end */
};
struct pool_span {
    wf_date from, until;
};
struct pool_language {
    char code[EXAM_LANGUAGE_MAX + 1];
};
struct pool_given {
    wf_date on;
    int32_t seats;
};
/* A conflict token cut to 56 bits.  Two facts collide about once in thousands of years, and a
 * collision only keeps one reader from one paper. */
struct pool_token {
    uint8_t kind; /* proto enum TokenKind */
    uint8_t bytes[7];
};

/* Intake's record of a reader; each card replaces the last. */
struct pool_card {
    bool active;
    int32_t capacity, window_days;
    int32_t token_count;
    struct pool_token tokens[EXAM_TOKENS_MAX];
    int32_t avoid_count;
    struct pool_token avoids[POOL_AVOIDS_MAX]; /* writers they know; no open seat ends */
    bool has_offices;                          /* they get only the papers of `offices` */
    int32_t office_count;
    struct pool_token offices[POOL_OFFICES_MAX];
    int32_t qualification_count;
    struct pool_qualification qualifications[POOL_QUALIFICATIONS_MAX];
    int32_t language_count;
    struct pool_language languages[POOL_LANGUAGES_MAX];
    int32_t span_count;
    struct pool_span spans[POOL_SPANS_MAX];
};

/* A calibration under way. */
struct pool_lent {
    int32_t paper; /* 1 + place in papers[]; 0: none */
    uint64_t choice;
    wf_date on;
    bool opened;
};

/* Notices within this time share an email, as the offers of a calibration and its real work must. */
#define POOL_NOTICES_TOGETHER WF_MINUTE

struct pool_reader {
    char id[EXAM_ID_MAX + 1]; /* empty: free */
    struct pool_card card;
    int32_t author_at, author_count; /* in the pool's authors[] */
    int32_t given_count;             /* days within the window, the oldest first */
    struct pool_given given[POOL_DAYS_MAX];
    int32_t seats;        /* seats ever given */
    int32_t missed;       /* offers in a row that expired unopened */
    wf_date silent_until; /* POOL_SILENT_DAYS after the last of those */
    struct pool_lent lent;
    bool owed;            /* a calibration was due and could not be given yet */
    int32_t calibrations; /* how many were ever judged */
    int32_t within;       /* how many of those were within the tolerance */
    int32_t outside;      /* the last five as bits; 1: outside the tolerance */
    int32_t good_in_a_row;
    bool recalibrating;
    int32_t noticed_kind; /* proto enum ReaderNoticeKind, of the last notice */
    wf_date noticed_on, noticed_due;
    bool noticed_waiting; /* its email is late and has not left yet */
    wf_time noticed_at;   /* when it was emailed */
};

struct pool_slot {
    bool wanted;
    int32_t reader; /* index in readers[], or POOL_NOBODY */
    bool opened;
    uint64_t choice; /* number of the choice that gave this place */
    wf_date on;
    bool is_declined;    /* its reader answered the offer, so they did not miss it */
    wf_date replaced_on; /* when its late reader was told to make way */
};
struct pool_seating {
    int32_t reader;
};

/* A reader who is offered this paper only if no one else can take it. */
struct pool_passed {
    int32_t reader;
    wf_date again_on; /* the first day to ask again, or POOL_NEVER_AGAIN */
};

struct pool_paper {
    char handle[EXAM_ID_MAX + 1]; /* empty: free */
    uint32_t round;
    int32_t category;
    char form[EXAM_NAME_MAX + 1];
    char language[EXAM_LANGUAGE_MAX + 1];
    uint64_t choice; /* number of the latest choice of readers */
    bool lacking;    /* no reader can be found; the paper was told */
    int32_t token_count;
    struct pool_token tokens[EXAM_TOKENS_MAX];
    struct pool_slot slots[EXAM_SLOTS];
    int32_t seating_count;
    struct pool_seating seatings[POOL_SEATS_MAX];
    int32_t pinned_count;
    struct pool_seating pinned[POOL_PINNED_MAX];
    int32_t passed_count; /* the earliest first */
    struct pool_passed passed[POOL_PASSED_MAX];
    bool calibrates; /* released and on the shelf */
    bool resting;    /* not given as a calibration for now */
    int32_t lent;    /* calibration seats, ever */
};

struct pool_seed {
    uint8_t bytes[POOL_SEED];
    wf_time since, until;
    int32_t plans;
};

struct pool {
    uint64_t changes; /* a plan is valid only for this count */
    bool dirty;       /* something changed since the last repair */
    bool planning;    /* a planning job is running */
    wf_time planning_since;
    bool repairing; /* the nightly repair */
    wf_time repaired_at;
    struct pool_rules rules; /* of the last plan */
    bool is_calibration_off; /* by the last plan */
    int32_t seed_count;      /* the last seed is in use; earlier ones are public */
    struct pool_seed seeds[POOL_SEEDS_MAX];
    int32_t reader_count;
    struct pool_reader readers[POOL_READERS_MAX];
    int32_t paper_count; /* places in use or once used */
    struct pool_paper papers[POOL_PAPERS_MAX];
    /* The TOKEN_AUTHOR of each paper whose seat a reader has held, grouped by reader (invariant
     * E2). */
    int32_t author_count;
    struct pool_token authors[POOL_AUTHORS_MAX];
};

struct pool_row {
    char handle[EXAM_ID_MAX + 1];
    int32_t place;
    char reader[EXAM_ID_MAX + 1];
};
struct pool_lack {
    char handle[EXAM_ID_MAX + 1];
    char certificate[EXAM_CERTIFICATE_MAX + 1];
};
struct pool_wish {
    int32_t place;
    char reader[EXAM_ID_MAX + 1];
    bool opened;
};
struct pool_name {
    char id[EXAM_ID_MAX + 1];
};

enum pool_notice {
    POOL_NOTICE_OPENED = 1,
    POOL_NOTICE_GONE,
    POOL_NOTICE_WITHIN,
    POOL_NOTICE_OUTSIDE
};

struct pool_event {
    struct wf_event_meta meta;
    enum pool_event_kind kind;
    struct exam_delay delay;      /* for a late email */
    char reader[EXAM_ID_MAX + 1]; /* for a card, a notice, or a calibration */
    bool too_large, has_left;
    wf_date answered_on; /* when the reader last saved their details, or WF_NO_DATE */
    struct pool_card card;
    /* For PaperNeeds, from the paper meta.from: */
    uint32_t round;
    uint64_t seen;
    int32_t category;
    char form[EXAM_NAME_MAX + 1];
    char language[EXAM_LANGUAGE_MAX + 1];
    int32_t token_count;
    struct pool_token tokens[EXAM_TOKENS_MAX];
    int32_t wish_count;
    struct pool_wish wishes[EXAM_SLOTS];
    int32_t held_count, pinned_count;
    struct pool_name held[POOL_SEATS_MAX], pinned[POOL_PINNED_MAX];
    bool calibrates, resting;
    int32_t lent;
    /* For a notice to a reader: */
    int32_t notice;
    wf_date due, scores_due;
    /* For a seat's report: */
    char handle[EXAM_ID_MAX + 1];
    enum pool_notice notice_kind;
    /* For a plan: */
    uint64_t plan;
    wf_date made_on; /* WF_NO_DATE: the day it was committed */
    bool repaired;
    struct pool_rules rules;
    int32_t calibration_percent;
    int32_t row_count;
    struct pool_row rows[POOL_ROWS_MAX];
    int32_t lack_count;
    struct pool_lack lacks[POOL_LACKS_MAX];
};

/* Why a place lost its reader, or got another one. */
enum pool_why {
    POOL_WHY_NONE = 0,
    POOL_WHY_CONFLICT,
    POOL_WHY_UNQUALIFIED,
    POOL_WHY_MOVED,
    POOL_WHY_LEFT, /* for this and AVOIDS, the paper decides whether the place is lost */
    POOL_WHY_AVOIDS,
    POOL_WHY_CALIBRATION_OFF
};

/* A calibration given to a reader, or taken away. */
struct pool_lending {
    int32_t paper, reader;
    enum pool_why why; /* POOL_WHY_NONE: given */
    uint64_t choice;
};

struct pool_effects {
    bool plan, repair;            /* start the job */
    bool notice;                  /* to the event's reader */
    bool chosen[POOL_PAPERS_MAX]; /* by paper: it is told of a new choice */
    bool changed[POOL_PAPERS_MAX][EXAM_SLOTS];
    uint8_t why[POOL_PAPERS_MAX][EXAM_SLOTS];
    int16_t lack[POOL_PAPERS_MAX]; /* 1 + place in the event's lacks[]; 0: none */
    bool seeded;                   /* a new seed: its hash is published */
    int32_t lending_count;
    struct pool_lending lendings[POOL_LENDINGS_MAX];
    struct exam_delay delay;
    bool delayed[POOL_PAPERS_MAX]; /* the paper is told of the delay */
    bool replaces;                 /* the answer to an overdue seat */
};

struct wf_verdict pool_step(const void *policy, const void *before, const void *event, wf_time now,
                            void *after, void *effects);
wf_time pool_next_deadline(const void *policy, const void *state);
bool pool_is_valid(const void *state, const char **broken);
/* Copies only the rows in use.  `to` must be zeroed or hold another pool. */
void pool_copy(const struct pool *from, struct pool *to);
/* Whether turning calibration off would change anything for a reader. */
bool pool_is_calibrating(const struct pool *pool);
/* Whether the plan was made for another state or another day; eligibility changes at midnight.  A plan that ends
 * calibration is stale too, because it left out the readers whom that frees. */
bool pool_is_stale(const struct pool *pool, const struct pool_event *planned, wf_date today);

/* ---- pool_rules_core.c: the rules, also for the job ---- */
struct pool_token pool_token_of(const struct exam_token *token);
bool pool_tokens_common(const struct pool_token *a, int32_t a_count, const struct pool_token *b,
                        int32_t b_count);
/* Checks every rule except capacity. */
bool pool_may_read(const struct pool *pool, const struct pool_paper *paper, int32_t reader,
                   wf_date today);
/* Like pool_may_read, but also true for a reader who is recalibrating. */
bool pool_may_calibrate(const struct pool *pool, const struct pool_paper *paper, int32_t reader,
                        wf_date today);
/* Whether the reader let an offer expire, and has not answered since. */
bool pool_is_silent(const struct pool *pool, const struct pool_reader *reader, wf_date today);
/* Whether readers who answer could fill all of the paper's empty places today, and one more. */
bool pool_has_spare_reader(const struct pool *pool, const struct pool_paper *paper, wf_date today);
bool pool_may_move(const struct pool *pool, const struct pool_slot *slot);
/* POOL_WHY_NONE: the reader can keep their place. */
enum pool_why pool_why_not(const struct pool *pool, const struct pool_paper *paper, int32_t reader,
                           wf_date given_on, wf_date today);
/* Whether the reader has held a seat of this paper, or of another by the same writer (invariant
 * E2). */
bool pool_was_seated(const struct pool *pool, const struct pool_paper *paper, int32_t reader);
int32_t pool_room(const struct pool_reader *reader, wf_date today);
int32_t pool_load(const struct pool_reader *reader, wf_date today); /* seats within the window */
bool pool_is_open(const struct pool_paper *paper);                  /* a place needs a reader */
bool pool_has_slot(const struct pool_paper *paper, int32_t reader);
bool pool_has_conflict(const struct pool *pool, const struct pool_paper *paper, int32_t reader);
/* Whether the reader lists the writer as someone they know, or did since the paper arrived. */
bool pool_avoids(const struct pool *pool, const struct pool_paper *paper, int32_t reader);
int32_t pool_passed_at(const struct pool_paper *paper, int32_t reader); /* in passed[], or -1 */
struct pool_rules pool_newest_rules(const struct exam_policy *policy);
/* Whether the reader is active, and has the paper's category and form. */
bool pool_may_score(const struct pool_reader *reader, const struct pool_paper *paper,
                    wf_date today);
/* Whether they also read its language. */
bool pool_is_able(const struct pool *pool, const struct pool_reader *reader,
                  const struct pool_paper *paper, wf_date today);
/* Whether they also get the papers of its association, which no pin waives. */
bool pool_is_qualified(const struct pool *pool, const struct pool_reader *reader,
                       const struct pool_paper *paper, wf_date today);

#endif
