/* Counts the letters and webhook outcomes that still have to leave, for the queues that operators see.  Each plan
 * reports the count of its own letter (an "effect") or webhook (an "endpoint").  At a start, courier_find_pending
 * rebuilds the counts from the stored timers and from the lists of queued letters and of webhooks that were given up. */
#include "courier_pending.h"

#include "effect_codec.h"
#include "endpoint_codec.h"
#include "pace_queue_stored.h"
#include "wf_config.h"
#include "wf_mail_cause.h"

#include <string.h>

#define GIVEN_UP "given-up-webhooks"

/* A server that greylists turns the first tries of a letter away. */
enum { FAILING_FROM_ATTEMPT = 3 };

/* No retry is further away than a day and its jitter. Looking no further skips nearly all letters
 * that have left, whose deadline is the end of their retention. */
static const wf_time furthest_retry = 31 * WF_HOUR;

/* A letter that is held for its Undo is not work yet. */
struct wf_pending effect_pending(const struct effect *effect, wf_time now)
{
    bool has_failed = effect->state == EFFECT_WAITING || effect->state == EFFECT_REFUSED;
    bool is_in_line = effect->state == EFFECT_SENDING || effect->state == EFFECT_PACED;
    bool is_retry = has_failed || (is_in_line && effect->detail[0]);
    return (struct wf_pending){.queue = effect_is_confidential(&effect->mail) ? WF_QUEUE_NONE
                                                                              : WF_QUEUE_EMAIL,
                               .ready = is_in_line && !is_retry,
                               .retry = is_retry,
                               .since = MIN(effect->asked, now)};
}

bool effect_shows_server_failing(const struct effect_event *event, const struct effect *after)
{
    enum wf_mail_cause cause = wf_mail_cause_of(effect_state_name(EFFECT_WAITING), after->detail);
    return event->kind == EFFECT_ON_REFUSED_US ||
           (event->kind == EFFECT_ON_FAILED && after->attempt >= FAILING_FROM_ATTEMPT &&
            (cause == WF_CAUSE_NONE || cause == WF_CAUSE_BLOCKED));
}

/* Outcomes leave in order, so all wait for the retry of the first. Its true age is known once the
 * sender has read it. */
struct wf_pending endpoint_pending(const struct endpoint *endpoint, wf_time now)
{
    bool is_on = endpoint->state == ENDPOINT_SENDING || endpoint->state == ENDPOINT_WAITING;
    int64_t owed = MAX((int64_t)(endpoint->latest - endpoint->delivered), 0);
    int64_t behind = is_on ? owed : 0;
    struct wf_pending pending = {.queue = WF_QUEUE_WEBHOOKS,
                                 .ready = endpoint->failures ? 0 : behind,
                                 .retry = endpoint->failures ? behind : 0,
                                 .given_up = endpoint_is_given_up(endpoint) ? owed : 0,
                                 .is_failing = endpoint_is_failing(endpoint),
                                 .since = endpoint->failing_since ? endpoint->failing_since : now};
    if (endpoint->state == ENDPOINT_WAITING)
        pending.next_try = endpoint->due;
    if (endpoint->failures)
        pending.gives_up = endpoint->failing_since + endpoint->excused + ENDPOINT_TIMEOUT;
    (void)g_strlcpy(pending.answer, endpoint->detail, sizeof pending.answer);
    return pending;
}

/* Every step puts the row anew, because an earlier release wrote none. */
void endpoint_list_if_given_up(const char *id, const struct endpoint *before,
                               const struct endpoint *after, struct wf_plan *plan)
{
    bool is_listed = endpoint_is_given_up(after);
    if (is_listed || endpoint_is_given_up(before))
        wf_plan_index(plan,
                      &(struct wf_index){.op = is_listed ? WF_INDEX_ZSET_PUT : WF_INDEX_ZSET_DROP,
                                         .name = wf_bytes_of(GIVEN_UP),
                                         .member = wf_bytes_of(id)});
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

static void add_given_up(void *loads, struct wf_bytes member, int64_t score)
{
    g_autofree char *id = g_strndup((const char *)member.data, member.length);
    add_load(loads, endpoint_machine.kind, id, score);
}

static int count_partition(struct wf_worker *worker, unsigned partition, struct wf_error *error)
{
    struct wf_store *store = wf_worker_store(worker);
    g_autoptr(GArray) loads = g_array_new(FALSE, FALSE, sizeof(struct wf_load));
    int result = wf_store_timers(store, partition, wf_worker_now(worker) + furthest_retry,
                                 INT32_MAX, add_load, loads, error);
    if (!result)
        result = wf_store_zset(store, partition, GIVEN_UP, 0, SIZE_MAX, add_given_up, loads, error);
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
