/* /questions/<association>/<category>-<line>: what raters will be asked, for applicants to read.  GATEWAY 3.5. */

#include "gateway.h"
#include "rate_model.h"
#include "wf_say.h"
#include "wf_worker.h"

#include "endorse/v1/events.pb-c.h"

#include <string.h>

#include "gateway_texts.def"

/* "MHS-IMH"; false for anything else. */
static bool read_designation(const char *text, int *category, int *age_line)
{
    char name[16];
    const char *dash = strrchr(text, '-');
    size_t length = dash ? (size_t)(dash - text) : 0;
    if (length == 0 || length >= sizeof name)
        return false;
    memcpy(name, text, length);
    name[length] = '\0';
    const ProtobufCEnumValue *named =
        protobuf_c_enum_descriptor_get_value_by_name(&endorse__v1__category__descriptor, name);
    const ProtobufCEnumValue *line =
        protobuf_c_enum_descriptor_get_value_by_name(&endorse__v1__age_line__descriptor, dash + 1);
    if (!named || !line || named->value <= 0 || line->value <= 0)
        return false;
    *category = named->value;
    *age_line = line->value;
    return true;
}

/* Returns the form that a rater would get today, or NULL. */
static const struct wf_form *form_of(const struct gateway *gateway, struct rate_view *view,
                                     const struct wf_association *association)
{
    wf_date today =
        wf_policy_local_date(gateway->policies, association, wf_worker_now(gateway->worker));
    const struct wf_edition *edition = wf_policy_edition(association, today);
    if (!wf_policy_offers(edition, view->category, view->age_line))
        return NULL;
    return wf_form_for(gateway->forms, view->category, view->age_line, today);
}

void serve_questions(struct page *page)
{
    const struct gateway *gateway = page->gateway;
    struct rate_view view = {.token = "", .applicant = "", .due = WF_NO_DATE};
    const struct wf_association *association =
        wf_policy_association(gateway->policies, page->web.params.values[0]);
    if (association && read_designation(page->web.params.values[1], &view.category, &view.age_line))
        view.form = form_of(gateway, &view, association);
    if (!view.form) {
        gateway_page_in_english(page, NULL);
        gateway_show_message(page, 404, TEXT_NO_QUESTIONS, TEXT_NO_QUESTIONS_HELP, NULL);
        return;
    }
    gateway_page_for(page, association);
    view.locale = page->web.locale;
    view.form = wf_form_in(gateway->forms, view.form, view.locale);
    page_show(page, "rate_questions.html", TEXT_QUESTIONS, rate_questions_model(&view));
}
