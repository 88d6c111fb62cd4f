/* The trial run behind each step of importing a spreadsheet.  trial_run() collects the coordinator's answers from the
 * form, and a thread does the rest in work_on(): it reads the file, judges the rows, and then imports them or writes a
 * download if the form's step asks for that.
 *
 * Judging matches each row with the people and entries on record, and tries its acts as dry runs, so that a row that
 * would be refused is left out beforehand.  The thread has the page ask its questions (page_work_call).  An answer is
 * keyed by what it is about, such as "dates" or "cell 57 email"; import_questions.c makes those keys. */
#include "import_trial.h"

#include "page_encoding.h"
#include "wf_validate.h"

#include "import_page_texts.def"
#include "import_row_texts.def"

enum { ROWS_AT_ONCE = 20 };
enum { FILE_MAX = 5600 * 1024 }; /* in base64, it must still fit the next form */

struct import_row *trial_row(const struct trial *trial, size_t index)
{
    return import_row_at(&trial->list, index);
}

const char *trial_field(struct page *page, const char *about)
{
    g_autofree char *digest = g_compute_checksum_for_string(G_CHECKSUM_SHA256, about, -1);
    return page_format(page, "answer-%.12s", digest);
}

/* ---- the answers ---- */

static void take_answer(struct trial *trial, const char *about, const char *answer)
{
    const struct {
        const char *prefix;
        GPtrArray *list;
    } lists[] = {{"read ", trial->readings}, {"cell ", trial->cells},
                 {"person ", trial->people}, {"on-record ", trial->on_record},
                 {"fee ", trial->fees},      {"shared ", trial->sharings}};
    struct import_answers *answers = &trial->answers;
    wf_put_text(trial->given, about, answer);
    for (size_t i = 0; i < G_N_ELEMENTS(lists); i++) {
        if (g_str_has_prefix(about, lists[i].prefix))
            g_ptr_array_add(lists[i].list,
                            g_strdup_printf("%s=%s", about + strlen(lists[i].prefix), answer));
    }
    if (g_str_has_prefix(about, "out "))
        g_string_append_printf(trial->left_out, "%s,", answer);
    if (strcmp(about, "dates") == 0)
        answers->dates = strcmp(answer, "day-first") == 0 ? WF_DAY_FIRST : WF_MONTH_FIRST;
    if (strcmp(about, "ages") == 0)
        answers->age_line = strcmp(answer, "infant") == 0 ? ENDORSE__V1__AGE_LINE__IMH
                                                          : ENDORSE__V1__AGE_LINE__ECMH;
    if (strcmp(about, "passed") == 0)
        answers->passed = strcmp(answer, "import") == 0 ? IMPORT_PASSED_TAKE : IMPORT_PASSED_LEAVE;
    if (strcmp(about, "until") == 0)
        import_take_until(answers, answer);
}

static void read_answers(struct page *page, struct trial *trial)
{
    const json_t *asked = page_fields(page, "asked");
    for (size_t i = 0; i < json_array_size(asked) && i < TRIAL_ROWS_MAX; i++) {
        const char *about = json_string_value(json_array_get(asked, i));
        const char *answer = page_field(page, trial_field(page, about));
        if (answer[0] || g_str_has_prefix(about, "cell ")) /* a cell can be emptied */
            take_answer(trial, about, answer);
    }
    if (page_field(page, "change")[0])
        take_answer(trial, page_field(page, "change"), IMPORT_ASK);
    trial->answers.left_out = trial->left_out->str;
    trial->answers.sheet = page_field(page, "sheet");
    const char *headings = page_field(page, "headings"),
               *other = page_field(page, "other_headings");
    if (other[0] || headings[0])
        g_ptr_array_add(trial->readings,
                        g_strconcat(IMPORT_HEADINGS "=", other[0] ? other : headings, NULL));
    if (other[0] && strcmp(other, headings) != 0) /* another row has other columns */
        return;
    for (enum import_column column = 0; column < IMPORT_COLUMN_COUNT; column++) {
        const char *typed =
            page_field(page, page_format(page, "column-%s", import_column_meaning(column)));
        gint64 position = -1;
        if (import_column_is_of(column, trial->answers.kind) &&
            g_ascii_string_to_signed(typed, 10, -1, WF_TABLE_COLUMNS_MAX - 1, &position, NULL))
            trial->answers.positions = trial->positions;
        trial->positions[column] = (int32_t)position;
    }
}

