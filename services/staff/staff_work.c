/* Lets a page's thread ask questions and begin a bulk act, which is many acts that intake stores as one and then
 * finishes by itself.  Only the page can send messages, so the thread hands each one over with page_work_call() and
 * waits for the answer.  make_question() and make_act() are the halves that run in the page.
 *
 * The thread waits for the results of a small bulk act.  For a large or slow one, staff_work_settle() leads to the
 * progress page. */
#include "staff_work.h"

#include "staff_texts.def"

enum { AWAITED_MAX = 500, TIMEOUT_MS = 10000 };

void staff_work_open(struct staff_work *work, const struct page *page)
{
    *work = (struct staff_work){.answers = json_array()};
    (void)g_strlcpy(work->id, page->web.form_id, sizeof work->id);
    (void)g_strlcpy(work->association, page->association, sizeof work->association);
}

void staff_work_close(struct staff_work *work)
{
    json_decref(work->answers);
    json_decref(work->results);
    g_free(work->problem);
}

void staff_work_end(struct staff_work *work)
{
    (void)json_array_clear(work->answers);
}

struct call {
    struct staff_work *work;
    struct page_call call;
    json_t *answer;
    bool is_ok;
};

/* Asks a question for the thread.  Its number differs from that of the same question asked by the
 * page, because the thread's answers are dropped and the page's must stay. */
static void make_question(struct page *page, void *argument)
{
    struct call *call = argument;
    struct page_call asked = call->call;
    asked.data = json_copy(asked.data);
    asked.number = 1;
    if (page->is_stand_in)
        wf_put_flag(asked.data, "isOwn", true);
    call->answer = page_query(page, &asked)->json;
    if (call->answer && json_array_append(call->work->answers, call->answer))
        call->answer = NULL;
}

static json_t *ask(void *context, enum wf_message owner, const char *view, json_t *arguments)
{
    struct staff_work *work = context;
    json_auto_t *asked = arguments;
    /* Once a bulk act has begun, the page must lead to it, whatever else fails. */
    struct call call = {work, .call = {owner, wf_service_name(wf_message_row(owner)->to),
                                       .data = asked, .is_optional = work->begun > 0}};
    wf_put_text(asked, "view", view);
    return page_work_call(work->thread, make_question, &call) ? call.answer : NULL;
}

static void make_act(struct page *page, void *argument)
{
    struct call *call = argument;
    struct staff_work *work = call->work;
    if (work->record)
        work->record(page, work->context);
    call->is_ok = page_act(page, &call->call)->is_ok;
    if (!call->is_ok && !page_is_waiting(page) && !work->problem)
        work->problem = g_strdup(wf_text_in(json_array_get(page->web.run.problems, 0), "sentence"));
}

static bool send_act(void *context, enum wf_message message, const char *to,
                     const ProtobufCMessage *payload)
{
    struct staff_work *work = context;
    g_autofree char *key = g_uuid_string_random();
    struct call call = {
        work, .call = {message, to, .payload = payload, .number = work->acts++, .key = key}};
    return page_work_call(work->thread, make_act, &call) && call.is_ok;
}

struct wf_bulk_port staff_work_port(struct staff_work *work, struct page_work *thread)
{
    work->thread = thread;
    return (struct wf_bulk_port){ask, work, .send = send_act};
}

void staff_work_do(struct staff_work *work, const struct wf_bulk *bulk, struct wf_bulk_head head)
{
    struct wf_bulk_port port = staff_work_port(work, work->thread);
    head.id = work->id;
    head.association = work->association;
    if (wf_bulk_is_idle(bulk, &head) || !wf_bulk_begin(bulk, &port, &head))
        return;
    work->begun = MAX(wf_bulk_items(bulk), 1);
    if (work->begun <= AWAITED_MAX && wf_bulk_wait(&port, work->id, TIMEOUT_MS))
        work->results = wf_bulk_rows(&port, WF_MESSAGE_BULKS_READ, "items",
                                     json_pack("{s:s}", "bulk", work->id));
}

static void free_sending(void *thing)
{
    struct staff_sending *sending = thing;
    staff_work_close(&sending->work);
    wf_bulk_free(&sending->bulk);
    g_free(sending);
}

struct staff_sending *staff_sending_create(struct page *page, const char *title)
{
    struct staff_sending *sending = g_new(struct staff_sending, 1);
    *sending = (struct staff_sending){.bulk = wf_bulk_create(), .title = title};
    staff_work_open(&sending->work, page);
    page_stash(page, sending, free_sending);
    return sending;
}

static void send_all(struct page_work *thread, void *context)
{
    struct staff_sending *sending = context;
    sending->work.thread = thread;
    staff_work_do(&sending->work, sending->bulk,
                  (struct wf_bulk_head){.kind = "act", .title = sending->title});
}

bool staff_sending_await(struct page *page, struct staff_sending *sending)
{
    return page_await_work(page, send_all, sending);
}

enum staff_sent staff_bulk_sent(struct page *page)
{
    const json_t *bulk = page_ask(page, WF_MESSAGE_BULKS_READ, "intake",
                                  json_pack("{s:s s:s}", "view", "one", "bulk", page->web.form_id));
    if (json_object_size(bulk) == 0)
        return STAFF_UNSENT;
    return wf_flag_in(bulk, "isDone") ? STAFF_FINISHED : STAFF_RUNNING;
}

const char *staff_progress_url(struct page *page, const char *bulk)
{
    return staff_url(page, "/progress/%s", bulk);
}

const char *staff_how_far(struct page *page, const json_t *bulk)
{
    return page_format_text(page, TEXT_HOW_FAR, {"done", wf_number(wf_number_in(bulk, "done"))},
                            {"all", wf_number(wf_number_in(bulk, "items"))});
}

bool staff_work_settle(struct page *page, struct staff_work *work)
{
    if (work->record && work->acts)
        work->record(page, work->context);
    if (work->problem)
        page_problem(page, NULL, work->problem[0] ? work->problem : TEXT_TRY_LATER);
    if (work->begun && !work->results) {
        staff_record_result(
            page, page_format_text(page, TEXT_BULK_BEGUN, {"count", wf_number(work->begun)}));
        page_done(page, staff_progress_url(page, work->id), NULL);
        return false;
    }
    /* The Record counts the items, and not the acts that stored them. */
    if (work->results && work->acts) {
        page->web.acts_failed = (unsigned)SUM_IN(one, work->results, wf_flag_in(one, "isRefused"));
        page->web.acts_ok = (unsigned)json_array_size(work->results) - page->web.acts_failed;
    }
    return true;
}

const json_t *staff_bulks(struct page *page)
{
    return staff_ask_rows(page, WF_MESSAGE_BULKS_READ, "intake",
                          json_pack("{s:s s:b}", "view", "list", "isOwn", page->is_stand_in));
}
