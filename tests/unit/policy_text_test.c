/* links: wf_policy wf_exam wf_courier wf_runtime wf_materials */
/* Every kind of file that people write, as their editors save it: UTF-8 is read, with a mark and with either
 * end of a line; anything else is refused with file and line, before it is in force anywhere. */
#include "check_main.h"
#include "mail_template.h"
#include "rule_pack_file.h"
#include "wf_config.h"
#include "wf_ethics.h"
#include "wf_exam_form.h"
#include "wf_form.h"
#include "wf_materials.h"
#include "wf_policy.h"

#include <glib.h>
#include <glib/gstdio.h>
#include <stdlib.h>
#include <string.h>

static char *folder;

/* ---- the readers ---- */

static int read_policy(const char *path, struct wf_error *error)
{
    struct wf_policy_book *book = NULL;
    (void)path;
    int result = wf_policy_open(folder, &book, error);
    free(book);
    return result;
}

static int read_form(const char *path, struct wf_error *error)
{
    struct wf_materials *book = calloc(1, sizeof *book);
    (void)path;
    int result = wf_materials_read(book, (struct wf_material_folders){.rating = folder}, error);
    wf_materials_free(book);
    return result;
}

static int read_exam_form(const char *path, struct wf_error *error)
{
    struct wf_materials *book = calloc(1, sizeof *book);
    (void)path;
    int result = wf_materials_read(book, (struct wf_material_folders){.exam = folder}, error);
    wf_materials_free(book);
    return result;
}

static int read_exam_rules(const char *path, struct wf_error *error)
{
    struct adjudicate_pack pack;
    return rules_file_read(path, &pack, error);
}

static int read_ethics(const char *path, struct wf_error *error)
{
    struct wf_materials *book = calloc(1, sizeof *book);
    (void)path;
    int result = wf_materials_read(book, (struct wf_material_folders){.ethics = folder}, error);
    wf_materials_free(book);
    return result;
}

static int read_mail(const char *path, struct wf_error *error)
{
    struct mail_templates *templates = NULL;
    (void)path;
    int result = mail_templates_load(&templates, folder, error);
    mail_templates_free(&templates);
    return result;
}

static int read_settings(const char *path, struct wf_error *error)
{
    static const struct wf_domain domain = {
        .service = WF_COURIER, .program = "endorse-courier", .summary = "a test"};
    char *secrets = g_build_filename(folder, "secrets", NULL);
    ck_assert(g_file_set_contents(secrets, "redis-password abc\n", -1, NULL));
    char *argv[] = {(char *)"courier",
                    (char *)"--config",
                    (char *)(uintptr_t)path,
                    (char *)"--secrets-file",
                    secrets,
                    NULL};
    struct wf_config *config = NULL;
    int result = wf_config_read(&config, &domain, 5, argv, error);
    wf_config_destroy(&config);
    g_free(secrets);
    return result;
}

static const struct {
    const char *from, *name; /* the folder that is copied; the file that somebody saves */
    int (*read)(const char *path, struct wf_error *error);
} kinds[] = {
    {"deploy/policy", "CoAIMH.conf", read_policy},
    {"deploy/policy", "network.conf", read_policy},
    {"deploy/forms", "rating-1.conf", read_form},
    {"deploy/exam/forms", "specialist-1.conf", read_exam_form},
    {"deploy/exam/rules", "endorsement.conf", read_exam_rules},
    {"deploy/ethics", "network.txt", read_ethics},
    {"deploy/mail", "rating-thanks.txt", read_mail},
    {NULL, "endorse.conf", read_settings},
};
enum { KINDS = sizeof kinds / sizeof kinds[0] };

/* ---- the ways of saving ---- */

/* The text of a file, and behind it a line with an accent: a comment, or a sentence. */
static char *saved(int kind, const char *encoding, gsize *length)
{
    char *text = NULL;
    char *path = g_build_filename(folder, kinds[kind].name, NULL);
    ck_assert(g_file_get_contents(path, &text, NULL, NULL));
    char *whole = g_strconcat(text, "# Caf\xc3\xa9\n", NULL);
    char *bytes = g_convert(whole, -1, encoding, "UTF-8", NULL, length, NULL);
    ck_assert_msg(bytes != NULL, "%s", encoding);
    g_free(whole);
    g_free(text);
    g_free(path);
    return bytes;
}

static void setup(void)
{
    folder = g_dir_make_tmp("endorse-text-XXXXXX", NULL);
}

static void teardown(void)
{
    const char *name = NULL;
    GDir *files = g_dir_open(folder, 0, NULL);
    while ((name = g_dir_read_name(files)) != NULL) {
        char *path = g_build_filename(folder, name, NULL);
        (void)g_unlink(path);
        g_free(path);
    }
    g_dir_close(files);
    (void)g_rmdir(folder);
    g_free(folder);
}

