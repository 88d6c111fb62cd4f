/* links: wf_staff wf_base */
/* The order of Today's lines.  Their times come from other programs, whose clocks may be ahead of the page's. */
#include "check_main.h"
#include "today/today.h"

enum { TODAY = 20000 };
#define NOON (TODAY * WF_DAY + 12 * WF_HOUR)

START_LOOP_TEST(the_order_does_not_depend_on_the_clock_of_the_page, -1, 2)
{
    static const struct staff_todo ordered[] = {
        {.key = "a", .title = "An outage", .is_outage = true},
        {.key = "b", .title = "A deadline has passed", .since = NOON - WF_DAY, .has_ended = true},
        {.key = "c", .title = "Due tomorrow", .due = TODAY + 1},
        {.key = "d", .title = "Due next week", .due = TODAY + 7},
        {.key = "e", .title = "Waits since last month", .since = NOON - 40 * WF_DAY},
        {.key = "f", .title = "Waits since noon", .since = NOON},
        {.key = "g", .title = "Of unknown age"},
    };
    const size_t count = G_N_ELEMENTS(ordered);
    struct page_site site = {0};
    struct staff_visit visit = {.run.todos = json_array()};
    struct page *page = &visit.page;
    page->web.site = &site;
    page->web.run.texts = g_ptr_array_new_with_free_func(g_free);
    page->web.run.kept = json_array();
    page->web.now = NOON + _i * WF_SECOND;
    page->today = TODAY;
    page->locale = "en";

    for (size_t i = count; i > 0; i--)
        staff_todo(page, &ordered[i - 1]);
    const json_t *lines = staff_sorted(page, visit.run.todos, "rank");

    for (size_t i = 0; i < count; i++)
        ck_assert_str_eq(wf_text_in(json_array_get(lines, i), "title"), ordered[i].title);
    json_decref(visit.run.todos);
    json_decref(page->web.run.kept);
    g_ptr_array_unref(page->web.run.texts);
}
END_TEST

TEST_MAIN("today");
