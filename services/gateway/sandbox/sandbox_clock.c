/* /v1/sandbox/clock: a portal advances a sandbox's clock, one deadline at a time (wf_advance.h).  GATEWAY 6. */

#include "api_call.h"
#include "wf_advance.h"
#include "wf_fields.h"
#include "wf_say.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>

#include "developer_texts.def"

enum { POLL_MS = 25, MOVE_COST = 25 };
#define STUCK_AFTER WF_MINUTE

/* The programs that have deadlines.  The gateway is never idle while it asks them. */
static const enum wf_service services[] = {WF_INTAKE,  WF_REFERENCE, WF_EXAM,
                                           WF_RENEWAL, WF_COURIER,   WF_DESK};

struct move {
    struct gateway_call call;
    bool is_answered;   /* with 202; the move goes on */
    wf_time target;     /* business time */
    wf_time offset;     /* that all programs must reach */
    wf_time stopped_at; /* monotonic */
    unsigned unanswered, calm;
    struct wf_quiet quiet;
};
static const struct gateway_call_kind moving = {sizeof(struct move), MOVE_COST, NULL};

static wf_time wall(const struct gateway *gateway)
{
    struct wf_clock *clock = wf_worker_clock(gateway->worker);
    return clock->wall(clock);
}

static const struct move *current_move(const struct gateway *gateway)
{
    const struct gateway_call *call = gateway->calls;
    while (call && call->kind != &moving)
        call = call->next;
    return (const struct move *)call;
}

/* The next deadline is not shown, because it may be an exam reader's. */
static json_t *clock_json(const struct gateway *gateway, const struct move *move)
{
    char now[WF_TIME_TEXT], target[WF_TIME_TEXT];
    wf_time_format(wf_worker_now(gateway->worker), now);
    wf_time_format(move ? move->target : 0, target);
    return json_pack("{s:s s:s?}", "now", now, "movingTo", move ? target : NULL);
}

static void look(struct gateway_call *call);

/* Without an answer, the clock may have been set, so the next look decides. */
static void on_set(void *context, const struct wf_outcome *outcome)
{
    struct move *move = context;
    if (outcome->reply == WF_REPLY_OK || outcome->reply == WF_REPLY_BUSY)
        gateway_call_later(&move->call, POLL_MS, look);
    else if (move->is_answered)
        gateway_call_end(&move->call);
    else
        gateway_call_refuse(&move->call, 422, outcome->text, NULL, "clock-refused");
}

static void go_to_next_stop(struct move *move, wf_time now)
{
    Endorse__V1__ClockSet set = ENDORSE__V1__CLOCK_SET__INIT;
    move->offset += wf_advance_step(&move->quiet, now, move->target);
    move->stopped_at = move->call.gateway->monotonic;
    move->calm = 0;
    set.offset_ms = move->offset;
    gateway_call_ask(&move->call, WF_MESSAGE_CLOCK_SET, wf_service_name(WF_INTAKE), 0, &set.base,
                     on_set);
}

static void judge_round(struct move *move)
{
    struct gateway *gateway = move->call.gateway;
    if (move->quiet.offset != WF_NEVER) /* an operator may be advancing the clock too */
        move->offset = MAX(move->offset, move->quiet.offset);
    move->calm = wf_quiet_holds(&move->quiet, move->offset, wall(gateway)) ? move->calm + 1 : 0;
    wf_time now = wall(gateway) + move->offset;
    bool is_calm = move->calm >= WF_QUIET_ROUNDS;
    bool has_arrived = is_calm && wf_worker_now(gateway->worker) >= move->target;
    if (!move->is_answered &&
        (has_arrived || gateway->monotonic - move->call.began >= GATEWAY_CALL_PATIENCE)) {
        gateway_send_json(gateway, move->call.ticket, has_arrived ? 200 : 202,
                          clock_json(gateway, has_arrived ? NULL : move));
        move->is_answered = true;
    }
    if (has_arrived || gateway->monotonic - move->stopped_at >= STUCK_AFTER)
        gateway_call_end(&move->call);
    else if (is_calm && now < move->target)
        go_to_next_stop(move, now);
    else
        gateway_call_later(&move->call, POLL_MS, look);
}

