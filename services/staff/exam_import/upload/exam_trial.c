/* The trial run of an import of exam results, which stores nothing.  exam_trial() first reads all files, and so
 * collects for each examinee their Part One scores and their essay texts.  settle() then reduces these to one score and
 * one answer for each prompt, and compares them with what is on record.  The result has lists of what is ready, known
 * already, missing, left out, or a question for the registrar.
 *
 * A "mark" is a digest by which an essay is known without its text, except in `pass_mark`. */
#include "exam_reading.h"

#include "wf_exam_answer_mark.h"

enum { ANSWER_MAX = 30000 /* as in fields.def */, QUESTIONS_MAX = 5000 };

/* Adds a warning to the question if the examinee is endorsed already or has a retake. */
static const char *with_stakes(struct exam_reading *reading, const struct examinee *examinee,
                               const char *question)
{
    const char *text = examinee->record.is_endorsed  ? TEXT_EXAM_IS_ENDORSED
                       : examinee->record.is_earlier ? TEXT_EXAM_HAS_RETAKE
                                                     : NULL;
    return text ? exam_format_text(reading, text, {"name", examinee->name}, {"question", question})
                : question;
}

static void leave_out(struct exam_reading *reading, const struct examinee *examinee,
                      const char *where, const char *why)
{
    wf_put_text(exam_note(reading, "left_out", where,
                          exam_format_text(reading, why, {"name", examinee->name})),
                "id", examinee->record.id);
}

/* Whether this part may be imported for the examinee; it asks if they are on record as absent.
 * `where` is the first row or text that brought the part, and `unwanted` the note if it is not expected. */
static bool may_import_part(struct exam_reading *reading, const struct examinee *examinee,
                            struct exam_part part, const char *where, const char *part_name,
                            const char *unwanted)
{
    if (part.is_on_record)
        return true;
    if (!part.is_wanted) {
        leave_out(reading, examinee, where, unwanted);
        return false;
    }
    if (!part.was_absent)
        return true;
    const char *question = exam_format_text(
        reading, examinee->record.has_result ? TEXT_EXAM_FAILED_ABSENT : TEXT_EXAM_WAS_ABSENT,
        {"name", examinee->name}, {"part", part_name});
    return exam_confirm(reading, NULL, where, with_stakes(reading, examinee, question));
}

/* Adds a row for the examinee to the trial's `list`, and returns it as a borrowed reference.  If something else is
 * on record, `replacing` is the question whether to replace it; otherwise it is NULL.  Returns NULL if the record is
 * final, or the registrar has not agreed. */
static json_t *add_ready(struct exam_reading *reading, const struct examinee *examinee,
                         const char *list, const char *replacing)
{
    if (replacing && !examinee->record.can_correct) {
        leave_out(reading, examinee, examinee->label, TEXT_EXAM_IS_FINAL);
        return NULL;
    }
    if (replacing &&
        !exam_ask(reading, &(struct exam_question){
                               examinee->label, with_stakes(reading, examinee, replacing),
                               .options = exam_option("replace", TEXT_EXAM_REPLACE)}))
        return NULL;
    json_t *ready = json_pack("{s:s s:s s:s s:s s:b}", "id", examinee->record.id, "examId",
                              examinee->record.exam_id, "name", examinee->name, "email",
                              examinee->record.email, "replaces", replacing != NULL);
    wf_append(json_object_get(reading->trial, list), ready);
    return ready;
}

static void remark_repeated(struct exam_reading *reading, const char *where, const char *first)
{
    (void)exam_note(reading, "remarks", where,
                    exam_format_text(reading, TEXT_EXAM_REPEATED, {"where", first}));
}

/* The only score or piece in `by_value`, or the one that is chosen. NULL: a question, or left out.  Takes `options`. */
static const void *choose(struct exam_reading *reading, const struct examinee *examinee,
                          GHashTable *by_value, struct exam_options *options, const char *question)
{
    if (options->values->len == 1) {
        const void *only = g_hash_table_lookup(by_value, options->values->pdata[0]);
        exam_options_free(options);
        return only;
    }
    const char *value =
        exam_ask(reading, &(struct exam_question){examinee->label, question, .options = options});
    return value ? g_hash_table_lookup(by_value, value) : NULL;
}

