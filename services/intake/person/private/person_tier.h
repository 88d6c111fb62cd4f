/* person_tier.h - what the person tier keeps outside its machines. */
#ifndef PERSON_TIER_H
#define PERSON_TIER_H

#include "intake.h"

struct person_tier {
    /* All are owned, and NULL until they are first needed. */
    struct person_directory *directory;
    struct person_earlier_names *earlier_names;
    struct person_doubts *doubts;
    struct policy_watch *policy_watch;
};

#endif
