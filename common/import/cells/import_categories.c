/* Reads which endorsements a cell of an imported list names: by name, abbreviation, or old level, one or several, as in
 * "Level II: Infant Family Specialist (IFS)".  An endorsement is a category and an age line, infant or early childhood.
 * The cell's words are matched from left to right against `phrases`, and repeats are merged.  Unknown words go to
 * `rest`, and contradictions set `conflicts`, so that the caller can ask about them. */
#include "import_reading.h"

#include "endorse/v1/events.pb-c.h"

#include <string.h>

enum { MENTOR = -1, INFANT = ENDORSE__V1__AGE_LINE__IMH, EARLY = ENDORSE__V1__AGE_LINE__ECMH };
#define CATEGORY(symbol) ENDORSE__V1__CATEGORY__##symbol

/* The first phrase that fits is taken.  Worker and Practitioner are Western Australia's names. */
static const struct phrase {
    const char *words;
    enum {
        NAME,
        SHORT, /* can have I or EC in front */
        LEVEL,
        SPECIALTY, /* of a Mentor */
        AGES,
        MARK, /* names the ages too, but usually after the name: "IMH-E" */
        PAST,
        FILLER
    } role;
    int32_t value;
} phrases[] = {
    {"endorsed reflective supervisor|ers", NAME, CATEGORY(ERS)},
    {"family reflective supervisor|reflective supervisor", NAME, CATEGORY(FRS)},
    {"family associate|family worker", NAME, CATEGORY(FA)},
    {"family specialist|family practitioner", NAME, CATEGORY(FS)},
    {"mental health specialist|mental health practitioner|mh specialist", NAME, CATEGORY(MHS)},
    {"clinical mentor", NAME, CATEGORY(MHM_C)},
    {"policy mentor", NAME, CATEGORY(MHM_P)},
    {"research faculty mentor", NAME, CATEGORY(MHM_RF)},
    {"mental health mentor|mentor", NAME, MENTOR},
    {"fa|fw", SHORT, CATEGORY(FA)},
    {"fs|fp", SHORT, CATEGORY(FS)},
    {"frs", SHORT, CATEGORY(FRS)},
    {"mhs|mhp", SHORT, CATEGORY(MHS)},
    {"mhmc", SHORT, CATEGORY(MHM_C)},
    {"mhmp", SHORT, CATEGORY(MHM_P)},
    {"mhmrf|mhmr|mhmf", SHORT, CATEGORY(MHM_RF)},
    {"mhm", SHORT, MENTOR},
    {"clinical|c", SPECIALTY, CATEGORY(MHM_C)},
    {"policy|p", SPECIALTY, CATEGORY(MHM_P)},
    {"research faculty|research|faculty|r f|rf|r|f", SPECIALTY, CATEGORY(MHM_RF)},
    {"i ecmh e|iecmh e|i ecmh|iecmh", MARK, IMPORT_BOTH_AGES},
    {"imh e|imhe|fimh e", MARK, INFANT},
    {"ecmh e|ecmhe", MARK, EARLY},
    {"infant|imh|0 3|0 to 3|birth to 3", AGES, INFANT},
    {"early childhood|ecmh|ec|3 6|3 to 6|3 5", AGES, EARLY},
    {"i|1", LEVEL, CATEGORY(FA)},
    {"ii|2", LEVEL, CATEGORY(FS)},
    {"iii|3", LEVEL, CATEGORY(MHS)},
    {"iv|4", LEVEL, MENTOR},
    {"formerly|previously|was|upgraded from", PAST, 0},
    {"mental health|endorsement|endorsed|level|lvl|category|cat|and|as|an|ages|years", FILLER, 0},
};

/* How many bytes of `at` one of the phrases takes, with its space.  A long word may be plural. */
static size_t match_length(const char *at, const char *list)
{
    for (size_t length = 0; *list; list += length + (list[length] == '|')) {
        length = strcspn(list, "|");
        if (strncmp(at, list, length) != 0)
            continue;
        size_t end = length + (length > 5 && at[length] == 's');
        if (at[end] == ' ')
            return end + 1;
    }
    return 0;
}

struct scan {
    struct import_named *named;
    int32_t ages; /* ages that were read before the name they belong to */
};

static void add_endorsement(struct scan *scan, int32_t category, int32_t ages)
{
    struct import_named *named = scan->named;
    named->conflicts |=
        named->count == IMPORT_NAMED_MAX || (ages && scan->ages && ages != scan->ages);
    if (named->count == IMPORT_NAMED_MAX)
        return;
    named->ages |= ages;
    named->all[named->count].category = category;
    named->all[named->count++].age_line = ages ? ages : scan->ages;
    scan->ages = 0;
}

/* Applies a matched phrase to what has been read so far.  `prefix_ages` is the age line of an "I" or "EC" before an
 * abbreviation, or 0.  False if the phrase does not fit here: a specialty that follows no Mentor. */
