/* GET /v1/events and GET /v1/outcomes.  GATEWAY 2.3, 2.4. */

#include "gateway.h"
#include "held_page.h"
#include "wf_arena.h"
#include "wf_cloudevent.h"
#include "wf_outcome.h"
#include "wf_outcomes.h"
#include "wf_say.h"

#include "endorse/v1/door.pb-c.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "gateway_texts.def"

enum { LIMIT_DEFAULT = 100, OUTCOME_ARENA = 128 * 1024, COPY_AWAY_MS = 3000 };

static void send_unreadable(struct gateway *gateway, uint64_t ticket)
{
    gateway_send_busy(gateway, ticket, 503, 2000, TEXT_UNREADABLE);
}

/* ---- what is held ---- */

static bool subject_is_valid(const char *subject)
{
    const char *slash = strchr(subject, '/');
    return slash && slash != subject && slash - subject <= WF_KIND_MAX && wf_id_is_valid(slash + 1);
}

/* Returns the name of an invalid parameter, or NULL. */
static const char *held_query(const struct http_form *query, struct held_page *page)
{
    wf_time since;
    int64_t limit;
    const char *cursor = http_form_value(query, "cursor");
    const char *source = http_form_value(query, "source");
    if (!gateway_query_time(query, "since", &since))
        return "since";
    if (!gateway_query_number(query, "limit", LIMIT_DEFAULT, 1, HELD_LIMIT_MAX, &limit))
        return "limit";
    if (source && strlen(source) > 256)
        return "source";
    held_page_begin(page, since, (size_t)limit);
    page->subject = http_form_value(query, "subject");
    if (page->subject && !subject_is_valid(page->subject))
        return "subject";
    if (cursor && *cursor && !held_cursor_read(cursor, &page->after))
        return "cursor";
    return NULL;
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
    if (!place || !gateway_query_read(gateway, request, &query))
        return;
    const char *field = held_query(&query, &page);
    if (field)
        gateway_send_problem(gateway, request->ticket, 400, TEXT_BAD_QUERY, field, "invalid");
    else if (gateway_read_went(gateway, &gateway->intake,
                               held_page_read(&page, gateway->intake.store, place->id, &error),
                               &error))
        gateway_send_json(gateway, request->ticket, 200,
                          held_page_json(&page, http_form_value(&query, "source")));
    else
        send_unreadable(gateway, request->ticket);
    held_page_fini(&page);
    http_form_fini(&query);
}

/* ---- outcomes ---- */

/* A request whose outcomes are being read. */
struct outcomes {
    struct gateway *gateway;
    uint64_t ticket;
};

static json_t *outcomes_json(const struct wf_outcome_rows *rows)
{
    json_t *array = json_array();
    struct wf_arena arena;
    wf_arena_init(&arena, OUTCOME_ARENA);
    for (size_t i = 0; i < rows->count; i++) {
        wf_arena_clear(&arena);
        const Endorse__V1__Outcome *outcome = (const Endorse__V1__Outcome *)wf_unpack(
            &endorse__v1__outcome__descriptor, rows->rows[i].value, &arena);
        if (outcome)
            (void)json_array_append_new(array, wf_outcome_json(outcome, rows->rows[i].sequence));
    }
    wf_arena_fini(&arena);
    return array;
}

static void send_outcomes(void *context, const struct wf_outcome_rows *rows,
                          const struct wf_error *error)
{
    struct outcomes *outcomes = context;
    struct gateway *gateway = outcomes->gateway;
    if (error && rows->is_copy_away) {
        gateway_send_busy(gateway, outcomes->ticket, 503, COPY_AWAY_MS,
                          TEXT_OLD_OUTCOMES_UNREADABLE);
    } else if (gateway_read_went(gateway, &gateway->intake, error ? -1 : 0, error)) {
        json_t *object = json_object();
        (void)json_object_set_new(object, "outcomes", outcomes_json(rows));
        model_number(object, "last", (int64_t)rows->last);
        gateway_send_json(gateway, outcomes->ticket, 200, object);
    } else {
        send_unreadable(gateway, outcomes->ticket);
    }
    free(outcomes);
}

static void read_outcomes(struct gateway *gateway, uint64_t ticket, const char *portal,
                          int64_t after, int64_t limit)
{
    struct outcomes *outcomes = calloc(1, sizeof *outcomes);
    WF_ASSERT(outcomes);
    *outcomes = (struct outcomes){gateway, ticket};
    wf_outcomes_read(gateway->worker, gateway->intake.store, portal, (uint64_t)after, (size_t)limit,
                     SIZE_MAX, send_outcomes, outcomes);
}

void serve_outcomes(void *context, const struct wf_http_request *request,
                    const struct http_params *params)
{
    struct gateway *gateway = context;
    struct http_form query;
    int64_t after = 0, limit = 0;
    struct portal_place *place = gateway_portal(gateway, request);
    (void)params;
    if (!place || !gateway_query_read(gateway, request, &query))
        return;
    if (!gateway_query_number(&query, "after", 0, 0, INT64_MAX, &after))
        gateway_send_problem(gateway, request->ticket, 400, TEXT_BAD_AFTER, "after", "invalid");
    else if (!gateway_query_number(&query, "limit", LIMIT_DEFAULT, 1, 500, &limit))
        gateway_send_problem(gateway, request->ticket, 400, TEXT_BAD_LIMIT, "limit", "invalid");
    else
        read_outcomes(gateway, request->ticket, place->id, after, limit);
    http_form_fini(&query);
}
