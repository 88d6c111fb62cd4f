/* The main loop of endorse-audit, which copies every journal from Redis into signed files, the "copy".  Each call of
 * audit_turn does a bounded piece of work, so that questions are answered in between.  After a start, it verifies the
 * existing files.  Then it runs cycles: carry out the recorded trims ("cuts") in Redis, copy new lines, decide the next
 * trims, sign a checkpoint, and compare a few old lines with Redis again.  It also keeps the index current and watches
 * the backups.  `is_disk` tells the two kinds of failure apart: after one of the disk, the files are opened and read
 * anew; after one of Redis, the cycle is only retried. */
#include "audit.h"

#include "audit_trim.h"

#include "wf_config.h"
#include "wf_format_text.h"
#include "wf_log.h"
#include "wf_member.h"
#include "wf_metrics.h"

#include <inttypes.h>
#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "audit_texts.def"

enum { READ_PIECE = 256 * 1024 }; /* bytes read per turn, which bounds how long a question waits */
/* At a start, people wait for the other programs to load.  So a large copy is read on only after a while. */
enum { PIECES_AT_START = 64 };
static const wf_time start_lasts = 5 * WF_SECOND;
static const wf_time retry_after = 10 * WF_SECOND;
static const wf_time redis_after = WF_SECOND;
static const wf_time turn_after = WF_SECOND / 10;

const struct wf_setting audit_settings[] = {
    {"audit_dir", WF_SETTING_TEXT, "", 0, 0, "Folder of the audit copy; empty: <state_dir>/audit."},
    {"audit_cycle_seconds", WF_SETTING_NUMBER, "10", 1, 3600,
     "Seconds between checks for new journal lines."},
    {"audit_checkpoint_minutes", WF_SETTING_NUMBER, "60", 1, 1440,
     "Most minutes between signed checkpoints, even when nothing is new."},
    {"audit_file_mib", WF_SETTING_NUMBER, "64", 1, 1024,
     "Size in MiB at which a file of the copy ends and the next begins."},
    {"audit_reread_lines", WF_SETTING_NUMBER, "50", 0, AUDIT_REREAD_MAX,
     "Copied lines that each check compares with Redis again; 0: none."},
    {"backup_dir", WF_SETTING_TEXT, "", 0, 0,
     "Folder of the backups; empty: /var/backups/endorse for the service, else "
     "<state_dir>/backups."},
    {"backup_keep_days", WF_SETTING_NUMBER, "14", 1, 36500,
     "Days after which a new backup deletes an old one from backup_dir."},
    {"backup_due_hours", WF_SETTING_NUMBER, "36", 0, 8760,
     "Hours without a backup until the status says so; 0: never."},
    {"backup_copy_command", WF_SETTING_TEXT, "", 0, 0,
     "Shell command, in single quotes, that copies the backups off this machine; it runs in "
     "backup_dir. The manual has examples."},
    {"backup_copy_minutes", WF_SETTING_NUMBER, "360", 1, 10080,
     "Minutes after which that command is stopped and counts as failed."},
    {"redis_memory_mib", WF_SETTING_NUMBER, "0", 0, 16777216,
     "Memory limit of Redis, in MiB; 0: half of the machine's memory."},
    {"portal_share_percent", WF_SETTING_NUMBER, "60", 1, 100,
     "Percent of the store that one portal's events may fill before it is answered \"busy\"."},
    {"journal_days", WF_SETTING_NUMBER, "30", 1, 36500,
     "Days that journal lines stay in Redis; after that they are read from the audit copy."},
};
const size_t audit_setting_count = sizeof audit_settings / sizeof *audit_settings;

/* ---- creating and destroying ---- */

int audit_create(struct audit **audit, struct wf_worker *worker, struct wf_error *error)
{
    const struct wf_config *config = wf_worker_config(worker);
    uint8_t seed[AUDIT_HASH];
    if (wf_config_key(config, "audit-key", seed, error))
        return -1;
    struct audit *made = calloc(1, sizeof *made);
    WF_ASSERT(made);
    made->worker = worker;
    made->next_look = WF_NEVER;
    made->reread = (struct audit_reread){.folder = -1, .scan.file = -1};
    audit_key_make(seed, &made->key);
    explicit_bzero(seed, sizeof seed);
    *audit = made;
    const char *folder = wf_config_text(config, "audit_dir");
    int length = *folder ? snprintf(made->folder, sizeof made->folder, "%s", folder)
                         : snprintf(made->folder, sizeof made->folder, "%s/audit",
                                    wf_config_text(config, "state_dir"));
    if ((size_t)length < sizeof made->folder)
        return 0;
    audit_destroy(audit);
    return wf_fail(error, WF_CONFIG, "audit_dir: the path is too long");
}

