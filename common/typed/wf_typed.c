#include "wf_typed.h"

#include "typo/wf_typo.h"
#include "wf_bare.h"
#include "wf_email.h"
#include "wf_format_text.h"
#include "wf_language.h"
#include "wf_money.h"
#include "wf_table.h"
#include "wf_validate.h"

#include <string.h>

#include "typed_texts.def"

enum { HOUR = 100, DOLLAR = 100, FIRST_YEAR = 1950, LAST_YEAR = 2199 };
enum { NAME_BYTES = 120, CHECK_NUMBER_BYTES = 24 }; /* as in fields.def */

static void fill(char to[static WF_TYPED_SENTENCE], const char *text,
                 const struct wf_value values[static 2])
{
    struct wf_buffer filled = {0};
    wf_format_values(&filled, text, values, values[1].name ? 2 : 1);
    (void)g_strlcpy(to, wf_buffer_string(&filled), WF_TYPED_SENTENCE);
    wf_buffer_fini(&filled);
}

static struct wf_typed good(const char *text)
{
    struct wf_typed typed = {.days = {WF_NO_DATE, WF_NO_DATE}};
    (void)g_strlcpy(typed.text, text, sizeof typed.text);
    return typed;
}

static struct wf_typed problem(const char *sentence, const char *locale)
{
    struct wf_typed typed = good("");
    typed.verdict = WF_TYPED_PROBLEM;
    (void)g_strlcpy(typed.sentence, wf_in(locale, sentence), sizeof typed.sentence);
    return typed;
}

/* `yes` names the value as `shown`. */
static void ask(struct wf_typed *typed, const char *locale, const char *yes, const char *shown,
                const char *question, const struct wf_value values[static 2])
{
    typed->verdict = WF_TYPED_QUESTION;
    fill(typed->sentence, wf_in(locale, question), values);
    fill(typed->yes, wf_in(locale, yes), (struct wf_value[2]){{"value", shown}});
}

/* ---- amounts ---- */

/* The usual slip is a decimal point.  A check that also covers a late fee or a membership is not far above, and a real
 * part payment is not far below. */
static const char *doubt_of_amount(int64_t minor, struct wf_plausible_amount plausible)
{
    enum { TIMES = 3, BY = 100 * DOLLAR, UNOWED = 249 * DOLLAR, LARGE = 999 * DOLLAR };
    int64_t due = plausible.due, part = minor - plausible.set_aside;
    bool is_far_above = due > 0 && part > TIMES * due && part >= due + BY;
    if (!plausible.is_payment)
        return is_far_above               ? TEXT_FAR_ABOVE_USUAL
               : due <= 0 && part > LARGE ? TEXT_LARGE_AMOUNT
                                          : NULL;
    if (due <= 0)
        return part > UNOWED ? TEXT_LARGE_FOR_NOTHING : NULL;
    bool is_far_below = minor < 10 * DOLLAR && (10 * minor == due || 100 * minor <= due ||
                                                (minor < DOLLAR && minor < due));
    return is_far_above ? TEXT_FAR_ABOVE_OWED : is_far_below ? TEXT_FAR_BELOW_OWED : NULL;
}

struct wf_typed wf_typed_judge_amount(int32_t minor, struct wf_plausible_amount plausible,
                                      const char *locale)
{
    const char *doubt = minor ? doubt_of_amount(minor, plausible) : NULL,
               *place = locale ? locale : "",
               *currency = plausible.currency ? plausible.currency : "USD",
               *amount = wf_money(place, currency, minor);
    struct wf_typed typed = good(wf_hundredths(minor, "", ""));
    typed.hundredths = minor;
    if (doubt)
        ask(&typed, locale, plausible.is_payment ? TEXT_PAID_IS_RIGHT : TEXT_VALUE_IS_RIGHT, amount,
            doubt,
            (struct wf_value[]){{"amount", amount},
                                {"due", wf_money(place, currency, plausible.due)}});
    return typed;
}

struct wf_typed wf_typed_amount(const char *text, struct wf_plausible_amount plausible,
                                const char *locale)
{
    const char *currency = plausible.currency ? plausible.currency : "USD";
    g_autoptr(GString) rest = g_string_new(text);
    (void)g_string_replace(rest, currency, "", 1);
    (void)g_string_replace(rest, strcmp(currency, "AUD") == 0 ? "A$" : "US$", "", 1);
    int32_t minor = strpbrk(rest->str, "USA") ? 0 : bare_hundredths(rest->str);
    bool is_zero = strchr(rest->str, '0') && !rest->str[strspn(rest->str, "0.,$ ")];
    if (!minor && !(is_zero && plausible.takes_zero))
        return problem(plausible.takes_zero ? TEXT_NO_AMOUNT_OR_ZERO : TEXT_NO_AMOUNT, locale);
    return wf_typed_judge_amount(minor, plausible, locale);
}

/* ---- hours ---- */

