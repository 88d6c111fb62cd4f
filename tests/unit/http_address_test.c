/* links: wf_http */
/* Whose request it is, by what trusted proxies say. */
#include "check_main.h"
#include "http_address.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct http_address address_of(const char *text)
{
    struct sockaddr_storage peer = {0};
    struct sockaddr_in *v4 = (void *)&peer;
    struct sockaddr_in6 *v6 = (void *)&peer;
    peer.ss_family = strchr(text, ':') ? AF_INET6 : AF_INET;
    ck_assert_int_eq(inet_pton(peer.ss_family, text,
                               strchr(text, ':') ? (void *)&v6->sin6_addr : (void *)&v4->sin_addr),
                     1);
    return http_address_of(&peer);
}

static const struct {
    const char *trusted, *peer, *forwarded, *client;
} cases[] = {
    {"", "127.0.0.1", "192.0.2.1", "127.0.0.1"}, /* nobody is believed */
    {"127.0.0.1, ::1", "127.0.0.1", NULL, "127.0.0.1"},
    {"127.0.0.1, ::1", "127.0.0.1", "192.0.2.1", "192.0.2.1"},
    {"127.0.0.1, ::1", "::1", "2001:db8::1", "2001:db8::1"},
    {"127.0.0.1, ::1", "::ffff:127.0.0.1", "192.0.2.1", "192.0.2.1"},
    {"127.0.0.1", "192.0.2.9", "192.0.2.1", "192.0.2.9"},
    /* what a client itself wrote stands before what the proxy adds */
    {"127.0.0.1", "127.0.0.1", "198.51.100.1, 192.0.2.1", "192.0.2.1"},
    {"127.0.0.1", "127.0.0.1", "127.0.0.1 , 192.0.2.1 ", "192.0.2.1"},
    {"127.0.0.1 10.0.0.0/8", "127.0.0.1", "198.51.100.1,192.0.2.1, 10.1.2.3", "192.0.2.1"},
    {"10.0.0.0/8", "10.255.0.1", "10.0.0.1", "10.0.0.1"},
    {"10.0.0.0/9", "10.128.0.1", "192.0.2.1", "10.128.0.1"},
    {"2001:db8::/33", "2001:db8:7fff::1", "192.0.2.1", "192.0.2.1"},
    {"2001:db8::/33", "2001:db8:8000::1", "192.0.2.1", "2001:db8:8000::1"},
    {"0.0.0.0/0", "192.0.2.9", "192.0.2.1", "192.0.2.1"},
    {"0.0.0.0/0", "2001:db8::1", "192.0.2.1", "2001:db8::1"},
    /* with ports, as some write them */
    {"127.0.0.1", "127.0.0.1", "192.0.2.1:4711", "192.0.2.1"},
    {"127.0.0.1", "127.0.0.1", "[2001:db8::1]:4711", "2001:db8::1"},
    /* no address: the proxy's own */
    {"127.0.0.1", "127.0.0.1", "unknown", "127.0.0.1"},
    {"127.0.0.1", "127.0.0.1", "", "127.0.0.1"},
    {"127.0.0.1", "127.0.0.1", ",,,", "127.0.0.1"},
    {"127.0.0.1", "127.0.0.1", "192.0.2.1,", "127.0.0.1"},
};

START_LOOP_TEST(the_client_is_who_the_last_trusted_proxy_saw, 0, sizeof cases / sizeof cases[0])
{
    struct http_networks trusted;
    struct wf_error error = {0};
    struct http_address peer = address_of(cases[_i].peer), wanted = address_of(cases[_i].client);
    ck_assert_int_eq(http_networks_read(cases[_i].trusted, &trusted, &error), 0);
    struct http_address client = http_address_behind(&trusted, &peer, cases[_i].forwarded);
    ck_assert_msg(memcmp(&client, &wanted, sizeof client) == 0, "case %d", _i);
}
END_TEST

static const char *const wrong[] = {"localhost",    "10.0.0.0/33", "10.0.0.0/",
                                    "10.0.0.0/x",   "::1/129",     "10.0.0",
                                    "10.0.0.0/8/8", "::1/-1",      "127.0.0.1;"};

START_LOOP_TEST(what_is_no_network_is_named, 0, sizeof wrong / sizeof wrong[0])
{
    struct http_networks trusted;
    struct wf_error error = {0};
    char text[80];
    (void)snprintf(text, sizeof text, "127.0.0.1, %s", wrong[_i]);
    ck_assert_int_eq(http_networks_read(text, &trusted, &error), -1);
    ck_assert_int_eq((int)error.code, WF_CONFIG);
    ck_assert_msg(strstr(error.text, wrong[_i]) != NULL, "%s", error.text);
}
END_TEST

START_TEST(a_customer_is_one_client)
{
    static const struct {
        const char *one, *other;
        bool same;
    } pairs[] = {{"192.0.2.1", "192.0.2.1", true},
                 {"192.0.2.1", "::ffff:192.0.2.1", true},
                 {"192.0.2.1", "192.0.2.2", false},
                 {"2001:db8::1", "2001:db8::ffff:0:0:2", true},
                 {"2001:db8:0:1::1", "2001:db8:0:2::1", false}};
    for (size_t i = 0; i < sizeof pairs / sizeof pairs[0]; i++) {
        struct http_address one = address_of(pairs[i].one), other = address_of(pairs[i].other);
        ck_assert_msg((http_address_client(&one) == http_address_client(&other)) == pairs[i].same,
                      "%s and %s", pairs[i].one, pairs[i].other);
    }
}
END_TEST

TEST_MAIN("clients");
