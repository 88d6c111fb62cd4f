/* Carries out the effects of a decision about a portal.  It writes the portal's card, the summary of keys, rights, and
 * webhook that other programs read; appends each outcome to the log from which the portal reads them; and tells the
 * courier where and what to deliver by webhook.  The sentences for `endorsectl show` and the machine's table for the
 * runtime are at the end. */
#include "portal_plan.h"

#include "outcome_plan.h"
#include "portal_codec.h"
#include "wf_arena.h"
#include "wf_format_text.h"
#include "wf_json.h"
#include "wf_messages.h"
#include "wf_plan_mail.h"
#include "wf_staff.h"

#include "endorse/v1/door.pb-c.h"
#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "portal_texts.def"

enum { LOG_KEPT = 1000, LOG_CUT_EVERY = 100 };

struct planning {
    struct wf_plan *plan;
    const struct portal_event *event;
    uint64_t next; /* as the effects have it */
    const struct portal_state *after;
    const char *id;
};

static void add_job(struct planning *planning, enum portal_job job)
{
    wf_plan_perform(planning->plan, &job, sizeof job);
}

/* The doors, and the courier at each attempt, read this instead of the aggregate. */
static void put_card(struct planning *planning)
{
    const struct portal_state *after = planning->after;
    Endorse__V1__PortalCard card = ENDORSE__V1__PORTAL_CARD__INIT;
    Endorse__V1__PortalWebhook webhook = ENDORSE__V1__PORTAL_WEBHOOK__INIT;
    const char *associations[PORTAL_ASSOCIATIONS];
    const char *types[PORTAL_TYPES];
    const char *keys[PORTAL_GOOD];
    ProtobufCBinaryData tokens[PORTAL_GOOD];
    struct wf_buffer packed = {0};
    for (int32_t i = 0; i < after->association_count; i++)
        associations[i] = after->associations[i].id;
    for (int32_t i = 0; i < after->type_count; i++)
        types[i] = after->types[i].prefix;
    for (int32_t i = 0; i < after->key_count; i++)
        keys[i] = after->keys[i].z85;
    for (int32_t i = 0; i < after->token_count; i++)
        tokens[i] =
            (ProtobufCBinaryData){.len = PORTAL_TOKEN, .data = (uint8_t *)after->tokens[i].sha256};
    card.n_associations = after->is_vendor ? 0 : (size_t)after->association_count;
    card.n_vendor_for = after->is_vendor ? (size_t)after->association_count : 0;
    card.associations = card.vendor_for = associations;
    card.n_allowed_types = (size_t)after->type_count;
    card.allowed_types = types;
    card.n_curve_public_keys = (size_t)after->key_count;
    card.curve_public_keys = keys;
    card.n_token_sha256 = (size_t)after->token_count;
    card.token_sha256 = tokens;
    card.revoked = after->state == PORTAL_REVOKED;
    card.reads_ratings = after->reads_ratings;
    card.id_prefix = after->id_prefix;
    card.bars_readers = after->bars_readers;
    card.sealed_contact = after->contact;
    card.contact_case = after->contact_case;
    webhook.url = after->webhook_url;
    webhook.secret = after->webhook_secret;
    webhook.former_until_ms = after->former_secret_until;
    webhook.sealed_secret = after->sealed_secret;
    webhook.former_sealed_secret = after->former_sealed_secret;
    webhook.ed25519 = after->signs_ed25519;
    card.webhook = &webhook;
    Endorse__V1__Restore restored = portal_restore_message(&after->restored);
    card.restored = restored.restored_ms ? &restored : NULL;
    wf_pack(&card.base, &packed);
    struct wf_index put = {.op = WF_INDEX_HASH_PUT,
                           .name = wf_bytes_of("portals"),
                           .member = wf_bytes_of(planning->id),
                           .value = wf_buffer_bytes(&packed)};
    struct wf_index mark = {.op = WF_INDEX_COUNT_UP, .name = wf_bytes_of("portals:changed")};
    wf_plan_index(planning->plan, &put);
    wf_plan_index(planning->plan, &mark);
    add_job(planning, PORTAL_JOB_CARD);
    wf_buffer_fini(&packed);
}

static void set_endpoint(struct planning *planning)
{
    Endorse__V1__EndpointSet message = ENDORSE__V1__ENDPOINT_SET__INIT;
    message.url = planning->after->webhook_url;
    message.enabled = planning->after->webhook_url[0] != '\0';
    message.next = planning->next;
    message.latest = planning->after->outcomes;
    wf_plan_send(planning->plan, WF_MESSAGE_ENDPOINT_SET, planning->id, &message.base);
}

/* Sets where the log is trimmed.  It keeps the newest outcomes and any that an active webhook still
 * needs; endorse-audit has the rest.  See proto/SPEC.md, "Outcomes". */
