/* registry_floor.h - what the registry floor keeps outside its machines. */
#ifndef REGISTRY_FLOOR_H
#define REGISTRY_FLOOR_H

#include "badge.h"

struct registry_floor {
    struct badge_signer badge; /* signs credentials */
};

#endif
