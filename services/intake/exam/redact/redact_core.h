/* redact_core.h - finds in an answer what could give its writer away; pure.
 * See SPEC.md, "Redaction".
 *
 * The shell (redact_fold.c) has cut text and dictionary into words of folded letters, so that here
 * only letters are compared. */
#ifndef REDACT_CORE_H
#define REDACT_CORE_H

#include <stddef.h>
#include <stdint.h>

enum {
    REDACT_WORD = 32,  /* letters of a word */
    REDACT_WORDS = 10, /* words of an entry */
    REDACT_ENTRIES = 600,
    REDACT_SHORT_FORMS = 128,
    REDACT_ALLOWED = 256,
    REDACT_NEAR_MIN = 5, /* shortest word in which a typo is looked for */
    REDACT_PHONE_MIN = 7,
    REDACT_DIGITS_MIN = 10
};
#define REDACT_OLD_PROGRAM_MARK "[PROGRAMME]" /* in the texts and journals of 0.8 and earlier */

enum redact_kind {
#define REDACT_KIND(symbol, name, placeholder) REDACT_##symbol,
#include "redact_kinds.def"
#undef REDACT_KIND
    REDACT_KIND_COUNT
};
enum redact_rule {
#define REDACT_RULE(symbol, name) REDACT_BY_##symbol,
#include "redact_rules.def"
#undef REDACT_RULE
    REDACT_RULE_COUNT
};

struct redact_word {
    uint8_t length;
    uint32_t letters[REDACT_WORD]; /* folded code points */
};

/* What separates a word from the one before it. */
enum redact_gap {
    REDACT_GAP_NONE,
    REDACT_GAP_TIGHT /* hyphen, apostrophe, full stop */,
    REDACT_GAP_SPACE,
    REDACT_GAP_HARD /* other punctuation, or a new paragraph */
};
enum redact_class {
    REDACT_LETTERS,
    REDACT_DIGITS,
    REDACT_ADDRESS /* an email address */,
    REDACT_URL,
    REDACT_TOO_LONG
};
/* What is known of a word, the same wherever it appears in the answer. */
struct redact_knowledge {
    bool ordinary;                 /* a word of the answer's language */
    bool foreign;                  /* a word only in the other language */
    bool proper;                   /* a spell checker lists it as a name */
    bool derived, slip;            /* unknown, but made from an ordinary word, or a typo of one */
    bool seen_lower, seen_capital; /* anywhere; and inside a sentence */
    uint32_t first_index;
};
struct redact_token {
    uint32_t begin, end; /* bytes of the answer */
    uint8_t kind;        /* enum redact_class */
    uint8_t gap;         /* enum redact_gap */
    bool capital;        /* begins with a capital */
    bool capitals;       /* has two letters at least, all of them capitals */
    bool stop;           /* a full stop follows at once */
    bool opens;          /* follows the end of a sentence or line, or a quotation mark */
    bool new_line;
    bool is_tagged; /* "@" stands right before it */
    char sign;      /* the last punctuation since the word before, as ASCII; else 0 */
    struct redact_word word;
    /* From redact_look_up(): */
    struct redact_knowledge is;
    uint64_t lists;      /* one bit for each of redact_words.def */
    uint32_t term_words; /* length of the longest term of the field that contains it */
    bool is_careless;    /* its sentence begins without a capital */
};
struct redact_text {
    const struct redact_token *tokens;
    uint32_t count;
};

struct redact_entry {
    uint8_t kind;          /* enum redact_kind */
    uint8_t count;         /* of words */
    bool part;             /* one part of a longer name: alone it may mean someone else */
    bool digits;           /* a phone: the one word holds its digits */
    uint16_t small;        /* a bit for each word that is a title or a particle */
    uint16_t after_period; /* a bit for each word that follows an abbreviation */
    struct redact_word words[REDACT_WORDS];
};
struct redact_dictionary {
    int32_t count;
    struct redact_entry entries[REDACT_ENTRIES];
    /* Short forms are only guesses, so they have their own array and never crowd out a name. */
    int32_t short_count;
    struct redact_entry short_forms[REDACT_SHORT_FORMS];
};
struct redact_allowed {
    int32_t count;
    struct redact_word words[REDACT_ALLOWED];
};

struct redact_span {
    uint32_t begin, end;
    uint8_t kind, rule;
    bool certain; /* else a person must look at it */
};

/* Fills spans in the order of the text, none overlapping another; `spans` has room for
 * text->count.  Returns how many. */
uint32_t redact(const struct redact_dictionary *dictionary, const struct redact_allowed *allowed,
                const struct redact_text *text, struct redact_span *spans);

/* Appends uncertain spans after the `found` ones from redact(): what looks like a name, or singles
 * someone out.  No spans overlap.  Returns the new number of spans. */
uint32_t redact_propose(const struct redact_allowed *allowed, const struct redact_text *text,
                        struct redact_span *spans, uint32_t found);
bool redact_is_proposal(uint8_t rule);

const char *redact_kind_name(enum redact_kind kind);
const char *redact_placeholder(enum redact_kind kind);
const char *redact_rule_name(enum redact_rule rule);
/* False: there is no such kind or rule. */
bool redact_kind_find(const char *name, uint8_t *kind);
bool redact_rule_find(const char *name, uint8_t *rule);

bool redact_is_same(const struct redact_word *a, const struct redact_word *b);
bool redact_is_allowed(const struct redact_allowed *allowed, const struct redact_word *word);
/* True if at most one letter is added, missing, or changed, or two are swapped. */
bool redact_is_near(const struct redact_word *a, const struct redact_word *b);

#endif
