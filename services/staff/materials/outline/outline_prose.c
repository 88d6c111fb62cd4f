/* Converts an outline into the text of a Code of Ethics or an Endorsement Agreement, in the format that wf_ethics.c
 * parses.  A Spanish version must have as many headings, paragraphs, and list items as the English one. */
#include "outline.h"

#include "wf_ethics.h"

struct shape {
    size_t headings, items, paragraphs;
};

/* The lines that have a blank, or those that have a box.  A paper form has dozens, so they share one notice. */
struct unusable {
    const struct line *first;
    const char *others; /* their numbers */
};

static void note_if_present(struct outline *job, struct unusable *lines, const char *pattern,
                            const struct line *line)
{
    if (!outline_matches(pattern, line->text))
        return;
    if (lines->first)
        outline_extend(job, &lines->others, ", ", wf_number(line->number));
    else
        lines->first = line;
}

static void report_unusable(struct outline *job, const struct unusable *lines, const char *text)
{
    if (lines->first)
        notice_report(job, lines->first,
                      lines->others[0] ? outline_join(job, text, " ", TEXT_OUTLINE_ALSO_IN) : text,
                      {"lines", lines->others});
}

/* The published format has no tables, so a row becomes a list item. */
static const char *row_as_item(struct outline *job, const struct line *row)
{
    const char *cells = "";
    for (size_t i = 0; i < row->cell_count; i++)
        outline_extend(job, &cells, " – ", row->cells[i]);
    return outline_format(job, "- %s", cells);
}

static struct shape write_prose(struct outline *job, const char *box, const char *title,
                                GString *out)
{
    struct shape shape = {0};
    struct unusable blanks = {.others = ""}, boxes = {.others = ""};
    enum line_type before = LINE_END;
    g_string_append_printf(out, "Version: draft\nTitle: %s\n\n",
                           outline_title(job, title, WF_ETHICS_TITLE));
    size_t start = out->len;
    for (const struct line *line = outline_lines(job, box); line->type; line++) {
        if (outline_skips(job, line))
            continue;
        note_if_present(job, &blanks, "___", line);
        note_if_present(job, &boxes, BOX, line);
        bool is_heading = line->type == LINE_HEADING || line->type == LINE_SHEET,
             is_item = line->type == LINE_ITEM || line->type == LINE_ROW;
        if (before && !(is_item && before == line->type))
            g_string_append_c(out, '\n');
        g_string_append_printf(out, "%*s%s%s\n", 2 * line->level, "", is_heading ? "# " : "",
                               line->type == LINE_ROW ? row_as_item(job, line)
                                                      : outline_words(job, line));
        shape.headings += is_heading;
        shape.items += is_item;
        shape.paragraphs += !is_heading && !is_item;
        before = line->type;
    }
    report_unusable(job, &blanks, TEXT_OUTLINE_BLANK);
    report_unusable(job, &boxes, TEXT_OUTLINE_BOX);
    if (!shape.items && !shape.paragraphs)
        problem_report(job, FIELD(box), TEXT_OUTLINE_NO_TEXT);
    (void)outline_check_length(job, FIELD(box), TEXT_OUTLINE_THE_TEXT, out->str + start,
                               WF_ETHICS_TEXT);
    return shape;
}

void outline_prose(struct outline *job)
{
    struct shape english = write_prose(job, "outline", "title", job->text);
    outline_count(job, english.headings, "heading", "headings");
    outline_count(job, english.paragraphs, "paragraph", "paragraphs");
    outline_count(job, english.items, "list item", "list items");
    if (!outline_has_spanish(job))
        return;
    struct shape spanish = write_prose(job, "spanish", "spanishTitle", job->spanish);
    (void)outline_check_same(job, FIELD("spanish"), "headings", english.headings, spanish.headings);
    (void)outline_check_same(job, FIELD("spanish"), "paragraphs", english.paragraphs,
                             spanish.paragraphs);
    (void)outline_check_same(job, FIELD("spanish"), "list items", english.items, spanish.items);
}
