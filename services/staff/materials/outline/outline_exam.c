/* Converts the outline of an exam, as someone typed or uploaded it, into the text of an exam form.  A heading begins a
 * vignette, which is a story followed by its questions, and what stands above the first is the introduction.  Other
 * fields say how many vignettes an examinee answers, which are required, and which names belong to the stories.
 * Mistakes are reported with their lines, and outline_rubric.c adds the rubric. */
#include "outline.h"

#include "wf_exam_form.h"
#include "wf_json_array.h"

struct vignette {
    const struct line *heading;
    const char *story, *questions;
    size_t question_count;
    bool is_required;
    json_t *names;
};

bool outline_begins_vignette(const struct line *line)
{
    return line->type == LINE_HEADING && !outline_matches(QUESTIONS_LINE, line->text) &&
           !outline_matches(INSTRUCTIONS, line->text);
}

/* The number that "2" or "two" names, or 0 for anything else. */
static int count_named(const char *word)
{
    static const char *const words[] = {"one", "two", "three", "four", "five", "six"};
    for (size_t i = 0; word && i < G_N_ELEMENTS(words); i++) {
        if (g_ascii_strcasecmp(word, words[i]) == 0)
            return (int)i + 1;
    }
    return word && outline_matches("^[0-9]+$", word) ? outline_number(word) : 0;
}

/* "One of the two" in an exam of three is only a part of the rule, so a sentence counts only if it names them all. */
int outline_stated_answers(struct outline *job, const struct line *line)
{
    static const char n_of_m[] =
        "\\b(?:answer|choose|respond to) (?:any |only )?(\\w+) (?:out )?of "
        "(?:the |these )?(?:following )?(\\w+) " VIGNETTE;
    int count = 0;
    if (outline_matches("\\banswer " VIGNETTE " \\d,? and (?:either|one of)\\b", line->text))
        return 2;
    for (const struct line *later = line; later->type; later++)
        count += outline_begins_vignette(later);
    if (count_named(outline_capture(job, n_of_m, line->text, 2)) != count)
        return 0;
    return count_named(outline_capture(job, n_of_m, line->text, 1));
}

static bool skips(struct outline *job, const struct line *line)
{
    if (outline_is_rubric_header(job, line))
        problem_report(job, line, TEXT_OUTLINE_SECOND_RUBRIC);
    return outline_skips(job, line);
}

static const char *paragraphs(struct outline *job, const struct line *line, const struct line *end)
{
    GString *text = g_string_new(NULL);
    for (; line < end; line++) {
        if (!skips(job, line))
            g_string_append_printf(text, "%s%s", text->len ? "\n\n" : "", outline_words(job, line));
    }
    return outline_keep(job, g_string_free(text, FALSE));
}

/* ---- one vignette ---- */

static bool is_question(const struct line *line)
{
    return line->type == LINE_ITEM ||
           outline_matches("\\?$|^(?:question|pregunta) \\w[.:)]", line->text);
}

/* Returns the line "Questions:" of a vignette, or else the first line of its last questions or list, and then
 * moves `*end` to just behind them. Returns `*end` if there are no questions. */
static const struct line *find_questions(const struct line *heading, const struct line **end)
{
    const struct line *first;
    for (first = heading + 1; first < *end; first++) {
        if (outline_matches(QUESTIONS_LINE, first->text))
            return first;
    }
    while (first - 1 > heading && !is_question(first - 1))
        first--;
    if (first - 1 == heading)
        return *end;
    *end = first--;
    while (first - 2 > heading && first->type != LINE_ITEM && is_question(first - 1))
        first--;
    /* Take in the items above. Paragraphs between them are crossed only while `first` cannot begin a list: it is
     * indented, or has a marker such as "2." or "b)". */
    for (const struct line *line = first - 1; line > heading; line--) {
        if (line->type == LINE_ITEM && (line + 1 == first || first->level ||
                                        !outline_matches("^(?:|-|\\(?[1ai][.)])$", first->marker)))
            first = line;
    }
    return first;
}

static void read_vignette(struct outline *job, struct vignette *vignette, const struct line *next)
{
    const struct line *heading = vignette->heading, *end = next,
                      *first = find_questions(heading, &end);
    vignette->story = outline_check_length(job, heading, TEXT_OUTLINE_THE_VIGNETTE,
                                           paragraphs(job, heading + 1, first), WF_EXAM_TEXT_MAX);
    first += first < end && outline_matches(QUESTIONS_LINE, first->text);
    vignette->questions = outline_check_length(job, heading, TEXT_OUTLINE_THE_QUESTIONS,
                                               paragraphs(job, first, end), WF_EXAM_TEXT_MAX);
    for (const struct line *line = first; line < end; line++)
        vignette->question_count += line == first || (is_question(line) && !line->level);
    for (; end < next; end++) {
        if (!skips(job, end))
            unused_report(job, end, TEXT_OUTLINE_AFTER_QUESTIONS);
    }
    if (!vignette->questions[0])
        problem_report(job, heading, TEXT_OUTLINE_NO_QUESTIONS);
    else if (!vignette->story[0])
        problem_report(job, heading, TEXT_OUTLINE_NO_STORY);
}

