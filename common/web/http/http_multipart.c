#include "http_multipart.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

enum { BOUNDARY_MAX = 70 };

/* Returns in `taken` the bytes before `mark`, and advances `rest` past the mark. */
static bool take_until(struct wf_bytes *rest, const char *mark, struct wf_bytes *taken)
{
    const uint8_t *found =
        rest->length ? memmem(rest->data, rest->length, mark, strlen(mark)) : NULL;
    if (!found)
        return false;
    *taken = (struct wf_bytes){rest->data, (size_t)(found - rest->data)};
    rest->data = found + strlen(mark);
    rest->length -= taken->length + strlen(mark);
    return true;
}

/* Takes the bytes up to one of `ends`, without spaces around them. */
static struct wf_bytes take_word(struct wf_bytes *rest, const char *ends)
{
    struct wf_bytes word = {rest->data, 0};
    while (word.length < rest->length && !strchr(ends, word.data[word.length]))
        word.length++;
    *rest = (struct wf_bytes){rest->data + word.length, rest->length - word.length};
    while (word.length && word.data[0] == ' ')
        word = (struct wf_bytes){word.data + 1, word.length - 1};
    while (word.length && word.data[word.length - 1] == ' ')
        word.length--;
    return word;
}

/* Returns the value of `; wanted="value"` in a part's headers, or bytes whose data is NULL.  The next quote ends a
 * value, since browsers write an inner one as %22.  Other clients leave the quotes out where they can (RFC 2183,
 * section 2). */
static struct wf_bytes parameter(struct wf_bytes head, const char *wanted)
{
    struct wf_bytes skipped;
    while (take_until(&head, ";", &skipped)) {
        struct wf_bytes name = take_word(&head, "=;\r");
        if (!head.length || head.data[0] != '=')
            continue;
        head = (struct wf_bytes){head.data + 1, head.length - 1};
        struct wf_bytes value = take_word(&head, "\";\r");
        if (!value.length && head.length && head.data[0] == '"') {
            head = (struct wf_bytes){head.data + 1, head.length - 1};
            if (!take_until(&head, "\"", &value))
                break;
        }
        if (name.length == strlen(wanted) &&
            strncasecmp((const char *)name.data, wanted, name.length) == 0)
            return value;
    }
    return (struct wf_bytes){0};
}

bool http_multipart_open(struct http_multipart *reader, const char *type, struct wf_bytes body)
{
    static const char wanted[] = "multipart/form-data";
    struct wf_bytes before;
    const char *boundary = type ? strcasestr(type, "boundary=") : NULL;
    *reader = (struct http_multipart){.rest = body};
    if (!boundary || strncasecmp(type, wanted, strlen(wanted)) != 0)
        return false;
    boundary += strlen("boundary=");
    boundary += *boundary == '"';
    size_t length = strcspn(boundary, "\";");
    if (length == 0 || length > BOUNDARY_MAX)
        return false;
    (void)snprintf(reader->delimiter, sizeof reader->delimiter, "\r\n--%.*s", (int)length,
                   boundary);
    /* Lines before the first boundary are ignored (RFC 2046, section 5.1.1). */
    return take_until(&reader->rest, reader->delimiter + strlen("\r\n"), &before) &&
           (!before.length || before.data[before.length - 1] == '\n');
}

bool http_multipart_next(struct http_multipart *reader, struct http_part *part)
{
    struct wf_bytes head;
    reader->is_whole = reader->rest.length >= 2 && memcmp(reader->rest.data, "--", 2) == 0;
    if (reader->is_whole || !take_until(&reader->rest, "\r\n\r\n", &head) ||
        !take_until(&reader->rest, reader->delimiter, &part->content))
        return false;
    part->name = parameter(head, "name");
    part->file_name = parameter(head, "filename");
    return part->name.length > 0;
}
