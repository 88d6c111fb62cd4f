/* The courier as a whole: it sends the other programs' letters (emails) and webhooks, and takes card payments.  This
 * file has its settings, the table that routes each message to a state machine, and the hooks that the worker's loop
 * calls.  The machines only decide.  After a decision is committed, courier_perform passes its job to the part that
 * talks to the outside, and courier_turn lets those parts work once in each pass of the loop.  See SPEC.md. */
#include "courier.h"

#include "bounce_mailbox.h"
#include "bounce_to_letter.h"
#include "cards.h"
#include "effect_codec.h"
#include "endpoint_codec.h"
#include "last_refusals.h"
#include "mail_branding.h"
#include "mail_erasure.h"
#include "mail_message.h"
#include "mail_probe.h"
#include "mail_sender.h"
#include "mail_template.h"
#include "missing_settings.h"
#include "pace_queue.h"
#include "pace_wait.h"
#include "relay_settings.h"
#include "webhook_sender.h"
#include "wf_config.h"
#include "wf_materials.h"
#include "wf_rehearsal.h"
#include "wf_shared_settings.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

const struct wf_setting courier_settings[] = {
    WF_SHARED_ETHICS_DIR("deploy/ethics"),
    WF_SHARED_POLICY_DIR,
    {"mail_dir", WF_SETTING_TEXT, "deploy/mail", 0, 0,
     "Folder of the letters. A letter that is not there keeps its shipped text."},
    WF_SHARED_PUBLIC_URL,
    WF_SHARED_DESK_URL,
    WF_SHARED_STAFF_URL("http://127.0.0.1:8083"),
    {"default_urls", WF_SETTING_TEXT, "", 0, 0,
     "Those of public_url, desk_url, and staff_url that are not set; each start sets it."},
    {"mail_from", WF_SETTING_TEXT, MAIL_NO_SENDER, 0, 0,
     "The sender, in ASCII: \"Name <address>\", or only an address to show each association's "
     "name."},
    {"mail_bounce_domain", WF_SETTING_TEXT, "", 0, 0,
     "Return paths are <effect id>@ this domain; empty: the address of mail_from."},
    {"bounce_maildir", WF_SETTING_TEXT, "", 0, 0,
     "Maildir where the relay delivers bounces for mail_bounce_domain; empty: none."},
    {"imap_url", WF_SETTING_TEXT, "", 0, 0,
     "Mailbox where bounces arrive, as imaps://host or imaps://host/folder. It is never changed, "
     "and smtp_tls applies to it. Empty: the mailbox of smtp_user at Google's or Microsoft's "
     "relay. "
     "none: bounces are piped in, or a person reads them."},
    {"imap_user", WF_SETTING_TEXT, "", 0, 0,
     "Login at imap_url, with the secret imap-password; empty: the relay's login."},
    {"bounce_scan_seconds", WF_SETTING_NUMBER, "0", 0, 3600,
     "Time between looks for bounces; 0: 10 for bounce_maildir, and 60 for imap_url."},
    WF_SHARED_SMTP_URL,
    {"smtp_tls", WF_SETTING_TEXT, "auto", 0, 0,
     "TLS to the relay: auto (when offered, with a valid certificate unless the relay is on this "
     "machine), never, offered (with a valid certificate), unchecked (with any) or always. Only "
     "with never does a password or token leave this machine without TLS."},
    {"smtp_user", WF_SETTING_TEXT, "", 0, 0,
     "Login at the relay, with the secret smtp-password or with OAuth; empty: none."},
    {"oauth_client_id", WF_SETTING_TEXT, "", 0, 0,
     "Sign in with OAuth as this client, with the secret smtp-client-secret, and for Google "
     "smtp-refresh-token; empty: use a password."},
    {"oauth_tenant", WF_SETTING_TEXT, "", 0, 0, "For Microsoft 365, the directory (tenant) ID."},
    {"oauth_token_url", WF_SETTING_TEXT, "", 0, 0,
     "The https:// address that gives access tokens; empty: that of Google or Microsoft."},
    {"oauth_scope", WF_SETTING_TEXT, "", 0, 0,
     "The scope of access tokens; empty: what the provider needs."},
    {"mail_ca_file", WF_SETTING_TEXT, "", 0, 0,
     "PEM file of a private certificate authority for mail servers and the token server."},
    {"mail_provider", WF_SETTING_TEXT, "auto", 0, 0,
     "Whose limits apply: auto (by smtp_url and smtp_user), microsoft, google, gmail, ses or "
     "other."},
    {"mails_per_minute", WF_SETTING_TEXT, "auto", 0, 0,
     "Most emails in any minute: a number, none, or auto for what mail_provider allows."},
    {"mails_per_day", WF_SETTING_TEXT, "auto", 0, 0,
     "Most emails in any 24 hours: a number, none, or auto for what mail_provider allows."},
    {"smtp_connections", WF_SETTING_NUMBER, "0", 0, COURIER_MAILS_AT_ONCE,
     "Most connections to the relay at once; 0: what mail_provider allows, or else 16."},
    {"check_relay", WF_SETTING_FLAG, "no", 0, 0,
     "With check_config, also ask the relay for the TLS that its password needs."},
    {"mails_in_hand_most", WF_SETTING_NUMBER, "256", 1, 100000,
     "How many letters the courier works on at once; more wait in their sender's outbox."},
    WF_SHARED_WEBHOOK_ALLOW_PRIVATE,
    {"stripe_url", WF_SETTING_TEXT, "https://api.stripe.com", 0, 0,
     "Address of Stripe's API, which gets the associations' keys. Change it only for a stand-in."},
};
const size_t courier_setting_count = sizeof courier_settings / sizeof courier_settings[0];

