/* Questions and acts of a visit: each is sent once and its answer kept for the later runs. */
#include "staff_visit.h"

#include "wf_config.h"
#include "wf_json.h"
#include "wf_log.h"
#include "wf_results.h"
#include "wf_seal.h"

#include <sodium.h>

#include "staff_texts.def"

#define RESULT(kind) ENDORSE__V1__RESULT_KIND__RESULT_KIND_##kind
enum {
    FLYING_MOST = 64,
    PAUSE_LEAST_MS = 5,
    PAUSE_MOST_MS = 250,
    ARENA_LEAST = 64 * 1024,
    ARENA_FACTOR = 32
};
static const wf_time usual_patience = 10 * WF_SECOND;

enum call_kind { QUESTION, NAMES, TRIAL, ACT, OWN_ACT };

struct call {
    struct staff_answer answer;
    struct staff_visit *visit;
    enum call_kind kind;
    enum wf_message message;
    char key[STAFF_HEX + 1];
    char *to, *reason, *text;
    unsigned instance;
    struct wf_buffer bytes; /* the payload, then the answer's */
    struct wf_arena arena;
    const void *unpacked;
    bool is_pending; /* stored; its result is being asked for */
    wf_time patience, send_at, pause, deadline;
};

static const struct staff_answer not_yet = {.reason = "", .text = ""};

static void free_call(gpointer pointer)
{
    struct call *call = pointer;
    json_decref(call->answer.json);
    wf_buffer_fini(&call->bytes);
    if (call->arena.memory)
        wf_arena_fini(&call->arena);
    g_free(call->to);
    g_free(call->reason);
    g_free(call->text);
    g_free(call);
}

void staff_calls_open(struct staff_visit *visit)
{
    visit->calls = g_hash_table_new_full(g_str_hash, g_str_equal, NULL, free_call);
}

static wf_time monotonic(const struct staff_visit *visit)
{
    struct wf_clock *clock = wf_worker_clock(visit->page.worker);
    return clock->monotonic(clock);
}

/* ---- payloads ---- */

static void pack_question(const struct staff_page *page, const char *person,
                          const json_t *arguments, struct wf_buffer *packed)
{
    Endorse__V1__StaffQuestion question = ENDORSE__V1__STAFF_QUESTION__INIT;
    char *json = json_dumps(arguments, JSON_COMPACT | JSON_ENSURE_ASCII);
    question.association = (char *)page->association;
    question.account = (char *)page->account;
    question.person = (char *)person;
    question.role = page->role;
    question.json = json ? json : (char *)"{}";
    wf_pack(&question.base, packed);
    free(json);
}

