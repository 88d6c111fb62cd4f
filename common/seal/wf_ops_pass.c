#include "wf_ops_pass.h"

#include "wf_seal.h"

#include <inttypes.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { MAC = 16 };

void wf_ops_pass_make(const char *token, enum wf_ops_pass pass, wf_time at,
                      char text[static WF_OPS_PASS_TEXT])
{
    uint8_t key[32], digest[32];
    char said[40], mac[2 * MAC + 1];
    int length =
        snprintf(said, sizeof said, "%s %" PRId64, pass == WF_OPS_LINK ? "link" : "session", at);
    wf_sha256(wf_bytes_of(token), key);
    wf_hmac(key, (struct wf_bytes){(const uint8_t *)said, (size_t)length}, digest);
    (void)sodium_bin2hex(mac, sizeof mac, digest, MAC);
    (void)snprintf(text, WF_OPS_PASS_TEXT, "%" PRId64 "-%s", at, mac);
    explicit_bzero(key, sizeof key);
}

bool wf_ops_pass_read(const char *token, enum wf_ops_pass pass, const char *text, wf_time *at)
{
    char given[WF_OPS_PASS_TEXT] = "", wanted[WF_OPS_PASS_TEXT] = "";
    size_t digits = strspn(text, "0123456789");
    if (!digits || digits > 15 || text[digits] != '-' || strlen(text) >= sizeof given)
        return false;
    *at = strtoll(text, NULL, 10);
    strcpy(given, text);
    wf_ops_pass_make(token, pass, *at, wanted);
    return sodium_memcmp(given, wanted, sizeof given) == 0;
}
