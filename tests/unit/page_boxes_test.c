/* links: wf_base wf_page wf_toy wf_kit */
/* A question can be answered even if the template has no place for its box. */
#include "check_main.h"
#include "page_site.h"
#include "toy_world.h"

#include <string.h>

#define SEARCH "<form><button>Find</button></form>"
#define FORM(fields) "<form method=\"post\">" fields "<button>Save</button></form>"

static unsigned checked_pages;

static void ask_about_hours(struct page *page)
{
    (void)page_typed(page, "hours", wf_typed_hours("400", (struct wf_plausible_hours){}, NULL));
    const char *const forgetful[] = {FORM("") FORM("<input name=\"hours\">"), SEARCH FORM("")};
    for (size_t i = 0; i < G_N_ELEMENTS(forgetful); i++, checked_pages++) {
        const char *html = page_add_boxes(page, forgetful[i]),
                   *box = strstr(html, "name=\"sure-hours\" value=\"400\"");
        ck_assert_msg(box && box > g_strrstr(html, "<form") && box < g_strrstr(html, "<button"),
                      "%s", html);
        ck_assert_str_eq(page_add_boxes(page, html), html);
    }
    page_not_found(page);
}

START_TEST(a_missing_box_appears_once_in_the_form_of_its_field)
{
    static const struct page_style style = {.size = sizeof(struct page_base)};
    static struct toy_world world;
    toy_world_open(&world, 1);
    struct page_site site = {.style = &style,
                             .worker = toy_world_add(&world, &toy_intake, NULL, 0)->worker};
    page_run(page_create(&site, ask_about_hours));
    ck_assert_uint_eq(checked_pages, 2);
    toy_world_close(&world);
}
END_TEST

TEST_MAIN("all");
