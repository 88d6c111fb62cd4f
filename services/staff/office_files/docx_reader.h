/* docx_reader.h - the state of the parser of a Word document, which table_docx.c shares with docx_inline.c. */
#ifndef DOCX_READER_H
#define DOCX_READER_H

#include "table_docx.h"

#include <expat.h>

/* Where the parser is in a flow of paragraphs.  A text box or a note is a flow of its own. */
struct flow {
    GString *text;
    struct docx_layout *layout; /* takes each paragraph out of `text`, or is NULL */
    unsigned skipped_depth;     /* the depth of the element that is being skipped, or 0 */
    unsigned skipped_as; /* what that element leaves out, unless it turns out to be a text box */
    bool may_hold_box, in_run, in_text, is_hidden, is_struck, is_item;
    bool is_paragraph_hidden, is_paragraph_struck;
    bool has_words, runs_on; /* this paragraph; the second if the next one continues it */
    char list[16];           /* the ID of an item's list */
    int list_level;
    char style[DOCX_ID_MAX];   /* only for an outline */
    unsigned properties_depth; /* of the element whose children only set a format, or 0 */
    unsigned unnamed;          /* what was left out and still waits for the words around it */
    size_t unnamed_at;         /* in `text` */
};

struct document {
    XML_Parser parser;
    const char *fault;
    struct docx *docx;
    struct flow flow, outer; /* `outer` is the flow to return to after a text box or note */
    unsigned depth;
    unsigned aside_depth;        /* of the text box or note that is being read, or 0 */
    GString *asides;             /* the notes and text boxes of this paragraph */
    char *id;                    /* of the note that is being defined */
    struct docx_style *style;    /* that is being defined */
    bool has_box;                /* this mc:Choice had a text box, which its mc:Fallback repeats */
    struct docx_inline *inlines; /* NULL outside the body and the notes */
    GString *notes;              /* An outline's notes wait here until their table has ended. */
};

/* table_docx.c: adds text to the flow, unless its run is hidden or crossed out. */
void docx_add_text(struct document *document, const char *text, size_t length);

/* docx_inline.c gets each element that is not skipped, and each run's characters. */
struct docx_inline *docx_inline_new(void);
void docx_inline_begin(struct document *document, const char *name, const char **attributes);
void docx_inline_text(struct document *document, const char *text, size_t length);
void docx_inline_end(struct document *document, const char *name);
/* Names what is still unnamed at the end of a part, and frees `inlines`. */
void docx_inline_finish(struct document *document);
/* Notes that something is left out at this place.  docx_name_places() adds its words when the paragraph is whole. */
void docx_leave_out(struct document *document, unsigned kinds);
void docx_name_places(struct document *document);

#endif
