/* links: wf_materials wf_check */
/* The files of deploy/forms: what is read, and what is refused with file and line. */
#include "check_main.h"
#include "wf_form_page.h"
#include "wf_materials.h"
#include "wf_member.h"

#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static struct wf_materials *book;
static char folder[64];
static char *shipped;

static void setup(void)
{
    book = calloc(1, sizeof *book);
    strcpy(folder, "/tmp/endorse-forms-XXXXXX");
    ck_assert_ptr_nonnull(mkdtemp(folder));
    FILE *file = fopen(WF_SOURCE_DIR "/deploy/forms/rating-1.conf", "r");
    ck_assert_ptr_nonnull(file);
    shipped = calloc(1, 65536);
    ck_assert_uint_gt(fread(shipped, 1, 65535, file), 1000);
    (void)fclose(file);
}

static void teardown(void)
{
    char path[128];
    for (int i = 1; i <= 2; i++) {
        (void)snprintf(path, sizeof path, "%s/%d.conf", folder, i);
        (void)unlink(path);
    }
    (void)rmdir(folder);
    wf_materials_free(book);
    free(shipped);
}

static void put(int number, const char *text)
{
    char path[128];
    (void)snprintf(path, sizeof path, "%s/%d.conf", folder, number);
    FILE *file = fopen(path, "w");
    ck_assert_ptr_nonnull(file);
    (void)fputs(text, file);
    (void)fclose(file);
}

/* The shipped form with one piece replaced. */
static void put_changed(int number, const char *old, const char *new)
{
    const char *at = strstr(shipped, old);
    ck_assert_msg(at != NULL, "the shipped form has no %s", old);
    char *text = calloc(1, strlen(shipped) + strlen(new) + 1);
    memcpy(text, shipped, (size_t)(at - shipped));
    strcat(text, new);
    strcat(text, at + strlen(old));
    put(number, text);
    free(text);
}

static const struct wf_form *form_for(int category, int line, wf_date on)
{
    return wf_form_for(book, &(struct wf_material_need){"MassAIMH", category, line, on, 0});
}

START_TEST(the_shipped_form_is_read)
{
    struct wf_error error = {0};
    wf_date on = wf_date_from_civil((struct wf_civil){2026, 11, 21});
    ck_assert_msg(wf_materials_read(
                      book, (struct wf_material_folders){.rating = WF_SOURCE_DIR "/deploy/forms"},
                      &error) == 0,
                  "%s", error.text);
    const struct wf_form *form = form_for(5, 1, on);
    ck_assert_ptr_nonnull(form);
    ck_assert_str_eq(form->name, "rating");
    ck_assert_int_ge(form->item_count, 12);
    ck_assert_int_le(form->item_count, 15);
    ck_assert_int_eq(form->scale_count, 5);
    ck_assert_str_eq(form->sections[1].title, "Working with Others");
    ck_assert_int_eq(form->item_remark_max, 800);
    ck_assert_ptr_nonnull(wf_form_item_find(form, "watches-closely"));
    ck_assert_int_eq(wf_form_item_find(form, "watches-closely")->section, 2);
}
END_TEST

