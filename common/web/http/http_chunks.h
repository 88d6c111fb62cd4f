/* http_chunks.h - decodes a chunked body (RFC 9112, 7.1).  Only CR LF ends a line.  Extensions and
 * trailers are skipped, up to a limit.  Pure. */
#ifndef HTTP_CHUNKS_H
#define HTTP_CHUNKS_H

#include "wf_bytes.h"

enum { HTTP_CHUNKS_EXTRA_MAX = 4096 }; /* extensions and trailers of one body together */

/* Zero-initialize. */
struct http_chunks {
    int state;
    size_t left;  /* of this chunk */
    size_t extra; /* bytes read over */
    unsigned digits;
};

enum http_chunks_step {
    HTTP_CHUNKS_MORE, /* all bytes are used, the body goes on */
    HTTP_CHUNKS_DONE, /* *used says where the next request begins */
    HTTP_CHUNKS_BAD
};
/* Appends what belongs to the body. */
enum http_chunks_step http_chunks_read(struct http_chunks *chunks, struct wf_bytes bytes,
                                       struct wf_buffer *body, size_t *used);

#endif
