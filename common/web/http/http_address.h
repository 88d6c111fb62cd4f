/* http_address.h - finds the client's address behind trusted proxies.  Pure. */
#ifndef HTTP_ADDRESS_H
#define HTTP_ADDRESS_H

#include "wf_error.h"

#include <stdint.h>
#include <sys/socket.h>

/* IPv6; an IPv4 address is mapped into it. */
struct http_address {
    uint8_t bytes[16];
};

enum { HTTP_NETWORKS_MAX = 32 };
struct http_networks {
    unsigned count;
    struct {
        struct http_address address;
        unsigned bits;
    } rows[HTTP_NETWORKS_MAX];
};

/* Parses a list such as "127.0.0.1, 10.0.0.0/8, ::1", which may be empty.  WF_CONFIG names the invalid
 * item. */
int http_networks_read(const char *text, struct http_networks *networks,
                       struct wf_error *error) WF_MUST_CHECK;
bool http_networks_contain(const struct http_networks *networks,
                           const struct http_address *address);

struct http_address http_address_of(const struct sockaddr_storage *peer);
bool http_address_is_loopback(const struct http_address *address);
/* Returns the last untrusted address in X-Forwarded-For, which may be NULL.  If the peer is not
 * trusted, returns the peer. */
struct http_address http_address_behind(const struct http_networks *trusted,
                                        const struct http_address *peer, const char *forwarded);
/* One number for all addresses that one client may have: an IPv6 customer has a whole /64. */
uint64_t http_address_client(const struct http_address *address);

#endif
