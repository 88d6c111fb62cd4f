/* http_multipart.h - the parts of a multipart/form-data body (RFC 7578).  Pure; everything is borrowed. */
#ifndef HTTP_MULTIPART_H
#define HTTP_MULTIPART_H

#include "wf_bytes.h"

struct http_multipart {
    char delimiter[76];
    struct wf_bytes rest;
    bool is_whole; /* the closing delimiter was read */
};
/* As they were sent: not checked to be text.  file_name.data is NULL for a field that is no file. */
struct http_part {
    struct wf_bytes name, file_name, content;
};

/* False if the Content-Type, which may be NULL, is another one, or no line of the body begins with its boundary. */
bool http_multipart_open(struct http_multipart *reader, const char *type, struct wf_bytes body);
/* False after the last part, or at a malformed one; is_whole tells which. */
bool http_multipart_next(struct http_multipart *reader, struct http_part *part);

#endif
