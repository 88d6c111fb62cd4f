/* links: endorsectl_commands wf_policy wf_port */
/* Figures with their places: value, file, edition, line and source, and that they are what decides. */
#include "check_main.h"
#include "policy_authoring.h"
#include "wf_fees.h"
#include "wf_policy_figures.h"

#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define OWN_HEAD                                                                                   \
    "association \"Own\" {\n name = \"Own\"\n time_zone = \"America/Denver\"\n locale = en\n"      \
    " disclaimer = \"none\"\n shows_inactive = false regions = \"US-CO\"\n judged_by = decision\n" \
    " exam_judged_by = decision\n}\n" /* nine lines: what follows begins on line 10 */

static struct wf_policy_files *files;
static struct wf_error error;
static int checked, wrong;
static char folder[64];

struct wanted {
    const char *key;
    int category;
    struct wf_policy_figure found;
    char file[40];
    int count;
};

static void take(void *context, const struct wf_policy_figure *figure)
{
    struct wanted *wanted = context;
    wanted->count++;
    if (strcmp(figure->key, wanted->key) != 0 || figure->category != wanted->category)
        return;
    wanted->found = *figure;
    (void)snprintf(wanted->file, sizeof wanted->file, "%s", figure->file);
}

static wf_date day(const char *text)
{
    wf_date date = 0;
    ck_assert(wf_date_parse(text, &date));
    return date;
}

static struct wanted find(const char *association, const char *on, const char *key, int category)
{
    struct wanted wanted = {.key = key, .category = category};
    ck_assert_int_eq(wf_policy_figures(files, association, day(on), take, &wanted, &error), 0);
    ck_assert_msg(wanted.found.key != NULL, "there is no %s", key);
    return wanted;
}

static void file_write(const char *name, const char *text)
{
    char path[128];
    (void)snprintf(path, sizeof path, "%s/%s", folder, name);
    FILE *file = fopen(path, "w");
    ck_assert_ptr_nonnull(file);
    ck_assert_int_ge(fputs(text, file), 0);
    ck_assert_int_eq(fclose(file), 0);
}

static void setup(void)
{
    static char text[65536];
    strcpy(folder, "/tmp/policy-figures-XXXXXX");
    ck_assert_ptr_nonnull(mkdtemp(folder));
    FILE *file = fopen(WF_SOURCE_DIR "/deploy/policy/network.conf", "r");
    ck_assert_ptr_nonnull(file);
    text[fread(text, 1, sizeof text - 1, file)] = '\0';
    (void)fclose(file);
    file_write("network.conf", text);
    error = (struct wf_error){.code = WF_OK};
}

static void teardown(void)
{
    static const char *const names[] = {"network.conf", "Own.conf", "Bad.conf"};
    char path[128];
    wf_policy_files_close(&files);
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        (void)snprintf(path, sizeof path, "%s/%s", folder, names[i]);
        (void)unlink(path);
    }
    (void)rmdir(folder);
}

static void open_own(const char *own)
{
    file_write("Own.conf", own);
    ck_assert_msg(wf_policy_files_open(folder, &files, &error) == 0, "%s", error.text);
}

START_TEST(own_figure_and_inherited_one_are_told_with_file_line_edition_and_source)
{
    open_own(OWN_HEAD "edition \"2024-06-01\" {\n reviewers = 2 # [KEY-1]\n"
                      " category \"FS\" {\n  training_hours = 40 # assumed: \"x # y\"\n }\n}\n");
    struct wanted own = find("Own", "2025-06-01", "reviewers", 0);
    ck_assert_str_eq(own.found.value, "2");
    ck_assert_str_eq(own.file, "Own.conf");
    ck_assert_int_eq(own.found.line, 11);
    ck_assert_str_eq(own.found.edition, "2024-06-01");
    ck_assert_str_eq(own.found.source, "[KEY-1]");
    own = find("Own", "2025-06-01", "training_hours", 2);
    ck_assert_str_eq(own.found.value, "40 hours");
    ck_assert_str_eq(own.found.words, "Training");
    ck_assert_int_eq(own.found.line, 13);
    ck_assert_str_eq(own.found.source, "assumed: \"x # y\"");
    own = find("Own", "2024-05-31", "reviewers", 0);
    ck_assert_str_eq(own.file, "network.conf");
    ck_assert_str_eq(own.found.edition, "2000-01-01");
    own = find("Own", "2025-06-01", "training_dei_hours", 5);
    ck_assert_str_eq(own.found.whole, "Training, of which about diversity");
    ck_assert_str_eq(own.found.edition, "2025-01-01"); /* the network's */
    own = find("Own", "2025-06-01", "time_zone", 0);
    ck_assert(own.found.is_association);
    ck_assert_int_eq(own.found.line, 3);
}
END_TEST

