/* Takes an imported essay, from a document or a spreadsheet's cell, apart into the answer to each prompt of the exam.
 * exam_read_essay() walks through the text with a `struct splitter`.  A heading such as "Vignette 2", or a prompt's own
 * text, begins the next "piece"; cover lines and the exam's own text are left out (exam_cover.c).  Each piece goes to
 * the examinee's `pieces` under its prompt's number, and the registrar is asked if that number is unclear.
 *
 * exam_read_document() does this for a whole file, once it has found out whose file it is.  "Letters" are those of a
 * vignette's questions, such as "a)". */
#include "exam_reading.h"

enum { LINE_BYTES = 200, LABEL_BYTES = 30, STARTS_OFFERED = 80 };
#define START "at-%u-%u-%u-%x" /* an offset, the prompts around it, and the text's hash */

static const char prompt_words[] = "vignette|question|prompt|essay|answer|response|case|scenario|q|"
                                   "vineta|pregunta|respuesta|ensayo|caso";

/* ---- headings ---- */

struct heading {
    int number;    /* 0: it is none */
    unsigned word; /* which of the prompt_words it begins with; 0: a title, or a number alone */
    const struct exam_form *form; /* whose title it has, or NULL */
    const char *rest;             /* the answer, if it begins on the same line; else "" */
};

/* Reads a heading such as "Vignette 2", "Answer to question two", "Q2", or "2".  A second number or an unknown word
 * makes it no heading. */
static struct heading numbered_heading(const char *words)
{
    g_auto(GStrv) list = g_strsplit(words, " ", 0);
    struct heading heading = {.rest = ""};
    for (char **word = list; *word; word++) {
        size_t letters = strcspn(*word, "0123456789");
        int number = (int)(import_rank(*word + letters, "1|2|3|4|5|6") +
                           import_rank(*word, "one|two|three|four|five|six") +
                           import_rank(*word, "uno|dos|tres"));
        if (number)
            /* Cuts the number off the word: "q2" becomes "q", and "2" or "two" becomes "". */
            (*word)[(*word)[letters] ? letters : 0] = '\0';
        unsigned rank = import_rank(*word, prompt_words);
        if ((number && heading.number) ||
            (**word && !rank && !import_rank(*word, "to|a|la|text|no|number")))
            return (struct heading){.rest = ""};
        heading.word = heading.word ? heading.word : rank;
        heading.number += number;
    }
    return heading;
}

/* Reads a heading that is the title of one of the form's prompts, alone or after a number such as "Vignette 2". */
static struct heading heading_in_form(const struct exam_form *form, const char *words)
{
    for (int i = 0; form && i < form->prompt_count; i++) {
        const char *title = form->prompts[i].title_words;
        /* A title such as "Vignette 1" says nothing about the form. */
        if (!g_str_has_suffix(words, title) || numbered_heading(title).number)
            continue;
        g_autofree char *before = g_strndup(words, strlen(words) - strlen(title));
        if (!before[0] || numbered_heading(before).number)
            return (struct heading){i + 1, numbered_heading(before).word, form, ""};
    }
    return (struct heading){.rest = ""};
}

/* Forms may share a title, so the examinee's `own` form, which may be NULL, is tried first. */
static struct heading titled_heading(struct exam_reading *reading, const struct exam_form *own,
                                     const char *words)
{
    struct heading heading = heading_in_form(own, words);
    for (size_t i = 0; !heading.number && i < reading->form_count; i++)
        heading = heading_in_form(&reading->forms[i], words);
    return heading;
}

/* The words of a heading, without a last remark such as "(required)". */
static const char *without_remark(struct exam_reading *reading, const char *words)
{
    static const char *const remarks[] = {" required ", " optional ", " obligatoria ",
                                          " opcional "};
    for (size_t i = 0; i < G_N_ELEMENTS(remarks); i++) {
        if (g_str_has_suffix(words, remarks[i]))
            return exam_keep(reading, g_strndup(words, strlen(words) - strlen(remarks[i]) + 1));
    }
    return words;
}

