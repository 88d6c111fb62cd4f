/* Parses a rating form with libconfuse, from a file of deploy/forms or from a version that was published in the
 * workspace.  A form has its texts, its sections ("domain" in the file), a scale of choices, and the items that a rater
 * scores.  A Spanish translation is parsed as a second whole form, which may differ only in its words. */
#include "wf_form.h"

#include "form_file.h"

#include "endorse/v1/events.pb-c.h"

#include <glib.h>
#include <limits.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

/* Texts of the whole form: a key of the file and the member of the same name. */
#define FORM_TEXTS(X)                                                                              \
    X(title)                                                                                       \
    X(introduction)                                                                                \
    X(privacy_waived)                                                                              \
    X(privacy_not_waived)                                                                          \
    X(not_enough_label)                                                                            \
    X(item_remark_label)                                                                           \
    X(remarks_label)                                                                               \
    X(recommendation_question)                                                                     \
    X(recommend_label)                                                                             \
    X(do_not_recommend_label)                                                                      \
    X(decline_question)

/* Further such texts, which a form may lack. */
#define FORM_MORE_TEXTS(X)                                                                         \
    X(privacy_nothing)                                                                             \
    X(privacy_form)

struct text_key {
    const char *name;
    size_t offset, size;
};
static const struct text_key form_texts[] = {
#define X(member)                                                                                  \
    {#member, offsetof(struct wf_form, member), sizeof(((struct wf_form *)NULL)->member)},
    FORM_TEXTS(X) FORM_MORE_TEXTS(X)
#undef X
};
enum {
#define X(member) +1
    FORM_TEXTS_NEEDED = 0 FORM_TEXTS(X)
#undef X
};

/* Refuses, with its line, a text that is empty or has characters that a page must not show. */
static int check_text(cfg_t *cfg, cfg_opt_t *option)
{
    const char *text = cfg_opt_getnstr(option, cfg_opt_size(option) - 1);
    if (!text || !*text) {
        cfg_error(cfg, "%s must not be empty", option->name);
        return -1;
    }
    for (const char *at = text; *at; at++)
        if ((unsigned char)*at < ' ' && *at != '\n') {
            cfg_error(cfg, "%s holds a control character", option->name);
            return -1;
        }
    return 0;
}

static int copy_text(cfg_t *cfg, const char *key, char *to, size_t size, struct wf_error *error)
{
    const char *text = cfg_getstr(cfg, key);
    size_t length = text ? strlen(text) : 0;
    if (!length)
        return wf_conf_wrong(cfg, error, "%s is missing", key);
    if (length >= size)
        return wf_conf_wrong(cfg, error, "%s has %zu bytes; at most %zu are shown", key, length,
                             size - 1);
    memcpy(to, text, length + 1);
    return 0;
}

bool form_is_slug(const char *text)
{
    size_t length = strspn(text, "abcdefghijklmnopqrstuvwxyz0123456789-");
    return length > 0 && length <= WF_FORM_ID_MAX && !text[length] && text[0] != '-';
}

static int read_number(cfg_t *cfg, const char *key, long min, long max, int32_t *number,
                       struct wf_error *error)
{
    long value = cfg_getint(cfg, key);
    if (value < min || value > max)
        return wf_conf_wrong(cfg, error, "%s must be %ld to %ld", key, min, max);
    *number = (int32_t)value;
    return 0;
}

int form_read_bits(cfg_t *cfg, const char *key, const ProtobufCEnumDescriptor *names,
                   unsigned *bits, struct wf_error *error)
{
    *bits = 0;
    for (unsigned i = 0; i < cfg_size(cfg, key); i++) {
        const char *name = cfg_getnstr(cfg, key, i);
        const ProtobufCEnumValue *value = protobuf_c_enum_descriptor_get_value_by_name(names, name);
        if (!value || value->value <= 0)
            return wf_conf_wrong(cfg, error, "%s: there is no \"%.40s\"", key, name);
        *bits |= 1u << value->value;
    }
    return 0;
}

int form_read_association(cfg_t *cfg, struct wf_material *material, struct wf_error *error)
{
    if (g_strlcpy(material->association, cfg_getstr(cfg, "association"),
                  sizeof material->association) >= sizeof material->association)
        return wf_conf_wrong(cfg, error, "association must be a code, such as \"MassAIMH\"");
    return 0;
}

static int read_section(cfg_t *cfg, struct wf_form_section *section, struct wf_error *error)
{
    const char *id = cfg_title(cfg), *guidance = cfg_getstr(cfg, "guidance");
    if (!form_is_slug(id))
        return wf_conf_wrong(cfg, error, "domain \"%.40s\": an id is 1 to %d of a-z, 0-9 and -", id,
                             WF_FORM_ID_MAX);
    (void)g_strlcpy(section->id, id, sizeof section->id);
    if (guidance && copy_text(cfg, "guidance", section->guidance, sizeof section->guidance, error))
        return -1;
    return copy_text(cfg, "title", section->title, sizeof section->title, error);
}

/* Earlier releases knew only these sections, and stored a rating's means in this order, whatever the file's. */
static const char *const fixed_sections[] = {"reflection", "working-with-others", "thinking"};

static bool has_fixed_order(cfg_t *cfg, unsigned count, const struct wf_material *material)
{
    bool is_fixed =
        material->origin != WF_MATERIAL_PUBLISHED && count == G_N_ELEMENTS(fixed_sections);
    for (size_t i = 0; is_fixed && i < G_N_ELEMENTS(fixed_sections); i++)
        is_fixed = cfg_gettsec(cfg, "domain", fixed_sections[i]) != NULL;
    return is_fixed;
}

static int read_sections(cfg_t *cfg, struct wf_form *form, struct wf_error *error)
{
    unsigned count = cfg_size(cfg, "domain");
    if (count < 1 || count > WF_FORM_SECTIONS_MAX)
        return wf_conf_wrong(cfg, error, "a form has 1 to %d domains", WF_FORM_SECTIONS_MAX);
    bool is_fixed = has_fixed_order(cfg, count, form->material);
    for (unsigned i = 0; i < count; i++) {
        cfg_t *section = is_fixed && i < G_N_ELEMENTS(fixed_sections)
                             ? cfg_gettsec(cfg, "domain", fixed_sections[i])
                             : cfg_getnsec(cfg, "domain", i);
        if (read_section(section, &form->sections[i], error))
            return -1;
    }
    form->section_count = (int32_t)count;
    return 0;
}

/* -1 if the form has no such section. */
static int32_t section_index(const struct wf_form *form, const char *id)
{
    for (int32_t i = 0; i < form->section_count; i++) {
        if (g_strcmp0(form->sections[i].id, id) == 0)
            return i;
    }
    return -1;
}

static int read_scale(cfg_t *cfg, struct wf_form *form, struct wf_error *error)
{
    unsigned count = cfg_size(cfg, "choice");
    if (count < 2 || count > WF_FORM_SCALE_MAX)
        return wf_conf_wrong(cfg, error, "a scale has 2 to %d choices", WF_FORM_SCALE_MAX);
    for (unsigned i = 0; i < count; i++) {
        cfg_t *section = cfg_getnsec(cfg, "choice", i);
        char *end = NULL;
        long value = strtol(cfg_title(section), &end, 10);
        bool ascends = i == 0 || value > form->scale[i - 1].value;
        if (*end || value < 1 || value > 100 || !ascends)
            return wf_conf_wrong(section, error,
                                 "choice \"%.40s\": values are whole numbers 1 to 100, ascending; "
                                 "0 is \"not enough information\"",
                                 cfg_title(section));
        form->scale[i].value = (int32_t)value;
        if (copy_text(section, "label", form->scale[i].label, sizeof form->scale[i].label, error))
            return -1;
    }
    form->scale_count = (int32_t)count;
    return 0;
}

static int read_item(cfg_t *section, const struct wf_form *form, struct wf_form_item *item,
                     struct wf_error *error)
{
    const char *id = cfg_title(section);
    if (!form_is_slug(id))
        return wf_conf_wrong(section, error, "item \"%.40s\": an id is 1 to %d of a-z, 0-9 and -",
                             id, WF_FORM_ID_MAX);
    memcpy(item->id, id, strlen(id) + 1);
    item->section = section_index(form, cfg_getstr(section, "domain"));
    if (item->section < 0)
        return wf_conf_wrong(section, error, "item \"%s\" needs one of the form's domains", id);
    if (form_read_bits(section, "categories", &endorse__v1__category__descriptor, &item->categories,
                       error) ||
        form_read_bits(section, "age_lines", &endorse__v1__age_line__descriptor, &item->age_lines,
                       error))
        return -1;
    return copy_text(section, "text", item->text, sizeof item->text, error);
}

static int read_items(cfg_t *cfg, struct wf_form *form, struct wf_error *error)
{
    unsigned count = cfg_size(cfg, "item");
    if (count < 1 || count > WF_FORM_ITEMS_MAX)
        return wf_conf_wrong(cfg, error, "a form has 1 to %d items", WF_FORM_ITEMS_MAX);
    for (unsigned i = 0; i < count; i++) {
        if (read_item(cfg_getnsec(cfg, "item", i), form, &form->items[i], error))
            return -1;
    }
    form->item_count = (int32_t)count;
    return 0;
}

static int read_limits(cfg_t *cfg, struct wf_form *form, struct wf_error *error)
{
    form->item_remarks = cfg_getbool(cfg, "item_remarks") == cfg_true;
    form->reviewers_read_declines = cfg_getbool(cfg, "reviewers_read_declines") == cfg_true;
    if (read_number(cfg, "remarks_max", 1, WF_FORM_REMARKS_TOTAL_MAX, &form->remarks_max, error))
        return -1;
    if (form->item_remarks &&
        read_number(cfg, "item_remark_max", 1, 4000, &form->item_remark_max, error))
        return -1;
    return 0;
}

static int read_form(cfg_t *cfg, struct wf_material *material, struct wf_form *form,
                     struct wf_error *error)
{
    unsigned categories, age_lines;
    if (copy_text(cfg, "name", form->name, sizeof form->name, error))
        return -1;
    if (!form_is_slug(form->name))
        return wf_conf_wrong(cfg, error, "name: 1 to %d of a-z, 0-9 and -", WF_FORM_ID_MAX);
    if (!wf_date_parse(cfg_getstr(cfg, "from"), &material->from))
        return wf_conf_wrong(cfg, error, "from must be a date like 2026-01-01");
    if (read_number(cfg, "version", 1, 1000000, &form->version, error) ||
        form_read_association(cfg, material, error) ||
        form_read_bits(cfg, "categories", &endorse__v1__category__descriptor, &categories, error) ||
        form_read_bits(cfg, "age_lines", &endorse__v1__age_line__descriptor, &age_lines, error))
        return -1;
    material->categories = (uint16_t)categories;
    material->age_lines = (uint8_t)age_lines;
    for (size_t i = 0; i < sizeof form_texts / sizeof form_texts[0]; i++)
        if ((i < FORM_TEXTS_NEEDED || cfg_getstr(cfg, form_texts[i].name)) &&
            copy_text(cfg, form_texts[i].name, (char *)form + form_texts[i].offset,
                      form_texts[i].size, error))
            return -1;
    if (read_sections(cfg, form, error) || read_scale(cfg, form, error) ||
        read_items(cfg, form, error))
        return -1;
    return read_limits(cfg, form, error);
}

static void prepare(cfg_t *file)
{
    static const char *const checked[] = {"domain|title", "domain|guidance", "choice|label",
                                          "item|text"};
    for (size_t i = 0; i < sizeof form_texts / sizeof form_texts[0]; i++)
        (void)cfg_set_validate_func(file, form_texts[i].name, check_text);
    for (size_t i = 0; i < sizeof checked / sizeof checked[0]; i++)
        (void)cfg_set_validate_func(file, checked[i], check_text);
}

static int read_source(const struct wf_material_source *source, struct wf_material *material,
                       struct wf_form *form, struct wf_error *error)
{
    static cfg_opt_t domain_options[] = {CFG_STR("title", NULL, CFGF_NONE),
                                         CFG_STR("guidance", NULL, CFGF_NONE), CFG_END()};
    static cfg_opt_t choice_options[] = {CFG_STR("label", NULL, CFGF_NONE), CFG_END()};
    static cfg_opt_t item_options[] = {CFG_STR("domain", NULL, CFGF_NONE),
                                       CFG_STR("text", NULL, CFGF_NONE),
                                       CFG_STR_LIST("categories", NULL, CFGF_NONE),
                                       CFG_STR_LIST("age_lines", NULL, CFGF_NONE), CFG_END()};
    enum { LIST = CFGF_MULTI | CFGF_TITLE | CFGF_NO_TITLE_DUPES };
    static const cfg_opt_t options[] = {
#define X(member) CFG_STR(#member, NULL, CFGF_NONE),
        FORM_TEXTS(X) FORM_MORE_TEXTS(X)
#undef X
            CFG_STR("name", NULL, CFGF_NONE),
        CFG_STR("association", "", CFGF_NONE),
        CFG_STR("from", "", CFGF_NONE),
        CFG_INT("version", 0, CFGF_NONE),
        CFG_STR_LIST("categories", NULL, CFGF_NONE),
        CFG_STR_LIST("age_lines", NULL, CFGF_NONE),
        CFG_BOOL("item_remarks", cfg_false, CFGF_NONE),
        CFG_BOOL("reviewers_read_declines", cfg_false, CFGF_NONE),
        CFG_INT("item_remark_max", 0, CFGF_NONE),
        CFG_INT("remarks_max", 0, CFGF_NONE),
        CFG_SEC("domain", domain_options, LIST),
        CFG_SEC("choice", choice_options, LIST),
        CFG_SEC("item", item_options, LIST),
        CFG_END()};
    static const struct wf_conf_kind kind = {options, prepare};
    cfg_t *file = NULL;
    if (wf_conf_file_parse(source->text, source->path, &kind, NULL, &file, error))
        return -1;
    int result = read_form(file, material, form, error);
    (void)cfg_free(file);
    return result;
}

/* An answer must mean the same, and be promised the same, in either language. */
static bool differs_only_in_words(const struct wf_form *one, const struct wf_form *other)
{
    bool same =
        one->item_count == other->item_count && one->scale_count == other->scale_count &&
        one->section_count == other->section_count && one->item_remarks == other->item_remarks &&
        one->item_remark_max == other->item_remark_max && one->remarks_max == other->remarks_max &&
        !one->privacy_nothing[0] == !other->privacy_nothing[0] &&
        !one->privacy_form[0] == !other->privacy_form[0];
    for (int32_t i = 0; same && i < one->scale_count; i++)
        same = one->scale[i].value == other->scale[i].value;
    for (int32_t i = 0; same && i < one->item_count; i++)
        same = strcmp(one->items[i].id, other->items[i].id) == 0 &&
               one->items[i].section == other->items[i].section;
    return same;
}

static int read_spanish(struct wf_material *material, struct wf_error *error)
{
    const struct wf_form *form = material->body;
    struct wf_form *spanish = material->spanish = g_new0(struct wf_form, 1);
    struct wf_material unused = {0}; /* The English form says whose it is, and for whom. */
    spanish->material = material;
    if (read_source(&material->spanish_source, &unused, spanish, error))
        return -1;
    spanish->version = form->version;
    memcpy(spanish->name, form->name, sizeof spanish->name);
    for (int32_t i = 0; i < form->item_count; i++) {
        spanish->items[i].categories = form->items[i].categories;
        spanish->items[i].age_lines = form->items[i].age_lines;
    }
    if (differs_only_in_words(form, spanish))
        return 0;
    g_autofree char *name = g_path_get_basename(material->source.path);
    return wf_fail(error, WF_CONFIG, "%s: only its words may differ from ../%s",
                   material->spanish_source.path, name);
}

static bool has_item_for(const struct wf_form *form, int category, int age_line)
{
    for (int32_t i = 0; i < form->item_count; i++) {
        if (wf_form_item_is_for(&form->items[i], category, age_line))
            return true;
    }
    return false;
}

/* Raters get another form where this one would ask them nothing. */
static void find_gaps(struct wf_material *material)
{
    for (int age_line = 0; age_line < (int)G_N_ELEMENTS(material->gaps); age_line++) {
        for (int category = 0; category < (int)sizeof material->gaps[0] * CHAR_BIT; category++) {
            if (!has_item_for(material->body, category, age_line))
                material->gaps[age_line] |= (uint16_t)(1u << category);
        }
    }
}

int wf_form_parse(struct wf_material *material, const struct wf_materials *others,
                  struct wf_error *error)
{
    struct wf_form *form = material->body = g_new0(struct wf_form, 1);
    form->material = material;
    if (read_source(&material->source, material, form, error))
        return -1;
    if (material->origin == WF_MATERIAL_PUBLISHED)
        (void)g_strlcpy(form->name, material->name, sizeof form->name);
    if (wf_form_named(others, form->name, form->version))
        return wf_fail(error, WF_CONFIG, "%s: form %s version %d is already in another file",
                       material->source.path, form->name, form->version);
    (void)g_strlcpy(material->name, form->name, sizeof material->name);
    (void)g_strlcpy(material->title, form->title, sizeof material->title);
    material->version = form->version;
    find_gaps(material);
    return material->spanish_source.text ? read_spanish(material, error) : 0;
}
