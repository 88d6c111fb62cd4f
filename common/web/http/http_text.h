/* http_text.h - texts of HTTP: paths, cookies, entity tags, problems, and the router's table.  Pure
 * but for memory. */
#ifndef HTTP_TEXT_H
#define HTTP_TEXT_H

#include "wf_http.h"

/* Percent-decoded, NUL-terminated, UTF-8; NULL if it is not.  The caller frees it. */
char *http_path_decode(const char *path, size_t length);

/* Appends text as one component of a URL. */
void http_url_component(struct wf_buffer *url, const char *text);

/* Finds a cookie in the Cookie header, which may be NULL.  Returns false if it is missing or too long. */
bool http_cookie(const char *header, const char *name, char *value, size_t size);

/* ---- answers ---- */
/* Strong entity tag of bytes: quote, 32 hexadecimal digits, quote. */
enum { HTTP_ETAG_SIZE = 35 };
void http_etag(struct wf_bytes bytes, char etag[static HTTP_ETAG_SIZE]);
/* Does the If-None-Match header (or NULL) name the tag? */
bool http_etag_matches(const char *if_none_match, const char *etag);

/* Fills type, status and body (kept in `body`) of an application/problem+json answer.  field and
 * reason may be NULL. */
void http_problem(struct wf_http_response *response, struct wf_buffer *body, unsigned status,
                  const char *detail, const char *field, const char *reason);
/* Adds a header.  The caller must stay within WF_HTTP_FIELDS_MAX. */
void http_field(struct wf_http_response *response, const char *name, const char *value);
const char *http_status_phrase(unsigned status);

/* ---- routes ---- */
enum { HTTP_PARAMS_MAX = 2, HTTP_PARAM_MAX = 200 };
struct http_params {
    char values[HTTP_PARAMS_MAX][HTTP_PARAM_MAX + 1]; /* of the {} segments, in order */
    const char *pattern;                              /* of the route that was found, or NULL */
};
typedef void http_route_f(void *context, const struct wf_http_request *request,
                          const struct http_params *params);
struct http_route {
    bool post;           /* else GET and HEAD */
    const char *pattern; /* "/rate/{}/questions" */
    http_route_f *serve;
    unsigned share; /* of the slots: wf_http_slot */
};
/* The row that serves a request, or NULL with *status 404, or 405 when only the method is wrong. */
const struct http_route *http_route_find(const struct http_route *routes, size_t count,
                                         enum wf_http_method method, const char *path,
                                         struct http_params *params, unsigned *status);

#endif
