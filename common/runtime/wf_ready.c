#include "wf_ready.h"

#include <poll.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

/* The protocol of sd_notify is one datagram; systemd itself advises against its library for this. */
static void notify(const char *text)
{
    const char *path = getenv("NOTIFY_SOCKET");
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    if (!path || (path[0] != '/' && path[0] != '@') || strlen(path) >= sizeof address.sun_path)
        return;
    memcpy(address.sun_path, path, strlen(path));
    if (address.sun_path[0] == '@') /* abstract name */
        address.sun_path[0] = '\0';
    int fd = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    if (fd < 0)
        return;
    /* A failed send is ignored: a supervisor that does not listen is not this program's problem. */
    ssize_t sent = sendto(fd, text, strlen(text), MSG_NOSIGNAL, (struct sockaddr *)&address,
                          (socklen_t)(offsetof(struct sockaddr_un, sun_path) + strlen(path)));
    (void)sent;
    (void)close(fd);
}

void wf_ready_notify(int fd)
{
    if (fd >= 0) {
        ssize_t written = write(fd, "\n", 1);
        (void)written;
        (void)close(fd);
    }
    notify("READY=1");
}

void wf_ready_notify_alive(int fd)
{
    struct pollfd pipe = {.fd = fd, .events = POLLOUT};
    if (fd >= 0 && poll(&pipe, 1, 0) == 1 && (pipe.revents & POLLOUT)) {
        ssize_t written = write(fd, "\n", 1);
        (void)written;
    }
    if (getenv("WATCHDOG_USEC"))
        notify("WATCHDOG=1");
}

void wf_ready_notify_stopping(void)
{
    notify("STOPPING=1");
}
