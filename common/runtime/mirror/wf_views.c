#include "wf_views.h"

#include "wf_json.h"
#include "wf_prelude.h"

#include <glib.h>
#include <string.h>

enum { JSON_MAX = WF_FRAME_MAX - 1024, IDS_MAX = JSON_MAX - 1024 };

int wf_view_reply(json_t *json, struct wf_buffer *reply, struct wf_error *error)
{
    wf_json_dump(json, reply);
    json_decref(json);
    if (reply->length <= JSON_MAX)
        return 0;
    wf_buffer_clear(reply);
    return wf_fail(error, WF_BROKEN, "the answer does not fit a frame");
}

int wf_view_answer(const struct wf_view *views, void *context,
                   const Endorse__V1__StaffQuestion *question, struct wf_buffer *reply,
                   struct wf_error *error)
{
    json_auto_t *asked = json_loads(question->json, 0, NULL);
    const struct wf_view *view = views;
    while (view->name && strcmp(view->name, wf_text_in(asked, "view")) != 0)
        view++;
    if (!view->name)
        return wf_fail(error, WF_INVALID, "there is no such view");
    json_t *answer = view->make(context, asked, error);
    return answer ? wf_view_reply(answer, reply, error) : -1;
}

json_t *wf_view_ids(const json_t *asked, const char *const *ids, size_t count)
{
    struct wf_buffer text = {0};
    size_t next = (size_t)wf_number_in(asked, "offset");
    uint32_t mark = 0;
    for (size_t i = 0; i < count; i++)
        mark = mark * 31 + g_str_hash(ids[i]);
    for (; next < count && text.length < IDS_MAX; next++) {
        wf_buffer_text(&text, ids[next]);
        wf_buffer_text(&text, " ");
    }
    json_t *slice =
        json_pack("{s:s s:I s:o*}", "ids", wf_buffer_string(&text), "mark", (json_int_t)mark,
                  "next", next < count ? json_integer((json_int_t)next) : NULL);
    wf_buffer_fini(&text);
    return slice;
}
