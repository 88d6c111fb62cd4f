/* What the routes of the portals' HTTP API share.  api_serve() authenticates the portal, parses a JSON body, and
 * runs the route as a page function (page.h).  The other functions send JSON, and check the query, the body, and the
 * portal's rate.  A check that fails answers the request and returns false, as api_refuse() always does, so a route
 * can chain its checks with && and ||. */
#include "api.h"

#include "wf_json.h"
#include "wf_text.h"

#include "developer_texts.def"
#include "gateway_texts.def"
#include "request_texts.def"

enum { LIMIT_DEFAULT = 100, LIMIT_MAX = 500 };

void api_serve(struct gateway *gateway, const struct wf_http_request *request,
               const struct http_params *params, page_f *serve, bool takes_file)
{
    struct portal_slot *slot = gateway_portal(gateway, request);
    struct wf_http_request head = *request;
    if (!slot)
        return;
    struct page *page = page_create(&gateway->site, serve);
    page->gateway = gateway;
    page->web.params = *params;
    page->portal_slot = slot;
    page->arrived = gateway->monotonic;
    const char *type = wf_http_header(request, "Content-Type");
    page->body = request->body.length && !takes_file
                     ? wf_json_load(request->body, &(struct wf_error){0})
                     : json_object();
    /* The page kit gets the body only if it is a multipart upload.  Otherwise it reads just the query. */
    if (!takes_file || !type || g_ascii_strncasecmp(type, "multipart/", strlen("multipart/")) != 0)
        head.body.length = 0;
    (void)page_read(page, &head, false);
    page_run(page);
}

void api_release(struct page *page)
{
    json_decref(page->body);
    if (page->has_credit)
        portal_done(page->portal_slot);
}

void api_act_as_portal(struct page *page)
{
    page->actor = page_format(page, "portal/%s", page->portal_slot->id);
}

/* ---- answers ---- */

void api_send(struct page *page, unsigned status, json_t *object)
{
    struct wf_buffer body = {0};
    wf_json_dump(page_keep(page, object), &body);
    (void)page_send(page, status, "application/json", wf_buffer_bytes(&body));
    wf_buffer_fini(&body);
}

bool api_refuse(struct page *page, unsigned status, const char *detail, const char *field,
                const char *reason)
{
    struct wf_buffer body = {0};
    struct wf_http_response problem = {0};
    http_problem(&problem, &body, status, detail, field, reason);
    (void)page_send(page, status, problem.type, problem.body);
    wf_buffer_fini(&body);
    return false;
}

bool api_busy(struct page *page, unsigned status, wf_time retry_after, const char *detail)
{
    const char *usual = status == 429 ? TEXT_TOO_MANY : TEXT_BUSY;
    if (page_may_answer(page))
        http_field(&page->web.run.response, "Retry-After",
                   page_format(page, "%lld", (long long)retry_after / WF_SECOND + 1));
    return api_refuse(page, status, detail ? detail : usual, NULL, "busy");
}

void api_put_next(json_t *page, const char *cursor)
{
    wf_put(page, "next", cursor && *cursor ? json_string(cursor) : json_null());
}

/* ---- checks ---- */

const char *api_parameter(struct page *page, const char *name)
{
    return json_object_get(page->web.fields, name) ? page_field(page, name) : NULL;
}

static bool has_two_values(const json_t *values)
{
    bool has = false;
    for (size_t i = 1; i < json_array_size(values); i++)
        has |= !json_equal(json_array_get(values, 0), json_array_get(values, i));
    return has;
}

/* Pages repair a malformed query silently, but a portal's program gets an error that names the
 * fault. */
