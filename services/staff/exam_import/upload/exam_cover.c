/* Recognizes what an imported essay holds beside its answers: a cover with the examinee's name or the date, and the
 * exam's own vignettes and questions, here called passages.  The cover gives clues to whose essay it is, and
 * exam_essay.c leaves both out of the answers.  A line that is not surely one of these stays, since a reader can
 * overlook a stray line but cannot score a lost one. */
#include "exam_reading.h"

#include "wf_names.h"

enum { COVER_WORDS = 12, COVER_LINES = 60, LABELLED_BYTES = 200 };

static const char name_labels[] =
    "name|fullname|candidate|candidatename|examinee|examineename|applicant|applicantname|student|"
    "studentname|author|by|submittedby|"
    "writtenby|nombre|nombrecompleto|candidato|candidata|autor|autora";
static const char id_labels[] =
    "id|candidateid|candidatenumber|candidateno|examineeid|studentid|application|applicationid|"
    "email|emailaddress|correo|correoelectronico";
static const char other_labels[] =
    "date|examdate|testdate|sitting|submitted|exam|examid|category|employer|phone|testcenter|seat|"
    "proctor|wordcount|firstname|lastname|fecha|examen|telefono|apellido|apellidos";

static const char exam_names[] = "exam|examination|endorsement|examen|acreditacion";
static const char months[] =
    "january|february|march|april|may|june|july|august|september|october|november|december|jan|feb|"
    "mar|apr|jun|jul|aug|sep|sept|oct|nov|dec|enero|febrero|marzo|abril|mayo|junio|julio|agosto|"
    "septiembre|octubre|noviembre|diciembre|spring|summer|fall|winter";
static const char numbered_words[] = "part|parte|seat|candidate|examinee|id|form";
static const char filling_words[] =
    "of|the|for|in|and|by|de|del|la|association|essay|essays|answers|responses|ensayos|respuestas|"
    "written|infant|early|childhood|mental|health|imh|ecmh|monday|tuesday|wednesday|thursday|"
    "friday|"
    "saturday|sunday";

/* ---- cover lines ---- */

struct exam_line exam_line_of(struct exam_reading *reading, const char *line, enum exam_label above)
{
    size_t length = strcspn(line, ":#");
    g_autofree char *start = g_strndup(line, strlen(line) < LABELLED_BYTES ? length : 0);
    const char *words = exam_words(reading, start);
    enum exam_label label = import_rank(words, name_labels)    ? EXAM_NAME_LABEL
                            : import_rank(words, id_labels)    ? EXAM_ID_LABEL
                            : import_rank(words, other_labels) ? EXAM_OTHER_LABEL
                                                               : EXAM_NO_LABEL;
    const char *value = label ? line + length + strspn(line + length, ":# ") : line;
    /* A line without a label inherits that of an empty name or ID label above it, as in "Name:" and then "Ada
     * Sample".  A line that ends in punctuation does not, since it may be the answer's first line. */
    if (!label && above != EXAM_OTHER_LABEL &&
        (!line[0] || g_unichar_isalnum(g_utf8_get_char(g_utf8_prev_char(line + strlen(line))))))
        label = above;
    return (struct exam_line){label == EXAM_NAME_LABEL && g_ascii_isdigit(*value) ? EXAM_ID_LABEL
                                                                                  : label,
                              value, strlen(value) > 3 ? exam_named(reading, value) : NULL};
}

static bool is_prose(const char *line)
{
    size_t words = exam_word_count(line);
    return words > COVER_WORDS || (words > 3 && strchr(".?!", line[strlen(line) - 1]));
}

