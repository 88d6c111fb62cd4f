#include "courier_codec.h"

#include "wf_format_text.h"
#include "wf_locale.h"
#include "wf_validate.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "courier_texts.def"

void courier_take_clean(struct wf_payload_reader *reader, char *to, size_t size, const char *from,
                        const char *member)
{
    wf_payload_text(reader, to, size, from, member);
    if (reader->bad || !from[0] || wf_text_is_clean(from, strlen(from), size - 1))
        return;
    reader->bad = true;
    (void)wf_fail(reader->error, WF_INVALID, "%s: no clean text", member);
}

const char *courier_moment(wf_time time, struct wf_buffer *text)
{
    char clock[24];
    int hour = (int)(time % WF_DAY / WF_HOUR), minute = (int)(time % WF_HOUR / WF_MINUTE);
    (void)snprintf(clock, sizeof clock, "%d:%02d", (hour + 11) % 12 + 1, minute);
    wf_format_text(text, hour < 12 ? TEXT_MORNING : TEXT_AFTERNOON,
                   {"date", wf_day("en-US", wf_time_to_utc_date(time))}, {"clock", clock});
    return wf_buffer_string(text);
}

void courier_show(json_t *object, struct wf_buffer *json)
{
    char *text = json_dumps(object, JSON_COMPACT | JSON_SORT_KEYS);
    WF_ASSERT(text);
    wf_buffer_text(json, text);
    free(text);
    json_decref(object);
}
