/* What is checked before a page of the workspace runs: session, role, association, and the form's token.  Every request
 * for a page starts in staff_gate(), at the end, which calls the route's function only if all checks pass.  Intake owns
 * the sessions, so the cookie's account is asked for each time.  Its "grants" are its roles, each at one scope, and
 * choose_role() picks the one in which the page is used.
 * See SPEC.md, "Checks before a page runs". */
#include "staff_visit.h"

#include "wf_restored.h"

#include <sodium.h>

#include "page_kit_texts.def"
#include "staff_texts.def"

/* ---- the session ---- */

json_t *staff_ask_account(struct page *page, json_t *arguments)
{
    wf_put_number(arguments, "wall", page->web.began);
    return page_ask(page, WF_MESSAGE_ACCOUNT_ASKED,
                    page_format(page, "intake/account/%s", page->account), arguments);
}

const struct page_answer *staff_account_act(struct page *page, const char *account,
                                            Endorse__V1__AccountAct *act)
{
    return page_act(page, &(struct page_call){.message = WF_MESSAGE_ACCOUNT_ACT,
                                              .to = page_format(page, "intake/account/%s", account),
                                              .payload = &act->base,
                                              .number = (unsigned)act->kind});
}

/* Asks intake for the session's account, and remembers its roles.  If intake then fails to answer properly, the
 * remembered roles are returned, because operations must be able to see that intake is down.  Only a GET uses this. */
static json_t *ask_for_operations(struct page *page, const char *session)
{
    struct staff_visit *visit = visit_of(page);
    json_t *known =
        page_keep(page, json_incref(json_object_get(visit->server->ops_sessions, session)));
    bool may_do_without = page->web.began < wf_required_number(known, "until");
    const struct page_answer *answer = page_query(
        page, &(struct page_call){.message = WF_MESSAGE_ACCOUNT_ASKED,
                                  .to = page_format(page, "intake/account/%s", page->account),
                                  .data = json_pack("{s:s, s:I}", "session", session, "wall",
                                                    (json_int_t)page->web.began),
                                  .timeout = may_do_without ? 2 * WF_SECOND : 0,
                                  .is_optional = may_do_without});
    if (answer->has_come && !answer->is_ok)
        return may_do_without ? known : NULL;
    if (wf_required_flag(answer->json, "isSignedIn"))
        staff_remember(visit->server->ops_sessions, session,
                       json_pack("{s:b, s:O, s:I}", "isSignedIn", true, "grants",
                                 json_object_get(answer->json, "grants"), "until",
                                 (json_int_t)(known ? wf_required_number(known, "until")
                                                    : page->web.began + STAFF_SESSION_LIFE)));
    else if (answer->has_come)
        json_object_del(visit->server->ops_sessions, session);
    return answer->json;
}

/* The cookie is the account's id and a secret. */
bool staff_is_signed_in(struct page *page)
{
    struct staff_visit *visit = visit_of(page);
    const char *cookie = page_cookie(page, "session");
    char hex[2 * sizeof visit->session + 1];
    (void)g_strlcpy(visit->account, cookie, sizeof visit->account);
    if (!wf_is_staff_account(visit->account))
        return false;
    wf_restored_digest(visit->server->restored_ms, wf_bytes_of(cookie), visit->session);
    (void)sodium_bin2hex(hex, sizeof hex, visit->session, sizeof visit->session);
    json_t *account = !page->web.is_post && strcmp(page->association, STAFF_OPS) == 0
                          ? ask_for_operations(page, hex)
                          : staff_ask_account(page, json_pack("{s:s}", "session", hex));
    if (wf_required_flag(account, "isSignedIn")) {
        page->me = account;
        staff_remember(visit->server->sessions, hex, json_true());
    } else if (account) {
        json_object_del(visit->server->sessions, hex);
    }
    return page->me != NULL;
}

/* Whether the cookie's session was valid when it was last used.  Only intake knows whether it still
 * is, but the server must admit an upload before reading its body, and cannot wait for intake
 * then. */
bool staff_was_signed_in(const struct staff_server *server, const struct wf_http_request *request)
{
    char cookie[256], hex[2 * crypto_hash_sha256_BYTES + 1];
    uint8_t session[crypto_hash_sha256_BYTES];
    if (!page_site_cookie(&server->site, wf_http_header(request, "Cookie"), "session", cookie,
                          sizeof cookie))
        return false;
    wf_restored_digest(server->restored_ms, wf_bytes_of(cookie), session);
    return wf_flag_in(server->sessions, sodium_bin2hex(hex, sizeof hex, session, sizeof session));
}

