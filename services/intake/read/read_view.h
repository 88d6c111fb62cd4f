/* read_view.h - shows a record to an audience, by a table of its members.  SPEC 15.7.
 *
 *   VIEW(name, declarations) ... VIEW_END     makes an object; `at` is the showing, and `i` the place in a list
 *   ONLY(condition)                           otherwise there is no object
 *   SHOW(kind, name, audiences, value)        the value is made only for these audiences; `kind` is a wf_put_<kind>
 *   SHOW_IF(kind, name, audiences, condition, value)
 *   SHOW_FACT(name, label, audiences, text)   goes with its label into "facts", which pages list; where the
 *                                             audience has no such member, it stands under its name
 *   SHOW_DAY, SHOW_TIME, SHOW_PERSON(name, words, audiences, value)
 *                                             a wf_date, a wf_time, or an ID; the workspace adds the member `words`
 *
 * Rows with the same name have different audiences.  The order of the rows is the order of a person's copy. */
#ifndef READ_VIEW_H
#define READ_VIEW_H

#include "read_staff.h"

/* A _LIST is a row of that audience's list.  Auditors read as coordinators do. */
enum read_audience {
    TO_PORTAL = 1 << 0, /* it may show all of it to the applicant */
    TO_PORTAL_LIST = 1 << 1,
    TO_APPLICANT = 1 << 2, /* a person's copy of their data */
    TO_COORDINATOR = 1 << 3,
    TO_COORDINATOR_LIST = 1 << 4,
    TO_OWN_LIST = 1 << 5, /* a coordinator's own file in their list */
    TO_REVIEWER = 1 << 6,
    TO_REVIEWER_LIST = 1 << 7,
    TO_OPERATOR = 1 << 8, /* references only */
    TO_OPERATOR_LIST = 1 << 9,
    TO_PORTALS = TO_PORTAL | TO_PORTAL_LIST,
    TO_COORDINATORS = TO_COORDINATOR | TO_COORDINATOR_LIST | TO_OWN_LIST,
    TO_REVIEWERS = TO_REVIEWER | TO_REVIEWER_LIST,
    TO_OPERATORS = TO_OPERATOR | TO_OPERATOR_LIST,
    TO_STAFF = TO_COORDINATOR | TO_REVIEWER
};

typedef json_t *read_view_f(void *showing, int32_t i);
/* The list of those of `count` objects that the view makes. */
json_t *read_each(void *showing, read_view_f *view, int32_t count);
/* A new reference to the member, or NULL. */
json_t *read_member(const json_t *object, const char *name);

#define wf_put_json wf_put
#define wf_put_date(object, name, date) wf_put(object, name, json_date(date))
#define wf_put_mark(object, name, flag) wf_put(object, name, (flag) ? json_true() : NULL)
/* These leave out a date or time that is none, and an empty fact. */
void wf_put_when(json_t *object, const char *name, int64_t when);
void read_put_fact(json_t *object, const char *name, const char *label, const char *text);

/* The file that includes a table defines SHOWING as the type of `at`. */
#define VIEW(name, ...)                                                                            \
    static json_t *name(void *showing, int32_t i)                                                  \
    {                                                                                              \
        SHOWING *at = showing;                                                                     \
        json_auto_t *object = json_object();                                                       \
        (void)i;                                                                                   \
        __VA_ARGS__;
#define VIEW_END                                                                                   \
    return json_incref(object);                                                                    \
    }
#define ONLY(condition)                                                                            \
    if (!(condition))                                                                              \
        return NULL;
#define SHOW_IF(kind, name, audiences, condition, value)                                           \
    if ((at->audience & (audiences)) && (condition))                                               \
        wf_put_##kind(object, name, value);
#define SHOW(kind, name, audiences, value) SHOW_IF(kind, name, audiences, true, value)
#define SHOW_FACT(name, label, audiences, text)                                                    \
    if (at->audience & (audiences))                                                                \
        read_put_fact(object, name, label, text);
#define SHOW_DAY(name, words, audiences, date) SHOW(when, name, audiences, date)
#define SHOW_TIME(name, words, audiences, time) SHOW(when, name, audiences, time)
#define SHOW_PERSON(name, words, audiences, id) SHOW(optional, name, audiences, id)

/* ---- application_view.c ---- */

struct application_showing {
    enum read_audience audience;
    const char *id;
    const struct application_state *state; /* NULL in the workspace's lists */
    const struct intake_policy *policy;    /* NULL for operators */
    struct intake *intake;          /* opens sealed texts; NULL in lists, and for operators */
    const struct read_asked *asked; /* for the workspace and the applicant */
    const struct read_brief *brief; /* likewise */
    struct read_place place;        /* for coordinators */
    const struct application_reviewer *own; /* the reviewer who reads the file */
    const struct read_reviewer *listed;     /* the reviewer who reads their list */
    json_t *log;                            /* as it is stored */
    wf_time now;
    struct wf_error *error;
    /* The view's own. */
    const struct requirement_list *list;
    json_t *told, *steps;
    struct wf_buffer text;
    bool has_failed;
};
enum read_part { READ_HEAD, READ_EVIDENCE, READ_LOG };
/* A new object, or NULL with the error set if the store failed. */
json_t *application_view(struct application_showing at, enum read_part part);

/* read_application.c: what it waits for, or NULL once it has ended, and the codes of what it lacks. */
json_t *read_waiting(const struct intake_policy *policy, const struct application_state *state);
json_t *read_missing(const struct requirement_list *list);
/* read_held_file.c: what the applicant may read of the opened log. */
json_t *read_held_notes(const struct application_showing *at);
json_t *read_held_emails(const struct application_showing *at);

/* ---- person_view.c ---- */

struct person_showing {
    enum read_audience audience;
    const char *id;
    const struct person_state *state;      /* NULL in the workspace's lists */
    const Endorse__V1__PortalRead *portal; /* for portals */
    struct intake *intake; /* this and the next two: for the workspace and the copy */
    const char *association;
    const struct person_entry *entry;
    bool is_open;   /* false: nothing shows that the association means the person of this record */
    bool is_erased; /* as far as this reader may know */
    const struct wf_edition *edition; /* this and the next: for the copy */
    json_t *opened;                   /* {ids, registryChoices}, and the profile */
};
json_t *person_view(struct person_showing at);
/* read_held_person.c: the head of a person's copy (wf_held.h).  It needs a fresh directory.  NULL: see the error. */
json_t *read_held_person(struct intake *intake, const char *association, const char *id,
                         const struct person_state *state, struct wf_error *error);

#endif
