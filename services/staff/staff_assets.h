/* staff_assets.h - the templates and style sheets of the kit and of all areas, embedded by the build. */
#ifndef STAFF_ASSETS_H
#define STAFF_ASSETS_H

#include "wf_asset.h"

extern const struct wf_asset staff_assets[];

#endif
