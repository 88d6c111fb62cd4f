/* /registry/<association>, /v1/registry/<association>.
 *
 * A near match, such as "Ana Ruiz" for "Dr. Ana Sofía Ruiz", appears under "Did you mean", and never counts as
 * found. A certificate or badge is not signed, so /check shows its entry, with the dates that a certificate prints
 * today, and asks the visitor to compare the name. */

#include "api.h"
#include "registry_pages.h"
#include "wf_category_names.h"
#include "wf_format_text.h"
#include "wf_slice.h"

#include <stdlib.h>
#include <string.h>

#include "gateway_texts.def"
#include "registry_texts.def"

/* One search of a registry. */
struct look {
    const struct wf_association *association;
    struct registry_list *list;
    struct registry_query query;
    struct registry_result *result;
    const char *status; /* as it was asked for */
    size_t page;
};

/* A missing or invalid limit is the usual one. */
static size_t limit_of(const char *text)
{
    size_t limit =
        strlen(text) <= 7 && !text[strspn(text, "0123456789")] ? strtoul(text, NULL, 10) : 0;
    return limit ? MIN(limit, REGISTRY_LIMIT_MAX) : REGISTRY_PAGE_ROWS;
}

/* Reads the parameter "status", and returns false if it is not allowed.  The default is "active", since callers take
 * a name on the plain list to be endorsed.  "inactive" and "all" (which is "" in the query) are allowed only if the
 * policy allows an inactive registry.  While that registry is turned off, it is empty. */
static bool read_status(struct page *page, struct look *look)
{
    look->status = page_field(page, "status");
    bool is_all = strcmp(look->status, "all") == 0;
    look->query.status = is_all ? "" : *look->status ? look->status : "active";
    return strcmp(look->query.status, "active") == 0 ||
           (look->association->shows_inactive && (is_all || strcmp(look->status, "inactive") == 0));
}

/* Returns false for an unknown association (*field is NULL) or an invalid parameter (*field names it). */
static bool read_search(struct page *page, struct look *look, const char **field)
{
    struct gateway *gateway = page->gateway;
    const char *id = page->web.params.values[0];
    *field = NULL;
    *look = (struct look){.association = registry_association(gateway->policies, id)};
    if (!look->association)
        return false;
    look->list = registry_feed_list(&gateway->registry, gateway->policies, id);
    const char *category = page_field(page, "category");
    look->query.name = page_field(page, "name");
    look->query.category = wf_category_find(category);
    *field = "category";
    if (*category && !look->query.category)
        return false;
    const char *line = page_field(page, "line");
    look->query.line = wf_age_line_find(line);
    *field = "line";
    if (*line && !look->query.line)
        return false;
    *field = "status";
    if (!read_status(page, look))
        return false;
    *field = "name";
    return strlen(look->query.name) <= REGISTRY_SEARCH_MAX;
}

static void run_search(struct page *page, struct look *look)
{
    look->result = calloc(1, sizeof *look->result);
    WF_ASSERT(look->result);
    look->page = CLAMP(wf_slice_page(page_field(page, "page")), 1, 100000);
    look->query.offset = (look->page - 1) * look->query.limit;
    registry_list_query(look->list, &look->query, look->result);
}

/* A saved link can lead past the end of a registry that has become shorter. */
static void fall_back_to_last_page(struct look *look)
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

/* An empty result would deny whoever has the damaged record. */
static bool is_unread(const struct look *look)
{
    return look->result->is_incomplete && look->result->total == 0;
}

void serve_registry(struct page *page)
{
    struct gateway *gateway = page->gateway;
    const char *field;
    struct look look;
    gateway_page_for(page, registry_association(gateway->policies, page->web.params.values[0]));
    if (!read_search(page, &look, &field)) {
        gateway_show_message(page, field ? 400 : 404, field ? TEXT_BAD_SEARCH : TEXT_NO_REGISTRY,
                             field ? TEXT_BAD_SEARCH_HELP : TEXT_SEE_HOME_PAGE, NULL);
    } else if (registry_is_ready(page)) {
        look.query.name = registry_line(page, "name");
        look.query.limit = REGISTRY_PAGE_ROWS;
        look.query.order = REGISTRY_BY_LAST_NAME;
        run_search(page, &look);
        fall_back_to_last_page(&look);
        struct registry_page list = page_of(gateway, &look, page->web.locale);
        list.is_embedded = page->frame.is_embedded;
        /* Search engines would keep the names after the list is turned off. */
        page->frame.is_unlisted |= strcmp(look.query.status, "active") != 0;
        page_show_status(page, is_unread(&look) ? 503 : 200, "registry.html", TEXT_REGISTRY,
                         registry_page_model(&list));
    }
    free(look.result);
}

void serve_embedded(struct page *page)
{
    page->frame.is_embedded = page->frame.is_unlisted = true;
    serve_registry(page);
}

void serve_registry_json(struct page *page)
{
    struct look look;
    const char *field;
    if (!read_search(page, &look, &field)) {
        (void)api_refuse(page, field ? 400 : 404, field ? TEXT_BAD_QUERY : TEXT_REGISTRY_UNKNOWN,
                         field, NULL);
    } else if (!page->gateway->registry.ready) {
        (void)api_busy(page, 503, WF_SECOND, TEXT_REGISTRY_UNREAD);
    } else {
        look.query.limit = limit_of(page_field(page, "limit"));
        run_search(page, &look);
        struct registry_page list = page_of(page->gateway, &look, NULL);
        const json_t *found = page_keep(page, registry_json(&list));
        if (is_unread(&look))
            gateway_show_unread(page);
        else
            registry_send_public(page, "application/json",
                                 page_own(page, json_dumps(found, JSON_COMPACT)), "no-cache");
    }
    free(look.result);
}
