/* Answers the gateway's questions about credentials, the signed Open Badges that prove an endorsement.  No credential
 * is stored: badge_answer() builds and signs the public copy on each request, or says whether a presented
 * one is "genuine", "outdated", or "altered".  badge_document_answer() gives what a verifier also needs: the public
 * keys, the issuer's profile, and the status lists.  See SPEC.md, "Credentials".
 *
 * The secret `badge-key` seeds an ES256 key, which 1EdTech's public validator accepts, and an Ed25519 key that keeps
 * older credentials verifiable. */
#include "badge.h"

#include "intake.h"
#include "registry_tier.h"
#include "wf_arena.h"
#include "wf_category_names.h"
#include "wf_people.h"
#include "wf_text.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static int not_there(struct wf_error *error)
{
    return wf_fail(error, WF_NOT_FOUND, "there is no such credential");
}

/* The association is known to the asker, or has the endorsement, so it exists. */
static int lacks_rules(struct wf_error *error)
{
    return wf_fail(error, WF_AGAIN, "the rules of this association are missing");
}

/* Names come from a policy file and may be invalid.  In that case nothing is signed, and a visitor's
 * request must not crash the program. */
static bool is_text(const char *text)
{
    return wf_text_is_readable(text, strlen(text), false);
}

static void reply_text(const char *text, struct wf_buffer *reply)
{
    Endorse__V1__BadgeText message = ENDORSE__V1__BADGE_TEXT__INIT;
    message.text = text;
    wf_pack(&message.base, reply);
}

/* Replies with the document, and takes ownership of it. */
static int reply_json(json_t *document, struct wf_buffer *reply, struct wf_error *error)
{
    char *text = json_dumps(document, JSON_COMPACT);
    if (text)
        reply_text(text, reply);
    json_decref(document);
    free(text);
    return text ? 0 : not_there(error);
}

/* Takes the document.  The caller frees the JWT. */
static char *sign(const struct badge_signer *signer, const struct wf_jws_key *key, json_t *document)
{
    char header[BADGE_URL_MAX + 160];
    struct wf_buffer token = {0};
    char *payload = json_dumps(document, JSON_COMPACT | JSON_SORT_KEYS);
    json_decref(document);
    if (!payload)
        return NULL;
    int length = snprintf(header, sizeof header,
                          "{\"alg\":\"%s\",\"typ\":\"JWT\",\"kid\":\"%s/v1/keys/%s\"}",
                          wf_jws_name(key), signer->public_url, key->thumbprint);
    wf_jws_sign(key, (struct wf_bytes){.data = (const uint8_t *)header, .length = (size_t)length},
                wf_bytes_of(payload), &token);
    char *text = g_strdup(wf_buffer_string(&token));
    wf_buffer_fini(&token);
    free(payload);
    return text;
}

/* ---- one credential ---- */

static const struct person_standing *active_standing(const struct person_state *person,
                                                     const char *association, int32_t category,
                                                     int32_t age_line)
{
    return FIRST(standing, standings, person,
                 strcmp(standing->association, association) == 0 &&
                     standing->category == category && standing->age_line == age_line &&
                     standing->status == STANDING_ACTIVE);
}

/* True if the credential has not expired, and the endorsement has not ended since it was issued. */
static bool is_current(const char *credential, unsigned number, wf_time now)
{
    struct wf_buffer payload = {0};
    const char *list_index = "";
    json_int_t until = 0;
    (void)wf_jws_payload(credential, &payload);
    json_t *document = json_loads(wf_buffer_string(&payload), 0, NULL);
    bool is_valid = json_unpack(document, "{s:I, s:{s:s}}", "exp", &until, "credentialStatus",
                                "statusListIndex", &list_index) == 0 &&
                    now / WF_SECOND < until && strtoul(list_index, NULL, 10) == number;
    json_decref(document);
    wf_buffer_fini(&payload);
    return is_valid;
}

static int answer_check(const struct intake *intake, const char *credential, const char *id,
                        const struct person_standing *standing, struct wf_buffer *reply,
                        struct wf_error *error)
{
    const struct badge_signer *signer = &intake->registry->badge;
    char member[BADGE_MEMBER_MAX];
    unsigned number = 0;
    bool is_ours = signer->is_able && (wf_jws_verify(&signer->key, credential) ||
                                       wf_jws_verify(&signer->past, credential));
    for (unsigned i = 0; i < signer->former_count && !is_ours; i++)
        is_ours = wf_jws_verify(&signer->former[i], credential);
    if (!is_ours || !standing) {
        reply_text(is_ours ? "outdated" : "altered", reply);
        return 0;
    }
    badge_member(id, standing, standing->ended, member);
    if (badge_number(wf_worker_store(intake->worker), wf_partition(id), standing->association,
                     member, &number, error))
        return -1;
    reply_text(is_current(credential, number, wf_worker_now(intake->worker)) ? "genuine"
                                                                             : "outdated",
               reply);
    return 0;
}

