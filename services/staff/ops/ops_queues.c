/* Queues: what waits, and stopping and starting them.  See proto/SPEC-operations.md, "Pause and drain". */
#include "ops.h"

#define MODE(name) ENDORSE__V1__FLOW_MODE__FLOW_##name

static const struct wf_queue_row everything = {"all", TEXT_ALL_QUEUES, WF_INTAKE, WF_COURIER,
                                               false},
                                 courier = {"email", TEXT_OUTGOING, WF_COURIER, WF_COURIER, false};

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
    return is_anything_moving ? TEXT_FINISHING : TEXT_STOPPED;
}

static void add_queue(const struct wf_health *health, enum wf_queue queue, json_t *model)
{
    const json_t *halt = health->queues[queue].halt;
    json_t *row = wf_health_queue(health, queue);
    wf_append(staff_list_in(model, "rows"), row);
    wf_put_flag(row, "silent", !health->queues[queue].is_running);
    wf_put_flag(model, halt ? "any_halted" : "any_running", true);
    if (!halt)
        return;
    wf_put_text(row, "halted", state_in_words(halt, health->queues[queue].ready > 0));
    wf_put_text(row, "age", wf_age_words(health->now - wf_number_in(halt, "since")));
}

const char *ops_queues_part(struct page *page, const struct wf_health *health)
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
                  json_pack("{s:s}", "part", ops_queues_part(page, &health)));
}

void ops_queues_alarm(struct page *page, const struct wf_health *health)
{
    const char *names[WF_QUEUE_COUNT];
    struct wf_buffer list = {0};
    size_t count = 0;
    FOR_EACH_QUEUE (queue) {
        if (health->queues[queue].halt)
            names[count++] = wf_queue_row(queue)->name;
    }
    if (!count)
        return;
    wf_format_list(&list, names, count);
    const char *headline =
        count == WF_QUEUE_COUNT - WF_QUEUE_APPLICATIONS
            ? TEXT_ALL_HALTED
            : page_format_text(page, TEXT_HALTED, {"queues", wf_buffer_string(&list)});
    wf_buffer_fini(&list);
    if (!staff_is_at_ops(page))
        staff_alarm(page, headline, TEXT_HALTED_MEANS, NULL);
    else
        staff_alarm(page, headline, NULL, staff_url(page, "/queues"));
}

/* ---- changing ---- */

/* What people type may hold a name, so it goes to the Record, which is sealed, and into no journal. */
static bool set_flow(struct page *page, const struct wf_queue_row *queue,
                     Endorse__V1__FlowMode mode)
{
    Endorse__V1__FlowSet set = ENDORSE__V1__FLOW_SET__INIT;
    struct page_call call = {.message = WF_MESSAGE_FLOW_SET, .payload = &set.base};
    bool is_ok = true;
    set.mode = mode;
    set.reason = (char *)TEXT_REASON_ON_RECORD;
    for (enum wf_service service = queue->first; service <= queue->last; service++) {
        call.to = page_format(page, "%s/queue/all", wf_service_name(service));
        is_ok &= page_act(page, &call)->is_ok;
    }
    return is_ok;
}

static void serve_change(struct page *page, const struct wf_queue_row *queue,
                         const struct change *change)
{
    if (page->web.is_post) {
        const char *logged = page_format_text(page, change->logged, {"queue", queue->name});
        staff_record(page, &(struct staff_record_entry){.what = logged,
                                                        .reason = change->mode == MODE(RUNNING)
                                                                      ? NULL
                                                                      : staff_reason(page)});
        if (set_flow(page, queue, change->mode)) {
            page_done(page, staff_url(page, "/queues"), page_format(page, "%s.", logged));
            return;
        }
    }
    page_show(page, "ops_queue_change.html", change->title,
              json_pack("{s:b,s:s,s:s,s:b,s:b,s:b}", "narrow", true, "heading", change->title,
                        "queue", queue->name, change->word, true, "has_door",
                        queue->first == WF_INTAKE, "has_mail", queue->last == WF_COURIER));
}

static const struct wf_queue_row *find_queue(const char *word)
{
    enum wf_queue queue = wf_queue_find(word);
    /* One program sends email and webhooks, so they stop together. */
    if (queue)
        return wf_queue_row(queue)->first == WF_COURIER ? &courier : wf_queue_row(queue);
    return strcmp(everything.word, word) == 0 ? &everything : NULL;
}

void ops_queue_change(struct page *page)
{
    const struct wf_queue_row *queue = find_queue(page->id);
    for (size_t i = 0; queue && i < G_N_ELEMENTS(changes); i++) {
        if (strcmp(changes[i].word, page->second_id) == 0) {
            serve_change(page, queue, &changes[i]);
            return;
        }
    }
    page_not_found(page);
}
