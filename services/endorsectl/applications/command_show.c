/* endorsectl show: the history of a record, what it is waiting for, and which requirements it meets.  An ID does not
 * say what kind of record it names, so every possible "home" is asked.  Each one that knows the ID returns a
 * "story": its state, and its journal in sentences.  The lines of all stories are merged by time, and unsent emails
 * and work in queues are listed too.  If some program does not answer, the rest is printed with a warning. */
#include "ctl_judged.h"
#include "ctl_locale.h"
#include "ctl_rows.h"
#include "wf_health.h"
#include "wf_sealed_text.h"
#include "wf_timeline.h"

#include "endorse/v1/internal.pb-c.h"
#include "endorse/v1/journal.pb-c.h"
#include "endorse/v1/ops.pb-c.h"
#include "endorse/v1/staff.pb-c.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>

#include "story_texts.def"

/* Where an id can have a story.  The same id may have several: an application has one in intake and one in
 * reference. */
static const struct {
    enum wf_service service;
    const char *kind;
} homes[] = {{WF_INTAKE, "application"}, {WF_REFERENCE, "ratings"}, {WF_INTAKE, "person"},
             {WF_RENEWAL, "standing"},   {WF_COURIER, "effect"},    {WF_INTAKE, "portal"},
             {WF_COURIER, "endpoint"},   {WF_INTAKE, "links"}};

/* A submission is applied even if it falls short, so its line also says how it was judged.  NULL for other lines. */
static const char *submission_result(const Endorse__V1__StoryLine *line)
{
    bool submits =
        strcmp(line->type, wf_message_row(WF_MESSAGE_APPLICATION_SUBMITTED)->type) == 0 ||
        strcmp(line->type, wf_message_row(WF_MESSAGE_APPLICATION_AMENDED)->type) == 0;
    if (!submits || strcmp(line->result, "applied") != 0)
        return NULL;
    Endorse__V1__Judgement *judgement =
        endorse__v1__judgement__unpack(NULL, line->judgement.len, line->judgement.data);
    if (!judgement)
        return NULL;
    const char *result = !judgement->result[0]                       ? "received"
                         : strcmp(judgement->result, "refused") == 0 ? "short"
                                                                     : "accepted";
    endorse__v1__judgement__free_unpacked(judgement, NULL);
    return result;
}

static void add_story(json_t *stories, json_t *lines, const char *address,
                      const Endorse__V1__Story *story)
{
    json_t *state = json_loads(story->state_json, 0, NULL);
    json_auto_t *judged = json_loads(story->judged_json, 0, NULL);
    json_t *whole = json_pack("{s:s,s:s,s:o}", "aggregate", address, "waiting", story->waiting,
                              "state", state ? state : json_object());
    if (judged)
        (void)json_object_update(whole, judged);
    wf_append(stories, whole);
    for (size_t i = 0; i < story->n_lines; i++) {
        const Endorse__V1__StoryLine *line = story->lines[i];
        wf_append(lines, json_pack("{s:I,s:s,s:s,s:I,s:s,s:s,s:s,s:s,s:s*}", "time_ms",
                                   (json_int_t)line->time_ms, "time", ctl_moment(line->time_ms),
                                   "aggregate", address, "version", (json_int_t)line->version,
                                   "type", line->type, "result", line->result, "text", line->text,
                                   "actor", line->actor, "submission", submission_result(line)));
    }
}

/* Asks intake to open the sealed reasons in the JSON, because renewal has no key for them. */
static int open_reasons(struct ctl *ctl, char **json, struct wf_error *error)
{
    Endorse__V1__StaffQuestion question = ENDORSE__V1__STAFF_QUESTION__INIT;
    struct ctl_answer answer;
    if (!strstr(*json, "\"" WF_SEALED_PREFIX))
        return 0;
    question.json = *json;
    if (ctl_ask(ctl, WF_MESSAGE_TEXTS_ASKED, "intake", 0, NULL, &question.base, &answer, error) < 0)
        return -1;
    if (!answer.ok)
        return wf_fail(error, WF_AGAIN, "%s", answer.text[0] ? answer.text : TEXT_NO_ANSWER);
    *json =
        (char *)ctl_format("%.*s", (int)answer.payload.length, (const char *)answer.payload.data);
    return 0;
}

static int ask_home(struct ctl *ctl, size_t home, const char *id, json_t *stories, json_t *lines,
                    struct wf_error *error)
{
    Endorse__V1__Show question = ENDORSE__V1__SHOW__INIT;
    struct ctl_answer answer;
    const char *to = ctl_address(homes[home].service, homes[home].kind, id);
    question.id = strchr(to, '/') + 1;
    question.limit = 400;
    if (ctl_ask(ctl, WF_MESSAGE_SHOW, to, 0, NULL, &question.base, &answer, error) < 0)
        return -1;
    if (answer.is_absent)
        return 0;
    if (!answer.ok)
        return wf_fail(error, WF_AGAIN, "%s", answer.text[0] ? answer.text : TEXT_NO_ANSWER);
    const Endorse__V1__Story *story =
        ctl_unpack(ctl, &answer, &endorse__v1__story__descriptor, error);
    if (!story)
        return -1;
    json_auto_t *own = json_array();
    add_story(own, lines, to, story);
    char *stored = json_dumps(own, JSON_COMPACT | JSON_ENSURE_ASCII), *opened = stored;
    int result = homes[home].service == WF_RENEWAL ? open_reasons(ctl, &opened, error) : 0;
    json_auto_t *shown = json_loads(opened, 0, NULL);
    (void)json_array_extend(stories, shown);
    free(stored);
    return result;
}

