/* Keeps the list of incidents that operators see, such as an outage or a crash, from periodic samples of the
 * installation's health.  An incident is a JSON object with "kind", "from", "until" (0 while it lasts), and "who",
 * which counts the times for each name.
 *
 * In each sample, confirm() opens or continues an incident for everything that is wrong, and end_the_rest() closes the
 * others.  Restarts and crashes are entered afterward, from what a program reports once it is back, and take the
 * place of the silence that they explain.  Losses, such as a restore, are entered as their makers report them.  Nothing is
 * recorded that could reveal activity in the blind exam. */
#include "wf_history.h"

#include "wf_json_array.h"
#include "wf_member.h"

#include <glib.h>
#include <string.h>

static const wf_time retention = 30 * WF_DAY;
/* What happens again within this time continues its incident. */
static const wf_time soon = WF_MINUTE;
/* After a power cut, the last row of an idle program is up to five minutes old. */
static const wf_time same_stop = 6 * WF_MINUTE;
/* By then a relay that refuses us has raised its own condition. */
static const wf_time email_timeout = 30 * WF_SECOND;

/* Programs hear of one pause, or of its end, within this time: a heartbeat and a sample. */
static const wf_time same_pause = 2 * (wf_time)WF_HEALTH_STALE_MS;

struct sample {
    const struct wf_health *health;
    json_t *incidents;
    GPtrArray *confirmed; /* the incidents that this sample confirms */
    wf_time previous;     /* the time of the sample before */
    bool has_news;
};

static bool is_kind(const json_t *incident, const char *kind)
{
    return strcmp(wf_text_in(incident, "kind"), kind) == 0;
}

static bool involves(const json_t *incident, const char *name)
{
    return wf_number_in(json_object_get(incident, "who"), name) > 0;
}

static json_t *incidents_of(json_t *history)
{
    if (!json_is_array(json_object_get(history, "incidents")))
        (void)json_object_update_new(history, json_pack("{s:[],s:{}}", "incidents", "taken"));
    return json_object_get(history, "incidents");
}

/* Counts one more time in the incident, or in a new one if it is NULL. */
static json_t *enter(struct sample *sample, json_t *incident, const char *kind, const char *name,
                     wf_time from, wf_time until)
{
    if (!incident) {
        incident = json_pack("{s:s,s:I,s:{}}", "kind", kind, "from", (json_int_t)from, "who");
        wf_append(sample->incidents, incident);
    }
    wf_put_more(json_object_get(incident, "who"), name, 1);
    wf_put_number(incident, "until", until);
    sample->has_news = true;
    return incident;
}

/* ---- what lasts ---- */

static bool is_recent(const json_t *incident, wf_time now)
{
    return !wf_number_in(incident, "until") || ABS(now - wf_number_in(incident, "until")) < soon;
}

/* Notes that something is wrong in this sample: continues its open incident, reopens a recent one, or opens a new
 * one. A new one begins at `since` (0: now), but no earlier than WF_HEALTH_STALE_MS before the previous sample. */
static void confirm(struct sample *sample, const char *kind, const char *name, wf_time since)
{
    wf_time now = sample->health->now;
    json_t *incident =
        FIRST_IN(each, sample->incidents,
                 is_kind(each, kind) && involves(each, name) && is_recent(each, now));
    if (!incident || wf_number_in(incident, "until"))
        incident =
            enter(sample, incident, kind, name,
                  since ? MIN(MAX(since, sample->previous - WF_HEALTH_STALE_MS), now) : now, 0);
    g_ptr_array_add(sample->confirmed, incident);
}

static bool is_of_relay(const char *id)
{
    return g_str_has_prefix(id, "mail-");
}

/* Whether a condition may become an incident. With the exceptions below, trouble always may. A condition to watch
 * must have its prefix in `watched`, so that a new one about the exam stays out. */
static bool is_recorded(const struct wf_health *health, enum wf_condition condition)
{
    static const char *const watched[] = {
        "backup",         "disk-",    "store-",  "files-",       "two-machines",
        "chain-",         "copy-",    "portal-", "mails-failed", "mails-paced",
        "mails-returned", "mailbox-", "stripe-"};
    const struct wf_condition_row *row = wf_condition_row(condition);
    const struct wf_queue_health *email = &health->queues[WF_QUEUE_EMAIL];
    /* A relay's condition, a parked message, or a lost record could begin with a reader's email or a paper's move. So
     * the first two count only if other email waits or a dead letter is not confidential, and the third never. */
    if (is_of_relay(row->id))
        return email->ready || email->retry;
    if (condition == WF_CONDITION_PARKED)
        return ANY_IN(each, health->rows, wf_flag_in(each, "open_dead"));
    if (condition == WF_CONDITION_RECORD_LOST)
        return false;
    /* confirm_programs() has a line for each program or portal instead. */
    if (condition == WF_CONDITION_PROGRAM_SILENT || condition == WF_CONDITION_PROGRAM_HUNG ||
        condition == WF_CONDITION_STOPPED || condition == WF_CONDITION_WEBHOOK_GIVEN_UP)
        return false;
    for (size_t i = 0; i < G_N_ELEMENTS(watched); i++) {
        if (g_str_has_prefix(row->id, watched[i]))
            return true;
    }
    return row->is_trouble;
}

