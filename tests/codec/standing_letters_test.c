/* links: standing_kit ratings_kit wf_renewal wf_courier wf_policy wf_wire wf_base */
/* Every letter about a standing, as its reader gets it.  In told/standing_letters.txt a line "> LIFE" is played
 * (standing_script.h), and the indented lines below it are the last letters of that life.  TOLD_WRITE=1 writes
 * them anew: read the difference before you commit it.  services/renewal/SPEC.md 6. */
#include "effect_core.h"
#include "mail_template.h"
#include "plan_recorder.h"
#include "standing_script.h"
#include "standing_service.h"

#include "wf_locale.h"
#include "wf_validate.h"

#include <check.h>
#include <glib.h>
#include <stdlib.h>
#include <string.h>

#define GOLDEN WF_SOURCE_DIR "/tests/codec/told/standing_letters.txt"

static struct mail_templates *templates;
static struct wf_buffer letters;
static uint64_t letter_kinds; /* bits by template */

/* The courier refuses a letter with an argument that its row does not list, or without one that it requires. */
static void check_arguments(const struct mail_template *template,
                            const Endorse__V1__MailRequested *mail)
{
    char name[WF_PLACEHOLDER_MAX + 1];
    bool optional = false;
    size_t known = 0;
    char path[WF_PATH_MAX];
    struct wf_error error = {0};
    ck_assert_msg(wf_validate(&mail->base, path, &error) == 0, "%s", error.text);
    for (const char *at = template->arguments;
         mail_template_next_argument(&at, name, sizeof name, &optional);) {
        size_t before = known;
        for (size_t i = 0; i < mail->n_arguments; i++)
            known += strcmp(mail->arguments[i]->name, name) == 0;
        ck_assert_msg(optional || known > before, "%s lacks %s", template->name, name);
    }
    ck_assert_msg(known == mail->n_arguments, "%s has an unknown argument", template->name);
}

static void write_letter(const Endorse__V1__MailRequested *mail)
{
    enum { COMMON = 6 };
    const struct mail_template *template = mail_template_find(templates, mail->template_name);
    char dates[EFFECT_ARGUMENTS_MOST][WF_LOCALE_DATE];
    struct wf_buffer subject = {0}, body = {0};
    struct wf_value values[COMMON + EFFECT_ARGUMENTS_MOST] = {
        {"name", "Avery Example"},
        {"contact", "Pat Example at 555-0100"},
        {"signature", "Pat Example"},
        {"registry", "registry"},
        {"registry-link", "https://example.org/registry"},
        {"renewal-link", strcmp(association, "SCIMHA") == 0 ? "https://example.org/renew" : ""}};
    check_arguments(template, mail);
    for (size_t i = 0; i < mail->n_arguments; i++) {
        const char *value = mail->arguments[i]->value;
        wf_date date = 0;
        if (strcmp(mail->arguments[i]->name, "by-application") == 0) /* as the courier does */
            values[COMMON - 1].value = "https://example.org/apply";
        ck_assert_uint_le(strlen(value), EFFECT_VALUE_MAX);
        if (wf_date_parse(value, &date))
            value = wf_locale_date(standing_locale(&policy, &state), date, dates[i]);
        values[COMMON + i] = (struct wf_value){mail->arguments[i]->name, value};
    }
    mail_template_render(template, values, COMMON + mail->n_arguments, &subject, &body);
    wf_buffer_format(&letters, "    Subject: %s\n", wf_buffer_string(&subject));
    char **lines = g_strsplit(wf_buffer_string(&body), "\n", 0);
    for (char **line = lines; *line; line++)
        wf_buffer_format(&letters, "%s%s\n", **line ? "    " : "", *line);
    g_strfreev(lines);
    wf_buffer_fini(&subject);
    wf_buffer_fini(&body);
}

static void keep_letters(const struct standing_event *event, wf_time now)
{
    static struct wf_plan plan;
    struct standing_case at = standing_case_at(&policy, &state, now);
    if (effects.mail_count == 0)
        return;
    wf_buffer_clear(&letters);
    letter_kinds = 0;
    plan_recorder_begin(&plan, now, 1);
    for (int32_t i = 0; i < effects.mail_count; i++) {
        standing_letter(&at, event, &effects, i, &plan);
        const struct wf_buffer *packed = &plan.sends[i].payload;
        ck_assert_uint_le(packed->length, wf_message_row(WF_MESSAGE_MAIL_REQUESTED)->bytes_max);
        Endorse__V1__MailRequested *mail =
            endorse__v1__mail_requested__unpack(NULL, packed->length, packed->data);
        write_letter(mail);
        endorse__v1__mail_requested__free_unpacked(mail, NULL);
        letter_kinds |= UINT64_C(1) << effects.mails[i].template;
    }
    plan_recorder_end(&plan);
}

START_TEST(every_letter_reads_as_it_did)
{
    struct wf_buffer now = {0};
    uint64_t seen = 0;
    char *golden = NULL;
    ck_assert(g_file_get_contents(GOLDEN, &golden, NULL, NULL));
    char **lines = g_strsplit(golden, "\n", 0);
    for (char **line = lines; *line; line++) {
        if (**line == '#')
            wf_buffer_format(&now, "%s\n", *line);
        if (**line != '>')
            continue;
        state = (struct standing){0};
        association = "SCIMHA";
        wf_buffer_clear(&letters);
        script_play(*line + 2);
        wf_buffer_format(&now, "%s\n%s", *line, wf_buffer_string(&letters));
        seen |= letter_kinds;
    }
    if (getenv("TOLD_WRITE"))
        ck_assert(g_file_set_contents(GOLDEN, wf_buffer_string(&now), -1, NULL));
    else
        ck_assert_msg(strcmp(golden, wf_buffer_string(&now)) == 0,
                      "the letters differ: run with TOLD_WRITE=1 and read `git diff`");
    ck_assert_uint_eq(seen, (UINT64_C(1) << STANDING_MAIL_COUNT) - 1);
    g_strfreev(lines);
    g_free(golden);
    wf_buffer_fini(&now);
}
END_TEST

START_TEST(the_longest_list_of_categories_is_whole)
{
    for (int32_t i = 0; i < STANDING_DESIGNATIONS_MAX; i++) {
        struct standing_event grant = event_of(STANDING_ON_GRANTED, "2022-03-01");
        grant.category = 1 + i % 8;
        grant.age_line = 1 + i / 8;
        ck_assert_int_eq(step(&grant, noon("2025-03-01")).step, WF_APPLIED);
    }
    ticks_until("2025-10-02");
    ck_assert_ptr_nonnull(strstr(wf_buffer_string(&letters), "(ECMHM-R/F). Please finish"));
}
END_TEST

int main(void)
{
    struct wf_error error = {0};
    WF_ASSERT(mail_templates_load(&templates, WF_SOURCE_DIR "/deploy/mail", &error) == 0);
    on_step = keep_letters;
    Suite *suite = suite_create("standing letters");
    TCase *cases = tcase_create("letters");
    add_tests_of_standing(cases);
    tcase_add_test(cases, every_letter_reads_as_it_did);
    tcase_add_test(cases, the_longest_list_of_categories_is_whole);
    suite_add_tcase(suite, cases);
    SRunner *runner = srunner_create(suite);
    srunner_run_all(runner, CK_ENV);
    int failed = srunner_ntests_failed(runner);
    srunner_free(runner);
    mail_templates_free(&templates);
    wf_buffer_fini(&letters);
    return failed != 0;
}
