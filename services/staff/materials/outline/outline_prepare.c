/* Tidies the text that someone pasted or uploaded for a material, before it is converted.  All guessing about a
 * document's layout is here, and it only rewrites the text box and the other fields, where people see and correct it.
 *
 * prepare_box() turns tabs into table rows, joins lines that a PDF broke, moves a title, a scale, or a rubric to its
 * own field, and marks likely headings with "#".  A field that is already filled is never overwritten with such a
 * guess. */
#include "outline.h"

enum { WRAPPED_LINE_MIN = 50, TITLE_LINES = 3 };

static bool has_items(const struct outline *job)
{
    return job->kind == WF_MATERIAL_COMPETENCIES || job->kind == WF_MATERIAL_RATING;
}

/* ---- pasted text ---- */

/* Puts each quoted cell on one line and removes its quotation marks. Excel quotes a cell that has a line break.
 * The split keeps the captured cells, at the odd indexes of `parts`. */
static char *without_quoted_cells(struct outline *job, const char *text)
{
    char **parts =
        outline_split(job,
                      "(?|(?<=\t)\"((?:[^\"\t\n]++|\"\")*+\n(?:[^\"\t]++|\"\")*+)\"(?=[\t\n]|$)"
                      "|(?<![^\n])\"((?:[^\"\t\n]++|\"\")*+\n(?:[^\"\t]++|\"\")*+)\"(?=\t))",
                      text);
    for (size_t i = 0; parts[i]; i++) {
        if (i % 2 == 0)
            continue;
        const char *left = outline_capture(
            job, i == 1 ? "(?<![^\n])([^\t\n]*+)\t\\z" : "\n([^\t\n]*+)\t\\z", parts[i - 1], 1);
        const char *cell = has_items(job) && left && (!parts[i + 1] || parts[i + 1][0] != '\t')
                               ? outline_item_lines(job, left, parts[i])
                               : outline_one_line(job, parts[i]);
        parts[i] = outline_replace(job, "\"\"", outline_replace(job, "\n", cell, "\n\t"), "\"");
    }
    return outline_keep(job, g_strjoinv("", parts));
}

static const char *with_plain_bullet(struct outline *job, const char *text)
{
    text = outline_replace(job, "^\\s*[o§]\t", text, "  - ");
    return outline_replace(job, "^(\\s*)(?:" BULLET "|[*–—]\\s)\\s*+(?!\\|)", text, "\\1- ");
}

/* Whether a line's tabs separate the cells of a table.  A tab may also just indent a line or follow its marker. */
static bool begins_table(struct outline *job, const char *text)
{
    if (outline_matches("^\\s*" MARKER "\\s[^\t]*\t*$", with_plain_bullet(job, text)))
        return false;
    return outline_matches(
        has_items(job) ? "\\S *\t\\s*\\S" : "\t[^\t]+\t[^\t]+\t|\\S\t[^\t]+\t\\S", text);
}

static const char *without_tabs(struct outline *job, const char *pasted)
{
    g_auto(GStrv) texts =
        g_strsplit(without_quoted_cells(job, outline_clean(job, pasted)), "\n", -1);
    GString *out = g_string_new(NULL);
    bool in_table = false;
    for (char **text = texts; *text; text++) {
        in_table = strchr(*text, '\t') && (in_table || begins_table(job, *text));
        if (in_table)
            g_string_append(out,
                            outline_replace(job, "\t",
                                            outline_replace(job, "\\|", g_strchomp(*text), "\\\\|"),
                                            " | "));
        else
            g_string_append(out, outline_replace(job, "\t", with_plain_bullet(job, *text), "  "));
        g_string_append_c(out, '\n');
    }
    return outline_keep(job, g_string_free(out, FALSE));
}

static bool names_vignette(const struct line *line)
{
    return outline_matches("^" VIGNETTE " #?(?:\\d|[a-f]|one|two|three)(?: ?[:.(–—-].{0,120})?$",
                           line->text);
}

