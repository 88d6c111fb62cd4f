/* Converts the rubric of an exam's outline into an exam form's criteria, minimums, comment bank, and pass mark.  The
 * rubric is a table with a row for each criterion.  Its header names a column for each score, and may name others for
 * guidance and for comments.  The pass mark is typed as points or as a percentage, is written as a percentage, and must
 * agree with any that the introduction or the rubric states. */
#include "outline.h"

#include "wf_exam_form.h"

#define POINTS "([0-9]{1,4})(?: points)? ?(?:of|out of|/|de) ?([0-9]{1,4})"
#define PERCENT "([0-9]{1,3})(?:\\.[0-9]+)? ?(?:%|percent)"
/* "3", "3 points", "3 - Proficient", or "Proficient (3)": the score, and the words before and after it. */
#define SCORE                                                                                      \
    "^(?:level |score )?([^0-9]*?)[ (:=–—-]*+([0-9]{1,2})(?: ?(?:points?|pts?|puntos?)\\b)?[ " \
    "():.=–—-]*+([^0-9%]*?)\\)?$"
/* "Ethics: 2": a criterion's name, and its minimum. */
#define MINIMUM "^(?:- )?(.+?) ?[:=|] ?([0-9]{1,3})(?: points?)?$"
#define COMMENT "^(?:comment|comentario)"

enum { SCORES = 100 };

/* Column 0 is never that of a score or of the guidance, so it stands for none. */
struct rubric {
    const struct line *header;
    struct line *minimums; /* each is marked as removed once a criterion has taken it */
    size_t title, guidance, scores[SCORES];
    int criteria, comments, total_min, total_max;
};

static int score_of(struct outline *job, const char *name)
{
    const char *digits = strlen(name) > WF_EXAM_NAME_MAX || outline_matches(COMMENT, name)
                             ? NULL
                             : outline_capture(job, SCORE, name, 2);
    return digits ? outline_number(digits) : -1;
}

bool outline_is_rubric_header(struct outline *job, const struct line *line)
{
    size_t scores = 0;
    for (size_t i = 1; i < line->cell_count; i++)
        scores += score_of(job, line->cells[i]) >= 0;
    /* Among the vignettes, a table with numbers may be a child's weights. */
    return scores >= 2 &&
           (strcmp(line->field, "rubric") == 0 || outline_matches("^criteri", line->text) ||
            outline_matches("r[uú]brica?:?$", line[-1].text));
}

const char *outline_stated_pass(struct outline *job, const struct line *line)
{
    if (line->cell_count > 2 && line->cells[2][0])
        return NULL;
    return outline_capture(job,
                           "\\b(?:pass(?:es|ing)?|aprueba)\\b[^.0-9]{0,40}(" POINTS "|" PERCENT ")",
                           line->text, 1);
}

/* The words in the heading of a score's column: "Proficient" for "3 - Proficient". */
static const char *label_of(struct outline *job, const struct rubric *rubric, int score)
{
    return g_strstrip(outline_replace(
        job, SCORE, outline_cell(rubric->header, rubric->scores[score]), "\\1 \\3"));
}

static void check_direction(struct outline *job, const struct rubric *rubric)
{
    int min = 0, max = SCORES - 1;
    while (max > 0 && !rubric->scores[max])
        max--;
    while (min < max && !rubric->scores[min])
        min++;
    if (outline_is_reversed(label_of(job, rubric, min), label_of(job, rubric, max)))
        problem_report(job, rubric->header, TEXT_OUTLINE_REVERSED,
                       {"words", label_of(job, rubric, max)});
}

