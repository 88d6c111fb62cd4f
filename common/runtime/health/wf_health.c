/* Judges the health of the whole installation, for `endorsectl status` and the operations pages.  The input is a
 * snapshot: each program's heartbeat row as JSON, the supervisor's report, and a few observations such as free disk
 * space.  wf_health_judge adds up the rows and makes one finding for each condition (something that needs a person's
 * attention).  Programs report some conditions themselves; others, such as a silent program, are inferred here.
 *
 * raise_condition() raises a condition, and merges repeated reports into the earliest time and one list of details. */
#include "wf_health.h"

#include "wf_member.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>

static const int64_t disk_full = (int64_t)64 << 20;
static const int64_t disk_short = (int64_t)1 << 30;

/* ---- programs and their queues ---- */

bool wf_health_has_reported(const json_t *row)
{
    return strcmp(wf_text_in(row, "state"), "silent") != 0;
}

bool wf_health_is_live(const struct wf_health *health, const json_t *row)
{
    return wf_health_has_reported(row) &&
           health->now - wf_number_in(row, "at") <= WF_HEALTH_STALE_MS;
}

const json_t *wf_health_live_row(const struct wf_health *health, enum wf_service service,
                                 unsigned instance)
{
    g_autofree char *name = g_strdup_printf("%s.%u", wf_service_name(service), instance);
    return FIRST_IN(row, health->rows,
                    strcmp(wf_text_in(row, "name"), name) == 0 && wf_health_is_live(health, row));
}

bool wf_health_is_running(const struct wf_health *health, enum wf_service service)
{
    const struct wf_sums *own = &health->programs[service].own;
    return own->live && own->live == own->instances;
}

static void add_up(const struct wf_health *health, const json_t *row, struct wf_sums *sums)
{
    wf_time due = wf_number_in(row, "next_due_ms"), business = wf_number_in(row, "business_ms");
    bool has_timers = sums->timers >= 0 && json_object_get(row, "timers");
    sums->instances++;
    if (!wf_health_has_reported(row))
        return;
    sums->reported++;
    sums->live += wf_health_is_live(health, row);
    sums->ready += wf_number_in(row, "ready");
    sums->in_flight += wf_number_in(row, "in_flight");
    sums->parked += wf_number_in(row, "parked");
    sums->dead += wf_number_in(row, "dead");
    sums->timers = has_timers ? sums->timers + wf_number_in(row, "timers") : -1;
    sums->oldest = MAX(sums->oldest, wf_number_in(row, "oldest_ms"));
    /* Converts the deadline to wall time. It is on the business clock, which may be advanced, so the row includes that
     * clock's time. */
    if (due > 0)
        sums->next_due =
            MIN(sums->next_due, business > 0 ? wf_number_in(row, "at") + (due - business) : due);
}

static bool is_of(const char *name, enum wf_service service)
{
    return g_str_has_prefix(name, wf_service_name(service));
}

static void sum_program(struct wf_health *health, enum wf_service service)
{
    struct wf_program_health *program = &health->programs[service];
    program->own.next_due = WF_NEVER;
    FOR_EACH_IN (row, health->rows) {
        const char *name = wf_text_in(row, "name");
        if (is_of(name, service)) {
            add_up(health, row, &program->own);
            add_up(health, row, &health->all);
        }
    }
    /* A pause is read from the instance that owns queue/all, because the others learn of it
     * later. */
    unsigned keeper = wf_partition("all") % MAX(program->own.instances, 1);
    program->halt = json_object_get(wf_health_live_row(health, service, keeper), "halt");
}

/* ---- collecting ---- */

/* Whether the list "a, b" contains the item. */
static bool list_contains(const char *list, const char *item)
{
    size_t length = strlen(item);
    for (const char *at = strstr(list, item); at && length; at = strstr(at + 1, item)) {
        bool begins = at == list || at[-1] == ' ';
        if (begins && (at[length] == '\0' || at[length] == ',' || at[length] == ';'))
            return true;
    }
    return false;
}

