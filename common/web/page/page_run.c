/* Runs a page, which is one request and the function that serves it.  That function never waits: if it needs an answer
 * that has not come, the run ends, and page_run calls it again from the top when the answers are there.  The first run
 * that waits for nothing sends the response and frees the page.
 *
 * Memory that is given to page_keep or page_own lasts until the end of the run.  A stash lasts across runs. */
#include "page_site.h"

#include <malloc.h>
#include <sodium.h>

enum { RUNS_MAX = 2000 /* a page that asks something new in every run is a mistake */ };

void page_wipe(void *memory)
{
    if (memory)
        explicit_bzero(memory, malloc_usable_size(memory));
    free(memory);
}

struct page *page_create(struct page_site *site, page_f *serve)
{
    struct page *page = g_malloc0(site->style->size);
    struct page_base *web = page_base(page);
    struct wf_clock *clock = wf_worker_clock(site->worker);
    uint8_t random[PAGE_HEX / 2];
    *web = (struct page_base){.worker = site->worker,
                              .site = site,
                              .serve = serve,
                              .fields = json_object(),
                              .now = wf_worker_now(site->worker),
                              .began = clock->wall(clock),
                              .link = {.data = page},
                              .resume_at = WF_NEVER};
    randombytes_buf(random, sizeof random);
    (void)sodium_bin2hex(web->form_id, sizeof web->form_id, random, sizeof random);
    page_calls_open(page);
    g_queue_push_tail_link(&site->pages, &web->link);
    return page;
}

void page_free(struct page *page)
{
    struct page_base *web = page_base(page);
    page_end_work(page);
    if (web->site->style->release)
        web->site->style->release(page);
    g_queue_unlink(&web->site->pages, &web->link);
    page_stash(page, NULL, NULL);
    g_queue_clear(&web->unsent);
    g_hash_table_destroy(web->calls);
    g_clear_pointer(&web->uploads, g_hash_table_destroy);
    json_decref(web->fields);
    json_decref(web->typed);
    json_decref(web->headers);
    g_free(web->path);
    g_free(web->query);
    page_wipe(page);
}

/* A twin is a page that is still serving the same form for the same browser, as after a double click.  Its response
 * then answers this request too. */
bool page_joins_its_twin(struct page *page)
{
    const struct page_base *web = page_base(page);
    for (GList *link = web->site->pages.head; link; link = link->next) {
        struct page_base *twin = link->data;
        if (twin == web || strcmp(twin->form_id, web->form_id) != 0 ||
            twin->ticket_count == PAGE_TICKETS ||
            g_strcmp0(page_header(link->data, "Cookie"), page_header(page, "Cookie")) != 0)
            continue;
        twin->tickets[twin->ticket_count++] = web->tickets[0];
        return true;
    }
    return false;
}

void page_answer_tickets(struct page_base *web, const struct wf_http_response *response)
{
    for (size_t i = 0; i < web->ticket_count; i++)
        wf_http_answer(web->site->http, web->tickets[i], response);
    web->ticket_count = 0;
}

static void answer(struct page *page)
{
    struct page_base *web = page_base(page);
    const struct page_style *style = web->site->style;
    enum page_failure failure = web->run.failure;
    if (failure || !web->run.response.status) {
        if (!failure)
            page_report_failure(page, "why=%s", "the page gave no answer");
        web->run.failure = PAGE_NO_FAILURE;
        web->run.response = (struct wf_http_response){0};
        web->run.leads_to = NULL;
        json_array_clear(web->run.problems);
        style->show_failure(page, failure ? failure : PAGE_BROKEN);
    }
    if (style->before_answer)
        style->before_answer(page);
    page_answer_tickets(web, &web->run.response);
}

static void begin_run(struct page *page)
{
    struct page_base *web = page_base(page);
    web->run =
        (struct page_run){.texts = g_ptr_array_new_with_free_func(page_wipe), .kept = json_array()};
    web->run.problems = page_keep(page, json_array());
    web->run.boxes = page_keep(page, json_array());
    if (web->site->style->begin_run)
        web->site->style->begin_run(page);
}

