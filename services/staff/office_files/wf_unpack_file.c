/* Finds the texts and tables in an uploaded file: a Word document, a spreadsheet, a text file, or a zip archive of
 * those.  A file is recognized by its first bytes, and then by its name.  Each one goes to the caller's `take`
 * function, with its content or with the reason why it cannot be read.  The upload is untrusted, so the number of
 * files, their unpacked size, and the nesting of archives are limited. */
#include "wf_unpack_file.h"

#include "table_docx.h"
#include "table_inner.h"
#include "wf_format_text.h"

#include "unpack_texts.def"

enum { PART_MAX = 4 << 20, ARCHIVES_DEEP = 2, NAME_MAX_BYTES = 300 };

/* The functions that return a text return why the file cannot be read, or NULL once it is taken. */
static void unpack(struct wf_unpacking *unpacking, const char *name, struct wf_bytes file,
                   unsigned depth);

static bool has_ending(const char *name, const char *ending)
{
    return strlen(name) >= strlen(ending) &&
           g_ascii_strcasecmp(name + strlen(name) - strlen(ending), ending) == 0;
}

static bool begins_with(struct wf_bytes file, const char *start)
{
    return file.length >= strlen(start) &&
           g_ascii_strncasecmp((const char *)file.data, start, strlen(start)) == 0;
}

static void refuse(struct wf_unpacking *unpacking, const char *name, const char *fault)
{
    unpacking->take(unpacking->context, &(struct wf_unpacked){name, .fault = fault});
}

static const char *take_table(struct wf_unpacking *unpacking, const char *name,
                              struct wf_bytes file)
{
    struct wf_unpacked found = {.name = name};
    struct wf_error error = {0};
    struct wf_buffer fault = {0};
    size_t left = WF_UNPACK_BYTES_MAX - unpacking->bytes;
    if (table_read_prose(file, &unpacking->encoding, WF_UNPACK_ROWS_MAX, &left, &found.table,
                         &error)) {
        wf_format_text(&fault, TEXT_UNPACK_TABLE, {"why", error.text});
        found.fault = wf_buffer_string(&fault);
    }
    unpacking->bytes = WF_UNPACK_BYTES_MAX - left;
    unpacking->take(unpacking->context, &found);
    wf_table_free(&found.table);
    wf_buffer_fini(&fault);
    return NULL;
}

/* ---- archives ---- */

/* No more is unpacked than the archive declares, so a size that is untrue costs nothing. */
static const char *read_entry(struct wf_unpacking *unpacking, zip_t *archive, zip_int64_t index,
                              size_t max, struct wf_buffer *bytes)
{
    zip_stat_t declared;
    if (zip_stat_index(archive, (zip_uint64_t)index, 0, &declared))
        return TEXT_UNPACK_DAMAGED;
    if (declared.size > max)
        return TEXT_UNPACK_LARGE;
    if (declared.size > WF_UNPACK_BYTES_MAX - unpacking->bytes)
        return TEXT_UNPACK_TOO_MUCH;
    zip_file_t *entry = zip_fopen_index(archive, (zip_uint64_t)index, 0);
    if (!entry)
        return TEXT_UNPACK_LOCKED;
    unpacking->bytes += declared.size;
    wf_buffer_reserve(bytes, declared.size + 1);
    /* Reading past the end is what verifies the checksum. */
    bool is_whole = zip_fread(entry, bytes->data, declared.size) == (zip_int64_t)declared.size &&
                    zip_fread(entry, &(char){0}, 1) == 0;
    bytes->length = is_whole ? declared.size : 0;
    (void)zip_fclose(entry);
    return is_whole ? NULL : TEXT_UNPACK_DAMAGED;
}

static zip_int64_t find(zip_t *archive, const char *name)
{
    return zip_name_locate(archive, name, ZIP_FL_NOCASE);
}

/* Reads the addresses of a part's links from the file `name`.  If that cannot be read, each link is named. */
static void read_links(struct wf_unpacking *unpacking, zip_t *archive, const char *name,
                       struct docx *docx)
{
    struct wf_buffer xml = {0};
    g_hash_table_remove_all(docx->links);
    if (find(archive, name) >= 0 &&
        !read_entry(unpacking, archive, find(archive, name), PART_MAX, &xml))
        (void)table_docx_read(docx, DOCX_LINKS, wf_buffer_bytes(&xml));
    wf_buffer_fini(&xml);
}

/* The archive names its main part, which Word in a browser numbers.  -1: it is no Word document. */
static zip_int64_t find_word_part(struct wf_unpacking *unpacking, zip_t *archive)
{
    struct docx docx = table_docx_open(false);
    read_links(unpacking, archive, "_rels/.rels", &docx);
    const char *named = g_hash_table_lookup(docx.links, DOCX_MAIN_PART);
    const char *name = named ? named + (*named == '/') : "word/document.xml";
    zip_int64_t index =
        g_ascii_strncasecmp(name, "word/", strlen("word/")) ? -1 : find(archive, name);
    table_docx_close(&docx);
    return index;
}