/* A line that is only a heading.  Word may have put a number before it. */
static struct heading whole_heading(struct exam_reading *reading, const struct exam_form *form,
                                    const char *line)
{
    const char *words = exam_words(reading, line);
    const char *plain = without_remark(reading, wf_exam_letter_length(line)
                                                    ? exam_words(reading, exam_after_letter(line))
                                                    : words);
    struct heading heading = titled_heading(reading, form, words);
    if (!heading.number && plain != words)
        heading = titled_heading(reading, form, plain);
    if (!heading.number)
        heading = numbered_heading(words);
    return !heading.number && plain != words && numbered_heading(plain).word
               ? numbered_heading(plain)
               : heading;
}

/* Reads a line as a heading: the whole line, or its start before a mark, as in "Essay 2: I would ...". */
static struct heading heading_of(struct exam_reading *reading, const struct exam_form *form,
                                 const char *line)
{
    static const char *const marks[] = {":", ".", ")", " - ", "–", "—"};
    struct heading heading = whole_heading(reading, form, strlen(line) < LINE_BYTES ? line : "");
    for (size_t i = 0; !heading.number && i < G_N_ELEMENTS(marks); i++) {
        const char *mark = g_strstr_len(line, 40, marks[i]);
        g_autofree char *start = mark ? g_strndup(line, (gsize)(mark - line)) : NULL;
        struct heading found = numbered_heading(start ? exam_words(reading, start) : "");
        if (mark && found.number && found.word) {
            heading = found;
            heading.rest = mark + strlen(marks[i]);
        }
    }
    return heading;
}

int exam_prompt_of(struct exam_reading *reading, const char *heading)
{
    return heading_of(reading, NULL, heading).number;
}

/* The prompt that a file's path names, or 0: "Essay 2" anywhere in it, or a last "2".  The 2 of "Part 2", of a date, or
 * of a browser's "(2)" does not count. */
static int prompt_of_path(const char *path, const char *words)
{
    g_auto(GStrv) list = g_strsplit(words, " ", 0);
    int number = 0;
    for (size_t i = 1; list[i] && list[i + 1] && !g_regex_match_simple("\\(\\d\\)", path, 0, 0);
         i++) {
        struct heading heading = numbered_heading(list[i]);
        bool is_last = import_rank(list[i + 1], "docx|txt") && !g_ascii_isdigit(list[i - 1][0]) &&
                       !import_rank(list[i - 1], "part|parte|version|copy|draft|attempt|and");
        if (heading.number && (heading.word || import_rank(list[i - 1], prompt_words) || is_last))
            number = heading.number;
    }
    return number;
}

/* ---- the answers ---- */

struct splitter {
    struct exam_reading *reading;
    struct examinee *examinee;
    const struct exam_essay *essay;
    GArray *pieces; /* of struct exam_piece */
    GString *text, *dropped;
    int number;
    unsigned word; /* of the first heading; UINT_MAX if that is only a title */
    bool has_heading;
    int last_prompt;       /* the number of the last prompt whose own text was left out, or 0 */
    enum exam_label above; /* of the line before, if it had no value */
    const char *doubt; /* a question that the registrar must confirm before any piece is taken */
    GString *letters;  /* of the questions that were left out since the last line of the answer */
    /* If `text` begins with several letters in a row and has no others, their length in bytes; else 0. */
    size_t lead_length;
    bool is_unsure; /* `number` may count the examinee's answers, and not the form's prompts */
};

/* Whether a heading's number may count the examinee's answers, and not the form's prompts.  If they answer two of three
 * vignettes, "Essay 2" may answer the third, unless there is a column "Essay 3" too. */
static bool may_count_answers(const struct splitter *splitter, const char *heading, int columns)
{
    const struct exam_form *form = splitter->examinee->form;
    const char *words = exam_words(splitter->reading, heading);
    bool follows_choice = false;
    for (int number = 1; number <= splitter->number; number++)
        follows_choice |= !exam_is_required(form, number);
    return follows_choice && MAX(splitter->number, columns) <= form->answer_count &&
           import_has_any(words, "essay|answer|response|ensayo|respuesta") &&
           !import_has_any(words, "vignette|prompt|case|scenario|vineta|caso");
}

