/* links: standing_kit ratings_kit wf_renewal wf_courier wf_policy wf_wire wf_base */
/* Every letter about a standing, as its reader gets it.  In told/standing_letters.txt a line "> LIFE" is played
 * (standing_script.h), and the indented lines below it are the last letters of that life.  GOLDEN_WRITE=1 writes
 * them anew: read the difference before you commit it. */
#include "check_main.h"
#include "effect_core.h"
#include "mail_template.h"
#include "news_facts.h"
#include "plan_recorder.h"
#include "standing_script.h"
#include "standing_service.h"
#include "standing_summary.h"

#include "wf_locale.h"
#include "wf_validate.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

#define GOLDEN WF_SOURCE_DIR "/tests/codec/golden/standing_letters.txt"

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
    int languages = 0;
    for (size_t i = 0; i < mail->n_arguments; i++)
        languages += g_str_has_prefix(mail->arguments[i]->name, "missing-items");
    ck_assert_msg(!template->spanish || languages != 1, "%s lists only in English", template->name);
    ck_assert_msg(known == mail->n_arguments, "%s has an unknown argument", template->name);
}

static void write_letter(const Endorse__V1__MailRequested *mail)
{
    enum { COMMON = 6 };
    const struct mail_template *template = mail_template_find(templates, mail->template_name);
    char dates[EFFECT_ARGUMENTS_MAX][WF_LOCALE_DATE];
    struct wf_buffer subject = {0}, body = {0};
    struct wf_value values[COMMON + EFFECT_ARGUMENTS_MAX] = {
        {"name", "Avery Example"},
        {"contact", "Pat Example at 555-0100"},
        {"signature", "Pat Example"},
        {"registry", "registry"},
        {"registry-link", "https://example.org/registry"},
        {"renewal-link", strstr("SCIMHA AzAIMH", association) ? "https://example.org/renew" : ""}};
    check_arguments(template, mail);
    for (size_t i = 0; i < mail->n_arguments; i++) {
        const char *value = mail->arguments[i]->value;
        wf_date date = 0;
        if (strcmp(mail->arguments[i]->name, "by-application") == 0) /* as the courier does */
            values[COMMON - 1].value =
                strcmp(value, "closed") == 0 ? "" : "https://example.org/apply";
        if (strcmp(mail->arguments[i]->name, "designation") == 0)
            values[COMMON - 2].value = "https://example.org/registry/entry";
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
    if (getenv("GOLDEN_WRITE"))
        ck_assert(g_file_set_contents(GOLDEN, wf_buffer_string(&now), -1, NULL));
    else
        ck_assert_msg(strcmp(golden, wf_buffer_string(&now)) == 0,
                      "the letters differ: run with GOLDEN_WRITE=1 and read `git diff`");
    ck_assert_uint_eq(seen, (UINT64_C(1) << STANDING_MAIL_COUNT) - 1);
    g_strfreev(lines);
    g_free(golden);
    wf_buffer_fini(&now);
}
END_TEST

START_TEST(a_waiting_letter_names_the_time_that_an_undo_gave)
{
    static struct wf_plan plan;
    struct effect_mail mail = {
        .template_name = "renewal-opened",
        .argument_count = 2,
        .arguments = {{"due_on", "2027-01-30"}, {"late-until", "2027-02-01"}}};
    script_play("at MI-AIMH; 2026-12-30 import FA i1 endorsed 2019-05-20 until 2026-12-31; "
                "2026-12-30 release i1; 2026-12-31 sanction");
    struct standing before = state;
    script_play("2026-12-31 no-change sanction");
    struct standing_case at = standing_case_at(&policy, &state, noon("2026-12-31"));
    plan_recorder_begin(&plan, noon("2026-12-31"), 1);
    standing_mail_facts(&at, &before, &effects, "p", &plan);
    g_autoptr(GHashTable) noted = g_hash_table_new(g_str_hash, g_str_equal);
    for (size_t i = 0; i < plan.index_count; i++) {
        if (plan.indexes[i].op == WF_INDEX_HASH_PUT)
            (void)g_hash_table_insert(noted, (char *)wf_buffer_string(&plan.memory[i][1]),
                                      (char *)wf_buffer_string(&plan.memory[i][2]));
    }
    struct news_facts facts = {.noted = noted, .today = at.today + 1, .days_late = 1};
    news_facts_apply(&facts, 0, &mail, &(struct news_verdict){0});
    ck_assert_str_eq(mail.arguments[0].value, "2027-01-31");
    plan_recorder_end(&plan);
}
END_TEST

START_TEST(a_late_renewal_waits_for_any_letter_that_offers_it)
{
    state = (struct standing){0};
    script_play("at MI-AIMH; 2026-03-01 grant FA endorsed 2022-06-01; "
                "2026-03-01 grant FS endorsed 2022-06-01 until 2027-12-31; 2027-01-05 comes");
    wf_date due = state.last.due, named = standing_needs_by(&policy, &state, due, due + 5).until;
    script_play("2027-01-05 letter standing-lapsed late");
    ck_assert_int_eq(standing_needs_by(&policy, &state, due, due + 8).until, named + 3);
    script_play("2027-02-14 letter standing-lapsed 40");
    ck_assert_int_eq(standing_needs_by(&policy, &state, due, due + 50).until, named + 40);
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

/* ---- what a list asks for, against the rule that decides ---- */

enum { FACTS = 6, ALL_FACTS = (1 << FACTS) - 1 };
#define VIRGINIAN "at VAIMH; 2026-03-01 grant FA endorsed 2022-06-01"
#define NEBRASKAN "at NAIMH; 2022-03-01 grant FS"

static const struct {
    const char *life, *today;
    bool is_return;
} ways[] = {
    {VIRGINIAN, "2026-11-01", false},
    {"2026-03-01 grant FS endorsed 2022-06-01", "2027-01-10", false},
    {"at MI-AIMH; 2026-03-01 grant FA endorsed 2022-06-01", "2027-01-10", false},
    {VIRGINIAN "; 2026-10-20 except x waive membership", "2026-11-01", false},
    {VIRGINIAN "; 2026-05-01 leave 2026-12-01", "2026-11-01", true},
    {VIRGINIAN "; 2026-05-01 leave 2026-12-01; 2026-05-02 except x waive membership", "2026-11-01",
     true},
    {NEBRASKAN, "2026-11-01", true},
    {NEBRASKAN "; 2024-04-01 sanction; 2026-06-01 lift", "2026-11-01", true},
};

/* Each fact, and how a list names it in English and in Spanish. */
static const struct {
    const char *for_renewal, *for_return, *named[2];
} facts[FACTS] = {
    {"member 2030-12-31", NULL, {"membership", "membresía"}},
    {"ethics", NULL, {"Code of Ethics", "Código de Ética"}},
    {"attest", NULL, {"sanctions", "sanciones"}},
    {"fee renewal 500", "fee reinstatement 500", {"fee", "cuota"}},
    {"hours h1 training 15 dei rsc 12 by MHM_C 2026-01-02..2026-10-30",
     NULL,
     {"training", "capacitación"}},
    {"submit", "return", {"the renewal form|a request", "el formulario|petición"}},
};

static void supply(size_t way, unsigned which)
{
    for (int i = 0; i < FACTS; i++) {
        const char *words =
            ways[way].is_return && facts[i].for_return ? facts[i].for_return : facts[i].for_renewal;
        if (strcmp(words, "submit") == 0 && state.designations[0].category != FS)
            words = "submit FA";
        if ((which >> i & 1) != 0)
            script_act(words, ways[way].today);
    }
}

static bool is_held_next_year(bool is_return)
{
    const struct standing_designation *one = &state.designations[0];
    return one->status == STANDING_IS_ACTIVE && (is_return || one->term.due > day("2026-12-31"));
}

static char *list_on(const char *today, bool is_return, const char *language)
{
    struct standing_case at = standing_case_at(&policy, &state, noon(today));
    struct standing_mail needs = standing_needs_by(&policy, &state, day("2026-12-31"), at.today);
    struct standing_items items = is_return ? standing_return_items(&at, language)
                                            : standing_renewal_items(&at, &needs, language);
    struct wf_buffer sentence = {0};
    standing_items_format(&items, &sentence, NULL);
    char *text = g_strdup(wf_buffer_string(&sentence));
    wf_buffer_fini(&sentence);
    return text;
}

/* Whatever a person has done so far, a fact is listed exactly if all the others together are not enough. */
START_LOOP_TEST(a_list_names_what_would_block_and_nothing_else, 0, G_N_ELEMENTS(ways))
{
    static struct standing start, so_far;
    size_t way = (size_t)_i;
    bool is_return = ways[way].is_return;
    script_play(ways[way].life);
    ticks_until(ways[way].today);
    start = state;
    for (unsigned done = 0; done < ALL_FACTS; done++) {
        state = start;
        supply(way, done);
        if (is_held_next_year(is_return))
            continue;
        so_far = state;
        g_autofree char *english = list_on(ways[way].today, is_return, NULL),
                        *spanish = list_on(ways[way].today, is_return, "es");
        for (int i = 0; i < FACTS; i++) {
            state = so_far;
            supply(way, ALL_FACTS & ~done & ~(1u << i));
            bool blocks = !is_held_next_year(is_return);
            ck_assert_msg(g_regex_match_simple(facts[i].named[0], english, 0, 0) == blocks &&
                              g_regex_match_simple(facts[i].named[1], spanish, 0, 0) == blocks,
                          "%s, after %#x: %s; %s", facts[i].named[0], done, english, spanish);
        }
    }
}
END_TEST

#define SIGNED "; 2026-11-01 ethics; 2026-11-01 attest; 2026-11-01 member 2030-12-31"
#define SHORT VIRGINIAN SIGNED "; 2026-11-01 fee renewal 40; 2026-11-01 submit FA"
#define APPLIES                                                                                    \
    "an application for reinstatement, 3 new reference ratings, a new signature on the Code of "   \
    "Ethics, a signature on the Endorsement Agreement, "

/* What blocks only later, and what an application asks for whatever the standing has on record. */
static const struct {
    const char *life, *today;
    bool is_return;
    const char *english, *spanish;
} lists[] = {
    {VIRGINIAN "; 2026-05-01 member 2026-11-15; 2026-05-01 leave 2026-12-01", "2026-11-01", true,
     "*Ethics, and a renewed membership if the return is completed after November 15, 2026",
     "*después del 15 de noviembre de 2026"},
    {VIRGINIAN "; 2026-05-01 member 2026-12-01; 2026-05-01 leave 2026-12-01", "2026-11-01", true,
     "a request for reinstatement and a new signature on the Code of Ethics", "*Ética"},
    {VIRGINIAN "; 2026-05-01 member 2027-01-31", "2027-01-02", true,
     APPLIES "a fee of $25, and a renewed membership if * after January 31, 2027", "*de 2027"},
    {VIRGINIAN "; 2026-05-01 member 2027-12-31", "2027-01-02", true, APPLIES "and a fee of $25",
     "*una cuota de $25"},
    {VIRGINIAN "; 2026-11-01 except x waive renewal-fee; 2026-11-01 except y waive membership",
     "2027-01-02", true, APPLIES "a fee of $25, and current membership", "*membresía vigente"},
    {VIRGINIAN "; 2026-05-01 grant MHS endorsed 2022-06-01; 2026-05-01 member 2027-12-31",
     "2027-01-02", true,
     "*Agreement, and a fee for each category (Infant Family Associate: $25; *: $300)",
     "*categoría (Infant Family Associate: $25; *: $300)"},
    {VIRGINIAN "; 2026-05-01 grant MHS endorsed 2022-06-01; 2026-05-01 member 2027-12-31; "
               "2027-01-02 fee reinstatement 100",
     "2027-01-02", true, "*Agreement, and the remaining $225 in fees", "*$225*"},
    {VIRGINIAN "; 2026-05-01 member 2027-12-31; fees 2027-07-01 2026-12-01 - 5/0=3500",
     "2027-01-02", true, "*and a fee of $25 ($60 in all if you begin on or after July 1, 2027)",
     "*($60 en total si empieza el 1 de julio de 2027*"},
    {VIRGINIAN "; 2026-05-01 grant MHS endorsed 2022-06-01; 2026-05-01 member 2027-12-31; fees "
               "2027-07-01 2026-12-01 - 5/0=3500",
     "2027-01-02", true, "*: $300) ($395 in all if you begin on or after July 1, 2027)",
     "*$395 en total*"},
    {"at AzAIMH; 2026-06-01 import FRS i1 endorsed 2023-03-01 until 2026-12-15; 2026-06-01 release "
     "i1",
     "2027-03-01", true,
     "a word with us, since we no longer take applications for Infant Family Reflective Supervisor",
     "*Supervisor"},
    {"at AzAIMH; 2026-06-01 import FRS i1 endorsed 2023-03-01 until 2026-12-15; 2026-06-01 release "
     "i1; "
     "2026-06-01 grant FA endorsed 2020-03-01 until 2026-12-15",
     "2027-03-01", true,
     "an application for reinstatement, *(Infant Family Associate: $25), *a word with "
     "us*Supervisor",
     "*Supervisor"},
    {"at NAIMH; 2024-12-26 import FS i1 endorsed 2019-05-20 until 2027-12-31; 2024-12-26 release "
     "i1; 2024-12-26 grant FA endorsed 2020-03-01 until 2024-12-31; 2024-12-27 hours h1 training "
     "15 imh 2024-11-01..2024-11-02",
     "2025-03-01", true, "an application for reinstatement, 15 hours of training*", "*15 horas*"},
    {"2026-03-01 grant FA endorsed 2022-06-01; 2026-05-01 member 2027-01-15", "2027-01-02", false,
     "*a renewed membership if the form is sent after January 15, 2027", "*15 de enero de 2027"},
    {VIRGINIAN "; 2026-05-01 member 2026-12-31; 2026-12-27 extend 2027-01-26", "2026-12-27", false,
     "*a renewed membership if the form is sent after December 31, 2026",
     "*31 de diciembre de 2026"},
    {VIRGINIAN "; 2026-12-27 extend 2027-01-26", "2026-12-27", false,
     "*membership through December 31, 2026, and a renewed membership if * December 31, 2026",
     "*31 de diciembre de 2026"},
    {SHORT, "2026-11-01", false, "15 hours of training and 1 hour * of the total",
     "15 horas de capacitación y 1 hora *"},
    {SHORT "; 2026-11-10 hours h1 training 12 dei 2026-11-05..2026-11-08", "2026-11-10", false,
     "3 more hours of training (12 of 15 so far)", "3 horas más de capacitación *"},
    {"2026-03-01 grant FA endorsed 2022-06-01" SIGNED
     "; 2026-11-01 fee renewal 25; 2026-11-01 submit FA",
     "2027-01-05", false, "15 hours of training and 1 hour * of the total",
     "15 horas de capacitación y 1 hora *"},
    {"at MI-AIMH; 2026-03-01 grant FA endorsed 2022-06-01; 2026-03-01 grant FA ECMH endorsed "
     "2022-06-01" SIGNED "; 2026-11-01 hours h1 training 15 dei 2026-02-01..2026-09-01; 2026-11-01 "
     "submit FA",
     "2026-11-01", false, "the renewal form for Early Childhood * and the $30 renewal fee",
     "el formulario de renovación para Early Childhood *"},
};

START_LOOP_TEST(a_list_holds_until_its_deadline, 0, G_N_ELEMENTS(lists))
{
    script_play(lists[_i].life);
    ticks_until(lists[_i].today);
    g_autofree char *english = list_on(lists[_i].today, lists[_i].is_return, NULL),
                    *spanish = list_on(lists[_i].today, lists[_i].is_return, "es");
    ck_assert_msg(g_pattern_match_simple(lists[_i].english, english), "%s", english);
    ck_assert_msg(g_pattern_match_simple(lists[_i].spanish, spanish), "%s", spanish);
}
END_TEST

#define REQUESTS                                                                                   \
    "at NAIMH; 2025-03-01 grant FA endorsed 2020-03-01; 2028-05-04 member 2028-05-10; "            \
    "2028-05-04 hours h1 training 15 imh 2027-05-10..2027-05-10; 2028-05-04 return; "
#define IMPORTS(until)                                                                             \
    "at NAIMH; 2027-03-01 import FA i1 endorsed 2016-02-02 until " until "; 2027-03-01 release "   \
    "i1; "
#define RETURNED                                                                                   \
    REQUESTS "2028-05-04 hours h0 training 1 imh 2028-02-01..2028-02-01; 2028-05-06 ethics; "      \
             "2028-05-06 fee reinstatement 25; 2030-10-02 member 2030-12-31; 2030-10-02 ethics; "  \
             "2030-10-02 attest"
#define FAILED IMPORTS("2027-12-31") "2027-06-01 order; 2027-06-02 audit no"

#define PLANS(association, plan)                                                                   \
    "at " association "; 2026-03-01 grant FA endorsed 2022-06-01; 2026-11-01 " plan " by-staff; "  \
    "2026-11-01 member 2030-06-30; 2026-11-01 hours h1 training 15 dei 2026-02-01..2026-09-01; "   \
    "2026-11-01 ethics; 2026-11-01 attest"
#define UNDONE "*is active. We have undone the earlier change to your status.\n*"
#define RENEWS "2026-11-02 except x waive renewal-fee; 2026-11-02 submit FA"

/* The letters that a life ends with, as a pattern.  Only those that `after` causes are read. */
static const struct {
    const char *life, *after, *letter;
} endings[] = {
    {REQUESTS "2028-05-05 comes", "2028-05-14 fee reinstatement 25; 2028-05-15 comes",
     "*Still missing:*current membership*"},
    {REQUESTS "2028-05-05 comes", "2028-05-06 fee reinstatement 25; 2028-05-07 comes", ""},
    {REQUESTS "2028-05-06 fee reinstatement 25 p1",
     "2028-05-08 refund p1 reinstatement 25; 2028-05-09 comes", ""},
    {REQUESTS "2028-05-06 ethics; 2028-05-06 fee reinstatement 25; 2030-10-02 member 2030-12-31; "
              "2030-10-02 ethics; 2030-10-02 attest",
     "2030-10-05 submit FA", "*since January 1, 2028.*"},
    {RETURNED, "2030-10-05 submit FA",
     "*We need them by November ??, 2030.\n\n    Records should*"},
    {RETURNED "; 2030-10-02 hours h2 training 1 imh 2029-01-05..2029-01-05", "2030-10-05 submit FA",
     "*fewer than you confirmed*"},
    {FAILED, "2028-01-02 comes", "*has lapsed*could not confirm*"},
    {REQUESTS "2028-05-06 fee reinstatement 25 p1", "2028-05-08 no-fee p1; 2028-05-09 comes",
     "*Still missing:*a fee of $25*"},
    {REQUESTS "2028-05-06 member 2030-12-31; 2028-05-06 ethics",
     "2029-05-05 fee reinstatement 25; 2029-05-06 comes", "*Still missing:*15 hours of training*"},
    {REQUESTS "2028-05-06 ethics; 2028-05-06 fee reinstatement 25", "2028-05-07 no-change return",
     "*dated by * still counts*You can be reinstated.*"},
    {"at MI-AIMH; 2024-03-01 grant FS endorsed 2020-03-01; 2026-03-01 grant FA endorsed "
     "2022-06-01; 2027-01-05 sanction",
     "2027-01-10 lift",
     "*renew late*does not cover your endorsement as an Infant Family Specialist (IFS),*"},
    {IMPORTS("2027-12-31") "2027-03-02 comes", "2027-06-01 order", "*since January 1, 2022.*"},
    {IMPORTS("2030-12-31") "2027-03-02 comes", "2028-06-01 order", "*since January 1, 2025.*"},
    {"at NAIMH; 2027-03-10 grant FA", "2027-06-01 order", "*since March 10, 2027.*"},
    {REQUESTS "2028-05-06 ethics; 2028-05-06 fee reinstatement 25",
     "2028-05-06 order; 2028-06-01 audit no", "*since May 6, 2028.*"},
    {IMPORTS("2027-12-31") "2027-10-02 member 2030-12-31; 2027-10-02 order; 2027-10-05 ethics; "
                           "2027-10-05 attest; 2027-10-05 submit FA",
     "2027-10-09 audit no", "*since January 1, 2022.*"},
    {VIRGINIAN "; 2026-03-01 member 2035-06-30; 2026-04-01 order; 2026-04-05 leave 2026-09-01; "
               "2026-06-01 ethics",
     "2026-06-01 return", "*since January 1, 2026.*"},
    {"at VAIMH; 2026-03-01 grant FA endorsed 2022-06-01; 2026-03-01 grant FS endorsed 2022-06-01; "
     "2026-11-01 member 2030-06-30; 2026-11-01 hours h1 training 15 dei 2026-02-01..2026-09-01; "
     "2026-11-01 ethics; 2026-11-01 attest; 2026-11-01 fee renewal 80; 2026-11-01 submit FA",
     "2026-11-02 no-hours h1; 2026-11-03 comes",
     "*an Infant Family Associate (IFA) was renewed*Still missing:\n    - 15 hours of training*"},
    {PLANS("VAIMH", "end resignation on 2027-03-15"), RENEWS,
     "*2027.\n\n    Your endorsement is still planned to end on March 15, 2027.\n\n    Your cert*"},
    {PLANS("CT-AIMH", "retire on 2027-03-15"), RENEWS,
     "*2027.\n\n    Your emeritus status is still planned to begin on March 15, 2027.\n\n    Your "
     "cert*"},
    {PLANS("VAIMH", "leave 2027-06-30 on 2027-03-15"), RENEWS,
     "*your next renewal.*leave is still planned from March 15, 2027 through June 30, 2027.*hours "
     "early*"},
    {PLANS("SCIMHA", "end move on 2027-03-15"),
     "2026-11-02 fee renewal 60 p1 by-staff; 2026-11-02 submit FA",
     "*We hold $35 of yours that no renewal is using.\n\n*still planned to end*"},
    {VIRGINIAN "; 2026-06-01 end retirement", "2026-06-02 no-end", UNDONE},
    {VIRGINIAN "; 2026-03-01 grant FS app other; 2026-06-01 archive FA own",
     "2026-06-02 mistake FA undone", UNDONE},
    {"at CT-AIMH; 2026-03-01 grant FA; 2026-06-01 retire", "2026-06-02 no-change retirement",
     UNDONE},
    {VIRGINIAN "; 2026-06-01 sanction", "2026-06-02 no-change sanction",
     "*by mistake*We are sorry.*"},
    {VIRGINIAN "; 2026-11-01 end resignation on 2027-03-15 by-staff; 2027-03-14 comes",
     "2027-03-16 comes",
     "*ended on March 15, 2027. It had already been inactive since January 1, 2027. We have*"},
};

START_LOOP_TEST(a_letter_follows_and_names_the_right_things, 0, G_N_ELEMENTS(endings))
{
    script_play(endings[_i].life);
    wf_buffer_clear(&letters);
    script_play(endings[_i].after);
    ck_assert_msg(g_pattern_match_simple(endings[_i].letter, wf_buffer_string(&letters)), "%s",
                  wf_buffer_string(&letters));
}
END_TEST

#define MICHIGANDER "at MI-AIMH; 2026-03-01 grant FA endorsed 2022-06-01"
#define NO_MEMBER                                                                                  \
    MICHIGANDER "; 2026-11-01 ethics; 2026-11-01 attest; 2026-11-01 hours h1 training 15 dei "     \
                "2026-02-01..2026-09-01; 2026-11-01 fee renewal 30; 2026-11-01 submit FA"

/* Each mistake, and what ends it with a letter to someone who has lapsed. */
static const char *const detours[][2] = {{"sanction", "lift"},
                                         {"sanction", "no-change sanction"},
                                         {"end move", "no-end move"},
                                         {"end resignation", "no-end resignation"}};

static void detour_says(const char *life, const char *today, const char *letter, size_t which)
{
    g_autofree char *steps = g_strdup_printf("%s; %s %s; %s %s", life, today, detours[which][0],
                                             today, detours[which][1]);
    state = (struct standing){0};
    script_play(steps);
    ck_assert_msg(g_pattern_match_simple(letter, wf_buffer_string(&letters)), "%s",
                  wf_buffer_string(&letters));
}

START_LOOP_TEST(a_letter_after_a_lapse_puts_the_missed_renewal_first, 0, G_N_ELEMENTS(detours))
{
    detour_says(MICHIGANDER, "2027-01-31",
                "*renew late, through January 31, 2027*the renewal form*fee for a late renewal*",
                (size_t)_i);
    ck_assert_ptr_null(strstr(wf_buffer_string(&letters), "/apply"));
    ck_assert_ptr_null(strstr(wf_buffer_string(&letters), "ratings"));
    detour_says(NO_MEMBER, "2027-02-01",
                "*dated by January 31, 2027 still counts*lacks only:\n    - membership through "
                "December 31, 2026\n\n*",
                (size_t)_i);
    ck_assert_ptr_null(strstr(wf_buffer_string(&letters), "renew late"));
}
END_TEST

START_TEST(a_page_asks_for_no_hours_where_the_form_is_waived)
{
    script_play(VIRGINIAN "; 2026-11-01 except x waive submission");
    struct standing_case at = standing_case_at(&policy, &state, noon("2026-11-01"));
    json_auto_t *shown = standing_shown(&at, TO_RENEWING, noon("2026-11-01"));
    const json_t *needs = json_object_get(shown, "needs");
    ck_assert(json_object_get(needs, "membership") && !json_object_get(needs, "training"));
}
END_TEST

START_TEST(a_page_offers_the_result_of_a_failed_audit_after_a_lapse)
{
    script_play(FAILED "; 2028-03-01 comes");
    struct standing_case at = standing_case_at(&policy, &state, noon("2028-03-01"));
    json_auto_t *shown = standing_shown(&at, TO_COORDINATOR, noon("2028-03-01"));
    ck_assert(json_is_true(json_object_get(shown, "isAudited")));
}
END_TEST

START_TEST(records_that_come_after_a_lapse_bring_a_failed_audit_back_to_the_lists)
{
    state = (struct standing){0};
    script_play(FAILED "; 2028-03-01 records uploaded");
    struct standing_case at = standing_case_at(&policy, &state, noon("2028-03-01"));
    struct standing_summary summary = standing_summarize(&at);
    ck_assert(summary.is_audited && summary.is_audit_failed);
    ck_assert_int_eq(summary.audit_waits_since, at.today);
}
END_TEST

/* What a portal sends for a fee of $25, and what the confirmation says of it. */
static const char *const overpayments[][2] = {
    {"27 a as check", "We received $27 for*You paid $2 more than the fee"},
    {"40 a as card", "We received $40 for*You paid $15 more than the fee"},
    {"25 a; 2026-11-01 fee renewal 25 b", "We received $50 for*You paid $25 more than the fee"},
    {"27 a as card", "We received $27 for*as your receipt. We will write"}};

START_LOOP_TEST(a_receipt_names_all_that_was_paid, 0, G_N_ELEMENTS(overpayments))
{
    g_autofree char *life = g_strconcat(
        "at SCIMHA; 2026-03-01 grant FA endorsed 2022-06-01; 2026-11-01 member 2035-06-30; "
        "2026-11-01 hours h1 training 15 dei 2026-02-01..2026-09-01; 2026-11-01 ethics; "
        "2026-11-01 attest; 2026-11-01 fee renewal ",
        overpayments[_i][0], "; 2026-11-01 submit FA", NULL);
    g_autofree char *pattern = g_strconcat("*", overpayments[_i][1], "*", NULL);
    state = (struct standing){0};
    script_play(life);
    g_auto(GStrv) lines = g_strsplit(wf_buffer_string(&letters), "\n    ", 0);
    g_autofree char *text = g_strjoinv(" ", lines);
    ck_assert_msg(g_pattern_match_simple(pattern, text), "%s", text);
}
END_TEST

static void load(void)
{
    struct wf_error error = {0};
    WF_ASSERT(mail_templates_load(&templates, WF_SOURCE_DIR "/deploy/mail", &error) == 0);
    on_step = keep_letters;
}

static void unload(void)
{
    mail_templates_free(&templates);
    wf_buffer_fini(&letters);
}

TEST_MAIN("letters", .load = load, .unload = unload, .shared_fixture = add_tests_of_standing);