static const char *take_document(struct wf_unpacking *unpacking, const char *name, zip_t *archive,
                                 zip_int64_t main_part)
{
    static const struct {
        const char *pattern; /* NULL: the main part */
        enum docx_part part;
    } parts[] = {{"word/styles.xml", DOCX_STYLES},      {"word/numbering.xml", DOCX_LISTS},
                 {"word/*notes.xml", DOCX_NOTES},       {NULL, DOCX_BODY},
                 {"word/header*.xml", DOCX_MARGIN},     {"word/footer*.xml", DOCX_MARGIN},
                 {"docprops/core.xml", DOCX_PROPERTIES}};
    struct docx docx = table_docx_open(unpacking->as_outline);
    const char *fault = NULL;
    for (size_t k = 0; k < G_N_ELEMENTS(parts); k++) {
        for (zip_int64_t i = 0; !fault && i < zip_get_num_entries(archive, 0); i++) {
            const char *inner = zip_get_name(archive, (zip_uint64_t)i, 0);
            g_autofree char *lower = g_ascii_strdown(inner ? inner : "", -1);
            struct wf_buffer xml = {0};
            if (parts[k].pattern ? !g_pattern_match_simple(parts[k].pattern, lower)
                                 : i != main_part)
                continue;
            if (docx.as_outline && (parts[k].part == DOCX_NOTES || parts[k].part == DOCX_BODY)) {
                g_autofree char *links =
                    g_strdup_printf("word/_rels/%s.rels", lower + strlen("word/"));
                read_links(unpacking, archive, links, &docx);
            }
            fault = read_entry(unpacking, archive, i, PART_MAX, &xml);
            /* The format of the notes' marks comes after the marks, so it needs a pass of its own. */
            if (!fault && docx.as_outline && parts[k].part == DOCX_BODY)
                fault = table_docx_read(&docx, DOCX_SECTIONS, wf_buffer_bytes(&xml));
            if (!fault)
                fault = table_docx_read(&docx, parts[k].part, wf_buffer_bytes(&xml));
            if (parts[k].part == DOCX_LISTS && !docx.as_outline)
                fault = NULL; /* An essay can do with bullets. */
            wf_buffer_fini(&xml);
        }
    }
    if (!fault)
        unpacking->take(
            unpacking->context,
            &(struct wf_unpacked){name, .text = docx.text->str, .margins = docx.margins->str,
                                  .left_out = docx.left_out, .places = (void *)docx.places->data,
                                  .place_count = docx.places->len});
    table_docx_close(&docx);
    return fault;
}

/* Whether an archive entry is a folder, or a file that an operating system or Word added by
 * itself. */
static bool is_clutter(const char *path)
{
    const char *name = strrchr(path, '/') ? strrchr(path, '/') + 1 : path;
    return !name[0] || g_str_has_prefix(name, "._") || g_str_has_prefix(name, "~$") ||
           g_strv_contains((const char *const[]){".DS_Store", "Thumbs.db", "desktop.ini", NULL},
                           name);
}

static const char *take_entries(struct wf_unpacking *unpacking, const char *name, zip_t *archive,
                                unsigned depth)
{
    zip_int64_t count = zip_get_num_entries(archive, 0);
    bool has_any = false;
    if (depth == ARCHIVES_DEEP)
        return TEXT_UNPACK_NESTED;
    if ((size_t)count + unpacking->files > WF_UNPACK_FILES_MAX)
        return TEXT_UNPACK_TOO_MUCH;
    unpacking->files += (size_t)count;
    for (zip_int64_t i = 0; i < count; i++) {
        const char *inner = zip_get_name(archive, (zip_uint64_t)i, 0);
        g_autofree char *joined =
            g_strdup_printf("%s/%.*s", name, NAME_MAX_BYTES, inner ? inner : "?");
        g_autofree char *path = g_strdelimit(g_utf8_make_valid(joined, -1), "\\", '/');
        struct wf_buffer bytes = {0};
        if (is_clutter(path))
            continue;
        has_any = true;
        const char *fault = read_entry(unpacking, archive, i, WF_TABLE_FILE_MAX, &bytes);
        if (fault)
            refuse(unpacking, path, fault);
        else
            unpack(unpacking, path, wf_buffer_bytes(&bytes), depth + 1);
        wf_buffer_fini(&bytes);
    }
    return has_any ? NULL : TEXT_UNPACK_EMPTY;
}

