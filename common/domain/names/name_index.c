/* An inverted index for searching people by name.  A name is listed under each run of two to four bytes of its letters
 * (a "gram"), which finds parts of words, under each whole word, which finds nicknames and corrected typing errors, and
 * under each initial.  A search intersects the lists of its words, the "postings", and has name_words.c judge each
 * candidate.  Keys are hashes, so a collision only adds a candidate. */
#include "name_words.h"

#include "hash/wf_fnv.h"
#include "wf_name_found.h"
#include "wf_name_letters.h"

#include <glib.h>
#include <string.h>

enum {
    GRAM_MIN = 2,
    GRAM_MAX = 4,
    IDS_PER_MATCH = 64 /* about how many IDs can be read in the time it takes to judge a name */
};
enum key_kind { KEY_GRAM = 1, KEY_WORD, KEY_INITIAL };

struct postings {
    uint32_t key; /* first, for g_int_hash */
    uint32_t count, capacity, removed;
    uint32_t *ids; /* a name is listed once for each time it has the key */
};

struct slot {
    struct name_words *words; /* NULL once removed */
    void *owner;
};

struct wf_names {
    GHashTable *postings;
    struct slot *slots; /* by ID; never reused, since postings may still list a removed name */
    uint32_t count, capacity;
};

static void free_postings(void *postings)
{
    g_free(((struct postings *)postings)->ids);
    g_free(postings);
}

struct wf_names *wf_names_create(void)
{
    struct wf_names *names = g_malloc0(sizeof *names);
    names->postings = g_hash_table_new_full(g_int_hash, g_int_equal, free_postings, NULL);
    return names;
}

void wf_names_destroy(struct wf_names **names)
{
    struct wf_names *old = *names;
    if (!old)
        return;
    for (uint32_t id = 0; id < old->count; id++)
        g_free(old->slots[id].words);
    g_hash_table_destroy(old->postings);
    g_free(old->slots);
    g_free(old);
    *names = NULL;
}

static uint32_t key_with(uint32_t hash, struct name_span more)
{
    for (size_t i = 0; i < more.length; i++)
        hash = wf_fnv32_byte(hash, (uint8_t)more.text[i]);
    return hash;
}

static uint32_t key_of(enum key_kind kind, struct name_span span)
{
    return key_with(wf_fnv32_byte(WF_FNV32_START, (uint8_t)kind), span);
}

static struct postings *postings_of(const struct wf_names *names, uint32_t key)
{
    return g_hash_table_lookup(names->postings, &key);
}

/* ---- changes ---- */

static void each_key(struct wf_names *names, const struct name_words *words,
                     void (*visit)(struct wf_names *, uint32_t key))
{
    for (size_t length = GRAM_MIN; length <= GRAM_MAX; length++) {
        for (size_t at = 0; at + length <= words->starts[words->count]; at++)
            visit(names, key_of(KEY_GRAM, (struct name_span){words->letters + at, length}));
    }
    for (unsigned i = 0; i < words->count; i++) {
        unsigned last = name_after_particles(words, i);
        visit(names, key_of(KEY_WORD, name_run(words, i, i)));
        visit(names, key_of(KEY_INITIAL, (struct name_span){words->letters + words->starts[i], 1}));
        if (last != i)
            visit(names, key_of(KEY_WORD, name_run(words, i, last)));
    }
    if (words->count > 1 && words->starts[2] == GRAM_MIN) /* "A. J." is also "AJ" */
        visit(names, key_of(KEY_WORD, name_run(words, 0, 1)));
}

static void list_newest(struct wf_names *names, uint32_t key)
{
    struct postings *postings = postings_of(names, key);
    if (!postings) {
        postings = g_malloc0(sizeof *postings);
        postings->key = key;
        (void)g_hash_table_add(names->postings, postings);
    }
    if (postings->count == postings->capacity) {
        postings->capacity += postings->capacity / 2 + 6;
        postings->ids = g_realloc_n(postings->ids, postings->capacity, sizeof *postings->ids);
    }
    postings->ids[postings->count++] = names->count - 1;
}

