/* links: intake_world_kit wf_intake wf_intake_core wf_kit wf_runtime wf_wire wf_policy wf_base PkgConfig::GLIB */
/* Waiting for a redactor is usual for three days.  Intake SPEC 10.6. */
#include "check_main.h"
#include "intake_paper_codec.h"
#include "intake_paper_queue.h"
#include "intake_world.h"
#include "wf_worker_state.h"

static const char portal_key[] = "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA";
static struct intake_world world;

static bool holds_after(int hours)
{
    for (int i = 0; i < 4 * hours; i++) {
        virtual_clock_advance(&world.clock, WF_HOUR / 4);
        intake_world_settle(&world);
    }
    return world.worker->conditions[WF_CONDITION_PAPER_UNCHECKED].since != 0;
}

START_TEST(a_paper_without_a_profile_waits_and_is_a_condition_after_three_days)
{
    intake_world_open(&world);
    intake_world_add_portal(&world, "MA", portal_key);
    intake_world_put_sitting(&world);
    (void)intake_world_hand_in(&world, portal_key, "e1", "X-1", "An answer.");
    ck_assert(!holds_after(71));
    ck_assert(holds_after(4));
    ck_assert_uint_eq(intake_world_waiting(&world, "endorse.exam.paper.sealed.v1", NULL), 0);
    intake_world_close(&world);
}
END_TEST

/* A paper without a writer is stored as damaged. */
static void put_waiting(const char *handle, const char *writer, wf_time since)
{
    g_autofree struct intake_paper_state *paper = g_new0(struct intake_paper_state, 1);
    struct wf_fields fields = {0};
    struct wf_error error = {0};
    paper->state = INTAKE_PAPER_CHECKING;
    (void)g_strlcpy(paper->person, writer, sizeof paper->person);
    if (writer[0])
        intake_paper_write(paper, &fields);
    else
        wf_fields_add(&fields, wf_bytes_of("text"), wf_bytes_of("no head"));
    struct wf_index row = {WF_INDEX_ZSET_PUT, wf_bytes_of(INTAKE_PAPER_INDEX_WAITING),
                           wf_bytes_of(handle), .score = since};
    struct wf_commit commit = {.kind = "paper",
                               .id = handle,
                               .version_after = 1,
                               .puts = fields.rows,
                               .put_count = fields.count,
                               .indexes = &row,
                               .index_count = 1};
    ck_assert_int_eq(wf_store_commit(world.store, &commit, 1, &error), 0);
    ck_assert_int_eq(commit.result, WF_COMMIT_OK);
    wf_fields_fini(&fields);
}

static void assert_queue(const char *expected)
{
    struct wf_error error = {0};
    g_autoptr(GPtrArray) queue = intake_paper_queue_read(world.worker->service, &error);
    g_autoptr(GString) said = g_string_new(queue ? "" : error.text);
    for (guint i = 0; queue && i < queue->len; i++)
        g_string_append_printf(said, "%s ",
                               ((struct intake_paper_queued *)queue->pdata[i])->person);
    ck_assert_str_eq(said->str, expected);
}

static int fail_to_load(struct wf_store *store, struct wf_load *loads, size_t count,
                        struct wf_error *error)
{
    (void)store;
    (void)loads;
    (void)count;
    return wf_fail(error, WF_AGAIN, "the store is away");
}

START_TEST(the_queue_skips_a_damaged_paper_but_not_one_that_it_could_not_load)
{
    intake_world_open(&world);
    struct wf_store *store = wf_worker_store(world.worker);
    const struct wf_store_ops *working = store->ops;
    struct wf_store_ops failing = *working;
    failing.load = fail_to_load;
    put_waiting("a", "p3", 3000);
    put_waiting("b", "p1", 1000);
    assert_queue("p1 p3 ");
    store->ops = &failing;
    assert_queue("p1 p3 "); /* Papers that it knows are not loaded again. */
    put_waiting("c", "p2", 2000);
    assert_queue("the store is away");
    store->ops = working;
    put_waiting("d", "", 1500);
    assert_queue("p1 p2 p3 ");
    intake_world_close(&world);
}
END_TEST

TEST_MAIN("condition", .timeout = 120);
