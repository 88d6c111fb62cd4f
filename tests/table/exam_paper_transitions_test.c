/* links: exam_witness transitions_kit wf_exam_service */
/* SPEC 6.1 of endorse-exam, every cell: what happens to a paper in that state, and who is told. */
#include "check_main.h"
#include "paper_core.h"

#include "cells.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const char *const states[] = {
#define PAPER_STATE(symbol, name, word) name,
#include "paper_states.def"
#undef PAPER_STATE
    NULL};
static const char *const events[] = {
#define WF_TRANSITIONS(event, ...) #event,
#include "paper_transitions.def"
#undef WF_TRANSITIONS
    NULL};
static const char *const codes[] = {
#define PAPER_REASON(symbol, code, text) code,
#include "paper_reasons.def"
#undef PAPER_REASON
    NULL};

enum { BEGUN_DAY = 100, KNOWN_YES = 3, COORDINATOR_BIT = 2 };
static const struct exam_policy policy = {.respond_days = 5,
                                          .due_days = 21,
                                          .grace_days = 3,
                                          .attestation_hours = 72,
                                          .committee_members = 3,
                                          .keep_text_days = 20};

static struct adjudicate_pack small_pack(void)
{
    struct adjudicate_pack pack = {.unit_total = true, .combine = ADJUDICATE_COMBINE_MEDIAN};
    pack.criteria_count = 1;
    (void)strcpy(pack.criteria[0].name, "trait1");
    pack.criteria[0].max = 6;
    pack.criteria[0].weight = 1;
    pack.criteria[0].floor = -1;
    pack.total_max = 6;
    pack.total_tolerance = 100;
    pack.pass_percent = 50;
    return pack;
}

static void take_seat(struct paper *paper, enum paper_seat_state state, int32_t points)
{
    struct paper_seat *seat = &paper->seats[paper->seat_count++];
    (void)snprintf(seat->code, sizeof seat->code, "S%d", paper->seat_count);
    (void)snprintf(seat->reader, sizeof seat->reader, "R%d", paper->seat_count);
    seat->place = paper->seat_count;
    seat->round = 1;
    seat->state = state;
    bool locked = state == PAPER_SEAT_LOCKED || state == PAPER_SEAT_ASIDE;
    seat->sheet.version = locked;
    seat->sheet.points[0] = locked ? points : 0;
}

/* As many as the state has, with sheets that led there. */
static void take_seats(struct paper *paper, bool locked_first)
{
    bool split = paper->state >= PAPER_NEEDS_THIRD && paper->state <= PAPER_COMMITTEE;
    bool over = paper->state >= PAPER_RESOLVED;
    take_seat(paper, split || over || locked_first ? PAPER_SEAT_LOCKED : PAPER_SEAT_OFFERED,
              split ? 1 : 4);
    if (paper->state >= PAPER_IN_REVIEW)
        take_seat(paper, PAPER_SEAT_LOCKED, split ? 6 : 4);
    if (paper->state == PAPER_IN_THIRD)
        take_seat(paper, PAPER_SEAT_OFFERED, 0);
    if (paper->state == PAPER_COMMITTEE)
        take_seat(paper, PAPER_SEAT_ASIDE, 3);
    paper->third = split;
    paper->third_lost = paper->state == PAPER_COMMITTEE;
}

static bool is_of_locked(enum paper_event_kind kind)
{
    return kind == PAPER_EVENT_KNOWN || (kind >= PAPER_EVENT_ASKED && kind <= PAPER_EVENT_RESCORE);
}