void audit_destroy(struct audit **audit)
{
    struct audit *old = *audit;
    if (!old)
        return;
    audit_reread_close(&old->reread);
    audit_index_close(&old->index);
    audit_writer_destroy(&old->writer);
    wf_journals_destroy(&old->journals);
    json_decref(old->heard);
    explicit_bzero(&old->key, sizeof old->key);
    free(old);
    *audit = NULL;
}

wf_time audit_wall(const struct audit *audit)
{
    struct wf_clock *clock = wf_worker_clock(audit->worker);
    return clock->wall(clock);
}

static int64_t setting(const struct audit *audit, const char *name)
{
    return wf_config_number(wf_worker_config(audit->worker), name);
}

/* ---- reporting alarms and failures ---- */

void audit_report_alarms(struct audit *audit)
{
    const struct audit_state *state = audit_writer_state(audit->writer);
    for (size_t i = 0; i < state->open_count; i++) {
        const struct audit_alarm *alarm = &state->open[i];
        char stream[AUDIT_STREAM_NAME];
        if (alarm->number <= audit->last_logged)
            continue;
        audit_stream_name(alarm->stream, stream);
        wf_log(WF_LOG_AUDIT_ALARM,
               "number=%" PRIu64 " kind=%s stream=%s entry=%" PRIu64 "-%" PRIu64 " missing=%" PRId64
               " detail=%s",
               alarm->number, audit_alarm_name(alarm->kind), stream, alarm->ms, alarm->n,
               alarm->missing, alarm->detail);
        wf_worker_count(audit->worker, WF_METRIC_AUDIT_ALARMS);
        wf_worker_report(audit->worker);
        audit->last_logged = alarm->number;
    }
}

static void fail(struct audit *audit, const struct wf_error *error)
{
    if (strcmp(audit->error, error->text) != 0) /* not every second while Redis is away */
        wf_log(WF_LOG_AUDIT_FAILED, "code=%s text=%s", wf_error_name(error->code), error->text);
    wf_worker_count(audit->worker, WF_METRIC_AUDIT_FAILED);
    (void)snprintf(audit->error, sizeof audit->error, "%s", error->text);
    wf_worker_report(audit->worker);
    audit->is_in_cycle = false;
}

static void close_files(struct audit *audit)
{
    if (audit->writer)
        audit->reached = audit_writer_reached(audit->writer);
    audit_reread_close(&audit->reread);
    audit_writer_destroy(&audit->writer);
    memset(&audit->follow, 0, sizeof audit->follow);
    audit->is_in_cycle = audit->is_cut_done = false;
    audit->last_logged = 0;
    audit->files = NULL;
    audit->next_cycle = 0;
}

/* After a disk error, memory may hold blocks that the files lack. So reopen and reread the
 * files. */
static void fail_disk(struct audit *audit, const struct wf_error *error, wf_time now)
{
    fail(audit, error);
    close_files(audit);
    audit->retry_at = now + retry_after;
}

static void count(struct audit *audit, enum wf_metric metric, uint64_t times)
{
    for (uint64_t i = 0; i < times; i++)
        wf_worker_count(audit->worker, metric);
}

/* ---- opening and verifying the copy ---- */

static int open_files(struct audit *audit, struct wf_error *error)
{
    uint64_t bytes = (uint64_t)setting(audit, "audit_file_mib") * 1024 * 1024;
    if (audit_writer_create(&audit->writer, audit->folder, &audit->key, bytes, error))
        return -1;
    audit->is_reading = true;
    audit_writer_expect(audit->writer, &audit->reached);
    audit_writer_avoid(audit->writer, audit_generation_seen(wf_config_text(
                                          wf_worker_config(audit->worker), "state_dir")));
    if (!audit->index && audit_index_open(&audit->index, audit->folder, audit->key.public, error))
        return -1;
    if (audit_has_gaps(audit))
        audit_report_damage(audit);
    return audit_reread_open(&audit->reread, audit->folder, error);
}

