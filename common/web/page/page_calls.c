/* Sends a page's questions and acts to the programs that own the data.  A page function never waits.  A call whose
 * answer has not come returns an empty one, and the function runs again from the top once all answers are there.  So
 * each call is kept in a struct call under a key that is the same in every run, and later runs find its answer there.
 *
 * An act's key is also its idempotency key, unless the page gives one, so a form that is sent twice acts once.  A TRIAL
 * is a dry run.  A SIDE_ACT is sent even if the form has problems, and the page handles failure.  Where the site
 * retries, a call that is answered BUSY is sent again until its timeout. */
#include "page_site.h"

#include "wf_config.h"
#include "wf_json.h"
#include "wf_loading.h"
#include "wf_log.h"
#include "wf_results.h"
#include "wf_seal.h"
#include "wf_slice.h"

#include <sodium.h>

#include "page_kit_texts.def"

#define RESULT(kind) ENDORSE__V1__RESULT_KIND__RESULT_KIND_##kind
enum {
    FLYING_MAX = 64,
    PAUSE_MIN_MS = 5,
    PAUSE_MAX_MS = 250,
    LOADING_PAUSE_MS = 40,
    ARENA_MIN = 64 * 1024,
    ARENA_FACTOR = 32
};
static const wf_time usual_timeout = 10 * WF_SECOND;

/* The numbers are part of an act's key, so a form that is sent again after an upgrade must find them unchanged. */
enum call_kind { QUESTION = 0, TRIAL = 2, ACT = 3, SIDE_ACT = 4 };

struct call {
    struct page_answer answer;
    struct page *page;
    enum call_kind kind;
    enum wf_message message;
    char key[PAGE_HEX + 1];
    char *to, *actor, *given_key, *reason, *text;
    char *loading; /* the text of the last reply, if the owner is still loading */
    unsigned instance;
    struct wf_buffer bytes;           /* the payload, then the answer's */
    struct wf_buffer result_question; /* packed in the run, since only a run knows who asks */
    struct wf_arena arena;
    const void *unpacked;
    json_t *first, *list; /* of a list: its arguments, and the slices so far */
    bool is_of_work;
    bool is_pending; /* stored; its result is being asked for */
    wf_time timeout, send_at, pause, deadline;
};

static const struct page_answer not_yet = {.reason = "", .text = ""};

/* A payload may hold a link's token or an exam's text. */
static void wipe(struct wf_buffer *bytes)
{
    page_wipe(bytes->data);
    *bytes = (struct wf_buffer){0};
}

static void free_call(gpointer pointer)
{
    struct call *call = pointer;
    json_decref(call->answer.json);
    json_decref(call->first);
    json_decref(call->list);
    wipe(&call->bytes);
    wf_buffer_fini(&call->result_question);
    if (call->arena.memory)
        explicit_bzero(call->arena.memory, call->arena.used);
    wf_arena_fini(&call->arena);
    g_free(call->to);
    g_free(call->actor);
    g_free(call->given_key);
    g_free(call->reason);
    g_free(call->text);
    g_free(call->loading);
    g_free(call);
}

void page_calls_open(struct page *page)
{
    page_base(page)->calls = g_hash_table_new_full(g_str_hash, g_str_equal, NULL, free_call);
}

static wf_time monotonic(const struct page *page)
{
    struct wf_clock *clock = wf_worker_clock(page_base(page)->worker);
    return clock->monotonic(clock);
}

/* ---- payloads ---- */

static void pack_signed(Endorse__V1__StaffQuestion question, const json_t *arguments,
                        struct wf_buffer *packed)
{
    char *json = json_dumps(arguments, JSON_COMPACT | JSON_ENSURE_ASCII);
    question.json = json ? json : "{}";
    wf_pack(&question.base, packed);
    free(json);
}

static void pack_question(const struct page *page, const json_t *arguments,
                          struct wf_buffer *packed)
{
    Endorse__V1__StaffQuestion question = ENDORSE__V1__STAFF_QUESTION__INIT;
    page_base(page)->site->style->sign(page, &question);
    pack_signed(question, arguments, packed);
}

