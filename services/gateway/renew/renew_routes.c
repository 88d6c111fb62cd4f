/* /renew: endorsed people renew through a mailed link.  services/renewal/SPEC.md 8. */
#include "renew_visit.h"

#include "wf_json.h"
#include "wf_people.h"

#include "endorse/v1/internal.pb-c.h"

#include "renew_texts.def"

enum { CATCH_UP_TRIES = 50, SHARERS_MAX = 4 /* people with one address */, FACT_ARENA = 4096 };

static const char *person_of(const struct renew_visit *visit)
{
    return strchr(visit->link.id, '~') + 1;
}

static bool has_problems(const struct renew_visit *visit)
{
    return json_object_size(visit->problems) > 0;
}

/* ---- a new link.  Known and unknown addresses get the same answer. ---- */

/* The key changes once an hour, so no one can fill a mailbox or a journal. */
static void mail_links(struct renew_visit *visit)
{
    static const Endorse__V1__Empty nothing = ENDORSE__V1__EMPTY__INIT;
    if (json_array_size(visit->queue) == 0) {
        g_autofree char *done = g_strconcat("link&association=", visit->association->id, NULL);
        renew_redirect(visit, "/renew", done);
        return;
    }
    g_autofree char *key =
        g_strdup_printf("link-%lld", (long long)(wf_worker_now(visit->gateway->worker) / WF_HOUR));
    renew_act(visit, WF_MESSAGE_RENEWAL_LINK_WANTED,
              json_string_value(json_array_get(visit->queue, 0)), key, &nothing.base, mail_links);
    (void)json_array_remove(visit->queue, 0);
}

static void take_addressed(struct renew_visit *visit)
{
    g_auto(GStrv) ids = g_strsplit(wf_text_in(visit->answer, "ids"), " ", 0);
    for (size_t i = 0; i < SHARERS_MAX && ids[i] && ids[i][0]; i++) {
        g_autofree char *standing = g_strconcat(visit->association->id, "~", ids[i], NULL);
        if (wf_id_is_valid(standing))
            (void)json_array_append_new(visit->queue, json_string(standing));
    }
    mail_links(visit);
}

void serve_renew_request(void *context, const struct wf_http_request *request,
                         const struct http_params *params)
{
    struct renew_visit *visit = renew_begin(context, request, renew_show_request);
    (void)params;
    if (!visit)
        return;
    g_autofree char *email = g_strstrip(g_strdup(renew_field(visit, "email")));
    renew_choose_association(visit, renew_field(visit, "association"));
    if (visit->is_post && !visit->association)
        renew_problem(visit, "association", TEXT_RENEW_CHOOSE_ASSOCIATION);
    if (visit->is_post && (strlen(email) > WF_EMAIL_MAX || !wf_email_is_valid(email)))
        renew_problem(visit, "email", TEXT_RENEW_ENTER_EMAIL);
    if (!visit->is_post || has_problems(visit))
        renew_show_request(visit);
    else
        renew_ask(visit, WF_MESSAGE_PEOPLE_READ, "intake",
                  json_pack("{s:s s:s}", "view", "ids", "find", email), take_addressed);
}

/* ---- opening a link ---- */

static void refuse_link(struct renew_visit *visit, unsigned status)
{
    visit->status = status;
    renew_show_request(visit);
}

/* Hours that were just saved reach renewal a moment after the person's record. */
static bool lags(const struct renew_visit *visit)
{
    const char *newest =
        wf_text_in(json_array_get(json_object_get(visit->person, "hours"), 0), "id");
    return strcmp(renew_field(visit, "done"), "hours") == 0 && newest[0] &&
           !wf_flag_in(json_object_get(visit->answer, "hoursKnown"), newest);
}

static void read_standing(struct renew_visit *visit)
{
    g_autofree char *to = g_strconcat("renewal/standing/", visit->link.id, NULL);
    if (visit->tries++ == 0 || (lags(visit) && visit->tries < CATCH_UP_TRIES)) {
        renew_ask(visit, WF_MESSAGE_RENEWAL_READ, to, json_object(), read_standing);
        return;
    }
    visit->standing = json_incref(visit->answer);
    visit->serve(visit);
}

