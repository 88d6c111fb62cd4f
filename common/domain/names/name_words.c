/* Compares people's names, for searches and for telling whether two names may be one person's.  A name is folded to
 * lower case without accents, and its words are stored end to end, so a "run" of neighboring words is one span and "De
 * La Cruz" equals "Delacruz".
 *
 * name_search_match() pairs each word of a search with a word of the name: equal words first, then nicknames and
 * beginnings, and at most one typing error.  Initials, titles, and particles such as "van" need no partner. */
#include "name_words.h"

#include "typo/wf_typo.h"
#include "wf_name_lists.h"

#include <glib.h>
#include <string.h>

static const char particles[] =
    WF_NAME_PARTICLES "bin d das della den di du le mac mc o st ten ter";
static const char titles[] = WF_NAME_TITLES WF_NAME_GENERATIONS WF_NAME_CREDENTIALS "md";
static const char titles_before[] =
    WF_NAME_TITLES "dra doctor miss prof professor rev sr sra srta lic";
static const char endorsements[] = WF_NAME_ENDORSEMENTS;
/* One text, so that one search finds a word's rows.  A NUL stands before and after each row. */
static const char nicknames[] = "\0"
#define NICKNAMES(row) row "\0"
#include "nicknames.def"
#undef NICKNAMES
    ;

static bool equal(struct name_span a, struct name_span b)
{
    return a.length == b.length && memcmp(a.text, b.text, a.length) == 0;
}

static struct name_span take_word(const char **list)
{
    struct name_span word = {*list, 0};
    while (word.text[word.length] && word.text[word.length] != ' ')
        word.length++;
    *list += word.length + (word.text[word.length] == ' ');
    return word;
}

static bool is_among(struct name_span word, const char *list)
{
    while (*list) {
        if (equal(take_word(&list), word))
            return true;
    }
    return false;
}

bool wf_name_is_listed(const char *word, const char *list)
{
    return is_among((struct name_span){word, strlen(word)}, list);
}

/* ---- reading ---- */

char *wf_name_folded(const char *name)
{
    if (g_str_is_ascii(name))
        return g_ascii_strdown(name, -1);
    if (!g_utf8_validate(name, -1, NULL))
        return g_strdup("");
    char *decomposed = g_utf8_normalize(name, -1, G_NORMALIZE_NFKD);
    char *lower = g_utf8_casefold(decomposed, -1);
    GString *plain = g_string_new(NULL);
    for (const char *at = lower; *at; at = g_utf8_next_char(at)) {
        gunichar c = g_utf8_get_char(at);
        if (!g_unichar_ismark(c))
            g_string_append_unichar(plain, c);
    }
    g_free(decomposed);
    g_free(lower);
    return g_string_free(plain, FALSE);
}

/* Unicode counts the Hawaiian okina and similar apostrophes as letters. */
static bool is_letter(gunichar c)
{
    return g_unichar_isalnum(c) && (c < 0x2b9 || c > 0x2bf);
}

/* Spells out the Latin letters that Unicode does not split into a letter and an accent. */
static void append_letter(GString *letters, gunichar c)
{
    static const struct {
        gunichar letter;
        const char *plain;
    } spellings[] = {{U'æ', "ae"}, {U'ð', "d"}, {U'ø', "o"}, {U'þ', "th"}, {U'đ', "d"},
                     {U'ħ', "h"},  {U'ı', "i"}, {U'ł', "l"}, {U'œ', "oe"}};
    for (size_t i = 0; i < G_N_ELEMENTS(spellings); i++) {
        if (spellings[i].letter == c) {
            g_string_append(letters, spellings[i].plain);
            return;
        }
    }
    g_string_append_unichar(letters, c);
}

static bool is_latin(struct name_span word)
{
    for (size_t i = 0; i < word.length; i++) {
        if (!g_ascii_islower(word.text[i]))
            return false;
    }
    return true;
}

/* A search that has only initials, titles, and particles needs them all. */
static uint32_t optional_words(const struct name_words *words)
{
    uint32_t optional = words->particles;
    for (unsigned i = 0; i < words->count; i++) {
        struct name_span word = name_run(words, i, i);
        optional |= (uint32_t)((word.length == 1 && is_latin(word)) || is_among(word, titles)) << i;
    }
    return optional == (1u << words->count) - 1 ? 0 : optional;
}

