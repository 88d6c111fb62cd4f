/* links: intake_witness case_table_kit wf_intake wf_intake_core wf_policy wf_record wf_port wf_base */
/* Plays intake_paper.cases, intake_reader.cases, and intake_operator.cases.
 *
 *   given   "in <state>", or "then" to continue from the row above
 *   when    events, separated by ";"; the make_*() functions read their words
 *   after   minutes that pass before the events
 *   then    the last event's verdict, the state, and all effects; behind each ";" a fact that must hold
 *
 * After every event, the machine's invariants hold and the state reads back as it was stored. */
#include "case_table.h"
#include "check_main.h"
#include "intake_paper_codec.h"
#include "operator_codec.h"
#include "operator_core.h"
#include "reader_codec.h"
#include "reader_core.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define START INT64_C(1767225600000)
#define COUNT(array) ((int)(sizeof(array) / sizeof *(array)))

static union state {
    struct intake_paper_state paper;
    struct reader_state reader;
    struct operator_state staff;
} state;
static union {
    struct intake_paper_event paper;
    struct reader_event reader;
    struct operator_event staff;
} event;
static union {
    struct intake_paper_effects paper;
    struct reader_effects reader;
    struct operator_effects staff;
} effects;
static struct wf_verdict verdict;
static wf_time now;
static char word[6][32];

static uint32_t number(int place)
{
    return (uint32_t)strtoul(word[place], NULL, 10);
}

static bool has(const char *wanted)
{
    for (int i = 1; i < COUNT(word); i++) {
        if (strcmp(word[i], wanted) == 0)
            return true;
    }
    return false;
}

/* The first word names the operator; roles may follow anywhere. */
static struct intake_paper_signer signer(void)
{
    struct intake_paper_signer made = {.reads = has("reads"),
                                       .roles = has("coordinator") << 1 | has("redactor") << 2 |
                                                has("auditor") << 3 | has("operations") << 4};
    strcpy(made.id, word[1]);
    return made;
}

/* ---- papers ---- */

static void make_paper(int kind)
{
    struct intake_paper_event *made = &event.paper;
    made->kind = (enum intake_paper_event_id)kind;
    made->meta.self = wf_address_make(WF_INTAKE, "paper", "H");
    made->signer = signer();
    switch (kind) {
    case INTAKE_PAPER_EVENT_RECEIVED:
        strcpy(made->is.received.application, "A-1");
        strcpy(made->is.received.person, "writer");
        strcpy(made->is.received.prompts[made->is.received.prompt_count++].id, "vignette-1");
        strcpy(made->is.received.people[made->is.received.person_count++].id, "rater");
        made->is.received.answers.length = 3;
        memcpy(made->is.received.answers.bytes, "abc", 3);
        break;
    case INTAKE_PAPER_EVENT_TOUCHED:
        strcpy(made->is.touched.person, word[1]);
        made->is.touched.answer = has("answers");
        made->is.touched.erased = has("erased");
        break;
    case INTAKE_PAPER_EVENT_GATHERED:
        made->is.gathered.gathering = number(1);
        made->is.gathered.lengths[0] = 100;
        made->is.gathered.text.version = state.paper.text.version + 1;
        made->is.gathered.text.sha256[0] = has("different") ? 2 : 1;
        made->is.gathered.text.sealed.length = 1;
        made->is.gathered.tokens[made->is.gathered.token_count++].kind = has("different") ? 2 : 1;
        made->is.gathered.hit_count = has("uncertain") || has("proposed") || has("certain");
        made->is.gathered.check = has("always")  ? WF_CHECK_ALWAYS
                                  : has("never") ? WF_CHECK_NEVER
                                                 : WF_CHECK_DOUBTS;
        made->is.gathered.without_profile = has("no-profile");
        made->is.gathered.crowded = has("crowded");
        made->is.gathered.hits[0] = (struct intake_paper_named_hit){
            "vignette-1",
            {.begin = 5,
             .end = 9,
             .certain = has("certain"),
             .rule = has("proposed") ? REDACT_BY_CAPITALS : REDACT_BY_NEAR}};
        for (int i = 0; i < COUNT(word); i++) {
            (void)redact_kind_find(word[i], &made->is.gathered.hits[0].hit.kind);
            (void)redact_rule_find(word[i], &made->is.gathered.hits[0].hit.rule);
        }
        break;
    case INTAKE_PAPER_EVENT_CHECKED:
        made->is.checked.version = number(2);
        made->is.checked.gathering = has("stale") ? 99 : 0;
        made->is.checked.is_complete = has("page");
        made->is.checked.span_count = number(3) > 0;
        made->is.checked.spans[0] =
            (struct intake_paper_named_hit){"vignette-1", {.begin = 5, .end = number(3)}};
        break;
    case INTAKE_PAPER_EVENT_RESULT:
        made->is.result.resolution = number(1);
        made->is.result.score_hundredths = (int32_t)number(2);
        made->is.result.passed = has("passed");
        made->is.result.max = 20;
        break;
    case INTAKE_PAPER_EVENT_QUESTIONED:
        strcpy(made->is.prompt, "vignette-1");
        break;
    case INTAKE_PAPER_EVENT_WAITING:
        strcpy(made->is.waiting, word[1]);
        break;
    case INTAKE_PAPER_EVENT_APPEAL:
        made->is.appeal = 2;
        break;
    case INTAKE_PAPER_EVENT_HOLD_ORDERED:
        made->is.hold = !has("lifts");
        break;
    default:
        break;
    }
}

