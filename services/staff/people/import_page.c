/* The page on which a coordinator imports a spreadsheet of endorsed people, memberships, payments, or hours.  Its steps
 * are: choose a file, match the columns, see the trial run and answer its questions, import.  Nothing is stored before
 * the last step, so each form carries the file and all answers along.
 *
 * import_trial.c does the work and returns a struct trial.  import_page(), at the end, picks the step to show, and the
 * rest of this file builds the models.  A row is ready, unclear (it has an open question), or left out. */
#include "import_trial.h"

#include "import_page_texts.def"
#include "import_row_texts.def"
#include "people_texts.def"

enum { HEADING_MAX = 80, REMARKS_MAX = 100, ROWS_UNFOLDED = 20 };
enum { ROWS_SHOWN = 1000 }; /* of those that are ready, and of those left out; a download has all */

static const struct kind {
    const char *label, *headings, *sample;
} kinds[IMPORT_KIND_COUNT] = {
    {TEXT_KIND_ENDORSED, TEXT_HEADINGS_ENDORSED, TEXT_SAMPLE_ENDORSED},
    {TEXT_KIND_MEMBERSHIPS, TEXT_HEADINGS_MEMBERSHIPS, TEXT_SAMPLE_MEMBERSHIPS},
    {TEXT_KIND_PAYMENTS, TEXT_HEADINGS_PAYMENTS, TEXT_SAMPLE_PAYMENTS},
    {TEXT_KIND_HOURS, TEXT_HEADINGS_HOURS, TEXT_SAMPLE_HOURS},
};

enum import_kind people_list_kind(const char *name)
{
    enum import_kind kind = IMPORT_HOURS;
    while (kind != IMPORT_ENDORSEMENTS && strcmp(import_kind_name(kind), name) != 0)
        kind--;
    return kind;
}

const char *people_list_label(const char *name)
{
    return kinds[people_list_kind(name)].label;
}

static enum import_kind kind_of(struct page *page)
{
    return people_list_kind(page_field(page, "kind"));
}

static const char *format_count(struct page *page, int64_t count, const char *one, const char *many)
{
    return count > 0 ? page_format(page, "%s", wf_counted(count, one, many)) : "";
}

static const char *rows_counted(struct page *page, size_t count)
{
    return format_count(page, (int64_t)count, TEXT_ROW, TEXT_ROWS);
}

/* ---- choosing a file ---- */

void import_sample(struct page *page)
{
    const struct kind *kind = &kinds[kind_of(page)];
    struct wf_sheet *sheet = wf_sheet_create(kind->label);
    people_sheet_row(sheet, kind->headings);
    people_sheet_row(
        sheet, page_format_text(
                   page, kind->sample, {"today", staff_iso(page, page->today)},
                   {"year", page_format(page, "%d", (int)wf_date_to_civil(page->today).year)}));
    people_download(page, page_format(page, "sample-%s", import_kind_name(kind_of(page))), &sheet);
}

static void show_start(struct page *page)
{
    json_t *choices = json_array();
    for (enum import_kind kind = 0; kind < IMPORT_KIND_COUNT; kind++) {
        g_auto(GStrv) headings = g_strsplit(kinds[kind].headings, "|", 0);
        g_autofree char *hint = g_strjoinv(", ", headings);
        wf_append(choices,
                  json_pack("{s:s s:s s:s s:b}", "kind", import_kind_name(kind), "label",
                            kinds[kind].label, "hint", hint, "is_chosen", kind == kind_of(page)));
    }
    page_show(page, "people_import.html", TEXT_IMPORT,
              json_pack("{s:o s:o}", "kinds", choices, "imports", people_imports(page)));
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
    for (size_t index = 0; index < wf_table_cells(trial->table, trial->list.header); index++) {
        const char *heading = wf_table_cell(trial->table, trial->list.header, index);
        g_autofree char *start = g_utf8_substring(heading, 0, g_utf8_strlen(heading, HEADING_MAX));
        wf_append(headings, json_pack("{s:i s:s s:b}", "place", (int)index, "heading", start,
                                      "is_chosen", (int32_t)index == chosen));
    }
    return json_pack("{s:s s:s s:i s:o}", "meaning", import_column_meaning(column), "label",
                     column_label(column, trial->answers.kind), "chosen", chosen, "headings",
                     headings);
}

