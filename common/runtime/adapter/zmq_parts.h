/* zmq_parts.h - private to zmq_bus.c, zmq_door.c, and zmq_connections.c. */
#ifndef ZMQ_PARTS_H
#define ZMQ_PARTS_H

#include "wf_bus.h"
#include "zmq_connections.h"

#include <zmq.h>

enum { ZMQ_BUS_INSTANCES = 16, ZMQ_BUS_WATCHES = 512 };

/* A socket, and whether it may be readable: a wait sets the flag, and an empty read clears it. */
struct zmq_end {
    void *socket;
    bool maybe;
};

struct zmq_watch {
    int fd;
    short events;
    wf_watch_f *callback;
    void *context;
};

struct zmq_bus {
    struct wf_bus base; /* first: the port's functions see only this */
    void *context;
    char run_dir[96]; /* a socket path must fit into 107 bytes */
    struct zmq_end local;
    struct zmq_end door;
    struct zmq_connections connections; /* the door's */
    bool is_door_paused;
    void *zap; /* answers "may this key in?" inside the loop, see zmq_door.c */
    wf_door_allowed_f *allowed;
    void *allowed_context;
    struct zmq_end peers[WF_SERVICE_COUNT][ZMQ_BUS_INSTANCES];
    zmq_msg_t current; /* holds the bytes of the last received frame */
    struct zmq_watch watches[ZMQ_BUS_WATCHES];
    unsigned watch_count;
};

/* Sets an integer option.  The values are ours, so a failure is a bug. */
void zmq_end_option(void *socket, int option, int value);
/* Options for every socket: bounded queues, frame size, and linger time. */
void zmq_end_bound(void *socket, int largest_frame);

int zmq_door_open(struct wf_bus *base, const char *endpoint, const char *secret_key_z85,
                  wf_door_allowed_f *allowed, void *context, struct wf_error *error);
/* Answers pending handshakes. */
void zmq_door_admit(struct zmq_bus *bus);
/* Says who sent the door's frame in `current`.  False if its handshake does not tell. */
bool zmq_door_identify(struct zmq_bus *bus, const struct zmq_routing_id *id, bool has_delimiter,
                       struct wf_frame *frame);
void zmq_door_close(struct zmq_bus *bus);

#endif