static const char *take_zip(struct wf_unpacking *unpacking, const char *name, struct wf_bytes file,
                            unsigned depth)
{
    zip_t *archive = open_archive(file);
    const char *fault = TEXT_UNPACK_DAMAGED;
    if (!archive)
        return fault;
    zip_int64_t body = find_word_part(unpacking, archive);
    if (body >= 0)
        fault = take_document(unpacking, name, archive, body);
    else if (find(archive, "content.xml") >= 0 || has_ending(name, ".odt"))
        fault = TEXT_UNPACK_OPEN_DOCUMENT;
    else if (find(archive, "Index/Document.iwa") >= 0 || has_ending(name, ".pages"))
        fault = TEXT_UNPACK_APPLE;
    else if (find(archive, "xl/workbook.xml") >= 0 || has_ending(name, ".xlsx"))
        fault = take_table(unpacking, name, file);
    else if (!has_ending(name, ".docx"))
        fault = find(archive, "[Content_Types].xml") >= 0
                    ? TEXT_UNPACK_UNKNOWN
                    : take_entries(unpacking, name, archive, depth);
    zip_discard(archive);
    return fault;
}

/* ---- other files ---- */

static const char *other_format(struct wf_bytes file)
{
    static const struct {
        const char *start, *fault;
    } formats[] = {{"%PDF", TEXT_UNPACK_PDF},         {"\xd0\xcf\x11\xe0", TEXT_UNPACK_OLD},
                   {"{\\rtf", TEXT_UNPACK_MARKUP},    {"<?xml", TEXT_UNPACK_MARKUP},
                   {"<!doctype", TEXT_UNPACK_MARKUP}, {"<html", TEXT_UNPACK_MARKUP},
                   {"\x89PNG", TEXT_UNPACK_PICTURE},  {"\xff\xd8\xff", TEXT_UNPACK_PICTURE}};
    for (size_t i = 0; i < G_N_ELEMENTS(formats); i++) {
        if (begins_with(file, formats[i].start))
            return formats[i].fault;
    }
    return NULL;
}

/* Whether a text file is really a table with tabs, as Excel saves "Unicode Text". In prose, a tab
 * only indents a line or follows a label. */
static bool has_columns(const char *text)
{
    const char *end = text + strcspn(text, "\r\n"), *next = end + strspn(end, "\r\n");
    size_t first = strcspn(text, "\t:.\r\n");
    return first && text[first] == '\t' && next[strcspn(next, "\t\r\n")] == '\t';
}

static const char *take_text(struct wf_unpacking *unpacking, const char *name, struct wf_bytes file)
{
    struct wf_buffer text = {0};
    const char *fault = table_text(file, &unpacking->encoding, "", &text, NULL)
                            ? TEXT_UNPACK_ENCODING
                            : other_format(wf_buffer_bytes(&text));
    if (!fault && !unpacking->as_outline && has_columns(wf_buffer_string(&text)))
        fault = take_table(unpacking, name, file);
    else if (!fault && text.length > WF_UNPACK_TEXT_MAX)
        fault = TEXT_UNPACK_LONG;
    else if (!fault)
        unpacking->take(unpacking->context,
                        &(struct wf_unpacked){name, .text = wf_buffer_string(&text)});
    wf_buffer_fini(&text);
    return fault;
}

/* Reads a file of any format. It counts as text only if its name says so, because some encodings take any bytes. */
static const char *take_any(struct wf_unpacking *unpacking, const char *name, struct wf_bytes file,
                            unsigned depth)
{
    const char *dot = strrchr(name, '.');
    if (!file.length)
        return TEXT_UNPACK_EMPTY;
    if (begins_with(file, "PK\x03\x04") || begins_with(file, "PK\x05\x06"))
        return take_zip(unpacking, name, file, depth);
    if (other_format(file))
        return other_format(file);
    if (file.length > WF_TABLE_FILE_MAX)
        return TEXT_UNPACK_LARGE;
    if (has_ending(name, ".csv") || has_ending(name, ".tsv") || has_ending(name, ".xls"))
        return take_table(unpacking, name, file);
    if (has_ending(name, ".txt") || has_ending(name, ".text") || has_ending(name, ".md") || !dot ||
        strchr(dot, '/'))
        return take_text(unpacking, name, file);
    return has_ending(name, ".docx") || has_ending(name, ".xlsx") || has_ending(name, ".zip")
               ? TEXT_UNPACK_DAMAGED
               : TEXT_UNPACK_UNKNOWN;
}

static void unpack(struct wf_unpacking *unpacking, const char *name, struct wf_bytes file,
                   unsigned depth)
{
    const char *fault = take_any(unpacking, name, file, depth);
    if (fault)
        refuse(unpacking, name, fault);
}

void wf_unpack_file(struct wf_unpacking *unpacking, const char *name, struct wf_bytes file)
{
    g_autofree char *shown = g_utf8_make_valid(name, (gssize)strnlen(name, NAME_MAX_BYTES));
    if (unpacking->files++ < WF_UNPACK_FILES_MAX)
        unpack(unpacking, shown, file, 0);
    else
        refuse(unpacking, shown, TEXT_UNPACK_TOO_MUCH);
}
