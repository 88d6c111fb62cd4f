/* portal_tier.h - what the portal tier keeps outside its machines. */
#ifndef PORTAL_TIER_H
#define PORTAL_TIER_H

#include "portal_cards.h"
#include "portal_silence.h"

#include <glib.h>

struct portal_tier {
    struct door *door; /* owned; NULL where another instance holds it */
    /* The portals of which the door's worker has yet to hear.  NULL in that worker, or without a door. */
    GHashTable *changed;
    bool had_store; /* in the last turn */
    struct portal_silence silence;
    struct portal_cards served; /* whom each portal serves; see person_sender.h */
    wf_time served_until;       /* monotonic: so long, portal_cards_now() trusts them */
};

#endif
