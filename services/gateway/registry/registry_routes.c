/* /registry/<association>, /v1/registry/<association>.  GATEWAY 4. */

#include "gateway.h"
#include "gateway_labels.h"
#include "registry_visit.h"
#include "wf_say.h"

#include <stdlib.h>
#include <string.h>

#include "gateway_texts.def"
#include "registry_texts.def"

/* One search of a registry. */
struct look {
    const struct wf_association *association;
    struct registry_list *list;
    struct http_form query_form;
    struct registry_query query;
    struct registry_result *result;
    const char *status; /* as it was asked for */
    size_t page;
};

/* Parses a positive number, capped at `most`.  Returns 0 if it is missing or invalid. */
static size_t number_of(const char *text, size_t most)
{
    char *end = NULL;
    if (!text || !*text || strspn(text, "0123456789") != strlen(text) || strlen(text) > 7)
        return 0;
    size_t number = (size_t)strtoul(text, &end, 10);
    return number > most ? most : number;
}

static const char *text_of(const struct http_form *form, const char *name)
{
    const char *text = http_form_value(form, name);
    return text ? text : "";
}

/* Inactive names come only when asked for, since callers take a name on the plain list to be endorsed.  While the
 * inactive registry is off, it is empty. */
static bool status_of(struct look *look)
{
    look->status = text_of(&look->query_form, "status");
    bool is_all = strcmp(look->status, "all") == 0;
    look->query.status = is_all ? "" : *look->status ? look->status : "active";
    return strcmp(look->query.status, "active") == 0 ||
           (look->association->shows_inactive && (is_all || strcmp(look->status, "inactive") == 0));
}

/* Returns false for an unknown association (*field is NULL) or an invalid parameter (*field names it). */
static bool look_begin(struct gateway *gateway, const struct wf_http_request *request,
                       const char *id, struct look *look, const char **field)
{
    struct wf_error error = {0};
    struct wf_bytes bytes = wf_bytes_of(request->query);
    *field = NULL;
    *look = (struct look){.association = registry_association(gateway->policies, id)};
    if (!look->association)
        return false;
    look->list = registry_feed_list(&gateway->registry, gateway->policies, id);
    *field = "query";
    if (http_form_read(&look->query_form, bytes, &error) != 0)
        return false;
    const char *category = text_of(&look->query_form, "category");
    look->query.name = text_of(&look->query_form, "name");
    look->query.category = gateway_category_find(category);
    *field = "category";
    if (*category && !look->query.category)
        return false;
    const char *line = text_of(&look->query_form, "line");
    look->query.line = gateway_line_find(line);
    *field = "line";
    if (*line && !look->query.line)
        return false;
    *field = "status";
    if (!status_of(look))
        return false;
    *field = "name";
    return strlen(look->query.name) <= REGISTRY_SEARCH_MAX;
}

static void look_do(struct look *look)
{
    look->result = calloc(1, sizeof *look->result);
    WF_ASSERT(look->result);
    look->page = number_of(http_form_value(&look->query_form, "page"), 100000);
    if (!look->page)
        look->page = 1;
    look->query.offset = (look->page - 1) * look->query.limit;
    registry_list_query(look->list, &look->query, look->result);
}

static struct registry_page page_of(struct gateway *gateway, const struct look *look,
                                    const char *locale)
{
    struct registry_page page = gateway_registry_page(gateway, look->association, locale);
    page.status = look->status;
    page.query = &look->query;
    page.result = look->result;
    page.page = look->page;
    return page;
}

static void look_end(struct look *look)
{
    http_form_fini(&look->query_form);
    free(look->result);
}

static void serve_list(struct gateway *gateway, const struct wf_http_request *request,
                       const char *id, bool is_embedded)
{
    struct visit visit = visit_begin(gateway, request, "registry.html", TEXT_REGISTRY);
    struct look look;
    const char *field;
    visit.frame.is_embedded = visit.frame.is_unlisted = is_embedded;
    gateway_frame_for(gateway, &visit.frame, registry_association(gateway->policies, id));
    if (!look_begin(gateway, request, id, &look, &field)) {
        visit_message(&visit, field ? 400 : 404, field ? TEXT_BAD_SEARCH : TEXT_NO_REGISTRY,
                      field ? TEXT_BAD_SEARCH_HELP : TEXT_SEE_HOME_PAGE);
    } else if (visit_is_ready(&visit)) {
        look.query.limit = REGISTRY_PAGE_ROWS;
        look.query.order = REGISTRY_BY_LAST_NAME;
        look_do(&look);
        struct registry_page page = page_of(gateway, &look, visit.frame.locale);
        page.is_embedded = is_embedded;
        /* Search engines would keep the names after the list is turned off. */
        visit.frame.is_unlisted |= strcmp(look.query.status, "active") != 0;
        (void)json_object_update_new(visit.model, registry_page_model(&page));
        visit_show(&visit, 200, NULL);
    }
    look_end(&look);
}

void serve_registry(void *context, const struct wf_http_request *request,
                    const struct http_params *params)
{
    serve_list(context, request, params->values[0], false);
}

void serve_embedded(void *context, const struct wf_http_request *request,
                    const struct http_params *params)
{
    serve_list(context, request, params->values[0], true);
}

static void send_with_tag(struct gateway *gateway, const struct wf_http_request *request,
                          json_t *object)
{
    char etag[HTTP_ETAG_SIZE];
    char *text = json_dumps(object, JSON_COMPACT);
    WF_ASSERT(text);
    struct wf_bytes body = wf_bytes_of(text);
    struct wf_http_response response = {.status = 200, .type = "application/json", .body = body};
    http_etag(body, etag);
    if (http_etag_matches(wf_http_header(request, "If-None-Match"), etag))
        response = (struct wf_http_response){.status = 304};
    http_field(&response, "ETag", etag);
    http_field(&response, "Cache-Control", "no-cache");
    http_field(&response, "Access-Control-Allow-Origin", "*"); /* public, and without credentials */
    wf_http_answer(gateway->site.http, request->ticket, &response);
    free(text);
    json_decref(object);
}

void serve_registry_json(void *context, const struct wf_http_request *request,
                         const struct http_params *params)
{
    struct gateway *gateway = context;
    struct look look;
    const char *field;
    if (!look_begin(gateway, request, params->values[0], &look, &field)) {
        gateway_send_problem(gateway, request->ticket, field ? 400 : 404,
                             field ? TEXT_BAD_QUERY : TEXT_REGISTRY_UNKNOWN, field, NULL);
    } else if (!gateway->registry.ready) {
        gateway_send_busy(gateway, request->ticket, 503, WF_SECOND, TEXT_REGISTRY_UNREAD);
    } else {
        look.query.limit =
            number_of(http_form_value(&look.query_form, "limit"), REGISTRY_LIMIT_MAX);
        if (!look.query.limit)
            look.query.limit = REGISTRY_PAGE_ROWS;
        look_do(&look);
        struct registry_page page = page_of(gateway, &look, NULL);
        send_with_tag(gateway, request, registry_json(&page));
    }
    look_end(&look);
}
