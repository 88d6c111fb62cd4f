/* Writes a Word document as an outline: "#" before a heading, a number or a dash before a list item, and "|" between
 * the cells of a table's row.  table_docx.c parses the XML and reads the words.  It reports the styles and the lists'
 * definitions first, and then each element of the body.  Word does not store an item's number, so the numbers are
 * counted here.  A short paragraph that is all bold counts as a heading.
 *
 * An essay gets only its items' numbers from here, by the plainest of the rules. */
#include "table_docx.h"

enum {
    LEVELS = 9,
    CHAIN_MAX = 10,
    BOLD_HEADING_MAX = 120,
    NUMBER_MAX = 9999,
    ID_MAX = DOCX_ID_MAX
};

/* What a style or a paragraph sets.  Numbers count from 1, so that 0 inherits. */
struct format {
    char style[ID_MAX], list[ID_MAX];
    int list_level, outline_level;
    int style_level; /* Word makes "List Bullet 2" the first level of a list of its own. */
    bool is_title, is_bold;
};

struct level {
    char numerals[ID_MAX], pattern[ID_MAX]; /* "lowerLetter", "%1)" */
    char style[ID_MAX],
        font[ID_MAX]; /* the paragraph style that has this level, and a bullet's font */
    int start, number;
    int kept_from; /* 1 + the first level whose items do not make this one start again, or 0 */
    bool has_start, has_begun, is_legal, is_unclear;
    bool restarts; /* Its list does not go on from the numbers of another one. */
};

/* Lists with the same definition share its numbers, unless one sets its own start. */
struct list {
    char definition[ID_MAX];
    char style[ID_MAX]; /* A definition may only point to the list of a list style. */
    struct level levels[LEVELS];
    bool has_item;
};

/* A table is written both as rows and as areas with their items, until its end shows which it is. */
struct areas {
    GString *lines, *name, *items; /* The last two are this row's. */
    size_t start;                  /* of the table in the outline */
    unsigned rows, item_count;
    bool is_ruled_out, has_list, is_header, is_merged;
};

struct docx_layout {
    bool as_outline, has_doubt;
    struct level notes[2], *note; /* footnotes and endnotes */
    struct areas areas;
    GHashTable *styles, *definitions, *lists;
    struct format *style; /* these three are being defined */
    struct list *list;
    struct level *level;
    struct format paragraph;
    bool is_run_bold, has_plain_run, has_bold_run;
    char last;         /* of the paragraph's own words, without a link's address or a note's mark */
    bool may_be_gone;  /* Some of the paragraph is deleted or hidden, or it ends a section. */
    bool is_continued; /* This cell is merged with the one above. */
    unsigned table_depth, cells;
    int span;
    bool has_later_text;         /* beyond the row's first cell */
    GString *row, *row_as_lines; /* A row of one cell is only a frame around its paragraphs. */
    GString *outline;
};

struct docx_layout *docx_layout_new(GString *outline, bool as_outline)
{
    struct docx_layout *layout = g_new0(struct docx_layout, 1);
    layout->styles = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    layout->definitions = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    layout->lists = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    layout->row = g_string_new(NULL);
    layout->row_as_lines = g_string_new(NULL);
    layout->areas.lines = g_string_new(NULL);
    layout->areas.name = g_string_new(NULL);
    layout->areas.items = g_string_new(NULL);
    layout->outline = outline;
    layout->as_outline = as_outline;
    layout->notes[0] = (struct level){"decimal", .start = 1};
    layout->notes[1] = (struct level){"lowerRoman", .start = 1};
    return layout;
}