struct wf_typed wf_typed_judge_hours(int32_t hundredths, struct wf_plausible_hours plausible,
                                     const char *locale)
{
    /* A course, or a year of supervision, is often entered with only its last day, so any entry may have ALWAYS. */
    enum {
        ALWAYS = 60,
        AT_MOST = 800,
        TRAINING_A_DAY = 8,
        SUPERVISION_A_DAY = 1,
        WEEK = 100,
        ENTRY = 10000
    };
    struct wf_range range = plausible.days;
    bool is_week = plausible.of == WF_HOURS_WORK_WEEK,
         is_dated = range.first && range.first != WF_NO_DATE && range.last >= range.first;
    if (hundredths < (is_week ? HOUR : 1) || hundredths > (is_week ? WEEK : ENTRY) * HOUR)
        return problem(is_week ? TEXT_NO_WEEK : TEXT_NO_HOURS, locale);
    /* "June 2026" is one date whose day was forgotten, and not a month of training. */
    bool has_days = is_dated && range.last > range.first && !plausible.is_month;
    int64_t days = is_dated ? (int64_t)range.last - range.first + 1 : 1,
            a_day = plausible.of == WF_HOURS_TRAINING ? TRAINING_A_DAY : SUPERVISION_A_DAY,
            usual = has_days ? days * a_day : 0;
    if (plausible.has_all_days && is_dated && hundredths > days * 24 * HOUR)
        return problem(TEXT_HOURS_DO_NOT_FIT, locale);
    struct wf_typed typed = good(wf_hundredths(hundredths, "", ""));
    typed.hundredths = hundredths;
    if (!is_week && hundredths > CLAMP(usual, ALWAYS, AT_MOST) * HOUR)
        ask(&typed, locale, TEXT_HOURS_ARE_RIGHT, typed.text,
            has_days ? TEXT_MANY_HOURS_IN_DAYS : TEXT_MANY_HOURS_IN_DAY,
            (struct wf_value[]){{"hours", typed.text}, {"days", wf_number(days)}});
    return typed;
}

struct wf_typed wf_typed_hours(const char *text, struct wf_plausible_hours plausible,
                               const char *locale)
{
    return wf_typed_judge_hours(bare_duration(text, plausible.is_minutes), plausible, locale);
}

/* ---- days ---- */

struct wf_plausible_days wf_plausible_days(enum wf_period period, wf_date today)
{
    /* Some forms about the past take a day that is soon to come, and the others' owners refuse it in their own words. */
    static const struct {
        int32_t back, ahead; /* months */
        bool is_past;
        int first_year; /* as in fields.def */
    } periods[] = {[WF_RECENT] = {36, 6, true, 2000},   [WF_CYCLE] = {60, 6, true},
                   [WF_CAREER] = {720, 6, true},        [WF_TERM] = {720, 120, false},
                   [WF_COMING] = {36, 48, false, 2000}, [WF_MEMBERSHIP] = {6, 120, false, 2000}};
    if (period == WF_ANY_DAY)
        return (struct wf_plausible_days){.first = INT32_MIN, .last = INT32_MAX};
    return (struct wf_plausible_days){.first = wf_date_add_months(today, -periods[period].back),
                                      .last = wf_date_add_months(today, periods[period].ahead),
                                      .is_past = periods[period].is_past,
                                      .first_year = periods[period].first_year};
}

struct wf_typed wf_typed_judge_day(wf_date day, struct wf_plausible_days plausible,
                                   const char *locale)
{
    char iso[WF_DATE_TEXT];
    wf_date_format(day, iso);
    struct wf_typed typed = good(iso);
    bool is_late = day > plausible.last, is_early = day != WF_NO_DATE && day < plausible.first;
    g_autofree char *year = g_strndup(iso, strlen("2026"));
    const char *why = is_late              ? wf_in(locale, TEXT_DAY_FAR_AHEAD)
                      : plausible.if_early ? plausible.if_early
                                           : wf_in(locale, TEXT_DAY_LONG_AGO);
    int first_year = MAX(plausible.first_year, FIRST_YEAR);
    if (is_early && wf_date_to_civil(day).year < first_year) {
        typed = problem("", locale);
        fill(typed.sentence, wf_in(locale, TEXT_YEAR_IMPOSSIBLE),
             (struct wf_value[2]){{"year", wf_number(first_year)}});
    } else if (is_early || is_late) {
        ask(&typed, locale, TEXT_VALUE_IS_RIGHT, year,
            is_late && plausible.is_past ? TEXT_YEAR_TO_COME : TEXT_WHICH_YEAR,
            (struct wf_value[]){{"year", year}, {"why", why}});
    }
    /* A yes would lead nowhere, since no record takes a day that far ahead. */
    if (is_late && (plausible.is_past || wf_date_to_civil(day).year > LAST_YEAR))
        typed.verdict = WF_TYPED_PROBLEM;
    typed.days = (struct wf_range){day, day};
    return typed;
}

struct wf_typed wf_typed_day(const char *text, struct wf_plausible_days plausible,
                             const char *locale)
{
    wf_date day = WF_NO_DATE;
    return wf_date_parse(text, &day) ? wf_typed_judge_day(day, plausible, locale)
                                     : problem(TEXT_NO_DAY, locale);
}

