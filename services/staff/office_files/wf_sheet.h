/* wf_sheet.h - writes a list as a spreadsheet (xlsx) or as CSV.  The first row holds the headings.
 *
 * Text stays text.  In xlsx it is never a formula or a link.  CSV has no types, so text that a spreadsheet
 * would take for a formula gets an apostrophe in front. */
#ifndef WF_SHEET_H
#define WF_SHEET_H

#include "wf_bytes.h"
#include "wf_error.h"

enum wf_sheet_format { WF_SHEET_XLSX, WF_SHEET_CSV };

struct wf_sheet; /* owned by the caller; copies all texts */

struct wf_sheet *wf_sheet_create(const char *title);
void wf_sheet_free(struct wf_sheet **sheet);

/* Each adds a cell to the current row.  NULL counts as "". */
void wf_sheet_text(struct wf_sheet *sheet, const char *text);
void wf_sheet_number(struct wf_sheet *sheet, double number);
/* "YYYY-MM-DD"; anything else is written as text. */
void wf_sheet_date(struct wf_sheet *sheet, const char *date);
void wf_sheet_end_row(struct wf_sheet *sheet);

/* Appends the file.  WF_BROKEN: the list exceeds what xlsx holds, or there is no room for temporary files. */
int wf_sheet_write(const struct wf_sheet *sheet, enum wf_sheet_format format,
                   struct wf_buffer *file, struct wf_error *error) WF_MUST_CHECK;
/* The same for an xlsx file with several sheets, whose titles must differ. */
int wf_sheet_write_book(const struct wf_sheet *const *sheets, size_t count, struct wf_buffer *file,
                        struct wf_error *error) WF_MUST_CHECK;
const char *wf_sheet_media_type(enum wf_sheet_format format);

#endif