static void read_header(struct outline *job, struct rubric *rubric, const struct line *header)
{
    int previous = -1;
    rubric->header = header;
    rubric->title = outline_matches("^(?:#|no\\.?|number)$", header->cells[0]);
    for (size_t i = rubric->title + 1; i < header->cell_count; i++) {
        const char *name = header->cells[i];
        int score = score_of(job, name);
        if (score >= 0 && previous >= 0 && (rubric->scores[score] || abs(score - previous) != 1))
            problem_report(job, header, TEXT_OUTLINE_BAD_SCORES, {"column", name});
        if (score >= 0)
            rubric->scores[previous = score] = i;
        else if (outline_matches("weight|\\bpeso", name))
            problem_report(job, header, TEXT_OUTLINE_WEIGHTS, {"column", name});
        else if (outline_matches("^m[ií]nim(?:um|o|a)s?\\b", name))
            problem_report(job, header, TEXT_OUTLINE_MINIMUM_COLUMN, {"column", name});
        else if (outline_matches(COMMENT, name) || !name[0])
            continue;
        else if (!rubric->guidance && !outline_matches("\\d|score|points", name) &&
                 (previous < 0 || outline_matches("look for|guidance|description", name)))
            rubric->guidance = i;
        else
            unused_report(job, header, TEXT_OUTLINE_OTHER_COLUMN, {"column", name});
    }
    check_direction(job, rubric);
}

/* A dash at either end of a row gives its criterion a shorter scale. */
static bool has_score(const struct rubric *rubric, const struct line *row, int score)
{
    return rubric->scores[score] && strcmp(outline_cell(row, rubric->scores[score]), "-") != 0;
}

/* Capitals do not count, and neither does the kind of apostrophe, since Word curls what a browser leaves straight. */
static const char *comparable(struct outline *job, const char *name)
{
    return outline_keep(job, g_utf8_casefold(outline_replace(job, "’", name, "'"), -1));
}

static void write_minimum(struct outline *job, struct rubric *rubric, const char *title, int min,
                          int max)
{
    bool has_one = false;
    for (struct line *line = rubric->minimums; line->type; line++) {
        const char *name = outline_capture(job, MINIMUM, line->whole, 1);
        if (!name || strcmp(comparable(job, name), comparable(job, title)) != 0)
            continue;
        int points = outline_number(outline_capture(job, MINIMUM, line->whole, 2));
        if (line->is_removed)
            problem_report(job, line, TEXT_OUTLINE_MINIMUM_OF_TWO);
        else if (has_one)
            problem_report(job, line, TEXT_OUTLINE_SECOND_MINIMUM);
        else if (points <= min || points > max)
            problem_report(job, line, TEXT_OUTLINE_BAD_MINIMUM, {"least", wf_number(min)},
                           {"min", wf_number(min + 1)}, {"max", wf_number(max)});
        else
            g_string_append_printf(job->text, "floor = %d\n", points);
        line->is_removed = has_one = true;
    }
}

static void write_levels(struct outline *job, struct rubric *rubric, const struct line *row)
{
    int min = 0, max = SCORES - 1;
    while (max > 0 && !has_score(rubric, row, max))
        max--;
    while (min < max && !has_score(rubric, row, min))
        min++;
    if (min == max || max - min >= WF_EXAM_LEVELS_MAX)
        problem_report(job, row, TEXT_OUTLINE_LEVELS, {"max", wf_number(WF_EXAM_LEVELS_MAX)});
    g_string_append_printf(job->text, "least = %d\nmost = %d\n", min, max);
    write_minimum(job, rubric, outline_cell(row, rubric->title), min, max);
    rubric->total_min += min;
    rubric->total_max += max;
    for (int score = min; score <= max; score++) {
        size_t column = rubric->scores[score];
        if (!column)
            continue;
        const char *level =
            outline_join(job, label_of(job, rubric, score), ": ", outline_cell(row, column));
        if (!outline_cell(row, column)[0])
            problem_report(job, row, TEXT_OUTLINE_NO_LEVEL, {"score", wf_number(score)});
        outline_write_more(
            job->text, "levels",
            outline_check_length(job, row,
                                 outline_format(job, "%s %d", TEXT_OUTLINE_THE_LEVEL, score), level,
                                 ROOM(wf_exam_criterion, levels[0])));
    }
}

