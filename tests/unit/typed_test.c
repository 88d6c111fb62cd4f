/* links: wf_typed */
/* Each reader gives a value, a question, or a problem. */
#include "check_main.h"
#include "wf_typed.h"

enum { TODAY = 20805 }; /* 2026-12-18 */
enum { GOOD = WF_TYPED_GOOD, ASKS = WF_TYPED_QUESTION, BAD = WF_TYPED_PROBLEM };

static void expect(const char *text, struct wf_typed typed, int verdict, int32_t hundredths)
{
    ck_assert_msg((int)typed.verdict == verdict && typed.hundredths == hundredths, "%s: %d, %d, %s",
                  text, typed.verdict, typed.hundredths, typed.sentence);
    ck_assert_msg(!typed.sentence[0] == (verdict == GOOD), "%s has the wrong sentence", text);
    ck_assert_msg(verdict != ASKS || (typed.yes[0] && typed.text[0]), "%s cannot be answered",
                  text);
}

START_TEST(an_amount_is_held_against_what_is_due)
{
    static const struct {
        const char *text;
        struct wf_plausible_amount plausible;
        int verdict;
        int32_t minor;
    } rows[] = {{"$25.00", {.due = 2500, .is_payment = true}, GOOD, 2500},
                {"US$75", {.due = 2500, .is_payment = true}, GOOD, 7500},
                {"2", {.due = 2500, .is_payment = true}, GOOD, 200},
                {".25", {.due = 4000, .is_payment = true}, ASKS, 25},
                {"2,500", {.due = 2500, .is_payment = true}, ASKS, 250000},
                {"2,50", {.due = 2500, .is_payment = true}, ASKS, 250},
                {"225", {.due = 2500, .set_aside = 20000, .is_payment = true}, GOOD, 22500},
                {"250", {.is_payment = true}, ASKS, 25000},
                {"250", {}, GOOD, 25000},
                {"2500", {}, ASKS, 250000},
                {"250", {.due = 2500}, ASKS, 25000},
                {"A$30", {.currency = "AUD"}, GOOD, 3000},
                {"A$30", {.currency = "USD"}, BAD, 0},
                {"$0.00", {.takes_zero = true}, GOOD, 0},
                {"none", {.takes_zero = true}, BAD, 0},
                {"0", {}, BAD, 0},
                {"-25", {}, BAD, 0},
                {"", {}, BAD, 0}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
        expect(rows[i].text, wf_typed_amount(rows[i].text, rows[i].plausible, NULL),
               rows[i].verdict, rows[i].minor);
    ck_assert_str_eq(wf_typed_amount("2500", rows[0].plausible, NULL).sentence,
                     "$2500 is far more than the $25 that they owe.");
}
END_TEST

START_TEST(hours_are_held_against_their_days)
{
    static const struct {
        const char *text;
        enum wf_hours_kind of;
        int days, verdict;
        int32_t hundredths;
    } rows[] = {{"1:30", WF_HOURS_TRAINING, 1, GOOD, 150},
                {"60", WF_HOURS_TRAINING, 1, GOOD, 6000},
                {"400", WF_HOURS_TRAINING, 1, ASKS, 40000},
                {"400", WF_HOURS_TRAINING, 365, GOOD, 40000},
                {"1,500", WF_HOURS_TRAINING, 365, ASKS, 150000},
                {"150", WF_HOURS_SUPERVISION, 730, GOOD, 15000},
                {"150", WF_HOURS_SUPERVISION, 30, ASKS, 15000},
                {"3000", WF_HOURS_SUPERVISION, 7300, ASKS, 300000},
                {"80", WF_HOURS_WORK_WEEK, 1, GOOD, 8000},
                {"400", WF_HOURS_WORK_WEEK, 1, BAD, 0},
                {"some", WF_HOURS_TRAINING, 1, BAD, 0}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct wf_plausible_hours plausible = {.of = rows[i].of,
                                               .days = {TODAY - rows[i].days + 1, TODAY}};
        expect(rows[i].text, wf_typed_hours(rows[i].text, plausible, NULL), rows[i].verdict,
               rows[i].hundredths);
    }
    wf_date june = wf_date_from_civil((struct wf_civil){2026, 6, 1});
    for (int is_month = 0; is_month <= 1; is_month++) {
        struct wf_plausible_hours month = {.days = {june, june + 29}, .is_month = is_month};
        expect("150", wf_typed_hours("150", month, NULL), is_month ? ASKS : GOOD, 15000);
    }
    expect("400",
           wf_typed_hours("400", (struct wf_plausible_hours){.days = {WF_NO_DATE, TODAY}}, NULL),
           ASKS, 40000);
}
END_TEST

START_TEST(a_day_is_judged_alike_however_it_is_written)
{
    static const struct {
        const char *picked, *written;
        int verdict;
    } rows[] = {{"2022-03-04", "3/4/22", GOOD},
                {"1962-03-04", "March 4, 1962", ASKS},
                {"1862-03-01", "March 1862", BAD},
                {"2062-03-11", "March 8-11, 2062", BAD},
                {"2022-02-30", "2/30/2022", BAD}};
    struct wf_plausible_days career = wf_plausible_days(WF_CAREER, TODAY);
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct wf_typed picked = wf_typed_day(rows[i].picked, career, NULL),
                        written =
                            wf_typed_written_days(rows[i].written, WF_MONTH_FIRST, career, NULL);
        expect(rows[i].picked, picked, rows[i].verdict, 0);
        expect(rows[i].written, written, rows[i].verdict, 0);
        ck_assert_int_eq(picked.days.last, written.days.last);
    }
    ck_assert(wf_typed_written_days("3/4/2022", WF_ORDER_UNKNOWN, career, NULL).is_ambiguous);
    ck_assert_str_eq(wf_typed_day("1962-03-04", career, "es-US").yes, "Sí, 1962 es correcto");
    /* No record would take these, so a yes would lead nowhere. */
    struct wf_plausible_days coming = wf_plausible_days(WF_COMING, career.last);
    ck_assert_ptr_nonnull(
        strstr(wf_typed_day("1999-12-31", coming, NULL).sentence, "be 2000 or later"));
    ck_assert_int_eq(wf_typed_day("2000-01-01", coming, NULL).verdict, WF_TYPED_QUESTION);
    ck_assert_int_eq(wf_typed_day("2200-01-01", coming, NULL).verdict, WF_TYPED_PROBLEM);
}
END_TEST