static void release_run(struct page *page)
{
    g_ptr_array_unref(page_base(page)->run.texts);
    json_decref(page_base(page)->run.kept);
}

void page_give_up(struct page *page)
{
    if (page_base(page)->ticket_count) {
        begin_run(page);
        page_base(page)->run.failure = PAGE_UNAVAILABLE;
        answer(page);
        release_run(page);
    }
    page_free(page);
}

bool page_is_awaited(const struct page_base *web)
{
    for (size_t i = 0; i < web->ticket_count; i++) {
        if (wf_http_is_awaited(web->site->http, web->tickets[i]))
            return true;
    }
    return false;
}

bool page_is_unwanted(const struct page *page)
{
    const struct page_base *web = page_base(page);
    if (!web->stops_when_gone || web->acts_ok || web->acts_failed)
        return false;
    return web->ticket_count ? !page_is_awaited(web) : page_work_is_forgotten(page);
}

void page_run(struct page *page)
{
    struct page_base *web = page_base(page);
    const struct page_style *style = web->site->style;
    wf_forget_missing();
    /* A page cannot be freed while a call is under way, since the reply refers to it. */
    if (!web->flying && !web->unsent.length && page_is_unwanted(page)) {
        page_give_up(page);
        return;
    }
    begin_run(page);
    if (web->runs++ < RUNS_MAX)
        web->serve(page);
    else
        page_report_failure(page, "why=%s", "the page never stops asking");
    if (style->end_run)
        style->end_run(page);
    bool is_over = !page_is_waiting(page);
    if (is_over && !web->run.failure && wf_missing_member()) {
        page_report_failure(page, "missing=%s", wf_missing_member());
        web->run.failure = PAGE_BROKEN;
    }
    if (is_over && web->ticket_count)
        answer(page);
    release_run(page);
    if (is_over)
        page_free(page);
    else
        (void)page_calls_send(page);
}

bool page_is_waiting(const struct page *page)
{
    const struct page_run *run = &page_base(page)->run;
    return run->awaits_answer || run->awaits_act;
}

json_t *page_keep(struct page *page, json_t *value)
{
    if (value)
        wf_append(page_base(page)->run.kept, value);
    return value;
}

const char *page_own(struct page *page, char *text)
{
    g_ptr_array_add(page_base(page)->run.texts, text);
    return text;
}

const char *page_own_buffer(struct page *page, struct wf_buffer *buffer)
{
    const char *text = page_own(page, (char *)wf_buffer_string(buffer));
    *buffer = (struct wf_buffer){0};
    return text;
}

void page_stash(struct page *page, void *thing, void (*release)(void *thing))
{
    struct page_base *web = page_base(page);
    if (web->stash && web->stash != thing)
        web->release_stash(web->stash);
    web->stash = thing;
    web->release_stash = release;
}

void *page_stashed(const struct page *page)
{
    return page_base(page)->stash;
}

const char *page_format(struct page *page, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    char *text = g_strdup_vprintf(format, arguments);
    va_end(arguments);
    return page_own(page, text);
}

const char *page_join(struct page *page, const char *first, const char *separator,
                      const char *second)
{
    return page_format(page, "%s%s%s", first, first[0] && second[0] ? separator : "", second);
}

const char *page_format_values(struct page *page, const char *text, const struct wf_value *values,
                               size_t count)
{
    struct wf_buffer formatted = {0};
    wf_format_values(&formatted, text, values, count);
    GString *sentence = g_string_new(wf_buffer_string(&formatted));
    wf_buffer_fini(&formatted);
    (void)g_string_replace(sentence, ".m..", ".m.", 0); /* a time at the end of a sentence */
    return page_own(page, g_string_free(sentence, FALSE));
}
