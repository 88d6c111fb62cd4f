/* Reads an .xlsx spreadsheet, a zip archive (libzip) of XML parts (expat), into a table.  read_book() finds the parts
 * through the archive's relations, and parses the workbook, the styles, the shared strings, and then each sheet with
 * its comments.  A cell becomes the text that its number format shows (table_format.c).
 *
 * The file is untrusted, so what it unpacks to and its element depth are limited, and a document type is refused. */
#include "table_inner.h"
#include "table_zip.h"

#include <expat.h>
#include <glib.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

enum { DEPTH_MAX = 32, PIECE = 64 * 1024, SHEETS_MAX = 200 };
/* Limits the size of one XML tag. Expat reparses an unfinished tag with each chunk of input, which
 * takes quadratic time. */
enum { ELEMENT_MAX = 1 << 20 };
enum { SHARED_STRING_COST = 32 }; /* charged to the table's budget for each one */

struct style {
    const char *format;
    bool is_struck, has_color;
};

struct book {
    struct wf_table *table;
    struct wf_error *error;
    zip_t *archive;
    GHashTable *parts; /* by name in lower case, with forward slashes: index + 1 */
    XML_Parser parser;
    bool is_bad;
    unsigned depth;
    size_t since_element; /* bytes parsed since the last chunk in which an element began */
    bool has_1904;
    GPtrArray *sheets;   /* the ID of each one's relation */
    char *folder;        /* that the relations start from */
    GHashTable *targets; /* the parts of relations, by their ID and by "/type" */
    GPtrArray *texts;    /* shared strings */
    GArray *styles;
    GByteArray *fonts;   /* whether each crosses its text out */
    GByteArray *fills;   /* whether each has a color */
    GHashTable *formats; /* the file's own number formats */
    bool in_styles, in_fonts, in_fills, has_comments, has_merges;
    /* The cell, or the shared string, that is being read. */
    GString *text, *shown;
    bool takes_text, is_phonetic, is_raised, has_string;
    char type[12];
    unsigned long style;
    size_t column;
    unsigned row;
};

/* Stops the parser, after a failure that has already filled the error. */
static void stop(struct book *book)
{
    book->is_bad = true;
    (void)XML_StopParser(book->parser, XML_FALSE);
}

static void fail_parse(struct book *book, const char *why)
{
    if (!book->is_bad)
        (void)wf_fail(book->error, WF_INVALID,
                      "the spreadsheet %s: open it, save it again as .xlsx, and retry", why);
    stop(book);
}

/* ---- parts ---- */

static bool is_set(const char **attributes, const char *name)
{
    const char *value = attribute(attributes, name);
    return strcmp(value, "1") == 0 || strcmp(value, "true") == 0;
}

/* Returns a part's normalized name, which the caller frees. Programs differ in capitals, slashes,
 * and relative paths. */
static char *part_name(const char *folder, const char *path)
{
    g_autofree char *lower = g_strdelimit(g_ascii_strdown(path, -1), "\\", '/');
    return g_canonicalize_filename(lower, folder);
}

static bool has_part(const struct book *book, const char *name)
{
    return g_hash_table_contains(book->parts, name);
}

static void refuse_doctype(void *context, const char *name, const char *system_id,
                           const char *public_id, int has_subset)
{
    (void)name;
    (void)system_id;
    (void)public_id;
    (void)has_subset;
    fail_parse(context, "defines things of its own");
}

static bool enter_element(struct book *book)
{
    book->since_element = 0;
    if (++book->depth > DEPTH_MAX)
        fail_parse(book, "is nested too deeply");
    return !book->is_bad;
}

