/* links: wf_bare wf_import */
/* Lists of endorsed people as associations keep them: what is plain is read, what is not becomes a question, and its
 * option settles it. */
#include "check_main.h"
#include "import_person_and_events.h"
#include "import_reading.h"
#include "wf_bare.h"

#include "wf_name_letters.h"

#include <dirent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { TODAY = 20805 }; /* 2026-12-18 */

static char said[4000];

static GPtrArray *words(const char *text)
{
    GPtrArray *list = g_ptr_array_new();
    if (text)
        g_ptr_array_add(list, (gpointer)(uintptr_t)text);
    return list;
}

/* "2 Blake Sample FS IMH 2014-05-03 2026-12-31; 3 ? which-mentor; 4 - why it is left out" */
static const char *read_list(const char *csv, struct import_answers answers)
{
    static const char *const categories[] = {"?",   "FA",    "FS",    "FRS",   "ERS",
                                             "MHS", "MHM-C", "MHM-P", "MHM-RF"};
    struct wf_table *table = NULL;
    struct import_list list;
    struct wf_error error = {0};
    size_t length = 0;
    answers.today = TODAY;
    said[0] = '\0';
    ck_assert_msg(
        !wf_table_read((struct wf_bytes){(const uint8_t *)csv, strlen(csv)}, NULL, &table, &error),
        "%s", error.text);
    if (import_list_read(table, &answers, &list, &error)) {
        (void)snprintf(said, sizeof said, "! %s", error.text);
        wf_table_free(&table);
        return said;
    }
    size_t question = 0;
    for (guint i = 0; i < list.rows->len; i++) {
        const struct import_row *row = &g_array_index(list.rows, struct import_row, i);
        char on[WF_DATE_TEXT], until[WF_DATE_TEXT];
        length += (size_t)snprintf(said + length, sizeof said - length, "%s%u ", i ? "; " : "",
                                   row->number);
        if (row->is_left_out) {
            length += (size_t)snprintf(said + length, sizeof said - length, "- %s", row->why);
            question += row->questions;
            continue;
        }
        for (unsigned q = 0; q < row->questions; q++)
            length += (size_t)snprintf(
                said + length, sizeof said - length, "? %s%s",
                g_array_index(list.questions, struct import_question, question++).code,
                q + 1 < row->questions ? " " : "");
        if (row->questions)
            continue;
        wf_date_format(row->endorsed, on);
        wf_date_format(row->until, until);
        length += (size_t)snprintf(said + length, sizeof said - length, "%s %s %s %s %s", row->name,
                                   categories[row->category], row->age_line == 1 ? "IMH" : "ECMH",
                                   on, until);
    }
    import_list_free(&list);
    wf_table_free(&table);
    return said;
}

#define HEADER "Name,Email,Endorsement,Endorsed on,Renewed until\n"
#define BLAKE "Blake Sample,b@x.example,IFS,2014-05-03,2026-12-31\n"
#define BLAKE_READ "Blake Sample FS IMH 2014-05-03 2026-12-31"