/* A disk error is retried.  A folder that we may not use is a configuration error. */
int audit_start(struct audit *audit, struct wf_journals **journals, struct wf_error *error)
{
    struct wf_error reason = {0};
    audit->journals = *journals;
    *journals = NULL;
    if (open_files(audit, &reason) == 0)
        return 0;
    if (reason.code == WF_CONFIG)
        return wf_fail(error, WF_CONFIG, "%s", reason.text);
    fail_disk(audit, &reason, 0);
    return 0;
}

static int decide_cuts(struct audit *audit, struct wf_error *error)
{
    size_t count = 0;
    wf_date day =
        wf_time_to_utc_date(wf_worker_now(audit->worker)) - (wf_date)setting(audit, "journal_days");
    int status = audit_trim_decide(audit->writer, audit_wall(audit), day, &count, error);
    audit->is_cut_done = audit->is_cut_done && !count;
    return status;
}

static void leave_generation(struct audit *audit)
{
    audit->last_logged = 0; /* a new generation restarts the alarm numbers */
    audit->next_cycle = 0;
    memset(&audit->follow, 0, sizeof audit->follow);
    audit->files = NULL;
    if (audit->index)
        audit_index_doubt(audit->index, audit_wall(audit));
}

int audit_begin_anew(struct audit *audit, const char *location, struct wf_error *error)
{
    leave_generation(audit);
    return audit_writer_begin_anew(audit->writer, audit_wall(audit), location, error);
}

/* Resumes a copy that was restored from a backup. The lost folder may have recorded later trims, so
 * trims are decided again before any stream is compared. If the backup is older than journal_days,
 * lines may be lost, and a new generation starts. See SPEC.md, "Damage". */
static int continue_refilled(struct audit *audit, struct wf_error *error)
{
    const struct audit_state *state = audit_writer_state(audit->writer);
    if (audit_wall(audit) - state->last.time < setting(audit, "journal_days") * WF_DAY)
        return decide_cuts(audit, error)
                   ? -1
                   : audit_writer_flush(audit->writer, audit_wall(audit), true, error);
    leave_generation(audit);
    return audit_writer_begin_after_loss(audit->writer, audit_wall(audit),
                                         "the copy ends before the oldest lines in Redis", error);
}

static int read_files(struct audit *audit, struct wf_error *error)
{
    struct audit_resumed resumed;
    if (audit_writer_resume(audit->writer, audit_wall(audit), READ_PIECE, &resumed, error))
        return -1;
    if (!resumed.is_done)
        return 0;
    audit->is_reading = false;
    if ((resumed.is_refilled && continue_refilled(audit, error)) ||
        audit_writer_mark(audit->writer, error))
        return -1;
    if (resumed.is_altered && audit->index)
        audit_index_doubt(audit->index, audit_wall(audit));
    if (resumed.cut)
        wf_log(WF_LOG_AUDIT_TORN, "bytes=%" PRIu64 " place=%s", resumed.cut, resumed.location);
    audit_report_alarms(audit);
    wf_log(WF_LOG_AUDIT_READ, "generation=%" PRIu64, audit_writer_state(audit->writer)->generation);
    return 0;
}

/* ---- a cycle ---- */

static int flush(struct audit *audit, struct wf_error *error)
{
    const struct audit_state *state = audit_writer_state(audit->writer);
    wf_time wall = audit_wall(audit);
    wf_time longest = setting(audit, "audit_checkpoint_minutes") * WF_MINUTE;
    uint64_t before = state->checkpoints;
    bool is_due = state->records && wall - state->last.time >= longest;
    if (audit_writer_flush(audit->writer, wall, is_due, error) ||
        audit_writer_mark(audit->writer, error))
        return -1;
    count(audit, WF_METRIC_AUDIT_CHECKPOINTS, state->checkpoints - before);
    audit_report_alarms(audit);
    return 0;
}