static int parse_part(struct book *book, zip_file_t *part)
{
    zip_int64_t length = 0;
    do {
        void *piece = XML_GetBuffer(book->parser, PIECE);
        WF_ASSERT(piece);
        length = zip_fread(part, piece, PIECE);
        book->since_element += length > 0 ? (size_t)length : 0;
        if (length > 0 && table_spend(book->table, (size_t)length, book->error))
            stop(book);
        else if (length < 0 ||
                 XML_ParseBuffer(book->parser, (int)length, length == 0) != XML_STATUS_OK)
            fail_parse(book, "is damaged");
        else if (book->since_element >= ELEMENT_MAX)
            fail_parse(book, "has a text without end");
    } while (!book->is_bad && length > 0);
    return book->is_bad ? -1 : 0;
}

/* Also succeeds if the part is missing. */
static int read_part(struct book *book, const char *name, XML_StartElementHandler begin,
                     XML_EndElementHandler end, XML_CharacterDataHandler text)
{
    size_t number = GPOINTER_TO_SIZE(g_hash_table_lookup(book->parts, name));
    if (!number)
        return 0;
    zip_file_t *part = zip_fopen_index(book->archive, number - 1, 0);
    if (!part)
        return wf_fail(book->error, WF_INVALID,
                       "the spreadsheet is damaged or has a password: save it again as .xlsx");
    book->depth = 0;
    book->since_element = 0;
    book->is_bad = book->is_phonetic = book->takes_text = false;
    book->parser = XML_ParserCreate(NULL);
    WF_ASSERT(book->parser);
    XML_SetUserData(book->parser, book);
    XML_SetElementHandler(book->parser, begin, end);
    XML_SetCharacterDataHandler(book->parser, text);
    XML_SetStartDoctypeDeclHandler(book->parser, refuse_doctype);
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

/* Handles an element of the workbook. The depth is checked because Excel's extensions nest elements
 * with the same names. */
static void begin_workbook(void *context, const char *name, const char **attributes)
{
    struct book *book = context;
    const char *relation = "";
    if (!enter_element(book))
        return;
    if (book->depth == 2 && is(name, "workbookPr"))
        book->has_1904 = is_set(attributes, "date1904");
    if (book->depth != 3 || !is(name, "sheet"))
        return;
    if (book->sheets->len == SHEETS_MAX) {
        if (!book->is_bad)
            (void)wf_fail(
                book->error, WF_INVALID,
                "the spreadsheet has too many sheets; please copy the list to a new file");
        stop(book);
        return;
    }
    for (size_t i = 0; attributes[i]; i += 2) /* "r:id", not "sheetId" */
        if (strchr(attributes[i], ':') && is(attributes[i], "id"))
            relation = attributes[i + 1];
    g_ptr_array_add(book->sheets, g_strdup(relation));
    g_autofree char *title = g_utf8_substring(attribute(attributes, "name"), 0,
                                              g_utf8_strlen(attribute(attributes, "name"), 200));
    table_add_sheet(book->table, title)->is_hidden =
        strstr(attribute(attributes, "state"), "idden") != NULL; /* "hidden" or "veryHidden" */
}

static void begin_relations(void *context, const char *name, const char **attributes)
{
    struct book *book = context;
    if (!enter_element(book) || !is(name, "Relationship") ||
        strlen(attribute(attributes, "Target")) > 200)
        return;
    const char *type = strrchr(attribute(attributes, "Type"), '/');
    char *target = part_name(book->folder, attribute(attributes, "Target"));
    if (type)
        (void)g_hash_table_insert(book->targets, g_strdup(type), g_strdup(target));
    (void)g_hash_table_insert(book->targets, g_strdup(attribute(attributes, "Id")), target);
}

/* Reads what the part `of` refers to; "/" is the file as a whole. */
static int read_relations(struct book *book, const char *of)
{
    g_autofree char *name = g_strdup_printf("_rels/%s.rels", strrchr(of, '/') + 1);
    g_free(book->folder);
    book->folder = g_path_get_dirname(of);
    g_autofree char *path = part_name(book->folder, name);
    return read_part(book, path, begin_relations, end_other, NULL);
}

static const char *target_of(const struct book *book, const char *relation, const char *usual)
{
    const char *target = g_hash_table_lookup(book->targets, relation);
    return target ? target : usual;
}

/* ---- styles: number formats, colors, and what is crossed out ---- */

/* Returns the code of a number format. A built-in one varies by locale in the order of its parts,
 * but the code given here shows the same parts. */
static const char *format_of(const struct book *book, unsigned long format)
{
    static const char *const built_in[] = {
        [9] = "0%",    [10] = "0%", [14] = "ymd", [15] = "ymd", [16] = "md",
        [17] = "ym",   [18] = "h",  [19] = "h",   [20] = "h",   [21] = "h",
        [22] = "ymdh", [45] = "ms", [46] = "[h]", [47] = "ms"};
    const char *own = g_hash_table_lookup(book->formats, GUINT_TO_POINTER(format));
    if (own || (format < G_N_ELEMENTS(built_in) && built_in[format]))
        return own ? own : built_in[format];
    bool is_day = (format >= 27 && format <= 31) || (format >= 34 && format <= 36) ||
                  (format >= 50 && format <= 58);
    return is_day ? "ymd" : "@";
}

static bool is_white(const char **attributes)
{
    return g_str_has_suffix(attribute(attributes, "rgb"), "FFFFFF") ||
           (strcmp(attribute(attributes, "theme"), "0") == 0 && !*attribute(attributes, "tint"));
}

static void begin_styles(void *context, const char *name, const char **attributes)
{
    struct book *book = context;
    if (!enter_element(book))
        return;
    unsigned long format = strtoul(attribute(attributes, "numFmtId"), NULL, 10);
    if (book->depth == 2) {
        book->in_styles = is(name, "cellXfs");
        book->in_fonts = is(name, "fonts");
        book->in_fills = is(name, "fills");
    } else if (book->depth == 3 && is(name, "numFmt")) {
        const char *code = attribute(attributes, "formatCode");
        /* A style may point to a format already, so none is replaced. */
        if (*code && strlen(code) <= TABLE_FORMAT_MAX &&
            !g_hash_table_contains(book->formats, GUINT_TO_POINTER(format)))
            (void)g_hash_table_insert(book->formats, GUINT_TO_POINTER(format), g_strdup(code));
    } else if (book->in_fonts && is(name, "font")) {
        (void)g_byte_array_append(book->fonts, &(guint8){0}, 1);
    } else if (book->in_fonts && book->fonts->len && is(name, "strike")) {
        if (!*attribute(attributes, "val") || is_set(attributes, "val"))
            book->fonts->data[book->fonts->len - 1] = true;
    } else if (book->in_fills && is(name, "fill")) {
        (void)g_byte_array_append(book->fills, &(guint8){0}, 1);
    } else if (book->in_fills && book->fills->len && is(name, "fgColor")) {
        book->fills->data[book->fills->len - 1] = !is_white(attributes);
    } else if (book->in_styles && is(name, "xf")) {
        unsigned long font = strtoul(attribute(attributes, "fontId"), NULL, 10),
                      fill = strtoul(attribute(attributes, "fillId"), NULL, 10);
        struct style style = {format_of(book, format),
                              font < book->fonts->len && book->fonts->data[font],
                              fill < book->fills->len && book->fills->data[fill]};
        g_array_append_val(book->styles, style);
    }
}

/* ---- texts ---- */

static void take_text(void *context, const char *text, int length)
{
    struct book *book = context;
    if (!book->takes_text || book->is_phonetic)
        return;
    if (book->text->len + (size_t)length > table_cell_max(book->table) + PIECE)
        fail_parse(book, "has a text without end");
    else if (book->is_raised)
        append_raised(book->text, text, (size_t)length);
    else
        (void)g_string_append_len(book->text, text, length);
}

/* Notes how the runs of a text are set. */
static void begin_run(struct book *book, const char *name, const char **attributes)
{
    book->is_phonetic = book->is_phonetic || is(name, "rPh");
    if (is(name, "r") || is(name, "si") || is(name, "c") || is(name, "vertAlign"))
        book->is_raised = is_raising(name, attributes);
}

/* "_x000B_" is a character that XML cannot hold, and "_x005F_" the sign itself.  Of control characters, a carriage
 * return goes, since a line feed follows it, a vertical tab is a line's end, and any other a space. */
static void unescape(GString *text)
{
    enum { LENGTH = sizeof "_xHHHH_" - 1 };
    char *to = text->str;
    for (const char *at = text->str; *at;) {
        if (at[0] != '_' || at[1] != 'x' || strspn(at + 2, "0123456789abcdefABCDEF") != 4 ||
            at[LENGTH - 1] != '_') {
            *to++ = *at++;
            continue;
        }
        gunichar code = (gunichar)strtoul(at + 2, NULL, 16);
        at += LENGTH;
        if (code != '\r')
            to += g_unichar_to_utf8(code == '\v' || code == '\n'                           ? '\n'
                                    : g_unichar_iscntrl(code) || !g_unichar_validate(code) ? ' '
                                                                                           : code,
                                    to);
    }
    (void)g_string_truncate(text, (gsize)(to - text->str));
}

static void begin_shared(void *context, const char *name, const char **attributes)
{
    struct book *book = context;
    if (!enter_element(book))
        return;
    if (is(name, "si"))
        (void)g_string_truncate(book->text, 0);
    begin_run(book, name, attributes);
    book->takes_text = is(name, "t");
}

static void end_shared(void *context, const char *name)
{
    struct book *book = context;
    book->depth--;
    book->takes_text = false;
    if (is(name, "rPh"))
        book->is_phonetic = false;
    if (!is(name, "si") || book->is_bad)
        return;
    unescape(book->text);
    g_ptr_array_add(book->texts, g_strdup(book->text->str));
    (void)g_string_truncate(book->text, 0);
    if (table_spend(book->table, SHARED_STRING_COST, book->error))
        stop(book);
}

/* ---- cells ---- */

/* Reads the column of a cell reference: "BC12" gives 54. False if the reference is invalid. */
static bool read_column(const char *reference, size_t *column)
{
    size_t number = 0;
    const char *at = reference;
    for (; *at >= 'A' && *at <= 'Z' && at - reference < 4; at++)
        number = number * 26 + (size_t)(*at - 'A' + 1);
    if (!number)
        return false;
    *column = number - 1;
    return true;
}

/* Reads a range of merged cells, such as "A2:A5". A sheet lists these after all its rows. */
static void read_merge(struct book *book, const char *range)
{
    const char *first = strpbrk(range, "123456789"), *end = strchr(range, ':'),
               *last = end ? strpbrk(end, "123456789") : NULL;
    size_t column = 0;
    /* After this, begin_sheet refuses further rows, and row 0 makes end_sheet ignore further cells. */
    book->has_merges |= book->row > 0;
    book->row = 0;
    if (last && read_column(range, &column) &&
        table_merge(book->table, column, strtoul(first, NULL, 10), strtoul(last, NULL, 10),
                    book->error))
        stop(book);
}

static void begin_sheet(void *context, const char *name, const char **attributes)
{
    struct book *book = context;
    if (!enter_element(book))
        return;
    if (is(name, "row")) {
        unsigned long number = strtoul(attribute(attributes, "r"), NULL, 10);
        if (book->has_merges || (number && (number <= book->row || number > 1 << 24))) {
            fail_parse(book, "has rows out of order");
            return;
        }
        book->row = number ? (unsigned)number : book->row + 1;
        book->column = (size_t)-1; /* so that a first cell without a reference gets column 0 */
        if (table_row(book->table, book->row, book->error))
            stop(book);
        else if (is_set(attributes, "hidden"))
            table_mark(book->table, WF_TABLE_HIDDEN);
    } else if (is(name, "c")) {
        if (!read_column(attribute(attributes, "r"), &book->column))
            book->column++;
        (void)g_strlcpy(book->type, attribute(attributes, "t"), sizeof book->type);
        book->style = strtoul(attribute(attributes, "s"), NULL, 10);
        book->has_string = false;
        (void)g_string_truncate(book->text, 0);
    } else if (is(name, "is")) { /* some programs write the text as a value too */
        book->has_string = true;
        (void)g_string_truncate(book->text, 0);
    } else if (is(name, "mergeCell")) {
        read_merge(book, attribute(attributes, "ref"));
    } else if (book->depth == 2 && is(name, "legacyDrawing")) {
        book->has_comments = true;
    }
    begin_run(book, name, attributes);
    book->takes_text = is(name, book->has_string ? "t" : "v");
}

/* Fills book->shown.  False: the format hides the value. */
static bool format_cell(const struct book *book, const char *format)
{
    const char *value = book->text->str, *type = book->has_string ? "str" : book->type;
    char *end = NULL;
    double number = g_ascii_strtod(value, &end);
    bool is_number =
        (!*type || strcmp(type, "n") == 0) && end != value && !*end && isfinite(number);
    if (strcmp(type, "s") == 0) {
        unsigned long string_index = strtoul(value, &end, 10);
        value =
            end != value && string_index < book->texts->len ? book->texts->pdata[string_index] : "";
    } else if (strcmp(type, "b") == 0) {
        value = strcmp(value, "1") == 0 ? "yes" : "no";
    }
    return table_format(*value ? format : "@", value, is_number ? &number : NULL, book->has_1904,
                        book->shown);
}

static void end_sheet(void *context, const char *name)
{
    struct book *book = context;
    book->depth--;
    book->takes_text = false;
    if (is(name, "rPh"))
        book->is_phonetic = false;
    if (!is(name, "c") || !book->row || book->is_bad)
        return;
    struct style style = book->style < book->styles->len
                             ? g_array_index(book->styles, struct style, book->style)
                             : (struct style){.format = "@"};
    unescape(book->text);
    if (style.has_color)
        table_color(book->table, book->column);
    if (!format_cell(book, style.format))
        table_mark(book->table, WF_TABLE_HIDDEN);
    if (table_cell(book->table, book->column, wf_bytes_of(book->shown->str), book->error))
        stop(book);
    else if (book->shown->len && style.is_struck)
        table_mark(book->table, WF_TABLE_STRUCK);
}

/* ---- comments ---- */

static void begin_comments(void *context, const char *name, const char **attributes)
{
    struct book *book = context;
    begin_shared(book, name, attributes);
    if (!is(name, "comment"))
        return;
    const char *number = strpbrk(attribute(attributes, "ref"), "123456789");
    book->row = number ? (unsigned)strtoul(number, NULL, 10) : 0;
    (void)g_string_truncate(book->text, 0);
}

/* Excel also writes a threaded comment as a plain one, after a notice that ends with a link and "Comment:". */
static void end_comments(void *context, const char *name)
{
    struct book *book = context;
    end_shared(book, name);
    if (!is(name, "comment") || book->is_bad)
        return;
    char *link = strstr(book->text->str, "linkid=870924"), *colon = link ? strchr(link, ':') : NULL;
    const char *text = g_strstrip(colon ? colon + 1 : book->text->str);
    if (*text && table_comment(book->table, book->row, text, book->error))
        stop(book);
}

/* A sheet's relations have the same IDs as the workbook's, so they are kept apart. */
static int read_comments(struct book *book, const char *sheet)
{
    GHashTable *of_workbook = book->targets;
    g_autoptr(GHashTable) own = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    book->targets = own;
    bool fails = read_relations(book, sheet) || read_part(book, target_of(book, "/comments", ""),
                                                          begin_comments, end_comments, take_text);
    book->targets = of_workbook;
    return fails ? -1 : 0;
}

/* ---- the whole ---- */

/* Reads either the hidden sheets or the visible ones.  A fault in one sheet leaves the others usable. */
static void read_sheets(struct book *book, bool are_hidden)
{
    struct wf_error *whole = book->error, fault = {0};
    book->error = &fault;
    for (guint i = 0; i < book->sheets->len; i++) {
        if (wf_table_sheet(book->table, i)->is_hidden != are_hidden)
            continue;
        book->row = 0;
        book->has_comments = book->has_merges = false;
        table_begin(book->table, i);
        const char *part = target_of(book, book->sheets->pdata[i], "");
        bool fails = read_part(book, part, begin_sheet, end_sheet, take_text) ||
                     (book->has_comments && read_comments(book, part));
        table_end(book->table, fails ? fault.text : NULL)->has_1904 = book->has_1904;
    }
    book->error = whole;
}

static const char *other_format(const struct book *book, const char *main_part)
{
    if (has_part(book, "/content.xml"))
        return "an OpenDocument file (.ods)";
    if (has_part(book, "/index/document.iwa") || has_part(book, "/index.zip"))
        return "a Numbers file";
    if (has_part(book, "/word/document.xml"))
        return "a Word document";
    if (g_str_has_suffix(main_part, ".bin"))
        return "a binary Excel file (.xlsb)";
    return has_part(book, main_part) ? NULL : "a zip archive with no workbook";
}

static int read_book(struct book *book)
{
    for (zip_int64_t i = 0; i < zip_get_num_entries(book->archive, 0); i++) {
        const char *name = zip_get_name(book->archive, (zip_uint64_t)i, 0);
        if (name && strlen(name) <= 200)
            (void)g_hash_table_insert(book->parts, part_name("/", name),
                                      GSIZE_TO_POINTER((size_t)i + 1));
    }
    if (read_relations(book, "/"))
        return -1;
    g_autofree char *main_part = g_strdup(target_of(book, "/officeDocument", "/xl/workbook.xml"));
    if (other_format(book, main_part))
        return table_other_format(other_format(book, main_part), book->error);
    if (read_part(book, main_part, begin_workbook, end_other, NULL) ||
        read_relations(book, main_part) ||
        read_part(book, target_of(book, "/styles", "/xl/styles.xml"), begin_styles, end_other,
                  NULL) ||
        read_part(book, target_of(book, "/sharedStrings", "/xl/sharedstrings.xml"), begin_shared,
                  end_shared, take_text))
        return -1;
    /* The visible sheets come first, so that hidden ones cannot use up their budget. */
    read_sheets(book, false);
    read_sheets(book, true);
    return 0;
}

int table_xlsx(struct wf_bytes file, struct wf_table *table, struct wf_error *error)
{
    struct book book = {.table = table, .error = error, .archive = open_archive(file)};
    if (!book.archive)
        return wf_fail(error, WF_INVALID,
                       "the spreadsheet is damaged or incomplete: save it again");
    book.parts = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    book.targets = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    book.formats = g_hash_table_new_full(NULL, NULL, NULL, g_free);
    book.sheets = g_ptr_array_new_with_free_func(g_free);
    book.texts = g_ptr_array_new_with_free_func(g_free);
    book.styles = g_array_new(FALSE, FALSE, sizeof(struct style));
    book.fonts = g_byte_array_new();
    book.fills = g_byte_array_new();
    book.text = g_string_new(NULL);
    book.shown = g_string_new(NULL);
    int result = read_book(&book);
    (void)g_string_free(book.shown, TRUE);
    (void)g_string_free(book.text, TRUE);
    g_byte_array_unref(book.fills);
    g_byte_array_unref(book.fonts);
    g_array_unref(book.styles);
    g_ptr_array_unref(book.texts);
    g_ptr_array_unref(book.sheets);
    g_hash_table_destroy(book.formats);
    g_hash_table_destroy(book.targets);
    g_hash_table_destroy(book.parts);
    g_free(book.folder);
    zip_discard(book.archive);
    return result;
}
