/* The two logs that a portal can page through.  serve_held() is GET /v1/events, which lists the events that were
 * accepted from it.  serve_outcomes() is GET /v1/outcomes, which lists what happened to its cases.  Outcomes are
 * read through a callback, so that page runs twice: the first run starts the read and sleeps, take_rows() collects
 * into the page's stash and wakes it, and the second run answers. */

#include "accepted_page.h"
#include "api.h"
#include "wf_arena.h"
#include "wf_cloudevent.h"
#include "wf_format_text.h"
#include "wf_outcome.h"
#include "wf_outcomes.h"
#include "wf_text.h"

#include "endorse/v1/door.pb-c.h"

#include "gateway_texts.def"
#include "request_texts.def"

enum {
    OUTCOME_ARENA = 128 * 1024,
    RETRY_MS = 2000,
    SCAN_ROWS = 500, /* with a filter, so many outcomes are read at a time */
    SCAN_ROUNDS = 8  /* and so often for one request */
};

static bool subject_is_valid(const char *subject)
{
    const char *slash = strchr(subject, '/');
    return slash && slash != subject && slash - subject <= WF_KIND_MAX && wf_id_is_valid(slash + 1);
}

static bool check_subject(struct page *page)
{
    const char *subject = api_parameter(page, "subject");
    return !subject || subject_is_valid(subject) ||
           api_refuse(page, 400, TEXT_BAD_SUBJECT, "subject", "invalid");
}

/* ---- accepted events ---- */

/* False: the request has been answered. */
static bool read_accepted_query(struct page *page, struct accepted_page *accepted)
{
    const char *cursor_name = api_parameter(page, "after") ? "after" : "cursor",
               *time = api_parameter(page, "since");
    wf_time since = 0;
    int64_t limit = 0;
    if (!(time && wf_time_parse(time, &since)) &&
        !api_number(page, "since", 0, INT64_MAX, TEXT_BAD_SINCE, &since))
        return false;
    if (!api_limit(page, &limit))
        return false;
    if (strlen(page_field(page, "source")) > 256)
        return api_refuse(page, 400, TEXT_BAD_QUERY, "source", "invalid");
    accepted_page_begin(accepted, since, (size_t)limit);
    accepted->subject = api_parameter(page, "subject");
    return check_subject(page) &&
           (!page_field(page, cursor_name)[0] ||
            accepted_cursor_read(page_field(page, cursor_name), &accepted->after) ||
            api_refuse(page, 400, TEXT_BAD_CURSOR, cursor_name, "invalid"));
}

void serve_held(struct page *page)
{
    struct gateway *gateway = page->gateway;
    struct accepted_page accepted = {0};
    struct wf_error error = {0};
    if (api_query_only(page, "after limit since subject source cursor") &&
        read_accepted_query(page, &accepted)) {
        if (gateway_read_went(
                gateway, &gateway->intake,
                accepted_page_read(&accepted, gateway->intake.store, page->portal_slot->id, &error),
                &error))
            api_send(page, 200, accepted_page_json(&accepted, api_parameter(page, "source")));
        else
            (void)api_busy(page, 503, RETRY_MS, TEXT_UNREADABLE);
    }
    accepted_page_fini(&accepted);
}

/* ---- outcomes ---- */

/* How far the reading has come.  Old outcomes come from the audit copy, so the page may wait for them. */
struct outcomes {
    struct page *page;
    char portal[WF_ID_MAX + 1];
    const char *subject, *type, *cause; /* filters, in the query; NULL: none */
    int64_t after;                      /* the last one that was looked at */
    int64_t limit, last;
    unsigned rounds;
    json_t *found;
    json_t *restored;    /* or NULL */
    const char *failure; /* or NULL */
    struct wf_error lost;
};

static void release(void *stashed)
{
    struct outcomes *outcomes = stashed;
    json_decref(outcomes->found);
    json_decref(outcomes->restored);
    g_free(outcomes);
}

static bool passes_filters(const struct outcomes *outcomes, const Endorse__V1__Outcome *outcome)
{
    return (!outcomes->subject || strcmp(outcome->subject, outcomes->subject) == 0) &&
           (!outcomes->cause || strcmp(outcome->cause, outcomes->cause) == 0) &&
           (!outcomes->type || g_str_has_prefix(outcome->type, outcomes->type));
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
        if (outcome && passes_filters(outcomes, outcome))
            wf_append(outcomes->found, wf_outcome_json(outcome, rows->rows[i].sequence));
        outcomes->after = (int64_t)rows->rows[i].sequence;
    }
    wf_arena_fini(&arena);
}

static wf_outcomes_f take_rows;

