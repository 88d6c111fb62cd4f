/* Turns an uploaded document or spreadsheet into the text of an outline, and puts it into a field of the form for a
 * material.  A spreadsheet's row becomes a line with "|" between its cells.  What is left out, such as hidden rows and
 * comments, is reported as unused.  If there is a problem, the field keeps what it had. */
#include "outline.h"

#include "wf_materials.h"
#include "wf_unpack_file.h"

#include "unpack_texts.def"

struct upload {
    struct outline job;
    const char *field;
    size_t files, bytes; /* read so far */
};

static void leave_out(struct upload *upload, const char *words, const char *why)
{
    struct line line = {.field = upload->field, .whole = outline_one_line(&upload->job, words)};
    unused_report(&upload->job, &line, why);
}

static const char *row_text(struct outline *job, const struct wf_table *table, size_t row,
                            size_t margin, bool has_two_columns)
{
    GString *text = g_string_new(NULL);
    for (size_t i = margin; i < wf_table_cells(table, row); i++) {
        const char *cell = wf_table_cell(table, row, i);
        if (i == margin + 1 && has_two_columns)
            cell = outline_replace(
                job, "\n",
                outline_replace(job, "\\|",
                                outline_item_lines(job, wf_table_cell(table, row, margin), cell),
                                "\\\\|"),
                "\n| ");
        else if (cell[0])
            cell = outline_as_cell(job, cell);
        g_string_append_printf(text, "%s%s", i > margin ? " | " : "", cell);
    }
    return outline_keep(job, g_string_free(text, FALSE));
}

/* How many columns are empty to the left of everything. */
static size_t margin_of(const struct wf_table *table)
{
    size_t margin = WF_TABLE_COLUMNS_MAX;
    for (size_t row = 0; row < wf_table_rows(table); row++) {
        for (size_t i = 0; i < margin; i++) {
            if (wf_table_cell(table, row, i)[0])
                margin = i;
        }
    }
    return margin;
}

static void take_sheet(struct upload *upload, const struct wf_table *table)
{
    struct outline *job = &upload->job;
    size_t margin = margin_of(table);
    bool has_two_columns = true;
    for (size_t row = 0; row < wf_table_rows(table); row++)
        has_two_columns &= wf_table_cells(table, row) <= margin + 2;
    const char *carried = ""; /* A row that is left out may name the area of those below it. */
    for (size_t row = 0; row < wf_table_rows(table) && upload->bytes <= WF_MATERIAL_BYTES_MAX;
         row++) {
        const char *text = row_text(job, table, row, margin, has_two_columns),
                   *first = wf_table_cell(table, row, margin);
        upload->bytes += strlen(text);
        if (wf_table_comment(table, row)[0])
            leave_out(upload, wf_table_comment(table, row), TEXT_OUTLINE_LEFT_COMMENTS);
        if (wf_table_has_mark(table, row, WF_TABLE_HIDDEN) ||
            wf_table_has_mark(table, row, WF_TABLE_STRUCK)) {
            leave_out(upload, text, TEXT_OUTLINE_LEFT_ROW);
            carried = first[0] ? outline_as_cell(job, first) : carried;
            continue;
        }
        if (row && wf_table_row_number(table, row) > wf_table_row_number(table, row - 1) + 1)
            g_string_append_c(job->text, '\n');
        g_string_append_printf(job->text, "%s%s\n", first[0] ? "" : carried, text);
        carried = "";
    }
}

static void take_table(struct upload *upload, struct wf_table *table)
{
    struct outline *job = &upload->job;
    size_t shown = 0;
    for (size_t i = 0; i < wf_table_sheets(table); i++)
        shown += wf_table_sheet(table, i)->rows && !wf_table_sheet(table, i)->is_hidden;
    for (size_t i = 0; i < wf_table_sheets(table); i++) {
        const struct wf_table_sheet *sheet = wf_table_sheet(table, i);
        if (sheet->is_hidden) {
            leave_out(upload, sheet->name, TEXT_OUTLINE_LEFT_SHEET);
        } else if (sheet->fault) {
            problem_report(job, FIELD(upload->field), TEXT_UNPACK_TABLE, {"why", sheet->fault});
        } else if (sheet->rows) {
            if (shown > 1 || audience_named(sheet->name))
                g_string_append_printf(job->text, "\nSheet: %s\n",
                                       outline_as_cell(job, sheet->name));
            wf_table_choose(table, i);
            take_sheet(upload, table);
        }
    }
}

