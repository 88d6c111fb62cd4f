/* links: intake_witness golden_kit intake_world_kit wf_intake wf_intake_core wf_runtime wf_wire wf_policy wf_base wf_materials */
/* What intake's paper, reader and operator make of what they are told, whole. */
#include "check_main.h"
#include "golden.h"
#include "intake_paper_gather.h"
#include "intake_service.h"
#include "mem_store.h"
#include "person_codec.h"
#include "reader_codec.h"
#include "wf_materials.h"

#include <stdlib.h>
#include <string.h>

static struct intake intake;

static void job(struct golden *golden, const struct wf_address *aggregate, const void *job,
                size_t size)
{
    if (strcmp(aggregate->kind, "reader") == 0) {
        const struct reader_job *given = job;
        ck_assert_uint_eq(size, sizeof *given);
        if (given->rechecks)
            golden_say(golden, "job recheck");
        else
            golden_say(golden, "job gather %u of %s", given->gathering, given->person);
        return;
    }
    const struct intake_paper_job *given = job;
    ck_assert_uint_eq(size, sizeof *given);
    golden_say(golden, "job %s %u",
               given->kind == INTAKE_PAPER_JOB_GATHER ? "gather"
               : given->kind == INTAKE_PAPER_JOB_CALL ? "call"
                                                      : "forget",
               given->gathering);
}

static void setup(void)
{
    struct wf_error error = {0};
    if (!intake.parts)
        intake_add_tiers(&intake, intake_parts);
    intake.materials = calloc(1, sizeof *intake.materials);
    intake.exam_office = "MassAIMH";
    ck_assert_msg(
        wf_materials_read(intake.materials,
                          (struct wf_material_folders){.exam = WF_SOURCE_DIR "/deploy/exam/forms"},
                          &error) == 0,
        "%s", error.text);
}

static void teardown(void)
{
    wf_materials_free(intake.materials);
}

static const char *const kinds[] = {"paper", "reader", "operator", NULL};
START_TEST(spec_11_a_story_is_told_as_it_was)
{
    struct golden_program program = {.service = WF_INTAKE,
                                     .context = &intake,
                                     .policy = &intake.policy,
                                     .kinds = kinds,
                                     .store = mem_store_create(WF_INTAKE),
                                     .aside = intake_paper_lay_aside,
                                     .job = job};
    program.handlers = intake_domain()->handlers;
    program.handler_count = intake_domain()->handler_count;
    golden_play(&program, WF_SOURCE_DIR "/tests/codec/golden/intake_exam.txt");
    wf_store_destroy(&program.store);
}
END_TEST

/* A person's event also holds the whole message, which would make every field look read. */
static int decode_person(void *service, const ProtobufCMessage *payload, void *event,
                         struct wf_error *error)
{
    struct person_event *decoded = event;
    int result = person_decode(service, payload, event, error);
    memset(decoded->raw, 0, sizeof decoded->raw);
    decoded->raw_size = 0;
    return result;
}

START_TEST(each_field_reaches_the_event)
{
    static struct wf_handler handlers[WF_MESSAGE_COUNT];
    struct golden_program program = {WF_INTAKE, &intake, .handlers = handlers};
    const struct wf_handler *all = intake_domain()->handlers;
    program.handler_count = intake_domain()->handler_count;
    for (size_t i = 0; i < program.handler_count; i++) {
        handlers[i] = all[i];
        if (all[i].decode == person_decode)
            handlers[i].decode = decode_person;
    }
    golden_decoders(&program, WF_SOURCE_DIR "/tests/codec/decoders/intake.txt");
}
END_TEST

TEST_MAIN("stories", .before_each = setup, .after_each = teardown);
