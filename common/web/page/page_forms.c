/* Works on the forms in a page's finished HTML, so that no template has to remember anything.  page_restore_form puts
 * back what the visitor chose or typed, and page_find_kept_form prepares the form that the language switch sends.
 * The HTML is our own: people's text in it has no raw quote or angle bracket. */
#include "page_site.h"

#include "wf_json_array.h"
#include "wf_language.h"

#include <string.h>

#include "page_kit_texts.def"

/* Returns a copy of the tag at `at`, without its ">". */
static char *tag_at(const char *at)
{
    return g_strndup(at, strcspn(at, ">"));
}

/* Returns a copy of the value, which is still escaped, or NULL. */
static char *attribute(const char *tag, const char *name)
{
    g_autofree char *start = g_strdup_printf(" %s=\"", name);
    const char *at = strstr(tag, start);
    return at ? g_strndup(at + strlen(start), strcspn(at + strlen(start), "\"")) : NULL;
}

enum control { NO_CONTROL, BUTTON, TEXT, AREA, LIST, BOX, RADIO, FILE_INPUT };

static enum control control_of(const char *tag)
{
    static const struct {
        const char *type;
        enum control control;
    } inputs[] = {{" type=\"hidden\"", NO_CONTROL}, {" type=\"button\"", NO_CONTROL},
                  {" type=\"submit\"", BUTTON},     {" type=\"checkbox\"", BOX},
                  {" type=\"radio\"", RADIO},       {" type=\"file\"", FILE_INPUT}};
    for (size_t i = 0; i < G_N_ELEMENTS(inputs); i++) {
        if (strstr(tag, inputs[i].type))
            return inputs[i].control;
    }
    return g_str_has_prefix(tag, "<button")     ? BUTTON
           : !strstr(tag, " name=\"")           ? NO_CONTROL
           : g_str_has_prefix(tag, "<input")    ? TEXT
           : g_str_has_prefix(tag, "<textarea") ? AREA
           : g_str_has_prefix(tag, "<select")   ? LIST
                                                : NO_CONTROL;
}

/* ---- putting back what was sent ---- */

struct restoring {
    struct page *page;
    const json_t *typed; /* as in struct page_base */
    json_t *chosen;      /* for each field so far, the set of its escaped values */
    json_t *used;     /* for each field of this form, how many of its typed values have a place */
    const char *list; /* the name of the enclosing <select>, or NULL */
    GArray *folds;    /* for each enclosing <details>, where " open" would go, or 0 */
    GString *out;
};

/* Appends a tag.  The attribute `old`, such as " checked", is left out, and `new` is added. */
static void append_changed(GString *out, const char *tag, const char *old, const char *new)
{
    bool is_quoted = false;
    while (*tag) {
        is_quoted ^= *tag == '"';
        if (!is_quoted && g_str_has_prefix(tag, old))
            tag += strlen(old);
        else
            g_string_append_c(out, *tag++);
    }
    g_string_append(out, new);
}

/* What was typed must not come back out of sight. */
static void unfold(struct restoring *form)
{
    for (guint i = form->folds->len; form->typed && i-- > 0;) {
        gssize *place = &g_array_index(form->folds, gssize, i);
        if (*place)
            g_string_insert(form->out, *place, " open");
        *place = 0;
    }
}

/* The escaped text of the next control with this name, since several may share it.  NULL: none was sent. */
static const char *next_typed(struct restoring *form, const char *name)
{
    int64_t used = wf_number_in(form->used, name);
    const json_t *value = json_array_get(json_object_get(form->typed, name), (size_t)used);
    wf_put_number(form->used, name, used + 1);
    return value ? page_escape(form->page, json_string_value(value)) : NULL;
}

