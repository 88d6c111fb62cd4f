/* links: wf_toy wf_kit */
/* The worker's turn over stores and buses in memory: what each kind of event leads to. */
#include "check_main.h"
#include "toy_world.h"
#include "wf_store_round.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct toy_world world;
static struct toy_program *intake, *reference, *courier;

static void open_world(void)
{
    toy_world_open(&world, 1);
    intake = toy_world_add(&world, &toy_intake, NULL, 0);
    reference = toy_world_add(&world, &toy_reference, NULL, 0);
    courier = toy_world_add(&world, &toy_courier, NULL, 0);
}

static void close_world(void)
{
    toy_world_close(&world);
}

/* What the last act was answered. */
struct told {
    unsigned calls;
    enum wf_reply reply;
    char reason[80], text[200], receipt[80];
};

static void take(void *context, const struct wf_outcome *outcome)
{
    struct told *told = context;
    told->calls++;
    told->reply = outcome->reply;
    (void)snprintf(told->reason, sizeof told->reason, "%s", outcome->reason);
    (void)snprintf(told->text, sizeof told->text, "%s", outcome->text);
    (void)snprintf(told->receipt, sizeof told->receipt, "%s", outcome->receipt);
}

static struct told pay(const char *id, const char *key, int64_t amount)
{
    struct told told = {0};
    ck_assert(toy_pay(intake, id, key, amount, take, &told));
    ck_assert(toy_world_settle(&world, 60000));
    ck_assert_uint_eq(told.calls, 1);
    return told;
}

static struct toy_state state_of(enum wf_service service, const char *kind, const char *id)
{
    struct toy_state state;
    ck_assert_msg(toy_world_state(&world, service, kind, id, &state), "no %s/%s", kind, id);
    return state;
}

START_TEST(an_act_travels_the_whole_way)
{
    struct told told = pay("MA-1", "e1", 100);
    ck_assert_int_eq(told.reply, WF_REPLY_OK);
    ck_assert_ptr_nonnull(strstr(told.receipt, "-1-"));
    ck_assert_uint_eq(state_of(WF_INTAKE, "application", "MA-1").paid, 1);
    ck_assert_uint_eq(state_of(WF_INTAKE, "application", "MA-1").reported, 1);
    ck_assert_uint_eq(state_of(WF_REFERENCE, "ratings", "MA-1").ratings, 1);
    ck_assert_uint_eq(state_of(WF_INTAKE, "portal", "P1").outcomes, 1);
}
END_TEST

START_TEST(the_same_key_is_a_duplicate_with_the_same_receipt)
{
    struct told first = pay("MA-1", "e1", 100);
    struct told second = pay("MA-1", "e1", 100);
    ck_assert_int_eq(second.reply, WF_REPLY_DUPLICATE);
    ck_assert_str_eq(second.receipt, first.receipt);
    ck_assert_uint_eq(state_of(WF_INTAKE, "application", "MA-1").paid, 1);
}
END_TEST

START_TEST(the_same_key_with_another_content_is_a_conflict)
{
    (void)pay("MA-1", "e1", 100);
    ck_assert_int_eq(pay("MA-1", "e1", 101).reply, WF_REPLY_CONFLICT);
    ck_assert_int_eq(pay("MA-2", "e1", 101).reply, WF_REPLY_OK);
}
END_TEST

START_TEST(two_of_one_key_in_one_turn_are_one)
{
    struct told one = {0};
    struct told other = {0};
    ck_assert(toy_pay(intake, "MA-1", "e1", 100, take, &one));
    ck_assert(toy_pay(intake, "MA-1", "e1", 100, take, &other));
    ck_assert(toy_world_settle(&world, 60000));
    ck_assert_int_eq(one.reply, WF_REPLY_OK);
    ck_assert_int_eq(other.reply, WF_REPLY_DUPLICATE);
    ck_assert_str_eq(one.receipt, other.receipt);
    ck_assert_uint_eq(state_of(WF_INTAKE, "application", "MA-1").paid, 1);
}
END_TEST

