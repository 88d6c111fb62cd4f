/* admission_tier.h - what the admission tier keeps outside any machine. */
#ifndef ADMISSION_TIER_H
#define ADMISSION_TIER_H

#include "application_core.h"
#include "person_core.h"

/* Room for the records that one event's check looks up.  Reusing it saves zeroing it for each event (wf_sparse.h). */
struct admission_tier {
    struct person_state person;
    struct application_state application;
};

#endif
