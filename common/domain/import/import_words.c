/* Days and endorsements as people write them. */
#include "import_list.h"

#include "endorse/v1/events.pb-c.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "topic_texts.def"

void import_plain(const char *text, char *plain, size_t size)
{
    size_t length = 0;
    char *folded = g_utf8_casefold(text, -1);
    for (const char *at = folded; *at && length + 1 < size; at++)
        if (g_ascii_isalnum(*at) || (unsigned char)*at >= 0x80)
            plain[length++] = *at;
    plain[length] = '\0';
    g_free(folded);
}

/* ---- endorsements ---- */

/* Words that tell the category, in the order in which they are looked for. */
static const struct {
    const char *words;
    int32_t category;
} names[] = {
    {"endorsedreflective", ENDORSE__V1__CATEGORY__ERS},
    {"reflectivesupervis", ENDORSE__V1__CATEGORY__FRS},
    {"familyassociate", ENDORSE__V1__CATEGORY__FA},
    {"familyspecialist", ENDORSE__V1__CATEGORY__FS},
    {"healthspecialist", ENDORSE__V1__CATEGORY__MHS},
    {"mentorclinical", ENDORSE__V1__CATEGORY__MHM_C},
    {"clinicalmentor", ENDORSE__V1__CATEGORY__MHM_C},
    {"mentorpolicy", ENDORSE__V1__CATEGORY__MHM_P},
    {"policymentor", ENDORSE__V1__CATEGORY__MHM_P},
    {"mentorresearch", ENDORSE__V1__CATEGORY__MHM_RF},
    {"mentorfaculty", ENDORSE__V1__CATEGORY__MHM_RF},
    {"researchfacultymentor", ENDORSE__V1__CATEGORY__MHM_RF},
    {"mentor", -1},
};
/* Abbreviations, after the prefix for the age range: I or EC. */
static const struct {
    const char *letters;
    int32_t category;
} letters[] = {
    {"fa", ENDORSE__V1__CATEGORY__FA},
    {"fs", ENDORSE__V1__CATEGORY__FS},
    {"frs", ENDORSE__V1__CATEGORY__FRS},
    {"mhs", ENDORSE__V1__CATEGORY__MHS},
    {"mhm", -1},
    {"mhmc", ENDORSE__V1__CATEGORY__MHM_C},
    {"mhmp", ENDORSE__V1__CATEGORY__MHM_P},
    {"mhmr", ENDORSE__V1__CATEGORY__MHM_RF},
    {"mhmf", ENDORSE__V1__CATEGORY__MHM_RF},
    {"mhmrf", ENDORSE__V1__CATEGORY__MHM_RF},
};

static int32_t find_letters(const char *plain)
{
    for (size_t i = 0; i < sizeof letters / sizeof *letters; i++)
        if (strcmp(letters[i].letters, plain) == 0)
            return letters[i].category;
    return 0;
}

/* "IFS", "ecmhmp", "FS" */
static bool read_short(const char *plain, int32_t *category, int32_t *age_line)
{
    bool is_early = strncmp(plain, "ec", 2) == 0;
    bool is_infant = plain[0] == 'i';
    *category = strcmp(plain, "ers") == 0 ? ENDORSE__V1__CATEGORY__ERS
                                          : find_letters(plain + (is_early ? 2 : is_infant));
    if (*category && *age_line == 0 && (is_early || is_infant))
        *age_line = is_early ? ENDORSE__V1__AGE_LINE__ECMH : ENDORSE__V1__AGE_LINE__IMH;
    return *category != 0;
}

