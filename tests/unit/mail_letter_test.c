/* links: wf_courier wf_courier_core wf_wire wf_base PkgConfig::GLIB wf_materials */
/* What an association's policy puts into its letters, and what is left out without it. */
#include "check_main.h"
#include "mail_letter.h"
#include "mail_template.h"
#include "relay_settings.h"
#include "wf_category_names.h"
#include "wf_materials.h"
#include "wf_people.h"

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

static const char *mail_from = "office@endorse.example";
static const char *recipient = "";
static bool has_own_pages;
static struct wf_paying paying;
static struct news_verdict news;
static struct wf_materials ethics;
static struct mail_templates *shipped;
static char folder[] = "/tmp/endorse-letter-XXXXXX";

static void put(const char *name, const char *head, const char *text, const char *tail)
{
    g_autofree char *path = g_build_filename(folder, name, NULL);
    g_autofree char *whole = g_strconcat(head, text, tail, NULL);
    ck_assert(g_file_set_contents(path, whole, -1, NULL));
}

/* The letter with the shipped texts, or with `text` for rating-thanks.  Free it with g_free(). */
static char *message_of(const struct effect *effect, const char *keys, const char *text)
{
    struct wf_policy_book *book = NULL;
    struct wf_error error = {0};
    struct wf_buffer message = {0};
    put("X.conf",
        "association \"X\" {\nname = \"Example Society\"\ntime_zone = Australia/Perth\nlocale = "
        "en-US\n"
        "disclaimer = x\nshows_inactive = false\nregions = US-MA\njudged_by = submission\n"
        "exam_judged_by = decision\n",
        keys, "}\n");
    if (text)
        put("rating-thanks.txt", "Subject: x\n\n", text, "\n");
    ck_assert_msg(!wf_policy_open(folder, &book, &error), "%s", error.text);
    struct courier courier = {.policies = book,
                              .materials = &ethics,
                              .public_url = "https://e.example",
                              .desk_url = "https://desk.example",
                              .staff_url = "https://staff.example",
                              .mail_from = mail_from,
                              .mail_address = "office@endorse.example"};
    if (text)
        ck_assert_msg(!mail_templates_load(&courier.templates, folder, &error), "%s", error.text);
    else
        courier.templates = shipped;
    struct mail_look look;
    struct mail_letter letter = {.id = "e",
                                 .effect = effect,
                                 .address = "a@mail.example",
                                 .name = recipient,
                                 .about_name = "",
                                 .look = &look,
                                 .news = news};
    mail_look_standard(&courier, &effect->mail, &look);
    look.branding.has_own_pages = has_own_pages;
    look.branding.paying = paying;
    ck_assert(mail_letter_write(&courier, &letter, &message));
    GString *unwrapped = g_string_new(wf_buffer_string(&message));
    (void)g_string_replace(unwrapped, "=\r\n", "", 0);
    wf_buffer_fini(&message);
    if (text)
        mail_templates_free(&courier.templates);
    free(book);
    return g_string_free(unwrapped, false);
}

static void check_letter(const struct effect *effect, const char *keys, const char *text,
                         const char *written)
{
    g_autofree char *message = message_of(effect, keys, text);
    ck_assert_msg(strstr(message, written), "%s", message);
}

static void add_argument(struct effect *effect, const char *name, const char *value)
{
    struct effect_argument *argument = &effect->mail.arguments[effect->mail.argument_count++];
    (void)g_strlcpy(argument->name, name, sizeof argument->name);
    (void)g_strlcpy(argument->value, value, sizeof argument->value);
}

static const struct effect thanks = {.mail = {.template_name = "rating-thanks",
                                              .to_person = "p-1",
                                              .association = "X",
                                              .asker = {.kind = "application", .id = "a-1"}}};

