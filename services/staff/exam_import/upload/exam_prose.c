/* Works on the characters of an imported essay.  exam_tidy() makes line breaks, spaces, and accents uniform and drops
 * invisible characters.  The other functions count words, tell English from Spanish by their most common words, and
 * spot a text that was decoded in the wrong character set. */
#include "exam_reading.h"

#include "wf_text.h"

enum { COMMON_WORDS_MIN = 3, LEAD_FACTOR_MIN = 4, WORDS_PER_COMMON_MAX = 14 };
enum { NEXT_LINE = 0x85, LINE_SEPARATOR = 0x2028, PARAGRAPH_SEPARATOR = 0x2029 };
enum { SOFT_HYPHEN = 0xad, ZERO_WIDTH_SPACE = 0x200b, FIRST_COMBINING_MARK = 0x300 };

/* Excel writes a control character as "_x000B_". */
static gunichar take_letter(const char **at)
{
    const char *text = *at;
    if (*text == '_' && strncmp(text, "_x000", 5) == 0 && g_ascii_isxdigit(text[5]) &&
        text[6] == '_') {
        *at += strlen("_x000B_");
        return (gunichar)g_ascii_xdigit_value(text[5]);
    }
    *at = g_utf8_next_char(text);
    return g_utf8_get_char(text);
}

static bool is_visible(gunichar letter)
{
    char bytes[8] = "";
    if (letter < 0x80)
        return g_ascii_isgraph((char)letter);
    size_t length = (size_t)g_unichar_to_utf8(letter, bytes);
    return letter != SOFT_HYPHEN && letter != ZERO_WIDTH_SPACE &&
           wf_text_is_readable(bytes, length, false) && !wf_text_unseen(bytes);
}

char *exam_tidy(const char *text)
{
    GString *tidy = g_string_sized_new(strlen(text));
    gunichar last = 0, composed = 0;
    int breaks = 0;
    bool has_space = false;
    while (*text) {
        gunichar letter = take_letter(&text);
        if (letter == '\f' || letter == PARAGRAPH_SEPARATOR) {
            breaks = 2;
        } else if (letter == '\n' || letter == '\r' || letter == '\v' || letter == NEXT_LINE ||
                   letter == LINE_SEPARATOR) {
            breaks += letter != '\r' || *text != '\n';
        } else if (g_unichar_isspace(letter)) {
            has_space = true;
        } else if (letter >= FIRST_COMBINING_MARK && !breaks && !has_space &&
                   g_unichar_compose(last, letter, &composed)) {
            g_string_truncate(tidy, tidy->len - (gsize)g_unichar_to_utf8(last, NULL));
            g_string_append_unichar(tidy, last = composed);
        } else if (is_visible(letter)) {
            if (tidy->len && (breaks || has_space))
                g_string_append(tidy, breaks > 1 ? "\n\n" : breaks ? "\n" : " ");
            g_string_append_unichar(tidy, last = letter);
            breaks = has_space = false;
        }
    }
    return g_string_free(tidy, FALSE);
}

size_t exam_word_count(const char *text)
{
    size_t count = 0;
    for (; *text; text++)
        count += !g_ascii_isspace(*text) && (!text[1] || g_ascii_isspace(text[1]));
    return count;
}

const char *exam_language_of(const char *text)
{
    g_autofree char *words = import_words(text);
    size_t english = 0, spanish = 0, all = 0;
    char *rest = NULL;
    for (char *word = strtok_r(words, " ", &rest); word; word = strtok_r(NULL, " ", &rest), all++) {
        english += import_rank(
                       word, "the|and|to|of|i|would|with|that|is|her|she|what|for|it|they|how") > 0;
        spanish +=
            import_rank(word,
                        "el|y|los|las|con|una|del|su|sus|lo|al|ella|pero|cómo|qué|por|para|es") > 0;
    }
    /* A few of these words occur in other languages too. */
    size_t max = MAX(english, spanish);
    if (max < COMMON_WORDS_MIN || max < LEAD_FACTOR_MIN * MIN(english, spanish) ||
        WORDS_PER_COMMON_MAX * max < all)
        return NULL;
    return english > spanish ? "en" : "es";
}
