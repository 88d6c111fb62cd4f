#include "wf_competencies.h"

#include "form_file.h"
#include "wf_conf_folder.h"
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

static const json_t *list_in_force(const json_t *lists, const char *association, wf_date on)
{
    const json_t *own = NULL, *common = NULL;
    FOR_EACH_IN (list, lists) {
        const char *whose = wf_text_in(list, "association");
        const json_t **best = whose[0] ? &own : &common;
        int64_t from = wf_number_in(list, "from");
        if ((!whose[0] || strcmp(whose, association) == 0) && from <= on &&
            (!*best || from > wf_number_in(*best, "from")))
            *best = list;
    }
    return own ? own : common;
}

void wf_competencies_say(const json_t *lists, const char *association, wf_date on,
                         const json_t *codes, struct wf_buffer *text)
{
    const json_t *items = json_object_get(list_in_force(lists, association, on), "items");
    for (size_t i = 0; i < json_array_size(codes); i++) {
        const char *code = json_string_value(json_array_get(codes, i));
        const json_t *item = wf_list_find(items, "code", code);
        wf_buffer_format(text, "%s%s", i ? "; " : "", item ? wf_text_in(item, "text") : code);
    }
}

json_t *wf_competencies_in(const json_t *lists, const char *locale, const char *association,
                           int category, int age_line, wf_date on)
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

static int read_list(cfg_t *file, json_t *lists, struct wf_error *error)
{
    const char *association = cfg_getstr(file, "association");
    long version = cfg_getint(file, "version");
    wf_date from = WF_NO_DATE;
    if (!wf_date_parse(cfg_getstr(file, "from"), &from) || from == WF_NO_DATE)
        return wf_conf_wrong(file, error, "from must be a date like 2026-01-01");
    if (version < 1)
        return wf_conf_wrong(file, error, "version must be 1 or more");
    FOR_EACH_IN (other, lists) {
        if (strcmp(wf_text_in(other, "association"), association) == 0 &&
            wf_number_in(other, "from") == from)
            return wf_conf_wrong(file, error, "another list begins on the same day; change from");
    }
    json_auto_t *list = json_pack("{s:s s:I s:i s:[]}", "association", association, "version",
                                  (json_int_t)version, "from", from, "items");
    for (unsigned i = 0; i < cfg_size(file, "item"); i++) {
        if (read_item(cfg_getnsec(file, "item", i), json_object_get(list, "items"), error))
            return -1;
    }
    if (is_too_long(list))
        return wf_conf_wrong(file, error, "a category can have %d items at most",
                             WF_COMPETENCIES_MAX);
    return json_array_append(lists, list);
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

/* Looks only in the list's own folder, since an association's list may have a shipped list's
 * name. */
static int read_spanish(const json_t *list, const char *english, const char *name,
                        struct wf_error *error)
{
    static cfg_opt_t item_options[] = {CFG_STR("text", "", CFGF_NONE), CFG_END()};
    static const cfg_opt_t options[] = {
        CFG_SEC("item", item_options, CFGF_MULTI | CFGF_TITLE | CFGF_NO_TITLE_DUPES), CFG_END()};
    static const struct wf_conf_kind kind = {options, NULL};
    g_autofree char *folder = g_path_get_dirname(english);
    g_autofree char *path = g_build_filename(folder, "es", name, NULL);
    cfg_t *file = NULL;
    if (!g_file_test(path, G_FILE_TEST_EXISTS))
        return 0;
    if (wf_conf_file_read(path, path, &kind, NULL, &file, error))
        return -1;
    int result = take_spanish(file, json_object_get(list, "items"), error);
    (void)cfg_free(file);
    return result;
}

static int read_file(void *lists, const char *path, const char *name, struct wf_error *error)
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
    if (wf_conf_file_read(path, path, &kind, NULL, &file, error))
        return -1;
    int result = read_list(file, lists, error);
    (void)cfg_free(file);
    return result
               ? -1
               : read_spanish(json_array_get(lists, json_array_size(lists) - 1), path, name, error);
}

json_t *wf_competencies_read(const char *folders, struct wf_error *error)
{
    json_auto_t *lists = json_array();
    return wf_conf_folder_read(folders, ".competencies", read_file, lists, error)
               ? NULL
               : json_incref(lists);
}
