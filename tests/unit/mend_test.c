/* links: wf_toy wf_kit */
/* proto/SPEC.md 11: trial, repair, discard with a way back, and pauses.  4.10: checkpoints. */
#include "check_main.h"
#include "toy_asker.h"
#include "wf_commit_path.h"
#include "wf_prelude.h"

#include "endorse/v1/ops.pb-c.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

#define STEP(name) ENDORSE__V1__MEND_STEP__MEND_##name
#define MODE(name) ENDORSE__V1__FLOW_MODE__FLOW_##name
#define assert_says(text, part)                                                                    \
    ck_assert_msg(strstr(text, part), "%s", wf_buffer_string(&answer.payload))

static struct toy_world world;
static struct toy_program *intake, *reference, *asker;
static struct toy_answer answer;
static const char *owner; /* of the dead letters */

static void open_world(void)
{
    owner = "intake";
    toy_world_open(&world, 1);
    intake = toy_world_add(&world, &toy_intake, NULL, 0);
    reference = toy_world_add(&world, &toy_reference, NULL, 0);
    asker = toy_world_add(&world, &toy_asker, NULL, 0);
}

static void close_world(void)
{
    toy_world_close(&world);
    wf_buffer_fini(&answer.payload);
}

static const char *new_key(void)
{
    static unsigned count;
    g_autofree char *key = g_strdup_printf("key-%u", count++);
    return g_intern_string(key);
}

static void pay(const char *id, int64_t amount)
{
    ck_assert_int_eq(toy_pay_now(&world, intake, id, new_key(), amount), WF_REPLY_OK);
}

static void pass_seconds(unsigned seconds)
{
    for (unsigned i = 0; i < 20 * seconds; i++)
        toy_world_turn(&world, 50);
}

static struct toy_state state(void)
{
    struct toy_state stored = {0};
    pass_seconds(3);
    (void)toy_world_state(&world, WF_INTAKE, "application", "A", &stored);
    return stored;
}

static void restart(struct toy_program *program)
{
    toy_world_kill(program);
    toy_world_start(&world, program);
}

static uint64_t stamp(void)
{
    struct wf_load load = {.kind = "application", .id = "A"};
    ck_assert_int_eq(wf_store_load(world.anchor, &load, 1, NULL), 0);
    struct wf_bytes value = wf_fields_find(&load.fields, "_v")->value;
    g_autofree char *text = g_strndup((const char *)value.data, value.length);
    wf_fields_fini(&load.fields);
    return strtoull(text, NULL, 10);
}

static void damage(const char *field)
{
    static const uint8_t garbage[32] = "no state of ours";
    pass_seconds(1);
    struct wf_field put = {{(const uint8_t *)field, strlen(field)}, {garbage, sizeof garbage}};
    struct wf_commit commit = {.kind = "application",
                               .id = "A",
                               .version_before = stamp(),
                               .version_after = stamp(),
                               .puts = &put,
                               .put_count = 1};
    ck_assert_int_eq(wf_store_commit(world.anchor, &commit, 1, NULL), 0);
    restart(intake);
}

static const char *cards(void)
{
    Endorse__V1__DeadCards wanted = ENDORSE__V1__DEAD_CARDS__INIT;
    wanted.find = "A";
    toy_ask(&world, asker, WF_MESSAGE_DEAD_CARDS, owner, "", &wanted.base, &answer);
    return wf_buffer_string(&answer.payload);
}

/* Acts on the first letter of A, dead or discarded. */
static const char *repair(Endorse__V1__MendStep step)
{
    Endorse__V1__DeadMend act = ENDORSE__V1__DEAD_MEND__INIT;
    const char *member = strstr(cards(), "\"id\":\"");
    ck_assert_ptr_nonnull(member);
    g_autofree char *id = g_strndup(member + strlen("\"id\":\""), 26);
    act.id = id;
    act.step = step;
    toy_ask(&world, asker, WF_MESSAGE_DEAD_MEND, owner, new_key(), &act.base, &answer);
    return wf_buffer_string(&answer.payload);
}

