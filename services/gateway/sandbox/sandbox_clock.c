/* /v1/sandbox/clock: a portal reads or advances a sandbox's clock.  A move goes one deadline at a time
 * (wf_advance.h), so that things happen in the same order as in real time.  continue_move() runs as a page without a
 * request: it polls the programs until all have been idle for some rounds ("calm"), has intake set the next offset,
 * and repeats.  The portal's request only watches the move, and gets 202 if that outlasts it.
 * See SPEC.md, "Sandbox mail, clock, and scores". */

#include "api.h"
#include "wf_advance.h"
#include "wf_fields.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>

#include "developer_texts.def"

enum { WATCH_MS = 10, MOVE_COST = 25 };
#define STUCK_AFTER WF_MINUTE

/* The programs that have deadlines.  The gateway is never idle while it asks them. */
static const enum wf_service services[] = {WF_INTAKE,  WF_REFERENCE, WF_EXAM,
                                           WF_RENEWAL, WF_COURIER,   WF_DESK};

/* The latest move.  It is the gateway's own work, since it goes on after its request is answered with 202. */
struct clock_move {
    bool is_moving;
    bool is_watched;    /* its request still waits */
    bool is_setting;    /* the next stop is chosen, and intake must be told */
    wf_time target;     /* business time */
    wf_time offset;     /* that all programs must reach */
    wf_time stopped_at; /* monotonic */
    unsigned calm;
    char actor[WF_ID_MAX + 8], refusal[256];
};

static bool is_moving(const struct gateway *gateway)
{
    return gateway->move && gateway->move->is_moving;
}

/* The next deadline is not shown, because it may be an exam reader's. */
static json_t *clock_json(const struct gateway *gateway, bool shows_target)
{
    char now[WF_TIME_TEXT], target[WF_TIME_TEXT];
    wf_time_format(wf_worker_now(gateway->worker), now);
    wf_time_format(shows_target ? gateway->move->target : 0, target);
    return json_pack("{s:s s:s?}", "now", now, "movingTo", shows_target ? target : NULL);
}

/* ---- moving ---- */

/* Has intake set the offset.  Only a refusal ends the move.  Without an answer, the clock may have been set, so the
 * next round decides. */
static void set_clock(struct page *page, struct clock_move *move)
{
    Endorse__V1__ClockSet set = ENDORSE__V1__CLOCK_SET__INIT;
    set.offset_ms = move->offset;
    const struct page_answer *answer =
        page_query(page, &(struct page_call){.message = WF_MESSAGE_CLOCK_SET,
                                             .to = "intake",
                                             .payload = &set.base,
                                             .is_optional = true});
    if (!answer->has_come)
        return;
    move->is_setting = false;
    move->is_moving = answer->is_ok || answer->reply == WF_REPLY_BUSY;
    if (!move->is_moving)
        (void)g_strlcpy(move->refusal, answer->text, sizeof move->refusal);
}

/* A program that does not answer is not idle. */
static struct wf_quiet ask_programs(struct page *page)
{
    Endorse__V1__Empty empty = ENDORSE__V1__EMPTY__INIT;
    struct wf_quiet quiet = WF_QUIET_START;
    for (size_t i = 0; i < G_N_ELEMENTS(services); i++) {
        for (unsigned instance = 0; instance < page_instances(page, services[i]); instance++) {
            const Endorse__V1__WorkerStatus *status =
                page_unpack(page_query(page, &(struct page_call){.message = WF_MESSAGE_STATUS,
                                                                 .to = wf_service_name(services[i]),
                                                                 .instance = instance,
                                                                 .payload = &empty.base,
                                                                 .is_optional = true}),
                            &endorse__v1__worker_status__descriptor);
            wf_quiet_add(&quiet,
                         status ? page_keep(page, json_loads(status->row_json, 0, NULL)) : NULL);
        }
    }
    return quiet;
}

/* Asks the programs for one round, and counts the idle rounds in `calm`.  After enough of them, it ends the move at
 * its target or chooses the next stop.  A move that makes no step for STUCK_AFTER ends too. */