/* Sets `jwt` to one copy of the credential, which the caller frees.  `standing` may be NULL. */
static int issue(const struct intake *intake, const char *id,
                 const struct person_standing *standing, bool is_public, char **jwt,
                 struct wf_error *error)
{
    const struct badge_signer *signer = &intake->registry->badge;
    const struct wf_policy_book *book = intake->policy.book;
    if (!signer->is_able || !standing)
        return not_there(error);
    const struct wf_association *association = wf_policy_association(book, standing->association);
    if (!association)
        return lacks_rules(error);
    struct wf_store *store = wf_worker_store(intake->worker);
    wf_time now = wf_worker_now(intake->worker);
    char member[BADGE_MEMBER_MAX], handle[WF_HANDLE_TEXT];
    struct wf_person_card card = {0};
    unsigned partition = wf_partition(id), number = 0;
    (void)snprintf(card.id, sizeof card.id, "%s", id);
    badge_member(id, standing, standing->ended, member);
    wf_people_handle(intake->person_key, association->id, id, standing->category,
                     standing->age_line, handle);
    if (badge_number(store, partition, association->id, member, &number, error) ||
        wf_people_read(store, intake->person_key, &card, 1, error))
        return -1;
    struct badge_entry entry = {
        .association = association,
        .name = card.name,
        .handle = handle,
        .label = wf_category_title(wf_policy_edition(association, standing->since),
                                   standing->category, standing->age_line),
        .category = standing->category,
        .age_line = standing->age_line,
        .is_emerging = standing->is_emerging,
        .is_public = is_public,
        .dates = is_public ? badge_public_dates(book, association, badge_awarded_on(standing), now)
                           : badge_dates(book, association, standing, now),
        .partition = partition,
        .number = number};
    bool is_whole =
        card.name[0] && is_text(card.name) && is_text(association->name) && is_text(entry.label);
    bool is_damaged = card.is_damaged;
    *jwt = is_whole ? sign(signer, &signer->key, badge_credential(signer, &entry)) : NULL;
    explicit_bzero(&card, sizeof card);
    if (*jwt)
        return 0;
    return is_damaged ? wf_fail(error, WF_AGAIN, "the name of %s cannot be read", id)
                      : not_there(error);
}

int badge_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                 const char *id, const void *state, struct wf_buffer *reply, struct wf_error *error)
{
    const Endorse__V1__BadgeAsked *asked = (const Endorse__V1__BadgeAsked *)payload;
    const struct person_standing *standing = active_standing(
        state, asked->association, (int32_t)asked->category, (int32_t)asked->age_line);
    g_autofree char *jwt = NULL;
    (void)worker;
    if (asked->presented[0])
        return answer_check(service, asked->presented, id, standing, reply, error);
    if (issue(service, id, standing, /* is_public */ true, &jwt, error))
        return -1;
    reply_text(jwt, reply);
    return 0;
}

json_t *badge_holders_copy(const struct intake *intake, const char *id,
                           const struct person_state *person, const char *association,
                           const char *held, struct wf_error *error)
{
    const char *dash = strrchr(held, '-');
    g_autofree char *category = g_strndup(held, dash ? (size_t)(dash - held) : 0), *jwt = NULL;
    const struct person_standing *standing = active_standing(
        person, association, wf_category_find(category), dash ? wf_age_line_find(dash + 1) : 0);
    if (issue(intake, id, standing, /* is_public */ false, &jwt, error))
        return NULL;
    return json_pack("{s:s s:o}", "credential", jwt, "fileName",
                     json_sprintf("endorsement-%s-%s.jwt", wf_category_code(standing->category),
                                  wf_age_line_code(standing->age_line)));
}

/* ---- keys, issuers, and status lists ---- */

/* Each list is signed with the same algorithm as the credentials that point to it. */
static int answer_list(const struct intake *intake, struct wf_worker *worker,
                       const struct wf_association *association, unsigned partition,
                       enum badge_purpose purpose, struct wf_buffer *reply, struct wf_error *error)
{
    const struct badge_signer *signer = &intake->registry->badge;
    struct wf_buffer encoded = {0};
    int result =
        badge_bits(wf_worker_store(worker), partition, association->id, purpose, &encoded, error);
    g_autofree char *jwt =
        result ? NULL
               : sign(signer, purpose == BADGE_REVOKED ? &signer->key : &signer->past,
                      badge_list(signer, association, partition, purpose, (char *)encoded.data,
                                 wf_worker_now(worker)));
    wf_buffer_fini(&encoded);
    if (!jwt)
        return result ? result : not_there(error);
    reply_text(jwt, reply);
    return 0;
}

int badge_document_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                          const char *id, const void *state, struct wf_buffer *reply,
                          struct wf_error *error)
{
    const struct intake *intake = service;
    const Endorse__V1__BadgeDocumentAsked *asked = (const Endorse__V1__BadgeDocumentAsked *)payload;
    const struct wf_association *association =
        wf_policy_association(intake->policy.book, asked->association);
    (void)id, (void)state;
    if (!intake->registry->badge.is_able)
        return not_there(error);
    if (asked->document == ENDORSE__V1__BADGE_DOCUMENT__BADGE_DOCUMENT_KEYS)
        return reply_json(badge_keys(&intake->registry->badge), reply, error);
    if (!association)
        return lacks_rules(error);
    if (!is_text(association->name))
        return not_there(error);
    if (asked->document == ENDORSE__V1__BADGE_DOCUMENT__BADGE_DOCUMENT_ISSUER)
        return reply_json(badge_issuer(&intake->registry->badge, association), reply, error);
    return answer_list(intake, worker, association, asked->partition,
                       asked->document == ENDORSE__V1__BADGE_DOCUMENT__BADGE_DOCUMENT_REVOKED
                           ? BADGE_REVOKED
                           : BADGE_SUSPENDED,
                       reply, error);
}
