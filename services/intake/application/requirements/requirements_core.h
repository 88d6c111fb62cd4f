/* requirements_core.h - which requirements an application meets on a day; pure. */
#ifndef REQUIREMENTS_CORE_H
#define REQUIREMENTS_CORE_H

#include "application_core.h"
#include "wf_lists.h"

enum requirement_id {
#define REQUIREMENT(symbol, code, unit, of, scope, key) REQUIREMENT_##symbol,
#include "requirements.def"
#undef REQUIREMENT
    REQUIREMENT_COUNT
};
enum requirement_doubt_id {
#define REQUIREMENT_DOUBT(symbol, code, scope, key) REQUIREMENT_DOUBT_##symbol,
#include "requirement_doubts.def"
#undef REQUIREMENT_DOUBT
    REQUIREMENT_DOUBT_COUNT
};

/* The list of the application that a position refers to. */
enum requirement_of {
    REQUIREMENT_OF_NOTHING,
    REQUIREMENT_OF_ENTRIES,
    REQUIREMENT_OF_FEES,
    REQUIREMENT_OF_RATERS
};
/* Where the key of a rule stands in a policy file. */
enum requirement_scope {
    REQUIREMENT_SCOPE_NONE,
    REQUIREMENT_SCOPE_EDITION,
    REQUIREMENT_SCOPE_CATEGORY
};

struct requirement_row {
    const char *code, *unit;
    enum requirement_of of;
    enum requirement_scope scope;
    const char *key, *text;
};
struct requirement_doubt_row {
    const char *code;
    enum requirement_scope scope;
    const char *key, *text;
};
const struct requirement_row *requirement_row(enum requirement_id id);
const struct requirement_row *requirement_find(const char *code); /* or NULL */
const struct requirement_doubt_row *requirement_doubt_row(enum requirement_doubt_id id);

enum { REQUIREMENT_SET = (APPLICATION_ENTRIES + 7) / 8 };
struct requirement_set { /* bits by position */
    uint8_t bits[REQUIREMENT_SET];
};
struct requirement_result {
    enum requirement_id id;
    int64_t needed, have; /* in the requirement's unit */
    int64_t covered;      /* of a fee: what scholarships have taken off `needed` */
    int64_t paid_back;    /* of a fee: what refunds of returned checks have added to `needed` */
    int32_t items;        /* entries, payments or ratings that count */
    struct requirement_set by; /* the positions of those items */
    char elsewhere[32];        /* RESIDENCE: the association that serves the applicant's region */
    uint8_t exception;         /* 1 + position of the exception that waives it; 0: none */
    uint16_t roles; /* RATER_ROLE: bits by RaterRole, one of which is asked for; else 0 */
    bool met;
    bool is_hoped; /* `have` includes what the coordinator has yet to confirm */
};
struct requirement_doubt {
    enum requirement_of of;
    int32_t index;
    enum requirement_doubt_id why;
    char edition[16]; /* that set the rule; for hours, possibly the one of their own date */
    /* For hours: the period that would count, or 0, and the edition that lists the providers, or
     * NULL. */
    wf_date from, until;
    const struct wf_edition *providers;
};
/* A category can ask for several roles: each is a result of its own. */
enum {
    REQUIREMENT_RESULTS = REQUIREMENT_COUNT + WF_ROLE_SLOTS_MAX - 1,
    REQUIREMENT_DOUBTS = APPLICATION_ENTRIES + APPLICATION_FEES + APPLICATION_RATERS
};
struct requirement_list {
    char edition[16];            /* the edition that judged */
    char currency[4], locale[8]; /* for its amounts in words */
    int32_t category;
    wf_date on;
    wf_time at;
    int32_t count, doubt_count;
    bool confirms_claims; /* a provider without a record needs the coordinator's confirmation */
    bool takes_internships;
    bool hides_owed_fee; /* `results` leaves it out while nothing can be granted */
    bool lists_roles;    /* in words, each role that a rater may have gets a line */
    /* If the hours of supervision fall short, the period that would hold more of them once the entries that cross it are
     * divided; else zeros.  It is only advice, and assumes that an entry's hours are spread evenly. */
    struct requirement_period {
        wf_date from, until;
        int64_t hundredths;
        struct requirement_set crossing;
    } better_period;
    struct requirement_result results[REQUIREMENT_RESULTS];
    struct requirement_doubt doubts[REQUIREMENT_DOUBTS]; /* at most one per item */
};
#define COUNT_OF_doubts doubt_count