void exam_read_cover(struct exam_reading *reading, struct exam_clues *clues, const char *text)
{
    g_auto(GStrv) lines = g_strsplit(text, "\n", COVER_LINES);
    enum exam_label above = EXAM_NO_LABEL;
    for (char **at = lines; *at; at++) {
        struct exam_line line = exam_line_of(reading, *at, above);
        if (line.value == *at && is_prose(*at))
            break;
        if (line.label == EXAM_NAME_LABEL || line.label == EXAM_ID_LABEL)
            exam_clue(reading, clues, line.value, line.label == EXAM_NAME_LABEL);
        else if (!line.label && !strchr(*at, '\n'))
            exam_clue_within(reading, clues, *at);
        /* A label without a value is carried to the next line, also across empty lines. */
        above = line.value[0] ? EXAM_NO_LABEL : (*at)[0] ? line.label : above;
    }
}

static bool is_page_number(const char *line)
{
    return (line[0] == 'P' || line[0] == 'p') && strlen(line) < 20 &&
           g_regex_match_simple("^p(age|ágina) \\d+( (of|de) \\d+)?$", line, G_REGEX_CASELESS, 0);
}

/* Such as "Ada Sample - Endorsement Exam, Part Two" or "November 2, 2026": it names the examinee, the exam, or the
 * date, and has no word that says anything else.  A rule of dashes has no word at all. */
static bool is_title(struct exam_reading *reading, const struct examinee *examinee,
                     const char *line)
{
    const char *name = exam_words(reading, examinee->name),
               *form = exam_words(reading, examinee->form->title);
    const char *words = exam_words(reading, line);
    g_autofree char *known =
        g_strconcat(name, form, exam_words(reading, examinee->record.category_name),
                    examinee->id_words[0], NULL);
    g_auto(GStrv) list = g_strsplit(words, " ", 0);
    size_t numbers = 0, name_words = 0;
    bool names_exam = strcmp(words, form) == 0 && form[1], takes_number = false;
    for (char **word = list; *word; word++) {
        g_autofree char *spaced = g_strconcat(" ", *word, " ", NULL);
        bool is_number = g_ascii_isdigit(**word) || import_rank(*word, "two|ii|dos");
        bool is_exam = import_rank(*word, exam_names);
        bool is_counted = import_rank(*word, months) || import_rank(*word, numbered_words);
        if (strlen(*word) > 1 && !is_number && !is_exam && !is_counted &&
            !import_rank(*word, filling_words) && !strstr(known, spaced))
            return false;
        numbers += is_number;
        name_words += strlen(*word) > 1 && strstr(name, spaced);
        names_exam |= is_exam;
        takes_number |= is_counted;
    }
    /* A date or a number needs a word such as "November" or "Part", or else three numbers as in "11/2/2026". */
    return !words[1] || names_exam || name_words > 1 || numbers >= (takes_number ? 1U : 3U);
}

bool exam_is_cover_line(struct exam_reading *reading, const struct examinee *examinee,
                        const struct exam_line *line, enum exam_location location)
{
    if (line->named || is_page_number(line->value))
        return true;
    if (line->label && !line->value[0])
        return location == EXAM_ON_COVER;
    switch (line->label) {
    case EXAM_NAME_LABEL: /* A stranger's name on the cover was a question already. */
        return (location == EXAM_ON_COVER && !is_prose(line->value)) ||
               wf_name_compare(examinee->name, line->value) != WF_NAME_OTHER;
    case EXAM_ID_LABEL:
        return strpbrk(line->value, "0123456789@") && exam_word_count(line->value) <= 3;
    case EXAM_OTHER_LABEL:
        return location != EXAM_IN_ANSWER && !is_prose(line->value);
    case EXAM_NO_LABEL:
        break;
    }
    return location != EXAM_IN_ANSWER && strlen(line->value) < LABELLED_BYTES &&
           is_title(reading, examinee, line->value);
}

/* ---- the exam's own text ---- */

enum { GAP_MAX = 40, PASSAGE_WORDS_MIN = 5, ALTERED_LETTERS = 60 };

struct passage {
    const char *letter, *text;
    bool is_question;
};

