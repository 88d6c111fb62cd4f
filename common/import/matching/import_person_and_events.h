/* import_person_and_events.h - whose a row is, and the events that bring it in.  No I/O: the caller asks and sends. */
#ifndef IMPORT_PERSON_AND_EVENTS_H
#define IMPORT_PERSON_AND_EVENTS_H

#include "import_list.h"
#include "wf_messages.h"
#include "wf_payload.h"
#include "wf_policy.h"

#include "endorse/v1/events.pb-c.h"
#include "endorse/v1/internal.pb-c.h"

#include <jansson.h>

/* What the records say about a row. */
struct import_match {
    const char *id;           /* the one on the list, or one derived from the row */
    bool is_there;            /* that ID exists */
    const char *similar;      /* the ID of someone who may be the same person, or NULL */
    bool has_name, has_email; /* what `similar` shares with the row */
    bool is_one_of_several;   /* someone else fits just as well */
    bool is_id_taken;         /* someone of the association has the list's ID, under another name */
    bool has_other_number;    /* the row and `similar` have different numeric IDs */
    bool asks_address;        /* a new address beside a known ID is a question */
    const char *whose;        /* the association that `similar` belongs to; NULL if it is ours */
    bool is_answer_there;     /* the ID in import_person_answer() exists */
    const json_t *found;      /* intake's answer */
};
/* The answer to who the row is: an ID, "new", or NULL. The suffix "+address", which takes the row's
 * email address, is removed. */
const char *import_person_answer_in(const struct import_answers *answers,
                                    const struct import_row *row, char id[static WF_ID_MAX + 1]);
#define import_person_answer(answers, row)                                                         \
    import_person_answer_in(answers, row, (char[WF_ID_MAX + 1]){0})
/* Whether one of intake's matches is worth a question. For memberships, payments, and hours every
 * match is, since those rows cannot create a person. */
bool import_person_may_be(const struct import_answers *answers, const json_t *person);
/* Gives the row its person's ID, or a question. */
void import_person_decide(struct import_list *list, struct import_row *row,
                          const struct import_answers *answers, const struct import_match *match);
/* Adds an answer to those that the row's question offers. */
void import_offer(struct import_list *list, struct import_row *row, const char *value,
                  const char *label);
/* Adds a sentence, which may be "", to the row's note. */
void import_add_note(struct import_list *list, struct import_row *row, const char *text);
/* Notes that the row needs something that is on record, so that the Undo of an earlier import leaves it.  `what` is the
 * ID of an entry, that of the import whose endorsement the row corrects, or one of these words. */
void import_share(struct import_list *list, struct import_row *row, const char *what);
#define IMPORT_SHARES_ENDORSEMENT "endorsement"
#define IMPORT_SHARES_MEMBERSHIP "membership"
#define IMPORT_SHARES_PHONE "phone"
#define IMPORT_SHARES_POSTAL "postal"
#define IMPORT_SHARES_EMAIL "email"
/* The name and the address that the row's person has on record. */
const char *import_row_person(struct import_list *list, const struct import_row *row);
/* Whose record a row goes to, what that has, and what becomes of its address; "" if there is nothing to say. */
const char *import_row_record(struct import_list *list, const struct import_row *row);
/* A new array of the rows that are neither left out nor in question. */
GPtrArray *import_ready_rows(const struct import_list *list);
/* The row's note, plus a sentence if the person's ID here differs from the list's; or "". */
const char *import_row_note(struct import_list *list, const struct import_row *row);
/* Leaves out supervision whose days overlap those of an earlier row, which the person's record would refuse. */
void import_judge_overlaps(struct import_list *list);
/* Adds to the reason of a refused row that its new person stays on record, and `way_back`. */
void import_format_left_behind(struct import_list *list, struct import_row *row,
                               const char *way_back);

/* True if a form for hours cannot show the name of the entry's supervisor. An empty field then keeps
 * them. */
bool import_hours_hide_supervisor(const json_t *entry);
/* An entry of intake's view "hours" as that form would have it: a new {topic, amount, from, until, supervisor}.  NULL if
 * it has both training and supervision, which only a portal can send. */
json_t *import_hours_typed(const json_t *entry);
/* Adds the figures of the act to the details that a form has read.  If the form edits an `entry` (else NULL), the event
 * replaces it, and keeps the details that no form asks for. */
void import_hours_event(const ProtobufCMessage *figures, const json_t *entry, json_t *data);
/* True while renewal has not yet received the newest entry or an edit of intake's `hours`. `known`
 * is renewal's "hoursKnown". */
bool import_hours_lag(const json_t *hours, const json_t *known);

enum import_part {
    IMPORT_PART_NAME,
    IMPORT_PART_ADDRESS,
    IMPORT_PART_CONTACT,
    IMPORT_PART_LISTING,
    IMPORT_PART_MEMBERSHIP,
    IMPORT_PART_FACT,
    IMPORT_PARTS
};
/* False for every part of a row that is left out or in question. */
bool import_has_part(const struct import_row *row, enum import_part part);
static inline bool import_sends_part(const struct import_row *row, enum import_part part)
{
    return import_has_part(row, part) && !(part == IMPORT_PART_FACT && row->is_outdated);
}
/* Whether a row is worth sending even if its endorsement is on record. */
bool import_brings_more(const struct import_row *row);

struct import_terms {
    enum import_kind kind;
    const char *association, *import_id, *currency;
    bool is_by_operator;
};
/* The event as a portal would publish it.  It borrows from itself, the row, and the terms. */
struct import_act {
    enum wf_message message;
    const char *kind, *to; /* intake's aggregate: a person or an application, and its ID */
    union {
        ProtobufCMessage base;
        Endorse__V1__PersonNameChanged name;
        Endorse__V1__PersonAddressChanged address;
        Endorse__V1__PersonContactChanged contact;
        Endorse__V1__StandingImported standing;
        Endorse__V1__RegistryChosen listing;
        Endorse__V1__MembershipVerified membership;
        Endorse__V1__MembershipExpired expiration;
        Endorse__V1__FeePaid fee;
        Endorse__V1__ActivityAdded hours;
    } payload;
    char on[WF_DATE_TEXT], until[WF_DATE_TEXT], id[WF_ID_MAX + 1];
    char leave_until[WF_DATE_TEXT], reinstated[WF_DATE_TEXT];
    char title[WF_MAX_activity_added_title + 1];
};
void import_act_fill(struct import_act *act, const struct import_row *row, enum import_part part,
                     const struct import_terms *terms);

#endif
