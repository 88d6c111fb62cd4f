/* Cuts a text into the tokens that redaction compares: words, runs of digits, email addresses, and URLs.  Words are
 * "folded", which removes case and accents with GLib's Unicode tables.  Each token keeps its byte offsets, its
 * capitals, and what stood before it: the last punctuation mark (`sign`), whether a sentence may begin there (`opens`),
 * and how wide the gap is, from a hyphen (tight) through a space to a comma or an empty line (hard). */
#include "redact_fold.h"

#include "wf_error.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

/* Letters that Unicode does not decompose, mapped to how people type them in ASCII. */
static const struct {
    gunichar letter;
    char instead[3];
} plain[] = {
    {0x00f8, "o"}, {0x0142, "l"},  {0x0111, "d"},  {0x0131, "i"},  {0x00f0, "d"},
    {0x0127, "h"}, {0x00e6, "ae"}, {0x0153, "oe"}, {0x00fe, "th"},
};

/* ---- one word ---- */

static bool is_ignored(gunichar c)
{
    return g_unichar_ismark(c) || g_unichar_type(c) == G_UNICODE_FORMAT;
}

static bool add_letter(struct redact_word *word, gunichar c)
{
    if (word->length == REDACT_WORD)
        return false;
    word->letters[word->length++] = c;
    return true;
}

static bool add_plain(struct redact_word *word, gunichar c)
{
    for (size_t i = 0; i < sizeof plain / sizeof plain[0]; i++) {
        if (plain[i].letter != c)
            continue;
        bool fits = add_letter(word, (unsigned char)plain[i].instead[0]);
        return fits &&
               (!plain[i].instead[1] || add_letter(word, (unsigned char)plain[i].instead[1]));
    }
    return add_letter(word, c);
}

/* Folds a word's case and accents.  Returns false if it is too long to be compared. */
static bool fold(const char *text, size_t length, struct redact_word *word)
{
    char *apart = g_utf8_normalize(text, (gssize)length, G_NORMALIZE_ALL);
    char *folded = apart ? g_utf8_casefold(apart, -1) : NULL;
    bool fits = folded != NULL;
    word->length = 0;
    for (const char *at = folded; fits && *at; at = g_utf8_next_char(at)) {
        gunichar c = g_utf8_get_char(at);
        if (!is_ignored(c))
            fits = add_plain(word, c);
    }
    g_free(folded);
    g_free(apart);
    return fits;
}

/* ---- addresses ---- */

static bool is_address_char(char c)
{
    return g_ascii_isalnum(c) || (c && strchr(".!#$%&'*+-/=?^_`{|}~", c));
}
static bool is_host_char(char c)
{
    return g_ascii_isalnum(c) || c == '.' || c == '-';
}

/* Returns the length of the email address that starts here, or 0. */
static size_t mail_length(const char *at, const char *end)
{
    const char *to = at;
    while (to < end && (is_address_char(*to) || (*to & 0x80)))
        to++;
    if (to == at || to == end || *to != '@')
        return 0;
    const char *host = ++to;
    while (to < end && (is_host_char(*to) || (*to & 0x80)))
        to++;
    while (to > host && to[-1] == '.')
        to--;
    return memchr(host, '.', (size_t)(to - host)) ? (size_t)(to - at) : 0;
}

static size_t url_length(const char *at, const char *end)
{
    static const char *const beginnings[] = {"http://", "https://", "www."};
    for (size_t i = 0; i < sizeof beginnings / sizeof beginnings[0]; i++) {
        size_t length = strlen(beginnings[i]);
        if ((size_t)(end - at) <= length || g_ascii_strncasecmp(at, beginnings[i], length) != 0)
            continue;
        while (length < (size_t)(end - at) && !g_ascii_isspace(at[length]))
            length++;
        return length;
    }
    return 0;
}

/* ---- the text ---- */

struct cutter {
    const char *begin, *at, *end;
    enum redact_gap gap;
    unsigned breaks; /* line breaks since the last token */
    bool opens;
    char sign;
    struct redact_tokens *tokens;
};