const struct wf_handler courier_handlers[] = {
    {WF_MESSAGE_MAIL_REQUESTED, &effect_machine, mail_pace_mark, effect_decode_requested, NULL},
    {WF_MESSAGE_MAIL_ATTEMPTED, &effect_machine, NULL, effect_decode_attempted, NULL},
    {WF_MESSAGE_MAIL_WITHDRAWN, &recall_machine, NULL, recall_decode, NULL},
    {WF_MESSAGE_MAIL_TAKEN_BACK, &effect_machine, NULL, effect_decode_empty, NULL},
    {WF_MESSAGE_MAIL_RELEASED, &effect_machine, NULL, effect_decode_empty, NULL},
    {WF_MESSAGE_MAIL_RETRIED, &effect_machine, mail_erasure_check_retry, effect_decode_empty, NULL},
    {WF_MESSAGE_MAIL_REPLACED, &effect_machine, NULL, effect_decode_replaced, NULL},
    {WF_MESSAGE_MAIL_RETURNED, &effect_machine, NULL, effect_decode_returned, NULL},
    {WF_MESSAGE_MAILS_ERASED, &mail_erasure_machine, mail_erasure_note, mail_erasure_decode, NULL},
    {WF_MESSAGE_ENDPOINT_SET, &endpoint_machine, NULL, endpoint_decode_set, NULL},
    {WF_MESSAGE_WEBHOOK_REQUESTED, &endpoint_machine, NULL, endpoint_decode_requested, NULL},
    {WF_MESSAGE_WEBHOOK_ATTEMPTED, &endpoint_machine, NULL, endpoint_decode_attempted, NULL},
    {WF_MESSAGE_CARD_ORDERED, &payer_machine, NULL, payer_decode, NULL},
    {WF_MESSAGE_CARD_CHECK_WANTED, &payer_machine, NULL, payer_decode, NULL},
    {WF_MESSAGE_CARD_REPORTED, &payer_machine, NULL, payer_decode, NULL},
    {WF_MESSAGE_CARD_TASK_SETTLED, &payer_machine, NULL, payer_decode, NULL},
};
const size_t courier_handler_count = sizeof courier_handlers / sizeof courier_handlers[0];

static bool is_url(const char *text)
{
    size_t length = strlen(text);
    return (strncmp(text, "http://", 7) == 0 || strncmp(text, "https://", 8) == 0) &&
           length <= 300 && text[length - 1] != '/';
}