static void write_criterion(struct outline *job, struct rubric *rubric, const struct line *row)
{
    const char *title = outline_cell(row, rubric->title);
    if (!title[0])
        problem_report(job, row, TEXT_OUTLINE_NO_CRITERION);
    g_string_append_printf(job->text, "criterion \"trait%d\" {\n", ++rubric->criteria);
    outline_write(job->text, "title",
                  outline_check_length(job, row, TEXT_OUTLINE_THE_NAME, title, WF_EXAM_TITLE_MAX));
    if (rubric->guidance)
        outline_write(job->text, "guidance",
                      outline_check_length(job, row, TEXT_OUTLINE_THE_LOOK_FOR,
                                           outline_cell(row, rubric->guidance),
                                           ROOM(wf_exam_criterion, guidance)));
    write_levels(job, rubric, row);
    g_string_append(job->text, "}\n");
    for (size_t i = rubric->title + 1; i < row->cell_count; i++) {
        const char *cell = row->cells[i], *name = outline_cell(rubric->header, i);
        if (cell[0] && !name[0])
            problem_report(job, row, TEXT_OUTLINE_EXTRA_CELL, {"words", cell});
        if (!cell[0] || !outline_matches(COMMENT, name))
            continue;
        g_string_append_printf(job->text, "comment \"comment-%d\" {\ncriterion = \"trait%d\"\n",
                               ++rubric->comments, rubric->criteria);
        outline_write(job->text, "text",
                      outline_check_length(job, row, TEXT_OUTLINE_THE_COMMENT, cell,
                                           ROOM(wf_exam_comment, text)));
        g_string_append(job->text, "}\n");
    }
}

/* ---- the pass mark ---- */

/* Returns the pass mark as a percentage of `total`, or 0 if it is no pass mark for this total. A bare number is a
 * percentage if it exceeds `total`, and is otherwise refused. Points must be written as "9 points" or "9 of 12". */
static int percent_of(struct outline *job, const char *pass, int total)
{
    static const char in_points[] = "^(?|" POINTS "(?: points)?|([0-9]{1,4}) points)$";
    const char *of = outline_capture(job, in_points, pass, 2);
    int number = outline_number(pass);
    if (outline_matches("^" PERCENT "$", pass) ||
        (outline_matches("^[0-9]+$", pass) && number > total))
        return number <= 100 ? number : 0;
    if (!of || (of[0] && outline_number(of) != total) || number > total)
        return 0;
    /* Round down, so that these points pass. Refuse the mark if half a point less would then pass too, since the
     * mean of two readers can end in a half. */
    return 100 * number % total < 50 ? 100 * number / total : 0;
}

/* Whether the sentence has only the words of a plain pass mark. Any other word is taken for a further condition,
 * since conditions are worded in endless ways. */
static bool says_only_the_mark(struct outline *job, const char *sentence)
{
    static const char plain[] =
        "\\b(?:pass(?:es|ing|ed)?|a|an|the|this|is|are|to|of|out|with|at|least|or|more|higher|"
        "better|above|"
        "minimum|total|overall|possible|scores?|marks?|grade|points?|percent|needs?|needed|"
        "requires?|required|"
        "must|earn|have|you|your|paper|exam|candidates?|examinees?|applicants?|part two|"
        "se|aprueba|con|de|el|un|o|más|puntos?|examen)\\b|\\PL";
    return !outline_replace(job, plain, sentence, "")[0];
}

static void check_conditions(struct outline *job, const struct line *line, const char *stated)
{
    g_auto(GStrv) sentences = g_regex_split_simple("(?<=[.!]) ", line->text, 0, 0);
    for (char **sentence = sentences; *sentence; sentence++) {
        bool has_mark = strstr(*sentence, stated) != NULL;
        /* Readers see an introduction's other sentences, but the rubric's are dropped with their line. */
        if ((has_mark || strcmp(line->field, "rubric") == 0) &&
            !says_only_the_mark(job, *sentence)) {
            problem_report(job, line, TEXT_OUTLINE_PASS_CONDITION);
            return;
        }
    }
}