static int pack(struct page *page, const struct page_call *wanted, struct wf_buffer *packed,
                char path[static WF_PATH_MAX], struct wf_error *error)
{
    const struct wf_message_row *row = wf_message_row(wanted->message);
    const ProtobufCMessage *message = wanted->payload;
    struct wf_arena arena;
    if (!message && row->descriptor == &endorse__v1__staff_question__descriptor) {
        pack_question(page, wanted->data, packed);
        return 0;
    }
    wf_arena_init(&arena, message ? WF_KIB : ARENA_MIN + 4 * row->bytes_max);
    if (!message)
        message = wf_json_read(wanted->data ? wanted->data : page_keep(page, json_object()),
                               row->descriptor, &arena, path, error);
    bool is_good = message && (!(row->from & WF_FROM_PORTAL) ||
                               wf_validate_subject(message, row->kind, path, error) == 0);
    if (is_good)
        wf_pack(message, packed);
    wf_arena_fini(&arena);
    if (is_good && packed->length > row->bytes_max)
        return wf_fail(error, WF_INVALID, "%s", TEXT_TOO_MUCH);
    return is_good ? 0 : -1;
}

bool page_pack(struct page *page, const struct page_call *call, struct wf_buffer *packed)
{
    struct wf_error error = {0};
    char path[WF_PATH_MAX] = "";
    bool is_packed = pack(page, call, packed, path, &error) == 0;
    json_decref(call->data);
    if (!is_packed)
        page_problem(page, call->field, error.text);
    return is_packed;
}

/* ---- answers ---- */

static void settle(struct call *call, enum wf_reply reply, const char *reason, const char *text)
{
    struct page_base *web = page_base(call->page);
    call->answer.has_come = true;
    call->answer.reply = reply;
    call->answer.is_ok = reply == WF_REPLY_OK;
    call->answer.reason = call->reason = g_strdup(reason);
    call->answer.text = call->text = g_strdup(text);
    if (call->kind != ACT)
        return;
    web->acts_ok += call->answer.is_ok;
    web->acts_failed += !call->answer.is_ok;
    web->acts_unsure += reply == WF_REPLY_BUSY;
}

static void give_up(struct call *call)
{
    const char *text = call->kind == ACT ? TEXT_UNSURE
                       : call->loading   ? call->loading
                                         : TEXT_TRY_AGAIN;
    settle(call, WF_REPLY_BUSY, call->is_pending ? "pending" : "no-answer",
           call->is_pending ? TEXT_PENDING : text);
}

/* After an act has timed out, the unsent calls with the same message fail at once.  Otherwise each
 * act of a long list would wait for its own timeout. */
static void give_up_similar(const struct call *call)
{
    GQueue *unsent = &page_base(call->page)->unsent;
    for (guint left = unsent->length; left; left--) {
        struct call *other = g_queue_pop_head(unsent);
        if (other->message == call->message && call->kind != QUESTION)
            give_up(other);
        else
            g_queue_push_tail(unsent, other);
    }
}

static void retry_or_give_up(struct call *call)
{
    call->pause =
        CLAMP(2 * call->pause, PAUSE_MIN_MS, call->loading ? LOADING_PAUSE_MS : PAUSE_MAX_MS);
    call->send_at = monotonic(call->page) + call->pause;
    if (call->send_at < call->deadline) {
        g_queue_push_head(&page_base(call->page)->unsent, call);
        return;
    }
    give_up(call);
    if (!call->is_pending)
        give_up_similar(call);
}

static void keep_payload(struct call *call, struct wf_bytes payload)
{
    wipe(&call->bytes);
    if (!payload.length)
        return;
    wf_buffer_append(&call->bytes, payload.data, payload.length);
    call->answer.payload = wf_buffer_bytes(&call->bytes);
    if (payload.data[0] == '{' || payload.data[0] == '[')
        call->answer.json = json_loadb((const char *)payload.data, payload.length, 0, NULL);
}

