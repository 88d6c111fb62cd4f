/* links: case_table_kit ratings_core ratings_kit */
/* Plays ratings.cases, which must have a line for every cell. */
#include "case_table.h"
#include "check_main.h"
#include "ratings_policy.h"
#include "ratings_service.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

static const char *const state_names[] = {
#define RATINGS_STATE(symbol, name) name,
#include "ratings_states.def"
#undef RATINGS_STATE
};
static const char *const event_names[] = {
#define WF_TRANSITIONS(event, ...) #event,
#include "ratings_transitions.def"
#undef WF_TRANSITIONS
};
static struct case_table cases;

static int find(const char *const *names, int count, const char *word)
{
    for (int i = 0; i < count; i++) {
        if (strcasecmp(names[i], word) == 0)
            return i;
    }
    ck_abort_msg("ratings.cases: unknown word '%s'", word);
}

static bool has_paper(enum ratings_state_name state)
{
    return state == RATINGS_OPENED || state == RATINGS_COMPLETED ||
           state == RATINGS_NOT_COUNTABLE || state == RATINGS_DECLINED || state == RATINGS_EXPIRED;
}

/* An application whose request 1 is in the state, asked on day 0. */
static struct ratings_state in_state(enum ratings_state_name name, bool is_final)
{
    struct ratings_state state = {
        .applicant_id = "P-1", .association = "PA", .category = 5, .age_line = 1};
    if (name == RATINGS_UNKNOWN)
        return state;
    bool answered =
        name == RATINGS_COMPLETED || name == RATINGS_NOT_COUNTABLE || name == RATINGS_EXPIRED;
    struct ratings_request *request = &state.requests[0];
    state.request_count = 1;
    *request = (struct ratings_request){.number = 1,
                                        .state = name,
                                        .rater_id = "R-1",
                                        .generation = 2,
                                        .asked_at = ratings_day(0),
                                        .link_at = ratings_day(0),
                                        .link_until = ratings_day(31) - 10 * WF_HOUR,
                                        .reminders = 3,
                                        .may_change = !is_final,
                                        .form = "small",
                                        .form_version = 3};
    if (answered) {
        request->answered_at = ratings_day(2);
        request->recommendation = WF_FORM_RECOMMEND;
        request->valid_until = name == RATINGS_NOT_COUNTABLE ? WF_NEVER : ratings_day(40);
    }
    if (has_paper(name))
        request->paper = (struct ratings_paper){.length = 77, .sha256 = {7}};
    return state;
}

static struct ratings_event event_of(enum ratings_event_kind kind)
{
    struct ratings_event event = {.kind = kind,
                                  .letter = "e1",
                                  .request = 1,
                                  .generation = 2,
                                  .rater_id = "R-1",
                                  .applicant_id = "P-1",
                                  .association = "PA",
                                  .category = 5,
                                  .age_line = 1,
                                  .role = 1,
                                  .form = "small",
                                  .form_version = 3,
                                  .waived = true,
                                  .answers = ratings_answers(0)};
    bool writes = kind == RATINGS_EVENT_DRAFT || kind == RATINGS_EVENT_SUBMITTED ||
                  kind == RATINGS_EVENT_DECLINED;
    if (writes) {
        event.paper = (struct ratings_paper){.length = 99, .sha256 = {9}};
        event.paper_bytes[0] = 1;
    }
    return event;
}

static void outcome_text(struct wf_verdict verdict, const struct ratings_state *after,
                         const struct ratings_effects *effects, char text[static 64])
{
    static const char *const mails[] = {"",
                                        ", mail request",
                                        ", mail reminder",
                                        ", mail thanks",
                                        ", mail link",
                                        ", mail withdrawn",
                                        ", mail role"};
    static const char *const papers[] = {"", ", put paper", ", drop paper"};
    const struct ratings_request *request = &after->requests[0];
    if (verdict.step == WF_IGNORED)
        (void)snprintf(text, 64, "ignored");
    else if (verdict.step == WF_REFUSED)
        (void)snprintf(text, 64, "refused %s", ratings_machine.reasons[verdict.reason].code);
    else
        (void)snprintf(text, 64, "applied%s%s%s%s", effects->report[0] ? ", report " : "",
                       effects->report[0] ? state_names[request->state] : "",
                       mails[effects->mail[0]], papers[effects->paper[0]]);
}

