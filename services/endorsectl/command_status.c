/* endorsectl status, queues and workers: what the heartbeat rows say (SPEC 8), asked of the programs themselves. */
#include "ctl_installation.h"

#include "ctl_rows.h"
#include "wf_health.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

static int64_t number(const json_t *row, const char *name)
{
    return json_integer_value(json_object_get(row, name));
}

static void set_text(json_t *row, const char *name, const char *text)
{
    (void)json_object_set_new(row, name, json_string(text));
}

/* Adds the members that only people need. */
static void explain(json_t *rows)
{
    size_t index = 0;
    json_t *row = NULL;
    wf_time now = ctl_wall_clock();
    json_array_foreach(rows, index, row)
    {
        int64_t oldest = number(row, "oldest_ms");
        int64_t progress = number(row, "progress_ms");
        set_text(row, "oldest", oldest > 0 ? ctl_duration(oldest) : "-");
        int64_t started = number(row, "started"); /* a silent instance has reported neither time */
        set_text(row, "progress",
                 !started                         ? "-"
                 : progress > 0 && now > progress ? ctl_duration(now - progress)
                                                  : "now");
        set_text(row, "up", started ? ctl_duration(now - started) : "-");
        set_text(row, "next_due", ctl_moment(number(row, "next_due_ms")));
    }
}

static int print_rows(struct ctl *ctl, const char *const *columns)
{
    struct wf_error error = {0};
    json_t *rows = json_array();
    int code = CTL_OK;
    if (ctl_rows_collect(ctl, rows, &error) < 0) {
        code = ctl_complain(&error);
    } else {
        explain(rows);
        ctl_table(ctl, rows, "No program has reported yet.", columns);
    }
    json_decref(rows);
    return code;
}

int ctl_queues(struct ctl *ctl, int argc, char **argv)
{
    static const char *const columns[] = {"name",      "queue",  "ready",  "ready",  "in_flight",
                                          "in flight", "oldest", "oldest", "parked", "parked",
                                          "dead",      "dead",   "timers", "timers", "next_due",
                                          "next due",  NULL};
    (void)argc;
    (void)argv;
    return print_rows(ctl, columns);
}

int ctl_workers(struct ctl *ctl, int argc, char **argv)
{
    static const char *const columns[] = {
        "name", "worker",   "state",         "state",   "pid",     "pid", "up",
        "up",   "progress", "last progress", "version", "version", NULL};
    (void)argc;
    (void)argv;
    return print_rows(ctl, columns);
}

/* ---- the one screen ---- */

/* A file of secrets that is missing beside the data; NULL: none, or this user may not look. */
static const char *lost_secret(const struct ctl *ctl, const json_t *rows)
{
    static char name[64];
    char path[512];
    size_t i = 0;
    const json_t *row = NULL;
    (void)snprintf(path, sizeof path, "%s/secrets", ctl->state_dir);
    if (access(path, X_OK) != 0)
        return NULL;
    json_array_foreach(rows, i, row)
    {
        (void)snprintf(name, sizeof name, "secrets/%s.secrets",
                       json_string_value(json_object_get(row, "program")));
        (void)snprintf(path, sizeof path, "%s/%s", ctl->state_dir, name);
        if (access(path, F_OK) != 0)
            return name;
    }
    return NULL;
}

static void judge(struct ctl *ctl, const json_t *rows, struct wf_health *health)
{
    json_t *supervisor = wf_sight_supervisor(ctl_installation_text(ctl, "run_dir"));
    struct wf_sight sight = {.now = ctl_wall_clock(),
                             .rows = rows,
                             .supervisor = supervisor,
                             .disk_free = wf_sight_disk_free(ctl->state_dir),
                             .lost_secret = lost_secret(ctl, rows)};
    wf_health_judge(&sight, health);
    json_decref(supervisor);
}

/* The line of a part: the first of its conditions that holds, else what is so when all is well. */
static void part_line(const struct wf_health *health, enum wf_condition one,
                      enum wf_condition other, const char *well, char *text, size_t size)
{
    enum wf_condition worse = health->findings[one].holds ? one : other;
    const struct wf_finding *finding = &health->findings[worse];
    if (finding->holds)
        (void)snprintf(text, size, "%s%s%s", wf_condition_row(worse)->sentence,
                       *finding->detail ? " " : "", finding->detail);
    else
        (void)snprintf(text, size, "%s", well);
}