static int reread(struct audit *audit, bool *is_disk, struct wf_error *error)
{
    struct audit_reread_result result;
    wf_time wall = audit_wall(audit);
    size_t max = (size_t)setting(audit, "audit_reread_lines");
    if (audit_reread_step(&audit->reread, audit->writer, audit->key.public, audit->journals, max,
                          wall, &result, is_disk, error))
        return -1;
    count(audit, WF_METRIC_AUDIT_ROUNDS, result.rounds);
    *is_disk = true;
    if (result.is_altered && audit_begin_anew(audit, result.location, error))
        return -1;
    return flush(audit, error);
}

static int end_cycle(struct audit *audit, bool *is_disk, struct wf_error *error)
{
    *is_disk = true;
    if (decide_cuts(audit, error) || flush(audit, error))
        return -1;
    *is_disk = false;
    if (reread(audit, is_disk, error))
        return -1;
    if (audit->error[0])
        wf_worker_report(audit->worker);
    audit->error[0] = '\0';
    audit->is_in_cycle = false;
    audit->is_index_behind = true;
    audit->followed = audit_wall(audit);
    audit->is_drained = audit->is_last;
    return 0;
}

static int step_cycle(struct audit *audit, bool *is_disk, struct wf_error *error)
{
    struct audit_step step;
    *is_disk = false;
    if (!audit->is_cut_done &&
        audit_trim_carry_out(audit_writer_state(audit->writer), audit->journals, error))
        return -1;
    audit->is_cut_done = true;
    if (audit_follow_step(&audit->follow, audit->writer, audit->journals, audit_wall(audit), &step,
                          is_disk, error))
        return -1;
    count(audit, WF_METRIC_AUDIT_ROUNDS, step.rounds);
    count(audit, WF_METRIC_AUDIT_LINES, step.lines);
    return step.is_done ? end_cycle(audit, is_disk, error) : 0;
}

/* A shutdown (drain) needs one cycle that starts after it began, so that all lines are copied. */
static bool is_due(const struct audit *audit, wf_time now)
{
    bool is_last = wf_worker_is_draining(audit->worker) && !audit->is_drained;
    return audit->is_in_cycle || is_last || now >= audit->next_cycle;
}

/* Advances the index if it is behind, if the next check of the files is due, or if its findings have not been judged
 * and neither a cycle nor the slow pass is running.  Once the index is current and both are idle, acts on the damage
 * that it found.  The index is only a cache, so copying continues if it fails.  Returns -1 only if the writer has
 * failed. */
static int follow_index(struct audit *audit, wf_time now, struct wf_error *error)
{
    struct wf_error cause = {0};
    bool needs_index_work = audit->is_index_behind || now >= audit->next_look ||
                            (audit->followed && !audit->is_judged && !audit->is_passing &&
                             !audit->is_in_cycle && audit->index);
    if (!needs_index_work)
        return 0;
    if (audit_follow_index(audit, &cause))
        fail(audit, &cause);
    if (audit->index && !audit->is_index_behind && !audit->is_passing && !audit->is_in_cycle &&
        (audit_judge_damage(audit, error) || flush(audit, error)))
        return -1;
    audit->next_look = audit_next_look(audit, now);
    return 0;
}

/* With replicas, a trim waits until the standby machine has the checkpoint that records it. No
 * cycle runs meanwhile, because a stream's length would not match a trim that is recorded but not
 * yet done. See SPEC.md, "What leaves Redis". */
static bool waits_for_second_machine(struct audit *audit, wf_time now)
{
    const struct wf_config *config = wf_worker_config(audit->worker);
    struct wf_error error = {0};
    if (audit->is_cut_done || !setting(audit, "replicas_confirm"))
        return false;
    if (flush(audit, &error)) {
        fail_disk(audit, &error, now);
        return true;
    }
    if (audit_trim_is_replicated(audit_writer_state(audit->writer),
                                 wf_config_text(config, "run_dir"))) {
        audit->standby_wait_since = 0;
        return false;
    }
    if (!audit->standby_wait_since) {
        audit->standby_wait_since = now;
        audit->is_index_behind = true; /* a failover leaves no index, so build it while waiting */
    }
    if (now - audit->standby_wait_since > WF_MINUTE) {
        (void)wf_fail(&error, WF_AGAIN,
                      "no second machine holds the audit copy: see endorsectl machines status");
        fail(audit, &error);
    }
    return true;
}