START_TEST(the_html_links_our_addresses_and_keeps_a_name_as_text)
{
    recipient = "<b>Pat</b> https://w.exam";
    check_letter(&thanks, "website = \"https://w.example\"\n", "{{name}} {{association-website}}.",
                 "&lt;b&gt;Pat&lt;/b&gt; https://w.exam <a href=3D\"https://w.example\"");
    recipient = "";
}
END_TEST

START_TEST(the_persons_language_comes_before_the_associations)
{
    static struct effect english;
    english = thanks;
    strcpy(english.mail.language, "en");
    check_letter(&thanks, "language = es\n", "Thanks.", "Ya la recibimos");
    check_letter(&english, "language = es\n", "Thanks.", "Thanks.");
}
END_TEST

START_TEST(an_application_does_not_start_on_a_renewal_page)
{
    static struct effect lapse;
    static const char text[] = "Start here:\n{{renewal-link}}\n\n{{how-to-apply}}\n\nBye.";
    lapse = thanks;
    strcpy(lapse.mail.arguments[lapse.mail.argument_count++].name, "by-application");
    check_letter(&lapse, PHONE "renewal_url = \"https://p.example/renew\"\n", text,
                 "\r\n\r\nTo apply, please contact Example Society at 555-0100.\r\n\r\nBye.");
    check_letter(&lapse, "new_application_url = \"https://p.example/new\"\n", text,
                 "Start here:\r\nhttps://p.example/new\r\n\r\nBye.");
}
END_TEST

START_TEST(no_portal_opens_an_application_on_paper)
{
    static struct effect paper;
    paper = thanks;
    paper.mail.has_no_portal = true;
    check_letter(&paper, "application_url = \"https://p.example/a/{{application}}\"\n",
                 "Hello. Open it here: {{application-link}}", "\r\n\r\nHello.\r\n");
    check_letter(&paper, "", "{{how-to-add}}", "We entered your application for you");
    check_letter(&thanks, "", "Hello. {{how-to-add}}", "\r\n\r\nHello.\r\n");
}
END_TEST

START_TEST(nothing_starts_where_only_a_talk_can_help)
{
    static struct effect lapse;
    lapse = thanks;
    add_argument(&lapse, "by-application", "closed");
    check_letter(&lapse, "new_application_url = \"https://p.example/new\"\n",
                 "Hello. Start here:\n{{renewal-link}}\n\nBye.", "\r\n\r\nHello.\r\n\r\nBye.");
}
END_TEST

START_TEST(an_endorsement_leads_to_its_questions_and_its_entry)
{
    static const uint8_t key[32];
    static struct effect endorsed;
    char handle[WF_HANDLE_TEXT];
    endorsed = thanks;
    add_argument(&endorsed, "designation", "MHM_C-ECMH");
    wf_people_handle(key, "X", "p-1", wf_category_find("MHM_C"), wf_age_line_find("ECMH"), handle);
    check_letter(&endorsed, "", "{{questions-link}}",
                 "https://e.example/questions/X/MHM_C-ECMH\r\n");
    check_letter(&endorsed, "", "{{registry-link}}", "/registry/X\r\n"); /* no name, so no entry */
    recipient = "Avery Example";
    g_autofree char *entry = g_strdup_printf("https://e.example/registry/X/entry/%s\r\n", handle);
    check_letter(&endorsed, "", "{{registry-link}}", entry);
    recipient = "";
}
END_TEST

/* ---- every letter leads somewhere ---- */

static const struct {
    const char *name, *arguments;
} rows[] = {
#define TEMPLATE(name, policy, link, arguments) {name, arguments},
#include "templates.def"
#undef TEMPLATE
};

static const char *const of_renewal[] = {
#define TEMPLATE(name, policy, link, arguments) name,
#include "templates_standing.def"
#undef TEMPLATE
    NULL};

