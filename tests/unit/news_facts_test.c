/* links: wf_courier PkgConfig::GLIB */
/* What an asker's facts make of a delayed letter. */
#include "check_main.h"
#include "mail_template.h"
#include "news_dates.h"
#include "news_facts.h"

#include <stdlib.h>

/* Each letter was written at 5 ms, and today is day 20, January 21, 1970. */
static const struct {
    const char *name, *arguments, *facts;
    const char *expected; /* of the first argument; NULL: the letter is dropped */
    int32_t days_given, days_late;
} rows[] = {
    {"renewal-redated", "categories=A", "title A=6 ", NULL, 0, 0},
    {"standing-ended", "categories=A", "title A=5 ", "A", 0, 0},
    {"renewal-accepted", "categories=A", "title A=6 ", NULL, 0, 0},
    {"renewal-opened", "categories=A and AB", "title A=6 ", "AB", 0, 0},
    {"audit-started", "categories=D and A", "title A=6 B;title B=7 C", "D and C", 0, 0},
    {"audit-started", "categories=A", "title A=6 B;title B=7 ", NULL, 0, 0},
    {"rating-request", "category=A", "link 1=4294967295", NULL, 0, 0},
    {"rating-request", "category=A", "link 1=2;link 2=3", "A", 0, 0},
    {"application-ready", "category=A", "closed=6", NULL, 0, 0},
    {"application-receipt", "category=A", "closed=6", "A", 0, 0},
    {"application-submitted", "exam=E;category=A", "title A=6 B", "", 0, 0},
    {"exam-feedback", "category=A", "closed=6;advisor=6", "A", 0, 0},
    {"advisor-assigned", "category=A", "advisor=6", NULL, 0, 0},
    {"standing-transferred", "categories=A", "returned=6", NULL, 0, 0},
    {"standing-transferred", "categories=A", "returned=4", "A", 0, 0},
    {"audit-started", "categories=A", "returned=6", "A", 0, 0},
    {"exam-feedback", "retake-until=1970-01-22", "", "1970-01-25", 3, 1},
    {"renewal-opened", "due_on=1970-01-11", "day late 0=10 25 15", "1970-01-26", 3, 0},
    {"renewal-opened", "due_on=1970-01-14", "day late 0=10 25 19", "1970-01-27", 0, 3},
    {"renewal-opened", "due_on=1970-01-11;late-until=1970-01-21", "", "1970-01-21", 0, 0},
    {"renewal-opened", "due_on=1970-01-11;late-until=1970-01-20", "", NULL, 0, 0},
    {"renewal-opened", "late-until=1970-01-25;due_on=1970-01-22",
     "day due 0=10 25 1;day late 0=10 25 1", "", 0, 0},
    {"renewal-redated", "next_due_on=1970-01-22", "day due 0=10 25 1", "1970-01-22", 0, 0},
    {"leave-ending", "until_on=1970-01-22", "day leave 0=0 25 19", "1970-01-26", 0, 0},
    {"sanction-lifted", "late-until=1970-01-22", "day late 1=10 25 19", "1970-01-26", 0, 0},
};

START_LOOP_TEST(a_letter_follows_the_facts, 0, G_N_ELEMENTS(rows))
{
    static struct effect_mail mail;
    mail = (struct effect_mail){.link_application = "A", .link_request = 1, .link_generation = 2};
    g_auto(GStrv) arguments = g_strsplit_set(rows[_i].arguments, "=;", -1);
    g_auto(GStrv) pairs = g_strsplit_set(rows[_i].facts, "=;", -1);
    g_autoptr(GHashTable) noted = g_hash_table_new(g_str_hash, g_str_equal);
    (void)g_strlcpy(mail.template_name, rows[_i].name, sizeof mail.template_name);
    for (char **at = arguments; *at; at += 2) {
        struct effect_argument *one = &mail.arguments[mail.argument_count++];
        (void)g_strlcpy(one->name, at[0], sizeof one->name);
        (void)g_strlcpy(one->value, at[1], sizeof one->value);
    }
    for (char **at = pairs; *at; at += 2)
        (void)g_hash_table_insert(noted, at[0], at[1]);
    struct news_facts facts = {noted, 20, rows[_i].days_given, rows[_i].days_late};
    struct news_verdict verdict = {.is_changed = news_facts_rename(&facts, 5, &mail)};
    news_facts_apply(&facts, 5, &mail, &verdict);
    ck_assert_pstr_eq(verdict.is_dropped ? NULL : mail.arguments[0].value, rows[_i].expected);
}
END_TEST

