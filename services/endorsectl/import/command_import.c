/* endorsectl import: brings in a new association's list of endorsed professionals.  A dry run shows how the
 * file is read and asks what only a person can know.  No one gets an email until the import is released. */
#include "ctl_judged.h"
#include "ctl_record.h"
#include "ctl_rows.h"
#include "import_send.h"

#include "command_policy.h"
#include "wf_category_names.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "import_texts.def"

enum { UNDO_DAYS = 30 };

/* ---- answers ---- */

static GPtrArray *take_all(const struct ctl *ctl, const char *name)
{
    GPtrArray *values = g_ptr_array_new();
    while (ctl_value_at(ctl, name, values->len))
        g_ptr_array_add(values, ctl_value_at(ctl, name, values->len));
    return values;
}

/* 0: not given; 1 or 2: the first or the second word; -1: neither. */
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
    const char *until = ctl_value(ctl, "--renewed-until");
    int dates = take_choice(ctl, "--dates", "month-first", "day-first");
    int ages = take_choice(ctl, "--ages", "infant", "early-childhood");
    int passed = take_choice(ctl, "--passed", "import", "leave-out");
    int shared = take_choice(ctl, "--shared-address", "one", "two");
    answers->left_out = ctl_value(ctl, "--leave-out");
    answers->columns = take_all(ctl, "--column");
    answers->readings = take_all(ctl, "--read");
    answers->people = take_all(ctl, "--person");
    answers->dates = dates;
    answers->age_line = ages;
    answers->passed = passed;
    answers->shared = shared;
    return dates >= 0 && ages >= 0 && passed >= 0 && shared >= 0 &&
           (!until || wf_date_parse(until, &answers->until));
}

static void free_answers(struct import_answers *answers)
{
    (void)g_ptr_array_free((GPtrArray *)(uintptr_t)answers->columns, TRUE);
    (void)g_ptr_array_free((GPtrArray *)(uintptr_t)answers->readings, TRUE);
    (void)g_ptr_array_free((GPtrArray *)(uintptr_t)answers->people, TRUE);
}

/* ---- what is shown ---- */

struct counts {
    size_t ready, unclear, out;
};

static struct counts count(const struct import_list *list)
{
    struct counts counts = {0};
    for (guint i = 0; list->rows && i < list->rows->len; i++) {
        const struct import_row *row = &g_array_index(list->rows, struct import_row, i);
        counts.out += row->is_left_out;
        counts.unclear += !row->is_left_out && row->questions;
        counts.ready += !row->is_left_out && !row->questions;
    }
    return counts;
}

static const struct import_row *find_row(const struct import_list *list, unsigned number)
{
    for (guint i = 0; i < list->rows->len; i++) {
        const struct import_row *row = &g_array_index(list->rows, struct import_row, i);
        if (row->number == number)
            return row;
    }
    return NULL;
}

static json_t *questions_of(const struct import_list *list)
{
    json_t *all = json_array();
    for (guint i = 0; i < list->questions->len; i++) {
        const struct import_question *question =
            &g_array_index(list->questions, struct import_question, i);
        const struct import_row *row = find_row(list, question->row);
        if (row && !row->is_left_out)
            (void)json_array_append_new(all, json_pack("{s:i,s:s,s:s,s:s,s:s}", "row",
                                                       (int)question->row, "name", row->name,
                                                       "question", question->code, "text",
                                                       question->text, "answer", question->option));
    }
    return all;
}

