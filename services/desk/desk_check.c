/* A redactor's pages.  Each asks intake with the redactor's pass, and forgets the answer.  DESK 6. */
#include "desk_check.h"

#include "desk.h"
#include "wf_member.h"

#include <glib.h>
#include <string.h>

/* A request that waits for intake. */
struct checking {
    struct desk *desk;
    uint64_t ticket;
    struct desk_visit visit;
    char handle[WF_ID_MAX + 1];
    bool is_post;
    struct http_form post; /* owned */
};

static void finish(struct checking *checking)
{
    http_form_fini(&checking->post);
    explicit_bzero(checking, sizeof *checking);
    g_free(checking);
}

static void send_words(struct checking *checking, unsigned status, const char *heading,
                       const char *text)
{
    desk_send_message(checking->desk, checking->ticket, status,
                      &(struct desk_message){.heading = heading, .first = text},
                      &(struct desk_page){.title = heading, .visit = &checking->visit});
}

static void fail(struct checking *checking, enum wf_reply reply)
{
    g_autofree char *action = g_strconcat("/check/", checking->handle, NULL);
    if (reply == WF_REPLY_DENIED)
        send_words(checking, 403, TEXT_CHECK_DENIED_HEADING, TEXT_CHECK_DENIED);
    else if (reply == WF_REPLY_NOT_FOUND)
        send_words(checking, 404, TEXT_CHECK_GONE_HEADING, TEXT_CHECK_GONE);
    else
        desk_send_again(checking->desk, checking->ticket, action,
                        checking->is_post ? &checking->post : NULL);
    finish(checking);
}

/* Into the service's arena, which the caller clears.  NULL: the request was answered and is over. */
static const void *unpack(struct checking *checking, const struct wf_outcome *outcome,
                          const ProtobufCMessageDescriptor *type)
{
    struct wf_arena *arena = &checking->desk->service.arena;
    const void *message =
        outcome->reply == WF_REPLY_OK ? wf_unpack(type, outcome->payload, arena) : NULL;
    if (!message)
        fail(checking, outcome->reply);
    return message;
}

/* ---- the list ---- */

static void on_list(void *context, const struct wf_outcome *outcome)
{
    struct checking *checking = context;
    struct desk *desk = checking->desk;
    const Endorse__V1__RedactionPage *papers =
        unpack(checking, outcome, &endorse__v1__redaction_page__descriptor);
    if (papers) {
        const struct desk_page page = {
            .title = TEXT_TITLE_CHECKS, .visit = &checking->visit, .home = true};
        desk_send(desk, checking->ticket, 200, "checks.html",
                  check_list_model(desk->service.book, papers), &page);
        finish(checking);
    }
    wf_arena_clear(&desk->service.arena);
}

void desk_send_checks(struct desk *desk, uint64_t ticket, const struct desk_visit *visit)
{
    Endorse__V1__CheckList question = ENDORSE__V1__CHECK_LIST__INIT;
    struct checking *checking = g_new(struct checking, 1);
    *checking = (struct checking){.desk = desk, .ticket = ticket, .visit = *visit};
    question.pass = checking->visit.pass;
    desk_ask(desk, WF_MESSAGE_CHECK_LIST, NULL, &question.base, on_list, checking);
}

/* ---- one paper ---- */

/* A refusal means that the paper changed a moment ago: sent again, the form shows how. */
static void on_released(void *context, const struct wf_outcome *outcome)
{
    struct checking *checking = context;
    if (outcome->reply != WF_REPLY_OK && outcome->reply != WF_REPLY_DUPLICATE) {
        fail(checking, outcome->reply);
        return;
    }
    send_words(checking, 200, TEXT_CHECK_DONE_HEADING, TEXT_CHECK_DONE);
    finish(checking);
}