/* NULL if the field was not sent. */
static const json_t *chosen_of(struct restoring *form, const char *name)
{
    const json_t *values =
        json_object_get(form->typed ? form->typed : page_base(form->page)->fields, name);
    if (values && !json_object_get(form->chosen, name)) {
        json_t *set = json_object();
        FOR_EACH_IN (value, values)
            wf_put_flag(set, page_escape(form->page, json_string_value(value)), true);
        wf_put(form->chosen, name, set);
    }
    return json_object_get(form->chosen, name);
}

static void append_choice(struct restoring *form, const char *tag, const char *name,
                          const char *mark)
{
    g_autofree char *value = attribute(tag, "value");
    const json_t *chosen = name ? chosen_of(form, name) : NULL;
    bool is_set = json_object_get(chosen, value ? value : "on");
    /* A browser sends nothing for a box that was cleared. */
    bool is_cleared =
        control_of(tag) == BOX &&
        (form->typed || (page_base(form->page)->is_post && page_has_problems(form->page)));
    if (is_set && !strstr(tag, mark) && g_strcmp0(value, "") != 0)
        unfold(form);
    if (chosen || is_cleared)
        append_changed(form->out, tag, mark, is_set ? mark : "");
    else
        g_string_append(form->out, tag);
}

/* No page can choose a file for its visitor, so it says that the input is empty, also to a screen reader there. */
static void append_emptied_file(struct restoring *form, const char *tag)
{
    struct page *page = form->page;
    g_autofree char *id = attribute(tag, "id"), *hints = attribute(tag, "aria-describedby");
    const char *note = page_format(page, "%s-switch-error", id ? id : "file");
    g_string_append_printf(form->out, "<p class=\"note\" id=\"%s\" role=\"status\">%s</p>", note,
                           wf_in(page_base(page)->locale, TEXT_CHOOSE_FILE_AGAIN));
    append_changed(form->out, tag,
                   page_format(page, " aria-describedby=\"%s\"", hints ? hints : ""),
                   page_format(page, " aria-describedby=\"%s\"",
                               page_join(page, note, " ", hints ? hints : "")));
}

/* A question of page_ask_sure() is seldom shown again in the other language, but a yes to it goes on with the form. */
static void carry_yeses(struct restoring *form)
{
    json_t *typed = page_base(form->page)->typed;
    for (void *at = json_object_iter(typed); at; at = json_object_iter_next(typed, at)) {
        const char *name = json_object_iter_key(at);
        if (g_str_has_prefix(name, "sure-") && !json_object_get(form->chosen, name))
            g_string_append(form->out, page_hidden(form->page, name, page_field(form->page, name)));
    }
}

/* Appends the tag at `at`, restored, and returns where the HTML goes on. */
static const char *append_restored(struct restoring *form, const char *at)
{
    struct page *page = form->page;
    g_autofree char *tag = tag_at(at), *name = attribute(tag, "name");
    enum control control = control_of(tag);
    bool has_one_value = control == TEXT || control == AREA || control == LIST;
    const char *text = form->typed && has_one_value ? next_typed(form, name) : NULL,
               *rest = at + strlen(tag);
    if (g_str_has_prefix(tag, "</form") && json_object_size(form->used)) {
        carry_yeses(form);
        (void)json_object_clear(form->used);
    }
    if (control == BOX || control == RADIO) {
        append_choice(form, tag, name, " checked");
    } else if (g_str_has_prefix(tag, "<option ")) {
        append_choice(form, tag, form->list, " selected");
    } else if (control == TEXT && text) {
        g_autofree char *drawn = attribute(tag, "value");
        if (strcmp(drawn ? drawn : "", text) != 0)
            unfold(form);
        append_changed(form->out, tag, page_format(page, " value=\"%s\"", drawn ? drawn : ""),
                       page_format(page, " value=\"%s\"", text));
    } else if (control == AREA && text) {
        if (text[0] && !g_strstr_len(rest, (gssize)strcspn(rest, "<"), text))
            unfold(form);
        /* A browser drops a line break at the beginning. */
        g_string_append_printf(form->out, "%s>%s%s", tag, text[0] == '\n' ? "\n" : "", text);
        rest += strcspn(rest, "<");
    } else if (control == FILE_INPUT && form->typed) {
        append_emptied_file(form, tag);
    } else {
        g_string_append(form->out, tag);
    }
    if (control == LIST || g_str_has_prefix(tag, "</select"))
        form->list = page_own(page, g_strdup(name));
    if (control == LIST && text && !strstr(tag, " multiple"))
        wf_put(form->chosen, name, json_pack("{s:b}", text, true));
    if (g_str_has_prefix(tag, "<details"))
        g_array_append_vals(form->folds,
                            &(gssize){strstr(tag, " open") ? 0 : (gssize)form->out->len}, 1);
    if (g_str_has_prefix(tag, "</details"))
        g_array_set_size(form->folds, MAX(form->folds->len, 1) - 1);
    return rest;
}

