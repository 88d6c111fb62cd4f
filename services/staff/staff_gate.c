/* What is checked before a page runs: session, role, association, and the form's token.  SPEC 3. */
#include "staff_visit.h"

#include "wf_seal.h"

#include <sodium.h>

#include "staff_texts.def"

/* Shorter than owners remember an act's key. */
static const wf_time form_life = 21 * WF_DAY;

/* ---- cookies ---- */

/* Behind TLS the prefix keeps other hosts of the domain from setting it. */
static const char *cookie_name(struct staff_page *page, const char *name)
{
    return staff_format(page, "%sendorse-staff-%s",
                        visit_of(page)->server->is_secure ? "__Host-" : "", name);
}

const char *staff_cookie(struct staff_page *page, const char *name)
{
    char value[4096];
    return http_cookie(visit_of(page)->cookies, cookie_name(page, name), value, sizeof value)
               ? staff_format(page, "%s", value)
               : "";
}

void staff_set_cookie(struct staff_page *page, const char *name, const char *value, wf_time life)
{
    struct staff_visit *visit = visit_of(page);
    http_field(&visit->run.response, "Set-Cookie",
               staff_format(page, "%s=%s; Max-Age=%lld; HttpOnly; SameSite=Lax; %s",
                            cookie_name(page, name), value, (long long)(life / WF_SECOND),
                            visit->server->is_secure ? "Path=/; Secure" : "Path=/staff"));
}

/* ---- the session ---- */

json_t *staff_ask_account(struct staff_page *page, json_t *arguments)
{
    wf_put_number(arguments, "wall", visit_of(page)->began);
    return staff_ask(page, WF_MESSAGE_ACCOUNT_ASKED,
                     staff_format(page, "intake/account/%s", page->account), arguments);
}

const struct staff_answer *staff_account_act(struct staff_page *page, const char *account,
                                             Endorse__V1__AccountAct *act)
{
    return staff_act(page,
                     &(struct staff_call){.message = WF_MESSAGE_ACCOUNT_ACT,
                                          .to = staff_format(page, "intake/account/%s", account),
                                          .payload = &act->base,
                                          .number = (unsigned)act->kind});
}

/* Operations must be able to see that intake is down, so their roles are remembered for reading. */
static json_t *ask_for_operations(struct staff_page *page, const char *session)
{
    struct staff_visit *visit = visit_of(page);
    json_t *known =
        staff_keep(page, json_incref(json_object_get(visit->server->ops_sessions, session)));
    bool may_do_without = visit->began < wf_number_in(known, "until");
    const struct staff_answer *answer = staff_query(
        page, &(struct staff_call){.message = WF_MESSAGE_ACCOUNT_ASKED,
                                   .to = staff_format(page, "intake/account/%s", page->account),
                                   .data = json_pack("{s:s, s:I}", "session", session, "wall",
                                                     (json_int_t)visit->began),
                                   .patience = may_do_without ? 2 * WF_SECOND : 0,
                                   .is_optional = may_do_without});
    if (answer->has_come && !answer->is_ok)
        return may_do_without ? known : NULL;
    if (wf_flag_in(answer->json, "isSignedIn"))
        staff_remember(visit->server->ops_sessions, session,
                       json_pack("{s:b, s:O, s:I}", "isSignedIn", true, "grants",
                                 json_object_get(answer->json, "grants"), "until",
                                 (json_int_t)(known ? wf_number_in(known, "until")
                                                    : visit->began + STAFF_SESSION_LIFE)));
    else if (answer->has_come)
        json_object_del(visit->server->ops_sessions, session);
    return answer->json;
}

/* The cookie is the account's id and a secret. */
bool staff_is_signed_in(struct staff_page *page)
{
    struct staff_visit *visit = visit_of(page);
    const char *cookie = staff_cookie(page, "session");
    char hex[2 * sizeof visit->session + 1];
    (void)g_strlcpy(visit->account, cookie, sizeof visit->account);
    if (!wf_is_staff_account(visit->account))
        return false;
    wf_sha256(wf_bytes_of(cookie), visit->session);
    (void)sodium_bin2hex(hex, sizeof hex, visit->session, sizeof visit->session);
    json_t *account = !page->is_post && strcmp(page->association, STAFF_OPS) == 0
                          ? ask_for_operations(page, hex)
                          : staff_ask_account(page, json_pack("{s:s}", "session", hex));
    if (wf_flag_in(account, "isSignedIn"))
        visit->run.account = account;
    return visit->run.account != NULL;
}

