/* links: standing_kit ratings_kit wf_renewal wf_courier wf_policy wf_wire wf_base */
/* A letter that has waited is true when it leaves.  Each row plays a life (standing_script.h), holds its last letter,
 * plays what happens meanwhile, and reads the letter as the courier would then send it. */
#include "check_main.h"
#include "mail_template.h"
#include "news_facts.h"
#include "news_present.h"
#include "plan_recorder.h"
#include "standing_script.h"
#include "standing_service.h"

#include "wf_mail_facts.h"

#include <glib.h>

static struct mail_templates *templates;
static GHashTable *noted;
static struct standing before;
static struct effect_mail held;
static const char *wanted; /* the template to hold; NULL once the letter is written */
static wf_time steps, written;

static void hold(const struct wf_buffer *packed)
{
    Endorse__V1__MailRequested *mail =
        endorse__v1__mail_requested__unpack(NULL, packed->length, packed->data);
    const struct mail_template *template = mail_template_find(templates, mail->template_name);
    memset(&held, 0, sizeof held);
    (void)g_strlcpy(held.template_name, mail->template_name, sizeof held.template_name);
    for (size_t i = 0; i < mail->n_arguments; i++) {
        if (strstr(template->arguments, mail->arguments[i]->name))
            effect_set_value(&held, mail->arguments[i]->name, mail->arguments[i]->value);
    }
    written = steps;
    endorse__v1__mail_requested__free_unpacked(mail, NULL);
}

/* A script's steps of one day have the same time, so the plan's time counts the steps instead. */
static void plan_step(const struct standing_event *event, wf_time now)
{
    static struct wf_plan plan;
    struct standing_case at = standing_case_at(&policy, &state, now);
    plan_recorder_begin(&plan, ++steps, 1);
    for (int32_t i = 0; wanted && i < effects.mail_count; i++) {
        standing_letter(&at, event, &effects, i, &plan);
        if (strcmp(standing_template_name(effects.mails[i].template), wanted) == 0)
            hold(&plan.sends[i].payload);
    }
    standing_mail_facts(&at, &before, &effects, "p", &plan);
    for (size_t i = 0; i < plan.index_count; i++) {
        const char *member = wf_buffer_string(&plan.memory[i][1]);
        if (plan.indexes[i].op == WF_INDEX_HASH_PUT)
            (void)g_hash_table_insert(noted, g_strdup(member),
                                      g_strdup(wf_buffer_string(&plan.memory[i][2])));
        else
            (void)g_hash_table_remove(noted, member);
    }
    plan_recorder_end(&plan);
    before = state;
}

static void play(const char *life, const char *letter)
{
    before = state;
    held.template_name[0] = '\0';
    g_hash_table_remove_all(noted);
    wanted = letter;
    script_play(life);
    wanted = NULL;
    ck_assert_str_eq(held.template_name, letter);
}

/* The subject and the body, then the flags from which the courier adds lines.  "": the letter is dropped. */
static char *as_it_leaves(bool is_spanish)
{
    static struct effect_mail mail;
    struct news_verdict verdict = {0};
    struct wf_value values[EFFECT_ARGUMENTS_MAX + 2] = {{"registry", "registry"},
                                                        {"renewal-link", "LINK"}};
    struct wf_buffer subject = {0}, body = {0};
    mail = held;
    news_facts_follow_standing(noted, written, false, &mail, &verdict);
    news_present_apply(noted, written, &mail, &verdict);
    news_present_choose_template(&mail);
    if (verdict.is_dropped || is_spanish)
        return g_strdup(verdict.is_dropped ? "" : effect_value(&mail, "missing-items-es"));
    for (int32_t i = 0; i < mail.argument_count; i++)
        values[2 + i] = (struct wf_value){mail.arguments[i].name, mail.arguments[i].value};
    mail_template_render(mail_template_find(templates, mail.template_name), values,
                         2 + (size_t)mail.argument_count, &subject, &body);
    char *text = g_strconcat(wf_buffer_string(&subject), "\n", wf_buffer_string(&body),
                             effect_value(&mail, "owes-fee") ? "[how to pay]" : "",
                             effect_value(&mail, "amount") ? "[a payment]" : "", NULL);
    wf_buffer_fini(&subject);
    wf_buffer_fini(&body);
    return text;
}

static bool says(const char *text, const char *words)
{
    return g_regex_match_simple(words, text, G_REGEX_DOTALL, 0);
}

