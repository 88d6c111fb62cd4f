/* Reads the items of a list of competencies or of a rating form from an outline: the text that someone typed or
 * uploaded.  outline_items() goes through the lines once.  A heading begins a group, and an item is a list entry, a row
 * of a table, or a plain line if the text has neither.  A table's header gives each column a role, such as the item's
 * text or the marks for one category.
 *
 * An item's "audience" is the categories and age lines that it is for.  A line that is not used is reported, and so is
 * a problem, which stops the conversion. */
#include "outline.h"

#define YES "^(?:x|y|yes|s[ií]|1|true|required|[✓✔√☑☒✅•●]\\x{fe0f}?)$"
#define NO "^(?:|n|no|0|false|n/?a|[–—-]|" EMPTY_BOX ")$"
#define ANSWER "^(?:(?:\\d|\\?|n/?[ao])?|o|_+|\\[\\]|\\( ?\\))$|" BOX
#define CODE "^(?:[a-z]{0,4}[ .-]?\\d[\\w.-]{0,12}\\)?|[a-z][.)])$"

enum role {
    COLUMN_OTHER,
    COLUMN_GROUP,
    COLUMN_CODE,
    COLUMN_TEXT,
    COLUMN_NAMES,
    COLUMN_MARKS,
    COLUMN_ANSWER
};

struct column {
    enum role role;
    unsigned audience; /* of COLUMN_MARKS */
    bool is_reported;
};

struct reader {
    struct outline *job;
    struct item_list list;
    struct item_group *group;
    const struct line *sheet, *header;
    const struct line *areas_end; /* of the last table of areas and items without a header */
    struct column *columns;
    unsigned audience; /* that the sheet or a heading names */
    bool has_item;     /* since the last heading */
    bool lacks_header;
    bool has_lists; /* Without lists or tables, plain lines are the items. */
};

static void begin_group(struct reader *reader, const struct line *line, const char *title)
{
    struct item_list *list = &reader->list;
    size_t index = 0;
    while (index < list->group_count && g_ascii_strcasecmp(list->groups[index].title, title) != 0)
        index++;
    if (index == list->group_count)
        list->groups[list->group_count++] = (struct item_group){line, title, .guidance = ""};
    reader->group = &list->groups[index];
    reader->has_item = false;
}

/* If the group already has this item, widens that one's audience and returns true. A sheet for each category
 * repeats the items that they share. */
static bool merge_item(struct reader *reader, const struct item *item)
{
    for (size_t i = 0; i < reader->list.item_count; i++) {
        struct item *earlier = &reader->list.items[i];
        if (earlier->group != item->group || strcmp(earlier->text, item->text) != 0 ||
            strcmp(earlier->code, item->code) != 0)
            continue;
        if (!(item->audience & ~earlier->audience))
            unused_report(reader->job, item->line, TEXT_OUTLINE_REPEATED,
                          {"line", wf_number(earlier->line->number)});
        earlier->audience |= item->audience;
        return true;
    }
    return false;
}

const char *outline_why_unscored(const char *text)
{
    static const char open[] =
        "^(?:please (?!rate)|por favor|(?:briefly )?(?:describe|explain)\\b(?! "
        "(?:el|la|los|las|su|sus) )|describa|explique|"
        "how long\\b|how do you know|in what (?:capacity|role)|is there "
        "anything|(?:what|why)\\b.*\\?|"
        "¿(?:(?:desde |hace |por )?cuánto tiempo|qué (?!tan)|por qué)|"
        "(?:(?:any|additional|other|general|further) )*(?:comments?|remarks|comentarios)(?: "
        "\\(.*)?[\\W_]*$)";
    if (outline_matches(open, text))
        return TEXT_OUTLINE_OPEN_QUESTION;
    return g_str_has_suffix(text, ":") ? TEXT_OUTLINE_LEAD_IN : NULL;
}

