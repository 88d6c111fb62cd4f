/* links: wf_runtime */
/* Whether the machine's clock can be believed.  SPEC 10. */
#include "check_main.h"
#include "wf_anchor.h"

#include <string.h>

enum { SAME, OTHER };
static const wf_time noon = 1795000000000;

/* given: 100 s after its start the machine's clock showed noon | when: it is asked again, so long after | then */
static const struct {
    const char *name;
    wf_time wall, passed;
    int boot;
    const char *detail; /* NULL: it is believed */
    wf_time business;   /* after noon */
} rows[] = {
    {"time passes", 5 * WF_MINUTE, 5 * WF_MINUTE, SAME, NULL, 5 * WF_MINUTE},
    {"corrected by half an hour", 35 * WF_MINUTE, 5 * WF_MINUTE, SAME, NULL, 35 * WF_MINUTE},
    {"corrected by an hour exactly", WF_HOUR, 0, SAME, NULL, WF_HOUR},
    {"forward by more", WF_HOUR + 1, 0, SAME, "it went forward by 1 hour", 0},
    {"forward by a year: the business goes on as if it had not", 365 * WF_DAY + WF_MINUTE,
     WF_MINUTE, SAME, "it went forward by 365 days", WF_MINUTE},
    {"back by three hours", -3 * WF_HOUR, 0, SAME, "it went back by 3 hours", 0},
    {"slept or stopped for a week", 7 * WF_DAY, 7 * WF_DAY, SAME, NULL, 7 * WF_DAY},
    {"off for a week, the machine too", 7 * WF_DAY, 60, OTHER, NULL, 7 * WF_DAY},
    {"off for 45 days", 45 * WF_DAY, 60, OTHER, NULL, 45 * WF_DAY},
    {"off for longer: is that so?", 61 * WF_DAY, 60, OTHER, "by it, nothing ran here for 61 days",
     61 * WF_DAY},
    {"the programs alone were off for longer", 61 * WF_DAY, 61 * WF_DAY, SAME,
     "by it, nothing ran here for 61 days", 61 * WF_DAY},
    {"a machine without a battery starts in the past", -20000 * WF_DAY, 60, OTHER,
     "it went back by 20000 days", 0},
};

START_LOOP_TEST(every_case, 0, sizeof rows / sizeof rows[0])
{
    struct wf_moment anchor = {.wall = noon, .since_boot = 100000, .boot = "one"};
    struct wf_moment now = {.wall = noon + rows[_i].wall,
                            .since_boot = (rows[_i].boot == SAME ? 100000 : 0) + rows[_i].passed,
                            .boot = "one"};
    if (rows[_i].boot == OTHER)
        strcpy(now.boot, "two");
    struct wf_belief belief = wf_anchor_judge(&anchor, &now);
    ck_assert_msg(belief.is_stopped == (rows[_i].detail != NULL), "%s", rows[_i].name);
    ck_assert_str_eq(belief.detail, rows[_i].detail ? rows[_i].detail : "");
    ck_assert_msg(belief.wall - noon == rows[_i].business, "%s: %lld", rows[_i].name,
                  (long long)(belief.wall - noon));
}
END_TEST

START_TEST(without_an_anchor_all_is_believed)
{
    struct wf_moment none = {0};
    struct wf_moment now = {.wall = noon, .since_boot = 5, .boot = "one"};
    ck_assert(!wf_anchor_judge(&none, &now).is_stopped);
}
END_TEST

START_TEST(what_is_stored_is_read_again)
{
    char text[WF_ANCHOR_TEXT];
    struct wf_moment read;
    struct wf_moment anchor = {
        .wall = noon, .since_boot = 7, .boot = "d9f6c9a0-7a36-4b1c-8d7f-1b1f6f1f2a11"};
    wf_anchor_format(&anchor, text);
    ck_assert(wf_anchor_parse(text, &read));
    ck_assert(read.wall == noon && read.since_boot == 7 && strcmp(read.boot, anchor.boot) == 0);
    ck_assert(!wf_anchor_parse("", &read) && !wf_anchor_parse("x 1 y", &read) && read.wall == 0);
    ck_assert(!wf_anchor_parse("-5 1 y", &read) && read.wall == 0);
}
END_TEST

TEST_MAIN("clock_anchor");
