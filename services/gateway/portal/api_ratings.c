/* GET /v1/applications/<id>/ratings?reviewer=<person>: what raters wrote.  Intake confirms that the
 * reviewer is assigned; reference records the access and only then answers.  GATEWAY 2.6. */

#include "gateway.h"
#include "wf_arena.h"
#include "wf_clock.h"
#include "wf_say.h"

#include "endorse/v1/internal.pb-c.h"

#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "gateway_texts.def"

enum { ANSWER_ARENA = 256 * 1024, KEY_BYTES = 16, REQUESTS_MAX = 12 };

/* One reading, until it is answered. */
struct reading {
    struct gateway *gateway;
    uint64_t ticket;
    struct portal_place *place;
    char application[WF_ID_MAX + 1];
    char reviewer[WF_ID_MAX + 1];
    uint32_t after;
};

static void finish(struct reading *reading)
{
    portal_done(reading->place);
    free(reading);
}

/* Answers with a failure and frees the request. */
static void send_no(struct reading *reading, const struct wf_outcome *outcome)
{
    if (outcome->reply == WF_REPLY_BUSY)
        gateway_send_busy(reading->gateway, reading->ticket, 503, outcome->retry_after_ms,
                          TEXT_BUSY);
    else
        gateway_send_problem(reading->gateway, reading->ticket, 403, outcome->text, "reviewer",
                             "not-assigned");
    finish(reading);
}

static void ask(struct reading *reading, enum wf_message message, const char *key,
                const ProtobufCMessage *payload, wf_act_done_f *done)
{
    char actor[WF_ID_MAX + 8], to[WF_ADDRESS_MAX + 1];
    struct wf_buffer packed = {0};
    bool of_intake = message == WF_MESSAGE_REVIEWER_ASKED;
    struct wf_address address =
        wf_address_make(of_intake ? WF_INTAKE : WF_REFERENCE, of_intake ? "application" : "ratings",
                        reading->application);
    wf_address_format(&address, to);
    (void)snprintf(actor, sizeof actor, "portal/%s", reading->place->id);
    wf_pack(payload, &packed);
    struct wf_ask question = {.message = message,
                              .to = to,
                              .actor = actor,
                              .key = key,
                              .traceparent = "",
                              .payload = wf_buffer_bytes(&packed),
                              .timeout = GATEWAY_ASK_MS,
                              .done = done,
                              .context = reading};
    wf_worker_ask(reading->gateway->worker, &question);
    wf_buffer_fini(&packed);
}

/* ---- the answers ---- */

static void send_ratings(struct reading *reading, const char *ratings_json, uint32_t next)
{
    json_t *object = json_object();
    json_t *ratings = json_loads(ratings_json, 0, NULL);
    wf_put_text(object, "application", reading->application);
    wf_put_text(object, "reviewer", reading->reviewer);
    wf_put(object, "ratings", ratings ? ratings : json_array());
    char cursor[16];
    (void)snprintf(cursor, sizeof cursor, "%u", next);
    gateway_page_next(object, next ? cursor : NULL);
    gateway_send_json(reading->gateway, reading->ticket, 200, object);
    finish(reading);
}

static void on_ratings(void *context, const struct wf_outcome *outcome)
{
    struct reading *reading = context;
    struct wf_arena arena;
    wf_arena_init(&arena, ANSWER_ARENA);
    const Endorse__V1__RatingsText *text =
        outcome->reply == WF_REPLY_OK
            ? (const Endorse__V1__RatingsText *)wf_unpack(&endorse__v1__ratings_text__descriptor,
                                                          outcome->payload, &arena)
            : NULL;
    if (text)
        send_ratings(reading, text->ratings_json, text->next);
    else /* another reviewer started reading in between; the portal must retry */
        send_no(reading, &(struct wf_outcome){.reply = WF_REPLY_BUSY,
                                              .retry_after_ms = outcome->retry_after_ms});
    wf_arena_fini(&arena);
}

