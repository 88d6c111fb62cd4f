/* Reads a spreadsheet: a zip archive (libzip) of XML (expat).  The file is untrusted, so part size and
 * element depth are limited, and a document type is refused. */
#include "table_inner.h"

#include <expat.h>
#include <glib.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <zip.h>

enum {
    PART_MAX = 128 << 20, /* bytes of one part, unpacked */
    DEPTH_MAX = 32,
    PIECE = 64 * 1024,
    TEXTS_MAX = 1000000,
    DAY_OF_1970 = 25569, /* as spreadsheets count, from the last day of 1899 */
    DAYS_TO_1904 = 1462
};

struct sheet {
    char relation[64];
    bool is_hidden;
};

struct book {
    struct wf_table *table;
    struct wf_error *error;
    zip_t *archive;
    XML_Parser parser;
    bool is_bad;
    unsigned depth;
    bool has_1904;
    GArray *sheets;
    const char *relation; /* the one that is looked for ... */
    char path[256];       /* ... and its part */
    GPtrArray *texts;     /* shared strings */
    GArray *formats;      /* bool by cell style: is it a date? */
    GHashTable *dates;    /* number formats of the file's own that are dates */
    bool in_styles;
    /* The cell, or the shared string, that is being read. */
    GString *text;
    bool takes_text, is_phonetic;
    char type[12];
    unsigned long style;
    size_t column;
    unsigned row;
};

static void spoil(struct book *book, const char *why)
{
    if (!book->is_bad)
        (void)wf_fail(book->error, WF_INVALID,
                      "the spreadsheet %s: open it, save it again as .xlsx, and retry", why);
    book->is_bad = true;
    (void)XML_StopParser(book->parser, XML_FALSE);
}

/* ---- parts ---- */

/* Names may carry a prefix: "x:row". */
static bool is(const char *name, const char *wanted)
{
    const char *colon = strrchr(name, ':');
    return strcmp(colon ? colon + 1 : name, wanted) == 0;
}

static const char *attribute(const char **attributes, const char *name)
{
    for (size_t i = 0; attributes[i]; i += 2)
        if (is(attributes[i], name))
            return attributes[i + 1];
    return "";
}

static void refuse_type(void *context, const char *name, const char *system_id,
                        const char *public_id, int has_subset)
{
    (void)name;
    (void)system_id;
    (void)public_id;
    (void)has_subset;
    spoil(context, "defines things of its own");
}

static bool deeper(struct book *book)
{
    if (++book->depth <= DEPTH_MAX)
        return true;
    spoil(book, "is nested too deeply");
    return false;
}

static int parse_part(struct book *book, zip_file_t *part)
{
    zip_int64_t length = 0;
    uint64_t total = 0;
    do {
        void *piece = XML_GetBuffer(book->parser, PIECE);
        WF_ASSERT(piece);
        length = zip_fread(part, piece, PIECE);
        total += length > 0 ? (uint64_t)length : 0;
        if (length < 0 || total > PART_MAX)
            spoil(book, length < 0 ? "is damaged" : "is too large");
        else if (XML_ParseBuffer(book->parser, (int)length, length == 0) != XML_STATUS_OK)
            spoil(book, "is damaged");
    } while (!book->is_bad && length > 0);
    return book->is_bad ? -1 : 0;
}

/* Also succeeds if an optional part is missing. */
static int read_part(struct book *book, const char *name, bool may_miss,
                     XML_StartElementHandler begin, XML_EndElementHandler end,
                     XML_CharacterDataHandler text)
{
    zip_file_t *part = zip_fopen(book->archive, name, ZIP_FL_NOCASE);
    if (!part)
        return may_miss ? 0
                        : wf_fail(book->error, WF_INVALID,
                                  "this is not a spreadsheet (xlsx), or it is damaged: save the "
                                  "list as .xlsx or .csv and try again");
    book->depth = 0;
    book->parser = XML_ParserCreate(NULL);
    WF_ASSERT(book->parser);
    XML_SetUserData(book->parser, book);
    XML_SetElementHandler(book->parser, begin, end);
    XML_SetCharacterDataHandler(book->parser, text);
    XML_SetStartDoctypeDeclHandler(book->parser, refuse_type);
    int result = parse_part(book, part);
    XML_ParserFree(book->parser);
    (void)zip_fclose(part);
    return result;
}

static void end_other(void *context, const char *name)
{
    struct book *book = context;
    (void)name;
    book->depth--;
}

/* ---- the workbook: which sheets there are, and where ---- */

static void begin_workbook(void *context, const char *name, const char **attributes)
{
    struct book *book = context;
    if (!deeper(book))
        return;
    if (is(name, "workbookPr")) {
        const char *value = attribute(attributes, "date1904");
        book->has_1904 = strcmp(value, "1") == 0 || strcmp(value, "true") == 0;
    } else if (is(name, "sheet")) {
        struct sheet sheet = {.is_hidden = strstr(attribute(attributes, "state"), "idden") != NULL};
        for (size_t i = 0; attributes[i]; i += 2) /* "r:id", not "sheetId" */
            if (strchr(attributes[i], ':') && is(attributes[i], "id"))
                (void)snprintf(sheet.relation, sizeof sheet.relation, "%s", attributes[i + 1]);
        g_array_append_val(book->sheets, sheet);
    }
}