/* Adds "sheets", and "unused" with what we assumed, as HTML. */
static void add_what_is_unused(struct page *page, struct trial *trial, json_t *model)
{
    json_t *sheets = json_array(), *remarks = json_array(), *assumed = json_array();
    size_t chosen = wf_table_chosen(trial->table),
           count = trial->list.rows ? trial->list.remarks->len : 0;
    for (size_t i = 0; i < wf_table_sheets(trial->table); i++) {
        const struct wf_table_sheet *sheet = wf_table_sheet(trial->table, i);
        if (i != chosen && (sheet->rows || sheet->fault))
            wf_append(sheets, json_pack("{s:s s:s*}", "name", sheet->name, "fault", sheet->fault));
    }
    for (size_t i = 0; i < MIN(count, REMARKS_MAX); i++) {
        const struct import_remark *remark = trial->list.remarks->pdata[i];
        wf_append(remark->change ? assumed : remarks,
                  json_pack("{s:i s:s* s:b s:s s:s}", "place", (int)i, "change", remark->change,
                            "is_of_columns", g_strcmp0(remark->change, IMPORT_BY_COLUMNS) == 0,
                            "text", import_format_remark(&trial->list, remark), "death",
                            remark->died ? staff_url(page, "/people/%s/death", remark->died) : ""));
    }
    json_t *part = page_keep(
        page,
        json_pack("{s:s s:b s:o s:b s:o s:s}", "sheet", wf_table_sheet(trial->table, chosen)->name,
                  "has_sheets", json_array_size(sheets) > 0, "sheets", sheets, "has_remarks",
                  json_array_size(remarks) > 0 || count > REMARKS_MAX, "remarks", remarks, "more",
                  count > REMARKS_MAX ? page_format(page, "%zu", count - REMARKS_MAX) : ""));
    wf_put_flag(part, "has_assumed", json_array_size(assumed) > 0 && trial->step != TRIAL_IMPORT);
    wf_put(part, "assumed", assumed);
    wf_put_text(model, "sheets", page_render(page, "people_sheets.html", part));
    wf_put_text(model, "unused", page_render(page, "people_unused.html", part));
}

/* What every step's form has. */
static json_t *form_model(struct page *page, struct trial *trial)
{
    const char *kind = import_kind_name(trial->answers.kind);
    json_t *columns = json_array();
    bool has_more = false;
    for (enum import_column column = 0; column < IMPORT_COLUMN_COUNT; column++) {
        if (!import_column_is_of(column, trial->answers.kind))
            continue;
        json_t *one = column_model(trial, column);
        wf_put_flag(one, "opens_more", column > IMPORT_PROVIDER && !has_more);
        has_more = column > IMPORT_PROVIDER;
        wf_append(columns, one);
    }
    json_t *model = json_pack("{s:o s:s s:b}", "columns", columns, "kind", kind,
                              page_format(page, "is_%s", kind), true);
    add_what_is_unused(page, trial, model);
    wf_put_number(model, "headings_row", wf_table_row_number(trial->table, trial->list.header));
    wf_put_text(model, "file_name", page_upload(page, "file").name);
    wf_put_text(model, "file", page_carry_upload(page, "file"));
    return model;
}

