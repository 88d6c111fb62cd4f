/* Posts the webhooks that an endpoint's machine (endpoint_core.c) has decided to send.  Each attempt or test is a
 * `struct call` in one list.  When a call starts, it reads the portal's next outcome and its current URL and secrets,
 * signs the body, and posts it.  The answer, or the failure to start, goes back to the machine as a WebhookAttempted
 * message; retries are the machine's business. */
#include "webhook_sender.h"

#include "courier_acts.h"
#include "courier_codec.h"
#include "last_refusals.h"
#include "webhook_source.h"
#include "wf_clock.h"
#include "wf_keyring.h"
#include "wf_log.h"
#include "wf_webhook.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Each endpoint has at most one outcome and one test waiting, and one call in progress. */
struct call {
    struct webhook_sender *sender;
    char portal[WF_ID_MAX + 1];
    struct endpoint_job job;
    uint64_t sequence; /* of the outcome, once it is read */
    struct endpoint_request request;
    wf_time posted; /* monotonic */
    bool on_the_way;
    bool lacks_secret; /* the portal's own secret did not open, so a derived one signed */
    struct call *next;
};

struct webhook_sender {
    struct courier *courier;
    struct call *first;
    unsigned on_the_way;
    wf_time busy_since, calm_since; /* monotonic */
};

enum { SLOW_DOWN_S = 60 }; /* the shortest wait after 429, 502, or 504 */

/* A sandbox's clock waits this long for receivers, then moves on.  A pause shorter than CALM_MIN, as between
 * two outcomes, does not restart that time. */
#define HOLD_MAX (5 * WF_SECOND)
#define CALM_MIN WF_SECOND

static wf_time monotonic(const struct webhook_sender *sender)
{
    struct wf_clock *clock = wf_worker_clock(sender->courier->worker);
    return clock->monotonic(clock);
}

struct webhook_sender *webhook_sender_create(struct courier *courier)
{
    struct webhook_sender *sender = calloc(1, sizeof *sender);
    WF_ASSERT(sender);
    sender->courier = courier;
    return sender;
}

/* 2xx is delivered; 410 or an unusable URL gives up; anything else is retried. */
static Endorse__V1__AttemptResult judge(const struct wf_http_answer *answer)
{
    if (answer->result == WF_HTTP_REFUSED)
        return ATTEMPT(REJECTED);
    if (answer->result == WF_HTTP_FAILED)
        return ATTEMPT(FAILED);
    if (answer->status >= 200 && answer->status <= 299)
        return ATTEMPT(ACCEPTED);
    return answer->status == 410 ? ATTEMPT(REJECTED) : ATTEMPT(FAILED);
}

static uint32_t waiting_time(const struct wf_http_answer *answer)
{
    bool slow = answer->status == 429 || answer->status == 502 || answer->status == 504;
    return slow && answer->retry_after_s < SLOW_DOWN_S ? SLOW_DOWN_S : answer->retry_after_s;
}

static void take_out(struct webhook_sender *sender, struct call *call)
{
    struct call **at = &sender->first;
    while (*at != call)
        at = &(*at)->next;
    *at = call->next;
    if (!sender->first)
        sender->calm_since = monotonic(sender);
}

static void report(struct call *call, Endorse__V1__AttemptResult result,
                   const struct wf_http_answer *answer)
{
    Endorse__V1__WebhookAttempted payload = ENDORSE__V1__WEBHOOK_ATTEMPTED__INIT;
    payload.attempt = call->job.attempt;
    payload.result = result;
    payload.retry_after_s = waiting_time(answer);
    payload.detail = answer->detail;
    payload.sequence = call->sequence;
    payload.is_test = call->job.test_id[0] != '\0';
    Endorse__V1__WebhookDelivery delivery = ENDORSE__V1__WEBHOOK_DELIVERY__INIT;
    delivery.id = call->request.id;
    delivery.type = call->request.type;
    delivery.at_ms = call->request.at;
    delivery.duration_ms = (uint32_t)(monotonic(call->sender) - call->posted);
    delivery.status = (uint32_t)answer->status;
    payload.delivery = call->request.at ? &delivery : NULL;
    bool delivered = payload.result == ATTEMPT(ACCEPTED);
    if (!payload.is_test)
        wf_worker_count(call->sender->courier->worker, delivered ? WF_METRIC_WEBHOOKS_DELIVERED
                                                       : result == ATTEMPT(STALLED)
                                                           ? WF_METRIC_ATTEMPTS_STALLED
                                                           : WF_METRIC_WEBHOOKS_FAILED);
    if (!payload.is_test && !delivered)
        wf_log(WF_LOG_EFFECT_FAILED, "endpoint=%s attempt=%u status=%d portal=%s cause=%s",
               call->portal, call->job.attempt, answer->status, call->portal, answer->detail);
    courier_report(call->sender->courier->worker, WF_MESSAGE_WEBHOOK_ATTEMPTED, "endpoint",
                   call->portal, call->job.attempt, &payload.base);
}

