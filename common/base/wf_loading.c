#include "wf_loading.h"

#include <stdlib.h>
#include <string.h>

#define BEGINNING "Endorse is still loading its "

int wf_fail_loading(struct wf_error *error, const char *what, unsigned percent)
{
    return wf_fail(error, WF_AGAIN, BEGINNING "%s: %u%% so far.", what, percent);
}

int wf_loading_percent(const char *text)
{
    const char *colon = strncmp(text, BEGINNING, strlen(BEGINNING)) == 0 ? strchr(text, ':') : NULL;
    return colon ? (int)strtol(colon + 1, NULL, 10) : -1;
}
