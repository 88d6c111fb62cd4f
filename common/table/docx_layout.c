/* Writes a Word document as an outline: "#" before a heading, a number or a dash before a list item, and "|" between
 * the cells of a table's row.  table_docx.c parses the XML and reads the words.  It reports the styles and the lists'
 * definitions first, and then each element of the body.  Word does not store an item's number, so the numbers are
 * counted here.  A short paragraph that is all bold counts as a heading. */
#include "table_zip.h"

enum { LEVELS = 9, CHAIN_MAX = 10, BOLD_HEADING_MAX = 120, NUMBER_MAX = 9999, ID_MAX = 64 };

/* What a style or a paragraph sets.  Numbers count from 1, so that 0 inherits. */
struct format {
    char style[ID_MAX], list[ID_MAX];
    int list_level, outline_level;
    int style_level; /* Word makes "List Bullet 2" the first level of a list of its own. */
    bool is_title, is_bold;
};

struct level {
    char numerals[ID_MAX], pattern[ID_MAX]; /* "lowerLetter", "%1)" */
    int start, number;
    bool has_start, has_begun;
};

/* Lists with the same definition share its numbers, unless one sets its own start. */
struct list {
    char definition[ID_MAX];
    struct level levels[LEVELS];
};

struct docx_layout {
    GHashTable *styles, *definitions, *lists;
    struct format *style; /* these three are being defined */
    struct list *list;
    struct level *level;
    struct format paragraph;
    bool is_run_bold, has_plain_run;
    unsigned table_depth, cells;
    int span;
    bool has_later_text;         /* beyond the row's first cell */
    GString *row, *row_as_lines; /* A row of one cell is only a frame around its paragraphs. */
    GString *outline;
};

struct docx_layout *docx_layout_new(GString *outline)
{
    struct docx_layout *layout = g_new0(struct docx_layout, 1);
    layout->styles = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    layout->definitions = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    layout->lists = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    layout->row = g_string_new(NULL);
    layout->row_as_lines = g_string_new(NULL);
    layout->outline = outline;
    return layout;
}

void docx_layout_free(struct docx_layout *layout)
{
    g_hash_table_destroy(layout->styles);
    g_hash_table_destroy(layout->definitions);
    g_hash_table_destroy(layout->lists);
    (void)g_string_free(layout->row, TRUE);
    (void)g_string_free(layout->row_as_lines, TRUE);
    g_free(layout);
}

/* ---- styles and lists ---- */

static int number_of(const char **attributes, const char *name, int max)
{
    gint64 number = g_ascii_strtoll(attribute(attributes, name), NULL, 10);
    return (int)CLAMP(number, 0, max);
}

static void copy_value(char to[static ID_MAX], const char **attributes)
{
    const char *value = attribute(attributes, "val");
    (void)g_strlcpy(to, strlen(value) < ID_MAX ? value : "", ID_MAX);
}

/* Finds or adds the definition with this ID.  It returns NULL once there are more than any real document has. */
static void *define(GHashTable *table, const char *id, size_t size)
{
    if (!g_hash_table_contains(table, id) && g_hash_table_size(table) < NUMBER_MAX)
        (void)g_hash_table_insert(table, g_strdup(id), g_malloc0(size));
    return g_hash_table_lookup(table, id);
}

static void read_format(struct format *format, const char *name, const char **attributes)
{
    const char *value = attribute(attributes, "val");
    if (is(name, "pStyle") || is(name, "basedOn"))
        copy_value(format->style, attributes);
    else if (is(name, "numId"))
        copy_value(format->list, attributes);
    else if (is(name, "ilvl"))
        format->list_level = 1 + number_of(attributes, "val", LEVELS - 1);
    else if (is(name, "outlineLvl"))
        format->outline_level = 1 + number_of(attributes, "val", LEVELS);
    if (!is(name, "pStyle") && !is(name, "name"))
        return;
    format->is_title = g_ascii_strcasecmp(value, "title") == 0;
    if (g_ascii_strncasecmp(value, "heading", strlen("heading")) == 0)
        format->outline_level = 1;
    if (value[0] && g_regex_match_simple("^list ?(bullet|number) ?[2-5]$", value,
                                         G_REGEX_CASELESS | G_REGEX_RAW, 0))
        format->style_level = value[strlen(value) - 1] - '0';
}

void docx_layout_style(struct docx_layout *layout, const char *name, const char **attributes)
{
    if (is(name, "style"))
        layout->style =
            define(layout->styles, attribute(attributes, "styleId"), sizeof *layout->style);
    else if (layout->style && is(name, "b"))
        layout->style->is_bold = is_on(attributes);
    else if (layout->style)
        read_format(layout->style, name, attributes);
}

