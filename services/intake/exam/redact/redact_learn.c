/* Builds the dictionary for which redact_core.c searches an answer.  redact_learn() adds a name as one entry of folded
 * words.  For a person's name it also adds each part alone, and common nicknames as short forms, which only give
 * uncertain hits.  The end of the file lists the vignette's names, which an answer may use, and normalizes a text for
 * conflict tokens. */
#include "redact_fold.h"

#include "redact_reading.h"
#include "wf_names.h"

#include <glib.h>
#include <string.h>

/* Titles and particles, which identify no one. */
static const char *const small_words[] = {
    "a",  "an",  "and", "at", "da", "de", "del", "der",  "dr", "for", "in", "la",  "le", "miss",
    "mr", "mrs", "ms",  "mx", "of", "on", "or",  "prof", "st", "the", "to", "van", "von"};

static bool is_small(const struct redact_word *word)
{
    for (size_t i = 0; i < sizeof small_words / sizeof small_words[0]; i++) {
        size_t length = strlen(small_words[i]);
        bool same = length == word->length;
        for (size_t k = 0; same && k < length; k++)
            same = word->letters[k] == (unsigned char)small_words[i][k];
        if (same)
            return true;
    }
    return false;
}

static struct redact_entry *new_entry(struct redact_dictionary *dictionary, enum redact_kind kind)
{
    if (dictionary->count == REDACT_ENTRIES)
        return NULL;
    struct redact_entry *entry = &dictionary->entries[dictionary->count++];
    memset(entry, 0, sizeof *entry);
    entry->kind = (uint8_t)kind;
    return entry;
}

static bool is_same(const struct redact_entry *a, const struct redact_entry *b)
{
    bool same = a->kind == b->kind && a->count == b->count;
    for (uint8_t i = 0; same && i < a->count; i++)
        same = a->words[i].length == b->words[i].length &&
               memcmp(a->words[i].letters, b->words[i].letters,
                      a->words[i].length * sizeof a->words[i].letters[0]) == 0;
    return same;
}

/* `entry` is the dictionary's last entry, which the loop leaves out. */
static bool repeats_earlier_entry(const struct redact_dictionary *dictionary,
                                  const struct redact_entry *entry)
{
    for (int32_t i = 0; i + 1 < dictionary->count; i++) {
        if (is_same(&dictionary->entries[i], entry))
            return true;
    }
    return false;
}

static bool add_words(struct redact_dictionary *dictionary, enum redact_kind kind,
                      const struct redact_token *tokens, uint32_t count, bool part)
{
    struct redact_entry *entry = new_entry(dictionary, kind);
    if (!entry)
        return false;
    entry->part = part;
    for (uint32_t i = 0; i < count && entry->count < REDACT_WORDS; i++) {
        if (tokens[i].kind != REDACT_LETTERS)
            continue;
        entry->small |= (uint16_t)(is_small(&tokens[i].word) << entry->count);
        if (i > 0 && tokens[i - 1].stop && tokens[i].gap == REDACT_GAP_SPACE)
            entry->after_period |= (uint16_t)(1 << entry->count);
        entry->words[entry->count++] = tokens[i].word;
    }
    if (entry->count == 0 || repeats_earlier_entry(dictionary, entry))
        dictionary->count--;
    return true;
}

static void add_short_form(struct redact_dictionary *dictionary, enum redact_kind kind,
                           const struct redact_word *word)
{
    if (dictionary->short_count < REDACT_SHORT_FORMS)
        dictionary->short_forms[dictionary->short_count++] =
            (struct redact_entry){.kind = (uint8_t)kind, .count = 1, .words = {*word}};
}

static void add_nicknames(struct redact_dictionary *dictionary, enum redact_kind kind,
                          const struct redact_word *word)
{
    g_autofree char *given = g_ucs4_to_utf8(word->letters, word->length, NULL, NULL, NULL);
    g_auto(GStrv) forms = wf_name_nicknames(given ? given : "");
    for (char **form = forms; *form; form++) {
        struct redact_word letters = {0};
        for (const char *at = *form; *at && letters.length < REDACT_WORD; at++)
            letters.letters[letters.length++] = (unsigned char)*at;
        add_short_form(dictionary, kind, &letters);
    }
}

