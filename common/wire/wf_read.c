#include "wf_read.h"

#include "wf_json.h"
#include "wf_prelude.h"

enum { JSON_MAX = WF_FRAME_MAX - 1024 }; /* leaves room for the Reply around it */

int wf_read_reply(json_t *json, const Endorse__V1__PortalReadAnswer *rest, struct wf_buffer *reply,
                  struct wf_error *error)
{
    Endorse__V1__PortalReadAnswer answer = ENDORSE__V1__PORTAL_READ_ANSWER__INIT;
    struct wf_buffer text = {0};
    if (!json)
        return wf_fail(error, WF_NOT_FOUND, "the portal has nothing with this ID");
    if (rest)
        answer = *rest;
    wf_json_dump(json, &text);
    json_decref(json);
    answer.json = wf_buffer_string(&text);
    bool fits = text.length <= JSON_MAX;
    if (fits)
        wf_pack(&answer.base, reply);
    wf_buffer_fini(&text);
    return fits ? 0 : wf_fail(error, WF_BROKEN, "the answer does not fit a frame");
}
