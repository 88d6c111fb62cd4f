/* Parses an exam form with libconfuse, from a file of deploy/exam/forms or from a version that was published in the
 * workspace.  A form has prompts (a vignette and its questions), the criteria of its rubric, and a bank of comments on
 * those criteria.  Each value is checked as it is copied into `struct wf_exam_form`, and the first mistake ends the
 * reading. */
#include "wf_exam_form.h"

#include "form_file.h"
#include "wf_conf_file.h"

#include "endorse/v1/events.pb-c.h"

#include <glib.h>
#include <string.h>

#define CANARY_LANGUAGE "qaa" /* a private-use code, which only the canary's readers have */

/* ---- values ---- */

static bool is_clean(const char *text)
{
    for (const char *at = text; *at; at++)
        if ((unsigned char)*at < ' ' && *at != '\n')
            return false;
    return true;
}

static int take_text(cfg_t *cfg, const char *key, const char *text, char *to, size_t size,
                     struct wf_error *error)
{
    size_t length = text ? strlen(text) : 0;
    if (!length)
        return wf_conf_wrong(cfg, error, "%s is missing or empty", key);
    if (!is_clean(text))
        return wf_conf_wrong(cfg, error, "%s holds a control character", key);
    if (length >= size)
        return wf_conf_wrong(cfg, error, "%s has %zu bytes; at most %zu are shown", key, length,
                             size - 1);
    memcpy(to, text, length + 1);
    return 0;
}

static int read_text(cfg_t *cfg, const char *key, char *to, size_t size, struct wf_error *error)
{
    return take_text(cfg, key, cfg_getstr(cfg, key), to, size, error);
}

static int read_optional(cfg_t *cfg, const char *key, char *to, size_t size, struct wf_error *error)
{
    const char *text = cfg_getstr(cfg, key);
    return text && text[0] ? take_text(cfg, key, text, to, size, error) : 0;
}

static int read_slug(cfg_t *cfg, const char *key, const char *text,
                     char to[static WF_EXAM_ID_MAX + 1], struct wf_error *error)
{
    size_t length = text ? strspn(text, "abcdefghijklmnopqrstuvwxyz0123456789-") : 0;
    if (!length || length > WF_EXAM_ID_MAX || text[length] || text[0] == '-')
        return wf_conf_wrong(cfg, error, "%s: 1 to %d of a-z, 0-9 and -", key, WF_EXAM_ID_MAX);
    memcpy(to, text, length + 1);
    return 0;
}

/* ---- prompts ---- */

static int read_prompt(cfg_t *section, struct wf_exam_prompt *prompt, struct wf_error *error)
{
    unsigned names = cfg_size(section, "names");
    if (read_slug(section, "prompt", cfg_title(section), prompt->id, error) ||
        read_text(section, "title", prompt->title, sizeof prompt->title, error) ||
        read_text(section, "vignette", prompt->vignette, sizeof prompt->vignette, error) ||
        read_text(section, "question", prompt->question, sizeof prompt->question, error))
        return -1;
    if (names > WF_EXAM_NAMES_MAX)
        return wf_conf_wrong(section, error, "a prompt has at most %d names", WF_EXAM_NAMES_MAX);
    for (unsigned i = 0; i < names; i++)
        if (take_text(section, "names", cfg_getnstr(section, "names", i), prompt->names[i],
                      sizeof prompt->names[i], error))
            return -1;
    prompt->name_count = (int32_t)names;
    prompt->is_required = cfg_getbool(section, "required") == cfg_true;
    return 0;
}

static int read_answer_count(cfg_t *cfg, struct wf_exam_form *form, struct wf_error *error)
{
    long count = cfg_size(cfg, "answer") ? cfg_getint(cfg, "answer") : form->prompt_count;
    int32_t required = 0;
    for (int32_t i = 0; i < form->prompt_count; i++)
        required += form->prompts[i].is_required;
    if (count < MAX(required, 1) || count > form->prompt_count)
        return wf_conf_wrong(cfg, error, "answer must be %d to %d", MAX(required, 1),
                             form->prompt_count);
    form->answer_count = (int32_t)count;
    return 0;
}