static void copy_folder(int kind)
{
    char *path = g_build_filename(folder, kinds[kind].name, NULL);
    if (kinds[kind].from == NULL) {
        ck_assert(g_file_set_contents(path, "# settings\n", -1, NULL));
        g_free(path);
        return;
    }
    g_free(path);
    char *from = g_build_filename(WF_SOURCE_DIR, kinds[kind].from, NULL);
    GDir *files = g_dir_open(from, 0, NULL);
    for (const char *name = g_dir_read_name(files); name; name = g_dir_read_name(files)) {
        char *text = NULL;
        gsize length = 0;
        char *source = g_build_filename(from, name, NULL);
        char *target = g_build_filename(folder, name, NULL);
        if (g_file_get_contents(source, &text, &length, NULL))
            ck_assert(g_file_set_contents(target, text, (gssize)length, NULL));
        g_free(text);
        g_free(source);
        g_free(target);
    }
    g_dir_close(files);
    g_free(from);
}

/* Puts the bytes in the file's place and reads; the error's text, "" for none. */
static char *reading(int kind, const char *bytes, gsize length)
{
    struct wf_error error = {.code = WF_OK};
    char *path = g_build_filename(folder, kinds[kind].name, NULL);
    ck_assert(g_file_set_contents(path, bytes, (gssize)length, NULL));
    int result = kinds[kind].read(path, &error);
    g_free(path);
    ck_assert_int_eq(result, error.code == WF_OK ? 0 : -1);
    return g_strdup(error.text);
}

static void is_read(int kind, const char *bytes, gsize length, const char *how)
{
    char *text = reading(kind, bytes, length);
    ck_assert_msg(text[0] == '\0', "%s %s: %s", kinds[kind].name, how, text);
    g_free(text);
}

static void is_refused(int kind, const char *encoding, int line)
{
    gsize length = 0;
    char *bytes = saved(kind, encoding, &length);
    char *text = reading(kind, bytes, length);
    char *expected = g_strdup_printf("%s:%d: not UTF-8; save it as UTF-8", kinds[kind].name, line);
    ck_assert_msg(g_str_has_suffix(text, expected), "%s: %s, not %s", encoding, text, expected);
    g_free(expected);
    g_free(text);
    g_free(bytes);
}

START_LOOP_TEST(a_file_is_read_as_utf8_or_refused_with_its_line, 0, KINDS)
{
    gsize length = 0;
    copy_folder(_i);
    char *good = saved(_i, "UTF-8", &length);
    int lines = 0;
    for (const char *at = good; *at; at++)
        lines += *at == '\n';
    is_refused(_i, "WINDOWS-1252", lines);
    copy_folder(_i);
    is_refused(_i, "MACINTOSH", lines);
    copy_folder(_i);
    is_refused(_i, "UTF-16", 1);
    copy_folder(_i);
    is_refused(_i, "UTF-16LE", 1);
    is_read(_i, good, length, "as UTF-8");
    char *marked = g_strconcat("\xef\xbb\xbf", good, NULL);
    is_read(_i, marked, strlen(marked), "with a mark");
    char **parts = g_strsplit(marked, "\n", -1);
    char *dos = g_strjoinv("\r\n", parts);
    is_read(_i, dos, strlen(dos), "with CR LF");
    g_strfreev(parts);
    g_free(dos);
    g_free(marked);
    g_free(good);
}
END_TEST

/* An escape makes bytes that the file itself does not show. */
START_TEST(an_escape_cannot_make_a_text_unreadable)
{
    static const char *const names[] = {"Caf\\xe9", "a\\x01b", "two\\nlines"};
    copy_folder(0);
    char *good = saved(0, "UTF-8", &(gsize){0});
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        char **parts = g_strsplit(good, "Colorado Association", 2);
        char *bad = g_strjoinv(names[i], parts);
        char *text = reading(0, bad, strlen(bad));
        g_auto(GStrv) lines = g_strsplit(parts[0], "\n", -1);
        g_autofree char *wanted =
            g_strdup_printf("CoAIMH.conf:%u: name: one line of UTF-8", g_strv_length(lines));
        ck_assert_msg(g_str_has_prefix(text, wanted), "%s", text);
        g_free(text);
        g_free(bad);
        g_strfreev(parts);
    }
    g_free(good);
}
END_TEST

START_TEST(an_escape_is_found_in_every_kind_of_settings)
{
    copy_folder(2);
    char *good = saved(2, "UTF-8", &(gsize){0});
    char **parts = g_strsplit(good, "title = \"Reference", 2);
    char *bad = g_strjoinv("title = \"\\xe9", parts);
    char *text = reading(2, bad, strlen(bad));
    ck_assert_msg(strstr(text, "an escape makes it unreadable"), "%s", text);
    g_free(text);
    g_free(bad);
    g_strfreev(parts);
    g_free(good);
}
END_TEST

TEST_MAIN("saved", .before_each = setup, .after_each = teardown);