static void on_status(void *context, const struct wf_outcome *outcome)
{
    struct move *move = context;
    Endorse__V1__WorkerStatus *status =
        endorse__v1__worker_status__unpack(NULL, outcome->payload.length, outcome->payload.data);
    json_t *row = status ? json_loads(status->row_json, 0, NULL) : NULL;
    wf_quiet_add(&move->quiet, row); /* a program that does not answer is not idle */
    json_decref(row);
    endorse__v1__worker_status__free_unpacked(status, NULL);
    if (--move->unanswered == 0)
        judge_round(move);
}

static void look(struct gateway_call *call)
{
    struct move *move = (struct move *)call;
    Endorse__V1__Empty empty = ENDORSE__V1__EMPTY__INIT;
    move->quiet = WF_QUIET_START;
    for (size_t i = 0; i < G_N_ELEMENTS(services); i++) {
        unsigned count = wf_config_instances(call->gateway->config, services[i]);
        move->unanswered += count;
        for (unsigned instance = 0; instance < count; instance++)
            gateway_call_ask(call, WF_MESSAGE_STATUS, wf_service_name(services[i]), instance,
                             &empty.base, on_status);
    }
}

/* ---- the requests ---- */

void serve_clock(void *context, const struct wf_http_request *request,
                 const struct http_params *params)
{
    (void)params;
    if (gateway_portal(context, request) && gateway_is_sandbox(context, request) &&
        gateway_has_no_query(context, request))
        gateway_send_json(context, request->ticket, 200,
                          clock_json(context, current_move(context)));
}

static bool is_duration(const json_t *value)
{
    return json_is_string(value) && wf_advance_duration(json_string_value(value));
}

static bool is_time(const json_t *value)
{
    wf_time time;
    return json_is_string(value) && wf_time_parse(json_string_value(value), &time);
}

static void begin_move(struct gateway *gateway, const struct wf_http_request *request,
                       const char *by, const char *to)
{
    struct move *move = NULL;
    uint64_t ticket = request->ticket;
    const char *field = by ? "by" : "to";
    wf_time target = wf_worker_now(gateway->worker) + (by ? wf_advance_duration(by) : 0);
    if (to)
        (void)wf_time_parse(to, &target);
    if (!by && !to)
        gateway_send_problem(gateway, ticket, 400, TEXT_CLOCK_EITHER, "by", "missing");
    else if (by && to)
        gateway_send_problem(gateway, ticket, 400, TEXT_CLOCK_EITHER, "to", "invalid");
    else if (wf_http_header(request, "Idempotency-Key"))
        gateway_send_problem(gateway, ticket, 400, TEXT_CLOCK_NO_KEY, "Idempotency-Key", "invalid");
    else if (target - wall(gateway) >= WF_OFFSET_MAX_MS)
        gateway_send_problem(gateway, ticket, 422, TEXT_CLOCK_TOO_FAR, field, "clock-refused");
    else if (current_move(gateway))
        gateway_send_problem(gateway, ticket, 409, TEXT_CLOCK_MOVING, NULL, "clock-moving");
    else
        move = gateway_call_begin(gateway, request, &moving);
    if (!move)
        return;
    move->target = target;
    move->stopped_at = gateway->monotonic;
    look(&move->call);
}

/* Where real people may be reached, a moved clock would send them reminders and lapse letters. */
static bool may_move(struct gateway *gateway, const struct wf_http_request *request)
{
    if (!gateway_is_sandbox(gateway, request))
        return false;
    if (gateway->is_open || gateway->sandbox_mail ||
        wf_config_flag(gateway->config, "portals_move_clock"))
        return true;
    gateway_send_problem(gateway, request->ticket, 403, TEXT_CLOCK_LOCKED, NULL, "clock-locked");
    return false;
}

void serve_clock_move(void *context, const struct wf_http_request *request,
                      const struct http_params *params)
{
    static const struct gateway_field fields[] = {
        {"by", is_duration, TEXT_CLOCK_BY}, {"to", is_time, TEXT_CLOCK_TO}, {0}};
    (void)params;
    json_t *body = may_move(context, request) ? gateway_body(context, request, fields) : NULL;
    if (body)
        begin_move(context, request, json_string_value(json_object_get(body, "by")),
                   json_string_value(json_object_get(body, "to")));
    json_decref(body);
}