static void append(char *list, const char *between, const char *item)
{
    size_t length = strlen(list);
    if (*item && !list_contains(list, item))
        (void)snprintf(list + length, WF_HEALTH_DETAIL - length, "%s%s", length ? between : "",
                       item);
    wf_condition_trim(list);
}

/* Raises a condition. `since` is 0 if the time is unknown. */
static struct wf_finding *raise_condition(struct wf_health *health, enum wf_condition condition,
                                          wf_time since, const char *detail)
{
    struct wf_finding *finding = &health->findings[condition];
    finding->applies = true;
    if (since > 0 && (!finding->since || since < finding->since))
        finding->since = since;
    append(finding->detail, wf_condition_row(condition)->is_trouble ? "; " : ", ", detail);
    return finding;
}

static void raise_with_count(struct wf_health *health, enum wf_condition condition, wf_time since,
                             int64_t count, const char *noun)
{
    if (count > 0)
        raise_condition(health, condition, since, noun)->count += count;
}

/* ---- conditions that the programs and their supervisor report ---- */

static void take_reported(struct wf_health *health, const json_t *row)
{
    FOR_EACH_IN (reported, json_object_get(row, "conditions")) {
        enum wf_condition condition;
        if (!wf_condition_find(wf_text_in(reported, "id"), &condition))
            continue; /* from a newer release, during an upgrade */
        raise_condition(health, condition, wf_number_in(reported, "since"),
                        wf_text_in(reported, "detail"))
            ->count += wf_number_in(reported, "count");
    }
}

/* ---- conditions that follow from the heartbeat rows ---- */

/* Whether the program is already known to be starting, hung, or misconfigured. */
static bool is_silence_explained(const struct wf_health *health, const char *name)
{
    return list_contains(health->starting, name) ||
           list_contains(health->findings[WF_CONDITION_PROGRAM_HUNG].detail, name) ||
           list_contains(health->findings[WF_CONDITION_PROGRAM_MISCONFIGURED].detail, name);
}

static void judge_rules(struct wf_health *health, const json_t *row)
{
    const json_t *rules = json_object_get(row, "rules");
    const char *own = wf_text_in(rules, "digest");
    if (*wf_text_in(rules, "error"))
        (void)raise_condition(health, WF_CONDITION_RULES_REFUSED, wf_number_in(rules, "refused"),
                              wf_text_in(rules, "error"));
    if (*own && *health->digest && strcmp(own, health->digest) != 0)
        (void)raise_condition(health, WF_CONDITION_RULES_DIFFER, 0, "");
    health->digest = *own ? own : health->digest;
}

static void judge_audit(struct wf_health *health, const json_t *row)
{
    char first[120];
    const json_t *audit = json_object_get(row, "audit");
    int64_t alarms = wf_number_in(audit, "alarms");
    if (*wf_text_in(audit, "error"))
        (void)raise_condition(health, WF_CONDITION_AUDIT_STOPPED, 0, wf_text_in(audit, "error"));
    if (alarms <= 0)
        return;
    bool has_stream = strchr(wf_text_in(audit, "stream"), ':');
    (void)snprintf(first, sizeof first, "%lld %s: %.30s%s%.30s", (long long)alarms,
                   alarms == 1 ? "alarm" : "alarms; the first", wf_text_in(audit, "first"),
                   has_stream ? " of " : "", has_stream ? wf_text_in(audit, "stream") : "");
    (void)raise_condition(health, WF_CONDITION_AUDIT_ALARM, wf_number_in(audit, "since"), first);
}

static void judge_webhooks(struct wf_health *health, const json_t *row)
{
    const char *id = NULL;
    const json_t *webhook = NULL;
    FOR_EACH_IN (portal, json_object_get(row, "failing"))
        (void)raise_condition(health, WF_CONDITION_WEBHOOK_FAILING, 0,
                              json_is_string(portal) ? json_string_value(portal) : "");
    json_object_foreach(json_object_get(row, "webhooks"), id, webhook)
    {
        long long owed = wf_number_in(webhook, "given_up");
        if (!owed)
            continue;
        g_autofree char *detail =
            g_strdup_printf("%s lacks %lld outcome%s", id, owed, owed == 1 ? "" : "s");
        (void)raise_condition(health, WF_CONDITION_WEBHOOK_GIVEN_UP,
                              wf_number_in(row, "at") - wf_number_in(webhook, "oldest_ms"), detail);
    }
}