/* Moves the pending letters into the text. */
static void write_letters(struct splitter *splitter)
{
    GString *letters = splitter->letters;
    if (!letters->len)
        return;
    bool are_several = g_strrstr(letters->str, "\n\n") != letters->str;
    splitter->lead_length = !splitter->text->len && are_several ? letters->len : 0;
    g_string_append_printf(splitter->text, "%s\n", letters->str);
    g_string_truncate(letters, 0);
}

static void write_line(struct splitter *splitter, const char *line)
{
    write_letters(splitter);
    g_string_append_printf(splitter->text, "%s\n", line);
}

/* Adds the text so far to `pieces`, unless it is empty.  A piece whose prompt is unsure gets the number 0. */
static void end_piece(struct splitter *splitter)
{
    if (splitter->text->len)
        write_letters(splitter);
    /* Drops a leading run of letters, such as "a) b) c)".  One essay below all the questions answers them all, but
     * with their letters it would seem to answer only the last. */
    g_autofree char *text = exam_tidy(splitter->text->str + splitter->lead_length);
    g_string_truncate(splitter->letters, 0);
    splitter->lead_length = 0;
    if (!text[0])
        return;
    struct exam_piece piece = {
        .where = splitter->essay->where,
        .text = exam_keep(splitter->reading, g_steal_pointer(&text)),
        .number = splitter->is_unsure ? 0 : splitter->number,
        .dropped = exam_keep(splitter->reading, g_strdup(splitter->dropped->str)),
        .has_prompt = splitter->last_prompt && splitter->last_prompt == splitter->number};
    g_array_append_val(splitter->pieces, piece);
    g_string_truncate(splitter->text, 0);
    g_string_truncate(splitter->dropped, 0);
}

/* Whether a heading starts the next answer. "Question 2" under "Vignette 1" does not. Nor does a
 * number within a cell whose prompt is known, or a bare number unless the text began with one. */
static bool begins_answer(const struct splitter *splitter, const struct heading *heading)
{
    if (!heading->number || heading->form)
        return heading->form != NULL;
    if (splitter->has_heading)
        return heading->word == splitter->word;
    if (splitter->essay->number)
        return heading->word && !splitter->text->len &&
               (splitter->essay->has_cover || splitter->is_unsure ||
                heading->number == splitter->number);
    return heading->word || (!splitter->text->len && heading->number == 1);
}

static void take_heading(struct splitter *splitter, const struct heading *heading, const char *line)
{
    if (heading->form && heading->form != splitter->examinee->form)
        splitter->doubt = exam_format_text(splitter->reading, TEXT_EXAM_OTHER_FORM, {"text", line},
                                           {"name", splitter->examinee->name});
    /* Text above the first heading gets the number 0, unless it follows a prompt's own text.  It may be instructions
     * or a pledge, so the registrar is asked about it. */
    if (!splitter->has_heading) {
        splitter->word = heading->form && !heading->word ? UINT_MAX : heading->word;
        splitter->number = splitter->last_prompt;
    }
    end_piece(splitter);
    splitter->has_heading = true;
    splitter->above = EXAM_NO_LABEL;
    splitter->number = heading->number;
    g_autofree char *label = g_strndup(line, strlen(line) - strlen(heading->rest));
    splitter->is_unsure =
        !heading->form && may_count_answers(splitter, label, splitter->essay->columns);
}

/* Skips a prompt's own vignette or questions at the start of `text`, and returns where the text goes on, or `text`
 * if there are none.  Like a heading, they say which answer follows, so they may begin a new piece. */
