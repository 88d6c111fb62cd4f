/* An association's list of competencies: what an endorsed person should know or be able to do, as items under areas.
 * The first half picks a list, and gives its items for one category, age line, and language.  The second half parses a
 * list and its Spanish translation with libconfuse.
 *
 * A list's `body` is JSON: {version, areas: [{code, title, es}], items: [{code, area, text, es, categories,
 * age_lines}]}.  The last two are sets of bits, in which 0 stands for all. */
#include "wf_competencies.h"

#include "form_file.h"
#include "wf_address.h"
#include "wf_form.h"
#include "wf_format_text.h"
#include "wf_json_array.h"
#include "wf_language.h"
#include "wf_member.h"

#include "endorse/v1/events.pb-c.h"

#include <glib.h>
#include <string.h>

#include "competency_texts.def"

/* The areas of a list that names none of its own. */
static const struct {
    const char *code, *title;
} usual_areas[] = {{"theory", TEXT_AREA_THEORY},
                   {"law", TEXT_AREA_LAW},
                   {"systems", TEXT_AREA_SYSTEMS},
                   {"direct-service", TEXT_AREA_DIRECT_SERVICE},
                   {"working-with-others", TEXT_AREA_WORKING_WITH_OTHERS},
                   {"communicating", TEXT_AREA_COMMUNICATING},
                   {"thinking", TEXT_AREA_THINKING},
                   {"reflection", TEXT_AREA_REFLECTION},
                   {"administration", TEXT_AREA_ADMINISTRATION}};

static bool has_bit(const json_t *item, const char *name, int bit)
{
    int64_t bits = wf_number_in(item, name);
    return bits == 0 || (bits >> bit & 1) != 0;
}

static bool is_for(const json_t *item, int category, int age_line)
{
    return has_bit(item, "categories", category) && has_bit(item, "age_lines", age_line);
}

static const json_t *items_of(const struct wf_material *list)
{
    return list ? json_object_get(list->body, "items") : NULL;
}

size_t wf_competencies_count(const struct wf_material *list, int category, int age_line)
{
    size_t count = 0;
    FOR_EACH_IN (item, items_of(list)) {
        count += is_for(item, category, age_line);
    }
    return count;
}

static const char *translated(const json_t *object, const char *name, const char *locale)
{
    bool is_spanish = g_strcmp0(wf_language_known(locale), "es") == 0;
    return wf_text_in(object, is_spanish && json_object_get(object, "es") ? "es" : name);
}

json_t *wf_competencies_in(const struct wf_material *list, const char *locale, int category,
                           int age_line)
{
    if (!list)
        return json_pack("{s:[]}", "items");
    json_t *items = json_array();
    FOR_EACH_IN (area, json_object_get(list->body, "areas")) {
        const char *code = wf_text_in(area, "code");
        FOR_EACH_IN (item, items_of(list)) {
            if (strcmp(wf_text_in(item, "area"), code) == 0 && is_for(item, category, age_line))
                wf_append(items,
                          json_pack("{s:s s:s s:s s:s}", "code", wf_text_in(item, "code"), "area",
                                    code, "areaTitle", translated(area, "title", locale), "text",
                                    translated(item, "text", locale)));
        }
    }
    /* Nobody numbers published lists, but a portal may tell lists apart by their versions. */
    json_int_t version = list->origin == WF_MATERIAL_PUBLISHED
                             ? list->since / WF_SECOND
                             : wf_number_in(list->body, "version");
    return json_pack("{s:I s:o}", "version", version, "items", items);
}

json_t *wf_competencies_areas(const json_t *items)
{
    json_t *areas = json_array(), *area = NULL;
    FOR_EACH_IN (item, items) {
        if (strcmp(wf_text_in(area, "area"), wf_text_in(item, "area")) != 0) {
            area = json_pack("{s:s s:s s:s s:[]}", "area", wf_text_in(item, "area"), "area_title",
                             wf_text_in(item, "areaTitle"), "first", wf_text_in(item, "code"),
                             "items");
            wf_append(areas, area);
        }
        wf_append(json_object_get(area, "items"), json_incref(item));
        wf_put_more(area, "covered", wf_number_in(item, "entries") > 0);
        wf_put_more(area, "total", 1);
        wf_put_flag(area, "has_gaps", wf_number_in(area, "covered") < wf_number_in(area, "total"));
    }
    return areas;
}

json_t *wf_competencies_page(const struct wf_material *list, const char *locale, int category,
                             int age_line)
{
    json_auto_t *shown = wf_competencies_in(list, locale, category, age_line);
    return json_pack("{s:o s:b s:[]}", "areas",
                     wf_competencies_areas(json_object_get(shown, "items")), "can_edit", false,
                     "by");
}

const struct wf_material *wf_competencies_by_date(const struct wf_materials *book,
                                                  const char *association, wf_date on)
{
    const struct wf_material *own = NULL, *common = NULL;
    FOR_EACH_MATERIAL (list, book, WF_MATERIAL_COMPETENCIES) {
        const struct wf_material **best = list->association[0] ? &own : &common;
        if (list->origin != WF_MATERIAL_PUBLISHED && wf_material_serves(list, association) &&
            list->from <= on && (!*best || list->from > (*best)->from))
            *best = list;
    }
    return own ? own : common;
}

