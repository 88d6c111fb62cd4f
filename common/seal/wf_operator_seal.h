/* wf_operator_seal.h - the signature under a human act on an exam.
 * See services/exam/SPEC.md, "Operators".
 *
 * Ed25519 over   type NUL aggregate NUL time (8 bytes, big-endian) act
 * where `act` is the packed message without its member "seal", and without what only its owner
 * fills in for the journal (the member "checked", where it has one). */
#ifndef WF_OPERATOR_SEAL_H
#define WF_OPERATOR_SEAL_H

#include "wf_error.h"
#include "wf_time.h"

#include <protobuf-c/protobuf-c.h>
#include <stdint.h>

enum {
    WF_OPERATOR_PUBLIC = 32,
    WF_OPERATOR_SECRET = 64,
    WF_OPERATOR_SIGNATURE = 64,
    WF_OPERATOR_ID_MAX = 48
};
/* A seal is valid for this long before and after its timestamp. */
#define WF_OPERATOR_SEAL_LIFE (10 * WF_MINUTE)

/* Where and when an act is sealed. */
struct wf_operator_scope {
    const char *type;      /* of messages.def */
    const char *aggregate; /* "exam/paper/<handle>" */
    wf_time time;
    /* An account's act is bound to its idempotency key and not to a time, so that a repeat has the same bytes.  The
     * key and a NUL then follow the aggregate, and the time is 0.  NULL for an operator's act. */
    const char *key;
};

void wf_operator_keys(uint8_t public_key[static WF_OPERATOR_PUBLIC],
                      uint8_t secret_key[static WF_OPERATOR_SECRET]);
void wf_operator_sign(const uint8_t secret_key[static WF_OPERATOR_SECRET],
                      const struct wf_operator_scope *scope, const ProtobufCMessage *act,
                      uint8_t signature[static WF_OPERATOR_SIGNATURE]);
/* `place.time` is the seal's timestamp, and `now` is business time.  Fails with WF_DENIED if the seal
 * is too old, from the future, or wrongly signed.  The error does not say which, so trying reveals
 * nothing. */
int wf_operator_verify(const uint8_t public_key[static WF_OPERATOR_PUBLIC],
                       const struct wf_operator_scope *scope, const ProtobufCMessage *act,
                       const uint8_t signature[static WF_OPERATOR_SIGNATURE], wf_time now,
                       struct wf_error *error) WF_MUST_CHECK;

#endif
