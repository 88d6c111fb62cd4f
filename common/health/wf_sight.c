/* Observations from outside the programs: the supervisor's report and the free disk space. */
#include "wf_health.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <sys/statvfs.h>

json_t *wf_sight_rows(const json_t *beats, const unsigned instances[static WF_SERVICE_COUNT])
{
    json_t *rows = json_array();
    for (enum wf_service service = WF_INTAKE; service < WF_ANY; service++) {
        for (unsigned i = 0; service != WF_ENDORSECTL && i < instances[service]; i++) {
            json_t *name = json_sprintf("%s.%u", wf_service_name(service), i);
            json_t *beat = json_object_get(beats, json_string_value(name));
            json_t *row =
                json_is_object(beat) ? json_copy(beat) : json_pack("{s:s}", "state", "silent");
            (void)json_object_set_new(row, "name", name);
            (void)json_array_append_new(rows, row);
        }
    }
    return rows;
}

json_t *wf_sight_supervisor(const char *run_dir)
{
    char path[512];
    (void)snprintf(path, sizeof path, "%s/supervisor.json", run_dir);
    json_t *said = json_load_file(path, JSON_REJECT_DUPLICATES, NULL);
    json_int_t pid = json_integer_value(json_object_get(said, "pid"));
    /* The report is stale once the supervisor is gone.  EPERM means it runs as another user. */
    if (pid > 0 && (kill((pid_t)pid, 0) == 0 || errno == EPERM))
        return said;
    json_decref(said);
    return NULL;
}

int64_t wf_sight_disk_free(const char *folder)
{
    struct statvfs disk;
    if (statvfs(folder, &disk) != 0 || disk.f_blocks == 0)
        return -1;
    return (int64_t)disk.f_bavail * (int64_t)disk.f_frsize;
}