static void begin_relations(void *context, const char *name, const char **attributes)
{
    struct book *book = context;
    if (!deeper(book) || !is(name, "Relationship") ||
        strcmp(attribute(attributes, "Id"), book->relation) != 0)
        return;
    const char *target = attribute(attributes, "Target");
    (void)snprintf(book->path, sizeof book->path, "%s%s", *target == '/' ? "" : "xl/",
                   target + (*target == '/'));
}

/* ---- styles: which cells are dates ---- */

/* A format such as [$-409]m/d/yyyy;@ is a date if it has date letters outside quotes and brackets. */
static bool is_date_format(const char *code)
{
    for (; *code; code++) {
        if (*code == '"' || *code == '[') {
            const char *end = strchr(code + 1, *code == '"' ? '"' : ']');
            if (!end)
                return false;
            code = end;
        } else if (*code == '\\' && code[1]) {
            code++;
        } else if (strchr("yYdD", *code)) {
            return true;
        }
    }
    return false;
}

static bool is_date_number(const struct book *book, unsigned long format)
{
    return (format >= 14 && format <= 17) || format == 22 || (format >= 27 && format <= 31) ||
           (format >= 34 && format <= 36) || (format >= 50 && format <= 58) ||
           g_hash_table_contains(book->dates, GUINT_TO_POINTER(format));
}

static void begin_styles(void *context, const char *name, const char **attributes)
{
    struct book *book = context;
    if (!deeper(book))
        return;
    unsigned long format = strtoul(attribute(attributes, "numFmtId"), NULL, 10);
    if (is(name, "numFmt") && is_date_format(attribute(attributes, "formatCode")))
        (void)g_hash_table_add(book->dates, GUINT_TO_POINTER(format));
    if (is(name, "cellXfs"))
        book->in_styles = true;
    if (is(name, "xf") && book->in_styles) {
        bool is_date = is_date_number(book, format);
        g_array_append_val(book->formats, is_date);
    }
}

static void end_styles(void *context, const char *name)
{
    struct book *book = context;
    book->depth--;
    if (is(name, "cellXfs"))
        book->in_styles = false;
}

/* ---- texts ---- */

static void take_text(void *context, const char *text, int length)
{
    struct book *book = context;
    if (!book->takes_text || book->is_phonetic)
        return;
    if (book->text->len + (size_t)length > WF_TABLE_CELL_MAX + PIECE)
        spoil(book, "has a text without end");
    else
        (void)g_string_append_len(book->text, text, length);
}

static void begin_shared(void *context, const char *name, const char **attributes)
{
    struct book *book = context;
    (void)attributes;
    if (!deeper(book))
        return;
    if (is(name, "si"))
        (void)g_string_truncate(book->text, 0);
    book->is_phonetic = book->is_phonetic || is(name, "rPh");
    book->takes_text = is(name, "t");
}

static void end_shared(void *context, const char *name)
{
    struct book *book = context;
    book->depth--;
    book->takes_text = false;
    if (is(name, "rPh"))
        book->is_phonetic = false;
    if (!is(name, "si"))
        return;
    if (book->texts->len == TEXTS_MAX)
        spoil(book, "has too many texts");
    else
        g_ptr_array_add(book->texts, g_strdup(book->text->str));
}

/* ---- cells ---- */

/* "BC12": column 54; false: no such place. */
static bool read_place(const char *place, size_t *column)
{
    size_t number = 0;
    const char *at = place;
    for (; *at >= 'A' && *at <= 'Z' && at - place < 4; at++)
        number = number * 26 + (size_t)(*at - 'A' + 1);
    if (!number)
        return false;
    *column = number - 1;
    return true;
}

static void begin_sheet(void *context, const char *name, const char **attributes)
{
    struct book *book = context;
    if (!deeper(book))
        return;
    if (is(name, "row")) {
        unsigned long number = strtoul(attribute(attributes, "r"), NULL, 10);
        if (number && (number <= book->row || number > 1 << 24)) {
            spoil(book, "has rows out of order");
            return;
        }
        book->row = number ? (unsigned)number : book->row + 1;
        book->column = (size_t)-1;
        if (table_row(book->table, book->row, book->error)) {
            book->is_bad = true;
            (void)XML_StopParser(book->parser, XML_FALSE);
        }
    } else if (is(name, "c")) {
        if (!read_place(attribute(attributes, "r"), &book->column))
            book->column++;
        (void)snprintf(book->type, sizeof book->type, "%s", attribute(attributes, "t"));
        book->style = strtoul(attribute(attributes, "s"), NULL, 10);
        (void)g_string_truncate(book->text, 0);
    }
    book->is_phonetic = book->is_phonetic || is(name, "rPh");
    book->takes_text = is(name, "v") || is(name, "t");
}

