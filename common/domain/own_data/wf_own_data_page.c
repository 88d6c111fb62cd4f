#include "wf_own_data_page.h"

#include "page_site.h"

#include "endorse/v1/internal.pb-c.h"

json_t *wf_own_data_read_rating(void *context, const char *to, uint32_t request)
{
    struct page *page = context;
    struct page_call call = {.message = WF_MESSAGE_RATINGS_READ,
                             .to = page_format(page, "%s", to),
                             .data = json_pack("{s:i}", "request", (int)request),
                             .number = request,
                             .is_optional = true};
    const struct page_answer *answer = page_side_act(page, &call);
    const Endorse__V1__RatingsText *text = NULL;
    if (answer->is_ok) {
        call.message = WF_MESSAGE_RATINGS_WANTED;
        call.data = json_pack("{s:i}", "request", (int)request);
        answer = page_query(page, &call);
        text = page_unpack(answer, &endorse__v1__ratings_text__descriptor);
    }
    if (!answer->has_come)
        return NULL;
    return page_keep(page,
                     text ? json_loads(text->ratings_json, 0, NULL) : json_string(answer->reason));
}

struct wf_own_data_file wf_own_data_file(struct page *page, const json_t *data,
                                         const char *person_name)
{
    if (strcmp(page_field(page, "format"), "json") == 0) {
        char *json = json_dumps(data, JSON_INDENT(2));
        const char *text = page_format(page, "%s\n", json);
        free(json);
        return (struct wf_own_data_file){"what-we-hold.json", "application/json", text};
    }
    /* A reader must not be sent to a coordinator, who may not learn that they read. */
    json_auto_t *model = json_pack("{s:s s:s s:b s:o}", "name", person_name, "holder",
                                   wf_text_in(data, "associationName"), "is_readers",
                                   json_object_get(data, "examWork") != NULL, "sections",
                                   wf_own_data_sections(data));
    return (struct wf_own_data_file){"what-we-hold.html", "text/html; charset=utf-8",
                                     page_render(page, "held.html", model)};
}

void wf_own_data_send(struct page *page, const json_t *data, const char *person_name)
{
    struct wf_own_data_file file = wf_own_data_file(page, data, person_name);
    if (page_send(page, 200, file.type, wf_bytes_of(file.text)))
        http_field(&page_base(page)->run.response, "Content-Disposition",
                   page_format(page, "attachment; filename=\"%s\"", file.name));
}
