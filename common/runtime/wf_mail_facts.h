/* wf_mail_facts.h - facts that an aggregate records so that its unsent letters can be checked. The
 * courier reads them just before it sends a delayed letter.
 * See services/courier/SPEC.md, "Letters that leave late". */
#ifndef WF_MAIL_FACTS_H
#define WF_MAIL_FACTS_H

#include "wf_domain.h"
#include "wf_store.h"

#include <stdio.h>

#define WF_MAIL_FACTS "mail-facts:%s"
/* The members, and their values: */
#define WF_FACT_TITLE                                                                              \
    "title " /* + a category's title: "<since, in ms> <its title now; none if it is gone>" */
#define WF_FACT_INACTIVE "inactive " /* + the title of one that is not active: "<since, in ms> " */
#define WF_FACT_REOPENED "reopened " /* the same, of one whose renewal is open again */
#define WF_FACT_LISTING "listing"    /* "listed" or "unlisted", once the person has changed that */
#define WF_FACT_LINK                                                                               \
    "link %u" /* of a request: the first generation that still asks for an answer */
#define WF_FACT_DAY                                                                                \
    "day %s %d" /* a deadline and its cycle: "<first day> <day now> <day of the last move>" */
#define WF_FACT_CLOSED "closed"     /* since when an application is withdrawn or expired, in ms */
#define WF_FACT_RETURNED "returned" /* when a transferred endorsement last came back, in ms */
#define WF_FACT_CANCELED "canceled" /* the IDs of the letters that the last Undo canceled */
#define WF_FACT_ADVISOR "advisor"   /* when its last advisor left, in ms */
#define WF_FACT_RATER "rater " /* + a request: when a letter about it last became untrue, in ms */

/* "<since, in ms> <JSON>": the arguments that a standing's letters would have if they were written now.  The JSON has a
 * part for the account, one for a return, and one for each renewal that has opened, under its due date.  A letter's
 * argument `list-of` names its part. */
#define WF_FACT_PRESENT "present"
#define WF_PART_ACCOUNT "account"
#define WF_PART_RETURN "return"
/* The account's `payments` has this for each payment: its date, and its amount or WF_PAYMENT_RETURNED. */
#define WF_PAYMENT "[%s %s]"
#define WF_PAYMENT_RETURNED "returned"

/* An empty value removes the fact. */
static inline void wf_plan_mail_fact(struct wf_plan *plan, const char *id, const char *member,
                                     const char *value)
{
    char name[WF_ID_MAX + sizeof WF_MAIL_FACTS];
    (void)snprintf(name, sizeof name, WF_MAIL_FACTS, id);
    wf_plan_index(plan, &(struct wf_index){.op = value[0] ? WF_INDEX_HASH_PUT : WF_INDEX_HASH_DROP,
                                           .name = wf_bytes_of(name),
                                           .member = wf_bytes_of(member),
                                           .value = wf_bytes_of(value)});
}

#endif