/* Whether a line reads like a part of a sentence, and not like a heading, a letterhead, or a blank. */
static bool is_running_text(const struct line *line)
{
    if (line->whole[0] == '#' || names_vignette(line) || outline_is_paper_blank(line) ||
        outline_matches(QUESTIONS_LINE, line->text))
        return false;
    return outline_matches("[.?!:;,][)”\"’]*$", line->whole) ||
           (strlen(line->whole) >= WRAPPED_LINE_MIN &&
            outline_matches("(?-i) \\p{Ll}{4}", line->whole));
}

static bool is_prose(const struct outline *job)
{
    return job->kind == WF_MATERIAL_ETHICS || job->kind == WF_MATERIAL_AGREEMENT;
}

/* Whether `line` continues the paragraph or item that begins at `start`. Text from a PDF or an email breaks its
 * lines in the middle of sentences. The items of a list often end without a period, so there only a lowercase
 * first letter shows a continuation. */
static bool continues(const struct outline *job, const struct line *start, const struct line *line)
{
    return line->type == LINE_TEXT && !line->follows_gap && !outline_is_page_number(line) &&
           !outline_is_page_number(line - 1) &&
           (start->type == LINE_ITEM || (start->type == LINE_TEXT && !has_items(job))) &&
           (strlen(line[-1].whole) >= WRAPPED_LINE_MIN || is_prose(job)) &&
           !outline_matches("[.?!:]$", line[-1].whole) &&
           (g_unichar_islower(g_utf8_get_char(line->whole)) ||
            (!has_items(job) && !outline_matches("[.?!][)”\"’]+$|;$", line[-1].whole) &&
             is_running_text(line - 1) && is_running_text(line)));
}

/* A hyphen at the end of a line splits a word, unless the parts make a common compound. */
static void append_continued(GString *out, const struct line *line)
{
    static const char compound[] =
        "^(?:based|informed|centered|focused|term|time|up|care|child|parent|making|old)\\b";
    const char *before = line[-1].whole;
    if (!outline_matches("\\w-$", before) || outline_matches("^(?:and|or) ", line->whole))
        g_string_append_c(out, ' ');
    else if (g_unichar_islower(g_utf8_get_char(line->whole)) &&
             !outline_matches(compound, line->whole) &&
             !outline_matches("(?:\\b(?:self|well|non)|\\d)-$", before))
        g_string_truncate(out, out->len - 1);
    g_string_append(out, line->whole);
}

static const char *join_lines(struct outline *job, const struct line *lines)
{
    GString *out = g_string_new(NULL);
    const struct line *start = lines - 1;
    for (const struct line *line = lines; line->type; line++) {
        if (line->is_removed)
            continue;
        if (!line[-1].is_removed && continues(job, start, line)) {
            append_continued(out, line);
            continue;
        }
        if (out->len)
            g_string_append(out, line->follows_gap ? "\n\n" : "\n");
        g_string_append_printf(out, "%*s%s", 2 * line->level, "", line->whole);
        start = line;
    }
    return outline_keep(job, g_string_free(out, FALSE));
}

static bool has_numbers(const struct line *line)
{
    return outline_matches("\\| 1 \\| 2 \\| 3|\\| 3 \\| 2 \\| 1", line->whole);
}

/* A spreadsheet's row ends at its last word, so an item with only blanks for the answers comes as a plain line.  That is
 * so if all rows from the scale on repeat it, and no two are together, as they are where raters circle a number. */
static void restore_blanks(struct outline *job, struct line *lines)
{
    while (lines->type && !has_numbers(lines))
        lines++;
    for (const struct line *line = lines; line->type; line++) {
        if (line->type == LINE_ROW && (!has_numbers(line) || line[1].type == LINE_ROW))
            return;
    }
    for (struct line *line = lines; line->type; line++) {
        if ((line->type == LINE_TEXT || line->type == LINE_ITEM) && !line->follows_gap &&
            strchr(line[-1].whole, '|'))
            line->whole = outline_format(job, "%s |", line->whole);
    }
}

