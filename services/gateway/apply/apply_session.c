/* Signing in to the applicant's pages under /my/<association>.  apply_sign_in() has a link mailed, and apply_enter()
 * exchanges it for a sealed cookie with the address and the link's number.  Each later page begins with
 * apply_open(), which asks intake whether that session still holds and which people have the address.  Intake keeps
 * an address's links in an aggregate called its "watcher".  A link can also carry a "move", which changes the
 * address of a person (the "mover").  A restore from a backup ends all earlier links and sessions, and retiring a
 * key for links ends those that began under it. */
#include "apply.h"

#include "http_guard.h"
#include "page_mail.h"
#include "wf_applicant.h"
#include "wf_json.h"
#include "wf_keyring.h"
#include "wf_seal.h"

#include "endorse/v1/internal.pb-c.h"

#include <sodium.h>

#include "apply_texts.def"

#define SESSION_LIFE (12 * WF_HOUR)
/* The cookie outlives its session, so that a form that is sent too late is still known as its owner's. */
#define COOKIE_LIFE (21 * WF_DAY)

/* ---- the site ---- */

static void release(struct page *page)
{
    page_wipe(page->session);
}

static void add_name(struct page *page, json_t *model, const char *name)
{
    if (strcmp(name, "form") == 0)
        wf_put_text(model, name,
                    page_hidden(page, PAGE_TOKEN_FIELD, page_token(page, page->web.began)));
}

static void sign(const struct page *page, Endorse__V1__StaffQuestion *question)
{
    gateway_style.sign(page, question);
    question->person = page->session->person;
}

static void begin_run(struct page *page)
{
    gateway_style.begin_run(page);
    page->actor = page->session->person = "";
}

void apply_start(struct gateway *gateway)
{
    static struct page_style style;
    style = gateway_style;
    style.release = release;
    style.add_name = add_name;
    style.sign = sign;
    style.begin_run = begin_run;
    style.cookie_prefix = "my-";
    style.cookie_path = "/my";
    style.restores_choices = style.retries = true;
    gateway->own_site = (struct page_site){.style = &style,
                                           .worker = gateway->worker,
                                           .http = gateway->site.http,
                                           .failed = gateway->site.failed,
                                           .is_secure = gateway->is_https};
    /* Never rotated: a form must keep its owner, its token, and its ID when its session ends. */
    wf_hmac(gateway->person_key, wf_bytes_of("own-pages"), gateway->own_site.key);
}

void apply_close(struct gateway *gateway)
{
    while (gateway->own_site.pages.head)
        page_give_up(gateway->own_site.pages.head->data);
    explicit_bzero(gateway->own_site.key, sizeof gateway->own_site.key);
}

/* ---- the cookie, which is named after the association ---- */

static int64_t restored_ms(const struct gateway *gateway)
{
    return wf_config_number(gateway->config, "restored_ms");
}

static bool is_first_key(const struct gateway *gateway, const uint8_t key[static 32])
{
    return sodium_memcmp(key, gateway->person_key, sizeof gateway->person_key) == 0;
}

/* The cookie's seal only says whose forms these are.  What signs someone in is this proof, made with a key on the ring
 * of the sign-in links.  The first key has made the seal already, so its proof is empty. */
static void prove(const struct gateway *gateway, const uint8_t key[static 32],
                  const char *association, struct apply_session *session)
{
    uint8_t digest[32];
    memset(session->proof, 0, sizeof session->proof);
    if (is_first_key(gateway, key))
        return;
    g_autofree char *text =
        g_strdup_printf("session %s %lld %lld %u %s", association, (long long)restored_ms(gateway),
                        (long long)session->until, session->sign_in.number, session->sign_in.email);
    wf_hmac(key, wf_bytes_of(text), digest);
    (void)sodium_bin2hex(session->proof, sizeof session->proof, digest, sizeof digest);
}

