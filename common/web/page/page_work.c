/* Work that would hold up other pages, on a thread of its own.  The thread and its page take turns: while the page makes
 * a call for it, the thread waits. */
#include "page_site.h"

#include <pthread.h>
#include <sys/eventfd.h>
#include <unistd.h>

struct page_work {
    struct page *page;
    page_work_f *function;
    void *context;
    pthread_t thread;
    int wake; /* an eventfd, by which the thread gets the page another run */

    pthread_mutex_t lock; /* of the rest */
    pthread_cond_t called;
    page_work_call_f *call; /* NULL: the thread is not waiting for one */
    void *argument;
    bool is_done, is_cancelled;
};

static void *run_work(void *pointer)
{
    struct page_work *work = pointer;
    work->function(work, work->context);
    pthread_mutex_lock(&work->lock);
    work->is_done = true;
    pthread_mutex_unlock(&work->lock);
    (void)eventfd_write(work->wake, 1);
    return NULL;
}

bool page_work_call(struct page_work *work, page_work_call_f *call, void *argument)
{
    pthread_mutex_lock(&work->lock);
    work->call = call;
    work->argument = argument;
    (void)eventfd_write(work->wake, 1);
    while (work->call && !work->is_cancelled)
        pthread_cond_wait(&work->called, &work->lock);
    bool is_made = !work->is_cancelled;
    pthread_mutex_unlock(&work->lock);
    return is_made;
}

static void on_wake(void *context, int fd, int ready)
{
    const struct page_work *work = context;
    eventfd_t count = 0;
    (void)ready;
    (void)eventfd_read(fd, &count);
    page_base(work->page)->resume_at = 0;
}

static struct page_work *start(struct page *page, page_work_f *function, void *context)
{
    struct page_work *work = g_new(struct page_work, 1);
    *work = (struct page_work){page,
                               function,
                               context,
                               .wake = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK),
                               .lock = PTHREAD_MUTEX_INITIALIZER,
                               .called = PTHREAD_COND_INITIALIZER};
    if (work->wake >= 0 && pthread_create(&work->thread, NULL, run_work, work) == 0) {
        wf_bus_watch(wf_worker_bus(page_base(page)->worker), work->wake, WF_WATCH_READ, on_wake,
                     work);
        return work;
    }
    if (work->wake >= 0)
        (void)close(work->wake);
    g_free(work);
    return NULL;
}

/* True once the call has all its answers. */
static bool make_call(struct page *page, struct page_work *work)
{
    struct page_base *web = page_base(page);
    web->is_in_work = true;
    work->call(page, work->argument);
    web->is_in_work = false;
    if (page_is_waiting(page) || web->run.failure)
        return false;
    page_forget_work(page);
    work->call = NULL;
    pthread_cond_signal(&work->called);
    return true;
}

bool page_await_work(struct page *page, page_work_f *function, void *context)
{
    struct page_base *web = page_base(page);
    if (page_is_waiting(page) || web->run.failure)
        return false;
    if (!web->work)
        web->work = start(page, function, context);
    if (!web->work) {
        web->run.failure = PAGE_UNAVAILABLE;
        return false;
    }
    pthread_mutex_lock(&web->work->lock);
    bool is_done = web->work->is_done;
    /* Makes the call that the thread waits for, if any, and pauses until the thread wakes the page.  If the call
     * still lacks answers, those cause the next run instead. */
    if (!is_done && (!web->work->call || make_call(page, web->work)))
        page_pause(page, WF_NEVER);
    pthread_mutex_unlock(&web->work->lock);
    return is_done;
}

void page_end_work(struct page *page)
{
    struct page_work *work = g_steal_pointer(&page_base(page)->work);
    if (!work)
        return;
    pthread_mutex_lock(&work->lock);
    work->is_cancelled = true;
    pthread_cond_signal(&work->called);
    pthread_mutex_unlock(&work->lock);
    pthread_join(work->thread, NULL);
    wf_bus_watch(wf_worker_bus(page_base(page)->worker), work->wake, 0, NULL, NULL);
    (void)close(work->wake);
    g_free(work);
}
