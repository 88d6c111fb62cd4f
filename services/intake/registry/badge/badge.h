/* badge.h - registry entries as credentials that anyone can verify offline.  See
 * SPEC.md, "Credentials". */
#ifndef BADGE_H
#define BADGE_H

#include "badge_dates_core.h"
#include "badge_index.h"
#include "intake.h"
#include "wf_jws.h"
#include "wf_keyring.h"
#include "wf_lists.h"
#include "wf_policy.h"
#include "wf_store.h"

#include <jansson.h>

enum { BADGE_URL_MAX = 200, BADGE_LIST_BITS = 131072 };

/* The signing keys, and the public URL of signed documents. */
struct badge_signer {
    bool is_able;           /* there are keys */
    struct wf_jws_key key;  /* ES256 */
    struct wf_jws_key past; /* EdDSA, for credentials issued by earlier releases */
    struct wf_jws_key former[WF_KEYRING_MAX - 1]; /* ES256: rotated, but not retired */
    unsigned former_count;
    char public_url[BADGE_URL_MAX + 1];
};
#define COUNT_OF_former former_count

/* ---- badge_document.c: what is signed or shown; each gives a new reference ---- */
struct badge_entry {
    const struct wf_association *association;
    const char *name;   /* of the person */
    const char *handle; /* the entry's public name */
    const char *label;  /* what the association calls the category */
    int category, age_line;
    bool is_emerging;
    bool is_public; /* else it is the holder's copy */
    struct badge_dates dates;
    unsigned partition, number; /* place in the status lists */
};
json_t *badge_credential(const struct badge_signer *signer, const struct badge_entry *entry);
json_t *badge_issuer(const struct badge_signer *signer, const struct wf_association *association);
json_t *badge_keys(const struct badge_signer *signer);
/* The list credential; `encoded` is the bitstring as it is written there. */
json_t *badge_list(const struct badge_signer *signer, const struct wf_association *association,
                   unsigned partition, enum badge_purpose purpose, const char *encoded,
                   wf_time now);

/* ---- badge_bits.c ---- */
/* The bits of an association's list in one partition, compressed, as the list credential has them;
 * -1: the store does not answer. */
int badge_bits(struct wf_store *store, unsigned partition, const char *association,
               enum badge_purpose purpose, struct wf_buffer *encoded,
               struct wf_error *error) WF_MUST_CHECK;
/* The number of one entry; WF_NOT_FOUND: it never was active. */
int badge_number(struct wf_store *store, unsigned partition, const char *association,
                 const char *member, unsigned *number, struct wf_error *error) WF_MUST_CHECK;

/* ---- badge_answers.c: the questions ---- */
intake_answer_f badge_answer, badge_document_answer;
/* The holder's copy, as {"credential": JWT, "fileName"}.  It shows when their renewal is due, so the caller checks who
 * asks.  `held` is a code such as "FS-IMH".  NULL with WF_NOT_FOUND: that endorsement is not active there. */
json_t *badge_holders_copy(const struct intake *intake, const char *id,
                           const struct person_state *person, const char *association,
                           const char *held, struct wf_error *error);

#endif