START_TEST(a_refusal_is_told_and_journalled)
{
    struct told told = pay("MA-1", "e1", TOY_AMOUNT_REFUSED);
    ck_assert_int_eq(told.reply, WF_REPLY_REFUSED);
    ck_assert_str_eq(told.reason, "thirteen");
    ck_assert_uint_eq(state_of(WF_INTAKE, "portal", "P1").outcomes, 1);
    ck_assert_int_eq(pay("MA-1", "e1", TOY_AMOUNT_REFUSED).reply, WF_REPLY_DUPLICATE);
}
END_TEST

START_TEST(what_is_known_changes_nothing_but_is_taken)
{
    struct told told = pay("MA-1", "e1", TOY_AMOUNT_IGNORED);
    ck_assert_int_eq(told.reply, WF_REPLY_OK);
    ck_assert_int_eq(pay("MA-1", "e1", TOY_AMOUNT_IGNORED).reply, WF_REPLY_DUPLICATE);
}
END_TEST

START_TEST(an_invalid_payload_names_the_field)
{
    struct told told = pay("MA-1", "e1", -5);
    ck_assert_int_eq(told.reply, WF_REPLY_INVALID);
    ck_assert_str_eq(told.reason, "amountMinor");
}
END_TEST

START_TEST(a_full_machine_asks_to_come_again)
{
    struct told told = pay("MA-1", "e1", TOY_AMOUNT_LATER);
    ck_assert_int_eq(told.reply, WF_REPLY_BUSY);
    toy_is_cured = true;
    ck_assert_int_eq(pay("MA-1", "e1", TOY_AMOUNT_LATER).reply, WF_REPLY_OK);
}
END_TEST

START_TEST(a_full_store_refuses_at_the_door_only)
{
    mem_store_set_full(world.anchor, true);
    ck_assert_int_eq(pay("MA-1", "e1", 100).reply, WF_REPLY_BUSY);
    mem_store_set_full(world.anchor, false);
    ck_assert(toy_world_settle(&world, 60000));
    ck_assert_int_eq(pay("MA-1", "e1", 100).reply, WF_REPLY_OK);
}
END_TEST

START_TEST(many_acts_of_one_aggregate_keep_their_order)
{
    struct told told[400] = {0};
    char key[16];
    for (unsigned i = 0; i < 400; i++) {
        (void)snprintf(key, sizeof key, "e%u", i);
        ck_assert(toy_pay(intake, "MA-1", key, 100, take, &told[i]));
    }
    ck_assert(toy_world_settle(&world, 600000));
    struct toy_state state = state_of(WF_INTAKE, "application", "MA-1");
    ck_assert_uint_eq(state.paid, 400);
    ck_assert_uint_eq(state.reported, 400);
    ck_assert_uint_eq(state.disorder, 0);
    ck_assert_uint_eq(state_of(WF_REFERENCE, "ratings", "MA-1").disorder, 0);
}
END_TEST

START_TEST(a_deadline_is_stepped_when_it_is_due)
{
    (void)pay("MA-1", "e1", 100);
    ck_assert_uint_eq(state_of(WF_INTAKE, "application", "MA-1").ticked, 0);
    virtual_clock_advance(&world.clock, WF_HOUR);
    ck_assert(toy_world_settle(&world, 60000));
    ck_assert_uint_eq(state_of(WF_INTAKE, "application", "MA-1").ticked, 1);
    ck_assert_int_eq(toy_world_figure(intake, "timers"), 0);
}
END_TEST

START_TEST(a_restart_resumes_outbox_and_deadlines)
{
    struct told told = {0};
    toy_world_kill(reference);
    ck_assert(toy_pay(intake, "MA-1", "e1", 100, take, &told));
    for (unsigned i = 0; i < 50; i++) /* until what was acknowledged is trimmed, too */
        toy_world_turn(&world, 10);
    ck_assert_int_eq(told.reply, WF_REPLY_OK);
    toy_world_kill(intake);
    toy_world_start(&world, intake);
    ck_assert_int_eq(toy_world_figure(intake, "timers"), 1);
    ck_assert_int_eq(toy_world_figure(intake, "ready"), 1);
    toy_world_start(&world, reference);
    ck_assert(toy_world_settle(&world, 60000));
    ck_assert_uint_eq(state_of(WF_INTAKE, "application", "MA-1").reported, 1);
}
END_TEST

