/* links: intake_witness case_table_kit wf_intake_core wf_runtime_api */
/* Plays bulk.cases. */
#include "bulk_core.h"
#include "case_table.h"
#include "check_main.h"

#include <glib.h>
#include <stdlib.h>

static struct case_table table;
static struct world {
    struct bulk bulk;
    wf_time now;
    char told[80];
} world;

static void play(const char *words)
{
    static const char *const events[BULK_EVENT_COUNT] = {"tick", "part", "begin", "done", "close"};
    struct bulk_event event = {.head.association = "One", .meta.actor = "staff/One/ann"};
    struct bulk after = {0};
    struct bulk_effects did = {0};
    const char *broken = NULL;
    while (event.kind < BULK_EVENT_COUNT && !strstr(words, events[event.kind]))
        event.kind++;
    if (event.kind == BULK_EVENT_COUNT)
        return;
    event.number = (int32_t)strtol(words + strcspn(words, "0123456789"), NULL, 10);
    event.head.parts = event.kind == BULK_EVENT_BEGUN ? event.number : 0;
    if (g_str_has_prefix(words, "other") || g_str_has_prefix(words, "stranger"))
        strcpy(event.meta.actor, words[0] == 'o' ? "staff/One/bob" : "staff/Two/ann");
    struct wf_verdict verdict = bulk_step(NULL, &world.bulk, &event, world.now, &after, &did);
    (void)g_strlcpy(world.told,
                    verdict.step == WF_REFUSED ? bulk_reasons[verdict.reason].code : "ignored",
                    sizeof world.told);
    if (verdict.step != WF_APPLIED)
        return;
    ck_assert(bulk_is_valid(&after, &broken));
    ck_assert(bulk_next_deadline(NULL, &after) > world.now);
    world.bulk = after;
    (void)g_snprintf(world.told, sizeof world.told, "%s %d/%d%s%s",
                     bulk_state_name((int)after.state), after.parts_done, after.head.parts,
                     did.goes_on ? " goes on" : "", did.ends ? " ends" : "");
}

START_LOOP_TEST(each_case_holds, 0, table.count)
{
    const struct case_row *row = &table.rows[_i];
    g_auto(GStrv) given = g_strsplit(row->column[0], "; ", -1);
    world = (struct world){0};
    for (char **words = given; *words; words++)
        play(*words);
    world.now += strtol(row->column[2], NULL, 10) * WF_SECOND;
    play(row->column[1]);
    ck_assert_msg(strcmp(world.told, row->column[3]) == 0, "line %d: %s", row->line, world.told);
}
END_TEST

static void load(void)
{
    case_table_read(&table, WF_SOURCE_DIR "/tests/table/bulk.cases");
}

static void unload(void)
{
    case_table_free(&table);
}

TEST_MAIN("cases", .load = load, .unload = unload);
