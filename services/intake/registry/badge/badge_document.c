/* Builds the unsigned JSON of a credential, its issuer's profile, the public keys, and a status list.  The members are
 * those of Open Badges 3.0 and Bitstring Status List 1.0.  badge_answers.c signs the credentials and the lists as JWTs. */
#include "badge.h"

#include "wf_category_names.h"
#include "wf_member.h"

#include <stdio.h>

static const char *const credentials[] = {"", "Infant Mental Health Endorsement (IMH-E)",
                                          "Early Childhood Mental Health Endorsement (ECMH-E)"};

/* "<public_url>/v1/registry/<association>/<rest>" */
static json_t *address(const struct badge_signer *signer, const struct wf_association *association,
                       const char *rest)
{
    return json_sprintf("%s/v1/registry/%s/%s", signer->public_url, association->id, rest);
}

static json_t *instant(wf_time time)
{
    char text[WF_TIME_TEXT];
    wf_time_format(time, text);
    return json_string(text);
}

/* The members that a credential and a list have in common, and their copies as claims of the JWT. */
static json_t *begin(const struct badge_signer *signer, const struct wf_association *association,
                     wf_time from, wf_time until)
{
    json_t *document = json_object();
    wf_put(document, "iss", address(signer, association, "issuer"));
    wf_put_number(document, "nbf", from / WF_SECOND);
    wf_put_number(document, "exp", until / WF_SECOND);
    wf_put(document, "validFrom", instant(from));
    wf_put(document, "validUntil", instant(until));
    return document;
}

static json_t *profile(const struct badge_signer *signer, const struct wf_association *association)
{
    return json_pack("{s:o, s:[s], s:s, s:o}", "id", address(signer, association, "issuer"), "type",
                     "Profile", "name", association->name, "url",
                     json_sprintf("%s/registry/%s", signer->public_url, association->id));
}

static const char *name_suffix(const struct badge_entry *entry)
{
    return entry->is_emerging ? ", emerging status" : "";
}

/* Emerging status has other criteria, so it is another achievement, with its own ID. */
static json_t *achievement(const struct badge_signer *signer, const struct badge_entry *entry)
{
    json_t *name =
        json_sprintf("%s, %s%s", entry->label, credentials[entry->age_line], name_suffix(entry));
    json_t *id =
        json_sprintf("%s/registry/%s?category=%s&line=%s%s", signer->public_url,
                     entry->association->id, wf_category_code(entry->category),
                     wf_age_line_code(entry->age_line), entry->is_emerging ? "#emerging" : "");
    json_t *narrative = json_sprintf(
        entry->is_emerging
            ? "%s has endorsed this person with emerging status. They have yet to meet some "
              "requirements for this category."
            : "%s has found that this person meets its requirements for this category.",
        entry->association->name);
    return json_pack("{s:o, s:[s], s:s, s:o, s:s, s:{s:o}}", "id", id, "type", "Achievement",
                     "achievementType", "Certification", "name", name, "description",
                     "A professional endorsement. It is not a license to practice.", "criteria",
                     "narrative", narrative);
}

/* The URL of the registry entry, which identifies the holder. */
static json_t *holder(const struct badge_signer *signer, const struct badge_entry *entry)
{
    return json_sprintf("%s/registry/%s/entry/%s", signer->public_url, entry->association->id,
                        entry->handle);
}

static json_t *subject(const struct badge_signer *signer, const struct badge_entry *entry)
{
    return json_pack("{s:o, s:[s], s:[{s:s, s:b, s:s, s:s}], s:o}", "id", holder(signer, entry),
                     "type", "AchievementSubject", "identifier", "type", "IdentityObject", "hashed",
                     0, "identityHash", entry->name, "identityType", "name", "achievement",
                     achievement(signer, entry));
}

static json_t *list_address(const struct badge_signer *signer,
                            const struct wf_association *association, unsigned partition,
                            enum badge_purpose purpose)
{
    return json_sprintf("%s/v1/registry/%s/%s/%u", signer->public_url, association->id,
                        badge_kinds[purpose].address, partition);
}