static void show_columns(struct page *page, struct trial *trial)
{
    enum import_column missing = import_column_missing(&trial->list, trial->answers.kind);
    json_t *model = form_model(page, trial);
    const char *other = page_field(page, "other_headings");
    if (other[0] && g_ascii_strtoll(other, NULL, 10) != wf_number_in(model, "headings_row"))
        page_problem(page, "other_headings", TEXT_CHOOSE_HEADINGS);
    else if (missing < IMPORT_COLUMN_COUNT)
        page_problem(page, page_format(page, "column-%s", import_column_meaning(missing)),
                     page_format_text(page, TEXT_CHOOSE_COLUMN,
                                      {"column", column_label(missing, trial->answers.kind)}));
    wf_put_flag(model, "narrow", true);
    page_show(page, "people_columns.html", TEXT_COLUMNS_TITLE, model);
}

/* ---- the trial run ---- */

static json_t *row_model(struct trial *trial, const struct import_row *row)
{
    const char *note = row->is_left_out ? row->whose.hint : import_row_note(&trial->list, row);
    return json_pack("{s:i s:s* s:s s:s s:s* s:s}", "row", (int)row->number, "account",
                     row->whose.account, "name", row->name[0] ? row->name : row->email, "record",
                     row->is_left_out ? "" : import_row_record(&trial->list, row), "note",
                     note && note[0] ? note : NULL, "text",
                     row->is_left_out ? row->why : trial_reading(trial, row));
}

static void show_trial(struct page *page, struct trial *trial, json_t *model,
                       const char *undo_until)
{
    bool is_imported = wf_flag_in(model, "is_imported");
    trial_add_questions(page, trial, model);
    const char *const labels[] = {is_imported ? TEXT_SHARE_IN : TEXT_SHARE_READY,
                                  wf_flag_in(model, "has_file_questions") ? TEXT_SHARE_WAITING
                                                                          : TEXT_SHARE_UNCLEAR,
                                  TEXT_SHARE_OUT};
    json_t *ready = json_array(), *out = json_array(), *back = json_array(),
           *on_record = json_array();
    /* `shares` counts the rows that are ready, unclear, or left out.  `shown` counts the candidates for each list,
     * of which ROWS_SHOWN are listed; it counts the rows that are left out as already on record apart from OUT. */
    enum { READY, UNCLEAR, OUT, ON_RECORD };
    int64_t shares[ON_RECORD] = {0}, shown[ON_RECORD + 1] = {0};
    size_t without_email = 0;
    for (size_t i = 0; i < trial->list.rows->len; i++) {
        const struct import_row *row = trial_row(trial, i);
        int share = row->is_left_out ? OUT : row->questions ? UNCLEAR : READY;
        without_email += share == READY && !row->is_known && !row->email[0];
        /* Rows that are on record already must not crowd out those that need a look. */
        bool is_on_record = strcmp(row->why, TEXT_OUT_HERE) == 0;
        bool goes_back = row->fate >= IMPORT_RETURNED || row->whose.account || row->paid_back_in;
        shares[share]++;
        if (share != UNCLEAR && shown[is_on_record ? ON_RECORD : share]++ < ROWS_SHOWN)
            wf_append(share == READY ? ready
                      : is_on_record ? on_record
                      : goes_back    ? back
                                     : out,
                      row_model(trial, row));
    }
    wf_put_text(model, "undo_until", undo_until);
    wf_put_flag(model, "audits_short",
                trial->answers.kind == IMPORT_HOURS &&
                    wf_policy_edition(page->policy, page->today)->renewal_attested);
    wf_put_text(model, "shares", people_shares(page, shares, labels));
    wf_put_text(model, "ready_rows", rows_counted(page, (size_t)shares[READY]));
    wf_put_text(model, "unclear_rows", rows_counted(page, (size_t)shares[UNCLEAR]));
    wf_put_text(model, "out_rows", rows_counted(page, (size_t)shares[OUT]));
    wf_put_text(model, "held_back",
                format_count(page, shares[UNCLEAR], TEXT_ROW_HELD_BACK, TEXT_ROWS_HELD_BACK));
    wf_put_text(
        model, "kept_out",
        format_count(page, shown[OUT] ? shares[OUT] : 0, TEXT_ROW_KEPT_OUT, TEXT_ROWS_KEPT_OUT));
    wf_put_text(model, "on_record", shown[ON_RECORD] ? wf_number(shown[ON_RECORD]) : "");
    wf_put_flag(model, "is_partial", is_imported && shares[UNCLEAR] + shown[OUT] > 0);
    wf_put_text(model, "without_email", rows_counted(page, without_email));
    wf_put_flag(model, "has_more_ready", shares[READY] > ROWS_SHOWN);
    wf_put_flag(model, "has_more_out", MAX(shown[OUT], shown[ON_RECORD]) > ROWS_SHOWN);
    wf_put_flag(model, "has_few_ready", shares[READY] <= ROWS_UNFOLDED);
    wf_put_flag(model, "has_leftovers", shares[UNCLEAR] + shares[OUT] > 0);
    (void)json_object_update_new(model, json_pack("{s:o s:o s:o s:o}", "ready", ready, "out", out,
                                                  "back", back, "known", on_record));
    page_show(page, "people_trial.html", is_imported ? TEXT_IMPORTED : TEXT_TRIAL_TITLE, model);
}

