/* links: wf_import wf_base */
/* The cells of an association's list.  The first line chooses its kind and some answers; the rest is CSV. */
#include "fuzz_files.h"

#include "import_list.h"

static void check_day(wf_date day)
{
    char text[32];
    wf_date again = 0;
    wf_date_format(day, text);
    WF_ASSERT(wf_date_parse(text, &again) && again == day);
}

/* A row is left out with a reason, is asked about, or is complete. */
static void check_row(const struct import_row *row, const struct import_answers *answers)
{
    WF_ASSERT(!row->is_left_out || (fuzz_is_text(row->why) && *row->why));
    if (row->is_left_out || row->questions)
        return;
    const char *texts[] = {row->name,  row->email, row->given_id,
                           row->title, row->phone, row->postal};
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++)
        WF_ASSERT(fuzz_is_text(texts[i]));
    WF_ASSERT(*row->name || *row->email || *row->given_id);
    check_day(answers->kind >= IMPORT_PAYMENTS ? row->on : row->until);
    if (answers->kind == IMPORT_ENDORSEMENTS)
        WF_ASSERT(row->category > 0 && row->category < WF_CATEGORIES &&
                  row->endorsed <= answers->today && (!*row->email || strchr(row->email, '@')));
    if (answers->kind >= IMPORT_PAYMENTS)
        WF_ASSERT(row->hundredths > 0 && row->on <= answers->today);
}

static void check_list(struct import_list *list, const struct import_answers *answers)
{
    for (guint i = 0; i < list->rows->len; i++)
        check_row(import_row_at(list, i), answers);
    for (guint i = 0; i < list->questions->len; i++) {
        const struct import_question *question =
            &g_array_index(list->questions, struct import_question, i);
        WF_ASSERT(fuzz_is_text(question->text) && *question->text);
        WF_ASSERT(!question->about || fuzz_is_text(import_question_key(list, question)));
    }
    for (guint i = 0; i < list->remarks->len; i++)
        WF_ASSERT(fuzz_is_text(import_format_remark(list, list->remarks->pdata[i])));
}

/* Picks a choice of each question that has some, as a coordinator would. */
static void answer(const struct import_list *list, unsigned choice, GPtrArray *readings)
{
    for (guint i = 0; i < list->questions->len; i++) {
        const struct import_question *question =
            &g_array_index(list->questions, struct import_question, i);
        if (question->about && question->choices[choice].name)
            g_ptr_array_add(readings, g_strconcat(import_question_key(list, question), "=",
                                                  question->choices[choice].name, NULL));
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct wf_policy_book *book;
    WF_ASSERT(book || wf_policy_open(FUZZ_DEPLOY "/policy", &book, NULL) == 0);
    g_autofree char *line = fuzz_line(&data, &size);
    g_autoptr(GPtrArray) readings = g_ptr_array_new_with_free_func(g_free);
    unsigned choice = (uint8_t)line[0];
    const struct import_answers answers = {.kind = choice % IMPORT_KIND_COUNT,
                                           .dates = choice / 4 % 3,
                                           .book = book,
                                           .policy = wf_policy_association(book, "MI-AIMH"),
                                           .file_name = line,
                                           .readings = readings,
                                           .today =
                                               wf_date_from_civil((struct wf_civil){2026, 12, 15})};
    struct wf_table *table = fuzz_table((struct wf_bytes){data, size});
    for (unsigned round = 0; table && round < (readings->len ? 2 : 1); round++) {
        struct import_list list;
        struct wf_error error = {0};
        if (import_list_read(table, &answers, &list, &error) == 0) {
            check_list(&list, &answers);
            answer(&list, choice / 16 % 3, readings);
        } else {
            WF_ASSERT(error.text[0] && fuzz_is_text(error.text));
        }
        import_list_free(&list);
    }
    wf_table_free(&table);
    return 0;
}