/* Pages number the vignettes and mark the required ones by themselves. */
static const char *title_of(struct outline *job, const struct line *heading, int number)
{
    static const char numbered[] = "^vignette #?(\\d) ?[:.–—-] ?(\\S.*)";
    const char *title = outline_replace(job, " " REQUIRED_NOTE, heading->text, "");
    if (outline_number(outline_capture(job, numbered, title, 1)) == number)
        title = outline_capture(job, numbered, title, 2);
    return outline_check_length(job, heading, TEXT_OUTLINE_THE_HEADING, title, WF_EXAM_TITLE_MAX);
}

static void write_vignette(struct outline *job, const struct vignette *vignette, int number)
{
    if (!vignette->is_required && outline_matches(REQUIRED_NOTE, vignette->heading->text))
        problem_report(job, vignette->heading, TEXT_OUTLINE_SAYS_REQUIRED,
                       {"number", wf_number(number)});
    if (json_array_size(vignette->names) > WF_EXAM_NAMES_MAX)
        problem_report(job, FIELD("names"), TEXT_OUTLINE_MANY_NAMES, {"number", wf_number(number)},
                       {"max", wf_number(WF_EXAM_NAMES_MAX)});
    g_string_append_printf(job->text, "prompt \"vignette-%d\" {\nrequired = %s\n", number,
                           vignette->is_required ? "true" : "false");
    outline_write(job->text, "title", title_of(job, vignette->heading, number));
    outline_write(job->text, "vignette", vignette->story);
    outline_write(job->text, "question", vignette->questions);
    FOR_EACH_IN (name, vignette->names)
        outline_write_more(job->text, "names", json_string_value(name));
    g_string_append(job->text, "}\n");
}

/* ---- the fields ---- */

static bool mentions(const char *text, const char *name)
{
    for (const char *at = text; (at = strcasestr(at, name)); at++) {
        if ((at == text || !g_ascii_isalpha(at[-1])) && !g_ascii_isalpha(at[strlen(name)]))
            return true;
    }
    return false;
}

/* Adds the name to each vignette that mentions it, and reports it as unused if none does. These names are never
 * redacted, so one that no vignette has could reveal a writer. */
static void assign_name(struct outline *job, const struct line *name,
                        const struct vignette *vignettes)
{
    bool is_used = false;
    (void)outline_check_length(job, name, TEXT_OUTLINE_THE_NAME, name->whole, WF_EXAM_NAME_MAX);
    for (const struct vignette *one = vignettes; one->heading; one++) {
        if (!mentions(one->story, name->whole) && !mentions(one->questions, name->whole) &&
            !mentions(one->heading->text, name->whole))
            continue;
        is_used = true;
        if (!wf_array_has(one->names, name->whole))
            wf_append(one->names, json_string(name->whole));
    }
    if (!is_used)
        unused_report(job, name, TEXT_OUTLINE_UNKNOWN_NAME);
}

static void read_names(struct outline *job, const struct vignette *vignettes)
{
    for (struct line *line = outline_lines(job, "names"); line->type; line++) {
        for (char **name = outline_split(job, " ?[,;] ?(?:and )?", line->text); *name; name++) {
            line->whole = *name;
            if (**name)
                assign_name(job, line, vignettes);
        }
    }
}

/* Returns how many are required. */
static int read_required(struct outline *job, struct vignette *vignettes, int count)
{
    int required = 0;
    for (char **word = outline_split(job, "[ ,;&#]+|\\b(?:and|none|" VIGNETTE "s?)\\b",
                                     outline_field(job, "required"));
         *word; word++) {
        int number = count_named(*word);
        if (number >= 1 && number <= count) {
            required += !vignettes[number - 1].is_required;
            vignettes[number - 1].is_required = true;
        } else if (**word) {
            problem_report(job, FIELD("required"), TEXT_OUTLINE_BAD_REQUIRED, {"words", *word},
                           {"max", wf_number(count)});
        }
    }
    return required;
}