struct name_words *name_words_read(const char *name)
{
    char *folded = g_strstrip(wf_name_folded(name));
    GString *letters = g_string_new(NULL);
    uint32_t starts[NAME_WORDS_MAX + 1] = {0};
    unsigned count = 0, before_comma = 0;
    bool in_word = false;
    for (const char *at = folded; *at; at = g_utf8_next_char(at)) {
        gunichar c = g_utf8_get_char(at);
        bool may_start = !in_word && count < NAME_WORDS_MAX;
        in_word = is_letter(c);
        before_comma = c == ',' && !before_comma ? count : before_comma;
        if (!in_word)
            continue;
        count += may_start;
        append_letter(letters, c);
        starts[count] = (uint32_t)letters->len;
    }
    size_t folded_size = strlen(folded) + 1;
    struct name_words *words = g_malloc0(sizeof *words + letters->len + 1 + folded_size);
    words->count = count;
    words->before_comma = before_comma ? before_comma : count;
    memcpy(words->starts, starts, sizeof starts);
    memcpy(words->letters, letters->str, letters->len);
    words->folded = memcpy(words->letters + letters->len + 1, folded, folded_size);
    for (unsigned i = 0; i < count; i++)
        words->particles |= (uint32_t)is_among(name_run(words, i, i), particles) << i;
    words->optional = optional_words(words);
    words->is_empty = !name[0];
    words->has_space = strchr(name, ' ');
    (void)g_string_free(letters, TRUE);
    g_free(folded);
    return words;
}

struct name_span name_run(const struct name_words *words, unsigned first, unsigned last)
{
    return (struct name_span){words->letters + words->starts[first],
                              words->starts[last + 1] - words->starts[first]};
}

unsigned name_after_particles(const struct name_words *words, unsigned first)
{
    while (first + 1 < words->count && (words->particles >> first & 1))
        first++;
    return first;
}

char *wf_name_last_first(const char *name)
{
    char *folded = wf_name_folded(name);
    GString *key = g_string_new(NULL), *word = g_string_new(NULL);
    bool after_particle = false, in_remark = false;
    for (const char *rest = folded; *rest;) {
        struct name_span part = take_word(&rest);
        const char *at = part.text;
        g_string_truncate(word, 0);
        for (; at < part.text + part.length && *at != ','; at = g_utf8_next_char(at)) {
            in_remark = *at == '(' || (in_remark && *at != ')');
            if (!in_remark && is_letter(g_utf8_get_char(at)))
                append_letter(word, g_utf8_get_char(at));
        }
        struct name_span letters = {word->str, word->len};
        if (word->len && !is_among(letters, titles) && !is_among(letters, endorsements)) {
            bool is_given_name = !key->len; /* "Al", "Van" */
            if (!after_particle)
                g_string_truncate(key, 0);
            g_string_append(key, word->str);
            after_particle = !is_given_name && word->len > 1 && is_among(letters, particles);
        }
        if (*at == ',')
            break;
    }
    g_string_append(g_string_append(key, " "), folded);
    (void)g_string_free(word, TRUE);
    g_free(folded);
    return g_string_free(key, FALSE);
}

const char *wf_name_after_titles(const char *name)
{
    size_t length = strcspn(name, ". ");
    const char *rest = name + length + strspn(name + length, ". ");
    g_autofree char *first = g_ascii_strdown(name, (gssize)length);
    return *rest && wf_name_is_listed(first, titles_before) ? wf_name_after_titles(rest) : name;
}

char *wf_name_before_comma(const char *name)
{
    return g_strndup(name, strcspn(name, ","));
}

char *wf_name_without_apostrophes(const char *name)
{
    GString *plain = g_string_new(name);
    (void)g_string_replace(plain, "'", "", 0);
    (void)g_string_replace(plain, "’", "", 0);
    return g_string_free(plain, FALSE);
}

char **wf_name_shorter_forms(const char *name)
{
    char **forms = g_new0(char *, 4), **form = forms;
    const char *first = strchr(name, ' '), *last = strrchr(name, ' ');
    if (!last || strpbrk(name, "0123456789"))
        return forms;
    if (first != last)
        *form++ = g_strdup_printf("%.*s%s", (int)(first - name), name, last);
    const char *hyphen = strchr(last, '-');
    if (hyphen && hyphen > last + 1 && hyphen[1]) {
        *form++ = g_strndup(name, (size_t)(hyphen - name));
        *form = g_strdup_printf("%.*s %s", (int)(last - name), name, hyphen + 1);
    }
    return forms;
}

