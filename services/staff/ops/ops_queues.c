/* Queues: what waits, and stopping and starting them.  See proto/SPEC.md, "Pause and drain". */
#include "ops.h"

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
    return is_anything_moving ? TEXT_FINISHING : TEXT_STOPPED;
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