static const char *tell_paper(struct wf_buffer *did, struct wf_buffer *facts)
{
    static const char *const names[] = {
        [INTAKE_PAPER_LINK] = "link",          [INTAKE_PAPER_UNLINK] = "unlink",
        [INTAKE_PAPER_GATHER] = "gather",      [INTAKE_PAPER_SEAL] = "seal",
        [INTAKE_PAPER_REPLACE_TEXT] = "text",  [INTAKE_PAPER_CHANGE_TOKENS] = "tokens",
        [INTAKE_PAPER_SEND_RESULT] = "result", [INTAKE_PAPER_SEND_APPEAL] = "appeal",
        [INTAKE_PAPER_SEND_HOLD] = "hold",     [INTAKE_PAPER_SEND_VOID] = "void",
        [INTAKE_PAPER_FORGET_KEY] = "forget",  [INTAKE_PAPER_EXCLUDE] = "exclude",
        [INTAKE_PAPER_QUEUE] = "queue",        [INTAKE_PAPER_UNQUEUE] = "unqueue",
        [INTAKE_PAPER_SEND_DOUBT] = "doubt",   [INTAKE_PAPER_SEND_FEEDBACK] = "feedback"};
    static const char *const operators[] = {"cora", "rob", "audi"};
    const struct intake_paper_state *paper = &state.paper;
    for (int32_t i = 0; i < effects.paper.count; i++) {
        const struct intake_paper_effect *effect = &effects.paper.list[i];
        wf_buffer_format(did, " %s",
                         effect->kind == INTAKE_PAPER_SEND_HOLD && !effect->is_held
                             ? "lift"
                             : names[effect->kind]);
    }
    wf_buffer_format(facts, "; job %u; version %u; %u bytes; hits %d; %s %d", paper->gathering,
                     paper->text.version, paper->answers.length + paper->text.sealed.length,
                     paper->hit_count, effects.paper.result.passed ? "passed" : "failed",
                     effects.paper.result.score_hundredths);
    wf_buffer_text(facts,
                   intake_paper_hit_goes(&paper->hits[0]) ? "; hit is removed" : "; hit stays");
    if (paper->hits[0].rule == REDACT_BY_HUMAN)
        wf_buffer_text(facts, "; hit by hand");
    for (int i = 0; i < COUNT(operators); i++)
        wf_buffer_format(facts, "; %s %s", operators[i],
                         intake_paper_is_unblinded_for(paper, operators[i], now) ? "sees"
                                                                                 : "is blind");
    return intake_paper_state_name(paper->state);
}

/* ---- exam readers ---- */

static void make_reader(int kind)
{
    struct reader_event *made = &event.reader;
    made->kind = (enum reader_event_id)kind;
    if (kind == READER_EVENT_PUT) {
        strcpy(made->is.put.person, "p-1");
        made->is.put.enrolment.active = true;
        made->is.put.enrolment.window_days = 30;
        made->is.put.enrolment.capacity = (int32_t)number(1);
        made->is.put.office[0] = has("invited") ? 'A' : '\0';
    }
    if (kind == READER_EVENT_ORDERED || kind == READER_EVENT_DETAILS) {
        made->is.set.order = has("pause")    ? READER_PAUSE
                             : has("resume") ? READER_RESUME
                                             : READER_SET_TERMS;
        made->is.set.terms.window_days = 30;
        made->is.set.terms.capacity = (int32_t)number(1);
    }
    if (kind == READER_EVENT_BOUNCED)
        made->is.link = number(1);
    made->is_readdressed = has("readdressed");
    if (kind == READER_EVENT_CALLED) {
        strcpy(made->is.called.person, "p-2");
        made->is.called.welcome = has("welcome");
    }
    if (kind == READER_EVENT_TOUCHED)
        made->is.erased = has("erased");
    if (kind == READER_EVENT_GATHERED) {
        made->is.gathered.gathering = number(1);
        made->is.gathered.token_count = (int32_t)number(2);
    }
    if (kind == READER_EVENT_NOTICE)
        made->is.notice.kind = READER_NOTICE_OFFERED;
}

