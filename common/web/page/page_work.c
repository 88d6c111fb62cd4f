/* Work that would hold up other pages, on a thread of its own.  The thread and its page take turns: while the page makes
 * a call for it, the thread waits.
 *
 * If a page that only reads is still working after a few seconds, it is "detached": its request is answered with the
 * address of a page that shows its progress, and it goes on without one.  It works only while that address is visited.
 * Once its work is over, a visit hands it a new request, which it answers as it would have answered the first. */
#include "page_site.h"

#include <pthread.h>
#include <sys/eventfd.h>
#include <unistd.h>

static const wf_time detached_after = 3 * WF_SECOND, rests_after = 15 * WF_SECOND,
                     dropped_after = 3 * WF_MINUTE;

struct page_work {
    struct page *page;
    page_work_f *function;
    void *context;
    pthread_t thread;
    int wake;           /* an eventfd, by which the thread gets the page another run */
    wf_time began;      /* monotonic */
    wf_time visited_at; /* business time; 0: it has never been detached */
    bool is_resting;    /* the page waits for a visit, and the thread for the page */

    pthread_mutex_t lock; /* of the rest */
    pthread_cond_t called;
    page_work_call_f *call; /* NULL: the thread is not waiting for one */
    void *argument;
    bool is_done, is_cancelled;
    struct page_progress progress;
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

void page_work_report(struct page_work *work, const char *step, size_t done, size_t all)
{
    pthread_mutex_lock(&work->lock);
    work->progress = (struct page_progress){.done = done, .all = all};
    (void)g_strlcpy(work->progress.step, step, sizeof work->progress.step);
    pthread_mutex_unlock(&work->lock);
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
    struct wf_clock *clock = wf_worker_clock(page_base(page)->worker);
    struct page_work *work = g_new(struct page_work, 1);
    *work = (struct page_work){page,
                               function,
                               context,
                               .wake = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK),
                               .began = clock->monotonic(clock),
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

static bool is_detached(const struct page_base *web)
{
    return web->work && web->work->visited_at && !web->ticket_count;
}

/* 0 unless the page is detached. */
static wf_time unvisited_for(const struct page_base *web)
{
    return is_detached(web) ? wf_worker_now(web->worker) - web->work->visited_at : 0;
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
    struct page_work *work = web->work;
    pthread_mutex_lock(&work->lock);
    bool is_done = work->is_done;
    work->is_resting = work->call && unvisited_for(web) > rests_after;
    /* Makes the call that the thread waits for, if any, and pauses until the thread wakes the page.  If the call
     * still lacks answers, those cause the next run instead. */
    if (!is_done && (!work->call || work->is_resting || make_call(page, work)))
        page_pause(page, WF_NEVER);
    work->progress.is_over = is_done || (web->run.failure && !page_is_waiting(page));
    /* The result, or the failure, is made when someone is there to get it. */
    if (work->progress.is_over && is_detached(web)) {
        work->is_resting = true;
        page_pause(page, WF_NEVER);
    }
    pthread_mutex_unlock(&work->lock);
    return is_done && !work->is_resting;
}

bool page_work_is_forgotten(const struct page *page)
{
    return unvisited_for(page_base(page)) > dropped_after;
}

static void detach(struct page_base *web)
{
    g_autofree char *url = g_strdup_printf("%s?%s%s" PAGE_WAITING "=%s", web->path, web->query,
                                           web->query[0] ? "&" : "", web->form_id);
    g_autofree char *escaped = g_uri_escape_string(url, PAGE_URL_MARKS, FALSE);
    struct wf_http_response response = {.status = 303};
    http_field(&response, "Location", escaped);
    page_answer_tickets(web, &response);
    web->work->visited_at = wf_worker_now(web->worker);
}

wf_time page_work_turn(struct page *page, wf_time monotonic)
{
    struct page_base *web = page_base(page);
    struct page_work *work = web->work;
    if (!work || !web->stops_when_gone)
        return WF_NEVER;
    bool is_over = page_work_progress(page).is_over;
    bool is_wanted = is_over ? !is_detached(web) : unvisited_for(web) <= rests_after;
    if (work->is_resting && (is_wanted || page_work_is_forgotten(page))) {
        work->is_resting = false;
        web->resume_at = 0;
    }
    if (is_over || !page_is_awaited(web))
        return WF_NEVER;
    if (monotonic < work->began + detached_after)
        return work->began + detached_after;
    detach(web);
    return WF_NEVER;
}

struct page *page_visit_detached(struct page *page, const char *id)
{
    const struct page_base *web = page_base(page);
    for (GList *link = web->site->pages.head; link; link = link->next) {
        struct page_base *other = link->data;
        if (is_detached(other) && strcmp(other->form_id, id) == 0 &&
            strcmp(other->owner, web->owner) == 0 && strcmp(other->path, web->path) == 0) {
            other->work->visited_at = wf_worker_now(web->worker);
            return link->data;
        }
    }
    return NULL;
}

struct page_progress page_work_progress(const struct page *page)
{
    struct page_work *work = page_base(page)->work;
    pthread_mutex_lock(&work->lock);
    struct page_progress progress = work->progress;
    pthread_mutex_unlock(&work->lock);
    return progress;
}

void page_hand_over(struct page *page, struct page *detached)
{
    struct page_base *from = page_base(page), *to = page_base(detached);
    memcpy(to->tickets, from->tickets, sizeof to->tickets);
    to->ticket_count = from->ticket_count;
    from->ticket_count = 0;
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
