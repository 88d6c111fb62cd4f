/* links: wf_health */
/* What a person must know, judged once: rows, time and the reader's own snapshot -> conditions.  SPEC 8. */
#include "check_main.h"
#include "wf_health.h"

#include <stdio.h>
#include <string.h>

#define NOW 1795000000000
#define FRESH "\"state\":\"running\",\"healthy\":true,\"at\":1795000000000"
#define GOOD "{\"name\":\"intake.0\"," FRESH "}"

/* given: rows, what the supervisor says, what the reader sees | then: "id(detail)@since ..." trouble first, starting */
struct row {
    const char *name, *rows, *supervisor, *found, *starting;
    bool is_store_silent;
    int64_t disk_free;
    const char *lost_secret;
};

static const struct row table[] = {
    {.name = "all is well", .rows = GOOD},
    {.name = "who does not answer is named",
     .rows = GOOD ",{\"name\":\"courier.0\",\"state\":\"silent\"}",
     .found = "program-silent(courier.0)"},
    {.name = "an old row is silence, since it was written",
     .rows = GOOD ",{\"name\":\"exam.0\",\"state\":\"running\",\"at\":1794999984000}",
     .found = "program-silent(exam.0)@1794999984000"},
    {.name = "15 seconds are no silence yet",
     .rows = "{\"name\":\"exam.0\",\"state\":\"running\",\"at\":1794999985000}"},
    {.name = "nobody answers: Endorse does not run",
     .rows = "{\"name\":\"a.0\",\"state\":\"silent\"},{\"name\":\"b.0\",\"state\":\"silent\"}",
     .found = "stopped()"},
    {.name = "... but with a supervisor it does",
     .rows = "{\"name\":\"a.0\",\"state\":\"silent\"}",
     .supervisor = "{}",
     .found = "program-silent(a.0)"},
    {.name = "starting is neither trouble nor watch",
     .rows = GOOD ",{\"name\":\"exam.0\",\"state\":\"silent\"}",
     .supervisor = "{\"starting\":[\"exam.0\"]}",
     .starting = "exam.0"},
    {.name = "exam.1 is not exam.10",
     .rows = "{\"name\":\"exam.1\",\"state\":\"silent\"}",
     .supervisor = "{\"starting\":[\"exam.10\"]}",
     .found = "program-silent(exam.1)",
     .starting = "exam.10"},
    {.name = "a hung program is told once, by the supervisor's word",
     .rows = GOOD ",{\"name\":\"exam.0\",\"state\":\"silent\"}",
     .supervisor = "{\"conditions\":[{\"id\":\"program-hung\",\"since\":7,\"detail\":\"exam.0\"}]}",
     .found = "program-hung(exam.0)@7"},
    {.name = "so is one with wrong settings",
     .rows = GOOD ",{\"name\":\"exam.0\",\"state\":\"silent\"}",
     .supervisor =
         "{\"conditions\":[{\"id\":\"program-misconfigured\",\"since\":7,\"detail\":\"exam.0\"}]}",
     .found = "program-misconfigured(exam.0)@7"},
    {.name = "Redis away, as a program sees it",
     .rows = "{\"name\":\"a.0\",\"state\":\"running\",\"at\":1795000000000,\"healthy\":false,"
             "\"progress_"
             "ms\":9}",
     .found = "store-away()@9"},
    {.name = "Redis away, as the reader sees it: old rows are then no silence",
     .rows = "{\"name\":\"a.0\",\"state\":\"running\",\"at\":5}",
     .found = "store-away()@3",
     .is_store_silent = true},
    {.name = "a dead letter that is parked counts once, since the first",
     .rows = "{\"name\":\"a.0\"," FRESH
             ",\"parked\":2,\"dead\":1,\"stuck_ms\":8},{\"name\":\"b.0\"," FRESH
             ",\"dead\":1,\"stuck_ms\":6}",
     .found = "parked(3 messages)@6"},
    {.name = "rules that were refused",
     .rows = "{\"name\":\"a.0\"," FRESH
             ",\"rules\":{\"digest\":\"x\",\"error\":\"A.conf:6: no\",\"refused\":4}}",
     .found = "rules-refused(A.conf:6: no)@4"},
    {.name = "rules that differ",
     .rows = "{\"name\":\"a.0\"," FRESH ",\"rules\":{\"digest\":\"x\"}},{\"name\":\"b.0\"," FRESH
             ",\"rules\":{\"digest\":\"y\"}}",
     .found = "rules-differ()"},
    {.name = "alarms of the audit copy",
     .rows = "{\"name\":\"audit.0\"," FRESH ",\"audit\":{\"alarms\":2,\"first\":\"stream-shorter\","
             "\"stream\":\"exam:12\",\"since\":5}}",
     .found = "audit-alarm(2 alarms; the first: stream-shorter of exam:12)@5"},
    {.name = "a copy that cannot go on",
     .rows = "{\"name\":\"audit.0\"," FRESH ",\"audit\":{\"error\":\"no space\"}}",
     .found = "audit-stopped(no space)"},
    {.name = "what programs tell themselves; the same detail once, trouble first",
     .rows =
         "{\"name\":\"a.0\"," FRESH
         ",\"conditions\":[{\"id\":\"webhook-dead\",\"since\":3,\"detail\":\"P\"},"
         "{\"id\":\"mail-refused\",\"since\":2,\"detail\":\"550 5.7.1\"}]},{\"name\":\"a.1\"," FRESH
         ",\"conditions\":[{\"id\":\"mail-refused\",\"since\":1,\"detail\":\"550 5.7.1\"}]}",
     .found = "mail-refused(550 5.7.1)@1 webhook-dead(P)@3"},
    {.name = "a webhook that was given up is trouble, and says who lacks what since when",
     .rows = "{\"name\":\"a.0\",\"state\":\"running\",\"at\":1795000000000,"
             "\"webhooks\":{\"shop\":{\"given_up\":16,\"oldest_ms\":1000}}}",
     .found = "webhook-given-up(shop lacks 16 outcomes)@1794999999000"},
    {.name = "counts of instances add up",
     .rows = "{\"name\":\"a.0\"," FRESH
             ",\"conditions\":[{\"id\":\"raters-silent\",\"since\":3,\"detail\":"
             "\"\",\"count\":2}]},{\"name\":\"a.1\"," FRESH
             ",\"conditions\":[{\"id\":\"raters-silent\",\"since\":9,\"detail\":\"application\","
             "\"count\":5}]}",
     .found = "raters-silent(7 applications)@3"},
    {.name = "a condition of a newer release is left out",
     .rows = "{\"name\":\"a.0\"," FRESH
             ",\"conditions\":[{\"id\":\"not-yet-invented\",\"since\":3,\"detail\":\"\"},7]}"},
    {.name = "a full disk", .rows = GOOD, .found = "disk-full(12 MB left)", .disk_free = 12000000},
    {.name = "a disk that fills",
     .rows = GOOD,
     .found = "disk-short(900 MB left)",
     .disk_free = 900000000},
    {.name = "a lost file of secrets",
     .rows = GOOD,
     .found = "secrets-lost(exam.secrets)",
     .lost_secret = "exam.secrets"},
    {.name = "rows of odd types do no harm",
     .rows = "{\"name\":7,\"at\":\"x\",\"conditions\":{},\"rules\":[]," FRESH "},3",
     .found = "program-silent()"},
};