static const char *tell_reader(struct wf_buffer *did, struct wf_buffer *facts)
{
    static const char *const names[] = {[READER_GATHER] = "gather",
                                        [READER_SEND_CARD] = "card",
                                        [READER_MAIL] = "mail",
                                        [READER_SEND_DELAY] = "delay",
                                        [READER_END_LINKS] = "end-links"};
    for (int32_t i = 0; i < effects.reader.count; i++)
        wf_buffer_format(did, " %s", names[effects.reader.list[i]]);
    wf_buffer_format(facts, "; %s; link %u for %d days",
                     reader_gets_papers(&state.reader) ? "active" : "inactive", state.reader.link,
                     effects.reader.until - wf_time_to_utc_date(now));
    wf_buffer_format(facts, "; capacity %d; %d tokens", state.reader.enrolment.capacity,
                     state.reader.token_count);
    return reader_state_name(state.reader.state);
}

/* ---- operators ---- */

static void make_operator(int kind)
{
    event.staff.kind = (enum operator_event_id)kind;
    event.staff.meta.self = wf_address_make(WF_INTAKE, "operator", "ann");
    event.staff.signer = signer();
    event.staff.roles = 1 << 1;
    memcpy(event.staff.key, word[1], sizeof event.staff.key);
}

static const char *tell_operator(struct wf_buffer *did, struct wf_buffer *facts)
{
    if (effects.staff.publishes)
        wf_buffer_text(did, " card");
    wf_buffer_format(facts, "; key from %s", (const char *)state.staff.key);
    return operator_state_name(state.staff.state);
}

/* ---- playing a table ---- */

#define SEALED "received; touched writer answers; touched rater answers; gathered 1"
#define WF_TRANSITIONS(name, ...) #name,
static const char *const paper_events[] = {
#include "intake_paper_transitions.def"
};
static const char *const reader_events[] = {
#include "reader_transitions.def"
};
static const char *const operator_events[] = {
#include "operator_transitions.def"
};

static const struct subject {
    const struct wf_machine *machine;
    void (*make)(int kind);
    const char *(*tell)(struct wf_buffer *did, struct wf_buffer *facts);
    const char *const *events;
    int event_count, state_count;
    const char *ways[INTAKE_PAPER_STATE_COUNT]; /* the events that lead to each state */
} subjects[] = {
    {&intake_paper_machine,
     make_paper,
     tell_paper,
     paper_events,
     INTAKE_PAPER_EVENT_COUNT,
     INTAKE_PAPER_STATE_COUNT,
     {"", "received", SEALED "; questioned", SEALED, SEALED "; result 1 1500", SEALED "; ended",
      SEALED "; ended; forgotten"}},
    {&reader_machine,
     make_reader,
     tell_reader,
     reader_events,
     READER_EVENT_COUNT,
     READER_STATE_COUNT,
     {"", "put"}},
    {&operator_machine,
     make_operator,
     tell_operator,
     operator_events,
     OPERATOR_EVENT_COUNT,
     OPERATOR_STATE_COUNT,
     {"", "put bob coordinator", "put bob coordinator; revoke bob coordinator"}},
};

static void step(const struct wf_machine *machine)
{
    static union state after, stored;
    struct wf_fields fields = {0};
    struct wf_error error = {0};
    const char *broken = "";
    memset(&after, 0, sizeof after);
    memset(&stored, 0, sizeof stored);
    memset(&effects, 0, sizeof effects);
    verdict = machine->step(NULL, &state, &event, now, &after, &effects);
    if (verdict.step != WF_APPLIED)
        return;
    memcpy(&state, &after, sizeof state);
    ck_assert_msg(machine->is_valid(&state, &broken), "%s", broken);
    machine->write(&state, &fields);
    ck_assert_msg(machine->read(&fields, &stored, &error) == 0, "%s", error.text);
    ck_assert_mem_eq(&stored, &state, machine->state_size);
    wf_fields_fini(&fields);
}