static void take_text(struct upload *upload, const struct wf_unpacked *file)
{
    static const struct {
        unsigned bits;
        const char *why;
    } parts[] = {{WF_LEFT_MARGINS, TEXT_OUTLINE_LEFT_MARGINS},
                 {WF_LEFT_COMMENTS, TEXT_OUTLINE_LEFT_COMMENTS},
                 {WF_LEFT_DELETED | WF_LEFT_HIDDEN | WF_LEFT_STRUCK, TEXT_OUTLINE_LEFT_HIDDEN},
                 {WF_LEFT_NOTES | WF_LEFT_OBJECTS, TEXT_OUTLINE_LEFT_OBJECTS},
                 {WF_LEFT_UNKNOWN, TEXT_OUTLINE_LEFT_UNKNOWN},
                 {WF_LEFT_NUMBER, TEXT_OUTLINE_LEFT_NUMBER},
                 {WF_LEFT_LINK, TEXT_OUTLINE_LEFT_LINK},
                 {WF_LEFT_PROMPT, TEXT_OUTLINE_LEFT_PROMPT},
                 {WF_LEFT_CONTENTS, TEXT_OUTLINE_LEFT_CONTENTS},
                 {WF_LEFT_MORE, TEXT_OUTLINE_LEFT_MORE}};
    g_string_append(upload->job.text, file->text);
    upload->bytes += strlen(file->text);
    for (size_t i = 0; i < G_N_ELEMENTS(parts); i++) {
        for (size_t k = 0; k < file->place_count; k++) {
            if (file->places[k].kind & parts[i].bits)
                leave_out(upload, file->places[k].words, parts[i].why);
        }
        if (file->left_out & parts[i].bits)
            leave_out(upload, "", parts[i].why);
    }
}

static void take_file(void *context, const struct wf_unpacked *file)
{
    struct upload *upload = context;
    if (upload->files++)
        return;
    if (file->table)
        take_table(upload, file->table);
    else if (file->text)
        take_text(upload, file);
    /* TEXT_UNPACK_LONG speaks of examinees, so raise `bytes` and let wf_outline_upload() report the length. */
    else if (strcmp(file->fault, TEXT_UNPACK_LONG) == 0)
        upload->bytes = WF_UNPACK_TEXT_MAX;
    else
        problem_report(&upload->job, FIELD(upload->field),
                       strcmp(file->fault, TEXT_UNPACK_PDF) == 0 ? TEXT_OUTLINE_PDF : file->fault);
}

json_t *wf_outline_upload(json_t *typed, const char *field, const char *name, struct wf_bytes file,
                          struct wf_encoding *encoding)
{
    struct upload upload = {outline_open(WF_MATERIAL_KINDS, typed), .field = field};
    struct outline *job = &upload.job;
    struct wf_unpacking unpacking = {take_file, &upload, .as_outline = true, .encoding = *encoding};
    wf_unpack_file(&unpacking, name, file);
    *encoding = unpacking.encoding;
    const char *text = outline_clean(job, job->text->str);
    if (upload.files > 1)
        problem_report(job, FIELD(field), TEXT_OUTLINE_SEVERAL_FILES);
    else if (upload.bytes > WF_MATERIAL_BYTES_MAX)
        problem_report(job, FIELD(field), TEXT_OUTLINE_LONG_FILE);
    else if (!json_array_size(job->problems) && !outline_matches("\\S", text))
        problem_report(job, FIELD(field), TEXT_OUTLINE_EMPTY_FILE);
    if (!json_array_size(job->problems))
        wf_put_text(typed, field, text);
    json_t *result = json_pack("{s:O s:O}", "problems", job->problems, "unused", job->unused);
    outline_close(job);
    return result;
}
