/* Import: choose a file, match the columns, try it, import. */
#include "import_trial.h"

#include "wf_category_names.h"

#include "import_page_texts.def"
#include "import_row_texts.def"
#include "people_texts.def"

enum { HEADING_MAX = 80, REMARKS_MAX = 100 };

static const struct kind {
    const char *name, *label, *logged;
    const char *headings, *sample;
} kinds[IMPORT_KIND_COUNT] = {
    {"endorsed", TEXT_KIND_ENDORSED, TEXT_RECORD_IMPORT, TEXT_HEADINGS_ENDORSED,
     TEXT_SAMPLE_ENDORSED},
    {"memberships", TEXT_KIND_MEMBERSHIPS, TEXT_IMPORTED_MEMBERSHIPS, TEXT_HEADINGS_MEMBERSHIPS,
     TEXT_SAMPLE_MEMBERSHIPS},
    {"payments", TEXT_KIND_PAYMENTS, TEXT_IMPORTED_PAYMENTS, TEXT_HEADINGS_PAYMENTS,
     TEXT_SAMPLE_PAYMENTS},
    {"hours", TEXT_KIND_HOURS, TEXT_IMPORTED_HOURS, TEXT_HEADINGS_HOURS, TEXT_SAMPLE_HOURS},
};

static enum import_kind kind_of(struct page *page)
{
    enum import_kind kind = IMPORT_HOURS;
    while (kind != IMPORT_ENDORSEMENTS && strcmp(kinds[kind].name, page_field(page, "kind")) != 0)
        kind--;
    return kind;
}

static const char *rows_counted(struct page *page, size_t count)
{
    return count > 0 ? page_format(page, "%s", wf_counted(count, TEXT_ROW, TEXT_ROWS)) : "";
}

/* ---- choosing a file ---- */

void import_sample(struct page *page)
{
    const struct kind *kind = &kinds[kind_of(page)];
    struct wf_sheet *sheet = wf_sheet_create(kind->label);
    people_sheet_row(sheet, kind->headings);
    people_sheet_row(
        sheet,
        page_say(page, kind->sample, {"today", people_iso(page, page->today)},
                 {"year", page_format(page, "%d", (int)wf_date_to_civil(page->today).year)}));
    people_download(page, page_format(page, "sample-%s", kind->name), &sheet);
}

static void show_start(struct page *page)
{
    json_t *choices = json_array(), *imports = json_array();
    const char *id = NULL;
    const json_t *import = NULL, *summary = people_summary(page);
    for (enum import_kind kind = 0; kind < IMPORT_KIND_COUNT; kind++) {
        g_auto(GStrv) headings = g_strsplit(kinds[kind].headings, "|", 0);
        g_autofree char *hint = g_strjoinv(", ", headings);
        (void)json_array_append_new(choices,
                                    json_pack("{s:s s:s s:s s:b}", "kind", kinds[kind].name,
                                              "label", kinds[kind].label, "hint", hint, "is_chosen",
                                              kind == kind_of(page)));
    }
    json_object_foreach(json_object_get(summary, "imports"), id, import)
    {
        (void)json_array_append_new(
            imports,
            json_pack("{s:s s:s s:s s:b s:s}", "id", id, "day", people_day(page, import, "on"),
                      "rows", rows_counted(page, (size_t)people_int(import, "endorsements")),
                      "is_unreleased", people_int(import, "unreleased") > 0, "undo_until",
                      people_int(import, "undoUntil") >= page->today
                          ? people_day(page, import, "undoUntil")
                          : ""));
    }
    page_show(page, "people_import.html", TEXT_IMPORT,
              json_pack("{s:o s:o}", "kinds", choices, "imports", imports));
}

/* ---- the columns ---- */

static const char *column_label(enum import_column column, enum import_kind kind)
{
    static const char *const labels[IMPORT_COLUMN_COUNT] = {
#define IMPORT_X(symbol, meaning) TEXT_COLUMN_##symbol,
        IMPORT_COLUMNS(IMPORT_X)
#undef IMPORT_X
    };
    if (column == IMPORT_TITLE && kind == IMPORT_PAYMENTS)
        return TEXT_COLUMN_REFERENCE;
    if (column == IMPORT_AMOUNT && kind == IMPORT_HOURS)
        return TEXT_KIND_HOURS;
    return column == IMPORT_UNTIL && kind != IMPORT_ENDORSEMENTS ? TEXT_COLUMN_END : labels[column];
}