/* Reports an item that no answer of a scale fits, unless its line says to keep it. */
static bool leaves_unscored(struct outline *job, struct item *item)
{
    const char *kept = outline_capture(job, "^(.+) \\(scored\\)$", item->text, 1),
               *why = outline_why_unscored(item->text);
    if (kept)
        item->text = kept;
    if (kept || !why || outline_matches(":[ |]+(?:" BOX "|1[ |]+2)", item->line->whole))
        return false;
    unused_report(job, item->line, why);
    return true;
}

/* Reports words beside check boxes that the scale does not have, since raters will not see them. */
static void check_box_words(struct outline *job, const struct line *line, const char *answers)
{
    g_autofree char *scale = g_utf8_casefold(
        outline_field(job, strcmp(line->field, "outline") == 0 ? "scale" : "spanishScale"), -1);
    for (char **part = outline_split(job, BOX "|\\|", answers); *part; part++) {
        const char *words = outline_capture(job, "\\pL{2}(?:.*\\pL)?", *part, 0);
        if (words && !strstr(scale, outline_keep(job, g_utf8_casefold(words, -1)))) {
            unused_report(job, line, TEXT_OUTLINE_BOX_WORDS, {"words", words});
            return;
        }
    }
}

/* A question ends where its answers begin: at a row of numbers, or at its first check box. If the last answer has
 * its box behind it, so does the first, which then begins after the question's punctuation or at the number 1. */
static const char *without_answers(struct outline *job, const struct line *line, const char *text)
{
    static const char answers[] =
        "(?:(?<=[.?:]) [^.?:]{1,30}?(?=" BOX ".*\\w ?" BOX "$)| 1 ?(?=" BOX " ?2)| ?)" BOX ".*"
        "| 1 2 3(?: \\d){0,4}(?: n/a)?$";
    const char *kept = outline_capture(job, "^(.+) \\(scored\\)$", text, 1);
    text = outline_replace(job, "^(?:" BOX " ?)++(?=.)", kept ? kept : text, "");
    const char *cut = outline_capture(job, answers, text, 0);
    if (cut)
        check_box_words(job, line, cut);
    return outline_join(job, outline_replace(job, answers, text, ""), " ", kept ? "(scored)" : "");
}

static void add_item(struct reader *reader, struct item item)
{
    static const char coded[] =
        "^(?:- )?(\\d+(?:\\.\\d+)+|(?-i)[A-Z]{1,4}[.-]?\\d+(?:\\.\\d+)*)[.:)]? (?:[–—-] )?(.+)";
    struct outline *job = reader->job;
    bool is_rating = job->kind == WF_MATERIAL_RATING;
    if (!is_rating && !item.code[0] && outline_matches(coded, item.text)) {
        item.code = outline_capture(job, coded, item.text, 1);
        item.text = outline_capture(job, coded, item.text, 2);
    } else if (is_rating || !item.code[0]) {
        item.text = outline_replace(job, "^(?:" BOX " ?)?(?:" MARKER "|" BULLET "|" BOX ") (.)",
                                    item.text, "\\1");
    }
    if (is_rating)
        item.text = without_answers(job, item.line, item.text);
    if (is_rating && outline_matches("^(?:\\(scored\\))?$", item.text)) {
        unused_report(job, item.line, TEXT_OUTLINE_ANSWER_ROW);
        return;
    }
    if (is_rating && leaves_unscored(job, &item))
        return;
    item.code = is_rating ? "" : outline_replace(job, "[.)]$", item.code, "");
    if (!reader->group && !reader->sheet)
        problem_report(job, item.line, TEXT_OUTLINE_NO_HEADING);
    if (!reader->group)
        begin_group(reader, item.line, reader->sheet ? reader->sheet->text : "");
    item.group = reader->group;
    reader->has_item = true;
    if (merge_item(reader, &item))
        return;
    item.group->item_count++;
    reader->list.items[reader->list.item_count++] = item;
}

/* ---- tables ---- */

