/* links: wf_kit wf_zmq_bus wf_zmq_portal wf_wire */
/* SPEC 5.1 on the real door: who holds a known key is let in under that key, nobody else is. */
#include "check_main.h"
#include "free_port.h"
#include "zmq_bus.h"
#include "zmq_portal.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <zmq.h>

enum { TIMEOUT = 5000 };

static char folder[64], endpoint[64];
static char door_public[ZMQ_PORTAL_KEY], door_secret[ZMQ_PORTAL_KEY];
static char portal_public[ZMQ_PORTAL_KEY], portal_secret[ZMQ_PORTAL_KEY];
static struct wf_bus *bus;
static struct wf_arena arena;
static struct wf_error error;
static unsigned asked;

static bool is_allowed(void *context, const char *key)
{
    (void)context;
    asked++;
    return strcmp(key, portal_public) == 0;
}

static void open_door(void)
{
    asked = 0;
    (void)strcpy(folder, "/tmp/endorse-door-XXXXXX");
    ck_assert_ptr_nonnull(mkdtemp(folder));
    zmq_portal_new_keys(door_public, door_secret);
    zmq_portal_new_keys(portal_public, portal_secret);
    ck_assert_int_eq(
        zmq_bus_open(&bus, &(struct zmq_bus_settings){.run_dir = folder, .service = WF_INTAKE},
                     &error),
        0);
    (void)snprintf(endpoint, sizeof endpoint, "tcp://127.0.0.1:%u", free_port());
    ck_assert_msg(wf_bus_open_door(bus, endpoint, door_secret, is_allowed, NULL, &error) == 0, "%s",
                  error.text);
    wf_arena_init(&arena, 1 << 16);
}

static void close_door(void)
{
    char command[128];
    wf_bus_destroy(&bus);
    wf_arena_fini(&arena);
    (void)snprintf(command, sizeof command, "rm -r %s", folder);
    ck_assert_int_eq(system(command), 0);
}

static bool receive(struct wf_frame *frame, int timeout)
{
    for (int waited = 0; waited < timeout; waited += 10) {
        if (wf_bus_receive(bus, frame))
            return true;
        ck_assert_int_eq(wf_bus_wait(bus, 10, &error), 0);
    }
    return false;
}

static bool was_refused(struct zmq_portal *portal)
{
    struct wf_error why = {0};
    return !zmq_portal_receive(portal, 0, &arena, &why) && why.code == WF_DENIED;
}

static void say_hello(struct zmq_portal *portal)
{
    Endorse__V1__DoorHello hello = ENDORSE__V1__DOOR_HELLO__INIT;
    Endorse__V1__DoorRequest request = ENDORSE__V1__DOOR_REQUEST__INIT;
    hello.client = "test";
    request.request = 7;
    request.body_case = ENDORSE__V1__DOOR_REQUEST__BODY_HELLO;
    request.hello = &hello;
    ck_assert_msg(zmq_portal_send(portal, &request, &error) == 0, "%s", error.text);
}

static struct zmq_portal *connect_portal(const char *server, const char *secret)
{
    struct zmq_portal *portal = NULL;
    ck_assert_msg(zmq_portal_open(&portal, endpoint, server, secret, &error) == 0, "%s",
                  error.text);
    return portal;
}

/* The positive control of every refusal below. */
START_TEST(a_known_key_is_let_in_under_its_name)
{
    struct wf_frame frame;
    struct zmq_portal *portal = connect_portal(door_public, portal_secret);
    say_hello(portal);
    ck_assert(receive(&frame, TIMEOUT));
    ck_assert_int_eq(frame.source, WF_FRAME_DOOR);
    ck_assert_str_eq(frame.identity, portal_public);
    ck_assert_uint_ge(asked, 1);

    struct wf_buffer packed = {0};
    Endorse__V1__DoorPong pong = ENDORSE__V1__DOOR_PONG__INIT;
    Endorse__V1__DoorReply reply = ENDORSE__V1__DOOR_REPLY__INIT;
    reply.request = 7;
    reply.body_case = ENDORSE__V1__DOOR_REPLY__BODY_PONG;
    reply.pong = &pong;
    wf_pack(&reply.base, &packed);
    ck_assert_int_eq(
        wf_bus_answer(bus, WF_FRAME_DOOR, &frame.peer, wf_buffer_bytes(&packed), &error), 0);
    wf_buffer_fini(&packed);
    const Endorse__V1__DoorReply *got = zmq_portal_receive(portal, TIMEOUT, &arena, &error);
    ck_assert_ptr_nonnull(got);
    ck_assert_uint_eq(got->request, 7);
    ck_assert(!was_refused(portal));
    zmq_portal_close(&portal);
}
END_TEST

