/* Counts the letters and webhook updates that still have to leave, for the queues that operators see.  Each plan
 * reports the count of its own letter (an "effect") or webhook (an "endpoint").  At a start, courier_find_pending
 * rebuilds the counts from the stored timers and from the list of queued letters.  See proto/SPEC-operations.md,
 * "Queues". */
#include "courier_pending.h"

#include "effect_codec.h"
#include "endpoint_codec.h"
#include "pace_queue_stored.h"
#include "wf_config.h"

#include <string.h>

/* No retry is further away than a day and its jitter. Looking no further skips nearly all letters
 * that have left, whose deadline is the end of their retention. */
static const wf_time furthest_retry = 31 * WF_HOUR;

/* A letter that is held for its Undo is not work yet. */
struct wf_pending effect_pending(const struct effect *effect, wf_time now)
{
    bool has_failed = effect->state == EFFECT_WAITING || effect->state == EFFECT_REFUSED;
    bool is_in_line = effect->state == EFFECT_SENDING || effect->state == EFFECT_PACED;
    bool is_retry = has_failed || (is_in_line && effect->detail[0]);
    return (struct wf_pending){.queue = effect_is_of_desk(&effect->mail) ? WF_QUEUE_NONE
                                                                         : WF_QUEUE_EMAIL,
                               .ready = is_in_line && !is_retry,
                               .retry = is_retry,
                               .since = MIN(effect->asked, now)};
}

/* Updates leave in order, so all wait for the retry of the first. Its true age is known once the
 * sender has read it. */
struct wf_pending endpoint_pending(const struct endpoint *endpoint, wf_time now)
{
    bool is_on = endpoint->state == ENDPOINT_SENDING || endpoint->state == ENDPOINT_WAITING;
    int64_t behind = is_on ? (int64_t)(endpoint->latest - endpoint->delivered) : 0;
    return (struct wf_pending){.queue = WF_QUEUE_WEBHOOKS,
                               .ready = endpoint->failures ? 0 : behind,
                               .retry = endpoint->failures ? behind : 0,
                               .since = endpoint->failing_since ? endpoint->failing_since : now};
}

static void count_letter(void *worker, const char *id, const struct effect *effect)
{
    wf_worker_pending(worker, id, effect_pending(effect, wf_worker_now(worker)));
}

/* A damaged record is reported when its own deadline comes. */
static void count_stored(struct wf_worker *worker, const struct wf_load *load)
{
    struct wf_error damage = {0};
    if (strcmp(load->kind, effect_machine.kind) == 0) {
        g_autofree struct effect *effect = g_new0(struct effect, 1);
        if (!effect_machine.read(&load->fields, effect, &damage))
            count_letter(worker, load->id, effect);
    } else if (strcmp(load->kind, endpoint_machine.kind) == 0) {
        struct endpoint endpoint = {0};
        if (!endpoint_machine.read(&load->fields, &endpoint, &damage))
            wf_worker_pending(worker, load->id, endpoint_pending(&endpoint, wf_worker_now(worker)));
    }
}

static void add_load(void *loads, const char *kind, const char *id, wf_time due)
{
    struct wf_load load = {.kind = g_intern_string(kind), .id = g_strdup(id)};
    (void)due;
    g_array_append_val(loads, load);
}

static int count_partition(struct wf_worker *worker, unsigned partition, struct wf_error *error)
{
    struct wf_store *store = wf_worker_store(worker);
    g_autoptr(GArray) loads = g_array_new(FALSE, FALSE, sizeof(struct wf_load));
    int result = wf_store_timers(store, partition, wf_worker_now(worker) + furthest_retry,
                                 INT32_MAX, add_load, loads, error);
    if (!result && loads->len)
        result = wf_store_load(store, &g_array_index(loads, struct wf_load, 0), loads->len, error);
    for (guint i = 0; i < loads->len; i++) {
        struct wf_load *load = &g_array_index(loads, struct wf_load, i);
        if (!result)
            count_stored(worker, load);
        wf_fields_fini(&load->fields);
        g_free((char *)load->id);
    }
    return result;
}

int courier_find_pending(struct wf_worker *worker, struct wf_error *error)
{
    const struct wf_config *config = wf_worker_config(worker);
    unsigned partition = (unsigned)wf_config_number(config, "instance");
    for (; partition < WF_PARTITIONS; partition += wf_config_instances(config, WF_COURIER)) {
        if (count_partition(worker, partition, error))
            return -1;
    }
    g_autoptr(GHashTable) none = g_hash_table_new(g_str_hash, g_str_equal);
    return pace_queue_stored_waiting(worker, none, count_letter, worker, error);
}