/* "1 = Rarely" for a column named "1 Rarely" or "Rarely (1)", and otherwise NULL. */
static const char *answer_named(struct outline *job, const char *name)
{
    static const char first[] = "^\\(?(\\d{1,2})[ =:.)–—-]+(\\pL.*)$",
                      last[] = "^(\\pL\\D*?) ?\\((\\d{1,2})\\)$";
    name = outline_without_boxes(job, name);
    if (outline_matches(first, name))
        return outline_replace(job, first, name, "\\1 = \\2");
    return outline_matches(last, name) ? outline_replace(job, last, name, "\\2 = \\1") : NULL;
}

const char *outline_header_scale(struct outline *job, const struct line *row)
{
    const char *scale = "";
    size_t count = 0;
    for (size_t i = 1; i < row->cell_count; i++) {
        const char *answer =
            outline_matches(BOX ".*" BOX, row->cells[i]) ? NULL : answer_named(job, row->cells[i]);
        count += answer != NULL;
        if (answer ||
            outline_matches("^(?:not? |n/[ao]\\b|unable|cannot|do(?: not|n.t) )", row->cells[i]))
            outline_extend(job, &scale, "\n", answer ? answer : row->cells[i]);
    }
    return count >= 2 ? scale : "";
}

static enum role role_named(struct outline *job, const char *name)
{
    static const char *const patterns[] = {
        [COLUMN_GROUP] =
            "^(?:competency |core )?(?:[aá]rea|section|domain|heading|secci[oó]n|dominio)s?(?: "
            "name| of expertise)?:?$",
        [COLUMN_CODE] =
            "^(?:item )?(?:#|no|nr|number|code|id|ref|c[oó]digo|n[uú]m(?:ero)?|n\\.?º)\\.?$",
        [COLUMN_TEXT] = "^(?:[ií]tems?|competenc(?:y|ies|ias?)|questions?|statements?|text|"
                        "description|knowledge or skill|"
                        "preguntas?|texto|(?:the|this) applicant|la persona solicitante)[.…: ]*$",
        [COLUMN_NAMES] = "^(?:categor(?:y|ies|[ií]as?)|age[ -]lines?|applies to|endorsements?)$"};
    for (enum role role = COLUMN_GROUP; role <= COLUMN_NAMES; role++) {
        if (outline_matches(patterns[role], name))
            return role;
    }
    if (audience_named(name))
        return COLUMN_MARKS;
    return job->kind == WF_MATERIAL_RATING &&
                   (outline_matches("^(?:\\d|\\?|n/?[ao])$", name) || answer_named(job, name))
               ? COLUMN_ANSWER
               : COLUMN_OTHER;
}

static bool has_column(const struct reader *reader, enum role role)
{
    for (size_t i = 0; reader->header && i < reader->header->cell_count; i++) {
        if (reader->columns[i].role == role)
            return true;
    }
    return false;
}

/* Whether the row's last cells name answers, for which the next row has only room. */
static bool names_answers(const struct line *row)
{
    static const char room[] = "^$|" BOX;
    size_t count = 0;
    for (size_t i = 1; i < row->cell_count; i++)
        count += !outline_matches(room, row->cells[i]) && !outline_matches(YES, row->cells[i]) &&
                 outline_matches(room, outline_cell(row + 1, i));
    return count >= 2;
}

/* Whether a row is a table's header. It is if two cells name a role or a category, or if one names a role and
 * there is no header yet. In a rating form, the first row of a table also is if it names one role, or if it names
 * answers and the table before it had no columns for categories. */
