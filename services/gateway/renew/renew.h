/* renew.h - the pages on which people renew by themselves. */
#ifndef RENEW_H
#define RENEW_H

#include "apply.h"
#include "import_person_and_events.h"
#include "wf_renew_link.h"

#define RENEW_OWN "own-" /* begins the ID of hours that people entered, and so may remove */

/* What one run of a page knows. */
struct renewal {
    struct page *page;
    struct visit visit; /* for the pages of hours, which an application shares */
    const char *path;   /* "/renew/<token>", or "" */
    struct wf_link link;
    const struct wf_association *association; /* may be NULL */
    wf_date today;
    const json_t *person, *standing; /* as intake and renewal tell them */
    const json_t *hours;             /* the person's, with their details */
    const json_t *edited;            /* the one of them that the form is for, or NULL */
    unsigned status;                 /* of the page, if not the usual one */
    bool has_new_language;           /* gateway_share_language() */
    bool is_unlisted;
    bool has_applied; /* for reinstatement, so `standing` is empty */
};

/* ---- renew_routes.c ---- */

void renew_start(struct gateway *gateway);
void renew_close(struct gateway *gateway);
void renew_serve(struct gateway *gateway, const struct wf_http_request *request,
                 const struct http_params *params, page_f *serve);
/* Only someone whose link has not run out gets the room and the time for a spreadsheet. */
void renew_admit_sheet(struct gateway *gateway, const struct http_params *params,
                       struct wf_http_slot *slot);
/* True if the link is valid, and both owners have answered. */
bool renew_open(struct page *page, struct renewal *renewal);
const char *renew_person(const struct renewal *renewal);
/* For an invoice on the page's association: what the person owes, and when it is due.  It follows a join, and so may change
 * `person`.  False: an answer has not come. */
bool renew_ask_owed(struct page *page, const char **person, json_t **fees, wf_date *due);
/* These two return NULL while the answer has not come, and if its owner is away.  The first asks for a view of intake's
 * people, and takes the arguments.  Without a key, an act must be safe to repeat. */
json_t *renew_ask(void *renewal, enum wf_message owner, const char *view, json_t *arguments);
const struct page_answer *renew_act(struct renewal *renewal, const char *id, struct page_call call);
/* Sends the standing the `data` of a portal's event, which it takes.  True: it is stored. */
bool renew_send_fact(struct renewal *renewal, enum wf_message message, json_t *data);
/* To the renewal page, which says what was `done`. */
void renew_lead_back(struct renewal *renewal, const char *done);

/* ---- renew_pages.c ---- */

/* Draws the visit's model. */
void renew_show(struct renewal *renewal, const char *name, const char *title);
void renew_show_overview(struct renewal *renewal);
void renew_show_request(struct renewal *renewal);
/* For one of the standing's "endorsements": a new {title, code, is_active}, and its entry of the registry or NULL. */
json_t *renew_held_model(const struct renewal *renewal, const json_t *one);
const struct registry_entry *renew_entry_of(const struct renewal *renewal, const json_t *one);
bool renew_lacks(const struct renewal *renewal, const char *requirement);
/* What is owed now, for pay_begin(). */
json_t *renew_fees_owed(const struct renewal *renewal);
/* The same; NULL if the page has no button "Pay by card". */
json_t *renew_card_fees(const struct renewal *renewal);
bool renew_can_send(const struct renewal *renewal);
/* Whether a signature is missing, and the association has a Code of Ethics to sign. */
bool renew_can_sign_code(const struct renewal *renewal);
/* Whether the form says that the person provides supervision, and lacks the training for that.  It may be a slip. */
bool renew_can_correct(const struct renewal *renewal);

/* ---- renew_hours.c: what the application's list, form, and spreadsheet need of a renewal ---- */

/* The first day that counts; 0 if there is no renewal to count for. */
wf_date renew_hours_from(const struct renewal *renewal);
/* The text, with that day as its {{date}}. */
const char *renew_format_since(const struct renewal *renewal, const char *text);
/* A new [{value, label, is_supervision}] for "training", "rsc", or with "" both. */
json_t *renew_topics(const struct renewal *renewal, const char *kind);
/* A new array with an apply_list() of each kind that has entries. */
json_t *renew_lists(struct renewal *renewal);
void renew_remove_hours(struct renewal *renewal, const char *id);
/* `data` is a spreadsheet's row, as apply_paste.c has read it.  True: it is stored. */
bool renew_save_row(struct renewal *renewal, const json_t *data, unsigned number);

/* ---- renew_supervisors.c.  The names of the fields end in `suffix`, as in apply_supervisor_fields(). ---- */

/* Adds the "supervisors" to pick from to the model. */
void renew_add_supervisors(struct renewal *renewal);
/* Unless the form has answered, picks the one supervisor who has that name, or else types it. */
void renew_propose_supervisor(struct renewal *renewal, const char *name, const char *suffix);
/* {id}, with a name if the record is yet to be made.  NULL: not yet, or the form has a problem. */
json_t *renew_read_supervisor(struct renewal *renewal, const char *suffix);
/* Makes that record if there is none.  False: not yet. */
bool renew_add_supervisor(struct renewal *renewal, const json_t *who);

#endif