static const char *digest_of(const json_t *rows)
{
    size_t i = 0;
    const json_t *row = NULL;
    json_array_foreach(rows, i, row)
    {
        const char *digest =
            json_string_value(json_object_get(json_object_get(row, "rules"), "digest"));
        if (digest && *digest)
            return digest;
    }
    return "unknown";
}

static void print_finding(const json_t *finding, wf_time now)
{
    const char *detail = json_string_value(json_object_get(finding, "detail"));
    wf_time since = number(finding, "since");
    bool is_trouble = strcmp(json_string_value(json_object_get(finding, "kind")), "trouble") == 0;
    (void)printf("\n%-8s %s\n", is_trouble ? "TROUBLE" : "WATCH",
                 json_string_value(json_object_get(finding, "sentence")));
    if (*detail || since)
        (void)printf("         %s%s", detail, *detail && since ? "; " : "");
    if (since)
        (void)printf("since %s, for %s", ctl_moment(since), ctl_duration(now - since));
    (void)printf("%s         %s\n", *detail || since ? "\n" : "",
                 json_string_value(json_object_get(finding, "remedy")));
}

static void print_status(const struct wf_health *health, const json_t *value)
{
    size_t i = 0;
    const json_t *finding = NULL;
    const json_t *conditions = json_object_get(value, "conditions");
    int64_t silent = number(value, "silent");
    (void)puts(health->troubles    ? "Something needs a person."
               : *health->starting ? "Endorse is starting."
               : health->watches   ? "Endorse does its work; somebody should know of this."
                                   : "All is well.");
    json_array_foreach(conditions, i, finding) print_finding(finding, ctl_wall_clock());
    if (json_array_size(conditions))
        (void)puts("");
    if (*health->starting)
        (void)printf("  starting   %s\n", health->starting);
    (void)printf("  programs   %zu, of which silent %lld\n  waiting    %lld messages\n"
                 "  parked     %lld\n  dead       %lld\n  rules      %s\n  audit      %s\n"
                 "  durability tier A: one node, every commit on disk before it is acknowledged\n",
                 json_array_size(json_object_get(value, "workers")), (long long)silent,
                 (long long)number(value, "waiting"), (long long)number(value, "parked"),
                 (long long)number(value, "dead"),
                 json_string_value(json_object_get(value, "rules")),
                 json_string_value(json_object_get(value, "audit")));
}

int ctl_status(struct ctl *ctl, int argc, char **argv)
{
    struct wf_error error = {0};
    struct wf_health health;
    json_t *rows = json_array();
    (void)argc;
    (void)argv;
    if (ctl_rows_collect(ctl, rows, &error) < 0) {
        json_decref(rows);
        return ctl_complain(&error);
    }
    int64_t ready = 0;
    int64_t parked = 0;
    int64_t dead = 0;
    int silent = 0;
    size_t index = 0;
    json_t *row = NULL;
    json_array_foreach(rows, index, row)
    {
        const char *state = json_string_value(json_object_get(row, "state"));
        ready += number(row, "ready") + number(row, "in_flight");
        parked += number(row, "parked");
        dead += number(row, "dead");
        silent += !state || strcmp(state, "silent") == 0;
    }
    judge(ctl, rows, &health);
    char digest[80];
    char rules[WF_HEALTH_DETAIL + 120];
    char audit[WF_HEALTH_DETAIL + 120];
    (void)snprintf(digest, sizeof digest, "digest %s in every program", digest_of(rows));
    part_line(&health, WF_CONDITION_RULES_REFUSED, WF_CONDITION_RULES_DIFFER, digest, rules,
              sizeof rules);
    part_line(&health, WF_CONDITION_AUDIT_STOPPED, WF_CONDITION_AUDIT_ALARM,
              "journals are copied, no alarm", audit, sizeof audit);
    json_t *value =
        json_pack("{s:b,s:I,s:I,s:I,s:i,s:s,s:s,s:o,s:s,s:o}", "well", !health.troubles, "waiting",
                  (json_int_t)ready, "parked", (json_int_t)parked, "dead", (json_int_t)dead,
                  "silent", silent, "rules", rules, "audit", audit, "conditions",
                  wf_health_list(&health), "starting", health.starting, "workers", rows);
    if (ctl->json)
        ctl_json(value);
    else
        print_status(&health, value);
    json_decref(value);
    return health.troubles ? CTL_NO : CTL_OK;
}
