/* Operations' page History: the incidents of the last hour, day, or month, such as a crash or a paused queue, with when
 * each began and how long it lasted.  ops_snapshot.c records them, and ops_plot.c adds the plots of the queues.  An
 * incident without "until" is still going on. */
#include "ops.h"

/* The sentence for each kind of incident.  Any other kind gets the sentence of its condition. */
static const struct wf_value sentences[] = {{WF_INCIDENT_CRASH, TEXT_WAS_CRASH},
                                            {WF_INCIDENT_HANG, TEXT_WAS_HANG},
                                            {WF_INCIDENT_RESTART, TEXT_WAS_RESTART},
                                            {WF_INCIDENT_RESTORE, TEXT_WAS_RESTORE},
                                            {WF_INCIDENT_WENT_ALONE, TEXT_WAS_WENT_ALONE},
                                            {WF_INCIDENT_GAVE_UP, TEXT_WAS_GAVE_UP},
                                            {WF_LOSS_DISCARD, TEXT_WAS_DISCARD},
                                            {WF_LOSS_SKIP, TEXT_WAS_SKIP},
                                            {WF_INCIDENT_WEBHOOK, TEXT_WAS_WEBHOOK},
                                            {WF_INCIDENT_EMAIL, TEXT_WAS_EMAIL},
                                            {"webhook-given-up", TEXT_WAS_GIVEN_UP_WEBHOOK},
                                            {"paused", TEXT_WAS_PAUSED},
                                            {"program-silent", TEXT_WAS_SILENT},
                                            {"store-away", TEXT_WAS_STORE_AWAY},
                                            {"mail-daily-limit", TEXT_WAS_MAIL_LIMIT},
                                            {"mail-refused", TEXT_WAS_MAIL_REFUSED},
                                            {"mail-unreachable", TEXT_WAS_MAIL_UNREACHABLE},
                                            {NULL, TEXT_WAS_CONDITION}};

static bool reaches(const json_t *incident, wf_time since)
{
    return !wf_number_in(incident, "until") || wf_number_in(incident, "until") >= since;
}

const char *ops_history_summary(struct page *page, wf_time now)
{
    int64_t count = 0, open = 0;
    json_auto_t *events = wf_history_events(ops_recorded());
    FOR_EACH_IN (incident, events) {
        count += reaches(incident, now - WF_DAY);
        open += !wf_number_in(incident, "until");
    }
    return count ? page_format_text(page, TEXT_RECENT_INCIDENTS,
                                    {"incidents", wf_counted(count, TEXT_INCIDENT, TEXT_INCIDENTS)},
                                    {"open", ops_unless_zero(page, open)})
                 : "";
}

/* "1 hour 59 minutes", where one unit would hide half of it. */
static const char *length_in_words(struct page *page, wf_time length)
{
    wf_time rest = length >= WF_DAY    ? length % WF_DAY / WF_HOUR * WF_HOUR
                   : length >= WF_HOUR ? length % WF_HOUR
                                       : 0;
    return rest < WF_MINUTE ? page_format(page, "%s", wf_age_words(length))
                            : page_format(page, "%s %s", wf_age_words(length), wf_age_words(rest));
}

/* What a program such as "courier.0" does; NULL for any other name. */
static const char *job_of(const struct wf_health *health, const char *name)
{
    static const char *const jobs[WF_SERVICE_COUNT] = {
        [WF_INTAKE] = TEXT_JOB_INTAKE,   [WF_REFERENCE] = TEXT_JOB_REFERENCE,
        [WF_EXAM] = TEXT_JOB_EXAM,       [WF_DESK] = TEXT_JOB_DESK,
        [WF_RENEWAL] = TEXT_JOB_RENEWAL, [WF_COURIER] = TEXT_JOB_COURIER,
        [WF_GATEWAY] = TEXT_JOB_GATEWAY, [WF_STAFF] = TEXT_JOB_STAFF,
        [WF_AUDIT] = TEXT_JOB_AUDIT};
    g_autofree char *program = g_strndup(name, strcspn(name, "."));
    enum wf_service service;
    return wf_array_find(health->rows, "name", name) && wf_service_find(program, &service)
               ? jobs[service]
               : NULL;
}