static void choose_next_stop(struct page *page, struct clock_move *move)
{
    const struct gateway *gateway = page->gateway;
    struct wf_quiet quiet = ask_programs(page);
    if (page_is_waiting(page))
        return;
    if (quiet.offset != WF_NEVER) /* an operator may be advancing the clock too */
        move->offset = MAX(move->offset, quiet.offset);
    move->calm = wf_is_all_quiet(&quiet, move->offset, gateway_wall(gateway)) ? move->calm + 1 : 0;
    wf_time now = gateway_wall(gateway) + move->offset;
    bool is_calm = move->calm >= WF_QUIET_ROUNDS;
    if ((is_calm && wf_worker_now(gateway->worker) >= move->target) ||
        gateway->monotonic - move->stopped_at >= STUCK_AFTER) {
        move->is_moving = false;
    } else if (is_calm && now < move->target) {
        move->offset += wf_advance_step(&quiet, now, move->target);
        move->stopped_at = gateway->monotonic;
        move->calm = 0;
        move->is_setting = true;
    }
}

static void continue_move(struct page *page)
{
    struct clock_move *move = page->gateway->move;
    page->actor = move->actor;
    if (!move->is_setting)
        choose_next_stop(page, move);
    if (move->is_setting)
        set_clock(page, move);
    if (move->is_moving && !page_is_waiting(page)) {
        page_forget(page);
        page_pause(page, wf_quiet_pause(page->gateway->monotonic - move->stopped_at));
    }
}

/* ---- the requests ---- */

void serve_clock(struct page *page)
{
    if (api_in_sandbox(page) && api_query_only(page, ""))
        api_send(page, 200, clock_json(page->gateway, is_moving(page->gateway)));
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

static bool begin_move(struct page *page)
{
    static const struct api_field fields[] = {
        {"by", is_duration, TEXT_CLOCK_BY}, {"to", is_time, TEXT_CLOCK_TO}, {0}};
    struct gateway *gateway = page->gateway;
    if (!api_may_pretend(page) || !api_body_only(page, fields))
        return false;
    const char *by = wf_text_in(page->body, "by"), *to = wf_text_in(page->body, "to");
    wf_time target = page->web.now + wf_advance_duration(by);
    if (to[0])
        (void)wf_time_parse(to, &target);
    if (!by[0] && !to[0])
        return api_refuse(page, 400, TEXT_CLOCK_EITHER, "by", "missing");
    if (by[0] && to[0])
        return api_refuse(page, 400, TEXT_CLOCK_EITHER, "to", "invalid");
    if (page_header(page, "Idempotency-Key"))
        return api_refuse(page, 400, TEXT_CLOCK_NO_KEY, "Idempotency-Key", "invalid");
    if (target - gateway_wall(gateway) >= WF_OFFSET_MAX_MS)
        return api_refuse(page, 422, TEXT_CLOCK_TOO_FAR, by[0] ? "by" : "to", "clock-refused");
    /* The request of the last move may not have seen its end yet. */
    if (is_moving(gateway) || (gateway->move && gateway->move->is_watched))
        return api_refuse(page, 409, TEXT_CLOCK_MOVING, NULL, "clock-moving");
    if (!api_admit(page, MOVE_COST, PORTAL_CREDIT, NULL))
        return false;
    gateway->move = g_renew(struct clock_move, gateway->move, 1);
    *gateway->move = (struct clock_move){
        .is_moving = true, .is_watched = true, .target = target, .stopped_at = gateway->monotonic};
    (void)g_snprintf(gateway->move->actor, sizeof gateway->move->actor, "portal/%s",
                     page->portal_slot->id);
    struct page *work = page_create(&gateway->site, continue_move);
    work->gateway = gateway;
    page_run(work);
    return true;
}

void serve_clock_move(struct page *page)
{
    /* api_admit() in begin_move() sets `has_credit`, so later runs of this request only watch. */
    if (!page->has_credit && !begin_move(page))
        return;
    struct clock_move *move = page->gateway->move;
    move->is_watched = move->is_moving && page->gateway->monotonic - page->arrived < API_TIMEOUT;
    if (move->is_watched)
        page_pause(page, WATCH_MS);
    else if (move->refusal[0])
        (void)api_refuse(page, 422, move->refusal, NULL, "clock-refused");
    else
        api_send(page, move->is_moving ? 202 : 200, clock_json(page->gateway, move->is_moving));
}