static struct redact_token *add_token(struct cutter *cutter, enum redact_class kind, const char *to)
{
    struct redact_tokens *tokens = cutter->tokens;
    if (tokens->count == tokens->capacity) {
        tokens->capacity = tokens->capacity ? tokens->capacity * 2 : 256;
        tokens->tokens = realloc(tokens->tokens, tokens->capacity * sizeof *tokens->tokens);
        WF_ASSERT(tokens->tokens);
    }
    struct redact_token *token = &tokens->tokens[tokens->count++];
    memset(token, 0, sizeof *token);
    token->kind = (uint8_t)kind;
    token->gap = (uint8_t)cutter->gap;
    token->begin = (uint32_t)(cutter->at - cutter->begin);
    token->end = (uint32_t)(to - cutter->begin);
    token->stop = to < cutter->end && *to == '.';
    token->opens = cutter->opens;
    token->new_line = cutter->breaks > 0 || tokens->count == 1;
    token->sign = cutter->sign;
    token->is_tagged = kind == REDACT_LETTERS && cutter->sign == '@' && cutter->at[-1] == '@';
    cutter->sign = 0;
    cutter->opens = false;
    cutter->at = to;
    cutter->gap = REDACT_GAP_NONE;
    cutter->breaks = 0;
    return token;
}

static bool is_digit(gunichar c)
{
    return g_unichar_isdigit(c);
}

/* A new word begins inside a run of letters where a small letter is followed by a capital:
 * "MsExample". */
static const char *end_of_word(const struct cutter *cutter, bool digits)
{
    bool small = false;
    const char *to = cutter->at;
    while (to < cutter->end) {
        gunichar c = g_utf8_get_char(to);
        bool inside = is_ignored(c) || (digits ? is_digit(c) : g_unichar_isalpha(c));
        if (!inside || (small && g_unichar_isupper(c)))
            break;
        small = g_unichar_islower(c) || (small && is_ignored(c));
        to = g_utf8_next_char(to);
    }
    return to;
}

static void look_at_capitals(struct redact_token *token, const char *text, size_t length)
{
    unsigned letters = 0;
    unsigned capitals = 0;
    for (const char *at = text; at < text + length; at = g_utf8_next_char(at)) {
        gunichar c = g_utf8_get_char(at);
        if (is_ignored(c))
            continue;
        bool capital = g_unichar_isupper(c) || g_unichar_istitle(c);
        token->capital |= letters == 0 && capital;
        letters++;
        capitals += capital;
    }
    token->capitals = letters >= 2 && capitals == letters;
}

static void cut_word(struct cutter *cutter, bool digits)
{
    const char *from = cutter->at;
    const char *to = end_of_word(cutter, digits);
    struct redact_token *token = add_token(cutter, digits ? REDACT_DIGITS : REDACT_LETTERS, to);
    size_t length = (size_t)(to - from);
    look_at_capitals(token, from, length);
    if (!fold(from, length, &token->word))
        token->kind = REDACT_TOO_LONG;
}

/* Whether the character joins the parts of a word.  The code points are two hyphens, the curly apostrophe, and the
 * middle dot. */
static bool is_tight(gunichar c)
{
    return c == '-' || c == '\'' || c == '.' || c == 0x2010 || c == 0x2011 || c == 0x2019 ||
           c == 0x00b7 || c == '_';
}

/* Punctuation in a phone number counts as a space. */
static bool is_soft(gunichar c)
{
    return g_unichar_isspace(c) || c == '(' || c == ')' || c == '+' || c == '/' || c == '&';
}

/* Whether a sentence may begin after the character.  The code points are opening quotation marks, the inverted
 * question and exclamation marks, and the ellipsis. */
static bool comes_before_sentence(gunichar c)
{
    return c == '.' || c == '?' || c == '!' || c == ':' || c == '\n' || c == '"' || c == 0x201c ||
           c == 0xbf || c == 0xa1 || c == 0xab || c == 0x2018 || c == 0x2026;
}

