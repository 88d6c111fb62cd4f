#include "free_port.h"

#include "wf_error.h"

#include <netinet/in.h>
#include <stdio.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

/* These lie below the ports of system.py, and below those that the system gives to whoever connects. */
enum { FIRST = 10000, COUNT = 5000 };

/* The kernel gives an abstract name to one socket only, and frees it when the process ends. */
static bool claim(uint16_t port)
{
    struct sockaddr_un name = {.sun_family = AF_UNIX};
    (void)snprintf(name.sun_path + 1, sizeof name.sun_path - 1, "endorse-test-port-%u", port);
    int held = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
    WF_ASSERT(held >= 0);
    if (bind(held, (const struct sockaddr *)&name, sizeof name) == 0)
        return true;
    (void)close(held);
    return false;
}

static bool is_free(uint16_t port)
{
    struct sockaddr_in address = {
        .sin_family = AF_INET, .sin_port = htons(port), .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    int probe = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    WF_ASSERT(probe >= 0);
    bool is = bind(probe, (const struct sockaddr *)&address, sizeof address) == 0;
    (void)close(probe);
    return is;
}

uint16_t free_port(void)
{
    for (unsigned i = 0;; i++) {
        WF_ASSERT(i < COUNT);
        uint16_t port = (uint16_t)(FIRST + ((unsigned)getpid() + i) % COUNT);
        if (claim(port) && is_free(port))
            return port;
    }
}
