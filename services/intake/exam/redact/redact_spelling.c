/* Notes on each token of an exam answer what kind of word it is, so that later rules can tell names from other words.
 * redact_look_up() guesses whether the answer is English or Spanish, and looks up each distinct word once, in
 * Hunspell's dictionaries and in the lists of redact_words.def.  In the token's `is`, a word is ordinary, a proper
 * name, foreign (of the other language), derived from a word by a common prefix or suffix, or a slip (a typo).  A token
 * is careless if its sentence begins without a capital.
 *
 * Words are known only in English and Spanish, so in any other language many harmless words are proposed. Intake
 * does not start without the packages hunspell-en-us and hunspell-es. */
#include "redact_fold.h"
#include "redact_reading.h"

#include <glib.h>
#include <hunspell.h>
#include <string.h>
#include <unistd.h>

enum { ENGLISH, SPANISH, LANGUAGES };
/* Limits the guessing: an unknown word takes hundreds of lookups, and an answer may be full of
 * them. */
enum { GUESSED_WORDS = 60, STEM_LETTERS = 4 };

static const struct {
    const char *affixes, *words, *package;
} files[LANGUAGES] = {
    {"/usr/share/hunspell/en_US.aff", "/usr/share/hunspell/en_US.dic", "hunspell-en-us"},
    {"/usr/share/hunspell/es_ES.aff", "/usr/share/hunspell/es_ES.dic", "hunspell-es"}};

int redact_find_spellers(struct wf_error *error)
{
    for (int i = 0; i < LANGUAGES; i++) {
        if (access(files[i].affixes, R_OK) || access(files[i].words, R_OK))
            return wf_fail(error, WF_CONFIG, "redaction cannot read %s; install the package %s",
                           files[i].words, files[i].package);
    }
    return 0;
}

/* A spell checker is loaded for the first essay, and is never freed. */
static Hunhandle *speller(int language)
{
    static Hunhandle *spellers[LANGUAGES];
    if (!spellers[language])
        spellers[language] = Hunspell_create(files[language].affixes, files[language].words);
    return spellers[language];
}

/* ---- one folded word ---- */

/* Each entry of redact_words.def, with a bit for every list that has it. */
static GHashTable *list_entries(void)
{
    static const char *const lists[LIST_COUNT] = {
#define REDACT_LIST(symbol, words) words,
#include "redact_words.def"
#undef REDACT_LIST
    };
    static GHashTable *entries;
    if (entries)
        return entries;
    entries = g_hash_table_new(g_str_hash, g_str_equal);
    for (unsigned i = 0; i < LIST_COUNT; i++) {
        g_auto(GStrv) words = g_strsplit(lists[i], "|", -1);
        for (char **word = words; *word; word++) {
            if (!g_hash_table_contains(entries, *word))
                (void)g_hash_table_insert(entries, g_strdup(*word), g_new0(uint64_t, 1));
            *(uint64_t *)g_hash_table_lookup(entries, *word) |= (uint64_t)1 << i;
        }
    }
    return entries;
}

uint64_t redact_lists_of(const char *word)
{
    g_autoptr(GString) entry = g_string_new(word);
    uint64_t bits = 0;
    for (size_t length = entry->len + 1; length-- > 0;) {
        const uint64_t *found = g_hash_table_lookup(list_entries(), entry->str);
        bits |= found ? *found : 0;
        g_string_append_c(g_string_truncate(entry, length), '*');
    }
    return bits;
}

static bool is_spelled(int language, const char *word)
{
    return Hunspell_spell(speller(language), word);
}

bool redact_is_english(const char *word)
{
    return is_spelled(ENGLISH, word);
}

/* Whether the dictionary has the word as a proper name.  A spell checker accepts any word with a capital, so only
 * the stem shows that it lists a name. */
static bool is_listed_name(int language, const char *word)
{
    g_autofree char *name = g_strdup(word);
    char **stems = NULL;
    bool is = false;
    name[0] = g_ascii_toupper(name[0]);
    int count = Hunspell_stem(speller(language), &stems, name);
    for (int i = 0; i < count; i++)
        is |= g_ascii_isupper(name[0]) && strcmp(stems[i], name) == 0;
    Hunspell_free_list(speller(language), &stems, count);
    return is;
}