/* The examinee's one score.  Among several, the registrar picks one. */
static const struct exam_score *score_of(struct exam_reading *reading,
                                         const struct examinee *examinee)
{
    g_autoptr(GHashTable) by_value = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    struct exam_options *options = exam_options_new();
    for (guint i = 0; i < examinee->scores->len; i++) {
        struct exam_score *score = examinee->scores->pdata[i];
        const char *value = wf_number(score->correct);
        const struct exam_score *first = g_hash_table_lookup(by_value, value);
        if (first) {
            remark_repeated(reading, score->where, first->where);
            continue;
        }
        g_hash_table_insert(by_value, g_strdup(value), score);
        exam_offer(
            options, value,
            exam_format_text(reading, TEXT_EXAM_FROM, {"what", value}, {"where", score->where}));
    }
    return choose(reading, examinee, by_value, options, TEXT_EXAM_SCORES_DIFFER);
}

/* True if the examinee's score is ready to import, or is on record already. */
static bool settle_score(struct exam_reading *reading, const struct examinee *examinee)
{
    const struct exam_score *score = score_of(reading, examinee);
    if (!score)
        return false;
    int64_t correct = score->correct, before = examinee->record.correct;
    bool is_on_record = examinee->record.part_one.is_on_record;
    if (is_on_record && correct == before) {
        (void)exam_note(reading, "known", examinee->name, TEXT_EXAM_PART_ONE);
        return true;
    }
    json_t *ready = add_ready(reading, examinee, "scores",
                              is_on_record ? exam_format_text(reading, TEXT_EXAM_SCORE_REPLACE,
                                                              {"before", wf_number(before)},
                                                              {"correct", wf_number(correct)})
                                           : NULL);
    if (!ready)
        return false;
    wf_put_text(ready, "where", score->where);
    wf_put_number(ready, "correct", correct);
    wf_put_number(ready, "before", before);
    wf_put_flag(ready, "isEarlier", examinee->record.is_earlier);
    wf_put_number(ready, "passMark", examinee->record.pass_mark);
    wf_put_number(ready, "items", examinee->record.questions);
    wf_put_flag(ready, "passes", correct >= examinee->record.pass_mark);
    return true;
}

/* ---- essays ---- */

/* The name of someone who has a text with one of these marks on record, unless the examinee has it too; or NULL. */
static const char *other_owner(const struct exam_reading *reading, const struct examinee *examinee,
                               const char *const *marks)
{
    for (; *marks; marks++) {
        const GPtrArray *owners = g_hash_table_lookup(reading->index.by_answer_mark, *marks);
        if (!owners)
            continue;
        const struct examinee *first = owners->pdata[0];
        return exam_is_among(owners, examinee) ? NULL : first->name;
    }
    return NULL;
}

static bool has_any_mark(const json_t *stored, const char *const *marks)
{
    for (size_t i = 0; i < json_array_size(stored); i++) {
        if (g_strv_contains(marks, exam_text_at(stored, i)))
            return true;
    }
    return false;
}

/* Has the registrar confirm each doubt about an answer's text.  True if none is left. */
static bool is_plausible(struct exam_reading *reading, const struct examinee *examinee,
                         const struct exam_piece *answer)
{
    const char *text = answer->text;
    g_auto(GStrv) own_marks = exam_marks_of(text);
    const char *const *marks = (const char *const *)own_marks;
    const char *owner = other_owner(reading, examinee, marks);
    const struct exam_use *use = g_hash_table_lookup(reading->uses, text);
    bool is_shared = use && use->is_shared;
    bool is_from_earlier_attempt = has_any_mark(examinee->record.earlier_marks, marks) &&
                                   !has_any_mark(examinee->record.answer_marks, marks);
    bool is_empty = exam_is_placeholder(text);
    const char *const doubts[] = {is_empty                  ? TEXT_EXAM_TEXT_SHORT
                                  : owner                   ? TEXT_EXAM_TEXT_OWNED
                                  : is_from_earlier_attempt ? TEXT_EXAM_TEXT_OLD
                                  : is_shared               ? TEXT_EXAM_TEXT_SHARED
                                                            : NULL,
                                  wf_text_is_garbled(text, false) ? TEXT_EXAM_TEXT_GARBLED : NULL,
                                  exam_has_markup(text) ? TEXT_EXAM_TEXT_MARKUP : NULL};
    for (size_t i = 0; i < G_N_ELEMENTS(doubts); i++) {
        if (doubts[i] &&
            !exam_confirm(reading, NULL, answer->where,
                          exam_format_text(reading, doubts[i],
                                           {"text", exam_excerpt(reading, text)}, {"owner", owner},
                                           {"name", examinee->name})))
            return false;
    }
    return true;
}

