/* Turns a page's template and model into HTML.  page_render joins the included templates, translates them, and adds the
 * names that every template may use: typed_<field>, error_<field>, and invalid_<field> for a form's fields, and a few
 * such as "problems". */
#include "page_site.h"

#include "wf_json_array.h"
#include "wf_language.h"
#include "wf_template.h"

const char *page_escape(struct page *page, const char *text)
{
    json_auto_t *model = json_object();
    struct wf_buffer html = {0};
    wf_put_text(model, "text", text);
    WF_ASSERT(wf_template_render(wf_bytes_of("{{text}}"), model, &html, NULL) == 0);
    return page_own_buffer(page, &html);
}

/* ---- the kit's names ---- */

static const char *problem_of(struct page *page, const char *field)
{
    const json_t *problem = wf_array_find(page_base(page)->run.problems, "field", field);
    return problem ? wf_text_in(problem, "sentence") : NULL;
}

const char *page_error_of(struct page *page, const char *field)
{
    const char *problem = problem_of(page, field),
               *box = wf_text_in(wf_array_find(page_base(page)->run.boxes, "field", field), "html");
    if (!problem)
        return page_format(page, "%s", box);
    return page_format(page, "<p class=\"error\" id=\"%s-error\">%s</p>%s",
                       page_escape(page, field), page_escape(page, problem), box);
}

const char *page_invalid_of(struct page *page, const char *field)
{
    if (!problem_of(page, field))
        return "";
    return page_format(page, " aria-invalid=\"true\" aria-describedby=\"%s-error\"",
                       page_escape(page, field));
}

/* NULL: the name is not the kit's. */
static const char *value_of(struct page *page, const char *name)
{
    const char *field = strchr(name, '_') ? strchr(name, '_') + 1 : "";
    if (g_str_has_prefix(name, "typed_"))
        return page_field(page, field);
    if (g_str_has_prefix(name, "error_"))
        return page_error_of(page, field);
    if (g_str_has_prefix(name, "invalid_"))
        return page_invalid_of(page, field);
    return strcmp(name, "here") == 0 ? page_base(page)->path : NULL;
}

/* Adds to the model each of the kit's names that the template uses.  A value that the model has already is kept,
 * except that typed_<field> is replaced by what the visitor sent. */
static void add_names(struct page *page, const char *template_text, json_t *model)
{
    const struct page_base *web = page_base(page);
    for (const char *at = strstr(template_text, "{{"); at; at = strstr(at, "{{")) {
        char name[WF_TEMPLATE_NAME_MAX + 1];
        at += strspn(at, "{&#?^");
        size_t length = strcspn(at, "}");
        if (*at == '/' || length >= sizeof name)
            continue;
        memcpy(name, at, length);
        name[length] = '\0';
        bool was_sent = g_str_has_prefix(name, "typed_") &&
                        json_object_get(web->fields, name + strlen("typed_"));
        if (json_object_get(model, name) && !was_sent)
            continue;
        const char *value = value_of(page, name);
        if (value)
            wf_put_text(model, name, value);
        else if (strcmp(name, "problems") == 0)
            json_object_set(model, name, web->run.problems);
        else if (strcmp(name, "has_problems") == 0)
            wf_put_flag(model, name, page_has_problems(page));
        else if (web->site->style->add_name)
            web->site->style->add_name(page, model, name);
    }
}

/* Appends a template in one language, with each {{>other.html}} replaced by that template. */
static void assemble(const struct wf_asset *assets, const char *name, const char *locale,
                     struct wf_buffer *text)
{
    struct wf_bytes rest = wf_asset_bytes(assets, name);
    for (const uint8_t *open; (open = memmem(rest.data, rest.length, "{{>", 3));) {
        const char *inner = (const char *)open + 3;
        g_autofree char *other = g_strndup(inner, strcspn(inner, "}"));
        size_t before = (size_t)(open - rest.data), used = before + strlen(other) + strlen("{{>}}");
        wf_language_template(locale, (struct wf_bytes){rest.data, before}, text);
        assemble(assets, other, locale, text);
        rest = (struct wf_bytes){rest.data + used, rest.length - used};
    }
    wf_language_template(locale, rest, text);
}

int page_template(const struct wf_asset *assets, const char *name, const char *locale,
                  const json_t *model, struct wf_buffer *html, struct wf_error *error)
{
    struct wf_buffer text = {0};
    assemble(assets, name, locale, &text);
    int result = wf_template_render(wf_buffer_bytes(&text), model, html, error);
    wf_buffer_fini(&text);
    return result;
}

const char *page_render(struct page *page, const char *name, json_t *model)
{
    struct page_base *web = page_base(page);
    if (page_is_waiting(page))
        return "";
    json_auto_t *whole = model ? json_copy(model) : json_object();
    struct wf_buffer text = {0}, html = {0};
    struct wf_error error = {0};
    assemble(web->site->style->assets, name, web->locale, &text);
    add_names(page, wf_buffer_string(&text), whole);
    if (wf_template_render(wf_buffer_bytes(&text), whole, &html, &error) && !web->run.failure) {
        page_report_failure(page, "template=%s why=%s", name, error.text);
        web->run.failure = PAGE_BROKEN;
    }
    wf_buffer_fini(&text);
    return page_own_buffer(page, &html);
}