/* Letters of 5 ms again, but with the facts of the recipient's standing. */
static const struct {
    const char *name, *argument, *value, *since, *expected; /* NULL: the letter is dropped */
} inactive[] = {
    {"renewal-accepted", "categories", "A", "6 ", NULL}, /* it names no money */
    {"renewal-accepted", "categories", "A and B", "6 ", "B"},
    {"standing-reinstated", "categories", "B", "6 ", "B"},
    {"application-endorsed", "category", "an A", "4 ", NULL},
    {"application-receipt", "category", "an A", "6 ", "an A"},
    {"application-extended", "category", "an A", "6 ", "an A"},
    {"renewal-reminder", "categories", "A", "6 ", NULL},
    {"renewal-received", "categories", "A", "4 ", "A"},
    {"standing-inactive", "categories", "A", "6 ", "A"},
};

static struct effect_mail *while_inactive(const char *name, const char *argument, const char *value,
                                          const char *since, struct news_verdict *verdict)
{
    static struct effect_mail mail;
    mail = (struct effect_mail){.argument_count = 1};
    (void)g_strlcpy(mail.template_name, name, sizeof mail.template_name);
    (void)g_strlcpy(mail.arguments[0].name, argument, EFFECT_NAME_MAX);
    (void)g_strlcpy(mail.arguments[0].value, value, EFFECT_VALUE_MAX);
    g_autoptr(GHashTable) noted = g_hash_table_new(g_str_hash, g_str_equal);
    (void)g_hash_table_insert(noted, (char *)"inactive A", (char *)since);
    news_facts_follow_standing(noted, 5, false, &mail, verdict);
    return &mail;
}

START_LOOP_TEST(a_letter_follows_the_standing, 0, G_N_ELEMENTS(inactive))
{
    struct news_verdict verdict = {0};
    const struct effect_mail *mail = while_inactive(
        inactive[_i].name, inactive[_i].argument, inactive[_i].value, inactive[_i].since, &verdict);
    ck_assert_pstr_eq(verdict.is_dropped ? NULL : mail->arguments[0].value, inactive[_i].expected);
}
END_TEST

/* This reads the shipped words, so a new letter that makes such a claim fails until the courier checks it. */
START_TEST(no_template_calls_an_inactive_person_endorsed)
{
    static const char *const names[] = {
#define TEMPLATE(name, ...) name,
#include "templates.def"
#undef TEMPLATE
    };
    static const char claim[] =
        "you are endorsed|you (already )?hold (this|your) endorsement|is (now )?(renewed|active)|"
        "are reinstated|your (name|entry|endorsement) (is now )?on the|back on the \\W*registry|"
        "lapses and comes off|registry-link";
    struct mail_templates *templates = NULL;
    struct wf_error error = {0};
    ck_assert_msg(!mail_templates_load(&templates, WF_SOURCE_DIR "/deploy/mail", &error), "%s",
                  error.text);
    g_autoptr(GString) unchecked = g_string_new(NULL);
    for (size_t i = 0; i < G_N_ELEMENTS(names); i++) {
        const struct mail_template *which = mail_template_find(templates, names[i]);
        struct news_verdict verdict = {0};
        if (mail_template_allows(which, "still-held", false))
            ck_assert_str_eq(
                while_inactive(names[i], "still-held", "A", "6 ", &verdict)->arguments[0].value,
                "");
        if (!g_regex_match_simple(claim, which->body, G_REGEX_CASELESS, 0))
            continue;
        bool has_one = mail_template_allows(which, "category", false);
        (void)while_inactive(names[i], has_one ? "category" : "categories", has_one ? "an A" : "A",
                             "6 ", &verdict);
        if (!verdict.is_dropped)
            g_string_append_printf(unchecked, "%s ", names[i]);
        ck_assert_msg(!strstr(which->body, "registry") ||
                          mail_template_allows(which, "unlisted", false),
                      "%s names the registry, and must take the argument `unlisted`", names[i]);
    }
    /* This one says what a late renewal would bring. */
    ck_assert_str_eq(unchecked->str, "renewal-late ");
    mail_templates_free(&templates);
}
END_TEST

START_TEST(a_confirmation_of_what_is_gone_is_a_mere_receipt)
{
    static struct effect_mail mail = {.template_name = "renewal-accepted",
                                      .argument_count = 2,
                                      .arguments = {{"categories", "A"}, {"paid-in-all", "$25"}}};
    g_autoptr(GHashTable) noted = g_hash_table_new(g_str_hash, g_str_equal);
    (void)g_hash_table_insert(noted, (char *)"title A", (char *)"6 ");
    struct news_verdict verdict = {0};
    news_facts_apply(&(struct news_facts){.noted = noted}, 5, &mail, &verdict);
    ck_assert(!verdict.is_dropped);
    ck_assert_str_eq(mail.template_name, "renewal-paid");
}
END_TEST

