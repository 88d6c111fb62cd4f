/* links: endorsectl_commands wf_policy wf_conf wf_runtime */
/* No key without an effect: each is read by a decision, or by the words and pages that it is for, or the check
 * says which values change nothing. */
#include "check_main.h"
#include "policy_authoring.h"
#include "policy_plain.h"
#include "wf_policy_figures.h"

#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const struct {
    const char *key, *field;
} keys[] = {
#define WF_ASSOCIATION_KEY(key, kind, field, min, max, words) {#key, #field},
#include "policy_keys.def"
#define WF_EDITION_KEY(key, kind, field, min, max, words) {#key, #field},
#include "policy_keys.def"
#define WF_CATEGORY_KEY(key, kind, field, min, max, words) {#key, #field},
#include "policy_keys.def"
};

/* What people read, and no decision: it must be in a source that is no core. */
static const char *const for_people[] = {"name",           "disclaimer",      "shows_inactive",
                                         "label",          "locale",          "waiver_disclosure",
                                         "language",       "namesakes_by",    "trademark_line",
                                         "copyright_line", "redaction_terms", NULL};
/* Of these one value alone can be, which policy_idle.def says; the zone is read once, into offsets. */
static const char *const settled[] = {
    "cohorts", "exam_reviewers", "exam_reconciliation", "exam_part2_pass_percent", "time_zone",
    NULL};

static GString *cores, *others; /* the text of all sources */

static void add_folder(const char *path)
{
    GDir *folder = g_dir_open(path, 0, NULL);
    const char *name = NULL;
    while (folder != NULL && (name = g_dir_read_name(folder)) != NULL) {
        char *text = NULL;
        char *inner = g_build_filename(path, name, NULL);
        if (g_file_test(inner, G_FILE_TEST_IS_DIR))
            add_folder(inner);
        else if (g_str_has_suffix(name, ".c") && !g_str_has_prefix(name, "policy_figures") &&
                 !g_str_has_prefix(name, "policy_layers") &&
                 g_file_get_contents(inner, &text, NULL, NULL))
            g_string_append(g_str_has_suffix(name, "_core.c") ? cores : others, text);
        g_free(text);
        g_free(inner);
    }
    if (folder != NULL)
        g_dir_close(folder);
}

static void setup(void)
{
    cores = g_string_new(NULL);
    others = g_string_new(NULL);
    add_folder(WF_SOURCE_DIR "/services");
    add_folder(WF_SOURCE_DIR "/common");
}

static void teardown(void)
{
    (void)g_string_free(cores, TRUE);
    (void)g_string_free(others, TRUE);
}

/* "edition->due" and "wf_policy_edition(...)->due", but not the due day of somebody's standing. */
static bool is_member_of_rules(const char *start, const char *at)
{
    static const char *const owners[] = {"edition", "category", "policy", "association",
                                         "then",    "latest",   "judged", "own",
                                         "contact", ")",        "]"};
    size_t arrow = at[-1] == '.' ? 1 : 2;
    if (at[-1] != '.' && (at[-2] != '-' || at[-1] != '>'))
        return false;
    for (size_t i = 0; i < sizeof owners / sizeof owners[0]; i++) {
        size_t length = strlen(owners[i]);
        if ((size_t)(at - start) > length + arrow &&
            memcmp(at - arrow - length, owners[i], length) == 0)
            return true;
    }
    return false;
}

static bool is_read(const GString *sources, const char *field)
{
    size_t length = strlen(field);
    const char *at = strstr(sources->str + 2, field);
    for (; at != NULL; at = strstr(at + length, field)) {
        bool whole = !g_ascii_isalnum(at[length]) && at[length] != '_';
        if (whole && is_member_of_rules(sources->str, at))
            return true;
    }
    return false;
}

START_TEST(each_key_is_read_by_a_decision_or_is_for_people)
{
    ck_assert_uint_gt(cores->len, 100000);
    ck_assert(!is_read(cores, "no_such_field"));
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        const char *of_contact = strchr(keys[i].field, '.');
        bool is_word = of_contact || g_strv_contains(for_people, keys[i].key);
        if (!g_strv_contains(settled, keys[i].key))
            ck_assert_msg(
                is_read(is_word ? others : cores, of_contact ? of_contact + 1 : keys[i].field),
                "nothing reads %s", keys[i].key);
    }
}
END_TEST

