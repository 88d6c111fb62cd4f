/* links: wf_intake wf_kit wf_gateway */
/* Credentials: places in the status lists, their bits; what the gateway keeps of it. */
#include "../../services/intake/registry/private/registry_tier.h"
#include "badge.h"
#include "badge_cache.h"
#include "check_main.h"

#include "mem_store.h"
#include "wf_plan.h"

#include "endorse/v1/internal.pb-c.h"

#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <zlib.h>

static struct wf_store *store;
static struct wf_error error;

static uint64_t version; /* of the person in the store of this test */

static void setup(void)
{
    version = 0;
    store = mem_store_create(WF_INTAKE);
}

static void teardown(void)
{
    wf_store_destroy(&store);
}

static void commit(const char *name, enum wf_index_op op, const char *member, const char *value)
{
    struct wf_index index = {.op = op,
                             .name = {(const uint8_t *)name, strlen(name)},
                             .member = {(const uint8_t *)member, strlen(member)},
                             .value = {(const uint8_t *)value, strlen(value)}};
    struct wf_field field = {.name = {(const uint8_t *)"f", 1}, .value = {(const uint8_t *)"v", 1}};
    struct wf_commit one = {.kind = "person",
                            .id = "p1",
                            .version_before = version,
                            .version_after = version + 1,
                            .puts = &field,
                            .put_count = 1,
                            .indexes = &index,
                            .index_count = 1};
    ck_assert_int_eq(wf_store_commit(store, &one, 1, &error), 0);
    ck_assert_int_eq(one.result, WF_COMMIT_OK);
    version++;
}

static void encoded(struct wf_buffer *text)
{
    wf_buffer_clear(text);
    ck_assert_int_eq(badge_bits(store, wf_partition("p1"), "SCIMHA", BADGE_SUSPENDED, text, &error),
                     0);
}

START_TEST(spec_9_2_each_entry_has_a_number_of_its_own)
{
    unsigned number = 99;
    char member[BADGE_MEMBER_MAX];
    const struct person_standing standing = {.category = 2, .age_line = 1};
    badge_member("p1", &standing, 0, member);
    commit("badge:SCIMHA", WF_INDEX_HASH_NUMBER, "other", "");
    ck_assert_int_eq(badge_number(store, wf_partition("p1"), "SCIMHA", member, &number, &error),
                     -1);
    ck_assert_int_eq(error.code, WF_NOT_FOUND);
    commit("badge:SCIMHA", WF_INDEX_HASH_NUMBER, member, "");
    commit("badge:SCIMHA", WF_INDEX_HASH_NUMBER, member, "");
    ck_assert_int_eq(badge_number(store, wf_partition("p1"), "SCIMHA", member, &number, &error), 0);
    ck_assert_uint_eq(number, 1);
}
END_TEST

START_TEST(spec_9_5_a_bit_is_set_while_the_entry_is_not_active)
{
    struct wf_buffer before = {0}, after = {0}, again = {0};
    commit("badge:SCIMHA", WF_INDEX_HASH_NUMBER, "a", "");
    encoded(&before);
    ck_assert_int_eq(before.data[0], 'u');
    commit("badge-off:SCIMHA", WF_INDEX_HASH_PUT, "a", "1");
    encoded(&after);
    ck_assert_str_ne((const char *)before.data, (const char *)after.data);
    commit("badge-off:SCIMHA", WF_INDEX_HASH_DROP, "a", "");
    encoded(&again);
    ck_assert_str_eq((const char *)before.data, (const char *)again.data);
    commit("badge-off:SCIMHA", WF_INDEX_HASH_PUT, "never-numbered", "1");
    encoded(&again);
    ck_assert_str_eq((const char *)before.data, (const char *)again.data);
    wf_buffer_fini(&before);
    wf_buffer_fini(&after);
    wf_buffer_fini(&again);
}
END_TEST