static const struct {
    const char *old, *new, *names; /* what is changed into what, and what the error then names */
} refusals[] = {
    {"version = 1", "version = 0", "version must be 1"},
    {"version = 1", "colour = 1", ":7: no such option 'colour'"},
    {"from = \"2018-01-01\"", "from = \"2018-13-01\"", "from must be a date"},
    {"title = \"Reference rating\"", "title = \"\"", ":12: title must not be empty"},
    {"title = \"Reference rating\"", "", "title is missing"},
    {"categories = {}", "categories = {\"FS\", \"XX\"}", "there is no \"XX\""},
    {"age_lines = {}", "age_lines = {\"AGE_LINE_UNSPECIFIED\"}", "there is no"},
    {"choice \"2\"", "choice \"0\"", "choice \"0\""},
    {"choice \"5\"", "choice \"3\"", "3"},
    {"choice \"4\"", "choice \"7\"", "choice \"5\""},
    {"choice \"5\"", "choice \"101\"", "choice \"101\""},
    {"choice \"5\"", "choice \"5x\"", "choice \"5x\""},
    {"choice \"5\"", "choice \"04\"", "choice \"04\""},
    {"choice \"1\"", "choice \"0\"", "choice \"0\""},
    {"title = \"Thinking\"", "", "title is missing"},
    {"watches-closely", "", "an id is"},
    {"watches-closely", "-a", "an id is"},
    {"watches-closely", "a b", "an id is"},
    {"watches-closely", "an-id-of-thirty-three-letters-xyz", "an id is"},
    {"domain \"thinking\"", "domain \"Feeling\"", "domain \"Feeling\": an id is"},
    {"item \"watches-closely\"", "item \"Watches closely\"", "item \"Watches closely\""},
    {"item \"watches-closely\"", "item \"keeps-promises\"", "keeps-promises"},
    {"domain = \"thinking\"", "domain = \"\"", "needs one of the form's domains"},
    {"remarks_max = 4000", "remarks_max = 20001", "remarks_max must be 1"},
    {"item_remark_max = 800", "item_remark_max = 0", "item_remark_max must be 1"},
};

START_LOOP_TEST(a_wrong_file_is_refused_with_its_place, 0, sizeof refusals / sizeof refusals[0])
{
    struct wf_error error = {0};
    put_changed(1, refusals[_i].old, refusals[_i].new);
    ck_assert_int_eq(
        wf_materials_read(book, (struct wf_material_folders){.rating = folder}, &error), -1);
    ck_assert_int_eq(error.code, WF_CONFIG);
    ck_assert_msg(strstr(error.text, refusals[_i].names) != NULL, "%s", error.text);
    ck_assert_msg(strstr(error.text, "1.conf") != NULL, "%s", error.text);
    ck_assert_uint_eq(book->count, 0);
}
END_TEST

START_TEST(the_same_version_twice_and_an_empty_folder_are_refused)
{
    struct wf_error error = {0};
    ck_assert_int_eq(
        wf_materials_read(book, (struct wf_material_folders){.rating = folder}, &error), -1);
    ck_assert_ptr_nonnull(strstr(error.text, "holds no form"));
    put(1, shipped);
    put(2, shipped);
    ck_assert_int_eq(
        wf_materials_read(book, (struct wf_material_folders){.rating = folder}, &error), -1);
    ck_assert_ptr_nonnull(strstr(error.text, "already in another file"));
    ck_assert_int_eq(wf_materials_read(book,
                                       (struct wf_material_folders){.rating = "/nonexistent/forms"},
                                       &error),
                     -1);
}
END_TEST

static int version_on(int category, int line, const char *date)
{
    wf_date on;
    ck_assert(wf_date_parse(date, &on));
    return form_for(category, line, on)->version;
}

START_TEST(look_up_by_category_line_and_date)
{
    struct wf_error error = {0};
    put_changed(1, "title = \"Reference", "title = \"Our reference");
    put_changed(2, "version = 1\nfrom = \"2018-01-01\"", "version = 2\nfrom = \"2027-01-01\"");
    ck_assert_msg(wf_materials_read(book, (struct wf_material_folders){.rating = folder}, &error) ==
                      0,
                  "%s", error.text);
    ck_assert_int_eq(version_on(5, 1, "2026-12-31"), 1);
    ck_assert_int_eq(version_on(5, 1, "2027-01-01"), 2);
    ck_assert_int_eq(version_on(5, 2, "2017-01-01"), 1);

    ck_assert_int_eq(version_on(0, 0, "2027-01-01"), 2);
    ck_assert_int_eq(version_on(15, 7, "2027-01-01"), 2);
    ck_assert(!form_for(16, 1, 0) && !form_for(1, 8, 0) && !form_for(1, -1, 0));

    book->all[1]->categories = 1u << 5; /* version 2 is for MHS alone */
    ck_assert_int_eq(version_on(5, 1, "2027-01-01"), 2);
    ck_assert_int_eq(version_on(5, 1, "2026-12-31"), 1);
    ck_assert_int_eq(version_on(2, 1, "2027-01-01"), 1);
    book->all[0]->age_lines = 1u << 2; /* version 1 for ECMH alone: the category goes first */
    ck_assert_int_eq(version_on(5, 2, "2027-01-01"), 2);
    ck_assert_ptr_null(form_for(2, 1, 0));
    ck_assert_ptr_null(form_for(-1, 1, 0));
    ck_assert_ptr_eq(wf_form_named(book, "rating", 2), book->all[1]->body);
    ck_assert_ptr_null(wf_form_named(book, "rating", 3));
}
END_TEST

