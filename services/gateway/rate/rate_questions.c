/* /questions/<association>/<category>-<line>: what raters will be asked, for applicants to read. */

#include "gateway.h"
#include "rate_model.h"
#include "wf_category_names.h"
#include "wf_format_text.h"

#include <string.h>

#include "gateway_texts.def"

/* Returns the form that a rater would get today for a designation such as "MHS-IMH", or NULL. */
static const struct wf_form *form_of(struct page *page, struct rate_view *view,
                                     const struct wf_association *association, bool *is_awaited)
{
    const char *designation = page->web.params.values[1], *dash = strrchr(designation, '-');
    if (!association || !dash)
        return NULL;
    wf_date today = wf_policy_local_date(page->gateway->policies, association, page->web.now);
    view->category =
        wf_category_find(page_own(page, g_strndup(designation, (size_t)(dash - designation))));
    view->age_line = wf_age_line_find(dash + 1);
    if (!view->category || !view->age_line ||
        !wf_policy_offers(wf_policy_edition(association, today), view->category, view->age_line))
        return NULL;
    const struct wf_materials *book = gateway_materials(page->gateway);
    struct wf_material_need need = {association->id, view->category, view->age_line, today,
                                    page->web.now};
    *is_awaited = wf_material_is_awaited(book, WF_MATERIAL_RATING, &need);
    return wf_form_for(book, &need);
}

void serve_questions(struct page *page)
{
    const struct gateway *gateway = page->gateway;
    struct rate_view view = {.token = "", .applicant = "", .due = WF_NO_DATE};
    const struct wf_association *association =
        wf_policy_association(gateway->policies, page->web.params.values[0]);
    bool is_awaited = false;
    view.form = form_of(page, &view, association, &is_awaited);
    if (is_awaited) {
        gateway_page_for(page, association);
        gateway_show_message(page, 404, TEXT_NOT_PUBLISHED, TEXT_NOT_PUBLISHED_HELP, NULL);
        return;
    }
    if (!view.form) {
        gateway_page_in_english(page, NULL);
        gateway_show_message(page, 404, TEXT_NO_QUESTIONS, TEXT_NO_QUESTIONS_HELP, NULL);
        return;
    }
    gateway_page_for(page, association);
    view.locale = page->web.locale;
    struct wf_form selected;
    view.form = wf_form_select(wf_material_in(view.form->material, view.locale), view.category,
                               view.age_line, &selected);
    page_show(page, "rate_questions.html", TEXT_QUESTIONS, rate_questions_model(&view));
}