#define VIRGINIAN "at VAIMH; 2026-03-01 grant FA endorsed 2022-06-01; "
#define MICHIGANDER "at MI-AIMH; 2026-03-01 grant FA endorsed 2022-06-01; "
#define SIGNED "2026-11-01 ethics; 2026-11-01 attest; "
#define MEMBER "2026-11-01 member 2030-12-31; "
#define HOURS "2026-11-01 hours h1 training 15 dei 2026-02-01..2026-09-01; "
#define SENT SIGNED HOURS "2026-11-01 submit FA; "
#define UNPAID VIRGINIAN MEMBER SENT
#define PAYS(amount) "2026-11-02 fee renewal " amount " p1 by-staff; "
#define NEXT_DAY "2026-11-03 comes"
#define RENEWED UNPAID "2026-11-02 fee renewal 40 p0; "
#define ON_LEAVE VIRGINIAN "2026-05-01 leave 2026-12-01"
/* Lapses, and then sends the page in the late period, which ends on January 31. */
#define LATE_SENDER                                                                                \
    MICHIGANDER MEMBER "2027-01-05 hours h1 training 15 dei 2026-02-01..2026-09-01; 2027-01-05 "   \
                       "attest; 2027-01-05 submit FA; "
#define LAPSED_WAITS LATE_SENDER "2027-01-05 ethics; 2027-01-05 say paid; "
#define DROPPED "^$"

/* `was` is in the letter as it was written, and no longer when it leaves.  `is` is in it then. */
static const struct {
    const char *letter, *life, *meanwhile, *was, *is;
} rows[] = {
    /* a credit */
    {"renewal-accepted", UNPAID PAYS("60"), "2026-11-02 refund p1 renewal 20 by-staff", "credit",
     "is renewed"},
    {"renewal-accepted", UNPAID PAYS("60"), "2026-11-02 refund p1 renewal 5 by-staff",
     "credit of .20", "credit of .15"},
    {"renewal-accepted", UNPAID PAYS("60"), "2026-11-02 keep gift", "credit", "is renewed"},
    {"renewal-accepted", UNPAID PAYS("60"), "2026-11-02 fee renewal 30 p2 by-staff",
     "credit of .20", "credit of .50"},
    {"payment-receipt", RENEWED PAYS("25") NEXT_DAY, "2026-11-03 refund p1 renewal 25 by-staff",
     "credit", "payment of .25"},
    {"payment-receipt", RENEWED PAYS("25") NEXT_DAY, "2026-11-03 end resignation", "next renewal",
     "payment of .25"},
    {"renewal-opened", VIRGINIAN "2026-06-01 fee renewal 25 p1 by-staff; 2026-10-02 comes",
     "2026-10-02 refund p1 renewal 25 by-staff", "credit pays|remaining .15", ".40 renewal fee"},
    {"standing-lapsed", VIRGINIAN PAYS("40") "2027-01-02 comes",
     "2027-01-02 refund p1 renewal 40 by-staff", "We hold", "has lapsed"},
    /* what is owed */
    {"payment-receipt", UNPAID PAYS("25") NEXT_DAY, "2026-11-03 fee renewal 10 p2 by-staff", ".15",
     "still .5 to pay.*remaining .5 "},
    {"payment-receipt", UNPAID PAYS("25") NEXT_DAY, "2026-11-03 except x waive renewal-fee",
     "to pay|not finished|Still missing|Please finish|lapses", "payment of .25"},
    {"payment-returned", VIRGINIAN PAYS("40") "2026-11-05 bounce p1; 2026-11-06 comes",
     "2026-11-06 fee renewal 40 p2 by-staff", "to pay", "was returned"},
    /* a payment that no longer stands */
    {"payment-receipt", UNPAID PAYS("25") NEXT_DAY, "2026-11-03 no-fee p1", ".25", DROPPED},
    {"payment-receipt", UNPAID PAYS("25") NEXT_DAY, "2026-11-03 bounce p1", ".25", DROPPED},
    {"payment-receipt", UNPAID PAYS("25") NEXT_DAY,
     "2026-11-03 no-fee p1; 2026-11-03 fee renewal 20 p1 by-staff on 2026-11-02", ".25", DROPPED},
    {"payment-returned", VIRGINIAN PAYS("40") "2026-11-05 bounce p1; 2026-11-06 comes",
     "2026-11-06 bounce p1 undone", "returned", DROPPED},
    {"renewal-received",
     UNPAID "2026-11-02 no-hours h1; " PAYS("40") "2026-11-05 bounce p1; 2026-11-06 comes",
     "2026-11-06 bounce p1 undone", "a payment|how to pay", "hours of training"},
    {"renewal-accepted", UNPAID PAYS("40"),
     "2026-11-03 fee renewal 40 p2 by-staff; 2026-11-03 bounce p1", "receipt|dated", "is renewed"},
    /* a renewal that is open again */
    {"renewal-accepted", UNPAID PAYS("40"), "2026-11-02 bounce p1", "is renewed", DROPPED},
    {"renewal-accepted", RENEWED, "2026-11-02 no-fee p0", "is renewed", DROPPED},
    {"renewal-accepted", UNPAID PAYS("40"), "2026-11-02 no-hours h1", "is renewed",
     "We received .40"},
    /* missing items */
    {"renewal-extended", VIRGINIAN "2026-10-20 extend 2027-01-26", "2026-10-20 fee renewal 40",
     "renewal fee|how to pay", "Code of Ethics"},
    {"renewal-extended", VIRGINIAN "2026-10-19 fee renewal 40 p1; 2026-10-20 extend 2027-01-26",
     "2026-10-20 no-fee p1", "sanctions, and member|sanctions\n- member",
     ".40 renewal fee.*how to pay"},
    {"renewal-opened", VIRGINIAN "2026-10-02 comes",
     "2026-10-02 hours h1 training 12 dei 2026-02-01..2026-09-01", "15 hours of training",
     "3 more hours"},
    {"renewal-opened", VIRGINIAN "2026-10-02 comes", "2026-10-02 except x waive membership",
     "membership", "Code of Ethics"},
    {"renewal-late", MICHIGANDER "2027-01-02 comes", "2027-01-02 fee renewal 500", "fee",
     "Code of Ethics"},
    {"renewal-received", UNPAID NEXT_DAY, "2026-11-03 fee renewal 40", "renewal fee", DROPPED},
    {"leave-started", ON_LEAVE, "2026-05-01 member 2030-12-31", "membership",
     "request for reinstatement"},
    {"standing-lapsed", VIRGINIAN SENT "2027-01-02 comes",
     "2027-01-02 fee renewal 40 on 2026-12-30", "lacks only:\n[^\n]*fee",
     "lacks only:\n- membership"},
    {"payment-receipt", UNPAID "2026-12-30 fee renewal 25 p1 by-staff; 2026-12-31 comes",
     "2027-01-01 comes", "not finished|There is still|Please finish", "time to renew ended"},
    /* a wait that is over */
    {"renewal-unconfirmed", LAPSED_WAITS "2027-01-06 comes", "2027-01-06 deny paid",
     "does not run out", DROPPED},
    {"renewal-unconfirmed", VIRGINIAN SENT "2026-11-01 say paid member; " NEXT_DAY,
     "2026-11-03 deny paid", "does not lapse", DROPPED},
    {"renewal-unconfirmed", VIRGINIAN SENT "2026-11-01 say paid member; " NEXT_DAY,
     "2026-11-03 member 2030-12-31", "membership", "renewal fee"},
    {"renewal-waiting",
     VIRGINIAN MEMBER HOURS "2026-11-01 ethics unknown; 2026-11-01 attest; 2026-11-01 fee renewal "
                            "40; 2026-11-01 submit FA; " NEXT_DAY,
     "2026-11-03 no-hours h1", "done your part", DROPPED},
    {"payment-receipt", VIRGINIAN SENT "2026-11-01 say paid member; " PAYS("40") NEXT_DAY,
     "2026-11-03 deny member", "does not lapse", "could not confirm"},
};

