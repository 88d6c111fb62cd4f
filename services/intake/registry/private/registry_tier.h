/* registry_tier.h - what the registry tier keeps outside its machines. */
#ifndef REGISTRY_TIER_H
#define REGISTRY_TIER_H

#include "badge.h"

struct registry_tier {
    struct badge_signer badge; /* signs credentials */
};

#endif