void docx_layout_list(struct docx_layout *layout, const char *name, const char **attributes)
{
    if (is(name, "abstractNum")) {
        layout->list = define(layout->definitions, attribute(attributes, "abstractNumId"),
                              sizeof *layout->list);
    } else if (is(name, "num")) {
        layout->list = define(layout->lists, attribute(attributes, "numId"), sizeof *layout->list);
    } else if (layout->list && is(name, "abstractNumId")) {
        copy_value(layout->list->definition, attributes);
    } else if (layout->list && (is(name, "lvl") || is(name, "lvlOverride"))) {
        layout->level = &layout->list->levels[number_of(attributes, "ilvl", LEVELS - 1)];
    } else if (layout->level && (is(name, "start") || is(name, "startOverride"))) {
        layout->level->start = number_of(attributes, "val", NUMBER_MAX);
        layout->level->has_start = true;
    } else if (layout->level && is(name, "numFmt")) {
        copy_value(layout->level->numerals, attributes);
    } else if (layout->level && is(name, "lvlText")) {
        copy_value(layout->level->pattern, attributes);
    }
}

/* Fills what a format leaves unset from its style, and from the styles that this one is based on. */
static struct format inherited(const struct docx_layout *layout, struct format format)
{
    const struct format *style = g_hash_table_lookup(layout->styles, format.style);
    for (int i = 0; style && i < CHAIN_MAX; i++) {
        if (!format.list[0])
            memcpy(format.list, style->list, sizeof format.list);
        format.list_level = format.list_level ? format.list_level : style->list_level;
        format.outline_level = format.outline_level ? format.outline_level : style->outline_level;
        format.style_level = format.style_level ? format.style_level : style->style_level;
        format.is_title |= i == 0 && style->is_title;
        format.is_bold |= style->is_bold;
        style = g_hash_table_lookup(layout->styles, style->style);
    }
    return format;
}

static void add_numeral(GString *out, const char *numerals, int number)
{
    static const char *const ones[] = {"", "i", "ii", "iii", "iv", "v", "vi", "vii", "viii", "ix"};
    size_t start = out->len;
    if (g_str_has_suffix(numerals, "Letter") && number >= 1 && number <= 26)
        g_string_append_c(out, (char)('a' + number - 1));
    else if (g_str_has_suffix(numerals, "Roman") && number >= 1 && number < 40)
        g_string_append_printf(out, "%.*s%s", number / 10, "xxx", ones[number % 10]);
    else
        g_string_append_printf(out, "%d", number);
    for (size_t i = start; g_str_has_prefix(numerals, "upper") && i < out->len; i++)
        out->str[i] = g_ascii_toupper(out->str[i]);
}

/* Advances the number at level `index` for a new item, and makes the deeper levels start again. */
static void count_item(struct list *list, struct list *definition, int index)
{
    struct level *own = &list->levels[index], *shared = &definition->levels[index];
    if (own->has_start && !own->has_begun)
        shared->number = own->start;
    else if (shared->has_begun)
        shared->number++;
    else
        shared->number = shared->has_start ? shared->start : 1;
    own->has_begun = shared->has_begun = true;
    for (int i = index + 1; i < LEVELS; i++)
        definition->levels[i].has_begun = false;
}

void docx_layout_marker(struct docx_layout *layout, const char *id, int index, const char *bullet,
                        GString *out)
{
    struct list *list = g_hash_table_lookup(layout->lists, id);
    struct list *definition =
        list ? g_hash_table_lookup(layout->definitions, list->definition) : NULL;
    index = CLAMP(index, 0, LEVELS - 1);
    if (!id[0] || strcmp(id, "0") == 0)
        return;
    if (!definition) {
        g_string_append_printf(out, "%s ", bullet);
        return;
    }
    count_item(list, definition, index);
    const struct level *level =
        &(list->levels[index].pattern[0] ? list : definition)->levels[index];
    if (strcmp(level->numerals, "none") == 0)
        return;
    bool is_bullet = !level->pattern[0] || strcmp(level->numerals, "bullet") == 0;
    for (const char *at = is_bullet ? bullet : level->pattern; *at; at++) {
        if (at[0] == '%' && at[1] >= '1' && at[1] <= '9') {
            int other = *++at - '1';
            const struct level *counted = &definition->levels[other];
            add_numeral(out, (other == index ? level : counted)->numerals,
                        counted->has_begun ? counted->number : counted->start);
        } else {
            g_string_append_c(out, *at);
        }
    }
    g_string_append_c(out, ' ');
}

/* ---- the body ---- */

static void add_cells(struct docx_layout *layout, int count)
{
    for (int i = 0; i < count && layout->cells < WF_TABLE_COLUMNS_MAX; i++)
        g_string_append(layout->row, layout->cells++ ? "| " : "");
}

