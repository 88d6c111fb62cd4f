/* Works out which client a request comes from.  Behind trusted proxies, X-Forwarded-For is read from right to left, up
 * to the first address that is not trusted.  Every address is held as 16 bytes, with IPv4 mapped into IPv6.  For
 * limits, a client is one IPv4 address or one IPv6 /64 network. */
#include "http_address.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { MAPPED_BITS = 96, TEXT_MAX = 64 };

static struct http_address map_v4(const void *four)
{
    struct http_address address = {.bytes = {[10] = 0xff, [11] = 0xff}};
    memcpy(address.bytes + 12, four, 4);
    return address;
}

static bool is_v4(const struct http_address *address)
{
    const struct http_address none = map_v4("\0\0\0");
    return memcmp(address->bytes, none.bytes, MAPPED_BITS / 8) == 0;
}

static bool read_address(const char *text, struct http_address *address)
{
    uint8_t four[4];
    if (inet_pton(AF_INET, text, four) == 1) {
        *address = map_v4(four);
        return true;
    }
    return inet_pton(AF_INET6, text, address->bytes) == 1;
}

/* ---- networks ---- */

static bool read_network(char *text, struct http_networks *networks)
{
    struct http_address address;
    char *slash = strchr(text, '/'), *end = NULL;
    if (slash)
        *slash = '\0';
    if (networks->count == HTTP_NETWORKS_MAX || !read_address(text, &address))
        return false;
    unsigned max = is_v4(&address) ? 32 : 128;
    unsigned long bits = slash ? strtoul(slash + 1, &end, 10) : max;
    if (slash && (slash[1] < '0' || slash[1] > '9' || *end || bits > max))
        return false;
    networks->rows[networks->count].address = address;
    networks->rows[networks->count++].bits = (unsigned)bits + 128 - max;
    return true;
}

int http_networks_read(const char *text, struct http_networks *networks, struct wf_error *error)
{
    static const char between[] = ", \t";
    *networks = (struct http_networks){0};
    for (text += strspn(text, between); *text; text += strspn(text, between)) {
        char one[TEXT_MAX];
        size_t length = strcspn(text, between);
        (void)snprintf(one, sizeof one, "%.*s", (int)length, text);
        if (length >= sizeof one || !read_network(one, networks))
            return wf_fail(
                error, WF_CONFIG,
                "trusted_proxies: '%.*s' is not an address or a network such as 10.0.0.0/8, "
                "or there are more than %d",
                (int)length, text, HTTP_NETWORKS_MAX);
        text += length;
    }
    return 0;
}

static bool is_within(const struct http_address *address, const struct http_address *network,
                      unsigned bits)
{
    unsigned whole = bits / 8, rest = bits % 8;
    return memcmp(address->bytes, network->bytes, whole) == 0 &&
           (!rest || (address->bytes[whole] ^ network->bytes[whole]) >> (8 - rest) == 0);
}

bool http_networks_contain(const struct http_networks *networks, const struct http_address *address)
{
    for (unsigned i = 0; i < networks->count; i++) {
        if (is_within(address, &networks->rows[i].address, networks->rows[i].bits))
            return true;
    }
    return false;
}

/* ---- clients ---- */

struct http_address http_address_of(const struct sockaddr_storage *peer)
{
    struct http_address address = {{0}};
    if (peer->ss_family == AF_INET)
        return map_v4(&((const struct sockaddr_in *)(const void *)peer)->sin_addr);
    if (peer->ss_family == AF_INET6)
        memcpy(address.bytes, &((const struct sockaddr_in6 *)(const void *)peer)->sin6_addr, 16);
    return address;
}

bool http_address_is_loopback(const struct http_address *address)
{
    static const struct http_address loopback = {{[15] = 1}};
    return is_v4(address) ? address->bytes[12] == 127
                          : memcmp(address->bytes, loopback.bytes, sizeof loopback.bytes) == 0;
}

/* Some proxies add the port: "192.0.2.1:4711", "[2001:db8::1]:4711". */
static bool read_forwarded(const char *from, size_t length, struct http_address *address)
{
    char text[TEXT_MAX];
    const char *end = from + length;
    while (from < end && (*from == ' ' || *from == '\t' || *from == '['))
        from++;
    (void)snprintf(text, sizeof text, "%.*s", (int)(end - from), from);
    text[strcspn(text, "] \t")] = '\0';
    char *colon = strchr(text, ':');
    if (colon && !strchr(colon + 1, ':'))
        *colon = '\0';
    return read_address(text, address);
}

struct http_address http_address_behind(const struct http_networks *trusted,
                                        const struct http_address *peer, const char *forwarded)
{
    struct http_address client = *peer;
    size_t left = forwarded ? strlen(forwarded) : 0;
    while (left && http_networks_contain(trusted, &client)) {
        size_t begin = left;
        while (begin && forwarded[begin - 1] != ',')
            begin--;
        struct http_address hop;
        if (!read_forwarded(forwarded + begin, left - begin, &hop))
            break;
        client = hop;
        left = begin ? begin - 1 : 0;
    }
    return client;
}

uint64_t http_address_client(const struct http_address *address)
{
    uint64_t client = 0;
    for (unsigned i = 0; i < 8; i++)
        client = client << 8 | address->bytes[i + (is_v4(address) ? 8 : 0)];
    return client;
}