/* Intake's webhook-dead, with a detail such as "shop from outcome 7 on, mall from outcome 2 on", does not tell failing
 * from given up.  It is a repeat if the courier tells that of each portal, unless it has advice in parentheses. */
static void judge_dead_webhooks(struct wf_health *health)
{
    struct wf_finding *dead = &health->findings[WF_CONDITION_WEBHOOK_DEAD];
    g_auto(GStrv) portals = g_strsplit(dead->detail, ", ", -1);
    dead->is_repeat = portals[0] && !strchr(dead->detail, '(');
    for (char **portal = portals; *portal; portal++) {
        (*portal)[strcspn(*portal, " ")] = '\0';
        dead->is_repeat &= ANY_IN(row, health->rows,
                                  wf_health_is_live(health, row) &&
                                      json_object_get(json_object_get(row, "webhooks"), *portal));
    }
}

static void judge_row(struct wf_health *health, const json_t *row)
{
    const json_t *healthy = json_object_get(row, "healthy");
    wf_time stuck = wf_number_in(row, "stuck_ms");
    if (json_is_false(healthy))
        (void)raise_condition(health, WF_CONDITION_STORE_AWAY, wf_number_in(row, "progress_ms"),
                              "");
    /* Takes the larger count, not the sum, because most dead letters are also parked messages. */
    raise_with_count(health, WF_CONDITION_PARKED, stuck,
                     MAX(wf_number_in(row, "parked"), wf_number_in(row, "dead")), "message");
    health->is_sandbox |= wf_flag_in(row, "sandbox");
    judge_webhooks(health, row);
    judge_rules(health, row);
    judge_audit(health, row);
    take_reported(health, row);
}

static void judge_rows(const struct wf_snapshot *snapshot, struct wf_health *health)
{
    size_t silent = 0;
    FOR_EACH_IN (row, snapshot->rows) {
        /* While the store is silent, no row can be fresh, so every program that has reported is judged by its last
         * row. */
        if (snapshot->is_store_silent ? wf_health_has_reported(row)
                                      : wf_health_is_live(health, row)) {
            judge_row(health, row);
            continue;
        }
        silent++;
        if (!is_silence_explained(health, wf_text_in(row, "name")))
            (void)raise_condition(health, WF_CONDITION_PROGRAM_SILENT, wf_number_in(row, "at"),
                                  wf_text_in(row, "name"));
    }
    /* With no program and no supervisor, report one stopped installation, not eight silent programs. */
    if (silent && silent == json_array_size(snapshot->rows) && !snapshot->supervisor) {
        health->findings[WF_CONDITION_PROGRAM_SILENT] = (struct wf_finding){0};
        (void)raise_condition(health, WF_CONDITION_STOPPED, 0, "");
    }
}

/* ---- conditions that the caller observed ---- */

/* Raises conditions for damaged files that the checks found. Damage that audit already reports is
 * not reported twice. */
static void judge_damage(const struct wf_snapshot *snapshot, struct wf_health *health)
{
    struct wf_finding own = health->findings[WF_CONDITION_AUDIT_DAMAGED];
    take_reported(health, snapshot->damage);
    if (own.applies)
        health->findings[WF_CONDITION_AUDIT_DAMAGED] = own;
}

static void judge_disk(const struct wf_snapshot *snapshot, struct wf_health *health)
{
    char left[40];
    health->disk_used_percent = snapshot->disk_used_percent;
    (void)snprintf(left, sizeof left, "%lld MB left", (long long)(snapshot->disk_free / 1000000));
    if (snapshot->disk_free >= 0 && snapshot->disk_free < disk_full)
        (void)raise_condition(health, WF_CONDITION_DISK_FULL, 0, left);
    else if (snapshot->disk_free >= 0 && snapshot->disk_free < disk_short)
        (void)raise_condition(health, WF_CONDITION_DISK_SHORT, 0, left);
}