START_LOOP_TEST(a_letter_says_what_is_so_when_it_leaves, 0, G_N_ELEMENTS(rows))
{
    play(rows[_i].life, rows[_i].letter);
    g_autofree char *was = as_it_leaves(false);
    ck_assert_msg(says(was, rows[_i].was), "as written: %s", was);
    script_play(rows[_i].meanwhile);
    g_autofree char *is = as_it_leaves(false);
    ck_assert_msg(!says(is, rows[_i].was) && says(is, rows[_i].is), "%s", is);
}
END_TEST

/* The letters to someone who has come off the registry, while they wait for the office and after its "no". */
static const char *const to_the_lapsed[][3] = {
    {"renewal-unconfirmed", LAPSED_WAITS "2027-01-06 comes",
     "lapsed on 2027-01-01.*stays inactive.*do so now.*.55 fee.*does not run out.*how to pay"},
    {"renewal-unconfirmed", LAPSED_WAITS "2027-03-01 readdress",
     "stays inactive.*do so now.*.55 fee"},
    {"renewal-waiting",
     LATE_SENDER "2027-01-05 ethics unknown; 2027-01-05 fee renewal 55; 2027-01-06 comes",
     "stays inactive[^:]*does not run out"},
    {"payment-receipt", LAPSED_WAITS "2027-03-01 fee renewal 30 p1 by-staff; 2027-03-02 comes",
     "due 2026-12-31.*still .25 to pay.*not finished.*remaining .25.*stays inactive"},
    {"renewal-accepted", LAPSED_WAITS "2027-03-01 fee renewal 55 p1 by-staff", "We received .55"},
    {"renewal-received", LAPSED_WAITS "2027-01-10 deny paid; 2027-01-11 comes",
     "add them by 2027-02-09"},
    {"renewal-received", LAPSED_WAITS "2027-03-01 deny paid; 2027-03-02 comes",
     "add them by 2027-03-31.*.55 fee"},
    {"renewal-reminder", LAPSED_WAITS "2027-03-01 deny paid; 2027-03-31 comes",
     "renewed by 2027-03-31"},
    {"sanction-withdrawn", LAPSED_WAITS "2027-03-01 sanction; 2027-03-01 no-change sanction",
     "waits for the coordinator.*.55 fee"},
    {"sanction-lifted",
     LATE_SENDER "2027-01-05 ethics; 2027-01-05 say paid; 2027-01-06 sanction; 2027-01-07 lift",
     "renew late, through"},
};

