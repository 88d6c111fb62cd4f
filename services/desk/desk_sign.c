/* Signing in by a link, signing out, and the reader's list.  See SPEC.md, "Sign-in" and "Pages". */
#include "desk.h"

#include "page_mail.h"
#include "wf_restored.h"
#include "wf_validate.h"

static const struct page_answer *send_to_reader(struct page *page, const char *name,
                                                struct page_call call)
{
    char account[WF_ID_MAX + 1];
    desk_account_of(name, account);
    return desk_act(page, &desk_reader_machine, account, call);
}

/* ---- pages of a link ---- */

/* Only a well-formed token is echoed into a form's address. */
static void show_link(struct page *page, bool is_good)
{
    unsigned partition = 0;
    const char *token = wf_link_partition(page->id, &partition) ? page->id : "none";
    page_show_status(
        page, is_good ? 200 : 404, is_good ? "sign_in.html" : "dead_link.html",
        is_good ? TEXT_TITLE_SIGN_IN : TEXT_TITLE_DEAD_LINK,
        json_pack("{s:s, s:s}", "token", token, "form", desk_first_form_make(page, false)));
}

/* False: the link is dead or the store did not answer, and the page says so. */
static bool open_link(struct page *page, struct wf_link *link)
{
    struct desk_reader_state state;
    struct wf_error error = {0};
    char account[WF_ID_MAX + 1];
    if (wf_restored_link_open(page->desk->restored_ms, page->desk->link_key, page->id, link)) {
        desk_account_of(link->id, account);
        if (desk_reader_load(page->desk, account, &state, &error)) {
            desk_show_again(page);
            return false;
        }
        if (desk_reader_link_is_good(&state, link->generation, link->request, page->web.now))
            return true;
    }
    show_link(page, false);
    return false;
}

void serve_sign_in(struct page *page)
{
    struct wf_link link;
    if (open_link(page, &link))
        show_link(page, true);
}

static void sign_in(struct page *page)
{
    struct wf_link link;
    uint8_t sha256[32];
    Endorse__V1__ReaderSignedIn message = ENDORSE__V1__READER_SIGNED_IN__INIT;
    if (!desk_first_form_is_ours(page)) {
        desk_show_denied(page);
    } else if (open_link(page, &link)) {
        desk_session_make(page, link.id, sha256);
        message.until_day = link.request;
        message.link = link.generation;
        message.session_sha256 = (ProtobufCBinaryData){.data = sha256, .len = sizeof sha256};
        page->sent = send_to_reader(
            page, link.id,
            (struct page_call){.message = WF_MESSAGE_READER_SIGNED_IN, .payload = &message.base});
    }
}

void serve_sign_in_post(struct page *page)
{
    const struct page_answer *answer = desk_once(page, sign_in);
    if (!answer)
        return;
    if (answer->is_ok) {
        desk_session_set(page, page->new_session);
        page_done(page, "/", NULL);
    } else if (answer->reply == WF_REPLY_BUSY) {
        desk_show_again(page);
    } else {
        show_link(page, false);
    }
}

/* ---- a new link: the same answer, whoever asks ---- */

/* Does not wait for the result: the answer must not reveal whether the reader is real. */
static void ask_for_link(struct page *page, const char *reader)
{
    Endorse__V1__ReaderLinkAsked message = ENDORSE__V1__READER_LINK_ASKED__INIT;
    (void)send_to_reader(page, reader,
                         (struct page_call){.message = WF_MESSAGE_READER_LINK_ASKED,
                                            .payload = &message.base,
                                            .is_unwatched = true});
}

static void show_link_sent(struct page *page, const char *text)
{
    const char *delay = page_mail_delay(page, PAGE_STAFF_LINK);
    desk_show_message(
        page, 200,
        (struct desk_message){.title = TEXT_TITLE_NEW_LINK,
                              .heading = TEXT_NEW_LINK_HEADING,
                              .first = text,
                              .second = page_format(page, "%s %s", TEXT_NEW_LINK_RARE,
                                                    delay[0] ? delay : TEXT_NEW_LINK_WAIT)});
}

static void show_welcome(struct page *page, unsigned status, const char *email, const char *problem)
{
    if (problem)
        page_problem(page, "email", problem);
    page_show_status(page, status, "welcome.html",
                     page_has_problems(page) ? TEXT_TITLE_PROBLEM : TEXT_TITLE_WELCOME,
                     json_pack("{s:s, s:s, s:b}", "form", desk_first_form_make(page, true), "email",
                               email, "was_restored", desk_session_was_restored(page)));
}

