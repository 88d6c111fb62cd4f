/* person_sanction_notices.h - which associations are told that another has sanctioned a person. */
#ifndef PERSON_SANCTION_NOTICES_H
#define PERSON_SANCTION_NOTICES_H

#include "person_core.h"

#include <jansson.h>

struct intake;

/* A new object that has [{association, toldAt}] under the code of each association that is told, or NULL. */
json_t *person_sanction_notices(const struct intake *intake, const struct person_state *state);
bool person_sanction_notices_may_differ(const struct person_state *before,
                                        const struct person_state *after);

#endif
