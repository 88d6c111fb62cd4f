/* api.h - a portal's requests.  They are pages (page.h) that answer with JSON.  See SPEC.md, "Portals". */
#ifndef API_H
#define API_H

#include "gateway.h"

/* After this long, a request that waits for something is answered 202. */
#define API_TIMEOUT (20 * WF_SECOND)

/* Authenticates the portal, and then serves the page.  The body is JSON, unless it is a form with a file. */
void api_serve(struct gateway *gateway, const struct wf_http_request *request,
               const struct http_params *params, page_f *serve, bool takes_file);
page_f api_release;

/* Takes the object. */
void api_send(struct page *page, unsigned status, json_t *object);
/* These two return false.  `field` and `reason` may be NULL; a NULL `detail` of api_busy is the usual sentence. */
bool api_refuse(struct page *page, unsigned status, const char *detail, const char *field,
                const char *reason);
bool api_busy(struct page *page, unsigned status, wf_time retry_after, const char *detail);
/* Sets `next`, which a client passes as `after`.  Without a cursor, this is the last page. */
void api_put_next(json_t *page, const char *cursor);
/* The parameter's value, or NULL. */
const char *api_parameter(struct page *page, const char *name);
/* Calls are from the portal from here on. */
void api_act_as_portal(struct page *page);

/* ---- checks.  Each answers the request if it returns false. ---- */

/* Refuses a parameter that is not among `names` ("after limit") or has two values. */
bool api_query_only(struct page *page, const char *names);
/* Leaves `number` as it is if the parameter is absent. */
bool api_number(struct page *page, const char *name, int64_t min, int64_t max, const char *rule,
                int64_t *number);
bool api_limit(struct page *page, int64_t *limit);
struct api_field {
    const char *name; /* NULL ends a list */
    bool (*is_valid)(const json_t *value);
    const char *rule; /* the answer if it is not */
};
bool api_is_flag(const json_t *value);
/* For a request without a query, whose body is a JSON object of these fields; no body is {}. */
bool api_body_only(struct page *page, const struct api_field *fields);
bool api_in_sandbox(struct page *page);
/* Where real people may be reached, a moved clock or an invented score would send them letters. */
bool api_may_pretend(struct page *page);
/* A page must pass this before it waits.  It counts `cost` events toward the portal's rate, once, and refuses with
 * `if_too_many` (may be NULL) if the portal has `max` others of these pages under way. */
bool api_admit(struct page *page, unsigned cost, unsigned max, const char *if_too_many);

/* Without a page: the first wrong parameter as api_query_only() finds it, with its problem; or NULL. */
const char *api_wrong_parameter(json_t *query, const char *text, const char *names,
                                const char **reason, struct wf_buffer *detail);

#endif
