/* links: intake_kit wf_intake wf_intake_core wf_policy wf_wire wf_base wf_port */
/* Every order of confirming, denying, and undoing each of the five things, at once and a day later.
 * The applicant's last letter must say how the thing stands, and no letter may repeat the last. */
#include "application_judge.h"
#include "application_script.h"
#include "application_words.h"
#include "check_main.h"
#include "wf_member.h"

#include <glib.h>
#include <string.h>

enum act { CONFIRM, DENY, UNDO, ACTS };
enum {
    STEPS = 4,
    ORDERS = 6 * 6 * 6 * 6
}; /* each step is an act, with or without a day after it */

/* All five wait for the coordinator. */
static const char draft[] =
    "A: register FS Strict p1 2026-03-02; member none; A: notice 1; A: notice 2; A: education "
    "edu1; "
    "A: transcript edu1 copy; A: rater r1 supervisor; known r1; A: rater r2 teacher; known r2; "
    "A: rater r3 colleague; known r3; report 1 completed; report 2 completed; report 3 completed; "
    "A: rsc x1 s1 3000; was provider s1";

static const struct thing {
    const char *name, *acts[ACTS];
    enum requirement_id requirement;
} things[] = {
    {"your fees",
     {"S: fee pay%d; S: fee more%d processing 10000", "S: notice 1 ends",
      "S: unpay pay%d; S: unpay more%d"},
     REQUIREMENT_PROCESSING_FEE},
    {"your membership", {"member", "S: notice 2 ends", "member none"}, REQUIREMENT_MEMBERSHIP},
    {"a transcript",
     {"S: transcript edu1", "S: notice 3 ends", "S: transcript edu1 copy"},
     REQUIREMENT_TRANSCRIPTS},
    {"a supervisor's endorsement",
     {"was provider s1 MHS", "was provider s1", "was provider s1"},
     REQUIREMENT_RSC},
    {"a rater's endorsement",
     {"was rater r1 MHS", "was rater r1", "was rater r1"},
     REQUIREMENT_ENDORSED_RATERS}};

/* What the applicant's task list shows. */
enum status { TO_DO, WITH_COORDINATOR, COMPLETE };

static struct application_script script;
static enum status told;

static enum status shown(const struct thing *thing)
{
    struct requirement_list list;
    int32_t i = 0;
    ck_assert(application_judge(&script.policy, &script.state, script.now, &list));
    while (list.results[i].id != thing->requirement)
        ck_assert_int_lt(++i, list.count);
    if (list.results[i].met)
        return COMPLETE;
    (void)application_count_waiting(&script.policy, &script.state, script.now, true, &list);
    return list.results[i].met ? WITH_COORDINATOR : TO_DO;
}

static bool says(const char *lines, const struct thing *thing, const char *words)
{
    g_autofree char *line = g_strdup_printf("- %s: %s", thing->name, words);
    return strstr(lines, line) != NULL;
}

static void read_letter(const struct thing *thing, const struct application_effect *effect,
                        const char *story)
{
    json_auto_t *letter =
        application_letter(&script.policy, "MA-1", &script.state, effect, script.now).arguments;
    const char *lines = wf_text_in(letter, "checked");
    enum status was = told;
    if (says(lines, thing, "now in order"))
        told = COMPLETE;
    else if (says(lines, thing, "now with the coordinator"))
        told = WITH_COORDINATOR;
    else if (says(lines, thing, "") || (was != COMPLETE && strstr(lines, "your message")))
        told = TO_DO;
    ck_assert_msg(told != was || strstr(lines, "your message") || wf_text_in(letter, "payments")[0],
                  "%s: %s", story, lines);
    ck_assert_msg(says(lines, thing, "our earlier confirmation") ==
                      (was == COMPLETE && told != COMPLETE),
                  "%s: %s", story, lines);
}

static void play(const struct thing *thing, enum act act, int payment)
{
    static struct application_event event;
    g_autoptr(GString) text = g_string_new(thing->acts[act]);
    g_autofree char *number = g_strdup_printf("%d", payment);
    (void)g_string_replace(text, "%d", number, 0);
    g_auto(GStrv) events = g_strsplit(text->str, "; ", 0);
    for (char **one = events; *one; one++) {
        ck_assert(application_script_event(&script, *one, &event));
        if (event.kind == APPLICATION_EVENT_PERSON_FACTS)
            event.is.facts.is_checked = act == DENY;
        application_script_step(&script, &event);
        for (int32_t i = 0; i < script.effects.count; i++)
            ck_assert(script.effects.list[i].kind != APPLICATION_MAIL ||
                      script.effects.list[i].mail.id == APPLICATION_MAIL_RECEIPT_WITHDRAWN);
    }
}

START_LOOP_TEST(the_last_letter_agrees_with_the_page, 0, 5)
{
    static struct application_state start;
    const struct thing *thing = &things[_i];
    application_script_open(&script);
    for (int32_t i = 0; i < script.book->count; i++)
        script.book->associations[i].editions[0].transcripts_official = true;
    application_script_play(&script, draft);
    if (thing->requirement == REQUIREMENT_ENDORSED_RATERS)
        script.state.raters[1].is_checked = script.state.raters[2].is_checked = true;
    ck_assert(shown(thing) == WITH_COORDINATOR && !script.state.gathered.until);
    start = script.state;
    wf_time began = script.now;
    for (int order = 0; order < ORDERS; order++) {
        g_autoptr(GString) story = g_string_new(thing->name);
        script.state = start, script.now = began, told = WITH_COORDINATOR;
        for (int step = 0, rest = order, payment = 0; step < STEPS; step++, rest /= 2 * ACTS) {
            enum act act = (enum act)(rest % ACTS);
            g_string_append_printf(story, "; %s", (const char *[]){"confirm", "deny", "undo"}[act]);
            play(thing, act, payment);
            payment += act == UNDO;
            if (rest / ACTS % 2 == 0 && step < STEPS - 1)
                continue;
            g_string_append(story, "; a day");
            application_script_play(&script, "+1440; tick");
            for (int32_t i = 0; i < script.effects.count; i++) {
                if (script.effects.list[i].kind == APPLICATION_MAIL &&
                    script.effects.list[i].mail.id == APPLICATION_MAIL_CHECKED)
                    read_letter(thing, &script.effects.list[i], story->str);
            }
            ck_assert_msg(told == shown(thing), "%s: told %d, shown %d", story->str, told,
                          shown(thing));
        }
    }
    application_script_close(&script);
}
END_TEST

TEST_MAIN("checked");