static bool is_header(const struct reader *reader, const struct line *row)
{
    size_t names = 0, categories = 0;

    bool is_first = row[-1].type != LINE_ROW || row->follows_gap;
    for (size_t i = 0; i < row->cell_count; i++) {
        enum role role = outline_matches(NO, row->cells[i])
                             ? COLUMN_OTHER
                             : role_named(reader->job, row->cells[i]);
        names += role >= COLUMN_GROUP && role <= COLUMN_NAMES;
        categories += role == COLUMN_MARKS && !has_column(reader, COLUMN_NAMES);
    }
    if (names + categories >= 2 || (names && !reader->header))
        return true;
    return is_first && reader->job->kind == WF_MATERIAL_RATING && row[1].type == LINE_ROW &&
           (names || (!has_column(reader, COLUMN_MARKS) && !has_column(reader, COLUMN_NAMES) &&
                      names_answers(row)));
}

/* Whether the column's name, such as ERS, is the same in both age lines. */
static bool is_shared_name(const char *name)
{
    return outline_matches("^(?:ERS|endorsed|mentors?|MHM$|mental health mentors?$)\\b", name);
}

static void read_category_columns(struct reader *reader)
{
    const struct line *header = reader->header;
    unsigned age_lines = 0;
    bool has_repeat = false;
    for (size_t i = 0; i < header->cell_count; i++) {
        if (!is_shared_name(header->cells[i]))
            age_lines |= audience_age_lines(audience_named(header->cells[i]));
    }
    for (size_t i = 0; i < header->cell_count; i++) {
        unsigned audience = audience_named(header->cells[i]) & audience_of(0, age_lines);
        for (size_t k = 0; audience && !has_repeat && k < i; k++)
            has_repeat = reader->columns[k].audience == audience;
        reader->columns[i].audience = audience;
    }
    if (has_repeat)
        problem_report(reader->job, header, TEXT_OUTLINE_SAME_COLUMN);
}

/* Reports the scale in a table's header as unused if the scale's field says something else. The field may have
 * been corrected, or another table may have filled it. */
static void check_header_scale(struct outline *job, const struct line *header)
{
    const char *scale = outline_one_line(job, outline_header_scale(job, header)),
               *typed = outline_field(job, strcmp(header->field, "outline") == 0 ? "scale"
                                                                                 : "spanishScale");
    if (job->kind == WF_MATERIAL_RATING && scale[0] && strcmp(scale, typed) != 0)
        unused_report(job, header, TEXT_OUTLINE_HEADER_SCALE);
}

static bool may_be_area_and_item(const char *left, const char *right)
{
    return outline_matches("^(?:(?=.*\\pL).{1,80}(?<![.?]))?$", left) &&
           !outline_matches(CODE "|" BOX, left) && !audience_named(left) &&
           outline_matches("\\pL{2}", right) && !outline_matches(YES "|" NO "|" BOX, right) &&
           !audience_named(right);
}

/* An area may also have a row to itself, above its first item. */
static bool has_area_and_item(const struct line *row)
{
    if (row->cell_count != 2)
        return false;
    bool is_alone = !row->cells[1][0] && !outline_cell(row + 1, 0)[0];
    return may_be_area_and_item(row->cells[0], outline_cell(row + is_alone, 1));
}

const char *outline_item_lines(struct outline *job, const char *left, const char *right)
{
    static const char marked[] = "\n\\s*+(?=" BULLET "|" MARKER "\\s)";
    const char *whole = outline_one_line(job, right);
    if (!strchr(right, '\n') || !may_be_area_and_item(outline_one_line(job, left), whole))
        return whole;
    /* A line break only wraps an item if the next line lacks the bullet or the capital letter that items have. */
    const char *clean = outline_clean(job, right), *between = "\n", *lines = "";
    if (outline_matches(marked, clean))
        between = marked;
    else if (g_unichar_isupper(g_utf8_get_char(whole)))
        between = "\n(?!\\s*(?-i)\\p{Ll})";
    for (char **item = outline_split(job, between, clean); *item; item++)
        outline_extend(job, &lines, "\n", outline_one_line(job, *item));
    return lines;
}

/* Gives each column a role, by its name and its cell in the next row (`example`). If no column is named for the
 * items' text, the unrecognized one with the longest cell is taken. */
