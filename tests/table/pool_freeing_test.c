/* links: exam_witness wf_exam_service */
/* SPEC 6.3: what frees a paper that waits, and who is asked again. */
#include "check_main.h"
#include "exam_service.h"

#include <stdio.h>

enum { FIRST_DAY = 20500, RESPOND = 5, DUE = 21 };
static struct pool pool, after;
static struct pool_event event;
static struct pool_effects effects;
static struct pool_rules rules;
static struct pool_card card;
static wf_time now;
static const struct pool_token writer = {EXAM_TOKEN_AUTHOR, {1}};

static void setup(void)
{
    memset(&pool, 0, sizeof pool);
    now = FIRST_DAY * WF_DAY + 12 * WF_HOUR;
    rules = (struct pool_rules){POOL_RULES_NEWEST, RESPOND, DUE};
    card = (struct pool_card){.active = true,
                              .capacity = 9,
                              .window_days = 30,
                              .qualification_count = 1,
                              .qualifications = {{.category = 7, .until = WF_NO_DATE}}};
}

/* The state passes through the store each time. */
static void step(void)
{
    const char *broken = "";
    struct wf_fields fields = {0};
    static struct pool empty;
    memset(&effects, 0, sizeof effects);
    ck_assert_int_eq(pool_step(NULL, &pool, &event, now, &after, &effects).step, WF_APPLIED);
    ck_assert_msg(pool_is_valid(&after, &broken), "%s", broken);
    pool_write(&after, &fields);
    pool_copy(&empty, &pool);
    ck_assert_int_eq(pool_read(&fields, &pool, NULL), 0);
    wf_fields_fini(&fields);
    memset(&event, 0, sizeof event);
}

static void settle(void)
{
    step();
    for (int plans = 0; effects.plan; plans++) {
        ck_assert_int_lt(plans, 5);
        pool.rules = rules;
        pool_choose(&pool, (wf_date)(now / WF_DAY), effects.repair, &event);
        step();
    }
}

static void pass_days(int days)
{
    wf_time until = now + days * WF_DAY;
    for (wf_time next; (next = pool_next_deadline(NULL, &pool)) <= until;) {
        now = next > now ? next : now;
        settle();
    }
    now = until;
}

static void give_card(int reader)
{
    event.kind = POOL_EVENT_CARD;
    (void)snprintf(event.reader, sizeof event.reader, "R%d", reader);
    event.card = card;
    settle();
}

static int reader_of(int paper)
{
    return pool.papers[paper].slots[0].reader;
}

/* The paper has one empty place.  Those with even numbers are by one writer. */
static int ask(int paper, const char *seen_by)
{
    event.kind = POOL_EVENT_NEEDS;
    (void)snprintf(event.meta.from.id, sizeof event.meta.from.id, "P%d", paper);
    (void)snprintf(event.held[0].id, sizeof event.held[0].id, "%s", seen_by);
    strcpy(event.language, "es-MX");
    event.held_count = seen_by[0] != '\0';
    event.seen = pool.papers[paper].choice;
    event.round = 1;
    event.category = 7;
    event.token_count = paper % 2 == 0;
    event.tokens[0] = writer;
    event.wish_count = event.wishes[0].place = 1;
    settle();
    return reader_of(paper);
}

static const struct {
    int from, until, offered;
} absences[] = {{-1, 4, 5}, {3, 10, 11}, {DUE, DUE + 1, 2},
                {9, 10, 0}, {6, 20, 21}, {DUE + 1, 60, 0}};

START_LOOP_TEST(a_paper_is_offered_on_the_first_day_that_suits, 0,
                sizeof absences / sizeof absences[0])
{
    int days = 0;
    card.spans[card.span_count++] =
        (struct pool_span){FIRST_DAY + absences[_i].from, FIRST_DAY + absences[_i].until};
    give_card(0);
    for (ask(0, ""); reader_of(0) == POOL_NOBODY && days < 99; days++)
        pass_days(1);
    ck_assert_int_eq(days, absences[_i].offered);
}
END_TEST

START_TEST(the_end_of_a_window_frees_a_paper)
{
    card.capacity = 1;
    give_card(0);
    ck_assert_int_eq(ask(0, ""), 0);
    pool.papers[0].slots[0].opened = true;
    ask(1, "");
    pass_days(29);
    ck_assert_int_eq(reader_of(1), POOL_NOBODY);
    pass_days(1);
    ck_assert_int_eq(reader_of(1), 0);
    ck_assert(pool_next_deadline(NULL, &pool) == WF_NEVER);
}
END_TEST

