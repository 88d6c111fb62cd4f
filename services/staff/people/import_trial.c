#include "import_trial.h"

#include "import_page_texts.def"
#include "import_row_texts.def"

enum { ASKERS_AT_ONCE = 40 };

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
    wf_date day_first = 0;
    wf_put_text(trial->given, about, answer);
    for (size_t i = 0; i < G_N_ELEMENTS(lists); i++) {
        if (g_str_has_prefix(about, lists[i].prefix))
            g_ptr_array_add(lists[i].list,
                            g_strdup_printf("%s=%s", about + strlen(lists[i].prefix), answer));
    }
    if (g_str_has_prefix(about, "out "))
        g_string_append_printf(trial->left_out, "%s,", answer);
    if (strcmp(about, "dates") == 0)
        answers->dates = strcmp(answer, "day-first") == 0 ? IMPORT_DAY_FIRST : IMPORT_MONTH_FIRST;
    if (strcmp(about, "ages") == 0)
        answers->age_line = strcmp(answer, "infant") == 0 ? ENDORSE__V1__AGE_LINE__IMH
                                                          : ENDORSE__V1__AGE_LINE__ECMH;
    if (strcmp(about, "passed") == 0)
        answers->passed = strcmp(answer, "import") == 0 ? IMPORT_PASSED_TAKE : IMPORT_PASSED_LEAVE;
    if (strcmp(about, "until") == 0 &&
        import_day_read(answer, IMPORT_DATES_UNKNOWN, &answers->until, &day_first) !=
            IMPORT_DAY_GOOD)
        answers->until = 0;
}

static void read_answers(struct page *page, struct trial *trial)
{
    const json_t *asked = page_fields(page, "asked");
    for (size_t i = 0; i < json_array_size(asked) && i < PEOPLE_BULK_MAX; i++) {
        const char *about = json_string_value(json_array_get(asked, i));
        const char *answer = page_field(page, trial_field(page, about));
        if (answer[0] || g_str_has_prefix(about, "cell ")) /* a cell can be emptied */
            take_answer(trial, about, answer);
    }
    trial->answers.left_out = trial->left_out->str;
    trial->answers.sheet = page_field(page, "sheet");
    for (enum import_column column = 0; column < IMPORT_COLUMN_COUNT; column++) {
        const char *typed =
            page_field(page, page_format(page, "column-%s", import_column_meaning(column)));
        gint64 place = -1;
        if (import_column_is_of(column, trial->answers.kind) &&
            g_ascii_string_to_signed(typed, 10, -1, WF_TABLE_COLUMNS_MAX - 1, &place, NULL))
            trial->answers.places = trial->places;
        trial->places[column] = (int32_t)place;
    }
}

static void free_trial(void *thing)
{
    struct trial *trial = thing;
    import_list_free(&trial->list);
    wf_table_free(&trial->table);
    g_ptr_array_unref(trial->readings);
    g_ptr_array_unref(trial->cells);
    g_ptr_array_unref(trial->people);
    g_ptr_array_unref(trial->on_record);
    g_ptr_array_unref(trial->fees);
    g_ptr_array_unref(trial->sharings);
    (void)g_string_free(trial->left_out, TRUE);
    json_decref(trial->given);
    g_free(trial);
}

static int read_file(struct wf_bytes file, struct trial *trial)
{
    if (file.length == 0)
        return wf_fail(&trial->error, WF_INVALID, "%s", TEXT_CHOOSE_FILE);
    if (wf_table_read_upload(file, PEOPLE_BULK_MAX + 1, &trial->table, &trial->error))
        return -1;
    size_t rows = wf_table_rows(trial->table);
    if (rows > 1 && rows <= PEOPLE_BULK_MAX + 1)
        return import_list_read(trial->table, &trial->answers, &trial->list, &trial->error);
    wf_table_free(&trial->table);
    return wf_fail(&trial->error, WF_INVALID, "%s", rows > 1 ? TEXT_TOO_MANY_ROWS : TEXT_NO_ROWS);
}

/* The same file is the same import, also when its last rows are answered later. */
static void name_import(struct page *page, struct trial *trial)
{
    struct wf_bytes file = page_upload(page, "file").bytes;
    g_autofree char *digest =
        g_compute_checksum_for_data(G_CHECKSUM_SHA256, file.data, file.length);
    (void)g_snprintf(trial->import_id, sizeof trial->import_id, "%s-%.8s", page->association,
                     digest);
}

const struct page_answer *trial_send(struct page *page, const struct trial *trial,
                                     const struct import_row *row, enum import_part part,
                                     bool is_dry)
{
    struct import_act act;
    import_act_fill(&act, row, part,
                    &(struct import_terms){trial->answers.kind, page->association, trial->import_id,
                                           people_source(page).currency});
    return page_act(page,
                    &(struct page_call){.message = act.message,
                                        .to = page_format(page, "intake/%s/%s", act.kind, act.to),
                                        .payload = &act.payload.base,
                                        .number = row->number | row->sibling << 25,
                                        .is_dry = is_dry,
                                        .is_optional = true});
}