/* Whether some program's row lists the condition, as current or as "earlier". A condition has not ended just because
 * its program is down, or has yet to judge it again. */
static bool is_in_a_heartbeat(const struct wf_health *health, const char *id)
{
    return ANY_IN(row, health->rows,
                  wf_array_find(json_object_get(row, "conditions"), "id", id) ||
                      wf_array_find(json_object_get(row, "earlier"), "id", id));
}

/* Confirms an incident for each condition that is recorded. Only details that name programs are kept, since others
 * may name a record. */
static void confirm_conditions(struct sample *sample)
{
    const struct wf_health *health = sample->health;
    for (enum wf_condition condition = 0; condition < WF_CONDITION_COUNT; condition++) {
        const struct wf_finding *finding = &health->findings[condition];
        const char *id = wf_condition_row(condition)->id;
        if (!(finding->applies || is_in_a_heartbeat(health, id)) || !is_recorded(health, condition))
            continue;
        confirm(sample, id, g_str_has_prefix(id, "program-") ? finding->detail : "",
                finding->since);
    }
}

/* Confirms an incident if emails are being retried and the oldest has waited email_timeout. The retries during and
 * right after an outage of the relay need none of their own. */
static void confirm_email(struct sample *sample)
{
    const struct wf_queue_health *email = &sample->health->queues[WF_QUEUE_EMAIL];
    wf_time now = sample->health->now;
    if (email->retry && email->oldest >= email_timeout &&
        !ANY_IN(each, sample->incidents,
                is_of_relay(wf_text_in(each, "kind")) && is_recent(each, now)))
        confirm(sample, WF_INCIDENT_EMAIL, "", now - email_timeout);
}

/* Confirms an incident for each portal whose webhook fails, and another once it is given up. The courier lists those
 * that it retries under "failing". Intake also names the others, in a detail such as "shop from outcome 7 on". */
static void confirm_webhooks(struct sample *sample, const json_t *row)
{
    const json_t *dead = wf_array_find(json_object_get(row, "conditions"), "id",
                                       wf_condition_row(WF_CONDITION_WEBHOOK_DEAD)->id);
    g_auto(GStrv) words = g_strsplit(wf_text_in(dead, "detail"), " ", -1);
    for (size_t i = 0; words[i]; i++) {
        if (g_strcmp0(words[i + 1], "from") == 0)
            confirm(sample, WF_INCIDENT_WEBHOOK, words[i], 0);
    }
    FOR_EACH_IN (portal, json_object_get(row, "failing"))
        confirm(sample, WF_INCIDENT_WEBHOOK,
                json_is_string(portal) ? json_string_value(portal) : "", 0);
    const char *id = NULL;
    const json_t *webhook = NULL;
    json_object_foreach(json_object_get(row, "webhooks"), id, webhook)
    {
        if (wf_number_in(webhook, "given_up"))
            confirm(sample, wf_condition_row(WF_CONDITION_WEBHOOK_GIVEN_UP)->id, id, 0);
    }
}

static void confirm_programs(struct sample *sample, wf_time listening_since)
{
    const struct wf_health *health = sample->health;
    FOR_EACH_IN (row, health->rows) {
        const char *name = wf_text_in(row, "name");
        wf_time heard = MAX(wf_number_in(row, "at"), listening_since);
        const json_t *halt = json_object_get(row, "halt");
        if (health->now - heard > WF_HEALTH_STALE_MS &&
            !strstr(health->findings[WF_CONDITION_PROGRAM_MISCONFIGURED].detail, name))
            confirm(sample, wf_condition_row(WF_CONDITION_PROGRAM_SILENT)->id, name, heard);
        confirm_webhooks(sample, row);
        FOR_EACH_QUEUE (queue) {
            const struct wf_queue_row *queue_row = wf_queue_row(queue);
            if (halt && (g_str_has_prefix(name, wf_service_name(queue_row->first)) ||
                         g_str_has_prefix(name, wf_service_name(queue_row->last))))
                confirm(sample, wf_condition_row(WF_CONDITION_PAUSED)->id, queue_row->name,
                        wf_number_in(halt, "since"));
        }
    }
}

