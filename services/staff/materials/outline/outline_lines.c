/* Splits an outline, the text that someone typed or uploaded for a material, into lines by type: title, sheet, heading,
 * table row, list item, or plain text.  The array from outline_lines() has a LINE_END before its first line and after
 * its last, so callers may look at line[-1] and line[1].
 *
 * The helpers for text and patterns leave their results with the job, which outline_close() frees.  Patterns ignore
 * case and are cached by address, so each must be a constant. */
#include "outline.h"

#include "wf_validate.h"

enum { LEVEL_MAX = 8 };

struct outline outline_open(enum wf_material_kind kind, const json_t *typed)
{
    return (struct outline){.kind = kind,
                            .typed = typed,
                            .problems = json_array(),
                            .unused = json_array(),
                            .notices = json_array(),
                            .counts = json_array(),
                            .text = g_string_new(NULL),
                            .spanish = g_string_new(NULL),
                            .memory = g_ptr_array_new_with_free_func(g_free)};
}

void outline_close(struct outline *job)
{
    json_decref(job->problems);
    json_decref(job->unused);
    json_decref(job->notices);
    json_decref(job->counts);
    (void)g_string_free(job->text, TRUE);
    (void)g_string_free(job->spanish, TRUE);
    g_ptr_array_unref(job->memory);
}

void *outline_keep(struct outline *job, void *memory)
{
    g_ptr_array_add(job->memory, memory);
    return memory;
}

const char *outline_join(struct outline *job, const char *first, const char *separator,
                         const char *second)
{
    return outline_format(job, "%s%s%s", first, first[0] && second[0] ? separator : "", second);
}

void outline_extend(struct outline *job, const char **text, const char *separator, const char *more)
{
    const char *old = *text;
    *text = outline_join(job, old, separator, more);
    (void)g_ptr_array_remove_fast(job->memory, (void *)old);
}

/* ---- patterns ---- */

/* Each pattern is compiled once, since most run on every line or cell. */
static const GRegex *compiled(const char *pattern)
{
    static GMutex lock;
    static GHashTable *all;
    g_mutex_lock(&lock);
    if (!all)
        all = g_hash_table_new(NULL, NULL);
    GRegex *regex = g_hash_table_lookup(all, pattern);
    if (!regex) {
        regex = g_regex_new(pattern, G_REGEX_CASELESS, 0, NULL);
        WF_ASSERT(regex);
        (void)g_hash_table_insert(all, (void *)pattern, regex);
    }
    g_mutex_unlock(&lock);
    return regex;
}

bool outline_matches(const char *pattern, const char *text)
{
    return g_regex_match(compiled(pattern), text, 0, NULL);
}

const char *outline_capture(struct outline *job, const char *pattern, const char *text, int group)
{
    g_autoptr(GMatchInfo) match = NULL;
    if (!g_regex_match(compiled(pattern), text, 0, &match))
        return NULL;
    char *found = g_match_info_fetch(match, group);
    return found ? outline_keep(job, found) : "";
}

char *outline_replace(struct outline *job, const char *pattern, const char *text, const char *with)
{
    char *replaced = g_regex_replace(compiled(pattern), text, -1, 0, with, 0, NULL);
    return outline_keep(job, replaced ? replaced : g_strdup(text));
}

char **outline_split(struct outline *job, const char *pattern, const char *text)
{
    char **parts = g_regex_split(compiled(pattern), text, 0);
    for (char **part = parts; *part; part++)
        (void)outline_keep(job, *part);
    return outline_keep(job, parts);
}

int outline_number(const char *digits)
{
    gint64 number = digits ? g_ascii_strtoll(digits, NULL, 10) : 0;
    return (int)CLAMP(number, 0, G_MAXINT16);
}

/* ---- text ---- */

