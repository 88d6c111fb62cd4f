/* The trial run of an import of exam results, which stores nothing.  exam_trial() first reads all files, and so
 * collects for each examinee their Part One scores and their essay texts.  settle() then reduces these to one score and
 * one answer for each prompt, and compares them with what is on record.  The result has lists of what is ready, known
 * already, missing, left out, or a question for the registrar.
 *
 * An examinee's `row` is what is on record about them.  A "mark" is a digest by which an essay is known without its
 * text, except in `passMark`.  See SPEC.md. */
#include "exam_reading.h"

#include "wf_exam_answer_mark.h"

enum { ANSWER_MAX = 30000 /* as in fields.def */, QUESTIONS_MAX = 5000 };
enum { FOR_ESSAYS = false, FOR_SCORE = true }; /* the values of `is_score` */

/* Whether the examinee is on record as absent from Part One (`is_score`) or the essays. Call it for
 * a part that has no result. A part that failed only by a deadline is no absence. */
static bool was_absent(const json_t *row, bool is_score)
{
    const char *stage = wf_text_in(row, "stage");
    if (wf_flag_in(row, "isEarlier"))
        return strcmp(wf_text_in(row, is_score ? "partOne" : "partTwo"), "open") != 0 &&
               !wf_flag_in(row, "isLapsed") && (is_score || strcmp(stage, "lost") != 0);
    return strcmp(stage, "absent") == 0 ||
           (wf_number_in(row, "unsatPart") == (is_score ? 1 : 2) && strcmp(stage, "lapsed") != 0);
}

static const char *absence_question(const json_t *row)
{
    return wf_text_in(row, "resultOn")[0] ? TEXT_EXAM_FAILED_ABSENT : TEXT_EXAM_WAS_ABSENT;
}

/* Adds a warning to the question if the examinee is endorsed already or has a retake. */
static const char *with_stakes(struct exam_reading *reading, const struct examinee *examinee,
                               const char *question)
{
    const char *text = wf_flag_in(examinee->row, "isEndorsed")  ? TEXT_EXAM_IS_ENDORSED
                       : wf_flag_in(examinee->row, "isEarlier") ? TEXT_EXAM_HAS_RETAKE
                                                                : NULL;
    return text ? exam_format_text(reading, text, {"name", examinee->name}, {"question", question})
                : question;
}

static void leave_out(struct exam_reading *reading, const struct examinee *examinee,
                      const char *where, const char *why)
{
    wf_put_text(exam_note(reading, "left_out", where,
                          exam_format_text(reading, why, {"name", examinee->name})),
                "id", wf_text_in(examinee->row, "id"));
}

/* Whether this part may be imported for the examinee; it asks if they are on record as absent.
 * `from` is the first row or text that brought the part. */
static bool may_import_part(struct exam_reading *reading, const struct examinee *examinee,
                            const json_t *from, bool is_score)
{
    const json_t *row = examinee->row;
    const char *where = wf_text_in(from, "where");
    if (wf_flag_in(row, is_score ? "hasOne" : "hasEssays"))
        return true;
    if (!wf_flag_in(row, is_score ? "wantsOne" : "wantsEssays")) {
        leave_out(reading, examinee, where,
                  is_score ? TEXT_EXAM_SCORE_UNWANTED : TEXT_EXAM_ESSAYS_UNWANTED);
        return false;
    }
    if (!was_absent(row, is_score))
        return true;
    const char *question =
        exam_format_text(reading, absence_question(examinee->row), {"name", examinee->name},
                         {"part", is_score ? TEXT_EXAM_PART_ONE : TEXT_EXAM_ESSAYS});
    return exam_confirm(reading, NULL, where, with_stakes(reading, examinee, question));
}

/* Adds a row for the examinee to the trial's `list`, and returns it as a borrowed reference.  If something else is
 * on record, `replacing` is the question whether to replace it; otherwise it is NULL.  Returns NULL if the record is
 * final, or the registrar has not agreed. */
