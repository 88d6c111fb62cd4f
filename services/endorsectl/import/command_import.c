/* endorsectl import endorsed, memberships, payments, and hours: brings in a spreadsheet of one association.
 * run_job() reads the rows, finds each row's person, and judges the rows against what is on record.  Each row ends
 * up ready, left out, or unclear.  An unclear row has questions that only a person can answer, with options on the
 * next run (struct import_answers).  Unless it is a dry run, the ready rows go to intake as one bulk act, and
 * print_report() prints the report.  No one gets an email until the import is released. */
#include "ctl_installation.h"
#include "ctl_locale.h"
#include "ctl_rows.h"
#include "import.h"

#include "import_spelling.h"
#include "wf_category_names.h"

#include <stdio.h>
#include <string.h>

#include "import_row_texts.def"
#include "import_texts.def"

/* ---- answers ---- */

static GPtrArray *take_all(const struct ctl *ctl, const char *name)
{
    GPtrArray *values = g_ptr_array_new();
    while (ctl_value_at(ctl, name, values->len))
        g_ptr_array_add(values, ctl_value_at(ctl, name, values->len));
    return values;
}

/* Reads an option with two choices. Returns 1 or 2 for the first or second, 0 if it is absent, and
 * -1 for any other value. */
static int take_choice(const struct ctl *ctl, const char *name, const char *first,
                       const char *second)
{
    const char *value = ctl_value(ctl, name);
    if (!value)
        return 0;
    return strcmp(value, first) == 0 ? 1 : strcmp(value, second) == 0 ? 2 : -1;
}

static bool take_answers(const struct ctl *ctl, struct import_answers *answers)
{
    int dates = take_choice(ctl, "--dates", "month-first", "day-first");
    answers->left_out = ctl_value(ctl, "--leave-out");
    answers->sheet = ctl_value(ctl, "--sheet");
    answers->dates = dates;
    return dates >= 0;
}

static bool take_endorsed_answers(const struct ctl *ctl, struct import_answers *answers)
{
    const char *until = ctl_value(ctl, "--renewed-until");
    int ages = take_choice(ctl, "--ages", "infant", "early-childhood");
    int passed = take_choice(ctl, "--passed", "import", "leave-out");
    int shared = take_choice(ctl, "--shared-address", "one", "two");
    /* Each member takes the number of its choice, so the order of the two words above matters. */
    answers->age_line = ages;
    answers->passed = passed;
    answers->shared = shared;
    return ages >= 0 && passed >= 0 && shared >= 0 && (!until || import_take_until(answers, until));
}

static int read_list(const struct ctl *ctl, struct wf_table **table, struct wf_error *error)
{
    struct wf_error cause;
    if (wf_table_read_file(ctl->words[0], ctl_value_or(ctl, "--encoding", ""), table, &cause) == 0)
        return 0;
    return cause.code == WF_CONFIG
               ? wf_fail(error, cause.code, "%s", cause.text)
               : wf_fail(error, cause.code, "%s: %s", ctl->words[0], cause.text);
}

/* ---- what is shown ---- */

struct counts {
    size_t ready, unclear, out, pending;
};

static struct counts count_rows(const struct import_list *list)
{
    struct counts counts = {0};
    for (guint i = 0; list->rows && i < list->rows->len; i++) {
        const struct import_row *row = import_row_at(list, i);
        counts.out += row->is_left_out;
        counts.pending += row->is_left_out && strcmp(row->why, TEXT_OUT_PENDING) == 0;
        counts.unclear += !row->is_left_out && row->questions;
        counts.ready += !row->is_left_out && !row->questions;
    }
    return counts;
}

static json_t *questions_of(const struct import_list *list)
{
    json_t *all = json_array();
    for (guint i = 0; i < list->questions->len; i++) {
        const struct import_question *question =
            &g_array_index(list->questions, struct import_question, i);
        const struct import_row *row = import_question_row(list, question);
        if (row)
            wf_append(all, json_pack("{s:i,s:s,s:s,s:s,s:s}", "row", (int)question->row, "name",
                                     row->name, "question", question->code, "text", question->text,
                                     "answer", question->option));
    }
    return all;
}

