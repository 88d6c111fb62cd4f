/* The routes under /rate/<token>, where a rater fills in a reference rating.  The token is the rater's only
 * credential.  Every route calls serve() with what the rater wants (enum rate_want).  look() asks endorse-reference,
 * the owner of the request, what the link opens; then a page is shown, or an act begins, saves, submits, or declines
 * the rating.  If the request changed between the look and the act, serve() looks again.  rate_visit.c draws the
 * replies.  See SPEC.md, "Raters". */

#include "rate_visit.h"
#include "wf_arena.h"
#include "wf_seal.h"
#include "wf_wipe.h"

#include <glib.h>
#include <sodium.h>
#include <string.h>
#include <strings.h>

#include "limit_texts.def"
#include "rate_texts.def"

enum { KEY_TEXT = 33, REASON_MAX = 1000, LOOKS_MAX = 4 };

/* ---- asking the owner ---- */

static void write_digest(struct wf_bytes bytes, char *digits, size_t size)
{
    uint8_t digest[32];
    wf_sha256(bytes, digest);
    (void)sodium_bin2hex(digits, size, digest, size / 2);
}

/* The idempotency key is a hash of the content, so a double click is one act.  The content includes
 * the draft that the answers were based on, so changing back to earlier answers is a new act. */
static const char *act_key(struct page *page, enum wf_message message,
                           const ProtobufCMessage *payload)
{
    char key[KEY_TEXT];
    struct wf_buffer text = {0};
    wf_buffer_format(&text, "%s\n", wf_message_row(message)->type);
    wf_pack(payload, &text);
    write_digest(wf_buffer_bytes(&text), key, KEY_TEXT);
    wf_buffer_wipe(&text);
    return page_format(page, "%s", key);
}

static struct page_call call_of(const struct rate_visit *visit, enum wf_message message,
                                const ProtobufCMessage *payload)
{
    struct page_call call = {.message = message,
                             .to = wf_service_name(WF_REFERENCE),
                             .payload = payload,
                             .number = visit->looks,
                             .is_optional = true};
    WF_ASSERT(wf_link_partition(visit->token, &call.instance));
    return call;
}

/* ---- acts ---- */

static char *language_of(const struct rate_visit *visit)
{
    return (char *)wf_language_known(visit->page->web.locale);
}

static void send_decline_page(struct rate_visit *visit, unsigned status, const char *problem)
{
    rate_send_page(visit, status, "rate_decline.html",
                   rate_decline_model(&visit->view, page_field(visit->page, "reason"), problem));
}

static void send_taken(struct rate_visit *visit)
{
    if (visit->want == WANT_BEGIN || visit->want == WANT_LINK) {
        page_done(visit->page, visit->path, NULL);
    } else if (visit->want == WANT_DECLINE || visit->is_final) {
        visit->page->gateway->counters[GATEWAY_RATINGS_SENT]++;
        rate_send_farewell(visit, visit->is_final ? "thanks" : "declined");
    } else {
        rate_send_saved(visit);
    }
}

static void send_not_taken(struct rate_visit *visit, unsigned status, const char *why)
{
    if (visit->want == WANT_BEGIN)
        rate_send_page(visit, status, "rate_intro.html", rate_intro_model(&visit->view, why));
    else if (visit->want == WANT_LINK)
        rate_send_door(visit, TEXT_LINK_NOT_SENT);
    else if (visit->want == WANT_DECLINE)
        send_decline_page(visit, status, why);
    else
        rate_send_unsaved(visit, status, why);
}

static void act(struct rate_visit *visit, enum wf_message message, const ProtobufCMessage *payload)
{
    /* These refusals mean that the request changed after we read it, so the caller reads it
     * again. */
    static const char *const overtaken[] = {"draft-changed", "link-not-valid", "link-just-sent",
                                            NULL};
    struct page_call call = call_of(visit, message, payload);
    if (message != WF_MESSAGE_RATING_LINK_RENEWED) /* each wish for a link is a new act */
        call.key = act_key(visit->page, message, payload);
    visit->page->actor = "rater";
    const struct page_answer *answer = page_act(visit->page, &call);
    if (!answer->has_come || g_strv_contains(overtaken, answer->reason))
        return;
    if (answer->is_ok)
        send_taken(visit);
    else if (answer->reply == WF_REPLY_BUSY)
        send_not_taken(visit, 503, TEXT_NOT_SAVED);
    else
        send_not_taken(visit, 422, answer->text);
}

