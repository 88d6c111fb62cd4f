/* links: intake_kit wf_intake wf_intake_core wf_policy wf_wire wf_base wf_port */
/* Which exam form an attempt has, and which forms it can get. */
#include "application_script.h"
#include "check_main.h"
#include "wf_material.h"

#include <glib.h>

#define SIT "sit ex1 2026-03-02 Hall "
#define ESSAY "essay ex1 2 known "
#define RETAKE SIT "a; part; " ESSAY "a; result ex1 fail; retake; sit ex2 2027-03-02 Hall "

/* The last event gets the verdict, and leaves the current attempt with the form. */
static const struct {
    const char *events, *verdict, *form;
} cases[] = {
    {SIT "a", "applied*", "a"},
    {SIT "missing", "refused form-unknown", ""},
    {SIT "theirs", "refused form-unknown", ""},
    {SIT "coming", "refused form-unknown", ""},
    {SIT "unfit", "refused form-unknown", ""},
    {SIT "old", "refused form-retired", ""},
    {SIT "just-retired", "applied*", "just-retired"},
    {"sit ex1 2026-03-03 Hall just-retired", "refused form-retired", ""},

    {SIT "a; " SIT "a", "*unchanged*", "a"},
    {SIT "a; " SIT, "*unchanged*", "a"},
    {SIT "just-retired; sit ex1 2026-04-01", "applied*", "just-retired"},
    {SIT "just-retired; sit ex1 2026-04-01 Hall just-retired", "applied*", "just-retired"},
    {SIT "a; sit ex1 2026-04-01 Hall b", "applied*", "b"},
    {SIT "a; miss; sit ex1 2026-04-01", "applied*", ""},
    {SIT "a; miss; " SIT, "applied*", "a"},
    {RETAKE, "applied*", ""},
    {RETAKE "b", "applied*", "b"},
    {RETAKE "b; S: unretake", "applied*", "a"},

    {SIT "a; " SIT "b", "applied exam-eligible: tell exam.sitting.recorded", "b"},
    {SIT "a; part; " SIT "b", "applied exam-eligible: tell exam.sitting.recorded", "b"},
    {SIT "a; " SIT "theirs", "refused form-unknown", "a"},
    {SIT "a; " ESSAY "a; " SIT "b", "refused form-answered", "a"},
    {SIT "a; " ESSAY "a; unpart ex1 2; " SIT "b", "applied*", "b"},
    {RETAKE "a; S: unpart ex1 2; " ESSAY "b", "refused form-differs", "a"},
    {RETAKE "a; S: unpart ex1 2; S: " SIT "b; " ESSAY "b", "applied*", "a"},

    {SIT "a; " ESSAY "b", "refused form-differs", "a"},
    {SIT "; " ESSAY "old", "applied*", ""},
    {SIT "; " ESSAY "theirs", "refused form-unknown", ""},
    {SIT "; " ESSAY "coming", "refused form-unknown", ""},
};

START_LOOP_TEST(an_attempt_has_the_form_that_was_chosen, 0, G_N_ELEMENTS(cases))
{
    static struct application_script script;
    char verdict[1000];
    application_script_open(&script);
    application_script_play(&script, "in exam-eligible");
    struct wf_material forms[] = {{.name = "a"},
                                  {.name = "b"},
                                  {.name = "theirs", .association = "Other"},
                                  {.name = "coming", .since = script.now + WF_MINUTE},
                                  {.name = "unfit", .categories = 1 << 1},
                                  {.name = "old", .until = script.now - WF_DAY},
                                  {.name = "just-retired", .until = script.now - WF_MINUTE}};
    struct wf_material *all[G_N_ELEMENTS(forms)];
    for (size_t i = 0; i < G_N_ELEMENTS(forms); i++) {
        all[i] = &forms[i];
        forms[i].kind = WF_MATERIAL_EXAM;
        if (!forms[i].categories)
            forms[i].categories = UINT16_MAX;
    }
    script.policy.materials = &(struct wf_materials){.all = all, .count = G_N_ELEMENTS(all)};
    application_script_play(&script, cases[_i].events);
    application_script_tell(&script, verdict, sizeof verdict);
    ck_assert_msg(g_pattern_match_simple(cases[_i].verdict, verdict), "%s: %s", cases[_i].events,
                  verdict);
    ck_assert_str_eq(script.state.exam.sitting_form, cases[_i].form);
    script.policy.materials = NULL;
    application_script_close(&script);
}
END_TEST

TEST_MAIN("the form of a sitting");