static void paper_in(enum paper_state_id state, enum paper_event_kind event, struct paper *paper)
{
    *paper = (struct paper){.state = state, .reported = state};
    if (state == PAPER_UNKNOWN)
        return;
    bool of_locked = is_of_locked(event);
    paper->round = paper->text_version = 1;
    paper->pack = small_pack();
    paper->sealed_at = paper->since = BEGUN_DAY * WF_DAY;
    paper->certified = state == PAPER_UNASSIGNABLE;
    take_seats(paper, of_locked && state <= PAPER_UNASSIGNABLE);
    paper->seats[state == PAPER_IN_REVIEW].asking = event == PAPER_EVENT_KEPT;
    paper->seats[0].is_late_doubt = event == PAPER_EVENT_RESCORE;
    for (int32_t i = 0; state == PAPER_VOID && i < paper->seat_count; i++)
        paper->seats[i].state = PAPER_SEAT_GONE;
    if (state < PAPER_RESOLVED || state == PAPER_VOID)
        return;
    struct adjudicate_result result;
    paper_compare(paper, &result);
    paper->resolved_at = paper->gate_at = BEGUN_DAY * WF_DAY;
    if (state == PAPER_RELEASED) { /* a reader has it as a calibration */
        paper->lent_count = 1;
        (void)strcpy(paper->lent[0].code, "S8");
        (void)strcpy(paper->lent[0].reader, "R8");
    }
    ck_assert(paper->result.decided);
}

/* Who says it: the seat that can say it in that state, if there is one. */
static const char *seat_that_says(enum paper_state_id state, enum paper_event_kind kind)
{
    bool of_locked = is_of_locked(kind);
    if (state == PAPER_IN_REVIEW && of_locked)
        return "S2";
    return state == PAPER_IN_THIRD && !of_locked ? "S3" : "S1";
}

static void fill(struct paper_event *event, enum paper_state_id state, enum paper_event_kind kind)
{
    event->kind = kind;
    (void)strcpy(event->meta.from.id, seat_that_says(state, kind));
    event->pack = small_pack();
    event->text.version = kind == PAPER_EVENT_SEALED ? 1 : 2;
    event->text_version = 1;
    (void)strcpy(event->delay.reader, state == PAPER_RELEASED ? "R8" : "R1");
    event->held = event->rescore = event->agrees = true;
    event->choice = event->round = event->resolution = 1;
    event->slot_count = 1;
    event->slots[0].place = state == PAPER_NEEDS_THIRD || state == PAPER_IN_THIRD ? 3 : 2;
    (void)strcpy(event->slots[0].reader, "R9");
    event->known = KNOWN_YES;
    event->sheet = (struct exam_sheet){.version = 1, .text_version = 1};
    event->scores.count = 1;
    (void)strcpy(event->scores.criterion[0], "trait1");
    event->scores.points[0] = 4;
    (void)strcpy(event->by.id, "ann");
    event->by.roles = kind >= PAPER_EVENT_CALLED ? EXAM_CHIEF_READER : COORDINATOR_BIT;
    event->quorum = 2;
    (void)strcpy(event->marks, "R R11");
    event->by.members_known = true;
    event->member_count = 3;
    for (int i = 0; i < event->member_count; i++)
        (void)snprintf(event->members[i].id, sizeof event->members[i].id, "op-%d", i);
    (void)strcpy(event->reader, kind == PAPER_EVENT_LENT ? "R9" : "R1");
    (void)strcpy(event->operator_id, "ben");
}

static void play(const struct cell *cell, struct wf_buffer *then)
{
    static struct paper before, after;
    static struct paper_event event;
    struct paper_effects effects = {0};
    const char *broken = "";
    enum paper_state_id state = (enum paper_state_id)cell->state;
    enum paper_event_kind kind = (enum paper_event_kind)cell->event;
    memset(&event, 0, sizeof event);
    paper_in(state, kind, &before);
    fill(&event, state, kind);
    struct wf_verdict verdict =
        paper_step(&policy, &before, &event, (BEGUN_DAY + cell->day) * WF_DAY, &after, &effects);
    cell_verdict(then, verdict, codes, states[after.state]);
    cell_effect(then, effects.drop_text, "drop text");
    cell_effect(then, effects.gate, "ask gate");
    cell_effect(then, effects.lends, "lend");
    cell_effect(then, effects.needs, "tell pool");
    cell_effect(then, effects.order_count > 0, "order seats");
    cell_effect(then, effects.questioned, "report question");
    cell_effect(then, effects.released, "release");
    cell_effect(then, effects.opened_count > 0, "open seat");
    cell_effect(then, effects.put_text, "put text");
    cell_effect(then, effects.waiting, "report status");
    ck_assert_msg(verdict.step != WF_APPLIED || paper_is_valid(&after, &broken), "line %d: %s",
                  cell->line, broken);
}