void docx_layout_begin(struct docx_layout *layout, const char *name, const char **attributes)
{
    if (is(name, "r")) {
        layout->is_run_bold = inherited(layout, layout->paragraph).is_bold;
    } else if (is(name, "b")) {
        layout->is_run_bold = is_on(attributes);
    } else if (is(name, "rStyle")) {
        const struct format *style =
            g_hash_table_lookup(layout->styles, attribute(attributes, "val"));
        layout->is_run_bold |= style && style->is_bold;
    } else if (is(name, "tbl")) {
        layout->table_depth++;
    } else if (layout->table_depth == 1 && is(name, "tc")) {
        add_cells(layout, MAX(layout->span, 1));
        layout->span = 1;
    } else if (layout->table_depth == 1 && is(name, "gridSpan")) {
        layout->span = number_of(attributes, "val", WF_TABLE_COLUMNS_MAX);
    } else if (layout->table_depth == 1 && is(name, "gridBefore")) {
        add_cells(layout, number_of(attributes, "val", WF_TABLE_COLUMNS_MAX));
    } else {
        read_format(&layout->paragraph, name, attributes);
    }
}

void docx_layout_text(struct docx_layout *layout, const char *text, size_t length)
{
    for (size_t i = 0; i < length && !layout->is_run_bold; i++)
        layout->has_plain_run |= g_ascii_isalnum(text[i]);
}

/* Writes a paragraph, whose text is not empty, as a title, a heading, a list item, or plain text.  An outline_level
 * above LEVELS is Word's "body text". */
static void add_line(struct docx_layout *layout, const struct format *format, const char *marker,
                     char *text)
{
    GString *out = layout->table_depth ? layout->row_as_lines : layout->outline;
    bool is_bold_heading = !layout->has_plain_run && marker[0] != '-' &&
                           strlen(text) <= BOLD_HEADING_MAX &&
                           !strchr(".?!,;", text[strlen(text) - 1]);
    int level = MAX(format->list_level, format->style_level);
    if (format->is_title)
        g_string_append_printf(out, "Title: %s\n\n", g_strdelimit(text, "\n", ' '));
    else if (is_bold_heading || (format->outline_level && format->outline_level <= LEVELS))
        g_string_append_printf(out, "\n# %s%s\n", marker, g_strdelimit(text, "\n", ' '));
    else if (marker[0])
        g_string_append_printf(out, "%*s%s%s\n", 2 * MAX(level - 1, 0), "", marker,
                               g_strdelimit(text, "\n", ' '));
    else
        g_string_append_printf(out, "\n%s\n\n", text);
}

bool docx_layout_paragraph(struct docx_layout *layout, GString *words)
{
    struct format format = inherited(layout, layout->paragraph);
    g_autoptr(GString) marker = g_string_new(NULL);
    g_auto(GStrv) parts = g_strsplit(words->str, "|", -1);
    g_autofree char *text = g_strstrip(g_strjoinv("\\|", parts));
    /* An empty paragraph may be a deleted one, but in a cell it numbers the row. */
    if (text[0] || layout->table_depth)
        docx_layout_marker(layout, format.list, format.list_level - 1, "-", marker);
    if (text[0])
        add_line(layout, &format, marker->str, text);
    if (layout->table_depth && (text[0] || marker->len)) {
        g_string_append_printf(layout->row, "%s%s ", marker->str, g_strdelimit(text, "\n", ' '));
        layout->has_later_text |= layout->cells > 1;
    }
    layout->paragraph = (struct format){0};
    layout->has_plain_run = layout->is_run_bold = false;
    g_string_truncate(words, 0);
    return layout->outline->len + layout->row->len <= WF_UNPACK_TEXT_MAX;
}

void docx_layout_end(struct docx_layout *layout, const char *name)
{
    if (is(name, "tbl") && layout->table_depth && --layout->table_depth == 0)
        g_string_append_c(layout->outline, '\n');
    if (!is(name, "tr") || layout->table_depth != 1)
        return;
    /* A row becomes ordinary lines if it has one cell, or only a heading in its first.  Any other row with text
     * becomes one line of cells. */
    if (layout->cells == 1 ||
        (!layout->has_later_text && g_str_has_prefix(layout->row_as_lines->str, "\n# ")))
        g_string_append(layout->outline, layout->row_as_lines->str);
    else if (layout->row_as_lines->len)
        g_string_append_printf(layout->outline, "%s\n", layout->row->str);
    g_string_truncate(layout->row, 0);
    g_string_truncate(layout->row_as_lines, 0);
    layout->cells = 0;
    layout->span = 0;
    layout->has_later_text = false;
}