START_TEST(values_are_said_in_plain_words)
{
    open_own(
        OWN_HEAD
        "edition \"2024-06-01\" {\n first_renewal = full_year\n rating_reminder_days = {7, 21}\n"
        " renewal_late_fee = 12.50\n consensus = true\n audit_percent = 10\n"
        " category \"FS\" {\n rater_roles = {\"TEACHER|PARENT\"}\n education = none\n }\n}\n");
    ck_assert_str_eq(find("Own", "2025-01-01", "first_renewal", 0).found.value, "full year");
    ck_assert_str_eq(find("Own", "2025-01-01", "rating_reminder_days", 0).found.value,
                     "7, 21 days");
    ck_assert_str_eq(find("Own", "2025-01-01", "renewal_late_fee", 0).found.value, "USD 12.50");
    ck_assert_str_eq(find("Own", "2025-01-01", "consensus", 0).found.value, "yes");
    ck_assert_str_eq(find("Own", "2025-01-01", "audit_percent", 0).found.value, "10%");
    ck_assert_str_eq(find("Own", "2025-01-01", "rater_roles", 2).found.value, "TEACHER or PARENT");
    ck_assert_str_eq(find("Own", "2025-01-01", "education", 2).found.value, "none");
}
END_TEST

/* One figure against the edition that decides. */
static void compare(void *context, const struct wf_policy_figure *figure)
{
    const struct wf_edition *edition = context;
    const struct wf_category_policy *category = &edition->categories[figure->category];
    if (strcmp(figure->key, "renewal_training_hours") == 0)
        ck_assert_int_eq(atoi(figure->value) * 100, category->renewal_training_hundredths);
    else if (strcmp(figure->key, "renewal_rsc_hours") == 0)
        ck_assert_int_eq(atoi(figure->value) * 100, category->renewal_rsc_hundredths);
    else if (strcmp(figure->key, "training_hours") == 0)
        ck_assert_int_eq(atoi(figure->value) * 100, category->training_hundredths);
    else if (strcmp(figure->key, "offered") == 0)
        ck_assert_int_eq(strcmp(figure->value, "yes") == 0, category->offered);
    else if (strcmp(figure->key, "reviewers") == 0)
        ck_assert_int_eq(atoi(figure->value), edition->reviewers);
    else if (strcmp(figure->key, "cycle_years") == 0)
        ck_assert_int_eq(atoi(figure->value), edition->cycle_years);
    else
        return;
    checked++;
}

START_TEST(what_is_told_is_what_decides)
{
    static const char *const dates[] = {"1999-01-01", "2018-07-01", "2022-10-01",
                                        "2024-01-01", "2025-01-01", "2027-06-30"};
    checked = 0;
    ck_assert_msg(wf_policy_files_open(WF_SOURCE_DIR "/deploy/policy", &files, &error) == 0, "%s",
                  error.text);
    const struct wf_policy_book *book = wf_policy_files_book(files);
    for (int32_t a = 0; a < book->count; a++) {
        const struct wf_association *own = &book->associations[a];
        for (size_t d = 0; d < sizeof dates / sizeof dates[0]; d++) {
            struct wf_edition edition = *wf_policy_edition(own, day(dates[d]));
            ck_assert_int_eq(
                wf_policy_figures(files, own->id, day(dates[d]), compare, &edition, &error), 0);
        }
    }
    ck_assert_int_eq(checked, book->count * 6 * (4 * 8 + 2));
}
END_TEST

static char reasons[4000];

static void count(void *context, const char *file, const char *const *mistakes, size_t many)
{
    (void)context;
    (void)file;
    checked++;
    wrong += many > 0;
    if (many > 0)
        strncat(reasons, mistakes[0], sizeof reasons - strlen(reasons) - 1);
}

START_TEST(check_tells_the_mistake_of_every_file_and_not_of_the_first_alone)
{
    checked = wrong = 0;
    reasons[0] = '\0';
    file_write("Bad.conf", "association \"Bad\" {\n name = \"Bad\"\n}\n");
    file_write("Own.conf", OWN_HEAD "edition \"2024-01-01\" {\n reviewer = 2\n}\n");
    ck_assert_int_eq(wf_policy_check(folder, NULL, count, NULL, &error), 2);
    ck_assert_int_eq(checked, 3);
    ck_assert_ptr_nonnull(strstr(reasons, "Bad.conf: time_zone is missing"));
    ck_assert_ptr_nonnull(strstr(reasons, "Own.conf:11: no such option"));
    checked = 0;
    ck_assert_int_eq(wf_policy_check(folder, "Own.conf", count, NULL, &error), 1);
    ck_assert_int_eq(checked, 2); /* and network.conf, on which it stands */
    ck_assert_int_eq(wf_policy_check("/nonexistent/policy", NULL, count, NULL, &error), -1);
}
END_TEST

