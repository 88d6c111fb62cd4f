/* http_coding.h - request bodies with a Content-Encoding. */
#ifndef HTTP_CODING_H
#define HTTP_CODING_H

#include "wf_http.h"

#include <stddef.h>

/* Makes *body the decoded body, kept in `room` if it had to be unpacked.  `coding` is the header, or NULL.  No more
 * than `max` bytes are ever unpacked.  On failure it fills *refusal, whose body is then in `room`. */
bool http_decode(const char *coding, size_t max, struct wf_bytes *body, struct wf_buffer *room,
                 struct wf_http_response *refusal);

#endif
