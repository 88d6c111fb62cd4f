/* links: intake_kit wf_intake wf_intake_core wf_policy wf_wire wf_base wf_port */
/* Random acts of a registrar on every attempt of one examinee.  A ledger of what was accepted says whether they have
 * passed, and the application must agree once the office has done what it is asked. */
#include "application_exam.h"
#include "application_script.h"
#include "application_words.h"
#include "check_main.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

enum { WALKS = 240 / WF_FEWER, STEPS = 70 };

static struct application_script script;
static GString *trace;
static GRand *dice;
static const struct application_state *const state = &script.state;
static const struct application_exam *const exam = &script.state.exam;
/* The passes that were entered and not taken back, by the number in the exam's ID.  0 is for those from elsewhere. */
static int32_t ledger[STEPS + 2];
/* By the same number: the examinee has had a result of its essays. */
static bool is_out[STEPS + 2];
static int sittings, readings;
static bool is_result_promised, is_answer_promised;

#define HOLDS(condition, fault)                                                                    \
    do {                                                                                           \
        if (!(condition))                                                                          \
            ck_abort_msg("%s\n%s", fault, trace->str);                                             \
    } while (0)

static int roll(int sides)
{
    return g_rand_int_range(dice, 0, sides);
}

static int number_of(const char *id)
{
    return atoi(id + strcspn(id, "0123456789"));
}

static bool mailed(enum application_mail_id mail)
{
    for (int32_t i = 0; i < script.effects.count; i++) {
        if (script.effects.list[i].kind == APPLICATION_MAIL &&
            script.effects.list[i].mail.id == mail)
            return true;
    }
    return false;
}

static bool would_take_appeal(const char *id, const char *offer)
{
    static struct application_script trial;
    trial = script;
    g_autofree char *text = g_strdup_printf("S: appeal %s %s", id,
                                            strstr(offer, "new reading") ? "rescore" : "clerical");
    application_script_play(&trial, text);
    return trial.verdict.step == WF_APPLIED;
}

static void read_letter(const struct application_effect *effect)
{
    json_auto_t *words =
        application_letter(&script.policy, "MA-1", state, effect, script.now).arguments;
    const char *next = json_string_value(json_object_get(words, "next")),
               *offer = json_string_value(json_object_get(words, "appeal"));
    enum application_mail_id mail = effect->mail.id;
    if (mail == APPLICATION_MAIL_EXAM_FEEDBACK && !effect->attempt)
        is_out[number_of(exam->paper)] = true;
    if (mail == APPLICATION_MAIL_EXAM_COUNTED || (next && strstr(next, "we will email")))
        is_result_promised = true;
    else if ((mail == APPLICATION_MAIL_EXAM_FEEDBACK && !effect->attempt) ||
             mail == APPLICATION_MAIL_EXAM_CANCELED || mail == APPLICATION_MAIL_EXAM_UNCOUNTED ||
             mail == APPLICATION_MAIL_EXAM_CALLED_OFF)
        is_result_promised = false;
    if (mail == APPLICATION_MAIL_EXAM_APPEAL)
        is_answer_promised = true;
    else if (json_object_get(words, "appeal-ended-on"))
        is_answer_promised = exam_has_open_appeal(state);
    else if (offer)
        HOLDS(would_take_appeal(
                  effect->attempt ? state->attempts.list[effect->attempt - 1].id : exam->id, offer),
              "an appeal is offered in vain");
    HOLDS(!next || !strstr(next, "You can retake") || exam->step == EXAM_FAILED,
          "a retake is offered in vain");
}

/* What a letter promised is still being worked on, until another letter brings it or takes it back. */
static void assert_promises(void)
{
    for (int32_t i = 0; i < script.effects.count; i++) {
        if (script.effects.list[i].kind == APPLICATION_MAIL)
            read_letter(&script.effects.list[i]);
    }
    HOLDS(!is_result_promised || exam_is_under_way(exam), "a promised result never comes");
    if (exam_has_open_appeal(state))
        return;
    HOLDS(!is_answer_promised || state->state == APPLICATION_ENDORSED ||
              mailed(APPLICATION_MAIL_EXAM_FEEDBACK) || mailed(APPLICATION_MAIL_EXAM_RESCORED) ||
              mailed(APPLICATION_MAIL_EXAM_AMENDED) || exam_is_under_way(exam),
          "an appeal ended in silence");
    is_answer_promised = false;
}

static void assert_dates(const struct application_exam *was,
                         const struct application_attempts *were)
{
    wf_date today = wf_time_to_utc_date(script.now);
    HOLDS(exam->step != EXAM_OVER || was->step == EXAM_OVER || exam->result_on == today,
          "a pass has an old date");
    for (int32_t i = 0; were->count == state->attempts.count && i < were->count; i++) {
        const struct application_attempt *attempt = &state->attempts.list[i];
        if (attempt_parts_open(&were->list[i]))
            HOLDS(attempt->result_on == (attempt_parts_open(attempt) ? 0 : today),
                  "a corrected result has an old date");
    }
}

