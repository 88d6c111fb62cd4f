/* links: wf_toy wf_kit */
/* How the worker spares itself and others in trouble: retries wait, doors are held, and nothing is done twice. */
#include "check_main.h"
#include "endorse/v1/internal.pb-c.h"
#include "heard_log.h"
#include "toy_asker.h"
#include "wf_arena.h"
#include "wf_signal.h"

#include <signal.h>
#include <stdio.h>
#include <unistd.h>

static struct toy_world world;
static struct toy_program *intake;
/* Intake's store and bus use these copies, so that a test can replace one operation. */
static struct wf_store_ops store_ops;
static struct wf_bus_ops bus_ops;

static void open_world(void)
{
    forget_log();
    toy_world_open(&world, 1);
    intake = toy_world_add(&world, &toy_intake, NULL, 0);
    (void)toy_world_add(&world, &toy_reference, NULL, 0);
    (void)toy_world_add(&world, &toy_courier, NULL, 0);
    store_ops = *intake->store->ops;
    intake->store->ops = &store_ops;
    bus_ops = *wf_worker_bus(intake->worker)->ops;
    wf_worker_bus(intake->worker)->ops = &bus_ops;
    ck_assert_int_eq(toy_pay_now(&world, intake, "MA-1", "first", 100), WF_REPLY_OK);
    ck_assert(toy_world_settle(&world, WF_MINUTE));
}

static void close_world(void)
{
    toy_world_close(&world);
}

static void pass(wf_time time)
{
    for (; time > 0; time -= 10)
        toy_world_turn(&world, 10);
}

static struct toy_state application(void)
{
    struct toy_state state;
    ck_assert(toy_world_state(&world, WF_INTAKE, "application", "MA-1", &state));
    return state;
}

/* An act of our own has no key that would show it to be a repetition. */
START_LOOP_TEST(an_own_act_is_done_once_whether_or_not_its_lost_commit_was_written, 0, 2)
{
    ck_assert(toy_pay(intake, "MA-1", "", 100, NULL, NULL));
    mem_store_fail(intake->store, 1, _i == 1);
    toy_world_turn(&world, 10);
    ck_assert_uint_eq(application().paid, _i == 1 ? 2 : 1);
    pass(10 * WF_SECOND);
    ck_assert_uint_eq(application().paid, 2);
    assert_logged("STORE-LOST code=* text=*;STORE-BACK away_ms=10;");
}
END_TEST

START_TEST(an_own_act_waits_as_long_as_the_machine_asked)
{
    ck_assert(toy_pay(intake, "MA-1", "", TOY_AMOUNT_LATER, NULL, NULL));
    pass(50);
    toy_is_cured = true;
    pass(400);
    ck_assert_uint_eq(application().paid, 1);
    pass(100);
    ck_assert_uint_eq(application().paid, 2);
}
END_TEST

static unsigned reconnects;

static int stay_away(struct wf_store *store, struct wf_error *error)
{
    (void)store;
    reconnects++;
    return wf_fail(error, WF_AGAIN, "away");
}

START_TEST(a_lost_store_is_tried_less_and_less_but_every_two_seconds)
{
    store_ops.reconnect = stay_away;
    mem_store_fail(intake->store, 1, false);
    ck_assert_int_eq(toy_pay_now(&world, intake, "MA-1", "second", 100), WF_REPLY_BUSY);
    pass(WF_SECOND);
    ck_assert_uint_ge(reconnects, 4);
    pass(10 * WF_SECOND);
    reconnects = 0;
    pass(20 * WF_SECOND);
    ck_assert_uint_eq(reconnects, 10);
}
END_TEST

static bool is_door_paused, was_door_held;

static void note_door(struct wf_bus *bus, bool is_held)
{
    (void)bus;
    is_door_paused = is_held;
    was_door_held |= is_held;
}

START_TEST(the_door_is_held_only_while_receivers_are_behind)
{
    bus_ops.pause_door = note_door;
    pass(50);
    ck_assert(!was_door_held);
    fake_network_set_faults(world.network, (struct fake_faults){.longest_delay = 50});
    for (unsigned i = 0; i < 5000 && !was_door_held; i++) {
        char id[16];
        (void)snprintf(id, sizeof id, "VA-%u", i);
        ck_assert(toy_pay(intake, id, id, 100, NULL, NULL));
        if (i % 50 == 0)
            toy_world_turn(&world, 1);
    }
    ck_assert(was_door_held);
    ck_assert(toy_world_settle(&world, WF_MINUTE));
    ck_assert(!is_door_paused);
}
END_TEST