static void release(struct checking *checking, struct check_choice *choice)
{
    Endorse__V1__CheckDone done = ENDORSE__V1__CHECK_DONE__INIT;
    Endorse__V1__RedactionSpan *spans[CHECK_SPANS_MAX];
    for (size_t i = 0; i < choice->span_count; i++)
        spans[i] = &choice->spans[i];
    done.pass = checking->visit.pass;
    done.text_version = choice->paper->text_version;
    done.gathering = choice->paper->gathering;
    done.accepted = spans;
    done.n_accepted = choice->span_count;
    desk_ask(checking->desk, WF_MESSAGE_CHECK_DONE, checking->handle, &done.base, on_released,
             checking);
}

static bool is_wrong(const struct check_choice *choice)
{
    return choice->stale || choice->mistake.length;
}

static bool may_do(const struct checking *checking, const struct check_choice *choice,
                   const char *deed)
{
    return !is_wrong(choice) && g_strcmp0(http_form_value(&checking->post, "do"), deed) == 0;
}

static void send_paper(struct checking *checking, struct check_choice *choice)
{
    struct desk *desk = checking->desk;
    bool preview = may_do(checking, choice, "preview");
    const struct desk_page page = {.title =
                                       is_wrong(choice) ? TEXT_TITLE_PROBLEM : TEXT_TITLE_CHECK,
                                   .visit = &checking->visit,
                                   .script = true};
    json_t *model =
        check_model(wf_exam_form_named(desk->service.book, choice->paper->form), choice, preview);
    wf_put_text(model, "handle", checking->handle);
    wf_put_text(model, "csrf", checking->visit.csrf);
    wf_put_flag(model, "stale", choice->stale);
    wf_put_optional(model, "mistake", wf_buffer_string(&choice->mistake));
    desk_send(desk, checking->ticket, is_wrong(choice) ? 422 : 200,
              preview ? "check_preview.html" : "check.html", model, &page);
    finish(checking);
}

static void on_paper(void *context, const struct wf_outcome *outcome)
{
    struct checking *checking = context;
    struct desk *desk = checking->desk;
    const Endorse__V1__RedactionShown *paper =
        unpack(checking, outcome, &endorse__v1__redaction_shown__descriptor);
    if (paper) {
        g_autofree struct check_choice *choice = g_new0(struct check_choice, 1);
        check_choose(paper, checking->is_post ? &checking->post : NULL, choice);
        if (may_do(checking, choice, "release"))
            release(checking, choice);
        else
            send_paper(checking, choice);
        desk_wipe(&choice->mistake);
    }
    wf_arena_clear(&desk->service.arena);
}

/* A reader's request never reaches intake. */
static void admit(struct checking *checking, const struct wf_http_request *request)
{
    Endorse__V1__CheckView question = ENDORSE__V1__CHECK_VIEW__INIT;
    enum desk_visitor visitor = desk_visit(checking->desk, request, &checking->visit);
    question.pass = checking->visit.pass;
    if (visitor == DESK_UNKNOWN) {
        fail(checking, WF_REPLY_BUSY);
    } else if (visitor == DESK_STRANGER ||
               (checking->is_post &&
                !desk_form_is_ours(request, &checking->post, &checking->visit))) {
        desk_send_denied(checking->desk, checking->ticket, NULL);
        finish(checking);
    } else if (!question.pass[0] || !checking->handle[0]) {
        fail(checking, WF_REPLY_NOT_FOUND);
    } else {
        desk_ask(checking->desk, WF_MESSAGE_CHECK_VIEW, checking->handle, &question.base, on_paper,
                 checking);
    }
}

void serve_check(void *context, const struct wf_http_request *request,
                 const struct http_params *params)
{
    struct checking *checking = g_new(struct checking, 1);
    *checking = (struct checking){
        .desk = context, .ticket = request->ticket, .is_post = request->method == WF_HTTP_POST};
    if (wf_id_is_valid(params->values[0]))
        (void)g_strlcpy(checking->handle, params->values[0], sizeof checking->handle);
    if (checking->is_post && !desk_read_post(checking->desk, request, &checking->post))
        finish(checking);
    else
        admit(checking, request);
}

void serve_check_post(void *context, const struct wf_http_request *request,
                      const struct http_params *params)
{
    serve_check(context, request, params);
}