static void read_header(struct reader *reader, const struct line *header)
{
    const struct line *example = header + 1;
    struct column *columns = outline_keep(reader->job, g_new0(struct column, header->cell_count));
    size_t longest = 0, longest_length = 0;
    if (reader->header == header - 1)
        unused_report(reader->job, reader->header, TEXT_OUTLINE_UPPER_HEADER);
    reader->header = header;
    reader->columns = columns;
    while (example->type && example->type != LINE_ROW)
        example++;
    for (size_t i = 0; i < header->cell_count; i++) {
        enum role role = role_named(reader->job, header->cells[i]);
        const char *cell = outline_cell(example, i);
        if (role == COLUMN_TEXT && outline_matches(CODE, cell))
            role = COLUMN_CODE;
        if (role == COLUMN_NAMES && i == 0 && !reader->group && cell[0] &&
            !audience_in_title(cell) && !audience_named(cell))
            role = COLUMN_GROUP; /* Some authors call their sections categories. */
        if (role == COLUMN_OTHER && i == 0 && header->cell_count == 2 && !reader->group &&
            cell[0] && role_named(reader->job, header->cells[1]) == COLUMN_TEXT &&
            has_area_and_item(example))
            role = COLUMN_GROUP;
        columns[i].role = role <= COLUMN_TEXT && has_column(reader, role) ? COLUMN_OTHER : role;
        if (columns[i].role == COLUMN_OTHER && !outline_matches(BOX ".*" BOX "|^" BOX "$", cell) &&
            strlen(cell) > longest_length) {
            longest = i;
            longest_length = strlen(cell);
        }
    }
    read_category_columns(reader);
    check_header_scale(reader->job, header);
    if (has_column(reader, COLUMN_TEXT) || !longest_length)
        return;
    columns[longest].role = COLUMN_TEXT;
    if (!header->cells[longest][0])
        return;
    /* A paper form often has a table for each section, with its name in the corner. */
    if (has_column(reader, COLUMN_ANSWER) && longest == 0 && (!reader->group || reader->has_item))
        begin_group(reader, header, header->cells[0]);
    else
        unused_report(reader->job, header, TEXT_OUTLINE_TEXT_COLUMN,
                      {"column", header->cells[longest]});
}

static void report_column(struct reader *reader, size_t index, const char *cell)
{
    struct outline *job = reader->job;
    const char *name = reader->header->cells[index][0] ? reader->header->cells[index]
                                                       : outline_format(job, "%zu", index + 1);
    if (reader->columns[index].is_reported)
        return;
    reader->columns[index].is_reported = true;
    bool is_mark = outline_matches(YES, cell) && !g_ascii_isdigit(cell[0]);
    if ((is_mark || audience_named(cell)) && !outline_matches("^notes?$", name))
        problem_report(job, reader->header, TEXT_OUTLINE_UNKNOWN_COLUMN, {"column", name},
                       {"infant", audience_words(job, audience_named("IMH"))},
                       {"early-childhood", audience_words(job, audience_named("ECMH"))});
    else
        unused_report(job, reader->header, TEXT_OUTLINE_OTHER_COLUMN, {"column", name});
}

/* Returns whom a row's item is for: the audience of its sheet or heading, narrowed by the row's names and marks.
 * If there are columns for categories, one must be marked. Unmarked columns for age lines mean both. */
