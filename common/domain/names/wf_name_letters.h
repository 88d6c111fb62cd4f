/* wf_name_letters.h - finds the "letters" after a name as it was written: credentials such as "MSW, IMH-E".  They stay
 * in the name, but names are compared "bare", without them. */
#ifndef WF_NAME_LETTERS_H
#define WF_NAME_LETTERS_H

#include <stddef.h>

enum { WF_NAME_READ_MAX = 400 }; /* a longer text is no name, and is left as it is */

/* How many bytes the name has without the letters after it. */
size_t wf_name_bare_length(const char *name);
/* `bare` may be `name`. */
void wf_name_bare(const char *name, char *bare, size_t size);

struct wf_name_word {
    const char *start;
    size_t length;
    unsigned capitals, smalls;
    char key[16]; /* " phd " */
};

/* The last word of the first `end` bytes. */
struct wf_name_word wf_name_last_word(const char *name, size_t end);
bool wf_name_is_generation(const struct wf_name_word *word); /* "Jr." */
/* "LPC-S" and "MSW/MPH" are known by their first part. */
bool wf_name_is_credential(const struct wf_name_word *word);

#endif