static json_t *add_ready(struct exam_reading *reading, const struct examinee *examinee,
                         const char *list, const char *replacing)
{
    if (replacing && !wf_flag_in(examinee->row, "canCorrect")) {
        leave_out(reading, examinee, examinee->label, TEXT_EXAM_IS_FINAL);
        return NULL;
    }
    if (replacing &&
        !exam_ask(reading, &(struct exam_question){
                               examinee->label, with_stakes(reading, examinee, replacing),
                               .options = json_pack("{s:s}", "replace", TEXT_EXAM_REPLACE)}))
        return NULL;
    json_t *ready =
        json_pack("{s:s s:s s:s s:s s:b}", "id", wf_text_in(examinee->row, "id"), "examId",
                  wf_text_in(examinee->row, "examId"), "name", examinee->name, "email",
                  wf_text_in(examinee->row, "email"), "replaces", replacing != NULL);
    wf_append(json_object_get(reading->trial, list), ready);
    return ready;
}

/* Enters a score or a text under its key. For a duplicate, it adds a remark and returns false. */
static bool add_distinct(struct exam_reading *reading, json_t *distinct, const char *key,
                         json_t *found)
{
    const json_t *first = json_object_get(distinct, key);
    if (first)
        (void)exam_note(
            reading, "remarks", wf_text_in(found, "where"),
            exam_format_text(reading, TEXT_EXAM_REPEATED, {"where", wf_text_in(first, "where")}));
    else
        (void)json_object_set(distinct, key, found);
    return !first;
}

/* The only score or text in `distinct`, or the one that is chosen. NULL: a question, or left
 * out. */
static json_t *choose(struct exam_reading *reading, const struct examinee *examinee,
                      json_t *distinct, json_t *options, const char *question)
{
    if (json_object_size(distinct) == 1)
        return json_object_iter_value(json_object_iter(distinct));
    return json_object_get(
        distinct, exam_ask(reading, &(struct exam_question){examinee->label, question,
                                                            .options = json_incref(options)}));
}

/* Reduces the examinee's scores to one.  True if it is ready to import, or is on record already. */
static bool settle_score(struct exam_reading *reading, const struct examinee *examinee)
{
    json_auto_t *distinct = json_object(), *options = json_object();
    FOR_EACH_IN (each, examinee->scores) {
        const char *key = wf_number(wf_number_in(each, "correct"));
        if (add_distinct(reading, distinct, key, each))
            wf_put_formatted(options, key, TEXT_EXAM_FROM, {"what", key},
                             {"where", wf_text_in(each, "where")});
    }
    json_t *score = choose(reading, examinee, distinct, options, TEXT_EXAM_SCORES_DIFFER);
    int64_t correct = wf_number_in(score, "correct"),
            before = wf_number_in(examinee->row, "correct");
    bool is_on_record = wf_flag_in(examinee->row, "hasOne");
    if (!score)
        return false;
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
    (void)json_object_update(ready, score);
    wf_put_number(ready, "before", before);
    wf_put_flag(ready, "isEarlier", wf_flag_in(examinee->row, "isEarlier"));
    wf_put_number(ready, "passMark", wf_number_in(examinee->row, "passMark"));
    wf_put_number(ready, "items", wf_number_in(examinee->row, "questions"));
    wf_put_flag(ready, "passes", correct >= wf_number_in(examinee->row, "passMark"));
    return true;
}

/* ---- essays ---- */

/* The name of someone who has a text with one of these marks on record, unless the examinee has it too; or NULL. */
static const char *other_owner(const struct exam_reading *reading, const struct examinee *examinee,
                               const json_t *marks)
{
    FOR_EACH_IN (mark, marks) {
        json_t *owners = json_object_get(reading->owners, json_string_value(mark));
        if (json_object_get(owners, wf_text_in(examinee->row, "id")))
            return NULL;
        if (owners)
            return json_string_value(json_object_iter_value(json_object_iter(owners)));
    }
    return NULL;
}

static bool has_text(const struct examinee *examinee, const char *list, const json_t *marks)
{
    FOR_EACH_IN (stored, json_object_get(examinee->row, list)) {
        if (FIRST_IN(mark, marks, json_equal(mark, stored)))
            return true;
    }
    return false;
}