static const char *after_own_prompt(struct splitter *splitter, const char *text)
{
    const struct exam_form *form = splitter->examinee->form;
    bool is_altered = false;
    g_autoptr(GString) letters = g_string_new(NULL);
    for (int i = 0; i < form->prompt_count; i++) {
        /* Prompts may share a question, so the current one goes first. */
        int number = (i + MAX(splitter->number - 1, 0)) % form->prompt_count + 1;
        const char *after =
            exam_after_passages(form->prompts[number - 1].passages, text, letters, &is_altered);
        if (after == text)
            continue;
        if (!splitter->has_heading && !splitter->last_prompt)
            splitter->number = 0;
        if (number != splitter->number)
            end_piece(splitter);
        splitter->number = splitter->last_prompt = number;
        splitter->is_unsure = false;
        g_string_append(splitter->letters, letters->str);
        return after;
    }
    if (is_altered && !splitter->doubt)
        splitter->doubt = exam_format_text(splitter->reading, TEXT_EXAM_PROMPT_ALTERED,
                                           {"text", exam_excerpt(splitter->reading, text)});
    return text;
}

/* Like after_own_prompt(), but the prompt may follow a label such as "Question:" or "2.". */
static const char *after_prompt(struct splitter *splitter, const char *text)
{
    const char *after = after_own_prompt(splitter, text);
    size_t length = strcspn(text, ":.)\n");
    if (after > text || length > LABEL_BYTES || !text[length])
        return after;
    g_autofree char *label = g_strndup(text, length);
    struct heading heading = numbered_heading(exam_words(splitter->reading, label));
    const char *rest = text + length + strspn(text + length, ":.) \n");
    after = heading.word || heading.number ? after_own_prompt(splitter, rest) : rest;
    return after > rest ? after : text;
}

static void take_line(struct splitter *splitter, const char *text)
{
    struct exam_line line = exam_line_of(splitter->reading, text, splitter->above);
    enum exam_location location =
        splitter->text->len ? EXAM_IN_ANSWER
        : splitter->essay->has_cover && !splitter->has_heading && !splitter->last_prompt
            ? EXAM_ON_COVER
            : EXAM_ABOVE_ANSWER;
    /* Names on the cover were already weighed when the file was matched to its examinee. */
    if (line.named && location != EXAM_ON_COVER && !exam_is_among(line.named, splitter->examinee))
        splitter->doubt = exam_format_text(splitter->reading, TEXT_EXAM_NAMES_OTHER, {"text", text},
                                           {"name", splitter->examinee->name});
    if (exam_is_cover_line(splitter->reading, splitter->examinee, &line, location))
        g_string_append_printf(splitter->dropped, "%s%s", splitter->dropped->len ? " / " : "",
                               text);
    else
        write_line(splitter, text);
    splitter->above = location == EXAM_ON_COVER && !line.value[0] ? line.label : EXAM_NO_LABEL;
}

/* Takes a heading, the exam's own text, or a line, and returns where the text goes on. */
static const char *take_next(struct splitter *splitter, const char *text)
{
    g_autofree char *line = g_strndup(text, strcspn(text, "\n"));
    const char *next = text + strlen(line) + (text[strlen(line)] == '\n');
    if (!line[0]) {
        g_string_append(splitter->text, splitter->text->len ? "\n" : "");
        return next;
    }
    /* The introduction goes first, since "Answer two." looks like a heading. */
    const char *after = splitter->has_heading || splitter->last_prompt
                            ? text
                            : exam_after_introduction(splitter->examinee->form, text);
    if (after > text)
        return after;
    struct heading heading = heading_of(splitter->reading, splitter->examinee->form, line);
    bool is_heading = begins_answer(splitter, &heading);
    if (is_heading) {
        take_heading(splitter, &heading, line);
        if (!heading.rest[0])
            return next;
        text += heading.rest - line;
    }
    after = after_prompt(splitter, text);
    if (after > text)
        return after;
    if (is_heading)
        write_line(splitter, heading.rest);
    else
        take_line(splitter, line);
    return next;
}