/* Finds the examinee's one answer to a prompt.  Among several texts, the registrar picks one or joins
 * them.  False: a question is open, or the answer was left out. */
static bool find_answer(struct exam_reading *reading, const struct examinee *examinee, int number,
                        struct exam_piece *answer)
{
    g_autoptr(GHashTable) by_value = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    g_autoptr(GString) all = g_string_new(NULL), locations = g_string_new(NULL);
    struct exam_options *options = exam_options_new();
    for (guint i = 0; i < examinee->pieces->len; i++) {
        struct exam_piece *piece = examinee->pieces->pdata[i];
        if (piece->number != number)
            continue;
        g_autofree char *value = g_compute_checksum_for_string(G_CHECKSUM_SHA256, piece->text, -1);
        const struct exam_piece *first = g_hash_table_lookup(by_value, value);
        if (first) {
            remark_repeated(reading, piece->where, first->where);
            continue;
        }
        g_hash_table_insert(by_value, g_strdup(value), piece);
        exam_offer(options, value,
                   exam_format_text(reading, TEXT_EXAM_FROM, {"what", piece->where},
                                    {"where", exam_excerpt(reading, piece->text)}));
        g_string_append_printf(all, "%s%s", all->len ? "\n\n" : "", piece->text);
        g_string_append_printf(locations, "%s%s", locations->len ? "; " : "", piece->where);
    }
    if (!options->values->len) {
        exam_options_free(options);
        *answer = (struct exam_piece){.where = TEXT_EXAM_LEFT_BLANK, .text = TEXT_EXAM_BLANK};
        return true;
    }
    struct exam_piece joined = {0};
    if (options->values->len > 1) {
        joined.where = exam_keep(reading, g_strdup(locations->str));
        joined.text = exam_keep(reading, g_strdup(all->str));
        g_hash_table_insert(by_value, g_strdup("all"), &joined);
        exam_offer(options, "all", TEXT_EXAM_JOIN);
    }
    const char *title = examinee->form->prompts[number - 1].title;
    const struct exam_piece *chosen =
        choose(reading, examinee, by_value, options,
               exam_format_text(reading, TEXT_EXAM_TEXTS_DIFFER, {"title", title}));
    if (!chosen || !is_plausible(reading, examinee, chosen))
        return false;
    *answer = *chosen;
    return true;
}

/* The language of the essays, from the sheet's language cell and from the text itself.  The registrar is asked if
 * they disagree, or if neither tells.  NULL: no language was chosen. */
static const char *language_of(struct exam_reading *reading, const struct examinee *examinee,
                               const char *text)
{
    const char *cell = examinee->language ? exam_excerpt(reading, examinee->language) : "",
               *words = exam_words(reading, cell);
    const char *found = exam_language_of(text);
    const char *given = import_has_any(words, "es|spa|spanish|espanol")      ? "es"
                        : import_has_any(words, "en|eng|enu|english|ingles") ? "en"
                                                                             : NULL;
    if (found && (!cell[0] || g_strcmp0(found, given) == 0))
        return found;
    if (given && !found)
        return given;
    struct exam_options *options = exam_option("en", TEXT_EXAM_ENGLISH);
    exam_offer(options, "es", TEXT_EXAM_SPANISH);
    if (!given && g_regex_match_simple("^[a-z]{2,3}(-[A-Za-z0-9]{2,8})?$", cell, 0, 0))
        exam_offer(options, cell, cell);
    return exam_ask(reading,
                    &(struct exam_question){examinee->label,
                                            exam_format_text(reading, TEXT_EXAM_WHICH_LANGUAGE,
                                                             {"text", exam_excerpt(reading, text)},
                                                             {"said", cell}),
                                            .options = options});
}