static void min_of_log(const struct portal_state *after, char min[static 24])
{
    min[0] = '\0';
    if (after->outcomes <= LOG_KEPT || after->outcomes % LOG_CUT_EVERY)
        return;
    uint64_t first = after->outcomes - LOG_KEPT;
    bool is_behind = after->webhook_url[0] && !after->webhook_off && after->delivered < first;
    (void)snprintf(min, 24, "%llu", (unsigned long long)(is_behind ? after->delivered + 1 : first));
}

static void log_outcome(struct planning *planning)
{
    char min[24];
    const struct portal_event *event = planning->event;
    Endorse__V1__Outcome outcome = ENDORSE__V1__OUTCOME__INIT;
    struct wf_buffer packed = {0};
    char name[WF_ID_MAX + 8];
    outcome.sequence = planning->after->outcomes;
    outcome.id = event->is.outcome.id;
    outcome.type = event->is.outcome.type;
    outcome.subject = event->is.outcome.subject;
    outcome.number = event->is.outcome.number;
    outcome.time_ms = event->is.outcome.time;
    outcome.cause = event->is.outcome.cause;
    outcome.data_json = event->is.outcome.data;
    wf_pack(&outcome.base, &packed);
    (void)snprintf(name, sizeof name, "log:%s", planning->id);
    min_of_log(planning->after, min);
    struct wf_index index = {.op = WF_INDEX_LOG_APPEND,
                             .name = wf_bytes_of(name),
                             .member = wf_bytes_of(min),
                             .value = wf_buffer_bytes(&packed),
                             .score = (int64_t)planning->after->outcomes};
    wf_plan_index(planning->plan, &index);
    add_job(planning, PORTAL_JOB_OUTCOME);
    wf_buffer_fini(&packed);
}

/* The notice goes into the outcome log, so the portal finds it by polling or once its webhook is set
 * again. */
static void notify_portal(struct planning *planning, struct outcome_report report)
{
    struct outcome_plan outcomes = {.plan = planning->plan, .meta = &planning->event->meta};
    char portal[WF_ADDRESS_MAX + 1];
    (void)snprintf(portal, sizeof portal, "portal/%s", planning->id);
    report.portal = portal;
    report.cause = "";
    outcome_plan_add(&outcomes, report);
}

static void notify_given_up(struct planning *planning)
{
    const struct portal_state *after = planning->after;
    json_t *data = json_object();
    wf_put_number(data, "undeliveredFrom", (json_int_t)after->delivered + 1);
    wf_put(data, "answer", json_string(after->webhook_answer));
    wf_put(data, "text", json_string(TEXT_WEBHOOK_STOPPED));
    notify_portal(planning,
                  (struct outcome_report){.outcome = INTAKE_OUTCOME_WEBHOOK_STOPPED, .data = data});
}

static void notify_restored(struct planning *planning)
{
    const struct portal_restore *restored = &planning->after->restored;
    char at[WF_TIME_TEXT], since[WF_TIME_TEXT];
    wf_time_format(restored->at, at);
    wf_time_format(restored->resend_since, since);
    json_t *data =
        json_pack("{s:s,s:s,s:I,s:s}", "restoredAt", at, "resendSince", since, "lastKept",
                  (json_int_t)restored->last_kept, "text", TEXT_SERVICE_RESTORED);
    notify_portal(planning, (struct outcome_report){.outcome = INTAKE_OUTCOME_SERVICE_RESTORED,
                                                    .data = data});
}

/* The contact is not a person on record, and the courier takes the address from the card.  The letter names an account
 * that no one has, so that a bounce or an erasure touches no one else.  An outcome of the same step has ordinal 0. */
static void notify_contact(struct planning *planning)
{
    static const char *const templates[] = {[PORTAL_NOTICE_FAILING] = "portal-webhook-failing",
                                            [PORTAL_NOTICE_STOPPED] = "portal-webhook-stopped",
                                            [PORTAL_NOTICE_RECOVERED] = "portal-webhook-recovered"};
    Endorse__V1__MailRequested mail = ENDORSE__V1__MAIL_REQUESTED__INIT;
    g_autofree char *number = g_strdup_printf("%u", planning->after->contact_case);
    const struct wf_value values[] = {{"portal", planning->id}, {"case", number}};
    mail.template_name = templates[planning->after->notice];
    mail.to_person_id = STAFF_ACCOUNT "00000000000000000000";
    mail.association = STAFF_OPS;
    wf_plan_mail(planning->plan, 1, mail, values, G_N_ELEMENTS(values));
}

static void push_webhook(struct planning *planning)
{
    Endorse__V1__WebhookRequested message = ENDORSE__V1__WEBHOOK_REQUESTED__INIT;
    message.sequence = planning->after->outcomes;
    wf_plan_send(planning->plan, WF_MESSAGE_WEBHOOK_REQUESTED, planning->id, &message.base);
}

static void push_test(struct planning *planning)
{
    Endorse__V1__WebhookRequested message = ENDORSE__V1__WEBHOOK_REQUESTED__INIT;
    message.test_id = planning->event->meta.message_id;
    wf_plan_send(planning->plan, WF_MESSAGE_WEBHOOK_REQUESTED, planning->id, &message.base);
}