static void ask_to_sign_in(struct staff_page *page)
{
    struct staff_visit *visit = visit_of(page);
    if (page->is_post) {
        staff_show_again(page, 401, TEXT_TITLE_ENDED, TEXT_ENDED);
        return;
    }
    const char *path = staff_own(page, g_uri_escape_string(visit->path, "/", FALSE));
    const char *query = staff_own(page, g_uri_escape_string(visit->query, "%&=+", FALSE));
    if (g_str_has_prefix(path, "/staff/"))
        staff_set_cookie(page, "next",
                         staff_format(page, "%.200s%s%.800s", path, query[0] ? "?" : "", query),
                         WF_HOUR);
    staff_done(page, "/staff", NULL);
}

/* ---- the role ---- */

static bool changes_something(const struct staff_route *route)
{
    return route->method != STAFF_GET && route->method != STAFF_SEARCH;
}

/* Of several roles that fit, the one that the person chose, else the first of enum staff_role. */
static bool choose_role(struct staff_page *page)
{
    struct staff_visit *visit = visit_of(page);
    const json_t *grants = json_object_get(visit->run.account, "grants");
    unsigned allowed = visit->route->roles, chosen = wf_role_of(staff_cookie(page, "role"));
    if (changes_something(visit->route) && visit->route->method != STAFF_PERSONAL)
        allowed &= ~(unsigned)STAFF_AUDITOR;
    if (staff_route_is_for_stand_ins(visit->route))
        allowed |= STAFF_STAND_IN;
    for (size_t i = 0; i < json_array_size(grants); i++) {
        const json_t *grant = json_array_get(grants, i);
        const char *place = wf_text_in(grant, "association");
        unsigned role = (unsigned)wf_number_in(grant, "role");
        bool is_here = strcmp(place, page->association) == 0 ||
                       (role == STAFF_AUDITOR && strcmp(place, STAFF_OPS) == 0);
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

void staff_mac(const struct staff_server *server, const char *text, char hex[static STAFF_HEX + 1])
{
    uint8_t digest[32];
    wf_hmac(server->key, wf_bytes_of(text), digest);
    (void)sodium_bin2hex(hex, STAFF_HEX + 1, digest, STAFF_HEX / 2);
}

/* A token is bound to the account and not to the session, so a form outlives a new sign-in. */
static const char *sign(struct staff_page *page, const char *stamp)
{
    char mac[STAFF_HEX + 1];
    staff_mac(visit_of(page)->server, staff_format(page, "form %s %s", page->account, stamp), mac);
    return staff_format(page, "%s%s", mac, stamp);
}

const char *staff_token(struct staff_page *page)
{
    const struct staff_visit *visit = visit_of(page);
    if (visit->acts_unsure && page->is_post) /* under the same keys, a second try doubles nothing */
        return staff_field(page, STAFF_TOKEN_FIELD);
    /* A form of several steps is as old as its first, until the person has been told what changed. */
    wf_time drawn = visit->run.logged.what ? MAX(visit->began, visit->record_ended) : visit->drawn;
    return sign(page, staff_format(page, "%lld.%s", (long long)drawn, visit->form_id));
}

static bool has_our_token(struct staff_page *page)
{
    struct staff_visit *visit = visit_of(page);
    const char *token = staff_field(page, STAFF_TOKEN_FIELD);
    if (strlen(token) <= STAFF_HEX ||
        sodium_memcmp(token, sign(page, token + STAFF_HEX), STAFF_HEX) != 0)
        return false;
    visit->drawn = g_ascii_strtoll(token + STAFF_HEX, NULL, 10);
    return visit->began - visit->drawn < form_life;
}

static void serve_signed_in(struct staff_page *page)
{
    struct staff_visit *visit = visit_of(page);
    const char *led_to = wf_text_in(visit->server->sent_forms, visit->form_id);
    if (!visit->route || (page->association[0] && !choose_role(page)))
        staff_not_found(page);
    else if (changes_something(visit->route) && !has_our_token(page))
        staff_show_again(page, 403, TEXT_TITLE_STALE, TEXT_STALE);
    else if (led_to[0])
        staff_done(page, led_to, TEXT_SENT_BEFORE);
    else
        visit->route->serve(page);
}

void staff_gate(struct staff_page *page)
{
    struct staff_visit *visit = visit_of(page);
    bool is_open = visit->route && !visit->route->roles;
    if (!is_open && page->association[0] && !page->policy &&
        strcmp(page->association, STAFF_OPS) != 0) {
        visit->association[0] = '\0';
        visit->route = NULL;
    }
    if (page->is_post && visit->is_from_elsewhere)
        staff_show_again(page, 403, TEXT_TITLE_STALE, TEXT_STALE);
    else if (is_open)
        visit->route->serve(page);
    else if (staff_is_signed_in(page))
        serve_signed_in(page);
    else
        ask_to_sign_in(page);
}
