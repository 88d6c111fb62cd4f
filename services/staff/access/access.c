/* Signing in and out, and one's own account page.  Staff have no passwords: they type their address and get a link by
 * email.  Opening the link only shows a button; pressing it begins a session at intake and sets the cookie.  An
 * account's ID is derived from its address with a key, so no look-up is needed.  Its "grants" are its roles, each at
 * one scope: an association, the network, or operations.
 * See SPEC.md, "Checks before a page runs". */
#include "staff_visit.h"

#include "page_mail.h"
#include "page_merge.h"
#include "wf_link.h"
#include "wf_restored.h"
#include "wf_validate.h"

#include "access_texts.def"

static json_t *narrow(void)
{
    return json_pack("{s:b}", "narrow", true);
}

static const char *home_of(struct page *page, const json_t *account)
{
    const json_t *first = json_array_get(json_object_get(account, "grants"), 0);
    return staff_home(page, wf_text_in(first, "association"),
                      (unsigned)wf_required_number(first, "role"));
}

/* A session's cookie ends in this, so that its holder can be told when a later restore has ended it. */
static const char *restore_mark(struct page *page)
{
    int64_t restored_ms = visit_of(page)->server->restored_ms;
    return restored_ms ? page_format(page, ".%lld", (long long)restored_ms) : "";
}

/* ---- asking for a link ---- */

static void show_start(struct page *page)
{
    const char *cookie = page_cookie(page, "session");
    bool was_restored = cookie[0] && !g_str_has_suffix(cookie, restore_mark(page));
    bool is_sent = page_field(page, "sent")[0];
    if (!is_sent && staff_is_signed_in(page))
        page_done(page, home_of(page, page->me), NULL);
    else
        page_show(page, "sign_in.html", TEXT_TITLE_SIGN_IN,
                  json_pack("{s:b, s:b, s:s}", "narrow", true, "was_restored", was_restored,
                            "mail_delay", is_sent ? page_mail_delay(page, PAGE_STAFF_LINK) : ""));
}

/* Intake is asked before the act is sent, so that an unknown address, or one that is tried again
 * and again, writes nothing to the store. */
static void mail_link(struct page *page)
{
    Endorse__V1__AccountAct act = ENDORSE__V1__ACCOUNT_ACT__INIT;
    act.kind = ACCOUNT_ACT(MAIL_LINK);
    const char *email = page_stashed(page),
               *stored_as = wf_text_in(staff_ask_account(page, json_pack("{s:s*}", "email", email)),
                                       "storedAs");
    if (stored_as[0])
        (void)g_strlcpy(visit_of(page)->account, stored_as, sizeof visit_of(page)->account);
    if (wf_flag_in(staff_ask_account(page, json_pack("{s:s*}", "email", email)), "mailsLink"))
        (void)staff_account_act(page, page->account, &act);
}

/* Mails the link from a separate visit, and answers at once. The answer waits for nothing, so not even its time
 * tells a known address from an unknown one. */
static void send_link_to(struct page *page, const char *account, const char *email)
{
    struct staff_visit *own = staff_visit_create(visit_of(page)->server, mail_link);
    (void)g_strlcpy(own->account, account, sizeof own->account);
    page_stash(&own->page, g_strdup(email), g_free);
    page_run(&own->page);
    page_done(page, "/staff?sent=yes", NULL);
}

static void ask_for_link(struct page *page)
{
    const char *email = page_address_field(page, "email");
    char account[STAFF_ACCOUNT_LENGTH + 1];
    if (page_has_problems(page)) {
        page_show(page, "sign_in.html", TEXT_TITLE_SIGN_IN, narrow());
        return;
    }
    wf_account_id(visit_of(page)->server->link_key, email, account);
    send_link_to(page, account, email);
}

/* ---- using a link ---- */

/* Verifies the link in the address, and makes its account the visit's. False if it is no staff link of ours. */
static bool open_link(struct page *page, struct wf_link *link)
{
    struct staff_visit *visit = visit_of(page);
    if (!wf_restored_link_open(visit->server->restored_ms, visit->server->link_key, page->id,
                               link) ||
        !wf_is_staff_account(link->id))
        return false;
    (void)g_strlcpy(visit->account, link->id, sizeof visit->account);
    return true;
}

