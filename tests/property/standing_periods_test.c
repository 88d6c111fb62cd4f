/* links: periods_kit standing_kit ratings_kit wf_renewal wf_intake_core wf_policy wf_wire wf_base */
/* Stories of acts, backdated acts, waits, and Undos: all short ones, and longer ones that are drawn.  After each act:
 *
 * 1. No period begins after it ends.
 * 2. The registry's row and intake's last period equal standing_last_period().
 * 3. The act's Undo on the same day leaves the row and intake's periods as they were.
 * 4. On one endorsement, the status and the active days equal those of period_model.h.
 * 5. No Undo gets around a sanction.
 * 6. A planned change equals the same act entered on its day.
 * 7. Ending emerging status never ends a full endorsement.
 *
 * Only 3 and 4 excuse a story, and only one with an Undo and at least four acts, or with a grant under a death that is
 * undone.  The test prints how many.  STORIES=1 prints each. */
#include "check_main.h"
#include "period_copies.h"
#include "period_model.h"
#include "standing_rules.h"
#include "standing_script.h"
#include "standing_service.h"

#include <glib.h>
#include <stdio.h>

enum { ALL_UP_TO = 3, DRAWN = 1500, DRAWN_ACTS = 7, DAYS_APART = 10, BACKDATED = 25 };

/* '=' is today, '<' a day that passes the last two acts, '>' one after the next two, '!' the day of the last new grant, and
 * '~' the last day that a renewal was on time.  Commas part the events of one act, and the first of them decides
 * whether it is taken. */
#define ALL_FACTS(on)                                                                              \
    ",ethics on " on ",attest on " on ",hours h" on " training 45 dei rsc 24 by MHM_C " on ".." on
static const struct act {
    const char *words;
    enum change_kind adds, removes;
    const char *undo;
    bool is_beyond_model;
} acts[] = {{"grant asked app a=", CHANGE_GRANTED, .undo = "no-grant on ="},
            {"grant asked app a= endorsed <", CHANGE_GRANTED, .undo = "no-grant on <"},
            {"return" ALL_FACTS("=") ",fee reinstatement 150 p=", CHANGE_RETURNED,
             .undo = "no-change return"},
            {"leave >", CHANGE_LEAVE, .undo = "no-change leave"},
            {"leave > on <", CHANGE_LEAVE, .undo = "no-change leave"},
            {"retire", CHANGE_EMERITUS, .undo = "no-change retirement"},
            {"retire on <", CHANGE_EMERITUS, .undo = "no-change retirement"},
            {"sanction", CHANGE_SANCTION, .undo = "no-change sanction"},
            {"sanction on <", CHANGE_SANCTION, .undo = "no-change sanction"},
            {"lift", CHANGE_LIFT, .undo = "no-change lift"},
            {"end resignation", CHANGE_ENDED, .undo = "no-end resignation"},
            {"end resignation on <", CHANGE_ENDED, .undo = "no-end resignation"},
            {"end death on <", CHANGE_DIED, .undo = "no-end death"},
            {.words = "submit on ~" ALL_FACTS("~") ",fee renewal 90 p= on ~"},
            {.words = "wait"},
            {"no-grant on !", .removes = CHANGE_GRANTED},
            {"no-change return", .removes = CHANGE_RETURNED},
            {"no-change leave", .removes = CHANGE_LEAVE},
            {"no-change retirement", .removes = CHANGE_EMERITUS},
            {"no-change sanction", .removes = CHANGE_SANCTION},
            {"no-change lift", .removes = CHANGE_LIFT},
            {"no-end resignation", .removes = CHANGE_ENDED},
            {"no-end death", .removes = CHANGE_DIED},
            {"grant FA asked app a=", .undo = "no-grant FA on =", .is_beyond_model = true},
            {"archive", .is_beyond_model = true},
            {"archive staff", .is_beyond_model = true},
            {"unarchive", .is_beyond_model = true},
            {"transfer VAIMH", .undo = "move back", .is_beyond_model = true},
            {"transfer VAIMH on 2021-01-01", .is_beyond_model = true},
            {"move back", .is_beyond_model = true},
            {"grant transferred out-of VAIMH endorsed 2020-03-01 moved <",
             .undo = "transfer VAIMH undone", .is_beyond_model = true},
            {"import FA i1 endorsed 2019-05-01 until >,release i1", .undo = "no-import i1",
             .is_beyond_model = true},
            {"import MHS i2 endorsed 2015-05-01 until 2026-10-31 lapsed", .undo = "no-import i2",
             .is_beyond_model = true},
            {"order,audit no,audit no", .is_beyond_model = true},
            {"no-change result", .is_beyond_model = true},
            {"take over", .is_beyond_model = true},
            {.words = "upgrade"}};

