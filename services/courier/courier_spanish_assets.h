/* courier_spanish_assets.h - the letters of deploy/mail/es, built into the program. */
#ifndef COURIER_SPANISH_ASSETS_H
#define COURIER_SPANISH_ASSETS_H

#include "wf_asset.h"

extern const struct wf_asset courier_spanish_assets[];

#endif