void import_category(const char *text, int32_t *category, int32_t *age_line)
{
    char plain[200];
    import_plain(text, plain, sizeof plain);
    *category = 0;
    *age_line = 0;
    if (strstr(plain, "earlychildhood") || strstr(plain, "ecmh"))
        *age_line = ENDORSE__V1__AGE_LINE__ECMH;
    else if (strstr(plain, "infant") || strstr(plain, "imh"))
        *age_line = ENDORSE__V1__AGE_LINE__IMH;
    if (read_short(plain, category, age_line))
        return;
    for (size_t i = 0; i < sizeof names / sizeof *names && !*category; i++)
        if (strstr(plain, names[i].words))
            *category = names[i].category;
    /* "IFS - IMH-E": the first word is the short name. */
    char first[40];
    size_t length = strcspn(text, " (,/");
    if (*category || length >= sizeof first)
        return;
    memcpy(first, text, length);
    first[length] = '\0';
    import_plain(first, plain, sizeof plain);
    (void)read_short(plain, category, age_line);
}

/* ---- amounts and hours ---- */

int32_t import_hundredths(const char *text)
{
    enum { MOST = 10000 * 100 };
    const char *at = text + strspn(text, "USA$ ");
    int32_t number = 0, step = 10;
    for (; number <= MOST; at++) {
        bool is_grouping = *at == ',' && number > 0 && strspn(at + 1, "0123456789") == 3;
        if (g_ascii_isdigit(*at))
            number = number * 10 + 100 * (*at - '0');
        else if (!is_grouping)
            break;
    }
    if (*at == '.' || *at == ',') {
        for (at++; g_ascii_isdigit(*at) && step > 0; at++, step /= 10)
            number += step * (*at - '0');
    }
    return at[strspn(at, " ")] == '\0' && number <= MOST ? number : 0;
}

/* The first match wins: "Training in providing reflective supervision" is not supervision. */
enum import_topic import_topic_read(const char *text)
{
    static const struct {
        const char *words;
        enum import_topic topic;
    } topics[] = {{"diversity", IMPORT_DIVERSITY},
                  {"traininginproviding", IMPORT_PROVIDING},
                  {"providing", IMPORT_NO_TOPIC}, /* the training, or hours given to others? */
                  {"deitraining", IMPORT_DIVERSITY},
                  {"training", IMPORT_TRAINING},
                  {"reviewing", IMPORT_REVIEWING},
                  {"advising", IMPORT_REVIEWING},
                  {"peer", IMPORT_PEER},
                  {"supervision", IMPORT_SUPERVISION}};
    char plain[200];
    import_plain(text, plain, sizeof plain);
    for (size_t i = 0; i < G_N_ELEMENTS(topics); i++) {
        if (strstr(plain, topics[i].words))
            return topics[i].topic;
    }
    if (strcmp(plain, "dei") == 0)
        return IMPORT_DIVERSITY;
    return strcmp(plain, "rsc") == 0 ? IMPORT_SUPERVISION : IMPORT_NO_TOPIC;
}

enum import_topic import_topic_of(int32_t topic, bool is_peer, bool is_reviewing)
{
    switch (topic) {
    case ENDORSE__V1__TRAINING_TOPIC__TRAINING_IMH:
        return is_reviewing ? IMPORT_REVIEWING : IMPORT_TRAINING;
    case ENDORSE__V1__TRAINING_TOPIC__TRAINING_DEI:
        return IMPORT_DIVERSITY;
    case ENDORSE__V1__TRAINING_TOPIC__TRAINING_GIVING_RSC:
        return IMPORT_PROVIDING;
    default:
        return is_peer ? IMPORT_PEER : IMPORT_SUPERVISION;
    }
}

const char *import_topic_name(enum import_topic topic)
{
    static const char *const topics[IMPORT_TOPIC_COUNT] = {"",
                                                           TEXT_TOPIC_TRAINING,
                                                           TEXT_TOPIC_DIVERSITY,
                                                           TEXT_TOPIC_PROVIDING,
                                                           TEXT_TOPIC_REVIEWING,
                                                           TEXT_TOPIC_SUPERVISION,
                                                           TEXT_TOPIC_PEER};
    return topics[topic];
}

/* ---- days ---- */

static int find_month(const char *word)
{
    static const char months[] = "janfebmaraprmayjunjulaugsepoctnovdec";
    char plain[16];
    import_plain(word, plain, sizeof plain);
    if (strlen(plain) < 3)
        return 0;
    plain[3] = '\0';
    const char *found = strstr(months, plain);
    return found && (found - months) % 3 == 0 ? (int)(found - months) / 3 + 1 : 0;
}

