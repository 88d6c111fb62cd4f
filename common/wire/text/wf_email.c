#include "wf_email.h"

#include "wf_text.h"

#include <glib.h>
#include <idn2.h>
#include <string.h>

enum { LOCAL_MAX = 64, ADDRESS_MAX = WF_EMAIL_SMTP - 1, LABEL_MAX = 63 };

/* Persian and the scripts of India need a joiner or non-joiner between some letters. */
static bool is_spelling(const GString *before, const char *at)
{
    gunichar c = g_utf8_get_char(at);
    return (c == 0x200c || c == 0x200d) && before->len && before->str[before->len - 1] & 0x80 &&
           g_unichar_isalpha(g_utf8_get_char(g_utf8_next_char(at))) && *g_utf8_next_char(at) & 0x80;
}

char *wf_email_read(const char *typed)
{
    if (g_str_is_ascii(typed) || !g_utf8_validate(typed, -1, NULL))
        return g_strdup(typed);
    GString *address = g_string_new(NULL);
    for (const char *at = typed; *at; at = g_utf8_next_char(at)) {
        gunichar c = g_utf8_get_char(at);
        if (*at & 0x80 && g_unichar_isspace(c))
            g_string_append_c(address, ' ');
        else if (g_unichar_type(c) != G_UNICODE_FORMAT || is_spelling(address, at))
            g_string_append_unichar(address, c);
    }
    return g_strstrip(g_string_free(address, FALSE));
}

char *wf_email_key(const char *email)
{
    g_autofree char *address = wf_email_read(email);
    return g_ascii_strdown(address, -1);
}

bool wf_email_is_same(const char *one, const char *other)
{
    if (g_str_is_ascii(one) && g_str_is_ascii(other))
        return g_ascii_strcasecmp(one, other) == 0;
    g_autofree char *ours = wf_email_key(one), *theirs = wf_email_key(other);
    return strcmp(ours, theirs) == 0;
}

/* IDNA 2008, the form that registries use: "b\xc3\xbcro.example" is "xn--bro-hoa.example". */
static bool write_domain(const char *domain, char *ascii, size_t size)
{
    char *made = NULL;
    if (g_str_is_ascii(domain)) {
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
