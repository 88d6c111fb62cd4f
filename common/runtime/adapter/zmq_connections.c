/* libzmq names a connection only by its descriptor, and the next connection gets the same one at once.  So each
 * connection is also numbered when it is admitted.  When a descriptor closes, every connection that was admitted until
 * then is gone from it.  The next one on that descriptor gets a higher number, because the close is reported before its
 * handshake begins, and the reports are read before each admission. */
#include "zmq_connections.h"

#include "zmq_parts.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

struct zmq_descriptor {
    uint64_t closed_through;  /* connections with numbers up to this one have left it */
    struct zmq_routing_id id; /* of its open connection, once that has sent a frame */
};

/* What a door's wf_peer holds. */
struct connection {
    uint64_t number;
    uint32_t fd;
    uint32_t has_delimiter;
};
static_assert(sizeof(struct connection) == sizeof((struct wf_peer *)0)->bytes, "a peer holds one");

static const char monitor_endpoint[] = "inproc://door-monitor";

bool zmq_connections_open(struct zmq_connections *connections, void *context, void *door)
{
    connections->monitor = zmq_socket(context, ZMQ_PAIR);
    if (!connections->monitor)
        return false;
    /* A full monitor would block libzmq's I/O thread, and with it every socket. */
    zmq_end_option(connections->monitor, ZMQ_RCVHWM, 0);
    return zmq_socket_monitor(door, monitor_endpoint, ZMQ_EVENT_DISCONNECTED) == 0 &&
           zmq_connect(connections->monitor, monitor_endpoint) == 0;
}

void zmq_connections_close(struct zmq_connections *connections, void *door)
{
    if (connections->monitor) {
        (void)zmq_socket_monitor(door, NULL, 0);
        (void)zmq_close(connections->monitor);
    }
    free(connections->by_fd);
    *connections = (struct zmq_connections){0};
}

static struct zmq_descriptor *descriptor_of(struct zmq_connections *connections, size_t fd)
{
    size_t count = connections->descriptor_count;
    if (fd >= count) {
        connections->descriptor_count = 2 * (fd + 1);
        connections->by_fd =
            realloc(connections->by_fd, connections->descriptor_count * sizeof *connections->by_fd);
        WF_ASSERT(connections->by_fd);
        memset(connections->by_fd + count, 0,
               (connections->descriptor_count - count) * sizeof *connections->by_fd);
    }
    return &connections->by_fd[fd];
}

/* A report has two parts: the event in 16 bits with the descriptor in 32, and the endpoint.  A signal must not hide
 * one, so an interrupted read is repeated. */
void zmq_connections_update(struct zmq_connections *connections)
{
    zmq_msg_t part;
    (void)zmq_msg_init(&part);
    for (;;) {
        uint32_t fd = 0;
        int length = zmq_msg_recv(&part, connections->monitor, ZMQ_DONTWAIT);
        if (length < 0 && zmq_errno() != EINTR)
            break;
        if (length < 0 || !zmq_msg_more(&part))
            continue;
        WF_ASSERT(length == sizeof(uint16_t) + sizeof fd);
        memcpy(&fd, (const uint8_t *)zmq_msg_data(&part) + sizeof(uint16_t), sizeof fd);
        descriptor_of(connections, fd)->closed_through = connections->admitted;
    }
    (void)zmq_msg_close(&part);
}

uint64_t zmq_connections_admit(struct zmq_connections *connections)
{
    zmq_connections_update(connections);
    return ++connections->admitted;
}

struct wf_peer zmq_connections_peer(struct zmq_connections *connections, uint64_t number, int fd,
                                    const struct zmq_routing_id *id, bool has_delimiter)
{
    struct connection connection = {
        .number = number, .fd = (uint32_t)fd, .has_delimiter = has_delimiter};
    struct zmq_descriptor *descriptor = descriptor_of(connections, connection.fd);
    struct wf_peer peer = {.length = sizeof connection};
    memcpy(peer.bytes, &connection, sizeof connection);
    /* A frame may be read after its sender has left, when the descriptor is another's. */
    if (number > descriptor->closed_through)
        descriptor->id = *id;
    return peer;
}

bool zmq_connections_has_delimiter(const struct wf_peer *peer)
{
    struct connection connection;
    memcpy(&connection, peer->bytes, sizeof connection);
    return connection.has_delimiter;
}

const struct zmq_routing_id *zmq_connections_route(struct zmq_connections *connections,
                                                   const struct wf_peer *peer)
{
    struct connection connection;
    memcpy(&connection, peer->bytes, sizeof connection);
    zmq_connections_update(connections);
    const struct zmq_descriptor *descriptor = descriptor_of(connections, connection.fd);
    return connection.number > descriptor->closed_through ? &descriptor->id : NULL;
}
