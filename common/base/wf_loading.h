/* wf_loading.h - the answer of a program that is still loading its data.  It travels as the text of a BUSY reply, so
 * that whoever asked can keep asking and show the progress. */
#ifndef WF_LOADING_H
#define WF_LOADING_H

#include "wf_error.h"

/* Fails with WF_AGAIN.  `what` is a noun, such as "applications". */
int wf_fail_loading(struct wf_error *error, const char *what, unsigned percent);
/* The progress in a text of wf_fail_loading(), or -1 for any other text. */
int wf_loading_percent(const char *text);

#endif