static void take_person(struct renew_visit *visit)
{
    const char *email = wf_text_in(visit->answer, "email");
    visit->person = json_incref(visit->answer);
    if (!email[0]) {
        refuse_link(visit, 404);
    } else if (visit->is_post && renew_field(visit, "again")[0]) {
        (void)json_array_append_new(visit->queue, json_string(visit->link.id));
        mail_links(visit);
    } else if (!wf_renew_link_is_valid(&visit->link, email,
                                       wf_worker_now(visit->gateway->worker))) {
        refuse_link(visit, 410);
    } else {
        read_standing(visit);
    }
}

static void open_link(struct renew_visit *visit, const char *token, renew_step_f *post)
{
    if (!visit)
        return;
    if (wf_renew_link_open(visit->gateway->person_key, token, &visit->link)) {
        g_autofree char *association = g_strndup(visit->link.id, strcspn(visit->link.id, "~"));
        renew_choose_association(visit, association);
        (void)g_snprintf(visit->path, sizeof visit->path, "/renew/%s", token);
    }
    visit->serve = visit->is_post ? post : visit->show;
    if (visit->association)
        renew_ask(visit, WF_MESSAGE_PEOPLE_READ, "intake",
                  json_pack("{s:s s:s}", "view", "one", "person", person_of(visit)), take_person);
    else
        refuse_link(visit, 404);
}

/* ---- hours ---- */

static void hours_saved(struct renew_visit *visit)
{
    static const struct {
        const char *code, *field, *sentence;
    } refusals[] = {{"hours-implausible", "amount", TEXT_RENEW_TOO_MANY_HOURS},
                    {"activity-overlaps", "from", TEXT_RENEW_OVERLAP},
                    {"provider-is-self", "supervisor", TEXT_RENEW_OWN_SUPERVISOR},
                    {NULL, "send", TEXT_RENEW_REFUSED}};
    size_t i = 0;
    if (!visit->refusal[0]) {
        renew_redirect(visit, visit->path, "hours");
        return;
    }
    while (refusals[i].code && strcmp(refusals[i].code, visit->refusal) != 0)
        i++;
    renew_problem(visit, refusals[i].field, refusals[i].sentence);
    renew_show_hours(visit);
}

/* The same form with the same entries has the same ID, so it counts once. */
static void save_hours(struct renew_visit *visit)
{
    struct import_act event;
    import_act_fill(&event, &visit->hours, IMPORT_PART_FACT,
                    &(struct import_terms){.kind = IMPORT_HOURS});
    g_autofree char *entries =
        g_strconcat(renew_field(visit, "form"), event.id, visit->hours.provider_id, NULL);
    g_autofree char *digest = g_compute_checksum_for_string(G_CHECKSUM_SHA256, entries, -1);
    (void)g_snprintf(event.id, sizeof event.id, RENEW_OWN "%.24s", digest);
    renew_act(visit, WF_MESSAGE_OWN_HOURS_ADDED, person_of(visit), NULL, &event.payload.base,
              hours_saved);
}

static void take_supervisor(struct renew_visit *visit)
{
    int64_t count = wf_number_in(visit->answer, "count");
    if (count == 1) {
        (void)g_strlcpy(visit->hours.provider_id, wf_text_in(visit->answer, "id"),
                        sizeof visit->hours.provider_id);
        save_hours(visit);
        return;
    }
    renew_problem(visit, "supervisor",
                  count == 0 ? TEXT_RENEW_NO_SUPERVISOR : TEXT_RENEW_MANY_SUPERVISORS);
    renew_show_hours(visit);
}

static wf_date read_day(struct renew_visit *visit, const char *field, int64_t earliest,
                        const char *if_earlier)
{
    wf_date day = 0;
    if (!wf_date_parse(renew_field(visit, field), &day))
        renew_problem(visit, field, TEXT_RENEW_ENTER_DATE);
    else if (day < earliest)
        renew_problem(visit, field, if_earlier);
    else if (day > visit->today)
        renew_problem(visit, field, TEXT_RENEW_FUTURE);
    return day;
}