/* Closes the open incidents that this sample did not confirm. After a break in sampling, they end at the previous
 * sample, when they were last seen. */
static void end_the_rest(struct sample *sample)
{
    wf_time now = sample->health->now, end = now - sample->previous > soon ? sample->previous : now;
    FOR_EACH_IN (incident, sample->incidents) {
        if (wf_number_in(incident, "until") || g_ptr_array_find(sample->confirmed, incident, NULL))
            continue;
        wf_put_number(incident, "until", MAX(end, wf_number_in(incident, "from")));
        sample->has_news = true;
    }
}

/* ---- stops, which a program reports when it is back ---- */

/* Whether a program's stop belongs to an incident, which is one of two kinds:
 *   one program, again and again  it names only this program, which stopped soon after the incident ended
 *   several programs together     its first program stopped once, and this one left and returned at about that time */
static bool stop_belongs_to(const json_t *incident, const char *name, wf_time from, wf_time until)
{
    wf_time end = wf_number_in(incident, "until");
    json_t *who = json_object_get(incident, "who");
    if (involves(incident, name))
        return json_object_size(who) == 1 && ABS(from - end) < soon;
    return json_integer_value(json_object_iter_value(json_object_iter(who))) == 1 &&
           ABS(until - end) < soon && ABS(from - wf_number_in(incident, "from")) < same_stop;
}

/* Removes the incidents of that condition and name that lasted beyond `since`, because a stop explains them and
 * takes their place.  Returns the start of the earliest, or WF_NEVER. */
static wf_time remove_explained(struct sample *sample, enum wf_condition condition,
                                const char *name, wf_time since)
{
    wf_time from = WF_NEVER;
    for (size_t i = json_array_size(sample->incidents); i-- > 0;) {
        const json_t *each = json_array_get(sample->incidents, i);
        wf_time end = wf_number_in(each, "until");
        if (is_kind(each, wf_condition_row(condition)->id) && involves(each, name) &&
            (!end || end > since)) {
            from = MIN(from, wf_number_in(each, "from"));
            (void)json_array_remove(sample->incidents, i);
        }
    }
    return from;
}

static void enter_stop(struct sample *sample, const char *kind, const char *name, wf_time from,
                       wf_time until)
{
    json_t *incident = FIRST_IN(each, sample->incidents,
                                is_kind(each, kind) && stop_belongs_to(each, name, from, until));
    (void)enter(sample, incident, kind, name, from, MAX(until, wf_number_in(incident, "until")));
}

/* A restore runs intake for a moment, to tell the portals.  That stop, and any other that spans its end, is a part of it. */
static bool spans_a_restore(const struct sample *sample, wf_time from, wf_time until)
{
    return ANY_IN(each, sample->incidents,
                  (is_kind(each, WF_INCIDENT_RESTORE) || is_kind(each, WF_INCIDENT_WENT_ALONE)) &&
                      from <= wf_number_in(each, "until") && wf_number_in(each, "until") <= until);
}

static const char *kind_of_stop(const struct wf_health *health, const char *name,
                                const json_t *stop)
{
    if (!wf_number_in(stop, "crashes"))
        return WF_INCIDENT_RESTART;
    for (enum wf_service service = WF_INTAKE; service < WF_ANY; service++) {
        wf_time hung = health->programs[service].hung;
        if (g_str_has_prefix(name, wf_service_name(service)) && wf_number_in(stop, "from") < hung &&
            hung <= wf_number_in(stop, "until"))
            return WF_INCIDENT_HANG;
    }
    return WF_INCIDENT_CRASH;
}

static void take_stop(struct sample *sample, const char *name, const json_t *stop)
{
    wf_time from = wf_number_in(stop, "from"), until = wf_number_in(stop, "until");
    /* An earlier silence ends with the first sample after the program's last row. */
    (void)remove_explained(sample, WF_CONDITION_PROGRAM_SILENT, name, from + WF_HEALTH_STALE_MS);
    if (!spans_a_restore(sample, from, until))
        enter_stop(sample, kind_of_stop(sample->health, name, stop), name, from, until);
}

/* Records Redis's new crashes, once it answers again.  Only the start after each is known, so the outage that the
 * workspace saw, if it ran, says when they began and ended. */
