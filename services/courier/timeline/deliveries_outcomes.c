/* What a portal is told about an application or a person, from the part of its log in Redis.  That is one record's
 * share of a timeline, or the share of many in a list of the queue Webhooks. */
#include "deliveries.h"

#include "courier_pending.h"
#include "endpoint_codec.h"
#include "webhook_deliveries.h"
#include "wf_validate.h"

#include "endorse/v1/door.pb-c.h"

#include <glib.h>
#include <string.h>

#include "deliveries_texts.def"

enum { OUTCOMES_AT_ONCE = 1000 };

struct outcomes {
    struct courier *courier;
    const char *portal;
    struct endpoint endpoint;
    GHashTable *times; /* of deliveries, by the outcome's ID */
    uint64_t first,
        reached;       /* the sequence numbers of the first and the last outcome that were read */
    json_t *timelines; /* the rows of each record that is wanted */
};

/* Outcomes leave in order, so all that wait for one webhook count in the same column. */
static enum wf_column column_of(struct endpoint endpoint)
{
    endpoint.latest = endpoint.delivered + 1;
    if (endpoint.url[0] && endpoint.state != ENDPOINT_OFF)
        endpoint.state = ENDPOINT_SENDING; /* a paused courier has not heard of the outcome */
    struct wf_pending pending = endpoint_pending(&endpoint, 0);
    return wf_column_of(&pending);
}

static void put_waiting(json_t *row, const struct outcomes *outcomes)
{
    const struct endpoint *endpoint = &outcomes->endpoint;
    bool is_off = endpoint->state == ENDPOINT_OFF,
         is_paused = wf_worker_is_paused(outcomes->courier->worker);
    wf_put_text(row, "column", wf_column_word(column_of(*endpoint)));
    wf_put_text(row, "state", TEXT_OUTCOME_WAITING);
    wf_put_text(row, "tone", "watch");
    wf_put_formatted(row, "cause",
                     is_off               ? TEXT_OUTCOME_OFF
                     : is_paused          ? TEXT_WHY_PAUSED
                     : endpoint->stalls   ? TEXT_OUTCOME_STALLED
                     : endpoint->failures ? TEXT_OUTCOME_FAILING
                                          : TEXT_OUTCOME_IN_LINE,
                     {"result", endpoint->detail}, {"trouble", endpoint->trouble});
    if (endpoint->state == ENDPOINT_WAITING && !is_paused)
        wf_put_number(row, "nextTry", endpoint->due);
    if (is_off || endpoint->failures || endpoint->stalls)
        wf_put_number(row, "retryFrom", (int64_t)endpoint->delivered + 1);
}

static json_t *row_of(const struct outcomes *outcomes, const Endorse__V1__Outcome *outcome)
{
    const wf_time *delivered = g_hash_table_lookup(outcomes->times, outcome->id);
    bool has_webhook = outcomes->endpoint.url[0] != '\0';
    json_t *row = json_pack("{s:I s:s s:s s:s s:s}", "at", (json_int_t)outcome->time_ms, "what",
                            TEXT_OUTCOME, "portal", outcomes->portal, "state",
                            delivered ? TEXT_OUTCOME_DELIVERED : TEXT_OUTCOME_LISTED, "tone",
                            delivered ? "ok" : "none");
    /* The cursor alone proves no delivery, since a webhook can start behind an outcome. */
    if (delivered)
        wf_put_number(row, "ended", *delivered);
    else if (has_webhook && outcome->sequence > outcomes->endpoint.delivered)
        put_waiting(row, outcomes);
    else if (has_webhook)
        wf_put_text(row, "cause", TEXT_OUTCOME_UNRECORDED);
    return row;
}

static bool is_of_exam(const Endorse__V1__Outcome *outcome)
{
    json_auto_t *data = json_loads(outcome->data_json, 0, NULL);
    return g_str_has_prefix(outcome->type, "org.endorse.exam.") ||
           wf_type_is_of_exam(wf_text_in(data, "type")) ||
           wf_template_is_of_exam(wf_text_in(data, "template"));
}

/* Appends a row for the outcome.  It replaces the previous row if that is less than a minute older and neither is
 * about an exam, because the number of outcomes can reveal a decision. */
static void add_outcome(const struct outcomes *outcomes, const Endorse__V1__Outcome *outcome,
                        json_t *rows)
{
    /* Without rows, `last` wraps around, and `before` is NULL. */
    size_t last = json_array_size(rows) - 1;
    json_t *row = row_of(outcomes, outcome), *before = json_array_get(rows, last);
    if (is_of_exam(outcome))
        wf_put_flag(row, "isOfExam", true);
    if (outcome->time_ms - wf_number_in(before, "at") < WF_MINUTE &&
        !wf_flag_in(before, "isOfExam") && !wf_flag_in(row, "isOfExam"))
        (void)json_array_remove(rows, last);
    wf_append(rows, row);
}

static void take_outcome(void *context, uint64_t sequence, struct wf_bytes packed)
{
    struct outcomes *outcomes = context;
    Endorse__V1__Outcome *outcome = endorse__v1__outcome__unpack(NULL, packed.length, packed.data);
    json_t *rows = outcome ? json_object_get(outcomes->timelines, outcome->subject) : NULL;
    outcomes->first = outcomes->first ? outcomes->first : sequence;
    outcomes->reached = sequence;
    if (rows)
        add_outcome(outcomes, outcome, rows);
    endorse__v1__outcome__free_unpacked(outcome, NULL);
}