START_TEST(a_job_gives_its_result_as_an_act)
{
    char key[16];
    for (unsigned i = 0; i < 5; i++) {
        (void)snprintf(key, sizeof key, "e%u", i);
        (void)pay("MA-1", key, 100);
    }
    ck_assert_int_eq(toy_world_figure(courier, "timers"), 0);
    ck_assert_int_eq(toy_world_figure(courier, "applied_total"), 2);
}
END_TEST

START_TEST(an_unknown_answer_is_cleared_up)
{
    for (int is_carried_out = 0; is_carried_out < 2; is_carried_out++) {
        const char *id = is_carried_out ? "MA-1" : "MA-2";
        struct told told = {0};
        (void)pay(id, "e0", 100);
        mem_store_fail(intake->store, 1, is_carried_out);
        ck_assert(toy_pay(intake, id, "e1", 100, take, &told));
        ck_assert(toy_world_settle(&world, 60000));
        ck_assert_int_eq(told.reply, WF_REPLY_BUSY);
        ck_assert_int_eq(pay(id, "e1", 100).reply,
                         is_carried_out ? WF_REPLY_DUPLICATE : WF_REPLY_OK);
        ck_assert_uint_eq(state_of(WF_INTAKE, "application", id).paid, 2);
        ck_assert_uint_eq(state_of(WF_INTAKE, "application", id).reported, 2);
    }
}
END_TEST

START_TEST(a_drain_finishes_what_is_in_hand_and_takes_nothing_new)
{
    struct wf_error error = {0};
    struct told told = {0};
    toy_world_kill(reference);
    ck_assert(toy_pay(intake, "MA-1", "e1", 100, take, &told));
    wf_worker_stop(intake->worker);
    ck_assert(wf_worker_is_busy(intake->worker));
    ck_assert_int_eq(wf_worker_run(intake->worker, &error), 0);
    ck_assert_int_eq(told.reply, WF_REPLY_OK);
    toy_world_kill(intake);
    toy_world_start(&world, intake);
    toy_world_start(&world, reference);
    ck_assert(toy_world_settle(&world, 60000));
    ck_assert_uint_eq(state_of(WF_INTAKE, "application", "MA-1").reported, 1);
}
END_TEST

static void find_refusing(void *context, const char *field, struct wf_bytes json)
{
    static const char id[] = "events-refused";
    (void)field;
    *(bool *)context |= memmem(json.data, json.length, id, sizeof id - 1) != NULL;
}

static bool reports_refusing(void)
{
    struct wf_error error = {0};
    bool is_found = false;
    ck_assert_int_eq(wf_store_beats(intake->store, find_refusing, &is_found, &error), 0);
    return is_found;
}

/* Like a door, it submits only until the worker is busy. */
START_TEST(a_lasting_overload_is_reported)
{
    struct wf_error error = {0};
    struct told told = {0};
    char key[16];
    for (unsigned second = 0, count = 0; second < 15; second++) {
        ck_assert(second >= 10 || !reports_refusing());
        while (!wf_worker_is_busy(intake->worker)) {
            (void)snprintf(key, sizeof key, "e%u", count++);
            ck_assert(toy_pay(intake, key, key, 100, take, &told));
        }
        ck_assert_int_eq(wf_worker_turn(intake->worker, 0, &error), 0);
        virtual_clock_advance(&world.clock, WF_SECOND);
    }
    ck_assert(reports_refusing());
    /* remedy("events-refused"): nothing is done, and what a portal sends again is taken. */
    for (unsigned second = 0; second < 100 && reports_refusing(); second++) {
        ck_assert_int_eq(wf_worker_turn(intake->worker, 0, &error), 0);
        virtual_clock_advance(&world.clock, WF_SECOND);
    }
    ck_assert(!reports_refusing() && !wf_worker_is_busy(intake->worker));
    ck_assert(toy_pay(intake, "again", "again", 100, take, &told));
    toy_world_kill(intake);
}
END_TEST

