/* wf_locale_choice.h - chooses the locale of a page or a letter for someone of an association. */
#ifndef WF_LOCALE_CHOICE_H
#define WF_LOCALE_CHOICE_H

struct wf_association;

/* The person's choice comes first, then the association's, then the browser's.  Each may be NULL. */
const char *wf_locale_choose(const char *person, const struct wf_association *association,
                             const char *browser);

#endif
