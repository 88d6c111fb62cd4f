/* endorsectl status, queues, and workers.  Each asks all instances for their heartbeat row, the JSON in which a
 * worker reports its state.  `queues` and `workers` print tables of these rows.  `status` has wf_health.h judge
 * them, with the installation's files, and prints one screen: the verdict, each condition that needs attention with
 * its remedy, and a line for each part of the system.  It exits with CTL_NO if a condition counts as trouble.
 * See proto/SPEC.md, "Heartbeat rows". */
#include "ctl_installation.h"

#include "ctl_materials.h"
#include "ctl_rows.h"
#include "wf_health.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "status_texts.def"

/* Adds the times of each row as texts for the tables. */
static void add_time_texts(json_t *rows)
{
    wf_time now = ctl_wall_clock();
    FOR_EACH_IN (row, rows) {
        int64_t oldest = wf_number_in(row, "oldest_ms");
        int64_t progress = wf_number_in(row, "progress_ms");
        wf_put_text(row, "oldest", oldest > 0 ? wf_age(oldest) : "-");
        int64_t started =
            wf_number_in(row, "started"); /* a silent instance has reported neither time */
        wf_put_text(row, "progress",
                    !started                         ? "-"
                    : progress > 0 && now > progress ? wf_age(now - progress)
                                                     : "now");
        wf_put_text(row, "up", started ? wf_age(now - started) : "-");
        wf_put_text(row, "next_due", ctl_moment(wf_number_in(row, "next_due_ms")));
    }
}

/* If a program did not answer, says why on standard error, since its row shows only dashes. */
static void explain_silence(struct ctl *ctl, const json_t *rows)
{
    const json_t *silent = wf_array_find(rows, "state", "silent");
    if (!silent || ctl->json)
        return;
    const char *loading = ctl_store_loading(ctl);
    bool is_starting =
        wf_snapshot_is_starting(ctl_installation_text(ctl, "run_dir"), wf_text_in(silent, "name"));
    (void)fflush(stdout);
    (void)fprintf(stderr, "%s\n", *loading ? loading : is_starting ? TEXT_STARTING : TEXT_SILENT);
}

/* The JSON is a list of workers, so each queue goes under "serves" of its first worker. */
static void show_queues(struct ctl *ctl, json_t *rows)
{
    static const char *const columns[] = {"name",        "queue",
                                          "shown_state", "state",
                                          "ready",       "ready",
                                          "retry",       "waiting for a retry",
                                          "given_up",    "given up",
                                          "oldest_owed", "oldest",
                                          "done_24h",    "done in 24 hours",
                                          NULL};
    struct wf_health health;
    ctl_rows_judge(rows, &health);
    FOR_EACH_IN (row, rows)
        wf_put(row, "serves", json_array());
    FOR_EACH_QUEUE (queue) {
        const json_t *row =
            wf_array_find(rows, "program", wf_service_name(wf_queue_row(queue)->first));
        wf_append(json_object_get(row, "serves"), wf_health_queue(&health, queue));
    }
    if (ctl->json)
        return;
    json_auto_t *queues = wf_health_queues(&health);
    ctl_table(ctl, queues, "", columns);
    FOR_EACH_IN (queue, queues) {
        if (wf_flag_in(queue, "blind"))
            (void)printf("\n%s: %s\n", wf_text_in(queue, "name"), wf_text_in(queue, "summary"));
    }
    (void)puts("");
}

static int print_rows(struct ctl *ctl, const char *const *columns, bool with_queues,
                      struct wf_error *error)
{
    json_auto_t *rows = json_array();
    if (ctl_rows_collect(ctl, rows, error) < 0)
        return -1;
    add_time_texts(rows);
    if (with_queues)
        show_queues(ctl, rows);
    ctl_table(ctl, rows, TEXT_NO_REPORT, columns);
    explain_silence(ctl, rows);
    return CTL_OK;
}

int ctl_queues(struct ctl *ctl, struct wf_error *error)
{
    static const char *const columns[] = {"name",      "outbox", "ready",  "ready",  "in_flight",
                                          "in flight", "oldest", "oldest", "parked", "parked",
                                          "dead",      "dead",   "timers", "timers", "next_due",
                                          "next due",  NULL};
    return print_rows(ctl, columns, true, error);
}