START_TEST(an_unknown_key_is_refused)
{
    struct wf_frame frame;
    char public_key[ZMQ_PORTAL_KEY], secret_key[ZMQ_PORTAL_KEY];
    zmq_portal_new_keys(public_key, secret_key);
    struct zmq_portal *portal = connect_portal(door_public, secret_key);
    say_hello(portal);
    bool is_refused = false;
    for (unsigned i = 0; i < 500 && !is_refused; i++) {
        ck_assert(!receive(&frame, 10));
        is_refused = was_refused(portal);
    }
    ck_assert(is_refused);
    ck_assert_uint_ge(asked, 1);
    zmq_portal_close(&portal);
}
END_TEST

START_TEST(a_client_that_expects_another_door_gets_nowhere)
{
    struct wf_frame frame;
    char other_public[ZMQ_PORTAL_KEY], other_secret[ZMQ_PORTAL_KEY];
    zmq_portal_new_keys(other_public, other_secret);
    struct zmq_portal *portal = connect_portal(other_public, portal_secret);
    say_hello(portal);
    ck_assert(!receive(&frame, 300));
    ck_assert_uint_eq(asked, 0);
    zmq_portal_close(&portal);
}
END_TEST

/* Without CURVE at all. */
START_TEST(plain_text_gets_nowhere)
{
    struct wf_frame frame;
    void *context = zmq_ctx_new();
    void *socket = zmq_socket(context, ZMQ_DEALER);
    int linger = 0;
    ck_assert_int_eq(zmq_setsockopt(socket, ZMQ_LINGER, &linger, sizeof linger), 0);
    ck_assert_int_eq(zmq_connect(socket, endpoint), 0);
    ck_assert_int_eq(zmq_send(socket, "hello", 5, ZMQ_DONTWAIT), 5);
    ck_assert(!receive(&frame, 300));
    ck_assert_uint_eq(asked, 0);
    ck_assert_int_eq(zmq_close(socket), 0);
    ck_assert_int_eq(zmq_ctx_term(context), 0);
}
END_TEST

START_TEST(a_wrong_door_key_is_a_configuration_error)
{
    struct wf_bus *other = NULL;
    char run_dir[128];
    (void)snprintf(run_dir, sizeof run_dir, "%s", folder);
    ck_assert_int_eq(
        zmq_bus_open(&other, &(struct zmq_bus_settings){.run_dir = run_dir, .service = WF_RENEWAL},
                     &error),
        0);
    ck_assert_int_eq(
        wf_bus_open_door(other, "tcp://127.0.0.1:*", "short", is_allowed, NULL, &error), -1);
    ck_assert_int_eq(error.code, WF_CONFIG);
    wf_bus_destroy(&other);
}
END_TEST

TEST_CASE("ZAP and CURVE", .before_each = open_door, .after_each = close_door, .timeout = 60);

/* ---- clients that choose their routing ID ---- */

static void *clients;

static void open_door_for_named_clients(void)
{
    open_door();
    clients = zmq_ctx_new();
}

static void close_door_for_named_clients(void)
{
    ck_assert_int_eq(zmq_ctx_term(clients), 0);
    close_door();
}

/* Returns once the door has admitted the client, without reading any frame. */
static void *connect_named(const char *name)
{
    void *client = zmq_socket(clients, ZMQ_DEALER);
    int on = 1;
    ck_assert_int_eq(zmq_setsockopt(client, ZMQ_ROUTING_ID, name, strlen(name)), 0);
    ck_assert_int_eq(zmq_setsockopt(client, ZMQ_IMMEDIATE, &on, sizeof on), 0);
    ck_assert_int_eq(zmq_setsockopt(client, ZMQ_CURVE_SERVERKEY, door_public, ZMQ_PORTAL_KEY), 0);
    ck_assert_int_eq(zmq_setsockopt(client, ZMQ_CURVE_PUBLICKEY, portal_public, ZMQ_PORTAL_KEY), 0);
    ck_assert_int_eq(zmq_setsockopt(client, ZMQ_CURVE_SECRETKEY, portal_secret, ZMQ_PORTAL_KEY), 0);
    ck_assert_int_eq(zmq_connect(client, endpoint), 0);
    /* With ZMQ_IMMEDIATE, a socket is writable only after its handshake. */
    while (zmq_poll(&(zmq_pollitem_t){.socket = client, .events = ZMQ_POLLOUT}, 1, 1) == 0)
        ck_assert_int_eq(wf_bus_wait(bus, 1, &error), 0);
    return client;
}

