/* Decides which waiting letter leaves next.  Each rank (urgency) has two queues in memory: `paced` for letters that
 * wait under a sending limit, and `refused` for those that the relay turned away.  In each turn, the most urgent
 * letters that pace_core.c allows get a MailReleased message, and stay in `released` until their attempt ends.  While
 * the relay refuses us, refused letters leave only one at a time, as a "probe".  The queues are refilled from the store
 * at the start and once a minute.  Throughout, `release` is the pace_queue itself. */
#include "pace_queue.h"

#include "courier_acts.h"
#include "missing_settings.h"
#include "pace_queue_stored.h"
#include "relay_provider.h"
#include "relay_settings.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>

enum { LOG_SPARE = 4096, OFTEN_REFUSED = 3 };
/* Business time, like every wait of a letter: */
#define PROBE_EVERY PACE_PAUSE_MAX
#define LINK_PROBES_AFTER (30 * WF_SECOND)
#define WITHDRAWAL_TAKES (5 * WF_SECOND)
/* Monotonic time.  A released letter may be parked and never reach the sender, and a commit's
 * answer may be lost, so the queue times out and rereads the store. */
#define ARRIVES_WITHIN (10 * WF_SECOND)
#define READ_EVERY WF_MINUTE

struct entry {
    char id[WF_ID_MAX + 1];
    enum pace_rank rank;
    guint matter; /* a hash of its asker and its recipient */
    wf_time since, not_before;
    wf_time arrives_by; /* once it is released; WF_NEVER once the mail sender has it */
    GQueue *queue;
    GList link;
};

struct pace_queue {
    struct wf_worker *worker;
    struct pace pace;
    GHashTable *known; /* owns the entries, each of which is in one queue */
    GQueue paced[PACE_RANKS], refused[PACE_RANKS], released;
    GQueue held; /* refused for a missing setting, so no probe can help before a restart */
    /* The relay has accepted a letter since it last refused us, or that refusal only named a limit. */
    bool relay_takes_mail;
    bool knows_use;                /* the recent attempts have been read from the store */
    guint last_refused;            /* a hash of the ID of the letter that was refused last */
    unsigned expected[PACE_RANKS]; /* new letters whose commit is under way */
    wf_time probe_at, read_at;
};

static struct pace *pace_now(struct pace_queue *release)
{
    pace_advance(&release->pace, wf_worker_now(release->worker));
    return &release->pace;
}

/* ---- who waits ---- */

static void move(struct entry *entry, GQueue *queue)
{
    if (entry->queue)
        g_queue_unlink(entry->queue, &entry->link);
    entry->queue = queue;
    g_queue_push_tail_link(queue, &entry->link);
}

static void forget(struct pace_queue *release, struct entry *entry)
{
    if (entry->queue == &release->released)
        release->pace.under_way[entry->rank]--;
    g_queue_unlink(entry->queue, &entry->link);
    (void)g_hash_table_remove(release->known, entry->id);
}

/* Moves older bulk letters about the same matter ahead, so that "you have lapsed" does not arrive
 * after "you are reinstated".  They wait briefly, as their asker may be withdrawing them. */
static void promote_older_bulk(struct pace_queue *release, const GQueue *bulk, guint matter)
{
    for (GList *at = bulk->head, *next; at; at = next) {
        struct entry *entry = at->data;
        next = at->next;
        if (entry->matter != matter)
            continue;
        entry->rank = PACE_CASE;
        entry->not_before = wf_worker_now(release->worker) + WITHDRAWAL_TAKES;
        move(entry, &release->paced[PACE_CASE]);
    }
}