static void free_trial(void *thing)
{
    struct trial *trial = thing;
    import_list_free(&trial->list);
    wf_table_free(&trial->table);
    g_ptr_array_unref(trial->readings);
    g_ptr_array_unref(trial->cells);
    g_hash_table_unref(trial->answers.people);
    g_ptr_array_unref(trial->people);
    g_ptr_array_unref(trial->on_record);
    g_ptr_array_unref(trial->fees);
    g_ptr_array_unref(trial->sharings);
    (void)g_string_free(trial->left_out, TRUE);
    json_decref(trial->given);
    staff_work_close(&trial->work);
    wf_buffer_fini(&trial->download);
    g_free(trial->book);
    g_free(trial);
}

static int read_file(struct wf_bytes file, struct trial *trial)
{
    if (file.length == 0)
        return wf_fail(&trial->error, WF_INVALID, "%s", TEXT_CHOOSE_FILE);
    if (file.length > FILE_MAX)
        return wf_fail(&trial->error, WF_INVALID, "%s", TEXT_TOO_LARGE);
    if (wf_table_read_upload(file, &trial->encoding, TRIAL_ROWS_MAX, &trial->table, &trial->error))
        return -1;
    if (wf_table_rows(trial->table) > 1)
        return import_list_read(trial->table, &trial->answers, &trial->list, &trial->error);
    wf_table_free(&trial->table);
    return wf_fail(&trial->error, WF_INVALID, "%s", TEXT_NO_ROWS);
}

/* The same sheet of the same file is the same import, also when its last rows are answered later. */
static void name_import(struct trial *trial)
{
    const char *sheet = wf_table_sheet(trial->table, wf_table_chosen(trial->table))->name;
    g_autoptr(GChecksum) sum = g_checksum_new(G_CHECKSUM_SHA256);
    g_checksum_update(sum, trial->file.data, (gssize)trial->file.length);
    g_checksum_update(sum, (const guchar *)sheet, -1);
    (void)g_snprintf(trial->import_id, sizeof trial->import_id, "%s-%.8s", trial->work.association,
                     g_checksum_get_string(sum));
}

/* ---- what the import would do ---- */

static const char *kept(const struct trial *trial, const char *text)
{
    return g_string_chunk_insert_const(trial->list.texts, text);
}

struct some_rows {
    struct trial *trial;
    struct import_row **rows;
    size_t count;
};

/* The page asks about a few ready rows at a time, so that other people's questions come between.  Takes the rows. */
static bool judge_in_page(struct trial *trial, GPtrArray *rows, page_work_call_f *judge)
{
    g_autoptr(GPtrArray) ready = rows;
    for (guint from = 0; from < ready->len; from += ROWS_AT_ONCE) {
        struct some_rows some = {trial, (struct import_row **)ready->pdata + from,
                                 MIN(ready->len - from, (guint)ROWS_AT_ONCE)};
        if (!page_work_call(trial->work.thread, judge, &some))
            return false;
    }
    return true;
}

/* Leaves out the importing coordinator's own row in advance.  Intake's gate would refuse it only
 * after the row's first event had created a record. */
static void judge_askers(struct page *page, void *argument)
{
    const struct some_rows *some = argument;
    json_t *rows = json_array();
    for (size_t i = 0; i < some->count; i++) {
        json_t *asked = import_row_json(some->rows[i], some->rows[i]->id);
        if (!import_has_part(some->rows[i], IMPORT_PART_ADDRESS))
            wf_put_text(asked, "email", "");
        wf_append(rows, asked);
    }
    const json_t *all = people_askers(page, rows);
    for (size_t i = 0; i < some->count; i++) {
        const json_t *found = json_object_get(all, some->rows[i]->id);
        if (strcmp(wf_text_in(found, "reason"), STAFF_OWN_CASE) == 0)
            import_leave_out(some->rows[i], some->trial->terms.kind == IMPORT_ENDORSEMENTS
                                                ? TEXT_OUT_OWN_ENDORSEMENT
                                                : TEXT_OUT_OWN_ENTRY);
        else if (found)
            import_leave_out(some->rows[i], TEXT_OUT_YOUR_NAME);
    }
}

