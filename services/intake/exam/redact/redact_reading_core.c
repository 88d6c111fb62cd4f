/* What the rules of redaction ask about an answer's tokens: whether one is a given word, where sentences begin, and
 * whether a pattern matches.  An index outside the text gives an empty token, so callers need not check bounds.  A
 * pattern is a list of steps, separated by spaces.  A step lists its choices with "|": a word, a prefix with "*", the
 * name of a list in capitals, or "#" for a year.  Before a step, "?" makes it optional and "!" forbids it.  "~3" skips
 * up to three words, "^" needs a break in the sentence, "=" needs a sentence in which the writer speaks of themselves,
 * and ">" begins the passage that is returned. */
#include "redact_reading.h"

#include <string.h>

static const struct {
    const char *name;
    size_t name_length;
} lists[LIST_COUNT] = {
#define REDACT_LIST(symbol, words) {#symbol, sizeof #symbol - 1},
#include "redact_words.def"
#undef REDACT_LIST
};

/* ---- words ---- */

const struct redact_token *reading_at(const struct reading *in, uint32_t index)
{
    static const struct redact_token outside = {
        .kind = REDACT_TOO_LONG, .gap = REDACT_GAP_HARD, .opens = true, .new_line = true};
    return index < in->text->count ? &in->text->tokens[index] : &outside;
}

static bool is_year(const struct redact_token *token)
{
    const uint32_t *digits = token->word.letters;
    return token->kind == REDACT_DIGITS && token->word.length == 4 &&
           ((digits[0] == '1' && digits[1] == '9') || (digits[0] == '2' && digits[1] == '0'));
}

static bool is_on_list(const struct redact_token *token, const char *name, size_t length)
{
    for (unsigned i = 0; token->lists && i < LIST_COUNT; i++) {
        if (lists[i].name_length == length && memcmp(lists[i].name, name, length) == 0)
            return token->lists >> i & 1;
    }
    return false;
}

static bool is_choice(const struct redact_token *token, const char *choice, size_t length)
{
    if (*choice == '#')
        return is_year(token);
    if (*choice >= 'A' && *choice <= 'Z')
        return is_on_list(token, choice, length);
    size_t same = 0;
    while (same < length && same < token->word.length &&
           token->word.letters[same] == (uint8_t)choice[same])
        same++;
    return same == length ? same == token->word.length : choice[same] == '*';
}

static bool is_among(const struct redact_token *token, const char *choices)
{
    for (;;) {
        size_t length = strcspn(choices, "| ");
        if (is_choice(token, choices, length))
            return true;
        if (choices[length] != '|')
            return false;
        choices += length + 1;
    }
}

bool reading_is(const struct reading *in, uint32_t index, const char *step)
{
    return is_among(reading_at(in, index), step);
}

bool reading_is_found(const struct reading *in, uint32_t index)
{
    const struct redact_token *token = reading_at(in, index);
    uint32_t low = 0, high = in->found_count;
    while (low < high) {
        uint32_t middle = (low + high) / 2;
        if (in->found[middle].end <= token->begin)
            low = middle + 1;
        else
            high = middle;
    }
    return low < in->found_count && in->found[low].begin < token->end;
}

/* ---- sentences ---- */

bool reading_opens(const struct reading *in, uint32_t index)
{
    const struct redact_token *token = reading_at(in, index), *before = reading_at(in, index - 1);
    /* Only a period within a line is ambiguous.  After a title or an abbreviation, it ends no sentence.  After an
     * initial, it ends one only if the next word is an ordinary word or a capitalized function word. */
    if (index == 0 || !token->opens || !before->stop || token->new_line)
        return index == 0 || token->opens;
    if (IS(in, index - 1, TITLE) || IS(in, index - 1, SHORTENED))
        return false;
    bool after_initial = before->capital && before->word.length == 1;
    return !after_initial ||
           (token->is.ordinary && !token->is.proper && token->word.length > 1 &&
            !IS(in, index - 2, TITLE)) ||
           (token->capital && !token->stop && IS(in, index, SMALL));
}

