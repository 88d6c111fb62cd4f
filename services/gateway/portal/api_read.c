/* A portal reads its applications, its people, and its associations' requirements.  The owners make the JSON and
 * decide whose case it is.  services/intake/read/SPEC.md. */

#include "gateway.h"
#include "wf_json.h"
#include "wf_personal.h"
#include "wf_say.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <string.h>

#include "api_read_texts.def"

enum { PARAMETERS_MAX = 8, LISTINGS_MAX = 4, PAGE_MS = 2000 };

struct reading;
/* Takes ownership of the JSON, and either asks again or ends the reading. */
typedef void take_f(struct reading *reading, json_t *json,
                    const Endorse__V1__PortalReadAnswer *answer);

struct resource {
    enum wf_message message;
    const char *parameters; /* that the query may have */
    const char *kind;       /* of the aggregate, for a single case */
    const char *rows;       /* the member with the rows, for a list */
    const char *not_found;
    take_f *take;
};

/* One request, until it is answered. */
struct reading {
    const struct resource *resource;
    struct gateway *gateway;
    struct portal_place *place;
    uint64_t ticket;
    GStringChunk *texts; /* owns all texts below */
    const char *none_match, *id;
    Endorse__V1__PortalRead question;
    char *associations[WF_ASSOCIATIONS_MAX];
    Endorse__V1__ReadParameter parameters[PARAMETERS_MAX], *parameter_list[PARAMETERS_MAX];
    json_t *body;
    size_t association; /* of a person: the next one to ask renewal about */
    size_t limit;       /* of a list, like the next two */
    wf_time page_ends;
    const char *last_own;
};

static char *keep(struct reading *reading, const char *text)
{
    return text ? g_string_chunk_insert(reading->texts, text) : NULL;
}

/* ---- answering ---- */

static void finish(struct reading *reading)
{
    reading->place->listings -= reading->resource->rows != NULL;
    portal_done(reading->place);
    json_decref(reading->body);
    g_string_chunk_free(reading->texts);
    g_free(reading);
}

static void send_body(struct reading *reading)
{
    char etag[HTTP_ETAG_SIZE];
    struct wf_buffer text = {0};
    wf_json_dump(reading->body, &text);
    struct wf_http_response response = {
        .status = 200, .type = "application/json", .body = wf_buffer_bytes(&text)};
    http_etag(response.body, etag);
    if (http_etag_matches(reading->none_match, etag))
        response = (struct wf_http_response){.status = 304};
    http_field(&response, "ETag", etag);
    http_field(&response, "Cache-Control", "private, no-cache");
    wf_http_answer(reading->gateway->site.http, reading->ticket, &response);
    wf_buffer_fini(&text);
    finish(reading);
}

static void send_not_found(struct reading *reading)
{
    struct wf_buffer served = {0}, text = {0};
    wf_say_list(&served, (const char *const *)reading->associations,
                reading->question.n_associations);
    if (reading->resource->not_found)
        wf_buffer_text(&text, reading->resource->not_found);
    else
        wf_say(&text, TEXT_NO_SUCH_ASSOCIATION, {"associations", wf_buffer_string(&served)});
    gateway_send_problem(reading->gateway, reading->ticket, 404, wf_buffer_string(&text), NULL,
                         "not-found");
    wf_buffer_fini(&served);
    wf_buffer_fini(&text);
    finish(reading);
}

static void send_invalid(struct reading *reading, const char *parameter, const char *text)
{
    gateway_send_problem(reading->gateway, reading->ticket, 400, text, parameter, "invalid");
    finish(reading);
}

static void send_failure(struct reading *reading, const struct wf_outcome *outcome)
{
    if (outcome->reply == WF_REPLY_BUSY)
        gateway_send_busy(reading->gateway, reading->ticket, 503, outcome->retry_after_ms,
                          TEXT_READ_BUSY);
    else
        gateway_send_problem(reading->gateway, reading->ticket, 500, TEXT_READ_BROKEN, NULL, NULL);
    finish(reading);
}