static enum wf_reply set_flow(const char *queue, Endorse__V1__FlowMode mode, const char *reason)
{
    Endorse__V1__FlowSet set = ENDORSE__V1__FLOW_SET__INIT;
    set.mode = mode;
    set.reason = reason;
    toy_ask(&world, asker, WF_MESSAGE_FLOW_SET, queue, new_key(), &set.base, &answer);
    return answer.reply;
}

START_TEST(a_trial_changes_nothing_and_a_repair_restores_all)
{
    pay("A", 100);
    pay("A", 100);
    wf_time due = state().due;
    damage("head");
    pay("A", 100);
    pay("A", 100);
    assert_says(cards(), "\"cause\":\"damaged\",\"behind\":1");
    assert_says(repair(STEP(RETRY)), "fails-again");
    uint64_t before = stamp();
    assert_says(repair(STEP(TRIAL)), "\"done\":true,\"repaired\":true");
    ck_assert_uint_eq(stamp(), before);
    assert_says(cards(), "damaged");
    assert_says(repair(STEP(REPAIR)), "\"stuck\":false,\"followed\":1");
    struct toy_state after = state();
    ck_assert(after.paid == 4 && after.reported == 4 && after.due == due && !after.disorder);
}
END_TEST

START_TEST(a_journal_that_ends_elsewhere_repairs_nothing)
{
    pay("A", 100);
    damage("head");
    damage("_h");
    pay("A", 100);
    assert_says(repair(STEP(REPAIR)), "journal-broken");
    assert_says(cards(), "damaged");
}
END_TEST

START_TEST(a_journal_that_is_decided_otherwise_repairs_nothing)
{
    toy_is_cured = true;
    pay("A", TOY_AMOUNT_BREAKS);
    damage("head");
    toy_is_cured = false;
    pay("A", 100);
    assert_says(repair(STEP(REPAIR)), "decides-otherwise");
}
END_TEST

START_TEST(a_discarded_letter_comes_back_once_and_holds_nothing_up)
{
    pay("A", TOY_AMOUNT_BREAKS);
    assert_says(repair(STEP(TRIAL)), "invariant does not hold");
    assert_says(repair(STEP(DISCARD)), "\"done\":true");
    restart(intake);
    assert_says(repair(STEP(RESTORE)), "\"done\":true");
    assert_says(cards(), "\"discarded\":[]");
    pay("A", 100);
    ck_assert_uint_eq(state().paid, 1);
    toy_is_cured = true;
    assert_says(repair(STEP(RETRY)), "\"done\":true");
    ck_assert_uint_eq(state().paid, 2);
    assert_says(cards(), "\"letters\":[],\"discarded\":[]");
}
END_TEST

START_TEST(a_refusal_that_no_one_hears_of_is_parked)
{
    owner = "reference";
    toy_refusal = TOY_REFUSES;
    pay("A", 100);
    pay("A", 100);
    ck_assert_uint_eq(state().reported, 0);
    assert_says(cards(), "refused (thirteen): Thirteen is refused.");
    assert_says(cards(), "\"behind\":1");
    assert_says(repair(STEP(TRIAL)), "fails-again");
    assert_says(repair(STEP(RETRY)), "fails-again");
    toy_refusal = TOY_TAKES;
    assert_says(repair(STEP(RETRY)), "\"stuck\":false,\"followed\":1");
    struct toy_state after = state();
    ck_assert(after.reported == 2 && !after.disorder);
}
END_TEST

START_TEST(a_refusal_that_is_answered_is_not_parked)
{
    owner = "reference";
    toy_refusal = TOY_REFUSES_AND_ANSWERS;
    pay("A", 100);
    ck_assert_uint_eq(state().reported, 1);
    assert_says(cards(), "\"letters\":[]");
}
END_TEST

