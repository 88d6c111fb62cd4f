/* links: wf_policy */
/* Reading deploy/policy: layers, and every error with file and line. */
#include "check_main.h"
#include "wf_policy.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#define OWN_HEAD                                                                                   \
    "association \"Own\" {\n name = \"Own\"\n time_zone = \"America/Denver\"\n locale = en\n"      \
    " disclaimer = \"none\"\n shows_inactive = false regions = \"US-CO\"\n judged_by = decision\n" \
    " exam_judged_by = decision\n}\n" /* nine lines: what follows begins on line 10 */

static char folder[64];
static struct wf_policy_book *book;
static struct wf_error error;

static void file_write(const char *name, const char *text)
{
    char path[128];
    (void)snprintf(path, sizeof path, "%s/%s", folder, name);
    FILE *file = fopen(path, "w");
    ck_assert_ptr_nonnull(file);
    ck_assert_int_ge(fputs(text, file), 0);
    ck_assert_int_eq(fclose(file), 0);
}

/* Without the lines that begin with one of the keys, NULL: with all. */
static void network_copy(const char *const keys[])
{
    static char text[65536];
    FILE *file = fopen(WF_SOURCE_DIR "/deploy/policy/network.conf", "r");
    ck_assert_ptr_nonnull(file);
    size_t length = fread(text, 1, sizeof text - 1, file);
    text[length] = '\0';
    (void)fclose(file);
    for (size_t i = 0; keys != NULL && keys[i] != NULL; i++) {
        char *line = strstr(text, keys[i]);
        ck_assert_ptr_nonnull(line);
        char *next = strchr(line, '\n');
        memmove(line, next, strlen(next) + 1);
    }
    file_write("network.conf", text);
}

static void setup(void)
{
    (void)snprintf(folder, sizeof folder, "/tmp/policy-test-XXXXXX");
    ck_assert_ptr_nonnull(mkdtemp(folder));
    book = calloc(1, sizeof *book);
    ck_assert_ptr_nonnull(book);
    error = (struct wf_error){.code = WF_OK};
    network_copy(NULL);
}

static void teardown(void)
{
    static const char *const names[] = {"network.conf", "Own.conf"};
    char path[128];
    for (size_t i = 0; i < 2; i++) {
        (void)snprintf(path, sizeof path, "%s/%s", folder, names[i]);
        (void)unlink(path);
    }
    (void)rmdir(folder);
    free(book);
}

/* `expected` is the beginning of the error: file, line, reason. */
static void fails(const char *own, const char *expected)
{
    book->count = 7;
    file_write("Own.conf", own);
    ck_assert_int_eq(wf_policy_read(folder, book, &error), -1);
    ck_assert_int_eq(error.code, WF_CONFIG);
    ck_assert_msg(strncmp(error.text, expected, strlen(expected)) == 0, "%s", error.text);
    ck_assert_int_eq(book->count, 7); /* unchanged */
}

START_TEST(own_figure_wins_and_the_rest_is_inherited)
{
    file_write("Own.conf", OWN_HEAD
               "edition \"2024-06-01\" {\n reviewers = 2\n"
               " reinstate_fee = 100000\n reviewer_credit_hours = 1000\n"
               " exam_part1_pass = 60\n exam_part1_items = 60\n category \"FS\" "
               "{\n training_hours = 40\n rsc_hours = 7.5\n training_dei_hours = 1.05\n }\n}\n");
    ck_assert_msg(wf_policy_read(folder, book, &error) == 0, "%s", error.text);
    const struct wf_association *own = wf_policy_association(book, "Own");
    ck_assert_ptr_nonnull(own);
    wf_date before = 0;
    wf_date after = 0;
    ck_assert(wf_date_parse("2024-05-31", &before) && wf_date_parse("2025-03-01", &after));
    const struct wf_edition *old = wf_policy_edition(own, before);
    const struct wf_edition *new = wf_policy_edition(own, after);
    ck_assert_int_eq(old->reviewers, 1);
    ck_assert_int_eq(old->categories[2].training_hundredths, 3000);
    ck_assert_str_eq(new->name, "2025-01-01"); /* the network's, with the own figures over it */
    ck_assert_int_eq(new->reviewers, 2);
    ck_assert_int_eq(new->categories[2].training_hundredths, 4000);
    ck_assert_int_eq(new->categories[2].rsc_hundredths, 750);
    ck_assert_int_eq(new->categories[2].training_dei_hundredths, 105);
    ck_assert(old->categories[5].exam && !new->categories[5].exam);
    ck_assert_ptr_null(wf_policy_association(book, "Nobody"));
}
END_TEST

