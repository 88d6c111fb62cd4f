/* wf_conf_text.h - files that people write, as text: settings, rules, forms, codes of ethics, mail.
 *
 * They must be UTF-8, with or without a byte order mark and with either kind of line end.
 *
 * libconfuse 3.3 counts the lines of a comment more than once, so that its errors name the wrong
 * line.  Comments are therefore blanked here, byte by byte, before the text reaches it; line ends
 * stay. */
#ifndef WF_CONF_TEXT_H
#define WF_CONF_TEXT_H

#include "wf_bytes.h"
#include "wf_error.h"

enum { WF_CONF_TEXT_MAX = 512 * 1024 };

/* Appends the file's text, without its mark and with LF alone, and a NUL that is not counted in length.
 * WF_CONFIG: it cannot be read, is larger than WF_CONF_TEXT_MAX, or "<name>:<line>: not UTF-8; ...". */
int wf_conf_text_load(const char *path, const char *name, struct wf_buffer *text,
                      struct wf_error *error) WF_MUST_CHECK;
/* Blanks the comments of a text: "#" and "//" to the end of the line, and C comments, outside
 * quotes.  The "//" of "://" begins none.  Returns the line of a C comment that never ends, or 0. */
int wf_conf_text_blank(char *text);

#endif