/* Returns the first refusal of a part, or else the answer to the last. */
static const struct page_answer *try_row(struct page *page, const struct trial *trial,
                                         const struct import_row *row)
{
    const struct page_answer *first = NULL;
    struct import_act act;
    for (enum import_part part = 0; part < IMPORT_PARTS; part++) {
        if (!import_sends_part(row, part))
            continue;
        import_act_fill(&act, row, part, &trial->terms);
        const struct page_answer *answer = page_act(
            page, &(struct page_call){.message = act.message,
                                      .to = page_format(page, "intake/%s/%s", act.kind, act.to),
                                      .payload = &act.payload.base,
                                      .is_dry = true,
                                      .is_optional = true});
        first = !first || first->is_ok ? answer : first;
    }
    return first;
}

static void judge_dry_runs(struct page *page, void *argument)
{
    const struct some_rows *some = argument;
    const struct page_answer *answers[ROWS_AT_ONCE];
    size_t count = some->count;
    for (size_t i = 0; i < count; i++)
        answers[i] = try_row(page, some->trial, some->rows[i]);
    for (size_t i = 0; i < count && !page_is_waiting(page); i++) {
        if (answers[i]->reply == WF_REPLY_BUSY)
            page->web.run.failure = PAGE_UNAVAILABLE;
        else if (!answers[i]->is_ok)
            import_leave_out(some->rows[i], kept(some->trial, answers[i]->text));
        else if (answers[i]->is_unchanged && !import_brings_more(some->rows[i]))
            import_leave_out(some->rows[i], TEXT_OUT_HERE);
    }
}

/* Returns the ready rows that need a dry run.  A row whose ID we made has no record yet, so only the form of its
 * events can be wrong.  Such a row is validated here instead, and is left out if it fails. */
static GPtrArray *rows_to_try(struct trial *trial)
{
    g_autoptr(GPtrArray) ready = import_ready_rows(&trial->list);
    GPtrArray *rows = g_ptr_array_new();
    for (guint i = 0; i < ready->len; i++) {
        struct import_row *row = ready->pdata[i];
        bool is_fresh = !row->is_there && strcmp(row->id, row->given_id) != 0;
        struct wf_error error = {0};
        struct import_act act;
        char path[WF_PATH_MAX];
        if (!is_fresh)
            g_ptr_array_add(rows, row);
        for (enum import_part part = 0; is_fresh && part < IMPORT_PARTS; part++) {
            if (!import_sends_part(row, part))
                continue;
            import_act_fill(&act, row, part, &trial->terms);
            if (wf_validate_subject(&act.payload.base, act.kind, path, &error))
                import_leave_out(row, kept(trial, error.text));
        }
    }
    return rows;
}

static void report_checking(void *context, size_t done, size_t all)
{
    struct staff_work *work = context;
    struct wf_buffer step = {0};
    wf_format_text(&step, TEXT_CHECKING_ROUND, {"round", wf_number(work->rounds + 1)});
    page_work_report(work->thread, wf_buffer_string(&step), done, all);
    work->rounds += done == all;
    wf_buffer_fini(&step);
}

static bool judge(struct trial *trial, const struct wf_bulk_port *port)
{
    const struct import_answers *answers = &trial->answers;
    struct import_list *list = &trial->list;
    const struct import_source source = {port->ask,
                                         port->context,
                                         answers->policy,
                                         trial->terms.currency,
                                         .table = trial->table,
                                         .show_progress = report_checking};
    if (!import_judge_people(&source, answers, list) ||
        !import_judge_standings(&source, answers, list) ||
        !judge_in_page(trial, import_ready_rows(list), judge_askers) ||
        !import_judge_entries(&source, answers, list))
        return false;
    for (size_t i = 0; i < list->rows->len; i++) {
        struct import_row *row = trial_row(trial, i);
        if (row->is_on_record && !row->has_ended && !import_brings_more(row))
            import_leave_out(row, TEXT_OUT_HERE);
    }
    import_add_notes(list);
    if (!judge_in_page(trial, rows_to_try(trial), judge_dry_runs))
        return false;
    import_judge_overlaps(list);
    import_ask_corrections(list);
    return import_judge_fees(&source, answers, list);
}

/* ---- the form's step ---- */

static void record(struct page *page, void *context)
{
    const struct trial *trial = context;
    staff_record(page, &(struct staff_record_entry){
                           .what = import_kind_title(trial->terms.kind),
                           .about = page_format(page, STAFF_IMPORT "%s", trial->import_id)});
}

