/* links: wf_curl_login wf_base */
/* The token server's answers, and when it is asked again. */
#include "check_main.h"
#include "wf_mail_token.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct wf_mail_token token;

static void forget(void)
{
    memset(&token, 0, sizeof token);
}

static void take(long status, const char *body, wf_time now)
{
    wf_mail_token_take(&token, status, (struct wf_bytes){(const uint8_t *)body, strlen(body)}, now);
}

static void take_token(const char *lifetime, wf_time now)
{
    char body[128];
    (void)snprintf(body, sizeof body, "{\"access_token\": \"invented\", \"expires_in\": %s}",
                   lifetime);
    take(200, body, now);
}

START_TEST(a_token_is_renewed_before_it_expires)
{
    static const struct {
        const char *lifetime;
        wf_time renewed;
    } rows[] = {{"3599", 3299}, {"\"900\"", 600}, {"60", 30},
                {"0", 3300},    {"86400", 86100}, {"86401", 3300},
                {"null", 3300}, {"-1", 3300},     {"9223372036854775807", 3300}};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        take_token(rows[i].lifetime, WF_DAY);
        ck_assert_int_eq(token.ask_at, WF_DAY + rows[i].renewed * WF_SECOND);
    }
}
END_TEST

START_TEST(a_refusal_is_named_without_the_servers_words)
{
    static char huge[WF_MAIL_TOKEN_MAX + 64];
    static const struct {
        long status;
        const char *body, *detail;
        enum wf_login_fault fault;
    } rows[] = {
        {401, "{\"error\": \"invalid_client\"}", "token: invalid_client", WF_FAULT_SECRET_REFUSED},
        {400, "{\"error\": \"invalid_grant\"}", "token: invalid_grant", WF_FAULT_GRANT_REVOKED},
        {400, "{\"error\": \"invalid_grant\", \"error_codes\": [53003]}", "token: AADSTS53003",
         WF_FAULT_NO_TOKEN},
        {400, "{\"error\": \"unauthorized_client\", \"error_codes\": [700016]}",
         "token: AADSTS700016", WF_FAULT_CLIENT_REFUSED},
        {400, "{\"error\": \"invented-secret\"}", "token: HTTP 400", WF_FAULT_NO_TOKEN},
        {302, "", "token: HTTP 302", WF_FAULT_NO_TOKEN},
        {200, "<html>", "token: not understood", WF_FAULT_NO_TOKEN},
        {200, "{\"access_token\": \"\"}", "token: not understood", WF_FAULT_NO_TOKEN},
        {200, "{\"access_token\": \"a\\u0001b\"}", "token: not understood", WF_FAULT_NO_TOKEN},
        {200, "{\"access_token\": \"a b\"}", "token: not understood", WF_FAULT_NO_TOKEN},
        {200, huge, "token: not understood", WF_FAULT_NO_TOKEN},
    };
    (void)snprintf(huge, sizeof huge, "{\"access_token\": \"%0*d\"}", WF_MAIL_TOKEN_MAX + 1, 0);
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        take(rows[i].status, rows[i].body, 0);
        ck_assert_str_eq(token.failure.detail, rows[i].detail);
        ck_assert(token.failure.fault == rows[i].fault && !token.serial);
    }
    (void)snprintf(huge, sizeof huge, "{\"access_token\": \"!~%0*d\"}", WF_MAIL_TOKEN_MAX - 2, 0);
    take(200, huge, 0);
    ck_assert_uint_eq(strlen(token.text), WF_MAIL_TOKEN_MAX);
}
END_TEST

START_TEST(the_pause_after_a_failure_grows)
{
    static const wf_time pauses[] = {2, 4, 8, 16, 32, 60, 60};
    for (int outage = 0; outage < 2; outage++) {
        take_token("3600", 0);
        for (size_t i = 0; i < sizeof pauses / sizeof pauses[0]; i++) {
            wf_time now = token.ask_at;
            wf_mail_token_miss(&token, "timeout", now);
            ck_assert_int_eq(token.ask_at - now, pauses[i] * WF_SECOND);
        }
        ck_assert_int_eq(token.expires_at, WF_HOUR);
    }
}
END_TEST

START_TEST(rejections_renew_once_a_minute)
{
    take_token("3600", 0);
    ck_assert(wf_mail_token_reject(&token, 1, 10) && token.ask_at == 10);
    ck_assert(wf_mail_token_reject(&token, 1, 11)); /* by another thread */
    take_token("3600", 20);
    ck_assert(wf_mail_token_reject(&token, 1, 30) && token.ask_at > WF_MINUTE);
    ck_assert(!wf_mail_token_reject(&token, 2, WF_MINUTE));
    ck_assert(wf_mail_token_reject(&token, 2, WF_MINUTE + 10));
}
END_TEST

TEST_MAIN("tokens", .before_each = forget);
