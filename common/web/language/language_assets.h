/* language_assets.h - the compiled catalogs, embedded by the build. */
#ifndef LANGUAGE_ASSETS_H
#define LANGUAGE_ASSETS_H

#include "wf_asset.h"

extern const struct wf_asset language_assets[];

#endif