/* ---- asking the owners ---- */

static bool reveal(const struct reading *reading, json_t *json)
{
    struct gateway *gateway = reading->gateway;
    struct wf_about about = {0};
    struct wf_error error = {0};
    if (g_strcmp0(reading->resource->kind, "application") == 0)
        (void)g_strlcpy(about.application, reading->id, sizeof about.application);
    return gateway_read_went(
        gateway, &gateway->intake,
        wf_personal_reveal(gateway->intake.store, gateway->person_key, &about, json, &error),
        &error);
}

static void on_answer(void *context, const struct wf_outcome *outcome)
{
    struct reading *reading = context;
    Endorse__V1__PortalReadAnswer *answer = NULL;
    if (outcome->reply == WF_REPLY_OK)
        answer = endorse__v1__portal_read_answer__unpack(NULL, outcome->payload.length,
                                                         outcome->payload.data);
    json_t *json = answer ? json_loads(answer->json, 0, NULL) : NULL;
    if (json && !reveal(reading, json)) {
        json_decref(json);
        send_failure(reading, &(struct wf_outcome){.reply = WF_REPLY_BUSY,
                                                   .retry_after_ms = GATEWAY_ASK_MS});
    } else if (json)
        reading->resource->take(reading, json, answer);
    else if (answer && answer->wrong_parameter[0])
        send_invalid(reading, answer->wrong_parameter, answer->text);
    else if (outcome->reply == WF_REPLY_NOT_FOUND)
        send_not_found(reading);
    else
        send_failure(reading, outcome);
    endorse__v1__portal_read_answer__free_unpacked(answer, NULL);
}

/* Takes ownership of the address.  The reading may have ended when this returns. */
static void ask(struct reading *reading, enum wf_message message, char *to)
{
    struct wf_buffer packed = {0};
    wf_pack(&reading->question.base, &packed);
    struct wf_ask question = {.message = message,
                              .to = to,
                              .partition = reading->question.partition,
                              .actor = "",
                              .key = "",
                              .traceparent = "",
                              .payload = wf_buffer_bytes(&packed),
                              .timeout = GATEWAY_ASK_MS,
                              .done = on_answer,
                              .context = reading};
    wf_worker_ask(reading->gateway->worker, &question);
    wf_buffer_fini(&packed);
    g_free(to);
}

static void ask_intake(struct reading *reading)
{
    const struct resource *resource = reading->resource;
    ask(reading, resource->message,
        resource->kind ? g_strdup_printf("intake/%s/%s", resource->kind, reading->id)
                       : g_strdup("intake"));
}

static void take_whole(struct reading *reading, json_t *json,
                       const Endorse__V1__PortalReadAnswer *answer)
{
    (void)answer;
    reading->body = json;
    send_body(reading);
}

static const char *text_at(const json_t *rows, size_t index, const char *member)
{
    return json_string_value(json_object_get(json_array_get(rows, index), member));
}

static bool has_standing(const json_t *person, const char *association)
{
    const json_t *standings = json_object_get(person, "standings");
    for (size_t i = 0; i < json_array_size(standings); i++) {
        if (g_strcmp0(text_at(standings, i, "association"), association) == 0)
            return true;
    }
    return false;
}

/* The first answer is intake's.  Renewal's follow, one for each association with a standing. */
static void take_person(struct reading *reading, json_t *json,
                        const Endorse__V1__PortalReadAnswer *answer)
{
    (void)answer;
    if (reading->body) {
        (void)json_array_append_new(json_object_get(reading->body, "renewals"), json);
    } else {
        reading->body = json;
        wf_put(json, "renewals", json_array());
    }
    while (reading->association < reading->question.n_associations) {
        const char *association = reading->associations[reading->association++];
        if (has_standing(reading->body, association)) {
            ask(reading, WF_MESSAGE_READ_STANDING,
                g_strdup_printf("renewal/standing/%s~%s", association, reading->id));
            return;
        }
    }
    send_body(reading);
}

