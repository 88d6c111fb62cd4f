/* wf_staff.h - how the owners of records know staff.  Pure.
 *
 * The actor of an act from the workspace is "staff/<association>/<account>".  endorse-staff has checked that the
 * account has the role for it; the owner checks that the record is of that association. */
#ifndef WF_STAFF_H
#define WF_STAFF_H

#include <string.h>

#define STAFF_ACTOR "staff/"
#define STAFF_OPS "ops"         /* in place of an association: the whole installation */
#define STAFF_NETWORK "network" /* in place of an association: the exam office of them all */
#define STAFF_ACCOUNT "staff."
/* Why intake turns a request away: it is about the asker's own record, or about one with their name. */
#define STAFF_OWN_CASE "own-case"
#define STAFF_OWN_NAME "own-name"

enum { STAFF_SCOPE_MAX = 16, STAFF_ACCOUNT_LENGTH = 26 };

/* Stored: never change a number. */
enum staff_role {
    STAFF_COORDINATOR = 1,
    STAFF_REVIEWER = 2,
    STAFF_OPERATIONS = 4,
    STAFF_AUDITOR = 8,
    STAFF_STAND_IN = 16, /* works as a coordinator, on the coordinators' own cases only */
    STAFF_ADVISOR = 64,  /* 32 is STAFF_FORMER */
    STAFF_REGISTRAR = 128,
    STAFF_CHIEF_READER = 256,
    STAFF_COMMITTEE = 512
};
enum {
    STAFF_BLIND = STAFF_CHIEF_READER | STAFF_COMMITTEE, /* they never learn who wrote a paper */
    STAFF_EXAM_OFFICE = STAFF_REGISTRAR | STAFF_BLIND,
    STAFF_WITH_TODAY = STAFF_COORDINATOR | STAFF_STAND_IN | STAFF_EXAM_OFFICE
};

/* With a sitting's day, the kind of the bulk act that imports its scores and essays. */
#define STAFF_EXAM_IMPORT "exam-"
/* readers' agreement is reported only for groups of this many papers. */
enum { STAFF_REPORT_GROUP = 10 };

/* Whether the exam office at `scope` handles this association's exams. */
static inline bool wf_office_serves(const char *scope, const char *association)
{
    return association[0] && (strcmp(scope, association) == 0 || strcmp(scope, STAFF_NETWORK) == 0);
}

static inline bool wf_is_staff(const char *actor)
{
    return strncmp(actor, STAFF_ACTOR, strlen(STAFF_ACTOR)) == 0;
}

/* The association for which the actor works; "" unless they are staff. */
static inline const char *wf_staff_association(const char *actor,
                                               char code[static STAFF_SCOPE_MAX + 1])
{
    const char *from = wf_is_staff(actor) ? actor + strlen(STAFF_ACTOR) : "";
    size_t length = 0;
    for (; length < STAFF_SCOPE_MAX && from[length] && from[length] != '/'; length++)
        code[length] = from[length];
    code[length] = '\0';
    return code;
}

static inline bool wf_is_staff_of(const char *actor, const char *association)
{
    char code[STAFF_SCOPE_MAX + 1];
    return association[0] && strcmp(wf_staff_association(actor, code), association) == 0;
}

/* An account's id serves as a person's id wherever a name is read or an email is sent. */
static inline bool wf_is_staff_account(const char *id)
{
    if (strlen(id) != STAFF_ACCOUNT_LENGTH ||
        strncmp(id, STAFF_ACCOUNT, strlen(STAFF_ACCOUNT)) != 0)
        return false;
    for (const char *at = id + strlen(STAFF_ACCOUNT); *at; at++) {
        if ((*at < '0' || *at > '9') && (*at < 'a' || *at > 'f'))
            return false;
    }
    return true;
}

/* "" unless the actor is staff. */
static inline const char *wf_staff_account(const char *actor)
{
    size_t length = strlen(actor);
    return wf_is_staff(actor) && length > STAFF_ACCOUNT_LENGTH
               ? actor + length - STAFF_ACCOUNT_LENGTH
               : "";
}

#endif
