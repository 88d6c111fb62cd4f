/* A minimal IMAP client, with which curl_mailbox.c reads returned mail.  It sends one command at a time, blocks until
 * the tagged answer, and passes each other response to a callback.  libcurl connects, starts TLS, and signs in.  The
 * commands are ours, because libcurl's FETCH marks a message as read, and its custom requests do not deliver
 * literals. */
#include "curl_imap.h"

#include "curl_engine.h"
#include "curl_login.h"
#include "wf_mail_return.h"

#include <glib.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

#define TAG "e "
enum {
    OPEN_SECONDS = 30,
    COMMAND_SECONDS = 120,
    LINE_LENGTH_MAX = 8 * 1024 * 1024 /* SEARCH answers in one line */
};

struct curl_imap {
    struct curl_mailbox_settings settings;
    struct curl_login *login;
    CURLM *multi; /* unlike a plain transfer, it can be woken by another thread */
    atomic_bool is_cut;

    CURL *easy;
    curl_socket_t socket;
    bool is_open;
    gint64 deadline;
    char input[16 * 1024];
    size_t used, received; /* of `input` */
};

/* ---- bytes ---- */

static bool has_time(const struct curl_imap *imap)
{
    return !imap->is_cut && g_get_monotonic_time() < imap->deadline;
}

/* Waits for the socket if `code` asks for that.  Returns whether to go on. */
static bool await(struct curl_imap *imap, CURLcode code, short events)
{
    struct curl_waitfd wanted = {.fd = imap->socket, .events = events};
    if (code == CURLE_AGAIN)
        curl_multi_poll(imap->multi, &wanted, 1, (int)WF_SECOND, NULL);
    return (code == CURLE_OK || code == CURLE_AGAIN) && has_time(imap);
}

static bool send_text(struct curl_imap *imap, const char *text)
{
    while (*text) {
        size_t sent = 0;
        if (!await(imap, curl_easy_send(imap->easy, text, strlen(text), &sent), CURL_WAIT_POLLOUT))
            return false;
        text += sent;
    }
    return true;
}

static bool read_byte(struct curl_imap *imap, char *byte)
{
    while (imap->used == imap->received) {
        imap->used = imap->received = 0;
        CURLcode code =
            curl_easy_recv(imap->easy, imap->input, sizeof imap->input, &imap->received);
        if ((code == CURLE_OK && !imap->received) || !await(imap, code, CURL_WAIT_POLLIN))
            return false;
    }
    *byte = imap->input[imap->used++];
    return true;
}

/* ---- responses ---- */

static bool append_line(struct curl_imap *imap, GString *line)
{
    for (char byte; line->len < LINE_LENGTH_MAX && read_byte(imap, &byte);) {
        if (byte == '\n')
            return true;
        if (byte && byte != '\r')
            g_string_append_c(line, byte);
    }
    return false;
}

/* A line that ends in "{12}" goes on after 12 bytes of any kind.  RFC 3501 4.3. */
static bool announces_literal(const char *line, size_t *length)
{
    const char *brace = strrchr(line, '{');
    char *end = NULL;
    if (!brace || !g_ascii_isdigit(brace[1]))
        return false;
    *length = strtoul(brace + 1, &end, 10);
    return strcmp(end, "}") == 0;
}

static bool read_response(struct curl_imap *imap, GString *line, GString *literal)
{
    g_string_truncate(line, 0);
    g_string_truncate(literal, 0);
    for (size_t begin = 0, length = 0; append_line(imap, line); begin = line->len) {
        if (!announces_literal(line->str + begin, &length))
            return true;
        for (char byte; length; length--) {
            if (!read_byte(imap, &byte))
                return false;
            if (literal->len < WF_MAIL_RETURN_MAX)
                g_string_append_c(literal, byte);
        }
    }
    return false;
}

static enum curl_imap_end end_of(const char *word)
{
    if (g_ascii_strncasecmp(word, "OK", 2) == 0)
        return CURL_IMAP_OK;
    return g_ascii_strncasecmp(word, "NO", 2) == 0 ? CURL_IMAP_NO : CURL_IMAP_BAD;
}

enum curl_imap_end curl_imap_ask(struct curl_imap *imap, const char *command,
                                 curl_imap_response_f *take, void *context)
{
    g_autofree char *tagged = g_strconcat(TAG, command, "\r\n", NULL);
    g_autoptr(GString) line = g_string_new("");
    g_autoptr(GString) literal = g_string_new("");
    imap->deadline = g_get_monotonic_time() + COMMAND_SECONDS * G_TIME_SPAN_SECOND;
    bool is_sent = imap->is_open && send_text(imap, tagged);
    while (is_sent && read_response(imap, line, literal)) {
        struct wf_bytes bytes = {(const uint8_t *)literal->str, literal->len};
        if (g_str_has_prefix(line->str, TAG))
            return end_of(line->str + strlen(TAG));
        if (take)
            take(context, line->str, bytes.length ? &bytes : NULL);
    }
    imap->is_open = false;
    return CURL_IMAP_LOST;
}

