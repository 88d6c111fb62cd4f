#include "wf_queue_list_gather.h"

#include <string.h>

struct gathering {
    const struct wf_health *health;
    wf_queue_list_ask_f *ask;
    void *context;
    Endorse__V1__TimelineAsked question;
    struct wf_queue_list list;
    json_t *holdup; /* the courier's answer on what keeps all email from leaving */
    bool is_incomplete;
};

static void ask_each(struct gathering *gathering, enum wf_message message, enum wf_service service)
{
    g_autofree char *prefix = g_strconcat(wf_service_name(service), ".", NULL);
    unsigned count = 0;
    FOR_EACH_IN (row, gathering->health->rows)
        count += g_str_has_prefix(wf_text_in(row, "name"), prefix) ? 1 : 0;
    for (unsigned n = 0; n < count; n++) {
        json_auto_t *answer =
            wf_health_live_row(gathering->health, service, n)
                ? gathering->ask(gathering->context, message, service, n, &gathering->question.base)
                : NULL;
        gathering->is_incomplete |= !answer;
        wf_queue_list_merge(&gathering->list, answer);
        wf_put_optional(gathering->holdup, "holdup", wf_text_in(answer, "holdup"));
    }
}

static void ask_all(struct gathering *gathering)
{
    static const enum wf_service senders[] = WF_TIMELINE_SENDERS;
    const struct wf_queue_list *list = &gathering->list;
    enum wf_service owner = wf_queue_row(list->queue)->first;
    /* The courier reads a portal's outcomes from their log, so it knows even those that it was not told of yet. */
    bool is_in_outboxes = list->column == WF_COLUMN_READY && list->queue != WF_QUEUE_WEBHOOKS;
    for (size_t i = 0; is_in_outboxes && i < G_N_ELEMENTS(senders); i++)
        ask_each(gathering, WF_MESSAGE_TIMELINE_EVENTS, senders[i]);
    if (owner == WF_COURIER)
        ask_each(gathering, WF_MESSAGE_TIMELINE_DELIVERIES, owner);
    else if (list->column == WF_COLUMN_GIVEN_UP)
        ask_each(gathering, WF_MESSAGE_TIMELINE_EVENTS, owner);
}

static json_t *row_of(const json_t *row)
{
    const char *record = wf_text_in(row, "record"), *id = strchr(record, '/') + 1;
    return json_pack("{s:s s:s% s:s s:I s:s s:s s:s s:s}", "record", record, "kind", record,
                     (size_t)(id - 1 - record), "id", id, "time_ms",
                     (json_int_t)wf_number_in(row, "at"), "age",
                     wf_age_words(wf_number_in(row, "ageMs")), "what", wf_text_in(row, "what"),
                     "portal", wf_text_in(row, "portal"), "cause", wf_text_in(row, "cause"));
}

json_t *wf_queue_list_gather(const struct wf_health *health, const char *queue, const char *column,
                             wf_queue_list_ask_f *ask, void *context)
{
    json_auto_t *holdup = json_object();
    struct gathering gathering = {.health = health,
                                  .ask = ask,
                                  .context = context,
                                  .question = ENDORSE__V1__TIMELINE_ASKED__INIT,
                                  .holdup = holdup,
                                  .is_incomplete = !json_array_size(health->rows)};
    struct wf_queue_list *list = &gathering.list;
    gathering.question.queue = queue;
    gathering.question.column = column;
    if (wf_queue_list_open(list, &gathering.question, &(struct wf_error){0}))
        return NULL;
    ask_all(&gathering);

    json_auto_t *oldest = wf_queue_list_oldest(list);
    json_t *rows = json_array();
    wf_timeline_merge(oldest, holdup);
    wf_health_explain_waiting(health, oldest);
    FOR_EACH_IN (row, oldest)
        wf_append(rows, row_of(row));
    const struct wf_queue_row *its = wf_queue_row(list->queue);
    json_t *whole = json_pack("{s:s s:s s:s s:s s:b s:b s:o}", "queue", its->word, "name",
                              its->name, "column", column, "heading", wf_column_name(list->column),
                              "more", list->is_cut || wf_queue_list_is_full(list), "incomplete",
                              gathering.is_incomplete, "rows", rows);
    wf_queue_list_close(list);
    return whole;
}
