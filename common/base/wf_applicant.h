/* wf_applicant.h - how the owners of records know an applicant who acts on their own pages.  Pure.
 *
 * The actor is "self/<association>/<person>".  The gateway has checked the sign-in; the owner checks that the record is
 * that person's. */
#ifndef WF_APPLICANT_H
#define WF_APPLICANT_H

#include "wf_staff.h"

#define APPLICANT_ACTOR "self/"

static inline bool wf_is_applicant(const char *actor)
{
    return strncmp(actor, APPLICANT_ACTOR, strlen(APPLICANT_ACTOR)) == 0 &&
           strchr(actor + strlen(APPLICANT_ACTOR), '/');
}

/* "" unless the actor is an applicant. */
static inline const char *wf_applicant_person(const char *actor)
{
    return wf_is_applicant(actor) ? strchr(actor + strlen(APPLICANT_ACTOR), '/') + 1 : "";
}

/* The association for which staff work, or on whose pages an applicant acts; "" for anyone else. */
static inline const char *wf_actor_association(const char *actor,
                                               char code[static STAFF_SCOPE_MAX + 1])
{
    if (!wf_is_applicant(actor))
        return wf_staff_association(actor, code);
    const char *from = actor + strlen(APPLICANT_ACTOR);
    size_t length = 0;
    for (; length < STAFF_SCOPE_MAX && from[length] != '/'; length++)
        code[length] = from[length];
    code[length] = '\0';
    return code;
}

static inline bool wf_is_applicant_of(const char *actor, const char *association,
                                      const char *person)
{
    char code[STAFF_SCOPE_MAX + 1];
    return person[0] && strcmp(wf_applicant_person(actor), person) == 0 &&
           strcmp(wf_actor_association(actor, code), association) == 0;
}

#endif