/* What the plan of a change does to the indexes, in this store. */
static void change(struct person_standing *standing, int32_t status)
{
    struct wf_pool pool = {0};
    struct wf_work work = {0};
    struct wf_entity entity = {0};
    struct wf_plan *plan = wf_plan_begin(&pool, &work, &entity, 1000);
    standing->ended += standing->status == STANDING_ACTIVE && status != STANDING_ACTIVE;
    standing->status = status;
    badge_index(standing, "p1", plan);
    for (size_t i = 0; i < plan->index_count; i++) {
        char name[64], member[BADGE_MEMBER_MAX];
        (void)snprintf(name, sizeof name, "%.*s", (int)plan->indexes[i].name.length,
                       (const char *)plan->indexes[i].name.data);
        (void)snprintf(member, sizeof member, "%.*s", (int)plan->indexes[i].member.length,
                       (const char *)plan->indexes[i].member.data);
        commit(name, plan->indexes[i].op, member, "1");
    }
    wf_pool_fini(&pool);
}

/* Is its bit set, where a credential of then says that it is? */
static bool is_set(enum badge_purpose purpose, unsigned number)
{
    struct wf_buffer text = {0};
    uint8_t packed[4096], bits[BADGE_LIST_BITS / 8];
    size_t length = 0;
    z_stream stream = {.next_in = packed, .next_out = bits, .avail_out = sizeof bits};
    ck_assert_int_eq(badge_bits(store, wf_partition("p1"), "SCIMHA", purpose, &text, &error), 0);
    ck_assert_int_eq(text.data[0], 'u'); /* multibase: base64url without padding */
    ck_assert_int_eq(sodium_base642bin(packed, sizeof packed, (const char *)text.data + 1,
                                       strlen((const char *)text.data + 1), NULL, &length, NULL,
                                       sodium_base64_VARIANT_URLSAFE_NO_PADDING),
                     0);
    stream.avail_in = (uInt)length;
    ck_assert_int_eq(inflateInit2(&stream, 15 + 16), Z_OK);
    ck_assert_int_eq(inflate(&stream, Z_FINISH), Z_STREAM_END);
    ck_assert_uint_eq(stream.total_out, sizeof bits); /* 131,072: the least that verifiers take */
    ck_assert_int_eq(inflateEnd(&stream), Z_OK);
    wf_buffer_fini(&text);
    return bits[number / 8] >> (7 - number % 8) & 1;
}

static unsigned number_now(const struct person_standing *standing)
{
    unsigned number = 0;
    char member[BADGE_MEMBER_MAX];
    badge_member("p1", standing, standing->ended, member);
    ck_assert_int_eq(badge_number(store, wf_partition("p1"), "SCIMHA", member, &number, &error), 0);
    return number;
}

/* Bitstring Status List 1.0: a revocation is not taken back. */
START_TEST(spec_9_5_who_comes_back_has_a_number_of_her_own)
{
    struct person_standing standing = {.association = "SCIMHA", .category = 2, .age_line = 1};
    change(&standing, STANDING_ACTIVE);
    unsigned first = number_now(&standing);
    ck_assert(!is_set(BADGE_REVOKED, first) && !is_set(BADGE_SUSPENDED, first));
    change(&standing, PERSON_ON_LEAVE);
    ck_assert(is_set(BADGE_REVOKED, first) && is_set(BADGE_SUSPENDED, first));
    change(&standing, PERSON_SANCTIONED);
    change(&standing, STANDING_ACTIVE);
    unsigned second = number_now(&standing);
    ck_assert_uint_ne(second, first);
    ck_assert(is_set(BADGE_REVOKED, first) && !is_set(BADGE_REVOKED, second));
    ck_assert(!is_set(BADGE_SUSPENDED, first)); /* of those that were given out before */
    change(&standing, STANDING_WITHDRAWN);
    ck_assert(is_set(BADGE_REVOKED, second) && is_set(BADGE_REVOKED, first));
}
END_TEST

