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

START_TEST(a_letter_says_what_the_policy_has)
{
    static struct wf_ethics_book ethics;
    static const struct effect effect = {.mail = {.template_name = "rating-thanks",
                                                  .to_person = "p-1",
                                                  .association = "X",
                                                  .asker = {.kind = "application", .id = "a-1"}}};
    struct wf_policy_book *book = NULL;
    struct wf_error error = {0};
    struct wf_buffer message = {0};
    put("X.conf",
        "association \"X\" {\nname = \"Example Society\"\ntime_zone = UTC\nlocale = en-US\n"
        "disclaimer = x\nshows_inactive = false\nregions = US-MA\njudged_by = submission\n"
        "exam_judged_by = decision\n",
        letters[_i].keys, "}\n");
    put("rating-thanks.txt", "Subject: x\n\n", letters[_i].text, "\n");
    ck_assert_msg(!wf_policy_open(folder, &book, &error), "%s", error.text);
    struct courier courier = {.policies = book,
                              .ethics = &ethics,
                              .public_url = (char *)"https://e.example",
                              .mail_address = "office@endorse.example"};
    ck_assert_msg(!wf_ethics_read(WF_SOURCE_DIR "/deploy/ethics", &ethics, &error) &&
                      !mail_templates_load(&courier.templates, folder, &error),
                  "%s", error.text);
    ck_assert(mail_letter_write(
        &courier, &(struct mail_letter){"e", &effect, "a@mail.example", "", ""}, &message));
    wf_buffer_append(&message, "", 1);
    ck_assert_msg(strstr((char *)message.data, letters[_i].written), "%s", (char *)message.data);
    wf_buffer_fini(&message);
    mail_templates_free(&courier.templates);
    free(book);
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
    suite_add_tcase(suite, cases);
    SRunner *runner = srunner_create(suite);
    srunner_run_all(runner, CK_NORMAL);
    int failed = srunner_ntests_failed(runner);
    srunner_free(runner);
    run_on_folder("rm -r");
    return failed ? EXIT_FAILURE : EXIT_SUCCESS;
}
