/* Observations from outside the programs: the supervisor's report and the free disk space. */
#include "wf_health.h"

#include "wf_member.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <sys/statvfs.h>

json_t *wf_snapshot_rows(const json_t *beats, const unsigned instances[static WF_SERVICE_COUNT])
{
    json_t *rows = json_array();
    for (enum wf_service service = WF_INTAKE; service < WF_ANY; service++) {
        for (unsigned i = 0; service != WF_ENDORSECTL && i < instances[service]; i++) {
            json_t *name = json_sprintf("%s.%u", wf_service_name(service), i);
            json_t *beat = json_object_get(beats, json_string_value(name));
            json_t *row =
                json_is_object(beat) ? json_copy(beat) : json_pack("{s:s}", "state", "silent");
            wf_put(row, "name", name);
            (void)json_array_append_new(rows, row);
        }
    }
    return rows;
}

static json_t *read_report(const char *run_dir, const char *name)
{
    char path[512];
    (void)snprintf(path, sizeof path, "%s/%s", run_dir, name);
    return json_load_file(path, JSON_REJECT_DUPLICATES, NULL);
}

/* A report is stale once its writer is gone.  EPERM means it runs as another user. */
static bool is_current(const json_t *report)
{
    json_int_t pid = wf_number_in(report, "pid");
    return pid > 0 && (kill((pid_t)pid, 0) == 0 || errno == EPERM);
}

json_t *wf_snapshot_supervisor(const char *run_dir)
{
    json_auto_t *said = read_report(run_dir, "supervisor.json");
    json_auto_t *agent = read_report(run_dir, "machines.json");
    if (!agent)
        return is_current(said) ? json_incref(said) : NULL;
    json_t *both = is_current(said) ? json_incref(said) : json_pack("{s:[]}", "conditions");
    json_t *conditions = json_object_get(both, "conditions");
    if (is_current(agent))
        (void)json_array_extend(conditions, json_object_get(agent, "conditions"));
    else
        (void)json_array_append_new(
            conditions, json_pack("{s:s}", "id", wf_condition_row(WF_CONDITION_AGENT_STOPPED)->id));
    return both;
}

int64_t wf_snapshot_disk_free(const char *folder)
{
    struct statvfs disk;
    if (statvfs(folder, &disk) != 0 || disk.f_blocks == 0)
        return -1;
    return (int64_t)disk.f_bavail * (int64_t)disk.f_frsize;
}