int ctl_workers(struct ctl *ctl, struct wf_error *error)
{
    static const char *const columns[] = {
        "name", "worker",   "state",         "state",   "pid",     "pid", "up",
        "up",   "progress", "last progress", "version", "version", NULL};
    return print_rows(ctl, columns, false, error);
}

/* ---- the one screen ---- */

/* The name of a missing secrets file.  NULL if none is missing or this user cannot check. */
static const char *lost_secret(const struct ctl *ctl, const json_t *rows)
{
    if (access(ctl_format("%s/secrets", ctl->state_dir), X_OK) != 0)
        return NULL;
    FOR_EACH_IN (row, rows) {
        const char *name = ctl_format("secrets/%s.secrets", wf_text_in(row, "program"));
        if (access(ctl_format("%s/%s", ctl->state_dir, name), F_OK) != 0)
            return name;
    }
    return NULL;
}

/* The first of the two conditions that holds, or else `well`. */
static const char *part_line(const struct wf_health *health, enum wf_condition one,
                             enum wf_condition other, const char *well)
{
    enum wf_condition worse = health->findings[one].applies ? one : other;
    const struct wf_finding *finding = &health->findings[worse];
    if (!finding->applies)
        return well;
    return ctl_format("%s%s%s", wf_condition_row(worse)->sentence, *finding->detail ? " " : "",
                      finding->detail);
}

static const char *audit_without_trouble(const struct wf_health *health)
{
    const json_t *audit = json_object_get(wf_health_live_row(health, WF_AUDIT, 0), "audit");
    if (!audit)
        return TEXT_NOT_ANSWERING;
    if (strcmp(wf_text_in(audit, "state"), "following") != 0)
        return TEXT_AUDIT_READING;
    return strcmp(wf_text_in(audit, "files"), "gaps") == 0 ? TEXT_AUDIT_GAPS : TEXT_AUDIT_WELL;
}

/* If no program answers, checks whether installation.json is damaged and leads to the wrong
 * sockets. It is compared with the spare copy that admin/repair/small_files.py keeps. */
static void check_installation_json(const struct ctl *ctl, struct wf_health *health)
{
    struct wf_finding *finding = &health->findings[WF_CONDITION_FILES_DAMAGED];
    g_autofree char *name =
        g_compute_checksum_for_string(G_CHECKSUM_SHA256, "installation.json", -1);
    json_auto_t *spare =
        json_load_file(ctl_format("%s/damage/spare/%.32s", ctl->state_dir, name), 0, NULL);
    if (!health->troubles || health->all.reported || finding->applies || !spare ||
        json_equal(spare, ctl->installation))
        return;
    finding->applies = true;
    (void)g_strlcpy(finding->detail, TEXT_DESCRIPTION_DAMAGED, sizeof finding->detail);
    health->troubles++;
}

static void print_finding(const json_t *finding, wf_time now)
{
    enum { MARGIN = 9 };
    wf_time since = wf_number_in(finding, "since");
    bool is_trouble = strcmp(wf_text_in(finding, "kind"), "trouble") == 0;
    if (wf_flag_in(finding, "is_repeat"))
        return;
    (void)printf("\n%-*s%s\n", MARGIN,
                 is_trouble                       ? "TROUBLE"
                 : wf_flag_in(finding, "is_note") ? "NOTE"
                                                  : "WATCH",
                 wf_text_in(finding, "sentence"));
    ctl_line(MARGIN, wf_health_detail(finding));
    if (since)
        ctl_line(MARGIN, ctl_fill(TEXT_SINCE, {"duration", wf_age(now - since)},
                                  {"time", ctl_moment(since)}));
    ctl_line(MARGIN, wf_text_in(finding, "remedy"));
}

static void print_part(const char *label, const char *text)
{
    if (*text)
        (void)printf("  %-10s %s\n", label, text);
}

/* What the agent knows of each machine.  NULL on a single machine, and while no agent keeps it current. */
static json_t *machines_of(struct ctl *ctl, const struct wf_health *health)
{
    if (health->findings[WF_CONDITION_AGENT_STOPPED].applies)
        return NULL;
    json_auto_t *report = json_load_file(
        ctl_format("%s/machines.json", ctl_installation_text(ctl, "run_dir")), 0, NULL);
    return json_incref(json_object_get(report, "machines"));
}

