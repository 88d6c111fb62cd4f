/* links: wf_toy wf_kit */
/* When a program says that it has caught up. */
#include "check_main.h"
#include "toy_asker.h"

#include "wf_arena.h"

#include "endorse/v1/internal.pb-c.h"

static struct toy_world world;
static struct toy_program *intake, *reference, *asker;
static struct wf_domain with_round;
static struct wf_arena arena;
static struct toy_answer answer;
static struct {
    bool is_due;
    unsigned left; /* turns */
} daily;

/* Like renewal's daily round, it looks only now and then whether it is due, and takes several turns. */
static wf_time round_turn(void *service, struct wf_worker *worker, wf_time now)
{
    (void)service, (void)now;
    if (daily.is_due && wf_worker_is_time(worker, WF_NEVER)) {
        daily.is_due = false;
        daily.left = 20;
    }
    daily.left -= daily.left > 0;
    wf_worker_still_working(worker, daily.left > 0);
    return WF_NEVER;
}

static void open_world(void)
{
    with_round = toy_intake;
    with_round.turn = round_turn;
    toy_world_open(&world, 1);
    intake = toy_world_add(&world, &with_round, NULL, 0);
    reference = toy_world_add(&world, &toy_reference, NULL, 0);
    asker = toy_world_add(&world, &toy_asker, NULL, 0);
    wf_arena_init(&arena, 1 << 20);
    ck_assert(toy_world_settle(&world, WF_MINUTE));
}

static void close_world(void)
{
    toy_world_close(&world);
    wf_arena_fini(&arena);
    wf_buffer_fini(&answer.payload);
}

static const Endorse__V1__CaughtUp *ask(uint32_t wait, bool confirms)
{
    Endorse__V1__CatchUp question = ENDORSE__V1__CATCH_UP__INIT;
    question.wait = wait;
    question.confirms = confirms;
    toy_ask(&world, asker, WF_MESSAGE_CATCH_UP, "intake", "", &question.base, &answer);
    ck_assert_int_eq(answer.reply, WF_REPLY_OK);
    return (const void *)wf_unpack(&endorse__v1__caught_up__descriptor,
                                   wf_buffer_bytes(&answer.payload), &arena);
}

static bool has_caught_up(void)
{
    return ask(1, false)->is_caught_up && ask(1, true)->is_caught_up;
}

static void pay(const char *key)
{
    ck_assert_int_eq(toy_pay_now(&world, intake, "MA-1", key, 100), WF_REPLY_OK);
}

START_TEST(a_round_that_is_due_begins_and_ends_first)
{
    ck_assert(has_caught_up());
    daily.is_due = true;
    unsigned tries = 0;
    while (!has_caught_up())
        ck_assert_uint_lt(++tries, 100);
    ck_assert(!daily.is_due);
    ck_assert_uint_eq(daily.left, 0);
}
END_TEST

START_TEST(work_between_the_two_questions_spoils_the_second)
{
    ck_assert(ask(1, false)->is_caught_up);
    pay("e1");
    ck_assert(toy_world_settle(&world, WF_MINUTE));
    ck_assert(ask(2, false)->is_caught_up); /* someone else waits too */
    ck_assert(!ask(1, true)->is_caught_up);
    ck_assert(ask(1, false)->is_caught_up);
    pay("e2");
    ck_assert(toy_world_settle(&world, WF_MINUTE));
    ck_assert(!ask(1, true)->is_caught_up);
    ck_assert(has_caught_up());
}
END_TEST

START_TEST(a_message_counts_until_its_receiver_has_it)
{
    toy_world_kill(reference);
    pay("e1");
    ck_assert(!toy_world_settle(&world, WF_SECOND));
    ck_assert(!has_caught_up());
    toy_world_start(&world, reference);
    ck_assert(toy_world_settle(&world, WF_MINUTE));
    ck_assert(has_caught_up());
}
END_TEST

START_TEST(a_discreet_program_keeps_its_deadlines_to_itself)
{
    pay("e1");
    ck_assert_int_gt(ask(1, false)->next_due_ms, 0);
    with_round.is_discreet = true;
    ck_assert_int_eq(ask(1, false)->next_due_ms, 0);
}
END_TEST

TEST_MAIN("catching up", .before_each = open_world, .after_each = close_world, .timeout = 30);
