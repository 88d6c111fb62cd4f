/* Templates, with what the kit adds to every model, and forms filled in again as they were sent. */
#include "staff_visit.h"

#include "staff_assets.h"
#include "wf_log.h"
#include "wf_template.h"

const char *staff_escape(struct staff_page *page, const char *text)
{
    json_auto_t *model = json_object();
    struct wf_buffer html = {0};
    wf_put_text(model, "text", text);
    WF_ASSERT(wf_template_render(wf_bytes_of("{{text}}"), model, &html, NULL) == 0);
    return staff_own_buffer(page, &html);
}

/* ---- the kit's names ---- */

static const char *problem_of(struct staff_page *page, const char *field)
{
    const json_t *problems = visit_of(page)->run.problems;
    for (size_t i = 0; i < json_array_size(problems); i++) {
        if (strcmp(wf_text_in(json_array_get(problems, i), "field"), field) == 0)
            return wf_text_in(json_array_get(problems, i), "sentence");
    }
    return NULL;
}

const char *staff_error_of(struct staff_page *page, const char *field)
{
    const char *problem = problem_of(page, field);
    if (!problem)
        return "";
    return staff_format(page, "<p class=\"error\" id=\"%s-error\">%s</p>",
                        staff_escape(page, field), staff_escape(page, problem));
}

const char *staff_invalid_of(struct staff_page *page, const char *field)
{
    if (!problem_of(page, field))
        return "";
    return staff_format(page, " aria-invalid=\"true\" aria-describedby=\"%s-error\"",
                        staff_escape(page, field));
}

/* NULL: the name is not the kit's. */
static const char *value_of(struct staff_page *page, const char *name)
{
    const char *field = strchr(name, '_') ? strchr(name, '_') + 1 : "";
    if (g_str_has_prefix(name, "typed_"))
        return staff_field(page, field);
    if (g_str_has_prefix(name, "error_"))
        return staff_error_of(page, field);
    if (g_str_has_prefix(name, "invalid_"))
        return staff_invalid_of(page, field);
    if (strcmp(name, "form") == 0)
        return staff_hidden(page, STAFF_TOKEN_FIELD, staff_token(page));
    if (strcmp(name, "reason_field") == 0)
        return staff_render(page, "reason_field.html", NULL);
    if (strcmp(name, "base") == 0)
        return staff_format(page, "/staff/%s", page->association);
    return strcmp(name, "here") == 0 ? visit_of(page)->path : NULL;
}

static void add_names(struct staff_page *page, const char *template_text, json_t *model)
{
    for (const char *at = strstr(template_text, "{{"); at; at = strstr(at, "{{")) {
        at += strspn(at, "{&#^");
        g_autofree char *name = g_strndup(at, strcspn(at, "}"));
        bool was_sent = g_str_has_prefix(name, "typed_") &&
                        json_object_get(visit_of(page)->fields, name + strlen("typed_"));
        const char *value = was_sent || !json_object_get(model, name) ? value_of(page, name) : NULL;
        if (value)
            wf_put_text(model, name, value);
    }
    if (page->role == STAFF_AUDITOR || !json_object_get(model, "can_act"))
        wf_put_flag(model, "can_act", page->role != STAFF_AUDITOR);
}

const char *staff_render(struct staff_page *page, const char *name, json_t *model)
{
    if (staff_is_waiting(page))
        return "";
    struct wf_bytes text = wf_asset_bytes(staff_assets, name);
    json_auto_t *whole = model ? json_copy(model) : json_object();
    struct wf_buffer html = {0};
    struct wf_error error = {0};
    add_names(page, (const char *)text.data, whole);
    if (wf_template_render(text, whole, &html, &error) && !visit_of(page)->run.failure) {
        wf_log(WF_LOG_PAGE_BROKEN, "template=%s why=%s", name, error.text);
        visit_of(page)->run.failure = STAFF_BROKEN;
    }
    return staff_own_buffer(page, &html);
}

/* ---- choices.  The HTML is our own: people's text in it has no raw quote or angle bracket. ---- */

