/* GET /v1/sandbox/mail: the emails of a portal's own cases.  Each email names its case, and intake says whose
 * that is.  See SPEC.md, "Sandbox mail, clock, and scores". */

#include "api.h"
#include "sandbox_mailbox.h"

#include "wf_email.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <string.h>

#include "developer_texts.def"

enum { FILES_PER_TURN = 64, SEARCH_COST = 10, SEARCHES_AT_ONCE = 8 };

/* How far a search has come. */
struct search {
    char **keys, **at; /* NULL until the mailbox has been listed */
    const char *last_shown;
    json_t *shown;
};

static void release(void *stashed)
{
    struct search *search = stashed;
    g_strfreev(search->keys);
    json_decref(search->shown);
    g_free(search);
}

static const struct page_answer *ask_owner(struct page *page, struct mail_case *its_case)
{
    Endorse__V1__OwnerAsked asked = ENDORSE__V1__OWNER_ASKED__INIT;
    asked.portal = page->portal_slot->id;
    asked.association = its_case->association;
    api_act_as_portal(page);
    return page_query(page,
                      &(struct page_call){.message = its_case->association[0]
                                                         ? WF_MESSAGE_PERSON_OWNER_ASKED
                                                         : WF_MESSAGE_APPLICATION_OWNER_ASKED,
                                          .to = page_format(page, "intake/%s", its_case->subject),
                                          .payload = &asked.base,
                                          .is_optional = true});
}

/* True if the email passes the filters "after", "case", and "to".  It then has filled `mail` and `its_case`. */
static bool matches_query(struct page *page, const char *key, struct mail *mail,
                          struct mail_case *its_case)
{
    const char *after = api_parameter(page, "after"), *subject = api_parameter(page, "case");
    g_autofree char *to = g_strdup(api_parameter(page, "to"));
    if (to) /* a "+" that was not escaped; addresses have no spaces */
        (void)g_strdelimit(to, " ", '+');
    return (!after || strcmp(key, after) < 0) &&
           gateway_mail_read(page->gateway, key + MAIL_KEY_DIGITS + 1, mail, NULL) &&
           mail_case_of(mail, its_case) && (!subject || strcmp(subject, its_case->subject) == 0) &&
           (!to || wf_email_is_same(to, mail->to));
}

static void add_mail(struct page *page, struct search *search, struct mail *mail,
                     const struct mail_case *its_case)
{
    struct wf_buffer body = {0};
    if (gateway_mail_read(page->gateway, *search->at + MAIL_KEY_DIGITS + 1, mail, &body))
        wf_append(search->shown, mail_json(mail, its_case, wf_buffer_bytes(&body)));
    search->last_shown = *search->at;
    wf_buffer_fini(&body);
}

static void send_mails(struct page *page, const struct search *search, const char *next)
{
    json_t *list = json_pack("{s:O}", "mails", search->shown);
    api_put_next(list, next);
    api_send(page, 200, list);
}

/* Looks at the next FILES_PER_TURN emails, and keeps those that intake says are the portal's.  It answers at the end
 * of the mailbox, or when it finds one more than `limit`.  The cursor is always one of the portal's own emails, so
 * it reveals nothing about the others. */
static void continue_search(struct page *page, struct search *search, size_t limit)
{
    struct mail mail = {0};
    struct mail_case its_case;
    for (unsigned files = 0; *search->at && files < FILES_PER_TURN; files++, search->at++) {
        const struct page_answer *owner =
            matches_query(page, *search->at, &mail, &its_case) ? ask_owner(page, &its_case) : NULL;
        if (owner && (!owner->has_come || owner->reply == WF_REPLY_BUSY)) {
            (void)api_busy(page, 503, WF_SECOND, NULL);
            return;
        }
        if (!owner || !owner->is_ok)
            continue;
        if (json_array_size(search->shown) == limit) {
            send_mails(page, search, search->last_shown);
            return;
        }
        add_mail(page, search, &mail, &its_case);
    }
    if (*search->at)
        page_pause(page, 0);
    else
        send_mails(page, search, NULL);
}

static void on_keys(void *page, char **keys)
{
    struct search *search = page_stashed(page);
    search->at = search->keys = keys;
    page_pause(page, 0);
}

static bool is_case(const char *text)
{
    return (g_str_has_prefix(text, "application/") || g_str_has_prefix(text, "person/")) &&
           wf_id_is_valid(strchr(text, '/') + 1);
}

static bool is_answerable(struct page *page)
{
    const char *subject = api_parameter(page, "case"), *after = api_parameter(page, "after");
    if (!page->gateway->sandbox_mail)
        return api_refuse(page, 403, TEXT_SANDBOX_SENDS_MAIL, NULL, "mail-not-kept");
    if (subject && !is_case(subject))
        return api_refuse(page, 400, TEXT_SANDBOX_CASE, "case", "invalid");
    return !after || strspn(after, "0123456789") == MAIL_KEY_DIGITS ||
           api_refuse(page, 400, TEXT_CURSOR_WRONG, "after", "invalid");
}

void serve_portal_mail(struct page *page)
{
    struct search *search = page_stashed(page);
    int64_t limit = 0;
    if (!api_in_sandbox(page) || !api_query_only(page, "case to after limit") ||
        !api_limit(page, &limit) || !is_answerable(page) ||
        !api_admit(page, SEARCH_COST, SEARCHES_AT_ONCE, NULL))
        return;
    if (search) {
        continue_search(page, search, (size_t)limit);
    } else if (gateway_mail_keys(page->gateway, on_keys, page)) {
        page_stash(page, g_memdup2(&(struct search){.shown = json_array()}, sizeof *search),
                   release);
        page_pause(page, WF_NEVER);
    } else {
        (void)api_busy(page, 503, WF_SECOND, NULL);
    }
}
