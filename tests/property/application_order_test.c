/* links: intake_kit wf_intake_core wf_policy wf_base */
/* The same facts give the same right decision: whatever their order and delay, a complete application is submitted
 * on the day of its form.  Where one event replaces another, the order of receipts decides. */
#include "application_trial.h"
#include "check_main.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { ORDERS = 60 };

/* Also what the category does not need, so that something is left to come when the form is enough already. */
static const char *const beyond[] = {"training t8 700 imh 2024-05-01",
                                     "education e8 bachelor 2001-06-30", "transcript e8 official",
                                     "fee pay8 processing 100 USD 2026-02-01"};
static const struct {
    const char *association;
    int32_t category;
} files[] = {{"MassAIMH", FA}, {"MassAIMH", FS},    {"SCIMHA", MHS},
             {"MI-AIMH", FS},  {"MassAIMH", MHM_C}, {"First3Years", FS}};
enum { FILES = sizeof files / sizeof files[0], BEYOND = sizeof beyond / sizeof beyond[0] };

static uint64_t random_next(uint64_t *seed)
{
    *seed = *seed * 6364136223846793005u + 1442695040888963407u;
    return *seed >> 33;
}

/* Raters are named and heard of in their order; everything else comes as it likes. */
static bool has_an_order(const char *event)
{
    return strncmp(event, "rater ", 6) == 0 || strncmp(event, "known ", 6) == 0 ||
           strncmp(event, "report ", 7) == 0 || strncmp(event, "was rater ", 10) == 0;
}

static void shuffle(const char **events, int32_t count, uint64_t *seed)
{
    for (int32_t i = count - 1; i > 0; i--) {
        int32_t other = (int32_t)(random_next(seed) % (uint64_t)(i + 1));
        if (has_an_order(events[i]) || has_an_order(events[other]))
            continue;
        const char *event = events[i];
        events[i] = events[other];
        events[other] = event;
    }
}

static int compare_entries(const void *a, const void *b)
{
    return strcmp(((const struct application_entry *)a)->id,
                  ((const struct application_entry *)b)->id);
}

struct ending {
    struct application_state state;
    char last[100]; /* outcome that was told last */
};

static void note(struct ending *ending)
{
    const struct application_effects *effects = &trial.script.effects;
    for (int32_t i = 0; i < effects->count; i++) {
        if (effects->list[i].kind == APPLICATION_SEND_OUTCOME)
            (void)snprintf(ending->last, sizeof ending->last, "%d %d %s",
                           (int)effects->list[i].outcome.id, (int)effects->list[i].outcome.reason,
                           effects->list[i].event);
    }
}

/* The form has id "e-form" whenever it comes. */
static void step(const char *text, struct ending *ending)
{
    struct application_event event;
    if (!application_script_event(&trial.script, text, &event))
        return;
    if (event.kind == APPLICATION_EVENT_SUBMITTED)
        strcpy(event.meta.message_id, "e-form");
    application_script_step(&trial.script, &event);
    ck_assert_msg(trial.script.verdict.step != WF_REFUSED, "%s was refused: %s", text,
                  application_reasons[trial.script.verdict.reason].code);
    note(ending);
}

/* A supervisor's record comes when it is asked, at once or later. */
static bool is_answer(const char *event)
{
    return strncmp(event, "was provider ", 13) == 0;
}

static void answer(const char **events, int32_t count, struct ending *ending)
{
    for (int32_t i = 0; i < count; i++) {
        if (is_answer(events[i]))
            step(events[i], ending);
    }
}

/* Plays the file as ordered, up to a week between two events. */
static void live(const char **events, int32_t count, uint64_t *seed, struct ending *ending)
{
    *ending = (struct ending){.last = ""};
    for (int32_t i = 0; i < count; i++) {
        if (seed && random_next(seed) % 4 == 0)
            trial.script.now += (wf_time)(random_next(seed) % 7) * WF_DAY;
        if (!is_answer(events[i]))
            step(events[i], ending);
        if (seed && random_next(seed) % 8 == 0)
            answer(events, count, ending);
    }
    answer(events, count, ending);
    ending->state = trial.script.state;
    qsort(ending->state.entries, (size_t)ending->state.entry_count, sizeof ending->state.entries[0],
          compare_entries);
}

START_LOOP_TEST(facts_that_only_add_end_alike, 0, ORDERS)
{
    static struct ending first, other;
    const char *events[APPLICATION_FILE_EVENTS + BEYOND + 1];
    uint64_t seed = (uint64_t)_i * 7919 + 1;
    int32_t count = 0;
    trial_make(files[_i % FILES].association, files[_i % FILES].category, IMH, "2026-03-10");
    for (int32_t i = 0; i < trial.file.count; i++)
        events[count++] = trial.file.events[i];
    for (int32_t i = 0; i < BEYOND; i++)
        events[count++] = beyond[i];
    events[count++] = "submit 2026-03-10";
    live(events, count, NULL, &first);
    ck_assert_int_eq(first.state.state, APPLICATION_SUBMITTED);
    application_script_reset(&trial.script);
    application_script_on(&trial.script, "2026-03-10");
    shuffle(events + 1, count - 1, &seed); /* the registration comes first */
    live(events, count, &seed, &other);
    ck_assert_str_eq(application_state_name(other.state.state),
                     application_state_name(first.state.state));
    ck_assert_str_eq(other.last, first.last);
    ck_assert_int_eq(other.state.submitted_on, first.state.submitted_on);
    ck_assert_str_eq(other.state.edition, first.state.edition);
    ck_assert_int_eq(other.state.round, 1);
    ck_assert_int_eq(other.state.fee_count, first.state.fee_count);
    ck_assert_int_eq(other.state.partial, first.state.partial);
    ck_assert_int_eq(other.state.entry_count, first.state.entry_count);
    ck_assert_mem_eq(other.state.entries, first.state.entries, sizeof first.state.entries);
}
END_TEST

/* A newer form takes the place of the older one, whichever day it has. */
START_TEST(the_order_of_receipts_decides_between_forms)
{
    static const struct {
        const char *forms, *day;
    } rows[] = {{"submit 2026-03-08; submit 2026-03-09", "2026-03-09"},
                {"submit 2026-03-09; submit 2026-03-08", "2026-03-08"}};
    for (size_t i = 0; i < 2; i++) {
        trial_make("MassAIMH", FA, IMH, "2026-03-10");
        int32_t left = application_file_find(&trial.file, "training t1");
        application_file_play(&trial.file, &trial.script, left);
        application_script_play(&trial.script, rows[i].forms);
        ck_assert_int_eq(trial.script.state.state, APPLICATION_REGISTERED);
        application_script_play(&trial.script, trial.file.events[left]);
        ck_assert_int_eq(trial.script.state.state, APPLICATION_SUBMITTED);
        ck_assert_int_eq(trial.script.state.submitted_on, trial_day(rows[i].day));
    }
}
END_TEST

TEST_MAIN("orders", .load = trial_read_policies, .unload = trial_free_policies,
          .before_each = trial_open, .after_each = trial_close, .timeout = 60);