static bool apply(struct scan *scan, const struct phrase *phrase, int32_t prefix_ages)
{
    struct import_named *named = scan->named;
    auto last = named->count ? &named->all[named->count - 1] : NULL;
    switch (phrase->role) {
    case NAME:
    case SHORT:
    case LEVEL:
        add_endorsement(scan, phrase->value, prefix_ages);
        break;
    case SPECIALTY:
        if (!last || (last->category != MENTOR && last->category < CATEGORY(MHM_C)))
            return false;
        if (last->category == MENTOR)
            last->category = phrase->value;
        else
            add_endorsement(scan, phrase->value, last->age_line);
        break;
    case MARK:
    case AGES:
        named->ages |= phrase->value;
        /* A mark belongs to the name before it, unless that has another age line.  Other ages wait for the next
         * name. */
        if (phrase->role == MARK && last && (!last->age_line || (last->age_line & phrase->value)))
            last->age_line = last->age_line ? last->age_line : phrase->value;
        else
            scan->ages |= phrase->value;
        break;
    case PAST:
        named->has_past = true;
        break;
    case FILLER:
        break;
    }
    return true;
}

/* Reads the next phrase and returns its length. "2" or "II" is a level only at the start of the
 * cell or after a word such as "Level". */
static size_t read_phrase(struct scan *scan, const char *words, const char *at)
{
    /* The four endings are those of "level", "lvl", "category", and "cat". */
    bool may_be_level =
        at == words + 1 ||
        (at - words >= 5 && (!strncmp(at - 4, "vel ", 4) || !strncmp(at - 4, "lvl ", 4) ||
                             !strncmp(at - 4, "ory ", 4) || !strncmp(at - 4, "cat ", 4)));
    size_t prefix_length = g_str_has_prefix(at, "ec") ? 2 : *at == 'i';
    for (const struct phrase *phrase = phrases; phrase < phrases + G_N_ELEMENTS(phrases);
         phrase++) {
        size_t skipped = phrase->role == SHORT ? prefix_length : 0,
               length = match_length(at + skipped, phrase->words);
        if (length && (phrase->role != LEVEL || may_be_level) &&
            apply(scan, phrase,
                  skipped == 2   ? EARLY
                  : skipped == 1 ? INFANT
                                 : 0))
            return skipped + length;
    }
    char *rest = scan->named->rest;
    size_t length = strcspn(at, " "), rest_length = strlen(rest);
    if (rest_length + length + 2 <= sizeof scan->named->rest)
        (void)g_snprintf(rest + rest_length, length + 2, "%s%.*s", rest_length ? " " : "",
                         (int)length, at);
    else
        scan->named->conflicts = true;
    return length + 1;
}

/* "Level II: Infant Family Specialist (IFS)" names one endorsement three times. */
static void merge(struct import_named *named)
{
    size_t count = 0;
    for (size_t i = 0; i < named->count; i++) {
        auto one = named->all[i];
        size_t same = 0;
        for (; same < count; same++) {
            auto other = named->all[same];
            bool is_kin = one.category == other.category ||
                          (MIN(one.category, other.category) == MENTOR &&
                           MAX(one.category, other.category) >= CATEGORY(MHM_C));
            if (is_kin && (!one.age_line || !other.age_line || one.age_line == other.age_line))
                break;
        }
        if (same == count)
            named->all[count++] = one;
        named->all[same].category = MAX(one.category, named->all[same].category);
        named->all[same].age_line |= one.age_line;
    }
    named->count = count;
}

void import_endorsements_read(const char *text, struct import_named *named)
{
    g_autofree char *words = import_words(text);
    struct scan scan = {named, 0};
    *named = (struct import_named){.conflicts = strlen(text) > 2 * sizeof named->rest};
    for (const char *at = words + 1; *at && !named->has_past && !named->conflicts;)
        at += read_phrase(&scan, words, at);
    if (scan.ages && named->count) {
        int32_t *last = &named->all[named->count - 1].age_line;
        named->conflicts |= *last && *last != scan.ages;
        *last = *last ? *last : scan.ages;
    }
    /* In "IFS, ERS", ERS names no age line, so it gets that of the rest of the cell. */
    for (size_t i = 0; i < named->count; i++) {
        if (!named->all[i].age_line && named->ages != IMPORT_BOTH_AGES)
            named->all[i].age_line = named->ages;
    }
    merge(named);
    /* These signs show doubt, as in "IFS?". "IFS or ECFS" is already caught by its unknown "or". */
    named->conflicts |=
        strchr(text, '?') || strchr(text, '*') || strchr(text, '>') || strstr(text, "→");
}

int32_t import_ages_read(const char *text)
{
    struct import_named named;
    import_endorsements_read(text, &named);
    return named.ages == IMPORT_BOTH_AGES ? 0 : named.ages;
}
