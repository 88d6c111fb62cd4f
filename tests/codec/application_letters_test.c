/* links: intake_kit wf_intake wf_intake_core wf_courier wf_language wf_policy wf_wire wf_port wf_base PkgConfig::GLIB */
/* Every letter of an application as its reader gets it, with the story's sentences beside it, against
 * told/application_letters.txt.  GOLDEN_WRITE=1 writes that file: read the difference. */
#include "application_script.h"
#include "application_words.h"
#include "check_main.h"
#include "effect_core.h"
#include "mail_template.h"
#include "wf_language.h"
#include "wf_locale.h"
#include "wf_member.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

#define GOLDEN WF_SOURCE_DIR "/tests/codec/golden/application_letters.txt"
#define QUARTERLY "register FA Quarter; ready; report 1 completed 0 r1 2027-03-01; lives US-QA"

static const struct {
    const char *given, *when;
} scenes[] = {
    {"register FS Quarter", "member none"},
    {"register", "advisor a1"},
    {"in under-review", "confirmation"},
    {"register; rater r1 colleague; known r1", "report 1 declined"},
    {"register; rater r1 teacher; known r1; report 1 bounced; @2026-03-03", "tick"},
    {QUARTERLY, "submit"},
    {QUARTERLY "; advisor a1; waive r1; submit; assign; enrolled; @2026-04-02; tick",
     "decide v1 defer 2026-04-02 training-short reference-reflection-low"},
    {"register FA Late; ready; submit; assign; enrolled; @2026-06-02", "decide v1 approve"},
    {"slowly; in endorsed", "answer"},
    {"in endorsed", "undecide v1"},
    {"slowly; in emerging", "answer"},
    {"in emerging; @2028-01-03", "tick"},
    {"slowly; in emerging; answer; @2026-04-06; training t2 1500 giving; submit; decide v1 approve",
     "answer"},
    {"in emerging; @2028-04-01", "tick"},
    {"register MHM_P; ready; submit; assign; enrolled", "decide v1 approve"},
    {"scoring", "result ex1 fail"},
    {"failed two; appeal", "result ex1 fail 2"},
    {"in exam-eligible; sit; part", "miss"},
    {"in exam-eligible", "sit ex1 2026-04-01"},
    {"in exam-eligible; sit", "sit ex1 2026-04-01"},
    {"in exam-eligible; sit", "miss"},
    {"failed two", "retake 2 2026-03-02 2027-03-02"},
    {"failed two", "appeal"},
    {"failed two", "feedback"},
    {"failed two; feedback", "feedback ex1 second"},
    {"in exam-eligible; sit; miss", "part"},
    {"in exam-eligible; sit; miss; part", "S: unpart"},
    {"failed two; retake; sit ex2 2027-03-02; S: unpart ex1 2; essay", "result ex1 itemized"},
    {"scoring", "result ex1 below-floor 1 1700"},
    {"scoring", "result ex1 below-floor 1 1450"},
    {"failed two; @2026-05-01; S: record 4 2026-04-01", "S: unrecord"},
    {"failed two; result ex1 doubted 0", "appeal"},
    {"failed two; retake", "sit ex2 2027-03-02"},
    {"failed two; retake; appeal ex1 clerical", "result ex1 fail 2"},
    {"failed two; retake; sit ex2 2027-03-02", "S: unretake"},
    {"failed two; retake; sit ex2 2027-03-02", "S: unpart"},
    {"in exam-eligible; sit; part ex1 20; essay; result; retake 1; sit ex2 2027-03-02; S: unpart",
     "S: part"},
    {"failed two; result ex1 doubted 0; retake; sit ex2 2027-03-02", "result ex1 pass 2"},
    {"failed two; appeal; retake; sit ex2 2027-03-02", "result ex1 fail 2"},
    {"register; member; ethics; fee; training t1 2450; @2026-05-02", "tick"},
    {"register; @2026-07-01", "tick"},
    {"register", "extend 2026-09-30"},
    {"register; member; ethics; S: nudge; +30", "tick"},
    {"A: register FA One p1 2026-03-02; ready by staff; A: submit; A: notice", "S: notice 1 ends"},
    {"A: register FA One p1 2026-03-02; member; A: ethics; A: agreement; A: training t1; S: rater "
     "r1 supervisor endorsed; known r1; report 1 completed",
     "C: fee"},
    {"A: register FA One p1 2026-03-02; S: fee pay1 processing 10050; +31; tick", "S: unpay"},
    {"A: register FA One p1 2026-03-02; S: fee; S: fee pay2 processing 10050; +31; tick; S: "
     "bounce; "
     "S: bounce pay2; +31",
     "tick"},
    {"A: register MHM_P One p1 2026-03-02", "member"},
    {"S: register MHM_P; ready by staff", "S: submit"},
    {"decidable; S: ask; released; @2026-03-17", "tick"},
    {"register; advisor a1; S: advise; +30", "tick"},
    {"register; advisor a1", "notice 8"},
    {"register; advisor a1; notice 8", "S: notice 8 ends a1"},
    {"A: register FA One p1 2026-03-02; member; A: training t1; S: rater r1 supervisor endorsed; "
     "known r1",
     "report 1 completed"},
    {"register", "withdraw"},
    {"in withdrawn", "reopen"},
    {"scoring; withdraw; +30; tick", "reopen"},
    {"register", "sanction force"},
    {"to return; former force", "former statement 2"},
    {"register; member; sanction force", "sanction none 2"},
    {"scoring; sanction force", "result"},
    {"waiting", "assign"},
    {"return; former force; active none 2; +30", "tick"},
    {"to transfer; member; +30", "tick"},
    {"slowly; transferred", "answer"},
    {"slowly; in under-review; @2026-10-15; decide v1 approve 2026-10-15", "answer"},
    {"transferred", "undecide -"},
    {"slowly; in endorsed", "answer held"},
    {"in endorsed; S: recall; +30", "looked tick superseded"},
    {"return FA Quarter", "former"},
    {"A: register FA One p1 2026-03-02; member; A: notice; S: rater r1 supervisor endorsed; known "
     "r1",
     "report 1 completed"},
    {"S: register MHM_P; member; S: ethics; S: agreement; S: fee; S: training t1; S: rater r1 "
     "supervisor endorsed; known r1; "
     "report 1 completed; S: submit; S: assign; S: decide v1 approve; S: record",
     "S: unrecord"},
    {"register; ready; rater r2; known r2; report 2 completed; waive r1; submit; assign; enrolled",
     "decide v1 defer 2026-03-02 reference-reflection-low"},
    {"A: register FA One p1 2026-03-02; member; S: fee; @2026-03-03", "tick"},
};

