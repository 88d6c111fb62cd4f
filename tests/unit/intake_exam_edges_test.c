/* links: wf_intake wf_intake_core wf_base wf_port */
/* Intake's papers and readers at their limits, which no short history reaches. */
#include "check_main.h"
#include "reader_core.h"

#include <string.h>

static struct intake_paper_state paper, next;
static struct intake_paper_event event;
static struct intake_paper_effects effects;
static struct reader_state reader, later;
static struct reader_event order;
static struct reader_effects does;

static void reset(void)
{
    paper = (struct intake_paper_state){.state = INTAKE_PAPER_CHECKING,
                                        .answers.length = 1,
                                        .gathering = 1,
                                        .prompt_count = 2,
                                        .prompts = {{"a", 10}, {"b", 10}},
                                        .unblinding = {"ann", 2, 1}};
    reader =
        (struct reader_state){.state = READER_KNOWN, .person = "P", .enrolment = {6, 90, true}};
    memset(&event, 0, sizeof event);
    memset(&order, 0, sizeof order);
    event.signer = (struct intake_paper_signer){.id = "bob", .roles = 4};
}
/* The changes come first, and what must then be true comes last. */
#define CASE(...) ck_assert((reset(), __VA_ARGS__))

static bool takes(enum intake_paper_event_id kind, wf_time now)
{
    event.kind = kind;
    effects.count = 0;
    return intake_paper_step(NULL, &paper, &event, now, &next, &effects).step == WF_APPLIED;
}

static bool removes(char prompt, uint32_t begin, uint32_t end)
{
    event.is.checked.version = 1;
    event.is.checked.span_count = 1;
    event.is.checked.spans[0] =
        (struct intake_paper_named_hit){{prompt}, {.begin = begin, .end = end, .blank = true}};
    return takes(INTAKE_PAPER_EVENT_CHECKED, 1);
}

/* The job finds one uncertain passage, and the text that the paper already has. */
static bool finds(uint8_t rule)
{
    event.is.gathered.gathering = 1;
    event.is.gathered.hit_count = 1;
    event.is.gathered.check = WF_CHECK_DOUBTS;
    event.is.gathered.hits[0] = (struct intake_paper_named_hit){"a", {.end = 5, .rule = rule}};
    return takes(INTAKE_PAPER_EVENT_GATHERED, 1);
}

static void has_hit(enum intake_paper_judgement judgement, bool blank)
{
    paper.hits[paper.hit_count++] =
        (struct intake_paper_hit){.end = 5, .judgement = (uint8_t)judgement, .blank = blank};
}

static bool obeys(enum reader_event_id kind)
{
    order.kind = kind;
    does.count = 0;
    return reader_step(NULL, &reader, &order, 1, &later, &does).step == WF_APPLIED;
}

static bool breaks(const char *words)
{
    const char *broken = "";
    return !(intake_paper_is_valid(&paper, &broken) && reader_is_valid(&reader, &broken)) &&
           strstr(broken, words);
}

START_TEST(passages)
{
    CASE(removes('b', 9, 10) && !removes('b', 9, 11) && !removes('b', 9, 9) && !removes('c', 0, 1));
    CASE(paper.hit_count = INTAKE_PAPER_HITS - 1, removes('a', 0, 5));
    CASE(paper.hit_count = INTAKE_PAPER_HITS, !removes('a', 0, 5));
    CASE(has_hit(HIT_STAYS, false),
         removes('a', 0, 5) && next.hits->blank && next.hits->judgement == HIT_GOES);
    CASE(has_hit(HIT_OPEN, false), removes('b', 0, 5) && next.hits->judgement == HIT_STAYS);
    CASE(has_hit(HIT_GOES, false),
         removes('a', 1, 5) && next.hit_count == 2 && next.hits->judgement == HIT_GOES);
    CASE(has_hit(HIT_OPEN, false),
         removes('a', 0, 4) && next.hit_count == 2 && !next.hits[1].certain);
    CASE(has_hit(HIT_GOES, true), finds(REDACT_BY_NEAR) && next.hits->blank);
    CASE(has_hit(HIT_GOES, false), finds(REDACT_BY_NEAR) && !next.hits->blank);
    CASE(finds(REDACT_BY_CAPITALS) && next.state == INTAKE_PAPER_CHECKING);
    CASE(paper.text.version = 1, finds(REDACT_BY_CAPITALS) && next.state == INTAKE_PAPER_SEALED);
    CASE(paper.text.version = 1, finds(REDACT_BY_NEAR) && next.state == INTAKE_PAPER_CHECKING);
    CASE(paper.text.version = paper.text.sha256[0] = 1,
         finds(REDACT_BY_CAPITALS) && next.state == INTAKE_PAPER_CHECKING);
    CASE(has_hit(HIT_GOES, false), paper.questioned[0] = 'a',
         finds(REDACT_BY_NEAR) && next.state == INTAKE_PAPER_CHECKING);
}
END_TEST

