/* Sends test emails, for operators at the terminal and for staff, who can write only to their own address.  A test (a
 * "probe") is not a stored letter: it lives in a list in memory, waits for a free connection, and is tried once.  The
 * asker repeats its question with the same key to follow the test, and gets the report of mail_probe_report.c. */
#include "mail_probe.h"

#include "mail_message.h"
#include "mail_probe_report.h"
#include "mail_sender.h"
#include "missing_settings.h"
#include "relay_settings.h"
#include "wf_config.h"
#include "wf_json.h"
#include "wf_mail_return.h"
#include "wf_member.h"
#include "wf_people.h"
#include "wf_staff.h"
#include "wf_validate.h"

#include "endorse/v1/staff.pb-c.h"

#include <glib.h>
#include <string.h>

#include "mail_probe_texts.def"

#define CONNECTION_WAIT (15 * WF_SECOND)
#define KEPT_FOR WF_DAY
enum { PER_HOUR = 5, ID_LENGTH = 32 };

struct mail_probe {
    struct mail_probe *older;
    char id[ID_LENGTH + 1];
    char account[STAFF_ACCOUNT_LENGTH + 1]; /* "": the terminal */
    char address[WF_EMAIL_SMTP];            /* only while it waits */
    wf_time asked;                          /* business time */
    wf_time gives_up;                       /* monotonic */
    struct mail_probe_facts facts;
};

/* ---- sending ---- */

static void answered(void *context, const char *id, uint32_t attempt,
                     const struct wf_mail_answer *answer)
{
    struct mail_probe *probe = context;
    (void)id;
    (void)attempt;
    probe->facts.stage = MAIL_PROBE_ANSWERED;
    probe->facts.answer = *answer;
}

static int send_test(struct courier *courier, struct mail_probe *probe, struct wf_error *error)
{
    struct wf_buffer body = {0}, message = {0};
    g_autofree char *own_path = g_strconcat(probe->id, "@", courier->bounce_domain, NULL);
    wf_format_text(&body, TEXT_TEST_BODY, {"url", courier->public_url});
    mail_message_write(&(struct mail_parts){.from = courier->mail_from,
                                            .to = probe->address,
                                            .id = probe->id,
                                            .domain = courier->mail_domain,
                                            .date = probe->asked,
                                            .subject = wf_bytes_of(TEXT_TEST_SUBJECT),
                                            .body = wf_buffer_bytes(&body)},
                       &message);
    struct wf_mail mail = {.id = probe->id,
                           .return_path =
                               courier->bounce_domain[0] ? own_path : courier->mail_address,
                           .to = probe->address,
                           .message = wf_buffer_bytes(&message),
                           .is_test = true,
                           .needs_new_token = true};
    int result = mail_sender_send_test(courier->mail_sender, &mail, answered, probe, error);
    wf_buffer_fini(&body);
    wf_buffer_fini(&message);
    return result;
}

wf_time mail_probe_turn(struct courier *courier, wf_time now)
{
    wf_time next = WF_NEVER;
    for (struct mail_probe *probe = courier->probes; probe; probe = probe->older) {
        if (probe->facts.stage != MAIL_PROBE_WAITING)
            continue;
        bool is_begun = !send_test(courier, probe, &(struct wf_error){0});
        if (!is_begun && now < probe->gives_up) {
            next = MIN(next, probe->gives_up);
            continue;
        }
        probe->facts.stage = is_begun ? MAIL_PROBE_SENDING : MAIL_PROBE_CROWDED_OUT;
        explicit_bzero(probe->address, sizeof probe->address);
        next = now; /* A new transfer needs another turn at once. */
    }
    return next;
}

/* ---- the tests that are remembered ---- */

/* The ID depends only on the account and the idempotency key, so a repeated request sends
 * nothing. */
static void write_id(const char *account, const char *key, char id[static ID_LENGTH + 1])
{
    g_autofree char *both = g_strconcat(account, "/", key, NULL);
    g_autofree char *sum = g_compute_checksum_for_string(G_CHECKSUM_SHA256, both, -1);
    (void)g_snprintf(id, ID_LENGTH + 1, WF_MAIL_TEST_ID "%s", sum);
}

static struct mail_probe *find(const struct courier *courier, const char *id)
{
    struct mail_probe *probe = courier->probes;
    while (probe && strcmp(probe->id, id) != 0)
        probe = probe->older;
    return probe;
}

static void forget_old(struct courier *courier, wf_time now)
{
    for (struct mail_probe **at = &courier->probes; *at;) {
        struct mail_probe *probe = *at;
        if (probe->facts.stage > MAIL_PROBE_SENDING && now - probe->asked > KEPT_FOR) {
            *at = probe->older;
            g_free(probe);
        } else {
            at = &probe->older;
        }
    }
}

void mail_probes_forget(struct courier *courier)
{
    while (courier->probes) {
        struct mail_probe *probe = courier->probes;
        courier->probes = probe->older;
        g_free(probe);
    }
}

