/* badge_index.h - what the commit of a standing's change notes for the status lists of credentials. */
#ifndef BADGE_INDEX_H
#define BADGE_INDEX_H

#include "person_core.h"
#include "wf_domain.h"

void badge_index(const struct person_standing *standing, const char *person, struct wf_plan *plan);
enum { BADGE_MEMBER_MAX = WF_ID_MAX + 20 };
void badge_member(const char *person, const struct person_standing *standing, int32_t ended,
                  char member[static BADGE_MEMBER_MAX]);

/* The two kinds of lists, each with its address, purpose and index of the members whose bit is set. */
enum badge_purpose { BADGE_REVOKED, BADGE_SUSPENDED };
extern const struct badge_kind {
    const char *address, *purpose, *index;
} badge_kinds[];

#endif
