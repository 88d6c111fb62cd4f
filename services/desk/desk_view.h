/* desk_view.h - what a page may know of a seat, and the models of the pages.  Pure but for memory.
 * See SPEC.md, "Pages". */
#ifndef DESK_VIEW_H
#define DESK_VIEW_H

#include "desk_service.h"

#include <jansson.h>

enum { DESK_MARKS_MAX = 150 }; /* paragraphs that can be marked */

struct desk_mark {
    const char *ranges, *note; /* as in SheetMark; NULL: not given */
};

/* What a reader has entered: borrowed texts. */
struct desk_sheet {
    int32_t points[WF_EXAM_CRITERIA_MAX]; /* by the form's order; DESK_SEAT_NO_POINTS */
    const char *notes[WF_EXAM_CRITERIA_MAX];
    uint64_t comments; /* bits, by the form's order */
    const char *remarks;
    const char *feedback, *committee_note;  /* the only texts that others read */
    struct desk_mark marks[DESK_MARKS_MAX]; /* by paragraph */
    bool writer_unknown;
};

struct desk_finding {
    const char *field; /* ID of the form field; "" for the sheet as a whole */
    const char *text;
};
enum { DESK_FINDINGS_MAX = 2 * WF_EXAM_CRITERIA_MAX + 8 };
struct desk_findings {
    size_t count;
    struct desk_finding rows[DESK_FINDINGS_MAX];
};

/* A seat as its reader may see it. */
struct desk_view {
    const char *code;
    const char *csrf;
    const struct wf_exam_form *form;
    const struct desk_seat_state *seat;
    /* NULL: none; until it is opened, only its length is shown */
    const Endorse__V1__PaperText *text;
    struct desk_sheet sheet;
    const char *seen; /* page_seen() of the stored sheet */
    bool unsaved;     /* the sheet is as it was posted */
    bool print;
    const char *problem;       /* NULL: none */
    const char *problem_field; /* "reason", "prompt", or "known"; NULL: top of the page */
    const struct desk_findings *findings;
};

/* The model of every page of a seat; desk_view.def lists its fields. */
json_t *desk_view_model(const struct desk_view *view);

/* The words of a paper.  An exact count could be matched with a writer's, or with another reader's
 * paper, so `written` is rounded. */
enum { DESK_WORDS_STEP = 250 };
struct desk_length {
    int64_t written; /* in the answers, to the nearest step; 0: less than one step */
    int64_t given;   /* in the vignettes that they answer */
};
struct desk_length desk_length_of(const struct wf_exam_form *form,
                                  const Endorse__V1__PaperText *text);

/* What a line of the list says of its paper. */
struct desk_summary {
    const struct wf_exam_form *form; /* NULL: the seat could not be read */
    bool has_text;                   /* false during a pause */
    struct desk_length length;
};
/* The reader's list.  `summaries` follow the order of the reader's seats. */
json_t *desk_list_model(const struct desk_reader_state *reader,
                        const struct desk_summary *summaries, const char *csrf);

/* ---- what was posted ---- */
/* Fills a sheet from posted fields, whose strings it borrows.  A field that the exam form does not
 * have is reported in `findings`. */
void desk_sheet_from_post(const struct wf_exam_form *form, json_t *post, struct desk_sheet *sheet,
                          struct desk_findings *findings);
void desk_sheet_from_message(const struct wf_exam_form *form, const Endorse__V1__SeatSheet *from,
                             struct desk_sheet *sheet);
/* A new object with the fields that the sheet fills, for page_merge(). */
json_t *desk_sheet_fields(const struct wf_exam_form *form, const struct desk_sheet *sheet);
/* Takes from the stored sheet (or NULL) what the posting page did not have, such as marks in a paused text. */
void desk_sheet_keep(const Endorse__V1__SeatSheet *stored, struct desk_sheet *sheet);
/* Finds notes that are too long and, unless it is a draft, missing scores. */
void desk_sheet_check(const struct wf_exam_form *form, const struct desk_sheet *sheet, bool draft,
                      struct desk_findings *findings);

/* A sheet as a protobuf message.  It points into the desk_sheet and into itself, and lacks the
 * feedback and the committee's note, which must be sealed first. */
struct desk_sheet_message {
    Endorse__V1__SeatSheet sheet;
    Endorse__V1__SheetScore scores[WF_EXAM_CRITERIA_MAX], *score_list[WF_EXAM_CRITERIA_MAX];
    Endorse__V1__SheetMark marks[DESK_MARKS_MAX], *mark_list[DESK_MARKS_MAX];
    const char *comments[WF_EXAM_COMMENTS_MAX];
};
void desk_sheet_to_message(const struct wf_exam_form *form, const struct desk_sheet *sheet,
                           struct desk_sheet_message *message);

#endif
