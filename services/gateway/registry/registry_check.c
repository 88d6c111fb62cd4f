/* /check: whether a number, a link, or a file stands for an endorsement that is valid today.  A link is
 * only read, never fetched. */

#include "registry_pages.h"
#include "wf_jws.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>

#include "page_texts.def"
#include "registry_texts.def"

enum { HANDLE_DIGITS = REGISTRY_HANDLE_TEXT - 1, CREDENTIAL_MAX = 8000 };

/* People copy numbers from paper, with any separators, and take 0 for O and 1 for I or l. */
static bool read_number(const char *text, char digits[static REGISTRY_HANDLE_TEXT])
{
    size_t count = 0;
    for (; *text && count < HANDLE_DIGITS; text++) {
        char letter = g_ascii_tolower(*text);
        if (letter == 'o')
            digits[count++] = '0';
        else if (letter == 'i' || letter == 'l')
            digits[count++] = '1';
        else if (g_ascii_isxdigit(letter))
            digits[count++] = letter;
        else if (g_ascii_isalpha(letter))
            return false;
    }
    digits[count] = '\0';
    return count == WF_ENTRY_DIGITS;
}

/* Finds the address of an entry or of its credential, in a text or a file. */
static bool read_link(struct wf_bytes bytes, char digits[static REGISTRY_HANDLE_TEXT])
{
    g_autoptr(GRegex) link = g_regex_new("/(?:entry|credentials)/([0-9a-f]{32})",
                                         G_REGEX_CASELESS | G_REGEX_RAW, 0, NULL);
    g_autoptr(GMatchInfo) match = NULL;
    if (!bytes.length || !g_regex_match_full(link, (const char *)bytes.data, (gssize)bytes.length,
                                             0, 0, &match, NULL))
        return false;
    g_autofree char *handle = g_match_info_fetch(match, 1);
    (void)g_strlcpy(digits, handle, REGISTRY_HANDLE_TEXT);
    return true;
}

/* Reads the entry's handle from a credential.  Nothing in the credential is trusted until intake
 * has checked its signature. */
static bool read_credential(const char *text, char digits[static REGISTRY_HANDLE_TEXT])
{
    struct wf_buffer payload = {0};
    bool is_read = wf_jws_payload(text, &payload) && read_link(wf_buffer_bytes(&payload), digits);
    wf_buffer_fini(&payload);
    return is_read;
}

static unsigned ask_signer(struct page *page, json_t *model, const struct registry_entry *entry,
                           const char *credential)
{
    Endorse__V1__BadgeAsked asked = ENDORSE__V1__BADGE_ASKED__INIT;
    asked.association = entry->row.association;
    asked.category = (Endorse__V1__Category)entry->row.category;
    asked.age_line = (Endorse__V1__AgeLine)entry->row.line;
    asked.presented = credential;
    return registry_send(page, model, WF_MESSAGE_BADGE_ASKED, entry->row.person, &asked.base);
}

static void show(struct page *page, unsigned status, json_t *model)
{
    page->frame.here = "/check";
    page_show_status(page, status, "check.html", TEXT_CHECK, json_incref(model));
}

/* Reads `given` as a signed credential, else as a link, else as a number, and shows the entry that it names.  Only a
 * signed credential goes to intake, and registry_send() then sets "done" and the verdict in the model. */
static void check(struct page *page, struct wf_bytes given, const char *if_unreadable)
{
    char digits[REGISTRY_HANDLE_TEXT];
    g_autofree char *text = g_strndup(given.length ? (const char *)given.data : "",
                                      MIN(given.length, (size_t)CREDENTIAL_MAX));
    bool is_signed = read_credential(g_strstrip(text), digits);
    if (!is_signed && !read_link(given, digits) && !read_number(text, digits)) {
        show(page, registry_refuse(page, 422, if_unreadable), NULL);
        return;
    }
    const struct registry_entry *entry = registry_entry_named(page, digits);
    if (!page_may_answer(page))
        return;
    json_t *model = registry_about(page, entry);
    wf_put_flag(model, "unknown", !entry);
    wf_put_flag(model, "is_earlier", entry && !registry_is_own_handle(entry, digits));
    wf_put_flag(model, "unsigned", entry && !is_signed);
    wf_put_flag(model, "done", entry && !is_signed);
    show(page, entry && is_signed ? ask_signer(page, model, entry, text) : 200, model);
}

void serve_check(struct page *page)
{
    if (json_array_size(page_fields(page, "credential")))
        check(page, wf_bytes_of(page_field(page, "credential")), TEXT_NO_NUMBER);
    else
        show(page, 200, NULL);
}

void serve_check_file(struct page *page)
{
    if (json_array_size(page_fields(page, "file"))) /* only its name was sent */
        show(page, registry_refuse(page, 400, TEXT_NO_FILE), NULL);
    else
        check(page, page_upload(page, "file").bytes, TEXT_NO_FILE);
}
