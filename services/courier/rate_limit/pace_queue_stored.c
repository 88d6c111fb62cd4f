/* Writes and reads the two sorted sets from which pace_queue.c recovers after a restart: the letters that wait, and the
 * recent attempts that count against the sending limits.  Both change in the letter's own commit.  An attempt is added
 * when its letter is released, and removed if it turns out not to have used the limit. */
#include "pace_queue_stored.h"

#include "effect_codec.h"
#include "wf_config.h"

#include <inttypes.h>
#include <stdio.h>

#define WAITING "refused-mails" /* paced letters too; the name is stored */
#define USED "used-mails"       /* "<rank> <attempt> <id>" */
/* The index has the start of an attempt, and the relay counts a little later. */
#define ATTEMPT_TAKES (5 * WF_SECOND)
enum { LOADS_AT_ONCE = 256 };

/* Adds an attempt to USED when its letter is released, so that a crash loses none.  Removes it again if the letter
 * was paced, the relay refused us, or there was no address. */
static void plan_use(const struct effect_event *event, const struct effect *after,
                     struct wf_plan *plan)
{
    char member[WF_ID_MAX + 32], oldest[24];
    bool begins = event->kind == EFFECT_ON_RELEASED && after->state == EFFECT_SENDING;
    if (!begins && event->kind != EFFECT_ON_PACED && event->kind != EFFECT_ON_REFUSED_US &&
        event->kind != EFFECT_ON_NO_ADDRESS)
        return;
    (void)snprintf(member, sizeof member, "%d %u %s", (int)pace_rank_of(after->mail.template_name),
                   after->attempt, event->meta.self.id);
    (void)snprintf(oldest, sizeof oldest, "%" PRId64, MAX(wf_plan_now(plan) - 2 * WF_DAY, 0));
    wf_plan_index(plan, &(struct wf_index){.op = begins ? WF_INDEX_ZSET_PUT : WF_INDEX_ZSET_DROP,
                                           .name = wf_bytes_of(USED),
                                           .member = wf_bytes_of(member),
                                           .value = wf_bytes_of(begins ? oldest : ""),
                                           .score = wf_plan_now(plan)});
}

void pace_queue_stored_plan(const struct effect_event *event, const struct effect *before,
                            const struct effect *after, struct wf_plan *plan)
{
    bool waits = effect_is_queued(after->state);
    if (effect_is_queued(before->state) != waits)
        wf_plan_index(plan, &(struct wf_index){.op = waits ? WF_INDEX_ZSET_PUT : WF_INDEX_ZSET_DROP,
                                               .name = wf_bytes_of(WAITING),
                                               .member = wf_bytes_of(event->meta.self.id),
                                               .score = wf_plan_now(plan)});
    plan_use(event, after, plan);
}

struct row {
    wf_time at;
    char member[WF_ID_MAX + 1];
};

static void take_row(void *rows, struct wf_bytes member, int64_t score)
{
    struct row row = {.at = score};
    memcpy(row.member, member.data, MIN(member.length, WF_ID_MAX));
    g_array_append_val(rows, row);
}

static int by_time(const void *one_at, const void *other_at)
{
    const struct row *one = one_at, *other = other_at;
    return (one->at > other->at) - (one->at < other->at);
}

/* NULL: the store did not answer. */
static GArray *read_rows(struct wf_worker *worker, const char *index, struct wf_error *error)
{
    const struct wf_config *config = wf_worker_config(worker);
    g_autoptr(GArray) rows = g_array_new(FALSE, FALSE, sizeof(struct row));
    bool owned[WF_PARTITIONS] = {0};
    unsigned partition = (unsigned)wf_config_number(config, "instance");
    for (; partition < WF_PARTITIONS; partition += wf_config_instances(config, WF_COURIER))
        owned[partition] = true;
    if (wf_store_zsets(wf_worker_store(worker), owned, index, 0, SIZE_MAX, take_row, rows, error))
        return NULL;
    g_array_sort(rows, by_time);
    return g_steal_pointer(&rows);
}

int pace_queue_stored_use(struct wf_worker *worker, struct pace *pace, struct wf_error *error)
{
    g_autoptr(GArray) rows = read_rows(worker, USED, error);
    for (guint i = 0; rows && i < rows->len; i++) {
        const struct row *row = &g_array_index(rows, struct row, i);
        pace_advance(pace, MIN(row->at + ATTEMPT_TAKES, wf_worker_now(worker)));
        /* The first character of the member is the rank. */
        pace_count(pace, (enum pace_rank)CLAMP(row->member[0] - '0', 0, PACE_BULK));
    }
    return rows ? 0 : -1;
}

static void give(const struct wf_load *load, pace_queue_stored_f *each, void *context)
{
    g_autofree struct effect *effect = g_new0(struct effect, 1);
    /* A damaged letter is reported when its own deadline comes. */
    if (!effect_machine.read(&load->fields, effect, &(struct wf_error){0}))
        each(context, load->id, effect);
}

int pace_queue_stored_waiting(struct wf_worker *worker, GHashTable *known,
                              pace_queue_stored_f *each, void *context, struct wf_error *error)
{
    g_autoptr(GArray) rows = read_rows(worker, WAITING, error);
    int result = rows ? 0 : -1;
    for (guint next = 0; !result && next < rows->len;) {
        struct wf_load loads[LOADS_AT_ONCE];
        size_t count = 0;
        for (; next < rows->len && count < LOADS_AT_ONCE; next++) {
            const char *id = g_array_index(rows, struct row, next).member;
            if (!g_hash_table_contains(known, id))
                loads[count++] = (struct wf_load){.kind = effect_machine.kind, .id = id};
        }
        result = count ? wf_store_load(wf_worker_store(worker), loads, count, error) : 0;
        for (size_t i = 0; i < count; i++) {
            if (!result)
                give(&loads[i], each, context);
            wf_fields_fini(&loads[i].fields);
        }
    }
    return result;
}
