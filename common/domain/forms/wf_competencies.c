#include "wf_competencies.h"

#include "form_file.h"
#include "wf_form.h"
#include "wf_language.h"
#include "wf_list.h"
#include "wf_member.h"
#include "wf_say.h"

#include "endorse/v1/events.pb-c.h"

#include <glib.h>
#include <string.h>

#include "competency_texts.def"

enum { TEXT_MOST = 200 };

static const struct {
    const char *code, *title;
} areas[] = {{"theory", TEXT_AREA_THEORY},
             {"law", TEXT_AREA_LAW},
             {"systems", TEXT_AREA_SYSTEMS},
             {"direct-service", TEXT_AREA_DIRECT_SERVICE},
             {"working-with-others", TEXT_AREA_WORKING_WITH_OTHERS},
             {"communicating", TEXT_AREA_COMMUNICATING},
             {"thinking", TEXT_AREA_THINKING},
             {"reflection", TEXT_AREA_REFLECTION},
             {"administration", TEXT_AREA_ADMINISTRATION}};
enum { AREAS = sizeof areas / sizeof areas[0] };

static bool has_bit(const json_t *item, const char *name, int bit)
{
    int64_t bits = wf_number_in(item, name);
    return bits == 0 || (bits >> bit & 1) != 0;
}

static json_t *items_for(const json_t *list, const char *locale, int category, int age_line)
{
    const json_t *all = json_object_get(list, "items");
    bool is_spanish = g_strcmp0(wf_language_known(locale), "es") == 0;
    json_t *items = json_array();
    for (size_t area = 0; area < AREAS; area++) {
        FOR_EACH_IN (item, all) {
            const char *text = is_spanish && json_object_get(item, "es") ? "es" : "text";
            if (strcmp(wf_text_in(item, "area"), areas[area].code) == 0 &&
                has_bit(item, "categories", category) && has_bit(item, "age_lines", age_line))
                (void)json_array_append_new(items, json_pack("{s:s s:s s:s s:s}", "code",
                                                             wf_text_in(item, "code"), "area",
                                                             areas[area].code, "areaTitle",
                                                             wf_in(locale, areas[area].title),
                                                             "text", wf_text_in(item, text)));
        }
    }
    return items;
}

static const json_t *list_in_force(const struct wf_materials *lists, const char *association,
                                   wf_date on)
{
    const struct wf_material *own = NULL, *common = NULL;
    FOR_EACH_MATERIAL (list, lists, WF_MATERIAL_COMPETENCIES) {
        const struct wf_material **best = list->association[0] ? &own : &common;
        if (list->origin != WF_MATERIAL_PUBLISHED && wf_material_serves(list, association) &&
            list->from <= on && (!*best || list->from > (*best)->from))
            *best = list;
    }
    if (own)
        return own->body;
    return common ? common->body : NULL;
}

void wf_competencies_say(const struct wf_materials *lists, const char *association, wf_date on,
                         const json_t *codes, struct wf_buffer *text)
{
    const json_t *items = json_object_get(list_in_force(lists, association, on), "items");
    for (size_t i = 0; i < json_array_size(codes); i++) {
        const char *code = json_string_value(json_array_get(codes, i));
        const json_t *item = wf_list_find(items, "code", code);
        wf_buffer_format(text, "%s%s", i ? "; " : "", item ? wf_text_in(item, "text") : code);
    }
}

json_t *wf_competencies_in(const struct wf_materials *lists, const char *locale,
                           const char *association, int category, int age_line, wf_date on)
{
    const json_t *list = list_in_force(lists, association, on);
    return json_pack("{s:O* s:o}", "version", json_object_get(list, "version"), "items",
                     items_for(list, locale, category, age_line));
}

/* ---- the files ---- */

static int read_item(cfg_t *section, json_t *items, struct wf_error *error)
{
    const char *code = cfg_title(section), *area = cfg_getstr(section, "area"),
               *text = cfg_getstr(section, "text");
    unsigned categories = 0, age_lines = 0;
    size_t place = 0;
    while (place < AREAS && strcmp(area, areas[place].code) != 0)
        place++;
    if (!form_is_slug(code))
        return wf_conf_wrong(section, error, "item \"%.40s\": a code is 1 to %d of a-z, 0-9 and -",
                             code, WF_FORM_ID_MAX);
    if (place == AREAS)
        return wf_conf_wrong(section, error, "item \"%s\": there is no area \"%.40s\"", code, area);
    if (form_read_bits(section, "categories", &endorse__v1__category__descriptor, &categories,
                       error) ||
        form_read_bits(section, "age_lines", &endorse__v1__age_line__descriptor, &age_lines, error))
        return -1;
    if (!text[0] || strlen(text) > TEXT_MOST ||
        json_array_append_new(items, json_pack("{s:s s:s s:s s:i s:i}", "code", code, "area", area,
                                               "text", text, "categories", (int)categories,
                                               "age_lines", (int)age_lines)))
        return wf_conf_wrong(section, error, "item \"%s\" needs a text of 1 to %d bytes", code,
                             TEXT_MOST);
    return 0;
}

