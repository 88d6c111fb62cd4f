/* The GET routes by which a portal reads its applications, its people, and its associations' requirements.  Each
 * route fills a struct read_request, and begin() turns the query into a PortalRead question.  The owner of the data
 * (intake, or renewal for a standing) decides whether the case is this portal's, and makes the JSON; the gateway
 * opens the sealed texts in it.  A list is collected slice by slice across the partitions.  A route runs again when
 * its answers have arrived (page.h), so a list keeps its progress in the page's stash. */

#include "api.h"
#include "registry_pages.h"
#include "wf_json.h"
#include "wf_personal.h"

#include "endorse/v1/internal.pb-c.h"

#include "api_read_texts.def"

enum { PARAMETERS_MAX = 8, LISTINGS_MAX = 4, PAGE_MS = 2000 };

struct read_request {
    struct page *page;
    const char *parameters; /* that the query may have */
    const char *not_found;  /* NULL: it is an association that is not found */
    const char *part;       /* of an application or a person; NULL: its head */
    bool is_list;
    int64_t limit;
    Endorse__V1__PortalRead question;
    const char *associations[WF_ASSOCIATIONS_MAX];
    Endorse__V1__ReadParameter given[PARAMETERS_MAX], *given_list[PARAMETERS_MAX];
};

static void add_parameter(struct read_request *request, const char *name, const char *value)
{
    Endorse__V1__ReadParameter *parameter = &request->given[request->question.n_parameters];
    endorse__v1__read_parameter__init(parameter);
    parameter->name = page_format(request->page, "%s", name);
    parameter->value = wf_id_is_valid(value) ? value : "";
    request->given_list[request->question.n_parameters++] = parameter;
}

/* Checks the query, admits the request, and fills in `question` with the portal's associations and the query's
 * parameters.  The callers add "after" and "limit".  False: the request has been refused. */
static bool begin(struct read_request *request)
{
    struct page *page = request->page;
    const struct wf_policy_book *book = page->gateway->policies;
    Endorse__V1__PortalRead *question = &request->question;
    if (!api_query_only(page, request->parameters) || !api_limit(page, &request->limit) ||
        !api_admit(page, 1, request->is_list ? LISTINGS_MAX : PORTAL_CREDIT, TEXT_READ_TOO_MANY))
        return false;
    g_auto(GStrv) names = g_strsplit(request->parameters, " ", PARAMETERS_MAX);
    endorse__v1__portal_read__init(question);
    question->portal = page->portal_slot->id;
    question->associations = request->associations;
    question->parameters = request->given_list;
    for (int32_t i = 0; i < book->count; i++) {
        if (portal_may_speak_for(page->portal_slot, book->associations[i].id))
            request->associations[question->n_associations++] = book->associations[i].id;
    }
    for (char **name = names; *name; name++) {
        if (api_parameter(page, *name) && strcmp(*name, "limit") != 0 &&
            strcmp(*name, "after") != 0)
            add_parameter(request, *name, page_field(page, *name));
    }
    return true;
}

/* ---- answering ---- */

static void send_body(struct page *page, const json_t *body)
{
    struct wf_buffer text = {0};
    if (!body || !page_may_answer(page))
        return;
    wf_json_dump(body, &text);
    gateway_send_tagged(page, "application/json", wf_buffer_bytes(&text), "private, no-cache");
    wf_buffer_fini(&text);
}

static void send_not_found(struct read_request *request)
{
    struct page *page = request->page;
    struct wf_buffer served = {0};
    wf_format_list(&served, (const char *const *)request->associations,
                   request->question.n_associations);
    const char *text = page_format_text(page, TEXT_NO_SUCH_ASSOCIATION,
                                        {"associations", page_own_buffer(page, &served)});
    (void)api_refuse(page, 404, request->not_found ? request->not_found : text, NULL, "not-found");
}

/* ---- asking the owners ---- */

/* Opens the sealed texts, which takes round trips.  So it is done once, when all answers have come. */
static json_t *reveal_texts(struct page *page, const char *application, json_t *json)
{
    struct gateway *gateway = page->gateway;
    struct wf_about about = {0};
    struct wf_error error = {0};
    (void)g_strlcpy(about.application, application, sizeof about.application);
    if (json && page_may_answer(page) &&
        !gateway_read_went(
            gateway, &gateway->intake,
            wf_personal_reveal(gateway->intake.store, gateway->person_key, &about, json, &error),
            &error))
        (void)api_busy(page, 503, GATEWAY_ASK_MS, TEXT_READ_BUSY);
    return json;
}