/* The day and the instant on which it is judged, and the rules that judge. */
struct requirement_case {
    const struct wf_policy_book *book;
    const struct wf_materials *ethics; /* which codes of ethics were ever in force; NULL: any */
    const struct wf_association *association; /* its other editions judge providers */
    const struct wf_edition *edition;
    int32_t category;
    wf_date on;
    wf_time at;
    wf_date today; /* later changes of fees are not known yet */
    /* Judges an accepted submission again: ratings count even if expired or received since. */
    bool looks_back;
};

/* Lists every requirement of the edition for the category, met or not. */
void requirements_judge(const struct requirement_case *rules, const struct application_state *state,
                        struct requirement_list *list);
bool requirements_met(const struct requirement_list *list);
/* Whether all are met except those that emerging status may lack (WF_EMERGING_...). */
bool requirements_met_but(const struct requirement_list *list, uint16_t may_lack);
bool requirement_set_has(const struct requirement_set *set, int32_t index);

enum { BAR_NOT_NEEDED = 100 }; /* a return by someone who holds the endorsement.  Stored */
/* What stands in the way of any grant: SANCTION_NONE, _IN_FORCE, _STATEMENT_OWED, or
 * BAR_NOT_NEEDED. */
int32_t requirements_bar(const struct application_state *state);
/* Whether the applicant's record shows the endorsement that they apply for, without an end. */
bool requirements_shows_endorsed(const struct application_state *state);
/* Whether the applicant held this endorsement here before, even if `returning` is not set. */
bool requirements_is_return(const struct application_state *state);
/* Whether the applicant held any endorsement here before, and the statement is not waived. */
bool requirements_would_need_statement(const struct application_state *state);

/* Whether the exception confirms the category that its entry claims for the provider. */
bool requirements_is_confirmation(const struct application_exception *exception);
/* Whether the entry claims a category for its provider that no record or exception confirms. */
bool requirements_is_open_claim(const struct application_state *state,
                                const struct application_entry *entry);
/* Whether the coordinator must confirm such claims, by the edition at registration. */
bool requirements_confirm_claims(const struct wf_association *association,
                                 wf_date spared_rules_after);

/* ---- requirements_questions_core.c: whom the coordinator is asked about ---- */

enum requirement_question {
    QUESTION_NONE,
    QUESTION_IF_SUGGESTED, /* only if the name leads to an endorsed professional */
    QUESTION_OPEN
};
enum requirement_question requirements_question_of_rater(const struct application_state *state,
                                                         const struct requirement_list *list,
                                                         int32_t index);
/* The question about the entry's provider, or about the supervisor of an internship. */
enum requirement_question requirements_question_of_entry(const struct application_state *state,
                                                         const struct requirement_list *list,
                                                         int32_t index);
struct requirement_answer { /* the coordinator's, about an entry's provider */
    bool is_given;          /* so the hours no longer wait */
    wf_date from, until;    /* days of an applicant's own entry that it covers; 0: none */
};
struct requirement_answer requirements_answer(const struct application_state *state, int32_t index);
/* How a rater's endorsement stands, and a degree's transcript or the endorsement of an entry's
 * provider.  The applicant's pages and letters both use these, so that they agree. */
enum application_stand requirements_stand_of_rater(const struct application_state *state,
                                                   const struct requirement_list *list,
                                                   int32_t index);
enum application_stand requirements_stand_of_entry(const struct application_state *state,
                                                   const struct requirement_list *list,
                                                   int32_t index);
/* Whether a question is open about any of its raters, or of its entries. */
bool requirements_ask_coordinator(const struct application_state *state,
                                  const struct requirement_list *list, enum requirement_of of);
/* Whether the application has too few endorsed raters, and this rater is not one of them. */
bool requirements_miss_endorsement(const struct requirement_list *list, int32_t index);

#endif
