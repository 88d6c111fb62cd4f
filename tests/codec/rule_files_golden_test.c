/* links: golden_kit wf_exam wf_materials */
/* What an operator is told when one line of a shipped form or rule pack is missing or wrong: told/settings.txt. */
#include "check_main.h"
#include "golden_words.h"
#include "rule_pack_file.h"
#include "wf_materials.h"

#include <glib.h>
#include <unistd.h>

static const char *const files[] = {"forms/rating-2.conf",
                                    "forms/network-1.competencies",
                                    "exam/forms/mentor-policy-1.conf",
                                    "exam/rules/endorsement.conf",
                                    "exam/rules/asap-1.conf",
                                    "exam/rules/asap-8.conf"};

static bool is_read(const char *file, const char *folder, const char *path, struct wf_error *error)
{
    static struct wf_materials book;
    struct wf_material_folders folders = {0};
    if (strstr(file, "rules/"))
        return rules_file_read(path, &(struct adjudicate_pack){0}, error) == 0;
    if (strstr(file, "exam/"))
        folders.exam = folder;
    else if (strstr(file, ".conf"))
        folders.rating = folder;
    else
        folders.competencies = folder;
    return wf_materials_read(&book, folders, error) == 0;
}

static char *answer_to(const char *file, const char *folder, const char *text)
{
    struct wf_error error = {0};
    g_autofree char *path = g_strconcat(folder, strrchr(file, '/'), NULL);
    ck_assert(g_file_set_contents_full(path, text, -1, G_FILE_SET_CONTENTS_NONE, 0600, NULL));
    GString *answer = g_string_new(is_read(file, folder, path, &error) ? "accepted" : error.text);
    ck_assert_int_eq(unlink(path), 0);
    (void)g_string_replace(answer, path, "FILE", 0);
    (void)g_string_replace(answer, folder, "FOLDER", 0);
    return g_string_free(g_string_truncate(answer, 150), false);
}

/* `match` is a setting: its key, and its value. */
static void try_setting(const char *file, const char *folder, const GMatchInfo *match,
                        GString *golden)
{
    g_autofree char *key = g_match_info_fetch(match, 1), *value = g_match_info_fetch(match, 2);
    g_autofree char *too_long = g_strnfill(5000, 'x');
    const char *numbers[] = {"", "-1", "0", "1", "100", "101", "99999", NULL};
    const char *texts[] = {"", "\"\"", "\"Odd one\"", "\"a\\x01\"", too_long, NULL};
    const char *text = g_match_info_get_string(match);
    int start = 0, end = 0;
    ck_assert(g_match_info_fetch_pos(match, 0, &start, &end));
    for (const char **wrong = g_ascii_isdigit(*value) ? numbers : texts; *wrong; wrong++) {
        g_autofree char *line = **wrong ? g_strconcat(key, " = ", *wrong, NULL) : g_strdup("");
        g_autofree char *changed = g_strdup_printf("%.*s%s%s", start, text, line, text + end);
        g_autofree char *answer = answer_to(file, folder, changed);
        g_string_append_printf(golden, "  %s %.9s: %s\n", key, **wrong ? *wrong : "left out",
                               answer);
    }
}

START_TEST(each_setting_is_checked)
{
    char folder[] = "/tmp/endorse-settings-XXXXXX";
    g_autoptr(GString) golden = g_string_new("");
    g_autoptr(GRegex) setting = g_regex_new(
        "#.*(*SKIP)(*FAIL)|(\\w+) += +(\"(?:\\\\.|[^\"\\\\])*\"|\\{[^}]*\\}|[\\w.-]+)", 0, 0, NULL);
    ck_assert_ptr_nonnull(g_mkdtemp(folder));
    for (size_t i = 0; i < G_N_ELEMENTS(files); i++) {
        g_autofree char *path = g_strconcat(WF_SOURCE_DIR "/deploy/", files[i], NULL), *text = NULL;
        g_autoptr(GHashTable) tried = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
        g_autoptr(GMatchInfo) match = NULL;
        ck_assert(g_file_get_contents(path, &text, NULL, NULL));
        g_autofree char *answer = answer_to(files[i], folder, text);
        g_string_append_printf(golden, "%s: %s\n", files[i], answer);
        for (bool has = g_regex_match(setting, text, 0, &match); has;
             has = g_match_info_next(match, NULL))
            if (g_hash_table_add(tried, g_match_info_fetch(match, 1)))
                try_setting(files[i], folder, match, golden);
    }
    ck_assert_int_eq(rmdir(folder), 0);
    ck_assert(golden_is_as_kept(WF_SOURCE_DIR "/tests/codec/golden/settings.txt", golden->str));
}
END_TEST

TEST_MAIN("files");
