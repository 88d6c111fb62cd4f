/* webhook_source.h - reads outcome, URL, and secrets from intake's store at the moment of sending.
 * So a corrected address applies to the next attempt, and a revoked portal gets nothing more. */
#ifndef WEBHOOK_SOURCE_H
#define WEBHOOK_SOURCE_H

#include "endpoint_core.h"
#include "wf_error.h"
#include "wf_outcomes.h"
#include "wf_people.h"
#include "wf_sealed_text.h"
#include "wf_store.h"
#include "wf_webhook.h"

struct webhook_push {
    char url[ENDPOINT_URL_MAX + 1]; /* preset; the portal's card overrides it */
    uint32_t secret;                /* number of the portal's secret */
    wf_time former_until;           /* the previous secret also signs until then */
    char sealed[WF_WEBHOOK_SEALED_TEXT], former_sealed[WF_WEBHOOK_SEALED_TEXT]; /* if chosen */
    bool ed25519;
    char sealed_contact[WF_SEALED_MAX(WF_EMAIL_MAX) + 1]; /* for webhook_notice.c */
    uint32_t contact_case;
    char type[ENDPOINT_TYPE_MAX + 1];
    char id[WF_ID_MAX + 1];
    wf_time time;          /* of the outcome; 0 for a test */
    struct wf_buffer body; /* owned by the caller */
};

/* Fills `push` with an outcome and with what the portal's card says now.  WF_DENIED: the portal is revoked or has no
 * webhook any more; WF_BROKEN: the card or the outcome is damaged; WF_AGAIN: the store does not answer.  Without
 * an outcome, it reads only the card. */
int webhook_source_read(struct wf_store *intake, const char *portal,
                        const struct wf_outcome_row *outcome, struct webhook_push *push,
                        struct wf_error *error) WF_MUST_CHECK;
/* Fills `push` with a test event. */
void webhook_source_test(const char *portal, const char *id, wf_time now,
                         struct webhook_push *push);

#endif
