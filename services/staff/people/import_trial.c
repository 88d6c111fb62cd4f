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
    } lists[] = {{"read ", trial->readings},
                 {"cell ", trial->cells},
                 {"person ", trial->people},
                 {"shared ", trial->sharings}};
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
    for (enum import_column column = 0; column < IMPORT_COLUMN_COUNT; column++) {
        const char *typed =
            page_field(page, page_format(page, "column-%s", import_column_meaning(column)));
        gint64 place = -1;
        if (import_column_is_of(column, trial->answers.kind) &&
            g_ascii_string_to_signed(typed, 10, -1, WF_TABLE_COLUMNS_MAX, &place, NULL))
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
    g_ptr_array_unref(trial->sharings);
    (void)g_string_free(trial->left_out, TRUE);
    json_decref(trial->given);
    json_decref(trial->matches);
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

static void fill_act(struct page *page, const struct trial *trial, const struct import_row *row,
                     enum import_part part, struct import_act *act)
{
    import_act_fill(act, row, part,
                    &(struct import_terms){trial->answers.kind, page->association, trial->import_id,
                                           wf_policy_edition(page->policy, page->today)->currency});
}

const struct page_answer *trial_send(struct page *page, const struct trial *trial,
                                     const struct import_row *row, enum import_part part,
                                     bool is_dry)
{
    struct import_act act;
    fill_act(page, trial, row, part, &act);
    return people_act(page, row->id,
                      (struct page_call){.message = act.message,
                                         .payload = &act.payload.base,
                                         .number = row->number,
                                         .is_dry = is_dry,
                                         .is_optional = true});
}

struct trial *trial_read(struct page *page, enum import_kind kind)
{
    if (page_stashed(page))
        return page_stashed(page);
    struct trial *trial = g_new0(struct trial, 1);
    trial->answers = (struct import_answers){.kind = kind, .today = page->today};
    trial->answers.readings = trial->readings = g_ptr_array_new_with_free_func(g_free);
    trial->answers.cells = trial->cells = g_ptr_array_new_with_free_func(g_free);
    trial->answers.people = trial->people = g_ptr_array_new_with_free_func(g_free);
    trial->answers.sharings = trial->sharings = g_ptr_array_new_with_free_func(g_free);
    trial->left_out = g_string_new(NULL);
    trial->given = json_object();
    trial->matches = json_object();
    page_stash(page, trial, free_trial);
    read_answers(page, trial);
    name_import(page, trial);
    (void)read_file(page_upload(page, "file").bytes, trial);
    return trial;
}

/* ---- whose row it is ---- */

static json_t *ask(void *page, enum wf_message owner, const char *view, json_t *arguments)
{
    return people_view(page, owner, view, arguments);
}

#define SOURCE(page) (&(struct import_source){ask, page, (page)->policy})

static void find_supervisor(struct page *page, struct trial *trial, struct import_row *row)
{
    const char *problem = NULL;
    const char *id = people_supervisor(page, row->provider, &problem);
    (void)g_strlcpy(row->provider_id, id ? id : "", sizeof row->provider_id);
    if (row->provider_id[0])
        return;
    import_list_ask(&trial->list, row, "supervisor-unknown", "", problem);
    import_list_about(&trial->list, IMPORT_PROVIDER, row->provider);
}

static void find_person(struct page *page, struct trial *trial, struct import_row *row,
                        const json_t *found)
{
    struct import_match match = import_match_of(&trial->answers, row, found);
    unsigned questions = row->questions;
    bool is_no_one = g_strcmp0(import_person_answer(&trial->answers, row), "new") == 0;
    (void)json_object_set(trial->matches, page_format(page, "%u", row->number),
                          json_object_get(found, "matches"));
    import_person_decide(&trial->list, row, &trial->answers, &match);
    /* What is on record stays.  A missing address is added, also after an import that was cut short. */
    row->is_known |= row->is_there && (trial->answers.kind != IMPORT_ENDORSEMENTS ||
                                       !wf_flag_in(found, "isIncomplete"));
    if (trial->answers.kind != IMPORT_ENDORSEMENTS &&
        (is_no_one || (!row->is_there && row->questions == questions)))
        import_leave_out(row, TEXT_OUT_STRANGER);
    if (row->provider[0])
        find_supervisor(page, trial, row);
}

static bool find_people(struct page *page, struct trial *trial)
{
    json_auto_t *found = import_ask_matches(SOURCE(page), &trial->list);
    const char *problem = NULL;
    for (size_t i = 0; i < trial->list.rows->len; i++) {
        if (trial_row(trial, i)->provider[0])
            (void)people_supervisor(page, trial_row(trial, i)->provider, &problem);
    }
    if (page_is_waiting(page))
        return false;
    for (size_t i = 0; i < json_array_size(found); i++) {
        if (!trial_row(trial, i)->is_left_out)
            find_person(page, trial, trial_row(trial, i), json_array_get(found, i));
    }
    return found != NULL;
}

/* ---- what the import would do.  Each step changes rows only once all its answers have come. ---- */

static GPtrArray *ready_rows(const struct trial *trial)
{
    GPtrArray *ready = g_ptr_array_new();
    for (size_t i = 0; i < trial->list.rows->len; i++) {
        if (import_has_part(trial_row(trial, i), IMPORT_PART_FACT))
            g_ptr_array_add(ready, trial_row(trial, i));
    }
    return ready;
}

static const char *kept(const struct trial *trial, const char *text)
{
    return g_string_chunk_insert_const(trial->list.texts, text);
}

/* The gate would refuse the asker's own row only after a part of it has made a record. */
static bool judge_askers(struct page *page, struct trial *trial)
{
    g_autoptr(GPtrArray) ready = ready_rows(trial);
    json_t *all = page_keep(page, json_object());
    bool have_come = true;
    for (guint from = 0; from < ready->len; from += ASKERS_AT_ONCE) {
        json_t *rows = json_array();
        for (guint i = from; i < from + ASKERS_AT_ONCE && i < ready->len; i++) {
            const struct import_row *row = ready->pdata[i];
            json_t *asked = import_row_json(row, row->id);
            if (row->is_known)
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
    for (enum import_part part = is_fresh ? IMPORT_PART_FACT : 0; part < IMPORT_PARTS; part++) {
        if (!import_has_part(row, part))
            continue;
        const struct page_answer *answer = trial_send(page, trial, row, part, true);
        first = !first || first->is_ok ? answer : first;
    }
    return first;
}

static bool judge_dry_runs(struct page *page, struct trial *trial)
{
    g_autoptr(GPtrArray) ready = ready_rows(trial);
    g_autoptr(GPtrArray) answers = g_ptr_array_new();
    for (guint i = 0; i < ready->len; i++)
        g_ptr_array_add(answers, (void *)try_row(page, trial, ready->pdata[i]));
    if (page_is_waiting(page))
        return false;
    for (guint i = 0; i < ready->len; i++) {
        const struct page_answer *answer = answers->pdata[i];
        if (!answer->is_ok || answer->is_unchanged)
            import_leave_out(ready->pdata[i],
                             answer->is_ok ? TEXT_OUT_HERE : kept(trial, answer->text));
    }
    import_judge_overlaps(&trial->list);
    return true;
}

static int by_person(const void *left, const void *right)
{
    const struct import_row *one = *(void *const *)left, *other = *(void *const *)right;
    return strcmp(one->id, other->id); /* GLib's sort is stable */
}

static bool judge_fees(struct page *page, struct trial *trial)
{
    if (trial->answers.kind != IMPORT_PAYMENTS)
        return true;
    g_autoptr(GPtrArray) ready = ready_rows(trial);
    json_t *rows = json_array();
    g_ptr_array_sort(ready, by_person);
    for (guint i = 0; i < ready->len; i++) {
        const struct import_row *row = ready->pdata[i];
        struct import_act act;
        fill_act(page, trial, row, IMPORT_PART_FACT, &act);
        (void)json_array_append_new(rows,
                                    json_pack("{s:s s:s s:i s:i}", "person", row->id, "id", act.id,
                                              "amount", row->hundredths, "on", row->on));
    }
    json_auto_t *all =
        import_ask_rows(SOURCE(page), WF_MESSAGE_RENEWALS_READ, "fees",
                        json_pack("{s:o s:s}", "rows", rows, "currency",
                                  wf_policy_edition(page->policy, page->today)->currency));
    if (!all)
        return false;
    for (guint i = 0; i < ready->len; i++) {
        struct import_row *row = ready->pdata[i];
        const char *text = kept(trial, wf_text_in(json_array_get(all, i), "text"));
        if (wf_flag_in(json_array_get(all, i), "isTaken"))
            row->note = text;
        else
            import_leave_out(row, text[0] ? text : TEXT_OUT_HERE);
    }
    return true;
}

static bool judge_standings(struct page *page, struct trial *trial)
{
    if (!import_judge_standings(SOURCE(page), &trial->answers, &trial->list))
        return false;
    for (size_t i = 0; i < trial->list.rows->len; i++) {
        struct import_row *row = trial_row(trial, i);
        if (row->is_held)
            import_leave_out(row, TEXT_OUT_HERE);
        if (trial->answers.kind == IMPORT_PAYMENTS && !row->questions && !row->is_endorsed)
            import_leave_out(row, TEXT_OUT_NOT_ENDORSED);
    }
    return true;
}

bool trial_judge(struct page *page, struct trial *trial)
{
    static bool (*const steps[])(struct page *, struct trial *) = {
        find_people, judge_standings, judge_askers, judge_dry_runs, judge_fees};
    while (trial->stage < G_N_ELEMENTS(steps) && steps[trial->stage](page, trial))
        trial->stage++;
    return trial->stage == G_N_ELEMENTS(steps);
}