/* Gives the examinee the piece.  By `reading->uses`, exam_trial.c finds a text that was handed in twice. */
static void add_piece(struct exam_reading *reading, const struct examinee *examinee,
                      struct exam_piece piece)
{
    struct exam_use *first = g_hash_table_lookup(reading->uses, piece.text);
    struct exam_use use = {examinee, piece.number, false};
    g_ptr_array_add(examinee->pieces, g_memdup2(&piece, sizeof piece));
    if (first)
        first->is_shared |= first->examinee != examinee || first->number != piece.number;
    else
        g_hash_table_insert(reading->uses, (void *)piece.text, g_memdup2(&use, sizeof use));
}

/* Offers each line, or each paragraph if the lines are too many, as the place where `second` follows `first`. */
static void offer_starts(struct exam_reading *reading, struct exam_options *options,
                         const char *text, unsigned first, unsigned second)
{
    g_auto(GStrv) lines = g_strsplit(text, "\n", STARTS_OFFERED);
    bool is_long = g_strv_length(lines) == STARTS_OFFERED && strstr(text, "\n\n");
    const char *at = text, *gap = is_long ? "\n\n" : "\n";
    for (int i = 0; i < STARTS_OFFERED && (at = strstr(at, gap)); i++) {
        at += strspn(at, "\n");
        g_autofree char *value =
            g_strdup_printf(START, (unsigned)(at - text), first, second, g_str_hash(text));
        exam_offer(
            options, value,
            exam_format_text(reading, first < second ? TEXT_EXAM_BOTH : TEXT_EXAM_BOTH_TURNED,
                             {"text", exam_excerpt(reading, at)}, {"number", wf_number(second)}));
    }
}

/* If the answer marks a split in this piece, files the text after it as the other prompt's answer
 * and keeps the text before it. False if the answer is not about this piece. */
static bool split_piece(struct exam_reading *reading, const struct examinee *examinee,
                        struct exam_piece *piece, const char *answer)
{
    const char *text = piece->text;
    unsigned at = 0, first = 0, second = 0, hash = 0;
    if (sscanf(answer, START, &at, &first, &second, &hash) != 4 || hash != g_str_hash(text) ||
        at >= strlen(text) || !g_utf8_validate(text, at, NULL))
        return false;
    add_piece(reading, examinee,
              (struct exam_piece){piece->where, text + at, (int)second, .dropped = ""});
    piece->text = exam_keep(reading, g_strchomp(g_strndup(text, at)));
    piece->number = (int)first;
    return true;
}

static bool has_piece_for(const struct examinee *examinee, int number)
{
    for (guint i = 0; i < examinee->pieces->len; i++) {
        const struct exam_piece *piece = examinee->pieces->pdata[i];
        if (piece->number == number)
            return true;
    }
    return false;
}

bool exam_settle_lacking(struct exam_reading *reading, const struct examinee *examinee,
                         unsigned number, const char *title)
{
    if (has_piece_for(examinee, (int)number))
        return true;
    struct exam_options *options = exam_option("blank", TEXT_EXAM_LEFT_BLANK);
    for (guint i = 0; i < examinee->pieces->len; i++) {
        const struct exam_piece *piece = examinee->pieces->pdata[i];
        unsigned own = (unsigned)piece->number;
        offer_starts(reading, options, piece->text, own, number);
        if (own > number)
            offer_starts(reading, options, piece->text, number, own);
    }
    const char *text = exam_format_text(reading, TEXT_EXAM_TEXT_LACKING, {"title", title});
    const char *answer =
        exam_ask(reading, &(struct exam_question){examinee->label, text, .options = options});
    for (size_t i = 0; answer && i < examinee->pieces->len; i++)
        (void)split_piece(reading, examinee, examinee->pieces->pdata[i], answer);
    return answer != NULL;
}

