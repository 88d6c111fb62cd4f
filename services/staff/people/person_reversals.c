/* Corrections that a portal has changed back.  Today and the person's page show each one until the detail changes
 * again, or the coordinator keeps the portal's value. */
#include "people.h"

#include "people_texts.def"

static json_t *reversal_model(struct page *page, const json_t *reversal)
{
    static const struct {
        const char *detail, *what, *form; /* "": the person's page has no form for it */
    } details[] = {{"name", TEXT_DETAIL_NAME, "contact"},
                   {"email", TEXT_DETAIL_EMAIL, "contact"},
                   {"language", TEXT_DETAIL_LANGUAGE, "language"},
                   {"residence", TEXT_DETAIL_RESIDENCE, ""},
                   {"profile", TEXT_DETAIL_PROFILE, ""}};
    size_t i = 0;
    while (i + 1 < G_N_ELEMENTS(details) && !staff_is(reversal, "detail", details[i].detail))
        i++;
    wf_time at = wf_number_in(reversal, "at");
    return json_pack("{s:s s:s s:I s:s}", "what", details[i].what, "correcting_form",
                     details[i].form, "at", (json_int_t)at, "day", staff_day_of(page, at));
}

json_t *people_reversals(struct page *page, const json_t *person)
{
    return staff_models(page, json_object_get(person, "reversals"), reversal_model);
}