/* Reads some outcomes after `reached`.  Returns 1 if there are more. */
static int read_on(struct outcomes *outcomes, wf_store_log_f *each, struct wf_error *error)
{
    g_autofree char *name = g_strconcat("log:", outcomes->portal, NULL);
    struct wf_store *intake = outcomes->courier->people;
    unsigned partition = wf_partition(outcomes->portal);
    uint64_t after = outcomes->reached, last = 0;
    /* The connection to intake's keys may have broken while it was idle. */
    if (wf_store_log(intake, partition, name, after, OUTCOMES_AT_ONCE, each, outcomes, &last,
                     error) &&
        (wf_store_reconnect(intake, error) ||
         wf_store_log(intake, partition, name, outcomes->reached, OUTCOMES_AT_ONCE, each, outcomes,
                      &last, error)))
        return -1;
    return after < outcomes->reached && outcomes->reached < last;
}

static int load_endpoint(struct outcomes *outcomes, struct wf_error *error)
{
    struct wf_load load = {.kind = endpoint_machine.kind, .id = outcomes->portal};
    bool has_failed =
        wf_store_load(wf_worker_store(outcomes->courier->worker), &load, 1, error) ||
        (load.fields.count && endpoint_machine.read(&load.fields, &outcomes->endpoint, error));
    wf_fields_fini(&load.fields);
    return has_failed ? -1 : 0;
}

/* Fills the timelines, from the start of the log to at least the outcome `until`. */
static int fill_timelines(struct outcomes *outcomes, uint64_t until, struct wf_error *error)
{
    g_autoptr(GHashTable) times = webhook_deliveries_times(
        wf_worker_store(outcomes->courier->worker), outcomes->portal, error);
    int result = times ? 1 : -1;
    outcomes->times = times;
    outcomes->reached = 0;
    while (result > 0 && outcomes->reached < until)
        result = read_on(outcomes, take_outcome, error);
    return MIN(result, 0);
}

int deliveries_answer_outcomes(struct courier *courier, const Endorse__V1__TimelineAsked *asked,
                               struct wf_buffer *reply, struct wf_error *error)
{
    json_auto_t *timelines = json_pack("{s:[]}", asked->record);
    struct outcomes outcomes = {
        .courier = courier, .portal = asked->portal, .timelines = timelines};
    if (load_endpoint(&outcomes, error) || fill_timelines(&outcomes, UINT64_MAX, error))
        return -1;
    json_auto_t *answer = json_pack("{s:b}", "isCut", outcomes.first > 1);
    wf_timeline_reply(answer, json_object_get(timelines, asked->record), reply);
    return 0;
}

/* ---- a list of the queue Webhooks ---- */

enum { SEARCHED_MAX = 10 * OUTCOMES_AT_ONCE };

static bool has_enough(const struct outcomes *outcomes)
{
    return json_object_size(outcomes->timelines) > WF_QUEUE_LIST_MAX;
}

/* Makes the outcome's record one of those that are wanted. */
static void take_subject(void *context, uint64_t sequence, struct wf_bytes packed)
{
    struct outcomes *outcomes = context;
    struct wf_address subject;
    if (has_enough(outcomes))
        return;
    Endorse__V1__Outcome *outcome = endorse__v1__outcome__unpack(NULL, packed.length, packed.data);
    outcomes->reached = sequence;
    if (outcome && wf_subject_parse(outcome->subject, subject.kind, subject.id) &&
        !json_object_get(outcomes->timelines, outcome->subject) && !is_of_exam(outcome))
        wf_put(outcomes->timelines, outcome->subject, json_array());
    endorse__v1__outcome__free_unpacked(outcome, NULL);
}

static int list_portal(struct courier *courier, const char *portal, struct wf_queue_list *list,
                       struct wf_error *error)
{
    json_auto_t *timelines = json_object();
    struct outcomes outcomes = {.courier = courier, .portal = portal, .timelines = timelines};
    int more = 1;
    if (load_endpoint(&outcomes, error))
        return -1;
    if (column_of(outcomes.endpoint) != list->column)
        return 0;
    outcomes.reached = outcomes.endpoint.delivered;
    while (more > 0 && !has_enough(&outcomes) &&
           outcomes.reached < outcomes.endpoint.delivered + SEARCHED_MAX)
        more = read_on(&outcomes, take_subject, error);
    list->is_cut |= more > 0;
    /* An outcome of the exam hides those of the same step, and may stand a little after them. */
    if (more < 0 || (json_object_size(timelines) &&
                     fill_timelines(&outcomes, outcomes.reached + OUTCOMES_AT_ONCE, error)))
        return -1;
    const char *record = NULL;
    json_t *rows = NULL;
    json_object_foreach(timelines, record, rows) wf_queue_list_offer(list, record, rows);
    return 0;
}

static void take_portal(void *portals, struct wf_bytes id, struct wf_bytes card)
{
    (void)card;
    g_ptr_array_add(portals, g_strndup((const char *)id.data, id.length));
}

int deliveries_list_outcomes(struct courier *courier, struct wf_queue_list *list,
                             struct wf_error *error)
{
    g_autoptr(GPtrArray) portals = g_ptr_array_new_with_free_func(g_free);
    if (wf_store_hashes(courier->people, NULL, "portals", take_portal, portals, error) &&
        (wf_store_reconnect(courier->people, error) ||
         wf_store_hashes(courier->people, NULL, "portals", take_portal, portals, error)))
        return -1;
    for (guint i = 0; i < portals->len; i++) {
        if (list_portal(courier, portals->pdata[i], list, error))
            return -1;
    }
    return 0;
}