static void act_on_link(struct rate_visit *visit, enum wf_message type)
{
    Endorse__V1__RatingBegin message = ENDORSE__V1__RATING_BEGIN__INIT;
    message.token = visit->token;
    message.language = language_of(visit);
    act(visit, type, &message.base);
}

static void decline(struct rate_visit *visit)
{
    Endorse__V1__RatingDecline message = ENDORSE__V1__RATING_DECLINE__INIT;
    message.token = visit->token;
    message.reason = page_field(visit->page, "reason");
    if (strlen(message.reason) > REASON_MAX)
        send_decline_page(visit, 422, TEXT_REASON_TOO_LONG);
    else
        act(visit, WF_MESSAGE_RATING_DECLINED, &message.base);
}

/* True if the post needs no act: the rating is begun, the draft has all of these answers, and, for a final rating,
 * they have already been sent. */
static bool is_stored_already(const struct rate_visit *visit)
{
    if (visit->merge.has_news || !visit->link->begun)
        return false;
    return !visit->is_final || (visit->link->answered_on[0] && !visit->link->has_changes);
}

static void store_answers(struct rate_visit *visit)
{
    struct rate_message message;
    rate_message_make(visit->view.form, &visit->merge.merged, &message);
    message.form.token = visit->token;
    message.form.language = language_of(visit);
    message.form.based_on = visit->link->revision;
    message.form.writers = visit->merge.writers;
    message.form.n_writers = visit->is_final ? 0 : rate_field_count(visit->view.form);
    act(visit, visit->is_final ? WF_MESSAGE_RATING_SUBMITTED : WF_MESSAGE_RATING_DRAFT_SAVED,
        &message.form.base);
}

/* Merges the posted answers with the draft, and stores them.  Answers that are invalid even for a draft are not
 * stored.  A submitted rating that is incomplete or has a dispute is saved as a draft. */
static void take_answers(struct rate_visit *visit)
{
    struct rate_merge *merge = &visit->merge;
    rate_input_from_post(merge->form, visit->page->web.fields, &merge->posted, &visit->findings);
    rate_merge(merge, visit->link->draft, page_field(visit->page, "seen"));
    if (!visit->page->web.is_post) {
        rate_send_posted(visit);
        return;
    }
    rate_input_check(merge->form, &merge->merged, true, &visit->findings);
    if (visit->findings.count) {
        rate_send_unsaved(visit, 422, merge->disputes.count ? TEXT_DISPUTED : NULL);
        return;
    }
    visit->findings = merge->disputes;
    if (visit->want == WANT_SUBMIT)
        rate_input_check(merge->form, &merge->merged, false, &visit->findings);
    bool is_ready = visit->want == WANT_SUBMIT && !visit->findings.count;
    /* A rating that will not count is only saved until the rater has been warned.  rate_form.html posts "unwarned"
     * while it does not show that warning. */
    visit->is_only_saved = is_ready && page_field(visit->page, "unwarned")[0] &&
                           rate_will_not_count(&visit->view, &merge->merged);
    visit->is_final = is_ready && !visit->is_only_saved;
    if (is_stored_already(visit))
        send_taken(visit);
    else
        store_answers(visit);
}

/* ---- when the owner has said what the link opens ---- */

static void serve_closed(struct rate_visit *visit)
{
    bool renews = visit->want == WANT_LINK && visit->link->offers_link;
    if (renews && !gateway_take(visit->page, LIMIT_RESERVE, NULL, 1))
        rate_send_door(visit, TEXT_TOO_MANY_EMAILS);
    else if (renews)
        act_on_link(visit, WF_MESSAGE_RATING_LINK_RENEWED);
    else if (visit->want == WANT_DECLINE &&
             visit->link->door == ENDORSE__V1__RATING_DOOR__RATING_DOOR_DECLINED)
        rate_send_farewell(visit, "declined");
    else
        rate_send_door(visit, NULL);
}