static int read_settings(struct courier *courier, const struct wf_config *config,
                         struct wf_error *error)
{
    static const char *const urls[] = {"public_url", "desk_url", "staff_url", "stripe_url"};
    courier->public_url = wf_config_text(config, "public_url");
    courier->links_fail = wf_config_text(config, "smtp_url")[0] &&
                          mail_relay_is_here(courier->public_url) && !missing_setting(config, NULL);
    courier->bounce_domain = wf_config_text(config, "mail_bounce_domain");
    courier->in_hand_max = (unsigned)wf_config_number(config, "mails_in_hand_most");
    courier->desk_url = wf_config_text(config, "desk_url");
    courier->names_cases =
        wf_config_flag(config, "sandbox") && !wf_config_text(config, "smtp_url")[0];
    courier->staff_url = wf_config_text(config, "staff_url");
    for (size_t i = 0; i < sizeof urls / sizeof urls[0]; i++) {
        if (!is_url(wf_config_text(config, urls[i])))
            return wf_fail(error, WF_CONFIG,
                           "%s must begin with http:// or https://, and not end in a slash",
                           urls[i]);
    }
    courier->mail_from = wf_config_text(config, "mail_from");
    if (!mail_header_address(courier->mail_from, courier->mail_address))
        return wf_fail(error, WF_CONFIG,
                       "mail_from must be an address or \"Name <address>\" in ASCII");
    (void)strcpy(courier->mail_domain, strchr(courier->mail_address, '@') + 1);
    char probe[300] = "e@";
    if (courier->bounce_domain[0] &&
        (strlen(courier->bounce_domain) > 180 ||
         !wf_mail_address_is_safe(strcat(probe, courier->bounce_domain))))
        return wf_fail(error, WF_CONFIG, "mail_bounce_domain must be a domain");
    return mail_relay_check(config, error) ? -1 : mail_hosted_check(config, error);
}

int courier_open(struct wf_worker *worker, void **service, struct wf_error *error)
{
    const struct wf_config *config = wf_worker_config(worker);
    struct courier *courier = calloc(1, sizeof *courier);
    WF_ASSERT(courier);
    *service = courier;
    courier->config = config;
    courier->materials = wf_materials_new();
    courier->refusals = last_refusals_create();
    courier->restored_ms = wf_config_number(config, "restored_ms");
    courier->is_rehearsal = wf_is_rehearsal(wf_config_text(config, "state_dir"));
    if (!read_settings(courier, config, error) &&
        !wf_config_key(config, "person-key", courier->person_key, error) &&
        !wf_config_key(config, "link-key", courier->link_key, error) &&
        !wf_config_key(config, "desk-link-key", courier->desk_link_key, error) &&
        (!wf_config_secret(config, "staff-link-key") ||
         !wf_config_key(config, "staff-link-key", courier->staff_link_key, error)) &&
        !wf_config_key(config, "webhook-key", courier->webhook_key, error) &&
        !courier_read_texts(courier, error))
        return 0;
    courier_close(service);
    return -1;
}

int courier_read_texts(void *service, struct wf_error *error)
{
    struct courier *courier = service;
    struct mail_templates *templates = NULL;
    struct wf_material_folders folders = {.ethics = wf_config_text(courier->config, "ethics_dir")};
    if (mail_templates_load(&templates, wf_config_text(courier->config, "mail_dir"), error) ||
        wf_materials_read(courier->materials, folders, error)) {
        mail_templates_free(&templates);
        return -1;
    }
    mail_looks_forget(courier);
    mail_templates_free(&courier->templates);
    courier->templates = templates;
    return 0;
}

void courier_use_rules(void *service, const void *book)
{
    ((struct courier *)service)->policies = book;
    mail_looks_forget(service);
}

void courier_start(struct courier *courier, struct wf_worker *worker,
                   struct courier_outside *outside)
{
    courier->worker = worker;
    courier->people = outside->people;
    courier->mailer = outside->mailer;
    courier->client = outside->client;
    courier->stripe = outside->stripe;
    courier->stripe_accounts = g_hash_table_new_full(g_str_hash, g_str_equal, NULL, g_free);
    courier->stripe_calls = g_hash_table_new_full(NULL, NULL, g_free, NULL);
    courier->card_tests = json_object();
    courier->returns = mail_returns_create(courier, outside->maildir, outside->hosted);
    *outside = (struct courier_outside){0};
    courier->release = pace_queue_create(worker);
    courier->mail_sender = mail_sender_create(courier);
    courier->erasure = mail_erasure_create(courier);
    courier->webhook_sender = webhook_sender_create(courier);
}

