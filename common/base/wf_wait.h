/* wf_wait.h - an estimated wait in words, to follow "about". */
#ifndef WF_WAIT_H
#define WF_WAIT_H

#include "wf_format_text.h"
#include "wf_time.h"

/* "1 minute", "36 hours", "3 days".  Minutes are rounded up, and the others to the nearest. */
const char *wf_wait_in_words(wf_time wait, char text[static WF_FIGURE]);
#define wf_wait_words(wait) wf_wait_in_words(wait, (char[WF_FIGURE]){0})

#endif
