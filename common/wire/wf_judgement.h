/* wf_judgement.h - a Judgement (journal.proto) is filled once, and all that is told about it comes from
 * that message: the journal packs it, portals and operators get its JSON, and letters say it in words. */
#ifndef WF_JUDGEMENT_H
#define WF_JUDGEMENT_H

#include "wf_time.h"

#include "endorse/v1/journal.pb-c.h"

#include <jansson.h>

/* Texts must not be NULL. */
struct wf_judgement_head {
    const char *decision, *result, *association, *edition;
    int32_t category, age_line;
    wf_date on;
    wf_time at;
};

/* The message owns copies of all texts, and its lists grow as needed. */
Endorse__V1__Judgement *wf_judgement_new(struct wf_judgement_head head);
void wf_judgement_free(Endorse__V1__Judgement *judgement); /* takes NULL too */
Endorse__V1__JudgedRule *wf_judgement_rule(Endorse__V1__Judgement *judgement,
                                           const char *requirement, const char *rule,
                                           const char *unit, int64_t needed, int64_t have,
                                           bool met);
/* Names an entry, payment, rating, or person that counts toward the rule. */
void wf_judgement_by(Endorse__V1__JudgedRule *rule, const char *id);
void wf_judgement_doubt(Endorse__V1__Judgement *judgement, const char *id, const char *why,
                        const char *rule, const char *edition);
void wf_judgement_reason(Endorse__V1__Judgement *judgement, const char *reason);

/* How much is missing, in the rule's unit; 0 if it is met or waived. */
int64_t wf_judged_short(const Endorse__V1__JudgedRule *rule);
/* {requirement, met, needed, have, short, unit, text, rule, edition} */
json_t *wf_judged_rule_json(const Endorse__V1__JudgedRule *rule, const char *text,
                            const char *edition);
/* Adds `items`, `by` with the first `max` IDs, and `byLeftOut` if there are more. */
void wf_judged_by_json(json_t *object, const Endorse__V1__JudgedRule *rule, size_t max);
/* {id, why, text}, with `rule` and `edition` if an association's rule is the cause. */
json_t *wf_judged_doubt_json(const Endorse__V1__JudgedDoubt *doubt, const char *text);

#endif
