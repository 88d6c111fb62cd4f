#include "wf_account.h"

#include "wf_seal.h"

#include <glib.h>
#include <sodium.h>

void wf_account_id(const uint8_t link_key[static 32], const char *email,
                   char id[static STAFF_ACCOUNT_LENGTH + 1])
{
    enum { PREFIX = sizeof STAFF_ACCOUNT - 1, DIGITS = STAFF_ACCOUNT_LENGTH - PREFIX };
    g_autofree char *lower = g_ascii_strdown(email, -1);
    uint8_t digest[32];
    wf_hmac(link_key, wf_bytes_of(lower), digest);
    strcpy(id, STAFF_ACCOUNT);
    (void)sodium_bin2hex(id + PREFIX, DIGITS + 1, digest, DIGITS / 2);
}

uint32_t wf_account_link_end(wf_time wall)
{
    return (uint32_t)((wall + STAFF_LINK_LIFE) / WF_SECOND);
}

uint32_t wf_account_link_number(const uint8_t random[static 4], bool is_printed)
{
    uint32_t number = 0;
    for (int i = 0; i < 4; i++)
        number = number << 7 | random[i] >> 1;
    return number << 1 | (is_printed ? STAFF_LINK_PRINTED : 0);
}

static const char *const codes[] = {
    [STAFF_COORDINATOR] = "coordinator", [STAFF_REVIEWER] = "reviewer",
    [STAFF_OPERATIONS] = "operations",   [STAFF_AUDITOR] = "auditor",
    [STAFF_STAND_IN] = "stand-in",       [STAFF_ADVISOR] = "advisor",
    [STAFF_REGISTRAR] = "registrar",     [STAFF_CHIEF_READER] = "chief-reader",
    [STAFF_COMMITTEE] = "committee"};

const char *wf_role_code(uint32_t role)
{
    return role < G_N_ELEMENTS(codes) && codes[role] ? codes[role] : "";
}

const char *wf_role_words(uint32_t role)
{
    return role == STAFF_CHIEF_READER ? "chief reader"
           : role == STAFF_COMMITTEE  ? "committee member"
                                      : wf_role_code(role);
}

uint32_t wf_role_of(const char *code)
{
    for (uint32_t role = 1; role < G_N_ELEMENTS(codes); role <<= 1) {
        if (g_strcmp0(code, codes[role]) == 0)
            return role;
    }
    return 0;
}