uint32_t wf_names_add(struct wf_names *names, const char *name, void *owner)
{
    if (names->count == names->capacity) {
        names->capacity = names->capacity * 2 + 16;
        names->slots = g_realloc_n(names->slots, names->capacity, sizeof *names->slots);
    }
    uint32_t id = names->count++;
    names->slots[id] = (struct slot){name_words_read(name), owner};
    each_key(names, names->slots[id].words, list_newest);
    return id;
}

const struct name_words *wf_names_words(const struct wf_names *names, uint32_t id)
{
    return names->slots[id].words;
}

/* Compacts a list once half of it is removed, so a removal takes constant time on average. */
static void note_removal(struct wf_names *names, uint32_t key)
{
    struct postings *postings = postings_of(names, key);
    if (!postings)
        return;
    if (++postings->removed * 2 < postings->count)
        return;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < postings->count; i++) {
        if (names->slots[postings->ids[i]].words)
            postings->ids[kept++] = postings->ids[i];
    }
    postings->count = kept;
    postings->removed = 0;
    if (!kept)
        (void)g_hash_table_remove(names->postings, &key);
}

void wf_names_remove(struct wf_names *names, uint32_t id)
{
    struct name_words *words = names->slots[id].words;
    names->slots[id] = (struct slot){0};
    each_key(names, words, note_removal);
    g_free(words);
}

/* ---- searching ---- */

/* The postings that together list every name one word of a search could pair with. */
struct choice {
    const struct wf_names *names;
    GSList *postings;
    size_t ids;
};

static void choose(struct choice *choice, struct postings *postings)
{
    if (!postings)
        return;
    choice->postings = g_slist_prepend(choice->postings, postings);
    choice->ids += postings->count;
}

static void choose_word(struct choice *choice, struct name_span word)
{
    choose(choice, postings_of(choice->names, key_of(KEY_WORD, word)));
}

static void choose_rarest_gram(struct choice *choice, struct name_span word)
{
    struct postings *rarest = NULL;
    size_t length = MIN(word.length, (size_t)GRAM_MAX);
    for (size_t at = 0; at + length <= word.length; at++) {
        struct postings *postings = postings_of(
            choice->names, key_of(KEY_GRAM, (struct name_span){word.text + at, length}));
        if (!postings)
            return;
        if (!rarest || postings->count < rarest->count)
            rarest = postings;
    }
    choose(choice, rarest);
}

/* The word with `cut` letters at `at` replaced by `put`. */
static void choose_edit(struct choice *choice, struct name_span word, size_t at, size_t cut,
                        struct name_span put)
{
    if (at + cut > word.length || (cut == put.length && memcmp(word.text + at, put.text, cut) == 0))
        return;
    uint32_t key = key_with(key_of(KEY_WORD, (struct name_span){word.text, at}), put);
    key = key_with(key, (struct name_span){word.text + at + cut, word.length - at - cut});
    choose(choice, postings_of(choice->names, key));
}

static void choose_corrections(struct choice *choice, struct name_span word)
{
    for (size_t at = 0; at <= word.length; at++) {
        choose_edit(choice, word, at, 1, (struct name_span){"", 0});
        for (const char *letter = "abcdefghijklmnopqrstuvwxyz"; *letter; letter++) {
            choose_edit(choice, word, at, 0, (struct name_span){letter, 1});
            choose_edit(choice, word, at, 1, (struct name_span){letter, 1});
        }
        if (at + 2 <= word.length) {
            const char swapped[] = {word.text[at + 1], word.text[at]};
            choose_edit(choice, word, at, 2, (struct name_span){swapped, 2});
        }
    }
}

static void choose_nicknames(struct choice *choice, const struct name_term *term)
{
    for (unsigned i = 0; i < term->nickname_count; i++)
        choose_word(choice, term->nicknames[i]);
}