static void take_store_crashes(struct sample *sample, json_t *taken)
{
    const struct wf_health *health = sample->health;
    wf_time end = 0; /* of the outage */
    for (size_t i = 0; i < WF_STORE_CRASHES_MAX; i++) {
        wf_time back = health->store_crashes[i];
        if (back <= wf_number_in(taken, WF_STORE_NAME) || back > health->now)
            continue;
        wf_time outage = remove_explained(sample, WF_CONDITION_STORE_AWAY, "", back);
        wf_time from = end ? end : MIN(outage, back);
        if (outage != WF_NEVER)
            end = health->now;
        enter_stop(sample, WF_INCIDENT_CRASH, WF_STORE_NAME, from, MAX(end, back));
        wf_put_number(taken, WF_STORE_NAME, back);
    }
}

/* Records each program's new stops, oldest first; its row lists them newest first. `taken` has, for each program,
 * the end of the newest stop that is already recorded. */
static void take_stops(struct sample *sample, json_t *taken)
{
    FOR_EACH_IN (row, sample->health->rows) {
        const char *name = wf_text_in(row, "name");
        const json_t *stops = json_object_get(row, "stops");
        size_t count = 0;
        while (count < json_array_size(stops) &&
               wf_number_in(json_array_get(stops, count), "until") != wf_number_in(taken, name))
            count++;
        while (count-- > 0) {
            take_stop(sample, name, json_array_get(stops, count));
            wf_put_number(taken, name, wf_number_in(json_array_get(stops, count), "until"));
        }
    }
}

/* ---- losses, which someone chose ---- */

bool wf_history_note_losses(json_t *history, const json_t *losses, wf_time now)
{
    struct sample sample = {.incidents = incidents_of(history)};
    FOR_EACH_IN (loss, losses) {
        const char *kind = wf_text_in(loss, "kind"), *name = wf_text_in(loss, "who");
        wf_time from = wf_number_in(loss, "from"), until = wf_number_in(loss, "until");
        json_t *known = FIRST_IN(each, sample.incidents,
                                 is_kind(each, kind) && involves(each, name) &&
                                     wf_number_in(each, "from") == from);
        int64_t times = MAX(wf_number_in(loss, "times"), 1);
        if (now - until <= retention && (until > wf_number_in(known, "until") ||
                                         times > wf_number_in(json_object_get(known, "who"), name)))
            wf_put_number(json_object_get(enter(&sample, known, kind, name, from, until), "who"),
                          name, times);
    }
    return sample.has_news;
}

/* ---- the list ---- */

/* Each queue has an incident of its own, since it may be resumed alone. */
static bool is_same_pause(const json_t *one, const json_t *other)
{
    const char *paused = wf_condition_row(WF_CONDITION_PAUSED)->id;
    return is_kind(one, paused) && is_kind(other, paused) &&
           ABS(wf_number_in(one, "from") - wf_number_in(other, "from")) < same_pause &&
           ABS(wf_number_in(one, "until") - wf_number_in(other, "until")) < same_pause;
}

json_t *wf_history_events(const json_t *history)
{
    json_t *events = json_array();
    FOR_EACH_IN (incident, json_object_get(history, "incidents")) {
        json_t *same = FIRST_IN(each, events, is_same_pause(each, incident));
        if (same)
            (void)json_object_update(json_object_get(same, "who"),
                                     json_object_get(incident, "who"));
        else
            wf_append(events, json_deep_copy(incident));
    }
    return events;
}

static void forget_old(json_t *incidents, wf_time now)
{
    for (size_t i = 0; i < json_array_size(incidents);) {
        wf_time until = wf_number_in(json_array_get(incidents, i), "until");
        if (until && (now - until > retention || json_array_size(incidents) > WF_INCIDENTS_MAX))
            (void)json_array_remove(incidents, i);
        else
            i++;
    }
}

bool wf_history_note_incidents(json_t *history, const struct wf_health *health)
{
    g_autoptr(GPtrArray) confirmed = g_ptr_array_new();
    struct sample sample = {health, incidents_of(history), confirmed, wf_number_in(history, "at"),
                            false};
    bool is_heard = json_array_size(health->rows) > 0;
    /* After an outage, every row is old until its program has had time to write again. */
    if (!is_heard || ABS(health->now - sample.previous) > WF_HEALTH_STALE_MS)
        wf_put_number(history, "listening", health->now);
    take_stops(&sample, json_object_get(history, "taken"));
    if (is_heard && !health->findings[WF_CONDITION_STORE_AWAY].applies)
        take_store_crashes(&sample, json_object_get(history, "taken"));
    FOR_EACH_IN (row, health->rows)
        sample.has_news |=
            wf_history_note_losses(history, json_object_get(row, "losses"), health->now);
    confirm_conditions(&sample);
    confirm_email(&sample);
    confirm_programs(&sample, wf_number_in(history, "listening"));
    if (is_heard)
        end_the_rest(&sample);
    forget_old(sample.incidents, health->now);
    return sample.has_news;
}