static void put_facts(json_t *object, const struct import_row *row, enum import_kind kind)
{
    char on[WF_DATE_TEXT], until[WF_DATE_TEXT];
    wf_date_format(kind == IMPORT_ENDORSEMENTS ? row->endorsed : row->on, on);
    wf_date_format(row->until, until);
    if (kind == IMPORT_ENDORSEMENTS) {
        wf_put_text(object, "endorsement", wf_category_code(row->category));
        wf_put_text(object, "ageLine", row->age_line == 2 ? "ECMH" : "IMH");
        wf_put_text(object, "endorsedOn", on);
        wf_put_optional(object, "renewedUntil", row->until ? until : "");
        wf_put(object, "unlisted", row->is_unlisted ? json_true() : NULL);
        return;
    }
    if (kind != IMPORT_PAYMENTS)
        wf_put_text(object, "until", until);
    if (kind == IMPORT_MEMBERSHIPS)
        return;
    wf_put_text(object, "on", on);
    wf_put_text(object, "amount",
                ctl_format("%d.%02d", row->hundredths / 100, row->hundredths % 100));
    wf_put_optional(object, "kind", kind == IMPORT_HOURS ? import_topic_name(row->topic) : "");
    wf_put_optional(object, "title", kind == IMPORT_HOURS ? row->title : "");
    wf_put_optional(object, "application", row->whose.application ? row->whose.application : "");
}

/* Returns the row's note. With --json, it also says what a payment pays, because scripts rely on that even when the
 * amount is just right. */
static const char *note_of(const struct ctl *ctl, struct import_list *list,
                           const struct import_row *row)
{
    const char *note = import_row_note(list, row);
    if (!ctl->json || !row->whose.pays)
        return note;
    return ctl_format("%s%s%s", note, note[0] ? " " : "", row->whose.pays);
}

/* Returns the rows that are left out if `left_out` is set, and otherwise the ready ones. Unclear rows are in neither
 * list; questions_of() has them. */
static json_t *rows_of(const struct ctl *ctl, struct import_list *list,
                       const struct import_answers *answers, bool left_out)
{
    const struct wf_edition *edition =
        answers->policy ? wf_policy_edition(answers->policy, answers->today) : NULL;
    json_t *all = json_array();
    for (guint i = 0; i < list->rows->len; i++) {
        const struct import_row *row = import_row_at(list, i);
        if (row->is_left_out != left_out || (!left_out && row->questions))
            continue;
        json_t *object = json_pack("{s:i,s:s}", "row", (int)row->number, "name", row->name);
        if (left_out) {
            wf_put_text(object, "why", row->why);
            wf_put_optional(object, "note", row->whose.hint ? row->whose.hint : "");
        } else {
            wf_put_text(object, "person", row->id);
            wf_put_optional(object, "note", note_of(ctl, list, row));
            wf_put_optional(object, "record", row->is_there ? import_row_record(list, row) : "");
            put_facts(object, row, answers->kind);
            wf_put_optional(
                object, "endorsementName",
                row->category > 0 ? wf_category_title(edition, row->category, row->age_line) : "");
        }
        wf_append(all, object);
    }
    return all;
}

static json_t *columns_of(const struct wf_table *table, const struct import_list *list)
{
    json_t *all = json_object();
    for (int i = 0; i < IMPORT_COLUMN_COUNT; i++)
        if (list->columns[i] >= 0)
            wf_put(all, import_column_meaning((enum import_column)i),
                   json_string(wf_table_cell(table, list->header, (size_t)list->columns[i])));
    return all;
}

static json_t *unused_of(struct import_list *list)
{
    json_t *all = json_array();
    for (guint i = 0; i < list->remarks->len; i++)
        wf_append(all, json_string(import_format_remark(list, list->remarks->pdata[i])));
    return all;
}

/* Returns a new array in which questions that one answer settles are merged: the first stays, with
 * the row numbers of all. */