static wf_time run_cycle(struct audit *audit, wf_time now)
{
    struct wf_error error = {0};
    bool is_disk = false;
    if (waits_for_second_machine(audit, now)) {
        audit->next_cycle = now + redis_after;
        return audit->next_cycle;
    }
    if (!audit->is_in_cycle) {
        audit->is_in_cycle = true;
        audit->is_last = wf_worker_is_draining(audit->worker);
        audit->next_cycle = now + setting(audit, "audit_cycle_seconds") * WF_SECOND;
    }
    if (step_cycle(audit, &is_disk, &error) == 0)
        return audit->is_in_cycle ? now : audit->next_cycle;
    if (is_disk) {
        fail_disk(audit, &error, now);
        return audit->retry_at;
    }
    fail(audit, &error);
    audit->next_cycle = now + redis_after;
    return audit->next_cycle;
}

static wf_time work(struct audit *audit, wf_time now)
{
    struct wf_error error = {0};
    if ((audit->is_reading && read_files(audit, &error)) ||
        (!audit->is_reading && follow_index(audit, now, &error))) {
        fail_disk(audit, &error, now);
        return audit->retry_at;
    }
    if (audit->is_reading && ++audit->pieces_read == PIECES_AT_START)
        audit->retry_at = now + start_lasts;
    if (audit->is_reading)
        return MAX(now, audit->retry_at);
    wf_time next = is_due(audit, now) ? run_cycle(audit, now) : audit->next_cycle;
    return audit->is_index_behind ? now : MIN(next, audit->next_look);
}

/* Tries to lock the folder, and returns true if the writer can go on.  If someone else has changed the files, such
 * as a repair, it closes them so that they are read again. */
static bool begin_turn(struct audit *audit)
{
    enum audit_turn turn = audit_writer_begin_turn(audit->writer);
    if (turn == AUDIT_LOCK_CHANGED) {
        close_files(audit);
        audit_index_close(&audit->index); /* it may be in a folder that is gone */
    }
    return turn == AUDIT_LOCK_OURS;
}

/* The folder was usable at startup, so most likely its disk has been unmounted since. */
static void suggest_mounting(struct wf_error *error)
{
    const char *colon = strrchr(error->text, ':');
    g_autofree char *cause = g_strdup(colon ? colon : "");
    (void)wf_fail(error, WF_CONFIG,
                  "cannot use the audit folder%.50s. If its disk is not mounted, mount it. "
                  "Otherwise run `endorsectl repair` and restart Endorse.",
                  cause);
}

static wf_time copy_turn(struct audit *audit, wf_time now)
{
    struct wf_error error = {0};
    if (!audit->writer && now < audit->retry_at)
        return audit->retry_at;
    if (!audit->writer && open_files(audit, &error)) {
        if (error.code == WF_CONFIG)
            suggest_mounting(&error);
        fail_disk(audit, &error, now);
        return audit->retry_at;
    }
    if (!begin_turn(audit))
        return now + turn_after;
    wf_time next = work(audit, now);
    if (audit->writer)
        audit_writer_end_turn(audit->writer);
    return next;
}

/* When a file of the state folder was written; 0 if it is not there. */
static wf_time written_at(const struct wf_config *config, const char *name)
{
    g_autofree char *path = g_build_filename(wf_config_text(config, "state_dir"), name, NULL);
    struct stat status;
    return stat(path, &status) == 0 ? status.st_mtime * WF_SECOND : 0;
}

/* Raises the condition while the state folder has a file named after it. The file's first line is
 * the condition's detail. */
static void watch_mark(struct audit *audit, enum wf_condition condition)
{
    char detail[160] = "";
    g_autofree char *path =
        g_build_filename(wf_config_text(wf_worker_config(audit->worker), "state_dir"),
                         wf_condition_row(condition)->id, NULL);
    FILE *file = fopen(path, "re");
    if (file && fgets(detail, sizeof detail, file))
        detail[strcspn(detail, "\n")] = 0;
    wf_condition_trim(detail);
    wf_worker_condition(audit->worker, condition, file ? detail : NULL);
    if (file)
        (void)fclose(file);
}

/* Reports overdue and failed backups. If there was no backup yet, the hours count from the creation
 * of door.public, which is as old as the installation. */