START_TEST(silent_readers_take_turns_and_a_new_one_comes_first)
{
    int asked[9];
    for (int i = 0; i < 3; i++)
        give_card(i);
    for (int i = 0; i < 9; i++) {
        asked[i] = ask(0, "");
        ck_assert(asked[i] != POOL_NOBODY && (i < 3 || asked[i] == asked[i - 3]));
        pass_days(RESPOND + 1);
    }
    ck_assert_int_eq(1 << asked[0] | 1 << asked[1] | 1 << asked[2], 7);
    give_card(3);
    ck_assert_int_eq(ask(0, ""), 3);
}
END_TEST

START_TEST(only_a_reader_who_saw_it_is_barred)
{
    give_card(0);
    ck_assert_int_eq(ask(0, ""), 0);
    ck_assert_int_eq(ask(0, ""), POOL_NOBODY); /* given back just now */
    ck_assert_int_eq(pool.author_count, 0);
    pass_days(RESPOND);
    ck_assert_int_eq(reader_of(0), 0);
    pass_days(RESPOND);
    ck_assert_int_eq(ask(0, "R0"), POOL_NOBODY);
    ck_assert_int_eq(ask(1, ""), 0);
    ck_assert_int_eq(ask(2, ""), POOL_NOBODY);
}
END_TEST

/* The paper is of office 5.  Its writer has applied at office 6 too, which makes it no paper of that office. */
static const struct {
    bool has_offices;
    uint8_t office;
    bool may_read;
} offices[] = {{false, 0, true}, {true, 5, true}, {true, 6, false}, {true, 0, false}};

START_LOOP_TEST(a_limited_reader_gets_only_the_papers_of_their_offices, 0,
                sizeof offices / sizeof offices[0])
{
    const struct pool_paper paper = {.category = 7,
                                     .token_count = 3,
                                     .tokens = {{1, {4}}, {1, {5}}, {1, {6}}},
                                     .pinned_count = 1};
    card.has_offices = offices[_i].has_offices;
    if (offices[_i].office)
        card.offices[card.office_count++] = (struct pool_token){1, {offices[_i].office}};
    give_card(0);
    ck_assert_int_eq(pool_may_read(&pool, &paper, 0, FIRST_DAY), offices[_i].may_read);
    ck_assert_int_eq(pool_may_calibrate(&pool, &paper, 0, FIRST_DAY), offices[_i].may_read);
    ck_assert_int_eq(pool_why_not(&pool, &paper, 0, FIRST_DAY, FIRST_DAY),
                     offices[_i].may_read ? POOL_WHY_NONE : POOL_WHY_UNQUALIFIED);
}
END_TEST

static const struct {
    const char *tag;
    int version, reader;
} languages[] = {{"es", POOL_RULES_NEWEST, 0},
                 {"ES-us", POOL_RULES_NEWEST, 0},
                 {"est", POOL_RULES_NEWEST, POOL_NOBODY},
                 {"es", POOL_RULES_FIRST, POOL_NOBODY}};

START_LOOP_TEST(a_regional_tag_matches_its_language, 0, sizeof languages / sizeof languages[0])
{
    rules.version = languages[_i].version;
    (void)snprintf(card.languages[card.language_count++].code, EXAM_LANGUAGE_MAX, "%s",
                   languages[_i].tag);
    give_card(0);
    ck_assert_int_eq(ask(0, ""), languages[_i].reader);
}
END_TEST

START_LOOP_TEST(neither_adding_nor_removing_a_name_moves_a_paper, 0, 2)
{
    card.avoids[0] = writer;
    card.avoid_count = _i;
    give_card(0);
    ask(0, "");
    card.avoid_count = !_i;
    give_card(0);
    pass_days(3);
    ck_assert_int_eq(reader_of(0), _i ? POOL_NOBODY : 0);
}
END_TEST

START_TEST(more_papers_wait_than_one_plan_holds)
{
    for (int i = 0; i <= POOL_LACKS_MAX; i++)
        ask(i, "");
    ck_assert(pool.papers[0].lacking && pool.papers[POOL_LACKS_MAX].lacking);
}
END_TEST

START_LOOP_TEST(only_the_first_rules_move_an_offer_for_balance, 0, 2)
{
    rules.version = _i;
    give_card(0);
    ask(0, "");
    ask(1, "");
    give_card(1);
    pass_days(1);
    ck_assert_int_eq(reader_of(0) + reader_of(1), _i == POOL_RULES_FIRST);
}
END_TEST

START_TEST(a_wrong_plan_moves_no_offer)
{
    give_card(0);
    ask(0, "");
    give_card(1);
    pool_choose(&pool, FIRST_DAY, false, &event);
    event.rows[event.row_count++] = (struct pool_row){"P0", 1, "R1"};
    settle();
    ck_assert_int_eq(reader_of(0), 0);
}
END_TEST

START_LOOP_TEST(an_offer_outlasts_a_qualification_that_runs_out, 0, 2)
{
    rules.version = _i;
    card.qualifications[0].until = FIRST_DAY;
    give_card(0);
    ask(0, "");
    pass_days(2);
    give_card(1);
    ck_assert_int_eq(reader_of(0), _i == POOL_RULES_FIRST ? POOL_NOBODY : 0);
}
END_TEST

