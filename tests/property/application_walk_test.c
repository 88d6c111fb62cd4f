/* links: intake_kit wf_intake wf_intake_core wf_policy wf_wire wf_base wf_port */
/* Random lives of applications: whatever comes in whatever order, the state holds, what is stored is the
 * state, numbers only grow, and nobody gets mail without a cause. */
#include "application_codec.h"
#include "application_exam.h"
#include "application_script.h"
#include "check_main.h"
#include "requirements_core.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { LIVES = 300, WALKS = LIVES / WF_FEWER, STEPS = 120 };

static const char *const words[] = {
    "register", "register MHM_P", "register FA Two", "register FS Row", "register ERS",
    "register FA Quarter", "transfer FA One Two", "category FS", "category FA 2", "lives US-QA",
    "lives US-QC MA-0", "was provider s1 MHM_C 2015-01-01", "was provider s1",
    "was applicant p1 FA 2015-01-01 - Two", "was rater r1 FS 2015-01-01 2020-01-01",
    "training t3 1500 giving", "B: register", "advisor a1", "advisor v1", "fee",
    "fee pay2 processing 10000", "education edu1", "work w1", "training t1", "training t2 500 dei",
    "rsc x1 s1", "rsc x2 v2", "drop t1", "transcript edu1", "ethics", "agreement",
    "rater r1 supervisor endorsed", "rater r2 teacher", "rater r3 provider", "rater v1", "rater p1",
    "replace r1 r2", "replace r2 r4", "vet r2", "waive r1", "waive r2 no", "submit", "submit",
    "amend", "amend", "withdraw", "assign v1", "assign v2", "assign r1", "unassign v1",
    "decide v1 approve", "decide v2 approve", "decide v1 more", "decide v2 defer", "sit", "part",
    "miss", "withhold", "withhold no", "unpart ex1 2", "S: record", "S: unrecord", "part ex1 40",
    "essay", "result", "result ex1 fail", "retake", "appeal", "known r1", "known r2", "known r1",
    "report 1", "report 2", "report 1 bounced", "report 2 declined", "report 1 expired", "member",
    "member none", "enrolled v1", "enrolled v2", "enrolled v1 no", "mail bounced", "mail sent",
    "tick", "tick", "B: ethics", "return FA", "import FA", "received r5 teacher", "unpay", "refund",
    "undecide", "undecide v2", "reopen", "unpart", "extend", "extend 2028-06-30", "except",
    "except x2 - t1", "unexcept", "S: register", "S: rule approve", "S: rule more",
    "S: review approve", "S: review defer v2", "S: undo", "S: undo none v1", "S: recall",
    "looked tick", "dismiss", "dismiss a1", "S: record", "S: record 2", "S: unrecord", "S: nudge",
    "S: advise", "S: advise a1 3 two", "S: advise a1 0 -", "S: resend", "S: discount", "S: role",
    "S: restore", "S: drop t1", "S: unextend", "S: assign v2", "S: submit", "X: rule defer",
    "sanction force", "former statement", "answer", "answer", "answer force", "against 1", "active",
    "undecide -", "objected r6",
    /* the likely way on, so that walks get far */
    "register", "register", "ethics", "agreement", "fee", "training t1", "member",
    "rater r1 supervisor endorsed", "report 1", "submit", "assign v1", "enrolled v1",
    "decide v1 more", "decide v1 defer"};
enum { WORDS = sizeof words / sizeof words[0] };

/* Where walks begin: a life from its first event seldom gets far by chance. */
static const char *const scenes[] = {
    "in none",
    "in registered",
    "in submitted",
    "in under-review",
    "in exam-eligible",
    "advised",
    "split",
    "scoring",
    "failed two",
    "in exam-eligible; sit; withhold",
    "waiting",
    "contested",
    "slowly; in endorsed",
    "in emerging",
    "register FA Quarter; lives US-QA; ready; lives US-QA; submit"};
enum { SCENES = sizeof scenes / sizeof scenes[0] };

static uint64_t random_next(uint64_t *seed)
{
    *seed = *seed * 6364136223846793005u + 1442695040888963407u;
    return *seed >> 33;
}

static void say(char *trace, size_t size, const char *word)
{
    size_t used = strlen(trace);
    if (used + strlen(word) + 3 < size)
        (void)snprintf(trace + used, size - used, "%s; ", word);
}

static int32_t count_mails(const struct application_effects *effects, bool *told)
{
    int32_t mails = 0;
    *told = false;
    for (int32_t i = 0; i < effects->count; i++) {
        mails += effects->list[i].kind == APPLICATION_MAIL;
        *told |= effects->list[i].kind == APPLICATION_SEND_OUTCOME;
    }
    return mails;
}

static bool has_outcome(const struct application_effects *effects, enum intake_outcome outcome)
{
    bool has = false;
    for (int32_t i = 0; i < effects->count; i++)
        has |= effects->list[i].kind == APPLICATION_SEND_OUTCOME &&
               effects->list[i].outcome.id == outcome;
    return has;
}

