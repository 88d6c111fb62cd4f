/* standing_judgement.h - the one place that fills a standing's Judgement (wf_judgement.h). The
 * journal packs it, standing_outcome_json.c makes JSON from it, and standing_missing_items.c says
 * what is missing. The association must have a policy. The caller frees each judgement. */
#ifndef STANDING_JUDGEMENT_H
#define STANDING_JUDGEMENT_H

#include "standing_core.h"

#include "wf_judgement.h"

enum standing_need {
#define STANDING_NEED(symbol, code, unit, rule, text) STANDING_NEED_##symbol,
#include "standing_needs.def"
#undef STANDING_NEED
    STANDING_NEED_COUNT
};
extern const struct standing_need_row {
    const char *code, *unit, *rule, *text;
} standing_need_rows[STANDING_NEED_COUNT];

enum standing_need standing_need_of(const Endorse__V1__JudgedRule *rule);
const char *standing_doubt_text(const Endorse__V1__JudgedDoubt *doubt);

/* A standing as it is judged on one day. */
struct standing_case {
    const struct standing_policy *policy;
    const struct wf_association *association; /* NULL: it has no policy */
    const struct standing *standing;
    wf_date today;
};
struct standing_case standing_case_at(const struct standing_policy *policy,
                                      const struct standing *standing, wf_time now);

/* The hundredths that count of an entry that is divided between two cycles; -1 for any other doubt. */
int32_t standing_divided_part(const struct standing_case *at, int32_t index,
                              const Endorse__V1__JudgedDoubt *doubt);

/* Whether the doubt is only that the hours belong to the period of the last renewal. */
bool standing_is_of_last_period(const struct standing_case *at, int32_t index,
                                const Endorse__V1__JudgedDoubt *doubt);

/* The index of the active designation that a submitted form is for; -1 if none, or for other events. */
int32_t standing_index_of_form(const struct standing *standing, const struct standing_event *event);

/* The renewal of one designation, with a form that says `gives_rsc`. */
Endorse__V1__Judgement *standing_judge_one(const struct standing_case *at, int32_t index,
                                           bool gives_rsc);
/* The renewal of all designations that a letter is about. */
Endorse__V1__Judgement *standing_judge_cycle(const struct standing_case *at,
                                             const struct standing_mail *about);
Endorse__V1__Judgement *standing_judge_return(const struct standing_case *at,
                                              const struct standing_return *needs);
/* What an event decided, for its journal line; NULL if it decided nothing or there is no policy.  `after` is
 * NULL unless the event was applied. */
Endorse__V1__Judgement *standing_judge_event(const struct standing_policy *policy,
                                             const struct standing *before,
                                             const struct standing_event *event,
                                             const struct standing *after, wf_time now);

#endif
