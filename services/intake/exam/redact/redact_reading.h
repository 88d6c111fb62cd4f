/* redact_reading.h - questions about a text's words, shared by the redaction rules; pure.
 * See SPEC.md, "Redaction". */
#ifndef REDACT_READING_H
#define REDACT_READING_H

#include "redact_core.h"

enum redact_list {
#define REDACT_LIST(symbol, words) LIST_##symbol,
#include "redact_words.def"
#undef REDACT_LIST
    LIST_COUNT
};
static_assert(LIST_COUNT <= 64, "a token has one bit for each list");

enum { SENTENCE_WORDS = 40 }; /* how far a rule looks to either side */

struct reading {
    const struct redact_allowed *allowed;
    const struct redact_text *text;
    const struct redact_span *found; /* by the dictionary, in order */
    uint32_t found_count;
};
/* The words from `from` up to `to`; nothing if `to` is 0. */
struct passage {
    uint32_t from, to;
    uint8_t kind, rule;
};

/* The word at this index.  Outside the text, as at 0 - 1, it is an empty word that is on no
 * list. */
const struct redact_token *reading_at(const struct reading *in, uint32_t index);
#define IS(in, index, list) ((reading_at(in, index)->lists >> LIST_##list & 1) != 0)
/* Whether the word matches one step of a pattern (redact_phrases.def), such as "of|for". */
bool reading_is(const struct reading *in, uint32_t index, const char *step);
/* Matches a whole pattern from this index on. */
struct passage reading_match(const struct reading *in, uint32_t index, const char *pattern);

bool reading_opens(const struct reading *in, uint32_t index);   /* starts a sentence */
bool reading_goes_on(const struct reading *in, uint32_t index); /* continues a clause */
/* Whether a period ends a sentence before this word.  Unlike reading_opens(), it says no when in doubt, so that a name
 * stays whole. */
bool reading_follows_full_stop(const struct reading *in, uint32_t index);
/* Whether this letter is a word, as in "I would", and no initial. */
bool reading_is_one_letter_word(const struct reading *in, uint32_t index);
bool reading_is_found(const struct reading *in, uint32_t index);
/* Whether the words before it announce a person: "my supervisor", "Dr.", "call me". */
bool reading_is_introduced(const struct reading *in, uint32_t index);

/* Each finds a name or a code that begins at this word.  If the passage's `from` equals its `to`,
 * the words up to there are harmless. */
struct passage redact_find_name(const struct reading *in, uint32_t at);
struct passage redact_find_code(const struct reading *in, uint32_t at);

#endif
