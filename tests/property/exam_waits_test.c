/* links: exam_kit */
/* No paper waits unseen.  After a random history everyone falls silent, and each paper must then have
 * ended, or name what it waits for.  Then people do only what those waits ask of them, and every paper must end.
 * The second implementation agrees throughout, whatever comes late. */
#include "check_main.h"
#include "exam_world.h"

#include "rule_pack_file.h"

#include <stdio.h>
#include <stdlib.h>

enum {
    HISTORIES = 24,
    PAPERS = 5,
    STEPS = 700,
    SILENT_DAYS = 40,
    BUSY_DAYS = 30,
    QUORUM = 3,
    EMPLOYERS = 4
};

static unsigned waits_met, rereadings;

static void enroll(struct exam_world *world)
{
    struct pool_event *event = exam_world_event(WORLD_POOL);
    event->kind = POOL_EVENT_CARD;
    (void)snprintf(event->reader, sizeof event->reader, "R%02u", world->readers++);
    event->card = (struct pool_card){.active = true,
                                     .capacity = 6,
                                     .window_days = 30,
                                     .qualification_count = 1,
                                     .qualifications = {{.category = 7, .until = WF_NO_DATE}}};
    event->card.token_count = 1;
    event->card.tokens[0].kind = ENDORSE__V1__TOKEN_KIND__TOKEN_EMPLOYER;
    event->card.tokens[0].bytes[0] = (uint8_t)(2 + world->readers % EMPLOYERS);
    (void)exam_world_give(world, WORLD_POOL, 0, event);
}

/* The seat's reader puts its writer on their list. */
static void list_writer(struct exam_world *world, int at)
{
    struct pool_event *event = exam_world_event(WORLD_POOL);
    const struct seat *seat = &world->seats[at];
    event->kind = POOL_EVENT_CARD;
    memcpy(event->reader, seat->reader, sizeof event->reader);
    for (int i = 0; i < world->pool->reader_count; i++)
        if (strcmp(world->pool->readers[i].id, seat->reader) == 0)
            event->card = world->pool->readers[i].card;
    for (int i = 0; i < world->paper_count; i++)
        for (int j = 0; j < world->papers[i].token_count; j++)
            if (strcmp(world->handles[i], seat->handle) == 0 &&
                world->papers[i].tokens[j].kind == EXAM_TOKEN_AUTHOR)
                event->card.avoids[event->card.avoid_count++] =
                    pool_token_of(&world->papers[i].tokens[j]);
    (void)exam_world_give(world, WORLD_POOL, 0, event);
}

static void score(const struct exam_world *world, struct exam_scores *scores, int32_t points)
{
    scores->count = world->pack.criteria_count;
    for (int32_t i = 0; i < scores->count; i++) {
        (void)strcpy(scores->criterion[i], world->pack.criteria[i].name);
        scores->points[i] = points;
    }
}

/* The first ten readers are milder, so that later rounds often come out lower. */
static void on_seat(struct exam_world *world, int at, enum seat_event_kind kind)
{
    const struct seat *seat = &world->seats[at];
    struct seat_event *event = exam_world_event(WORLD_SEAT);
    event->kind = kind;
    event->known = exam_world_roll(world, 12) ? 1 : 3;
    event->by.roles = EXAM_CHIEF_READER;
    memcpy(event->handle, seat->handle, sizeof event->handle);
    event->sheet =
        (struct exam_sheet){.version = seat->sheet.version + 1, .text_version = seat->text_version};
    score(world, &event->scores, exam_world_roll(world, 4) ? 4 + (seat->reader[1] == '0') : 1);
    (void)exam_world_give(world, WORLD_SEAT, at, event);
}

static void on_paper(struct exam_world *world, int at, enum paper_event_kind kind)
{
    const struct paper *paper = &world->papers[at];
    struct paper_event *event = exam_world_event(WORLD_PAPER);
    event->kind = kind;
    exam_world_tokens(event, at, 2 + exam_world_roll(world, EMPLOYERS));
    event->held = !paper->suspended;
    event->rescore = exam_world_roll(world, 2);
    event->text.version = paper->text_version + paper->paused;
    event->by.roles = EXAM_CHIEF_READER;
    (void)snprintf(event->by.id, sizeof event->by.id, "member-%d", paper->vote_count);
    (void)strcpy(event->marks, "none");
    event->quorum = QUORUM;
    event->proposal = paper->proposal.number;
    if (!paper->proposal.stands)
        score(world, &event->scores, 4);
    bool rereads = kind == PAPER_EVENT_CALLED && paper->state == PAPER_HELD;
    rereadings += exam_world_give(world, WORLD_PAPER, at, event).step == WF_APPLIED && rereads;
}