static unsigned audience_of_row(struct reader *reader, const struct line *row)
{
    unsigned audience = reader->audience, categories = 0, age_lines = 0;
    bool needs_mark = false;
    for (size_t i = 0; i < reader->header->cell_count; i++) {
        const struct column *column = &reader->columns[i];
        const char *cell = outline_cell(row, i);
        if (column->role == COLUMN_NAMES && audience_named(cell))
            audience &= audience_named(cell);
        else if (column->role == COLUMN_NAMES && cell[0])
            problem_report(reader->job, row, TEXT_OUTLINE_UNKNOWN_CATEGORY, {"words", cell});
        if (column->role != COLUMN_MARKS)
            continue;
        bool is_age_line = column->audience != EVERYONE &&
                           audience_categories(column->audience) == audience_categories(EVERYONE);
        needs_mark |= !is_age_line;
        if (outline_matches(NO, cell))
            continue;
        *(is_age_line ? &age_lines : &categories) |= column->audience;
        if (!outline_matches(YES, cell))
            problem_report(reader->job, row, TEXT_OUTLINE_UNKNOWN_MARK, {"words", cell},
                           {"column", reader->header->cells[i]});
    }
    audience &= (needs_mark ? categories : EVERYONE) & (age_lines ? age_lines : EVERYONE);
    /* The English outline says who gets each item. */
    if (!audience && strcmp(row->field, "outline") == 0)
        problem_report(reader->job, row, TEXT_OUTLINE_FOR_NO_ONE);
    return audience ? audience : EVERYONE;
}

/* On a paper form, a row across the table names a section, and only the items below it have boxes. */
static bool names_section(const struct reader *reader, const struct line *row)
{
    static const char boxes[] = BOX ".*" BOX;
    return reader->job->kind == WF_MATERIAL_RATING && row[1].type == LINE_ROW &&
           outline_matches("^[^|]+[| ]*$", row->whole) && outline_matches(boxes, row[1].whole) &&
           !outline_matches(BOX "|:[| ]*$", row->whole);
}

static bool repeats_scale(const struct reader *reader, const struct line *row)
{
    size_t count = 0;
    for (size_t i = 1; i < row->cell_count; i++)
        count += row->cells[i][0] && strcmp(row->cells[i], outline_cell(reader->header, i)) == 0;
    return count >= 2 && row != reader->header;
}

/* A row that repeats the header's scale names a section if the next row has room for answers.  Where raters circle a
 * number, every item repeats the scale, so two such rows together rule that out for the whole table. */
static bool begins_section(const struct reader *reader, const struct line *row)
{
    if (reader->job->kind != WF_MATERIAL_RATING || !repeats_scale(reader, row) ||
        row[1].type != LINE_ROW || !names_answers(row))
        return false;
    while (row[-1].type == LINE_ROW)
        row--;
    for (; row->type == LINE_ROW; row++) {
        if (repeats_scale(reader, row) && repeats_scale(reader, row + 1))
            return false;
    }
    return true;
}

static void read_row(struct reader *reader, const struct line *row)
{
    struct item item = {row, .code = "", .text = ""};
    bool is_only_group = true, is_section = begins_section(reader, row);
    for (size_t i = 0; i < row->cell_count; i++) {
        const char *cell = row->cells[i];
        if (outline_matches("^" EMPTY_BOX "?$", cell))
            continue;
        if (i >= reader->header->cell_count) {
            problem_report(reader->job, row, TEXT_OUTLINE_EXTRA_CELL, {"words", cell});
            break;
        }
        enum role role = reader->columns[i].role;
        is_only_group &= role == COLUMN_GROUP;
        if (role == COLUMN_GROUP)
            begin_group(reader, row, cell);
        else if (role == COLUMN_CODE)
            item.code = cell;
        else if (role == COLUMN_TEXT)
            item.text = cell;
        else if (!is_section && (role == COLUMN_OTHER ||
                                 (role == COLUMN_ANSWER && !outline_matches(ANSWER, cell))))
            report_column(reader, i, cell);
    }
    if (item.text[0] && is_section) {
        begin_group(reader, row, item.text);
    } else if (item.text[0]) {
        item.audience = audience_of_row(reader, row);
        add_item(reader, item);
    } else if (!is_only_group && !is_section) {
        unused_report(reader->job, row, TEXT_OUTLINE_NO_ITEM_TEXT);
    }
}