START_TEST(the_copy_of_a_discarded_letter_expires)
{
    pay("A", TOY_AMOUNT_BREAKS);
    (void)repair(STEP(DISCARD));
    virtual_clock_advance(&world.clock, 31 * WF_DAY);
    mem_store_set_now(world.anchor, (uint64_t)world.clock.wall_now);
    assert_says(cards(), "\"discarded\":[]");
}
END_TEST

START_LOOP_TEST(a_retry_that_was_cut_short_goes_on_by_itself, 0, 2)
{
    pay("A", TOY_AMOUNT_BREAKS);
    pay("A", TOY_AMOUNT_LATER);
    pay("A", 100);
    assert_says(repair(STEP(DISCARD)), "\"stuck\":true");
    if (_i)
        restart(intake);
    toy_is_cured = true;
    ck_assert_uint_eq(state().paid, 2);
}
END_TEST

START_TEST(messages_behind_a_letter_do_not_lower_the_count_of_letters)
{
    pay("A", TOY_AMOUNT_BREAKS);
    pay("A", 100);
    pay("B", TOY_AMOUNT_BREAKS);
    (void)repair(STEP(DISCARD));
    ck_assert_int_eq(toy_world_figure(intake, "dead"), 1);
}
END_TEST

START_TEST(a_pause_holds_messages_through_a_restart)
{
    ck_assert_int_eq(set_flow("reference/queue/all", MODE(PAUSED), ""), WF_REPLY_INVALID);
    ck_assert_int_eq(set_flow("reference/queue/all", MODE(PAUSED), "a test"), WF_REPLY_OK);
    restart(reference);
    pay("A", 100);
    ck_assert_uint_eq(state().reported, 0);
    ck_assert_int_eq(set_flow("reference/queue/all", MODE(RUNNING), ""), WF_REPLY_OK);
    ck_assert_uint_eq(state().reported, 1);
}
END_TEST

static void never_done(void *context, const struct wf_outcome *outcome)
{
    (void)context;
    ck_abort_msg("an event was taken: %s", outcome->text);
}

START_TEST(a_drain_finishes_what_is_begun_and_begins_nothing)
{
    toy_world_kill(reference);
    pay("A", 100);
    ck_assert_int_eq(set_flow("intake/queue/all", MODE(DRAINING), "a test"), WF_REPLY_OK);
    ck_assert(!toy_pay(intake, "A", new_key(), 100, never_done, NULL));
    toy_world_start(&world, reference);
    virtual_clock_advance(&world.clock, 2 * WF_HOUR);
    ck_assert(state().reported == 1 && state().ticked == 0);
    ck_assert_int_eq(set_flow("intake/queue/all", MODE(RUNNING), ""), WF_REPLY_OK);
    ck_assert_uint_eq(state().ticked, 1);
}
END_TEST

/* ---- checkpoints: SPEC 4.10 ---- */

static void upgrade(const char *build, bool is_listed)
{
    const struct wf_index listed = {.op = WF_INDEX_ZSET_PUT,
                                    .name = wf_bytes_of(WF_UPGRADE_INDEX),
                                    .member = wf_bytes_of("application/A")};
    pass_seconds(1);
    struct wf_commit commit = {.kind = "application",
                               .id = "A",
                               .version_before = stamp(),
                               .version_after = stamp(),
                               .indexes = &listed,
                               .index_count = is_listed};
    ck_assert_int_eq(wf_store_commit(world.anchor, &commit, 1, NULL), 0);
    intake->build = build;
    restart(intake);
}

static uint64_t version(void)
{
    pass_seconds(1);
    return wf_stamp_version(stamp());
}

/* The old release took an amount that the new one cannot, so a replay from the first line would fail.  The checkpoint comes
 * with the sweep, or with the first message. */
START_LOOP_TEST(a_repair_starts_at_the_newest_checkpoint, 0, 2)
{
    toy_is_cured = true;
    pay("A", TOY_AMOUNT_BREAKS);
    upgrade("second", true);
    pay("A", 100);
    toy_is_cured = false;
    upgrade("third", _i);
    pass_seconds(1);
    pay("A", 100);
    pay("A", 100);
    damage("head");
    pay("A", 100);
    assert_says(repair(STEP(REPAIR)), "\"done\":true,\"repaired\":true");
    ck_assert_int_eq(state().paid, 5);
}
END_TEST