/* Looks for one row more than the page holds, to know whether another page follows. */
static void take_slice(struct reading *reading, json_t *json,
                       const Endorse__V1__PortalReadAnswer *answer)
{
    json_t *rows = json_object_get(reading->body, reading->resource->rows);
    (void)json_array_extend(rows, json);
    json_decref(json);
    if (answer->last_own[0])
        reading->last_own = keep(reading, answer->last_own);
    if (json_array_size(rows) > reading->limit) {
        (void)json_array_remove(rows, reading->limit);
        gateway_page_next(reading->body, text_at(rows, reading->limit - 1, "id"));
    } else if (!answer->more) {
        gateway_page_next(reading->body, NULL);
    } else if (reading->last_own && reading->gateway->monotonic >= reading->page_ends) {
        gateway_page_next(reading->body, reading->last_own);
    } else {
        reading->question.partition = answer->partition;
        reading->question.after = keep(reading, answer->after);
        reading->question.limit = (uint32_t)(reading->limit + 1 - json_array_size(rows));
        ask_intake(reading);
        return;
    }
    send_body(reading);
}

/* ---- the request ---- */

static void fill_question(struct reading *reading, const struct http_form *query)
{
    const struct wf_policy_book *book = reading->gateway->policies;
    Endorse__V1__PortalRead *question = &reading->question;
    char **names = g_strsplit(reading->resource->parameters, " ", PARAMETERS_MAX);
    endorse__v1__portal_read__init(question);
    question->portal = reading->place->id;
    question->associations = reading->associations;
    question->parameters = reading->parameter_list;
    for (int32_t i = 0; i < book->count; i++) {
        if (portal_may_speak_for(reading->place, book->associations[i].id))
            reading->associations[question->n_associations++] =
                keep(reading, book->associations[i].id);
    }
    for (char **name = names; *name; name++) {
        const char *value = http_form_value(query, *name);
        if (!value || strcmp(*name, "limit") == 0)
            continue;
        if (strcmp(*name, "after") == 0) {
            question->after = keep(reading, value);
            continue;
        }
        Endorse__V1__ReadParameter *parameter = &reading->parameters[question->n_parameters];
        endorse__v1__read_parameter__init(parameter);
        parameter->name = keep(reading, *name);
        parameter->value = keep(reading, wf_id_is_valid(value) ? value : "");
        reading->parameter_list[question->n_parameters++] = parameter;
    }
    g_strfreev(names);
}

static bool admit(struct gateway *gateway, uint64_t ticket, struct portal_place *place,
                  bool is_list)
{
    if ((is_list && place->listings >= LISTINGS_MAX) || !portal_take(place, gateway->monotonic)) {
        gateway_send_busy(gateway, ticket, 429, 0, TEXT_READ_TOO_MANY);
        return false;
    }
    place->listings += is_list;
    return true;
}

/* NULL: the request has been refused. */
static struct reading *begin(struct gateway *gateway, const struct wf_http_request *request,
                             const struct resource *resource)
{
    struct portal_place *place = gateway_portal(gateway, request);
    struct reading *reading = NULL;
    struct http_form query;
    int64_t limit = 0;
    if (!place || !gateway_query_only(gateway, request, &query, resource->parameters))
        return NULL;
    if (gateway_query_limit(gateway, request, &query, &limit) &&
        admit(gateway, request->ticket, place, resource->rows != NULL)) {
        reading = g_new(struct reading, 1);
        *reading = (struct reading){.resource = resource,
                                    .gateway = gateway,
                                    .place = place,
                                    .ticket = request->ticket,
                                    .texts = g_string_chunk_new(1024),
                                    .limit = (size_t)limit};
        reading->none_match = keep(reading, wf_http_header(request, "If-None-Match"));
        fill_question(reading, &query);
    }
    http_form_fini(&query);
    return reading;
}

