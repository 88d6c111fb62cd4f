/* zmq_connections.h - which connection sent a frame to the door, and whether it is still open.
 *
 * A ROUTER sends by routing ID, which a client may choose, and which is free again when that client leaves.  So the
 * door's peers are connections, and an ID is looked up only at the moment of sending. */
#ifndef ZMQ_CONNECTIONS_H
#define ZMQ_CONNECTIONS_H

#include "wf_bus.h"

enum { ZMQ_ROUTING_ID_MAX = 255 };

struct zmq_routing_id {
    uint8_t bytes[ZMQ_ROUTING_ID_MAX];
    uint8_t length;
};

struct zmq_connections {
    void *monitor;     /* reports each descriptor that the door's socket closes */
    uint64_t admitted; /* the number of the newest connection; the first is 1 */
    struct zmq_descriptor *by_fd;
    size_t descriptor_count;
};

/* Call before the door binds.  False, with ZeroMQ's errno, if it cannot be monitored. */
bool zmq_connections_open(struct zmq_connections *connections, void *context, void *door);
/* Call before the door's socket is closed. */
void zmq_connections_close(struct zmq_connections *connections, void *door);
/* Takes what the monitor has reported. */
void zmq_connections_update(struct zmq_connections *connections);

/* Numbers a connection whose handshake is waiting for admission. */
uint64_t zmq_connections_admit(struct zmq_connections *connections);
/* The peer of a frame that came from that connection, on that descriptor, under that ID. */
struct wf_peer zmq_connections_peer(struct zmq_connections *connections, uint64_t number, int fd,
                                    const struct zmq_routing_id *id, bool has_delimiter);
/* Whether the frame came behind an empty one.  Its answer must too, or a REQ socket would drop it. */
bool zmq_connections_has_delimiter(const struct wf_peer *peer);
/* The ID that reaches the peer, or NULL if its connection has closed.  Send before reading from the door again: libzmq
 * frees an ID only after it has reported the close, and the door has read that connection to its end. */
const struct zmq_routing_id *zmq_connections_route(struct zmq_connections *connections,
                                                   const struct wf_peer *peer);

#endif
