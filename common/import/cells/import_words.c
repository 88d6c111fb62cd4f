/* The word matching on which the import of lists is built, and a parser for the kinds of hours as
 * people write them.  import_words() reduces a text to lower-case words with a space on both sides of each.  Such words
 * are tested against lists of the form "one|two|three": import_rank() for the whole text, and import_has_any() for a
 * phrase within it. */
#include "import_reading.h"

#include "endorse/v1/events.pb-c.h"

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

char *import_words(const char *text)
{
    char *words = g_malloc(strlen(text) + 3), *to = words;
    *to++ = ' ';
    for (const char *at = text; *at; at++) {
        bool is_wide = (unsigned char)*at >= 0x80;
        size_t length = is_wide ? strnlen(at, (size_t)g_utf8_skip[(unsigned char)*at]) : 1;
        if (is_wide ? g_unichar_isalnum(g_utf8_get_char_validated(at, -1)) : g_ascii_isalnum(*at)) {
            for (size_t i = 0; i < length; i++)
                *to++ = g_ascii_tolower(at[i]);
        } else if (to[-1] != ' ') {
            *to++ = ' ';
        }
        at += length - 1;
    }
    if (to[-1] != ' ')
        *to++ = ' ';
    *to = '\0';
    return words;
}

/* Where the phrases have exactly this one, or NULL. */
static const char *find_phrase(const char *phrases, const char *phrase, size_t length)
{
    for (const char *at = phrases; length && (at = strstr(at, phrase)); at++) {
        if ((at == phrases || at[-1] == '|') && (!at[length] || at[length] == '|'))
            return at;
    }
    return NULL;
}

unsigned import_rank(const char *words, const char *phrases)
{
    char plain[48];
    size_t length = 0;
    for (const char *at = words; *at; at++) {
        if (length + 1 == sizeof plain)
            return 0;
        if (*at != ' ')
            plain[length++] = *at;
    }
    plain[length] = '\0';
    const char *found = find_phrase(phrases, plain, length);
    unsigned rank = found != NULL;
    for (const char *at = phrases; found && at < found; at++)
        rank += *at == '|';
    return rank;
}

bool import_has_any(const char *words, const char *phrases)
{
    char phrase[48] = " ";
    for (size_t length = 0; *phrases; phrases += length + (phrases[length] == '|')) {
        length = strcspn(phrases, "|");
        WF_ASSERT(length + 3 <= sizeof phrase);
        memcpy(phrase + 1, phrases, length);
        memcpy(phrase + 1 + length, " ", 2);
        if (phrase[length] == '*') /* a stem */
            phrase[length] = '\0';
        if (strstr(words, phrase))
            return true;
    }
    return false;
}

/* ---- kinds of hours ---- */

bool import_is_units(const char *words)
{
    return import_has_any(words, "ceu|ceus|c e u|uec") ||
           (import_has_any(words,
                           "unit|units|credit|credits|points|ce|ces|crédito*|credito*|unidades") &&
            !import_has_any(words, "hour|hours|hrs|minutes|horas"));
}

/* The first match wins: "Training in providing reflective supervision" is not supervision.  Supervision counts only
 * if it is called reflective, and nothing else besides. */
enum import_topic import_topic_read(const char *text)
{
    static const struct {
        const char *words;
        enum import_topic topic;
    } topics[] = {
        {"diversity|dei|diversidad", IMPORT_DIVERSITY},
        {"training in providing", IMPORT_PROVIDING},
        /* the training, or hours given to others? */
        {"providing|provided|given|gave|taught|presented|presenter|not|non", IMPORT_NO_TOPIC},
        {"training|trainings|workshop|webinar|conference|course", IMPORT_TRAINING},
        {"reviewing|advising", IMPORT_REVIEWING},
        {"clinical|administrative|licensure", IMPORT_NO_TOPIC},
        {"peers|peer supervision|peer reflective|peer rsc|rsc peer|supervision peer", IMPORT_PEER},
        {"reflective supervision|reflective consultation|reflective group|rsc|rs c",
         IMPORT_SUPERVISION}};
    g_autofree char *words = import_words(text);
    for (size_t i = 0; i < G_N_ELEMENTS(topics); i++) {
        if (import_has_any(words, topics[i].words))
            return topics[i].topic;
    }
    return import_rank(words, "peer") ? IMPORT_PEER : IMPORT_NO_TOPIC;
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

char *import_words_without_idioms(const char *text)
{
    static const char *const idioms[] = {"board member",     "left voicemail", "left message",
                                         "left a voicemail", "left a message", "public health",
                                         "public school",    "public schools", "private practice",
                                         "site visit",       "site supervisor"};
    static const char *const days[] = {"monday", "tuesday", "wednesday", "thursday", "friday"};
    g_autofree char *all = import_words(text);
    GString *words = g_string_new(all);
    g_autoptr(GString) idiom = g_string_new(NULL);
    for (size_t i = 0; i < G_N_ELEMENTS(idioms); i++) {
        g_string_printf(idiom, " %s ", idioms[i]);
        (void)g_string_replace(words, idiom->str, " ", 0);
    }
    for (size_t i = 0; i < G_N_ELEMENTS(days) && strstr(words->str, " off "); i++) {
        g_auto(GStrv) forms = g_strsplit(" off on #s | off #s | #s off ", "|", 0);
        for (char **form = forms; *form; form++) {
            g_string_assign(idiom, *form);
            (void)g_string_replace(idiom, "#", days[i], 1);
            (void)g_string_replace(words, idiom->str, " ", 0);
        }
    }
    /* "Moved offices to Ohio" may be a move to another association. */
    if (!strstr(words->str, " to "))
        (void)g_string_replace(words, " moved offices ", " ", 0);
    return g_string_free(words, FALSE);
}
