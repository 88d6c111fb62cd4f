/* bulk_tier.h - what the bulk tier keeps outside its machines. */
#ifndef BULK_TIER_H
#define BULK_TIER_H

#include "intake.h"

struct bulk_tier {
    struct bulk_run *runs;   /* owned: the bulk acts that this instance carries out now */
    struct bulk_list *bulks; /* owned; NULL until someone asks for one */
};

#endif
