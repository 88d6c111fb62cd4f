/* Finds in an exam answer the names of a dictionary, which holds what the records say about the writer and the people
 * around them.  The answer arrives as tokens without case or accents.  At each token, redact() at the end of this file
 * tries every entry with the match_* functions (whole, with a typo, as initials, shortened) and keeps the best hit.  A
 * certain hit is removed without asking, and an uncertain one goes to a redactor.  The judge_* functions weaken or drop
 * a hit that may be an ordinary word, a term of the field, or one of the `allowed` names from the question's vignette.
 * REDACT_NAME is the writer's own name, and REDACT_PERSON is anyone else's.  IS() and reading_is() test a token against
 * words and the lists in redact_words.def.  See SPEC.md, "Redaction".
 *
 * A name that is also an ordinary word, such as Will or Hope, is uncertain where it could be that word, because
 * "[NAME] I ask?" would give away the name May. For the same reason, a name of the vignette stays even if it is the
 * writer's too, unless it is a signature or a person removes it.  So do the words
 * "in private practice", whatever the writer's employer is called. */
#include "redact_reading.h"

#include <string.h>

static const struct {
    const char *name, *placeholder;
} kinds[REDACT_KIND_COUNT] = {
#define REDACT_KIND(symbol, its_name, its_placeholder)                                             \
    [REDACT_##symbol] = {.name = its_name, .placeholder = its_placeholder},
#include "redact_kinds.def"
#undef REDACT_KIND
};
static const char *const rules[REDACT_RULE_COUNT] = {
#define REDACT_RULE(symbol, name) [REDACT_BY_##symbol] = name,
#include "redact_rules.def"
#undef REDACT_RULE
};

const char *redact_kind_name(enum redact_kind kind)
{
    return kinds[kind].name;
}
const char *redact_placeholder(enum redact_kind kind)
{
    return kinds[kind].placeholder;
}
const char *redact_rule_name(enum redact_rule rule)
{
    return rules[rule];
}
bool redact_kind_find(const char *name, uint8_t *kind)
{
    for (unsigned i = 0; i < REDACT_KIND_COUNT; i++) {
        if (strcmp(kinds[i].name, name) == 0) {
            *kind = (uint8_t)i;
            return true;
        }
    }
    return false;
}
bool redact_rule_find(const char *name, uint8_t *rule)
{
    for (unsigned i = 0; i < REDACT_RULE_COUNT; i++) {
        if (strcmp(rules[i], name) == 0) {
            *rule = (uint8_t)i;
            return true;
        }
    }
    return false;
}

/* ---- words ---- */

bool redact_is_same(const struct redact_word *a, const struct redact_word *b)
{
    return a->length == b->length &&
           memcmp(a->letters, b->letters, a->length * sizeof a->letters[0]) == 0;
}

static uint8_t common_beginning(const struct redact_word *a, const struct redact_word *b)
{
    uint8_t n = 0;
    while (n < a->length && n < b->length && a->letters[n] == b->letters[n])
        n++;
    return n;
}

static bool is_same_rest(const struct redact_word *a, uint8_t from_a, const struct redact_word *b,
                         uint8_t from_b)
{
    return a->length - from_a == b->length - from_b &&
           memcmp(a->letters + from_a, b->letters + from_b,
                  (size_t)(a->length - from_a) * sizeof a->letters[0]) == 0;
}

bool redact_is_near(const struct redact_word *a, const struct redact_word *b)
{
    uint8_t n = common_beginning(a, b);
    if (n == a->length && n == b->length)
        return true;
    if (n < a->length && is_same_rest(a, (uint8_t)(n + 1), b, n))
        return true;
    if (n < b->length && is_same_rest(a, n, b, (uint8_t)(n + 1)))
        return true;
    if (n < a->length && n < b->length && is_same_rest(a, (uint8_t)(n + 1), b, (uint8_t)(n + 1)))
        return true;
    return n + 1 < a->length && n + 1 < b->length && a->letters[n] == b->letters[n + 1] &&
           a->letters[n + 1] == b->letters[n] &&
           is_same_rest(a, (uint8_t)(n + 2), b, (uint8_t)(n + 2));
}

bool redact_is_allowed(const struct redact_allowed *allowed, const struct redact_word *word)
{
    for (int32_t i = 0; i < allowed->count; i++) {
        if (redact_is_same(&allowed->words[i], word))
            return true;
    }
    return false;
}

/* ---- one entry at one token ---- */

struct hit {
    uint32_t tokens; /* how many tokens match; 0: no match */
    uint8_t kind, rule;
    bool certain;
};

struct search {
    const struct redact_allowed *allowed;
    const struct redact_text *text;
    uint32_t at; /* the token where it begins */
};

static const struct redact_token *token(const struct search *search, uint32_t offset)
{
    uint32_t index = search->at + offset;
    return index < search->text->count ? &search->text->tokens[index] : NULL;
}

/* Whether a match may go on to the token at this offset: only a space or less comes before it, and no sentence ends
 * there.  No period ends one where the name on record has it too. */
static bool is_joined(const struct search *search, uint32_t offset, bool has_period_on_record)
{
    const struct reading in = {.text = search->text};
    return offset == 0 ||
           (token(search, offset)->gap <= REDACT_GAP_SPACE &&
            (has_period_on_record || !reading_follows_full_stop(&in, search->at + offset)));
}

/* Matches an entry's letters here, whether its words are separated, run together, or hyphenated.  A
 * trailing "s" (plural or possessive) is allowed.  Returns the number of tokens matched. */
static uint32_t match_letters(const struct search *search, const struct redact_entry *entry,
                              bool *plural)
{
    uint32_t taken = 0;
    uint8_t used = 0; /* letters of the current token */
    for (uint8_t w = 0; w < entry->count; w++) {
        for (uint8_t l = 0; l < entry->words[w].length; l++) {
            const struct redact_token *current = taken ? token(search, taken - 1) : NULL;
            if (!current || used == current->word.length) {
                current = token(search, taken);
                bool parted = l == 0; /* the entry has two words here */
                if (!current || current->kind != REDACT_LETTERS ||
                    (!parted && current->gap > REDACT_GAP_TIGHT) ||
                    !is_joined(search, taken, parted && entry->after_period >> w & 1))
                    return 0;
                taken++;
                used = 0;
            }
            if (current->word.letters[used++] != entry->words[w].letters[l])
                return 0;
        }
    }
    const struct redact_token *last = taken ? token(search, taken - 1) : NULL;
    if (!last)
        return 0;
    *plural = used + 1 == last->word.length && last->word.letters[used] == 's';
    return used == last->word.length || *plural ? taken : 0;
}

static bool has_capital(const struct search *search, uint32_t tokens)
{
    for (uint32_t i = 0; i < tokens; i++) {
        if (token(search, i)->capital)
            return true;
    }
    return false;
}

static struct hit doubt(struct hit hit, enum redact_rule rule)
{
    return (struct hit){hit.tokens, hit.kind, (uint8_t)rule, false};
}

/* Whether a name at the start of a sentence is used as an ordinary word.  Writers call themselves
 * "I", so their own name is seldom the subject: "Hope grows slowly." */
static bool opens_as_word(const struct reading *in, uint32_t at, bool is_writer)
{
    if (!reading_goes_on(in, at + 1) || reading_at(in, at + 1)->capital ||
        IS(in, at + 1, AFTER_PERSON) || reading_is(in, at + 1, "here|aqui"))
        return false;
    for (uint32_t next = at + 1; next <= at + 8 && reading_goes_on(in, next); next++) {
        if (reading_is(in, next, "name|nickname|call|calls|called|nombre|llaman"))
            return false;
    }
    return is_writer ||
           (reading_is(in, at + 1, "is|was") && reading_is(in, at + 2, "what|something"));
}

/* Judges a name that is also an ordinary word.  Removing it where it is a word would give it away:
 * "[NAME] I ask?" reveals the name May. */
static struct hit judge_word(const struct search *search, struct hit hit)
{
    const struct reading in = {.text = search->text};
    const struct redact_token *word = token(search, 0);
    uint32_t at = search->at;
    bool is_everyday = IS(&in, at, ALSO_NAME) || IS(&in, at, SMALL) || IS(&in, at, GENERIC) ||
                       IS(&in, at, HARMLESS);
    bool is_introduced = reading_is_introduced(&in, at);
    /* In lowercase, it is at most an uncertain hit, and only if the words around it suggest a name. */
    if (!word->capital) {
        bool is_signature = reading_at(&in, at + 1)->new_line && !reading_goes_on(&in, at);
        bool may_be_name = !IS(&in, at, SMALL) &&
                           (is_introduced || IS(&in, at + 1, AFTER_PERSON) ||
                            (word->is_careless && !is_everyday && !IS(&in, at - 1, BEFORE_WORD)));
        bool is_addressed =
            !reading_goes_on(&in, at + 1) &&
            (is_introduced || reading_is(&in, at - 1, "said|says|say|myself|dijo|decia"));
        return hit.rule != REDACT_BY_PLURAL && (may_be_name || is_signature || is_addressed)
                   ? doubt(hit, REDACT_BY_LOWER)
                   : (struct hit){0};
    }
    /* A capital inside a sentence marks a name, although an everyday word stays in doubt. */
    if (!reading_opens(&in, at))
        return is_everyday && !is_introduced ? doubt(hit, REDACT_BY_ALSO_WORD) : hit;
    /* At the start of a sentence the capital says nothing, so the words after it decide. */
    bool is_word = reading_goes_on(&in, at + 1) &&
                   (IS(&in, at + 1, BEFORE_WORD) ||
                    redact_is_allowed(search->allowed, &reading_at(&in, at + 1)->word));
    if (is_word && hit.kind != REDACT_NAME)
        return (struct hit){0};
    is_word |= is_everyday && !is_introduced && opens_as_word(&in, at, hit.kind == REDACT_NAME);
    return doubt(hit, is_word ? REDACT_BY_AS_WORD : REDACT_BY_ALSO_WORD);
}

/* Drops a match inside a term of the field: the "Mary" of "Mary Ainsworth" is not the writer's
 * supervisor, and many work for "Head Start".  A person's name that is a whole term is
 * uncertain. */
static struct hit judge_term(const struct search *search, struct hit hit)
{
    for (uint32_t i = 0; i < hit.tokens; i++) {
        if (token(search, i)->term_words < hit.tokens)
            return hit;
    }
    bool is_person = hit.kind == REDACT_NAME || hit.kind == REDACT_PERSON;
    return is_person && hit.rule != REDACT_BY_NEAR && token(search, 0)->term_words == hit.tokens
               ? doubt(hit, REDACT_BY_ALSO_TERM)
               : (struct hit){0};
}

/* Whether the tokens are words of the language, with no capital but the one that begins a sentence. */
static bool is_ordinary_phrase(const struct search *search, uint32_t tokens)
{
    const struct reading in = {.text = search->text};
    const struct redact_token *first = token(search, 0);
    for (uint32_t i = 0; i < tokens; i++) {
        const struct redact_token *word = token(search, i);
        bool is_word = word->is.ordinary || word->term_words || (tokens > 1 && word->is.derived);
        bool may_have_capital = reading_opens(&in, search->at + i) && (i == 0 || !first->capital);
        if (!is_word || word->capitals || (word->capital && !may_have_capital))
            return false;
    }
    /* One word that begins a sentence is a name in "Bridges hired me", or if it has a capital elsewhere too. */
    return tokens > 1 || !first->capital ||
           !(first->is.seen_capital || IS(&in, search->at + 1, AFTER_PERSON));
}

/* Ordinary words name a workplace in "I worked at family services" and "we do that at little acorns", but not in "she
 * is at home visiting her mother" or "look at little acorns". */
static bool stands_as_workplace(const struct reading *in, uint32_t at, uint32_t tokens)
{
    if (!reading_is(in, at - 1, "at") || !reading_goes_on(in, at) ||
        reading_is(in, at - 2, "look*|stare*|gaz*|smil*|aim*|good|better|best|bad|skilled"))
        return false;
    bool is_distinctive = false;
    for (uint32_t i = at; tokens > 1 && i < at + tokens; i++)
        is_distinctive |= !reading_is(in, i, "SMALL|GENERIC|ABSTRACT|OF_ORGANIZATION|OF_WORKPLACE");
    return is_distinctive ||
           reading_is(in, at - 2, "work|worked|job|years|interned|internship|here");
}

/* Judges a name of anything but a person that reads as ordinary words.  They may still name a workplace, a street after
 * a house number, or a mailbox if no space parts them. */
static struct hit judge_phrase(const struct search *search, struct hit hit)
{
    const struct reading in = {.text = search->text};
    if (!hit.tokens || hit.kind == REDACT_NAME || hit.kind == REDACT_PERSON ||
        !is_ordinary_phrase(search, hit.tokens))
        return hit;
    if (hit.kind == REDACT_EMPLOYER && stands_as_workplace(&in, search->at, hit.tokens))
        return hit;
    if (hit.kind == REDACT_EMPLOYER || hit.kind == REDACT_PROGRAMME)
        return doubt(hit, REDACT_BY_AS_WORD);
    if (hit.tokens == 1 || token(search, 1)->gap < REDACT_GAP_SPACE ||
        reading_at(&in, search->at - 1)->kind == REDACT_DIGITS)
        return hit;
    return doubt(hit, hit.kind == REDACT_PLACE ? REDACT_BY_LOWER : REDACT_BY_AS_WORD);
}

/* A single word that also appears in the vignette is kept.  If it is the writer's own name, a redactor
 * decides. */
static struct hit judge_single(const struct search *search, const struct redact_entry *entry,
                               struct hit hit)
{
    const struct redact_token *first = token(search, 0);
    if (hit.tokens == 1 && redact_is_allowed(search->allowed, &first->word)) {
        if (entry->kind != REDACT_NAME)
            return (struct hit){0};
        hit.rule = REDACT_BY_ALLOWED;
        hit.certain = false;
    } else if (hit.tokens == 1 && (first->is.ordinary || first->lists >> LIST_ALSO_NAME & 1)) {
        return judge_word(search, hit);
    } else if (!has_capital(search, hit.tokens)) {
        hit.rule = REDACT_BY_LOWER;
        hit.certain = false;
    }
    return hit;
}

static bool is_name(const struct redact_entry *entry)
{
    return entry->kind == REDACT_NAME || entry->kind == REDACT_PERSON;
}

static struct hit match_whole(const struct search *search, const struct redact_entry *entry)
{
    bool plural = false;
    struct hit hit = {.kind = entry->kind, .rule = REDACT_BY_WHOLE, .certain = true};
    hit.tokens = match_letters(search, entry, &plural);
    if (!hit.tokens)
        return hit;
    if (plural)
        hit.rule = REDACT_BY_PLURAL;
    else if (entry->part)
        hit.rule = REDACT_BY_PART;
    return entry->count == 1 ? judge_single(search, entry, hit) : hit;
}

static bool may_be_near(const struct redact_word *a, const struct redact_word *b)
{
    return a->length >= REDACT_NEAR_MIN && b->length >= REDACT_NEAR_MIN && redact_is_near(a, b);
}

/* Matches word by word, allowing one typo in each long word. */
static struct hit match_near(const struct search *search, const struct redact_entry *entry)
{
    struct hit hit = {.kind = entry->kind, .rule = REDACT_BY_NEAR};
    for (uint8_t w = 0; w < entry->count; w++) {
        const struct redact_token *here = token(search, w);
        if (!here || here->kind != REDACT_LETTERS ||
            !is_joined(search, w, entry->after_period >> w & 1))
            return (struct hit){0};
        if (redact_is_same(&here->word, &entry->words[w]))
            continue;
        bool is_word = entry->count == 1 && here->is.ordinary &&
                       (!here->capital || here->opens || search->at == 0);
        if (is_word || !may_be_near(&here->word, &entry->words[w]) ||
            redact_is_allowed(search->allowed, &here->word))
            return (struct hit){0};
        hit.tokens = entry->count; /* only a typo makes this a near match */
    }
    return hit;
}

/* "A. E.", "AE", "BSFC": first letters, of every word or of all but small ones. */
static struct hit match_initials(const struct search *search, const struct redact_entry *entry)
{
    const struct redact_token *first = token(search, 0);
    struct hit hit = {.kind = entry->kind, .rule = REDACT_BY_INITIALS};
    bool named = is_name(entry);
    if (entry->count < (named ? 2 : 3) || !first->capital)
        return (struct hit){0};
    if (first->capitals && first->word.length == entry->count) {
        for (uint8_t w = 0; w < entry->count; w++) {
            if (first->word.letters[w] != entry->words[w].letters[0])
                return (struct hit){0};
        }
        hit.tokens = 1;
        hit.certain = !named;
        return hit;
    }
    for (uint8_t w = 0; w < entry->count; w++) {
        const struct redact_token *here = token(search, w);
        if (!here || here->kind != REDACT_LETTERS || here->word.length != 1 || !here->capital ||
            !is_joined(search, w, false) || here->word.letters[0] != entry->words[w].letters[0])
            return (struct hit){0};
        hit.certain |= here->stop;
    }
    hit.tokens = entry->count;
    return hit;
}

/* "A.Q." or "AQ" for "Dr. Avery Zoe Quill": people sign with their first initial and any of the later ones. */
static struct hit match_some_initials(const struct search *search, const struct redact_entry *entry)
{
    const struct redact_token *first = token(search, 0);
    /* The initials are the letters of one token if that is all capitals ("AQ"), and otherwise one token each
     * ("A.Q."). `found` counts those that have matched.  The name's small words, such as titles, are skipped. */
    uint32_t found = 0;
    if (!is_name(entry) || entry->part || !first->capital ||
        redact_is_allowed(search->allowed, &first->word))
        return (struct hit){0};
    for (uint8_t w = 0; w < entry->count; w++) {
        const struct redact_token *here = token(search, first->capitals ? 0 : found);
        uint32_t letter = first->capitals ? found : 0;
        if (here && here->kind == REDACT_LETTERS && here->capital &&
            (first->capitals ? letter < here->word.length
                             : here->word.length == 1 && is_joined(search, found, false)) &&
            here->word.letters[letter] == entry->words[w].letters[0] && !(entry->small >> w & 1))
            found++;
        else if (!found && !(entry->small >> w & 1))
            break;
    }
    if (found < 2 || (first->capitals && found < first->word.length))
        return (struct hit){0};
    return (struct hit){first->capitals ? 1 : found, entry->kind, REDACT_BY_SHORT, false};
}

/* "Quill" for "Quillington", or "Marie" for "Annemarie".  An ordinary word counts only with a capital inside a sentence. */
static struct hit match_cut_name(const struct search *search, const struct redact_entry *entry)
{
    enum { BEGINNING_MIN = 3, ENDING_MIN = 4 };
    const struct redact_token *here = token(search, 0);
    const struct redact_word *word = &here->word, *name = &entry->words[0];
    bool is_word = (here->is.ordinary || here->is.foreign) &&
                   (!here->capital || here->capitals || here->opens || search->at == 0);
    if (!is_name(entry) || entry->count != 1 || is_word || word->length >= name->length)
        return (struct hit){0};
    bool is_cut = (word->length >= BEGINNING_MIN && common_beginning(word, name) == word->length) ||
                  (word->length >= ENDING_MIN &&
                   is_same_rest(word, 0, name, (uint8_t)(name->length - word->length)));
    return (struct hit){is_cut && !redact_is_allowed(search->allowed, word), entry->kind,
                        REDACT_BY_SHORT, false};
}

/* A nickname or short form may be anyone's, so it is never certain.  It is left alone if it is a
 * name from the vignette, or is used as an ordinary word. */
static struct hit match_short_form(const struct search *search, const struct redact_entry *entry)
{
    struct hit hit = match_whole(search, entry);
    return hit.rule == REDACT_BY_PLURAL || hit.rule == REDACT_BY_ALLOWED ||
                   hit.rule == REDACT_BY_AS_WORD
               ? (struct hit){0}
               : doubt(hit, REDACT_BY_SHORT);
}

/* Matches the first two words of a workplace's longer name.  If both are common words, they count only where the
 * second has a capital. */
static struct hit match_beginning(const struct search *search, const struct redact_entry *entry)
{
    struct redact_entry shorter;
    bool plural = false;
    struct hit hit = {.kind = entry->kind, .rule = REDACT_BY_BEGINNING};
    if (entry->count < 3 || is_name(entry))
        return (struct hit){0};
    memcpy(&shorter, entry, sizeof shorter);
    shorter.count = 2;
    hit.tokens = match_letters(search, &shorter, &plural);
    const struct reading in = {.text = search->text};
    for (uint32_t i = 0; i < hit.tokens; i++) {
        if (!reading_is(&in, search->at + i, "SMALL|GENERIC|OF_ORGANIZATION") ||
            (i && token(search, i)->capital))
            return hit;
    }
    return (struct hit){0};
}

/* Matches the lowercase first word of a longer name after a word such as "at": "at lakeside". */
static struct hit match_first_word(const struct search *search, const struct redact_entry *entry)
{
    const struct reading in = {.text = search->text};
    bool is_match = entry->count > 1 && !is_name(entry) && !token(search, 0)->capital &&
                    redact_is_same(&token(search, 0)->word, &entry->words[0]) &&
                    reading_is(&in, search->at - 1, "at|BEFORE_PLACE") &&
                    !reading_is(&in, search->at, "SMALL|GENERIC|OF_ORGANIZATION");
    return (struct hit){is_match, entry->kind, REDACT_BY_BEGINNING, false};
}

/* ---- numbers ---- */

static uint32_t read_digits(const struct search *search, uint32_t digits[static 2 * REDACT_WORD],
                            uint32_t *count)
{
    uint32_t taken = 0;
    *count = 0;
    for (;; taken++) {
        const struct redact_token *here = token(search, taken);
        if (!here || here->kind != REDACT_DIGITS || !is_joined(search, taken, false))
            return taken;
        for (uint8_t i = 0; i < here->word.length; i++) {
            if (*count == 2 * REDACT_WORD)
                return taken;
            digits[(*count)++] = here->word.letters[i];
        }
    }
}

/* Whether the digits are this phone number, with or without its country and area codes. */
static bool ends_alike(const struct redact_word *phone, const uint32_t *digits, uint32_t count)
{
    uint32_t shorter = phone->length < count ? phone->length : count;
    if (shorter < REDACT_PHONE_MIN)
        return false;
    return memcmp(phone->letters + phone->length - shorter, digits + count - shorter,
                  shorter * sizeof digits[0]) == 0;
}

static bool is_a_phone(const struct redact_dictionary *dictionary, const uint32_t *digits,
                       uint32_t count)
{
    for (int32_t i = 0; i < dictionary->count; i++) {
        const struct redact_entry *entry = &dictionary->entries[i];
        if (entry->digits && ends_alike(&entry->words[0], digits, count))
            return true;
    }
    return false;
}

/* Two numbers may stand side by side, so every shorter run is tried too. */
static struct hit match_digits(const struct search *search,
                               const struct redact_dictionary *dictionary)
{
    uint32_t digits[2 * REDACT_WORD];
    uint32_t all = 0;
    struct hit hit = {.kind = REDACT_CONTACT, .rule = REDACT_BY_DIGITS};
    hit.tokens = read_digits(search, digits, &all);
    uint32_t count = all;
    for (uint32_t tokens = hit.tokens; tokens > 0; tokens--) {
        if (is_a_phone(dictionary, digits, count))
            return (struct hit){tokens, REDACT_CONTACT, REDACT_BY_PHONE, true};
        count -= token(search, tokens - 1)->word.length;
    }
    return all >= REDACT_DIGITS_MIN ? hit : (struct hit){0};
}

/* ---- signatures ---- */

/* Whether the token is one letter that begins another word of the writer's name than `name`. */
static bool is_own_initial(const struct redact_dictionary *dictionary,
                           const struct redact_token *letter, const struct redact_token *name)
{
    if (letter->kind != REDACT_LETTERS || letter->word.length != 1 ||
        (name->capital && !letter->capital))
        return false;
    for (int32_t i = 0; i < dictionary->count; i++) {
        const struct redact_entry *entry = &dictionary->entries[i];
        for (uint8_t w = 0; entry->kind == REDACT_NAME && w < entry->count; w++) {
            if (entry->words[w].letters[0] == letter->word.letters[0] && !(entry->small >> w & 1) &&
                !redact_is_same(&entry->words[w], &name->word))
                return true;
        }
    }
    return false;
}

/* Counts the writer's initials right after the name at this index: one in "Beth I.", and none in "Beth. I would",
 * "as Beth I would", or "Will I?". */
static uint32_t count_initials_after(const struct reading *in,
                                     const struct redact_dictionary *dictionary, uint32_t name)
{
    for (uint32_t count = 0;; count++) {
        uint32_t at = name + 1 + count;
        const struct redact_token *letter = reading_at(in, at);
        bool is_beside = count ? letter->gap <= REDACT_GAP_SPACE
                               : letter->gap == REDACT_GAP_SPACE && !letter->sign;
        if (!is_beside || letter->new_line || reading_is_one_letter_word(in, at) ||
            !is_own_initial(dictionary, letter, reading_at(in, name)))
            return count;
    }
}

static bool has_sentence_after(const struct reading *in, uint32_t index)
{
    for (uint32_t at = index + 1; at <= index + SENTENCE_WORDS && !reading_opens(in, at); at++) {
        if (reading_at(in, at)->kind == REDACT_LETTERS && !reading_at(in, at)->capital &&
            !reading_is(in, at, "of|at|de"))
            return true;
    }
    return false;
}

static bool is_label(const struct reading *in, uint32_t letter)
{
    return reading_is(in, letter - 1, "plan|option|part|question|vignette|vitamin") &&
           reading_goes_on(in, letter);
}

/* Whether the writer's initial stands right before the name.  A letter that may label something, as in "A. Wren is
 * afraid" or "plan A. Wren cries", counts only if no sentence follows. */
static bool has_initial_before(const struct reading *in, const struct redact_dictionary *dictionary,
                               uint32_t index)
{
    const struct redact_token *name = reading_at(in, index), *letter = reading_at(in, index - 1);
    bool may_be_label = letter->new_line || !letter->stop || is_label(in, index - 1);
    return name->gap <= REDACT_GAP_SPACE && !name->new_line &&
           is_own_initial(dictionary, letter, name) &&
           !(may_be_label && has_sentence_after(in, index));
}

/* The writer's name takes their initials after it along.  With an initial, or alone on the last line, it is neither
 * the vignette's name nor an ordinary word, so it goes unless a person keeps it. */
static struct hit judge_signature(const struct search *search,
                                  const struct redact_dictionary *dictionary, struct hit hit)
{
    const struct reading in = {.text = search->text};
    uint32_t at = search->at, initials = count_initials_after(&in, dictionary, at + hit.tokens - 1);
    bool is_last_line = at > 0 && token(search, 0)->new_line && !token(search, 1);
    bool is_signed = initials > 0 || is_last_line || has_initial_before(&in, dictionary, at);
    hit.tokens += initials;
    return is_signed && (hit.rule == REDACT_BY_ALLOWED || hit.rule == REDACT_BY_AS_WORD)
               ? doubt(hit, REDACT_BY_PART)
               : hit;
}

/* ---- the text ---- */

/* Certain before uncertain, longer before shorter, the writer's own before others. */
static bool is_better(const struct hit *a, const struct hit *b)
{
    if (!a->tokens || !b->tokens)
        return a->tokens > 0;
    if (a->certain != b->certain)
        return a->certain;
    if (a->tokens != b->tokens)
        return a->tokens > b->tokens;
    return a->kind < b->kind;
}

/* A phrase is judged before it is compared, so that it cannot win against a person's name inside it. */
static void consider(const struct search *search, struct hit *best, struct hit hit)
{
    hit = judge_phrase(search, hit);
    if (is_better(&hit, best))
        *best = hit;
}

/* Marks a longer name that holds the writer's name or contact details, such as "Quillington Counseling", so that no
 * one can put it back. */
static struct hit judge_own(const struct search *search, const struct redact_dictionary *dictionary,
                            struct hit hit)
{
    if (!hit.certain || hit.kind == REDACT_NAME || hit.kind == REDACT_CONTACT)
        return hit;
    for (struct search inside = *search; inside.at < search->at + hit.tokens; inside.at++) {
        for (int32_t i = 0; i < dictionary->count; i++) {
            const struct redact_entry *entry = &dictionary->entries[i];
            if (entry->kind != REDACT_NAME && entry->kind != REDACT_CONTACT)
                continue;
            struct hit own = match_whole(&inside, entry);
            if (own.tokens && own.certain)
                hit.rule = REDACT_BY_OWN;
        }
    }
    return hit;
}

static struct hit best_of_words(const struct search *search,
                                const struct redact_dictionary *dictionary)
{
    struct hit best = {0};
    for (int32_t i = 0; i < dictionary->count; i++) {
        const struct redact_entry *entry = &dictionary->entries[i];
        if (entry->digits)
            continue;
        consider(search, &best, match_whole(search, entry));
        if (best.certain && best.tokens >= entry->count)
            continue;
        consider(search, &best, match_initials(search, entry));
        consider(search, &best, match_near(search, entry));
        consider(search, &best, match_beginning(search, entry));
        consider(search, &best, match_first_word(search, entry));
        consider(search, &best, match_some_initials(search, entry));
        consider(search, &best, match_cut_name(search, entry));
    }
    for (int32_t i = 0; !best.tokens && i < dictionary->short_count; i++)
        best = match_short_form(search, &dictionary->short_forms[i]);
    best = best.tokens ? judge_own(search, dictionary, judge_term(search, best)) : best;
    return best.tokens && best.kind == REDACT_NAME ? judge_signature(search, dictionary, best)
                                                   : best;
}

static struct hit find_hit(const struct search *search, const struct redact_dictionary *dictionary)
{
    switch ((enum redact_class)token(search, 0)->kind) {
    case REDACT_LETTERS:
        return best_of_words(search, dictionary);
    case REDACT_DIGITS:
        return match_digits(search, dictionary);
    case REDACT_ADDRESS:
        return (struct hit){1, REDACT_CONTACT, REDACT_BY_MAIL, true};
    case REDACT_URL:
        return (struct hit){1, REDACT_CONTACT, REDACT_BY_LINK, false};
    case REDACT_TOO_LONG:
        return (struct hit){1, REDACT_OTHER, REDACT_BY_LONG, false};
    }
    return (struct hit){0};
}

/* "A.  Example": an initial is removed together with the name after it. */
static uint32_t absorb_initial(const struct redact_text *text, uint32_t at, uint8_t kind)
{
    if (at == 0 || (kind != REDACT_NAME && kind != REDACT_PERSON))
        return text->tokens[at].begin;
    const struct redact_token *before = &text->tokens[at - 1];
    bool initial = before->kind == REDACT_LETTERS && before->word.length == 1 && before->capital &&
                   before->stop && text->tokens[at].gap <= REDACT_GAP_SPACE &&
                   !is_label(&(struct reading){.text = text}, at - 1);
    return initial ? before->begin : text->tokens[at].begin;
}

/* Appends a span, and returns the new count.  A certain span replaces the uncertain ones that it overlaps.  A span
 * that overlaps an earlier certain one is dropped.  Ordinary words give way to a doubt that overlaps them, because
 * the two would otherwise go or stay together. */
static uint32_t put_span(struct redact_span *spans, uint32_t count, struct redact_span span)
{
    while (span.certain && count > 0 && !spans[count - 1].certain &&
           spans[count - 1].end > span.begin)
        count--;
    if (count > 0 && spans[count - 1].end > span.begin) {
        const struct redact_span *last = &spans[count - 1];
        bool is_word = span.rule == REDACT_BY_AS_WORD, was_word = last->rule == REDACT_BY_AS_WORD;
        if (last->certain || last->end >= span.end || (is_word && !was_word))
            return count;
        if (is_word == was_word)
            span.begin = last->begin; /* merge overlapping uncertain spans */
        count--;
    }
    spans[count] = span;
    return count + 1;
}

uint32_t redact(const struct redact_dictionary *dictionary, const struct redact_allowed *allowed,
                const struct redact_text *text, struct redact_span *spans)
{
    struct search search = {.allowed = allowed, .text = text};
    uint32_t count = 0;
    while (search.at < text->count) {
        struct hit hit = find_hit(&search, dictionary);
        if (!hit.tokens) {
            search.at++;
            continue;
        }
        struct redact_span span = {.begin = absorb_initial(text, search.at, hit.kind),
                                   .end = text->tokens[search.at + hit.tokens - 1].end,
                                   .kind = hit.kind,
                                   .rule = hit.rule,
                                   .certain = hit.certain};
        /* The initial may already belong to a certain span, as in "A. Q. Example". */
        if (count > 0 && spans[count - 1].certain && spans[count - 1].end > span.begin)
            span.begin = text->tokens[search.at].begin;
        count = put_span(spans, count, span);
        search.at += hit.certain ? hit.tokens : 1;
    }
    return count;
}