START_LOOP_TEST(a_follower_hears_only_the_newest_status_of_an_entry, 0, 2)
{
    static struct effect_mail mail = {
        .template_name = "registry-changed", .argument_count = 1, .arguments = {{"entry", "a"}}};
    mail.arguments[0].value[0] = 'a';
    struct news older = news_of(&mail);
    mail.arguments[0].value[0] = "ab"[_i];
    struct news newer = news_of(&mail);
    newer.written = 1;
    ck_assert_int_eq(news_judge(&older, &newer, 1).is_dropped, _i == 0);
}
END_TEST

START_TEST(the_newest_daily_email_ends_the_older)
{
    struct news older = {.row = *news_row_of("staff-waiting"), .categories = ""}, newer = older;
    newer.written = 1;
    ck_assert(news_judge(&older, &newer, 1).is_dropped);
    ck_assert(!news_judge(&newer, &older, 1).is_dropped);
}
END_TEST

static struct news news_about(const char *name, const char *matter, wf_time written)
{
    static struct effect_mail mail = {.argument_count = 1, .arguments = {{"case", ""}}};
    bool is_review = g_str_has_prefix(name, "staff-");
    (void)g_strlcpy(mail.template_name, name, sizeof mail.template_name);
    (void)g_strlcpy(mail.arguments[0].value, is_review ? matter : "", WF_ID_MAX);
    (void)g_strlcpy(mail.about_person, matter, sizeof mail.about_person);
    struct news news = news_of(&mail);
    news.written = written;
    return news;
}

START_LOOP_TEST(only_news_of_the_same_review_or_rater_counts, 0, 3)
{
    static const char *const pairs[][2] = {{"a", "a"}, {"a", "b"}, {"", ""}};
    struct news older = news_about("staff-review", pairs[_i][0], 1);
    struct news newer = news_about("staff-review-over", pairs[_i][1], 2);
    ck_assert_int_eq(news_judge(&older, &newer, 1).is_dropped, _i == 0);
    ck_assert_int_eq(news_judge(&newer, &older, 1).is_dropped, _i == 0);
    older = news_about("application-rater", pairs[_i][0], 1);
    newer = news_about("application-rater", pairs[_i][1], 2);
    newer.may_have_left = true;
    ck_assert_int_eq(news_judge(&older, &newer, 1).is_overtaken, _i != 1);
}
END_TEST

static struct news news_of_case(const char *name, const char *matter, wf_time written)
{
    struct news news = {.row = *news_row_of(name), .written = written, .categories = ""};
    (void)g_strlcpy(news.matter, matter, sizeof news.matter);
    return news;
}

START_LOOP_TEST(only_those_who_heard_of_it_hear_that_it_is_withdrawn, 0, 2)
{
    static const char *const pairs[][2] = {{"application-receipt", "application-receipt-withdrawn"},
                                           {"rating-request", "rating-withdrawn"}};
    struct news first = news_of_case(pairs[_i][0], "a", 1),
                end = news_of_case(pairs[_i][1], "a", 2);
    ck_assert(news_judge(&first, &end, 1).is_dropped);
    ck_assert(news_judge(&end, &first, 1).is_dropped);
    first.may_have_left = true;
    ck_assert(!news_judge(&end, &first, 1).is_dropped);
}
END_TEST

START_TEST(a_receipt_outlasts_another_payment_and_a_reopening_ends_a_withdrawal)
{
    struct news older = news_of_case("application-receipt", "a", 1);
    struct news newer = news_of_case("application-receipt-withdrawn", "b", 2);
    ck_assert(!news_judge(&older, &newer, 1).is_dropped);
    older = news_of_case("rating-withdrawn", "", 1);
    newer = news_of_case("rating-request", "", 2);
    ck_assert(news_judge(&older, &newer, 1).is_dropped);
    ck_assert(!news_judge(&newer, &older, 1).is_dropped);
}
END_TEST

START_TEST(a_waiting_receipt_needs_no_correction_of_an_untold_sanction)
{
    struct news others[] = {news_about("renewal-accepted", "", 1),
                            news_about("standing-inactive", "", 2)};
    struct news correction = news_about("standing-restored", "", 3);
    ck_assert(news_judge(&correction, others, 2).is_dropped);
    others[0] = news_about("renewal-opened", "", 1);
    ck_assert(!news_judge(&correction, others, 2).is_dropped);
}
END_TEST