START_TEST(before_the_first_edition_the_first_one_holds)
{
    file_write("Own.conf", OWN_HEAD);
    ck_assert_msg(wf_policy_read(folder, book, &error) == 0, "%s", error.text);
    const struct wf_association *own = wf_policy_association(book, "Own");
    ck_assert_str_eq(wf_policy_edition(own, -20000)->name, "2000-01-01");
}
END_TEST

static const struct {
    const char *own, *expected;
} mistakes[] = {
#define WRONG(key, value, why)                                                                     \
    {                                                                                              \
        OWN_HEAD "edition \"2024-01-01\" {\n " key " = \"" value "\"\n}\n",                        \
            "Own.conf:11: " key ": " why                                                           \
    }
    WRONG("reviewers", "", "\"\" is not a whole"),
    WRONG("reviewers", "2x", "\"2x\" is not a whole"),
    WRONG("reviewers", "999999999", "999999999 is not within"),
    WRONG("reviewers", "1000000000", "\"1000000000\" is not a whole"),
    WRONG("reinstate_fee", ".50", "\".50\" is not an amount"),
    WRONG("reinstate_fee", "1.500", "\"1.500\" is not an amount"),
    WRONG("reinstate_fee", "1.50x", "\"1.50x\" is not an amount"),
    WRONG("reinstate_fee", "100001", "100001 is more than"),
    WRONG("reinstate_fee", "999999999", "999999999 is more than"),
    WRONG("reinstate_fee", "1000000000", "\"1000000000\" is not an amount"),
    WRONG("reviewer_credit_hours", "1000.01", "1000.01 is not within"),
    WRONG("currency", "US", "2 bytes"),
    {OWN_HEAD "edition \"2024-01-01\" {\n review_windows = dates\n}\n",
     "Own.conf: edition 2024-01-01: review_windows = dates needs"},
    {"association \"Own\" {\n coordinator_email = \"nobody\"\n}\n",
     "Own.conf:2: coordinator_email: \"nobody\" is not an email"},
    {OWN_HEAD "association \"Other\" {\n}\n", "Own.conf:11: a file describes only one"},
    {OWN_HEAD "edition \"2024-01-01\" {\n reviewer = 2\n}\n", "Own.conf:11: no such option"},
    {OWN_HEAD "edition \"2024-01-01\" {\n reviewers = two\n}\n",
     "Own.conf:11: reviewers: \"two\" is not a whole number"},
    {OWN_HEAD "edition \"2024-01-01\" {\n reviewers = 5\n}\n",
     "Own.conf:11: reviewers: 5 is not within 1 to 4"},
    {OWN_HEAD "edition \"2024-01-01\" {\n reviewers = 1\n reviewers = 2\n}\n",
     "Own.conf:12: reviewers: given twice"},
    {OWN_HEAD "edition \"2024-01-01\" {\n consensus = maybe\n}\n",
     "Own.conf:11: consensus: \"maybe\" is neither"},
    {OWN_HEAD "edition \"2024-01-01\" {\n renewal = weekly\n}\n",
     "Own.conf:11: renewal: \"weekly\" is none of annual|fixed"},
    {OWN_HEAD "edition \"2024-01-01\" {\n due = 12-32\n}\n",
     "Own.conf:11: due: \"12-32\" is not a day"},
    {OWN_HEAD "edition \"2024-01-01\" {\n due = none\n}\n", "Own.conf:11: due: \"none\" is not"},
    {OWN_HEAD "edition \"2024-01-01\" {\n no_sanction_from = 2024-02-30\n}\n",
     "Own.conf:11: no_sanction_from: \"2024-02-30\" is not a date"},
    {OWN_HEAD "edition \"2024-01-01\" {\n renewal_late_fee = 12.5\n}\n",
     "Own.conf:11: renewal_late_fee: \"12.5\" is not an amount"},
    {OWN_HEAD "edition \"2024-01-01\" {\n age_lines = {IMH, OLD}\n}\n",
     "Own.conf:11: age_lines: \"OLD\" is none of IMH|ECMH"},
    {OWN_HEAD "edition \"2024-01-01\" {\n rating_reminder_days = {1, 0}\n}\n",
     "Own.conf:11: rating_reminder_days: 0 is not within"},
    {OWN_HEAD "edition \"2024-01-01\" {\n rating_reminder_days = {1,2,3,4,5,6,7}\n}\n",
     "Own.conf:11: rating_reminder_days: more than 6 items"},
    {OWN_HEAD "edition \"2024-01-01\" {\n currency = DOLLAR\n}\n", "Own.conf:11: currency: 6 byte"},
    {OWN_HEAD "edition \"2024-01-01\" {\n category \"FX\" {\n }\n}\n",
     "Own.conf:12: category \"FX\": there is no such category"},
    {OWN_HEAD "edition \"2024-01-01\" {\n category \"FA\" {\n rater_roles = {\"PARENT|UNCLE\"}\n "
              "}\n}\n",
     "Own.conf:12: rater_roles: \"UNCLE\" is none of"},
    {OWN_HEAD "edition \"2024-01-01\" {\n}\nedition \"2024-01-01\" {\n}\n",
     "Own.conf:12: found duplicate title '2024-01-01'"},
    {OWN_HEAD "edition \"soon\" {\n}\n", "Own.conf:11: edition \"soon\": its title must be"},
    {OWN_HEAD "edition \"2024-01-01\" {\n surprise = {}\n}\n", "Own.conf:11: no such option"},
    {OWN_HEAD "new_keys = {due}\n due = 12-31\n", "Own.conf:11: no such option 'due'; it belongs"},
    {OWN_HEAD "edition \"2024-01-01\" {\n reviewer_credit_hours = 1000.5\n}\n",
     "Own.conf:11: reviewer_credit_hours: 1000.5 is not within"},
    {OWN_HEAD OWN_HEAD, "Own.conf:"},
    {OWN_HEAD "surprise = 1\n", "Own.conf:10: no such option"},
    {OWN_HEAD "edition \"2024-01-01\" {\n renewal = annual\n cycle_years = 3\n}\n",
     "Own.conf: edition 2024-01-01: an annual renewal has cycle_years = 1"},
    {OWN_HEAD "edition \"2024-01-01\" {\n renewal_reminder_days = {7, 30}\n}\n",
     "Own.conf: edition 2024-01-01: renewal_reminder_days must fall"},
    {OWN_HEAD "edition \"2024-01-01\" {\n renewal_reminder_days = {7, 7}\n}\n",
     "Own.conf: edition 2024-01-01: renewal_reminder_days must fall"},
    {OWN_HEAD "edition \"2024-01-01\" {\n exam_part1_items = 60\n exam_part1_pass = 61\n}\n",
     "Own.conf: edition 2024-01-01: exam_part1_pass is more than exam_part1_items"},
    {OWN_HEAD "edition \"2024-01-01\" {\n review_windows = dates\n review_dates = none\n}\n",
     "Own.conf: edition 2024-01-01: review_windows = dates needs review_dates"},
    {OWN_HEAD "edition \"2024-01-01\" {\n category FS {\n ratings = 1\n rater_roles = {TEACHER, "
              "PARENT}\n }\n}\n",
     "Own.conf: edition 2024-01-01: category FS has more rater_roles than ratings"},
    {OWN_HEAD "edition \"2024-01-01\" {\n category FS {\n rsc_months_min = 13\n rsc_months_max = "
              "12\n }\n}\n",
     "Own.conf: edition 2024-01-01: category FS has rsc_months_min above rsc_months_max"},
    {"edition \"2024-01-01\" {\n}\n", "Own.conf: there is no association"},
    {"association \"Other\" {\n}\n", "Own.conf:"},
    {"association \"Own\" {\n name = \"Own\"\n}\n", "Own.conf: time_zone is missing"},
    {"association \"Own\" {\n name = \"Own\"\n time_zone = \"America/Nowhere\"\n locale = en\n"
     " disclaimer = \"none\"\n shows_inactive = false regions = \"US-CO\"\n judged_by = decision\n"
     " exam_judged_by = decision\n}\n",
     "Own.conf:"},
    {OWN_HEAD "edition \"2024-01-01\" {\n", "Own.conf:12: a brace before it is not closed"},
    {OWN_HEAD "edition \"2024-01-01\" {\n age_lines = {IMH}\n age_lines = {ECMH}\n}\n",
     "Own.conf:12: age_lines: given twice"},
};

