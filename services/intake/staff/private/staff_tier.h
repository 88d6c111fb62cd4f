/* staff_tier.h - what the staff tier keeps outside its machines. */
#ifndef STAFF_TIER_H
#define STAFF_TIER_H

#include "intake.h"

struct staff_tier {
    wf_time gate_read_at;   /* when own_admit last read what has changed */
    char **gate_closed;     /* owned: the last bulk step's actor, and their closed records */
    wf_time gate_closed_at; /* the refresh that `gate_closed` is from */
    wf_time own_look_at;    /* monotonic: own_turn's next look */
};

#endif