void serve_link_post(struct page *page)
{
    struct wf_link link;
    if (!desk_first_form_is_ours(page)) {
        desk_show_denied(page);
        return;
    }
    if (wf_restored_link_open(page->desk->restored_ms, page->desk->link_key, page->id, &link)) {
        ask_for_link(page, link.id);
    } else if (page->desk->restored_ms) { /* a real reader would wait in vain for a new link */
        show_welcome(page, 200, "", TEXT_LINK_TOO_OLD);
        return;
    }
    show_link_sent(page, TEXT_NEW_LINK);
}

/* ---- a new link by email address ---- */

/* Rate limit: each visitor gets a burst of 20 lookups, then 20 a minute.  If two visitors hash to
 * the same row, the row is reset, so that neither is charged for the other. */
static bool may_look_up(struct desk *desk, uint64_t client)
{
    struct desk_asker *asker = &desk->askers[client % DESK_ASKERS];
    if (asker->client != client)
        *asker = (struct desk_asker){.client = client};
    wf_time now = desk->service.clock->monotonic(desk->service.clock);
    wf_time paid_until = MAX(asker->paid_until, now) + 3 * WF_SECOND;
    if (paid_until > now + WF_MINUTE)
        return false;
    asker->paid_until = paid_until;
    return true;
}

static void look_up(struct page *page)
{
    Endorse__V1__AccountsAsked question = ENDORSE__V1__ACCOUNTS_ASKED__INIT;
    const char *email = page_address_field(page, "email");
    question.email = email;
    struct page_call call = desk_call_intake(page, WF_MESSAGE_ACCOUNTS_ASKED, NULL, &question.base);
    if (!desk_first_form_is_ours(page))
        show_welcome(page, 403, email, TEXT_ADDRESS_AGAIN);
    else if (page_has_problems(page))
        show_welcome(page, 422, email, NULL);
    else if (!may_look_up(page->desk, page->client))
        show_welcome(page, 429, email, TEXT_ADDRESS_BUSY);
    else
        page->sent = page_query(page, &call);
}

void serve_address_post(struct page *page)
{
    const struct page_answer *answer = desk_once(page, look_up);
    if (!answer)
        return;
    const Endorse__V1__AccountsFound *found =
        page_unpack(answer, &endorse__v1__accounts_found__descriptor);
    if (!found) {
        desk_show_again(page);
        return;
    }
    for (size_t i = 0; i < found->n_accounts; i++)
        ask_for_link(page, found->accounts[i]);
    show_link_sent(page, TEXT_NEW_LINK_BY_ADDRESS);
}

/* ---- signing out ---- */

static void sign_out(struct page *page)
{
    Endorse__V1__ReaderSignedOut message = ENDORSE__V1__READER_SIGNED_OUT__INIT;
    message.session_sha256 =
        (ProtobufCBinaryData){.data = page->session_sha256, .len = sizeof page->session_sha256};
    const struct page_answer *answer = send_to_reader(
        page, page->reader,
        (struct page_call){.message = WF_MESSAGE_READER_SIGNED_OUT, .payload = &message.base});
    if (answer->reply == WF_REPLY_BUSY) {
        desk_show_again(page);
    } else if (answer->has_come) {
        desk_session_set(page, "");
        page_done(page, "/", NULL);
    }
}

void serve_sign_out(struct page *page)
{
    if (desk_visit(page) == DESK_UNKNOWN)
        desk_show_again(page);
    else if (page->visitor == DESK_STRANGER)
        page_done(page, "/", NULL);
    else if (!desk_form_is_ours(page))
        desk_show_denied(page);
    else
        sign_out(page);
}

/* ---- the reader's list ---- */

void serve_front(struct page *page)
{
    if (desk_visit(page) == DESK_UNKNOWN) {
        desk_show_again(page);
    } else if (page->visitor == DESK_STRANGER) {
        show_welcome(page, 200, "", NULL);
    } else if (page->pass[0]) {
        serve_checks(page);
    } else {
        struct desk_summary summaries[DESK_READER_SEATS_MAX] = {0};
        desk_seats_summarize(page, summaries);
        json_t *model = desk_list_model(&page->state, summaries, page->csrf);
        wf_put_flag(model, "has_practice",
                    wf_config_number(page->desk->config, "calibration_percent") > 0);
        page->is_home = true;
        page_show(page, "list.html", TEXT_TITLE_LIST, model);
    }
}
