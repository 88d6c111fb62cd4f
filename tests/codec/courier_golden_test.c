/* links: golden_kit wf_courier wf_courier_core */
/* What endorse-courier makes of mails and webhooks, whole, up to what it gives to the mailer and the client. */
#include "check_main.h"
#include "courier.h"
#include "endpoint_codec.h"
#include "golden.h"
#include "mail_template.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct courier courier;

static void job(struct golden *golden, const struct wf_address *aggregate, const void *job,
                size_t size)
{
    if (strcmp(aggregate->kind, "effect") == 0) {
        const struct effect *effect = job;
        ck_assert_uint_eq(size, sizeof *effect);
        if (effect->state != EFFECT_SENDING)
            return; /* It only asks whether the person was erased. */
        golden_say(golden, "mail, attempt %u: %s to %s", effect->attempt,
                   effect->mail.template_name, effect->mail.to_person);
        for (int32_t i = 0; i < effect->mail.argument_count; i++)
            if (strcmp(effect->mail.arguments[i].name, "until_on") == 0)
                golden_say(golden, "its link lasts until %s, day %u",
                           effect->mail.arguments[i].value, effect->mail.link_request);
        return;
    }
    const struct endpoint_job *push = job;
    ck_assert_uint_eq(size, sizeof *push);
    golden_say(golden, "push, attempt %u: outcome %u to %s", push->attempt,
               (unsigned)push->after + 1, push->url);
}

static void setup(void)
{
    struct wf_error error = {0};
    ck_assert_msg(mail_templates_load(&courier.templates, WF_SOURCE_DIR "/deploy/mail", &error) ==
                      0,
                  "%s", error.text);
}

static void teardown(void)
{
    mail_templates_free(&courier.templates);
}

static const char *const stories[] = {"mails", "webhooks"};
START_LOOP_TEST(a_story_is_told_as_it_was, 0, sizeof stories / sizeof stories[0])
{
    char path[200];
    const struct golden_program program = {.service = WF_COURIER,
                                           .context = &courier,
                                           .policy = &courier.policy,
                                           .handlers = courier_handlers,
                                           .handler_count = courier_handler_count,
                                           .job = job};
    (void)snprintf(path, sizeof path, WF_SOURCE_DIR "/tests/codec/golden/%s.txt", stories[_i]);
    golden_play(&program, path);
    if (_i == 0)
        golden_decoders(&program, WF_SOURCE_DIR "/tests/codec/decoders/courier.txt");
}
END_TEST

TEST_MAIN("stories", .before_each = setup, .after_each = teardown);