/* The account that the link signs in to.  Else NULL, and the page offers a new link. */
static const json_t *check_link(struct page *page, struct wf_link *link)
{
    bool is_ours = open_link(page, link);
    const json_t *account =
        is_ours
            ? staff_ask_account(page, json_pack("{s:I, s:I}", "link", (json_int_t)link->generation,
                                                "until", (json_int_t)link->request * WF_SECOND))
            : NULL;
    if (wf_flag_in(account, "takesLink"))
        return account;
    page_show_status(page, 410, "dead_link.html", TEXT_TITLE_DEAD_LINK,
                     json_pack("{s:b, s:b}", "narrow", true, "is_ours", is_ours));
    return NULL;
}

static void show_link(struct page *page)
{
    struct wf_link link;
    if (check_link(page, &link))
        page_show(page, "enter.html", TEXT_TITLE_SIGN_IN, narrow());
}

static void renew_link(struct page *page)
{
    struct wf_link link;
    if (open_link(page, &link))
        send_link_to(page, page->account, NULL);
    else
        page_done(page, "/staff", NULL);
}

/* Notes in the Record, under the account's first role, that it signed in with a printed link. */
static void enter_printed_link(struct page *page, const json_t *account)
{
    struct staff_visit *visit = visit_of(page);
    const json_t *first = json_array_get(json_object_get(account, "grants"), 0);
    (void)g_strlcpy(visit->association, wf_text_in(first, "association"),
                    sizeof visit->association);
    page->role = (enum staff_role)wf_required_number(first, "role");
    staff_record(page, &(struct staff_record_entry){.what = TEXT_RECORD_PRINTED_LINK});
}

/* The page that asked for the sign-in, if this person has a role at its scope. */
static const char *next_url(struct page *page, const json_t *account)
{
    const json_t *grants = json_object_get(account, "grants");
    const char *next = page_cookie(page, "next");
    FOR_EACH_IN (grant, grants) {
        if (g_str_has_prefix(next,
                             page_format(page, "/staff/%s", wf_text_in(grant, "association"))))
            return next;
    }
    return home_of(page, account);
}

static void sign_in(struct page *page)
{
    Endorse__V1__AccountAct act = ENDORSE__V1__ACCOUNT_ACT__INIT;
    struct staff_visit *visit = visit_of(page);
    struct wf_link link = {0};
    char secret[PAGE_HEX + 1];
    const json_t *account = check_link(page, &link);
    if (!account)
        return;
    page_mac(page, page_format(page, "session %s", page->web.form_id), secret);
    const char *cookie = page_format(page, "%s.%s%s", page->account, secret, restore_mark(page));
    wf_restored_digest(visit->server->restored_ms, wf_bytes_of(cookie), visit->session);
    act.kind = ACCOUNT_ACT(SIGN_IN);
    act.link = link.generation;
    act.until_ms = link.request * WF_SECOND;
    act.session_sha256 = (ProtobufCBinaryData){sizeof visit->session, visit->session};
    if (!staff_account_act(page, page->account, &act)->is_ok) {
        page_show(page, "enter.html", TEXT_TITLE_SIGN_IN, narrow());
        return;
    }
    if (link.generation & STAFF_LINK_PRINTED)
        enter_printed_link(page, account);
    page_set_cookie(page, "session", cookie, STAFF_SESSION_LIFE);
    page_set_cookie(page, "next", "", 0);
    page_set_cookie(page, "new", "yes", WF_MINUTE); /* own/ asks its question on the first page */
    page_done(page, next_url(page, account), NULL);
}

/* ---- one's own account ---- */

static const struct mail_choice {
    const char *field;
    unsigned mail, role;
} mail_choices[] = {{"waiting", STAFF_MAIL_WAITING, STAFF_COORDINATOR | STAFF_EXAM_OFFICE},
                    {"file", STAFF_MAIL_FILE, STAFF_REVIEWER},
                    {"due", STAFF_MAIL_DUE, STAFF_REVIEWER},
                    {0}};

static unsigned roles_of(const json_t *account)
{
    const json_t *grants = json_object_get(account, "grants");
    unsigned roles = 0;
    FOR_EACH_IN (grant, grants)
        roles |= (unsigned)wf_required_number(grant, "role");
    return roles;
}

static void add_scope(struct page *page, json_t *scopes, const char *association, unsigned role)
{
    wf_append(
        scopes,
        json_pack(
            "{s:s, s:s, s:s, s:s}", "records",
            role == STAFF_OPERATIONS ? "" : page_format(page, "/staff/%s/my-records", association),
            "url", page_format(page, "/staff/account/%s/%s", association, wf_role_code(role)),
            "role", staff_role_name(role), "place", staff_association_name(page, association)));
}