START_LOOP_TEST(mistake_is_refused_with_file_line_and_reason, 0,
                sizeof mistakes / sizeof mistakes[0])
{
    fails(mistakes[_i].own, mistakes[_i].expected);
}
END_TEST

START_TEST(network_must_give_every_key)
{
    file_write("Own.conf", OWN_HEAD);
    file_write("network.conf", "edition \"2000-01-01\" {\n currency = USD\n}\n");
    ck_assert_int_eq(wf_policy_read(folder, book, &error), -1);
    ck_assert_ptr_eq(
        strstr(error.text, "network.conf: edition 2000-01-01: age_lines is missing (and "),
        error.text);
}
END_TEST

START_TEST(none_before_others_takes_no_place)
{
    file_write("Own.conf",
               OWN_HEAD "edition \"2024-01-01\" {\n renewal_reminder_days = {none, 30, 7}\n"
                        " review_dates = {none, 08-01}\n}\n");
    ck_assert_msg(wf_policy_read(folder, book, &error) == 0, "%s", error.text);
    const struct wf_edition *edition =
        &wf_policy_association(book, "Own")->editions[book->associations[0].edition_count - 1];
    ck_assert_int_eq(edition->renewal_reminders, 2);
    ck_assert_int_eq(edition->renewal_reminder_days[0], 30);
    ck_assert_int_eq(edition->review_date_count, 1);
    ck_assert_int_eq(edition->review_dates[0].month, 8);
}
END_TEST