static const char *attribute(struct staff_page *page, const char *tag, const char *name)
{
    const char *at = strstr(tag, staff_format(page, " %s=\"", name));
    if (!at)
        return NULL;
    at = strchr(at, '"') + 1;
    return staff_own(page, g_strndup(at, strcspn(at, "\"")));
}

/* Appends the tag, without its ">", with or without the mark. */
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
static const json_t *chosen_of(struct staff_page *page, json_t *sets, const char *field)
{
    const json_t *values = json_object_get(visit_of(page)->fields, field);
    if (values && !json_object_get(sets, field)) {
        json_t *set = json_object();
        for (size_t i = 0; i < json_array_size(values); i++)
            wf_put_flag(set, staff_escape(page, json_string_value(json_array_get(values, i))),
                        true);
        wf_put(sets, field, set);
    }
    return json_object_get(sets, field);
}

static void append_choice(struct staff_page *page, json_t *sets, const char *tag,
                          const char *select, struct wf_buffer *out)
{
    bool is_option = g_str_has_prefix(tag, "<option "), is_box = strstr(tag, " type=\"checkbox\"");
    bool is_input = is_box || strstr(tag, " type=\"radio\"");
    const char *field = is_input ? attribute(page, tag, "name") : is_option ? select : NULL;
    const char *value = field ? attribute(page, tag, "value") : NULL;
    const json_t *chosen = field ? chosen_of(page, sets, field) : NULL;
    /* A browser sends nothing for a box that was cleared. */
    if (chosen || (is_box && page->is_post && staff_has_problems(page)))
        append_marked(out, tag, is_option ? " selected" : " checked",
                      json_object_get(chosen, value ? value : "on"));
    else
        wf_buffer_text(out, tag);
}

const char *staff_restore_choices(struct staff_page *page, const char *html)
{
    json_auto_t *sets = json_object();
    struct wf_buffer out = {0};
    const char *select = NULL;
    if (!json_object_size(visit_of(page)->fields))
        return html;
    for (const char *at = strchr(html, '<'); at; at = strchr(html, '<')) {
        g_autofree char *tag = g_strndup(at, strcspn(at, ">"));
        wf_buffer_append(&out, html, (size_t)(at - html));
        if (g_str_has_prefix(tag, "<select") || g_str_has_prefix(tag, "</select"))
            select = attribute(page, tag, "name");
        append_choice(page, sets, tag, select, &out);
        html = at + strlen(tag);
    }
    wf_buffer_text(&out, html);
    return staff_own_buffer(page, &out);
}

/* ---- paging ---- */

size_t staff_offset(struct staff_page *page)
{
    guint64 number = 1;
    (void)g_ascii_string_to_unsigned(staff_field(page, "page"), 10, 1, G_MAXUINT16, &number, NULL);
    return (number - 1) * STAFF_PAGE_ROWS;
}

const char *staff_page_url(struct staff_page *page, size_t offset)
{
    g_auto(GStrv) pairs = g_strsplit(visit_of(page)->query, "&", -1);
    struct wf_buffer url = {0};
    wf_buffer_format(&url, "%s?", visit_of(page)->path);
    for (char **pair = pairs; *pair; pair++) {
        if (!g_str_has_prefix(*pair, "page="))
            wf_buffer_format(&url, "%s&", *pair);
    }
    wf_buffer_format(&url, "page=%zu", offset / STAFF_PAGE_ROWS + 1);
    return staff_own_buffer(page, &url);
}

const char *staff_pages(struct staff_page *page, size_t total)
{
    size_t offset = MIN(staff_offset(page), total), end = MIN(offset + STAFF_PAGE_ROWS, total);
    json_t *model = staff_keep(page, json_object());
    if (!offset && end == total)
        return "";
    wf_put_text(model, "first", wf_number(offset + 1));
    wf_put_text(model, "last", wf_number(end));
    wf_put_optional(model, "total", offset < end ? wf_number(total) : NULL);
    wf_put_optional(model, "previous", offset ? staff_page_url(page, offset - 1) : NULL);
    wf_put_optional(model, "next", end < total ? staff_page_url(page, end) : NULL);
    return staff_render(page, "pages.html", model);
}