/* Returns a new array of the words in one comma-separated part of a name, without initials, titles, and
 * credentials. A credential counts as a name only as the first word of the first part (`begins_name`). */
static GPtrArray *bare_words(const char *part, bool begins_name)
{
    g_autofree struct name_words *words = name_words_read(part);
    GPtrArray *bare = g_ptr_array_new_with_free_func(g_free);
    for (unsigned i = 0; i < words->count; i++) {
        struct name_span word = name_run(words, i, i);
        bool is_credential =
            is_among(word, titles) || is_among(word, endorsements) || is_among(word, "ph psy");
        bool is_extra = bare->len
                            ? is_credential
                            : is_among(word, titles_before) || (is_credential && !begins_name);
        if (word.length > 1 && !is_extra)
            g_ptr_array_add(bare, g_strndup(word.text, word.length));
    }
    return bare;
}

/* Adds "<given> <family>" for the first word of `first` with each word of `later`, from the last backward. A
 * particle is skipped unless it is the last word, and no word is paired with itself. */
static void add_pairs(GPtrArray *pairs, const GPtrArray *first, const GPtrArray *later)
{
    for (guint i = later->len; first->len && i > (first == later ? 1u : 0u); i--) {
        const char *word = later->pdata[i - 1];
        if (i == later->len || !wf_name_is_listed(word, particles))
            g_ptr_array_add(pairs, g_strconcat(first->pdata[0], " ", word, NULL));
    }
}

char **wf_name_pairs(const char *name)
{
    g_auto(GStrv) parts = g_strsplit(name, ",", 0);
    g_autoptr(GPtrArray) head = bare_words(parts[0] ? parts[0] : "", true);
    GPtrArray *pairs = g_ptr_array_new();
    add_pairs(pairs, head, head);
    for (guint i = 1; parts[0] && parts[i]; i++) {
        g_autoptr(GPtrArray) part = bare_words(parts[i], false);
        add_pairs(pairs, part, head);
        if (head->len > 1)
            add_pairs(pairs, part, part);
    }
    g_ptr_array_add(pairs, NULL);
    return (char **)g_ptr_array_free(pairs, FALSE);
}

static void add_nicknames(struct name_term *term)
{
    const char *end = nicknames + sizeof nicknames, *at = nicknames;
    size_t length = term->word.length;
    while (length && (at = memmem(at, (size_t)(end - at), term->word.text, length))) {
        const char *row = at;
        while (row[-1])
            row--;
        at += strlen(at);
        if (!is_among(term->word, row))
            continue;
        while (*row && term->nickname_count < NAME_NICKNAMES_MAX)
            term->nicknames[term->nickname_count++] = take_word(&row);
    }
}

char **wf_name_nicknames(const char *given)
{
    struct name_term term = {.word = {given, strlen(given)}};
    char **forms = g_new0(char *, NAME_NICKNAMES_MAX + 1), **form = forms;
    add_nicknames(&term);
    for (unsigned i = 0; i < term.nickname_count; i++) {
        if (!equal(term.nicknames[i], term.word))
            *form++ = g_strndup(term.nicknames[i].text, term.nicknames[i].length);
    }
    return forms;
}

static const struct name_term *term_read(struct name_term *term, const struct name_words *words,
                                         unsigned index)
{
    struct name_span word = name_run(words, index, index);
    term->word = word;
    term->may_be_mistyped =
        word.length >= 3 && word.length <= NAME_TYPO_LETTERS_MAX && is_latin(word);
    term->nickname_count = 0;
    add_nicknames(term);
    return term;
}

void name_search_read(struct name_search *search, const char *text)
{
    search->words = name_words_read(text);
    for (unsigned i = 0; i < search->words->count; i++)
        (void)term_read(&search->terms[i], search->words, i);
}

/* ---- matching ---- */

/* Each word of the name can be paired with only one word of the search. */
struct pairing {
    const struct name_words *name;
    uint32_t taken;
};