/* What is written and read again is the same, field by field. */
static void assert_stored(const struct application_state *state, const char *trace)
{
    struct wf_fields once = {0};
    struct wf_fields twice = {0};
    struct wf_error error = {0};
    static struct application_state room;
    struct application_state *read = memset(&room, 0, sizeof room);
    application_write(state, &once);
    ck_assert_msg(application_read(&once, read, &error) == 0, "%s\n%s", error.text, trace);
    application_write(read, &twice);
    ck_assert_uint_eq(once.count, twice.count);
    for (size_t i = 0; i < once.count; i++) {
        ck_assert_uint_eq(once.rows[i].value.length, twice.rows[i].value.length);
        ck_assert_msg(memcmp(once.rows[i].value.data, twice.rows[i].value.data,
                             once.rows[i].value.length) == 0,
                      "field %.*s\n%s", (int)once.rows[i].name.length, once.rows[i].name.data,
                      trace);
    }
    /* Replay equals live: the next decision is the same from what was stored. */
    ck_assert_msg(memcmp(read, state, sizeof *read) == 0, "stored state differs after\n%s", trace);
    wf_fields_fini(&once);
    wf_fields_fini(&twice);
}

/* Raters whom no email reached, and of whom the applicant has yet to hear. */
static int32_t unreached(const struct application_state *state)
{
    int32_t count = 0;
    for (int32_t i = 0; i < state->rater_count; i++)
        count += state->raters[i].notify_at != 0;
    return count;
}

/* The same review again may have other words, which the plan keeps. */
static bool is_review(const char *trace)
{
    const char *last = strrchr(trace, ':');
    return last && strncmp(last, ": review", strlen(": review")) == 0 &&
           strchr(last, ';')[2] == '\0';
}

/* Grants and sanctions. */
static void assert_grants(const struct application_script *script,
                          const struct application_state *before, const char *trace)
{
    const struct application_state *after = &script->state;
    bool grants = after->grant.asked != before->grant.asked ||
                  has_outcome(&script->effects, INTAKE_OUTCOME_EXAM_ELIGIBLE);
    bool announces = has_outcome(&script->effects, INTAKE_OUTCOME_ENDORSED) ||
                     has_outcome(&script->effects, INTAKE_OUTCOME_EMERGING);
    ck_assert_msg(!grants || requirements_bar(after) == SANCTION_NONE,
                  "a grant under a sanction\n%s", trace);
    ck_assert_msg(!grants || before->notified_bar == SANCTION_NONE, "a grant without a hold\n%s",
                  trace);
    ck_assert_msg(!announces || (before->grant.is_awaited && !after->grant.is_awaited),
                  "an endorsement that the standing has not confirmed\n%s", trace);
}

/* Each of these waits is on the registrar's Today, at once or after a time. */
static bool is_watched(const struct application_exam *exam)
{
    return exam->owed_on || (exam->ready_on && exam->hold) ||
           (exam->paper[0] && exam->part_two == EXAM_OPEN) || exam_is_appealed(exam) ||
           exam->retake_parts || (exam->step == EXAM_SCORING && exam->appealed_on);
}

static void assert_exam(const struct application_script *script, const char *trace)
{
    const struct application_state *after = &script->state;
    ck_assert_msg(after->state != APPLICATION_EXAM_ELIGIBLE || !exam_is_under_way(&after->exam) ||
                      after->due == 0,
                  "a deadline runs while the wait is ours\n%s", trace);
    ck_assert_msg(!after->exam.hold || !(exam_is_finished(&after->exam) ||
                                         has_outcome(&script->effects, INTAKE_OUTCOME_EXAM_PART)),
                  "a held result got out\n%s", trace);
}

