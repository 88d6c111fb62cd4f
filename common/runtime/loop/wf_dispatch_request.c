/* Takes a Request frame from another program, such as the gateway, the workspace, or endorsectl.  refusal() checks that
 * the sender may ask for this message at all, and the service's `admit` function checks a request of staff.  Then an
 * act joins the turn's batch, and a question or a dry run waits for the end of the turn.  A staff request for another
 * program's case is forwarded there, and its reply is passed back.  See proto/SPEC.md, "Acts". */
#include "wf_applicant.h"
#include "wf_bulk_key.h"
#include "wf_card.h"
#include "wf_loading.h"
#include "wf_loop.h"
#include "wf_share.h"
#include "wf_staff.h"
#include "wf_validate.h"

#include <stdlib.h>
#include <string.h>

static void reply(struct wf_worker *worker, const struct wf_frame *frame, uint64_t request,
                  enum wf_reply status, const char *reason, const char *text)
{
    struct wf_outcome outcome = {.reply = status,
                                 .reason = reason,
                                 .text = text,
                                 .retry_after_ms = status == WF_REPLY_BUSY ? WF_BUSY_MS : 0,
                                 .receipt = ""};
    if (status == WF_REPLY_BUSY)
        wf_count(&worker->metrics, WF_METRIC_BUSY);
    if (status == WF_REPLY_DENIED)
        wf_count(&worker->metrics, WF_METRIC_DENIED);
    if (status == WF_REPLY_INVALID)
        wf_count(&worker->metrics, WF_METRIC_INVALID);
    wf_settle_reply(worker, &frame->peer, request, &outcome);
}

/* Passes on the text of a cause only if it tells how far the loading is. */
static void reply_busy(struct wf_worker *worker, const struct wf_frame *frame, uint64_t request,
                       const char *cause)
{
    if (worker->is_store_lost && worker->monotonic < worker->store_loading_until)
        cause = worker->store_loading.text;
    reply(worker, frame, request, WF_REPLY_BUSY, "busy",
          wf_loading_percent(cause) >= 0 ? cause : "try again");
}

static bool is_well_formed(const Endorse__V1__Request *request)
{
    size_t actor = strlen(request->actor);
    size_t key = strlen(request->key);
    return actor <= WF_ID_MAX && (actor == 0 || wf_text_is_clean(request->actor, actor, actor)) &&
           key <= WF_ID_MAX && (key == 0 || wf_text_is_clean(request->key, key, key)) &&
           strlen(request->traceparent) <= 64;
}

/* Whether the request is a portal's event. Those come only through a door: the gateway, or the
 * instance of intake that has the ZeroMQ socket. See proto/SPEC.md, "An event". */
static bool is_of_portal(const Endorse__V1__Request *request, const struct wf_message_row *row,
                         enum wf_service from)
{
    static const char portal[] = "portal/";
    return (row->from & WF_FROM_PORTAL) && (from == WF_GATEWAY || from == WF_INTAKE) &&
           strncmp(request->actor, portal, sizeof portal - 1) == 0;
}

/* Intake sends the steps of a bulk act for whoever began it. */
static bool is_bulk_step(const Endorse__V1__Request *request)
{
    return strcmp(request->from, wf_service_name(WF_INTAKE)) == 0 &&
           wf_is_bulk_step(request->actor, request->key);
}

/* Whether the request is a portal's type of event that staff entered by hand, or that an operator
 * imported from a list. Events about exam readers cannot be sent that way. */
static bool is_of_staff(const Endorse__V1__Request *request, const struct wf_message_row *row,
                        enum wf_service from)
{
    return ((from == WF_STAFF && wf_is_staff(request->actor)) || is_bulk_step(request)) &&
           (row->from & (WF_FROM_PORTAL | WF_FROM_STAFF)) && row->kind[0] &&
           row != wf_message_row(WF_MESSAGE_EXAM_READER_ENROLLED);
}

/* Whether an operator is joining two records of a person. Staff may not end a record that another
 * association shares, so such a join has to come from endorsectl. */
static bool is_of_operator(const struct wf_message_row *row, enum wf_service from)
{
    return from == WF_ENDORSECTL && row == wf_message_row(WF_MESSAGE_PERSON_JOINED);
}

/* Whether the request is an event that applicants may send from their own pages. That excludes
 * facts that someone else must vouch for. */
static bool is_of_applicant(const Endorse__V1__Request *request, const struct wf_message_row *row,
                            enum wf_service from)
{
    static const enum wf_message theirs[] = {
#include "endorse/v1/applicant_messages.def"
    };
    bool is_theirs = false;
    for (size_t i = 0; i < sizeof theirs / sizeof theirs[0]; i++)
        is_theirs |= row == wf_message_row(theirs[i]);
    return is_theirs && from == WF_GATEWAY && wf_is_applicant(request->actor);
}