/* Finds a code in the association's other lists.  A code does not say which category it is for, so wf_material_choose()
 * gets copies of the lists without their limits to categories and age lines. */
static const json_t *find_elsewhere(const struct wf_materials *book,
                                    const struct wf_material_need *need, const char *code)
{
    g_autoptr(GPtrArray) copies = g_ptr_array_new_with_free_func(g_free);
    const struct wf_material *latest = NULL;
    FOR_EACH_MATERIAL (list, book, WF_MATERIAL_COMPETENCIES) {
        if (!wf_material_serves(list, need->association) ||
            wf_material_is_withheld(book, list, need->association, need->now) ||
            !wf_array_find(items_of(list), "code", code))
            continue;
        struct wf_material *copy = g_memdup2(list, sizeof *list);
        copy->categories = copy->age_lines = 0;
        g_ptr_array_add(copies, copy);
        if (!latest || list->since > latest->since)
            latest = list;
    }
    struct wf_materials having = {.all = (struct wf_material **)copies->pdata,
                                  .count = copies->len};
    const struct wf_material *chosen = wf_material_choose(&having, WF_MATERIAL_COMPETENCIES, need);
    return wf_array_find(items_of(chosen ? chosen : latest), "code", code);
}

void wf_competencies_format(const struct wf_materials *book, const struct wf_material *list,
                            const struct wf_material_need *need, const json_t *codes,
                            struct wf_buffer *text)
{
    for (size_t i = 0; i < json_array_size(codes); i++) {
        const char *code = json_string_value(json_array_get(codes, i));
        const json_t *item = wf_array_find(items_of(list), "code", code);
        if (!item)
            item = find_elsewhere(book, need, code);
        wf_buffer_format(text, "%s%s", i ? "; " : "", item ? wf_text_in(item, "text") : code);
    }
}

/* ---- the files ---- */

/* The sections that have words for people, and so a translation. */
static const struct worded {
    const char *section, *key;
    size_t max;
} area_words = {"area", "title", WF_COMPETENCY_AREA_TITLE_MAX},
  item_words = {"item", "text", WF_COMPETENCY_TEXT_MAX};

/* Sets the object's `member` from the section of its code. */
static int read_words(cfg_t *file, const struct worded *kind, json_t *object, const char *member,
                      struct wf_error *error)
{
    const char *code = wf_text_in(object, "code");
    cfg_t *section = cfg_gettsec(file, kind->section, code);
    const char *text = section ? cfg_getstr(section, kind->key) : "";
    if (!text[0] || strlen(text) > kind->max ||
        json_object_set_new(object, member, json_string(text)))
        return wf_conf_wrong(section ? section : file, error,
                             "%s \"%s\" needs a %s of 1 to %zu bytes", kind->section, code,
                             kind->key, kind->max);
    return 0;
}

static int read_areas(cfg_t *file, json_t *areas, struct wf_error *error)
{
    unsigned count = cfg_size(file, "area");
    if (count > WF_COMPETENCY_AREAS_MAX)
        return wf_conf_wrong(file, error, "a list can have %d areas at most",
                             WF_COMPETENCY_AREAS_MAX);
    for (size_t i = 0; count == 0 && i < G_N_ELEMENTS(usual_areas); i++)
        wf_append(areas,
                  json_pack("{s:s s:s s:s}", "code", usual_areas[i].code, "title",
                            usual_areas[i].title, "es", wf_in("es-US", usual_areas[i].title)));
    for (unsigned i = 0; i < count; i++) {
        cfg_t *section = cfg_getnsec(file, "area", i);
        if (!form_is_slug(cfg_title(section)))
            return wf_conf_wrong(section, error,
                                 "area \"%.40s\": a code is 1 to %d of a-z, 0-9 and -",
                                 cfg_title(section), WF_FORM_ID_MAX);
        wf_append(areas, json_pack("{s:s}", "code", cfg_title(section)));
        if (read_words(file, &area_words, json_array_get(areas, i), "title", error))
            return -1;
    }
    return 0;
}

static int read_item(cfg_t *file, unsigned index, const json_t *list, struct wf_error *error)
{
    cfg_t *section = cfg_getnsec(file, "item", index);
    const char *code = cfg_title(section), *area = cfg_getstr(section, "area");
    unsigned categories = 0, age_lines = 0;
    if (!form_is_slug(code) && (!wf_id_is_valid(code) || strlen(code) > WF_COMPETENCY_CODE_MAX))
        return wf_conf_wrong(section, error,
                             "item \"%.40s\": a code is 1 to %d letters, digits, dots, and "
                             "hyphens, such as 1.1 or TF-3",
                             code, WF_COMPETENCY_CODE_MAX);
    if (!wf_array_find(json_object_get(list, "areas"), "code", area))
        return wf_conf_wrong(section, error, "item \"%s\": there is no area \"%.40s\"", code, area);
    if (form_read_bits(section, "categories", &endorse__v1__category__descriptor, &categories,
                       error) ||
        form_read_bits(section, "age_lines", &endorse__v1__age_line__descriptor, &age_lines, error))
        return -1;
    json_t *item = json_pack("{s:s s:s s:i s:i}", "code", code, "area", area, "categories",
                             (int)categories, "age_lines", (int)age_lines);
    wf_append(json_object_get(list, "items"), item);
    return read_words(file, &item_words, item, "text", error);
}

