#include "samples.h"

#include "wf_format_text.h"

#include "samples_texts.def"

const json_t *samples_ask(struct page *page)
{
    return page_ask(page, WF_MESSAGE_MATERIALS_ASKED, "intake",
                    json_pack("{ss}", "view", "samples"));
}

/* It is no line of Today, because it is about no single case, and it must not be set aside. */
static void add_notice(struct page *page)
{
    if (page->is_stand_in || page->role == STAFF_COMMITTEE)
        return;
    const json_t *samples = samples_ask(page);
    const char *names = wf_text_in(samples, "names");
    bool waits = wf_flag_in(samples, "waits");
    bool lacks_exam = waits && wf_array_has(json_object_get(samples, "kinds"), "exam");
    bool is_registrar = page->role == STAFF_REGISTRAR;
    if (names[0])
        staff_beside(page, &(struct staff_beside){
                               .side = waits ? STAFF_UNCHOSEN : STAFF_SAMPLES,
                               .label = page_format_text(
                                   page, waits ? TEXT_SAMPLES_UNCHOSEN : TEXT_SAMPLES_IN_USE,
                                   {"names", names}),
                               .url = is_registrar ? NULL : staff_url(page, "/materials"),
                               .figure = is_registrar ? TEXT_SAMPLES_CHIEF_READER
                                         : lacks_exam ? TEXT_SAMPLES_EXAM
                                                      : NULL});
}

static const struct staff_route no_routes[] = {{0}};

const struct staff_area samples_area = {
    .routes = no_routes, .today = add_notice, .is_for_everyone = true};