const char *api_wrong_parameter(json_t *query, const char *text, const char *names,
                                const char **reason, struct wf_buffer *detail)
{
    g_autofree char *decoded = g_uri_unescape_string(text, NULL);
    g_auto(GStrv) known = g_strsplit(names, " ", 0);
    if (!decoded || !g_utf8_validate(decoded, -1, NULL) ||
        !wf_text_is_readable(decoded, strlen(decoded), true)) {
        *reason = "invalid";
        wf_buffer_text(detail, TEXT_QUERY_MALFORMED);
        return "query";
    }
    for (void *at = json_object_iter(query); at; at = json_object_iter_next(query, at)) {
        const char *name = json_object_iter_key(at);
        if (strcmp(name, "_") == 0) /* HTTP libraries add it to get past caches */
            continue;
        if (!g_strv_contains((const char *const *)known, name)) {
            struct wf_buffer list = {0};
            wf_format_list(&list, (const char *const *)known, g_strv_length(known));
            wf_format_text(detail, TEXT_QUERY_UNKNOWN, {"names", wf_buffer_string(&list)});
            wf_buffer_fini(&list);
            *reason = "unknown-parameter";
            return name;
        }
        if (has_two_values(json_object_iter_value(at))) {
            wf_buffer_text(detail, TEXT_QUERY_REPEATED);
            *reason = "repeated-parameter";
            return name;
        }
    }
    return NULL;
}

bool api_query_only(struct page *page, const char *names)
{
    struct wf_buffer detail = {0};
    const char *reason = NULL;
    const char *wrong =
        api_wrong_parameter(page->web.fields, page->web.query, names, &reason, &detail);
    return !wrong || api_refuse(page, 400, page_own_buffer(page, &detail), wrong, reason);
}

bool api_number(struct page *page, const char *name, int64_t min, int64_t max, const char *rule,
                int64_t *number)
{
    const char *text = api_parameter(page, name);
    return !text ||
           (g_ascii_isdigit(text[0]) &&
            g_ascii_string_to_signed(text, 10, min, max, number, NULL)) ||
           api_refuse(page, 400, rule, name, "invalid");
}

bool api_limit(struct page *page, int64_t *limit)
{
    *limit = LIMIT_DEFAULT;
    return api_number(page, "limit", 1, LIMIT_MAX, TEXT_BAD_LIMIT, limit);
}

bool api_is_flag(const json_t *value)
{
    return json_is_boolean(value);
}

static bool refuse_unknown(struct page *page, const char *name, const struct api_field *fields)
{
    const char *names[8];
    size_t count = 0;
    struct wf_buffer list = {0};
    for (; count < G_N_ELEMENTS(names) && fields[count].name; count++)
        names[count] = fields[count].name;
    wf_format_list(&list, names, count);
    return api_refuse(
        page, 400,
        page_format_text(page, TEXT_FIELD_UNKNOWN, {"fields", page_own_buffer(page, &list)}),
        wf_id_is_valid(name) ? name : "body", "unknown-field");
}

bool api_body_only(struct page *page, const struct api_field *fields)
{
    if (!api_query_only(page, ""))
        return false;
    if (!page->body)
        return api_refuse(page, 400, TEXT_BODY_NO_OBJECT, "body", "invalid");
    for (void *at = json_object_iter(page->body); at; at = json_object_iter_next(page->body, at)) {
        const char *name = json_object_iter_key(at);
        const struct api_field *field = fields;
        while (field->name && strcmp(field->name, name) != 0)
            field++;
        if (!field->name)
            return refuse_unknown(page, name, fields);
        if (!field->is_valid(json_object_iter_value(at)))
            return api_refuse(page, 400, field->rule, name, "invalid");
    }
    return true;
}

bool api_in_sandbox(struct page *page)
{
    return page->gateway->is_sandbox ||
           api_refuse(page, 403, TEXT_SANDBOX_ONLY, NULL, "not-a-sandbox");
}

bool api_admit(struct page *page, unsigned cost, unsigned max, const char *if_too_many)
{
    unsigned others = 0;
    if (page->has_credit)
        return true;
    for (const GList *link = page->gateway->site.pages.head; link && max < PORTAL_CREDIT;
         link = link->next) {
        const struct page *other = link->data;
        others += other->has_credit && other->portal_slot == page->portal_slot &&
                  other->web.serve == page->web.serve;
    }
    if (others >= max)
        return api_busy(page, 429, 0, if_too_many);
    page->has_credit = portal_take_batch(page->portal_slot, page->gateway->monotonic, cost);
    return page->has_credit || api_busy(page, 429, 0, NULL);
}

bool api_may_pretend(struct page *page)
{
    const struct gateway *gateway = page->gateway;
    return api_in_sandbox(page) && (gateway->is_open || gateway->sandbox_mail ||
                                    wf_config_flag(gateway->config, "portals_move_clock") ||
                                    api_refuse(page, 403, TEXT_CLOCK_LOCKED, NULL, "clock-locked"));
}