bool reading_goes_on(const struct reading *in, uint32_t index)
{
    return reading_at(in, index)->gap < REDACT_GAP_HARD && !reading_opens(in, index);
}

bool reading_is_one_letter_word(const struct reading *in, uint32_t index)
{
    return reading_is(in, index, "i|a|y|o") && !reading_at(in, index)->stop &&
           (reading_goes_on(in, index + 1) || reading_at(in, index + 1)->sign == '?');
}

bool reading_follows_full_stop(const struct reading *in, uint32_t index)
{
    enum { PHONE_GROUP = 3 };
    const struct redact_token *token = reading_at(in, index), *before = reading_at(in, index - 1);
    if (!before->stop && token->sign != '.' && !(token->sign == ')' && token->opens))
        return false;
    if (token->gap == REDACT_GAP_TIGHT) /* "home.Visiting", but not "avery.q" or "B.S.F.C" */
        return token->capital && !before->capital;
    if (before->kind == REDACT_DIGITS)
        return before->word.length != PHONE_GROUP;
    if (before->word.length == 1 && before->sign != '\'')
        return reading_is_one_letter_word(in, index);
    return !reading_is(in, index - 1,
                       "TITLE|SHORTENED|assn|assoc|ave|co|corp|ctr|dept|hosp|inc|inst|jr|univ");
}

static bool speaks_of_self(const struct reading *in, uint32_t index)
{
    uint32_t at = index;
    while (index - at < SENTENCE_WORDS && !reading_opens(in, at))
        at--;
    do {
        if (IS(in, at, SELF))
            return true;
    } while (++at < index + SENTENCE_WORDS && !reading_opens(in, at));
    return false;
}

bool reading_is_introduced(const struct reading *in, uint32_t index)
{
    if (reading_at(in, index)->sign != '"' && reading_opens(in, index))
        return false;
    if (IS(in, index - 1, RELATION))
        return IS(in, index - 2, MY) || IS(in, index - 3, MY) || IS(in, index - 4, MY);
    return IS(in, index - 1, TITLE) || reading_match(in, index - 2, "call|calls|called me").to ||
           reading_match(in, index - 2, "me llamo|llaman|dicen").to ||
           reading_match(in, index - 3, "i go by").to ||
           reading_match(in, index - 3, "know|knows|me me|conocen as|como").to;
}

/* ---- patterns ---- */

struct match {
    const struct reading *in;
    uint32_t start;
    struct passage passage;
};

/* Whether a match may use this token: it is the match's first, or it continues the sentence without a break. */
static bool has_word(const struct match *match, uint32_t index)
{
    return index == match->start || reading_goes_on(match->in, index);
}

static bool takes(const struct match *match, uint32_t index, const char *step)
{
    return reading_is(match->in, index, step) && has_word(match, index);
}

static bool match_from(struct match *match, uint32_t index, const char *step)
{
    const char *rest = step + strcspn(step, " ");
    rest += *rest == ' ';
    switch (*step) {
    case '\0':
        match->passage.to = index;
        return true;
    case '^':
        return !reading_goes_on(match->in, index) && match_from(match, index, rest);
    case '=':
        return speaks_of_self(match->in, match->start) && match_from(match, index, rest);
    case '>':
        match->passage.from = index;
        return match_from(match, index, rest);
    case '!':
        return !takes(match, index, step + 1) && match_from(match, index, rest);
    case '?':
        return (takes(match, index, step + 1) && match_from(match, index + 1, rest)) ||
               match_from(match, index, rest);
    case '~':
        for (uint32_t at = index; at <= index + (uint32_t)(step[1] - '0') && has_word(match, at);
             at++) {
            if (match_from(match, at, rest))
                return true;
        }
        return false;
    default:
        return takes(match, index, step) && match_from(match, index + 1, rest);
    }
}

struct passage reading_match(const struct reading *in, uint32_t index, const char *pattern)
{
    struct match match = {.in = in, .start = index, .passage.from = index};
    return match_from(&match, index, pattern) ? match.passage : (struct passage){0};
}
