/* Keeps the state of the OAuth access token for a mail login; curl_login.c makes the requests.  Each function takes one
 * piece of news and updates `ask_at`, the time of the next request: shortly before a good token expires, after a
 * doubling pause if a request failed, or at once if a mail server rejected the token. */
#include "wf_mail_token.h"

#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define FIRST_PAUSE (2 * WF_SECOND)
#define LONGEST_PAUSE WF_MINUTE
#define RENEWED_EARLY (5 * WF_MINUTE)

/* The errors of RFC 6749 5.2. */
static const struct {
    const char *error;
    enum wf_login_fault fault;
} errors[] = {
    {"invalid_client", WF_FAULT_SECRET_REFUSED},
    {"invalid_grant", WF_FAULT_GRANT_REVOKED},
    {"unauthorized_client", WF_FAULT_CLIENT_REFUSED},
    {"invalid_request", WF_FAULT_NO_TOKEN},
    {"invalid_scope", WF_FAULT_NO_TOKEN},
    {"unsupported_grant_type", WF_FAULT_NO_TOKEN},
};

static void fail(struct wf_mail_token *token, enum wf_login_fault fault, const char *why,
                 wf_time now)
{
    wf_time pause = token->pause ? 2 * token->pause : FIRST_PAUSE;
    token->pause = pause < LONGEST_PAUSE ? pause : LONGEST_PAUSE;
    token->ask_at = now + token->pause;
    token->failure = (struct wf_mail_answer){
        .result = WF_MAIL_REFUSED_US, .step = WF_MAIL_STEP_TOKEN, .fault = fault};
    (void)snprintf(token->failure.detail, WF_MAIL_DETAIL, "token: %.32s", why);
}

void wf_mail_token_miss(struct wf_mail_token *token, const char *why, wf_time now)
{
    fail(token, WF_FAULT_NO_TOKEN, why, now);
}

static void take_refusal(struct wf_mail_token *token, long status, const json_t *answer,
                         wf_time now)
{
    const char *error = json_string_value(json_object_get(answer, "error"));
    json_int_t code = json_integer_value(json_array_get(json_object_get(answer, "error_codes"), 0));
    enum wf_login_fault fault = WF_FAULT_NO_TOKEN;
    char why[WF_MAIL_DETAIL];
    (void)snprintf(why, sizeof why, "HTTP %ld", status);
    for (size_t i = 0; error && i < sizeof errors / sizeof errors[0]; i++) {
        if (strcmp(error, errors[i].error) == 0) {
            fault = errors[i].fault;
            (void)snprintf(why, sizeof why, "%s", errors[i].error);
        }
    }
    /* Microsoft's AADSTS code is more exact. Endorse uses no refresh token with Microsoft, so the
     * cause cannot be a revoked one. */
    if (code > 0) {
        (void)snprintf(why, sizeof why, "AADSTS%lld", (long long)code);
        fault = fault == WF_FAULT_GRANT_REVOKED ? WF_FAULT_NO_TOKEN : fault;
    }
    fail(token, fault, why, now);
}

/* A control character would end the token's field in XOAUTH2. */
static bool is_token(const char *text)
{
    size_t length = 0;
    while (text[length] > ' ' && text[length] <= '~')
        length++;
    return length && length <= WF_MAIL_TOKEN_MAX && !text[length];
}

/* The token's lifetime, or an hour if the answer gives none. If that is too long, the relay rejects
 * the token, which renews it. */
static wf_time lifetime_of(const json_t *answer)
{
    const json_t *given = json_object_get(answer, "expires_in");
    long long seconds = json_is_string(given) ? strtoll(json_string_value(given), NULL, 10)
                                              : json_integer_value(given);
    return seconds > 0 && seconds <= WF_DAY / WF_SECOND ? seconds * WF_SECOND : WF_HOUR;
}

static void keep(struct wf_mail_token *token, const char *text, wf_time lifetime, wf_time now)
{
    memcpy(token->text, text, strlen(text) + 1);
    token->serial++;
    token->pause = 0;
    token->expires_at = now + lifetime;
    token->ask_at =
        token->expires_at - (lifetime / 2 < RENEWED_EARLY ? lifetime / 2 : RENEWED_EARLY);
}

/* A new refresh token in the answer is ignored: Google's old one stays valid, and Microsoft's grant has none.  So no
 * secret is ever written, and instances and backups cannot fall out of step. */
void wf_mail_token_take(struct wf_mail_token *token, long status, struct wf_bytes body, wf_time now)
{
    json_t *answer = json_loadb((const char *)body.data, body.length, 0, NULL);
    const char *text = json_string_value(json_object_get(answer, "access_token"));
    if (status != 200)
        take_refusal(token, status, answer, now);
    else if (text && is_token(text))
        keep(token, text, lifetime_of(answer), now);
    else
        wf_mail_token_miss(token, "not understood", now);
    json_decref(answer);
}

bool wf_mail_token_reject(struct wf_mail_token *token, unsigned serial, wf_time now)
{
    if (serial != token->serial || now >= token->expires_at)
        return true;
    /* Rate-limited, so that a relay that rejects every token does not cause a token request for
     * each letter. */
    if (now < token->kept_until)
        return false;
    token->kept_until = now + LONGEST_PAUSE;
    token->expires_at = now;
    if (!token->pause)
        token->ask_at = now;
    return true;
}
