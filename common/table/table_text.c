/* Turns the bytes of a text file into UTF-8, and recognizes text that another program has garbled. */
#include "table_inner.h"

#include <glib.h>
#include <string.h>

#define MARK "\xef\xbb\xbf"
#define READ_ALIKE "\xa2\xa3\xa9\xb1\xb5" /* ¢ £ © ± µ, in both encodings */
enum { WORD_REACH = 16 };

const char *const wf_encodings[WF_ENCODINGS] = {"WINDOWS-1252", "MACINTOSH"};

static bool is_in_word(uint8_t byte, bool takes_spaces)
{
    return byte >= 0x80 || g_ascii_isalnum(byte) || byte == '-' || (takes_spaces && byte == ' ');
}

/* The first word that the encodings read differently, or else the last that is not ASCII. */
static struct wf_bytes affected_word(struct wf_bytes file)
{
    size_t at = 0;
    for (size_t i = 0; i < file.length; i++) {
        if (file.data[i] < 0x80)
            continue;
        at = i;
        if (!strchr(READ_ALIKE, file.data[i]))
            break;
    }
    size_t start = at, end = at + 1;
    /* A dash says nothing without the words beside it. */
    bool is_alone = at && file.data[at - 1] == ' ' && end < file.length && file.data[end] == ' ';
    while (start && at - start < WORD_REACH && is_in_word(file.data[start - 1], is_alone))
        start--;
    while (end < file.length && end - at < WORD_REACH && is_in_word(file.data[end], is_alone))
        end++;
    return (struct wf_bytes){file.data + start, end - start};
}

static int ask_for_encoding(struct wf_bytes file, struct wf_encoding *encoding,
                            struct wf_error *error)
{
    struct wf_bytes word = affected_word(file);
    g_autoptr(GString) choices = g_string_new(NULL);
    for (size_t i = 0; i < WF_ENCODINGS; i++) {
        char *words = encoding->words[i];
        size_t used = strlen(words), room = sizeof encoding->words[i] - used;
        g_autofree char *read = g_convert((const char *)word.data, (gssize)word.length, "UTF-8",
                                          wf_encodings[i], NULL, NULL, NULL);
        if (!read)
            continue;
        g_string_append_printf(choices, "%s%s for \"%s\"", choices->len ? ", or " : "",
                               wf_encodings[i], read);
        if (!strstr(words, read) && strlen(read) + strlen(", ") < room)
            (void)g_snprintf(words + used, room, "%s%s", used ? ", " : "", read);
    }
    return wf_fail(error, WF_INVALID, "its encoding is not UTF-8: add --encoding %s", choices->str);
}

/* The encoding that the bytes themselves prove, or NULL. */
static const char *own_encoding(struct wf_bytes file)
{
    if (!file.length || g_utf8_validate_len((const char *)file.data, file.length, NULL))
        return "UTF-8";
    bool has_mark = file.length >= 2 && (memcmp(file.data, "\xff\xfe", 2) == 0 ||
                                         memcmp(file.data, "\xfe\xff", 2) == 0);
    return has_mark ? "UTF-16" : NULL;
}

int table_text(struct wf_bytes file, struct wf_encoding *encoding, const char *remedy,
               struct wf_buffer *text, struct wf_error *error)
{
    const char *from = own_encoding(file), *named = encoding->name;
    /* No usual encoding has a zero byte in a text. */
    if (!from && named && !named[0] && !memchr(file.data, 0, file.length))
        return ask_for_encoding(file, encoding, error);
    if (!from)
        from = named && named[0] ? named : "UTF-8";
    g_autoptr(GError) cause = NULL;
    gsize length = 0;
    g_autofree char *read = g_convert(file.length ? (const char *)file.data : "",
                                      (gssize)file.length, "UTF-8", from, NULL, &length, &cause);
    if (cause && cause->code != G_CONVERT_ERROR_ILLEGAL_SEQUENCE &&
        cause->code != G_CONVERT_ERROR_PARTIAL_INPUT)
        return wf_fail(error, WF_INVALID,
                       "there is no encoding %.40s; try WINDOWS-1252 or MACINTOSH", from);
    /* This also refuses a zero byte, as in a file that is no text. */
    if (!read || !g_utf8_validate_len(read, length, NULL))
        return wf_fail(error, WF_INVALID, "its encoding is not %.40s: %s", from, remedy);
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