bool redact_learn(struct redact_dictionary *dictionary, enum redact_kind kind, const char *name,
                  bool parts)
{
    struct redact_tokens cut = {0};
    redact_cut(wf_bytes_of(name), &cut);
    bool fits = add_words(dictionary, kind, cut.tokens, cut.count, false);
    /* Add each part of the name, except initials and small words.  A compound part also adds its pieces, of which
     * those with two letters are only short forms. */
    uint32_t from = 0;
    while (parts && fits && cut.count > 1 && from < cut.count) {
        uint32_t to = from + 1; /* a part goes to the next space: "Smith-Jones" is one */
        while (to < cut.count && cut.tokens[to].gap < REDACT_GAP_SPACE)
            to++;
        bool single = to == from + 1;
        if (!single || (cut.tokens[from].word.length > 1 && !is_small(&cut.tokens[from].word)))
            fits = add_words(dictionary, kind, &cut.tokens[from], to - from, true);
        for (uint32_t i = from; fits && !single && i < to; i++) {
            if (cut.tokens[i].word.length == 2 && !is_small(&cut.tokens[i].word))
                add_short_form(dictionary, kind, &cut.tokens[i].word);
            else if (cut.tokens[i].word.length > 2 && !is_small(&cut.tokens[i].word))
                fits = add_words(dictionary, kind, &cut.tokens[i], 1, true);
        }
        from = to;
    }
    for (uint32_t i = 0; parts && i < cut.count; i++)
        add_nicknames(dictionary, kind, &cut.tokens[i].word);
    redact_tokens_fini(&cut);
    return fits;
}

bool redact_learn_phone(struct redact_dictionary *dictionary, const char *phone)
{
    struct redact_entry *entry = new_entry(dictionary, REDACT_CONTACT);
    if (!entry)
        return false;
    entry->digits = true;
    entry->count = 1;
    for (const char *at = phone; *at && entry->words[0].length < REDACT_WORD; at++) {
        if (g_ascii_isdigit(*at))
            entry->words[0].letters[entry->words[0].length++] = (unsigned char)*at;
    }
    if (entry->words[0].length < REDACT_PHONE_MIN)
        dictionary->count--;
    return true;
}

void redact_allow(struct redact_allowed *allowed, const char *names)
{
    struct redact_tokens cut = {0};
    redact_cut(wf_bytes_of(names), &cut);
    for (uint32_t i = 0; i < cut.count && allowed->count < REDACT_ALLOWED; i++) {
        if (cut.tokens[i].kind == REDACT_LETTERS)
            allowed->words[allowed->count++] = cut.tokens[i].word;
    }
    redact_tokens_fini(&cut);
}

/* A word with a capital is a name if no dictionary has it, or if it stands inside a sentence and is no common word. */
static bool is_vignette_name(const struct reading *in, uint32_t at)
{
    const struct redact_token *word = reading_at(in, at);
    bool is_common = word->lists != 0 && !IS(in, at, ALSO_NAME);
    return word->kind == REDACT_LETTERS && word->capital && !word->capitals &&
           word->word.length > 1 && !is_common && (!word->is.ordinary || !reading_opens(in, at));
}

void redact_allow_prompt(struct redact_allowed *allowed, const struct wf_exam_prompt *prompt)
{
    struct redact_tokens cut = {0};
    for (int32_t i = 0; i < prompt->name_count; i++)
        redact_allow(allowed, prompt->names[i]);
    redact_cut(wf_bytes_of(prompt->vignette), &cut);
    redact_look_up(wf_bytes_of(prompt->vignette), NULL, &cut);
    const struct reading in = {.text = &(struct redact_text){cut.tokens, cut.count}};
    for (uint32_t i = 0; i < cut.count && allowed->count < REDACT_ALLOWED; i++) {
        if (is_vignette_name(&in, i) && !redact_is_allowed(allowed, &cut.tokens[i].word))
            allowed->words[allowed->count++] = cut.tokens[i].word;
    }
    redact_tokens_fini(&cut);
}

void redact_normal_text(const char *text, struct wf_buffer *normal)
{
    struct redact_tokens cut = {0};
    redact_cut(wf_bytes_of(text), &cut);
    for (uint32_t i = 0; i < cut.count; i++) {
        const struct redact_word *word = &cut.tokens[i].word;
        if (cut.tokens[i].kind != REDACT_LETTERS && cut.tokens[i].kind != REDACT_DIGITS)
            continue;
        if (normal->length && cut.tokens[i].gap > REDACT_GAP_NONE)
            wf_buffer_append(normal, " ", 1);
        for (uint8_t k = 0; k < word->length; k++) {
            char utf8[6];
            wf_buffer_append(normal, utf8, (size_t)g_unichar_to_utf8(word->letters[k], utf8));
        }
    }
    redact_tokens_fini(&cut);
}