static void check_letter(void *count, const char *id, struct wf_bytes bytes)
{
    Endorse__V1__DeadLetter *letter =
        endorse__v1__dead_letter__unpack(NULL, bytes.length, bytes.data);
    ck_assert_str_eq(letter->id, id);
    ck_assert_str_eq(letter->from, "portal/P1");
    ck_assert_str_eq(letter->aggregate, "intake/application/MA-1");
    ck_assert_str_eq(letter->type, wf_message_row(WF_MESSAGE_FEE_PAID)->type);
    endorse__v1__dead_letter__free_unpacked(letter, NULL);
    ++*(unsigned *)count;
}

START_TEST(a_dead_letter_says_who_sent_what_to_whom)
{
    struct wf_error error = {0};
    unsigned count = 0;
    (void)toy_pay_now(&world, intake, "MA-1", "second", TOY_AMOUNT_BREAKS);
    for (unsigned partition = 0; partition < WF_PARTITIONS; partition++)
        ck_assert_int_eq(wf_store_dead(intake->store, partition, check_letter, &count, &error), 0);
    ck_assert_uint_eq(count, 1);
}
END_TEST

/* Makes a key, as intake does for a new person. */
static int seal_with_new_key(void *service, const struct wf_event_meta *meta,
                             struct wf_bytes payload, struct wf_buffer *kept,
                             struct wf_error *error)
{
    struct wf_buffer key = {0};
    (void)service;
    (void)meta;
    wf_buffer_append(kept, payload.data, payload.length);
    int status = wf_store_secret(intake->store, 0, "person:new", payload, &key, error);
    wf_buffer_fini(&key);
    return status;
}

/* Intake then knows only fees, and makes a key for them. */
static void restart_with(const struct wf_machine *machine)
{
    static struct wf_handler handler;
    static struct wf_domain domain;
    handler = *toy_handler(wf_message_row(WF_MESSAGE_FEE_PAID)->type);
    handler.machine = machine;
    handler.seal = seal_with_new_key;
    domain = toy_intake;
    domain.handlers = &handler;
    domain.handler_count = 1;
    toy_world_kill(intake);
    intake->domain = &domain;
    toy_world_start(&world, intake);
}

static char reason[40];

static void take_reply(void *reply, const struct wf_outcome *outcome)
{
    *(enum wf_reply *)reply = outcome->reply;
    (void)snprintf(reason, sizeof reason, "%s", outcome->reason);
}

static enum wf_reply try_to_pay(struct toy_program *asker, int64_t amount)
{
    enum wf_reply reply = WF_REPLY_BUSY;
    struct wf_buffer packed = {0};
    Endorse__V1__FeePaid fee = ENDORSE__V1__FEE_PAID__INIT;
    fee.payment_id = "payment-2";
    fee.kind = ENDORSE__V1__FEE_KIND__FEE_PROCESSING;
    fee.amount_minor = amount;
    fee.currency = "USD";
    fee.paid_on = "2026-01-01";
    wf_pack(&fee.base, &packed);
    wf_worker_ask(asker->worker, &(struct wf_ask){.message = WF_MESSAGE_FEE_PAID,
                                                  .to = "intake/application/MA-1",
                                                  .actor = "portal/P1",
                                                  .key = "trial",
                                                  .traceparent = "",
                                                  .payload = wf_buffer_bytes(&packed),
                                                  .is_dry = true,
                                                  .timeout = WF_SECOND,
                                                  .done = take_reply,
                                                  .context = &reply});
    wf_buffer_fini(&packed);
    pass(2 * WF_SECOND);
    return reply;
}

