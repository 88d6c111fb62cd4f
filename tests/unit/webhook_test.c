/* links: wf_seal wf_base jansson */
/* Which addresses may be called, secrets and signatures, and the form of an outcome. */
#include "check_main.h"
#include "wf_json.h"
#include "wf_outcome.h"
#include "wf_reach.h"
#include "wf_webhook.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <stdlib.h>
#include <string.h>

static struct wf_bytes bytes_of(const char *text)
{
    return (struct wf_bytes){(const uint8_t *)text, strlen(text)};
}

/* ---- how far: nothing is called here ---- */

static const struct {
    const char *text;
    enum wf_reach reach;
} addresses[] = {
    {"93.184.216.34", WF_REACH_PUBLIC},
    {"8.8.8.8", WF_REACH_PUBLIC},
    {"172.32.0.1", WF_REACH_PUBLIC},
    {"0.0.0.0", WF_REACH_PRIVATE},
    {"10.1.2.3", WF_REACH_PRIVATE},
    {"100.64.0.1", WF_REACH_PRIVATE},
    {"127.0.0.1", WF_REACH_LOOPBACK},
    {"127.255.255.255", WF_REACH_LOOPBACK},
    {"169.254.169.254", WF_REACH_PRIVATE},
    {"172.16.0.1", WF_REACH_PRIVATE},
    {"172.31.255.255", WF_REACH_PRIVATE},
    {"192.168.1.1", WF_REACH_PRIVATE},
    {"198.18.0.1", WF_REACH_PRIVATE},
    {"224.0.0.1", WF_REACH_PRIVATE},
    {"255.255.255.255", WF_REACH_PRIVATE},
    {"2606:2800:220:1::1", WF_REACH_PUBLIC},
    {"::", WF_REACH_PRIVATE},
    {"::1", WF_REACH_LOOPBACK},
    {"fe80::1", WF_REACH_PRIVATE},
    {"fd00::1", WF_REACH_PRIVATE},
    {"ff02::1", WF_REACH_PRIVATE},
    {"2001:db8::1", WF_REACH_PRIVATE},
    {"2002:7f00:1::", WF_REACH_PRIVATE},
    {"64:ff9b::7f00:1", WF_REACH_PRIVATE},
    {"::ffff:127.0.0.1", WF_REACH_LOOPBACK},
    {"::ffff:10.0.0.1", WF_REACH_PRIVATE},
    {"::ffff:8.8.8.8", WF_REACH_PUBLIC},
    {"2001:0:1::", WF_REACH_PRIVATE},
};

START_TEST(spec_3_2_what_an_address_needs)
{
    for (size_t i = 0; i < sizeof addresses / sizeof addresses[0]; i++) {
        struct sockaddr_in6 six = {.sin6_family = AF_INET6};
        struct sockaddr_in four = {.sin_family = AF_INET};
        const struct sockaddr *address = (const struct sockaddr *)&six;
        if (inet_pton(AF_INET, addresses[i].text, &four.sin_addr) == 1)
            address = (const struct sockaddr *)&four;
        else
            ck_assert_int_eq(inet_pton(AF_INET6, addresses[i].text, &six.sin6_addr), 1);
        enum wf_reach plain =
            addresses[i].reach == WF_REACH_PUBLIC ? WF_REACH_PRIVATE : addresses[i].reach;
        ck_assert_msg(wf_reach_of(address, true) == addresses[i].reach, "%s", addresses[i].text);
        ck_assert_msg(wf_reach_of(address, false) == plain, "http, %s", addresses[i].text);
    }
    struct sockaddr local = {.sa_family = AF_UNIX};
    ck_assert_int_eq(wf_reach_of(&local, true), WF_REACH_PRIVATE);
}
END_TEST

static const struct {
    const char *url;
    enum wf_reach reach;
} urls[] = {
    {"https://portal.example/hook", WF_REACH_PUBLIC},
    {"HTTPS://portal.example:8443", WF_REACH_PUBLIC},
    {"https://8.8.8.8/", WF_REACH_PUBLIC},
    {"https://[2606:2800:220:1::1]/", WF_REACH_PUBLIC},
    {"https://10.example/", WF_REACH_PUBLIC},
    {"http://portal.example/hook", WF_REACH_PRIVATE},
    {"http://127.0.0.1:9000/hook", WF_REACH_LOOPBACK},
    {"https://127.1/", WF_REACH_LOOPBACK},
    {"http://2130706433/", WF_REACH_LOOPBACK},
    {"http://0x7f000001/", WF_REACH_LOOPBACK},
    {"http://localhost:9000", WF_REACH_LOOPBACK},
    {"http://LocalHost./hook", WF_REACH_LOOPBACK},
    {"http://portal.localhost/", WF_REACH_LOOPBACK},
    {"https://notlocalhost/", WF_REACH_PUBLIC},
    {"http://[::1]:9000/", WF_REACH_LOOPBACK},
    {"https://10.1.2.3/", WF_REACH_PRIVATE},
    {"https://192.168.1.1?x", WF_REACH_PRIVATE},
    {"https://[fd00::1]/", WF_REACH_PRIVATE},
    {"https://[1::2::3]/", WF_REACH_PRIVATE},
};

