/* Reads a request, which may come from the language switch.  On a page with a form, the switch is a button of that form
 * (layout.html), and asks for the same page again with what was typed.  Its name begins with MARK.  A form that is sent
 * by GET replaces the page's query, so there the name goes on with "?" and that query. */
#include "gateway.h"

#include <glib.h>
#include <string.h>

#define MARK "keep-typed"

void gateway_drop_query(json_t *fields, const char *query)
{
    json_auto_t *asked = json_object();
    (void)page_fields_read(asked, wf_bytes_of(query), false);
    for (void *at = json_object_iter(asked); at; at = json_object_iter_next(asked, at)) {
        json_t *values = json_object_get(fields, json_object_iter_key(at));
        for (size_t left = json_array_size(json_object_iter_value(at)); left; left--)
            (void)json_array_remove(values, json_array_size(values) - 1);
        if (!json_array_size(values))
            (void)json_object_del(fields, json_object_iter_key(at));
    }
}

/* Takes the switch out of the fields.  Returns a copy of what follows MARK in its name, or NULL. */
static char *take_switch(json_t *fields)
{
    for (void *at = json_object_iter(fields); at; at = json_object_iter_next(fields, at)) {
        if (!g_str_has_prefix(json_object_iter_key(at), MARK))
            continue;
        char *rest = g_strdup(json_object_iter_key(at) + strlen(MARK));
        (void)json_object_del(fields, json_object_iter_key(at));
        return rest;
    }
    return NULL;
}

bool gateway_read_request(struct page *page, const struct wf_http_request *request, bool trims)
{
    struct page_base *web = &page->web;
    struct wf_http_request meant = *request;
    bool is_read = page_read(page, request, trims) || !request->body.length;
    g_autofree char *rest = gateway_is_for_programs(web->path) ? NULL : take_switch(web->fields);
    if (rest)
        web->typed = json_deep_copy(web->fields);
    if (rest && web->is_post) {
        gateway_drop_query(web->typed, web->query);
        web->is_post = false;
        page->had_problems = strcmp(rest, "-problems") == 0;
    } else if (rest) {
        g_free(web->query);
        meant.query = web->query = g_strdup(rest + (rest[0] == '?'));
        (void)json_object_clear(web->fields);
        (void)page_fields_read(web->fields, wf_bytes_of(web->query), trims);
    }
    page->first_frame = gateway_visitor_frame(page->gateway, &meant);
    return is_read;
}

bool gateway_judges_form(const struct page *page)
{
    return page->web.is_post || page->had_problems;
}