G_GNUC_PRINTF(1, 2) static bool play(const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    g_autofree char *text = g_strdup_vprintf(format, arguments);
    va_end(arguments);
    struct application_exam was = *exam;
    struct application_attempts were = state->attempts;
    bool was_endorsed = state->state == APPLICATION_ENDORSED;
    application_script_play(&script, text);
    if (script.verdict.step != WF_APPLIED)
        return false;
    g_string_append_printf(trace, "%s; ", text);
    bool is_notified =
        mailed(APPLICATION_MAIL_EXAM_CALLED_OFF) || mailed(APPLICATION_MAIL_EXAM_RESCORED);
    HOLDS(!was.attempt || was.retake_on == WF_NO_DATE || exam->retake_on != WF_NO_DATE ||
              exam->sitting_on == was.retake_on || is_notified,
          "a request ended in silence");
    HOLDS(!exam_is_under_way(&was) || exam->sitting_on >= was.sitting_on || is_notified,
          "a retake ended in silence");
    HOLDS(!was_endorsed || state->state == APPLICATION_ENDORSED ||
              (text[0] == 'S' && mailed(APPLICATION_MAIL_EXAM_CORRECTED)),
          "a revocation without staff, or in silence");
    HOLDS(!exam->hold || !exam_is_finished(exam), "a held result got out");
    for (int32_t i = 0; i < state->attempts.count; i++) {
        if (!(attempt_parts_open(&state->attempts.list[i]) & EXAM_TWO))
            is_out[number_of(state->attempts.list[i].essays)] = true;
    }
    assert_promises();
    assert_dates(&was, &were);
    return true;
}

static const char *day(wf_date date)
{
    static char text[WF_DATE_TEXT];
    wf_date_format(date, text);
    return text;
}

static int32_t *line_of(const char *id)
{
    return &ledger[number_of(id)];
}

static void score(const char *id, bool passes)
{
    int32_t *line = line_of(id);
    if (play("S: part %s %d", id, passes ? 50 : 20))
        *line = (*line & ~EXAM_ONE) | (passes ? EXAM_ONE : 0);
}

/* The registrar's row of that sitting.  Empty: it has no essays of its own. */
static struct application_attempt row_of(int number)
{
    struct application_attempt row = {0};
    if (number_of(exam->id) == number && exam_parts_in(exam) & EXAM_TWO)
        application_sum_up_attempt(exam, &row);
    for (int32_t i = 0; i < state->attempts.count; i++) {
        if (number_of(state->attempts.list[i].essays) == number)
            row = state->attempts.list[i];
    }
    return row;
}

static void read_essays(const char *id, bool passes)
{
    /* The two ranges overlap, since a high total can fail by a criterion's floor. */
    int number = number_of(id), points = (passes ? 1600 : 1400) + 100 * roll(5);
    struct application_attempt was = row_of(number);
    bool was_out = is_out[number] &= was.part_two != EXAM_OPEN || !was.number;
    if (!play("result %s %s %d %d", id, passes ? "pass" : "fail", ++readings, points))
        return;
    ledger[number] = (ledger[number] & (was_out ? EXAM_BOTH : EXAM_ONE)) | (passes ? EXAM_TWO : 0);
    struct application_attempt row = row_of(number);
    if (!row.number || !was.number)
        return;
    HOLDS(was_out || row.score_hundredths == points, "an unsent result outlasts a new reading");
    bool had_passed = was.part_two == EXAM_PASSED;
    HOLDS(passes == had_passed || !was_out ||
              row.score_hundredths == (passes ? points : was.score_hundredths),
          "a pass shows the scores of a reading that failed");
    HOLDS(!was_out || (passes && !had_passed) ||
              (row.score_hundredths >= was.score_hundredths &&
               (row.part_two == EXAM_PASSED || !had_passed)),
          "a result that went out is lowered");
    HOLDS(!row.result_on || row.first_result_on, "a result has no first day");
    HOLDS(!was.first_result_on || row.first_result_on == was.first_result_on,
          "a later reading moves the first day");
    if (row.result_on && row.score_hundredths != was.score_hundredths)
        HOLDS(row.result_on == wf_time_to_utc_date(script.now) &&
                  mailed(APPLICATION_MAIL_EXAM_FEEDBACK),
              "a changed score is not sent");
}

static void go_to(wf_date date)
{
    script.now = MAX(script.now, wf_time_from_utc_date(date) + 12 * WF_HOUR);
}

static void schedule(void)
{
    if (exam->step == EXAM_FAILED && exam->retake_parts) {
        HOLDS(play("S: sit ex%d %s", ++sittings, day(exam->retake_on)), "a request cannot be met");
    } else if (exam->step == EXAM_FAILED) {
        wf_date on = MAX(exam->retake_from, exam->sitting_on + 365);
        int first = 1 + roll(2);
        if (!play("S: retake %d 2026-03-02 %s", first, day(on)) || roll(4))
            play("S: retake %d 2026-03-02 %s", 3 - first, day(on));
        HOLDS(exam->retake_parts, "no retake can be requested");
    } else if (exam->step == EXAM_ELIGIBLE) {
        play("S: sit ex%d %s", ++sittings, exam->attempt ? day(exam->sitting_on) : "2026-03-02");
    }
    if (exam->attempt)
        go_to(exam->sitting_on);
}