START_TEST(a_dry_run_is_judged_and_leaves_neither_state_nor_key)
{
    static struct wf_domain gateway;
    restart_with(toy_machine("application"));
    gateway = toy_asker;
    gateway.service = WF_GATEWAY;
    struct toy_program *asker = toy_world_add(&world, &gateway, NULL, 0);
    pass(WF_SECOND);
    forget_log(); /* of the restart */
    ck_assert_int_eq(try_to_pay(asker, 100), WF_REPLY_OK);
    ck_assert_str_eq(reason, "");
    ck_assert_int_eq(try_to_pay(asker, TOY_AMOUNT_BREAKS), WF_REPLY_OK);
    ck_assert_str_eq(reason, "parked");
    ck_assert_int_eq(try_to_pay(asker, TOY_AMOUNT_IGNORED), WF_REPLY_OK);
    ck_assert_str_eq(reason, "ignored");
    ck_assert_int_eq(try_to_pay(asker, TOY_AMOUNT_LATER), WF_REPLY_BUSY);
    ck_assert_int_eq(try_to_pay(asker, TOY_AMOUNT_REFUSED), WF_REPLY_REFUSED);
    ck_assert_uint_eq(application().paid, 1);
    ck_assert_uint_eq(mem_store_secrets(intake->store, "person:"), 0);
    assert_logged("");
    ck_assert_int_eq(toy_pay_now(&world, intake, "MA-1", "second", 100), WF_REPLY_OK);
    ck_assert_uint_eq(mem_store_secrets(intake->store, "person:"), 1);
    ck_assert_int_eq(toy_world_figure(intake, "questions_total"), 5);
    ck_assert_int_eq(toy_pay_now(&world, intake, "MA-1", "third", TOY_AMOUNT_BREAKS), WF_REPLY_OK);
    ck_assert_int_eq(try_to_pay(asker, 100), WF_REPLY_OK);
    ck_assert_str_eq(reason, "parked");
}
END_TEST

static wf_time slept;

static int note_sleep(struct wf_bus *bus, wf_time timeout, struct wf_error *error)
{
    (void)bus, (void)error;
    slept = timeout;
    return 0;
}

START_TEST(a_worker_wakes_in_time_to_say_that_no_answer_came)
{
    enum wf_reply reply = WF_REPLY_OK;
    struct wf_error error = {0};
    bus_ops.wait = note_sleep;
    for (int turn = 0; turn < 100 && slept <= 3; turn++) { /* until nothing else is due */
        toy_world_turn(&world, 1);
        ck_assert_int_eq(wf_worker_turn(intake->worker, WF_MINUTE, &error), 0);
    }
    ck_assert_int_gt(slept, 3);
    wf_worker_ask(intake->worker, &(struct wf_ask){.message = WF_MESSAGE_STATUS,
                                                   .to = "renewal",
                                                   .actor = "",
                                                   .key = "",
                                                   .traceparent = "",
                                                   .timeout = 3,
                                                   .done = take_reply,
                                                   .context = &reply});
    ck_assert_int_eq(wf_worker_turn(intake->worker, WF_MINUTE, &error), 0);
    ck_assert_int_le(slept, 3);
    pass(20);
    ck_assert_int_eq(reply, WF_REPLY_BUSY);
}
END_TEST

static wf_time first_deadline;

static wf_time same_deadline(const void *policy, const void *state)
{
    (void)policy;
    (void)state;
    return first_deadline;
}

START_TEST(a_deadline_that_leads_to_itself_slows_to_once_a_minute)
{
    static struct wf_machine machine;
    machine = *toy_machine("application");
    machine.next_deadline = same_deadline;
    first_deadline = application().due;
    restart_with(&machine);
    toy_world_turn(&world, WF_HOUR);
    pass(10 * WF_SECOND);
    ck_assert_uint_eq(application().ticked, 101);
    pass(WF_MINUTE);
    ck_assert_uint_eq(application().ticked, 102);
}
END_TEST

START_LOOP_TEST(a_signal_asks_for_a_stop_or_a_reload_and_only_once, 0, 3)
{
    const int number = (int[]){SIGTERM, SIGINT, SIGHUP}[_i];
    struct wf_error error = {0};
    sigset_t before;
    int fd = -1;
    ck_assert_int_eq(sigprocmask(SIG_BLOCK, NULL, &before), 0);
    ck_assert_int_eq(wf_signal_open(&fd, &error), 0);
    ck_assert_int_eq(raise(number), 0);
    struct wf_signals first = wf_signal_read(fd), second = wf_signal_read(fd);
    ck_assert_int_eq(first.is_stop, number != SIGHUP);
    ck_assert_int_eq(first.is_reload, number == SIGHUP);
    ck_assert(!second.is_stop && !second.is_reload);
    close(fd);
    ck_assert_int_eq(sigprocmask(SIG_SETMASK, &before, NULL), 0);
}
END_TEST

TEST_MAIN("trouble", .before_each = open_world, .after_each = close_world);