static struct wf_peer ask(void *client)
{
    struct wf_frame frame;
    ck_assert_int_eq(zmq_send(client, "?", 1, 0), 1);
    ck_assert(receive(&frame, TIMEOUT));
    return frame.peer;
}

static int answer(const struct wf_peer *peer, const char *words)
{
    return wf_bus_answer(bus, WF_FRAME_DOOR, peer, wf_bytes_of(words), &error);
}

static void must_hear(void *client, const char *words)
{
    char heard[32] = "";
    ck_assert_int_eq(
        zmq_poll(&(zmq_pollitem_t){.socket = client, .events = ZMQ_POLLIN}, 1, TIMEOUT), 1);
    ck_assert_int_gt(zmq_recv(client, heard, sizeof heard - 1, 0), 0);
    ck_assert_str_eq(heard, words);
}

static unsigned open_descriptors(void)
{
    unsigned count = 0;
    for (int fd = 0; fd < 256; fd++)
        count += fcntl(fd, F_GETFD) >= 0;
    return count;
}

/* Returns when the client's socket and both ends of its connection are closed, so that the next connection gets the
 * same descriptors.  The door reads nothing meanwhile. */
static void leave(void *client)
{
    unsigned left = open_descriptors() - 3;
    ck_assert_int_eq(zmq_close(client), 0);
    while (open_descriptors() > left)
        ck_assert_int_eq(wf_bus_wait(bus, 1, &error), 0);
}

/* Loop 0: the second client has sent nothing.  Loop 1: it has a request open too. */
START_LOOP_TEST(an_answer_does_not_reach_the_next_client_of_that_name, 0, 2)
{
    struct wf_frame frame;
    void *first = connect_named("portal");
    struct wf_peer gone = ask(first);
    /* The positive control: this peer can be answered while its connection is open. */
    ck_assert_int_eq(answer(&gone, "for the first"), 0);
    must_hear(first, "for the first");
    leave(first);
    ck_assert(!receive(&frame, 100)); /* libzmq frees the name in these turns */

    void *second = connect_named("portal");
    struct wf_peer present = _i ? ask(second) : (struct wf_peer){0};
    ck_assert(!receive(&frame, 100));
    ck_assert_int_eq(answer(&gone, "for the first"), -1);
    ck_assert_int_eq(error.code, WF_NOT_FOUND);
    if (!_i)
        present = ask(second);
    ck_assert_int_eq(answer(&present, "for the second"), 0);
    must_hear(second, "for the second");
    leave(second);
}
END_TEST

START_TEST(a_frame_that_is_read_late_is_not_answered_to_the_next_on_its_descriptor)
{
    enum { LEFT_BEHIND = 20 };
    struct wf_frame frame;
    void *first = connect_named("first");
    for (int i = 0; i < LEFT_BEHIND; i++)
        ck_assert_int_eq(zmq_send(first, "1", 1, 0), 1);
    leave(first);
    void *second = connect_named("second");
    ck_assert_int_eq(zmq_send(second, "?", 1, 0), 1);
    ck_assert_int_eq(zmq_poll(&(zmq_pollitem_t){.socket = second, .events = ZMQ_POLLIN}, 1, 100),
                     0);
    ck_assert_int_eq(wf_bus_wait(bus, 0, &error), 0);
    /* The door takes its connections in turn, so frames of the first client come after the second's. */
    struct wf_peer gone = {0}, present = {0};
    for (int i = 0; i < LEFT_BEHIND + 1; i++) {
        ck_assert(receive(&frame, TIMEOUT));
        *(frame.bytes.data[0] == '?' ? &present : &gone) = frame.peer;
    }
    ck_assert_int_eq(answer(&gone, "for the first"), -1);
    ck_assert_int_eq(answer(&present, "for the second"), 0);
    must_hear(second, "for the second");
    leave(second);
}
END_TEST

START_TEST(a_client_is_answered_after_another_has_left)
{
    void *staying = connect_named("staying");
    struct wf_peer peer = ask(staying);
    leave(connect_named("leaving"));
    ck_assert_int_eq(answer(&peer, "still here"), 0);
    must_hear(staying, "still here");
    leave(staying);
}
END_TEST

START_LOOP_TEST(a_name_of_any_length_is_answered, 0, 4)
{
    static const size_t lengths[] = {1, 16, 17, 255};
    char name[256] = "";
    memset(name, 'n', lengths[_i]);
    void *client = connect_named(name);
    struct wf_peer peer = ask(client);
    ck_assert_int_eq(answer(&peer, "heard"), 0);
    must_hear(client, "heard");
    leave(client);
}
END_TEST

TEST_MAIN("routing IDs", .before_each = open_door_for_named_clients,
          .after_each = close_door_for_named_clients, .timeout = 60);
