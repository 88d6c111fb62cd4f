/* renew.h - the pages on which people renew by themselves.  See services/renewal/docs/letters.md, "Renewing through a link". */
#ifndef RENEW_H
#define RENEW_H

#include "gateway.h"
#include "import_person_and_events.h"
#include "wf_renew_link.h"

#define RENEW_OWN "own-" /* begins the ID of hours that people entered, and so may remove */

/* The details that the form for hours asks: X(field) */
#define RENEW_DETAILS(X) X(title) X(presenter) X(frequency) X(description)

/* What one run of a page knows. */
struct renewal {
    struct page *page;
    const char *path; /* "/renew/<token>", or "" */
    struct wf_link link;
    const struct wf_association *association; /* may be NULL */
    wf_date today;
    const json_t *person, *standing; /* as intake and renewal tell them */
    const json_t *hours;             /* the person's, with their details */
    const json_t *edited;            /* the one of them that the form is for, or NULL */
    const json_t *again;             /* of hours that were typed: import_ask_alike() */
    const char *seen;                /* page_merge() of the edited hours, or NULL */
    unsigned status;                 /* of the page, if not the usual one */
    bool has_new_language;           /* gateway_share_language() */
    bool has_applied;                /* for reinstatement, so `standing` is empty */
};

void renew_show_overview(struct renewal *renewal);
/* A new object with the fields of the form, as the edited hours fill them; NULL if none are edited. */
json_t *renew_typed(const struct renewal *renewal);
void renew_show_hours(struct renewal *renewal);
void renew_show_request(struct renewal *renewal);
bool renew_lacks(const struct renewal *renewal, const char *requirement);
/* What "Pay by card" would take, for pay_begin(); NULL: the page has no such button. */
json_t *renew_card_fees(const struct renewal *renewal);
bool renew_can_send(const struct renewal *renewal);
bool renew_can_remove(const struct renewal *renewal, const json_t *entry);
bool renew_can_edit(const struct renewal *renewal, const json_t *entry);

#endif
