/* links: wf_toy wf_kit */
/* Events about one aggregate that are on their way together: none is taken behind one that was answered BUSY, and none is
 * turned back without a cause.  proto/SPEC.md 4.9. */
#include "check_main.h"
#include "toy_world.h"
#include "wf_arena.h"
#include "wf_prelude.h"

#include "endorse/v1/envelope.pb-c.h"
#include "endorse/v1/events.pb-c.h"

#include <glib.h>
#include <stdlib.h>

static struct toy_world world;
static struct toy_program *intake;
static struct wf_bus *gateway;

static void open_world(void)
{
    toy_world_open(&world, 1);
    intake = toy_world_add(&world, &toy_intake, NULL, 0);
    (void)toy_world_add(&world, &toy_reference, NULL, 0);
    (void)toy_world_add(&world, &toy_courier, NULL, 0);
    gateway = fake_bus_create(world.network, WF_GATEWAY, 0);
}

static void close_world(void)
{
    wf_bus_destroy(&gateway);
    toy_world_close(&world);
}

static void pay(const char *key, const char *after_key, int64_t amount)
{
    struct wf_buffer payload = {0}, frame = {0};
    Endorse__V1__FeePaid fee = ENDORSE__V1__FEE_PAID__INIT;
    Endorse__V1__Request request = ENDORSE__V1__REQUEST__INIT;
    fee.payment_id = "payment-1";
    fee.kind = ENDORSE__V1__FEE_KIND__FEE_PROCESSING;
    fee.amount_minor = amount;
    fee.currency = "USD";
    fee.paid_on = "2026-01-01";
    wf_pack(&fee.base, &payload);
    request.request = (uint64_t)key[0];
    request.type = wf_message_row(WF_MESSAGE_FEE_PAID)->type;
    request.from = "gateway";
    request.actor = "portal/P1";
    request.to = "intake/application/MA-1";
    request.key = key;
    request.after_key = after_key;
    request.payload = (ProtobufCBinaryData){payload.length, payload.data};
    wf_prelude_append(&frame, WF_KIND_REQUEST);
    wf_pack(&request.base, &frame);
    ck_assert(wf_bus_send(gateway, WF_INTAKE, 0, wf_buffer_bytes(&frame), NULL) == 0);
    wf_buffer_fini(&payload);
    wf_buffer_fini(&frame);
}

/* `expected` has each event's key and what it was told, in the order of the answers. */
static void answers_are(const char *expected, unsigned paid)
{
    g_autoptr(GString) told = g_string_new("");
    struct toy_state state = {0};
    struct wf_frame frame;
    struct wf_bytes body;
    for (int turn = 0; turn < 50; turn++)
        toy_world_turn(&world, 1);
    while (wf_bus_receive(gateway, &frame)) {
        ck_assert_int_eq(wf_prelude_read(frame.bytes, &body), WF_KIND_REPLY);
        Endorse__V1__Reply *reply = endorse__v1__reply__unpack(NULL, body.length, body.data);
        const char *word = reply->reason;
        if (reply->status == ENDORSE__V1__REPLY_STATUS__REPLY_STATUS_OK)
            word = "taken";
        else if (reply->status == ENDORSE__V1__REPLY_STATUS__REPLY_STATUS_DUPLICATE)
            word = "duplicate";
        g_string_append_printf(told, "%s%c %s", told->len ? ", " : "", (char)reply->request, word);
        endorse__v1__reply__free_unpacked(reply, NULL);
    }
    ck_assert_str_eq(told->str, expected);
    (void)toy_world_state(&world, WF_INTAKE, "application", "MA-1", &state);
    ck_assert_uint_eq(state.paid, paid);
}

START_TEST(a_duplicate_holds_up_nothing)
{
    pay("a", "", 100);
    answers_are("a taken", 1);
    pay("a", "", 100);
    pay("b", "a", 100);
    pay("c", "b", 100);
    answers_are("a duplicate, b taken, c taken", 3);
}
END_TEST

/* After a second, the worker waits for the first batch alone.  The third event comes in that turn. */
START_TEST(none_passes_one_that_was_built_on_a_duplicate)
{
    pay("a", "", 100);
    answers_are("a taken", 1);
    mem_store_set_slow(intake->store);
    pay("a", "", 100);
    toy_world_turn(&world, 1);
    pay("b", "a", 100);
    toy_world_turn(&world, WF_SECOND);
    pay("c", "b", 100);
    answers_are("a duplicate, b taken, c taken", 3);
}
END_TEST

START_TEST(none_passes_one_that_came_in_while_it_waited)
{
    pay("a", "", 100);
    answers_are("a taken", 1);
    pay("c", "b", 100);
    pay("a", "", 100);
    pay("b", "a", 100);
    answers_are("a duplicate, c early, b taken", 2);
}
END_TEST

START_TEST(none_passes_one_that_must_come_again)
{
    pay("a", "", 100);
    pay("b", "a", TOY_AMOUNT_LATER);
    pay("c", "b", 100);
    pay("d", "c", 100);
    answers_are("b busy, a taken, c early, d early", 1);
}
END_TEST

/* The store has room again while the first commit is in flight and the second is being decided. */
START_TEST(none_passes_one_that_met_a_full_store)
{
    mem_store_set_slow(intake->store);
    mem_store_set_full(world.anchor, true);
    pay("a", "", 100);
    toy_world_turn(&world, 1);
    mem_store_set_full(world.anchor, false);
    pay("b", "a", 100);
    answers_are("a busy, b early", 0);
}
END_TEST

START_TEST(none_passes_one_that_was_lost)
{
    pay("b", "a", 100);
    answers_are("b early", 0);
    pay("b", "", 100);
    answers_are("b taken", 1);
}
END_TEST

START_TEST(none_passes_behind_a_repetition_that_was_turned_back)
{
    pay("a", "", 100);
    answers_are("a taken", 1);
    pay("a", "b", 100);
    pay("c", "a", 100);
    answers_are("a early, c early", 1);
}
END_TEST

START_TEST(a_repetition_is_answered_after_its_original)
{
    pay("a", "", 100);
    pay("b", "a", 100);
    pay("b", "a", 100);
    answers_are("a taken, b taken, b early", 2);
}
END_TEST

TEST_MAIN("order", .before_each = open_world, .after_each = close_world);
