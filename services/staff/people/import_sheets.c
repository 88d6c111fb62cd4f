/* Puts the rows of an import's trial run in words, and writes its two downloads.  Both repeat the cells of the uploaded
 * file and add columns.  The report says what becomes of every row.  The "leftovers" have only the rows that did not
 * come in, with the reason, so that they can be corrected and uploaded again. */
#include "import_trial.h"

#include "wf_category_names.h"

#include "import_page_texts.def"
#include "import_row_texts.def"
#include "people_texts.def"

const char *trial_reading(struct trial *trial, const struct import_row *row)
{
    static const char *const readings[IMPORT_KIND_COUNT] = {
        TEXT_READ_ENDORSED, TEXT_READ_MEMBERSHIP, TEXT_READ_PAYMENT, TEXT_READ_HOURS};
    const struct wf_edition *edition =
        wf_policy_edition(trial->answers.policy, trial->answers.today);
    const char *locale = trial->answers.policy->locale;
    bool is_range = trial->answers.kind == IMPORT_HOURS && row->until != row->on;
    const char *reading = import_format_text(
        &trial->list,
        is_range                       ? TEXT_READ_HOURS_RANGE
        : row->leave_until             ? TEXT_READ_ON_LEAVE
        : row->category && !row->until ? TEXT_READ_UNDATED
                                       : readings[trial->answers.kind],
        {"leave", wf_day(locale, row->leave_until)},
        {"endorsement",
         row->category > 0 ? wf_category_title(edition, row->category, row->age_line) : ""},
        {"since", row->is_start_assumed ? TEXT_UNKNOWN_DAY : wf_day(locale, row->endorsed)},
        {"until", wf_day(locale, row->until)}, {"date", wf_day(locale, row->on)},
        {"amount", wf_money(locale, edition->currency, row->hundredths)},
        {"kind", import_topic_name(row->topic)},
        {"hours", wf_hundredths(row->hundredths, TEXT_HOUR, TEXT_HOURS)});
    if (trial->answers.kind != IMPORT_HOURS || !row->title[0])
        return reading;
    return import_format_text(&trial->list, TEXT_READ_TITLED, {"reading", reading},
                              {"title", row->title});
}

/* Comments become a column, so that the leftovers ask about them again. */
static void copy_cells(struct wf_sheet *sheet, const struct trial *trial, size_t index,
                       bool has_comments)
{
    for (size_t i = 0; i < wf_table_cells(trial->table, trial->list.header); i++)
        wf_sheet_date(sheet, wf_table_cell(trial->table, index, i));
    if (has_comments)
        wf_sheet_text(sheet, index == trial->list.header ? IMPORT_COMMENT
                                                         : wf_table_comment(trial->table, index));
}

/* A new table from a row's number to its first question. */
static GHashTable *first_questions(const struct import_list *list)
{
    GHashTable *texts = g_hash_table_new(NULL, NULL);
    for (guint i = list->questions->len; i-- > 0;) {
        const struct import_question *question =
            &g_array_index(list->questions, struct import_question, i);
        (void)g_hash_table_insert(texts, GUINT_TO_POINTER(question->row), (char *)question->text);
    }
    return texts;
}

/* The form names the rows that an owner refused, since a trial may find them ready. */
static const char *why_not(const struct trial *trial, const struct import_row *row,
                           GHashTable *questions)
{
    g_autofree char *number = g_strdup_printf(" %u ", row->number);
    g_autofree char *refused = g_strdup_printf(" %s ", trial->refused);
    if (row->is_left_out)
        return row->why;
    if (row->questions)
        return g_hash_table_lookup(questions, GUINT_TO_POINTER(row->number));
    return strstr(refused, number) ? TEXT_OUT_REFUSED : NULL;
}

static void add_report(struct wf_sheet *sheet, struct trial *trial, const struct import_row *row,
                       const char *why)
{
    wf_sheet_text(sheet, !why               ? TEXT_SHARE_READY
                         : row->is_left_out ? TEXT_SHARE_OUT
                                            : TEXT_SHARE_UNCLEAR);
    wf_sheet_text(sheet, why ? why : trial_reading(trial, row));
    wf_sheet_text(sheet, why ? "" : import_row_note(&trial->list, row));
    wf_sheet_text(sheet, why ? "" : import_row_record(&trial->list, row));
}

void trial_write_sheet(struct trial *trial)
{
    bool is_report = trial->step == TRIAL_REPORT;
    struct wf_sheet *sheet = wf_sheet_create(is_report ? TEXT_TRIAL_TITLE : TEXT_LEFTOVERS);
    g_autoptr(GHashTable) questions = first_questions(&trial->list);
    bool has_comments = false;
    for (size_t i = 0; i < trial->list.rows->len; i++)
        has_comments |= *wf_table_comment(trial->table, trial_row(trial, i)->index) != '\0';
    copy_cells(sheet, trial, trial->list.header, has_comments);
    people_sheet_row(sheet, is_report ? TEXT_REPORT_HEADINGS : TEXT_LEFTOVER_HEADING);
    for (size_t i = 0, last_copied_number = 0; i < trial->list.rows->len; i++) {
        const struct import_row *row = trial_row(trial, i);
        const char *why = why_not(trial, row, questions);
        /* The leftovers skip a row that is ready, one that is on record already, and a row number that was just
         * copied. */
        if (!is_report &&
            (!why || strcmp(row->why, TEXT_OUT_HERE) == 0 || row->number == last_copied_number))
            continue;
        copy_cells(sheet, trial, row->index, has_comments);
        if (is_report)
            add_report(sheet, trial, row, why);
        else
            wf_sheet_text(sheet, why);
        wf_sheet_end_row(sheet);
        last_copied_number = row->number;
    }
    if (wf_sheet_write(sheet, trial->format, &trial->download, &trial->error))
        wf_buffer_clear(&trial->download);
    wf_sheet_free(&sheet);
}
