#include "wf_outcome.h"

#include "wf_cloudevent.h"
#include "wf_json.h"

json_t *wf_outcome_json(const Endorse__V1__Outcome *outcome, uint64_t sequence)
{
    char time[WF_TIME_TEXT];
    json_t *object = json_object();
    json_t *data = json_loads(*outcome->data_json ? outcome->data_json : "{}", 0, NULL);
    wf_time_format(outcome->time_ms, time);
    wf_put_text(object, "specversion", "1.0");
    wf_put_text(object, "id", outcome->id);
    wf_put_text(object, "source", WF_OUTCOME_SOURCE);
    wf_put_text(object, "type", outcome->type);
    wf_put_text(object, "subject", outcome->subject);
    wf_put_text(object, "time", time);
    wf_put_number(object, "sequence", (json_int_t)sequence);
    wf_put_number(object, "number", (json_int_t)outcome->number);
    if (outcome->cause[0])
        wf_put_text(object, "cause", outcome->cause);
    wf_put_text(object, "datacontenttype", "application/json");
    wf_put(object, "data", data ? data : json_object());
    return object;
}

void wf_outcome_write(const Endorse__V1__Outcome *outcome, uint64_t sequence,
                      struct wf_buffer *json)
{
    json_t *object = wf_outcome_json(outcome, sequence);
    wf_json_dump(object, json);
    json_decref(object);
}
