/* Lets redactors work at the exam desk in a browser, where they have no signing key.  A redactor gets an emailed link
 * with a pass: their desk account, an expiration day, and a keyed hash of both.  The desk sends the pass with each
 * request, and this file finds the operator behind it and checks that they may still work.  A finished check, also one
 * from a registrar, is journaled as if that person had signed it.  The last section calls the redactors by email when a
 * paper waits.
 *
 * The desk takes a pass only together with a session, because the courier's stored letter has the pass too. */
#include "operator_desk.h"

#include "intake_paper_registrar.h"
#include "operator_seal.h"
#include "person_codec.h"
#include "wf_arena.h"
#include "wf_seal.h"

#include <glib.h>
#include <sodium.h>
#include <stdlib.h>
#include <string.h>

enum {
    TAG_TEXT = 65,
    CHECK_ARENA = 256 * 1024,
    PASS_SPARE_DAYS = 7 /* for an email that leaves late, and the session that it begins */
};

static void make_tag(const struct intake *intake, const char *purpose, const char *text,
                     char tag[static TAG_TEXT])
{
    uint8_t digest[32];
    g_autofree char *whole = g_strconcat(purpose, "/", text, NULL);
    wf_hmac(intake->essay_key, wf_bytes_of(whole), digest);
    (void)sodium_bin2hex(tag, TAG_TEXT, digest, sizeof digest);
}

void operator_account(const struct intake *intake, const char *operator_id,
                      char account[static WF_ID_MAX + 1])
{
    char tag[TAG_TEXT];
    make_tag(intake, "account", operator_id, tag);
    (void)g_snprintf(account, WF_ID_MAX + 1, "check-%.16s", tag);
}

void operator_pass(const struct intake *intake, const char *account, uint32_t confirmations,
                   wf_date until, char pass[static WF_ID_MAX + 1])
{
    char tag[TAG_TEXT];
    g_autofree char *claim = g_strdup_printf("%s~%d", account, until);
    /* The tag covers the count of confirmations, so links sent to earlier addresses stay
     * invalid. */
    g_autofree char *purpose = g_strdup_printf("pass-%u", confirmations);
    make_tag(intake, confirmations ? purpose : "pass", claim, tag);
    (void)g_snprintf(pass, WF_ID_MAX + 1, "%s~%.32s", claim, tag);
}

static bool is_pass_of(const struct intake *intake, const char *pass, const char *account,
                       uint32_t confirmations)
{
    char wanted[WF_ID_MAX + 1];
    const char *day = strchr(pass, '~');
    wf_date until = day ? (wf_date)strtol(day + 1, NULL, 10) : 0;
    operator_pass(intake, account, confirmations, until, wanted);
    return strlen(pass) == strlen(wanted) && sodium_memcmp(pass, wanted, strlen(wanted)) == 0 &&
           wf_time_to_utc_date(wf_worker_now(intake->worker)) - PASS_SPARE_DAYS <= until;
}

/* A portal or a coordinator can change a person's address, or join their record into another.  A
 * redactor then has no access until an operator confirms where the links go. */
static enum operator_access access_of(const struct operator_redactor *redactor,
                                      const struct person_state *person)
{
    if (person->state == PERSON_ERASED)
        return OPERATOR_ERASED;
    if (redactor->signer.reads || person->reader[0])
        return OPERATOR_READS;
    if (strcmp(redactor->record, redactor->state.person) != 0 ||
        person->addressed_at > redactor->state.vouched_at)
        return OPERATOR_UNCONFIRMED;
    return OPERATOR_CHECKS;
}

int operator_load_redactor(const struct intake *intake, const char *id,
                           struct operator_redactor *redactor, struct wf_error *error)
{
    *redactor = (struct operator_redactor){.access = OPERATOR_NO_REDACTOR};
    if (operator_load(intake, id, &redactor->state, &redactor->signer, error) < 0)
        return -1;
    if (!operator_redacts(&redactor->state) || strcmp(id, INTAKE_PAPER_CANARY_REDACTOR) == 0)
        return 0;
    struct person_state *person = g_new0(struct person_state, 1);
    memcpy(redactor->record, redactor->state.person, sizeof redactor->record);
    int result =
        redactor->record[0] ? operator_load_record(intake, redactor->record, person, error) : 0;
    if (result == 0)
        redactor->access = access_of(redactor, person);
    g_free(person);
    return result;
}