/* NULL while the answer has not come, and after a failure, which is answered.  `whole` may be NULL. */
static json_t *ask(struct read_request *request, enum wf_message message, const char *to,
                   const Endorse__V1__PortalReadAnswer **whole)
{
    struct page *page = request->page;
    const struct page_answer *answer =
        page_query(page, &(struct page_call){.message = message,
                                             .to = to,
                                             .instance = request->question.partition,
                                             .payload = &request->question.base,
                                             .is_optional = true});
    const Endorse__V1__PortalReadAnswer *read =
        page_unpack(answer, &endorse__v1__portal_read_answer__descriptor);
    json_t *json = read ? page_keep(page, json_loads(read->json, 0, NULL)) : NULL;
    if (whole)
        *whole = read;
    if (json || !answer->has_come)
        return json;
    if (read && read->wrong_parameter[0]) {
        (void)api_refuse(page, 400, read->text, read->wrong_parameter, "invalid");
    } else if (answer->reply == WF_REPLY_NOT_FOUND) {
        send_not_found(request);
    } else if (answer->reply == WF_REPLY_BUSY) {
        (void)api_busy(page, 503, answer->retry_after_ms, TEXT_READ_BUSY);
    } else {
        page_report_refusal(page, message, answer);
        (void)api_refuse(page, 500, TEXT_READ_BROKEN, NULL, NULL);
    }
    return NULL;
}

static bool has_good_cursor(struct page *page)
{
    const char *after = page_field(page, "after");
    return !after[0] || wf_id_is_valid(after) ||
           api_refuse(page, 400, TEXT_READ_BAD_AFTER, "after", "invalid");
}

static json_t *read_case(struct read_request *request, enum wf_message message, const char *kind)
{
    const char *id = request->page->web.params.values[0];
    if (!begin(request))
        return NULL;
    if (request->part)
        add_parameter(request, "part", request->part);
    request->question.after = page_field(request->page, "after");
    request->question.limit = (uint32_t)request->limit;
    if (!has_good_cursor(request->page))
        return NULL;
    if (wf_id_is_valid(id))
        return ask(request, message, page_format(request->page, "intake/%s/%s", kind, id), NULL);
    send_not_found(request);
    return NULL;
}

void serve_application(struct page *page)
{
    struct read_request request = {
        .page = page, .parameters = "", .not_found = TEXT_NO_SUCH_APPLICATION};
    send_body(page, reveal_texts(page, page->web.params.values[0],
                                 read_case(&request, WF_MESSAGE_READ_APPLICATION, "application")));
}

static void serve_part(struct page *page, const char *part, const char *parameters)
{
    struct read_request request = {.page = page,
                                   .parameters = parameters,
                                   .not_found = TEXT_NO_SUCH_APPLICATION,
                                   .part = part};
    send_body(page, read_case(&request, WF_MESSAGE_READ_APPLICATION, "application"));
}

void serve_entries(struct page *page)
{
    serve_part(page, "entries", "after limit");
}

void serve_advice(struct page *page)
{
    serve_part(page, "advice", "");
}

void serve_competencies(struct page *page)
{
    serve_part(page, "competencies", "");
}

void serve_person(struct page *page)
{
    struct read_request request = {
        .page = page, .parameters = "", .not_found = TEXT_NO_SUCH_PERSON};
    json_t *person = read_case(&request, WF_MESSAGE_READ_PERSON, "person");
    json_t *renewals = page_keep(page, json_array());
    for (size_t i = 0; person && i < request.question.n_associations; i++) {
        if (wf_array_find(json_object_get(person, "standings"), "association",
                          request.associations[i]))
            (void)json_array_append(
                renewals, ask(&request, WF_MESSAGE_READ_STANDING,
                              page_format(page, "renewal/standing/%s~%s", request.associations[i],
                                          page->web.params.values[0]),
                              NULL));
    }
    (void)json_object_set(person, "renewals", renewals);
    send_body(page, reveal_texts(page, "", person));
}

void serve_hours(struct page *page)
{
    struct read_request request = {.page = page,
                                   .parameters = "after limit",
                                   .not_found = TEXT_NO_SUCH_PERSON,
                                   .part = "hours"};
    send_body(page, read_case(&request, WF_MESSAGE_READ_PERSON, "person"));
}

void serve_holders_credential(struct page *page)
{
    static const char *const needed[] = {"association", "category", "ageLine"};
    struct read_request request = {.page = page,
                                   .parameters = "association category ageLine",
                                   .not_found = TEXT_NO_SUCH_CREDENTIAL,
                                   .part = "credential"};
    for (size_t i = 0; i < G_N_ELEMENTS(needed); i++) {
        if (!page_field(page, needed[i])[0]) {
            (void)api_refuse(page, 400, TEXT_WHICH_CREDENTIAL, needed[i], "invalid");
            return;
        }
    }
    registry_send_holders_copy(page, read_case(&request, WF_MESSAGE_READ_PERSON, "person"));
}

