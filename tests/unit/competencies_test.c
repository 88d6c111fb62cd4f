/* links: wf_import wf_materials */
/* Which list of competencies an application gets, and what a file of them is refused for. */
#include "check_main.h"
#include "wf_competencies.h"

#include "wf_materials.h"
#include "wf_member.h"

#include <glib.h>
#include <glib/gstdio.h>
#include <stdlib.h>
#include <string.h>

enum { FA = 1, MHS = 5, MENTOR = 7, IMH = 1, ECMH = 2, IN_2026 = 20600, IN_2027 = 20900 };

#define SHIPPED WF_SOURCE_DIR "/deploy/forms"
#define ITEM "item \"own\" { area = \"law\" text = \"Invented\" }\n"
#define HEAD "version = 2\nfrom = \"2027-01-01\"\n"

static const struct wf_materials *read_lists(const char *folders, struct wf_error *error)
{
    static struct wf_materials book;
    return wf_materials_read(&book, (struct wf_material_folders){.competencies = folders}, error)
               ? NULL
               : &book;
}

static const struct wf_materials *read_with(const char *text, struct wf_error *error)
{
    g_autofree char *folder = g_dir_make_tmp("endorse-competencies-XXXXXX", NULL);
    g_autofree char *path = g_strconcat(folder, "/own.competencies", NULL),
                    *folders = g_strconcat(folder, ":" SHIPPED, NULL);
    ck_assert(g_file_set_contents(path, text, -1, NULL));
    const struct wf_materials *lists = read_lists(folders, error);
    ck_assert(g_remove(path) == 0 && g_rmdir(folder) == 0);
    return lists;
}

static bool has(const struct wf_materials *lists, int category, int age_line, const char *member,
                const char *value)
{
    json_auto_t *list = wf_competencies_in(wf_competencies_by_date(lists, "MassAIMH", IN_2026),
                                           NULL, category, age_line);
    const json_t *items = json_object_get(list, "items");
    bool is_there = false;
    for (size_t i = 0; i < json_array_size(items); i++)
        is_there |= strcmp(wf_text_in(json_array_get(items, i), member), value) == 0;
    return is_there;
}

START_TEST(items_go_by_category_and_age_line)
{
    struct wf_error error = {0};
    const struct wf_materials *lists = read_lists(SHIPPED, &error);
    ck_assert_msg(lists, "%s", error.text);
    ck_assert(has(lists, MENTOR, IMH, "area", "administration"));
    ck_assert(!has(lists, MHS, IMH, "area", "administration"));
    ck_assert(has(lists, FA, IMH, "code", "before-birth"));
    ck_assert(!has(lists, FA, ECMH, "code", "before-birth"));
}
END_TEST

static const struct {
    const char *file, *association;
    wf_date on;
    int version;
} choices[] = {
    {HEAD ITEM, "MassAIMH", IN_2026, 1},
    {HEAD ITEM, "MassAIMH", IN_2027, 2},
    {"association = \"VAIMH\"\n" HEAD ITEM, "MassAIMH", IN_2027, 1},
    {"association = \"VAIMH\"\nversion = 2\nfrom = \"1999-01-01\"\n" ITEM, "VAIMH", IN_2027, 2},
    {HEAD ITEM, "MassAIMH", 9000, 0}};

START_LOOP_TEST(the_own_list_in_force_comes_first, 0, G_N_ELEMENTS(choices))
{
    struct wf_error error = {0};
    const struct wf_materials *lists = read_with(choices[_i].file, &error);
    ck_assert_msg(lists, "%s", error.text);
    json_auto_t *list = wf_competencies_in(
        wf_competencies_by_date(lists, choices[_i].association, choices[_i].on), NULL, FA, IMH);
    ck_assert_int_eq(wf_number_in(list, "version"), choices[_i].version);
}
END_TEST

static const char *const wrong[][2] = {
    {"version = 2\n" ITEM, "from must be a date"},
    {"from = \"2027-01-01\"\n" ITEM, "version must be"},
    {"version = 2\nfrom = \"2000-01-01\"\n" ITEM, "on the same day"},
    {HEAD "item \"1 a\" { area = \"law\" text = \"A\" }", "a code is"},
    {HEAD "item \"own\" { area = \"lore\" text = \"A\" }", "no area \"lore\""},
    {HEAD "item \"own\" { area = \"law\" }", "needs a text"},
    {HEAD "item \"own\" { area = \"law\" text = \"A\" categories = {IFA} }", "no \"IFA\""},
    {HEAD "area \"play\" { title = \"Play\" }\n" ITEM, "no area \"law\""},
    {HEAD "area \"law\" {}\n" ITEM, "needs a title"},
    {HEAD "area \"The law\" { title = \"Law\" }\n", "a code is"},
    {HEAD ITEM ITEM, "own"}};

START_LOOP_TEST(a_mistake_is_named, 0, G_N_ELEMENTS(wrong))
{
    struct wf_error error = {0};
    ck_assert_ptr_null(read_with(wrong[_i][0], &error));
    ck_assert_msg(strstr(error.text, wrong[_i][1]), "%s", error.text);
}
END_TEST

