/* The "door" of the bus (zmq_bus.c), where portals' events come in: a ROUTER socket that is encrypted with CURVE.  In
 * each handshake, libzmq asks a handler whether the client's public key may enter, by its authentication protocol, ZAP.
 * zmq_door_admit is that handler.  It asks the service, and names an admitted connection by its key and a number.
 * ZAP is answered inside the loop and not by a thread of its own: the list of keys then needs no lock, and a
 * handshake waits no longer than a turn.  The handler is bound before the door, and the door has a ZAP domain:
 * without either, libzmq lets every key in. */
#include "zmq_parts.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* libzmq closes the connection on a longer frame, and the receipts that are still due are lost.  So this is far
 * above what the door accepts.  The queue is short, so that one connection holds at most 256 MiB here; the rest
 * of a portal's credit waits in TCP and in its own queue.  That holds for messages of one frame: libzmq counts whole
 * messages, hands one over only when its last frame has arrived, and has no option that limits their frames. */
enum { DOOR_FRAME_MAX = 4 * 1024 * 1024, DOOR_QUEUE_FRAMES = 64 };
enum { HANDSHAKE_MS = 5000, KEY_BYTES = 32, KEY_Z85 = 40, ZAP_PARTS = 7, ZAP_REQUEST_ID_PART = 2 };

static const char zap_endpoint[] = "inproc://zeromq.zap.01"; /* fixed by ZeroMQ RFC 27 */
static const char zap_domain[] = "portals";

static bool bind_zap(struct zmq_bus *bus)
{
    bus->zap = zmq_socket(bus->context, ZMQ_REP);
    if (!bus->zap)
        return false;
    zmq_end_option(bus->zap, ZMQ_LINGER, 0);
    return zmq_bind(bus->zap, zap_endpoint) == 0;
}

static bool bind_door(struct zmq_bus *bus, const char *endpoint, const char *secret_key_z85)
{
    bus->door = (struct zmq_end){.socket = zmq_socket(bus->context, ZMQ_ROUTER), .maybe = true};
    void *door = bus->door.socket;
    if (!door)
        return false;
    zmq_end_bound(door, DOOR_FRAME_MAX);
    zmq_end_option(door, ZMQ_RCVHWM, DOOR_QUEUE_FRAMES);
    zmq_end_option(door, ZMQ_ROUTER_MANDATORY, 1);
    zmq_end_option(door, ZMQ_CURVE_SERVER, 1);
    zmq_end_option(door, ZMQ_HANDSHAKE_IVL, HANDSHAKE_MS);
    zmq_end_option(door, ZMQ_TCP_KEEPALIVE, 1);
    zmq_end_option(door, ZMQ_TCP_KEEPALIVE_IDLE, 30);
    return zmq_connections_open(&bus->connections, bus->context, door) &&
           zmq_setsockopt(door, ZMQ_ZAP_DOMAIN, zap_domain, sizeof zap_domain - 1) == 0 &&
           zmq_setsockopt(door, ZMQ_CURVE_SECRETKEY, secret_key_z85, strlen(secret_key_z85) + 1) ==
               0 &&
           zmq_bind(door, endpoint) == 0;
}

int zmq_door_open(struct wf_bus *base, const char *endpoint, const char *secret_key_z85,
                  wf_door_allowed_f *allowed, void *context, struct wf_error *error)
{
    struct zmq_bus *bus = (struct zmq_bus *)base;
    WF_ASSERT(!bus->door.socket && allowed);
    bus->allowed = allowed;
    bus->allowed_context = context;
    if (bind_zap(bus) && bind_door(bus, endpoint, secret_key_z85))
        return 0;
    int problem = zmq_errno();
    zmq_door_close(bus);
    return wf_fail(error, WF_CONFIG, "the portals' door cannot open on %s: %s%s", endpoint,
                   zmq_strerror(problem),
                   problem == EINVAL ? " (door-secret-key must be 40 characters of Z85)" : "");
}

