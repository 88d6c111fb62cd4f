/* wf_unpack_file.h - finds the tables and the texts in an uploaded file: a spreadsheet, a Word document (docx), a text
 * file, or a zip archive of those.
 *
 * Of a Word document, only the visible text is read.  Its headers, footers, and authors come apart from the body, and
 * its comments are never unpacked. */
#ifndef WF_UNPACK_FILE_H
#define WF_UNPACK_FILE_H

#include "wf_table.h"

enum {
    WF_UNPACK_FILES_MAX = 3000,
    WF_UNPACK_BYTES_MAX = 256 << 20,
    WF_UNPACK_ROWS_MAX = 5000,
    WF_UNPACK_TEXT_MAX = 256 << 10
};

/* A footnote, an endnote, or a text box follows its paragraph between these two private-use characters. */
#define WF_ASIDE_OPEN "\U0010FFFC"
#define WF_ASIDE_CLOSE "\U0010FFFD"

/* What a Word document has beside its text. */
enum wf_left_out {
    WF_LEFT_MARGINS = 1, /* headers and footers */
    WF_LEFT_COMMENTS = 2,
    WF_LEFT_DELETED = 4,
    WF_LEFT_HIDDEN = 8,
    WF_LEFT_NOTES = 16,   /* those whose text is missing */
    WF_LEFT_OBJECTS = 32, /* pictures and embedded files */
    WF_LEFT_STRUCK = 64,
    /* The rest are kinds of places. */
    WF_LEFT_UNKNOWN = 128, /* an element, a field, or a symbol that the reader does not know */
    WF_LEFT_NUMBER = 256,  /* an automatic number that may differ from Word's */
    WF_LEFT_LINK = 512,    /* an address that is not on the internet */
    WF_LEFT_PROMPT = 1024, /* of an empty field */
    WF_LEFT_CONTENTS = 2048,
    WF_LEFT_MORE = 4096 /* places than are listed */
};

/* One such thing, with the words around it. */
struct wf_place {
    unsigned kind;
    char *words;
};

/* One file found in an upload. It has a fault, a text, or a table, and is valid during one
 * callback. */
struct wf_unpacked {
    const char *name;    /* within an archive, with its folders */
    const char *fault;   /* whole sentences that say what to do */
    const char *text;    /* UTF-8 */
    const char *margins; /* of a Word document: the lines of its headers, footers, and authors */
    unsigned left_out;
    struct wf_table *table;
    const struct wf_place *places; /* `left_out` does not repeat them */
    size_t place_count;
};

/* The files of one upload share its limits. */
struct wf_unpacking {
    void (*take)(void *context, const struct wf_unpacked *file);
    void *context;
    size_t files, bytes; /* so far */
    /* A Word document's text keeps its structure, in lines such as "Title: x", "# x", "- x", "a) x", and "x | y".  Its
     * own bars get a backslash.  A text file stays a text, even with tabs. */
    bool as_outline;
    struct wf_encoding encoding; /* of text files */
};
void wf_unpack_file(struct wf_unpacking *unpacking, const char *name, struct wf_bytes file);

#endif