static bool is_proven(const struct gateway *gateway, const char *association,
                      const struct apply_session *session)
{
    struct wf_keyring ring = wf_keyring_of(gateway->person_key, WF_KEY_SIGNS);
    struct apply_session expected = *session;
    for (unsigned i = 0; i < ring.count; i++) {
        prove(gateway, ring.keys[i], association, &expected);
        if (sodium_memcmp(expected.proof, session->proof, sizeof expected.proof) == 0)
            return true;
    }
    return false;
}

static void read_cookie(const struct gateway *gateway, const struct wf_http_request *request,
                        const char *association, struct apply_session *session)
{
    char value[1024];
    struct wf_buffer text = {0};
    gsize length = 0;
    g_autofree char *label = g_strconcat("session ", association, NULL);
    if (!page_site_cookie(&gateway->own_site, wf_http_header(request, "Cookie"), association, value,
                          sizeof value))
        return;
    g_autofree guchar *sealed = g_base64_decode(value, &length);
    /* A failure needs no check: no JSON is then parsed, and the session stays empty. */
    (void)wf_unseal(gateway->own_site.key, label, (struct wf_bytes){sealed, length}, &text);
    json_auto_t *cookie = json_loads(wf_buffer_string(&text), 0, NULL);
    (void)g_strlcpy(session->sign_in.email, wf_text_in(cookie, "email"),
                    sizeof session->sign_in.email);
    (void)g_strlcpy(session->chosen, wf_text_in(cookie, "chosen"), sizeof session->chosen);
    (void)g_strlcpy(session->proof, wf_text_in(cookie, "proof"), sizeof session->proof);
    session->sign_in.number = (uint32_t)wf_number_in(cookie, "number");
    if (wf_number_in(cookie, "restored") == restored_ms(gateway))
        session->until = wf_required_number(cookie, "until");
    else
        session->was_restored = wf_required_number(cookie, "until") > restored_ms(gateway);
    if (!is_proven(gateway, association, session))
        session->until = 0;
    wf_buffer_fini(&text);
}

void apply_set_session(const struct visit *visit, const struct apply_session *session)
{
    struct page *page = visit->page;
    struct wf_buffer text = {0}, sealed = {0};
    wf_json_dump(
        page_keep(page, json_pack("{s:s s:s s:s s:I s:I s:I}", "email", session->sign_in.email,
                                  "proof", session->proof, "chosen", session->chosen, "number",
                                  (json_int_t)session->sign_in.number, "until",
                                  (json_int_t)session->until, "restored",
                                  (json_int_t)restored_ms(page->gateway))),
        &text);
    wf_seal(page->web.site->key, page_format(page, "session %s", visit->association->id),
            wf_buffer_bytes(&text), &sealed);
    page_set_cookie(page, visit->association->id,
                    page_own(page, g_base64_encode(sealed.data, sealed.length)), COOKIE_LIFE);
    wf_buffer_fini(&text);
    wf_buffer_fini(&sealed);
}

void apply_choose(const struct visit *visit, const char *person)
{
    struct apply_session session = *visit->page->session;
    (void)g_strlcpy(session.chosen, person, sizeof session.chosen);
    apply_set_session(visit, &session);
}

static void refuse_form(struct page *page)
{
    gateway_show_message(page, 400, TEXT_NOT_SAVED, TEXT_CUT_OFF, NULL);
}

void apply_serve(struct gateway *gateway, const struct wf_http_request *request,
                 const struct http_params *params, page_f *serve)
{
    struct page *page = page_create(&gateway->own_site, serve);
    page->gateway = gateway;
    page->web.params = *params;
    page->client = request->client;
    page->session = calloc(1, sizeof *page->session);
    WF_ASSERT(page->session);
    read_cookie(gateway, request, params->values[0], page->session);
    page->web.owner = page->session->sign_in.email;
    /* A tab before the first pasted cell is an empty column. */
    if (!gateway_read_request(page, request, serve != apply_paste))
        page->web.serve = refuse_form;
    if (page->web.is_post && page_joins_its_twin(page))
        page_free(page);
    else
        page_run(page);
}