static json_t *column_model(const struct trial *trial, enum import_column column)
{
    json_t *headings = json_array();
    int32_t chosen = trial->list.columns[column];
    for (size_t place = 0; place < wf_table_cells(trial->table, trial->list.header); place++) {
        const char *heading = wf_table_cell(trial->table, trial->list.header, place);
        g_autofree char *start = g_utf8_substring(heading, 0, g_utf8_strlen(heading, HEADING_MAX));
        (void)json_array_append_new(headings,
                                    json_pack("{s:i s:s s:b}", "place", (int)place, "heading",
                                              start, "is_chosen", (int32_t)place == chosen));
    }
    return json_pack("{s:s s:s s:i s:o}", "meaning", import_column_meaning(column), "label",
                     column_label(column, trial->answers.kind), "chosen", chosen, "headings",
                     headings);
}

/* Adds "sheets" and "unused", as HTML. */
static void add_what_is_unused(struct page *page, struct trial *trial, json_t *model)
{
    json_t *sheets = json_array(), *remarks = json_array();
    size_t chosen = wf_table_chosen(trial->table),
           count = trial->list.rows ? trial->list.remarks->len : 0;
    for (size_t i = 0; i < wf_table_sheets(trial->table); i++) {
        const struct wf_table_sheet *sheet = wf_table_sheet(trial->table, i);
        if (i != chosen && (sheet->rows || sheet->fault))
            (void)json_array_append_new(
                sheets, json_pack("{s:s s:s*}", "name", sheet->name, "fault", sheet->fault));
    }
    for (size_t i = 0; i < MIN(count, REMARKS_MAX); i++)
        (void)json_array_append_new(
            remarks, json_string(import_remark_said(&trial->list, trial->list.remarks->pdata[i])));
    json_t *part = page_keep(
        page,
        json_pack("{s:s s:b s:o s:b s:o s:s}", "sheet", wf_table_sheet(trial->table, chosen)->name,
                  "has_sheets", json_array_size(sheets) > 0, "sheets", sheets, "has_remarks",
                  count > 0, "remarks", remarks, "more",
                  count > REMARKS_MAX ? page_format(page, "%zu", count - REMARKS_MAX) : ""));
    wf_put_text(model, "sheets", page_render(page, "people_sheets.html", part));
    wf_put_text(model, "unused", page_render(page, "people_unused.html", part));
}

/* What every step's form has. */
static json_t *form_model(struct page *page, struct trial *trial)
{
    const char *kind = kinds[trial->answers.kind].name;
    json_t *columns = json_array();
    bool has_more = false;
    for (enum import_column column = 0; column < IMPORT_COLUMN_COUNT; column++) {
        if (!import_column_is_of(column, trial->answers.kind))
            continue;
        json_t *one = column_model(trial, column);
        wf_put_flag(one, "opens_more", column > IMPORT_PROVIDER && !has_more);
        has_more = column > IMPORT_PROVIDER;
        (void)json_array_append_new(columns, one);
    }
    json_t *model = json_pack("{s:o s:s s:b}", "columns", columns, "kind", kind,
                              page_format(page, "is_%s", kind), true);
    add_what_is_unused(page, trial, model);
    wf_put_text(model, "file_name", page_upload(page, "file").name);
    wf_put_text(model, "file", page_carry_upload(page, "file"));
    return model;
}

static void show_columns(struct page *page, struct trial *trial)
{
    enum import_column missing = import_column_missing(&trial->list, trial->answers.kind);
    json_t *model = form_model(page, trial);
    if (missing < IMPORT_COLUMN_COUNT)
        page_problem(page, page_format(page, "column-%s", import_column_meaning(missing)),
                     page_say(page, TEXT_CHOOSE_COLUMN,
                              {"column", column_label(missing, trial->answers.kind)}));
    wf_put_flag(model, "narrow", true);
    page_show(page, "people_columns.html", TEXT_COLUMNS_TITLE, model);
}