int portal_plan(void *service, const void *before, const void *event, struct wf_verdict verdict,
                const void *after, const void *effects, struct wf_plan *plan,
                struct wf_error *error)
{
    const struct portal_event *portal_event = event;
    const struct portal_effects *list = effects;
    (void)service, (void)before, (void)error;
    if (verdict.step != WF_APPLIED)
        return 0;
    struct planning planning = {.plan = plan,
                                .event = portal_event,
                                .next = list->next,
                                .after = after,
                                .id = portal_event->meta.self.id};
    for (int32_t i = 0; i < list->count; i++) {
        switch (list->list[i]) {
        case PORTAL_CARD:
            put_card(&planning);
            break;
        case PORTAL_ENDPOINT:
            set_endpoint(&planning);
            break;
        case PORTAL_LOG:
            log_outcome(&planning);
            break;
        case PORTAL_GIVEN_UP:
            notify_given_up(&planning);
            break;
        case PORTAL_RESTORED:
            notify_restored(&planning);
            break;
        case PORTAL_NOTICE:
            notify_contact(&planning);
            break;
        case PORTAL_PUSH:
            push_webhook(&planning);
            break;
        case PORTAL_TEST:
            push_test(&planning);
            break;
        case PORTAL_EFFECT_NONE:
            break;
        }
    }
    return 0;
}

static void format_event(const void *event, const char *locale, struct wf_buffer *out)
{
    static const char *const texts[PORTAL_EVENT_COUNT] = {
#define WF_TRANSITIONS(event, ...) TEXT_##event,
#include "portal_transitions.def"
#undef WF_TRANSITIONS
    };
    static const char *const orders[] = {[PORTAL_ORDER_NONE] = TEXT_ORDER,
                                         [PORTAL_ORDER_ENDPOINT] = TEXT_ORDER,
                                         [PORTAL_ORDER_SECRET] = TEXT_ORDER_SECRET,
                                         [PORTAL_ORDER_TEST] = TEXT_ORDER_TEST,
                                         [PORTAL_ORDER_PUSH] = TEXT_ORDER_PUSH};
    const struct portal_event *portal_event = event;
    (void)locale;
    if (portal_event->kind == PORTAL_EVENT_OUTCOME)
        wf_format_text(out, TEXT_OUTCOME, {"type", portal_event->is.outcome.type},
                       {"subject", portal_event->is.outcome.subject});
    else if (portal_event->kind == PORTAL_EVENT_SET &&
             portal_event->is.put.part == PORTAL_PART_RESTORED)
        wf_buffer_text(out, TEXT_RESTORED);
    else if (portal_event->kind == PORTAL_EVENT_ORDER)
        wf_format_text(out, orders[portal_event->is.put.order],
                       {"number", wf_number(MIN(portal_event->is.put.next, UINT32_MAX))});
    else
        wf_buffer_text(out, texts[portal_event->kind]);
}

static void format_waiting(const void *policy, const void *state, struct wf_buffer *out)
{
    const struct portal_state *portal = state;
    (void)policy;
    wf_format_text(out, portal->webhook_off ? TEXT_IDLE_STOPPED : TEXT_IDLE,
                   {"delivered", wf_number(portal->delivered)},
                   {"outcomes", wf_number(portal->outcomes)});
}

static void portal_show(const void *state, struct wf_buffer *json)
{
    const struct portal_state *portal = state;
    json_t *object = json_object();
    json_t *associations = json_array();
    FOR_EACH (association, associations, portal)
        wf_append(associations, json_string(association->id));
    wf_put(object, "state", json_string(portal_state_name(portal->state)));
    wf_put(object, "associations", associations);
    wf_put_number(object, "keys", portal->key_count);
    wf_put_number(object, "tokens", portal->token_count);
    wf_put_flag(object, "webhook", portal->webhook_url[0] != '\0');
    wf_put_flag(object, "webhookOff", portal->webhook_off);
    wf_put_flag(object, "readsRatings", portal->reads_ratings);
    if (portal->id_prefix[0])
        wf_put(object, "idPrefix", json_string(portal->id_prefix));
    if (portal->is_vendor)
        wf_put_flag(object, "isVendor", true);
    if (portal->bars_readers)
        wf_put_flag(object, "enrollsReaders", false);
    wf_put_number(object, "outcomes", (json_int_t)portal->outcomes);
    wf_put_number(object, "delivered", (json_int_t)portal->delivered);
    wf_json_dump(object, json);
    json_decref(object);
}

const struct wf_machine portal_machine = {
    .kind = "portal",
    .state_size = sizeof(struct portal_state),
    .event_size = sizeof(struct portal_event),
    .effects_size = sizeof(struct portal_effects),
    .step = portal_step,
    .next_deadline = portal_next_deadline,
    .is_valid = portal_is_valid,
    .reasons = portal_reasons,
    .reason_count = PORTAL_REASON_COUNT,
    .read = portal_read,
    .write = portal_write,
    .plan = portal_plan,
    .format_event = format_event,
    .format_waiting = format_waiting,
    .show = portal_show,
};
