/* Tells a payment's reference, such as a check's number or a processor's ID, from the words that people write in its
 * place.  "check 1001" is a reference and "1001 lost" is not, so an import asks about the second.  A text passes if
 * each of its words is a code, a way of paying, or a label such as "invoice". */
#include "import_reading.h"

#include <string.h>

#define DIGITS "0123456789"
#define METHODS                                                                                    \
    "check|cheque|chk|ck|chq|cash|card|cc|visa|mastercard|amex|discover|paypal|stripe|square|"     \
    "venmo|zelle|ach|eft|wire|bank|online|money order"
#define OF_METHODS "credit|debit|transfer|money|order|by|via|payment|paid|personal"
#define OF_NUMBERS                                                                                 \
    "no|nr|num|number|id|ref|reference|inv|invoice|receipt|rcpt|txn|trans|transaction|conf|"       \
    "confirmation|po|checks|and|ending|in"

enum { PREFIX_MAX = 3, SUFFIX_MAX = 2, RANDOM_RUNS = 3, RANDOM_MIN = 14, PAYPAL_LENGTH = 17 };

static bool is_label(const char *word)
{
    return import_rank(word, METHODS "|" OF_METHODS "|" OF_NUMBERS) != 0;
}

/* A random ID may have any letters, and by chance no digit. */
static bool is_of_processor(const char *token)
{
    g_autofree char *prefix = g_strndup(token, strcspn(token, "_"));
    if (!strchr(token, '_'))
        return strlen(token) == PAYPAL_LENGTH && strpbrk(token, DIGITS) &&
               !token[strspn(token, DIGITS G_CSET_A_2_Z)];
    return !token[strspn(token, "_" DIGITS G_CSET_A_2_Z G_CSET_a_2_z)] &&
           (import_rank(prefix, "ch|py|pi|re|pyr|txn|cs|po|tr|pm|cus|card|sub") ||
            strlen(strrchr(token, '_') + 1) >= RANDOM_MIN);
}

/* Whether letters and digits look like a code: up to three letters before a number, two after. */
static bool is_code_part(const char *part, bool follows_number)
{
    g_autoptr(GString) letters = g_string_new(NULL);
    unsigned runs = 0;
    for (const char *at = part; *at; at++) {
        runs += at == part || g_ascii_isdigit(*at) != g_ascii_isdigit(at[-1]);
        if (!g_ascii_isdigit(*at))
            (void)g_string_append_c(letters, *at);
    }
    bool is_hex = strlen(part) > PREFIX_MAX && !part[strspn(part, DIGITS "abcdef")];
    size_t max = follows_number || g_ascii_isdigit(*part) ? SUFFIX_MAX : PREFIX_MAX;
    return runs >= RANDOM_RUNS || is_hex || is_label(letters->str) ||
           (letters->len <= max && !import_rank(letters->str, "tbd|tba|iou|due|owe|not|bad|nsf"));
}

static bool is_code_token(const char *token)
{
    if (is_of_processor(token))
        return true;
    g_autofree char *words = import_words(token);
    g_auto(GStrv) parts = g_strsplit(g_strstrip(words), " ", 0);
    bool has_number = strpbrk(token, DIGITS) != NULL, follows_number = false;
    for (char **part = parts; *part; part++) {
        if (has_number ? !is_code_part(*part, follows_number) : !is_label(*part))
            return false;
        follows_number |= strpbrk(*part, DIGITS) != NULL;
    }
    return true;
}

bool import_is_reference(const char *text)
{
    if (!text[strspn(text, DIGITS "-")] || is_of_processor(text))
        return true;
    g_autofree char *words = import_words(text);
    if (strpbrk(text, "?!") || import_has_any(words, "no check|no cheque|no payment"))
        return false;
    if (!strpbrk(text, DIGITS))
        return import_has_only(words, METHODS, OF_METHODS);
    g_auto(GStrv) tokens = g_strsplit(text, " ", 0);
    for (char **token = tokens; *token; token++) {
        if (!is_code_token(*token))
            return false;
    }
    return true;
}