void apply_admit_document(struct gateway *gateway, const struct wf_http_request *request,
                          const struct http_params *params, struct wf_http_slot *slot)
{
    struct apply_session session = {0};
    read_cookie(gateway, request, params->values[0], &session);
    if (!session.sign_in.email[0]) {
        slot->share = GATEWAY_APPLICANTS;
        return;
    }
    slot->client = g_str_hash(session.sign_in.email);
    slot->longest_body = request->method == WF_HTTP_POST ? HTTP_UPLOAD_MAX : HTTP_BODY_MAX;
    slot->is_slow = true;
}

/* ---- opening a page ---- */

bool apply_open_site(struct page *page, struct visit *visit)
{
    const struct wf_policy_book *book = page->gateway->policies;
    *visit = (struct visit){.page = page,
                            .association = wf_policy_association(book, page->web.params.values[0]),
                            .model = page_keep(page, json_object())};
    gateway_page_for(page, visit->association);
    if (!visit->association) {
        page_not_found(page);
        return false;
    }
    /* A branding that could not be read has the pages turned off. */
    if (!page->frame.branding->has_own_pages && page->gateway->intake.lost) {
        gateway_show_unread(page);
        return false;
    }
    if (!page->frame.branding->has_own_pages) {
        gateway_show_message(page, 404, TEXT_PAGES_OFF, TEXT_PAGES_OFF_HELP, NULL);
        return false;
    }
    page->frame.quiet = page->frame.is_unlisted = true;
    page->frame.style = "renew.css";
    page->frame.is_own = true;
    visit->today = wf_policy_local_date(book, visit->association, page->web.now);
    visit->edition = wf_policy_edition(visit->association, visit->today);
    visit->url = visit->home = page_format(page, "/my/%s", visit->association->id);
    wf_put_text(visit->model, "home", visit->home);
    wf_put_text(visit->model, "association", visit->association->id);
    return true;
}

void apply_act_as(struct visit *visit, const char *person)
{
    visit->page->actor =
        page_format(visit->page, APPLICANT_ACTOR "%s/%s", visit->association->id, person);
}

/* False while it waits.  Without a session, `people` stays NULL. */
static bool ask_session(struct visit *visit)
{
    struct page *page = visit->page;
    struct apply_session *session = page->session;
    if (session->until <= page->web.began)
        return true;
    json_t *answer = page_ask(page, WF_MESSAGE_SESSION_ASKED, "intake",
                              json_pack("{s:s s:I}", "email", session->sign_in.email, "number",
                                        (json_int_t)session->sign_in.number));
    visit->records = json_object_get(answer, "people");
    if (visit->records)
        visit->people = page_keep(page, THOSE_IN(one, visit->records, wf_flag_in(one, "has_case")));
    /* Others may have made a record that has no case, so it is the visitor's only once they have said so. */
    visit->person = wf_array_find(visit->records, "id", session->chosen);
    if (!visit->person && json_array_size(visit->people) == 1)
        visit->person = json_array_get(visit->people, 0);
    session->person = wf_text_in(visit->person, "id");
    if (visit->person)
        apply_act_as(visit, session->person);
    return answer != NULL;
}

/* Whether the form came from one of our own pages: no other site sent it, and it has a valid token. */
static bool is_ours(struct page *page)
{
    return !page->web.is_from_elsewhere && page_has_token(page, &(wf_time){0});
}

/* Answers a request that has no session.  One of our forms comes back whole, to be sent again after signing in, and
 * one without a valid token is refused.  Anything else leads to the sign-in page; a GET leaves its address in the
 * cookie "next". */
