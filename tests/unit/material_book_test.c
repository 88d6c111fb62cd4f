/* links: wf_materials wf_check */
/* Which version new work gets, and which files are samples. */
#include "check_main.h"
#include "wf_materials.h"

#include <glib.h>
#include <glib/gstdio.h>
#include <string.h>

#define DEPLOY WF_SOURCE_DIR "/deploy"
#define PUBLISHED .origin = WF_MATERIAL_PUBLISHED

enum { TODAY = 20800, NOW = 1000, FA = 1, FS = 2, IMH = 1, ECMH = 2 };

static const struct wf_material_need need = {"Prairie", FS, IMH, TODAY, NOW};

/* Each beats all that come after it. */
static struct wf_material ranked[] = {
    {PUBLISHED, .association = "Prairie", .since = 3, .name = "a"},
    {PUBLISHED, .association = "Prairie", .since = 3, .name = "b"},
    {PUBLISHED, .association = "Prairie", .since = 2, .categories = 1 << FS},
    {.association = "Prairie", .from = 1, .categories = 1 << FS},
    {.association = "Prairie", .from = 2, .age_lines = 1 << IMH},
    {.association = "Prairie", .from = 4},
    {.association = "Prairie", .from = 3},
    {PUBLISHED, .since = NOW, .until = NOW + 1},
    {.from = TODAY, .categories = 1 << FS},
    {.from = 1, .version = 2},
    {.from = 1, .version = 1},
    {.from = TODAY + 1},
    {.from = TODAY + 2},
    {.origin = WF_MATERIAL_SAMPLE, .from = TODAY, .categories = 1 << FS},
};

static struct wf_material unfit[] = {
    {.association = "Harbor"},     {PUBLISHED, .association = "Harbor"},
    {PUBLISHED, .since = NOW + 1}, {PUBLISHED, .since = 1, .until = NOW},
    {.categories = 1 << FA},       {.age_lines = 1 << ECMH},
    {.gaps[IMH] = 1 << FS},        {.origin = WF_MATERIAL_CANARY},
};

static const struct wf_material *choose(struct wf_material *one, struct wf_material *other)
{
    struct wf_materials book = {.all = (struct wf_material *[]){one, other}, .count = 2};
    return wf_material_choose(&book, WF_MATERIAL_ETHICS, &need);
}

START_LOOP_TEST(the_better_version_wins_in_either_order, 0, G_N_ELEMENTS(ranked) - 1)
{
    for (size_t worse = (size_t)_i + 1; worse < G_N_ELEMENTS(ranked); worse++) {
        ck_assert_ptr_eq(choose(&ranked[_i], &ranked[worse]), &ranked[_i]);
        ck_assert_ptr_eq(choose(&ranked[worse], &ranked[_i]), &ranked[_i]);
    }
}
END_TEST

START_LOOP_TEST(only_a_version_that_fits_replaces_the_sample, 0, G_N_ELEMENTS(unfit))
{
    struct wf_material sample = {.origin = WF_MATERIAL_SAMPLE}, own = {0};
    struct wf_materials book = {.all = (struct wf_material *[]){&unfit[_i], &sample, &own},
                                .count = 2};
    ck_assert_ptr_eq(choose(&unfit[_i], &sample), &sample);
    ck_assert(wf_material_is_offered(&book, &sample, &need));
    ck_assert(!wf_material_is_offered(&book, &unfit[_i], &need));
    book.count = 3;
    ck_assert(!wf_material_is_offered(&book, &sample, &need));
}
END_TEST

static struct wf_materials *read_folders(struct wf_material_folders folders)
{
    struct wf_error error = {0};
    struct wf_materials *book = wf_materials_new();
    ck_assert_msg(wf_materials_read(book, folders, &error) == 0, "%s", error.text);
    return book;
}

