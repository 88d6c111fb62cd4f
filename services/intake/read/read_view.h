/* read_view.h - the showings of applications and persons (wf_show.h). */
#ifndef READ_VIEW_H
#define READ_VIEW_H

#include "read.h"
#include "wf_show.h"

/* A new reference to the member, or NULL. */
json_t *read_member(const json_t *object, const char *name);
enum { READ_PAGE_BYTES = 64 * 1024 }; /* the fullest entry still fits the frame after that */

/* ---- application_view.c ---- */

struct application_showing {
    enum wf_audience audience;
    const char *id;
    const struct application_state *state; /* NULL in the workspace's lists */
    const struct intake_policy *policy;    /* NULL for operators */
    struct intake *intake;          /* opens sealed texts; NULL in lists, and for operators */
    const struct read_asked *asked; /* for the workspace and the applicant */
    const struct read_brief *brief; /* likewise */
    struct read_progress progress;  /* for coordinators */
    const struct application_reviewer *own; /* the reviewer who reads the file */
    const struct read_reviewer *listed;     /* the reviewer who reads their list */
    int64_t paid;                           /* in the list behind a figure of fees */
    json_t *log;                            /* as it is stored */
    const char *after;                      /* the entries go on after this one */
    size_t limit;                           /* of entries; 0: a usual page */
    int32_t kind;                           /* only entries of this kind; 0: any */
    const char *entry;                      /* only this entry; NULL or "": any */
    const char *locale;                     /* of the applicant's own pages */
    wf_time now;
    struct wf_error *error;
    /* Scratch values that the view computes for itself. */
    json_t *details, *competencies, *reviewed;
    const struct requirement_list *list;
    const struct application_statement *statement; /* only in a coordinator's evidence */
    json_t *reported, *steps;
    struct wf_buffer text;
    bool has_failed;
};
enum read_part {
    READ_HEAD,
    READ_EVIDENCE,
    READ_LOG,
    READ_ADVICE,
    READ_WRITTEN,
    READ_ENTRIES,
    READ_COMPETENCIES
};
/* A new object, or NULL with the error set if the store failed. */
json_t *application_view(struct application_showing at, enum read_part part);

void application_show(const void *state, struct wf_buffer *json);
/* read_application.c: what it waits for, or NULL once it has ended, and the codes of what it lacks. */
json_t *read_waiting(const struct intake_policy *policy, const struct application_state *state);
json_t *read_missing(const struct requirement_list *list);
/* A page of the entries, by kind.  NULL and WF_INVALID: the cursor names no entry. */
json_t *read_entries(struct application_showing *at, wf_show_f *view);
/* The list; for a portal, with the number of entries that name each item. */
json_t *read_competencies(struct application_showing *at);
/* Marks go by the order of a list, so they mean nothing while another stands in for it. */
bool read_list_is_lost(const struct application_showing *at);
void read_format_competencies(const struct application_showing *at, const json_t *details,
                              struct wf_buffer *text);
json_t *read_unknown_competencies(const struct application_showing *at, const json_t *details);
/* The advisor's comments as a new list of {section, words, by, on}.  It needs only `intake`, `state`, and `error`, and
 * only works inside the answer to a question about that application, which must fail at once on NULL. */
json_t *read_advice(const struct application_showing *at);
/* read_money.c: the views "book" and "scholarships". */
bool read_is_about_money(const struct read_asked *asked);
json_t *read_money(const struct read_asked *asked, struct wf_error *error);
/* read_own.c */
bool read_own_can_submit(const struct application_showing *at);
/* read_own_data_file.c: what the applicant may read of the opened log. */
json_t *read_own_data_notes(const struct application_showing *at);
json_t *read_own_data_emails(const struct application_showing *at);

/* ---- person_view.c ---- */

/* Hours as the record has them, or those of one kind as an application's entries. */
enum person_hours_form { HOURS_WHOLE, HOURS_AS_TRAININGS, HOURS_AS_RSC };
struct person_showing {
    enum wf_audience audience;
    const char *id;
    const struct person_state *state;      /* NULL in the workspace's lists */
    const Endorse__V1__PortalRead *portal; /* for portals */
    struct intake *intake; /* this and the next two: for the workspace and the copy */
    const char *association;
    const struct person_entry *entry;
    bool is_open;   /* false: nothing shows that the association means the person of this record */
    bool is_erased; /* as far as this reader may know */
    const struct wf_edition *edition; /* for the copy */
    json_t *
        opened; /* of person_contact_view.h; for the copy, also {ids, registryChoices} and the profile */
    const struct person_activity *hours; /* the view's own: the entry that is shown */
    json_t *details;                     /* and its details, or NULL if they are not opened */
};
void person_show(const void *state, struct wf_buffer *json);
json_t *person_view(struct person_showing at);
/* A slice of the hours with their details, newest first, or only of the trainings.  It goes on after the entry with the
 * ID `after`, and `limit` 0 is as many as fit.  NULL: see the error, which is WF_INVALID if there is no such entry. */
json_t *person_hours_view(struct person_showing at, enum person_hours_form form, const char *after,
                          size_t limit, struct wf_error *error);
/* A slice of the archived hours with their details, oldest first, by wf_slice.h.  NULL: see the error. */
json_t *person_archive_view(struct person_showing at, const json_t *asked, struct wf_error *error);
/* read_own_data_person.c: the head of a person's copy (wf_own_data.h).  It needs a fresh directory.  NULL: see the error. */
json_t *read_own_data_person(struct intake *intake, const char *association, const char *id,
                             const struct person_state *state, struct wf_error *error);

#endif