/* An answer is a prompt's number, or a START. */
static const char *ask_prompt(struct exam_reading *reading, struct examinee *examinee,
                              const struct exam_piece *piece)
{
    const struct exam_form *form = examinee->form;
    const char *text = piece->text, *start = exam_excerpt(reading, text);
    struct exam_options *options = exam_options_new();
    for (int i = 0; i < form->prompt_count; i++)
        exam_offer(options, wf_number(i + 1),
                   exam_format_text(reading, TEXT_EXAM_PROMPT, {"number", wf_number(i + 1)},
                                    {"title", form->prompts[i].title}));
    if (form->prompt_count == 2)
        offer_starts(reading, options, text, 1, 2);
    const char *question = exam_format_text(reading, TEXT_EXAM_WHICH_PROMPT,
                                            {"name", examinee->name}, {"text", start});
    const char *left_out = exam_format_text(reading, TEXT_EXAM_PASSAGE_OUT, {"text", start});
    return exam_ask(reading, &(struct exam_question){piece->where, question, options,
                                                     .about = examinee, .left_out = left_out});
}

static void assign_piece(struct exam_reading *reading, struct examinee *examinee,
                         struct exam_piece piece)
{
    if (examinee->form->prompt_count == 1)
        piece.number = 1;
    if (piece.number < 1 || piece.number > examinee->form->prompt_count) {
        const char *answer = ask_prompt(reading, examinee, &piece);
        if (!answer)
            return;
        if (!split_piece(reading, examinee, &piece, answer))
            piece.number = (int)strtol(answer, NULL, 10);
    }
    add_piece(reading, examinee, piece);
}

/* Reads the heading of a column or row again once the form is known, since another form may have the same title for a
 * different prompt. */
static void take_outer_heading(struct splitter *splitter)
{
    const struct exam_essay *essay = splitter->essay;
    struct heading heading =
        heading_of(splitter->reading, splitter->examinee->form, essay->heading);
    if (heading.form == splitter->examinee->form)
        splitter->number = heading.number;
    else
        splitter->is_unsure = may_count_answers(splitter, essay->heading, essay->columns);
    if (exam_letter_in(essay->heading))
        g_string_printf(splitter->letters, "\n\n%c)", exam_letter_in(essay->heading));
}

void exam_read_essay(struct exam_reading *reading, struct examinee *examinee,
                     const struct exam_essay *essay)
{
    if (!examinee->form && !(examinee->form = exam_form_for(reading, examinee, essay)))
        return;
    g_autoptr(GString) text = g_string_new(NULL), dropped = g_string_new(NULL),
                       letters = g_string_new(NULL);
    g_autoptr(GArray) pieces = g_array_new(FALSE, FALSE, sizeof(struct exam_piece));
    struct splitter splitter = {
        reading,           examinee, essay, pieces, text, dropped, .number = essay->number,
        .letters = letters};
    take_outer_heading(&splitter);
    if (exam_form_named(reading, essay->form) &&
        exam_form_named(reading, essay->form) != examinee->form)
        splitter.doubt = exam_format_text(reading, TEXT_EXAM_OTHER_FORM, {"text", essay->form},
                                          {"name", examinee->name});
    for (const char *at = essay->text; *at;)
        at = take_next(&splitter, at);
    end_piece(&splitter);
    if (!pieces->len)
        (void)exam_note(reading, "refused", essay->where,
                        splitter.last_prompt ? TEXT_EXAM_ONLY_PROMPTS : TEXT_EXAM_NO_TEXT);
    if (splitter.doubt && !exam_confirm(reading, examinee, essay->where, splitter.doubt))
        return;
    for (size_t i = 0; i < pieces->len; i++)
        assign_piece(reading, examinee, g_array_index(pieces, struct exam_piece, i));
}

/* ---- a whole file ---- */