static void act(void)
{
    int place = roll(state->attempts.count + 1), part = 1 + roll(2);
    const char *chosen = place < state->attempts.count ? state->attempts.list[place].id : exam->id;
    g_autofree char *id = g_strdup(chosen[0] ? chosen : "ex1");
    bool is_open = state->state == APPLICATION_EXAM_ELIGIBLE;
    bool is_in = place < state->attempts.count
                     ? attempt_parts_in(&state->attempts.list[place]) >> part & 1
                     : exam_parts_in(exam) >> part & 1;
    switch ("sssspppeeerrruuvmcahxy"[roll(22)]) {
    case 's':
        schedule();
        break;
    case 'p':
        score(id, !roll(3));
        break;
    case 'e':
        play("S: essay %s", id);
        break;
    case 'r':
        read_essays(id, !roll(4));
        break;
    case 'u':
        if (play("S: unpart %s %d", id, part))
            *line_of(id) &= ~(1 << part);
        else
            HOLDS(!is_open || !is_in || !exam->id[0], "a part cannot be taken back");
        break;
    case 'v':
        if (play("V: unpart %s %d", id, part))
            *line_of(id) &= ~(1 << part);
        break;
    case 'm':
        play("S: miss %s", id);
        break;
    case 'c':
        HOLDS(play("S: unretake") ||
                  (!exam->retake_parts && !exam_is_unsat_retake(exam, &state->attempts)),
              "a retake cannot be called off");
        break;
    case 'a':
        play("S: appeal %s clerical", id);
        break;
    case 'h':
        play("S: withhold %s %s", roll(3) ? "no" : "yes", day(MAX(exam->sitting_on, 0)));
        break;
    case 'x':
        go_to(MAX(exam->sitting_on, 0) + 1);
        if (play("S: record %d %s", 1 << part,
                 exam->attempt ? day(exam->sitting_on + 1) : "2026-03-01"))
            ledger[0] |= 1 << part;
        break;
    default:
        while (play("S: unrecord"))
            ledger[0] = 0;
    }
}

/* Answers one thing that the exam waits for.  False: there is none. */
static bool do_chore(void)
{
    for (int32_t i = 0; i < state->attempts.count; i++) {
        const struct application_attempt *attempt = &state->attempts.list[i];
        if (attempt_parts_owed(attempt))
            return play("S: miss %s", attempt->id);
        if (attempt_lacks_essays(attempt))
            return play("S: essay %s", attempt->id);
        if (attempt_parts_open(attempt) || attempt->is_appealed) {
            read_essays(attempt->paper + 1, false);
            return true;
        }
    }
    if (exam->appealed_on || (exam->paper[0] && exam->part_two == EXAM_OPEN)) {
        read_essays(exam->paper + 1, false);
        return true;
    }
    if (!exam_is_under_way(exam))
        return false;
    return exam->hold ? play("S: withhold no %s", day(exam->sitting_on))
                      : play("S: miss %s", exam->id);
}

static void assert_passes(void)
{
    int32_t entered = 0, kept = 0;
    for (int i = 0; i <= sittings; i++)
        entered |= ledger[i];
    for (int32_t i = 0; i < state->attempts.count; i++)
        kept |= attempt_passes(&state->attempts.list[i]);
    HOLDS((entered | exam_parts_to_pass(exam)) == EXAM_BOTH, "a pass rests on nothing");
    HOLDS(!(kept & exam_parts_to_pass(exam)), "an earlier pass does not count");
    HOLDS(state->state != APPLICATION_ENDORSED || !exam_parts_to_pass(exam),
          "an endorsement rests on nothing");
    HOLDS(!exam->attempt || exam->attempt == state->attempts.count + 1, "attempts are miscounted");
}

START_LOOP_TEST(no_act_leads_to_a_dead_end, 0, 6)
{
    application_script_open(&script);
    trace = g_string_new(NULL);
    dice = g_rand_new();
    for (guint32 seed = (guint32)_i; seed < WALKS; seed += 6) {
        g_rand_set_seed(dice, seed);
        g_string_printf(trace, "seed %u: ", seed);
        memset(ledger, 0, sizeof ledger);
        memset(is_out, 0, sizeof is_out);
        sittings = 1, readings = 0;
        is_result_promised = is_answer_promised = false;
        application_script_reset(&script);
        application_script_play(&script, "in exam-eligible; sit");
        for (int step = 0; step < STEPS; step++) {
            script.now += WF_DAY;
            act();
            assert_passes();
        }
        for (int chores = 0; state->state != APPLICATION_ENDORSED && do_chore(); chores++)
            HOLDS(chores < STEPS, "the chores never end");
        assert_passes();
        HOLDS(state->state == APPLICATION_ENDORSED ||
                  (exam_parts_to_pass(exam) && !exam_is_under_way(exam) &&
                   !exam_awaits_reading(state)),
              "a dead end");
    }
    g_rand_free(dice);
    g_string_free(trace, true);
    application_script_close(&script);
}
END_TEST

TEST_MAIN("walks", .timeout = 60);
