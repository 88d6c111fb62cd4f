/* Which addresses a webhook may reach: the special-purpose registries of IANA (RFC 6890). */
#include "wf_reach.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <stdint.h>
#include <string.h>
#include <strings.h>

struct range4 {
    uint32_t base;
    unsigned bits;
};
#define IP4(a, b, c, d) ((uint32_t)(a) << 24 | (uint32_t)(b) << 16 | (uint32_t)(c) << 8 | (d))
static const struct range4 closed4[] = {
    {IP4(0, 0, 0, 0), 8},      {IP4(10, 0, 0, 0), 8},     {IP4(100, 64, 0, 0), 10},
    {IP4(127, 0, 0, 0), 8},    {IP4(169, 254, 0, 0), 16}, {IP4(172, 16, 0, 0), 12},
    {IP4(192, 0, 0, 0), 24},   {IP4(192, 0, 2, 0), 24},   {IP4(192, 88, 99, 0), 24},
    {IP4(192, 168, 0, 0), 16}, {IP4(198, 18, 0, 0), 15},  {IP4(198, 51, 100, 0), 24},
    {IP4(203, 0, 113, 0), 24}, {IP4(224, 0, 0, 0), 4},    {IP4(240, 0, 0, 0), 4},
};

static bool is_public4(uint32_t address)
{
    for (size_t i = 0; i < sizeof closed4 / sizeof closed4[0]; i++) {
        uint32_t mask = UINT32_MAX << (32 - closed4[i].bits);
        if ((address & mask) == closed4[i].base)
            return false;
    }
    return true;
}

static bool has_prefix(const uint8_t *address, const uint8_t *prefix, unsigned bits)
{
    unsigned whole = bits / 8, rest = bits % 8;
    if (memcmp(address, prefix, whole) != 0)
        return false;
    uint8_t mask = (uint8_t)(0xff00u >> rest);
    return !rest || (address[whole] & mask) == (prefix[whole] & mask);
}

/* Only global unicast is allowed, without 2001::/23 (protocol assignments, Teredo), documentation
 * ranges, 6to4 and NAT64, which embed another address. */
static bool is_public6(const uint8_t address[static 16])
{
    static const struct {
        uint8_t prefix[6];
        unsigned bits;
    } closed[] = {
        {{0x20, 0x01, 0x00}, 23},
        {{0x20, 0x01, 0x0d, 0xb8}, 32},
        {{0x20, 0x02}, 16},
        {{0x3f, 0xff, 0x00}, 20},
    };
    if ((address[0] & 0xe0) != 0x20)
        return false;
    for (size_t i = 0; i < sizeof closed / sizeof closed[0]; i++) {
        if (has_prefix(address, closed[i].prefix, closed[i].bits))
            return false;
    }
    return true;
}

static bool is_mapped4(const uint8_t address[static 16])
{
    static const uint8_t mapped[12] = {[10] = 0xff, [11] = 0xff};
    return memcmp(address, mapped, sizeof mapped) == 0;
}

static enum wf_reach reach_of_ipv4(uint32_t address, bool is_https)
{
    if (address >> 24 == 127)
        return WF_REACH_LOOPBACK;
    return is_https && is_public4(address) ? WF_REACH_PUBLIC : WF_REACH_PRIVATE;
}

static enum wf_reach reach_of_ipv6(const uint8_t address[static 16], bool is_https)
{
    static const uint8_t loopback[16] = {[15] = 1};
    if (is_mapped4(address))
        return reach_of_ipv4(IP4(address[12], address[13], address[14], address[15]), is_https);
    if (memcmp(address, loopback, sizeof loopback) == 0)
        return WF_REACH_LOOPBACK;
    return is_https && is_public6(address) ? WF_REACH_PUBLIC : WF_REACH_PRIVATE;
}

enum wf_reach wf_reach_of(const struct sockaddr *address, bool is_https)
{
    if (address->sa_family == AF_INET) {
        struct sockaddr_in in;
        memcpy(&in, address, sizeof in);
        return reach_of_ipv4(ntohl(in.sin_addr.s_addr), is_https);
    }
    if (address->sa_family == AF_INET6) {
        struct sockaddr_in6 in;
        memcpy(&in, address, sizeof in);
        return reach_of_ipv6(in.sin6_addr.s6_addr, is_https);
    }
    return WF_REACH_PRIVATE;
}

/* The host between "//" and port or path, without brackets and a last dot; "" if it is too long for one. */
static void host_of(const char *url, char host[static 256])
{
    const char *begin = strstr(url, "//");
    begin = begin ? begin + 2 : url;
    bool is_six = *begin == '[';
    size_t length = is_six ? strcspn(++begin, "]") : strcspn(begin, ":/?#");
    if (length && !is_six && begin[length - 1] == '.')
        length--;
    host[0] = '\0';
    if (length > 255)
        return;
    memcpy(host, begin, length);
    host[length] = '\0';
}

static bool is_this_machine(const char *host)
{
    static const char name[] = "localhost";
    size_t length = strlen(host), max = sizeof name - 1;
    return length >= max && strcasecmp(host + length - max, name) == 0 &&
           (length == max || host[length - max - 1] == '.');
}

enum wf_reach wf_reach_of_url(const char *url)
{
    char host[256];
    struct in_addr four;
    struct in6_addr six;
    bool is_https = strncasecmp(url, "https:", 6) == 0;
    host_of(url, host);
    if (is_this_machine(host))
        return WF_REACH_LOOPBACK;
    if (inet_aton(host, &four)) /* takes 0x7f.1 and 2130706433 too, as resolvers do */
        return reach_of_ipv4(ntohl(four.s_addr), is_https);
    if (strchr(host, ':'))
        return inet_pton(AF_INET6, host, &six) == 1 ? reach_of_ipv6(six.s6_addr, is_https)
                                                    : WF_REACH_PRIVATE;
    return is_https ? WF_REACH_PUBLIC : WF_REACH_PRIVATE;
}