#define ANY(kinds) kinds[exam_world_roll(world, sizeof kinds / sizeof kinds[0])]

static void step(struct exam_world *world)
{
    static const enum seat_event_kind often[] = {SEAT_EVENT_OPENED, SEAT_EVENT_SUBMITTED,
                                                 SEAT_EVENT_SUBMITTED, SEAT_EVENT_KNOWN,
                                                 SEAT_EVENT_KEEP};
    static const enum seat_event_kind seldom[] = {
        SEAT_EVENT_ACCEPTED, SEAT_EVENT_DECLINED, SEAT_EVENT_QUESTIONED, SEAT_EVENT_ASKED,
        SEAT_EVENT_ASKED,    SEAT_EVENT_ALLOW,    SEAT_EVENT_ALLOW,      SEAT_EVENT_RESCORE,
        SEAT_EVENT_REMIND,   SEAT_EVENT_TAKE_BACK};
    static const enum paper_event_kind acts[] = {PAPER_EVENT_TEXT,     PAPER_EVENT_TEXT,
                                                 PAPER_EVENT_APPEALED, PAPER_EVENT_CALLED,
                                                 PAPER_EVENT_VOTED,    PAPER_EVENT_TOKENS};
    unsigned dice = exam_world_roll(world, 200);
    int paper = (int)exam_world_roll(world, PAPERS),
        seat = (int)exam_world_roll(world, (unsigned)world->seat_count + !world->seat_count);
    if (dice < 2 && world->seats[seat].state != SEAT_UNKNOWN)
        list_writer(world, seat);
    else if (dice < 70 && world->seat_count)
        on_seat(world, seat, dice < 45 ? ANY(often) : ANY(seldom));
    else if (dice < 90)
        on_paper(world, paper, dice == 89 ? PAPER_EVENT_HELD : ANY(acts));
    else if (dice < 96)
        world->now += WF_DAY;
    else if (dice < 110)
        exam_world_tick(world);
    else if (dice < 125)
        exam_world_plan(world);
    else
        (void)exam_world_deliver(world);
    waits_met |= paper_waits(&world->papers[paper]);
}

/* A paper is held by exactly the requests that the chief reader sees and can still allow. */
static void check_requests(const struct exam_world *world, int at)
{
    const struct paper *paper = &world->papers[at];
    bool is_asked = false, is_doubted = paper->rereading;
    for (const struct seat *seat = world->seats; seat < world->seats + world->seat_count; seat++) {
        ck_assert(seat->state != SEAT_CORRECTING && seat_is_asking(seat) == (seat->asked_at != 0));
        is_asked |= strcmp(seat->handle, world->handles[at]) == 0 && seat_is_asking(seat) &&
                    !seat_is_final(seat) && !seat->calibration;
        is_doubted |=
            strcmp(seat->handle, world->handles[at]) == 0 && seat_is_asking(seat) && seat->released;
    }
    ck_assert_msg(is_doubted || !paper_is_doubted(paper), "a doubt that no one can answer");
    ck_assert_int_eq(is_asked, paper_waits(paper) >> PAPER_WAITS_CORRECTION & 1);
}

static void pass_day(struct exam_world *world)
{
    world->now += WF_DAY;
    exam_world_tick(world);
    ck_assert_msg(exam_world_settle(world), "%s", world->broken ? world->broken : "no rest");
}