static int read_prompts(cfg_t *cfg, struct wf_exam_form *form, struct wf_error *error)
{
    unsigned count = cfg_size(cfg, "prompt");
    if (count < 1 || count > WF_EXAM_PROMPTS_MAX)
        return wf_conf_wrong(cfg, error, "a form has 1 to %d prompts", WF_EXAM_PROMPTS_MAX);
    for (unsigned i = 0; i < count; i++)
        if (read_prompt(cfg_getnsec(cfg, "prompt", i), &form->prompts[i], error))
            return -1;
    form->prompt_count = (int32_t)count;
    return read_answer_count(cfg, form, error);
}

/* ---- the rubric ---- */

static int read_criterion(cfg_t *section, struct wf_exam_criterion *criterion,
                          struct wf_error *error)
{
    long min = cfg_getint(section, "least"), max = cfg_getint(section, "most");
    if (read_slug(section, "criterion", cfg_title(section), criterion->id, error) ||
        read_text(section, "title", criterion->title, sizeof criterion->title, error) ||
        read_optional(section, "guidance", criterion->guidance, sizeof criterion->guidance, error))
        return -1;
    if (min < 0 || max <= min || max - min >= WF_EXAM_LEVELS_MAX || max > 1000)
        return wf_conf_wrong(section, error,
                             "least and most are whole points, at most %d levels apart",
                             WF_EXAM_LEVELS_MAX);
    criterion->min = (int32_t)min;
    criterion->max = (int32_t)max;
    long floor = cfg_getint(section, "floor");
    if (floor && (floor <= min || floor > max))
        return wf_conf_wrong(section, error, "floor must be %ld to %ld", min + 1, max);
    criterion->floor = (int32_t)floor;
    if (cfg_size(section, "levels") != (unsigned)(max - min + 1))
        return wf_conf_wrong(section, error, "levels: one sentence for each of %ld to %ld points",
                             min, max);
    for (unsigned i = 0; i < cfg_size(section, "levels"); i++)
        if (take_text(section, "levels", cfg_getnstr(section, "levels", i), criterion->levels[i],
                      sizeof criterion->levels[i], error))
            return -1;
    return 0;
}

static int read_pass_percent(cfg_t *cfg, struct wf_exam_form *form, struct wf_error *error)
{
    if (cfg_size(cfg, "pass_percent") == 0)
        return 0;
    long percent = cfg_getint(cfg, "pass_percent");
    if (percent < 1 || percent > 100)
        return wf_conf_wrong(cfg, error, "pass_percent must be 1 to 100");
    form->pass_percent = (int32_t)percent;
    return 0;
}

static int read_criteria(cfg_t *cfg, struct wf_exam_form *form, struct wf_error *error)
{
    unsigned count = cfg_size(cfg, "criterion");
    if (count < 1 || count > WF_EXAM_CRITERIA_MAX)
        return wf_conf_wrong(cfg, error, "a rubric has 1 to %d criteria", WF_EXAM_CRITERIA_MAX);
    for (unsigned i = 0; i < count; i++)
        if (read_criterion(cfg_getnsec(cfg, "criterion", i), &form->criteria[i], error))
            return -1;
    form->criterion_count = (int32_t)count;
    form->has_rubric_in_letter = cfg_getbool(cfg, "rubric_in_letter") == cfg_true;
    return read_pass_percent(cfg, form, error);
}

static int read_comment(cfg_t *section, const struct wf_exam_form *form,
                        struct wf_exam_comment *comment, struct wf_error *error)
{
    if (read_slug(section, "comment", cfg_title(section), comment->id, error) ||
        read_slug(section, "criterion", cfg_getstr(section, "criterion"), comment->criterion,
                  error) ||
        read_text(section, "text", comment->text, sizeof comment->text, error))
        return -1;
    if (wf_exam_criterion_find(form, comment->criterion) < 0)
        return wf_conf_wrong(section, error, "comment \"%s\": there is no such criterion",
                             comment->id);
    return 0;
}

static int read_comments(cfg_t *cfg, struct wf_exam_form *form, struct wf_error *error)
{
    unsigned count = cfg_size(cfg, "comment");
    if (count > WF_EXAM_COMMENTS_MAX)
        return wf_conf_wrong(cfg, error, "a comment bank has at most %d comments",
                             WF_EXAM_COMMENTS_MAX);
    for (unsigned i = 0; i < count; i++)
        if (read_comment(cfg_getnsec(cfg, "comment", i), form, &form->comments[i], error))
            return -1;
    form->comment_count = (int32_t)count;
    return 0;
}

/* ---- the file ---- */

