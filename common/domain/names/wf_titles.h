/* wf_titles.h - whether the titles of two trainings on the same days tell them apart.  Every form, sheet, and import
 * asks this before it questions an entry as a repeat. */
#ifndef WF_TITLES_H
#define WF_TITLES_H

/* False if a title is missing, if they differ only in case, accents, spacing, punctuation, or one letter of a word of
 * four or more, or if one only adds words before or after the other, as "Infant sleep (webinar)" does to "Infant sleep". */
bool wf_titles_plainly_differ(const char *one, const char *other);

/* What tells one entry of hours from another: a training's title, or the ID of the supervisor.  Each may be "". */
struct wf_hours_mark {
    bool is_supervision;
    const char *title, *supervisor;
};
/* For a list that comes again: whether a new row may stand in for an entry of equal hours that the list lacks now. */
bool wf_hours_may_replace(struct wf_hours_mark row, struct wf_hours_mark old, bool is_same_day);

#endif
