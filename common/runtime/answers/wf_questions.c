/* Answers the requests that a turn has collected in worker->asks.  They run after the turn's commits are settled, so
 * they see only what is stored.  A service's own question goes to its `answer` function, with the aggregate's state if
 * it names one.  wf_operator_run handles the requests that every program answers alike, such as status, show, and acts
 * on dead letters.  An error code becomes the status of the reply. */
#include "wf_answers.h"
#include "wf_archive.h"
#include "wf_member.h"
#include "wf_store_round.h"
#include "wf_validate.h"

static enum wf_reply reply_of(enum wf_error_code code)
{
    switch (code) {
    case WF_OK:
        return WF_REPLY_OK;
    case WF_INVALID:
        return WF_REPLY_INVALID;
    case WF_DENIED:
        return WF_REPLY_DENIED;
    case WF_NOT_FOUND:
        return WF_REPLY_NOT_FOUND;
    case WF_CONFLICT:
        return WF_REPLY_CONFLICT;
    case WF_BROKEN:
        return WF_REPLY_REFUSED;
    case WF_AGAIN:
    case WF_UNKNOWN:
    case WF_LIMIT:
    case WF_CONFIG:
        break;
    }
    return WF_REPLY_BUSY;
}

static void send_reply(struct wf_worker *worker, const struct wf_ask_in *ask,
                       struct wf_bytes payload, const struct wf_error *error)
{
    enum wf_reply reply = reply_of(error->code);
    struct wf_outcome outcome = {.reply = reply,
                                 .reason = error->code ? wf_error_name(error->code) : "",
                                 .text = error->text,
                                 .retry_after_ms = reply == WF_REPLY_BUSY ? WF_BUSY_MS : 0,
                                 .payload = payload,
                                 .receipt = ""};
    wf_count(&worker->metrics, WF_METRIC_QUESTIONS);
    wf_settle_reply(worker, &ask->peer, ask->request, &outcome);
}

static int answer(struct wf_worker *worker, const struct wf_ask_in *ask, struct wf_buffer *reply,
                  struct wf_error *error)
{
    const struct wf_question *question = ask->question;
    struct wf_entity *entity = NULL;
    char path[WF_PATH_MAX];
    if (question->machine &&
        wf_batch_state(worker, question->machine, ask->to.id, &entity, error)) {
        if (entity->is_loaded && wf_owns(worker, entity->partition))
            wf_step_expose_damage(worker, entity);
        return -1;
    }
    wf_arena_clear(&worker->payload);
    const ProtobufCMessage *payload =
        wf_unpack(wf_message_row(ask->message)->descriptor, ask->payload, &worker->payload);
    if (!payload)
        return wf_fail(error, WF_INVALID, "the payload cannot be read");
    if (wf_validate(payload, path, error))
        return -1;
    wf_forget_missing();
    wf_store_begin_walk(worker->store);
    bool has_round = worker->instances == 1;
    if (has_round)
        wf_store_begin_round(worker->store, false);
    int result = question->answer(worker->service, worker, payload, entity ? ask->to.id : "",
                                  entity ? worker->before : NULL, reply, error);
    if (has_round && wf_store_end_round(worker->store, error))
        result = -1;
    if (result == 0 && wf_missing_member()) {
        wf_buffer_clear(reply);
        result = wf_fail(error, WF_INVALID, "the member \"%s\" is missing", wf_missing_member());
    }
    return wf_store_end_walk(worker->store, result, error);
}

/* ---- what every program answers alike ---- */

static int set_clock(struct wf_worker *worker, const struct wf_ask_in *ask, struct wf_error *error)
{
    Endorse__V1__ClockSet *set = (Endorse__V1__ClockSet *)wf_unpack(
        &endorse__v1__clock_set__descriptor, ask->payload, &worker->frames);
    if (!set)
        return wf_fail(error, WF_INVALID, "the payload cannot be read");
    if (set->accepts) {
        wf_log(WF_LOG_OPERATOR, "actor=%s type=%s", ask->actor, wf_message_row(ask->message)->type);
        return wf_clock_guard_accept(worker, error);
    }
    if (!worker->is_sandbox)
        return wf_fail(error, WF_DENIED, "the clock can be advanced in a sandbox only");
    if (worker->is_clock_stopped)
        return wf_fail(error, WF_DENIED,
                       "the machine's clock has jumped: set it right, or say endorsectl clock "
                       "accept; then advance");
    if (worker->halt)
        return wf_fail(error, WF_DENIED,
                       "deadlines wait while the queue is paused: say endorsectl queues resume");
    if (set->offset_ms < worker->offset)
        return wf_fail(error, WF_INVALID,
                       "the clock only goes forward, and someone else has just moved it further");
    if (set->offset_ms > 100 * 366 * WF_DAY)
        return wf_fail(error, WF_INVALID, "the clock goes forward by a hundred years at most");
    if (set->only_asks)
        return 0;
    if (wf_store_set_clock_offset(worker->store, set->offset_ms, error))
        return -1;
    wf_log(WF_LOG_CLOCK, "actor=%s offset_ms=%lld", ask->actor, (long long)set->offset_ms);
    worker->offset = set->offset_ms;
    wf_clock_guard_read(worker);
    return 0;
}

