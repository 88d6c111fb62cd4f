/* Reduces the uploads of an exam import to a JSON list with their text, and keeps nothing else of them.  Each document
 * or sheet becomes one entry, with its `text`, its `rows`, or a `fault`.  exam_files_pack() compresses the list, which
 * goes to the browser and comes back with the next request, so exam_files_unpack() does not trust it. */
#include "exam_reading.h"

#include <zlib.h>

enum { KEPT_MAX = 16 << 20, CELL_COST = 32, MARGINS_MAX = 4000, UNPACKED_MAX = 3 * KEPT_MAX };

/* Adds a fixed cost to *size for each cell and line, since even short ones take work. */
static json_t *tidy_json(const char *text, size_t *size)
{
    g_autofree char *plain = exam_without_markup(text), *tidy = exam_tidy(plain);
    *size += strlen(tidy) + CELL_COST;
    for (const char *at = tidy; (at = strchr(at, '\n')); at += strspn(at, "\n"))
        *size += CELL_COST;
    return json_string(tidy);
}

/* A question is keyed by its `where`, so a second file of the same name gets a number. */
static json_t *add_file(struct exam_files *files, const char *name, const char *sheet)
{
    json_t *file = json_pack("{s:s s:s s:s}", "name", name, "where", name, "sheet", sheet);
    if (sheet[0])
        wf_put_formatted(file, "where", TEXT_EXAM_IN_SHEET, {"file", name}, {"sheet", sheet});
    for (size_t i = 0; i < json_array_size(files->list); i++) {
        if (strcmp(wf_text_in(json_array_get(files->list, i), "where"),
                   wf_text_in(file, "where")) == 0)
            wf_put_formatted(file, "where", TEXT_EXAM_FILE_NUMBER,
                             {"file", wf_text_in(file, "where")},
                             {"number", wf_number(json_array_size(files->list) + 1)});
    }
    wf_append(files->list, file);
    return file;
}

static void put_if_room(struct exam_files *files, json_t *file, const char *member, json_t *content,
                        size_t size)
{
    if (files->size + size <= KEPT_MAX) {
        files->size += size;
        wf_put(file, member, content);
    } else {
        json_decref(content);
        wf_put_text(file, "fault", TEXT_EXAM_TOO_MUCH_TEXT);
    }
}

static void keep_rows(struct exam_files *files, json_t *file, const struct wf_table *table)
{
    json_t *rows = json_array();
    size_t size = 0;
    for (size_t i = 0; i < wf_table_rows(table) && files->size + size <= KEPT_MAX; i++) {
        json_t *cells = json_array();
        bool is_marked = wf_table_has_mark(table, i, WF_TABLE_HIDDEN) ||
                         wf_table_has_mark(table, i, WF_TABLE_STRUCK);
        for (size_t k = 0; k < wf_table_cells(table, i); k++)
            wf_append(cells, tidy_json(wf_table_cell(table, i, k), &size));
        wf_append(rows,
                  json_pack("{s:i s:o s:o}", "number", (int)wf_table_row_number(table, i), "cells",
                            cells, "note",
                            tidy_json(is_marked ? TEXT_EXAM_ROW_HIDDEN : wf_table_comment(table, i),
                                      &size)));
    }
    put_if_room(files, file, "rows", rows, size);
}

static void take_sheets(struct exam_files *files, const char *name, struct wf_table *table)
{
    files->unpacking.files += wf_table_sheets(table) - 1;
    if (files->unpacking.files > (size_t)2 * WF_UNPACK_FILES_MAX) {
        wf_put_text(add_file(files, name, ""), "fault", TEXT_EXAM_TOO_MUCH_TEXT);
        return;
    }
    for (size_t i = 0; i < wf_table_sheets(table); i++) {
        const struct wf_table_sheet *sheet = wf_table_sheet(table, i);
        if (!sheet->rows && !sheet->fault)
            continue;
        json_t *file = add_file(files, name, wf_table_sheets(table) > 1 ? sheet->name : "");
        wf_put_flag(file, "isHidden", sheet->is_hidden);
        wf_put_flag(file, "hasComments", sheet->has_stray_comments);
        wf_table_choose(table, i);
        if (sheet->fault)
            wf_put_formatted(file, "fault", TEXT_EXAM_SHEET_FAULT, {"why", sheet->fault});
        else
            keep_rows(files, file, table);
    }
}

static void take_unpacked(void *files, const struct wf_unpacked *found)
{
    if (found->table) {
        take_sheets(files, found->name, found->table);
    } else if (found->fault) {
        wf_put_text(add_file(files, found->name, ""), "fault", found->fault);
    } else {
        size_t size = 0;
        json_t *file = add_file(files, found->name, ""), *text = tidy_json(found->text, &size);
        wf_put_number(file, "leftOut", found->left_out);
        for (size_t i = 0; i < found->place_count && !json_object_get(file, "unread"); i++) {
            if (found->places[i].kind == WF_LEFT_UNKNOWN)
                wf_put(file, "unread", tidy_json(found->places[i].words, &size));
        }
        if (found->margins) {
            g_autofree char *margins =
                g_utf8_make_valid(found->margins, (gssize)strnlen(found->margins, MARGINS_MAX));
            wf_put(file, "margins", tidy_json(margins, &size));
        }
        put_if_room(files, file, "text", text, size);
    }
}

void exam_files_add(struct exam_files *files, const char *name, struct wf_bytes file)
{
    files->unpacking.take = take_unpacked;
    files->unpacking.context = files;
    wf_unpack_file(&files->unpacking, name, file);
}

void exam_files_pack(const json_t *list, struct wf_buffer *packed)
{
    char *text = json_dumps(list, JSON_COMPACT);
    WF_ASSERT(text);
    uLongf length = compressBound(strlen(text));
    wf_buffer_reserve(packed, length);
    if (compress2(packed->data, &length, (const Bytef *)text, strlen(text), 4) == Z_OK)
        packed->length = length;
    free(text);
}

json_t *exam_files_unpack(struct wf_bytes packed)
{
    uLongf length = UNPACKED_MAX;
    char *text = g_malloc(length);
    size_t values = 0;
    if (!packed.length || uncompress((Bytef *)text, &length, packed.data, packed.length) != Z_OK)
        length = 0;
    /* The list comes back from a browser, so limit its JSON values, which take much memory. */
    for (size_t i = 0; i < length; i++)
        values += text[i] == ',' || text[i] == '[' || text[i] == '{' || text[i] == '\\';
    json_auto_t *list =
        values <= 4 * KEPT_MAX / CELL_COST ? json_loadb(text, length, 0, NULL) : NULL;
    g_free(text);
    return json_is_array(list) ? json_incref(list) : json_array();
}