static struct application_script script;
static struct mail_templates *templates;

/* Each argument in words has a Spanish twin that differs, or consists of lines that the courier can translate. */
static void check_spanish(const struct application_letter *letter)
{
    static const char *const names[] = {"application",
                                        "category",
                                        "age-line",
                                        "designation",
                                        "owes-fee",
                                        "shares-address",
                                        "other-association",
                                        "other-contact",
                                        "still-held",
                                        "feedback",
                                        "feedback-more",
                                        "amount",
                                        "case",
                                        "review-weeks",
                                        NULL};
    const char *name;
    json_t *value;
    json_object_foreach(letter->arguments, name, value)
    {
        g_autofree char *twin = g_strconcat(name, "-es", NULL);
        const char *english = json_string_value(value),
                   *spanish = wf_text_in(letter->arguments, twin);
        g_auto(GStrv) lines = g_strsplit(english, "\n", -1);
        if (g_strv_contains(names, name) || g_str_has_suffix(name, "-es") ||
            g_str_has_prefix(name, "sealed-") || wf_date_parse(english, &(wf_date){0}))
            continue;
        for (char **line = lines; *line; line++) {
            const char *text = *line + strspn(*line, "- ");
            ck_assert_msg(spanish[0] ? !strstr(spanish, text) : wf_in("es", text) != text,
                          "%s: %s has no Spanish for: %s", letter->template_name, name, text);
        }
    }
}

/* Fills the template as the courier does, which takes exactly the arguments of the template's row. */
static void write_letter(const struct application_effect *effect, struct wf_buffer *out)
{
    struct application_letter letter =
        application_letter(&script.policy, "MA-1", &script.state, effect, script.now);
    const struct mail_template *row = mail_template_find(templates, letter.template_name);
    const char *designation = json_string_value(json_object_get(letter.arguments, "designation"));
    g_autofree char *questions = g_strconcat("https://questions.example/", designation, NULL);
    g_autofree char *entry = g_strconcat("https://registry.example/", designation, NULL);
    struct wf_value values[48] = {{"name", letter.to},
                                  {"about_name", letter.about},
                                  {"about-name-if-known", letter.about},
                                  {"association-name", "Example Society"},
                                  {"contact", "Pat Example at 555-0100"},
                                  {"signature", "Pat Example"},
                                  {"application-link", "https://portal.example/MA-1"},
                                  {"registry-link", entry},
                                  {"public-registry", "public registry"},
                                  {"questions-link", designation ? questions : ""},
                                  {"code-text", "(The Code of Ethics)"}};
    char names[48][WF_PLACEHOLDER_MAX + 1], days[48][WF_LOCALE_DATE];
    struct wf_buffer subject = {0}, body = {0};
    size_t count = 0, taken = 0;
    bool optional;
    while (values[count].name)
        count++;
    for (const char *at = row->arguments;
         mail_template_next_argument(&at, names[count], sizeof names[count], &optional); count++) {
        const char *value = json_string_value(json_object_get(letter.arguments, names[count]));
        wf_date day;
        ck_assert_msg(value || optional, "%s lacks %s", row->name, names[count]);
        taken += value != NULL;
        if (value && wf_date_parse(value, &day))
            value = wf_locale_date("en-US", day, days[count]);
        values[count] = (struct wf_value){names[count], value};
    }
    ck_assert_msg(taken == json_object_size(letter.arguments),
                  "%s has an argument that its row lacks", row->name);
    check_spanish(&letter);
    mail_template_render(row, values, count, &subject, &body);
    wf_buffer_format(out, "Subject: %s\n\n%s\n", wf_buffer_string(&subject),
                     wf_buffer_string(&body));
    wf_buffer_fini(&subject);
    wf_buffer_fini(&body);
    json_decref(letter.arguments);
}