static void print_machines(const json_t *machines)
{
    FOR_EACH_IN (row, machines) {
        print_part("machine", ctl_fill(TEXT_MACHINE, {"address", wf_text_in(row, "address")},
                                       {"release", wf_text_in(row, "release")},
                                       {"role", wf_text_in(row, "role")}));
    }
}

/* Prints a count that the programs report, and says if it is partial or unknown because some did not answer. */
static void print_count(const struct wf_health *health, const char *part, const char *count)
{
    bool is_whole = health->all.reported == health->all.instances;
    print_part(part, is_whole               ? count
                     : health->all.reported ? ctl_fill(TEXT_COUNT_IN_PART, {"count", count})
                                            : "unknown");
}

static void print_failing(const struct wf_health *health, enum wf_queue queue)
{
    json_auto_t *row = wf_health_queue(health, queue);
    if (wf_flag_in(row, "failing"))
        print_part("", ctl_fill(TEXT_QUEUE_FAILING, {"queue", wf_queue_row(queue)->name}));
    FOR_EACH_IN (portal, json_object_get(row, "failing_portals"))
        print_part("", ctl_fill(TEXT_PORTAL_OWED, {"portal", wf_text_in(portal, "portal")},
                                {"outcomes",
                                 wf_counted(wf_number_in(portal, "owed"), "outcome", "outcomes")}));
}

static void print_waiting(const struct wf_health *health)
{
    int64_t count = 0;
    FOR_EACH_QUEUE (queue) {
        const struct wf_queue_health *its = &health->queues[queue];
        count += its->ready + its->retry + its->given_up;
    }
    print_count(health, "waiting", wf_counted(count, "message", "messages"));
    FOR_EACH_QUEUE (queue) {
        const struct wf_queue_health *its = &health->queues[queue];
        if (its->ready || its->retry)
            print_part("",
                       ctl_fill(TEXT_QUEUE_WAITS, {"queue", wf_queue_row(queue)->name},
                                {"ready", wf_number(its->ready)}, {"retry", wf_number(its->retry)},
                                {"age", wf_age_words(its->oldest)}));
        if (its->given_up)
            print_part("", ctl_fill(TEXT_QUEUE_GIVEN_UP, {"queue", wf_queue_row(queue)->name},
                                    {"count", wf_number(its->given_up)}));
        print_failing(health, queue);
    }
}

/* Adds "materials", the notices about samples and unused files, if intake can answer. They are an association's to settle
 * and no fault of the installation, so they are not conditions. */
static void add_materials(struct ctl *ctl, const struct wf_health *health, json_t *value)
{
    if (!wf_health_live_row(health, WF_INTAKE, 0) ||
        health->findings[WF_CONDITION_STORE_AWAY].applies ||
        health->findings[WF_CONDITION_COPIES_UNCONFIRMED].applies)
        return;
    wf_put(value, "materials", json_incref(ctl_material_notices(ctl)));
}

static void print_materials(const json_t *materials)
{
    const json_t *samples = json_object_get(materials, "samples"),
                 *files = json_object_get(materials, "files");
    bool any_waits = false;
    FOR_EACH_IN (row, samples) {
        bool waits = wf_flag_in(row, "waits");
        any_waits |= waits;
        print_part("samples", ctl_fill(waits ? TEXT_SAMPLES_UNCHOSEN : TEXT_SAMPLES,
                                       {"association", wf_text_in(row, "association")},
                                       {"names", wf_text_in(row, "names")}));
    }
    if (json_array_size(samples))
        print_part("", any_waits ? TEXT_SAMPLES_UNCHOSEN_REMEDY : TEXT_SAMPLES_REMEDY);
    FOR_EACH_IN (row, files) {
        if (wf_flag_in(row, "isUnused"))
            print_part("unused",
                       ctl_format("%s: %s", wf_text_in(row, "file"), wf_text_in(row, "reason")));
    }
}