START_TEST(a_text_in_the_wrong_field_is_asked_about)
{
    static const struct {
        typeof(wf_typed_name) *reader;
        const char *text;
        int verdict;
    } rows[] = {{wf_typed_address, "o'neil+imh@example.org", GOOD},
                {wf_typed_address, "ana@example", ASKS},
                {wf_typed_address, "opal@gmial.com", ASKS},
                {wf_typed_address, "pam@Yahoo.con", ASKS},
                {wf_typed_address, "pam@hotmal.com", ASKS},
                {wf_typed_address, "pam@outloook.com", ASKS},
                {wf_typed_address, "pam@icloud.co", ASKS},
                {wf_typed_address, "opal@GMail.com", GOOD},
                {wf_typed_address, "opal@ymail.com", GOOD},
                {wf_typed_address, "opal@mail.com", GOOD},
                {wf_typed_address, "opal@email.com", GOOD},
                {wf_typed_address, "pam@yahoo.ca", GOOD},
                {wf_typed_address, "Ana Ruiz", BAD},
                {wf_typed_name, "Ramón O’Neil, MSW", GOOD},
                {wf_typed_name, "李明", GOOD},
                {wf_typed_name, "RamÃ³n Ruiz", ASKS},
                {wf_typed_name, "ana@example.org", ASKS},
                {wf_typed_name, "Sam sam@example.org", ASKS},
                {wf_typed_name, "555-0100", ASKS},
                {wf_typed_name, " ", BAD},
                {wf_typed_check_number, "", GOOD},
                {wf_typed_check_number, "No. 1001", GOOD},
                {wf_typed_check_number, "25.00", ASKS},
                {wf_typed_check_number, "12/28/2026", ASKS},
                {wf_typed_check_number, "1/4/27", ASKS},
                {wf_typed_check_number, "2026-12-28", ASKS},
                {wf_typed_check_number, "46384", GOOD},
                {wf_typed_check_number, "20261228", GOOD},
                {wf_typed_check_number, "2026-12", GOOD},
                {wf_typed_check_number, "1001/1002", GOOD},
                {wf_typed_check_number, "1234567890123456789012345", BAD}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
        expect(rows[i].text, rows[i].reader(rows[i].text, NULL), rows[i].verdict, 0);
    ck_assert_ptr_nonnull(strstr(wf_typed_address("opal@gmial.com", NULL).sentence, "gmail.com"));
    ck_assert_str_eq(wf_typed_address("ana\u200b@example.org ", NULL).text, "ana@example.org");
}
END_TEST

TEST_MAIN("all");
