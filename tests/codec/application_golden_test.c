/* links: golden_kit wf_intake wf_policy wf_materials */
/* What endorse-intake makes of an application: from a portal's event to outcomes, letters, ratings, the standing, and
 * what operations see, whole. */
#include "../kit/shipped_policies.h"
#include "check_main.h"
#include "golden.h"
#include "intake_service.h"
#include "person_codec.h"
#include "wf_ethics.h"
#include "wf_materials.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct intake intake = {.exam_office = "Alliance"};

/* The others take part, but what operations see of them is told elsewhere. */
enum { MACHINES = WF_MESSAGE_COUNT };
static struct wf_handler handlers[WF_MESSAGE_COUNT];
static struct wf_machine quiet[MACHINES];

static const struct wf_machine *quietly(const struct wf_machine *machine)
{
    size_t place = 0;
    while (quiet[place].kind && strcmp(quiet[place].kind, machine->kind) != 0)
        place++;
    ck_assert_uint_lt(place, MACHINES);
    quiet[place] = *machine;
    quiet[place].show = NULL;
    quiet[place].format_waiting = NULL;
    return &quiet[place];
}

/* What a floor's row names for an event of a person, without the check of the sender. */
static intake_seal_f *seal_of_person(const struct wf_handler *handler)
{
    for (size_t i = 0; i < INTAKE_TIERS && strcmp(handler->machine->kind, "person") == 0; i++) {
        for (const struct wf_handler *row = intake_parts[i]->handlers; row && row->message; row++) {
            if (row->message == handler->message)
                return row->seal;
        }
    }
    return NULL;
}

static size_t take_handlers(void)
{
    intake_seal_f *with_check = NULL;
    size_t count = intake_domain()->handler_count;
    const struct wf_handler *all = intake_domain()->handlers;
    for (size_t i = 0; i < count; i++)
        with_check = all[i].message == WF_MESSAGE_APPLICATION_REGISTERED ? all[i].seal : with_check;
    for (size_t i = 0; i < count; i++) {
        handlers[i] = all[i];
        if (all[i].seal == with_check) /* the check reads the store too */
            handlers[i].seal = seal_of_person(&all[i]);
        if (all[i].message == WF_MESSAGE_STAFF_REVIEW_NOTED)
            handlers[i].seal = NULL; /* it looks for an account in the store, and there is none */
        if (strcmp(all[i].machine->kind, "application") != 0)
            handlers[i].machine = quietly(all[i].machine);
    }
    return count;
}

static void setup(void)
{
    struct wf_error error = {0};
    if (!intake.parts)
        intake_add_tiers(&intake, intake_parts);
    intake.materials = wf_materials_new();
    struct wf_material_folders folders = {.ethics = WF_SOURCE_DIR "/deploy/ethics",
                                          .exam = WF_SOURCE_DIR "/deploy/exam/forms"};
    ck_assert_msg(wf_materials_read(intake.materials, folders, &error) == 0, "%s", error.text);
    intake.policy = (struct intake_policy){.book = shipped_policies(),
                                           .materials = intake.materials,
                                           .keep_text_days = 400,
                                           .held_days = 30};
}

static void teardown(void)
{
    wf_materials_free(intake.materials);
}

static const char *const stories[] = {"application"};
START_LOOP_TEST(spec_2_a_story_is_told_as_it_was, 0, sizeof stories / sizeof stories[0])
{
    char path[200];
    struct golden_program program = {
        .service = WF_INTAKE, .context = &intake, .policy = &intake.policy};
    program.handlers = handlers;
    program.handler_count = take_handlers();
    (void)snprintf(path, sizeof path, WF_SOURCE_DIR "/tests/codec/golden/%s.txt", stories[_i]);
    golden_play(&program, path);
}
END_TEST

static void load(void)
{
    (void)shipped_policies();
}

TEST_MAIN("stories", .load = load, .before_all = setup, .after_all = teardown);