/* Splits a text into paragraphs and questions, since an examinee may answer below each one. */
static void add_passages(struct exam_reading *reading, GPtrArray *passages, const char *text,
                         bool are_questions)
{
    g_autofree char *tidy = exam_tidy(text);
    g_auto(GStrv) parts = g_regex_split_simple(
        "\\n\\n|(?<=\\?)\\s|\\n(?=\\(?\\w{1,3}[.)] )|(?<=[.:]) (?=\\(?\\w\\) )", tidy, 0, 0);
    for (char **part = parts; *part; part++) {
        size_t length = are_questions ? wf_exam_letter_length(*part) : 0;
        struct passage passage = {exam_keep(reading, g_strndup(*part, length)),
                                  exam_keep(reading, g_strdup(*part + length)), are_questions};
        g_ptr_array_add(passages, g_memdup2(&passage, sizeof passage));
    }
}

const GPtrArray *exam_passages_of(struct exam_reading *reading, const char *vignette,
                                  const char *questions)
{
    GPtrArray *passages = exam_list(reading, g_free);
    add_passages(reading, passages, vignette, false);
    add_passages(reading, passages, questions, true);
    return passages;
}

static const char *next_letter(const char *at)
{
    for (int i = 0; i < GAP_MAX && *at && !g_unichar_isalnum(g_utf8_get_char(at)); i++)
        at = g_utf8_next_char(at);
    return at;
}

/* If `text` begins with the passage, returns where the text goes on; otherwise NULL.  Only letters and digits are
 * compared, since programs wrap lines and change quotation marks.  Sets *is_altered if the two differ only after
 * ALTERED_LETTERS letters or more. */
static const char *after_passage(const char *passage, const char *text, bool *is_altered)
{
    size_t letters = 0;
    for (; *(passage = next_letter(passage)); passage = g_utf8_next_char(passage), letters++) {
        text = next_letter(text);
        if (g_unichar_tolower(g_utf8_get_char(text)) !=
            g_unichar_tolower(g_utf8_get_char(passage))) {
            *is_altered |= letters >= ALTERED_LETTERS;
            return NULL;
        }
        text = g_utf8_next_char(text);
    }
    const char *end = text;
    while (*end && *end != ',' && g_unichar_ispunct(g_utf8_get_char(end)))
        end = g_utf8_next_char(end);
    /* A sentence that goes on is the examinee's own. */
    return letters && (end > text || !*end || *end == '\n') ? end + strspn(end, " \n") : NULL;
}

const char *exam_after_passages(const GPtrArray *passages, const char *text, GString *letters,
                                bool *is_altered)
{
    const char *at = text;
    for (guint i = 0; i < passages->len; i++) {
        const struct passage *passage = passages->pdata[i];
        const char *words = passage->text, *letter = passage->letter;
        const char *after = after_passage(words, at, is_altered);
        size_t typed_length = after ? 0 : wf_exam_letter_length(at);
        if (typed_length)
            after = after_passage(words, at + typed_length, is_altered);
        /* Anyone may write a short question such as "Why?", so it counts only with its letter, or right after another passage. */
        if (!after || (at == text && !(typed_length && letter[0]) &&
                       exam_word_count(words) < PASSAGE_WORDS_MIN))
            continue;
        /* Readers see the form's letters, so those win over the sheet's. */
        if (letter[0])
            g_string_append_printf(letters, "\n\n%s", letter);
        else if (typed_length && passage->is_question)
            g_string_append_printf(letters, "\n\n%.*s", (int)typed_length, at);
        at = after;
    }
    return at;
}

const char *exam_after_introduction(const struct exam_form *form, const char *text)
{
    g_auto(GStrv) lines = g_strsplit(form->introduction, "\n", 0);
    for (char **line = lines; *line; line++) {
        const char *after = after_passage(*line, text, &(bool){false});
        text = after ? after : text;
    }
    return text;
}
