/* Shortens an employer's name.  The exam program compares only hashes, so the writer's spelling and the reader's must
 * come to the same letters, each without sight of the other.  Like redaction, this takes the first two words, and uses
 * redact_words.def to tell common words from distinctive ones.
 *
 * Two words are enough if the second is distinctive: "Bright Harbor Children & Families" gives "Bright Harbor".
 * Otherwise more are taken: "Mockford Child and Family Services" gives "Mockford Child Family". Common words alone,
 * as in "Family Services", give no short name. Neither does a town that is in the writer's profile or entries. If
 * the town is not on record, "Instance Falls Pediatrics" bars a reader at "Instance Falls Public Schools". Initials,
 * typos, a town before the name, and one word of a longer name are not recognized. Papers that were stored without
 * short names get none, because a new token could leave out a locked sheet. */
#include "conflict_short_name.h"

#include "redact_fold.h"
#include "redact_reading.h"

#include <glib.h>
#include <string.h>

enum { WORDS_MAX = 16, ENOUGH_WORDS = 3 };

struct word {
    char text[4 * REDACT_WORD + 1];
    bool follows_break; /* a comma, a parenthesis, a dash, or "in" stands before it */
    bool is_possessive;
};

#define ON(word, list) ((redact_lists_of((word)->text) >> LIST_##list & 1) != 0)

static bool is(const struct word *word, const char *text)
{
    return strcmp(word->text, text) == 0;
}

static bool follows_break(const struct redact_token *token)
{
    return token->gap == REDACT_GAP_HARD ||
           (token->gap == REDACT_GAP_SPACE && token->sign && strchr("(/-", token->sign));
}

static void spell_out(struct word *word)
{
    static const char *const rows[][2] = {{"st", "saint"},        {"mt", "mount"},
                                          {"ft", "fort"},         {"ctr", "center"},
                                          {"dept", "department"}, {"univ", "university"}};
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        if (is(word, rows[i][0]))
            (void)g_strlcpy(word->text, rows[i][1], sizeof word->text);
    }
}

/* Fills `words`, which start empty, and returns how many.  "McQuill", "O'Quill", and "Quill's" are one word each. */
static size_t cut_words(const char *name, struct word words[static WORDS_MAX])
{
    struct redact_tokens cut = {0};
    size_t count = 0;
    redact_cut(wf_bytes_of(name), &cut);
    for (uint32_t i = 0; i < cut.count && count < WORDS_MAX; i++) {
        const struct redact_token *token = &cut.tokens[i];
        g_autofree char *text =
            g_ucs4_to_utf8(token->word.letters, token->word.length, NULL, NULL, NULL);
        bool follows_apostrophe = token->gap == REDACT_GAP_TIGHT && token->sign == '\'';
        if (count == 0 || (token->gap > REDACT_GAP_NONE && !follows_apostrophe))
            words[count++].follows_break = follows_break(token);
        struct word *word = &words[count - 1];
        (void)g_strlcat(word->text, text ? text : "", sizeof word->text);
        word->is_possessive =
            (follows_apostrophe && g_strcmp0(text, "s") == 0) || is(word, "childrens");
    }
    for (size_t i = 0; i < count; i++)
        spell_out(&words[i]);
    redact_tokens_fini(&cut);
    return count;
}

static bool is_common(const struct word *word)
{
    return ON(word, SMALL) || ON(word, GENERIC) || ON(word, HARMLESS) || ON(word, ABSTRACT) ||
           ON(word, OF_ORGANIZATION) || ON(word, OF_WORKPLACE) || ON(word, PLACE_PREFIX) ||
           ON(word, BEFORE_TOWN) || ON(word, AFTER_TOWN);
}

static bool is_proper_name(const struct word *word)
{
    return word->text[0] && !is_common(word) && !redact_is_english(word->text);
}

/* "New Bedford", but not "New Horizons". */
static bool is_town_prefix(const struct word *word)
{
    return (ON(word, PLACE_PREFIX) || ON(word, BEFORE_TOWN)) && is_proper_name(word + 1);
}

/* Whether the word only completes its neighbor, as in "New Bedford", "Essex County", or "J. Quill". */
static bool is_half_a_word(const struct word *word)
{
    return is_town_prefix(word) || ON(word, AFTER_TOWN) ||
           (g_ascii_isalpha(word->text[0]) && !word->text[1]);
}

static bool is_in_or_at(const struct word *word)
{
    return ON(word, BEFORE_PLACE) || is(word, "at");
}

/* Whether a town or a branch begins here, after `counted` words of the name. */
static bool begins_addition(const struct word *word, size_t counted)
{
    return word->follows_break || is_in_or_at(word) ||
           (counted > 1 && (is_proper_name(word) || is_town_prefix(word)));
}

/* Whether a name can end with this word: "Quill Clinic" and "Quill Children's", but not "Quill School District" or
 * "Quill Department of Health" with their second. */
static bool ends_a_name(const struct word *word)
{
    return word->is_possessive || (ON(word, OF_ORGANIZATION) && !is(word, "school") &&
                                   !is(word + 1, "for") && !is(word + 1, "of"));
}

bool conflict_short_name(const char *employer, struct wf_buffer *short_name)
{
    struct word words[WORDS_MAX + 1] = {0}; /* the last word has an empty one after it */
    size_t count = cut_words(employer, words), taken = 0, counted = 0;
    bool is_distinctive = false;
    for (const struct word *word = words; word < words + count; word++) {
        /* Only a name of common words needs its town. */
        if (is_distinctive && begins_addition(word, counted))
            break;
        if (ON(word, LEFT_OUT) || is_in_or_at(word))
            continue;
        wf_buffer_append(short_name, word->text, strlen(word->text));
        taken++;
        if (is_half_a_word(word))
            continue;
        counted++;
        is_distinctive |= !is_common(word);
        bool is_enough = (counted > 1 && !is_common(word)) || counted >= ENOUGH_WORDS ||
                         (taken > 1 && ends_a_name(word));
        if (is_distinctive && is_enough)
            break;
    }
    explicit_bzero(words, sizeof words);
    return is_distinctive;
}