static void do_as_told(struct exam_world *world, bool rereads)
{
    static const enum seat_event_kind answers[] = {SEAT_EVENT_ALLOW, SEAT_EVENT_KEEP,
                                                   SEAT_EVENT_RESCORE};
    for (int at = 0; at < PAPERS; at++) {
        unsigned waits = paper_waits(&world->papers[at]);
        if (waits >> PAPER_WAITS_READER & 1)
            enroll(world);
        if ((rereads && waits >> PAPER_WAITS_GATE & 1) ||
            world->papers[at].seat_count == PAPER_SEATS_MAX)
            on_paper(world, at, PAPER_EVENT_CALLED);
        if (waits >> PAPER_WAITS_COMMITTEE & 1)
            on_paper(world, at, PAPER_EVENT_VOTED);
        if (waits >> PAPER_WAITS_REDACTOR & 1)
            on_paper(world, at, PAPER_EVENT_TEXT);
        if (waits >> PAPER_WAITS_HOLD & 1)
            on_paper(world, at, PAPER_EVENT_HELD);
    }
    for (int at = 0; at < world->seat_count; at++) {
        if (seat_is_asking(&world->seats[at]))
            on_seat(world, at, ANY(answers));
        else if (seat_is_live(&world->seats[at]) && !world->seats[at].paused_at)
            on_seat(world, at, SEAT_EVENT_SUBMITTED);
    }
}

static bool has_overdue_seat(const struct exam_world *world, int at)
{
    for (const struct seat *seat = world->seats; seat < world->seats + world->seat_count; seat++)
        if (seat->overdue_at && strcmp(seat->handle, world->handles[at]) == 0)
            return true;
    return false;
}

static void check_told(const struct exam_world *world, unsigned seed)
{
    for (int at = 0; at < PAPERS; at++) {
        const struct paper *paper = &world->papers[at];
        unsigned waits = paper_waits(paper);
        waits_met |= (unsigned)has_overdue_seat(world, at) << PAPER_WAITS_OVERDUE;
        ck_assert_msg(waits || has_overdue_seat(world, at) || paper->state == PAPER_RELEASED,
                      "seed %u: paper %d is %s, and no one is told", seed, at,
                      paper_state_name(paper->state));
        for (int i = 0; i < PAPER_WAIT_COUNT; i++)
            ck_assert_int_eq(waits >> i & 1, paper->waits_since[i] != 0);
        check_requests(world, at);
    }
}

static void wander_and_end(struct exam_world *world, unsigned seed)
{
    for (int i = 0; i < STEPS && !world->broken; i++)
        step(world);
    for (int day = 0; day < SILENT_DAYS; day++)
        pass_day(world);
    check_told(world, seed);
    for (int day = 0; day < BUSY_DAYS; day++) {
        do_as_told(world, day < BUSY_DAYS / 3);
        pass_day(world);
    }
    ck_assert_msg(!world->disagreements, "seed %u: the second implementation disagrees", seed);
    for (int at = 0; at < PAPERS; at++)
        ck_assert_msg(world->papers[at].state == PAPER_RELEASED, "seed %u: paper %d stays %s", seed,
                      at, paper_state_name(world->papers[at].state));
}

static struct exam_world *open_world(unsigned seed, unsigned readers)
{
    struct wf_error error = {0};
    struct exam_world *world = exam_world_open(seed);
    ck_assert_int_eq(
        rules_file_read(WF_SOURCE_DIR "/deploy/exam/rules/endorsement.conf", &world->pack, &error),
        0);
    while (world->readers < readers)
        enroll(world);
    return world;
}

static void check_texts_go(struct exam_world *world, unsigned seed)
{
    world->policy.keep_text_days = 1;
    for (int day = 0; day < 3; day++)
        pass_day(world);
    for (int i = 0; i < world->seat_count; i++)
        ck_assert_msg(!world->texts[i], "seed %u: a desk keeps the text of a seat that is %s", seed,
                      seat_state_name(world->seats[i].state));
}

static void live(unsigned seed)
{
    struct exam_world *world = open_world(seed, seed % 8);
    while (world->paper_count < PAPERS)
        (void)exam_world_seal(world, 1);
    wander_and_end(world, seed);
    for (int at = 0; at < PAPERS; at += 2) {
        on_paper(world, at, PAPER_EVENT_APPEALED);
        on_paper(world, at, PAPER_EVENT_TOKENS);
    }
    wander_and_end(world, seed); /* now each has a result to appeal, correct, or doubt */
    ck_assert(exam_world_replays(world));
    check_texts_go(world, seed);
    exam_world_close(world);
}

START_TEST(every_paper_ends_or_waits_for_someone_who_is_told)
{
    for (unsigned seed = 1; seed <= HISTORIES; seed++)
        live(seed);
    live(163); /* a reader says "yes" to a committee's paper, which then goes back to readers */
    /* No result waits for feedback. */
    ck_assert_uint_eq(waits_met | 1u << PAPER_WAITS_FEEDBACK, (1u << PAPER_WAIT_COUNT) - 1);
    ck_assert_uint_gt(rereadings, 0);
}
END_TEST