static void assert_step(const struct application_script *script,
                        const struct application_state *before, const char *trace)
{
    const struct application_state *after = &script->state;
    const char *broken = "";
    bool told = false;
    int32_t mails = count_mails(&script->effects, &told);
    wf_time due = application_public_deadline(after);
    ck_assert_msg(!after->pending.kind ||
                      application_next_deadline(&script->policy, after) ==
                          (after->pending.look == LOOK_ASKED ? WF_NEVER : after->pending.until),
                  "a deadline during a hold\n%s", trace);
    ck_assert_msg(application_is_valid(after, &broken), "%s\n%s", broken, trace);
    ck_assert_msg(!script->effects.overflow, "too many effects\n%s", trace);
    ck_assert_msg(script->verdict.step == WF_APPLIED || script->effects.count == 0,
                  "effects without a change\n%s", trace);
    ck_assert_msg(script->verdict.step == WF_APPLIED || memcmp(before, after, sizeof *before) == 0,
                  "a change without being applied\n%s", trace);
    assert_grants(script, before, trace);
    bool corrected = has_outcome(&script->effects, INTAKE_OUTCOME_CORRECTED);
    ck_assert_msg(!application_state_is_final(before->state) || before->state == after->state ||
                      corrected || before->grant.is_awaited,
                  "an end that did not last\n%s", trace);
    ck_assert_msg(script->verdict.step != WF_APPLIED || script->effects.count > 0 ||
                      memcmp(before, after, sizeof *before) != 0 || is_review(trace),
                  "an event without effect or answer\n%s", trace);
    bool lacks_transfer = after->registration.transfer_from[0] &&
                          (has_outcome(&script->effects, INTAKE_OUTCOME_EVENT_REFUSED) ||
                           before->span_count != after->span_count);
    /* A new advisor and the applicant each get a letter. */
    int is_about_someone = strcmp(before->advisor, after->advisor) != 0
                               ? 2
                               : has_outcome(&script->effects, INTAKE_OUTCOME_RATING_CHANGED);
    ck_assert_msg(
        mails == 0 || corrected || before->owes_welcome != after->owes_welcome ||
            before->notified_bar != after->notified_bar ||
            before->bar_letter_at > after->bar_letter_at ||
            before->no_transfer_at > after->no_transfer_at ||
            before->grant.is_awaited != after->grant.is_awaited ||
            mails <= is_about_someone + lacks_transfer + (before->nudged_at != after->nudged_at) +
                         (before->advice_at != after->advice_at) +
                         (after->fee_count > before->fee_count) +
                         (before->remind_at > after->remind_at) + unreached(before) -
                         unreached(after) ||
            (told && (before->state != after->state || before->emerging != after->emerging ||
                      before->round != after->round || before->state == APPLICATION_SUBMITTED ||
                      before->exam.step >= EXAM_SCHEDULED ||
                      has_outcome(&script->effects, INTAKE_OUTCOME_EXAM_RESULT))),
        "mail without a cause\n%s", trace);
    ck_assert_msg(due == WF_NEVER || after->form.notify_by != 0 || after->early_count > 0 ||
                      unreached(after) > 0 || after->state == APPLICATION_HELD ||
                      after->state == APPLICATION_REGISTERED || after->emerging ||
                      after->state == APPLICATION_SUBMITTED ||
                      after->state == APPLICATION_EXAM_ELIGIBLE,
                  "a deadline where none is promised\n%s", trace);
    ck_assert_msg(due != WF_NEVER ||
                      (after->state != APPLICATION_HELD && after->state != APPLICATION_REGISTERED &&
                       after->state != APPLICATION_EMERGING &&
                       after->state != APPLICATION_EXAM_ELIGIBLE) ||
                      is_watched(&after->exam) ||
                      (after->exam.step == EXAM_OVER &&
                       (requirements_bar(after) != SANCTION_NONE || after->pending.kind)),
                  "no deadline where one is promised\n%s", trace);
    if (before->state == APPLICATION_NONE || before->state == APPLICATION_HELD)
        return;
    ck_assert_msg(
        after->entry_count >= before->entry_count && after->rater_count >= before->rater_count &&
            after->reviewer_count >= before->reviewer_count && after->round >= before->round,
        "a number that shrank\n%s", trace);
}

START_LOOP_TEST(a_random_life_holds, 0, WALKS)
{
    struct application_script script;
    struct application_event event;
    struct application_state *before = calloc(1, sizeof *before);
    uint64_t seed = (uint64_t)_i * 7919 + 1;
    char trace[8000] = "";
    ck_assert_ptr_nonnull(before);
    application_script_open(&script);
    application_script_play(&script, scenes[_i % SCENES]);
    say(trace, sizeof trace, scenes[_i % SCENES]);
    for (int step = 0; step < STEPS; step++) {
        const char *word = words[random_next(&seed) % WORDS];
        if (random_next(&seed) % 10 == 0)
            script.now += (wf_time)(random_next(&seed) % 20) * WF_DAY;
        say(trace, sizeof trace, word);
        *before = script.state;
        ck_assert(application_script_event(&script, word, &event));
        application_script_step(&script, &event);
        assert_step(&script, before, trace);
        assert_exam(&script, trace);
        assert_stored(&script.state, trace);
    }
    application_script_close(&script);
    free(before);
}
END_TEST

/* The walks must get somewhere, or they prove little. */
START_TEST(walks_reach_every_state)
{
    static bool reached[APPLICATION_STATE_COUNT];
    struct application_script script;
    struct application_event event;
    application_script_open(&script);
    for (int walk = 0; walk < LIVES; walk++) {
        uint64_t seed = (uint64_t)walk * 7919 + 1;
        application_script_reset(&script);
        application_script_play(&script, scenes[walk % SCENES]);
        reached[script.state.state] = true;
        for (int step = 0; step < STEPS; step++) {
            const char *word = words[random_next(&seed) % WORDS];
            if (random_next(&seed) % 10 == 0)
                script.now += (wf_time)(random_next(&seed) % 20) * WF_DAY;
            ck_assert(application_script_event(&script, word, &event));
            application_script_step(&script, &event);
            reached[script.state.state] = true;
        }
    }
    for (int state = 0; state < APPLICATION_STATE_COUNT; state++)
        ck_assert_msg(reached[state], "no walk reached %s",
                      application_state_name((enum application_state_id)state));
    application_script_close(&script);
}
END_TEST

TEST_MAIN("walks", .timeout = 60);