static void check_stated_pass(struct outline *job, const char *field, int percent, int total)
{
    for (const struct line *line = outline_lines(job, field); line->type; line++) {
        const char *stated = outline_stated_pass(job, line);
        if (strcmp(field, "outline") == 0 && outline_begins_vignette(line))
            return;
        /* "75% (18 of 24)" beside a rubric of 12 points shows that each vignette was meant to be scored. */
        const char *points =
            stated ? outline_capture(job, "% ?\\(?(" POINTS ")", line->text, 1) : NULL;
        if (points && !percent_of(job, points, total))
            problem_report(job, line, TEXT_OUTLINE_OTHER_TOTAL, {"stated", points},
                           {"total", wf_number(total)});
        if (stated && percent_of(job, stated, total) != percent)
            problem_report(job, line, TEXT_OUTLINE_OTHER_PASS, {"stated", stated},
                           {"typed", outline_field(job, "pass")});
        if (stated)
            check_conditions(job, line, stated);
    }
}

static void write_pass(struct outline *job, const struct rubric *rubric)
{
    const char *pass = outline_field(job, "pass");
    int total = rubric->total_max;
    if (!pass[0])
        problem_report(job, FIELD("pass"), TEXT_OUTLINE_NO_PASS);
    if (!pass[0] || !total)
        return;
    int percent = percent_of(job, pass, total);
    if (!percent) {
        problem_report(job, FIELD("pass"), TEXT_OUTLINE_BAD_PASS, {"words", pass},
                       {"points", wf_number(total * 3 / 4)}, {"total", wf_number(total)});
        return;
    }
    if (percent * total <= 100 * rubric->total_min)
        problem_report(job, FIELD("pass"), TEXT_OUTLINE_ALL_PASS,
                       {"points", wf_number(rubric->total_min)});
    check_stated_pass(job, "outline", percent, total);
    check_stated_pass(job, "rubric", percent, total);
    g_string_append_printf(job->text, "pass_percent = %d\n", percent);
}

void outline_rubric(struct outline *job)
{
    struct rubric rubric = {.minimums = outline_lines(job, "minimums")};
    for (const struct line *line = outline_lines(job, "rubric"); line->type; line++) {
        if (outline_stated_pass(job, line) ||
            (rubric.header && strcmp(line->whole, rubric.header->whole) == 0))
            continue;
        if (!rubric.header && outline_is_rubric_header(job, line))
            read_header(job, &rubric, line);
        else if (!rubric.header || line->type != LINE_ROW ||
                 outline_matches("^[| ]*total\\b", line->text))
            unused_report(job, line, TEXT_OUTLINE_NO_RUBRIC_ROW);
        else if (strcmp(line->cells[0], rubric.header->cells[0]) == 0 &&
                 outline_is_rubric_header(job, line))
            problem_report(job, line, TEXT_OUTLINE_SECOND_HEADER);
        else
            write_criterion(job, &rubric, line);
    }
    if (!rubric.criteria)
        problem_report(job, FIELD("rubric"), TEXT_OUTLINE_NO_RUBRIC);
    if (rubric.criteria > WF_EXAM_CRITERIA_MAX)
        problem_report(job, FIELD("rubric"), TEXT_OUTLINE_TOO_MANY,
                       {"count", wf_counted(rubric.criteria, "criterion", "criteria")},
                       {"max", wf_number(WF_EXAM_CRITERIA_MAX)});
    if (rubric.comments > WF_EXAM_COMMENTS_MAX)
        problem_report(job, FIELD("rubric"), TEXT_OUTLINE_TOO_MANY,
                       {"count", wf_counted(rubric.comments, "comment", "comments")},
                       {"max", wf_number(WF_EXAM_COMMENTS_MAX)});
    outline_count(job, (size_t)rubric.criteria, "criterion", "criteria");
    outline_count(job, (size_t)rubric.comments, "comment for results letters",
                  "comments for results letters");
    write_pass(job, &rubric);
    for (const struct line *line = rubric.minimums; line->type; line++)
        if (!line->is_removed)
            problem_report(job, line, TEXT_OUTLINE_NO_SUCH_MINIMUM);
}