/* Each is a good form, often at a limit, but none is a translation of the shipped one. */
static const char *const changes[][2] = {
    {"watches-closely", "an-id-of-thirty-two-letters-wxyz"},
    {"choice \"5\"", "choice \"100\""},
    {"domain \"reflection\"", "choice 6 {label=a} choice 7 {label=b} domain reflection"},
    {"domain = \"reflection\"", "domain = thinking"},
    {"remarks_max = 4000", "remarks_max = 9600"},
    {"item_remark_max = 800", "item_remark_max = 1"},
    {"item_remarks = true", "item_remarks = false"},
    {"version = 1", "version = 1 privacy_nothing = a"},
    {"version = 1", "version = 1 privacy_form = \"a\\nb\""},
};

START_LOOP_TEST(a_translation_may_differ_only_in_words, 0, sizeof changes / sizeof changes[0])
{
    struct wf_error error = {0};
    char path[128], inner[128], spanish[128];
    (void)snprintf(path, sizeof path, "%s/1.conf", folder);
    (void)snprintf(inner, sizeof inner, "%s/es", folder);
    (void)snprintf(spanish, sizeof spanish, "%s/es/1.conf", folder);
    put_changed(1, changes[_i][0], changes[_i][1]);
    ck_assert(mkdir(inner, 0700) == 0 && rename(path, spanish) == 0);
    put(1, shipped);
    int result = wf_materials_read(book, (struct wf_material_folders){.rating = folder}, &error);
    ck_assert(unlink(spanish) == 0 && rmdir(inner) == 0);
    ck_assert_msg(result && strstr(error.text, "only its words may differ"), "%s", error.text);
}
END_TEST

/* The shipped form's texts with other choices, sections, and items. */
static char *text_with(const char *questions)
{
    return g_strdup_printf("%.*s%s", (int)(strstr(shipped, "choice \"1\"") - shipped), shipped,
                           questions);
}

static struct wf_material *publish(const char *questions, const char *spanish,
                                   struct wf_error *error)
{
    g_autofree char *text = text_with(questions), *translated = text_with(spanish);
    struct wf_material *material =
        wf_material_parse("rating-0", text, spanish[0] ? translated : "", error);
    if (material)
        wf_materials_add(book, material);
    return material;
}

#define SCALE "choice 1 {label=No} choice 2 {label=Yes} "

START_TEST(only_a_file_with_the_three_old_sections_is_reordered)
{
    static const char questions[] =
        SCALE "domain thinking {title=T} domain reflection {title=R} "
              "domain working-with-others {title=W} item a {domain=thinking text=A}";
    struct wf_error error = {0};
    g_autofree char *text = text_with(questions);
    put(1, text);
    ck_assert(!wf_materials_read(book, (struct wf_material_folders){.rating = folder}, &error));
    ck_assert_int_eq(form_for(1, 1, 0)->items[0].section, 2);
    const struct wf_form *published = publish(questions, "", &error)->body;
    ck_assert_int_eq(published->items[0].section, 0);
}
END_TEST

