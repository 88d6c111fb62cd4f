/* Decides who may see the operations pages.  A request passes with the secret ops-token in its Authorization header,
 * or with the session cookie that a link from `endorsectl ops link` sets.  A local request needs neither if there is
 * no token, or in a sandbox on a loopback address.  A browser that brings no credentials to /ops is sent to the
 * workspace, if there is one. */

#include "api.h"
#include "wf_format_text.h"
#include "wf_log.h"
#include "wf_ops_pass.h"

#include <sodium.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "gateway_texts.def"

enum { LINK_MS = 24 * 3600 * 1000, SESSION_S = 12 * 3600 };

/* "Bearer <token>" for programs, "Basic" with the token as password for browsers. */
static bool token_matches(const struct gateway *gateway, const char *authorization)
{
    char decoded[256] = "", given[sizeof gateway->ops_token] = "", wanted[sizeof given] = "";
    const char *token = "";
    size_t length = 0;
    if (authorization && strncasecmp(authorization, "Bearer ", 7) == 0) {
        token = authorization + 7;
    } else if (authorization && strncasecmp(authorization, "Basic ", 6) == 0 &&
               sodium_base642bin((unsigned char *)decoded, sizeof decoded - 1, authorization + 6,
                                 strlen(authorization + 6), NULL, &length, NULL,
                                 sodium_base64_VARIANT_ORIGINAL) == 0) {
        const char *colon = strchr(decoded, ':');
        token = colon ? colon + 1 : "";
    }
    (void)snprintf(given, sizeof given, "%s", token);
    (void)snprintf(wanted, sizeof wanted, "%s", gateway->ops_token);
    return strlen(token) < sizeof given && sodium_memcmp(given, wanted, sizeof given) == 0;
}

static const char *cookie_name(const struct gateway *gateway)
{
    return gateway->is_https ? "__Host-endorse-ops" : "endorse-ops";
}

static bool session_holds(const struct gateway *gateway, const struct wf_http_request *request)
{
    char value[WF_OPS_PASS_TEXT];
    wf_time at = 0;
    return http_cookie(wf_http_header(request, "Cookie"), cookie_name(gateway), value,
                       sizeof value) &&
           wf_ops_pass_read(gateway->ops_token, WF_OPS_SESSION, value, &at) &&
           gateway_wall(gateway) - at < SESSION_S * WF_SECOND;
}

bool gateway_is_operator(const struct gateway *gateway, const struct wf_http_request *request)
{
    if (request->local && (gateway->is_open || !*gateway->ops_token))
        return true;
    return *gateway->ops_token &&
           (token_matches(gateway, wf_http_header(request, "Authorization")) ||
            session_holds(gateway, request));
}

static void show_message(struct page *page, unsigned status, const char *heading, const char *first,
                         const char *second)
{
    gateway_page_in_english(page, NULL);
    page_show_status(page, status, "message.html", TEXT_OPERATIONS,
                     gateway_message(&page->frame, heading, first, second));
}

/* A browser gets a page, which it shows if its password prompt is canceled.  A program gets a JSON
 * problem. */
static void refuse(struct page *page)
{
    const char *accept = page_header(page, "Accept");
    bool is_browser = accept && strstr(accept, "text/html"), has_token = *page->gateway->ops_token;
    wf_log(WF_LOG_DENIED, "what=operations");
    if (has_token)
        http_field(&page->web.run.response, "WWW-Authenticate", "Basic realm=\"operations\"");
    if (has_token && is_browser)
        show_message(page, 401, TEXT_OPS_ONLY, TEXT_OPS_FOR_PEOPLE, TEXT_OPS_FOR_PROGRAMS);
    else if (has_token)
        (void)api_refuse(page, 401,
                         page_format(page, "%s %s %s", TEXT_OPS_ONLY, TEXT_OPS_FOR_PEOPLE,
                                     TEXT_OPS_FOR_PROGRAMS),
                         NULL, "ops-token");
    else if (is_browser)
        show_message(page, 403, TEXT_OPERATIONS, TEXT_OPS_LOCAL_ONLY, NULL);
    else
        (void)api_refuse(page, 403, TEXT_OPS_LOCAL_ONLY, NULL, NULL);
}

/* Scripts, and whoever brings the token or its cookie, get the plain page.  It works while the workspace does not. */
static bool wants_workspace(const struct wf_http_request *request)
{
    const char *accept = wf_http_header(request, "Accept"),
               *cookies = wf_http_header(request, "Cookie");
    return accept && strstr(accept, "text/html") && !strstr(request->query, "plain") &&
           !wf_http_header(request, "Authorization") &&
           !(cookies && strstr(cookies, "endorse-ops="));
}

void ops_serve(struct gateway *gateway, const struct wf_http_request *request,
               const struct http_params *params, page_f *serve)
{
    const char *staff_url = wf_config_text(gateway->config, "staff_url");
    if (serve == serve_ops && *staff_url && wants_workspace(request)) {
        g_autofree char *workspace = g_strconcat(staff_url, "/staff/ops", NULL);
        struct wf_http_response response = {.status = 303};
        http_field(&response, "Location", workspace);
        wf_http_answer(gateway->site.http, request->ticket, &response);
    } else {
        gateway_serve_page(gateway, request, params,
                           gateway_is_operator(gateway, request) ? serve : refuse, true);
    }
}

static void show_dead_link(struct page *page)
{
    show_message(page, 403, TEXT_OPS_DEAD_LINK, TEXT_OPS_DEAD_LINK_WHY, TEXT_OPS_DEAD_LINK_HELP);
}

/* Using a link invalidates it and all older ones.  A restart invalidates all links. */
static bool link_opens(struct gateway *gateway, const char *text)
{
    wf_time at = 0, now = gateway_wall(gateway);
    if (!*gateway->ops_token || !wf_ops_pass_read(gateway->ops_token, WF_OPS_LINK, text, &at) ||
        at <= gateway->ops_links_after || at > now || now - at > LINK_MS)
        return false;
    gateway->ops_links_after = at;
    return true;
}

void serve_ops_enter(void *context, const struct wf_http_request *request,
                     const struct http_params *params)
{
    struct gateway *gateway = context;
    char pass[WF_OPS_PASS_TEXT], cookie[200];
    if (request->method != WF_HTTP_GET || !link_opens(gateway, params->values[0])) {
        gateway_serve_page(gateway, request, params, show_dead_link, true);
        return;
    }
    wf_ops_pass_make(gateway->ops_token, WF_OPS_SESSION, gateway_wall(gateway), pass);
    (void)snprintf(cookie, sizeof cookie, "%s=%s; Path=/; Max-Age=%d; HttpOnly; SameSite=Lax%s",
                   cookie_name(gateway), pass, SESSION_S, gateway->is_https ? "; Secure" : "");
    struct wf_http_response response = {.status = 303};
    http_field(&response, "Location", "/ops");
    http_field(&response, "Set-Cookie", cookie);
    wf_http_answer(gateway->site.http, request->ticket, &response);
}