static void on_kept(void *context, const struct wf_outcome *outcome)
{
    struct reading *reading = context;
    Endorse__V1__RatingsWanted wanted = ENDORSE__V1__RATINGS_WANTED__INIT;
    if (outcome->reply == WF_REPLY_REFUSED) { /* no rater has answered */
        send_ratings(reading, "[]", 0);
        return;
    }
    if (outcome->reply != WF_REPLY_OK) {
        send_no(reading, outcome);
        return;
    }
    wanted.reviewer_id = reading->reviewer;
    wanted.after = reading->after;
    ask(reading, WF_MESSAGE_RATINGS_WANTED, "", &wanted.base, on_ratings);
}

static void on_reviewer(void *context, const struct wf_outcome *outcome)
{
    struct reading *reading = context;
    struct wf_clock *clock = wf_worker_clock(reading->gateway->worker);
    Endorse__V1__RatingsRead read = ENDORSE__V1__RATINGS_READ__INIT;
    uint8_t random[KEY_BYTES];
    char key[2 * KEY_BYTES + 1];
    if (outcome->reply != WF_REPLY_OK) {
        send_no(reading, outcome);
        return;
    }
    clock->entropy(clock, random, sizeof random);
    (void)sodium_bin2hex(key, sizeof key, random, sizeof random);
    read.reviewer_id = reading->reviewer;
    ask(reading, WF_MESSAGE_RATINGS_READ, key, &read.base, on_kept);
}

/* ---- the request ---- */

static void begin(struct gateway *gateway, const struct wf_http_request *request,
                  struct portal_place *place, const struct reading *wanted)
{
    Endorse__V1__ReviewerAsked asked = ENDORSE__V1__REVIEWER_ASKED__INIT;
    if (!portal_take(place, gateway->monotonic)) {
        gateway_send_busy(gateway, request->ticket, 429, 1000, TEXT_TOO_MANY);
        return;
    }
    struct reading *reading = malloc(sizeof *reading);
    WF_ASSERT(reading);
    *reading = *wanted;
    reading->gateway = gateway;
    reading->ticket = request->ticket;
    reading->place = place;
    asked.reviewer_id = reading->reviewer;
    asked.portal = place->id;
    ask(reading, WF_MESSAGE_REVIEWER_ASKED, "", &asked.base, on_reviewer);
}

/* Returns the name of an invalid parameter, or NULL. */
static const char *read_wanted(const struct http_params *params, const struct http_form *query,
                               struct reading *wanted)
{
    const char *reviewer = http_form_value(query, "reviewer");
    int64_t after = 0;
    if (!wf_id_is_valid(params->values[0]))
        return "application";
    if (!reviewer || !wf_id_is_valid(reviewer))
        return "reviewer";
    if (!gateway_query_number(query, "after", 0, 0, REQUESTS_MAX, &after))
        return "after";
    memcpy(wanted->application, params->values[0], strlen(params->values[0]) + 1);
    memcpy(wanted->reviewer, reviewer, strlen(reviewer) + 1);
    wanted->after = (uint32_t)after;
    return NULL;
}

void serve_ratings(void *context, const struct wf_http_request *request,
                   const struct http_params *params)
{
    struct gateway *gateway = context;
    struct http_form query;
    struct reading wanted = {0};
    struct portal_place *place = gateway_portal(gateway, request);
    if (!place || !gateway_query_only(gateway, request, &query, "reviewer after"))
        return;
    const char *field = read_wanted(params, &query, &wanted);
    http_form_fini(&query);
    if (!portal_may_read_ratings(place))
        gateway_send_problem(gateway, request->ticket, 403, TEXT_RATINGS_NOT_ALLOWED, NULL,
                             "ratings-not-allowed");
    else if (field)
        gateway_send_problem(gateway, request->ticket, 400, TEXT_REVIEWER_NEEDED, field, "invalid");
    else
        begin(gateway, request, place, &wanted);
}