START_TEST(deadlines_and_unblinding)
{
    CASE(event.is.touched.answer = true, takes(INTAKE_PAPER_EVENT_TOUCHED, 1) && next.awaited == 0);
    CASE(event.is.result.resolution = 1, !takes(INTAKE_PAPER_EVENT_RESULT, 1));
    CASE(paper.state = INTAKE_PAPER_VOIDING, paper.due = 5,
         !takes(INTAKE_PAPER_EVENT_TICK, 4) && takes(INTAKE_PAPER_EVENT_TICK, 5) &&
             next.due == 5 + WF_MINUTE);
    CASE(has_hit(HIT_GOES, false), paper.excluded_count = 1,
         finds(REDACT_BY_NEAR) && effects.count == 3 &&
             effects.list[1].kind == INTAKE_PAPER_EXCLUDE);
    CASE(!takes(INTAKE_PAPER_EVENT_UNBLIND_APPROVED, 1 + WF_HOUR) &&
         takes(INTAKE_PAPER_EVENT_UNBLIND_APPROVED, WF_HOUR));
    CASE(paper.excluded_count = INTAKE_PAPER_OPERATORS,
         takes(INTAKE_PAPER_EVENT_UNBLIND_APPROVED, 5) && effects.count == 0);
    ck_assert_int_eq(next.excluded_count, INTAKE_PAPER_OPERATORS);
    ck_assert_str_eq(next.excluded[INTAKE_PAPER_OPERATORS - 2].id, "ann");
    ck_assert(!intake_paper_is_unblinded_for(&paper, "ann", 5) &&
              !intake_paper_is_unblinded_for(&next, "cat", 5));
    ck_assert(!intake_paper_is_unblinded_for(&next, "ann", 4) &&
              intake_paper_is_unblinded_for(&next, "ann", 5));
    ck_assert(intake_paper_is_unblinded_for(&next, "bob", 4 + WF_HOUR) &&
              !intake_paper_is_unblinded_for(&next, "bob", 5 + WF_HOUR));
}
END_TEST

START_TEST(readers)
{
    CASE(reader.is_registrar = true, !obeys(READER_EVENT_LINK_WANTED));
    CASE(reader.redacts = true, !obeys(READER_EVENT_DETAILS) && !obeys(READER_EVENT_ORDERED));
    CASE(reader.erased = true, !obeys(READER_EVENT_DETAILS) && !obeys(READER_EVENT_ORDERED));
    CASE(reader.enrolment.window_days = 0, !obeys(READER_EVENT_DETAILS));
    CASE(reader.has_bounced = true, obeys(READER_EVENT_DETAILS) && !later.has_bounced);
    CASE(order.is.set.order = READER_WRITE, reader.links_today = 10, !obeys(READER_EVENT_ORDERED));
    CASE(order.is.set.order = READER_WRITE, reader.links_today = 10, reader.links_on = -1,
         obeys(READER_EVENT_ORDERED));
    CASE(order.is.set.order = READER_DISENROLL,
         obeys(READER_EVENT_ORDERED) && !later.enrolment.active && does.count == 1);
    CASE(order.is.link = reader.former_link = 1, !obeys(READER_EVENT_BOUNCED));
    CASE(order.is.link = 1, reader.has_bounced = true, !obeys(READER_EVENT_BOUNCED));
    CASE(order.is.gathered.is_registrar = true, obeys(READER_EVENT_GATHERED) && does.count == 1);
    CASE(order.is.gathered.is_registrar = true, reader.link = 1,
         obeys(READER_EVENT_GATHERED) && later.former_link == 1);
    CASE(order.is.gathered.is_registrar = reader.is_registrar = true, reader.link = 1,
         obeys(READER_EVENT_GATHERED) && does.count == 1);
}
END_TEST

START_TEST(invariants)
{
    const struct {
        int32_t *count, max;
    } lists[] = {{&paper.hit_count, INTAKE_PAPER_HITS},
                 {&paper.token_count, INTAKE_PAPER_TOKENS},
                 {&paper.person_count, INTAKE_PAPER_PEOPLE},
                 {&paper.prompt_count, INTAKE_PAPER_PROMPTS},
                 {&paper.excluded_count, INTAKE_PAPER_OPERATORS},
                 {&reader.token_count, INTAKE_PAPER_TOKENS},
                 {&reader.avoid_count, READER_AVOIDS},
                 {&reader.enrolment.qualification_count, READER_QUALIFICATIONS},
                 {&reader.enrolment.language_count, READER_LANGUAGES},
                 {&reader.enrolment.span_count, READER_SPANS}};
    for (size_t i = 0; i < sizeof lists / sizeof *lists; i++) {
        CASE(*lists[i].count = lists[i].max, !breaks(""));
        CASE(*lists[i].count = lists[i].max + 1, breaks("bounded"));
    }
    CASE(paper.state = INTAKE_PAPER_NONE, breaks("has no text"));
    CASE(paper.answers.length = 0, breaks("has answers"));
    CASE(paper.state = INTAKE_PAPER_GATHERING, breaks("deadline"));
    CASE(paper.state = INTAKE_PAPER_SEALED, breaks("is sealed"));
    CASE(paper.state = INTAKE_PAPER_RESOLVED, breaks("is sealed"));
    CASE(reader.person[0] = 0, breaks("is a person"));
}
END_TEST

TEST_MAIN("all", .timeout = 60);