/* Has the registrar confirm each doubt about an answer's text.  True if none is left. */
static bool is_plausible(struct exam_reading *reading, const struct examinee *examinee,
                         const json_t *answer)
{
    const char *text = wf_text_in(answer, "text");
    json_auto_t *marks = exam_marks_of(text);
    const char *owner = other_owner(reading, examinee, marks);
    bool is_shared = json_object_size(json_object_get(reading->writers, text)) > 1;
    bool is_from_earlier_attempt =
        has_text(examinee, "earlierMarks", marks) && !has_text(examinee, "answerMarks", marks);
    bool is_empty = exam_is_placeholder(text);
    const char *const doubts[] = {is_empty                  ? TEXT_EXAM_TEXT_SHORT
                                  : owner                   ? TEXT_EXAM_TEXT_OWNED
                                  : is_from_earlier_attempt ? TEXT_EXAM_TEXT_OLD
                                  : is_shared               ? TEXT_EXAM_TEXT_SHARED
                                                            : NULL,
                                  exam_is_garbled(text) ? TEXT_EXAM_TEXT_GARBLED : NULL,
                                  exam_has_markup(text) ? TEXT_EXAM_TEXT_MARKUP : NULL};
    for (size_t i = 0; i < G_N_ELEMENTS(doubts); i++) {
        if (doubts[i] &&
            !exam_confirm(reading, NULL, wf_text_in(answer, "where"),
                          exam_format_text(reading, doubts[i],
                                           {"text", exam_excerpt(reading, text)}, {"owner", owner},
                                           {"name", examinee->name})))
            return false;
    }
    return true;
}

/* The examinee's one answer to a prompt, as a new object.  Among several texts, the registrar picks one or joins
 * them.  NULL: a question is open, or the answer was left out. */
static json_t *answer_to(struct exam_reading *reading, const struct examinee *examinee,
                         size_t number, const char *title)
{
    json_auto_t *distinct = json_object(), *options = json_object();
    g_autoptr(GString) all = g_string_new(NULL), locations = g_string_new(NULL);
    FOR_EACH_IN (each, examinee->texts) {
        const char *text = wf_text_in(each, "text"), *where = wf_text_in(each, "where");
        if ((size_t)wf_number_in(each, "number") != number)
            continue;
        g_autofree char *key = g_compute_checksum_for_string(G_CHECKSUM_SHA256, text, -1);
        if (!add_distinct(reading, distinct, key, each))
            continue;
        wf_put_formatted(options, key, TEXT_EXAM_FROM, {"what", where},
                         {"where", exam_excerpt(reading, text)});
        g_string_append_printf(all, "%s%s", all->len ? "\n\n" : "", text);
        g_string_append_printf(locations, "%s%s", locations->len ? "; " : "", where);
    }
    if (!json_object_size(distinct))
        return json_pack("{s:s s:s}", "where", TEXT_EXAM_LEFT_BLANK, "text", TEXT_EXAM_BLANK);
    if (json_object_size(distinct) > 1) {
        wf_put(distinct, "all", json_pack("{s:s s:s}", "where", locations->str, "text", all->str));
        wf_put_text(options, "all", TEXT_EXAM_JOIN);
    }
    json_t *chosen = choose(reading, examinee, distinct, options,
                            exam_format_text(reading, TEXT_EXAM_TEXTS_DIFFER, {"title", title}));
    return chosen && is_plausible(reading, examinee, chosen) ? json_copy(chosen) : NULL;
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
    json_t *options = json_pack("{s:s s:s}", "en", TEXT_EXAM_ENGLISH, "es", TEXT_EXAM_SPANISH);
    if (!given && g_regex_match_simple("^[a-z]{2,3}(-[A-Za-z0-9]{2,8})?$", cell, 0, 0))
        wf_put_text(options, cell, cell);
    return exam_ask(reading,
                    &(struct exam_question){examinee->label,
                                            exam_format_text(reading, TEXT_EXAM_WHICH_LANGUAGE,
                                                             {"text", exam_excerpt(reading, text)},
                                                             {"said", cell}),
                                            .options = options});
}