/* What has not left or has not been taken, as operations' timeline has it. */
struct pending {
    json_t *rows;
    bool is_silent[WF_SERVICE_COUNT]; /* a program that did not answer is not waited for again */
};

static int add_rows(struct ctl *ctl, enum wf_message message, enum wf_service service,
                    unsigned instance, const char *record, struct pending *pending,
                    struct wf_error *error)
{
    Endorse__V1__TimelineAsked question = ENDORSE__V1__TIMELINE_ASKED__INIT;
    question.record = record;
    question.only_emails = true;
    if (pending->is_silent[service])
        return -1;
    json_auto_t *answer =
        ctl_ask_json(ctl, message, wf_service_name(service), instance, NULL, &question.base, error);
    wf_timeline_merge(pending->rows, answer);
    pending->is_silent[service] = !answer;
    if (wf_flag_in(answer, "isOutboxCut"))
        return wf_fail(error, WF_LIMIT, "%s", TEXT_QUEUES_TOO_LONG);
    return answer ? 0 : -1;
}

static int add_outboxes(struct ctl *ctl, const char *record, struct pending *pending,
                        struct wf_error *error)
{
    static const enum wf_service senders[] = WF_TIMELINE_SENDERS;
    int result = 0;
    for (size_t i = 0; i < G_N_ELEMENTS(senders); i++) {
        for (unsigned n = 0; n < ctl_instances(ctl, senders[i]); n++)
            result |=
                add_rows(ctl, WF_MESSAGE_TIMELINE_EVENTS, senders[i], n, record, pending, error);
    }
    return result;
}

/* Every program is asked for its health, so this is done only if something waits in an outbox. */
static int explain_waiting(struct ctl *ctl, json_t *timeline, struct wf_error *error)
{
    struct wf_health health;
    json_auto_t *rows = json_array();
    if (!ANY_IN(row, timeline, *wf_text_in(row, "queue") || wf_flag_in(row, "isInOutbox")))
        return 0;
    if (ctl_rows_collect(ctl, rows, error) < 0)
        return -1;
    ctl_rows_judge(rows, &health);
    wf_health_explain_waiting(&health, timeline);
    return 0;
}

static int ask_pending(struct ctl *ctl, const json_t *stories, struct pending *pending,
                       struct wf_error *error)
{
    json_auto_t *asked = json_object();
    int result = 0;
    FOR_EACH_IN (story, stories) {
        const char *to = wf_text_in(story, "aggregate");
        struct wf_address address;
        WF_ASSERT(wf_address_parse(to, &address));
        g_autofree char *whole = wf_timeline_record(&address);
        const char *record = whole ? whole : strchr(to, '/') + 1;
        if ((!whole && address.service != WF_COURIER) || wf_flag_in(asked, record))
            continue;
        wf_put_flag(asked, record, true);
        if (whole)
            result |= add_outboxes(ctl, whole, pending, error);
        result |=
            add_rows(ctl, WF_MESSAGE_TIMELINE_DELIVERIES, WF_COURIER, 0, record, pending, error);
    }
    return result | explain_waiting(ctl, pending->rows, error);
}

static json_t *queued_of(const json_t *timeline)
{
    json_t *queued = json_array();
    FOR_EACH_IN (row, timeline) {
        if (*wf_text_in(row, "queue"))
            wf_append(queued,
                      json_pack("{s:s,s:I,s:s,s:s}", "queue", wf_text_in(row, "queue"), "time_ms",
                                (json_int_t)wf_number_in(row, "at"), "what",
                                wf_text_in(row, "what"), "cause", wf_text_in(row, "cause")));
    }
    ctl_sort(queued, "time_ms");
    return queued;
}

static json_t *unsent_of(const json_t *timeline)
{
    json_t *unsent = json_array();
    FOR_EACH_IN (email, timeline) {
        if (*wf_text_in(email, "email") && strcmp(wf_text_in(email, "tone"), "ok") != 0)
            wf_append(unsent,
                      json_pack("{s:s,s:I,s:s,s:s,s:s,s:O*}", "id", wf_text_in(email, "email"),
                                "time_ms", (json_int_t)wf_number_in(email, "at"), "what",
                                wf_text_in(email, "what"), "state", wf_text_in(email, "state"),
                                "cause", wf_text_in(email, "cause"), "next_ms",
                                json_object_get(email, "nextTry")));
    }
    ctl_sort(unsent, "what");
    ctl_sort(unsent, "time_ms");
    return unsent;
}