void docx_layout_free(struct docx_layout *layout)
{
    g_hash_table_destroy(layout->styles);
    g_hash_table_destroy(layout->definitions);
    g_hash_table_destroy(layout->lists);
    (void)g_string_free(layout->row, TRUE);
    (void)g_string_free(layout->row_as_lines, TRUE);
    (void)g_string_free(layout->areas.lines, TRUE);
    (void)g_string_free(layout->areas.name, TRUE);
    (void)g_string_free(layout->areas.items, TRUE);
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

/* Reads the settings of a level that only an outline follows. */
static void read_level(struct level *level, const char *name, const char **attributes)
{
    if (is(name, "pStyle"))
        copy_value(level->style, attributes);
    else if (is(name, "rFonts"))
        (void)g_strlcpy(level->font, attribute(attributes, "ascii"), ID_MAX);
    else if (is(name, "startOverride"))
        level->restarts = true;
    else if (is(name, "isLgl"))
        level->is_legal = is_on(attributes);
    else if (is(name, "lvlRestart"))
        level->kept_from = 1 + number_of(attributes, "val", LEVELS);
    else if (is(name, "numFmt") || is(name, "lvlText"))
        level->is_unclear |=
            attribute(attributes, "format")[0] || strlen(attribute(attributes, "val")) >= ID_MAX;
}

void docx_layout_list(struct docx_layout *layout, const char *name, const char **attributes)
{
    if (layout->as_outline && layout->level)
        read_level(layout->level, name, attributes);
    if (layout->as_outline && layout->list && is(name, "numStyleLink")) {
        copy_value(layout->list->style, attributes);
    } else if (is(name, "abstractNum")) {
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

/* The notes are numbered through the whole text, so those that Word numbers by page or section are unclear. */
void docx_layout_section(struct docx_layout *layout, const char *name, const char **attributes)
{
    if (is(name, "footnotePr") || is(name, "endnotePr"))
        layout->note = &layout->notes[is(name, "endnotePr")];
    else if (layout->note && is(name, "numFmt"))
        copy_value(layout->note->numerals, attributes);
    else if (layout->note && is(name, "numStart"))
        layout->note->start = number_of(attributes, "val", NUMBER_MAX);
    else if (layout->note && is(name, "numRestart"))
        layout->note->is_unclear |= strcmp(attribute(attributes, "val"), "continuous") != 0;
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

static void add_roman(GString *out, int number)
{
    static const char *const signs[] = {"m",  "cm", "d",  "cd", "c",  "xc", "l",
                                        "xl", "x",  "ix", "v",  "iv", "i"};
    static const int values[] = {1000, 900, 500, 400, 100, 90, 50, 40, 10, 9, 5, 4, 1};
    for (size_t i = 0; i < G_N_ELEMENTS(values); i++) {
        for (; number >= values[i]; number -= values[i])
            g_string_append(out, signs[i]);
    }
}

/* A format that is not known gives digits, and a doubt. */
static void add_numeral(struct docx_layout *layout, GString *out, const char *numerals, int number)
{
    static const char *const endings[] = {"th", "st", "nd", "rd"};
    size_t start = out->len;
    bool is_full = layout->as_outline;
    if (g_str_has_suffix(numerals, "Letter") && number >= 1 && number <= (is_full ? 26 * 9 : 26)) {
        for (int i = 0; i <= (number - 1) / 26; i++)
            g_string_append_c(out, (char)('a' + (number - 1) % 26));
    } else if (g_str_has_suffix(numerals, "Roman") && number >= 1 &&
               number < (is_full ? 4000 : 40)) {
        add_roman(out, number);
    } else if (is_full && is(numerals, "decimalZero")) {
        g_string_append_printf(out, "%02d", number);
    } else if (is_full && is(numerals, "ordinal")) {
        g_string_append_printf(out, "%d%s", number,
                               endings[number % 10 > 3 || number / 10 % 10 == 1 ? 0 : number % 10]);
    } else if (!is_full || !(is(numerals, "none") || is(numerals, "bullet"))) {
        g_string_append_printf(out, "%d", number);
        layout->has_doubt |= numerals[0] && !is(numerals, "decimal");
    }
    for (size_t i = start; g_str_has_prefix(numerals, "upper") && i < out->len; i++)
        out->str[i] = g_ascii_toupper(out->str[i]);
}

static struct list *definition_of(const struct docx_layout *layout, const struct list *list)
{
    for (int i = 0; list && i < CHAIN_MAX; i++) {
        struct list *definition = g_hash_table_lookup(layout->definitions, list->definition);
        if (!definition || !definition->style[0] || definition->levels[0].numerals[0])
            return definition;
        const struct format *style = g_hash_table_lookup(layout->styles, definition->style);
        list = style ? g_hash_table_lookup(layout->lists, style->list) : NULL;
    }
    return NULL;
}

/* A list may replace a level of its definition. */
static const struct level *level_of(const struct list *list, const struct list *definition,
                                    int index)
{
    return &(list->levels[index].pattern[0] ? list : definition)->levels[index];
}

/* Advances the number at level `index` for a new item, and makes the deeper levels start again. */
static void count_item(struct docx_layout *layout, struct list *list, struct list *definition,
                       int index)
{
    struct level *own = &list->levels[index], *shared = &definition->levels[index];
    int next = shared->has_begun                         ? shared->number + 1
               : shared->has_start || layout->as_outline ? shared->start
                                                         : 1;
    bool starts = layout->as_outline ? !shared->has_begun || (own->restarts && !own->has_begun)
                                     : !own->has_begun;
    shared->number = own->has_start && starts ? own->start : next;
    /* LibreOffice takes a list's own start only for its first item, so a later one may not be what the author saw. */
    layout->has_doubt |= own->restarts && list->has_item && shared->number != next;
    own->has_begun = shared->has_begun = true;
    for (int i = index + 1; i < LEVELS; i++) {
        int kept_from = level_of(list, definition, i)->kept_from;
        definition->levels[i].has_begun &= kept_from && index + 1 >= kept_from;
    }
}

/* A bullet that looks like a check box is one. */
static const char *bullet_of(const struct level *level, const char *bullet)
{
    gunichar shown = docx_symbol(level->font, g_utf8_get_char(level->pattern));
    return shown && g_utf8_strchr("☐□❑❏❒◻", -1, shown) ? "☐"
           : shown && g_utf8_strchr("☒☑", -1, shown)   ? "☒"
                                                       : bullet;
}

/* Counts a paragraph of a list, and appends its number or its bullet.  Where only a style puts it in the list, the
 * level that names this style is stored in `format`. */
static void add_marker(struct docx_layout *layout, struct format *format, const char *bullet,
                       GString *out)
{
    struct list *list = g_hash_table_lookup(layout->lists, format->list),
                *definition = definition_of(layout, list);
    if (!format->list[0] || strcmp(format->list, "0") == 0)
        return;
    if (!definition) {
        layout->has_doubt |= list != NULL;
        g_string_append_printf(out, "%s ", bullet);
        return;
    }
    const char *style = format->style;
    for (int i = 0; !format->list_level && style[0] && i < CHAIN_MAX; i++) {
        const struct format *defined = g_hash_table_lookup(layout->styles, style);
        for (int k = 0; k < LEVELS; k++)
            format->list_level = strcmp(level_of(list, definition, k)->style, style) == 0
                                     ? k + 1
                                     : format->list_level;
        style = defined ? defined->style : "";
    }
    int index = CLAMP(format->list_level - 1, 0, LEVELS - 1);
    /* Word counts a level that was skipped, so that 2 follows an opening 1.1. */
    for (int i = 0; layout->as_outline && i < index; i++) {
        if (!definition->levels[i].has_begun)
            count_item(layout, list, definition, i);
    }
    count_item(layout, list, definition, index);
    list->has_item = true;
    const struct level *level = level_of(list, definition, index);
    size_t start = out->len;
    layout->has_doubt |= level->is_unclear;
    if (is(level->numerals, "none") && (!layout->as_outline || !level->pattern[0]))
        return;
    if (!level->pattern[0] || is(level->numerals, "bullet")) {
        g_string_append_printf(out, "%s ", layout->as_outline ? bullet_of(level, bullet) : bullet);
        return;
    }
    for (const char *at = level->pattern; *at; at++) {
        if (at[0] == '%' && at[1] >= '1' && at[1] <= '9') {
            int other = *++at - '1';
            const struct level *counted = &definition->levels[other];
            const char *numerals =
                (layout->as_outline || other == index ? level_of(list, definition, other) : counted)
                    ->numerals;
            add_numeral(layout, out,
                        level->is_legal && !is(numerals, "decimalZero") ? "decimal" : numerals,
                        counted->has_begun ? counted->number : counted->start);
        } else {
            g_string_append_c(out, *at);
        }
    }
    if (out->len > start)
        g_string_append_c(out, ' ');
}

void docx_layout_item(struct docx_layout *layout, const char *style, const char *id, int index,
                      GString *out)
{
    struct format format = {.list_level = id[0] ? index + 1 : 0};
    (void)g_strlcpy(format.style, style, ID_MAX);
    (void)g_strlcpy(format.list, id, ID_MAX);
    if (style[0])
        format = inherited(layout, format);
    add_marker(layout, &format, "•", out);
}

void docx_layout_note(struct docx_layout *layout, bool is_endnote, GString *out)
{
    struct level *notes = &layout->notes[is_endnote];
    layout->has_doubt |= notes->is_unclear && notes->number == 1;
    g_string_append_c(out, '[');
    add_numeral(layout, out, notes->numerals, notes->start + notes->number++);
    g_string_append_c(out, ']');
}

bool docx_layout_doubts(struct docx_layout *layout)
{
    bool has_doubt = layout->has_doubt;
    layout->has_doubt = false;
    return has_doubt;
}

/* ---- a table of areas and their items ---- */

static bool matches(const char *pattern, const char *text)
{
    return g_regex_match_simple(pattern, text, G_REGEX_CASELESS, 0);
}

static void add_to_area(struct docx_layout *layout, int level, const char *marker, const char *text)
{
    struct areas *areas = &layout->areas;
    if (layout->cells == 1) {
        g_string_append_printf(areas->name, "%s%s%s", areas->name->len ? " " : "",
                               marker[0] == '-' ? "" : marker, text);
        return;
    }
    g_string_append_printf(areas->items, "%*s%s%s\n", 2 * MAX(level - 1, 0), "",
                           marker[0] ? marker : "- ", text);
    areas->item_count++;
    areas->is_header |= !layout->has_plain_run;
}

/* Writes a first row that names the columns, and returns whether it is one.  It stays a row only if the outline knows
 * its name for areas.  Some names show that the table has its items on the left. */
static bool add_column_names(struct docx_layout *layout)
{
    struct areas *areas = &layout->areas;
    const char *left = areas->name->str, *right = areas->items->str;
    if (areas->rows++ || areas->item_count != 1 || areas->is_merged)
        return false;
    areas->is_ruled_out =
        matches("^(?:[ií]tem|question|statement|criteri\\w+)s?$", left) ||
        matches("^- (?:categor\\w+|age.lines?|applies to|notes?|comments?)$", right);
    if (matches("^(?:competency |core )?(?:[aá]rea|domain|dominio|section|sección)s?(?: name| of "
                "expertise)?:?$",
                left))
        g_string_append_printf(areas->lines, "%s\n", layout->row->str);
    else if (areas->is_header)
        g_string_append_printf(areas->lines, "\n%s – %s\n", left, right + strspn(right, " -"));
    else
        return areas->is_ruled_out;
    return true;
}

/* An area has a short name that is no sentence and no code, and its items are words and not answers to choose from. */
static void end_area(struct docx_layout *layout)
{
    struct areas *areas = &layout->areas;
    const char *name = areas->name->str;
    areas->is_ruled_out |= layout->cells > 2 || layout->row->len > WF_UNPACK_TEXT_MAX / 8;
    if (layout->cells == 1 || areas->is_ruled_out) {
        g_string_append(areas->lines, areas->is_ruled_out ? "" : layout->row_as_lines->str);
    } else if (!add_column_names(layout)) {
        areas->is_ruled_out = (name[0] && !matches("^(?=.*\\pL{4}).{1,80}(?<![.?!,;])$", name)) ||
                              matches("(?m)[☐☒□○]|____|^\\PL+$", areas->items->str);
        areas->has_list |= name[0] && (areas->item_count > 1 || areas->is_merged);
        g_string_append_printf(areas->lines, "%s%s%s%s", name[0] ? "\n# " : "", name,
                               name[0] ? "\n" : "", areas->items->str);
    }
    g_string_truncate(areas->name, 0);
    g_string_truncate(areas->items, 0);
    areas->item_count = 0;
    areas->is_header = areas->is_merged = false;
}

static void end_table(struct docx_layout *layout)
{
    struct areas *areas = &layout->areas;
    if (areas->has_list && !areas->is_ruled_out)
        g_string_append(g_string_truncate(layout->outline, areas->start), areas->lines->str);
    g_string_append_c(layout->outline, '\n');
    *areas =
        (struct areas){g_string_truncate(areas->lines, 0), areas->name, areas->items, .rows = 0};
}

/* ---- the body ---- */

static void add_cells(struct docx_layout *layout, int count)
{
    for (int i = 0; i < count && layout->cells < WF_TABLE_COLUMNS_MAX; i++)
        g_string_append(layout->row, layout->cells++ ? "| " : "");
}

bool docx_layout_in_table(const struct docx_layout *layout)
{
    return layout->table_depth > 0;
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
        if (layout->table_depth++)
            layout->areas.is_ruled_out = true;
        else
            layout->areas.start = layout->outline->len;
    } else if (is(name, "del") || is(name, "moveFrom") || is(name, "vanish") ||
               is(name, "sectPr")) {
        layout->may_be_gone |= is_on(attributes);
    } else if (is(name, "tblHeader")) {
        layout->areas.is_header = is_on(attributes);
    } else if (is(name, "vMerge")) {
        layout->is_continued = strcmp(attribute(attributes, "val"), "restart") != 0;
        layout->areas.is_merged |= layout->cells == 1;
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
    for (const char *at = text; at < text + length; at = g_utf8_next_char(at)) {
        if (g_unichar_isalnum(g_utf8_get_char(at)))
            *(layout->is_run_bold ? &layout->has_bold_run : &layout->has_plain_run) = true;
        if (!g_ascii_isspace(*at))
            layout->last = *at;
    }
}

/* Writes a paragraph, whose text is not empty, as a title, a heading, a list item, or plain text.  An outline_level
 * above LEVELS is Word's "body text". */
static void add_line(struct docx_layout *layout, const struct format *format, const char *marker,
                     char *text)
{
    GString *out = layout->table_depth ? layout->row_as_lines : layout->outline;
    bool is_box = g_str_has_prefix(marker, "☐") || g_str_has_prefix(marker, "☒");
    bool is_bold_heading = layout->has_bold_run && !layout->has_plain_run && marker[0] != '-' &&
                           !is_box && strlen(text) <= BOLD_HEADING_MAX &&
                           !strchr(".?!,;", layout->last);
    int level = MAX(format->list_level, format->style_level);
    if (format->is_title)
        g_string_append_printf(out, "Title: %s%s\n\n", marker[0] == '-' ? "" : marker,
                               g_strdelimit(text, "\n", ' '));
    else if (is_bold_heading || (format->outline_level && format->outline_level <= LEVELS))
        g_string_append_printf(out, "\n# %s%s\n", marker, g_strdelimit(text, "\n", ' '));
    else if (marker[0] && !is_box)
        g_string_append_printf(out, "%*s%s%s\n", 2 * MAX(level - 1, 0), "", marker,
                               g_strdelimit(text, "\n", ' '));
    else
        g_string_append_printf(out, "\n%s%s\n\n", marker, text);
}

void docx_layout_run_on(struct docx_layout *layout)
{
    layout->paragraph = (struct format){0};
}

bool docx_layout_paragraph(struct docx_layout *layout, GString *words)
{
    struct format format = inherited(layout, layout->paragraph);
    g_autoptr(GString) marker = g_string_new(NULL);
    g_auto(GStrv) parts = g_strsplit(words->str, "|", -1);
    g_autofree char *text = g_strstrip(g_strjoinv("\\|", parts));
    /* Word numbers an empty paragraph too, unless that is gone. */
    if (text[0] || !(layout->may_be_gone || layout->is_continued))
        add_marker(layout, &format, "-", marker);
    bool has_number = marker->len && marker->str[0] != '-';
    if (text[0])
        add_line(layout, &format, marker->str, text);
    else if (has_number)
        g_string_append_printf(layout->table_depth ? layout->row_as_lines : layout->outline,
                               "\n%s\n\n", marker->str);
    if (layout->table_depth && (text[0] || has_number))
        add_to_area(layout, format.list_level, marker->str, g_strdelimit(text, "\n", ' '));
    if (layout->table_depth && (text[0] || marker->len)) {
        g_string_append_printf(layout->row, "%s%s ", marker->str, g_strdelimit(text, "\n", ' '));
        layout->has_later_text |= layout->cells > 1;
    }
    layout->paragraph = (struct format){0};
    layout->has_plain_run = layout->has_bold_run = layout->is_run_bold = layout->may_be_gone =
        false;
    return layout->outline->len + layout->row->len <= WF_UNPACK_TEXT_MAX;
}

void docx_layout_end(struct docx_layout *layout, const char *name)
{
    if (is(name, "tbl") && layout->table_depth && --layout->table_depth == 0)
        end_table(layout);
    layout->is_continued &= !is(name, "tc");
    if (!is(name, "tr") || layout->table_depth != 1)
        return;
    end_area(layout);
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