static json_t *rows_of(const struct import_list *list, bool left_out)
{
    json_t *all = json_array();
    for (guint i = 0; i < list->rows->len; i++) {
        const struct import_row *row = &g_array_index(list->rows, struct import_row, i);
        char endorsed[WF_DATE_TEXT], until[WF_DATE_TEXT];
        if (row->is_left_out != left_out || (!left_out && row->questions))
            continue;
        json_t *object = json_pack("{s:i,s:s}", "row", (int)row->number, "name", row->name);
        if (left_out) {
            wf_put_text(object, "why", row->why);
        } else {
            wf_date_format(row->endorsed, endorsed);
            wf_date_format(row->until, until);
            wf_put_text(object, "person", row->id);
            const char *note = import_row_note((struct import_list *)(uintptr_t)list, row);
            if (note[0])
                wf_put_text(object, "note", note);
            wf_put_text(object, "endorsement", wf_category_code(row->category));
            wf_put_text(object, "ageLine", row->age_line == 2 ? "ECMH" : "IMH");
            wf_put_text(object, "endorsedOn", endorsed);
            wf_put_text(object, "renewedUntil", until);
        }
        (void)json_array_append_new(all, object);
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

static void print_columns(const json_t *columns)
{
    const char *meaning = NULL;
    const json_t *header = NULL;
    (void)printf("Columns:");
    json_object_foreach((json_t *)(uintptr_t)columns, meaning, header)(void)
        printf("  %s = \"%s\"", meaning, json_string_value(header));
    (void)puts("");
}

static void print_all(const struct ctl *ctl, const json_t *whole, const struct counts *counts)
{
    static const char *const people[] = {"row",         "row",          "name",
                                         "name",        "person",       "person",
                                         "endorsement", "endorsement",  "endorsedOn",
                                         "endorsed on", "renewedUntil", "renewed through",
                                         NULL};
    static const char *const questions[] = {
        "row", "row", "name", "name", "text", "what is unclear", "answer", "answer", NULL};
    static const char *const left_out[] = {
        "row", "row", "name", "name", "why", "why it is left out", NULL};
    const json_t *ready = json_object_get(whole, "people");
    for (size_t i = 0; i < json_array_size(ready); i++) {
        json_t *row = json_array_get(ready, i);
        wf_put_text(row, "endorsement",
                    ctl_category_name(wf_text_in(row, "endorsement"), wf_text_in(row, "ageLine")));
    }
    print_columns(json_object_get(whole, "columns"));
    (void)puts("");
    ctl_table(ctl, ready, TEXT_NONE_READY, people);
    for (size_t i = 0; i < json_array_size(ready); i++) {
        const json_t *row = json_array_get(ready, i);
        if (wf_text_in(row, "note")[0])
            ctl_say(TEXT_ROW_NOTE, {"row", wf_number(wf_number_in(row, "row"))},
                    {"note", wf_text_in(row, "note")});
    }
    if (counts->unclear) {
        (void)puts("");
        ctl_table(ctl, json_object_get(whole, "questions"), "", questions);
    }
    if (counts->out) {
        (void)puts("");
        ctl_table(ctl, json_object_get(whole, "leftOut"), "", left_out);
    }
}

/* ---- endorsed ---- */

struct job {
    struct ctl *ctl;
    const char *file, *association;
    bool is_dry, without_unclear;
    char id[WF_ID_MAX + 1];
    struct import_key key;
    wf_time now;
    struct wf_table *table;
    struct import_list list;
};

/* The same file has the same id, until it is undone. */
static void name_import(struct job *job)
{
    struct wf_buffer text = {0};
    char before[40];
    wf_buffer_format(&text, "import %s\n", job->association);
    for (size_t row = 0; row < wf_table_rows(job->table); row++)
        for (size_t i = 0; i < wf_table_cells(job->table, row); i++)
            wf_buffer_format(&text, "%s\t", wf_table_cell(job->table, row, i));
    (void)snprintf(before, sizeof before, "%.30s-", job->association);
    for (int round = 2;; round++) {
        struct wf_error error;
        import_key_name(&job->key, before, wf_buffer_bytes(&text), 4, job->id, sizeof job->id);
        json_t *record = import_store_read(job->ctl, job->id, &error);
        bool is_undone = wf_number_in(record, "undone_ms") > 0;
        json_decref(record);
        if (!is_undone)
            break;
        wf_buffer_format(&text, "%d", round);
    }
    wf_buffer_fini(&text);
}

static int keep_record(const struct job *job, struct wf_error *error)
{
    json_t *people = json_array(), *before = import_store_read(job->ctl, job->id, error);
    GHashTable *seen = g_hash_table_new(g_str_hash, g_str_equal);
    size_t endorsements = 0, index = 0;
    const json_t *person = NULL;
    for (guint i = 0; i < job->list.rows->len; i++) {
        struct import_row *row = &g_array_index(job->list.rows, struct import_row, i);
        if (row->is_left_out || row->questions)
            continue;
        endorsements++;
        if (g_hash_table_add(seen, row->id))
            (void)json_array_append_new(people, json_string(row->id));
    }
    /* Keep the people from an earlier run under this ID. */
    json_array_foreach(json_object_get(before, "people"), index, person)
    {
        if (g_hash_table_add(seen, (gpointer)(uintptr_t)json_string_value(person)))
            (void)json_array_append(people, (json_t *)(uintptr_t)person);
    }
    json_t *record = json_pack(
        "{s:s,s:s,s:I,s:I,s:I,s:I,s:o}", "import", job->id, "association", job->association,
        "endorsements", (json_int_t)endorsements, "imported_ms",
        before ? wf_number_in(before, "imported_ms") : (json_int_t)job->now, "released_ms",
        wf_number_in(before, "released_ms"), "undone_ms", (json_int_t)0, "people", people);
    int result = import_store_write(job->ctl, record, error);
    json_decref(record);
    g_hash_table_destroy(seen);
    json_decref(before);
    return result;
}

/* `book` is NULL if the policy cannot be read here. */
static int judge_job(struct job *job, struct import_answers *answers,
                     const struct wf_policy_book *book, struct wf_error *error)
{
    const struct wf_association *policy =
        book ? wf_policy_association(book, job->association) : NULL;
    if (book && !policy)
        return wf_fail(error, WF_CONFIG, "%s",
                       ctl_fill(TEXT_NO_ASSOCIATION, {"id", job->association}));
    if (ctl_business_time(job->ctl, &job->now, error) ||
        import_key_read(job->ctl, &job->key, error) ||
        wf_table_read_file(job->file, &job->table, error))
        return -1;
    answers->today =
        policy ? wf_policy_local_date(book, policy, job->now) : wf_time_to_utc_date(job->now);
    name_import(job);
    return import_list_read(job->table, answers, &job->list, error) ||
                   import_people_find(job->ctl, &job->key, job->association, answers, &job->list,
                                      error) ||
                   import_foresee(job->ctl, job->association, policy, answers->today, &job->list,
                                  error)
               ? -1
               : 0;
}

static int read_job(struct job *job, struct import_answers *answers, struct wf_error *error)
{
    struct wf_policy_files *files = NULL;
    struct wf_error ignored;
    if (wf_policy_files_open(ctl_policy_usual(job->ctl), &files, &ignored))
        return judge_job(job, answers, NULL, error);
    int result = judge_job(job, answers, wf_policy_files_book(files), error);
    wf_policy_files_close(&files);
    return result;
}

/* One unclear row stops the whole import, unless --without-unclear is given. */
static int run_job(struct job *job, bool *is_sent, struct wf_error *error)
{
    struct counts counts = count(&job->list);
    *is_sent = false;
    if (job->is_dry || !counts.ready || (counts.unclear && !job->without_unclear))
        return 0;
    /* Write the record first, so that an interrupted import can still be undone or continued. */
    if (keep_record(job, error) ||
        import_send(job->ctl, job->association, job->id, &job->list, error) ||
        import_check(job->ctl, job->association, job->now, wf_time_to_utc_date(job->now),
                     &job->list, error))
        return -1;
    *is_sent = true;
    return keep_record(job, error); /* now without those who were refused */
}

static int tell_job(const struct job *job, bool is_sent)
{
    struct counts counts = count(&job->list);
    json_t *whole =
        json_pack("{s:s,s:s,s:b,s:o,s:o,s:o,s:o}", "import", job->id, "association",
                  job->association, "imported", is_sent, "columns",
                  columns_of(job->table, &job->list), "people", rows_of(&job->list, false),
                  "questions", questions_of(&job->list), "leftOut", rows_of(&job->list, true));
    if (job->ctl->json) {
        ctl_json(whole);
    } else {
        print_all(job->ctl, whole, &counts);
        (void)puts("");
        ctl_say(is_sent ? TEXT_ROWS_IMPORTED : TEXT_ROWS_READY, {"count", wf_number(counts.ready)},
                {"unclear", wf_number(counts.unclear)}, {"out", wf_number(counts.out)});
        if (is_sent) {
            ctl_say(TEXT_NEXT_RELEASE, {"id", job->id});
            ctl_say(TEXT_NEXT_UNDO, {"id", job->id},
                    {"days", wf_counted(UNDO_DAYS, "day", "days")});
        } else if (counts.unclear || counts.ready) {
            (void)puts(counts.unclear ? TEXT_NEXT_ANSWER : TEXT_NEXT_IMPORT);
        }
    }
    json_decref(whole);
    return is_sent || (job->is_dry && !counts.unclear) ? CTL_OK : CTL_NO;
}

int ctl_import_endorsed(struct ctl *ctl)
{
    struct job job = {.ctl = ctl};
    struct import_answers answers = {0};
    struct wf_error error = {0};
    bool is_sent = false;
    job.association = ctl_value(ctl, "--association");
    job.is_dry = ctl_flag(ctl, "--dry-run");
    job.without_unclear = ctl_flag(ctl, "--without-unclear");
    bool is_good = take_answers(ctl, &answers) && job.association;
    job.file = ctl->words[0];
    int code = CTL_USAGE;
    if (!is_good)
        code = ctl_usage(ctl);
    else if (read_job(&job, &answers, &error) || run_job(&job, &is_sent, &error))
        code = ctl_complain(&error);
    else
        code = tell_job(&job, is_sent);
    import_list_free(&job.list);
    wf_table_free(&job.table);
    free_answers(&answers);
    return code;
}

/* ---- list, release, undo ---- */

static const char *state_of(const json_t *record)
{
    return wf_number_in(record, "undone_ms")     ? "undone"
           : wf_number_in(record, "released_ms") ? "released"
                                                 : "waits for its release";
}

int ctl_import_list(struct ctl *ctl)
{
    static const char *const columns[] = {
        "import", "import",       "association",  "association", "at",    "imported", "count",
        "people", "endorsements", "endorsements", "state",       "state", NULL};
    json_t *all = import_store_all(ctl), *rows = json_array();
    size_t index = 0;
    json_t *record = NULL;
    json_array_foreach(all, index, record)
    {
        json_t *people = json_object_get(record, "people");
        json_t *row = json_pack(
            "{s:O,s:O,s:s,s:i,s:O,s:s}", "import", json_object_get(record, "import"), "association",
            json_object_get(record, "association"), "at",
            ctl_moment(wf_number_in(record, "imported_ms")), "count", (int)json_array_size(people),
            "endorsements", json_object_get(record, "endorsements"), "state", state_of(record));
        if (ctl->json)
            (void)json_object_set(row, "people", people);
        (void)json_array_append_new(rows, row);
    }
    ctl_table(ctl, rows, TEXT_NO_IMPORTS, columns);
    json_decref(rows);
    json_decref(all);
    return CTL_OK;
}

static int check_undo(const json_t *record, wf_time now, struct wf_error *error)
{
    if (wf_number_in(record, "undone_ms"))
        return wf_fail(error, WF_INVALID, "%s", TEXT_ALREADY_UNDONE);
    if (now > wf_number_in(record, "imported_ms") + UNDO_DAYS * WF_DAY)
        return wf_fail(error, WF_INVALID, "%s",
                       ctl_fill(TEXT_TOO_OLD, {"days", wf_counted(UNDO_DAYS, "day", "days")}));
    return 0;
}

static int tell_people(struct ctl *ctl, const char *id, const char *undone_because,
                       struct wf_error *error)
{
    char said[256] = "";
    wf_time now = 0;
    json_t *record = import_store_read(ctl, id, error);
    int result = record ? ctl_business_time(ctl, &now, error) : -1;
    if (!result && undone_because)
        result = check_undo(record, now, error);
    else if (!result && wf_number_in(record, "undone_ms"))
        result = wf_fail(error, WF_INVALID, "%s", TEXT_ALREADY_UNDONE);
    int refused =
        result ? -1
               : import_tell(ctl, record, undone_because ? TEXT_SEE_RECORD : NULL, said, error);
    if (undone_because && refused >= 0)
        ctl_record_group(ctl, wf_text_in(record, "association"), TEXT_RECORD_IMPORT_UNDO, NULL,
                         json_object_get(record, "people"), undone_because);
    if (refused > 0)
        result = wf_fail(
            error, WF_INVALID, "%s",
            ctl_fill(TEXT_SOME_REFUSED, {"count", wf_number(refused)},
                     {"people", wf_counted(json_array_size(json_object_get(record, "people")),
                                           "person", "people")},
                     {"reason", said}));
    if (refused == 0) {
        wf_put_number(record, undone_because ? "undone_ms" : "released_ms", now);
        result = import_store_write(ctl, record, error);
    }
    json_decref(record);
    return result || refused ? -1 : 0;
}

int ctl_import_release(struct ctl *ctl)
{
    struct wf_error error = {0};
    return tell_people(ctl, ctl->words[0], NULL, &error) ? ctl_complain(&error)
                                                         : ctl_done(ctl, TEXT_RELEASED);
}

int ctl_import_undo(struct ctl *ctl)
{
    struct wf_error error = {0};
    const char *reason = ctl_value_or(ctl, "--reason", "");
    if (!*reason)
        return ctl_usage(ctl);
    return tell_people(ctl, ctl->words[0], reason, &error) ? ctl_complain(&error)
                                                           : ctl_done(ctl, TEXT_UNDONE);
}