static void judge_hangs(const struct wf_snapshot *snapshot, struct wf_health *health)
{
    const char *name = NULL;
    const json_t *at = NULL;
    json_object_foreach(snapshot->hangs, name, at)
    {
        for (enum wf_service service = WF_INTAKE; service < WF_ANY; service++) {
            if (is_of(name, service))
                health->programs[service].hung =
                    MAX(health->programs[service].hung, json_integer_value(at));
        }
        if (snapshot->now - json_integer_value(at) < WF_DAY)
            (void)raise_condition(health, WF_CONDITION_PROGRAM_RESTARTED, json_integer_value(at),
                                  name);
    }
}

/* `crashes` came in a row, and `name` was back from the last of them at `back`. */
static void raise_crashed(struct wf_health *health, const char *name, int64_t crashes, wf_time back)
{
    if (crashes <= 0 || health->now - back >= WF_DAY)
        return;
    g_autofree char *repeated_detail = g_strdup_printf("%s %lld times", name, (long long)crashes);
    (void)raise_condition(health, WF_CONDITION_PROGRAM_CRASHED, crashes > 1 ? 0 : back,
                          crashes > 1 ? repeated_detail : name);
}

/* As for a program, crashes that are less than a day apart add up. */
static void judge_store_crashes(const struct wf_snapshot *snapshot, struct wf_health *health)
{
    int64_t crashes = 0;
    wf_time back = 0;
    for (size_t i = 0; i < MIN(json_array_size(snapshot->store_crashes), WF_STORE_CRASHES_MAX);
         i++) {
        health->store_crashes[i] = json_integer_value(json_array_get(snapshot->store_crashes, i));
        crashes = 1 + (health->store_crashes[i] - back < WF_DAY ? crashes : 0);
        back = health->store_crashes[i];
    }
    raise_crashed(health, WF_STORE_NAME, crashes, back);
}

/* Judges each program by its newest stop. A hang since that stop began takes one off the count, because the kill that
 * ends a hang has a condition of its own. */
static void judge_crashes(const struct wf_snapshot *snapshot, struct wf_health *health)
{
    judge_store_crashes(snapshot, health);
    FOR_EACH_IN (row, snapshot->rows) {
        const char *name = wf_text_in(row, "name");
        const json_t *stop = json_array_get(json_object_get(row, "stops"), 0);
        bool has_hung = wf_number_in(snapshot->hangs, name) > wf_number_in(stop, "from");
        raise_crashed(health, name, wf_number_in(stop, "crashes") - has_hung,
                      wf_number_in(stop, "until"));
    }
}

/* A rehearsal is meant to reach no one, so its condition takes the place of those that say so. */
static void judge_rehearsal(struct wf_health *health)
{
    (void)raise_condition(health, WF_CONDITION_REHEARSAL, 0, "");
    health->findings[WF_CONDITION_MAIL_SETTING_MISSING] = (struct wf_finding){0};
    health->findings[WF_CONDITION_WEBHOOK_STALLED] = (struct wf_finding){0};
    health->findings[WF_CONDITION_STRIPE_REFUSES] = (struct wf_finding){0};
}

/* Counts the findings by kind. Where programs reported counts, the detail is a noun, and this puts the number before
 * it: "7 applications". */
static void count_up(struct wf_health *health)
{
    for (unsigned i = 0; i < WF_CONDITION_COUNT; i++) {
        struct wf_finding *finding = &health->findings[i];
        char number_and_rest[WF_HEALTH_DETAIL];
        const struct wf_condition_row *row = wf_condition_row((enum wf_condition)i);
        health->troubles += finding->applies && row->is_trouble;
        health->watches +=
            finding->applies && !row->is_trouble && !row->is_note && !finding->is_repeat;
        if (finding->count <= 0)
            continue;
        (void)snprintf(number_and_rest, sizeof number_and_rest, "%lld %.*s%s",
                       (long long)finding->count, WF_HEALTH_DETAIL - 24, finding->detail,
                       finding->count == 1 ? "" : "s");
        wf_condition_trim(number_and_rest);
        memcpy(finding->detail, number_and_rest, sizeof finding->detail);
    }
}

