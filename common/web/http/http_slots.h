/* http_slots.h - assigns connections to shares, and picks one to evict when a share is full.  Pure. */
#ifndef HTTP_SLOTS_H
#define HTTP_SLOTS_H

#include <stddef.h>
#include <stdint.h>

enum { HTTP_SLOTS_MAX = 2048, HTTP_SHARES = 10 };

struct http_slots {
    unsigned max[HTTP_SHARES]; /* places of each share */
    unsigned used[HTTP_SHARES];
    uint64_t arrivals;
    struct http_seat {
        bool taken;
        bool yields; /* may be evicted: the server is waiting for the client */
        uint8_t share;
        uint64_t client;
        uint64_t arrival; /* order of arrival in the share */
    } seats[HTTP_SLOTS_MAX];
};

/* Moves a connection into a share.  Returns -1 if there is room, or else the connection to evict: the
 * longest-waiting evictable one of the client that has the most.  If none can be evicted, returns the
 * new connection itself. */
int http_slots_take(struct http_slots *slots, int number, unsigned share, uint64_t client);
void http_slots_leave(struct http_slots *slots, int number);
/* Returns the connection that would be evicted, or -1. */
int http_slots_yield(const struct http_slots *slots, unsigned share);

#endif
