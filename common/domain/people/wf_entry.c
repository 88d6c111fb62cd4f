#include "wf_entry.h"

#include "wf_seal.h"

#include <ctype.h>
#include <glib.h>
#include <sodium.h>
#include <string.h>

const char *wf_entry_number(const char *handle, char number[static WF_ENTRY_NUMBER])
{
    size_t length = 0;
    for (size_t i = 0; i < WF_ENTRY_DIGITS && handle[i]; i++) {
        if (i > 0 && i % 4 == 0)
            number[length++] = '-';
        number[length++] = (char)toupper((unsigned char)handle[i]);
    }
    number[length] = '\0';
    return number;
}

static void derive(const uint8_t *person_key, const char *kind, uint8_t key[static 32])
{
    wf_hmac(person_key, wf_bytes_of(kind), key);
}

void wf_entry_link_make(const uint8_t person_key[static 32], const char *kind,
                        const struct wf_link *link, char token[static WF_LINK_TEXT])
{
    wf_link_make_as((struct wf_link_kind){derive, kind}, person_key, link, token);
}

bool wf_entry_link_open(const uint8_t person_key[static 32], const char *kind, const char *token,
                        struct wf_link *link)
{
    return wf_link_open_as((struct wf_link_kind){derive, kind}, person_key, token, link);
}

bool wf_is_watcher(const char *id)
{
    size_t prefix = strlen(WF_WATCHER_PREFIX);
    return strncmp(id, WF_WATCHER_PREFIX, prefix) == 0 && strlen(id) == prefix + WF_WATCHER_DIGITS;
}

/* Spellings that reach one mailbox share its limits: letter case and "+tags" do not count. */
char *wf_watcher_id(const uint8_t person_key[static 32], const char *email)
{
    uint8_t digest[32];
    char digits[WF_WATCHER_DIGITS + 1];
    g_autofree char *named =
        g_strdup_printf("watcher %.*s%s", (int)strcspn(email, "+@"), email, strchr(email, '@'));
    g_autofree char *folded = g_utf8_casefold(named, -1);
    wf_hmac(person_key, wf_bytes_of(folded), digest);
    return g_strconcat(WF_WATCHER_PREFIX,
                       sodium_bin2hex(digits, sizeof digits, digest, WF_WATCHER_DIGITS / 2), NULL);
}