START_TEST(letters_say_what_people_need)
{
    struct wf_buffer out = {0};
    uint64_t seen = 0;
    char *golden = NULL;
    for (size_t i = 0; i < G_N_ELEMENTS(scenes); i++) {
        struct application_event event;
        application_script_reset(&script);
        application_script_play(&script, scenes[i].given);
        ck_assert(application_script_event(&script, scenes[i].when, &event));
        application_script_step(&script, &event);
        wf_buffer_format(&out, "==== %s | %s\n", scenes[i].given, scenes[i].when);
        application_format_event(&event, "en-US", &out);
        wf_buffer_text(&out, "\n");
        application_format_waiting(&script.policy, &script.state, &out);
        wf_buffer_text(&out, "\n\n");
        for (int32_t e = 0; e < script.effects.count; e++) {
            if (script.effects.list[e].kind != APPLICATION_MAIL)
                continue;
            seen |= UINT64_C(1) << script.effects.list[e].mail.id;
            write_letter(&script.effects.list[e], &out);
        }
    }
    if (getenv("GOLDEN_WRITE"))
        ck_assert(g_file_set_contents(GOLDEN, wf_buffer_string(&out), -1, NULL));
    ck_assert_msg(seen == (UINT64_C(1) << APPLICATION_MAIL_COUNT) - 1, "a letter has no scene");
    ck_assert(g_file_get_contents(GOLDEN, &golden, NULL, NULL));
    ck_assert_msg(strcmp(golden, wf_buffer_string(&out)) == 0,
                  "the letters differ: run with GOLDEN_WRITE=1, then git diff");
    g_free(golden);
    wf_buffer_fini(&out);
}
END_TEST

/* Eight reviewers with eight long reasons each: the courier would refuse the whole list. */
START_TEST(a_list_that_is_too_long_says_so)
{
    application_script_reset(&script);
    application_script_play(&script, "in deferred");
    script.state.reviewer_count = APPLICATION_REVIEWERS;
    for (int i = 0; i < APPLICATION_REVIEWERS; i++) {
        script.state.reviewers[i].enrolled = script.state.reviewers[0].enrolled;
        for (int r = 0; r < APPLICATION_REASONS; r++)
            (void)g_snprintf(script.state.reviewers[i].reasons[r], APPLICATION_CODE + 1,
                             "%060d%dend", i, r);
    }
    struct application_effect effect = {.mail.id = APPLICATION_MAIL_DEFERRED};
    json_t *arguments =
        application_letter(&script.policy, "MA-1", &script.state, &effect, script.now).arguments;
    const char *reasons = json_string_value(json_object_get(arguments, "reasons"));
    ck_assert_uint_le(strlen(reasons), EFFECT_VALUE_MAX);
    ck_assert_ptr_nonnull(strstr(reasons, "end\nThe full list is too long"));
    json_decref(arguments);
}
END_TEST

START_TEST(a_missed_minimum_is_named_in_spanish)
{
    application_script_reset(&script);
    application_script_play(&script, "scoring; result ex1 below-floor 1 1700");
    struct application_effect effect = {.mail.id = APPLICATION_MAIL_EXAM_FEEDBACK};
    json_auto_t *arguments =
        application_letter(&script.policy, "MA-1", &script.state, &effect, script.now).arguments;
    const char *parts = json_string_value(json_object_get(arguments, "parts-es"));
    ck_assert_msg(
        g_regex_match_simple(
            "Su total es suficiente, .*\n.* al menos 2 en \".*\", y el suyo es 1.5.$", parts, 0, 0),
        "%s", parts);
}
END_TEST

START_TEST(an_entry_is_described_in_spanish)
{
    struct wf_buffer out = {0};
    application_script_reset(&script);
    application_script_play(&script, "register; training t1 2450");
    application_describe_entry(&script.state.entries[0], "es-US", &out);
    ck_assert_msg(g_regex_match_simple("^Capacitación: 24.5 horas en salud .* el \\d+ de ",
                                       wf_buffer_string(&out), 0, 0),
                  "%s", wf_buffer_string(&out));
    wf_buffer_fini(&out);
}
END_TEST

static void setup(void)
{
    struct wf_error error = {0};
    ck_assert_msg(mail_templates_load(&templates, WF_SOURCE_DIR "/deploy/mail", &error) == 0, "%s",
                  error.text);
    application_script_open(&script);
}

static void teardown(void)
{
    application_script_close(&script);
    mail_templates_free(&templates);
}

TEST_MAIN("letters", .before_all = setup, .after_all = teardown);
