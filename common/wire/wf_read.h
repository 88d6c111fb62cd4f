/* wf_read.h - how an owner answers a PortalRead. */
#ifndef WF_READ_H
#define WF_READ_H

#include "wf_bytes.h"
#include "wf_error.h"

#include "endorse/v1/internal.pb-c.h"

#include <jansson.h>

/* Packs the JSON as a PortalReadAnswer and releases it.  `rest` has the other members, or is NULL.  Without JSON
 * it fails with WF_NOT_FOUND, and with more than a frame holds, with WF_BROKEN. */
int wf_read_reply(json_t *json, const Endorse__V1__PortalReadAnswer *rest, struct wf_buffer *reply,
                  struct wf_error *error) WF_MUST_CHECK;

#endif
