/* courier.h - the service: settings, templates, keys, and the senders of letters and webhooks. */
#ifndef COURIER_H
#define COURIER_H

#include "effect_core.h"
#include "wf_domain.h"
#include "wf_ethics.h"
#include "wf_http_client.h"
#include "wf_mailer.h"
#include "wf_policy.h"
#include "wf_store.h"
#include "wf_worker.h"

struct mail_templates;
struct mail_sender;
struct webhook_sender;

struct courier {
    struct mail_templates *templates;
    struct effect_policy policy; /* refreshed before every step */
    unsigned in_hand_max;
    struct wf_materials *materials;
    const struct wf_policy_book *policies; /* names, contacts, and locales */
    const struct wf_config *config;        /* borrowed */
    const char *public_url;
    bool links_fail; /* letters leave this machine, but public_url opens only on it */
    const char *desk_url;
    const char *staff_url;
    char mail_domain[255];     /* of Message-IDs */
    const char *bounce_domain; /* "": bounces go to mail_from */
    const char *mail_from;     /* as the operator wrote it */
    char mail_address[255];
    bool is_rehearsal;
    bool names_cases; /* a sandbox with a mailbox: adds the header X-Endorse-Case */
    uint8_t person_key[32], link_key[32], desk_link_key[32], staff_link_key[32], webhook_key[32];
    int64_t restored_ms; /* wf_restored.h */

    /* from courier_start on */
    struct wf_worker *worker;
    struct wf_store *people; /* a store of intake, for reading only */
    struct wf_mailer *mailer;
    struct wf_http_client *client;
    struct mail_looks *looks;
    struct pace_queue *release;
    struct mail_sender *mail_sender;
    struct mail_erasure *erasure;
    struct mail_returns *returns;
    struct webhook_sender *webhook_sender;
    struct last_refusals *refusals;
    struct mail_runs *runs;    /* one block of undelivered_causes.c, or NULL */
    struct mail_probe *probes; /* test emails, the latest first */

    /* Payments by card (cards.h) have a client of their own, so that Stripe and webhooks never wait for each other. */
    struct wf_http_client *stripe;
    struct _GHashTable *stripe_accounts, *stripe_calls;
    struct json_t *card_tests; /* the reports of running tests, by their keys */
    wf_time cards_look_at;     /* monotonic */
};

enum { COURIER_MAILS_AT_ONCE = 16, COURIER_WEBHOOKS_AT_ONCE = 64, STRIPE_CALLS_AT_ONCE = 256 };

extern const struct wf_setting courier_settings[];
extern const size_t courier_setting_count;
extern const struct wf_handler courier_handlers[];
extern const size_t courier_handler_count;

/* The rows of struct wf_domain. */
int courier_open(struct wf_worker *worker, void **service, struct wf_error *error);
void courier_write_heartbeat(const void *service, struct wf_buffer *json);
void courier_close(void **service);
void courier_use_rules(void *service, const void *book);
/* Reads the files beside the policies: all take effect, or none. */
int courier_read_texts(void *service, struct wf_error *error) WF_MUST_CHECK;
const void *courier_policy(void *service);
bool courier_is_engaged(void *service);
void courier_perform(void *service, struct wf_worker *worker, const struct wf_address *aggregate,
                     const void *job, size_t size);
wf_time courier_turn(void *service, struct wf_worker *worker, wf_time now);

/* The adapters, which only main.c may name.  courier_start takes them over and clears this struct. */
struct courier_outside {
    struct wf_store *people;
    struct wf_mailer *mailer;
    struct wf_http_client *client, *stripe;
    struct wf_mailbox *maildir, *hosted; /* where bounces arrive, or NULL */
};
void courier_start(struct courier *courier, struct wf_worker *worker,
                   struct courier_outside *outside);

#endif