static void finish(struct exam_world *world)
{
    for (int day = 0; day < BUSY_DAYS; day++) {
        do_as_told(world, false);
        pass_day(world);
    }
    ck_assert_int_eq(world->papers[0].state, PAPER_RELEASED);
    ck_assert(!world->disagreements && exam_world_replays(world));
}

/* The name is listed before the opening, before the lock, after it, or after both locks. */
START_LOOP_TEST(a_sheet_on_a_listed_writer_is_left_out_and_its_seat_goes_on, 0, 4)
{
    struct exam_world *world = open_world(1, 6);
    (void)exam_world_seal(world, 1);
    pass_day(world);
    for (int turn = 0; turn < 4; turn++) {
        if (turn == _i)
            list_writer(world, 0);
        ck_assert(exam_world_settle(world));
        on_seat(world, turn / 2, turn ? SEAT_EVENT_SUBMITTED : SEAT_EVENT_OPENED);
        ck_assert(exam_world_settle(world));
    }
    on_seat(world, 0, SEAT_EVENT_ASKED);
    on_seat(world, 0, SEAT_EVENT_ALLOW);
    pass_day(world);
    ck_assert_int_eq(world->seats[0].state, SEAT_OPENED);
    finish(world);
    ck_assert_int_ne(paper_seat_at(&world->papers[0], 1), 0);
    ck_assert(!world->papers[0].seats[0].counted);
    ck_assert_int_eq(world->seats[0].state, SEAT_COUNTED);
    exam_world_close(world);
}
END_TEST

/* The offer ends by itself, with an appeal, with a hold, or with its paper.  The last one was opened. */
START_LOOP_TEST(an_unopened_calibration_bars_nobody, 0, 5)
{
    static const enum paper_event_kind ends[] = {PAPER_EVENT_TICK, PAPER_EVENT_APPEALED,
                                                 PAPER_EVENT_HELD, PAPER_EVENT_VOIDED,
                                                 PAPER_EVENT_APPEALED};
    struct exam_world *world = open_world(1, 8);
    bool opens = _i == 4;
    (void)exam_world_seal(world, 1);
    finish(world);
    enroll(world);
    int who = world->pool->reader_count - 1, seat = world->seat_count;
    world->pool->readers[who].recalibrating = true;
    pass_day(world);
    ck_assert(world->seats[seat].calibration);
    if (opens)
        on_seat(world, seat, SEAT_EVENT_OPENED);
    pass_day(world);
    on_paper(world, 0, ends[_i]);
    for (int day = 0; day < 10; day++)
        pass_day(world);
    ck_assert_int_eq(world->pool->readers[who].author_count, opens);
    if (ends[_i] != PAPER_EVENT_VOIDED)
        ck_assert_int_eq(paper_ever_seated(&world->papers[0], world->seats[seat].reader), opens);
    exam_world_close(world);
}
END_TEST

START_TEST(unopened_offers_of_a_void_paper_bar_nobody_from_its_writer)
{
    struct exam_world *world = open_world(1, 2);
    (void)exam_world_seal(world, 1);
    pass_day(world);
    on_seat(world, 0, SEAT_EVENT_OPENED);
    pass_day(world);
    on_paper(world, 0, PAPER_EVENT_VOIDED);
    pass_day(world);
    ck_assert_int_eq(world->pool->author_count, 1);
    exam_world_close(world);
}
END_TEST

/* The second time, exam has dropped the text, and the desk has not yet. */
START_LOOP_TEST(a_report_on_a_finished_paper_hides_it_from_the_other_reader, 0, 2)
{
    struct exam_world *world = open_world(1, 6);
    (void)exam_world_seal(world, 1);
    finish(world);
    world->papers[0].forgotten = _i;
    on_seat(world, 0, SEAT_EVENT_QUESTIONED);
    pass_day(world);
    ck_assert_int_eq(world->texts[1], WORLD_TEXT_HIDDEN);
    on_paper(world, 0, PAPER_EVENT_TEXT);
    pass_day(world);
    ck_assert_int_eq(world->texts[1], _i ? WORLD_TEXT_HIDDEN : WORLD_TEXT_SHOWN);
    exam_world_close(world);
}
END_TEST

TEST_MAIN("histories", .timeout = 100);
