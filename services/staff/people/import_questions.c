/* Turns the questions of an import's trial run into fields of a form, as choices or as a text to type.  Each question
 * gets a key that says what its answer is about, such as "dates" or "cell 57 email".  Rows that one answer settles get
 * the same key, and so share a question.  take_answer() in import_trial.c reads the answers back by these keys. */
#include "import_trial.h"

#include "wf_category_names.h"

#include "import_page_texts.def"

enum { QUESTIONS_MAX = 100, LOOKED_AT_MAX = 2000 }; /* the others follow once these are answered */

/* One question while its field is being made. */
struct question_draft {
    struct page *page;
    const struct trial *trial;
    const struct import_question *question;
    const struct import_row *row;
    json_t *options; /* stays empty for a field to type in */
};

static void offer(const struct question_draft *draft, const char *value, const char *label)
{
    wf_append(draft->options, json_pack("{s:s s:s}", "value", value, "label", label));
}

static bool is_offered(const struct question_draft *draft, const char *value)
{
    return ANY_IN(one, draft->options, strcmp(wf_text_in(one, "value"), value) == 0);
}

static void offer_endorsements(const struct question_draft *draft)
{
    const struct wf_edition *edition = wf_policy_edition(draft->page->policy, draft->page->today);
    int32_t first =
        draft->row->category < 0 ? ENDORSE__V1__CATEGORY__MHM_C : ENDORSE__V1__CATEGORY__FA;
    for (int32_t line = ENDORSE__V1__AGE_LINE__IMH; line <= ENDORSE__V1__AGE_LINE__ECMH; line++) {
        if (draft->row->age_line != 0 && draft->row->age_line != line)
            continue;
        for (int32_t category = first; category < WF_CATEGORIES; category++) {
            if (!is_offered(draft, wf_category_name(category, line)))
                offer(draft, wf_category_name(category, line),
                      wf_category_title(edition, category, line));
        }
    }
}

/* Offers the choices of a question about the records, which struct import_whose has as values and labels. */
static void offer_choices(const struct question_draft *draft)
{
    g_auto(GStrv) words = g_strsplit_set(draft->row->whose.choices, "\t\n", 0);
    for (char **word = words; word[0] && word[1]; word += 2)
        offer(draft, word[0], word[1]);
}

/* Fills the options of a question about a cell, and returns its key.  The key "read ..." serves all rows, since an
 * unknown word means the same in each.  The key "cell <row> <column>" serves one, since each "Mentor" can be of
 * another kind.  All rows that lack an end date share the key "until". */
static const char *offer_cell_options(const struct question_draft *draft)
{
    const struct import_question *question = draft->question;
    for (size_t i = 0; i < IMPORT_CHOICES_MAX && question->choices[i].name; i++)
        offer(draft, question->choices[i].name, question->choices[i].value);
    if (question->column == IMPORT_CATEGORY || question->column == IMPORT_CATEGORY_2)
        offer_endorsements(draft);
    for (enum import_topic topic = IMPORT_TRAINING;
         question->column == IMPORT_TOPIC && topic < IMPORT_TOPIC_COUNT; topic++)
        offer(draft, import_topic_name(topic), import_topic_name(topic));
    if (question->column == IMPORT_AGE_LINE) {
        offer(draft, TEXT_INFANT, TEXT_INFANT);
        offer(draft, TEXT_EARLY_CHILDHOOD, TEXT_EARLY_CHILDHOOD);
    }
    if (question->about && json_array_size(draft->options) > 0)
        offer(draft, IMPORT_LEAVE_OUT, TEXT_LEAVE_OUT);
    if (question->about)
        return page_format(draft->page, "read %s",
                           import_question_key(&draft->trial->list, question));
    if (strcmp(question->code, "day-missing") == 0 &&
        (question->column == IMPORT_UNTIL || question->column == IMPORT_UNTIL_2))
        return "until";
    return page_format(draft->page, "cell %u %s", question->row,
                       import_column_meaning(question->column));
}

/* Fills the options, and returns what the answer is about. */
static const char *offer_options(const struct question_draft *draft)
{
    static const struct {
        const char *code, *about;
        struct wf_value options[2];
    } choices[] = {
        {"month-or-day-first",
         "dates",
         {{"month-first", TEXT_MONTH_FIRST}, {"day-first", TEXT_DAY_FIRST}}},
        {"which-ages",
         "ages",
         {{"infant", TEXT_INFANT}, {"early-childhood", TEXT_EARLY_CHILDHOOD}}},
        {"day-passed", "passed", {{"import", TEXT_IMPORT_LATE}, {"leave-out", TEXT_LEAVE_OUT}}},
        {"address-shared", "shared {{row}}", {{"one", TEXT_ONE_PERSON}, {"two", TEXT_TWO_PEOPLE}}},
    };
    const char *code = draft->question->code,
               *number = page_format(draft->page, "%u", draft->row->number);
    if (draft->question->cell || draft->question->about)
        return offer_cell_options(draft);
    for (size_t i = 0; i < G_N_ELEMENTS(choices); i++) {
        if (strcmp(choices[i].code, code) != 0)
            continue;
        for (size_t k = 0; k < G_N_ELEMENTS(choices[i].options); k++)
            offer(draft, choices[i].options[k].name, choices[i].options[k].value);
        return page_format_text(draft->page, choices[i].about, {"row", number});
    }
    const char *about = g_str_has_prefix(code, "person-") ? "person"
                        : strcmp(code, "which-fee") == 0  ? "fee"
                        : strcmp(code, "on-record") == 0  ? code
                                                          : NULL;
    if (about) {
        offer_choices(draft);
        return page_format(draft->page, "%s %s", about, number);
    }
    /* Any other question is about two rows that repeat each other.  The answer is the number of the one to leave
     * out. */
    offer(draft, page_format(draft->page, "%u", draft->row->same_as), TEXT_USE_THIS_ROW);
    offer(draft, number, TEXT_USE_OTHER_ROW);
    return page_format(draft->page, "out %u", MAX(draft->row->number, draft->row->same_as));
}