const char *page_restore_form(struct page *page, const char *html)
{
    const struct page_base *web = page_base(page);
    if (!web->typed && !(web->site->style->restores_choices && json_object_size(web->fields)))
        return html;
    json_auto_t *chosen = json_object(), *used = json_object();
    g_autoptr(GArray) folds = g_array_new(false, false, sizeof(gssize));
    struct restoring form = {page, web->typed, chosen, used, NULL, folds, g_string_new(NULL)};
    for (const char *at; (at = strchr(html, '<'));) {
        g_string_append_len(form.out, html, at - html);
        html = append_restored(&form, at);
    }
    return page_own(page, g_string_free(g_string_append(form.out, html), false));
}

/* ---- the form that the language switch sends ---- */

static void put_attribute(json_t *model, const char *member, const char *tag, const char *name)
{
    g_autofree char *value = attribute(tag, name);
    wf_put_text(model, member, value);
}

/* The model of the form at `form`, as in page_find_kept_form(). */
static json_t *describe_form(const char *form)
{
    const char *end = strstr(form, "</form>");
    g_autofree char *head = tag_at(form);
    json_t *model = json_object();
    put_attribute(model, "id", head, "id");
    put_attribute(model, "action", head, "action");
    wf_put_flag(model, "is_get", !strstr(head, " method=\"post\""));
    for (const char *at = form; at && at < end; at = strchr(at + 1, '<')) {
        g_autofree char *tag = tag_at(at);
        enum control control = control_of(tag);
        if (control == BUTTON && !json_object_get(model, "button_name")) {
            put_attribute(model, "button_name", tag, "name");
            put_attribute(model, "button_value", tag, "value");
        } else if (control == FILE_INPUT) {
            wf_put_flag(model, "has_file", true);
        } else if (control > BUTTON) {
            wf_put_flag(model, "has_typing", true);
        }
    }
    return model;
}

int page_find_kept_form(GString *html, bool carries_form, json_t *layout, struct wf_error *error)
{
    json_auto_t *kept = NULL;
    gssize place = 0;
    for (const char *at = strstr(html->str, "<form"); at; at = strstr(at + 1, "<form")) {
        json_auto_t *form = describe_form(at);
        bool has_typing = wf_flag_in(form, "has_typing");
        if (has_typing && wf_flag_in(kept, "has_typing"))
            return wf_fail(error, WF_BROKEN, "%s", "two forms have something to type or choose");
        if (wf_flag_in(kept, "has_typing") ||
            !(has_typing || carries_form || wf_flag_in(form, "has_file")))
            continue;
        json_decref(kept);
        kept = json_incref(form);
        place = at - html->str + (gssize)strlen("<form");
    }
    if (kept && !wf_text_in(kept, "id")[0]) {
        g_string_insert(html, place, " id=\"kept\"");
        wf_put_text(kept, "id", "kept");
    }
    wf_put(layout, "kept_form", json_incref(kept));
    return 0;
}
