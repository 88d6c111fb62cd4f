/* /v1/sandbox/clock: a portal reads or advances a sandbox's clock.  A move goes one deadline at a time, so that things
 * happen in the same order as in real time.  continue_move() runs as a page without a request: it waits until all
 * programs have caught up (wf_barrier.h), has intake set the next offset, and repeats.  The portal's request only
 * watches the move, and gets 202 if that outlasts it. */

#include "api.h"
#include "wf_barrier.h"
#include "wf_fields.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>

#include "developer_texts.def"

enum { WATCH_MS = 10, MOVE_COST = 25 };

/* The latest move.  It is the gateway's own work, since it goes on after its request is answered with 202. */
struct clock_move {
    bool is_moving;
    bool is_watched;    /* its request still waits */
    bool is_setting;    /* the next stop is chosen, and intake must be told */
    wf_time target;     /* business time */
    wf_time offset;     /* of the next stop */
    wf_time stopped_at; /* monotonic */
    Endorse__V1__CatchUp question;
    char actor[WF_ID_MAX + 8], refusal[256];
};

static bool is_moving(const struct gateway *gateway)
{
    return gateway->move && gateway->move->is_moving;
}

/* The next deadline is not shown, because it may be an exam reader's. */
static json_t *clock_json(const struct gateway *gateway)
{
    char now[WF_TIME_TEXT], target[WF_TIME_TEXT];
    const struct clock_move *move = gateway->move;
    wf_time_format(wf_worker_now(gateway->worker), now);
    wf_time_format(move ? move->target : 0, target);
    return json_pack("{s:s s:s? s:s*}", "now", now, "movingTo", is_moving(gateway) ? target : NULL,
                     "stoppedBecause", move && move->refusal[0] ? move->refusal : NULL);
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

static struct wf_round ask_programs(struct page *page, const Endorse__V1__CatchUp *question)
{
    struct wf_round round = WF_ROUND_START;
    for (size_t i = 0; i < WF_BARRIER_PROGRAMS; i++) {
        enum wf_service service = wf_barrier_programs[i];
        for (unsigned instance = 0; instance < page_instances(page, service); instance++) {
            const struct page_answer *answer =
                page_query(page, &(struct page_call){.message = WF_MESSAGE_CATCH_UP,
                                                     .to = wf_service_name(service),
                                                     .instance = instance,
                                                     .payload = &question->base,
                                                     .is_optional = true});
            wf_round_add(&round, service, page_unpack(answer, &endorse__v1__caught_up__descriptor));
        }
    }
    return round;
}

static void give_up(struct clock_move *move, const struct wf_round *round, wf_time now)
{
    char time[WF_TIME_TEXT];
    struct wf_buffer text = {0};
    wf_time_format(now, time);
    wf_round_explain(round, &text);
    wf_buffer_text(&text, " ");
    wf_format_text(&text, TEXT_CLOCK_STOPPED, {"time", time});
    (void)g_strlcpy(move->refusal, wf_buffer_string(&text), sizeof move->refusal);
    wf_buffer_fini(&text);
    move->is_moving = false;
}

/* Asks the programs for one round.  Once they have caught up, it ends the move at its target or chooses the next
 * stop. */
static void choose_next_stop(struct page *page, struct clock_move *move)
{
    const struct gateway *gateway = page->gateway;
    struct wf_round round = ask_programs(page, &move->question);
    if (page_is_waiting(page))
        return;
    if (!wf_barrier_is_passed(&move->question, !round.busy && !round.silent)) {
        if (round.blocked || gateway->monotonic - move->stopped_at >= WF_BARRIER_PATIENCE)
            give_up(move, &round, wf_worker_now(gateway->worker));
        return;
    }
    wf_time now = gateway_wall(gateway) + round.offset;
    move->is_moving = move->is_setting = now < move->target;
    move->offset = round.offset + wf_advance_step(round.next_due, now, move->target);
    move->stopped_at = gateway->monotonic;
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
        page_pause(page,
                   wf_barrier_pause(&move->question, page->gateway->monotonic - move->stopped_at));
    }
}

/* ---- the requests ---- */

void serve_clock(struct page *page)
{
    if (api_in_sandbox(page) && api_query_only(page, ""))
        api_send(page, 200, clock_json(page->gateway));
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
    *gateway->move = (struct clock_move){.is_moving = true,
                                         .is_watched = true,
                                         .target = target,
                                         .stopped_at = gateway->monotonic,
                                         .question = wf_barrier_question()};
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
        api_send(page, move->is_moving ? 202 : 200, clock_json(page->gateway));
}
