#include "wf_invoice_number.h"

#include "wf_seal.h"

#include <glib.h>
#include <string.h>

enum { DIGITS = 8 };

int wf_invoice_year(wf_date offered_on)
{
    return (int)wf_date_to_civil(offered_on + WF_INVOICE_LINK_DAYS).year;
}

const char *wf_invoice_number(const uint8_t person_key[static 32], const char *person, int year,
                              char number[static WF_INVOICE_NUMBER])
{
    uint8_t key[32], digest[32];
    g_autofree char *text = g_strdup_printf("invoice %s %d", person, year);
    wf_hmac(person_key, wf_bytes_of("own-pages"), key);
    wf_hmac(key, wf_bytes_of(text), digest);
    explicit_bzero(key, sizeof key);
    (void)g_snprintf(number, WF_INVOICE_NUMBER, "R-%02x%02x%02x%02x", digest[0], digest[1],
                     digest[2], digest[3]);
    return number;
}

/* A new text of only the ASCII letters and digits, in lower case. */
static char *squeeze(const char *text)
{
    char *squeezed = g_strnfill(strlen(text), '\0'), *end = squeezed;
    for (; *text; text++) {
        if (g_ascii_isalnum(*text))
            *end++ = g_ascii_tolower(*text);
    }
    return squeezed;
}

/* Whether the first `length` bytes of a squeezed text only announce a number.  A word comes before its own beginnings,
 * and "número" has lost its accented letter. */
static bool is_label(const char *text, size_t length)
{
    static const char *const words[] = {"invoice", "inv",       "application", "renewal",
                                        "factura", "solicitud", "number",      "numero",
                                        "nmero",   "num",       "no",          "nr"};
    for (size_t i = 0; length > 0 && i < G_N_ELEMENTS(words);) {
        size_t size = strlen(words[i]);
        bool is_next = size <= length && strncmp(text, words[i], size) == 0;
        text += is_next ? size : 0;
        length -= is_next ? size : 0;
        i = is_next ? 0 : i + 1;
    }
    return length == 0;
}

bool wf_number_is_quoted(const char *typed, const char *number)
{
    g_autofree char *text = squeeze(typed), *wanted = squeeze(number);
    return wanted[0] && g_str_has_suffix(text, wanted) &&
           is_label(text, strlen(text) - strlen(wanted));
}

bool wf_invoice_number_read(const char *typed, char number[static WF_INVOICE_NUMBER])
{
    g_autofree char *text = squeeze(typed);
    const char *digits = text + MAX(strlen(text), DIGITS) - DIGITS;
    (void)g_snprintf(number, WF_INVOICE_NUMBER, "R-%s", digits);
    return strspn(digits, "0123456789abcdef") == DIGITS &&
           (wf_number_is_quoted(typed, number) || wf_number_is_quoted(typed, digits));
}