void zmq_door_close(struct zmq_bus *bus)
{
    zmq_connections_close(&bus->connections, bus->door.socket);
    if (bus->door.socket)
        (void)zmq_close(bus->door.socket);
    if (bus->zap)
        (void)zmq_close(bus->zap);
    bus->door = (struct zmq_end){0};
    bus->zap = NULL;
}

/* One ZAP request: version, request id, domain, address, identity, mechanism, credentials.  Returns how many
 * parts came; only the request id and the key are kept. */
static int read_request(struct zmq_bus *bus, zmq_msg_t *request_id, uint8_t key[static KEY_BYTES],
                        size_t *key_length)
{
    int parts = 0;
    int more = 1;
    *key_length = 0;
    while (more) {
        zmq_msg_t part;
        (void)zmq_msg_init(&part);
        if (zmq_msg_recv(&part, bus->zap, ZMQ_DONTWAIT) < 0) {
            (void)zmq_msg_close(&part);
            return 0;
        }
        parts++;
        if (parts == ZAP_REQUEST_ID_PART)
            (void)zmq_msg_move(request_id, &part);
        if (parts == ZAP_PARTS && zmq_msg_size(&part) == KEY_BYTES) {
            memcpy(key, zmq_msg_data(&part), KEY_BYTES);
            *key_length = KEY_BYTES;
        }
        more = parts == ZAP_REQUEST_ID_PART ? zmq_msg_more(request_id) : zmq_msg_more(&part);
        (void)zmq_msg_close(&part);
    }
    return parts;
}

static void reply_text(struct zmq_bus *bus, const char *text, int flags)
{
    (void)zmq_send(bus->zap, text, strlen(text), flags | ZMQ_DONTWAIT);
}

void zmq_door_admit(struct zmq_bus *bus)
{
    for (;;) {
        uint8_t key[KEY_BYTES];
        size_t key_length = 0;
        char name[KEY_Z85 + 1] = "";
        char user[KEY_Z85 + sizeof "18446744073709551615"] = "";
        zmq_msg_t request_id;
        (void)zmq_msg_init(&request_id);
        int parts = read_request(bus, &request_id, key, &key_length);
        if (!parts) {
            (void)zmq_msg_close(&request_id);
            return;
        }
        bool is_admitted = parts == ZAP_PARTS && key_length == KEY_BYTES &&
                           zmq_z85_encode(name, key, KEY_BYTES) &&
                           bus->allowed(bus->allowed_context, name);
        if (is_admitted)
            (void)snprintf(user, sizeof user, "%s%" PRIu64, name,
                           zmq_connections_admit(&bus->connections));
        /* A ZAP reply: version, request id, status code, status text, user id, metadata. */
        reply_text(bus, "1.0", ZMQ_SNDMORE);
        (void)zmq_msg_send(&request_id, bus->zap, ZMQ_SNDMORE | ZMQ_DONTWAIT);
        reply_text(bus, is_admitted ? "200" : "400", ZMQ_SNDMORE);
        reply_text(bus, is_admitted ? "OK" : "this key is not a portal's", ZMQ_SNDMORE);
        reply_text(bus, user, ZMQ_SNDMORE);
        reply_text(bus, "", 0);
        (void)zmq_msg_close(&request_id);
    }
}

/* The user ID that zmq_door_admit gave is read from the body's metadata, because libzmq 4.3.4 loses it from the first
 * part on prefetch. */
bool zmq_door_identify(struct zmq_bus *bus, const struct zmq_routing_id *id, bool has_delimiter,
                       struct wf_frame *frame)
{
    const char *user = zmq_msg_gets(&bus->current, "User-Id");
    int fd = zmq_msg_get(&bus->current, ZMQ_SRCFD);
    if (!user || strlen(user) <= KEY_Z85 || fd < 0)
        return false;
    memcpy(frame->identity, user, KEY_Z85);
    frame->peer = zmq_connections_peer(&bus->connections, strtoull(user + KEY_Z85, NULL, 10), fd,
                                       id, has_delimiter);
    return true;
}
