/* wf_text.h - what a text from outside may look like.  Each predicate takes a NUL-terminated text
 * that may be of any length. */
#ifndef WF_TEXT_H
#define WF_TEXT_H

#include <stddef.h>
#include <stdint.h>

/* UTF-8 without control characters (C0, C1, DEL), line and paragraph separators, noncharacters, and
 * the characters that turn the reading direction of what is around them (U+202A..202E,
 * U+2066..2069).  `breaks`: line feed, carriage return and tab are allowed. */
bool wf_text_is_readable(const char *text, size_t length, bool breaks);
/* Returns the first code point that is allowed in other texts but not in an exam answer, or 0. Exam
 * readers could not see these: the rest of Bidi_Control, tags, and others. The text must be
 * readable. */
uint32_t wf_text_unseen(const char *text);

bool wf_text_is_slug(const char *text);        /* a-z 0-9 and single '-' between them */
bool wf_text_is_code(const char *text);        /* A-Z a-z 0-9 '-', beginning with a letter */
bool wf_text_is_key(const char *text);         /* visible ASCII */
bool wf_text_is_type(const char *text);        /* a-z 0-9 '.' '-' */
bool wf_text_is_token(const char *text);       /* A-Z a-z 0-9 '-' '_' */
bool wf_text_is_currency(const char *text);    /* three capital letters */
bool wf_text_is_country(const char *text);     /* two capital letters */
bool wf_text_is_region(const char *text);      /* ISO 3166-2: "US-MA" */
bool wf_text_is_z85(const char *text);         /* only characters of Z85 (ZeroMQ RFC 32) */
bool wf_text_is_traceparent(const char *text); /* W3C trace context, version 00 */
/* http or https, a host, no user information, no character that must be escaped. */
bool wf_text_is_url(const char *text);

#endif
