/* Decodes a chunked request body (RFC 9112, section 7.1) as its bytes arrive.  It is a state machine that takes the
 * framing one character at a time and copies chunk data in bulk, so the input may break off anywhere.  Extensions and
 * trailers are checked and skipped, up to a limit on their length. */
#include "http_chunks.h"

#include <glib.h>
#include <string.h>

enum {
    SIZE,      /* in a chunk's size; a zeroed struct http_chunks starts here */
    EXTENSION, /* in the rest of that line */
    SIZE_END,  /* before that line's LF */
    DATA,      /* in the chunk's data */
    DATA_CR,   /* before the CR after the data */
    DATA_END,  /* before the LF after the data */
    LINE,      /* at the start of a trailer, or of the final empty line */
    NAME,      /* in a trailer's name */
    VALUE,     /* in its value */
    LINE_END,  /* before its LF */
    LAST,      /* before the final LF */
    DONE,
    BAD
};
enum { DIGITS_MAX = 7 }; /* no chunk that we take has more */

static bool is_token(uint8_t c)
{
    return g_ascii_isalnum(c) || (c && strchr("!#$%&'*+-.^_`|~", c) != NULL);
}

static bool is_text(uint8_t c)
{
    return c == '\t' || (c >= ' ' && c != 0x7f);
}

/* The line with the length: "1a2b", then ";name=value" or nothing. */
static int after_size(struct http_chunks *chunks, uint8_t c)
{
    int value = g_ascii_xdigit_value((char)c);
    if (value >= 0 && chunks->digits < DIGITS_MAX) {
        chunks->digits++;
        chunks->left = chunks->left * 16 + (size_t)value;
        return SIZE;
    }
    if (value >= 0 || !chunks->digits)
        return BAD;
    if (c == '\r')
        return SIZE_END;
    return c == ';' || c == ' ' || c == '\t' ? EXTENSION : BAD;
}

/* Returns the state after this character.  Trailers have the same syntax as headers. */
static int after_control(struct http_chunks *chunks, uint8_t c)
{
    switch (chunks->state) {
    case SIZE:
        return after_size(chunks, c);
    case EXTENSION:
        return c == '\r' ? SIZE_END : is_text(c) ? EXTENSION : BAD;
    case SIZE_END:
        return c != '\n' ? BAD : chunks->left ? DATA : LINE;
    case DATA_CR:
        return c == '\r' ? DATA_END : BAD;
    case DATA_END:
        chunks->digits = 0;
        return c == '\n' ? SIZE : BAD;
    case LINE:
        return c == '\r' ? LAST : is_token(c) ? NAME : BAD;
    case NAME:
        return c == ':' ? VALUE : is_token(c) ? NAME : BAD;
    case VALUE:
        return c == '\r' ? LINE_END : is_text(c) ? VALUE : BAD;
    case LINE_END:
        return c == '\n' ? LINE : BAD;
    case LAST:
        return c == '\n' ? DONE : BAD;
    default:
        return BAD;
    }
}

static bool is_skipped_text(int state)
{
    return state == EXTENSION || state == NAME || state == VALUE;
}

enum http_chunks_step http_chunks_read(struct http_chunks *chunks, struct wf_bytes bytes,
                                       struct wf_buffer *body, size_t *used)
{
    size_t i = 0;
    while (i < bytes.length && chunks->state != DONE && chunks->state != BAD) {
        if (chunks->state == DATA) {
            size_t length = bytes.length - i < chunks->left ? bytes.length - i : chunks->left;
            wf_buffer_append(body, bytes.data + i, length);
            chunks->left -= length;
            chunks->state = chunks->left ? DATA : DATA_CR;
            i += length;
            continue;
        }
        chunks->state = after_control(chunks, bytes.data[i++]);
        if (is_skipped_text(chunks->state) && ++chunks->extra > HTTP_CHUNKS_EXTRA_MAX)
            chunks->state = BAD;
    }
    *used = i;
    return chunks->state == DONE  ? HTTP_CHUNKS_DONE
           : chunks->state == BAD ? HTTP_CHUNKS_BAD
                                  : HTTP_CHUNKS_MORE;
}
