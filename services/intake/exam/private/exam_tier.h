/* exam_tier.h - what the exam tier keeps outside its machines. */
#ifndef EXAM_TIER_H
#define EXAM_TIER_H

#include "intake.h"

struct exam_tier {
    uint8_t conflict_key[32];    /* of conflict tokens */
    struct reader_roll *readers; /* owned; made when first needed */
    struct paper_queue *checks;  /* owned; NULL until first read */
    wf_time desk_look_at;        /* monotonic: next look at who cannot sign in */
    uint64_t desk_look_mark;     /* wf_current_mark() at the last successful look */
    uint64_t examinee_checksum;  /* of readers' open applications at that look; 0: none yet */
};

#endif
