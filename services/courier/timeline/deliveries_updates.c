/* What one portal is told about one application or person, from the part of its log in Redis. */
#include "deliveries.h"

#include "endpoint_codec.h"
#include "webhook_deliveries.h"

#include "endorse/v1/door.pb-c.h"

#include <glib.h>
#include <string.h>

#include "deliveries_texts.def"

enum { OUTCOMES_AT_ONCE = 1000 };

struct updates {
    const Endorse__V1__TimelineAsked *asked;
    struct endpoint endpoint;
    GHashTable *times; /* of deliveries, by the outcome's ID */
    bool is_paused;
    uint64_t first,
        reached; /* the sequence numbers of the first and the last outcome that were read */
    json_t *rows;
};

static void put_waiting(json_t *row, const struct updates *updates)
{
    const struct endpoint *endpoint = &updates->endpoint;
    bool is_off = endpoint->state == ENDPOINT_OFF;
    wf_put_text(row, "state", TEXT_UPDATE_WAITING);
    wf_put_text(row, "tone", "watch");
    wf_put_formatted(row, "cause",
                     is_off               ? TEXT_UPDATE_OFF
                     : updates->is_paused ? TEXT_WHY_PAUSED
                     : endpoint->stalls   ? TEXT_UPDATE_STALLED
                     : endpoint->failures ? TEXT_UPDATE_FAILING
                                          : TEXT_UPDATE_IN_LINE,
                     {"result", endpoint->detail}, {"trouble", endpoint->trouble});
    if (endpoint->state == ENDPOINT_WAITING && !updates->is_paused)
        wf_put_number(row, "nextTry", endpoint->due);
    if (is_off || endpoint->failures || endpoint->stalls)
        wf_put_number(row, "retryFrom", (int64_t)endpoint->delivered + 1);
}

static json_t *row_of(const struct updates *updates, const Endorse__V1__Outcome *outcome)
{
    const wf_time *delivered = g_hash_table_lookup(updates->times, outcome->id);
    bool has_webhook = updates->endpoint.url[0] != '\0';
    json_t *row = json_pack("{s:I s:s s:s s:s s:s}", "at", (json_int_t)outcome->time_ms, "what",
                            TEXT_UPDATE, "portal", updates->asked->portal, "state",
                            delivered ? TEXT_UPDATE_DELIVERED : TEXT_UPDATE_LISTED, "tone",
                            delivered ? "ok" : "none");
    /* The cursor alone proves no delivery, since a webhook can start behind an outcome. */
    if (delivered)
        wf_put_number(row, "ended", *delivered);
    else if (has_webhook && outcome->sequence > updates->endpoint.delivered)
        put_waiting(row, updates);
    else if (has_webhook)
        wf_put_text(row, "cause", TEXT_UPDATE_UNRECORDED);
    return row;
}

/* Appends a row for the outcome.  It replaces the previous row if that is less than a minute older and neither is
 * about an exam, because the number of outcomes can reveal a decision. */
static void add_outcome(const struct updates *updates, const Endorse__V1__Outcome *outcome)
{
    json_auto_t *data = json_loads(outcome->data_json, 0, NULL);
    /* Without rows, `last` wraps around, and `before` is NULL. */
    size_t last = json_array_size(updates->rows) - 1;
    json_t *row = row_of(updates, outcome), *before = json_array_get(updates->rows, last);
    if (g_str_has_prefix(outcome->type, "org.endorse.exam.") ||
        wf_type_is_of_exam(wf_text_in(data, "type")) ||
        wf_template_is_of_exam(wf_text_in(data, "template")))
        wf_put_flag(row, "isOfExam", true);
    if (outcome->time_ms - wf_number_in(before, "at") < WF_MINUTE &&
        !wf_flag_in(before, "isOfExam") && !wf_flag_in(row, "isOfExam"))
        (void)json_array_remove(updates->rows, last);
    wf_append(updates->rows, row);
}

static void take_outcome(void *context, uint64_t sequence, struct wf_bytes packed)
{
    struct updates *updates = context;
    Endorse__V1__Outcome *outcome = endorse__v1__outcome__unpack(NULL, packed.length, packed.data);
    updates->first = updates->first ? updates->first : sequence;
    updates->reached = sequence;
    if (outcome && strcmp(outcome->subject, updates->asked->record) == 0)
        add_outcome(updates, outcome);
    endorse__v1__outcome__free_unpacked(outcome, NULL);
}

static int read_log(struct wf_store *intake, struct updates *updates, struct wf_error *error)
{
    g_autofree char *name = g_strconcat("log:", updates->asked->portal, NULL);
    uint64_t after = 0, last = 0;
    do {
        after = updates->reached;
        if (wf_store_log(intake, wf_partition(updates->asked->portal), name, after,
                         OUTCOMES_AT_ONCE, take_outcome, updates, &last, error))
            return -1;
    } while (after < updates->reached && updates->reached < last);
    return 0;
}

int deliveries_answer_updates(struct courier *courier, const Endorse__V1__TimelineAsked *asked,
                              struct wf_buffer *reply, struct wf_error *error)
{
    struct wf_store *store = wf_worker_store(courier->worker);
    struct wf_load load = {.kind = endpoint_machine.kind, .id = asked->portal};
    g_autoptr(GHashTable) times = webhook_deliveries_times(store, asked->portal, error);
    json_auto_t *rows = json_array();
    struct updates updates = {.asked = asked,
                              .times = times,
                              .is_paused = wf_worker_is_paused(courier->worker),
                              .rows = rows};
    bool has_failed =
        !times || wf_store_load(store, &load, 1, error) ||
        (load.fields.count && endpoint_machine.read(&load.fields, &updates.endpoint, error));
    wf_fields_fini(&load.fields);
    /* The connection to intake's keys may have broken while it was idle. */
    if (has_failed || (read_log(courier->people, &updates, error) &&
                       (wf_store_reconnect(courier->people, error) ||
                        read_log(courier->people, &updates, error))))
        return -1;
    json_auto_t *answer = json_pack("{s:b}", "isCut", updates.first > 1);
    wf_timeline_reply(answer, rows, reply);
    return 0;
}
