/* links: wf_kit wf_redis_store wf_port */
/* A store that waits for a replica says nothing that the replica does not have. */
#include "check_main.h"
#include "free_port.h"
#include "redis_fixture.h"
#include "redis_store.h"

#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

enum { MANY = 300 };

static struct redis_fixture primary, replica;
static struct wf_store *store;
static struct wf_error error;
static struct wf_buffer value;
static const struct wf_bytes word = {(const uint8_t *)"word", 4};

static void open_confirmed(void)
{
    do
        store = redis_fixture_store(&primary, WF_INTAKE);
    while (redis_store_confirm(&store, 1, &error) && error.code == WF_AGAIN);
    ck_assert_msg(store, "%s", error.text);
}

static void start(void)
{
    char settings[80];
    unsigned port = free_port();
    (void)snprintf(settings, sizeof settings, "bind 127.0.0.1\nport %u\n", port);
    redis_fixture_start(&primary, settings);
    redis_fixture_install(&primary);
    (void)snprintf(settings, sizeof settings, "replicaof 127.0.0.1 %u\n", port);
    redis_fixture_start(&replica, settings);
    open_confirmed();
}

static void stop(void)
{
    wf_store_destroy(&store);
    redis_fixture_stop(&replica);
    redis_fixture_stop(&primary);
    wf_buffer_fini(&value);
}

static struct wf_commit first_commit(const char *id)
{
    return (struct wf_commit){.kind = "application",
                              .id = id,
                              .version_after = 1,
                              .lane_from = "reference/ratings/R",
                              .lane_incarnation = 1,
                              .lane_sequence = 1};
}

/* As the loop does: it takes results only when the store's descriptor says so. */
static int collect_all(void)
{
    int status = 0;
    while (!status && wf_store_under_way(store)) {
        ck_assert_int_eq(
            poll(&(struct pollfd){.fd = wf_store_fd(store), .events = POLLIN}, 1, 30000), 1);
        status = wf_store_collect(store, NULL, &error);
    }
    return status;
}

START_TEST(what_was_answered_is_on_the_replica)
{
    static struct wf_commit commits[MANY];
    static char ids[MANY][12];
    /* A new replica counts before the first write has reached it, which can take longer than a confirmation may. */
    struct wf_commit first = first_commit("first");
    while (wf_store_commit(store, &first, 1, &error)) {
        ck_assert_msg(error.code == WF_AGAIN, "%s", error.text);
        while (wf_store_reconnect(store, &error))
            ck_assert_int_eq(error.code, WF_AGAIN);
    }
    for (int i = 0; i < MANY; i++) {
        (void)snprintf(ids[i], sizeof ids[i], "A-%d", i);
        commits[i] = first_commit(ids[i]);
    }
    for (size_t sent = 0, piece = 1; sent < MANY; sent += piece++)
        ck_assert(queue_and_flush(store, commits + sent, piece));
    ck_assert_msg(!collect_all(), "%s", error.text);
    for (int i = 0; i < MANY; i++)
        ck_assert_int_eq(commits[i].result, WF_COMMIT_OK);
    redis_fixture_kill(&primary);
    redis_fixture_do(&replica, NULL, NULL, &value, (const char *[]){"DBSIZE"}, 1);
    ck_assert_int_ge(strtol((const char *)value.data, NULL, 10), MANY);
}
END_TEST

static int commit_and_wait(struct wf_commit *commit)
{
    return wf_store_commit(store, commit, 1, &error);
}

static int commit_in_flight(struct wf_commit *commit)
{
    ck_assert(queue_and_flush(store, commit, 1));
    return collect_all();
}

static void write_unconfirmed(struct wf_commit commit)
{
    struct wf_store *other = redis_fixture_store(&primary, WF_INTAKE);
    ck_assert(!wf_store_commit(other, &commit, 1, &error) &&
              !wf_store_secret(other, 0, "other", word, &value, &error));
    wf_store_destroy(&other);
}

static int repeat_a_commit(struct wf_commit *commit)
{
    write_unconfirmed(*commit);
    return commit_and_wait(commit);
}

static int read_what_another_wrote(struct wf_commit *commit)
{
    write_unconfirmed(*commit);
    return wf_store_secret(store, 0, "other", (struct wf_bytes){0}, &value, &error);
}