static json_t *status(const struct badge_signer *signer, const struct badge_entry *entry)
{
    json_t *list = list_address(signer, entry->association, entry->partition, BADGE_REVOKED);
    json_t *id = json_sprintf("%s#%u", json_string_value(list), entry->number);
    return json_pack("{s:o, s:s, s:s, s:o, s:o}", "id", id, "type", "BitstringStatusListEntry",
                     "statusPurpose", badge_kinds[BADGE_REVOKED].purpose, "statusListIndex",
                     json_sprintf("%u", entry->number), "statusListCredential", list);
}

json_t *badge_credential(const struct badge_signer *signer, const struct badge_entry *entry)
{
    json_t *document = begin(signer, entry->association, entry->dates.from, entry->dates.until);
    /* With the holder's ID, a public copy would replace their longer one in a wallet. */
    json_t *id =
        json_sprintf("%s/v1/registry/%s/credentials/%s%s", signer->public_url,
                     entry->association->id, entry->handle, entry->is_public ? "#public" : "");
    wf_put(document, "@context",
           json_pack("[ss]", "https://www.w3.org/ns/credentials/v2",
                     "https://purl.imsglobal.org/spec/ob/v3p0/context-3.0.3.json"));
    wf_put(document, "type", json_pack("[ss]", "VerifiableCredential", "OpenBadgeCredential"));
    wf_put(document, "id", id);
    (void)json_object_set(document, "jti", id);
    wf_put(document, "sub", holder(signer, entry));
    wf_put(document, "awardedDate", instant(entry->dates.awarded));
    wf_put(document, "name",
           json_sprintf("%s (%s-E)%s", entry->label, wf_age_line_code(entry->age_line),
                        name_suffix(entry)));
    wf_put(document, "issuer", profile(signer, entry->association));
    wf_put(document, "credentialSubject", subject(signer, entry));
    wf_put(document, "credentialStatus", status(signer, entry));
    return document;
}

json_t *badge_issuer(const struct badge_signer *signer, const struct wf_association *association)
{
    json_t *document = profile(signer, association);
    wf_put(document, "@context",
           json_pack("[ss]", "https://www.w3.org/ns/credentials/v2",
                     "https://purl.imsglobal.org/spec/ob/v3p0/context-3.0.3.json"));
    return document;
}

static json_t *public_key(const struct badge_signer *signer, const struct wf_jws_key *key)
{
    bool is_ec = key->algorithm == WF_JWS_ES256;
    json_t *jwk =
        json_pack("{s:s, s:s, s:s, s:s, s:s, s:o}", "kty", is_ec ? "EC" : "OKP", "crv",
                  is_ec ? "P-256" : "Ed25519", "x", key->x, "use", "sig", "alg", wf_jws_name(key),
                  "kid", json_sprintf("%s/v1/keys/%s", signer->public_url, key->thumbprint));
    if (is_ec)
        wf_put(jwk, "y", json_string(key->y));
    return jwk;
}

json_t *badge_keys(const struct badge_signer *signer)
{
    json_t *keys =
        json_pack("[o, o]", public_key(signer, &signer->key), public_key(signer, &signer->past));
    for (unsigned i = 0; i < signer->former_count; i++)
        wf_append(keys, public_key(signer, &signer->former[i]));
    return json_pack("{s:o}", "keys", keys);
}

json_t *badge_list(const struct badge_signer *signer, const struct wf_association *association,
                   unsigned partition, enum badge_purpose purpose, const char *encoded, wf_time now)
{
    wf_time from = now - now % WF_MINUTE; /* keeps an unchanged list's payload stable for a while */
    json_t *document = begin(signer, association, from, from + WF_DAY);
    json_t *id = list_address(signer, association, partition, purpose);
    json_t *list = json_sprintf("%s#list", json_string_value(id));
    wf_put(document, "@context", json_pack("[s]", "https://www.w3.org/ns/credentials/v2"));
    wf_put(document, "type",
           json_pack("[ss]", "VerifiableCredential", "BitstringStatusListCredential"));
    wf_put(document, "id", id);
    (void)json_object_set(document, "jti", id);
    (void)json_object_set(document, "sub", list);
    wf_put(document, "issuer", address(signer, association, "issuer"));
    wf_put(document, "credentialSubject",
           json_pack("{s:o, s:s, s:s, s:s}", "id", list, "type", "BitstringStatusList",
                     "statusPurpose", badge_kinds[purpose].purpose, "encodedList", encoded));
    return document;
}