static int answer_status(struct wf_worker *worker, struct wf_buffer *reply)
{
    Endorse__V1__WorkerStatus status = ENDORSE__V1__WORKER_STATUS__INIT;
    struct wf_buffer row = {0};
    wf_beat_write(worker, &row);
    wf_buffer_append(&row, "", 1);
    status.row_json = (char *)row.data;
    wf_pack(&status.base, reply);
    wf_buffer_fini(&row);
    return 0;
}

/* Reloads the rules, and answers with the heartbeat row, which shows the rules now in force. */
static int reload(struct wf_worker *worker, const struct wf_ask_in *ask, struct wf_buffer *reply,
                  struct wf_error *error)
{
    wf_log(WF_LOG_OPERATOR, "actor=%s type=%s", ask->actor, wf_message_row(ask->message)->type);
    if (wf_worker_reload(worker, error))
        return wf_fail(error, WF_BROKEN, "%s", worker->rules_error);
    return answer_status(worker, reply);
}

static int show(struct wf_worker *worker, const struct wf_ask_in *ask, struct wf_buffer *reply,
                struct wf_error *error)
{
    Endorse__V1__Show *wanted = (Endorse__V1__Show *)wf_unpack(&endorse__v1__show__descriptor,
                                                               ask->payload, &worker->frames);
    if (!wanted)
        return wf_fail(error, WF_INVALID, "the payload cannot be read");
    return wf_operator_story(worker, ask, wanted, reply, error);
}

void wf_operator_run(struct wf_worker *worker, const struct wf_ask_in *ask)
{
    struct wf_error error = {0};
    struct wf_buffer reply = {0};
    int result = -1;
    wf_store_begin_walk(worker->store);
    if (ask->message == WF_MESSAGE_SHOW)
        result = show(worker, ask, &reply, &error);
    else if (ask->message == WF_MESSAGE_STATUS)
        result = answer_status(worker, &reply);
    else if (ask->message == WF_MESSAGE_REPLAY)
        result = wf_replay_answer(worker, ask, &reply, &error);
    else if (ask->message == WF_MESSAGE_RELOAD)
        result = reload(worker, ask, &reply, &error);
    else if (ask->message == WF_MESSAGE_DEAD_LIST)
        result = wf_dead_list(worker, ask, &reply, &error);
    else if (ask->message == WF_MESSAGE_CLOCK_SET)
        result = set_clock(worker, ask, &error);
    else if (ask->message == WF_MESSAGE_DEAD_CARDS)
        result = wf_dead_cards(worker, ask, &reply, &error);
    else if (ask->message == WF_MESSAGE_TIMELINE_EVENTS)
        result = wf_timeline_events(worker, ask, &reply, &error);
    else if (ask->message == WF_MESSAGE_DEAD_MEND)
        result = wf_repair_answer(worker, ask, &reply, &error);
    else /* WF_MESSAGE_FLOW_SET */
        result = wf_operator_set_flow(worker, ask, &error);
    /* A suspended question (result 1) has no answer yet, so a failed walk does not fail it. */
    if (wf_store_end_walk(worker->store, result, &error) < 0 && result <= 0)
        result = -1;
    if (result == 0)
        error = (struct wf_error){0};
    if (result <= 0) /* otherwise it is suspended, and runs again later */
        send_reply(worker, ask, wf_buffer_bytes(&reply), &error);
    wf_archive_release(ask);
    wf_buffer_fini(&reply);
}

bool wf_operator_answers(enum wf_message message)
{
    return message == WF_MESSAGE_SHOW || message == WF_MESSAGE_STATUS ||
           message == WF_MESSAGE_DEAD_LIST || message == WF_MESSAGE_CLOCK_SET ||
           message == WF_MESSAGE_RELOAD || message == WF_MESSAGE_REPLAY ||
           message == WF_MESSAGE_DEAD_CARDS || message == WF_MESSAGE_DEAD_MEND ||
           message == WF_MESSAGE_FLOW_SET || message == WF_MESSAGE_TIMELINE_EVENTS ||
           message == WF_MESSAGE_CATCH_UP;
}

void wf_questions_run(struct wf_worker *worker)
{
    worker->question_round++;
    for (size_t i = 0; i < worker->ask_count; i++) {
        const struct wf_ask_in *ask = &worker->asks[i];
        struct wf_error error = {0};
        struct wf_buffer reply = {0};
        if (ask->is_dry_run) {
            wf_dry_run(worker, ask);
            continue;
        }
        if (!ask->question) {
            wf_operator_run(worker, ask);
            continue;
        }
        worker->asking = ask;
        if (answer(worker, ask, &reply, &error) == 0)
            error = (struct wf_error){0};
        if (worker->asking) /* NULL if the question was suspended; it runs again later */
            send_reply(worker, ask, wf_buffer_bytes(&reply), &error);
        worker->asking = NULL;
        wf_archive_release(ask);
        wf_buffer_fini(&reply);
    }
    worker->ask_count = 0;
}