/* A published list is only for those who have items on it, so that each category can get its own. */
static int read_fit(cfg_t *file, struct wf_material *material, struct wf_error *error)
{
    unsigned categories = 0, age_lines = 0;
    uint16_t gaps[G_N_ELEMENTS(material->gaps)] = {0};
    bool is_for_all = true;
    for (unsigned category = 1; category < endorse__v1__category__descriptor.n_values; category++) {
        for (unsigned line = 1; line < endorse__v1__age_line__descriptor.n_values; line++) {
            size_t count = wf_competencies_count(material, (int)category, (int)line);
            if (count > WF_COMPETENCIES_MAX)
                return wf_conf_wrong(file, error, "a category can have %d items at most",
                                     WF_COMPETENCIES_MAX);
            categories |= count ? 1u << category : 0;
            age_lines |= count ? 1u << line : 0;
            gaps[line] |= (uint16_t)(count ? 0 : 1u << category);
            is_for_all &= count > 0;
        }
    }
    if (material->origin != WF_MATERIAL_PUBLISHED || is_for_all)
        return 0;
    material->categories = (uint16_t)categories;
    material->age_lines = (uint8_t)age_lines;
    memcpy(material->gaps, gaps, sizeof gaps);
    return categories ? 0 : wf_conf_wrong(file, error, "a list needs at least one item");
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
    if (g_strlcpy(material->title, cfg_getstr(file, "title"), sizeof material->title) >
        WF_MATERIAL_TITLE_MAX)
        return wf_conf_wrong(file, error, "title can have %d bytes at most", WF_MATERIAL_TITLE_MAX);
    json_t *list = material->body =
        json_pack("{s:I s:[] s:[]}", "version", (json_int_t)version, "areas", "items");
    if (read_areas(file, json_object_get(list, "areas"), error))
        return -1;
    for (unsigned i = 0; i < cfg_size(file, "item"); i++) {
        if (read_item(file, i, list, error))
            return -1;
    }
    return read_fit(file, material, error);
}

static int take_spanish(cfg_t *file, const struct worded *kind, const json_t *objects,
                        struct wf_error *error)
{
    unsigned count = 0;
    FOR_EACH_IN (object, objects) {
        if (json_object_get(object, "es")) /* The usual areas have their translation. */
            continue;
        if (read_words(file, kind, object, "es", error))
            return -1;
        count++;
    }
    if (cfg_size(file, kind->section) != count)
        return wf_conf_wrong(file, error, "it has an %s that the English list lacks",
                             kind->section);
    return 0;
}

static cfg_opt_t area_options[] = {CFG_STR("title", "", CFGF_NONE), CFG_END()};

static int read_spanish(const json_t *list, const struct wf_material_source *source,
                        struct wf_error *error)
{
    static cfg_opt_t item_options[] = {CFG_STR("text", "", CFGF_NONE), CFG_END()};
    static const cfg_opt_t options[] = {
        CFG_STR("title", "", CFGF_NONE),
        CFG_SEC("area", area_options, CFGF_MULTI | CFGF_TITLE | CFGF_NO_TITLE_DUPES),
        CFG_SEC("item", item_options, CFGF_MULTI | CFGF_TITLE | CFGF_NO_TITLE_DUPES), CFG_END()};
    static const struct wf_conf_kind kind = {options, NULL};
    cfg_t *file = NULL;
    if (!source->text)
        return 0;
    if (wf_conf_file_parse(source->text, source->path, &kind, NULL, &file, error))
        return -1;
    int result = take_spanish(file, &area_words, json_object_get(list, "areas"), error);
    if (result == 0)
        result = take_spanish(file, &item_words, json_object_get(list, "items"), error);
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
        CFG_STR("association", "", CFGF_NONE),
        CFG_INT("version", 0, CFGF_NONE),
        CFG_STR("from", "", CFGF_NONE),
        CFG_STR("title", "", CFGF_NONE),
        CFG_SEC("area", area_options, CFGF_MULTI | CFGF_TITLE | CFGF_NO_TITLE_DUPES),
        CFG_SEC("item", item_options, CFGF_MULTI | CFGF_TITLE | CFGF_NO_TITLE_DUPES),
        CFG_END()};
    static const struct wf_conf_kind kind = {options, NULL};
    cfg_t *file = NULL;
    if (wf_conf_file_parse(material->source.text, material->source.path, &kind, NULL, &file, error))
        return -1;
    int result = read_list(file, material, others, error);
    (void)cfg_free(file);
    return result ? -1 : read_spanish(material->body, &material->spanish_source, error);
}
