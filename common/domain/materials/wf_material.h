/* wf_material.h - the versions of the texts that an association brings, and which one new work gets.  Pure.
 * wf_materials.h fills a book.  See services/staff/SPEC.md, "Materials". */
#ifndef WF_MATERIAL_H
#define WF_MATERIAL_H

#include "wf_time.h"

#include <stddef.h>
#include <stdint.h>

enum wf_material_kind {
    WF_MATERIAL_ETHICS,       /* struct wf_ethics */
    WF_MATERIAL_AGREEMENT,    /* struct wf_ethics */
    WF_MATERIAL_COMPETENCIES, /* json_t, which only wf_competencies.c reads */
    WF_MATERIAL_RATING,       /* struct wf_form */
    WF_MATERIAL_EXAM,         /* struct wf_exam_form */
    WF_MATERIAL_KINDS
};

enum wf_material_origin {
    WF_MATERIAL_FILE,
    WF_MATERIAL_SAMPLE, /* a shipped file, or an unchanged copy of one */
    WF_MATERIAL_CANARY, /* the canary's exam, which no real work gets */
    WF_MATERIAL_PUBLISHED
};

enum { WF_MATERIAL_NAME_MAX = 47, WF_MATERIAL_TITLE_MAX = 120, WF_MATERIAL_CHANGE_MAX = 63 };

/* Publishing and retiring count this much later, so that every program and every replay agree. */
#define WF_MATERIAL_DELAY WF_MINUTE

/* What a reader gets: the English or the Spanish text of one version. */
struct wf_material_source {
    char *path; /* what errors call it */
    char *text; /* NULL: there is none */
};

/* One version of one text. */
struct wf_material {
    enum wf_material_kind kind;
    enum wf_material_origin origin;
    bool is_marked;       /* a sample that says so to applicants, raters, and readers too */
    bool poses_as_sample; /* an own file that has a sample's name and version */
    uint8_t sample;       /* its row in samples.def, from 1, also of a published copy; 0: none */
    /* Work keeps its version by these two.  A published version's name is its ID. */
    char name[WF_MATERIAL_NAME_MAX + 1];
    int32_t version; /* of a rating form; otherwise 0 */
    char title[WF_MATERIAL_TITLE_MAX + 1];
    char association[32]; /* "": for everyone */
    uint16_t categories;  /* bits by the proto enum Category; 0: all */
    uint8_t age_lines;    /* bits by the proto enum AgeLine; 0: both */
    uint16_t gaps[8];     /* by age line: bits of the categories for which it has no items */
    wf_date from;         /* of a file; 0 if its kind has no dates */
    wf_time since,
        until; /* when new work gets a published version; `until` is 0 unless it was retired */
    struct wf_material_source source, spanish_source; /* kept only of files */
    void *body, *spanish;                             /* by the kind; `spanish` may be NULL */
};

/* Every version that a program knows: the files by kind and name, then the published ones. */
struct wf_materials {
    struct wf_material **all;
    size_t count;
    unsigned kinds;         /* bits of those that the program reads */
    bool marks_samples;     /* false in a store that an earlier release made */
    bool withholds_samples; /* outside a sandbox, until they are chosen */
    char *had_work; /* the associations that count as having chosen, between spaces; or NULL */
    char change[WF_MATERIAL_CHANGE_MAX + 1]; /* the last one that was loaded from the store */
};

/* Loops over the versions of one kind.  The book may be NULL. */
#define FOR_EACH_MATERIAL(material, book, of_kind)                                                 \
    for (const struct wf_material *material = NULL, *const *material##_at = NULL;                  \
         (material = wf_material_next(book, of_kind, &material##_at)) != NULL;)
const struct wf_material *wf_material_next(const struct wf_materials *book,
                                           enum wf_material_kind kind,
                                           const struct wf_material *const **cursor);

/* The work that needs a text. */
struct wf_material_need {
    const char *association;
    int category, age_line; /* 0 for a text that is the same for all */
    wf_date on;             /* the association's day, for files with dates */
    wf_time now;
};

/* The version that new work gets.  NULL: none fits, or the work waits. */
const struct wf_material *wf_material_choose(const struct wf_materials *book,
                                             enum wf_material_kind kind,
                                             const struct wf_material_need *need);
/* The same, even if it is withheld.  Use it to name a version, never to show or score one. */
const struct wf_material *wf_material_first(const struct wf_materials *book,
                                            enum wf_material_kind kind,
                                            const struct wf_material_need *need);
/* Whether it is a sample that the association has not chosen.  `material` may be NULL. */
bool wf_material_is_withheld(const struct wf_materials *book, const struct wf_material *material,
                             const char *association, wf_time now);
/* Whether the work waits, because nothing but a withheld sample fits. */
bool wf_material_is_awaited(const struct wf_materials *book, enum wf_material_kind kind,
                            const struct wf_material_need *need);
bool wf_material_fits(const struct wf_material *material, const struct wf_material_need *need);
/* Whether a menu shows it: new work could get it, and it is no sample that is withheld or replaced. */
bool wf_material_is_offered(const struct wf_materials *book, const struct wf_material *material,
                            const struct wf_material_need *need);
/* This exact version, even if it was retired.  NULL if the book lacks it. */
const struct wf_material *wf_material_named(const struct wf_materials *book,
                                            enum wf_material_kind kind, const char *name,
                                            int32_t version);
/* Counts from 1 among the versions of its kind that its owner has published; 0 for a file.  Several exams are in use at
 * once, so each title of an exam counts by itself. */
int wf_material_number(const struct wf_materials *book, const struct wf_material *material);
/* Whether it is this association's, or everyone's. */
bool wf_material_serves(const struct wf_material *material, const char *association);
/* Its body in a language or locale ("es", "es-US"), or in English if it has no such translation. */
const void *wf_material_in(const struct wf_material *material, const char *locale);

/* "ethics", "agreement", "competencies", "rating", or "exam". */
const char *wf_material_kind_code(enum wf_material_kind kind);
/* The kind of such a code, or of a stored version's ID, which begins with it.  WF_MATERIAL_KINDS: none. */
enum wf_material_kind wf_material_kind_of(const char *id);

#endif