/* Whether the word is spelled correctly once the `dropped` bytes from `at` on are replaced with `put`. */
static bool is_spelled_after_edit(int language, const char *word, size_t at, size_t dropped,
                                  const char *put)
{
    char changed[REDACT_WORD * 4 + 8];
    (void)g_snprintf(changed, sizeof changed, "%.*s%s%s", (int)at, word, put, word + at + dropped);
    return is_spelled(language, changed);
}

/* Whether the word is spelled correctly, in Spanish also after adding one accent.  Many people type Spanish without
 * its accents. */
static bool is_word(int language, const char *word)
{
    static const char plain[] = "aeiounu", *const marked[] = {"á", "é", "í", "ó", "ú", "ñ", "ü"};
    bool is = is_spelled(language, word);
    for (size_t at = 0; language == SPANISH && !is && word[at]; at++) {
        for (size_t i = 0; !is && plain[i]; i++)
            is = word[at] == plain[i] && is_spelled_after_edit(language, word, at, 1, marked[i]);
    }
    return is;
}

static bool is_stem(int language, const char *word, size_t length)
{
    g_autofree char *stem = g_strndup(word, length);
    return length >= STEM_LETTERS &&
           (is_word(language, stem) ||
            (language == ENGLISH && is_spelled_after_edit(language, stem, length, 0, "e")));
}

/* A Spanish diminutive, such as "zapatitos".  Short stems do not count: "Lupita" is a name. */
static bool is_diminutive(const char *word)
{
    const char *ending = g_strrstr(word, "it");
    return ending && ending - word >= STEM_LETTERS &&
           g_strv_contains((const char *[]){"ito", "ita", "itos", "itas", NULL}, ending) &&
           is_spelled_after_edit(SPANISH, word, (size_t)(ending - word), 2, "");
}

/* "Dysregulated", "unheld", "acompañarla": a word with a common beginning or ending. */
static bool is_derived(int language, const char *word)
{
    static const char *const beginnings[LANGUAGES][28] = {
        {"anti",  "bio",  "co",     "counter", "dis",   "dys",   "hyper", "hypo", "inter",
         "intra", "meta", "micro",  "mis",     "multi", "neuro", "non",   "over", "peri",
         "post",  "pre",  "psycho", "re",      "socio", "sub",   "trans", "un",   "under"},
        {"anti",  "auto", "co",   "contra", "des",   "hiper", "inter", "intra", "micro", "multi",
         "neuro", "peri", "post", "pre",    "psico", "re",    "sobre", "socio", "sub",   "trans"}};
    static const char *const endings[LANGUAGES][16] = {
        {"s", "ed", "ing", "ings", "ly", "ness", "ment", "able", "ity", "al", "ize", "izing",
         "ized", "ization", "ful"},
        {"mente", "la", "las", "le", "les", "lo", "los", "me", "nos", "se", "selo", "sela", "melo",
         "idad"}};
    size_t length = strlen(word);
    for (const char *const *beginning = beginnings[language]; *beginning; beginning++) {
        size_t cut = strlen(*beginning);
        if (g_str_has_prefix(word, *beginning) && length >= cut + STEM_LETTERS &&
            is_word(language, word + cut))
            return true;
    }
    for (const char *const *ending = endings[language]; *ending; ending++) {
        if (g_str_has_suffix(word, *ending) && is_stem(language, word, length - strlen(*ending)))
            return true;
    }
    return language == SPANISH && is_diminutive(word);
}

/* Whether this is a typo of a word: a letter added or missing, two swapped, or one that sounds
 * alike. */
static bool is_typo(int language, const char *word)
{
    static const char *const alike[] = {"aeiouy", "csz", "bv", "gj"};
    for (size_t at = 1; word[at - 1]; at++) {
        if (word[at] &&
            (is_spelled_after_edit(language, word, at, 1, "") ||
             (word[at + 1] &&
              is_spelled_after_edit(language, word, at, 2, (char[]){word[at + 1], word[at], 0}))))
            return true;
        for (char letter[2] = "a"; letter[0] <= 'z'; letter[0]++) {
            bool sounds_alike = false;
            for (size_t i = 0; word[at] && i < G_N_ELEMENTS(alike); i++)
                sounds_alike |= strchr(alike[i], letter[0]) && strchr(alike[i], word[at]);
            if (is_spelled_after_edit(language, word, at, 0, letter) ||
                (sounds_alike && is_spelled_after_edit(language, word, at, 1, letter)))
                return true;
        }
    }
    return false;
}

