#include "samples.h"

#include "wf_format_text.h"

#include "samples_texts.def"

const char *samples_in_use(struct page *page)
{
    return wf_text_in(
        page_ask(page, WF_MESSAGE_MATERIALS_ASKED, "intake", json_pack("{ss}", "view", "samples")),
        "names");
}

/* It is no line of Today, because no one's case waits for it, and it must not be set aside. */
static void add_notice(struct page *page)
{
    if (page->is_stand_in || page->role == STAFF_COMMITTEE)
        return;
    const char *names = samples_in_use(page);
    bool is_registrar = page->role == STAFF_REGISTRAR;
    if (names[0])
        staff_beside(page,
                     &(struct staff_beside){
                         .side = STAFF_SAMPLES,
                         .label = page_format_text(page, TEXT_SAMPLES_IN_USE, {"names", names}),
                         .url = is_registrar ? NULL : staff_url(page, "/materials"),
                         .figure = is_registrar ? TEXT_SAMPLES_CHIEF_READER : NULL});
}

static const struct staff_route no_routes[] = {{0}};

const struct staff_area samples_area = {
    .routes = no_routes, .today = add_notice, .is_for_everyone = true};