static void take_nothing(void *context, struct wf_bytes member, struct wf_bytes row)
{
    (void)context, (void)member, (void)row;
}

static void take_no_score(void *context, struct wf_bytes member, int64_t score)
{
    (void)context, (void)member, (void)score;
}

static int read_a_partition(unsigned partition)
{
    return wf_store_hash(store, partition, "any", take_nothing, NULL, &error) ||
           wf_store_zset(store, partition, "any", 0, 1, take_no_score, NULL, &error);
}

/* Its reads get through without the replica, so only its end has waited. */
static int walk_to(int result, struct wf_commit *commit)
{
    write_unconfirmed(*commit);
    wf_store_begin_walk(store);
    for (unsigned partition = 0; partition < WF_PARTITIONS; partition++) {
        wf_store_begin_walk(store);
        ck_assert(!wf_store_end_walk(store, read_a_partition(partition), &error));
    }
    error.code = WF_NOT_FOUND;
    return wf_store_end_walk(store, result, &error);
}

static int walk(struct wf_commit *commit)
{
    return walk_to(0, commit);
}

static int walk_in_vain(struct wf_commit *commit)
{
    return walk_to(-1, commit);
}

static int read_after_a_walk(struct wf_commit *commit)
{
    write_unconfirmed(*commit);
    return read_a_partition(0);
}

/* Without the mark, no version of Redis would ask the replica. */
static int only_read(struct wf_commit *commit)
{
    (void)commit;
    return read_a_partition(0);
}

static int commit_in_a_walk(struct wf_commit *commit)
{
    wf_store_begin_walk(store);
    ck_assert(!read_a_partition(0) && commit_and_wait(commit));
    return wf_store_end_walk(store, -1, &error);
}

static int make_a_key(struct wf_commit *commit)
{
    return wf_store_secret(store, 0, commit->id, word, &value, &error);
}

static int destroy_a_key(struct wf_commit *commit)
{
    return wf_store_forget(store, 0, commit->kind, &error);
}

START_TEST(nothing_is_answered_while_the_replica_hangs)
{
    static int (*const acts[])(struct wf_commit *) = {commit_and_wait,
                                                      commit_in_flight,
                                                      repeat_a_commit,
                                                      read_what_another_wrote,
                                                      make_a_key,
                                                      destroy_a_key,
                                                      walk,
                                                      walk_in_vain,
                                                      read_after_a_walk,
                                                      only_read,
                                                      commit_in_a_walk};
    for (size_t i = 0; i < sizeof acts / sizeof *acts; i++) {
        const char id[] = {(char)('A' + i), '\0'};
        struct wf_commit commit = first_commit(id);
        /* On a busy machine, the replica may still be catching up from the last round. */
        while (wf_store_secret(store, 0, commit.kind, word, &value, &error)) {
            ck_assert_msg(error.code == WF_AGAIN, "%s", error.text);
            while (wf_store_reconnect(store, &error))
                ck_assert_int_eq(error.code, WF_AGAIN);
        }
        ck_assert(!kill(replica.pid, SIGSTOP) && waitpid(replica.pid, NULL, WUNTRACED) > 0);
        ck_assert_msg(acts[i](&commit) && error.code == WF_AGAIN, "act %zu was answered", i);
        ck_assert_int_eq(commit.result, WF_COMMIT_UNKNOWN);
        ck_assert(!kill(replica.pid, SIGCONT));
        while (wf_store_reconnect(store, &error))
            ck_assert_int_eq(error.code, WF_AGAIN);
    }
}
END_TEST

START_TEST(a_primary_that_became_a_replica_stays_lost)
{
    char port[12];
    (void)snprintf(port, sizeof port, "%u", free_port());
    redis_fixture_do(&primary, NULL, NULL, &value, (const char *[]){"REPLICAOF", "127.0.0.1", port},
                     3);
    ck_assert(wf_store_reconnect(store, &error) && error.code == WF_AGAIN);
    ck_assert_msg(strstr(error.text, "another machine is the active one"), "%s", error.text);
}
END_TEST

/* Each act waits in vain for a while. */
TEST_MAIN("confirmation", .before_each = start, .after_each = stop, .timeout = 60);