static uint32_t bits_of(unsigned first, unsigned last)
{
    return (2u << last) - (1u << first);
}

static bool take(struct pairing *pairing, unsigned first, unsigned last)
{
    if (pairing->taken & bits_of(first, last))
        return false;
    pairing->taken |= bits_of(first, last);
    return true;
}

static bool take_equal(struct pairing *pairing, struct name_span wanted)
{
    const struct name_words *name = pairing->name;
    for (unsigned first = 0; first < name->count; first++) {
        for (unsigned last = first; last < name->count; last++) {
            if (equal(name_run(name, first, last), wanted) && take(pairing, first, last))
                return true;
        }
    }
    return false;
}

static bool is_short_form(const struct name_term *term, struct name_span word)
{
    for (unsigned i = 0; i < term->nickname_count; i++) {
        if (equal(term->nicknames[i], word))
            return true;
    }
    word.length = MIN(word.length, term->word.length);
    return equal(term->word, word);
}

static bool is_mistyped(const struct name_term *term, struct name_span word)
{
    return term->may_be_mistyped && MAX(word.length, term->word.length) >= NAME_TYPO_LETTERS_MIN &&
           is_latin(word) &&
           wf_is_one_edit_apart(term->word.text, term->word.length, word.text, word.length);
}

static bool take_similar(struct pairing *pairing, const struct name_term *term,
                         bool (*is_similar)(const struct name_term *, struct name_span))
{
    const struct name_words *name = pairing->name;
    for (unsigned i = 0; i < name->count; i++) {
        unsigned last = name_after_particles(name, i);
        if ((is_similar(term, name_run(name, i, i)) && take(pairing, i, i)) ||
            (last != i && is_similar(term, name_run(name, i, last)) && take(pairing, i, last)))
            return true;
    }
    return false;
}

/* Returns a bit for each word of the search that the name does not have. */
static uint32_t pair_equal_words(struct pairing *pairing, const struct name_words *typed)
{
    uint32_t missing = 0;
    for (unsigned first = 0; first < typed->count;) {
        unsigned last = first;
        while (last < typed->count && !take_equal(pairing, name_run(typed, first, last)))
            last++;
        if (last < typed->count)
            first = last + 1;
        else
            missing |= 1u << first++;
    }
    return missing;
}

/* Without `terms`, it reads those that it needs.  The first often settles it. */
static enum wf_name_match match(const struct name_words *search, const struct name_term *terms,
                                const struct name_words *name)
{
    if (strstr(name->folded, search->folded))
        return WF_NAME_MATCHES;
    if (!search->count)
        return WF_NAME_OTHER;
    struct pairing pairing = {.name = name};
    uint32_t missing = pair_equal_words(&pairing, search);
    bool has_typo = false;
    for (unsigned i = 0; i < search->count; i++) {
        if (!((missing & ~search->optional) >> i & 1))
            continue;
        struct name_term room;
        const struct name_term *term = terms ? &terms[i] : term_read(&room, search, i);
        if (take_similar(&pairing, term, is_short_form))
            continue;
        if (has_typo || !take_similar(&pairing, term, is_mistyped))
            return WF_NAME_OTHER;
        has_typo = true;
    }
    return missing ? WF_NAME_NEAR : WF_NAME_MATCHES;
}

enum wf_name_match name_search_match(const struct name_search *search,
                                     const struct name_words *name)
{
    return match(search->words, search->terms, name);
}

static bool is_nicknamed(const struct name_search *search, struct name_span word)
{
    const struct name_term *term = search->terms;
    for (; term < search->terms + search->words->count; term++) {
        for (unsigned i = 0; i < term->nickname_count; i++) {
            if (equal(term->nicknames[i], word))
                return true;
        }
    }
    return false;
}

bool name_search_covers(const struct name_search *search, const struct name_words *name)
{
    struct pairing pairing = {.name = search->words};
    /* After one word, a comma is that of "Ruiz, Ana". */
    unsigned count = name->before_comma > 1 ? name->before_comma : name->count, paired = 0;
    for (unsigned i = 0; i < count; i++) {
        struct name_span word = name_run(name, i, i);
        if (word.length == 1 || is_among(word, titles) || is_among(word, titles_before) ||
            is_among(word, endorsements))
            continue;
        if (take_equal(&pairing, word) || is_nicknamed(search, word))
            paired += !(name->particles >> i & 1) || i == 0;
        else if (!(name->particles >> i & 1))
            return false;
    }
    return paired >= 2;
}