int operator_find_redactors(const struct intake *intake, struct operator_redactors *found,
                            struct wf_error *error)
{
    *found = (struct operator_redactors){0};
    g_auto(GStrv) ids = operator_ids(intake, error);
    int result = ids ? 0 : -1;
    for (size_t i = 0; result == 0 && ids[i]; i++) {
        struct operator_redactor redactor;
        result = operator_load_redactor(intake, ids[i], &redactor, error);
        found->has[redactor.access] = true;
        found->has_any |= redactor.access != OPERATOR_NO_REDACTOR;
    }
    return result;
}

static bool can_sign_in(const struct operator_redactor *redactor)
{
    return redactor->access == OPERATOR_CHECKS && redactor->record[0];
}

int operator_check_pass(const struct intake *intake, const char *pass,
                        struct intake_paper_signer *signer, struct wf_error *error)
{
    struct operator_redactor redactor = {.access = OPERATOR_NO_REDACTOR};
    char account[WF_ID_MAX + 1] = "";
    g_auto(GStrv) ids = operator_ids(intake, error);
    if (!ids)
        return -1;
    char **id = ids;
    for (; *id; id++) {
        operator_account(intake, *id, account);
        if (g_str_has_prefix(pass, account))
            break;
    }
    if (*id && operator_load_redactor(intake, *id, &redactor, error) < 0)
        return -1;
    if (!can_sign_in(&redactor) || !is_pass_of(intake, pass, account, redactor.state.confirmations))
        return wf_fail(error, WF_DENIED, "%s", intake_paper_reasons[INTAKE_PAPER_REASON_ROLE].text);
    *signer = redactor.signer;
    return 0;
}

static int find_signer(struct intake *intake, const struct wf_event_meta *meta, const char *pass,
                       struct intake_paper_signer *signer, struct wf_error *error)
{
    if (meta->message == WF_MESSAGE_CHECK_ENTERED)
        return intake_paper_registrar_sign(intake, meta, signer, error);
    if (operator_check_pass(intake, pass, signer, error) < 0)
        return -1;
    return operator_check_not_writer(intake, signer->id, meta->self.id, error);
}

static int keep_check(struct intake *intake, const struct wf_event_meta *meta,
                      Endorse__V1__CheckDone done, struct wf_buffer *kept, struct wf_error *error)
{
    Endorse__V1__SealChecked checked = ENDORSE__V1__SEAL_CHECKED__INIT;
    Endorse__V1__OperatorSeal seal = ENDORSE__V1__OPERATOR_SEAL__INIT;
    Endorse__V1__OperatorRole role = ENDORSE__V1__OPERATOR_ROLE__OPERATOR_REDACTOR;
    struct intake_paper_signer signer = {0};
    if (find_signer(intake, meta, done.pass, &signer, error) < 0)
        return -1;
    checked.known = true;
    checked.roles = &role;
    checked.n_roles = 1;
    seal.operator_ = signer.id;
    done.pass = NULL;
    done.checked = &checked;
    done.seal = &seal;
    wf_pack(&done.base, kept);
    return 0;
}

int operator_seal_check(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                        struct wf_buffer *kept, struct wf_error *error)
{
    struct wf_arena arena;
    wf_arena_init(&arena, CHECK_ARENA);
    const Endorse__V1__CheckDone *done = (const Endorse__V1__CheckDone *)wf_unpack(
        &endorse__v1__check_done__descriptor, payload, &arena);
    int result = done ? keep_check(service, meta, *done, kept, error)
                      : wf_fail(error, WF_INVALID, "the payload is not a redactor's check");
    wf_arena_fini(&arena);
    return result;
}

/* ---- calling ---- */

static void call(struct intake *intake, const char *operator_id, char *person)
{
    Endorse__V1__RedactorCalled message = ENDORSE__V1__REDACTOR_CALLED__INIT;
    char account[WF_ID_MAX + 1];
    operator_account(intake, operator_id, account);
    g_autofree char *to = g_strconcat("intake/reader/", account, NULL);
    message.person_id = person;
    intake_request(intake, WF_MESSAGE_REDACTOR_CALLED, "paper", to, &message.base);
}

int operator_call_redactors(struct intake *intake, struct wf_error *error)
{
    g_auto(GStrv) ids = operator_ids(intake, error);
    if (!ids)
        return -1;
    for (char **id = ids; *id; id++) {
        struct operator_redactor redactor;
        if (operator_load_redactor(intake, *id, &redactor, error) < 0)
            return -1;
        if (can_sign_in(&redactor))
            call(intake, *id, redactor.record);
    }
    return 0;
}