/* The letters without a link.  Each names a person to ask instead. */
static const char *const unlinked[] = {
    /* They go to an address that may be someone else's by now. */
    "address-changed", "records-joined",
    /* It asks for nothing, and its reader has just signed in to apply. */
    "records-found",
    /* It is handed to an employer, who must not get the applicant's link. */
    "registration-confirmation",
    /* It asks for nothing, and the link of the request still works. */
    "rating-thanks",
    /* It asks for nothing, and the request is over. */
    "rating-withdrawn",
    /* A renewal that needs the money has a letter of its own, and no page takes a payment. */
    "payment-returned",
    /* Records go to the coordinator by email, and no page shows an audit. */
    "audit-started", "renewal-audit", "audit-failed", "audit-withdrawn", "audit-cleared",
    /* No page shows a sanction, and only the coordinator can change one. */
    "standing-inactive", "sanction-recorded", "sanction-in-force", "sanction-removed",
    /* It is only a receipt, and the person may have no endorsement here any more. */
    "renewal-paid",
    /* Only the coordinator can change a plan, and a renewal has letters of its own. */
    "standing-planned", "standing-unplanned",
    /* Only the coordinator can put it back. */
    "standing-given-up",
    /* The person has no entry and nothing to renew here. */
    "standing-emeritus", "retirement-withdrawn", "standing-transferred", NULL};

/* The plain text of a letter, without the arguments that choose another way. */
static char *text_of(size_t row, const char *language, const char *keys)
{
    static struct effect effect;
    char name[EFFECT_NAME_MAX + 1];
    bool optional;
    effect = thanks;
    (void)g_strlcpy(effect.mail.template_name, rows[row].name, sizeof effect.mail.template_name);
    (void)g_strlcpy(effect.mail.language, language, sizeof effect.mail.language);
    strcpy(effect.mail.link_application, "a-1");
    if (g_strv_contains(of_renewal, rows[row].name))
        effect.mail.asker = (struct wf_address){.service = WF_RENEWAL, .id = "X~p-1"};
    for (const char *at = rows[row].arguments;
         mail_template_next_argument(&at, name, sizeof name, &optional);) {
        if (strcmp(name, "guide-link") == 0)
            add_argument(&effect, name, "https://endorse.example/docs");
        else if (!g_str_has_prefix(name, "by-"))
            add_argument(&effect, name, strcmp(name, "designation") == 0 ? "FS-IMH" : "x");
    }
    char *message = message_of(&effect, keys, NULL);
    *strstr(message, "text/html") = '\0';
    return message;
}

START_LOOP_TEST(every_letter_leads_somewhere, 0, 2 * G_N_ELEMENTS(rows))
{
    static const char portal[] = NAME PHONE "application_url = \"https://p.example/a\"\n"
                                            "new_application_url = \"https://p.example/new\"\n";
    const char *name = rows[_i / 2].name, *language = _i % 2 ? "es" : "en";
    g_autofree char *with_portal = text_of((size_t)_i / 2, language, portal);
    g_autofree char *without = text_of((size_t)_i / 2, language, NAME PHONE);
    bool has_link = strstr(with_portal, "https://") != NULL;
    ck_assert_msg(has_link != g_strv_contains(unlinked, name), "%s (%s) %s", name, language,
                  has_link ? "is no exception any more" : "has no link");
    ck_assert_msg(g_regex_match_simple("https://|Pat Example[^\r]+555-0100", without, 0, 0),
                  "%s (%s) leads nowhere without a portal", name, language);
}
END_TEST

START_LOOP_TEST(no_letter_says_how_to_pay_or_join_once_that_cannot_count, 0, 4)
{
    static struct effect effect;
    bool is_closed = _i % 2;
    effect = thanks;
    strcpy(effect.mail.template_name, _i / 2 ? "payment-receipt" : "renewal-received");
    add_argument(&effect, "missing-items", "- the $40 renewal fee\n- current membership");
    add_argument(&effect, "owes-fee", "yes");
    add_argument(&effect, "unsent", "yes");
    add_argument(&effect, "closed-on", is_closed ? "2026-12-31" : "");
    paying = (struct wf_paying){.text = "Mail a check.", .join_link = "https://w.example/join"};
    g_autofree char *message = message_of(&effect, "", NULL);
    paying = (struct wf_paying){0};
    ck_assert_int_eq(!strstr(message, "How to pay"), is_closed);
    ck_assert_int_eq(!strstr(message, "How to join"), is_closed);
    ck_assert_int_eq(!strstr(message, "one click"), is_closed);
}
END_TEST