static json_t *scopes_of(struct page *page, const json_t *grants)
{
    json_t *scopes = json_array();
    FOR_EACH_IN (grant, grants) {
        const char *association = wf_text_in(grant, "association");
        unsigned role = (unsigned)wf_required_number(grant, "role");
        bool audits_all = role == STAFF_AUDITOR && strcmp(association, STAFF_OPS) == 0;
        add_scope(page, scopes, association, role);
        for (int32_t k = 0; audits_all && k < page->book->count; k++)
            add_scope(page, scopes, page->book->associations[k].id, role);
    }
    return scopes;
}

static const char *merge_choices(struct page *page)
{
    json_t *stored = json_object();
    if (!(roles_of(page->me) & STAFF_BLIND))
        wf_put_text(stored, "name", wf_text_in(page->me, "name"));
    for (const struct mail_choice *choice = mail_choices; choice->field; choice++)
        wf_put_text(stored, choice->field,
                    wf_number_in(page->me, "mailsOff") & choice->mail ? "" : "yes");
    return page_merge(page, stored);
}

static void show_account(struct page *page)
{
    const json_t *account = page->me;
    json_t *model = narrow();
    wf_put_text(model, "typed_name", wf_text_in(account, "name"));
    wf_put_text(model, "seen_fields", merge_choices(page));
    wf_put_text(model, "email", wf_text_in(account, "email"));
    wf_put_flag(model, "is_blind", roles_of(account) & STAFF_BLIND);
    wf_put(model, "places", scopes_of(page, json_object_get(account, "grants")));
    for (const struct mail_choice *choice = mail_choices; choice->field; choice++) {
        if (!(roles_of(account) & choice->role))
            continue;
        wf_put_flag(model, "gets_mails", true);
        wf_put(model, choice->field,
               json_pack("{s:b}", "is_on", !(wf_number_in(account, "mailsOff") & choice->mail)));
    }
    page_show(page, "account.html", TEXT_TITLE_ACCOUNT, model);
}

static void save_account(struct page *page)
{
    Endorse__V1__AccountAct act = ENDORSE__V1__ACCOUNT_ACT__INIT;
    act.kind = ACCOUNT_ACT(CHOOSE);
    (void)merge_choices(page);
    if (!(roles_of(page->me) & STAFF_BLIND))
        act.name = page_name_field(page, "name");
    for (const struct mail_choice *choice = mail_choices; choice->field; choice++) {
        if (roles_of(page->me) & choice->role && !page_field(page, choice->field)[0])
            act.mails_off |= choice->mail;
    }
    if (staff_account_act(page, page->account, &act)->is_ok)
        page_done(page, "/staff/account", TEXT_SAVED);
    else
        show_account(page);
}

/* Switches to the scope and role in the address. The cookie is only a preference: the gate checks each page. */
static void work_as(struct page *page)
{
    unsigned role = wf_role_of(page->second_id);
    page_set_cookie(page, "role", wf_role_code(role), STAFF_SESSION_LIFE);
    page_done(page, staff_home(page, page->id, role), NULL);
}

static void sign_out(struct page *page)
{
    Endorse__V1__AccountAct act = ENDORSE__V1__ACCOUNT_ACT__INIT;
    struct staff_visit *visit = visit_of(page);
    act.kind = ACCOUNT_ACT(SIGN_OUT);
    act.session_sha256 = (ProtobufCBinaryData){sizeof visit->session, visit->session};
    if (!staff_account_act(page, page->account, &act)->is_ok) {
        show_account(page);
        return;
    }
    page_set_cookie(page, "session", "", 0);
    page_done(page, "/staff?out=yes", NULL);
}

static void go_home(struct page *page)
{
    page_done(page, staff_home(page, page->association, page->role), NULL);
}

/* A pattern that begins with /staff has no scope, and a route without roles is open to all. */
static const struct staff_route routes[] = {
    {STAFF_GET, "/staff", 0, show_start},
    {STAFF_POST, "/staff", 0, ask_for_link},
    {STAFF_GET, "/staff/enter/{}", 0, show_link},
    {STAFF_POST, "/staff/enter/{}", 0, sign_in},
    {STAFF_POST, "/staff/enter/{}/again", 0, renew_link},
    {STAFF_GET, "/staff/account", STAFF_ANY_ROLE, show_account},
    {STAFF_POST, "/staff/account", STAFF_ANY_ROLE, save_account},
    {STAFF_POST, "/staff/account/out", STAFF_ANY_ROLE, sign_out},
    {STAFF_GET, "/staff/account/{}/{}", STAFF_ANY_ROLE, work_as},
    {STAFF_GET, "/A", STAFF_ANY_ROLE, go_home},
    {0},
};

const struct staff_area access_area = {.routes = routes};