START_TEST(a_form_fits_only_where_it_has_items_in_either_language)
{
    struct wf_error error = {0};
    const struct wf_material *material =
        publish(SCALE "domain a {title=A} domain b {title=B} "
                      "item a {domain=a text=A categories={FS} age_lines={IMH}} "
                      "item b {domain=b text=B categories={FA} age_lines={ECMH}}",
                SCALE "domain a {title=Una} domain b {title=Otra} item a {domain=a text=A} item b "
                      "{domain=b text=B}",
                &error);
    ck_assert_msg(material, "%s", error.text);
    ck_assert(form_for(2, 1, 0) && form_for(1, 2, 0));
    ck_assert(!form_for(1, 1, 0) && !form_for(2, 2, 0) && !form_for(5, 1, 0));
    json_auto_t *model = wf_form_preview(material, "es-US", 1, 2);
    const json_t *sections = json_object_get(model, "sections");
    ck_assert_uint_eq(json_array_size(sections), 1);
    ck_assert_str_eq(wf_text_in(json_array_get(sections, 0), "title"), "Otra");
    ck_assert_int_eq(wf_number_in(json_array_get(sections, 0), "number"), 1);
}
END_TEST

static const struct {
    int sections, items, label_bytes;
    const char *problem;
} sizes[] = {{12, 80, 160, ""},
             {13, 80, 160, "1 to 12 domains"},
             {12, 81, 160, "1 to 80 items"},
             {12, 80, 161, "at most 160"}};

START_LOOP_TEST(each_limit_is_named, 0, G_N_ELEMENTS(sizes))
{
    struct wf_error error = {0};
    g_autoptr(GString) text = g_string_new(SCALE);
    g_string_append_printf(text, "choice 3 {label=%0*d}\n", sizes[_i].label_bytes, 0);
    for (int i = 0; i < sizes[_i].sections; i++)
        g_string_append_printf(text, "domain s%d {title=S}\n", i);
    for (int i = 0; i < sizes[_i].items; i++)
        g_string_append_printf(text, "item i%d {domain=s0 text=I}\n", i);
    ck_assert_int_eq(publish(text->str, "", &error) != NULL, !sizes[_i].problem[0]);
    ck_assert_msg(strstr(error.text, sizes[_i].problem), "%s", error.text);
}
END_TEST

/* Two labels, and what the first choice is called. */
static const char *const labels[][3] = {{"Not yet: never seen", "Steady", "Not yet"},
                                        {"Agree: somewhat", "Agree: strongly", "Agree: somewhat"},
                                        {"Only 1:1", "In groups", "Only 1:1"},
                                        {": odd", "Even", ": odd"}};

START_LOOP_TEST(a_label_is_cut_at_its_colon_only_if_that_leaves_a_name, 0, G_N_ELEMENTS(labels))
{
    struct wf_form form = {.scale_count = 2};
    strcpy(form.scale[0].label, labels[_i][0]);
    strcpy(form.scale[1].label, labels[_i][1]);
    json_auto_t *model = wf_form_model(&form);
    ck_assert_str_eq(wf_text_in(json_array_get(json_object_get(model, "scale"), 0), "label"),
                     labels[_i][2]);
}
END_TEST

START_TEST(the_owner_checks_the_total_of_a_draft)
{
    static const struct wf_form form = {.item_remarks = true,
                                        .item_remark_max = 2,
                                        .remarks_max = WF_FORM_REMARKS_TOTAL_MAX,
                                        .item_count = 1,
                                        .items = {{.id = "a"}}};
    struct wf_form_answers answers = {
        .count = 1, .rows = {{"a", 0, 1}}, .remarks_bytes = WF_FORM_REMARKS_TOTAL_MAX - 1};
    ck_assert_int_eq(wf_form_check(&form, &answers, true, NULL), WF_FORM_OK);
    answers.rows[0].remark_bytes++;
    ck_assert_int_eq(wf_form_check(&form, &answers, true, NULL), WF_FORM_TOTAL_TOO_LONG);
}
END_TEST

TEST_MAIN("file", .before_each = setup, .after_each = teardown);