START_LOOP_TEST(a_returned_check_is_named_once_and_called_no_ones, 0, 2 * G_N_ELEMENTS(rows))
{
    static struct effect effect;
    effect = thanks;
    (void)g_strlcpy(effect.mail.template_name, rows[_i / 2].name, sizeof effect.mail.template_name);
    strcpy(effect.mail.language, _i % 2 ? "es" : "en");
    add_argument(&effect, "amount", "$25");
    add_argument(&effect, "paid-on", "2026-11-02");
    g_autofree char *message = message_of(&effect, NAME PHONE, NULL);
    *strstr(message, "text/html") = '\0';
    const char *words = _i % 2 ? "cheque con fecha del 2 de" : "a check dated November 2, 2026";
    const char *named = strstr(message, words);
    ck_assert_msg(!named == !strstr(rows[_i / 2].arguments, "sealed-check-number"), "%s", message);
    ck_assert_msg(!named || (!strstr(named + 1, words) &&
                             !g_regex_match_simple("your check|su cheque|wrote it|check number",
                                                   message, G_REGEX_CASELESS, 0)),
                  "%s", message);
}
END_TEST

START_LOOP_TEST(an_applicant_without_a_portal_is_led_to_their_own_page, 0, 2 * G_N_ELEMENTS(rows))
{
    static struct effect effect;
    char name[EFFECT_NAME_MAX + 1];
    bool optional;
    effect = thanks;
    effect.mail.has_no_portal = true;
    (void)g_strlcpy(effect.mail.template_name, rows[_i / 2].name, sizeof effect.mail.template_name);
    strcpy(effect.mail.language, _i % 2 ? "es" : "en");
    for (const char *at = rows[_i / 2].arguments;
         mail_template_next_argument(&at, name, sizeof name, &optional);)
        add_argument(&effect, name, strcmp(name, "by-hand") == 0 ? "Send it to us." : "x");
    if (!g_regex_match_simple("^(application-|exam-feedback)", effect.mail.template_name, 0, 0))
        return;
    g_autofree char *off = message_of(&effect, "", NULL);
    has_own_pages = true;
    g_autofree char *on = message_of(&effect, "", NULL);
    effect.mail.has_no_portal = false;
    g_autofree char *of_portal = message_of(&effect, "", NULL);
    has_own_pages = false;
    ck_assert_msg(strstr(on, "https://e.example/my/X/applications/a-1\r\n") &&
                      !g_regex_match_simple("Send it to us|We entered|ingresamos", on, 0, 0),
                  "%s (%s)", effect.mail.template_name, effect.mail.language);
    ck_assert(!strstr(off, "/my/") && !strstr(of_portal, "/my/X/applications"));
}
END_TEST

START_TEST(a_new_application_starts_on_our_pages_unless_a_portal_takes_it)
{
    static struct effect lapse;
    lapse = thanks;
    add_argument(&lapse, "by-application", "yes");
    has_own_pages = true;
    check_letter(&lapse, "", "{{renewal-link}} {{how-to-apply}}.\n{{renewal-link}}",
                 "\r\n\r\nhttps://e.example/my/X/start\r\n");
    check_letter(&thanks, "new_application_url = \"https://p.example/new\"\n",
                 "{{new-application-link}}", "https://p.example/new\r\n");
    has_own_pages = false;
}
END_TEST

