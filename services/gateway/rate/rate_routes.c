/* A rater's request: ask the owner what the link opens, then show it or act.  GATEWAY 3. */

#include "rate_visit.h"
#include "wf_seal.h"

#include <glib.h>
#include <sodium.h>
#include <string.h>
#include <strings.h>

#include "rate_texts.def"

enum { KEY_TEXT = 33, REASON_MAX = 1000, LOOKS_MOST = 4 };

static wf_act_done_f on_view, on_act;

/* ---- asking the owner ---- */

static void write_digest(struct wf_bytes bytes, char *digits, size_t size)
{
    uint8_t digest[32];
    wf_sha256(bytes, digest);
    (void)sodium_bin2hex(digits, size, digest, size / 2);
}

/* The idempotency key comes from the content, so a double click is one act (GATEWAY 3.3).  Answers name the
 * draft they follow, so a return to earlier ones is a new act.  Each wish for a link is one too. */
static void act_key(enum wf_message message, const ProtobufCMessage *payload,
                    char key[static KEY_TEXT])
{
    struct wf_buffer text = {0};
    wf_buffer_format(&text, "%s\n", wf_message_row(message)->type);
    if (message == WF_MESSAGE_RATING_LINK_RENEWED)
        wf_buffer_format(&text, "%u\n", randombytes_random());
    wf_pack(payload, &text);
    write_digest(wf_buffer_bytes(&text), key, KEY_TEXT);
    explicit_bzero(text.data, text.length);
    wf_buffer_fini(&text);
}

static void ask(struct rate_visit *visit, enum wf_message message, const ProtobufCMessage *payload)
{
    bool is_act = message != WF_MESSAGE_RATING_VIEW;
    char key[KEY_TEXT] = "";
    struct wf_buffer packed = {0};
    unsigned partition = 0;
    WF_ASSERT(wf_link_partition(visit->token, &partition));
    if (is_act)
        act_key(message, payload, key);
    wf_pack(payload, &packed);
    struct wf_ask question = {.message = message,
                              .to = wf_service_name(WF_REFERENCE),
                              .partition = partition,
                              .actor = is_act ? "rater" : "",
                              .key = key,
                              .traceparent = "",
                              .payload = wf_buffer_bytes(&packed),
                              .timeout = GATEWAY_ASK_MS,
                              .done = is_act ? on_act : on_view,
                              .context = visit};
    wf_worker_ask(visit->gateway->worker, &question);
    if (packed.data)
        explicit_bzero(packed.data, packed.length);
    wf_buffer_fini(&packed);
}

static void look(struct rate_visit *visit)
{
    Endorse__V1__RatingView view = ENDORSE__V1__RATING_VIEW__INIT;
    view.token = visit->token;
    view.explains = true;
    if (visit->looks++ < LOOKS_MOST)
        ask(visit, WF_MESSAGE_RATING_VIEW, &view.base);
    else
        rate_send_unavailable(visit);
}

/* ---- acts ---- */

static char *language_of(const struct rate_visit *visit)
{
    return (char *)wf_language_known(visit->frame.locale);
}

static void send_decline_page(struct rate_visit *visit, unsigned status, const char *problem)
{
    rate_send_page(visit, status, "rate_decline.html",
                   rate_decline_model(&visit->view, rate_posted(visit, "reason"), problem));
}

