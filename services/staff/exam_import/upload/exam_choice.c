/* Settles, in the import of exam results, which exam form an examinee had and which of its prompts they answered.  A
 * form may have required prompts and leave a choice among the others.  exam_settle_choice() starts from the prompts for
 * which texts were found, and drops or adds one at a time, asking the registrar where needed, until the count is right.
 * Prompts are numbered from 1. */
#include "exam_reading.h"

enum { ESSAY_WORDS_MIN = 5, PLACEHOLDER_BYTES_MAX = 200 };

/* ---- the form ---- */

const json_t *exam_form_named(const struct exam_reading *reading, const char *name)
{
    FOR_EACH_IN (form, reading->terms->forms) {
        if (name && g_ascii_strcasecmp(wf_text_in(form, "name"), name) == 0)
            return form;
    }
    return NULL;
}

/* Whether the form is for the examinee's category, and is either the network's or their association's.  `categories`
 * has one bit for each category's number. */
static bool fits(const json_t *form, const json_t *row)
{
    const char *owner = wf_text_in(form, "association");
    return wf_number_in(form, "categories") >> wf_number_in(row, "categoryNumber") & 1 &&
           (!owner[0] || strcmp(owner, wf_text_in(row, "association")) == 0);
}

/* The form that is offered to the examinee's category at their association.  If there are several, the registrar is
 * asked.  NULL: there is none, or no form was chosen. */
static const json_t *ask_form(struct exam_reading *reading, struct examinee *examinee,
                              const char *where)
{
    json_auto_t *options = json_object();
    const char *association = wf_text_in(examinee->row, "association");
    const json_t *found = NULL;
    FOR_EACH_IN (form, reading->terms->forms) {
        int64_t categories = wf_number_in(json_object_get(form, "offeredTo"), association);
        if (!(categories >> wf_number_in(examinee->row, "categoryNumber") & 1))
            continue;
        found = form;
        wf_put_text(options, wf_text_in(form, "name"), wf_text_in(form, "label"));
    }
    if (!found)
        (void)exam_note(reading, "left_out", where,
                        exam_format_text(reading, TEXT_EXAM_NO_FORM, {"name", examinee->name}));
    if (json_object_size(options) < 2)
        return found;
    const char *group = exam_format_text(reading, TEXT_EXAM_FROM,
                                         {"what", wf_text_in(examinee->row, "categoryName")},
                                         {"where", association});
    struct exam_question question = {group, TEXT_EXAM_WHICH_FORM, json_incref(options),
                                     .about = examinee};
    return exam_form_named(reading, exam_ask(reading, &question));
}

const json_t *exam_form_for(struct exam_reading *reading, struct examinee *examinee,
                            const struct exam_essay *essay)
{
    const json_t *row = examinee->row, *named = exam_form_named(reading, essay->form);
    const json_t *form = exam_form_named(reading, wf_text_in(row, "sittingForm"));
    if (!form && named && fits(named, row))
        form = named;
    if (!form && (wf_flag_in(row, "hasEssays") || strcmp(wf_text_in(row, "stage"), "lost") == 0))
        form = exam_form_named(reading, wf_text_in(row, "form"));
    if (!form)
        form = ask_form(reading, examinee, essay->where);
    if (!wf_flag_in(form, "isSecret") && !wf_flag_in(form, "isEarly"))
        return form;
    (void)exam_note(reading, "left_out", essay->where,
                    wf_flag_in(form, "isSecret") ? TEXT_EXAM_FORM_SECRET : TEXT_EXAM_FORM_EARLY);
    return NULL;
}

int exam_prompt_count(const json_t *form)
{
    return (int)json_array_size(json_object_get(form, "prompts"));
}

int exam_answer_count(const json_t *form)
{
    /* `spare` is the number of prompts that an examinee leaves unanswered. */
    return exam_prompt_count(form) - (int)wf_number_in(form, "spare");
}

bool exam_is_required(const json_t *form, int number)
{
    return !wf_number_in(form, "spare") || wf_number_in(form, "required") >> (number - 1) & 1;
}

/* ---- the prompts ---- */

/* A text is no answer if it has very few words, or only says where to write, as Word's "Click or tap here to enter
 * text." does. */
bool exam_is_placeholder(const char *text)
{
    g_autofree char *bare = exam_without_letters(text, EXAM_LONE_LETTERS);
    return exam_word_count(bare) < ESSAY_WORDS_MIN ||
           (strlen(bare) < PLACEHOLDER_BYTES_MAX &&
            g_regex_match_simple("^\\W*(click|type|enter|write)\\b.*\\b(here|below)\\b", bare,
                                 G_REGEX_CASELESS, 0));
}

struct choice {
    struct exam_reading *reading;
    const struct examinee *examinee;
    unsigned chosen; /* a bit for each prompt that goes in, from bit 1 */
};

