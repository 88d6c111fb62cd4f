/* Turns a page's template and model into HTML.  page_render joins the included templates, translates them, and adds the
 * names that every template may use: typed_<field>, error_<field>, and invalid_<field> for a form's fields, and a few
 * such as "problems".  page_restore_choices then marks the boxes, radio buttons, and options in the finished HTML as
 * they were sent, so that a form with a problem comes back as it was filled in. */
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

/* ---- choices.  The HTML is our own: people's text in it has no raw quote or angle bracket. ---- */

static const char *attribute(struct page *page, const char *tag, const char *name)
{
    const char *at = strstr(tag, page_format(page, " %s=\"", name));
    if (!at)
        return NULL;
    at = strchr(at, '"') + 1;
    return page_own(page, g_strndup(at, strcspn(at, "\"")));
}

/* Appends an HTML tag without its ">".  The attribute `mark`, such as " checked", is removed, and
 * added again if `is_set`. */
static void append_marked(struct wf_buffer *out, const char *tag, const char *mark, bool is_set)
{
    bool is_quoted = false;
    while (*tag) {
        is_quoted ^= *tag == '"';
        if (!is_quoted && g_str_has_prefix(tag, mark))
            tag += strlen(mark);
        else
            wf_buffer_append(out, tag++, 1);
    }
    wf_buffer_text(out, is_set ? mark : "");
}

/* The escaped values of a field, as a set; NULL if it was not sent. */
static const json_t *chosen_of(struct page *page, json_t *sets, const char *field)
{
    const json_t *values = json_object_get(page_base(page)->fields, field);
    if (values && !json_object_get(sets, field)) {
        json_t *set = json_object();
        FOR_EACH_IN (value, values)
            wf_put_flag(set, page_escape(page, json_string_value(value)), true);
        wf_put(sets, field, set);
    }
    return json_object_get(sets, field);
}

/* Appends a tag without its ">".  A box, radio button, or option is marked as its field was sent.  `select` names
 * the enclosing <select>, if any, and `sets` is the cache of chosen_of. */
static void append_choice(struct page *page, json_t *sets, const char *tag, const char *select,
                          struct wf_buffer *out)
{
    bool is_option = g_str_has_prefix(tag, "<option "), is_box = strstr(tag, " type=\"checkbox\"");
    bool is_input = is_box || strstr(tag, " type=\"radio\"");
    const char *field = is_input ? attribute(page, tag, "name") : is_option ? select : NULL;
    const char *value = field ? attribute(page, tag, "value") : NULL;
    const json_t *chosen = field ? chosen_of(page, sets, field) : NULL;
    /* A browser sends nothing for a box that was cleared. */
    const struct page_base *web = page_base(page);
    if (chosen || (is_box && (web->is_post ? page_has_problems(page) : web->has_form)))
        append_marked(out, tag, is_option ? " selected" : " checked",
                      json_object_get(chosen, value ? value : "on"));
    else
        wf_buffer_text(out, tag);
}

const char *page_restore_choices(struct page *page, const char *html)
{
    json_auto_t *sets = json_object();
    struct wf_buffer out = {0};
    const char *select = NULL;
    if (!json_object_size(page_base(page)->fields))
        return html;
    for (const char *at = strchr(html, '<'); at; at = strchr(at + 1, '<')) {
        bool is_select = g_str_has_prefix(at, "<select") || g_str_has_prefix(at, "</select");
        if (!g_str_has_prefix(at, "<input") && !g_str_has_prefix(at, "<option ") && !is_select)
            continue;
        g_autofree char *tag = g_strndup(at, strcspn(at, ">"));
        wf_buffer_append(&out, html, (size_t)(at - html));
        if (is_select)
            select = attribute(page, tag, "name");
        append_choice(page, sets, tag, select, &out);
        html = at + strlen(tag);
        at = html - 1;
    }
    wf_buffer_text(&out, html);
    return page_own_buffer(page, &out);
}

json_t *page_main_form(struct page *page, const char *html)
{
    const char *form = strstr(html, "<form id=\"typed\""),
               *end = form ? strstr(form, "</form>") : NULL;
    for (const char *at = form; end && at < end; at = strchr(at + 1, '<')) {
        if (!g_str_has_prefix(at, "<button") && !g_str_has_prefix(at, "<input type=\"submit\""))
            continue;
        g_autofree char *button = g_strndup(at, strcspn(at, ">"));
        json_t *model = json_object();
        wf_put_text(model, "action", attribute(page, form, "action"));
        wf_put_text(model, "button_name", attribute(page, button, "name"));
        wf_put_text(model, "button_value", attribute(page, button, "value"));
        return model;
    }
    return NULL;
}