/* Whether the essays on record are these without their letters, as earlier releases imported them. */
static bool lack_only_letters(const struct examinee *examinee, const char *const *texts,
                              const char *language)
{
    bool lack = false;
    for (size_t i = 0; texts[i]; i++) {
        json_auto_t *marks = exam_marks_of(texts[i]);
        const json_t *stored = json_array_get(json_object_get(examinee->row, "answerMarks"), i);
        if (!FIRST_IN(mark, marks, json_equal(mark, stored)))
            return false;
        lack |= !json_equal(json_array_get(marks, 0), stored);
    }
    return lack && strcmp(language, wf_text_in(examinee->row, "essaysLanguage")) == 0 &&
           strcmp(wf_text_in(examinee->form, "name"), wf_text_in(examinee->row, "form")) == 0;
}

/* `texts` has "" for each prompt that was not chosen. */
static bool add_essays(struct exam_reading *reading, const struct examinee *examinee,
                       json_t *answers, const char *const *texts, const char *language)
{
    char mark[WF_EXAM_MARK + 1];
    const char *form = wf_text_in(examinee->form, "name");
    bool is_on_record = wf_flag_in(examinee->row, "hasEssays");
    wf_exam_essays_mark(form, language, texts, (size_t)exam_prompt_count(examinee->form), mark);
    if (is_on_record && (strcmp(mark, wf_text_in(examinee->row, "essaysMark")) == 0 ||
                         lack_only_letters(examinee, texts, language))) {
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
            ready, json_pack("{s:s s:s s:s s:s s:s s:O}", "form", form, "form_title",
                             wf_text_in(examinee->form, "label"), "language", language,
                             "language_name", named, "mark", mark, "answers", answers));
    return ready != NULL;
}

