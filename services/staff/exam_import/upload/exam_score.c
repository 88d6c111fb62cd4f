/* Reads the score of Part One, the exam's multiple-choice part, as vendors write it: "52", "52/60", "52 of 60",
 * "86.7%", or "52/60 (87%)".  It tries every possible number of correct answers against the row's cells.  If exactly
 * one fits, that is the score; otherwise the registrar is asked. */
#include "exam_reading.h"

#include <math.h>

bool exam_is_marked_absent(const char *words)
{
    return import_rank(words, "ns|dns|dna|abs") ||
           import_has_any(words, "no show|noshow|absent|did not attend|did not test|did not "
                                 "sit|did not show|not taken|"
                                 "not attempted|not started|ausente|no se presento");
}

double exam_take_number(const char **at, int *decimals)
{
    double number = 0;
    *decimals = 0;
    if (!g_ascii_isdigit(**at))
        return -1;
    for (; g_ascii_isdigit(**at); ++*at)
        number = 10 * number + (**at - '0');
    if ((**at == '.' || **at == ',') && g_ascii_isdigit((*at)[1])) {
        for (++*at; g_ascii_isdigit(**at); ++*at)
            number += (**at - '0') / pow(10, ++*decimals);
    }
    *at += strspn(*at, " ");
    return number;
}

static bool take_word(const char **at, const char *word)
{
    if (g_ascii_strncasecmp(*at, word, strlen(word)) != 0)
        return false;
    *at += strlen(word);
    *at += strspn(*at, " ");
    return true;
}

static bool is_same(double one, double other)
{
    return fabs(one - other) < 1e-9;
}

/* A percentage may be rounded or cut off at its last digit. */
static bool is_percent_of(double percent, int decimals, int correct, int items)
{
    double step = pow(10, -CLAMP(decimals, 0, 4)), above = 100.0 * correct / items - percent;
    return above > -step / 2 - 1e-9 && above < step - 1e-9;
}

/* Whether all that the cell says is true of `correct` answers out of `items`.  An empty cell says nothing.  With
 * `is_percent`, the cell is from a column of percentages: there a bare number above 1 is a percentage, and one up to
 * 1 is a fraction, such as 0.867. */
static bool fits(const char *at, bool is_percent, int correct, int items)
{
    while (*at) {
        int decimals = 0;
        double number = exam_take_number(&at, &decimals);
        bool is_true = is_same(number, correct);
        if (take_word(&at, "/") || take_word(&at, "out of") || take_word(&at, "of") ||
            take_word(&at, "de"))
            is_true &= is_same(exam_take_number(&at, &decimals), items);
        else if (take_word(&at, "%") || (is_percent && number > 1))
            is_true = is_percent_of(number, decimals, correct, items);
        else if (is_percent)
            is_true = is_percent_of(100 * number, decimals - 2, correct, items);
        if (number < 0 || !is_true)
            return false;
        (void)(take_word(&at, "correct") || take_word(&at, "points") || take_word(&at, "pts"));
        at += strspn(at, "() ");
    }
    return true;
}

/* The one score that fits the row's cells, or the answer. Negative: a question, or left out. */
static int correct_of(struct exam_reading *reading, struct examinee *examinee, const char *where,
                      const struct exam_score_cells *cells)
{
    int items = (int)examinee->record.questions, found = 0, count = 0;
    for (int correct = 0; items && correct <= items; correct++) {
        if (fits(cells->correct, false, correct, items) &&
            fits(cells->percent, true, correct, items)) {
            found = correct;
            count++;
        }
    }
    if (count == 1 && fits(cells->items, false, items, items))
        return found;
    struct exam_options *options = exam_options_new();
    for (int correct = items; correct >= 0; correct--)
        exam_offer(options, exam_keep(reading, g_strdup_printf("%d", correct)),
                   exam_format_text(reading, TEXT_EXAM_SCORE, {"correct", wf_number(correct)},
                                    {"items", wf_number(items)}));
    g_autofree char *written = g_strconcat(cells->correct, cells->items[0] ? "/" : "", cells->items,
                                           " ", cells->percent, NULL);
    const char *text = exam_format_text(reading, TEXT_EXAM_SCORE_UNCLEAR, {"name", examinee->name},
                                        {"text", exam_excerpt(reading, g_strstrip(written))},
                                        {"items", wf_number(items)});
    const char *answer =
        exam_ask(reading, &(struct exam_question){where, text, options, .about = examinee});
    return answer ? (int)strtol(answer, NULL, 10) : -1;
}

void exam_read_score(struct exam_reading *reading, struct examinee *examinee, const char *where,
                     const struct exam_score_cells *cells)
{
    int correct = correct_of(reading, examinee, where, cells);
    int64_t mark = examinee->record.pass_mark;
    const char *doubt = NULL;
    if (correct == 0)
        doubt = TEXT_EXAM_SCORE_ZERO;
    else if (mark && import_rank(exam_words(reading, cells->status),
                                 correct < mark ? EXAM_PASS_WORDS : EXAM_FAIL_WORDS))
        doubt = TEXT_EXAM_SCORE_DISAGREES;
    if (correct < 0 ||
        (doubt &&
         !exam_confirm(reading, examinee, where,
                       exam_format_text(reading, doubt, {"name", examinee->name},
                                        {"text", cells->status}, {"correct", wf_number(correct)},
                                        {"mark", wf_number(mark)}))))
        return;
    struct exam_score score = {where, correct};
    g_ptr_array_add(examinee->scores, g_memdup2(&score, sizeof score));
}