static void ask_to_sign_in(struct visit *visit)
{
    struct page *page = visit->page;
    if (page->web.has_form && !page->web.is_from_elsewhere && !is_ours(page)) {
        gateway_show_message(page, 401, TEXT_NOT_SAVED, TEXT_SIGNED_OUT_SINCE, NULL);
        return;
    }
    if (page->web.has_form && is_ours(page)) {
        wf_put_text(visit->model, "carried", page_carry_form(page));
        page_show_status(page, 401, "apply_again.html", TEXT_SIGN_IN, json_incref(visit->model));
        return;
    }
    page_done(page, page_format(page, "%s/sign-in", visit->home), NULL);
    if (!page->web.has_form)
        page_set_cookie(
            page, "next",
            page_own(page,
                     g_uri_escape_string(
                         page_format(page, "%s?%s", page->web.path, page->web.query), NULL, false)),
            WF_DAY);
}

bool apply_open(struct page *page, struct visit *visit)
{
    if (!apply_open_site(page, visit) || !ask_session(visit))
        return false;
    if (!visit->people) {
        ask_to_sign_in(visit);
        return false;
    }
    if (page->web.has_form && !is_ours(page)) {
        gateway_show_message(page, 403, TEXT_NOT_SAVED, TEXT_FORM_OLD, NULL);
        return false;
    }
    if (!visit->person && json_array_size(visit->people) > 1 && page->web.serve != apply_home) {
        page_done(page, visit->home, NULL);
        return false;
    }
    if (page->web.is_post)
        (void)gateway_allows(page, LIMIT_FORMS, page->session->sign_in.email, 1);
    wf_put_flag(visit->model, "has_new_language",
                visit->person && gateway_share_language(page, visit->person));
    wf_put_text(visit->model, "signed_in_as", page->session->sign_in.email);
    wf_put_text(visit->model, "own_name", wf_text_in(visit->person, "name"));
    return true;
}

/* ---- the link ---- */

static const char *watcher_of(const struct visit *visit, const char *email)
{
    struct page *page = visit->page;
    return page_format(page, "intake/watcher/%s",
                       page_own(page, wf_sign_in_watcher(page->gateway->person_key,
                                                         visit->association->id, email)));
}

/* The watcher aggregate of an address survives a person's erasure, so the act is sent without an
 * actor, to keep their ID out of its journal. */
static bool send_to_watcher(struct visit *visit, enum wf_message message, const char *email,
                            const ProtobufCMessage *payload)
{
    const char *actor = visit->page->actor;
    visit->page->actor = "";
    bool is_saved = apply_act(
        visit,
        (struct page_call){.message = message, .to = watcher_of(visit, email), .payload = payload});
    visit->page->actor = actor;
    return is_saved;
}

/* The page that sent the visitor to sign in, or "". */
static const char *page_wanted(const struct visit *visit)
{
    struct page *page = visit->page;
    const char *next = page_own(page, g_uri_unescape_string(page_cookie(page, "next"), NULL));
    return next && g_str_has_prefix(next, page_format(page, "%s/", visit->home)) ? next : "";
}

static const char *if_offered(const struct visit *visit, const char *category)
{
    const json_t *offered = page_keep(visit->page, apply_categories(visit));
    return wf_array_find(offered, "value", category) ? category : "";
}

/* It goes into the link, which may be opened in a browser that lacks our cookie. */
static const char *category_wanted(const struct visit *visit)
{
    const char *query = strstr(page_wanted(visit), "/start?");
    json_auto_t *fields = json_object();
    (void)page_fields_read(fields, wf_bytes_of(query ? query + strlen("/start?") : ""), true);
    const char *code = json_string_value(json_array_get(json_object_get(fields, "category"), 0));
    return if_offered(visit, page_format(visit->page, "%s", code ? code : ""));
}

static Endorse__V1__WatchAsked link_for(const struct visit *visit, const char *email)
{
    Endorse__V1__WatchAsked asked = ENDORSE__V1__WATCH_ASKED__INIT;
    asked.association = visit->association->id;
    asked.language = wf_language_known(visit->page->web.locale);
    asked.email = email;
    asked.category = category_wanted(visit);
    return asked;
}

