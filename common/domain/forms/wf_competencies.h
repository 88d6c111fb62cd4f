/* wf_competencies.h - the lists of competencies that entries name and reviewers check off: the files *.competencies
 * beside the rating forms.  deploy/forms/network-1.competencies explains the form of one. */
#ifndef WF_COMPETENCIES_H
#define WF_COMPETENCIES_H

#include "wf_bytes.h"
#include "wf_error.h"
#include "wf_material.h"

#include <jansson.h>

enum { WF_COMPETENCIES_MAX = 128 }; /* for one category and age line */

/* Fills the material from its sources, for wf_materials.h.  WF_CONFIG names file, line, and reason. */
int wf_competencies_parse(struct wf_material *material, const struct wf_materials *others,
                          struct wf_error *error) WF_MUST_CHECK;

/* A new {version, items: [{code, area, areaTitle, text}]}, with the items in the order of their areas.  It comes from the
 * association's own list that is in force on that day, or else from the one for everyone.  Without either, it has only
 * empty items.  With a NULL locale, or a list without a translation, they are English. */
json_t *wf_competencies_in(const struct wf_materials *lists, const char *locale,
                           const char *association, int category, int age_line, wf_date on);
/* The English texts of these codes, by that day's list.  A code that the list lacks stands as its portal sent it. */
void wf_competencies_say(const struct wf_materials *lists, const char *association, wf_date on,
                         const json_t *codes, struct wf_buffer *text);

#endif