static json_t *questions_once(const json_t *questions)
{
    json_t *all = json_array();
    g_autoptr(GHashTable) seen =
        g_hash_table_new_full(g_str_hash, g_str_equal, NULL, (GDestroyNotify)g_array_unref);
    FOR_EACH_IN (question, questions) {
        const char *answer = wf_text_in(question, "answer");
        unsigned row = (unsigned)wf_number_in(question, "row");
        GArray *rows = g_hash_table_lookup(seen, answer);
        if (!rows)
            wf_append(all, json_copy(question));
        if (!rows && g_str_has_prefix(answer, "--"))
            (void)g_hash_table_insert(seen, (void *)(uintptr_t)answer,
                                      rows = g_array_new(FALSE, FALSE, sizeof row));
        if (rows && (!rows->len || g_array_index(rows, unsigned, rows->len - 1) != row))
            g_array_append_val(rows, row);
    }
    FOR_EACH_IN (question, all) {
        const GArray *rows = g_hash_table_lookup(seen, wf_text_in(question, "answer"));
        g_autofree char *named = rows && rows->len > 1 ? import_rows_named(rows) : NULL;
        if (named)
            wf_put_text(question, "text",
                        ctl_fill(TEXT_SAME_FOR_ROWS, {"text", wf_text_in(question, "text")},
                                 {"rows", named}));
    }
    return all;
}

static void print_unused(const json_t *report)
{
    const json_t *unused = json_object_get(report, "unused");
    if (wf_text_in(report, "sheet")[0])
        ctl_print_text(TEXT_SHEET_READ, {"sheet", wf_text_in(report, "sheet")});
    for (size_t i = 0; i < json_array_size(unused); i++)
        (void)puts(json_string_value(json_array_get(unused, i)));
}

static void print_columns(const json_t *columns)
{
    const char *meaning = NULL;
    const json_t *header = NULL;
    (void)printf("Columns:");
    json_object_foreach((json_t *)(uintptr_t)columns, meaning, header)(void)
        printf("  %s = \"%s\"", meaning, json_string_value(header));
    (void)puts("");
}

static void print_all(const struct ctl *ctl, enum import_kind kind, const json_t *report,
                      const struct counts *counts)
{
#define WHO "row", "row", "name", "name", "person", "person"
    static const char *const people[IMPORT_KIND_COUNT][16] = {
        {WHO, "endorsement", "endorsement", "endorsedOn", "endorsed on", "renewedUntil",
         "renewed through"},
        {WHO, "until", "member through"},
        {WHO, "amount", "amount", "on", "paid on"},
        {WHO, "kind", "kind", "amount", "hours", "on", "date"}};
#undef WHO
    static const char *const questions[] = {
        "row", "row", "name", "name", "text", "what is unclear", "answer", "answer", NULL};
    static const char *const left_out[] = {
        "row", "row", "name", "name", "why", "why it is left out", NULL};
    const json_t *ready = json_object_get(report, "people");
    for (size_t i = 0; kind == IMPORT_ENDORSEMENTS && i < json_array_size(ready); i++) {
        json_t *row = json_array_get(ready, i);
        wf_put_text(row, "endorsement", wf_text_in(row, "endorsementName"));
    }
    print_columns(json_object_get(report, "columns"));
    print_unused(report);
    (void)puts("");
    ctl_table(ctl, ready, TEXT_NONE_READY, people[kind]);
    FOR_EACH_IN (row, ready) {
        const char *record = wf_text_in(row, "record"), *note = wf_text_in(row, "note");
        if (record[0] || note[0])
            ctl_print_text(
                TEXT_ROW_NOTE, {"row", wf_number(wf_number_in(row, "row"))},
                {"note", ctl_format("%s%s%s", record, record[0] && note[0] ? " " : "", note)});
    }
    if (counts->unclear) {
        json_auto_t *once = questions_once(json_object_get(report, "questions"));
        (void)puts("");
        ctl_table(ctl, once, "", questions);
    }
    if (counts->out) {
        (void)puts("");
        ctl_table(ctl, json_object_get(report, "leftOut"), "", left_out);
    }
}

/* ---- the commands ---- */

struct job {
    struct import_run run;
    struct import_answers answers;
    bool is_sent;
    char undo_until[WF_DATE_TEXT];
    struct wf_table *table;
    struct import_list list;
};

/* Derives the import's ID from the file's contents, so that importing the same file again gives the
 * same ID. If that import was undone, it derives a new one. */