static struct choice choice_of(const struct wf_names *names, const struct name_term *term)
{
    struct choice choice = {.names = names};
    choose_rarest_gram(&choice, term->word);
    choose_nicknames(&choice, term);
    if (term->may_be_mistyped)
        choose_corrections(&choice, term->word);
    return choice;
}

/* A word of one letter begins a word of the name, or else the name has it next to its neighbor in the search, as "Ana
 * Bell" contains "A B". */
static void choose_letter(struct choice *choice, const struct name_words *search, size_t at)
{
    const char *letter = search->letters + at;
    choose(choice, postings_of(choice->names, key_of(KEY_INITIAL, (struct name_span){letter, 1})));
    if (at > 0)
        choose_rarest_gram(choice, (struct name_span){letter - 1, GRAM_MIN});
    if (letter[1])
        choose_rarest_gram(choice, (struct name_span){letter, GRAM_MIN});
}

/* A new set with a bit for each ID that the postings list. */
static uint64_t *listed_in(const struct choice *choice, size_t blocks)
{
    uint64_t *listed = g_malloc0_n(blocks, sizeof *listed);
    for (const GSList *link = choice->postings; link; link = link->next) {
        const struct postings *postings = link->data;
        for (uint32_t i = 0; i < postings->count; i++)
            listed[postings->ids[i] / 64] |= UINT64_C(1) << postings->ids[i] % 64;
    }
    return listed;
}

static void narrow(uint64_t *candidates, size_t blocks, const struct choice *choice)
{
    g_autofree uint64_t *listed = listed_in(choice, blocks);
    for (size_t i = 0; i < blocks; i++)
        candidates[i] &= listed[i];
}

/* A bit for each ID worth judging.  A word far more common than the rarest is left to the matcher. */
static uint64_t *candidates_of(const struct wf_names *names, const struct name_search *search,
                               size_t blocks)
{
    struct choice choices[NAME_WORDS_MAX];
    size_t count = 0, fewest = SIZE_MAX;
    uint64_t *candidates = g_malloc_n(blocks, sizeof *candidates);
    memset(candidates, 0xff, blocks * sizeof *candidates);
    candidates[blocks - 1] = (UINT64_C(1) << names->count % 64) - 1;
    for (unsigned i = 0; i < search->words->count; i++) {
        const struct name_term *term = &search->terms[i];
        bool is_letter = term->word.length < GRAM_MIN;
        if ((search->words->optional >> i & 1) || (is_letter && search->words->count == 1))
            continue;
        choices[count] = choice_of(names, term);
        if (is_letter)
            choose_letter(&choices[count], search->words, search->words->starts[i]);
        fewest = MIN(fewest, choices[count].ids);
        count++;
    }
    for (size_t i = 0; i < count; i++) {
        if (choices[i].ids / IDS_PER_MATCH <= fewest)
            narrow(candidates, blocks, &choices[i]);
        g_slist_free(choices[i].postings);
    }
    return candidates;
}

static uint64_t *candidates_of_whole(const struct wf_names *names, const struct name_search *search,
                                     size_t blocks)
{
    if (search->words->count != 1 || search->terms[0].word.length > GRAM_MIN)
        return candidates_of(names, search, blocks);
    struct choice choice = {.names = names};
    choose_word(&choice, search->terms[0].word);
    choose_nicknames(&choice, &search->terms[0]);
    uint64_t *listed = listed_in(&choice, blocks);
    g_slist_free(choice.postings);
    return listed;
}

/* A bit for each ID that two words of the search lead to. */
static uint64_t *listed_twice(const struct wf_names *names, const struct name_search *search,
                              size_t blocks)
{
    g_autofree uint64_t *once = g_new0(uint64_t, blocks);
    uint64_t *twice = g_new0(uint64_t, blocks);
    for (unsigned i = 0; i < search->words->count; i++) {
        struct name_term term = search->terms[i];
        term.may_be_mistyped = false;
        struct choice choice = choice_of(names, &term);
        g_autofree uint64_t *listed = listed_in(&choice, blocks);
        for (size_t block = 0; block < blocks; block++) {
            twice[block] |= once[block] & listed[block];
            once[block] |= listed[block];
        }
        g_slist_free(choice.postings);
    }
    return twice;
}