/* ---- lists ---- */

static void release_json(void *json)
{
    json_decref(json);
}

/* How far a list has come: its "rows", and the "partition", "after", and "lastOwn" of the last slice. */
static json_t *progress_of(struct page *page, const char *after)
{
    if (!page_stashed(page))
        page_stash(page,
                   json_pack("{s:[] s:i s:s}", "rows", "partition",
                             after[0] ? (int)wf_partition(after) : 0, "after", after),
                   release_json);
    return page_stashed(page);
}

/* Adds slices to the rows in `progress` until it has one row more than the page holds, which shows that another page
 * follows.  After PAGE_MS, it ends the page early at "lastOwn", if a slice has given one.  Returns the cursor of the
 * next page, "" for the last page, and NULL if it must wait or has failed. */
static const char *collect(struct read_request *request, enum wf_message message, json_t *progress)
{
    struct page *page = request->page;
    json_t *rows = json_object_get(progress, "rows");
    size_t limit = (size_t)request->limit;
    for (;;) {
        const Endorse__V1__PortalReadAnswer *slice = NULL;
        request->question.partition = (uint32_t)wf_number_in(progress, "partition");
        request->question.after = wf_text_in(progress, "after");
        request->question.limit = (uint32_t)(limit + 1 - json_array_size(rows));
        if (json_array_extend(rows, ask(request, message, "intake", &slice)) || !slice)
            return NULL;
        wf_put_optional(progress, "lastOwn", slice->last_own);
        if (json_array_size(rows) > limit) {
            (void)json_array_remove(rows, limit);
            return wf_text_in(json_array_get(rows, limit - 1), "id");
        }
        if (!slice->more)
            return "";
        if (json_object_get(progress, "lastOwn") &&
            page->gateway->monotonic >= page->arrived + PAGE_MS)
            return wf_text_in(progress, "lastOwn");
        wf_put_number(progress, "partition", slice->partition);
        wf_put_text(progress, "after", slice->after);
        page_forget(page);
    }
}

/* A cursor is one of the portal's own IDs, which also gives the partition. */
static void read_list(struct read_request *request, enum wf_message message, const char *name)
{
    struct page *page = request->page;
    const char *after = page_field(page, "after");
    request->is_list = true;
    if (!begin(request) || !has_good_cursor(page))
        return;
    json_t *progress = progress_of(page, after);
    const char *next = collect(request, message, progress);
    if (!next)
        return;
    json_t *body = page_keep(
        page, json_pack("{s:O}", name, reveal_texts(page, "", json_object_get(progress, "rows"))));
    api_put_next(body, next);
    send_body(page, body);
}

void serve_applications(struct page *page)
{
    read_list(
        &(struct read_request){
            .page = page,
            .parameters = "association personId state category ageLine waitingFor after limit"},
        WF_MESSAGE_READ_APPLICATIONS, "applications");
}

void serve_people(struct page *page)
{
    read_list(
        &(struct read_request){.page = page,
                               .parameters =
                                   "association status category ageLine renewalDueBy after limit"},
        WF_MESSAGE_READ_PEOPLE, "people");
}

/* ---- associations ---- */

void serve_associations(struct page *page)
{
    struct read_request request = {.page = page, .parameters = ""};
    if (!begin(&request))
        return;
    json_t *rows = json_array();
    for (size_t i = 0; i < request.question.n_associations; i++) {
        const struct wf_association *one =
            wf_policy_association(page->gateway->policies, request.associations[i]);
        wf_append(rows, json_pack("{s:s s:s}", "id", one->id, "name", one->name));
    }
    json_t *body = page_keep(page, json_pack("{s:o s:s}", "associations", rows, "idPrefix",
                                             page->portal_slot->card->id_prefix));
    api_put_next(body, NULL);
    send_body(page, body);
}

void serve_requirements(struct page *page)
{
    struct read_request request = {.page = page, .parameters = "on"};
    if (!begin(&request))
        return;
    for (size_t i = 0; i < request.question.n_associations; i++) {
        if (strcmp(request.associations[i], page->web.params.values[0]) == 0) {
            request.associations[0] = request.associations[i];
            request.question.n_associations = 1;
            send_body(page, ask(&request, WF_MESSAGE_READ_REQUIREMENTS, "intake", NULL));
            return;
        }
    }
    send_not_found(&request);
}
