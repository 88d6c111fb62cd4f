/* Operations' page Find.  It takes the ID of an application or a person, or a portal's name and an event's ID, and
 * shows one timeline of that record's events, emails, webhooks, and waiting work.  gather() finds the record at intake,
 * adds the rows of reference and of every outbox, and asks the courier for its deliveries last.  A program that is silent leaves the timeline marked as
 * incomplete.  A failed delivery can be tried again from its row.  Trying a webhook again starts with the portal's
 * oldest waiting outcome, which may be about another record.  With several couriers, one answers for all, and judges an
 * outage by what it has seen itself.  See SPEC.md, "What operations must never learn". */
#include "ops/ops.h"
#include "ops/ops_mail.h"
#include "ops/ops_portals.h"
#include "restores/restores_ops.h"
#include "wf_timeline.h"

#include "timeline_texts.def"

struct timeline {
    struct page *page;
    const char *find;
    const char *record; /* "application/N", "person/N", or NULL */
    json_t *model, *rows;
};

/* ---- asking ---- */

static const json_t *ask(struct timeline *timeline, enum wf_message message,
                         enum wf_service service, unsigned instance,
                         const Endorse__V1__TimelineAsked *question)
{
    const struct page_call call = {.message = message,
                                   .to = wf_service_name(service),
                                   .instance = instance,
                                   .payload = &question->base,
                                   .timeout = OPS_TIMEOUT_MS,
                                   .is_optional = true};
    const struct page_answer *answer = page_query(timeline->page, &call);
    if (!answer->json && answer->reply != WF_REPLY_NOT_FOUND && answer->reply != WF_REPLY_INVALID)
        wf_put_flag(timeline->model, "incomplete", true);
    if (wf_flag_in(answer->json, "isCut"))
        wf_put_flag(timeline->model, "is_cut", true);
    if (wf_flag_in(answer->json, "isOutboxCut"))
        wf_put_flag(timeline->model, "is_outbox_cut", true);
    return answer->json;
}

static void add(struct timeline *timeline, enum wf_service service, const char *record,
                const char *portal)
{
    Endorse__V1__TimelineAsked question = ENDORSE__V1__TIMELINE_ASKED__INIT;
    unsigned instance =
        wf_partition(strchr(record, '/') + 1) % page_instances(timeline->page, service);
    question.record = record;
    question.portal = portal;
    enum wf_message message =
        service == WF_COURIER ? WF_MESSAGE_TIMELINE_DELIVERIES : WF_MESSAGE_TIMELINE_EVENTS;
    wf_timeline_merge(timeline->rows, ask(timeline, message, service, instance, &question));
}

/* A message for the record may wait at any instance of any sender. */
static void add_outboxes(struct timeline *timeline)
{
    static const enum wf_service senders[] = WF_TIMELINE_SENDERS;
    Endorse__V1__TimelineAsked question = ENDORSE__V1__TIMELINE_ASKED__INIT;
    question.record = timeline->record;
    question.only_emails = true;
    for (size_t i = 0; i < G_N_ELEMENTS(senders); i++) {
        for (unsigned n = 0; n < page_instances(timeline->page, senders[i]); n++)
            wf_timeline_merge(timeline->rows,
                              ask(timeline, WF_MESSAGE_TIMELINE_EVENTS, senders[i], n, &question));
    }
}

static void find_event(struct timeline *timeline, const char *portal, const char *event)
{
    Endorse__V1__TimelineAsked question = ENDORSE__V1__TIMELINE_ASKED__INIT;
    question.portal = portal;
    question.event = event;
    for (unsigned i = 0; i < page_instances(timeline->page, WF_INTAKE); i++) {
        const json_t *answer = ask(timeline, WF_MESSAGE_TIMELINE_EVENTS, WF_INTAKE, i, &question);
        if (answer && (timeline->record || wf_flag_in(answer, "isAmbiguous")))
            wf_put_flag(timeline->model, "is_ambiguous", true);
        if (answer && !timeline->record) {
            timeline->record = wf_text_in(answer, "record");
            wf_timeline_merge(timeline->rows, answer);
        }
    }
}

/* Whoever is asked about "our event e-17" may not know the portal's name. */
static void find_event_of_any_portal(struct timeline *timeline, const char *event)
{
    const char *tried = g_steal_pointer(&timeline->record);
    const json_t *portals = ops_portals_progress(timeline->page);
    FOR_EACH_IN (portal, portals)
        find_event(timeline, wf_text_in(portal, "id"), event);
    timeline->record = timeline->record ? timeline->record : tried;
}

