/* links: intake_witness case_table_kit wf_intake_core wf_runtime_api */
/* Plays documents.cases. */
#include "case_table.h"
#include "check_main.h"
#include "documents_core.h"

#include <glib.h>
#include <stdlib.h>

static struct case_table table;
static struct documents state, after;
static wf_time now;
static char told[2000];

static void tell_states(bool deletes)
{
    told[0] = '\0';
    for (int32_t i = 0; i < state.count; i++) {
        const struct document *one = &state.list[i];
        (void)g_snprintf(told + strlen(told), sizeof told - strlen(told), "%s%s%s%s", i ? " " : "",
                         document_state_name((int)one->state), one->is_official ? " official" : "",
                         one->reads ? " read" : "");
    }
    (void)g_strlcat(told, deletes ? " deletes" : "", sizeof told);
}

static void step(enum documents_event_id kind, const char *id, const char *how)
{
    struct documents_event event = {.kind = kind, .lacks_entry = strcmp(how, "stray") == 0};
    struct documents_effects did = {0};
    const char *broken, *content = strcmp(how, "other") == 0 ? "other" : "same";
    strcpy(event.document.id, id);
    strcpy(event.document.label, content);
    strcpy(event.document.file, content);
    strcpy(event.document.key, strcmp(how, "erased") == 0 ? "" : "key");
    strcpy(event.document.entry, kind == DOCUMENTS_EVENT_OFFICIAL ? "degree" : "");
    event.document.size = (int32_t)strtol(how, NULL, 10) * 1024 * 1024;
    memset(&after, 0, sizeof after);
    struct wf_verdict verdict = documents_step(NULL, &state, &event, now, &after, &did);
    strcpy(told, verdict.step == WF_REFUSED ? documents_reasons[verdict.reason].code
                 : verdict.step == WF_LATER ? "later"
                                            : "ignored");
    if (verdict.step != WF_APPLIED)
        return;
    ck_assert(documents_is_valid(&after, &broken) && documents_next_deadline(NULL, &after) > now);
    state = after;
    tell_states(did.deletes);
}

static void add(const char *id, const char *how)
{
    step(DOCUMENTS_EVENT_BEGIN, id, how);
    step(DOCUMENTS_EVENT_KEEP, id, how);
    ck_assert(documents_find(&state, id));
}

static void play(const char *line)
{
    static const char *const events[DOCUMENTS_EVENT_COUNT] = {
        "tick",    "begin", "keep",     "give-up", "remove",
        "restore", "read",  "official", "deleted", "erase"};
    g_auto(GStrv) words = g_strsplit(line, " ", 3);
    const char *id = words[1] ? words[1] : "", *how = words[1] && words[2] ? words[2] : "";
    for (int kind = 0; kind < DOCUMENTS_EVENT_COUNT; kind++) {
        if (strcmp(words[0], events[kind]) == 0)
            step((enum documents_event_id)kind, id, how);
    }
    if (strcmp(words[0], "add") == 0)
        add(id, how);
    for (long i = strtol(id, NULL, 10); i > 0; i--) {
        g_autofree char *numbered = g_strdup_printf("%ld", i);
        add(numbered, "");
        if (strcmp(words[0], "churn") == 0)
            step(DOCUMENTS_EVENT_REMOVE, numbered, "");
    }
}

START_LOOP_TEST(each_case_holds, 0, table.count)
{
    const struct case_row *row = &table.rows[_i];
    g_auto(GStrv) given = g_strsplit(row->column[0], "; ", -1);
    memset(&state, 0, sizeof state);
    now = 0;
    for (char **line = given; *line; line++)
        play(*line);
    now += strtol(row->column[2], NULL, 10) * WF_MINUTE;
    told[0] = '\0';
    play(row->column[1]);
    ck_assert_msg(strcmp(told, row->column[3]) == 0, "line %d: %s", row->line, told);
}
END_TEST

static void load(void)
{
    case_table_read(&table, WF_SOURCE_DIR "/tests/table/documents.cases");
}

static void unload(void)
{
    case_table_free(&table);
}

/* A fork costs more than a case. */
TEST_MAIN("cases", .load = load, .unload = unload, .is_unforked = true);