static const char *email_part(const struct ctl *ctl, const struct wf_health *health)
{
    const char *missing = wf_text_in(wf_health_live_row(health, WF_COURIER, 0), "missing_settings");
    if (missing[0] && !health->findings[WF_CONDITION_REHEARSAL].applies)
        return ctl_fill(TEXT_MAIL_WAITS, {"settings", missing});
    return health->is_sandbox && wf_flag_in(ctl->installation, "keeps_mail") ? TEXT_KEEPS_MAIL : "";
}

static void print_status(const struct ctl *ctl, const struct wf_health *health, const json_t *value)
{
    size_t i = 0;
    const json_t *finding = NULL;
    const json_t *conditions = json_object_get(value, "conditions");
    const char *loading = wf_text_in(value, "loading");
    (void)puts(*loading            ? loading
               : health->troubles  ? TEXT_TROUBLE
               : *health->starting ? TEXT_STARTING
               : health->watches   ? TEXT_WATCH
                                   : TEXT_WELL);
    json_array_foreach(conditions, i, finding) print_finding(finding, health->now);
    if (json_array_size(conditions))
        (void)puts("");
    print_machines(json_object_get(value, "machines"));
    if (ctl_stands_by(ctl)) {
        (void)puts(TEXT_STANDS_BY);
        return;
    }
    print_part("sandbox", health->is_sandbox ? TEXT_SANDBOX : "");
    print_part("email", email_part(ctl, health));
    print_part("starting", health->starting);
    print_part("programs", ctl_fill(TEXT_PROGRAMS, {"count", wf_number(health->all.reported)},
                                    {"total", wf_number(health->all.instances)}));
    print_waiting(health);
    print_count(health, "parked", wf_number(health->all.parked));
    print_count(health, "dead", wf_number(health->all.dead));
    print_part("rules", wf_text_in(value, "rules"));
    print_part("audit", wf_text_in(value, "audit"));
    print_part("durability", ctl_has_machines(ctl) ? TEXT_DURABILITY_MACHINES : TEXT_DURABILITY);
    print_materials(json_object_get(value, "materials"));
}

int ctl_status(struct ctl *ctl, struct wf_error *error)
{
    struct wf_health health;
    json_auto_t *rows = json_array();
    if (ctl_installation_read(ctl, error) ||
        (!ctl_stands_by(ctl) && ctl_rows_collect(ctl, rows, error) < 0))
        return -1;
    wf_health_look((struct wf_snapshot){.now = ctl_wall_clock(),
                                        .rows = rows,
                                        .lost_secret = lost_secret(ctl, rows)},
                   ctl_installation_text(ctl, "run_dir"), ctl->state_dir, &health);
    check_installation_json(ctl, &health);
    const char *digest =
        *health.digest ? ctl_fill(TEXT_SAME_RULES, {"digest", health.digest}) : "unknown";
    const char *rules =
        part_line(&health, WF_CONDITION_RULES_REFUSED, WF_CONDITION_RULES_DIFFER, digest);
    const char *audit =
        part_line(&health, WF_CONDITION_AUDIT_STOPPED,
                  health.findings[WF_CONDITION_AUDIT_DAMAGED].applies ? WF_CONDITION_AUDIT_DAMAGED
                                                                      : WF_CONDITION_AUDIT_ALARM,
                  audit_without_trouble(&health));
    json_auto_t *value = json_pack(
        "{s:b,s:I,s:I,s:I,s:i,s:s,s:s,s:o,s:s,s:O}", "well", !health.troubles, "waiting",
        (json_int_t)health.all.ready + health.all.in_flight, "parked",
        (json_int_t)health.all.parked, "dead", (json_int_t)health.all.dead, "silent",
        (int)(health.all.instances - health.all.reported), "rules", rules, "audit", audit,
        "conditions", wf_health_list(&health), "starting", health.starting, "workers", rows);
    wf_put(value, "queues", wf_health_queues(&health));
    wf_put_flag(value, "sandbox", health.is_sandbox);
    const char *loading = health.troubles || *health.starting ? ctl_store_loading(ctl) : "";
    if (*loading)
        wf_put_text(value, "loading", loading);
    add_materials(ctl, &health, value);
    wf_put(value, "machines", machines_of(ctl, &health));
    if (ctl->json)
        ctl_json(value);
    else
        print_status(ctl, &health, value);
    return health.troubles ? CTL_NO : CTL_OK;
}