/* The trial's rows for the answers that were chosen. */
static json_t *answer_rows(struct exam_reading *reading, const struct exam_form *form,
                           const struct exam_piece *answers)
{
    json_t *rows = json_array();
    for (int i = 0; i < form->prompt_count; i++) {
        const struct exam_piece *answer = &answers[i];
        if (!answer->text)
            continue;
        json_t *row = json_pack("{s:s s:o* s:s s:s* s:o*}", "where", answer->where, "number",
                                answer->number ? json_integer(answer->number) : NULL, "text",
                                answer->text, "dropped", answer->dropped, "has_prompt",
                                answer->has_prompt ? json_true() : NULL);
        wf_put_optional(row, "promptId", form->prompts[i].id);
        wf_put_formatted(row, "prompt", TEXT_EXAM_PROMPT, {"number", wf_number(i + 1)},
                         {"title", form->prompts[i].title});
        wf_put_number(row, "words", (int64_t)exam_word_count(answer->text));
        wf_put_text(row, "start", exam_excerpt(reading, answer->text));
        wf_append(rows, row);
    }
    return rows;
}

/* Both lists are by prompt.  For one that was not chosen, `answers` has no text, and `texts` has "". */
static bool add_essays(struct exam_reading *reading, const struct examinee *examinee,
                       const struct exam_piece *answers, const char *const *texts,
                       const char *language)
{
    char mark[WF_EXAM_MARK + 1];
    const char *form = examinee->form->name;
    bool is_on_record = examinee->record.essays.is_on_record;
    wf_exam_essays_mark(form, language, texts, (size_t)examinee->form->prompt_count, mark);
    if (is_on_record && (g_strcmp0(mark, examinee->record.essays_mark) == 0 ||
                         exam_lack_only_letters(examinee, texts, language))) {
        (void)exam_note(reading, "known", examinee->name, TEXT_EXAM_ESSAYS);
        return true;
    }
    json_t *ready =
        add_ready(reading, examinee, "essays", is_on_record ? TEXT_EXAM_ESSAYS_REPLACE : NULL);
    const char *named = strcmp(language, "es") == 0   ? TEXT_EXAM_SPANISH
                        : strcmp(language, "en") == 0 ? TEXT_EXAM_ENGLISH
                                                      : language;
    if (ready)
        (void)json_object_update_new(
            ready,
            json_pack("{s:s s:s s:s s:s s:s s:o}", "form", form, "form_title",
                      examinee->form->label, "language", language, "language_name", named, "mark",
                      mark, "answers", answer_rows(reading, examinee->form, answers)));
    return ready != NULL;
}

static bool settle_essays(struct exam_reading *reading, const struct examinee *examinee)
{
    const struct exam_form *form = examinee->form;
    struct exam_piece answers[WF_EXAM_PROMPTS_MAX] = {0};
    const char *texts[WF_EXAM_PROMPTS_MAX + 1] = {0}, *first_where = NULL;
    size_t longest = 0;
    int found = 0;
    unsigned chosen = exam_settle_choice(reading, examinee);
    for (int i = 0; i < form->prompt_count; i++) {
        texts[i] = "";
        if (!(chosen >> (i + 1) & 1) || !find_answer(reading, examinee, i + 1, &answers[i]))
            continue;
        texts[i] = answers[i].text;
        longest = MAX(longest, strlen(texts[i]));
        first_where = first_where ? first_where : answers[i].where;
        found++;
    }
    if (found < form->answer_count)
        return false;
    g_autofree char *all = g_strjoinv(" ", (char **)texts);
    if (longest > ANSWER_MAX || strlen(all) >= WF_EXAM_ANSWER_MAX + (size_t)form->prompt_count) {
        (void)exam_note(reading, "refused",
                        exam_format_text(reading, TEXT_EXAM_FROM, {"what", first_where},
                                         {"where", examinee->name}),
                        TEXT_EXAM_TEXT_LONG);
        return false;
    }
    const char *language = language_of(reading, examinee, all);
    return language && add_essays(reading, examinee, answers, texts, language);
}

