/* wf_language.h - Spanish beside English.
 *
 * A locale ("en-US", "en-AU", "es-US") selects the words here and the dates in wf_locale.h.  Translations
 * are the gettext files in es/, keyed by the English text.  Each names the files that it covers, and
 * tests/lint/languages.py fails if one of their texts has no translation.
 *
 *     wf_format_text(out, wf_in(locale, TEXT_DUE), {"due-date", wf_day(locale, due)});      in code
 *     <p>[[Please answer by {{due}}.]]</p>                                          in a template
 *
 * Returned strings are static, or the caller's own text. */
#ifndef WF_LANGUAGE_H
#define WF_LANGUAGE_H

#include "wf_bytes.h"

/* The translation, or `english` itself if there is none.  A NULL locale is English. */
const char *wf_in(const char *locale, const char *english);
/* As wf_format_list(), which is English: "a, b y c".  No part may be NULL. */
void wf_format_list_in(const char *locale, struct wf_buffer *out, const char *const *parts,
                       size_t count);
/* Appends a template with each [[text]] translated and its brackets removed. */
void wf_language_template(const char *locale, struct wf_bytes text, struct wf_buffer *out);

/* "en" or "es" for a tag such as "es-MX"; NULL for NULL and for any other language. */
const char *wf_language_known(const char *tag);
/* The known language that an Accept-Language header likes best, or NULL.  The header may be NULL. */
const char *wf_language_accepted(const char *header);

#endif