/* ---- the connection ---- */

static void set_up(CURL *easy, const struct curl_mailbox_settings *settings)
{
    long tls = settings->tls == CURL_MAILER_TLS_NEVER ? CURLUSESSL_NONE : CURLUSESSL_TRY;
    if (settings->login_needs_tls || settings->tls == CURL_MAILER_TLS_ALWAYS)
        tls = CURLUSESSL_ALL;
    curl_easy_setopt(easy, CURLOPT_URL, settings->url);
    curl_easy_setopt(easy, CURLOPT_PROTOCOLS_STR, "imap,imaps");
    curl_easy_setopt(easy, CURLOPT_CONNECT_ONLY, 1L);
    curl_engine_set_basics(easy);
    curl_easy_setopt(easy, CURLOPT_TIMEOUT, (long)OPEN_SECONDS);
    curl_easy_setopt(easy, CURLOPT_USE_SSL, tls);
    if (settings->tls == CURL_MAILER_TLS_UNCHECKED) {
        curl_easy_setopt(easy, CURLOPT_SSL_VERIFYPEER, 0L);
        curl_easy_setopt(easy, CURLOPT_SSL_VERIFYHOST, 0L);
    }
}

static CURLcode perform(struct curl_imap *imap)
{
    int running = 0, left = 0;
    curl_multi_add_handle(imap->multi, imap->easy);
    while (!imap->is_cut && curl_multi_perform(imap->multi, &running) == CURLM_OK && running)
        curl_multi_poll(imap->multi, NULL, 0, (int)WF_SECOND, NULL);
    const CURLMsg *done = curl_multi_info_read(imap->multi, &left);
    return done ? done->data.result : CURLE_ABORTED_BY_CALLBACK;
}

static bool try_to_open(struct curl_imap *imap, unsigned *serial, struct wf_mailbox_scan *found)
{
    struct wf_mail_answer failure = {0};
    imap->easy = curl_easy_init();
    WF_ASSERT(imap->easy);
    set_up(imap->easy, &imap->settings);
    if (!curl_login_apply(imap->login, imap->easy, serial, &failure)) {
        found->is_refused = true;
        (void)g_strlcpy(found->trouble, failure.detail, sizeof found->trouble);
        return false;
    }
    CURLcode code = perform(imap);
    found->is_refused = code == CURLE_LOGIN_DENIED;
    (void)g_strlcpy(found->trouble, code ? curl_engine_word(code) : "", sizeof found->trouble);
    imap->is_open = code == CURLE_OK;
    if (imap->is_open)
        curl_easy_getinfo(imap->easy, CURLINFO_ACTIVESOCKET, &imap->socket);
    return imap->is_open;
}

bool curl_imap_open(struct curl_imap *imap, struct wf_mailbox_scan *found)
{
    unsigned serial = 0;
    if (try_to_open(imap, &serial, found))
        return true;
    if (!found->is_refused || !curl_login_reject(imap->login, serial))
        return false;
    curl_imap_close(imap);
    return try_to_open(imap, &serial, found);
}

void curl_imap_close(struct curl_imap *imap)
{
    (void)curl_imap_ask(imap, "LOGOUT", NULL, NULL);
    /* libcurl might say LOGOUT too, and wait for an answer. */
    if (imap->socket != CURL_SOCKET_BAD)
        (void)shutdown(imap->socket, SHUT_RDWR);
    curl_multi_remove_handle(imap->multi, imap->easy);
    g_clear_pointer(&imap->easy, curl_easy_cleanup);
    imap->socket = CURL_SOCKET_BAD;
    imap->is_open = false;
    imap->used = imap->received = 0;
}

void curl_imap_cut(struct curl_imap *imap)
{
    imap->is_cut = true;
    curl_login_cut(imap->login);
    curl_multi_wakeup(imap->multi);
}

struct curl_imap *curl_imap_create(const struct curl_mailbox_settings *settings)
{
    struct curl_imap *imap = g_new0(struct curl_imap, 1);
    WF_ASSERT(curl_global_init(CURL_GLOBAL_DEFAULT) == CURLE_OK);
    imap->settings = *settings;
    imap->socket = CURL_SOCKET_BAD;
    imap->login = curl_login_create(&settings->login);
    imap->multi = curl_multi_init();
    WF_ASSERT(imap->multi);
    return imap;
}

void curl_imap_destroy(struct curl_imap **imap)
{
    curl_multi_cleanup((*imap)->multi);
    curl_login_destroy(&(*imap)->login);
    curl_global_cleanup();
    g_clear_pointer(imap, g_free);
}
