#include "wf_renew_link.h"

#include "wf_error.h"
#include "wf_validate.h"

#include <glib.h>
#include <sodium.h>
#include <string.h>

static void derive(const uint8_t *person_key, const char *name, uint8_t key[static 32])
{
    WF_ASSERT(crypto_kdf_derive_from_key(key, 32, 1, name, person_key) == 0);
}
static const struct wf_link_kind renewal = {derive, "wf-renew"};

/* A hash of the address as it is sent over SMTP. The token is encrypted, so this reveals
 * nothing. */
static uint32_t mark_of(const char *email)
{
    char sent[WF_EMAIL_SMTP];
    uint8_t digest[crypto_hash_sha256_BYTES];
    const char *address = wf_email_for_smtp(email, sent) ? sent : email;
    WF_ASSERT(crypto_hash_sha256(digest, (const uint8_t *)address, strlen(address)) == 0);
    return (uint32_t)digest[0] << 24 | (uint32_t)digest[1] << 16 | (uint32_t)digest[2] << 8 |
           digest[3];
}

void wf_renew_link_make(const uint8_t person_key[static 32], const char *standing,
                        const char *email, wf_time sent, char token[static WF_LINK_TEXT])
{
    struct wf_link link = {.request = (uint32_t)(wf_time_to_utc_date(sent) + WF_RENEW_LINK_DAYS),
                           .generation = mark_of(email)};
    (void)g_strlcpy(link.id, standing, sizeof link.id);
    wf_link_make_as(renewal, person_key, &link, token);
}

bool wf_renew_link_open(const uint8_t person_key[static 32], const char *token,
                        struct wf_link *link)
{
    return wf_link_open_as(renewal, person_key, token, link) && strchr(link->id, '~');
}

bool wf_renew_link_is_valid(const struct wf_link *link, const char *email, wf_time now)
{
    return email[0] && link->generation == mark_of(email) &&
           wf_time_to_utc_date(now) <= (wf_date)link->request;
}