START_TEST(a_list_is_read_in_spanish_where_it_has_that)
{
    const struct wf_materials *lists = read_with(HEAD ITEM, &(struct wf_error){0});
    json_auto_t *shipped =
        wf_competencies_in(wf_competencies_by_date(lists, "MassAIMH", IN_2026), "es-US", FA, IMH);
    json_auto_t *own =
        wf_competencies_in(wf_competencies_by_date(lists, "MassAIMH", IN_2027), "es-US", FA, IMH);
    const json_t *first = json_array_get(json_object_get(shipped, "items"), 0);
    ck_assert(g_str_has_prefix(wf_text_in(first, "text"), "Sabe lo que"));
    ck_assert_str_eq(wf_text_in(first, "areaTitle"), "Fundamentos teóricos");
    ck_assert_str_eq(wf_text_in(json_array_get(json_object_get(own, "items"), 0), "text"),
                     "Invented");
    ck_assert(has(lists, FA, IMH, "areaTitle", "Thinking"));
}
END_TEST

START_TEST(a_category_has_a_limit)
{
    struct wf_error error = {0};
    g_autoptr(GString) text = g_string_new(HEAD);
    for (int i = 0; i < WF_COMPETENCIES_MAX; i++)
        g_string_append_printf(text, "item \"i%d\" { area = \"law\" text = \"A\" }\n", i);
    const struct wf_materials *lists = read_with(text->str, &error);
    ck_assert_msg(lists, "%s", error.text);
    ck_assert_ptr_null(read_with(g_string_append(text, ITEM)->str, &error));
}
END_TEST

START_TEST(areas_have_a_limit)
{
    struct wf_error error = {0};
    g_autoptr(GString) text = g_string_new(HEAD);
    for (int i = 0; i <= WF_COMPETENCY_AREAS_MAX; i++) {
        ck_assert_msg(read_with(text->str, &error), "%s", error.text);
        g_string_append_printf(text, "area \"a%d\" { title = \"A\" }\n", i);
    }
    ck_assert_ptr_null(read_with(text->str, &error));
}
END_TEST

static const char own_list[] =
    HEAD "title = Ours area z { title = Play } area a { title = Rest }\n"
         "item 'TF-3' { area = a text = Naps categories = {FA} age_lines = {IMH} }\n"
         "item '1.1' { area = z text = Blocks categories = {FA} age_lines = {IMH} }\n"
         "item '1.2' { area = z text = Sand categories = {MHS} age_lines = {ECMH} }\n";
#define SPANISH_ITEMS                                                                              \
    "item 'TF-3' { text = Siestas } item '1.1' { text = Bloques } item '1.2' { text = Arena }\n"

START_TEST(own_areas_keep_their_order_in_both_languages)
{
    struct wf_error error = {0};
    ck_assert_ptr_null(wf_material_parse("competencies-1", own_list, SPANISH_ITEMS, &error));
    struct wf_material *list = wf_material_parse(
        "competencies-1", own_list,
        "area a { title = Descanso } area z { title = Juego }\n" SPANISH_ITEMS, &error);
    ck_assert_msg(list, "%s", error.text);
    json_auto_t *page = wf_competencies_page(list, "es", FA, IMH);
    const json_t *areas = json_object_get(page, "areas");
    ck_assert_str_eq(list->title, "Ours");
    ck_assert_str_eq(wf_text_in(json_array_get(areas, 0), "area_title"), "Juego");
    ck_assert_str_eq(wf_text_in(json_array_get(areas, 1), "first"), "TF-3");
    wf_material_free(list);
}
END_TEST

static struct wf_material *publish(struct wf_materials *book, const char *id, const char *text,
                                   wf_time since)
{
    struct wf_material *list = wf_material_parse(id, text, "", NULL);
    ck_assert_ptr_nonnull(list);
    list->since = since;
    wf_materials_add(book, list);
    return list;
}

START_TEST(a_published_list_is_only_for_those_with_items)
{
    static const int needs[][3] = {
        {FA, IMH, true}, {MHS, ECMH, true}, {FA, ECMH, false}, {MENTOR, IMH, false}};
    struct wf_materials *book = wf_materials_new();
    (void)publish(book, "competencies-1", own_list, 0);
    for (size_t i = 0; i < G_N_ELEMENTS(needs); i++) {
        struct wf_material_need need = {"VAIMH", needs[i][0], needs[i][1], 0, 0};
        ck_assert_int_eq(wf_material_choose(book, WF_MATERIAL_COMPETENCIES, &need) != NULL,
                         needs[i][2]);
    }
    ck_assert_ptr_null(wf_competencies_by_date(book, "VAIMH", IN_2027));
    ck_assert_ptr_null(wf_material_parse("competencies-2", HEAD, "", NULL));
    wf_materials_free(book);
}
END_TEST

static const struct {
    bool has_list;
    wf_time now;
    const char *words;
} sayings[] = {{true, 30, "Blocks; Naps; own"},
               {false, 30, "Towers; Naps; own"},
               {false, 15, "Blocks; Naps; own"},
               {false, 5, "Towers; Naps; own"}};

START_LOOP_TEST(a_code_has_the_words_of_its_own_list, 0, G_N_ELEMENTS(sayings))
{
    struct wf_materials *book = wf_materials_new();
    struct wf_buffer text = {0};
    json_auto_t *codes = json_pack("[sss]", "1.1", "TF-3", "own");
    const struct wf_material *first = publish(book, "competencies-1", own_list, 10);
    (void)publish(book, "competencies-2", HEAD "item '1.1' { area = law text = Towers }", 20);
    strcpy(publish(book, "competencies-3", HEAD ITEM, 0)->association, "MassAIMH");
    struct wf_material_need need = {.association = "VAIMH", .now = sayings[_i].now};
    wf_competencies_format(book, sayings[_i].has_list ? first : NULL, &need, codes, &text);
    ck_assert_str_eq(wf_buffer_string(&text), sayings[_i].words);
    wf_buffer_fini(&text);
    wf_materials_free(book);
}
END_TEST

TEST_MAIN("lists");
