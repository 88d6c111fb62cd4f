/* GET /v1/events and GET /v1/outcomes.  GATEWAY 2.3, 2.4. */

#include "gateway.h"
#include "held_page.h"
#include "wf_arena.h"
#include "wf_cloudevent.h"
#include "wf_outcome.h"
#include "wf_outcomes.h"
#include "wf_say.h"
#include "wf_text.h"

#include "endorse/v1/door.pb-c.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "gateway_texts.def"
#include "request_texts.def"

enum {
    OUTCOME_ARENA = 128 * 1024,
    COPY_AWAY_MS = 3000,
    SCAN_ROWS = 500, /* with a filter, so many outcomes are read at a time */
    SCAN_ROUNDS = 8  /* and so often for one request */
};

static void send_unreadable(struct gateway *gateway, uint64_t ticket)
{
    gateway_send_busy(gateway, ticket, 503, 2000, TEXT_UNREADABLE);
}

static bool refuse(struct gateway *gateway, uint64_t ticket, const char *name, const char *text)
{
    gateway_send_problem(gateway, ticket, 400, text, name, "invalid");
    return false;
}

/* ---- what is held ---- */

static bool subject_is_valid(const char *subject)
{
    const char *slash = strchr(subject, '/');
    return slash && slash != subject && slash - subject <= WF_KIND_MAX && wf_id_is_valid(slash + 1);
}

/* False: the request has been answered. */
static bool held_query(struct gateway *gateway, const struct wf_http_request *request,
                       const struct http_form *query, struct held_page *page)
{
    wf_time since;
    int64_t limit;
    const char *place = http_form_value(query, "after") ? "after" : "cursor";
    const char *cursor = http_form_value(query, place);
    const char *source = http_form_value(query, "source");
    if (!gateway_query_time(query, "since", &since))
        return refuse(gateway, request->ticket, "since", TEXT_BAD_SINCE);
    if (!gateway_query_limit(gateway, request, query, &limit))
        return false;
    if (source && strlen(source) > 256)
        return refuse(gateway, request->ticket, "source", TEXT_BAD_QUERY);
    held_page_begin(page, since, (size_t)limit);
    page->subject = http_form_value(query, "subject");
    if (page->subject && !subject_is_valid(page->subject))
        return refuse(gateway, request->ticket, "subject", TEXT_BAD_SUBJECT);
    if (cursor && *cursor && !held_cursor_read(cursor, &page->after))
        return refuse(gateway, request->ticket, place, TEXT_BAD_CURSOR);
    return true;
}

void serve_held(void *context, const struct wf_http_request *request,
                const struct http_params *params)
{
    struct gateway *gateway = context;
    struct http_form query;
    struct held_page page = {0};
    struct wf_error error = {0};
    struct portal_place *place = gateway_portal(gateway, request);
    (void)params;
    if (!place ||
        !gateway_query_only(gateway, request, &query, "after limit since subject source cursor"))
        return;
    if (held_query(gateway, request, &query, &page)) {
        if (gateway_read_went(gateway, &gateway->intake,
                              held_page_read(&page, gateway->intake.store, place->id, &error),
                              &error))
            gateway_send_json(gateway, request->ticket, 200,
                              held_page_json(&page, http_form_value(&query, "source")));
        else
            send_unreadable(gateway, request->ticket);
    }
    held_page_fini(&page);
    http_form_fini(&query);
}

/* ---- outcomes ---- */

/* A request whose outcomes are being read. */
struct outcomes {
    struct gateway *gateway;
    uint64_t ticket;
    char portal[WF_ID_MAX + 1];
    struct http_form query;
    const char *subject, *type, *cause; /* filters, in the query; NULL: none */
    int64_t after;                      /* the last one that was looked at */
    int64_t limit;
    unsigned rounds;
    json_t *found;
    json_t *restored; /* or NULL */
};

static void outcomes_free(struct outcomes *outcomes)
{
    http_form_fini(&outcomes->query);
    json_decref(outcomes->found);
    json_decref(outcomes->restored);
    free(outcomes);
}

static bool begins_with(const char *text, const char *beginning)
{
    return strncmp(text, beginning, strlen(beginning)) == 0;
}

static bool is_wanted(const struct outcomes *outcomes, const Endorse__V1__Outcome *outcome)
{
    return (!outcomes->subject || strcmp(outcome->subject, outcomes->subject) == 0) &&
           (!outcomes->cause || strcmp(outcome->cause, outcomes->cause) == 0) &&
           (!outcomes->type || begins_with(outcome->type, outcomes->type));
}

static bool has_room(const struct outcomes *outcomes)
{
    return json_array_size(outcomes->found) < (size_t)outcomes->limit;
}

static void collect(struct outcomes *outcomes, const struct wf_outcome_rows *rows)
{
    struct wf_arena arena;
    wf_arena_init(&arena, OUTCOME_ARENA);
    for (size_t i = 0; i < rows->count && has_room(outcomes); i++) {
        wf_arena_clear(&arena);
        const Endorse__V1__Outcome *outcome = (const Endorse__V1__Outcome *)wf_unpack(
            &endorse__v1__outcome__descriptor, rows->rows[i].value, &arena);
        if (outcome && is_wanted(outcomes, outcome))
            (void)json_array_append_new(outcomes->found,
                                        wf_outcome_json(outcome, rows->rows[i].sequence));
        outcomes->after = (int64_t)rows->rows[i].sequence;
    }
    wf_arena_fini(&arena);
}