/* ---- the trial run ---- */

static const char *row_reading(struct page *page, const struct import_row *row,
                               enum import_kind kind)
{
    static const char *const readings[IMPORT_KIND_COUNT] = {
        TEXT_READ_ENDORSED, TEXT_READ_MEMBERSHIP, TEXT_READ_PAYMENT, TEXT_READ_HOURS};
    const char *title = row->category > 0
                            ? wf_category_title(wf_policy_edition(page->policy, page->today),
                                                row->category, row->age_line)
                            : "";
    return page_say(
        page, readings[kind], {"endorsement", title}, {"since", staff_day(page, row->endorsed)},
        {"until", staff_day(page, row->until)}, {"date", staff_day(page, row->on)},
        {"amount", people_money(page, row->hundredths)}, {"kind", import_topic_name(row->topic)},
        {"hours", wf_hundredths(row->hundredths, TEXT_HOUR, TEXT_HOURS)});
}

static void show_trial(struct page *page, struct trial *trial, json_t *model)
{
    bool is_imported = wf_flag_in(model, "is_imported");
    const char *const labels[] = {is_imported ? TEXT_SHARE_IN : TEXT_SHARE_READY,
                                  TEXT_SHARE_UNCLEAR, TEXT_SHARE_OUT};
    json_t *ready = json_array(), *out = json_array();
    size_t unclear = 0, without_email = 0;
    for (size_t i = 0; i < trial->list.rows->len; i++) {
        const struct import_row *row = trial_row(trial, i);
        if (row->questions && !row->is_left_out) {
            unclear++;
            continue;
        }
        const char *note = import_row_note(&trial->list, row);
        without_email += !row->is_left_out && !row->is_known && !row->email[0];
        (void)json_array_append_new(
            row->is_left_out ? out : ready,
            json_pack("{s:i s:s* s:s s:s s:s* s:s s:b}", "row", (int)row->number, "way_back",
                      row->whose.way_back, "name", row->name[0] ? row->name : row->email, "record",
                      row->is_left_out ? "" : import_row_record(&trial->list, row), "note",
                      note[0] ? note : NULL, "text",
                      row->is_left_out ? row->why : row_reading(page, row, trial->answers.kind),
                      "is_leftover", strcmp(row->why, TEXT_OUT_HERE) != 0));
    }
    const int64_t shares[] = {(int64_t)json_array_size(ready), (int64_t)unclear,
                              (int64_t)json_array_size(out)};
    wf_put_text(model, "shares", people_shares(page, shares, labels));
    wf_put_text(model, "ready_rows", rows_counted(page, json_array_size(ready)));
    wf_put_text(model, "unclear_rows", rows_counted(page, unclear));
    wf_put_text(model, "out_rows", rows_counted(page, json_array_size(out)));
    wf_put_text(model, "without_email", rows_counted(page, without_email));
    wf_put_flag(model, "has_leftovers", unclear + json_array_size(out) > 0);
    (void)json_object_update_new(model, json_pack("{s:o s:o}", "ready", ready, "out", out));
    trial_add_questions(page, trial, model);
    page_show(page, "people_trial.html", is_imported ? TEXT_IMPORTED : TEXT_TRIAL_TITLE, model);
}

static void copy_row(struct wf_sheet *sheet, const struct trial *trial, size_t place,
                     const char *remark)
{
    for (size_t i = 0; i < wf_table_cells(trial->table, trial->list.header); i++)
        wf_sheet_date(sheet, wf_table_cell(trial->table, place, i));
    wf_sheet_text(sheet, remark);
    wf_sheet_end_row(sheet);
}

static const char *first_question(const struct trial *trial, const struct import_row *row)
{
    const struct import_question *question =
        &g_array_index(trial->list.questions, struct import_question, 0);
    while (question->row != row->number)
        question++;
    return question->text;
}