static int read_categories(cfg_t *cfg, struct wf_exam_form *form, struct wf_error *error)
{
    unsigned bits = 0;
    if (form_read_bits(cfg, "categories", &endorse__v1__category__descriptor, &bits, error))
        return -1;
    form->categories = (uint16_t)bits;
    return bits ? 0 : wf_conf_wrong(cfg, error, "categories must name at least one");
}

static int read_form(cfg_t *cfg, struct wf_exam_form *form, struct wf_error *error)
{
    if (read_slug(cfg, "name", cfg_getstr(cfg, "name"), form->name, error) ||
        read_slug(cfg, "rule_pack", cfg_getstr(cfg, "rule_pack"), form->rule_pack, error) ||
        read_text(cfg, "title", form->title, sizeof form->title, error) ||
        read_text(cfg, "language", form->language, sizeof form->language, error) ||
        read_optional(cfg, "introduction", form->introduction, sizeof form->introduction, error) ||
        read_categories(cfg, form, error))
        return -1;
    if (read_prompts(cfg, form, error) || read_criteria(cfg, form, error))
        return -1;
    return read_comments(cfg, form, error);
}

static int read_source(struct wf_material *material, struct wf_error *error)
{
    enum { LIST = CFGF_MULTI | CFGF_TITLE | CFGF_NO_TITLE_DUPES };
    static cfg_opt_t prompt[] = {
        CFG_STR("title", NULL, CFGF_NONE),          CFG_STR("vignette", NULL, CFGF_NONE),
        CFG_STR("question", NULL, CFGF_NONE),       CFG_STR_LIST("names", NULL, CFGF_NONE),
        CFG_BOOL("required", cfg_false, CFGF_NONE), CFG_END()};
    static cfg_opt_t criterion[] = {CFG_STR("title", NULL, CFGF_NONE),
                                    CFG_STR("guidance", NULL, CFGF_NONE),
                                    CFG_INT("least", 0, CFGF_NONE),
                                    CFG_INT("most", 0, CFGF_NONE),
                                    CFG_STR_LIST("levels", NULL, CFGF_NONE),
                                    CFG_INT("floor", 0, CFGF_NONE),
                                    CFG_END()};
    static cfg_opt_t comment[] = {CFG_STR("criterion", NULL, CFGF_NONE),
                                  CFG_STR("text", NULL, CFGF_NONE), CFG_END()};
    static const cfg_opt_t options[] = {CFG_STR("name", NULL, CFGF_NONE),
                                        CFG_STR("title", NULL, CFGF_NONE),
                                        CFG_STR("language", NULL, CFGF_NONE),
                                        CFG_STR("rule_pack", NULL, CFGF_NONE),
                                        CFG_STR("introduction", NULL, CFGF_NONE),
                                        CFG_STR_LIST("categories", NULL, CFGF_NONE),
                                        CFG_SEC("prompt", prompt, LIST),
                                        CFG_SEC("criterion", criterion, LIST),
                                        CFG_SEC("comment", comment, LIST),
                                        CFG_STR("association", "", CFGF_NONE),
                                        CFG_BOOL("rubric_in_letter", cfg_false, CFGF_NONE),
                                        CFG_INT("answer", 0, CFGF_NODEFAULT),
                                        CFG_INT("pass_percent", 0, CFGF_NODEFAULT),
                                        CFG_END()};
    static const struct wf_conf_kind kind = {options, NULL};
    cfg_t *file = NULL;
    if (wf_conf_file_parse(material->source.text, material->source.path, &kind, NULL, &file, error))
        return -1;
    int result =
        form_read_association(file, material, error) ? -1 : read_form(file, material->body, error);
    (void)cfg_free(file);
    return result;
}

int wf_exam_form_parse(struct wf_material *material, const struct wf_materials *others,
                       struct wf_error *error)
{
    struct wf_exam_form *form = material->body = g_new0(struct wf_exam_form, 1);
    form->material = material;
    if (read_source(material, error))
        return -1;
    if (material->origin == WF_MATERIAL_PUBLISHED)
        (void)g_strlcpy(form->name, material->name, sizeof form->name);
    else if (strcmp(form->language, CANARY_LANGUAGE) == 0)
        material->origin = WF_MATERIAL_CANARY;
    if (wf_exam_form_named(others, form->name))
        return wf_fail(error, WF_CONFIG, "%s: exam form %s is already in another file",
                       material->source.path, form->name);
    (void)g_strlcpy(material->name, form->name, sizeof material->name);
    (void)g_strlcpy(material->title, form->title, sizeof material->title);
    material->categories = form->categories;
    return 0;
}
