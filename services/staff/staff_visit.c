/* The life of a visit: its runs, and their memory. */
#include "staff_visit.h"

#include "wf_log.h"

#include <sodium.h>

enum { RUNS_MOST = 2000 /* a page that asks something new in every run is a mistake */ };

struct staff_visit *staff_visit_create(struct staff_server *server, staff_page_f *serve)
{
    struct staff_visit *visit = g_new0(struct staff_visit, 1);
    uint8_t random[STAFF_HEX / 2];
    randombytes_buf(random, sizeof random);
    (void)sodium_bin2hex(visit->form_id, sizeof visit->form_id, random, sizeof random);
    visit->server = server;
    visit->serve = serve;
    visit->began = visit->drawn = staff_wall(server);
    visit->fields = json_object();
    visit->names = json_object();
    visit->page = (struct staff_page){.worker = server->worker,
                                      .intake = server->intake,
                                      .association = visit->association,
                                      .id = visit->params.values[0],
                                      .second_id = visit->params.values[1],
                                      .account = visit->account,
                                      .form_id = visit->form_id,
                                      .now = wf_worker_now(server->worker)};
    staff_calls_open(visit);
    g_queue_push_tail(&server->visits, visit);
    return visit;
}

void staff_visit_free(struct staff_visit *visit)
{
    g_queue_remove(&visit->server->visits, visit);
    staff_stash(&visit->page, NULL, NULL);
    g_queue_clear(&visit->unsent);
    g_hash_table_destroy(visit->calls);
    g_clear_pointer(&visit->uploads, g_hash_table_destroy);
    json_decref(visit->fields);
    json_decref(visit->names);
    g_free(visit->path);
    g_free(visit->query);
    g_free(visit->cookies);
    g_free(visit);
}

/* The policies may have been reloaded since the last run. */
static void begin_run(struct staff_visit *visit)
{
    struct staff_page *page = &visit->page;
    struct staff_run *run = &visit->run;
    *run =
        (struct staff_run){.texts = g_ptr_array_new_with_free_func(g_free), .kept = json_array()};
    run->problems = staff_keep(page, json_array());
    run->alarms = staff_keep(page, json_array());
    run->todos = staff_keep(page, json_array());
    run->besides = staff_keep(page, json_array());
    run->wanted_names = staff_keep(page, json_object());
    page->book = visit->server->book;
    page->policy = wf_policy_association(page->book, page->association);
    page->locale = page->policy ? page->policy->locale : "en-US";
    page->today = staff_date_of(page, page->now);
    page->role = 0;
    page->is_stand_in = false;
    page->person = "";
}

static void answer(struct staff_visit *visit)
{
    struct staff_run *run = &visit->run;
    if (run->failure || !run->response.status)
        staff_show_failure(&visit->page);
    else if (run->leads_to && visit->page.is_post && visit->acts_ok && !visit->acts_unsure)
        staff_remember(visit->server->sent_forms, visit->form_id, json_string(run->leads_to));
    http_field(&run->response, "Cache-Control", "no-store");
    for (size_t i = 0; i < visit->ticket_count; i++)
        wf_http_answer(visit->server->http, visit->tickets[i], &run->response);
}

void staff_visit_run(struct staff_visit *visit)
{
    struct staff_page *page = &visit->page;
    begin_run(visit);
    if (visit->runs++ < RUNS_MOST)
        visit->serve(page);
    else
        wf_log(WF_LOG_PAGE_BROKEN, "why=%s", "the page never stops asking");
    staff_ask_names(page);
    if (!staff_is_waiting(page))
        staff_record_end(page);
    bool is_over = !staff_is_waiting(page);
    if (is_over && visit->ticket_count)
        answer(visit);
    g_ptr_array_unref(visit->run.texts);
    json_decref(visit->run.kept);
    if (is_over)
        staff_visit_free(visit);
    else
        (void)staff_calls_send(visit);
}

bool staff_is_waiting(const struct staff_page *page)
{
    const struct staff_run *run = &visit_of(page)->run;
    return run->awaits_answer || run->awaits_act;
}

json_t *staff_keep(struct staff_page *page, json_t *value)
{
    if (value)
        json_array_append_new(visit_of(page)->run.kept, value);
    return value;
}

const char *staff_own(struct staff_page *page, char *text)
{
    g_ptr_array_add(visit_of(page)->run.texts, text);
    return text;
}

const char *staff_own_buffer(struct staff_page *page, struct wf_buffer *buffer)
{
    const char *text = staff_own(page, g_strdup(wf_buffer_string(buffer)));
    wf_buffer_fini(buffer);
    return text;
}

void staff_stash(struct staff_page *page, void *thing, void (*release)(void *thing))
{
    struct staff_visit *visit = visit_of(page);
    if (visit->stash && visit->stash != thing)
        visit->release_stash(visit->stash);
    visit->stash = thing;
    visit->release_stash = release;
}

void *staff_stashed(const struct staff_page *page)
{
    return visit_of(page)->stash;
}