static void name_it(void *context, const struct wf_policy_figure *figure)
{
    char text[100];
    (void)context;
    (void)snprintf(text, sizeof text, "\n%s:%d: %s", figure->file, figure->line, figure->key);
    strncat(reasons, text, sizeof reasons - strlen(reasons) - 1);
}

START_TEST(every_shipped_figure_has_its_source_or_is_marked_as_assumed)
{
    reasons[0] = '\0';
    ck_assert_int_eq(wf_policy_files_open(WF_SOURCE_DIR "/deploy/policy", &files, &error), 0);
    wf_policy_unsourced(files, name_it, NULL);
    ck_assert_msg(reasons[0] == '\0', "without [SOURCE] or assumed in a comment:%s", reasons);
}
END_TEST

START_TEST(a_figure_without_a_source_is_found)
{
    open_own(OWN_HEAD "edition \"2024-06-01\" {\n reviewers = 2\n consensus = true # [X-1]\n}\n");
    reasons[0] = '\0';
    wf_policy_unsourced(files, name_it, NULL);
    ck_assert_ptr_nonnull(strstr(reasons, "\nOwn.conf:3: time_zone"));
    ck_assert_ptr_nonnull(strstr(reasons, "\nOwn.conf:11: reviewers"));
    ck_assert_ptr_null(strstr(reasons, "consensus"));
}
END_TEST

START_TEST(digest_follows_the_bytes_of_both_files)
{
    open_own(OWN_HEAD);
    char first[WF_POLICY_DIGEST + 1];
    strcpy(first, wf_policy_files_book(files)->associations[0].digest);
    ck_assert_uint_eq(strlen(first), WF_POLICY_DIGEST);
    wf_policy_files_close(&files);
    open_own(OWN_HEAD);
    ck_assert_str_eq(wf_policy_files_book(files)->associations[0].digest, first);
    wf_policy_files_close(&files);
    open_own(OWN_HEAD "# another byte\n");
    ck_assert_str_ne(wf_policy_files_book(files)->associations[0].digest, first);
}
END_TEST

START_TEST(unknown_association_is_not_found)
{
    struct wanted wanted = {.key = ""};
    open_own(OWN_HEAD);
    ck_assert_int_eq(wf_policy_figures(files, "Nobody", 0, take, &wanted, &error), -1);
    ck_assert_int_eq(error.code, WF_NOT_FOUND);
}
END_TEST

START_TEST(a_figure_may_equal_the_one_that_limits_it)
{
    open_own(OWN_HEAD "edition \"2024-06-01\" {\n exam_part1_items = 60\n exam_part1_pass = 60\n"
                      " category FS {\n rsc_months_min = 12\n rsc_months_max = 12\n }\n}\n");
    ck_assert_str_eq(find("Own", "2025-01-01", "exam_part1_pass", 0).file, "Own.conf");
}
END_TEST

START_TEST(a_fee_of_the_workspace_is_told_from_its_first_day)
{
    static struct wf_fees fees;
    g_autofree char *line =
        g_strdup_printf("7 %d %d 0 USD 1/2=1250 1/1=3000", day("2025-06-01"), day("2025-05-01"));
    open_own(OWN_HEAD);
    ck_assert(wf_fees_take(&fees, line));
    wf_policy_files_amend(files, "Own", &fees);
    ck_assert(find("Own", "2025-05-31", "registration_fee", 2).found.line > 0);
    struct wanted fee = find("Own", "2025-06-01", "registration_fee", 2);
    ck_assert(!fee.file[0] && !fee.found.line);
    ck_assert_str_eq(fee.found.value, "USD 12.50");
    ck_assert_str_eq(fee.found.edition, "2025-06-01");
    ck_assert_str_eq(fee.found.source, "set in the workspace; change 7");
    ck_assert_str_eq(find("Own", "2025-06-01", "registration_fee", 1).found.value, "USD 30");
}
END_TEST

