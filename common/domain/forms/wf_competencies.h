/* wf_competencies.h - the lists of competencies that entries name and reviewers check off: the files *.competencies
 * beside the rating forms.  deploy/forms/network-1.competencies explains the form of one. */
#ifndef WF_COMPETENCIES_H
#define WF_COMPETENCIES_H

#include "wf_bytes.h"
#include "wf_error.h"
#include "wf_material.h"

#include <jansson.h>

enum {
    WF_COMPETENCIES_MAX = 128, /* for one category and age line */
    WF_COMPETENCY_AREAS_MAX = 12,
    WF_COMPETENCY_AREA_TITLE_MAX = 160,
    WF_COMPETENCY_CODE_MAX = 32,
    WF_COMPETENCY_TEXT_MAX = 200
};

/* Fills the material from its sources, for wf_materials.h.  WF_CONFIG names file, line, and reason. */
int wf_competencies_parse(struct wf_material *material, const struct wf_materials *others,
                          struct wf_error *error) WF_MUST_CHECK;

/* The list of an application that has stored none: the association's own file that is in force on that day, or else the
 * one for everyone, or NULL. */
const struct wf_material *wf_competencies_by_date(const struct wf_materials *book,
                                                  const char *association, wf_date on);
size_t wf_competencies_count(const struct wf_material *list, int category, int age_line);
/* A new {version, items: [{code, area, areaTitle, text}]}, with the items in the order of their areas.  A NULL list has
 * only empty items.  With a NULL locale, or a list without a translation, they are English. */
json_t *wf_competencies_in(const struct wf_material *list, const char *locale, int category,
                           int age_line);
/* Those items as the `areas` of competency_areas.html.  One counts as covered if it has `entries`. */
json_t *wf_competencies_areas(const json_t *items);
/* A new model of competency_areas.html, for an application without entries. */
json_t *wf_competencies_page(const struct wf_material *list, const char *locale, int category,
                             int age_line);
/* The English texts of these codes.  Without a `list`, or if that lacks a code, the text is from the one that `need`
 * would get among the association's lists that have it.  Any other code stands as its portal sent it. */
void wf_competencies_format(const struct wf_materials *book, const struct wf_material *list,
                            const struct wf_material_need *need, const json_t *codes,
                            struct wf_buffer *text);

#endif
