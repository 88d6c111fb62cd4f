/* wf_name_parsed.h - the comparisons of wf_names.h, for a name that is compared with many others.  Parsing a name costs
 * far more than comparing it. */
#ifndef WF_NAME_PARSED_H
#define WF_NAME_PARSED_H

#include "wf_names.h"

/* One allocation; release it with g_free(). */
struct name_words *name_words_read(const char *name);
/* The name that an index has under this ID.  It lives until the name is removed. */
const struct name_words *wf_names_words(const struct wf_names *names, uint32_t id);
/* wf_names_search() for a person's whole name.  A name of one or two letters finds only those who have it as a word or
 * a nickname, and not all who have these letters somewhere.  It still finds every name that is alike. */
wf_names_search_f wf_names_search_whole;

enum wf_name_match name_words_compare(const struct name_words *search,
                                      const struct name_words *name);
bool name_words_are_alike(const struct name_words *one, const struct name_words *other);
bool name_words_are_same(const struct name_words *one, const struct name_words *other);

#endif