static int name_import(struct job *job)
{
    g_autoptr(GString) text = g_string_new(NULL);
    g_string_printf(text, "import %s\n", job->run.association);
    for (size_t row = 0; row < wf_table_rows(job->table); row++)
        for (size_t i = 0; i < wf_table_cells(job->table, row); i++)
            g_string_append_printf(text, "%s\t", wf_table_cell(job->table, row, i));
    for (int round = 2;; round++) {
        import_key_name(&job->run, ctl_format("%.30s-", job->run.association), text->str, 4,
                        job->run.id);
        if (!import_is_undone(&job->run))
            return job->run.is_unanswered ? -1 : 0;
        g_string_append_printf(text, "%d", round);
    }
}

/* Imports the rows. One that passed the dry run may still be refused: its record may have changed
 * since, or the dry run could not read the policy. */
static int send_rows(struct job *job)
{
    struct import_run *run = &job->run;
    const struct import_terms terms = {run->kind, run->association, run->id, run->currency,
                                       .is_by_operator = true};
    struct wf_bulk *bulk = import_bulk_of(&job->list, &terms);
    json_auto_t *items = import_carry_out(run, bulk, import_kind_name(run->kind),
                                          import_kind_title(run->kind), NULL);
    wf_bulk_free(&bulk);
    if (items)
        import_take_results(&job->list, &terms, items, TEXT_ERASE_BY_COMMAND);
    return items ? 0 : -1;
}

/* Reads and judges the rows, and sends the ready ones unless it is a dry run. `book` is NULL if the policy cannot be
 * read here. */
static int run_job(struct job *job, const struct wf_policy_book *book)
{
    struct import_run *run = &job->run;
    struct import_source source = {
        import_ask, run, .policy = book ? wf_policy_association(book, run->association) : NULL,
        .show_progress = import_show_checking};
    wf_time now = 0;
    if (book && !source.policy)
        return wf_fail(run->error, WF_CONFIG, "%s",
                       ctl_fill(TEXT_NO_ASSOCIATION, {"id", run->association}));
    if (ctl_business_time(run->ctl, &now, run->error) ||
        ctl_signing_key(run->ctl, "import-key", run->key, run->error) ||
        read_list(run->ctl, &job->table, run->error))
        return -1;
    job->answers.book = book;
    job->answers.policy = source.policy;
    job->answers.today =
        book ? wf_policy_local_date(book, source.policy, now) : wf_time_to_utc_date(now);
    if (!book && job->answers.kind == IMPORT_PAYMENTS)
        return wf_fail(run->error, WF_CONFIG, "%s", TEXT_NO_CURRENCY);
    run->kind = job->answers.kind;
    run->currency = source.currency =
        book ? wf_policy_edition(source.policy, job->answers.today)->currency : "";
    source.table = job->table;
    if (import_list_read(job->table, &job->answers, &job->list, run->error) || name_import(job) ||
        import_people_find(run, &job->answers, &job->list) ||
        !import_judge_standings(&source, &job->answers, &job->list) ||
        !import_judge_entries(&source, &job->answers, &job->list) ||
        !import_judge_fees(&source, &job->answers, &job->list))
        return -1;
    import_judge_overlaps(&job->list);
    import_ask_corrections(&job->list);
    import_add_notes(&job->list);
    /* One unclear row stops the whole import, unless --without-unclear is given. */
    struct counts counts = count_rows(&job->list);
    job->is_sent = !ctl_flag(run->ctl, "--dry-run") && counts.ready &&
                   (!counts.unclear || ctl_flag(run->ctl, "--without-unclear"));
    if (!job->is_sent)
        return 0;
    wf_time from = import_begun_at(run, now);
    wf_date on = book ? wf_policy_local_date(book, source.policy, from) : wf_time_to_utc_date(from);
    wf_date_format(on + IMPORT_UNDO_DAYS, job->undo_until);
    return run->is_unanswered ? -1 : send_rows(job);
}

/* Prints the report and returns the exit code. That is CTL_OK if rows were sent or a dry run found nothing unclear,
 * and no row was left out as pending. */