START_TEST(missed_offers_are_counted_until_one_is_opened)
{
    give_card(0);
    ask(0, "");
    for (int missed = 0; missed < 4; missed++) {
        ask(0, ""); /* the first comes back in time */
        ck_assert_int_eq(pool.readers[0].missed, missed);
        pass_days(3 * RESPOND);
    }
    event.wishes[0] = (struct pool_wish){.reader = "R0", .opened = true};
    ask(0, "R0");
    ck_assert_int_eq(pool.readers[0].missed, 0);
}
END_TEST

/* Reader 0 lets an offer end, and reader 1 then takes that paper.  So reader 0 has the lower load. */
static void let_an_offer_end(void)
{
    give_card(0);
    ask(0, "");
    pass_days(RESPOND + 1);
    give_card(1);
    ck_assert_int_eq(ask(0, ""), 1);
}

START_LOOP_TEST(a_silent_reader_comes_last_unless_older_rules_made_the_plan, POOL_RULES_FREEING,
                POOL_RULES_NEWEST + 1)
{
    rules.version = _i;
    let_an_offer_end();
    ck_assert_int_eq(ask(1, ""), _i == POOL_RULES_FREEING ? 0 : 1);
}
END_TEST

START_TEST(a_silent_reader_gets_what_no_one_else_can_take)
{
    card.capacity = 2;
    let_an_offer_end();
    ck_assert_int_eq(ask(1, ""), 1);
    ck_assert_int_eq(ask(3, ""), 0);
}
END_TEST

START_LOOP_TEST(under_older_rules_a_silence_ends_after_30_days, 0, 2)
{
    rules.version = POOL_RULES_SILENT_LAST;
    card.window_days = 90;
    let_an_offer_end();
    pass_days(POOL_SILENT_DAYS - 1 + _i);
    ck_assert_int_eq(ask(1, ""), _i ? 0 : 1);
}
END_TEST

static void report(enum pool_event_kind kind, int reader)
{
    event.kind = kind;
    (void)snprintf(event.reader, sizeof event.reader, "R%d", reader);
    strcpy(event.handle, "P0");
    event.meta.from = wf_address_make(WF_EXAM, "seat", "S0");
    settle();
}

enum { NO_ANSWER, OLD_DETAILS, NEW_DETAILS, A_DECLINE, ANSWER_KINDS };
START_LOOP_TEST(a_silent_reader_stays_last_until_they_answer, 0, ANSWER_KINDS)
{
    card.window_days = 365;
    let_an_offer_end();
    pass_days(200);
    if (_i == A_DECLINE) {
        report(POOL_EVENT_DECLINED, 0);
    } else if (_i != NO_ANSWER) {
        event.answered_on = _i == NEW_DETAILS ? (wf_date)(now / WF_DAY) : FIRST_DAY;
        give_card(0);
    }
    ck_assert_int_eq(ask(1, ""), _i >= NEW_DETAILS ? 0 : 1);
}
END_TEST

START_TEST(an_offer_that_is_declined_after_its_last_day_was_not_missed)
{
    give_card(0);
    ask(0, "");
    pass_days(RESPOND + 1);
    report(POOL_EVENT_DECLINED, 0);
    ask(0, "");
    ck_assert_int_eq(pool.readers[0].missed, 0);
}
END_TEST

static bool is_replaced(int reader)
{
    report(POOL_EVENT_OVERDUE, reader);
    return effects.replaces;
}

START_TEST(only_a_reader_who_answers_and_has_room_replaces_a_late_one)
{
    give_card(0);
    ck_assert_int_eq(ask(0, ""), 0);
    ck_assert(!is_replaced(0));
    card.capacity = 0;
    give_card(1);
    ck_assert(!is_replaced(0));
    card.capacity = 1;
    give_card(1);
    pool.readers[1].missed = 1;
    ck_assert(!is_replaced(0));
    pool.readers[1].missed = 0;
    ck_assert(is_replaced(0));
}
END_TEST

START_TEST(one_spare_reader_replaces_one_of_two_late_ones)
{
    for (int reader = 0; reader < 3; reader++)
        give_card(reader);
    ask(0, "");
    pool.papers[0].slots[1] = pool.papers[0].slots[0];
    int first = pool.papers[0].slots[0].reader, second = (first + 1) % 3;
    pool.papers[0].slots[1].reader = second;
    pool.papers[0].seatings[pool.papers[0].seating_count++].reader = second;
    ck_assert(is_replaced(first));
    ck_assert(!is_replaced(second));
    ck_assert_msg(is_replaced(first), "the same question gets another answer");
}
END_TEST

TEST_MAIN("freeing", .before_each = setup, .timeout = 60);
