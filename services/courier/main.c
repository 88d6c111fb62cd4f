/* endorse-courier: wiring only. */
#include "courier.h"
#include "courier_pending.h"
#include "effect_codec.h"
#include "undelivered_list.h"

#include "bounce_mailbox.h"
#include "curl_engine.h"
#include "curl_http_client.h"
#include "curl_mailer.h"
#include "maildir_mailbox.h"
#include "maildir_mailer.h"
#include "program/wf_reader_store.h"
#include "relay_login_check.h"
#include "relay_settings.h"
#include "wf_config.h"
#include "wf_materials.h"
#include "wf_personal.h"

#include <stdio.h>

static int open_service(struct wf_worker *worker, void **service, struct wf_error *error)
{
    if (courier_open(worker, service, error))
        return -1;
    if (((struct courier *)*service)->is_rehearsal)
        curl_engine_cut_off();
    if (!mail_check_relay(*service, curl_mailer_probe, error))
        return 0;
    courier_close(service);
    return -1;
}

static int open_mailer(struct wf_mailer **mailer, const struct courier *courier,
                       struct wf_worker *worker, struct wf_error *error)
{
    if (!wf_config_text(courier->config, "smtp_url")[0]) {
        char folder[4096];
        (void)snprintf(folder, sizeof folder, "%s/mail",
                       wf_config_text(courier->config, "state_dir"));
        return maildir_mailer_create(mailer, folder, error);
    }
    struct wf_buffer url = {0};
    struct curl_mailer_settings relay = mail_relay_of(courier->config, courier->mail_domain, &url);
    int result = curl_mailer_create(mailer, wf_worker_bus(worker), &relay, error);
    wf_buffer_fini(&url);
    return result;
}

static int open_outside(struct courier_outside *outside, const struct courier *courier,
                        struct wf_worker *worker, struct wf_error *error)
{
    const struct wf_config *config = wf_worker_config(worker);
    struct curl_http_settings webhooks = {
        .reach = wf_reach_allowed(wf_config_flag(config, "sandbox"),
                                  wf_config_flag(config, "webhook_allow_private")),
        .max = COURIER_WEBHOOKS_AT_ONCE,
        .timeout = 15 * WF_SECOND,
    };
    if (wf_program_open_reader(&outside->people, config, WF_COURIER, WF_INTAKE, error) ||
        open_mailer(&outside->mailer, courier, worker, error))
        return -1;
    struct curl_http_settings stripe = {webhooks.reach, STRIPE_CALLS_AT_ONCE, 10 * WF_SECOND};
    if (curl_http_client_create(&outside->stripe, wf_worker_bus(worker), &stripe, error))
        return -1;
    return curl_http_client_create(&outside->client, wf_worker_bus(worker), &webhooks, error);
}

static void open_mailboxes(struct courier_outside *outside, const struct wf_config *config)
{
    const char *maildir = wf_config_text(config, "bounce_maildir");
    struct curl_mailbox_settings hosted = mail_hosted_of(config);
    outside->maildir = maildir[0] ? maildir_mailbox_create(maildir) : NULL;
    outside->hosted = hosted.url[0] ? curl_mailbox_create(&hosted) : NULL;
}

static int start(void *service, struct wf_worker *worker, struct wf_error *error)
{
    struct courier_outside outside = {0};
    if (!open_outside(&outside, service, worker, error)) {
        open_mailboxes(&outside, wf_worker_config(worker));
        courier_start(service, worker, &outside);
        return 0;
    }
    wf_store_destroy(&outside.people);
    wf_mailer_destroy(&outside.mailer);
    wf_http_client_destroy(&outside.client);
    wf_http_client_destroy(&outside.stripe);
    return -1;
}

static int show_outcome(void *service, struct wf_bytes stored, struct wf_buffer *shown,
                        struct wf_error *error)
{
    const struct courier *courier = service;
    return wf_personal_reveal_outcome(courier->people, courier->person_key, stored, shown, error);
}

static int amend(void *service, struct wf_store *store, struct wf_error *error)
{
    return wf_materials_load(((struct courier *)service)->materials, store, NULL, error);
}

int main(int argc, char **argv)
{
    struct wf_domain domain = {
        .service = WF_COURIER,
        .program = "endorse-courier",
        .summary = "Sends mail and webhooks, and takes payments by card through Stripe.",
        .handlers = courier_handlers,
        .handler_count = courier_handler_count,
        .questions = effect_questions,
        .question_count = effect_question_count,
        .watched = effect_watched,
        .watched_count = effect_watched_count,
        .passes_pause = effect_is_alert,
        .report = courier_write_heartbeat,
        .settings = courier_settings,
        .setting_count = courier_setting_count,
        .open = open_service,
        .start = start,
        .close = courier_close,
        .policy = courier_policy,
        .rules = &wf_policy_rules,
        .reload = courier_read_texts,
        .amend = amend,
        .use_rules = courier_use_rules,
        .is_engaged = courier_is_engaged,
        .find_pending = courier_find_pending,
        .perform = courier_perform,
        .show_outcome = show_outcome,
        .turn = courier_turn,
    };
    return wf_program_main(&domain, argc, argv);
}