/* ---- the whole ---- */

/* Settles both parts of the exam for one examinee, and lists as missing each part that is expected but was not
 * settled. */
static void settle(struct exam_reading *reading, const struct examinee *examinee)
{
    struct exam_part one = examinee->record.part_one, essays = examinee->record.essays;
    const struct exam_score *score = examinee->scores->len ? examinee->scores->pdata[0] : NULL;
    const struct exam_piece *piece = examinee->pieces->len ? examinee->pieces->pdata[0] : NULL;
    bool has_settled_score = score && !examinee->is_asked_about &&
                             may_import_part(reading, examinee, one, score->where,
                                             TEXT_EXAM_PART_ONE, TEXT_EXAM_SCORE_UNWANTED) &&
                             settle_score(reading, examinee);
    bool has_settled_essays = piece && !examinee->is_asked_about &&
                              may_import_part(reading, examinee, essays, piece->where,
                                              TEXT_EXAM_ESSAYS, TEXT_EXAM_ESSAYS_UNWANTED) &&
                              settle_essays(reading, examinee);
    const char *const parts[] = {
        one.is_wanted && !has_settled_score && !one.was_absent ? TEXT_EXAM_PART_ONE : "",
        essays.is_wanted && !has_settled_essays && !essays.was_absent ? TEXT_EXAM_ESSAYS : ""};
    struct wf_buffer list = {0};
    wf_format_list(&list, parts, G_N_ELEMENTS(parts));
    if (list.length)
        (void)exam_note(reading, "missing", examinee->label, wf_buffer_string(&list));
    wf_buffer_fini(&list);
}

static void open_reading(struct exam_reading *reading)
{
    reading->asked = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    reading->uses = g_hash_table_new_full(g_str_hash, g_str_equal, NULL, g_free);
    reading->kept = g_ptr_array_new_with_free_func(g_free);
    reading->lists = g_ptr_array_new_with_free_func((GDestroyNotify)g_ptr_array_unref);
    exam_read_terms(reading);
    exam_index_open(reading);
    for (size_t i = 0; i < reading->count; i++)
        (void)exam_note(reading, "everyone", reading->examinees[i].record.id,
                        reading->examinees[i].label);
}

static void close_reading(struct exam_reading *reading)
{
    exam_index_close(&reading->index);
    g_free(reading->examinees);
    g_free(reading->forms);
    g_hash_table_unref(reading->asked);
    g_hash_table_unref(reading->uses);
    g_ptr_array_unref(reading->lists);
    g_ptr_array_unref(reading->kept);
}

json_t *exam_trial(const json_t *files, const struct exam_terms *terms)
{
    json_t *trial =
        json_pack("{s[] s[] s[] s[] s[] s[] s[] s[] s[]}", "refused", "left_out", "remarks",
                  "questions", "scores", "essays", "known", "missing", "everyone");
    struct exam_reading reading = {.terms = terms, .trial = trial};
    open_reading(&reading);
    FOR_EACH_IN (file, files) {
        if (wf_text_in(file, "fault")[0])
            (void)exam_note(&reading, "refused", wf_text_in(file, "where"),
                            wf_text_in(file, "fault"));
        else if (g_hash_table_size(reading.asked) > QUESTIONS_MAX)
            (void)exam_note(&reading, "refused", wf_text_in(file, "where"), TEXT_EXAM_TOO_MANY);
        else if (json_object_get(file, "rows"))
            exam_read_sheet(&reading, file);
        else
            exam_read_document(&reading, file);
    }
    for (size_t i = 0; i < reading.count; i++)
        settle(&reading, &reading.examinees[i]);
    close_reading(&reading);
    return trial;
}