/* A two-digit year means 1970 to 2069. */
static bool make_day(long year, long month, long day, wf_date *date)
{
    char text[40];
    if (year < 100)
        year += year < 70 ? 2000 : 1900;
    (void)snprintf(text, sizeof text, "%04ld-%02ld-%02ld", year, month, day);
    return wf_date_parse(text, date);
}

struct parts {
    long numbers[3];
    size_t digits[3];
    int count, month; /* 0: no name of a month */
    char between;     /* the first sign between two numbers */
};

/* False if the text is more than a date.  A time after the date is ignored. */
static bool split(const char *text, struct parts *parts)
{
    *parts = (struct parts){0};
    for (const char *at = text; *at;) {
        if (g_ascii_isdigit(*at)) {
            char *end = NULL;
            if (parts->count == 3)
                return *at && strchr(at, ':'); /* "2024-03-04 00:00:00" */
            parts->numbers[parts->count] = strtol(at, &end, 10);
            parts->digits[parts->count++] = (size_t)(end - at);
            at = end;
            if (parts->count == 1)
                parts->between = *at;
        } else if (g_ascii_isalpha(*at)) {
            char word[16];
            size_t length = 0;
            while (g_ascii_isalpha(at[length]))
                length++;
            (void)snprintf(word, sizeof word, "%.*s", (int)(length < 15 ? length : 15), at);
            int month = find_month(word);
            /* "3rd", "T00:00:00Z", "Monday" */
            if (month && parts->month)
                return false;
            parts->month = month ? month : parts->month;
            at += length;
        } else {
            at++;
        }
    }
    return true;
}

static enum import_day read_numbers(const struct parts *parts, int dates, wf_date *day,
                                    wf_date *other)
{
    const long *n = parts->numbers;
    if (parts->digits[0] == 4)
        return make_day(n[0], n[1], n[2], day) ? IMPORT_DAY_GOOD : IMPORT_DAY_WRONG;
    bool month_first = make_day(n[2], n[0], n[1], day);
    bool day_first = make_day(n[2], n[1], n[0], other);
    if (parts->between == '.' || dates == IMPORT_DAY_FIRST) {
        *day = *other;
        return day_first ? IMPORT_DAY_GOOD : IMPORT_DAY_WRONG;
    }
    if (dates == IMPORT_MONTH_FIRST)
        return month_first ? IMPORT_DAY_GOOD : IMPORT_DAY_WRONG;
    if (month_first && day_first && *day != *other)
        return IMPORT_DAY_EITHER;
    if (!month_first)
        *day = *other;
    return month_first || day_first ? IMPORT_DAY_GOOD : IMPORT_DAY_WRONG;
}

enum import_day import_day_read(const char *text, int dates, wf_date *day, wf_date *other)
{
    struct parts parts;
    *day = *other = 0;
    if (!*text || strcmp(text, "-") == 0)
        return IMPORT_DAY_NONE;
    if (!split(text, &parts))
        return IMPORT_DAY_WRONG;
    if (parts.month && parts.count == 2) { /* "May 3, 2014", "3 May 2014", "2014 May 3" */
        bool is_first = parts.digits[0] == 4;
        return make_day(parts.numbers[!is_first], parts.month, parts.numbers[is_first], day)
                   ? IMPORT_DAY_GOOD
                   : IMPORT_DAY_WRONG;
    }
    /* A spreadsheet date without its format: days since the end of 1899.  Accepted for 1954 to 2119. */
    if (parts.count == 1 && !parts.month && parts.digits[0] == 5 && parts.numbers[0] >= 20000 &&
        parts.numbers[0] < 80000 && strlen(text) == 5) {
        *day = (wf_date)parts.numbers[0] - 25569;
        return IMPORT_DAY_GOOD;
    }
    return parts.count == 3 && !parts.month ? read_numbers(&parts, dates, day, other)
                                            : IMPORT_DAY_WRONG;
}