/* ---- headings and levels ---- */

/* Letters and bullets in a numbered list belong to the number above them. */
static void indent_subitems(struct line *lines)
{
    bool is_numbered = false;
    for (struct line *line = lines; line->type; line++) {
        if (line->type != LINE_ITEM || line[-1].type != LINE_ITEM || line->follows_gap)
            is_numbered = g_ascii_isdigit(line->marker[0]);
        else if (is_numbered && !line->level && !g_ascii_isdigit(line->marker[0]) &&
                 !g_ascii_isupper(line->marker[0]))
            line->level = 1;
    }
}

static bool is_short_label(const struct line *line)
{
    return outline_matches("^(?=.*\\pL)(?!.*" BOX ")[^_]{1,80}(?<![.,;?!…”\"])$", line->text);
}

/* Guesses whether a line is a heading. In an exam, it must name a vignette. Elsewhere it must be a short label,
 * and:
 *   a list item                   has subitems, indented or with a marker that extends its own
 *   text above a list or table    needs nothing more
 *   text above text, in a list    begins a block, with the next line directly below it
 *   text above text, in prose     follows a gap or a sentence, and the next line is no label */
static bool looks_like_heading(const struct outline *job, const struct line *line,
                               const struct line *next)
{
    if (job->kind == WF_MATERIAL_EXAM)
        return line->type == LINE_TEXT && names_vignette(line);
    if (!is_short_label(line) || outline_is_paper_blank(line) || outline_is_page_number(line) ||
        outline_is_answer_row(line) || !next->type ||
        g_unichar_islower(g_utf8_get_char(line->text)))
        return false;
    if (line->type == LINE_ITEM)
        return has_items(job) && !line->level &&
               (next->level || g_str_has_prefix(next->marker, line->marker)) &&
               (next->level || strlen(next->marker) > strlen(line->marker));
    if (line->type != LINE_TEXT || (!has_items(job) && g_str_has_suffix(line->text, ":")))
        return false;
    if (next->type != LINE_TEXT)
        return next->type == LINE_ITEM || next->type == LINE_ROW;
    if (has_items(job))
        return (line->follows_gap || !line[-1].type || line[-1].type == LINE_ROW) &&
               !next->follows_gap;
    return !is_short_label(next) &&
           (line->follows_gap || !line[-1].type || outline_matches("[.?!]$", line[-1].text));
}

/* Says of each line whether its words stand on another line too. The lists of different sheets or categories have
 * the same areas, so each is compared only with itself. */
static const bool *find_repeats(struct outline *job, const struct line *lines, size_t count)
{
    g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);
    bool *repeats = outline_keep(job, g_new0(bool, count + 1));
    int list = 0;
    for (size_t i = 0; i < count; i++) {
        if (lines[i].type == LINE_SHEET)
            list = -lines[i].number;
        else if (has_items(job) && audience_in_title(lines[i].text) &&
                 audience_named(lines[i].text))
            list = (int)audience_named(lines[i].text);
        char *key = outline_format(job, "%d %s", list, lines[i].whole);
        bool *earlier = g_hash_table_lookup(seen, key);
        if (earlier)
            *earlier = repeats[i] = true;
        (void)g_hash_table_insert(seen, key, &repeats[i]);
    }
    return repeats;
}

/* A text that marks any heading is taken to mark them all. A line that repeats, such as a page's footer or a
 * subheading of every area, stays text, and the line above it is judged by what follows both. */
