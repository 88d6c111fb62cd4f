/* application_tier.h - what the application tier keeps outside its machines. */
#ifndef APPLICATION_TIER_H
#define APPLICATION_TIER_H

#include "application_core.h"
#include "intake.h"

struct application_tier {
    struct read_shelves *files;              /* owned; NULL until someone needs the briefs */
    struct application_retention *retention; /* owned; NULL until a policy limits what is kept */
    struct application_state looked_up;      /* room that each lookup reuses (wf_sparse.h) */
};

#endif