/* Asks for the next slice without running the page, since a run for each slice would take quadratic time. */
static void take_slice(struct call *call, struct wf_bytes payload)
{
    Endorse__V1__StaffQuestion *question =
        endorse__v1__staff_question__unpack(NULL, call->bytes.length, call->bytes.data);
    keep_payload(call, payload);
    json_auto_t *slice = g_steal_pointer(&call->answer.json),
                *next = wf_slices_add(call->list, call->first, slice);
    wipe(&call->bytes);
    call->answer.payload = (struct wf_bytes){0};
    if (!next) {
        call->answer.json = slice ? json_incref(call->list) : NULL;
        settle(call, WF_REPLY_OK, "", "");
    } else if (page_is_unwanted(call->page)) {
        give_up(call);
    } else {
        pack_signed(*question, next, &call->bytes);
        call->deadline = call->pause = 0;
        g_queue_push_tail(&page_base(call->page)->unsent, call);
    }
    endorse__v1__staff_question__free_unpacked(question, NULL);
}

static bool is_event(const struct call *call)
{
    return g_str_has_prefix(call->to, "intake/application/") ||
           g_str_has_prefix(call->to, "intake/person/");
}

/* The act is stored but not decided yet, so the call turns into a repeated question about its result. */
static void await_result(struct call *call)
{
    call->is_pending = true;
    if (!call->result_question.length) {
        give_up(call);
        return;
    }
    wipe(&call->bytes);
    wf_buffer_append(&call->bytes, call->result_question.data, call->result_question.length);
    retry_or_give_up(call);
}

/* Whether the site resends a call that is answered BUSY, and waits for an event's pending result. */
static bool is_patient(const struct call *call)
{
    return page_base(call->page)->site->style->retries;
}

/* Settles an act or a trial from its reply, or starts to ask for its result if that is still pending.  Only an
 * event's payload is read as an EventResult. */
static void take_result(struct call *call, const struct wf_outcome *outcome)
{
    struct wf_outcome readable = *outcome;
    struct wf_arena arena;
    if (!is_event(call))
        readable.payload.length = 0;
    wf_arena_init(&arena, WF_KIB + 2 * readable.payload.length);
    const Endorse__V1__EventResult *result = wf_result_of(&readable, &arena);
    Endorse__V1__ResultKind kind = result ? result->kind : RESULT(APPLIED);
    if (kind == RESULT(PENDING) && call->kind != TRIAL &&
        (is_patient(call) || strcmp(outcome->reason, "parked") == 0)) {
        await_result(call);
    } else {
        keep_payload(call, outcome->payload);
        call->answer.is_unchanged = kind == RESULT(UNCHANGED);
        settle(call, kind == RESULT(REFUSED) ? WF_REPLY_REFUSED : WF_REPLY_OK,
               result ? result->reason : "", result ? result->text : "");
    }
    wf_arena_fini(&arena);
}

static void on_reply(void *context, const struct wf_outcome *outcome)
{
    struct call *call = context;
    struct page_base *web = page_base(call->page);
    enum wf_reply reply = outcome->reply;
    bool is_question = call->kind == QUESTION;
    web->flying--;
    call->answer.retry_after_ms = outcome->retry_after_ms;
    /* Any real reply updates call->loading.  A timeout keeps it, since the progress reported earlier still holds. */
    if (strcmp(outcome->reason, "no-answer") != 0) {
        g_free(call->loading);
        call->loading = wf_loading_percent(outcome->text) >= 0 ? g_strdup(outcome->text) : NULL;
    }
    if (reply == WF_REPLY_BUSY && (is_patient(call) || (call->loading && is_question))) {
        retry_or_give_up(call);
    } else if (reply == WF_REPLY_BUSY) {
        give_up(call);
    } else if (!is_question &&
               (reply == WF_REPLY_OK || reply == WF_REPLY_REFUSED || reply == WF_REPLY_DUPLICATE)) {
        take_result(call, outcome);
    } else if (!is_question && reply == WF_REPLY_CONFLICT) {
        /* The form was sent before, and its act then carried another time. */
        settle(call, call->kind == SIDE_ACT ? WF_REPLY_OK : reply, outcome->reason,
               TEXT_SENT_BEFORE);
    } else if (call->list && reply == WF_REPLY_OK) {
        take_slice(call, outcome->payload);
    } else {
        keep_payload(call, outcome->payload);
        settle(call, reply, outcome->reason, outcome->text);
    }
    if (web->flying || web->unsent.length)
        (void)page_calls_send(call->page);
    else
        page_run(call->page);
}