/* A search may look at the index several times, and reports each name once. */
struct searching {
    const struct wf_names *names;
    wf_names_found *found;
    void *context;
    size_t blocks, judged;
    uint64_t *reported;
};
enum look { AS_TYPED, WHOLE, SHORTENED, COVERED };

enum { COVERING_WORDS_MIN = 3 };

/* Writes the search without its titles and letters, and returns whether that is another search. */
static bool shorten(const char *search, char bare[static WF_NAME_READ_MAX])
{
    wf_name_bare(wf_name_after_titles(search), bare, WF_NAME_READ_MAX);
    return bare[0] && strcmp(bare, search) != 0;
}

static void look(struct searching *searching, const char *text, enum look how)
{
    struct name_search typed;
    name_search_read(&typed, text);
    g_autofree struct name_words *words = typed.words;
    if (how == COVERED && words->count < COVERING_WORDS_MIN)
        return;
    g_autofree uint64_t *candidates =
        (how == COVERED ? listed_twice
         : how == WHOLE ? candidates_of_whole
                        : candidates_of)(searching->names, &typed, searching->blocks);
    for (size_t block = 0; block < searching->blocks; block++) {
        for (uint64_t bits = candidates[block] & ~searching->reported[block]; bits;
             bits &= bits - 1) {
            size_t bit = (size_t)__builtin_ctzll(bits);
            const struct slot *slot = &searching->names->slots[block * 64 + bit];
            if (!slot->words)
                continue;
            searching->judged++;
            enum wf_name_match match = how != COVERED ? name_search_match(&typed, slot->words)
                                       : name_search_covers(&typed, slot->words) ? WF_NAME_NEAR
                                                                                 : WF_NAME_OTHER;
            if (match == WF_NAME_OTHER)
                continue;
            searching->reported[block] |= UINT64_C(1) << bit;
            searching->found(searching->context, slot->owner,
                             how == AS_TYPED || how == WHOLE ? match : WF_NAME_NEAR);
        }
    }
}

static size_t search_index(const struct wf_names *names, const char *search, enum look first,
                           bool is_loose, wf_names_found *found, void *context)
{
    size_t blocks = names->count / 64 + 1;
    g_autofree uint64_t *reported = g_new0(uint64_t, blocks);
    struct searching searching = {names, found, context, blocks, .reported = reported};
    char bare[WF_NAME_READ_MAX];
    if (names->count == 0)
        return 0;
    look(&searching, search, first);
    if (is_loose) {
        if (shorten(search, bare))
            look(&searching, bare, SHORTENED);
        look(&searching, search, COVERED);
    }
    return searching.judged;
}

size_t wf_names_search(const struct wf_names *names, const char *search, wf_names_found *found,
                       void *context)
{
    return search_index(names, search, AS_TYPED, false, found, context);
}

size_t wf_names_search_whole(const struct wf_names *names, const char *search,
                             wf_names_found *found, void *context)
{
    return search_index(names, search, WHOLE, false, found, context);
}

size_t wf_names_find(const struct wf_names *names, const char *search, wf_names_found *found,
                     void *context)
{
    return search_index(names, search, AS_TYPED, true, found, context);
}

bool wf_name_is_found(const char *search, const char *name)
{
    char bare[WF_NAME_READ_MAX];
    struct name_search typed;
    name_search_read(&typed, search);
    g_autofree struct name_words *typed_words = typed.words, *words = name_words_read(name);
    return name_search_match(&typed, words) != WF_NAME_OTHER ||
           (shorten(search, bare) && wf_name_compare(bare, name) != WF_NAME_OTHER) ||
           (typed_words->count >= COVERING_WORDS_MIN && name_search_covers(&typed, words));
}
