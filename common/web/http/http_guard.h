/* http_guard.h - validates the raw header block of every request and finds where the request ends.
 * Pure.  Nothing else parses lengths and codings, so two parsers cannot disagree and let a request be
 * smuggled in. */
#ifndef HTTP_GUARD_H
#define HTTP_GUARD_H

#include <stddef.h>
#include <stdint.h>

enum {
    HTTP_GUARD_LINE_MAX = 4096,   /* request line */
    HTTP_GUARD_BLOCK_MAX = 16384, /* request line and headers */
    HTTP_GUARD_HEADERS_MAX = 64,
    HTTP_BODY_MAX = 128 * 1024,
    HTTP_UPLOAD_MAX = (8 * 1024 + 64) * 1024, /* a file of 8 MiB with its form */
    HTTP_BATCH_MAX = 1024 * 1024 /* the body of an application/cloudevents-batch+json */
};

/* The framing of a valid request. */
struct http_frame {
    size_t block;  /* bytes of the header block, with its empty line */
    size_t length; /* of the body, unless it is chunked */
    size_t max;    /* the longest body of its type */
    bool chunked;
    bool expects; /* the client waits for "100 Continue" */
    bool keeps;   /* another request may follow on the connection */
};

struct http_guard_verdict {
    enum http_guard_step {
        HTTP_GUARD_MORE, /* the block is not complete and nothing is wrong yet */
        HTTP_GUARD_PASS,
        HTTP_GUARD_REFUSE
    } step;
    unsigned status;         /* REFUSE: the HTTP status */
    const char *text;        /* REFUSE: one sentence, static */
    struct http_frame frame; /* PASS; REFUSE has its `block` if every line is well formed */
};

/* "The body is larger than 128 KiB.", for the bound of its type. */
const char *http_guard_too_large(size_t max);

/* How much of an absolute target (RFC 9112, 3.2.2) precedes its path; 0 for any other. */
size_t http_guard_origin_length(const uint8_t *target, size_t length);

struct http_guard_verdict http_guard(const uint8_t *bytes, size_t length);
/* With other bounds for any body, and for multipart/form-data; 0 leaves one as it is. */
struct http_guard_verdict http_guard_within(const uint8_t *bytes, size_t length, size_t body,
                                            size_t upload);

#endif