/* ---- sending ---- */

static void send_call(struct call *call, wf_time now)
{
    struct page_base *web = page_base(call->page);
    const char *key = call->given_key ? call->given_key : call->key;
    if (!call->deadline)
        call->deadline = now + call->timeout;
    web->flying++;
    wf_worker_ask(
        web->worker,
        &(struct wf_ask){.message = call->is_pending ? WF_MESSAGE_RESULT_ASKED : call->message,
                         .to = call->to,
                         .partition = call->instance,
                         .actor = call->actor,
                         .key = call->kind != QUESTION && !call->is_pending ? key : "",
                         .traceparent = "",
                         .payload = wf_buffer_bytes(&call->bytes),
                         .is_dry = call->kind == TRIAL,
                         .timeout = MAX(call->deadline - now, WF_SECOND),
                         .done = on_reply,
                         .context = call});
}

/* A program cannot ask itself, so an act for one of its own machines joins its worker's queue. */
static void submit(struct call *call, const struct wf_address *to, bool is_unwatched)
{
    struct page_base *web = page_base(call->page);
    const char *key = call->given_key ? call->given_key : call->key;
    WF_ASSERT((call->kind == ACT || call->kind == SIDE_ACT) && !is_patient(call));
    if (!wf_worker_submit(web->worker, &(struct wf_act){.message = call->message,
                                                        .to = *to,
                                                        .actor = call->actor,
                                                        .key = key,
                                                        .message_id = key,
                                                        .happened = wf_worker_now(web->worker),
                                                        .payload = wf_buffer_bytes(&call->bytes),
                                                        .done = is_unwatched ? NULL : on_reply,
                                                        .context = is_unwatched ? NULL : call}))
        give_up(call);
    else if (is_unwatched)
        settle(call, WF_REPLY_OK, "", "");
    else
        web->flying++;
}

/* A call that must wait holds back those behind it, so acts keep their order. */
wf_time page_calls_send(struct page *page)
{
    struct page_base *web = page_base(page);
    wf_time now = monotonic(page);
    while (web->unsent.length && web->flying < FLYING_MAX) {
        const struct call *first = g_queue_peek_head(&web->unsent);
        if (first->send_at > now)
            return first->send_at;
        send_call(g_queue_pop_head(&web->unsent), now);
    }
    return WF_NEVER;
}

/* The key that identifies a call across runs.  An act's key comes from the form's ID, the message,
 * the address, and the number.  The key of a question or a dry run also covers the payload. */
static void make_key(struct page *page, const struct page_call *wanted, enum call_kind kind,
                     char key[static PAGE_HEX + 1])
{
    struct wf_buffer text = {0};
    uint8_t digest[32];
    wf_buffer_format(&text, "%s %d %s %s %u %u ", page_base(page)->form_id, (int)kind,
                     wf_message_row(wanted->message)->type, wanted->to, wanted->instance,
                     wanted->number);
    if (kind != ACT && kind != SIDE_ACT && wanted->payload)
        wf_pack(wanted->payload, &text);
    else if (kind != ACT && kind != SIDE_ACT && wanted->data)
        wf_json_dump(wanted->data, &text);
    wf_buffer_text(&text, wanted->is_list ? " list" : "");
    wf_sha256(wf_buffer_bytes(&text), digest);
    (void)sodium_bin2hex(key, PAGE_HEX + 1, digest, PAGE_HEX / 2);
    wipe(&text);
}

