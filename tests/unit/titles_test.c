/* links: wf_names */
/* Which titles tell two trainings apart. */
#include "check_main.h"
#include "wf_titles.h"

static const struct {
    const char *one, *other;
    bool differ;
} pairs[] = {
    {"Infant sleep", "Play", true},
    {"Day 1", "Day 2", true},
    {"Module1", "Module2", true},
    {"Workshop A", "Workshop B", true},
    {"Session 101A", "Session 101B", true},
    {"Trauma Part I", "Trauma Part II", true},
    {"Part II: Trauma", "Part III: Trauma", true},
    {"Conference AM", "Conference PM", true},
    {"Infant sleep", "", false},
    {"Infant sleep", "INFANT-SLEEP", false},
    {"Grief", "Grief (webinar)", false},
    {"Baby’s día", "Babys dia", false},
    {"DC 0-5", "DC05", false},
    {"Infant sleep", "Infant slep", false},
    {"Grief A", "Greif A", false},
    {"Play at home", "Ply at home", false},
};

START_LOOP_TEST(titles_differ_in_either_order, 0, sizeof pairs / sizeof *pairs)
{
    ck_assert_msg(wf_titles_plainly_differ(pairs[_i].one, pairs[_i].other) == pairs[_i].differ &&
                      wf_titles_plainly_differ(pairs[_i].other, pairs[_i].one) == pairs[_i].differ,
                  "\"%s\" and \"%s\"", pairs[_i].one, pairs[_i].other);
}
END_TEST

TEST_MAIN("titles");