static void end_call(struct call *call, Endorse__V1__AttemptResult result,
                     const struct wf_http_answer *answer)
{
    if (!call->job.test_id[0])
        last_refusals_note_webhook(
            call->sender->courier, call->portal,
            result == ATTEMPT(ACCEPTED) ? (struct wf_bytes){0} : answer->body, call->posted);
    report(call, result, answer);
    call->sender->on_the_way--;
    take_out(call->sender, call);
    free(call);
}

/* Ends a call that failed through our own trouble.  `status` is 0 unless the receiver answered. */
static void stall(struct call *call, int status, const char *trouble)
{
    struct wf_http_answer answer = {.status = status};
    (void)g_strlcpy(answer.detail, trouble, sizeof answer.detail);
    end_call(call, ATTEMPT(STALLED), &answer);
}

/* A receiver is right to refuse a signature that is not by its own secret. */
static void answered(void *context, const struct wf_http_answer *answer)
{
    struct call *call = context;
    bool is_refusal = answer->status == 400 || answer->status == 401 || answer->status == 403;
    if (call->lacks_secret && is_refusal)
        stall(call, answer->status, "secret not readable");
    else
        end_call(call, judge(answer), answer);
}

/* Appends signatures by the portal's current secret, or by its former one if `is_former`.  A sealed secret gives one
 * signature.  Without one, the secret is derived, and gives a signature for each key that is not retired. */
static void sign_with_secret(const struct courier *courier, const char *portal,
                             const struct webhook_push *push, bool is_former, int64_t seconds,
                             struct wf_buffer *line)
{
    char secret[WF_WEBHOOK_SECRET_TEXT], signature[WF_WEBHOOK_SIGNATURE_TEXT];
    struct wf_keyring ring = wf_keyring_of(courier->webhook_key, WF_KEY_SIGNS);
    uint32_t number = is_former ? push->secret - 1 : push->secret;
    const char *sealed = is_former ? push->former_sealed : push->sealed;
    for (unsigned i = 0; i < (sealed[0] ? 1 : ring.count); i++) {
        if (sealed[0])
            wf_webhook_secret(courier->webhook_key, portal, number, sealed, secret);
        else
            wf_webhook_derived_secret(ring.keys[i], portal, number, secret);
        wf_webhook_sign(secret, push->id, seconds, wf_buffer_bytes(&push->body), signature);
        wf_buffer_format(line, " %s", signature);
    }
    explicit_bzero(secret, sizeof secret);
}

static void sign(const struct courier *courier, const char *portal, const struct webhook_push *push,
                 int64_t seconds, struct wf_buffer *line)
{
    char signature[WF_WEBHOOK_SIGNATURE_TEXT];
    struct wf_keyring ring = wf_keyring_of(courier->webhook_key, WF_KEY_SIGNS);
    wf_buffer_text(line, "webhook-signature:");
    sign_with_secret(courier, portal, push, false, seconds, line);
    if (push->secret && wf_worker_now(courier->worker) < push->former_until)
        sign_with_secret(courier, portal, push, true, seconds, line);
    for (unsigned i = 0; push->ed25519 && i < ring.count; i++) {
        wf_webhook_sign_ed25519(ring.keys[i], portal, push->id, seconds,
                                wf_buffer_bytes(&push->body), signature);
        wf_buffer_format(line, " %s", signature);
    }
}

/* The timestamp is real time, not business time, because receivers compare it with their clock. */
static int post(struct call *call, const struct webhook_push *push, struct wf_error *error)
{
    struct courier *courier = call->sender->courier;
    struct wf_clock *clock = wf_worker_clock(courier->worker);
    if (push->time)
        wf_worker_pending_since(courier->worker, WF_QUEUE_WEBHOOKS, call->portal, push->time);
    call->lacks_secret = push->sealed[0] &&
                         !wf_webhook_secret_opens(courier->webhook_key, call->portal, push->sealed);
    call->posted = monotonic(call->sender);
    call->request.at = clock->wall(clock);
    memcpy(call->request.id, push->id, sizeof push->id);
    memcpy(call->request.type, push->type, sizeof push->type);
    int64_t seconds = call->request.at / WF_SECOND;
    struct wf_buffer signatures = {0};
    char id_line[96], time_line[64];
    sign(courier, call->portal, push, seconds, &signatures);
    (void)snprintf(id_line, sizeof id_line, "webhook-id: %s", push->id);
    (void)snprintf(time_line, sizeof time_line, "webhook-timestamp: %" PRId64, seconds);
    const char *headers[] = {"Content-Type: application/cloudevents+json; charset=utf-8", id_line,
                             time_line, wf_buffer_string(&signatures)};
    struct wf_http_post what = {.url = push->url,
                                .headers = headers,
                                .header_count = sizeof headers / sizeof headers[0],
                                .body = wf_buffer_bytes(&push->body),
                                .answer_max = LAST_REFUSALS_BODY_MAX};
    int result = wf_http_client_post(courier->client, &what, answered, call, error);
    wf_buffer_fini(&signatures);
    if (result && !call->job.test_id[0])
        call->request.at = 0; /* the portal's list of deliveries has no request that never left */
    return result;
}