/* Returns the kind of the last event. */
static int play(const struct subject *subject, const char *events)
{
    char *copy = strdup(events), *rest = NULL;
    int kind = 0;
    for (char *one = strtok_r(copy, ";", &rest); one; one = strtok_r(NULL, ";", &rest)) {
        memset(word, 0, sizeof word);
        memset(&event, 0, sizeof event);
        (void)sscanf(one, "%31s %31s %31s %31s %31s %31s", word[0], word[1], word[2], word[3],
                     word[4], word[5]);
        for (kind = 0; strcasecmp(subject->events[kind], word[0]) != 0; kind++)
            ck_assert_msg(kind + 1 < subject->event_count, "no such event: %s", one);
        subject->make(kind);
        step(subject->machine);
    }
    free(copy);
    return kind;
}

/* Returns the number of the state. */
static int enter(const struct subject *subject, const char *name)
{
    struct wf_buffer unused = {0};
    int place = -1;
    now = START;
    do {
        place++;
        ck_assert_msg(place < subject->state_count && subject->ways[place], "no way to %s", name);
        memset(&state, 0, sizeof state);
        memset(&effects, 0, sizeof effects);
        (void)play(subject, subject->ways[place]);
    } while (strcmp(subject->tell(&unused, &unused), name) != 0);
    wf_buffer_fini(&unused);
    return place;
}

static void check_row(const struct subject *subject, struct case_row *row)
{
    struct wf_buffer got = {0}, did = {0}, facts = {0};
    char *rest = NULL;
    const char *name = subject->tell(&did, &facts),
               *expected = strtok_r(row->column[3], ";", &rest);
    wf_time due = subject->machine->next_deadline(NULL, &state);
    if (verdict.step == WF_APPLIED)
        wf_buffer_format(&got, "applied %s", name);
    else if (verdict.step == WF_REFUSED)
        wf_buffer_format(&got, "refused %s", subject->machine->reasons[verdict.reason].code);
    else
        wf_buffer_text(&got, "ignored");
    if (did.length)
        wf_buffer_format(&got, ":%s", wf_buffer_string(&did));
    ck_assert_msg(strcmp(wf_buffer_string(&got), expected) == 0, "%s, line %d: got %s",
                  subject->machine->kind, row->line, wf_buffer_string(&got));
    wf_buffer_text(&facts, due == WF_NEVER          ? "; no deadline;"
                           : due == now + WF_MINUTE ? "; due in a minute;"
                                                    : ";");
    while ((expected = strtok_r(NULL, ";", &rest)) != NULL) {
        wf_buffer_clear(&got);
        wf_buffer_format(&got, ";%s;", expected);
        ck_assert_msg(strstr(wf_buffer_string(&facts), wf_buffer_string(&got)) != NULL,
                      "%s, line %d: not%s, but%s", subject->machine->kind, row->line, expected,
                      wf_buffer_string(&facts) + 1);
    }
    wf_buffer_fini(&got);
    wf_buffer_fini(&did);
    wf_buffer_fini(&facts);
}

START_LOOP_TEST(every_case_holds_and_every_cell_has_one, 0, COUNT(subjects))
{
    const struct subject *subject = &subjects[_i];
    struct case_table cases = {0};
    struct wf_buffer path = {0};
    unsigned covered[INTAKE_PAPER_EVENT_COUNT] = {0};
    wf_buffer_format(&path, "%s/tests/table/intake_%s.cases", WF_SOURCE_DIR,
                     subject->machine->kind);
    case_table_read(&cases, wf_buffer_string(&path));
    for (struct case_row *row = cases.rows; row < cases.rows + cases.count; row++) {
        int place = strcmp(row->column[0], "then") == 0
                        ? -1
                        : enter(subject, row->column[0] + strlen("in "));
        now += strtol(row->column[2], NULL, 10) * WF_MINUTE;
        int kind = play(subject, row->column[1]);
        if (place >= 0 && !strchr(row->column[1], ';'))
            covered[kind] |= 1u << place;
        check_row(subject, row);
    }
    for (int kind = 0; kind < subject->event_count; kind++)
        ck_assert_msg(covered[kind] + 1 == 1u << subject->state_count,
                      "%s: %s needs a case in every state", subject->machine->kind,
                      subject->events[kind]);
    case_table_free(&cases);
    wf_buffer_fini(&path);
}
END_TEST

TEST_MAIN("cases", .timeout = 120);
