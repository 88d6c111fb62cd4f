/* Help: the guide for coordinators and the pages that it links to, which the build makes from the docs (area.cmake). */
#include "staff_assets.h"
#include "staff_page.h"

#include "help_texts.def"

/* The name comes from an address, so the file may not exist. */
static const struct wf_asset *embedded(const char *name)
{
    for (const struct wf_asset *asset = staff_assets; asset->name; asset++) {
        if (strcmp(asset->name, name) == 0)
            return asset;
    }
    return NULL;
}

static void show_help(struct page *page)
{
    const struct wf_asset *text =
        embedded(page_format(page, "help_%s.html", page->id[0] ? page->id : "coordinators"));
    if (text)
        page_show(page, text->name, TEXT_TITLE, json_pack("{s:b}", "narrow", true));
    else
        page_not_found(page);
}

/* The pictures show only invented people.  They need no session, so they add nothing to an auditor's entries in the Record. */
static void send_picture(struct page *page)
{
    const struct wf_asset *picture = embedded(page_format(page, "%s.webp", page->id));
    if (picture)
        staff_download(page, NULL, "image/webp", picture->bytes);
    else
        page_not_found(page);
}

static const struct staff_route routes[] = {
    {STAFF_GET, "/A/help", STAFF_COORDINATOR | STAFF_AUDITOR, show_help},
    {STAFF_GET, "/A/help/{}", STAFF_COORDINATOR | STAFF_AUDITOR, show_help},
    {STAFF_GET, "/staff/help-pictures/{}", 0, send_picture},
    {0}};
static const struct staff_link links[] = {{STAFF_MENU, 95, "/A/help", TEXT_TITLE, NULL}, {0}};

const struct staff_area help_area = {.routes = routes, .links = links};