static void mark_headings(struct outline *job, struct line *lines)
{
    size_t count = 0;
    for (; lines[count].type; count++) {
        if (lines[count].type == LINE_HEADING && job->kind != WF_MATERIAL_EXAM)
            return;
    }
    const bool *repeats = find_repeats(job, lines, count);
    const struct line *next = lines + count;
    while (count--) {
        struct line *line = lines + count;
        if (looks_like_heading(job, line, next)) {
            if (repeats[count] && job->kind != WF_MATERIAL_EXAM)
                continue;
            line->whole = outline_format(job, "# %s", line->whole);
        }
        next = line;
    }
}

/* The box cannot show who marked a heading, so a field beside it has a line for each guess. */
static const char *guesses_field(const char *box)
{
    return strcmp(box, "outline") == 0 ? "guessed" : "spanishGuessed";
}

static bool was_guessed(const struct outline *job, const struct line *line)
{
    g_autofree char *entry = g_strdup_printf("%s\n", line->whole);
    return line->type == LINE_HEADING &&
           strstr(wf_text_in(job->typed, guesses_field(line->field)), entry);
}

/* Keeps the new guesses, and those of earlier saves that are still headings. */
static void store_guesses(struct outline *job, json_t *typed, const struct line *lines)
{
    g_autoptr(GString) guesses = g_string_new(NULL);
    for (const struct line *line = lines; line->type; line++) {
        if (g_str_has_prefix(line->whole, "# ") &&
            (line->type == LINE_TEXT || line->type == LINE_ITEM || was_guessed(job, line)))
            g_string_append_printf(guesses, "%s\n", line->whole);
    }
    if (guesses->len)
        wf_put_text(typed, guesses_field(lines->field), guesses->str);
    else
        (void)json_object_del(typed, guesses_field(lines->field));
}

void outline_report_guesses(struct outline *job)
{
    static const char *const boxes[] = {"outline", "spanish"};
    for (size_t i = 0; i < G_N_ELEMENTS(boxes); i++) {
        if (!wf_text_in(job->typed, guesses_field(boxes[i]))[0])
            continue;
        const char *headings = "";
        for (const struct line *line = outline_lines(job, boxes[i]); line->type; line++) {
            if (was_guessed(job, line))
                outline_extend(job, &headings, ", ", outline_format(job, "“%s”", line->text));
        }
        if (headings[0])
            notice_report(job, FIELD(boxes[i]), TEXT_OUTLINE_GUESSED, {"headings", headings});
    }
}

/* If a heading reads "Vignette 1" or the like, the headings above it belong to the introduction. */
static void unmark_cover(struct outline *job, struct line *lines)
{
    struct line *first = lines;
    while (first->type && !outline_matches("^# " VIGNETTE " #?(?:1|a|one)\\b", first->whole))
        first++;
    for (struct line *line = lines; first->type && line < first; line++) {
        if (line->type == LINE_HEADING)
            line->whole = outline_as_cell(job, line->text);
    }
}

/* ---- fields ---- */

/* Fills a field unless it is filled, and returns whether it now has this value. */
static bool propose(struct outline *job, json_t *typed, const char *field, const char *value)
{
    if (value[0] && !outline_field(job, field)[0])
        wf_put_text(typed, field, value);
    return strcmp(outline_field(job, field), outline_one_line(job, value)) == 0;
}

static void move_to_field(struct outline *job, json_t *typed, const char *field, const char *value,
                          struct line *first, const struct line *end)
{
    if (!propose(job, typed, field, value))
        return;
    for (; first < end; first++)
        first->is_removed = true;
}

