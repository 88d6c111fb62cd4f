#include "wf_conf_text.h"

#include <errno.h>
#include <glib.h>
#include <stdio.h>
#include <string.h>

/* Skips a quoted string; a backslash escapes the next byte. */
static char *past_quotes(char *at)
{
    char quote = *at++;
    while (*at && *at != quote) {
        if (*at == '\\' && at[1])
            at++;
        at++;
    }
    return *at ? at + 1 : at;
}

static char *blank_until(char *at, const char *end)
{
    for (; at < end; at++)
        if (*at != '\n')
            *at = ' ';
    return at;
}

static char *blank_comment(char *at)
{
    if (at[0] == '/' && at[1] == '*') {
        char *end = strstr(at + 2, "*/");
        return blank_until(at, end ? end + 2 : at + strlen(at));
    }
    return blank_until(at, at + strcspn(at, "\n"));
}

static int line_of(const char *text, const char *place)
{
    int line = 1;
    for (const char *at = text; at < place; at++)
        line += *at == '\n';
    return line;
}

int wf_conf_text_blank(char *text)
{
    char *at = text;
    int endless = 0;
    while (*at) {
        if (g_str_has_prefix(at, "/*") && !strstr(at + 2, "*/"))
            endless = line_of(text, at);
        bool comment = *at == '#' || (*at == '/' && (at[1] == '/' || at[1] == '*'));
        if (*at == '"' || *at == '\'')
            at = past_quotes(at);
        else if (g_str_has_prefix(at, "://")) /* of an address without quotes */
            at += strlen("://");
        else if (comment)
            at = blank_comment(at);
        else
            at++;
    }
    return endless;
}

/* NUL is refused too, which catches files saved as UTF-16. */
static int check_utf8(const char *name, const char *text, size_t length, struct wf_error *error)
{
    const char *wrong = NULL;
    if (g_utf8_validate(text, (gssize)length, &wrong))
        return 0;
    return wf_fail(error, WF_CONFIG, "%s:%d: not UTF-8; save it as UTF-8", name,
                   line_of(text, wrong));
}

/* Removes the byte order mark and the CR of each CR LF; returns the new length. */
static size_t strip_bom_and_cr(char *text, size_t length)
{
    static const char mark[] = "\xef\xbb\xbf";
    size_t from = length >= 3 && memcmp(text, mark, 3) == 0 ? 3 : 0;
    size_t to = 0;
    for (; from < length; from++) {
        if (text[from] != '\r' || from + 1 == length || text[from + 1] != '\n')
            text[to++] = text[from];
    }
    return to;
}

int wf_conf_text_load(const char *path, const char *name, struct wf_buffer *text,
                      struct wf_error *error)
{
    FILE *file = fopen(path, "re");
    if (!file)
        return wf_fail(error, WF_CONFIG, "%s cannot be read: %s", path, strerror(errno));
    size_t start = text->length;
    wf_buffer_reserve(text, WF_CONF_TEXT_MAX + 1);
    size_t length = fread(text->data + start, 1, WF_CONF_TEXT_MAX, file);
    bool whole = length < WF_CONF_TEXT_MAX && !ferror(file);
    (void)fclose(file);
    if (!whole)
        return wf_fail(error, WF_CONFIG, "%s cannot be read whole; it may have at most %d bytes",
                       path, WF_CONF_TEXT_MAX - 1);
    char *begin = (char *)text->data + start;
    if (check_utf8(name, begin, length, error) != 0)
        return -1;
    length = strip_bom_and_cr(begin, length);
    begin[length] = '\0';
    text->length = start + length;
    return 0;
}