bool apply_mail_link(struct visit *visit, const char *email, const char *move)
{
    struct page *page = visit->page;
    Endorse__V1__WatchAsked asked = link_for(visit, email);
    asked.entry = move;
    return !page_has_problems(page) &&
           (gateway_take_link(page, email) ||
            gateway_allows(page, LIMIT_RESERVE, page->session->sign_in.email, 1)) &&
           send_to_watcher(visit, WF_MESSAGE_SIGN_IN_WANTED, email, &asked.base);
}

/* Whether someone with this address has an application or an endorsement, or is kept by a portal.  A record
 * alone is not enough, because anyone can have one made by naming the address as a rater's. */
static bool is_known(struct page *page, const char *email)
{
    const json_t *people = json_object_get(
        page_ask(page, WF_MESSAGE_SESSION_ASKED, "intake",
                 json_pack("{s:s s:I}", "email", email, "number", (json_int_t)UINT32_MAX)),
        "people");
    return ANY_IN(one, people, wf_flag_in(one, "has_case") || wf_flag_in(one, "is_portals"));
}

/* Mails a sign-in link.  Once a limit is reached, only a known address still gets one, from LIMIT_RESERVE.  The page
 * then looks the same whether or not a link was sent, so that it does not reveal which addresses we know. */
static void send_link(struct visit *visit, const char *email)
{
    struct page *page = visit->page;
    Endorse__V1__WatchAsked asked = link_for(visit, email);
    if (page_has_problems(page))
        return;
    if (page_mail_is_scarce(page, &page->gateway->mails_per_day))
        gateway_hit(page, LIMIT_LINKS);
    if (page_is_waiting(page))
        return;
    wf_put_text(visit->model, "mail_delay", page_mail_delay(page, PAGE_PUBLIC_LINK));
    if (gateway_take_link(page, email)) {
        wf_put_flag(visit->model, "is_sent", apply_mail_link(visit, email, ""));
        return;
    }
    if (is_known(page, email) && gateway_take(page, LIMIT_FORMS, NULL, 1) &&
        gateway_take(page, LIMIT_RESERVE, email, 1) &&
        page_side_act(page, &(struct page_call){.message = WF_MESSAGE_SIGN_IN_WANTED,
                                                .to = watcher_of(visit, email),
                                                .payload = &asked.base})
                ->reply == WF_REPLY_REFUSED)
        gateway_give_back(page);
    page_show_status(page, 429, "links_limited.html", TEXT_SIGN_IN, json_incref(visit->model));
}

void apply_sign_in(struct page *page)
{
    struct visit visit;
    if (!apply_open_site(page, &visit))
        return;
    page->frame.quiet = false;
    if (page->web.is_post)
        send_link(&visit, page_address_field(page, "email"));
    wf_put_flag(visit.model, "was_restored", page->session->was_restored);
    wf_put_flag(visit.model, "is_out", page_field(page, "out")[0]);
    wf_put_flag(visit.model, "shows_mailbox", page->frame.local && page->frame.sandbox);
    apply_show(&visit, "apply_sign_in.html", TEXT_SIGN_IN);
}

static void let_in(struct visit *visit, const struct wf_sign_in *sign_in, const char *mover)
{
    struct page *page = visit->page;
    struct apply_session session = {.sign_in = *sign_in, .until = page->web.began + SESSION_LIFE};
    const char *next = mover[0] ? "" : page_wanted(visit),
               *category = if_offered(visit, page_field(page, "category"));
    if (!next[0] && category[0])
        next = page_format(page, "%s/start?category=%s", visit->home, category);
    (void)g_strlcpy(session.chosen, mover, sizeof session.chosen);
    prove(page->gateway, wf_keyring_newest(page->gateway->person_key, WF_KEY_SIGNS),
          visit->association->id, &session);
    page_done(page, next[0] ? next : visit->home, NULL);
    apply_set_session(visit, &session);
    page_set_cookie(page, "next", "", 0);
}

