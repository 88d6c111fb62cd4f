/* wf_category_names.h - what the categories are called in letters and on pages.  The names are those of the two
 * credentials, which share their structure (prenatal to 36 months, and 3 up to 6 years). */
#ifndef WF_CATEGORY_NAMES_H
#define WF_CATEGORY_NAMES_H

#include <stddef.h>

enum { WF_AGE_LINES = 3 }; /* 0 is none */

/* By the numbers of the proto enums Category and AgeLine; "" for a number that there is not. */
const char *wf_category_code(int category);
const char *wf_category_name(int category, int age_line);  /* "Infant Family Specialist" */
const char *wf_category_short(int category, int age_line); /* "IFS" */
const char *wf_age_line_code(int age_line);                /* "IMH" */

/* Both read any case, and return 0 for what is unknown.  A category is a code ("MHM_C") or an abbreviation ("IMHM-C"). */
int wf_category_find(const char *text);
int wf_age_line_find(const char *text);

/* The name for letters and pages: the association's own label, unless that is only the network's name
 * without its age line ("Family Specialist"), or the association does not have that age line.  `edition` may be NULL. */
struct wf_edition;
const char *wf_category_title(const struct wf_edition *edition, int category, int age_line);
/* "IFS".  Empty if the association has its own name for the category, which the abbreviation would not fit. */
const char *wf_category_abbreviation(const struct wf_edition *edition, int category, int age_line);
/* Appends the categories of these bits, in any age line: "Family Specialist or Mental Health Specialist". */
struct wf_buffer;
void wf_category_format_any(const struct wf_edition *edition, unsigned bits, const char *word_or,
                            struct wf_buffer *out);
/* Appends "IFA, IFS, and ECFS".  `chosen` and `among` have a bit at category * WF_AGE_LINES + age line.  A name that
 * both age lines share gets its age line only if that tells it from another of `among`: "ERS (IMH)". */
void wf_category_format_short(const struct wf_edition *edition, unsigned chosen, unsigned among,
                              struct wf_buffer *out);

#endif