static struct call *begin_call(struct page *page, const struct page_call *wanted,
                               enum call_kind kind, const char *key)
{
    struct page_base *web = page_base(page);
    struct call *call = g_new(struct call, 1);
    struct wf_error error = {0};
    struct wf_address address;
    wf_time timeout = web->run.timeout ? web->run.timeout : usual_timeout;
    char path[WF_PATH_MAX] = "";
    *call = (struct call){
        .answer = not_yet,
        .page = page,
        .kind = kind,
        .message = wanted->message,
        .to = g_strdup(wanted->to),
        .actor = g_strdup(web->site->style->actor ? web->site->style->actor(page) : ""),
        .given_key = g_strdup(wanted->key),
        .instance = wanted->instance,
        .first = wanted->is_list ? json_copy(wanted->data) : NULL,
        .list = wanted->is_list ? json_object() : NULL,
        .is_of_work = web->is_in_work && kind != SIDE_ACT,
        .timeout = wanted->timeout ? wanted->timeout : timeout,
        .send_at = monotonic(page) + wanted->delay};
    strcpy(call->key, key);
    g_hash_table_insert(web->calls, call->key, call);
    /* An event may be answered as pending, so the question about its result is prepared now, for await_result. */
    if (kind != QUESTION && is_patient(call) && is_event(call))
        pack_question(
            page,
            page_keep(page, json_pack("{s:s, s:s}", "subject", call->to + strlen("intake/"), "key",
                                      wanted->key ? wanted->key : key)),
            &call->result_question);
    bool is_address = wf_address_parse(call->to, &address);
    if (!is_address && !wf_service_find(call->to, &address.service))
        settle(call, WF_REPLY_NOT_FOUND, "not-found", TEXT_NO_SUCH_NUMBER);
    else if (pack(page, wanted, &call->bytes, path, &error))
        settle(call, WF_REPLY_INVALID, path, error.text);
    else if (is_address && address.service == wf_worker_domain(web->worker)->service)
        submit(call, &address, wanted->is_unwatched);
    else
        g_queue_push_tail(&web->unsent, call);
    return call;
}

/* Whether a new call may begin in this run.
 *   ACT                  only if no answer is missing, nothing has failed or has a problem, and the site allows it
 *   SIDE_ACT             always
 *   QUESTION and TRIAL   after the acts before it, so that it sees what they did, unless it is eager */
static bool may_begin(struct page *page, const struct page_call *wanted, enum call_kind kind)
{
    const struct page_style *style = page_base(page)->site->style;
    const struct page_run *run = &page_base(page)->run;
    if (kind == ACT)
        return !run->awaits_answer && !run->failure && !wf_missing_member() &&
               !page_has_problems(page) && (!style->may_act || style->may_act(page));
    return wanted->is_eager || kind == SIDE_ACT || !run->awaits_act;
}

static const struct page_answer *make_call(struct page *page, const struct page_call *wanted,
                                           enum call_kind kind)
{
    struct page_base *web = page_base(page);
    char key[PAGE_HEX + 1];
    make_key(page, wanted, kind, key);
    struct call *call = g_hash_table_lookup(web->calls, key);
    bool is_barred = kind == ACT && web->has_form && !web->is_post;
    if (!call && !is_barred && may_begin(page, wanted, kind))
        call = begin_call(page, wanted, kind, key);
    json_decref(wanted->data);
    if (call && !call->answer.has_come && (kind == ACT || kind == SIDE_ACT))
        web->run.awaits_act = true;
    else if (call && !call->answer.has_come)
        web->run.awaits_answer = true;
    return call ? &call->answer : &not_yet;
}

/* Returns what the owner said about still loading, or NULL.  For a BUSY call without such a text, that of any other
 * call counts, because an owner that is loading may not get to all of a page's questions. */