START_TEST(steady_work_is_no_overload)
{
    for (unsigned i = 0; i < 150; i++) {
        ck_assert(toy_pay(intake, "MA-1", "", 100, NULL, NULL));
        toy_world_turn(&world, 100);
    }
    ck_assert(!reports_refusing());
}
END_TEST

/* A mistake of operations.  Each decides several acts in one turn, of which the later build on the
 * earlier ones, while the other has written the same numbers. */
START_TEST(two_programs_of_one_partition_never_both_write)
{
    enum { ACTS = 60 };
    struct toy_program *second = toy_world_add(&world, &toy_intake, NULL, 0);
    struct told told[ACTS] = {0};
    char key[16];
    for (unsigned i = 0; i < ACTS; i++) {
        (void)snprintf(key, sizeof key, "e%u", i);
        ck_assert(toy_pay(i % 4 == 3 ? second : intake, "MA-1", key, 100, take, &told[i]));
        if (i % 4 == 3)
            toy_world_turn(&world, 1);
    }
    ck_assert(toy_world_settle(&world, WF_HOUR));
    for (unsigned i = 0; i < ACTS; i++)
        ck_assert_int_eq(told[i].reply, WF_REPLY_OK);
    ck_assert_uint_eq(state_of(WF_INTAKE, "application", "MA-1").paid, ACTS);
}
END_TEST

/* ---- SPEC 4.8 ---- */

static bool judge(const char *key, struct told *told)
{
    struct wf_act act = {.message = WF_MESSAGE_PORTAL_REVOKE,
                         .to = wf_address_make(WF_INTAKE, "portal", "P1"),
                         .actor = "operator/ann",
                         .key = key,
                         .done = take,
                         .context = told};
    return wf_worker_submit(intake->worker, &act);
}

/* Thirty acts that send an outcome to the portal, and at once one that judges there: how many it knew of. */
static uint32_t known_when_judged(void)
{
    struct told told[31] = {0};
    char name[16];
    for (unsigned i = 0; i < 30; i++) {
        (void)snprintf(name, sizeof name, "MA-%u", i);
        ck_assert(toy_pay(intake, name, "e1", 100, take, &told[i]));
    }
    ck_assert(judge("j1", &told[30]));
    ck_assert(toy_world_settle(&world, 60000));
    ck_assert_int_eq(told[30].reply, WF_REPLY_OK);
    return state_of(WF_INTAKE, "portal", "P1").judged_with - 1;
}

START_TEST(what_judges_waits_for_what_was_accepted_before)
{
    ck_assert_uint_eq(known_when_judged(), 30);
}
END_TEST

START_TEST(what_judges_in_haste_knows_less)
{
    toy_is_hasty = true;
    ck_assert_uint_lt(known_when_judged(), 30);
}
END_TEST

START_TEST(what_judges_waits_two_seconds_for_who_does_not_answer)
{
    struct told paid = {0};
    struct told told[2] = {0};
    toy_is_stubborn = true;
    ck_assert(toy_pay(intake, "MA-1", "e1", 100, take, &paid));
    ck_assert(judge("j1", &told[0]));
    ck_assert(judge("j2", &told[1]));
    for (unsigned i = 0; i < 150; i++)
        toy_world_turn(&world, 10);
    ck_assert_int_eq(paid.reply, WF_REPLY_OK);
    ck_assert_uint_eq(told[0].calls + told[1].calls, 0);
    for (unsigned i = 0; i < 300; i++)
        toy_world_turn(&world, 10);
    ck_assert_int_eq(told[0].reply, WF_REPLY_OK);
    ck_assert_int_eq(told[1].reply, WF_REPLY_OK);
    toy_is_stubborn = false;
    ck_assert(toy_world_settle(&world, 60000));
}
END_TEST

/* What an idle worker asks of its store, whose watched index has one row. */
static struct {
    struct wf_store_ops ops;
    unsigned beats, durable, counts;
    wf_time since;
    bool is_reported;
} spy;

