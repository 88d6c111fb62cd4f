/* materials.h - what the pages of an association's materials share.  See SPEC.md, "Materials". */
#ifndef MATERIALS_H
#define MATERIALS_H

#include "staff_page.h"
#include "wf_category_names.h"
#include "wf_materials.h"

page_f materials_list, materials_preview, materials_upload, materials_edit, materials_publish,
    materials_retire;

/* ---- materials_version.c: what intake has ---- */

/* The files and published versions that serve this scope, without their words. */
struct materials_catalog {
    struct wf_materials book; /* with room for one more */
    const json_t *drafts;
};
bool materials_ask_catalog(struct page *page, struct materials_catalog *catalog);
/* What stands for it in an address: a published version's ID, or a digest of a file's name. */
const char *materials_key(struct page *page, const struct wf_material *head);
struct wf_material *materials_find(struct page *page, const struct wf_materials *book,
                                   const char *key);
/* Intake's answer about a stored version; NULL: not yet. */
json_t *materials_ask_stored(struct page *page, const char *id);

/* What the address names.  If that is only a kind, it is an empty version to start from. */
struct materials_version {
    enum wf_material_kind kind;
    struct materials_catalog catalog;
    struct wf_material *head; /* in the catalog; NULL unless it is a file or was published */
    const char *title, *outline, *text, *spanish; /* as in MaterialSaved */
    const char *refusal;                          /* why its words are withheld, or "" */
    uint32_t revision;                            /* 0 unless it is stored */
    bool is_ours, is_draft, is_retired;
};
/* False: the page waits, or there is no such version. */
bool materials_open(struct page *page, struct materials_version *version);
/* Opens another version of the same kind, by its key.  False: the page waits, or there is no such version. */
bool materials_open_other(struct page *page, const struct materials_version *version,
                          const char *key, struct materials_version *other);
/* As materials_open(), but only for a role that publishes its kind. */
bool materials_open_to_change(struct page *page, struct materials_version *version);
bool materials_may_change(const struct page *page, enum wf_material_kind kind);
/* A new material with its words; NULL if it has none, or still has problems. */
struct wf_material *materials_parse(const struct materials_version *version);
/* The editor's fields (wf_outline.h), as a copy that the page keeps.  A draft stores three more: "leftOut" is what an
 * upload did not read, "corrects" is the exam that it started from, and "startedFrom" is the same for other kinds. */
json_t *materials_typed(struct page *page, const struct materials_version *version);

/* The ID of the version that this form begins. */
const char *materials_new_id(struct page *page, enum wf_material_kind kind);
uint32_t materials_revision_sent(struct page *page);
/* Stores the title, outline, and both texts of `draft` over its revision. */
bool materials_save(struct page *page, const char *id, const struct materials_version *draft);
/* `what` has the placeholder {{material}}. */
void materials_record(struct page *page, const char *what, const char *id, const char *title);

/* ---- materials_translation.c ---- */

/* The sentence that says in which language alone the draft differs from the version that it started from, or from one
 * of the rows that it replaces.  NULL: there is nothing to ask. */
const char *materials_lone_change(struct page *page, const struct materials_version *draft,
                                  const json_t *replaced);

/* ---- materials_usage.c: who gets which version ---- */

/* An audience is a category on an age line.  Either is 0 where a kind does not tell them apart. */
enum { MATERIALS_AUDIENCES = WF_CATEGORIES * WF_AGE_LINES };
struct materials_usage {
    uint32_t needed; /* bits by audience */
    const struct wf_material *chosen[MATERIALS_AUDIENCES];
};
uint32_t materials_audiences_of(int category);
/* A time at which all that was published or retired so far counts. */
wf_time materials_soon(const struct page *page);
struct wf_material_need materials_need(const struct page *page, int audience);
struct materials_usage materials_usage(const struct page *page, const struct wf_materials *book,
                                       enum wf_material_kind kind);
/* The audiences that get it; with NULL, those that get nothing. */
uint32_t materials_audiences(const struct page *page, const struct wf_materials *book,
                             const struct materials_usage *usage, const struct wf_material *head);
const char *materials_category_name(const struct page *page, int category, int age_line);
/* "IFA, ECFA, and IFS"; "" for none, or for a kind without categories. */
const char *materials_audience_names(struct page *page, const struct materials_usage *usage,
                                     uint32_t audiences);
/* The names of those of an exam's categories that take no exam. */
const char *materials_unexamined(struct page *page, const struct wf_material *exam);
/* Whether adopting the sample would replace an own text.  An exam replaces none. */
bool materials_would_displace(const struct page *page, const struct materials_usage *usage,
                              const struct wf_material *sample);

/* ---- materials_models.c ---- */

const char *materials_kind_name(enum wf_material_kind kind);
json_t *materials_kind_model(struct page *page, enum wf_material_kind kind);
json_t *materials_version_model(struct page *page, const struct materials_version *version);
/* For materials_row.html. */
json_t *materials_row(struct page *page, const struct wf_material *head, const char *audiences);
/* The same, with whether it is in use, and for whom. */
json_t *materials_status_row(struct page *page, const struct wf_materials *book,
                             const struct materials_usage *usage, const struct wf_material *head);
const char *materials_finding(struct page *page, const json_t *finding);
/* Adds what materials_findings.html shows, and returns the problems. */
const json_t *materials_put_findings(struct page *page, json_t *model, enum wf_material_kind kind,
                                     const json_t *typed);
/* The model of exam_preview.html, which the page keeps. */
json_t *materials_exam_model(struct page *page, const struct wf_material *exam);
/* For materials_exam_notes.html: whether an exam names the association, or is for a category that takes none. */
void materials_put_exam_notes(struct page *page, json_t *model,
                              const struct materials_version *version);

#endif
