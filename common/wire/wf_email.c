#include "wf_text.h"
#include "wf_validate.h"

#include <idn2.h>
#include <string.h>

enum { LOCAL_MAX = 64, ADDRESS_MAX = WF_EMAIL_SMTP - 1, LABEL_MAX = 63 };

static bool is_ascii(const char *text)
{
    while (*text && !(*text & 0x80))
        text++;
    return !*text;
}

/* IDNA 2008, the form that registries use: "b\xc3\xbcro.example" is "xn--bro-hoa.example". */
static bool write_domain(const char *domain, char *ascii, size_t size)
{
    char *made = NULL;
    if (is_ascii(domain)) {
        memcpy(ascii, domain, strnlen(domain, size - 1) + 1);
        return strlen(domain) < size;
    }
    int result = idn2_to_ascii_8z(domain, &made, IDN2_NFC_INPUT | IDN2_NONTRANSITIONAL);
    bool fits = result == IDN2_OK && strlen(made) < size;
    if (fits)
        memcpy(ascii, made, strlen(made) + 1);
    idn2_free(made);
    return fits;
}

bool wf_email_for_smtp(const char *text, char address[static WF_EMAIL_SMTP])
{
    size_t length = strnlen(text, WF_EMAIL_SMTP);
    const char *at = strchr(text, '@');
    if (length > ADDRESS_MAX || !at || !wf_text_is_readable(text, length, false))
        return false;
    size_t head = (size_t)(at + 1 - text);
    memcpy(address, text, head);
    return write_domain(at + 1, address + head, WF_EMAIL_SMTP - head);
}

/* Registries do not allow underscores, but some offices use them in their own host names. */
static bool is_domain(const char *domain)
{
    static const char letters[] =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_";
    for (;;) {
        size_t length = strspn(domain, letters);
        if (length == 0 || length > LABEL_MAX || domain[0] == '-' || domain[length - 1] == '-')
            return false;
        if (!domain[length])
            return true;
        if (domain[length] != '.')
            return false;
        domain += length + 1;
    }
}

bool wf_email_is_valid(const char *text)
{
    char address[WF_EMAIL_SMTP];
    if (!wf_email_for_smtp(text, address))
        return false;
    const char *at = strchr(address, '@');
    return at > address && at - address <= LOCAL_MAX &&
           strcspn(address, " \"(),:;<>[\\]`|") == strlen(address) && !strchr("-.", address[0]) &&
           at[-1] != '.' && !strstr(address, "..") && is_domain(at + 1);
}