START_LOOP_TEST(no_letter_lists_someone_who_has_lapsed_or_turns_their_payment_away, 0,
                G_N_ELEMENTS(to_the_lapsed))
{
    play(to_the_lapsed[_i][1], to_the_lapsed[_i][0]);
    g_autofree char *text = as_it_leaves(false);
    ck_assert_msg(says(text, to_the_lapsed[_i][2]) &&
                      !says(text, "does not lapse|endorsement lapses|comes off|credit|We hold|time "
                                  "to renew ended|be reinstated|dated by"),
                  "%s", text);
}
END_TEST

START_TEST(the_spanish_list_follows_too)
{
    play(VIRGINIAN "2026-10-02 comes", "renewal-opened");
    script_play("2026-10-02 fee renewal 25");
    g_autofree char *list = as_it_leaves(true);
    ck_assert_msg(strstr(list, "$15") && strstr(list, "Código de Ética"), "%s", list);
}
END_TEST

/* What leaves the letter as it was written. */
static const char *const harmless[][3] = {
    {"renewal-accepted", UNPAID PAYS("40"), "2026-11-02 bounce p1; 2026-11-02 bounce p1 undone"},
    {"renewal-accepted", UNPAID PAYS("60"), "2026-11-02 keep gift; 2026-11-02 keep gift undone"},
    {"payment-receipt", UNPAID PAYS("25") NEXT_DAY, "2026-11-03 join p2"},
    {"renewal-opened", VIRGINIAN "2026-10-02 comes", "2026-10-02 ethics; 2026-10-02 erase"},
};

START_LOOP_TEST(a_letter_that_is_still_true_is_unchanged, 0, G_N_ELEMENTS(harmless))
{
    play(harmless[_i][1], harmless[_i][0]);
    g_autofree char *was = as_it_leaves(false);
    script_play(harmless[_i][2]);
    g_autofree char *is = as_it_leaves(false);
    ck_assert_str_eq(is, was);
}
END_TEST

START_TEST(a_letter_of_an_earlier_release_keeps_its_list_and_follows_the_account)
{
    play(UNPAID PAYS("25") NEXT_DAY, "payment-receipt");
    effect_set_value(&held, "list-of", "");
    script_play("2026-11-03 fee renewal 10 p2 by-staff");
    g_autofree char *is = as_it_leaves(false);
    ck_assert_msg(says(is, "still .5 to pay.*remaining .15"), "%s", is);
}
END_TEST

START_TEST(an_erasure_leaves_no_fact)
{
    play(UNPAID PAYS("40"), "renewal-accepted");
    script_play("2026-11-02 bounce p1");
    ck_assert(g_hash_table_contains(noted, WF_FACT_PRESENT));
    script_play("2026-11-02 erase");
    ck_assert_uint_eq(g_hash_table_size(noted), 0);
}
END_TEST

/* A new letter with a list fails here until it says whose list that is. */
START_TEST(every_list_names_its_part)
{
    static const char *const rows_of_templates[][2] = {
#define TEMPLATE(name, unknown, has_link, arguments) {name, arguments},
#include "templates_standing.def"
#undef TEMPLATE
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows_of_templates); i++)
        ck_assert_msg(!strstr(rows_of_templates[i][1], "missing-items") ||
                          strstr(rows_of_templates[i][1], "list-of"),
                      "%s", rows_of_templates[i][0]);
}
END_TEST

static void load(void)
{
    struct wf_error error = {0};
    WF_ASSERT(mail_templates_load(&templates, WF_SOURCE_DIR "/deploy/mail", &error) == 0);
    noted = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    on_step = plan_step;
}

static void unload(void)
{
    mail_templates_free(&templates);
    g_hash_table_unref(noted);
}

TEST_MAIN("held letters", .load = load, .unload = unload, .shared_fixture = add_tests_of_standing);