START_TEST(every_cell)
{
    ck_assert(cells_hold(WF_SOURCE_DIR "/tests/table/exam_paper.cases", states, events, play));
}
END_TEST

/* The desk has the key of the text for every seat that is not closed, whatever its round (SPEC 5.4). */
START_TEST(void_closes_the_seats_of_every_round)
{
    static struct paper before, after;
    static struct paper_event event;
    struct paper_effects effects = {0};
    paper_in(PAPER_RELEASED, PAPER_EVENT_APPEALED, &before);
    event.kind = PAPER_EVENT_APPEALED;
    event.rescore = true;
    ck_assert_int_eq(paper_step(&policy, &before, &event, 0, &after, &effects).step, WF_APPLIED);
    before = after;
    ck_assert_uint_eq(before.round, 2);
    event.kind = PAPER_EVENT_VOIDED;
    ck_assert_int_eq(paper_step(&policy, &before, &event, 0, &after, &effects).step, WF_APPLIED);
    int32_t locked = 0;
    for (int32_t i = 0; i < before.seat_count; i++) {
        int32_t closed = 0;
        for (int32_t k = 0; k < effects.order_count; k++)
            closed += effects.orders[k].kind == PAPER_ORDER_CLOSE &&
                      strcmp(effects.orders[k].code, before.seats[i].code) == 0;
        ck_assert_int_eq(closed, before.seats[i].state == PAPER_SEAT_LOCKED);
        locked += closed;
    }
    ck_assert_int_eq(locked, 2);
    ck_assert(effects.drop_text);
}
END_TEST

/* A conflict, a reader, a reader who was set aside, an unblinded operator, and someone of whom intake said nothing. */
static const char *const barred[] = {"x ab000000000000000000000000000000", "R1 x", "x R3 y", "ben",
                                     ""};
START_LOOP_TEST(a_member_with_a_mark_of_the_paper_has_no_vote, 0, sizeof barred / sizeof barred[0])
{
    static struct paper paper;
    static struct paper_event event;
    paper_in(PAPER_COMMITTEE, PAPER_EVENT_VOTED, &paper);
    fill(&event, PAPER_COMMITTEE, PAPER_EVENT_VOTED);
    paper.tokens[paper.token_count++].bytes[0] = 0xab;
    (void)strcpy(paper.excluded[paper.excluded_count++].id, "ben");
    ck_assert(!paper_bars(&paper, event.marks));
    (void)strcpy(event.marks, barred[_i]);
    ck_assert_int_eq(paper_vote(&paper, &event).reason, PAPER_BECAUSE_BARRED);
}
END_TEST

static struct paper was, is;
static struct paper_event came;
static struct paper_effects did;

static void begin(enum paper_state_id state, enum paper_event_kind kind)
{
    memset(&came, 0, sizeof came);
    paper_in(state, kind, &was);
    fill(&came, state, kind);
}

static bool applies(void)
{
    did = (struct paper_effects){0};
    return paper_step(&policy, &was, &came, (BEGUN_DAY + 30) * WF_DAY, &is, &did).step ==
           WF_APPLIED;
}

static void chooses(int32_t place, const char *reader, const char *why)
{
    came.slots->place = place;
    (void)snprintf(came.slots->reader, sizeof came.slots->reader, "%s", reader);
    (void)snprintf(came.slots->why, sizeof came.slots->why, "%s", why);
}

