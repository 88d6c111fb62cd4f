/* http_asset.h - serves an embedded file (wf_asset.h). */
#ifndef HTTP_ASSET_H
#define HTTP_ASSET_H

#include "wf_asset.h"
#include "wf_http.h"

/* Sends the file with an ETag, cacheable for five minutes, or 304.  The file must be in the table. */
void http_asset_answer(struct wf_http *http, const struct wf_http_request *request,
                       const struct wf_asset *assets, const char *name, const char *type);

#endif