/* The courier enters what Stripe has confirmed, and nothing else that staff may send. */
static bool is_card_payment(const Endorse__V1__Request *request, const struct wf_message_row *row,
                            enum wf_service from)
{
    return from == WF_COURIER && wf_is_card_actor(request->actor) &&
           (row == wf_message_row(WF_MESSAGE_FEE_PAID) ||
            row == wf_message_row(WF_MESSAGE_STANDING_FEE_PAID));
}

static bool passes_intake(const Endorse__V1__Request *request, const struct wf_message_row *row)
{
    struct wf_address to;
    return wf_address_parse(request->to, &to) && wf_requests_pass_intake(row, &to);
}

/* Returns why this program refuses the request, and sets `*status` for the reply; or returns NULL if it accepts it.
 * The sender must be in the message's mask row->from, unless the request is an event from one of the sources above. */
static const char *refusal(struct wf_worker *worker, const Endorse__V1__Request *request,
                           const struct wf_message_row *row, enum wf_reply *status)
{
    enum wf_service from = WF_ANY;
    *status = WF_REPLY_INVALID;
    if (!wf_service_find(request->from, &from) || !is_well_formed(request))
        return "the request is malformed";
    bool is_ours = row->to == WF_ANY || row->to == worker->domain->service;
    /* A relayed request goes from the workspace to intake, which admits it and forwards it to its owner. The owner
     * refuses one that comes straight from the workspace. */
    bool is_relayed = wf_is_staff(request->actor) && passes_intake(request, row);
    if (!is_ours && !(is_relayed && from == WF_STAFF && worker->domain->admit))
        return "another program answers this";
    if (request->payload.len > row->bytes_max)
        return "the payload is too large";
    if (is_ours && from == WF_STAFF &&
        ((row->to == WF_EXAM && row->from & WF_FROM_STAFF) || passes_intake(request, row))) {
        *status = WF_REPLY_DENIED;
        return "staff ask for that through intake";
    }
    /* What intake sends for someone else is judged by the rights of the program where it began. */
    if (is_relayed && from == WF_INTAKE)
        from = WF_STAFF;
    if (is_bulk_step(request))
        from = wf_is_staff(request->actor) ? WF_STAFF : WF_ENDORSECTL;
    bool is_event = is_of_portal(request, row, from) || is_of_staff(request, row, from) ||
                    is_of_applicant(request, row, from) || is_of_operator(row, from) ||
                    is_card_payment(request, row, from);
    if (request->dry_key[0] && !is_event)
        return "only a portal's event can have a dry run";
    *status = WF_REPLY_DENIED;
    if (row->from & WF_RETIRED)
        return "the type is retired";
    if (!(row->from & (1u << from)) && !is_event)
        return "this program may not ask for that";
    return NULL;
}

/* Finds the aggregate that a link's token leads to. Every invalid token gets the same answer.
 * See proto/SPEC.md, "Secure links". */
static bool resolve(struct wf_worker *worker, const struct wf_message_row *row,
                    int (*resolver)(void *, const ProtobufCMessage *, char *, struct wf_error *),
                    struct wf_bytes payload, char id[static WF_ID_MAX + 1])
{
    wf_arena_clear(&worker->payload);
    ProtobufCMessage *message = wf_unpack(row->descriptor, payload, &worker->payload);
    return message && resolver(worker->service, message, id, NULL) == 0 && wf_id_is_valid(id);
}

static bool find_aggregate(struct wf_worker *worker, const Endorse__V1__Request *request,
                           const struct wf_message_row *row, const struct wf_machine *machine,
                           int (*resolver)(void *, const ProtobufCMessage *, char *,
                                           struct wf_error *),
                           struct wf_address *address)
{
    char id[WF_ID_MAX + 1] = "";
    struct wf_bytes payload = {.data = request->payload.data, .length = request->payload.len};
    if (resolver && strcmp(row->kind, "token") == 0) {
        if (!resolve(worker, row, resolver, payload, id))
            return false;
        *address = wf_address_make(worker->domain->service, machine->kind, id);
        return true;
    }
    return wf_address_parse(request->to, address) && address->service == worker->domain->service &&
           strcmp(address->kind, machine->kind) == 0;
}

