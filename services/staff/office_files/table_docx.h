/* table_docx.h - reads a Word document, for wf_unpack_file.c. */
#ifndef TABLE_DOCX_H
#define TABLE_DOCX_H

#include "table_zip.h"
#include "wf_unpack_file.h"

/* table_docx.c: reads the parts of a Word document, which must come in this order.  For an outline, the links of the
 * notes or the body come just before that part. */
enum docx_part {
    DOCX_STYLES,
    DOCX_LISTS,
    DOCX_LINKS,
    DOCX_SECTIONS,
    DOCX_NOTES,
    DOCX_BODY,
    DOCX_MARGIN,
    DOCX_PROPERTIES
};
enum { DOCX_ID_MAX = 64 };
#define DOCX_MAIN_PART "/officeDocument" /* its key among the links of the whole archive */
enum docx_effect { DOCX_HIDES, DOCX_STRIKES, DOCX_EFFECTS };
struct docx_style {
    char parent[DOCX_ID_MAX];
    bool sets[DOCX_EFFECTS], has[DOCX_EFFECTS];
};
struct docx {
    GString *text, *margins;
    struct docx_layout *layout;
    bool as_outline;
    unsigned left_out;
    GHashTable *styles; /* of struct docx_style, by their ID */
    GHashTable *notes;  /* their texts, by "f" or "e" and their ID */
    GHashTable *links;  /* the next part's addresses, by their ID */
    GArray *places;     /* of struct wf_place */
};
struct docx table_docx_open(bool as_outline);
/* Returns why it cannot be read, or NULL. */
const char *table_docx_read(struct docx *docx, enum docx_part part, struct wf_bytes xml);
void table_docx_close(struct docx *docx);

/* docx_layout.c: writes the outline.  It gets each element of the styles, the lists, and the body's main flow. */
struct docx_layout *docx_layout_new(GString *outline, bool as_outline);
void docx_layout_free(struct docx_layout *layout);
void docx_layout_style(struct docx_layout *layout, const char *name, const char **attributes);
void docx_layout_list(struct docx_layout *layout, const char *name, const char **attributes);
void docx_layout_section(struct docx_layout *layout, const char *name, const char **attributes);
/* Counts an item of a text box, a note, or an essay, and appends "2. ", "b) ", or a bullet.  List "0" is none, and
 * `index` is the level.  Without a list, the style's counts. */
void docx_layout_item(struct docx_layout *layout, const char *style, const char *id, int index,
                      GString *out);
/* Counts a note, and appends its mark: "[2]". */
void docx_layout_note(struct docx_layout *layout, bool is_endnote, GString *out);
/* Whether a number since the last call may differ from Word's. */
bool docx_layout_doubts(struct docx_layout *layout);
bool docx_layout_in_table(const struct docx_layout *layout);
void docx_layout_begin(struct docx_layout *layout, const char *name, const char **attributes);
void docx_layout_text(struct docx_layout *layout, const char *text, size_t length);
/* Forgets the paragraph's format, since the next one continues its words. */
void docx_layout_run_on(struct docx_layout *layout);
/* Ends a paragraph.  False: the outline is too long. */
bool docx_layout_paragraph(struct docx_layout *layout, GString *words);
void docx_layout_end(struct docx_layout *layout, const char *name);

/* docx_inline.c: the character that a font shows for a code, or 0 if that is unknown. */
gunichar docx_symbol(const char *font, gunichar code);

#endif