static const struct {
    const char *csv, *read;
    struct import_answers answers;
    const char *column, *reading;
} cases[] = {
    {HEADER BLAKE, "2 " BLAKE_READ, {0}, NULL, NULL},
    {"Endorsed people 2026\n\n" HEADER "\n" BLAKE "Total,,1,,\n", "5 " BLAKE_READ, {0}, NULL, NULL},
    {HEADER BLAKE "* by Robin,,,,\n" HEADER, "2 " BLAKE_READ, {0}, NULL, NULL},
    {"FULL NAME;E-Mail;Lvl;Orig. Date;Paid Thru;Shirt\nBlake Sample;b@x.example;Infant Family "
     "Specialist;May 3, 2014;12/31/2026;M\n",
     "2 " BLAKE_READ,
     {0},
     NULL,
     NULL},
    {"First Name,Last Name,Type,Date Endorsed,Expires\nBlake,Sample,Family Specialist (IMH-E),3 "
     "May 2014,2026/12/31\n",
     "2 " BLAKE_READ,
     {0},
     NULL,
     NULL},
    {"Name,Endorsement,Ages,Since,Until\n\"Sample, Blake\",Family "
     "Specialist,0-3,5/3/14,12/31/26\n\"Mockup, Kim\",IMHM-P,,41762,46387\n",
     "2 Blake Sample FS IMH 2014-05-03 2026-12-31; 3 Kim Mockup MHM-P IMH 2014-05-03 2026-12-31",
     {0},
     NULL,
     NULL},
    {HEADER "Blake Sample,,ECMHS,31.12.2019,31.12.2026\n",
     "2 Blake Sample MHS ECMH 2019-12-31 2026-12-31",
     {0},
     NULL,
     NULL},
    /* The order of month and day: nobody knows, another row knows, rows contradict, it was said. */
    {HEADER "B,,IFS,03/04/2024,2026-12-31\n", "2 ? month-or-day-first", {0}, NULL, NULL},
    {HEADER "B,,IFS,04/04/2024,2026-12-31\n", "2 B FS IMH 2024-04-04 2026-12-31", {0}, NULL, NULL},
    {HEADER "B,,IFS,03/04/2024,12/31/2026\n", "2 B FS IMH 2024-03-04 2026-12-31", {0}, NULL, NULL},
    {HEADER "B,,IFS,03/04/2024,31/12/2026\n", "2 B FS IMH 2024-04-03 2026-12-31", {0}, NULL, NULL},
    {HEADER "B,,IFS,03/04/2024,31/12/2026\nC,,IFS,2020-01-01,12/31/2026\n",
     "2 ? month-or-day-first; 3 C FS IMH 2020-01-01 2026-12-31",
     {0},
     NULL,
     NULL},
    {HEADER "B,,IFS,03/04/2024,2026-12-31\n",
     "2 B FS IMH 2024-04-03 2026-12-31",
     {.dates = WF_DAY_FIRST},
     NULL,
     NULL},
    {HEADER "B,,IFS,03/04/2024,2026-12-31\n",
     "2 B FS IMH 2024-03-04 2026-12-31",
     {.dates = WF_MONTH_FIRST},
     NULL,
     NULL},
    {HEADER "B,,IFS,2/30/2019,2026-12-31\n", "2 ? no-such-day", {0}, NULL, NULL},
    {HEADER "B,,IFS,2019,2026-12-31\n", "2 ? no-such-day", {0}, NULL, NULL},
    {HEADER "B,,IFS,2019-02-03,2026-12-17\n", "2 ? day-passed", {0}, NULL, NULL},
    {HEADER "B,,IFS,2019-02-03,2026-12-18\n", "2 B FS IMH 2019-02-03 2026-12-18", {0}, NULL, NULL},
    {HEADER "B,,IFS,2019-02-03,2026-12-17\n",
     "2 B FS IMH 2019-02-03 2026-12-17",
     {.passed = IMPORT_PASSED_TAKE},
     NULL,
     NULL},
    {HEADER "B,,IFS,2019-02-03,2026-12-17\n",
     "2 - It is renewed until a day that has passed. If they have renewed since, correct the date.",
     {.passed = IMPORT_PASSED_LEAVE},
     NULL,
     NULL},
    {HEADER "B,,IFS,2026-12-19,2027-12-31\n", "2 ? day-implausible", {0}, NULL, NULL},
    {HEADER "B,,IFS,2026-12-18,2026-12-18\n", "2 ? days-reversed", {0}, NULL, NULL},
    {HEADER "B,,IFS,2019-02-03,\n", "2 ? day-missing", {0}, NULL, NULL},
    {HEADER "B,,IFS,2019-02-03,\n",
     "2 B FS IMH 2019-02-03 2027-12-31",
     {.until = 21183},
     NULL,
     NULL},
    /* Which endorsement. */
    {HEADER "B,,IMHM,2019-02-03,2026-12-31\n", "2 ? which-mentor", {0}, NULL, NULL},
    {HEADER "B,,IMHM,2019-02-03,2026-12-31\n",
     "2 B MHM-C IMH 2019-02-03 2026-12-31",
     {0},
     NULL,
     "IMHM=MHM-C"},
    {HEADER "B,,Gold,2019-02-03,2026-12-31\n", "2 ? endorsement-unknown", {0}, NULL, NULL},
    {HEADER "B,,Gold,2019-02-03,2026-12-31\n",
     "2 B FA ECMH 2019-02-03 2026-12-31",
     {0},
     NULL,
     "gold=ECFA"},
    {HEADER "B,,FS,2019-02-03,2026-12-31\n", "2 ? which-ages", {0}, NULL, NULL},
    {HEADER "B,,FS,2019-02-03,2026-12-31\n",
     "2 B FS ECMH 2019-02-03 2026-12-31",
     {.age_line = 2},
     NULL,
     NULL},
    /* Who is who. */
    {HEADER ",b@x.example,IFS,2019-02-03,2026-12-31\n" BLAKE,
     "2 - This row has no name. Add one.; 3 " BLAKE_READ,
     {0},
     NULL,
     NULL},
    {HEADER BLAKE BLAKE,
     "2 " BLAKE_READ "; 3 - This row is the same as a row before, so it counts once.",
     {0},
     NULL,
     NULL},
    {HEADER BLAKE "BLAKE SAMPLE,B@x.example,IFS,2015-05-03,2026-12-31\n",
     "2 ? twice; 3 ? twice",
     {0},
     NULL,
     NULL},
    {HEADER BLAKE "BLAKE SAMPLE,B@x.example,IFS,2015-05-03,2026-12-31\n",
     "2 - This row is left out, as you said.; 3 BLAKE SAMPLE FS IMH 2015-05-03 2026-12-31",
     {.left_out = "2"},
     NULL,
     NULL},
    {HEADER BLAKE "Kim Mockup,b@x.example,IFS,2015-05-03,2026-12-31\n",
     "2 " BLAKE_READ "; 3 ? address-shared",
     {0},
     NULL,
     NULL},
    {HEADER BLAKE "Kim Mockup,b@x.example,IFS,2015-05-03,2026-12-31\n",
     "2 " BLAKE_READ "; 3 Kim Mockup FS IMH 2015-05-03 2026-12-31",
     {.shared = IMPORT_SHARED_TWO},
     NULL,
     NULL},
    {HEADER "B,b at x,IFS,2019-02-03,2026-12-31\n", "2 ? email-invalid", {0}, NULL, NULL},
    {"ID," HEADER "1 2,B,,IFS,2019-02-03,2026-12-31\n", "2 ? id-invalid", {0}, NULL, NULL},
    /* Which column. */
    {"Who,Endorsement,Since\nB,IFS,2019-02-03\n",
     "! The list needs a column for the name. If it has one, name it with `--column "
     "\"HEADER=name\"`.",
     {0},
     NULL,
     NULL},
    {"Who,Endorsement,Since,Until\nB,IFS,2019-02-03,2026-12-31\n",
     "2 B FS IMH 2019-02-03 2026-12-31",
     {0},
     "who=name",
     NULL},
    {"Name,Endorsement,Since,Until,Real\nB,IFS,2019-02-03,2026-12-31,C\n",
     "2 C FS IMH 2019-02-03 2026-12-31",
     {0},
     "Real=name",
     NULL},
};