static int print_report(struct job *job)
{
    struct ctl *ctl = job->run.ctl;
    struct counts counts = count_rows(&job->list);
    json_auto_t *report = json_pack(
        "{s:s,s:s,s:b,s:o,s:o,s:o,s:o}", "import", job->run.id, "association", job->run.association,
        "imported", job->is_sent, "columns", columns_of(job->table, &job->list), "people",
        rows_of(ctl, &job->list, &job->answers, false), "questions", questions_of(&job->list),
        "leftOut", rows_of(ctl, &job->list, &job->answers, true));
    wf_put(report, "unused", unused_of(&job->list));
    if (wf_table_sheets(job->table) > 1)
        wf_put_text(report, "sheet", wf_table_sheet(job->table, wf_table_chosen(job->table))->name);
    if (ctl->json) {
        ctl_json(report);
    } else {
        print_all(ctl, job->answers.kind, report, &counts);
        (void)puts("");
        ctl_print_text(job->is_sent ? TEXT_ROWS_IMPORTED : TEXT_ROWS_READY,
                       {"count", wf_number(counts.ready)}, {"unclear", wf_number(counts.unclear)},
                       {"out", wf_number(counts.out)});
        if (job->is_sent) {
            bool is_endorsed = job->answers.kind == IMPORT_ENDORSEMENTS;
            if (is_endorsed && import_is_on_registry(&job->run))
                ctl_print_text(TEXT_NEXT_RELEASE, {"id", job->run.id});
            else if (is_endorsed)
                (void)puts(TEXT_NEXT_LIST);
            ctl_print_text(TEXT_NEXT_UNDO, {"id", job->run.id}, {"date", job->undo_until});
        } else if (counts.unclear || counts.ready) {
            (void)puts(counts.unclear ? TEXT_NEXT_ANSWER : TEXT_NEXT_IMPORT);
        }
    }
    if (counts.pending)
        return CTL_NO;
    return job->is_sent || (ctl_flag(ctl, "--dry-run") && !counts.unclear) ? CTL_OK : CTL_NO;
}

static int import_file(struct ctl *ctl, struct import_answers answers, struct wf_error *error)
{
    g_autoptr(GPtrArray) columns = take_all(ctl, "--column"), readings = take_all(ctl, "--read"),
                         people = take_all(ctl, "--person");
    g_autofree char *encoding =
        g_strconcat(IMPORT_ENCODING "=", ctl_value_or(ctl, "--encoding", ""), NULL);
    g_ptr_array_add(readings, encoding);
    answers.columns = columns;
    answers.readings = readings;
    g_autoptr(GHashTable) by_row = answers.people = import_answers_index(people);
    struct job job = {
        .run = {.ctl = ctl, .association = ctl_value(ctl, "--association"), .error = error},
        .answers = answers};
    if (!take_answers(ctl, &job.answers) || !job.run.association)
        return ctl_usage(ctl);
    bool has_failed =
        ctl_installation_read(ctl, error) ||
        run_job(&job, ctl_policies_open(ctl, &(struct wf_error){0}) ? NULL : ctl->policies);
    int code = has_failed ? -1 : print_report(&job);
    import_list_free(&job.list);
    wf_table_free(&job.table);
    return code;
}

int ctl_import_endorsed(struct ctl *ctl, struct wf_error *error)
{
    g_autoptr(GPtrArray) on_record = take_all(ctl, "--on-record");
    struct import_answers answers = {.kind = IMPORT_ENDORSEMENTS, .on_record = on_record};
    return take_endorsed_answers(ctl, &answers) ? import_file(ctl, answers, error) : ctl_usage(ctl);
}

static int import_entries(struct ctl *ctl, enum import_kind kind, struct wf_error *error)
{
    g_autoptr(GPtrArray) on_record = take_all(ctl, "--on-record"), fees = take_all(ctl, "--fee");
    return import_file(
        ctl, (struct import_answers){.kind = kind, .on_record = on_record, .fees = fees}, error);
}

int ctl_import_memberships(struct ctl *ctl, struct wf_error *error)
{
    return import_entries(ctl, IMPORT_MEMBERSHIPS, error);
}

int ctl_import_payments(struct ctl *ctl, struct wf_error *error)
{
    return import_entries(ctl, IMPORT_PAYMENTS, error);
}

int ctl_import_hours(struct ctl *ctl, struct wf_error *error)
{
    return import_entries(ctl, IMPORT_HOURS, error);
}