static bool open_link(const struct visit *visit, struct wf_sign_in *sign_in)
{
    const struct gateway *gateway = visit->page->gateway;
    return wf_sign_in_open(restored_ms(gateway), gateway->person_key, visit->association->id,
                           page_field(visit->page, "key"), sign_in);
}

/* Whether a restore or a retirement has ever ended links.  The first key is the oldest, so it is retired first. */
static bool has_ended_links(const struct gateway *gateway)
{
    struct wf_keyring ring = wf_keyring_of(gateway->person_key, WF_KEY_SIGNS);
    return restored_ms(gateway) || !is_first_key(gateway, ring.keys[ring.count - 1]);
}

/* Whose address the link changes; "" if it only signs in, as at a second click.  NULL: not yet. */
static const char *mover_of(struct page *page, const struct wf_sign_in *sign_in)
{
    if (!sign_in->move[0])
        return "";
    const json_t *answer =
        page_ask(page, WF_MESSAGE_SESSION_ASKED, "intake",
                 json_pack("{s:s s:s}", "email", sign_in->email, "move", sign_in->move));
    if (answer && !json_object_get(answer, "mover") && !wf_flag_in(answer, "is_in_use"))
        page_problem(page, "email", TEXT_MOVE_OVER);
    return answer ? wf_text_in(answer, "mover") : NULL;
}

/* Opening the link changes nothing, because mail scanners open it too. */
void apply_enter(struct page *page)
{
    Endorse__V1__WatchNamed named = ENDORSE__V1__WATCH_NAMED__INIT;
    struct wf_sign_in sign_in;
    struct visit visit;
    if (!apply_open_site(page, &visit) || !ask_session(&visit))
        return;
    if (!open_link(&visit, &sign_in)) {
        page_problem(page, "email",
                     has_ended_links(page->gateway) ? TEXT_LINK_CUT_OR_OLD : TEXT_LINK_CUT);
        page_show_status(page, 404, "apply_sign_in.html", TEXT_SIGN_IN, json_incref(visit.model));
        return;
    }
    const char *mover = mover_of(page, &sign_in);
    if (!mover)
        return;
    if (mover[0])
        apply_act_as(&visit, mover);
    named.number = sign_in.number;
    if (page->web.is_post && is_ours(page) &&
        send_to_watcher(&visit, WF_MESSAGE_SIGNED_IN, sign_in.email, &named.base) &&
        (!mover[0] ||
         apply_act(&visit, (struct page_call){.message = WF_MESSAGE_PERSON_ADDRESS_CHANGED,
                                              .to = page_format(page, "intake/person/%s", mover),
                                              .data = json_pack("{s:s}", "email", sign_in.email)})))
        let_in(&visit, &sign_in, mover);
    /* The new address would sign in to nothing, so the form for another link does not offer it. */
    wf_put_text(visit.model, "typed_email",
                sign_in.move[0] && page_has_problems(page) ? "" : sign_in.email);
    wf_put_flag(visit.model, "moves", mover[0]);
    apply_show(&visit, page_has_problems(page) ? "apply_sign_in.html" : "apply_enter.html",
               TEXT_SIGN_IN);
}

void apply_sign_out(struct page *page)
{
    Endorse__V1__WatchNamed named = ENDORSE__V1__WATCH_NAMED__INIT;
    struct visit visit;
    if (!apply_open_site(page, &visit) || !ask_session(&visit))
        return;
    if (visit.people && !is_ours(page)) {
        gateway_show_message(page, 403, TEXT_NOT_SAVED, TEXT_FORM_OLD, NULL);
    } else if (!visit.people || send_to_watcher(&visit, WF_MESSAGE_SIGNED_OUT,
                                                page->session->sign_in.email, &named.base)) {
        page_done(page, page_format(page, "%s/sign-in?out=yes", visit.home), NULL);
        page_set_cookie(page, visit.association->id, "", 0);
    }
}
