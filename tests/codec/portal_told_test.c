/* links: told_kit wf_intake */
/* What intake makes of a portal's own settings and numbers, whole.  services/intake/portal/SPEC.md 5. */
#include "../kit/shipped_policies.h"
#include "intake_machines.h"
#include "intake_service.h"
#include "portal_codec.h"
#include "portal_plan.h"

#include "told.h"

#include <check.h>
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
static void job(struct told *told, const struct wf_address *aggregate, const void *job, size_t size)
{
    (void)aggregate;
    (void)size;
    told_say(told, "card of %s", (const char *)job);
}

START_TEST(spec_5_a_story_is_told_as_it_was)
{
    size_t count = 0;
    const struct wf_handler *handlers = intake_handlers(&count);
    const struct told_program program = {.service = WF_INTAKE,
                                         .context = &intake,
                                         .policy = &intake.policy,
                                         .handlers = handlers,
                                         .handler_count = count,
                                         .job = job};
    told_play(&program, WF_SOURCE_DIR "/tests/codec/told/portal.txt");
}
END_TEST

int main(void)
{
    (void)shipped_policies();
    Suite *suite = suite_create("portal told");
    TCase *cases = tcase_create("stories");
    tcase_add_checked_fixture(cases, setup, teardown);
    tcase_add_test(cases, spec_5_a_story_is_told_as_it_was);
    suite_add_tcase(suite, cases);
    SRunner *runner = srunner_create(suite);
    srunner_run_all(runner, CK_ENV);
    int failed = srunner_ntests_failed(runner);
    srunner_free(runner);
    return failed != 0;
}
