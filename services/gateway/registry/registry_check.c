/* /check: whether a number, a link, or a file stands for an endorsement that is valid today.  A link is
 * only read, never fetched.  GATEWAY 4.7. */

#include "http_multipart.h"
#include "registry_visit.h"
#include "wf_jws.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <string.h>

#include "page_texts.def"
#include "registry_texts.def"

enum { HANDLE_DIGITS = REGISTRY_HANDLE_TEXT - 1, CREDENTIAL_MOST = 8000, FILE_MOST = 1000 * 1000 };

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

/* What it says is not believed until intake has checked its signature. */
static bool read_credential(const char *text, char digits[static REGISTRY_HANDLE_TEXT])
{
    struct wf_buffer payload = {0};
    bool is_read = wf_jws_payload(text, &payload) && read_link(wf_buffer_bytes(&payload), digits);
    wf_buffer_fini(&payload);
    return is_read;
}

static void ask_signer(struct visit *visit, const struct registry_entry *entry,
                       const char *credential)
{
    Endorse__V1__BadgeAsked asked = ENDORSE__V1__BADGE_ASKED__INIT;
    asked.association = (char *)entry->row.association;
    asked.category = (Endorse__V1__Category)entry->row.category;
    asked.age_line = (Endorse__V1__AgeLine)entry->row.line;
    asked.presented = (char *)credential;
    visit_ask(visit, WF_MESSAGE_BADGE_ASKED, entry->row.person, &asked.base);
}

static void check(struct visit *visit, struct wf_bytes given, const char *if_unreadable)
{
    char digits[REGISTRY_HANDLE_TEXT];
    g_autofree char *text = g_strndup(given.length ? (const char *)given.data : "",
                                      MIN(given.length, (size_t)CREDENTIAL_MOST));
    bool is_signed = read_credential(g_strstrip(text), digits);
    if (!is_signed && !read_link(given, digits) && !read_number(text, digits)) {
        visit_show(visit, 422, if_unreadable);
        return;
    }
    if (!visit_is_ready(visit))
        return;
    const struct registry_entry *entry = gateway_find_entry(visit->gateway, digits);
    if (entry)
        visit_about(visit, entry);
    if (entry && is_signed) {
        ask_signer(visit, entry, text);
        return;
    }
    wf_put_flag(visit->model, entry ? "unsigned" : "unknown", true);
    wf_put_flag(visit->model, "done", entry != NULL);
    visit_show(visit, 200, NULL);
}

static struct visit begin(struct gateway *gateway, const struct wf_http_request *request)
{
    struct visit visit = visit_begin(gateway, request, "check.html", TEXT_CHECK);
    visit.frame.here = "/check";
    return visit;
}

void serve_check(void *context, const struct wf_http_request *request,
                 const struct http_params *params)
{
    struct http_form query = {0};
    (void)params;
    if (!gateway_query_read(context, request, &query))
        return;
    struct visit visit = begin(context, request);
    const char *typed = http_form_value(&query, "credential");
    wf_put_text(visit.model, "typed", typed);
    if (typed)
        check(&visit, wf_bytes_of(typed), TEXT_NO_NUMBER);
    else
        visit_show(&visit, 200, NULL);
    http_form_fini(&query);
}

void serve_check_file(void *context, const struct wf_http_request *request,
                      const struct http_params *params)
{
    struct visit visit = begin(context, request);
    struct http_multipart reader;
    struct http_part file;
    (void)params;
    if (http_multipart_open(&reader, wf_http_header(request, "Content-Type"), request->body) &&
        http_multipart_next(&reader, &file))
        check(&visit, file.content, TEXT_NO_FILE);
    else
        visit_show(&visit, 400, TEXT_NO_FILE);
}

void gateway_admit_file(struct gateway *gateway, const struct wf_http_request *request,
                        struct wf_http_place *place)
{
    const char *length = wf_http_header(request, "Content-Length");
    place->longest_body = FILE_MOST;
    if (length && g_ascii_strtoull(length, NULL, 10) > FILE_MOST) {
        struct visit visit = begin(gateway, request);
        visit_show(&visit, 413, TEXT_FILE_TOO_LARGE);
    }
}
