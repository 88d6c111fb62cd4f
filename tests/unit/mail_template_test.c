/* links: wf_courier wf_courier_core wf_wire wf_base */
/* The shipped texts fit their table; mistakes are found with file and
 * line. */
#include "check_main.h"
#include "effect_core.h"
#include "mail_template.h"

#include <dirent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define SHIPPED WF_SOURCE_DIR "/deploy/mail"

static char folder[] = "/tmp/endorse-mail-XXXXXX";

/* Mail programs take a period or a word behind a link for part of it. */
static void check_shipped(const struct mail_template *letter)
{
    const char *begin, *end;
    char name[WF_PLACEHOLDER_MAX + 1];
    bool optional;
    int arguments = 0;
    for (const char *at = letter->body; wf_next_placeholder(at, &begin, &end, name); at = end) {
        bool is_link = strncmp(end - 6, "link", 4) == 0 || strcmp(name, "association-website") == 0;
        ck_assert_msg(!is_link || *end == '\n', "%s: {{%s}} must end its line", letter->name, name);
    }
    for (const char *at = letter->arguments;
         mail_template_next_argument(&at, name, sizeof name, &optional);)
        ck_assert_msg(++arguments <= EFFECT_ARGUMENTS_MAX, "%s: too many arguments", letter->name);
}

START_TEST(spec_2_8_the_shipped_texts_fit_their_table)
{
    struct mail_templates *templates = NULL;
    struct wf_error error = {0};
    ck_assert_msg(mail_templates_load(&templates, SHIPPED, &error) == 0, "%s", error.text);
    DIR *files = opendir(SHIPPED);
    ck_assert_ptr_nonnull(files);
    for (struct dirent *file = readdir(files); file; file = readdir(files)) {
        char *dot = strstr(file->d_name, ".txt");
        if (!dot)
            continue;
        *dot = '\0';
        ck_assert_msg(mail_template_find(templates, file->d_name) != NULL,
                      "templates.def has no row for %s", file->d_name);
        check_shipped(mail_template_find(templates, file->d_name));
    }
    closedir(files);
    mail_templates_free(&templates);
}
END_TEST

static const struct {
    const char *text, *category, *written;
} sentences[] = {
    {"One. For {{category}}. Three.", "A", "One. For A. Three.\n"},
    {"One. For {{category}}. Three.", "", "One. Three.\n"},
    {"One. For {{category}}.", "", "One.\n"},
    {"Needed: {{category}}\n\nThanks", "", "Thanks\n"},
    {"Needed: {{category}}\n\nThanks", "3.5 h. Now", "Needed: 3.5 h. Now\n\nThanks\n"},
    {"One.\n\nNeeded: {{category}}", "", "One.\n"},
    {"One. Needed:\n{{category}}\n\nThanks", "- a\n- b", "One. Needed:\n- a\n- b\n\nThanks\n"},
    {"One. Needed:\n{{category}}\n\nThanks", "", "One.\n\nThanks\n"},
    {"One.\n{{category}}\n\nThanks", "", "One.\n\nThanks\n"},
    {"One. Open {{link}} for {{category}}.", "A", "One. Open L for A.\n"},
    {"One. Open {{link}} for {{category}}.", "", "One.\n\nL\n"},
};

START_LOOP_TEST(spec_2_8_an_empty_placeholder_takes_its_sentence_with_it, 0,
                sizeof sentences / sizeof sentences[0])
{
    struct wf_buffer subject = {0}, body = {0};
    const struct wf_value values[] = {{"category", sentences[_i].category}, {"link", "L"}};
    mail_template_render(&(struct mail_template){.subject = "x", .body = sentences[_i].text},
                         values, 2, &subject, &body);
    wf_buffer_append(&body, "", 1);
    ck_assert_str_eq((char *)body.data, sentences[_i].written);
    wf_buffer_fini(&subject);
    wf_buffer_fini(&body);
}
END_TEST

static void copy_shipped(void)
{
    char command[300];
    strcpy(folder, "/tmp/endorse-mail-XXXXXX");
    ck_assert_ptr_nonnull(mkdtemp(folder));
    (void)snprintf(command, sizeof command, "cp %s/*.txt %s/", SHIPPED, folder);
    ck_assert_int_eq(system(command), 0);
}