static void watch_backup(struct audit *audit)
{
    const struct wf_config *config = wf_worker_config(audit->worker);
    struct wf_buffer detail = {0};
    wf_time saved = written_at(config, "backup-saved");
    wf_time since =
        saved || wf_config_flag(config, "sandbox") ? saved : written_at(config, "door.public");
    int64_t hours = (audit_wall(audit) - since) / WF_HOUR, due = setting(audit, "backup_due_hours");
    if (since && due && hours >= due)
        wf_format_text(&detail, TEXT_NO_BACKUP, {"hours", wf_counted(hours, "hour", "hours")});
    wf_worker_condition(audit->worker, WF_CONDITION_BACKUP_OLD,
                        detail.length ? wf_buffer_string(&detail) : NULL);
    wf_buffer_fini(&detail);
    watch_mark(audit, WF_CONDITION_BACKUP_FAILED);
    watch_mark(audit, WF_CONDITION_BACKUP_CHECK_FAILED);
    watch_mark(audit, WF_CONDITION_BACKUP_LACKS);
    watch_mark(audit, WF_CONDITION_BACKUP_COPY_FAILED);
    watch_mark(audit, WF_CONDITION_BACKUPS_GONE);
}

wf_time audit_turn(struct audit *audit, wf_time now)
{
    /* The backups are checked on the schedule of the memory check, which audit_memory_turn advances. */
    if (now >= audit->next_memory)
        watch_backup(audit);
    wf_time copy = copy_turn(audit, now), memory = audit_memory_turn(audit, now);
    return copy < memory ? copy : memory;
}

bool audit_is_engaged(void *service)
{
    const struct audit *audit = service;
    return wf_worker_is_draining(audit->worker) && audit->writer && !audit->is_reading &&
           !audit->error[0] && !audit->is_drained;
}

int audit_acknowledge(struct audit *audit, uint64_t number, const char *by, struct wf_error *error)
{
    wf_time wall = audit_wall(audit);
    struct wf_clock *clock = wf_worker_clock(audit->worker);
    if (!begin_turn(audit))
        return wf_fail(error, WF_AGAIN, "the copy is being repaired or read; try again");
    if (audit_writer_acknowledge(audit->writer, wall, number, by, error) ||
        audit_writer_flush(audit->writer, wall, false, error)) {
        fail_disk(audit, error, clock->monotonic(clock));
        return -1;
    }
    audit_writer_end_turn(audit->writer);
    wf_worker_report(audit->worker);
    return 0;
}

/* ---- the heartbeat ---- */

const char *audit_word(const struct audit *audit)
{
    if (audit->error[0])
        return "failing";
    return audit->followed ? "following" : "reading";
}

void audit_report(const void *service, struct wf_buffer *json)
{
    const struct audit *audit = service;
    bool has_state = audit->writer && !audit->is_reading;
    const struct audit_state *state = has_state ? audit_writer_state(audit->writer) : NULL;
    const struct audit_alarm *first = state && state->open_count ? state->open : NULL;
    char stream[AUDIT_STREAM_NAME] = "";
    if (first)
        audit_stream_name(first->stream, stream);
    json_auto_t *object =
        json_pack("{s:s,s:s,s:I,s:s,s:s,s:I}", "state", audit_word(audit), "error", audit->error,
                  "alarms", state ? (json_int_t)state->open_count : 0, "first",
                  first ? audit_alarm_name(first->kind) : "", "stream", stream, "since",
                  first ? (json_int_t)first->time : 0);
    bool is_known = audit->files && audit->index && audit_index_is_built(audit->index);
    wf_put_text(object, "files", is_known ? audit->files : "unchecked");
    g_autofree char *text = json_dumps(object, JSON_COMPACT);
    WF_ASSERT(text);
    wf_buffer_format(
        json, ",\"audit\":%s,\"store\":{\"used\":%" PRIu64 ",\"most\":%" PRIu64 ",\"over\":[%s]}",
        text, audit->memory.used, audit->memory.max, audit->over);
    const struct wf_config *config = wf_worker_config(audit->worker);
    wf_buffer_format(json,
                     ",\"backup\":{\"saved_ms\":%" PRId64 ",\"checked_ms\":%" PRId64
                     ",\"copied_ms\":%" PRId64 "}",
                     written_at(config, "backup-saved"), written_at(config, "backup-checked"),
                     written_at(config, "backup-copied"));
}
