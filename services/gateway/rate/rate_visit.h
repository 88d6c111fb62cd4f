/* rate_visit.h - what one run of a rater's page knows.  rate_routes.c asks and acts;
 * rate_visit.c draws the replies. */
#ifndef RATE_VISIT_H
#define RATE_VISIT_H

#include "gateway.h"
#include "rate_merge.h"
#include "rate_model.h"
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
    struct page *page;
    enum rate_want want;
    const char *token, *path;
    char device_key[17];
    unsigned looks; /* how often the owner was asked before */

    /* From the owner's latest answer */
    const Endorse__V1__RatingPage *link;
    struct wf_person_card applicant;
    struct wf_form form; /* with only this request's items */
    struct rate_view view;
    struct rate_merge merge;
    struct rate_findings findings;
    bool is_final;      /* the act under way sends the rating */
    bool is_only_saved; /* it only saves it, so that the rater first reads that it will not count */
};

void rate_frame(struct page *page);
/* False if the owner's answer is unreadable or names an unknown form. */
bool rate_visit_read(struct rate_visit *visit, const struct page_answer *answer);

/* Each of these replies.  A `problem` is English, or NULL. */
void rate_send_page(struct rate_visit *visit, unsigned status, const char *name, json_t *model);
void rate_send_unavailable(struct rate_visit *visit);
void rate_send_door(struct rate_visit *visit, const char *problem);
void rate_send_draft(struct rate_visit *visit);
/* Shows the form as it was posted, with what it had seen, so that it is merged only when it is saved. */
void rate_send_posted(struct rate_visit *visit);
/* The merged answers, with the findings. */
void rate_send_saved(struct rate_visit *visit);
void rate_send_unsaved(struct rate_visit *visit, unsigned status, const char *problem);
/* Leads to /rated/<name>. */
void rate_send_farewell(struct rate_visit *visit, const char *name);

#endif
