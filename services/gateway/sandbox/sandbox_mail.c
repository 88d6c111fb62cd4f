/* GET /v1/sandbox/mail: the emails of a portal's own cases.  Each email names its case, and intake says whose
 * that is.  GATEWAY 6. */

#include "api_call.h"
#include "sandbox_mailbox.h"
#include "wf_say.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <string.h>

#include "developer_texts.def"

enum { FILES_PER_TURN = 64, SEARCH_COST = 10, SEARCHES_AT_ONCE = 8 };

struct search {
    struct gateway_call call;
    char *subject, *to, *after; /* from the query; NULL: any */
    size_t limit;
    char **keys, **at;
    const char *last_shown;
    struct mail mail; /* the one at `at` */
    json_t *is_own;   /* intake's answers so far, by mail.asker */
    json_t *shown;
};

static void release(struct gateway_call *call)
{
    struct search *search = (struct search *)call;
    g_free(search->subject);
    g_free(search->to);
    g_free(search->after);
    g_strfreev(search->keys);
    json_decref(search->is_own);
    json_decref(search->shown);
}
static const struct gateway_call_kind searching = {sizeof(struct search), SEARCH_COST, release};

static void go_on(struct gateway_call *call);

static void on_owner(void *context, const struct wf_outcome *outcome)
{
    struct search *search = context;
    if (outcome->reply == WF_REPLY_BUSY) {
        gateway_call_busy(&search->call, 503, NULL);
        return;
    }
    wf_put_flag(search->is_own, search->mail.asker, outcome->reply == WF_REPLY_OK);
    go_on(&search->call);
}

static void ask_owner(struct search *search, struct mail_case *its_case)
{
    Endorse__V1__OwnerAsked asked = ENDORSE__V1__OWNER_ASKED__INIT;
    enum wf_message message = its_case->association[0] ? WF_MESSAGE_PERSON_OWNER_ASKED
                                                       : WF_MESSAGE_APPLICATION_OWNER_ASKED;
    char *to = g_strconcat("intake/", its_case->subject, NULL);
    asked.portal = search->call.place->id;
    asked.association = its_case->association;
    gateway_call_ask(&search->call, message, to, 0, &asked.base, on_owner);
    g_free(to);
}

static bool read_current(struct search *search, struct wf_buffer *body)
{
    return gateway_mail_read(search->call.gateway, *search->at + MAIL_KEY_DIGITS + 1, &search->mail,
                             body);
}

static bool is_wanted(struct search *search, struct mail_case *its_case)
{
    return (!search->after || strcmp(*search->at, search->after) < 0) &&
           read_current(search, NULL) && mail_case_of(&search->mail, its_case) &&
           (!search->subject || strcmp(search->subject, its_case->subject) == 0) &&
           (!search->to || g_ascii_strcasecmp(search->to, search->mail.to) == 0);
}

static void show_current(struct search *search, const struct mail_case *its_case)
{
    struct wf_buffer body = {0};
    if (read_current(search, &body))
        (void)json_array_append_new(search->shown,
                                    mail_json(&search->mail, its_case, wf_buffer_bytes(&body)));
    search->last_shown = *search->at;
    wf_buffer_fini(&body);
}

/* The cursor is always one of the portal's own emails, so it tells nothing about the others. */
static void go_on(struct gateway_call *call)
{
    struct search *search = (struct search *)call;
    struct mail_case its_case;
    for (unsigned files = 0; *search->at; files++, search->at++) {
        if (files == FILES_PER_TURN) {
            gateway_call_later(call, 0, go_on);
            return;
        }
        if (!is_wanted(search, &its_case))
            continue;
        const json_t *is_own = json_object_get(search->is_own, search->mail.asker);
        if (!is_own) {
            ask_owner(search, &its_case);
            return;
        }
        if (json_is_false(is_own))
            continue;
        if (json_array_size(search->shown) == search->limit)
            break;
        show_current(search, &its_case);
    }
    json_t *page = json_pack("{s:O}", "mails", search->shown);
    gateway_page_next(page, *search->at ? search->last_shown : NULL);
    gateway_call_answer(call, 200, page);
}

static void on_keys(void *context, char **keys)
{
    struct search *search = context;
    search->at = search->keys = keys;
    gateway_call_later(&search->call, 0, go_on);
}

static bool is_case(const char *text)
{
    return (g_str_has_prefix(text, "application/") || g_str_has_prefix(text, "person/")) &&
           wf_id_is_valid(strchr(text, '/') + 1);
}

static void begin(struct search *search, const struct http_form *query, size_t limit)
{
    struct gateway_call *call = &search->call;
    search->subject = g_strdup(http_form_value(query, "case"));
    search->to = g_strdup(http_form_value(query, "to"));
    search->after = g_strdup(http_form_value(query, "after"));
    search->limit = limit;
    search->is_own = json_object();
    search->shown = json_array();
    if (search->to) /* a "+" that was not escaped; addresses have no spaces */
        (void)g_strdelimit(search->to, " ", '+');
    if (!call->gateway->sandbox_mail)
        gateway_call_refuse(call, 403, TEXT_SANDBOX_SENDS_MAIL, NULL, "mail-not-kept");
    else if (search->subject && !is_case(search->subject))
        gateway_call_refuse(call, 400, TEXT_SANDBOX_CASE, "case", "invalid");
    else if (search->after && strspn(search->after, "0123456789") != MAIL_KEY_DIGITS)
        gateway_call_refuse(call, 400, TEXT_CURSOR_WRONG, "after", "invalid");
    else if (gateway_call_count(call) > SEARCHES_AT_ONCE)
        gateway_call_busy(call, 429, NULL);
    else if (!gateway_mail_keys(call->gateway, on_keys, search))
        gateway_call_busy(call, 503, NULL);
}

void serve_portal_mail(void *context, const struct wf_http_request *request,
                       const struct http_params *params)
{
    struct http_form query;
    struct search *search = NULL;
    int64_t limit = 0;
    (void)params;
    if (!gateway_is_sandbox(context, request) ||
        !gateway_query_only(context, request, &query, "case to after limit"))
        return;
    if (gateway_query_limit(context, request, &query, &limit))
        search = gateway_call_begin(context, request, &searching);
    if (search)
        begin(search, &query, (size_t)limit);
    http_form_fini(&query);
}