static void write_date(double days, char text[static 40])
{
    if (days < 1 || days >= 2958466) /* to the end of 9999 */
        return;
    GDateTime *day = g_date_time_new_from_unix_utc(((gint64)days - DAY_OF_1970) * 86400);
    (void)snprintf(text, 40, "%04d-%02d-%02d", g_date_time_get_year(day),
                   g_date_time_get_month(day), g_date_time_get_day_of_month(day));
    g_date_time_unref(day);
}

/* The cell as displayed: its text, its date, or its number without floating-point noise. */
static const char *shown(const struct book *book, char text[static 40])
{
    const char *value = book->text->str;
    char *end = NULL;
    if (strcmp(book->type, "s") == 0) {
        unsigned long place = strtoul(value, &end, 10);
        return end != value && place < book->texts->len ? book->texts->pdata[place] : "";
    }
    if (strcmp(book->type, "e") == 0)
        return "";
    if (strcmp(book->type, "b") == 0)
        return strcmp(value, "1") == 0 ? "yes" : "no";
    if (book->type[0] && strcmp(book->type, "n") != 0)
        return value;
    double number = g_ascii_strtod(value, &end);
    if (end == value || *end || !isfinite(number))
        return value;
    (void)snprintf(text, 40, "%.15g", number);
    if (book->style < book->formats->len && g_array_index(book->formats, bool, book->style))
        write_date(number + (book->has_1904 ? DAYS_TO_1904 : 0), text);
    return text;
}

static void end_sheet(void *context, const char *name)
{
    struct book *book = context;
    char number[40] = "";
    book->depth--;
    book->takes_text = false;
    if (is(name, "rPh"))
        book->is_phonetic = false;
    if (!is(name, "c") || !book->row)
        return;
    const char *text = shown(book, number);
    if (table_cell(book->table, book->column, wf_bytes_of(text), book->error)) {
        book->is_bad = true;
        (void)XML_StopParser(book->parser, XML_FALSE);
    }
}

/* ---- the whole ---- */

static int read_sheet(struct book *book, const struct sheet *sheet)
{
    book->relation = sheet->relation;
    book->path[0] = '\0';
    book->row = 0;
    if (read_part(book, "xl/_rels/workbook.xml.rels", false, begin_relations, end_other, NULL))
        return -1;
    return read_part(book, book->path, true, begin_sheet, end_sheet, take_text);
}

/* A cover or a legend has a few lines, and no columns. */
static bool is_table(struct wf_table *table)
{
    size_t wide = 0;
    table_end(table);
    for (size_t i = 0; i < wf_table_rows(table) && wide < 2; i++)
        wide += wf_table_cells(table, i) > 1;
    return wide == 2;
}

/* If no sheet has a table, the last one is kept, so that the user can recognize the file. */
static int choose_sheet(struct book *book)
{
    for (guint i = 0; i < book->sheets->len; i++) {
        const struct sheet *sheet = &g_array_index(book->sheets, struct sheet, i);
        if (sheet->is_hidden)
            continue;
        table_clear(book->table);
        if (read_sheet(book, sheet))
            return -1;
        if (is_table(book->table))
            break;
    }
    return 0;
}

static int read_book(struct book *book)
{
    if (read_part(book, "xl/workbook.xml", false, begin_workbook, end_other, NULL) ||
        read_part(book, "xl/styles.xml", true, begin_styles, end_styles, NULL) ||
        read_part(book, "xl/sharedStrings.xml", true, begin_shared, end_shared, take_text))
        return -1;
    return choose_sheet(book);
}

static zip_t *open_archive(struct wf_bytes file)
{
    zip_error_t reason;
    zip_error_init(&reason);
    zip_source_t *source = zip_source_buffer_create(file.data, file.length, 0, &reason);
    zip_t *archive = source ? zip_open_from_source(source, ZIP_RDONLY, &reason) : NULL;
    if (source && !archive)
        zip_source_free(source);
    zip_error_fini(&reason);
    return archive;
}

int table_xlsx(struct wf_bytes file, struct wf_table *table, struct wf_error *error)
{
    struct book book = {.table = table, .error = error, .archive = open_archive(file)};
    if (!book.archive)
        return wf_fail(error, WF_INVALID,
                       "the spreadsheet is damaged or incomplete: save it again");
    book.sheets = g_array_new(FALSE, FALSE, sizeof(struct sheet));
    book.formats = g_array_new(FALSE, FALSE, sizeof(bool));
    book.dates = g_hash_table_new(NULL, NULL);
    book.texts = g_ptr_array_new_with_free_func(g_free);
    book.text = g_string_new(NULL);
    int result = read_book(&book);
    (void)g_string_free(book.text, TRUE);
    (void)g_ptr_array_free(book.texts, TRUE);
    g_hash_table_destroy(book.dates);
    (void)g_array_free(book.formats, TRUE);
    (void)g_array_free(book.sheets, TRUE);
    zip_discard(book.archive);
    return result;
}
