/* Builds sentences for people.  wf_format_values fills each {{name}} in a text, sentence by sentence.  A sentence with
 * a missing or empty value is left out, and so is a line that loses all its sentences.  The other functions write a
 * list with "and", and a figure with its noun. */
#include "wf_format_text.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

bool wf_next_placeholder(const char *at, const char **begin, const char **end,
                         char name[static WF_PLACEHOLDER_MAX + 1])
{
    *begin = strstr(at, "{{");
    if (!*begin)
        return false;
    size_t length = strspn(*begin + 2, "abcdefghijklmnopqrstuvwxyz0123456789_-");
    if (!length || length > WF_PLACEHOLDER_MAX || strncmp(*begin + 2 + length, "}}", 2) != 0)
        return false;
    memcpy(name, *begin + 2, length);
    name[length] = '\0';
    *end = *begin + length + 4;
    return true;
}

static const char *value_of(const char *name, const struct wf_value *values, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (strcmp(values[i].name, name) == 0)
            return values[i].value;
    }
    return NULL;
}

/* Where the sentence that begins at `at` ends in its line, with the blanks behind it. */
static const char *sentence_end(const char *at, const char *line_end)
{
    for (; at < line_end; at++) {
        if (strchr(".?!", *at) && at + 1 < line_end && at[1] == ' ')
            return at + 1 + strspn(at + 1, " ");
    }
    return line_end;
}

/* Writes one sentence with its placeholders filled. If one has no value, it writes nothing and
 * returns false. */
static bool fill_sentence(const char *at, const char *until, const struct wf_value *values,
                          size_t count, struct wf_buffer *out)
{
    const char *begin, *end;
    char name[WF_PLACEHOLDER_MAX + 1];
    size_t before = out->length;
    while (wf_next_placeholder(at, &begin, &end, name) && begin < until) {
        const char *value = value_of(name, values, count);
        if (!value || !value[0]) {
            out->length = before;
            return false;
        }
        wf_buffer_append(out, at, (size_t)(begin - at));
        wf_buffer_text(out, value);
        /* After a value that ends in a period, such as "Example, Inc.", skip the sentence's own. */
        at = end + (*end == '.' && value[strlen(value) - 1] == '.');
    }
    wf_buffer_append(out, at, (size_t)(until - at));
    return true;
}

void wf_format_values(struct wf_buffer *out, const char *text, const struct wf_value *values,
                      size_t count)
{
    size_t begin = out->length;
    while (*text) {
        const char *line_end = text + strcspn(text, "\n");
        bool keeps_line = text == line_end;
        for (const char *until; text < line_end; text = until) {
            until = sentence_end(text, line_end);
            keeps_line |= fill_sentence(text, until, values, count, out);
        }
        while (keeps_line && out->length > begin && out->data[out->length - 1] == ' ')
            out->length--;
        /* A line that is left out also takes along an empty line that follows it. */
        if (!keeps_line && line_end[0] && line_end[1] == '\n')
            line_end++;
        else if (keeps_line && *line_end)
            wf_buffer_text(out, "\n");
        text = line_end + (*line_end == '\n');
    }
}

void wf_format_list(struct wf_buffer *out, const char *const *parts, size_t count)
{
    size_t written = 0, total = 0;
    for (size_t i = 0; i < count; i++)
        total += parts[i] && parts[i][0];
    for (size_t i = 0; i < count; i++) {
        if (!parts[i] || !parts[i][0])
            continue;
        if (written)
            wf_buffer_text(out, written + 1 < total ? ", " : total == 2 ? " and " : ", and ");
        wf_buffer_text(out, parts[i]);
        written++;
    }
}

const char *wf_figure(int64_t hundredths, const char *one, const char *many,
                      char text[static WF_FIGURE])
{
    uint64_t size = hundredths < 0 ? 0 - (uint64_t)hundredths : (uint64_t)hundredths;
    const char *noun = size == 100 ? one : many;
    char fraction[] = {'.', (char)('0' + size / 10 % 10), (char)('0' + size % 10), '\0'};
    /* Cuts off trailing zeros: ".00" becomes "", and ".50" becomes ".5". */
    fraction[size % 100 == 0 ? 0 : size % 10 == 0 ? 2 : 3] = '\0';
    (void)snprintf(text, WF_FIGURE, "%s%" PRIu64 "%s%s%s", hundredths < 0 ? "-" : "", size / 100,
                   fraction, noun[0] ? " " : "", noun);
    return text;
}
