/* renew_visit.h - one request of someone who renews by themselves.  services/renewal/SPEC.md 8. */
#ifndef RENEW_VISIT_H
#define RENEW_VISIT_H

#include "gateway.h"
#include "import_acts.h"
#include "wf_renew_link.h"
#include "wf_views.h"

#define RENEW_OWN "own-" /* begins the ID of hours that people entered, and so may remove */

struct renew_visit;
typedef void renew_step_f(struct renew_visit *visit);

/* It lives until its answer is sent. */
struct renew_visit {
    struct gateway *gateway;
    uint64_t ticket;
    struct gateway_frame frame;
    bool is_post;
    struct http_form form;       /* the body of a POST, or else the query */
    char path[WF_LINK_TEXT + 8]; /* "/renew/<token>" */
    struct wf_link link;
    const struct wf_association *association; /* looked up anew after each wait; may be NULL */
    wf_date today;
    json_t *person, *standing; /* as intake and renewal tell them */
    json_t *problems;          /* field -> English sentence */

    renew_step_f *serve;         /* once the link is known to be valid */
    renew_step_f *show;          /* its page, also after a failure */
    renew_step_f *next;          /* after the answer that it waits for */
    json_t *answer;              /* of the last question; NULL: not found */
    char refusal[WF_ID_MAX + 1]; /* the code of the last act, or "" */
    json_t *queue;               /* what is still to be sent */
    struct import_row hours;
    unsigned tries;
    unsigned status; /* of the page, if not the usual one */
};

/* ---- renew_visit.c ---- */
/* NULL: the request was malformed, and is answered. */
struct renew_visit *renew_begin(struct gateway *gateway, const struct wf_http_request *request,
                                renew_step_f *show);
void renew_choose_association(struct renew_visit *visit, const char *code);
const char *renew_field(const struct renew_visit *visit, const char *name); /* "" if absent */
void renew_problem(struct renew_visit *visit, const char *field, const char *sentence);
/* Both go on with `next`, or show the page with a problem if the owner is away.  `arguments` is taken. */
void renew_ask(struct renew_visit *visit, enum wf_message message, const char *to,
               json_t *arguments, renew_step_f *next);
/* Without a key, the act must be safe to repeat. */
void renew_act(struct renew_visit *visit, enum wf_message message, const char *id, const char *key,
               const ProtobufCMessage *payload, renew_step_f *next);
/* Both end the visit. */
void renew_send(struct renew_visit *visit, const char *template_name, json_t *model);
void renew_redirect(struct renew_visit *visit, const char *path, const char *done);

/* ---- renew_pages.c ---- */
renew_step_f renew_show_overview, renew_show_hours, renew_show_request;
bool renew_lacks(const struct renew_visit *visit, const char *requirement);
bool renew_can_send(const struct renew_visit *visit);
bool renew_can_remove(const struct renew_visit *visit, const json_t *entry);

#endif