/* Reads a row of a table without a header, if all of that has areas on the left and their items on the right. */
static bool read_area_row(struct reader *reader, const struct line *row)
{
    if (row[-1].type != LINE_ROW || row->follows_gap) {
        const struct line *end = row;
        while (has_area_and_item(end) && (end == row || !end->follows_gap))
            end++;
        if (end > row + 1 && (end->type != LINE_ROW || end->follows_gap) && row->cells[0][0]) {
            if (!reader->areas_end)
                notice_report(reader->job, row, TEXT_OUTLINE_TWO_COLUMNS);
            reader->areas_end = end;
        }
    }
    if (!reader->areas_end || row >= reader->areas_end)
        return false;
    if (row->cells[0][0])
        begin_group(reader, row, outline_replace(reader->job, "(?<=.):$", row->cells[0], ""));
    if (row->cells[1][0])
        add_item(reader, (struct item){row, NULL, "", row->cells[1], .audience = reader->audience});
    return true;
}

/* Otherwise, only a code, a text, and boxes for answers are plain enough without a header. */
static void read_bare_row(struct reader *reader, const struct line *row)
{
    size_t text_column = outline_matches("^" BOX "?$|" CODE, row->cells[0]);
    const char *code = text_column ? outline_without_boxes(reader->job, row->cells[0]) : "";
    const char *answers = "";
    bool is_plain = outline_cell(row, text_column)[0];
    for (size_t i = text_column + 1; i < row->cell_count; i++) {
        is_plain &= outline_matches(
            reader->job->kind == WF_MATERIAL_RATING ? ANSWER : "^" EMPTY_BOX "?$", row->cells[i]);
        if (outline_matches(BOX, row->cells[i]))
            outline_extend(reader->job, &answers, "|", row->cells[i]);
    }
    if (is_plain)
        check_box_words(reader->job, row, answers);
    if (is_plain)
        add_item(reader, (struct item){row, NULL, code, row->cells[text_column],
                                       .audience = reader->audience});
    else if (!reader->lacks_header || row[-1].type != LINE_ROW)
        problem_report(reader->job, row, TEXT_OUTLINE_NO_HEADER);
    reader->lacks_header |= !is_plain;
}

/* ---- other lines ---- */

/* Whether only plain lines lie between two headings. */
static bool is_in_plain_list(const struct line *line)
{
    const struct line *before = line, *after = line;
    while (before->type == LINE_TEXT)
        before--;
    while (after->type == LINE_TEXT)
        after++;
    return (before->type == LINE_HEADING ||
            (before->type == LINE_SHEET && after->type != LINE_HEADING)) &&
           after->type != LINE_ITEM && after->type != LINE_ROW &&
           !outline_matches(
               "^(?:instruc|directions|introduc|notes?$|about|read ?me|comments|thank)",
               before->text);
}

/* Whether a paragraph stands where the introduction or a section's guidance does. */
static bool introduces_items(const struct reader *reader, const struct line *line)
{
    if (!reader->group)
        return !reader->list.item_count && !reader->header;
    while (line->type == LINE_TEXT || line->type == LINE_TITLE)
        line++;
    return !reader->has_item && (line->type == LINE_ITEM || line->type == LINE_ROW);
}

static void read_text(struct reader *reader, const struct line *line)
{
    struct outline *job = reader->job;
    bool is_rating = job->kind == WF_MATERIAL_RATING;
    if (is_rating && outline_matches("^(?:overall, )?(?:do|would) you recommend", line->text))
        unused_report(job, line, TEXT_OUTLINE_RECOMMENDATION);
    else if (!reader->has_lists && is_in_plain_list(line) &&
             role_named(job, line->text) != COLUMN_TEXT)
        add_item(reader, (struct item){line, NULL, "", line->text, .audience = reader->audience});
    else if (!is_rating || !introduces_items(reader, line))
        unused_report(job, line, TEXT_OUTLINE_NO_ITEM);
    else if (outline_matches("confiden[tc]ial\\b|an[oó]n[yi]m|\\bwaive|not be (?:shared|shown)",
                             line->text))
        unused_report(job, line, TEXT_OUTLINE_PRIVACY);
    else if (!reader->group)
        outline_extend(job, &reader->list.introduction, "\n\n", line->text);
    else if (!strstr(reader->group->guidance, line->text))
        outline_extend(job, &reader->group->guidance, "\n\n", line->text);
}