static void send_outcomes(const struct outcomes *outcomes, int64_t last)
{
    char next[24];
    json_t *object =
        json_pack("{sOsO*}", "outcomes", outcomes->found, "restored", outcomes->restored);
    (void)snprintf(next, sizeof next, "%lld", (long long)outcomes->after);
    wf_put_number(object, "last", last);
    gateway_page_next(object, outcomes->after < last ? next : NULL);
    gateway_send_json(outcomes->gateway, outcomes->ticket, 200, object);
}

static wf_outcomes_f take_rows;

static void read_outcomes(struct outcomes *outcomes)
{
    bool is_filtered = outcomes->subject || outcomes->type || outcomes->cause;
    wf_outcomes_read(outcomes->gateway->worker, outcomes->gateway->intake.store, outcomes->portal,
                     (uint64_t)outcomes->after, is_filtered ? SCAN_ROWS : (size_t)outcomes->limit,
                     SIZE_MAX, take_rows, outcomes);
}

static void take_rows(void *context, const struct wf_outcome_rows *rows,
                      const struct wf_error *error)
{
    struct outcomes *outcomes = context;
    struct gateway *gateway = outcomes->gateway;
    if (error && rows->is_copy_away) {
        gateway_send_busy(gateway, outcomes->ticket, 503, COPY_AWAY_MS,
                          TEXT_OLD_OUTCOMES_UNREADABLE);
    } else if (gateway_read_went(gateway, &gateway->intake, error ? -1 : 0, error)) {
        collect(outcomes, rows);
        if (has_room(outcomes) && outcomes->after < (int64_t)rows->last &&
            ++outcomes->rounds < SCAN_ROUNDS) {
            read_outcomes(outcomes);
            return;
        }
        send_outcomes(outcomes, (int64_t)rows->last);
    } else {
        send_unreadable(gateway, outcomes->ticket);
    }
    outcomes_free(outcomes);
}

/* A type that no outcome has would look like an empty log.  False: the request has been answered. */
static bool check_type(const struct outcomes *outcomes)
{
    static const char *const types[] = {
#define INTAKE_OUTCOME(symbol, type, ...) type,
#include "../../intake/portal/outcomes.def"
#undef INTAKE_OUTCOME
    };
    enum { TYPES = sizeof types / sizeof types[0] };
    struct wf_buffer names = {0}, text = {0};
    for (size_t i = 0; i < TYPES; i++) {
        if (begins_with(types[i], outcomes->type))
            return true;
    }
    wf_say_list(&names, types, TYPES);
    wf_say(&text, TEXT_BAD_OUTCOME_TYPE, {"names", wf_buffer_string(&names)});
    (void)refuse(outcomes->gateway, outcomes->ticket, "type", wf_buffer_string(&text));
    wf_buffer_fini(&names);
    wf_buffer_fini(&text);
    return false;
}

/* False: the request has been answered. */
static bool outcomes_query(struct outcomes *outcomes, const struct wf_http_request *request)
{
    struct gateway *gateway = outcomes->gateway;
    const struct http_form *query = &outcomes->query;
    outcomes->subject = http_form_value(query, "subject");
    outcomes->type = http_form_value(query, "type");
    outcomes->cause = http_form_value(query, "cause");
    if (!gateway_query_number(query, "after", 0, 0, INT64_MAX, &outcomes->after))
        return refuse(gateway, request->ticket, "after", TEXT_BAD_AFTER);
    if (outcomes->subject && !subject_is_valid(outcomes->subject))
        return refuse(gateway, request->ticket, "subject", TEXT_BAD_SUBJECT);
    if (outcomes->cause &&
        (!wf_text_is_key(outcomes->cause) || strlen(outcomes->cause) > WF_ID_MAX))
        return refuse(gateway, request->ticket, "cause", TEXT_BAD_CAUSE);
    return gateway_query_limit(gateway, request, query, &outcomes->limit) &&
           (!outcomes->type || check_type(outcomes));
}

void serve_outcomes(void *context, const struct wf_http_request *request,
                    const struct http_params *params)
{
    struct gateway *gateway = context;
    struct http_form query;
    struct portal_place *place = gateway_portal(gateway, request);
    (void)params;
    if (!place || !gateway_query_only(gateway, request, &query, "after limit subject type cause"))
        return;
    struct outcomes *outcomes = malloc(sizeof *outcomes);
    WF_ASSERT(outcomes);
    *outcomes = (struct outcomes){
        .gateway = gateway, .ticket = request->ticket, .query = query, .found = json_array()};
    memcpy(outcomes->portal, place->id, sizeof outcomes->portal);
    outcomes->restored = portal_restored(place);
    if (outcomes_query(outcomes, request))
        read_outcomes(outcomes);
    else
        outcomes_free(outcomes);
}
