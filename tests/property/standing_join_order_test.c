/* links: standing_kit standing_core wf_policy wf_base */
/* The parts of one renewal are split between two records in every way, and both then lapse, move, or end.  It must not
 * matter which record stays, or whether they were joined before that or after. */
#include "check_main.h"
#include "standing_script.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { PARTS = 4, SPLITS = 1 << PARTS, TOLD = 300 };
static const char *const parts[PARTS] = {"2026-11-01 ethics", "2026-11-01 attest",
                                         "2026-11-01 fee renewal 30 pay-1", "2026-11-01 submit FA"};

/* The membership is entered last, so that no record can renew before the join. */
static const struct {
    const char *out, *joined_on, *back;
} ways[] = {
    {NULL, "2027-01-05", NULL},
    {NULL, "2027-03-05", NULL},
    {"2026-12-01 end resignation", "2026-12-05", "no-end resignation"},
    {"2026-12-01 end resignation", "2027-01-05", "no-end resignation"},
    {"2027-01-02 end resignation", "2027-01-05", "no-end resignation"},
    {"2026-12-01 archive FA staff", "2026-12-05", "unarchive FA"},
    {"2026-12-20 transfer VAIMH", "2027-01-05", "grant FA endorsed 2011-05-14 transferred undone"},
};
enum { WAYS = sizeof ways / sizeof ways[0] };

static struct standing begin(bool is_older, unsigned has)
{
    memset(&state, 0, sizeof state);
    script_play(is_older ? "at MI-AIMH; 2026-03-01 import FA i1 endorsed 2011-05-14 until "
                           "2026-12-31; 2026-03-01 release i1"
                         : "at MI-AIMH; 2026-03-01 grant FA endorsed 2016-05-14");
    script_play("2026-11-01 hours h1 training 15 dei 2026-02-01..2026-09-01");
    for (int i = 0; i < PARTS; i++) {
        if (has >> i & 1)
            script_play(parts[i]);
    }
    return state;
}

static struct standing go_out(const struct standing *record, int way)
{
    state = *record;
    /* This sets the clock back, or the time since would count as an outage. */
    script_play("2026-11-02 hours h2 training 1 imh 2026-10-01..2026-10-01");
    if (ways[way].out)
        script_play(ways[way].out);
    ticks_until(ways[way].joined_on);
    ck_assert_int_ne(state.designations[0].status, STANDING_IS_ACTIVE);
    return state;
}

static struct standing join(const struct standing *stays, const struct standing *ends,
                            const char *today)
{
    struct standing_event event = event_of(STANDING_ON_JOINED, NULL);
    strcpy(event.join.ended_person, "p2");
    event.join.ended = ends;
    state = *stays;
    ck_assert_int_eq(step(&event, noon(today)).step, WF_APPLIED);
    return state;
}

static void finish(int way, char told[static TOLD])
{
    char stage[TOLD / 2];
    if (ways[way].back)
        script_act(ways[way].back, ways[way].joined_on);
    script_act("member 2030-06-30", ways[way].joined_on);
    script_tell_state(stage, sizeof stage);
    const struct standing_designation *one = &state.designations[0];
    (void)snprintf(told, TOLD, "%s, since %d, endorsed %d, forms %d %d", stage, one->since,
                   one->endorsed_on, one->term.renewal_on, one->last.renewal_on);
}

START_LOOP_TEST(a_late_join_gives_what_an_early_one_does, 0, WAYS *SPLITS)
{
    int way = _i / SPLITS;
    unsigned split = (unsigned)_i % SPLITS;
    char early[TOLD], late[TOLD];
    const struct standing both[] = {begin(true, split), begin(false, ~split)};
    const struct standing joined = join(&both[0], &both[1], "2026-11-01");
    (void)go_out(&joined, way);
    finish(way, early);
    const struct standing out[] = {go_out(&both[0], way), go_out(&both[1], way)};
    for (int stays = 0; stays < 2; stays++) {
        (void)join(&out[stays], &out[!stays], ways[way].joined_on);
        finish(way, late);
        ck_assert_msg(strcmp(early, late) == 0, "way %d, record %d stays: %s; not %s", way, stays,
                      late, early);
    }
}
END_TEST

/* A fork costs more than a case. */
TEST_MAIN("cases", .shared_fixture = add_tests_of_standing, .is_unforked = true);
