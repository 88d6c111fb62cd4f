/* The questions and notes of an exam import's trial run, and helpers for texts that live as long as the run.  Each run
 * reads all files again, with the registrar's answers so far.  A question's form field is a hash of its location and
 * its text, so the same question finds its answer in the next run.  Until it has one, exam_answer() returns the assumed
 * answer or NULL. */
#include "exam_reading.h"

#include "wf_names.h"

enum { EXCERPT_BYTES = 90, WORDS_BYTES = 400 };

const char *exam_keep(struct exam_reading *reading, char *text)
{
    g_ptr_array_add(reading->kept, text);
    return text;
}

GPtrArray *exam_list(struct exam_reading *reading, GDestroyNotify free_element)
{
    GPtrArray *list = g_ptr_array_new_with_free_func(free_element);
    g_ptr_array_add(reading->lists, list);
    return list;
}

const char *exam_format_values(struct exam_reading *reading, const char *text,
                               const struct wf_value *values, size_t count)
{
    struct wf_buffer formatted = {0};
    wf_format_values(&formatted, text, values, count);
    const char *kept = exam_keep(reading, g_strdup(wf_buffer_string(&formatted)));
    wf_buffer_fini(&formatted);
    return kept;
}

static char *beginning(const char *text, size_t max)
{
    bool is_cut = strnlen(text, max + 1) > max;
    return is_cut ? g_strdup_printf("%.*s…", (int)(g_utf8_prev_char(text + max) - text), text)
                  : g_strdup(text);
}

const char *exam_excerpt(struct exam_reading *reading, const char *text)
{
    GString *shown = g_string_new(exam_keep(reading, beginning(text, EXCERPT_BYTES)));
    (void)g_string_replace(shown, WF_ASIDE_OPEN, "", 0);
    (void)g_string_replace(shown, WF_ASIDE_CLOSE, "", 0);
    return exam_keep(reading, g_strdelimit(g_string_free(shown, FALSE), "\n", ' '));
}

const char *exam_words(struct exam_reading *reading, const char *text)
{
    if (!text[0])
        return " ";
    g_autofree char *start = beginning(text, WORDS_BYTES);
    char *folded = g_str_is_ascii(start) ? NULL : wf_name_folded(start);
    const char *words = exam_keep(reading, import_words(folded ? folded : start));
    free(folded);
    return words;
}

const char *exam_text_at(const json_t *list, size_t index)
{
    const char *text = json_string_value(json_array_get(list, index));
    return text ? text : "";
}

json_t *exam_note(struct exam_reading *reading, const char *list, const char *where,
                  const char *text)
{
    json_t *row = json_pack("{s:s s:s}", "where", where, "text", text);
    wf_append(json_object_get(reading->trial, list), row);
    return row;
}

struct exam_options *exam_options_new(void)
{
    struct exam_options *options = g_new(struct exam_options, 1);
    options->values = g_ptr_array_new_with_free_func(g_free);
    options->labels = g_hash_table_new(g_str_hash, g_str_equal);
    return options;
}

struct exam_options *exam_option(const char *value, const char *label)
{
    struct exam_options *options = exam_options_new();
    exam_offer(options, value, label);
    return options;
}

void exam_options_free(struct exam_options *options)
{
    g_hash_table_unref(options->labels);
    g_ptr_array_unref(options->values);
    g_free(options);
}

void exam_offer(struct exam_options *options, const char *value, const char *label)
{
    void *own = NULL;
    if (!g_hash_table_lookup_extended(options->labels, value, &own, NULL)) {
        own = g_strdup(value);
        g_ptr_array_add(options->values, own);
    }
    g_hash_table_insert(options->labels, own, (void *)label);
}

/* Adds the question to the trial, and returns its answer or "". */
static const char *add_question(struct exam_reading *reading, const struct exam_question *question,
                                const char *field)
{
    json_t *row = exam_note(reading, "questions", question->where, question->text),
           *options = json_array();
    const char *answer = exam_text_at(json_object_get(reading->terms->answers, field), 0);
    const struct examinee *chosen = question->takes_anyone ? exam_examinee(reading, answer) : NULL;
    if (chosen)
        exam_offer(question->options, answer, chosen->label);
    exam_offer(question->options, EXAM_OUT, TEXT_EXAM_LEAVE_OUT);
    if (!g_hash_table_contains(question->options->labels, answer))
        answer = question->assumed;
    for (guint i = 0; i < question->options->values->len; i++) {
        const char *value = question->options->values->pdata[i],
                   *label = g_hash_table_lookup(question->options->labels, value);
        wf_append(options, json_pack("{s:s s:s s:b}", "value", value, "label", label, "is_chosen",
                                     g_strcmp0(value, answer) == 0));
    }
    (void)json_object_update_new(row, json_pack("{s:s s:o s:s* s:b s:b s:b}", "field", field,
                                                "options", options, "answer", answer, "is_open",
                                                !answer, "is_assumed", question->assumed != NULL,
                                                "takes_anyone", question->takes_anyone));
    return answer ? answer : "";
}

const char *exam_answer(struct exam_reading *reading, const struct exam_question *question)
{
    g_autofree char *both = g_strconcat(question->where, "\n", question->text, NULL);
    g_autofree char *hash = g_compute_checksum_for_string(G_CHECKSUM_SHA256, both, -1);
    g_autofree char *field = g_strdup_printf("answer-%.16s", hash);
    if (!g_hash_table_contains(reading->asked, field))
        g_hash_table_insert(reading->asked, g_strdup(field),
                            g_strdup(add_question(reading, question, field)));
    exam_options_free(question->options);
    const char *answer = g_hash_table_lookup(reading->asked, field);
    if (!answer[0] && question->about)
        question->about->is_asked_about = true;
    return answer[0] ? answer : NULL;
}

const char *exam_ask(struct exam_reading *reading, const struct exam_question *question)
{
    size_t asked = g_hash_table_size(reading->asked);
    const char *answer = exam_answer(reading, question);
    if (g_strcmp0(answer, EXAM_OUT) != 0)
        return answer;
    if (g_hash_table_size(reading->asked) > asked)
        (void)exam_note(reading, "left_out", question->where,
                        question->left_out ? question->left_out
                                           : exam_format_text(reading, TEXT_EXAM_YOU_LEFT_OUT,
                                                              {"question", question->text}));
    return NULL;
}

bool exam_confirm(struct exam_reading *reading, struct examinee *about, const char *where,
                  const char *text)
{
    return exam_ask(reading,
                    &(struct exam_question){where, text, exam_option("import", TEXT_EXAM_TAKE),
                                            .about = about}) != NULL;
}