static const char *title_of(const struct choice *choice, int number)
{
    return exam_text_at(json_object_get(choice->examinee->form, "prompts"), (size_t)number - 1);
}

/* How many more prompts are chosen than the form asks for.  It is negative if answers are lacking. */
static int surplus_of(const struct choice *choice)
{
    return __builtin_popcount(choice->chosen) - exam_answer_count(choice->examinee->form);
}

static const char *text_for(const struct choice *choice, int number)
{
    GString *all = g_string_new(NULL);
    FOR_EACH_IN (piece, choice->examinee->texts) {
        if (wf_number_in(piece, "number") == number)
            g_string_append_printf(all, "%s%s", all->len ? "\n" : "", wf_text_in(piece, "text"));
    }
    return exam_keep(choice->reading, g_string_free(all, FALSE));
}

static bool may_drop(const struct choice *choice, int number)
{
    return choice->chosen >> number & 1 && !exam_is_required(choice->examinee->form, number);
}

static void drop(struct choice *choice, int number, const char *list)
{
    choice->chosen &= ~(1U << number);
    (void)exam_note(
        choice->reading, list, choice->examinee->label,
        exam_format_text(choice->reading, TEXT_EXAM_NOT_CHOSEN, {"title", title_of(choice, number)},
                         {"text", exam_excerpt(choice->reading, text_for(choice, number))}));
}

/* The title of a required prompt without an answer, or "". */
static const char *blank_required(const struct choice *choice)
{
    const json_t *form = choice->examinee->form;
    for (int number = 1; number <= exam_prompt_count(form); number++) {
        if (exam_is_required(form, number) && exam_is_placeholder(text_for(choice, number)))
            return title_of(choice, number);
    }
    return "";
}

/* The number of the prompt that the registrar picks, or 0.  Takes `options`. */
static int ask_number(const struct choice *choice, const char *text, json_t *options)
{
    const json_t *form = choice->examinee->form;
    const char *question =
        exam_format_text(choice->reading, text, {"needed", wf_number(exam_answer_count(form))},
                         {"prompts", wf_number(exam_prompt_count(form))},
                         {"found", wf_number(__builtin_popcount(choice->chosen))},
                         {"blank", blank_required(choice)});
    const char *answer =
        exam_ask(choice->reading,
                 &(struct exam_question){choice->examinee->label, question, .options = options});
    return answer ? (int)strtol(answer, NULL, 10) : 0;
}

static bool drop_one(struct choice *choice)
{
    json_t *options = json_object();
    for (int number = 1; number <= exam_prompt_count(choice->examinee->form); number++) {
        const char *text = text_for(choice, number);
        if (may_drop(choice, number))
            wf_put_formatted(options, wf_number(number), TEXT_EXAM_DROP,
                             {"title", title_of(choice, number)},
                             {"words", wf_number(exam_word_count(text))},
                             {"text", exam_excerpt(choice->reading, text)});
    }
    int number = ask_number(choice, TEXT_EXAM_ANSWERS_MANY, options);
    if (number)
        drop(choice, number, "left_out");
    return number != 0;
}

static bool include(struct choice *choice, int number)
{
    choice->chosen |= 1U << number;
    return exam_settle_lacking(choice->reading, choice->examinee, (unsigned)number,
                               title_of(choice, number));
}

static bool add_one(struct choice *choice)
{
    json_t *options = json_object();
    for (int number = 1; number <= exam_prompt_count(choice->examinee->form); number++) {
        if (!(choice->chosen >> number & 1))
            wf_put_formatted(options, wf_number(number), TEXT_EXAM_PROMPT,
                             {"number", wf_number(number)}, {"title", title_of(choice, number)});
    }
    int number = ask_number(choice, TEXT_EXAM_ANSWERS_FEW, options);
    return number && include(choice, number);
}

unsigned exam_settle_choice(struct exam_reading *reading, const struct examinee *examinee)
{
    struct choice choice = {reading, examinee, 0};
    int count = exam_prompt_count(examinee->form);
    FOR_EACH_IN (piece, examinee->texts)
        choice.chosen |= 1U << wf_number_in(piece, "number");
    for (int number = 1; number <= count; number++) {
        if (exam_is_required(examinee->form, number) && !include(&choice, number))
            return 0;
    }
    for (int number = count; number >= 1 && surplus_of(&choice) > 0; number--) {
        if (may_drop(&choice, number) && exam_is_placeholder(text_for(&choice, number)))
            drop(&choice, number, "remarks");
    }
    while (surplus_of(&choice) != 0) {
        if (!(surplus_of(&choice) > 0 ? drop_one(&choice) : add_one(&choice)))
            return 0;
    }
    return choice.chosen;
}