START_TEST(an_extension_takes_the_day_out_of_the_first_letter)
{
    static struct effect_mail mail = {.template_name = "application-registered",
                                      .argument_count = 1,
                                      .arguments = {{"draft-until", "1970-01-22"}}};
    struct news first = news_of(&mail), extended = news_about("application-extended", "", 1);
    struct news_verdict verdict = news_judge(&first, &extended, 1);
    g_autoptr(GHashTable) noted = g_hash_table_new(g_str_hash, g_str_equal);
    news_facts_apply(&(struct news_facts){.noted = noted}, 0, &mail, &verdict);
    ck_assert_str_eq(mail.arguments[0].value, "");
}
END_TEST

START_TEST(a_reader_gets_only_the_longest_wait)
{
    static const struct effect_mail mail = {.asker.kind = "reader"};
    struct news_facts facts = {.days_late = 3};
    news_facts_add_try(&facts, &mail, 40);
    news_facts_add_try(&facts, &mail, 2);
    ck_assert_int_eq(facts.days_given + facts.days_late, 40);
}
END_TEST

static const char not_dates[] =
    " "
    "request sealed-about sealed-check-number sealed-check-writer shares-address transcripts "
    "advisor age-line all appeal application by-application by-hand case categories category "
    "cause change congratulations consequence covers criteria criteria-es designation entry "
    "feedback feedback-more free late-fee missed-items missed-items-es missing missing-es "
    "missing-items missing-items-es needs new new-association new-contact new-coordinator news "
    "next next-es next-renewal not-covered number other-association other-contact owes-fee paid "
    "debt paid-back paid-in-all "
    "part parts parts-es portal privacy privacy-es problem ratings reads-draft reasons result "
    "retake-notice retake-notice-es revoked role sealed-address sealed-competencies "
    "sealed-documents sealed-education sealed-overall sealed-rsc sealed-training sealed-words "
    "sealed-words-2 sealed-words-3 sealed-words-4 sealed-work state still-held taken-back task "
    "unchanged unsent waiver way-back why words amount exam fee registrar review-weeks "
    "credit credit-used owed unused undecided surplus sitting-time sitting-place conditions more "
    "minutes checked checked-es payments payments-es hours-needed hours-needed-es "
    "replaces sealed-more-1 sealed-more-2 sealed-more-3 sealed-more-4 sealed-more-5 "
    "criteria-more-1 criteria-more-2 criteria-more-3 criteria-more-4 criteria-more-5 "
    "criteria-more-6 "
    "unlisted undated-leave method set-aside purpose wanted-category status guide-link emerging ";

START_TEST(every_date_of_every_template_has_a_class)
{
    static const char *const templates[][2] = {
#define TEMPLATE(name, unknown, has_link, arguments) {name, arguments},
#include "templates.def"
#undef TEMPLATE
    };
    for (size_t i = 0; i < G_N_ELEMENTS(templates); i++) {
        g_auto(GStrv) names = g_strsplit_set(templates[i][1], "? ", -1);
        for (char **name = names; *name; name++) {
            g_autofree char *word = g_strdup_printf(" %s ", *name);
            ck_assert_msg(!**name || strstr(not_dates, word) ||
                              news_date_of(templates[i][0], *name) != NEWS_DATE_NONE,
                          "%s: add %s to effect_deadlines.def, news_dates.def, or not_dates",
                          templates[i][0], *name);
        }
    }
}
END_TEST

START_TEST(only_a_day_that_passed_during_the_wait_is_missed)
{
    static const struct effect_mail mail = {
        .template_name = "exam-corrected",
        .argument_count = 2,
        .arguments = {{"corrected-on", "1970-01-06"}, {"appeal-until", "1970-01-11"}}};
    ck_assert_int_eq(news_date_missed(&mail, 5, 10), 0);
    ck_assert_int_eq(news_date_missed(&mail, 5, 11), 10);
    ck_assert_int_eq(news_date_missed(&mail, 11, 20), 0);
}
END_TEST

START_TEST(a_reminder_ends_the_first_letter_of_a_renewal)
{
    struct news first = news_about("renewal-opened", "", 1),
                reminder = news_about("renewal-reminder", "", 2);
    ck_assert(news_judge(&first, &reminder, 1).is_dropped);
}
END_TEST

TEST_MAIN("news facts");