static void add_hours(struct renew_visit *visit)
{
    struct import_row *hours = &visit->hours;
    int64_t counts_from = wf_number_in(visit->standing, "hoursFrom");
    g_autofree char *supervisor = g_strstrip(g_strdup(renew_field(visit, "supervisor")));
    hours->topic = import_topic_read(renew_field(visit, "topic"));
    hours->hundredths = import_hundredths(renew_field(visit, "amount"));
    if (counts_from == 0)
        renew_problem(visit, "send", TEXT_RENEW_REFUSED);
    if (hours->topic == IMPORT_NO_TOPIC)
        renew_problem(visit, "topic", TEXT_RENEW_CHOOSE_TOPIC);
    if (hours->hundredths == 0)
        renew_problem(visit, "amount", TEXT_RENEW_ENTER_HOURS);
    hours->on = read_day(visit, "from", counts_from, TEXT_RENEW_TOO_EARLY);
    hours->until = renew_field(visit, "until")[0]
                       ? read_day(visit, "until", hours->on, TEXT_RENEW_REVERSED)
                       : hours->on;
    if (strlen(supervisor) > WF_EMAIL_MAX)
        renew_problem(visit, "supervisor", TEXT_RENEW_NO_SUPERVISOR);
    if (has_problems(visit))
        renew_show_hours(visit);
    else if (hours->topic >= IMPORT_SUPERVISION && supervisor[0])
        renew_ask(visit, WF_MESSAGE_PEOPLE_READ, "intake",
                  json_pack("{s:s s:s}", "view", "provider", "find", supervisor), take_supervisor);
    else
        save_hours(visit);
}

void serve_renew_hours(void *context, const struct wf_http_request *request,
                       const struct http_params *params)
{
    open_link(renew_begin(context, request, renew_show_hours), params->values[0], add_hours);
}

static void hours_removed(struct renew_visit *visit)
{
    renew_redirect(visit, visit->path, "removed");
}

static void remove_hours(struct renew_visit *visit, const char *id)
{
    Endorse__V1__ActivityWithdrawn event = ENDORSE__V1__ACTIVITY_WITHDRAWN__INIT;
    const json_t *hours = json_object_get(visit->person, "hours"), *entry = NULL;
    for (size_t i = 0; i < json_array_size(hours); i++) {
        if (strcmp(wf_text_in(json_array_get(hours, i), "id"), id) == 0)
            entry = json_array_get(hours, i);
    }
    event.activity_id = (char *)id;
    event.reason = (char *)TEXT_RENEW_REMOVED_BY_OWNER;
    if (!entry) {
        hours_removed(visit); /* sent twice */
    } else if (renew_can_remove(visit, entry)) {
        renew_act(visit, WF_MESSAGE_OWN_HOURS_WITHDRAWN, person_of(visit), NULL, &event.base,
                  hours_removed);
    } else {
        renew_problem(visit, "send", TEXT_RENEW_REFUSED);
        renew_show_overview(visit);
    }
}

/* ---- signing and sending ---- */

/* Takes the data, which is that of a portal's event without its association and date. */
static void queue_fact(struct renew_visit *visit, enum wf_message message, const char *dated,
                       json_t *data)
{
    char today[WF_DATE_TEXT];
    wf_date_format(visit->today, today);
    wf_put_text(data, dated, today);
    wf_put_text(data, "association", visit->association->id);
    (void)json_array_append_new(visit->queue,
                                json_pack("{s:i s:o}", "message", (int)message, "data", data));
}

static void queue_forms(struct renew_visit *visit)
{
    const json_t *held = json_object_get(visit->standing, "endorsements");
    for (size_t i = 0; i < json_array_size(held); i++) {
        const json_t *one = json_array_get(held, i);
        Endorse__V1__RenewalSubmitted form = ENDORSE__V1__RENEWAL_SUBMITTED__INIT;
        form.category = (Endorse__V1__Category)wf_number_in(one, "category");
        form.age_line = (Endorse__V1__AgeLine)wf_number_in(one, "ageLine");
        form.gives_rsc = renew_field(visit, "supervises")[0] != '\0';
        if (!wf_flag_in(one, "isDue"))
            continue;
        queue_fact(visit, WF_MESSAGE_RENEWAL_SUBMITTED, "submittedOn", wf_json_write(&form.base));
        if (!wf_flag_in(visit->standing, "hasFormEach") &&
            wf_number_in(one, "formOn") < wf_number_in(visit->standing, "hoursFrom"))
            return; /* a first form covers all */
    }
}