/* Queues a dry run with the questions, so that it never enters a batch of commits. */
static void take_dry_run(struct wf_worker *worker, const struct wf_frame *frame,
                         const Endorse__V1__Request *request, enum wf_message message,
                         const struct wf_address *to)
{
    struct wf_bytes payload = {.data = request->payload.data, .length = request->payload.len};
    worker->asks[worker->ask_count++] =
        (struct wf_ask_in){.peer = frame->peer,
                           .request = request->request,
                           .message = message,
                           .actor = wf_pool_text(&worker->pool, request->actor),
                           .key = wf_pool_text(&worker->pool, request->key),
                           .to = *to,
                           .payload = wf_pool_copy(&worker->pool, payload),
                           .is_dry_run = true,
                           .happened = request->time_ms};
}

static void take_act(struct wf_worker *worker, const struct wf_frame *frame,
                     const Endorse__V1__Request *request, const struct wf_message_row *row,
                     const struct wf_handler *handler)
{
    struct wf_address self;
    if (!request->key[0]) {
        reply(worker, frame, request->request, WF_REPLY_INVALID, "key",
              "an act needs an idempotency key");
        return;
    }
    if (!find_aggregate(worker, request, row, handler->machine, handler->resolve, &self)) {
        reply(worker, frame, request->request, WF_REPLY_NOT_FOUND, "not-found",
              "nothing here has that ID");
        return;
    }
    if (!wf_owns(worker, wf_partition(self.id)) || wf_worker_is_busy(worker)) {
        reply_busy(worker, frame, request->request, "");
        return;
    }
    if (request->dry_key[0]) {
        take_dry_run(worker, frame, request, handler->message, &self);
        return;
    }
    if (worker->halt && wf_actor_portal(request->actor)) {
        reply_busy(worker, frame, request->request, "");
        return;
    }
    if (wf_share_refuses(worker, request->actor)) {
        reply(worker, frame, request->request, WF_REPLY_BUSY, WF_SHARE_REASON, WF_SHARE_TEXT);
        return;
    }
    struct wf_work *work = wf_work_new(worker);
    work->source = WF_WORK_ACT;
    work->self = self;
    work->actor = request->actor;
    work->key = request->key;
    work->after_key = request->after_key;
    work->type = row->type;
    work->message_id = request->key;
    work->traceparent = request->traceparent;
    work->happened = request->time_ms;
    work->payload =
        (struct wf_bytes){.data = request->payload.data, .length = request->payload.len};
    work->reply_to = WF_REPLY_TO_PEER_REPLY;
    work->peer = frame->peer;
    work->tag = request->request;
    wf_work_route(worker, work);
    if (wf_await_takes(worker, work))
        worker->work_count--; /* it waits outside the batch */
    else
        wf_count(&worker->metrics, WF_METRIC_ACTS);
}

static void take_question(struct wf_worker *worker, const struct wf_frame *frame,
                          const Endorse__V1__Request *request, enum wf_message message,
                          const struct wf_question *question)
{
    struct wf_ask_in ask = {
        .peer = frame->peer,
        .request = request->request,
        .message = message,
        .question = question,
        .actor = wf_pool_text(&worker->pool, request->actor),
        .key = wf_pool_text(&worker->pool, request->key),
        .payload = wf_pool_copy(&worker->pool, (struct wf_bytes){.data = request->payload.data,
                                                                 .length = request->payload.len})};
    (void)wf_service_find(request->from, &ask.from);
    if (message == WF_MESSAGE_STATUS) { /* answered even while draining or without the store */
        wf_operator_run(worker, &ask);
        return;
    }
    if (message == WF_MESSAGE_CATCH_UP) { /* likewise */
        wf_catch_up_take(worker, &ask);
        return;
    }
    if (worker->is_store_lost || worker->is_draining) {
        reply_busy(worker, frame, request->request, "");
        return;
    }
    if (question && question->machine) {
        if (!find_aggregate(worker, request, wf_message_row(message), question->machine,
                            question->resolve, &ask.to)) {
            reply(worker, frame, request->request, WF_REPLY_NOT_FOUND, "not-found",
                  "nothing here has that ID");
            return;
        }
    }
    worker->asks[worker->ask_count++] = ask;
}

/* ---- requests of the workspace ---- */

/* Asks the service whether to admit a request from the workspace. If not, it sends the refusal. Other requests are
 * always admitted. The service may write to `passed` a payload to forward instead of the request's own. */