static void put(const char *name, const char *text)
{
    char path[300];
    (void)snprintf(path, sizeof path, "%s/%s.txt", folder, name);
    FILE *file = fopen(path, "w");
    ck_assert_ptr_nonnull(file);
    fputs(text, file);
    fclose(file);
}

static const struct mistake {
    const char *name, *text, *where, *what;
} mistakes[] = {
    {"rating-thanks", "Subject: x\n\nDear {{nam}},\n", ".txt:3:", "{{nam}} is not a placeholder"},
    {"rating-thanks", "Subject: x\n\n{{category}}\n{{due_on}}\n", ".txt:4:", "{{due_on}}"},
    {"rating-thanks", "Subject: for {{name}}\n\nx\n", ".txt:1:", "must not be in a subject"},
    {"rating-thanks", "Subject: x\n\n{{ name }}\n", ".txt:3:", "does not begin"},
    {"rating-thanks", "Subject: x\n\n{{name\n", ".txt:3:", "does not begin"},
    {"rating-thanks", "Subject: x\n\n{{link}}\n", ".txt:3:", "has no {{link}}"},
    {"rating-request", "Subject: x\n\nplain\n", ".txt:", "{{link}} is missing"},
    {"rating-thanks", "Hello\n\nx\n", ".txt:1:", "Subject: "},
    {"rating-thanks", "Subject: \n\nx\n", ".txt:1:", "Subject: "},
    {"rating-thanks", "Subject: x\nbody\n", ".txt:2:", "an empty line"},
    {"rating-thanks", "Subject: x\n\n", ".txt:2:", "an empty line"},
    {"rating-thanks", "Subject: x\n\nbell\a\n", ".txt:3:", "control character"},
    {"rating-thanks", "Subject: x\n\nx\ry\n", ".txt:3:", "control character"},
    {"rating-thanks", "Subject: x\n\n\xff\n", ".txt:3:", "not UTF-8"},
};

START_LOOP_TEST(spec_2_8_mistakes_are_found_with_file_and_line, 0,
                sizeof mistakes / sizeof mistakes[0])
{
    struct mail_templates *templates = NULL;
    struct wf_error error = {0};
    copy_shipped();
    put(mistakes[_i].name, mistakes[_i].text);
    ck_assert_int_eq(mail_templates_load(&templates, folder, &error), -1);
    ck_assert_int_eq(error.code, WF_CONFIG);
    ck_assert_ptr_nonnull(strstr(error.text, mistakes[_i].name));
    ck_assert_msg(strstr(error.text, mistakes[_i].where) != NULL, "%s", error.text);
    ck_assert_msg(strstr(error.text, mistakes[_i].what) != NULL, "%s", error.text);
    ck_assert_ptr_null(templates);
}
END_TEST

START_TEST(a_file_past_its_size_is_refused)
{
    static char text[16 * 1024 + 2] = "Subject: x\n\n";
    struct mail_templates *templates = NULL;
    struct wf_error error = {0};
    memset(text + strlen(text), 'a', sizeof text - 1 - strlen(text));
    copy_shipped();
    put("rating-thanks", text);
    ck_assert_int_eq(mail_templates_load(&templates, folder, &error), -1);
    ck_assert_ptr_nonnull(strstr(error.text, "longer than 16384 bytes"));
}
END_TEST

START_TEST(spec_2_8_a_missing_file_is_the_shipped_one_and_a_missing_folder_is_named)
{
    struct mail_templates *templates = NULL;
    struct wf_error error = {0};
    char path[300];
    copy_shipped();
    (void)snprintf(path, sizeof path, "%s/rating-thanks.txt", folder);
    ck_assert_int_eq(unlink(path), 0);
    ck_assert_msg(mail_templates_load(&templates, folder, &error) == 0, "%s", error.text);
    ck_assert_ptr_nonnull(strstr(mail_template_find(templates, "rating-thanks")->body, "{{name}}"));
    mail_templates_free(&templates);
    ck_assert_int_eq(mail_templates_load(&templates, path, &error), -1);
    ck_assert_ptr_nonnull(strstr(error.text, path));
}
END_TEST

static void remove_folder(void)
{
    char command[300];
    if (!strstr(folder, "XXXXXX")) {
        (void)snprintf(command, sizeof command, "rm -rf %s", folder);
        (void)!system(command);
    }
}

TEST_MAIN("SPEC 2.8", .after_each = remove_folder);
