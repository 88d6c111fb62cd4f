/* Writes the text of a Code of Ethics or an Endorsement Agreement as HTML or as plain text.  The source has a small
 * markup: "#" begins a heading, a bullet or a number begins a list item, indentation nests lists, and an empty line
 * ends a paragraph. */
#include "wf_ethics_text.h"

#include <glib.h>
#include <string.h>

enum { DEPTH_MAX = 9, UNDERLINE_MIN = 3, UNDERLINE_MAX = 40 };

/* Its groups are the number, unless the item has a bullet, and the text. */
static const char item_pattern[] =
    "^ *(?:[-*•]|(\\(?(?:\\d{1,3}|([a-z])\\2?|[ivx]+)[.)]|\\d{1,3}(?:\\.\\d{1,3})+[.)]?)) +(\\S.*)";
enum { GROUP_NUMBER = 1, GROUP_TEXT = 3 };

/* The words of a heading, or NULL if the line is none. */
static const char *heading_of(const char *line)
{
    const char *space = line + strspn(line, "#"), *words = space + strspn(space, " ");
    return space > line && words > space && *words ? words : NULL;
}

struct writer {
    struct wf_buffer *html;
    const GRegex *item;
    int level;
    bool in_paragraph, follows_gap;
    size_t depth;
    struct list {
        size_t indent;
        bool is_numbered;
    } lists[DEPTH_MAX]; /* those that are open, each within an open item */
};

static void write_text(struct writer *writer, const char *before, const char *text)
{
    g_autofree char *escaped = g_markup_escape_text(text, -1);
    wf_buffer_text(writer->html, before);
    wf_buffer_text(writer->html, escaped);
}

/* Ends the paragraph, and the lists beyond this depth. */
static void close_to(struct writer *writer, size_t depth)
{
    if (writer->in_paragraph)
        wf_buffer_text(writer->html, "</p>\n");
    writer->in_paragraph = false;
    while (writer->depth > depth)
        wf_buffer_text(writer->html, writer->lists[--writer->depth].is_numbered ? "</li></ol>\n"
                                                                                : "</li></ul>\n");
}

/* Writes a list item, and opens or closes lists as its indentation requires.  `number` is "" for a bullet.  A number
 * is written as text, and the browser does not count, because clauses refer to each other by the author's numbers. */
static void write_item(struct writer *writer, size_t indent, const char *number, const char *text)
{
    struct list list = {indent, number[0] != '\0'};
    size_t outer = 0;
    while (outer < MIN(writer->depth, DEPTH_MAX - 1) && writer->lists[outer].indent < indent)
        outer++;
    if (outer < writer->depth && writer->lists[outer].is_numbered == list.is_numbered) {
        close_to(writer, outer + 1);
        wf_buffer_text(writer->html, "</li>\n<li>");
    } else {
        close_to(writer, outer);
        wf_buffer_text(writer->html, list.is_numbered ? "<ol><li>" : "<ul><li>");
    }
    writer->lists[outer] = list;
    writer->depth = outer + 1;
    if (list.is_numbered)
        wf_buffer_format(writer->html, "<span>%s</span> ", number);
    write_text(writer, "", text);
}

/* Whether an item can be the first of a list: it has a bullet, or a number such as "1.", "a)", or "(i)".  Only such
 * an item interrupts a paragraph, because a wrapped sentence can put "18." at the start of a line. */
static bool begins_list(const char *number)
{
    return !number[0] || g_regex_match_simple("^\\(?[1aAiI][.)]$", number, 0, 0);
}

static void write_line(struct writer *writer, const char *line)
{
    g_autoptr(GMatchInfo) match = NULL;
    bool is_item = g_regex_match(writer->item, line, 0, &match);
    g_autofree char *number = is_item ? g_match_info_fetch(match, GROUP_NUMBER) : NULL;
    if (heading_of(line)) {
        close_to(writer, 0);
        wf_buffer_format(writer->html, "<h%d>", writer->level);
        write_text(writer, "", heading_of(line));
        wf_buffer_format(writer->html, "</h%d>\n", writer->level);
    } else if (is_item && (!writer->in_paragraph || writer->follows_gap || begins_list(number))) {
        g_autofree char *text = g_match_info_fetch(match, GROUP_TEXT);
        write_item(writer, strspn(line, " "), number, text);
    } else if (!writer->follows_gap && (writer->in_paragraph || writer->depth > 0)) {
        write_text(writer, "\n", line);
    } else {
        close_to(writer, 0);
        write_text(writer, "<p>", line);
        writer->in_paragraph = true;
    }
}

void wf_ethics_html(const struct wf_ethics *code, int level, struct wf_buffer *html)
{
    g_autoptr(GRegex) item = g_regex_new(item_pattern, G_REGEX_CASELESS, 0, NULL);
    g_auto(GStrv) lines = g_strsplit(code->text, "\n", -1);
    struct writer writer = {.html = html, .item = item, .level = level};
    wf_buffer_format(html, "<div class=\"signed-text\" lang=\"%s\">",
                     code == code->material->spanish ? "es" : "en");
    for (char **line = lines; *line; line++) {
        bool is_gap = !g_strchomp(*line)[0];
        if (!is_gap)
            write_line(&writer, *line);
        writer.follows_gap = is_gap;
    }
    close_to(&writer, 0);
    wf_buffer_text(html, "</div>");
}

void wf_ethics_plain(const struct wf_ethics *code, struct wf_buffer *text)
{
    g_auto(GStrv) lines = g_strsplit(code->text, "\n", -1);
    for (size_t i = 0; lines[i] && lines[i + 1]; i++) {
        const char *heading = heading_of(lines[i]);
        if (!heading) {
            wf_buffer_format(text, "%s\n", lines[i]);
            continue;
        }
        size_t width = (size_t)g_utf8_strlen(heading, -1);
        g_autofree char *underline = g_strnfill(CLAMP(width, UNDERLINE_MIN, UNDERLINE_MAX), '=');
        wf_buffer_format(text, "%s%s\n%s\n", i > 0 && lines[i - 1][0] ? "\n" : "", heading,
                         underline);
    }
}