START_LOOP_TEST(a_list_is_read_or_asks, 0, sizeof cases / sizeof cases[0])
{
    struct import_answers answers = cases[_i].answers;
    GPtrArray *columns = words(cases[_i].column), *readings = words(cases[_i].reading);
    answers.columns = columns;
    answers.readings = readings;
    ck_assert_str_eq(read_list(cases[_i].csv, answers), cases[_i].read);
    (void)g_ptr_array_free(columns, TRUE);
    (void)g_ptr_array_free(readings, TRUE);
}
END_TEST

/* Short and long names, with and without the age line. */
START_TEST(endorsements_are_known_by_many_names)
{
    static const struct {
        const char *text;
        int32_t category, age_line;
    } texts[] = {{"IFA", 1, 1},
                 {"Infant Family Associate (IFA)", 1, 1},
                 {"ifs", 2, 1},
                 {"FS", 2, 0},
                 {"ECFRS", 3, 2},
                 {"Infant Family Reflective Supervisor", 3, 1},
                 {"ERS", 4, 0},
                 {"Endorsed Reflective Supervisor", 4, 0},
                 {"IMHS", 5, 1},
                 {"Early Childhood Mental Health Specialist", 5, 2},
                 {"Infant Mental Health Mentor - Clinical", 6, 1},
                 {"IMHM-P", 7, 1},
                 {"Infant Mental Health Mentor-Research/Faculty", 8, 1},
                 {"ECMHM-RF", 8, 2},
                 {"IMHM", -1, 1},
                 {"Mentor", -1, 0},
                 {"IFS - IMH-E\xc2\xae", 2, 1},
                 {"", 0, 0},
                 {"Infant", 0, 1},
                 {"specialist", 0, 0}};
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
        struct import_named named;
        import_endorsements_read(texts[i].text, &named);
        int32_t category = named.all[0].category, age_line = named.ages;
        ck_assert(named.count == (category != 0) && (!category || !*named.rest));
        ck_assert_msg(category == texts[i].category && age_line == texts[i].age_line, "%s: %d %d",
                      texts[i].text, category, age_line);
    }
}
END_TEST

