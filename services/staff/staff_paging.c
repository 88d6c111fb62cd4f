/* Lists: asking for their slices, and paging by ?page=. */
#include "staff_page.h"

#include "wf_slice.h"

/* Answers are kept from run to run, so the page gets a list of its own. */
json_t *staff_ask_list(struct page *page, enum wf_message message, const char *to,
                       json_t *arguments)
{
    struct page_call call = {.message = message, .to = to, .data = arguments, .is_list = true};
    json_t *list = page_keep(page, json_copy(page_query(page, &call)->json));
    wf_put(list, "rows", json_copy(json_object_get(list, "rows")));
    return list;
}

json_t *staff_ask_rows(struct page *page, enum wf_message message, const char *to,
                       json_t *arguments)
{
    return json_object_get(staff_ask_list(page, message, to, arguments), "rows");
}

size_t staff_page_rows(struct page *page)
{
    /* The word "all" is no page's number. */
    return wf_slice_page(page_field(page, "page")) ? STAFF_PAGE_ROWS : INT32_MAX;
}

json_t *staff_this_page(struct page *page)
{
    return json_pack("{s:i s:i}", "page", (int)(staff_offset(page) / STAFF_PAGE_ROWS + 1), "limit",
                     (int)staff_page_rows(page));
}

size_t staff_offset(struct page *page)
{
    return (MAX(wf_slice_page(page_field(page, "page")), 1) - 1) * STAFF_PAGE_ROWS;
}

static const char *url_of(struct page *page, const char *number)
{
    g_auto(GStrv) pairs = g_strsplit(page->web.query, "&", -1);
    struct wf_buffer url = {0};
    wf_buffer_format(&url, "%s?", page->web.path);
    for (char **pair = pairs; *pair; pair++) {
        if (!g_str_has_prefix(*pair, "page="))
            wf_buffer_format(&url, "%s&", *pair);
    }
    wf_buffer_format(&url, "page=%s", number);
    return page_own_buffer(page, &url);
}

const char *staff_page_url(struct page *page, size_t offset)
{
    return url_of(page, page_format(page, "%zu", offset / STAFF_PAGE_ROWS + 1));
}

const char *staff_all_url(struct page *page)
{
    return url_of(page, "all");
}

const char *staff_pages(struct page *page, size_t total)
{
    size_t offset = MIN(staff_offset(page), total),
           end = MIN(offset + staff_page_rows(page), total);
    json_t *model = page_keep(page, json_object());
    if (!offset && end == total)
        return "";
    wf_put_text(model, "first", wf_number(offset + 1));
    wf_put_text(model, "all", staff_all_url(page));
    wf_put_text(model, "last", wf_number(end));
    wf_put_optional(model, "total", offset < end ? wf_number(total) : NULL);
    wf_put_optional(model, "previous", offset ? staff_page_url(page, offset - 1) : NULL);
    wf_put_optional(model, "next", end < total ? staff_page_url(page, end) : NULL);
    return page_render(page, "pages.html", model);
}

bool staff_open_only(struct page *page, const json_t *rows, const char *folder, const char *id)
{
    if (json_array_size(rows) == 1)
        page_done(page, staff_url(page, "/%s/%s", folder, wf_text_in(json_array_get(rows, 0), id)),
                  NULL);
    return json_array_size(rows) == 1;
}
