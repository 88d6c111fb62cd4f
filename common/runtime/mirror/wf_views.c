/* A view is one named kind of answer to a page's question: the question's JSON names it in "view", and the answer is
 * JSON that must fit one frame.  This file finds the view that is asked for, calls the service's handler for it, and
 * builds parts that several views share. */
#include "wf_views.h"

#include "wf_json.h"
#include "wf_prelude.h"
#include "wf_slice.h"

#include <glib.h>
#include <string.h>

enum { JSON_MAX = WF_FRAME_MAX - 1024, IDS_MAX = JSON_MAX - 1024 };

static const struct wf_view_row rows[WF_VIEW_COUNT] = {
#define WF_VIEW(symbol, message, name, stand_in, is_in_own_copy)                                   \
    [WF_VIEW_##symbol] = {WF_MESSAGE_##message, name, WF_STAND_IN_##stand_in, is_in_own_copy},
#include "endorse/v1/views.def"
#undef WF_VIEW
};

const struct wf_view_row *wf_view_row(enum wf_view view)
{
    return &rows[view];
}

enum wf_view wf_view_asked(enum wf_message message, const json_t *arguments)
{
    const char *name = wf_text_in(arguments, "view");
    if (!name[0])
        return WF_VIEW_NONE;
    for (enum wf_view view = WF_VIEW_UNKNOWN + 1; view < WF_VIEW_COUNT; view++) {
        if (rows[view].message == message && strcmp(rows[view].name, name) == 0)
            return view;
    }
    return WF_VIEW_UNKNOWN;
}

int wf_view_refuse(struct wf_error *error)
{
    return wf_fail(error, WF_INVALID, "there is no such view");
}

int wf_view_reply(json_t *json, struct wf_buffer *reply, struct wf_error *error)
{
    wf_json_dump(json, reply);
    json_decref(json);
    if (reply->length <= JSON_MAX)
        return 0;
    wf_buffer_clear(reply);
    return wf_fail(error, WF_BROKEN, "the answer does not fit a frame");
}

int wf_view_answer(const struct wf_view_handler *views, void *context,
                   const Endorse__V1__StaffQuestion *question, struct wf_buffer *reply,
                   struct wf_error *error)
{
    json_auto_t *asked = json_loads(question->json, 0, NULL);
    enum wf_view view = wf_view_asked(rows[views->view].message, asked);
    const struct wf_view_handler *handler = views;
    while (handler->view && handler->view != view)
        handler++;
    if (!handler->view)
        return wf_view_refuse(error);
    json_t *answer = handler->make(context, asked, error);
    return answer ? wf_view_reply(answer, reply, error) : -1;
}

json_t *wf_view_ids(const json_t *asked, const char *const *ids, size_t count)
{
    size_t longest = 0;
    uint32_t mark = 0;
    for (size_t i = 0; i < count; i++) {
        mark = wf_slice_mark(mark, ids[i]);
        longest = MAX(longest, strlen(ids[i]));
    }
    struct wf_slice slice = wf_slice_of(asked, count, IDS_MAX / (longest + strlen("\"\",")), mark);
    for (size_t i = slice.from; i < slice.to; i++)
        wf_append(slice.rows, json_string(ids[i]));
    return slice.answer;
}

void wf_view_removed(json_t *answer, const struct wf_removed *list, const json_t *row,
                     bool is_hours)
{
    for (int32_t i = 0; i < list->count; i++) {
        const struct wf_removed_entry *one = &list->entries[i];
        json_int_t amount = wf_flag_in(row, "isSupervision") ? one->supervision : one->amount;
        /* An import's Undo compares this with a payment that was reported again under its ID. */
        if (strcmp(one->id, wf_text_in(row, "entry")) == 0 &&
            !json_object_get(answer, "firstAmount"))
            wf_put_number(answer, "firstAmount", amount);
        if (one->on > wf_number_in(row, "until") || one->until < wf_number_in(row, "on") ||
            (is_hours ? amount == 0 : amount != wf_number_in(row, "amount")))
            continue;
        if (!json_object_get(answer, "removed"))
            wf_put(answer, "removed", json_array());
        wf_append(json_object_get(answer, "removed"),
                  json_pack("{s:s s:i s:I}", "id", one->id, "on", one->on, "amount", amount));
    }
}