/* Adds the events of the record <kind>/<id>, and makes it the timeline's record if it has any.  If no kind has
 * events, the first that was tried stays, since emails and dead letters may still be found under it. */
static void find_id(struct timeline *timeline, const char *kind, const char *id)
{
    if (!wf_id_is_valid(id))
        return;
    const char *record = page_format(timeline->page, "%s/%s", kind, id);
    add(timeline, WF_INTAKE, record, "");
    if (!timeline->record || json_array_size(timeline->rows))
        timeline->record = record;
}

/* Commands print a record as "intake/application/ID" or "application/ID", and its parts likewise. */
static void find_address(struct timeline *timeline, const char *text)
{
    struct wf_address address;
    if (!wf_address_parse(text, &address) &&
        !wf_address_parse(page_format(timeline->page, "any/%s", text), &address))
        return;
    g_autofree char *record = wf_timeline_record(&address);
    g_auto(GStrv) parts = record ? g_strsplit(record, "/", 2) : NULL;
    if (parts)
        find_id(timeline, parts[0], parts[1]);
}

/* Commands print the portal that sent an event as "portal/NAME". */
static char *first_word(struct timeline *timeline)
{
    const char *word = timeline->find;
    if (g_str_has_prefix(word, "portal/"))
        word += strlen("portal/");
    return (char *)page_format(timeline->page, "%.*s", (int)strcspn(word, " "), word);
}

static void find_record(struct timeline *timeline)
{
    g_auto(GStrv) words = g_strsplit(timeline->find, " ", 2);
    if (!words[0])
        return;
    if (words[1]) {
        char *portal = first_word(timeline);
        if (wf_id_is_valid(portal) && strlen(g_strstrip(words[1])) <= WF_ID_MAX)
            find_event(timeline, portal, words[1]);
    } else if (strchr(words[0], '/')) {
        find_address(timeline, words[0]);
    } else {
        /* `endorsectl mails list` names a renewer as ASSOCIATION~PERSON. */
        const char *tilde = strchr(words[0], '~');
        if (!tilde)
            find_id(timeline, "application", words[0]);
        if (!json_array_size(timeline->rows) && !page_is_waiting(timeline->page))
            find_id(timeline, "person", tilde ? tilde + 1 : words[0]);
        if (!json_array_size(timeline->rows) && !page_is_waiting(timeline->page) &&
            strlen(words[0]) <= WF_ID_MAX)
            find_event_of_any_portal(timeline, words[0]);
    }
}

/* NULL for a person's record. */
static const char *file_of(const struct timeline *timeline)
{
    return timeline->record && g_str_has_prefix(timeline->record, "application/")
               ? strchr(timeline->record, '/') + 1
               : NULL;
}

static void add_deliveries(struct timeline *timeline)
{
    json_auto_t *portals = json_object();
    FOR_EACH_IN (row, timeline->rows) {
        if (*wf_text_in(row, "portal"))
            wf_put_flag(portals, wf_text_in(row, "portal"), true);
    }
    add(timeline, WF_COURIER, timeline->record, "");
    for (void *at = json_object_iter(portals); at; at = json_object_iter_next(portals, at))
        add(timeline, WF_COURIER, timeline->record, json_object_iter_key(at));
}

static void gather(struct page *page, struct timeline *timeline)
{
    *timeline =
        (struct timeline){.page = page,
                          .find = page_own(page, g_strstrip(g_strdup(page_field(page, "find")))),
                          .model = page_keep(page, json_object()),
                          .rows = page_keep(page, json_array())};
    find_record(timeline);
    if (!timeline->record)
        return;
    const char *id = strchr(timeline->record, '/') + 1;
    if (file_of(timeline))
        add(timeline, WF_REFERENCE, page_format(page, "ratings/%s", id), "");
    add_outboxes(timeline);
    /* The courier is asked last, so that an email on its way there is not missed. */
    if (!page_is_waiting(page))
        add_deliveries(timeline);
}

/* ---- showing ---- */

/* With seconds, so that a row can be matched with a portal's own log. */
static const char *moment(struct page *page, wf_time time)
{
    if (!time)
        return "";
    return page_format_text(page, TEXT_MOMENT, {"date", staff_day_of(page, time)},
                            {"time", staff_exact_clock(page, time)});
}