static const char *const in_spanish[][4] = {
    {"application-deferred", "category", "an Infant Family Specialist (IFS)", "como Infant Family"},
    {"application-deferred", "reasons", "- not enough work experience\n- own words",
     "- experiencia laboral insuficiente\r\n- own words"},
    {"renewal-opened", "categories", "Early (E), Mentor, Policy (M), and Infant (I)",
     "como Early (E), Mentor, Policy (M) e Infant (I)."},
    {"renewal-opened", "categories", "Infant (I) and Child and Family Worker",
     "como Infant (I) y Child and Family Worker."},
};

START_LOOP_TEST(only_names_stay_english_in_a_spanish_letter, 0, G_N_ELEMENTS(in_spanish))
{
    static struct effect effect;
    effect = thanks;
    (void)g_strlcpy(effect.mail.template_name, in_spanish[_i][0], sizeof effect.mail.template_name);
    add_argument(&effect, in_spanish[_i][1], in_spanish[_i][2]);
    check_letter(&effect, "language = es\n", NULL, in_spanish[_i][3]);
}
END_TEST

START_LOOP_TEST(a_letter_says_what_the_policy_has, 0, G_N_ELEMENTS(letters))
{
    check_letter(&thanks, letters[_i].keys, letters[_i].text, letters[_i].written);
}
END_TEST

/* The courier's clock is a month behind: it has not seen `clock advance` yet (0), or the letter is held (1).
 * Or the clocks agree (2), and it is still December in UTC. */
START_LOOP_TEST(a_letter_is_dated_the_day_of_what_it_tells, 0, 3)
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

/* Arguments as the programs of data format 1 wrote them, in the shipped templates. */
static const struct {
    const char *template_name, *arguments, *written;
} older[] = {
    {"renewal-reminder",
     "categories=Family Specialist (IMH-E)|due_on=2026-12-31|needs=the renewal form with 15.00 h "
     "of training, the code of ethics, signed again, 2.50 more training hours, the fee of USD "
     "40.00, a membership through 2026-12-31",
     "as an Infant Family Specialist (IFS) needs to be renewed by December 31, 2026.\r\n\r\n"
     "Still missing:\r\n- the renewal form with 15 hours of training\r\n"
     "- a new signature on the Code of Ethics\r\n- 2.5 more training hours\r\n"
     "- the fee of $40\r\n- a membership through December 31, 2026\r\n"},
    {"reinstatement-received",
     "categories=Infant Family Worker (IMH-E)|needs=the audit, satisfied, ...",
     "Still missing:\r\n- the records for your audit\r\n- other items;"},
    {"renewal-opened", "categories=Infant Family Worker (IMH-E)|due_on=2026-12-31|needs=nothing",
     "as an Infant Family Worker. Please finish by December 31, 2026.\r\n\r\nAre you"},
    {"standing-lapsed",
     "categories=Family Associate (ECMH-E), Mental Health Mentor - Policy "
     "(IMH-E)|lapsed_on=2027-01-01",
     "as an Early Childhood Family Associate (ECFA) and Infant Mental Health Mentor, Policy "
     "(IMHM-P) lapsed"},
    {"rating-request",
     "category=Family Specialist, Early Childhood Mental Health|role=their "
     "colleague|due_on=2026-12-31|waiver=has kept",
     "as an Early Childhood Family Specialist (ECFS) and named you"},
    {"rating-reminder",
     "category=Family Specialist, Infant Mental Health|role=their "
     "colleague|due_on=2026-12-31|waiver=has kept",
     "The applicant has kept the right to know"},
    {"application-deferred",
     "application=A-1|category=FS|age-line=IMH|reasons=rsc-short, reference-rating, training-dates",
     "reasons:\r\n- not enough hours of reflective supervision\r\n- the reference ratings\r\n- "
     "training dates\r\n"},
    {"application-endorsed",
     "application=A-1|category=MHM_P|age-line=IMH|endorsed-on=2026-12-31|reasons=",
     "endorsed as an Infant Mental Health Mentor, Policy (IMHM-P) as of"},
    {"registration-confirmation",
     "application=A-1|category=FS|age-line=IMH|registered-on=2026-01-01|confirmed-on=2026-12-31|"
     "state=more-information",
     "the application is waiting for more information."},
    {"exam-feedback",
     "application=A-1|category=MHS|age-line=IMH|result=not passed|criteria=Thinking: 2.50 of 5; "
     "Reflection: 3.00 of 5|next=It can be taken again from 2027-03-01.",
     "- Thinking: 2.5 of 5\r\n- Reflection: 3 of 5\r\n\r\nIt can be taken again from March 1, "
     "2027."},
    /* Today's arguments stay as they are. */
    {"application-deferred",
     "category=an Infant Family Specialist (IFS)|age-line=IMH|reasons=- one, two",
     "reasons:\r\n- one, two\r\n"},
};

