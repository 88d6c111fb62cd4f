/* Observations: the heartbeats, the supervisor's report, and the free disk space. */
#include "wf_health.h"

#include "wf_member.h"
#include "wf_rehearsal.h"

#include <errno.h>
#include <glib.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

void wf_snapshot_take(void *rows, const char *field, struct wf_bytes json)
{
    static const char prefix[] = "endorse-";
    const char *name = strncmp(field, prefix, strlen(prefix)) == 0 ? field + strlen(prefix) : field;
    json_auto_t *beat =
        json_loadb((const char *)json.data, json.length, JSON_REJECT_DUPLICATES, NULL);
    for (size_t i = 0; json_is_object(beat) && i < json_array_size(rows); i++) {
        if (strcmp(wf_text_in(json_array_get(rows, i), "name"), name) == 0) {
            wf_put_text(beat, "name", name);
            (void)json_array_set(rows, i, beat);
            return;
        }
    }
}

bool wf_snapshot_read(struct wf_store *store, const struct wf_config *config, json_t *rows)
{
    struct wf_error error = {0};
    for (enum wf_service service = WF_INTAKE; service < WF_ANY; service++) {
        for (unsigned i = 0; service != WF_ENDORSECTL && i < wf_config_instances(config, service);
             i++)
            wf_append(rows, json_pack("{s:s,s:o}", "state", "silent", "name",
                                      json_sprintf("%s.%u", wf_service_name(service), i)));
    }
    return wf_store_beats(store, wf_snapshot_take, rows, &error) == 0;
}

static json_t *read_report(const char *run_dir, const char *name)
{
    char path[512];
    (void)snprintf(path, sizeof path, "%s/%s", run_dir, name);
    return json_load_file(path, JSON_REJECT_DUPLICATES, NULL);
}

/* Whether the process that wrote the report still runs. EPERM means that it runs as another user.
 * In a new container, this process may have got the writer's old PID, which does not count. */
static bool is_current(const json_t *report)
{
    json_int_t pid = wf_number_in(report, "pid");
    return pid > 0 && pid != getpid() && (kill((pid_t)pid, 0) == 0 || errno == EPERM);
}

/* Reads the status files of the supervisor and, on three machines, of this machine's agent. NULL if
 * there is no agent and no running supervisor. */
static json_t *read_supervisor(const char *run_dir)
{
    json_auto_t *supervisor = read_report(run_dir, "supervisor.json");
    json_auto_t *agent = read_report(run_dir, "machines.json");
    if (!agent)
        return is_current(supervisor) ? json_incref(supervisor) : NULL;
    json_t *both =
        is_current(supervisor) ? json_incref(supervisor) : json_pack("{s:[]}", "conditions");
    json_t *conditions = json_object_get(both, "conditions");
    if (is_current(agent))
        (void)json_array_extend(conditions, json_object_get(agent, "conditions"));
    else
        wf_append(conditions,
                  json_pack("{s:s}", "id", wf_condition_row(WF_CONDITION_AGENT_STOPPED)->id));
    return both;
}

bool wf_snapshot_is_starting(const char *run_dir, const char *name)
{
    json_auto_t *supervisor = read_supervisor(run_dir);
    const json_t *names = json_object_get(supervisor, "starting");
    return ANY_IN(each, names, g_strcmp0(json_string_value(each), name) == 0);
}

/* Notes when `name` was last restarted for a hang, from the file that the supervisor leaves. */
static void add_hang(json_t *hangs, const char *run_dir, const char *name)
{
    char path[512];
    struct stat status;
    (void)snprintf(path, sizeof path, "%s/%s.hung", run_dir, name);
    if (lstat(path, &status) == 0)
        wf_put(hangs, name, json_integer(status.st_mtime * WF_SECOND));
}

json_t *wf_snapshot_losses(const char *state_dir)
{
    return read_report(state_dir, "damage/losses.json");
}

bool wf_snapshot_is_container(void)
{
    return getenv("ENDORSE_CONTAINER") != NULL;
}

/* Like df, this leaves out the blocks that are reserved for root. */
static int used_percent(const struct statvfs *disk)
{
    uint64_t used = disk->f_blocks - disk->f_bfree;
    return (int)(100 * used / MAX(used + disk->f_bavail, 1));
}

void wf_health_look(struct wf_snapshot snapshot, const char *run_dir, const char *state_dir,
                    struct wf_health *health)
{
    struct statvfs disk;
    json_auto_t *supervisor = read_supervisor(run_dir);
    bool is_known = statvfs(state_dir, &disk) == 0 && disk.f_blocks > 0;
    json_auto_t *hangs = json_object();
    add_hang(hangs, run_dir, WF_STORE_NAME);
    for (size_t i = 0; i < json_array_size(snapshot.rows); i++)
        add_hang(hangs, run_dir, wf_text_in(json_array_get(snapshot.rows, i), "name"));
    snapshot.hangs = hangs;
    json_auto_t *store_crashes = read_report(run_dir, "redis.crashes");
    snapshot.store_crashes = store_crashes;
    snapshot.supervisor = supervisor;
    snapshot.disk_free = is_known ? (int64_t)disk.f_bavail * (int64_t)disk.f_frsize : -1;
    snapshot.disk_used_percent = is_known ? used_percent(&disk) : 0;
    json_auto_t *damage = read_report(state_dir, "damage/conditions.json");
    snapshot.damage = damage;
    snapshot.is_rehearsal = wf_is_rehearsal(state_dir);
    wf_health_judge(&snapshot, health);
    health->is_container = wf_snapshot_is_container();
}