/* Files that operators already have do not set a new key. */
START_TEST(a_new_key_has_a_label_and_a_default)
{
    enum { KEYS_OF_THE_FIRST_RELEASE = 122 };
    int required = 0;
    for (size_t i = 0; i < G_N_ELEMENTS(keys); i++) {
        ck_assert_msg(strcmp(wf_policy_plain_key(keys[i].key), keys[i].key) != 0,
                      "policy_labels.def lacks %s", keys[i].key);
        required += !wf_policy_key_default(&(struct wf_policy_key){.name = keys[i].key});
    }
    ck_assert_msg(required == KEYS_OF_THE_FIRST_RELEASE,
                  "a new key needs a WF_KEY_DEFAULT in policy_keys.def");
}
END_TEST

/* ---- what the check says of values without an effect ---- */

#define OWN_HEAD                                                                                   \
    "association \"Own\" {\n name = \"Own\"\n time_zone = \"America/Denver\"\n locale = de-DE\n"   \
    " disclaimer = \"none\"\n shows_inactive = false\n regions = \"US-CO\"\n"                      \
    " judged_by = decision\n exam_judged_by = decision\n}\nedition \"2026-01-01\" {\n"

static GString *told;

static void tell(void *context, const char *file, int line, const char *key, const char *why)
{
    (void)context;
    g_string_append_printf(told, "%s:%d: %s: %s\n", file, line, key, why);
}

static void check_folder(const char *folder)
{
    struct wf_policy_files *files = NULL;
    struct wf_error error = {.code = WF_OK};
    ck_assert_msg(wf_policy_files_open(folder, &files, &error) == 0, "%s", error.text);
    told = g_string_new(NULL);
    wf_policy_idle(files, tell, NULL);
    wf_policy_files_close(&files);
}

START_TEST(shipped_values_have_an_effect)
{
    check_folder(WF_SOURCE_DIR "/deploy/policy");
    ck_assert_msg(told->len == 0, "%s", told->str);
    (void)g_string_free(told, TRUE);
}
END_TEST

START_TEST(values_without_an_effect_are_told_and_still_load)
{
    static const char *const rows[][2] = {
        {"exam_reviewers = 3", "exam_reviewers"},
        {"exam_reconciliation = average", "exam_reconciliation"},
        {"exam_part2_pass_percent = 70", "exam_part2_pass_percent"},
        {"exam_part2_pass_percent = 80", "exam_part2_pass_percent"},
        {"cohorts = true", "cohorts"},
        {"cycle_base_year = 2024", "cycle_base_year"},
        {"renewal_late_fee = 25", "renewal_late_fee"},
        {"rsc_endorsed_from = none\n rsc_basis = start", "rsc_basis"},
        {"first_renewal = full_year", NULL},
        {"first_renewal = full_year\n first_renewal_free = fee", "first_renewal_free"},
        {"consensus = true", "consensus"},
        {"reviewers = 2\n consensus = true", NULL},
        {"rsc_endorsed_from = none\n category \"FS\" {\n  rsc_provider_categories = MHS\n }",
         "rsc_provider_categories"},
        {"category \"FS\" {\n  rsc_provider_categories = MHS\n }", NULL},
        {"category \"every\" {\n  emerging_months = 3\n }", NULL},
        {"category \"FA\" {\n  emerging_months = 3\n }", "emerging_months"},
    };
    char *folder = g_dir_make_tmp("endorse-idle-XXXXXX", NULL);
    char *network = g_build_filename(folder, "network.conf", NULL);
    char *own = g_build_filename(folder, "Own.conf", NULL);
    char *text = NULL;
    ck_assert(g_file_get_contents(WF_SOURCE_DIR "/deploy/policy/network.conf", &text, NULL, NULL));
    ck_assert(g_file_set_contents(network, text, -1, NULL));
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        char *whole = g_strconcat(OWN_HEAD " ", rows[i][0], "\n}\n", NULL);
        ck_assert(g_file_set_contents(own, whole, -1, NULL));
        check_folder(folder);
        ck_assert_msg(g_str_has_prefix(told->str, "Own.conf:4: locale: "), "%s", told->str);
        char *expected = g_strdup_printf(": %s: ", rows[i][1] ? rows[i][1] : "");
        const char *rest = strchr(told->str, '\n') + 1;
        ck_assert_msg(rows[i][1] ? strstr(rest, expected) != NULL : rest[0] == '\0', "%s: %s",
                      rows[i][0], rest);
        g_free(expected);
        g_free(whole);
        (void)g_string_free(told, TRUE);
    }
    (void)remove(own);
    (void)remove(network);
    (void)remove(folder);
    g_free(text);
    g_free(own);
    g_free(network);
    g_free(folder);
}
END_TEST

TEST_MAIN("keys", .before_all = setup, .after_all = teardown);