void wf_health_judge(const struct wf_snapshot *snapshot, struct wf_health *health)
{
    size_t i = 0;
    const json_t *name = NULL;
    *health = (struct wf_health){
        .now = snapshot->now, .rows = snapshot->rows, .all.next_due = WF_NEVER, .digest = ""};
    for (enum wf_service service = WF_INTAKE; service < WF_ANY; service++)
        sum_program(health, service);
    wf_health_sum_queues(health);
    json_array_foreach(json_object_get(snapshot->supervisor, "starting"), i, name)
        append(health->starting, ", ", json_is_string(name) ? json_string_value(name) : "");
    take_reported(health, snapshot->supervisor);
    if (snapshot->is_store_silent)
        (void)raise_condition(health, WF_CONDITION_STORE_AWAY, snapshot->store_heard, "");
    judge_rows(snapshot, health);
    judge_dead_webhooks(health);
    judge_damage(snapshot, health);
    judge_disk(snapshot, health);
    judge_hangs(snapshot, health);
    judge_crashes(snapshot, health);
    if (snapshot->lost_secret)
        (void)raise_condition(health, WF_CONDITION_SECRETS_LOST, 0, snapshot->lost_secret);
    if (snapshot->is_rehearsal)
        judge_rehearsal(health);
    count_up(health);
}

/* ---- reporting ---- */

const char *wf_health_remedy(enum wf_condition condition, bool is_container)
{
    static const char *const in_container[WF_CONDITION_COUNT] = {
#define CONTAINER_REMEDY(symbol, remedy) [WF_CONDITION_##symbol] = (remedy),
#include "container_remedies.def"
#undef CONTAINER_REMEDY
    };
    return is_container && in_container[condition] ? in_container[condition]
                                                   : wf_condition_row(condition)->remedy;
}

/* The order of the list. */
enum rank { TROUBLE, WATCH, NOTE, RANKS };

static enum rank rank_of(enum wf_condition condition)
{
    if (wf_condition_row(condition)->is_note)
        return NOTE;
    return wf_condition_row(condition)->is_trouble ? TROUBLE : WATCH;
}

/* The detail of a pause names programs, as the manual promises to scripts. People read the names of their queues. */
static json_t *paused_queues(const struct wf_finding *paused)
{
    unsigned programs = 0;
    for (enum wf_service service = WF_INTAKE; service < WF_ANY; service++)
        programs |= list_contains(paused->detail, wf_service_name(service)) ? 1U << service : 0;
    return json_string(wf_queue_names(programs));
}

const char *wf_health_detail(const json_t *finding)
{
    return *wf_text_in(finding, "queues") ? wf_text_in(finding, "queues")
                                          : wf_text_in(finding, "detail");
}

json_t *wf_health_list(const struct wf_health *health)
{
    json_t *list = json_array();
    /* Makes one pass over the conditions for each rank. */
    for (unsigned i = 0; i < RANKS * WF_CONDITION_COUNT; i++) {
        enum wf_condition condition = (enum wf_condition)(i % WF_CONDITION_COUNT);
        const struct wf_finding *finding = &health->findings[condition];
        const struct wf_condition_row *row = wf_condition_row(condition);
        if (finding->applies && rank_of(condition) == i / WF_CONDITION_COUNT)
            wf_append(list,
                      json_pack("{s:s,s:s,s:s,s:s,s:I,s:s,s:o*,s:o*,s:o*}", "id", row->id, "kind",
                                row->is_trouble ? "trouble" : "watch", "sentence", row->sentence,
                                "detail", finding->detail, "since", (json_int_t)finding->since,
                                "remedy", wf_health_remedy(condition, health->is_container),
                                "is_note", row->is_note ? json_true() : NULL, "is_repeat",
                                finding->is_repeat ? json_true() : NULL, "queues",
                                condition == WF_CONDITION_PAUSED ? paused_queues(finding) : NULL));
    }
    return list;
}
