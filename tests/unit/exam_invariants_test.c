/* links: wf_exam_service */
/* The random histories rely on exam's invariants, so each of them must be able to fail. */
#include "check_main.h"
#include "exam_service.h"

#include <string.h>

static struct paper paper;
static struct pool pool;

static void make_sound(void)
{
    paper = (struct paper){.state = PAPER_RELEASED,
                           .round = 1,
                           .result.decided = true,
                           .seat_count = 2,
                           .seats = {{"A", "a", 1, 1, PAPER_SEAT_LOCKED, .sheet.version = 1},
                                     {"B", "b", 2, 1, PAPER_SEAT_LOCKED, .sheet.version = 1}},
                           .lent_count = 2,
                           .lent = {{"C", "c"}, {"D", "d"}}};
    pool.reader_count = pool.paper_count = 2;
    pool.author_count = 0;
    for (int i = 0; i < 2; i++) {
        pool.readers[i] =
            (struct pool_reader){.id = "R", .lent.paper = 2 * i, .card.tokens = {{1, {1}}}};
        pool.papers[i] = (struct pool_paper){.handle = "H",
                                             .calibrates = i,
                                             .token_count = 1,
                                             .tokens = {{1, {1}}},
                                             .slots = {{.reader = i ? POOL_NOBODY : 0},
                                                       {.reader = POOL_NOBODY},
                                                       {.reader = POOL_NOBODY}}};
    }
}

static void expect(const char *words, const char *change)
{
    const char *broken = "stale";
    const char *said =
        paper_is_valid(&paper, &broken) && pool_is_valid(&pool, &broken) ? "sound" : broken;
    ck_assert_msg(strstr(said, words), "%s: %s", change, said);
}
#define AFTER(words, ...) (make_sound(), __VA_ARGS__, expect(words, #__VA_ARGS__))

START_TEST(each_invariant_fails_alone)
{
    AFTER("has a sheet", paper.seats[0].sheet.version = 0);
    AFTER("a place and a round", paper.seats[0].place = 0);
    AFTER("a place and a round", paper.seats[0].place = 4);
    AFTER("a place and a round", paper.seats[0].round = 2);
    AFTER("two seats", paper.seats[1].reader[0] = 'a');
    AFTER("used again", paper.seats[1].code[0] = 'A');
    AFTER("one reader", paper.seats[1].place = 1);
    AFTER("no second seat", paper.lent[1].reader[0] = 'b');
    AFTER("no second seat", paper.lent[1].code[0] = 'B');
    AFTER("measured twice", paper.lent[1].reader[0] = 'c');
    AFTER("measured twice", paper.lent[1].code[0] = 'C');
    AFTER("has a result", paper.result.decided = false);
    AFTER("has a result", paper.result.decided = false, paper.state = PAPER_HELD);
    AFTER("two locked", paper.seat_count = 1, paper.state = PAPER_RESOLVED);
    AFTER("sound", paper.seat_count = 1, paper.result.by_committee = true);
    AFTER("wanted third", paper.third = true, paper.state = PAPER_IN_REVIEW);
    AFTER("wants nobody", pool.papers[1].slots[2].wanted = true);
    AFTER("wants nobody", pool.papers[1].slots[2].reader = 0);
    AFTER("reader of the pool", pool.papers[0].slots[2].reader = 2);
    AFTER("two places", pool.papers[0].slots[2].reader = 0);
    AFTER("nobody reads", pool.readers[0].card.token_count = 1);
    AFTER("sound", pool.readers[0].card.token_count = 1, pool.papers[0].slots[0].opened = true);
    AFTER("on the shelf", pool.readers[0].lent.paper = 1);
    AFTER("on the shelf", pool.paper_count = 1);
    AFTER("nobody is measured", pool.readers[1].card.token_count = 1);
    AFTER("sound", pool.readers[1].card.token_count = 1, pool.readers[1].lent.opened = true);
    AFTER("reader by reader", pool.readers[1].author_at = 1);
    AFTER("reader by reader", pool.readers[1].author_count = 1);
}
END_TEST

START_TEST(the_gate_says_why_it_disagrees)
{
    static struct exam_service without_recheck;
    struct wf_buffer said = {0};
    char why[EXAM_CERTIFICATE_MAX + 1];
    make_sound();
    ck_assert(!exam_gate_compare(&paper, "{\"why\":\"a lost sheet\"}", &said));
    ck_assert(strstr(wf_buffer_string(&said), "a lost sheet") &&
              !strchr(wf_buffer_string(&said), '`'));
    ck_assert(!exam_gate_compare(&paper, "{\"sound\":true}", &said));
    ck_assert(strstr(wf_buffer_string(&said), "`path`"));
    ck_assert(!exam_gate_agrees(&without_recheck, "H", &paper, why) && strstr(why, "no second"));
    wf_buffer_fini(&said);
}
END_TEST

TEST_MAIN("all", .timeout = 60);
