/* rate_visit.h - one request for a rater's page, until it is answered.  rate_routes.c asks and acts;
 * rate_visit.c draws the replies. */
#ifndef RATE_VISIT_H
#define RATE_VISIT_H

#include "gateway.h"
#include "rate_merge.h"
#include "rate_model.h"
#include "wf_arena.h"
#include "wf_link.h"
#include "wf_people.h"

enum rate_want {
    WANT_FORM,
    WANT_CHANGE, /* the form, although answers were sent */
    WANT_QUESTIONS,
    WANT_DECLINE_PAGE,
    WANT_BEGIN, /* from here on: posts */
    WANT_LINK,
    WANT_DECLINE,
    WANT_AUTOSAVE,
    WANT_SAVE,
    WANT_SUBMIT
};

struct rate_visit {
    struct gateway *gateway;
    uint64_t ticket;
    enum rate_want want;
    char token[WF_LINK_TEXT], path[WF_LINK_TEXT + 8], device_key[17];
    struct gateway_frame frame;
    struct http_form post;
    unsigned looks; /* how often the owner was asked for the page */

    /* From the owner's latest answer */
    struct wf_arena arena;
    const Endorse__V1__RatingPage *page;
    struct wf_person_card applicant;
    struct rate_view view;
    struct rate_merge merge;
    struct rate_findings findings;
    bool is_final; /* the act under way sends the rating */
};

struct gateway_frame rate_frame(const struct gateway *gateway,
                                const struct wf_http_request *request);
/* Takes a packed RatingPage.  False if it is unreadable or names an unknown form. */
bool rate_visit_read(struct rate_visit *visit, struct wf_bytes page);
/* After a wait, in which policies and forms may have been reloaded.  False as above. */
bool rate_visit_refresh(struct rate_visit *visit);
const char *rate_posted(const struct rate_visit *visit, const char *name); /* "" if absent */

/* Each of these replies, and frees the visit.  A `problem` is English, or NULL. */
void rate_send_page(struct rate_visit *visit, unsigned status, const char *name, json_t *model);
void rate_send_message(struct rate_visit *visit, unsigned status, const char *heading,
                       const char *text);
void rate_send_unknown(struct rate_visit *visit);
void rate_send_unavailable(struct rate_visit *visit);
void rate_send_door(struct rate_visit *visit, const char *problem);
void rate_send_draft(struct rate_visit *visit);
/* The merged answers, with the findings. */
void rate_send_saved(struct rate_visit *visit);
void rate_send_unsaved(struct rate_visit *visit, unsigned status, const char *problem);
void rate_send_back_to_link(struct rate_visit *visit);
/* Leads to /rated/<page>. */
void rate_send_farewell(struct rate_visit *visit, const char *page);

#endif
