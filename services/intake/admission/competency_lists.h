/* competency_lists.h - chooses an application's list of competencies.  The choice is journaled with the event, because a
 * replay may find other files. */
#ifndef COMPETENCY_LISTS_H
#define COMPETENCY_LISTS_H

#include "application_core.h"
#include "intake.h"

#include "endorse/v1/internal.pb-c.h"

struct competency_lists {
    size_t count;
    Endorse__V1__ListChosen rows[APPLICATION_LISTS], *all[APPLICATION_LISTS];
};

/* Adds a row for each category that the event may give the application, unless its list can stay. */
void competency_lists_choose(const struct intake *intake, const struct application_state *file,
                             const ProtobufCMessage *event, struct competency_lists *lists);

#endif