static bool is_admitted(struct wf_worker *worker, const struct wf_frame *frame,
                        const Endorse__V1__Request *request, enum wf_message message,
                        struct wf_buffer *passed)
{
    struct wf_bytes payload = {.data = request->payload.data, .length = request->payload.len};
    struct wf_staff_request asked = {.message = message,
                                     .actor = request->actor,
                                     .key = request->key,
                                     .passed = passed,
                                     .is_bulk_step = is_bulk_step(request),
                                     .is_dry = request->dry_key[0] != '\0',
                                     .reason = "denied"};
    struct wf_error error = {0};
    bool is_staff = strcmp(request->from, wf_service_name(WF_STAFF)) == 0 ||
                    (is_bulk_step(request) && wf_is_staff(request->actor));
    if (!worker->domain->admit || !is_staff || wf_operator_answers(message))
        return true;
    if (!wf_address_parse(request->to, &asked.to))
        asked.to = (struct wf_address){.service = worker->domain->service};
    wf_arena_clear(&worker->payload);
    asked.payload = wf_unpack(wf_message_row(message)->descriptor, payload, &worker->payload);
    if (!asked.payload)
        reply(worker, frame, request->request, WF_REPLY_INVALID, "", "the payload cannot be read");
    else if (!worker->is_store_lost && worker->domain->admit(worker->service, &asked, &error) == 0)
        return true;
    else if (error.code == WF_DENIED)
        reply(worker, frame, request->request, WF_REPLY_DENIED, asked.reason, error.text);
    else
        reply_busy(worker, frame, request->request, error.text);
    return false;
}

struct relay {
    struct wf_worker *worker;
    struct wf_peer peer;
    uint64_t request;
};

static void pass_back(void *context, const struct wf_outcome *outcome)
{
    const struct relay *relay = context;
    wf_settle_reply(relay->worker, &relay->peer, relay->request, outcome);
}

/* Forwards a staff request to the program that owns the case. The timeout is short, because the
 * workspace retries by itself. */
static void pass_on(struct wf_worker *worker, const struct wf_frame *frame,
                    const Endorse__V1__Request *request, enum wf_message message)
{
    struct relay *relay = malloc(sizeof *relay);
    WF_ASSERT(relay);
    *relay = (struct relay){worker, frame->peer, request->request};
    /* Exam must not learn to which association a paper belongs. */
    g_autofree char *network_actor =
        g_strconcat(STAFF_ACTOR STAFF_NETWORK "/", wf_staff_account(request->actor), NULL);
    bool is_for_exam = wf_message_row(message)->to == WF_EXAM;
    wf_worker_ask(worker, &(struct wf_ask){.message = message,
                                           .to = request->to,
                                           .actor = is_for_exam ? network_actor : request->actor,
                                           .key = request->key,
                                           .traceparent = request->traceparent,
                                           .happened = request->time_ms,
                                           .payload = {request->payload.data, request->payload.len},
                                           .is_dry = request->dry_key[0] != '\0',
                                           .timeout = 2 * WF_SECOND,
                                           .done = pass_back,
                                           .context = relay,
                                           .frees_context = true});
}

void wf_dispatch_request(struct wf_worker *worker, const struct wf_frame *frame,
                         struct wf_bytes body)
{
    Endorse__V1__Request *request =
        (Endorse__V1__Request *)wf_unpack(&endorse__v1__request__descriptor, body, &worker->frames);
    if (!request) {
        wf_count(&worker->metrics, WF_METRIC_FRAMES_BAD);
        return;
    }
    if (request->dry_key[0])
        request->key = request->dry_key;
    enum wf_message message = wf_message_find(request->type);
    /* wf_message_find gives WF_MESSAGE_TICK for an unknown type, and no one may send a real tick. */
    if (message == WF_MESSAGE_TICK) {
        reply(worker, frame, request->request, WF_REPLY_INVALID, "type", "the type is unknown");
        return;
    }
    const struct wf_message_row *row = wf_message_row(message);
    enum wf_reply status = WF_REPLY_OK;
    const char *why = refusal(worker, request, row, &status);
    if (why) {
        reply(worker, frame, request->request, status, "refused", why);
        return;
    }
    struct wf_buffer passed = {0};
    if (!is_admitted(worker, frame, request, message, &passed))
        return;
    if (row->to != WF_ANY && row->to != worker->domain->service) {
        if (passed.length)
            request->payload = (ProtobufCBinaryData){.len = passed.length, .data = passed.data};
        pass_on(worker, frame, request, message);
        wf_buffer_fini(&passed);
        return;
    }
    const struct wf_handler *handler = g_hash_table_lookup(worker->handlers, row->type);
    const struct wf_question *question = g_hash_table_lookup(worker->questions, row->type);
    if (handler)
        take_act(worker, frame, request, row, handler);
    else if (question || wf_operator_answers(message))
        take_question(worker, frame, request, message, question);
    else
        reply(worker, frame, request->request, WF_REPLY_INVALID, "type",
              "this program does not answer that");
}
