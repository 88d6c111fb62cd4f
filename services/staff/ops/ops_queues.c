/* Queues: what waits, and stopping and starting them.  See proto/SPEC.md, "Pause and drain". */
#include "ops.h"
#include "wf_queue_list_gather.h"

#define MODE(name) ENDORSE__V1__FLOW_MODE__FLOW_##name

static const struct change {
    const char *word;
    Endorse__V1__FlowMode mode;
    const char *title, *logged;
} changes[] = {{"pause", MODE(PAUSED), TEXT_PAUSE, TEXT_DID_PAUSE},
               {"drain", MODE(DRAINING), TEXT_DRAIN, TEXT_DID_DRAIN},
               {"resume", MODE(RUNNING), TEXT_RESUME, TEXT_DID_RESUME}};

/* ---- showing ---- */

static const char *state_in_words(const json_t *halt, bool is_anything_moving)
{
    if (staff_is(halt, "mode", "paused"))
        return TEXT_PAUSED;
    return is_anything_moving ? TEXT_DRAINING : TEXT_DRAINED;
}

/* The page where an operator deals with what a queue has given up. */
static const char *remedy_of(enum wf_queue queue)
{
    return queue == WF_QUEUE_WEBHOOKS ? "portals" : queue == WF_QUEUE_EMAIL ? "mail" : "dead";
}

static void add_queue(const struct wf_health *health, enum wf_queue queue, json_t *model)
{
    const json_t *halt = health->queues[queue].halt;
    json_t *row = wf_health_queue(health, queue);
    wf_append(staff_list_in(model, "rows"), row);
    wf_put_flag(row, "silent", !health->queues[queue].is_running);
    wf_put_text(row, "remedy", remedy_of(queue));
    wf_put_flag(row, "any_given_up", health->queues[queue].given_up > 0);
    wf_put_flag(row, "any_ready", health->queues[queue].ready > 0);
    wf_put_flag(row, "any_retry", health->queues[queue].retry > 0);
    if (health->queues[queue].given_up)
        wf_put_flag(model, "explains_given_up", true);
    wf_put_flag(model, halt ? "any_halted" : "any_running", true);
    if (!halt)
        return;
    wf_put_text(row, "halted", state_in_words(halt, health->queues[queue].ready > 0));
    wf_put_text(row, "age", wf_age_words(health->now - wf_number_in(halt, "since")));
}

static const char *queues_part(struct page *page, const struct wf_health *health)
{
    json_auto_t *model = json_pack("{s:b}", "known", json_array_size(health->rows) > 0);
    FOR_EACH_QUEUE (queue)
        add_queue(health, queue, model);
    return page_render(page, "ops_queues.html", model);
}

void ops_queues(struct page *page)
{
    struct wf_health health;
    ops_look(page, &health);
    ops_show_live(page, "ops_queues_page.html", TEXT_QUEUES, "",
                  json_pack("{s:s}", "part", queues_part(page, &health)));
}

void ops_queues_alarm(struct page *page, const struct wf_health *health)
{
    unsigned halted = 0;
    FOR_EACH_QUEUE (queue)
        halted |= health->queues[queue].halt ? wf_queue_programs(queue) : 0;
    if (!halted)
        return;
    const char *headline =
        halted == wf_queue_programs(WF_QUEUE_NONE)
            ? TEXT_ALL_HALTED
            : page_format_text(page, TEXT_HALTED, {"queues", wf_queue_names(halted)});
    if (!staff_is_at_ops(page))
        staff_alarm(page, headline, TEXT_HALTED_MEANS, NULL);
    else
        staff_alarm(page, headline, NULL, staff_url(page, "/queues"));
}

/* ---- the records behind a figure ---- */

static json_t *ask_for_list(void *page, enum wf_message message, enum wf_service service,
                            unsigned instance, const ProtobufCMessage *question)
{
    const struct page_call call = {.message = message,
                                   .to = wf_service_name(service),
                                   .instance = instance,
                                   .payload = question,
                                   .timeout = OPS_TIMEOUT_MS,
                                   .is_optional = true};
    return json_incref((json_t *)page_query(page, &call)->json);
}

void ops_queue_list(struct page *page)
{
    struct wf_health health;
    ops_look(page, &health);
    json_t *list = wf_queue_list_gather(&health, page->id, page->second_id, ask_for_list, page);
    if (!list) {
        page_not_found(page);
        return;
    }
    enum wf_queue queue = wf_queue_find(page->id);
    const char *title = page_format_text(page, TEXT_QUEUE_LIST, {"queue", wf_text_in(list, "name")},
                                         {"column", wf_text_in(list, "heading")});
    FOR_EACH_IN (row, json_object_get(list, "rows"))
        wf_put_flag(row, "is_file", staff_is(row, "kind", "application"));
    wf_put_text(list, "heading", title);
    wf_put_text(list, "as_of", ops_moment(page, page->web.now));
    wf_put_flag(list, "any", json_array_size(json_object_get(list, "rows")) > 0);
    wf_put_flag(list, "is_email", queue == WF_QUEUE_EMAIL);
    wf_put_flag(list, "is_webhooks", queue == WF_QUEUE_WEBHOOKS);
    wf_put_flag(list, "is_dead",
                wf_queue_row(queue)->first != WF_COURIER &&
                    wf_column_find(page->second_id) == WF_COLUMN_GIVEN_UP);
    page_show(page, "ops_queue_list.html", title, list);
}

/* ---- changing ---- */

/* What people type may hold a name, so it goes to the Record, which is sealed, and into no journal. */
static bool set_flow(struct page *page, unsigned programs, Endorse__V1__FlowMode mode)
{
    Endorse__V1__FlowSet set = ENDORSE__V1__FLOW_SET__INIT;
    struct page_call call = {.message = WF_MESSAGE_FLOW_SET, .payload = &set.base};
    bool is_ok = true;
    set.mode = mode;
    set.reason = TEXT_REASON_ON_RECORD;
    for (enum wf_service service = WF_INTAKE; service < WF_ANY; service++) {
        if (!(programs & 1U << service))
            continue;
        call.to = page_format(page, "%s/queue/all", wf_service_name(service));
        is_ok &= page_act(page, &call)->is_ok;
    }
    return is_ok;
}

static void serve_change(struct page *page, unsigned programs, const struct change *change)
{
    const char *names = wf_queue_names(programs);
    if (page->web.is_post) {
        const char *logged = page_format_text(page, change->logged, {"queue", names});
        staff_record(page, &(struct staff_record_entry){.what = logged,
                                                        .reason = change->mode == MODE(RUNNING)
                                                                      ? NULL
                                                                      : staff_reason(page)});
        if (set_flow(page, programs, change->mode)) {
            page_done(page, staff_url(page, "/queues"), page_format(page, "%s.", logged));
            return;
        }
    }
    page_show(page, "ops_queue_change.html", change->title,
              json_pack("{s:b,s:s,s:s,s:b,s:b,s:b}", "narrow", true, "heading", change->title,
                        "queue", names, change->word, true, "has_door",
                        (programs & 1U << WF_INTAKE) != 0, "has_mail",
                        (programs & 1U << WF_COURIER) != 0));
}

void ops_queue_change(struct page *page)
{
    enum wf_queue queue = wf_queue_find(page->id);
    bool is_known = queue || strcmp(page->id, "all") == 0;
    for (size_t i = 0; is_known && i < G_N_ELEMENTS(changes); i++) {
        if (strcmp(changes[i].word, page->second_id) == 0) {
            serve_change(page, wf_queue_programs(queue), &changes[i]);
            return;
        }
    }
    page_not_found(page);
}