/* ---- importing ---- */

static void redirect_to_first_sending(struct page *page)
{
    page_done(page, staff_progress_url(page, page->web.form_id), TEXT_IMPORT_SENT_BEFORE);
}

static void show_imported(struct page *page, struct trial *trial, const char *undo_until)
{
    size_t imported = 0;
    if (!staff_work_settle(page, &trial->work))
        return;
    for (size_t i = 0; i < trial->list.rows->len; i++)
        imported += import_has_part(trial_row(trial, i), IMPORT_PART_FACT);
    if (trial->is_sent_before && imported > 0) {
        /* These rows were refused when the form was first sent, or have been undone since. */
        redirect_to_first_sending(page);
        return;
    }
    if (trial->work.results)
        staff_record_result(page,
                            page_format_text(page, TEXT_ROWS_IN, {"count", wf_number(imported)},
                                             {"rows", rows_counted(page, trial->list.rows->len)}));
    json_t *model = form_model(page, trial);
    wf_put_flag(model, "is_imported", !page_has_problems(page));
    wf_put_text(model, "import", trial->import_id);
    show_trial(page, trial, model, undo_until);
}

void import_page(struct page *page)
{
    struct trial *trial = NULL;
    bool is_import = page->web.is_post && strcmp(page_field(page, "step"), "import") == 0;
    enum staff_sent sent = is_import ? staff_bulk_sent(page) : STAFF_UNSENT;
    if (sent == STAFF_RUNNING)
        redirect_to_first_sending(page);
    if (page_is_waiting(page) || sent == STAFF_RUNNING)
        return;
    if (page->web.is_post && !(trial = trial_run(page, kind_of(page), sent == STAFF_FINISHED)))
        return;
    const char *undo_until = trial && trial->table ? people_undo_until(page, trial->import_id) : "";
    if (page_is_waiting(page))
        return;
    if (trial && !trial->table)
        page_problem(page, "file",
                     page_format_text(page, TEXT_UNREADABLE, {"why", trial->error.text},
                                      {"name", page_upload(page, "file").name[0]
                                                   ? page_upload(page, "file").name
                                                   : TEXT_THIS_FILE}));
    if (!trial || !trial->table)
        show_start(page);
    else if (!trial->list.rows || trial->step == TRIAL_COLUMNS)
        show_columns(page, trial);
    else if (trial->step == TRIAL_IMPORT)
        show_imported(page, trial, undo_until);
    else if (trial->step == TRIAL_TRY)
        show_trial(page, trial, form_model(page, trial), undo_until);
    else
        people_download_file(page, trial->step == TRIAL_REPORT ? "trial" : "leftovers",
                             trial->format, wf_buffer_bytes(&trial->download));
}