static void serve_open(struct rate_visit *visit)
{
    enum rate_want want = visit->want;
    /* The wants from WANT_AUTOSAVE on are the posts that bring answers. */
    if (want >= WANT_AUTOSAVE)
        take_answers(visit);
    else if (want == WANT_QUESTIONS)
        rate_send_page(visit, 200, "rate_questions.html", rate_questions_model(&visit->view));
    else if (visit->link->answered_on[0] && want != WANT_CHANGE)
        rate_send_door(visit, NULL);
    else if (want == WANT_DECLINE_PAGE || (want == WANT_DECLINE && !visit->page->web.is_post))
        send_decline_page(visit, 200, NULL);
    else if (want == WANT_DECLINE)
        decline(visit);
    else if (want == WANT_BEGIN)
        act_on_link(visit, WF_MESSAGE_RATING_BEGUN);
    else if (visit->link->begun)
        rate_send_draft(visit);
    else
        rate_send_page(visit, 200, "rate_intro.html", rate_intro_model(&visit->view, NULL));
}

static void look(struct rate_visit *visit)
{
    Endorse__V1__RatingView view = ENDORSE__V1__RATING_VIEW__INIT;
    view.token = visit->token;
    view.explains = true;
    visit->page->actor = NULL;
    const struct page_call call = call_of(visit, WF_MESSAGE_RATING_VIEW, &view.base);
    const struct page_answer *answer = page_query(visit->page, &call);
    if (!answer->has_come)
        return;
    if (!answer->is_ok && !gateway_is_unread(answer))
        rate_show_dead_link(visit->page);
    else if (!rate_visit_read(visit, answer))
        rate_send_unavailable(visit);
    else if (visit->link->door)
        serve_closed(visit);
    else
        serve_open(visit);
}

/* ---- routes ---- */

static bool is_form(struct page *page)
{
    const char *type = page_header(page, "Content-Type");
    return !json_object_size(page->web.fields) ||
           (type && strncasecmp(type, "application/x-www-form-urlencoded", 33) == 0);
}

static void serve(struct page *page, enum rate_want want)
{
    const char *token = page->web.params.values[0];
    unsigned partition = 0;
    if (strlen(token) >= WF_LINK_TEXT || !wf_link_partition(token, &partition)) {
        rate_show_dead_link(page);
        return;
    }
    struct rate_visit visit = {
        .page = page, .want = want, .token = token, .path = page_format(page, "/rate/%s", token)};
    write_digest(wf_bytes_of(token), visit.device_key, sizeof visit.device_key);
    rate_frame(page);
    if (page->web.is_post)
        page->frame.path = visit.path;
    /* A tag that a mail program added to the link would count as an unknown answer. */
    if (page_is_first_run(page))
        gateway_drop_query(page->web.fields, page->web.query);
    if (page->web.typed && page_field(page, "seen")[0]) /* The rating form has switched language. */
        visit.want = WANT_SAVE;
    if (want == WANT_SUBMIT && strcmp(page_field(page, "do"), "save") == 0)
        visit.want = WANT_SAVE;
    if (want == WANT_SUBMIT && strcmp(page_field(page, "do"), "autosave") == 0)
        visit.want = WANT_AUTOSAVE;
    if (!is_form(page))
        gateway_show_message(page, 415, TEXT_BAD_FORM, TEXT_BAD_FORM_HELP, NULL);
    for (; page_may_answer(page) && visit.looks < LOOKS_MAX; visit.looks++)
        look(&visit); /* again only if its act was overtaken */
    if (page_may_answer(page))
        rate_send_unavailable(&visit);
    rate_merge_fini(&visit.merge);
}

void serve_rate(struct page *page)
{
    serve(page, page->web.is_post ? WANT_SUBMIT : WANT_FORM);
}

void serve_rate_change(struct page *page)
{
    serve(page, WANT_CHANGE);
}

void serve_rate_questions(struct page *page)
{
    serve(page, WANT_QUESTIONS);
}

void serve_rate_decline(struct page *page)
{
    serve(page, page->web.has_form ? WANT_DECLINE : WANT_DECLINE_PAGE);
}

void serve_rate_begin(struct page *page)
{
    serve(page, WANT_BEGIN);
}

void serve_rate_link(struct page *page)
{
    serve(page, WANT_LINK);
}
