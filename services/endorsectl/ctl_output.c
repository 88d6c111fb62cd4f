/* What all commands of endorsectl print with: tables and JSON, filled and wrapped sentences, and errors with their
 * exit codes.  A command builds its rows as JSON once, and ctl_table() prints them as aligned columns or, with
 * --json, as they are.  Formatted strings live until the program ends, so callers never free them. */
#include "ctl.h"

#include "wf_time.h"

#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

void ctl_json(const json_t *value)
{
    g_autofree char *text = json_dumps(value, JSON_INDENT(2) | JSON_PRESERVE_ORDER);
    (void)puts(text ? text : "null");
}

void ctl_json_new(json_t *value)
{
    ctl_json(value);
    json_decref(value);
}

static int by_number(const void *left, const void *right, void *name)
{
    json_int_t a = wf_number_in(*(json_t *const *)left, name),
               b = wf_number_in(*(json_t *const *)right, name);
    return (a > b) - (a < b);
}

void ctl_sort(json_t *rows, const char *name)
{
    g_autoptr(GPtrArray) order = g_ptr_array_new();
    for (size_t i = 0; i < json_array_size(rows); i++)
        g_ptr_array_add(order, json_incref(json_array_get(rows, i)));
    g_ptr_array_sort_with_data(order, by_number, (void *)(uintptr_t)name);
    for (guint i = 0; i < order->len; i++)
        (void)json_array_set_new(rows, i, order->pdata[i]);
}

/* A command is short-lived, so its sentences are interned and no caller manages a buffer. */
static const char *keep(struct wf_buffer *text)
{
    const char *kept = g_intern_string(wf_buffer_string(text));
    wf_buffer_fini(text);
    return kept;
}

const char *ctl_fill_values(const char *text, const struct wf_value *values, size_t count)
{
    struct wf_buffer out = {0};
    wf_format_values(&out, text, values, count);
    return keep(&out);
}

const char *ctl_format(const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    g_autofree char *text = g_strdup_vprintf(format, arguments);
    va_end(arguments);
    return g_intern_string(text);
}

const char *ctl_list(const json_t *texts)
{
    struct wf_buffer out = {0};
    size_t count = json_array_size(texts);
    const char **parts = g_new0(const char *, count + 1);
    for (size_t i = 0; i < count; i++)
        parts[i] = json_string_value(json_array_get(texts, i));
    wf_format_list(&out, parts, count);
    g_free(parts);
    return keep(&out);
}

void ctl_line(int margin, const char *text)
{
    if (*text)
        (void)printf("%*s%s\n", margin, "", text);
}

void ctl_progress(const struct ctl *ctl, const char *line)
{
    if (!ctl->json && isatty(STDERR_FILENO))
        (void)fprintf(stderr, "%s\033[K\r", line);
}

void ctl_prose(FILE *out, int margin, const char *text)
{
    enum { TEXT_COLUMNS = 96 };
    while (*text) {
        size_t line = strcspn(text, "\n"), length = line;
        int columns = TEXT_COLUMNS - margin;
        if (length > (size_t)columns) {
            for (length = (size_t)columns; length > 0 && text[length] != ' ';)
                length--;
            length = length ? length : line;
        }
        (void)fprintf(out, "%*s%.*s\n", margin, "", (int)length, text);
        text += length;
        text += *text == ' ' || *text == '\n';
    }
}

/* A cell as text, in a buffer of the caller. */
static const char *cell(const json_t *row, const char *name, char *buffer, size_t size)
{
    const json_t *value = json_object_get(row, name);
    if (json_is_string(value))
        return json_string_value(value);
    if (json_is_integer(value))
        (void)snprintf(buffer, size, "%lld", (long long)json_integer_value(value));
    else if (json_is_boolean(value))
        (void)snprintf(buffer, size, "%s", json_is_true(value) ? "yes" : "no");
    else
        (void)snprintf(buffer, size, "-");
    return buffer;
}

/* Width on the screen: UTF-8 continuation bytes take no column. */
static int width(const char *text)
{
    return (int)g_utf8_strlen(text, -1);
}

static void print_cell(const char *text, int columns, bool last)
{
    (void)printf("%s%*s", text, last ? 0 : columns - width(text) + 2, "");
}

void ctl_table(const struct ctl *ctl, const json_t *rows, const char *empty,
               const char *const *columns)
{
    enum { COLUMNS_MAX = 12 };
    int widths[COLUMNS_MAX] = {0};
    int count = 0;
    char buffer[32];
    if (ctl->json) {
        ctl_json(rows);
        return;
    }
    if (json_array_size(rows) == 0) {
        (void)puts(empty);
        return;
    }
    for (; columns[2 * count] && count < COLUMNS_MAX; count++) {
        widths[count] = width(columns[2 * count + 1]);
        FOR_EACH_IN (row, rows) {
            int wanted = width(cell(row, columns[2 * count], buffer, sizeof buffer));
            widths[count] = wanted > widths[count] ? wanted : widths[count];
        }
    }
    for (int i = 0; i < count; i++)
        print_cell(columns[2 * i + 1], widths[i], i + 1 == count);
    (void)puts("");
    FOR_EACH_IN (row, rows) {
        int filled = count; /* no spaces at the end of a line */
        while (filled > 1 && !*cell(row, columns[2 * filled - 2], buffer, sizeof buffer))
            filled--;
        for (int i = 0; i < filled; i++)
            print_cell(cell(row, columns[2 * i], buffer, sizeof buffer), widths[i],
                       i + 1 == filled);
        (void)puts("");
    }
}

const char *ctl_moment(int64_t milliseconds)
{
    char text[WF_TIME_TEXT];
    if (milliseconds <= 0 || milliseconds == WF_NEVER)
        return "-";
    wf_time_format(milliseconds, text);
    return ctl_format("%.10s %.8sZ", text, text + 11);
}

int ctl_done(const struct ctl *ctl, const char *sentence)
{
    (void)puts(ctl->json ? "{\"done\":true}" : sentence);
    return CTL_OK;
}

int ctl_refuse(int code, const char *text)
{
    (void)fprintf(stderr, "endorsectl: %s\n", text);
    return code;
}

int ctl_complain(const struct wf_error *error)
{
    bool may_pass = error->code == WF_AGAIN || error->code == WF_UNKNOWN || error->code == WF_LIMIT;
    return ctl_refuse(may_pass                   ? CTL_UNAVAILABLE
                      : error->code == WF_CONFIG ? CTL_USAGE
                                                 : CTL_NO,
                      error->text);
}
