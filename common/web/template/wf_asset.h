/* wf_asset.h - files embedded by the build (deploy/cmake/embed.cmake). */
#ifndef WF_ASSET_H
#define WF_ASSET_H

#include "wf_bytes.h"

struct wf_asset {
    const char *name; /* NULL ends the table */
    struct wf_bytes bytes;
};

/* Returns a file's bytes.  The file must be in the table. */
struct wf_bytes wf_asset_bytes(const struct wf_asset *assets, const char *name);

#endif
