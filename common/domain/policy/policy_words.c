/* The keys that a policy file may have, and how their values are read.  policy_keys.def is expanded into three tables,
 * for an association, an edition, and a category.  Each row has the key's kind, its limits or allowed words, and the
 * offset of its member in the struct.  wf_policy_key_put() checks one value, or one item of a list, and stores it at
 * that offset. */
#include "policy_words.h"

#include "wf_policy_figures.h"
#include "wf_text.h"
#include "wf_validate.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

/* Word n stands for the enum value n of proto/endorse/v1/events.proto; value 0 has no word. */
#define WF_WORDS_CATEGORY "|FA|FS|FRS|ERS|MHS|MHM_C|MHM_P|MHM_RF"
#define WF_WORDS_AGE_LINE "|IMH|ECMH"
#define WF_WORDS_EDUCATION "|CDA|ASSOCIATE|BACHELOR|MASTER|DOCTORATE|LICENCE"
#define WF_WORDS_ROLE "|SUPERVISOR|RSC_PROVIDER|TEACHER|COLLEAGUE|SUPERVISEE|PARENT|OTHER"
/* As the bits WF_EMERGING_... of wf_policy.h. */
#define WF_WORDS_EMERGING "training|training_rsc|rsc|rsc_given|leadership|work|ratings"
#define WF_WORDS_NEED "training|rsc|fee|ethics|submission"

