/* links: wf_courier wf_courier_core wf_wire wf_base PkgConfig::GLIB */
/* Courier SPEC 2.8: what an association's policy puts into its letters, and what is left out without it. */
#include "mail_letter.h"
#include "mail_template.h"

#include <check.h>
#include <glib.h>
#include <stdlib.h>
#include <string.h>

#define NAME "coordinator_name = \"Pat Example\"\n"
#define PHONE "coordinator_phone = \"555-0100\"\n"
#define EMAIL "coordinator_email = \"pat@office.example\"\n"

static const struct {
    const char *keys, *text, *written;
} letters[] = {
    {"", "x", "From: \"Example Society\" <office@endorse.example>\r\nTo:"},
    {EMAIL, "x", "\r\nReply-To: pat@office.example\r\n"},
    {"", "{{signature}}", "\r\n\r\nExample Society\r\n"},
    {NAME PHONE EMAIL, "{{signature}}",
     "\r\n\r\nPat Example\r\nEndorsement Coordinator\r\nExample Society\r\n"
     "pat@office.example\r\n555-0100\r\n"},
    {NAME PHONE EMAIL, "Ask {{contact}}.", "Ask Pat Example at 555-0100."},
    {NAME EMAIL, "Ask {{contact}}.", "Ask Pat Example at pat@office.example."},
    {NAME, "Ask {{contact}}.", "Ask Pat Example at Example Society."},
    {PHONE, "Ask {{contact}}.", "Ask Example Society at 555-0100."},
    {"", "Ask {{contact}}.", "Ask Example Society."},
    {"", "Renew. Here: {{renewal-link}}", "\r\n\r\nRenew.\r\n"},
    {"renewal_url = \"https://p.example/{{person}}\"\n", "{{renewal-link}}",
     "https://p.example/p-1\r\n"},
    {"application_url = \"https://p.example/a/{{application}}\"\n", "{{application-link}}",
     "https://p.example/a/a-1\r\n"},
    {"new_application_url = \"https://p.example/new\"\n", "{{new-application-link}}",
     "https://p.example/new\r\n"},
    {"website = \"https://w.example\"\n", "{{association-website}}", "https://w.example\r\n"},
    {"", "{{registry-link}}", "https://e.example/registry/X\r\n"},
};

static char folder[] = "/tmp/endorse-letter-XXXXXX";

static void put(const char *name, const char *head, const char *text, const char *tail)
{
    g_autofree char *path = g_build_filename(folder, name, NULL);
    g_autofree char *whole = g_strconcat(head, text, tail, NULL);
    ck_assert(g_file_set_contents(path, whole, -1, NULL));
}

static void check_letter(const struct effect *effect, const char *keys, const char *text,
                         const char *written)
{
    static struct wf_ethics_book ethics;
    struct wf_policy_book *book = NULL;
    struct wf_error error = {0};
    struct wf_buffer message = {0};
    put("X.conf",
        "association \"X\" {\nname = \"Example Society\"\ntime_zone = Australia/Perth\nlocale = "
        "en-US\n"
        "disclaimer = x\nshows_inactive = false\nregions = US-MA\njudged_by = submission\n"
        "exam_judged_by = decision\n",
        keys, "}\n");
    put("rating-thanks.txt", "Subject: x\n\n", text, "\n");
    ck_assert_msg(!wf_policy_open(folder, &book, &error), "%s", error.text);
    struct courier courier = {.policies = book,
                              .ethics = &ethics,
                              .public_url = "https://e.example",
                              .mail_address = "office@endorse.example"};
    ck_assert_msg(!wf_ethics_read(WF_SOURCE_DIR "/deploy/ethics", &ethics, &error) &&
                      !mail_templates_load(&courier.templates, folder, &error),
                  "%s", error.text);
    ck_assert(mail_letter_write(
        &courier, &(struct mail_letter){"e", effect, "a@mail.example", "", ""}, &message));
    wf_buffer_append(&message, "", 1);
    ck_assert_msg(strstr((char *)message.data, written), "%s", (char *)message.data);
    wf_buffer_fini(&message);
    mail_templates_free(&courier.templates);
    free(book);
}

static const struct effect thanks = {.mail = {.template_name = "rating-thanks",
                                              .to_person = "p-1",
                                              .association = "X",
                                              .asker = {.kind = "application", .id = "a-1"}}};

START_TEST(a_letter_says_what_the_policy_has)
{
    check_letter(&thanks, letters[_i].keys, letters[_i].text, letters[_i].written);
}
END_TEST

/* The courier's clock is a month behind: it has not seen `clock advance` yet (0), or the letter is held (1).
 * Or the clocks agree (2), and it is still December in UTC. */
START_TEST(a_letter_is_dated_the_day_of_what_it_tells)
{
    static const struct effect none;
    wf_time midnight =
        wf_time_from_utc_date(wf_date_from_civil((struct wf_civil){2027, 1, 1})) - 8 * WF_HOUR;
    struct effect after = {0};
    struct effect_event event = {.kind = EFFECT_ON_REQUESTED, .mail = thanks.mail};
    *(_i == 1 ? &event.mail.not_before : &event.meta.happened) = midnight;
    (void)effect_step(&(struct effect_policy){0}, &none, &event,
                      _i == 2 ? midnight : midnight - 30 * WF_DAY, &after,
                      &(struct effect_effects){0});
    check_letter(&after, "", "x", "Date: Fri, 01 Jan 2027 00:00:00 +0800");
}
END_TEST

static void run_on_folder(const char *command)
{
    g_autofree char *whole = g_strconcat(command, " ", folder, NULL);
    WF_ASSERT(system(whole) == 0);
}

int main(void)
{
    WF_ASSERT(mkdtemp(folder));
    run_on_folder("cd '" WF_SOURCE_DIR "/deploy' && cp policy/network.conf");
    Suite *suite = suite_create("mail_letter");
    TCase *cases = tcase_create("SPEC 2.8");
    tcase_add_loop_test(cases, a_letter_says_what_the_policy_has, 0, G_N_ELEMENTS(letters));
    tcase_add_loop_test(cases, a_letter_is_dated_the_day_of_what_it_tells, 0, 3);
    suite_add_tcase(suite, cases);
    SRunner *runner = srunner_create(suite);
    srunner_run_all(runner, CK_NORMAL);
    int failed = srunner_ntests_failed(runner);
    srunner_free(runner);
    run_on_folder("rm -r");
    return failed ? EXIT_FAILURE : EXIT_SUCCESS;
}