/* Leaves out what a new file never takes from another association. */
static void list_value(void *context, const struct wf_policy_figure *figure)
{
    static const char *const own[] = {
        "name",           "regions",         "disclaimer", "trademark_line",
        "copyright_line", "redaction_check", NULL};
    if (!g_strv_contains(own, figure->key))
        g_string_append_printf(context, "%s %d %s\n", figure->key, figure->category, figure->value);
}

static char *values_in(const struct wf_policy_files *from, const char *association)
{
    GString *values = g_string_new(NULL);
    ck_assert_int_eq(
        wf_policy_figures(from, association, day("2026-06-01"), list_value, values, &error), 0);
    return g_string_free(values, FALSE);
}

static char *values_of(const char *own)
{
    wf_policy_files_close(&files);
    open_own(own);
    return values_in(files, "Own");
}

static char *template_of(const struct wf_policy_files *from, const char *like)
{
    struct wf_buffer out = {0};
    ck_assert_int_eq(wf_policy_template(from, "Own", like, day("2026-06-01"), &out, &error), 0);
    char *text = g_strndup((const char *)out.data, out.length);
    wf_buffer_fini(&out);
    return text;
}

START_TEST(a_new_file_is_short_and_decides_the_same_with_its_commented_figures_switched_on)
{
    open_own(OWN_HEAD);
    g_autofree char *text = template_of(files, NULL);
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
    ck_assert_uint_le(g_strv_length(lines), 65);
    /* A line that would replace several values says so. */
    ck_assert(strstr(text, "Processing fee; the network has FA 25, FS 100, "));
    g_autoptr(GRegex) comment =
        g_regex_new("^ +# (?=\\w+ = )(?!.*the network has)", G_REGEX_MULTILINE, 0, NULL);
    g_autofree char *all = g_regex_replace_literal(comment, text, -1, 0, "", 0, NULL);
    g_autofree char *inherited = values_of(text), *own = values_of(all);
    ck_assert(strcmp(inherited, own) == 0);
    ck_assert_str_eq(find("Own", "2026-06-01", "reviewers", 0).file, "Own.conf");
    ck_assert_str_eq(find("Own", "2026-06-01", "renewal_training_hours", 8).file, "Own.conf");
    ck_assert_str_eq(find("Own", "2026-06-01", "redaction_check", 0).found.value, "always");
}
END_TEST

START_TEST(a_new_file_can_have_the_rules_of_any_shipped_association)
{
    struct wf_policy_files *shipped = NULL;
    ck_assert_int_eq(wf_policy_files_open(WF_SOURCE_DIR "/deploy/policy", &shipped, &error), 0);
    const struct wf_policy_book *book = wf_policy_files_book(shipped);
    for (int32_t i = 0; i < book->count; i++) {
        const char *like = book->associations[i].id;
        g_autofree char *text = template_of(shipped, like);
        g_autofree char *theirs = values_in(shipped, like), *ours = values_of(text);
        ck_assert_msg(strcmp(theirs, ours) == 0, "the rules differ from those of %s", like);
        struct wanted unsourced = {.key = ""};
        wf_policy_unsourced(files, take, &unsourced);
        ck_assert_int_eq(unsourced.count, 0);
    }
    wf_policy_files_close(&shipped);
}
END_TEST

START_TEST(a_copy_has_the_rules_of_its_day_and_nothing_that_names_the_other_association)
{
    g_autoptr(GString) model =
        g_string_new(OWN_HEAD "edition \"2030-01-01\" { reviewers = 4 }\n"
                              "edition \"2025-01-01\" { reviewers = 3 redaction_check = doubts }\n"
                              "edition \"2020-01-01\" { reviewers = 2\n"
                              " category \"FS\" { label = \"A \\\"#1\\\" \\\\ $\\{HOME}\" } }\n");
    (void)g_string_replace(model, "name = \"Own\"",
                           "name = theirs coordinator_email = \"theirs@example.org\" "
                           "trademark_line = theirs keep_files_months = 24",
                           1);
    open_own(model->str);
    g_autofree char *text = template_of(files, "Own");
    ck_assert(!strstr(text, "theirs") && !strstr(text, "US-CO"));
    g_free(values_of(text));
    ck_assert_str_eq(find("Own", "2031-01-01", "reviewers", 0).found.value, "3");
    ck_assert_str_eq(find("Own", "2031-01-01", "redaction_check", 0).found.value, "doubts");
    ck_assert_str_eq(find("Own", "2031-01-01", "keep_files_months", 0).found.value, "24 months");
    ck_assert_str_eq(find("Own", "2031-01-01", "label", 2).found.value, "A \"#1\" \\ ${HOME}");
}
END_TEST

TEST_MAIN("figures", .before_each = setup, .after_each = teardown);