/* All that an act changes, so that the walk can go back. */
static struct story {
    struct standing state;
    struct copies copies;
    struct changes changes;
    wf_date today;
    wf_time stepped_at;
    int act_count;
    bool has_undo, is_beyond_model, has_grant_under_death;
    bool
        is_only_emerging; /* its last period began with an emerging approval, and has had no full one */
    char words[1024];
} story;
static struct standing other_record; /* the end of an earlier story, which "take over" joins */
static struct {
    long stories, excused, under_death;
} counted;
static GHashTable *taken; /* the acts that some story has */

/* ---- playing ---- */

static void expect(bool is_so, const char *what)
{
    if (!is_so)
        ck_abort_msg("%s:%s", what, story.words);
}

static void follow_step(const struct standing_event *event, wf_time now)
{
    static struct standing_service service;
    static struct wf_plan plan;
    struct wf_error error = {0};
    const struct standing_designation *was = story.state.designations, *is = state.designations;
    service.policy = policy;
    plan_recorder_begin(&plan, now, 1);
    expect(standing_plan(&service, &story.state, event, wf_applied(), &state, &effects, &plan,
                         &error) == 0,
           error.text);
    copies_follow(&story.copies, &plan);
    plan_recorder_end(&plan);
    if (event->kind == STANDING_ON_TICK && is->status == STANDING_IS_LAPSED &&
        was->status != is->status)
        model_add(&story.changes, is->overdue ? CHANGE_MISSED : CHANGE_LEAVE_OVER, is->since);
    if (was->overdue && is->last.due == was->term.due)
        model_remove(&story.changes, CHANGE_MISSED);
    if (event->kind == STANDING_ON_GRANTED || event->kind == STANDING_ON_JOINED)
        story.is_only_emerging = event->kind == STANDING_ON_GRANTED && event->grant.is_emerging &&
                                 (story.is_only_emerging || was->status != STANDING_IS_ACTIVE);
    story.state = state;
    story.stepped_at = now;
    const char *fault = copies_fault(&story.copies);
    expect(fault == NULL, fault);
}

static void go_back_to(const struct story *saved)
{
    story = *saved;
    state = saved->state;
}

static void pass_days(int32_t days)
{
    struct standing_event tick = event_of(STANDING_ON_TICK, NULL);
    story.today += days;
    wf_time noon = wf_time_from_utc_date(story.today) + 17 * WF_HOUR, due;
    for (int count = 0; (due = standing_next_deadline(&policy, &state)) <= noon; count++)
        expect(count < 100 && step(&tick, MAX(due, story.stepped_at)).step == WF_APPLIED,
               "a deadline stays");
}

static wf_date day_of(char sign)
{
    wf_date granted_on = 0;
    for (size_t i = 1; i < story.changes.count; i++)
        granted_on =
            story.changes.list[i].kind == CHANGE_GRANTED ? story.changes.list[i].on : granted_on;
    return sign == '<'   ? story.today - BACKDATED
           : sign == '>' ? story.today + BACKDATED
           : sign == '!' ? granted_on
           : sign == '~' ? MIN(story.today, state.designations[0].term.due)
                         : story.today;
}

static bool take_over(wf_time now)
{
    struct standing_event event = event_of(STANDING_ON_JOINED, NULL);
    (void)g_strlcpy(event.join.ended_person, "p2", sizeof event.join.ended_person);
    event.join.ended = &other_record;
    return other_record.phase_since <= story.today && step(&event, now).step == WF_APPLIED;
}

/* The Undo of a transfer, which the other association sends for each endorsement. */
static bool move_back(const char *today)
{
    bool is_back = false;
    FOR_EACH_OF (one, &state, THOSE(each, &state, standing_has_moved(each))) {
        struct standing_event event = event_of(STANDING_ON_GRANTED, today);
        event.category = one->category;
        event.grant.endorsed_on = one->endorsed_on;
        event.grant.is_transfer = event.is_undone = true;
        is_back |= step(&event, noon(today)).step == WF_APPLIED;
    }
    return is_back;
}

/* Format 8 did not store which period intake was told of. */
static bool store_as_format_8(struct copies *copies)
{
    for (int32_t i = 0; i < copies->standing_count; i++)
        copies->standings[i].held_from = 0;
    return true;
}