/* Puts a letter at the end of its queue, unless it does not wait or is there already. */
static void add(void *release_at, const char *id, const struct effect *effect)
{
    struct pace_queue *release = release_at;
    const struct effect_mail *mail = &effect->mail;
    bool is_refused = effect->state == EFFECT_REFUSED;
    if (!effect_is_queued(effect->state) || g_hash_table_contains(release->known, id))
        return;
    struct entry *entry = g_new(struct entry, 1);
    *entry = (struct entry){.rank = pace_rank_of(mail->template_name),
                            .matter = g_str_hash(mail->asker.id) * 31 + g_str_hash(mail->to_person),
                            .since = effect->begun,
                            .link.data = entry};
    (void)g_strlcpy(entry->id, id, sizeof entry->id);
    if (!effect->attempt && release->expected[entry->rank])
        release->expected[entry->rank]--;
    /* Back off, or a letter that is always refused would be retried after every other letter. */
    if (is_refused && effect->uncounted >= OFTEN_REFUSED && pace_is_limited(&release->pace))
        entry->not_before = effect->begun + PROBE_EVERY;
    /* A new sign-in or public link cuts a pause short. */
    if (entry->rank < PACE_CASE && !effect->attempt)
        pace_shorten_pause(&release->pace, LINK_PROBES_AFTER);
    if (entry->rank == PACE_CASE && !is_refused) {
        promote_older_bulk(release, &release->refused[PACE_BULK], entry->matter);
        promote_older_bulk(release, &release->paced[PACE_BULK], entry->matter);
    }
    (void)g_hash_table_insert(release->known, entry->id, entry);
    /* One that waited for another setting is tried once more, so that it names the right one. */
    const char *setting = is_refused ? missing_setting_report(release->worker, mail) : NULL;
    if (setting && g_str_has_prefix(effect->detail, setting))
        move(entry, &release->held);
    else
        move(entry, is_refused ? &release->refused[entry->rank] : &release->paced[entry->rank]);
}

unsigned pace_queue_expect(struct pace_queue *release, enum pace_rank rank)
{
    unsigned ahead = 0;
    for (enum pace_rank each = 0; each <= rank; each++)
        ahead += pace_queue_waiting(release, each) + release->expected[each];
    release->expected[rank]++;
    return ahead;
}

bool pace_queue_note(struct pace_queue *release, const char *id, const struct effect *effect)
{
    struct entry *entry = g_hash_table_lookup(release->known, id);
    if (!entry || effect_is_queued(effect->state)) {
        add(release, id, effect);
        return false;
    }
    if (effect->state == EFFECT_SENDING && entry->queue == &release->released) {
        entry->arrives_by = WF_NEVER;
        return true;
    }
    if (effect->state == EFFECT_SENDING)
        pace_shorten_pause(&release->pace, 0); /* an operator wants to try now */
    forget(release, entry);
    return false;
}

static void read_store(struct pace_queue *release, wf_time now)
{
    struct wf_error error = {0};
    if (!release->knows_use)
        release->knows_use = !pace_queue_stored_use(release->worker, &release->pace, &error);
    bool is_read = release->knows_use && !pace_queue_stored_waiting(release->worker, release->known,
                                                                    add, release, &error);
    memset(release->expected, 0,
           sizeof release->expected); /* held and duplicate requests never arrive */
    release->read_at = now + (is_read ? READ_EVERY : WF_SECOND);
}

struct pace_queue *pace_queue_create(struct wf_worker *worker)
{
    const struct wf_config *config = wf_worker_config(worker);
    struct mail_provider provider = mail_provider_of(config);
    struct pace_queue *release = g_new0(struct pace_queue, 1);
    struct pace *pace = &release->pace;
    release->worker = worker;
    release->known = g_hash_table_new_full(g_str_hash, g_str_equal, NULL, g_free);
    pace->connections = mail_relay_connections(config);
    pace->limits[PACE_DAY] = mail_provider_part(config, provider.per_day);
    pace->limits[PACE_MINUTE] = mail_provider_part(config, provider.per_minute);
    pace->limits[PACE_SECOND] = provider.counts_seconds ? (pace->limits[PACE_MINUTE] + 59) / 60 : 0;
    pace->log_size = MAX(pace->limits[PACE_DAY], pace->limits[PACE_MINUTE]) + LOG_SPARE;
    pace->log = g_new0(struct pace_use, pace->log_size);
    /* Letters that waited before the start stay ahead of new ones. */
    struct wf_clock *clock = wf_worker_clock(worker);
    read_store(release, clock->monotonic(clock));
    return release;
}

/* ---- results ---- */

void pace_queue_answered(struct pace_queue *release, const char *id,
                         const struct wf_mail_answer *answer)
{
    static const enum pace_refusal refusals[] = {[WF_MAIL_LIMIT_NONE] = PACE_OTHER,
                                                 [WF_MAIL_LIMIT_CONNECTIONS] =
                                                     PACE_TOO_MANY_AT_ONCE,
                                                 [WF_MAIL_LIMIT_RATE] = PACE_TOO_FAST,
                                                 [WF_MAIL_LIMIT_DAY] = PACE_DAY_IS_FULL};
    const struct entry *entry = g_hash_table_lookup(release->known, id);
    struct pace *pace = pace_now(release);
    if (answer->result == WF_MAIL_REFUSED_US) {
        release->relay_takes_mail = answer->limit != WF_MAIL_LIMIT_NONE;
        release->probe_at = pace->now + PROBE_EVERY;
        /* One letter that is refused again and again is no reason to make the others wait. */
        if (!answer->may_be_narrow || release->last_refused != g_str_hash(id))
            pace_refused(pace, refusals[answer->limit]);
        release->last_refused = g_str_hash(id);
        return;
    }
    pace_count(pace, entry ? entry->rank : PACE_CASE);
    if (answer->result != WF_MAIL_ACCEPTED)
        return;
    /* An accepted test email, whose ID is empty, ends a pause. */
    if (!id[0])
        pace_shorten_pause(pace, 0);
    release->relay_takes_mail = true;
    pace_accepted(pace);
}

