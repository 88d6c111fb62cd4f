/* Scans a mailbox for returned mail on a thread of its own (wf_mailbox.h), and wakes the worker's loop through an
 * eventfd.  Each message is OFFERED by that thread, and then TAKEN and SETTLED by the loop.
 *
 * The watching thread hands over one message at a time and waits until it is settled, so a bounce
 * is never deleted before it is stored. */
#include "wf_mailbox.h"

#include "wf_error.h"

#include <glib.h>
#include <pthread.h>
#include <signal.h>
#include <sys/eventfd.h>
#include <unistd.h>

/* After a refused login, the pause is this many times as long. Providers lock an account after many failed logins,
 * which would stop the letters too.  A mailbox that no one asked for may refuse for good, and so is tried more rarely. */
enum { PAUSES_AFTER_REFUSAL = 5, PAUSES_AFTER_REFUSAL_OF_DEFAULT = 60 };

struct wf_mailbox_watch {
    struct wf_mailbox *mailbox;
    wf_time pause;
    int wake;
    GThread *thread;

    GMutex lock; /* for what is below */
    GCond changed;
    enum { SETTLED, OFFERED, TAKEN } phase;
    struct wf_bytes message;
    enum wf_mailbox_fate fate;
    struct wf_mailbox_scan found;
    bool has_result, is_ending;
};

/* ---- the watching thread ---- */

static enum wf_mailbox_fate offer(void *context, struct wf_bytes message)
{
    struct wf_mailbox_watch *watch = context;
    g_mutex_lock(&watch->lock);
    watch->message = message;
    watch->phase = OFFERED;
    (void)eventfd_write(watch->wake, 1);
    while (watch->phase != SETTLED && !watch->is_ending)
        g_cond_wait(&watch->changed, &watch->lock);
    enum wf_mailbox_fate fate = watch->phase == SETTLED ? watch->fate : WF_MAILBOX_LATER;
    g_mutex_unlock(&watch->lock);
    return fate;
}

static void *run(void *context)
{
    struct wf_mailbox_watch *watch = context;
    int pauses =
        watch->mailbox->is_default ? PAUSES_AFTER_REFUSAL_OF_DEFAULT : PAUSES_AFTER_REFUSAL;
    for (bool is_ending = false; !is_ending;) {
        struct wf_mailbox_scan found = {0};
        watch->mailbox->scan(watch->mailbox, offer, watch, &found);
        wf_time pause = watch->pause * (found.is_refused ? pauses : 1);
        gint64 until = g_get_monotonic_time() + pause * G_TIME_SPAN_MILLISECOND;
        g_mutex_lock(&watch->lock);
        watch->found = found;
        watch->has_result = true;
        (void)eventfd_write(watch->wake, 1);
        while (!watch->is_ending && g_cond_wait_until(&watch->changed, &watch->lock, until))
            continue;
        is_ending = watch->is_ending;
        g_mutex_unlock(&watch->lock);
    }
    return NULL;
}

/* ---- the loop's thread ---- */

struct wf_mailbox_watch *wf_mailbox_watch_create(struct wf_mailbox *mailbox, wf_time pause)
{
    struct wf_mailbox_watch *watch = g_new0(struct wf_mailbox_watch, 1);
    sigset_t all, before;
    watch->mailbox = mailbox;
    watch->pause = pause;
    watch->wake = eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC);
    WF_ASSERT(watch->wake >= 0);
    g_mutex_init(&watch->lock);
    g_cond_init(&watch->changed);
    /* The thread starts with signals blocked, since the main loop handles them. */
    (void)sigfillset(&all);
    (void)pthread_sigmask(SIG_SETMASK, &all, &before);
    watch->thread = g_thread_new("mailbox", run, watch);
    (void)pthread_sigmask(SIG_SETMASK, &before, NULL);
    return watch;
}

int wf_mailbox_watch_fd(const struct wf_mailbox_watch *watch)
{
    return watch->wake;
}

bool wf_mailbox_watch_take(struct wf_mailbox_watch *watch, struct wf_bytes *message)
{
    g_mutex_lock(&watch->lock);
    bool is_offered = watch->phase == OFFERED;
    if (is_offered) {
        watch->phase = TAKEN;
        *message = watch->message;
    }
    g_mutex_unlock(&watch->lock);
    return is_offered;
}

void wf_mailbox_watch_settle(struct wf_mailbox_watch *watch, enum wf_mailbox_fate fate)
{
    g_mutex_lock(&watch->lock);
    WF_ASSERT(watch->phase == TAKEN);
    watch->phase = SETTLED;
    watch->fate = fate;
    g_cond_signal(&watch->changed);
    g_mutex_unlock(&watch->lock);
}

bool wf_mailbox_watch_result(struct wf_mailbox_watch *watch, struct wf_mailbox_scan *found)
{
    g_mutex_lock(&watch->lock);
    bool has_result = watch->has_result;
    if (has_result)
        *found = watch->found;
    watch->has_result = false;
    g_mutex_unlock(&watch->lock);
    return has_result;
}

void wf_mailbox_watch_destroy(struct wf_mailbox_watch **watch_at)
{
    struct wf_mailbox_watch *watch = g_steal_pointer(watch_at);
    g_mutex_lock(&watch->lock);
    watch->is_ending = true;
    g_cond_signal(&watch->changed);
    g_mutex_unlock(&watch->lock);
    watch->mailbox->cut(watch->mailbox);
    (void)g_thread_join(watch->thread);
    watch->mailbox->destroy(watch->mailbox);
    g_cond_clear(&watch->changed);
    g_mutex_clear(&watch->lock);
    (void)close(watch->wake);
    g_free(watch);
}
