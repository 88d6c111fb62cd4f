/* person_look_up.h - gives an event of a test what intake looks up about its sender. */
#ifndef PERSON_LOOK_UP_H
#define PERSON_LOOK_UP_H

#include "person_belonging_core.h"
#include "wf_staff.h"

#include <string.h>

/* Portal B serves Two, and every other portal serves One and Row. */
static inline struct person_associations person_test_serves(const char *actor)
{
    struct person_associations list = {0};
    char place[STAFF_SCOPE_MAX + 1];
    if (wf_staff_association(actor, place)[0])
        person_associations_add(&list, place);
    else if (strcmp(actor, "portal/B") == 0)
        person_associations_add(&list, "Two");
    else if (person_is_portal(actor))
        list = (struct person_associations){2, {"One", "Row"}};
    return list;
}

static inline void person_test_look_up(struct person_event *event, const struct person_state *state)
{
    const char *actor = person_actor_of(event);
    if (!actor[0])
        return;
    event->sender.serves = person_test_serves(actor);
    event->sender.keeper_serves = person_test_serves(state->keeper);
}

#endif