START_TEST(letters_after_a_name_are_no_part_of_it)
{
    static const char *const names[][2] = {{"Jane Dorrow, MSW, LICSW, IMH-E®", "Jane Dorrow"},
                                           {"Kim Mockup, Ph.D.", "Kim Mockup"},
                                           {"Kim Mockup MEd LPC-S", "Kim Mockup"},
                                           {"Kim Mockup (LCSW)", "Kim Mockup"},
                                           {"Kim Mockup, OTR/L, XYZQ", "Kim Mockup"},
                                           {"Lee Sample, Jr., MD", "Lee Sample, Jr."},
                                           {"Lee Sample III", "Lee Sample III"},
                                           {"Sample, Blake, MA", "Sample, Blake"},
                                           {"Sample, MJ", "Sample, MJ"},
                                           {"DE LA PRUEBA, ANA", "DE LA PRUEBA, ANA"},
                                           {"Van Sample, JoAnn", "Van Sample, JoAnn"},
                                           {"Wei Li Ma", "Wei Li Ma"},
                                           {"MSW", "MSW"},
                                           {"", ""}};
    for (size_t i = 0; i < G_N_ELEMENTS(names); i++) {
        wf_name_bare(names[i][0], said, sizeof said);
        ck_assert_str_eq(said, names[i][1]);
    }
    wf_name_bare("Zoë", said, 4);
    ck_assert_str_eq(said, "Zo");
}
END_TEST