static const char *loading_text(struct page *page, const struct call *call)
{
    const char *text = call->loading;
    GHashTableIter all;
    void *other = NULL;
    g_hash_table_iter_init(&all, page_base(page)->calls);
    while (!text && call->answer.reply == WF_REPLY_BUSY &&
           g_hash_table_iter_next(&all, NULL, &other))
        text = ((const struct call *)other)->loading;
    return text;
}

void page_report_refusal(struct page *page, enum wf_message message,
                         const struct page_answer *answer)
{
    const char *type = wf_message_row(message)->type;
    if (strcmp(answer->reason, wf_error_name(WF_BROKEN)) == 0)
        wf_log(WF_LOG_PAGE_BROKEN, "type=%s why=%s", type, answer->text);
    else if (answer->reply != WF_REPLY_BUSY)
        page_report_failure(page, "type=%s why=%s", type, answer->text);
}

const struct page_answer *page_query(struct page *page, const struct page_call *call)
{
    struct page_run *run = &page_base(page)->run;
    const struct page_answer *answer = make_call(page, call, call->is_dry ? TRIAL : QUESTION);
    if (!answer->has_come || answer->is_ok || call->is_optional || call->is_dry || run->failure)
        return answer;
    run->failure = answer->reply == WF_REPLY_NOT_FOUND || answer->reply == WF_REPLY_DENIED
                       ? PAGE_NOTHING
                       : PAGE_UNAVAILABLE;
    run->failure_reason = answer->reason;
    run->loading = loading_text(page, (const struct call *)answer); /* its first member */
    if (run->failure == PAGE_UNAVAILABLE)
        page_report_refusal(page, call->message, answer);
    return answer;
}

const struct page_answer *page_act(struct page *page, const struct page_call *call)
{
    const struct page_answer *answer = make_call(page, call, call->is_dry ? TRIAL : ACT);
    if (answer->has_come && !answer->is_ok && !call->is_optional)
        page_problem(page, answer->reply == WF_REPLY_BUSY ? NULL : call->field, answer->text);
    return answer;
}

const struct page_answer *page_side_act(struct page *page, const struct page_call *call)
{
    return make_call(page, call, SIDE_ACT);
}

const void *page_unpack(const struct page_answer *answer,
                        const ProtobufCMessageDescriptor *descriptor)
{
    struct call *call = (struct call *)answer; /* the answer is a call's first member */
    if (!answer->is_ok)
        return NULL;
    if (!call->arena.memory) {
        wf_arena_init(&call->arena, 4 * WF_KIB + ARENA_FACTOR * answer->payload.length);
        call->unpacked = wf_unpack(descriptor, answer->payload, &call->arena);
    }
    return call->unpacked;
}

json_t *page_ask(struct page *page, enum wf_message message, const char *to, json_t *arguments)
{
    const struct page_answer *answer =
        page_query(page, &(struct page_call){.message = message, .to = to, .data = arguments});
    return answer->is_ok ? answer->json : NULL;
}

void page_forget(struct page *page)
{
    struct page_base *web = page_base(page);
    WF_ASSERT(!web->flying && !web->unsent.length);
    g_hash_table_remove_all(web->calls);
    web->runs = 0;
}

static gboolean is_of_work(void *key, void *call, void *context)
{
    (void)key, (void)context;
    return ((const struct call *)call)->is_of_work;
}

void page_forget_work(struct page *page)
{
    (void)g_hash_table_foreach_remove(page_base(page)->calls, is_of_work, NULL);
}

void page_pause(struct page *page, wf_time delay)
{
    struct page_base *web = page_base(page);
    web->run.awaits_answer = true;
    web->resume_at = delay == WF_NEVER ? WF_NEVER : monotonic(page) + delay;
    web->runs = 0;
}

unsigned page_instances(const struct page *page, enum wf_service service)
{
    return wf_config_instances(wf_worker_config(page_base(page)->worker), service);
}