/* A cell, how this case differs from it, and what must then be true. */
#define CASE(state, kind, ...) ck_assert((begin(PAPER_##state, PAPER_EVENT_##kind), __VA_ARGS__))

START_TEST(each_guard_decides_alone)
{
    CASE(UNKNOWN, SEALED, came.pack.criteria_count = 0, !applies());
    CASE(IN_REVIEW, OPENED, was.seats->state = PAPER_SEAT_OPENED, !applies());
    CASE(IN_REVIEW, SUBMITTED, came.scores.points[0] = 7, !applies());
    CASE(IN_REVIEW, SUBMITTED, was.round = 2, !applies());
    CASE(IN_REVIEW, QUESTIONED, came.meta.from.id[0] = 'X', !applies());
    CASE(IN_REVIEW, ASKED, came.meta.from.id[1] = '1', !applies());
    CASE(IN_REVIEW, ALLOWED, came.meta.from.id[1] = '1', !applies());
    CASE(IN_REVIEW, KEPT, came.meta.from.id[1] = '1', !applies());
    CASE(IN_REVIEW, ASKED, was.seats[1].asking = true, !applies());
    CASE(IN_REVIEW, EXCLUDED, was.excluded_count = PAPER_EXCLUDED_MAX, !applies());
    CASE(RELEASED, ASKED, was.seats->doubts = true, !applies());
    CASE(RELEASED, ALLOWED, was.seats->is_late_doubt = true, !applies());
    CASE(RELEASED, RESCORE, was.seats->is_late_doubt = false, !applies());
    CASE(RELEASED, KNOWN, was.forgotten = true, applies() && !is.seats->doubts);
    CASE(RELEASED, KNOWN, was.seats->known = KNOWN_YES, applies() && !is.seats->doubts);
    CASE(RELEASED, LENT, came.why[0] = 'x', came.reader[1] = '8',
         applies() && did.order_count == 1);
    CASE(RESOLVED, GATED, was.gate_at = 0, !applies());
    CASE(RESOLVED, GATED, came.resolution = 2, !applies());
    CASE(COMMITTEE, VOTED, came.by.roles = COORDINATOR_BIT, !applies());
    CASE(COMMITTEE, VOTED, was.paused = true, !applies());
    CASE(COMMITTEE, VOTED, came.scores.count = 0, !applies());
    was.proposal.stands = true;
    (void)strcpy(was.votes[was.vote_count++].id, "ann");
    ck_assert(!applies());
    came.quorum = 1;
    ck_assert(applies() && is.result.by_committee);
}
END_TEST

START_TEST(a_choice_that_is_out_of_date_moves_no_one)
{
    CASE(IN_REVIEW, CHOSEN, chooses(2, "", "moved"), applies() && !did.order_count && did.needs);
    CASE(IN_REVIEW, CHOSEN, chooses(1, "R9", "left"), applies() && !did.order_count);
    CASE(IN_REVIEW, CHOSEN, chooses(2, "R2", "left"), applies() && !did.order_count);
    CASE(IN_REVIEW, CHOSEN, chooses(1, "R1", "left"), applies() && did.order_count == 1);
    CASE(IN_REVIEW, CHOSEN, chooses(1, "R9", "avoids"), applies() && !is.seats->avoids);
    CASE(IN_REVIEW, CHOSEN, chooses(1, "R1", "avoids"), applies() && is.seats->avoids);
    CASE(IN_REVIEW, CHOSEN, chooses(3, "R9", ""), applies() && !did.opened_count);
    CASE(ASSIGNING, CHOSEN, chooses(2, "R1", ""), applies() && !did.opened_count);
    CASE(ASSIGNING, CHOSEN, was.paused = true, applies() && !did.opened_count);
}
END_TEST

TEST_MAIN("cells");