/* Keys that the first release did not know. */
START_TEST(older_network_file_goes_on_as_it_did)
{
    static const char *const later[] = {"grace_listed", "rating_low_points", NULL};
    network_copy(later);
    file_write("Own.conf", OWN_HEAD);
    ck_assert_msg(wf_policy_read(folder, book, &error) == 0, "%s", error.text);
    const struct wf_association *own = wf_policy_association(book, "Own");
    for (int32_t i = 0; i < own->edition_count; i++) {
        ck_assert(own->editions[i].grace_listed);
        ck_assert_int_eq(own->editions[i].rating_low_points, 2);
    }
}
END_TEST

/* A decision keeps the name of its edition; a corrected file may begin another day. */
START_TEST(edition_that_is_no_more_is_the_one_in_force_on_its_day)
{
    file_write("Own.conf", OWN_HEAD "edition \"2024-06-01\" {\n reviewers = 2\n}\n");
    ck_assert_msg(wf_policy_read(folder, book, &error) == 0, "%s", error.text);
    const struct wf_association *own = wf_policy_association(book, "Own");
    ck_assert_str_eq(wf_policy_edition_named(own, "2024-06-01")->name, "2024-06-01");
    ck_assert_str_eq(wf_policy_edition_named(own, "2024-12-01")->name, "2024-06-01");
    ck_assert_str_eq(wf_policy_edition_named(own, "")->name, "2000-01-01");
}
END_TEST

START_TEST(missing_folder_and_missing_network_are_errors)
{
    ck_assert_int_eq(wf_policy_read("/nonexistent", book, &error), -1);
    ck_assert_int_eq(error.code, WF_CONFIG);
    char path[128];
    (void)snprintf(path, sizeof path, "%s/network.conf", folder);
    ck_assert_int_eq(unlink(path), 0);
    error = (struct wf_error){.code = WF_OK};
    ck_assert_int_eq(wf_policy_read(folder, book, &error), -1);
    ck_assert_ptr_nonnull(strstr(error.text, "network.conf cannot be read"));
}
END_TEST

static void add_edition(char *text, size_t size, int number)
{
    size_t used = strlen(text);
    (void)snprintf(text + used, size - used, "edition \"%d-02-01\" { review_days = %d }\n",
                   2030 + number, number);
}

START_TEST(a_policy_has_64_editions_and_the_next_is_refused)
{
    char text[4096] = OWN_HEAD;
    const struct wf_association *own = &book->associations[0];
    file_write("Own.conf", text);
    ck_assert_int_eq(wf_policy_read(folder, book, &error), 0);
    for (int number = own->edition_count + 1; number <= 64; number++)
        add_edition(text, sizeof text, number);
    file_write("Own.conf", text);
    ck_assert_msg(wf_policy_read(folder, book, &error) == 0, "%s", error.text);
    ck_assert_int_eq(own->edition_count, 64);
    ck_assert_int_eq(wf_policy_edition_named(own, "2094-02-01")->review_days, 64);
    add_edition(text, sizeof text, 65);
    fails(text, "Own.conf: more than 64 editions, counting those of network.conf; merge");
}
END_TEST

/* Later rounds get memory that the allocator has used before, as a reload does. */
START_TEST(unused_editions_take_no_memory)
{
    size_t page = (size_t)sysconf(_SC_PAGESIZE);
    file_write("Own.conf", OWN_HEAD);
    for (int round = 0; round < 4; round++) {
        struct wf_policy_book *opened = NULL;
        ck_assert_int_eq(wf_policy_open(folder, &opened, &error), 0);
        char *unused = (char *)&opened->associations[0].editions[WF_EDITIONS_MAX / 2];
        unsigned char resident = 0;
        ck_assert_int_eq(mincore(unused - (uintptr_t)unused % page, page, &resident), 0);
        ck_assert_int_eq(resident & 1, 0);
        free(opened);
    }
}
END_TEST

TEST_MAIN("reading", .before_each = setup, .after_each = teardown);