/* The text with the footnotes and text boxes that the registrar keeps.  NULL: one is still a question. */
static const char *with_asides(struct exam_reading *reading, struct examinee *examinee,
                               const struct exam_essay *essay)
{
    g_auto(GStrv) parts = g_strsplit(essay->text, WF_ASIDE_OPEN, 0);
    g_autoptr(GString) text = g_string_new(parts[0]);
    bool is_unanswered = false;
    for (char **part = parts + 1; *part; part++) {
        g_auto(GStrv) halves = g_strsplit(*part, WF_ASIDE_CLOSE, 2);
        if (!halves[0])
            continue;
        const char *aside = g_strstrip(halves[0]);
        const char *answer = exam_answer(
            reading, &(struct exam_question){
                         essay->where, exam_format_text(reading, TEXT_EXAM_ASIDE, {"text", aside}),
                         exam_option("keep", TEXT_EXAM_KEEP_ASIDE), .about = examinee});
        is_unanswered |= !answer;
        if (g_strcmp0(answer, EXAM_OUT) == 0)
            (void)exam_note(reading, "remarks", essay->where,
                            exam_format_text(reading, TEXT_EXAM_ASIDE_OUT,
                                             {"text", exam_excerpt(reading, aside)}));
        else
            g_string_append(text, aside);
        g_string_append(text, halves[1] ? halves[1] : "");
    }
    return is_unanswered ? NULL : exam_keep(reading, exam_tidy(text->str));
}

static void remark_on_parts(struct exam_reading *reading, const char *where, int64_t left_out)
{
    const char *const parts[] = {left_out & WF_LEFT_MARGINS ? TEXT_EXAM_MARGINS : "",
                                 left_out & WF_LEFT_COMMENTS ? TEXT_EXAM_COMMENTS : "",
                                 left_out & WF_LEFT_DELETED ? TEXT_EXAM_DELETED : "",
                                 left_out & WF_LEFT_HIDDEN ? TEXT_EXAM_HIDDEN : "",
                                 left_out & WF_LEFT_STRUCK ? TEXT_EXAM_STRUCK : ""};
    struct wf_buffer list = {0};
    wf_format_list(&list, parts, G_N_ELEMENTS(parts));
    if (list.length)
        (void)exam_note(
            reading, "remarks", where,
            exam_format_text(reading, TEXT_EXAM_NOT_READ, {"parts", wf_buffer_string(&list)}));
    wf_buffer_fini(&list);
}

void exam_read_document(struct exam_reading *reading, const json_t *file)
{
    struct exam_essay essay = {wf_text_in(file, "where"), wf_text_in(file, "text"), .form = "",
                               .has_cover = true};
    struct exam_clues clues = {0};
    int64_t left_out = wf_number_in(file, "leftOut");
    if (!essay.text[0]) {
        (void)exam_note(reading, "refused", essay.where, TEXT_EXAM_NO_TEXT);
        return;
    }
    exam_clues_of_path(reading, &clues, wf_text_in(file, "name"));
    exam_read_cover(reading, &clues, essay.text);
    g_auto(GStrv) margins = g_strsplit(wf_text_in(file, "margins"), "\n", 0);
    for (char **line = margins; *line; line++)
        exam_clue_within(reading, &clues, *line);
    for (char **line = margins; clues.count && *line; line++)
        exam_doubt_by_family(reading, &clues, *line);
    if (!clues.count && !clues.stranger)
        clues.summary = exam_keep(
            reading, g_strjoin("; ", clues.summary, exam_excerpt(reading, essay.text), NULL));
    struct examinee *examinee = exam_whose(reading, &clues, essay.where);
    if (!examinee)
        return;
    essay.text = with_asides(reading, examinee, &essay);
    if ((left_out & (WF_LEFT_NOTES | WF_LEFT_OBJECTS) &&
         !exam_confirm(reading, examinee, essay.where, TEXT_EXAM_MAY_BE_ANSWER)) ||
        (json_object_get(file, "unread") &&
         !exam_confirm(
             reading, examinee, essay.where,
             exam_format_text(reading, TEXT_EXAM_UNREAD,
                              {"text", exam_excerpt(reading, wf_text_in(file, "unread"))}))) ||
        !essay.text)
        return;
    remark_on_parts(reading, essay.where, left_out);
    essay.number = prompt_of_path(wf_text_in(file, "name"), clues.path);
    essay.heading = essay.number ? clues.path : "";
    exam_read_essay(reading, examinee, &essay);
}