/* What 1EdTech's validator looks at (digital-credentials-public-validator, July 2026), probe by probe, and Open Badges
 * 3.0, 8.2: each row is a member of the credential, and its value or the member that must be the same. */
static const struct {
    const char *rule, *member, *value;
} rules[] = {
    {"ContextPropertyProbe", "@context.0", "https://www.w3.org/ns/credentials/v2"},
    {"ContextPropertyProbe", "@context.1",
     "https://purl.imsglobal.org/spec/ob/v3p0/context-3.0.3.json"},
    {"TypePropertyProbe", "type.0", "VerifiableCredential"},
    {"TypePropertyProbe", "type.1", "OpenBadgeCredential"},
    {"CredentialSubjectProbe", "credentialSubject.type.0", "AchievementSubject"},
    {"CredentialSubjectProbe", "credentialSubject.identifier.0.type", "IdentityObject"},
    {"CredentialSubjectProbe", "credentialSubject.achievement.type.0", "Achievement"},
    {"CredentialSubjectProbe", "credentialSubject.achievement.criteria.narrative", NULL},
    {"IssuerProbe", "issuer.type.0", "Profile"},
    {"RevocationListProbe", "credentialStatus.type", "BitstringStatusListEntry"},
    {"RevocationListProbe", "credentialStatus.statusPurpose", "revocation"},
    {"BitstringStatusListProbe", "credentialStatus.statusListCredential",
     "https://e.example/v1/registry/MassAIMH/revoked/7"},
    {"BitstringStatusListProbe", "credentialStatus.statusListIndex", "42"},
    {"8.2.4.1 iss", "iss", "=issuer.id"},
    {"8.2.4.1 jti", "jti", "=id"},
    {"8.2.4.1 sub", "sub", "=credentialSubject.id"},
    {"AchievementCredential", "awardedDate", "2025-01-02T05:00:00.000Z"},
    {"8.2.4.1 nbf", "validFrom", "2026-01-02T05:00:00.000Z"},
    {"8.2.4.1 exp", "validUntil", "2027-01-02T05:00:00.000Z"},
};

static const json_t *member_of(const json_t *json, const char *path)
{
    while (json && *path) {
        char name[64];
        size_t length = strcspn(path, ".");
        (void)snprintf(name, sizeof name, "%.*s", (int)length, path);
        json = json_is_array(json) ? json_array_get(json, (size_t)atoi(name))
                                   : json_object_get(json, name);
        path += length + (path[length] == '.');
    }
    return json;
}

START_TEST(spec_9_4_the_credential_keeps_the_rules_of_others)
{
    static struct badge_signer signer = {.public_url = "https://e.example"};
    static struct wf_association association = {.id = "MassAIMH", .name = "Massachusetts"};
    const struct badge_entry entry = {.association = &association,
                                      .name = "Avery Example",
                                      .handle = "0123456789abcdef0123456789abcdef",
                                      .label = "Family Associate",
                                      .category = 1,
                                      .age_line = 1,
                                      .dates = {.awarded = INT64_C(1735794000000),
                                                .from = INT64_C(1767330000000),
                                                .until = INT64_C(1798866000000)},
                                      .partition = 7,
                                      .number = 42};
    json_t *credential = badge_credential(&signer, &entry);
    for (size_t i = 0; i < sizeof rules / sizeof rules[0]; i++) {
        const char *value = rules[i].value;
        const char *found = json_string_value(member_of(credential, rules[i].member));
        if (value && *value == '=')
            value = json_string_value(member_of(credential, value + 1));
        ck_assert_msg(found && *found && (!value || strcmp(found, value) == 0), "%s: %s is %s",
                      rules[i].rule, rules[i].member, found ? found : "missing");
    }
    ck_assert_int_eq(json_integer_value(json_object_get(credential, "nbf")),
                     entry.dates.from / 1000);
    ck_assert_int_eq(json_integer_value(json_object_get(credential, "exp")),
                     entry.dates.until / 1000);
    json_decref(credential);
}
END_TEST