static bool settle_essays(struct exam_reading *reading, const struct examinee *examinee)
{
    const json_t *prompts = json_object_get(examinee->form, "prompts");
    const char *texts[WF_EXAM_PROMPTS_MAX + 1] = {0};
    json_auto_t *answers = json_array();
    size_t longest = 0;
    unsigned chosen = exam_settle_choice(reading, examinee);
    for (size_t i = 0; i < MIN(json_array_size(prompts), WF_EXAM_PROMPTS_MAX); i++) {
        json_t *answer = chosen >> (i + 1) & 1
                             ? answer_to(reading, examinee, i + 1, exam_text_at(prompts, i))
                             : NULL;
        texts[i] = wf_text_in(answer, "text");
        if (!answer)
            continue;
        wf_put_optional(answer, "promptId",
                        exam_text_at(json_object_get(examinee->form, "promptIds"), i));
        longest = MAX(longest, strlen(texts[i]));
        wf_put_formatted(answer, "prompt", TEXT_EXAM_PROMPT, {"number", wf_number(i + 1)},
                         {"title", exam_text_at(prompts, i)});
        wf_put_number(answer, "words", (int64_t)exam_word_count(texts[i]));
        wf_put_text(answer, "start", exam_excerpt(reading, texts[i]));
        wf_append(answers, answer);
    }
    if ((int)json_array_size(answers) < exam_answer_count(examinee->form))
        return false;
    g_autofree char *all = g_strjoinv(" ", (char **)texts);
    if (longest > ANSWER_MAX || strlen(all) >= WF_EXAM_ANSWER_MAX + json_array_size(prompts)) {
        (void)exam_note(reading, "refused",
                        exam_format_text(reading, TEXT_EXAM_FROM,
                                         {"what", wf_text_in(json_array_get(answers, 0), "where")},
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
    const json_t *score = json_array_get(examinee->scores, 0),
                 *text = json_array_get(examinee->texts, 0);
    bool has_settled_score = score && !examinee->is_asked_about &&
                             may_import_part(reading, examinee, score, FOR_SCORE) &&
                             settle_score(reading, examinee);
    bool has_settled_essays = text && !examinee->is_asked_about &&
                              may_import_part(reading, examinee, text, FOR_ESSAYS) &&
                              settle_essays(reading, examinee);
    const char *const parts[] = {wf_flag_in(examinee->row, "wantsOne") && !has_settled_score &&
                                         !was_absent(examinee->row, FOR_SCORE)
                                     ? TEXT_EXAM_PART_ONE
                                     : "",
                                 wf_flag_in(examinee->row, "wantsEssays") && !has_settled_essays &&
                                         !was_absent(examinee->row, FOR_ESSAYS)
                                     ? TEXT_EXAM_ESSAYS
                                     : ""};
    struct wf_buffer list = {0};
    wf_format_list(&list, parts, G_N_ELEMENTS(parts));
    if (list.length)
        (void)exam_note(reading, "missing", examinee->label, wf_buffer_string(&list));
    wf_buffer_fini(&list);
}

static void note_owner(struct exam_reading *reading, const struct examinee *examinee)
{
    const json_t *marks = json_object_get(examinee->row, "answerMarks");
    for (size_t i = 0; i < json_array_size(marks); i++) {
        const char *mark = exam_text_at(marks, i);
        if (!json_object_get(reading->owners, mark))
            wf_put(reading->owners, mark, json_object());
        wf_put_text(json_object_get(reading->owners, mark), wf_text_in(examinee->row, "id"),
                    examinee->name);
    }
}

static void open_reading(struct exam_reading *reading)
{
    for (size_t i = 0; i < reading->count; i++) {
        const json_t *row = json_array_get(reading->terms->examinees, i);
        const char *id = wf_text_in(row, "id"), *name = wf_text_in(row, "name"),
                   *email = wf_text_in(row, "email");
        reading->examinees[i] = (struct examinee){
            row, .name = name[0] ? name : id, .scores = json_array(), .texts = json_array(),
            .label = exam_keep(
                reading, g_strdup_printf("%s (%s%s%s)", name, email, email[0] ? ", " : "", id))};
        (void)exam_note(reading, "everyone", id, reading->examinees[i].label);
        note_owner(reading, &reading->examinees[i]);
    }
    exam_index(reading);
    for (size_t i = 0; i < json_array_size(reading->terms->forms); i++) {
        const json_t *form = json_array_get(reading->terms->forms, i),
                     *prompts = json_object_get(form, "prompts");
        json_t *titles = json_array();
        for (size_t k = 0; k < json_array_size(prompts); k++)
            wf_append(titles, json_string(exam_words(reading, exam_text_at(prompts, k))));
        wf_put(reading->titles, wf_text_in(form, "name"), titles);
        wf_put(reading->passages, wf_text_in(form, "name"), exam_passages_of(form));
    }
}

json_t *exam_trial(const json_t *files, const struct exam_terms *terms)
{
    json_auto_t *asked = json_object(), *index = json_object(), *writers = json_object(),
                *titles = json_object(), *passages = json_object(), *owners = json_object();
    g_autoptr(GPtrArray) kept = g_ptr_array_new_with_free_func(g_free);
    size_t count = json_array_size(terms->examinees);
    g_autofree struct examinee *examinees = g_new0(struct examinee, count);
    json_t *trial =
        json_pack("{s[] s[] s[] s[] s[] s[] s[] s[] s[]}", "refused", "left_out", "remarks",
                  "questions", "scores", "essays", "known", "missing", "everyone");
    struct exam_reading reading = {terms,   trial,  asked,    examinees, count, index,
                                   writers, titles, passages, owners,    kept};
    open_reading(&reading);
    FOR_EACH_IN (file, files) {
        if (wf_text_in(file, "fault")[0])
            (void)exam_note(&reading, "refused", wf_text_in(file, "where"),
                            wf_text_in(file, "fault"));
        else if (json_object_size(asked) > QUESTIONS_MAX)
            (void)exam_note(&reading, "refused", wf_text_in(file, "where"), TEXT_EXAM_TOO_MANY);
        else if (json_object_get(file, "rows"))
            exam_read_sheet(&reading, file);
        else
            exam_read_document(&reading, file);
    }
    for (size_t i = 0; i < count; i++) {
        settle(&reading, &examinees[i]);
        json_decref(examinees[i].scores);
        json_decref(examinees[i].texts);
    }
    return trial;
}