static void tell(const struct wf_health *health, char *text, size_t size)
{
    size_t i = 0;
    const json_t *found = NULL;
    json_t *list = wf_health_list(health);
    *text = '\0';
    json_array_foreach(list, i, found)
    {
        size_t length = strlen(text);
        long long since = json_integer_value(json_object_get(found, "since"));
        (void)snprintf(text + length, size - length, "%s%s(%s)", i ? " " : "",
                       json_string_value(json_object_get(found, "id")),
                       json_string_value(json_object_get(found, "detail")));
        length = strlen(text);
        if (since)
            (void)snprintf(text + length, size - length, "@%lld", since);
    }
    json_decref(list);
}

START_LOOP_TEST(every_case, 0, sizeof table / sizeof table[0])
{
    const struct row *row = &table[_i];
    char rows_text[2000], text[1000];
    struct wf_health health;
    (void)snprintf(rows_text, sizeof rows_text, "[%s]", row->rows);
    json_t *rows = json_loads(rows_text, 0, NULL);
    json_t *supervisor = row->supervisor ? json_loads(row->supervisor, 0, NULL) : NULL;
    ck_assert_msg(rows && !row->supervisor == !supervisor, "%s", row->name);
    struct wf_snapshot snapshot = {.now = NOW,
                                   .rows = rows,
                                   .supervisor = supervisor,
                                   .is_store_silent = row->is_store_silent,
                                   .store_heard = row->is_store_silent ? 3 : 0,
                                   .disk_free = row->disk_free ? row->disk_free : -1,
                                   .lost_secret = row->lost_secret};
    wf_health_judge(&snapshot, &health);
    tell(&health, text, sizeof text);
    ck_assert_msg(strcmp(text, row->found ? row->found : "") == 0, "%s: %s", row->name, text);
    ck_assert_msg(strcmp(health.starting, row->starting ? row->starting : "") == 0, "%s: %s",
                  row->name, health.starting);
    json_decref(rows);
    json_decref(supervisor);
}
END_TEST

