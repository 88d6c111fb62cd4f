/* links: case_table_kit wf_intake_core wf_runtime_api */
/* Plays intake_preferences.cases. */
#include "case_table.h"
#include "check_main.h"
#include "listing_core.h"
#include "watcher_core.h"

#include <glib.h>
#include <stdlib.h>

static struct case_table table;
static struct world {
    struct watcher watcher;
    struct listing listing;
    wf_time now;
    char told[80];
} world;

static bool is_applied(struct wf_verdict verdict, const struct wf_reason *reasons)
{
    const char *word = verdict.step == WF_LATER ? "later" : "ignored";
    (void)g_strlcpy(world.told, verdict.step == WF_REFUSED ? reasons[verdict.reason].code : word,
                    sizeof world.told);
    return verdict.step == WF_APPLIED;
}

static void step_watcher(enum watcher_event_id kind, uint32_t number, bool is_gone)
{
    struct watcher_event event = {
        .kind = kind, .address.length = 1, .watch = {.number = number, .shown = is_gone ? 3 : 1}};
    struct watcher after = {0};
    struct watcher_effects did = {0};
    const char *broken;
    (void)g_snprintf(event.watch.entry, sizeof event.watch.entry, "%u", number);
    if (!is_applied(watcher_step(NULL, &world.watcher, &event, world.now, &after, &did),
                    watcher_reasons))
        return;
    ck_assert(watcher_is_valid(&after, &broken));
    ck_assert(kind != WATCHER_EVENT_TICK || did.notify ||
              watcher_next_deadline(NULL, &after) > world.now);
    world.watcher = after;
    (void)g_snprintf(world.told, sizeof world.told, "%s %d%s%s%s%s",
                     watcher_state_name((int)after.state), after.watch_count,
                     did.ask || did.mails_link ? " ask" : "", did.notify ? " tell" : "",
                     did.expired ? " expired" : "", did.forget ? " forget" : "");
}

static void step_listing(enum listing_event_id kind, uint32_t day)
{
    struct listing_event event = {
        .kind = kind, .link_until = day * 24 * 60, .choice.shows_number = true};
    struct listing after = {0};
    if (!is_applied(listing_step(NULL, &world.listing, &event, world.now, &after, NULL),
                    listing_reasons))
        return;
    world.listing = after;
    (void)g_snprintf(world.told, sizeof world.told, "listed %d", after.choice.shows_number);
}

static void play(const char *words)
{
    static const char *const events[WATCHER_EVENT_COUNT] = {
        "tick", "ask", "confirm", "stop", "gone", "forgotten", "died", "link", "enter", "leave"};
    uint32_t number = (uint32_t)strtoul(words + strcspn(words, " "), NULL, 10);
    for (int kind = 0; kind < WATCHER_EVENT_COUNT; kind++) {
        if (g_str_has_prefix(words, events[kind]))
            step_watcher((enum watcher_event_id)kind, number, kind == WATCHER_EVENT_SEEN);
    }
    for (uint32_t i = 1; g_str_has_prefix(words, "follow") && i <= number; i++) {
        step_watcher(WATCHER_EVENT_ASKED, i, false);
        step_watcher(WATCHER_EVENT_CONFIRMED, i, false);
    }
    if (g_str_has_prefix(words, "back"))
        step_watcher(WATCHER_EVENT_SEEN, number, false);
    if (g_str_has_prefix(words, "minutes"))
        world.now += number * WF_MINUTE;
    if (g_str_has_prefix(words, "wait"))
        world.now += number * WF_DAY;
    if (g_str_has_prefix(words, "want"))
        step_listing(LISTING_EVENT_WANTED, 0);
    if (g_str_has_prefix(words, "readdress"))
        step_listing(LISTING_EVENT_ENDED, 0);
    if (g_str_has_prefix(words, "choose"))
        step_listing(LISTING_EVENT_CHOSEN, number);
}

START_LOOP_TEST(each_case_holds, 0, table.count)
{
    const struct case_row *row = &table.rows[_i];
    g_auto(GStrv) given = g_strsplit(row->column[0], "; ", -1);
    world = (struct world){0};
    for (char **words = given; *words; words++)
        play(*words);
    world.now += strtol(row->column[2], NULL, 10) * WF_DAY;
    world.told[0] = '\0';
    play(row->column[1]);
    ck_assert_msg(strcmp(world.told, row->column[3]) == 0, "line %d: %s", row->line, world.told);
}
END_TEST

static void load(void)
{
    case_table_read(&table, WF_SOURCE_DIR "/tests/table/intake_preferences.cases");
}

static void unload(void)
{
    case_table_free(&table);
}

TEST_MAIN("cases", .load = load, .unload = unload);
