/* staff_floor.h - what the staff floor keeps outside its machines. */
#ifndef STAFF_FLOOR_H
#define STAFF_FLOOR_H

#include "intake.h"

struct staff_floor {
    wf_time gate_read_at;   /* when own_admit last read what has changed */
    char **gate_closed;     /* owned: the last bulk step's actor, and their closed records */
    wf_time gate_closed_at; /* the refresh that `gate_closed` is from */
    wf_time own_look_at;    /* monotonic: own_turn's next look */
};

#endif