static void read_case(struct reading *reading, const char *id)
{
    if (!reading)
        return;
    reading->id = keep(reading, id);
    if (wf_id_is_valid(id))
        ask_intake(reading);
    else
        send_not_found(reading);
}

/* A cursor is one of the portal's own IDs, which also gives the partition. */
static void read_page(struct reading *reading)
{
    if (!reading)
        return;
    const char *after = reading->question.after;
    if (after[0] && !wf_id_is_valid(after)) {
        send_invalid(reading, "after", TEXT_READ_BAD_AFTER);
        return;
    }
    reading->question.partition = after[0] ? wf_partition(after) : 0;
    reading->question.limit = (uint32_t)reading->limit + 1;
    reading->page_ends = reading->gateway->monotonic + PAGE_MS;
    reading->body = json_pack("{s:[]}", reading->resource->rows);
    ask_intake(reading);
}

void serve_application(void *context, const struct wf_http_request *request,
                       const struct http_params *params)
{
    static const struct resource application = {.message = WF_MESSAGE_READ_APPLICATION,
                                                .parameters = "",
                                                .kind = "application",
                                                .not_found = TEXT_NO_SUCH_APPLICATION,
                                                .take = take_whole};
    read_case(begin(context, request, &application), params->values[0]);
}

void serve_person(void *context, const struct wf_http_request *request,
                  const struct http_params *params)
{
    static const struct resource person = {.message = WF_MESSAGE_READ_PERSON,
                                           .parameters = "",
                                           .kind = "person",
                                           .not_found = TEXT_NO_SUCH_PERSON,
                                           .take = take_person};
    read_case(begin(context, request, &person), params->values[0]);
}

void serve_applications(void *context, const struct wf_http_request *request,
                        const struct http_params *params)
{
    static const struct resource applications = {
        .message = WF_MESSAGE_READ_APPLICATIONS,
        .parameters = "association personId state category ageLine waitingFor after limit",
        .rows = "applications",
        .take = take_slice};
    (void)params;
    read_page(begin(context, request, &applications));
}

void serve_people(void *context, const struct wf_http_request *request,
                  const struct http_params *params)
{
    static const struct resource people = {
        .message = WF_MESSAGE_READ_PEOPLE,
        .parameters = "association status category ageLine renewalDueBy after limit",
        .rows = "people",
        .take = take_slice};
    (void)params;
    read_page(begin(context, request, &people));
}

void serve_associations(void *context, const struct wf_http_request *request,
                        const struct http_params *params)
{
    static const struct resource associations = {.parameters = ""};
    struct reading *reading = begin(context, request, &associations);
    (void)params;
    if (!reading)
        return;
    json_t *rows = json_array();
    for (size_t i = 0; i < reading->question.n_associations; i++) {
        const struct wf_association *one =
            wf_policy_association(reading->gateway->policies, reading->associations[i]);
        (void)json_array_append_new(rows, json_pack("{s:s s:s}", "id", one->id, "name", one->name));
    }
    reading->body =
        json_pack("{s:o s:o}", "associations", rows, "idPrefix", portal_id_prefix(reading->place));
    gateway_page_next(reading->body, NULL);
    send_body(reading);
}

void serve_requirements(void *context, const struct wf_http_request *request,
                        const struct http_params *params)
{
    static const struct resource requirements = {
        .message = WF_MESSAGE_READ_REQUIREMENTS, .parameters = "on", .take = take_whole};
    struct reading *reading = begin(context, request, &requirements);
    if (!reading)
        return;
    for (size_t i = 0; i < reading->question.n_associations; i++) {
        if (strcmp(reading->associations[i], params->values[0]) == 0) {
            reading->question.associations = &reading->associations[i];
            reading->question.n_associations = 1;
            ask_intake(reading);
            return;
        }
    }
    send_not_found(reading);
}
