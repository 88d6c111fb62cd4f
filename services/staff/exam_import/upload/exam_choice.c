/* Settles, in the import of exam results, which exam form an examinee had and which of its prompts they answered.  A
 * form may have required prompts and leave a choice among the others.  exam_settle_choice() starts from the prompts for
 * which texts were found, and drops or adds one at a time, asking the registrar where needed, until the count is right.
 * Prompts are numbered from 1. */
#include "exam_reading.h"

enum { ESSAY_WORDS_MIN = 5, PLACEHOLDER_BYTES_MAX = 200 };

/* ---- the form ---- */

const struct exam_form *exam_form_named(const struct exam_reading *reading, const char *name)
{
    for (size_t i = 0; name && i < reading->form_count; i++) {
        if (g_ascii_strcasecmp(reading->forms[i].name, name) == 0)
            return &reading->forms[i];
    }
    return NULL;
}

/* Whether the form is for the examinee's category, and is either the network's or their association's. */
static bool fits(const struct exam_form *form, const struct exam_record *record)
{
    return form->categories >> record->category & 1 &&
           (!form->association[0] || strcmp(form->association, record->association) == 0);
}

/* The form that is offered to the examinee's category at their association.  If there are several, the registrar is
 * asked.  NULL: there is none, or no form was chosen. */
static const struct exam_form *ask_form(struct exam_reading *reading, struct examinee *examinee,
                                        const char *where)
{
    struct exam_options *options = exam_options_new();
    const char *association = examinee->record.association;
    const struct exam_form *found = NULL;
    for (size_t i = 0; i < reading->form_count; i++) {
        const struct exam_form *form = &reading->forms[i];
        int64_t categories = wf_number_in(form->offered_to, association);
        if (!(categories >> examinee->record.category & 1))
            continue;
        found = form;
        exam_offer(options, form->name, form->label);
    }
    if (!found)
        (void)exam_note(reading, "left_out", where,
                        exam_format_text(reading, TEXT_EXAM_NO_FORM, {"name", examinee->name}));
    if (options->values->len < 2) {
        exam_options_free(options);
        return found;
    }
    const char *group = exam_format_text(
        reading, TEXT_EXAM_FROM, {"what", examinee->record.category_name}, {"where", association});
    struct exam_question question = {group, TEXT_EXAM_WHICH_FORM, options, .about = examinee};
    return exam_form_named(reading, exam_ask(reading, &question));
}

const struct exam_form *exam_form_for(struct exam_reading *reading, struct examinee *examinee,
                                      const struct exam_essay *essay)
{
    const struct exam_record *record = &examinee->record;
    const struct exam_form *named = exam_form_named(reading, essay->form);
    const struct exam_form *form = exam_form_named(reading, record->sitting_form);
    if (!form && named && fits(named, record))
        form = named;
    if (!form && (record->essays.is_on_record || record->has_lost_essays))
        form = exam_form_named(reading, record->form);
    if (!form)
        form = ask_form(reading, examinee, essay->where);
    if (!form || (!form->is_secret && !form->is_early))
        return form;
    (void)exam_note(reading, "left_out", essay->where,
                    form->is_secret ? TEXT_EXAM_FORM_SECRET : TEXT_EXAM_FORM_EARLY);
    return NULL;
}

bool exam_is_required(const struct exam_form *form, int number)
{
    /* A file may give a number that the form does not have. */
    return number <= form->prompt_count ? form->prompts[number - 1].is_required
                                        : form->answer_count == form->prompt_count;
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
    return choice->examinee->form->prompts[number - 1].title;
}

/* How many more prompts are chosen than the form asks for.  It is negative if answers are lacking. */
static int surplus_of(const struct choice *choice)
{
    return __builtin_popcount(choice->chosen) - choice->examinee->form->answer_count;
}

static const char *text_for(const struct choice *choice, int number)
{
    GString *all = g_string_new(NULL);
    for (guint i = 0; i < choice->examinee->pieces->len; i++) {
        const struct exam_piece *piece = choice->examinee->pieces->pdata[i];
        if (piece->number == number)
            g_string_append_printf(all, "%s%s", all->len ? "\n" : "", piece->text);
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
    const struct exam_form *form = choice->examinee->form;
    for (int number = 1; number <= form->prompt_count; number++) {
        if (exam_is_required(form, number) && exam_is_placeholder(text_for(choice, number)))
            return title_of(choice, number);
    }
    return "";
}

/* The number of the prompt that the registrar picks, or 0.  Takes `options`. */
static int ask_number(const struct choice *choice, const char *text, struct exam_options *options)
{
    const struct exam_form *form = choice->examinee->form;
    const char *question =
        exam_format_text(choice->reading, text, {"needed", wf_number(form->answer_count)},
                         {"prompts", wf_number(form->prompt_count)},
                         {"found", wf_number(__builtin_popcount(choice->chosen))},
                         {"blank", blank_required(choice)});
    const char *answer =
        exam_ask(choice->reading,
                 &(struct exam_question){choice->examinee->label, question, .options = options});
    return answer ? (int)strtol(answer, NULL, 10) : 0;
}

static bool drop_one(struct choice *choice)
{
    struct exam_options *options = exam_options_new();
    for (int number = 1; number <= choice->examinee->form->prompt_count; number++) {
        const char *text = text_for(choice, number);
        if (may_drop(choice, number))
            exam_offer(options, wf_number(number),
                       exam_format_text(choice->reading, TEXT_EXAM_DROP,
                                        {"title", title_of(choice, number)},
                                        {"words", wf_number(exam_word_count(text))},
                                        {"text", exam_excerpt(choice->reading, text)}));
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
    struct exam_options *options = exam_options_new();
    for (int number = 1; number <= choice->examinee->form->prompt_count; number++) {
        if (!(choice->chosen >> number & 1))
            exam_offer(options, wf_number(number),
                       exam_format_text(choice->reading, TEXT_EXAM_PROMPT,
                                        {"number", wf_number(number)},
                                        {"title", title_of(choice, number)}));
    }
    int number = ask_number(choice, TEXT_EXAM_ANSWERS_FEW, options);
    return number && include(choice, number);
}

unsigned exam_settle_choice(struct exam_reading *reading, const struct examinee *examinee)
{
    struct choice choice = {reading, examinee, 0};
    int count = examinee->form->prompt_count;
    for (guint i = 0; i < examinee->pieces->len; i++) {
        const struct exam_piece *piece = examinee->pieces->pdata[i];
        choice.chosen |= 1U << piece->number;
    }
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