static void ask_to_sign_in(struct page *page)
{
    if (page->web.is_post) {
        staff_show_again(page, 401, TEXT_TITLE_ENDED, TEXT_ENDED);
        return;
    }
    const char *path = page_own(page, g_uri_escape_string(page->web.path, "/", FALSE));
    const char *query = page_own(page, g_uri_escape_string(page->web.query, "%&=+", FALSE));
    if (g_str_has_prefix(path, "/staff/"))
        page_set_cookie(page, "next",
                        page_format(page, "%.200s%s%.800s", path, query[0] ? "?" : "", query),
                        WF_HOUR);
    page_done(page, "/staff", NULL);
}

/* ---- the role ---- */

bool staff_is_at_ops(const struct page *page)
{
    return strcmp(page->association, STAFF_OPS) == 0;
}

unsigned staff_roles_here(const struct page *page)
{
    const json_t *grants = json_object_get(page->me, "grants");
    unsigned roles = 0;
    FOR_EACH_IN (grant, grants) {
        if (staff_is(grant, "association", page->association))
            roles |= (unsigned)wf_required_number(grant, "role");
    }
    return roles;
}

static bool changes_something(const struct staff_route *route)
{
    return route->method != STAFF_GET && route->method != STAFF_SEARCH;
}

/* Of several roles that fit, the one that the person chose, else the first of enum staff_role. */
static bool choose_role(struct page *page)
{
    struct staff_visit *visit = visit_of(page);
    const json_t *grants = json_object_get(page->me, "grants");
    unsigned allowed = visit->route->roles, chosen = wf_role_of(page_cookie(page, "role"));
    if (changes_something(visit->route) && visit->route->method != STAFF_PERSONAL)
        allowed &= ~(unsigned)STAFF_AUDITOR;
    if (staff_route_is_for_stand_ins(visit->route))
        allowed |= STAFF_STAND_IN;
    FOR_EACH_IN (grant, grants) {
        const char *scope = wf_text_in(grant, "association");
        unsigned role = (unsigned)wf_required_number(grant, "role");
        bool is_here = strcmp(scope, page->association) == 0 ||
                       (role == STAFF_AUDITOR && page->policy && strcmp(scope, STAFF_OPS) == 0);
        bool is_better =
            !page->role || role == chosen || (page->role != chosen && role < page->role);
        if (is_here && role & allowed && is_better) {
            page->role = role;
            page->person = wf_text_in(grant, "person");
        }
    }
    page->is_stand_in = page->role == STAFF_STAND_IN;
    if (page->is_stand_in)
        page->role = STAFF_COORDINATOR;
    return page->role != 0;
}

/* ---- the form ---- */

static void serve_signed_in(struct page *page)
{
    struct staff_visit *visit = visit_of(page);
    const char *earlier_redirect = wf_text_in(visit->server->sent_forms, page->web.form_id);
    if (!visit->route || (page->association[0] && !choose_role(page)))
        page_not_found(page);
    else if (changes_something(visit->route) && !page_has_token(page, &visit->drawn))
        staff_show_again(page, 403, TEXT_TITLE_STALE, TEXT_STALE);
    else if (earlier_redirect[0])
        page_done(page, earlier_redirect, TEXT_SENT_BEFORE);
    else if (visit->download.name)
        staff_download(page, visit->download.name, visit->download.type,
                       wf_buffer_bytes(&visit->download.bytes));
    else if (!page->web.is_post && page_field(page, PAGE_WAITING)[0])
        staff_show_waiting(page);
    else
        visit->route->serve(page);
}

void staff_gate(struct page *page)
{
    struct staff_visit *visit = visit_of(page);
    bool is_public = visit->route && !visit->route->roles;
    /* A scope that is no association, nor operations, nor the network is treated as an address without a route. */
    if (!is_public && page->association[0] && !page->policy && !staff_is_at_ops(page) &&
        strcmp(page->association, STAFF_NETWORK) != 0) {
        visit->association[0] = '\0';
        visit->route = NULL;
    }
    if (visit->route && !changes_something(visit->route))
        page->web.stops_when_gone = true;
    if (page->web.is_post && page->web.is_from_elsewhere)
        staff_show_again(page, 403, TEXT_TITLE_STALE, TEXT_STALE);
    else if (is_public)
        visit->route->serve(page);
    else if (staff_is_signed_in(page))
        serve_signed_in(page);
    else
        ask_to_sign_in(page);
}
