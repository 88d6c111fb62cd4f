/* wf_webhook.h - secrets and signatures of Standard Webhooks.  A portal's secret is derived from the
 * installation's "webhook-key", the portal's ID, and the secret's number, so only the number is stored.
 * The first has number 0, and each change adds one.  A secret that the portal chose is stored sealed.
 * A rotation gives every portal a new derived secret and a new Ed25519 key.  `webhook_key` stands for its whole ring
 * (wf_keyring.h); `ring_key` is one key of it. */
#ifndef WF_WEBHOOK_H
#define WF_WEBHOOK_H

#include "wf_bytes.h"

#define WF_WEBHOOK_TEST_TYPE "org.endorse.webhook.test.v1"

enum {
    WF_WEBHOOK_SECRET_TEXT = 95,     /* "whsec_", up to 64 bytes in base64, NUL */
    WF_WEBHOOK_SEALED_TEXT = 269,    /* that text, sealed, in hexadecimal */
    WF_WEBHOOK_PUBLIC_KEY_TEXT = 50, /* "whpk_", 32 bytes in base64, NUL */
    WF_WEBHOOK_SIGNATURE_TEXT = 93   /* "v1," or "v1a,", up to 64 bytes in base64, NUL */
};

/* If a chosen secret does not open, wf_webhook_secret gives the derived one. */
bool wf_webhook_secret_opens(const uint8_t webhook_key[static 32], const char *portal,
                             const char *sealed);
/* What the portal's own library is given: "whsec_<base64>".  `sealed` is "" unless the portal chose it. */
void wf_webhook_secret(const uint8_t webhook_key[static 32], const char *portal, uint32_t number,
                       const char *sealed, char text[static WF_WEBHOOK_SECRET_TEXT]);
void wf_webhook_derived_secret(const uint8_t ring_key[static 32], const char *portal,
                               uint32_t number, char text[static WF_WEBHOOK_SECRET_TEXT]);
/* True for "whsec_" and 24 to 64 bytes in base64.  The functions below take only valid secrets. */
bool wf_webhook_secret_is_valid(const char *secret);
void wf_webhook_seal(const uint8_t webhook_key[static 32], const char *portal, const char *secret,
                     char sealed[static WF_WEBHOOK_SEALED_TEXT]);
/* One signature of the header webhook-signature, which may have several with a space between them;
 * `seconds` is the attempt's webhook-timestamp. */
void wf_webhook_sign(const char *secret, const char *id, int64_t seconds, struct wf_bytes body,
                     char signature[static WF_WEBHOOK_SIGNATURE_TEXT]);

/* Each portal has its own key pair, so that one cannot have its outcomes accepted by another's receiver. */
void wf_webhook_public_key(const uint8_t webhook_key[static 32], const char *portal,
                           char text[static WF_WEBHOOK_PUBLIC_KEY_TEXT]);
void wf_webhook_sign_ed25519(const uint8_t ring_key[static 32], const char *portal, const char *id,
                             int64_t seconds, struct wf_bytes body,
                             char signature[static WF_WEBHOOK_SIGNATURE_TEXT]);

#endif