bool wf_name_has_last_name(const char *name, const char *search)
{
    g_autofree struct name_words *typed = name_words_read(wf_name_after_titles(search)),
                                 *words = name_words_read(wf_name_after_titles(name));
    struct pairing pairing = {.name = words, .taken = 1}; /* not the first name */
    return typed->count && take_equal(&pairing, name_run(typed, 0, typed->count - 1)) &&
           pairing.taken >> words->before_comma == 0;
}

enum wf_name_match name_words_compare(const struct name_words *search,
                                      const struct name_words *name)
{
    return match(search, NULL, name);
}

bool name_words_are_alike(const struct name_words *one, const struct name_words *other)
{
    if (one->is_empty || other->is_empty)
        return false;
    enum wf_name_match there = match(one, NULL, other);
    if (there == WF_NAME_MATCHES && one->has_space)
        return true;
    enum wf_name_match back = match(other, NULL, one);
    return (there != WF_NAME_OTHER && back != WF_NAME_OTHER) ||
           (back == WF_NAME_MATCHES && other->has_space);
}

bool name_words_are_same(const struct name_words *one, const struct name_words *other)
{
    return one->count > 0 && memcmp(one->starts, other->starts, sizeof one->starts) == 0 &&
           strcmp(one->letters, other->letters) == 0;
}

enum wf_name_match wf_name_compare(const char *search, const char *name)
{
    g_autofree struct name_words *typed = name_words_read(search), *words = name_words_read(name);
    return name_words_compare(typed, words);
}

bool wf_names_are_alike(const char *one, const char *other)
{
    g_autofree struct name_words *left = name_words_read(one), *right = name_words_read(other);
    return name_words_are_alike(left, right);
}

bool wf_names_are_same(const char *one, const char *other)
{
    g_autofree struct name_words *left = name_words_read(one), *right = name_words_read(other);
    return name_words_are_same(left, right);
}

bool wf_names_lead_to_one(const char *one, const char *other)
{
    g_auto(GStrv) ours = wf_name_pairs(one), theirs = wf_name_pairs(other);
    return ours[0] && theirs[0] &&
           (g_strv_contains((const char *const *)theirs, ours[0]) ||
            g_strv_contains((const char *const *)ours, theirs[0]));
}

static char *without_titles(const char *name)
{
    g_autofree char *head = wf_name_before_comma(name);
    g_autofree struct name_words *words = name_words_read(head);
    unsigned first = 0;
    while (first < words->count && is_among(name_run(words, first, first), titles_before))
        first++;
    return g_strdup(first + 1 < words->count ? words->letters + words->starts[first] : "");
}

bool wf_names_differ_only_in_titles(const char *one, const char *other)
{
    g_autofree char *ours = without_titles(one), *theirs = without_titles(other);
    return wf_names_are_same(one, other) || (ours[0] && strcmp(ours, theirs) == 0);
}

char **wf_name_searches(const char *typed)
{
    g_autofree char *joined = wf_name_without_apostrophes(typed);
    g_auto(GStrv) pairs = wf_name_pairs(typed), joined_pairs = wf_name_pairs(joined);
    g_autoptr(GStrvBuilder) searches = g_strv_builder_new();
    g_strv_builder_addv(searches, (const char **)pairs);
    if (strcmp(joined, typed) != 0)
        g_strv_builder_addv(searches, (const char **)joined_pairs);
    if (!pairs[0] && typed[0])
        g_strv_builder_add(searches, wf_name_after_titles(joined));
    return g_strv_builder_end(searches);
}

bool wf_name_may_be_meant(const char *name, const char *typed)
{
    g_auto(GStrv) pairs = wf_name_pairs(typed);
    if (!pairs[0])
        return wf_name_has_last_name(name, typed);
    g_autofree char *ours = wf_name_without_apostrophes(name),
                    *theirs = wf_name_without_apostrophes(typed);
    return wf_names_lead_to_one(typed, name) || wf_names_lead_to_one(theirs, ours) ||
           wf_names_differ_only_in_titles(typed, name);
}
