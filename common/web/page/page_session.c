/* Cookies, and the tokens that tie a form to whom it was shown to. */
#include "page_site.h"

#include "wf_seal.h"

#include <sodium.h>

/* A form expires before owners forget its acts' idempotency keys, so resending it repeats
 * nothing. */
static const wf_time form_life = 21 * WF_DAY;

/* Behind TLS the prefix keeps other hosts of the domain from setting it. */
static char *cookie_name(const struct page_site *site, const char *name)
{
    return g_strconcat(site->is_secure ? "__Host-" : "", site->style->cookie_prefix, name, NULL);
}

bool page_site_cookie(const struct page_site *site, const char *header, const char *name,
                      char *value, size_t size)
{
    g_autofree char *whole = cookie_name(site, name);
    return http_cookie(header, whole, value, size);
}

const char *page_cookie(struct page *page, const char *name)
{
    char value[4096];
    return page_site_cookie(page_base(page)->site, page_header(page, "Cookie"), name, value,
                            sizeof value)
               ? page_format(page, "%s", value)
               : "";
}

void page_set_cookie(struct page *page, const char *name, const char *value, wf_time life)
{
    struct page_base *web = page_base(page);
    http_field(&web->run.response, "Set-Cookie",
               page_format(page, "%s=%s; Max-Age=%lld; HttpOnly; SameSite=Lax; Path=%s",
                           page_own(page, cookie_name(web->site, name)), value,
                           (long long)(life / WF_SECOND),
                           web->site->is_secure ? "/; Secure" : web->site->style->cookie_path));
}

void page_mac(const struct page *page, const char *text, char hex[static PAGE_HEX + 1])
{
    uint8_t digest[32];
    wf_hmac(page_base(page)->site->key, wf_bytes_of(text), digest);
    (void)sodium_bin2hex(hex, PAGE_HEX + 1, digest, PAGE_HEX / 2);
}

static const char *sign(struct page *page, const char *stamp)
{
    char mac[PAGE_HEX + 1];
    page_mac(page, page_format(page, "form %s %s", page_base(page)->owner, stamp), mac);
    return page_format(page, "%s%s", mac, stamp);
}

const char *page_token(struct page *page, wf_time drawn)
{
    const struct page_base *web = page_base(page);
    if (web->acts_unsure && web->is_post) /* under the same keys, a second try doubles nothing */
        return page_field(page, PAGE_TOKEN_FIELD);
    return sign(page, page_format(page, "%lld.%s", (long long)drawn, web->form_id));
}

bool page_has_token(struct page *page, wf_time *drawn)
{
    const char *token = page_field(page, PAGE_TOKEN_FIELD);
    if (strlen(token) <= PAGE_HEX ||
        sodium_memcmp(token, sign(page, token + PAGE_HEX), PAGE_HEX) != 0)
        return false;
    *drawn = g_ascii_strtoll(token + PAGE_HEX, NULL, 10);
    return page_base(page)->began - *drawn < form_life;
}
