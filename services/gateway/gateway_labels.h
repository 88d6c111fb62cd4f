/* gateway_labels.h - what categories, roles and dates are called on a page. */
#ifndef GATEWAY_LABELS_H
#define GATEWAY_LABELS_H

#include "wf_bytes.h"
#include "wf_category_names.h"
#include "wf_locale.h"
#include "wf_time.h"

struct wf_edition;

enum { GATEWAY_CATEGORY_COUNT = 9, GATEWAY_LINE_COUNT = 3 }; /* 0 is none */

/* "IFS".  Empty if the association has its own name for the category, which the abbreviation would not fit. */
const char *gateway_abbreviation(const struct wf_edition *edition, int category, int line);
/* Parses a code ("MHM_C") or an abbreviation ("IMHM-C") in any case.  Returns 0 if it is unknown. */
int gateway_category_find(const char *text);
/* "IMH", "ECMH". */
const char *gateway_line_code(int line);
int gateway_line_find(const char *text);
const char *gateway_role_label(int role);

#endif
