/* Gives a libcurl handle the login for a mail server, for both SMTP and IMAP: a password, or an OAuth access token if a
 * client ID is set.  The token is fetched over HTTPS when wf_mail_token.c says that it is due, and all threads share
 * it.  Each token has a serial number, so a thread can report which one a server rejected. */
#include "curl_login.h"

#include "curl_engine.h"
#include "wf_mail_token.h"

#include <glib.h>
#include <pthread.h>
#include <stdatomic.h>
#include <string.h>

#define REQUEST_TIMEOUT (15 * WF_SECOND)
enum { ANSWER_MAX = 4 * WF_MAIL_TOKEN_MAX };

struct curl_login {
    struct wf_mail_login settings;
    CURLM *multi; /* unlike a plain transfer, it can be woken by another thread */
    atomic_bool is_cut;
    pthread_mutex_t lock; /* held throughout a request, so that all threads share its answer */
    struct wf_mail_token token;
};

static wf_time monotonic(void)
{
    return g_get_monotonic_time() / 1000;
}

static bool is_set(const char *text)
{
    return text && text[0];
}

/* ---- asking for a token ---- */

static void add_field(struct wf_buffer *form, const char *name, const char *value)
{
    if (!is_set(value))
        return;
    g_autofree char *escaped = g_uri_escape_string(value, NULL, FALSE);
    wf_buffer_format(form, "%s%s=%s", form->length ? "&" : "", name, escaped);
}

static void write_form(const struct wf_mail_login *settings, struct wf_buffer *form)
{
    add_field(form, "grant_type",
              is_set(settings->refresh_token) ? "refresh_token" : "client_credentials");
    add_field(form, "client_id", settings->client_id);
    add_field(form, "client_secret", settings->client_secret);
    add_field(form, "refresh_token", settings->refresh_token);
    add_field(form, "scope", settings->scope);
}

static size_t take_body(char *data, size_t size, size_t count, void *context)
{
    struct wf_buffer *body = context;
    if (body->length + size * count > ANSWER_MAX)
        return 0;
    wf_buffer_append(body, data, size * count);
    return size * count;
}

static void trust(const struct curl_login *login, CURL *easy)
{
    if (is_set(login->settings.ca_file))
        curl_easy_setopt(easy, CURLOPT_CAINFO, login->settings.ca_file);
}

static CURLcode perform(struct curl_login *login, CURL *easy)
{
    int running = 0, left = 0;
    curl_multi_add_handle(login->multi, easy);
    while (!login->is_cut && curl_multi_perform(login->multi, &running) == CURLM_OK && running)
        curl_multi_poll(login->multi, NULL, 0, (int)WF_SECOND, NULL);
    const CURLMsg *done = curl_multi_info_read(login->multi, &left);
    CURLcode code = done ? done->data.result : CURLE_ABORTED_BY_CALLBACK;
    curl_multi_remove_handle(login->multi, easy);
    return code;
}

/* The certificate is always checked, and no redirect is followed, because the form holds the secrets. */
static void ask(struct curl_login *login)
{
    struct wf_buffer form = {0}, body = {0};
    CURL *easy = curl_easy_init();
    WF_ASSERT(easy);
    write_form(&login->settings, &form);
    trust(login, easy);
    curl_easy_setopt(easy, CURLOPT_URL, login->settings.token_url);
    curl_easy_setopt(easy, CURLOPT_PROTOCOLS_STR, "https");
    curl_engine_set_basics(easy);
    curl_easy_setopt(easy, CURLOPT_FORBID_REUSE, 1L);
    curl_easy_setopt(easy, CURLOPT_TIMEOUT_MS, (long)REQUEST_TIMEOUT);
    curl_easy_setopt(easy, CURLOPT_POSTFIELDS, wf_buffer_string(&form));
    curl_easy_setopt(easy, CURLOPT_WRITEFUNCTION, take_body);
    curl_easy_setopt(easy, CURLOPT_WRITEDATA, &body);
    CURLcode code = perform(login, easy);
    long status = 0;
    curl_easy_getinfo(easy, CURLINFO_RESPONSE_CODE, &status);
    if (code == CURLE_OK)
        wf_mail_token_take(&login->token, status, wf_buffer_bytes(&body), monotonic());
    else
        wf_mail_token_miss(&login->token, curl_engine_word(code), monotonic());
    curl_easy_cleanup(easy);
    wf_buffer_fini(&form);
    wf_buffer_fini(&body);
}

/* ---- the login ---- */

static bool apply_token(struct curl_login *login, CURL *easy, unsigned *serial,
                        struct wf_mail_answer *failure)
{
    const struct wf_mail_token *token = &login->token;
    pthread_mutex_lock(&login->lock);
    if (monotonic() >= token->ask_at)
        ask(login);
    /* If a renewal has failed, the old token is used until it expires. */
    bool has_token = !token->pause || monotonic() < token->expires_at;
    if (has_token) {
        curl_easy_setopt(easy, CURLOPT_LOGIN_OPTIONS, "AUTH=XOAUTH2");
        curl_easy_setopt(easy, CURLOPT_XOAUTH2_BEARER, token->text);
        *serial = token->serial;
    } else {
        *failure = token->failure;
    }
    pthread_mutex_unlock(&login->lock);
    return has_token;
}

bool curl_login_apply(struct curl_login *login, CURL *easy, unsigned *serial,
                      struct wf_mail_answer *failure)
{
    const struct wf_mail_login *settings = &login->settings;
    *serial = 0;
    trust(login, easy);
    if (!is_set(settings->user))
        return true;
    curl_easy_setopt(easy, CURLOPT_USERNAME, settings->user);
    if (is_set(settings->client_id))
        return apply_token(login, easy, serial, failure);
    curl_easy_setopt(easy, CURLOPT_PASSWORD, settings->password);
    return true;
}

bool curl_login_renew(struct curl_login *login, struct wf_mail_answer *failure)
{
    if (!is_set(login->settings.user) || !is_set(login->settings.client_id))
        return true;
    pthread_mutex_lock(&login->lock);
    ask(login);
    bool is_renewed = !login->token.pause;
    if (!is_renewed)
        *failure = login->token.failure;
    pthread_mutex_unlock(&login->lock);
    return is_renewed;
}

bool curl_login_reject(struct curl_login *login, unsigned serial)
{
    pthread_mutex_lock(&login->lock);
    bool is_worth_it = serial && wf_mail_token_reject(&login->token, serial, monotonic());
    pthread_mutex_unlock(&login->lock);
    return is_worth_it;
}

void curl_login_cut(struct curl_login *login)
{
    login->is_cut = true;
    curl_multi_wakeup(login->multi);
}

struct curl_login *curl_login_create(const struct wf_mail_login *settings)
{
    struct curl_login *login = g_new0(struct curl_login, 1);
    login->settings = *settings;
    login->multi = curl_multi_init();
    WF_ASSERT(login->multi && pthread_mutex_init(&login->lock, NULL) == 0);
    return login;
}

void curl_login_destroy(struct curl_login **login_at)
{
    struct curl_login *login = g_steal_pointer(login_at);
    if (!login)
        return;
    curl_multi_cleanup(login->multi);
    pthread_mutex_destroy(&login->lock);
    explicit_bzero(login, sizeof *login);
    g_free(login);
}
