/* Asks the running programs for their heartbeat rows, the JSON in which each instance reports its state.  Every
 * instance starts with a placeholder whose state is "silent", and its answer replaces that.  The rows also carry the
 * offset of the business clock, which a sandbox can move ahead of the wall clock. */
#include "ctl_rows.h"

#include "ctl_installation.h"
#include "wf_barrier.h"

#include <glib.h>
#include <stdio.h>

wf_time ctl_wall_clock(void)
{
    return g_get_real_time() / 1000;
}

size_t ctl_list_instances(struct ctl *ctl, unsigned except,
                          struct ctl_instance instances[static CTL_INSTANCES_MAX])
{
    size_t count = 0;
    for (size_t i = 0; i < WF_BARRIER_PROGRAMS; i++) {
        enum wf_service service = wf_barrier_programs[i];
        unsigned own = except & 1U << service ? 0 : ctl_instances(ctl, service);
        for (unsigned instance = 0; instance < own && count < CTL_INSTANCES_MAX; instance++)
            instances[count++] = (struct ctl_instance){service, instance};
    }
    return count;
}

json_t *ctl_row_in(const struct ctl_answer *answer)
{
    Endorse__V1__WorkerStatus *status =
        answer->ok
            ? endorse__v1__worker_status__unpack(NULL, answer->payload.length, answer->payload.data)
            : NULL;
    json_t *row = status ? json_loads(status->row_json, 0, NULL) : NULL;
    endorse__v1__worker_status__free_unpacked(status, NULL);
    return row;
}

static void take_row(void *rows, size_t index, const struct ctl_answer *answer)
{
    json_t *row = ctl_row_in(answer);
    if (row) {
        (void)json_object_del(json_array_get(rows, index), "state");
        (void)json_object_update_missing(row, json_array_get(rows, index));
        (void)json_array_set_new(rows, index, row);
    }
}

int ctl_rows_collect(struct ctl *ctl, json_t *rows, struct wf_error *error)
{
    Endorse__V1__Empty question = ENDORSE__V1__EMPTY__INIT;
    struct ctl_instance instances[CTL_INSTANCES_MAX];
    if (ctl_installation_reach(ctl, error) < 0)
        return -1;
    size_t count = ctl_list_instances(ctl, 0, instances);
    for (size_t i = 0; i < count; i++) {
        const char *program = wf_service_name(instances[i].service);
        wf_append(rows, json_pack("{s:s,s:o,s:s,s:I}", "state", "silent", "name",
                                  json_sprintf("%s.%u", program, instances[i].instance), "program",
                                  program, "instance", (json_int_t)instances[i].instance));
    }
    return ctl_ask_everybody(ctl, WF_MESSAGE_STATUS, instances, count, &question.base, take_row,
                             rows, error);
}

json_t *ctl_row_of(struct ctl *ctl, enum wf_service service, unsigned instance)
{
    Endorse__V1__Empty question = ENDORSE__V1__EMPTY__INIT;
    struct wf_error error = {0};
    json_auto_t *rows = json_pack("[{s:s}]", "state", "silent");
    return ctl_ask_everybody(ctl, WF_MESSAGE_STATUS, &(struct ctl_instance){service, instance}, 1,
                             &question.base, take_row, rows, &error) < 0
               ? NULL
               : json_incref(json_array_get(rows, 0));
}

int ctl_business_time(struct ctl *ctl, wf_time *now, struct wf_error *error)
{
    json_auto_t *rows = json_array();
    *now = ctl_wall_clock();
    int result = ctl_rows_collect(ctl, rows, error);
    FOR_EACH_IN (row, rows) {
        json_t *offset = json_object_get(row, "clock_offset_ms");
        if (json_is_integer(offset)) {
            *now = ctl_wall_clock() + json_integer_value(offset);
            break;
        }
    }
    return result;
}

void ctl_rows_judge(const json_t *rows, struct wf_health *health)
{
    wf_health_judge(&(struct wf_snapshot){.now = ctl_wall_clock(), .rows = rows, .disk_free = -1},
                    health);
}

json_t *ctl_last_refusal(struct ctl *ctl, const char *speaker)
{
    static const Endorse__V1__Empty question = ENDORSE__V1__EMPTY__INIT;
    json_auto_t *latest = NULL;
    /* Instance i owns partition i. */
    for (unsigned i = 0; i < ctl_instances(ctl, WF_COURIER); i++) {
        json_auto_t *all = ctl_ask_json(ctl, WF_MESSAGE_LAST_REFUSALS, "courier", i, NULL,
                                        &question.base, &(struct wf_error){0});
        json_t *refusal = json_object_get(all, speaker);
        if (wf_number_in(refusal, "timeMs") > wf_number_in(latest, "timeMs")) {
            json_decref(latest);
            latest = json_incref(refusal);
        }
    }
    return json_incref(latest);
}