wf_date wf_day_to_look_up(const char *text)
{
    return wf_typed_day(text, wf_plausible_days(WF_ANY_DAY, 0), NULL).days.first;
}

struct wf_typed wf_typed_written_days(const char *text, enum wf_day_order order,
                                      struct wf_plausible_days plausible, const char *locale)
{
    struct wf_range days = {0}, other = {0};
    bool is_month = bare_month(text, &days.first);
    days.last = days.first;
    enum bare_day_result read = is_month ? BARE_DAY_GOOD : bare_range(text, order, &days, &other);
    struct wf_typed typed = problem(TEXT_NO_WRITTEN_DAY, locale);
    typed.is_ambiguous = read == BARE_DAY_EITHER;
    typed.readings[0] = days;
    typed.readings[1] = other;
    if (read != BARE_DAY_GOOD)
        return typed;
    typed =
        wf_typed_judge_day(days.last > plausible.last ? days.last : days.first, plausible, locale);
    typed.days = days;
    typed.is_month = is_month;
    return typed;
}

/* ---- texts ---- */

/* The big mail provider's domain that is one edit from `domain`, or NULL. */
static const char *likely_domain(const char *domain)
{
    static const char *const big[] = {"gmail.com",   "yahoo.com",  "hotmail.com",
                                      "outlook.com", "icloud.com", NULL};
    static const char *const real_neighbors[] = {"ymail.com", "mail.com", "email.com", "cloud.com",
                                                 NULL};
    g_autofree char *lower = g_ascii_strdown(domain, -1);
    if (g_strv_contains(big, lower) || g_strv_contains(real_neighbors, lower))
        return NULL;
    for (const char *const *one = big; *one; one++) {
        if (wf_is_one_edit_apart(lower, strlen(lower), *one, strlen(*one)))
            return *one;
    }
    return NULL;
}

struct wf_typed wf_typed_address(const char *text, const char *locale)
{
    g_autofree char *address = g_strstrip(wf_email_read(text));
    if (!wf_email_is_valid(address))
        return problem(TEXT_NO_ADDRESS, locale);
    struct wf_typed typed = good(address);
    const char *domain = strchr(address, '@') + 1, *likely = likely_domain(domain);
    if (likely)
        ask(&typed, locale, TEXT_VALUE_IS_RIGHT, address, TEXT_ADDRESS_MISTYPED,
            (struct wf_value[]){{"address", address}, {"domain", likely}});
    else if (!strchr(domain, '.'))
        ask(&typed, locale, TEXT_VALUE_IS_RIGHT, address, TEXT_ADDRESS_UNFINISHED,
            (struct wf_value[2]){{"address", address}});
    return typed;
}

struct wf_typed wf_typed_name(const char *text, const char *locale)
{
    g_autofree char *name = g_strstrip(g_utf8_make_valid(text, -1));
    if (!name[0] || strlen(name) > NAME_BYTES)
        return problem(name[0] ? TEXT_NAME_TOO_LONG : TEXT_NAME_EMPTY, locale);
    struct wf_typed typed = good(name);
    /* An address or a number belongs in the next field, and "#REF!" is a spreadsheet's error. */
    const char *doubt =
        wf_text_is_garbled(name, true) ? TEXT_NAME_GARBLED
        : name[0] == '#' || strchr(name, '@') || !name[strspn(name, "0123456789 ()+-./?")]
            ? TEXT_NAME_UNLIKELY
            : NULL;
    if (doubt)
        ask(&typed, locale, TEXT_VALUE_IS_RIGHT, name, doubt, (struct wf_value[2]){{"name", name}});
    return typed;
}

/* Digits alone are a day only in a spreadsheet's column of dates, and "2026-12" may be an invoice. */
static bool is_a_date(const char *text)
{
    if (!text[strspn(text, "0123456789")])
        return false;
    struct wf_typed day =
        wf_typed_written_days(text, WF_ORDER_UNKNOWN, wf_plausible_days(WF_ANY_DAY, 0), NULL);
    return day.is_ambiguous || (day.verdict != WF_TYPED_PROBLEM && !day.is_month);
}

struct wf_typed wf_typed_check_number(const char *text, const char *locale)
{
    if (text[0] && !wf_text_is_clean(text, strlen(text), CHECK_NUMBER_BYTES))
        return problem(TEXT_CHECK_NUMBER_TOO_LONG, locale);
    struct wf_typed typed = good(text);
    if (strpbrk(text, "$.") &&
        g_regex_match_simple("^(\\$[0-9,.]+|[0-9,]+\\.[0-9]{2})$", text, 0, 0))
        ask(&typed, locale, TEXT_VALUE_IS_RIGHT, text, TEXT_CHECK_NUMBER_IS_AMOUNT,
            (struct wf_value[2]){{"number", text}});
    else if (is_a_date(text))
        ask(&typed, locale, TEXT_VALUE_IS_RIGHT, text, TEXT_CHECK_NUMBER_IS_DATE,
            (struct wf_value[2]){{"number", text}});
    return typed;
}