static int begin(struct courier *courier, const char *id, const char *account, const char *email,
                 struct wf_error *error)
{
    struct wf_clock *clock = wf_worker_clock(courier->worker);
    g_autofree struct mail_probe *probe = g_new0(struct mail_probe, 1);
    if (courier->is_rehearsal)
        return wf_fail(error, WF_INVALID, "%s", TEXT_TEST_IN_REHEARSAL);
    if (!wf_email_for_smtp(email, probe->address) || !wf_mail_address_is_safe(probe->address))
        return wf_fail(error, WF_INVALID, "%s", TEXT_TEST_NO_ADDRESS);
    (void)g_strlcpy(probe->id, id, sizeof probe->id);
    (void)g_strlcpy(probe->account, account, sizeof probe->account);
    probe->asked = wf_worker_now(courier->worker);
    probe->gives_up = clock->monotonic(clock) + CONNECTION_WAIT;
    forget_old(courier, probe->asked);
    probe->older = courier->probes;
    courier->probes = g_steal_pointer(&probe);
    return 0;
}

void mail_probe_returned(const struct courier *courier, const char *id, const char *detail)
{
    struct mail_probe *probe = find(courier, id);
    if (!probe)
        return;
    probe->facts.has_returned = true;
    (void)g_strlcpy(probe->facts.returned, detail, sizeof probe->facts.returned);
}

/* ---- the two askers ---- */

static int write_report(const struct courier *courier, const struct mail_probe *probe,
                        struct wf_buffer *reply, struct wf_error *error)
{
    if (!probe)
        return wf_fail(error, WF_NOT_FOUND, "%s", TEXT_TEST_UNKNOWN);
    struct mail_probe_facts facts = probe->facts;
    g_autofree char *file =
        g_strdup_printf("%s/mail/new/%s", wf_config_text(courier->config, "state_dir"), probe->id);
    facts.file = wf_config_text(courier->config, "smtp_url")[0] ? NULL : file;
    facts.has_login = wf_config_text(courier->config, "smtp_user")[0] != '\0';
    facts.is_relay_here = mail_relay_is_here(wf_config_text(courier->config, "smtp_url"));
    facts.missing = missing_setting(courier->config, NULL);
    facts.is_paused = wf_worker_is_paused(courier->worker);
    json_auto_t *report = mail_probe_report(&facts);
    wf_put_text(report, "id", probe->id);
    wf_put_number(report, "askedAtMs", probe->asked);
    wf_json_dump(report, reply);
    return 0;
}

/* Answers the terminal.  The members of the question's JSON select the operation:
 *   "returned"  notes that the test with this ID bounced (from endorsectl's command_mails_bounce.c)
 *   "last"      reports on the newest test
 *   "to"        begins a test to this address, unless "key" has one already, and reports on it
 *   otherwise   reports on the test of "key" */
int mail_probe_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                      const char *id, const void *state, struct wf_buffer *reply,
                      struct wf_error *error)
{
    struct courier *courier = service;
    json_auto_t *asked = json_loads(((const Endorse__V1__StaffQuestion *)payload)->json, 0, NULL);
    char test[ID_LENGTH + 1];
    (void)worker;
    (void)id;
    (void)state;
    if (json_object_get(asked, "returned")) {
        mail_probe_returned(courier, wf_text_in(asked, "returned"), wf_text_in(asked, "code"));
        wf_buffer_text(reply, "{}");
        return 0;
    }
    if (wf_flag_in(asked, "last"))
        return write_report(courier, courier->probes, reply, error);
    write_id("", wf_text_in(asked, "key"), test);
    if (json_object_get(asked, "to") && !find(courier, test) &&
        begin(courier, test, "", wf_text_in(asked, "to"), error))
        return -1;
    return write_report(courier, find(courier, test), reply, error);
}

static int begin_own(struct courier *courier, const char *id, const char *account,
                     struct wf_error *error)
{
    struct wf_person_card card = {0};
    wf_time since = wf_worker_now(courier->worker) - WF_HOUR;
    unsigned count = 0;
    for (const struct mail_probe *probe = courier->probes; probe; probe = probe->older)
        count += probe->asked > since && strcmp(probe->account, account) == 0;
    if (count >= PER_HOUR)
        return wf_fail(error, WF_INVALID, "%s", TEXT_TEST_TOO_MANY);
    (void)g_strlcpy(card.id, account, sizeof card.id);
    if (wf_people_read(courier->people, courier->person_key, &card, 1, error) &&
        (wf_store_reconnect(courier->people, error) ||
         wf_people_read(courier->people, courier->person_key, &card, 1, error)))
        return -1;
    int result = begin(courier, id, account, card.email, error);
    explicit_bzero(&card, sizeof card);
    return result;
}

int mail_probe_answer_own(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                          const char *id, const void *state, struct wf_buffer *reply,
                          struct wf_error *error)
{
    const Endorse__V1__StaffQuestion *question = (const Endorse__V1__StaffQuestion *)payload;
    json_auto_t *asked = json_loads(question->json, 0, NULL);
    char test[ID_LENGTH + 1];
    (void)worker;
    (void)id;
    (void)state;
    if (!wf_is_staff_account(question->account) ||
        (question->role != STAFF_COORDINATOR && question->role != STAFF_OPERATIONS))
        return wf_fail(error, WF_DENIED, "only coordinators and operations send test emails");
    write_id(question->account, wf_text_in(asked, "key"), test);
    if (wf_flag_in(asked, "send") && !find(service, test) &&
        begin_own(service, test, question->account, error))
        return -1;
    return write_report(service, find(service, test), reply, error);
}