void courier_close(void **service)
{
    struct courier *courier = *service;
    if (!courier)
        return;
    *service = NULL;
    mail_returns_destroy(&courier->returns);
    wf_mailer_destroy(&courier->mailer);
    wf_http_client_destroy(&courier->client);
    wf_http_client_destroy(&courier->stripe);
    g_clear_pointer(&courier->stripe_calls, g_hash_table_unref);
    g_clear_pointer(&courier->stripe_accounts, g_hash_table_unref);
    json_decref(courier->card_tests);
    mail_sender_destroy(&courier->mail_sender);
    pace_queue_destroy(&courier->release);
    mail_erasure_destroy(&courier->erasure);
    webhook_sender_destroy(&courier->webhook_sender);
    wf_store_destroy(&courier->people);
    mail_looks_forget(courier);
    mail_probes_forget(courier);
    last_refusals_destroy(&courier->refusals);
    free(courier->runs);
    wf_materials_free(courier->materials);
    mail_templates_free(&courier->templates);
    explicit_bzero(courier, sizeof *courier);
    free(courier);
}

const void *courier_policy(void *service)
{
    struct courier *courier = service;
    courier->policy.full =
        courier->mail_sender && mail_sender_in_hand(courier->mail_sender) >= courier->in_hand_max;
    return &courier->policy;
}

bool courier_is_engaged(void *service)
{
    const struct courier *courier = service;
    if (!courier->mail_sender) /* not started yet */
        return false;
    return mail_sender_is_engaged(courier->mail_sender) ||
           webhook_sender_is_engaged(courier->webhook_sender);
}

void courier_perform(void *service, struct wf_worker *worker, const struct wf_address *aggregate,
                     const void *job, size_t size)
{
    struct courier *courier = service;
    (void)worker;
    if (strcmp(aggregate->kind, effect_machine.kind) == 0) {
        WF_ASSERT(size == sizeof(struct effect));
        const struct effect *effect = job;
        bool has_turn = pace_queue_note(courier->release, aggregate->id, effect);
        if (effect->state == EFFECT_SENDING)
            mail_sender_add(courier->mail_sender, aggregate->id, effect, has_turn);
        else if (effect->listed)
            mail_erasure_add(courier->erasure, aggregate->id);
    } else if (strcmp(aggregate->kind, payer_machine.kind) == 0) {
        WF_ASSERT(size == sizeof(struct card_job));
        card_perform(courier, job);
    } else {
        WF_ASSERT(size == sizeof(struct endpoint_job));
        webhook_sender_add(courier->webhook_sender, aggregate->id, job);
    }
}

wf_time courier_turn(void *service, struct wf_worker *worker, wf_time now)
{
    struct courier *courier = service;
    wf_worker_condition(worker, WF_CONDITION_PUBLIC_URL_MISSING, courier->links_fail ? "" : NULL);
    mail_returns_turn(courier->returns);
    wf_time mail = mail_sender_turn(courier->mail_sender, now);
    wf_time webhook = webhook_sender_turn(courier->webhook_sender, now);
    wf_time erasure = mail_erasure_turn(courier->erasure, now);
    wf_time cards = courier->stripe ? cards_turn(courier, now) : WF_NEVER;
    return MIN(MIN(mail, erasure), MIN(webhook, cards));
}

void courier_write_heartbeat(const void *service, struct wf_buffer *json)
{
    const struct courier *courier = service;
    g_autofree char *missing = missing_settings(courier->config);
    if (missing[0])
        wf_buffer_format(json, ",\"missing_settings\":\"%s\"", missing);
    if (missing_setting(courier->config, NULL))
        wf_buffer_text(json, ",\"holds_mail\":true");
    else if (!wf_config_text(courier->config, "smtp_url")[0])
        wf_buffer_text(json, ",\"keeps_mail\":true");
}