static const struct wf_policy_key association_rows[] = {
#define WF_ASSOCIATION_KEY(key, kind, field, min, max, words)                                      \
    {#key, WF_KEY_##kind, offsetof(struct wf_association, field), min, max, words},
#include "policy_keys.def"
};
static const struct wf_policy_key edition_rows[] = {
#define WF_EDITION_KEY(key, kind, field, min, max, words)                                          \
    {#key, WF_KEY_##kind, offsetof(struct wf_edition, field), min, max, words},
#include "policy_keys.def"
};
static const struct wf_policy_key category_rows[] = {
#define WF_CATEGORY_KEY(key, kind, field, min, max, words)                                         \
    {#key, WF_KEY_##kind, offsetof(struct wf_category_policy, field), min, max, words},
#include "policy_keys.def"
};
#define ROWS(array)                                                                                \
    {                                                                                              \
        array, sizeof(array) / sizeof((array)[0])                                                  \
    }
const struct wf_policy_keys wf_association_keys = ROWS(association_rows);
const struct wf_policy_keys wf_edition_keys = ROWS(edition_rows);
const struct wf_policy_keys wf_category_keys = ROWS(category_rows);

/* Lists are written as a count and the items behind it. */
static_assert(offsetof(struct wf_edition, rating_reminder_days) ==
                  offsetof(struct wf_edition, rating_reminders) + sizeof(int32_t),
              "DAYS: items behind the count");
static_assert(offsetof(struct wf_edition, renewal_reminder_days) ==
                  offsetof(struct wf_edition, renewal_reminders) + sizeof(int32_t),
              "DAYS: items behind the count");
static_assert(offsetof(struct wf_edition, review_dates) ==
                  offsetof(struct wf_edition, review_date_count) + sizeof(int32_t),
              "DATES: items behind the count");
static_assert(offsetof(struct wf_category_policy, role_slot) ==
                  offsetof(struct wf_category_policy, role_slots) + sizeof(int32_t),
              "SLOTS: items behind the count");

bool wf_policy_key_is_list(const struct wf_policy_key *key)
{
    return key->kind == WF_KEY_DAYS || key->kind == WF_KEY_DATES || key->kind == WF_KEY_SET ||
           key->kind == WF_KEY_SLOTS;
}

const char *wf_policy_key_default(const struct wf_policy_key *key)
{
    static const char *const defaults[][2] = {
#define WF_KEY_DEFAULT(key, value) {#key, value},
#include "policy_keys.def"
    };
    for (size_t i = 0; i < G_N_ELEMENTS(defaults); i++) {
        if (strcmp(defaults[i][0], key->name) == 0)
            return defaults[i][1];
    }
    return NULL;
}

bool wf_policy_key_is_optional(const struct wf_policy_key *key)
{
    return g_strcmp0(wf_policy_key_default(key), "") == 0;
}

const struct wf_policy_key *wf_policy_key_find(const struct wf_policy_keys *keys, const char *name)
{
    for (size_t i = 0; i < keys->count; i++) {
        if (strcmp(keys->rows[i].name, name) == 0)
            return &keys->rows[i];
    }
    return NULL;
}

/* The number of the word `text` of `length` bytes; -1 if it is none of the words. */
static int word_find(const char *words, const char *text, size_t length)
{
    int number = 0;
    for (const char *word = words;; number++) {
        size_t size = strcspn(word, "|");
        if (size > 0 && size == length && memcmp(word, text, length) == 0)
            return number;
        if (word[size] == '\0')
            return -1;
        word += size + 1;
    }
}

int wf_policy_category_find(const char *name)
{
    int number = word_find(WF_WORDS_CATEGORY, name, strlen(name));
    return number < 0 ? 0 : number;
}

static int not_one_of(const struct wf_policy_key *key, const char *text, struct wf_error *error)
{
    const char *words = key->words[0] == '|' ? key->words + 1 : key->words;
    return wf_fail(error, WF_INVALID, "%s: \"%.40s\" is none of %s", key->name, text, words);
}

static int read_number(const struct wf_policy_key *key, const char *text, int64_t *value,
                       struct wf_error *error)
{
    size_t digits = strspn(text, "0123456789");
    if (digits == 0 || digits > 9 || text[digits] != '\0')
        return wf_fail(error, WF_INVALID, "%s: \"%.40s\" is not a whole number", key->name, text);
    *value = strtol(text, NULL, 10);
    if (*value < key->min || *value > key->max)
        return wf_fail(error, WF_INVALID, "%s: %s is not within %lld to %lld", key->name, text,
                       (long long)key->min, (long long)key->max);
    return 0;
}

/* "7", "7.5", or "7.25" in hundredths; -1 for anything else, and for a fraction that is too short. */
static int64_t hundredths_of(const char *text, size_t decimals_min)
{
    size_t whole = strspn(text, "0123456789");
    size_t part = text[whole] == '.' ? strspn(text + whole + 1, "0123456789") : 0;
    bool shaped = text[whole] == '\0' ||
                  (part >= decimals_min && part <= 2 && text[whole + 1 + part] == '\0');
    if (whole == 0 || whole > 9 || !shaped)
        return -1;
    int64_t fraction = part ? strtol(text + whole + 1, NULL, 10) : 0;
    return strtoll(text, NULL, 10) * 100 + fraction * (part == 1 ? 10 : 1);
}

/* Every currency of the network has hundredths. */
static int read_money(const struct wf_policy_key *key, const char *text, int64_t *minor,
                      struct wf_error *error)
{
    *minor = hundredths_of(text, 2);
    if (*minor < 0)
        return wf_fail(error, WF_INVALID, "%s: \"%.40s\" is not an amount such as 25 or 25.00",
                       key->name, text);
    if (*minor / 100 > key->max)
        return wf_fail(error, WF_INVALID, "%s: %s is more than %lld", key->name, text,
                       (long long)key->max);
    return 0;
}

static int put_hours(const struct wf_policy_key *key, int32_t *field, const char *text,
                     struct wf_error *error)
{
    int64_t value = hundredths_of(text, 1);
    if (value < 0)
        return wf_fail(error, WF_INVALID,
                       "%s: \"%.40s\" is not a number of hours such as 12 or 7.5", key->name, text);
    if (value < key->min * 100 || value > key->max * 100)
        return wf_fail(error, WF_INVALID, "%s: %s is not within %lld to %lld", key->name, text,
                       (long long)key->min, (long long)key->max);
    *field = (int32_t)value;
    return 0;
}

static int read_day(const struct wf_policy_key *key, const char *text, struct wf_month_day *day,
                    struct wf_error *error)
{
    *day = (struct wf_month_day){0, 0};
    if (strcmp(text, "none") == 0 && key->min == 0)
        return 0;
    char full[WF_DATE_TEXT] = "2024-"; /* a leap year, so that 02-29 is a day */
    wf_date date = 0;
    if (strlen(text) == 5)
        memcpy(full + 5, text, 6);
    if (!wf_date_parse(full, &date))
        return wf_fail(error, WF_INVALID, "%s: \"%.40s\" is not a day such as 12-31%s", key->name,
                       text, key->min == 0 ? " or none" : "");
    struct wf_civil civil = wf_date_to_civil(date);
    *day = (struct wf_month_day){civil.month, civil.day};
    return 0;
}

static int put_text(const struct wf_policy_key *key, char *field, const char *text,
                    struct wf_error *error)
{
    size_t length = strlen(text);
    if (length > 0 && !wf_text_is_clean(text, length, length))
        return wf_fail(error, WF_INVALID, "%s: one line of UTF-8 without control characters",
                       key->name);
    if (length < (size_t)key->min || length > (size_t)key->max)
        return wf_fail(error, WF_INVALID, "%s: %zu bytes, not within %lld to %lld", key->name,
                       length, (long long)key->min, (long long)key->max);
    memset(field, 0, (size_t)key->max + 1);
    memcpy(field, text, length);
    return 0;
}

/* It becomes the Reply-To header of every letter, which any relay must accept: so ASCII only. */
static int put_email(const struct wf_policy_key *key, char *field, const char *text,
                     struct wf_error *error)
{
    if (text[0] && (!wf_email_is_valid(text) || !g_str_is_ascii(text)))
        return wf_fail(error, WF_INVALID, "%s: \"%.40s\" is not an email address in ASCII",
                       key->name, text);
    return put_text(key, field, text, error);
}

/* The key's words are the placeholders that the address may contain. */
static int put_url(const struct wf_policy_key *key, char *field, const char *text,
                   struct wf_error *error)
{
    g_autoptr(GString) filled = g_string_new(text);
    g_autoptr(GString) hint = g_string_new("");
    g_auto(GStrv) words = g_strsplit(key->words ? key->words : "", "|", -1);
    for (char **word = words; *word; word++) {
        g_autofree char *placeholder = g_strconcat("{{", *word, "}}", NULL);
        (void)g_string_replace(filled, placeholder, "id", 0);
        g_string_append_printf(hint, "%s %s", hint->len ? " and" : "; it may contain", placeholder);
    }
    (void)g_string_replace(filled, "#", "/", 1); /* a page for people may have a fragment */
    if (text[0] && !wf_text_is_url(filled->str))
        return wf_fail(error, WF_INVALID,
                       "%s: \"%.40s\" is not a web address such as https://example.org/apply%s",
                       key->name, text, hint->str);
    return put_text(key, field, text, error);
}

/* The index for one more item of a list, or -1 if the list is full. */
static int32_t list_grow(const struct wf_policy_key *key, int32_t *count, int32_t max,
                         struct wf_error *error)
{
    if (*count >= max)
        return wf_fail(error, WF_INVALID, "%s: more than %d items", key->name, max);
    return (*count)++;
}

static bool is_none(size_t item, const char *text)
{
    return item == 0 && strcmp(text, "none") == 0;
}

static int put_days(const struct wf_policy_key *key, int32_t *list, size_t item, const char *text,
                    struct wf_error *error)
{
    int64_t value = 0;
    if (item == 0)
        list[0] = 0;
    if (is_none(item, text))
        return 0;
    int32_t index = list_grow(key, list, WF_REMINDERS_MAX, error);
    if (index < 0 || read_number(key, text, &value, error) != 0)
        return -1;
    list[1 + index] = (int32_t)value;
    return 0;
}

static int put_dates(const struct wf_policy_key *key, struct wf_edition *edition, size_t item,
                     const char *text, struct wf_error *error)
{
    if (item == 0)
        edition->review_date_count = 0;
    if (is_none(item, text))
        return 0;
    int32_t index = list_grow(key, &edition->review_date_count, WF_REVIEW_DATES_MAX, error);
    return index < 0 ? -1 : read_day(key, text, &edition->review_dates[index], error);
}

static int put_set(const struct wf_policy_key *key, uint16_t *set, size_t item, const char *text,
                   struct wf_error *error)
{
    if (item == 0)
        *set = 0;
    if (is_none(item, text))
        return 0;
    int number = word_find(key->words, text, strlen(text));
    if (number < 0)
        return not_one_of(key, text, error);
    *set = (uint16_t)(*set | 1u << number);
    return 0;
}

static int put_slot(const struct wf_policy_key *key, struct wf_category_policy *category,
                    size_t item, const char *text, struct wf_error *error)
{
    if (item == 0) {
        category->role_slots = 0;
        category->roles_required = 0;
    }
    if (is_none(item, text))
        return 0;
    int32_t index = list_grow(key, &category->role_slots, WF_ROLE_SLOTS_MAX, error);
    if (index < 0)
        return -1;
    unsigned roles = 0;
    for (const char *word = text;; word++) {
        size_t size = strcspn(word, "|");
        int number = word_find(key->words, word, size);
        if (number < 0)
            return not_one_of(key, word, error);
        roles |= 1u << number;
        word += size;
        if (*word == '\0')
            break;
    }
    category->role_slot[index] = (uint16_t)roles;
    if ((roles & (roles - 1)) == 0)
        category->roles_required = (uint16_t)(category->roles_required | roles);
    return 0;
}

static int put_choice(const struct wf_policy_key *key, void *field, const char *text,
                      struct wf_error *error)
{
    int number = word_find(key->words, text, strlen(text));
    if (number < 0)
        return not_one_of(key, text, error);
    static_assert(sizeof(enum wf_membership) == sizeof number, "choices are stored as int");
    memcpy(field, &number, sizeof number);
    return 0;
}

static int put_flag(const struct wf_policy_key *key, bool *field, const char *text,
                    struct wf_error *error)
{
    *field = strcmp(text, "true") == 0;
    if (!*field && strcmp(text, "false") != 0)
        return wf_fail(error, WF_INVALID, "%s: \"%.40s\" is neither true nor false", key->name,
                       text);
    return 0;
}

static int put_date(const struct wf_policy_key *key, wf_date *field, const char *text,
                    struct wf_error *error)
{
    *field = WF_NO_DATE;
    if (strcmp(text, "none") != 0 && !wf_date_parse(text, field))
        return wf_fail(error, WF_INVALID, "%s: \"%.40s\" is not a date such as 2025-01-01 or none",
                       key->name, text);
    return 0;
}

static int put_number(const struct wf_policy_key *key, int32_t *field, const char *text,
                      struct wf_error *error)
{
    int64_t value = 0;
    if (read_number(key, text, &value, error) != 0)
        return -1;
    *field = (int32_t)value;
    return 0;
}

int wf_policy_key_put(const struct wf_policy_key *key, void *target, size_t item, const char *text,
                      struct wf_error *error)
{
    void *field = (char *)target + key->offset;
    switch (key->kind) {
    case WF_KEY_NUMBER:
        return put_number(key, field, text, error);
    case WF_KEY_HOURS:
        return put_hours(key, field, text, error);
    case WF_KEY_FLAG:
        return put_flag(key, field, text, error);
    case WF_KEY_CHOICE:
        return put_choice(key, field, text, error);
    case WF_KEY_MONEY:
        return read_money(key, text, field, error);
    case WF_KEY_DATE:
        return put_date(key, field, text, error);
    case WF_KEY_DAY:
        return read_day(key, text, field, error);
    case WF_KEY_TEXT:
        return put_text(key, field, text, error);
    case WF_KEY_EMAIL:
        return put_email(key, field, text, error);
    case WF_KEY_URL:
        return put_url(key, field, text, error);
    case WF_KEY_DAYS:
        return put_days(key, field, item, text, error);
    case WF_KEY_DATES:
        return put_dates(key, target, item, text, error);
    case WF_KEY_SET:
        return put_set(key, field, item, text, error);
    case WF_KEY_SLOTS:
        return put_slot(key, target, item, text, error);
    }
    return wf_fail(error, WF_BROKEN, "%s: a kind of value that nobody reads", key->name);
}
