/* The page /ops.  See SPEC.md, "Operations". */
#include "gateway_page.h"
#include "ops_metrics.h"
#include "wf_locale.h"

#include <string.h>

#include "gateway_texts.def"

static const char none[] = "\xe2\x80\x93";

static json_t *outbox_model(const struct wf_health *health, enum wf_service service)
{
    const struct wf_sums *own = &health->programs[service].own;
    wf_time left = own->next_due - health->now;
    json_t *queue =
        json_pack("{s:s,s:b,s:b,s:s}", "program", wf_service_name(service), "has_parked",
                  own->parked > 0, "has_dead", own->dead > 0, "next_due", none);
    wf_put_number(queue, "ready", own->ready);
    wf_put_number(queue, "in_flight", own->in_flight);
    wf_put_text(queue, "oldest", own->oldest > 0 ? wf_age(own->oldest) : none);
    wf_put_number(queue, "parked", own->parked);
    wf_put_number(queue, "dead", own->dead);
    wf_put(queue, "timers", own->timers < 0 ? json_string(none) : json_integer(own->timers));
    if (own->next_due != WF_NEVER)
        wf_put_formatted(queue, "next_due", left > 0 ? TEXT_DUE_IN : TEXT_OVERDUE,
                         {"age", wf_age(left > 0 ? left : -left)});
    return queue;
}

static json_t *worker_model(const struct wf_health *health, const json_t *row)
{
    static const char *const ages[][2] = {
        {"progress", "progress_ms"}, {"heard", "at"}, {"since", "started"}};
    bool is_live = wf_health_is_live(health, row);
    json_t *worker = json_pack("{s:s,s:b,s:s,s:s}", "worker", wf_text_in(row, "name"), "is_live",
                               is_live, "state", is_live ? wf_text_in(row, "state") : TEXT_SILENT,
                               "version", wf_text_in(row, "version"));
    for (size_t i = 0; i < sizeof ages / sizeof *ages; i++) {
        wf_time then = wf_number_in(row, ages[i][1]);
        wf_put_text(worker, ages[i][0], then > 0 ? wf_age(health->now - then) : none);
    }
    wf_put_number(worker, "pid", wf_number_in(row, "pid"));
    return worker;
}

/* The first `length` characters of "03:36:59".  Operations span associations, so their times are UTC. */
static const char *time_of_day(wf_time time, size_t length, char text[static WF_TIME_TEXT])
{
    char *clock = text + strlen("2026-12-21T");
    wf_time_format(time, text);
    clock[length] = '\0';
    return clock;
}

/* The facts read "courier.0, since December 21, 2026, 03:36 UTC (4 min)". */
static void explain(json_t *finding, wf_time now)
{
    char at[WF_TIME_TEXT];
    const char *detail = wf_health_detail(finding);
    wf_time since = wf_number_in(finding, "since");
    bool is_trouble = strcmp(wf_text_in(finding, "kind"), "trouble") == 0;
    wf_put_text(finding, "kind_word", is_trouble ? TEXT_TROUBLE : TEXT_NOTICE);
    wf_put(finding, "remedy", gateway_paragraph(wf_text_in(finding, "remedy")));
    wf_put_optional(finding, "facts", detail);
    if (since)
        wf_put_formatted(finding, "facts", *detail ? TEXT_DETAIL_SINCE : TEXT_SINCE,
                         {"detail", detail}, {"date", wf_day("en-US", wf_time_to_utc_date(since))},
                         {"time", time_of_day(since, strlen("03:36"), at)},
                         {"age", wf_age(now - since)});
}

json_t *ops_page_model(const struct wf_health *health)
{
    char now[WF_TIME_TEXT];
    json_t *conditions = wf_health_list(health), *outboxes = json_array(), *workers = json_array();
    FOR_EACH_IN (condition, conditions)
        explain(condition, health->now);
    for (enum wf_service service = WF_INTAKE; service < WF_ANY; service++) {
        if (health->programs[service].own.reported)
            wf_append(outboxes, outbox_model(health, service));
    }
    FOR_EACH_IN (row, health->rows) {
        if (wf_health_has_reported(row))
            wf_append(workers, worker_model(health, row));
    }
    json_t *model = json_pack("{s:o,s:o,s:o,s:b,s:s}", "conditions", conditions, "outboxes",
                              outboxes, "workers", workers, "any", health->all.reported > 0,
                              "starting", health->starting);
    wf_put(model, "queues", wf_health_queues(health));
    wf_put_flag(model, "well", !health->troubles && !health->watches && !*health->starting);
    wf_put_formatted(model, "now", TEXT_MOMENT,
                     {"date", wf_day("en-US", wf_time_to_utc_date(health->now))},
                     {"time", time_of_day(health->now, strlen("03:36:59"), now)});
    return model;
}
