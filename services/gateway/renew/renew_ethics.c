/* /ethics/<association> and /agreement/<association>: what applicants are asked to sign. */
#include "renew_ethics.h"

#include "wf_ethics_text.h"
#include "wf_format_text.h"
#include "wf_locale.h"

#include <glib.h>

#include "gateway_texts.def"

static const struct wf_material *in_force(struct page *page, enum wf_material_kind kind,
                                          const char *association)
{
    struct wf_material_need need = {.association = association, .now = page->web.now};
    return wf_material_choose(gateway_materials(page->gateway), kind, &need);
}

const struct wf_material *gateway_text_to_sign(struct page *page, enum wf_material_kind kind)
{
    return in_force(page, kind, page->frame.policy->id);
}

wf_date gateway_published_on(const struct page *page, const struct wf_material *text)
{
    if (text->origin != WF_MATERIAL_PUBLISHED)
        return 0;
    return wf_policy_local_date(page->gateway->policies, page->frame.policy, text->since);
}

json_t *gateway_ethics(const struct page *page, const struct wf_material *text, int level)
{
    const struct wf_ethics *code = wf_material_in(text, page->web.locale ? page->web.locale : "");
    struct wf_buffer html = {0};
    wf_ethics_html(code, level, &html);
    json_t *model = json_pack("{s:s s:s s:s}", "title", code->title, "version", code->version,
                              "text_html", wf_buffer_string(&html));
    wf_put_text(model, "language", code == text->spanish ? "es" : "en");
    wf_put_flag(model, "is_translated", code == text->spanish);
    wf_put_flag(model, "is_sample", text->is_marked);
    wf_buffer_fini(&html);
    return model;
}

void serve_ethics(struct page *page)
{
    const struct wf_association *association =
        registry_association(page->gateway->policies, page->web.params.values[0]);
    enum wf_material_kind kind = g_str_has_prefix(page->web.path, "/agreement/")
                                     ? WF_MATERIAL_AGREEMENT
                                     : WF_MATERIAL_ETHICS;
    const struct wf_material *text = association ? in_force(page, kind, association->id) : NULL;
    if (!association || (text && !text->spanish))
        gateway_page_in_english(page, NULL);
    if (!association) {
        gateway_show_message(page, 404, TEXT_NO_ASSOCIATION, TEXT_SEE_HOME_PAGE, NULL);
        return;
    }
    gateway_page_for(page, association);
    if (!text) {
        gateway_show_message(page, 404, TEXT_NOT_PUBLISHED, TEXT_NOT_PUBLISHED_HELP, NULL);
        return;
    }
    json_t *model = gateway_ethics(page, text, 2);
    wf_date published = gateway_published_on(page, text);
    if (published)
        wf_put_text(model, "version",
                    page_format(page, "%d (%s)",
                                wf_material_number(gateway_materials(page->gateway), text),
                                wf_day(page->web.locale ? page->web.locale : association->locale,
                                       published)));
    wf_put_text(model, "id", association->id);
    page_show(page, "ethics.html", kind == WF_MATERIAL_ETHICS ? TEXT_ETHICS : TEXT_AGREEMENT,
              model);
}