static void read_outcomes(struct outcomes *outcomes)
{
    const struct gateway *gateway = outcomes->page->gateway;
    bool is_filtered = outcomes->subject || outcomes->type || outcomes->cause;
    wf_outcomes_read(gateway->worker, gateway->intake.store, outcomes->portal,
                     (uint64_t)outcomes->after, is_filtered ? SCAN_ROWS : (size_t)outcomes->limit,
                     SIZE_MAX, take_rows, outcomes);
}

static void take_rows(void *context, const struct wf_outcome_rows *rows,
                      const struct wf_error *error)
{
    struct outcomes *outcomes = context;
    struct gateway *gateway = outcomes->page->gateway;
    if (error && rows->is_lost) {
        /* Outcomes before the gap are delivered first; the next request reports the loss. */
        outcomes->lost = *error;
        outcomes->failure = json_array_size(outcomes->found) ? NULL : outcomes->lost.text;
    } else if (error && rows->is_copy_away) {
        outcomes->failure = TEXT_OLD_OUTCOMES_UNREADABLE;
    } else if (gateway_read_went(gateway, &gateway->intake, error ? -1 : 0, error)) {
        collect(outcomes, rows);
        outcomes->last = (int64_t)rows->last;
    } else {
        outcomes->failure = TEXT_UNREADABLE;
    }
    if (!error && !outcomes->failure && has_room(outcomes) && outcomes->after < outcomes->last &&
        ++outcomes->rounds < SCAN_ROUNDS)
        read_outcomes(outcomes);
    else
        page_pause(outcomes->page, 0);
}

/* A type that no outcome has would look like an empty log.  False: the request has been answered. */
static bool check_type(struct page *page, const char *wanted)
{
    static const char *const types[] = {
#define INTAKE_OUTCOME(symbol, type, ...) type,
#include "../../intake/portal/outcomes.def"
#undef INTAKE_OUTCOME
    };
    struct wf_buffer names = {0};
    for (size_t i = 0; i < G_N_ELEMENTS(types); i++) {
        if (g_str_has_prefix(types[i], wanted))
            return true;
    }
    wf_format_list(&names, types, G_N_ELEMENTS(types));
    return api_refuse(
        page, 400,
        page_format_text(page, TEXT_BAD_OUTCOME_TYPE, {"names", page_own_buffer(page, &names)}),
        "type", "invalid");
}

/* What the portal must know of the latest restore from a backup.  NULL: there was none. */
static json_t *restored_json(const Endorse__V1__PortalCard *card)
{
    char at[WF_TIME_TEXT], since[WF_TIME_TEXT];
    if (!card->restored)
        return NULL;
    wf_time_format(card->restored->restored_ms, at);
    wf_time_format(card->restored->resend_since_ms, since);
    return json_pack("{s:s,s:s,s:I}", "restoredAt", at, "resendSince", since, "lastKept",
                     (json_int_t)card->restored->last_kept);
}

static void begin_outcomes(struct page *page)
{
    struct outcomes wanted = {.page = page,
                              .subject = api_parameter(page, "subject"),
                              .type = api_parameter(page, "type"),
                              .cause = api_parameter(page, "cause")};
    if (!api_query_only(page, "after limit subject type cause") ||
        !api_number(page, "after", 0, INT64_MAX, TEXT_BAD_AFTER, &wanted.after) ||
        !check_subject(page))
        return;
    if (wanted.cause && (!wf_text_is_key(wanted.cause) || strlen(wanted.cause) > WF_ID_MAX)) {
        (void)api_refuse(page, 400, TEXT_BAD_CAUSE, "cause", "invalid");
    } else if (api_limit(page, &wanted.limit) && (!wanted.type || check_type(page, wanted.type))) {
        memcpy(wanted.portal, page->portal_slot->id, sizeof wanted.portal);
        wanted.found = json_array();
        wanted.restored = restored_json(page->portal_slot->card);
        page_stash(page, g_memdup2(&wanted, sizeof wanted), release);
        page_pause(page, WF_NEVER);
        read_outcomes(page_stashed(page));
    }
}

void serve_outcomes(struct page *page)
{
    const struct outcomes *outcomes = page_stashed(page);
    if (!outcomes) {
        begin_outcomes(page);
    } else if (outcomes->failure) {
        (void)api_busy(page, 503, RETRY_MS, outcomes->failure);
    } else {
        json_t *object = json_pack("{s:O s:O* s:I}", "outcomes", outcomes->found, "restored",
                                   outcomes->restored, "last", (json_int_t)outcomes->last);
        api_put_next(object, outcomes->after < outcomes->last
                                 ? page_format(page, "%lld", (long long)outcomes->after)
                                 : NULL);
        api_send(page, 200, object);
    }
}