static void send_taken(struct rate_visit *visit)
{
    if (visit->want == WANT_BEGIN || visit->want == WANT_LINK) {
        rate_send_back_to_link(visit);
    } else if (visit->want == WANT_DECLINE || visit->is_final) {
        visit->gateway->counters[GATEWAY_RATINGS_SENT]++;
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

/* Something happened between the look and the act. */
static bool is_overtaken(const struct wf_outcome *outcome)
{
    static const char *const reasons[] = {"draft-changed", "link-not-valid", "link-just-sent",
                                          NULL};
    return outcome->reason && g_strv_contains(reasons, outcome->reason);
}

static void on_act(void *context, const struct wf_outcome *outcome)
{
    struct rate_visit *visit = context;
    if (is_overtaken(outcome))
        look(visit);
    else if (!rate_visit_refresh(visit))
        rate_send_unavailable(visit);
    else if (outcome->reply == WF_REPLY_OK || outcome->reply == WF_REPLY_DUPLICATE)
        send_taken(visit);
    else if (outcome->reply == WF_REPLY_BUSY)
        send_not_taken(visit, 503, TEXT_NOT_SAVED);
    else
        send_not_taken(visit, 422, outcome->text);
}

static void act_on_link(struct rate_visit *visit, enum wf_message number)
{
    Endorse__V1__RatingBegin message = ENDORSE__V1__RATING_BEGIN__INIT;
    message.token = visit->token;
    message.language = language_of(visit);
    ask(visit, number, &message.base);
}

static void decline(struct rate_visit *visit)
{
    Endorse__V1__RatingDecline message = ENDORSE__V1__RATING_DECLINE__INIT;
    message.token = visit->token;
    message.reason = (char *)rate_posted(visit, "reason");
    if (strlen(message.reason) > REASON_MAX)
        send_decline_page(visit, 422, TEXT_REASON_TOO_LONG);
    else
        ask(visit, WF_MESSAGE_RATING_DECLINED, &message.base);
}

static bool is_stored_already(const struct rate_visit *visit)
{
    if (visit->merge.has_news || !visit->page->begun)
        return false;
    return !visit->is_final || (visit->page->answered_on[0] && !visit->page->has_changes);
}

static void store_answers(struct rate_visit *visit)
{
    struct rate_message message;
    rate_message_make(visit->view.form, &visit->merge.merged, &message);
    message.form.token = visit->token;
    message.form.language = language_of(visit);
    message.form.based_on = visit->page->revision;
    message.form.writers = visit->merge.writers;
    message.form.n_writers = visit->is_final ? 0 : rate_field_count(visit->view.form);
    ask(visit, visit->is_final ? WF_MESSAGE_RATING_SUBMITTED : WF_MESSAGE_RATING_DRAFT_SAVED,
        &message.form.base);
}

/* A rating that cannot be sent yet is at least saved. */
static void take_answers(struct rate_visit *visit)
{
    struct rate_merge *merge = &visit->merge;
    rate_input_from_post(merge->form, &visit->post, &merge->posted, &visit->findings);
    rate_merge(merge, visit->page->draft, rate_posted(visit, "seen"));
    rate_input_check(merge->form, &merge->merged, true, &visit->findings);
    if (visit->findings.count) {
        rate_send_unsaved(visit, 422, merge->disputes.count ? TEXT_DISPUTED : NULL);
        return;
    }
    visit->findings = merge->disputes;
    if (visit->want == WANT_SUBMIT)
        rate_input_check(merge->form, &merge->merged, false, &visit->findings);
    visit->is_final = visit->want == WANT_SUBMIT && !visit->findings.count;
    if (is_stored_already(visit))
        send_taken(visit);
    else
        store_answers(visit);
}

/* ---- when the owner has said what the link opens ---- */

static void serve_closed(struct rate_visit *visit)
{
    if (visit->want == WANT_LINK && visit->page->offers_link)
        act_on_link(visit, WF_MESSAGE_RATING_LINK_RENEWED);
    else if (visit->want == WANT_DECLINE &&
             visit->page->door == ENDORSE__V1__RATING_DOOR__RATING_DOOR_DECLINED)
        rate_send_farewell(visit, "declined");
    else
        rate_send_door(visit, NULL);
}

static void serve_open(struct rate_visit *visit)
{
    enum rate_want want = visit->want;
    if (want >= WANT_AUTOSAVE)
        take_answers(visit);
    else if (want == WANT_QUESTIONS)
        rate_send_page(visit, 200, "rate_questions.html", rate_questions_model(&visit->view));
    else if (visit->page->answered_on[0] && want != WANT_CHANGE)
        rate_send_door(visit, NULL);
    else if (want == WANT_DECLINE_PAGE)
        send_decline_page(visit, 200, NULL);
    else if (want == WANT_DECLINE)
        decline(visit);
    else if (want == WANT_BEGIN)
        act_on_link(visit, WF_MESSAGE_RATING_BEGUN);
    else if (visit->page->begun)
        rate_send_draft(visit);
    else
        rate_send_page(visit, 200, "rate_intro.html", rate_intro_model(&visit->view, NULL));
}

static void on_view(void *context, const struct wf_outcome *outcome)
{
    struct rate_visit *visit = context;
    if (outcome->reply != WF_REPLY_OK && outcome->reply != WF_REPLY_BUSY)
        rate_send_unknown(visit);
    else if (outcome->reply == WF_REPLY_BUSY || !rate_visit_read(visit, outcome->payload))
        rate_send_unavailable(visit);
    else if (visit->page->door)
        serve_closed(visit);
    else
        serve_open(visit);
}

/* ---- routes ---- */

static void read_post(struct rate_visit *visit, const struct wf_http_request *request)
{
    struct wf_error error = {0};
    const char *type = wf_http_header(request, "Content-Type");
    bool is_form = type && strncasecmp(type, "application/x-www-form-urlencoded", 33) == 0;
    visit->frame.path = visit->path;
    if ((request->body.length && !is_form) ||
        http_form_read(&visit->post, request->body, &error) != 0) {
        rate_send_message(visit, is_form ? 400 : 415, TEXT_BAD_FORM, TEXT_BAD_FORM_HELP);
        return;
    }
    if (visit->want == WANT_SUBMIT && strcmp(rate_posted(visit, "do"), "save") == 0)
        visit->want = WANT_SAVE;
    if (visit->want == WANT_SUBMIT && strcmp(rate_posted(visit, "do"), "autosave") == 0)
        visit->want = WANT_AUTOSAVE;
    look(visit);
}

static void serve(struct gateway *gateway, const struct wf_http_request *request, const char *token,
                  enum rate_want want)
{
    unsigned partition = 0;
    if (strlen(token) >= WF_LINK_TEXT || !wf_link_partition(token, &partition)) {
        gateway_send_dead_link(gateway, request);
        return;
    }
    struct rate_visit *visit = g_new0(struct rate_visit, 1);
    visit->gateway = gateway;
    visit->ticket = request->ticket;
    visit->want = want;
    visit->frame = rate_frame(gateway, request);
    (void)g_strlcpy(visit->token, token, sizeof visit->token);
    (void)g_snprintf(visit->path, sizeof visit->path, "/rate/%s", token);
    write_digest(wf_bytes_of(token), visit->device_key, sizeof visit->device_key);
    if (want >= WANT_BEGIN)
        read_post(visit, request);
    else
        look(visit);
}

void serve_rate(void *context, const struct wf_http_request *request,
                const struct http_params *params)
{
    serve(context, request, params->values[0], WANT_FORM);
}

void serve_rate_change(void *context, const struct wf_http_request *request,
                       const struct http_params *params)
{
    serve(context, request, params->values[0], WANT_CHANGE);
}

void serve_rate_questions(void *context, const struct wf_http_request *request,
                          const struct http_params *params)
{
    serve(context, request, params->values[0], WANT_QUESTIONS);
}

void serve_rate_decline(void *context, const struct wf_http_request *request,
                        const struct http_params *params)
{
    serve(context, request, params->values[0], WANT_DECLINE_PAGE);
}

void serve_rate_post(void *context, const struct wf_http_request *request,
                     const struct http_params *params)
{
    serve(context, request, params->values[0], WANT_SUBMIT);
}

void serve_rate_begin(void *context, const struct wf_http_request *request,
                      const struct http_params *params)
{
    serve(context, request, params->values[0], WANT_BEGIN);
}

void serve_rate_link(void *context, const struct wf_http_request *request,
                     const struct http_params *params)
{
    serve(context, request, params->values[0], WANT_LINK);
}

void serve_rate_decline_post(void *context, const struct wf_http_request *request,
                             const struct http_params *params)
{
    serve(context, request, params->values[0], WANT_DECLINE);
}