static void pack_fact(const struct wf_message_row *row, const json_t *data,
                      struct wf_buffer *packed)
{
    struct wf_arena arena;
    struct wf_error error = {0};
    char path[WF_PATH_MAX];
    wf_arena_init(&arena, FACT_ARENA);
    const ProtobufCMessage *fact = wf_json_read(data, row->descriptor, &arena, path, &error);
    WF_ASSERT(fact); /* nothing in it was typed */
    wf_pack(fact, packed);
    wf_arena_fini(&arena);
}

static void send_facts(struct renew_visit *visit)
{
    Endorse__V1__StandingFact fact = ENDORSE__V1__STANDING_FACT__INIT;
    const json_t *next = json_array_get(visit->queue, 0);
    struct wf_buffer packed = {0};
    if (visit->refusal[0] && strcmp(visit->refusal, "already-renewed") != 0) {
        renew_problem(visit, "send", TEXT_RENEW_REFUSED);
        renew_show_overview(visit);
        return;
    }
    if (!next) {
        renew_redirect(visit, visit->path, "sent");
        return;
    }
    const struct wf_message_row *row =
        wf_message_row((enum wf_message)wf_number_in(next, "message"));
    pack_fact(row, json_object_get(next, "data"), &packed);
    fact.type = (char *)row->type;
    fact.data = (ProtobufCBinaryData){.data = packed.data, .len = packed.length};
    (void)json_array_remove(visit->queue, 0);
    renew_act(visit, WF_MESSAGE_STANDING_FACT, visit->link.id, NULL, &fact.base, send_facts);
    wf_buffer_fini(&packed);
}

/* Returns `is_needed`. */
static bool wants_box(struct renew_visit *visit, bool is_needed, const char *field,
                      const char *if_unchecked)
{
    if (is_needed && !renew_field(visit, field)[0])
        renew_problem(visit, field, if_unchecked);
    return is_needed;
}

static void send_renewal(struct renew_visit *visit)
{
    const char *version = wf_ethics_of(visit->gateway->ethics, visit->association->id)->version;
    if (wants_box(visit, renew_lacks(visit, "code-of-ethics"), "ethics", TEXT_RENEW_SIGN_ETHICS))
        queue_fact(visit, WF_MESSAGE_RENEWAL_ETHICS_SIGNED, "signedOn",
                   json_pack("{s:s}", "version", version));
    if (renew_field(visit, "ethics")[0] && strcmp(renew_field(visit, "ethics"), version) != 0)
        renew_problem(visit, "ethics", TEXT_RENEW_NEW_ETHICS);
    if (wants_box(visit, renew_lacks(visit, "no-sanction"), "statement", TEXT_RENEW_SIGN_STATEMENT))
        queue_fact(visit, WF_MESSAGE_NO_SANCTION_ATTESTED, "attestedOn", json_object());
    if (wants_box(visit, wf_flag_in(visit->standing, "lacksForm"), "truth", TEXT_RENEW_CONFIRM)) {
        if (wf_flag_in(visit->standing, "isReturn"))
            queue_fact(visit, WF_MESSAGE_REINSTATEMENT_REQUESTED, "requestedOn", json_object());
        else
            queue_forms(visit);
    }
    if (has_problems(visit))
        renew_show_overview(visit);
    else
        send_facts(visit);
}

static void post_overview(struct renew_visit *visit)
{
    if (renew_field(visit, "remove")[0])
        remove_hours(visit, renew_field(visit, "remove"));
    else if (renew_can_send(visit))
        send_renewal(visit);
    else
        renew_redirect(visit, visit->path, ""); /* sent twice, or too late: the page says which */
}

void serve_renew(void *context, const struct wf_http_request *request,
                 const struct http_params *params)
{
    open_link(renew_begin(context, request, renew_show_overview), params->values[0], post_overview);
}