static bool is_too_long(const json_t *list)
{
    bool is = false;
    for (unsigned category = 1; category < endorse__v1__category__descriptor.n_values; category++) {
        for (unsigned line = 1; line < endorse__v1__age_line__descriptor.n_values; line++) {
            json_auto_t *items = items_for(list, NULL, (int)category, (int)line);
            is |= json_array_size(items) > WF_COMPETENCIES_MAX;
        }
    }
    return is;
}

static int read_list(cfg_t *file, struct wf_material *material, const struct wf_materials *others,
                     struct wf_error *error)
{
    long version = cfg_getint(file, "version");
    wf_date from = WF_NO_DATE;
    if (!wf_date_parse(cfg_getstr(file, "from"), &from) || from == WF_NO_DATE)
        return wf_conf_wrong(file, error, "from must be a date like 2026-01-01");
    if (version < 1)
        return wf_conf_wrong(file, error, "version must be 1 or more");
    if (form_read_association(file, material, error))
        return -1;
    material->from = from;
    if (material->origin != WF_MATERIAL_PUBLISHED)
        (void)g_snprintf(material->name, sizeof material->name, "%s.%s",
                         material->association[0] ? material->association : "network",
                         cfg_getstr(file, "from"));
    if (wf_material_named(others, WF_MATERIAL_COMPETENCIES, material->name, 0))
        return wf_conf_wrong(file, error, "another list begins on the same day; change from");
    json_t *list = material->body =
        json_pack("{s:I s:[]}", "version", (json_int_t)version, "items");
    for (unsigned i = 0; i < cfg_size(file, "item"); i++) {
        if (read_item(cfg_getnsec(file, "item", i), json_object_get(list, "items"), error))
            return -1;
    }
    if (is_too_long(list))
        return wf_conf_wrong(file, error, "a category can have %d items at most",
                             WF_COMPETENCIES_MAX);
    return 0;
}

static int take_spanish(cfg_t *file, const json_t *items, struct wf_error *error)
{
    FOR_EACH_IN (item, items) {
        const char *code = wf_text_in(item, "code");
        cfg_t *section = cfg_gettsec(file, "item", code);
        const char *text = section ? cfg_getstr(section, "text") : "";
        if (!text[0] || strlen(text) > TEXT_MOST ||
            json_object_set_new(item, "es", json_string(text)))
            return wf_conf_wrong(section ? section : file, error,
                                 "item \"%s\" needs a text of 1 to %d bytes", code, TEXT_MOST);
    }
    if (cfg_size(file, "item") != json_array_size(items))
        return wf_conf_wrong(file, error, "it has an item that the English list lacks");
    return 0;
}

static int read_spanish(const json_t *list, const struct wf_material_source *source,
                        struct wf_error *error)
{
    static cfg_opt_t item_options[] = {CFG_STR("text", "", CFGF_NONE), CFG_END()};
    static const cfg_opt_t options[] = {
        CFG_SEC("item", item_options, CFGF_MULTI | CFGF_TITLE | CFGF_NO_TITLE_DUPES), CFG_END()};
    static const struct wf_conf_kind kind = {options, NULL};
    cfg_t *file = NULL;
    if (!source->text)
        return 0;
    if (wf_conf_file_parse(source->text, source->path, &kind, NULL, &file, error))
        return -1;
    int result = take_spanish(file, json_object_get(list, "items"), error);
    (void)cfg_free(file);
    return result;
}

int wf_competencies_parse(struct wf_material *material, const struct wf_materials *others,
                          struct wf_error *error)
{
    static cfg_opt_t item_options[] = {CFG_STR("area", "", CFGF_NONE),
                                       CFG_STR("text", "", CFGF_NONE),
                                       CFG_STR_LIST("categories", NULL, CFGF_NONE),
                                       CFG_STR_LIST("age_lines", NULL, CFGF_NONE), CFG_END()};
    static const cfg_opt_t options[] = {
        CFG_STR("association", "", CFGF_NONE), CFG_INT("version", 0, CFGF_NONE),
        CFG_STR("from", "", CFGF_NONE),
        CFG_SEC("item", item_options, CFGF_MULTI | CFGF_TITLE | CFGF_NO_TITLE_DUPES), CFG_END()};
    static const struct wf_conf_kind kind = {options, NULL};
    cfg_t *file = NULL;
    if (wf_conf_file_parse(material->source.text, material->source.path, &kind, NULL, &file, error))
        return -1;
    int result = read_list(file, material, others, error);
    (void)cfg_free(file);
    return result ? -1 : read_spanish(material->body, &material->spanish_source, error);
}