/* tests/unit/lists: one list of three people, as programs and people save it. */
START_TEST(every_way_of_saving_gives_the_same_people)
{
    static const char people[] =
        "Noël Exemplar 1 1 2014-05-03 2026-12-31; Blake Sample 2 1 2019-11-20 2027-12-31; "
        "Casey Mockup 5 1 2016-01-15 2026-12-31; ";
    DIR *folder = opendir(WF_SOURCE_DIR "/tests/unit/lists");
    g_autoptr(GPtrArray) readings = g_ptr_array_new_with_free_func(g_free);
    int read = 0;
    g_ptr_array_add(readings, g_strdup("Remarks=import-all")); /* extra-column has notes */
    for (const char *const *title = (const char *const[]){"# Source: Labeno", "# Source: Lumise",
                                                          "Labeno report", "Lumise report", NULL};
         *title; title++)
        g_ptr_array_add(readings, g_strdup_printf("under %s=active", *title));
    ck_assert_ptr_nonnull(folder);
    for (const struct dirent *entry; (entry = readdir(folder)) != NULL;) {
        struct import_answers answers = {.today = TODAY, .readings = readings};
        struct import_list list;
        struct wf_table *table = NULL;
        struct wf_error error = {0};
        char path[600], on[WF_DATE_TEXT], until[WF_DATE_TEXT];
        size_t length = 0;
        if (entry->d_name[0] == '.')
            continue;
        (void)snprintf(path, sizeof path, "%s/tests/unit/lists/%s", WF_SOURCE_DIR, entry->d_name);
        const char *encoding = strstr(entry->d_name, "cp1252") ? "WINDOWS-1252"
                               : strstr(entry->d_name, "utf16") || strstr(entry->d_name, "unicode")
                                   ? "UTF-16"
                                   : NULL;
        ck_assert_msg(!wf_table_read_file(path, encoding, &table, &error) &&
                          !import_list_read(table, &answers, &list, &error),
                      "%s: %s", entry->d_name, error.text);
        for (guint i = 0; i < list.rows->len; i++) {
            const struct import_row *row = &g_array_index(list.rows, struct import_row, i);
            wf_date_format(row->endorsed, on);
            wf_date_format(row->until, until);
            length += (size_t)snprintf(said + length, sizeof said - length, "%s %d %d %s %s; ",
                                       row->name, row->category, row->age_line, on, until);
        }
        ck_assert_msg(strcmp(said, people) == 0 && list.questions->len == 0, "%s: %s",
                      entry->d_name, said);
        import_list_free(&list);
        wf_table_free(&table);
        read++;
    }
    (void)closedir(folder);
    ck_assert_int_gt(read, 50);
}
END_TEST

START_TEST(amounts_and_kinds_of_hours_are_read_or_asked_about)
{
    static const struct {
        const char *text;
        int32_t hundredths;
    } amounts[] = {{"12", 1200},
                   {"1.5", 150},
                   {"1,5", 150},
                   {"$1,200.05", 120005},
                   {".25", 25},
                   {"", 0},
                   {"-3", 0},
                   {"1.234", 0},
                   {"1e3", 0},
                   {"1:30", 0},
                   {"99999999999999", 0}};
    for (size_t i = 0; i < G_N_ELEMENTS(amounts); i++)
        ck_assert_msg(bare_hundredths(amounts[i].text) == amounts[i].hundredths, "%s",
                      amounts[i].text);
    for (enum import_topic topic = IMPORT_NO_TOPIC; topic < IMPORT_TOPIC_COUNT; topic++)
        ck_assert_int_eq(import_topic_read(import_topic_name(topic)), topic);
    ck_assert_int_eq(import_topic_read("Providing supervision"), IMPORT_NO_TOPIC);
}
END_TEST

START_TEST(a_column_can_be_unused_or_have_a_meaning_of_its_kind_of_list)
{
    static const char csv[] = HEADER "Blake Sample,,IFS,2014-05-03,2026-12-31\n";
    static const char *const answers[][2] = {
        {"Email=unused", "2 " BLAKE_READ},
        {"Email=email", "2 " BLAKE_READ},
        {"Name=unused", "! The list needs a column for the name."},
        {"Email", "! Write `--column"},
        {"Email=", "! Write `--column"},
        {"Email=shirt", "! Write `--column"},
        {"Email=amount", "! Write `--column"}};
    for (size_t i = 0; i < G_N_ELEMENTS(answers); i++) {
        g_autoptr(GPtrArray) columns = words(answers[i][0]);
        ck_assert_msg(g_str_has_prefix(read_list(csv, (struct import_answers){.columns = columns}),
                                       answers[i][1]),
                      "%s: %s", answers[i][0], said);
    }
}
END_TEST

TEST_MAIN("lists");
