#include "wf_outcome.h"

#include "wf_cloudevent.h"
#include "wf_json.h"

/* Text that an earlier release stored unchecked may not be UTF-8. */
static void add_text(json_t *object, const char *name, const char *text)
{
    json_t *value = json_string(text);
    (void)json_object_set_new(object, name, value ? value : json_string("(unreadable)"));
}

json_t *wf_outcome_json(const Endorse__V1__Outcome *outcome, uint64_t sequence)
{
    char time[WF_TIME_TEXT];
    json_t *object = json_object();
    json_t *data = json_loads(*outcome->data_json ? outcome->data_json : "{}", 0, NULL);
    wf_time_format(outcome->time_ms, time);
    add_text(object, "specversion", "1.0");
    add_text(object, "id", outcome->id);
    add_text(object, "source", WF_OUTCOME_SOURCE);
    add_text(object, "type", outcome->type);
    add_text(object, "subject", outcome->subject);
    add_text(object, "time", time);
    (void)json_object_set_new(object, "sequence", json_integer((json_int_t)sequence));
    (void)json_object_set_new(object, "number", json_integer((json_int_t)outcome->number));
    if (outcome->cause[0])
        add_text(object, "cause", outcome->cause);
    add_text(object, "datacontenttype", "application/json");
    (void)json_object_set_new(object, "data", data ? data : json_object());
    return object;
}

void wf_outcome_write(const Endorse__V1__Outcome *outcome, uint64_t sequence,
                      struct wf_buffer *json)
{
    json_t *object = wf_outcome_json(outcome, sequence);
    wf_json_dump(object, json);
    json_decref(object);
}