START_LOOP_TEST(an_older_letter_reads_whole, 0, G_N_ELEMENTS(older))
{
    struct effect effect = thanks;
    g_auto(GStrv) words = g_strsplit_set(older[_i].arguments, "=|", -1);
    (void)g_strlcpy(effect.mail.template_name, older[_i].template_name,
                    sizeof effect.mail.template_name);
    for (char **pair = words; *pair; pair += 2)
        add_argument(&effect, pair[0], pair[1]);
    check_letter(&effect, "", "x", older[_i].written);
}
END_TEST

START_LOOP_TEST(a_name_in_mail_from_wins, 0, 5)
{
    static const char *const senders[][2] = {
        {"Our Office <office@endorse.example>", "From: Our Office <office@endorse.example>\r\n"},
        {"\"A, B\" <office@endorse.example>", "From: \"A, B\" <office@endorse.example>\r\n"},
        {"office@endorse.example", "From: \"Example Society\" <"},
        {" <office@endorse.example>", "From: \"Example Society\" <"},
        {MAIL_NO_SENDER, "From: \"Example Society\" <"}};
    const char *usual = mail_from;
    mail_from = senders[_i][0];
    check_letter(&thanks, "", "x", senders[_i][1]);
    mail_from = usual;
}
END_TEST

static void run_on_folder(const char *command)
{
    g_autofree char *whole = g_strconcat(command, " ", folder, NULL);
    WF_ASSERT(system(whole) == 0);
}

START_LOOP_TEST(a_late_letter_begins_with_a_note, 0, 6)
{
    static const struct {
        struct news_verdict news;
        const char *note;
    } notes[] = {
        {{.is_overtaken = true}, "the later date.\r\n"},
        {{.lacks_original = true}, "You do not need that one.\r\n"},
        {{.is_old = true}, "changes made since then.\r\n"},
        {{.is_changed = true}, "We wrote this email on January 1, 1970,"},
        {{.has_passed = true}, "what you can do now.\r\n"},
        {{.missed_on = 1}, "names January 2, 1970, which passed"},
    };
    news = notes[_i].news;
    check_letter(&thanks, "", "x", notes[_i].note);
    news = (struct news_verdict){0};
}
END_TEST

static void load(void)
{
    WF_ASSERT(mkdtemp(folder));
    run_on_folder("cd '" WF_SOURCE_DIR "/deploy' && cp policy/network.conf");
    struct wf_error error = {0};
    WF_ASSERT(!wf_materials_read(
        &ethics, (struct wf_material_folders){.ethics = WF_SOURCE_DIR "/deploy/ethics"}, &error));
    WF_ASSERT(!mail_templates_load(&shipped, WF_SOURCE_DIR "/deploy/mail", &error));
}

static void unload(void)
{
    mail_templates_free(&shipped);
    run_on_folder("rm -r");
}

TEST_MAIN("SPEC 2.8", .load = load, .unload = unload);
