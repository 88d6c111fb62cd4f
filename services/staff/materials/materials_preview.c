/* The page of one version of a material, an association's own text such as its Code of Ethics or rating form.  It is
 * drawn with the templates that its users get, in the language and for the category that the viewer chooses.  For a
 * draft, the page also lists what keeps it from being published. */
#include "materials.h"

#include "wf_competencies.h"
#include "wf_ethics_text.h"
#include "wf_form_page.h"
#include "wf_labels.h"

#include "materials_texts.def"

/* Offers each category that could get this version, and returns the one that was asked for, or else the first. */
static struct wf_material_need choose_audience(struct page *page, json_t *model,
                                               struct wf_material *material)
{
    const struct wf_materials alone = {.all = &material, .count = 1};
    struct materials_usage usage = materials_usage(page, &alone, material->kind);
    struct wf_material_need chosen = {0};
    for (int i = 0; i < MATERIALS_AUDIENCES; i++) {
        struct wf_material_need need = materials_need(page, i);
        if (!usage.chosen[i] || !need.age_line)
            continue;
        const char *line = wf_age_line_code(need.age_line);
        const char *code = page_format(page, "%s-%s", wf_category_code(need.category), line);
        const char *name = materials_category_name(page, need.category, need.age_line);
        json_t *choices = staff_list_in(model, "audience_choices");
        if (wf_array_find(choices, "label", name))
            name = page_format(page, "%s (%s)", name, wf_label("ages", line, ""));
        (void)staff_add_choice(choices, code, name);
        if (!chosen.category || strcmp(page_field(page, "for"), code) == 0)
            chosen = need;
    }
    return chosen;
}

/* Takes the model. */
static const char *render_in(struct page *page, const char *locale, const char *name, json_t *model)
{
    const char *own_locale = page->web.locale;
    page->web.locale = locale;
    const char *html = page_render(page, name, page_keep(page, model));
    page->web.locale = own_locale;
    return html;
}

static const char *render(struct page *page, const struct wf_material *material, const char *locale,
                          const struct wf_material_need *need)
{
    if (material->kind == WF_MATERIAL_EXAM)
        return page_render(page, "exam_preview.html", materials_exam_model(page, material));
    if (material->kind == WF_MATERIAL_RATING)
        return render_in(page, locale, "form_preview.html",
                         wf_form_preview(material, locale, need->category, need->age_line));
    if (material->kind == WF_MATERIAL_COMPETENCIES)
        return render_in(page, locale, "competency_areas.html",
                         wf_competencies_page(material, locale, need->category, need->age_line));
    const struct wf_ethics *code = wf_material_in(material, locale);
    struct wf_buffer html = {0};
    wf_buffer_format(&html, "<h2>%s</h2>", page_escape(page, code->title));
    wf_ethics_html(code, 3, &html);
    return page_own_buffer(page, &html);
}

static void put_preview(struct page *page, json_t *model, struct wf_material *material,
                        bool has_spanish)
{
    bool is_spanish = has_spanish && strcmp(page_field(page, "lang"), "es") == 0;
    const char *locale = is_spanish ? "es" : "en";
    struct wf_material_need need = choose_audience(page, model, material);
    wf_put_text(model, "language", locale);
    wf_put_flag(model, "has_spanish", has_spanish);
    wf_put_flag(model, "has_choices", has_spanish || need.category);
    wf_put_text(model, "preview", render(page, material, locale, &need));
}

static void put_findings(struct page *page, json_t *model, const struct materials_version *version)
{
    const json_t *problems =
        materials_put_findings(page, model, version->kind, materials_typed(page, version));
    /* The stored text is what gets published, even if a later release reads the outline otherwise. */
    if (version->text[0])
        return;
    json_t *mistakes = staff_put_list(model, "mistakes");
    FOR_EACH_IN (problem, problems)
        wf_append(mistakes, json_string(materials_finding(page, problem)));
    if (json_array_size(mistakes) == 0)
        wf_append(mistakes, json_string(TEXT_SAVE_AGAIN));
}

void materials_preview(struct page *page)
{
    struct materials_version version;
    if (!materials_open(page, &version))
        return;
    if (!version.head && !version.revision) {
        page_done(page, staff_url(page, "/materials#%s", page->id), NULL);
        return;
    }
    json_t *model = materials_version_model(page, &version);
    wf_put_flag(model, "may_retire",
                version.is_ours && !version.is_retired &&
                    (version.is_draft || !version.refusal[0]));
    if (version.head) {
        struct materials_usage usage = materials_usage(page, &version.catalog.book, version.kind);
        wf_put(model, "row",
               materials_status_row(page, &version.catalog.book, &usage, version.head));
    }
    if (version.is_draft && !version.refusal[0])
        put_findings(page, model, &version);
    materials_put_exam_notes(page, model, &version);
    struct wf_material *material = materials_parse(&version);
    if (material)
        put_preview(page, model, material, version.spanish[0] != '\0');
    wf_material_free(material);
    page_show(page, "materials_preview.html", materials_kind_name(version.kind), model);
}