START_TEST(spec_3_2_what_a_url_needs)
{
    for (size_t i = 0; i < sizeof urls / sizeof urls[0]; i++)
        ck_assert_msg(wf_reach_of_url(urls[i].url) == urls[i].reach, "%s needs %d", urls[i].url,
                      (int)wf_reach_of_url(urls[i].url));
    ck_assert_int_eq(wf_reach_allowed(false, false), WF_REACH_PUBLIC);
    ck_assert_int_eq(wf_reach_allowed(true, false), WF_REACH_LOOPBACK);
    ck_assert_int_eq(wf_reach_allowed(false, true), WF_REACH_PRIVATE);
}
END_TEST

/* ---- secrets ---- */

/* The expected values come from Python's hmac and base64, not from this code. */
START_TEST(spec_3_2_signature)
{
    uint8_t key[32];
    char secret[WF_WEBHOOK_SECRET_TEXT], signature[WF_WEBHOOK_SIGNATURE_TEXT];
    for (uint8_t i = 0; i < 32; i++)
        key[i] = i;
    wf_webhook_secret(key, "MA", 0, "", secret); /* as since the first release */
    ck_assert_str_eq(secret, "whsec_JVQk+GDpaf0aRZzMMckTANIVMFmzdhGQvgxpCXUO/Dw=");
    wf_webhook_sign(secret, "msg-1", 1700000000, bytes_of("{\"a\":1}"), signature);
    ck_assert_str_eq(signature, "v1,wrVIX/BkLuxrxUH9wMqsjAnMEkDLAIJlpmw7+MlUqp4=");
    wf_webhook_secret(key, "SC", 0, "", secret);
    ck_assert_str_ne(secret, "whsec_JVQk+GDpaf0aRZzMMckTANIVMFmzdhGQvgxpCXUO/Dw=");
    wf_webhook_secret(key, "MA", 1, "", secret);
    ck_assert_str_eq(secret, "whsec_Fq9EZjzeq2pHWl8/GQctj594EPYWRVpQ5CT7YW+qiEA=");
    wf_webhook_sign(secret, "msg-1", 1700000000, bytes_of("{\"a\":1}"), signature);
    ck_assert_str_eq(signature, "v1,rkFMJmTJclUvo2CNM8+Ir9VVkYCSBpzeC6dBVURTVgE=");
}
END_TEST

/* ---- the form of an outcome ---- */

START_TEST(an_outcome_is_a_cloudevent_with_its_numbers)
{
    struct wf_buffer json = {0};
    Endorse__V1__Outcome outcome = ENDORSE__V1__OUTCOME__INIT;
    outcome.id = "o-1";
    outcome.type = "org.endorse.application.accepted.v1";
    outcome.subject = "application/A-1";
    outcome.number = 3;
    outcome.time_ms = 1700000000123;
    outcome.cause = "e-7";
    outcome.data_json = "{\"b\": \"\xc3\xa9\", \"a\": [1, 2.50]}";
    wf_outcome_write(&outcome, 12, &json);
    wf_buffer_append(&json, "", 1);
    ck_assert_str_eq(
        (const char *)json.data,
        "{\"specversion\":\"1.0\",\"id\":\"o-1\",\"source\":\"urn:endorse:outcomes\","
        "\"type\":\"org.endorse.application.accepted.v1\",\"subject\":\"application/A-1\","
        "\"time\":\"2023-11-14T22:13:20.123Z\",\"sequence\":12,\"number\":3,\"cause\":\"e-7\","
        "\"datacontenttype\":\"application/json\",\"data\":{\"b\":\"\xc3\xa9\",\"a\":[1,2.5]}}");
    wf_buffer_clear(&json);
    outcome.cause = "";
    outcome.data_json = "";
    wf_outcome_write(&outcome, 13, &json);
    wf_buffer_append(&json, "", 1);
    ck_assert_ptr_null(strstr((const char *)json.data, "cause"));
    ck_assert_ptr_nonnull(strstr((const char *)json.data, ",\"data\":{}}"));
    wf_buffer_fini(&json);
}
END_TEST

START_TEST(a_chosen_secret_opens_only_for_its_portal)
{
    const uint8_t key[32] = {1}, new_key[32] = {2};
    char longest[WF_WEBHOOK_SECRET_TEXT] = "whsec_", secret[WF_WEBHOOK_SECRET_TEXT];
    char sealed[WF_WEBHOOK_SEALED_TEXT];
    memset(longest + 6, 'A', 88);
    ck_assert(!wf_webhook_secret_is_valid(longest)); /* 66 bytes */
    longest[92] = longest[93] = '=';
    ck_assert(wf_webhook_secret_is_valid(longest));
    wf_webhook_seal(key, "MA", longest, sealed);
    wf_webhook_secret(key, "MA", 1, sealed, secret);
    ck_assert_str_eq(secret, longest);
    wf_webhook_secret(key, "SC", 1, sealed, secret);
    ck_assert_str_ne(secret, longest);
    wf_webhook_secret(new_key, "MA", 1, sealed, secret);
    ck_assert_str_ne(secret, longest);
}
END_TEST

TEST_MAIN("SPEC 3.2");