struct trial *trial_read(struct page *page, enum import_kind kind)
{
    if (page_stashed(page))
        return page_stashed(page);
    struct trial *trial = g_new0(struct trial, 1);
    trial->answers = (struct import_answers){.kind = kind,
                                             .today = page->today,
                                             .book = page->book,
                                             .policy = page->policy,
                                             .sheet = page_field(page, "other-sheet")};
    trial->answers.readings = trial->readings = g_ptr_array_new_with_free_func(g_free);
    trial->answers.cells = trial->cells = g_ptr_array_new_with_free_func(g_free);
    trial->answers.people = trial->people = g_ptr_array_new_with_free_func(g_free);
    trial->answers.on_record = trial->on_record = g_ptr_array_new_with_free_func(g_free);
    trial->answers.fees = trial->fees = g_ptr_array_new_with_free_func(g_free);
    trial->answers.sharings = trial->sharings = g_ptr_array_new_with_free_func(g_free);
    trial->left_out = g_string_new(NULL);
    trial->given = json_object();
    page_stash(page, trial, free_trial);
    if (!trial->answers.sheet[0]) /* another sheet has other columns and rows */
        read_answers(page, trial);
    name_import(page, trial);
    (void)read_file(page_upload(page, "file").bytes, trial);
    return trial;
}

/* ---- what the import would do.  Each step changes rows only once all its answers have come. ---- */

static const char *kept(const struct trial *trial, const char *text)
{
    return g_string_chunk_insert_const(trial->list.texts, text);
}

/* The gate would refuse the asker's own row only after a part of it has made a record. */
static bool judge_askers(struct page *page, struct trial *trial)
{
    g_autoptr(GPtrArray) ready = import_ready_rows(&trial->list);
    json_t *all = page_keep(page, json_object());
    bool have_come = true;
    for (guint from = 0; from < ready->len; from += ASKERS_AT_ONCE) {
        json_t *rows = json_array();
        for (guint i = from; i < from + ASKERS_AT_ONCE && i < ready->len; i++) {
            const struct import_row *row = ready->pdata[i];
            json_t *asked = import_row_json(row, row->id);
            if (!import_has_part(row, IMPORT_PART_ADDRESS))
                wf_put_text(asked, "email", "");
            (void)json_array_append_new(rows, asked);
        }
        have_come &= json_object_update(all, people_askers(page, rows)) == 0;
    }
    for (guint i = 0; have_come && i < ready->len; i++) {
        struct import_row *row = ready->pdata[i];
        const json_t *found = json_object_get(all, row->id);
        if (strcmp(wf_text_in(found, "reason"), STAFF_OWN_CASE) == 0)
            import_leave_out(row, kept(trial, wf_text_in(found, "text")));
        else if (found)
            import_leave_out(row, TEXT_OUT_YOUR_NAME);
    }
    return have_come;
}

/* Returns the first refusal of a part, or else the answer to the last. */
static const struct page_answer *try_row(struct page *page, const struct trial *trial,
                                         const struct import_row *row)
{
    const struct page_answer *first = NULL;
    /* An ID of our own making has no record yet, so nothing refuses its name and address. */
    bool is_fresh = !row->is_there && strcmp(row->id, row->given_id) != 0;
    for (enum import_part part = is_fresh ? IMPORT_PART_ADDRESS + 1 : 0; part < IMPORT_PARTS;
         part++) {
        if (!import_has_part(row, part))
            continue;
        const struct page_answer *answer = trial_send(page, trial, row, part, true);
        first = !first || first->is_ok ? answer : first;
    }
    return first;
}

static bool judge_dry_runs(struct page *page, struct trial *trial)
{
    g_autoptr(GPtrArray) ready = import_ready_rows(&trial->list);
    g_autoptr(GPtrArray) answers = g_ptr_array_new();
    for (guint i = 0; i < ready->len; i++)
        g_ptr_array_add(answers, (void *)try_row(page, trial, ready->pdata[i]));
    if (page_is_waiting(page))
        return false;
    for (guint i = 0; i < ready->len; i++) {
        const struct page_answer *answer = answers->pdata[i];
        if (!answer->is_ok || (answer->is_unchanged && !import_brings_more(ready->pdata[i])))
            import_leave_out(ready->pdata[i],
                             answer->is_ok ? TEXT_OUT_HERE : kept(trial, answer->text));
    }
    import_judge_overlaps(&trial->list);
    return true;
}

static bool judge_held(struct page *page, struct trial *trial)
{
    (void)page;
    for (size_t i = 0; i < trial->list.rows->len; i++) {
        if (trial_row(trial, i)->is_held && !import_brings_more(trial_row(trial, i)))
            import_leave_out(trial_row(trial, i), TEXT_OUT_HERE);
    }
    import_add_notes(&trial->list);
    return true;
}

bool trial_judge(struct page *page, struct trial *trial)
{
    static const struct {
        import_judge_f *shared;
        bool (*own)(struct page *, struct trial *);
    } steps[] = {{.shared = import_judge_people},
                 {.shared = import_judge_standings},
                 {.own = judge_askers},
                 {.shared = import_judge_entries},
                 {.own = judge_held},
                 {.own = judge_dry_runs},
                 {.shared = import_judge_fees}};
    struct import_source source = people_source(page);
    source.table = trial->table;
    for (; trial->stage < G_N_ELEMENTS(steps); trial->stage++) {
        import_judge_f *shared = steps[trial->stage].shared;
        if (shared ? !shared(&source, &trial->answers, &trial->list)
                   : !steps[trial->stage].own(page, trial))
            return false;
    }
    return true;
}
