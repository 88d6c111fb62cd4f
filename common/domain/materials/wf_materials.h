/* wf_materials.h - fills a program's book of materials, from files and from what intake has stored. */
#ifndef WF_MATERIALS_H
#define WF_MATERIALS_H

#include "wf_error.h"
#include "wf_material.h"

struct wf_store;

struct wf_materials *wf_materials_new(void);
void wf_materials_free(struct wf_materials *book);
void wf_materials_add(struct wf_materials *book, struct wf_material *material); /* takes it */
void wf_materials_mark_samples(struct wf_materials *book);                      /* from now on */

/* Reads a text as the published version `id` will be read.  The ID replaces the text's own name, date, and association.
 * `spanish` may be empty.  NULL: the error says what is wrong.  It must accept every published text forever. */
struct wf_material *wf_material_parse(const char *id, const char *text, const char *spanish,
                                      struct wf_error *error);
void wf_material_free(struct wf_material *material);

/* ---- files ---- */

/* Each is a list as in wf_conf_folder.h, or NULL if the program does not need that kind. */
struct wf_material_folders {
    const char *ethics, *agreement, *competencies, *rating, *exam;
};
/* Replaces the book's files, with their translations in es/.  After WF_CONFIG, which names file and line, the book is
 * unchanged. */
int wf_materials_read(struct wf_materials *book, struct wf_material_folders folders,
                      struct wf_error *error) WF_MUST_CHECK;
const char *wf_material_kind_name(enum wf_material_kind kind); /* in a sentence: "rating form" */
const char *wf_material_ending(enum wf_material_kind kind);    /* of its files: ".conf" */

/* ---- the store ---- */

enum {
    WF_MATERIAL_BYTES_MAX = 96 * 1024, /* of what was typed and both generated texts together */
    WF_MATERIALS_PARTITION = 0         /* All versions are in it, so one read finds every change. */
};
#define WF_MATERIALS_INDEX "materials:"        /* and a kind's code: ID -> packed MaterialIndexed */
#define WF_MATERIALS_OWNERS "materials:owners" /* ID -> association, unless it is for everyone */
/* Its member "last" is new at each change.  deploy/state.sh gives a new store the member "marks-samples", and
 * deploy/migrations/list-had-work.lua writes "had-work". */
#define WF_MATERIALS_CHANGE "materials:change"

/* The ID of a new version.  The same seed gives the same ID, so a form that is sent twice makes one version. */
void wf_material_make_id(enum wf_material_kind kind, const char *random_seed,
                         char id[static WF_MATERIAL_NAME_MAX + 1]);
bool wf_material_is_id(const char *id);

/* Adds what was published or retired since the last call.  Exams need `desk_key`, and the desk does not learn whose
 * they are. */
int wf_materials_load(struct wf_materials *book, struct wf_store *store, const uint8_t *desk_key,
                      struct wf_error *error) WF_MUST_CHECK;

#endif