/* Returns false if the first event was not applied. */
static bool play(const char *words)
{
    char today[WF_DATE_TEXT], text[WF_DATE_TEXT], told[400];
    g_auto(GStrv) events = g_strsplit(words, ",", 0);
    wf_date_format(story.today, today);
    for (char **event = events; *event; event++) {
        g_autoptr(GString) filled = g_string_new("");
        for (const char *sign = *event; *sign; sign++) {
            wf_date_format(day_of(*sign), text);
            g_string_append_len(filled, strchr("=<>!~", *sign) ? text : sign,
                                strchr("=<>!~", *sign) ? -1 : 1);
        }
        if (event == events)
            (void)g_snprintf(strchr(story.words, '\0'), 80, " %s %s;", today, filled->str);
        if (strcmp(words, "wait") == 0)
            return pass_days(2 * BACKDATED), true;
        if (strcmp(words, "take over") == 0)
            return take_over(noon(today));
        if (strcmp(words, "move back") == 0)
            return move_back(today);
        if (strcmp(words, "upgrade") == 0)
            return store_as_format_8(&story.copies);
        script_act(filled->str, today);
        script_tell(told, sizeof told);
        if (event == events && !g_str_has_prefix(told, "applied"))
            return false;
    }
    return true;
}

/* ---- the invariants ---- */

/* Returns false for a story that is excused, which then ends. */
static bool holds(bool is_so, const char *what)
{
    if (is_so)
        return true;
    expect(story.has_undo && (story.act_count >= 4 || story.has_grant_under_death), what);
    *(story.act_count >= 4 ? &counted.excused : &counted.under_death) += 1;
    if (getenv("STORIES"))
        (void)printf("%s:%s\n", what, story.words);
    return false;
}

static bool agrees_with_model(void)
{
    struct history history = model_fold(&story.changes);
    if (!holds(history.status == state.designations[0].status, "the model has another status"))
        return false;
    for (wf_date on = day("2026-06-01"); on <= story.today + 1; on++) {
        if (model_is_active_on(&history, on) != copies_count_day(&story.copies, 0, on))
            return holds(false, "the model has other days");
    }
    return true;
}

static bool is_undone_at_once(const struct act *act, const struct story *before)
{
    static struct story after;
    after = story;
    story.has_undo = true;
    story.act_count++;
    bool is_so = !play(act->undo) || holds(copies_have_same_days(&story.copies, &before->copies),
                                           "its Undo moves days");
    go_back_to(&after);
    return is_so;
}

static bool is_undo(const struct act *act)
{
    return g_str_has_prefix(act->words, "no-") || strcmp(act->words, "unarchive") == 0;
}

static void keeps_sanction(const struct act *act, const struct standing *before)
{
    unsigned free_ones = STANDING_BIT(ACTIVE) | STANDING_BIT(ON_LEAVE) | STANDING_BIT(EMERITUS);
    bool is_barred = before->phase == STANDING_SANCTIONED || before->lifted_on != 0;
    if (is_undo(act) && act->removes != CHANGE_SANCTION && is_barred)
        expect((standing_with_status(&state, free_ones) &
                ~standing_with_status(before, free_ones)) == 0,
               "an Undo gets around a sanction");
}

/* Plays one more act, and checks the story.  Returns false if it cannot go on from there. */
static bool go_on(const struct act *act)
{
    static struct story before;
    pass_days(DAYS_APART);
    before = story;
    /* A second death only corrects the date of the first. */
    if ((act->adds == CHANGE_DIED && state.died_on != 0) || !play(act->words) ||
        (act->adds == CHANGE_RETURNED && state.cycle.due == 0))
        return false;
    counted.stories++;
    (void)g_hash_table_add(taken, (void *)act);
    story.act_count += strcmp(act->words, "upgrade") != 0;
    story.has_undo |= is_undo(act);
    story.is_beyond_model |= act->is_beyond_model;
    story.has_grant_under_death |= act->adds == CHANGE_GRANTED && state.died_on != 0;
    model_remove(&story.changes, act->removes);
    if (act->adds != CHANGE_NONE)
        model_add(&story.changes, act->adds, day_of(strchr(act->words, '<') ? '<' : '='));
    keeps_sanction(act, &before.state);
    return (story.is_beyond_model || agrees_with_model()) &&
           (act->undo == NULL || is_undone_at_once(act, &before));
}

/* ---- the walk ---- */

/* The renewal is due on December 31.  A wait, or the fourth act, passes the lapse. */
static void begin(void)
{
    story = (struct story){.today = day("2026-11-25")};
    taken = taken != NULL ? taken : g_hash_table_new(NULL, NULL);
    on_step = follow_step;
    script_play(
        "at CT-AIMH; 2026-03-01 grant asked endorsed 2022-06-01; 2026-03-01 member 2035-06-30");
    model_add(&story.changes, CHANGE_GRANTED, day("2022-06-01"));
    other_record = state;
}

static void tell_counts(void)
{
    (void)printf("%ld stories; excused: %ld with an Undo and at least four acts, %ld with a grant "
                 "under a death\n",
                 counted.stories, counted.excused, counted.under_death);
}

