/* Recognizes who visits the desk, and whether a posted form is ours.  The session cookie is "<reader>.<secret>", and
 * the reader's stored state holds only a digest of the secret.  A form's token is derived from the same secret.  Before
 * sign-in there is no session, so those "first" forms repeat a random cookie instead.  DESK_UNKNOWN means that the
 * reader's state could not be read.  See SPEC.md, "Sign-in". */
#include "desk.h"

#include "wf_restored.h"
#include "wf_seal.h"

#include <sodium.h>

#define SESSION_COOKIE "desk"
#define RESTORE_COOKIE "desk-restored"
#define FORM_COOKIE "desk-form"
enum { BASE64 = sodium_base64_VARIANT_URLSAFE_NO_PADDING };

static void secret_text(const uint8_t secret[static DESK_SECRET],
                        char text[static DESK_SECRET_TEXT])
{
    WF_ASSERT(sodium_bin2base64(text, DESK_SECRET_TEXT, secret, DESK_SECRET, BASE64) != NULL);
}

static bool secret_read(const char *text, uint8_t secret[static DESK_SECRET])
{
    size_t length = 0;
    return strlen(text) == DESK_SECRET_TEXT - 1 &&
           sodium_base642bin(secret, DESK_SECRET, text, DESK_SECRET_TEXT - 1, NULL, &length, NULL,
                             BASE64) == 0 &&
           length == DESK_SECRET;
}

/* ---- sessions ---- */

void desk_account_of(const char *name, char account[static WF_ID_MAX + 1])
{
    size_t length = strcspn(name, "~");
    WF_ASSERT(length <= WF_ID_MAX);
    memcpy(account, name, length);
    account[length] = '\0';
}

void desk_session_make(struct page *page, const char *reader, uint8_t sha256[static 32])
{
    uint8_t secret[DESK_SECRET];
    struct wf_clock *clock = page->desk->service.clock;
    clock->entropy(clock, secret, sizeof secret);
    wf_restored_digest(page->desk->restored_ms, (struct wf_bytes){secret, sizeof secret}, sha256);
    int length = g_snprintf(page->new_session, sizeof page->new_session, "%s.", reader);
    secret_text(secret, page->new_session + length);
    explicit_bzero(secret, sizeof secret);
}

void desk_session_set(struct page *page, const char *cookie)
{
    page_set_cookie(page, SESSION_COOKIE, cookie, cookie[0] ? WF_DAY : 0);
    if (page->desk->restored_ms)
        page_set_cookie(page, RESTORE_COOKIE,
                        page_format(page, "%lld", (long long)page->desk->restored_ms),
                        cookie[0] ? WF_DAY : 0);
}

bool desk_session_was_restored(struct page *page)
{
    return page_cookie(page, SESSION_COOKIE)[0] &&
           g_ascii_strtoll(page_cookie(page, RESTORE_COOKIE), NULL, 10) < page->desk->restored_ms;
}

static void make_csrf(const uint8_t secret[static DESK_SECRET], char csrf[static DESK_SECRET_TEXT])
{
    static const uint8_t word[] = {'f', 'o', 'r', 'm'};
    uint8_t digest[32];
    wf_hmac(secret, (struct wf_bytes){word, sizeof word}, digest);
    secret_text(digest, csrf);
}

/* Splits the cookie "<reader>.<secret>" at the last dot, since an ID may hold dots.  A name with a tilde is a
 * redactor's pass, and the part before the tilde is their account. */
static bool read_session(struct page *page, uint8_t secret[static DESK_SECRET])
{
    const char *cookie = page_cookie(page, SESSION_COOKIE), *dot = strrchr(cookie, '.');
    if (!dot || !secret_read(dot + 1, secret))
        return false;
    const char *name = page_own(page, g_strndup(cookie, (size_t)(dot - cookie)));
    if (!wf_id_is_valid(name))
        return false;
    desk_account_of(name, page->reader);
    if (strchr(name, '~'))
        (void)g_strlcpy(page->pass, name, sizeof page->pass);
    return page->reader[0] != '\0';
}

int desk_reader_load(struct desk *desk, const char *reader, struct desk_reader_state *state,
                     struct wf_error *error)
{
    struct wf_load load = {.kind = desk_reader_machine.kind, .id = reader};
    memset(state, 0, sizeof *state);
    int result = wf_store_load(desk->service.store, &load, 1, error);
    if (!result) {
        /* Skips the fields that the runtime stores for itself. */
        struct wf_fields own = {0};
        for (size_t i = 0; i < load.fields.count; i++)
            if (load.fields.rows[i].name.length && load.fields.rows[i].name.data[0] != '_')
                wf_fields_add(&own, load.fields.rows[i].name, load.fields.rows[i].value);
        wf_fields_sort(&own);
        result = desk_reader_read(&own, state, error);
        wf_fields_fini(&own);
    }
    wf_fields_fini(&load.fields);
    return result;
}

static enum desk_visitor look_up(struct page *page)
{
    uint8_t secret[DESK_SECRET];
    struct wf_error error = {0};
    if (!read_session(page, secret))
        return DESK_STRANGER;
    wf_restored_digest(page->desk->restored_ms, (struct wf_bytes){secret, sizeof secret},
                       page->session_sha256);
    make_csrf(secret, page->csrf);
    explicit_bzero(secret, sizeof secret);
    if (desk_reader_load(page->desk, page->reader, &page->state, &error))
        return DESK_UNKNOWN;
    return desk_reader_session_find(&page->state, page->session_sha256, page->web.now)
               ? DESK_SIGNED_IN
               : DESK_STRANGER;
}

enum desk_visitor desk_visit(struct page *page)
{
    if (!page->visitor)
        page->visitor = look_up(page);
    return page->visitor;
}

/* ---- forms ---- */

/* A client that sends no Sec-Fetch-Site is checked by its token alone. */
static bool has_token(struct page *page, const char *field, const char *token)
{
    const char *sent = page_field(page, field);
    return !page->web.is_from_elsewhere && strlen(sent) == DESK_SECRET_TEXT - 1 &&
           strlen(token) == DESK_SECRET_TEXT - 1 &&
           sodium_memcmp(sent, token, DESK_SECRET_TEXT) == 0;
}

bool desk_form_is_ours(struct page *page)
{
    return has_token(page, "csrf", page->csrf);
}

bool desk_first_form_is_ours(struct page *page)
{
    return has_token(page, "form", page_cookie(page, FORM_COOKIE));
}

const char *desk_first_form_make(struct page *page, bool keeps)
{
    uint8_t random[DESK_SECRET];
    char *form = g_malloc(DESK_SECRET_TEXT);
    struct wf_clock *clock = page->desk->service.clock;
    if (!keeps || !secret_read(page_cookie(page, FORM_COOKIE), random))
        clock->entropy(clock, random, sizeof random);
    secret_text(random, form);
    page_set_cookie(page, FORM_COOKIE, form, WF_HOUR);
    return page_own(page, form);
}