static const char *url_of(const struct timeline *timeline)
{
    g_autofree char *escaped = g_uri_escape_string(timeline->find, NULL, false);
    return staff_url(timeline->page, "/find?find=%s", escaped);
}

static void put_dead_letters(struct timeline *timeline, const struct wf_health *health)
{
    /* An event that was parked is in no timeline, but among the dead letters of its portal. */
    bool names_record = file_of(timeline) || (timeline->record && !strchr(timeline->find, ' '));
    const char *sought = names_record ? strchr(timeline->record, '/') + 1 : first_word(timeline);
    if (wf_id_is_valid(sought) &&
        json_object_get(ops_dead_letters(timeline->page, health, sought), "letters"))
        wf_put_text(timeline->model, "dead", sought);
}

static void show(struct timeline *timeline)
{
    struct page *page = timeline->page;
    json_t *model = timeline->model, *rows = staff_sorted(page, timeline->rows, "at");
    json_auto_t *offered = json_object();
    const char *title = !json_array_size(rows) ? TEXT_TIMELINE_FIND
                        : file_of(timeline)    ? page_format_text(page, TEXT_TIMELINE_OF_FILE,
                                                                  {"file", file_of(timeline)})
                                               : TEXT_TIMELINE_OF_PERSON;
    FOR_EACH_IN (row, rows) {
        wf_put_text(row, "began", moment(page, wf_number_in(row, "at")));
        wf_put_text(row, "ended_on", moment(page, wf_number_in(row, "ended")));
        wf_put_text(row, "next_on", moment(page, wf_number_in(row, "nextTry")));
        if (wf_number_in(row, "retryFrom") && !wf_flag_in(offered, wf_text_in(row, "portal"))) {
            wf_put_flag(offered, wf_text_in(row, "portal"), true);
            wf_put_flag(row, "can_push", true);
        }
    }
    struct wf_health health;
    ops_look(page, &health);
    wf_health_explain_waiting(&health, rows);
    put_dead_letters(timeline, &health);
    /* A record that is new or not found may have been lost as a whole, so a recent restore is always named. */
    wf_time first = json_array_size(rows) ? wf_number_in(json_array_get(rows, 0), "at") : WF_NEVER;
    if (*timeline->find)
        restores_add_since(page, MIN(first, health.now - RESTORES_RECENT), model);
    wf_put(model, "rows", json_incref(rows));
    wf_put_flag(model, "any", json_array_size(rows) > 0);
    wf_put_text(model, "heading", title);
    wf_put_text(model, "find", timeline->find);
    wf_put_text(model, "url", url_of(timeline));
    wf_put_text(model, "as_of", moment(page, page->web.now));
    page_show(page, "timeline.html", title, json_incref(model));
}

static void find(struct page *page)
{
    struct timeline timeline;
    gather(page, &timeline);
    show(&timeline);
}

/* ---- trying again ---- */

static bool is_chosen(struct page *page, const json_t *row)
{
    const char *field = wf_flag_in(row, "canRetry")      ? "email"
                        : wf_number_in(row, "retryFrom") ? "portal"
                                                         : NULL;
    return field && strcmp(wf_text_in(row, field), page_field(page, field)) == 0;
}

static void retry(struct page *page)
{
    struct timeline timeline;
    gather(page, &timeline);
    const json_t *row = FIRST_IN(one, timeline.rows, is_chosen(page, one));
    if (!row) {
        page_done(page, url_of(&timeline), TEXT_TIMELINE_NO_RETRY);
        return;
    }
    const char *email = wf_text_in(row, "email");
    staff_record(page,
                 &(struct staff_record_entry){.what = *email ? TEXT_DID_RESEND : TEXT_DID_PUSH});
    if (*email ? ops_mail_retry(page, email)
               : ops_portals_retry(page, wf_text_in(row, "portal"),
                                   (uint64_t)wf_number_in(row, "retryFrom")))
        page_done(page, url_of(&timeline), TEXT_TIMELINE_RETRIED);
    else if (!page_is_waiting(page))
        show(&timeline);
}

static const struct staff_route routes[] = {
    {STAFF_GET, "/ops/find", STAFF_OPERATIONS | STAFF_AUDITOR, find},
    {STAFF_POST, "/ops/find", STAFF_OPERATIONS, retry},
    {0}};

const struct staff_area timeline_area = {.routes = routes};
