/* Finds numbers and handles in an exam answer that could identify its writer, such as a license number, a user name, or
 * a site's address.  redact_find_code() reads the tokens that are joined at one index, and tells them from plain
 * quantities by their digits and by the words before them.  A number is "announced" if a word of the list
 * BEFORE_NUMBER, or a "#", comes shortly before it.  IS() asks whether a token is on a list of redact_words.def. */
#include "redact_reading.h"

enum { DIGITS_ALONE = 5, DIGITS_ANNOUNCED = 3, ANNOUNCED_WITHIN = 4, CODE_PARTS = 12 };

/* Words and numbers without a space between them, as in "LC-40771" or "ann_reads". */
struct code {
    uint32_t end, digits; /* the index after its last token; how many digits it has */
    bool is_handle;       /* it looks like a user name or a site */
    bool
        is_quantity; /* each of its numbers is under three digits, a year, or a common one such as 911 */
};

/* Whether the token belongs to the same code as the one before it.  On one line, groups of digits may have a space
 * between them.  Anything else must be joined directly, by a mark such as a hyphen, or by a slash. */
static bool continues_code(const struct reading *in, uint32_t index)
{
    const struct redact_token *token = reading_at(in, index), *before = reading_at(in, index - 1);
    if (token->new_line)
        return false;
    if (token->kind == REDACT_DIGITS && before->kind == REDACT_DIGITS && !token->opens)
        return token->gap <= REDACT_GAP_SPACE;
    return token->gap <= REDACT_GAP_TIGHT ||
           (token->sign == '/' && token->begin == before->end + 1);
}

/* Whether the way in which the token is joined to the one before it suggests a user name or a site: digits right
 * after a word ("annie84"), an underscore, or a period before a domain ending.  A period before another lowercase
 * word counts too, unless it looks like a missing space after an ordinary word. */
static bool makes_handle(const struct reading *in, uint32_t index)
{
    const struct redact_token *token = reading_at(in, index), *before = reading_at(in, index - 1);
    if (token->kind == REDACT_DIGITS && token->gap == REDACT_GAP_NONE)
        return before->word.length > 3 && token->word.length > 1 && !before->term_words;
    if (token->sign != '.')
        return token->sign == '_';
    return IS(in, index, DOMAIN) ||
           (!token->capital && token->word.length > 2 && before->word.length > 2 &&
            token->kind == REDACT_LETTERS && (token->stop || !IS(in, index, SMALL)) &&
            (!before->is.ordinary || (before->sign == '.' && before->gap == REDACT_GAP_TIGHT)));
}

static struct code read_code(const struct reading *in, uint32_t at)
{
    struct code code = {.end = at, .is_quantity = true, .is_handle = reading_at(in, at)->is_tagged};
    do {
        const struct redact_token *token = reading_at(in, code.end);
        if (token->kind == REDACT_DIGITS) {
            code.digits += token->word.length;
            code.is_quantity &=
                token->word.length <= 2 || reading_is(in, code.end, "#|100|1000|911|988|211");
        }
        code.is_handle |= code.end > at && makes_handle(in, code.end);
    } while (++code.end < at + CODE_PARTS && continues_code(in, code.end));
    return code;
}

static bool is_announced(const struct reading *in, uint32_t at)
{
    for (uint32_t back = 0; back <= ANNOUNCED_WITHIN; back++) {
        if (IS(in, at - back, BEFORE_NUMBER))
            return true;
    }
    return reading_at(in, at)->sign == '#';
}

/* Whether the code's digits could identify someone.  An amount of dollars never does.  What looks like a quantity
 * needs a word such as "ext" before it, or many digits and a further cue.  Any other code needs DIGITS_ALONE digits,
 * or DIGITS_ANNOUNCED if it begins with a capital or is announced. */
static bool is_number(const struct reading *in, uint32_t at, const struct code *code)
{
    const struct redact_token *first = reading_at(in, at);
    if (!code->digits || first->sign == '$')
        return false;
    if (code->is_quantity)
        return reading_is(in, at - 1, "ext|extension|badge|candidate") ||
               (code->digits >= DIGITS_ALONE && !first->term_words &&
                (is_announced(in, at) || (code->end - at > 2 && code->digits > DIGITS_ALONE)));
    return code->digits >= DIGITS_ALONE ||
           (code->digits >= DIGITS_ANNOUNCED && (first->capital || is_announced(in, at)));
}

struct passage redact_find_code(const struct reading *in, uint32_t at)
{
    struct code code = read_code(in, at);
    if (code.is_handle)
        return (struct passage){at, code.end, REDACT_CONTACT, REDACT_BY_HANDLE};
    if (is_number(in, at, &code))
        return (struct passage){at, code.end, REDACT_OTHER, REDACT_BY_NUMBER};
    return (struct passage){0};
}
