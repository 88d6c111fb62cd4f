/* links: golden_kit wf_intake */
/* What intake makes of a portal's own settings and numbers, whole. */
#include "../kit/shipped_policies.h"
#include "check_main.h"
#include "intake_service.h"
#include "portal_codec.h"
#include "portal_plan.h"

#include "golden.h"

#include <stdlib.h>
#include <string.h>

static struct intake intake;

static void setup(void)
{
    intake.policy.book = shipped_policies();
}

static void teardown(void)
{
}

/* The doors are told that a card has changed. */
static void job(struct golden *golden, const struct wf_address *aggregate, const void *job,
                size_t size)
{
    (void)aggregate;
    (void)size;
    golden_say(golden, "card of %s", (const char *)job);
}

START_TEST(spec_5_a_story_is_told_as_it_was)
{
    const struct golden_program program = {.service = WF_INTAKE,
                                           .context = &intake,
                                           .policy = &intake.policy,
                                           .handlers = intake_domain()->handlers,
                                           .handler_count = intake_domain()->handler_count,
                                           .job = job};
    golden_play(&program, WF_SOURCE_DIR "/tests/codec/golden/portal.txt");
}
END_TEST

static void load(void)
{
    (void)shipped_policies();
}

TEST_MAIN("stories", .load = load, .before_each = setup, .after_each = teardown);
