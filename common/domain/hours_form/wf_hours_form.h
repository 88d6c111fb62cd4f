/* wf_hours_form.h - the one reader of a form for renewal hours, on a person's own page and in the workspace. */
#ifndef WF_HOURS_FORM_H
#define WF_HOURS_FORM_H

#include "import_list.h"
#include "page.h"

struct wf_hours_form {
    const char *topic, *amount, *from, *until, *supervisor; /* the names of its fields */
    wf_date earliest, latest;                               /* a day outside these is refused */
    const char *if_early, *if_late; /* the sentences for that; `if_late` may be NULL for today */
    const json_t *edited;           /* the entry that the form edits, or NULL */
    const char *locale;             /* for a day such as 3/4/2026 */
    wf_date counts_from;            /* hours that end before this day are asked about */
    const char *if_uncounted;       /* why, as a sentence */
};
/* Makes a row of the form, and notes its problems and questions.  A month as the first day lasts to its end, or through
 * `latest`, unless there is a last day.  The row has a `provider` if the caller must look one up. */
void wf_hours_form_read(struct page *page, const struct wf_hours_form *form,
                        struct import_row *row);

#endif
