/* More: the areas' links for what is needed now and then. */
#include "staff_page.h"

#include "more_texts.def"

static void show_more(struct page *page)
{
    page_show(page, "more.html", TEXT_TITLE,
              json_pack("{s:O, s:O, s:O}", "lists", staff_links(page, STAFF_MORE_LISTS),
                        "association", staff_links(page, STAFF_MORE_ASSOCIATION), "people",
                        staff_links(page, STAFF_MORE_PEOPLE)));
}

static const struct staff_route routes[] = {
    {STAFF_GET, "/A/more", STAFF_COORDINATOR | STAFF_AUDITOR, show_more}, {0}};
static const struct staff_link links[] = {{STAFF_MENU, 90, "/A/more", TEXT_TITLE, NULL}, {0}};

const struct staff_area more_area = {.routes = routes, .links = links};
