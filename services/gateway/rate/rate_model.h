/* rate_model.h - the rater's pages as models for their templates.  Pure. */
#ifndef RATE_MODEL_H
#define RATE_MODEL_H

#include "rate_input.h"

#include <jansson.h>

/* A rating request from reference, with the names that the gateway looked up.  Texts are borrowed. */
struct rate_view {
    const char *token;
    const char *association;          /* its name */
    const char *locale;               /* of the page; NULL: as in the United States */
    const struct wf_edition *edition; /* for the association's own category names; may be NULL */
    const char *applicant;
    int category, age_line, role;
    bool waived;
    enum wf_form_promise promise;
    wf_date due; /* WF_NO_DATE: none */
    const struct wf_form *form;
    /* Each of these may be NULL. */
    const struct wf_contact *contact;
    const char *answered_on; /* YYYY-MM-DD, or "" */
    const char *device_key;  /* names the words kept on the device */
    bool may_change;
    uint32_t uncounted_from; /* RatingPage's */
};

/* Whether these answers say "not enough information" too often for the rating to count. */
bool rate_will_not_count(const struct rate_view *view, const struct rate_input *input);

json_t *rate_intro_model(const struct rate_view *view, const char *problem);
/* What is said above the form: each NULL or a sentence. */
struct rate_notice {
    const char *done;
    const char *problem;
    const char *seen; /* rate_merge.h */
    bool is_unsaved;  /* the form shows more than is stored */
    bool is_changed;  /* ... or than was sent */
};
json_t *rate_form_model(const struct rate_view *view, const struct rate_input *input,
                        const struct rate_findings *findings, struct rate_notice notice);
/* What a link says in place of the form.  The view needs no form.  Words in `post` are shown for copying. */
json_t *rate_door_model(const struct rate_view *view, const Endorse__V1__RatingPage *page,
                        json_t *post, const char *problem);
json_t *rate_questions_model(const struct rate_view *view);
json_t *rate_decline_model(const struct rate_view *view, const char *reason, const char *error);

#endif
