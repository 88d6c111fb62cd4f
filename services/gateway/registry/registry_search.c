/* /registry: one search over all associations. */

#include "registry_pages.h"
#include "wf_slice.h"

#include <glib.h>
#include <string.h>

#include "registry_texts.def"

static json_t *rows_of(struct gateway *gateway, const char *locale,
                       const struct registry_query *query,
                       const struct registry_entry *const *entries, size_t count)
{
    const struct wf_policy_book *policies = gateway->policies;
    struct registry_page pages[WF_ASSOCIATIONS_MAX] = {0};
    json_t *rows = json_array();
    for (size_t i = 0; i < count; i++) {
        const struct wf_association *association =
            wf_policy_association(policies, entries[i]->row.association);
        struct registry_page *page = &pages[association - policies->associations];
        if (!page->id)
            *page = gateway_registry_page(gateway, association, locale);
        json_t *row = registry_row_model(page, query, entries[i]);
        wf_put_text(row, "association_name", page->name);
        wf_append(rows, row);
    }
    return rows;
}

static void search(struct gateway *gateway, const char *locale, const char *name, size_t page,
                   json_t *model)
{
    g_autofree struct registry_result *result = g_new0(struct registry_result, 1);
    g_autofree char *escaped = g_uri_escape_string(name, NULL, FALSE);
    struct registry_query query = {
        .name = name, .status = "", .limit = page * REGISTRY_SEARCH_ROWS};
    gateway_gather(gateway, &query, result);
    size_t first = MIN(query.limit - REGISTRY_SEARCH_ROWS, result->count);
    bool has_more = result->total > result->count;
    wf_put(model, "entries",
           rows_of(gateway, locale, &query, result->rows + first, result->count - first));
    wf_put(model, "near", rows_of(gateway, locale, &query, result->near, result->near_count));
    wf_put_text(model, "tally",
                wf_counted(result->total, wf_in(locale, TEXT_LISTED_PERSON),
                           wf_in(locale, TEXT_LISTED_PEOPLE)));
    wf_put_flag(model, "is_incomplete", result->is_incomplete);
    wf_put_flag(model, "has_entries", result->total > 0);
    wf_put_flag(model, "has_near", page == 1 && result->near_count > 0);
    wf_put_flag(model, "paged", has_more || page > 1);
    wf_put_flag(model, "is_cut", has_more && query.limit == REGISTRY_LIMIT_MAX);
    wf_put_text(model, "escaped", escaped);
    wf_put_number(model, "previous", (int64_t)page - 1);
    wf_put_number(model, "next",
                  has_more && query.limit < REGISTRY_LIMIT_MAX ? (int64_t)page + 1 : 0);
}

void serve_search(struct page *page)
{
    const char *name = registry_line(page, "name");
    size_t number = wf_slice_page(page_field(page, "page"));
    if (strlen(name) > REGISTRY_SEARCH_MAX || !number ||
        number > REGISTRY_LIMIT_MAX / REGISTRY_SEARCH_ROWS) {
        gateway_show_message(page, 400, TEXT_BAD_SEARCH, TEXT_BAD_SEARCH_HELP, NULL);
    } else if (registry_is_ready(page)) {
        json_t *model = json_pack("{s:s}", "query_name", name);
        if (*name)
            search(page->gateway, page->web.locale, name, number, model);
        page_show(page, "search.html", TEXT_SEARCH_ALL, model);
    }
}