static void put_sentence(const struct wf_health *health, const json_t *incident, json_t *row)
{
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    const char *kind = wf_text_in(incident, "kind"), *name;
    const json_t *times;
    struct wf_buffer list = {0};
    enum wf_condition condition;
    json_object_foreach(json_object_get(incident, "who"), name, times)
    {
        g_ptr_array_add(names, (char *)name);
        if (json_integer_value(times) > 1)
            wf_put_number(row, "times", json_integer_value(times));
    }
    wf_format_list(&list, (const char **)names->pdata, names->len);
    bool has_store = wf_number_in(json_object_get(incident, "who"), WF_STORE_NAME) > 0;
    bool is_all = names->len > 1 && names->len - has_store == health->all.instances;
    const char *who = wf_buffer_string(&list);
    wf_put_optional(row, "job", job_of(health, who));
    struct wf_buffer programs = {0};
    wf_format_text(&programs,
                   is_all           ? TEXT_ALL_PROGRAMS
                   : names->len > 1 ? TEXT_THE_PROGRAMS
                   : has_store      ? TEXT_THE_STORE
                                    : TEXT_THE_PROGRAM,
                   {"who", who});
    wf_put_formatted(row, "what", staff_look_up(sentences, kind), {"who", who},
                     {"queues", names->len > 1 ? TEXT_THE_QUEUES : TEXT_THE_QUEUE},
                     {"programs", wf_buffer_string(&programs)},
                     {"sentence", wf_condition_find(kind, &condition)
                                      ? wf_condition_row(condition)->sentence
                                      : kind});
    wf_buffer_fini(&programs);
    wf_buffer_fini(&list);
}

static void add_incidents(struct page *page, const struct wf_health *health, wf_time since,
                          json_t *model)
{
    const json_t *all =
        staff_sorted(page, page_keep(page, wf_history_events(ops_recorded())), "from");
    wf_put_flag(model, "is_full",
                json_array_size(json_object_get(ops_recorded(), "incidents")) >= WF_INCIDENTS_MAX);
    for (size_t i = json_array_size(all); i-- > 0;) {
        const json_t *incident = json_array_get(all, i);
        wf_time from = wf_number_in(incident, "from"), until = wf_number_in(incident, "until");
        if (!reaches(incident, since))
            continue;
        json_t *row = ops_add_row(model, "incidents");
        put_sentence(health, incident, row);
        wf_put_text(row, "began", ops_moment(page, from));
        wf_put_text(row, "ago", length_in_words(page, health->now - from));
        wf_put_text(row, "ended",
                    staff_date_of(page, from) == staff_date_of(page, until)
                        ? staff_clock(page, until)
                        : ops_moment(page, until));
        wf_put_text(row, "length", length_in_words(page, (until ? until : health->now) - from));
    }
}

static const char *query_of(struct page *page, const struct wf_history_span *span,
                            enum wf_queue queue)
{
    return page_format(page, "span=%s&queue=%s", span->word,
                       queue ? wf_queue_row(queue)->word : "all");
}

static void add_tab(json_t *tabs, const char *label, const char *query, bool is_current)
{
    wf_append(tabs,
              json_pack("{s:s,s:s,s:b}", "label", label, "query", query, "is_current", is_current));
}

void ops_history(struct page *page)
{
    static const char *const labels[WF_SPANS] = {TEXT_LAST_HOUR, TEXT_LAST_DAY, TEXT_LAST_MONTH};
    const struct wf_history_span *span = &wf_history_spans[1];
    enum wf_queue queue = wf_queue_find(page_field(page, "queue"));
    struct wf_health health;
    ops_look(page, &health);
    if (wf_queue_row(queue)->is_blind)
        queue = WF_QUEUE_NONE;
    for (size_t i = 0; i < WF_SPANS; i++) {
        if (strcmp(wf_history_spans[i].word, page_field(page, "span")) == 0)
            span = &wf_history_spans[i];
    }
    json_t *model = json_pack("{s:b}", "known", ops_recorded() != NULL);
    for (size_t i = 0; i < WF_SPANS; i++)
        add_tab(staff_list_in(model, "spans"), labels[i],
                query_of(page, &wf_history_spans[i], queue), span == &wf_history_spans[i]);
    for (enum wf_queue each = WF_QUEUE_NONE; each < WF_QUEUE_COUNT; each++) {
        if (!wf_queue_row(each)->is_blind)
            add_tab(staff_list_in(model, "queues"),
                    each ? wf_queue_row(each)->name : TEXT_ALL_QUEUES, query_of(page, span, each),
                    each == queue);
    }
    add_incidents(page, &health, health.now - span->step * span->slots, model);
    ops_add_plots(page, span, queue, health.now, model);
    ops_show_live(page, "ops_history.html", TEXT_HISTORY,
                  page_format(page, "%s&", query_of(page, span, queue)), model);
}
