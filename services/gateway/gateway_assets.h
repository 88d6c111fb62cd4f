/* gateway_assets.h - the files of templates/, embedded by the build. */
#ifndef GATEWAY_ASSETS_H
#define GATEWAY_ASSETS_H

#include "wf_asset.h"

extern const struct wf_asset gateway_assets[];

#endif