START_TEST(each_build_writes_one_checkpoint)
{
    pay("A", 100);
    uint64_t before = version();
    upgrade("second", true);
    ck_assert_uint_eq(version(), before + 1);
    upgrade("second", true);
    ck_assert_uint_eq(version(), before + 1);
}
END_TEST

START_LOOP_TEST(lines_of_another_build_are_never_replayed, 0, 2)
{
    pay("A", 100);
    if (_i) {
        upgrade("second", true);
        pass_seconds(1);
        pay("A", 100);
    }
    damage("head");
    upgrade("third", true);
    pass_seconds(1);
    assert_says(cards(), "\"cause\":\"damaged\"");
    assert_says(repair(STEP(REPAIR)), "earlier-release");
}
END_TEST

START_TEST(a_checkpoint_without_its_key_repairs_nothing)
{
    pay("A", 100);
    upgrade("second", true);
    damage("_k");
    damage("head");
    pay("A", 100);
    assert_says(repair(STEP(REPAIR)), "journal-broken");
}
END_TEST

static void report_memory(const char *row)
{
    ck_assert_int_eq(wf_store_beat(world.anchor, "endorse-audit.0", wf_bytes_of(row), NULL), 0);
}

START_TEST(the_sweep_waits_for_room_and_work_goes_on)
{
    pay("A", 100);
    uint64_t before = version();
    report_memory("{\"store\":{\"used\":700,\"most\":1000}}");
    upgrade("second", true);
    pay("B", 100);
    ck_assert_uint_eq(version(), before);
    report_memory("{\"store\":{\"used\":699,\"most\":1000}}");
    pass_seconds(10);
    ck_assert_uint_eq(version(), before + 1);
}
END_TEST

START_TEST(a_large_record_takes_several_lines_that_each_fit_a_frame)
{
    enum { FIELDS = 4000, SIZE = 1000 };
    static uint8_t value[SIZE];
    struct wf_entity entity = {.kind = "application", .id = "A"};
    struct wf_fields fields = {0}, read = {0};
    struct wf_commit commit = {0};
    struct wf_buffer pieces = {0};
    for (unsigned i = 0; i < FIELDS; i++) {
        g_autofree char *name = g_strdup_printf("item:%04u", i);
        memset(value, (int)i, SIZE);
        wf_fields_add(&fields, wf_bytes_of(name), (struct wf_bytes){value, SIZE});
    }
    wf_fields_sort(&fields);
    wf_checkpoint_draft(intake->worker, &entity, &fields, &commit);
    ck_assert_uint_eq(wf_stamp_version(commit.version_after), commit.checkpoint_lines);
    uint8_t head[WF_CHAIN_SIZE] = {0};
    for (size_t i = 0; i < commit.checkpoint_lines; i++) {
        wf_arena_clear(&intake->worker->frames);
        const Endorse__V1__JournalLine *line =
            wf_journal_decode(commit.checkpoint[i], &intake->worker->frames);
        ck_assert_uint_lt(commit.checkpoint[i].length, WF_FRAME_MAX * 3 / 4);
        ck_assert(wf_journal_follows(commit.checkpoint[i], line, head));
        ck_assert(!memmem(line->payload.data, line->payload.len, "item:", 5));
        ck_assert_int_eq(wf_checkpoint_read(&entity, line, &pieces, &read),
                         i + 1 == commit.checkpoint_lines);
    }
    ck_assert_uint_eq(read.count, FIELDS);
    ck_assert_mem_eq(wf_fields_find(&read, "item:3999")->value.data, value, SIZE);
    wf_fields_fini(&fields);
    wf_fields_fini(&read);
    wf_buffer_fini(&pieces);
}
END_TEST

TEST_MAIN("dead letters and queues", .before_each = open_world, .after_each = close_world,
          .timeout = 30);
