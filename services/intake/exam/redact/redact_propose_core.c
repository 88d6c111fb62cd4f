/* Passages that may identify someone, whatever the records hold.  SPEC 10.5. */
#include "redact_core.h"

enum { PHRASE_WORDS = 14 };

#define REDACT_LIST(symbol, words) static const char symbol[] = words;
#include "redact_words.def"
#undef REDACT_LIST

/* The words from `at` to `end` lie between two passages that the dictionary found. */
struct stretch {
    const struct redact_allowed *allowed;
    const struct redact_text *text;
    uint32_t at, end;
};

/* ---- words ---- */

static bool is_listed(const struct redact_word *word, const char *list)
{
    while (*list) {
        size_t length = 0;
        bool same = true;
        for (; list[length] && list[length] != ' '; length++)
            same = same && length < word->length && word->letters[length] == (uint8_t)list[length];
        if (same && length == word->length)
            return true;
        list += length + (list[length] == ' ');
    }
    return false;
}

/* A place outside the text, such as the one before 0, is on no list. */
static bool is(const struct stretch *in, uint32_t place, const char *list)
{
    return place < in->text->count && is_listed(&in->text->tokens[place].word, list);
}

static bool opens_sentence(const struct stretch *in, uint32_t place)
{
    if (place == 0)
        return true;
    const struct redact_token *before = &in->text->tokens[place - 1];
    bool initial = before->capital && before->word.length == 1 && !is(in, place - 1, SELF);
    return in->text->tokens[place].opens &&
           !(before->stop && (initial || is(in, place - 1, TITLE) || is(in, place - 1, SHORTENED)));
}

static bool goes_on(const struct stretch *in, uint32_t place)
{
    return place < in->end && in->text->tokens[place].gap < REDACT_GAP_HARD &&
           !opens_sentence(in, place);
}

/* ---- phrases ---- */

static bool singles_out(const struct stretch *in)
{
    uint32_t at = in->at;
    if (!goes_on(in, at + 1))
        return false;
    if (is(in, at, ARTICLE))
        return !is(in, at + 2, THING) &&
               (is(in, at + 1, ALONE) || (is(in, at + 1, FOREMOST) && is(in, at - 1, BEING)));
    return (is(in, at, FIRST) && is(in, at + 1, AFTER_FIRST)) ||
           (is(in, at, SELF) && is(in, at + 1, FOUNDING));
}

/* To the end of its clause.  Returns the place behind it. */
static uint32_t end_of_phrase(const struct stretch *in)
{
    uint32_t end = in->at + 1;
    while (goes_on(in, end) && (end < in->at + PHRASE_WORDS || in->text->tokens[end].capital))
        end++;
    return end;
}

/* ---- names ---- */

static bool may_be_name(const struct stretch *in, uint32_t place)
{
    const struct redact_token *token = &in->text->tokens[place];
    return token->kind == REDACT_LETTERS && token->capital && !is(in, place, COMMON);
}

static uint32_t end_of_name(const struct stretch *in)
{
    uint32_t end = in->at + 1;
    for (uint32_t next = end; goes_on(in, next); next++) {
        if (may_be_name(in, next))
            end = next + 1;
        else if (!is(in, next, JOINING) && in->text->tokens[next].gap > REDACT_GAP_TIGHT)
            break;
    }
    return end;
}

static bool is_capitalized_elsewhere(const struct stretch *in)
{
    const struct redact_token *tokens = in->text->tokens;
    for (uint32_t i = 1; i < in->text->count; i++) {
        if (tokens[i].capital && !tokens[i].opens &&
            redact_is_same(&tokens[i].word, &tokens[in->at].word))
            return true;
    }
    return false;
}

static bool is_of_vignette(const struct stretch *in, uint32_t from, uint32_t end)
{
    for (uint32_t i = from; i < end; i++) {
        const struct redact_token *token = &in->text->tokens[i];
        if (token->capital && token->word.length > 1 && !is(in, i, TITLE) &&
            !redact_is_allowed(in->allowed, &token->word))
            return false;
    }
    return true;
}

/* Every sentence begins with a capital, so its first word needs another sign. */
static bool is_name(const struct stretch *in, uint32_t end)
{
    if (is_of_vignette(in, in->at, end))
        return false;
    return !opens_sentence(in, in->at) || !is_of_vignette(in, in->at + 1, end) ||
           in->text->tokens[in->at].capitals || is(in, in->at + 1, AFTER_PERSON) ||
           is(in, in->at + 2, BEFORE_PERSON) || is(in, in->at + 3, BEFORE_PERSON) ||
           is_capitalized_elsewhere(in);
}

static uint8_t kind_of_name(const struct stretch *in, uint32_t end)
{
    for (uint32_t i = in->at; i < end; i++) {
        if (is(in, i, OF_ORGANIZATION))
            return REDACT_EMPLOYER;
    }
    if (is(in, in->at, TITLE) || is(in, in->at - 1, BEFORE_PERSON))
        return REDACT_PERSON;
    return is(in, end - 1, OF_PLACE) || is(in, in->at - 1, BEFORE_PLACE) ? REDACT_PLACE
                                                                         : REDACT_OTHER;
}

/* ---- the text ---- */

static uint32_t propose_in(struct stretch *in, struct redact_span *spans)
{
    const struct redact_token *tokens = in->text->tokens;
    uint32_t count = 0;
    while (in->at < in->end) {
        bool phrase = singles_out(in);
        bool capital = !phrase && may_be_name(in, in->at);
        uint32_t end = phrase ? end_of_phrase(in) : capital ? end_of_name(in) : in->at + 1;
        if (phrase || (capital && is_name(in, end)))
            spans[count++] =
                (struct redact_span){.begin = tokens[in->at].begin,
                                     .end = tokens[end - 1].end,
                                     .kind = phrase ? REDACT_OTHER : kind_of_name(in, end),
                                     .rule = phrase ? REDACT_BY_SINGLING : REDACT_BY_CAPITALS};
        in->at = end;
    }
    return count;
}

uint32_t redact_propose(const struct redact_allowed *allowed, const struct redact_text *text,
                        struct redact_span *spans, uint32_t found)
{
    struct stretch in = {.allowed = allowed, .text = text};
    uint32_t count = found;
    for (uint32_t i = 0; i <= found; i++) {
        in.end = in.at;
        while (in.end < text->count && (i == found || text->tokens[in.end].end <= spans[i].begin))
            in.end++;
        count += propose_in(&in, spans + count);
        while (i < found && in.at < text->count && text->tokens[in.at].begin < spans[i].end)
            in.at++;
    }
    return count;
}

bool redact_is_proposal(uint8_t rule)
{
    return rule == REDACT_BY_CAPITALS || rule == REDACT_BY_SINGLING;
}
