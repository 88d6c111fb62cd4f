/* wf_outline.h - turns what an association uploads or types into the text of a material.  Pure.
 *
 * `typed` is a JSON object of texts, one for each field of the page.  A missing one is empty.
 *
 *   title, outline           every kind
 *   spanishTitle, spanish    all but exams; optional
 *   categories               competencies and rating forms (empty: all), and exams: "FS MHM_C"
 *   ageLines                 competencies and rating forms (empty: both): "IMH ECMH"
 *   scale, spanishScale      rating forms: a line such as "1 = Not yet" for each answer
 *   language                 exams, like all below: "en" (if empty) or "es"
 *   rubric                   the row "Criterion | Look for | 1 | 2 | 3", then a row for each criterion
 *   pass                     "75%" or "15 of 20"
 *   minimums                 a line such as "Ethics: 2" for each criterion that has one
 *   answer                   how many vignettes an examinee answers: "2" or "all"
 *   required                 the numbers of the required vignettes: "1, 3" or "none"
 *   names                    the vignettes' people and places, between commas or on lines
 *   keepsRubricOut           "yes": results letters do not quote the rubric
 *   guessed, spanishGuessed  no fields of the page: wf_outline_prepare() keeps the headings that it guessed here
 *
 * A finding is {field, line, quote, message}.  `line` counts from 1, and is 0 for a whole field.  `quote` is the start of
 * the words concerned, or "".  `message` is whole sentences, with the fix. */
#ifndef WF_OUTLINE_H
#define WF_OUTLINE_H

#include "wf_bytes.h"
#include "wf_material.h"

#include <jansson.h>

struct wf_encoding;

/* Replaces a field ("outline", "spanish", or "rubric") with the outline of a file.  Returns a new {problems, unused} of
 * findings: why the file cannot be read, which leaves `typed` unchanged, and what of it was left out. */
json_t *wf_outline_upload(json_t *typed, const char *field, const char *name, struct wf_bytes file,
                          struct wf_encoding *encoding);

/* Rewrites pasted bullets, tabs, and headings as an outline, and fills each empty field that the text plainly states.
 * Call it after any uploads.  Then store, show, and convert the same `typed`, so that line numbers agree. */
void wf_outline_prepare(enum wf_material_kind kind, json_t *typed);

/* A new {text, spanish, problems, unused, notices, counts}.  With problems, both texts are "".  Without, wf_material_parse()
 * accepts them, and they fit WF_MATERIAL_BYTES_MAX together with `typed` as compact JSON.  `unused` and `notices` are
 * findings that do not stop publishing: lines that are left out, and lines that are used but need a look.
 * `counts` are phrases such as "11 areas". */
json_t *wf_outline_convert(enum wf_material_kind kind, const json_t *typed);

/* A new `typed`, for a version that starts from this material. */
json_t *wf_outline_of(const struct wf_material *material);

#endif
