/* /registry/<association>, /v1/registry/<association>.  GATEWAY 4. */

#include "gateway.h"
#include "registry_pages.h"
#include "wf_category_names.h"
#include "wf_say.h"
#include "wf_slice.h"

#include <stdlib.h>
#include <string.h>

#include "gateway_texts.def"
#include "registry_texts.def"

/* One search of a registry. */
struct look {
    const struct wf_association *association;
    struct registry_list *list;
    const json_t *fields;
    struct registry_query query;
    struct registry_result *result;
    const char *status; /* as it was asked for */
    size_t page;
};

/* Parses a positive number, capped at `most`.  Returns 0 if it is missing or invalid. */
static size_t number_of(const char *text, size_t most)
{
    char *end = NULL;
    if (!*text || strspn(text, "0123456789") != strlen(text) || strlen(text) > 7)
        return 0;
    size_t number = (size_t)strtoul(text, &end, 10);
    return number > most ? most : number;
}

static const char *text_of(const struct look *look, const char *name)
{
    const char *text = json_string_value(json_array_get(json_object_get(look->fields, name), 0));
    return text ? text : "";
}

/* Inactive names come only when asked for, since callers take a name on the plain list to be endorsed.  While the
 * inactive registry is off, it is empty. */
static bool status_of(struct look *look)
{
    look->status = text_of(look, "status");
    bool is_all = strcmp(look->status, "all") == 0;
    look->query.status = is_all ? "" : *look->status ? look->status : "active";
    return strcmp(look->query.status, "active") == 0 ||
           (look->association->shows_inactive && (is_all || strcmp(look->status, "inactive") == 0));
}

/* Returns false for an unknown association (*field is NULL) or an invalid parameter (*field names it). */
static bool look_begin(struct gateway *gateway, const json_t *fields, const char *id,
                       struct look *look, const char **field)
{
    *field = NULL;
    *look =
        (struct look){.association = registry_association(gateway->policies, id), .fields = fields};
    if (!look->association)
        return false;
    look->list = registry_feed_list(&gateway->registry, gateway->policies, id);
    const char *category = text_of(look, "category");
    look->query.name = text_of(look, "name");
    look->query.category = wf_category_find(category);
    *field = "category";
    if (*category && !look->query.category)
        return false;
    const char *line = text_of(look, "line");
    look->query.line = wf_age_line_find(line);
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
    look->page = CLAMP(wf_slice_page(text_of(look, "page")), 1, 100000);
    look->query.offset = (look->page - 1) * look->query.limit;
    registry_list_query(look->list, &look->query, look->result);
}

/* A saved link can lead past the end of a registry that has become shorter. */
static void turn_back(struct look *look)
{
    if (look->result->count > 0 || look->result->total == 0)
        return;
    look->page = (look->result->total - 1) / look->query.limit + 1;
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

void serve_registry(struct page *page)
{
    struct gateway *gateway = page->gateway;
    const char *id = page->web.params.values[0], *field;
    struct look look;
    gateway_page_for(page, registry_association(gateway->policies, id));
    if (!look_begin(gateway, page->web.fields, id, &look, &field)) {
        gateway_show_message(page, field ? 400 : 404, field ? TEXT_BAD_SEARCH : TEXT_NO_REGISTRY,
                             field ? TEXT_BAD_SEARCH_HELP : TEXT_SEE_HOME_PAGE, NULL);
    } else if (registry_is_ready(page)) {
        look.query.name = registry_line(page, "name");
        look.query.limit = REGISTRY_PAGE_ROWS;
        look.query.order = REGISTRY_BY_LAST_NAME;
        look_do(&look);
        turn_back(&look);
        struct registry_page list = page_of(gateway, &look, page->web.locale);
        list.is_embedded = page->frame.is_embedded;
        /* Search engines would keep the names after the list is turned off. */
        page->frame.is_unlisted |= strcmp(look.query.status, "active") != 0;
        page_show(page, "registry.html", TEXT_REGISTRY, registry_page_model(&list));
    }
    free(look.result);
}

void serve_embedded(struct page *page)
{
    page->frame.is_embedded = page->frame.is_unlisted = true;
    serve_registry(page);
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
    json_auto_t *fields = json_object();
    (void)page_fields_read(fields, wf_bytes_of(request->query), false);
    if (!look_begin(gateway, fields, params->values[0], &look, &field)) {
        gateway_send_problem(gateway, request->ticket, field ? 400 : 404,
                             field ? TEXT_BAD_QUERY : TEXT_REGISTRY_UNKNOWN, field, NULL);
    } else if (!gateway->registry.ready) {
        gateway_send_busy(gateway, request->ticket, 503, WF_SECOND, TEXT_REGISTRY_UNREAD);
    } else {
        look.query.limit = number_of(text_of(&look, "limit"), REGISTRY_LIMIT_MAX);
        if (!look.query.limit)
            look.query.limit = REGISTRY_PAGE_ROWS;
        look_do(&look);
        struct registry_page page = page_of(gateway, &look, NULL);
        send_with_tag(gateway, request, registry_json(&page));
    }
    free(look.result);
}
