/* name_words.h - names and searches split into words, shared by the matcher and its index. */
#ifndef NAME_WORDS_H
#define NAME_WORDS_H

#include "wf_name_parsed.h"

enum {
    NAME_WORDS_MAX = 16, /* further words join the last one */
    NAME_NICKNAMES_MAX = 24,
    NAME_TYPO_LETTERS_MIN = 4,
    NAME_TYPO_LETTERS_MAX = 32
};

/* Not NUL-terminated. */
struct name_span {
    const char *text;
    size_t length;
};

struct name_words {
    const char *folded; /* "sean o'sullivan" */
    unsigned count, before_comma;
    bool is_empty, has_space;            /* as it was written */
    uint32_t particles;                  /* a bit for each word */
    uint32_t optional;                   /* likewise: as a search, it needs no partner */
    uint32_t starts[NAME_WORDS_MAX + 1]; /* in letters: 0, 4, 5, 13 */
    char letters[];                      /* "seanosullivan" */
};

/* The words from `first` through `last`, written as one. */
struct name_span name_run(const struct name_words *words, unsigned first, unsigned last);
/* The word that the particles starting at `first` belong to; `first` if it is no particle. */
unsigned name_after_particles(const struct name_words *words, unsigned first);

struct name_term {
    struct name_span word;
    bool may_be_mistyped;
    unsigned nickname_count;
    struct name_span nicknames[NAME_NICKNAMES_MAX];
};

struct name_search {
    struct name_words *words; /* the caller releases it */
    struct name_term terms[NAME_WORDS_MAX];
};

void name_search_read(struct name_search *search, const char *text);
enum wf_name_match name_search_match(const struct name_search *search,
                                     const struct name_words *name);
/* Whether the search has all words of the name, which are at least two, whatever else it has. */
bool name_search_covers(const struct name_search *search, const struct name_words *name);

#endif
