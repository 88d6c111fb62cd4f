/* courier_assets.h - the letters of deploy/mail, built into the program. */
#ifndef COURIER_ASSETS_H
#define COURIER_ASSETS_H

#include "wf_asset.h"

extern const struct wf_asset courier_assets[];

#endif