void pace_queue_done(struct pace_queue *release, const char *id)
{
    struct entry *entry = g_hash_table_lookup(release->known, id);
    if (entry && entry->arrives_by == WF_NEVER)
        forget(release, entry);
}

/* ---- whose turn it is ---- */

/* Two connections can finish in either order, so a letter about a case waits until the relay has
 * answered the letter before it about the same matter. */
static bool would_overtake(const struct pace_queue *release, const struct entry *entry)
{
    if (entry->rank != PACE_CASE)
        return false;
    for (const GList *at = release->released.head; at; at = at->next) {
        const struct entry *earlier = at->data;
        if (earlier->matter == entry->matter)
            return true;
    }
    return false;
}

static struct entry *first_of(const struct pace_queue *release, const GQueue *queue)
{
    const struct pace *pace = &release->pace;
    struct entry *entry = queue->head ? queue->head->data : NULL;
    if (!entry || entry->not_before > pace->now || would_overtake(release, entry))
        return NULL;
    return pace_allows(pace, entry->rank) ? entry : NULL;
}

/* Returns the next letter to release, or NULL.  The most urgent rank goes first, and within a rank, refused letters
 * go before paced ones if the relay takes mail.  If it does not, a refused letter leaves only as a probe, when
 * nothing else is under way and `probe_at` has come.  The probe is the letter that was tried longest ago, whatever
 * its rank, so one bad letter cannot hold up the rest. */
static struct entry *choose(struct pace_queue *release)
{
    const struct pace *pace = pace_now(release);
    struct entry *probe = NULL;
    if (!release->knows_use || wf_worker_is_paused(release->worker) ||
        wf_worker_is_draining(release->worker))
        return NULL;
    for (enum pace_rank rank = 0; rank < PACE_RANKS; rank++) {
        struct entry *refused = first_of(release, &release->refused[rank]);
        struct entry *paced = first_of(release, &release->paced[rank]);
        if (refused && release->relay_takes_mail)
            return refused;
        if (paced)
            return paced;
        if (refused && (!probe || refused->since < probe->since))
            probe = refused;
    }
    return !release->released.length && pace->now >= release->probe_at ? probe : NULL;
}

static void forget_missing(struct pace_queue *release, wf_time now)
{
    for (GList *at = release->released.head, *next; at; at = next) {
        struct entry *entry = at->data;
        next = at->next;
        if (now >= entry->arrives_by)
            forget(release, entry);
    }
}

wf_time pace_queue_turn(struct pace_queue *release, wf_time now)
{
    static const Endorse__V1__MailReleased message = ENDORSE__V1__MAIL_RELEASED__INIT;
    forget_missing(release, now);
    if (now >= release->read_at)
        read_store(release, now);
    if (!g_hash_table_size(release->known))
        return release->read_at;
    struct pace *pace = pace_now(release);
    for (struct entry *entry; (entry = choose(release));) {
        move(entry, &release->released);
        entry->arrives_by = now + ARRIVES_WITHIN;
        pace->under_way[entry->rank]++;
        courier_submit(release->worker, WF_MESSAGE_MAIL_RELEASED, "effect", entry->id, "released",
                       &message.base);
    }
    return now + MIN(pace_next_change(pace) - pace->now, WF_SECOND);
}

const struct pace *pace_queue_pace(struct pace_queue *release)
{
    return pace_now(release);
}

unsigned pace_queue_waiting(const struct pace_queue *release, enum pace_rank rank)
{
    return release->paced[rank].length + release->refused[rank].length;
}

bool pace_queue_is_engaged(struct pace_queue *release)
{
    return release->released.length > 0 || choose(release);
}

void pace_queue_destroy(struct pace_queue **release)
{
    if (!*release)
        return;
    g_hash_table_destroy((*release)->known);
    g_free((*release)->pace.log);
    g_clear_pointer(release, g_free);
}