/* Finds the title: a line in Word's title style, or else one near the top that names the kind of material. */
static struct line *find_title(const struct outline *job, struct line *lines)
{
    static const char kinds[] =
        "code of|código de|agreement|acuerdo|competenc(?:ies|ias|y )|rating(?! scale)|"
        "referenc|\\bexam(?:en|ination)?\\b|part (?:two|2)";
    for (struct line *line = lines; line->type; line++) {
        if (line->type == LINE_TITLE)
            return line;
    }
    for (struct line *line = lines + (lines->type == LINE_SHEET); line - lines < TITLE_LINES;
         line++) {
        bool heads_items =
            line->type && has_items(job) && line[1].type == LINE_ITEM && !line[1].follows_gap;
        if ((line->type != LINE_TEXT && line->type != LINE_HEADING) || !is_short_label(line) ||
            heads_items || outline_matches("^" VIGNETTE "|:$", line->text))
            return NULL;
        /* Among plain lines, "Cultural competencies" may be an item or an area. */
        bool may_be_item =
            has_items(job) && line[-1].type && line->type == LINE_TEXT && line[1].type != LINE_ROW;
        if (!may_be_item && outline_matches(kinds, line->text))
            return line;
    }
    return NULL;
}

static void lift_title(struct outline *job, json_t *typed, const char *field, struct line *lines)
{
    struct line *line = find_title(job, lines);
    if (!line)
        return;
    move_to_field(job, typed, field, line->text, line, line + 1);
    unsigned audience = audience_in_title(line->text);
    if (!audience || (!has_items(job) && job->kind != WF_MATERIAL_EXAM) ||
        outline_field(job, "categories")[0])
        return;
    (void)propose(job, typed, "categories",
                  audience_category_codes(job, audience_categories(audience)));
    if (has_items(job))
        (void)propose(job, typed, "ageLines",
                      audience_age_line_codes(job, audience_age_lines(audience)));
}

static bool names_scale(const struct line *line)
{
    return outline_matches(
        "^(?:rating )?(?:scale|escala|key|legend|score|rating|value|points|puntaje):?(?: \\| "
        "[^|]+)?$",
        line->text);
}

/* A line of a scale without its check boxes. Several boxes in one line each begin an answer: "☐ 1 Never ☐ 2 Often". */
static const char *scale_words(struct outline *job, const struct line *line)
{
    const char *text = line->whole;
    if (!outline_matches(BOX, text))
        return text;
    if (line->type != LINE_ITEM && outline_matches(BOX ".*" BOX, text))
        text = outline_replace(job, BOX " ?(\\d|n/[ao])[ .:)–—-]+(?=\\pL)", text, " \\1 = ");
    return outline_without_boxes(job, text);
}

/* Moves a run of lines such as "1 = Rarely" into the scale's field. The "=" is needed unless the run is announced
 * by a line such as "Scale:", or by a typical lowest answer. `next_answer` splits a line that has several answers. */
static void lift_scale(struct outline *job, json_t *typed, const char *field, struct line *lines)
{
    static const char next_answer[] =
        "(?|(?:[,;]| \\|)? (\\d+|n/?[ao]|\\?)|(?:[,;]| \\|) ([^,;=|\\d]{1,30}?)) ?= ?";
    for (struct line *line = lines; line->type; line++) {
        struct line *first = line, *end = line;
        const char *scale = "";
        while (line - first < TITLE_LINES && names_scale(first - 1))
            first--;
        bool is_announced =
            first < line ||
            outline_matches(
                "^[01]\\W+(?:never|rarely|not yet|not at all|poor|strongly disagree)(?:$|:)",
                scale_words(job, line));
        for (; end->type == line->type; end++) {
            if (end > line && outline_number(end->whole) == 1 && outline_number(line->whole) == 1)
                break; /* Numbered items follow. */
            const char *text =
                outline_replace(job, "^(?:rating )?(?:scale|escala): ", scale_words(job, end), "");
            if (!outline_matches(SCALE_LINE, text) ||
                (!is_announced && !outline_matches("^(?:- )?\\d+ ?=", text)))
                break;
            text = outline_replace(job, SCALE_LINE, text, "\\1 = \\2");
            outline_extend(job, &scale, "\n", outline_replace(job, next_answer, text, "\n\\1 = "));
        }
        if (strchr(scale, '\n')) {
            move_to_field(job, typed, field, scale, first, end);
            line = end - 1;
        }
    }
    /* A table's first row stays in the box, because it names the columns too. */
    for (const struct line *line = lines; line->type; line++)
        (void)propose(job, typed, field, outline_header_scale(job, line));
}