static void import_rows(struct trial *trial)
{
    struct wf_bulk *bulk = import_bulk_of(&trial->list, &trial->terms);
    g_autofree char *layout = import_layout_text(&trial->list);
    struct wf_bulk_head head = {.layout = layout,
                                .kind = import_kind_name(trial->terms.kind),
                                .title = import_kind_title(trial->terms.kind),
                                .import = trial->import_id};
    for (size_t i = 0; i < trial->list.rows->len; i++) {
        const struct import_row *row = trial_row(trial, i);
        head.unanswered += row->questions && !row->is_left_out;
        if (row->is_left_out && strcmp(row->why, TEXT_OUT_OWN_ENDORSEMENT) == 0)
            head.title = TEXT_IMPORTED_BUT_OWN;
    }
    staff_work_do(&trial->work, bulk, head);
    wf_bulk_free(&bulk);
    if (trial->work.results)
        import_take_results(&trial->list, &trial->terms, trial->work.results, TEXT_ERASE_ON_PAGE);
}

static void work_on(struct page_work *thread, void *context)
{
    struct trial *trial = context;
    struct wf_bulk_port port = staff_work_port(&trial->work, thread);
    trial->answers.layouts =
        json_object_get(port.ask(port.context, WF_MESSAGE_BULKS_READ, "layouts",
                                 json_pack("{s:s}", "kind", import_kind_name(trial->answers.kind))),
                        "rows");
    (void)read_file(trial->file, trial);
    if (trial->table)
        name_import(trial);
    bool is_judged = trial->list.rows && trial->step != TRIAL_COLUMNS && judge(trial, &port);
    if (is_judged && trial->step == TRIAL_IMPORT && !trial->is_sent_before)
        import_rows(trial);
    else if (is_judged && trial->step > TRIAL_IMPORT)
        trial_write_sheet(trial);
    staff_work_end(&trial->work);
}

static enum trial_step step_of(struct page *page)
{
    static const char *const names[] = {"", "columns", "import", "leftovers", "report"};
    enum trial_step step = TRIAL_REPORT;
    while (step != TRIAL_TRY && strcmp(names[step], page_field(page, "step")) != 0)
        step--;
    return step;
}

static struct trial *open_trial(struct page *page, enum import_kind kind, bool is_sent_before)
{
    struct trial *trial = g_new(struct trial, 1);
    *trial = (struct trial){.step = step_of(page),
                            .is_sent_before = is_sent_before,
                            .book = g_memdup2(page->book, sizeof *page->book),
                            .file = page_upload(page, "file").bytes,
                            .encoding = page_encoding(page, "file"),
                            .refused = page_field(page, "refused"),
                            .format = people_format(page)};
    staff_work_open(&trial->work, page);
    trial->work.record = record;
    trial->work.context = trial;
    const struct wf_association *policy = wf_policy_association(trial->book, page->association);
    trial->terms =
        (struct import_terms){kind, trial->work.association, trial->import_id,
                              .currency = wf_policy_edition(policy, page->today)->currency};
    trial->answers = (struct import_answers){.kind = kind,
                                             .today = page->today,
                                             .is_on_page = true,
                                             .file_name = page_upload(page, "file").name,
                                             .book = trial->book,
                                             .policy = policy,
                                             .sheet = page_field(page, "other-sheet")};
    trial->answers.readings = trial->readings = g_ptr_array_new_with_free_func(g_free);
    trial->answers.cells = trial->cells = g_ptr_array_new_with_free_func(g_free);
    trial->people = g_ptr_array_new_with_free_func(g_free);
    trial->answers.on_record = trial->on_record = g_ptr_array_new_with_free_func(g_free);
    trial->answers.fees = trial->fees = g_ptr_array_new_with_free_func(g_free);
    trial->answers.sharings = trial->sharings = g_ptr_array_new_with_free_func(g_free);
    trial->left_out = g_string_new(NULL);
    trial->given = json_object();
    page_stash(page, trial, free_trial);
    if (!trial->answers.sheet[0]) /* another sheet has other columns and rows */
        read_answers(page, trial);
    trial->answers.people = import_answers_index(trial->people);
    return trial;
}

struct trial *trial_run(struct page *page, enum import_kind kind, bool is_sent_before)
{
    struct trial *trial =
        page_stashed(page) ? page_stashed(page) : open_trial(page, kind, is_sent_before);
    page->web.stops_when_gone = trial->step != TRIAL_IMPORT;
    if (!page_await_work(page, work_on, trial) || page_ask_encoding(page, "file", &trial->encoding))
        return NULL;
    return trial;
}
