/* Proposes passages of an exam answer that may identify someone, whatever the records hold.  redact_propose() runs
 * after the search for the dictionary's names, and appends to its spans.  At each token it tries a phrase of
 * redact_phrases.def that singles out the writer, then a number or a handle, and then an unknown name.  A proposal
 * leaves out the words that the dictionary has found. */
#include "redact_reading.h"

enum { PHRASE_WORDS = 16 };

static const char *const phrases[] = {
#define REDACT_PHRASE(pattern) pattern,
#include "redact_phrases.def"
#undef REDACT_PHRASE
};

/* Whether a phrase is about the writer: not merely supposed, and not about the vignette's people or
 * the field's authors. */
static bool is_about_writer(const struct reading *in, uint32_t at, uint32_t end)
{
    for (uint32_t i = reading_goes_on(in, at) ? at - 1 : at; i < end; i++) {
        const struct redact_token *token = reading_at(in, i);
        if (IS(in, i, SUPPOSING) || redact_is_allowed(in->allowed, &token->word) ||
            (token->term_words && reading_is(in, end - 1, "#")))
            return false;
    }
    return true;
}

/* A phrase ends with its clause, or where the writer turns to the vignette or to another
 * thought. */
static uint32_t end_of_phrase(const struct reading *in, struct passage phrase)
{
    uint32_t end = phrase.to;
    while (reading_goes_on(in, end) &&
           (end < phrase.from + PHRASE_WORDS || reading_at(in, end)->capital) &&
           !redact_is_allowed(in->allowed, &reading_at(in, end)->word) &&
           !reading_match(in, end, "?and|y i|but|so|because|pero|porque").to)
        end++;
    return end;
}

static struct passage find_phrase(const struct reading *in, uint32_t at)
{
    for (size_t i = 0; i < sizeof phrases / sizeof phrases[0]; i++) {
        struct passage phrase = reading_match(in, at, phrases[i]);
        if (phrase.to && is_about_writer(in, at, phrase.to))
            return (struct passage){phrase.from, end_of_phrase(in, phrase), REDACT_OTHER,
                                    REDACT_BY_SINGLING};
    }
    return (struct passage){0};
}

static struct passage find_passage(const struct reading *in, uint32_t at)
{
    struct passage passage = find_phrase(in, at);
    if (!passage.to)
        passage = redact_find_code(in, at);
    return passage.to || reading_is_found(in, at) ? passage : redact_find_name(in, at);
}

/* Adds a span for each part of the passage that the dictionary has not found, unless the part has
 * only function words.  Returns how many. */
static uint32_t put_passage(const struct reading *in, struct passage passage,
                            struct redact_span *spans)
{
    uint32_t count = 0;
    for (uint32_t from = passage.from, to = from; from < passage.to; from = ++to) {
        bool is_revealing = passage.rule != REDACT_BY_SINGLING;
        for (; to < passage.to && !reading_is_found(in, to); to++)
            is_revealing |= !IS(in, to, SMALL) || IS(in, to, DIGIT);
        if (is_revealing && to > from)
            spans[count++] = (struct redact_span){.begin = reading_at(in, from)->begin -
                                                           reading_at(in, from)->is_tagged,
                                                  .end = reading_at(in, to - 1)->end,
                                                  .kind = passage.kind,
                                                  .rule = passage.rule};
    }
    return count;
}

uint32_t redact_propose(const struct redact_allowed *allowed, const struct redact_text *text,
                        struct redact_span *spans, uint32_t found)
{
    const struct reading in = {
        .allowed = allowed, .text = text, .found = spans, .found_count = found};
    uint32_t count = found;
    for (uint32_t at = 0; at < text->count;) {
        struct passage passage = find_passage(&in, at);
        count += put_passage(&in, passage, spans + count);
        at = passage.to > at ? passage.to : at + 1;
    }
    return count;
}

bool redact_is_proposal(uint8_t rule)
{
    return rule == REDACT_BY_CAPITALS || rule == REDACT_BY_SINGLING || rule == REDACT_BY_SPELLING ||
           rule == REDACT_BY_HANDLE || rule == REDACT_BY_NUMBER || rule == REDACT_BY_SHORT;
}
