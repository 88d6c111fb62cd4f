/* wf_show.h - shows a record to an audience, by a table of its members.
 *
 *   VIEW(name, declarations) ... VIEW_END     makes an object; `at` is the showing, and `i` the index in a list
 *   ONLY(condition)                           otherwise there is no object
 *   SHOW(kind, name, audiences, value)        the value is made only for these audiences; `kind` is a wf_put_<kind>
 *   SHOW_IF(kind, name, audiences, condition, value)
 *   SHOW_FACT(name, label, audiences, text)   goes with its label into "facts", which pages list; where the
 *                                             audience has no such member, it stands under its name
 *   SHOW_DAY, SHOW_TIME, SHOW_PERSON(name, words, audiences, value)
 *                                             a wf_date, a wf_time, or an ID; the workspace adds the member `words`
 *
 * Rows with the same name have different audiences.  The order of the rows is the order of a person's copy. */
#ifndef WF_SHOW_H
#define WF_SHOW_H

#include "wf_member.h"

/* A _LIST is a row of that audience's list.  Auditors read as coordinators do. */
enum wf_audience {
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
    TO_RENEWING = 1 << 10, /* a person's renewal page */
    TO_WORKBOOK = 1 << 11, /* the part of a coordinator's members that "Download everything" has */
    TO_ADVISOR = 1 << 12,  /* also in their list */
    TO_SELF = 1 << 13,     /* an applicant's own pages */
    TO_REGISTRAR = 1 << 14,
    TO_EXAM_REPORT = 1 << 15,  /* it names no one */
    TO_ROSTER = 1 << 16,       /* enough to tell whether what was imported is still on record */
    TO_SITTING_LIST = 1 << 17, /* examinees to schedule, move, or hold */
    TO_RESULT_LIST = 1 << 18,  /* results to release */
    TO_BULK_CHECK =
        1 << 19, /* the part of a coordinator's list that tells whom an act applies to */
    TO_EXAM_LISTS = TO_SITTING_LIST | TO_RESULT_LIST,
    TO_PORTALS = TO_PORTAL | TO_PORTAL_LIST,
    TO_COORDINATORS = TO_COORDINATOR | TO_COORDINATOR_LIST | TO_OWN_LIST,
    TO_REVIEWERS = TO_REVIEWER | TO_REVIEWER_LIST,
    TO_OPERATORS = TO_OPERATOR | TO_OPERATOR_LIST,
    TO_STAFF = TO_COORDINATOR | TO_REVIEWER,
    TO_READERS = TO_COORDINATOR | TO_REVIEWER | TO_ADVISOR /* of a portfolio */
};

typedef json_t *wf_show_f(void *showing, int32_t i);
/* Calls the view for each index below `count`, and returns a list of the objects that it makes. */
json_t *wf_each(void *showing, wf_show_f *view, int32_t count);

#define wf_put_json wf_put
#define wf_put_date(object, name, date) wf_put(object, name, json_date(date))
#define wf_put_mark(object, name, flag) wf_put(object, name, (flag) ? json_true() : NULL)
/* These leave out a date or time that is none, and an empty fact. */
void wf_put_when(json_t *object, const char *name, int64_t when);
void wf_put_fact(json_t *object, const char *name, const char *label, const char *text);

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
        wf_put_fact(object, name, label, text);
#define SHOW_DAY(name, words, audiences, date) SHOW(when, name, audiences, date)
#define SHOW_TIME(name, words, audiences, time) SHOW(when, name, audiences, time)
#define SHOW_PERSON(name, words, audiences, id) SHOW(optional, name, audiences, id)

#endif