/* ExternalProofProbe: RS256 or ES256, the key at the address `kid`; older ones find theirs too. */
START_TEST(spec_9_6_both_keys_are_published)
{
    static struct badge_signer signer = {.public_url = "https://e.example"};
    static const uint8_t seed[32] = {1};
    char kid[120];
    wf_jws_key_make(seed, WF_JWS_ES256, &signer.key);
    wf_jws_key_make(seed, WF_JWS_EDDSA, &signer.past);
    json_t *keys = badge_keys(&signer);
    ck_assert_str_eq(json_string_value(member_of(keys, "keys.0.alg")), "ES256");
    ck_assert_str_eq(json_string_value(member_of(keys, "keys.0.kty")), "EC");
    ck_assert_str_eq(json_string_value(member_of(keys, "keys.0.crv")), "P-256");
    ck_assert_str_eq(json_string_value(member_of(keys, "keys.0.y")), signer.key.y);
    ck_assert_str_eq(json_string_value(member_of(keys, "keys.1.alg")), "EdDSA");
    (void)snprintf(kid, sizeof kid, "https://e.example/v1/keys/%s", signer.past.thumbprint);
    ck_assert_str_eq(json_string_value(member_of(keys, "keys.1.kid")), kid);
    ck_assert_ptr_null(json_object_get(member_of(keys, "keys.0"), "d"));
    json_decref(keys);
}
END_TEST

/* Names that a file has in another encoding: a visitor is told that there is nothing. */
START_TEST(spec_9_6_a_name_that_is_no_text_is_no_issuer)
{
    static struct wf_policy_book book = {.count = 1};
    static struct registry_tier registry = {.badge.is_able = true};
    static struct intake intake = {.policy.book = &book, .registry = &registry};
    Endorse__V1__BadgeDocumentAsked asked = ENDORSE__V1__BADGE_DOCUMENT_ASKED__INIT;
    struct wf_buffer reply = {0};
    strcpy(book.associations[0].id, "CoAIMH");
    asked.association = "CoAIMH";
    asked.document = ENDORSE__V1__BADGE_DOCUMENT__BADGE_DOCUMENT_ISSUER;
    strcpy(book.associations[0].name, "Association de sant\xe9");
    ck_assert_int_eq(badge_document_answer(&intake, NULL, &asked.base, "", NULL, &reply, &error),
                     -1);
    ck_assert_int_eq(error.code, WF_NOT_FOUND);
    strcpy(book.associations[0].name, "Association de sant\xc3\xa9");
    ck_assert_int_eq(badge_document_answer(&intake, NULL, &asked.base, "", NULL, &reply, &error),
                     0);
    ck_assert_uint_gt(reply.length, 0);
    wf_buffer_fini(&reply);
}
END_TEST

START_TEST(an_answer_is_kept_for_half_a_minute)
{
    static struct gateway_kept kept;
    ck_assert_ptr_null(gateway_kept_find(&kept, "a", 1000));
    gateway_kept_put(&kept, "a", "text", 1000);
    ck_assert_str_eq(gateway_kept_find(&kept, "a", 30999), "text");
    ck_assert_ptr_null(gateway_kept_find(&kept, "a", 31000));
    ck_assert_ptr_null(gateway_kept_find(&kept, "a", 999));
    gateway_kept_fini(&kept);
}
END_TEST

START_TEST(only_so_many_are_asked_for_a_second)
{
    static struct gateway_kept kept;
    for (int i = 0; i < GATEWAY_ASKS_A_SECOND; i++)
        ck_assert(gateway_kept_may_ask(&kept, 5000));
    ck_assert(!gateway_kept_may_ask(&kept, 5999));
    ck_assert(gateway_kept_may_ask(&kept, 6000));
    gateway_kept_fini(&kept);
}
END_TEST

TEST_MAIN("badge", .before_each = setup, .after_each = teardown);