/* The form names the rows that an owner refused, since a trial may find them ready. */
static void download_leftovers(struct page *page, const struct trial *trial)
{
    const char *refused = page_format(page, " %s ", page_field(page, "refused"));
    struct wf_sheet *sheet = wf_sheet_create(TEXT_LEFTOVERS);
    copy_row(sheet, trial, trial->list.header, TEXT_LEFTOVER_HEADING);
    for (size_t i = 0, copied = 0; i < trial->list.rows->len; i++) {
        const struct import_row *row = trial_row(trial, i);
        bool is_ready = import_has_part(row, IMPORT_PART_FACT);
        if (strcmp(row->why, TEXT_OUT_HERE) == 0 || row->number == copied ||
            (is_ready && !strstr(refused, page_format(page, " %u ", row->number))))
            continue;
        const char *why = is_ready ? TEXT_OUT_REFUSED : row->why;
        copy_row(sheet, trial, row->place,
                 is_ready || row->is_left_out ? why : first_question(trial, row));
        copied = row->number;
    }
    people_download(page, "leftovers", &sheet);
}

/* ---- importing ---- */

/* A part waits for the one before, so that no one is listed without a name.  Returns the last answer; *is_begun says
 * that a part before it went through. */
static const struct page_answer *send_row(struct page *page, const struct trial *trial,
                                          const struct import_row *row, bool *is_begun)
{
    const struct page_answer *answer = NULL;
    for (enum import_part part = 0; part < IMPORT_PARTS && (!answer || answer->is_ok); part++) {
        if (!import_has_part(row, part))
            continue;
        *is_begun = answer != NULL;
        answer = trial_send(page, trial, row, part, false);
    }
    return answer;
}

static void note_results(struct page *page, struct trial *trial)
{
    size_t imported = 0;
    for (size_t i = 0; i < trial->list.rows->len; i++) {
        struct import_row *row = trial_row(trial, i);
        bool is_begun = false;
        const struct page_answer *answer = send_row(page, trial, row, &is_begun);
        if (answer && !answer->is_ok)
            import_leave_out(row, g_string_chunk_insert_const(trial->list.texts, answer->text));
        else if (answer && strcmp(answer->reason, "paid-already") == 0)
            row->note = g_string_chunk_insert_const(trial->list.texts, answer->text);
        else if (answer && answer->is_unchanged && !import_brings_more(row))
            import_leave_out(row, TEXT_OUT_HERE);
        if (answer && !answer->is_ok && is_begun && !row->is_there)
            import_say_left_behind(&trial->list, row, TEXT_ERASE_ON_PAGE);
        imported += import_has_part(row, IMPORT_PART_FACT);
    }
    staff_record_result(page, page_say(page, TEXT_ROWS_IN, {"count", wf_number(imported)},
                                       {"rows", rows_counted(page, trial->list.rows->len)}));
}

static void import_rows(struct page *page, struct trial *trial)
{
    bool is_begun = false;
    staff_record(page, &(struct staff_record_entry){.what = kinds[trial->answers.kind].logged});
    for (size_t i = 0; i < trial->list.rows->len; i++)
        (void)send_row(page, trial, trial_row(trial, i), &is_begun);
    if (page_is_waiting(page))
        return;
    json_t *model = form_model(page, trial);
    wf_put_flag(model, "is_imported", !page_has_problems(page));
    wf_put_text(model, "import", trial->import_id);
    if (!page_has_problems(page))
        note_results(page, trial);
    show_trial(page, trial, model);
}

void import_page(struct page *page)
{
    const char *step = page_field(page, "step");
    struct trial *trial = page->web.is_post ? trial_read(page, kind_of(page)) : NULL;
    if (trial && !trial->table)
        page_problem(page, "file", page_say(page, TEXT_UNREADABLE, {"why", trial->error.text}));
    if (!trial || !trial->table)
        show_start(page);
    else if (!trial->list.rows || strcmp(step, "columns") == 0)
        show_columns(page, trial);
    else if (!trial_judge(page, trial))
        return;
    else if (strcmp(step, "import") == 0)
        import_rows(page, trial);
    else if (strcmp(step, "leftovers") == 0)
        download_leftovers(page, trial);
    else
        show_trial(page, trial, form_model(page, trial));
}