static int pack(struct staff_page *page, const struct staff_call *wanted, struct wf_buffer *packed,
                char path[static WF_PATH_MAX], struct wf_error *error)
{
    const struct wf_message_row *row = wf_message_row(wanted->message);
    const ProtobufCMessage *message = wanted->payload;
    struct wf_arena arena;
    if (!message && row->descriptor == &endorse__v1__staff_question__descriptor) {
        pack_question(page, page->person, wanted->data, packed);
        return 0;
    }
    wf_arena_init(&arena, message ? WF_KIB : ARENA_LEAST + 4 * row->bytes_max);
    if (!message)
        message = wf_json_read(wanted->data ? wanted->data : staff_keep(page, json_object()),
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

/* ---- answers ---- */

static void settle(struct call *call, enum wf_reply reply, const char *reason, const char *text)
{
    struct staff_visit *visit = call->visit;
    call->answer.has_come = true;
    call->answer.reply = reply;
    call->answer.is_ok = reply == WF_REPLY_OK;
    call->answer.reason = call->reason = g_strdup(reason);
    call->answer.text = call->text = g_strdup(text);
    if (call->kind == NAMES && !call->answer.is_ok)
        visit->lacks_names = true;
    for (size_t i = 0; call->kind == NAMES && i < json_array_size(call->answer.json); i++) {
        json_t *row = json_array_get(call->answer.json, i);
        json_object_set(visit->names, wf_text_in(row, "id"), row);
    }
    if (call->kind != ACT)
        return;
    visit->acts_ok += call->answer.is_ok;
    visit->acts_failed += !call->answer.is_ok;
    visit->acts_unsure += reply == WF_REPLY_BUSY;
}

static void give_up(struct call *call)
{
    const char *text = call->kind == ACT ? TEXT_UNSURE : TEXT_TRY_AGAIN;
    settle(call, WF_REPLY_BUSY, call->is_pending ? "pending" : "no-answer",
           call->is_pending ? TEXT_PENDING : text);
}

/* When an owner is silent, the rest of a bulk act does not wait its turn to find that out. */
static void give_up_the_like(const struct call *call)
{
    GQueue *unsent = &call->visit->unsent;
    for (guint left = unsent->length; left; left--) {
        struct call *other = g_queue_pop_head(unsent);
        if (other->message == call->message && call->kind != QUESTION)
            give_up(other);
        else
            g_queue_push_tail(unsent, other);
    }
}

static void try_later(struct call *call)
{
    call->pause = CLAMP(2 * call->pause, PAUSE_LEAST_MS, PAUSE_MOST_MS);
    call->send_at = monotonic(call->visit) + call->pause;
    if (call->send_at < call->deadline) {
        g_queue_push_head(&call->visit->unsent, call);
        return;
    }
    give_up(call);
    if (!call->is_pending)
        give_up_the_like(call);
}

static void keep_payload(struct call *call, struct wf_bytes payload)
{
    wf_buffer_fini(&call->bytes);
    if (!payload.length)
        return;
    wf_buffer_append(&call->bytes, payload.data, payload.length);
    call->answer.payload = wf_buffer_bytes(&call->bytes);
    if (payload.data[0] == '{' || payload.data[0] == '[')
        call->answer.json = json_loadb((const char *)payload.data, payload.length, 0, NULL);
}

static bool is_event(const struct call *call)
{
    return g_str_has_prefix(call->to, "intake/application/") ||
           g_str_has_prefix(call->to, "intake/person/");
}

static void await_result(struct call *call)
{
    json_auto_t *arguments =
        json_pack("{s:s, s:s}", "subject", call->to + strlen("intake/"), "key", call->key);
    call->is_pending = true;
    if (!is_event(call)) {
        give_up(call);
        return;
    }
    wf_buffer_clear(&call->bytes);
    pack_question(&call->visit->page, "", arguments, &call->bytes);
    try_later(call);
}

static void take_result(struct call *call, const struct wf_outcome *outcome)
{
    struct wf_outcome told = *outcome;
    struct wf_arena arena;
    if (!is_event(call))
        told.payload.length = 0;
    wf_arena_init(&arena, WF_KIB + 2 * told.payload.length);
    const Endorse__V1__EventResult *result = wf_result_of(&told, &arena);
    Endorse__V1__ResultKind kind = result ? result->kind : RESULT(APPLIED);
    if (kind == RESULT(PENDING) && call->kind != TRIAL) {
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
    struct staff_visit *visit = call->visit;
    enum wf_reply reply = outcome->reply;
    bool is_question = call->kind == QUESTION || call->kind == NAMES;
    visit->flying--;
    if (reply == WF_REPLY_BUSY) {
        try_later(call);
    } else if (!is_question &&
               (reply == WF_REPLY_OK || reply == WF_REPLY_REFUSED || reply == WF_REPLY_DUPLICATE)) {
        take_result(call, outcome);
    } else if (!is_question &&
               reply == WF_REPLY_CONFLICT) { /* the same form, with another time in its act */
        settle(call, call->kind == OWN_ACT ? WF_REPLY_OK : reply, outcome->reason,
               TEXT_SENT_BEFORE);
    } else {
        keep_payload(call, outcome->payload);
        settle(call, reply, outcome->reason, outcome->text);
    }
    if (visit->flying || visit->unsent.length)
        (void)staff_calls_send(visit);
    else
        staff_visit_run(visit);
}

/* ---- sending ---- */

static void send_call(struct call *call, wf_time now)
{
    struct staff_page *page = &call->visit->page;
    g_autofree char *actor = g_strdup_printf(STAFF_ACTOR "%s/%s", page->association, page->account);
    bool is_act = call->kind != QUESTION && call->kind != NAMES && !call->is_pending;
    if (!call->deadline)
        call->deadline = now + call->patience;
    call->visit->flying++;
    wf_worker_ask(
        page->worker,
        &(struct wf_ask){.message = call->is_pending ? WF_MESSAGE_RESULT_ASKED : call->message,
                         .to = call->to,
                         .partition = call->instance,
                         .actor = actor,
                         .key = is_act ? call->key : "",
                         .traceparent = "",
                         .payload = wf_buffer_bytes(&call->bytes),
                         .is_dry = call->kind == TRIAL,
                         .timeout = MAX(call->deadline - now, WF_SECOND),
                         .done = on_reply,
                         .context = call});
}

/* A call that must wait holds back those behind it, so acts keep their order. */
wf_time staff_calls_send(struct staff_visit *visit)
{
    wf_time now = monotonic(visit);
    while (visit->unsent.length && visit->flying < FLYING_MOST) {
        const struct call *first = g_queue_peek_head(&visit->unsent);
        if (first->send_at > now)
            return first->send_at;
        send_call(g_queue_pop_head(&visit->unsent), now);
    }
    return WF_NEVER;
}

/* An act is known by its form and place; a question by its payload too. */
static void make_key(struct staff_page *page, const struct staff_call *wanted, enum call_kind kind,
                     char key[static STAFF_HEX + 1])
{
    struct wf_buffer text = {0};
    uint8_t digest[32];
    wf_buffer_format(&text, "%s %d %s %s %u %u ", page->form_id, (int)kind,
                     wf_message_row(wanted->message)->type, wanted->to, wanted->instance,
                     wanted->number);
    if (kind != ACT && kind != OWN_ACT && wanted->payload)
        wf_pack(wanted->payload, &text);
    else if (kind != ACT && kind != OWN_ACT && wanted->data)
        wf_json_dump(wanted->data, &text);
    wf_sha256(wf_buffer_bytes(&text), digest);
    (void)sodium_bin2hex(key, STAFF_HEX + 1, digest, STAFF_HEX / 2);
    wf_buffer_fini(&text);
}

static struct call *begin_call(struct staff_page *page, const struct staff_call *wanted,
                               enum call_kind kind, const char *key)
{
    struct staff_visit *visit = visit_of(page);
    struct call *call = g_new(struct call, 1);
    struct wf_error error = {0};
    struct wf_address address;
    wf_time patience = visit->run.patience ? visit->run.patience : usual_patience;
    char path[WF_PATH_MAX] = "";
    *call = (struct call){.answer = not_yet,
                          .visit = visit,
                          .kind = kind,
                          .message = wanted->message,
                          .to = g_strdup(wanted->to),
                          .instance = wanted->instance,
                          .patience = wanted->patience ? wanted->patience : patience,
                          .send_at = monotonic(visit) + wanted->delay};
    strcpy(call->key, key);
    g_hash_table_insert(visit->calls, call->key, call);
    if (!wf_address_parse(call->to, &address) && !wf_service_find(call->to, &address.service))
        settle(call, WF_REPLY_NOT_FOUND, "not-found", TEXT_NO_SUCH_NUMBER);
    else if (pack(page, wanted, &call->bytes, path, &error))
        settle(call, WF_REPLY_INVALID, path, error.text);
    else
        g_queue_push_tail(&visit->unsent, call);
    return call;
}

/* A question waits for the acts before it, so that it sees what they did. */
static bool may_leave(struct staff_page *page, enum call_kind kind)
{
    const struct staff_run *run = &visit_of(page)->run;
    if (kind == ACT)
        return !run->awaits_answer && !run->failure && !staff_has_problems(page) &&
               staff_record_begin(page);
    return kind == NAMES || kind == OWN_ACT || !run->awaits_act;
}

static const struct staff_answer *make_call(struct staff_page *page,
                                            const struct staff_call *wanted, enum call_kind kind)
{
    struct staff_visit *visit = visit_of(page);
    char key[STAFF_HEX + 1];
    make_key(page, wanted, kind, key);
    struct call *call = g_hash_table_lookup(visit->calls, key);
    if (!call && may_leave(page, kind))
        call = begin_call(page, wanted, kind, key);
    json_decref(wanted->data);
    if (call && !call->answer.has_come && (kind == ACT || kind == OWN_ACT))
        visit->run.awaits_act = true;
    else if (call && !call->answer.has_come)
        visit->run.awaits_answer = true;
    return call ? &call->answer : &not_yet;
}

bool staff_is_own_case(const struct staff_answer *answer)
{
    return strcmp(answer->reason, STAFF_OWN_CASE) == 0 ||
           strcmp(answer->reason, STAFF_OWN_NAME) == 0;
}

const struct staff_answer *staff_query(struct staff_page *page, const struct staff_call *call)
{
    struct staff_run *run = &visit_of(page)->run;
    const struct staff_answer *answer = make_call(page, call, call->is_dry ? TRIAL : QUESTION);
    if (!answer->has_come || answer->is_ok || call->is_optional || call->is_dry || run->failure)
        return answer;
    run->failure = answer->reply == WF_REPLY_NOT_FOUND || answer->reply == WF_REPLY_DENIED
                       ? STAFF_NOTHING
                       : STAFF_UNAVAILABLE;
    if (staff_is_own_case(answer))
        run->failure = strcmp(answer->reason, STAFF_OWN_CASE) == 0 ? STAFF_OWN : STAFF_NAMESAKE;
    if (run->failure == STAFF_UNAVAILABLE && answer->reply != WF_REPLY_BUSY)
        wf_log(WF_LOG_PAGE_BROKEN, "type=%s why=%s", wf_message_row(call->message)->type,
               answer->text);
    return answer;
}

const struct staff_answer *staff_act(struct staff_page *page, const struct staff_call *call)
{
    const struct staff_answer *answer = make_call(page, call, call->is_dry ? TRIAL : ACT);
    if (answer->has_come && !answer->is_ok && !call->is_optional)
        staff_problem(page, answer->reply == WF_REPLY_BUSY ? NULL : call->field, answer->text);
    return answer;
}

const struct staff_answer *staff_own_act(struct staff_page *page, const struct staff_call *call)
{
    return make_call(page, call, OWN_ACT);
}

const void *staff_unpack(struct staff_page *page, const struct staff_answer *answer,
                         const ProtobufCMessageDescriptor *descriptor)
{
    struct call *call = (struct call *)answer;
    (void)page;
    if (!answer->is_ok)
        return NULL;
    if (!call->arena.memory) {
        wf_arena_init(&call->arena, 4 * WF_KIB + ARENA_FACTOR * answer->payload.length);
        call->unpacked = wf_unpack(descriptor, answer->payload, &call->arena);
    }
    return call->unpacked;
}

/* ---- usual questions ---- */

json_t *staff_ask(struct staff_page *page, enum wf_message message, const char *to,
                  json_t *arguments)
{
    const struct staff_answer *answer =
        staff_query(page, &(struct staff_call){.message = message, .to = to, .data = arguments});
    return answer->is_ok ? answer->json : NULL;
}

unsigned staff_instances(const struct staff_page *page, enum wf_service service)
{
    return wf_config_instances(wf_worker_config(page->worker), service);
}

json_t *staff_ask_all(struct staff_page *page, enum wf_message message, json_t *arguments)
{
    enum wf_service service = wf_message_row(message)->to;
    unsigned count = staff_instances(page, service);
    json_t *answers = staff_keep(page, json_array());
    for (unsigned i = 0; i < count; i++) {
        const struct staff_answer *answer =
            staff_query(page, &(struct staff_call){.message = message,
                                                   .to = wf_service_name(service),
                                                   .instance = i,
                                                   .data = json_incref(arguments)});
        if (answer->is_ok)
            json_array_append(answers, answer->json);
    }
    json_decref(arguments);
    return json_array_size(answers) == count ? answers : NULL;
}

json_t *staff_team(struct staff_page *page, unsigned roles, bool everywhere)
{
    json_t *team = staff_keep(page, json_array()), *rows;
    do {
        rows = staff_ask(page, WF_MESSAGE_TEAM_ASKED, "intake",
                         json_pack("{s:i, s:b, s:i}", "roles", (int)roles, "everywhere", everywhere,
                                   "from", (int)json_array_size(team)));
        json_array_extend(team, rows);
    } while (json_array_size(rows) == STAFF_NAMES_MOST);
    return rows ? staff_sorted(page, team, "name") : NULL;
}

json_t *staff_colleagues(struct staff_page *page, unsigned roles)
{
    return staff_team(page, roles, false);
}

json_t *staff_own_view(struct staff_page *page, const char *account, const char *view,
                       json_t *arguments)
{
    json_t *asked = arguments ? arguments : json_object();
    wf_put_text(asked, "view", view);
    return staff_ask(page, WF_MESSAGE_ACCOUNT_ASKED,
                     staff_format(page, "intake/account/%s", account), asked);
}

static const json_t *card_of(struct staff_page *page, const char *person)
{
    struct staff_visit *visit = visit_of(page);
    if (!person || !wf_id_is_valid(person))
        return NULL;
    const json_t *card = json_object_get(visit->names, person);
    if (!card) {
        wf_put(visit->run.wanted_names, person, json_null());
        visit->run.awaits_answer = true;
    } else if (visit->lacks_names && page->role != STAFF_OPERATIONS && !visit->run.failure) {
        visit->run.failure = STAFF_UNAVAILABLE;
    }
    return card;
}

const char *staff_name(struct staff_page *page, const char *person)
{
    return wf_text_in(card_of(page, person), "name");
}

const char *staff_email(struct staff_page *page, const char *person)
{
    return wf_text_in(card_of(page, person), "email");
}

void staff_ask_names(struct staff_page *page)
{
    json_t *wanted = visit_of(page)->run.wanted_names;
    json_object_update(visit_of(page)->names, wanted);
    for (void *at = json_object_iter(wanted); at;) {
        json_t *ids = json_array();
        for (; at && json_array_size(ids) < STAFF_NAMES_MOST;
             at = json_object_iter_next(wanted, at))
            json_array_append_new(ids, json_string(json_object_iter_key(at)));
        (void)make_call(page,
                        &(struct staff_call){.message = WF_MESSAGE_NAMES_ASKED,
                                             .to = "intake",
                                             .data = json_pack("{s:o}", "ids", ids)},
                        NAMES);
    }
}