START_TEST(each_shipped_text_is_a_sample_and_can_be_adopted)
{
    struct wf_materials *book = read_folders(
        (struct wf_material_folders){DEPLOY "/ethics", DEPLOY "/ethics", DEPLOY "/forms",
                                     DEPLOY "/forms", DEPLOY "/exam/forms"});
    ck_assert_uint_gt(book->count, WF_MATERIAL_KINDS);
    for (size_t i = 0; i < book->count; i++) {
        const struct wf_material *file = book->all[i];
        const char *spanish = file->spanish_source.text;
        char id[WF_MATERIAL_NAME_MAX + 1];
        ck_assert_msg(file->origin != WF_MATERIAL_FILE, "%s needs a row in samples.def",
                      file->source.path);
        wf_material_make_id(file->kind, file->source.path, id);
        ck_assert(wf_material_is_id(id) && !wf_material_is_id(file->name));
        struct wf_material *adopted =
            wf_material_parse(id, file->source.text, spanish ? spanish : "", NULL);
        ck_assert_ptr_nonnull(adopted);
        ck_assert_str_eq(adopted->name, id);
        wf_material_free(adopted);
    }
    wf_materials_free(book);
}
END_TEST

/* An operator copies the newest sample form under its own file name, and changes one thing. */
static const struct {
    const char *old, *new;
    enum wf_material_origin chosen,
        kept; /* for new work, and for work that began with the sample */
} copies[] = {
    {"\nname =", "\n# Ours\r\n\nname  =", WF_MATERIAL_SAMPLE, WF_MATERIAL_SAMPLE},
    {"\nname = \"rating\"", "\nname = ours", WF_MATERIAL_FILE, WF_MATERIAL_SAMPLE},
    {"\nname = \"rating\"", "\nname = ours association = Harbor", WF_MATERIAL_SAMPLE,
     WF_MATERIAL_SAMPLE},
    {"Hardly ever", "Never", WF_MATERIAL_FILE, WF_MATERIAL_FILE},
};

START_LOOP_TEST(a_copy_takes_the_sample_from_no_one_in_silence, 0, G_N_ELEMENTS(copies))
{
    g_autofree char *folder = g_dir_make_tmp("endorse-materials-XXXXXX", NULL), *shipped = NULL;
    g_autofree char *path = g_strconcat(folder, "/rating-2.conf", NULL);
    g_autofree char *folders = g_strconcat(folder, ":" DEPLOY "/forms", NULL);
    ck_assert(g_file_get_contents(DEPLOY "/forms/rating-2.conf", &shipped, NULL, NULL));
    g_autoptr(GString) text = g_string_new(shipped);
    ck_assert_uint_eq(g_string_replace(text, copies[_i].old, copies[_i].new, 1), 1);
    ck_assert(g_file_set_contents(path, text->str, -1, NULL));
    struct wf_materials *book = read_folders((struct wf_material_folders){.rating = folders});
    ck_assert(g_remove(path) == 0 && g_rmdir(folder) == 0);

    const struct wf_material *kept = wf_material_named(book, WF_MATERIAL_RATING, "rating", 2);
    ck_assert_int_eq(wf_material_choose(book, WF_MATERIAL_RATING, &need)->origin,
                     copies[_i].chosen);
    ck_assert_int_eq(kept->origin, copies[_i].kept);
    ck_assert_int_eq(kept->poses_as_sample, kept->origin == WF_MATERIAL_FILE);
    wf_materials_free(book);
}
END_TEST

START_TEST(a_reload_keeps_published_versions_and_marks)
{
    struct wf_material_folders folders = {.ethics = DEPLOY "/ethics"};
    struct wf_materials *book = read_folders(folders);
    struct wf_material *published =
        wf_material_parse("ethics-1", "Version: 1\nTitle: Ours\n\nBe kind.\n", "", NULL);
    wf_materials_add(book, published);
    ck_assert(!book->all[0]->is_marked);
    wf_materials_mark_samples(book);
    ck_assert_int_eq(wf_materials_read(book, folders, NULL), 0);
    ck_assert_ptr_eq(wf_material_choose(book, WF_MATERIAL_ETHICS, &need), published);
    ck_assert(book->all[0]->is_marked && !published->is_marked);
    wf_materials_free(book);
}
END_TEST

TEST_MAIN("book");