/* Maps a mark to ASCII: the curly apostrophe and quotation marks to plain ones, and any other outside ASCII to "-". */
static char sign_of(gunichar c)
{
    if (c == 0x2019)
        return '\'';
    if (c == 0x201c || c == 0x201d || c == 0xab || c == 0x2018)
        return '"';
    return c < 0x80 ? (char)c : '-';
}

/* Skips one character between tokens, and notes what it means for the next token. */
static void pass_over(struct cutter *cutter)
{
    gunichar c = g_utf8_get_char(cutter->at);
    enum redact_gap gap = is_tight(c)  ? REDACT_GAP_TIGHT
                          : is_soft(c) ? REDACT_GAP_SPACE
                                       : REDACT_GAP_HARD;
    cutter->opens |= comes_before_sentence(c);
    if (!g_unichar_isspace(c) && !(c == '.' && cutter->sign == ')'))
        cutter->sign = sign_of(c);
    cutter->breaks += c == '\n';
    if (cutter->breaks > 1)
        gap = REDACT_GAP_HARD;
    /* A word cut at the end of a line: hyphen, then the break. */
    bool cut =
        c == '\n' && cutter->gap == REDACT_GAP_TIGHT && cutter->sign == '-' && cutter->breaks == 1;
    if (!cut && gap > cutter->gap)
        cutter->gap = gap;
    cutter->at = g_utf8_next_char(cutter->at);
}

/* The length of a question's letter that begins the line here, or 0.  A letter with a period may be an initial, as in
 * "A. Example" or a signature.  So that counts only above another line, or before a word of one letter: "A. I would". */
static size_t question_letter_length(const struct cutter *cutter)
{
    char start[16] = "";
    if (cutter->breaks == 0 && cutter->tokens->count > 0)
        return 0;
    memcpy(start, cutter->at, MIN((size_t)(cutter->end - cutter->at), sizeof start - 1));
    size_t length = wf_exam_letter_length(start);
    if (length == 0 || !g_ascii_isalpha(start[length - 2]))
        return 0;
    const char *next = start + length + strspn(start + length, " \t\r");
    bool is_word = g_ascii_isalpha(next[0]) &&
                   (next[1] == ' ' || next[1] == '\'' || g_str_has_prefix(next + 1, "’"));
    bool is_above = next[0] == '\n' && next[strspn(next, " \t\r\n")] != '\0';
    return length > 2 || start[1] == ')' || is_word || is_above ? length : 0;
}

void redact_cut(struct wf_bytes text, struct redact_tokens *tokens)
{
    const char *begin = (const char *)text.data;
    struct cutter cutter = {
        .begin = begin, .at = begin, .end = begin + text.length, .tokens = tokens};
    bool may_start_address = true; /* an address cannot start in the middle of a word */
    while (cutter.at < cutter.end) {
        gunichar c = g_utf8_get_char(cutter.at);
        size_t url = may_start_address ? url_length(cutter.at, cutter.end) : 0;
        size_t mail = may_start_address && !url ? mail_length(cutter.at, cutter.end) : 0;
        size_t letter = question_letter_length(&cutter);
        may_start_address = false;
        if (letter) { /* It is no token, so that no rule can take it for an initial. */
            cutter.at += letter;
            cutter.gap = REDACT_GAP_HARD;
            cutter.opens = true;
        } else if (url) {
            (void)add_token(&cutter, REDACT_URL, cutter.at + url);
        } else if (mail) {
            (void)add_token(&cutter, REDACT_ADDRESS, cutter.at + mail);
        } else if (is_digit(c)) {
            cut_word(&cutter, true);
        } else if (g_unichar_isalpha(c)) {
            cut_word(&cutter, false);
        } else {
            pass_over(&cutter);
            may_start_address = !is_tight(c);
        }
    }
}

void redact_tokens_fini(struct redact_tokens *tokens)
{
    free(tokens->tokens);
    *tokens = (struct redact_tokens){0};
}