static int spy_beat(struct wf_store *store, const char *key, const char *field,
                    struct wf_bytes json, bool is_durable, struct wf_error *error)
{
    (void)key;
    (void)store, (void)field, (void)error;
    spy.beats++;
    spy.durable += is_durable;
    spy.is_reported = memmem(json.data, json.length, "straggler", strlen("straggler")) != NULL;
    return 0;
}

static int spy_zsets(struct wf_store *store, const bool *wanted, const char *name, int64_t from,
                     size_t limit, wf_store_zset_f *each, void *context, struct wf_error *error)
{
    (void)store, (void)wanted, (void)from, (void)limit, (void)error;
    spy.counts++;
    if (strcmp(name, "own") == 0)
        each(context, wf_bytes_of("MA-1"), spy.since);
    return 0;
}

static void idle_for(unsigned seconds)
{
    spy.beats = spy.durable = spy.counts = 0;
    for (unsigned i = 0; i < seconds; i++) {
        virtual_clock_advance(&world.clock, WF_SECOND);
        ck_assert_int_eq(wf_worker_turn(intake->worker, 0, &(struct wf_error){0}), 0);
    }
}

static void restart_with_spy(const struct wf_domain *domain)
{
    toy_world_kill(intake);
    intake->domain = domain;
    toy_world_start(&world, intake);
    spy.ops = *intake->store->ops;
    spy.ops.put_row = spy_beat;
    spy.ops.zsets = spy_zsets;
    intake->store->ops = &spy.ops;
    virtual_clock_advance(&world.clock, WF_HOUR - wf_worker_now(intake->worker) % WF_HOUR);
}

START_TEST(an_idle_worker_shows_life_and_misses_nothing_at_little_cost)
{
    static const struct wf_watched watched = {.condition = WF_CONDITION_MAILS_FAILED,
                                              .noun = "straggler",
                                              .index = "own",
                                              .timeout = 6 * WF_MINUTE};
    static struct wf_domain domain;
    domain = toy_intake;
    domain.watched = &watched;
    domain.watched_count = 1;
    restart_with_spy(&domain);
    spy.since = (wf_worker_now(intake->worker) / WF_HOUR + 1) * WF_HOUR;
    idle_for(50);
    idle_for(300);
    ck_assert(spy.beats == 30 && spy.durable == 1 && !spy.counts && !spy.is_reported);
    idle_for(20);
    ck_assert(spy.is_reported && spy.durable == 1);
    spy.since += WF_DAY;
    (void)pay("MA-1", "e1", 100);
    idle_for(10);
    ck_assert(!spy.is_reported);
}
END_TEST

static int seal_with_key(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                         struct wf_buffer *kept, struct wf_error *error)
{
    (void)service;
    wf_store_foresee(intake->store, 0, meta->self.id);
    return wf_store_accepted_secret(intake->store, 0, meta->self.id, payload, kept, error);
}

static int refuse_keys(struct wf_store *store, const struct wf_secret_read *keys, size_t count,
                       struct wf_error *error)
{
    (void)store, (void)keys, (void)count;
    return wf_fail(error, WF_AGAIN, "away");
}

START_TEST(nothing_is_committed_whose_key_was_not_stored)
{
    static struct wf_handler handlers[16];
    static struct wf_domain domain;
    domain = toy_intake;
    domain.handlers = memcpy(handlers, domain.handlers, domain.handler_count * sizeof *handlers);
    for (size_t i = 0; i < domain.handler_count; i++) {
        if (handlers[i].message == WF_MESSAGE_FEE_PAID)
            handlers[i].seal = seal_with_key;
    }
    restart_with_spy(&domain);
    spy.ops.add_secrets = refuse_keys;
    ck_assert_int_eq(pay("MA-1", "e1", 100).reply, WF_REPLY_BUSY);
    spy.ops.add_secrets = reference->store->ops->add_secrets;
    idle_for(1);
    ck_assert_int_eq(pay("MA-1", "e1", 100).reply, WF_REPLY_OK);
    ck_assert_uint_eq(state_of(WF_INTAKE, "application", "MA-1").paid, 1);
    ck_assert_uint_eq(mem_store_secrets(intake->store, "MA-1"), 1);
}
END_TEST

TEST_MAIN("turn", .before_each = open_world, .after_each = close_world, .timeout = 30);
