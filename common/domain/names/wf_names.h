/* wf_names.h - the one way to find and sort people's names.
 *
 * Case, width, and accents never count.  A name MATCHES if it contains the search as typed, or if it has
 * each word of the search, in any order.  Punctuation separates words, and neighboring words may be written
 * as one on either side ("osullivan", "Vanderberg").
 *
 * A name is NEAR if it would match but for nicknames, shortened words, particles, titles, or initials that
 * it lacks, and at most one typing error: a letter added, dropped, changed, or swapped with the next, in a
 * word of four or more Latin letters.  A near name may be someone else's, so show it apart. */
#ifndef WF_NAMES_H
#define WF_NAMES_H

#include <stddef.h>
#include <stdint.h>

enum wf_name_match { WF_NAME_OTHER, WF_NAME_NEAR, WF_NAME_MATCHES };

enum wf_name_match wf_name_compare(const char *search, const char *name);
/* Whether two names may be one person's.  A middle name, a nickname, or a typing error does not make it another's.  A
 * single word is too little to go by. */
bool wf_names_are_alike(const char *one, const char *other);
/* The same words in the same order, and at least one. */
bool wf_names_are_same(const char *one, const char *other);

/* The rest of "Rev. Dr. Ana Ruiz" from "Ana" on. */
const char *wf_name_after_titles(const char *name);
/* "Ana Ruiz" of "Ana Ruiz, MSW", but also "Ruiz" of "Ruiz, Ana".  Release these two with free(). */
char *wf_name_before_comma(const char *name);
char *wf_name_without_apostrophes(const char *name);
/* The name without its middle, and with each half of a hyphenated last name, as a record may have it.  A name with a
 * digit has none.  Release them with g_strfreev(). */
char **wf_name_shorter_forms(const char *name);
/* Whether the search is only a last name, perhaps with a title, and the name has it. */
bool wf_name_has_last_name(const char *name, const char *search);

/* Keys for strcmp; release them with free().  Invalid UTF-8 counts as "". */
char *wf_name_folded(const char *name);
/* A name is one text, so its last name is a guess: the last word before any comma, with its particles
 * ("Van der Berg" is under V) and without "Jr.", "IMH-E", or a remark in parentheses. */
char *wf_name_last_first(const char *name);
/* For matching by equality: the first name with each later one, the likeliest first, folded, and without titles, letters,
 * or initials.  "Dr. Ana M. Ruiz Soto" gives "ana soto" and "ana ruiz".  A comma is read both as in "Ruiz, Ana" and as the
 * end of a name.  Release them with g_strfreev(). */
char **wf_name_pairs(const char *name);
/* Whether two names share a pair of wf_name_pairs(), as "Dr. Ann Lee" and "Ann M. Lee, LICSW"
 * do. */
bool wf_names_lead_to_one(const char *one, const char *other);
/* The same words but for titles, and for letters after a comma.  A middle name or an initial makes another name. */
bool wf_names_differ_only_in_titles(const char *one, const char *other);
/* For offering people to choose from, and never to decide who is who: what to search for, and which of the names that
 * are found to offer.  A last name is enough.  Release the searches with g_strfreev(). */
char **wf_name_searches(const char *typed);
bool wf_name_may_be_meant(const char *name, const char *typed);
/* The other forms of a folded given name, such as "liz" and "beth" for "elizabeth".  Release them with g_strfreev(). */
char **wf_name_nicknames(const char *given);

/* An index gives the answers of wf_name_compare, but reads only names that resemble the search.  A search
 * without two letters or digits reads them all. */
struct wf_names;

struct wf_names *wf_names_create(void);
void wf_names_destroy(struct wf_names **names);
/* Copies the name and borrows the owner.  Returns the ID to remove it by. */
uint32_t wf_names_add(struct wf_names *names, const char *name, void *owner);
void wf_names_remove(struct wf_names *names, uint32_t id);

typedef void wf_names_found(void *context, void *owner, enum wf_name_match match);
/* Reports each matching or near name once; `found` must not change the index.  Returns how many names
 * were read. */
size_t wf_names_search(const struct wf_names *names, const char *search, wf_names_found *found,
                       void *context);
/* For someone who looks a person up, and never to decide who is who.  A name is also near if the search has more than
 * it: a title, letters, a middle name, or a second last name. */
size_t wf_names_find(const struct wf_names *names, const char *search, wf_names_found *found,
                     void *context);
typedef typeof(wf_names_search) wf_names_search_f;

#endif
