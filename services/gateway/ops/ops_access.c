/* Who may see the operations pages.  GATEWAY 5.1. */

#include "gateway.h"
#include "wf_log.h"
#include "wf_ops_pass.h"
#include "wf_say.h"

#include <sodium.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "gateway_texts.def"

enum { LINK_MS = 24 * 3600 * 1000, SESSION_S = 12 * 3600 };

static wf_time wall(const struct gateway *gateway)
{
    struct wf_clock *clock = wf_worker_clock(gateway->worker);
    return clock->wall(clock);
}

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
           wall(gateway) - at < SESSION_S * WF_SECOND;
}

bool gateway_is_operator(const struct gateway *gateway, const struct wf_http_request *request)
{
    if (request->local && (gateway->is_open || !*gateway->ops_token))
        return true;
    return *gateway->ops_token &&
           (token_matches(gateway, wf_http_header(request, "Authorization")) ||
            session_holds(gateway, request));
}

static bool is_browser(const struct wf_http_request *request)
{
    const char *accept = wf_http_header(request, "Accept");
    return accept && strstr(accept, "text/html");
}

/* A browser gets a page, which it shows if its password prompt is canceled.  A program gets a JSON
 * problem. */
static int refusal(struct gateway *gateway, const struct wf_http_request *request,
                   struct wf_http_response *response, struct wf_buffer *body)
{
    struct gateway_frame frame = gateway_public_frame(gateway, request, TEXT_OPERATIONS, NULL);
    struct wf_error error = {0};
    char detail[400];
    if (is_browser(request)) {
        *response = (struct wf_http_response){.status = 401, .type = "text/html; charset=utf-8"};
        int made = gateway_message_page(&frame, TEXT_OPS_ONLY, TEXT_OPS_FOR_PEOPLE,
                                        TEXT_OPS_FOR_PROGRAMS, body, &error);
        response->body = wf_buffer_bytes(body);
        return made;
    }
    (void)snprintf(detail, sizeof detail, "%s %s %s", TEXT_OPS_ONLY, TEXT_OPS_FOR_PEOPLE,
                   TEXT_OPS_FOR_PROGRAMS);
    http_problem(response, body, 401, detail, NULL, "ops-token");
    return 0;
}

bool gateway_admits_operator(struct gateway *gateway, const struct wf_http_request *request)
{
    struct wf_buffer body = {0};
    struct wf_http_response response = {0};
    if (gateway_is_operator(gateway, request))
        return true;
    wf_log(WF_LOG_DENIED, "what=operations");
    if (!*gateway->ops_token && is_browser(request)) {
        struct gateway_frame frame = gateway_public_frame(gateway, request, TEXT_OPERATIONS, NULL);
        gateway_send_message(gateway, request->ticket, 403, &frame, TEXT_OPERATIONS,
                             TEXT_OPS_LOCAL_ONLY, NULL);
    } else if (!*gateway->ops_token) {
        gateway_send_problem(gateway, request->ticket, 403, TEXT_OPS_LOCAL_ONLY, NULL, NULL);
    } else if (refusal(gateway, request, &response, &body) == 0) {
        http_field(&response, "WWW-Authenticate", "Basic realm=\"operations\"");
        wf_http_answer(gateway->site.http, request->ticket, &response);
    } else {
        gateway_send_problem(gateway, request->ticket, 500, TEXT_PAGE_BROKEN, NULL, NULL);
    }
    wf_buffer_fini(&body);
    return false;
}

/* Using a link invalidates it and all older ones.  A restart invalidates all links. */
static bool link_opens(struct gateway *gateway, const char *text)
{
    wf_time at = 0, now = wall(gateway);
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
        struct gateway_frame frame = gateway_public_frame(gateway, request, TEXT_OPERATIONS, NULL);
        gateway_send_message(gateway, request->ticket, 403, &frame, TEXT_OPS_DEAD_LINK,
                             TEXT_OPS_DEAD_LINK_WHY, TEXT_OPS_DEAD_LINK_HELP);
        return;
    }
    wf_ops_pass_make(gateway->ops_token, WF_OPS_SESSION, wall(gateway), pass);
    (void)snprintf(cookie, sizeof cookie, "%s=%s; Path=/; Max-Age=%d; HttpOnly; SameSite=Lax%s",
                   cookie_name(gateway), pass, SESSION_S, gateway->is_https ? "; Secure" : "");
    struct wf_http_response response = {.status = 303};
    http_field(&response, "Location", "/ops");
    http_field(&response, "Set-Cookie", cookie);
    wf_http_answer(gateway->site.http, request->ticket, &response);
}
