/* Detects the encoding of a text file, by its byte order mark or its content. */
#include "table_inner.h"

#include <glib.h>
#include <string.h>

/* Windows-1252 from 0x80 to 0x9f; unassigned bytes become question marks. */
static const uint16_t windows[32] = {
    0x20ac, '?',    0x201a, 0x0192, 0x201e, 0x2026, 0x2020, 0x2021, 0x02c6, 0x2030, 0x0160,
    0x2039, 0x0152, '?',    0x017d, '?',    '?',    0x2018, 0x2019, 0x201c, 0x201d, 0x2022,
    0x2013, 0x2014, 0x02dc, 0x2122, 0x0161, 0x203a, 0x0153, '?',    0x017e, 0x0178};

static void put_letter(struct wf_buffer *text, uint32_t letter)
{
    char bytes[6];
    wf_buffer_append(text, bytes, (size_t)g_unichar_to_utf8(letter, bytes));
}

/* Reads UTF-8, and invalid bytes as Windows-1252, because lists are often pasted together from both. */
static void from_bytes(struct wf_bytes file, struct wf_buffer *text)
{
    const char *at = (const char *)file.data, *end = at + file.length;
    while (at < end) {
        const char *good = at;
        (void)g_utf8_validate_len(at, (gsize)(end - at), &good);
        wf_buffer_append(text, at, (size_t)(good - at));
        at = good;
        if (at < end) {
            uint8_t byte = (uint8_t)*at++;
            put_letter(text, byte >= 0x80 && byte < 0xa0 ? windows[byte - 0x80] : byte);
        }
    }
}

static uint32_t unit_at(struct wf_bytes file, size_t at, bool is_big)
{
    return (uint32_t)file.data[at + !is_big] << 8 | file.data[at + is_big];
}

static void from_utf16(struct wf_bytes file, bool is_big, struct wf_buffer *text)
{
    for (size_t i = 0; i + 1 < file.length; i += 2) {
        uint32_t unit = unit_at(file, i, is_big);
        uint32_t next = i + 3 < file.length ? unit_at(file, i + 2, is_big) : 0;
        if (unit >= 0xd800 && unit < 0xdc00 && next >= 0xdc00 && next < 0xe000) {
            unit = 0x10000 + ((unit - 0xd800) << 10) + (next - 0xdc00);
            i += 2;
        }
        put_letter(text, unit >= 0xd800 && unit < 0xe000 ? 0xfffd : unit);
    }
}

/* Without a mark: in Western text every other byte of UTF-16 is zero. */
static bool is_utf16(struct wf_bytes file, bool *is_big)
{
    size_t zeros[2] = {0, 0};
    size_t looked = file.length < 400 ? file.length & ~(size_t)1 : 400;
    for (size_t i = 0; i < looked; i++)
        zeros[i & 1] += !file.data[i];
    *is_big = zeros[0] > zeros[1];
    return zeros[*is_big ? 0 : 1] * 3 > looked && zeros[*is_big ? 1 : 0] * 20 <= looked;
}

static struct wf_bytes behind(struct wf_bytes file, size_t mark)
{
    return (struct wf_bytes){file.data + mark, file.length - mark};
}

int table_text(struct wf_bytes file, struct wf_buffer *text, struct wf_error *error)
{
    bool is_big = false;
    if (!file.length)
        return 0;
    if (file.length >= 2 &&
        (memcmp(file.data, "\xff\xfe", 2) == 0 || memcmp(file.data, "\xfe\xff", 2) == 0)) {
        from_utf16(behind(file, 2), file.data[0] == 0xfe, text);
    } else if (is_utf16(file, &is_big)) {
        from_utf16(file, is_big, text);
    } else {
        if (file.length >= 3 && memcmp(file.data, "\xef\xbb\xbf", 3) == 0)
            file = behind(file, 3);
        from_bytes(file, text);
    }
    if (text->length && memchr(text->data, '\0', text->length))
        return wf_fail(error, WF_INVALID,
                       "this is not a table: save the list as .xlsx or .csv and try again");
    return 0;
}
