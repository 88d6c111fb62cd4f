/* Turns the bytes of a text file into UTF-8, and recognizes text that another program has garbled. */
#include "table_inner.h"

#include <glib.h>
#include <string.h>

#define MARK "\xef\xbb\xbf"

int table_text(struct wf_bytes file, const char *encoding, const char *remedy,
               struct wf_buffer *text, struct wf_error *error)
{
    const char *from = encoding && encoding[0] ? encoding : "UTF-8";
    g_autoptr(GError) cause = NULL;
    gsize length = 0;
    g_autofree char *read = g_convert(file.length ? (const char *)file.data : "",
                                      (gssize)file.length, "UTF-8", from, NULL, &length, &cause);
    if (cause && cause->code != G_CONVERT_ERROR_ILLEGAL_SEQUENCE &&
        cause->code != G_CONVERT_ERROR_PARTIAL_INPUT)
        return wf_fail(error, WF_INVALID,
                       "there is no encoding %.40s; try WINDOWS-1252, MACINTOSH, or UTF-16", from);
    /* This also refuses a zero byte, as in UTF-16 or a file that is no text. */
    if (!read || !g_utf8_validate_len(read, length, NULL))
        return wf_fail(error, WF_INVALID, "its encoding is not %.40s: %s%s", from, remedy,
                       encoding ? ", or name its encoding" : "");
    wf_buffer_text(text, read + (g_str_has_prefix(read, MARK) ? strlen(MARK) : 0));
    explicit_bzero(read, length); /* it may be a key file */
    return 0;
}

/* What the later bytes of a UTF-8 character look like in Windows-1252. */
#define LATER_BYTE "[\\x{80}-\\x{bf}€‚ƒ„…†‡ˆ‰Š‹ŒŽ‘’“”•–—˜™š›œžŸ]"

bool wf_text_is_garbled(const char *text, bool is_name)
{
    /* UTF-8 that was read as Windows or Mac text, a lost letter, and Mac or DOS text that was read as Windows text. */
    static const char any[] =
        "[ÂÃÄÅ]" LATER_BYTE "|â€|[á-í]" LATER_BYTE "{2}(?=\\pL)|[ÐÑ]" LATER_BYTE "[ÐÑ]|"
        "√[^\\s\\d(]|[\\x{80}-\\x{9f}\\x{fffd}]|\\p{Ll}[Ž‡¢¤]|ci[—?]n\\b|\\bni[–?]o";
    /* Prose has such signs between its words, but a name does not. */
    static const char in_name[] = "\\pL[–—?]\\p{Ll}|\\p{Ll}[À-ÖØ-Þ]|\\p{Lu}[ÕŽ]\\p{Lu}?\\p{Ll}";
    if (g_str_is_ascii(text) && !strchr(text, '?'))
        return false;
    return g_regex_match_simple(any, text, 0, 0) ||
           (is_name && g_regex_match_simple(in_name, text, 0, 0));
}