/* What the file itself has in the cell that the question is about. */
static const char *listed_cell(const struct question_draft *draft)
{
    int32_t index = draft->trial->list.columns[draft->question->column];
    return index < 0 ? "" : wf_table_cell(draft->trial->table, draft->row->index, (size_t)index);
}

/* Why a question that has an answer is still open, or "".  A question about a cell says itself what is wrong with the
 * new text. */
static const char *why_not_taken(const struct question_draft *draft, const char *about,
                                 const char *answer)
{
    bool is_cell = g_str_has_prefix(about, "cell ");
    const char *code = draft->question->code;
    if (!answer[0] || strcmp(answer, IMPORT_ASK) == 0 ||
        (is_cell && strcmp(answer, listed_cell(draft)) == 0))
        return "";
    if (json_array_size(draft->options) > 0)
        return TEXT_ANSWER_UNFIT;
    if (strchr(answer, '='))
        return TEXT_ANSWER_EQUALS;
    if (is_cell || (strcmp(code, "day-missing") != 0 && strcmp(code, "no-such-day") != 0))
        return TEXT_ANSWER_REFUSED;
    struct wf_typed day =
        wf_typed_written_days(answer, WF_ORDER_UNKNOWN, page_days(draft->page, WF_ANY_DAY), NULL);
    if (!day.is_ambiguous)
        return TEXT_ANSWER_NO_DAY;
    return page_format_text(draft->page, TEXT_ANSWER_TWO_DAYS,
                            {"first", staff_day(draft->page, day.readings[0].first)},
                            {"second", staff_day(draft->page, day.readings[1].first)});
}

static bool was_asked(struct page *page, const char *about)
{
    const json_t *asked = page_fields(page, "asked");
    return ANY_IN(one, asked, strcmp(json_string_value(one), about) == 0);
}

static void add_question(struct question_draft *draft, json_t *questions)
{
    struct page *page = draft->page;
    draft->options = page_keep(page, json_array());
    const char *about = offer_options(draft),
               *cell = draft->question->cell ? draft->question->cell : "";
    json_t *known = json_object_get(questions, about);
    if (known && people_int(known, "row") != (int32_t)draft->row->number)
        wf_put_flag(known, "is_shared", true);
    if (known || json_object_size(questions) == QUESTIONS_MAX)
        return;
    bool is_choice = json_array_size(draft->options) > 0;
    const char *answer = wf_text_in(draft->trial->given, about);
    const char *typed = is_choice && strcmp(answer, IMPORT_ASK) != 0 ? "" : answer;
    wf_put(questions, about,
           json_pack("{s:s s:s s:i s:s s:s s:s s:O s:b s:s s:b}", "about", about, "field",
                     trial_field(page, about), "row", (int)draft->row->number, "name",
                     draft->row->name[0] ? draft->row->name : draft->row->email, "text",
                     draft->question->text, "value",
                     g_str_has_prefix(about, "cell ") && !typed[0] ? cell : typed, "options",
                     draft->options, "is_choice", is_choice, "not_taken",
                     why_not_taken(draft, about, answer), "is_new",
                     draft->trial->step == TRIAL_IMPORT && !was_asked(page, about)));
    json_t *added = json_object_get(questions, about);
    const char *out = page_format(page, "out %u", draft->row->number);
    wf_put_flag(added, "is_of_file", import_question_is_of_file(draft->question));
    if (strcmp(draft->question->code, IMPORT_PAYMENT_FOR) == 0)
        wf_put(added, "skip",
               json_pack("{s:s s:s}", "about", out, "field", trial_field(page, out)));
}

void trial_add_questions(struct page *page, const struct trial *trial, json_t *model)
{
    const struct import_list *list = &trial->list;
    json_t *open = page_keep(page, json_object()), *questions = json_array(), *given = json_array(),
           *of_file = json_array(), *value = NULL;
    const char *about = NULL;
    size_t looked_at = 0;
    for (guint i = 0; list->questions && i < list->questions->len && looked_at < LOOKED_AT_MAX;
         i++) {
        struct question_draft draft = {
            page, trial, .question = &g_array_index(list->questions, struct import_question, i)};
        draft.row = import_question_row(list, draft.question);
        looked_at += draft.row != NULL;
        if (draft.row)
            add_question(&draft, open);
    }
    json_object_foreach(open, about, value)
    {
        (void)json_array_append(wf_flag_in(value, "is_of_file") ? of_file : questions, value);
        if (wf_flag_in(value, "is_new"))
            wf_put_flag(model, "has_new_questions", true);
    }
    json_object_foreach(trial->given, about, value)
    {
        if (!json_object_get(open, about))
            wf_append(given, json_pack("{s:s s:s s:O}", "about", about, "field",
                                       trial_field(page, about), "value", value));
    }
    wf_put_flag(model, "has_more_questions",
                json_object_size(open) == QUESTIONS_MAX || looked_at == LOOKED_AT_MAX);
    wf_put_flag(model, "has_file_questions", json_array_size(of_file) > 0);
    wf_put_text(model, "row_questions",
                json_array_size(questions)
                    ? wf_counted(json_array_size(questions), TEXT_QUESTION, TEXT_QUESTIONS)
                    : "");
    (void)json_object_update_new(model, json_pack("{s:o s:o s:o}", "questions", questions,
                                                  "file_questions", of_file, "given", given));
}