char *outline_clean(struct outline *job, const char *text)
{
    g_autofree char *valid = g_utf8_make_valid(text, -1);
    GString *clean = g_string_new(NULL);
    for (const char *at = valid; *at; at = g_utf8_next_char(at)) {
        gunichar c = g_utf8_get_char(at);
        size_t length = (size_t)(g_utf8_next_char(at) - at);
        bool is_invisible = c == 0xad || c == 0x200b || c == 0xfeff || c >= 0x100000;
        if (c == '\n' || c == '\t')
            g_string_append_c(clean, *at);
        else if (c == '\r')
            g_string_append(clean, at[1] == '\n' ? "" : "\n");
        else if (c == '\v' || c == 0x85 || g_unichar_isspace(c))
            g_string_append_c(clean, ' ');
        else if (!is_invisible && wf_text_is_clean(at, length, length))
            g_string_append_unichar(clean, c);
    }
    return outline_keep(job, g_string_free(clean, FALSE));
}

char *outline_one_line(struct outline *job, const char *text)
{
    char *line = g_strdelimit(outline_clean(job, text), "\t\n", ' '), *end = line;
    for (const char *at = line; *at; at++) {
        if (at[0] != ' ' || at[1] != ' ')
            *end++ = *at;
    }
    *end = '\0';
    return g_strstrip(line);
}

char *outline_as_cell(struct outline *job, const char *text)
{
    g_auto(GStrv) parts = g_strsplit(outline_one_line(job, text), "|", -1);
    return outline_keep(job, g_strjoinv("\\|", parts));
}

char *outline_without_boxes(struct outline *job, const char *text)
{
    return outline_one_line(job, outline_replace(job, BOX, text, " "));
}

static char *unescaped(struct outline *job, const char *text)
{
    return g_strstrip(outline_replace(job, "\\\\\\|", text, "|"));
}

const char *outline_field(struct outline *job, const char *field)
{
    return outline_one_line(job, wf_text_in(job->typed, field));
}

/* ---- lines ---- */

struct line outline_line(struct outline *job, const char *text)
{
    static const struct {
        enum line_type type;
        const char *pattern;
    } starts[] = {{LINE_TITLE, "^Title: (?!_)(.+)"},
                  {LINE_SHEET, "^Sheet: (.+)"},
                  {LINE_HEADING, "^#+(?: |(?=\\pL))([^|].*)"},
                  {LINE_ROW, "^(.*(?<!\\\\)\\|.*)"},
                  {LINE_ITEM, "^" MARKER " (.+)"}};
    struct line line = {.whole = outline_one_line(job, text), .type = LINE_TEXT, .marker = ""};
    const char *rest = NULL;
    for (size_t i = 0; i < G_N_ELEMENTS(starts) && !rest; i++) {
        rest = outline_capture(job, starts[i].pattern, line.whole, 1);
        if (rest)
            line.type = starts[i].type;
    }
    line.text = unescaped(job, rest ? rest : line.whole);
    if (line.type == LINE_ITEM) {
        line.marker = outline_capture(job, "^\\S+", line.whole, 0);
        line.level = (int)MIN(strspn(text, " ") / 2, LEVEL_MAX);
    } else if (line.type == LINE_ROW) {
        line.cells = outline_split(job, "(?<!\\\\)\\|", line.whole);
        line.cell_count = g_strv_length(line.cells);
        for (size_t i = 0; i < line.cell_count; i++)
            line.cells[i] = unescaped(job, line.cells[i]);
    }
    return line;
}

struct line *outline_lines(struct outline *job, const char *field)
{
    g_auto(GStrv) texts = g_strsplit(outline_clean(job, wf_text_in(job->typed, field)), "\n", -1);
    struct line *lines = outline_keep(job, g_new(struct line, g_strv_length(texts) + 2));
    struct line *last = lines;
    lines[0] = (struct line){.field = field, .whole = "", .marker = "", .text = ""};
    for (int i = 0; texts[i]; i++) {
        if (!texts[i][strspn(texts[i], " \t|")])
            continue;
        struct line line = outline_line(job, texts[i]);
        line.field = field;
        line.number = i + 1;
        line.follows_gap = last->number < i;
        *++last = line;
    }
    last[1] = lines[0];
    return lines + 1;
}

const char *outline_cell(const struct line *line, size_t column)
{
    return column < line->cell_count ? line->cells[column] : "";
}

const char *outline_words(struct outline *job, const struct line *line)
{
    return outline_join(job, line->marker, " ", line->text);
}