/* ---- an answer ---- */

struct lookup {
    struct wf_bytes text;
    int language, guesses;
};

static void look_up_word(struct lookup *lookup, struct redact_token *token)
{
    int own = lookup->language, other = own == ENGLISH ? SPANISH : ENGLISH;
    g_autofree char *word =
        g_ucs4_to_utf8(token->word.letters, token->word.length, NULL, NULL, NULL);
    g_autofree char *written =
        g_utf8_strdown((const char *)lookup->text.data + token->begin, token->end - token->begin);
    struct redact_knowledge *is = &token->is;
    token->lists = word ? redact_lists_of(word) : 0;
    is->proper = token->lists >> LIST_SELDOM_WORD & 1;
    if (is->proper || token->kind != REDACT_LETTERS || !word || !word[0])
        return;
    is->ordinary = token->lists >> LIST_SMALL & 1 || is_spelled(own, written) || is_word(own, word);
    is->proper = is_listed_name(own, written);
    if (is->ordinary || is->proper)
        return;
    is->foreign = is_spelled(other, written);
    is->proper = !is->foreign && (is_listed_name(other, written) || is_listed_name(ENGLISH, word));
    if (is->proper || !g_str_is_ascii(word) || lookup->guesses++ >= GUESSED_WORDS)
        return;
    is->derived = is_derived(own, word);
    is->slip = !is->derived && !is->foreign && is_typo(own, word);
}

/* Guesses each answer's language from its words, since a paper has one tag for all its answers. */
static int language_of(const struct reading *in)
{
    int lead = 0;
    for (uint32_t i = 0; i < in->text->count; i++)
        lead += reading_is(in, i, "el|la|que|de|y|en|mi|con|una|es") -
                reading_is(in, i, "the|and|to|of|i|in|my|with|is|at");
    return lead > 0 ? SPANISH : ENGLISH;
}

static guint hash_of(const void *key)
{
    const struct redact_word *word = key;
    guint hash = 0;
    for (uint8_t i = 0; i < word->length; i++)
        hash = hash * 33 + word->letters[i];
    return hash;
}

static gboolean is_same(const void *one, const void *other)
{
    return redact_is_same(one, other);
}

void redact_look_up(struct wf_bytes text, const char *terms, struct redact_tokens *cut)
{
    const struct reading in = {.text = &(struct redact_text){cut->tokens, cut->count}};
    struct lookup lookup = {.text = text, .language = language_of(&in)};
    g_autoptr(GHashTable) first_tokens = g_hash_table_new(hash_of, is_same);
    /* The first loop collects what is known of each word on its first token, and the second copies that to the
     * others. */
    redact_mark_terms(terms, cut);
    for (uint32_t i = 0; i < cut->count; i++) {
        struct redact_token *token = &cut->tokens[i],
                            *first = g_hash_table_lookup(first_tokens, &token->word);
        if (!first) {
            first = token;
            look_up_word(&lookup, token);
            (void)g_hash_table_insert(first_tokens, &token->word, token);
        }
        token->is.first_index = (uint32_t)(first - cut->tokens);
        first->is.seen_lower |= !token->capital;
        first->is.seen_capital |= i > 0 && token->capital && !token->capitals && !token->opens &&
                                  !token->term_words && !token[-1].capital;
    }
    bool is_careless = false;
    for (uint32_t i = 0; i < cut->count; i++) {
        struct redact_token *token = &cut->tokens[i];
        token->lists = cut->tokens[token->is.first_index].lists;
        token->is = cut->tokens[token->is.first_index].is;
        if (i == 0 || token->new_line ||
            (token->sign == '.' && token->gap > REDACT_GAP_TIGHT && reading_opens(&in, i)))
            is_careless = !token->capital;
        token->is_careless = is_careless;
    }
}
