#include "effect_release.h"

#include "courier_acts.h"
#include "wf_config.h"

#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { ON_THE_WAY_MOST = 64 };
#define PROBE_EVERY (5 * WF_MINUTE) /* business time, like every wait of a letter */
/* Time for released letters to reach the desk.  One that was withdrawn in the meantime never does, so
 * releases are paced by what the desk holds and are not counted. */
enum { STEP_MS = 100 };

struct effect_release {
    struct wf_worker *worker;
    GQueue waiting;    /* IDs, longest waiting first */
    GHashTable *known; /* the same ids */
    bool is_open;      /* the relay has accepted a letter since it last refused us */
    wf_time probe_at;
    wf_time next_step; /* monotonic */
};

static void add(struct effect_release *release, const char *id)
{
    if (g_hash_table_contains(release->known, id))
        return;
    char *copy = g_strdup(id);
    g_hash_table_add(release->known, copy);
    g_queue_push_tail(&release->waiting, copy);
}

static void take(void *context, struct wf_bytes member, int64_t score)
{
    char id[WF_ID_MAX + 1];
    (void)score;
    if (member.length > WF_ID_MAX)
        return;
    memcpy(id, member.data, member.length);
    id[member.length] = '\0';
    add(context, id);
}

struct effect_release *effect_release_create(struct wf_worker *worker)
{
    struct effect_release *release = calloc(1, sizeof *release);
    const struct wf_config *config = wf_worker_config(worker);
    unsigned instances = wf_config_instances(config, WF_COURIER);
    struct wf_error error = {0};
    WF_ASSERT(release);
    release->worker = worker;
    g_queue_init(&release->waiting);
    release->known = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    unsigned partition = (unsigned)wf_config_number(config, "instance");
    for (; partition < WF_PARTITIONS; partition += instances) {
        /* Letters that are missed here retry by their own deadline. */
        if (wf_store_zset(wf_worker_store(worker), partition, "refused-mails", 0, SIZE_MAX, take,
                          release, &error))
            break;
    }
    return release;
}

void effect_release_answered(struct effect_release *release, const char *id,
                             Endorse__V1__AttemptResult result)
{
    if (result == ENDORSE__V1__ATTEMPT_RESULT__ATTEMPT_ACCEPTED) {
        release->is_open = true;
    } else if (result == ENDORSE__V1__ATTEMPT_RESULT__ATTEMPT_REFUSED_US) {
        release->is_open = false;
        release->probe_at = wf_worker_now(release->worker) + PROBE_EVERY;
        add(release, id);
    }
}

static void release_oldest(struct effect_release *release)
{
    static const Endorse__V1__MailReleased word = ENDORSE__V1__MAIL_RELEASED__INIT;
    const char *id = g_queue_pop_head(&release->waiting);
    courier_submit(release->worker, WF_MESSAGE_MAIL_RELEASED, "effect", id, "released", &word.base);
    (void)g_hash_table_remove(release->known, id);
}

wf_time effect_release_turn(struct effect_release *release, unsigned in_hand, wf_time now)
{
    if (!release->waiting.length || wf_worker_is_paused(release->worker) ||
        (!release->is_open && wf_worker_now(release->worker) < release->probe_at))
        return WF_NEVER;
    if (now < release->next_step)
        return release->next_step;
    unsigned most = release->is_open ? ON_THE_WAY_MOST : 1;
    for (; in_hand < most && release->waiting.length; in_hand++)
        release_oldest(release);
    release->next_step = now + STEP_MS;
    return release->next_step;
}

bool effect_release_is_engaged(const struct effect_release *release)
{
    return release->is_open && release->waiting.length > 0;
}

void effect_release_destroy(struct effect_release **release)
{
    if (!*release)
        return;
    g_queue_clear(&(*release)->waiting);
    g_hash_table_destroy((*release)->known);
    free(*release);
    *release = NULL;
}