/* Calls `at_each` after each story, and then goes on from that story. */
// NOLINTNEXTLINE(misc-no-recursion): `depth` limits it.
static void walk_all(const struct act *from, size_t count, int depth, void (*at_each)(void))
{
    g_autofree struct story *saved = g_memdup2(&story, sizeof story);
    if (at_each != NULL)
        at_each();
    for (const struct act *act = from; depth > 0 && act < from + count; act++) {
        go_back_to(saved);
        if (go_on(act))
            walk_all(from, count, depth - 1, at_each);
    }
}

START_TEST(every_short_story_keeps_its_days)
{
    begin();
    walk_all(acts, G_N_ELEMENTS(acts), ALL_UP_TO, NULL);
    tell_counts();
    for (size_t i = 0; i < G_N_ELEMENTS(acts); i++)
        ck_assert_msg(g_hash_table_contains(taken, &acts[i]), "never taken: %s", acts[i].words);
}
END_TEST

START_TEST(longer_stories_keep_their_days)
{
    static struct story start, saved;
    g_autoptr(GRand) dice = g_rand_new_with_seed(1);
    begin();
    start = story;
    for (int n = 0; n < DRAWN; n++) {
        /* Every other story stays within the model. */
        for (int tries = 0; tries < 4 * DRAWN_ACTS && story.act_count < DRAWN_ACTS; tries++) {
            const struct act *act = &acts[g_rand_int_range(dice, 0, G_N_ELEMENTS(acts))];
            saved = story;
            if ((act->is_beyond_model && n % 2 == 0) || !go_on(act))
                go_back_to(&saved);
            if (story.act_count == 2)
                other_record = state;
        }
        go_back_to(&start);
    }
    tell_counts();
}
END_TEST

/* It has more acts than the stories that are all played. */
START_TEST(the_undo_of_a_leave_that_ran_out_keeps_a_lifted_sanction)
{
    static const char *const steps[] = {"leave >", "wait", "sanction", "lift", "no-change leave"};
    begin();
    for (size_t i = 0; i < G_N_ELEMENTS(steps); i++) {
        const struct act *act = acts;
        while (strcmp(act->words, steps[i]) != 0)
            act++;
        ck_assert_msg(go_on(act), "%s", story.words);
    }
    ck_assert_int_eq(state.designations[0].status, STANDING_IS_SANCTIONED);
}
END_TEST

static long compared;

static void compare_plans(void)
{
    static const char *const changes[] = {"leave 2027-12-01", "retire", "end resignation"};
    static struct story saved, planned;
    saved = story;
    for (size_t i = 0; i < G_N_ELEMENTS(changes); i++) {
        g_autofree char *ahead = g_strconcat(changes[i], " on > by-staff", NULL);
        g_autofree char *on_its_day = g_strconcat(changes[i], " by-staff", NULL);
        go_back_to(&saved);
        if (!play(ahead))
            continue;
        expect(copies_have_same_days(&story.copies, &saved.copies), "a plan is read as a status");
        pass_days(BACKDATED);
        planned = story;
        go_back_to(&saved);
        pass_days(BACKDATED);
        (void)play(on_its_day);
        expect(copies_have_same_days(&story.copies, &planned.copies) &&
                   state.phase == planned.state.phase &&
                   state.leave_until == planned.state.leave_until &&
                   state.designations[0].status == planned.state.designations[0].status,
               "the planned change differs");
        compared++;
    }
}

START_TEST(a_planned_change_equals_the_act_on_its_day)
{
    begin();
    walk_all(acts, G_N_ELEMENTS(acts), 2, compare_plans);
    ck_assert_int_gt(compared, 100);
}
END_TEST

static void end_emerging_status(void)
{
    const struct story before = story;
    (void)play("archive by-application app e1");
    if (before.is_only_emerging)
        expect(state.designations[0].status != STANDING_IS_ACTIVE, "emerging status goes on");
    else if (before.state.designations[0].status == STANDING_IS_ACTIVE)
        expect(copies_have_same_days(&story.copies, &before.copies), "a full endorsement ends");
    compared += before.is_only_emerging;
}

START_TEST(the_end_of_emerging_status_spares_a_full_endorsement)
{
    static const struct act approvals[] = {
        {"grant asked emerging app e1", .is_beyond_model = true},
        {"grant asked app e1", .is_beyond_model = true},
        {"grant asked app a=", .is_beyond_model = true},
        {"grant transferred out-of VAIMH endorsed 2020-03-01 moved <", .is_beyond_model = true},
        {"end resignation", .is_beyond_model = true},
        {"take over", .is_beyond_model = true},
        {.words = "wait"}};
    begin();
    walk_all(approvals, G_N_ELEMENTS(approvals), 4, end_emerging_status);
    ck_assert_int_gt(compared, 10);
}
END_TEST

TEST_MAIN("periods", .shared_fixture = add_tests_of_standing, .timeout = 120);