START_LOOP_TEST(the_case_holds, 0, cases.count)
{
    const struct case_row *row = &cases.rows[_i];
    enum ratings_state_name name =
        (enum ratings_state_name)find(state_names, RATINGS_STATE_COUNT, row->column[0]);
    enum ratings_event_kind kind =
        (enum ratings_event_kind)find(event_names, RATINGS_EVENT_COUNT, row->column[1]);
    struct ratings_state before = in_state(name, strstr(row->column[2], "final") != NULL),
                         same = before, after = {0};
    static struct ratings_event event;
    struct ratings_effects effects = {0};
    const char *broken;
    char text[64];
    event = event_of(kind);
    event.is_withdrawn = strstr(row->column[2], "withdrawn") != NULL;
    event.addressed_at = strstr(row->column[2], "moved") ? ratings_day(1) : 0;
    event.is_after_answer = strstr(row->column[2], "after the answer") != NULL;
    if (strstr(row->column[2], "same role"))
        event.role = before.requests[0].role;
    if (strstr(row->column[2], "mailed"))
        same.requests[0].mailed_at = before.requests[0].mailed_at = ratings_day(0);
    if (strstr(row->column[2], "another rater"))
        strcpy(event.rater_id, "R-2");
    ck_assert_msg(ratings_are_valid(&before, &broken), "%s: %s", state_names[name], broken);
    wf_time now = ratings_day((int)strtol(row->column[2], NULL, 10));
    struct wf_verdict verdict =
        ratings_step(ratings_policy_small(), &before, &event, now, &after, &effects);
    outcome_text(verdict, &after, &effects, text);
    ck_assert_msg(!strcmp(text, row->column[3]), "ratings.cases:%d: got %s", row->line, text);
    ck_assert_msg(!memcmp(&before, &same, sizeof before), "before was changed");
    if (verdict.step == WF_APPLIED)
        ck_assert_msg(ratings_are_valid(&after, &broken), "%s", broken);
    else
        ck_assert_msg(!after.requests[0].number && !effects.report[0], "not applied, but written");
}
END_TEST

START_TEST(every_cell_has_a_case_and_only_empty_cells_ignore)
{
    static const char *const rows[] = {
#define WF_TRANSITIONS(event, ...) #__VA_ARGS__,
#include "ratings_transitions.def"
#undef WF_TRANSITIONS
    };
    const char *outcomes[RATINGS_EVENT_COUNT][RATINGS_STATE_COUNT] = {{NULL}};
    for (int i = 0; i < cases.count; i++) {
        const struct case_row *row = &cases.rows[i];
        int event = find(event_names, RATINGS_EVENT_COUNT, row->column[1]);
        outcomes[event][find(state_names, RATINGS_STATE_COUNT, row->column[0])] = row->column[3];
    }
    for (int event = 0; event < RATINGS_EVENT_COUNT; event++) {
        const char *cell = rows[event];
        for (int state = 0; state < RATINGS_STATE_COUNT; state++) {
            const char *outcome = outcomes[event][state];
            ck_assert_msg(outcome && !strcmp(outcome, "ignored") == !strncmp(cell, "nothing", 7),
                          "%s in %s", event_names[event], state_names[state]);
            cell += strcspn(cell, " ");
            cell += strspn(cell, " ");
        }
    }
}
END_TEST

static void load(void)
{
    case_table_read(&cases, WF_SOURCE_DIR "/tests/table/ratings.cases");
}

static void unload(void)
{
    case_table_free(&cases);
}

TEST_MAIN("cells", .load = load, .unload = unload);