static void write_choice(struct outline *job, const struct line *lines, struct vignette *vignettes,
                         int count)
{
    const char *typed = outline_replace(job, " of \\w+$", outline_field(job, "answer"), "");
    int required = read_required(job, vignettes, count);
    int answer = outline_matches("^(?:all)?$", typed) ? count : count_named(typed);
    /* If there is an introduction, the number to answer must be typed. The introduction can state it in endless
     * ways, and a default must not contradict it. */
    if (!typed[0] && count > 1 && lines < vignettes->heading) {
        problem_report(job, FIELD("answer"), TEXT_OUTLINE_NO_ANSWER, {"max", wf_number(count)});
        return;
    }
    if (answer < MAX(required, 1) || answer > count) {
        problem_report(job, FIELD("answer"), TEXT_OUTLINE_BAD_ANSWER,
                       {"min", wf_number(MAX(required, 1))}, {"max", wf_number(count)});
        return;
    }
    /* With only one to answer, a required vignette would leave no choice. */
    if (answer > 1 && answer < count && !outline_field(job, "required")[0])
        problem_report(job, FIELD("required"), TEXT_OUTLINE_NO_REQUIRED);
    if (answer == required && answer < count)
        problem_report(job, FIELD("answer"), TEXT_OUTLINE_NO_CHOICE);
    for (const struct line *line = lines; line < vignettes->heading; line++) {
        int stated = outline_stated_answers(job, line);
        if (stated && stated != answer)
            problem_report(job, line, TEXT_OUTLINE_OTHER_ANSWER, {"stated", wf_number(stated)},
                           {"typed", wf_number(answer)});
    }
    g_string_append_printf(job->text, "answer = %d\n", answer);
    wf_append(job->counts, json_sprintf("%d to answer", answer));
    outline_count(job, (size_t)required, "required", "required");
}

static void write_head(struct outline *job)
{
    const char *language = outline_field(job, "language");
    unsigned categories = audience_categories(audience_chosen(job, "categories"));
    g_string_append(job->text, "name = \"draft\"\nrule_pack = \"endorsement\"\n");
    outline_write(job->text, "title", outline_title(job, "title", WF_EXAM_TITLE_MAX));
    if (!outline_field(job, "categories")[0])
        problem_report(job, FIELD("categories"), TEXT_OUTLINE_NO_CATEGORY);
    g_string_append_printf(
        job->text, "categories = {%s}\n",
        outline_replace(job, " ", audience_category_codes(job, categories), ","));
    if (!outline_matches("(?-i)^(?:[a-z]{2}(?:-[A-Z]{2})?)?$", language))
        problem_report(job, FIELD("language"), TEXT_OUTLINE_BAD_LANGUAGE);
    outline_write(job->text, "language", language[0] ? language : "en");
    if (!outline_field(job, "keepsRubricOut")[0])
        g_string_append(job->text, "rubric_in_letter = true\n");
}

void outline_exam(struct outline *job)
{
    const struct line *lines = outline_lines(job, "outline"), *end = lines;
    g_autoptr(GArray) all = g_array_new(TRUE, TRUE, sizeof(struct vignette));
    size_t questions = 0;
    write_head(job);
    for (; end->type; end++) {
        if (outline_begins_vignette(end))
            (void)g_array_append_vals(all, &(struct vignette){end, .names = json_array()}, 1);
    }
    struct vignette *vignettes = &g_array_index(all, struct vignette, 0);
    int count = (int)all->len;
    for (int i = 0; i < count; i++) {
        read_vignette(job, &vignettes[i], i + 1 < count ? vignettes[i + 1].heading : end);
        questions += vignettes[i].question_count;
    }
    outline_count(job, all->len, "vignette", "vignettes");
    if (count > WF_EXAM_PROMPTS_MAX)
        problem_report(job, vignettes[WF_EXAM_PROMPTS_MAX].heading, TEXT_OUTLINE_TOO_MANY,
                       {"count", wf_counted(count, "vignette", "vignettes")},
                       {"max", wf_number(WF_EXAM_PROMPTS_MAX)});
    if (count) {
        outline_write(job->text, "introduction",
                      outline_check_length(job, lines, TEXT_OUTLINE_THE_INTRODUCTION,
                                           paragraphs(job, lines, vignettes->heading),
                                           ROOM(wf_exam_form, introduction)));
        write_choice(job, lines, vignettes, count);
        read_names(job, vignettes);
    } else {
        problem_report(job, FIELD("outline"), TEXT_OUTLINE_NO_VIGNETTE);
    }
    for (int i = 0; i < count; i++) {
        write_vignette(job, &vignettes[i], i + 1);
        json_decref(vignettes[i].names);
    }
    outline_count(job, questions, "question", "questions");
    outline_rubric(job);
}