/* Reads the portal's webhook and the outcome into `push`.  For a test (`outcome` is NULL), a failed read is repeated
 * once on a new connection, because a test has no second attempt and the old connection may have been lost while
 * idle. */
static int read_source(const struct call *call, const struct wf_outcome_row *outcome,
                       struct webhook_push *push, struct wf_error *error)
{
    struct wf_store *intake = call->sender->courier->people;
    int result = webhook_source_read(intake, call->portal, outcome, push, error);
    if (result && !outcome && error->code != WF_DENIED && !wf_store_reconnect(intake, error))
        result = webhook_source_read(intake, call->portal, NULL, push, error);
    return result;
}

/* NULL: a test event. */
static void send_outcome(struct call *call, const struct wf_outcome_row *outcome)
{
    struct webhook_push push = {0};
    struct wf_error error = {0};
    memcpy(push.url, call->job.url, sizeof push.url);
    if (outcome)
        call->sequence = outcome->sequence;
    else
        webhook_source_test(call->portal, call->job.test_id,
                            wf_worker_now(call->sender->courier->worker), &push);
    if (read_source(call, outcome, &push, &error))
        stall(call, 0, error.code == WF_DENIED ? "no webhook wanted" : "records not readable");
    else if (call->sender->courier->is_rehearsal) /* a failed call would blame the portal */
        stall(call, 0, "this is a rehearsal");
    else if (post(call, &push, &error))
        stall(call, 0, "could not start");
    wf_buffer_fini(&push.body);
}

static void outcome_read(void *context, const struct wf_outcome_rows *rows,
                         const struct wf_error *error)
{
    struct call *call = context;
    if (!error && rows->count) {
        send_outcome(call, &rows->rows[0]);
        return;
    }
    struct wf_error reconnect_error = {0};
    if (error && !rows->is_copy_away && /* reconnect for the next attempt */
        wf_store_reconnect(call->sender->courier->people, &reconnect_error))
        wf_log(WF_LOG_STORE_LOST, "cause=%s", reconnect_error.text);
    char lost[64];
    (void)snprintf(lost, sizeof lost, WF_OUTCOMES_LOST "%" PRIu64, rows->after_lost);
    stall(call, 0, rows->is_lost ? lost : "outcome not readable");
}

static bool is_calling(const struct webhook_sender *sender, const char *portal)
{
    const struct call *call = sender->first;
    while (call && (!call->on_the_way || strcmp(call->portal, portal) != 0))
        call = call->next;
    return call != NULL;
}

static struct call *find_waiting(const struct webhook_sender *sender, const char *portal,
                                 bool is_test)
{
    struct call *call = sender->first;
    while (call && (call->on_the_way || (call->job.test_id[0] != '\0') != is_test ||
                    strcmp(call->portal, portal) != 0))
        call = call->next;
    return call;
}

/* Only an endpoint's latest attempt counts, so it replaces one that has not started. */
void webhook_sender_add(struct webhook_sender *sender, const char *portal,
                        const struct endpoint_job *job)
{
    struct call *call = find_waiting(sender, portal, job->test_id[0] != '\0'),
                **at = &sender->first;
    if (call) {
        call->job = *job;
        return;
    }
    call = calloc(1, sizeof *call);
    WF_ASSERT(call && strlen(portal) < sizeof call->portal);
    call->sender = sender;
    memcpy(call->portal, portal, strlen(portal) + 1);
    call->job = *job;
    if (!sender->first && monotonic(sender) - sender->calm_since >= CALM_MIN)
        sender->busy_since = monotonic(sender);
    while (*at)
        at = &(*at)->next;
    *at = call;
}

wf_time webhook_sender_turn(struct webhook_sender *sender, wf_time now)
{
    wf_time next = wf_http_client_turn(sender->courier->client, now);
    for (struct call *call = sender->first, *after; call; call = after) {
        after = call->next;
        if (call->on_the_way || sender->on_the_way >= COURIER_WEBHOOKS_AT_ONCE ||
            is_calling(sender, call->portal))
            continue;
        next = now; /* a new transfer needs another turn at once */
        call->on_the_way = true;
        sender->on_the_way++;
        if (call->job.test_id[0])
            send_outcome(call, NULL);
        else
            wf_outcomes_read(sender->courier->worker, sender->courier->people, call->portal,
                             call->job.after, 1, SIZE_MAX, outcome_read, call);
    }
    return next;
}

bool webhook_sender_is_engaged(const struct webhook_sender *sender)
{
    return sender->first && (wf_worker_is_draining(sender->courier->worker) ||
                             monotonic(sender) - sender->busy_since < HOLD_MAX);
}

/* The HTTP client is destroyed first, so no callback can follow. */
void webhook_sender_destroy(struct webhook_sender **sender)
{
    if (!*sender)
        return;
    while ((*sender)->first) {
        struct call *call = (*sender)->first;
        (*sender)->first = call->next;
        free(call);
    }
    free(*sender);
    *sender = NULL;
}