START_TEST(a_webhook_is_shown_once_and_keeps_its_age)
{
    static const char *const details[] = {"shop from outcome 2 on",
                                          "shop from outcome 2 on, mall from outcome 1 on",
                                          "shop from outcome 2 on (our audit copy lacks it)"};
    struct wf_health health;
    for (size_t i = 0; i < sizeof details / sizeof details[0]; i++) {
        json_t *rows =
            json_pack("[{s:s,s:s,s:I,s:[{s:s,s:s}],s:{s:{s:i,s:i}}}]", "name", "a.0", "state",
                      "running", "at", (json_int_t)NOW, "conditions", "id", "webhook-dead",
                      "detail", details[i], "webhooks", "shop", "given_up", 1, "oldest_ms", 5000);
        wf_health_judge(&(struct wf_snapshot){.now = NOW, .rows = rows, .disk_free = -1}, &health);
        const struct wf_queue_health *queue = &health.queues[WF_QUEUE_WEBHOOKS];
        ck_assert(health.troubles == 1 && health.watches == (i > 0));
        ck_assert(health.findings[WF_CONDITION_WEBHOOK_DEAD].applies);
        ck_assert(queue->oldest == 0 && queue->oldest_owed == 5000);
        json_decref(rows);
    }
}
END_TEST

/* A detail that is cut in the middle of a letter must not lose the whole finding. */
START_TEST(a_long_detail_is_cut_between_letters)
{
    char detail[WF_HEALTH_DETAIL * 2 + 2];
    struct wf_health health;
    for (size_t i = 0; i < sizeof detail - 2; i += 2)
        memcpy(detail + i, "\xc3\xa9", 3);
    for (int shift = 0; shift < 2; shift++) {
        json_t *rows = json_pack("[{s:s,s:s,s:I,s:[{s:s,s:s+}]}]", "name", "a.0", "state",
                                 "running", "at", (json_int_t)NOW, "conditions", "id",
                                 "mail-refused", "detail", shift ? "x" : "", detail);
        wf_health_judge(&(struct wf_snapshot){.now = NOW, .rows = rows, .disk_free = -1}, &health);
        json_t *list = wf_health_list(&health);
        ck_assert_uint_eq(json_array_size(list), 1);
        json_decref(list);
        json_decref(rows);
    }
}
END_TEST

/* People read them: short, whole sentences, each with something to do. */
START_TEST(sentences_are_sentences)
{
    for (unsigned i = 0; i < WF_CONDITION_COUNT; i++) {
        const struct wf_condition_row *row = wf_condition_row((enum wf_condition)i);
        enum wf_condition found;
        ck_assert(wf_condition_find(row->id, &found) && found == (enum wf_condition)i);
        ck_assert_msg(strspn(row->id, "abcdefghijklmnopqrstuvwxyz-") == strlen(row->id), "%s",
                      row->id);
        ck_assert_msg(row->sentence[strlen(row->sentence) - 1] == '.' &&
                          strlen(row->sentence) <= 90,
                      "%s", row->id);
        ck_assert_msg(row->remedy[strlen(row->remedy) - 1] == '.' && strlen(row->remedy) <= 130,
                      "%s", row->id);
    }
}
END_TEST

TEST_MAIN("health");