static void lift_rubric(struct outline *job, json_t *typed, struct line *lines)
{
    struct line *first = lines, *end;
    const char *rubric = "";
    while (first->type && !outline_is_rubric_header(job, first))
        first++;
    for (end = first; end->type == LINE_ROW || outline_stated_pass(job, end); end++)
        outline_extend(job, &rubric, "\n", end->whole);
    if (rubric[0])
        move_to_field(job, typed, "rubric", rubric,
                      first - outline_matches("^(?:\\w+ )?r[uú]brica?:?$", first[-1].text), end);
}

static void propose_exam_rules(struct outline *job, json_t *typed)
{
    static const char must_answer[] =
        "(?|\\banswer " VIGNETTE " (\\d),? and (?:either|one of)\\b|" VIGNETTE
        " (\\d) is required)";
    const char *required = "", *stated_required = NULL, *pass;
    int vignettes = 0;
    for (const struct line *line = outline_lines(job, "rubric"); line->type; line++) {
        if ((pass = outline_stated_pass(job, line)))
            (void)propose(job, typed, "pass", pass);
    }
    for (const struct line *line = outline_lines(job, "outline"); line->type; line++) {
        vignettes += outline_begins_vignette(line);
        if (outline_begins_vignette(line) && outline_matches(REQUIRED_NOTE, line->text))
            outline_extend(job, &required, ", ", wf_number(vignettes));
        if (!vignettes && !stated_required)
            stated_required = outline_capture(job, must_answer, line->text, 1);
        if (!vignettes && outline_stated_answers(job, line))
            (void)propose(job, typed, "answer", wf_number(outline_stated_answers(job, line)));
        if (!vignettes && (pass = outline_stated_pass(job, line)))
            (void)propose(job, typed, "pass", pass);
    }
    (void)propose(job, typed, "required",
                  required[0] || !stated_required ? required : stated_required);
}

/* Stores the changed lines, and reads them again. */
static struct line *rewrite(struct outline *job, json_t *typed, const struct line *lines)
{
    wf_put_text(typed, lines->field, join_lines(job, lines));
    return outline_lines(job, lines->field);
}

static void prepare_box(struct outline *job, json_t *typed, const char *box, const char *title,
                        const char *scale)
{
    if (!wf_text_in(typed, box)[0])
        return;
    wf_put_text(typed, box, without_tabs(job, wf_text_in(typed, box)));
    struct line *lines = rewrite(job, typed, outline_lines(job, box));
    lift_title(job, typed, title, lines);
    if (job->kind == WF_MATERIAL_RATING) {
        lift_scale(job, typed, scale, lines);
        restore_blanks(job, lines);
    }
    if (job->kind == WF_MATERIAL_EXAM)
        lift_rubric(job, typed, lines);
    lines = rewrite(job, typed, lines);
    indent_subitems(lines);
    mark_headings(job, lines);
    if (job->kind == WF_MATERIAL_EXAM)
        unmark_cover(job, lines);
    store_guesses(job, typed, lines);
    wf_put_text(typed, box, join_lines(job, lines));
}

void wf_outline_prepare(enum wf_material_kind kind, json_t *typed)
{
    struct outline job = outline_open(kind, typed);
    if (outline_check_size(&job)) {
        prepare_box(&job, typed, "outline", "title", "scale");
        prepare_box(&job, typed, "spanish", "spanishTitle", "spanishScale");
        if (kind == WF_MATERIAL_EXAM) {
            wf_put_text(typed, "rubric", without_tabs(&job, wf_text_in(typed, "rubric")));
            wf_put_text(typed, "rubric", join_lines(&job, outline_lines(&job, "rubric")));
            propose_exam_rules(&job, typed);
        }
    }
    outline_close(&job);
}