static void read_line(struct reader *reader, const struct line *line)
{
    struct outline *job = reader->job;
    if (line->type == LINE_SHEET) {
        unsigned named =
            audience_named(line->text) ? audience_named(line->text) : audience_in_title(line->text);
        *reader = (struct reader){job, reader->list, .sheet = line, .has_lists = reader->has_lists,
                                  .audience = named ? named : EVERYONE};
    } else if (line->type == LINE_HEADING && audience_in_title(line->text) &&
               audience_named(line->text)) {
        reader->audience = audience_named(line->text);
        reader->group = NULL;
    } else if (line->type == LINE_HEADING && outline_matches(INSTRUCTIONS, line->text) &&
               line[1].type == LINE_TEXT) {
        reader->group = NULL;
    } else if (line->type == LINE_HEADING) {
        begin_group(reader, line, outline_replace(job, "(?<=.):$", line->text, ""));
    } else if (job->kind == WF_MATERIAL_RATING &&
               outline_matches("^(?:- )?1 ?=|^(?:score|value|points) \\|", line->whole)) {
        problem_report(job, line, TEXT_OUTLINE_SECOND_SCALE);
    } else if (job->kind == WF_MATERIAL_RATING && outline_is_answer_row(line)) {
        unused_report(job, line, TEXT_OUTLINE_ANSWER_ROW);
    } else if (line->type == LINE_ITEM) {
        add_item(reader, (struct item){line, NULL, "", outline_words(job, line),
                                       .audience = reader->audience});
    } else if (line->type == LINE_TEXT) {
        read_text(reader, line);
    } else if (reader->header && strcmp(line->whole, reader->header->whole) == 0) {
        return; /* Each section or page may repeat it. */
    } else if (names_section(reader, line)) {
        begin_group(reader, line, line->cells[0]);
    } else if (is_header(reader, line)) {
        read_header(reader, line);
    } else if (reader->header) {
        read_row(reader, line);
    } else if (!read_area_row(reader, line)) {
        read_bare_row(reader, line);
    }
}

/* A heading's guidance is left out with it. */
static void report_empty_group(struct outline *job, const struct item_group *group)
{
    unused_report(job, group->line, TEXT_OUTLINE_EMPTY_GROUP);
    for (const struct line *line = group->line; group->guidance[0] && line->type; line++) {
        if (line->type == LINE_TEXT && strstr(group->guidance, line->text))
            unused_report(job, line, TEXT_OUTLINE_NO_ITEM);
    }
}

struct item_list outline_items(struct outline *job, const char *field)
{
    const struct line *lines = outline_lines(job, field);
    struct reader reader = {job, .list.introduction = "", .audience = EVERYONE};
    size_t count = 0, listed = 0;
    for (; lines[count].type; count++)
        listed += lines[count].type == LINE_ITEM || lines[count].type == LINE_ROW;
    reader.has_lists = listed > 1;
    reader.list.groups = outline_keep(job, g_new0(struct item_group, count + 1));
    reader.list.items = outline_keep(job, g_new0(struct item, count + 1));
    for (const struct line *line = lines; line->type; line++) {
        if (!outline_skips(job, line))
            read_line(&reader, line);
    }
    for (size_t i = 0; i < reader.list.group_count; i++) {
        if (!reader.list.groups[i].item_count)
            report_empty_group(job, &reader.list.groups[i]);
    }
    if (!reader.list.item_count && !reader.lacks_header && (count || strcmp(field, "outline") == 0))
        problem_report(job, FIELD(field), TEXT_OUTLINE_NO_ITEMS);
    return reader.list;
}