static void print_queued(struct ctl *ctl, json_t *queued)
{
    static const char *const columns[] = {"what",  "waiting", "since", "since",
                                          "cause", "cause",   NULL};
    if (!json_array_size(queued))
        return;
    FOR_EACH_IN (row, queued)
        wf_put_text(row, "since", ctl_locale_moment(ctl, wf_number_in(row, "time_ms")));
    (void)puts("");
    ctl_table(ctl, queued, "", columns);
}

static void print_unsent(struct ctl *ctl, json_t *unsent)
{
    static const char *const columns[] = {"id",   "email",    "what",  "kind",  "state", "state",
                                          "next", "next try", "cause", "cause", NULL};
    if (!json_array_size(unsent))
        return;
    FOR_EACH_IN (email, unsent) {
        wf_time next = wf_number_in(email, "next_ms");
        wf_put_text(email, "next", next ? ctl_locale_moment(ctl, next) : "");
    }
    (void)puts("");
    ctl_table(ctl, unsent, "", columns);
}

/* Replaces the codes of each row by names. */
static void name_rows(json_t *rows)
{
    FOR_EACH_IN (row, rows) {
        struct wf_address address;
        WF_ASSERT(wf_address_parse(wf_text_in(row, "aggregate"), &address));
        wf_put_text(row, "record", ctl_name("record", address.kind));
        const char *result =
            wf_text_in(row, json_object_get(row, "submission") ? "submission" : "result");
        wf_put_text(row, "result", ctl_name("result", result));
    }
}

/* A person can belong to several associations; the first membership counts. */
static const char *association_of(const json_t *stories)
{
    const char *id = "";
    for (size_t i = 0; !*id && i < json_array_size(stories); i++) {
        const json_t *state = json_object_get(json_array_get(stories, i), "state");
        const json_t *membership = json_array_get(json_object_get(state, "memberships"), 0);
        id = wf_text_in(membership ? membership : state, "association");
    }
    return id;
}

static void print_story(struct ctl *ctl, const char *id, json_t *stories, json_t *lines,
                        const json_t *timeline)
{
    static const char *const columns[] = {"time",   "time", "record",        "record", "result",
                                          "result", "text", "what happened", NULL};
    /* A row begins with its address: `audit show` takes it, and scripts look for it. */
    static const char *const waits[] = {"aggregate", "address",         "record", "record",
                                        "waiting",   "what comes next", NULL};
    json_auto_t *unsent = unsent_of(timeline), *queued = queued_of(timeline);
    if (ctl->json) {
        ctl_json_new(json_pack("{s:s,s:O,s:O,s:O*,s:O*}", "id", id, "stories", stories, "lines",
                               lines, "unsent", json_array_size(unsent) ? unsent : NULL, "queued",
                               json_array_size(queued) ? queued : NULL));
        return;
    }
    ctl_locale_use(ctl, association_of(stories));
    FOR_EACH_IN (line, lines) {
        wf_put_text(line, "time",
                    !*wf_text_in(line, "type")
                        ? ""
                        : ctl_locale_moment(ctl, wf_number_in(line, "time_ms")));
        if (strncmp(wf_text_in(line, "result"), "refused", strlen("refused")) == 0)
            wf_put_text(line, "text", ctl_fill(TEXT_REFUSED, {"event", wf_text_in(line, "text")}));
    }
    name_rows(lines);
    name_rows(stories);
    ctl_table(ctl, lines, TEXT_NO_HISTORY, columns);
    (void)puts("");
    ctl_table(ctl, stories, "", waits);
    print_queued(ctl, queued);
    print_unsent(ctl, unsent);
    FOR_EACH_IN (story, stories) {
        ctl_print_requirements(ctl, json_object_get(story, "requirements"), false);
        ctl_print_doubts(ctl, json_object_get(story, "notCounted"),
                         strstr(wf_text_in(story, "aggregate"), "/standing/"), false);
    }
}

int ctl_show(struct ctl *ctl, struct wf_error *error)
{
    /* Other commands print a record's whole address, and people paste that. */
    struct wf_address address;
    const char *id = wf_address_parse(ctl->words[0], &address) ? address.id : ctl->words[0];
    if (!wf_id_is_valid(id))
        return ctl_usage(ctl);
    json_auto_t *stories = json_array(), *lines = json_array();
    json_auto_t *timeline = json_array();
    struct pending pending = {.rows = timeline};
    int unanswered = 0;
    for (size_t home = 0; home < sizeof homes / sizeof *homes; home++)
        unanswered += ask_home(ctl, home, id, stories, lines, error) < 0;
    ctl_sort(lines, "version");
    ctl_sort(lines, "time_ms");
    if (json_array_size(stories) == 0)
        return unanswered ? -1 : ctl_refuse(CTL_NO, ctl_fill(TEXT_NO_RECORD, {"id", id}));
    unanswered += ask_pending(ctl, stories, &pending, error) < 0;
    print_story(ctl, id, stories, lines, timeline);
    if (unanswered)
        (void)fprintf(stderr, "%s\n", ctl_fill(TEXT_PARTIAL, {"reason", error->text}));
    return CTL_OK;
}
